//! Requests between nodes that a hub carries: which of this node's can go that way, and answering those of others.
//!
//! A sealed request is handled by the code of a direct one. Direct attempts go on beside it, since every handler takes a repeat.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    copies::{Copies, GetCopies, Original},
    forget::Forget,
    hub::{
        request::{Action, Push, Stored},
        sealed::{Body, Sealed},
    },
    id::{Id, NodeId},
    key::PublicKey,
    message::{Refusal, Response},
    peer::{ChannelId, Contact, Group, Identity, Input, Output},
    reissue::{Reissue, Reissued},
    request::{Kind, Request, TypedRequest},
};
use tracing::warn;

use crate::{
    api::{
        Error, Exit,
        carried::{Bytes, Cbor},
        hub::requests::{Subject, Unanswered},
    },
    clock::now,
    inquiry::routing::Way,
    open_home::OpenHome,
    runtime::Node,
};

/// The hub's name for a sender's party, as a group for the rate limits.
fn group_of(stored: &Stored) -> Group {
    Group::v6((u128::from(stored.party) << 64).to_be_bytes())
}

#[knackmesh_macros::operations]
impl Node {
    /// What waits for other nodes, in the order in which each is to get it.
    ///
    /// A member sends everything through a hub, and so does anybody to a member. An employer's hub takes what failed directly,
    /// and everything while no node is connected.
    #[operation(name = ListUnanswered, role = Recruiter)]
    pub(crate) fn unanswered(&mut self) -> Result<Vec<Unanswered>, Error> {
        let known: BTreeMap<_, _> = self.own.node_hubs()?.into_iter().collect();
        let (is_member, has_joined) =
            (!self.own.used_hubs()?.is_empty(), !self.own.all_joined_hubs()?.is_empty());
        // Behind a firewall, a direct attempt would only wait for its timeout.
        let is_cut_off = self.peer.peers().is_empty();
        let mut all = Vec::new();
        if known.is_empty() && !is_member && !has_joined {
            return Ok(all);
        }
        self.begin_rounds()?;
        let mut add = |to: NodeId, subject, steps, has_failed| {
            let hubs = known.get(&to).cloned().unwrap_or_default();
            if !hubs.is_empty() || is_member || (has_joined && (has_failed || is_cut_off)) {
                let is_at_hub =
                    matches!(subject, Subject::Team(contract, _) if self.rounds.is_at_hub(contract, &to));
                let has_step =
                    matches!(subject, Subject::Team(contract, _) if self.rounds.has_step(contract, &to));
                all.push(Unanswered { to, hubs, subject, steps, is_at_hub, has_step });
            }
        };
        let inquiries = &self.own.store.inquiries;
        let numbers = match self.post.direct().filter(|_| self.host.is_some()) {
            Some(direct) => direct,
            None => inquiries.parcels()?.into_iter().map(|(number, _)| number).collect(),
        };
        for number in numbers {
            if let Some(parcel) = inquiries.parcel(number)?
                && let Way::Direct(to) = self.own.way(&parcel)?
                && now() < parcel.until
                && self.is_wanted(&parcel)
                && Kind::of(&parcel.request).is_some_and(Kind::is_sealable)
            {
                let has_failed = self.post.has_failed(&to);
                add(to, Subject::Parcel(number), OpenHome::requests_in(&parcel), has_failed);
            }
        }
        for (contract, node, change, has_failed) in self.rounds.unshared() {
            add(node, Subject::Team(contract, change), 1, has_failed);
        }
        // Only a hub that the invitation names is of any use.
        if is_member || !self.own.joined_hubs()?.is_empty() {
            for (contract, invitees) in self.rounds.invitations() {
                add(invitees.clone(), Subject::Team(*contract, 0), 1, true);
            }
        }
        Ok(all)
    }

