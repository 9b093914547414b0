//! Members-only hubs, as the hub's peer and an employer's peer see them.
//!
//! Invariant: a restricted summary is in no catalogue but that of the members-only hub which it names. That hub shows its catalogue
//! only in answers to `find` that the node has allowed one by one. Whoever gets such an answer uses it for one search.
//!
//! Specification: `spec/summary.md`, "Restricted summaries".

use std::collections::{BTreeMap, BTreeSet};

use super::{Change, ChannelId, Contact, Lent, Output, Peer, admission::Source, party::Party, room::Origin};
use crate::{
    id::NodeId,
    key::PublicKey,
    limits::TOMBSTONES_MAX,
    message::{Acknowledgement, Item, Refusal, Response},
    published,
    request::{Kind, Request},
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};

#[derive(Default)]
pub(super) struct Audience {
    /// `Some` on a members-only hub.
    hub: Option<MembersOnly>,
    /// Restricted summaries from before the start, with its time. They are forgotten unless the peer is made members-only first.
    recalled: (Vec<Item>, Timestamp),
    /// The hubs that this node has joined as an employer, and whether each answered the last search.
    joined: BTreeMap<NodeId, bool>,
    /// The sequences of restricted leads that are newer than a tombstone held here.
    republished: BTreeMap<PublicKey, u64>,
}

struct MembersOnly {
    /// Views whose public summaries were held when the hub became members-only.
    public: BTreeSet<PublicKey>,
    /// The one request that may be answered with leads.
    allowed: Option<ChannelId>,
}

impl Audience {
    /// Sets aside the restricted summaries among what a peer remembers.
    pub fn recalling(items: &[Item], now: Timestamp) -> Self {
        let restricted = items.iter().filter(|item| is_restricted(item)).cloned().collect();
        Audience { recalled: (restricted, now), ..Audience::default() }
    }

    /// The joined hubs, none of which has answered from now on.
    pub fn begin_asking(&mut self) -> BTreeSet<NodeId> {
        self.joined.values_mut().for_each(|has_answered| *has_answered = false);
        self.joined.keys().cloned().collect()
    }

    pub fn note_answer(&mut self, from: &NodeId) {
        if let Some(has_answered) = self.joined.get_mut(from) {
            *has_answered = true;
        }
    }

    /// Whether an unkept summary of the view above this ceiling was seen.
    pub fn has_republished(&self, view: &PublicKey, ceiling: u64) -> bool {
        self.republished.get(view).is_some_and(|sequence| *sequence > ceiling)
    }
}

pub(super) fn is_restricted(item: &Item) -> bool {
    item.summary().is_some_and(Signed::is_restricted)
}

impl Peer {
    /// Makes the peer that of a members-only hub, or an ordinary one again. Either change drops the summaries of others, which were
    /// signed for the other audience. Call it before the first input; its outputs come with the next one.
    pub fn set_members_only(&mut self, members_only: bool) {
        if members_only == self.is_members_only() {
            return;
        }
        let own = self.view();
        let held: BTreeSet<PublicKey> = self.held().map(|(view, ..)| view).collect();
        for view in held.iter().filter(|view| **view != own) {
            self.let_go(view);
        }
        if self.audience.hub.take().is_some() {
            self.outputs.push(Output::Subscribe { topics: self.topics() });
            return;
        }
        self.audience.hub = Some(MembersOnly { public: held, allowed: None });
        self.outputs.push(Output::Subscribe { topics: Vec::new() });
        let (mut items, started) = std::mem::take(&mut self.audience.recalled);
        items.retain(|item| {
            !(self.may_hold(item, true) && self.catalogue.admit(item, started, &Origin::OWN).is_ok())
        });
        self.audience.recalled = (items, started);
        self.forget_recalled();
    }

    /// Whether this is the peer of a members-only hub.
    pub fn is_members_only(&self) -> bool {
        self.audience.hub.is_some()
    }

    /// Whether an item may be gossiped, recorded, placed or reconciled. A members-only hub spreads only the withdrawal of what was
    /// public before it became one.
    pub fn may_spread(&self, item: &Item) -> bool {
        match &self.audience.hub {
            Some(hub) => item.summary().is_none() && hub.public.contains(&item.view()),
            None => !is_restricted(item),
        }
    }

    /// Whether this is a members-only hub, and the request is a search that it answers only after [`Peer::allow_find`].
    pub fn needs_admission(&self, request: &[u8]) -> bool {
        // The kind first: decoding other requests verifies signatures.
        self.is_members_only()
            && match Kind::of(request) {
                Some(Kind::Find) => matches!(Request::decode(request), Ok(Request::Find { cell: None, .. })),
                kind => kind == Some(Kind::Refresh),
            }
    }

