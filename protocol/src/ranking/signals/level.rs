//! Level: each level above the one asked for adds a tenth. A licence has no levels.

use super::{Context, Signal};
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
    reason: |c: &Context<'_>| format!("level {}, asked {}", c.standing.level, c.asked),
};
