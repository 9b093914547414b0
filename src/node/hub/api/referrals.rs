//! Moderation beyond one hub: reports that are passed on, other hubs' profiles, and a workspace's question about its bar.

use knackmesh_protocol::{signed::Signed, summary::Summary};
use serde::{Deserialize, Serialize};

/// A profile that the hub has from the network.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OtherProfile {
    pub summary: Signed<Summary>,
    /// The name of its hub, if that is another.
    pub hub: Option<String>,
    pub is_hidden: bool,
}
