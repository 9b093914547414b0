//! What the home's hub should have of its postings, and what the hub has confirmed.

use knackmesh_protocol::{
    hub::{
        postings::{Hosting, last_sequence, suits_board},
        request::Action,
    },
    id::NodeId,
    key::PublicKey,
    limits::{JOINED_HUBS_MAX, LEASE_MAX_MS},
    notice::Announced,
    posting::Details,
    signed::Signed,
    summary::Tombstone,
};

use super::postings::{Own, OwnNotice, SETTING};
use crate::{
    api::{
        Code, Error, Exit,
        carried::Cbor,
        hub::site::{JOBS_PATH, job_code},
        jobs::{
            hosting::{
                BoardNeed, BoardState, HostingDuties, HostingDuty, HostingReceipt, HostingState, ListCursor,
                PostingAtHub, Version, WithdrawnPosting,
            },
            postings::Listing,
        },
    },
    clock::now,
    open_home::OpenHome,
    store::records::{self, Key},
    system::is_browser,
};

const CURSORS: Key<Vec<ListCursor>> = records::POSTING_CURSORS.of();

impl OwnNotice {
    fn version(&self) -> Version {
        Version { posting: self.key(), last: last_sequence(self.notice.body()), board: self.board }
    }

    /// The hub's answer about the present version.
    fn current_receipt(&self) -> Option<&HostingReceipt> {
        self.receipt.as_ref().filter(|receipt| receipt.version == self.version())
    }

