//! Collecting a certificate again in another account of its holder.
//!
//! It takes both the holder's signature and a code that went to the address in the register. It works once, revokes the
//! first credential, and keeps the checked name.

use knackmesh_protocol::{
    key::Did,
    pickup::{Handover, Secret},
};

use crate::{
    api::Error,
    clock::now,
    open_home::{OpenHome, random_id},
    store::pickups::PickupRecord,
};

impl OpenHome {
    /// Lets `successor` collect, and queues the e-mail with a new code. Returns false if that is not allowed.
    pub(super) fn release_pickup(
        &self,
        mut record: PickupRecord,
        holder: &Did,
        successor: Did,
    ) -> Result<bool, Error> {
        let has_moved = record.successor.as_ref() == Some(holder);
        let is_in_wallet = record.collected.as_ref().is_some_and(|one| one.channel.is_some());
        if has_moved
            || is_in_wallet
            || has_expired(&record)
            || record.email.is_empty()
            || successor == *holder
        {
            return Ok(false);
        }
        if record.successor.as_ref() != Some(&successor) {
            (record.successor, record.update_secret) = (Some(successor), Some(Secret::new(random_id()?)));
            self.store.pickups().put(&mut record)?;
            self.store.pickups().add_update(record.number, Some(now()))?;
        }
        Ok(true)
    }

    /// The caller has checked the code and the successor, and commits.
    pub(crate) fn hand_to_successor(
        &mut self,
        mut record: PickupRecord,
        successor: Did,
    ) -> Result<Handover, Error> {
        if has_expired(&record) {
            return Ok(Handover::Expired);
        }
        let Some(collected) = record.collected.as_mut() else { return Ok(Handover::Unknown) };
        let Some(old) = self.store.issued.get(&collected.credential)? else { return Ok(Handover::Unknown) };
        (collected.holder, collected.at) = (successor.clone(), now());
        self.replace_collected(&record, &old, false)?;
        self.store.pickups().put(&mut record)?;
        self.hand_over(&record.secret, successor)
    }
}

fn has_expired(record: &PickupRecord) -> bool {
    record.valid_until.is_some_and(|end| end <= now())
}
