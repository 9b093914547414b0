//! A staff export of an HR system as people without names: a row for each person and skill, a list of skills for each person,
//! a matrix with a column for each skill, or job titles alone. With a column of counts, a row stands for several people.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{limits::CSV_ROWS_MAX, text::shown, vocabulary::Vocabulary};

use super::{
    departments, headings,
    layout::{Layout, has_left},
    naming,
    scales::Scales,
};
use crate::{
    api::table::{ColumnRole, RowKind, TableChoices, TableKind, TableReading},
    batch::{
        Table,
        import::{Import, Refused, option},
        is_date, number,
        proficiency::{Rating, Scale},
        unquoted,
    },
    clock::now,
    files::table::{TableError, is_error},
};

/// The largest staff of a table of counts. The sums of two such maps fit their integers.
pub(crate) const PEOPLE_MAX: u32 = 10_000_000;

/// The current staff of an export. It holds no name, address or personnel number.
#[derive(Clone, Debug)]
pub struct Export {
    pub people: Vec<Person>,
    pub leavers: usize,
    /// What was skipped or assumed.
    pub notes: Vec<String>,
    pub reading: TableReading,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Person {
    pub department: String,
    pub title: String,
    /// Each rating is a level, a tick or an unknown word.
    pub skills: Vec<(String, Rating)>,
    /// The headcount or FTE of a row that stands for several people.
    pub posts: Option<f64>,
}

impl Person {
    /// How many people this is.
    pub fn heads(&self) -> u32 {
        heads(self.posts)
    }
}

/// A part of a post takes a whole person. The cast saturates.
fn heads(posts: Option<f64>) -> u32 {
    posts.map_or(1, |posts| posts.ceil() as u32)
}

/// The lines of each kind of finding.
#[derive(Default)]
struct Findings(BTreeMap<String, Vec<u64>>);

impl Export {
    /// Reads a table. `scale` is that of its numbers, where the user has stated it.
    pub fn read(
        bytes: &[u8],
        choices: &TableChoices,
        scale: Option<Scale>,
        vocabulary: &Vocabulary,
    ) -> Result<Export, String> {
        let mut table = Import::read(bytes, TableKind::Staff, None, &headings::fits, choices).map_err(|refused| match refused {
            Refused::Unread(unread) if unread.cause == Some(TableError::TooManyRows) => format!(
                "it has more than {CSV_ROWS_MAX} rows; export one row for each person, with a list of skills"
            ),
            _ => refused.into_fault().message,
        })?;
        let layout = Layout::of(&mut table, vocabulary)?;
        table
            .filter(choices, |table, row| layout.continues(table, row))
            .map_err(|error| format!("{error}; {}", error.hint))?;
        if let Some(line) = table.overflowing().first() {
            return Err(format!(
                "line {line} has more cells than there are headings; put lists in quotation marks"
            ));
        }
        let mut findings = Findings::default();
        let people = layout.people(&table, &mut findings);
        let has_left = layout.leaving(&table, &mut findings);
        let counts = layout.counts(&table, &mut findings)?;
        let is_long = people.iter().any(|rows| rows.len() > 1);
        let cells = Cells::new(&table, &layout, is_long, vocabulary);
        let (mut staff, mut leavers, mut repeated) = (Vec::new(), 0, BTreeSet::new());
        // A leaver's ratings show the scale too.
        let mut scales = Scales::default();
        cells.person(&table.rows().collect::<Vec<_>>(), &mut Findings::default(), |at, rating| {
            scales.add(at, rating)
        });
        let scales = scales.judged(&table, scale)?;
        for rows in people {
            // A person who was hired again has rows of both kinds.
            let states: Vec<Option<bool>> = rows.iter().map(|row| has_left.get(row).copied()).collect();
            if states.contains(&Some(true)) && !states.contains(&Some(false)) {
                leavers += heads(counts.get(&rows[0]).copied()) as usize;
                continue;
            }
            let current: Vec<usize> =
                rows.iter().copied().filter(|row| has_left.get(row) != Some(&true)).collect();
            let has_skills = !layout.lists.is_empty() || !layout.matrix.is_empty();
            repeated.extend(
                rows.into_iter().filter(|row| !current.contains(row) || !has_skills && *row != current[0]),
            );
            let mut columns = Vec::new();
            let mut person = cells.person(&current, &mut findings, |at, _| columns.push(at));
            for ((skill, rating), at) in person.skills.iter_mut().zip(columns) {
                *rating = scales.rate(at, skill, rating)?;
            }
            person.skills.retain(|(_, rating)| *rating != Rating::Absent);
            person.posts = current.first().and_then(|row| counts.get(row)).copied();
            staff.extend(Some(person).filter(|person| person.heads() > 0));
        }
        if staff.is_empty() {
            return Err(format!("it lists no current staff; leavers: {leavers}"));
        }
        let ticks = staff
            .iter()
            .flat_map(|person| &person.skills)
            .filter(|(_, rating)| *rating == Rating::Tick)
            .count();
        let remarks = [
            departments::remove_codes(&mut staff, &table),
            (!layout.is_keyed() && layout.count.is_none())
                .then(|| "no column tells people apart, so each row was counted as one person".to_owned()),
            staff
                .iter()
                .any(|person| person.posts.is_some_and(|posts| posts.fract() > 0.0))
                .then(|| "in each row, a part of a post was counted as a whole person".to_owned()),
            (ticks > 0).then(|| format!("skills without a proficiency ({ticks}) were counted at level 3")),
        ];
        let scale_notes = scales.notes(&table);
        table.skip(RowKind::Repeated, |_, row| repeated.contains(&row));
        let reading = layout.reading(&table);
        let unnamed = reading.possible_departments().first().map(|_| {
            let choice = option("column", "HEADING=department");
            format!("no column was read as departments; if one holds them, add {choice}")
        });
        let notes = table
            .summary()
            .into_iter()
            .chain(unnamed)
            .chain(findings.notes())
            .chain(scale_notes)
            .chain(remarks.into_iter().flatten());
        Ok(Export { people: staff, leavers, notes: notes.collect(), reading })
    }

