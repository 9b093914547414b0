//! An upper bound of a job's score that costs one SIMD multiplication a claim, so that an index scores few people exactly.
//!
//! Each term of the score multiplies something that depends on the job and the skill ([`Potential`]) by something that
//! depends on the claim alone ([`ClaimWeights`]). The bound is in floating point, with a margin; no score depends on it.

use std::array::from_fn;

use super::{
    JobClaim, JobScorer, PROOF, PROOF_PARTS, PROVEN_OCCUPATION_RAMP, PROVEN_SKILL_RAMP, STATED, TYPICAL,
    TYPICAL_RAMP, TYPICAL_SKILLS, Unproven, is_proven, work_parts,
};
use crate::{
    linking::Spread,
    ranking::{Concept, PackedConcept, SCALE},
    skill::{SkillId, Tier},
};

/// The lanes of the vectors: proof by skills, proof by an occupation, requirements with typical skills, and the cosine.
const SKILL_PROOF: usize = 0;
const WORK_PROOF: usize = 1;
const ADDITIVE: usize = 2;
const COSINE: usize = 3;
type Lanes = [f32; 4];

/// The most that a skill earns as a typical one, as a part of its potential as proof.
const TYPICAL_OF_PROOF: f32 = TYPICAL as f32 / (PROOF * TYPICAL_SKILLS as u64) as f32;

/// Far above what sums of 32 products lose to rounding.
pub(super) const MARGIN: f32 = 1.0001;

/// What a claim of one skill can earn for one job.
#[derive(Clone, Copy, Debug)]
#[repr(align(16))]
pub struct Potential(Lanes);

impl Potential {
    /// Marks a table's entry as not computed yet: see [`Tally::is_pending`].
    pub const PENDING: Potential = Potential([f32::NAN; 4]);

    /// At least either of the two.
    #[must_use]
    pub fn max(self, other: Potential) -> Potential {
        Potential(from_fn(|lane| greater(self.0[lane], other.0[lane])))
    }

    /// Whether it is [`Potential::PENDING`].
    #[inline]
    pub fn is_pending(self) -> bool {
        self.0[ADDITIVE].is_nan()
    }
}

/// How a claim enters a person's stated work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkRole {
    /// A skill of somebody who states an occupation.
    None,
    /// A skill of somebody who states none.
    Skill,
    /// An occupation.
    Occupation,
}

impl WorkRole {
    /// Every role, each at the index of its discriminant.
    pub const ALL: [WorkRole; 3] = [WorkRole::None, WorkRole::Skill, WorkRole::Occupation];

    /// The role of a claim, by whether it is an occupation and whether the person states any.
    pub const fn of(is_occupation: bool, has_occupation: bool) -> WorkRole {
        match (is_occupation, has_occupation) {
            (true, _) => WorkRole::Occupation,
            (false, true) => WorkRole::None,
            (false, false) => WorkRole::Skill,
        }
    }

    pub(super) fn weight(self, level: u8) -> u32 {
        match self {
            WorkRole::None => 0,
            WorkRole::Skill => 1,
            WorkRole::Occupation => 1 << level.min(5),
        }
    }
}

/// How much of a [`Potential`] a claim realises.
#[derive(Clone, Copy, Debug)]
#[repr(align(16))]
pub struct ClaimWeights(Lanes);

impl ClaimWeights {
    /// Marks a table's entry as not computed yet: see [`Tally::is_pending`].
    pub const PENDING: ClaimWeights = ClaimWeights([f32::NAN; 4]);

    /// The weights of a claim. `strength` is at least what the signals leave of [`SCALE`] points.
    pub fn new(level: u8, tier: Tier, strength: u64, role: WorkRole) -> ClaimWeights {
        let any = strength as f32 / SCALE as f32;
        let proven = if is_proven(tier, strength) { any } else { 0.0 };
        ClaimWeights([proven, proven, any, role.weight(level) as f32])
    }

    /// Whether it is [`ClaimWeights::PENDING`].
    #[inline]
    pub fn is_pending(self) -> bool {
        self.0[ADDITIVE].is_nan()
    }

    /// The claim's strength, as a factor.
    #[inline]
    pub fn strength(self) -> f32 {
        self.0[ADDITIVE]
    }

    pub(super) fn proven_strength(self) -> f32 {
        self.0[SKILL_PROOF]
    }

    pub(super) fn work_weight(self) -> f32 {
        self.0[COSINE]
    }
}

/// The sum and the three greatest of what a person's claims can earn.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    sum: Lanes,
    best: [Lanes; PROOF_PARTS.len()],
}

impl Tally {
    /// Takes a claim into account, without a branch.
    #[inline]
    pub fn add(&mut self, potential: Potential, weights: ClaimWeights) {
        let mut earned: Lanes = from_fn(|lane| potential.0[lane] * weights.0[lane]);
        self.sum = from_fn(|lane| self.sum[lane] + earned[lane]);
        for best in &mut self.best {
            let (held, new) = (*best, earned);
            *best = from_fn(|lane| greater(held[lane], new[lane]));
            earned = from_fn(|lane| lesser(held[lane], new[lane]));
        }
    }

    /// Whether something pending was added, so that it has to be counted again.
    #[inline]
    pub fn is_pending(&self) -> bool {
        self.sum[ADDITIVE].is_nan()
    }
}

/// How far up a ramp a cosine is, from 0 to 1.
pub(super) fn ramp(cosine: i32, (from, to): (i32, i32)) -> f32 {
    (cosine.clamp(from, to) - from) as f32 / (to - from) as f32
}

// Unlike `f32::max` and `f32::min`, these are one instruction each.
#[inline]
fn greater(a: f32, b: f32) -> f32 {
    if a > b { a } else { b }
}

