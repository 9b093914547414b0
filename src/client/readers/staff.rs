//! Staff exports of HR systems.

mod departments;
pub(crate) mod export;
pub(crate) mod headings;
pub(crate) mod layout;
pub mod naming;
pub(crate) mod scales;
