//! Vaults: encrypted homes, replaced by compare-and-swap.
//!
//! A vault outlasts its owner's mailbox, which she can open again with the keys in it.

mod owners;
mod rekeying;

use serde::{Deserialize, Serialize};

pub use self::owners::AccountChange;
use self::rekeying::Replacement;
use super::{
    Failure, Hub, Result, escrows,
    marks::DAY_MS,
    require,
    restoration::{self, Replay, kind},
    tables::{ALL, Table},
};
use crate::{
    hub::{
        request::{Denial, Response},
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::{
        VAULT_BYTES_MAX, VAULT_IDLE_MS, VAULT_MOVE_MS, VAULT_PART_BYTES_MAX, VAULT_PARTS_MAX,
        VAULT_SMALL_BYTES,
    },
    recovery::Escrow,
    time::Timestamp,
    vault::{Operation, Part, State, Token},
};

/// What the row of a part counts for besides its bytes.
const ROW_BYTES: usize = 128;

/// What the log of endings says of a vault, other than the number of its head.
const DELETED: u64 = 0;
const MOVED: u64 = 1;

#[derive(Serialize, Deserialize)]
struct Vault {
    id: Id,
    owner: PublicKey,
    head: Option<Id>,
    /// The head and its parts, with what they count for.
    saved: Vec<(Id, usize)>,
    /// Parts that no head names yet, oldest first.
    staged: Vec<(Id, usize)>,
    moved: bool,
    restored: bool,
    /// When the hub was restored from its journal, until the next save. A device may be a few seconds ahead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    lost_tail: Option<Timestamp>,
    until: Timestamp,
}

fn vault_key(id: Id) -> Vec<u8> {
    Table::Vault.key(&[&id.0])
}

fn owner_key(owner: &PublicKey) -> Vec<u8> {
    Table::VaultOwner.key(&[owner.as_bytes()])
}

fn number_of(head: Id) -> u64 {
    head.0.iter().take(8).fold(0, |number, byte| number << 8 | u64::from(*byte)).max(MOVED + 1)
}

fn entry(part: &Part) -> (Id, usize) {
    (part.id(), part.0.len() + ROW_BYTES)
}

fn total(parts: &[(Id, usize)]) -> usize {
    parts.iter().map(|(_, bytes)| bytes).sum()
}

fn check_part(part: &Part) -> Result<(), Denial> {
    require((1..=VAULT_PART_BYTES_MAX).contains(&part.0.len()), Denial::TooLarge)
}

impl Vault {
    fn part_key(&self, part: Id) -> Vec<u8> {
        Table::VaultPart.key(&[&self.id.0, &part.0])
    }

    fn may_be_old(&self) -> bool {
        self.restored || self.lost_tail.is_some()
    }

    fn held(&self, part: Id) -> Option<(Id, usize)> {
        self.saved.iter().chain(&self.staged).find(|(id, _)| *id == part).copied()
    }

    fn write(&self, storage: &mut dyn Storage) -> Result<()> {
        storage.write(&vault_key(self.id), self, Some(self.until))
    }

    /// By whole days, so that reading seldom writes.
    fn extend(&mut self, now: Timestamp) {
        self.until = Timestamp::from_unix_ms((now.unix_ms() / DAY_MS + 1) * DAY_MS + VAULT_IDLE_MS);
    }

    fn stage(&mut self, storage: &mut dyn Storage, part: &Part) -> Result<()> {
        let (id, bytes) = entry(part);
        if self.held(id).is_some() {
            return Ok(());
        }
        self.staged.push((id, bytes));
        storage.write(&self.part_key(id), part, None)?;
        storage.add_to_total(Table::VaultPart, bytes as i64)
    }

    fn delete_parts(&self, storage: &mut dyn Storage, parts: &[(Id, usize)]) -> Result<()> {
        for (id, _) in parts {
            storage.remove(&self.part_key(*id))?;
        }
        storage.add_to_total(Table::VaultPart, -(total(parts) as i64))
    }

    /// Deletes all parts but these.
    fn keep(&mut self, storage: &mut dyn Storage, parts: Vec<(Id, usize)>) -> Result<()> {
        let mut unused = [std::mem::take(&mut self.saved), std::mem::take(&mut self.staged)].concat();
        unused.retain(|part| !parts.contains(part));
        self.saved = parts;
        self.delete_parts(storage, &unused)
    }

    fn delete(mut self, storage: &mut dyn Storage) -> Result<()> {
        self.keep(storage, Vec::new())?;
        escrows::delete(storage, self.id)?;
        storage.remove(&owner_key(&self.owner))?;
        super::retention::release(storage, &self.owner)?;
        storage.remove(&vault_key(self.id)).map(drop)
    }

    fn state(&self, storage: &dyn Storage) -> Result<Response> {
        let head = self.head.map(|head| storage.read::<Part>(&self.part_key(head))).transpose()?.flatten();
        if head.is_none() && !self.moved {
            return Ok(Response::Absent);
        }
        Ok(Response::Vault(State {
            head: head.unwrap_or_default(),
            moved: self.moved,
            restored: self.may_be_old(),
        }))
    }
}

/// Of a moved vault, the mark stays, so that the phone can say where the profile is.
pub(super) fn expire(storage: &mut dyn Storage, now: Timestamp, key: &[u8]) -> Result<()> {
    let Some(mut vault) = storage.read::<Vault>(key)? else { return Ok(()) };
    if !vault.moved || vault.head.take().is_none() {
        return vault.delete(storage);
    }
    vault.keep(storage, Vec::new())?;
    vault.extend(now);
    vault.write(storage)
}

/// The id of a view's vault, unless it has moved, and when it is deleted as idle.
pub(super) fn end_of(storage: &dyn Storage, owner: &PublicKey) -> Result<Option<(Id, Timestamp)>> {
    let Some(id) = storage.read::<Id>(&owner_key(owner))? else { return Ok(None) };
    Ok(storage.read::<Vault>(&vault_key(id))?.filter(|vault| !vault.moved).map(|vault| (id, vault.until)))
}

pub(super) fn mark_restored(storage: &mut dyn Storage) -> Result<()> {
    escrows::forget_plain(storage)?;
    let all = storage.rows::<Vault>(&Table::Vault.key(&[]), ALL)?;
    all.into_iter().try_for_each(|(_, vault)| Vault { restored: true, ..vault }.write(storage))
}

pub(super) fn mark_lost_tail(storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
    let all = storage.rows::<Vault>(&Table::Vault.key(&[]), ALL)?;
    all.into_iter().try_for_each(|(_, vault)| Vault { lost_tail: Some(now), ..vault }.write(storage))
}

impl Hub {
    pub(super) fn remove_vault_of(&self, storage: &mut dyn Storage, owner: &PublicKey) -> Result<()> {
        let Some(id) = storage.read::<Id>(&owner_key(owner))? else { return Ok(()) };
        storage.read::<Vault>(&vault_key(id))?.map_or(Ok(()), |vault| self.delete_vault(storage, vault))
    }

    pub(super) fn escrow(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        token: Token,
        escrow: Escrow,
    ) -> Result<Response, Failure> {
        let Some(vault) = storage.read::<Vault>(&vault_key(token.id()))?.filter(|vault| !vault.moved) else {
            return Ok(Response::Absent);
        };
        self.reporting_recovery(storage, now, &vault, |storage| {
            self.set_escrow(storage, now, signer, token, escrow)
        })??;
        Ok(Response::Done)
    }

    /// A member has removed her e-mail address, which then opens nothing.
    pub(super) fn forget_key_of(&self, storage: &mut dyn Storage, owner: &PublicKey) -> Result<()> {
        match storage.read::<Id>(&owner_key(owner))? {
            Some(id) if escrows::delete_if_plain(storage, id)? => {
                self.note(storage, kind::ESCROW, &[&id.0], 0)
            }
            _ => Ok(()),
        }
    }

    fn delete_vault(&self, storage: &mut dyn Storage, vault: Vault) -> Result<()> {
        self.note_lasting(storage, kind::VAULT, &vault.id.0, DELETED)?;
        vault.delete(storage)
    }

    pub(super) fn replay_vaults(&self, storage: &mut dyn Storage, replay: &Replay) -> Result<()> {
        for (_, mut vault) in storage.rows::<Vault>(&Table::Vault.key(&[]), ALL)? {
            self.replay_rekeying(storage, replay, &mut vault)?;
            match replay.get(&self.mark(kind::VAULT, &[&vault.id.0])) {
                None => {}
                Some(&DELETED) => vault.delete(storage)?,
                Some(&MOVED) => {
                    escrows::delete(storage, vault.id)?;
                    vault.keep(storage, Vec::new())?;
                    Vault { head: None, moved: true, ..vault }.write(storage)?;
                }
                Some(_) => Vault { restored: true, ..vault }.write(storage)?,
            }
        }
        Ok(())
    }

    fn recover(&self, storage: &dyn Storage, now: Timestamp, id: Id, known: Id) -> Result<Response> {
        let vault = storage.read::<Vault>(&vault_key(id))?;
        if let Some(Vault { restored: false, lost_tail: Some(made), .. }) = vault {
            return Ok(Response::Restored { made, is_latest: true });
        }
        let Some(last) = restoration::last(storage)? else { return Ok(Response::Absent) };
        let (logged, is_in_doubt) = (self.recalled(storage, kind::VAULT, &id.0)?, now < last.doubts_until);
        let is_restored = vault.map(|vault| vault.restored);
        if !is_restored.unwrap_or(logged.map_or(is_in_doubt, |state| state > MOVED)) {
            return Ok(Response::Absent);
        }
        Ok(Response::Restored {
            made: last.made,
            is_latest: !is_in_doubt && logged == Some(number_of(known)),
        })
    }

    pub(super) fn vault(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        token: Token,
        operation: Operation,
    ) -> Result<Response, Failure> {
        if self.is_revoked(storage, token.id())? {
            return Ok(if operation == Operation::Revoked { Response::Done } else { Response::Absent });
        }
        let stored = storage.read::<Vault>(&vault_key(token.id()))?;
        let is_new = stored.is_none();
        let mut vault = match (stored, &operation) {
            (_, Operation::Recover { known }) => {
                return Ok(self.recover(storage, now, token.id(), *known)?);
            }
            (Some(vault), _) => vault,
            (None, Operation::Stage(_) | Operation::Save { replaces: None, .. }) => {
                require(self.has_mailbox(storage, signer)?, Denial::NotMember)?;
                let (id, saved, staged) = (token.id(), Vec::new(), Vec::new());
                Vault {
                    id,
                    owner: *signer,
                    head: None,
                    saved,
                    staged,
                    moved: false,
                    restored: false,
                    lost_tail: None,
                    until: now,
                }
            }
            (None, _) => return Ok(Response::Absent),
        };
        let response = match operation {
            Operation::Part(id) => {
                let part = storage.read::<Part>(&vault.part_key(id))?;
                return Ok(part.map_or(Response::Absent, |part| Response::Forwarded(part.0)));
            }
            Operation::Revoked => return Ok(Response::Absent),
            Operation::Delete => return Ok(self.delete_vault(storage, vault).map(|()| Response::Done)?),
            Operation::Move(head) if vault.head == Some(head) => {
                if !std::mem::replace(&mut vault.moved, true) {
                    self.report_change(storage, now, &vault.owner, AccountChange::Move)?;
                    vault.until = now.plus_ms(VAULT_MOVE_MS);
                    escrows::delete(storage, vault.id)?;
                    self.note_lasting(storage, kind::VAULT, &vault.id.0, MOVED)?;
                }
                return Ok(vault.write(storage).map(|()| Response::Done)?);
            }
            _ if vault.moved => return Ok(vault.state(storage)?),
            Operation::Load { known } if known.is_some() && known == vault.head && !vault.may_be_old() => {
                Response::Done
            }
            Operation::Stage(part) => {
                check_part(&part)?;
                require(self.has_room_in_vaults(storage, entry(&part).1)?, Denial::Full)?;
                vault.stage(storage, &part)?;
                // What interrupted uploads have left gives way.
                while total(&vault.staged) > VAULT_BYTES_MAX + VAULT_PARTS_MAX * ROW_BYTES
                    || vault.staged.len() > VAULT_PARTS_MAX
                {
                    let oldest = vault.staged.remove(0);
                    vault.delete_parts(storage, &[oldest])?;
                }
                Response::Done
            }
            // The answer to the first attempt was lost.
            Operation::Save { head, .. } if vault.head == Some(head.id()) => Response::Done,
            Operation::Save { replaces, head, parts } if replaces == vault.head => {
                self.save(storage, &mut vault, &head, parts)?;
                Response::Done
            }
            Operation::Rekey { replaces, token, head, parts, escrow, locks }
                if vault.head == Some(replaces) =>
            {
                require(*signer == vault.owner, Denial::Illegal)?;
                let locks = self.read_locks(storage, now, &locks)?;
                self.rekey(storage, now, vault, Replacement { token, head, parts, escrow })?;
                locks.write(storage, now)?;
                return Ok(Response::Done);
            }
            Operation::Load { .. }
            | Operation::Save { .. }
            | Operation::Rekey { .. }
            | Operation::Move(_)
            | Operation::Recover { .. } => vault.state(storage)?,
        };
        if is_new {
            // A member has one vault: who has lost her key starts again from a backup.
            self.revoke_key_of(storage, now, signer)?;
            self.remove_vault_of(storage, signer)?;
            storage.write(&owner_key(signer), &vault.id, None)?;
        }
        vault.extend(now);
        vault.write(storage)?;
        Ok(response)
    }

    fn save(
        &self,
        storage: &mut dyn Storage,
        vault: &mut Vault,
        head: &Part,
        mut parts: Vec<Id>,
    ) -> Result<(), Failure> {
        check_part(head)?;
        require(parts.len() < VAULT_PARTS_MAX, Denial::TooLarge)?;
        parts.sort_unstable();
        parts.dedup();
        parts.retain(|part| *part != head.id());
        let held = parts.iter().map(|part| vault.held(*part)).chain([Some(entry(head))]);
        let saved: Vec<_> = held.collect::<Option<_>>().ok_or(Denial::Illegal)?;
        require(total(&saved) <= VAULT_BYTES_MAX + saved.len() * ROW_BYTES, Denial::TooLarge)?;
        let growth = total(&saved).saturating_sub(total(&vault.saved) + total(&vault.staged));
        // A full hub must not keep anybody from hiding or erasing.
        let is_small = vault.head.is_some() && total(&saved) <= VAULT_SMALL_BYTES;
        require(growth == 0 || is_small || self.has_room_in_vaults(storage, growth)?, Denial::Full)?;
        vault.stage(storage, head)?;
        // A device takes a missing vault for an erased one.
        if vault.head.is_none() {
            storage.expedite();
        }
        (vault.head, vault.restored, vault.lost_tail) = (Some(head.id()), false, None);
        let mark = self.mark(kind::VAULT, &[&vault.id.0]);
        storage.remove(&mark)?;
        restoration::record_routine(storage, &mark, number_of(head.id()), VAULT_IDLE_MS)?;
        Ok(vault.keep(storage, saved)?)
    }

    /// Vaults last long, so they get a quarter of the quota.
    fn has_room_in_vaults(&self, storage: &dyn Storage, bytes: usize) -> Result<bool> {
        Ok(self.has_room(storage, bytes)?
            && storage.total(Table::VaultPart)? + bytes as u64 <= self.settings.bytes_max / 4)
    }
}
