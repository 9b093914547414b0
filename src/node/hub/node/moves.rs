//! Members who have changed hubs: a searcher takes their change of address, and a hub looks their summaries up.

use knackmesh_protocol::{
    hub::moves::Moved,
    key::PublicKey,
    message::{self, Refusal},
    peer::Contact,
    request::TypedRequest,
};

use crate::runtime::Node;

impl Node {
    /// The response is the same whether or not there is a conversation with the sender.
    pub(crate) fn answer_move(&mut self, from: &Contact, moved: Moved) -> Option<Vec<u8>> {
        let moved = Some(moved).filter(Moved::is_legal)?;
        let taken = self.own.take_move(&from.node.key()?, moved);
        Some(Moved::response(self.own.commit(taken).map_err(|_| Refusal::Busy)))
    }

    pub(super) fn public_summaries(&self, views: &[PublicKey]) -> Vec<message::Envelope> {
        // The store may lack a withdrawal.
        let views = if self.shelf.refused().is_none() { views } else { &[] };
        let held = views.iter().filter_map(|view| self.shelf.items.summary(view).ok().flatten());
        held.map(|summary| message::Envelope(summary.encode())).collect()
    }
}
