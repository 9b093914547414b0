//! An association's member list: one entry for each person, with whether and until when she counts.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::vocabulary::licence;

use super::{
    expiry,
    import::{Import, Refused},
    people::{self, Columns, Purpose},
    wording::Wording,
};
pub use crate::api::table::Listed;
use crate::{
    api::{
        Code, Error, Exit,
        table::{ColumnRole, TableChoices, TableKind, TableReading},
    },
    files::date::Date,
};

/// A member list as it was read.
#[derive(Clone, Debug)]
pub struct MemberList {
    /// Its columns, its skipped rows and its questions.
    pub reading: TableReading,
    /// What was assumed or skipped.
    pub notes: Vec<String>,
    /// Everybody, also those who do not count.
    pub members: Vec<Listed>,
    /// The open questions, with the flags that answer them. While there is one, nobody counts.
    pub question: Option<Error>,
}

impl MemberList {
    /// Reads CSV in any encoding, or a workbook.
    ///
    /// # Errors
    /// When the bytes are no table or too large, or a choice names what the table does not have.
    pub fn read(bytes: &[u8], choices: &TableChoices) -> Result<MemberList, Error> {
        let purpose = Purpose { kind: TableKind::MemberList, takes_date: false, ..Purpose::BY_NAME };
        let list = people::read(bytes, None, purpose, choices).map_err(Refused::into_error)?;
        let mut rows = list.rows_before_choice();
        rows.sort_unstable();
        if let Some(row) = rows.iter().find(|row| list.beyond(**row).is_some()) {
            let message = format!("row {} has more cells than there are headings", list.number(*row));
            let hint = "name every column, and put cells that hold a separator in quotation marks";
            return Err(Error::new(Exit::Usage, message, hint).with_code(Code::TABLE_CELL_INVALID));
        }
        let (messages, options): (Vec<&str>, Vec<&str>) =
            list.open_questions().into_iter().map(|one| (one.message.as_str(), one.options.as_str())).unzip();
        let question = (!messages.is_empty()).then(|| {
            let message = format!("the list has open questions:\n- {}", messages.join("\n- "));
            let hint = format!("answer with these options:\n- {}", options.join("\n- "));
            Error::new(Exit::Usage, message, hint).with_code(Code::TABLE_OUTCOME_OPEN)
        });
        let (mut members, mut notes) = (members(&list, &rows), list.notes().to_vec());
        members.iter_mut().for_each(|one| one.counts &= question.is_none());
        if let more @ 1.. = rows.len() - members.len() {
            notes.push(format!("rows that repeat a member: {more}; the row with the latest period decides"));
        }
        Ok(MemberList { reading: list.reading(), notes, members, question })
    }
}

/// Finds the member number and the grade. A heading must say "member": a bare `No.` may count the rows.
pub(super) fn suggest(list: &mut Import) {
    let is_members = |at: usize, words: &str| {
        let heading = Wording::of(&list.columns()[at]).as_str().replace(' ', "");
        let rest = ["membership", "member", "mitglieds"].iter().find_map(|start| heading.strip_prefix(start));
        rest.is_some_and(|rest| Wording::of(if rest.is_empty() { "id" } else { rest }).is(words))
    };
    let numbers = list.unread(|at| {
        is_members(at, "id number no nr nummer")
            && list.is_mostly(at, |cell| cell.contains(char::is_numeric))
            // Under a bare `Member`, 0 and 1 are no numbers of members.
            && (!Wording::of(&list.columns()[at]).is("member membership")
                || list.sample(at).all(|cell| cell.len() > 2 && expiry::any_day(cell).is_none())
                    && 2 * list.variety(at) >= list.sample(at).count())
    });
    let grades = list.unread(|at| {
        is_members(at, "type category class level grade art kategorie")
            && list.is_mostly(at, |cell| cell.contains(char::is_alphabetic))
            || Wording::of(&list.columns()[at]).is("grade")
    });
    list.suggest(ColumnRole::Id, numbers);
    list.suggest(ColumnRole::Grade, grades);
}

