//! Level: each level above the one asked for adds a tenth. A licence has no levels.

use super::{Context, Reason, Signal};
use crate::vocabulary::licence;

pub(super) static SIGNAL: Signal = Signal {
    name: "level",
    factor: |c| {
        if licence::is_exact(&c.standing.skill) {
            1000
        } else {
            1000 + 100 * u64::from(c.standing.level.get().saturating_sub(c.asked.get()))
        }
    },
    reason: |c| reason(c).to_string(),
};

pub(super) fn reason(c: &Context<'_>) -> Reason {
    Reason::Level { level: c.standing.level, asked: Some(c.asked) }
}
