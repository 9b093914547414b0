//! A close ceiling of a match's score, from its claims and two small tables: one by skill, one by class of claim.
//!
//! Entries are computed when they are first met. A missing one is NaN and shows in the sum, so the inner loops have no
//! branch.

use std::sync::Arc;

use knackmesh_protocol::{
    ranking::{ClaimWeights, Concept, Focus, JobScorer, PackedConcept, Potential, SCALE, Tally},
    skill::Level,
};

use super::{
    concepts::UNKNOWN,
    forward::{CLASSES, Claims, Row},
    phrases::Wording,
    request::{Levels, Request, Signals},
};

/// Far above what rounding can lose.
pub(super) const MARGIN: f32 = 1.0001;

/// The ceilings of one query.
pub(super) struct Ceilings<'q> {
    request: &'q Request<'q>,
    skills: Option<SkillCeiling>,
    pub jobs: Vec<JobCeiling<'q>>,
    is_choice: bool,
}

impl<'q> Ceilings<'q> {
    pub fn new(request: &'q Request<'q>) -> Self {
        let jobs = request.jobs.iter().map(|(levels, job)| JobCeiling::new(*levels, job, request)).collect();
        Ceilings { request, skills: SkillCeiling::new(request), jobs, is_choice: request.shape.is_choice() }
    }

    /// Computes the entries of all skills if there are many `matches`: in their order, each takes half the time.
    pub fn prepare(&mut self, matches: usize) {
        if matches < self.request.concepts.count() / 2 {
            return;
        }
        for JobCeiling { scorer, packed, potentials, .. } in &mut self.jobs {
            for (potential, concept) in
                potentials.iter_mut().zip(&**packed).filter(|(one, _)| one.is_pending())
            {
                *potential = scorer.packed_potential(concept, None);
            }
        }
    }

    /// At least what a document's claims and own words earn. The words are read only if it can reach `floor`.
    #[inline]
    pub fn close(&mut self, claims: &Claims, document: u32, floor: f32, signals: &mut Signals) -> f32 {
        let rows = claims.of(document);
        let mut ceiling = self.skills.as_mut().map_or(0.0, |skills| skills.of(rows, signals));
        for job in &mut self.jobs {
            let tally = job.tally(rows, signals);
            let mut points = job.scorer.ceiling(&tally, job.focus(claims, document));
            if let Some(words) = &mut job.words {
                let most = words.scorer.most();
                let may_reach = !self.is_choice || points + most as f32 * MARGIN >= floor;
                points += if may_reach { words.points(claims.phrases.as_ref(), document) } else { most }
                    as f32
                    * MARGIN;
            }
            ceiling = join(ceiling, points, self.is_choice);
        }
        ceiling
    }

    /// What the claims must earn for a score of `floor`, even with every text.
    pub fn floor_of_claims(&self, floor: f32) -> f32 {
        let texts = self.with_texts(0.0, |_| true);
        match self.is_choice {
            true if texts < floor => floor,
            true => 0.0,
            false => floor - texts,
        }
    }

    /// A ceiling of the claims, with those of [`Request::texts`] that a person has.
    #[inline]
    pub fn with_texts(&self, of_claims: f32, has_text: impl Fn(usize) -> bool) -> f32 {
        let found = self.request.texts.iter().enumerate().filter(|(at, _)| has_text(*at));
        found.fold(of_claims, |sum, (_, (_, share))| join(sum, *share as f32 * MARGIN, self.is_choice))
    }
}

/// The ceiling of two parts of a query, of which only the better counts in a choice.
#[inline]
pub(super) fn join(a: f32, b: f32, is_choice: bool) -> f32 {
    match is_choice {
        true if a > b => a,
        true => b,
        false => a + b,
    }
}

/// All skill terms together, as if every claim earned its points in every term that it meets.
struct SkillCeiling {
    levels: Levels,
    /// By skill.
    shares: Vec<f32>,
    /// By class.
    strengths: Vec<f32>,
}

