//! Recording what ends at a hub, and replaying it after a restore.
//!
//! Specification: `spec/hub.md`, "Restoring".

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{
    Hub, Result, copies, deposits, listing, mail,
    mailboxes::Account,
    tables::{ALL, Table, damaged},
};
use crate::{
    hub::{
        endings::{self, Ending, EndingLog},
        storage::Storage,
    },
    limits::{ENDINGS_CHECKPOINT_MS, ENDINGS_WAITING_MAX, MAILBOX_IDLE_MS, VAULT_IDLE_MS},
    time::Timestamp,
    wire,
};

/// The kinds of endings, as purposes of their keyed hashes.
pub(super) mod kind {
    /// Of a view: 1 while it has a mailbox, 2 for that of a visitor.
    pub const MEMBER: &str = "is member";
    /// Of a view: its mailbox was closed.
    pub const CLOSED: &str = "closed";
    /// Of a view: the operator removed it.
    pub const REMOVED: &str = "removed";
    /// Of a view: 0 while the operator has it removed, and its vault kept.
    pub const SUSPENDED: &str = "suspended";
    /// Of a view: the ceiling of its withdrawal.
    pub const CEILING: &str = "ceiling";
    /// Of a view: the first sequence of its series.
    pub const SERIES: &str = "series";
    /// Of a view: she has left out readers whom she had admitted.
    pub const NARROWED: &str = "narrowed audience";
    /// Of a view and an e-mail address: 1 while it is confirmed.
    pub const ADDRESS: &str = "has address";
    /// Of an employer's node: 1 while it is admitted.
    pub const EMPLOYER: &str = "is employer";
    /// Of an invitation: it was ended or used up.
    pub const INVITATION: &str = "ended invitation";
    /// Of a hosted posting: it was withdrawn or changed.
    pub const POSTING: &str = "ended posting";
    /// Of a share: it was ended.
    pub const SHARE: &str = "ended share";
    /// Of a share: its document was replaced.
    pub const REPLACED: &str = "replaced share";
    /// Of a status list: its entries changed.
    pub const LIST: &str = "changed list";
    /// Of a vault: a number for its head, its deletion or its move.
    pub const VAULT: &str = "vault state";
    /// Of a vault: its sign-in key was replaced.
    pub const REVOKED_KEY: &str = "revoked key";
    /// Of a key: a number for the pass that its orders need.
    pub const LOCKED_KEY: &str = "locked key";
    /// The same of a folder.
    pub const LOCKED_FOLDER: &str = "locked folder";
    /// Of a sign-in key that the hub kept: half of its successor, encrypted.
    pub const NEXT_KEY: &str = "next key";
    /// Of a vault: what was kept for its recovery was deleted or replaced.
    pub const ESCROW: &str = "ended escrow";
    /// The hub has signed its directory, which the log then carries whole.
    pub const DIRECTORY: &str = "signed directory";
    /// The hub's trial has ended.
    pub const TRIAL: &str = "ended trial";
    /// What the hub's node remembers for its workspaces.
    pub const HOSTED: &str = "workspace fact";
}

/// The last value of each ending since a backup, by its mark.
pub(super) type Replay = BTreeMap<Vec<u8>, u64>;

/// Lines that the log in the second place lacks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unlogged {
    /// What to append.
    pub text: String,
    /// How many endings that has. With none it only says that the hub is running.
    pub count: usize,
    /// For [`Hub::note_logged`].
    pub next: u64,
}

/// The last restore of a hub.
#[derive(Serialize, Deserialize)]
pub(super) struct Restoration {
    /// When the backup was made.
    pub made: Timestamp,
    /// Until when a restore without the log may have undone a removal or a withdrawal.
    pub doubts_until: Timestamp,
}

fn counter_key() -> Vec<u8> {
    Table::State.key(&[b"next ending"])
}

fn restoration_key() -> Vec<u8> {
    Table::State.key(&[b"restored"])
}

fn waiting_key(number: u64) -> Vec<u8> {
    Table::Ending.key(&[&number.to_be_bytes()])
}

pub(super) fn last(storage: &dyn Storage) -> Result<Option<Restoration>> {
    storage.read(&restoration_key())
}

/// Expedites an ending, and records it if the hub keeps a log. A restore makes it a mark for `keep_ms`.
pub(super) fn record(storage: &mut dyn Storage, mark: &[u8], value: u64, keep_ms: u64) -> Result<()> {
    storage.expedite();
    record_routine(storage, mark, value, keep_ms)
}

