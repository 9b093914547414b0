//! Tier: how much of the share a claim earns by how well it is backed. The holder's word earns a quarter: at its
//! highest level, 350 thousandths (420 where an issuer is named), it stays below what an issuer's proof of the level asked for earns at any age, 500.

use super::{BARE_WORD, Context, NAMED_WORD, Reason, Signal};
use crate::skill::Tier;

pub(super) static SIGNAL: Signal = Signal {
    name: "tier",
    factor: |c| if c.standing.named { NAMED_WORD } else { factor(c.standing.tier) },
    reason: |c| reason(c).to_string(),
};

pub(super) fn reason(c: &Context<'_>) -> Reason {
    match c.standing.tier {
        Tier::Claimed if c.standing.named => Reason::IssuerNamed,
        Tier::Claimed => Reason::Claimed,
        tier => Reason::Proven { tier },
    }
}

/// What a claim of this tier earns, in thousandths.
pub(crate) const fn factor(tier: Tier) -> u64 {
    match tier {
        Tier::Claimed => BARE_WORD,
        Tier::Evidence => 400,
        Tier::Peer => 600,
        Tier::Issuer => 1000,
        Tier::Accredited => 1200,
    }
}
