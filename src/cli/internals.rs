//! What the unit tests in `tests/cli/units/` reach. A test program of its own would compile this crate a second time.

pub use crate::{
    commands::{Entry, entries},
    groups::{Invocation, grouped},
    log_filter::translated,
    node::serve::of_this_machine,
    sim::fault,
    terminal::Terminal,
    warnings::warning_log,
};
