//! How many of a hub's mailboxes are members', and how many visitors'.

use super::{
    Hub, Result,
    mailboxes::Account,
    tables::{ALL, Table},
};
use crate::hub::storage::Storage;

impl Hub {
    /// The numbers of members and of visitors. It reads every account.
    #[doc(hidden)]
    pub fn census(&self, storage: &dyn Storage) -> Result<(u64, u64)> {
        let accounts = storage.rows::<Account>(&Table::Mailbox.key(&[]), ALL)?;
        let visitors = accounts.iter().filter(|(_, account)| account.is_visitor).count();
        Ok(((accounts.len() - visitors) as u64, visitors as u64))
    }
}
