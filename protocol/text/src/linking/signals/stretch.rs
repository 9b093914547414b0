//! How near the nearest few words are to the skill in meaning: a sentence names several things.

use super::Signal;

pub(super) static SIGNAL: Signal = Signal {
    name: "stretch",
    value: |c| c.vectors.nearest(c.stretches, c.skill).map_or(0.0, |(_, cosine)| cosine),
};
