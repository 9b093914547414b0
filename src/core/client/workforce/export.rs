//! A staff export of an HR system as people without names: a row for each person and skill, a list of skills for each person,
//! a matrix with a column for each skill, or job titles alone.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{limits::CSV_ROWS_MAX, text::shown, vocabulary::Vocabulary};

use super::{
    headings::{self, Field},
    naming,
};
use crate::{
    batch::{
        Table,
        proficiency::{Rating, Scale, is_among},
    },
    clock::now,
    files::table::{TableError, is_error},
};

const LEFT: &str = "inactive|terminated|left|leaver|former|resigned|retired|dismissed|separated|withdrawn|exited|deceased|\
    inaktiv|ausgeschieden|ausgetreten|ehemalig";
const ACTIVE: &str = "active|current|employed|aktiv|beschäftigt";
/// With so many columns about the person, unknown columns of numbers are more of the same, and no skills.
const MASTER_FILE_COLUMNS: usize = 6;

/// The current staff of an export. It holds no name, address or personnel number.
#[derive(Clone, Debug, Default)]
pub struct Export {
    pub people: Vec<Person>,
    pub leavers: usize,
    /// What was skipped or assumed.
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Person {
    pub department: String,
    pub title: String,
    /// Each rating is a level, a tick or an unknown word.
    pub skills: Vec<(String, Rating)>,
}

/// The columns that are read.
#[derive(Default)]
struct Layout {
    /// Those that tell people apart, best first; of the names, all together.
    id: Option<usize>,
    email: Option<usize>,
    names: Vec<usize>,
    department: Option<usize>,
    title: Option<usize>,
    status: Option<usize>,
    active: Option<usize>,
    left: Option<usize>,
    /// Columns of skill names, each with its column of levels.
    lists: Vec<(usize, Option<usize>)>,
    /// Columns that are each one skill.
    matrix: Vec<usize>,
}

/// The lines of each kind of finding.
#[derive(Default)]
struct Findings(BTreeMap<String, Vec<u64>>);

impl Export {
    /// Reads a table. `scale` is that of its numbers, where the user has stated it.
    pub fn read(bytes: &[u8], scale: Option<Scale>, vocabulary: &Vocabulary) -> Result<Export, String> {
        let table = Table::read_by(bytes, None, &headings::fits).map_err(|unread| match unread.cause {
            Some(TableError::TooManyRows) => format!(
                "it has more than {CSV_ROWS_MAX} rows; export one row for each person, with a list of skills"
            ),
            _ => unread.fault.message,
        })?;
        let layout = Layout::of(&table, vocabulary)?;
        if let Some(line) = table.overflowing().first() {
            return Err(format!(
                "line {line} has more cells than there are headings; put lists in quotation marks"
            ));
        }
        let mut export =
            Export { notes: [table.notes(), &layout.notes(&table)].concat(), ..Export::default() };
        let mut findings = Findings::default();
        let people = layout.people(&table, &mut findings);
        let has_left = layout.leaving(&table, &mut findings);
        let cells = Cells::new(&table, &layout, people.iter().any(|rows| rows.len() > 1), vocabulary);
        for rows in people {
            // A person who was hired again has rows of both kinds.
            let states: Vec<Option<bool>> = rows.iter().map(|row| has_left[*row]).collect();
            if states.contains(&Some(true)) && !states.contains(&Some(false)) {
                export.leavers += 1;
                continue;
            }
            let current: Vec<usize> = rows.into_iter().filter(|row| has_left[*row] != Some(true)).collect();
            export.people.push(cells.person(&current, &mut findings));
        }
        if export.people.is_empty() {
            return Err(format!("it lists no current staff; leavers: {}", export.leavers));
        }
        export.notes.extend(findings.notes());
        let stated =
            || layout.lists.iter().find_map(|(_, level)| Scale::in_heading(&table.columns()[(*level)?]));
        export.rate(scale.or_else(stated))?;
        Ok(export)
    }

