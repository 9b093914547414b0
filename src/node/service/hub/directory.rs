//! The directories that a home follows: what it keeps of them, and what they come to for names, issuers and postings.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex, PoisonError},
};

use knackmesh_protocol::{
    credential::followed::FollowedList,
    hub::directory::{Blocklist, Directory},
    id::NodeId,
    key::{Did, PublicKey},
    limits::{CASES_PER_DAY, CLOCK_SKEW_MAX_MS, DECISIONS_MAX, LICENCE_CHECKS_OWN_MAX},
    signed::Signed,
    text::shown,
    time::Timestamp,
};
use tracing::warn;

use crate::{
    api::{
        Error,
        hub::{
            console::Appearance,
            directory::{Association, AssociationChange, Choice, TakeDirectories},
        },
        jobs::postings::Listing,
        party::{Party, PartyStanding, Vouching},
    },
    clock::now,
    service::OpenHome,
    store::{
        Thread,
        records::{self, Key, Prefix},
    },
    system::is_browser,
};

const STATE: Prefix<Association> = records::ASSOCIATIONS.of();
const APPEARANCE: Key<Appearance> = records::APPEARANCE.of();
/// How often the time of an unchanged answer is written.
const ASKED_EVERY_MS: u64 = 5 * 60_000;

/// What the directories came to, with the times of the home's own as a hub, and the day.
#[derive(Default)]
pub(crate) struct VouchingCache(Mutex<Option<(Stamp, Arc<Vouching>)>>);

type Stamp = (Vec<(PublicKey, Timestamp)>, u64);

impl OpenHome {
    pub(crate) fn associations(&self) -> Result<(Vec<(NodeId, Association)>, bool), Error> {
        let used = self
            .used_hubs()?
            .into_iter()
            .map(|one| (one.label(), one.name, one.contact, one.hub.node, false));
        let joined = self
            .all_joined_hubs()?
            .into_iter()
            .map(|one| (one.label(), one.name, String::new(), one.hub.node, one.is_guest));
        let mut all: Vec<(NodeId, Association)> = Vec::new();
        for (label, name, contact, hub, is_guest) in used.chain(joined) {
            if all.iter().all(|(known, _)| *known != hub) {
                let choice = if is_guest { Choice::Stopped } else { Choice::Unasked };
                let state = self.store.get(&STATE.at(&hub))?;
                let name = if name.is_empty() { label.clone() } else { shown(&name) };
                all.push((
                    hub,
                    Association {
                        name,
                        contact: if contact.is_empty() { label } else { contact },
                        ..state.unwrap_or(Association { choice, ..Association::default() })
                    },
                ));
            }
        }
        Ok((all, self.store.get(records::HEARS_ANYBODY)?.unwrap_or(false)))
    }

    /// Whoever joins a hub follows its directory, unless she has stopped before.
    pub(crate) fn follow_on_joining(&self, hub: &NodeId) -> Result<(), Error> {
        let row = STATE.at(hub);
        if self.store.get(&row)?.is_none() {
            self.store.put(&row, &Association { choice: Choice::Follows, ..Association::default() })?;
        }
        Ok(())
    }

    fn update_association(&self, hub: &NodeId, change: impl FnOnce(&mut Association)) -> Result<(), Error> {
        let Some((_, before)) = self.associations()?.0.into_iter().find(|(known, _)| known == hub) else {
            return Ok(());
        };
        let mut state = before.clone();
        change(&mut state);
        let revision = self.store.revision();
        if state != before {
            self.store.put(&STATE.at(hub), &state)?;
        }
        if state == (Association { asked: state.asked, ..before }) {
            self.store.mute_since(revision);
        }
        Ok(())
    }

