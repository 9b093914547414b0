//! Whose word counts when hubs disagree: the one rule for names, issuers, senders and postings.
//!
//! For one DID: the own hub's bar, its confirmation, a partner's bar, a partner's confirmation, an invitation. The reader's own
//! trust entry comes before all of them, and is applied by [`Vouching`](super::Vouching).

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, PoisonError, Weak},
};

use knackmesh_protocol::{
    credential::{TrustEntry, TrustList, followed::FollowedList},
    hub::{
        directory::{Blocklist, Directory, Kind, Organisation},
        following::{Excerpt, Takedowns},
        succession::{self, Succession},
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::{DIRECTORY_PARTNERS_MAX, ENDED_DIRECTORY_TTL_MS, FEDERATION_ISSUERS_MAX, TRUST_SCOPE_MAX},
    text::shown,
    vocabulary::licence,
};
use serde::{Deserialize, Serialize};

use super::{Party, PartyStanding, skeleton};

/// What a hub is to the reader, the most trusted first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Role {
    Own,
    /// A partner whose issuers count for statutory licences too.
    LicensingPartner,
    Partner,
    /// A partner whose directory has expired. Its employers and its say on licences do not count.
    Ended,
    /// No partner; with its domain.
    Outside(String),
}

/// One hub's lists.
pub struct Source {
    pub role: Role,
    /// The reader's hub that has passed them on; `None` if the reader is that hub.
    pub via: Option<NodeId>,
    pub lists: Excerpt,
}

impl Source {
    fn directory(&self) -> &Directory {
        &self.lists.directory
    }

    fn name(&self) -> Option<String> {
        Some(shown(&self.directory().name)).filter(|name| !name.is_empty())
    }

    fn organisations(&self, confirmed: bool) -> impl Iterator<Item = &Organisation> {
        self.directory().organisations.iter().filter(move |one| {
            one.confirmed == confirmed && (self.role != Role::Ended || one.kind != Kind::Employer)
        })
    }
}

/// All hubs' lists as one. Only what a front end needs is serialised.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Merged {
    /// By DID, each with its name's skeleton.
    pub(super) known: BTreeMap<String, (Party, String)>,
    /// By DID, the entries that decide about statutory licences.
    pub(super) licensers: Vec<(String, TrustEntry)>,
    /// The reader's hubs and their partners.
    pub(super) hubs: Vec<NodeId>,
    /// By DID, the domain of a hub outside the federation that has confirmed it, and the skeleton of its name there.
    pub(super) outside: BTreeMap<String, (String, String)>,
    /// The entries whose licences are not accepted, each with its partner's name.
    #[serde(skip)]
    pub(super) withheld: BTreeMap<Did, (Option<String>, TrustEntry)>,
    /// The name of the first own hub that has confirmed an employer.
    #[serde(skip)]
    pub(super) selecting: Option<String>,
    /// The trust lists to follow, each with the hub that brought it. No two name the same issuer.
    #[serde(skip)]
    pub issuers: Vec<(NodeId, FollowedList)>,
    /// The directories' entries, of each DID the one that counts.
    #[serde(skip)]
    pub organisations: BTreeMap<Did, Organisation>,
    #[serde(skip)]
    pub blocklist: Blocklist,
    #[serde(skip)]
    pub takedowns: Arc<Takedowns>,
    #[serde(skip)]
    pub successions: Vec<Succession>,
    #[serde(skip)]
    pub associations: Vec<Did>,
    /// The hash of all that it was made from.
    #[serde(skip)]
    pub stamp: Option<Id>,
}

/// Those that a home of this process holds, by their stamps. All workspaces of a hub share one.
static SHARED: Mutex<BTreeMap<Id, Weak<Merged>>> = Mutex::new(BTreeMap::new());

/// Who has confirmed whom.
struct Confirmations<'s> {
    own: &'s [&'s Source],
    by_did: BTreeMap<&'s Did, Vec<(&'s Source, Kind)>>,
}

impl Confirmations<'_> {
    fn by_others(&self, did: &Did, hub: PublicKey, counts: impl Fn(&Source, Kind) -> bool) -> bool {
        let mut all = self.by_did.get(did).into_iter().flatten();
        all.any(|(source, kind)| source.directory().hub != hub && counts(source, *kind))
    }

    /// Whether a hub's bar or distrust of a DID counts.
    fn may_object(&self, source: &Source, did: &Did) -> bool {
        let recognises =
            |own: &&Source| own.directory().issuers.get(did).is_some_and(|entry| !entry.distrusted);
        let protects = |other: &Source, kind: Kind| other.role == Role::Own || kind == Kind::Association;
        source.role == Role::Own
            || !(self.own.iter().any(recognises) || self.by_others(did, source.directory().hub, protects))
    }
}

