//! Finds `Cargo.lock`, whose hash is in the manifests of results: beside this file in a package, else in the workspace.

use std::path::Path;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    // Relative to `sim/machine.rs`, which includes it.
    let lock = if Path::new("Cargo.lock").exists() { "../Cargo.lock" } else { "../../../Cargo.lock" };
    println!("cargo::rustc-env=KNACK_CARGO_LOCK={lock}");
}
