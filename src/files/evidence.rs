//! Readers of recorded work: what a report, a source file or a manifest shows, and of which day.

pub mod contents;
pub mod dates;
pub mod generated;
mod imports;
mod manifests;
pub mod packages;
pub mod statements;
pub mod work;