    /// Turns numbers into levels.
    fn rate(&mut self, stated: Option<Scale>) -> Result<(), String> {
        let ratings = || self.people.iter().flat_map(|person| &person.skills);
        let numbers =
            ratings().filter_map(|(_, rating)| if let Rating::Number(n) = rating { Some(*n) } else { None });
        if let Some(highest) = numbers.reduce(f64::max) {
            let scale = stated.or_else(|| Scale::holding(highest));
            let scale = scale
                .ok_or_else(|| format!("a proficiency of {highest} is on no usual scale; state the scale"))?;
            if stated.is_none() {
                self.notes.push(format!("numbers were read on the scale {scale}, the highest as the best; state it if it is another"));
            }
            for (skill, rating) in self.people.iter_mut().flat_map(|person| &mut person.skills) {
                if let Rating::Number(number) = *rating {
                    let outside =
                        || format!("the proficiency {number} for `{skill}` is outside the scale {scale}");
                    *rating = scale.rate(number).ok_or_else(outside)?;
                }
            }
        }
        self.people
            .iter_mut()
            .for_each(|person| person.skills.retain(|(_, rating)| *rating != Rating::Absent));
        let ticks = self
            .people
            .iter()
            .flat_map(|person| &person.skills)
            .filter(|(_, rating)| *rating == Rating::Tick);
        match ticks.count() {
            0 => {}
            ticks => {
                self.notes.push(format!("skills without a proficiency ({ticks}) were counted at level 3"))
            }
        }
        Ok(())
    }
}

impl Layout {
    fn of(table: &Table, vocabulary: &Vocabulary) -> Result<Layout, String> {
        let columns = table.columns();
        let fields: Vec<Option<(Field, usize)>> =
            columns.iter().map(|heading| headings::field(heading)).collect();
        let all = |field: Field| -> Vec<usize> {
            (0..fields.len()).filter(|at| fields[*at].is_some_and(|(found, _)| found == field)).collect()
        };
        let best = |found: Vec<usize>| found.into_iter().min_by_key(|at| fields[*at].map(|(_, rank)| rank));
        let is_salutation = |at: &usize| {
            let is_one = |row| {
                is_among("mr|mrs|ms|miss|mx|dr", &table.cell(row, *at).trim_end_matches('.').to_lowercase())
            };
            table.rows().any(is_one)
        };
        let (skills, levels) = (all(Field::Skill), all(Field::Level));
        let is_called = |at: usize, names: &str| is_among(names, &columns[at].to_lowercase());
        let paired = |(number, at): (usize, &usize)| {
            let end = skills.get(number + 1).copied().unwrap_or(usize::MAX);
            let after = best(levels.iter().copied().filter(|level| (*at..end).contains(level)).collect());
            // Before the skills, a bare `Level` is a pay grade.
            let before = || {
                best(levels.clone())
                    .filter(|level| skills.len() == 1 && !is_called(*level, "level|stufe|rating"))
            };
            (*at, after.or_else(before))
        };
        let mut layout = Layout {
            id: best(all(Field::Id)),
            email: best(all(Field::Email)),
            names: all(Field::Name),
            department: best(all(Field::Department)),
            title: best(all(Field::Title).into_iter().filter(|at| !is_salutation(at)).collect()),
            status: best(all(Field::Status)),
            active: best(all(Field::Active)),
            // Beside a proficiency, `End date` is that of the skill.
            left: best(all(Field::Left)).filter(|at| levels.is_empty() || !is_called(*at, "end date")),
            lists: skills.iter().enumerate().map(paired).collect(),
            matrix: Vec::new(),
        };
        let unknown = || (0..columns.len()).filter(|at| fields[*at].is_none() && !columns[*at].is_empty());
        let is_anybody = layout.is_keyed() || layout.title.is_some() || layout.department.is_some();
        if !is_anybody && !skills.is_empty() && levels.is_empty() && unknown().count() > 1 {
            return Err(
                "it has a column for each person; transpose it, so that each person has a row".to_owned()
            );
        }
        let rated = unknown().filter_map(|at| Some((at, is_skill_column(table, at, vocabulary)?)));
        let (known, others): (Vec<_>, Vec<_>) = rated.partition(|(_, is_known)| *is_known);
        if levels.is_empty() || skills.is_empty() {
            let is_master_file =
                unknown().filter(|at| headings::is_personal(&columns[*at])).count() >= MASTER_FILE_COLUMNS;
            let takes_others =
                !is_master_file && (!known.is_empty() || (skills.is_empty() && others.len() > 1));
            layout.matrix = known
                .into_iter()
                .chain(others.into_iter().filter(|_| takes_others))
                .map(|(at, _)| at)
                .collect();
        }
        if layout.lists.is_empty() && layout.matrix.is_empty() && layout.title.is_none() {
            let found: Vec<String> = columns.iter().take(12).map(|heading| shown(heading)).collect();
            return Err(format!(
                "no column holds skills or job titles; the headings are `{}`",
                found.join("`, `")
            ));
        }
        Ok(layout)
    }

