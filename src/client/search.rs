//! Searching for people, and the shortlist.

pub mod export;
mod place;
mod score;
mod shortlist;

use knackmesh_node::search::typed::TypedSearch;
pub use knackmesh_protocol::ranking::{Reason, ScoreLine};
use knackmesh_protocol::{
    inquiry::{OrText, Purpose},
    limits::SEARCH_PROFILES,
    place::{Hours, Within},
    query::{Reading, TermKind},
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
    api::{
        Error, QueryOrder,
        hub::search::Subject,
        search::{Beside, ListLeads, RunSearch},
    },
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
        let mut filters =
            Vec::from_iter((self.exact && !self.text.is_empty()).then(|| "match:exact".to_owned()));
        filters.extend(self.without.iter().map(|name| format!("without:\"{}\"", name.replace('"', " "))));
        filters.extend(self.near.map(Within::term).into_iter().chain(self.hours.map(Hours::term)));
        let Query {
            text: query, role, top, deadline_ms, purpose, retention_days, contact, fetch, notes, ..
        } = self;
        let beside = Beside { job: role, filters, ..Beside::default() };
        (QueryOrder { query, beside, top, deadline_ms, purpose, retention_days, contact, fetch }, notes)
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
        let profiles = order.top.max(SEARCH_PROFILES);
        let report = self.run_once(order.clone(), profiles).await?;
        let listed = Vec::from_iter(report.results.iter().map(|row| (row.view.as_str(), row.is_further)));
        match self.for_lost_matches(&order, profiles, &report, &listed).await? {
            Some(order) => self.run_once(order, profiles).await,
            None => Ok(report),
        }
    }

    async fn run_once(&self, order: QueryOrder, profiles: usize) -> Result<SearchReport, Error> {
        let hubs =
            self.client.hub().search(Subject::Query { order: order.clone(), profiles, first: None }).await?;
        self.client.call(RunSearch { order, hubs }).await
    }

    /// The order for the matches alone, if further people have taken places of matches in a full list. A list is cut by
    /// points, of which somebody with a related skill can have more than a match.
    pub(crate) async fn for_lost_matches(
        &self,
        order: &QueryOrder,
        profiles: usize,
        report: &SearchReport,
        listed: &[(&str, bool)],
    ) -> Result<Option<QueryOrder>, Error> {
        let is_ranked =
            |reading: &Reading| reading.terms().iter().any(|(term, _)| term.kind == TermKind::Job);
        let is_strict = order.beside.job.is_empty() && !report.reading.as_ref().is_none_or(is_ranked);
        if !is_strict || listed.len() < order.top || !listed.iter().any(|(_, is_further)| *is_further) {
            return Ok(None);
        }
        let mut order = order.clone();
        order.beside.only_matches = true;
        let hubs =
            self.client.hub().search(Subject::Query { order: order.clone(), profiles, first: None }).await?;
        let (mut matches, _) = self.client.call(ListLeads { order: order.clone(), hubs }).await?;
        matches.retain(|view| listed.iter().all(|(one, _)| one != view));
        matches.retain(|view| report.withheld.iter().all(|row| row.view != *view));
        Ok((!matches.is_empty()).then_some(order))
    }

    /// Says how a query is read, and asks nobody.
    ///
    /// # Errors
    /// When the query cannot be read.
    pub fn explain(&self, query: Query) -> Result<Explanation, Error> {
        let (order, notes) = query.into_order();
        let typed =
            TypedSearch::read(&order.query, &order.beside, &taxonomies::vocabulary(self.client.home()?))?;
        Ok(Explanation {
            query: typed.text,
            canonical: typed.query.to_string(),
            reading: typed.reading,
            understood: [typed.understood, notes].concat(),
        })
    }
}
