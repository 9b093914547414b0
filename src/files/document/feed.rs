//! Job feeds: Indeed-style XML, RSS, Atom, schema.org `JobPosting`, and the public lists of Greenhouse, Lever and Personio.
//!
//! Jobs close when they leave their feed, so a feed is read whole or refused.

mod json;
#[cfg(test)]
mod tests;
mod xml;

use std::collections::BTreeSet;

use super::{DocumentError, decode, html, lines, posting};

const NO_FEED: DocumentError = DocumentError::Unsupported("not a job feed of a known format");
const DAMAGED: DocumentError = DocumentError::Damaged("damaged or incomplete");
/// A longer line in bold type is a sentence.
const HEADING_CHARS_MAX: usize = 80;

/// A job as its feed states it, without markup. What the feed does not state is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize)]
pub struct FeedEntry {
    pub id: String,
    pub title: String,
    pub employer: String,
    /// The name of the feed or its owner.
    pub publisher: String,
    /// It may be relative to the feed's URL, and of any scheme.
    pub link: String,
    /// The main one first.
    pub places: Vec<String>,
    /// `Remote` or `Hybrid`.
    pub mode: &'static str,
    pub pay: String,
    pub hours: String,
    pub closes: String,
    /// As [`super::Document::text`].
    pub description: String,
    /// The lines of the description that are headings.
    headings: BTreeSet<String>,
}

/// The jobs of a feed, which may have none.
pub fn read(bytes: &[u8]) -> Result<Vec<FeedEntry>, DocumentError> {
    let source = decode(bytes)?;
    let source = source.trim_start();
    let mut entries = match source.chars().next() {
        Some('{' | '[') => json::entries(source)?,
        Some('<') => match xml::entries(source) {
            Err(_) if html::is_page(source) => json::embedded(source)?,
            read => read?,
        },
        _ => return Err(NO_FEED),
    };
    for entry in &mut entries {
        let mut seen = BTreeSet::new();
        entry.places.retain(|place| !place.is_empty() && seen.insert(place.clone()));
        entry.description = lines::normalise(&entry.description);
    }
    Ok(entries)
}

impl FeedEntry {
    /// The description with `## ` before each heading, and a blank line between paragraphs.
    pub fn formatted(&self) -> String {
        let (mut text, mut is_in_list) = (String::new(), false);
        for line in self.description.lines().filter(|line| line.contains(char::is_alphanumeric)) {
            let is_item = line.starts_with("- ");
            text.push_str(if is_item && is_in_list { "\n" } else { "\n\n" });
            text.extend([if self.headings.contains(line) && !is_item { "## " } else { "" }, line]);
            is_in_list = is_item;
        }
        text.trim_start().to_owned()
    }

    fn note_headings(&mut self, markup: &str) {
        let texts = html::emphasised(&posting::unescaped(markup));
        let texts = texts.iter().map(|text| lines::normalise(text));
        self.headings
            .extend(texts.filter(|text| text.chars().count() <= HEADING_CHARS_MAX && !text.ends_with('.')));
    }
}

/// The mode that a field for it states.
fn mode(value: &str) -> &'static str {
    match value.trim().to_lowercase().as_str() {
        "remote" | "fully remote" | "fully" | "telecommute" | "true" => "Remote",
        "hybrid" | "hybrid remote" => "Hybrid",
        _ => "",
    }
}
