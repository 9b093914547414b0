//! The restore rules that change a record. What an old copy does not know of must not come back or be given out twice.

use knackmesh_protocol::{
    limits::{LEASE_MAX_MS, PROFILES_LOST_MAX, SINGLE_USE_KEYS_MAX},
    message::Item,
    time::Timestamp,
};

use super::{
    BACKED_UP, CHECK_INS, ITEM, PROFILE_NUMBERS, PUBLICATION, RECORDS, RESTORED, Restore, SINGLE_USE_KEYS,
};
use crate::{KeptCopy, ProfileNumbers, Published, Restored, Store, StoreError};

/// Single-use keys that a home may have given out since the backup was made.
const KEYS_SINCE: u32 = 256;

/// A restore that is under way.
pub struct Restoration {
    pub now: Timestamp,
    /// When the backup was made.
    pub made: Timestamp,
    /// A random number that names the new status lists.
    pub series: u64,
}

impl Restoration {
    /// Applies every record's rule, in the order of the table.
    pub(crate) fn apply(&self, store: &Store) -> Result<(), StoreError> {
        RECORDS.iter().try_for_each(|record| match record.restore {
            Restore::Keep | Restore::Reconcile(_) => Ok(()),
            Restore::Delete => store.database.execute(&record.deletion(), []),
            Restore::Run(rule) => rule(store, self),
            Restore::Skip(rule) => rule(store, self.now),
        })
    }
}

/// Applies only the [`Restore::Skip`] rules.
pub(crate) fn skip_given_keys(store: &Store, now: Timestamp) -> Result<(), StoreError> {
    RECORDS.iter().try_for_each(|record| match record.restore {
        Restore::Skip(rule) => rule(store, now),
        _ => Ok(()),
    })
}

pub(super) fn unpublish(store: &Store, restore: &Restoration) -> Result<(), StoreError> {
    let published = store.published()?;
    store.note_lapse()?;
    // Whatever was published or withdrawn since was signed before now.
    let last_sequence = published.last_sequence.max(restore.now.unix_ms());
    let greatest_expiry = published.greatest_expiry.max(restore.now.plus_ms(LEASE_MAX_MS));
    store.put(PUBLICATION, &Published { publication: None, last_sequence, greatest_expiry })
}

/// A tombstone stays.
pub(super) fn drop_summary(store: &Store, _: &Restoration) -> Result<(), StoreError> {
    if matches!(store.item()?, Some(Item::Summary(_))) { store.remove(ITEM) } else { Ok(()) }
}

pub(super) fn skip_keys(store: &Store, _: Timestamp) -> Result<(), StoreError> {
    let Some(keys) = store.get(SINGLE_USE_KEYS)? else { return Ok(()) };
    store.put(SINGLE_USE_KEYS, &keys.saturating_add(KEYS_SINCE).min(SINGLE_USE_KEYS_MAX))
}

pub(super) fn skip_profiles(store: &Store, _: Timestamp) -> Result<(), StoreError> {
    let ProfileNumbers { next, lost_from } = store.get(PROFILE_NUMBERS)?.unwrap_or_default();
    let numbers =
        ProfileNumbers { next: next.saturating_add(PROFILES_LOST_MAX), lost_from: lost_from.or(Some(next)) };
    store.put(PROFILE_NUMBERS, &numbers)
}

pub(super) fn drop_check_ins(store: &Store, _: Timestamp) -> Result<(), StoreError> {
    store.remove(CHECK_INS)
}

pub(super) fn spend_copies(store: &Store, now: Timestamp) -> Result<(), StoreError> {
    for (id, mut kept) in store.credentials()? {
        if let Some(copy @ KeptCopy { used: None, .. }) = kept.copy {
            kept.copy = Some(KeptCopy { used: Some(now), ..copy });
            store.put_credential(&id, &kept)?;
        }
    }
    Ok(())
}

pub(super) fn new_status_lists(store: &Store, restore: &Restoration) -> Result<(), StoreError> {
    store.issued.begin_anew(restore.series)
}

pub(super) fn hold_codes(store: &Store, _: &Restoration) -> Result<(), StoreError> {
    store.pickups().restored()
}

pub(super) fn drop_queued_mails(store: &Store, _: &Restoration) -> Result<(), StoreError> {
    store.mails().restored()
}

pub(super) fn date_restore(store: &Store, restore: &Restoration) -> Result<(), StoreError> {
    store.put(RESTORED, &Restored { at: restore.now, made: restore.made })
}

pub(super) fn date_backup(store: &Store, restore: &Restoration) -> Result<(), StoreError> {
    store.put(BACKED_UP, &restore.made)
}
