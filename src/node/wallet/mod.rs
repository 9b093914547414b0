//! The holder's credentials: import, storage and presentation.

pub mod api;
mod copies;
pub(crate) mod digests;
pub(crate) mod export;
pub(crate) mod import;
mod openid;
mod paper;
pub(crate) mod presentation;
pub(crate) mod signing;
mod status;
mod successors;
mod versions;