    fn is_keyed(&self) -> bool {
        self.id.is_some() || self.email.is_some() || !self.names.is_empty()
    }

    fn notes(&self, table: &Table) -> Vec<String> {
        let single = [self.id, self.email, self.department, self.title, self.status, self.active, self.left];
        let listed = self.lists.iter().flat_map(|(skill, level)| [Some(*skill), *level]);
        let read: BTreeSet<usize> = single
            .into_iter()
            .chain(listed)
            .flatten()
            .chain([&self.names[..], &self.matrix[..]].concat())
            .collect();
        let unread =
            table.columns().iter().enumerate().filter(|(at, name)| !read.contains(at) && !name.is_empty());
        let unread: Vec<String> = unread.map(|(_, name)| shown(name)).collect();
        let notes = [
            (!unread.is_empty()).then(|| format!("columns that were not read: `{}`", unread.join("`, `"))),
            (!self.is_keyed())
                .then(|| "no column tells people apart, so each row was counted as one person".to_owned()),
        ];
        notes.into_iter().flatten().collect()
    }

    fn name(&self, table: &Table, row: usize) -> String {
        self.names.iter().map(|at| table.cell(row, *at)).collect::<Vec<_>>().join(" ").trim().to_lowercase()
    }

    /// The rows of each person.
    fn people(&self, table: &Table, findings: &mut Findings) -> Vec<Vec<usize>> {
        let (mut people, mut numbers, mut last) = (Vec::<Vec<usize>>::new(), BTreeMap::new(), None);
        for row in table.rows() {
            let cell = |at: Option<usize>| at.map_or("", |at| table.cell(row, at));
            let (name, place) = (self.name(table, row), [cell(self.department), cell(self.title)]);
            // Namesakes differ by their jobs.
            let key = match [cell(self.id), cell(self.email)].into_iter().find(|key| !key.is_empty()) {
                Some(key) => Some(key.to_lowercase()),
                None => (!name.is_empty()).then(|| format!("{name}\n{}", place.join("\n"))),
            };
            let is_heading =
                table.columns().iter().enumerate().all(|(at, heading)| table.cell(row, at) == heading);
            let is_sum = table.is_total(row) && !cell(self.id).contains(|c: char| c.is_ascii_digit());
            if is_heading || (is_sum && self.is_keyed()) {
                findings.add("skipped as totals or repeated headings", table.line(row));
                continue;
            }
            let number = match (key, last) {
                (Some(key), _) => *numbers.entry(key).or_insert(people.len()),
                // Reports and merged cells name a person in the first of their rows only.
                (None, Some(last))
                    if self.is_keyed() && cell(self.title).is_empty() && !self.lists.is_empty() =>
                {
                    last
                }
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

    /// For each row of the table: whether it says that the person has left, or is on the staff.
    fn leaving(&self, table: &Table, findings: &mut Findings) -> Vec<Option<bool>> {
        let days = self.left.and_then(|at| table.days(&table.columns()[at])).unwrap_or_default();
        let (today, mut states) = (now(), vec![None; table.rows().start]);
        for (number, row) in table.rows().enumerate() {
            let cell = |at: Option<usize>| at.map_or("", |at| table.cell(row, at));
            let is_yes = |at| match Rating::read(cell(at)) {
                Rating::Tick => Some(true),
                Rating::Absent => Some(false),
                Rating::Number(number) if number <= 1.0 => Some(number > 0.0),
                _ => None,
            };
            let status = cell(self.status).to_lowercase();
            // The first word that says anything decides: `Voluntarily terminated`, `Active (resigned)`, `Not active`.
            let words = || status.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
            let is_denied = words().next().is_some_and(|word| is_among("not|no|nicht", word));
            let stated = words()
                .find_map(|word| {
                    is_among(LEFT, word).then_some(true).or(is_among(ACTIVE, word).then_some(false))
                })
                .map(|has_left| has_left != is_denied);
            if stated.is_none() && !status.is_empty() {
                findings.add(
                    &format!("the status `{}` was counted as current staff", shown(&status)),
                    table.line(row),
                );
            }
            let dated = match (is_yes(self.left), days.get(number)) {
                (Some(has_left), _) => Some(has_left),
                (None, Some(Ok(day))) => Some(*day <= today),
                _ if Rating::read(cell(self.left)) == Rating::Blank || cell(self.left).contains("9999") => {
                    None
                }
                _ => {
                    findings.add("leaving dates that cannot be read were ignored", table.line(row));
                    None
                }
            };
            states.push(
                [stated, is_yes(self.active).map(|is_active| !is_active), dated].into_iter().flatten().max(),
            );
        }
        states
    }
}

/// For a column of ratings, whether its heading is a known skill. `None` for any other column.
fn is_skill_column(table: &Table, at: usize, vocabulary: &Vocabulary) -> Option<bool> {
    let heading = &table.columns()[at];
    let ratings =
        table.rows().filter(|row| !table.is_total(*row) || table.cell(*row, 0).starts_with(char::is_numeric));
    let ratings: Vec<Rating> =
        ratings.map(|row| Rating::read(table.cell(row, at))).filter(|one| *one != Rating::Blank).collect();
    let is_known = !ratings.is_empty() && naming::sure_skill(heading, vocabulary).is_some();
    let is_rating = |rating: &&Rating| match rating {
        Rating::Number(number) => *number <= if is_known { 100.0 } else { 10.0 },
        Rating::Unknown(text) => is_known && is_date(text),
        _ => true,
    };
    let is_personal = headings::is_personal(heading) && !(is_known && heading.contains(' '));
    (!is_personal && 2 * ratings.iter().filter(is_rating).count() > ratings.len()).then_some(is_known)
}

fn is_date(text: &str) -> bool {
    text.matches(['-', '/', '.']).count() == 2 && text.matches(char::is_numeric).count() >= 4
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
        let personal =
            table.rows().map(|row| layout.name(table, row)).filter(|name| name.contains(' ')).collect();
        Cells {
            table,
            layout,
            personal,
            has_commas: layout.lists.iter().map(has_commas).collect(),
            vocabulary,
        }
    }

    fn person(&self, rows: &[usize], findings: &mut Findings) -> Person {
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
        let department = first(self.layout.department, "department").unwrap_or_default();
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
                        skills.push((name, self.rating(rating, row, findings)));
                    }
                }
            }
            for at in &self.layout.matrix {
                let rating = Rating::read(self.table.cell(row, *at));
                if rating != Rating::Blank {
                    skills.push((shown(&self.table.columns()[*at]), self.rating(rating, row, findings)));
                }
            }
        }
        Person { department, title, skills }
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
        cell.split(is_separator).map(str::trim).filter(|item| !item.is_empty()).collect()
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

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    fn read(text: &str) -> Result<Export, String> {
        Export::read(text.as_bytes(), None, &Vocabulary::standard())
    }

