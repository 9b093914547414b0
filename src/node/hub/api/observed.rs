//! What a member's node has noticed at a hub: its clock, a second computer, and what it has lost.

use knackmesh_protocol::{peer::ClockDifference, time::Timestamp};
use serde::{Deserialize, Serialize};

/// For how long the use of a mailbox by another computer is reported.
const OTHER_COMPUTER_MS: u64 = 7 * 86_400_000;

/// What has been noticed at one hub.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Observed {
    /// The last comparison of the clocks.
    pub clocks: Option<Clocks>,
    /// When another computer last used the mailbox.
    pub other_computer: Option<Timestamp>,
    /// Why nothing is deposited there until the owner publishes again.
    pub hold: Option<Hold>,
    /// Whether the operator's last decision on her was a removal. She may have joined again since.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub was_removed: bool,
    /// Set while the hub speaks another version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other_version: Option<knackmesh_protocol::version::OtherVersion>,
}

/// What this machine's clock and a hub's showed at one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clocks {
    pub own: Timestamp,
    pub hub: Timestamp,
}

/// What may have happened at a hub that has since been restored from a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Hold {
    /// The operator may have removed the mailbox.
    Removed,
    /// The owner may have pressed "Hide me".
    Hidden,
}

impl Clocks {
    pub fn difference(self) -> ClockDifference {
        let ms = |later: Timestamp, earlier| i64::try_from(later.since_ms(earlier)).unwrap_or(i64::MAX);
        ClockDifference { ahead_ms: ms(self.own, self.hub) - ms(self.hub, self.own), nodes: 1 }
    }
}

impl Observed {
    /// The difference of the clocks, if it matters.
    pub fn wrong_clock(&self) -> Option<ClockDifference> {
        self.clocks.map(Clocks::difference).filter(ClockDifference::is_wrong)
    }

    /// When another computer used the mailbox, if that is recent.
    pub fn other_computer(&self, now: Timestamp) -> Option<Timestamp> {
        self.other_computer.filter(|at| now.since_ms(*at) < OTHER_COMPUTER_MS)
    }
}
