//! How an uploaded table was read: each column with its role and values, and the skipped rows. The owner corrects it here.

mod questions;

use std::collections::BTreeSet;

use maud::{Markup, html};

use super::{
    sent::Sent,
    words::{Language, Translate},
};
use crate::{
    api::{
        Error,
        table::{
            ColumnReading, ColumnRole, ListAnswers, RoleSource, RowKind, TableChoices, TableKind,
            TableReading,
        },
    },
    batch::{import::folded, number::score},
    client::Client,
};

/// Columns that get controls, so that a form stays within `PAGE_FIELDS_MAX`. Those that have a role always do.
const CONTROLLED: usize = 120;
/// The fields of a form that hold choices, apart from bounds.
const FIELDS: [&str; 11] = [
    "column",
    "only",
    "headings",
    "sheet",
    "asked",
    "everybody",
    "ignore-others",
    "no-end",
    "undated",
    "dates",
    "names",
];

/// The choices of a form as it was sent, with those that the home remembers.
pub(super) async fn choices(client: &Client, sent: &Sent) -> Result<TableChoices, Error> {
    let filled = |name: &'static str| {
        sent.all(name).filter(|value| !value.is_empty()).map(str::to_owned).collect::<Vec<_>>()
    };
    // A number field's name is the start of its condition.
    let bounds = sent
        .prefixed("only:")
        .filter(|(_, number)| !number.is_empty())
        .map(|(start, number)| format!("{start}{number}"));
    let undated = |kind: &'static str| {
        sent.all("undated").filter_map(move |answer| answer.strip_prefix(kind)).map(str::to_owned)
    };
    let only = filled("only").into_iter().chain(bounds).chain(undated("only:")).collect();
    let mut choices = TableChoices::new(filled("column"), only);
    choices.is_form = !sent.get("asked").is_empty();
    choices.answers = ListAnswers {
        everybody: !sent.get("everybody").is_empty(),
        ignore_others: !sent.get("ignore-others").is_empty(),
        no_end: !sent.get("no-end").is_empty(),
        no_end_if: undated("no-end:").collect::<Vec<_>>(),
        date_order: serde_json::from_value(sent.get("dates").into()).ok(),
        name_order: serde_json::from_value(sent.get("names").into()).ok(),
    };
    let (headings_row, sheet) = (sent.parsed("headings")?, filled("sheet").pop());
    if choices.is_form && sent.get("asked") != part(headings_row, sheet.as_deref()) {
        choices = TableChoices::default();
    }
    client.table_choices(TableChoices { headings_row, sheet, ..choices }).await
}

/// Names the part of a file that questions were about. Their answers do not hold for another sheet or other headings.
fn part(headings_row: Option<u64>, sheet: Option<&str>) -> String {
    format!("{}:{}", sheet.unwrap_or_default(), headings_row.unwrap_or_default())
}

/// Whether a form came back as it was drawn from a reading and the choices `before`, so that the list need not be read again.
pub(super) fn is_unchanged(reading: &TableReading, before: &TableChoices, sent: &TableChoices) -> bool {
    let set = |only: &[String]| BTreeSet::from_iter(only.iter().map(|one| folded(one)));
    let has_role = |choice: &String| {
        reading.columns.iter().any(|column| *choice == format!("{}={}", column.heading, column.role))
    };
    let mut answers = sent.answers.clone();
    answers.date_order = answers.date_order.or(reading.answers.date_order);
    answers.name_order = answers.name_order.or(reading.answers.name_order);
    !reading.is_open()
        && (sent.headings_row, &sent.sheet) == (before.headings_row, &before.sheet)
        && sent.columns.iter().all(has_role)
        && set(&sent.only) == set(&reading.only)
        && answers == reading.answers
}

/// Takes the choices out of a form, because it has another table now.
pub(super) fn clear(sent: &mut Sent) {
    let bounds: Vec<String> = sent.prefixed("only:").map(|(start, _)| format!("only:{start}")).collect();
    bounds.iter().map(String::as_str).chain(FIELDS).for_each(|name| sent.remove(name));
}

/// The choices as hidden fields, for another form about the same table.
pub(super) fn carried(sent: &Sent) -> Markup {
    html! {
        @for name in FIELDS {
            @for value in sent.all(name).filter(|value| !value.is_empty()) { input type="hidden" name=(name) value=(value); }
        }
    }
}

