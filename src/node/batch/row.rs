//! Rows: what the node is asked to issue for each.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use encoding_rs::Encoding;
use knackmesh_protocol::{
    did,
    id::Id,
    key::{Did, NotADid},
    limits::{CSV_CELL_BYTES_MAX, CSV_FAULTS_MAX},
    text::shown,
    time::Timestamp,
};
use serde_json::json;
use unicode_normalization::UnicodeNormalization;

use super::{
    Table, TableFault, Template, cell, expiry,
    import::{Import, Refused, option},
    people::{self, Columns, Purpose},
    table::Missing,
    template::{DID, EMAIL, Pattern},
    validity::{Expiry, awarded_at},
};
use crate::{
    api::{
        Code, IssueOrder, Registered,
        issuer::pickup::Certificate,
        table::{ColumnRole, ListQuestion, TableChoices, TableReading},
    },
    clock::LocalTime,
    files::date::{Date, Order},
};

/// The longest name of a file, in bytes, without what is added to it.
const STEM_BYTES_MAX: usize = 100;

/// The column whose cells the issuer's register keeps, for people to be found by.
const NAME: &str = "name";

/// A table with the template that it fills.
#[derive(Debug)]
pub struct Batch {
    table: Import,
    template: Template,
    now: Timestamp,
    /// Where the columns are that the template has places for, and how they write dates.
    columns: BTreeMap<String, (usize, Option<Order>)>,
    did: Option<usize>,
    email: Option<usize>,
    name: Option<usize>,
    /// The columns of names, in a batch of pickups.
    people: Option<Columns>,
    /// The column of award dates, where the template has none, and how it writes them.
    awarded: Option<(usize, Option<Order>)>,
    /// The last day that the list gives, by row.
    expires: Vec<Option<Date>>,
    /// Whether those without a DID get theirs by their address.
    by_email: bool,
}

/// A good row.
#[derive(Clone, Debug)]
pub struct Row {
    /// Its line.
    pub line: u64,
    /// The name of its file without an extension. Rows may have the same.
    pub stem: String,
    at: usize,
}

/// Reads a date of a cell, whose column writes dates in this order.
type ReadDate<'a> = dyn Fn(&str, Option<Order>) -> Result<LocalTime, String> + 'a;

/// Whom a row is for.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Person {
    Holder(Did),
    Address(String),
}

impl Batch {
    /// A table and its template, with the rows that are good as far as can be told without the node, and the faults of the others, at
    /// most [`CSV_FAULTS_MAX`].
    pub fn new(
        table: Table,
        template: Template,
        by_email: bool,
        now: Timestamp,
    ) -> (Self, Vec<Row>, Vec<TableFault>) {
        let quoted: Vec<&str> = template.columns().into_iter().collect();
        let table = people::of_table(
            table,
            Purpose {
                quoted: &quoted,
                is_by_name: false,
                takes_date: false,
                takes_expiry: template.expires.is_none(),
                ..Purpose::BY_NAME
            },
        );
        Self::of(table, template, by_email, None, now)
    }

