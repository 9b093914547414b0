//! Sign-in keys for recovery by e-mail are stored encrypted with the hub's secret, so that its store alone opens no vault.
//!
//! The construction is SIV with keyed BLAKE3: a tag of the key, then the key masked with a pad of that tag.

use super::{Row, Secret, row_key};
use crate::{
    hub::{
        rules::{
            Hub, Result,
            tables::{ALL, Table},
        },
        storage::Storage,
    },
    id::Id,
    vault::SignInKey,
};

const HALF: usize = 16;

impl Hub {
    /// Encrypts the keys that an earlier format stored plain.
    #[doc(hidden)]
    pub fn seal_escrows(&self, storage: &mut dyn Storage) -> Result<()> {
        for (_, vault) in storage.rows::<Id>(&Table::EscrowHandle.key(&[]), ALL)? {
            if let Some(Row { handle, secret: Secret::Plain { key, address }, since }) =
                storage.read::<Row>(&row_key(vault))?
            {
                let row = Row { handle, secret: self.sealed_escrow(key, address), since };
                storage.write(&row_key(vault), &row, None)?;
            }
        }
        Ok(())
    }

    /// The key of recovery by e-mail.
    pub(in crate::hub::rules) fn escrowed_key(
        &self,
        storage: &dyn Storage,
        vault: Id,
    ) -> Result<Option<SignInKey>> {
        Ok(storage.read::<Row>(&row_key(vault))?.and_then(|row| self.key_in(&row.secret)))
    }

    pub(super) fn sealed_escrow(&self, key: SignInKey, address: String) -> Secret {
        Secret::Sealed { key: self.encrypt_key(key), address }
    }

    pub(super) fn key_in(&self, secret: &Secret) -> Option<SignInKey> {
        match secret {
            Secret::Sealed { key: sealed, .. } => {
                let (tag, masked) = sealed.0.split_at(HALF);
                let key = SignInKey::new(self.mask_key(tag, masked));
                (self.encrypt_key(key) == *sealed).then_some(key)
            }
            Secret::Plain { key, .. } => Some(*key),
            Secret::Wrapped(_) => None,
        }
    }

    fn encrypt_key(&self, key: SignInKey) -> Id {
        let plain = key.to_bytes();
        let mut sealed = self.keyed("tag of escrow", &[&plain]);
        let (tag, masked) = sealed.0.split_at_mut(HALF);
        masked.copy_from_slice(&self.mask_key(tag, &plain));
        sealed
    }

    fn mask_key(&self, tag: &[u8], bytes: &[u8]) -> [u8; HALF] {
        let pad = self.keyed("pad of escrow", &[tag]);
        std::array::from_fn(|at| bytes[at] ^ pad.0[at])
    }
}
