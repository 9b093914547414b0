//! The state of a home and its node.

pub(crate) mod network;
pub mod outcome;
pub(crate) mod turned_away;

use std::path::PathBuf;

use knackmesh_protocol::{message::Replica, peer::Placement, skill::SkillId, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub(crate) use self::turned_away::{Reason, TurnedAway};
use crate::{
    api::{Code, Error, Exit, carried::Bytes, rfc3339, schemas},
    settings::SettingError,
};

crate::api::method::operations! {
    admin, admin::node, runtime::capacity, runtime::dispatch, runtime::open_home::clock,
}

impl Code {
    /// A backup was sealed with another passphrase.
    pub const WRONG_PASSPHRASE: Code = Code::new("wrong_passphrase");
    /// A file is no backup of a home.
    pub const NOT_A_BACKUP: Code = Code::new("not_a_backup");
    /// A backup cannot be read, or there is no room to decrypt it.
    pub const BACKUP_UNREADABLE: Code = Code::new("backup_unreadable");
    /// A backup cannot replace a home that has been used.
    pub const HOME_NOT_BLANK: Code = Code::new("home_not_blank");
    /// An invitation holds something that is neither a node's address nor a domain.
    pub const INVALID_INVITATION: Code = Code::new("invalid_invitation");
    /// The settings would be invalid after a change.
    pub const INVALID_SETTINGS: Code = Code::new("invalid_settings");
    /// No node answered at the addresses of an invitation.
    pub const INVITATION_UNANSWERED: Code = Code::new("invitation_unanswered");
    /// The passphrase for a backup has too few characters.
    pub const PASSPHRASE_TOO_SHORT: Code = Code::new("passphrase_too_short");
    /// A file is not ESCO's German pack, or is damaged.
    #[doc(hidden)]
    pub const INVALID_GERMAN_PACK: Code = Code::new("invalid_german_pack");
    /// A scenario of the web UI's simulations, or a change to it, cannot be read.
    #[doc(hidden)]
    pub const INVALID_SCENARIO: Code = Code::new("invalid_scenario");
    /// A request of the web UI is larger than it accepts.
    #[doc(hidden)]
    pub const FORM_TOO_LARGE: Code = Code::new("form_too_large");
    /// What a form of the web UI showed has changed since.
    #[doc(hidden)]
    pub const FORM_STALE: Code = Code::new("form_stale");
    /// The file of a refused form has expired.
    #[doc(hidden)]
    pub const FORM_FILE_GONE: Code = Code::new("form_file_gone");
    /// A request of the web UI took too long, and goes on in the background.
    #[doc(hidden)]
    pub const TOO_SLOW: Code = Code::new("too_slow");
}

/// The state of a node.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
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
    #[schemars(with = "Option<schemas::DateTime>")]
    pub published_until: Option<Timestamp>,
    /// Until when others show what another copy of this home published, or this one before it was restored from a backup.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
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
    #[schemars(with = "Option<schemas::DateTime>")]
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
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Placement")]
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
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Index")]
pub struct IndexRow {
    /// Summaries of other and own views.
    pub summaries: usize,
    /// How much of the network this node keeps: `full`, `cells` or `none`.
    #[schemars(with = "schemas::Replica")]
    pub replica: Replica,
    /// Cells that others placed on it.
    pub cells: usize,
}

/// Protocol names.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Protocols")]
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

impl From<SettingError> for Error {
    fn from(e: SettingError) -> Self {
        match e {
            SettingError::Home(e) => e.into(),
            SettingError::Refused(why) => Error::new(
                Exit::Usage,
                format!("the settings stay as they are: {why}"),
                "see `knack node config show` for the keys that there are, and docs/configuration.md",
            )
            .with_code(Code::INVALID_SETTINGS),
        }
    }
}

/// Sends a request to another node. The output is its response.
#[derive(Clone, Serialize, Deserialize)]
pub struct SendRequest {
    pub node: knackmesh_protocol::id::NodeId,
    /// Where to dial it first; may be empty.
    pub addresses: Vec<String>,
    pub request: Bytes,
}

/// The whole home in one file that is not encrypted yet.
#[derive(Debug, Serialize, Deserialize)]
pub struct Archived {
    /// The caller removes it.
    pub path: PathBuf,
    pub credentials: usize,
    pub issued: u64,
}
