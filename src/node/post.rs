//! Delivering what people write: each parcel is kept in the home until the other node has taken it, and is tried again whenever that
//! node is connected, and from time to time.

use std::{collections::BTreeMap, time::Duration};

use knackmesh_protocol::{
    id::NodeId,
    inquiry::Disclosure,
    letter::Tidings,
    message::{Acknowledgement, Refusal as Refused, Response},
    peer::Change,
    signed::Signed,
};
use tokio::time::Instant;
use tracing::{debug, warn};

use super::{Node, NodeError, inquiring::comes_from, now};
use crate::{
    network::{self, RequestFailure},
    store::{Askers, Deletion, Joined, Parcel, Progress, StoreError},
};

/// Set in the tokens of parcels, and in none of the peer's requests.
const PARCEL: u64 = 1 << 63;

/// How long after a failure a parcel is tried again: twice as long each time, up to the last.
const AGAIN: Duration = Duration::from_secs(5);
const AGAIN_MAX: Duration = Duration::from_secs(600);

/// Parcels that are on their way at once.
const AT_ONCE_MAX: usize = 16;

/// What is to be delivered.
#[derive(Default)]
pub(super) struct Post {
    waiting: BTreeMap<u64, Waiting>,
    /// Whether the home was looked through.
    is_known: bool,
}

struct Waiting {
    to: NodeId,
    at: Instant,
    tries: u32,
    is_on_its_way: bool,
}

impl Post {
    /// When the next one is due.
    pub fn next_at(&self) -> Option<Instant> {
        let on_their_way = self.waiting.values().filter(|waiting| waiting.is_on_its_way).count();
        let idle = self.waiting.values().filter(|waiting| !waiting.is_on_its_way);
        idle.map(|waiting| waiting.at).min().filter(|_| on_their_way < AT_ONCE_MAX)
    }

    /// A node is connected: what is for it need not wait.
    pub fn hurry(&mut self, node: &NodeId) {
        for waiting in self.waiting.values_mut().filter(|waiting| waiting.to == *node) {
            waiting.at = Instant::now();
        }
    }

    /// Whether the answer to a request with this token is about a parcel.
    pub fn is_parcel(token: u64) -> bool {
        token & PARCEL != 0
    }
}

impl Node {
    /// Sends what is due.
    pub(super) async fn deliver(&mut self) -> Result<(), NodeError> {
        if self.network.is_none() {
            return Ok(());
        }
        if std::mem::take(&mut self.own.has_posted) || !self.post.is_known {
            self.post.is_known = true;
            for (number, to) in self.own.store.inquiries.parcels()? {
                let Some(to) = NodeId::from_bytes(to) else { continue };
                let new = Waiting { to, at: Instant::now(), tries: 0, is_on_its_way: false };
                self.post.waiting.entry(number).or_insert(new);
            }
        }
        while let Some(number) = self.post.due() {
            let parcel = self.own.store.inquiries.parcel(number).unwrap_or_else(|error| {
                warn!(%error, number, "what was to be delivered cannot be read, and is left where it is");
                None
            });
            let Some(Parcel { to, request, until, .. }) = parcel.filter(|parcel| self.is_wanted(parcel))
            else {
                self.post.waiting.remove(&number);
                continue;
            };
            if until <= now() {
                self.settle_parcel(number, Some("nobody could be reached in time"));
                continue;
            }
            if let Some(waiting) = self.post.waiting.get_mut(&number) {
                waiting.is_on_its_way = true;
            }
            let token = PARCEL | number;
            let command =
                network::Command::Request { token, peer: to, addresses: Vec::new(), bytes: request };
            self.send(command).await?;
        }
        self.confer().await
    }

