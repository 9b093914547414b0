//! Pickups at their issuer: creating, resending and revoking them, and issuing the credential when one is collected.

use knackmesh_protocol::{
    credential::status::Purpose,
    evidence::LEVEL_MAX,
    key::Did,
    limits::{
        COPY_SKILLS_MAX, EVIDENCE_PASSAGE_BYTES_MAX, EVIDENCE_PASSAGES_MAX, ISSUE_AT_ONCE_MAX,
        PICKUP_CODE_TTL_MAX_MS, PICKUP_CODE_TTL_MS, SHOWN_TEXT_BYTES_MAX, STATUS_REASON_BYTES_MAX,
    },
    pickup::{CollectionCode, Handover, Secret},
    skill::{Level, SkillId},
    text::shown,
    time::{Day, Offsets, Timestamp},
    vocabulary::licence,
};

use super::{corrections::Corrected, issuance::Extras};
use crate::{
    api::{
        Code, Error, Exit, IssueOrder, Registered, Standing, StatusOrder,
        issuer::{
            pickup::{
                Certificate, Class, CreatePickups, GetPickups, Pickup, PickupFilter, PickupPage, PickupRow,
                PickupState, Prepared, ResendPickup, Verdict,
            },
            roll::RollAction,
        },
        share::{Employment, WorkEvidence},
        workspace::Concerned,
    },
    batch::{flaw, is_same_achievement, people::is_email},
    clock::{Zone, now, zone},
    open_home::{OpenHome, random_id},
    store::{
        Mark,
        events::{EventData, EventKind},
        pickups::{Channel, Collected, PickupQuery, PickupRecord, Stage},
    },
};

const ROWS_MAX: u64 = 256;
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// What a certificate would come to, and whether the person has any pickup of this achievement.
type Checked = Result<(Prepared, bool), Error>;

#[knackmesh_macros::operations]
impl OpenHome {
    /// Stores nothing.
    #[operation(Computer, role = Issuer)]
    pub(crate) fn check_pickups(
        &mut self,
        certificates: Vec<Certificate>,
        award_revoked: bool,
    ) -> Result<Vec<Checked>, Error> {
        check_count(&certificates)?;
        let corrected = self.corrected_pickups()?;
        let check = |certificate| {
            let (verdict, record, is_known) = self.judge_pickup(certificate, award_revoked, &corrected)?;
            Ok((
                Prepared {
                    verdict,
                    pickup: Pickup {
                        row: self.pickup_row(record)?,
                        code: None,
                        wallet: None,
                        personal_link: None,
                    },
                },
                is_known,
            ))
        };
        Ok(certificates.into_iter().map(check).collect())
    }

    #[operation(Computer, Capacity, role = Issuer)]
    pub(crate) fn create_pickups(&mut self, params: CreatePickups) -> Result<Vec<Prepared>, Error> {
        self.require_trusted_clock()?;
        check_count(&params.certificates)?;
        let corrected = self.corrected_pickups()?;
        let create = |certificate| {
            let (verdict, mut record, _) =
                self.judge_pickup(certificate, params.award_revoked, &corrected)?;
            if verdict == Verdict::New {
                self.new_check_link(&mut record)?;
                self.store.pickups().put(&mut record)?;
                self.admit_pickup(&record)?;
                self.log_as("issued");
                self.concerns(Concerned::Recipient(record.number));
            }
            Ok(Prepared { verdict, pickup: self.pickup_of(record, &params.addresses)? })
        };
        params.certificates.into_iter().map(create).collect()
    }

    /// The verdict, the new or the earlier record, and whether the person has any pickup of this achievement.
    fn judge_pickup(
        &mut self,
        certificate: Certificate,
        award_revoked: bool,
        corrected: &Corrected,
    ) -> Result<(Verdict, PickupRecord, bool), Error> {
        let new = self.draft_pickup(certificate)?;
        let mut earlier = self.store.pickups().of_person(&new.name, &new.email, &new.batch)?;
        earlier.extend(corrected.of_person(&new));
        earlier.retain(|old| is_same_achievement(&old.achievement, &new.achievement));
        let mut barred = None;
        for old in &earlier {
            let row = self.pickup_row(old.clone())?;
            // A table may award one person several skills under one name, a row each.
            let overlaps = old.labels.is_empty()
                || new.labels.is_empty()
                || old.skills.iter().any(|skill| new.skills.contains(skill));
            match (row.state, row.standing) {
                (PickupState::Revoked, _) if award_revoked => {}
                (PickupState::Revoked, _) => barred = barred.or(Some((Verdict::Revoked, old))),
                (_, Some(Standing::Suspended)) => barred = Some((Verdict::Suspended, old)),
                _ if overlaps => return Ok((Verdict::Existing, old.clone(), true)),
                _ => {}
            }
        }
        let (verdict, record) = barred.map_or((Verdict::New, new), |(verdict, old)| (verdict, old.clone()));
        Ok((verdict, record, !earlier.is_empty()))
    }

