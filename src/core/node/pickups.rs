//! The extension `pickup`: another node collects a credential.

use knackmesh_protocol::{
    extension,
    pickup::{Collect, Handover},
};
use tracing::warn;

use super::Node;

impl Node {
    /// `None` for a claim that was made for another node.
    pub(super) fn answer_pickup(&mut self, request: &Collect) -> Option<Vec<u8>> {
        let claim = request.0.body();
        if claim.node != self.own.identity.node.public() {
            return None;
        }
        let handover = self.own.hand_over(&claim.secret, claim.holder.did());
        let handover = self.own.commit(handover).unwrap_or_else(|error| {
            warn!(%error, hint = error.hint, "a certificate could not be issued to the person who collects it");
            Handover::Unavailable
        });
        Some(extension::response::<Collect>(Ok(handover)))
    }
}
