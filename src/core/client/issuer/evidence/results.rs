//! Tables of results. A result counts for its day if it meets the policy's threshold for its measure.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    skill::SkillId,
    text::{counted, shown},
    vocabulary::Vocabulary,
};

use super::{
    Rules, dates,
    findings::{Findings, Unrated},
};
use crate::{batch::Table, node::skill_named};

/// The columns of a table of results.
pub(super) const COLUMNS: [&str; 4] = ["skill", "measure", "value", "day"];

pub(super) struct Results<'a> {
    rules: &'a Rules,
    vocabulary: &'a Vocabulary,
    today: u32,
    /// Exports overlap, and a result counts once however many of them have it.
    known: BTreeSet<(SkillId, String, u64, u64)>,
}

/// How the results of one measure in one table fared.
#[derive(Default)]
struct Tally {
    results: usize,
    missed: usize,
}

impl<'a> Results<'a> {
    pub fn new(rules: &'a Rules, vocabulary: &'a Vocabulary, today: u32) -> Self {
        Results { rules, vocabulary, today, known: BTreeSet::new() }
    }

    /// Counts the table in the file `name`; `None` when it lacks a column.
    pub fn add(&mut self, name: &str, table: &Table, findings: &mut Findings) -> Option<()> {
        let (skills, measures) = (table.texts("skill")?, table.texts("measure")?);
        let cells = table.numbers("value")?.into_iter().zip(table.days("day")?);
        table.notes().iter().for_each(|note| findings.note(name, note));
        let overflowing = table.overflowing();
        let (mut tallies, mut repeated) = (BTreeMap::<(String, String), Tally>::new(), 0);
        for (row, (line, (value, at))) in table.lines().into_iter().zip(cells).enumerate() {
            let skill = skill_named(skills[row], self.vocabulary).map_err(|refusal| shown(&refusal.message));
            let result = match (skill, value, at) {
                _ if overflowing.binary_search(&line).is_ok() => {
                    Err("it has more cells than headings".to_owned())
                }
                (.., Ok(at)) if dates::day_of(at) > self.today => Err("its day is in the future".to_owned()),
                (Ok(skill), Ok(value), Ok(at)) => Ok((skill, value, at)),
                (Err(why), ..) | (_, Err(why), _) | (.., Err(why)) => Err(why),
            };
            let Ok((skill, value, at)) =
                result.map_err(|why| findings.note(name, format!("line {line}: skipped: {why}")))
            else {
                continue;
            };
            let (measure, day) = (shown(measures[row]), dates::day_of(at));
            if !self.known.insert((skill.clone(), measure.to_lowercase(), value.to_bits(), at.unix_ms())) {
                repeated += 1;
                continue;
            }
            let judged = self.rules.judge(measures[row], value).or_else(|| self.rules.judge(&measure, value));
            let Some((is_met, threshold)) = judged else {
                add_unrated(findings, measure, value);
                continue;
            };
            if is_met {
                findings.count(&skill, day);
                let text = format!("{measure}: {value} (threshold: {threshold})");
                findings.quote(&skill, day, &format!("{name}, line {line}"), &text);
            }
            let tally = tallies.entry((measure, threshold)).or_default();
            tally.results += 1;
            tally.missed += usize::from(!is_met);
        }
        for ((measure, threshold), Tally { results, missed }) in tallies {
            if missed > 0 {
                findings.note(
                    name,
                    format!(
                        "skipped: {missed} of {} of `{measure}` not {threshold}",
                        counted(results, "result")
                    ),
                );
            }
        }
        if repeated > 0 {
            findings.note(name, format!("results that were read before count once: {repeated}"));
        }
        Some(())
    }
}

fn add_unrated(findings: &mut Findings, measure: String, value: f64) {
    let entry = findings.unrated.entry(measure.to_lowercase());
    let unrated = entry.or_insert(Unrated { measure, results: 0, lowest: value, highest: value });
    unrated.results = unrated.results.saturating_add(1);
    (unrated.lowest, unrated.highest) = (unrated.lowest.min(value), unrated.highest.max(value));
}
