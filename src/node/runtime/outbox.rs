//! Delivering what people write: each parcel is kept in the home until the other node has taken it, and is tried again whenever that
//! node is connected, and from time to time.
//!
//! Parcels for one node leave one at a time, oldest first. That order needs neither clocks nor counters. Those that go
//! through a hub are left to [`super::hub::exchange`].

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use knackmesh_protocol::{
    follow_up::Part,
    id::NodeId,
    inquiry::Disclosure,
    letter::{Letter, Tidings},
    message::{Acknowledgement, Refusal as Refused, Response},
    peer::{Change, Contact, Output},
    request::{Kind, Request, TypedRequest},
    signed::Signed,
    time::Timestamp,
};
use tokio::time::Instant;
use tracing::{debug, warn};

use super::{Node, NodeError};
use crate::{
    api::party::PartyStanding,
    backoff::Backoff,
    clock::now,
    hub::node::exchange::Exchange,
    inquiry::{delivery::TIMED_OUT, routing::Way},
    network::{self, RequestFailure},
    store::{Askers, Deletion, Joined, Parcel, StoreError},
};

/// Set in the tokens of parcels, and in none of the peer's requests.
const PARCEL: u64 = 1 << 63;

const RETRY: Backoff = Backoff::seconds(5, 600);

/// A hosted workspace has no network, so another direct attempt only finds out whether the request has ended.
const HOSTED_RETRY: Backoff = Backoff::seconds(6 * 3600, 6 * 3600);

/// How long a member leaves a parcel to its hub before it tries directly. Only a sealed request tells the receiver where to answer.
const HEAD_START: Duration = Duration::from_secs(3);

/// Parcels that are on their way at once.
const AT_ONCE_MAX: usize = 16;

pub(crate) const TOO_LARGE: &str = "it is too large";
const TOO_OLD: &str = "their version of knack is too old to understand it";

/// What is to be delivered.
#[derive(Default)]
pub(crate) struct Post {
    waiting: BTreeMap<u64, Waiting>,
    /// Whether the home was looked through.
    is_known: bool,
    /// Whether the disk refused the outcome of a delivery.
    is_unrecorded: bool,
    /// What goes through hubs.
    pub exchange: Exchange,
}

struct Waiting {
    to: NodeId,
    at: Instant,
    tries: u32,
    is_on_its_way: bool,
    /// False for a withdrawal, which has its own sequence and may be refused for days.
    is_ordered: bool,
}

impl Post {
    /// When the next one is due.
    pub fn next_at(&self) -> Option<Instant> {
        self.next().map(|(at, _)| at).into_iter().chain(self.exchange.next_at()).min()
    }

    fn next(&self) -> Option<(Instant, u64)> {
        let on_their_way = self.waiting.values().filter(|waiting| waiting.is_on_its_way).count();
        let mut seen = BTreeSet::new();
        let first =
            self.waiting.iter().filter(|(_, waiting)| !waiting.is_ordered || seen.insert(&waiting.to));
        let idle = first.filter(|(_, waiting)| !waiting.is_on_its_way);
        idle.map(|(number, waiting)| (waiting.at, *number)).min().filter(|_| on_their_way < AT_ONCE_MAX)
    }

    fn due(&self) -> Option<u64> {
        self.next().filter(|(at, _)| *at <= Instant::now()).map(|(_, number)| number)
    }

    /// A node is connected: what is for it need not wait.
    pub fn hurry(&mut self, node: &NodeId) {
        self.exchange.connected(node);
        for waiting in self.waiting.values_mut().filter(|waiting| waiting.to == *node) {
            (waiting.at, waiting.tries) = (Instant::now(), 0);
        }
    }

    /// The numbers of the parcels that go to a node, and not to a mailbox. `None` before the outbox is read.
    pub fn direct(&self) -> Option<Vec<u64>> {
        self.is_known.then(|| self.waiting.keys().copied().collect())
    }

