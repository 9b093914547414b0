//! Refusing the keys of devices that were signed out.
//!
//! A *lock* is a mark of a key or a folder, with a keyed hash of the pass that its orders must show. It does not name the vault, so
//! nothing that is stored links a member's profiles.
//!
//! Specification: `spec/vault.md`, "Passes".

use super::{
    Failure, Hub, Result, require,
    restoration::{self, kind},
    tables::Table,
};
use crate::{
    hub::{
        pass::Pass,
        request::{Action, Denial, Order, Request},
        storage::Storage,
    },
    id::NodeId,
    key::PublicKey,
    limits::{MESSAGE_BYTES_MAX, PASS_IDLE_MS, PASSES_MAX, PROFILES_MAX},
    time::Timestamp,
    vault::Part,
    wire,
};

/// Marks and their values, checked and not yet written.
pub(super) struct Locks(Vec<(Vec<u8>, u64)>);

impl Locks {
    pub fn write(self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        for (mark, number) in self.0 {
            storage.write(&mark, &number, Some(now.plus_ms(PASS_IDLE_MS)))?;
            restoration::record(storage, &mark, number, PASS_IDLE_MS)?;
        }
        Ok(())
    }
}

/// Whether a view has a mailbox. Any node can ask this of its storage, without the cost of making a [`Hub`].
#[doc(hidden)]
pub fn is_member(storage: &dyn Storage, view: &PublicKey) -> Result<bool> {
    storage.contains(&Table::Mailbox.key(&[view.as_bytes()]))
}

impl Hub {
    /// Whether only orders count in a view's name: what comes by another way shows no pass, so a lost phone may have signed it.
    ///
    /// # Errors
    /// When the storage fails.
    #[doc(hidden)]
    pub fn is_guarded(&self, storage: &dyn Storage, view: &PublicKey) -> Result<bool> {
        Ok(is_member(storage, view)?
            && storage.contains(&self.lock_of(view))?
            && !storage.contains(&self.left(view))?)
    }

    /// Whether a request for a node bears the signature of a guarded view, and was not left by that view's own order. `party` is
    /// what the hub has handed over with it.
    ///
    /// # Errors
    /// When the storage fails.
    #[doc(hidden)]
    pub fn lacks_pass(
        &self,
        storage: &dyn Storage,
        to: &NodeId,
        view: &PublicKey,
        party: Option<u64>,
    ) -> Result<bool> {
        let own = self.party_at(to, view);
        Ok(party != Some(own) && self.is_guarded(storage, view)?)
    }

    pub(super) fn note_leaving(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
    ) -> Result<()> {
        if self.is_guarded(storage, view)? {
            storage.remember(&self.left(view), now.plus_ms(PASS_IDLE_MS))?;
        }
        Ok(())
    }

    pub(super) fn note_return(&self, storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
        storage.remove(&self.left(view)).map(drop)
    }

    /// Denies an order that lacks a pass, and keeps the locks that it has opened from expiring.
    pub(super) fn check_pass(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        order: &Order,
    ) -> Result<(), Failure> {
        for (mark, number) in self.opened_by(storage, order)?.ok_or(Denial::SignedOut)?.0 {
            if storage.spend(&[self.allowance(now, "lock renewals", &[&mark], 1)])? {
                storage.write(&mark, &number, Some(now.plus_ms(PASS_IDLE_MS)))?;
            }
        }
        Ok(())
    }

    /// The locks that apply to an order; `None` unless it opens them all.
    pub(super) fn opened_by(&self, storage: &dyn Storage, order: &Order) -> Result<Option<Locks>> {
        let mut locks = Vec::new();
        for mark in self.marks_of(order) {
            let Some(number) = storage.read::<u64>(&mark)? else { continue };
            if !order.passes.iter().take(PASSES_MAX).any(|pass| self.number_of_pass(pass) == number) {
                return Ok(None);
            }
            locks.push((mark, number));
        }
        Ok(Some(Locks(locks)))
    }

    /// Reads the orders in a `rekey`. Each must open its present locks, or a lost phone could set new ones.
    pub(super) fn read_locks(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        orders: &[Part],
    ) -> Result<Locks, Failure> {
        // A view and a node for each.
        require(orders.len() <= 2 * (PROFILES_MAX + 1), Denial::Illegal)?;
        let mut locks = Vec::new();
        for bytes in orders {
            let Ok(Request::Order(order)) = wire::decode::<Request>(&bytes.0, MESSAGE_BYTES_MAX) else {
                return Err(Denial::Illegal.into());
            };
            let order = order.body();
            let Action::Lock { pass, .. } = &order.action else { return Err(Denial::Illegal.into()) };
            self.check(now, order)?;
            self.opened_by(storage, order)?.ok_or(Denial::SignedOut)?;
            locks.extend(self.marks_of(order).into_iter().map(|mark| (mark, self.number_of_pass(pass))));
        }
        Ok(Locks(locks))
    }

    fn left(&self, view: &PublicKey) -> Vec<u8> {
        self.mark("has left", &[view.as_bytes()])
    }

    fn lock_of(&self, key: &PublicKey) -> Vec<u8> {
        self.mark(kind::LOCKED_KEY, &[key.as_bytes()])
    }

    fn marks_of(&self, order: &Order) -> Vec<Vec<u8>> {
        let mut marks = vec![self.lock_of(&order.signer)];
        if let Action::Upload { folder, .. }
        | Action::Folder { folder, .. }
        | Action::Lock { folder: Some(folder), .. } = &order.action
        {
            marks.push(self.mark(kind::LOCKED_FOLDER, &[folder.name().as_bytes()]));
        }
        marks
    }

    fn number_of_pass(&self, pass: &Pass) -> u64 {
        self.keyed_number("pass", &[&pass.0.0])
    }
}
