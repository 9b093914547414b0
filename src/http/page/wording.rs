//! Tests of the wording of all messages, and that every error has some.

#![allow(clippy::unwrap_used)]

use std::{fs, path::Path};

use super::words::Language;

/// The texts of the files below a folder, relative to this crate, that end so.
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
fn every_error_code_has_a_sentence_in_each_language() {
    let sources = texts("..", "rs");
    let codes = sources.iter().flat_map(|text| text.split("= Code::new(\"").skip(1));
    let names: Vec<String> =
        codes.map(|rest| format!("error-{}", rest.split('"').next().unwrap().replace('_', "-"))).collect();
    let is_missing = |name: &&String| Language::ALL.into_iter().any(|language| language.say(name) == **name);
    let missing: Vec<&String> = names.iter().filter(is_missing).collect();
    assert!(missing.is_empty() && names.len() > 40, "{missing:?}");
}

#[test]
fn no_message_names_a_command_or_a_flag() {
    let files = texts("page/words", "ftl");
    let lines = files.iter().flat_map(|text| text.lines()).filter(|line| !line.starts_with('#'));
    let found: Vec<&str> =
        lines.filter(|line| ["`", " --", "knack ", "^^^"].iter().any(|mark| line.contains(mark))).collect();
    assert!(found.is_empty() && files.len() > 20, "{found:#?}");
}
