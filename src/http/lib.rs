//! What other programs reach over HTTP: one listener, one guard and one way to ask the home's node for all of them.
//!
//! Invariant: this is the only module that knows axum, axum-server and rcgen.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]
#![cfg_attr(
    target_os = "wasi",
    allow(dead_code, unused_imports, reason = "a browser has only the holder's screens")
)]

mod advert_markup;
mod job_reading;
mod keeper;
mod links;
pub mod page;
mod words;

#[cfg(not(target_os = "wasi"))]
pub mod check;
#[cfg(not(target_os = "wasi"))]
pub mod cosigner;
#[cfg(not(target_os = "wasi"))]
mod guard;
#[cfg(not(target_os = "wasi"))]
pub mod hub;
#[cfg(not(target_os = "wasi"))]
#[doc(hidden)]
pub mod internals;
#[cfg(not(target_os = "wasi"))]
mod listener;
#[cfg(not(target_os = "wasi"))]
#[doc(hidden)]
pub mod memory;
#[cfg(not(target_os = "wasi"))]
pub mod metrics;
#[cfg(not(target_os = "wasi"))]
mod public;
#[cfg(not(target_os = "wasi"))]
pub mod vc_api;
#[cfg(not(target_os = "wasi"))]
pub mod wallets;

// A browser serves nothing, and prints a portfolio.
#[cfg(target_os = "wasi")]
mod check {
    mod pages;
    pub use self::pages::portfolio_page;
}
#[cfg(target_os = "wasi")]
mod public {
    pub mod frame;
}

use knackmesh_client as client;
#[cfg(not(target_os = "wasi"))]
use knackmesh_lab::{demo, sim};
use knackmesh_node::{
    api, app_files, batch, certificates, clock, fetch, files, home, hub_settings, language, mail, markup,
    network, node, openid, qr, socket, system, taxonomies, verify, wallet_settings, workspace_settings,
};

pub use self::keeper::Keeper;
