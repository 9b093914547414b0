//! Who counts. Any column that is not understood may say so, and keeps the question open until the owner answers.
//!
//! A remembered answer covers only the values that the list had when it was given.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    limits::{CSV_FAULTS_MAX, TABLE_VALUES_MAX},
    text::shown,
};

use super::{
    cell, expiry,
    import::{Import, option},
    number, outcome,
    people::{self, Columns, is_email},
    wording::Wording,
};
use crate::api::table::{ColumnRole, ListQuestion, RoleSource, Selection, Topic};

/// Words of headings that describe a person, and of those that describe a learner. Model-labelled.
const PERSONAL: &str = "gender sex salutation country city phone mobile birth language geschlecht sexo sexe";
const SCHOOLING: &str = "class department section cohort team room id did level company organisation organization school \
    klasse abteilung clase departamento classe reparto klas afdeling klasa dzial turma clasa";
/// Where such a column differs between rows, it may say how somebody did, or that she took another course.
const COURSES: &str = "course subject title kurs curso corso";

/// Asks who counts, after the conditions on the `conditioned` columns were applied. `former` is the remembered answer, and
/// `is_recalled` says that it is in use. Returns the answer to remember, once there is one.
pub(super) fn question(
    list: &mut Import,
    conditioned: &[usize],
    former: Option<&Selection>,
    is_recalled: bool,
) -> (ListQuestion, Option<Selection>) {
    let (all, rows): (_, Vec<usize>) = (list.rows_before_choice(), list.rows().collect());
    let is_end = |at: usize| expiry::ROLES.contains(&list.role(at));
    let has_condition = conditioned.iter().any(|at| !is_end(*at));
    let is_waived = list.answers.everybody || list.answers.ignore_others && has_condition;
    let was_waived = is_recalled && former.is_some_and(|former| former.is_waived);
    let (mut seen, mut open) = (Vec::new(), Vec::new());
    for at in 0..list.columns().len() {
        let is_conditioned = conditioned.contains(&at);
        if is_end(at) {
            // Accepting a guessed end does not say that everybody counts until then.
            open.extend(
                (!(has_condition || is_waived || was_waived || expiry::is_understood(list, at)))
                    .then_some(at),
            );
            continue;
        }
        let cells = list.values(at, if is_conditioned { &all } else { &rows });
        let cells: Vec<&str> = cells.into_iter().map(|(cell, _)| cell).collect();
        if !is_conditioned && is_understood(list, at, &cells) {
            continue;
        }
        let mut marks = marks(list, at, &cells, is_conditioned);
        let before = former.and_then(|former| former.seen.iter().find(|(column, _)| *column == at));
        let before = before.map(|(_, marks)| marks);
        let was_seen = before.is_some_and(|before| marks.is_subset(before));
        let is_answered = match (list.role(at), list.source(at)) {
            _ if is_conditioned => !is_recalled || was_seen,
            _ if is_waived => true,
            _ if has_condition && (!is_recalled || before.is_some()) && is_measured(list, at, &cells) => true,
            (ColumnRole::Ignore, RoleSource::Chosen) => true,
            // Earlier releases stored the role without the values.
            (ColumnRole::Ignore, _) => was_seen || former.is_none() && !list.is_member_list(),
            _ => was_waived && was_seen,
        };
        open.extend((!is_answered).then_some(at));
        let before = before.filter(|before| before.len() + marks.len() <= CSV_FAULTS_MAX);
        marks.extend(
            before.filter(|_| former.is_some_and(|former| former.only == list.only)).into_iter().flatten(),
        );
        seen.push((at, marks));
    }
    let is_waived = open.is_empty() && (is_waived || was_waived);
    (list.answers.everybody, list.answers.ignore_others) =
        (is_waived && !has_condition, is_waived && has_condition);
    open.sort_by_cached_key(|at| rank(list, *at, &all));
    let mut question = list.question(Topic::WhoCounts, &[&open[..], conditioned].concat());
    if !open.is_empty() {
        let message =
            if is_recalled { "have values that your last answer does not cover" } else { "may decide it" };
        let column = |at: &usize| {
            format!(
                "`{}` with {}",
                list.key(*at),
                list.listed(*at, if conditioned.contains(at) { &all } else { &rows })
            )
        };
        let (first, others) = open.split_at(open.len().min(3));
        let columns: Vec<String> =
            first.iter().map(column).chain((!others.is_empty()).then(|| list.named(others))).collect();
        let flags = options(list, open[0], conditioned, is_recalled, has_condition);
        let sparse = open.iter().filter(|at| expiry::may_exclude(list, **at)).map(|at| {
            let [only, left] = [("only", ""), ("column", "left")]
                .map(|(flag, value)| option(flag, &format!("{}={value}", list.key(*at))));
            format!("{only} for only the rows where it is empty ({left} if it is a date of leaving); ")
        });
        question = question.open(
            format!("who counts? These columns {message}: {}", columns.join("; ")),
            String::from_iter(sparse) + &flags,
        );
    }
    for at in &open {
        // A form must not offer again what would let the new values through.
        let key = list.key(*at).to_owned();
        if !expiry::ROLES.contains(&list.role(*at)) {
            list.only.retain(|only| !only.starts_with(&format!("{key}!=")) && *only != format!("{key}=*"));
        }
        if list.role(*at) == ColumnRole::Ignore {
            list.retract(*at);
        }
    }
    let outcomes = list.unread(|at| conditioned.contains(&at) || outcome::is_heading(&list.columns()[at]));
    list.suggest(ColumnRole::Outcome, outcomes);
    let has_answer = open.is_empty() && (is_waived || !seen.is_empty() || !list.only.is_empty());
    list.open = open;
    (question, has_answer.then(|| Selection { only: list.only.clone(), is_waived, seen }))
}