impl Merged {
    /// The same, or else a new one. Homes that want it meanwhile wait, instead of repeating the work.
    pub(crate) fn shared_or<E>(
        stamp: Id,
        merge: impl FnOnce() -> Result<Merged, E>,
    ) -> Result<Arc<Merged>, E> {
        let mut all = SHARED.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(merged) = all.get(&stamp).and_then(Weak::upgrade) {
            return Ok(merged);
        }
        let merged = Arc::new(Merged { stamp: Some(stamp), ..merge()? });
        all.retain(|_, one| one.strong_count() > 0);
        all.insert(stamp, Arc::downgrade(&merged));
        Ok(merged)
    }

    /// `hubs` are the own ones and their partners, including those of which a phone holds nothing.
    pub fn new(sources: &[Source], hubs: Vec<NodeId>) -> Merged {
        let mut merged = Merged { hubs, ..Merged::default() };
        let (mut own, mut partners) = (Vec::new(), Vec::new());
        for source in sources {
            match &source.role {
                Role::Own => own.push(source),
                Role::LicensingPartner | Role::Partner | Role::Ended => partners.push(source),
                Role::Outside(domain) => source.organisations(true).for_each(|one| {
                    merged.outside.entry(one.did.to_string()).or_insert((shown(domain), skeleton(&one.name)));
                }),
            }
        }
        let followed = [own.as_slice(), partners.as_slice()].concat();
        let mut confirmations = Confirmations { own: &own, by_did: BTreeMap::new() };
        for source in &followed {
            for one in source.organisations(true) {
                confirmations.by_did.entry(&one.did).or_default().push((*source, one.kind));
                merged.associations.extend((one.kind == Kind::Association).then(|| one.did.clone()));
            }
        }
        for rank in [&own, &partners] {
            rank.iter().for_each(|source| merged.add_bars(source, &confirmations));
            rank.iter().for_each(|source| merged.add_names(source, PartyStanding::Confirmed));
        }
        for source in &own {
            merged.add_names(source, PartyStanding::Invited);
            merged.blocklist.removed.extend(&source.directory().blocklist.removed);
        }
        let mut takedowns = Takedowns::default();
        partners.iter().for_each(|source| takedowns.add(source.directory()));
        merged.takedowns = Arc::new(takedowns);
        merged.selecting =
            own.iter().find(|one| one.directory().has_employers()).map(|one| one.name().unwrap_or_default());
        merged.add_successions(&followed, &confirmations);
        merged.add_issuers(&followed, &confirmations);
        merged
    }

    fn add_bars(&mut self, source: &Source, confirmations: &Confirmations<'_>) {
        let party =
            Party { standing: PartyStanding::Barred, by: source.name(), is_apart: true, ..Party::default() };
        for did in &source.directory().blocklist.barred {
            if confirmations.may_object(source, did) && self.blocklist.barred.insert(did.clone()) {
                self.known.insert(did.to_string(), (party.clone(), String::new()));
            }
        }
    }

    fn add_names(&mut self, source: &Source, standing: PartyStanding) {
        let by = source.name();
        for one in source.organisations(standing == PartyStanding::Confirmed) {
            let (name, domain) = (Some(shown(&one.name)), one.domain.as_deref().map(shown));
            let party = Party { name, standing, by: by.clone(), domain, ..Party::default() };
            self.known.entry(one.did.to_string()).or_insert((party, skeleton(&one.name)));
            self.organisations.entry(one.did.clone()).or_insert_with(|| one.clone());
        }
    }

    /// A partner cannot name the successor of a DID that another hub confirms. Holders choose among rival claims.
    fn add_successions(&mut self, followed: &[&Source], confirmations: &Confirmations<'_>) {
        let mut replaced = BTreeSet::new();
        for source in followed {
            for one in &source.lists.successors {
                let is_foreign = confirmations.by_others(&one.old, source.directory().hub, |_, _| true)
                    || confirmations
                        .own
                        .iter()
                        .any(|own| own.directory().blocklist.barred.contains(&one.old));
                if source.role == Role::Own || !is_foreign {
                    replaced.insert(&one.old);
                    self.successions.push(one.clone());
                }
            }
        }
        for old in replaced.into_iter().filter(|old| self.blocklist.barred.contains(*old)) {
            let latest = succession::latest(&self.successions, old);
            let Some(latest) = latest.filter(|one| !self.blocklist.barred.contains(&one.new)) else {
                continue;
            };
            let name = self.known.get(latest.new.as_str()).and_then(|(party, _)| party.name.clone());
            if let Some((party, _)) = self.known.get_mut(old.as_str()) {
                (party.is_replaced, party.name) = (true, name);
            }
        }
    }

