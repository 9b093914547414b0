//! Tables of results: a row for each result, or a column for each measure. A result counts for its day if it passes.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    skill::SkillId,
    text::{counted, shown},
    time::Timestamp,
    vocabulary::Vocabulary,
};

use super::{
    Rules, dates,
    findings::{Findings, Tally, Unrated},
    result_columns,
};
use crate::{
    api::table::{ColumnRole, RowKind, TableChoices},
    batch::{
        import::{Import, option},
        people::Columns,
    },
    node::skill_named,
};

/// Whose results count, and how their tables are read.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    /// As a table's column of people writes it.
    pub person: Option<String>,
    pub choices: TableChoices,
    /// It reads the documents in which the rules find little.
    pub model: Option<std::sync::Arc<crate::drafting::Model>>,
}

pub(super) struct Results<'a> {
    rules: &'a Rules,
    selection: &'a Selection,
    vocabulary: &'a Vocabulary,
    today: u32,
    /// Exports overlap, so a result counts as often as one table has it.
    known: BTreeMap<Key, usize>,
    /// The skill of each name that was looked up.
    skills: BTreeMap<String, Result<SkillId, String>>,
}

/// A skill, a measure, a value and an instant.
type Key = (SkillId, String, String, u64);

/// A cell with a result.
pub(super) struct Measured<'t> {
    pub row: usize,
    pub column: usize,
    pub measure: &'t str,
    /// `None` for a word.
    pub number: Option<Result<f64, String>>,
    pub text: &'t str,
}

impl<'a> Results<'a> {
    pub fn new(rules: &'a Rules, selection: &'a Selection, vocabulary: &'a Vocabulary, today: u32) -> Self {
        Results { rules, selection, vocabulary, today, known: BTreeMap::new(), skills: BTreeMap::new() }
    }

    /// Counts the table in the file `name`. The error says why it is no table of results.
    pub fn add(&mut self, name: &str, bytes: &[u8], findings: &mut Findings) -> Result<(), String> {
        let mut table = result_columns::read(bytes, self.rules, self.selection, false)
            .map_err(|refused| refused.into_fault().message)?;
        let date = self.check(&table);
        if date.is_ok() {
            self.choose_person(name, &mut table, findings);
        }
        findings.tables.push((name.to_owned(), table.reading()));
        table.notes().iter().for_each(|note| findings.note(name, note));
        let day = table.days_in(date?, dates::order_of(&table));
        self.count(name, &table, cells(&table, measured(&table)), &|cell| day(cell.row), findings);
        Ok(())
    }

    /// Goes on with another person, whose results repeat none of the earlier ones.
    pub fn next_person(&mut self) {
        self.known.clear();
    }

    /// The column of dates, if anything in the table can count for a skill.
    fn check(&self, table: &Import) -> Result<usize, String> {
        let measured = measured(table);
        let Some(date) = table.first(ColumnRole::Date).filter(|_| !measured.is_empty()) else {
            let choice = option("column", if measured.is_empty() { "HEADING=value" } else { "HEADING=date" });
            return Err(format!(
                "it needs the columns skill, measure, value, day, or a date and a column for each measure; name one with {choice}"
            ));
        };
        let (has_skills, names) =
            (table.first(ColumnRole::Skill).is_some(), table.first(ColumnRole::Measure));
        let is_linked = |at: &usize| match names {
            Some(names) => has_skills || table.sample(names).any(|name| self.rules.skill(name).is_some()),
            None => {
                let heading = &table.columns()[*at];
                self.rules.skill(heading).is_some()
                    || has_skills && (self.rules.names(heading) || table.role(*at) == ColumnRole::Outcome)
            }
        };
        if measured.iter().any(is_linked) {
            return Ok(date);
        }
        let is_likely =
            |at: &&usize| self.rules.names(&table.columns()[**at]) || table.role(**at) == ColumnRole::Outcome;
        let first = *measured.iter().find(is_likely).unwrap_or(&measured[0]);
        let measure = toml::Value::from(shown(
            names.and_then(|at| table.sample(at).next()).unwrap_or(&table.columns()[first]),
        ));
        let threshold =
            if table.role(first) == ColumnRole::Value { ", `at_least` or `at_most`," } else { "" };
        Err(format!(
            "the policy links none of its measures to a skill; under [[measures]] in the file of --policy, name a \
             measure, such as `measure = {measure}`{threshold} and `skill = \"NAME\"`"
        ))
    }

    /// Keeps the rows of the named person, and records whom the table lists.
    fn choose_person(&self, name: &str, table: &mut Import, findings: &mut Findings) {
        let columns = Columns::of(table);
        if !columns.has_names() {
            if self.selection.person.is_some() {
                findings.note(name, "no column names people, so all of its rows were counted");
            }
            return;
        }
        for cell in table.rows().map(|row| columns.full_name(table, row)).filter(|cell| !cell.is_empty()) {
            findings.people.entry(shown(&cell).to_lowercase()).or_insert_with(|| shown(&cell));
        }
        if let Some(person) = &self.selection.person {
            table.skip(RowKind::NotChosen, |table, row| {
                !super::rules::is_same(&columns.full_name(table, row), person)
            });
        }
    }

