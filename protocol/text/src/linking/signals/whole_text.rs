//! How near the text as a whole is to the skill in meaning.

use super::Signal;

pub(super) static SIGNAL: Signal =
    Signal { name: "whole text", value: |c| c.whole.map_or(0.0, |whole| c.vectors.cosine(whole, c.skill)) };
