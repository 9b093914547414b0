//! Copies: what a hub that is restored from a backup forgets, and how a member notices a second computer.

use serde::{Deserialize, Serialize};

use super::{
    Hub, Result, deposits, folders, hosting, listing, mail,
    mailboxes::Account,
    tables::{ALL, Table},
};
use crate::{
    hub::{request::Response, storage::Storage},
    id::Id,
    key::PublicKey,
    limits::MAILBOX_IDLE_MS,
    time::Timestamp,
};

/// How often the time of an unchanged check-in is written.
const CHECK_IN_EVERY_MS: u64 = 3_600_000;

/// Deletes every series, posting, share, status list and e-mail address from a backup: each may have been withdrawn or replaced
/// since. Each address gets one last e-mail. Mailboxes and messages stay, and vaults are marked as restored.
pub fn forget_consents(storage: &mut dyn Storage) -> Result<()> {
    for (_, mut account) in storage.rows::<Account>(&Table::Mailbox.key(&[]), ALL)? {
        deposits::end(storage, &account.view)?;
        mail::cancel_all(storage, &account.view)?;
        mail::tell_of_restore(storage, &account)?;
        (account.recipient, account.pending, account.is_refused) = (None, None, false);
        account.save(storage)?;
    }
    for (key, account) in storage.rows::<Account>(&Table::Subscriber.key(&[]), ALL)? {
        mail::cancel_all(storage, &account.view)?;
        mail::tell_of_restore(storage, &account)?;
        storage.remove(&key)?;
    }
    for (key, _) in storage.rows::<PublicKey>(&Table::Token.key(&[]), ALL)? {
        storage.remove(&key)?;
    }
    folders::clear_all(storage)?;
    super::vaults::mark_restored(storage)?;
    hosting::end_all(storage)?;
    listing::forget_open(storage)
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct CheckIn {
    token: Id,
    at: Timestamp,
}

impl Hub {
    /// Keeps a member's token, and answers with the one before it if that differs.
    pub(super) fn check_in(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        member: &PublicKey,
        token: Id,
    ) -> Result<Response> {
        let key = self.mark("check-in", &[member.as_bytes()]);
        let last = storage.read::<CheckIn>(&key)?;
        if last.is_none_or(|last| {
            last.token != token || now.unix_ms().abs_diff(last.at.unix_ms()) >= CHECK_IN_EVERY_MS
        }) {
            storage.write(&key, &CheckIn { token, at: now }, Some(now.plus_ms(MAILBOX_IDLE_MS)))?;
        }
        let other = last.filter(|last| last.token != token);
        Ok(other.map_or(Response::Done, |last| Response::Preceded {
            token: last.token,
            ago_ms: now.since_ms(last.at),
        }))
    }
}
