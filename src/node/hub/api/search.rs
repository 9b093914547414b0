//! Searches that hubs run for this home.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    hub::request::{Found, Search},
    id::NodeId,
    key::PublicKey,
    retrieval::Tag,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{QueryOrder, carried::Cbor, hub::OwnHubs, rfc3339, schemas};

/// A hub that was asked to search, and so has seen the query.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HubSearch {
    /// Its peer id.
    pub node: String,
    /// Its name, or else its domain.
    pub label: String,
    /// Whether it was asked only for its own members' profiles, and not to search the open network.
    pub members_only: bool,
    /// What came of it.
    pub outcome: HubOutcome,
    /// How many people matched there by their stated claims, by its own account.
    pub matched: usize,
    /// What came of asking for its members' profiles. Only an employer asks, and the hub then sees its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub profiles: Option<HubOutcome>,
    /// When the limit ends that has withheld profiles.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub limit_until: Option<Timestamp>,
}

impl HubSearch {
    /// A hub that was asked to search the open network.
    #[doc(hidden)]
    pub fn of_network(node: String, label: String, outcome: HubOutcome, matched: usize) -> Self {
        HubSearch { node, label, members_only: false, outcome, matched, profiles: None, limit_until: None }
    }

    /// Whether it was asked for its members' profiles, and some may be missing.
    pub fn lacks_profiles(&self) -> bool {
        self.profiles.is_some_and(|outcome| outcome != HubOutcome::Complete)
    }

    /// Of the hubs that were asked for profiles: how many were searched whole, and how many there are.
    pub fn searched(hubs: &[HubSearch]) -> (usize, usize) {
        let asked = hubs.iter().filter(|hub| hub.profiles.is_some());
        (asked.clone().filter(|hub| !hub.lacks_profiles()).count(), asked.count())
    }

    /// Whether a hub has refused its profiles, and none has let the searcher read.
    pub fn are_refusing(hubs: &[HubSearch]) -> bool {
        let mut outcomes = hubs.iter().filter_map(|hub| hub.profiles);
        !outcomes.clone().any(HubOutcome::is_of_reader)
            && outcomes.any(|outcome| outcome == HubOutcome::Refused)
    }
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
    /// It has withheld profiles, since this employer has read as many as it may for now.
    Limited,
    /// It does not admit this home, or does not let it read.
    Refused,
    /// It did not answer in time.
    Unreachable,
}

impl HubOutcome {
    /// Whether a hub that answers so about its profiles lets the searcher read.
    #[doc(hidden)]
    pub fn is_of_reader(self) -> bool {
        matches!(
            self,
            HubOutcome::Complete | HubOutcome::Partial | HubOutcome::Truncated | HubOutcome::Limited
        )
    }

    /// Its name in JSON.
    pub fn as_str(self) -> &'static str {
        match self {
            HubOutcome::Complete => "complete",
            HubOutcome::Partial => "partial",
            HubOutcome::Truncated => "truncated",
            HubOutcome::Outdated => "outdated",
            HubOutcome::Busy => "busy",
            HubOutcome::Limited => "limited",
            HubOutcome::Refused => "refused",
            HubOutcome::Unreachable => "unreachable",
        }
    }
}

/// What the hubs answered before the node searches.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct HubAnswers {
    pub hubs: Vec<HubSearch>,
    /// The `Found` of each hub that searched the open network.
    pub found: Vec<(NodeId, Cbor<Found>)>,
    /// The profiles for employers, each from the hub that it names.
    pub profiles: Vec<Cbor<Signed<Summary>>>,
    /// Whether hubs would deliver more of them.
    pub has_more: bool,
    /// How many more match there.
    pub unread: usize,
    /// The partners that a saved job has not asked this time.
    pub skipped: Vec<String>,
    /// How much of the deadline that took.
    pub waited_ms: u64,
}

/// What is searched for.
#[derive(Clone, Serialize, Deserialize)]
pub enum Subject {
    Query {
        order: QueryOrder,
        /// How many profiles for employers are fetched.
        profiles: usize,
        /// A query for people who come first, although their score may be low.
        first: Option<String>,
    },
    /// Partners are asked hourly, or `at_once`.
    SavedJob { number: u64, at_once: bool },
}

/// Members' profiles that a home holds, and of whose end only their hubs can tell it.
pub type Held = BTreeMap<PublicKey, Holding>;

/// What a home knows of one of those.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Holding {
    /// `None` for a shortlist entry of an earlier release.
    pub hub: Option<NodeId>,
    /// That of the lease; `None` if it must be fetched.
    pub tag: Option<Tag>,
}

impl Holding {
    pub fn of(lease: &Signed<Summary>) -> Holding {
        Holding { hub: Some(lease.body().reach().node().clone()), tag: Some(Tag::of(&lease.id())) }
    }
}

/// A hub that one of the employer's hubs follows.
#[derive(Clone, Serialize, Deserialize)]
pub struct PartnerHub {
    pub node: NodeId,
    pub label: String,
    pub via: NodeId,
}

/// Where an employer reads profiles.
#[derive(Clone, Serialize, Deserialize)]
pub struct Readable {
    /// The joined hubs, and those of a member that is a confirmed organisation.
    pub hubs: OwnHubs,
    pub partners: Vec<PartnerHub>,
    /// The hubs that have failed in the last minute.
    pub silent: Vec<NodeId>,
}

/// What an employer's search reads.
#[derive(Serialize, Deserialize)]
pub struct PreparedReading {
    pub readable: Readable,
    pub search: Cbor<Search>,
    /// For the holders of a required licence.
    pub first: Option<Cbor<Search>>,
    pub wanted: usize,
    pub deadline_ms: u64,
    /// A saved job's matches.
    pub held: Held,
    /// As in [`HubAnswers`].
    pub skipped: Vec<String>,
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
    /// `None` unless the home is an employer's.
    pub reading: Option<PreparedReading>,
}
