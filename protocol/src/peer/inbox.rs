//! What comes for the holder and not for the peer: invitations and letters. They are kept for the holder, who decides; from outside
//! all that may have become of them looks the same.

use super::{
    Change, Output, Peer,
    contact::Contact,
    party::{Party, Rate},
};
use crate::{
    inquiry::{Disclosure, Inquiry},
    key::{PublicKey, SecretKey},
    letter::{Letter, Tidings},
    limits::{
        BUDGETS_MAX, BYTES_PER_REQUEST, INVITATION_CLOCK_SKEW_MAX_MS, LETTERS_BURST, LETTERS_EVERY_MS,
        MAILBOX_MESSAGE_TTL_MS,
    },
    message::{Acknowledgement, Refusal, Response},
    recall::Recall,
    request::Request,
    signed::Signed,
    time::Timestamp,
};

const LETTERS: Rate = Rate { burst: LETTERS_BURST, every_ms: LETTERS_EVERY_MS };

impl Peer {
    /// The same peer, which also takes the erasure requests for these replaced root and node keys.
    #[doc(hidden)]
    #[must_use]
    pub fn with_former_keys(mut self, keys: Vec<(PublicKey, SecretKey)>) -> Self {
        self.former_keys = keys;
        self
    }

    /// Keeps an invitation, unless the party that sent it has sent too many.
    pub(super) fn invited(
        &mut self,
        now: Timestamp,
        from: &Contact,
        inquiry: &Signed<Inquiry>,
    ) -> Result<(), Refusal> {
        self.take_turn(now, from)?;
        // This depends on the inquiry and the clock alone, so it reveals nothing about the holder.
        if !inquiry.body().is_current(now) {
            return Err(Refusal::NotCurrent);
        }
        let change = self.invitation(now, Party::of(from).number(), inquiry);
        self.outputs.extend(change.map(Output::Persist));
        Ok(())
    }

    /// The response to a request that was fetched from a mailbox, and what must be durable before it leaves.
    ///
    /// The hub has applied the rate limits, and named the `party`. An invitation is kept even if its deadline passed while it
    /// waited there, and nothing is presented.
    pub fn answer_fetched(&self, now: Timestamp, party: u64, request: Request) -> (Response, Option<Change>) {
        match request {
            Request::Inquire(inquiry) if inquiry.body().invitation().is_some() => {
                let (asked, reply_by) = (inquiry.body(), inquiry.body().reply_by());
                match asked.is_current(now.min(reply_by)) && now < reply_by.plus_ms(MAILBOX_MESSAGE_TTL_MS) {
                    true => (Response::Received, self.invitation(now, party, &inquiry)),
                    false => (Response::Refused(Refusal::NotCurrent), None),
                }
            }
            Request::Letter { letter, disclosure } => self.incoming_letter(now, letter, disclosure),
            Request::Recall(recall) => self.incoming_recall(now, recall),
            _ => (Response::Refused(Refusal::Malformed), None),
        }
    }

    fn invitation(&self, now: Timestamp, party: u64, inquiry: &Signed<Inquiry>) -> Option<Change> {
        let asked = inquiry.body();
        (asked.view() == self.view() && self.had_consented(asked.issued())).then(|| Change::Invited {
            inquiry: Box::new(inquiry.clone()),
            party,
            at: now,
        })
    }

    /// Whether a lease may have been running at `issued`, by the seeker's clock, and was not withdrawn since.
    fn had_consented(&self, issued: Timestamp) -> bool {
        let tombstone = self.catalogue.tombstone(&self.view());
        let is_withdrawn =
            tombstone.is_some_and(|tombstone| tombstone.body().ceiling() >= self.last_sequence);
        let was_leased = issued <= self.greatest_expiry.plus_ms(INVITATION_CLOCK_SKEW_MAX_MS);
        self.publication.is_some() || (was_leased && !is_withdrawn)
    }

    /// Hands a letter to the store. One for somebody else is refused like one that the store has no conversation for.
    pub(super) fn written_to(
        &mut self,
        now: Timestamp,
        from: &Contact,
        letter: Box<Signed<Letter>>,
        disclosure: Option<Box<Disclosure>>,
    ) -> Response {
        if let Err(refusal) = self.take_turn(now, from) {
            return Response::Refused(refusal);
        }
        let (response, change) = self.incoming_letter(now, letter, disclosure);
        self.outputs.extend(change.map(Output::Persist));
        response
    }

    fn incoming_letter(
        &self,
        now: Timestamp,
        letter: Box<Signed<Letter>>,
        disclosure: Option<Box<Disclosure>>,
    ) -> (Response, Option<Change>) {
        if [self.view(), self.identity.root.public()].contains(&letter.body().to()) {
            (Response::Received, Some(Change::Letter { letter, disclosure, at: now }))
        } else if *letter.body().tidings() == Tidings::Ended {
            (Response::Received, None)
        } else {
            (Response::Refused(Refusal::NotKept), None)
        }
    }

    /// Has what a holder presented deleted, and signs that.
    pub(super) fn recalled(&mut self, now: Timestamp, from: &Contact, recall: Signed<Recall>) -> Response {
        if let Err(refusal) = self.take_turn(now, from) {
            return Response::Refused(refusal);
        }
        let (response, change) = self.incoming_recall(now, recall);
        self.outputs.extend(change.map(Output::Persist));
        response
    }

    fn incoming_recall(&self, now: Timestamp, recall: Signed<Recall>) -> (Response, Option<Change>) {
        let former = self.former_keys.iter().map(|(root, node)| (*root, node));
        let mut keys = former.chain([(self.identity.root.public(), &self.identity.node)]);
        let Some((_, node)) =
            keys.find(|(root, node)| [*root, node.public()].contains(&recall.body().seeker))
        else {
            return (Response::Refused(Refusal::NotKept), None);
        };
        let word = Acknowledgement { node: node.public(), tombstone: recall.id(), at: now };
        (Response::Deleted(Signed::sign(word, node)), Some(Change::Recalled { recall, at: now }))
    }

    /// Charges a request of so many bytes, which the node answers, to the sender's rate limit for requests.
    pub fn admits_request(&mut self, now: Timestamp, from: &Contact, bytes: usize) -> bool {
        self.budgets.take(from, 1 + (bytes / BYTES_PER_REQUEST) as u64, now)
    }

    /// Charges a request that will wait for a person to the sender's rate limit for messages.
    ///
    /// # Errors
    /// `Busy` past that limit.
    pub fn take_turn(&mut self, now: Timestamp, from: &Contact) -> Result<(), Refusal> {
        let has_turn = self.letters.take(Party::of(from), 1, LETTERS, now, BUDGETS_MAX);
        self.budgets.refused += u64::from(has_turn != Some(true));
        if has_turn == Some(true) { Ok(()) } else { Err(Refusal::Busy) }
    }

    /// Requests that were over a rate limit since the start.
    pub fn rate_limited(&self) -> u64 {
        self.budgets.refused
    }
}
