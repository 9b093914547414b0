//! Homes, the node and [`Client`]: everything below the front ends.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "`.ci/run docs` demands them of the re-exported items")]

pub use knackmesh_files as files;
pub use knackmesh_host::{
    app_files, backup, certificates, clock, descriptors, fetch, home, mail, model, panics, settings, system,
    vault,
};
#[cfg(not(target_os = "wasi"))]
pub use knackmesh_index as index;
pub use knackmesh_network as network;
pub use knackmesh_store as store;
pub use knackmesh_taxonomies as taxonomies;

// Modules are in order of dependency: a blank line is a layer, and code uses only layers above its own.
#[cfg(target_os = "wasi")]
#[path = "no_index.rs"]
pub mod index;
mod update;

pub mod qr;

pub mod hub_settings;

pub mod wallet_settings;

pub mod api;

pub mod batch;
pub mod openid;
pub mod socket;
pub mod verify;

pub mod compat;

mod service;

pub mod node;

pub mod client;

pub mod readers;
pub mod webhook;

pub use self::{api::Error, client::Client};
