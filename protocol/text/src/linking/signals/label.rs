//! How much of the skill's preferred label stands in the text.

use super::Signal;

pub(super) static SIGNAL: Signal = Signal { name: "label", value: |c| c.found.preferred };