impl SkillCeiling {
    fn new(request: &Request<'_>) -> Option<Self> {
        let levels = request.skills.iter().map(|(levels, _)| *levels);
        let levels = levels.reduce(|(min, max), (low, high)| (min.min(low), max.max(high)))?;
        let mut shares = vec![0.0_f32; request.concepts.count()];
        for (number, meetings) in &request.meetings {
            let share: u64 = meetings.iter().map(|met| request.skills[met.term].1 * met.factor).sum();
            let at = request.place(*number) as usize;
            shares[at] = shares[at].max(share as f32 / 1000.0);
        }
        Some(SkillCeiling { levels, shares, strengths: vec![f32::NAN; CLASSES] })
    }

    #[inline]
    fn of(&mut self, rows: &[Row], signals: &mut Signals) -> f32 {
        loop {
            let earned = |row: &Row| self.shares[row.concept() as usize] * self.strengths[row.class().0];
            let sum: f32 = rows.iter().map(earned).sum();
            if !sum.is_nan() {
                return sum * MARGIN;
            }
            self.fill(rows, signals);
        }
    }

    #[cold]
    fn fill(&mut self, rows: &[Row], signals: &mut Signals) {
        for class in rows.iter().map(|row| row.class()) {
            if self.strengths[class.0].is_nan() {
                let strength = signals.apply(SCALE, self.levels, class.facts(signals.month), None);
                self.strengths[class.0] = strength as f32 / SCALE as f32;
            }
        }
    }
}

/// One job term.
pub(super) struct JobCeiling<'q> {
    scorer: &'q JobScorer,
    pub words: Option<Wording<'q>>,
    levels: Levels,
    /// By skill.
    packed: Arc<Vec<PackedConcept>>,
    potentials: Vec<Potential>,
    /// By class.
    weights: Vec<ClaimWeights>,
}

impl<'q> JobCeiling<'q> {
    fn new(levels: Levels, scorer: &'q JobScorer, request: &Request<'q>) -> Self {
        let (concepts, packed) = (request.concepts, request.concepts.packed());
        let asked = request.unknown.iter().map(Some).chain([None]);
        let mut potentials = vec![Potential::PENDING; concepts.count()];
        let unknown = asked.map(|id| scorer.potential(&Concept::unknown(false), id)).reduce(Potential::max);
        potentials[UNKNOWN as usize] = unknown.unwrap_or(Potential::PENDING);
        for (id, number) in scorer.asked().filter_map(|id| Some((id, concepts.number(id)?))) {
            potentials[number as usize] = scorer.packed_potential(&packed[number as usize], Some(id));
        }
        JobCeiling {
            scorer,
            words: scorer.words().map(|words| Wording::new(words, request.lexicon)),
            levels,
            packed,
            potentials,
            weights: vec![ClaimWeights::PENDING; CLASSES],
        }
    }

    /// A stored focus is that of all claims, so it says nothing where some levels do not count.
    #[inline]
    pub fn focus(&self, claims: &Claims, document: u32) -> Focus {
        if self.levels == (Level::MIN, Level::MAX) { claims.focus(document) } else { Focus::UNKNOWN }
    }

    #[inline]
    pub fn tally(&mut self, rows: &[Row], signals: &mut Signals) -> Tally {
        loop {
            let mut tally = Tally::default();
            for row in rows {
                tally.add(self.potentials[row.concept() as usize], self.weights[row.class().0]);
            }
            if !tally.is_pending() {
                return tally;
            }
            self.fill(rows, signals);
        }
    }

    #[cold]
    fn fill(&mut self, rows: &[Row], signals: &mut Signals) {
        for (concept, class) in rows.iter().map(|row| (row.concept(), row.class())) {
            let potential = &mut self.potentials[concept as usize];
            if potential.is_pending() {
                *potential = self.scorer.packed_potential(&self.packed[concept as usize], None);
            }
            if self.weights[class.0].is_pending() {
                self.weights[class.0] = self.scorer.weights(class.weights(self.levels, signals));
            }
        }
    }
}
