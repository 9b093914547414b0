//! Whom a home's servers turned away since they started.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The limit that somebody met.
#[derive(Clone, Copy, Debug)]
pub enum Reason {
    /// A libp2p connection, from a crowded address group or to a full node.
    Connections,
    /// A request over libp2p, by the rate limit of its node or address group.
    Requests,
    /// A collection code, after too many failures of its address group.
    Pickups,
    /// A connection or request that a web server had no room for.
    Overloaded,
    /// A request to a web server, by the rate limit of its address group.
    RateLimited,
}

/// Counts by the name of their reason. None is zero.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct TurnedAway(pub BTreeMap<String, u64>);

impl TurnedAway {
    pub fn add(&mut self, reason: Reason, count: u64) {
        let name = match reason {
            Reason::Connections => "connections",
            Reason::Requests => "requests",
            Reason::Pickups => "pickups",
            Reason::Overloaded => "overloaded",
            Reason::RateLimited => "rate_limited",
        };
        if count > 0 {
            *self.0.entry(name.to_owned()).or_default() += count;
        }
    }
}
