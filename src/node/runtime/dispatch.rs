//! Requests between nodes: which part answers each kind, and sending those of clients.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    limits::PICKUP_REQUEST_BYTES_MAX,
    message::{Refusal, Response},
    peer::{ChannelId, Contact, Input, PickupAttempts},
    request::{Kind, Request},
};

use super::{Node, NodeError};
use crate::{
    api::{Code, Error, Exit, admin::SendRequest, carried::Bytes, method::Sender},
    clock::now,
    hub::node::server::Requester,
    network::{self, RequestFailure},
};

/// The highest bit that is set in the tokens of these requests.
const FOR_CLIENT: u64 = 1 << 60;

/// Requests for whose responses clients wait.
#[derive(Default)]
pub(crate) struct Asking {
    waiting: BTreeMap<u64, Sender<Bytes>>,
    next_token: u64,
    pub pickup_attempts: PickupAttempts,
    /// Attempts that were over that limit.
    pub pickups_refused: u64,
}

impl Asking {
    /// Whether the response to a request with this token is for a client.
    pub fn is_own(token: u64) -> bool {
        token / FOR_CLIENT == 1
    }

    /// Hands a response to the client that waits for it.
    pub fn answered(&mut self, token: u64, result: Result<Vec<u8>, RequestFailure>) {
        let Some(sender) = self.waiting.remove(&token) else { return };
        // A client that hung up does not want the answer.
        let _ = sender.send(result.map_err(unreachable).map(Bytes));
    }
}

#[knackmesh_macros::operations]
impl Node {
    /// Sends a client's request to another node.
    #[operation(role = Anyone)]
    pub(crate) async fn send_request(
        &mut self,
        params: SendRequest,
        sender: Sender<Bytes>,
    ) -> Result<(), NodeError> {
        if self.network.is_none() {
            let error = Error::new(Exit::Network, "no node runs for this home", "start one: `knack up`");
            let _ = sender.send(Err(error.with_code(Code::NODE_STOPPED)));
            return Ok(());
        }
        let Bytes(bytes) = params.request;
        let token = FOR_CLIENT | self.asking.next_token;
        self.asking.next_token += 1;
        self.asking.waiting.insert(token, sender);
        self.send(network::Command::Request { token, peer: params.node, addresses: params.addresses, bytes })
            .await
    }

    /// Answers another node, within the rate limit of the request's kind. What a handler has changed is on disk before its
    /// response leaves.
    pub(crate) async fn answer_peer(&mut self, from: Contact, to: network::ReplyTo, bytes: Vec<u8>) {
        // A hub has rate limits of its own.
        if let Some(body) = Kind::Hub.body_of(&bytes).filter(|_| self.hub_server.is_some()) {
            return self.answer_hub(&from, body, Requester::Peer(to)).await;
        }
        let response = match Kind::of(&bytes) {
            Some(Kind::Notices) => self.notices.respond(now(), &from, &bytes),
            Some(Kind::Pickup) if bytes.len() <= PICKUP_REQUEST_BYTES_MAX => {
                self.answer_pickup_attempt(&from, &bytes)
            }
            Some(kind) if !kind.is_for_peer() => {
                let response = self.answer_within_limit(&from, &bytes).await;
                response.unwrap_or_else(|refusal| Response::Refused(refusal).encode())
            }
            _ => {
                let channel = ChannelId(self.next_channel);
                self.next_channel += 1;
                self.channels.insert(channel, to);
                return self.inputs.push_back(Input::Request { from, channel, bytes });
            }
        };
        self.respond_to_peer(to, response).await;
    }

    async fn answer_within_limit(&mut self, from: &Contact, bytes: &[u8]) -> Result<Vec<u8>, Refusal> {
        // What its own hub brings has passed that hub's rate limits.
        if !self.is_own_hub(&from.node) && !self.peer.admits_request(now(), from, bytes.len()) {
            return Err(Refusal::Busy);
        }
        match Request::decode(bytes).map_err(|_| Refusal::Malformed)? {
            Request::Sealed(push) => Ok(Box::pin(self.answer_push(from, *push)).await),
            request => self.answer_admitted(from, request).ok_or(Refusal::Malformed),
        }
    }

    /// The response to a request that came directly or sealed, and is not the peer's. `None` for an illegal one.
    pub(crate) fn answer_admitted(&mut self, from: &Contact, request: Request) -> Option<Vec<u8>> {
        match request {
            Request::Withdrawals(request) => Some(self.answer_withdrawals(from, *request)),
            Request::Advert(request) => Some(self.answer_advert(*request)),
            Request::Apply(apply) => Some(self.application(from, &apply, None)),
            Request::Application(complete) => Some(self.application(from, &complete.apply, Some(&complete))),
            Request::Attachment(part) => self.take_part(&part),
            Request::LastMessage(letter) => Some(self.take_last_message(from, &letter)),
            Request::Moved(moved) => self.answer_move(from, *moved),
            Request::Pickup(request) => self.answer_pickup(&request),
            Request::Enrol(request) => Some(self.answer_enrolment(from, &request)),
            Request::Staff(consent) if !crate::system::IS_BROWSER_BUILD => {
                Some(self.answer_staff_consent(from, *consent))
            }
            _ => None,
        }
    }
}

fn unreachable(failure: RequestFailure) -> Error {
    if let RequestFailure::Version(version) = failure {
        return Error::of_version("the other node", version);
    }
    Error::new(
        Exit::Network,
        format!("the other node was not reached: {failure}"),
        "try again when it is online",
    )
    .with_code(Code::PEER_UNREACHABLE)
}
