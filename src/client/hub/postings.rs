//! Postings through hubs: having one's own hosted, reading a hub's list and adverts, and an operator's job board.

use std::time::Duration;

use futures::future::join_all;
use knackmesh_protocol::{
    advert::GetAdvert,
    hub::{
        HubAddress,
        alerts::JobRequest,
        request::{Action, Response},
    },
    job_search::ByText,
    key::{PublicKey, SecretKey},
    limits::{OWN_NOTICES_MAX, SUGGESTED_JOBS_MAX, SUGGESTED_OCCUPATIONS_MAX},
    terms::Region,
};
use tracing::debug;

use super::{
    Hubs, location,
    transport::{PROBE_WAIT, unexpected},
};
use crate::{
    Client, Connection,
    api::{
        Code, Error, Exit,
        admin::ListPeers,
        carried::{Bytes, Cbor},
        hub::{ListHostedPostings, ListJoinedHubs, ListMemberships, SearchAdverts},
        jobs::{
            ListCursors, ListHostingDuties, NoteHosting, SignHostings, SignUnhosting, TakeListed,
            TakePostings,
            hosting::{HostedPostingRow, HostingDuty, HostingReceipt, HostingState, ListCursor, Version},
            selection::Selection,
        },
        place::GetPlace,
    },
    clock::now,
    duties::Pass,
    hub_settings::HubSettings,
    inconsistent,
    partial::Partial,
    random,
    system::is_browser,
};

/// Postings that are signed in one call.
const SIGNED_AT_ONCE: usize = 4;
/// Between two readings of a hub's list by a running node, and after one that failed.
const LIST_EVERY_MS: u64 = 30_000;
/// For how long a reading serves a command.
const LIST_FRESH_MS: u64 = 1000;
/// After this a list is read from its start, which repairs whatever the home has lost or refused.
const LIST_AGAIN_MS: u64 = 86_400_000;
/// How long a command reads a list; a later one continues.
const LIST_PATIENCE: Duration = Duration::from_secs(10);
/// Pages in one reading, so that a hub cannot keep a client busy.
const LIST_PAGES_MAX: usize = 1000;
/// How long a search waits for the adverts' part in it, and how long before it asks a busy hub again.
const SEARCH_PATIENCE: Duration = Duration::from_secs(4);
const SEARCH_PAUSE: Duration = Duration::from_millis(100);
/// Connected nodes that are asked whether they are hubs.
const NEIGHBOURS_ASKED: usize = 8;

/// A hub that knows this home, with the key by which it does.
struct OwnHub {
    address: HubAddress,
    key: SecretKey,
    is_left: bool,
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Brings the hubs up to date with the home's postings. What a hub answers is saved with them, and is no error.
    /// Returns whether to ask again soon: something is unconfirmed, or a hub would not tell of a change.
    pub(crate) async fn deliver_postings(self) -> Result<bool, Error> {
        if !self.client.call(ListHostingDuties {}).await?.has_posted {
            return Ok(false);
        }
        let hubs = self.own_hubs().await?;
        let needs_node = hubs.iter().any(|hub| hub.address.url.is_none());
        let temporary = if needs_node { self.node_for_a_while().await? } else { None };
        let delivered = join_all(hubs.iter().map(|hub| self.deliver_postings_to(hub))).await;
        if let Some(node) = temporary {
            node.stop().await?;
        }
        delivered.into_iter().try_fold(false, |any, one| Ok(one? || any))
    }

