//! Level: each level above the one asked for adds a tenth. A licence has no levels, and a claim without one counts as level 3.

use super::{Context, Reason, Signal};
use crate::vocabulary::licence;

pub(super) static SIGNAL: Signal = Signal {
    name: "level",
    factor: |c| {
        if licence::is_exact(&c.standing.skill) {
            1000
        } else {
            1000 + 100 * u64::from(c.standing.counted_level().get().saturating_sub(c.asked.get()))
        }
    },
    reason: |c| reason(c).to_string(),
};

pub(super) fn reason(c: &Context<'_>) -> Reason {
    c.standing.level.map_or(Reason::NoLevel, |level| Reason::Level { level, asked: Some(c.asked) })
}