    /// Checks a certificate by signing it on trial, so that collecting it cannot fail on its content.
    pub(super) fn draft_pickup(&mut self, certificate: Certificate) -> Result<PickupRecord, Error> {
        let at = now();
        let (name, email) = recipient(&certificate.name, &certificate.email)?;
        let awarded = certificate.awarded.unwrap_or_else(|| zone().local(at));
        let valid_until = certificate.valid_until.map(|until| until.instant);
        if awarded.instant > at || valid_until.is_some_and(|until| until <= at) {
            let message = "the date of the award is in the future, or the certificate has expired already";
            return Err(Error::new(Exit::Usage, message, "correct the dates").with_code(Code::PICKUP_DATE));
        }
        let employment = certificate.employment.map(|period| (period.from, period.until));
        if employment.is_some_and(|(from, until)| from > until.unwrap_or(Day::MAX).min(zone().day_at(at))) {
            let message = "the employment begins in the future, or after its end";
            return Err(Error::new(Exit::Usage, message, "correct the dates").with_code(Code::PICKUP_DATE));
        }
        let (mut skills, mut labels) = (Vec::new(), Vec::new());
        for written in &certificate.skills {
            match written.strip_prefix("credential:") {
                Some(named) => {
                    skills.push(written.clone());
                    labels.push(named.trim().trim_matches('"').to_owned());
                }
                None => {
                    let id = self.skill(written)?;
                    labels.push(self.vocabulary.display_name(&id).into_owned());
                    skills.push(id.to_string());
                }
            }
        }
        let achievement = Some(certificate.achievement).filter(|name| !name.is_empty());
        let achievement = line("the achievement's name", &achievement.unwrap_or_else(|| labels.join(", ")))?;
        labels.retain(|label| !matches!(skills.as_slice(), [one] if one.starts_with("credential:") && shown(label) == achievement));
        let batch = certificate.batch.filter(|batch| !batch.is_empty());
        let employed = employment.map(|(from, until)| match until {
            Some(until) => format!("Employed as {achievement} from {from} to {until}"),
            None => format!("Employed as {achievement} since {from}"),
        });
        let evidence = evidence(certificate.evidence, &skills, certificate.level)?;
        let record = PickupRecord {
            number: 0,
            stage: Stage::Waiting,
            name,
            email,
            batch: batch.map(|batch| line("the name of the batch", &batch)).transpose()?.unwrap_or_default(),
            achievement,
            description: certificate.description.or(employed),
            criteria: certificate.criteria,
            skills,
            labels,
            level: certificate.level.unwrap_or(Level::MIN),
            issuer_name: self.pickup_issuer(certificate.issuer_name)?,
            awarded: awarded.instant,
            valid_until,
            offsets: Offsets {
                from: awarded.offset,
                until: certificate.valid_until.map(|until| until.offset).unwrap_or_default(),
            },
            status: certificate.status,
            preferred: (certificate.format, certificate.algorithm),
            secret: Secret::new(random_id()?),
            expires: code_expiry(certificate.code_valid_for_ms, valid_until)?,
            collected: None,
            revocation_reason: None,
            pin: certificate.pin.then(|| self.new_pin()).transpose()?,
            employment: employment
                .map(|(from, until)| (Zone::UTC.start_of(from), until.map(|day| Zone::UTC.start_of(day)))),
            share: None,
            places: Vec::new(),
            update_secret: None,
            successor: None,
            centihours: certificate.hours.map(centihours).transpose()?,
            evidence,
        };
        let extras = Extras { hours: None, ..Extras::of(&record, None) };
        self.issue_listed_at(&order(&record, self.identity.root.did()), true, &extras, None)?;
        Ok(record)
    }

