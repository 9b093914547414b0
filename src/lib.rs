//! Knackmesh's acting half: a node that stores, indexes, talks and obeys what
//! [`knackmesh_protocol`] decides.
//!
//! Modules stand in order of dependency; a blank line is a layer, and code uses only layers above its own.

pub mod backup;
pub mod descriptors;
pub mod files;
pub mod home;

pub mod taxonomies;

pub mod fetch;
pub mod index;
pub mod network;
pub mod settings;
pub mod store;

pub mod report;

pub mod control;

pub mod batch;
pub mod node;

pub mod growth;

mod awards;
pub mod diagnosis;
pub mod metrics;
pub mod shortlist;
pub mod webhook;

pub mod demo;

pub mod sim;

pub mod http;

pub mod bench;
mod compat;

pub mod cli;

#[allow(deprecated)]
pub use compat::vc_api;