/// Whether a column with these different cells is known to leave nobody out.
fn is_understood(list: &Import, at: usize, cells: &[&str]) -> bool {
    let heading = Wording::of(&list.columns()[at]);
    let mut filled = cells.iter().copied().filter(|cell| !cell.is_empty());
    let lists =
        [PERSONAL, if list.is_member_list() { "" } else { SCHOOLING }, "number date of student employee"];
    let repeats_name = || {
        let columns = Columns::of(list);
        let words = |text: &str| BTreeSet::from_iter(Wording::of(text).words().map(str::to_owned));
        columns.has_names()
            && list.rows().all(|row| words(list.cell(row, at)) == words(&columns.full_name(list, row)))
    };
    match list.role(at) {
        _ if filled.clone().next().is_none() => true,
        ColumnRole::Name
        | ColumnRole::FirstName
        | ColumnRole::Surname
        | ColumnRole::Email
        | ColumnRole::Did => true,
        ColumnRole::Id => cells.iter().all(|cell| cell.contains(char::is_numeric)),
        ColumnRole::Date => cells
            .iter()
            .all(|cell| cell.contains(char::is_numeric) || cell.is_empty() && heading.is(people::DATES)),
        ColumnRole::Hours => cells.len() == 1 && number::score(cells[0]) > Some(0.0),
        // What the template quotes is on the certificate.
        ColumnRole::Template => !filled.any(|cell| outcome::is_failure(&heading, cell)),
        _ if !list.is_member_list() && cells.iter().all(|cell| outcome::is_pass(&heading, cell)) => true,
        ColumnRole::Outcome | ColumnRole::Grade => false,
        _ if !list.is_member_list() && heading.is_made_of(&[COURSES]) => {
            cells.len() == 1 && !outcome::is_failure(&heading, cells[0])
        }
        _ => {
            heading.is_made_of(&lists)
                && !heading.is_made_of(&lists[2..])
                && !filled.clone().any(|cell| outcome::is_failure(&heading, cell))
                || people::names_part(&heading)
                || filled.all(is_email)
                || repeats_name()
        }
    }
}

/// Whether everybody has a past date or a number that is no code. Such a column is not asked about beside a condition.
fn is_measured(list: &Import, at: usize, cells: &[&str]) -> bool {
    let are_numbers = cells.iter().all(|cell| number::score(cell).is_some())
        && cells.iter().any(|cell| cell.len() > 1)
        && (!list.is_member_list() || cells.len() == list.rows().len());
    (are_numbers || cells.iter().all(|cell| cell::is_date(cell)))
        && !cells.iter().filter_map(|cell| expiry::any_day(cell)).any(expiry::is_ahead)
        && !Wording::of(&list.columns()[at]).has(expiry::EXPIRIES)
}

