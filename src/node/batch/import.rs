//! The import step of every table: a role for each column, a reason for each skipped row, and the owner's corrections.
//!
//! Each kind of table suggests roles, and reads cells by role alone. Reasons:
//! `docs/dev/decisions/reading.md`.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    ops::Deref,
};

use encoding_rs::Encoding;
use knackmesh_protocol::{
    id::Id,
    limits::{CSV_FAULTS_MAX, TABLE_VALUES_MAX},
    text::shown,
};
use unicode_normalization::UnicodeNormalization;

use super::{
    Table, TableFault, number, structure,
    table::{Unread, plain},
};
use crate::{
    api::{
        Code, Error, Exit,
        table::{
            ColumnReading, ColumnRole, ColumnValue, Layout, ListAnswers, ListQuestion, RoleSource, RowKind,
            SkippedRow, TableChoices, TableKind, TableReading, invalid_choice,
        },
    },
    files::table::{Fits, TableError},
};

/// Values that are shown of a column with many, and cells of a skipped row.
const SAMPLES: usize = 3;
/// Cells by which a column's content is judged.
const JUDGED: usize = 200;

/// A table with the roles of its columns.
#[derive(Clone, Debug)]
pub struct Import {
    table: Table,
    kind: TableKind,
    /// The name of each column in choices.
    keys: Vec<String>,
    roles: Vec<(ColumnRole, RoleSource)>,
    /// What is to be remembered, and what was.
    pub(super) layout: Layout,
    former: Layout,
    /// The conditions in force, with one value each, in lower case.
    pub(super) only: Vec<String>,
    pub(super) answers: ListAnswers,
    pub(super) questions: Vec<ListQuestion>,
    /// Columns whose values must be chosen.
    pub(super) open: Vec<usize>,
}

/// Why a table cannot be imported.
#[derive(Debug)]
pub enum Refused {
    Unread(Unread),
    Choice(Error),
}

impl Refused {
    /// The error for a list of people.
    pub fn into_error(self) -> Error {
        let Unread { fault, cause } = match self {
            Refused::Unread(unread) => unread,
            Refused::Choice(error) => return error,
        };
        let (code, hint) = match cause {
            Some(TableError::TooLarge | TableError::TooManyRows) => (
                Code::TABLE_TOO_LARGE,
                "export only the people and the columns that you need, or import the list in parts",
            ),
            _ => (Code::TABLE_UNREADABLE, "a list needs a row of headings, and then one row for each person"),
        };
        Error::new(Exit::Usage, fault.message, hint).with_code(code)
    }

    pub fn into_fault(self) -> TableFault {
        match self {
            Refused::Unread(unread) => unread.fault,
            Refused::Choice(error) => {
                TableFault::of_all(Code::TABLE_CHOICE_INVALID, format!("{error}; {}", error.hint))
            }
        }
    }
}

impl Deref for Import {
    type Target = Table;

    fn deref(&self) -> &Table {
        &self.table
    }
}

impl Import {
    /// Reads a table whose headings `fits` recognises, or the choices name.
    #[doc(hidden)]
    pub fn read(
        bytes: &[u8],
        kind: TableKind,
        encoding: Option<&'static Encoding>,
        fits: Fits<'_>,
        choices: &TableChoices,
    ) -> Result<Self, Refused> {
        let chosen = choices.roles(kind).map_err(Refused::Choice)?;
        let named: Vec<String> = chosen.iter().map(|(heading, _)| plain(heading)).collect();
        let fits_too = |row: &[&str]| {
            let is_named =
                |cell: &&&str| !named.is_empty() && !cell.is_empty() && named.contains(&plain(cell));
            let is_remembered =
                !choices.remembered.is_empty() && remembered(choices, &digest(kind, row)).is_some();
            fits(row) + row.iter().filter(is_named).count() + if is_remembered { row.len() } else { 0 }
        };
        let table = Table::read_by(bytes, encoding, &fits_too, choices).map_err(Refused::Unread)?;
        if let Some(sheet) = choices.sheet.as_deref().filter(|_| !choices.is_shared)
            && table.sheets().first().is_none_or(|read| read.to_lowercase() != sheet.trim().to_lowercase())
        {
            let hint = match table.sheets() {
                [] => "the file is no workbook".to_owned(),
                sheets => format!("the sheets are `{}`", sheets.join("`, `")),
            };
            let message = format!("there is no sheet `{}` with cells", shown(sheet));
            return Err(Refused::Choice(invalid_choice(message, hint)));
        }
        let mut import = Import::of(table, kind, fits);
        import.choose(&chosen, choices).map_err(Refused::Choice)?;
        Ok(import)
    }

