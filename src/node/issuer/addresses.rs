//! A pickup with an e-mail address goes only to somebody who reads mail there.
//!
//! The code that proves it is derived, and lasts as long as the link. So a stranger's attempt changes nothing for her.

use knackmesh_protocol::{
    id::{Id, NodeId},
    limits::{ADDRESS_CODE_PAUSE_MS, ADDRESS_CODE_RETRY_MS, MAIL_CODES_PER_DAY},
    pickup::{AddressCode, AddressProof, Claim, Handover, Voucher},
    share::ControlKey,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error,
        issuer::mailing::{AddressTask, CodeHub, CodeMail, Recipient},
    },
    clock::now,
    hub_settings::HubSettings,
    open_home::OpenHome,
    store::{
        mails::MailStage,
        pickups::{PickupQuery, PickupRecord, Stage},
        records::{self, Prefix},
    },
};

/// By the pickup's number.
const CHECKS: Prefix<Check> = records::ADDRESS_CHECKS.of();
const DAY_MS: u64 = 86_400_000;

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Check {
    /// The student who was told the secret in answer to her own enrolment.
    student: Option<NodeId>,
    /// When the code was asked for within the last day.
    asked: Vec<Timestamp>,
    /// When its [`AddressTask`] is due.
    due: Option<Timestamp>,
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Answers a claim whose signature the transport has checked. The caller commits.
    pub(crate) fn answer_claim(&mut self, claim: &Claim) -> Result<Handover, Error> {
        if let Ok(record) = self.pickup_behind(&claim.secret)?
            && self.needs_address_proof(&record)?
            && !self.is_proven(&record, claim)?
        {
            if !matches!(claim.proof, Some(AddressProof::Code(_))) {
                self.queue_address_code(&record)?;
            }
            return Ok(Handover::Unproven(masked(&record.email)));
        }
        self.hand_over(&claim.secret, claim.holder.did())
    }

    /// A PIN takes the code's place, since it travels apart from the link.
    pub(super) fn needs_address_proof(&self, record: &PickupRecord) -> Result<bool, Error> {
        if record.collected.is_some() || record.email.is_empty() || record.pin.is_some() {
            return Ok(false);
        }
        self.can_send_codes()
    }

    /// By a relay, or through a hub. Otherwise Knack e-mails no secret either.
    fn can_send_codes(&self) -> Result<bool, Error> {
        Ok(match HubSettings::of_host(&self.home)? {
            Some(host) => host.mail.is_some(),
            None => {
                self.mail_relay()?.is_some()
                    || HubSettings::load(&self.home)?.is_some_and(|own| own.mail.is_some())
                    || !self.code_hubs()?.is_empty()
            }
        })
    }

    /// The hubs that would e-mail a code for this home.
    #[operation(name = ListCodeHubs, Computer)]
    pub(crate) fn code_hubs(&self) -> Result<Vec<CodeHub>, Error> {
        let used =
            self.used_hubs()?.into_iter().filter(|one| one.offers_mail && !one.is_lost && !one.is_visitor);
        let joined = self.joined_hubs()?.into_iter().filter(|one| one.offers_mail);
        let joined = joined.map(|one| CodeHub { hub: one.hub, is_member: false });
        Ok(used.map(|one| CodeHub { hub: one.hub, is_member: true }).chain(joined).collect())
    }

    /// Whose address a personal link of this home's site needs a proof of.
    #[operation(name = GetLinkRecipient, Computer)]
    pub(crate) fn link_recipient(&self, control: ControlKey) -> Result<Option<Recipient>, Error> {
        let Some(address) = self.share_recipient(control)? else { return Ok(None) };
        let code = self.code_for(String::from(control).as_bytes(), &address).to_string();
        Ok(self.can_send_codes()?.then(|| Recipient { masked: masked(&address), address, code }))
    }

    /// Over the limit nothing is to be sent: the earlier e-mails have the same code.
    #[operation(Computer)]
    pub(crate) fn count_link_code(&self, control: ControlKey) -> Result<bool, Error> {
        let mut table = self.store.mailboxes();
        let is_within = self.hub_rules().count_share_code(&mut table, now(), control.key().id())?;
        table.commit()?;
        Ok(is_within)
    }

    /// With the end of its collection code.
    #[operation(name = GetPickupRecipient, Computer)]
    pub(crate) fn pickup_recipient(&self, number: u64) -> Result<(Recipient, Timestamp), Error> {
        let record = self.pickup_record(number)?;
        let code = self.address_code(&record).to_string();
        Ok((Recipient { masked: masked(&record.email), address: record.email, code }, record.expires))
    }

    /// Gives the links of earlier releases their addresses, and returns the waiting pickups that were e-mailed.
    /// `None` once that is finished.
    #[operation(Computer)]
    pub(crate) fn tie_earlier_links(&self) -> Result<Option<Vec<u64>>, Error> {
        if self.store.get(records::ADDRESSES_TIED)?.is_some() {
            return Ok(None);
        }
        let (all, _) = self.store.pickups().list(&PickupQuery::default(), 0, u32::MAX.into())?;
        let mut mailed = Vec::new();
        for record in &all {
            self.address_check_link(record)?;
            if record.stage == Stage::Waiting
                && now() < record.expires
                && !self.has_left_roll(record)?
                && self.store.mails().get(record.number)?.is_some()
            {
                mailed.push(record.number);
            }
        }
        Ok((!all.is_empty()).then_some(mailed))
    }

    #[operation(Computer)]
    pub(crate) fn finish_tying(&self) -> Result<(), Error> {
        Ok(self.store.put(records::ADDRESSES_TIED, &true)?)
    }

    fn is_proven(&self, record: &PickupRecord, claim: &Claim) -> Result<bool, Error> {
        let is_shown = match &claim.proof {
            Some(AddressProof::Code(code)) => self.address_code(record).is(code),
            Some(AddressProof::Voucher(voucher)) => {
                let hub = NodeId::of(&voucher.body().hub);
                voucher.body().covers(Voucher::subject(&claim.secret, &claim.holder), &record.email)
                    && (self.all_joined_hubs()?.iter().any(|one| !one.is_guest && one.hub.node == hub)
                        || self.used_hubs()?.iter().any(|one| one.hub.node == hub))
            }
            _ => false,
        };
        Ok(is_shown || self.address_check(record.number)?.student == Some(NodeId::of(&claim.holder)))
    }

    pub(super) fn address_code(&self, record: &PickupRecord) -> AddressCode {
        self.code_for(record.secret.as_bytes().as_slice(), &record.email)
    }

    fn code_for(&self, secret: &[u8], address: &str) -> AddressCode {
        let key = blake3::derive_key("knackmesh/1 address code", &self.identity.node.seed());
        let parts = [secret, address.as_bytes()].concat();
        AddressCode::of(Id(*blake3::keyed_hash(&key, &parts).as_bytes()))
    }

    /// Over the limit nothing is sent: the earlier e-mails have the same code.
    pub(super) fn queue_address_code(&self, record: &PickupRecord) -> Result<(), Error> {
        let (mut check, at) = (self.address_check(record.number)?, now());
        check.asked.retain(|asked| crate::clock::age_ms(*asked) < DAY_MS);
        let is_repeat = check.asked.last().is_some_and(|asked| at.since_ms(*asked) < ADDRESS_CODE_PAUSE_MS);
        if is_repeat || check.asked.len() as u64 >= u64::from(MAIL_CODES_PER_DAY) {
            return Ok(());
        }
        check.asked.push(at);
        Ok(self.store.put(&CHECKS.at(record.number), &Check { due: Some(at), ..check })?)
    }

    /// Lets the student collect who gets the secret from the school itself, and not by e-mail.
    pub(super) fn expect_student(&self, record: &PickupRecord, student: &NodeId) -> Result<(), Error> {
        let check = self.address_check(record.number)?;
        if self.needs_address_proof(record)? && record.stage != Stage::Revoked && check.student.is_none() {
            self.store.put(&CHECKS.at(record.number), &Check { student: Some(student.clone()), ..check })?;
        }
        Ok(())
    }

    /// For a pickup that has got a new secret, and so a new code.
    pub(super) fn reset_address_check(&self, number: u64) -> Result<(), Error> {
        Ok(self.store.remove(&CHECKS.at(number))?)
    }

    /// For a pickup that can no longer be collected. The invitation that an association's e-mail may have had is to end.
    pub(super) fn close_address_check(&self, number: u64) -> Result<(), Error> {
        match self.keeps_roll()? {
            true => {
                Ok(self.store.put(&CHECKS.at(number), &Check { due: Some(now()), ..Check::default() })?)
            }
            false => self.reset_address_check(number),
        }
    }

    /// The task that is due, which is due again later unless it is finished; else when the next one is.
    #[operation(Computer)]
    pub(crate) fn take_address_task(&self) -> Result<Result<AddressTask, Option<Timestamp>>, Error> {
        let all = self.store.settings_under(CHECKS)?.into_iter();
        let due = all.filter_map(|(number, check)| Some((check.due?, number.parse::<u64>().ok()?))).min();
        let Some((_, number)) = due.filter(|(at, _)| *at <= now()) else {
            return Ok(Err(due.map(|(at, _)| at)));
        };
        let later = Check { due: Some(now().plus_ms(ADDRESS_CODE_RETRY_MS)), ..self.address_check(number)? };
        self.store.put(&CHECKS.at(number), &later)?;
        let record = self.pickup_record(number)?;
        if matches!(record.stage, Stage::Collected | Stage::Revoked) || self.has_left_roll(&record)? {
            return Ok(Ok(AddressTask::EndInvitation(number)));
        }
        let mail = self.store.mails().get(number)?;
        Ok(Ok(AddressTask::SendCode(CodeMail {
            number,
            code: self.address_code(&record).to_string(),
            collection: record.secret.id().short(),
            was_mailed: mail.as_ref().is_some_and(|mail| mail.stage == MailStage::Sent),
            language: mail.map(|mail| mail.language.tag().to_owned()),
            address: record.email,
            issuer_name: record.issuer_name,
        })))
    }

    /// A code that was sent does not finish the task that a collection has set since.
    #[operation(Computer)]
    pub(crate) fn finish_address_task(&self, number: u64, is_code: bool) -> Result<(), Error> {
        match self.store.get(&CHECKS.at(number))? {
            Some(_) if !is_code => self.reset_address_check(number),
            Some(check) if !check.asked.is_empty() => {
                Ok(self.store.put(&CHECKS.at(number), &Check { due: None, ..check })?)
            }
            _ => Ok(()),
        }
    }

    fn address_check(&self, number: u64) -> Result<Check, Error> {
        Ok(self.store.get(&CHECKS.at(number))?.unwrap_or_default())
    }
}

/// Enough of an address for its owner to recognise it.
pub(super) fn masked(address: &str) -> String {
    let (name, domain) = address.split_once('@').unwrap_or_default();
    format!("{}***@{domain}", String::from_iter(name.chars().take(1)))
}
