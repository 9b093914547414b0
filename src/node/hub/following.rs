//! The lists of other hubs as a home stores them: one row for each hub, whole or, on a phone, as an excerpt.

use std::{collections::BTreeSet, sync::Arc};

use knackmesh_protocol::{
    hub::{
        HubAddress,
        directory::Directory,
        federation::Update,
        following::{self, Excerpt, Federation, ListedHub},
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::{CLOCK_SKEW_MAX_MS, DIRECTORY_PARTNERS_MAX, DIRECTORY_TTL_MS, ENDED_DIRECTORY_TTL_MS},
    signed::Signed,
    text::shown,
    time::Timestamp,
    wire,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::{
            directory::{Choice, Missing, TakeExcerpts},
            membership::label_of,
            search::PartnerHub,
        },
        party::precedence::{Merged, Role, Source},
    },
    clock::now,
    open_home::OpenHome,
    store::records::{self, Prefix},
    system::is_browser,
};

const FOLLOWING: Prefix<Following> = records::FOLLOWING.of();
const LISTS: Prefix<Excerpt> = records::FOLLOWED_LISTS.of();

/// What a home has through one of its hubs.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Following {
    /// When the hub signed `hubs`; `None` while they are those that its directory names.
    listed: Option<Timestamp>,
    hubs: Vec<ListedHub>,
    held: Vec<Held>,
    office: Option<PublicKey>,
    /// The digest of the hubs of which the excerpts were made, and the prefixes that they cover.
    excerpted: Option<Id>,
    prefixes: BTreeSet<u16>,
}

/// What is known of a row without reading it.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct Held {
    key: PublicKey,
    issued: Timestamp,
    manifest: Option<Timestamp>,
    is_whole: bool,
    confirmed: usize,
    hash: Id,
    /// `None` in rows of earlier releases.
    #[serde(default)]
    name: Option<String>,
}

impl Following {
    fn held(&self, key: PublicKey) -> Option<&Held> {
        self.held.iter().find(|one| one.key == key)
    }

    /// The hubs that this device reads whole, and those of which it reads excerpts.
    fn split(&self) -> (&[ListedHub], &[ListedHub]) {
        if is_browser() { following::split(&self.hubs) } else { self.hubs.split_at(self.hubs.len()) }
    }

    fn missing(&self) -> Missing {
        let mut missing =
            Missing { known: self.listed.map(|_| following::digest(&self.hubs)), ..Missing::default() };
        for one in self.split().0 {
            let held = self.held(one.key).filter(|held| held.is_whole);
            missing
                .directories
                .extend(held.is_none_or(|held| held.issued < one.directory).then_some(one.key));
            missing.manifests.extend((held.and_then(|held| held.manifest) < one.manifest).then_some(one.key));
        }
        missing
    }
}

/// The lists that count now, before any is read.
#[derive(Default, Serialize)]
pub(super) struct Plan {
    sources: Vec<Planned>,
    hubs: BTreeSet<PublicKey>,
}

#[derive(Serialize)]
struct Planned {
    key: PublicKey,
    role: Role,
    via: Option<NodeId>,
    issued: Timestamp,
    hash: Id,
}

impl Plan {
    /// `None` for a home that follows nothing.
    pub(super) fn stamp(&self) -> Option<Id> {
        (!self.sources.is_empty()).then(|| Id::of(&wire::encode(self)))
    }

    /// A hub that is reached in two ways has the better role, and the later lists.
    fn add(&mut self, new: Planned) {
        let Some(known) = self.sources.iter_mut().find(|known| known.key == new.key) else {
            return self.sources.push(new);
        };
        let role = known.role.clone().min(new.role.clone());
        if new.role == Role::Own || (known.role != Role::Own && known.issued < new.issued) {
            *known = new;
        }
        known.role = role;
    }
}

fn row(hub: &str, key: PublicKey) -> String {
    format!("{hub}/{key}")
}

fn is_current(issued: Timestamp) -> bool {
    now() < issued.plus_ms(DIRECTORY_TTL_MS)
}

/// The role that is left to a hub whose directory has this date.
fn aged(role: Role, issued: Timestamp) -> Option<Role> {
    match role {
        _ if is_current(issued) => Some(role),
        Role::LicensingPartner | Role::Partner if now() < issued.plus_ms(ENDED_DIRECTORY_TTL_MS) => {
            Some(Role::Ended)
        }
        _ => None,
    }
}

