//! Running a hub: its status, invitations, and what its HTTPS server and its mail loop ask of the node.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    hub::{
        request::Caveat,
        rules::{ClockJump, MailEvent, Safeguard},
        storage::StorageError,
    },
    limits::HUB_TRIAL_ACCOUNTS_MAX,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use super::index::{IndexHubRow, IndexStatus};
use crate::api::{Error, Exit};

/// How the hub of this home stands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HubStatus {
    /// Its identity.
    pub peer_id: String,
    /// Whether its node runs.
    pub running: bool,
    /// The multiaddresses that it gives to members, while it runs.
    pub addresses: Vec<String>,
    /// Open mailboxes.
    pub mailboxes: u64,
    /// Their quota.
    pub mailboxes_max: u64,
    /// Members whose leases are deposited.
    pub series: u64,
    /// Profiles that only confirmed employers can read, while the hub runs.
    pub profiles: usize,
    /// Employers who joined with a code.
    pub employers: u64,
    /// Stored messages.
    pub messages: u64,
    /// Their bytes.
    pub bytes: u64,
    /// The quota of those.
    pub bytes_max: u64,
    /// Bytes of the store on disk.
    pub store_bytes: u64,
    /// Requests since the node started.
    pub requests: u64,
    /// Those that were denied, by reason: `busy`, `full`, `code` and so on.
    pub denials: BTreeMap<String, u64>,
    /// Those who were turned away before the hub saw their request: `connections`, `requests` and `pickups` over libp2p,
    /// `overloaded` and `rate_limited` at its web server.
    #[serde(default)]
    pub turned_away: BTreeMap<String, u64>,
    /// Failed attempts to send an e-mail since the node started, its workspaces' included, by reason: `address_refused`,
    /// `refused`, `deferred`, `account_refused`, `unreachable` or `expired`.
    #[serde(default)]
    pub mail_failures: BTreeMap<String, u64>,
    /// E-mails that the relay has taken since then.
    #[serde(default)]
    pub mails_sent: u64,
    /// E-mails in the outbox. Notifications and certificates enter it a few at a time.
    #[serde(default)]
    pub mails_waiting: u64,
    /// Why no e-mail can leave, as of a recent attempt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail_outage: Option<String>,
    /// Why the disk takes no more messages.
    pub disk_error: Option<String>,
    /// What its trial waits for; empty if it is none.
    #[serde(default)]
    pub trial_lacks: BTreeSet<Safeguard>,
    /// What people read before they join.
    #[serde(default)]
    pub caveats: BTreeSet<Caveat>,
    /// A step of the clock that the hub does not trust yet. Meanwhile nothing expires because of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock_jump: Option<ClockJump>,
    /// How far the clock was set back. Meanwhile the hub's time goes on from before that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock_behind_ms: Option<u64>,
    /// Whether it has none of the ports of its last run, and no web site that could tell members the new ones.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_moved: bool,
    /// Its index, if it is an index hub and runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub index: Option<IndexStatus>,
    /// The index hubs that it knows.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub index_hubs: Vec<IndexHubRow>,
}

impl HubStatus {
    /// What the operator must know.
    #[doc(hidden)]
    pub fn notices(&self) -> Vec<String> {
        let moved = self.has_moved.then(|| {
            format!(
                "the hub's port has changed and it has no domain: start it on its earlier port, or members without a \
                 standby must run `knack hub use '{}'`",
                self.addresses.join(" ")
            )
        });
        self.clock_doubt().into_iter().chain(moved).chain(self.index_notices()).collect()
    }

    /// What the operator is told while the hub is a trial.
    #[doc(hidden)]
    pub fn trial_notice(&self) -> Option<String> {
        let awaited = Vec::from_iter(self.trial_lacks.iter().map(|one| match one {
            Safeguard::Backup => "a backup has been read back",
            Safeguard::Mail => "a test e-mail has arrived",
        }));
        (!awaited.is_empty()).then(|| {
            format!(
                "the hub is a trial until {}: it admits {HUB_TRIAL_ACCOUNTS_MAX} accounts, and takes no member list",
                awaited.join(" and ")
            )
        })
    }

    /// Those of them about its own index and about other index hubs.
    #[doc(hidden)]
    pub fn index_notices(&self) -> Vec<String> {
        let own = self.index.iter().flat_map(IndexStatus::notices);
        own.chain(self.index_hubs.iter().filter_map(|row| row.notice(&self.peer_id))).collect()
    }

    /// What the operator is told of a step of the clock in either direction.
    #[doc(hidden)]
    pub fn clock_doubt(&self) -> Option<String> {
        let behind = self.clock_behind_ms.map(|ms| {
            format!(
                "the clock was set back by {} days; the hub goes on with its earlier time until a neighbour or \
                 `knack node confirm-clock` confirms the new one",
                ms.saturating_add(43_200_000) / 86_400_000
            )
        });
        self.clock_jump.as_ref().map(HubStatus::clock_notice).or(behind)
    }

    /// What the operator is told of a jump of the clock.
    #[doc(hidden)]
    pub fn clock_notice(jump: &ClockJump) -> String {
        format!(
            "the clock jumped {} days ahead, to {}, or the hub was off for that long; nothing is deleted by the new time, \
             and workspaces exchange no messages, until a neighbour or `knack node confirm-clock` confirms it",
            jump.ahead_ms.saturating_add(43_200_000) / 86_400_000,
            jump.to.to_rfc3339_seconds()
        )
    }
}

/// An invitation code. The hub stores only its hash.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitation {
    /// The code.
    pub code: String,
    /// How many can join with it.
    pub uses: u32,
    /// Until when.
    pub expires: Timestamp,
    /// Whether it admits employers instead of members.
    pub for_employers: bool,
}

/// An e-mail that the hub wants sent.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DueMail {
    /// Names it for as long as it is due.
    pub number: u64,
    pub address: String,
    pub language: String,
    pub kind: MailKind,
    /// For the links "Hide me" and "Unsubscribe"; empty in a confirmation.
    pub hide_token: String,
    #[serde(default)]
    pub is_for_employer: bool,
    /// Until when a code is worth sending.
    #[serde(default)]
    pub expires: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MailKind {
    Confirmation {
        code: String,
    },
    Waiting,
    SeriesEnds {
        at: Timestamp,
    },
    /// The hub was restored, and its recipient has to act.
    Restored,
    Event(MailEvent),
    /// The code that gives a sign-in key back.
    SignIn {
        code: String,
    },
}

impl MailKind {
    /// Whether somebody is waiting for it.
    pub fn is_code(&self) -> bool {
        matches!(self, MailKind::Confirmation { .. } | MailKind::SignIn { .. })
    }
}

/// What came of an attempt to send an e-mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MailOutcome {
    Sent,
    /// The recipient does not exist.
    AddressRefused,
    /// It refuses this message, or this recipient for another reason.
    Refused,
    /// It may take it later.
    Deferred,
    /// It was not reached.
    Unreachable,
}

/// What a "Hide me" token stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum HideState {
    Unknown,
    Findable,
    Hidden,
}

impl From<StorageError> for Error {
    fn from(error: StorageError) -> Self {
        Error::new(Exit::Failed, error.to_string(), "check the hub's disk with `knack doctor`")
    }
}