    pub(crate) fn change_association(
        &mut self,
        hub: &NodeId,
        change: AssociationChange,
    ) -> Result<bool, Error> {
        self.update_association(hub, |state| match change {
            AssociationChange::Follow(follows) => {
                state.choice = if follows { Choice::Follows } else { Choice::Stopped }
            }
            AssociationChange::Read(at) => state.read = state.read.max(Some(at)),
            AssociationChange::AddCheck(check) => {
                state.checks.retain(|earlier| earlier.licence != check.licence);
                state.checks.drain(..state.checks.len().saturating_sub(4 * LICENCE_CHECKS_OWN_MAX));
                state.open.push(check.id);
                state.checks.push(check);
            }
            AssociationChange::PublishCheck(licence, publishes) => {
                for check in state.checks.iter_mut().filter(|check| check.licence == licence) {
                    check.publishes = publishes;
                }
            }
            AssociationChange::RemoveCheck(id) => state.checks.retain(|check| check.id != id),
            AssociationChange::AddReport(id, report) => {
                state.reports.retain(|(earlier, _)| *earlier != id);
                state.reports.drain(..state.reports.len().saturating_sub(CASES_PER_DAY as usize - 1));
                state.reports.push((id, report));
            }
        })?;
        Ok(true)
    }

    pub(crate) fn hear_anybody(&mut self, anybody: Option<bool>) -> Result<bool, Error> {
        anybody.map_or(Ok(()), |anybody| self.store.put(records::HEARS_ANYBODY, &anybody))?;
        let present = self.associations()?.0;
        let mut has_changed = anybody.is_some();
        for (hub, _) in self.store.settings_under(STATE)? {
            if present.iter().all(|(known, _)| known.to_string() != hub) {
                self.store.remove(&STATE.at(&hub))?;
                self.store.remove(&records::DIRECTORIES.at(&hub))?;
                has_changed = true;
            }
        }
        Ok(has_changed)
    }

    /// Says whether a directory has changed. One counts only if the hub signed it, or names its signer as a partner.
    pub(crate) fn take_directories(&mut self, taken: TakeDirectories) -> Result<bool, Error> {
        let TakeDirectories { hub, mut answer, directories } = taken;
        let (row, mut content) = (records::DIRECTORIES.at(&hub), None);
        if !directories.is_empty() {
            let mut all: Vec<Directory> = self.store.get(&row)?.unwrap_or_default();
            for encoded in &directories {
                let new = encoded.decode::<Signed<Directory>>()?.body().clone();
                let is_later = all.iter().all(|known| known.hub != new.hub || known.issued < new.issued);
                if is_later && new.is_legal() && new.issued <= now().plus_ms(CLOCK_SKEW_MAX_MS) {
                    all.retain(|known| known.hub != new.hub);
                    all.push(new);
                }
            }
            all.sort_by_key(|directory| Some(directory.hub) != hub.key());
            let own = all.first().filter(|own| Some(own.hub) == hub.key());
            let signers: Vec<PublicKey> =
                own.iter().flat_map(|own| own.partners.iter().copied().chain([own.hub])).collect();
            all.retain(|directory| signers.contains(&directory.hub));
            self.store.put(&row, &all)?;
            content = Some(all);
        }
        self.update_association(&hub, |state| {
            if let Some(all) = &content {
                state.directories = all.iter().map(|directory| (directory.hub, directory.issued)).collect();
                state.confirmed = all
                    .iter()
                    .flat_map(|directory| &directory.organisations)
                    .filter(|one| one.confirmed)
                    .count();
                state.office = all.first().and_then(|own| own.office);
            }
            // A restored hub has lost the latest.
            answer.decisions.retain(|decision| !state.decisions.contains(decision));
            state.decisions.extend(answer.decisions.into_iter().take(DECISIONS_MAX));
            state.decisions.sort_by_key(|decision| decision.at);
            state.decisions.drain(..state.decisions.len().saturating_sub(2 * DECISIONS_MAX));
            state.reports.retain(|(id, _)| state.decisions.iter().all(|one| one.case != Some(*id)));
            state.open = answer.open.into_iter().take(10 * DECISIONS_MAX).collect();
            if !is_browser()
                && state.asked.is_none_or(|at| at.unix_ms().abs_diff(now().unix_ms()) >= ASKED_EVERY_MS)
            {
                state.asked = Some(now());
            }
        })?;
        Ok(content.is_some())
    }