/// Guesses the member number from the cells: each person has her own. The first column is preferred, and then the longest.
pub(super) fn guess_number(list: &mut Import) {
    let (columns, mut rows) = (Columns::of(list), list.rows_before_choice());
    rows.sort_unstable();
    let person = |row: &usize| (columns.full_name(list, *row), columns.email.map(|at| list.cell(*row, at)));
    let people: Vec<_> = rows.iter().map(person).collect();
    let count = BTreeSet::from_iter(&people).len();
    let is_code = |cell: &str| {
        cell.contains(char::is_numeric) && cell.chars().all(|c| c.is_alphanumeric() || "-/_".contains(c))
    };
    let is_phone = |cell: &str| {
        !cell.contains(char::is_alphabetic) && (9..=12).contains(&cell.matches(char::is_numeric).count())
    };
    let numbers = list.unread(|at| {
        let cells = || rows.iter().map(|row| list.cell(*row, at));
        count > 2
            && cells().all(is_code)
            && cells().any(|cell| cell.len() > 1 && !is_phone(cell) && expiry::any_day(cell).is_none())
            && !(0..=2_usize)
                .any(|first| cells().zip(first..).all(|(cell, n)| cell.parse::<usize>() == Ok(n)))
            && BTreeSet::from_iter(cells()).len() == count
            && BTreeSet::from_iter(cells().zip(&people)).len() == count
    });
    let best = numbers.into_iter().min_by_key(|at| (*at > 0, Reverse(list.cell(rows[0], *at).len())));
    list.suggest(ColumnRole::Id, best);
}

/// Rows with the same name, and the same number or address, are one person. Her latest period decides, and of equal
/// periods the one that confirms less.
fn members(list: &Import, rows: &[usize]) -> Vec<Listed> {
    let (columns, counted) = (Columns::of(list), BTreeSet::from_iter(list.rows()));
    let [expires, paid_until, left] = expiry::ROLES.map(|role| expiry::days(list, role));
    // A row about another of her licences says nothing about this one.
    let mut foreign = BTreeSet::new();
    for at in [ColumnRole::Outcome, ColumnRole::Grade].into_iter().flat_map(|role| list.all(role)) {
        let own: BTreeSet<String> = list.rows().map(|row| list.cell(row, at).to_lowercase()).collect();
        let others = list.values(at, rows).into_iter().map(|(cell, _)| cell);
        let others: BTreeSet<&str> = others
            .filter(|cell| !own.contains(&cell.to_lowercase()) && licence::named(cell).is_some())
            .collect();
        foreign.extend(rows.iter().copied().filter(|row| others.contains(list.cell(*row, at))));
    }
    let precedence = |row: usize| {
        let [paid_until, expires, left] =
            [&paid_until, &expires, &left].map(|days| days[row].unwrap_or(Date::MAX));
        (!foreign.contains(&row), paid_until, expires, !counted.contains(&row), Reverse(left))
    };
    let cell = |row: usize, role| list.first(role).map_or("", |at| list.cell(row, at));
    let (mut latest, mut known) = (Vec::new(), BTreeMap::new());
    for row in rows.iter().copied() {
        let name = columns.full_name(list, row).to_lowercase();
        let keys =
            [ColumnRole::Id, ColumnRole::Email].map(|role| (name.clone(), cell(row, role).to_lowercase()));
        let person = keys.iter().find_map(|key| known.get(key).copied()).unwrap_or(latest.len());
        known.extend(keys.into_iter().filter(|(_, key)| !key.is_empty()).map(|key| (key, person)));
        if person == latest.len() {
            latest.push(row);
        } else if precedence(row) > precedence(latest[person]) {
            latest[person] = row;
        }
    }
    let listed = |row: usize| Listed {
        row: list.number(row),
        number: cell(row, ColumnRole::Id).to_owned(),
        name: columns.full_name(list, row),
        email: cell(row, ColumnRole::Email).to_owned(),
        grade: cell(row, ColumnRole::Grade).to_owned(),
        counts: counted.contains(&row),
        paid_until: paid_until[row].and_then(expiry::last_second).map(|end| end.instant),
        ends: expires[row]
            .into_iter()
            .chain(left[row])
            .min()
            .and_then(expiry::last_second)
            .map(|end| end.instant),
    };
    latest.into_iter().map(listed).collect()
}
