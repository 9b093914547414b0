//! Who may read the profiles that are for employers: organisations that hire, confirmed here or by a partner.
//!
//! Specification: `spec/hub-audience.md`.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, PoisonError},
};

use super::{
    Failure, Hub, Result, admission, bars,
    organisations::{self, removed_key},
    partners,
    renames::{self, FormerNames},
    succession,
    tables::Table,
};
use crate::{
    hub::{
        audience::{Identity, median_pay},
        directory::{Blocklist, Hires, Organisation},
        moderation::{OrganisationRecord, Partner, Status},
        request::{Denial, Response},
        storage::Storage,
        succession::Succession,
    },
    id::NodeId,
    key::{Did, PublicKey},
    limits::{OUTLOOK_JOBS_MAX, OUTLOOK_JOBS_MIN, PARTNERS_MAX},
    notice::Announced,
    skill::SkillId,
    time::Timestamp,
};

/// An organisation that may read profiles at a hub.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reader {
    pub(super) identity: Identity,
    /// Its confirmed name.
    pub(super) name: String,
    /// The node key of the partner on whose word it reads; `None` if the hub has confirmed it.
    pub(super) partner: Option<PublicKey>,
    /// The name of the hub that has confirmed it.
    pub(super) confirmed_by: String,
    /// Whether it has joined by an employer's invitation too.
    pub(super) is_invited: bool,
}

impl Reader {
    /// Its DID.
    pub fn did(&self) -> &Did {
        &self.identity.did
    }

    /// Its confirmed name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The name of the hub that has confirmed it.
    pub fn confirmed_by(&self) -> &str {
        &self.confirmed_by
    }

    /// For whom it hires.
    pub fn hires(&self) -> Hires {
        self.identity.hires
    }

    /// Whether the hub has confirmed it itself.
    pub fn is_own(&self) -> bool {
        self.partner.is_none()
    }
}

/// What a partner's lists say.
#[derive(Default)]
struct Lists {
    /// When its directory and its manifest were signed.
    issued: (Option<Timestamp>, Option<Timestamp>),
    /// Of the directory.
    expires: Option<Timestamp>,
    confirmed: BTreeMap<Did, Organisation>,
    successors: Vec<Succession>,
    former_names: FormerNames,
}

/// The partners' lists as they were last decoded, so that a read does not cost the length of a directory.
#[derive(Default)]
pub(super) struct ListCache(Mutex<BTreeMap<PublicKey, Arc<Lists>>>);

/// What the hub and its partners know of organisations.
pub(super) struct Lookup<'a> {
    hub: &'a Hub,
    storage: &'a dyn Storage,
    now: Timestamp,
    successors: Vec<Succession>,
    former_names: FormerNames,
}

/// A partner that confirms an organisation: its key and name, and its entry.
type Confirmation = (PublicKey, String, Organisation);

/// Whether 0.6.0 ran this hub for its members only.
pub(super) fn was_members_only(storage: &dyn Storage) -> Result<bool> {
    Ok(storage.read::<bool>(&Table::State.key(&[b"members only"]))? == Some(true))
}

/// Adds the DIDs that `did` has replaced, directly or not.
fn add_earlier(earlier: &mut BTreeSet<Did>, did: &Did, successors: &[Succession]) {
    let mut open = vec![did];
    while let Some(new) = open.pop() {
        for one in successors.iter().filter(|one| one.new == *new) {
            open.extend(earlier.insert(one.old.clone()).then_some(&one.old));
        }
    }
}

impl<'a> Lookup<'a> {
    pub fn new(hub: &'a Hub, storage: &'a dyn Storage, now: Timestamp) -> Result<Self> {
        let former_names = renames::load(storage, &hub.node.public())?;
        Ok(Lookup { hub, storage, now, successors: succession::all(storage)?, former_names })
    }

    fn lists(&self, key: PublicKey, partner: &Partner) -> Result<Arc<Lists>> {
        let mut cache = self.hub.lists.0.lock().unwrap_or_else(PoisonError::into_inner);
        let issued = (partner.issued, partner.manifest);
        if let Some(known) = cache.get(&key).filter(|known| known.issued == issued) {
            return Ok(known.clone());
        }
        let mut lists =
            Lists { issued, former_names: renames::load(self.storage, &key)?, ..Lists::default() };
        if let Some(signed) = self.hub.directory(self.storage, &key)? {
            let confirmed = signed.body().organisations.iter().filter(|one| one.confirmed);
            lists.confirmed = confirmed.map(|one| (one.did.clone(), one.clone())).collect();
            lists.expires = Some(signed.body().expires());
        }
        if let Some(signed) = self.hub.manifest(self.storage, &key)? {
            lists.successors.clone_from(&signed.body().successors);
        }
        // Some are former partners.
        if cache.len() > 2 * PARTNERS_MAX {
            cache.clear();
        }
        let lists = Arc::new(lists);
        cache.insert(key, lists.clone());
        Ok(lists)
    }

