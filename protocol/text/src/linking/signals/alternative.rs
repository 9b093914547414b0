//! Whether one of the skill's alternative labels stands there whole. Parts of them mislead.

use super::Signal;

pub(super) static SIGNAL: Signal = Signal { name: "alternative label", value: |c| c.found.alternative };
