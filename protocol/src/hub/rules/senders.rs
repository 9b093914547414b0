//! The daily limits for first messages. Organisations that share an address, as those of one hub do, each have their own.
//!
//! Keys cost nothing, so a further limit holds for the address.

use super::{
    Failure, Hub, Result, admission,
    marks::{Allowance, MARK_BYTES},
};
use crate::{
    hub::{directory::Introduction, storage::Storage},
    id::NodeId,
    key::PublicKey,
    limits::{
        INTRODUCTIONS_PER_DAY, LISTED_MESSAGES_PER_HUB, SENDER_TTL_MS, SHARED_MESSAGES_PER_MAILBOX,
        STRANGER_MESSAGES_PER_HUB, STRANGER_MESSAGES_PER_MAILBOX,
    },
    peer::{Contact, party::Party},
    time::Timestamp,
};

impl Hub {
    /// Its row has a keyed hash of the organisation's key.
    fn sender_mark(&self, conversation: &PublicKey) -> Vec<u8> {
        self.mark("sender of", &[conversation.as_bytes()])
    }

    /// Notes whose limits a conversation spends. Without room for that, it spends those of its address.
    pub(super) fn note_sender(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        Introduction { root, key, .. }: &Introduction,
    ) -> Result<()> {
        if self.has_mailbox(storage, key)? || admission::has_joined(storage, &NodeId::of(key))? {
            return Ok(());
        }
        let party = Party::of(from).number().to_be_bytes();
        let allowance = self.allowance(now, "senders", &[&party], INTRODUCTIONS_PER_DAY.into());
        if self.has_room(storage, MARK_BYTES as usize)? && storage.spend(&[allowance])? {
            let sender = self.keyed_number("organisation", &[root.as_bytes()]);
            storage.write(&self.sender_mark(key), &sender, Some(now.plus_ms(SENDER_TTL_MS)))?;
        }
        Ok(())
    }

    pub(super) fn allowances_of_stranger(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        from: &Contact,
        member: &PublicKey,
        conversation: &PublicKey,
    ) -> Result<Vec<Allowance>, Failure> {
        let party = Party::of(from).number().to_be_bytes();
        let organisation = storage.read::<u64>(&self.sender_mark(conversation))?.map(u64::to_be_bytes);
        let allowance =
            |purpose: &str, parts: &[&[u8]], most: usize| self.allowance(now, purpose, parts, most as u64);
        let sender = organisation.unwrap_or(party);
        let mut allowances = vec![
            allowance("mailbox", &[&sender, member.as_bytes()], STRANGER_MESSAGES_PER_MAILBOX),
            allowance("hub", &[&sender], STRANGER_MESSAGES_PER_HUB),
        ];
        if organisation.is_some() {
            allowances.push(allowance(
                "shared mailbox",
                &[&party, member.as_bytes()],
                SHARED_MESSAGES_PER_MAILBOX,
            ));
            allowances.push(match self.is_from_listed(storage, conversation, &from.node)? {
                true => allowance("listed senders", &[&party], LISTED_MESSAGES_PER_HUB),
                false => allowance("hub", &[&party], STRANGER_MESSAGES_PER_HUB),
            });
        }
        Ok(allowances)
    }
}
