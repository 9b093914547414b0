//! Experiments with the product: the demo, simulations as files, and benchmarks of real nodes.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]

use knackmesh_client as client;
use knackmesh_node::{
    api, clock, descriptors, files, home, hub_settings, language, markup, network, node, socket, store,
    system,
};

// Modules are in order of dependency: a blank line is a layer, and code uses only layers above its own.
pub mod demo;

pub mod sim;

pub mod bench;

#[doc(hidden)]
pub mod internals;