    /// The sum of a column of counts, to two decimals.
    pub fn posts(&self) -> Option<f64> {
        let all = self.people.iter().filter_map(|person| person.posts).reduce(|a, b| a + b)?;
        Some((100.0 * all).round() / 100.0)
    }
}

impl Layout {
    /// The number of each row in the column of counts.
    fn counts(&self, table: &Table, findings: &mut Findings) -> Result<BTreeMap<usize, f64>, String> {
        let Some(at) = self.count else { return Ok(BTreeMap::new()) };
        let (number, mut counts) = (table.numbers(at), BTreeMap::new());
        for row in table.rows() {
            let (cell, line) = (table.cell(row, at), table.line(row));
            let count = match number(row) {
                Ok(count) if count < 0.0 => {
                    return Err(format!("line {line}: the count {count} is negative"));
                }
                Ok(percent) if cell.ends_with('%') => percent / 100.0,
                Ok(count) => count,
                Err(ambiguity) if number::score(cell).is_some() => {
                    return Err(format!("line {line}: {ambiguity}"));
                }
                Err(_) => {
                    findings.add("rows whose count is no number were each counted as one person", line);
                    1.0
                }
            };
            counts.insert(row, count);
        }
        if counts.values().map(|count| count.ceil()).sum::<f64>() > f64::from(PEOPLE_MAX) {
            let heading = shown(&table.columns()[at]);
            return Err(format!("`{heading}` adds up to more than {PEOPLE_MAX} people; is it a count?"));
        }
        Ok(counts)
    }

    /// The rows of each person.
    fn people(&self, table: &Table, findings: &mut Findings) -> Vec<Vec<usize>> {
        let (mut people, mut numbers, mut last) = (Vec::<Vec<usize>>::new(), BTreeMap::new(), None);
        // The latest name of each key.
        let mut names = BTreeMap::<String, String>::new();
        let namesakes = self.namesakes(table);
        for row in table.rows() {
            let key = namesakes.get(&row).cloned().inspect(|_| {
                findings.add("namesakes whose rows differ were counted as different people", table.line(row));
            });
            let number = match (key.or_else(|| self.key(table, row)), last) {
                (Some(key), _) => {
                    let (name, known) = (self.name(table, row), names.entry(key.clone()).or_default());
                    if !name.is_empty() && name != *known {
                        if known.is_empty() {
                            let unnamed = numbers.get(&(key.clone(), String::new())).copied();
                            numbers.extend(unnamed.map(|number| ((key.clone(), name.clone()), number)));
                        } else {
                            findings.add(
                                "the same ID with another name was counted as another person",
                                table.line(row),
                            );
                        }
                        *known = name;
                    }
                    *numbers.entry((key, known.clone())).or_insert(people.len())
                }
                (None, Some(last)) if self.continues(table, row) => last,
                (None, _) => {
                    if self.is_keyed() {
                        findings
                            .add("rows that name nobody were each counted as one person", table.line(row));
                    }
                    people.len()
                }
            };
            people.resize(people.len().max(number + 1), Vec::new());
            people[number].push(row);
            last = Some(number);
        }
        people
    }

