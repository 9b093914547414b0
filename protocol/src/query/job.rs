//! A job as a query: weighted occupations and requirements.
//!
//! Specification: `spec/query.md`, "Jobs".

use std::{cmp::Reverse, collections::BTreeSet, fmt};

use super::{Expr, JobFields, JobWords};
use crate::{
    extraction::{self, Extraction, Importance},
    limits::{JOB_REQUIREMENTS_MAX, QUERY_EXPANSION_MAX, TITLE_OCCUPATIONS_MAX},
    linking::Embedding,
    memo::Memo,
    skill::{Level, SkillId},
    titles,
    vocabulary::{Vocabulary, licence},
};

/// Thousandths of an advert's score that go to its requirements.
const ADVERT_REQUIREMENTS: u32 = 400;
/// Thousandths for a skill that has the name of the job, so that `chef` also finds those who use that software.
pub(crate) const NAMESAKE_SHARE: u32 = 10;
/// The least cosine of an occupation, and of a skill, by which somebody is a candidate.
const OCCUPATION_COSINE: i32 = 250;
const SKILL_COSINE: i32 = 250;
/// What an essential skill gains on that cosine.
const BONUS: i32 = 100;
/// The skills whose room in a term the words take.
const WORDS_ROOM: usize = 3;

/// What an employer looks for. Its text form is a query.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Job {
    /// Weights in thousandths of their sum, heaviest first.
    pub(crate) occupations: Vec<(SkillId, u32)>,
    /// Alternatives of which one will do, with weights in thousandths of the score, heaviest first.
    pub(crate) requirements: Vec<(Vec<SkillId>, u32)>,
    pub(crate) words: JobWords,
}

impl Job {
    /// The job that an advert describes; `None` if nothing in it was understood.
    pub fn of_advert(advert: &Extraction) -> Option<Job> {
        let requirements = advert.skills.iter().map(|proposal| {
            let any_of = std::iter::once(&proposal.skill).chain(&proposal.alternatives).cloned().collect();
            (any_of, proposal.weight / if proposal.importance == Importance::Preferred { 2 } else { 1 })
        });
        let occupations = advert.occupations.iter().map(|proposal| (proposal.skill.clone(), proposal.weight));
        let job = Job::of_parts(occupations.collect(), requirements.collect())?;
        let is_title = !advert.occupations.is_empty() && titles::is_title(&advert.title);
        job.titled(if is_title { &advert.title } else { "" }, Some(&advert.keywords))
    }

    /// The same job with the words of its title, and the keywords of its advert's `text`, which may be empty. People whose own
    /// titles and keywords are like them come first.
    #[must_use]
    pub fn with_words(self, title: &str, text: &str, vocabulary: &Vocabulary) -> Job {
        let title = if titles::is_title(title) { title } else { "" };
        // A saved job is searched again and again.
        static RECENT: Memo<Vec<(String, u32)>> = Memo::new(64);
        let key = format!("{} {} {text}", vocabulary.digest(), vocabulary.weights());
        let keywords =
            (!text.is_empty()).then(|| RECENT.get(&key, || extraction::advert_keywords(text, vocabulary)));
        self.clone().titled(title, keywords.as_deref()).unwrap_or(self)
    }

    /// The same job with the words of a title and of an advert.
    pub(super) fn titled(self, title: &str, keywords: Option<&[(String, u32)]>) -> Option<Job> {
        let (share, vocabulary) = (self.requirements_share(), Vocabulary::standard());
        let title = title.split(" at ").next().filter(|_| keywords.is_some()).unwrap_or(title);
        let main = self.occupations.first().and_then(|(id, _)| vocabulary.occupation(id));
        Job::new(self.occupations, self.requirements, share, JobWords::new(title, main, keywords))
    }

    /// The job with these occupations and requirements, each with a relative weight. A requirement lists alternatives.
    pub fn of_parts(
        occupations: Vec<(SkillId, u32)>,
        mut requirements: Vec<(Vec<SkillId>, u32)>,
    ) -> Option<Job> {
        for (any_of, _) in &mut requirements {
            any_of.extend(
                any_of
                    .first()
                    .map(|id| extraction::namesakes(id, &Vocabulary::standard()))
                    .unwrap_or_default(),
            );
        }
        // One or two requirements say less about a job than its title does.
        let share = ADVERT_REQUIREMENTS * requirements.len().min(4) as u32 / 4;
        Job::new(occupations, requirements, share, JobWords::default())
    }