    /// A table without choices.
    pub(super) fn of(mut table: Table, kind: TableKind, fits: Fits<'_>) -> Self {
        structure::skip_foreign_rows(&mut table, kind, fits);
        if matches!(kind, TableKind::ClassList | TableKind::MemberList) {
            table.mark_struck_rows();
        }
        let mut uses = BTreeMap::<String, usize>::new();
        table
            .columns()
            .iter()
            .for_each(|heading| *uses.entry(shown(heading).to_lowercase()).or_default() += 1);
        let key = |(at, heading): (usize, &String)| match shown(heading) {
            key if !key.is_empty() && uses[&key.to_lowercase()] == 1 => key,
            _ => format!("#{}", at + 1),
        };
        let keys: Vec<String> = table.columns().iter().enumerate().map(key).collect();
        let roles = vec![(ColumnRole::Unread, RoleSource::Detected); keys.len()];
        Import {
            table,
            kind,
            keys,
            roles,
            layout: Layout::default(),
            former: Layout::default(),
            only: Vec::new(),
            answers: ListAnswers::default(),
            questions: Vec::new(),
            open: Vec::new(),
        }
    }

    fn choose(&mut self, chosen: &[(&str, ColumnRole)], choices: &TableChoices) -> Result<(), Error> {
        let digest = digest(self.kind, self.columns());
        self.former = remembered(choices, &digest).cloned().unwrap_or(Layout { digest, ..Layout::default() });
        for (at, role) in self.former.roles.iter().filter(|(at, _)| *at < self.keys.len()) {
            self.roles[*at] = (*role, RoleSource::Remembered);
        }
        for (heading, role) in chosen {
            // In a form, a correction comes after the guess that it replaces.
            if let Some(guessed) = self.first(*role).filter(|_| choices.is_form && !self.is_plural(*role)) {
                self.retract(guessed);
            }
            match self.find(heading) {
                Some(at) if *role == ColumnRole::Unread => self.roles[at] = (*role, RoleSource::Detected),
                Some(at) => self.roles[at] = (*role, RoleSource::Chosen),
                None if choices.is_shared => {}
                None => {
                    return Err(invalid_choice(
                        format!("there is no column `{}`", shown(heading)),
                        self.headings(),
                    ));
                }
            }
        }
        // A role that only one column can have moves to the one that it is chosen for now.
        for at in 0..self.roles.len() {
            let (role, source) = self.roles[at];
            if source == RoleSource::Remembered
                && !self.is_plural(role)
                && self.roles.contains(&(role, RoleSource::Chosen))
            {
                self.roles[at] = (ColumnRole::Unread, RoleSource::Detected);
            }
        }
        let roles: Vec<_> =
            (0..self.roles.len()).filter(|at| self.is_chosen(*at)).map(|at| (at, self.role(at))).collect();
        self.layout = Layout { roles, ..self.former.clone() };
        Ok(())
    }

    /// Whether several columns can have a role.
    fn is_plural(&self, role: ColumnRole) -> bool {
        use ColumnRole::*;
        matches!(
            role,
            Ignore
                | Surname
                | Outcome
                | Template
                | Skill
                | Level
                | Rating
                | Status
                | Active
                | Hired
                | Left
                | Expires
                | PaidUntil
                | Description
                | Value
        ) || role == Name && self.kind == TableKind::Staff
    }

    /// The column that a choice names.
    pub(super) fn find(&self, key: &str) -> Option<usize> {
        let numbered = key.strip_prefix('#').and_then(|number| number.parse::<usize>().ok()?.checked_sub(1));
        let exact = self.keys.iter().position(|own| own == key);
        exact.or(numbered.filter(|at| *at < self.keys.len())).or_else(|| self.table.column(key).ok())
    }

    /// The columns' names, for a message.
    #[doc(hidden)]
    pub fn headings(&self) -> String {
        let more = if self.keys.len() > TABLE_VALUES_MAX { ", and more" } else { "" };
        let keys = self.keys[..self.keys.len().min(TABLE_VALUES_MAX)].join("`, `");
        match self.sheets() {
            [read, other, ..] => format!(
                "the columns of the sheet `{read}` are `{keys}`{more} ({} reads another)",
                option("sheet", other)
            ),
            _ => format!("the columns are `{keys}`{more}"),
        }
    }

    /// The name of a column in choices.
    #[doc(hidden)]
    pub fn key(&self, at: usize) -> &str {
        &self.keys[at]
    }

    #[doc(hidden)]
    pub fn role(&self, at: usize) -> ColumnRole {
        self.roles[at].0
    }

    pub(super) fn source(&self, at: usize) -> RoleSource {
        self.roles[at].1
    }

