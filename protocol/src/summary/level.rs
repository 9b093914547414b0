//! A claim's level, which only its holder or an issuer states.
//!
//! Specification: `spec/summary.md`, "Levels".

use super::Claim;
use crate::skill::Level;

impl Claim {
    /// The level that its holder or its issuer stated, if one did.
    pub fn level(&self) -> Option<Level> {
        self.level
    }

    /// The level with which it counts in a score. It is never shown.
    pub fn counted_level(&self) -> Level {
        Level::counted(self.level)
    }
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
