//! Signing the register again with a new key. Each credential keeps its `id`, its status and its link.
//!
//! A batch and the cursor after it are one transaction, so an interruption repeats nothing.

use knackmesh_protocol::{
    credential::{Credential, Format, issuing, status::Purpose},
    key::Algorithm,
    limits::{ISSUE_AT_ONCE_MAX, PICKUP_CODE_TTL_MS},
    pickup::Secret,
    time::Timestamp,
};
use serde_json::{Value, json};

use super::{Extras, add_status, id_of, refusal};
use crate::{
    api::{Error, Exit, key_replacement::Replacement},
    clock::now,
    issuer::{copies::slots_setting, pickups::order},
    key_replacement::REPLACEMENT,
    open_home::{OpenHome, random_id},
    store::{
        IssuedRecord, Mark,
        mails::{MailLanguage, MailRecord, MailStage},
        pickups::{PickupQuery, PickupRecord, Stage},
    },
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Where new status entries go in place of those below `base`. A hub freezes the folder of a replaced key.
    pub(crate) fn current_status_url(&self, base: String) -> Result<String, Error> {
        if self.former.is_empty()
            || self.home.config()?.issuer.status_url.is_some_and(|own| own.trim_end_matches('/') == base)
        {
            return Ok(base);
        }
        Ok(self.share_site()?.map_or(base, |site| site.status_url))
    }

    /// Ends every waiting code, and returns the number of the last pickup. Those to be sent again expire exactly `at`.
    pub(crate) fn void_codes(&self, at: Timestamp, voided_before: Timestamp) -> Result<u64, Error> {
        let (pickups, mails) = (self.store.pickups(), self.store.mails());
        let waiting = PickupQuery { stage: Some(Stage::Waiting), ..PickupQuery::default() };
        for mut record in pickups.list(&waiting, 0, u32::MAX.into())?.0 {
            // Showing an expired code only causes an e-mail to its recipient.
            if record.expires <= at && record.expires != voided_before {
                continue;
            }
            (record.secret, record.expires) = (Secret::new(random_id()?), at);
            pickups.put(&mut record)?;
            if let Some(mail) = mails.get(record.number)?.filter(|mail| mail.stage == MailStage::Queued) {
                let problem = Some("the organisation's key was replaced".to_owned());
                mails.put(record.number, &MailRecord { stage: MailStage::Failed, problem, ..mail })?;
            }
        }
        Ok(pickups.list(&PickupQuery::default(), 0, 1)?.0.pop().map_or(0, |newest| newest.number))
    }

    /// Signs some entries of a reviewed register again, and says whether more wait.
    #[operation(Computer)]
    pub(crate) fn sign_again(&mut self, most: u64) -> Result<bool, Error> {
        let mut state = self.replacement()?;
        if !state.is_reviewed || state.is_complete() {
            return Ok(false);
        }
        for _ in 0..most.min(ISSUE_AT_ONCE_MAX as u64) {
            let signed = if let Some(record) = self.store.pickups().last_up_to(state.last_pickup)? {
                state.last_pickup = record.number - 1;
                self.recertify_pickup(record, &mut state)
            } else if let Some((number, record)) =
                self.store.pickups().issued_directly(state.issued_below, 1)?.pop()
            {
                state.issued_below = number;
                self.recertify_document(&record, &mut state)
            } else {
                (state.last_pickup, state.issued_below) = (0, 0);
                break;
            };
            match signed {
                // Such as a skill of a taxonomy that was removed. It must not hold up the others.
                Err(error) if error.exit == Exit::Usage => {
                    tracing::warn!(%error, "a certificate was not signed with the new key");
                    state.counts.to_issue_again += 1;
                }
                result => result?,
            }
        }
        self.store.put(REPLACEMENT, &state)?;
        Ok(!state.is_complete())
    }

    fn recertify_pickup(&mut self, mut record: PickupRecord, state: &mut Replacement) -> Result<(), Error> {
        let suspension = self.pickup_mark(&record, &Purpose::Suspension)?;
        let by_stage = (record.stage == Stage::Revoked).then(|| Mark { at: now(), reason: None });
        let revocation = self.pickup_mark(&record, &Purpose::Revocation)?.or(by_stage);
        self.replace_check_link(&mut record, true, false)?;
        self.store.pickups().put(&mut record)?;
        if revocation.is_some() {
            return self.mark_check_links(&record, &Purpose::Revocation, revocation.as_ref());
        }
        let is_valid = suspension.is_none() && record.valid_until.is_none_or(|end| now() < end);
        let mut needs_code = record.stage == Stage::Waiting && record.expires == state.at;
        if let Some(collected) = record.collected.clone()
            && let Some(old) = self.store.issued.get(&collected.credential)?
        {
            if collected.channel.is_some() {
                // A wallet app fetches no new version, so its holder collects again.
                self.store.issued.forget(&old.id)?;
                (record.stage, record.collected, needs_code) = (Stage::Waiting, None, true);
            } else {
                let order = order(&PickupRecord { collected: None, ..record.clone() }, collected.holder);
                let algorithm = order.algorithm.unwrap_or(Algorithm::EdDsa);
                let issuer =
                    self.signer(&self.home.config()?.issuer, None, algorithm)?.controller().to_string();
                self.issue_version(
                    &order,
                    &Extras::of(&record, None),
                    &IssuedRecord { issuer, ..old.clone() },
                    false,
                )?;
                record.update_secret = Some(Secret::new(random_id()?));
                self.store.pickups().add_update(record.number, is_valid.then(now))?;
            }
            self.store.remove(&slots_setting(&old.id))?;
            // A later revocation also reaches the old lists that this home publishes itself.
            record.places = old.place.into_iter().chain(record.places).collect();
        }
        if needs_code {
            self.renew_void_code(&mut record, is_valid)?;
        }
        self.store.pickups().put(&mut record)?;
        state.counts.signed += 1;
        state.counts.to_hand_out += u64::from(needs_code && is_valid && record.email.is_empty());
        suspension.map_or(Ok(()), |mark| self.suspend_pickup(&record, Some(&mark)))
    }

    fn renew_void_code(&self, record: &mut PickupRecord, is_sent: bool) -> Result<(), Error> {
        let (end, mails) = (now().plus_ms(PICKUP_CODE_TTL_MS), self.store.mails());
        record.secret = Secret::new(random_id()?);
        record.expires = record.valid_until.map_or(end, |until| until.min(end));
        if is_sent && !record.email.is_empty() {
            let language =
                mails.get(record.number)?.map_or_else(|| MailLanguage::of_tag("en"), |mail| mail.language);
            mails.put(
                record.number,
                &MailRecord { stage: MailStage::Queued, at: now(), language, problem: None },
            )?;
        }
        Ok(())
    }

    /// A credential that was issued as a file.
    fn recertify_document(&mut self, old: &IssuedRecord, state: &mut Replacement) -> Result<(), Error> {
        let mark = |purpose| old.place.map_or(Ok(None), |place| self.store.issued.mark(&purpose, place));
        let (revocation, suspension) = (mark(Purpose::Revocation)?, mark(Purpose::Suspension)?);
        if revocation.is_some() || old.valid_until.is_some_and(|end| end <= now()) {
            return Ok(());
        }
        let text = old.text.as_deref().filter(|_| old.format != Format::SdJwt);
        let Some(original) = text.and_then(|text| Credential::parse(text).ok()) else {
            state.counts.to_issue_again += 1;
            return Ok(());
        };
        let (mut settings, page) = (self.home.config()?.issuer, self.with_page(old.place)?);
        settings.status_url = page.map(|(_, page)| self.current_status_url(page.base)).transpose()?;
        let terms = self.terms(
            &settings,
            old.algorithm.unwrap_or(Algorithm::EdDsa),
            old.format,
            old.place.is_some(),
        )?;
        let (mut document, did) = (original.document().clone(), json!(terms.signer.controller()));
        document.retain(|name, _| !["proof", "iss", "credentialStatus"].contains(&name.as_str()));
        match document.get_mut("issuer") {
            Some(Value::Object(issuer)) => issuer.insert("id".to_owned(), did),
            _ => document.insert("issuer".to_owned(), did),
        };
        add_status(&mut document, &terms.entries());
        let credential = issuing::sign(document, terms.format, &terms.signer, terms.at).map_err(refusal)?;
        self.keep(&credential, &terms, true, &old.registered)?;
        self.enter(credential.id(), None)?;
        self.store.remove(&slots_setting(&id_of(&credential)))?;
        if let Some((place, _)) = terms.place {
            self.store.issued.set_mark(&Purpose::Suspension, place, suspension.as_ref())?;
        }
        state.counts.signed += 1;
        state.counts.to_hand_out += 1;
        Ok(())
    }
}
