//! What a query asks for, with the index's numbers in place of skills: what scores and their ceilings are computed from.

use std::collections::HashMap;

use knackmesh_protocol::{
    key::PublicKey,
    query::Query,
    ranking::{Award, Concept, JobScorer, Recognition, Shares, Standing, WEIGHTS_VERSION, likeness, signals},
    skill::{Level, SkillId, Tier},
    summary::Month,
    time::Timestamp,
    vocabulary::licence,
};

use super::{
    concepts::{Concepts, UNKNOWN},
    keys::Sought,
    phrases::Lexicon,
    schema::{Facts, months_since_epoch},
};

/// The least and the greatest level that count.
pub(super) type Levels = (Level, Level);

/// The parts of a query that earn points.
pub(super) struct Request<'q> {
    pub concepts: &'q Concepts,
    pub lexicon: &'q Lexicon,
    pub shape: Shape,
    /// The levels and the share of each skill term.
    pub skills: Vec<(Levels, u64)>,
    /// By the number of a skill: the terms that it meets.
    pub meetings: HashMap<u32, Vec<Meeting>>,
    /// Words of which any earns the share.
    pub texts: Vec<(Vec<Sought<'q>>, u64)>,
    pub jobs: Vec<(Levels, JobScorer)>,
    /// What is asked for and unknown to the vocabulary. These have the numbers after those of `concepts`.
    pub unknown: Vec<SkillId>,
    /// Whether the first version of the weights is in force, in which one claim alone counts.
    pub is_first: bool,
}

/// How a skill meets a term.
#[derive(Clone, Copy)]
pub(super) struct Meeting {
    /// Its place in [`Request::skills`].
    pub term: usize,
    /// What a claim counts there, in thousandths.
    pub factor: u64,
}

/// How the points of what is asked for make the score, as [`Shares`] has it, with places instead of terms.
pub(super) enum Shape {
    Skill(usize),
    Text(usize),
    Job(usize),
    Sum(Vec<Shape>),
    Best(Vec<Shape>),
}

impl Shape {
    pub fn score(&self, skills: &[u64], texts: &[u64], jobs: &[u64]) -> u64 {
        match self {
            Shape::Skill(at) => skills.get(*at).copied().unwrap_or(0),
            Shape::Text(at) => texts.get(*at).copied().unwrap_or(0),
            Shape::Job(at) => jobs.get(*at).copied().unwrap_or(0),
            Shape::Sum(parts) => parts.iter().map(|p| p.score(skills, texts, jobs)).sum(),
            Shape::Best(parts) => parts.iter().map(|p| p.score(skills, texts, jobs)).max().unwrap_or(0),
        }
    }

    /// Whether the score is that of one part alone, whichever does best.
    pub fn is_choice(&self) -> bool {
        match self {
            Shape::Skill(_) | Shape::Text(_) | Shape::Job(_) => true,
            Shape::Sum(parts) => parts.len() <= 1 && parts.iter().all(Shape::is_choice),
            Shape::Best(parts) => parts.iter().all(Shape::is_choice),
        }
    }
}

impl<'q> Request<'q> {
    /// Shares the points among what `query` asks for.
    pub fn new(query: &'q Query, concepts: &'q Concepts, lexicon: &'q Lexicon) -> Self {
        let mut request = Request {
            concepts,
            lexicon,
            shape: Shape::Sum(Vec::new()),
            skills: Vec::new(),
            meetings: HashMap::new(),
            texts: Vec::new(),
            jobs: Vec::new(),
            unknown: Vec::new(),
            is_first: concepts.vocabulary().weights() == WEIGHTS_VERSION,
        };
        request.shape = request.shape(Shares::of(query, concepts.vocabulary()));
        request
    }

    /// The place in per-skill tables of a skill that is asked for: what the vocabulary does not know shares one.
    pub fn place(&self, number: u32) -> u32 {
        if (number as usize) < self.concepts.count() { number } else { UNKNOWN }
    }

    /// The id behind a number.
    pub fn id(&self, number: u32) -> Option<&SkillId> {
        let unknown = || self.unknown.get((number as usize).checked_sub(self.concepts.count())?);
        self.concepts.id(number).or_else(unknown)
    }

    /// The number of a skill that is asked for; `None` if nobody claims it.
    fn number(&mut self, id: &SkillId) -> Option<u32> {
        let known = self.concepts.number(id);
        if known.is_some() || Concept::is_known(id, self.concepts.vocabulary()) {
            return known;
        }
        let at = self.unknown.iter().position(|other| other == id).unwrap_or(self.unknown.len());
        if at == self.unknown.len() {
            self.unknown.push(id.clone());
        }
        Some((self.concepts.count() + at) as u32)
    }

