//! The hubs that a hub follows, and what their directories say of a DID.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use serde::{Deserialize, Serialize};

use super::{
    Hub, Result,
    organisations::signed_key,
    renames,
    tables::{ALL, Table},
};
use crate::{
    hub::{
        HubAddress,
        directory::{Directory, Kind},
        federation::Manifest,
        moderation::{Alarm, Objection, Partner, PartnerTerms, Relation},
        storage::Storage,
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::{CLOCK_SKEW_MAX_MS, PARTNER_REQUEST_TTL_MS, PARTNERS_MAX},
    signed::Signed,
    text::shown,
    time::Timestamp,
};

/// What a partner's directory says of a DID.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Verdict {
    Confirmed,
    Association,
    Barred,
}

fn partner_key(hub: &PublicKey) -> Vec<u8> {
    Table::Partner.key(&[hub.as_bytes()])
}

pub(super) fn manifest_key(hub: &PublicKey) -> Vec<u8> {
    Table::Directory.key(&[hub.as_bytes(), b"manifest"])
}

/// The manifest's partners, so that walking the graph verifies no signature.
fn edges_key(hub: &PublicKey) -> Vec<u8> {
    Table::Directory.key(&[hub.as_bytes(), b"partners"])
}

/// A removed hub's row and lists, since one that has ended cannot send them again.
type Archive = (Partner, Option<Signed<Directory>>, Option<Signed<Manifest>>);

fn archive_key(hub: &PublicKey) -> Vec<u8> {
    Table::Directory.key(&[hub.as_bytes(), b"removed"])
}

/// Its row expires with the hub's directory.
fn current_key(hub: &PublicKey) -> Vec<u8> {
    Table::Partnered.key(&[hub.as_bytes()])
}

fn verdict_key(did: &Did, hub: &[u8]) -> Vec<u8> {
    Table::Verdict.key(&[&Id::of(did.as_str().as_bytes()).0, hub])
}

pub(super) fn load(storage: &dyn Storage, hub: &PublicKey) -> Result<Option<Partner>> {
    storage.read(&partner_key(hub))
}

pub(super) fn save(storage: &mut dyn Storage, partner: &Partner) -> Result<()> {
    let asked = partner.last_contact.filter(|_| partner.relation == Relation::Requested);
    let until = asked.map(|at| at.plus_ms(PARTNER_REQUEST_TTL_MS));
    partner.key().map_or(Ok(()), |hub| storage.write(&partner_key(&hub), partner, until))
}

pub(super) fn blank(address: HubAddress, name: &str, relation: Relation) -> Partner {
    Partner {
        address,
        name: shown(name),
        issued: None,
        manifest: None,
        relation,
        terms: PartnerTerms::default(),
        is_mutual: false,
        last_contact: None,
        due: None,
        alarm: Alarm::Off,
        other_version: None,
    }
}

pub(super) fn followed(storage: &dyn Storage, hub: &PublicKey) -> Result<Option<Partner>> {
    Ok(load(storage, hub)?.filter(Partner::is_followed))
}

fn verdicts(storage: &dyn Storage, did: &Did) -> Result<Vec<(Partner, Verdict)>> {
    let mut all = Vec::new();
    for (_, (hub, verdict)) in storage.rows::<(PublicKey, Verdict)>(&verdict_key(did, &[]), PARTNERS_MAX)? {
        if storage.contains(&current_key(&hub))? {
            all.extend(followed(storage, &hub)?.map(|partner| (partner, verdict)));
        }
    }
    Ok(all)
}

/// The partners that have confirmed a DID.
pub(super) fn confirming(storage: &dyn Storage, did: &Did) -> Result<Vec<Partner>> {
    let all = verdicts(storage, did)?.into_iter();
    Ok(all.filter(|(_, verdict)| *verdict != Verdict::Barred).map(|(partner, _)| partner).collect())
}

/// The partners that have barred a DID. None can bar another's association.
pub(super) fn barring(storage: &dyn Storage, did: &Did) -> Result<Vec<Partner>> {
    let mut all = verdicts(storage, did)?;
    let is_association = all.iter().any(|(_, verdict)| *verdict == Verdict::Association);
    all.retain(|(_, verdict)| *verdict == Verdict::Barred && !is_association);
    Ok(all.into_iter().map(|(partner, _)| partner).collect())
}

