//! The holder's credentials: import, storage and presentation.

pub mod api;
pub(crate) mod copies;
pub(crate) mod digests;
pub(crate) mod export;
pub(crate) mod import;
pub(crate) mod node;
pub(crate) mod openid;
pub(crate) mod paper;
pub(crate) mod presentation;
pub(crate) mod signing;
pub(crate) mod status;
mod successors;
pub(crate) mod versions;