    /// The rows that say whether the person has left. It is enough that one of their columns says so.
    fn leaving(&self, table: &Import, findings: &mut Findings) -> BTreeMap<usize, bool> {
        let dated = |role| table.all(role).into_iter().map(|at| (at, table.days(at))).collect::<Vec<_>>();
        let (left, hired, today) = (dated(ColumnRole::Left), dated(ColumnRole::Hired), now());
        let (statuses, actives) = (table.all(ColumnRole::Status), table.all(ColumnRole::Active));
        let mut states = BTreeMap::new();
        for row in table.rows() {
            let is_yes = |at: usize| match Rating::read(table.cell(row, at)) {
                Rating::Tick => Some(true),
                Rating::Absent => Some(false),
                Rating::Number(number) if number <= 1.0 => Some(number > 0.0),
                _ => None,
            };
            let stated = statuses.iter().filter_map(|at| has_left(table.cell(row, *at)));
            let mut said: Vec<bool> = stated
                .chain(actives.iter().filter_map(|at| is_yes(*at).map(|is_active| !is_active)))
                .collect();
            for (at, day) in &left {
                let cell = table.cell(row, *at);
                let is_never = Rating::read(cell) == Rating::Blank
                    || cell.contains("9999")
                    || cell.starts_with("0000")
                    || cell.eq_ignore_ascii_case("null");
                match (is_yes(*at), day(row)) {
                    (Some(has_left), _) => said.push(has_left),
                    (None, Ok(day))
                        if hired.iter().any(|(_, hired)| hired(row).is_ok_and(|hired| hired > day)) =>
                    {
                        findings.add(
                            "people who were hired again after leaving were counted as staff",
                            table.line(row),
                        );
                        said.push(false);
                    }
                    (None, Ok(day)) => said.push(day <= today),
                    _ if is_never => {}
                    // Day and month may be unclear, and the year decides.
                    _ if is_past(cell) => said.push(true),
                    _ => findings.add("leaving dates that cannot be read were ignored", table.line(row)),
                }
            }
            for at in statuses.iter().filter(|at| said.is_empty() && !table.cell(row, **at).is_empty()) {
                let status = shown(&table.cell(row, *at).to_lowercase());
                findings.add(&format!("the status `{status}` was counted as current staff"), table.line(row));
            }
            if said.contains(&true) && said.contains(&false) {
                findings.add(
                    "where one column says that somebody left and another does not, they left",
                    table.line(row),
                );
            }
            states.extend(said.into_iter().max().map(|has_left| (row, has_left)));
        }
        states
    }
}

/// Whether a cell is a date that has passed in each of its readings.
fn is_past(cell: &str) -> bool {
    let today = now().to_string();
    crate::files::date::read(cell).days(None).last().is_some_and(|day| day.to_string() <= today)
}

/// Reads the cells of people.
struct Cells<'t> {
    table: &'t Table,
    layout: &'t Layout,
    /// Names and addresses, which a shifted row may hold in any column.
    personal: BTreeSet<String>,
    /// For each of `layout.lists`, whether commas separate skills.
    has_commas: Vec<bool>,
    vocabulary: &'t Vocabulary,
}

const SEPARATORS: [char; 3] = [';', '|', '\n'];

impl<'t> Cells<'t> {
    fn new(table: &'t Table, layout: &'t Layout, is_long: bool, vocabulary: &'t Vocabulary) -> Self {
        let has_commas = |(at, level): &(usize, Option<usize>)| {
            !is_long && level.is_none() && !table.rows().any(|row| table.cell(row, *at).contains(SEPARATORS))
        };
        Cells {
            table,
            layout,
            personal: layout.names(table),
            has_commas: layout.lists.iter().map(has_commas).collect(),
            vocabulary,
        }
    }

