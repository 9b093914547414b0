//! Moderation beyond one hub: reports that are passed on, other hubs' profiles, and a workspace's question about its bar.

use knackmesh_protocol::{
    hub::moderation::{Attempt, Referral},
    id::{Id, NodeId},
    key::PublicKey,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::method::methods;

/// A profile that the hub has from the network.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OtherProfile {
    pub summary: Signed<Summary>,
    /// The name of its hub, if that is another.
    pub hub: Option<String>,
    pub is_hidden: bool,
}

methods! {
    /// Those that are due, and when the first of all is.
    ListReferrals "console.referrals" { most: usize } -> (Vec<Referral>, Option<Timestamp>) where Computer, WithoutIndex, Internal
        => |node, p| node.moderate(|hub, table| hub.due_referrals(table, crate::clock::now(), p.most));
    NoteReferral "console.note_referral" { reference: Id, attempt: Attempt } -> () where Computer, WithoutIndex, Internal
        => |node, p| node.moderate(|hub, table| hub.note_referral(table, crate::clock::now(), p.reference, p.attempt));
    /// By pseudonym or candidate number.
    FindProfiles "console.profiles" { query: String } -> Vec<OtherProfile> where Computer => |node, p| node.find_profiles(&p.query);
    /// Whether a node's organisation is barred or held.
    IsStopped "console.is_stopped" { node: NodeId } -> bool where Computer, WithoutIndex, Internal
        => |node, p| node.is_stopped(&p.node);
    /// Whether a request that a workspace has got may come from a device that was signed out.
    LacksPass "console.lacks_pass" { node: NodeId, signer: PublicKey, party: Option<u64> } -> bool where Computer, WithoutIndex, Internal
        => |node, p| node.lacks_pass(&p);
}