    /// The same from a file. In a batch `for_pickup` everybody is known by name and an optional
    /// address, and a column `did` is not read.
    #[doc(hidden)]
    pub fn of_file(
        (bytes, encoding): (&[u8], Option<&'static Encoding>),
        template: Template,
        (by_email, for_pickup): (bool, bool),
        choices: &TableChoices,
        now: Timestamp,
    ) -> Result<(Self, Vec<Row>, Vec<TableFault>), Refused> {
        let quoted: Vec<&str> = template.columns().into_iter().collect();
        let purpose = Purpose {
            quoted: &quoted,
            is_by_name: for_pickup,
            takes_date: for_pickup && template.awarded.is_none(),
            takes_expiry: template.expires.is_none(),
            ..Purpose::BY_NAME
        };
        let table = people::read(bytes, encoding, purpose, choices)?;
        let people = for_pickup.then(|| Columns::of(&table));
        Ok(Self::of(table, template, by_email || for_pickup, people, now))
    }

    /// What a row of a batch of pickups asks for.
    #[doc(hidden)]
    pub fn certificate(&self, row: &Row) -> Option<Certificate> {
        let order = self.read(row.at).ok()?;
        Some(Certificate {
            batch: order.registered.batch,
            description: order.description,
            criteria: order.criteria,
            skills: order.skills,
            level: Some(order.level),
            issuer_name: order.issuer_name,
            awarded: order.awarded,
            valid_until: order.valid_until,
            hours: people::hours(&self.table, row.at),
            status: order.status,
            format: order.format,
            algorithm: order.algorithm,
            ..Certificate::new(
                self.people.as_ref()?.full_name(&self.table, row.at),
                order.email?,
                order.achievement?,
            )
        })
    }

    fn of(
        mut table: Import,
        template: Template,
        by_email: bool,
        people: Option<Columns>,
        now: Timestamp,
    ) -> (Self, Vec<Row>, Vec<TableFault>) {
        let head = table.head();
        let missing = |message: String| TableFault::of_line(Code::TABLE_COLUMN_MISSING, head, message);
        let mut faults = Vec::new();
        let mut columns = BTreeMap::new();
        for name in template.columns() {
            match table.column(name) {
                Ok(at) => drop(columns.insert(name.to_owned(), (at, table.order(at)))),
                Err(why) => faults.push(missing(table.lacks(name, why))),
            }
        }
        let email = table.first(ColumnRole::Email);
        if by_email
            && table.column(EMAIL) == Err(Missing::Repeated)
            && !email.is_some_and(|at| table.is_chosen(at))
        {
            faults.push(missing(table.lacks(EMAIL, Missing::Repeated)));
        }
        let did =
            table.first(ColumnRole::Did).ok_or_else(|| table.column(DID).err().unwrap_or(Missing::Absent));
        match (did, email) {
            _ if people.is_some() => {
                if people.as_ref().is_some_and(|people| !people.has_names()) {
                    let (lacks, choice) =
                        (table.lacks(NAME, Missing::Absent), option("column", "HEADING=name"));
                    faults.push(missing(format!("{lacks}: say which has the names, with {choice}")));
                }
            }
            (Ok(_), _) => {}
            (Err(Missing::Absent), Some(_)) if by_email => {}
            (Err(why @ Missing::Repeated), _) => {
                faults.push(missing(table.lacks(DID, why)));
            }
            (Err(why), email) => {
                let ask = "ask everybody for theirs, which `knack init` prints";
                let hint = if email.is_some() {
                    "; or issue to their addresses with --by-email, or send them codes with --pickup"
                } else {
                    ""
                };
                faults.push(missing(format!("{}: {ask}{hint}", table.lacks(DID, why))));
            }
        }
        let (did, name) = (did.ok().filter(|_| people.is_none()), table.first(ColumnRole::Name));
        let awarded = award_dates(&mut table, &template, now);
        let expires = expiry::days(&table, ColumnRole::Expires);
        let batch =
            Batch { table, template, now, columns, did, email, name, people, awarded, expires, by_email };
        if !faults.is_empty() {
            return (batch, Vec::new(), faults);
        }
        let fault = |question: &ListQuestion| {
            let message = format!(
                "{} Add {}",
                question.message.clone() + if question.message.ends_with('?') { "" } else { "." },
                question.options
            );
            let column = question.columns.first().cloned();
            TableFault { line: Some(head), column, message, code: Code::TABLE_OUTCOME_OPEN }
        };
        let open: Vec<TableFault> = batch.table.open_questions().into_iter().map(fault).collect();
        if !open.is_empty() {
            return (batch, Vec::new(), open);
        }
        let (rows, faults) = batch.check();
        (batch, rows, faults)
    }

    /// The table.
    pub fn table(&self) -> &Table {
        &self.table
    }

    /// How the table was read.
    pub fn reading(&self) -> TableReading {
        self.table.reading()
    }

    /// The template.
    pub fn template(&self) -> &Template {
        &self.template
    }

    fn check(&self) -> (Vec<Row>, Vec<TableFault>) {
        let (mut rows, mut faults) = (Vec::new(), self.constant_faults());
        let mut lines = BTreeMap::new();
        for at in self.table.rows() {
            let line = self.table.line(at);
            match self.read(at) {
                Ok(order) => {
                    if let Some(first) = lines.insert(self.award(at, &order, true), line) {
                        let message = format!("the same credential as on line {first}");
                        faults.push(
                            TableFault::at(line, self.person_column(), message)
                                .with_code(Code::TABLE_ROW_REPEATED),
                        );
                    }
                    let whole = order.to.as_ref().map(Did::as_str).unwrap_or_default();
                    rows.push(Row { line, stem: stem(whole, self.cell(at, self.email)), at });
                }
                Err(found) => faults.extend(found),
            }
            if faults.len() >= CSV_FAULTS_MAX {
                faults.truncate(CSV_FAULTS_MAX);
                break;
            }
        }
        if rows.is_empty() && faults.is_empty() {
            let message = "there are no rows below the header";
            faults.push(TableFault::of_line(Code::TABLE_EMPTY, self.table.head(), message));
        }
        (rows, faults)
    }

    /// What the node is asked for: the `number`th badge of this award, from 0, where those before were revoked or replaced.
    pub fn order(&self, row: &Row, number: usize, by_name: bool) -> Option<IssueOrder> {
        let mut order = self.read(row.at).ok()?;
        let award = self.award(row.at, &order, by_name);
        order.known_as = if number == 0 { vec![self.former_name(row.at, &order)] } else { Vec::new() };
        order.once = Some(match number {
            0 => award.to_string(),
            n => Id::of(format!("{award} {n}").as_bytes()).to_string(),
        });
        Some(order)
    }

    /// Whether `held`, the name of an earlier badge of this award, is the row's achievement with its cells in any format.
    #[doc(hidden)]
    pub fn is_achievement(&self, row: &Row, held: &str) -> bool {
        let pattern = &self.template.achievement;
        let is_date = |text: &str| cell::instant(text, None).is_some();
        let undated = pattern
            .fill(|name| if is_date(self.stored(row.at, name)) { "\0" } else { self.used(row.at, name) });
        let date = undated
            .split_once('\0')
            .and_then(|(before, after)| held.strip_prefix(before)?.strip_suffix(after));
        let names =
            [pattern.fill(|name| self.used(row.at, name)), pattern.fill(|name| self.stored(row.at, name))];
        date.is_some_and(is_date) || names.iter().any(|name| is_same_achievement(held, name))
    }

    /// A fault of the cell that lists an entry which `is_meant`, or else of the row.
    #[doc(hidden)]
    pub fn fault_of_entry(&self, row: &Row, message: &str, is_meant: impl Fn(&str) -> bool) -> TableFault {
        let named = |(_, (column, _)): &(&String, &(usize, _))| {
            let cell = self.table.cell(row.at, *column);
            !cell.is_empty() && cell.split(';').any(|entry| is_meant(entry.trim()))
        };
        match self.columns.iter().find(named) {
            Some((column, (at, _))) if self.table.cell(row.at, *at).contains([',', '/']) => {
                TableFault::at(row.line, column, format!("{message}; several are separated by semicolons"))
            }
            Some((column, _)) => TableFault::at(row.line, column, message),
            None => TableFault::of_line(Code::TABLE_CELL_INVALID, row.line, message),
        }
    }

    fn cell(&self, at: usize, column: Option<usize>) -> &str {
        column.map_or("", |column| self.table.cell(at, column))
    }

    fn person_cells(&self, at: usize) -> [&str; 2] {
        [self.cell(at, self.did), self.cell(at, self.email)]
    }

    fn person_column(&self) -> &'static str {
        if self.did.is_some() { DID } else { EMAIL }
    }

