//! What members have chosen about their readers, and whom that leaves out for one reader or sender.
//!
//! Specification: `spec/hub-audience.md`.

use std::{
    borrow::Borrow,
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use serde::{Deserialize, Serialize, de::IgnoredAny};

use super::{
    Failure, Hub, Result,
    marks::DAY_MS,
    organisations,
    readers::{Lookup, Reader, was_members_only},
    require,
    restoration::kind,
    tables::{ALL, Table, damaged},
};
use crate::{
    hub::{
        audience::{Hidden, HideList, Identity, are_related, own_domain_in},
        request::Denial,
        storage::Storage,
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::{HIDE_LIST_AHEAD_MAX_MS, READERS_CACHED_MAX},
    signed::Signed,
    time::Timestamp,
    wire,
};

/// A member's choice. She has no row until it leaves somebody out, so that a read passes over few rows.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Choice {
    /// Whether partners' employers read her leases; `None` while those are from 0.6.0.
    partners: Option<bool>,
    list: Option<HideList>,
}

/// What was computed from the rows, with a digest of all that it depends on.
#[derive(Default)]
pub(super) struct Cache(Mutex<Computed>);

#[derive(Default)]
struct Computed {
    unseen: BTreeMap<Did, (Id, Reader, BTreeSet<PublicKey>)>,
    readers: Option<(Id, Arc<Vec<Reader>>)>,
}

impl Cache {
    fn lock(&self) -> MutexGuard<'_, Computed> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn choice_key(view: &PublicKey) -> Vec<u8> {
    Table::Audience.key(&[view.as_bytes()])
}

/// Its row is a digest of all changes of choices. A counter would repeat itself after a transaction was undone.
fn stamp_key() -> Vec<u8> {
    Table::State.key(&[b"audiences"])
}

fn view_in(key: &[u8]) -> Result<PublicKey> {
    Ok(PublicKey::from_bytes(*key.last_chunk().ok_or_else(|| damaged("a key is too short"))?))
}

/// Makes all that the hub has cached about readers stale.
pub(super) fn note_change(storage: &mut dyn Storage, change: &[u8]) -> Result<()> {
    let earlier = storage.read::<Id>(&stamp_key())?.map_or([0; 32], |stamp| stamp.0);
    storage.write(&stamp_key(), &Id::of(&[earlier.as_slice(), change].concat()), None)
}

/// The hide list that the hub holds of a member.
pub(super) fn list_of(storage: &dyn Storage, view: &PublicKey) -> Result<Option<HideList>> {
    Ok(storage.read::<Choice>(&choice_key(view))?.and_then(|choice| choice.list))
}

/// Deletes a member's choice, and who has received her profile.
pub(super) fn forget(storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
    for (key, _) in storage.rows::<IgnoredAny>(&Table::Sighting.key(&[view.as_bytes()]), ALL)? {
        storage.remove(&key)?;
    }
    if storage.remove(&choice_key(view))? { note_change(storage, view.as_bytes()) } else { Ok(()) }
}

/// Compares entries of hide lists with organisations.
struct Matcher<'a> {
    lookup: Lookup<'a>,
    /// The domains of the organisations that were picked.
    domains: BTreeMap<Did, Vec<String>>,
}

impl<'a> Matcher<'a> {
    fn new(hub: &'a Hub, storage: &'a dyn Storage, now: Timestamp) -> Result<Self> {
        Ok(Matcher { lookup: Lookup::new(hub, storage, now)?, domains: BTreeMap::new() })
    }

