//! Withdrawal: what a view has published ends at every node that can be reached, whatever this home remembers of it.
//!
//! A home may have been restored from an older copy, run twice, or have had another clock. A withdrawal therefore covers what the view may
//! have signed until now, and a node that holds something newer still answers with it: the holder then signs above that. An acknowledgement
//! means that nothing of the view is held.

use std::collections::BTreeSet;

use super::{
    CommandId, Contact, Failure, Lent, Output, Peer, Pending, Rejection, Reply, admission::Source,
    party::Party,
};
use crate::{
    hub::{
        series::{self, Tombstones},
        signing::extent,
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::{CLOCK_SKEW_MAX_MS, LEASE_MAX_MS, WITHDRAWAL_NODES_MAX, WITHDRAWAL_WAIT_MS},
    message::{Acknowledgement, Item, Refusal, Response},
    request::Request,
    signed::Signed,
    summary::{Summary, Tombstone},
    time::Timestamp,
};

/// A withdrawal was made durable and handed to the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Withdrawn {
    /// The signed tombstone.
    pub tombstone: Signed<Tombstone>,
    /// Whether this home remembered a publication.
    pub was_published: bool,
    /// Nodes asked at once.
    pub asked: usize,
    /// Those that signed that they hold nothing of the view: promises, not proofs.
    pub acknowledgements: Vec<Signed<Acknowledgement>>,
    /// Nodes that refused, or answered with something newer to the end.
    pub refused: usize,
    /// Nodes asked that did not sign, be it that they are away.
    pub waiting: Vec<NodeId>,
}

pub(super) struct Withdrawal {
    pub deadline: Timestamp,
    /// Everybody who was asked.
    nodes: BTreeSet<NodeId>,
    waiting: BTreeSet<NodeId>,
    /// How often it may still be signed anew, above something newer.
    tries_left: u32,
    withdrawn: Withdrawn,
}

/// Something newer than what is withdrawn may turn up so often in one withdrawal.
const TRIES: u32 = 4;

impl Peer {
    pub(super) fn withdraw(&mut self, now: Timestamp, id: CommandId) {
        // After a long sleep the command may come before the wake that ends the lease.
        self.tend_publication(now);
        let publication = self.publication.take();
        let view = self.identity.view.public();
        // What a copy of this home signed until now, by any clock that nodes accept.
        let latest = now.plus_ms(2 * CLOCK_SKEW_MAX_MS).unix_ms();
        let ceiling = latest.max(self.last_sequence).max(self.catalogue.sequence(&view));
        let until = match &publication {
            Some(publication) => self.greatest_expiry.max(publication.summary.body().expires()),
            // What this home does not remember may last as long as anything can.
            None => now.plus_ms(LEASE_MAX_MS),
        };
        let tombstone = self.sign_withdrawal(now, ceiling, until);
        self.places.end();
        let mut nodes = self.connected.clone();
        nodes.extend(self.places.keepers().take(WITHDRAWAL_NODES_MAX).cloned());
        self.places.forget_keepers();
        let withdrawn = Withdrawn {
            tombstone,
            was_published: publication.is_some(),
            asked: nodes.len(),
            acknowledgements: Vec::new(),
            refused: 0,
            waiting: Vec::new(),
        };
        let deadline = now.plus_ms(WITHDRAWAL_WAIT_MS);
        let withdrawal =
            Withdrawal { deadline, nodes, waiting: BTreeSet::new(), tries_left: TRIES, withdrawn };
        self.withdrawals.insert(id, withdrawal);
        self.ask_to_delete(id);
    }

    /// Applies the holder's own tombstones, which hubs and other nodes spread. What is to be persisted comes with the next
    /// [`Peer::handle`].
    pub fn withdraw_series(&mut self, now: Timestamp, tombstones: &Tombstones) {
        if let Some(tombstone) = tombstones.current(now) {
            self.keep_own(now, &Item::Tombstone(tombstone.clone()));
        }
        let ceiling = tombstones.ceiling();
        self.last_sequence = self.last_sequence.max(ceiling);
        if self.publication.take_if(|p| p.summary.body().sequence() <= ceiling).is_some() {
            self.places.end();
        }
        self.persist_publication();
    }