    /// Fetches the postings that a selection needs. A phone reads the whole list only where it shows that.
    pub(crate) async fn fetch_postings_for(self, selection: &Selection) -> Result<(), Error> {
        // The hub must not learn what a discreet profile looks at.
        let may_tell = is_browser() && !self.client.privacy().is_discreet().await?;
        let request = match selection {
            Selection::Newest { .. } | Selection::Searched { .. } if is_browser() => JobRequest::Suggestions,
            Selection::Requiring(ids) if may_tell && ids.len() <= SUGGESTED_OCCUPATIONS_MAX => {
                JobRequest::Requiring(ids.clone())
            }
            Selection::Key(key) if may_tell => JobRequest::Posting(*key),
            _ => {
                self.catch_up_postings(selection.seeker().and_then(|seeker| seeker.region.clone())).await;
                return Ok(());
            }
        };
        for hub in self.listing_hubs().await? {
            // Without an answer, the screen shows what the phone has.
            let answer = self.order(&hub.address, &hub.key, Action::Jobs(request.clone())).await;
            if let Ok(Response::Postings(page)) = answer {
                let items =
                    page.items.iter().take(SUGGESTED_JOBS_MAX).map(|item| Bytes(item.encode())).collect();
                return self.client.call(TakePostings { items }).await;
            }
        }
        Ok(())
    }

    /// Reads what is new in a hub's list before a command lists postings, unless libp2p brings them.
    pub(crate) async fn catch_up_postings(self, region: Option<Region>) {
        let (region, fresh_ms) = match is_browser() {
            true => (region.or(self.own_region().await), LIST_EVERY_MS),
            false => (region, LIST_FRESH_MS),
        };
        let client = Client::connected(self.client.home().ok(), self.client.connection.clone());
        if matches!(self.client.connection, Connection::Home(_)) && !is_browser() {
            // If the home cannot be read, the reading below says so.
            let _ = client.hub().probe(PROBE_WAIT).await;
            client.associations().refresh().await;
        }
        // On a computer a screen does not wait for the network: its node reads the list.
        if (is_browser() || matches!(self.client.connection, Connection::Home(_)))
            && let Ok(Err(error)) =
                tokio::time::timeout(LIST_PATIENCE, client.hub().read_postings(region, fresh_ms)).await
        {
            debug!(%error, "a hub's postings were not read");
        }
    }

    /// The postings that the hub of this home hosts, by key.
    ///
    /// # Errors
    /// When the home is no hub.
    pub async fn hosted_postings(&self) -> Result<Vec<HostedPostingRow>, Error> {
        let mut rows: Vec<HostedPostingRow> = Vec::new();
        loop {
            let page = self.client.call(ListHostedPostings { after: rows.last().map(|row| row.key) }).await?;
            if page.is_empty() {
                return Ok(rows);
            }
            rows.extend(page);
        }
    }

    /// Whether the home depends on a hub's list for postings, and has not read it to its end at the last attempt.
    #[doc(hidden)]
    pub async fn are_postings_partial(&self) -> Result<bool, Error> {
        let hubs = if self.client.is_home_missing() { Vec::new() } else { self.listing_hubs().await? };
        if hubs.is_empty() {
            return Ok(false);
        }
        let cursors = self.client.call(ListCursors {}).await?;
        let latest = |hub: &OwnHub| cursors.iter().rfind(|one| one.hub == hub.address.node);
        Ok(!hubs.iter().filter_map(latest).any(|cursor| cursor.is_complete))
    }

    /// Reads a hub's list if that is due, and libp2p brings no postings.
    pub(crate) async fn follow_postings(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        if !self.listing_hubs().await?.is_empty() {
            self.read_postings(None, LIST_EVERY_MS).await?;
            let cursors = self.client.call(ListCursors {}).await?;
            let ends = cursors.iter().map(|one| one.asked.plus_ms(LIST_EVERY_MS));
            pass.again_at(ends.filter(|end| now() < *end).chain([now().plus_ms(LIST_EVERY_MS)]).min());
        }
        Ok(())
    }