    /// One of the requests of a subject; `None` when it is no longer to be sent.
    #[operation(name = GetRequest)]
    pub(crate) fn request_about(
        &mut self,
        to: NodeId,
        subject: Subject,
        step: usize,
    ) -> Result<Option<Bytes>, Error> {
        let request = match subject {
            Subject::Parcel(number) => {
                let parcel = self.own.store.inquiries.parcel(number)?;
                // A direct delivery may have shortened it meanwhile.
                let parcel = parcel.filter(|parcel| step < OpenHome::requests_in(parcel));
                parcel.map(|parcel| self.own.request_of(&parcel, step)).transpose()?
            }
            Subject::Team(contract, _) => self.whole_exchange(contract, &to)?,
        };
        Ok(request.map(Bytes))
    }

    /// Records the receiver's response; without one, that a hub has taken the request.
    #[operation(role = Anyone)]
    pub(crate) fn note_response(
        &mut self,
        to: NodeId,
        subject: Subject,
        response: Option<Bytes>,
    ) -> Result<(), Error> {
        let is_saved = match (subject, response.as_ref().map(|Bytes(bytes)| bytes.clone())) {
            (Subject::Parcel(number), None) => {
                return self.note_parcel(number, false);
            }
            (Subject::Parcel(number), Some(bytes)) => self.parcel_fetched(number, &bytes, now()),
            (Subject::Team(contract, change), Some(bytes)) => {
                self.note_step(contract, &to, change)?;
                self.shared(contract, &to, change, &bytes);
                true
            }
            (Subject::Team(contract, change), None) => {
                self.left_at_hub(contract, &to, change)?;
                true
            }
        };
        is_saved
            .then_some(())
            .ok_or_else(|| Error::new(Exit::Failed, "a response was not saved", "check the disk"))
    }

    /// Handles requests that waited at a hub, and returns the actions that answer them.
    ///
    /// What is refused as `busy` stays at the hub, and so does whatever its party sent later.
    #[operation(role = Anyone)]
    pub(crate) async fn answer_requests(
        &mut self,
        messages: Cbor<Vec<Stored>>,
    ) -> Result<Cbor<Vec<Action>>, Error> {
        self.ask_about_bar().await?;
        let (mut actions, mut held) = (Vec::new(), Vec::new());
        for stored in &messages.0 {
            if held.contains(&stored.party) {
                continue;
            }
            match self.answer_sealed(group_of(stored), Some(stored.party), &stored.message).await {
                Err(Refusal::Busy) => held.push(stored.party),
                result => {
                    self.note_party(stored);
                    let response = Push::response(result);
                    actions.push(Action::Respond { id: stored.message.id(), response });
                }
            }
        }
        Ok(Cbor(actions))
    }

    /// Answers a request that a hub brings. Only one of this node's own hubs is believed about the sender's party.
    pub(crate) async fn answer_push(&mut self, from: &Contact, push: Push) -> Vec<u8> {
        let stored = push.0;
        let party = self.is_own_hub(&from.node).then_some(stored.party);
        let group = if party.is_some() { group_of(&stored) } else { from.group };
        Push::response(self.answer_sealed(group, party, &stored.message).await)
    }

    pub(crate) fn is_own_hub(&self, node: &NodeId) -> bool {
        self.peer.has_joined(node) || (self.is_hub_member() && self.mode.may_ask(node))
    }

