//! A member's series of leases and of tombstones, and which hubs have them.

use knackmesh_protocol::{
    hub::{request::Mailbox, series::Tombstones},
    id::NodeId,
    key::SecretKey,
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::membership::Membership;
use crate::api::{Code, method::methods, rfc3339, schemas};

impl Code {
    /// The withdrawal is signed and is sent again, but no hub has confirmed it yet.
    pub const WITHDRAWAL_UNCONFIRMED: Code = Code::new("withdrawal_unconfirmed");
    /// A hub holds a later publication or withdrawal of this pseudonym, from another copy of the home.
    pub const PUBLICATION_SUPERSEDED: Code = Code::new("publication_superseded");
}

/// Whether a hub has confirmed a publication or a withdrawal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct HubReceipt {
    /// The hub's peer id.
    pub node: String,
    /// Its domain or name.
    pub label: String,
    /// Whether it has confirmed.
    pub confirmed: bool,
    /// Why it has not, where that is known.
    pub trouble: Option<String>,
}

/// What became of the publication after a change of hubs.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct SignedAnew {
    /// Its end; null if nothing is published.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub published_until: Option<Timestamp>,
    /// What has changed besides the hubs.
    pub notes: Vec<String>,
    /// The hubs that are to announce it.
    pub hubs: Vec<HubReceipt>,
}

/// What a home remembers of its series. The leases are stored apart, since reading them verifies every signature.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SeriesState {
    /// The last series that was signed here.
    pub series: Option<SignedSeries>,
    /// The last series of tombstones.
    pub withdrawal: Option<Withdrawal>,
    /// The greatest expiry that any series may have.
    pub until: Timestamp,
    /// A series that a hub announces, and that is not this home's publication.
    pub elsewhere: Option<ForeignSeries>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SignedSeries {
    pub signed: Timestamp,
    pub begins: Timestamp,
    pub end: Timestamp,
    /// The credential whose expiry ends it before the chosen end.
    pub ends_with: Option<String>,
    /// Its lowest sequence.
    pub first: u64,
    /// Its greatest sequence.
    pub ceiling: u64,
    pub members_only: bool,
    /// The first hub, then the standby.
    pub hubs: Vec<NodeId>,
    pub confirmed: Vec<NodeId>,
}

/// The parameters of a series of tombstones. Signatures are deterministic, so they yield the same series each time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Withdrawal {
    pub ceiling: u64,
    pub from: Timestamp,
    pub until: Timestamp,
    pub confirmed: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ForeignSeries {
    pub first: u64,
    /// When it ends at the latest.
    pub until: Timestamp,
}

/// What is to be kept at the hubs now.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Duties {
    /// Also those that were left.
    pub hubs: Vec<Membership>,
    /// The current publication.
    pub series: Option<SignedSeries>,
    /// Unless it has ended.
    pub withdrawal: Option<Withdrawal>,
    pub is_published_elsewhere: bool,
    /// Whether the disk has refused this state so far.
    pub is_unsaved: bool,
}

methods! {
    GetDuties "series.duties" {} -> Duties;
    /// The encoded `Action::Deposit` for a hub, in hex, if the current series is for that hub.
    GetDeposit "series.deposit" { hub: NodeId } -> Option<String>;
    NoteMailbox "series.note_mailbox" { hub: NodeId, mailbox: Mailbox } -> ();
    NoteWithdrawn "series.note_withdrawn" { hub: NodeId, ceiling: u64 } -> ();
    /// Signs the publication for the present hubs, unless it is for them already.
    SignAnew "series.sign_anew" {} -> SignedAnew;
}

impl HubReceipt {
    pub(crate) fn of(hub: &Membership, confirmed: &[NodeId]) -> Self {
        let node = &hub.hub.node;
        HubReceipt {
            node: node.to_string(),
            label: hub.label(),
            confirmed: confirmed.contains(node),
            trouble: None,
        }
    }
}

impl SignedSeries {
    pub fn contains(&self, sequence: u64) -> bool {
        (self.first..=self.ceiling).contains(&sequence)
    }

    /// The sequence of the first lease for a hub.
    pub fn first_at(&self, hub: &NodeId) -> Option<u64> {
        (self.first..).zip(&self.hubs).find_map(|(first, one)| (one == hub).then_some(first))
    }

    /// How the series stands at each hub that is in use.
    pub fn receipts(&self, hubs: &[Membership]) -> Vec<HubReceipt> {
        let receipt = |hub: &Membership| HubReceipt {
            trouble: (self.members_only && !self.hubs.contains(&hub.hub.node))
                .then(|| "it gets nothing, since you published for the members of another hub".to_owned()),
            ..HubReceipt::of(hub, &self.confirmed)
        };
        hubs.iter().filter(|hub| hub.is_used()).map(receipt).collect()
    }
}

impl Withdrawal {
    pub fn sign(&self, view: &SecretKey) -> Tombstones {
        Tombstones::sign(view, self.ceiling, self.from, self.until)
    }
}

impl Duties {
    /// Whether some hub has yet to confirm something.
    pub fn is_pending(&self) -> bool {
        let lacks_leases =
            |series: &SignedSeries| series.hubs.iter().any(|hub| !series.confirmed.contains(hub));
        let lacks_tombstones = |withdrawal: &Withdrawal| {
            self.hubs.iter().any(|hub| !withdrawal.confirmed.contains(&hub.hub.node))
        };
        self.series.as_ref().is_some_and(lacks_leases)
            || self.withdrawal.as_ref().is_some_and(lacks_tombstones)
    }
}

/// The hubs that a new publication goes to. One that is for members only excludes a public one.
pub(crate) fn publishing_hubs(mut hubs: Vec<Membership>) -> Vec<Membership> {
    hubs.retain(Membership::is_used);
    let members_only = hubs.iter().any(|hub| hub.members_only);
    hubs.retain(|hub| hub.members_only == members_only);
    hubs
}
