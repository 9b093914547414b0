//! What becomes of a searcher's messages in a conversation that the member has answered.
//!
//! A member's node reports at once a message that it cannot place. It reports the others too, but the hub holds those reports
//! until the message would expire, so that they are no read receipts. The hub drops any report for a stranger.

use knackmesh_protocol::{
    hub::{
        moderation::{Attempt, Referral},
        request::{Action, Stored},
        sealed::{Body, Message, Sealed},
    },
    id::Id,
    letter::{Letter, Tidings},
    limits::MAILBOX_REPORT_DELAY_MS,
    message::{Refusal, Response},
    request::{Request, TypedRequest, has_id},
    signed::Signed,
    time::Timestamp,
};

use crate::{api::Error, runtime::Node};

const UNPLACED: &str = "their computer does not know this conversation, or has closed it; they may have restored a backup, or \
                        use two computers";

/// The letter in a request, and whether its sender is told of a refusal. Endings are legal in any state.
fn letter_in(request: &[u8]) -> Option<(Signed<Letter>, bool)> {
    match Request::decode(request).ok()? {
        Request::LastMessage(letter) => Some((*letter, false)),
        Request::Letter { letter, .. } => {
            let is_refusable = *letter.body().tidings() != Tidings::Ended;
            Some((*letter, is_refusable))
        }
        _ => None,
    }
}

fn is_request_for(request: Id, letter: &Signed<Letter>) -> bool {
    let plain = Request::Letter { letter: Box::new(letter.clone()), disclosure: None }.encode();
    request == Id::of(&plain) || has_id(&letter.to_request(), request)
}

#[knackmesh_macros::operations]
impl Node {
    /// The reports on a message that the owner's mailbox held and that has been handled.
    pub(super) fn reports_on(&self, stored: &Stored, message: &Message) -> Result<Vec<Action>, Error> {
        let request = match &message.body {
            Body::Request(request) => request,
            Body::Response { bytes, .. } => {
                self.own.confirm_unrecorded_erasure(&message.from, bytes)?;
                return Ok(Vec::new());
            }
            _ => return Ok(Vec::new()),
        };
        let Some((letter, is_refusable)) =
            letter_in(request).filter(|(one, _)| one.body().from() == message.from)
        else {
            return Ok(Vec::new());
        };
        let inquiries = &self.own.store.inquiries;
        let is_placed = match inquiries.of_inquiry(letter.body().inquiry())? {
            Some((number, thread)) => {
                thread.letters.contains(&letter)
                    || inquiries.journal(number)?.arrived.contains_key(&letter.id())
            }
            None => false,
        };
        let response =
            |response: Response| Body::Response { request: Id::of(request), bytes: response.encode() };
        let mut bodies = Vec::new();
        if is_placed {
            bodies.push((response(Response::Received), stored.at.plus_ms(MAILBOX_REPORT_DELAY_MS)));
        } else {
            bodies.extend(
                is_refusable.then(|| (response(Response::Refused(Refusal::NotKept)), Timestamp::EPOCH)),
            );
            let erasure = self.own.unrecorded_erasure(&message.from)?;
            bodies.extend(
                erasure.map(|recall| (Body::Request(Request::Recall(recall).encode()), Timestamp::EPOCH)),
            );
        }
        let (view, searcher, conversation) = (&self.own.identity.view, message.from, message.conversation);
        let report = |(body, due)| {
            let message = Sealed::new(view, searcher, conversation, Vec::new(), body).ok()?;
            Some(Action::Report { conversation, message, due })
        };
        Ok(bodies.into_iter().filter_map(report).collect())
    }

    /// Records a member's report on a message of a sent inquiry.
    pub(super) fn take_report(&mut self, inquiry: Id, message: &Message) -> Result<(), Error> {
        let inquiries = &self.own.store.inquiries;
        let Body::Response { request, bytes } = &message.body else { return Ok(()) };
        let Some((number, thread)) = inquiries.of_inquiry(inquiry)? else { return Ok(()) };
        let letter = thread.letters.iter().find(|letter| is_request_for(*request, letter));
        let Some(item) = letter.filter(|_| message.from == thread.other()).map(Signed::id) else {
            return Ok(());
        };
        let is_placed = match Response::decode(bytes) {
            Ok(Response::Received) => true,
            Ok(Response::Refused(Refusal::NotKept)) => false,
            _ => return Ok(()),
        };
        for (queued, _) in inquiries.parcels_of(inquiry)?.iter().filter(|(_, parcel)| parcel.item() == item) {
            inquiries.drop_parcel(*queued)?;
        }
        inquiries.record(number, |journal| match is_placed {
            true => journal.fetched.extend([item]),
            false => journal.failed.extend([(item, UNPLACED.to_owned())]),
        })?;
        self.tell_change();
        Ok(())
    }

    /// Those that are due, and when the first of all is.
    #[operation(Computer, WithoutIndex, Internal)]
    fn list_referrals(&mut self, most: usize) -> Result<(Vec<Referral>, Option<Timestamp>), Error> {
        self.moderate(|hub, table| hub.due_referrals(table, crate::clock::now(), most))
    }

    #[operation(Computer, WithoutIndex, Internal)]
    fn note_referral(&mut self, reference: Id, attempt: Attempt) -> Result<(), Error> {
        self.moderate(|hub, table| hub.note_referral(table, crate::clock::now(), reference, attempt))
    }
}
