//! How much stands there of the phrase that job advertisements use for the skill, the best of several.

use super::Signal;

pub(super) static SIGNAL: Signal = Signal { name: "job words", value: |c| c.found.job_words };
