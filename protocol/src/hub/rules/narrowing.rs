//! Series that release 0.6.0 stored. The hub cannot sign them anew, so it narrows who gets them.
//!
//! Specification: `spec/stored-forms.md`, "Series without an audience".

use super::{
    Hub, MailEvent, Result,
    deposits::{self, Shown},
    mail,
    readers::was_members_only,
    tables::Table,
};
use crate::{hub::storage::Storage, key::PublicKey, time::Timestamp};

fn opened_key() -> Vec<u8> {
    Table::State.key(&[b"catalogue opened"])
}

/// Whether the node's summaries and tombstones are those of a members-only hub of 0.6.0, which showed them to no other node.
#[doc(hidden)]
pub fn has_closed_catalogue(storage: &dyn Storage) -> Result<bool> {
    Ok(was_members_only(storage)? && !storage.contains(&opened_key())?)
}

/// Records that the node has deleted those.
#[doc(hidden)]
pub fn open_catalogue(storage: &mut dyn Storage) -> Result<()> {
    if has_closed_catalogue(storage)? { storage.write(&opened_key(), &true, None) } else { Ok(()) }
}

impl Hub {
    /// Gives a view's series an audience if it has none, and tells the member. Until then nobody gets its leases.
    pub fn narrow(&self, storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
        let Some(mut deposit) = deposits::load(storage, view)?.filter(|one| one.shown.is_none()) else {
            return Ok(());
        };
        let was_public = !deposit.is_restricted;
        if !was_public {
            self.note_unannounced(storage, view, 0, deposit.expires)?;
        }
        // Her first hub writes to her.
        if deposit.standby_for.is_none() {
            mail::queue(storage, Timestamp::EPOCH, view, "audience", MailEvent::Narrowed { was_public })?;
        }
        deposit.shown = Some(Shown::Employers);
        storage.rewrite(&deposits::deposit_key(view), &deposit)
    }
}
