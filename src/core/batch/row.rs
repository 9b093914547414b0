//! Rows: what the node is asked to issue for each.

use std::collections::BTreeMap;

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
    Fault, Table, TableFault, Template,
    cell::{self, Order},
    people::Columns,
    table::Missing,
    template::{DID, EMAIL, Pattern},
};
use crate::api::{Code, IssueOrder, Registered, issuer::pickup::Certificate};

/// The longest name of a file, in bytes, without what is added to it.
const STEM_BYTES_MAX: usize = 100;

/// The column whose cells the issuer's register keeps, for people to be found by.
const NAME: &str = "name";

/// A table with the template that it fills.
#[derive(Debug)]
pub struct Batch {
    table: Table,
    template: Template,
    now: Timestamp,
    /// Where the columns are that the template has places for, and how they write dates.
    columns: BTreeMap<String, (usize, Option<Order>)>,
    did: Option<usize>,
    email: Option<usize>,
    name: Option<usize>,
    /// The columns of names, in a batch of pickups.
    people: Option<Columns>,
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
type ReadDate<'a> = dyn Fn(&str, Option<Order>) -> Result<Timestamp, String> + 'a;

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
    ) -> (Self, Vec<Row>, Vec<Fault>) {
        let (batch, rows, faults) = Self::for_badges(table, template, by_email, now);
        (batch, rows, faults.into_iter().map(|coded| coded.fault).collect())
    }

    /// The same, with a code on each fault.
    pub(crate) fn for_badges(
        table: Table,
        template: Template,
        by_email: bool,
        now: Timestamp,
    ) -> (Self, Vec<Row>, Vec<TableFault>) {
        Self::of(table, template, by_email, None, now)
    }

    /// The same for pickups: everybody is known by name and an optional address, and a column `did` is not read.
    pub(crate) fn for_pickup(
        table: Table,
        template: Template,
        now: Timestamp,
    ) -> (Self, Vec<Row>, Vec<TableFault>) {
        let people = Columns::guess(&table);
        Self::of(table, template, true, Some(people), now)
    }

    /// What a row of a batch of pickups asks for.
    pub(crate) fn certificate(&self, row: &Row) -> Option<Certificate> {
        let order = self.read(row.at).ok()?;
        Some(Certificate {
            batch: order.registered.batch,
            description: order.description,
            criteria: order.criteria,
            skills: order.skills,
            level: Some(order.level),
            issuer_name: order.issuer_name,
            awarded: order.awarded,
            valid_until: order.valid_for_ms.map(|ms| self.now.plus_ms(ms)),
            status: order.status,
            format: order.format,
            algorithm: order.algorithm,
            ..Certificate::new(self.people?.full_name(&self.table, row.at), order.email?, order.achievement?)
        })
    }

    fn of(
        mut table: Table,
        template: Template,
        by_email: bool,
        people: Option<Columns>,
        now: Timestamp,
    ) -> (Self, Vec<Row>, Vec<TableFault>) {
        let mut faults = Vec::new();
        let mut columns = BTreeMap::new();
        for name in template.columns() {
            match table.column(name) {
                Ok(at) => drop(columns.insert(name.to_owned(), (at, table.order(at)))),
                Err(why) => faults.push(Fault::of_line(table.head(), table.lacks(name, why))),
            }
        }
        if by_email && table.column(EMAIL) == Err(Missing::Repeated) {
            faults.push(Fault::of_line(table.head(), table.lacks(EMAIL, Missing::Repeated)));
        }
        let (did, email) =
            (table.column(DID), people.map_or(table.column(EMAIL).ok(), |people| people.email));
        match (did, email) {
            _ if people.is_some() => {
                if people.is_some_and(|people| people.name.is_none()) {
                    faults.push(Fault::of_line(table.head(), table.lacks(NAME, Missing::Absent)));
                }
            }
            (Ok(_), _) => {}
            (Err(Missing::Absent), Some(_)) if by_email => {}
            (Err(why @ Missing::Repeated), _) => {
                faults.push(Fault::of_line(table.head(), table.lacks(DID, why)));
            }
            (Err(why), email) => {
                let ask = "ask everybody for theirs, which `knack init` prints";
                let hint = if email.is_some() {
                    "; or issue to their addresses with --by-email, or send them codes with --pickup"
                } else {
                    ""
                };
                faults.push(Fault::of_line(table.head(), format!("{}: {ask}{hint}", table.lacks(DID, why))));
            }
        }
        table.note_totals();
        let (did, name) = (did.ok().filter(|_| people.is_none()), table.column(NAME).ok());
        let batch = Batch { table, template, now, columns, did, email, name, people, by_email };
        if !faults.is_empty() {
            let faults = faults.into_iter().map(|fault| fault.with_code(Code::TABLE_COLUMN_MISSING));
            return (batch, Vec::new(), faults.collect());
        }
        let (rows, faults) = batch.check();
        (batch, rows, faults)
    }

    /// The table.
    pub fn table(&self) -> &Table {
        &self.table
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
            if self.table.is_total(at) {
                continue;
            }
            match self.read(at) {
                Ok(order) => {
                    if let Some(first) = lines.insert(self.award(at, &order, true), line) {
                        let message = format!("the same credential as on line {first}");
                        faults.push(
                            Fault::at(line, self.person_column(), message)
                                .with_code(Code::TABLE_ROW_REPEATED),
                        );
                    }
                    let whole = order.to.as_ref().map(Did::as_str).unwrap_or_default();
                    rows.push(Row { line, stem: stem(whole, self.cell(at, self.email)), at });
                }
                Err(found) => {
                    faults.extend(found.into_iter().map(|fault| fault.with_code(Code::TABLE_CELL_INVALID)))
                }
            }
            if faults.len() >= CSV_FAULTS_MAX {
                faults.truncate(CSV_FAULTS_MAX);
                break;
            }
        }
        if rows.is_empty() && faults.is_empty() {
            let fault = Fault::of_line(self.table.head(), "there are no rows below the header");
            faults.push(fault.with_code(Code::TABLE_EMPTY));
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
    pub(crate) fn is_achievement(&self, row: &Row, held: &str) -> bool {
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
    pub(crate) fn fault_of_entry(&self, row: &Row, message: &str, is_meant: impl Fn(&str) -> bool) -> Fault {
        let named = |(_, (column, _)): &(&String, &(usize, _))| {
            let cell = self.table.cell(row.at, *column);
            !cell.is_empty() && cell.split(';').any(|entry| is_meant(entry.trim()))
        };
        match self.columns.iter().find(named) {
            Some((column, (at, _))) if self.table.cell(row.at, *at).contains([',', '/']) => {
                Fault::at(row.line, column, format!("{message}; several are separated by semicolons"))
            }
            Some((column, _)) => Fault::at(row.line, column, message),
            None => Fault::of_line(row.line, message),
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
        let from = awarded.clone().and_then(Result::ok).unwrap_or(self.now);
        let expires = expires.and_then(|text| ends_at(text.trim(), None, from, self.now).err());
        let faults = [level, awarded.and_then(Result::err), expires].into_iter().flatten();
        faults
            .map(|message| {
                Fault::of_all(format!("the template: {message}")).with_code(Code::TABLE_TEMPLATE_INVALID)
            })
            .collect()
    }

    /// What a row asks for. Faults of the template alone are not among those that it has: they are told once.
    fn read(&self, at: usize) -> Result<IssueOrder, Vec<Fault>> {
        let line = self.table.line(at);
        let mut faults = Vec::new();
        if let Some(beyond) = self.table.beyond(at) {
            let message = format!(
                "`{}` is in no column; put cells that hold a separator in quotation marks",
                shown(beyond)
            );
            return Err(vec![Fault::of_line(line, message)]);
        }
        let needed = self.template.needed();
        for (name, (column, _)) in &self.columns {
            let cell = self.table.cell(at, *column);
            if cell.is_empty() && needed.contains(name.as_str()) {
                let message = format!(
                    "empty, but the template requires it; to allow empty cells, write {{{}?}}",
                    shown(name)
                );
                faults.push(Fault::at(line, name, message));
            } else if let Some(flaw) = flaw(cell) {
                faults.push(Fault::at(line, name, flaw));
            }
        }
        let person = self.person(at).map_err(|fault| faults.push(fault));
        let fill = |pattern: &Pattern| pattern.fill(|name| self.used(at, name)).trim().to_owned();
        let optional = |pattern: &Option<Pattern>| pattern.as_ref().map(fill).filter(|text| !text.is_empty());
        let order_of =
            |pattern: &Pattern| pattern.columns().next().and_then(|name| self.columns.get(name)?.1);
        let of = |pattern: &Pattern, message: &str| {
            pattern.columns().next().map(|column| Fault::at(line, column, message))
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
        let begins = read(awarded, &|text, order| awarded_at(text, order, self.now));
        let from = begins.clone().ok().flatten().unwrap_or(self.now);
        let ends = read(expires, &|text, order| ends_at(text, order, from, self.now));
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
            valid_for_ms: ends.map(|ends| ends.since_ms(self.now)),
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
    fn person(&self, at: usize) -> Result<Person, Fault> {
        let line = self.table.line(at);
        let [did, email] = self.person_cells(at);
        if did.is_empty() {
            let is_address =
                email.split_once('@').is_some_and(|(name, host)| !name.is_empty() && host.contains('.'));
            return match (self.by_email, is_address || (email.is_empty() && self.people.is_some())) {
                (true, true) => Ok(Person::Address(email.to_lowercase())),
                (true, false) => {
                    Err(Fault::at(line, EMAIL, format!("`{}` is not an e-mail address", shown(email))))
                }
                (false, true) => Err(Fault::at(line, DID, "empty; --by-email issues to the address instead")),
                (false, false) => Err(Fault::at(line, DID, "empty")),
            };
        }
        // Copied texts bring signs along that nobody sees.
        let visible: String = did.chars().filter(|c| c.is_ascii_graphic() || c.is_alphabetic()).collect();
        let read = || -> Result<Did, String> {
            let did: Did = visible.parse().map_err(|e: NotADid| e.to_string())?;
            did::check(&did).map_err(|e| e.to_string())?;
            Ok(did)
        };
        read().map(Person::Holder).map_err(|message| Fault::at(line, DID, message))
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
        let named =
            self.people.filter(|_| person == Some("")).map(|people| people.full_name(&self.table, at));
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

/// When something was awarded, which has come.
pub(super) fn awarded_at(text: &str, order: Option<Order>, now: Timestamp) -> Result<Timestamp, String> {
    let read = cell::instant(text, order);
    let (day, instant) =
        read.ok_or_else(|| format!("`{}` is not a date: write 2026-06-30", shown(text)))??;
    let at = instant.or_else(|| day.start()).ok_or_else(|| format!("{day} is not a valid award date"))?;
    if at > now { Err(format!("the award date {day} is in the future")) } else { Ok(at) }
}

/// When something ends that began at `from`: at an instant, with a day, or after a duration.
fn ends_at(text: &str, order: Option<Order>, from: Timestamp, now: Timestamp) -> Result<Timestamp, String> {
    let ends = match cell::instant(text, order) {
        Some(read) => {
            let (day, instant) = read?;
            instant.or_else(|| day.end()).ok_or_else(|| format!("{day} is not a valid expiry"))?
        }
        None => from.plus_ms(cell::duration_ms(text)?),
    };
    if ends > now { Ok(ends) } else { Err(format!("{} has passed", ends.to_rfc3339_seconds())) }
}

/// How long something holds from now on that ends as `text` says: after a duration, with a day, at an instant.
///
/// # Errors
/// Why it says nothing of that, or several things.
pub fn valid_for_ms(text: &str, now: Timestamp) -> Result<u64, String> {
    ends_at(text.trim(), None, now, now).map(|ends| ends.since_ms(now))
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

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_000_000);
    const TEMPLATE: &str =
        "achievement = \"{course}\"\nskills = [\"{skills}\"]\nlevel = \"{level}\"\nexpires = \"{end}\"\n";

    fn with(template: &str, table: &str, by_email: bool) -> Result<Vec<IssueOrder>, Vec<Fault>> {
        let template = Template::read(template).unwrap();
        let wanted: Vec<String> = template.columns().into_iter().map(str::to_owned).collect();
        let wanted: Vec<&str> = wanted.iter().map(String::as_str).collect();
        let table = Table::read(table.as_bytes(), &wanted, None).map_err(|fault| vec![fault])?;
        let (batch, rows, faults) = Batch::new(table, template, by_email, NOW);
        let orders = rows.iter().map(|row| batch.order(row, 0, false).unwrap()).collect();
        if faults.is_empty() { Ok(orders) } else { Err(faults) }
    }

    fn read(table: &str) -> Result<Vec<IssueOrder>, Vec<Fault>> {
        with(TEMPLATE, table, false)
    }

    fn names(orders: &[IssueOrder]) -> Vec<String> {
        orders.iter().map(|order| order.once.clone().unwrap()).collect()
    }

    #[test]
    fn an_award_is_known_again_whatever_a_spreadsheet_made_of_it() {
        let template = "batch = \"b\"\nachievement = \"Course of {day}\"\ndescription = \"{name}, {score}\"\n\
                        skills = [\"{skills}\"]\nlevel = 3\n";
        let first = "did,name,day,score,skills,email\n\
                     did:web:a.example,Zoë,2026-06-30,92.0,rust; c,a@x.org\n\
                     did:web:b.example,Ben,2026-07-01,87.5,rust,b@x.org\n";
        let names = |template: &str, table: &str| names(&with(template, table, false).unwrap());
        let known = names(template, first);
        assert_ne!(known[0], known[1]);
        let saved_again = "Summer\n\nDID;NAME;Day;Score;Skills;E-Mail\n\
                     did:web:b.example;Ben;01.07.2026;87,5;Rust;ben@x.org\n\
                     did:web:a.example\u{a0};Zoe\u{308};30.06.2026;92,0;C; rust;a@x.org\n"
            .replace("C; rust", "\"C; rust\"");
        assert_eq!(names(template, &saved_again), [known[1].clone(), known[0].clone()]);
        let mended =
            template.replace("level = 3", "level = 4\nstatus = true").replace("{name},", "{name} passed,");
        assert_eq!(names(&mended, first), known);
        assert_ne!(names(&template.replace("\"b\"", "\"c\""), first), known, "another batch");
        assert_ne!(
            names(template, &first.replace("2026-06-30", "2026-06-29"))[0],
            known[0],
            "another course"
        );
    }

    #[test]
    fn a_mended_name_is_the_same_achievement_and_a_number_is_not() {
        for (a, b, expected) in [
            ("Frist aid course", "First aid course", true),
            ("First-Aid Course", "First aid course", true),
            ("Rust I", "Rust II", false),
            ("Course 1", "Course 2", false),
            ("First aid", "Welding", false),
            ("Rust course", "Rust course advanced", false),
        ] {
            assert_eq!(is_same_achievement(a, b), expected, "{a} {b}");
        }
    }

    #[test]
    fn every_fault_is_told_with_its_place() {
        let table = "did,course,skills,level,end\n\
                     did:web:a.example,Rust,rust,6,2y\n\
                     Ada,Rust,rust,3,2y\n\
                     did:web:a.example,,rust,3,2y\n\
                     did:web:a.example,Rust,rust,3,2001-01-01T00:00:00Z\n\
                     did:web:a.example,Rust,rust,3,soon\n\
                     did:web:a.example,Rust,rust,3,2y\n\
                     did:web:a.example,Rust,rust,3,2y\n\
                     ,Rust,rust,3,2y\n\
                     did:web:b.example,#N/A,rust,3,2y\n\
                     did:web:b.example,Rust,rust,3,18m\n\
                     did:web:b.example,Rust,rust,3,01/02/2030\n";
        let faults = read(table).unwrap_err();
        let places: Vec<_> = faults.iter().map(|f| (f.line.unwrap(), f.column.clone().unwrap())).collect();
        let expected = [
            (2, "level"),
            (3, "did"),
            (4, "course"),
            (5, "end"),
            (6, "end"),
            (8, "did"),
            (9, "did"),
            (10, "course"),
            (11, "end"),
            (12, "end"),
        ];
        assert_eq!(places, expected.map(|(line, column)| (line, column.to_owned())), "{faults:?}");
        assert!(faults[5].message.contains("line 7"), "{faults:?}");
        let lacking = read("did,course\na,b\n").unwrap_err();
        assert_eq!(lacking.len(), 3, "{lacking:?}");
        assert!(
            read("did,course,skills,level,end\na,b,c,3,2y,x\n").unwrap_err()[0].message.contains("no column")
        );
    }

    #[test]
    fn days_of_award_and_end_are_whole() {
        let template = "achievement = \"x\"\nskills = [\"rust\"]\nlevel = 3\nawarded = \"{passed}\"\nexpires = \"{end?}\"\n";
        let orders = with(
            template,
            "did,passed,end\ndid:web:a.example,6/7/2026,2030-12-31\ndid:web:b.example,6/30/2026,2y\ndid:web:c.example,6/30/2026,\n",
            false,
        )
        .unwrap();
        let ends = |order: &IssueOrder| order.valid_for_ms.map(|ms| NOW.plus_ms(ms).to_string());
        assert_eq!(orders[0].awarded.unwrap().to_string(), "2026-06-07T00:00:00Z", "the column decides");
        assert_eq!(ends(&orders[0]).as_deref(), Some("2030-12-31T23:59:59Z"));
        assert!(ends(&orders[1]).unwrap().starts_with("2028-06-29"));
        assert_eq!(ends(&orders[2]), None);
        assert!(
            with(template, "did,passed,end\ndid:web:a.example,2090-01-01,\n", false).unwrap_err()[0]
                .message
                .contains("in the future")
        );
    }

    #[test]
    fn people_without_a_did_are_known_by_their_address_if_the_issuer_says_so() {
        let template = "achievement = \"x\"\nskills = [\"rust\"]\nlevel = 3\n";
        let table = "name,E-Mail\nAda,Ada@x.org\nTotal,1\n";
        let refused = with(template, table, false).unwrap_err();
        assert!(refused[0].message.contains("--by-email"), "{refused:?}");
        let orders = with(template, table, true).unwrap();
        assert_eq!((orders.len(), &orders[0].to, orders[0].email.as_deref()), (1, &None, Some("ada@x.org")));
        assert_eq!(orders[0].registered.name.as_deref(), Some("Ada"));
    }

    #[test]
    fn what_is_wrong_in_every_row_is_told_once() {
        let text = "achievement = \"x\"\nskills = [\"rust\"]\nlevel = 9\nexpires = \"soon\"\n";
        let mut faults = with(text, "did\ndid:web:a.example\nAda\ndid:web:b.example\n", false).unwrap_err();
        faults.sort();
        let places: Vec<_> = faults.iter().map(|f| (f.line, f.column.as_deref())).collect();
        assert_eq!(places, [(None, None), (None, None), (Some(3), Some("did"))], "{faults:?}");
    }

    #[test]
    fn a_did_without_a_key_in_it_is_no_subject() {
        for did in ["did:key:z6Mkfoo", "did:jwk:abc"] {
            let faults = read(&format!("did,course,skills,level,end\n{did},Rust,rust,3,2y\n")).unwrap_err();
            assert_eq!((faults[0].line, faults[0].column.as_deref()), (Some(2), Some("did")), "{faults:?}");
        }
    }

    #[test]
    fn files_have_names_that_any_system_takes() {
        let did = "did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK";
        let name = |email: &str| stem(did, email);
        assert_eq!(name("Ada@X.org"), "ada@x.org");
        assert_eq!(name("ada~2@x.org"), "ada-2@x.org");
        assert_eq!(name("../../etc/passwd"), "-..-etc-passwd");
        assert_eq!(name("..."), "credential");
        assert_eq!(name(""), "did-key-z6mkhaxgbzdvotdkl5257faiztigic2qtklgpbnnegta2dok");
        assert!(name(&"é".repeat(500)).len() <= STEM_BYTES_MAX);
    }
}
