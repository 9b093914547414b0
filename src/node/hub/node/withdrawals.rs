//! Leases and series of tombstones at a node: a hub announces its members' leases, and nodes keep, pass on and announce
//! the series of those who withdrew.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    hub::{
        profiles::ProfileIndex,
        rules::{clock_jump, has_closed_catalogue, open_catalogue},
        series::Tombstones,
        withdrawals::{Archive, Head, Request, Withdrawals},
    },
    id::{Id, NodeId},
    key::PublicKey,
    message::{Item, Refusal, Replica},
    peer::{Change, Contact, Index, Output, RequestId, Wallet},
    request::TypedRequest,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};
use tracing::{debug, warn};

use crate::{
    api::Error,
    clock::now,
    network::{self, RequestFailure},
    runtime::{Node, NodeError},
    store::{Items, Store, StoreError, records::WITHDRAWALS},
};

/// The highest bit that is set in the tokens of these requests.
const SERIES: u64 = 1 << 56;

/// Series that are read at once.
const PAGE: usize = 100;

/// How long after a refusal the disk is tried again.
const SAVE_AGAIN_MS: u64 = 20_000;

/// A hub that holds its leases back waits so long after each offer for the next, but no longer than the maximum in all.
const QUIET_MS: u64 = 2_000;
const HOLD_MAX_MS: u64 = 60_000;

/// What a node announces for others.
pub(crate) struct Spreading {
    withdrawals: Withdrawals,
    /// Series that are not on the disk yet.
    unsaved: BTreeMap<Id, (Head, Tombstones)>,
    /// The members' withdrawals that a hub's `own.db` lacks, and so its replica.
    unstored: BTreeMap<PublicKey, Unstored>,
    /// Series that are to be deleted from the disk.
    ended: Vec<Id>,
    random: u64,
    save_at: Timestamp,
    store_at: Timestamp,
    held_back: Option<HeldBack>,
}

#[derive(Default)]
struct Unstored {
    ceiling: u64,
    /// The latest series that was new to the hub.
    series: Option<(Id, Tombstones)>,
}

/// Leases that wait until the neighbours have offered their tombstones: a restored hub may have missed a withdrawal.
struct HeldBack {
    until: Timestamp,
    latest: Timestamp,
    leases: BTreeMap<PublicKey, Signed<Summary>>,
}

/// The series on the disk, and those that wait for it.
struct Series<'a> {
    items: &'a Items,
    unsaved: &'a mut BTreeMap<Id, (Head, Tombstones)>,
    ended: &'a mut Vec<Id>,
}

impl Archive for Series<'_> {
    fn series(&self, id: &Id) -> Option<Tombstones> {
        let stored = || {
            let read = self.items.series(id);
            read.inspect_err(|error| warn!(%error, "a series of tombstones cannot be read")).ok()?
        };
        self.unsaved.get(id).map(|(_, series)| series.clone()).or_else(stored)
    }

    fn keep(&mut self, head: &Head, series: &Tombstones) {
        self.unsaved.insert(head.id, (*head, series.clone()));
        self.ended.retain(|id| *id != head.id);
        // Before the one that it replaces is deleted. A refusal is reported and retried by `save`.
        let _ = self.items.keep_series(head, series);
    }

    fn forget(&mut self, id: &Id) {
        self.unsaved.remove(id);
        self.ended.push(*id);
    }
}

impl Spreading {
    pub fn new(items: &Items, seed: &[u8; 32]) -> Self {
        let random = Id::of(seed).0.iter().take(8).fold(0, |number, byte| number << 8 | u64::from(*byte));
        let withdrawals = Withdrawals::new(items.series_heads(), random, now());
        Spreading {
            withdrawals,
            unsaved: BTreeMap::new(),
            unstored: BTreeMap::new(),
            ended: Vec::new(),
            random,
            save_at: Timestamp::EPOCH,
            store_at: Timestamp::EPOCH,
            held_back: None,
        }
    }

    /// Whether the response to a request with this token is about series.
    pub fn is_own(token: u64) -> bool {
        token / SERIES == 1
    }

    pub fn connected(&mut self, node: &NodeId) {
        self.withdrawals.connected(now(), node.clone());
    }

    pub fn disconnected(&mut self, node: &NodeId) {
        self.withdrawals.disconnected(node);
    }

    pub fn answered(&mut self, items: &Items, token: u64, result: Result<Vec<u8>, RequestFailure>) {
        let (withdrawals, series) = self.parts(items);
        withdrawals.answered(now(), RequestId(token % SERIES), result.ok().as_deref(), &series);
    }

