//! The roles of the columns in a table of results. The word lists are model-labelled.

use knackmesh_protocol::titles;

use super::{Rules, Selection, rules::is_same};
use crate::{
    api::table::{ColumnRole, RowKind, TableChoices, TableKind},
    batch::{
        import::{Import, Refused, option},
        is_date, number, outcome,
        people::{self, Columns},
        wording::Wording,
    },
};

/// Whole headings of each role, best first.
const HEADINGS: [(ColumnRole, &str); 5] = [
    (ColumnRole::Skill, "skill skills competency competence kompetenz"),
    (ColumnRole::Measure, "measure metric kpi indicator parameter characteristic kennzahl merkmal"),
    (ColumnRole::Value, "value measurement wert messwert"),
    (ColumnRole::Date, "date datum fecha day tag"),
    (
        ColumnRole::Name,
        "employee employeename name fullname person worker staff mitarbeiter employeeid student user",
    ),
];
/// Words for the person whose work is measured, and for others.
const WORKERS: &str = "employee emp person worker staff agent operator assignee assignedto rep salesman salesperson seller \
    student trainee mitarbeiter vendedor empleado operador operario funcionario atendente";
const OTHERS: &str = "inspector supervisor manager lead customer cust client buyer caller reviewer approver examiner assessor auditor \
    teacher instructor patient supplier vendor prufer kunde";
/// Last words of headings whose numbers measure nothing.
const LABELS: &str = "id no nr number code year month week day shift batch lot line zip phone age";
/// Words beside `time` that make it a time of day.
const MOMENTS: &str = "start end open close login logout arrival date";

