//! Requests to other nodes through a hub, which keeps each until its receiver answers, and then the answer.
//!
//! Nothing here is durable. The sender polls, and sends again what the hub lacks, so a kill or a restored hub loses nothing.

use std::{collections::BTreeSet, time::Duration};

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Denial, Push, Response},
        sealed::{Body, Sealed},
    },
    id::Id,
    key::{PublicKey, SecretKey},
    limits::HUBS_MAX,
    request::TypedRequest,
};
use tokio::time::sleep;

use super::{Hubs, outbox::NodeRequest, transport::unexpected};
use crate::{
    api::{
        Code, Error,
        carried::{Bytes, Cbor},
        hub::{
            AnswerRequests, GetRequest, ListUnanswered, NoteNodeHub, NoteResponse, OwnHubs,
            requests::{Subject, Unanswered, node_and_hub},
        },
        issuer::GetIssuesCopies,
        team::HasContracts,
    },
    backoff::Backoff,
    duties::Pass,
    partial::Partial,
    read_response, unsupported,
};

/// The pauses between passes after something has happened.
const POLLING: Backoff = Backoff::new(Duration::from_millis(250), Duration::from_secs(60));
/// How often a workspace checks that its hub still has an open contract.
const INVITATION_CHECK: Duration = Duration::from_secs(6 * 3600);
/// The pauses before each poll of a new request, in milliseconds. A receiver that is online answers within them.
const POLLS_MS: [u64; 5] = [50, 100, 250, 500, 1000];
/// Fetches in one pass, so that a hub that always has more keeps nothing from being sent.
const FETCHES_IN_A_ROW: usize = 64;

/// A hub of this home, and the key by which it knows the home.
struct Carrier {
    hub: HubAddress,
    signer: SecretKey,
    member: Option<PublicKey>,
    is_used: bool,
}

/// A sealed request at one hub.
struct Slot {
    hub: HubAddress,
    signer: SecretKey,
    message: Sealed,
    /// The hubs that the message names as the sender's.
    named: Vec<HubAddress>,
}

enum Polled {
    Absent,
    Waiting,
    Answered(Vec<u8>),
}

/// What came of the requests that waited for this home.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Found {
    Nothing,
    /// The node was busy, and they stay at the hub.
    Deferred,
    Answered,
}

/// What the passes over requests remember.
#[derive(Default)]
pub(crate) struct Carrying {
    /// The passes since something last happened.
    quiet: Option<u32>,
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Remembers the hub that a member's invitation to a contract or a survey names, so that what is for its sender goes there.
    /// `text` may be a whole e-mail. Nothing happens for an invitation without a hub.
    ///
    /// # Errors
    /// When the home cannot be written.
    pub async fn note_invitation(&self, text: &str) -> Result<(), Error> {
        let is_part = |c: char| c.is_ascii_alphanumeric() || c == '/';
        let ends = text.split('@').skip(1).filter_map(|rest| rest.split(|c| !is_part(c)).next());
        match ends.filter_map(node_and_hub).next() {
            Some((node, Some(hub))) => self.client.call(NoteNodeHub { node, hub: HubAddress::of(hub) }).await,
            _ => Ok(()),
        }
    }

    /// Whether hubs keep the present state of a contract for all who have not got it. `None` when nothing of it is for a hub,
    /// or no node runs.
    #[doc(hidden)]
    pub async fn is_contract_at_hub(&self, contract: Id) -> Option<bool> {
        let unanswered = self.client.call(ListUnanswered {}).await.or_log("unanswered requests")?;
        let own =
            unanswered.iter().filter(|one| matches!(one.subject, Subject::Team(id, _) if id == contract));
        own.map(|one| one.is_at_hub).reduce(|all, one| all && one)
    }

    /// Whether a hub could carry a request to a node with these hubs.
    pub(super) async fn can_carry(&self, hubs: &[HubAddress]) -> Result<bool, Error> {
        Ok(!hubs.is_empty() || self.carriers().await?.iter().any(|own| own.is_used))
    }

    /// Leaves a request at a hub, unless it is there, and returns the answer; `None` while it waits there. An answer that is not
    /// `is_final` is asked for again. `on_waiting` is polled once the hub has the request.
    pub(crate) async fn ask_node<E: TypedRequest>(
        &self,
        request: &NodeRequest,
        is_final: impl Fn(&E::Response) -> bool,
        on_waiting: impl Future<Output = ()>,
    ) -> Result<Option<E::Response>, Error> {
        let (slot, polled) = self.find_slot(request, None).await?;
        let is_new = match polled {
            Polled::Answered(bytes) => {
                if let Some(answer) = Some(read_response::<E>(&bytes)?).filter(&is_final) {
                    return Ok(Some(answer));
                }
                self.fill(&slot, request, true).await?;
                true
            }
            Polled::Absent => true,
            Polled::Waiting => false,
        };
        on_waiting.await;
        let answer = if is_new { self.poll_briefly(&slot, request).await } else { None };
        answer.map(|bytes| read_response::<E>(&bytes)).transpose()
    }

