//! The outbox of an issuer's e-mails, and its relay.

use knackmesh_protocol::{limits::PICKUP_CODE_TTL_MS, pickup::Secret, time::Timestamp};

use crate::{
    api::{
        Error,
        issuer::{
            mailing::{MailDelivery, MailState, QueueMails},
            pickup::ResendPickup,
        },
    },
    clock::now,
    mail::MailSettings,
    open_home::OpenHome,
    store::{
        mails::{MailLanguage, MailRecord, MailStage},
        pickups::{PickupQuery, PickupRecord, Stage},
        records,
    },
};

/// How long the queue pauses after the relay has put an e-mail off.
const PAUSE_MS: u64 = 5 * 60 * 1000;

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = GetRelay, Computer)]
    pub(crate) fn mail_relay(&self) -> Result<Option<MailSettings>, Error> {
        Ok(self.store.get(records::MAIL_RELAY)?.flatten())
    }

    #[operation(name = SetRelay, Computer, role = Issuer, logs = "mail-relay")]
    pub(crate) fn set_mail_relay(&self, relay: Option<MailSettings>) -> Result<(), Error> {
        self.store.put(records::MAIL_RELAY, &relay)?;
        Ok(self.store.mails().reschedule(now())?)
    }

    #[operation(Computer, role = Issuer, logs = "mailed")]
    pub(crate) fn queue_mails(
        &self,
        QueueMails { numbers, is_german: language, again }: QueueMails,
    ) -> Result<u64, Error> {
        let (mails, mut queued) = (self.store.mails(), 0);
        for number in numbers {
            let row = self.pickup_row(self.pickup_record(number)?)?;
            let is_unsent = row
                .mail
                .as_ref()
                .is_none_or(|mail| matches!(mail.state, MailState::Queued | MailState::Failed));
            if row.has_code() && !row.email.is_empty() && (is_unsent || again) {
                mails.put(
                    number,
                    &MailRecord {
                        stage: MailStage::Queued,
                        at: now(),
                        language: language.clone(),
                        problem: None,
                    },
                )?;
                queued += 1;
            }
        }
        mails.reschedule(now())?;
        Ok(queued)
    }

    /// Replaces an expired code that was e-mailed, and e-mails the new one to the same address. Whoever shows the old
    /// code learns nothing, and can cause this only once.
    pub(super) fn resend_expired(&mut self, secret: &Secret) -> Result<(), Error> {
        let Some(record) = self.store.pickups().of_secret(secret)? else { return Ok(()) };
        let (number, row) = (record.number, self.pickup_row(record)?);
        let is_valid = row.standing.is_none()
            && row.resend_refusal().is_none()
            && row.valid_until.is_none_or(|until| now() < until.instant);
        let Some(mail) = self.store.mails().get(number)?.filter(|_| is_valid) else { return Ok(()) };
        self.resend_pickup(ResendPickup {
            number,
            email: None,
            code_valid_for_ms: None,
            addresses: Vec::new(),
        })?;
        self.queue_mails(QueueMails { numbers: vec![number], is_german: mail.language, again: true })
            .map(drop)
    }

    /// The pickup whose e-mail is due, and its language.
    #[operation(Computer)]
    pub(crate) fn next_mail(&self) -> Result<Option<(u64, MailLanguage)>, Error> {
        self.queue_due_update()?;
        let Some(number) = self.store.mails().next(now())? else { return Ok(None) };
        Ok(self.store.mails().get(number)?.map(|mail| (number, mail.language)))
    }

    /// When the first queued e-mail is due.
    #[operation(name = GetMailDue, Computer, Internal)]
    pub(crate) fn next_mail_at(&self) -> Result<Option<Timestamp>, Error> {
        let update = self.store.pickups().next_update()?.map(|(_, due)| due);
        Ok(self.store.mails().next_at()?.into_iter().chain(update).min())
    }

    /// Queues the next e-mail to a holder who has not fetched her new version, in the language of her first one.
    /// A paused queue stays paused.
    fn queue_due_update(&self) -> Result<(), Error> {
        let (pickups, mails) = (self.store.pickups(), self.store.mails());
        while mails.next(now())?.is_none()
            && let Some((number, _)) = pickups.next_update()?.filter(|(_, due)| *due <= now())
        {
            pickups.note_update_mailed(number)?;
            let row = self.pickup_row(self.pickup_record(number)?)?;
            if row.has_update && row.has_code() && !row.email.is_empty() {
                let language =
                    mails.get(number)?.map_or_else(|| MailLanguage::of_tag("en"), |mail| mail.language);
                let at = mails.next_at()?.unwrap_or_else(now);
                mails.put(number, &MailRecord { stage: MailStage::Queued, at, language, problem: None })?;
            }
        }
        Ok(())
    }

    /// Queues an e-mail to each holder whose certificate expires soon.
    ///
    /// Warns those who got their certificate by e-mail, as early as holders of a renewed one are told. An e-mail
    /// within that period counts as the warning. The member roll has warnings of its own.
    #[operation(Computer, Internal)]
    pub(crate) fn queue_expiry_mails(&self) -> Result<(), Error> {
        let mails = self.store.mails();
        let collected = PickupQuery { stage: Some(Stage::Collected), ..PickupQuery::default() };
        for record in self.store.pickups().list(&collected, 0, u32::MAX.into())?.0 {
            let Some(end) = record.valid_until else { continue };
            let (number, due) = (record.number, end.minus_ms(PICKUP_CODE_TTL_MS));
            if !(due..end).contains(&now()) {
                continue;
            }
            let is_earlier = |mail: &MailRecord| {
                matches!(mail.stage, MailStage::Sent | MailStage::HandedOver) && mail.at < due
            };
            if let Some(mail) = mails.get(number)?.filter(is_earlier)
                && self.store.roll().of_pickup(number)?.is_none()
                && !self.is_awarded_again(&record)?
                && self.pickup_row(record)?.final_expiry().is_some()
            {
                let at = mails.next_at()?.unwrap_or_else(now);
                mails.put(number, &MailRecord { stage: MailStage::Queued, at, problem: None, ..mail })?;
            }
        }
        Ok(())
    }

    /// Whether the same person has a certificate of the same title that lasts longer.
    fn is_awarded_again(&self, record: &PickupRecord) -> Result<bool, Error> {
        let (achievement, text) = (Some(record.achievement.as_str()), Some(record.email.as_str()));
        let same = PickupQuery { achievement, text, ..PickupQuery::default() };
        Ok(self.store.pickups().list(&same, 0, u32::MAX.into())?.0.iter().any(|other| {
            other.email == record.email
                && other.stage != Stage::Revoked
                && other.valid_until.is_none_or(|end| Some(end) > record.valid_until)
        }))
    }

    /// Records that the holder has the current version, and needs no e-mail about it.
    pub(super) fn settle_update(&self, number: u64) -> Result<(), Error> {
        if self.store.pickups().has_update(number)? && !self.pickup_record(number)?.is_released() {
            self.store.pickups().remove_update(number)?;
            if self.store.mails().get(number)?.is_some_and(|mail| mail.stage == MailStage::Queued) {
                self.store.mails().remove(number)?;
            }
        }
        Ok(())
    }

    /// Moves an e-mail on, and says whether it was at `from`. Moving it back to the queue pauses the queue, unless it waits `alone`.
    #[operation(Computer)]
    pub(crate) fn settle_pickup_mail(
        &self,
        number: u64,
        from: MailStage,
        to: MailStage,
        problem: Option<String>,
        alone: Option<bool>,
    ) -> Result<bool, Error> {
        let mails = self.store.mails();
        let Some(mail) = mails.get(number)?.filter(|mail| mail.stage == from) else { return Ok(false) };
        let mut at = now();
        if to == MailStage::Queued {
            if alone != Some(true) {
                mails.reschedule(at.plus_ms(PAUSE_MS))?;
            }
            // Behind the others.
            at = at.plus_ms(PAUSE_MS + 1);
        }
        mails.put(number, &MailRecord { stage: to, at, problem, ..mail })?;
        Ok(true)
    }

    pub(super) fn mail_delivery(&self, number: u64) -> Result<Option<MailDelivery>, Error> {
        Ok(self.store.mails().get(number)?.map(|MailRecord { stage, at, problem, .. }| MailDelivery {
            state: match stage {
                MailStage::Queued => MailState::Queued,
                MailStage::HandedOver => MailState::Unconfirmed,
                MailStage::Sent => MailState::Sent,
                MailStage::Failed => MailState::Failed,
            },
            at: at.min(now()),
            problem,
        }))
    }
}