    /// Whether a direct attempt to reach a node has failed.
    pub fn has_failed(&self, node: &NodeId) -> bool {
        self.waiting.values().any(|waiting| waiting.to == *node && waiting.tries > 0)
    }

    /// Whether the answer to a request with this token is about a parcel.
    pub fn is_parcel(token: u64) -> bool {
        token & PARCEL != 0
    }
}

impl Node {
    /// Sends what is due.
    pub(crate) async fn deliver(&mut self) -> Result<(), NodeError> {
        if self.network.is_none() {
            return Ok(());
        }
        self.note_touched();
        if std::mem::take(&mut self.own.has_posted) || !self.post.is_known {
            self.post.is_known = true;
            self.post.exchange.changed();
            for (number, _) in self.own.store.inquiries.parcels()? {
                if self.post.waiting.contains_key(&number) {
                    continue;
                }
                let Some(Parcel { to, .. }) = self.direct_parcel(number) else { continue };
                // An older parcel that is backing off would hold up the new one.
                self.post.hurry(&to);
                let is_ordered = self.kind_in(number) != Some(Kind::Withdraw);
                let wait = if is_ordered && self.is_hub_member() { HEAD_START } else { Duration::ZERO };
                let new =
                    Waiting { to, at: Instant::now() + wait, tries: 0, is_on_its_way: false, is_ordered };
                self.post.waiting.insert(number, new);
            }
        }
        while let Some(number) = self.post.due() {
            let Some(parcel) = self.direct_parcel(number).filter(|parcel| self.is_wanted(parcel)) else {
                self.post.waiting.remove(&number);
                continue;
            };
            if parcel.until <= now() {
                self.expire_parcel(number, &parcel);
                continue;
            }
            let Parcel { to, request, .. } = parcel;
            if let Some(waiting) = self.post.waiting.get_mut(&number) {
                (waiting.to, waiting.is_on_its_way) = (to.clone(), true);
            }
            let token = PARCEL | number;
            let command =
                network::Command::Request { token, peer: to, addresses: Vec::new(), bytes: request };
            self.send(command).await?;
        }
        self.confer().await
    }

    /// A parcel that goes to a node directly, addressed to that node.
    fn direct_parcel(&self, number: u64) -> Option<Parcel> {
        let read = || -> Result<Option<Parcel>, crate::api::Error> {
            let Some(parcel) = self.own.store.inquiries.parcel(number)? else { return Ok(None) };
            Ok(match self.own.way(&parcel)? {
                Way::Direct(to) => Some(Parcel { to, ..parcel }),
                _ => None,
            })
        };
        read().unwrap_or_else(|error| {
            warn!(%error, number, "a queued message cannot be read, and stays in the outbox");
            None
        })
    }

    /// Gives up a parcel whose time is over. A searcher's has not failed if a hub took it: members send no read receipts.
    pub(crate) fn expire_parcel(&mut self, number: u64, parcel: &Parcel) {
        // It waits in the store until the clock is right.
        if !self.own.trusted_time().is_ok_and(|time| time.has_reached(parcel.until)) {
            self.post.waiting.remove(&number);
            return;
        }
        let store = &self.own.store;
        let drop_if_taken = || -> Result<(), StoreError> {
            let Some((inquiry, thread)) = store.inquiries.of_inquiry(parcel.inquiry)? else { return Ok(()) };
            let (journal, item) = (store.inquiries.journal(inquiry)?, parcel.item());
            if thread.sent && (journal.at_hub.contains_key(&item) || journal.arrived.contains_key(&item)) {
                store.inquiries.drop_parcel(number)?;
            }
            store.flush()
        };
        if let Err(error) = drop_if_taken() {
            warn!(%error, "the end of a delivery was not recorded");
            self.own.store.undo();
        }
        self.settle_parcel(number, Some(TIMED_OUT));
    }

