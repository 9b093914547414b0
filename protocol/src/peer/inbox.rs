//! What comes for the holder and not for the peer: invitations and letters. They are kept for the holder, who decides; from outside
//! all that may have become of them looks the same.

use super::{
    Change, Output, Peer,
    contact::Contact,
    party::{Party, Rate},
};
use crate::{
    inquiry::{Disclosure, Inquiry},
    letter::{Letter, Tidings},
    limits::{
        BUDGETS_MAX, EXTENSION_BYTES_PER_REQUEST, INVITATION_CLOCK_SKEW_MAX_MS, LETTERS_BURST,
        LETTERS_EVERY_MS,
    },
    message::{Acknowledgement, Refusal, Response},
    recall::Recall,
    signed::Signed,
    time::Timestamp,
};

const LETTERS: Rate = Rate { burst: LETTERS_BURST, every_ms: LETTERS_EVERY_MS };

impl Peer {
    /// Keeps an invitation, unless the party that sent it has sent too many.
    pub(super) fn invited(
        &mut self,
        now: Timestamp,
        from: &Contact,
        inquiry: &Signed<Inquiry>,
    ) -> Result<(), Refusal> {
        self.take_turn(now, from)?;
        let asked = inquiry.body();
        // This depends on the inquiry and the clock alone, so it reveals nothing about the holder.
        if !asked.is_current(now) {
            return Err(Refusal::NotCurrent);
        }
        if asked.view() == self.view() && self.had_consented(asked.issued()) {
            let party = Party::of(from).number();
            let inquiry = Box::new(inquiry.clone());
            self.outputs.push(Output::Persist(Change::Invited { inquiry, party, at: now }));
        }
        Ok(())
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
        if [self.view(), self.identity.root.public()].contains(&letter.body().to()) {
            self.outputs.push(Output::Persist(Change::Letter { letter, disclosure, at: now }));
        } else if *letter.body().tidings() != Tidings::Ended {
            return Response::Refused(Refusal::NotKept);
        }
        Response::Received
    }

    /// Has what a holder presented deleted, and signs that.
    pub(super) fn recalled(&mut self, now: Timestamp, from: &Contact, recall: Signed<Recall>) -> Response {
        if let Err(refusal) = self.take_turn(now, from) {
            return Response::Refused(refusal);
        }
        if ![self.identity.root.public(), self.identity.node.public()].contains(&recall.body().seeker) {
            return Response::Refused(Refusal::NotKept);
        }
        let word = Acknowledgement { node: self.identity.node.public(), tombstone: recall.id(), at: now };
        self.outputs.push(Output::Persist(Change::Recalled { recall, at: now }));
        Response::Deleted(Signed::sign(word, &self.identity.node))
    }

    /// Charges an [extension](crate::extension) of so many bytes to the sender's rate limit for requests.
    pub fn admits_extension(&mut self, now: Timestamp, from: &Contact, bytes: usize) -> bool {
        self.budgets.take(from, 1 + (bytes / EXTENSION_BYTES_PER_REQUEST) as u64, now)
    }

    /// Charges a request that will wait for a person to the sender's rate limit for messages.
    ///
    /// # Errors
    /// `Busy` past that limit.
    pub fn take_turn(&mut self, now: Timestamp, from: &Contact) -> Result<(), Refusal> {
        let has_turn = self.letters.take(Party::of(from), 1, LETTERS, now, BUDGETS_MAX);
        if has_turn == Some(true) { Ok(()) } else { Err(Refusal::Busy) }
    }
}