#[inline]
fn lesser(a: f32, b: f32) -> f32 {
    if a < b { a } else { b }
}

/// How closely the parts of a person's stated work agree. It is the same for every job, so an index stores it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Focus(u32);

impl Focus {
    /// Allows any cosine: for a person of whose claims only some count.
    pub const UNKNOWN: Focus = Focus(Focus::ROUNDING_MAX);
    /// The low byte holds the rounding in units of four thousandths, the rest the gain in units of 2^-16.
    const ROUNDING_MAX: u32 = 0xff;
    const ROUNDING_UNIT: u32 = 4;
    const GAIN_ONE: f64 = 65_536.0;

    /// The focus of a person with these claims and levels.
    pub fn of<'c>(claims: impl Iterator<Item = (&'c Concept, u8)> + Clone) -> Focus {
        let Spread { gain, rounding } = Spread::of(work_parts(claims));
        let gain = (gain * Focus::GAIN_ONE).ceil() as u32;
        let packed = gain.checked_mul(Focus::ROUNDING_MAX + 1);
        packed.map_or(Focus::UNKNOWN, |gain| Focus(gain + rounding.div_ceil(Focus::ROUNDING_UNIT)))
    }

    /// Its stored form.
    pub const fn to_bits(self) -> u32 {
        self.0
    }

    /// The reverse of [`Focus::to_bits`].
    pub const fn from_bits(bits: u32) -> Focus {
        Focus(bits)
    }

    /// The greatest cosine of the stated work, in thousandths.
    #[inline]
    fn cosine(self, tally: &Tally) -> f32 {
        lesser(self.gain() * greater(tally.sum[COSINE], 0.0) + self.rounding(), 1000.0)
    }

    #[inline]
    pub(super) fn gain(self) -> f32 {
        (self.0 >> 8) as f32 / Focus::GAIN_ONE as f32
    }

    /// In thousandths.
    #[inline]
    pub(super) fn rounding(self) -> f32 {
        ((self.0 & Focus::ROUNDING_MAX) * Focus::ROUNDING_UNIT) as f32
    }
}

impl JobScorer {
    /// What a claim of `concept` can earn. Its id can be left out unless it is among [`JobScorer::asked`].
    pub fn potential(&self, concept: &Concept, id: Option<&SkillId>) -> Potential {
        self.packed_potential(&concept.packed(), id)
    }

    /// The same from a table.
    pub fn packed_potential(&self, concept: &PackedConcept, id: Option<&SkillId>) -> Potential {
        let cosine = self.work.cosine_packed(&concept.embedding);
        let ramp = |between| ramp(cosine, between);
        let proof = (self.rest * PROOF / 1000) as f32;
        let mut lanes = [0.0; 4];
        match concept.names_work {
            true => lanes[WORK_PROOF] = proof * ramp(PROVEN_OCCUPATION_RAMP),
            false => lanes[SKILL_PROOF] = proof * ramp(PROVEN_SKILL_RAMP),
        }
        // Where only proven skills are typical, `ceiling` bounds that by their proof of the work.
        let is_apart = concept.is_occupation || self.unproven == Unproven::Flat && !concept.names_work;
        let each = if is_apart { 0 } else { self.rest * TYPICAL / 1000 / TYPICAL_SKILLS as u64 };
        lanes[ADDITIVE] =
            id.map_or(0, |id| self.required_points(id)) as f32 + each as f32 * ramp(TYPICAL_RAMP);
        lanes[COSINE] = Spread::part(cosine) as f32;
        Potential(lanes)
    }

    /// The weights of a claim in this job, where a bare word may count less.
    pub fn weights(&self, mut weights: ClaimWeights) -> ClaimWeights {
        if weights.proven_strength() == 0.0 {
            weights.0[ADDITIVE] = match self.unproven {
                Unproven::Scaled(kept) => weights.strength() * (kept as f32 / 1000.0),
                Unproven::Flat => lesser(STATED as f32 / SCALE as f32, weights.strength()),
            };
        }
        weights
    }

    /// The most that a claim of `id` at full strength earns in the requirements.
    pub fn required_points(&self, id: &SkillId) -> u64 {
        let meetings = self.meeting.get(id).into_iter().flatten();
        meetings.map(|met| self.requirements[met.requirement] * met.factor / 1000).sum()
    }

    /// At least the [`JobScorer::points`] of the person whose claims were tallied.
    #[inline]
    pub fn ceiling(&self, tally: &Tally, focus: Focus) -> f32 {
        let parts = tally.best.iter().zip(PROOF_PARTS);
        let by_skills: f32 = parts.map(|(best, part)| best[SKILL_PROOF] * (part as f32 / 1000.0)).sum();
        let proof = greater(by_skills, tally.best[0][WORK_PROOF]);
        let typical = match self.unproven {
            Unproven::Flat => tally.sum[SKILL_PROOF] * TYPICAL_OF_PROOF + TYPICAL_SKILLS as f32,
            Unproven::Scaled(_) => 0.0,
        };
        (proof + typical + tally.sum[ADDITIVE] + self.stated_ceiling(tally, focus)) * MARGIN
    }

    /// A closer bound for the same person: exact but for the stated work.
    pub fn closer_ceiling(&self, claims: &[JobClaim<'_>], tally: &Tally, focus: Focus) -> u64 {
        self.points_by_claim(claims) + (self.stated_ceiling(tally, focus) * MARGIN) as u64
    }

    #[inline]
    fn stated_ceiling(&self, tally: &Tally, focus: Focus) -> f32 {
        self.stated_share as u32 as f32 * 0.001 * focus.cosine(tally)
    }
}
