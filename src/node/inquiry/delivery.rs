//! Reports from the outbox and the journals: the delivery state of each item, and the events of the webhook.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    follow_up::safe_name,
    id::Id,
    inquiry::Job,
    key::PublicKey,
    letter::{Letter, Tidings},
    limits::{MAILBOX_KEPT_MAX_MS, MAILBOX_MESSAGE_TTL_MS},
    signed::Signed,
    time::Timestamp,
};
use serde_json::{Value, json};

use crate::{
    api::{
        Error,
        inquiry::{
            delivery::{Cv, Delivery, Details, Event, Tracked, Tracking},
            details::JobDetails,
        },
    },
    clock::now,
    open_home::OpenHome,
    store::{Erasure, Progress, StoreError, Thread, attachment_item},
};

/// What is read once for the tracking of any number of conversations.
pub(crate) struct Outgoing {
    /// When each employer was last asked for erasure.
    erasures: BTreeMap<PublicKey, Timestamp>,
}

pub(crate) const TIMED_OUT: &str = "their node could not be reached in time";

/// Until when a member's hub keeps what an employer has `left` there. A request waits for as long as she can answer it.
/// Once she has, her own copy of the conversation can outlast the employer's, so a message waits as long as a hub allows.
pub(crate) fn waits_until(thread: &Thread, is_erased: bool, left: Timestamp) -> Timestamp {
    match thread.acceptance().is_some() || is_erased {
        true => left.plus_ms(MAILBOX_KEPT_MAX_MS),
        false => super::conversation::last_reply(thread).max(left.plus_ms(MAILBOX_MESSAGE_TTL_MS)),
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Asks for the delivery state of inquiries, by number.
    #[operation(tuple, role = Anyone)]
    pub(crate) fn track(&self, numbers: Vec<u64>) -> Result<Tracked, Error> {
        let (outgoing, mut tracked) = (self.outgoing()?, BTreeMap::new());
        for number in numbers {
            if let Some(thread) = self.store.inquiries.get(number)? {
                let mut tracking = self.tracking(number, &thread, &outgoing)?;
                tracking.details.checked_names = self.checked_names(number, &thread)?;
                tracked.insert(number, tracking);
            }
        }
        Ok(Tracked(tracked))
    }

    pub(crate) fn outgoing(&self) -> Result<Outgoing, StoreError> {
        let mut erasures = self.store.consents.deletions()?;
        erasures.sort_by_key(|(_, asked)| asked.since);
        Ok(Outgoing {
            erasures: erasures
                .into_iter()
                .filter_map(|(_, asked)| Some((asked.seeker?, asked.since)))
                .collect(),
        })
    }

    pub(crate) fn tracking(
        &self,
        number: u64,
        thread: &Thread,
        outgoing: &Outgoing,
    ) -> Result<Tracking, StoreError> {
        let (journal, asked) = (self.store.inquiries.journal(number)?, thread.inquiry.body());
        let queued = self.store.inquiries.parcels_of(thread.inquiry.id())?;
        let deadlines = BTreeMap::from_iter(queued.iter().map(|(_, parcel)| (parcel.item(), parcel.until)));
        // Earlier releases recorded one failure for the whole inquiry.
        let unattributed = thread.undeliverable.as_ref().filter(|_| journal.failed.is_empty());
        let state = |id: Id| {
            let at = journal.arrived.get(&id).copied();
            let is_answered =
                id == thread.inquiry.id() && thread.state != Progress::Underway && journal.heard.is_some();
            let at_hub = journal.at_hub.get(&id).map(|at| Delivery::AtHub { at: *at });
            // A member sends no read receipts, so a searcher's item that is at the hub lasts as long as the hub keeps it.
            let can_time_out = !thread.sent || at_hub.is_none();
            // An unanswered request gets no receipt, so nothing more is learnt by waiting for its end.
            let end = |left: &Timestamp| match id == thread.inquiry.id() {
                true => left.plus_ms(MAILBOX_MESSAGE_TTL_MS),
                false => waits_until(thread, journal.erased.is_some(), *left),
            };
            // What she writes after it has expired does not show that she got it.
            let is_unanswered = |left: &Timestamp| {
                let theirs =
                    thread.letters.iter().map(Signed::body).filter(|one| one.from() == thread.other());
                let mut signs = theirs.map(Letter::written).chain(journal.heard);
                !signs.any(|at| (*left..end(left)).contains(&at))
            };
            let has_expired = thread.sent
                && deadlines.get(&id).is_none_or(|until| *until <= now())
                && journal.at_hub.get(&id).is_some_and(|left| is_unanswered(left) && end(left) <= now());
            let has_timed_out = match journal.failed.get(&id) {
                Some(reason) => reason == TIMED_OUT,
                None => deadlines.get(&id).is_some_and(|until| *until <= now()),
            };
            // A receipt expires like any message, so a member who stays away gets none.
            let lacks_receipt = journal.at_hub.get(&id).filter(|_| !thread.sent && has_timed_out);
            match (deadlines.get(&id), journal.failed.get(&id).or(unattributed)) {
                _ if at.is_some() || is_answered || journal.fetched.contains(&id) => {
                    Delivery::Delivered { at }
                }
                _ if lacks_receipt.is_some_and(|left| has_employer_fetched(thread, id, *left)) => {
                    Delivery::Delivered { at }
                }
                _ if lacks_receipt.is_some() => Delivery::Unconfirmed,
                (_, None) if has_expired => Delivery::Unconfirmed,
                (Some(until), _) if can_time_out && *until <= now() => {
                    Delivery::Failed { reason: TIMED_OUT.to_owned() }
                }
                (Some(_), _) => at_hub.unwrap_or(Delivery::Queued),
                (None, Some(reason)) => Delivery::Failed { reason: reason.clone() },
                (None, None) => at_hub.unwrap_or(Delivery::Delivered { at }),
            }
        };
        let own = if thread.sent { asked.seeker() } else { asked.view() };
        let of_letter = |letter: &Signed<Letter>| (letter.body().from() == own).then(|| state(letter.id()));
        let letters: Vec<_> = thread.letters.iter().map(of_letter).collect();
        let last = letters.iter().flatten().next_back().cloned();
        let latest = last.or_else(|| thread.sent.then(|| state(thread.inquiry.id())));
        let is_retained = self.is_retained(number, thread)?;
        let cv = self.store.inquiries.attachment(number)?.filter(|_| is_retained).map(|(file, held)| Cv {
            name: safe_name(&file.name),
            size: file.size,
            delivery: match thread.sent {
                _ if file.is_lost => Delivery::Failed { reason: Delivery::LOST.to_owned() },
                false => state(attachment_item(file.inquiry)),
                true if held == file.size => Delivery::Delivered { at: None },
                true if thread.state == Progress::Accepted => Delivery::Queued,
                true => {
                    Delivery::Failed { reason: "the conversation ended before it was complete".to_owned() }
                }
            },
        });
        let job =
            asked.invitation().map(|invitation| invitation.job.shown()).filter(|job| *job != Job::default());
        let is_acceptance = |letter: &&Letter| matches!(letter.tidings(), Tidings::Accepted { .. });
        let accepted = thread.letters.iter().map(Signed::body).rfind(is_acceptance).filter(|_| !thread.sent);
        let erasure = accepted.zip(outgoing.erasures.get(&asked.seeker()));
        let erasure_requested =
            erasure.is_some_and(|(accepted, since)| (accepted.written()..=now()).contains(since));
        let retention = self.retention(number, thread)?.filter(|_| is_retained && !erasure_requested);
        let is_erased = erasure_requested || retention.is_some_and(|one| one.until <= now());
        let mut details = Details {
            erasure_requested,
            hub_refusal: journal.denial.filter(|_| latest == Some(Delivery::Queued)).map(Into::into),
            retention,
            status: None,
            checked_names: Vec::new(),
            party: (!thread.sent).then(|| self.sender(thread)),
            name: thread.stated_name().filter(|_| is_retained),
            job: job.as_ref().map(JobDetails::from),
            stated_job: job,
            website_check: self.store.inquiries.website_check(thread.other().did().as_str())?,
            cv,
            interview: super::interview::of(thread, is_erased).filter(|_| is_retained),
            unsealed: self.is_unsealed(thread)?,
            hosted_by: asked.undertaking().host.clone(),
            awaits_applicant: matches!(thread.state, Progress::Underway | Progress::Delivered)
                && now() < asked.reply_by()
                && self.store.is_answer_to_application(number)?,
        };
        details.status = super::decision::status(thread, &details);
        Ok(Tracking { latest, letters, erased: journal.erased, details })
    }

    /// Asks for unseen inquiries and unreported erasures.
    #[operation(name = ListEvents, tuple, Computer)]
    pub(crate) fn events(&self) -> Result<Vec<Event>, Error> {
        let mut rows = [self.rows(false)?, self.rows(true)?].concat();
        rows.retain(|row| row.news);
        let tracked = self.track(rows.iter().map(|row| row.number).collect())?;
        let mut events = Vec::new();
        for row in rows.iter().filter(|row| tracked.of(row.number).erased.is_none()) {
            let kind = if row.sent { "inquiry.answered" } else { "inquiry.received" };
            let id = Id::of(format!("{} {} {}", row.number, row.at, row.state).as_bytes());
            let at = self.store.inquiries.journal(row.number)?.heard.unwrap_or(row.at);
            // An event names nobody: its receiver may keep it beyond an erasure.
            let tracking = Tracking { details: Details::default(), ..tracked.of(row.number).clone() };
            events.push(event(id, kind, at, &tracking.annotate(row)));
        }
        for (id, Erasure { at, signer_sha256, views, inquiries, shortlist, exports }) in
            self.store.queued_erasures()?
        {
            let reason = if signer_sha256.is_some() { "recalled" } else { "retention_ended" };
            let views: Vec<String> = views.iter().map(PublicKey::to_string).collect();
            let mut data = json!({
                "reason": reason, "inquiries": inquiries, "shortlist": shortlist, "views": views,
                "signer_sha256": signer_sha256,
            });
            if !exports.is_empty() {
                data["exports"] = json!(exports);
            }
            events.push(event(id, "data.deleted", at, &data));
        }
        Ok(events)
    }

    /// Records that the webhook accepted an event.
    #[operation(tuple, Computer)]
    fn acknowledge_event(&mut self, id: Id) -> Result<(), Error> {
        Ok(self.store.dequeue_erasure(id)?)
    }
}

/// Whether the employer's messages show that a candidate's item, which a hub took at `left`, has arrived. An employer
/// writes only after the acceptance, and fetches the mailbox when writing. It may write although it could not store a CV.
fn has_employer_fetched(thread: &Thread, item: Id, left: Timestamp) -> bool {
    if item == attachment_item(thread.inquiry.id()) {
        return false;
    }
    let is_acceptance =
        |one: &Signed<Letter>| one.id() == item && matches!(one.body().tidings(), Tidings::Accepted { .. });
    let is_answer = thread.letters.iter().any(is_acceptance);
    thread.letters.iter().map(Signed::body).any(|letter| {
        letter.from() == thread.inquiry.body().seeker()
            && matches!(letter.tidings(), Tidings::Wrote { .. })
            && (is_answer || (left..left.plus_ms(MAILBOX_MESSAGE_TTL_MS)).contains(&letter.written()))
    })
}

fn event(id: Id, kind: &str, at: Timestamp, data: &Value) -> Event {
    Event { id, body: json!({ "type": kind, "timestamp": at.to_string(), "data": data }) }
}
