//! The signals: each a file that turns one fact of a claim into a factor in thousandths, and an entry in [`ALL`].

mod level;
mod recency;
mod recognition;
mod tier;

pub(crate) use self::tier::factor as tier_factor;
use super::{Reason, Standing};
use crate::{skill::Level, summary::Month};

/// What a signal may look at.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// The claim as it counts.
    pub standing: &'a Standing,
    /// The least level that the query asks for.
    pub asked: Level,
    /// The month of the search.
    pub now: Month,
}

/// A factor and the words that explain it.
#[derive(Debug)]
pub struct Signal {
    /// The signal's name.
    pub name: &'static str,
    /// The factor, in thousandths.
    pub factor: fn(&Context<'_>) -> u64,
    /// Why, for the explanation.
    pub reason: fn(&Context<'_>) -> String,
}

impl Signal {
    /// `points` after this signal, rounded down.
    pub fn scale(&self, points: u64, context: &Context<'_>) -> u64 {
        points * (self.factor)(context) / 1000
    }
}

/// What the holder's word earns at the level asked for, in thousandths: see the signal `tier`.
pub const BARE_WORD: u64 = 250;

/// The same where an issuer is named and the holder decides who sees the proof.
pub const NAMED_WORD: u64 = 300;

/// Lists each signal's module once, for its `SIGNAL` and its typed `reason`.
macro_rules! signals {
    ($($module:ident),*) => {
        /// Every signal, in order of application.
        pub static ALL: &[&Signal] = &[$(&$module::SIGNAL),*];

        /// [`ALL`], each with its reason as data.
        pub(super) fn with_reasons() -> impl Iterator<Item = (&'static Signal, fn(&Context<'_>) -> Reason)> {
            [$((&$module::SIGNAL, $module::reason as fn(&Context<'_>) -> Reason)),*].into_iter()
        }
    };
}

signals!(level, tier, recency, recognition);

/// `points` after every signal.
pub fn apply(points: u64, context: &Context<'_>) -> u64 {
    ALL.iter().fold(points, |points, signal| signal.scale(points, context))
}