    /// What the other node said to a parcel.
    pub(crate) fn delivered(&mut self, token: u64, result: Result<Vec<u8>, RequestFailure>) {
        let number = token & !PARCEL;
        if matches!(result, Err(RequestFailure::TooLong)) {
            return self.settle_parcel(number, Some(TOO_LARGE));
        }
        let bytes = result.unwrap_or_default();
        // The responses to a part and to a last message are the same.
        if Signed::<Part>::read_response(&bytes).is_ok() && self.take_receipt(number) {
            return;
        }
        self.take_response(number, &bytes, now());
    }

    /// The same for a parcel that the other node fetched from a hub `at` some time; for a file, its last part. False when
    /// the disk refused to record it.
    pub(crate) fn parcel_fetched(&mut self, number: u64, bytes: &[u8], at: Timestamp) -> bool {
        self.post.is_unrecorded = false;
        if Signed::<Part>::read_response(bytes).is_ok() && self.has_typed_request(number) {
            self.record_outcome(number, Ok(at));
        } else {
            self.take_response(number, bytes, at);
        }
        !self.post.is_unrecorded
    }

    fn take_response(&mut self, number: u64, bytes: &[u8], at: Timestamp) {
        let response = Response::decode(bytes).ok();
        let request = self.request_in(number);
        let is_inquiry = matches!(request, Some(Request::Inquire(_)));
        let needs_signature = matches!(request, Some(Request::Recall(_) | Request::Withdraw(_)));
        match response {
            Some(Response::Received) if needs_signature => {
                self.settle_parcel(number, Some("their node did not sign a deletion"));
            }
            Some(Response::Received) => self.record_outcome(number, Ok(at)),
            Some(Response::Disclosed(disclosure)) if is_inquiry => {
                if let Err(error) = self.presented_at_once(number, &disclosure) {
                    warn!(%error, "a presentation was not saved");
                }
                self.settle_parcel(number, None);
            }
            Some(Response::Deleted(word)) if needs_signature && self.has_deleted(number, &word) => {}
            Some(Response::Refused(Refused::Malformed)) => self.settle_parcel(number, Some(TOO_OLD)),
            Some(Response::Refused(Refused::NotCurrent)) if is_inquiry => {
                let reason = "by their clock it has expired or is dated in the future; check yours with `knack doctor`";
                self.settle_parcel(number, Some(reason));
            }
            Some(Response::Refused(Refused::NotKept)) => {
                let reason = match request {
                    Some(Request::Letter { .. }) => "the conversation is closed or unknown on their node",
                    Some(Request::Attachment(_) | Request::LastMessage(_) | Request::Resend(_)) | None => {
                        "the conversation is closed on their node, or it has no room for files"
                    }
                    Some(Request::Recall(recall))
                        if self
                            .post
                            .waiting
                            .get(&number)
                            .is_some_and(|waiting| waiting.to.key() == Some(recall.body().seeker)) =>
                    {
                        TOO_OLD
                    }
                    _ => "their node is not the intended recipient",
                };
                self.settle_parcel(number, Some(reason));
            }
            _ => {
                let Some(waiting) = self.post.waiting.get_mut(&number) else { return };
                let pause = if self.is_hosted { HOSTED_RETRY } else { RETRY }.pause(waiting.tries);
                waiting.tries += 1;
                (waiting.at, waiting.is_on_its_way) = (Instant::now() + pause, false);
                debug!(number, pause = pause.as_secs(), "a message is not delivered yet");
                if waiting.tries == 1 {
                    self.post.exchange.changed();
                }
            }
        }
    }

    /// Goes on after a part or a last message was taken. False when the parcel holds another request, or is to be tried again.
    fn take_receipt(&mut self, number: u64) -> bool {
        if !self.has_typed_request(number) {
            return false;
        }
        match self.own.advance_parcel(number) {
            Ok(true) => {
                if let Some(waiting) = self.post.waiting.get_mut(&number) {
                    (waiting.at, waiting.tries, waiting.is_on_its_way) = (Instant::now(), 0, false);
                }
            }
            Ok(false) => self.settle_parcel(number, None),
            Err(error) => {
                warn!(%error, "the next part of a file was not queued");
                self.own.store.undo();
                return false;
            }
        }
        true
    }

