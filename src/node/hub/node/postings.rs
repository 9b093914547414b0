//! Postings at a hub: announcing the hosted ones, listing all that its node holds, caching adverts, and the job board.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    advert,
    hub::{
        moderation::Measure,
        request::Response,
        rules::{HostedPosting, Work},
        storage::StorageError,
    },
    id::Id,
    key::PublicKey,
    limits::HUB_ADVERT_FETCHES_MAX,
    request::TypedRequest,
    text::shown,
};

use super::{forwarding::Purpose, operation::by_command, server::Server, syndication::board_of};
use crate::{
    api::{
        Code, Error, Exit,
        jobs::{
            hosting::{BoardJob, BoardPage, BoardRevision, HostedPostingRow},
            postings::Listing,
        },
    },
    clock::now,
    runtime::Node,
    store::Store,
};

/// Postings in one step of periodic work, and in one answer to the operator.
const STEP: usize = 100;
/// Jobs on one page of the board.
const BOARD_PAGE: usize = 50;

impl Server {
    /// An advert that the hub hosts or has cached. One that cannot be read counts as missing.
    pub(crate) fn advert(&self, store: &Store, digest: Id) -> Option<String> {
        self.hub.advert(&store.mailboxes(), digest).ok().flatten()
    }
}

#[knackmesh_macros::operations]
impl Node {
    /// What the node holds of a posting has changed.
    pub(crate) fn note_posting_for_hub(&mut self, posting: PublicKey) {
        if let Some(server) = &mut self.hub_server {
            server.unlisted.insert(posting);
            server.due_at = tokio::time::Instant::now();
        }
    }

    /// Takes up the listed postings and withdrawals that `network/` lacks, as after a restore.
    pub(crate) fn recover_postings(&mut self) -> Result<(), StorageError> {
        let Some(server) = &self.hub_server else { return Ok(()) };
        let (table, held) = (self.own.store.mailboxes(), BTreeSet::from_iter(self.notices.keys()));
        let mut after = None;
        loop {
            let mut keys = server.hub.listed(&table, after.as_ref(), STEP)?;
            let Some(last) = keys.last() else { return Ok(()) };
            after = Some(*last);
            keys.retain(|key| !held.contains(key));
            if let Response::Postings(page) = server.hub.page_of_postings(&table, &keys)? {
                for item in &page.items {
                    match server.hub.hosted_posting(&table, now(), &item.view())? {
                        Some(hosted) => self.notices.announce_for(now(), item, &hosted.owner),
                        None => self.notices.learn(now(), item),
                    }
                }
            }
        }
    }

    /// Whether [`Node::tend_hub_postings`] has more to do at once.
    pub(super) fn has_unlisted_postings(&self) -> bool {
        self.hub_server.as_ref().is_some_and(|server| !server.unlisted.is_empty())
    }

    /// One step of listing and announcing. Withdrawals from the network come first, so that nothing withdrawn is renewed.
    pub(super) fn tend_hub_postings(&mut self) -> Result<(), StorageError> {
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        let (store, notices) = (&self.own.store, &mut self.notices);
        let changed: Vec<PublicKey> = server.unlisted.iter().take(STEP).copied().collect();
        let is_due = server.hub.next_at(&store.mailboxes(), Work::Postings)?.is_some_and(|at| at <= now());
        if changed.is_empty() && !is_due {
            return Ok(());
        }
        let decision = server.decide(store, |hub, table| {
            for posting in &changed {
                match notices.newest(posting) {
                    Some(item) => hub.saw_posting(table, now(), &item)?,
                    None => hub.lost_posting(table, posting)?,
                }
            }
            hub.due_postings(table, now(), STEP)
        })?;
        for (owner, item) in &decision.value {
            notices.announce_for(now(), item, owner);
            let hosted = server.hub.hosted_posting(&store.mailboxes(), now(), &item.view());
            if matches!(hosted, Ok(Some(job)) if job.is_on_board) {
                server.statistics.note_job(&item.view());
            }
        }
        decision.saved?;
        for posting in &changed {
            server.unlisted.remove(posting);
        }
        Ok(())
    }

    /// How many more requests for adverts can begin.
    pub(super) fn advert_room(&self) -> usize {
        self.hub_server
            .as_ref()
            .map_or(0, |server| HUB_ADVERT_FETCHES_MAX.saturating_sub(server.outgoing.adverts()))
    }

    pub(super) async fn fetch_due_adverts(&mut self) -> Result<(), StorageError> {
        let room = self.advert_room();
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        for fetch in server.transact(&self.own.store, |hub, table| hub.due_adverts(table, now(), room))? {
            if fetch.to == self.own.identity.node_id {
                let response = self.answer_advert(fetch.request);
                self.cache_advert(&fetch.posting, &response);
            } else {
                let request = fetch.request.to_request();
                self.send_as_hub(fetch.to, Vec::new(), request, Purpose::Advert(fetch.posting)).await;
            }
        }
        Ok(())
    }

