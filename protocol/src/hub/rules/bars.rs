//! How far a bar reaches: over the DIDs, the name and the domains of one organisation, and from partners to this hub.
//!
//! Specification: `spec/hub-directory.md`, "Bars".

use std::collections::BTreeSet;

use super::{
    Hub, Result, issuers,
    organisations::{self, load, removed_key, save},
    partners, succession,
    tables::Table,
};
use crate::{
    hub::{
        directory::{Blocklist, Kind},
        moderation::{OrganisationRecord, Status},
        storage::Storage,
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    notice::Notice,
    time::Timestamp,
};

/// Whether a DID is barred here. The hub's own confirmation and trust list override a partner's bar.
pub(super) fn covers(storage: &dyn Storage, did: &Did) -> Result<bool> {
    match load(storage, did)? {
        Some(record) if record.is_stopped() => Ok(true),
        Some(record) if record.status == Status::Confirmed => Ok(false),
        _ => Ok(succession::is_replaced(storage, did)?
            || (!partners::barring(storage, did)?.is_empty()
                && issuers::own(storage)?.get(did).is_none_or(|entry| entry.distrusted))),
    }
}

/// Whether a posting has a barred DID, name or domain. An organisation that the hub has confirmed is judged by its DID alone.
pub(super) fn covers_posting(storage: &dyn Storage, notice: &Notice) -> Result<bool> {
    for digest in Blocklist::stated_digests(notice) {
        if storage.contains(&removed_key(digest))? {
            let status = organisations::status_of(storage, notice.by())?;
            return Ok(!notice.is_vouched() || status != Some(Status::Confirmed));
        }
    }
    covers(storage, notice.by())
}

pub(super) fn covers_name(storage: &dyn Storage, name: &str) -> Result<bool> {
    storage.contains(&removed_key(Blocklist::name_digest(name)))
}

/// The digests of the barred names and domains, without those that a confirmed organisation has too.
fn reach(all: &[OrganisationRecord]) -> BTreeSet<Id> {
    let digests = |one: &OrganisationRecord, has_name: bool| {
        let name = has_name.then(|| Blocklist::name_digest(&one.name));
        Vec::from_iter(one.domains().map(|domain| Blocklist::domain_digest(domain)).chain(name))
    };
    let with = |status: Status| all.iter().filter(move |one| one.status == status);
    let mut barred = BTreeSet::from_iter(with(Status::Barred).flat_map(|one| digests(one, one.bars_name())));
    for digest in with(Status::Confirmed).flat_map(|one| digests(one, true)) {
        barred.remove(&digest);
    }
    barred
}

/// Brings the barred names and domains in the blocklist in line with `all`, the hub's organisations.
pub(super) fn note_reach(
    storage: &mut dyn Storage,
    now: Timestamp,
    all: &[OrganisationRecord],
) -> Result<()> {
    let (key, present) = (Table::State.key(&[b"reach of bars"]), reach(all));
    let earlier: BTreeSet<Id> = storage.read(&key)?.unwrap_or_default();
    for digest in earlier.difference(&present) {
        storage.remove(&removed_key(*digest))?;
    }
    for digest in present.difference(&earlier) {
        storage.write(&removed_key(*digest), &(now, digest), None)?;
    }
    if earlier == present { Ok(()) } else { storage.write(&key, &present, None) }
}

fn share_domain(one: &OrganisationRecord, other: &OrganisationRecord) -> bool {
    one.domains().any(|domain| other.domains().any(|proven| proven == domain))
}

pub(super) fn is_barred_domain(all: &[OrganisationRecord], domain: &str) -> bool {
    all.iter().any(|one| one.status == Status::Barred && one.domains().any(|proven| proven == domain))
}

impl Hub {
    /// A record, then all that once-proven domains join to it. The association is never one of them.
    pub(super) fn whole_organisation(
        &self,
        storage: &dyn Storage,
        first: OrganisationRecord,
    ) -> Result<Vec<OrganisationRecord>> {
        let mut others = self.organisations(storage)?;
        others.retain(|other| other.did != first.did && other.kind != Kind::Association);
        let (mut joined, mut next) = (vec![first], 0);
        while let Some(one) = joined.get(next).cloned() {
            joined.extend(others.extract_if(.., |other| share_domain(&one, other)));
            next += 1;
        }
        Ok(joined)
    }

    /// Gives held organisations their status back once neither their name nor one of their domains is barred.
    pub(super) fn release_held(&self, storage: &mut dyn Storage) -> Result<()> {
        let all = self.organisations(storage)?;
        let barred = reach(&all);
        for one in all.iter().filter(|one| one.is_held()) {
            if !barred.contains(&Blocklist::name_digest(&one.name))
                && !one.domains().any(|domain| is_barred_domain(&all, domain))
            {
                let has_place = self.has_place_in_directory(storage)?;
                let status = one.held.filter(|_| has_place).unwrap_or(Status::Waiting);
                save(storage, &OrganisationRecord { status, held: None, ..one.clone() })?;
            }
        }
        Ok(())
    }

    /// Its row has the DID that introduced a conversation, so that a later bar reaches it.
    pub(super) fn introducer_key(&self, conversation: &PublicKey) -> Vec<u8> {
        self.mark("introducer", &[conversation.as_bytes()])
    }

    pub(super) fn is_from_barred(
        &self,
        storage: &dyn Storage,
        conversation: &PublicKey,
        from: &NodeId,
    ) -> Result<bool> {
        let did = match organisations::of_node(storage, from)? {
            Some(record) => Some(record.did),
            None => storage.read::<Did>(&self.introducer_key(conversation))?,
        };
        did.map_or(Ok(false), |did| covers(storage, &did))
    }

    pub(super) fn takedown_key(&self, notice: &Notice) -> Vec<u8> {
        self.mark("partner's takedown", &[notice.view().as_bytes()])
    }

    /// Notes whether a partner that confirms its organisation has taken a hosted posting down. The node drops all others.
    pub(super) fn note_takedown(
        &self,
        storage: &mut dyn Storage,
        notice: &Notice,
        until: Timestamp,
    ) -> Result<()> {
        for hub in partners::confirming(storage, notice.by())?.iter().filter_map(|partner| partner.key()) {
            if let Some(signed) = self.directory(storage, &hub)?
                && Blocklist::digests(notice).iter().any(|id| signed.body().blocklist.removed.contains(id))
            {
                return storage.remember(&self.takedown_key(notice), until);
            }
        }
        storage.remove(&self.takedown_key(notice)).map(drop)
    }
}
