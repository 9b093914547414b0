//! Answers requests about one home: by itself when it is only open, and with the network when its node runs.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]

pub use knackmesh_files as files;
pub use knackmesh_host::{
    app_files, backup, certificates, clock, descriptors, fetch, home, mail, model, panics, settings,
    simulation, storage, system, vault,
};
#[cfg(not(target_os = "wasi"))]
pub use knackmesh_index as index;
pub use knackmesh_network as network;
pub use knackmesh_store as store;
pub use knackmesh_taxonomies as taxonomies;

// Modules are in order of dependency: a blank line is a layer, and code uses only layers above its own.
pub mod backoff;
#[cfg(target_os = "wasi")]
#[path = "no_index.rs"]
pub mod index;

pub mod language;
pub mod qr;
mod shared_index;

pub mod markup;

pub mod hub_settings;

pub mod wallet_settings;
#[doc(hidden)]
pub mod workspace_settings;

pub mod api;

pub mod batch;
pub mod openid;
pub mod verify;

pub mod former;

// Features and the runtime use each other. In a feature, only `node` may use the network, the index or the `Node`.
pub mod admin;
pub mod events;
pub mod hiring;
pub mod hub;
pub mod inquiry;
pub mod issuer;
pub mod jobs;
pub mod key_replacement;
pub mod lifetimes;
pub mod names;
pub mod openid4vp;
pub mod place;
pub mod privacy;
pub mod profiles;
pub mod publication;
pub mod runtime;
pub mod search;
pub mod share;
pub mod table;
pub mod team;
pub mod tlog;
pub mod trust;
pub mod wallet;
pub mod workforce;
pub mod workspace;

pub(crate) use self::runtime::open_home;
pub use self::{api::Error, runtime as node, runtime::socket};