    fn pickup_issuer(&self, given: Option<String>) -> Result<String, Error> {
        let name = match given {
            Some(name) => Some(name),
            None => {
                self.organisation_profile()?.map(|profile| profile.name).or(self.home.config()?.issuer.name)
            }
        };
        let name = name.ok_or_else(|| {
            let hint = "set it with `knack node config set issuer.name NAME`";
            Error::new(Exit::Usage, "a certificate needs the issuer's name", hint)
                .with_code(Code::PICKUP_NO_ISSUER)
        })?;
        line("the issuer's name", &name)
    }

    #[operation(Computer, role = Issuer)]
    pub(crate) fn list_pickups(&self, filter: &PickupFilter) -> Result<PickupPage, Error> {
        let (stage, expired) = match filter.state {
            None => (None, None),
            Some(PickupState::Waiting) => (Some(Stage::Waiting), Some((false, now()))),
            Some(PickupState::Expired) => (Some(Stage::Waiting), Some((true, now()))),
            Some(PickupState::Restored) => (Some(Stage::Restored), None),
            Some(PickupState::Collected) => (Some(Stage::Collected), None),
            Some(PickupState::Revoked) => (Some(Stage::Revoked), None),
        };
        let query = PickupQuery {
            batch: filter.batch.as_deref(),
            achievement: filter.achievement.as_deref(),
            text: filter.text.as_deref(),
            stage,
            without_email: filter.without_email,
            expired,
        };
        let most = filter.most.unwrap_or(ROWS_MAX).min(ROWS_MAX);
        let (records, total) = self.store.pickups().list(&query, filter.skip, most)?;
        let rows = records.into_iter().map(|record| self.pickup_row(record)).collect::<Result<_, _>>()?;
        Ok(PickupPage { rows, total })
    }

    #[operation(name = ListClasses, Computer, role = Issuer)]
    pub(crate) fn pickup_classes(&self, skip: u64, most: u64) -> Result<Vec<Class>, Error> {
        let class = |[newest, issued, collected, revoked]: [u64; 4]| {
            Ok(Class { newest: self.pickup_row(self.pickup_record(newest)?)?, issued, collected, revoked })
        };
        self.store.pickups().classes(skip, most.min(ROWS_MAX))?.into_iter().map(class).collect()
    }

    #[operation(Computer, role = Issuer)]
    pub(crate) fn get_pickups(&self, params: GetPickups) -> Result<Vec<Pickup>, Error> {
        params
            .numbers
            .iter()
            .map(|number| self.pickup_of(self.pickup_record(*number)?, &params.addresses))
            .collect()
    }

    /// Makes a new code, which voids the old one. A corrected address gets a new check link, since a stranger may have the old.
    /// A link that was switched off stays off.
    #[operation(Computer, Capacity, role = Issuer, logs = "certificate-resent")]
    pub(crate) fn resend_pickup(&mut self, params: ResendPickup) -> Result<Pickup, Error> {
        self.concerns(Concerned::Recipient(params.number));
        let record = self.pickup_record(params.number)?;
        self.pickup_row(record.clone())?.resend_refusal().map_or(Ok(()), Err)?;
        if params.email.as_deref().map(email).transpose()?.is_some_and(|new| new != record.email) {
            self.admit_change(&record, RollAction::Correct, None)?;
            self.note_correction(&record)?;
        }
        self.renew_code(record, params)
    }

    /// The same for a pickup that is neither collected nor revoked, without a person's decision.
    pub(super) fn renew_code(
        &mut self,
        mut record: PickupRecord,
        params: ResendPickup,
    ) -> Result<Pickup, Error> {
        if let Some(address) = &params.email {
            let earlier = std::mem::replace(&mut record.email, email(address)?);
            let is_switched_off = self.check_share(&record)?.is_some_and(|share| share.text.is_none());
            if !earlier.is_empty() && earlier != record.email && !is_switched_off {
                self.new_check_link(&mut record)?;
            }
            self.address_check_link(&record)?;
        }
        self.store.mails().remove(record.number)?;
        self.reset_address_check(record.number)?;
        self.store.expedite();
        record.expires = code_expiry(params.code_valid_for_ms, record.valid_until)?;
        (record.stage, record.secret) = (Stage::Waiting, Secret::new(random_id()?));
        record.pin = record.pin.map(|_| self.new_pin()).transpose()?;
        self.store.pickups().put(&mut record)?;
        self.pickup_of(record, &params.addresses)
    }

