//! The state of the owner's publication.

use super::{OpenHome, now};
use crate::{
    control::{
        Refusal,
        publication::{GetPublication, PublicationState},
    },
    store::{Act, NETWORK},
};

impl OpenHome {
    pub(super) fn publication_state(&self, _: GetPublication) -> Result<PublicationState, Refusal> {
        let (now, publication) = (now(), self.store.published()?.publication);
        let current =
            publication.as_ref().map(|p| p.summary.body()).filter(|summary| summary.expires() > now);
        let last = self.store.consents.last(NETWORK)?.filter(|last| last.act == Act::Published);
        Ok(PublicationState {
            published: current.map(|summary| summary.content().clone()),
            lease_ends_soon: current.is_some_and(|summary| {
                4 * summary.expires().since_ms(now) <= summary.expires().since_ms(summary.issued())
            }),
            lease_ended: last.and_then(|last| last.until).filter(|until| *until <= now && current.is_none()),
        })
    }
}
