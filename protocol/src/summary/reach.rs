//! How the holder of a summary is reached.

use serde::{Deserialize, Serialize};

use crate::id::NodeId;

/// How a holder is reached.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reach {
    /// The holder's own node. Its addresses are found through the network, so that a summary outlives a change of them.
    Direct(NodeId),
}

impl Reach {
    /// The node to ask.
    pub fn node(&self) -> &NodeId {
        match self {
            Reach::Direct(node) => node,
        }
    }
}

/// Who applies with a summary, and thus how the employer answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Applicant {
    /// Somebody whose own node is the summary's [`Reach`].
    Node,
    /// A member of the hub that is its [`Reach`]. The employer writes to her mailbox.
    Member,
}
