//! Recognition: an issuer that the seeker does not list earns three quarters; one that the seeker distrusts, a tenth:
//! less than the holder's bare word.

use super::{Context, Reason, Signal};
use crate::ranking::Recognition;

pub(super) static SIGNAL: Signal = Signal {
    name: "recognition",
    factor: |c| match recognition(c) {
        None | Some(Recognition::Listed) => 1000,
        Some(Recognition::Unlisted) => 750,
        Some(Recognition::Distrusted) => 100,
    },
    reason: |c| reason(c).to_string(),
};

pub(super) fn reason(c: &Context<'_>) -> Reason {
    Reason::Issuer { recognition: recognition(c).unwrap_or(Recognition::Listed) }
}

fn recognition(c: &Context<'_>) -> Option<Recognition> {
    c.standing.award.as_ref().map(|a| a.recognition)
}