    pub fn wake_at(&self) -> Option<Timestamp> {
        let save = (!self.unsaved.is_empty()).then_some(self.save_at);
        let store = (!self.unstored.is_empty()).then_some(self.store_at);
        let release = self.held_back.as_ref().map(|held| held.until);
        [self.withdrawals.wake_at(), save, store, release].into_iter().flatten().min()
    }

    /// Whether `network/` has every series.
    pub(super) fn is_saved(&self) -> bool {
        self.unsaved.is_empty()
    }

    /// Whether a hub's `own.db` has the withdrawals of a member.
    pub(super) fn is_stored(&self, view: &PublicKey) -> bool {
        !self.unstored.contains_key(view)
    }

    pub(super) fn note_unstored(&mut self, view: PublicKey, ceiling: u64, series: Option<(Id, Tombstones)>) {
        let unstored = self.unstored.entry(view).or_default();
        *unstored =
            Unstored { ceiling: ceiling.max(unstored.ceiling), series: series.or(unstored.series.take()) };
    }

    fn parts<'a>(&'a mut self, items: &'a Items) -> (&'a mut Withdrawals, Series<'a>) {
        (&mut self.withdrawals, Series { items, unsaved: &mut self.unsaved, ended: &mut self.ended })
    }

    /// Makes the series durable. What the disk refuses stays in memory, and is announced all the same.
    fn save(&mut self, items: &Items) {
        if self.unsaved.is_empty() || now() < self.save_at {
            return;
        }
        let save = || -> Result<(), StoreError> {
            for (head, series) in self.unsaved.values() {
                items.keep_series(head, series)?;
            }
            items.flush()
        };
        match save() {
            Ok(()) => self.unsaved.clear(),
            Err(error) => {
                warn!(%error, "series of tombstones are not saved yet; retrying");
                self.save_at = now().plus_ms(SAVE_AGAIN_MS);
            }
        }
    }
}

impl Node {
    /// Announces a member's lease that is due. A repeat is cheap, and a withdrawn or outdated lease is ignored.
    pub(crate) fn announce_lease(&mut self, lease: &Signed<Summary>) {
        let view = lease.body().view();
        if lease.body().sequence() <= self.withdrawn_ceiling(&view) {
            return;
        }
        match &mut self.spreading.held_back {
            Some(held) if self.shelf.summary(&view).is_none() => {
                held.leases.insert(view, lease.clone());
            }
            _ => {
                let outputs = self.peer.host(now(), lease);
                self.persist_hosted(outputs);
            }
        }
    }

    /// Drops a view's lease here, and stops placing it.
    pub(crate) fn stop_announcing(&mut self, view: &PublicKey) {
        if let Some(held) = &mut self.spreading.held_back {
            held.leases.remove(view);
        }
        let outputs = self.peer.stop_hosting(view);
        self.persist_hosted(outputs);
    }

    /// Stops announcing a member who is for employers now. Other nodes' copies last until their lease ends.
    pub(super) fn drop_public_lease(&mut self, view: &PublicKey) {
        self.stop_announcing(view);
        if self
            .shelf
            .summary(view)
            .is_some_and(|held| *held.body().reach().node() == self.own.identity.node_id)
        {
            let outputs = self.peer.drop_lease(view);
            self.persist_hosted(outputs);
        }
    }

    /// Has a hub store a member's withdrawal, and tells nobody of it.
    pub(super) fn keep_ceiling(&mut self, view: PublicKey, ceiling: u64) {
        self.spreading.note_unstored(view, ceiling, None);
        self.store_withdrawals(&[view]);
    }

    /// Keeps a series of the owner or of a member, applies its current tombstone here at once, and passes it on.
    pub(crate) fn take_tombstones(&mut self, series: &Tombstones) {
        let (withdrawals, mut archive) = self.spreading.parts(&self.shelf.items);
        withdrawals.take(now(), series, &mut archive);
        let admitted = self.spreading.unsaved.iter().find(|(_, (_, new))| new == series).map(|(id, _)| *id);
        if self.hub_server.is_some() {
            self.spreading.note_unstored(
                series.view(),
                series.ceiling(),
                admitted.map(|id| (id, series.clone())),
            );
            self.store_withdrawals(&[series.view()]);
        }
        self.spreading.save(&self.shelf.items);
        self.apply_due_tombstones();
    }

    /// What the disk refuses is tried again after a pause.
    fn store_withdrawals(&mut self, views: &[PublicKey]) {
        for view in views {
            if let Err(error) = self.store_withdrawal(view) {
                debug!(%error, "a withdrawal is not stored yet");
                self.spreading.store_at = now().plus_ms(SAVE_AGAIN_MS);
            }
        }
    }