    async fn answer_sealed(
        &mut self,
        group: Group,
        party: Option<u64>,
        sealed: &Sealed,
    ) -> Result<Sealed, Refusal> {
        let Identity { root, .. } = &self.own.identity;
        let opened =
            self.own.node_keys().chain([root]).find_map(|key| Some((key.clone(), sealed.open(key).ok()?)));
        let (key, message) = opened.ok_or(Refusal::NotKept)?;
        let is_to_did = key.public() == root.public();
        let request = match &message.body {
            Body::Request(request) => request.as_slice(),
            _ => &[],
        };
        let respond = |bytes| {
            let body = Body::Response { request: Id::of(request), bytes };
            Sealed::new(&key, message.from, key.public(), Vec::new(), body).map_err(|_| Refusal::Malformed)
        };
        if let Some(asked) = Forget::from_request(request).filter(|_| !is_to_did) {
            self.peer.take_turn(now(), &Contact { node: NodeId::of(&message.from), group })?;
            return respond(Forget::response(Ok(self.answer_forget(&asked, message.from))));
        }
        if let Some(asked) = Reissue::from_request(request) {
            return match self.answer_reissue(&asked, &message.from) {
                Reissued::Unknown if is_to_did => Err(Refusal::NotKept),
                answer => respond(Reissue::response(Ok(answer))),
            };
        }
        let asked = GetCopies::from_request(request);
        match asked.map(|asked| self.answer_copies(&asked, &message.from)) {
            // Only the subject of one of its credentials learns that this node has the DID.
            None | Some(Copies::Unknown) if is_to_did => return Err(Refusal::NotKept),
            Some(copies) => return respond(GetCopies::response(Ok(copies))),
            None => {}
        }
        let asked = Request::decode(request).ok().filter(|asked| asked.kind().is_sealable());
        let asked = asked.ok_or(Refusal::Malformed)?;
        if let Some(refusal) = self.refusal_by_bar(&asked) {
            return respond(refusal);
        }
        self.ask_about_pass((message.from, key.public()), party, &asked).await?;
        let from = Contact { node: NodeId::of(&message.from), group };
        let bytes = match asked.kind().is_for_peer() {
            true => self.answer_as_peer(&from, request).await.ok_or(Refusal::Busy)?,
            false => self.answer_admitted(&from, asked).ok_or(Refusal::Malformed)?,
        };
        let refusal = match Response::decode(&bytes) {
            Ok(Response::Refused(Refusal::Busy)) => return Err(Refusal::Busy),
            Ok(Response::Refused(refusal)) => Some(refusal),
            _ => None,
        };
        if refusal.is_none() && !message.hubs.is_empty() {
            let noted = self.own.set_node_hubs(from.node.clone(), message.hubs.clone());
            self.own.commit(noted).map_err(|_| Refusal::Busy)?;
        }
        respond(bytes)
    }

    fn answer_reissue(&mut self, asked: &Reissue, holder: &PublicKey) -> Reissued {
        if crate::system::is_browser() {
            return Reissued::Unknown;
        }
        let answer = self.own.reissue_for(asked, &holder.did());
        self.own.commit(answer).unwrap_or_else(|error| {
            warn!(%error, "a request for the current version of a credential was not answered");
            Reissued::Unavailable
        })
    }

    fn answer_copies(&mut self, asked: &GetCopies, holder: &PublicKey) -> Copies {
        let is_collection = matches!(asked.original, Original::Pickup(_));
        if !is_collection && !self.own.issues_copies().unwrap_or(false) {
            return Copies::Unknown;
        }
        let copies = self.own.copies_for(asked, &holder.did());
        self.own.commit(copies).unwrap_or_else(|error| {
            warn!(%error, "the copies of a credential could not be issued");
            Copies::Unavailable
        })
    }

    /// The peer's response, once what it changed is durable.
    async fn answer_as_peer(&mut self, from: &Contact, request: &[u8]) -> Option<Vec<u8>> {
        let channel = ChannelId(self.next_channel);
        self.next_channel += 1;
        let mut outputs =
            self.decide(Input::Request { from: from.clone(), channel, bytes: request.to_vec() });
        self.refuse_unstorable(&mut outputs);
        let response = outputs.iter().find_map(|output| match output {
            Output::Respond { channel: to, bytes } if *to == channel => Some(bytes.clone()),
            _ => None,
        });
        // The channel leads nowhere, so the response is not sent. Without it, nothing is saved before `keep_own` says so.
        outputs.retain(|output| !matches!(output, Output::Respond { channel: to, .. } if *to == channel));
        let handled = self.carry_out(outputs).await.map_err(Error::from).and_then(|()| Ok(self.keep_own()?));
        if let Err(error) = handled {
            warn!(%error, "a sealed request was not saved; it stays at the hub");
            return None;
        }
        if let Ok(Request::Team(exchange)) = Request::decode(request) {
            self.ask_for_missing(&exchange, &from.node);
        }
        response
    }
}