    /// What the other node said to a parcel.
    pub(super) fn delivered(&mut self, token: u64, result: Result<Vec<u8>, RequestFailure>) {
        let number = token & !PARCEL;
        let response = result.ok().and_then(|bytes| Response::decode(&bytes).ok());
        match response {
            Some(Response::Received) => self.settle_parcel(number, None),
            Some(Response::Disclosed(disclosure)) => {
                let taken = self.presented_at_once(number, &disclosure);
                if let Err(error) = taken {
                    warn!(%error, "a presentation is not kept");
                }
                self.settle_parcel(number, None);
            }
            Some(Response::Deleted(word)) if self.has_deleted(number, &word) => {}
            Some(Response::Refused(Refused::Malformed)) => {
                self.settle_parcel(number, Some("their program is too old to understand it"));
            }
            Some(Response::Refused(Refused::NotKept)) => {
                self.settle_parcel(number, Some("their node is not the one that it was for"));
            }
            _ => {
                let Some(waiting) = self.post.waiting.get_mut(&number) else { return };
                let pause = AGAIN.saturating_mul(1 << waiting.tries.min(7)).min(AGAIN_MAX);
                waiting.tries += 1;
                (waiting.at, waiting.is_on_its_way) = (Instant::now() + pause, false);
                debug!(number, pause = pause.as_secs(), "a letter is not delivered yet");
            }
        }
    }

    /// A parcel is delivered, or given up for a reason.
    fn settle_parcel(&mut self, number: u64, why_not: Option<&str>) {
        self.post.waiting.remove(&number);
        let store = &self.own.store;
        let settle = || -> Result<(), StoreError> {
            let Some(parcel) = store.inquiries.parcel(number)? else { return Ok(()) };
            store.inquiries.drop_parcel(number)?;
            if let Some(mut asked) = store.consents.deletion(parcel.inquiry, &parcel.to)? {
                asked.trouble = why_not.map(str::to_owned);
                store.consents.ask(parcel.inquiry, &parcel.to, &asked)?;
            }
            if let Some((number, mut thread)) = store.inquiries.of_inquiry(parcel.inquiry)? {
                match (why_not, thread.state) {
                    (None, Progress::Underway) => thread.state = Progress::Delivered,
                    (Some(why), _) => thread.undeliverable = Some(why.to_owned()),
                    (None, _) => {}
                }
                store.inquiries.put(number, &thread)?;
            } else if why_not.is_none() {
                store.survey_delivered(parcel.inquiry)?;
            }
            store.flush()
        };
        if let Err(error) = settle() {
            // It is delivered again, which the other node notices.
            warn!(%error, "what was delivered is not noted");
            self.own.store.undo();
        }
    }

    /// Whether what a parcel is about is still known here: a withdrawal that something newer has replaced is not.
    fn is_wanted(&self, parcel: &Parcel) -> bool {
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
                warn!(%error, "that something was deleted is not noted; this is asked again");
                self.own.store.undo();
                false
            }
        }
    }

    /// A holder whose consent allows it presents at once, and may write later.
    fn presented_at_once(&mut self, parcel: u64, disclosure: &Disclosure) -> Result<(), StoreError> {
        let store = &self.own.store;
        let Some(parcel) = store.inquiries.parcel(parcel)? else { return Ok(()) };
        let Some((number, mut thread)) = store.inquiries.of_inquiry(parcel.inquiry)? else { return Ok(()) };
        (thread.state, thread.has_news) = (Progress::Delivered, true);
        store.inquiries.put(number, &thread)?;
        store.inquiries.present(number, disclosure, now())
    }

    /// Whether an inquiry or a letter is one that the owner of this home lets in.
    pub(super) fn lets_in(&self, change: &Change) -> bool {
        match change {
            Change::Invited { inquiry, .. } => {
                let rules = self.own.store.rules().unwrap_or_default();
                let organisation = inquiry.body().organisation(&self.own.verifier());
                let issuer = organisation.as_ref().map(|organisation| &organisation.issuer);
                let is_hidden =
                    rules.hidden_from.iter().any(|domain| comes_from(inquiry.body(), issuer, domain));
                !is_hidden && (rules.from != Askers::Organisations || organisation.is_some())
            }
            // Only an acceptance may carry a presentation, and it need not.
            Change::Letter { letter, disclosure, .. } => {
                disclosure.is_none() || matches!(letter.body().tidings(), Tidings::Accepted { .. })
            }
            _ => true,
        }
    }
}

impl Post {
    fn due(&self) -> Option<u64> {
        let at = self.next_at().filter(|at| *at <= Instant::now())?;
        let mut due = self.waiting.iter().filter(|(_, waiting)| !waiting.is_on_its_way && waiting.at == at);
        due.next().map(|(number, _)| *number)
    }
}