    /// What the disk refuses is fetched again.
    pub(super) fn cache_advert(&mut self, posting: &PublicKey, response: &[u8]) {
        if let Some(server) = &mut self.hub_server {
            let _ =
                server.transact(&self.own.store, |hub, table| hub.fetched_advert(table, posting, response));
        }
    }

    #[operation(Computer, role = Owner)]
    pub(crate) fn list_hosted_postings(
        &mut self,
        mut after: Option<PublicKey>,
    ) -> Result<Vec<HostedPostingRow>, Error> {
        let (server, store) = self.operated_hub()?;
        let (table, mut rows) = (store.mailboxes(), Vec::new());
        // An empty answer ends the list, so a page of postings that are over is skipped.
        while rows.is_empty() {
            let keys = server.hub.hosted_postings(&table, after.as_ref(), STEP)?;
            let Some(last) = keys.last() else { break };
            after = Some(*last);
            for key in &keys {
                rows.extend(server.hub.hosted_posting(&table, now(), key)?.as_ref().map(row));
            }
        }
        if server.settings.url.is_none() {
            rows.iter_mut().for_each(|row| row.is_on_board = false);
        }
        Ok(rows)
    }

    #[operation(Computer, role = Owner)]
    pub(crate) async fn remove_hosted_posting(&mut self, posting: PublicKey) -> Result<(), Error> {
        let unknown =
            Error::new(Exit::Refused, "this hub hosts no such posting", "`knack hub jobs` lists them");
        match self.rule(&by_command(Measure::TakeDown(posting))).await {
            Err(error) if error.code == Code::MODERATION_UNKNOWN => {
                Err(unknown.with_code(Code::POSTING_NOT_FOUND))
            }
            ruled => ruled.map(drop),
        }
    }

    #[operation(name = GetBoardRevision, Computer)]
    pub(crate) fn board_revision(&mut self) -> Result<BoardRevision, Error> {
        let (server, store) = self.operated_hub()?;
        Ok(BoardRevision {
            postings: store.board_changes(),
            home: store.revision(),
            approval: server.settings.moderation.approve,
            day: now().unix_ms() / 86_400_000,
        })
    }

    #[operation(name = GetBoardPage, Computer)]
    pub(crate) fn board_page(&mut self, after: Option<PublicKey>) -> Result<BoardPage, Error> {
        let (server, store) = self.operated_hub()?;
        let (table, mut jobs, mut edited) = (store.mailboxes(), Vec::new(), Vec::new());
        let keys = server.hub.board(&table, after.as_ref(), BOARD_PAGE + 1)?;
        for key in keys.iter().take(BOARD_PAGE) {
            let hosted = server.hub.hosted_posting(&table, now(), key)?;
            if let Some(hosted) = hosted.filter(|hosted| hosted.is_on_board) {
                jobs.push(Listing::new(&hosted.lease, false));
                edited.push(hosted.edited);
            }
        }
        let parties = jobs.iter().map(|job| self.own.poster(job)).collect();
        Ok(BoardPage { jobs, parties, edited, next: (keys.len() > BOARD_PAGE).then(|| keys[BOARD_PAGE - 1]) })
    }

    #[operation(name = GetBoardJob, Computer)]
    pub(crate) fn board_job(&mut self, posting: PublicKey) -> Result<Option<BoardJob>, Error> {
        let (server, store) = self.operated_hub()?;
        let table = store.mailboxes();
        let hosted = server.hub.hosted_posting(&table, now(), &posting)?.filter(|hosted| hosted.is_on_board);
        let found = match hosted {
            Some(hosted) => Some((hosted.lease, None)),
            None => (server.hub.partner_job(&table, now(), &posting)?)
                .and_then(|(lease, partner)| Some((lease, Some(board_of(&partner)?)))),
        };
        let Some((lease, partner)) = found else { return Ok(None) };
        let listing = Listing::new(&lease, false);
        let text =
            listing.details.text.map(|digest| server.hub.advert(&table, digest)).transpose()?.flatten();
        Ok(text.map(|text| BoardJob {
            party: self.own.poster(&listing),
            listing,
            text: advert::plain(&text),
            partner,
        }))
    }
}

fn row(hosted: &HostedPosting) -> HostedPostingRow {
    let (listing, lease) = (Listing::new(&hosted.lease, false), hosted.lease.body());
    HostedPostingRow {
        key: listing.key,
        title: shown(lease.content().title()),
        is_job: lease.content().is_role(),
        organisation: listing.details.organisation.as_deref().map(shown),
        by: lease.by().clone(),
        owner: hosted.owner,
        ends: hosted.ends,
        is_on_board: hosted.is_on_board,
    }
}
