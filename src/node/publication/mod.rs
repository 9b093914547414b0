//! Drafting a summary, and the record of consent.

pub mod api;
pub(crate) mod certified;
pub(crate) mod consent;
pub(crate) mod consent_record;
pub(crate) mod draft;
pub(crate) mod exposure;
pub(crate) mod hiding;
pub(crate) mod node;
pub(crate) mod offers;
pub(crate) mod proofs;
pub(crate) mod renewal;
pub(crate) mod revision;
pub(crate) mod state;
mod unrecorded;
pub(crate) mod validity;
pub(crate) mod visibility;
mod word_list;
pub mod words;
