//! Evidence: what recorded work shows of somebody's skills, and the level that a written policy gives for it.
//!
//! Days are counted, not texts believed: whoever writes into a document that he knows something has written on one day. No policy gives
//! more than level 3.
//!
//! Specification: `spec/credential.md`, "Evidence".

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::{id::Id, limits::POLICY_LINES_MAX, skill::Level, wire};

/// The highest level that evidence gives.
pub const LEVEL_MAX: u8 = 3;

/// How much has to be there for a level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Threshold {
    /// The level.
    pub level: Level,
    /// Days with work, at least.
    pub days: u32,
    /// Days from the first to the last of them, both counted, at least.
    pub span_days: u32,
}

/// Which files speak for a skill.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Speaks {
    /// The skill, by its name.
    pub skill: String,
    /// Endings of names such as `.rs`, whole names such as `Dockerfile`, and folders such as `tests/`.
    pub files: Vec<String>,
}

/// What a recorded result has to come to.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Measure {
    /// What was measured.
    pub measure: String,
    /// A day counts from this value on.
    pub at_least: f64,
}

/// Which levels are given for what.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Policy {
    /// Its version.
    pub version: u32,
    /// Highest first.
    pub levels: Vec<Threshold>,
    /// Commits that change more lines count for nothing.
    pub lines_a_commit_max: u32,
    /// Files of repositories.
    pub speaks: Vec<Speaks>,
    /// Results in tables. A measure that is not named here gives no level.
    #[serde(default)]
    pub measures: Vec<Measure>,
}

/// A policy that gives too much, or nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "a policy has levels up to {LEVEL_MAX}, the highest first and each harder than the next, and up to {POLICY_LINES_MAX} lines of files"
)]
pub struct MalformedPolicy;

impl Default for Policy {
    /// Sixty days in a year for level 3, twelve in a quarter for 2, two for 1.
    fn default() -> Self {
        let threshold = |level: u8, days, span_days| {
            Level::try_from(level).ok().map(|level| Threshold { level, days, span_days })
        };
        let speaks = |(skill, files): (&str, &[&str])| Speaks {
            skill: skill.to_owned(),
            files: files.iter().map(|name| (*name).to_owned()).collect(),
        };
        Policy {
            version: 1,
            levels: [threshold(3, 60, 365), threshold(2, 12, 90), threshold(1, 2, 2)]
                .into_iter()
                .flatten()
                .collect(),
            lines_a_commit_max: 2000,
            speaks: FILES.into_iter().map(speaks).collect(),
            measures: Vec::new(),
        }
    }
}

const FILES: [(&str, &[&str]); 38] = [
    ("Rust", &[".rs"]),
    ("Go", &[".go"]),
    ("Python", &[".py"]),
    ("TypeScript", &[".ts", ".tsx"]),
    ("JavaScript", &[".js", ".mjs", ".jsx"]),
    ("Java", &[".java"]),
    ("C++", &[".cpp", ".cc", ".hpp"]),
    ("C", &[".c"]),
    ("C#", &[".cs"]),
    ("Kotlin", &[".kt"]),
    ("Scala", &[".scala"]),
    ("Swift (computer programming)", &[".swift"]),
    ("Dart", &[".dart"]),
    ("Ruby (computer programming)", &[".rb"]),
    ("PHP", &[".php"]),
    ("Elixir", &[".ex"]),
    ("Haskell", &[".hs"]),
    ("R", &[".R", ".Rmd"]),
    ("Julia", &[".jl"]),
    ("Lua", &[".lua"]),
    ("MATLAB", &[".m"]),
    ("Objective-C", &[".mm"]),
    ("Perl", &[".pl", ".pm"]),
    ("Verilog", &[".v"]),
    ("SystemVerilog", &[".sv"]),
    ("VHDL", &[".vhd", ".vhdl"]),
    ("Qt", &[".qml"]),
    ("CUDA", &[".cu"]),
    ("Solidity", &[".sol"]),
    ("Vue.js", &[".vue"]),
    ("Svelte", &[".svelte"]),
    ("CSS", &[".css", ".scss"]),
    ("GitHub Actions", &[".github/workflows/"]),
    ("Terraform", &[".tf"]),
    ("Docker", &["Dockerfile"]),
    ("SQL", &[".sql"]),
    ("Bash", &[".sh"]),
    (
        "execute software tests",
        &["tests/", "test/", "_test.go", ".test.ts", ".test.js", ".spec.ts", "_spec.rb", "Tests.cs"],
    ),
];

impl Policy {
    /// Whether it may be used.
    ///
    /// # Errors
    /// [`MalformedPolicy`].
    pub fn check(&self) -> Result<(), MalformedPolicy> {
        let is_modest = self.levels.iter().all(|threshold| threshold.level.get() <= LEVEL_MAX);
        let is_harder = |pair: &[Threshold]| {
            pair[0].level > pair[1].level
                && pair[0].days >= pair[1].days
                && pair[0].span_days >= pair[1].span_days
        };
        let is_sorted = self.levels.windows(2).all(is_harder);
        // One day proves nothing, whatever is written on it.
        let is_earned = self.levels.last().is_some_and(|last| last.days >= 2 && last.span_days >= 2);
        let lines = self.speaks.len() + self.measures.len();
        if is_modest && is_sorted && is_earned && lines <= POLICY_LINES_MAX {
            Ok(())
        } else {
            Err(MalformedPolicy)
        }
    }