    /// Answers a part of a candidate's file.
    pub(crate) fn take_part(&mut self, part: &Signed<Part>) -> Option<Vec<u8>> {
        part.body().is_legal().then(|| Signed::<Part>::response(self.keep_part(part.body())))
    }

    pub(crate) fn keep_part(&mut self, part: &Part) -> Result<(), Refused> {
        let taken = self.own.store.inquiries.take_part(part);
        let result =
            self.commit_incoming(taken).and_then(|is_taken| is_taken.then_some(()).ok_or(Refused::NotKept));
        if result.is_ok() && part.offset + part.bytes.len() == part.file.size {
            self.tell_change();
        }
        result
    }

    /// Answers an employer's last message alike whether or not its inquiry was kept.
    pub(crate) fn take_last_message(&mut self, from: &Contact, letter: &Signed<Letter>) -> Vec<u8> {
        let result = self.peer.take_turn(now(), from).and_then(|()| self.keep_last_message(letter));
        Signed::<Letter>::response(result)
    }

    pub(crate) fn keep_last_message(&mut self, letter: &Signed<Letter>) -> Result<(), Refused> {
        let taken = self.own.store.inquiries.take_last_message(letter, now());
        let result = self.commit_incoming(taken);
        self.tell_change();
        result
    }

    /// Makes durable what another node sent. If the disk refuses, that node tries again later.
    fn commit_incoming<T>(&mut self, taken: Result<T, StoreError>) -> Result<T, Refused> {
        self.own.commit(taken.map_err(Into::into)).map_err(|error| {
            warn!(%error, "a message was not saved");
            Refused::Busy
        })
    }

    fn kind_in(&self, parcel: u64) -> Option<Kind> {
        Kind::of(&self.own.store.inquiries.parcel(parcel).ok()??.request)
    }

    /// Whether its response is not a [`Response`].
    fn has_typed_request(&self, parcel: u64) -> bool {
        !self.kind_in(parcel).is_some_and(Kind::is_for_peer)
    }

    fn request_in(&self, parcel: u64) -> Option<Request> {
        Request::decode(&self.own.store.inquiries.parcel(parcel).ok()??.request).ok()
    }

    /// A parcel is delivered, or given up for a reason.
    pub(crate) fn settle_parcel(&mut self, number: u64, why_not: Option<&str>) {
        self.record_outcome(number, why_not.map_or(Ok(now()), Err));
    }

    fn record_outcome(&mut self, number: u64, outcome: Result<Timestamp, &str>) {
        self.post.waiting.remove(&number);
        let why_not = outcome.err();
        let store = &self.own.store;
        let settle = || -> Result<(), StoreError> {
            let Some(parcel) = store.inquiries.parcel(number)? else { return Ok(()) };
            store.inquiries.settle(number, &parcel, outcome)?;
            if let Some(mut asked) = store.consents.deletion(parcel.inquiry, &parcel.to)? {
                asked.trouble = why_not.map(str::to_owned);
                store.consents.ask(parcel.inquiry, &parcel.to, &asked)?;
            }
            if why_not.is_none() && store.inquiries.of_inquiry(parcel.inquiry)?.is_none() {
                store.survey_delivered(parcel.inquiry)?;
            }
            store.flush()
        };
        if let Err(error) = settle() {
            // It is delivered again, which the other node notices.
            warn!(%error, "a delivery was not recorded");
            self.post.is_unrecorded = true;
            self.own.store.undo();
        }
        self.tell_change();
    }

