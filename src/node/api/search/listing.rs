//! The results of a search for a list in pages. A result is explained when it is shown.

use serde::{Deserialize, Serialize};

use super::{
    QueryOrder,
    candidate::{Candidate, SearchReport},
};
use crate::api::{
    hub::{exchange::Encoded, search::HubAnswers},
    jobs::Advert,
    method::methods,
};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Listing {
    /// Without results.
    pub report: SearchReport,
    /// The matches, best first, and then the further people.
    pub entries: Vec<Entry>,
    /// How many results the search had, matches or not.
    pub ranked: usize,
    /// `None` if the search had no leads.
    pub scoring: Option<Encoded>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// The pseudonym.
    pub view: String,
    #[serde(default)]
    pub is_further: bool,
    pub content: EntryContent,
}

impl Listing {
    /// How many entries are matches.
    pub fn matches(&self) -> usize {
        self.entries.partition_point(|entry| !entry.is_further)
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum EntryContent {
    /// Of somebody who presented credentials.
    Explained(Box<Candidate>),
    Unexplained(Encoded),
}

methods! {
    /// Runs a query, which becomes the last query. With an advert, those who match it come first.
    ListResults "search.list" { order: QueryOrder, hubs: Option<HubAnswers>, advert: Option<Advert> } -> Listing where Computer
        => |node, p, sender| node.list_results(p, sender);
    /// Has the results of the last query judged by this advert from now on.
    RememberAdvert "search.remember_advert" { advert: Advert } -> () where Computer => |home, p| home.remember_advert(&p.advert);
    /// Explains entries of a listing, without their score statements.
    ExplainResults "search.explain_results" { scoring: Encoded, entries: Vec<Entry> } -> Vec<Candidate> where Computer
        => |home, p| home.explain_entries(p);
}
