//! Messages fetched from a mailbox: each is opened, checked, handled like a direct request, and made durable.
//!
//! An error means that the disk refused, so nothing may be acknowledged. A message that is not what it claims is dropped.

use knackmesh_protocol::{
    follow_up::Part,
    hub::{
        HubAddress,
        request::{Action, Stored},
        sealed::{Body, Message, Sealed, conversation_key},
    },
    id::{Id, NodeId},
    inquiry::Inquiry,
    limits::INVITATION_CLOCK_SKEW_MAX_MS,
    message::{Refusal, Response},
    peer::Change,
    recall::Recall,
    request::{Kind, Request, TypedRequest, has_id},
    signed::Signed,
    time::Timestamp,
};
use tracing::debug;

use crate::{
    api::{Error, Exit, carried::Cbor, hub::exchange::TakeMessages},
    clock::now,
    inquiry::routing::Way,
    open_home::OpenHome,
    runtime::Node,
    store::{
        Deletion,
        hub::routes::{MemberRoute, SearcherRoute},
    },
};

#[knackmesh_macros::operations]
impl Node {
    /// Takes in messages, and returns the actions that tell their sender.
    #[operation(Internal)]
    pub(crate) async fn take_messages(&mut self, params: &TakeMessages) -> Result<Cbor<Vec<Action>>, Error> {
        self.ask_about_bar().await?;
        let mut receipts = Vec::new();
        for stored in &params.messages.0 {
            let identity = &self.own.identity;
            let key = params.inquiry.map_or(Ok(&identity.view), |id| self.own.conversation_root(id))?;
            match (stored.message.open(key), params.inquiry) {
                (Err(error), _) => debug!(%error, "a fetched message is dropped"),
                (Ok(message), None) => {
                    self.take_as_member(&params.hub, stored, message.clone())?;
                    receipts.extend(self.reports_on(stored, &message)?);
                }
                (Ok(message), Some(inquiry)) => {
                    self.take_report(inquiry, &message)?;
                    receipts.extend(self.take_as_searcher(inquiry, message)?);
                }
            }
        }
        match params.inquiry {
            Some(inquiry) => _ = self.own.touched.insert(inquiry),
            None => {
                self.own.store.inquiries.tidy_routes(self.own.trusted_time()?.get())?;
                self.own.has_posted = true;
            }
        }
        Ok(Cbor(receipts))
    }

    fn take_as_member(&mut self, hub: &NodeId, stored: &Stored, message: Message) -> Result<(), Error> {
        let is_from_hub = NodeId::of(&message.from) == *hub;
        let (bytes, conversation) = match &message.body {
            Body::Request(bytes) => (bytes, Some(message.conversation)),
            Body::Unsealed { bytes, .. } if is_from_hub => (bytes, None),
            Body::Response { request, bytes } => {
                return self.take_receipt_of(&message, *request, bytes, stored.at.min(now()));
            }
            _ => return Ok(()),
        };
        let Ok(carried) = Request::decode(bytes) else { return Ok(()) };
        if let (Some(_), Request::Resend(asked)) = (conversation, &carried) {
            return match self.own.resend(message.from, asked) {
                Err(error) if error.exit == Exit::Refused => Ok(()),
                result => result,
            };
        }
        let Some((inquiry, is_known)) = self.received_inquiry(&carried)? else { return Ok(()) };
        let known = self.own.store.inquiries.member_route(inquiry.id())?;
        let is_senders = conversation.is_none_or(|key| {
            message.from == inquiry.body().seeker()
                && known.as_ref().and_then(|route| route.conversation).is_none_or(|known| known == key)
        });
        if !is_senders {
            debug!("a fetched message is not from the searcher of its inquiry, and is dropped");
            return Ok(());
        }
        // Plain text never changes how an earlier conversation travels.
        if let Some(route) = known.or_else(|| MemberRoute::of(&inquiry, hub.clone()))
            && (conversation.is_some() || !is_known)
        {
            let came_unsealed = route.came_unsealed || conversation.is_none();
            let conversation = conversation.or(route.conversation);
            let searcher_hubs = message.hubs.iter().map(|one| one.node.clone()).collect();
            // In the transaction of the inquiry, which without its route would be answered directly.
            let route = MemberRoute { hub: hub.clone(), searcher_hubs, conversation, came_unsealed, ..route };
            self.own.store.inquiries.put_member_route(&route)?;
        }
        if !is_known && conversation.is_some() {
            self.own.settle_application_by(&inquiry)?;
        }
        // No response leaves: a member sends no read receipts.
        self.handle_carried(carried, stored.party).map(drop)
    }

