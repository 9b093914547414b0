//! Members who have changed hubs: a searcher takes their change of address, and a hub looks their summaries up.

use knackmesh_protocol::{
    hub::{
        moves::Moved,
        request::{Found, Response},
    },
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

    pub(super) fn summaries_of(&self, views: &[PublicKey]) -> Response {
        let mut found = Found::default();
        // The store may lack a withdrawal.
        if self.shelf.refused().is_none() {
            let held = views.iter().filter_map(|view| self.shelf.items.summary(view).ok().flatten());
            let visible = held.filter(|summary| self.peer.is_members_only() || !summary.is_restricted());
            found.summaries = visible.map(|summary| message::Envelope(summary.encode())).collect();
        }
        Response::Found(found)
    }
}
