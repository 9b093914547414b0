//! Logs in the network: what this node asks of cosigners, what it answers as one, and what nodes tell each other.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    id::NodeId,
    limits::LOG_TOLD_BYTES_MAX,
    log::{
        call::{Answer, Call},
        rumour::{Rumour, TOPIC},
    },
    message::{self, Response},
    request::Request,
};
use tracing::warn;

use crate::{
    api::{Error, Exit, method::Sender},
    network::{self, RequestFailure},
    runtime::{Node, NodeError, requests::no_node},
    system::is_browser,
};

/// The highest bit that is set in the tokens of these requests.
const CALL: u64 = 1 << 61;

/// Calls for whose answers commands wait.
#[derive(Default)]
pub(crate) struct Calls {
    waiting: BTreeMap<u64, Sender<Answer>>,
    next_token: u64,
}

impl Calls {
    /// Whether the answer to a request with this token is about logs.
    pub fn is_call(token: u64) -> bool {
        token / CALL == 1
    }

    /// Hands what a node answered to the command that waits for it.
    pub fn answered(&mut self, token: u64, result: Result<Vec<u8>, RequestFailure>) {
        let Some(sender) = self.waiting.remove(&token) else { return };
        let answer = match result.map(|bytes| Response::decode(&bytes)) {
            Ok(Ok(Response::Log(answer))) => Ok(answer),
            Ok(Ok(Response::Refused(message::Refusal::Busy))) => Ok(Answer::said(429, "its node is busy")),
            Ok(_) => Err(Error::new(
                Exit::Network,
                "its node does not support transparency logs",
                "ask its owner to upgrade knack",
            )),
            Err(failure) => {
                Err(Error::new(Exit::Network, failure.to_string(), "ask its owner whether `knack up` runs"))
            }
        };
        // An operator who hung up does not want the answer.
        let _ = sender.send(answer);
    }
}

#[knackmesh_macros::operations]
impl Node {
    #[operation(Computer, WithoutIndex)]
    pub(crate) async fn ask_witness(
        &mut self,
        node: NodeId,
        address: Option<String>,
        call: Call,
        sender: Sender<Answer>,
    ) -> Result<(), NodeError> {
        if self.network.is_none() {
            let _ = sender.send(Err(no_node()));
            return Ok(());
        }
        self.call(node, address, call, Some(sender)).await
    }

    /// Asks another node; the answer goes to `sender`, if anybody waits for it.
    pub(crate) async fn call(
        &mut self,
        peer: NodeId,
        address: Option<String>,
        call: Call,
        sender: Option<Sender<Answer>>,
    ) -> Result<(), NodeError> {
        let token = CALL | self.calls.next_token;
        self.calls.next_token += 1;
        self.calls.waiting.extend(sender.map(|sender| (token, sender)));
        let (addresses, bytes) = (address.into_iter().collect(), Request::Log(call).encode());
        self.send(network::Command::Request { token, peer, addresses, bytes }).await
    }

    /// The response to another node's call. What it changed is on the disk.
    pub(crate) fn called(&mut self, call: Call) -> Response {
        if is_browser() {
            return Response::Log(Answer::unavailable());
        }
        self.own.enforce_retention();
        let answer = self.own.answer_call(call);
        Response::Log(self.own.commit(answer).unwrap_or_else(|error| {
            warn!(%error, "a log request was not answered");
            Answer::unavailable()
        }))
    }

    /// Tells what is known of logs when a node was met. Gossip repeats nothing for somebody who came late, so what speaks against a log is
    /// handed to that node itself.
    pub(crate) async fn tell_of_logs(&mut self, met: &NodeId) -> Result<(), NodeError> {
        let states = self.own.store.log.checked_states()?;
        self.own.rumours.untold.extend(states.into_iter().map(|state| (TOPIC, state)));
        let (mut warnings, mut bytes) = (self.own.store.log.warnings()?, 0);
        warnings.retain(|warning| {
            bytes += warning.len();
            bytes <= LOG_TOLD_BYTES_MAX
        });
        if warnings.is_empty() {
            return Ok(());
        }
        self.call(met.clone(), None, Call::Tell(warnings), None).await
    }

    /// Publishes what is still to be told.
    pub(crate) async fn tell(&mut self) -> Result<(), NodeError> {
        for (topic, rumour) in std::mem::take(&mut self.own.rumours.untold) {
            self.send(network::Command::Gossip { topic: topic.to_owned(), bytes: rumour.into_bytes() })
                .await?;
        }
        Ok(())
    }

    /// Judges what gossip tells of a log.
    pub(crate) fn hear(&mut self, topic: &str, bytes: &[u8]) -> network::Verdict {
        let rumour = std::str::from_utf8(bytes).ok().and_then(|text| Rumour::read(text).ok());
        let Some(rumour) = rumour.filter(|rumour| rumour.topic() == topic) else {
            return network::Verdict::Reject;
        };
        match self.own.hear(&rumour) {
            Ok(true) => network::Verdict::Accept,
            Ok(false) => network::Verdict::Ignore,
            Err(error) => {
                warn!(%error, "log gossip from another node was not saved");
                network::Verdict::Accept
            }
        }
    }
}