    /// What is wrong with texts of the template that are the same in every row.
    fn constant_faults(&self) -> Vec<TableFault> {
        let constant = |pattern: &Pattern| pattern.columns().next().is_none().then(|| pattern.fill(|_| ""));
        let Template { level, awarded, expires, .. } = &self.template;
        let level = constant(level).and_then(|text| cell::level(text.trim()).err());
        let awarded = awarded.as_ref().and_then(constant);
        let awarded = awarded.map(|text| awarded_at(text.trim(), None, self.now));
        let expires = expires.as_ref().and_then(constant);
        let from = awarded.clone().and_then(Result::ok);
        let expires =
            expires.and_then(|text| text.parse::<Expiry>().and_then(|end| end.ahead(from, self.now)).err());
        let faults = [level, awarded.and_then(Result::err), expires].into_iter().flatten();
        faults
            .map(|message| {
                TableFault::of_all(Code::TABLE_TEMPLATE_INVALID, format!("the template: {message}"))
            })
            .collect()
    }

    /// What a row asks for. Faults of the template alone are not among those that it has: they are told once.
    fn read(&self, at: usize) -> Result<IssueOrder, Vec<TableFault>> {
        let line = self.table.line(at);
        let mut faults = Vec::new();
        if let Some(beyond) = self.table.beyond(at) {
            let message = format!(
                "`{}` is in no column; put cells that hold a separator in quotation marks",
                shown(beyond)
            );
            return Err(vec![TableFault::of_line(Code::TABLE_CELL_INVALID, line, message)]);
        }
        let needed = self.template.needed();
        for (name, (column, _)) in &self.columns {
            let cell = self.table.cell(at, *column);
            if cell.is_empty() && needed.contains(name.as_str()) {
                let message = format!(
                    "empty, but the template requires it; to allow empty cells, write {{{}?}}",
                    shown(name)
                );
                faults.push(TableFault::at(line, name, message));
            } else if let Some(flaw) = flaw(cell) {
                faults.push(TableFault::at(line, name, flaw));
            }
        }
        let person = self.person(at).map_err(|fault| faults.push(fault));
        let fill = |pattern: &Pattern| pattern.fill(|name| self.used(at, name)).trim().to_owned();
        let optional = |pattern: &Option<Pattern>| pattern.as_ref().map(fill).filter(|text| !text.is_empty());
        let order_of = |pattern: &Pattern| {
            pattern.columns().next().and_then(|name| self.columns.get(name)?.1.or(self.table.stated_order()))
        };
        let of = |pattern: &Pattern, message: &str| {
            pattern.columns().next().map(|column| TableFault::at(line, column, message))
        };
        let Template { level, awarded, expires, .. } = &self.template;
        let stated_level = cell::level(&fill(level));
        if let (Err(message), true) = (&stated_level, faults.is_empty()) {
            faults.extend(of(level, message));
        }
        let read = |pattern: &Option<Pattern>, read: &ReadDate<'_>| {
            let date =
                |name: &str| self.columns.get(name).map_or("", |(column, _)| self.table.date(at, *column));
            let text = pattern
                .as_ref()
                .map(|pattern| pattern.fill(date).trim().to_owned())
                .filter(|text| !text.is_empty());
            text.zip(pattern.as_ref()).map(|(text, pattern)| read(&text, order_of(pattern))).transpose()
        };
        let mut begins = read(awarded, &|text, order| awarded_at(text, order, self.now));
        if let Some((column, order)) =
            self.awarded.filter(|(column, _)| !self.table.cell(at, *column).is_empty())
        {
            begins = awarded_at(self.table.date(at, column), order, self.now).map(Some);
            faults.extend(
                begins.as_ref().err().map(|message| TableFault::at(line, self.table.key(column), message)),
            );
        }
        let from = begins.clone().ok().flatten();
        let mut ends = read(expires, &|text, order| Expiry::read(text, order)?.ahead(from, self.now));
        if let Some((day, column)) = self.expires[at].zip(self.table.first(ColumnRole::Expires)) {
            let end = expiry::last_second(day);
            let has_passed = end.is_some_and(|end| end.instant <= self.now);
            faults.extend(
                has_passed.then(|| TableFault::at(line, self.table.key(column), format!("{day} has passed"))),
            );
            ends = Ok(end);
        }
        for (found, pattern) in [(&begins, awarded), (&ends, expires)] {
            if let (Err(message), Some(pattern), true) = (found, pattern, faults.is_empty()) {
                faults.extend(of(pattern, message));
            }
        }
        let (Ok(person), Ok(level), Ok(awarded), Ok(ends), true) =
            (person, stated_level, begins, ends, faults.is_empty())
        else {
            return Err(faults);
        };
        let skills = self.template.skills.iter().map(fill);
        // Letters may have the width of Japanese ones.
        let skills = skills.flat_map(|text| {
            let text: String = text.nfkc().collect();
            text.split(';').map(|skill| skill.trim().to_owned()).collect::<Vec<_>>()
        });
        let skills = skills.filter(|skill| !skill.is_empty()).collect();
        let (to, email) = match person {
            Person::Holder(did) => (Some(did), None),
            Person::Address(address) => (None, Some(address)),
        };
        let known = |column| Some(self.cell(at, column).to_owned()).filter(|cell| !cell.is_empty());
        Ok(IssueOrder {
            to,
            email,
            achievement: Some(fill(&self.template.achievement)),
            description: optional(&self.template.description),
            criteria: optional(&self.template.criteria),
            issuer_name: optional(&self.template.issuer_name),
            awarded,
            valid_until: ends,
            format: self.template.format,
            algorithm: Some(self.template.algorithm),
            status: self.template.status,
            registered: Registered {
                batch: Some(self.template.batch.clone()).filter(|batch| !batch.is_empty()),
                name: known(self.name),
                email: known(self.email),
            },
            ..IssueOrder::of(skills, level)
        })
    }

    fn stored(&self, at: usize, name: &str) -> &str {
        self.columns.get(name).map_or("", |(column, _)| self.table.stored(at, *column))
    }

    fn used(&self, at: usize, name: &str) -> &str {
        self.columns.get(name).map_or("", |(column, _)| self.table.cell(at, *column))
    }

    /// Whom a row is for.
    fn person(&self, at: usize) -> Result<Person, TableFault> {
        let line = self.table.line(at);
        let [did, email] = self.person_cells(at);
        if did.is_empty() {
            let is_address =
                email.split_once('@').is_some_and(|(name, host)| !name.is_empty() && host.contains('.'));
            return match (self.by_email, is_address || (email.is_empty() && self.people.is_some())) {
                (true, true) => Ok(Person::Address(email.to_lowercase())),
                (true, false) => {
                    Err(TableFault::at(line, EMAIL, format!("`{}` is not an e-mail address", shown(email))))
                }
                (false, true) => {
                    Err(TableFault::at(line, DID, "empty; --by-email issues to the address instead"))
                }
                (false, false) => Err(TableFault::at(line, DID, "empty")),
            };
        }
        // Copied texts bring signs along that nobody sees.
        let visible: String = did.chars().filter(|c| c.is_ascii_graphic() || c.is_alphabetic()).collect();
        let read = || -> Result<Did, String> {
            let did: Did = visible.parse().map_err(|e: NotADid| e.to_string())?;
            did::check(&did).map_err(|e| e.to_string())?;
            Ok(did)
        };
        read().map(Person::Holder).map_err(|message| TableFault::at(line, DID, message))
    }

    /// By what an award is known again: the batch, the person, the skills, and what the row itself says of the achievement. A word of
    /// the template that was mended, or what a spreadsheet made of a cell, changes nothing. Where two achievements of a batch show the
    /// same skills, their names tell them apart (`by_name`).
    fn award(&self, at: usize, order: &IssueOrder, by_name: bool) -> Id {
        let meaning = |name: &str| {
            let order = self.columns.get(name).and_then(|(_, order)| *order);
            cell::meaning(self.stored(at, name), order)
        };
        let of_row: Vec<String> = self.template.achievement.columns().map(meaning).collect();
        let mut skills: Vec<String> = order.skills.iter().map(|skill| cell::meaning(skill, None)).collect();
        skills.sort();
        let person = order.to.as_ref().map(Did::as_str).or(order.email.as_deref());
        let named = self
            .people
            .as_ref()
            .filter(|_| person == Some(""))
            .map(|people| people.full_name(&self.table, at));
        let person = named.as_deref().or(person);
        let name = by_name.then(|| {
            cell::meaning(self.template.achievement.fill(|name| self.stored(at, name)).trim(), None)
        });
        Id::of(
            json!(["knackmesh/2 award", self.template.batch, person, of_row, skills, name])
                .to_string()
                .as_bytes(),
        )
    }

    /// The name under which the first version of this program issued the same row.
    fn former_name(&self, at: usize, order: &IssueOrder) -> String {
        let optional = |pattern: &Option<Pattern>| {
            pattern.as_ref().map(|pattern| pattern.fill(|name| self.used(at, name)).trim().to_owned())
        };
        let name = json!([
            "knackmesh/1 batch",
            self.template.batch,
            order.to,
            order.achievement,
            optional(&self.template.description),
            optional(&self.template.criteria),
            order.skills,
            order.level,
            optional(&self.template.expires),
            optional(&self.template.issuer_name),
            order.format,
            order.algorithm,
            order.status,
        ]);
        Id::of(name.to_string().as_bytes()).to_string()
    }
}

