//! A claim's level, which only its holder or an issuer states.
//!
//! Specification: `spec/summary.md`, "Levels".

use super::Claim;
use crate::skill::{Level, Rating, SkillId, Tier};

impl Claim {
    /// The holder's word and nothing else. Only an occupation gets a [weight](Claim::weight).
    pub fn bare(skill: SkillId, rating: impl Into<Rating>) -> Self {
        let rating: Rating = rating.into();
        let (level, weight) = (rating.level(), rating.weight().filter(|weight| is_weight(&skill, *weight)));
        Claim { skill, level, weight, tier: Tier::Claimed, backing: None, proof: None }
    }

    /// What puts earlier or lesser work behind the main occupation: 1 or 2. It says nothing of mastery, and is not shown.
    pub fn weight(&self) -> Option<Level> {
        self.weight
    }

    /// The level that its holder or its issuer stated, if one did.
    pub fn level(&self) -> Option<Level> {
        self.level
    }

    /// Its level or its weight.
    pub fn rating(&self) -> Rating {
        Rating::new(self.level, self.weight)
    }

    /// The level with which it counts in a score. It is never shown.
    pub fn counted_level(&self) -> Level {
        self.rating().counted()
    }
}

pub(super) fn is_weight(skill: &SkillId, number: Level) -> bool {
    skill.is_occupation() && number < Level::UNSTATED
}

/// The level at which a claim of the level `claimed` is proven by a credential that has `stated`.
///
/// It never counts for more than either, so leaving a low level out gains nothing.
pub(crate) fn proven_level(claimed: Option<Level>, stated: Option<Level>) -> Option<Level> {
    match (claimed, stated) {
        (Some(claimed), Some(stated)) => Some(claimed.min(stated)),
        (None, stated) => stated.filter(|level| *level < Level::UNSTATED),
        (Some(claimed), None) => (claimed < Level::UNSTATED).then_some(Level::MIN),
    }
}
