//! The state of a home and its node.

pub(crate) mod network;

use knackmesh_protocol::{message::Replica, peer::Placement, skill::SkillId, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::api::rfc3339;

/// The state of a node.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StatusReport {
    /// Whether a node runs for this home.
    pub running: bool,
    /// The DID to which credentials are issued, and with which this home issues.
    pub did: String,
    /// The pseudonym under which this home publishes.
    pub view: String,
    /// The node's peer id.
    pub peer_id: String,
    /// Addresses it listens on.
    pub listen: Vec<String>,
    /// Connected nodes that speak our protocol.
    pub peers: usize,
    /// The own index.
    pub index: IndexRow,
    /// Until when this home is published; null when it is not.
    #[serde(with = "rfc3339::optional")]
    pub published_until: Option<Timestamp>,
    /// Until when others show what another copy of this home published, or this one before it was restored from a backup.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    pub published_elsewhere_until: Option<Timestamp>,
    /// How well what is published is placed; null when nothing is published.
    pub placement: Option<PlacementRow>,
    /// Credentials kept.
    pub credentials: usize,
    /// Credentials issued.
    #[serde(default)]
    pub issued: u64,
    /// When the last backup was made; null when there is none.
    #[serde(default, with = "rfc3339::optional")]
    pub backed_up: Option<Timestamp>,
    /// Inquiries and answers that its owner has not looked at yet.
    #[serde(default)]
    pub news: usize,
    /// Whether its owner has done nothing here yet that is kept.
    #[serde(default)]
    pub blank: bool,
    /// The protocol names in use.
    pub protocols: ProtocolsRow,
}

/// How well a summary is placed in the cells of its skills.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PlacementRow {
    /// Whether nodes are being looked for right now.
    pub in_progress: bool,
    /// Skills in whose cells enough nodes keep it.
    pub replicated: usize,
    /// Skills in whose cells too few do: who asks only those may not find it.
    pub under_replicated: Vec<String>,
    /// Skills around whose cells more nodes crowd than chance explains: somebody may want to hide who is there. The summary is kept
    /// beside them, too.
    pub crowded: Vec<String>,
}

impl PlacementRow {
    /// What a peer says of its own summary.
    pub fn new(placement: &Placement, in_progress: bool) -> Self {
        let short: Vec<String> = placement.under_replicated().map(|(skill, _)| skill.to_string()).collect();
        let replicated = placement.receipts.len() - short.len();
        let crowded = placement.crowded.iter().map(SkillId::to_string).collect();
        PlacementRow { in_progress, replicated, under_replicated: short, crowded }
    }
}

/// The own index.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct IndexRow {
    /// Summaries of other and own views.
    pub summaries: usize,
    /// How much of the network this node keeps: `full`, `cells` or `none`.
    pub replica: Replica,
    /// Cells that others placed on it.
    pub cells: usize,
}

/// Protocol names.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ProtocolsRow {
    /// The distributed hash table.
    pub kad: String,
    /// Requests and responses.
    pub rpc: String,
    /// Identification.
    pub identify: String,
    /// Gossip topics begin with this.
    pub gossip: String,
}