fn is_plausible(issued: Timestamp) -> bool {
    issued <= now().plus_ms(CLOCK_SKEW_MAX_MS)
}

fn partner(licences: bool) -> Role {
    if licences { Role::LicensingPartner } else { Role::Partner }
}

#[knackmesh_macros::operations]
impl OpenHome {
    fn following(&self, hub: &NodeId) -> Result<Following, Error> {
        Ok(self.store.get(&FOLLOWING.at(hub))?.unwrap_or_default())
    }

    fn stored_lists(&self, hub: &NodeId, key: PublicKey) -> Result<Option<Excerpt>, Error> {
        Ok(self.store.get(&LISTS.at(row(&hub.to_string(), key)))?)
    }

    fn store_lists(
        &self,
        (hub, state): (&NodeId, &mut Following),
        lists: &Excerpt,
        manifest: Option<Timestamp>,
        is_whole: bool,
    ) -> Result<(), Error> {
        let (key, issued) = (lists.directory.hub, lists.directory.issued);
        let confirmed = lists.directory.organisations.iter().filter(|one| one.confirmed).count();
        state.held.retain(|one| one.key != key);
        state.held.push(Held {
            key,
            issued,
            manifest,
            is_whole,
            confirmed,
            name: Some(lists.directory.name.clone()),
            hash: Id::of(&wire::encode(lists)),
        });
        Ok(self.store.put(&LISTS.at(row(&hub.to_string(), key)), lists)?)
    }

    /// Makes a change, and deletes the rows of hubs that are not listed afterwards.
    fn change_following(
        &self,
        hub: &NodeId,
        change: impl FnOnce(&mut Following) -> Result<(), Error>,
    ) -> Result<Following, Error> {
        let before = self.following(hub)?;
        let mut state = before.clone();
        change(&mut state)?;
        if state == before {
            return Ok(state);
        }
        state.held.retain(|held| state.hubs.iter().any(|one| one.key == held.key));
        for gone in before.held.iter().filter(|one| state.held(one.key).is_none()) {
            self.store.remove(&LISTS.at(row(&hub.to_string(), gone.key)))?;
        }
        self.store.put(&FOLLOWING.at(hub), &state)?;
        let held =
            || state.hubs.iter().filter(|one| one.outside.is_none()).filter_map(|one| state.held(one.key));
        self.update_association(hub, |known| {
            known.directories =
                held().take(1 + DIRECTORY_PARTNERS_MAX).map(|one| (one.key, one.issued)).collect();
            (known.confirmed, known.office) = (held().map(|one| one.confirmed).sum(), state.office);
        })?;
        Ok(state)
    }

    /// Takes verified directories. One counts only if the hub signed it, or lists its signer.
    pub(super) fn store_directories(
        &self,
        hub: &NodeId,
        mut directories: Vec<Directory>,
    ) -> Result<(), Error> {
        directories.sort_by_key(|directory| Some(directory.hub) != hub.key());
        let change = |state: &mut Following| {
            directories.into_iter().try_for_each(|directory| self.store_directory(hub, state, directory))
        };
        self.change_following(hub, change).map(drop)
    }

    fn store_directory(&self, hub: &NodeId, state: &mut Following, new: Directory) -> Result<(), Error> {
        let held = state.held(new.hub).filter(|held| held.is_whole).cloned();
        if held.as_ref().is_some_and(|held| new.issued <= held.issued)
            || !new.is_legal()
            || !is_plausible(new.issued)
        {
            return Ok(());
        }
        if Some(new.hub) == hub.key() {
            state.office = new.office;
            if state.listed.is_none() {
                let named = [new.hub].into_iter().chain(new.partners.iter().copied());
                state.hubs = named.map(|key| ListedHub::new(key, Timestamp::EPOCH)).collect();
            }
        }
        if state.hubs.iter().all(|one| one.key != new.hub) {
            return Ok(());
        }
        let manifest = held.and_then(|held| held.manifest);
        let earlier = if manifest.is_some() { self.stored_lists(hub, new.hub)? } else { None };
        let lists = Excerpt::new(new, earlier.map(|one| one.successors).unwrap_or_default());
        self.store_lists((hub, state), &lists, manifest, true)
    }

