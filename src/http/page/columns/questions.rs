//! The questions about a list of people, each with its columns. Guesses are filled in, except for who counts.

use maud::{Markup, html};

use super::{Language, Translate, name, table};
use crate::{
    api::table::{
        ColumnReading, ColumnRole, DateOrder, ListQuestion, NameOrder, TableKind, TableReading, Topic,
    },
    batch::people::{readings, surname_last},
};

pub(super) fn all(language: Language, reading: &TableReading) -> Markup {
    let others: Vec<&ColumnReading> =
        reading.columns.iter().filter(|column| topic(reading, column).is_none()).collect();
    html! {
        @for question in &reading.questions { (one(language, reading, question)) }
        @if !others.is_empty() {
            details {
                summary { (language.with("columns-others", [("n", others.len().into())])) }
                (table(language, reading, &others, false))
            }
        }
        @if reading.kind == TableKind::MemberList { (member_number(language, reading)) }
    }
}

/// An optional choice. A guess is sent as nothing, and so stays a guess.
fn member_number(language: Language, reading: &TableReading) -> Markup {
    let with = |role: ColumnRole| reading.columns.iter().filter(move |column| column.role == role);
    let current = with(ColumnRole::Id)
        .next()
        .map_or_else(|| language.say("columns-none"), |column| column.heading.clone());
    html! {
        label.bound {
            (language.say("columns-member-id"))
            select name="column" {
                option value="" { (current) }
                @for column in with(ColumnRole::Unread) { option value={ (column.heading) "=id" } { (column.heading) } }
            }
        }
        p.hint { (language.say("columns-number-hint")) }
    }
}

/// The question under which a column is shown.
fn topic(reading: &TableReading, column: &ColumnReading) -> Option<Topic> {
    let topic = match column.role {
        ColumnRole::Name | ColumnRole::FirstName | ColumnRole::Surname => Topic::Name,
        ColumnRole::Email => Topic::Email,
        ColumnRole::Expires | ColumnRole::PaidUntil | ColumnRole::Left => Topic::Until,
        _ => Topic::WhoCounts,
    };
    reading
        .questions
        .iter()
        .any(|one| one.topic == topic && one.columns.contains(&column.heading))
        .then_some(topic)
}