    /// What the hub and its partners know of a DID.
    fn find(&self, did: &Did) -> Result<(Identity, Option<OrganisationRecord>, Vec<Confirmation>)> {
        let record = organisations::load(self.storage, did)?;
        let (mut earlier, mut confirmations) = (BTreeSet::new(), Vec::new());
        let mut entries = Vec::from_iter(record.as_ref().map(organisations::entry));
        // If a name that it states itself counted, it could try out who hides from which.
        let mut names = BTreeSet::new();
        names.extend(
            entries.iter().filter(|one| one.confirmed).flat_map(|one| self.former_names.with(&one.name)),
        );
        add_earlier(&mut earlier, did, &self.successors);
        for partner in partners::confirming(self.storage, did)? {
            let Some(key) = partner.key() else { continue };
            let lists = self.lists(key, &partner)?;
            add_earlier(&mut earlier, did, &lists.successors);
            if let Some(entry) = lists.confirmed.get(did).filter(|_| Some(self.now) < lists.expires) {
                entries.push(entry.clone());
                names.extend(lists.former_names.with(&entry.name));
                // A lost key stays listed for its certificates.
                if lists.successors.iter().all(|one| one.old != *did) {
                    confirmations.push((key, partner.label(), entry.clone()));
                }
            }
        }
        let domains = entries.iter().flat_map(|one| one.domains.iter().chain(&one.domain)).cloned();
        // The hub's own confirmation overrides its partners' word.
        let is_own = record.as_ref().is_some_and(|record| record.status == Status::Confirmed);
        let deciding = if is_own { &entries[..1] } else { &entries[..] };
        let says = |hires: &Hires| deciding.iter().any(|one| one.hires == *hires);
        let identity = Identity {
            did: did.clone(),
            earlier,
            names,
            domains: Vec::from_iter(BTreeSet::from_iter(domains)),
            hires: [Hires::Agency, Hires::Itself, Hires::No].into_iter().find(says).unwrap_or(Hires::Itself),
        };
        Ok((identity, record, confirmations))
    }

    pub fn identity(&self, did: &Did) -> Result<Identity> {
        let current =
            crate::hub::succession::latest(&self.successors, did).map_or(did, |last| &last.new).clone();
        Ok(self.find(&current)?.0)
    }

    /// The hub's own decision comes first. Its invitation alone decides nothing.
    fn reader(&self, did: &Did) -> Result<Option<Reader>> {
        let storage = self.storage;
        if bars::covers(storage, did)? {
            return Ok(None);
        }
        let (identity, record, confirmations) = self.find(did)?;
        match record {
            Some(record) if record.status == Status::Confirmed => {
                let mut is_invited = false;
                for key in &record.keys {
                    is_invited |= admission::has_joined(storage, &NodeId::of(key))?;
                }
                let (hires, confirmed_by) = (record.hires(), self.hub.settings.name.clone());
                let reader = Reader { identity, name: record.name, partner: None, confirmed_by, is_invited };
                return Ok((hires != Hires::No).then_some(reader));
            }
            Some(record) if record.status == Status::Declined => return Ok(None),
            _ if !self.hub.is_partnered(storage, did)? => return Ok(None),
            _ => {}
        }
        for (partner, confirmed_by, entry) in confirmations {
            let mut is_barred = bars::covers_name(storage, &entry.name)?;
            for domain in entry.domains.iter().chain(&entry.domain) {
                is_barred |= storage.contains(&removed_key(Blocklist::domain_digest(domain)))?;
            }
            if entry.hires != Hires::No && !is_barred && self.hub.partner_reading(storage, &partner)?.reads {
                let name = crate::text::shown(&entry.name);
                return Ok(Some(Reader {
                    identity,
                    name,
                    partner: Some(partner),
                    confirmed_by,
                    is_invited: false,
                }));
            }
        }
        Ok(None)
    }

    /// Every reader. An organisation may have several DIDs.
    pub fn all_readers(&self) -> Result<Vec<Reader>> {
        let mut dids =
            BTreeSet::from_iter(self.hub.organisations(self.storage)?.into_iter().map(|one| one.did));
        for partner in self.hub.partners(self.storage)? {
            let Some(key) = partner.key() else { continue };
            dids.extend(self.lists(key, &partner)?.confirmed.keys().cloned());
        }
        dids.iter().filter_map(|did| self.reader(did).transpose()).collect()
    }
}

impl Hub {
    /// The organisation with this root key, if it may read profiles.
    pub(super) fn reader(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        root: &PublicKey,
    ) -> Result<Reader, Failure> {
        Ok(self.find_reader(storage, now, &root.did())?.ok_or(Denial::NotMember)?)
    }

    /// The organisation with this DID, if it may read profiles.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn find_reader(&self, storage: &dyn Storage, now: Timestamp, did: &Did) -> Result<Option<Reader>> {
        Lookup::new(self, storage, now)?.reader(did)
    }

    /// How many employers could read a member's profile, and what the hub's jobs in an occupation pay.
    pub(super) fn outlook(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        member: &PublicKey,
        occupation: Option<&SkillId>,
    ) -> Result<Response> {
        let (employers, own_employers) = self.count_readers(storage, now, member)?;
        let mut pays = Vec::new();
        if let Some(occupation) = occupation {
            for key in self.hosted_postings(storage, None, OUTLOOK_JOBS_MAX)? {
                if let Some(posting) = self.posting(storage, now, &key)?
                    && !posting.awaits_approval
                    && !self.is_removed(storage, posting.lease.body())?
                    && let Announced::Role(role) = posting.lease.body().content()
                    && role.must().iter().any(|need| need.any_of().contains(occupation))
                {
                    pays.extend(role.pay().cloned());
                }
            }
        }
        Ok(Response::Outlook { employers, own_employers, pay: median_pay(&pays, OUTLOOK_JOBS_MIN) })
    }
}
