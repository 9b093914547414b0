//! Extensions of the request protocol: answering those of other nodes, and sending those of clients.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    advert::GetAdvert,
    application::{Apply, Complete},
    extension::Envelope,
    message::{Refusal, Response},
    peer::{Contact, PickupAttempts},
    pickup::Collect,
};

use super::{Node, NodeError, methods::Sender};
use crate::hub::node::server::Requester;
use crate::{
    api::{Code, Error, Exit, admin::SendExtension, carried::Bytes},
    clock::now,
    network::{self, RequestFailure},
};

/// The highest bit that is set in the tokens of these requests.
const EXTENSION: u64 = 1 << 60;

/// Requests for whose responses clients wait.
#[derive(Default)]
pub(crate) struct Extensions {
    waiting: BTreeMap<u64, Sender<Bytes>>,
    next_token: u64,
    pub pickup_attempts: PickupAttempts,
    /// Attempts that were over that limit.
    pub pickups_refused: u64,
}

impl Extensions {
    /// Whether the response to a request with this token is to an extension.
    pub fn is_own(token: u64) -> bool {
        token / EXTENSION == 1
    }

    /// Hands a response to the client that waits for it.
    pub fn answered(&mut self, token: u64, result: Result<Vec<u8>, RequestFailure>) {
        let Some(sender) = self.waiting.remove(&token) else { return };
        // A client that hung up does not want the answer.
        let _ = sender.send(result.map_err(unreachable).map(Bytes));
    }
}

impl Node {
    /// Sends a client's request to another node.
    pub(crate) async fn send_extension(
        &mut self,
        params: SendExtension,
        sender: Sender<Bytes>,
    ) -> Result<(), NodeError> {
        if self.network.is_none() {
            let error = Error::new(Exit::Network, "no node runs for this home", "start one: `knack up`");
            let _ = sender.send(Err(error.with_code(Code::NODE_STOPPED)));
            return Ok(());
        }
        let Bytes(bytes) = params.request;
        let token = EXTENSION | self.extensions.next_token;
        self.extensions.next_token += 1;
        self.extensions.waiting.insert(token, sender);
        self.send(network::Command::Request { token, peer: params.node, addresses: params.addresses, bytes })
            .await
    }

    /// Answers another node. What a handler has changed is on disk before its response leaves.
    pub(crate) async fn answer_extension(&mut self, from: &Contact, to: network::ReplyTo, bytes: &[u8]) {
        // A hub has rate limits of its own.
        if self.hub_server.is_some()
            && let Some(envelope) = Envelope::decode(bytes).ok().filter(|envelope| envelope.name() == "hub")
        {
            return self.answer_hub(from, envelope.body(), Requester::Peer(to)).await;
        }
        if let Some(response) = self.answer_pickup_attempt(from, bytes) {
            return self.respond_to_peer(to, response).await;
        }
        let refused = |refusal| Response::Refused(refusal).encode();
        // What its own hub brings has passed that hub's rate limits.
        let is_admitted = self.is_own_hub(&from.node) || self.peer.admits_extension(now(), from, bytes.len());
        let bytes = match is_admitted.then(|| Envelope::decode(bytes)) {
            None => refused(Refusal::Busy),
            Some(Err(_)) => refused(Refusal::Malformed),
            Some(Ok(envelope)) if envelope.name() == "sealed" => match envelope.open() {
                Some(push) => Box::pin(self.answer_push(from, push)).await,
                None => refused(Refusal::Malformed),
            },
            Some(Ok(envelope)) => {
                self.extension(from, &envelope).await.unwrap_or_else(|| refused(Refusal::Malformed))
            }
        };
        self.respond_to_peer(to, bytes).await;
    }

    /// The response of an extension's handler; `None` for an unknown name or an illegal body.
    pub(crate) async fn extension(&mut self, from: &Contact, envelope: &Envelope) -> Option<Vec<u8>> {
        match envelope.name() {
            "withdrawals" => self.answer_withdrawals(from, envelope),
            "attachment" => self.take_part(envelope),
            "moved" => self.answer_move(from, envelope),
            "enrol" => Some(self.answer_enrolment(from, &envelope.open()?)),
            "staff" if !crate::system::IS_BROWSER_BUILD => {
                Some(self.answer_staff_consent(from, envelope.open()?))
            }
            "last-message" => self.take_last_message(from, envelope),
            <Collect as knackmesh_protocol::extension::Extension>::NAME => {
                self.answer_pickup(&envelope.open()?)
            }
            <Apply as knackmesh_protocol::extension::Extension>::NAME
            | <Complete as knackmesh_protocol::extension::Extension>::NAME => {
                Some(self.application(from, envelope))
            }
            <GetAdvert as knackmesh_protocol::extension::Extension>::NAME => {
                Some(self.answer_advert(envelope.open()?))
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
