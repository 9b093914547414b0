//! "Stop these e-mails". One stop covers the hub and all its workspaces, until its address is confirmed again.
//!
//! The hub keeps only a keyed hash of a stopped address.

use super::{
    Hub, Result,
    mailboxes::Account,
    restoration,
    tables::{ALL, Table},
};
use crate::{hub::storage::Storage, wire};

impl Hub {
    /// What stands for an address in a link that stops e-mails: 24 hexadecimal digits.
    pub fn address_tag(&self, address: &str) -> String {
        wire::hex(&self.keyed("address tag", &[address.trim().to_lowercase().as_bytes()]).0[..12])
    }

    /// Stops the e-mails to the address with this tag, and deletes it from every account. A code for another address
    /// stays valid, and so does recovery by e-mail.
    pub fn stop_mails(&self, storage: &mut dyn Storage, tag: &str) -> Result<()> {
        for table in [Table::Mailbox, Table::Subscriber] {
            for (_, mut account) in storage.rows::<Account>(&table.key(&[]), ALL)? {
                if account.recipient.as_ref().is_some_and(|to| self.address_tag(&to.address) == tag) {
                    let pending = account.pending.take();
                    self.forget_address(storage, &mut account)?;
                    Account { pending, has_stopped: true, ..account }.save(storage)?;
                }
            }
        }
        self.set_stopped(storage, tag, true)
    }

    /// Whether the e-mails to the address with this tag are stopped.
    pub fn is_stopped(&self, storage: &dyn Storage, tag: &str) -> Result<bool> {
        Ok(storage.read::<u64>(&self.stop_mark(tag))? == Some(1))
    }

    pub(super) fn resume_mails(&self, storage: &mut dyn Storage, address: &str) -> Result<()> {
        self.set_stopped(storage, &self.address_tag(address), false)
    }

    /// A change is logged, so that a restore undoes neither a stop nor its end.
    fn set_stopped(&self, storage: &mut dyn Storage, tag: &str, is_stopped: bool) -> Result<()> {
        let (mark, value) = (self.stop_mark(tag), u64::from(is_stopped));
        if storage.read::<u64>(&mark)?.unwrap_or(0) == value {
            return Ok(());
        }
        storage.write(&mark, &value, None)?;
        restoration::record(storage, &mark, value, u64::MAX)
    }

    fn stop_mark(&self, tag: &str) -> Vec<u8> {
        self.mark("stopped address", &[tag.as_bytes()])
    }
}
