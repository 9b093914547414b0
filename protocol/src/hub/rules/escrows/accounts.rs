//! What somebody gets for a right sign-in code: the accounts of her address, and a ticket that confirms it for a new one.

use crate::{
    hub::{
        request::Denial,
        rules::{
            Failure, Hub, Result,
            mail::{self, Recipient},
            mailboxes::Account,
            require,
            tables::{ALL, Table},
        },
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::MAIL_CODE_TTL_MS,
    recovery::{Accounts, KeptKey},
    time::Timestamp,
};

impl Hub {
    pub(super) fn accounts_of(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        address: &str,
        keys: Vec<KeptKey>,
    ) -> Result<Accounts> {
        let mut has_locked = false;
        for (_, account) in storage.rows::<Account>(&Table::Mailbox.key(&[]), ALL)? {
            if account.recipient.as_ref().is_some_and(|to| to.address.eq_ignore_ascii_case(address.trim())) {
                // A mailbox without a vault is a computer's, or a further profile in one of her vaults.
                has_locked |= match storage.read::<Id>(&Table::VaultOwner.key(&[account.view.as_bytes()]))? {
                    Some(vault) => keys.iter().all(|one| one.key.token().id() != vault),
                    None => keys.is_empty(),
                };
            }
        }
        let ticket =
            self.keyed("address ticket", &[&self.handle_of(address).0, &now.unix_ms().to_be_bytes()]);
        storage.remember(&self.ticket_mark(address, ticket), now.plus_ms(MAIL_CODE_TTL_MS))?;
        Ok(Accounts { keys, has_locked, ticket })
    }

    /// Can be repeated by the same mailbox.
    pub(super) fn register_address(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        to: Recipient,
        ticket: Id,
    ) -> Result<(), Failure> {
        require(
            mail::is_address(&to.address) && ["en", "de"].contains(&to.language.as_str()),
            Denial::Illegal,
        )?;
        let account = Account::load(storage, signer)?.ok_or(Denial::NotMember)?;
        if let Some(known) = &account.recipient {
            return Ok(require(known.address == to.address, Denial::Code)?);
        }
        require(storage.remove(&self.ticket_mark(&to.address, ticket))?, Denial::Code)?;
        self.set_recipient(storage, now, account, to)
    }

    fn ticket_mark(&self, address: &str, ticket: Id) -> Vec<u8> {
        self.mark("unused address ticket", &[&self.handle_of(address).0, &ticket.0])
    }
}