    pub(super) fn is_member_list(&self) -> bool {
        self.kind == TableKind::MemberList
    }

    pub(crate) fn is_chosen(&self, at: usize) -> bool {
        self.roles[at].1 != RoleSource::Detected
    }

    /// The columns that have a role.
    #[doc(hidden)]
    pub fn all(&self, role: ColumnRole) -> Vec<usize> {
        (0..self.roles.len()).filter(|at| self.role(*at) == role).collect()
    }

    /// The first of them.
    #[doc(hidden)]
    pub fn first(&self, role: ColumnRole) -> Option<usize> {
        self.roles.iter().position(|(own, _)| *own == role)
    }

    /// Gives a role to the columns that have none. Of a role that only one column can have, the first gets it.
    #[doc(hidden)]
    pub fn suggest(&mut self, role: ColumnRole, columns: impl IntoIterator<Item = usize>) {
        for at in columns {
            if self.role(at) == ColumnRole::Unread && (self.is_plural(role) || self.first(role).is_none()) {
                self.roles[at].0 = role;
            }
        }
    }

    /// Takes back a suggestion.
    pub(super) fn retract(&mut self, at: usize) {
        self.roles[at] = (ColumnRole::Unread, RoleSource::Detected);
    }

    /// The columns without a role for which `is_it` holds.
    #[doc(hidden)]
    pub fn unread(&self, is_it: impl Fn(usize) -> bool) -> Vec<usize> {
        self.all(ColumnRole::Unread).into_iter().filter(|at| is_it(*at)).collect()
    }

    /// The first filled cells of a column.
    #[doc(hidden)]
    pub fn sample(&self, at: usize) -> impl Iterator<Item = &str> + Clone {
        self.rows().map(move |row| self.cell(row, at)).filter(|cell| !cell.is_empty()).take(JUDGED)
    }

    /// Whether more than half of them are such.
    #[doc(hidden)]
    pub fn is_mostly(&self, at: usize, is_such: impl Fn(&str) -> bool) -> bool {
        2 * self.sample(at).filter(|cell| is_such(cell)).count() > self.sample(at).count()
    }

    /// How many of them differ.
    #[doc(hidden)]
    pub fn variety(&self, at: usize) -> usize {
        self.sample(at).collect::<BTreeSet<_>>().len()
    }

    /// Takes rows out of the data.
    #[doc(hidden)]
    pub fn skip(&mut self, reason: RowKind, is_such: impl FnMut(&Import, usize) -> bool) {
        let mut is_such = is_such;
        let rows: Vec<usize> = self.rows().filter(|row| is_such(self, *row)).collect();
        self.table.skip(reason, rows);
    }

    #[doc(hidden)]
    pub fn note(&mut self, note: String) {
        self.table.note(note);
    }

    /// What was assumed and skipped, for a report that has no room for the whole reading.
    #[doc(hidden)]
    pub fn summary(&self) -> Vec<String> {
        let unread = self.unread(|at| !self.columns()[at].is_empty());
        let unread: Vec<String> = unread.into_iter().map(|at| shown(&self.columns()[at])).collect();
        let unread =
            (!unread.is_empty()).then(|| format!("columns that were not read: `{}`", unread.join("`, `")));
        self.notes().iter().cloned().chain(unread).collect()
    }

    /// How it was read.
    pub fn reading(&self) -> TableReading {
        self.reading_without(|_| false)
    }