    /// Signs, keeps and announces a withdrawal.
    fn sign_withdrawal(&mut self, now: Timestamp, ceiling: u64, until: Timestamp) -> Signed<Tombstone> {
        let tombstone = Tombstone::up_to(self.identity.view.public(), ceiling, until, self.agreed_time(now));
        let tombstone = Signed::sign(tombstone, &self.identity.view);
        self.last_sequence = self.last_sequence.max(ceiling);
        self.greatest_expiry = self.greatest_expiry.max(until);
        // The tombstone first: killed in between, the next start finds it and ends the publication. The other way round
        // it would find a summary that nobody can withdraw.
        self.announce(now, Item::Tombstone(tombstone.clone()));
        self.persist_publication();
        tombstone
    }

    /// Asks everybody whom a withdrawal concerns, from the beginning.
    fn ask_to_delete(&mut self, id: CommandId) {
        let Some(withdrawal) = self.withdrawals.get_mut(&id) else { return };
        withdrawal.waiting = withdrawal.nodes.clone();
        withdrawal.withdrawn.acknowledgements.clear();
        withdrawal.withdrawn.refused = 0;
        let (nodes, tombstone) = (withdrawal.nodes.clone(), withdrawal.withdrawn.tombstone.clone());
        for node in nodes {
            let pending = Pending::Withdraw { command: id, to: node.clone(), tombstone: tombstone.id() };
            self.send(node, &Request::Withdraw(tombstone.clone()), pending);
        }
    }

    /// Starts a pending withdrawal over with a new tombstone.
    fn ask_again(&mut self, now: Timestamp, id: CommandId, tombstone: Signed<Tombstone>) {
        if let Some(withdrawal) = self.withdrawals.get_mut(&id) {
            withdrawal.deadline = now.plus_ms(WITHDRAWAL_WAIT_MS);
            withdrawal.withdrawn.tombstone = tombstone;
        }
        self.ask_to_delete(id);
    }

    /// Another node's withdrawal, asked of us directly.
    pub(super) fn delete(
        &mut self,
        now: Timestamp,
        tombstone: Signed<Tombstone>,
        from: &Contact,
        lent: &Lent<'_>,
    ) -> Response {
        let (id, view) = (tombstone.id(), tombstone.body().view());
        match self.admit(now, &Item::Tombstone(tombstone), &Source::told(Party::of(from), lent)) {
            Ok(_) | Err(Rejection::Outdated) => {}
            Err(Rejection::Full) => return Response::Refused(Refusal::Busy),
            Err(_) => return Response::Refused(Refusal::NotCurrent),
        }
        if let Some((newer, _)) = self.catalogue.summary_of(&view) {
            // What is not held after all, since its index was lost, cannot be shown: whoever asks again is told.
            let held = lent.index.summary(&view).filter(|summary| summary.id() == newer);
            return match held {
                Some(summary) => Response::Items(vec![Item::Summary(summary)]),
                None => Response::Refused(Refusal::Busy),
            };
        }
        let word = Acknowledgement { node: self.identity.node.public(), tombstone: id, at: now };
        Response::Deleted(Signed::sign(word, &self.identity.node))
    }

    pub(super) fn acknowledged(
        &mut self,
        now: Timestamp,
        command: CommandId,
        from: &NodeId,
        asked: Id,
        response: Result<Response, Failure>,
    ) {
        let view = self.identity.view.public();
        let is_time_unknown = self.clock_difference().is_none();
        let Some(withdrawal) = self.withdrawals.get_mut(&command) else { return };
        // Of the answers to what was signed anew since, none counts.
        if withdrawal.withdrawn.tombstone.id() != asked {
            return;
        }
        withdrawal.waiting.remove(from);
        match response {
            Ok(Response::Deleted(word))
                if word.body().tombstone == asked && NodeId::of(&word.body().node) == *from =>
            {
                withdrawal.withdrawn.acknowledgements.push(word);
            }
            Ok(Response::Items(items)) => {
                withdrawal.withdrawn.refused += 1;
                let ceiling = withdrawal.withdrawn.tombstone.body().ceiling();
                let is_newer =
                    |s: &&Signed<Summary>| s.body().view() == view && s.body().sequence() > ceiling;
                let newer = items
                    .iter()
                    .filter_map(Item::summary)
                    .filter(is_newer)
                    .max_by_key(|s| s.body().sequence());
                if let Some(newer) = newer
                    && withdrawal.tries_left > 0
                {
                    withdrawal.tries_left -= 1;
                    let (ceiling, until) = extent(newer.body());
                    let tombstone = self.sign_withdrawal(now, ceiling, until.max(self.greatest_expiry));
                    self.ask_again(now, command, tombstone);
                }
            }
            // The local clock may be ahead. The first reconciliation after connecting reveals the skew.
            Ok(Response::Refused(Refusal::NotCurrent)) if is_time_unknown => {
                withdrawal.withdrawn.refused += 1;
                withdrawal.waiting.insert(from.clone());
            }
            Ok(_) => withdrawal.withdrawn.refused += 1,
            Err(_) => {}
        }
    }