    /// Stores a signed `Federation` and an `Update`, which the next `TakeDirectories` applies.
    #[operation(name = TakeLists, role = Anyone)]
    pub(crate) fn take_followed_lists(
        &self,
        hub: NodeId,
        federation: Option<Cbor<Signed<Federation>>>,
        update: Option<Cbor<Update>>,
    ) -> Result<Missing, Error> {
        let federation = federation.map(|Cbor(federation)| federation);
        let update = update.map(|Cbor(update)| update).unwrap_or_default();
        let state = self.change_following(&hub, |state| {
            if let Some(new) = federation.as_ref().map(Signed::body)
                && Some(new.hub) == hub.key()
                && new.is_legal()
                && is_plausible(new.issued)
                && state.listed <= Some(new.issued)
            {
                (state.listed, state.hubs) = (Some(new.issued), new.hubs.clone());
            }
            for signed in &update.directories {
                self.store_directory(&hub, state, signed.body().clone())?;
            }
            for new in update.manifests.iter().map(Signed::body) {
                if state.held(new.hub).is_some_and(|held| held.is_whole && held.manifest < Some(new.issued))
                    && new.is_legal()
                    && is_plausible(new.issued)
                    && let Some(mut lists) = self.stored_lists(&hub, new.hub)?
                {
                    lists.successors.clone_from(&new.successors);
                    self.store_lists((&hub, &mut *state), &lists, Some(new.issued), true)?;
                }
            }
            Ok(())
        })?;
        Ok(state.missing())
    }

    /// For each hub, the prefixes that its excerpts do not cover: of `shown`, and of everybody with whom the owner deals.
    pub(crate) fn missing_excerpts(&self, shown: &[Did]) -> Result<Vec<(NodeId, Vec<u16>)>, Error> {
        let mut all = self.followed_hubs()?;
        all.retain(|(_, state)| !state.split().1.is_empty());
        if all.is_empty() {
            return Ok(Vec::new());
        }
        let mut dids = shown.to_vec();
        dids.extend(self.store.inquiries.all(false)?.iter().map(|(_, thread)| thread.other().did()));
        dids.extend(self.applications(false)?.into_iter().map(|one| one.by));
        dids.extend(self.enrolments()?.into_iter().map(|one| one.school));
        dids.extend(self.trust.own_entries().map(|(did, _)| did.clone()));
        // These include the issuers of the wallet.
        let named = self.store.inquiries.stated_names()?;
        let wanted: BTreeSet<u16> = dids
            .iter()
            .map(Did::as_str)
            .chain(named.keys().map(String::as_str))
            .map(following::prefix)
            .collect();
        let missing = |(hub, state): (NodeId, Following)| {
            let is_fresh = state.excerpted == Some(following::digest(state.split().1));
            let missing = Vec::from_iter(
                wanted.iter().copied().filter(|one| !is_fresh || !state.prefixes.contains(one)),
            );
            (!missing.is_empty()).then_some((hub, missing))
        };
        Ok(all.into_iter().filter_map(missing).collect())
    }

    /// Outdated excerpts stay until this replaces them, so that a phone without a connection still knows a bar.
    pub(crate) fn take_excerpts(&self, taken: TakeExcerpts) -> Result<bool, Error> {
        let TakeExcerpts { hub, prefixes, excerpts } = taken;
        self.change_following(&hub, |state| {
            let further = state.split().1.to_vec();
            let is_further = |key: PublicKey| further.iter().any(|one| one.key == key);
            let digest = following::digest(&further);
            if state.excerpted.replace(digest) != Some(digest) {
                state.prefixes.clear();
                state.held.retain(|one| !is_further(one.key));
            }
            state.prefixes.extend(prefixes);
            for Cbor(mut new) in excerpts.iter().cloned() {
                let key = new.directory.hub;
                if is_further(key) && new.directory.is_legal() {
                    if let Some(earlier) = self.stored_lists(&hub, key)?.filter(|_| state.held(key).is_some())
                    {
                        new.absorb(&earlier);
                    }
                    self.store_lists((&hub, &mut *state), &new, None, false)?;
                }
            }
            Ok(())
        })?;
        self.has_unapplied_directories()
    }

    pub(super) fn forget_following(&self, hub: &str) -> Result<(), Error> {
        for one in self.store.get(&FOLLOWING.at(hub))?.unwrap_or_default().held {
            self.store.remove(&LISTS.at(row(hub, one.key)))?;
        }
        Ok(self.store.remove(&FOLLOWING.at(hub))?)
    }

