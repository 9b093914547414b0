//! The event log, which other systems poll and the webhook pushes.
//!
//! An event is written in the transaction of its change, and holds references only. Serial numbers increase by one,
//! except at the first event and at a restore, where they jump to the clock's microseconds. So none is given twice, and
//! the cursor of a lost event falls into a gap.

use knackmesh_host::clock::now;
use knackmesh_protocol::{
    id::Id,
    letter::Tidings,
    limits::{EVENT_TTL_MS, EVENTS_MAX},
    team::Part,
    time::Timestamp,
    wire,
};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use crate::{
    Inquiries, Milestone, Progress, Store, StoreError, Thread, database::Database, integer, natural,
    records::EVENT_LOG, saved_jobs::SavedJobs, system::is_browser,
};

/// `subject` names the conversation or pickup with which an event is erased.
pub(super) const TABLES: &str = "
    create table events (
        serial integer primary key, at integer not null, audience integer not null, subject text, value blob not null
    ) strict;
    create index events_subject on events (subject);";

/// Who may read an event in a workspace. The values are bit masks.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Audience {
    Recruiters = 1,
    Issuers = 2,
    Both = 3,
}

macro_rules! kinds {
    ($($audience:ident { $($kind:ident $name:literal,)* })*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum EventKind {
            $($(#[serde(rename = $name)] $kind,)*)*
        }

        impl EventKind {
            fn audience(self) -> Audience {
                match self {
                    $($(EventKind::$kind)|* => Audience::$audience,)*
                }
            }
        }
    };
}

kinds! {
    Recruiters {
        ApplicationReceived "application.received",
        ApplicationUpdated "application.updated",
        ApplicationMoved "application.moved",
        CvReceived "cv.received",
        MessageReceived "message.received",
        MessageSent "message.sent",
        ConversationAccepted "conversation.accepted",
        ConversationDeclined "conversation.declined",
        ConversationEnded "conversation.ended",
        ConversationErased "conversation.erased",
        ProjectJoined "project.joined",
        ProjectAgreed "project.agreed",
        ProjectFinished "project.finished",
        ProjectUpdated "project.updated",
        ProjectApplicantErased "project.applicant_erased",
    }
    Issuers {
        EnrolmentReceived "enrolment.received",
        EnrolmentCancelled "enrolment.cancelled",
        EnrolmentPassed "enrolment.passed",
        EnrolmentFailed "enrolment.failed",
        EnrolmentDeclined "enrolment.declined",
        CertificateCollected "certificate.collected",
        CertificateRevoked "certificate.revoked",
        CertificateErasureRequested "certificate.erasure_requested",
        CertificateErased "certificate.erased",
    }
    Both {
        HomeRestored "home.restored",
    }
}

/// What an event refers to.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct EventData {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub conversation: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub job: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<Milestone>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enrolment: Option<Id>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pickup: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub credential: Option<String>,
    /// The short id, since the full one lets anybody fetch the contract.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub project: Option<String>,
}

impl EventData {
    pub fn of_pickup(number: u64) -> Self {
        EventData { pickup: Some(number), ..EventData::default() }
    }

    fn subject(&self) -> Option<String> {
        let conversation = self.conversation.map(|number| format!("conversation {number}"));
        conversation.or_else(|| self.pickup.map(|number| format!("pickup {number}")))
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub struct EventRecord {
    pub kind: EventKind,
    pub at: Timestamp,
    pub data: EventData,
}

/// The serial numbers that a log has given.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct EventLog {
    pub last: u64,
    /// The newest event that was deleted for its age or for room.
    pub expired: u64,
    /// The numbers before and after each jump.
    gaps: Vec<(u64, u64)>,
    /// The rows of the table, which SQLite would have to scan to count.
    rows: u64,
}

impl EventLog {
    /// Whether a cursor is of this log. That of an empty log is 0.
    pub fn has_given(&self, cursor: u64) -> bool {
        cursor <= self.last && !self.gaps.iter().any(|(before, after)| *before < cursor && cursor < *after)
    }
}

#[doc(hidden)]
impl Store {
    pub fn record_event(&self, kind: EventKind, data: EventData) -> Result<(), StoreError> {
        self.database.record_event(kind, data)
    }

    /// The log's numbers, after deleting what has expired.
    pub fn event_log(&self, at: Timestamp) -> Result<EventLog, StoreError> {
        let mut log = self.get(EVENT_LOG)?.unwrap_or_default();
        if !self.is_read_only() && self.database.expire_events(&mut log, at)? {
            self.put(EVENT_LOG, &log)?;
        }
        Ok(log)
    }

    /// Oldest first, with their serial numbers.
    pub fn events_after(
        &self,
        cursor: u64,
        audience: Audience,
        most: usize,
    ) -> Result<Vec<(u64, EventRecord)>, StoreError> {
        let sql =
            "select serial, value from events where serial > ?1 and audience & ?2 order by serial limit ?3";
        self.database.numbered("events", sql, [integer(cursor), audience as i64, integer(most as u64)])
    }
}

/// The restore rule. An empty log jumps at its first event.
pub(crate) fn skip_lost_events(store: &Store, at: Timestamp) -> Result<(), StoreError> {
    if is_browser() || store.get(EVENT_LOG)?.is_none() {
        return Ok(());
    }
    store.database.append_event(&EventRecord {
        kind: EventKind::HomeRestored,
        at,
        data: EventData::default(),
    })
}

impl Inquiries {
    /// Records a letter of either side in an employer's conversation, before it changes `thread`.
    #[doc(hidden)]
    pub fn record_letter_event(
        &self,
        thread: &Thread,
        tidings: &Tidings,
        is_own: bool,
    ) -> Result<(), StoreError> {
        if is_browser() || !thread.sent {
            return Ok(());
        }
        let sql = "select number, exists (select 1 from applicants where inquiry = number) from inquiries where id = ?1";
        let found: Option<(i64, bool)> = self.0.row(sql, [thread.inquiry.id().0], |row| row.try_into())?;
        let Some((number, has_applied)) = found else { return Ok(()) };
        let kind = match tidings {
            Tidings::Accepted { .. }
                if thread.state == Progress::Accepted && thread.acceptance().is_some() =>
            {
                EventKind::ApplicationUpdated
            }
            Tidings::Accepted { .. } if has_applied => EventKind::ApplicationReceived,
            Tidings::Accepted { .. } => EventKind::ConversationAccepted,
            Tidings::Declined { .. } => EventKind::ConversationDeclined,
            Tidings::Wrote { .. } if is_own => EventKind::MessageSent,
            Tidings::Wrote { .. } => EventKind::MessageReceived,
            Tidings::Ended => EventKind::ConversationEnded,
        };
        self.record_event(kind, natural(number))
    }

    pub(crate) fn record_event(&self, kind: EventKind, number: u64) -> Result<(), StoreError> {
        let job = SavedJobs(&self.0).job_of(number)?;
        self.0.record_event(kind, EventData { conversation: Some(number), job, ..EventData::default() })
    }
}

impl Database {
    /// Nothing could read a phone's events, so it keeps none.
    pub(crate) fn record_event(&self, kind: EventKind, data: EventData) -> Result<(), StoreError> {
        if is_browser() { Ok(()) } else { self.append_event(&EventRecord { kind, at: now(), data }) }
    }

    pub(crate) fn record_project_event(&self, contract: Id, part: &Part) -> Result<(), StoreError> {
        let kind = match part {
            Part::Join(_) => EventKind::ProjectJoined,
            Part::Agree(_) => EventKind::ProjectAgreed,
            Part::Finish(_) => EventKind::ProjectFinished,
            Part::Contract(_) | Part::Roster(_) | Part::Result(_) | Part::Outcome(_) => {
                EventKind::ProjectUpdated
            }
            Part::Presentation(_) | Part::StatusList(_) => return Ok(()),
        };
        self.record_event(kind, EventData { project: Some(contract.short()), ..EventData::default() })
    }

    /// The event of an erasure replaces the earlier ones of its subject.
    fn append_event(&self, event: &EventRecord) -> Result<(), StoreError> {
        let (mut log, subject) = (self.setting(EVENT_LOG)?.unwrap_or_default(), event.data.subject());
        if matches!(event.kind, EventKind::ConversationErased | EventKind::CertificateErased) {
            let earlier: Vec<EventRecord> =
                self.records("events", "select value from events where subject = ?1", [&subject])?;
            if matches!(earlier.as_slice(), [only] if only.kind == event.kind) {
                return Ok(());
            }
            self.execute("delete from events where subject = ?1", [&subject])?;
            log.rows = log.rows.saturating_sub(earlier.len() as u64);
        }
        let mut serial = log.last + 1;
        if log.last == 0 || event.kind == EventKind::HomeRestored {
            serial = serial.max(event.at.unix_ms().saturating_mul(1000));
            log.gaps.push((log.last, serial));
        }
        let (at, audience) = (integer(event.at.unix_ms()), event.kind.audience() as i64);
        let sql = "insert into events values (?1, ?2, ?3, ?4, ?5)";
        self.execute(sql, params![integer(serial), at, audience, subject, wire::encode(event)])?;
        log.last = serial;
        log.rows += 1;
        self.expire_events(&mut log, event.at)?;
        self.set(EVENT_LOG, &log)
    }

    /// Returns whether any was deleted. The caller stores `log`.
    fn expire_events(&self, log: &mut EventLog, now: Timestamp) -> Result<bool, StoreError> {
        let now = now.minus_ms(self.clock_ahead_ms.load(std::sync::atomic::Ordering::Relaxed));
        let (sql, before) = ("select serial, at from events order by serial limit 1", log.expired);
        while let Some((serial, at)) = self.row::<(i64, i64)>(sql, [], |row| row.try_into())?
            && (log.rows > EVENTS_MAX as u64 || natural(at) + EVENT_TTL_MS < now.unix_ms())
        {
            self.execute("delete from events where serial = ?1", [serial])?;
            log.expired = natural(serial);
            log.rows = log.rows.saturating_sub(1);
        }
        Ok(log.expired != before)
    }
}

#[cfg(test)]
mod tests {
    use super::{EventKind::*, *};
    use crate::tests::open;

    fn kinds(store: &Store) -> Result<Vec<EventKind>, StoreError> {
        Ok(store.events_after(0, Audience::Both, 9)?.iter().map(|(_, one)| one.kind).collect())
    }

    #[test]
    fn a_restore_refuses_the_cursors_of_lost_events_and_no_others() -> Result<(), StoreError> {
        let (_dir, mut store) = open();
        store.record_event(CertificateCollected, EventData::of_pickup(1))?;
        store.flush()?;
        store.record_event(CertificateRevoked, EventData::of_pickup(1))?;
        let lost = store.event_log(now())?.last;
        store.undo();
        crate::records::skip_given_keys(&store, now().plus_ms(1000))?;
        store.record_event(CertificateCollected, EventData::of_pickup(2))?;
        let log = store.event_log(now())?;
        assert!([0, lost - 1, log.last].into_iter().all(|cursor| log.has_given(cursor)));
        assert!(![1, lost, log.last + 1].into_iter().any(|cursor| log.has_given(cursor)));
        assert_eq!(kinds(&store)?, [CertificateCollected, HomeRestored, CertificateCollected]);
        Ok(())
    }

    #[test]
    fn an_erasure_is_recorded_once_in_place_of_its_subjects_events() -> Result<(), StoreError> {
        let (_dir, store) = open();
        for (kind, pickup) in [
            (CertificateCollected, 1),
            (CertificateErased, 1),
            (CertificateRevoked, 2),
            (CertificateErased, 1),
        ] {
            store.record_event(kind, EventData::of_pickup(pickup))?;
        }
        assert_eq!(kinds(&store)?, [CertificateErased, CertificateRevoked]);
        let log = store.event_log(now())?;
        assert_eq!((log.rows, log.expired), (2, 0));
        Ok(())
    }

    #[test]
    fn a_full_log_drops_its_oldest_event() -> Result<(), StoreError> {
        let (_dir, store) = open();
        store.record_event(CertificateCollected, EventData::of_pickup(1))?;
        let full = EventLog { rows: EVENTS_MAX as u64, ..store.event_log(now())? };
        store.put(EVENT_LOG, &full)?;
        store.record_event(CertificateRevoked, EventData::of_pickup(1))?;
        assert_eq!((kinds(&store)?, store.event_log(now())?.expired), (vec![CertificateRevoked], full.last));
        Ok(())
    }
}