    fn store_withdrawal(&mut self, view: &PublicKey) -> Result<(), Error> {
        if let (Some(server), Some(unstored)) = (&mut self.hub_server, self.spreading.unstored.get(view)) {
            server.profiles.touch([*view]);
            server.transact(&self.own.store, |hub, table| {
                hub.withdrawn(table, now(), view, unstored.ceiling)
            })?;
            if let Some((id, series)) = &unstored.series {
                self.own.store.expedite();
                let written = self.own.store.set_muted(&WITHDRAWALS.at(id), series);
                self.own.commit(written.map_err(Error::from))?;
            }
        }
        self.spreading.unstored.remove(view);
        Ok(())
    }

    /// Takes up the members' series that `network/` lacks, as after a restore. Without them, a node that missed a
    /// withdrawal would bring the profile back.
    pub(crate) fn recover_withdrawals(&mut self) -> Result<(), Error> {
        if self.hub_server.is_none() {
            return Ok(());
        }
        let is_closed = has_closed_catalogue(&self.own.store.mailboxes())?;
        let held =
            BTreeSet::from_iter(self.shelf.items.series_heads().into_iter().map(|head| head.id.to_string()));
        let (mut before, mut ended) = ("~".to_owned(), Vec::new());
        loop {
            let page = self.own.store.settings_between(WITHDRAWALS, "", &before, PAGE)?;
            let Some((last, _)) = page.last() else { break };
            before.clone_from(last);
            if is_closed {
                let mut ids = page.iter().filter_map(|(id, _)| id.parse::<Id>().ok());
                let removed = ids.try_for_each(|id| self.own.store.remove(&WITHDRAWALS.at(id)));
                self.own.commit(removed.map_err(Error::from))?;
                continue;
            }
            for (id, series) in page.iter().filter(|(id, _)| !held.contains(id)) {
                let (withdrawals, mut archive) = self.spreading.parts(&self.shelf.items);
                withdrawals.take(now(), series, &mut archive);
                ended.extend(id.parse::<Id>().ok().filter(|id| !self.spreading.unsaved.contains_key(id)));
            }
            self.spreading.save(&self.shelf.items);
        }
        self.spreading.ended.extend(ended);
        if let Some(server) = self.hub_server.as_mut().filter(|_| self.shelf.refused().is_none()) {
            server.transact(&self.own.store, |_, table| open_catalogue(table))?;
        }
        self.apply_due_tombstones();
        Ok(())
    }

    /// The highest ceiling that is known of a view; 0 for none.
    pub(crate) fn withdrawn_ceiling(&self, view: &PublicKey) -> u64 {
        let unstored = self.spreading.unstored.get(view).map_or(0, |unstored| unstored.ceiling);
        self.spreading.withdrawals.ceiling(view).max(self.peer.ceiling(view)).max(unstored)
    }

    /// A hub that knows nothing of the network announces nothing before `until`, by when its neighbours are connected.
    pub(crate) fn hold_leases_back(&mut self, until: Timestamp) {
        if self.peer.summaries() == 0 {
            let latest = until.plus_ms(HOLD_MAX_MS);
            self.spreading.held_back = Some(HeldBack { until, latest, leases: BTreeMap::new() });
        }
    }

    /// The response to the request `withdrawals`.
    pub(crate) fn answer_withdrawals(&mut self, from: &Contact, mut request: Request) -> Vec<u8> {
        let refused = |refusal| Request::response(Err(refusal));
        if !self.exchanges_series() {
            return refused(Refusal::NotKept);
        }
        if !self.spreading.unsaved.is_empty() {
            return refused(Refusal::Busy);
        }
        if let Request::Offer(all) = &mut request {
            all.retain(|series| !self.own.is_guarded(&series.view()));
            let (unannounced, public): (Vec<_>, _) =
                std::mem::take(all).into_iter().partition(|series| self.is_unannounced(series));
            *all = public;
            if !unannounced.iter().all(|series| self.retract(series)) {
                return refused(Refusal::Busy);
            }
            all.iter().for_each(|series| self.await_series(series.view()));
        }
        let (withdrawals, mut archive) = self.spreading.parts(&self.shelf.items);
        let response = withdrawals.respond(now(), from, &request, &mut archive);
        self.spreading.save(&self.shelf.items);
        if let Request::Offer(all) = &request {
            if let Some(held) = &mut self.spreading.held_back {
                held.until = held.until.max(now().plus_ms(QUIET_MS)).min(held.latest);
            }
            for series in all {
                let (view, ceiling) = (series.view(), self.withdrawn_ceiling(&series.view()));
                self.hub_saw_withdrawal(view, ceiling);
            }
        }
        Request::response(response)
    }