    /// Leaves a request at a hub, unless it is there. Returns whether the hub lacked it.
    pub(crate) async fn leave_request(&self, request: &NodeRequest) -> Result<bool, Error> {
        Ok(matches!(self.find_slot(request, None).await?.1, Polled::Absent))
    }

    /// The same, and also if the hub has an answer to it that is not `is_final`.
    pub(crate) async fn renew_request<E: TypedRequest>(
        &self,
        request: &NodeRequest,
        is_final: impl Fn(&E::Response) -> bool,
    ) -> Result<(), Error> {
        let (slot, polled) = self.find_slot(request, None).await?;
        let Polled::Answered(bytes) = polled else { return Ok(()) };
        if is_final(&read_response::<E>(&bytes)?) {
            return Ok(());
        }
        self.fill(&slot, request, true).await
    }

    /// The answer to a request that was left, unless that is a refusal. With `waits`, a receiver that is online has time for it.
    pub(crate) async fn await_answer<E: TypedRequest>(
        &self,
        request: &NodeRequest,
        waits: bool,
    ) -> Option<E::Response> {
        let (slot, polled) = self.find_slot(request, None).await.or_log("a request's answer")?;
        match polled {
            Polled::Answered(bytes) => read_response::<E>(&bytes).ok(),
            _ if waits => read_response::<E>(&self.poll_briefly(&slot, request).await?).ok(),
            _ => None,
        }
    }

    async fn poll_briefly(&self, slot: &Slot, request: &NodeRequest) -> Option<Vec<u8>> {
        for pause_ms in POLLS_MS {
            sleep(Duration::from_millis(pause_ms)).await;
            if let Ok(Polled::Answered(bytes)) = self.poll(slot, request).await {
                return Some(bytes);
            }
        }
        None
    }

    /// Brings a sealed request to its receiver without a hub.
    pub(crate) async fn ask_directly<E: TypedRequest>(
        &self,
        request: &NodeRequest,
        addresses: Vec<String>,
    ) -> Result<E::Response, Error> {
        let push = Push::direct(seal(request, &[])?, crate::clock::now());
        read_response::<E>(&unseal(
            request,
            &self.client.ask_peer(request.to.clone(), addresses, &push).await?,
        )?)
    }

    /// Answers the requests that wait at this home's hubs, and sends its own.
    pub(crate) async fn requests_pass(self, pass: &mut Pass<'_>, state: &mut Carrying) -> Result<(), Error> {
        let mut is_active = false;
        // A workspace's hub rings for a request, but not for an answer.
        let (carriers, mut polls) = (self.carriers().await, false);
        for own in pass.or_retry(carriers) {
            polls |= !self.is_host(&own.hub.node);
            match self.answer_waiting(&own).await {
                Ok(found) => {
                    (is_active, polls) =
                        (is_active || found == Found::Answered, polls || found != Found::Nothing)
                }
                Err(error) => pass.problems.push(error),
            }
        }
        if self.client.tenancy.is_none()
            && let Err(error) = self.announce_move().await
        {
            tracing::debug!(%error, "a change of hubs is announced later");
        }
        if !crate::system::is_browser() || self.client.call(HasContracts {}).await? {
            is_active |= self.client.team().collect_awaited(pass).await;
        }
        // What follows a failure must not overtake it.
        let mut stalled = BTreeSet::new();
        let unanswered = self.client.call(ListUnanswered {}).await;
        for one in pass.or_retry(unanswered) {
            // Nobody answers a contract that waits for its invitees.
            match one.is_at_hub && self.client.tenancy.is_some() {
                true => pass.again_in(INVITATION_CHECK),
                false => polls = true,
            }
            if stalled.contains(&one.to) {
                continue;
            }
            match self.advance(&one).await {
                Ok(has_moved) => is_active |= has_moved,
                Err(error) => {
                    stalled.insert(one.to);
                    pass.problems.push(error);
                }
            }
        }
        state.quiet = if is_active { Some(0) } else { state.quiet.map(|passes| passes.saturating_add(1)) };
        if polls || is_active {
            pass.again_in(POLLING.pause(state.quiet.unwrap_or(u32::MAX)));
        }
        Ok(())
    }

