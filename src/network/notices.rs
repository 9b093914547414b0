//! Requests about notices, under a protocol name of their own: nodes that do not speak it see nothing of them.
//!
//! They go to connected nodes alone, so nobody is dialled for them.

use std::collections::HashMap;

use knackmesh_protocol::{id::NodeId, limits};
use libp2p::request_response::{Event as RpcEvent, Message, OutboundRequestId};

use crate::{Event, ReplyTo, RequestFailure, address, codec::Body, requests::failure, swarm::Driver};

/// Requests of this node that have no response yet, with their tokens.
#[derive(Default)]
pub(super) struct Asked(HashMap<OutboundRequestId, u64>);

impl Driver {
    pub(super) fn ask_notices(&mut self, token: u64, node: &NodeId, bytes: Vec<u8>) {
        let peer = address::peer_of(node).filter(|peer| self.swarm.is_connected(peer));
        let Some(peer) = peer.filter(|_| bytes.len() <= limits::MESSAGE_BYTES_MAX) else {
            let result = Err(RequestFailure::Unreachable);
            return self.emit(Event::NoticesAnswered { token, result });
        };
        let id = self.swarm.behaviour_mut().notices.send_request(&peer, Body::own(bytes));
        self.asked.0.insert(id, token);
    }

    /// Fails every request that has no response yet.
    pub(super) fn abandon_notices(&mut self) {
        for token in std::mem::take(&mut self.asked.0).into_values() {
            self.emit(Event::NoticesAnswered { token, result: Err(RequestFailure::Unreachable) });
        }
    }

    pub(super) fn on_notices(&mut self, event: RpcEvent<Body, Vec<u8>>) {
        match event {
            RpcEvent::Message { peer, message: Message::Request { request, channel, .. }, .. } => {
                self.emit_from_contact(&peer, |from| Event::NoticesAsked {
                    from,
                    reply: ReplyTo { channel: crate::Channel::Swarm { channel, _held: request.held } },
                    bytes: request.bytes,
                });
            }
            RpcEvent::Message { peer, message: Message::Response { request_id, response }, .. } => {
                if let Some(token) = self.asked.0.remove(&request_id) {
                    self.emit_from_contact(&peer, |from| Event::NoticesAnswered {
                        token,
                        result: Ok((from.group, response)),
                    });
                }
            }
            RpcEvent::OutboundFailure { request_id, error, peer, .. } => {
                tracing::debug!(%peer, %error, "a request about notices failed");
                if let Some(token) = self.asked.0.remove(&request_id) {
                    self.emit(Event::NoticesAnswered { token, result: Err(failure(&error)) });
                }
            }
            RpcEvent::InboundFailure { .. } | RpcEvent::ResponseSent { .. } => {}
        }
    }
}
