//! The results of a search for a list in pages. A result is explained when it is shown.

use serde::{Deserialize, Serialize};

use super::{
    QueryOrder,
    candidate::{Candidate, SearchReport},
};
use crate::api::{carried::Bytes, hub::search::HubAnswers, jobs::Advert, method::methods};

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
    /// It was withdrawn, or its holder has asked for erasure.
    Ended,
    Unknown,
}

methods! {
    /// Runs a query, which becomes the last query. With an advert, those who match it come first.
    ListResults "search.list" { order: QueryOrder, hubs: Option<HubAnswers>, advert: Option<Advert> } -> Listing where Computer
        => |node, p, sender| node.list_results(p, sender);
    /// Has the results of the last query judged by this advert from now on.
    RememberAdvert "search.remember_advert" { advert: Advert } -> () where Computer => |home, p| home.remember_advert(&p.advert);
    /// One for each pseudonym.
    ListPresence "search.presence" { views: Vec<String> } -> Vec<Presence> where Computer => |node, p| node.presence(p).await;
    /// The pseudonyms that a query finds now, and whether some may be missing. No holder is asked, and the last query stays.
    ListLeads "search.leads" { order: QueryOrder, hubs: Option<HubAnswers> } -> (Vec<String>, bool) where Computer
        => |node, p, sender| node.list_leads(p, sender);
    /// Fetches the status lists that are due for these entries into the cache.
    RefreshResults "search.refresh_results" { entries: Vec<Entry> } -> bool where Computer, WithoutIndex
        => |node, p, sender| node.refresh_results(&p.entries, sender).await;
    /// The same for the shortlist.
    RefreshShortlist "search.refresh_shortlist" {} -> bool where Computer, WithoutIndex
        => |node, _, sender| node.refresh_shortlist(sender).await;
    /// Explains entries of a listing, without their score statements.
    ExplainResults "search.explain_results" { scoring: Bytes, entries: Vec<Entry> } -> Vec<Candidate> where Computer
        => |home, p| home.explain_entries(p);
}