    /// Answers withdrawals of which everybody was heard, or that have waited long enough.
    pub(super) fn tend_withdrawals(&mut self, now: Timestamp) {
        let done = |w: &Withdrawal| w.waiting.is_empty() || w.deadline <= now;
        let finished: Vec<CommandId> =
            self.withdrawals.iter().filter(|(_, w)| done(w)).map(|(id, _)| *id).collect();
        for id in finished {
            if let Some(Withdrawal { nodes, mut withdrawn, .. }) = self.withdrawals.remove(&id) {
                let signed: BTreeSet<NodeId> =
                    withdrawn.acknowledgements.iter().map(|word| NodeId::of(&word.body().node)).collect();
                withdrawn.waiting = nodes.difference(&signed).cloned().collect();
                self.outputs.push(Output::Reply(id, Reply::Withdrawn(withdrawn)));
            }
        }
    }

    /// Whether the view has withdrawn what it published, as far as is known here.
    pub fn has_withdrawn(&self, view: &PublicKey) -> bool {
        let stands =
            |tombstone: &Signed<Tombstone>| !self.audience.has_republished(view, tombstone.body().ceiling());
        self.catalogue.tombstone(view).is_some_and(stands) && self.catalogue.summary_of(view).is_none()
    }

    /// Until when nodes show what another copy of this home published; `None` where that is not so, or not known.
    pub fn published_elsewhere(&self) -> Option<Timestamp> {
        let held = self.catalogue.summary_of(&self.identity.view.public());
        held.filter(|_| self.publication.is_none()).map(|(_, expires)| expires)
    }

    /// Somebody brought something newer of this very view than is known here: another copy of this home signed it, or this one before
    /// it was restored from an older copy. What the holder did last counts.
    pub(super) fn meet_own(&mut self, now: Timestamp, item: &Item) {
        let Some(publication) = self.publication.clone() else {
            self.end_leftover(now, item);
            return;
        };
        if publication.is_series() {
            self.end_series_if_over(now);
            return;
        }
        if self.catalogue.is_believed(&publication.summary, now) {
            return;
        }
        if signed_at(item) < publication.summary.body().issued()
            && self.publish_under(now, publication.consent, publication.openings).is_ok()
        {
            return;
        }
        self.publication = None;
        self.places.end();
        self.persist_publication();
    }

    /// Ends a summary that was signed before the withdrawal, and escaped it since the sequence was ahead.
    fn end_leftover(&mut self, now: Timestamp, item: &Item) {
        if let Some(withdrawn) = self.catalogue.tombstone(&item.view()).map(Signed::body)
            && let Item::Summary(summary) = item
            && signed_at(item) <= withdrawn_at(withdrawn)
        {
            let (ceiling, until) = extent(summary.body());
            let until = until.max(withdrawn.kept_until());
            self.sign_withdrawal(now, ceiling, until);
        }
    }

    /// Signs a withdrawal anew that others take for one of the future, once their clocks are known.
    pub(super) fn correct_withdrawal(&mut self, now: Timestamp) {
        let latest = self.agreed_time(now).plus_ms(CLOCK_SKEW_MAX_MS);
        if self.publication.is_none()
            && let Some(withdrawn) = self.catalogue.tombstone(&self.identity.view.public()).map(Signed::body)
            && withdrawn.issued() > latest
        {
            let ceiling = withdrawn.ceiling().saturating_add(1);
            let tombstone = self.sign_withdrawal(now, ceiling, withdrawn.kept_until());
            for id in self.withdrawals.keys().copied().collect::<Vec<_>>() {
                self.ask_again(now, id, tombstone.clone());
            }
        }
    }
}

/// When the holder signed an item. One of a series is issued later than that.
fn signed_at(item: &Item) -> Timestamp {
    match item {
        Item::Summary(summary) => series::signed_at(summary.body()),
        Item::Tombstone(tombstone) => withdrawn_at(tombstone.body()),
    }
}

/// The ceiling of a withdrawal is no earlier than its signing.
fn withdrawn_at(tombstone: &Tombstone) -> Timestamp {
    tombstone.issued().min(Timestamp::from_unix_ms(tombstone.ceiling()))
}
