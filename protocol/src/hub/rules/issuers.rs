//! The `issuers` of a hub's directory: the operator's trust list, and the organisations that are named for licences.
//!
//! Specification: `spec/hub-directory.md`, "Licences".

use super::{Result, tables::Table};
use crate::{
    credential::{TrustEntry, TrustList},
    hub::{directory::Kind, moderation::OrganisationRecord, storage::Storage},
    key::Did,
    limits::DIRECTORY_ISSUERS_BYTES_MAX,
    skill::SkillId,
    vocabulary::licence,
    wire,
};

pub(super) fn key() -> Vec<u8> {
    Table::State.key(&[b"issuers"])
}

/// The operator's trust list.
pub(super) fn own(storage: &dyn Storage) -> Result<TrustList> {
    Ok(storage.read(&key())?.unwrap_or_default())
}

/// The operator's list with the licences of these organisations; `None` if that is too long for a directory.
pub(super) fn with_licences<'r>(
    own: &TrustList,
    records: impl IntoIterator<Item = &'r OrganisationRecord>,
) -> Option<TrustList> {
    let mut list = own.clone();
    for record in records {
        let (licences, listed) = (record.licences.as_deref().unwrap_or_default(), own.get(&record.did));
        if licences.is_empty() || listed.is_some_and(|entry| entry.distrusted) {
            continue;
        }
        let mut entry = listed.cloned().unwrap_or_default();
        entry.name.get_or_insert_with(|| record.name.clone());
        if entry.skills.is_empty() && (listed.is_some() || record.kind == Kind::School) {
            entry.skills.push(TrustEntry::ordinary());
        }
        entry.skills.extend_from_slice(licences);
        entry.skills.sort();
        entry.skills.dedup();
        list.add(record.did.clone(), entry).ok()?;
    }
    (wire::encode(&list).len() <= DIRECTORY_ISSUERS_BYTES_MAX).then_some(list)
}

/// The licences that [`with_licences`] has added to `own` for an organisation.
pub(super) fn added(own: &TrustList, published: &TrustList, did: &Did) -> Vec<SkillId> {
    let is_own = |id: &SkillId| own.get(did).is_some_and(|entry| entry.skills.contains(id));
    let scope = published.get(did).into_iter().flat_map(|entry| &entry.skills);
    scope.filter(|id| licence::is_statutory(id) && !is_own(id)).cloned().collect()
}
