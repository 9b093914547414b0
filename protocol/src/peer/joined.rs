//! The hubs that an employer has joined, and the leads that a search uses without keeping them.
//!
//! Invariant: a restricted summary is in no catalogue.
//!
//! Specification: `spec/summary.md`, "Restricted summaries".

use std::collections::{BTreeMap, BTreeSet};

use super::Peer;
use crate::{
    id::NodeId, key::PublicKey, limits::TOMBSTONES_MAX, published, signed::Signed, summary::Summary,
    time::Timestamp,
};

#[derive(Default)]
pub(super) struct Audience {
    /// The hubs that this node has joined as an employer.
    joined: BTreeSet<NodeId>,
    /// The sequences of restricted leads that are newer than a tombstone held here.
    republished: BTreeMap<PublicKey, u64>,
}

impl Audience {
    pub fn joined(&self) -> &BTreeSet<NodeId> {
        &self.joined
    }

    /// Whether an unkept summary of the view above this ceiling was seen.
    pub fn has_republished(&self, view: &PublicKey, ceiling: u64) -> bool {
        self.republished.get(view).is_some_and(|sequence| *sequence > ceiling)
    }
}

impl Peer {
    /// Names the hubs that this node has joined as an employer. Every search asks them, and waits for them.
    pub fn set_joined_hubs(&mut self, hubs: impl IntoIterator<Item = NodeId>) {
        self.audience.joined = hubs.into_iter().collect();
    }

    /// Whether a node is one of the joined hubs.
    pub fn has_joined(&self, node: &NodeId) -> bool {
        self.audience.joined.contains(node)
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
