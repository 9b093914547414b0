//! A peer-to-peer talent network with verifiable credentials. [`Client`] is the entry: it does what the `knack` command does.
//!
//! ```
//! use knackmesh::client::{issuer::Badge, trust::Verify, wallet::File};
//!
//! # #[tokio::main]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! # let folder = tempfile::tempdir()?;
//! let school = knackmesh::Client::init(folder.path().join("school"))?;
//! let holder = "did:web:holder.example".parse()?;
//! let badge = school.issuer().issue(Badge::new(holder, "first aid", 3.try_into()?)).await?;
//!
//! let report = school.trust().verify(vec![File::new("badge.json", badge)], Verify::default()).await?;
//! assert!(report.is_verified());
//! # Ok(())
//! # }
//! ```
//!
//! | module | has |
//! |---|---|
//! | [`client`] | every workflow, a module for each feature |
//! | [`api`] | requests, reports and [`Error`]: plain data |
//! | [`node`] | the running node, which carries out what [`knackmesh_protocol`] decides |
//! | [`http`], [`cli`] | the web UI, the HTTP APIs and the command line |
//!
//! `docs/library.md` is the guide, and `docs/examples/` has whole programs.

// Modules are in order of dependency: a blank line is a layer, and code uses only layers above its own.
mod system;

pub mod backup;
mod clock;
pub mod descriptors;
pub mod files;
pub mod home;
pub mod mail;
mod qr;

mod certificates;
pub mod taxonomies;

pub mod fetch;
pub mod index;
pub mod network;
pub mod settings;
pub mod store;

pub mod hub_settings;

mod wallet_settings;

pub mod api;

pub mod batch;
mod openid;
mod socket;
pub mod verify;

mod service;

pub mod node;

pub mod client;

pub mod metrics;
pub mod webhook;

pub mod demo;

pub mod sim;

pub mod http;

pub mod bench;
mod compat;

pub mod cli;

#[allow(deprecated)]
pub use self::compat::{control, diagnosis, growth, report, shortlist, vc_api};
pub use self::{api::Error, client::Client};
