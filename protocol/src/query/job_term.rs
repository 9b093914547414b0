//! A job as a node of a query.
//!
//! Only its occupations, requirements and words earn points. Its *reach* lists similar occupations and typical skills, so that
//! an index or a shard returns the people worth scoring.
//!
//! Specification: `spec/query.md`, "Jobs".

use std::{cmp::Reverse, collections::BTreeSet, fmt};

use serde::{Deserialize, Serialize, Serializer};

use super::{COLLECTION_CELLS, Job, JobWords, Levels, SkillTerm};
use crate::{
    limits::{
        JOB_REACH_MAX, JOB_REQUIREMENTS_MAX, JOB_TITLES_MAX, JOB_WORDS_MAX, QUERY_EXPANSION_MAX,
        TITLE_OCCUPATIONS_MAX,
    },
    skill::{Level, SkillId},
};

/// The filter that is its text form.
pub(super) const KEY: &str = "job";

/// A claim, within a range of levels, of anything that a job names or reaches.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(from = "JobFields")]
pub struct JobTerm {
    fields: JobFields,
    job: Job,
    claims: SkillTerm,
}

/// A job term as it is written. Weights are in thousandths, those of keywords in hundredths of the heaviest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct JobFields {
    pub occupations: Vec<(SkillId, u32)>,
    /// Each lists alternatives.
    pub requirements: Vec<(Vec<SkillId>, u32)>,
    /// Each with spaces between its words.
    pub titles: Vec<String>,
    pub keywords: Vec<(String, u32)>,
    /// The part of the reach whose shards are asked.
    pub near: Vec<SkillId>,
    /// The rest of the reach.
    pub wide: Vec<SkillId>,
    pub min: Level,
    pub max: Level,
}

impl JobFields {
    /// A job without reach, at any level.
    pub fn of(job: &Job) -> JobFields {
        JobFields {
            occupations: job.occupations.clone(),
            requirements: job.requirements.clone(),
            titles: job.words.titles.clone(),
            keywords: job.words.keywords.iter().map(|(term, weight)| (term.word.clone(), *weight)).collect(),
            near: Vec::new(),
            wide: Vec::new(),
            min: Level::MIN,
            max: Level::MAX,
        }
    }

    /// Reads the value of `job:`; `None` unless that is a legal job.
    pub(super) fn read(text: &str) -> Option<JobFields> {
        fn weighted(value: &str) -> Option<(&str, u32)> {
            value.split_once(':').and_then(|(weight, rest)| Some((rest, weight.parse().ok()?)))
        }
        let ids = |list: &str| list.split('|').map(|id| id.parse().ok()).collect::<Option<Vec<SkillId>>>();
        let mut fields = JobFields::of(&Job::default());
        for part in text.split_whitespace() {
            match part.split_once('=')? {
                ("is", value) => {
                    let (id, weight) = weighted(value)?;
                    fields.occupations.push((id.parse().ok()?, weight));
                }
                ("needs", value) => {
                    let (list, weight) = weighted(value)?;
                    fields.requirements.push((ids(list)?, weight));
                }
                ("title", words) => fields.titles.push(words.replace('|', " ")),
                ("words", list) => {
                    for value in list.split('|') {
                        let (word, weight) = weighted(value)?;
                        fields.keywords.push((word.to_owned(), weight));
                    }
                }
                ("near", list) => fields.near.extend(ids(list)?),
                ("wide", list) => fields.wide.extend(ids(list)?),
                _ => return None,
            }
        }
        Some(fields).filter(JobFields::is_legal)
    }

