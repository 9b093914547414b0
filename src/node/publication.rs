//! The state of the owner's publication.

use knackmesh_protocol::{summary::Summary, time::Timestamp};

use super::{Node, OpenHome, now};
use crate::{
    control::{
        Refusal,
        publication::{GetPublication, PublicationState},
    },
    store::{Act, NETWORK},
};

/// The setting that holds the end of the last publication which other nodes may have received.
const SHARED_UNTIL: &str = "shared_until";

impl Node {
    /// Records that the publication can have left this machine.
    pub(super) fn note_shared(&mut self) {
        let Some(until) = self.peer.publication().map(|p| p.summary.body().expires()) else { return };
        if self.own.shared_until != Some(until) && !self.peer.peers().is_empty() {
            self.own.shared_until = Some(until);
            let written = self.own.store.set(SHARED_UNTIL, &until).map_err(Refusal::from);
            if let Err(error) = self.own.commit(written) {
                tracing::warn!(%error, "that the publication was shared is not recorded");
            }
        }
    }
}

impl OpenHome {
    /// Records, before a first publication, that no other node has a copy.
    pub(super) fn note_unshared(&self) -> Result<(), Refusal> {
        if self.store.setting::<Timestamp>(SHARED_UNTIL)?.is_none()
            && self.store.published()?.publication.is_none()
        {
            self.store.set(SHARED_UNTIL, &Timestamp::from_unix_ms(0))?;
        }
        Ok(())
    }

    pub(super) fn publication_state(&self, _: GetPublication) -> Result<PublicationState, Refusal> {
        let (now, publication) = (now(), self.store.published()?.publication);
        let current =
            publication.as_ref().map(|p| p.summary.body()).filter(|summary| summary.expires() > now);
        let last = self.store.consents.last(NETWORK)?.filter(|last| last.act == Act::Published);
        let is_ending = |summary: &&Summary| {
            4 * summary.expires().since_ms(now) <= summary.expires().since_ms(summary.issued())
        };
        Ok(PublicationState {
            published: current.map(|summary| summary.content().clone()),
            // A publication of an earlier release has no record, and may have spread.
            shared: current.is_some()
                && self.store.setting::<Timestamp>(SHARED_UNTIL)?.is_none_or(|until| until > now),
            lease_ending: current.filter(is_ending).map(Summary::expires),
            lease_ended: last.and_then(|last| last.until).filter(|until| *until <= now && current.is_none()),
        })
    }
}