/// In the table of a class, names and addresses are found as in a class list.
pub(super) fn read(
    bytes: &[u8],
    rules: &Rules,
    selection: &Selection,
    is_class: bool,
) -> Result<Import, Refused> {
    let is_named = |cell: &&&str| {
        let heading = Wording::of_heading(cell);
        rules.names(cell)
            || HEADINGS.iter().any(|(_, list)| heading.is(list))
            || !cell.contains(|c: char| c.is_ascii_digit())
                && (heading.ends_in("date") || heading.is(WORKERS))
    };
    let choices = TableChoices { is_shared: true, ..selection.choices.clone() };
    let fits = |row: &[&str]| {
        row.iter().filter(is_named).count() + if is_class { people::name_headings(row) } else { 0 }
    };
    let mut table = Import::read(bytes, TableKind::Results, None, &fits, &choices)?;
    // A date and numbers alone are a result.
    table.skip(RowKind::Total, |table, row| {
        table.is_total(row) && table.cells(row).iter().any(|cell| cell.contains(char::is_alphabetic))
    });
    table.filter(&choices, |_, _| false).map_err(Refused::Choice)?;
    if is_class {
        people::identify(&mut table);
    }
    let is_nameless = !Columns::of(&table).has_names();
    let headings: Vec<Wording> = table.columns().iter().map(|heading| Wording::of_heading(heading)).collect();
    let person = selection.person.as_deref();
    let has_person = |table: &Import, at: usize| {
        person.is_some_and(|person| table.rows().any(|row| is_same(table.cell(row, at), person)))
    };
    let named = table.unread(|at| is_nameless && !headings[at].has(OTHERS) && has_person(&table, at));
    table.suggest(ColumnRole::Name, named);
    for (role, list) in HEADINGS {
        let mut named = table.unread(|at| headings[at].is(list) && (is_nameless || role != ColumnRole::Name));
        named.sort_by_key(|at| headings[*at].rank(list));
        // `Day` may be a weekday.
        named.retain(|at| {
            role != ColumnRole::Date
                || table.sample(*at).any(|cell| cell.contains(|c: char| c.is_ascii_digit()))
        });
        table.suggest(role, named.into_iter().take(1));
    }
    let dated =
        table.unread(|at| !headings[at].has("birth dob expiry due hire") && table.is_mostly(at, is_date));
    table.suggest(ColumnRole::Date, dated);
    let is_numeric = |table: &Import, at: usize| {
        table.is_mostly(at, |cell| is_class && is_blank(cell) || number::measured(cell, Some('.')).is_ok())
    };
    let is_ruled = |table: &Import, at: usize| rules.names(&table.columns()[at]);
    let mut workers = table.unread(|at| {
        let last =
            headings[at].words().rev().find(|word| !["id", "name", "no", "stamp", "code"].contains(word));
        let is_person = last
            .is_some_and(|word| Wording::of(word).is(WORKERS) || word.len() > 4 && titles::is_title(word));
        is_nameless
            && (is_person || headings[at].is(WORKERS))
            && !headings[at].has(OTHERS)
            && !is_ruled(&table, at)
            && (!is_numeric(&table, at) || headings[at].ends_in("id no") || headings[at].words().count() == 1)
    });
    // A word for workers before a job title, and names before codes.
    workers.sort_by_key(|at| (!headings[*at].has(WORKERS), headings[*at].ends_in("id no code")));
    table.suggest(ColumnRole::Name, workers);
    // Where no worker is listed, the results are a manager's own.
    let managers = table.unread(|at| is_nameless && headings[at].has("manager lead"));
    table.suggest(ColumnRole::Name, managers.iter().copied().find(|at| has_person(&table, *at)));
    if !Columns::of(&table).has_names() {
        let is_name = |cell: &str| {
            let is_word =
                |word: &str| word.starts_with(char::is_uppercase) && !word.contains(char::is_numeric);
            (2..=4).contains(&cell.split(' ').count()) && cell.split(' ').all(is_word)
        };
        let others = table.unread(|at| !headings[at].has(OTHERS) && table.is_mostly(at, is_name));
        if let Some(at) = managers.into_iter().chain(others).find(|at| table.variety(*at) > 1) {
            let (key, choice) = (table.key(at), option("column", &format!("{}=name", table.key(at))));
            table.note(format!(
                "all rows count as one person's; if `{key}` says whose they are, add {choice}"
            ));
        }
    }
    let numbers =
        table.unread(|at| is_numeric(&table, at) || rules.judge(&table.columns()[at], 0.0).is_some());
    if table.first(ColumnRole::Measure).is_none() {
        let is_label = |heading: &Wording| {
            heading.ends_in(LABELS) || heading.is("time") || heading.ends_in("time") && heading.has(MOMENTS)
        };
        let measures: Vec<usize> =
            numbers.into_iter().filter(|at| is_ruled(&table, *at) || !is_label(&headings[*at])).collect();
        table.suggest(ColumnRole::Value, measures);
    } else if table.first(ColumnRole::Value).is_none() {
        table.suggest(
            ColumnRole::Value,
            numbers.into_iter().find(|at| headings[*at].has("value score result actual")),
        );
    }
    // Beside a measure's value, a verdict would count the same result again.
    if table.first(ColumnRole::Measure).zip(table.first(ColumnRole::Value)).is_none() {
        let is_verdict = |at: usize| {
            outcome::names_outcome(&table.columns()[at])
                && table.is_mostly(at, |cell| outcome::verdict(cell).is_some())
        };
        // In a class, a column counts only once it has a pass mark, so its cells are reason enough to offer it.
        let is_grade = |cell: &str| {
            is_blank(cell)
                || outcome::verdict(cell).is_some()
                || cell.trim_end_matches(['+', '-', '*']).len() == 1
        };
        let is_offered = |at: usize| is_class && !is_numeric(&table, at) && table.is_mostly(at, is_grade);
        let verdicts = table.unread(|at| is_ruled(&table, at) || is_verdict(at) || is_offered(at));
        table.suggest(ColumnRole::Outcome, verdicts);
    }
    Ok(table)
}

/// Gradebooks write a dash where nothing was graded.
pub(super) fn is_blank(cell: &str) -> bool {
    cell.chars().all(|c| "-–—".contains(c))
}
