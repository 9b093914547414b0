//! The stored list of the home's hubs.

use std::collections::BTreeSet;

use knackmesh_protocol::{hub::series::hub_of, id::NodeId, limits::HUBS_MAX};

use crate::{
    api::{
        Code, Error, Exit,
        hub::{
            membership::{Change, Membership},
            observed::{Hold, Observed},
        },
    },
    clock::now,
    open_home::OpenHome,
    store::{
        Progress, StoreError,
        records::{self, Key},
    },
};

const SETTING: Key<Vec<Membership>> = records::HUBS.of();

/// For how long after it began a member connects to the other party of a direct conversation.
const VISITS_MS: u64 = 90 * 86_400_000;

#[knackmesh_macros::operations]
impl OpenHome {
    /// The first hub, the standby, then those that were left.
    #[operation(name = ListMemberships)]
    pub(crate) fn memberships(&self) -> Result<Vec<Membership>, StoreError> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    /// The first hub and the standby.
    pub(crate) fn used_hubs(&self) -> Result<Vec<Membership>, Error> {
        Ok(self.memberships()?.into_iter().filter(Membership::is_used).collect())
    }

    /// Adds a hub, or replaces what is known of it.
    #[operation]
    pub(crate) fn add_membership(&mut self, membership: Membership) -> Result<(), Error> {
        let mut all = self.memberships()?;
        check_room(&all, &membership.hub.node)?;
        all.retain(|one| one.is_used() || one.hub.node != membership.hub.node);
        match all.iter_mut().find(|one| one.hub.node == membership.hub.node) {
            Some(known) => {
                let has_lost_mail = known.mail_confirmed && !membership.mail_confirmed && !known.is_lost;
                let hold =
                    (has_lost_mail || known.observed.hold == Some(Hold::Hidden)).then_some(Hold::Hidden);
                let observed = Observed { hold, ..known.observed.clone() };
                *known = Membership {
                    joined: known.joined,
                    is_erasure_due: known.is_erasure_due,
                    observed,
                    ..membership
                };
            }
            None => {
                self.follow_on_joining(&membership.hub.node)?;
                all.push(membership);
            }
        }
        self.has_posted = true;
        self.keep_memberships(all)
    }

    #[operation]
    pub(crate) fn change_membership(&mut self, hub: &NodeId, change: Change) -> Result<(), Error> {
        let mut all = self.memberships()?;
        let Some(at) = all.iter().position(|one| one.hub.node == *hub) else { return Ok(()) };
        if let Change::Clocks(clocks) = &change {
            self.store.compare_clock(clocks.difference())?;
        }
        // This wakes the exchange of messages.
        self.has_posted |= matches!(change, Change::Leave | Change::Forget);
        let muted = matches!(change, Change::Contact).then(|| self.store.revision());
        let one = &mut all[at];
        match change {
            Change::Contact => one.last_contact = Some(now()),
            Change::Version(version) => one.observed.other_version = version,
            Change::Described { addresses, name, contact } => {
                (one.hub.addresses, one.name, one.contact) = (addresses, name, contact);
            }
            Change::Offers { members_only, mail, caveats } => {
                (one.members_only, one.offers_mail, one.caveats) = (members_only, mail, caveats)
            }
            Change::Mail { address, confirmed: false } if one.mail_confirmed && !address.is_empty() => {
                one.mail_next = Some(address);
            }
            Change::Mail { address, confirmed } => {
                if confirmed && one.mail_confirmed {
                    self.replace_kept_contact(&one.mail, &address)?;
                }
                one.mail_stopped = !confirmed && (one.mail_stopped || one.mail_confirmed);
                (one.mail, one.mail_confirmed, one.mail_ended, one.mail_next) =
                    (address, confirmed, None, None);
                one.mail_refused = false;
            }
            Change::MailEnded if one.mail_confirmed => {
                (one.mail_ended, one.mail_confirmed) = (Some(std::mem::take(&mut one.mail)), false);
                one.mail = one.mail_next.take().unwrap_or_default();
            }
            Change::MailEnded => {}
            Change::MailRefused(is_refused) => one.mail_refused = is_refused,
            Change::MailStopped(is_stopped) => one.mail_stopped = is_stopped,
            Change::Visitor(is_visitor) => one.is_visitor = is_visitor,
            Change::ErasureDue(is_due) => one.is_erasure_due = is_due,
            Change::Lost(is_lost) => {
                one.is_lost = is_lost;
                one.observed.hold = one.observed.hold.or(is_lost.then_some(Hold::Removed));
            }
            Change::Removed(was_removed) => one.observed.was_removed = was_removed,
            Change::SeriesLost => one.observed.hold = Some(Hold::Hidden),
            Change::Resumed => (one.is_lost, one.observed.hold) = (false, None),
            Change::Moved(url) => one.hub.url = Some(url),
            Change::Published => one.observed.hold = one.is_lost.then_some(Hold::Removed),
            Change::Clocks(clocks) => one.observed.clocks = Some(clocks),
            Change::OtherComputer(at) => one.observed.other_computer = Some(at),
            Change::Leave => one.left = one.left.or(Some(now())),
            Change::Forget => drop(all.remove(at)),
        }
        self.keep_memberships(all)?;
        muted.into_iter().for_each(|revision| self.store.mute_since(revision));
        Ok(())
    }

    fn keep_memberships(&self, mut all: Vec<Membership>) -> Result<(), Error> {
        all.sort_by_key(|one| one.left);
        Ok(self.store.put(SETTING, &all)?)
    }

    /// Nodes that may have something for a member and cannot leave it at a hub: holders without a hub whom the member asked, and
    /// searchers whom the member answered before joining.
    pub(crate) fn direct_correspondents(&self) -> Result<BTreeSet<NodeId>, StoreError> {
        let Some(joined) = self.memberships()?.iter().map(|one| one.joined).min() else {
            return Ok(BTreeSet::new());
        };
        let (mut nodes, at) = (BTreeSet::new(), now());
        for (_, thread) in self.store.inquiries.all(true)?.into_iter().chain(self.store.inquiries.all(false)?)
        {
            let inquiry = thread.inquiry.body();
            let is_open = match thread.state {
                Progress::Delivered => thread.sent && at < inquiry.reply_by(),
                Progress::Accepted => at.since_ms(thread.at) < VISITS_MS,
                Progress::Underway | Progress::Declined | Progress::Ended => false,
            };
            let node = match thread.summary.as_ref().map(|summary| summary.body()) {
                Some(summary) if thread.sent => hub_of(summary).is_none().then(|| summary.reach().node()),
                _ if !thread.sent && thread.at < joined => {
                    inquiry.invitation().map(|invitation| &invitation.node)
                }
                _ => None,
            };
            nodes.extend(node.filter(|_| is_open).cloned());
        }
        Ok(nodes)
    }
}

/// Fails if the hub would be one too many.
pub fn check_room(all: &[Membership], hub: &NodeId) -> Result<(), Error> {
    if all.iter().filter(|one| one.is_used() && one.hub.node != *hub).count() < HUBS_MAX {
        return Ok(());
    }
    let error =
        Error::new(Exit::Refused, "you have a hub and a standby already", "leave one: `knack hub leave HUB`");
    Err(error.with_code(Code::HUB_LIMIT))
}