    async fn carriers(&self) -> Result<Vec<Carrier>, Error> {
        let OwnHubs { memberships, joined } = self.stored_hubs().await?;
        if memberships.is_empty() && joined.is_empty() {
            return Ok(Vec::new());
        }
        let keys = self.client.home()?.keys()?;
        let member = Some(keys.view.public());
        let memberships = memberships.into_iter().map(|one| Carrier {
            is_used: one.is_used(),
            hub: one.hub,
            signer: keys.view.clone(),
            member,
        });
        let joined = joined.into_iter().map(|one| Carrier {
            hub: one.hub,
            signer: keys.node.clone(),
            member: None,
            is_used: true,
        });
        Ok(memberships.chain(joined).collect())
    }

    /// An issuer also answers the requests that are addressed to its DID.
    async fn answer_waiting(&self, own: &Carrier) -> Result<Found, Error> {
        let (keys, former) = self.client.home()?.key_generations()?;
        let mut found = self.answer_as(own, &keys.node, own.member).await?;
        // Erasure requests, enrolments and void codes still name a replaced node.
        for old in &former {
            match self.answer_as(own, &old.node, None).await {
                Err(error) if error.exit == crate::api::Exit::Refused => {}
                result => found = found.max(result?),
            }
        }
        let is_issuer = own.is_used && self.client.call(GetIssuesCopies {}).await?;
        Ok(if is_issuer { found.max(self.answer_as(own, &keys.root, None).await?) } else { found })
    }

    async fn answer_as(
        &self,
        own: &Carrier,
        key: &SecretKey,
        member: Option<PublicKey>,
    ) -> Result<Found, Error> {
        for round in 0..FETCHES_IN_A_ROW {
            let receive = Action::Receive { member };
            let Response::Messages { messages, more } = self.order(&own.hub, key, receive).await? else {
                return Err(unexpected());
            };
            if messages.is_empty() {
                return Ok(if round > 0 { Found::Answered } else { Found::Nothing });
            }
            let messages = Cbor(messages);
            let Cbor(answers) = self.client.call(AnswerRequests { messages }).await?;
            // A collected certificate may be the first of a new status list, which its holder fetches at once.
            if !crate::system::IS_BROWSER_BUILD && !answers.is_empty() {
                self.client.shares().deliver_at(&own.hub.node).await;
            }
            for answer in &answers {
                self.order(&own.hub, key, answer.clone()).await?;
            }
            if answers.is_empty() || !more {
                return Ok(if round > 0 || !answers.is_empty() { Found::Answered } else { Found::Deferred });
            }
        }
        Ok(Found::Answered)
    }

    /// Sends one of the node's requests, or hands it the response. Returns whether either happened.
    async fn advance(&self, one: &Unanswered) -> Result<bool, Error> {
        let Some(request) = self.step_of(one, one.steps.saturating_sub(1)).await? else { return Ok(false) };
        let response = match self.find_slot(&request, Some(one)).await?.1 {
            Polled::Waiting if one.is_at_hub || matches!(one.subject, Subject::Parcel(_)) => {
                return Ok(false);
            }
            Polled::Waiting | Polled::Absent => None,
            Polled::Answered(bytes) => Some(Bytes(bytes)),
        };
        self.client.call(NoteResponse { to: one.to.clone(), subject: one.subject, response }).await?;
        Ok(true)
    }

    async fn step_of(&self, one: &Unanswered, step: usize) -> Result<Option<NodeRequest>, Error> {
        let (to, hubs, subject) = (one.to.clone(), one.hubs.clone(), one.subject);
        let Some(Bytes(bytes)) = self.client.call(GetRequest { to: to.clone(), subject, step }).await? else {
            return Ok(None);
        };
        let topic = match subject {
            Subject::Parcel(_) => Id::of(&bytes),
            // The hub sees the topic, and whoever knows a contract's id can read it.
            Subject::Team(contract, _) => Id::of(&contract.0),
        };
        Ok(Some(NodeRequest::new(to, hubs, self.client.home()?.keys()?.node, topic, bytes)))
    }

    /// Deletes a request that still waits at a hub.
    pub(crate) async fn retract(&self, request: &NodeRequest) -> Result<(), Error> {
        for slot in self.slots(request).await? {
            self.order(
                &slot.hub,
                &slot.signer,
                Action::Retract { to: request.to.clone(), topic: request.topic },
            )
            .await?;
        }
        Ok(())
    }

