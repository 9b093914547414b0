//! Conversations that follow a member to another hub: she tells her correspondents, and they look for her.

use knackmesh_protocol::{
    hub::{
        moves::Moved,
        request::{Action, Found, Response},
        sealed::{Body, Sealed},
    },
    id::{Id, NodeId},
    limits::HUB_SUMMARIES_MAX,
    message::Envelope,
    request::TypedRequest,
};

use super::{Hubs, outbox::NodeRequest};
use crate::api::{
    Error,
    carried::Cbor,
    hub::{moves::UnconfirmedMove, search::Holding},
    inquiry::{ConfirmMove, FollowSummaries, ListUnconfirmedMoves, ListViewsAtHub},
};

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Leaves a member's change of address for each searcher who has not confirmed it.
    pub(super) async fn announce_move(&self) -> Result<(), Error> {
        for one in self.client.call(ListUnconfirmedMoves {}).await? {
            let (view, topic) = (self.client.home()?.keys()?.view, Id::of(Moved::KIND.name().as_bytes()));
            let request = NodeRequest {
                is_quiet: true,
                ..NodeRequest::new(one.to.clone(), one.hubs.clone(), view, topic, one.moved.to_request())
            };
            match self.leave_request(&request).await {
                Ok(true) => self.establish(&one).await?,
                Ok(false) => {}
                Err(_) => continue,
            }
            if self.await_answer::<Moved>(&request, false).await.is_some() {
                self.client.call(ConfirmMove(one)).await?;
            }
        }
        Ok(())
    }

    /// Sends an empty reply in each open conversation, so that the new hubs do not take its searcher for a stranger.
    async fn establish(&self, one: &UnconfirmedMove) -> Result<(), Error> {
        let view = self.client.home()?.keys()?.view;
        for &(searcher, conversation) in &one.open {
            let body = Body::Response { request: Id::of(&[]), bytes: Vec::new() };
            let Ok(message) = Sealed::new(&view, searcher, conversation, Vec::new(), body) else { continue };
            for hub in &one.moved.hubs {
                self.order(
                    hub,
                    &view,
                    Action::Reply { conversation, message: message.clone(), erasure: false, until: None },
                )
                .await?;
            }
        }
        Ok(())
    }

    /// Asks this home's hubs where its correspondents at a silent hub are now, and an employer their partners too. A node in the DHT
    /// looks public profiles up itself.
    pub(super) async fn look_for_members_of(&self, silent: &NodeId) -> Result<(), Error> {
        let views = self.client.call(ListViewsAtHub { hub: silent.clone() }).await?;
        if views.is_empty() {
            return Ok(());
        }
        if let Some(reader) = self.as_reader().await? {
            let held =
                views.iter().map(|view| (*view, Holding { hub: Some(silent.clone()), tag: None })).collect();
            let (moved, _) = self.look_elsewhere(&reader, &held).await;
            for some in moved.chunks(HUB_SUMMARIES_MAX) {
                let summaries = some.iter().map(|one| Envelope(one.encode())).collect();
                self.client
                    .call(FollowSummaries { found: Cbor(Found { summaries, ..Found::default() }) })
                    .await?;
            }
        }
        let mut gateways = self.gateways().await?;
        gateways.retain(|own| own.hub.node != *silent);
        if gateways.is_empty() || (!self.is_member().await? && !self.connected().await.is_empty()) {
            return Ok(());
        }
        for own in gateways {
            let key = own.key(self.client.home()?.keys()?);
            for some in views.chunks(HUB_SUMMARIES_MAX) {
                let answer = self.order(&own.hub, &key, Action::Summaries(some.to_vec())).await;
                let Ok(Response::Found(found)) = answer else { break };
                self.client.call(FollowSummaries { found: Cbor(found) }).await?;
            }
        }
        Ok(())
    }
}