    fn followed_hubs(&self) -> Result<Vec<(NodeId, Following)>, Error> {
        let hubs = self.associations()?.0.into_iter().filter(|(_, known)| known.choice == Choice::Follows);
        hubs.map(|(hub, _)| self.following(&hub).map(|state| (hub, state))).collect()
    }

    /// The hubs that the followed hubs follow, as far as they have not ended.
    pub(super) fn partner_hubs(&self) -> Result<Vec<PartnerHub>, Error> {
        let mut partners = Vec::new();
        for (via, state) in self.followed_hubs()? {
            for one in state.hubs.iter().filter(|one| one.outside.is_none() && Some(one.key) != via.key()) {
                let held = state.held(one.key);
                if !is_current(held.map_or(one.directory, |held| held.issued.max(one.directory))) {
                    continue;
                }
                let name = match held.and_then(|held| held.name.clone()) {
                    Some(name) => name,
                    None => self
                        .stored_lists(&via, one.key)?
                        .map(|lists| lists.directory.name)
                        .unwrap_or_default(),
                };
                let node = NodeId::of(&one.key);
                let label = shown(&label_of(&HubAddress::of(node.clone()), &name));
                partners.push(PartnerHub { node, label, via: via.clone() });
            }
        }
        Ok(partners)
    }

    /// Partners count only while the directory of the hub that brought them does. A hub follows itself.
    pub(super) fn directory_plan(&self) -> Result<Plan, Error> {
        let mut plan = Plan::default();
        for (hub, state) in self.followed_hubs()? {
            let current = |key: PublicKey| state.held(key).filter(|held| is_current(held.issued));
            let Some(own) = hub.key().filter(|own| current(*own).is_some()) else { continue };
            for one in &state.hubs {
                let role = match &one.outside {
                    Some(domain) => Role::Outside(domain.clone()),
                    None if one.key == own => Role::Own,
                    None => partner(one.licences),
                };
                plan.hubs.extend(one.outside.is_none().then_some(one.key));
                if let Some(&Held { key, issued, hash, .. }) = state.held(one.key)
                    && let Some(role) = aged(role, issued)
                {
                    plan.add(Planned { key, role, via: Some(hub.clone()), issued, hash });
                }
            }
        }
        if let Some(issued) = self.served_directory_time()? {
            let partners =
                self.hub_rules().partners(&self.store.mailboxes())?.into_iter().filter_map(|one| {
                    Some((
                        one.key()?,
                        aged(partner(one.terms.licences), one.issued?)?,
                        one.issued?,
                        one.manifest,
                    ))
                });
            let own = (self.identity.node.public(), Role::Own, issued, None);
            for (key, role, issued, manifest) in [own].into_iter().chain(partners) {
                // Times identify a hub's rows only within its home.
                let hash = Id::of(&wire::encode(&(self.home.dir().to_string_lossy(), manifest)));
                plan.hubs.insert(key);
                plan.add(Planned { key, role, via: None, issued, hash });
            }
        }
        Ok(plan)
    }

    /// When the home, as a hub, signed its directory.
    pub(super) fn served_directory_time(&self) -> Result<Option<Timestamp>, Error> {
        Ok(if is_browser() { None } else { self.hub_rules().directory_issued(&self.store.mailboxes())? })
    }

    fn served_lists(&self, key: &PublicKey) -> Result<Option<Excerpt>, Error> {
        if is_browser() {
            return Ok(None);
        }
        let (rules, table) = (self.hub_rules(), self.store.mailboxes());
        let successors = rules.manifest(&table, key)?.map(|one| one.body().successors.clone());
        Ok(rules
            .directory(&table, key)?
            .map(|one| Excerpt::new(one.body().clone(), successors.unwrap_or_default())))
    }

    pub(super) fn merged_directories(&self) -> Result<Arc<Merged>, Error> {
        let plan = self.directory_plan()?;
        let Some(stamp) = plan.stamp() else { return Ok(Arc::default()) };
        Merged::shared_or(stamp, || {
            let mut sources = Vec::new();
            for Planned { key, role, via, .. } in plan.sources {
                let lists = match &via {
                    Some(hub) => self.stored_lists(hub, key)?,
                    None => self.served_lists(&key)?,
                };
                sources.extend(lists.map(|lists| Source { role, via, lists }));
            }
            Ok(Merged::new(&sources, plan.hubs.iter().map(NodeId::of).collect()))
        })
    }
}