    fn at_hub(&self, hub: String, is_required: bool, is_hosted: bool) -> PostingAtHub {
        let receipt = self.current_receipt();
        let state = receipt.map_or(HostingState::Waiting, |receipt| receipt.state);
        let site = receipt.and_then(|receipt| receipt.site.as_ref());
        let board = match state {
            _ if !self.board => BoardState::Off,
            _ if !suits_board(self.notice.body().content(), self.details()) => BoardState::Incomplete,
            HostingState::Hosted if site.is_some() && receipt.is_some_and(|receipt| receipt.is_held) => {
                BoardState::Held
            }
            HostingState::Hosted if site.is_some() => BoardState::Shown,
            HostingState::Hosted => BoardState::Unavailable,
            _ => BoardState::Waiting,
        };
        let site = site.filter(|_| board == BoardState::Shown);
        // Only a workspace knows that its hub runs a release with short links.
        let name = if is_hosted { job_code(&self.key()) } else { self.key().to_string() };
        PostingAtHub {
            hub,
            state,
            problem: receipt.and_then(|receipt| receipt.problem.clone()),
            is_required,
            board,
            board_url: site.map(|site| format!("{site}{JOBS_PATH}/{name}")),
        }
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The open postings, each with how it stands at its hub.
    #[operation(name = ListOwnPostings, tuple)]
    pub(crate) fn own_postings(&self) -> Result<Vec<Listing>, Error> {
        let (Own { notices: own, is_suspended, .. }, at) = (self.own_notices()?, now());
        let (used, joined) = (self.used_hubs()?, self.joined_hubs()?);
        let label = |hub: &NodeId| {
            let used = used.iter().find(|one| one.hub.node == *hub).map(|one| one.label());
            let joined = || joined.iter().find(|one| one.hub.node == *hub).map(|one| one.label());
            used.or_else(joined).unwrap_or_else(|| hub.to_string())
        };
        let is_hosted = self.home.host().is_some();
        // The directory arrives before the next pass over the postings.
        let is_barred = is_suspended
            || (is_hosted && !own.is_empty() && self.vouching().bars(self.identity.root.did().as_str()));
        let at_hub = |own: &OwnNotice| match own.details() {
            Details { hub_node: Some(hub), .. } if is_barred => Some(PostingAtHub {
                state: HostingState::Removed,
                problem: Some("the hub has barred your organisation, or holds it for a decision".to_owned()),
                board: if own.board { BoardState::Waiting } else { BoardState::Off },
                board_url: None,
                ..own.at_hub(label(hub), true, is_hosted)
            }),
            Details { hub_node: Some(hub), .. } => Some(own.at_hub(label(hub), !used.is_empty(), is_hosted)),
            // It was posted before joining, and the next pass names the hub.
            Details { node: Some(_), .. } => {
                used.first().map(|first| own.at_hub(first.label(), true, is_hosted))
            }
            _ => None,
        };
        let listing = |own: &OwnNotice| Listing { hub: at_hub(own), ..Listing::new(&own.notice, true) };
        Ok(own.iter().filter(|own| own.is_open(at)).map(listing).collect())
    }

    #[operation(name = ListHostingDuties)]
    pub(crate) fn hosting_duties(&self) -> Result<HostingDuties, Error> {
        let (mut own, at) = (self.own_notices()?, now());
        let duty = |own: &OwnNotice| {
            let is_removed =
                own.current_receipt().is_some_and(|receipt| receipt.state == HostingState::Removed);
            Some(HostingDuty { hub: own.details().hub_node.clone()?, version: own.version(), is_removed })
        };
        let open = own.notices.iter().filter(|own| own.is_open(at)).filter_map(duty).collect();
        if own.is_suspended {
            let suspended = own.notices.iter().filter_map(OwnNotice::withdrawal);
            // The owner has not withdrawn them, and is not warned of a delay.
            own.withdrawn.extend(suspended.map(|one| WithdrawnPosting { is_confirmed: true, ..one }));
        }
        own.withdrawn.retain(|one| at < one.ends);
        Ok(HostingDuties { has_posted: own.next > 0, open, withdrawn: own.withdrawn })
    }

    /// A hosting for each of these postings that is open.
    #[operation(Computer, role = Staff)]
    pub(crate) fn sign_hostings(
        &self,
        postings: &[PublicKey],
        owner: PublicKey,
    ) -> Result<Vec<Cbor<Hosting>>, Error> {
        let mut signed = Vec::new();
        for own in self.own_notices()?.notices.iter().filter(|own| postings.contains(&own.key())) {
            let text = own.details().text.map(|digest| self.stored_advert(digest)).transpose()?.flatten();
            let keys = (&self.identity.root, &self.notice_key(own.number));
            let hosting = Hosting::sign(&own.notice, text.unwrap_or_default(), keys, owner, own.board)
                .map_err(|e| Error::new(Exit::Failed, e.to_string(), "post it again"))?;
            signed.push(Cbor(hosting));
        }
        Ok(signed)
    }

    /// The order that ends a hosting. `None` if the hub should have the posting.
    ///
    /// A posting that has only moved to another hub gets no tombstone, nor does one that this home never knew.
    #[operation(Computer, role = Staff)]
    pub(crate) fn sign_unhosting(
        &self,
        hub: &NodeId,
        version: Version,
    ) -> Result<Option<Cbor<Action>>, Error> {
        let (own, at, posting) = (self.own_notices()?, now(), version.posting);
        let time = self.trusted_time()?;
        let open = own.notices.iter().find(|own| own.key() == posting && own.is_open(time.get()));
        let tombstone = match open.filter(|_| !own.is_suspended) {
            Some(open) if open.details().hub_node.as_ref() == Some(hub) => return Ok(None),
            Some(_) => None,
            None => {
                let roots = self.former.iter().map(|keys| &keys.root).chain([&self.identity.root]);
                let mut keys = (0..own.next)
                    .rev()
                    .flat_map(|number| roots.clone().map(move |root| root.of_notice(number)));
                let tombstone =
                    Tombstone::up_to(posting, version.last.max(at.unix_ms()), at.plus_ms(LEASE_MAX_MS), at);
                keys.find(|key| key.public() == posting).map(|key| Signed::sign(tombstone, &key))
            }
        };
        Ok(Some(Cbor(Action::Unhost { posting, tombstone })))
    }

    #[operation(Computer, role = Staff)]
    pub(crate) fn note_hosting(
        &self,
        receipts: Vec<HostingReceipt>,
        withdrawn: Vec<PublicKey>,
    ) -> Result<(), Error> {
        let (mut own, at) = (self.own_notices()?, now());
        let time = self.trusted_time()?;
        let mut has_changed = own.withdrawn.extract_if(.., |one| time.has_reached(one.ends)).count() > 0;
        for one in
            own.withdrawn.iter_mut().filter(|one| !one.is_confirmed && withdrawn.contains(&one.posting))
        {
            // It is kept for a hub that is restored while readers hold the last lease.
            (one.is_confirmed, one.ends) = (true, one.ends.min(at.plus_ms(LEASE_MAX_MS)));
            has_changed = true;
        }
        for receipt in receipts {
            let posting = own.notices.iter_mut().find(|own| own.key() == receipt.version.posting);
            let Some(posting) = posting.filter(|own| own.version() == receipt.version) else { continue };
            // A hub that is not reached keeps what it has confirmed.
            let is_kept = receipt.state == HostingState::Waiting
                && posting.current_receipt().is_some_and(|known| known.state != HostingState::Waiting);
            if !is_kept && posting.receipt.as_ref() != Some(&receipt) {
                (posting.receipt, has_changed) = (Some(receipt), true);
            }
        }
        if has_changed {
            self.store.put(SETTING, &own)?;
        }
        Ok(())
    }

    #[operation(Computer, role = Recruiter, logs = "postings")]
    pub(crate) fn set_on_board(&self, posting: PublicKey, is_on: bool) -> Result<(), Error> {
        let mut own = self.own_notices()?;
        let Some(open) = own.notices.iter_mut().find(|own| own.key() == posting && own.is_open(now())) else {
            let error =
                Error::new(Exit::Usage, "you have no such posting", "list them: `knack job list --own`");
            return Err(error.with_code(Code::POSTING_NOT_FOUND));
        };
        if is_on {
            self.check_for_board(open.notice.body().content(), open.details())?;
        }
        open.board = is_on;
        Ok(self.store.put(SETTING, &own)?)
    }

    /// Fails if it is known beforehand that no job board would show this.
    pub(crate) fn check_for_board(&self, content: &Announced, details: &Details) -> Result<(), Error> {
        let unavailable = |message: &str, hint: &str| {
            Err(Error::new(Exit::Refused, message, hint).with_code(Code::BOARD_UNAVAILABLE))
        };
        if self.posting_hub()?.is_none() {
            return unavailable(
                "a job board belongs to a hub, and you use none",
                "ask an association for an employer's invitation, then `knack join LINK`",
            );
        }
        BoardNeed::of(content, details).map_or(Ok(()), |need| Err(need.error()))
    }

    /// The latest comes last.
    #[operation]
    pub(crate) fn list_cursors(&self) -> Result<Vec<ListCursor>, Error> {
        if is_browser() {
            return Ok(self.cursors.clone());
        }
        Ok(self.store.get(CURSORS)?.unwrap_or_default())
    }

    pub(crate) fn forget_list_cursors(&mut self) -> Result<(), Error> {
        self.cursors.clear();
        Ok(self.store.remove(CURSORS)?)
    }

    pub(crate) fn set_list_cursor(&mut self, cursor: ListCursor) -> Result<(), Error> {
        let mut cursors = self.list_cursors()?;
        cursors.retain(|one| (&one.hub, &one.region) != (&cursor.hub, &cursor.region));
        cursors.drain(..cursors.len().saturating_sub(JOINED_HUBS_MAX));
        cursors.push(cursor);
        if is_browser() {
            self.cursors = cursors;
            return Ok(());
        }
        Ok(self.store.put(CURSORS, &cursors)?)
    }
}