    fn covers(&mut self, list: &HideList, whom: &Identity) -> Result<bool> {
        if list.covers(whom) {
            return Ok(true);
        }
        for entry in &list.entries {
            let Hidden::Organisation { did, .. } = entry else { continue };
            if !self.domains.contains_key(did) {
                let domains = self.lookup.identity(did)?.domains;
                self.domains.insert(did.clone(), domains);
            }
            let is_shared = |domain: &String| whom.domains.iter().any(|own| are_related(own, domain));
            if self.domains[did].iter().any(is_shared) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

impl Hub {
    /// Keeps for whom a member has deposited. Without a list, or with an earlier one, the one that the hub has stays.
    pub(super) fn set_audience(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: impl Borrow<PublicKey>,
        partners: bool,
        hidden: Option<&Signed<HideList>>,
    ) -> Result<(), Failure> {
        self.choose(storage, now, view.borrow(), Some(partners), hidden.map(Signed::body))
    }

    /// Replaces a member's hide list, unless the hub has a later one.
    pub(super) fn keep_hide_list(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
        list: &HideList,
    ) -> Result<(), Failure> {
        require(list_of(storage, view)?.is_none_or(|held| held.issued <= list.issued), Denial::Illegal)?;
        self.choose(storage, now, view, None, Some(list))
    }

    fn choose(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
        partners: Option<bool>,
        new: Option<&HideList>,
    ) -> Result<(), Failure> {
        let is_legal = |list: &HideList| {
            list.view == *view && list.is_legal() && list.issued <= now.plus_ms(HIDE_LIST_AHEAD_MAX_MS)
        };
        require(new.is_none_or(is_legal), Denial::Illegal)?;
        // Only a former members-only hub has to tell her leases from those of 0.6.0.
        let usual = Choice { partners: (!was_members_only(storage)?).then_some(true), list: None };
        let before = storage.read::<Choice>(&choice_key(view))?.unwrap_or(usual);
        let list = before.list.iter().chain(new).max_by_key(|list| list.issued).cloned();
        let choice = Choice { partners: partners.or(before.partners), list };
        if choice == before {
            return Ok(());
        }
        let hides_more = choice.list.as_ref().is_some_and(|list| match &before.list {
            Some(old) => {
                list.entries.iter().any(|entry| !old.entries.contains(entry))
                    || (!list.entries.is_empty()
                        && old.not_meant.iter().any(|did| !list.not_meant.contains(did)))
                    || (list.covers_agencies() && !old.covers_agencies())
            }
            None => !list.entries.is_empty(),
        });
        if hides_more || (before.partners, partners) == (Some(true), Some(false)) {
            self.note(storage, kind::NARROWED, &[view.as_bytes()], 0)?;
        }
        let row = wire::encode(&(view, &choice));
        storage.write(&choice_key(view), &choice, None)?;
        Ok(note_change(storage, &row)?)
    }

    /// Changes with every choice, directory and partner.
    fn stamp(&self, storage: &dyn Storage, now: Timestamp) -> Result<Id> {
        let parts = (storage.read::<Id>(&stamp_key())?, self.versions(storage)?, now.unix_ms() / DAY_MS);
        Ok(Id::of(&wire::encode(&parts)))
    }

    /// The views whose profiles are not for a reader.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn unseen(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        reader: &Reader,
    ) -> Result<BTreeSet<PublicKey>> {
        let stamp = self.stamp(storage, now)?;
        if let Some((cached, of, views)) = self.hiding.lock().unseen.get(reader.did())
            && (*cached, of) == (stamp, reader)
        {
            return Ok(views.clone());
        }
        let (mut matcher, mut views) = (Matcher::new(self, storage, now)?, BTreeSet::new());
        for (key, Choice { partners, list }) in storage.rows(&Table::Audience.key(&[]), ALL)? {
            let is_left_out = partners == Some(false) && !reader.is_own();
            if is_left_out || list.map_or(Ok(false), |list| matcher.covers(&list, &reader.identity))? {
                views.insert(view_in(&key)?);
            }
        }
        if !reader.is_invited {
            views.extend(former_views(storage)?);
        }
        let unseen = &mut self.hiding.lock().unseen;
        if unseen.len() >= READERS_CACHED_MAX {
            unseen.pop_first();
        }
        unseen.insert(reader.did().clone(), (stamp, reader.clone(), views.clone()));
        Ok(views)
    }

    /// How many readers a member does not hide from, and how many of them the hub has confirmed itself.
    pub(super) fn count_readers(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        member: &PublicKey,
    ) -> Result<(u32, u32)> {
        let (stamp, mut matcher) = (self.stamp(storage, now)?, Matcher::new(self, storage, now)?);
        let cached = self.hiding.lock().readers.clone().filter(|(cached, _)| *cached == stamp);
        let readers = match cached {
            Some((_, readers)) => readers,
            None => Arc::new(matcher.lookup.all_readers()?),
        };
        self.hiding.lock().readers = Some((stamp, readers.clone()));
        let (list, mut all, mut own) = (list_of(storage, member)?, 0, 0);
        let mut counted = BTreeSet::new();
        for reader in readers.iter() {
            if !list.as_ref().map_or(Ok(false), |list| matcher.covers(list, &reader.identity))?
                && counted.insert(reader.account())
            {
                all += 1;
                own += u32::from(reader.is_own());
            }
        }
        Ok((all, own))
    }

    /// Whether a member hides from the organisation that writes in a conversation, as far as the hub can tell.
    pub(super) fn hides_from_sender(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        member: &PublicKey,
        (conversation, from): (&PublicKey, &NodeId),
    ) -> Result<bool> {
        let Some(list) = list_of(storage, member)? else { return Ok(false) };
        let introducer = storage.read::<Did>(&self.introducer_key(conversation))?;
        let mut matcher = Matcher::new(self, storage, now)?;
        for did in introducer.into_iter().chain(super::succession::did_of(storage, from)?) {
            let mut sender = matcher.lookup.identity(&did)?;
            // The answer is the same either way, so a sender learns nothing by stating another's name or website.
            if let Some(record) = organisations::load(storage, &did)? {
                sender.domains.extend(
                    [&record.website, &record.contact].into_iter().filter_map(|text| own_domain_in(text)),
                );
                sender.names.insert(record.name);
            }
            if matcher.covers(&list, &sender)? {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

/// Whether a member of a former members-only hub has not chosen her readers since.
pub(super) fn is_undecided(storage: &dyn Storage, view: &PublicKey) -> Result<bool> {
    Ok(was_members_only(storage)?
        && storage.read::<Choice>(&choice_key(view))?.is_none_or(|choice| choice.partners.is_none()))
}

/// The members of a former members-only hub whose leases are still those that they signed for it.
fn former_views(storage: &dyn Storage) -> Result<Vec<PublicKey>> {
    let mut views = Vec::new();
    if was_members_only(storage)? {
        for (key, _) in storage.rows::<IgnoredAny>(&Table::Deposit.key(&[]), ALL)? {
            let view = view_in(&key)?;
            if is_undecided(storage, &view)? {
                views.push(view);
            }
        }
    }
    Ok(views)
}
