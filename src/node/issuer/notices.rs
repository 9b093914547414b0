//! The outbox of e-mails about a result without a certificate, and about a change of a certificate's status.

use knackmesh_protocol::{credential::status::Purpose, limits::ISSUER_NOTICE_TTL_MS, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error,
        issuer::mailing::{Notice, NoticeKind},
    },
    clock::now,
    open_home::OpenHome,
    store::{
        mails::MailStage,
        pickups::{PickupRecord, Stage},
        records::{self, Prefix},
    },
};

/// By pickup or enrolment, so that a later change replaces the e-mail about an earlier one.
const OUTBOX: Prefix<Queued> = records::ISSUER_NOTICES.of();
/// Notices in one list.
const LISTED_MAX: usize = 100;

#[derive(Serialize, Deserialize)]
struct Queued {
    kind: NoticeKind,
    about: About,
    at: Timestamp,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum About {
    /// Its address is read when the e-mail leaves, so an erasure stops that.
    Pickup(u64),
    Course {
        title: String,
        address: String,
    },
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Tells the recipient of a pickup, if she knows of it.
    pub(super) fn notify_holder(&self, pickup: &PickupRecord, kind: NoticeKind) -> Result<(), Error> {
        let mail = self.store.mails().get(pickup.number)?;
        let was_mailed =
            mail.is_some_and(|mail| matches!(mail.stage, MailStage::Sent | MailStage::HandedOver));
        if !pickup.email.is_empty() && (was_mailed || pickup.collected.is_some()) {
            let queued = Queued { kind, about: About::Pickup(pickup.number), at: now() };
            self.store.put(&OUTBOX.at(format!("pickup/{}", pickup.number)), &queued)?;
        }
        Ok(())
    }

    /// The same after a mark was set or cleared.
    pub(super) fn notify_of_mark(
        &self,
        pickup: &PickupRecord,
        purpose: &Purpose,
        is_set: bool,
    ) -> Result<(), Error> {
        let kind = match (*purpose == Purpose::Revocation, is_set) {
            (true, _) => NoticeKind::Revoked,
            (false, true) => NoticeKind::Suspended,
            (false, false) => NoticeKind::Reinstated,
        };
        self.notify_holder(pickup, kind)
    }

    pub(super) fn notify_student(
        &self,
        key: &str,
        kind: NoticeKind,
        title: String,
        address: &str,
    ) -> Result<(), Error> {
        if !address.is_empty() {
            let queued =
                Queued { kind, about: About::Course { title, address: address.to_owned() }, at: now() };
            self.store.put(&OUTBOX.at(format!("result/{key}")), &queued)?;
        }
        Ok(())
    }

    /// Deletes the e-mail to a student who is erased, with her address.
    pub(super) fn forget_result_notice(&mut self, key: &str) -> Result<(), Error> {
        let setting = OUTBOX.at(format!("result/{key}"));
        if self.store.get(&setting)?.is_some() {
            self.store.remove(&setting)?;
            self.erasures.has_stale_copies = true;
        }
        Ok(())
    }

    /// Some of those that have not left, by key.
    ///
    /// Deletes those that are too old, or no longer true.
    #[operation(name = ListNotices, Computer, Internal)]
    pub(crate) fn due_notices(&self) -> Result<Vec<(String, Notice)>, Error> {
        let (time, mut due) = (self.trusted_time()?, Vec::new());
        for (key, queued) in self.store.settings_between(OUTBOX, "", "~", LISTED_MAX)? {
            let is_recent = time.get().since_ms(queued.at) < ISSUER_NOTICE_TTL_MS;
            match self.notice_of(queued)?.filter(|_| is_recent) {
                Some(notice) => due.push((key, notice)),
                None => self.store.remove(&OUTBOX.at(&key))?,
            }
        }
        Ok(due)
    }

    fn notice_of(&self, Queued { kind, about, .. }: Queued) -> Result<Option<Notice>, Error> {
        let number = match about {
            About::Course { title, address } => {
                return Ok(Some(Notice { kind, address, title, language: None }));
            }
            About::Pickup(number) => number,
        };
        let Some(pickup) = self.store.pickups().get(number)? else { return Ok(None) };
        let is_revoked =
            pickup.stage == Stage::Revoked || self.pickup_mark(&pickup, &Purpose::Revocation)?.is_some();
        let is_suspended = self.pickup_mark(&pickup, &Purpose::Suspension)?.is_some();
        let is_true = match kind {
            NoticeKind::Revoked => is_revoked,
            NoticeKind::Reinstated => !is_revoked && !is_suspended,
            _ => is_suspended,
        };
        let language = self.store.mails().get(number)?.map(|mail| mail.language);
        let notice = Notice { kind, address: pickup.email, title: pickup.achievement, language };
        Ok(Some(notice).filter(|notice| is_true && !notice.address.is_empty()))
    }

    /// Deletes one, unless one of another kind has replaced it.
    #[operation(Computer, Internal)]
    pub(crate) fn settle_notice(&self, key: &str, kind: NoticeKind) -> Result<(), Error> {
        let setting = OUTBOX.at(key);
        if self.store.get(&setting)?.is_some_and(|queued| queued.kind == kind) {
            self.store.remove(&setting)?;
        }
        Ok(())
    }
}