    /// The same, with first letters alone of the cells in private columns.
    #[doc(hidden)]
    pub fn reading_without(&self, is_private: impl Fn(usize) -> bool) -> TableReading {
        let private: Vec<bool> = (0..self.keys.len()).map(is_private).collect();
        let masked = |is_masked: bool, cell: &str| match cell.chars().next() {
            Some(first) if is_masked => shown(&format!("{first}…")),
            _ => shown(cell),
        };
        let text = |at: usize, cell: &str| masked(private.get(at) == Some(&true), cell);
        let mut counts = BTreeMap::<RowKind, usize>::new();
        let (mut skipped, names) = (Vec::new(), super::people::Columns::of(self).names);
        for (row, reason) in self.skipped() {
            let count = counts.entry(reason).or_default();
            *count += 1;
            if *count <= CSV_FAULTS_MAX {
                let cells = self.cells(row).into_iter().enumerate().filter(|(_, cell)| !cell.is_empty());
                let mut cells: Vec<_> = cells.collect();
                if reason == RowKind::NotChosen && !self.questions.is_empty() {
                    cells.sort_by_key(|(at, _)| !names.contains(at));
                }
                // Values that repeat, such as middle names, are still personal in one employee's row.
                let is_employee =
                    self.kind == TableKind::Staff && matches!(reason, RowKind::Repeated | RowKind::NotChosen);
                let cell = |(at, cell): (usize, &str)| match self.roles.get(at) {
                    Some((ColumnRole::Unread | ColumnRole::Ignore, _)) if is_employee => masked(true, cell),
                    _ => text(at, cell),
                };
                let cells: Vec<String> = cells.into_iter().take(SAMPLES).map(cell).collect();
                skipped.push(SkippedRow { row: self.number(row), reason, text: cells.join(", ") });
            }
        }
        let rows = self.rows_before_choice();
        let column = |at: usize| {
            let mut values = self.values(at, &rows);
            let (all, role) = (values.len(), self.role(at));
            let is_open = self.open.contains(&at);
            let is_category = !private[at]
                && matches!(
                    role,
                    ColumnRole::Unread
                        | ColumnRole::Ignore
                        | ColumnRole::Outcome
                        | ColumnRole::Template
                        | ColumnRole::Status
                        | ColumnRole::Level
                        | ColumnRole::Grade
                );
            let is_numeric = self.is_mostly(at, |cell| number::score(cell).is_some());
            let is_offered = matches!(role, ColumnRole::Outcome | ColumnRole::Grade)
                || is_open && all < rows.len() && !self.is_mostly(at, super::is_date);
            let most = if is_offered && !is_numeric { CSV_FAULTS_MAX } else { TABLE_VALUES_MAX };
            if !(is_category || is_open && role == ColumnRole::Id) || all > most {
                values.retain(|(value, _)| !value.is_empty());
                values.truncate(SAMPLES);
            }
            ColumnReading {
                heading: self.keys[at].clone(),
                role,
                source: self.roles[at].1,
                more_values: all - values.len(),
                values: values
                    .into_iter()
                    .map(|(value, rows)| ColumnValue { value: text(at, value), rows })
                    .collect(),
                is_numeric,
                needs_choice: is_open,
            }
        };
        let is_there = |at: &usize| !self.columns()[*at].is_empty() || self.sample(*at).next().is_some();
        TableReading {
            kind: self.kind,
            sheets: if self.sheets().len() > 1 { self.sheets().to_vec() } else { Vec::new() },
            headings_row: self.headings_row(),
            rows: self.rows().len(),
            columns: (0..self.keys.len()).filter(is_there).map(column).collect(),
            more_skipped: counts.values().sum::<usize>() - skipped.len(),
            skipped,
            questions: self.questions.clone(),
            answers: self.answers.clone(),
            only: self.only.clone(),
            layout: (self.layout != self.former).then(|| self.layout.clone()),
        }
    }

    /// The data rows, with those that the owner's conditions took out.
    pub(super) fn rows_before_choice(&self) -> Vec<usize> {
        let unchosen = self.skipped().filter(|(_, reason)| *reason == RowKind::NotChosen).map(|(row, _)| row);
        self.rows().chain(unchosen).collect()
    }

    /// The different cells of a column in these rows with their counts: the most frequent first, and then the earliest. Like
    /// conditions, it ignores case.
    #[doc(hidden)]
    pub fn values(&self, at: usize, rows: &[usize]) -> Vec<(&str, usize)> {
        let mut counts = BTreeMap::<String, (usize, usize)>::new();
        for row in rows {
            let (count, first) = counts.entry(folded(self.cell(*row, at))).or_insert((0, *row));
            (*count, *first) = (*count + 1, *row.min(first));
        }
        let mut values: Vec<_> = counts.into_values().collect();
        values.sort_unstable_by_key(|(count, first)| (Reverse(*count), *first));
        values.into_iter().map(|(count, first)| (self.cell(first, at), count)).collect()
    }
}

/// A value as conditions compare it: in lower case, and however its letters are composed.
pub fn folded(value: &str) -> String {
    if value.is_ascii() { value.to_ascii_lowercase() } else { String::from_iter(value.nfkc()).to_lowercase() }
}

fn digest(kind: TableKind, headings: &[impl AsRef<str>]) -> String {
    let headings: Vec<String> = headings.iter().map(|heading| plain(heading.as_ref())).collect();
    Id::of(serde_json::json!([kind, headings.join(",").trim_end_matches(',')]).to_string().as_bytes())
        .to_string()
}

fn remembered<'c>(choices: &'c TableChoices, digest: &str) -> Option<&'c Layout> {
    choices.remembered.iter().find(|layout| layout.digest == digest)
}

/// An option with its value, quoted for a shell.
pub fn option(name: &str, value: &str) -> String {
    format!("--{name} '{}'", value.replace('\'', r"'\''"))
}
