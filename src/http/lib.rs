//! What other programs reach over HTTP: one listener, one guard and one way to ask the home's node for all of them.
//!
//! Invariant: this is the only module that knows axum, axum-server, maud, fluent and rcgen.

pub mod cosigner;
mod guard;
pub(crate) mod hub;
mod keeper;
mod listener;
pub mod page;
mod public;
pub mod vc_api;
pub(crate) mod wallets;

pub use self::keeper::Keeper;
