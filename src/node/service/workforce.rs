//! Workforce surveys, live staff maps, and the settled names of staff exports.

mod counters;
mod following;
mod settled;
mod staff_consents;
mod staff_counts;
mod staff_map;
pub(crate) mod survey;
pub mod tally;
