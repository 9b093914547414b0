//! Workforce surveys, live staff maps, and the settled names of staff exports.

pub mod api;
mod counters;
mod following;
pub(crate) mod node;
mod settled;
mod staff_consents;
mod staff_counts;
mod staff_map;
pub(crate) mod survey;
pub mod tally;
