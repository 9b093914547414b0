//! Searches that hubs run for this home.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    hub::request::{Found, Search},
    id::NodeId,
    retrieval::Tag,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{QueryOrder, carried::Cbor, hub::OwnHubs};

/// A hub that was asked to search, and so has seen the query.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HubSearch {
    /// Its peer id.
    pub node: String,
    /// Its name, or else its domain.
    pub label: String,
    /// Whether it searches only its own members.
    pub members_only: bool,
    /// What came of it.
    pub outcome: HubOutcome,
    /// How many people matched there by their stated claims, by its own account.
    pub matched: usize,
}

/// What came of asking a hub to search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum HubOutcome {
    /// It reached everything that the query needs.
    Complete,
    /// It did not reach every shard, or its index may be behind the network.
    Partial,
    /// It returned only the best matches, and fewer than were asked for.
    Truncated,
    /// It speaks another version of the protocol.
    Outdated,
    /// A rate limit or the daily budget is used up.
    Busy,
    /// It does not admit this home.
    Refused,
    /// It did not answer in time.
    Unreachable,
}

impl HubOutcome {
    /// Its name in JSON.
    pub fn as_str(self) -> &'static str {
        match self {
            HubOutcome::Complete => "complete",
            HubOutcome::Partial => "partial",
            HubOutcome::Truncated => "truncated",
            HubOutcome::Outdated => "outdated",
            HubOutcome::Busy => "busy",
            HubOutcome::Refused => "refused",
            HubOutcome::Unreachable => "unreachable",
        }
    }
}

/// What the hubs answered before the node searches.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct HubAnswers {
    pub hubs: Vec<HubSearch>,
    /// The `Found` of each hub that searched.
    pub found: Vec<(NodeId, Cbor<Found>)>,
    /// How much of the deadline that took.
    pub waited_ms: u64,
}

/// What is searched for.
#[derive(Clone, Serialize, Deserialize)]
pub enum Subject {
    Query(QueryOrder),
    SavedJob(u64),
}

/// All that a client needs to have the home's hubs search.
#[derive(Serialize, Deserialize)]
pub struct PreparedSearch {
    pub hubs: OwnHubs,
    /// The peer ids to which the node has a connection.
    pub connected: Vec<String>,
    /// With the names in the query resolved.
    pub search: Cbor<Search>,
    /// What each hub has sent for a saved job, and need not send again.
    pub known: Vec<(NodeId, BTreeSet<Tag>)>,
}
