//! Experiments with the product: the demo, simulations as files, and benchmarks of real nodes.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "`.ci/run docs` demands them of the re-exported items")]

#[macro_use(update)]
extern crate knackmesh_core;

use knackmesh_core::{
    api, client, clock, descriptors, files, home, hub_settings, network, node, socket, store, system,
};

// Modules are in order of dependency: a blank line is a layer, and code uses only layers above its own.
pub mod demo;

pub mod sim;

pub mod bench;