    /// The current directories that count, each hub's own first. A hub follows itself.
    fn followed_directories(&self) -> Result<Vec<(NodeId, Vec<Directory>)>, Error> {
        let mut all = Vec::new();
        for (hub, _) in
            self.associations()?.0.into_iter().filter(|(_, state)| state.choice == Choice::Follows)
        {
            let mut directories: Vec<Directory> =
                self.store.get(&records::DIRECTORIES.at(&hub))?.unwrap_or_default();
            if directories.first().is_some_and(|own| now() < own.expires()) {
                directories.retain(|directory| now() < directory.expires());
                all.push((hub, directories));
            }
        }
        Ok(all)
    }

    pub(crate) fn association_dids(&self) -> Result<Vec<knackmesh_protocol::key::Did>, Error> {
        let all = self.all_directories()?.into_iter().flatten().flat_map(|directory| directory.organisations);
        Ok(all
            .filter(|one| one.kind == knackmesh_protocol::hub::directory::Kind::Association)
            .map(|one| one.did)
            .collect())
    }

    fn served_times(&self) -> Result<Vec<(PublicKey, Timestamp)>, Error> {
        Ok(if is_browser() {
            Vec::new()
        } else {
            self.hub_rules().directory_times(&self.store.mailboxes())?
        })
    }

    fn all_directories(&self) -> Result<Vec<Vec<Directory>>, Error> {
        let mut served = Vec::new();
        for (hub, _) in self.served_times()? {
            served.extend(
                self.hub_rules()
                    .directory(&self.store.mailboxes(), &hub)?
                    .map(|signed| signed.body().clone()),
            );
        }
        let followed = self.followed_directories()?.into_iter().map(|(_, directories)| directories);
        Ok(followed.chain([served]).filter(|directories| !directories.is_empty()).collect())
    }

    pub(crate) fn vouching(&self) -> Arc<Vouching> {
        let build = || {
            let stamp = (self.served_times()?, now().unix_ms() / 86_400_000);
            let mut cache = self.vouching.0.lock().unwrap_or_else(PoisonError::into_inner);
            if let Some((_, vouching)) = cache.as_ref().filter(|(known, _)| *known == stamp) {
                return Ok(vouching.clone());
            }
            let all = self.all_directories()?;
            let (own, partners): (Vec<&Directory>, Vec<&Directory>) =
                (all.iter().map(|one| &one[0]).collect(), all.iter().flat_map(|one| &one[1..]).collect());
            let overridden = self.trust.own_entries().map(|(did, _)| did.to_string()).collect();
            let is_selective = !self.used_hubs()?.is_empty() && !self.associations()?.1;
            Ok::<_, Error>(
                cache
                    .insert((stamp, Arc::new(Vouching::new(&own, &partners, &overridden, is_selective))))
                    .1
                    .clone(),
            )
        };
        build().inspect_err(|error| warn!(%error, "the hubs' directories were not read")).unwrap_or_default()
    }

    /// How an organisation is shown. `stated` is the name that it gives here.
    pub(crate) fn party(&self, did: &Did, stated: Option<&str>) -> Party {
        let listed = self
            .trust
            .list
            .get(did)
            .filter(|entry| !entry.distrusted)
            .and_then(|entry| entry.name.as_deref());
        let check = self.store.inquiries.website_check(did.as_str()).ok().flatten();
        self.vouching().party(
            did.as_str(),
            stated,
            listed,
            check.as_ref().and_then(crate::api::inquiry::details::WebsiteCheck::verified),
        )
    }

    /// Who has posted. A DID that the posting only states gets nothing that is known of it.
    pub(crate) fn poster(&self, listing: &Listing) -> Party {
        let details = listing.details();
        let stated = details.organisation.clone();
        match listing.row.vouched {
            true => {
                let party = self.party(&listing.row.by, stated.as_deref());
                self.vouching().with_source(party, &listing.row.by, &details)
            }
            false => self.vouching().party("", stated.as_deref(), None, None),
        }
    }

    /// Conversations with news, without the requests that are set apart.
    pub(crate) fn news(&self) -> Result<usize, Error> {
        let all = self.store.inquiries.news()?;
        if all == 0 || self.vouching().is_empty() {
            return Ok(all);
        }
        let requests = self.store.inquiries.unread_requests()?;
        Ok(all.saturating_sub(requests.iter().filter(|thread| self.sender(thread).is_apart).count()))
    }

