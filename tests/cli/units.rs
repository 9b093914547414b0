//! The unit tests of `src/cli`, `src/client`, `src/http` and `src/lab`. They reach into them through their `internals`.

#![allow(clippy::unwrap_used)]

mod advert_markup;
mod cli;
mod client;
mod lab;
mod links;
mod metrics;
mod screens;
mod servers;
mod wording;

use std::{fs, path::Path};

/// The texts of the files below a folder, relative to the repository, that end so.
fn texts(folder: &str, ending: &str) -> Vec<String> {
    let (mut paths, mut found) = (vec![Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)], Vec::new());
    while let Some(path) = paths.pop() {
        paths.extend(fs::read_dir(&path).into_iter().flatten().map(|entry| entry.unwrap().path()));
        if path.extension().is_some_and(|found| found == ending) {
            found.push(fs::read_to_string(path).unwrap());
        }
    }
    found
}

#[test]
fn no_test_is_in_a_crate_that_runs_none() {
    for folder in ["src/cli", "src/client", "src/http", "src/lab"] {
        let is_test = |line: &str| line.contains("cfg(test)") || line.ends_with("test]");
        assert!(!texts(folder, "rs").concat().lines().any(is_test), "move the tests of {folder} here");
    }
}