fn verdicts_in(directory: Option<&Signed<Directory>>) -> BTreeMap<&Did, Verdict> {
    let Some(directory) = directory.map(Signed::body) else { return BTreeMap::new() };
    let confirmed = directory.organisations.iter().filter(|one| one.confirmed).map(|one| {
        (&one.did, if one.kind == Kind::Association { Verdict::Association } else { Verdict::Confirmed })
    });
    confirmed.chain(directory.blocklist.barred.iter().map(|did| (did, Verdict::Barred))).collect()
}

/// Replaces or deletes a partner's directory, and its rows in the index by DID.
fn replace_directory(
    storage: &mut dyn Storage,
    hub: &PublicKey,
    new: Option<&Signed<Directory>>,
) -> Result<()> {
    let earlier = storage.read::<Signed<Directory>>(&signed_key(hub))?;
    renames::note(storage, hub, earlier.as_ref().map(Signed::body), new.map(Signed::body))?;
    let verdicts = verdicts_in(new);
    for did in verdicts_in(earlier.as_ref()).into_keys().filter(|did| !verdicts.contains_key(did)) {
        storage.remove(&verdict_key(did, hub.as_bytes()))?;
    }
    for (did, verdict) in verdicts {
        storage.write(&verdict_key(did, hub.as_bytes()), &(hub, verdict), None)?;
    }
    let Some(new) = new else {
        storage.remove(&current_key(hub))?;
        return storage.remove(&signed_key(hub)).map(drop);
    };
    storage.remember(&current_key(hub), new.body().expires())?;
    storage.write(&signed_key(hub), new, None)
}

fn forget(storage: &mut dyn Storage, hub: &PublicKey) -> Result<()> {
    replace_directory(storage, hub, None)?;
    [manifest_key(hub), edges_key(hub), partner_key(hub)]
        .iter()
        .try_for_each(|key| storage.remove(key).map(drop))
}

/// Whether a list replaces the one that is held. One from the future would block its successors.
pub(super) fn is_later(issued: Option<Timestamp>, held: Option<Timestamp>, now: Timestamp) -> bool {
    held < issued && issued <= Some(now.plus_ms(CLOCK_SKEW_MAX_MS))
}

/// Stores a followed hub's directory if it is later, and says so.
pub(super) fn take_directory(
    storage: &mut dyn Storage,
    now: Timestamp,
    signed: &Signed<Directory>,
) -> Result<bool> {
    let (new, issued) = (signed.body(), Some(signed.body().issued));
    let known =
        followed(storage, &new.hub)?.filter(|known| new.is_legal() && is_later(issued, known.issued, now));
    let Some(known) = known else { return Ok(false) };
    replace_directory(storage, &new.hub, Some(signed))?;
    save(storage, &Partner { name: shown(&new.name), issued, ..known }).map(|()| true)
}

/// The same for its manifest.
pub(super) fn take_manifest(
    storage: &mut dyn Storage,
    now: Timestamp,
    signed: &Signed<Manifest>,
) -> Result<bool> {
    let (new, issued) = (signed.body(), Some(signed.body().issued));
    let known =
        followed(storage, &new.hub)?.filter(|known| new.is_legal() && is_later(issued, known.manifest, now));
    let Some(known) = known else { return Ok(false) };
    // What the operator entered stays: the domain, or else the addresses.
    let address = match (known.relation, known.address.url.clone()) {
        (Relation::Direct, None) => known.address.clone(),
        (Relation::Direct, url) => HubAddress { url, ..new.address.clone() },
        _ => new.address.clone(),
    };
    storage.write(&manifest_key(&new.hub), signed, None)?;
    storage.write(&edges_key(&new.hub), &new.partners, None)?;
    let due = known.due.filter(|_| known.manifest.is_some() && address == known.address);
    save(storage, &Partner { address, manifest: issued, due, ..known }).map(|()| true)
}

impl Hub {
    /// The followed hubs, those that have asked, and the exceptions.
    #[doc(hidden)]
    pub fn known_hubs(&self, storage: &dyn Storage) -> Result<Vec<Partner>> {
        Ok(storage.rows(&Table::Partner.key(&[]), ALL)?.into_iter().map(|(_, partner)| partner).collect())
    }

