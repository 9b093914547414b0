//! A vault's owner: the e-mails about changes to her access, and what a data request finds.

use serde::{Deserialize, Serialize};

use super::{Vault, owner_key, total, vault_key};
use crate::{
    hub::{
        moderation::VaultRecord,
        rules::{
            Hub, MailEvent, Result, clock, escrows,
            mail::{self, Recipient},
            mailboxes::Account,
            marks::DAY_MS,
            tables::{ALL, Table},
        },
        storage::Storage,
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::{ACCOUNT_CHANGE_MAILS_PER_DAY, VAULT_IDLE_MS, VAULT_MOVE_MS},
    time::Timestamp,
    wire,
};

/// A change to who can open a vault, or to who hears of that. The names are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AccountChange {
    /// The e-mail address was removed or replaced.
    Address,
    /// The way of recovery has changed.
    Recovery,
    /// The sign-in key was replaced.
    SignInKey,
    /// The vault has moved to a computer.
    Move,
}

impl AccountChange {
    /// Its name in lower case, with hyphens.
    pub fn name(self) -> &'static str {
        match self {
            AccountChange::Address => "address",
            AccountChange::Recovery => "recovery",
            AccountChange::SignInKey => "sign-in-key",
            AccountChange::Move => "move",
        }
    }
}

/// The addresses for notifications and for recovery; none without a vault. The language of the second is unknown.
fn recipients(storage: &dyn Storage, owner: &PublicKey) -> Result<Vec<Recipient>> {
    let Some(vault) = storage.read::<Id>(&owner_key(owner))? else { return Ok(Vec::new()) };
    let mut all = Vec::from_iter(Account::load(storage, owner)?.and_then(|account| account.recipient));
    all.extend(
        escrows::plain(storage, vault)?.map(|(_, address)| Recipient { address, language: String::new() }),
    );
    all.dedup_by(|second, first| second.address.eq_ignore_ascii_case(&first.address));
    Ok(all)
}

impl Hub {
    /// What the operator finds a member by, also after an intruder has removed her address. It does not reveal her view.
    #[doc(hidden)]
    pub fn reference_of(&self, view: &PublicKey) -> String {
        format!("R-{}", wire::hex(&self.keyed("reference", &[view.as_bytes()]).0[..8]))
    }

    /// Call it before the change, which may delete an address.
    pub(super) fn report_change(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
        change: AccountChange,
    ) -> Result<()> {
        let to = recipients(storage, owner)?;
        self.queue_change(storage, now, owner, change, to)
    }

    /// Tells the addresses that are about to give way to `new`, which may be empty.
    pub(in crate::hub::rules) fn address_changes(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
        new: &str,
    ) -> Result<()> {
        let mut to = recipients(storage, owner)?;
        to.retain(|one| !one.address.eq_ignore_ascii_case(new));
        self.queue_change(storage, now, owner, AccountChange::Address, to)
    }

    /// Runs a change of an escrow, and reports it. Recovery by e-mail is no news to an address that was just confirmed.
    pub(super) fn reporting_recovery<T>(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        vault: &Vault,
        change: impl FnOnce(&mut dyn Storage) -> T,
    ) -> Result<T> {
        let (mut to, passkey) = (recipients(storage, &vault.owner)?, escrows::passkey(storage, vault.id)?);
        let had_mail = escrows::plain(storage, vault.id)?.is_some();
        let result = change(storage);
        let has_ended_mail = had_mail && escrows::plain(storage, vault.id)?.is_none();
        if !has_ended_mail && passkey == escrows::passkey(storage, vault.id)? {
            to.clear();
        }
        self.queue_change(storage, now, &vault.owner, AccountChange::Recovery, to).map(|()| result)
    }

    fn queue_change(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
        change: AccountChange,
        recipients: Vec<Recipient>,
    ) -> Result<()> {
        for to in recipients.into_iter().filter(|_| self.settings.mail) {
            let topic = format!("{} {}", change.name(), to.address);
            let slot = self.keyed("account change", &[owner.as_bytes(), topic.as_bytes()]);
            let allowance =
                self.allowance(now, "account changes", &[&slot.0], ACCOUNT_CHANGE_MAILS_PER_DAY.into());
            if storage.spend(&[allowance])? {
                let event = MailEvent::AccountChanged { change, reference: self.reference_of(owner) };
                let due = clock::trusted(storage, now)?;
                mail::queue_to(storage, due, owner, &wire::hex(&slot.0[..8]), event, to)?;
            }
        }
        Ok(())
    }

    pub(in crate::hub::rules) fn vault_record(
        &self,
        storage: &dyn Storage,
        owner: &PublicKey,
    ) -> Result<Option<VaultRecord>> {
        let Some(id) = storage.read::<Id>(&owner_key(owner))? else { return Ok(None) };
        let Some(vault) = storage.read::<Vault>(&vault_key(id))? else { return Ok(None) };
        Ok(Some(VaultRecord {
            bytes: (total(&vault.saved) + total(&vault.staged)) as u64,
            until: vault.until,
            has_moved: vault.moved,
            recovery_address: escrows::plain(storage, id)?.map(|(_, address)| address),
            has_passkey: escrows::passkey(storage, id)?.is_some(),
        }))
    }

    /// All members' accounts, and a blank one for each vault that has outlasted its mailbox.
    pub(in crate::hub::rules) fn accounts_and_owners(&self, storage: &dyn Storage) -> Result<Vec<Account>> {
        let accounts = storage.rows::<Account>(&Table::Mailbox.key(&[]), ALL)?;
        let mut all: Vec<Account> = accounts.into_iter().map(|(_, account)| account).collect();
        for (_, vault) in storage.rows::<Vault>(&Table::Vault.key(&[]), ALL)? {
            if !self.has_mailbox(storage, &vault.owner)? {
                let kept_ms =
                    if vault.moved && vault.head.is_some() { VAULT_MOVE_MS } else { VAULT_IDLE_MS + DAY_MS };
                all.push(Account::new(vault.owner, NodeId::of(&vault.owner), vault.until.minus_ms(kept_ms)));
            }
        }
        Ok(all)
    }
}