    pub fn count(
        &mut self,
        name: &str,
        table: &Import,
        cells: Vec<Measured<'_>>,
        day: &dyn Fn(&Measured<'_>) -> Result<Timestamp, String>,
        findings: &mut Findings,
    ) {
        let skills = table.first(ColumnRole::Skill);
        let (mut tallies, mut own) =
            (BTreeMap::<(String, String), Tally>::new(), BTreeMap::<Key, usize>::new());
        let (mut unlinked, mut repeated) = (BTreeSet::new(), 0);
        for cell in cells {
            let day = day(&cell);
            let Measured { row, measure, number, text, .. } = cell;
            let (line, stated) = (table.line(row), skills.map(|at| table.cell(row, at)));
            let Some(named) = stated.filter(|cell| !cell.is_empty()).or(self.rules.skill(measure)).or(stated)
            else {
                unlinked.insert(shown(measure));
                continue;
            };
            let look_up = || skill_named(named, self.vocabulary).map_err(|refusal| shown(&refusal.message));
            let result = match (
                self.skills.entry(named.to_owned()).or_insert_with(look_up).clone(),
                number.transpose(),
                day,
            ) {
                _ if table.beyond(row).is_some() => Err("it has more cells than headings".to_owned()),
                (.., Ok(at)) if dates::day_of(at) > self.today => Err("its day is in the future".to_owned()),
                (Ok(skill), Ok(number), Ok(at)) => Ok((skill, number, at)),
                (Err(why), ..) | (_, Err(why), _) | (.., Err(why)) => Err(why),
            };
            let Ok((skill, number, at)) =
                result.map_err(|why| findings.note(name, format!("line {line}: skipped: {why}")))
            else {
                continue;
            };
            let (measure, text) =
                (shown(measure), number.map_or_else(|| shown(text), |number| number.to_string()));
            let key = (skill.clone(), measure.to_lowercase(), text.clone(), at.unix_ms());
            let times = own.entry(key.clone()).or_default();
            *times += 1;
            if self.known.get(&key).is_some_and(|before| before >= times) {
                repeated += 1;
                continue;
            }
            let judged = number.map_or_else(
                || Some(self.rules.judge_word(&measure, &text)),
                |number| self.rules.judge(&measure, number),
            );
            let Some((is_met, threshold)) = judged else {
                add_unrated(findings, measure, number.unwrap_or_default());
                continue;
            };
            if is_met {
                findings.count(&skill, dates::day_of(at));
                let quotation = format!("{measure}: {text} (threshold: {threshold})");
                findings.quote(&skill, dates::day_of(at), &format!("{name}, line {line}"), &quotation);
            }
            findings.tallies.entry(skill).or_default().add(is_met);
            let threshold =
                if number.is_none() && !is_met { format!("{threshold}, but `{text}`") } else { threshold };
            tallies.entry((measure, threshold)).or_default().add(is_met);
        }
        for (key, times) in own {
            let known = self.known.entry(key).or_default();
            *known = times.max(*known);
        }
        for ((measure, threshold), Tally { passed, failed }) in
            tallies.into_iter().filter(|(_, tally)| tally.failed > 0)
        {
            findings.note(
                name,
                format!(
                    "failed: {failed} of {} of `{measure}` not {threshold}",
                    counted(passed + failed, "result")
                ),
            );
        }
        if !unlinked.is_empty() {
            findings.note(
                name,
                format!(
                    "skipped: the policy gives no `skill` for `{}`",
                    Vec::from_iter(unlinked).join("`, `")
                ),
            );
        }
        if repeated > 0 {
            findings.note(name, format!("results that were read before count once: {repeated}"));
        }
    }
}

/// The columns with results.
pub(super) fn measured(table: &Import) -> Vec<usize> {
    [table.all(ColumnRole::Value), table.all(ColumnRole::Outcome)].concat()
}

/// The results in some of them. An empty cell in a column for one measure is none.
pub(super) fn cells(table: &Import, columns: Vec<usize>) -> Vec<Measured<'_>> {
    let (names, mut all) = (table.first(ColumnRole::Measure), Vec::new());
    for at in columns {
        let number = table.numbers(at);
        all.extend(table.rows().filter(|row| names.is_some() || !table.cell(*row, at).is_empty()).map(
            |row| Measured {
                row,
                column: at,
                measure: names.map_or(table.columns()[at].as_str(), |names| table.cell(row, names)),
                number: (table.role(at) == ColumnRole::Value).then(|| number(row)),
                text: table.cell(row, at),
            },
        ));
    }
    all
}

fn add_unrated(findings: &mut Findings, measure: String, value: f64) {
    let entry = findings.unrated.entry(measure.to_lowercase());
    let unrated = entry.or_insert(Unrated { measure, results: 0, lowest: value, highest: value });
    unrated.results = unrated.results.saturating_add(1);
    (unrated.lowest, unrated.highest) = (unrated.lowest.min(value), unrated.highest.max(value));
}
