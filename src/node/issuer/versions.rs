//! New versions of a pickup's credential at its issuer, and the answer to `reissue`.
//!
//! All versions share an `id`, and the register has the current one. Versions that are still true share its status index too,
//! so one mark suspends or revokes them all.

mod succession;
#[cfg(test)]
mod tests;

use knackmesh_protocol::{
    copies::{Copies, GetCopies, Original},
    credential::{Credential, Format, issuing, status::Purpose},
    key::{Algorithm, Did},
    limits::{PICKUP_CODE_TTL_MS, REISSUE_CREDENTIALS_MAX},
    pickup::Secret,
    reissue::{Held, Reissue, Reissued, Update, name_document},
    time::Timestamp,
    vocabulary::licence,
};

use super::{
    copies::slots_setting,
    issuance::{Extras, refusal},
    pickups::{order, recipient},
};
use crate::{
    api::{Code, Error, Exit, issuer::roll::RollAction, workspace::Concerned},
    clock::now,
    open_home::{OpenHome, random_id},
    store::{
        IssuedRecord, Mark,
        pickups::{PickupRecord, Stage},
    },
};

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(Computer, role = Issuer, logs = "certificate-corrected")]
    pub(crate) fn correct_name(&mut self, number: u64, name: &str) -> Result<(), Error> {
        self.concerns(Concerned::Recipient(number));
        let mut record = self.pickup_record(number)?;
        let name = recipient(name, "")?.0;
        if name != record.name {
            self.admit_change(&record, RollAction::Correct, None)?;
            self.note_correction(&record)?;
        }
        record.name = name;
        self.revise_pickup(&mut record)
    }

    /// Stores a changed record, and signs what has changed for its check link and its holder. The caller commits.
    pub(super) fn revise_pickup(&mut self, record: &mut PickupRecord) -> Result<(), Error> {
        let old = self.pickup_record(record.number)?;
        if old.stage == Stage::Revoked || self.pickup_mark(&old, &Purpose::Revocation)?.is_some() {
            let message = format!("pickup {} was revoked, so it cannot be changed", old.number);
            return Err(Error::new(Exit::Refused, message, "issue it again with --award-revoked")
                .with_code(Code::PICKUP_CLOSED));
        }
        let (is_same, is_true) = (content(&old) == content(record), stays_true(&old, record));
        if !is_same || old.name != record.name {
            self.replace_check_link(record, is_true, old.name != record.name)?;
        }
        let issued = record.collected.as_ref().map(|one| self.store.issued.get(&one.credential));
        match issued.transpose()?.flatten() {
            Some(issued) if !is_same => {
                self.replace_collected(record, &issued, is_true)?;
                record.update_secret = Some(Secret::new(random_id()?));
            }
            Some(issued) => {
                let registered = order(record, self.identity.root.did()).registered;
                if registered != issued.registered {
                    self.store.issued.put(&IssuedRecord { registered, ..issued }, None)?;
                }
            }
            None => record.expires = record.valid_until.map_or(record.expires, |end| end.min(record.expires)),
        }
        Ok(self.store.pickups().put(record)?)
    }

    fn replace_collected(
        &mut self,
        record: &PickupRecord,
        old: &IssuedRecord,
        is_true: bool,
    ) -> Result<(), Error> {
        let Some(collected) = record.collected.as_ref().filter(|one| one.channel.is_none()) else {
            let message =
                format!("pickup {} is in a wallet app, which fetches no new version", record.number);
            return Err(Error::new(Exit::Refused, message, "revoke it, and issue it again")
                .with_code(Code::PICKUP_CLOSED));
        };
        let suspension = self.pickup_mark(record, &Purpose::Suspension)?;
        // The order of the first collection yields the same `id`.
        let order = order(&PickupRecord { collected: None, ..record.clone() }, collected.holder.clone());
        self.issue_version(&order, &Extras::of(record, None), old, is_true)?;
        if let Some(place) = old.place.filter(|_| !is_true) {
            self.store.issued.set_mark(
                &Purpose::Revocation,
                place,
                Some(&Mark { at: now(), reason: None }),
            )?;
            self.store.remove(&slots_setting(&old.id))?;
            self.suspend_pickup(record, suspension.as_ref())?;
        }
        let due =
            if is_true { old.valid_until.map(|end| end.minus_ms(PICKUP_CODE_TTL_MS)) } else { Some(now()) };
        Ok(self.store.pickups().add_update(record.number, due)?)
    }

    /// Answers `holder`, whose control of that DID the transport has checked. The caller commits.
    pub(crate) fn reissue_for(&mut self, request: &Reissue, holder: &Did) -> Result<Reissued, Error> {
        let held = request.held.iter().take(REISSUE_CREDENTIALS_MAX);
        let updates = held.map(|one| self.update_for(one, holder)).collect::<Result<Vec<_>, _>>()?;
        if updates.iter().all(Option::is_none) {
            return Ok(Reissued::Unknown);
        }
        Ok(Reissued::Updates(updates.into_iter().map(Option::unwrap_or_default).collect()))
    }

    /// `None` unless `holder` collected that credential, or the register has a later version of hers.
    fn update_for(&mut self, held: &Held, holder: &Did) -> Result<Option<Update>, Error> {
        let issued =
            self.store.issued.get(&held.id)?.filter(|issued| issued.subject.as_ref() == Some(holder));
        let Some(issued) = issued else { return Ok(None) };
        let Some(current) = issued.text.as_deref().and_then(|text| Credential::parse(text).ok()) else {
            return Ok(None);
        };
        let mut update = Update::default();
        let Some(record) = self.store.pickups().of_credential(&held.id)? else {
            // It was handed over as a file, and changes when a new key signs it.
            let revocation = issued.place.map(|place| self.store.issued.mark(&Purpose::Revocation, place));
            if current.id() == held.version
                || held.successor.is_some()
                || revocation.transpose()?.flatten().is_some()
            {
                return Ok(None);
            }
            let original = Original::Credential(current.text().to_owned());
            return self.update_to(&current, original, held, holder).map(Some);
        };
        if record.stage == Stage::Revoked || self.pickup_mark(&record, &Purpose::Revocation)?.is_some() {
            return Ok(Some(update));
        }
        if let Some(successor) = held.successor {
            // Without a status, both accounts would have a valid credential.
            update.is_released =
                issued.place.is_some() && self.release_pickup(record, holder, successor.did())?;
            return Ok(Some(update));
        }
        if current.id() == held.version {
            self.settle_update(record.number)?;
        } else {
            update = self.update_to(&current, Original::Pickup(record.secret), held, holder)?;
        }
        // Somebody who is registered by address alone had no name checked.
        let has_name = !record.name.eq_ignore_ascii_case(&record.email);
        let lacks_name = update.credential.is_some() || held.name.as_ref() != Some(&record.name);
        if let Some(document) = name_document(&current, &record.name).filter(|_| has_name && lacks_name) {
            let algorithm = issued.algorithm.unwrap_or(Algorithm::EdDsa);
            let signer = self.signer(&self.home.config()?.issuer, current.issuer_did(), algorithm)?;
            update.name = Some(
                issuing::sign(document, Format::Jcs, &signer, now()).map_err(refusal)?.text().to_owned(),
            );
        }
        Ok(Some(update))
    }

    /// The current version, with its copies if she wants any.
    fn update_to(
        &mut self,
        current: &Credential,
        original: Original,
        held: &Held,
        holder: &Did,
    ) -> Result<Update, Error> {
        let mut update = Update { credential: Some(current.text().to_owned()), ..Update::default() };
        if let Some(key) = held.key
            && let Copies::Issued(texts) = self.copies_for(&GetCopies::new(key, original), holder)?
        {
            update.copies = texts;
        }
        Ok(update)
    }
}

/// What a revision can change in the holder's credential.
fn content(record: &PickupRecord) -> ([Option<&String>; 3], &[String], Option<Timestamp>) {
    (
        [Some(&record.achievement), record.description.as_ref(), record.criteria.as_ref()],
        &record.skills,
        record.valid_until,
    )
}

/// Whether the new version proves all that the old one does, for at least as long.
fn stays_true(old: &PickupRecord, new: &PickupRecord) -> bool {
    // Such a title says who confirmed the licence, and is no qualification itself.
    let is_of_licence =
        matches!(&old.skills[..], [only] if only.parse().is_ok_and(|id| licence::get(&id).is_some()));
    let keeps_title =
        new.skills.iter().any(|skill| skill.strip_prefix("credential:") == Some(&old.achievement));
    (old.achievement == new.achievement || is_of_licence || keeps_title)
        && old.skills.iter().all(|skill| new.skills.contains(skill))
        && new.valid_until.is_none_or(|end| old.valid_until.is_some_and(|earlier| earlier <= end))
}