    /// What the adverts change about a search: those of the hub that this home runs, or else of the first that answers. A new
    /// key signs, so the request names no member.
    pub(crate) async fn search_adverts(&self, text: &str) -> Result<Option<ByText>, Error> {
        while !is_browser() && HubSettings::path(self.client.home()?).exists() {
            match self.client.call(SearchAdverts { text: text.to_owned() }).await.or_log("the hub's adverts")
            {
                Some(Some(by_text)) => return Ok(Some(by_text)),
                Some(None) => {}
                None => break,
            }
        }
        let (hubs, key) = (self.reading_hubs().await?, SecretKey::from_seed(random()?));
        let asking = Box::pin(async {
            for hub in &hubs {
                loop {
                    let action = Action::Jobs(JobRequest::Search(text.to_owned()));
                    match self.order(&hub.address, &key, action).await {
                        Ok(Response::ByText(by_text)) => return Some(by_text),
                        // It is reading new adverts, a step for each request.
                        Err(error) if error.code == Code::HUB_BUSY => tokio::time::sleep(SEARCH_PAUSE).await,
                        _ => break,
                    }
                }
            }
            None
        });
        Ok(tokio::time::timeout(SEARCH_PATIENCE, asking).await.ok().flatten())
    }

    /// An advert from one of the home's hubs.
    pub(crate) async fn advert_at_own_hubs(&self, request: GetAdvert) -> Option<String> {
        for hub in self.reading_hubs().await.or_log("hubs")? {
            if let Some(text) = self.advert_at(&hub.address, &hub.key, request).await {
                return Some(text);
            }
        }
        None
    }

    /// An advert from a hub that the node is connected to. A node that is no hub does not learn what is wanted.
    pub(crate) async fn advert_at_neighbours(&self, request: GetAdvert) -> Option<String> {
        let mut peers = self.client.call(ListPeers {}).await.or_log("peers")?;
        // The nodes that it dialled include those that its owner chose.
        peers.sort_by_key(|peer| !peer.outbound);
        let hubs: Vec<HubAddress> = peers
            .iter()
            .filter_map(|peer| peer.peer_id.parse().ok())
            .map(HubAddress::of)
            .take(NEIGHBOURS_ASKED)
            .collect();
        let key = SecretKey::from_seed(random().ok()?);
        join_all(hubs.iter().map(|hub| self.advert_at(hub, &key, request))).await.into_iter().flatten().next()
    }

    async fn advert_at(&self, hub: &HubAddress, key: &SecretKey, request: GetAdvert) -> Option<String> {
        match Box::pin(self.order(hub, key, Action::Advert(request.digest))).await {
            Ok(Response::Advert(text)) => request.accept(&text?),
            _ => None,
        }
    }

    async fn own_hubs(&self) -> Result<Vec<OwnHub>, Error> {
        let (memberships, joined) =
            (self.client.call(ListMemberships {}).await?, self.client.call(ListJoinedHubs {}).await?);
        if memberships.is_empty() && joined.is_empty() {
            return Ok(Vec::new());
        }
        let keys = self.client.home()?.keys()?;
        let member = |address, is_left| OwnHub { address, key: keys.view.clone(), is_left };
        let mut hubs: Vec<OwnHub> =
            memberships.into_iter().map(|one| member(one.hub, one.left.is_some())).collect();
        for one in joined {
            hubs.retain(|known| !known.is_left || known.address.node != one.hub.node);
            if !hubs.iter().any(|known| known.address.node == one.hub.node) {
                hubs.push(OwnHub { address: one.hub, key: keys.node.clone(), is_left: false });
            }
        }
        Ok(hubs)
    }

    /// The hubs that the home uses or has joined, also as a guest.
    async fn reading_hubs(&self) -> Result<Vec<OwnHub>, Error> {
        let mut hubs = Vec::new();
        for own in self.gateways().await? {
            hubs.push(OwnHub { key: own.key(self.client.home()?.keys()?), address: own.hub, is_left: false });
        }
        Ok(hubs)
    }

    /// The hubs whose list the home needs: those with HTTPS, while it has no peer.
    async fn listing_hubs(&self) -> Result<Vec<OwnHub>, Error> {
        let mut hubs = self.reading_hubs().await?;
        hubs.retain(|hub| hub.address.url.is_some());
        if !hubs.is_empty() && !self.connected().await.is_empty() {
            hubs.clear();
        }
        Ok(hubs)
    }

    /// A phone reads only the jobs of its owner's country, unless she asks for another.
    async fn own_region(&self) -> Option<Region> {
        let wallet = self.client.wallet();
        let stated = wallet.profile(Default::default()).await.or_log("the profile")?.terms.region;
        self.client.call(GetPlace).await.or_log("the place")?.country().or(stated)
    }