    /// The inquiry to the owner that a searcher's request is about, and whether it is held already.
    fn received_inquiry(&self, carried: &Request) -> Result<Option<(Signed<Inquiry>, bool)>, Error> {
        let inquiries = &self.own.store.inquiries;
        let letter = match carried {
            Request::Inquire(inquiry) if inquiry.body().view() == self.peer.view() => {
                return Ok(Some((inquiry.clone(), inquiries.of_inquiry(inquiry.id())?.is_some())));
            }
            Request::Letter { letter, .. } | Request::LastMessage(letter) => letter.body(),
            _ => return Ok(None),
        };
        let thread = inquiries.of_inquiry(letter.inquiry())?.map(|(_, thread)| thread);
        let thread = thread.filter(|thread| !thread.sent && thread.other() == letter.from());
        Ok(thread.map(|thread| (thread.inquiry, true)))
    }

    /// The searcher's response to something that the owner sent.
    fn take_receipt_of(
        &mut self,
        message: &Message,
        request: Id,
        bytes: &[u8],
        at: Timestamp,
    ) -> Result<(), Error> {
        for (number, parcel) in self.own.store.inquiries.outbox()? {
            let is_theirs = match self.own.way(&parcel)? {
                Way::Reply { searcher, conversations, .. } => {
                    message.from == searcher && conversations.contains(&message.conversation)
                }
                _ => false,
            };
            if is_theirs
                && has_id(&self.own.request_of(&parcel, OpenHome::requests_in(&parcel) - 1)?, request)
            {
                // A failure to record the response would undo what earlier messages have changed.
                self.own.store.flush()?;
                return self.parcel_fetched(number, bytes, at).then_some(()).ok_or_else(not_saved);
            }
        }
        // A hub keeps an erasure request for longer than the outbox does.
        if let Ok(Response::Deleted(word)) = Response::decode(bytes) {
            let (consents, id, node) =
                (&self.own.store.consents, word.body().tombstone, NodeId::of(&word.body().node));
            if let Some(asked) = consents.deletion(id, &node)?.filter(|asked| asked.confirmed.is_none()) {
                consents.ask(id, &node, &Deletion { confirmed: Some(at), trouble: None, ..asked })?;
            }
        }
        Ok(())
    }

    fn take_as_searcher(&mut self, inquiry: Id, message: Message) -> Result<Option<Action>, Error> {
        let Some(mut route) = self.own.store.inquiries.searcher_route(inquiry)? else { return Ok(None) };
        let root = self.own.conversation_root(inquiry)?.clone();
        let (member, conversation) = (route.view, conversation_key(&root, inquiry).public());
        let Body::Request(request) = &message.body else { return Ok(None) };
        if (message.from, message.conversation) != (member, conversation) {
            debug!("a fetched message is not from the member of its conversation, and is dropped");
            return Ok(None);
        }
        if !message.hubs.is_empty() {
            route.hubs = message.hubs.iter().cloned().map(without_url).collect();
            self.own.store.inquiries.put_searcher_route(&route)?;
        }
        let Some(bytes) = self.answer_member(&route, request)? else { return Ok(None) };
        if let Some((number, thread)) = self.own.store.inquiries.of_inquiry(inquiry)? {
            self.own.update_route(number, &thread, None)?;
        }
        let body = Body::Response { request: Id::of(request), bytes };
        let sealed = Sealed::new(&root, member, conversation, Vec::new(), body);
        Ok(sealed.ok().map(|message| Action::Receipt { member, message, until: None }))
    }

