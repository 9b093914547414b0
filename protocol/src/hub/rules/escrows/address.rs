//! Which address or passkey opens a vault, and changing that address in one step.

use super::{Row, Secret, plain, row_key};
use crate::{
    hub::{
        rules::{Failure, Hub, Result, tables::Table},
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    recovery::Kept,
    time::Timestamp,
};

impl Hub {
    pub(super) fn kept_for(&self, storage: &dyn Storage, vault: Id) -> Result<Kept> {
        Ok(match storage.read::<Row>(&row_key(vault))?.map(|row| row.secret) {
            Some(Secret::Wrapped(_)) => Kept::Passkey,
            Some(Secret::Plain { address, .. }) if self.settings.mail => Kept::Mail(address),
            _ => Kept::Nothing,
        })
    }

    /// The code that was sent to a new address is right. That address opens her vault from now on, if the old one did.
    pub(in crate::hub::rules) fn change_address(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
        new: &str,
    ) -> Result<(), Failure> {
        let (handle, mut moved) = (self.handle_of(new), None);
        if let Some(vault) = storage.read::<Id>(&Table::VaultOwner.key(&[owner.as_bytes()]))?
            && let Some((key, _)) = plain(storage, vault)?.filter(|(_, old)| self.handle_of(old) != handle)
        {
            // A denial rolls nothing back, so it comes before the e-mail to the old address.
            super::require_room(storage, handle)?;
            moved = Some((vault, Secret::Plain { key, address: new.to_owned() }));
        }
        self.address_changes(storage, now, owner, new)?;
        if let Some((vault, secret)) = moved {
            self.replace_escrow(storage, now, vault, Some((handle, secret)))?;
        }
        Ok(())
    }
}
