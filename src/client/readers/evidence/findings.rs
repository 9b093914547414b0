//! What a scan collects: days and quotations for each skill, and everything that it could not count.

use std::{collections::BTreeMap, fmt};

use knackmesh_protocol::{evidence::Seen, limits::EVIDENCE_PASSAGES_MAX, skill::SkillId, text::shown};
use serde::Serialize;

use super::dates;
use crate::api::table::TableReading;

/// A quotation from the work: a sentence, a result, an import or a commit's subject.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Passage {
    /// The day of the work, as `2026-06-30`; empty if it is undated.
    pub day: String,
    /// The file, relative to the scanned folder, with its line or commit.
    pub source: String,
    pub text: String,
}

impl fmt::Display for Passage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let day = if self.day.is_empty() { "undated" } else { &self.day };
        write!(f, "{}, {}: {}", day, self.source, self.text)
    }
}

/// Results that give no level, because the policy has no threshold for their measure.
#[derive(Clone, Debug, Serialize)]
pub struct Unrated {
    pub measure: String,
    pub results: u32,
    pub lowest: f64,
    pub highest: f64,
}

impl Unrated {
    /// The lines of a policy that set the threshold, but for its number.
    pub fn example(&self) -> String {
        format!("[[measures]]\nmeasure = {}\nat_least = NUMBER", toml::Value::from(self.measure.as_str()))
    }
}

impl fmt::Display for Unrated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Unrated { measure, results, lowest, highest } = self;
        write!(
            f,
            "`{measure}` has no threshold, so it gives no level (results: {results}, from {lowest} to {highest}).\n\
             To set one, put this in a file for --policy, with `at_most` if lower is better:\n\n{}\n",
            self.example()
        )
    }
}

/// How many results passed and failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Tally {
    pub passed: usize,
    pub failed: usize,
}

impl Tally {
    pub(super) fn add(&mut self, has_passed: bool) {
        *if has_passed { &mut self.passed } else { &mut self.failed } += 1;
    }

    /// The share that passed, rounded down.
    pub fn percent(self) -> usize {
        100 * self.passed / (self.passed + self.failed).max(1)
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Tally { passed, failed } = self;
        write!(f, "{passed} of {} results passed and {failed} failed", passed + failed)
    }
}

#[derive(Default)]
pub struct Findings {
    /// The first date of a document that was left unread for want of an order.
    pub ambiguous: Option<dates::AmbiguousDate>,
    /// Of the skills that have results.
    pub tallies: BTreeMap<SkillId, Tally>,
    /// How each table was read, by its file.
    pub tables: Vec<(String, TableReading)>,
    /// The people in tables of results, by their names in lower case.
    pub people: BTreeMap<String, String>,
    pub seen: BTreeMap<SkillId, Seen>,
    /// The latest different quotations, the newest first.
    pub passages: BTreeMap<SkillId, Vec<Passage>>,
    /// By the measure in lower case.
    pub unrated: BTreeMap<String, Unrated>,
    pub notes: Vec<String>,
}

impl Findings {
    pub fn count(&mut self, skill: &SkillId, day: impl Into<Option<u32>>) {
        let seen = self.seen.entry(skill.clone()).or_default();
        match day.into() {
            Some(day) => seen.add(day),
            None => seen.records = seen.records.saturating_add(1),
        }
    }

    pub fn quote(&mut self, skill: &SkillId, day: impl Into<Option<u32>>, source: &str, text: &str) {
        let new = Passage {
            day: day.into().map(dates::iso).unwrap_or_default(),
            source: shown(source),
            text: shown(text),
        };
        let kept = self.passages.entry(skill.clone()).or_default();
        match kept.iter_mut().find(|old| old.text == new.text) {
            Some(old) if *old < new => *old = new,
            Some(_) => {}
            None => kept.push(new),
        }
        kept.sort_by(|a, b| b.cmp(a));
        kept.truncate(EVIDENCE_PASSAGES_MAX);
    }

    pub fn note(&mut self, source: &str, note: impl fmt::Display) {
        self.notes.push(format!("{}: {note}", shown(source)));
    }
}