    /// Voids the code, and revokes the credential if one was issued with a status.
    #[operation(Computer, role = Issuer, logs = "certificate-revoked")]
    pub(crate) fn revoke_pickup(&mut self, number: u64, reason: Option<String>) -> Result<PickupRow, Error> {
        self.concerns(Concerned::Recipient(number));
        if reason.as_ref().is_some_and(|reason| reason.len() > STATUS_REASON_BYTES_MAX) {
            let message = format!("the reason is over {STATUS_REASON_BYTES_MAX} bytes");
            return Err(Error::new(Exit::Usage, message, "shorten it"));
        }
        let record = self.pickup_record(number)?;
        if record.stage != Stage::Revoked {
            self.admit_change(&record, RollAction::Revoke, reason.as_deref())?;
        }
        self.revoke_record(record, reason)
    }

    fn revoke_record(
        &mut self,
        mut record: PickupRecord,
        reason: Option<String>,
    ) -> Result<PickupRow, Error> {
        let number = record.number;
        if record.stage != Stage::Revoked {
            (record.stage, record.revocation_reason) = (Stage::Revoked, reason.clone());
            self.store.expedite();
            self.store.pickups().put(&mut record)?;
            self.store.record_event(EventKind::CertificateRevoked, EventData::of_pickup(number))?;
            self.notify_of_mark(&record, &Purpose::Revocation, true)?;
            self.close_address_check(number)?;
            self.mark_check_links(
                &record,
                &Purpose::Revocation,
                Some(&Mark { at: now(), reason: reason.clone() }),
            )?;
            if let Some(collected) = &record.collected
                && self.store.issued.get(&collected.credential)?.is_some_and(|issued| issued.place.is_some())
            {
                let id = collected.credential.clone();
                self.set_status(StatusOrder { id, purpose: Purpose::Revocation, set: true, reason })?;
            }
        }
        self.pickup_row(record)
    }

    /// Revokes, then deletes what names the person. The status entries stay.
    #[operation(Computer, role = Issuer, logs = "recipient-erased")]
    pub(crate) fn erase_pickup(&mut self, number: u64) -> Result<PickupRow, Error> {
        self.concerns(Concerned::Recipient(number));
        let record = self.pickup_record(number)?;
        self.admit_change(&record, RollAction::Erase, None)?;
        let stays_true =
            self.is_erasure_requested(number)? && self.pickup_mark(&record, &Purpose::Revocation)?.is_none();
        self.revoke_record(record, None)?;
        let mut record = self.pickup_record(number)?;
        // The QR code on her paper must not read "Revoked" only because she has asked for erasure.
        if stays_true {
            self.mark_check_links(&record, &Purpose::Revocation, None)?;
        }
        if let Some(share) = record.share.take().map(|id| self.store.shares().get(id)).transpose()?.flatten()
        {
            self.end_own_share(share)?;
        }
        self.erase_reasons(&record)?;
        if let Some(collected) = record.collected.take() {
            self.store.issued.forget(&collected.credential)?;
            self.store.remove(&super::copies::slots_setting(&collected.credential))?;
        }
        (record.name, record.email) = (format!("#{number}"), String::new());
        (record.revocation_reason, record.employment, record.successor) = (None, None, None);
        record.evidence.clear();
        self.store.pickups().put(&mut record)?;
        self.store.erase_children(crate::store::records::Parent::Pickup, number)?;
        // Its task was among them.
        self.close_address_check(number)?;
        self.store.record_event(EventKind::CertificateErased, EventData::of_pickup(number))?;
        self.erasures.has_stale_copies = true;
        self.store.flush_erased()?;
        self.pickup_row(record)
    }

