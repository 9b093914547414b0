//! The results of setting up, backing up, restoring and joining.

use knackmesh_protocol::time::Timestamp;
use serde::Serialize;

use crate::{
    api::{NetworkReport, rfc3339},
    network::Audience,
};

/// A home that is set up.
#[derive(Clone, Debug, Serialize)]
pub struct InitReport {
    /// Its folder.
    pub home: String,
    /// Its DID.
    pub did: String,
    /// Whether anything had to be created.
    pub created: bool,
}

/// Whether a home's node starts when its owner logs in.
#[derive(Clone, Debug, Serialize)]
pub struct AutostartReport {
    /// Whether it does.
    pub enabled: bool,
    /// Whether the entry starts a program other than the running one.
    pub other_program: bool,
    /// The file or registry value that holds the entry, or would.
    pub entry: String,
}

/// A backup that was written.
#[derive(Clone, Debug, Serialize)]
pub struct BackupReport {
    /// Its size.
    pub bytes: u64,
    /// Credentials held.
    pub credentials: usize,
    /// Credentials issued.
    pub issued: u64,
    /// The received CVs that it lacks, since their files are damaged or missing.
    pub lost_cvs: Vec<LostCvRow>,
    /// Where the backup that this one replaced is kept, since it may have those CVs.
    pub earlier_backup: Option<String>,
}

/// A damaged or missing file of a received CV.
#[derive(Clone, Debug, Serialize)]
pub struct LostCvRow {
    /// The number of its inquiry, in the profile that has the file.
    pub inquiry: u64,
    /// Its path.
    pub file: String,
}

/// A restored home.
#[derive(Clone, Debug, Serialize)]
pub struct RestoreReport {
    /// Its folder.
    pub home: String,
    /// Its DID.
    pub did: String,
    /// When the backup was made.
    #[serde(with = "rfc3339::optional")]
    pub made: Option<Timestamp>,
    /// Credentials held.
    pub credentials: usize,
    /// Credentials issued.
    pub issued: u64,
    /// Whether it holds data of candidates, who may have asked for erasure after the backup.
    #[serde(skip)]
    pub has_candidates: bool,
    /// For a hub whose log of endings was replayed: until when that reaches.
    #[serde(with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    pub log_until: Option<Timestamp>,
    /// For a hub that goes on from its journal: the time of the last segment.
    #[serde(with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    pub journal_until: Option<Timestamp>,
}

/// A network that was joined.
#[derive(Clone, Debug, Serialize)]
pub struct JoinReport {
    /// Always true: it is an error when nobody answers.
    pub joined: bool,
    /// Nodes connected with.
    pub nodes: usize,
    /// The bootstrap addresses, as they are kept in the settings.
    pub addresses: Vec<String>,
    /// The hub that searches and passes messages on while the node is not connected to it, if a domain named one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hub: Option<crate::api::hub::employer::JoinedHub>,
    /// Whether only that hub's HTTPS has answered.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub https_only: bool,
    /// Whether a node runs on.
    pub running: bool,
}

/// An invitation to join the network by this node.
#[derive(Clone, Debug, Serialize)]
pub struct InviteReport {
    /// What the other person runs.
    pub invite: String,
    /// The addresses in it.
    pub addresses: Vec<String>,
    /// For whom it works: `machine`, `local_network` or `internet`.
    pub works_for: &'static str,
    /// The same, with relayed addresses told apart.
    #[serde(skip)]
    pub audience: Audience,
}

impl InviteReport {
    /// What an invitation begins with.
    #[doc(hidden)]
    pub const COMMAND: &str = "knack join ";

    /// `None` when the node has no address that others could dial.
    #[doc(hidden)]
    pub fn of(network: &NetworkReport) -> Option<Self> {
        network.invitation().map(|(audience, addresses)| InviteReport::at(audience, addresses))
    }

    #[doc(hidden)]
    pub fn at(audience: Audience, addresses: Vec<String>) -> Self {
        let works_for = match audience {
            Audience::Machine => "machine",
            Audience::LocalNetwork => "local_network",
            Audience::Relayed | Audience::Internet => "internet",
        };
        let invite = format!("{}{}", Self::COMMAND, addresses.join(" "));
        InviteReport { invite, addresses, works_for, audience }
    }
}