    /// Whether what a parcel is about is still known here: a withdrawal that something newer has replaced is not.
    pub(crate) fn is_wanted(&self, parcel: &Parcel) -> bool {
        let store = &self.own.store;
        let is_letter = store.inquiries.of_inquiry(parcel.inquiry).is_ok_and(|found| found.is_some());
        let is_survey = |all: Vec<Joined>| all.iter().any(|one| one.survey.id() == parcel.inquiry);
        let is_wanted = is_letter || store.joined_surveys().is_ok_and(is_survey);
        is_wanted || store.consents.deletion(parcel.inquiry, &parcel.to).is_ok_and(|found| found.is_some())
    }

    /// A node signed that it has deleted what it was asked to. False when that is not what it signed.
    fn has_deleted(&mut self, number: u64, word: &Signed<Acknowledgement>) -> bool {
        let store = &self.own.store;
        let note = || -> Result<bool, StoreError> {
            let Some(parcel) = store.inquiries.parcel(number)? else { return Ok(true) };
            let Some(asked) = store.consents.deletion(parcel.inquiry, &parcel.to)? else { return Ok(true) };
            let word = word.body();
            if word.tombstone != parcel.inquiry || NodeId::of(&word.node) != parcel.to {
                return Ok(false);
            }
            let confirmed = Deletion { confirmed: Some(now()), trouble: None, ..asked };
            store.consents.ask(parcel.inquiry, &parcel.to, &confirmed)?;
            store.inquiries.drop_parcel(number)?;
            store.flush().map(|()| true)
        };
        match note() {
            Ok(is_done) => {
                if is_done {
                    self.post.waiting.remove(&number);
                }
                is_done
            }
            Err(error) => {
                warn!(%error, "a deletion was not recorded; the request will be repeated");
                self.post.is_unrecorded = true;
                self.own.store.undo();
                false
            }
        }
    }

    /// A holder whose consent allows it presents at once, and may write later.
    fn presented_at_once(&mut self, parcel: u64, disclosure: &Disclosure) -> Result<(), StoreError> {
        let store = &self.own.store;
        let Some(parcel) = store.inquiries.parcel(parcel)? else { return Ok(()) };
        store.inquiries.take_response(parcel.inquiry, disclosure, now())
    }

    /// Turns the peer's acknowledgement of a letter into a refusal if the store will not take the letter.
    pub(crate) fn refuse_unstorable(&self, outputs: &mut [Output]) {
        let mut refusal = None;
        for output in outputs {
            match output {
                // A store that cannot be read fails the write too, and then no response leaves.
                Output::Persist(Change::Letter { letter, .. }) => {
                    refusal = match self.own.is_ahead_of_answer(letter.body()) {
                        Ok(true) => Some(Refused::Busy),
                        _ => matches!(self.own.store.inquiries.refuses(letter), Ok(true))
                            .then_some(Refused::NotKept),
                    };
                }
                Output::Respond { bytes, .. } => {
                    if let Some(refusal) = refusal {
                        *bytes = Response::Refused(refusal).encode();
                    }
                }
                _ => {}
            }
        }
    }

    /// Whether an inquiry or a letter is one that the owner of this home lets in.
    pub(crate) fn lets_in(&self, change: &Change) -> bool {
        match change {
            Change::Invited { inquiry, .. } => {
                let rules = self.own.store.rules().unwrap_or_default();
                let organisation = inquiry.body().organisation(&self.own.verifier());
                let issuer = organisation.as_ref().map(|organisation| &organisation.issuer);
                let is_hidden = self.own.hides_from_sender(inquiry.body(), issuer).unwrap_or(false);
                let is_barred =
                    self.own.party(&inquiry.body().seeker().did(), None).standing == PartyStanding::Barred;
                !is_hidden && !is_barred && (rules.from != Askers::Organisations || organisation.is_some())
            }
            // Only an acceptance may carry a presentation, and it need not.
            Change::Letter { letter, disclosure, .. } => {
                disclosure.is_none() || matches!(letter.body().tidings(), Tidings::Accepted { .. })
            }
            _ => true,
        }
    }
}