    /// The response to a member's request. Of a file, only the last part has one.
    fn answer_member(&mut self, route: &SearcherRoute, request: &[u8]) -> Result<Option<Vec<u8>>, Error> {
        let refused = |refusal| Ok(Some(Response::Refused(refusal).encode()));
        let is_theirs = |inquiry, from| (inquiry, from) == (route.inquiry, route.view);
        let Ok(request) = Request::decode(request) else { return refused(Refusal::Malformed) };
        match &request {
            Request::Attachment(part)
                if part.body().is_legal() && is_theirs(part.body().file.inquiry, part.body().file.from) =>
            {
                let is_last = part.body().offset + part.body().bytes.len() == part.body().file.size;
                Ok(Some(self.handle_carried(request, 0)?).filter(|_| is_last))
            }
            Request::Letter { letter, .. } if is_theirs(letter.body().inquiry(), letter.body().from()) => {
                let written = letter.body().written();
                // The erasure request overtook it, at another hub or in another conversation.
                if route.withdrawn.is_some_and(|withdrawn| written <= withdrawn) {
                    return refused(Refusal::NotKept);
                }
                if !self.is_barred() {
                    self.own.drop_answered(route.inquiry, written)?;
                }
                self.handle_carried(request, 0).map(Some)
            }
            Request::Recall(recall) => self.take_recall(route, recall).map(Some),
            _ => refused(Refusal::Malformed),
        }
    }

    /// Carries out an erasure request, and notes its date for the letters that it has overtaken.
    fn take_recall(&mut self, route: &SearcherRoute, recall: &Signed<Recall>) -> Result<Vec<u8>, Error> {
        let response = self.handle_carried(Request::Recall(recall.clone()), 0)?;
        // One that her DID has signed may have matched no conversation.
        if matches!(Response::decode(&response), Ok(Response::Deleted(_))) {
            self.own.store.inquiries.note_carried_out(recall.id(), &[route.view].into())?;
        }
        // The member dates a request ahead by this much.
        let withdrawn = recall.body().at.minus_ms(INVITATION_CLOCK_SKEW_MAX_MS);
        for mut route in self.own.store.inquiries.routes_to_view(&route.view)? {
            route.withdrawn = route.withdrawn.max(Some(withdrawn));
            self.own.store.inquiries.put_searcher_route(&route)?;
        }
        Ok(response)
    }

    /// Handles a request as if it had come directly, and returns the response.
    fn handle_carried(&mut self, carried: Request, party: u64) -> Result<Vec<u8>, Error> {
        if self.is_barred() && carried.kind() != Kind::Recall {
            return Ok(Response::Refused(Refusal::NotKept).encode());
        }
        let result = match carried {
            Request::Attachment(part) => self.keep_part(part.body()),
            Request::LastMessage(letter) => self.keep_last_message(&letter),
            request => return self.handle_request(request, party),
        };
        match result {
            Err(Refusal::Busy) => Err(not_saved()),
            // The responses to a part and to a last message are the same.
            result => Ok(Signed::<Part>::response(result)),
        }
    }

    fn handle_request(&mut self, request: Request, party: u64) -> Result<Vec<u8>, Error> {
        let (response, change) = self.peer.answer_fetched(now(), party, request);
        if let Some(Change::Letter { letter, .. }) = &change
            && self.own.store.inquiries.refuses(letter)?
        {
            return Ok(Response::Refused(Refusal::NotKept).encode());
        }
        if let Some(change) = change.filter(|change| self.lets_in(change)) {
            self.unkept.push(change);
            self.keep_own()?;
        }
        Ok(response.encode())
    }
}

fn not_saved() -> Error {
    Error::new(Exit::Failed, "a fetched message was not saved", "check the disk")
}

/// A member must not make the searcher's node ask a web server of the member's choice.
fn without_url(mut hub: HubAddress) -> HubAddress {
    hub.url = None;
    hub
}