fn one(language: Language, reading: &TableReading, question: &ListQuestion) -> Markup {
    let (answers, is_open, is_class) =
        (&reading.answers, question.is_open, reading.kind == TableKind::ClassList);
    let named = question
        .columns
        .iter()
        .filter_map(|heading| reading.columns.iter().find(|column| column.heading == *heading));
    let columns: Vec<&ColumnReading> =
        named.filter(|column| topic(reading, column) == Some(question.topic)).collect();
    let example = question.cells.first().map_or("", |(_, cell)| cell.as_str());
    let title = match question.topic {
        Topic::Name => "columns-ask-name",
        Topic::NameOrder => "columns-ask-name-order",
        Topic::Email => "columns-ask-email",
        Topic::WhoCounts if is_class => "columns-ask-who-passed",
        Topic::WhoCounts => "columns-ask-who-counts",
        Topic::Until => "columns-ask-until",
        _ => "columns-ask-date-order",
    };
    let pick = |kind: &str, field: &str, value: &str, is_picked: bool, label: &str| {
        html! { label.pick { input type=(kind) name=(field) value=(value) checked[is_picked]; (label) } }
    };
    let guesses = table(language, reading, &columns, is_open);
    let unread = reading.columns.iter().filter(|column| column.role == ColumnRole::Unread);
    let unread: Vec<String> = unread.map(|column| column.heading.clone()).collect();
    let chooser = |role: ColumnRole, headings: &[String]| {
        html! {
            label.bound {
                (name(language, reading.kind, role))
                select name="column" {
                    option value="" { (language.say("columns-none")) }
                    @for heading in headings { option value={ (heading) "=" (role) } { (heading) } }
                }
            }
        }
    };
    let has_condition =
        columns.iter().any(|column| reading.only.iter().any(|only| only.starts_with(&column.heading)));
    let request = match question.topic {
        Topic::WhoCounts if has_condition => "columns-choose-last",
        Topic::WhoCounts => "columns-choose",
        _ => "columns-check",
    };
    let body = match question.topic {
        Topic::Name if columns.is_empty() => html! {
            @for role in [ColumnRole::Name, ColumnRole::FirstName, ColumnRole::Surname] { (chooser(role, &unread)) }
        },
        Topic::Email if columns.is_empty() => chooser(ColumnRole::Email, &unread),
        Topic::Name if !example.is_empty() => html! {
            p { (language.with("columns-name-example", [("name", example.into())])) }
            (guesses)
        },
        Topic::Name | Topic::Email => guesses,
        Topic::NameOrder => {
            let is_turned = answers.name_order == Some(NameOrder::SurnameFirst);
            let written = if answers.name_order.is_some() { "as-written" } else { "" };
            html! {
                (pick("radio", "names", written, !is_turned, &language.with("columns-as-written", [("name", example.into())])))
                (pick("radio", "names", "surname-first", is_turned, &language.with("columns-surname-first", [("name", surname_last(example).into())])))
            }
        }
        Topic::WhoCounts => {
            html! {
                @if !columns.is_empty() { p { (language.say(if is_open && has_condition { "columns-choose-more" } else { "columns-tick" })) } }
                (table(language, reading, &columns, false))
                @if answers.ignore_others || is_open && has_condition {
                    (pick("checkbox", "ignore-others", "1", answers.ignore_others, &language.say("columns-ignore-others")))
                } @else if answers.everybody || is_open {
                    (pick("checkbox", "everybody", "1", answers.everybody, &language.say("columns-everybody")))
                } @else if reading.only.is_empty() {
                    p { (language.say("columns-everybody")) }
                }
            }
        }
        Topic::Until => html! {
            (guesses)
            @if columns.is_empty() && is_open {
                @for role in [ColumnRole::Expires, ColumnRole::PaidUntil, ColumnRole::Left] { (chooser(role, &question.columns)) }
            }
            @if answers.no_end || columns.is_empty() && is_open {
                (pick("checkbox", "no-end", "1", answers.no_end, &language.say("columns-no-end")))
            } @else if columns.is_empty() {
                p { (language.say("columns-no-end")) }
            }
            @for (heading, cell) in answers.no_end_if.iter().filter_map(|answer| answer.split_once('=')) { (undated(language, heading, cell, true)) }
            @for (heading, cell) in &question.cells { (undated(language, heading, cell, false)) }
        },
        _ => html! {
            @for ((value, order), day) in [("day-first", DateOrder::DayFirst), ("month-first", DateOrder::MonthFirst)].into_iter().zip(readings(example).into_iter().flatten()) {
                (pick("radio", "dates", value, answers.date_order == Some(order), &language.date(&day)))
            }
            p.hint { (language.say("certs-order-hint")) }
        },
    };
    html! {
        fieldset.list-question {
            legend { (language.with(title, [("example", example.into())])) }
            @if is_open { span.wrong { (language.say(request)) } }
            (body)
        }
    }
}

/// Asks what a cell means that should be a date.
fn undated(language: Language, heading: &str, cell: &str, is_endless: bool) -> Markup {
    let said = if cell.is_empty() { "columns-undated-empty" } else { "columns-undated" };
    html! {
        label.bound {
            (language.with(said, [("column", heading.into()), ("cell", cell.into())]))
            select name="undated" {
                option value="" { (language.say("columns-undated-choose")) }
                option value={ "no-end:" (heading) "=" (cell) } selected[is_endless] { (language.say("columns-undated-endless")) }
                option value={ "only:" (heading) "!=" (cell) } { (language.say("columns-undated-out")) }
            }
        }
    }
}