    /// Reads the list of the first hub that answers, unless that was done in the last `fresh_ms`.
    async fn read_postings(&self, region: Option<Region>, fresh_ms: u64) -> Result<(), Error> {
        for hub in self.listing_hubs().await? {
            let (at, mut cursors) = (now(), self.client.call(ListCursors {}).await?);
            cursors.retain(|one| {
                one.hub == hub.address.node && at.unix_ms().abs_diff(one.begun.unix_ms()) < LIST_AGAIN_MS
            });
            // A list of all regions is continued, since that tells the hub nothing.
            let known = cursors.iter().find(|one| one.region.is_none() && one.is_complete);
            let mut cursor = match known.or_else(|| cursors.iter().find(|one| one.region == region)) {
                Some(known) => {
                    let age_ms = at.unix_ms().abs_diff(known.asked.unix_ms());
                    if known.is_complete && age_ms < fresh_ms {
                        return Ok(());
                    }
                    if known.has_failed && age_ms < LIST_EVERY_MS {
                        continue;
                    }
                    ListCursor { asked: at, ..known.clone() }
                }
                None => ListCursor {
                    hub: hub.address.node.clone(),
                    region: region.clone(),
                    after: 0,
                    begun: at,
                    asked: at,
                    is_complete: false,
                    has_failed: false,
                },
            };
            for _ in 0..LIST_PAGES_MAX {
                let action = Action::Postings { region: cursor.region.clone(), after: cursor.after };
                let asking = Box::pin(self.order(&hub.address, &hub.key, action));
                let mut items = Vec::new();
                (cursor.is_complete, cursor.has_failed) = (false, true);
                if let Ok(Ok(Response::Postings(page))) =
                    tokio::time::timeout(LIST_PATIENCE / 2, asking).await
                {
                    items = page.items.iter().map(|item| Bytes(item.encode())).collect();
                    (cursor.is_complete, cursor.has_failed) =
                        (!page.more, page.more && page.next <= cursor.after);
                    cursor.after = page.next;
                }
                self.client.call(TakeListed { items, cursor: cursor.clone() }).await?;
                if cursor.is_complete {
                    return Ok(());
                }
                if cursor.has_failed {
                    break;
                }
            }
        }
        Ok(())
    }

    async fn deliver_postings_to(&self, hub: &OwnHub) -> Result<bool, Error> {
        // The duties are read afterwards, so that a posting that another process has just had hosted is among them.
        let answer = match Box::pin(self.order(&hub.address, &hub.key, Action::Hosted)).await {
            Ok(Response::Hosted { postings, withdrawn, board }) if postings.len() <= OWN_NOTICES_MAX => {
                Ok((postings.iter().map(Version::from).collect::<Vec<_>>(), withdrawn, board))
            }
            Ok(_) => Err(unexpected()),
            Err(error) => Err(error),
        };
        let (mut duties, node) = (self.client.call(ListHostingDuties {}).await?, &hub.address.node);
        let open: Vec<HostingDuty> = duties.open.into_iter().filter(|duty| duty.hub == *node).collect();
        duties.withdrawn.retain(|one| one.hub == *node);
        let mut withdrawn: Vec<PublicKey> = duties.withdrawn.iter().map(|one| one.posting).collect();
        let receipts = match answer {
            Ok((hosted, known, board)) => {
                let surplus =
                    hosted.iter().filter(|one| open.iter().all(|duty| duty.version.posting != one.posting));
                let is_lost =
                    |posting| !known.contains(posting) && hosted.iter().all(|one| one.posting != *posting);
                let lost = duties.withdrawn.iter().filter(|one| is_lost(&one.posting));
                let lost = lost.take(OWN_NOTICES_MAX.saturating_sub(known.len() + surplus.clone().count()));
                let lost = lost.map(|one| Version { posting: one.posting, last: one.last, board: false });
                let ended: Vec<Version> = surplus.copied().chain(lost).collect();
                for version in ended {
                    if let Err(error) = self.unhost(hub, version).await {
                        debug!(%error, "a hub did not take a withdrawal");
                        withdrawn.retain(|posting| *posting != version.posting);
                    }
                }
                let site = board.as_deref().and_then(location::origin);
                let mut receipts = self.host_missing(hub, &open, &hosted, site).await?;
                if receipts.iter().any(|receipt| receipt.version.board && receipt.site.is_some()) {
                    let held = self.client.associations().held_at(&hub.address, &hub.key).await;
                    receipts
                        .iter_mut()
                        .for_each(|receipt| receipt.is_held = held.contains(&receipt.version.posting));
                }
                receipts
            }
            Err(error) => {
                let state = state_after(&error);
                // A hub that hosts nothing for this home has nothing to withdraw.
                if error.code != Code::HUB_NOT_MEMBER {
                    withdrawn.clear();
                }
                open.iter().map(|duty| failure(duty.version, state, &error)).collect()
            }
        };
        let is_open = withdrawn.len() < duties.withdrawn.len()
            || receipts.iter().any(|one| one.state == HostingState::Waiting);
        self.client.call(NoteHosting { receipts, withdrawn }).await?;
        Ok(is_open || !self.is_host(node))
    }