    /// By which a credential names it.
    pub fn digest(&self) -> Id {
        let levels: Vec<&Threshold> = self.levels.iter().collect();
        let measures: Vec<(&str, String)> =
            self.measures.iter().map(|m| (m.measure.as_str(), m.at_least.to_string())).collect();
        Id::of(&wire::encode(&(self.version, levels, self.lines_a_commit_max, &self.speaks, measures)))
    }

    /// The highest level all of whose counts are reached.
    pub fn level(&self, days: u32, span_days: u32) -> Option<Level> {
        let reached = |threshold: &&Threshold| days >= threshold.days && span_days >= threshold.span_days;
        self.levels.iter().find(reached).map(|threshold| threshold.level)
    }

    /// The skills that a file speaks for, by the policy's names.
    pub fn skills_of<'p>(&'p self, path: &str) -> impl Iterator<Item = &'p str> {
        let name = path.rsplit('/').next().unwrap_or_default().to_owned();
        let path = format!("/{path}");
        let is_meant = move |wanted: &String| match wanted.strip_suffix('/') {
            Some(folder) => path.contains(&format!("/{folder}/")),
            None => name == *wanted || name.ends_with(wanted.as_str()),
        };
        self.speaks
            .iter()
            .filter(move |speaks| speaks.files.iter().any(&is_meant))
            .map(|speaks| speaks.skill.as_str())
    }

    /// Whether a recorded result reaches the threshold of its measure. Without a threshold, no value does.
    pub fn counts(&self, measure: &str, value: f64) -> bool {
        let asked = self.measures.iter().find(|asked| asked.measure.eq_ignore_ascii_case(measure.trim()));
        value.is_finite() && asked.is_some_and(|asked| value >= asked.at_least)
    }
}

/// What was seen of one skill.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seen {
    days: BTreeSet<u32>,
    /// Commits, documents or results.
    pub records: u32,
}

impl Seen {
    /// A record of that day, counted from 1970.
    pub fn add(&mut self, day: u32) {
        self.days.insert(day);
        self.records = self.records.saturating_add(1);
    }

    /// Days with work.
    pub fn days(&self) -> u32 {
        u32::try_from(self.days.len()).unwrap_or(u32::MAX)
    }

    /// Days from the first to the last of them, both counted.
    pub fn span_days(&self) -> u32 {
        match (self.days.first(), self.days.last()) {
            (Some(first), Some(last)) => last - first + 1,
            _ => 0,
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn the_highest_level_whose_counts_are_all_reached_is_given() {
        let policy = Policy::default();
        policy.check().unwrap();
        let level = |days, span| policy.level(days, span).map(Level::get);
        for (days, span, expected) in [
            (1, 1, None),
            (2, 2, Some(1)),
            (12, 89, Some(1)),
            (12, 90, Some(2)),
            (59, 400, Some(2)),
            (60, 365, Some(3)),
            (900, 4000, Some(3)),
        ] {
            assert_eq!(level(days, span), expected, "{days} {span}");
        }
    }

    #[test]
    fn a_policy_that_gives_more_than_it_may_is_refused() {
        let with = |change: fn(&mut Policy)| {
            let mut policy = Policy::default();
            change(&mut policy);
            policy.check()
        };
        assert!(with(|policy| policy.levels[0].level = Level::try_from(4).unwrap()).is_err());
        assert!(with(|policy| policy.levels[2].days = 1).is_err(), "one text on one day");
        assert!(with(|policy| policy.levels.swap(0, 1)).is_err());
        assert!(with(|policy| policy.levels.clear()).is_err());
    }

    #[test]
    fn a_result_counts_only_against_a_threshold() {
        let mut policy = Policy::default();
        assert!(!policy.counts("score", 100.0));
        policy.measures.push(Measure { measure: "Score".to_owned(), at_least: 80.0 });
        assert_eq!(
            [79.9, 80.0, f64::INFINITY].map(|value| policy.counts("score", value)),
            [false, true, false]
        );
    }

    #[test]
    fn files_speak_by_ending_name_and_folder() {
        let policy = Policy::default();
        let skills = |path: &str| policy.skills_of(path).collect::<Vec<_>>();
        assert_eq!(skills("src/main.rs"), ["Rust"]);
        assert_eq!(skills("deploy/Dockerfile"), ["Docker"]);
        assert_eq!(skills("crate/tests/all.rs"), ["Rust", "execute software tests"]);
        assert!(skills("README.md").is_empty());
        let mut seen = Seen::default();
        [10, 10, 14].into_iter().for_each(|day| seen.add(day));
        assert_eq!((seen.days(), seen.span_days(), seen.records), (2, 5, 3));
    }
}