    /// Where a request can wait: at the receiver's hubs, then at this home's.
    async fn slots(&self, request: &NodeRequest) -> Result<Vec<Slot>, Error> {
        let (mut own, node) = (self.carriers().await?, self.client.home()?.keys()?.node);
        own.retain(|own| own.is_used);
        let is_named = request.from.public() == node.public();
        let named: Vec<_> =
            own.iter().filter(|_| is_named).take(HUBS_MAX).map(|own| own.hub.clone()).collect();
        let message = seal(request, &named)?;
        // Another hub cannot link what this home sends to two nodes.
        let context = [node.seed().as_slice(), request.to.as_bytes()].concat();
        let stranger = SecretKey::from_seed(blake3::derive_key("knackmesh/1 node request key", &context));
        let slot = |hub: &HubAddress| {
            let own = own.iter().find(|own| own.hub.node == hub.node);
            let (hub, signer) = own.map_or((hub, &stranger), |own| (&own.hub, &own.signer));
            let signer = if request.is_anonymous { &request.from } else { signer };
            Slot { hub: hub.clone(), signer: signer.clone(), message: message.clone(), named: named.clone() }
        };
        Ok(request.hubs.iter().chain(own.iter().map(|own| &own.hub)).map(slot).collect())
    }

    /// The first hub that has the request or takes it, and what it had. This home's hubs are asked only if the receiver has
    /// none, or has left them: they cannot reach another hub's member.
    async fn find_slot(
        &self,
        request: &NodeRequest,
        of: Option<&Unanswered>,
    ) -> Result<(Slot, Polled), Error> {
        let mut failure: Option<Error> = None;
        for (index, slot) in self.slots(request).await?.into_iter().enumerate() {
            if index == request.hubs.len() && failure.is_some() {
                break;
            }
            match self.poll_or_fill(&slot, request, of).await {
                Ok(polled) => return Ok((slot, polled)),
                Err(error) if error.code == Code::PEER_UNSUPPORTED => return Err(error),
                Err(error) if error.code == Code::HUB_NOT_MEMBER => {}
                Err(error) => failure = failure.or(Some(error)),
            }
        }
        Err(failure.unwrap_or_else(|| Denial::NotMember.into()))
    }

    async fn poll_or_fill(
        &self,
        slot: &Slot,
        request: &NodeRequest,
        of: Option<&Unanswered>,
    ) -> Result<Polled, Error> {
        let polled = self.poll(slot, request).await?;
        if !matches!(polled, Polled::Absent) {
            return Ok(polled);
        }
        if let Some(one) = of {
            for step in 0..one.steps.saturating_sub(1) {
                let Some(part) = self.step_of(one, step).await? else { break };
                let (hub, signer, message) =
                    (slot.hub.clone(), slot.signer.clone(), seal(&part, &slot.named)?);
                self.fill(&Slot { hub, signer, message, named: Vec::new() }, &part, false).await?;
            }
        }
        // Contracts are compared at every start, which is no news.
        let notifies = of.is_none_or(|one| one.has_step || matches!(one.subject, Subject::Parcel(_)));
        self.fill(slot, request, notifies).await.map(|()| polled)
    }

    async fn fill(&self, slot: &Slot, request: &NodeRequest, notifies: bool) -> Result<(), Error> {
        let send = Action::Send {
            to: request.to.clone(),
            topic: request.topic,
            message: slot.message.clone(),
            notifies: notifies && !request.is_quiet,
        };
        self.order(&slot.hub, &slot.signer, send).await.map(drop)
    }

    async fn poll(&self, slot: &Slot, request: &NodeRequest) -> Result<Polled, Error> {
        let poll = Action::Poll { to: request.to.clone(), topic: request.topic, id: slot.message.id() };
        match self.order(&slot.hub, &slot.signer, poll).await? {
            Response::Absent => Ok(Polled::Absent),
            Response::Done => Ok(Polled::Waiting),
            Response::Forwarded(bytes) => open(request, &bytes).map(Polled::Answered),
            _ => Err(unexpected()),
        }
    }
}

fn seal(request: &NodeRequest, hubs: &[HubAddress]) -> Result<Sealed, Error> {
    let to = request.reader().ok_or_else(unsupported)?;
    Sealed::new(&request.from, to, to, hubs.to_vec(), Body::Request(request.bytes.clone()))
        .map_err(|_| Denial::TooLarge.into())
}

/// The response, if the receiver signed it for this very request. Whatever else a hub returns decides nothing.
fn open(request: &NodeRequest, bytes: &[u8]) -> Result<Vec<u8>, Error> {
    let sealed = Push::read_response(bytes).map_err(|_| unsupported())?;
    unseal(request, &sealed)
}

fn unseal(request: &NodeRequest, sealed: &Sealed) -> Result<Vec<u8>, Error> {
    let message = sealed.open(&request.from).map_err(|_| unexpected())?;
    match message.body {
        Body::Response { request: id, bytes }
            if id == Id::of(&request.bytes) && Some(message.from) == request.reader() =>
        {
            Ok(bytes)
        }
        _ => Err(unexpected()),
    }
}
