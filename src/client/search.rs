//! Searching for people, and the shortlist.

pub mod export;
mod place;
mod score;
mod shortlist;

pub use knackmesh_protocol::ranking::{Reason, ScoreLine};
use knackmesh_protocol::{
    inquiry::{OrText, Purpose},
    limits::SEARCH_PROFILES,
    place::{Hours, Within},
};

pub use self::place::{AreaAndHours, Place};
use super::Client;
pub use crate::api::search::{
    candidate::{Candidate, Distance, SearchReport},
    cards::{CardRow, HubCards},
    explanation::{Explanation, ScoreReport, WhyReport},
    feedback::{Feedback, FeedbackReport, Resorted, Thumb},
};
use crate::{
    api::{Error, QueryOrder, hub::search::Subject, search::RunSearch},
    node::read_query,
    taxonomies,
};

/// Searching for people, and the shortlist.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example(client: knackmesh::Client) -> Result<(), knackmesh::api::Error> {
/// use knackmesh::client::search::Query;
///
/// for candidate in client.search().search(Query::new("rust>=3 region:DE")).await?.results {
///     println!("{}. {}, verified: {}, hours: {:?}", candidate.rank, candidate.holder, candidate.verified, candidate.hours);
/// }
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Search<'a> {
    pub(super) client: &'a Client,
}

/// A query, with the data-use terms that candidates read.
#[derive(Clone, Debug)]
pub struct Query {
    /// The text, in the query language.
    pub text: String,
    /// Leave out related skills and similar occupations.
    pub exact: bool,
    /// Occupations, skills and words to strike out of how a job title is read.
    pub without: Vec<String>,
    /// Only people whose published area is near a town.
    pub near: Option<Within>,
    /// Leave out people who want only the other kind of hours.
    pub hours: Option<Hours>,
    /// At most so many results.
    pub top: usize,
    /// The longest the query may take.
    pub deadline_ms: u64,
    /// For what presentations are requested.
    pub purpose: OrText<Purpose>,
    /// For how many days presentations are kept.
    pub retention_days: u32,
    /// Where holders reach the searcher about their data.
    pub contact: String,
    /// Fetch missing status lists and keys. Their servers learn that somebody verifies.
    pub fetch: bool,
    /// The query for a job advert or a role, which `text` narrows.
    #[doc(hidden)]
    pub role: String,
    /// How that advert was read.
    #[doc(hidden)]
    pub notes: Vec<String>,
}

impl Query {
    #[doc(hidden)]
    pub const TOP: usize = 10;
    #[doc(hidden)]
    pub const DEADLINE_MS: u64 = 5_000;
    #[doc(hidden)]
    pub const PURPOSE: OrText<Purpose> = OrText::Value(Purpose::Recruitment);
    #[doc(hidden)]
    pub const RETENTION_DAYS: u32 = crate::api::InviteOrder::RETENTION_DAYS;

    /// A query with the defaults of `knack query`: ten results within five seconds, kept for 30 days for recruitment.
    pub fn new(text: impl Into<String>) -> Query {
        Query {
            text: text.into(),
            exact: false,
            without: Vec::new(),
            near: None,
            hours: None,
            top: Query::TOP,
            deadline_ms: Query::DEADLINE_MS,
            purpose: Query::PURPOSE,
            retention_days: Query::RETENTION_DAYS,
            contact: String::new(),
            fetch: false,
            role: String::new(),
            notes: Vec::new(),
        }
    }

    /// The node's order, and the notes on how the advert was read.
    pub(super) fn into_order(self) -> (QueryOrder, Vec<String>) {
        let query = self.full_text();
        let Query { top, deadline_ms, purpose, retention_days, contact, fetch, notes, .. } = self;
        (QueryOrder { query, top, deadline_ms, purpose, retention_days, contact, fetch }, notes)
    }

    /// The role, the text and the options, as one query.
    fn full_text(&self) -> String {
        let Query { text, role, .. } = self;
        let is_combined = !role.is_empty() || self.near.is_some() || self.hours.is_some();
        let narrowing = if is_combined && text.contains(" OR ") { format!("({text})") } else { text.clone() };
        let mut parts = vec![role.clone(), narrowing];
        parts.extend((self.exact && !text.is_empty()).then(|| "match:exact".to_owned()));
        parts.extend(self.without.iter().map(|name| format!("without:\"{}\"", name.replace('"', " "))));
        parts.extend(self.near.map(Within::term).into_iter().chain(self.hours.map(Hours::term)));
        parts.retain(|part| !part.is_empty());
        parts.join(" ")
    }
}

#[knackmesh_macros::boxed]
impl Search<'_> {
    /// Asks the own index and the network for people, and verifies what they present. The home's hubs search for it where
    /// its node cannot, and see the query.
    ///
    /// # Errors
    /// When the query cannot be read, or a setting is out of bounds. Reaching no other node is not an error: see the report's coverage.
    pub async fn search(&self, query: Query) -> Result<SearchReport, Error> {
        let (order, notes) = query.into_order();
        let mut report = self.run(order).await?;
        report.understood.extend(notes);
        Ok(report)
    }

    /// Runs a query with every setting given.
    #[doc(hidden)]
    pub async fn run(&self, order: QueryOrder) -> Result<SearchReport, Error> {
        let subject =
            Subject::Query { order: order.clone(), profiles: order.top.max(SEARCH_PROFILES), first: None };
        let hubs = self.client.hub().search(subject).await?;
        self.client.call(RunSearch { order, hubs }).await
    }

    /// Says how a query is read, and asks nobody.
    ///
    /// # Errors
    /// When the query cannot be read.
    pub fn explain(&self, query: Query) -> Result<Explanation, Error> {
        let text = query.full_text();
        let parsed = read_query(&text, &taxonomies::vocabulary(self.client.home()?))?;
        Ok(Explanation {
            query: text,
            canonical: parsed.query.to_string(),
            understood: [parsed.reading.notes(), query.notes].concat(),
        })
    }
}
