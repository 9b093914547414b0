//! Workforce surveys.

pub(crate) mod survey;
