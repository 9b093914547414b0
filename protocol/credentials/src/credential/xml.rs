//! Bounds on XML that must hold before it is parsed.
//!
//! The parser reserves memory for every `<` and `=`, compares each attribute of a tag with all before it, and copies the
//! namespaces in scope to each element that declares one.

use std::collections::BTreeSet;

use crate::limits::{XML_DECLARATIONS_MAX, XML_MARKUP_MAX, XML_NAMES_MAX};

/// Whether `xml` can be parsed in bounded memory and linear time.
pub fn is_within_limits(xml: &str) -> bool {
    let prefixes = || xml.split("xmlns").skip(1).filter_map(|rest| rest.split('=').next());
    ['<', '='].iter().all(|mark| xml.matches(*mark).nth(XML_MARKUP_MAX).is_none())
        && prefixes().count() <= XML_DECLARATIONS_MAX
        && prefixes().collect::<BTreeSet<_>>().len() <= XML_NAMES_MAX
        && xml.split('<').all(|tag| tag.starts_with('!') || attributes(tag) <= XML_NAMES_MAX)
}

/// The number of quoted values before the end of a tag.
fn attributes(mut tag: &str) -> usize {
    let mut count = 0;
    while let Some((at, quote @ ("\"" | "'"))) = tag.match_indices(['"', '\'', '>']).next() {
        tag = tag[at + 1..].split_once(quote).map_or("", |(_, rest)| rest);
        count += 1;
    }
    count
}
