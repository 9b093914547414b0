//! Workforce surveys, live staff maps, and the settled names of staff exports.

pub mod api;
mod counters;
pub(crate) mod following;
pub(crate) mod node;
pub(crate) mod settled;
pub(crate) mod staff_consents;
mod staff_counts;
pub(crate) mod staff_map;
pub(crate) mod survey;
pub mod tally;
