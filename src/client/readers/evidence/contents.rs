//! What a file is by its content, where its name misleads: `.ts` is also a Qt translation, and `.v` also a Coq proof.

use std::borrow::Cow;

/// The interpreters of scripts without an ending, and the ending that they stand for.
const INTERPRETERS: [(&str, &str); 8] = [
    ("python", "py"),
    ("bash", "sh"),
    ("sh", "sh"),
    ("node", "js"),
    ("ruby", "rb"),
    ("perl", "pl"),
    ("php", "php"),
    ("Rscript", "R"),
];

/// A shared ending, how lines of one of its languages begin, and that language's ending. The first row with such a line
/// counts; a file that has none shows no language.
const SHARED: [(&str, &str, &str); 10] = [
    ("v", "Require |Theorem |Lemma |Inductive |fn |pub fn ", ""),
    ("v", "module |endmodule|`define |`include |`timescale ", "v"),
    ("m", "#import |@interface |@implementation |@import ", "mm"),
    ("m", ":- module|(* ", ""),
    ("m", "", "m"),
    ("pl", "use |my |sub |package |#!|print ", "pl"),
    ("sol", "pragma solidity|contract |library |interface |abstract contract ", "sol"),
    ("h", "@interface |@protocol ", "mm"),
    ("h", "class |namespace |template |template<", "hpp"),
    ("pm", "use |my |sub |package ", "pm"),
];
/// Endings of sources that may begin with markup.
const TEMPLATES: [&str; 5] = ["php", "vue", "svelte", "xml", "csproj"];

/// Whether only the content can tell that a file is a source.
pub fn is_unmarked(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    name.ends_with(".h") || !name.contains('.') && name.starts_with(char::is_lowercase)
}

/// The ending of a file's name; empty if it has none.
pub fn ending(path: &str) -> &str {
    path.rsplit('/').next().and_then(|name| name.rsplit_once('.')).map_or("", |(_, ending)| ending)
}

/// How the content of a file with this ending corrects it: `Some("")` if it is no source, `None` if it stands.
pub fn correction(ending: &str, text: &str) -> Option<&'static str> {
    let start = text.trim_start_matches(['\u{feff}', ' ', '\r', '\n']);
    let is_xml = ["<?xml", "<!DOCTYPE TS", "<TS "].iter().any(|mark| start.starts_with(mark));
    if text.contains('\0') || is_xml && !TEMPLATES.contains(&ending) {
        return Some("");
    }
    if ending.is_empty() {
        let mut words = start.strip_prefix("#!")?.lines().next()?.split([' ', '/']);
        let interpreter = |word: &str| {
            let name = word.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
            INTERPRETERS.iter().find(|(own, _)| *own == name).map(|(_, ending)| *ending)
        };
        return words.find_map(interpreter);
    }
    let mut rows = SHARED.iter().filter(|(shared, ..)| *shared == ending).peekable();
    rows.peek()?;
    let has = |starts: &str| {
        text.lines().any(|line| starts.split('|').any(|one| line.trim_start().starts_with(one)))
    };
    Some(rows.find(|(_, starts, _)| has(starts)).map_or("", |(.., own)| own)).filter(|own| *own != ending)
}

/// The path by which a policy judges a file.
pub fn judged_path<'p>(path: &'p str, correction: Option<&str>) -> Cow<'p, str> {
    correction.map_or(Cow::Borrowed(path), |own| Cow::Owned(format!("{path}.{own}")))
}