    fn add_issuers(&mut self, followed: &[&Source], confirmations: &Confirmations<'_>) {
        let mut said = Vec::new();
        for (index, source) in followed.iter().enumerate() {
            let entries = BTreeMap::<Did, TrustEntry>::from(source.directory().recognised());
            for (position, (did, entry)) in entries.into_iter().enumerate() {
                let counts = match entry.distrusted {
                    true => confirmations.may_object(source, &did),
                    false => !self.blocklist.barred.contains(&did),
                };
                if counts && let Some(entry) = self.accepted(source, &did, entry) {
                    said.push((if source.role == Role::Own { 0 } else { position + 1 }, index, did, entry));
                }
            }
        }
        // Partners take turns, so that a long list crowds out no other.
        said.sort_by_key(|(turn, ..)| *turn);
        let mut entries = BTreeMap::<Did, (usize, TrustEntry)>::new();
        for (_, index, did, entry) in said {
            if let Some((_, known)) = entries.get_mut(&did) {
                join(known, entry);
            } else if entries.len() < FEDERATION_ISSUERS_MAX {
                entries.insert(did, (index, entry));
            }
        }
        let (mut lists, ordinary) = (vec![TrustList::default(); followed.len()], [TrustEntry::ordinary()]);
        for (did, (index, entry)) in entries {
            self.licensers.extend((entry.skills != ordinary).then(|| (did.to_string(), entry.clone())));
            // A home follows few lists, so further partners share that of the hub that brought them.
            let keeper = match index < confirmations.own.len() + DIRECTORY_PARTNERS_MAX {
                true => index,
                false => followed.iter().position(|one| one.via == followed[index].via).unwrap_or(index),
            };
            let _ = lists[keeper].add(did, entry);
        }
        for (source, list) in followed.iter().zip(lists).filter(|(_, list)| list.iter().next().is_some()) {
            let directory = source.directory();
            let list = FollowedList {
                keeper: directory.hub.did(),
                name: source.name(),
                signed: Some(directory.issued),
                until: Some(match source.role {
                    Role::Partner | Role::Ended => directory.issued.plus_ms(ENDED_DIRECTORY_TTL_MS),
                    _ => directory.expires(),
                }),
                taken: directory.issued,
                list,
            };
            self.issuers.extend(source.via.clone().map(|hub| (hub, list)));
        }
    }

    /// An entry without the statutory licences on which its hub has no say; `None` if nothing is left.
    fn accepted(&mut self, source: &Source, did: &Did, entry: TrustEntry) -> Option<TrustEntry> {
        if !matches!(source.role, Role::Partner | Role::Ended) || entry.distrusted {
            return Some(entry);
        }
        let skills: Vec<_> = match entry.skills.is_empty() || entry.is_ordinary() {
            true => vec![TrustEntry::ordinary()],
            false => entry.skills.iter().filter(|skill| !licence::is_statutory(skill)).cloned().collect(),
        };
        if skills != entry.skills && source.role == Role::Partner {
            self.withheld.insert(did.clone(), (source.name(), entry.clone()));
        }
        (!skills.is_empty()).then_some(TrustEntry { skills, ..entry })
    }
}

/// Distrust outweighs recognition, and scopes add up. An empty scope is everything.
fn join(known: &mut TrustEntry, mut other: TrustEntry) {
    known.distrusted |= other.distrusted;
    if known.distrusted || known.skills.is_empty() || other.skills.is_empty() {
        known.skills.clear();
    } else {
        other.skills.retain(|skill| !known.skills.contains(skill));
        known.skills.extend(other.skills);
        known.skills.truncate(TRUST_SCOPE_MAX);
    }
    known.name = known.name.take().or(other.name);
}

pub(super) fn serialize<S: serde::Serializer>(
    merged: &Arc<Merged>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    Merged::serialize(merged, serializer)
}

pub(super) fn deserialize<'de, D: serde::Deserializer<'de>>(
    deserializer: D,
) -> Result<Arc<Merged>, D::Error> {
    Merged::deserialize(deserializer).map(Arc::new)
}