    /// The hubs whose directories this one passes on. Those that it trusts most come first, and are named in its directory.
    #[doc(hidden)]
    pub fn partners(&self, storage: &dyn Storage) -> Result<Vec<Partner>> {
        let mut all = self.known_hubs(storage)?;
        all.retain(Partner::is_followed);
        all.sort_by_key(|one| (!one.terms.licences, one.relation != Relation::Direct));
        Ok(all)
    }

    /// One of those hubs.
    #[doc(hidden)]
    pub fn followed_partner(&self, storage: &dyn Storage, hub: &NodeId) -> Result<Option<Partner>> {
        hub.key().map_or(Ok(None), |key| followed(storage, &key))
    }

    /// Whether a partner has confirmed a DID, and none has barred it.
    pub(super) fn is_partnered(&self, storage: &dyn Storage, did: &Did) -> Result<bool> {
        Ok(!confirming(storage, did)?.is_empty() && barring(storage, did)?.is_empty())
    }

    /// Makes a hub a direct partner on these terms.
    #[doc(hidden)]
    pub fn choose_partner(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        address: HubAddress,
        name: &str,
        terms: PartnerTerms,
    ) -> Result<Result<(), Objection>> {
        let Some(hub) = address.node.key().filter(|hub| *hub != self.node.public() && address.is_legal())
        else {
            return Ok(Err(Objection::Illegal));
        };
        if !self.has_place_for(storage, &address)? {
            return Ok(Err(Objection::Full));
        }
        storage.remove(&archive_key(&hub))?;
        let known =
            followed(storage, &hub)?.unwrap_or_else(|| blank(address.clone(), name, Relation::Direct));
        save(storage, &Partner { address, relation: Relation::Direct, terms, due: None, ..known })?;
        self.settle_partners(storage, now).map(Ok)
    }

    /// Changes the terms of a followed hub.
    #[doc(hidden)]
    pub fn set_terms(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        hub: &PublicKey,
        mut terms: PartnerTerms,
    ) -> Result<Result<(), Objection>> {
        let Some(known) = followed(storage, hub)? else { return Ok(Err(Objection::Unknown)) };
        terms.partners &= known.relation == Relation::Direct;
        save(storage, &Partner { terms, ..known })?;
        self.settle_partners(storage, now).map(Ok)
    }

    /// Stops following a hub by any path, or declines its request. With `keeps_partners`, the hubs that were followed through it
    /// become direct partners.
    #[doc(hidden)]
    pub fn exclude_partner(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        hub: &PublicKey,
        keeps_partners: bool,
    ) -> Result<Result<(), Objection>> {
        let Some(known) = load(storage, hub)?.filter(|known| known.relation != Relation::Excluded) else {
            return Ok(Err(Objection::Unknown));
        };
        for mut one in self.partners(storage)? {
            if keeps_partners && one.relation == Relation::Through(*hub) {
                (one.relation, one.terms.partners) = (Relation::Direct, true);
                // They must not pass for addresses that the operator entered.
                one.address.addresses.retain(|_| one.address.url.is_some());
                save(storage, &one)?;
            }
        }
        let archive: Archive = (known.clone(), self.directory(storage, hub)?, self.manifest(storage, hub)?);
        storage.write(&archive_key(hub), &archive, None)?;
        forget(storage, hub)?;
        save(storage, &blank(known.address, &known.name, Relation::Excluded))?;
        self.settle_partners(storage, now).map(Ok)
    }

    /// Undoes [`Hub::exclude_partner`]. A declined hub is a request again.
    #[doc(hidden)]
    pub fn readmit_partner(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        hub: &PublicKey,
    ) -> Result<Result<(), Objection>> {
        let Some((earlier, directory, manifest)) = storage.read::<Archive>(&archive_key(hub))? else {
            return Ok(Err(Objection::Settled));
        };
        if earlier.relation == Relation::Direct && !self.has_place_for(storage, &earlier.address)? {
            return Ok(Err(Objection::Full));
        }
        storage.remove(&archive_key(hub))?;
        save(storage, &Partner { issued: None, manifest: None, due: None, ..earlier })?;
        directory.map(|signed| take_directory(storage, now, &signed)).transpose()?;
        manifest.map(|signed| take_manifest(storage, now, &signed)).transpose()?;
        self.settle_partners(storage, now).map(Ok)
    }