    /// `on_rating` is told the column of each of the person's ratings.
    fn person(
        &self,
        rows: &[usize],
        findings: &mut Findings,
        mut on_rating: impl FnMut(usize, &Rating),
    ) -> Person {
        let mut first = |at: Option<usize>, what: &str| {
            let mut texts = rows
                .iter()
                .filter_map(|row| Some((*row, self.text(self.table.cell(*row, at?), *row, findings)?)));
            let (_, first) = texts.next()?;
            if let Some((row, _)) = texts.find(|(_, other)| *other != first) {
                findings.add(
                    &format!("people with a second {what} were counted under the first"),
                    self.table.line(row),
                );
            }
            Some(first)
        };
        let mut department = first(self.layout.department, "department").unwrap_or_default();
        if self.layout.department.is_some_and(|at| headings::names_managers(&self.table.columns()[at])) {
            department.truncate(department.find(" (").unwrap_or(department.len()));
        }
        let title = first(self.layout.title, "job title").unwrap_or_default();
        let mut skills = Vec::new();
        for row in rows.iter().copied() {
            for ((at, level), has_commas) in self.layout.lists.iter().zip(&self.has_commas) {
                let shared = level.map_or(Rating::Blank, |level| Rating::read(self.table.cell(row, level)));
                for item in self.items(self.table.cell(row, *at), *has_commas) {
                    let (name, rating) =
                        rated(item).or_else(|| self.prefixed(item)).unwrap_or((item, shared.clone()));
                    let is_skill = !matches!(Rating::read(name), Rating::Blank | Rating::Absent);
                    if let Some(name) = self.text(name, row, findings).filter(|_| is_skill) {
                        on_rating(level.filter(|_| rating == shared).unwrap_or(*at), &rating);
                        skills.push((name, self.rating(rating, row, findings)));
                    }
                }
            }
            for at in &self.layout.matrix {
                let rating = Rating::read(self.table.cell(row, *at));
                if rating != Rating::Blank {
                    on_rating(*at, &rating);
                    skills.push((shown(&self.table.columns()[*at]), self.rating(rating, row, findings)));
                }
            }
        }
        Person { department, title, skills, posts: None }
    }

    /// `Advanced Excel`, but not `Advanced Life Support`.
    fn prefixed<'c>(&self, item: &'c str) -> Option<(&'c str, Rating)> {
        let (word, name) = item.split_once(' ')?;
        let rating = Some(Rating::read(word)).filter(|rating| matches!(rating, Rating::Level(_)))?;
        let is_skill = |name| naming::sure_skill(name, self.vocabulary).is_some();
        (is_skill(name) && !is_skill(item)).then_some((name, rating))
    }

    /// The rating of a skill that is named for a person.
    fn rating(&self, rating: Rating, row: usize, findings: &mut Findings) -> Rating {
        match rating {
            Rating::Blank => Rating::Tick,
            Rating::Unknown(text) if is_date(&text) => {
                findings.add(
                    "a date in place of a proficiency was read as held; it may have expired",
                    self.table.line(row),
                );
                Rating::Tick
            }
            Rating::Unknown(text) => self.text(&text, row, findings).map_or(Rating::Tick, Rating::Unknown),
            rating => rating,
        }
    }

    /// A cell's text, unless it is empty or must not be in a map.
    fn text(&self, text: &str, row: usize, findings: &mut Findings) -> Option<String> {
        let is_address = text.split_once('@').is_some_and(|(_, host)| host.contains('.'));
        if is_address || is_error(text) || self.personal.contains(&text.to_lowercase()) {
            findings.add(
                "cells with a person's name, an e-mail address or an error were left out",
                self.table.line(row),
            );
            return None;
        }
        Some(shown(text)).filter(|text| !text.is_empty())
    }

    /// The entries of a list. Nothing separates within brackets.
    fn items<'c>(&self, cell: &'c str, has_commas: bool) -> Vec<&'c str> {
        let has_commas = has_commas && cell.contains(',') && self.vocabulary.exact(cell).is_none();
        let mut depth = 0_u32;
        let is_separator = |c: char| {
            depth = depth.saturating_add(u32::from(c == '(')).saturating_sub(u32::from(c == ')'));
            depth == 0 && (SEPARATORS.contains(&c) || (has_commas && c == ','))
        };
        cell.split(is_separator).map(unquoted).filter(|item| !item.is_empty()).collect()
    }
}

/// `Excel (Advanced)`, `Excel: 4`, `Excel=4` or `Excel - Expert`.
fn rated(item: &str) -> Option<(&str, Rating)> {
    let bracketed = item.strip_suffix(')').and_then(|rest| rest.rsplit_once('('));
    let (name, rating) =
        bracketed.or_else(|| item.rsplit_once([':', '='])).or_else(|| item.rsplit_once(" - "))?;
    match Rating::read(rating) {
        // `ISO 9001:2015` has no proficiency.
        Rating::Number(number) if number > 10.0 => None,
        Rating::Unknown(_) | Rating::Blank => None,
        rating => Some((name.trim(), rating)),
    }
}

impl Findings {
    fn add(&mut self, what: &str, line: u64) {
        self.0.entry(what.to_owned()).or_default().push(line);
    }

    fn notes(self) -> impl Iterator<Item = String> {
        const LISTED: usize = 5;
        self.0.into_iter().map(|(what, mut lines)| {
            lines.sort_unstable();
            lines.dedup();
            let first: Vec<String> = lines.iter().take(LISTED).map(u64::to_string).collect();
            let more = if lines.len() > LISTED {
                format!(" and {} more", lines.len() - LISTED)
            } else {
                String::new()
            };
            format!("{what}: line {}{more}", first.join(", "))
        })
    }
}
