//! A member's change of address, for searchers who know only a hub that she has left.
//!
//! Specification: `spec/sealed.md`, "Moving".

use serde::{Deserialize, Serialize};

use super::HubAddress;
use crate::{limits::HUBS_MAX, time::Timestamp};

/// The request `moved`. It travels as a sealed request from the member's view, which proves its sender.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Moved {
    /// The hubs that she uses now.
    pub hubs: Vec<HubAddress>,
    /// When she last joined or left one.
    pub at: Timestamp,
}

impl Moved {
    /// A change of address with these fields.
    pub fn new(hubs: Vec<HubAddress>, at: Timestamp) -> Moved {
        Moved { hubs, at }
    }

    /// Whether it is within its bounds.
    pub fn is_legal(&self) -> bool {
        (1..=HUBS_MAX).contains(&self.hubs.len()) && self.hubs.iter().all(HubAddress::is_legal)
    }
}