    /// The employer of a received request. One whom the owner has answered is not set apart, unless it is barred.
    pub(crate) fn sender(&self, thread: &Thread) -> Party {
        let mut party = self.party(&thread.other().did(), thread.stated_name().as_deref());
        party.is_apart &= party.standing == PartyStanding::Barred || thread.acceptance().is_none();
        party
    }

    /// What [`OpenHome::apply_directories`] last came to.
    pub(crate) fn blocklist(&self) -> Blocklist {
        self.store.get(records::BLOCKLIST).ok().flatten().unwrap_or_default()
    }

    /// Derives the trust lists again that an earlier release took from directories.
    pub(crate) fn migrate_directories(&mut self) -> Result<(), Error> {
        if self.store.get(records::DIRECTORY_KEEPERS)?.is_some()
            && self.store.get(records::DIRECTORY_SCOPED)?.is_none()
        {
            self.apply_directories()?;
            self.store.put(records::DIRECTORY_SCOPED, &true)?;
        }
        Ok(())
    }

    /// Follows the directories' issuers as trust lists, and returns the postings to hide.
    pub(crate) fn apply_directories(&mut self) -> Result<Blocklist, Error> {
        self.vouching = VouchingCache::default();
        let mut lists = Vec::new();
        for (hub, directories) in self.followed_directories()? {
            for directory in directories {
                let (name, until) =
                    (Some(shown(&directory.name)).filter(|name| !name.is_empty()), Some(directory.expires()));
                let list = FollowedList {
                    keeper: directory.hub.did(),
                    name,
                    signed: Some(directory.issued),
                    until,
                    taken: now(),
                    list: directory.recognised(),
                };
                let has_entries = list.list.iter().next().is_some();
                lists.extend(has_entries.then(|| (hub.clone(), list)));
            }
        }
        let (earlier, keepers): (Vec<(NodeId, Did)>, Vec<_>) = (
            self.store.get(records::DIRECTORY_KEEPERS)?.unwrap_or_default(),
            lists.iter().map(|(hub, list)| (hub.clone(), list.keeper.clone())).collect(),
        );
        self.replace_followed(
            earlier.iter().map(|(_, keeper)| keeper),
            lists.into_iter().map(|(_, list)| list).collect(),
        )?;
        if earlier != keepers {
            self.store.put(records::DIRECTORY_KEEPERS, &keepers)?;
            self.store.put(records::DIRECTORY_SCOPED, &true)?;
        }
        let recognised: BTreeSet<Did> = self
            .trust
            .own_entries()
            .filter(|(_, entry)| !entry.distrusted)
            .map(|(did, _)| did.clone())
            .collect();
        let mut blocklist = Blocklist::default();
        for own in
            self.all_directories()?.into_iter().filter_map(|directories| directories.into_iter().next())
        {
            blocklist.barred.extend(own.blocklist.barred.into_iter().filter(|did| !recognised.contains(did)));
            blocklist.removed.extend(own.blocklist.removed);
        }
        if blocklist != self.blocklist() {
            self.store.put(records::BLOCKLIST, &blocklist)?;
        }
        Ok(blocklist)
    }

    /// Unfollowing a trust list that came from a directory stops following that hub, which would renew it.
    pub(crate) fn stop_following_keeper(&mut self, keeper: &Did) -> Result<(), Error> {
        let keepers: Vec<(NodeId, Did)> = self.store.get(records::DIRECTORY_KEEPERS)?.unwrap_or_default();
        for (hub, _) in keepers.iter().filter(|(_, known)| known == keeper) {
            self.change_association(hub, AssociationChange::Follow(false))?;
        }
        self.apply_directories().map(drop)
    }

    pub(crate) fn appearance(&self) -> Result<Appearance, Error> {
        Ok(self.store.get(APPEARANCE)?.unwrap_or_default())
    }

    pub(crate) fn set_appearance(&self, appearance: &Appearance) -> Result<(), Error> {
        Ok(self.store.put(APPEARANCE, appearance)?)
    }
}