    fn has_place_for(&self, storage: &dyn Storage, address: &HubAddress) -> Result<bool> {
        let is_other = |one: &&Partner| one.relation == Relation::Direct && one.address.node != address.node;
        Ok(self.partners(storage)?.iter().filter(is_other).count() < PARTNERS_MAX)
    }

    /// Adds a partner or renews its directory; without a directory, removes it. Tests set up partners with it, without a greeting.
    #[doc(hidden)]
    pub fn set_partner(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        address: HubAddress,
        directory: Option<&Signed<Directory>>,
    ) -> Result<Result<(), Objection>> {
        let Some(hub) = address.node.key() else { return Ok(Err(Objection::Illegal)) };
        let Some(signed) = directory else { return self.exclude_partner(storage, now, &hub, false) };
        if signed.body().hub != hub || !signed.body().is_legal() {
            return Ok(Err(Objection::Illegal));
        }
        let terms = followed(storage, &hub)?.map_or_else(PartnerTerms::released, |known| known.terms);
        let chosen = self.choose_partner(storage, now, address, &signed.body().name, terms)?;
        if take_directory(storage, now, signed)? {
            self.settle_partners(storage, now)?;
        }
        Ok(chosen)
    }

    /// Follows exactly the hubs that the direct partners lead to, and applies their directories.
    pub(super) fn settle_partners(&self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        let known = self.known_hubs(storage)?.into_iter().filter_map(|one| Some((one.key()?, one)));
        let known = BTreeMap::from_iter(known);
        let reached = self.reached(storage, &known)?;
        for (hub, one) in &known {
            if matches!(one.relation, Relation::Through(_)) && !reached.contains_key(hub) {
                forget(storage, hub)?;
            }
        }
        for (hub, first) in reached {
            let relation = Relation::Through(first);
            match known.get(&hub).filter(|one| one.is_followed()) {
                Some(one) if one.relation == relation => {}
                Some(one) => save(storage, &Partner { relation, ..one.clone() })?,
                None => {
                    let mut new = blank(HubAddress::of(NodeId::of(&hub)), "", relation);
                    new.terms.jobs = known.get(&first).is_some_and(|first| first.terms.jobs);
                    save(storage, &new)?;
                    // Only that partner is known to have its lists.
                    if let Some(first) = known.get(&first) {
                        save(storage, &Partner { due: None, ..first.clone() })?;
                    }
                }
            }
        }
        self.publish(storage, now)?;
        self.relist(storage, now)
    }

    /// The hubs behind the direct partners, each with the partner that leads to it. The nearest are taken first.
    fn reached(
        &self,
        storage: &dyn Storage,
        known: &BTreeMap<PublicKey, Partner>,
    ) -> Result<BTreeMap<PublicKey, PublicKey>> {
        let direct = known.iter().filter(|(_, one)| one.relation == Relation::Direct);
        let room = PARTNERS_MAX.saturating_sub(direct.clone().count());
        let mut queue =
            VecDeque::from_iter(direct.filter(|(_, one)| one.terms.partners).map(|(hub, _)| (*hub, *hub)));
        let (mut reached, mut queued) = (BTreeMap::new(), BTreeSet::new());
        let is_decided = |hub: &PublicKey| {
            *hub == self.node.public()
                || known
                    .get(hub)
                    .is_some_and(|one| matches!(one.relation, Relation::Direct | Relation::Excluded))
        };
        while let Some((hub, first)) = queue.pop_front() {
            for (next, leads_on) in
                storage.read::<Vec<(PublicKey, bool)>>(&edges_key(&hub))?.unwrap_or_default()
            {
                if !is_decided(&next) && reached.len() < room {
                    reached.entry(next).or_insert(first);
                    queue.extend((leads_on && queued.insert(next)).then_some((next, first)));
                }
            }
        }
        Ok(reached)
    }

    /// Builds the index by DID from the directories that an earlier release stored.
    pub(super) fn index_partners(&self, storage: &mut dyn Storage) -> Result<()> {
        for hub in self.partners(storage)?.iter().filter_map(Partner::key) {
            let signed = self.directory(storage, &hub)?;
            replace_directory(storage, &hub, signed.as_ref())?;
        }
        Ok(())
    }
}
