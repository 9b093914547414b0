//! The results of a class in one table: a gradebook with a row for each person, or a log with a row for each result.
//!
//! Nothing counts until the issuer has given it a pass mark.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    limits::{EVIDENCE_ASSESSMENTS_MAX, EVIDENCE_RESULTS_MAX, TABLE_VALUES_MAX},
    skill::SkillId,
    text::shown,
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};

use super::{
    Rules, Scan, Selection,
    dates::{AmbiguousDate, order_of},
    findings::Findings,
    result_columns::{self, is_blank},
    results::{self, Measured, Results},
};
use crate::{
    api::{
        Code, Error, Exit,
        table::{ColumnRole, RowKind, TableChoices, TableReading},
    },
    batch::{
        import::{Import, Refused},
        is_date,
        people::Columns,
    },
    files::date::{self, Order},
};

/// A table that was read. Next: [`ClassResults::count`].
#[derive(Debug)]
pub struct ClassResults {
    pub assessments: Vec<Assessment>,
    pub reading: TableReading,
    pub has_names: bool,
    /// Whether a column names the skill of each row.
    pub has_skills: bool,
    /// The order of day and month for a column that shows none: that of the other columns, unless the issuer states one.
    pub order: Option<Order>,
    file: String,
    table: Import,
    /// Whether a person can have several rows. Otherwise two rows with one name are two people.
    is_log: bool,
    /// The columns of results, each with the column of its dates.
    dates: BTreeMap<usize, Option<usize>>,
}

/// An assignment, a test or another measure.
#[derive(Clone, Debug, Default)]
pub struct Assessment {
    pub name: String,
    pub results: usize,
    /// The lowest and the highest number.
    pub range: Option<(f64, f64)>,
    /// Some of its results, if they are words.
    pub words: BTreeSet<String>,
    /// Whether the table dates its results.
    pub is_dated: bool,
}

/// What the issuer says of an assessment.
#[derive(Clone, Debug, Default)]
pub struct PassMark {
    /// For rows that name none.
    pub skill: Option<SkillId>,
    pub at_least: Option<f64>,
    pub at_most: Option<f64>,
    /// The words that pass.
    pub words: Vec<String>,
    /// For results that the table does not date.
    pub day: Option<Timestamp>,
}

/// A person, and what her work shows. The name and the address may be empty.
#[derive(Clone, Debug)]
pub struct Learner {
    pub name: String,
    pub email: String,
    pub scan: Scan,
}

impl From<Scan> for Learner {
    fn from(scan: Scan) -> Self {
        Learner { name: String::new(), email: String::new(), scan }
    }
}

impl ClassResults {
    /// Reads the bytes of the file that is called `file`.
    pub fn read(file: &str, bytes: &[u8], choices: &TableChoices) -> Result<Self, Error> {
        let selection = Selection { choices: choices.clone(), ..Selection::default() };
        let mut table =
            result_columns::read(bytes, &Rules::default(), &selection, true).map_err(Refused::into_error)?;
        let columns = Columns::of(&table);
        let has_names = columns.has_names() || columns.email.is_some();
        table.skip(RowKind::Nameless, |table, row| {
            has_names && person(table, &columns, row).iter().all(String::is_empty)
        });
        let mut dates = own_dates(&table);
        if dates.len() * table.rows().len() > EVIDENCE_RESULTS_MAX {
            return Err(too_large(EVIDENCE_RESULTS_MAX, "results"));
        }
        let date = columns.date.filter(|at| !dates.values().any(|own| *own == Some(*at)));
        let people = BTreeSet::from_iter(table.rows().map(|row| key(&person(&table, &columns, row))));
        let is_log =
            table.first(ColumnRole::Measure).is_some() || date.is_some() && people.len() < table.rows().len();
        // The one date in a gradebook's row is that of an enrolment or a last visit.
        dates.values_mut().for_each(|own| *own = own.or(date.filter(|_| is_log)));
        let mut class = ClassResults {
            assessments: Vec::new(),
            reading: table.reading(),
            has_names,
            has_skills: table.first(ColumnRole::Skill).is_some(),
            order: order_of(&table),
            file: shown(file),
            table,
            is_log,
            dates,
        };
        class.assessments = class.find_assessments();
        if class.assessments.len() > EVIDENCE_ASSESSMENTS_MAX {
            return Err(too_large(EVIDENCE_ASSESSMENTS_MAX, "assessments"));
        }
        Ok(class)
    }

    /// A date of a result for which the issuer must state the `order`.
    pub fn ambiguous_date(&self) -> Option<AmbiguousDate> {
        let columns = BTreeSet::from_iter(self.dates.values().flatten().copied());
        let unclear = columns
            .into_iter()
            .filter(|at| self.order.or_else(|| date::order(self.table.dates(*at))).is_none());
        AmbiguousDate::among(unclear.flat_map(|at| self.table.dates(at)))
    }

