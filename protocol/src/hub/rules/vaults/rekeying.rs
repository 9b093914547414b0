//! Replacing a vault's sign-in key in one transaction, and repeating that after a restore.
//!
//! Specification: `spec/vault.md`, "Replacing the key".

use super::{DELETED, Vault, entry, number_of, owner_key, vault_key};
use crate::{
    hub::{
        request::Denial,
        rules::{
            AccountChange, Failure, Hub, MailEvent, Result, escrows, mail,
            marks::Allowance,
            require,
            restoration::{self, Replay, kind},
        },
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::{ESCROW_BYTES_MAX, VAULT_IDLE_MS, VAULT_REKEYS_PER_DAY},
    time::Timestamp,
    vault::{EscrowedKey, Part, Sealed, SignInKey, Token},
};

/// A vault under its new key.
pub(super) struct Replacement {
    pub token: Token,
    pub head: Part,
    pub parts: Vec<Id>,
    pub escrow: Option<EscrowedKey>,
}

impl Hub {
    pub(super) fn rekey(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        mut vault: Vault,
        Replacement { token, head, parts, escrow }: Replacement,
    ) -> Result<(), Failure> {
        let is_unused =
            !storage.contains(&vault_key(token.id()))? && !self.is_revoked(storage, token.id())?;
        let fits = match &escrow {
            None => true,
            Some(EscrowedKey::Passkey(wrapped)) => wrapped.0.len() <= ESCROW_BYTES_MAX,
            Some(EscrowedKey::Mail(key)) => key.token() == token,
        };
        require(is_unused && fits, Denial::Illegal)?;
        require(storage.allows(&[self.rekeys_of(now, &vault.owner)])?, Denial::Busy)?;
        // The last step that can be denied: a denial rolls nothing back.
        self.save(storage, &mut vault, &head, parts)?;
        self.revoke_key_of(storage, now, &vault.owner)?;
        self.note_lasting(storage, kind::VAULT, &vault.id.0, DELETED)?;
        self.note_lasting(storage, kind::VAULT, &token.id().0, number_of(head.id()))?;
        if let (Some((old, _)), Some(EscrowedKey::Mail(new))) = (escrows::plain(storage, vault.id)?, &escrow)
        {
            self.log_successor(storage, old, *new)?;
        }
        vault.extend(now);
        Ok(vault.rename(storage, token.id(), escrow)?)
    }

    pub(super) fn is_revoked(&self, storage: &dyn Storage, vault: Id) -> Result<bool> {
        storage.contains(&self.mark(kind::REVOKED_KEY, &[&vault.0]))
    }

    /// Tells the owner, and later each device that has the key of her present vault.
    pub(super) fn revoke_key_of(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
    ) -> Result<()> {
        let Some(id) = storage.read::<Id>(&owner_key(owner))? else { return Ok(()) };
        self.report_change(storage, now, owner, AccountChange::SignInKey)?;
        if !storage.spend(&[self.rekeys_of(now, owner)])? {
            return Ok(());
        }
        let mark = self.mark(kind::REVOKED_KEY, &[&id.0]);
        storage.remember(&mark, now.plus_ms(VAULT_IDLE_MS))?;
        restoration::record(storage, &mark, 0, VAULT_IDLE_MS)
    }

    /// A backup's vault must not open with a revoked key. If the hub was entrusted with both keys, it encrypts the vault
    /// with the new one. Otherwise the caller deletes it, and its owner is asked for her device's copy.
    pub(super) fn replay_rekeying(
        &self,
        storage: &mut dyn Storage,
        replay: &Replay,
        vault: &mut Vault,
    ) -> Result<()> {
        let is_logged = |kind: &str, id: Id| replay.contains_key(&self.mark(kind, &[&id.0]));
        let first = escrows::plain(storage, vault.id)?.map(|(key, _)| key);
        let keys: Vec<SignInKey> =
            std::iter::successors(first, |key| self.successor(replay, *key)).take(replay.len()).collect();
        if let [old, .., new] = keys[..]
            && vault.reseal(storage, old, new)?
        {
            let has_ended = keys.iter().any(|key| is_logged(kind::ESCROW, key.token().id()));
            vault.rename(storage, new.token().id(), (!has_ended).then_some(EscrowedKey::Mail(new)))?;
        }
        if is_logged(kind::REVOKED_KEY, vault.id) {
            mail::queue(storage, Timestamp::EPOCH, &vault.owner, "vault lost", MailEvent::VaultLost)?;
        }
        Ok(())
    }

    fn rekeys_of(&self, now: Timestamp, owner: &PublicKey) -> Allowance {
        self.allowance(now, "rekeys", &[owner.as_bytes()], VAULT_REKEYS_PER_DAY.into())
    }

    /// The marks and one-time pads of the two halves of a key's successor. They take the hub's secret and that key.
    fn successor_slots(&self, key: SignInKey) -> [(Vec<u8>, u64); 2] {
        [0_u8, 1].map(|half| {
            let input = [key.to_bytes().as_slice(), [half].as_slice()].concat();
            (self.mark(kind::NEXT_KEY, &[&input]), self.keyed_number("pad of next key", &[&input]))
        })
    }

    fn log_successor(&self, storage: &mut dyn Storage, old: SignInKey, new: SignInKey) -> Result<()> {
        let bits = u128::from_be_bytes(new.to_bytes());
        for ((mark, pad), half) in
            self.successor_slots(old).into_iter().zip([(bits >> 64) as u64, bits as u64])
        {
            restoration::record(storage, &mark, half ^ pad, 0)?;
        }
        Ok(())
    }

    fn successor(&self, replay: &Replay, key: SignInKey) -> Option<SignInKey> {
        let [high, low] =
            self.successor_slots(key).map(|(mark, pad)| replay.get(&mark).map(|half| *half ^ pad));
        Some(SignInKey::new((u128::from(high?) << 64 | u128::from(low?)).to_be_bytes()))
    }
}

impl Vault {
    /// Stores a vault without staged parts under another id.
    fn rename(&mut self, storage: &mut dyn Storage, id: Id, escrow: Option<EscrowedKey>) -> Result<()> {
        escrows::transfer(storage, self.id, id, escrow)?;
        storage.remove(&vault_key(self.id))?;
        let rows: Vec<_> = self.saved.iter().map(|(part, _)| (*part, self.part_key(*part))).collect();
        self.id = id;
        for (part, row) in rows {
            if let Some(bytes) = storage.read::<Part>(&row)? {
                storage.write(&self.part_key(part), &bytes, None)?;
                storage.remove(&row)?;
            }
        }
        storage.write(&owner_key(&self.owner), &id, None)?;
        self.write(storage)
    }

    /// Encrypts the same version with another key. False if it does not decrypt.
    fn reseal(&mut self, storage: &mut dyn Storage, old: SignInKey, new: SignInKey) -> Result<bool> {
        let mut stored = Sealed::default();
        for (id, _) in &self.saved {
            stored.parts.extend(storage.read::<Part>(&self.part_key(*id))?.map(|part| (*id, part)));
        }
        stored.head = self.head.and_then(|head| stored.parts.remove(&head)).unwrap_or_default();
        let sealed = old.open_head(&stored.head).and_then(|head| new.seal(head.version, &old.open(&stored)?));
        let Some(sealed) = sealed else { return Ok(false) };
        let mut saved = Vec::new();
        for part in sealed.parts.values().chain([&sealed.head]) {
            self.stage(storage, part)?;
            saved.push(entry(part));
        }
        self.head = Some(sealed.head.id());
        self.keep(storage, saved).map(|()| true)
    }
}
