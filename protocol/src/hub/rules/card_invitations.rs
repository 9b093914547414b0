//! Invitations to apply, which reach a member by her card. One holds the key of a posting, and nothing that its sender wrote.
//!
//! Specification: `spec/card.md`, "Invitations".

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};

use super::{
    Failure, Hub, Result, cards, listing,
    marks::MARK_BYTES,
    require,
    tables::{ALL, Table},
};
use crate::{
    hub::{
        request::{Denial, Response},
        storage::Storage,
    },
    key::PublicKey,
    limits::{CARD_INVITATION_TTL_MS, CARD_INVITATIONS_MAX},
    notice::Announced,
    peer::Contact,
    time::Timestamp,
};

/// An invitation to apply for a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CardInvitation {
    /// The job.
    pub posting: PublicKey,
    /// When it came.
    pub at: Timestamp,
    /// Whether the member wants e-mails about its sender.
    pub notifies: bool,
}

/// A member's invitations with their keys, the newest first.
fn all(storage: &dyn Storage, member: &PublicKey) -> Result<Vec<(Vec<u8>, CardInvitation)>> {
    let mut rows = storage.rows::<CardInvitation>(&Table::CardInvitation.key(&[member.as_bytes()]), ALL)?;
    rows.sort_by_key(|(_, invitation)| Reverse(invitation.at));
    Ok(rows)
}

/// Deletes a member's invitations.
pub(super) fn clear(storage: &mut dyn Storage, member: &PublicKey) -> Result<()> {
    all(storage, member)?.iter().try_for_each(|(key, _)| storage.remove(key).map(drop))
}

impl Hub {
    /// A member's invitations to jobs that the hub still lists, the newest first.
    pub fn card_invitations(&self, storage: &dyn Storage, member: &PublicKey) -> Result<Vec<CardInvitation>> {
        let mut listed = Vec::new();
        for (_, invitation) in all(storage, member)? {
            if listing::lease_of(storage, &invitation.posting)?.is_some() {
                listed.push(invitation);
            }
        }
        Ok(listed)
    }

    /// The answer depends on the posting and on the sender's limits, and never on the card.
    pub(super) fn invite_card(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        card: &PublicKey,
        posting: &PublicKey,
    ) -> Result<Response, Failure> {
        if self.is_from_barred(storage, posting, &from.node)? {
            return Ok(Response::Done);
        }
        // The hub lists no posting that is taken down, or whose organisation is barred.
        let Some(lease) = listing::lease_of(storage, posting)? else { return Ok(Response::Absent) };
        require(matches!(lease.body().content(), Announced::Role(_)), Denial::Illegal)?;
        let charged = self.mark("invited card", &[card.as_bytes(), posting.as_bytes()]);
        if !storage.contains(&charged)? {
            let mut allowances = self.allowances_of_stranger(storage, now, from, card, posting)?;
            allowances.extend(self.first_messages(storage, now, posting)?);
            require(self.has_room(storage, MARK_BYTES as usize)?, Denial::Full)?;
            require(storage.spend(&allowances)?, Denial::Busy)?;
            storage.remember(&charged, now.plus_ms(CARD_INVITATION_TTL_MS))?;
        }

        let is_welcome = !self.settings.members_only
            && (!self.settings.listed_senders_only || self.is_from_listed(storage, posting, &from.node)?);
        let Some(member) = cards::holder(storage, card)?.filter(|_| is_welcome) else {
            return Ok(Response::Done);
        };
        let key = Table::CardInvitation.key(&[member.as_bytes(), posting.as_bytes()]);
        if !storage.contains(&key)? {
            for (oldest, _) in all(storage, &member)?.iter().skip(CARD_INVITATIONS_MAX - 1) {
                storage.remove(oldest)?;
            }
            let notifies = self.is_heard(storage, &member, posting, &from.node)?;
            let invitation = CardInvitation { posting: *posting, at: now, notifies };
            storage.write(&key, &invitation, Some(now.plus_ms(CARD_INVITATION_TTL_MS)))?;
        }
        Ok(Response::Done)
    }
}