    fn shape(&mut self, shares: Shares<'q>) -> Shape {
        let (concepts, is_first) = (self.concepts, self.is_first);
        match shares {
            Shares::Job(term, share) => {
                let job = JobScorer::new(term, share, concepts.vocabulary());
                for id in job.asked() {
                    self.number(id);
                }
                self.jobs.push(((term.claims().min, term.claims().max), job));
                Shape::Job(self.jobs.len() - 1)
            }
            Shares::Skill(term, share) => {
                let (levels, vocabulary) = ((term.min, term.max), concepts.vocabulary());
                let factor =
                    |skill: &SkillId| if is_first { 1000 } else { likeness(&term, skill, vocabulary) };
                self.skill(levels, share, term.any_of.iter(), factor)
            }
            Shares::Words(words, share) => self.text(Sought { words, in_labels: false }, share),
            Shares::Text(words, share) if is_first => self.text(Sought { words, in_labels: true }, share),
            Shares::Text(words, share) => {
                // A claim whose label has the words counts as one that was asked for; the headline as the holder's word.
                let labelled = concepts.labelled(words).into_iter();
                let claims = self.skill((Level::MIN, Level::MAX), share, labelled, |_| 1000);
                let bare = self.text(Sought { words, in_labels: true }, share * signals::BARE_WORD / 1000);
                Shape::Best(vec![claims, bare])
            }
            Shares::Sum(parts) => {
                let is_empty = |part: &Shares<'_>| matches!(part, Shares::Sum(parts) if parts.is_empty());
                Shape::Sum(parts.into_iter().filter(|p| !is_empty(p)).map(|p| self.shape(p)).collect())
            }
            Shares::Best(parts) => {
                let mut shapes: Vec<Shape> = Vec::new();
                for part in parts {
                    match (part, shapes.last()) {
                        // The many names of a licence are one text.
                        (Shares::Words(words, share), Some(Shape::Text(at)))
                            if self.texts[*at].1 == share =>
                        {
                            self.texts[*at].0.push(Sought { words, in_labels: false });
                        }
                        (part, _) => shapes.push(self.shape(part)),
                    }
                }
                Shape::Best(shapes)
            }
        }
    }

    fn skill<'s>(
        &mut self,
        levels: Levels,
        share: u64,
        skills: impl Iterator<Item = &'s SkillId>,
        factor: impl Fn(&SkillId) -> u64,
    ) -> Shape {
        let term = self.skills.len();
        for skill in skills {
            if let Some(number) = self.number(skill) {
                self.meetings.entry(number).or_default().push(Meeting { term, factor: factor(skill) });
            }
        }
        self.skills.push((levels, share));
        Shape::Skill(term)
    }

    fn text(&mut self, sought: Sought<'q>, share: u64) -> Shape {
        self.texts.push((vec![sought], share));
        Shape::Text(self.texts.len() - 1)
    }
}

/// Applies the ranking's signals to the [`Facts`] of claims, with every issuer recognised.
pub(super) struct Signals {
    now: Month,
    /// Months from 1970-01 until now.
    pub month: u32,
    /// By age, as far as they came up.
    months: Vec<Option<Month>>,
    /// Stands in for the claim whose points are asked for.
    standing: Standing,
}

impl Signals {
    pub fn new(now: Timestamp) -> tantivy::Result<Self> {
        let now = Month::of(now);
        let skill = "urn:knackmesh:any".parse();
        let skill = skill.map_err(|e| tantivy::TantivyError::InternalError(format!("{e}")))?;
        let issuer = PublicKey::from_bytes([0; 32]).did();
        let award = Some(Award { issuer, recognition: Recognition::Listed, awarded: now });
        let standing =
            Standing { skill, level: None, weight: None, tier: Tier::Claimed, award, named: false };
        let month = months_since_epoch(now);
        Ok(Signals { now, month, months: vec![None; month as usize + 1], standing })
    }

    /// What a claim of `skill` earns of `share`: nothing outside the levels. Without a skill, the most that any earns.
    pub fn apply(&mut self, share: u64, (min, max): Levels, facts: Facts, skill: Option<&SkillId>) -> u64 {
        let level = Level::try_from(facts.level).ok();
        if !Level::is_within(level, min, max) {
            return 0;
        }
        self.standing.level = if skill.is_some_and(licence::is_exact) { Some(min) } else { level };
        self.standing.weight = facts.weight();
        self.standing.tier = Tier::ALL.get(usize::from(facts.tier)).copied().unwrap_or(Tier::Claimed);
        // An award of the future is as fresh as one of today, and a claim without an award does not age.
        let awarded = facts.awarded.unwrap_or(self.month).min(self.month);
        if let (Some(award), Some(known)) = (&mut self.standing.award, self.months.get_mut(awarded as usize))
        {
            award.awarded = *known.get_or_insert_with(|| month(awarded).unwrap_or(self.now));
        }
        signals::apply(share, &signals::Context { standing: &self.standing, asked: min, now: self.now })
    }
}

/// The month that begins so many months after 1970-01.
fn month(since_epoch: u32) -> Option<Month> {
    format!("{:04}-{:02}", 1970 + since_epoch / 12, 1 + since_epoch % 12).parse().ok()
}