    #[test]
    fn every_layout_gives_the_same_people() {
        let person = |department: &str, title: &str, skills: &[(&str, u8)]| Person {
            department: department.to_owned(),
            title: title.to_owned(),
            skills: skills
                .iter()
                .map(|(name, level)| ((*name).to_owned(), Rating::Level((*level).try_into().unwrap())))
                .collect(),
        };
        let staff = [
            person("Finance", "Accountant", &[("Excel", 5), ("SQL", 3)]),
            person("IT", "Analyst", &[("SQL", 5)]),
        ];
        for text in [
            "Employee ID,Department,Job Title,Skill,Proficiency\n1,Finance,Accountant,Excel,Expert\n2,IT,Analyst,SQL,Expert\n\
             1,Finance,Accountant,SQL,Intermediate\n",
            "Name,Dept,Position,Skill,Rating (1-10)\nAda Li,Finance,Accountant,Excel,10\n,,,SQL,6\nBen Ng,IT,Analyst,SQL,9\n",
            "Work Email,Title,Department,Role,Skills\na@x.example,Ms,Finance,Accountant,\"Excel (Expert), SQL: 3/5\"\n\
             b@x.example,Mr,IT,Analyst,SQL - Expert\n",
            "Skills matrix\nID,Department,Job Title,Age,Excel,SQL\n1,Finance,Accountant,4,3,2\n2,IT,Analyst,5,0,3\nTotal,,,9,3,5\n",
            "Personalnummer;Abteilung;Stellenbezeichnung;Kompetenz 1;Niveau 1;Kompetenz 2;Niveau 2;Austritt\n\
             1;Finance;Accountant;Excel;Experte;SQL;gut;\n2;IT;Analyst;SQL;Experte;;;31.12.2999\n3;IT;Analyst;SQL;gut;;;31.01.2020\n",
        ] {
            assert_eq!(read(text).unwrap().people, staff, "{text}");
        }
    }

