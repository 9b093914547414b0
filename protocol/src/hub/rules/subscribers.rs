//! E-mails to employers, about applications and about replies in the conversations that they have the hub watch.

use super::{
    Effect, Failure, Hub, Result, admission, mail,
    mailboxes::Account,
    marks::{DAY_MS, MARK_BYTES},
    require,
    tables::Table,
};
use crate::{
    hub::{request::Denial, storage::Storage},
    id::NodeId,
    key::PublicKey,
    limits::{MAILBOX_KEPT_MAX_MS, WATCHED_MAX, WATCHES_PER_DAY},
    time::Timestamp,
};

pub(super) fn key(node: &PublicKey) -> Vec<u8> {
    Table::Subscriber.key(&[node.as_bytes()])
}

/// The node has asked for what waits for it.
pub(super) fn visit(storage: &mut dyn Storage, now: Timestamp, node: &PublicKey) -> Result<()> {
    let Some(account) = storage.read::<Account>(&key(node))? else { return Ok(()) };
    Account { day: now.unix_ms() / DAY_MS, ..account }.save(storage)?;
    mail::fetched(storage, node)
}

impl Hub {
    /// The account whose address a signer sets. Where anybody can open a mailbox, any node can subscribe.
    pub(super) fn addressee(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        signer: PublicKey,
    ) -> Result<Account, Failure> {
        if let Some(account) = Account::load(storage, &signer)? {
            return Ok(account);
        }
        let node = NodeId::of(&signer);
        let is_admitted = admission::has_joined(storage, &node)?
            || (!self.settings.invited_only && self.is_guest(storage, &node)?);
        require(is_admitted, Denial::NotMember)?;
        let new = || Account { is_subscriber: true, ..Account::new(signer, node, now) };
        Ok(storage.read(&key(&signer))?.unwrap_or_else(new))
    }

    pub(super) fn watch(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        conversations: &[PublicKey],
    ) -> Result<(), Failure> {
        require(conversations.len() <= WATCHED_MAX, Denial::Illegal)?;
        require(
            Account::load_any(storage, signer)?.is_some_and(|one| one.recipient.is_some()),
            Denial::Code,
        )?;
        let bytes = conversations.len() * usize::try_from(MARK_BYTES).unwrap_or_default();
        require(self.has_room(storage, bytes)?, Denial::Full)?;
        let until = Timestamp::from_unix_ms((now.unix_ms() / DAY_MS + 1) * DAY_MS + MAILBOX_KEPT_MAX_MS);
        for conversation in conversations {
            let mark = self.mark("watched", &[conversation.as_bytes()]);
            if !storage.contains(&mark)? {
                let watches = self.allowance(now, "watches", &[signer.as_bytes()], WATCHES_PER_DAY.into());
                require(storage.spend(&[watches])?, Denial::Busy)?;
            }
            storage.write(&mark, signer, Some(until))?;
        }
        Ok(())
    }

    /// A member has replied in a conversation.
    pub(super) fn notify_watcher(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        conversation: &PublicKey,
    ) -> Result<Vec<Effect>> {
        let Some(watcher) = storage.read(&self.mark("watched", &[conversation.as_bytes()]))? else {
            return Ok(Vec::new());
        };
        self.notify_employer(storage, now, &watcher)
    }

    pub(super) fn notify_employer(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        key: &PublicKey,
    ) -> Result<Vec<Effect>> {
        Ok(Vec::from_iter(self.arrived(storage, now, key, None)?.then_some(Effect::MailDue)))
    }

    /// Deletes a subscriber's address.
    pub(super) fn end_subscription(&self, storage: &mut dyn Storage, node: &PublicKey) -> Result<()> {
        self.remove_subscriber(storage, &key(node))
    }

    pub(super) fn remove_subscriber(&self, storage: &mut dyn Storage, row: &[u8]) -> Result<()> {
        if let Some(mut account) = storage.read::<Account>(row)? {
            self.forget_address(storage, &mut account)?;
            storage.remove(row)?;
        }
        Ok(())
    }
}