    /// Issues the credential behind a secret to a DID whose claim [`Self::answer_claim`] has accepted.
    pub(crate) fn hand_over(&mut self, secret: &Secret, holder: Did) -> Result<Handover, Error> {
        let record = match self.pickup_behind(secret)? {
            // Its link holds the same secret, and a collection code would get around the PIN.
            Ok(record) if record.pin.is_some() => return Ok(Handover::Unknown),
            Ok(record) => record,
            Err(Handover::Expired) => return self.resend_expired(secret).map(|()| Handover::Expired),
            Err(refusal) => return Ok(refusal),
        };
        match &record.collected {
            Some(_) if record.is_released() && record.successor.as_ref() == Some(&holder) => {
                self.hand_to_successor(record, holder)
            }
            Some(collected) if collected.holder != holder => Ok(Handover::Taken),
            Some(collected) => {
                self.settle_update(record.number)?;
                let text = self.store.issued.get(&collected.credential)?.and_then(|issued| issued.text);
                Ok(text.map_or(Handover::Unknown, Handover::Issued))
            }
            None => self.issue_pickup(record, holder, None).map(Handover::Issued),
        }
    }

    /// The waiting or collected pickup of a secret, or why the secret is void.
    pub(super) fn pickup_behind(&self, secret: &Secret) -> Result<Result<PickupRecord, Handover>, Error> {
        let Some(record) = self.store.pickups().of_secret(secret)? else { return Ok(Err(Handover::Unknown)) };
        Ok(match self.pickup_row(record.clone())?.state {
            PickupState::Revoked => Err(Handover::Revoked),
            _ if record.secrets().all(|valid| valid.id() != secret.id()) => Err(Handover::Replaced),
            _ if record.collected.is_none() && self.has_left_roll(&record)? => Err(Handover::Suspended),
            PickupState::Expired => Err(Handover::Expired),
            PickupState::Restored => Err(Handover::Restored),
            PickupState::Collected | PickupState::Waiting => Ok(record),
        })
    }

    /// Issues a waiting pickup. `wallet` says how it goes to a wallet, and below which URL its status is published then.
    pub(super) fn issue_pickup(
        &mut self,
        mut record: PickupRecord,
        holder: Did,
        wallet: Option<(Channel, super::issuance::ToWallet)>,
    ) -> Result<String, Error> {
        let (channel, wallet) = wallet.unzip();
        let is_configured = record.status && self.home.config()?.issuer.status_url.is_some();
        let status_url = self.check_status_url(&record)?.filter(|_| !is_configured);
        let suspension = self.pickup_mark(&record, &Purpose::Suspension)?;
        record.status |= status_url.is_some() || suspension.is_some();
        let extras = Extras::of(&record, status_url);
        let issued = self.issue_listed_at(&order(&record, holder.clone()), false, &extras, wallet)?;
        // Without its record, the credential could not be revoked.
        self.store.expedite();
        record.stage = Stage::Collected;
        record.collected = Some(Collected { at: now(), holder, credential: issued.id, channel });
        self.store.pickups().put(&mut record)?;
        self.store.record_event(EventKind::CertificateCollected, EventData::of_pickup(record.number))?;
        self.close_address_check(record.number)?;
        if suspension.is_some() {
            self.suspend_pickup(&record, suspension.as_ref())?;
        }
        Ok(issued.text)
    }

