//! The results of a search for a list in pages. A result is explained when it is shown.

use serde::{Deserialize, Serialize};

use super::candidate::SearchReport;
use crate::api::carried::Bytes;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Listing {
    /// Without results.
    pub report: SearchReport,
    /// The matches, best first, and then the further people.
    pub entries: Vec<Entry>,
    /// How many results the search had, matches or not.
    pub ranked: usize,
    /// `None` if the search had no leads.
    pub scoring: Option<Bytes>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// The pseudonym.
    pub view: String,
    #[serde(default)]
    pub is_further: bool,
    /// The result with its credentials, and no verdict.
    pub content: Bytes,
}

impl Listing {
    /// How many entries are matches.
    pub fn matches(&self) -> usize {
        self.entries.partition_point(|entry| !entry.is_further)
    }
}

/// What a node, or the hub that hosts it, knows of somebody's profile now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Presence {
    Held,
    /// What she published for everybody was withdrawn. She may still have a profile for employers.
    Ended,
    /// Its holder has asked for erasure.
    Erased,
    Unknown,
}

/// One for each pseudonym.
#[derive(Clone, Serialize, Deserialize)]
pub struct ListPresence {
    pub views: Vec<String>,
}