    async fn unhost(&self, hub: &OwnHub, version: Version) -> Result<(), Error> {
        if let Some(action) =
            self.client.call(SignUnhosting { hub: hub.address.node.clone(), version }).await?
        {
            Box::pin(self.order(&hub.address, &hub.key, action.0)).await?;
        }
        Ok(())
    }

    /// Hands over the postings of which the hub lacks the present version.
    async fn host_missing(
        &self,
        hub: &OwnHub,
        open: &[HostingDuty],
        hosted: &[Version],
        site: Option<String>,
    ) -> Result<Vec<HostingReceipt>, Error> {
        let success = |version| HostingReceipt {
            version,
            state: HostingState::Hosted,
            problem: None,
            site: site.clone(),
            is_held: false,
        };
        // A removed posting that the hub names again was restored by its operator.
        let versions = open
            .iter()
            .filter(|duty| !duty.is_removed || hosted.contains(&duty.version))
            .map(|duty| duty.version);
        let (held, missing): (Vec<Version>, Vec<Version>) =
            versions.partition(|version| hosted.contains(version));
        let mut receipts: Vec<HostingReceipt> = held.into_iter().map(success).collect();
        for some in missing.chunks(SIGNED_AT_ONCE) {
            let postings = some.iter().map(|version| version.posting).collect();
            for Cbor(hosting) in self.client.call(SignHostings { postings, owner: hub.key.public() }).await? {
                let (mandate, last) =
                    (hosting.mandate.body(), hosting.leases.last().ok_or_else(inconsistent)?);
                let version =
                    Version { posting: mandate.posting, last: last.body().sequence(), board: mandate.board };
                match Box::pin(self.order(&hub.address, &hub.key, Action::Host(Box::new(hosting)))).await {
                    Ok(Response::Done) => receipts.push(success(version)),
                    Ok(_) => receipts.push(failure(version, HostingState::Refused, &unexpected())),
                    Err(error) => {
                        receipts.push(failure(version, state_after(&error), &error));
                        if state_after(&error) == HostingState::Waiting {
                            return Ok(receipts);
                        }
                    }
                }
            }
        }
        Ok(receipts)
    }
}

fn state_after(error: &Error) -> HostingState {
    if error.code == Code::HUB_UNSUPPORTED && error.exit == Exit::Refused {
        HostingState::Removed
    } else if error.exit == Exit::Refused || error.code == Code::HUB_FULL {
        HostingState::Refused
    } else {
        HostingState::Waiting
    }
}

fn failure(version: Version, state: HostingState, error: &Error) -> HostingReceipt {
    let problem = match state {
        HostingState::Removed => "the hub's operator has removed it",
        _ => &error.message,
    };
    HostingReceipt { version, state, problem: Some(problem.to_owned()), site: None, is_held: false }
}