    /// Whether a pickup that can still be collected is to get a status.
    pub(super) fn has_open_pickups_with_status(&self) -> Result<bool, Error> {
        for stage in [Stage::Waiting, Stage::Restored] {
            let query = PickupQuery { stage: Some(stage), ..PickupQuery::default() };
            if self.store.pickups().list(&query, 0, u32::MAX.into())?.0.iter().any(|record| record.status) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    pub(super) fn pickup_record(&self, number: u64) -> Result<PickupRecord, Error> {
        self.store.pickups().get(number)?.ok_or_else(|| {
            Error::new(
                Exit::Failed,
                format!("this home has no pickup {number}"),
                "see `knack issuer pickup list`",
            )
            .with_code(Code::PICKUP_NOT_FOUND)
        })
    }

    fn pickup_of(&self, record: PickupRecord, addresses: &[String]) -> Result<Pickup, Error> {
        let (secret, has_pin, wallet) = (
            record.update_secret.unwrap_or(record.secret),
            record.pin.is_some(),
            self.wallet_links(&record)?,
        );
        let personal_link = self.check_links(&record)?.filter(|(link, _)| link.is_open()).map(|(_, own)| own);
        let row = self.pickup_row(record)?;
        let wallet = wallet.filter(|_| row.state == PickupState::Waiting && row.has_code());
        if !row.has_code() || addresses.is_empty() || has_pin {
            return Ok(Pickup { row, code: None, wallet, personal_link });
        }
        let code = CollectionCode::new(self.identity.node.public(), addresses, secret).ok_or_else(|| {
            Error::new(Exit::Failed, "the node's addresses do not fit into a code", "see `knack doctor`")
                .with_code(Code::PICKUP_NO_ADDRESS)
        })?;
        Ok(Pickup { row, code: Some(code.to_string()), wallet, personal_link })
    }

    pub(super) fn pickup_row(&self, record: PickupRecord) -> Result<PickupRow, Error> {
        let is_revoked = self.pickup_mark(&record, &Purpose::Revocation)?.is_some();
        let (check, mail) =
            (self.check_links(&record)?.map(|(link, _)| link), self.mail_delivery(record.number)?);
        let is_suspended = !is_revoked
            && matches!(record.stage, Stage::Waiting | Stage::Restored)
            && self.pickup_mark(&record, &Purpose::Suspension)?.is_some();
        let has_update = !is_revoked
            && record.stage == Stage::Collected
            && self.store.pickups().has_update(record.number)?;
        let (hours, awarded, valid_until) = (record.hours(), record.beginning(), record.end());
        let is_released = has_update && record.is_released();
        let (confirmed_until, oversight) = (self.roll_end(&record)?, self.oversight_of(&record)?);
        let collected = record.collected;
        let issued =
            collected.as_ref().map(|one| self.store.issued.get(&one.credential)).transpose()?.flatten();
        let standing = issued.map(|issued| self.row(issued)).transpose()?.map(|row| row.standing);
        Ok(PickupRow {
            number: record.number,
            state: match record.stage {
                // A restored home reads revocations from its published lists.
                _ if is_revoked => PickupState::Revoked,
                Stage::Waiting if record.expires <= now() => PickupState::Expired,
                Stage::Waiting => PickupState::Waiting,
                Stage::Restored => PickupState::Restored,
                Stage::Collected => PickupState::Collected,
                Stage::Revoked => PickupState::Revoked,
            },
            name: record.name,
            email: record.email,
            achievement: record.achievement,
            batch: record.batch,
            skills: record.labels,
            level: record.level,
            issuer_name: record.issuer_name,
            awarded,
            valid_until,
            code_expires: record.expires,
            collected: collected.as_ref().map(|one| one.at),
            holder: collected.as_ref().map(|one| one.holder.to_string()),
            in_wallet: collected.as_ref().is_some_and(|one| one.channel.is_some()),
            credential: collected.map(|one| one.credential),
            standing: standing.or(is_suspended.then_some(Standing::Suspended)),
            has_update,
            is_released,
            has_pin: record.pin.is_some(),
            confirmed_until,
            oversight,
            hours,
            employment: record
                .employment
                .map(|(from, until)| Employment::new(Day::in_utc(from), until.map(Day::in_utc))),
            check,
            mail,
        })
    }
}

/// The name and the address go into the register alone.
pub(super) fn order(record: &PickupRecord, holder: Did) -> IssueOrder {
    IssueOrder {
        achievement: Some(record.achievement.clone()),
        description: record.description.clone(),
        criteria: record.criteria.clone(),
        issuer_name: Some(record.issuer_name.clone()),
        awarded: Some(record.beginning()),
        valid_until: record.end(),
        format: record.preferred.0,
        algorithm: record.preferred.1,
        status: record.status,
        // The register keeps the text of a named issuance.
        once: Some(format!(
            "pickup {}{}",
            record.secret.id(),
            record.collected.as_ref().map_or("", |_| " again")
        )),
        registered: Registered {
            batch: Some(record.batch.clone()).filter(|batch| !batch.is_empty()),
            name: Some(record.name.clone()),
            email: Some(record.email.clone()).filter(|email| !email.is_empty()),
        },
        ..IssueOrder::new(holder, record.skills.clone(), record.level)
    }
}

/// Checks the evidence of a certificate, and returns it as it is stored.
fn evidence(
    all: Vec<WorkEvidence>,
    skills: &[String],
    level: Option<Level>,
) -> Result<Vec<(String, String, Vec<String>)>, Error> {
    let is_licence = |skill: &String| {
        skill.starts_with("credential:") || skill.parse::<SkillId>().is_ok_and(|id| licence::is_exact(&id))
    };
    if !all.is_empty()
        && (skills.iter().any(is_licence) || level.is_some_and(|level| level.get() > LEVEL_MAX))
    {
        let message = format!("work evidence states skills up to level {LEVEL_MAX}, and no licence or title");
        return Err(Error::new(Exit::Usage, message, "correct the skills or the level"));
    }
    let is_line =
        |text: &String| text.len() <= EVIDENCE_PASSAGE_BYTES_MAX && !text.contains(char::is_control);
    let fits =
        |one: &WorkEvidence| one.passages.len() <= EVIDENCE_PASSAGES_MAX && one.passages.iter().all(is_line);
    if all.len() > COPY_SKILLS_MAX || !all.iter().all(fits) {
        let message = format!(
            "a certificate has evidence for at most {COPY_SKILLS_MAX} skills, each with {EVIDENCE_PASSAGES_MAX} lines of \
             {EVIDENCE_PASSAGE_BYTES_MAX} bytes"
        );
        return Err(Error::new(Exit::Usage, message, "shorten it"));
    }
    all.into_iter()
        .map(|one| {
            Ok((line("a skill's name", &one.skill)?, line("its evidence", &one.description)?, one.passages))
        })
        .collect()
}

fn centihours(hours: f64) -> Result<u32, Error> {
    let hundredths = format!("{:.0}", hours * 100.0).parse().ok();
    hundredths.filter(|_| Certificate::HOURS.contains(&hours)).ok_or_else(|| {
        let message = format!(
            "the hours are not between {} and {}",
            Certificate::HOURS.start(),
            Certificate::HOURS.end()
        );
        Error::new(Exit::Usage, message, "correct them, or leave them out")
    })
}

/// A code does not outlast its credential.
fn code_expiry(valid_for_ms: Option<u64>, valid_until: Option<Timestamp>) -> Result<Timestamp, Error> {
    let valid_for_ms = valid_for_ms.unwrap_or(PICKUP_CODE_TTL_MS);
    if valid_for_ms > PICKUP_CODE_TTL_MAX_MS {
        let message = format!("a code is valid for at most {} days", PICKUP_CODE_TTL_MAX_MS / DAY_MS);
        return Err(Error::new(Exit::Usage, message, "choose a shorter time, and resend the code if needed"));
    }
    let end = now().plus_ms(valid_for_ms);
    Ok(valid_until.map_or(end, |until| until.min(end)))
}

/// A recipient's name and address as they are kept.
pub(crate) fn recipient(name: &str, address: &str) -> Result<(String, String), Error> {
    Ok((line("the recipient's name", name).map_err(|e| e.with_code(Code::PICKUP_NAME))?, email(address)?))
}

/// A text on one line, without control characters.
fn line(what: &str, text: &str) -> Result<String, Error> {
    let fault = match flaw(text) {
        _ if text.len() > SHOWN_TEXT_BYTES_MAX => format!("{what} is over {SHOWN_TEXT_BYTES_MAX} bytes"),
        _ if shown(text).is_empty() => format!("{what} is empty"),
        Some(flaw) => flaw,
        None => return Ok(shown(text)),
    };
    Err(Error::new(Exit::Usage, fault, "correct it"))
}

/// An address, or none.
fn email(text: &str) -> Result<String, Error> {
    (text.trim().is_empty() || (text.len() <= SHOWN_TEXT_BYTES_MAX && is_email(text.trim())))
        .then(|| text.trim().to_lowercase())
        .ok_or_else(|| {
            let message = format!("`{}` is not an e-mail address", shown(text));
            Error::new(Exit::Usage, message, "write one address in ASCII, such as ada@example.org, or none")
                .with_code(Code::PICKUP_EMAIL)
        })
}

fn check_count(certificates: &[Certificate]) -> Result<(), Error> {
    if certificates.len() > ISSUE_AT_ONCE_MAX {
        let message = format!("more than {ISSUE_AT_ONCE_MAX} certificates at once");
        return Err(Error::new(Exit::Usage, message, "ask for them in several commands"));
    }
    Ok(())
}