    /// Whether it asks for something, names nothing twice, and is within its bounds.
    pub fn is_legal(&self) -> bool {
        let is_word = |word: &str| {
            !word.is_empty()
                && !word.contains(|c: char| c.is_whitespace() || c.is_control() || "\"|".contains(c))
        };
        let required = self.requirements.iter().flat_map(|(any_of, _)| any_of);
        let members: Vec<&SkillId> = self.occupations.iter().map(|(id, _)| id).chain(required).collect();
        let share: u64 = self.requirements.iter().map(|(_, weight)| u64::from(*weight)).sum();
        let is_bounded = members.len() <= QUERY_EXPANSION_MAX
            && self.occupations.len() <= TITLE_OCCUPATIONS_MAX
            && self.requirements.len() <= JOB_REQUIREMENTS_MAX
            && self.titles.len() <= JOB_TITLES_MAX
            && self.keywords.len() <= JOB_WORDS_MAX
            && self.near.len() + self.wide.len() <= JOB_REACH_MAX;
        is_bounded
            && !(members.is_empty() && self.titles.is_empty() && self.keywords.is_empty())
            && members.iter().collect::<BTreeSet<_>>().len() == members.len()
            && self.occupations.iter().all(|(_, weight)| *weight <= 1000)
            && self.requirements.iter().all(|(any_of, _)| !any_of.is_empty())
            && share <= 1000
            && self.titles.iter().all(|title| title.split(' ').all(is_word))
            && self.keywords.iter().all(|(word, _)| is_word(word))
            && self.min <= self.max
    }
}

impl From<JobFields> for JobTerm {
    fn from(mut fields: JobFields) -> JobTerm {
        for list in [&mut fields.near, &mut fields.wide] {
            list.sort();
            list.dedup();
        }
        let mut job = Job {
            occupations: fields.occupations.clone(),
            requirements: fields.requirements.clone(),
            words: JobWords::read(&fields.titles, &fields.keywords),
        };
        job.occupations.sort_by_key(|(_, weight)| Reverse(*weight));
        let mut any_of: Vec<SkillId> = job.members().cloned().collect();
        any_of.sort();
        any_of.extend(fields.near.iter().chain(&fields.wide).cloned());
        JobTerm { claims: SkillTerm { any_of, min: fields.min, max: fields.max }, job, fields }
    }
}

impl JobTerm {
    /// The claims by which somebody matches: what the job names, then its reach. A job of words alone has none.
    pub fn claims(&self) -> &SkillTerm {
        &self.claims
    }

    /// What earns points.
    pub fn job(&self) -> &Job {
        &self.job
    }

    pub(super) fn fields(&self) -> &JobFields {
        &self.fields
    }

    /// Further claims by which somebody is a candidate.
    pub(crate) fn reach(&self) -> impl Iterator<Item = &SkillId> {
        self.fields.near.iter().chain(&self.fields.wide)
    }

    /// The occupations and the heaviest skills, whose shards are always asked.
    pub(super) fn own_shards(&self) -> impl Iterator<Item = &SkillId> {
        self.job.members().take(COLLECTION_CELLS)
    }
}

impl Serialize for JobTerm {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        self.fields.serialize(s)
    }
}

impl fmt::Display for JobFields {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ids = |list: &[SkillId]| list.iter().map(SkillId::as_str).collect::<Vec<_>>().join("|");
        let words: Vec<String> =
            self.keywords.iter().map(|(word, weight)| format!("{weight}:{word}")).collect();
        let mut parts: Vec<String> =
            self.occupations.iter().map(|(id, weight)| format!("is={weight}:{id}")).collect();
        parts.extend(
            self.requirements.iter().map(|(any_of, weight)| format!("needs={weight}:{}", ids(any_of))),
        );
        parts.extend(self.titles.iter().map(|title| format!("title={}", title.replace(' ', "|"))));
        let lists = [("words", words.join("|")), ("near", ids(&self.near)), ("wide", ids(&self.wide))];
        parts.extend(
            lists.iter().filter(|(_, list)| !list.is_empty()).map(|(name, list)| format!("{name}={list}")),
        );
        write!(f, "{KEY}:\"{}\"{}", parts.join(" "), Levels(self.min, self.max))
    }
}

/// Whether a query's text begins with a [`Job`], which is not meant to be read by people.
pub fn begins_with_job(text: &str) -> bool {
    text.starts_with(&format!("~{KEY}:\"")) || crate::former::query::begins_with_job(text)
}