    /// Lets a members-only hub answer the next request, if that is a search and comes on this channel.
    pub fn allow_find(&mut self, channel: ChannelId) {
        if let Some(hub) = &mut self.audience.hub {
            hub.allowed = Some(channel);
        }
    }

    /// Names the hubs that this node has joined as an employer. Every search asks them, and waits for them.
    pub fn set_joined_hubs(&mut self, hubs: impl IntoIterator<Item = NodeId>) {
        self.audience.joined = hubs.into_iter().map(|hub| (hub, false)).collect();
    }

    /// Whether a node is one of the joined hubs.
    pub fn has_joined(&self, node: &NodeId) -> bool {
        self.audience.joined.contains_key(node)
    }

    /// Whether a summary is restricted to a joined hub that did not answer the last search, so that its absence there says nothing.
    pub fn awaits_hub_of(&self, summary: &Signed<Summary>) -> bool {
        summary.is_restricted() && self.audience.joined.get(summary.body().reach().node()) == Some(&false)
    }

    /// Forgets the restricted summaries from before the start that were not taken up.
    pub(super) fn forget_recalled(&mut self) {
        for item in std::mem::take(&mut self.audience.recalled.0) {
            // A newer item may have come since.
            if self.catalogue.sequence(&item.view()) == 0 {
                self.outputs.push(Output::Persist(Change::Forget(item.view())));
            }
        }
    }

    /// Whether the audience lets an item into the catalogue. `is_own`: this node brings it, not another.
    pub(super) fn may_hold(&self, item: &Item, is_own: bool) -> bool {
        match item {
            _ if !self.is_members_only() => !is_restricted(item),
            Item::Summary(summary) if summary.is_restricted() => {
                is_own && *summary.body().reach().node() == self.identity.node_id
            }
            Item::Summary(_) => item.view() == self.view(),
            // Strangers cannot fill the room that members' withdrawals need.
            Item::Tombstone(_) => is_own || self.catalogue.summary_of(&item.view()).is_some(),
        }
    }

    /// A members-only hub's answer to a request about its catalogue, which does not depend on what that holds. `None` lets the request
    /// be handled as on any node.
    pub(super) fn screen(
        &mut self,
        now: Timestamp,
        from: &Contact,
        channel: ChannelId,
        request: &Request,
        lent: &Lent<'_>,
    ) -> Option<Response> {
        let is_allowed = self.audience.hub.as_mut()?.allowed.take() == Some(channel);
        match request {
            Request::Find { cell: None, .. } | Request::Refresh(_) if is_allowed => None,
            // Other nodes answer with a newer summary, so an old tombstone would be a way to ask for it.
            Request::Withdraw(tombstone) => {
                if !tombstone.body().is_current(now) {
                    return Some(Response::Refused(Refusal::NotCurrent));
                }
                let item = Item::Tombstone(tombstone.clone());
                // It is refused when nothing of the view is held, or a higher tombstone is.
                let _ = self.admit(now, &item, &Source::told(Party::of(from), lent));
                let node = &self.identity.node;
                let deleted = Acknowledgement { node: node.public(), tombstone: tombstone.id(), at: now };
                Some(Response::Deleted(Signed::sign(deleted, node)))
            }
            Request::Inquire(_)
            | Request::Letter { .. }
            | Request::Recall(_)
            | Request::Team(_)
            | Request::Survey(_)
            | Request::Log(_) => None,
            _ => Some(Response::Refused(Refusal::NotKept)),
        }
    }

    /// Judges a lead that does not enter the catalogue. A restricted one counts only from the hub that it names.
    pub(super) fn accept_unkept_lead(
        &mut self,
        now: Timestamp,
        from: &NodeId,
        lead: &Signed<Summary>,
    ) -> bool {
        let summary = lead.body();
        let is_accepted = (!lead.is_restricted() || summary.reach().node() == from)
            && self.catalogue.is_believed(lead, now)
            && published::verify(summary).is_ok();
        if is_accepted {
            self.note_republished(summary);
        }
        is_accepted
    }

    /// A node may hold somebody's old tombstone, and not the newer summary that a search has brought.
    pub(super) fn note_republished(&mut self, summary: &Summary) {
        if self.catalogue.tombstone(&summary.view()).is_some()
            && self.catalogue.summary_of(&summary.view()).is_none()
        {
            let (republished, catalogue) = (&mut self.audience.republished, &self.catalogue);
            if republished.len() > TOMBSTONES_MAX {
                republished.retain(|view, _| catalogue.tombstone(view).is_some());
            }
            republished.insert(summary.view(), summary.sequence());
        }
    }
}