    /// Keeps the heaviest that fit into one term. Requirements get `share` thousandths, or all without an occupation.
    pub(super) fn new(
        mut occupations: Vec<(SkillId, u32)>,
        mut requirements: Vec<(Vec<SkillId>, u32)>,
        share: u32,
        words: JobWords,
    ) -> Option<Job> {
        // The words count as one more requirement.
        let (groups, uris) = if words.is_empty() { (0, 0) } else { (1, WORDS_ROOM) };
        let mut seen = BTreeSet::new();
        occupations.sort_by_key(|(_, weight)| Reverse(*weight));
        occupations.retain(|(id, _)| seen.len() < TITLE_OCCUPATIONS_MAX && seen.insert(id.clone()));
        requirements.sort_by_key(|(_, weight)| Reverse(*weight));
        requirements.truncate(JOB_REQUIREMENTS_MAX - groups);
        requirements.retain_mut(|(any_of, _)| {
            any_of.retain(|id| seen.len() < QUERY_EXPANSION_MAX - 1 - uris && seen.insert(id.clone()));
            any_of.sort();
            !any_of.is_empty()
        });
        scale(&mut occupations, 1000);
        scale(&mut requirements, if occupations.is_empty() { 1000 } else { share });
        occupations.sort_by(|a, b| b.1.cmp(&a.1).then(a.0.cmp(&b.0)));
        (!seen.is_empty() || !words.is_empty()).then_some(Job { occupations, requirements, words })
    }

    /// Its likeliest occupation.
    pub fn occupation(&self) -> Option<&SkillId> {
        self.occupations.first().map(|(id, _)| id)
    }

    /// The alternatives of each requirement. A skill that only has the name of the job is none.
    pub fn skills(&self) -> impl Iterator<Item = &[SkillId]> {
        self.requirements
            .iter()
            .filter(|(_, weight)| *weight > NAMESAKE_SHARE)
            .map(|(any_of, _)| any_of.as_slice())
    }

    /// Whether it names an occupation or a skill.
    pub fn names(&self, id: &SkillId) -> bool {
        self.members().any(|member| member == id)
    }

    /// The same job without some of its occupations and skills.
    pub(super) fn without(mut self, mut is_struck: impl FnMut(&SkillId) -> bool) -> Option<Job> {
        let (share, had_members) = (self.requirements_share(), self.members().next().is_some());
        self.occupations.retain(|(id, _)| !is_struck(id));
        self.requirements.iter_mut().for_each(|(any_of, _)| any_of.retain(|id| !is_struck(id)));
        let is_emptied = had_members && self.members().next().is_none();
        Job::new(self.occupations, self.requirements, share, self.words).filter(|_| !is_emptied)
    }

    /// Only the likeliest occupation, where it has one.
    pub(super) fn narrowed(mut self) -> Job {
        if let Some((main, _)) = self.occupations.first() {
            (self.occupations, self.requirements) = (vec![(main.clone(), 1000)], Vec::new());
        }
        self
    }

    /// Occupations, then required skills, each heaviest first.
    pub(crate) fn members(&self) -> impl Iterator<Item = &SkillId> {
        let skills = self.requirements.iter().flat_map(|(any_of, _)| any_of);
        self.occupations.iter().map(|(id, _)| id).chain(skills)
    }

    pub(crate) fn requirements_share(&self) -> u32 {
        self.requirements.iter().map(|(_, weight)| weight).sum()
    }

    /// The mixture of its occupations.
    pub(crate) fn work(&self, vocabulary: &Vocabulary) -> Embedding {
        let parts: Vec<_> =
            self.occupations.iter().map(|(id, _)| Embedding::of_concept(id, vocabulary)).collect();
        Embedding::mixture(parts.iter().zip(self.occupations.iter().map(|(_, weight)| *weight)))
    }

    /// Its term, with a reach of at most `room` URIs.
    pub(super) fn expr(&self, (min, max): (Level, Level), room: usize, vocabulary: &Vocabulary) -> Expr {
        let mut near = self.reach(vocabulary);
        near.truncate(room);
        let wide = near.split_off((room / 4).min(near.len()));
        JobFields { near, wide, min, max, ..JobFields::of(self) }.into()
    }

    /// Further claims by which somebody is a candidate, the most telling of each kind first.
    pub(super) fn reach(&self, vocabulary: &Vocabulary) -> Vec<SkillId> {
        // A search through a hub reads its query twice, and popular titles are asked for again.
        static RECENT: Memo<Vec<SkillId>> = Memo::new(64);
        let key = format!("{} {} {self:?}", vocabulary.digest(), vocabulary.weights());
        RECENT.get(&key, || self.compute_reach(vocabulary))
    }

