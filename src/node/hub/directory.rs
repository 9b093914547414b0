//! The directories that a home follows: what it keeps of them, and what they come to for names, issuers and postings.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex, PoisonError},
};

use knackmesh_protocol::{
    credential::followed::FollowedList,
    hub::{directory::Blocklist, succession::Succession},
    id::{Id, NodeId},
    key::Did,
    limits::{CASES_PER_DAY, DECISIONS_MAX, LICENCE_CHECKS_OWN_MAX},
    text::shown,
    time::Timestamp,
    wire,
};
use tracing::warn;

use crate::{
    api::{
        Code, Error, Exit,
        hub::{
            console::Appearance,
            directory::{Association, AssociationChange, Choice, TakeDirectories},
            membership::Change,
        },
        jobs::postings::Listing,
        party::{Party, PartyStanding, Vouching, caveats::Override},
        workspace::{Access, Concerned},
    },
    clock::now,
    open_home::OpenHome,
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

/// What the directories came to, with the time of the home's own as a hub, and the day.
#[derive(Default)]
pub(crate) struct VouchingCache(Mutex<Option<(Stamp, Arc<Vouching>)>>);

type Stamp = (Option<Timestamp>, u64);

#[knackmesh_macros::operations]
impl OpenHome {
    /// For each hub that the home uses or has joined, and whether it hears from anybody.
    #[operation(name = ListAssociations)]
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

    pub(super) fn update_association(
        &self,
        hub: &NodeId,
        change: impl FnOnce(&mut Association),
    ) -> Result<(), Error> {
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
        match change {
            AssociationChange::Follow(follows) => {
                self.require(Access::Recruiter)?;
                if let Some((_, known)) = self.associations()?.0.into_iter().find(|(known, _)| known == hub) {
                    self.log_as(if follows { "list-followed" } else { "list-stopped" });
                    self.concerns(Concerned::Named(known.name));
                }
            }
            _ => self.require(Access::Staff)?,
        }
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
        if let Some(anybody) = anybody {
            self.require(Access::Recruiter)?;
            self.log_as("trust");
            self.store.put(records::HEARS_ANYBODY, &anybody)?;
        }
        let present = self.associations()?.0;
        let mut has_changed = anybody.is_some();
        for (hub, _) in self.store.settings_under(STATE)? {
            if present.iter().all(|(known, _)| known.to_string() != hub) {
                self.store.remove(&STATE.at(&hub))?;
                self.forget_following(&hub)?;
                has_changed = true;
            }
        }
        Ok(has_changed)
    }

    /// Says whether the directories have to be applied again.
    pub(crate) fn take_directories(&mut self, taken: TakeDirectories) -> Result<bool, Error> {
        let TakeDirectories { hub, mut answer } = taken;
        let (mut known_removal, mut removal) = (None, None);
        self.update_association(&hub, |state| {
            known_removal = state.removal().map(|decision| decision.at);
            // A restored hub has lost the latest.
            answer.decisions.retain(|decision| !state.decisions.contains(decision));
            state.decisions.extend(answer.decisions.into_iter().take(DECISIONS_MAX));
            state.decisions.sort_by_key(|decision| decision.at);
            state.decisions.drain(..state.decisions.len().saturating_sub(2 * DECISIONS_MAX));
            removal = state.removal().map(|decision| decision.at);
            state.reports.retain(|(id, _)| state.decisions.iter().all(|one| one.case != Some(*id)));
            state.open = answer.open.into_iter().take(10 * DECISIONS_MAX).collect();
            if !is_browser()
                && state.asked.is_none_or(|at| at.unix_ms().abs_diff(now().unix_ms()) >= ASKED_EVERY_MS)
            {
                state.asked = Some(now());
            }
        })?;
        if let Some(own) = self.used_hubs()?.into_iter().find(|one| one.hub.node == hub) {
            if own.observed.was_removed != removal.is_some() {
                self.change_membership(&hub, Change::Removed(removal.is_some()))?;
            }
            // One that she knew of, or from before she joined, says nothing of her mailbox now.
            if removal != known_removal && removal >= Some(own.joined) {
                self.change_membership(&hub, Change::Lost(true))?;
            }
        }
        self.has_unapplied_directories()
    }

    /// The hash of all that [`OpenHome::apply_directories`] reads.
    fn applied_stamp(&self, merged: Option<Id>) -> Option<Id> {
        merged.map(|merged| Id::of(&wire::encode(&(merged, self.trust.own_list()))))
    }

    pub(super) fn has_unapplied_directories(&self) -> Result<bool, Error> {
        Ok(self.store.get(records::DIRECTORIES_APPLIED)?.flatten()
            != self.applied_stamp(self.directory_plan()?.stamp()))
    }

    /// The associations whose directories this home follows.
    #[operation(name = ListCheckers, Computer)]
    pub(crate) fn association_dids(&self) -> Result<Vec<Did>, Error> {
        Ok(self.read_vouching()?.merged.associations.clone())
    }

    /// The replaced keys that count, the own hubs' first.
    #[operation(name = ListFollowedSuccessions)]
    pub(crate) fn successions(&self) -> Result<Vec<Succession>, Error> {
        Ok(self.read_vouching()?.merged.successions.clone())
    }

    #[operation(name = ListOverrides)]
    pub(crate) fn overrides(&self) -> Result<Vec<Override>, Error> {
        let vouching = self.read_vouching()?;
        let recognised = self.trust.own_entries().filter(|(_, entry)| !entry.distrusted);
        Ok(recognised
            .filter_map(|(did, _)| Some(Override { issuer: did.clone(), caveat: vouching.warning(did)? }))
            .collect())
    }

    fn read_vouching(&self) -> Result<Arc<Vouching>, Error> {
        let stamp = (self.served_directory_time()?, now().unix_ms() / 86_400_000);
        let mut cache = self.vouching.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, vouching)) = cache.as_ref().filter(|(known, _)| *known == stamp) {
            return Ok(vouching.clone());
        }
        let overridden = self.trust.own_entries().map(|(did, _)| did.to_string()).collect();
        let is_selective = !self.used_hubs()?.is_empty() && !self.associations()?.1;
        let vouching = Arc::new(Vouching::new(self.merged_directories()?, overridden, is_selective));
        *cache = Some((stamp, vouching.clone()));
        Ok(vouching)
    }

    pub(crate) fn vouching(&self) -> Arc<Vouching> {
        self.read_vouching()
            .inspect_err(|error| warn!(%error, "the hubs' directories were not read"))
            .unwrap_or_default()
    }

    /// Keeps the owner from giving a barred organisation anything about herself.
    pub(crate) fn require_unbarred(&self, did: &Did, stated: Option<&str>) -> Result<(), Error> {
        if !self.read_vouching()?.bars(did.as_str()) {
            return Ok(());
        }
        let message = format!("nothing was sent: {}", self.party(did, stated));
        Err(Error::new(Exit::Refused, message, "you can still ask it to delete your data")
            .with_code(Code::ORGANISATION_BARRED))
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
        let details = &*listing.details;
        let stated = details.organisation.clone();
        match listing.row.vouched {
            true => {
                let party = self.party(&listing.row.by, stated.as_deref());
                self.vouching().with_source(party, &listing.row.by, details)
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
        party.is_apart &=
            (party.standing == PartyStanding::Barred && !party.is_replaced) || thread.acceptance().is_none();
        party
    }

    /// What [`OpenHome::apply_directories`] last came to.
    pub(crate) fn blocklist(&self) -> Blocklist {
        self.store.get(records::BLOCKLIST).ok().flatten().unwrap_or_default()
    }

    /// Gives each directory of an earlier release its own row, and derives the trust lists again.
    pub(crate) fn migrate_directories(&mut self) -> Result<(), Error> {
        let earlier = self.store.settings_under(records::DIRECTORIES)?;
        for (name, directories) in earlier {
            if let Some(hub) = directories.first().map(|own| NodeId::of(&own.hub)) {
                self.store_directories(&hub, directories)?;
            }
            self.store.remove(&records::DIRECTORIES.at(&name))?;
            self.store.flush()?;
        }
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
        let merged = self.merged_directories()?;
        self.vouching = VouchingCache::default();
        let lists = &merged.issuers;
        let (earlier, keepers): (Vec<(NodeId, Did)>, Vec<_>) = (
            self.store.get(records::DIRECTORY_KEEPERS)?.unwrap_or_default(),
            lists.iter().map(|(hub, list)| (hub.clone(), list.keeper.clone())).collect(),
        );
        self.replace_followed(
            earlier.iter().map(|(_, keeper)| keeper),
            lists.iter().map(|(_, list)| FollowedList { taken: now(), ..list.clone() }).collect(),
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
        let mut blocklist = merged.blocklist.clone();
        blocklist.barred.retain(|did| !recognised.contains(did));
        // Reading it also keeps `merged` in memory.
        let stamp = self.applied_stamp(self.read_vouching()?.merged.stamp);
        if self.store.get(records::DIRECTORIES_APPLIED)?.flatten() != stamp {
            self.store.put(records::DIRECTORIES_APPLIED, &stamp)?;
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

    #[operation(name = GetAppearance, Computer)]
    pub(crate) fn appearance(&self) -> Result<Appearance, Error> {
        Ok(self.store.get(APPEARANCE)?.unwrap_or_default())
    }

    #[operation(Computer, role = Owner)]
    pub(crate) fn set_appearance(&self, appearance: &Appearance) -> Result<(), Error> {
        Ok(self.store.put(APPEARANCE, appearance)?)
    }
}
