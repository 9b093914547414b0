//! Knackmesh's acting half: a node that stores, indexes, talks and obeys what
//! [`knackmesh_protocol`] decides.
//!
//! Modules stand in order of dependency; a blank line is a layer, and code uses only layers above its own.

pub mod backup;
mod clock;
pub mod descriptors;
pub mod files;
pub mod home;

pub mod taxonomies;

pub mod fetch;
pub mod index;
pub mod network;
pub mod settings;
pub mod store;

pub mod api;

pub mod batch;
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
