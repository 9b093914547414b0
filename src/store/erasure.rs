//! Erasing a candidate's data from a searcher's store, and when that is next due.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    id::Id, key::PublicKey, letter::Tidings, limits::ERASURE_EVENTS_MAX, matter::Matter, recall::Recall,
    request::Request, time::Timestamp,
};
use serde::{Deserialize, Serialize};

use super::{Inquiries, Parcel, Progress, Store, StoreError, Thread, events::EventKind, natural, records};

/// How many of a candidate's erasure requests are recognised when they are repeated.
const RECALLS_KEPT: usize = 16;

/// An erasure that the webhook has yet to report. It holds no DID.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Erasure {
    pub at: Timestamp,
    /// SHA-256 of the DID that signed the request; absent when retention ended.
    pub signer_sha256: Option<String>,
    pub views: BTreeSet<PublicKey>,
    pub inquiries: Vec<u64>,
    pub shortlist: Vec<u64>,
    /// The files that were exported with that data.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub exports: Vec<String>,
}

/// Whether a parcel says only that its conversation is over.
fn is_closing(parcel: &Parcel) -> bool {
    let Ok(Request::Letter { letter, .. }) = Request::decode(&parcel.request) else { return false };
    match letter.body().tidings() {
        Tidings::Wrote { text, matter: Some(Matter::Decision(_)) } => text.is_empty(),
        other => *other == Tidings::Ended,
    }
}