/// The reading as the fields of a form, with a button that sends it. `file` tells several tables apart.
pub(super) fn panel(
    language: Language,
    file: &str,
    reading: &TableReading,
    choices: &TableChoices,
) -> Markup {
    html! {
        fieldset.columns {
            legend { (language.say("columns-title")) @if !file.is_empty() { ": " (file) } }
            div.panel {
                p { (language.with("columns-rows", [("rows", reading.rows.into())])) }
                @if reading.questions.is_empty() {
                    (table(language, reading, &Vec::from_iter(&reading.columns), false))
                } @else {
                    input type="hidden" name="asked" value=(part(choices.headings_row, choices.sheet.as_deref()));
                    (questions::all(language, reading))
                }
                (skipped(language, reading))
                @if file.is_empty() && (choices.headings_row.is_some() || reading.skipped.iter().any(|row| matches!(row.reason, RowKind::Preamble | RowKind::SecondTable))) {
                    label.bound { (language.say("columns-headings-row")) input type="number" name="headings" min="1" value=[choices.headings_row] placeholder=(reading.headings_row); }
                }
                @if file.is_empty() && !reading.sheets.is_empty() {
                    label.bound {
                        (language.say("columns-sheet"))
                        select name="sheet" {
                            @for (at, name) in reading.sheets.iter().enumerate() {
                                option value=(if at == 0 && choices.sheet.is_none() { "" } else { name }) { (name) }
                            }
                        }
                    }
                }
                p.actions { button.slim { (language.say("columns-apply")) } }
            }
        }
    }
}

/// Asks which of these columns holds the departments. `file` tells several tables apart.
pub(super) fn department(language: Language, file: &str, possible: &[&ColumnReading]) -> Markup {
    html! {
        p { (language.with("columns-no-department", [("file", file.into())])) }
        label.bound {
            (language.say("columns-department"))
            select name="column" required {
                option value="" { (language.say("licence-choose")) }
                @for column in possible { option value={ (column.heading) "=" (ColumnRole::Department) } { (column.heading) } }
            }
        }
        p.actions { button.slim { (language.say("columns-department-use")) } }
    }
}

/// Columns with their roles and values. If they `are_guesses`, sending the form accepts their roles.
fn table(
    language: Language,
    reading: &TableReading,
    columns: &[&ColumnReading],
    are_guesses: bool,
) -> Markup {
    let heads = ["columns-heading", "columns-role", "columns-values"];
    html! {
        @if !columns.is_empty() {
            table.table role="table" {
                thead role="rowgroup" { tr role="row" { @for head in heads { th scope="col" role="columnheader" { (language.say(head)) } } } }
                tbody role="rowgroup" {
                    @for (at, column) in columns.iter().enumerate() {
                        @let has_controls = at < CONTROLLED || column.role != ColumnRole::Unread;
                        tr role="row" {
                            th scope="row" role="rowheader" { (column.heading) }
                            td role="cell" data-name=(language.say(heads[1])) {
                                @if has_controls { (roles(language, reading.kind, column, are_guesses)) } @else { (name(language, reading.kind, column.role)) }
                                @if column.source == RoleSource::Remembered { span.hint { (language.say("columns-remembered")) } }
                            }
                            td role="cell" data-name=(language.say(heads[2])) { (values(language, reading, column, has_controls)) }
                        }
                    }
                }
            }
        }
    }
}

fn name(language: Language, kind: TableKind, role: ColumnRole) -> String {
    match (kind, role) {
        (TableKind::MemberList, ColumnRole::Id | ColumnRole::Outcome | ColumnRole::Left) => {
            language.say(&format!("columns-member-{role}"))
        }
        _ => language.say(&format!("columns-role-{role}")),
    }
}

/// A detected role is sent as nothing, so that it is not remembered as a choice, unless it was asked about.
fn roles(language: Language, kind: TableKind, column: &ColumnReading, is_guess: bool) -> Markup {
    let (heading, is_detected) = (&column.heading, column.source == RoleSource::Detected && !is_guess);
    html! {
        select name="column" aria-label={ (language.say("columns-role")) ": " (heading) } {
            @if is_detected { option value="" selected { (name(language, kind, column.role)) } }
            @for role in kind.roles().iter().filter(|role| !is_detected || **role != column.role) {
                option value={ (heading) "=" (role) } selected[*role == column.role] { (name(language, kind, *role)) }
            }
            @if column.source != RoleSource::Detected { option value={ (heading) "=auto" } { (language.say("columns-detect")) } }
        }
    }
}

