//! A member's series of leases and of tombstones, and which hubs have them.

use knackmesh_protocol::{
    consent::Readers,
    hub::{request::Mailbox, series::Tombstones},
    id::NodeId,
    key::SecretKey,
    limits::{CLOCK_SKEW_MAX_MS, LEASE_MAX_MS, STANDBY_SILENCE_MS},
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::membership::Membership;
use crate::api::{
    Code,
    publication::{
        state::Obstacle,
        visibility::{Grant, stored_readers},
    },
    rfc3339, schemas,
};

impl Code {
    /// The withdrawal is signed and is sent again, but no hub has confirmed it yet.
    pub const WITHDRAWAL_UNCONFIRMED: Code = Code::new("withdrawal_unconfirmed");
    /// A hub holds a later publication or withdrawal of this pseudonym, from another copy of the home.
    pub const PUBLICATION_SUPERSEDED: Code = Code::new("publication_superseded");
}

/// Whether a hub has confirmed a publication or a withdrawal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HubReceipt {
    /// The hub's peer id.
    pub node: String,
    /// Its domain or name.
    pub label: String,
    /// Its name, or else its domain.
    #[serde(default)]
    pub name: String,
    /// Whether it has confirmed.
    pub confirmed: bool,
    /// Why it has not, where that is known.
    pub trouble: Option<String>,
}

/// What became of the publication after a change of hubs.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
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
pub struct SeriesState {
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
pub struct SignedSeries {
    pub signed: Timestamp,
    pub begins: Timestamp,
    pub end: Timestamp,
    /// The credential whose expiry ends it before the chosen end.
    pub ends_with: Option<String>,
    /// The credentials whose claims end before the series does.
    #[serde(default)]
    pub expiring: Vec<String>,
    /// Its lowest sequence.
    pub first: u64,
    /// Its greatest sequence.
    pub ceiling: u64,
    #[serde(alias = "members_only", deserialize_with = "stored_readers")]
    pub readers: Readers,
    #[serde(default)]
    pub has_card: bool,
    #[serde(default)]
    pub is_reviewed: bool,
    /// The first hub, then the standby.
    pub hubs: Vec<NodeId>,
    pub confirmed: Vec<NodeId>,
}

/// The parameters of a series of tombstones. Signatures are deterministic, so they yield the same series each time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Withdrawal {
    pub ceiling: u64,
    pub from: Timestamp,
    pub until: Timestamp,
    pub confirmed: Vec<NodeId>,
    /// The hubs that held a profile which was never public; empty for all hubs. Another hub would spread the tombstones.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only_at: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForeignSeries {
    pub first: u64,
    /// When it ends at the latest.
    pub until: Timestamp,
}

/// What is to be kept at the hubs now.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Duties {
    /// Also those that were left.
    pub hubs: Vec<Membership>,
    /// The current publication.
    pub series: Option<SignedSeries>,
    /// Unless it has ended.
    pub withdrawal: Option<Withdrawal>,
    pub is_published_elsewhere: bool,
    /// Whether the disk has refused this state so far.
    pub is_unsaved: bool,
    /// Whether a published claim rests on a credential that is revoked or has expired, or its proof has arrived; or the
    /// publication shows more than the owner has chosen since.
    #[serde(default)]
    pub has_ended_claims: bool,
    /// Whether a published claim rests on a credential.
    #[serde(default)]
    pub has_backed_claims: bool,
    /// Whether the owner has chosen renewal at every visit, and the last one is a day old.
    #[serde(default)]
    pub is_renewal_due: bool,
    /// The hubs in use that have yet to confirm the hide list.
    #[serde(default)]
    pub without_hide_list: Vec<NodeId>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct NoteMailbox {
    pub hub: NodeId,
    pub mailbox: Mailbox,
}

impl HubReceipt {
    #[doc(hidden)]
    pub fn of(hub: &Membership, confirmed: &[NodeId]) -> Self {
        let node = &hub.hub.node;
        HubReceipt {
            node: node.to_string(),
            label: hub.domain_or_name(),
            name: knackmesh_protocol::text::shown(&super::membership::label_of(&hub.hub, &hub.name)),
            confirmed: confirmed.contains(node),
            trouble: None,
        }
    }
}

impl SignedSeries {
    pub fn grant(&self) -> Grant {
        Grant { readers: self.readers, has_card: self.has_card, is_reviewed: self.is_reviewed }
    }