    fn compute_reach(&self, vocabulary: &Vocabulary) -> Vec<SkillId> {
        let work = self.work(vocabulary);
        let mut typical = Vec::new();
        for (place, (id, _)) in self.occupations.iter().enumerate() {
            let Some(occupation) = vocabulary.occupation(id) else { continue };
            let essential =
                vocabulary.essential(occupation).map(|skill| (skill, if place == 0 { BONUS } else { 0 }));
            let others =
                vocabulary.optional(occupation).chain(vocabulary.tools(occupation)).map(|skill| (skill, 0));
            for (skill, bonus) in essential.chain(others) {
                typical.push((
                    Reverse(work.cosine(&Embedding::of_concept(&skill.id, vocabulary)) + bonus),
                    &skill.id,
                ));
            }
        }
        // ESCO's lists miss some of the skills that people claim most.
        for skill in vocabulary.skills().iter().filter(|skill| skill.is_common()) {
            let cosine = work.cosine(&Embedding::of_concept(&skill.id, vocabulary));
            typical.extend((cosine >= SKILL_COSINE).then_some((Reverse(cosine + 2 * BONUS), &skill.id)));
        }
        typical.sort_unstable();
        let typical =
            typical.into_iter().take_while(|(cosine, _)| cosine.0 >= SKILL_COSINE).map(|(_, id)| id.clone());
        let required = || self.requirements.iter().flat_map(|(any_of, _)| any_of);
        let qualifying =
            licence::all().iter().filter(|licence| licence.occupations.iter().any(|id| self.names(id)));
        let each = QUERY_EXPANSION_MAX / self.requirements.len().max(1);
        let related =
            required().flat_map(|id| vocabulary.counting_for(id).into_iter().take(each)).map(|(id, _)| id);
        let same = required().flat_map(|id| vocabulary.same(id)).cloned();
        let substitutes = required()
            .flat_map(licence::accepted_for)
            .chain(same)
            .chain(qualifying.map(|licence| licence.id.clone()));
        let lists: [(Vec<SkillId>, usize); 3] = [
            (titles::nearest(&work, OCCUPATION_COSINE).collect(), 2),
            (typical.collect(), 3),
            (substitutes.chain(related).collect(), 6),
        ];
        // Interleaved by their strides, so that every prefix has all three kinds.
        let mut seen: BTreeSet<SkillId> = self.members().cloned().collect();
        let mut placed = Vec::new();
        for (ids, stride) in lists {
            placed.extend((0..).step_by(stride).zip(ids.into_iter().filter(|id| seen.insert(id.clone()))));
        }
        placed.sort_by_key(|(place, _): &(usize, SkillId)| *place);
        placed.into_iter().map(|(_, id)| id).collect()
    }

    /// How it is read, for the searcher.
    pub(super) fn describe(&self, is_widened: bool, vocabulary: &Vocabulary) -> String {
        let mut parts = Vec::new();
        match self.occupations.as_slice() {
            [] => {}
            [(only, _)] => parts.push(format!("the occupation {}", vocabulary.label(only))),
            several => {
                let one = |(id, weight): &(SkillId, u32)| {
                    format!("{} ({} %)", vocabulary.label(id), (weight + 5) / 10)
                };
                parts.push(format!(
                    "the occupation {}",
                    several.iter().map(one).collect::<Vec<_>>().join(", ")
                ));
            }
        }
        if let (Some(occupations), true) = (parts.first_mut(), is_widened) {
            occupations.push_str(", or similar work");
        }
        if !self.requirements.is_empty() {
            let one = |(any_of, _): &(Vec<SkillId>, u32)| {
                any_of
                    .iter()
                    .map(|id| vocabulary.display_name(id).to_string())
                    .collect::<Vec<_>>()
                    .join(" or ")
            };
            let listed: Vec<String> = self.requirements.iter().map(one).collect();
            parts.push(match listed.as_slice() {
                [only] if self.requirements_share() == NAMESAKE_SHARE => {
                    format!("after them, people with the skill {only}")
                }
                [only] if !parts.is_empty() || !self.words.is_empty() => format!("preferably with {only}"),
                _ => format!(
                    "as many as possible of these {}, the most important first: {}",
                    listed.len(),
                    listed.join(", ")
                ),
            });
        }
        if !self.words.keywords.is_empty() {
            let words: Vec<&str> = self.words.keywords.iter().map(|(term, _)| term.word.as_str()).collect();
            parts.push(format!("ranked also by the words {}", words.join(", ")));
        }
        parts.join("; ")
    }
}

impl fmt::Display for Job {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "~{}", JobFields::of(self))
    }
}

/// Scales weights to sum to `total`, rounded down.
fn scale<T>(items: &mut [(T, u32)], total: u32) {
    let sum: u64 = items.iter().map(|(_, weight)| u64::from((*weight).max(1))).sum();
    for (_, weight) in items {
        *weight = (u64::from((*weight).max(1)) * u64::from(total) / sum) as u32;
    }
}