/// Digests of the values that an answer covers. Values that are new in every list, such as joining dates, share one.
fn marks(list: &Import, at: usize, cells: &[&str], is_conditioned: bool) -> BTreeSet<u32> {
    let digest = |text: &str| {
        let [a, b, c, d, ..] = *blake3::hash(text.as_bytes()).as_bytes();
        u32::from_le_bytes([a, b, c, d])
    };
    let is_full = !cells.contains(&"");
    let is_bounded = list
        .only
        .iter()
        .any(|only| only.strip_prefix(list.key(at)).is_some_and(|rest| rest.starts_with(['<', '>'])));
    let is_unique = is_full && !is_conditioned && cells.len() == list.rows().len();
    let mark = |cell: &&str| match number::score(cell) {
        _ if (is_full || is_conditioned) && cell::is_date(cell) => "\0date".to_owned(),
        Some(_) if is_bounded || is_unique && list.is_member_list() && cell.len() > 2 => {
            "\0number".to_owned()
        }
        None if is_unique && cells.len() > TABLE_VALUES_MAX => "\0text".to_owned(),
        _ => cell.to_lowercase(),
    };
    let marks: BTreeSet<String> = cells.iter().map(mark).collect();
    match marks.len() > CSV_FAULTS_MAX {
        true => BTreeSet::from([digest(&Vec::from_iter(marks).join("\n"))]),
        false => marks.iter().map(|mark| digest(mark)).collect(),
    }
}

/// Whether a member list has numbers under a longer heading, one word of which says little: `expired_txn_count`.
fn is_count(list: &Import, at: usize) -> bool {
    list.is_member_list()
        && Wording::of(list.key(at)).words().count() > 1
        && list.is_mostly(at, |cell| number::score(cell).is_some())
}

/// The columns that most likely decide are shown first.
fn rank(list: &Import, at: usize, rows: &[usize]) -> impl Ord + use<> {
    let values = list.values(at, rows);
    let is_telling = outcome::is_telling(&list.columns()[at])
        || values.iter().take(TABLE_VALUES_MAX).any(|(cell, _)| outcome::is_telling(cell));
    (
        expiry::ROLES.contains(&list.role(at)),
        !expiry::may_exclude(list, at),
        !is_telling || is_count(list, at),
        list.is_mostly(at, cell::is_date),
        values.len() == rows.len(),
        values.len() == 1,
        values.len(),
    )
}

/// The flags that would answer, with the column `at` as the example.
fn options(
    list: &Import,
    at: usize,
    conditioned: &[usize],
    is_recalled: bool,
    has_condition: bool,
) -> String {
    let (heading, values) = (Wording::of(&list.columns()[at]), list.values(at, &list.rows_before_choice()));
    let passes = values.iter().filter(|(cell, _)| outcome::is_pass(&heading, cell));
    let passes: Vec<String> = passes.map(|(cell, _)| shown(cell)).collect();
    let choice = match passes.is_empty() {
        false => format!("={}", passes.join(",")),
        true if list.role(at) == ColumnRole::Date => "=*".to_owned(),
        true if list.is_mostly(at, |cell| cell.len() > 1 && number::score(cell).is_some()) => {
            ">=NUMBER".to_owned()
        }
        true => "=VALUE,VALUE".to_owned(),
    };
    let is_likely = !passes.is_empty()
        || conditioned.contains(&at)
        || outcome::is_telling(list.key(at)) && !is_count(list, at);
    let example =
        if is_likely { format!("{}{choice}", list.key(at)) } else { "HEADING=VALUE,VALUE".to_owned() };
    let kept = list.only.iter().filter(|_| is_recalled).map(|only| option("only", only) + " ");
    let otherwise = match has_condition {
        true if conditioned.contains(&at) => "",
        true => ", or --ignore-others if none of these columns decides",
        false => ", or --everybody if all count until their end date, if any",
    };
    format!("{}{}{otherwise}", String::from_iter(kept), option("only", &example))
}
