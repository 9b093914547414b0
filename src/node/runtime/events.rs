//! What the network tells a node, and which part of it each thing goes to.

use knackmesh_protocol::{
    log::rumour,
    peer::{Failure, GossipId, Input, LookUpId, RequestId},
};
use tracing::{debug, info, warn};

use super::{Asking, Calls, Node, Post, Rounds, Spreading};
use crate::{hub::node::forwarding::Outgoing, network, system::is_browser};

impl Node {
    /// What the network tells, as an input.
    pub(crate) async fn event(&mut self, event: network::Event) {
        let input = match event {
            network::Event::Request { .. }
            | network::Event::Gossip { .. }
            | network::Event::Connected { .. }
                if is_browser() =>
            {
                return;
            }
            network::Event::Listening { address } => {
                info!(%address, "listening");
                return;
            }
            network::Event::Connected { peer } => {
                self.remember_at
                    .get_or_insert_with(|| tokio::time::Instant::now() + super::joining::REMEMBER_EVERY);
                if let Err(error) = self.tell_of_logs(&peer).await {
                    warn!(%error, "log gossip was not sent");
                }
                self.post.hurry(&peer);
                self.rounds.hurry(&peer);
                self.hurry_relays(&peer);
                self.spreading.connected(&peer);
                Input::Connected(peer)
            }
            network::Event::Disconnected { peer } => {
                self.spreading.disconnected(&peer);
                Input::Disconnected(peer)
            }
            network::Event::Gossip { message, topic, bytes, .. }
                if topic == rumour::TOPIC || topic == rumour::DISAVOWALS_TOPIC =>
            {
                let verdict = self.hear(&topic, &bytes);
                if let Err(error) = self.send(network::Command::GossipVerdict { message, verdict }).await {
                    debug!(%error, "not judged");
                }
                return;
            }
            network::Event::Gossip { message, from, topic, bytes } => {
                let id = GossipId(self.next_gossip);
                self.next_gossip += 1;
                self.gossip.insert(id, message);
                Input::Gossip { message: id, from, topic, bytes }
            }
            network::Event::Request { from, reply, bytes } => {
                return self.answer_peer(from, reply, bytes).await;
            }
            network::Event::Response { token, result, .. } if Post::is_parcel(token) => {
                self.delivered(token, result);
                return;
            }
            network::Event::Response { token, result, .. } if Rounds::is_round(token) => {
                return self.conferred(token, result);
            }
            network::Event::Response { token, result, .. } if Spreading::is_own(token) => {
                return self.spreading.answered(&self.shelf.items, token, result);
            }
            network::Event::Response { token, result, .. } if !is_browser() && Outgoing::is_own(token) => {
                return self.hub_request_ended(token, result).await;
            }
            network::Event::Response { token, result, .. } if Calls::is_call(token) => {
                return self.calls.answered(token, result);
            }
            network::Event::Response { token, result, .. } if Asking::is_own(token) => {
                return self.asking.answered(token, result);
            }
            network::Event::Response { token, result, .. } => {
                let result = result.map_err(|failure| match failure {
                    network::RequestFailure::Timeout => Failure::Timeout,
                    _ => Failure::Unreachable,
                });
                if result.as_ref().is_ok_and(|bytes| self.recall_statuses(token, bytes)) {
                    return;
                }
                Input::Response { request: RequestId(token), result }
            }
            network::Event::RecordOffered { from: _, key, value } => Input::RecordOffered { key, value },
            network::Event::Closest { token: crate::hub::node::indexing::PROVIDERS, nodes, .. } => {
                self.peer.offer_index_hubs(
                    crate::clock::now(),
                    nodes.into_iter().map(|contact| contact.node).collect(),
                );
                Input::Wake
            }
            network::Event::Closest { token, nodes, place } => {
                Input::Closest { look_up: LookUpId(token), nodes, place }
            }
            network::Event::RecordFound { token, values, effort: _ } => {
                self.post.exchange.found(&values);
                self.record_found(token, &values);
                return;
            }
        };
        self.inputs.push_back(input);
    }
}
