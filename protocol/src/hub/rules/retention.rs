//! Idle members: warnings before a mailbox or vault is deleted, and the return of a member whose vault is left.
//!
//! Each view has one timer. It reads the present deletion dates when it fires, so a visit need not move it.

use serde::{Deserialize, Serialize};

use super::{
    Hub, MailEvent, Result, escrows,
    mail::{self, Recipient},
    mailboxes::Account,
    marks::DAY_MS,
    restoration::kind,
    tables::Table,
    vaults,
};
use crate::{
    hub::storage::Storage,
    key::PublicKey,
    limits::{DELETION_LAST_WARNING_MS, DELETION_WARNING_MS},
    time::Timestamp,
};

const PREFIX: &[u8] = b"retention of ";
const SLOT: &str = "deletion";

#[derive(Serialize, Deserialize)]
struct Timer {
    view: PublicKey,
    /// Warnings up to this instant were queued.
    checked: Timestamp,
    lapse: Option<Lapse>,
}

/// What is left of a mailbox that was closed as idle, for as long as its owner's vault exists.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Lapse {
    pub is_visitor: bool,
    /// The language of its notifications, if they went to the address that recovers the vault.
    language: Option<String>,
}

impl Lapse {
    /// Where notifications go when she returns.
    pub fn recipient(self, storage: &dyn Storage, view: &PublicKey) -> Result<Option<Recipient>> {
        Ok(recovery_address(storage, view)?
            .zip(self.language)
            .map(|(address, language)| Recipient { address, language }))
    }
}

fn key(view: &PublicKey) -> Vec<u8> {
    Table::State.key(&[PREFIX, view.as_bytes()])
}

pub(super) fn is_timer(key: &[u8]) -> bool {
    key.starts_with(&Table::State.key(&[PREFIX]))
}

pub(super) fn lapse(storage: &dyn Storage, view: &PublicKey) -> Result<Option<Lapse>> {
    Ok(storage.read::<Timer>(&key(view))?.and_then(|timer| timer.lapse))
}

/// A mailbox was opened.
pub(super) fn start(storage: &mut dyn Storage, now: Timestamp, view: PublicKey) -> Result<()> {
    mail::cancel(storage, &view, SLOT)?;
    check(storage, now, Timer { view, checked: now, lapse: None })
}

/// Records that an idle mailbox is about to be closed.
pub(super) fn note_lapse(storage: &mut dyn Storage, now: Timestamp, account: &Account) -> Result<()> {
    let (view, recovery) = (account.view, recovery_address(storage, &account.view)?);
    let recipient = account.recipient.clone().filter(|to| Some(&to.address) == recovery.as_ref());
    let lapse = Lapse { is_visitor: account.is_visitor, language: recipient.map(|to| to.language) };
    let checked = storage.read::<Timer>(&key(&view))?.map_or(Timestamp::EPOCH, |timer| timer.checked);
    storage.write(&key(&view), &Timer { view, checked, lapse: Some(lapse) }, Some(now))
}

/// Deletes the timer of a view that has neither a mailbox nor a vault.
pub(super) fn release(storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
    if Account::load(storage, view)?.is_none() && vaults::end_of(storage, view)?.is_none() {
        mail::cancel(storage, view, SLOT)?;
        storage.remove(&key(view))?;
    }
    Ok(())
}

pub(super) fn fire(storage: &mut dyn Storage, now: Timestamp, key: &[u8]) -> Result<()> {
    storage.read::<Timer>(key)?.map_or(Ok(()), |timer| check(storage, now, timer))
}

/// Queues a warning if one has become due, and sets the timer.
fn check(storage: &mut dyn Storage, now: Timestamp, timer: Timer) -> Result<()> {
    let view = timer.view;
    let mailbox = Account::load(storage, &view)?.map(|account| account.end());
    let vault = vaults::end_of(storage, &view)?.map(|(_, end)| end);
    if mailbox.or(vault).is_none() {
        return release(storage, &view);
    }
    let steps =
        |end: Timestamp| [DELETION_WARNING_MS, DELETION_LAST_WARNING_MS, 0].map(|ms| end.minus_ms(ms));
    let is_due =
        |end: &Timestamp| now < *end && steps(*end).iter().any(|at| timer.checked < *at && *at <= now);
    let (due_mailbox, due_vault) = (mailbox.filter(is_due), vault.filter(is_due));
    let event = MailEvent::Deletion { mailbox: due_mailbox, vault };
    if due_mailbox.or(due_vault).is_some()
        && !mail::queue(storage, now, &view, SLOT, event.clone())?
        && let Some(address) = recovery_address(storage, &view)?.filter(|_| due_vault.is_some())
    {
        let language = timer.lapse.as_ref().and_then(|lapse| lapse.language.clone());
        let to = Recipient { address, language: language.unwrap_or_else(|| "en".to_owned()) };
        mail::queue_to(storage, now, &view, SLOT, event, to)?;
    }
    let next = mailbox.into_iter().chain(vault).flat_map(steps).filter(|at| now < *at).min();
    storage.write(&key(&view), &Timer { checked: now, ..timer }, next.or(Some(now.plus_ms(DAY_MS))))
}

fn recovery_address(storage: &dyn Storage, view: &PublicKey) -> Result<Option<String>> {
    let Some((vault, _)) = vaults::end_of(storage, view)? else { return Ok(None) };
    Ok(escrows::plain(storage, vault)?.map(|(_, address)| address))
}

impl Hub {
    /// Gives the mailboxes and vaults that an earlier release stored their timers. After the first call it is one lookup.
    #[doc(hidden)]
    pub fn schedule_warnings(&self, storage: &mut dyn Storage) -> Result<()> {
        let done = Table::State.key(&[b"has retention timers"]);
        if storage.contains(&done)? {
            return Ok(());
        }
        for Account { view, .. } in self.accounts_and_owners(storage)? {
            if storage.contains(&key(&view))? {
                continue;
            }
            let has_lapsed = !self.has_mailbox(storage, &view)?
                && self.recalled(storage, kind::SUSPENDED, view.as_bytes())? != Some(0);
            let timer = Timer { view, checked: Timestamp::EPOCH, lapse: has_lapsed.then(Lapse::default) };
            storage.write(&key(&view), &timer, Some(Timestamp::EPOCH))?;
        }
        storage.write(&done, &true, None)
    }
}
