//! The outbox of an issuer's e-mails, and its relay.

use knackmesh_protocol::time::Timestamp;

use crate::{
    api::{
        Error,
        issuer::{
            mailing::{MailDelivery, MailState, QueueMails, SettlePickupMail},
            pickup::PickupState,
        },
    },
    clock::now,
    mail::MailSettings,
    service::OpenHome,
    store::mails::{MailLanguage, MailRecord, MailStage},
};

const RELAY: &str = "mail_relay";
/// How long the queue pauses after the relay has put an e-mail off.
const PAUSE_MS: u64 = 5 * 60 * 1000;

impl OpenHome {
    pub(crate) fn mail_relay(&self) -> Result<Option<MailSettings>, Error> {
        Ok(self.store.setting::<Option<MailSettings>>(RELAY)?.flatten())
    }

    pub(crate) fn set_mail_relay(&self, relay: Option<MailSettings>) -> Result<(), Error> {
        self.store.set(RELAY, &relay)?;
        Ok(self.store.mails().reschedule(now())?)
    }

    pub(crate) fn queue_mails(
        &self,
        QueueMails { numbers, is_german: language, again }: QueueMails,
    ) -> Result<u64, Error> {
        let (mails, mut queued) = (self.store.mails(), 0);
        for number in numbers {
            let row = self.pickup_row(self.pickup_record(number)?)?;
            let is_unsent =
                row.mail.is_none_or(|mail| matches!(mail.state, MailState::Queued | MailState::Failed));
            if row.state == PickupState::Waiting && !row.email.is_empty() && (is_unsent || again) {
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

    pub(crate) fn next_mail(&self) -> Result<Option<(u64, MailLanguage)>, Error> {
        let Some(number) = self.store.mails().next(now())? else { return Ok(None) };
        Ok(self.store.mails().get(number)?.map(|mail| (number, mail.language)))
    }

    pub(crate) fn next_mail_at(&self) -> Result<Option<Timestamp>, Error> {
        Ok(self.store.mails().next_at()?)
    }

    pub(crate) fn settle_pickup_mail(
        &self,
        SettlePickupMail { number, from, to, problem, alone }: SettlePickupMail,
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