    /// Everybody, in the table's order. `marks` are by the assessments' names.
    pub fn count(&self, marks: &BTreeMap<String, PassMark>, vocabulary: &Vocabulary) -> Vec<Learner> {
        let (table, columns) = (&self.table, Columns::of(&self.table));
        let (rules, selection) = (Rules::of_marks(marks), Selection::default());
        let marks = BTreeMap::from_iter(marks.iter().map(|(name, mark)| (name.to_lowercase(), mark)));
        // A person is known by her first row.
        let (mut known, mut first_rows) = (BTreeMap::new(), BTreeMap::new());
        let mut people = BTreeMap::<usize, Vec<Measured<'_>>>::new();
        for row in table.rows() {
            let first: usize = if self.is_log {
                *known.entry(key(&person(table, &columns, row))).or_insert(row)
            } else {
                row
            };
            first_rows.insert(row, first);
            people.entry(first).or_default();
        }
        for cell in self.cells().filter(|cell| marks.contains_key(&assessment_key(cell))) {
            people.entry(first_rows[&cell.row]).or_default().push(cell);
        }
        let days = BTreeMap::from_iter(
            self.dates.iter().filter_map(|(at, date)| Some((*at, table.days_in((*date)?, self.order)))),
        );
        let day = |cell: &Measured<'_>| match days.get(&cell.column) {
            Some(day) => day(cell.row),
            None => marks[&assessment_key(cell)].day.ok_or_else(|| "it has no date".to_owned()),
        };
        let (mut results, mut learners) =
            (Results::new(&rules, &selection, vocabulary, super::latest_day()), Vec::new());
        for (row, cells) in people {
            let mut findings = Findings::default();
            results.next_person();
            results.count(&self.file, table, cells, &day, &mut findings);
            let mut scan = Scan::of_findings(findings, Findings::default(), &rules, vocabulary);
            let licences = scan.report.rows.extract_if(.., |row| licence::is_exact(&row.skill));
            scan.notes.extend(licences.map(|row| format!("{}: results cannot show a licence", row.label)));
            let [name, email] = person(table, &columns, row);
            learners.push(Learner { name, email, scan });
        }
        learners
    }

    fn cells(&self) -> impl Iterator<Item = Measured<'_>> {
        let cells = results::cells(&self.table, self.dates.keys().copied().collect());
        cells.into_iter().filter(|cell| !is_blank(cell.text))
    }

    fn find_assessments(&self) -> Vec<Assessment> {
        let (mut all, mut positions) = (Vec::<Assessment>::new(), BTreeMap::<String, usize>::new());
        for cell in self.cells() {
            let at = *positions.entry(assessment_key(&cell)).or_insert(all.len());
            if at == all.len() {
                let is_dated = self.dates[&cell.column].is_some();
                all.push(Assessment { name: shown(cell.measure), is_dated, ..Assessment::default() });
            }
            let one = &mut all[at];
            one.results += 1;
            match cell.number {
                Some(Ok(number)) => {
                    let (lowest, highest) = one.range.unwrap_or((number, number));
                    one.range = Some((lowest.min(number), highest.max(number)));
                }
                None if one.words.len() < TABLE_VALUES_MAX => _ = one.words.insert(shown(cell.text)),
                _ => {}
            }
        }
        all.retain(|one| one.range.is_some() || !one.words.is_empty());
        all
    }
}

/// The name and the address in a row.
fn person(table: &Import, columns: &Columns, row: usize) -> [String; 2] {
    [shown(&columns.full_name(table, row)), shown(columns.email.map_or("", |at| table.cell(row, at)))]
}

fn key(person: &[String; 2]) -> String {
    person.join("\n").to_lowercase()
}

fn assessment_key(cell: &Measured<'_>) -> String {
    shown(cell.measure).to_lowercase()
}

/// The columns of results. Where one such as `Lab 1 - Submitted` dates `Lab 1`, the others that go on from that heading are
/// its details too, and no results.
fn own_dates(table: &Import) -> BTreeMap<usize, Option<usize>> {
    let (headings, mut dates, mut next) = (table.columns(), BTreeMap::new(), 0);
    for at in BTreeSet::from_iter(results::measured(table)) {
        if at < next {
            continue;
        }
        let start = format!("{} ", headings[at]);
        let end =
            at + 1 + headings[at + 1..].iter().take_while(|heading| heading.starts_with(&start)).count();
        let date =
            (at + 1..end).find(|at| table.role(*at) != ColumnRole::Ignore && table.is_mostly(*at, is_date));
        next = if date.is_some() { end } else { at };
        dates.insert(at, date);
    }
    dates
}

fn too_large(most: usize, what: &str) -> Error {
    Error::new(
        Exit::Usage,
        format!("the table has more than {most} {what}"),
        "upload only the rows and columns that count",
    )
    .with_code(Code::TABLE_TOO_LARGE)
}