/// The column that dates the awards. One that was only detected must have a past date in each filled cell.
fn award_dates(table: &mut Import, template: &Template, now: Timestamp) -> Option<(usize, Option<Order>)> {
    let column = table.first(ColumnRole::Date).filter(|_| template.awarded.is_none())?;
    let order = table.date_order(column);
    let filled = table.rows().filter(|row| !table.cell(*row, column).is_empty());
    let fault = filled.into_iter().find_map(|row| awarded_at(table.date(row, column), order, now).err());
    match fault.filter(|_| !table.is_chosen(column) && table.open_questions().is_empty()) {
        Some(why) => {
            table.note(format!("certificates are dated today, and not by `{}`: {why}", table.key(column)));
            table.retract(column);
            None
        }
        None => Some((column, order)),
    }
}

/// Whether two names of an achievement are one, but for a word that was mended.
pub fn is_same_achievement(a: &str, b: &str) -> bool {
    let (a, b) = (cell::meaning(a, None), cell::meaning(b, None));
    let (a, b): (Vec<&str>, Vec<&str>) = (a.split(' ').collect(), b.split(' ').collect());
    let differing: Vec<(&str, &str)> =
        a.iter().copied().zip(b.iter().copied()).filter(|(a, b)| a != b).collect();
    let is_mended = |(a, b): &(&str, &str)| {
        // Numbers and short words tell courses apart.
        let is_word = |word: &str| word.chars().count() > 3 && word.chars().all(char::is_alphabetic);
        // The comparison takes quadratic time, and a cell can be long.
        let start = |word: &str| word.chars().take(64).collect::<String>();
        is_word(a) && is_word(b) && strsim::levenshtein(&start(a), &start(b)) <= 2
    };
    a.len() == b.len() && differing.len() <= 1 && differing.iter().all(is_mended)
}

/// Why a cell cannot be written into a credential.
fn flaw(cell: &str) -> Option<String> {
    if cell.len() > CSV_CELL_BYTES_MAX {
        return Some(format!("over {CSV_CELL_BYTES_MAX} bytes"));
    }
    if cell.chars().any(|c| c.is_control() && !matches!(c, '\n' | '\t' | '\r')) {
        return Some("a control character".to_owned());
    }
    cell::flaw(cell)
}

/// A name for a row's file: the address before any other, with what a file system might take amiss replaced.
fn stem(did: &str, email: &str) -> String {
    let whole = if email.is_empty() { did } else { email };
    let safe =
        |c: char| if c.is_ascii_alphanumeric() || "@._-+".contains(c) { c.to_ascii_lowercase() } else { '-' };
    // DIDs differ at their ends.
    let skipped = whole.chars().count().saturating_sub(STEM_BYTES_MAX);
    let name: String = whole.chars().skip(skipped).map(safe).collect();
    let name = name.trim_start_matches('.').to_owned();
    if name.is_empty() { "credential".to_owned() } else { crate::system::usable_name(name) }
}