impl Inquiries {
    /// Deletes all that a holder presented and wrote, and says so to the owner.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn recall(&self, recall: &Recall, at: Timestamp) -> Result<(), StoreError> {
        self.erase_holder(recall.holder, &mut Erasure { at, ..Erasure::default() })
    }

    /// Whether the erasure request with this id was carried out before.
    #[doc(hidden)]
    pub fn is_carried_out(&self, recall: Id) -> Result<bool, StoreError> {
        for (number, _) in self.all(true)? {
            if self.journal(number)?.recalls.contains(&recall) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Remembers an erasure request for as long as an inquiry to one of these pseudonyms is kept.
    #[doc(hidden)]
    pub fn note_carried_out(&self, recall: Id, views: &BTreeSet<PublicKey>) -> Result<(), StoreError> {
        for (number, thread) in self.all(true)? {
            if views.contains(&thread.other()) && !self.journal(number)?.recalls.contains(&recall) {
                self.record(number, |journal| {
                    journal.recalls.insert(0, recall);
                    journal.recalls.truncate(RECALLS_KEPT);
                })?;
            }
        }
        Ok(())
    }

    /// Erases the inquiries of `holder`, a pseudonym or the key of a DID, and of the pseudonyms already in `erasure`.
    #[doc(hidden)]
    pub fn erase_holder(&self, holder: PublicKey, erasure: &mut Erasure) -> Result<(), StoreError> {
        let (did, threads) = (holder.did(), self.all(true)?);
        for (number, thread) in &threads {
            let view = thread.inquiry.body().view();
            if view == holder
                || self.presented(*number)?.is_some_and(|(shown, _)| shown.link.body().subject == did)
            {
                erasure.views.insert(view);
            }
        }
        for (number, thread) in threads {
            if erasure.views.contains(&thread.inquiry.body().view())
                && self.retention_end(number, &thread)?.is_some()
            {
                self.erase(number, Thread { recalled: Some(erasure.at), ..thread }, erasure.at)?;
                erasure.inquiries.push(number);
            }
        }
        Ok(())
    }

    /// Erases the rest of the inquiries to the pseudonyms in `erasure`, for somebody who has left: their summaries and
    /// skills, and those that she has not answered.
    #[doc(hidden)]
    pub fn erase_rest(&self, erasure: &mut Erasure) -> Result<(), StoreError> {
        for (number, mut thread) in self.all(true)? {
            if !erasure.views.contains(&thread.other()) || thread.inquiry.is_redacted() {
                continue;
            }
            thread.inquiry = thread.inquiry.without_skills();
            if thread.summary.take().is_none() || self.journal(number)?.erased.is_some() {
                self.put(number, &thread)?;
            } else {
                let thread = Thread { state: Progress::Ended, recalled: Some(erasure.at), ..thread };
                self.erase(number, thread, erasure.at)?;
                erasure.inquiries.push(number);
            }
        }
        Ok(())
    }

    /// Erases the presentation, the CV and the letters of both sides, queued ones included: a reply may quote the candidate.
    #[doc(hidden)]
    pub fn erase(&self, number: u64, mut thread: Thread, at: Timestamp) -> Result<(), StoreError> {
        for (queued, parcel) in self.parcels_of(thread.inquiry.id())? {
            if thread.recalled.is_some() || !is_closing(&parcel) {
                self.drop_parcel(queued)?;
            }
        }
        self.0.erase_children(records::Parent::Conversation, number)?;
        self.erase_application(number, &thread)?;
        thread.letters.clear();
        thread.has_news = false;
        // Published proofs are credentials too.
        thread.summary.take_if(|summary| !summary.body().content().proofs().is_empty());
        // An applicant's summary was never public.
        thread.summary.take_if(|summary| summary.body().application().is_some());
        self.put(number, &thread)?;
        self.record_event(EventKind::ConversationErased, number)?;
        self.record(number, |journal| journal.erased = Some(at))
    }

    /// Brings the next retention sweep forward to `at`.
    #[doc(hidden)]
    pub fn sweep_by(&self, at: Timestamp) -> Result<(), StoreError> {
        match self.0.setting(records::RETENTION_DUE)? {
            Some(due) if at < due => self.0.set(records::RETENTION_DUE, &at),
            _ => Ok(()),
        }
    }
}

impl Store {
    /// When a retention period may end next.
    #[doc(hidden)]
    pub fn next_sweep(&self) -> Result<Option<Timestamp>, StoreError> {
        let sql = "select (select min(until) from shortlist),
            exists (select 1 from inquiries)
            or exists (select 1 from settings where name in ('last_query', 'last_query/head', 'presentation_requests'))";
        let (listed_until, has_data): (Option<i64>, bool) =
            self.database.read(|c| c.prepare_cached(sql)?.query_row([], |row| row.try_into()))?;
        let due = self.get(records::RETENTION_DUE)?.or(has_data.then_some(Timestamp::EPOCH));
        Ok(listed_until.map(|ms| Timestamp::from_unix_ms(ms.unsigned_abs())).into_iter().chain(due).min())
    }

    #[doc(hidden)]
    pub fn schedule_sweep(&self, at: Timestamp) -> Result<(), StoreError> {
        self.set_muted(records::RETENTION_DUE, &at)
    }

    /// Queues an event. Anybody can cause one that erased nothing, so those get only a tenth of the queue.
    #[doc(hidden)]
    pub fn queue_erasure(&self, id: Id, erasure: &Erasure) -> Result<(), StoreError> {
        let sql = "select count(*) from settings where name glob 'erasure/*'";
        let queued = natural(self.database.scalar(sql, [])?);
        let capacity = if erasure.views.is_empty() { ERASURE_EVENTS_MAX / 10 } else { ERASURE_EVENTS_MAX };
        let name = records::ERASURES.at(id);
        if queued >= capacity as u64 {
            tracing::warn!("the webhook's queue is full: an erasure is not reported");
        } else if self.get(&name)?.is_none() {
            self.put(&name, &(id, erasure.clone()))?;
        }
        Ok(())
    }

    #[doc(hidden)]
    pub fn queued_erasures(&self) -> Result<Vec<(Id, Erasure)>, StoreError> {
        Ok(self.settings_under(records::ERASURES)?.into_iter().rev().map(|(_, queued)| queued).collect())
    }

    #[doc(hidden)]
    pub fn dequeue_erasure(&self, id: Id) -> Result<(), StoreError> {
        self.remove(&records::ERASURES.at(id))
    }
}
