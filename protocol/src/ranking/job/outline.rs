//! A rougher bound than that of `ceiling`, which needs neither a person's skills nor their cosines.
//!
//! It takes every skill of a person for typical of the job ([`Outline`]), and looks only at their occupations and licences
//! ([`Hint`]). With [`JobScorer::required_points`] added, that rules out most people who match by one common skill.

use super::{
    ClaimWeights, Focus, JobScorer, PROOF, PROOF_PARTS, PROVEN_OCCUPATION_RAMP, TYPICAL, TYPICAL_SKILLS,
    Unproven, WorkRole,
    ceiling::{MARGIN, ramp},
};
use crate::{
    limits::CLAIMS_MAX,
    linking::Spread,
    ranking::{Concept, PackedConcept, SCALE},
    skill::SkillId,
    vocabulary::licence,
};

/// Points in one unit of a hint.
const UNIT: u64 = 512;
const _: () = assert!(CLAIMS_MAX as u64 * SCALE.div_ceil(UNIT) <= u16::MAX as u64);

/// What a person can earn for any job.
#[derive(Clone, Copy, Debug, Default)]
pub struct Outline {
    /// The part of a job's points, less its requirements, that their skills earn.
    base: f32,
    /// The cosine of their stated work without any hint, as a factor.
    stated: f32,
    strongest: f32,
    /// What each thousandth of an occupation's cosine adds to that.
    gain: f32,
    has_proof: bool,
}

impl Outline {
    /// The outline of a person with these claims, weighed for a job that asks for the lowest level.
    pub fn of(claims: &[(ClaimWeights, WorkRole)], focus: Focus) -> Outline {
        let mut proven = [0.0_f32; PROOF_PARTS.len()];
        let (mut strongest, mut typical, mut heaviest) = (0.0_f32, 0.0, 0.0_f32);
        for (weights, role) in claims {
            strongest = strongest.max(weights.strength());
            if *role == WorkRole::Occupation {
                heaviest = heaviest.max(weights.work_weight());
                continue;
            }
            typical += weights.strength();
            let mut rest = weights.proven_strength();
            for best in &mut proven {
                (*best, rest) = (best.max(rest), best.min(rest));
            }
        }
        let proof: f32 = proven.iter().zip(PROOF_PARTS).map(|(best, part)| best * part as f32 / 1000.0).sum();
        let typical = (typical / TYPICAL_SKILLS as f32).min(strongest);
        let stated = if heaviest > 0.0 { focus.rounding() / 1000.0 } else { 1.0 };
        Outline {
            base: (proof * PROOF as f32 + typical * TYPICAL as f32) / 1000.0,
            stated,
            strongest,
            has_proof: claims.iter().any(|(weights, _)| weights.proven_strength() > 0.0),
            gain: focus.gain() * heaviest / 1000.0,
        }
    }

    /// The strength of the strongest claim, as a factor.
    #[inline]
    pub fn strongest(self) -> f32 {
        self.strongest
    }

    /// The same person for a job in which only some levels count, so that their focus is unknown.
    #[inline]
    #[must_use]
    pub fn unfocused(self) -> Outline {
        Outline { stated: 1.0, gain: 0.0, ..self }
    }
}

/// What claims add to an [`Outline`] for one job: points for proof in the low half, the cosines of occupations in the high half.
#[derive(Clone, Copy, Debug, Default)]
pub struct Hint(u32);

impl Hint {
    /// Whether a claim of `id` can have a hint.
    pub fn is_given_by(id: &SkillId) -> bool {
        id.is_occupation() || licence::get(id).is_some()
    }

    /// The hint of both claims, of which a summary has at most [`CLAIMS_MAX`].
    #[inline]
    #[must_use]
    pub fn and(self, other: Hint) -> Hint {
        Hint(self.0.wrapping_add(other.0))
    }
}

impl JobScorer {
    /// The hint of a claim of `concept`.
    pub fn hint(&self, concept: &Concept) -> Hint {
        self.packed_hint(&concept.packed())
    }

    /// The same from a table.
    pub fn packed_hint(&self, concept: &PackedConcept) -> Hint {
        if !concept.names_work {
            return Hint::default();
        }
        let cosine = self.work.cosine_packed(&concept.embedding);
        let proof = (self.rest * PROOF / 1000) as f32 * ramp(cosine, PROVEN_OCCUPATION_RAMP);
        let part = if concept.is_occupation { Spread::part(cosine).max(0).unsigned_abs() } else { 0 };
        Hint(part << 16 | (proof.ceil() as u64).min(SCALE).div_ceil(UNIT) as u32)
    }

    /// At least what a person earns apart from the requirements and the words, given the hints of all their claims together.
    #[inline]
    pub fn rough_ceiling(&self, outline: Outline, hints: Hint) -> f32 {
        let (points, cosines) = ((hints.0 & 0xffff) as f32 * UNIT as f32, (hints.0 >> 16) as f32);
        let kept = match self.unproven {
            _ if outline.has_proof => 1.0,
            Unproven::Scaled(kept) => kept as f32 / 1000.0,
            Unproven::Flat => 0.0,
        };
        let stated = self.stated_share as u32 as f32 * (outline.stated + outline.gain * cosines).min(1.0);
        ((self.rest as u32 as f32 * outline.base + outline.strongest * points) * kept + stated) * MARGIN
    }
}