/// The same without expediting, for a frequent change that its client repeats if the hub loses it.
pub(super) fn record_routine(storage: &mut dyn Storage, mark: &[u8], value: u64, keep_ms: u64) -> Result<()> {
    let Some(number) = storage.read::<u64>(&counter_key())? else { return Ok(()) };
    storage.write(&counter_key(), &(number + 1), None)?;
    storage.remove(&waiting_key(number.saturating_sub(ENDINGS_WAITING_MAX as u64)))?;
    storage.write(&waiting_key(number), &Ending { digest: mark[1..].to_vec(), value, keep_ms }, None)
}

impl Hub {
    /// Records a change that matters to what a backup holds.
    pub(super) fn note(&self, storage: &mut dyn Storage, kind: &str, of: &[&[u8]], value: u64) -> Result<()> {
        record(storage, &self.mark(kind, of), value, 0)
    }

    /// Records one that also matters to what its owner may bring back. It replaces what an earlier restore remembers.
    pub(super) fn note_lasting(
        &self,
        storage: &mut dyn Storage,
        kind: &str,
        of: &[u8],
        value: u64,
    ) -> Result<()> {
        let mark = self.mark(kind, &[of]);
        storage.remove(&mark)?;
        record(storage, &mark, value, VAULT_IDLE_MS)
    }

    /// What a restore remembers of such a change.
    pub(super) fn recalled(&self, storage: &dyn Storage, kind: &str, of: &[u8]) -> Result<Option<u64>> {
        storage.read(&self.mark(kind, &[of]))
    }

    /// How the names of its backups begin.
    pub fn file_prefix(&self) -> String {
        format!("hub-{}", wire::hex(&self.keyed("files", &[]).0[..4]))
    }

    /// The name of its log's file.
    pub fn log_name(&self) -> String {
        format!("{}-endings.log", self.file_prefix())
    }

    /// Records endings from now on. The numbers follow the clock, so that no earlier backup takes this for its own log.
    pub fn keep_endings(&self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        if storage.contains(&counter_key())? {
            return Ok(());
        }
        storage.write(&counter_key(), &now.unix_ms().saturating_mul(1000), None)
    }

    /// At most `limit` endings that are not in the log yet; `None` if none are recorded.
    pub fn unlogged(&self, storage: &dyn Storage, now: Timestamp, limit: usize) -> Result<Option<Unlogged>> {
        let Some(counter) = storage.read::<u64>(&counter_key())? else { return Ok(None) };
        let numbered = |(key, ending): (Vec<u8>, Ending)| {
            Ok((u64::from_be_bytes(*key.last_chunk().ok_or_else(|| damaged("a key is too short"))?), ending))
        };
        let waiting: Vec<_> =
            storage.rows(&Table::Ending.key(&[]), limit)?.into_iter().map(numbered).collect::<Result<_>>()?;
        let next = waiting.last().map_or(counter, |(number, _)| number + 1);
        let signed = self.mark(kind::DIRECTORY, &[]);
        let has_changed = waiting.iter().any(|(_, ending)| ending.digest == signed[1..]);
        let directory = if has_changed { self.directory(storage, &self.node.public())? } else { None };
        let manifest = if has_changed { self.manifest(storage, &self.node.public())? } else { None };
        let text = manifest
            .iter()
            .map(endings::manifest_line)
            .chain(directory.iter().map(endings::directory_line))
            .chain([endings::lines(&waiting, next, now)])
            .collect();
        Ok(Some(Unlogged { text, count: waiting.len(), next }))
    }

    /// Deletes the endings below `next`, which the log now has.
    pub fn note_logged(&self, storage: &mut dyn Storage, next: u64) -> Result<()> {
        let logged = storage.range(&waiting_key(0), &waiting_key(next), ALL)?;
        logged.iter().try_for_each(|(key, _)| storage.delete(key))
    }