/// Whether rows can be chosen by a column.
fn can_filter(reading: &TableReading, column: &ColumnReading) -> bool {
    use ColumnRole::*;
    !reading.questions.is_empty()
        && matches!(column.role, Unread | Outcome | Template | Date | Grade | Id | Hours)
        || column.role == Status
}

/// The values, as tick boxes if rows can be chosen by them. Of scores the bounds are chosen. Every condition in force has a field.
fn values(language: Language, reading: &TableReading, column: &ColumnReading, has_controls: bool) -> Markup {
    let heading = &column.heading;
    let text = |value: &str, rows: usize| {
        html! { @if value.is_empty() { i { (language.say("columns-empty")) } } @else { (value) } @if rows > 1 { " " small.soft { "(" (rows) ")" } } }
    };
    let given = reading.only.iter().filter_map(|only| only.strip_prefix(heading.as_str()));
    let given: Vec<&str> = given
        .filter(|rest| ["=", "!=", ">=", "<="].iter().any(|operator| rest.starts_with(*operator)))
        .collect();
    let can_filter = has_controls && can_filter(reading, column);
    let is_asked =
        can_filter && (column.needs_choice || column.role == ColumnRole::Outcome || !given.is_empty());
    let is_bound = |rest: &&str| rest.starts_with(['<', '>']);
    let has_bounds = given.iter().any(is_bound)
        || is_asked
            && column.is_numeric
            && (column.more_values > 0 || column.values.len() > 2 && reading.kind != TableKind::MemberList);
    let has_ticks = can_filter
        && !has_bounds
        && column.more_values == 0
        && (column.values.len() > 1 || is_asked)
        && column.role != ColumnRole::Date
        && (column.role != ColumnRole::Id || is_asked);
    let mut ticks: Vec<(String, Markup)> = Vec::new();
    if has_ticks {
        ticks.extend(column.values.iter().map(|one| (format!("={}", one.value), text(&one.value, one.rows))));
        // A list of revoked members alone has no value that counts.
        if let ([one], TableKind::MemberList) = (&column.values[..], reading.kind) {
            ticks.push((
                format!("!={}", one.value),
                html! { (language.say("columns-except")) " " (one.value) },
            ));
        }
    } else if is_asked && (column.more_values > 0 || column.values.iter().any(|one| one.value.is_empty())) {
        ticks.extend(
            [("=*", "columns-filled"), ("=", "columns-unfilled")]
                .map(|(rest, label)| (rest.to_owned(), html! { (language.say(label)) })),
        );
    }
    for rest in given.iter().copied().filter(|rest| !is_bound(rest)) {
        if ticks.iter().all(|(offered, _)| folded(offered) != rest) {
            let value = rest.split_once('=').unwrap_or_default().1;
            ticks.push((
                rest.to_owned(),
                html! { @if rest.starts_with('!') { (language.say("columns-except")) " " } (text(value, 0)) },
            ));
        }
    }
    html! {
        @if !has_ticks {
            @for (at, one) in column.values.iter().enumerate() { @if at > 0 { "; " } (text(&one.value, one.rows)) }
            @if column.more_values > 0 { "; " (language.with("columns-more", [("n", column.more_values.into())])) }
        }
        div.column-values {
            @if has_bounds {
                @for (operator, label) in [(">=", "columns-at-least"), ("<=", "columns-at-most")] {
                    @let bound = given.iter().find_map(|rest| score(rest.strip_prefix(operator)?));
                    label.bound { span.quiet { (heading) ": " } (language.say(label)) input type="number" step="any" name={ "only:" (heading) (operator) } value=[bound]; }
                }
            }
            @for (rest, label) in ticks {
                @let is_ticked = given.iter().any(|one| *one == folded(&rest));
                label.pick { input type="checkbox" name="only" value={ (heading) (rest) } checked[is_ticked]; span { span.quiet { (heading) ": " } (label) } }
            }
        }
    }
}

fn skipped(language: Language, reading: &TableReading) -> Markup {
    let all = reading.skipped.len() + reading.more_skipped;
    html! {
        @if all > 0 {
            details open[all <= 20] {
                summary { (language.with("columns-skipped", [("n", all.into())])) }
                ul {
                    @for one in &reading.skipped {
                        @let reason = serde_json::json!(one.reason);
                        li {
                            (language.with("award-row", [("row", one.row.into())])) ", "
                            (language.say(&format!("columns-skipped-{}", reason.as_str().unwrap_or_default()))) ": " (one.text)
                        }
                    }
                    @if reading.more_skipped > 0 { li { (language.with("columns-more", [("n", reading.more_skipped.into())])) } }
                }
            }
        }
    }
}
