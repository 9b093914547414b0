//! Reports from the outbox and the journals: the delivery state of each item, and the events of the webhook.

use std::collections::BTreeMap;

use knackmesh_protocol::{id::Id, key::PublicKey, letter::Letter, signed::Signed, time::Timestamp};
use serde_json::{Value, json};

use crate::{
    api::{
        Error,
        inquiry::delivery::{Delivery, Event, ListEvents, Track, Tracked, Tracking},
    },
    clock::now,
    service::OpenHome,
    store::{Erasure, Progress, StoreError, Thread},
};

/// The deadline of each item in the outbox.
pub(crate) struct Queued(BTreeMap<Id, Timestamp>);

pub(crate) const TIMED_OUT: &str = "their node could not be reached in time";

impl OpenHome {
    pub(crate) fn track(&self, Track(numbers): Track) -> Result<Tracked, StoreError> {
        let (queued, mut tracked) = (self.queued()?, BTreeMap::new());
        for number in numbers {
            if let Some(thread) = self.store.inquiries.get(number)? {
                tracked.insert(number, self.tracking(number, &thread, &queued)?);
            }
        }
        Ok(Tracked(tracked))
    }

    pub(crate) fn queued(&self) -> Result<Queued, StoreError> {
        let outbox = self.store.inquiries.outbox()?;
        Ok(Queued(outbox.iter().map(|(_, parcel)| (parcel.item(), parcel.until)).collect()))
    }

    pub(crate) fn tracking(
        &self,
        number: u64,
        thread: &Thread,
        queued: &Queued,
    ) -> Result<Tracking, StoreError> {
        let (journal, asked) = (self.store.inquiries.journal(number)?, thread.inquiry.body());
        // Earlier releases recorded one failure for the whole inquiry.
        let unattributed = thread.undeliverable.as_ref().filter(|_| journal.failed.is_empty());
        let state = |id: Id| {
            let at = journal.arrived.get(&id).copied();
            let is_answered =
                id == thread.inquiry.id() && thread.state != Progress::Underway && journal.heard.is_some();
            match (queued.0.get(&id), journal.failed.get(&id).or(unattributed)) {
                _ if at.is_some() || is_answered => Delivery::Delivered { at },
                (Some(until), _) if *until <= now() => Delivery::Failed { reason: TIMED_OUT.to_owned() },
                (Some(_), _) => Delivery::Queued,
                (None, Some(reason)) => Delivery::Failed { reason: reason.clone() },
                (None, None) => Delivery::Delivered { at },
            }
        };
        let own = if thread.sent { asked.seeker() } else { asked.view() };
        let of_letter = |letter: &Signed<Letter>| (letter.body().from() == own).then(|| state(letter.id()));
        let letters: Vec<_> = thread.letters.iter().map(of_letter).collect();
        let last = letters.iter().flatten().next_back().cloned();
        let latest = last.or_else(|| thread.sent.then(|| state(thread.inquiry.id())));
        Ok(Tracking { latest, letters, erased: journal.erased })
    }

    pub(crate) fn events(&self, _: ListEvents) -> Result<Vec<Event>, Error> {
        let mut rows = [self.rows(false)?, self.rows(true)?].concat();
        rows.retain(|row| row.news);
        let tracked = self.track(Track(rows.iter().map(|row| row.number).collect()))?;
        let mut events = Vec::new();
        for row in rows.iter().filter(|row| tracked.of(row.number).erased.is_none()) {
            let kind = if row.sent { "inquiry.answered" } else { "inquiry.received" };
            let id = Id::of(format!("{} {} {}", row.number, row.at, row.state).as_bytes());
            let at = self.store.inquiries.journal(row.number)?.heard.unwrap_or(row.at);
            events.push(event(id, kind, at, &tracked.of(row.number).annotate(row)));
        }
        for (id, Erasure { at, signer_sha256, views, inquiries, shortlist }) in
            self.store.queued_erasures()?
        {
            let reason = if signer_sha256.is_some() { "recalled" } else { "retention_ended" };
            let views: Vec<String> = views.iter().map(PublicKey::to_string).collect();
            let data = json!({
                "reason": reason, "inquiries": inquiries, "shortlist": shortlist, "views": views,
                "signer_sha256": signer_sha256,
            });
            events.push(event(id, "data.deleted", at, &data));
        }
        Ok(events)
    }
}

fn event(id: Id, kind: &str, at: Timestamp, data: &Value) -> Event {
    Event { id, body: json!({ "type": kind, "timestamp": at.to_string(), "data": data }) }
}