    /// Brings a backup that was `made` earlier up to date. Says whether `log` has every ending since. Otherwise the hub
    /// [forgets](copies::forget_consents) all that may have ended.
    pub fn restore(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        made: Timestamp,
        log: Option<&EndingLog>,
    ) -> Result<bool> {
        let first = storage.read::<u64>(&counter_key())?;
        storage.remove(&counter_key())?;
        self.note_logged(storage, u64::MAX)?;
        let log = log.filter(|log| made.since_ms(log.written) <= 2 * ENDINGS_CHECKPOINT_MS);
        let endings = log.zip(first).and_then(|(log, first)| Some((log.next, log.from(first)?)));
        let mut doubts_until = last(storage)?.map_or(Timestamp::EPOCH, |earlier| earlier.doubts_until);
        let is_replayed = endings.is_some();
        if let Some((next, endings)) = endings {
            let latest: BTreeMap<_, _> = endings.map(|one| (Table::Mark.key(&[&one.digest]), one)).collect();
            self.replay(storage, now, &latest.iter().map(|(mark, one)| (mark.clone(), one.value)).collect())?;
            for (mark, one) in latest.iter().filter(|(_, one)| one.keep_ms > 0) {
                storage.write(
                    mark,
                    &one.value,
                    (one.keep_ms < u64::MAX).then(|| now.plus_ms(one.keep_ms)),
                )?;
            }
            storage.write(&counter_key(), &next, None)?;
        } else {
            copies::forget_consents(storage)?;
            doubts_until = now.plus_ms(MAILBOX_IDLE_MS);
            first.map_or(Ok(()), |_| self.keep_endings(storage, now))?;
        }
        self.forget_checks(storage)?;
        if let Some(manifest) = log.and_then(EndingLog::manifest) {
            self.recover_successions(storage, now, manifest.body())?;
        }
        if let Some(directory) = log.and_then(EndingLog::directory) {
            self.recover_directory(storage, now, &directory)?;
        }
        self.forget_replaced(storage, now)?;
        storage.write(&restoration_key(), &Restoration { made, doubts_until }, None)?;
        Ok(is_replayed)
    }

    fn replay(&self, storage: &mut dyn Storage, now: Timestamp, replay: &Replay) -> Result<()> {
        for table in [Table::Mailbox, Table::Subscriber] {
            for (_, account) in storage.rows::<Account>(&table.key(&[]), ALL)? {
                self.replay_account(storage, now, replay, account)?;
            }
        }
        self.replay_admissions(storage, replay)?;
        self.replay_folders(storage, replay)?;
        self.replay_alerts(storage, replay)?;
        self.replay_cards(storage, replay)?;
        self.replay_vaults(storage, replay)?;
        self.replay_escrows(storage, replay)?;
        self.replay_postings(storage, replay)?;
        listing::forget_open(storage)
    }

    fn replay_account(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        replay: &Replay,
        mut account: Account,
    ) -> Result<()> {
        let view = account.view;
        let value = |kind| replay.get(&self.mark(kind, &[view.as_bytes()])).copied();
        if value(kind::REMOVED).is_some() {
            return self.remove(storage, now, &view).map(drop);
        }
        if value(kind::CLOSED).is_some() && !account.is_subscriber {
            return self.close(storage, &view).map(drop);
        }
        value(kind::CEILING).map_or(Ok(()), |ceiling| self.withdrawn(storage, now, &view, ceiling))?;
        // The backup would show her to somebody whom she has hidden from since.
        let is_exposed = value(kind::NARROWED).is_some() && deposits::load(storage, &view)?.is_some();
        if is_exposed {
            deposits::end(storage, &view)?;
        }
        let Some(recipient) = account.recipient.clone() else { return Ok(()) };
        if replay.get(&self.mark(kind::ADDRESS, &[view.as_bytes(), recipient.address.as_bytes()])) == Some(&0)
        {
            self.forget_address(storage, &mut account)?;
            return account.save(storage);
        }
        // She has published since, and nothing of hers is left.
        if (is_exposed || value(kind::SERIES) > Some(deposits::ceiling(storage, &view)?))
            && deposits::load(storage, &view)?.is_none()
        {
            mail::tell_of_restore(storage, &account)?;
        }
        Ok(())
    }
}

/// What a hub remembers for the workspaces that it hosts.
impl Hub {
    /// Keeps a value for `keep_ms`, and enters it in the log of endings, so that a restored hub has it too.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn remember(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        subject: &[u8],
        value: u64,
        keep_ms: u64,
    ) -> Result<()> {
        let mark = self.mark(kind::HOSTED, &[subject]);
        storage.write(&mark, &value, (keep_ms < u64::MAX).then(|| now.plus_ms(keep_ms)))?;
        record(storage, &mark, value, keep_ms)
    }

    /// A value of [`Hub::remember`].
    ///
    /// # Errors
    /// When the storage fails.
    pub fn remembered(&self, storage: &dyn Storage, subject: &[u8]) -> Result<Option<u64>> {
        self.recalled(storage, kind::HOSTED, subject)
    }

    /// Whether no recent restore lacked its log.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn knows_all_endings(&self, storage: &dyn Storage, now: Timestamp) -> Result<bool> {
        Ok(last(storage)?.is_none_or(|last| last.doubts_until <= now))
    }
}
