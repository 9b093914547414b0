//! Transparency logs: the home's own, and those that it witnesses or checks.

pub mod api;
pub(crate) mod node;
pub(crate) mod own;
pub(crate) mod split_view;