    fn is_unannounced(&self, series: &Tombstones) -> bool {
        self.hub_server.as_ref().is_some_and(|server| {
            // If the store cannot be read, the index knows.
            let is_stored = server.hub.is_unannounced(&self.own.store.mailboxes(), series);
            is_stored.unwrap_or_else(|_| server.profiles.has(&series.view()))
        })
    }

    /// Has a view's series kept if its summary is stored here. Hubs and full replicas keep all series.
    pub(crate) fn await_series(&mut self, view: PublicKey) {
        let is_selective = self.hub_server.is_none() && self.peer.replica() != Replica::Full;
        self.spreading.withdrawals.set_selective(is_selective);
        if is_selective && self.shelf.summary(&view).is_some() {
            self.spreading.withdrawals.await_series(now(), view);
        }
    }

    /// Follows a change that the peer has made.
    pub(crate) fn note_for_series(&mut self, change: &Change) {
        match change {
            Change::Keep(Item::Tombstone(tombstone)) => {
                self.hub_saw_withdrawal(tombstone.body().view(), tombstone.body().ceiling());
            }
            Change::Forget(view) => self.spreading.withdrawals.review(now(), view),
            _ => {}
        }
    }

    /// Carries out what is due for series.
    pub(crate) async fn settle_series(&mut self) -> Result<(), NodeError> {
        let (withdrawals, mut archive) = self.spreading.parts(&self.shelf.items);
        withdrawals.tend(now(), &mut archive);
        self.spreading.save(&self.shelf.items);
        if self.spreading.store_at <= now() {
            self.store_withdrawals(&Vec::from_iter(self.spreading.unstored.keys().copied()));
        }
        self.delete_ended_series();
        self.apply_due_tombstones();
        if let Some(held) = self.spreading.held_back.take_if(|held| held.until <= now()) {
            for lease in held.leases.into_values() {
                self.announce_lease(&lease);
            }
        }
        for (request, peer, bytes) in self.spreading.withdrawals.take_requests() {
            if self.exchanges_series() {
                let token = SERIES | request.0;
                self.send(network::Command::Request { token, peer, addresses: Vec::new(), bytes }).await?;
            } else {
                self.spreading.disconnected(&peer);
            }
        }
        Ok(())
    }

    /// A hub that distrusts its clock leaves them on the disk.
    fn delete_ended_series(&mut self) {
        let ended = std::mem::take(&mut self.spreading.ended);
        if ended.is_empty() || !matches!(clock_jump(&self.own.store.mailboxes(), now()), Ok(None)) {
            return;
        }
        if let Err(error) = ended.iter().try_for_each(|id| self.shelf.items.forget_series(id)) {
            warn!(%error, "a series of tombstones stays on the disk until it ends");
        }
        if self.hub_server.is_some() {
            let removed = ended.iter().try_for_each(|id| self.own.store.remove(&WITHDRAWALS.at(id)));
            if let Err(error) = self.own.commit(removed.map_err(Error::from)) {
                debug!(%error, "a series of tombstones is deleted at the next start");
            }
        }
    }

    /// Reads the series again, with those that had ended by a wrong clock.
    pub(super) fn reload_withdrawals(&mut self) {
        let unsaved = self.spreading.unsaved.values().map(|(head, _)| *head);
        let heads: BTreeMap<Id, Head> =
            self.shelf.items.series_heads().into_iter().chain(unsaved).map(|head| (head.id, head)).collect();
        self.spreading.withdrawals =
            Withdrawals::new(heads.into_values().collect(), self.spreading.random, now());
        self.peer.peers().iter().for_each(|node| self.spreading.connected(node));
    }

    /// A member keeps nothing for others and leaves its own series to its hubs.
    fn exchanges_series(&self) -> bool {
        !self.is_hub_member()
    }

    fn apply_due_tombstones(&mut self) {
        for (tombstone, is_news) in self.spreading.withdrawals.take_due() {
            let outputs = self.peer.apply_tombstone(now(), &tombstone, is_news && !self.is_hub_member());
            self.persist_hosted(outputs);
            let view = tombstone.body().view();
            if self.hub_server.is_some() && self.spreading.withdrawals.is_own(&view) {
                self.peer.feed(now(), view);
            }
        }
    }

    /// Applies the changes of hosting at once, so that the next search finds what is due.
    fn persist_hosted(&mut self, outputs: Vec<Output>) {
        for output in outputs {
            let Output::Persist(change) = output else { continue };
            self.shelf.apply(&change);
            self.note_for_jobs(&change);
            if let Some(witness) = &mut self.witness {
                witness.changed(&change);
            }
            if let Change::Forget(view) = &change {
                self.spreading.withdrawals.review(now(), view);
            }
            if Store::is_own(&change, &self.peer.view()) {
                self.unkept.push(change);
            }
        }
    }
}