    #[test]
    fn leavers_are_not_counted_unless_they_came_back() {
        let text = "ID,Job Title,Status\n1,Cook,Terminated\n2,Cook,Active\n3,Cook,Leaver\n3,Chef,Active\n4,Cook,On leave\n";
        let export = read(text).unwrap();
        let titles: Vec<&str> = export.people.iter().map(|person| person.title.as_str()).collect();
        assert_eq!((titles, export.leavers), (vec!["Cook", "Chef", "Cook"], 1));
        assert_eq!(export.notes, ["the status `on leave` was counted as current staff: line 6"]);
    }

    #[test]
    fn a_master_file_gives_job_titles_and_no_personal_trait() {
        let text = "EmpID,GenderID,MarriedID,HispanicLatino,Absences,Salary,Age,Termd,Projects,Position,EmploymentStatus\n\
            1,1,0,Yes,3,50000,30,0,2,Cook,Active\n2,0,1,No,1,50000,40,1,3,Cook,Voluntarily Terminated\n\
            3,0,1,No,1,50000,40,1,3,Cook,Not active\n";
        let export = read(text).unwrap();
        assert_eq!(
            (export.people, export.leavers),
            (vec![Person { title: "Cook".to_owned(), ..Person::default() }], 2)
        );
    }

    #[test]
    fn a_joined_heading_and_a_level_before_the_name_are_read() {
        let export =
            read("Name,Skills & Qualifications\nAda Li,Advanced Excel; Advanced Life Support\n").unwrap();
        let skills = &export.people[0].skills;
        assert_eq!(skills[0], ("Excel".to_owned(), Rating::read("Advanced")));
        assert_eq!(skills[1].0, "Advanced Life Support");
    }

    #[test]
    fn names_and_addresses_stay_out() {
        let export = read("Name,Department,Skills\nAda Li,ada@x.example,SQL\nBen Ng,IT,Ada Li\n").unwrap();
        assert!(!format!("{export:?}").to_lowercase().contains("ada"), "{export:?}");
        assert!(read("Skill,Ada Li,Ben Ng\nSQL,3,4\n").unwrap_err().contains("transpose"));
    }

    #[test]
    fn what_cannot_be_read_names_its_cause() {
        for (text, cause) in [
            ("ID,Salary\n1,100\n", "no column holds skills"),
            ("ID,Skills\n1,Excel,SQL\n", "quotation marks"),
            ("ID,Skill,Level (1-4)\n1,SQL,5\n", "outside the scale 1-4"),
            ("ID,Skill,Active\n1,SQL,No\n", "no current staff"),
        ] {
            assert!(read(text).unwrap_err().contains(cause), "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(40), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn any_cells_give_at_most_a_person_a_row(rows in prop::collection::vec(prop::array::uniform4("[a-cé0-9 ():=/%@.;-]{0,8}"), 1..8)) {
            let lines: Vec<String> = rows.iter().map(|row| row.join(",")).collect();
            let text = format!("ID,Job Title,Skill,Proficiency\n{}\n", lines.join("\n"));
            if let Ok(export) = Export::read(text.as_bytes(), None, &Vocabulary::sample()) {
                prop_assert!(export.people.len() <= rows.len());
                let mut ratings = export.people.iter().flat_map(|person| &person.skills);
                prop_assert!(ratings.all(|(_, rating)| matches!(rating, Rating::Level(_) | Rating::Tick | Rating::Unknown(_))), "{export:?}");
            }
        }
    }
}
