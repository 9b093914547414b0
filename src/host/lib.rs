//! The machine that the program runs on: its platform and clock, the folder of a home, and its access to the web and to mail.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]

// Modules are in order of dependency: a blank line is a layer, and code uses only layers above its own.
pub mod simulation;

pub mod zone;

pub mod clock;
pub mod panics;
pub mod system;

pub mod backup;
pub mod descriptors;
pub mod fetch;

pub mod home;

pub mod app_files;
pub mod certificates;
pub mod model;
pub mod settings;
pub mod storage;
pub mod vault;

pub mod mail;
