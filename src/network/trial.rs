//! How a network is run to be measured rather than used: with slower lines, other parameters, counters.
//!
//! `knack sim validate` holds the simulator's model against real nodes. On one machine they have no distance, and what takes
//! no time cannot be compared; so a trial gives lines a length.

use std::{fmt, num::NonZeroUsize, sync::Arc, time::Duration};

#[cfg(doc)]
use knackmesh_protocol::limits;

/// How a measured network differs from one that is used. [`Default`] is a network as it is used.
#[derive(Clone, Debug)]
pub struct Trial {
    /// The length of lines; `None` leaves them as they are, and QUIC beside TCP.
    pub lag: Option<Lag>,
    /// Contacts of a bucket of the routing table, and of a look-up's result.
    pub k: NonZeroUsize,
    /// Peers asked at once by a look-up: 3.9 rounds among 10^5 nodes where the default of three needs 8.6.
    pub alpha: NonZeroUsize,
    /// Whether to count what goes over gossip, for [`Snapshot::counters`](super::Snapshot::counters).
    pub counters: bool,
    /// Peers that the node dialled itself above which it closes some; [`limits::PEERS_SPARE`] when `None`.
    pub peers_high: Option<usize>,
}

impl Default for Trial {
    fn default() -> Self {
        const K: NonZeroUsize = NonZeroUsize::new(20).unwrap();
        const ALPHA: NonZeroUsize = NonZeroUsize::new(10).unwrap();
        Trial { lag: None, k: K, alpha: ALPHA, counters: false, peers_high: None }
    }
}

/// One-way delays by the address that is dialled, for both directions of the connection.
#[derive(Clone)]
pub struct Lag(pub(super) Arc<dyn Fn(&str) -> Duration + Send + Sync>);

impl Lag {
    /// Delays as `of` says.
    pub fn new(of: impl Fn(&str) -> Duration + Send + Sync + 'static) -> Self {
        Lag(Arc::new(of))
    }
}

impl fmt::Debug for Lag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Lag")
    }
}