    pub fn contains(&self, sequence: u64) -> bool {
        (self.first..=self.ceiling).contains(&sequence)
    }

    /// The sequence of the first lease for a hub.
    pub fn first_at(&self, hub: &NodeId) -> Option<u64> {
        (self.first..).zip(&self.hubs).find_map(|(first, one)| (one == hub).then_some(first))
    }

    /// How the series stands at each hub that is in use.
    pub fn receipts(&self, hubs: &[Membership]) -> Vec<HubReceipt> {
        let receipt = |hub: &Membership| {
            let trouble = match self.missing_at(hub) {
                _ if self.readers == Readers::OwnEmployers && !self.hubs.contains(&hub.hub.node) => {
                    Some("it gets nothing, since you published for the employers of another hub".to_owned())
                }
                Some(Obstacle::Unconfirmed) | None => None,
                Some(obstacle) => Some(obstacle.to_string()),
            };
            HubReceipt { trouble, confirmed: self.missing_at(hub).is_none(), ..HubReceipt::of(hub, &[]) }
        };
        hubs.iter().filter(|hub| hub.is_used()).map(receipt).collect()
    }

    /// Why a search would not find the series now, as far as the home knows.
    pub fn obstacle(&self, hubs: &[Membership], now: Timestamp) -> Option<Obstacle> {
        let mut own = self.hubs.iter().filter_map(|node| hubs.iter().find(|one| one.hub.node == *node));
        let Some(first) = own.next() else { return Some(Obstacle::Unconfirmed) };
        let heard = |hub: &Membership| hub.last_contact.unwrap_or(hub.joined);
        let standby = own.find(|standby| heard(standby).since_ms(heard(first)) >= STANDBY_SILENCE_MS);
        let hub = standby.unwrap_or(first);
        let clock = hub.observed.wrong_clock();
        let hub_time = clock.and(hub.observed.clocks).map_or(now, |clocks| {
            now.plus_ms(clocks.hub.since_ms(clocks.own)).minus_ms(clocks.own.since_ms(clocks.hub))
        });
        let is_early = self.begins.since_ms(hub_time) > CLOCK_SKEW_MAX_MS / 2;
        if clock.is_some() && (is_early || self.end <= hub_time) {
            return Some(Obstacle::Clock);
        }
        let is_silent = now.since_ms(heard(hub)) > LEASE_MAX_MS;
        self.missing_at(hub)
            .or(is_early.then_some(Obstacle::NotBegun { begins: self.begins }))
            .or(is_silent.then_some(Obstacle::NoContact))
    }

    fn missing_at(&self, hub: &Membership) -> Option<Obstacle> {
        match (hub.is_lost, self.confirmed.contains(&hub.hub.node), hub.observed.hold) {
            (true, ..) => Some(Obstacle::MailboxLost),
            (false, true, _) => None,
            (false, false, Some(_)) => Some(Obstacle::HubRestored),
            (false, false, None) => Some(Obstacle::Unconfirmed),
        }
    }
}

impl Withdrawal {
    pub fn concerns(&self, hub: &NodeId) -> bool {
        self.only_at.is_empty() || self.only_at.contains(hub)
    }

    /// Whether a hub has yet to confirm it.
    pub fn is_open_at(&self, hub: &NodeId) -> bool {
        self.concerns(hub) && !self.confirmed.contains(hub)
    }

    pub fn sign(&self, view: &SecretKey) -> Tombstones {
        Tombstones::sign(view, self.ceiling, self.from, self.until)
    }
}

impl Duties {
    /// Whether some hub has yet to confirm something.
    pub fn is_pending(&self) -> bool {
        let is_held =
            |hub: &NodeId| self.hubs.iter().any(|one| one.hub.node == *hub && one.observed.hold.is_some());
        let lacks_leases = |series: &SignedSeries| {
            series.hubs.iter().any(|hub| !series.confirmed.contains(hub) && !is_held(hub))
        };
        let lacks_tombstones =
            |withdrawal: &Withdrawal| self.hubs.iter().any(|hub| withdrawal.is_open_at(&hub.hub.node));
        self.has_ended_claims
            || !self.without_hide_list.is_empty()
            || self.series.as_ref().is_some_and(lacks_leases)
            || self.withdrawal.as_ref().is_some_and(lacks_tombstones)
    }
}
