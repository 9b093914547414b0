//! The header of a summary: all that the catalogue knows of it. A store that keeps headers lets a peer start without decoding summaries.

use super::{Change, Output, Peer, party::Party, room::Origin};
use crate::{
    id::Id,
    key::PublicKey,
    signed::Signed,
    summary::{self, Summary},
    time::Timestamp,
};

/// What identifies a summary and orders it among those of its view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SummaryHeader {
    /// Whose it is.
    pub view: PublicKey,
    /// The id of the signed summary.
    pub id: Id,
    /// Its sequence.
    pub sequence: u64,
    /// When it was signed.
    pub issued: Timestamp,
    /// When its lease ends.
    pub expires: Timestamp,
}

impl SummaryHeader {
    /// A header as it was stored.
    pub fn new(view: PublicKey, id: Id, sequence: u64, issued: Timestamp, expires: Timestamp) -> Self {
        SummaryHeader { view, id, sequence, issued, expires }
    }

    /// The header of a summary.
    pub fn of(signed: &Signed<Summary>) -> Self {
        let summary = signed.body();
        SummaryHeader::new(
            summary.view(),
            signed.id(),
            summary.sequence(),
            summary.issued(),
            summary.expires(),
        )
    }

    pub(super) fn is_current(&self, now: Timestamp) -> bool {
        // The summary of an application has no lease.
        self.issued < self.expires && summary::is_current(self.issued, self.expires, now)
    }
}

impl Peer {
    /// Remembers another view's public summary from before the start, as if it had been among the items of
    /// [`Memory`](super::Memory). Call it before the first input; its outputs come with that.
    pub fn recall(&mut self, summary: &SummaryHeader, now: Timestamp) {
        self.replication.is_established = true;
        let origin = Origin::brought(Party::view(&summary.view));
        if self.catalogue.admit_summary(summary, now, &origin).is_err() && summary.expires <= now {
            self.outputs.push(Output::Persist(Change::Forget(summary.view)));
        }
    }
}
