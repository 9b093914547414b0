//! Visitors: people whom a hub for invited members gives a mailbox and a vault, so that they can apply to a job on its board,
//! collect a certificate from one of its schools, or join an employer's staff map. They publish nothing there.

use super::{
    Failure, Hub, Result, mailboxes::Account, organisations, require, restoration::kind, tables::Table,
};
use crate::{
    hub::{
        request::{Action, Denial},
        storage::Storage,
    },
    id::NodeId,
    key::PublicKey,
    time::Timestamp,
};

/// How a visitor's code begins. The key of a posting or the peer id of a school follows.
pub const VISITOR_CODE_PREFIX: &str = "visitor-";

/// What the log of endings says of a visitor, where it has 1 for a member.
pub(super) const VISITOR: u64 = 2;

impl Hub {
    /// Whether a restore has lost a view's mailbox, of either kind.
    pub(super) fn had_mailbox(&self, storage: &dyn Storage, view: &PublicKey) -> Result<bool> {
        Ok(self.recalled(storage, kind::MEMBER, view.as_bytes())?.is_some_and(|state| state > 0))
    }

    /// The last quarter of the mailboxes is kept for members.
    pub(super) fn admits_visitor(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        code: &str,
        view: &PublicKey,
    ) -> Result<bool> {
        // At a members-only hub a mailbox admits its owner to everybody's summaries.
        if !self.settings.invited_only || self.settings.members_only {
            return Ok(false);
        }
        if self.had_mailbox(storage, view)? {
            return Ok(true);
        }
        let has_room = storage.total(Table::Mailbox)? < self.settings.mailboxes_max as u64 * 3 / 4;
        let Some(reason) = code.strip_prefix(VISITOR_CODE_PREFIX).filter(|_| has_room) else {
            return Ok(false);
        };
        if let Ok(posting) = reason.parse::<PublicKey>()
            && self.posting(storage, now, &posting)?.is_some_and(|one| one.is_on_board)
        {
            return Ok(true);
        }
        let Ok(school) = reason.parse::<NodeId>() else { return Ok(false) };
        Ok(self.is_admitted(storage, &school)? && !organisations::is_barred(storage, &school)?)
    }

    /// Makes a member of a visitor who brings an invitation.
    pub(super) fn invite_visitor(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        account: &mut Account,
        code: &str,
    ) -> Result<(), Failure> {
        if code.is_empty() || code.starts_with(VISITOR_CODE_PREFIX) {
            return Ok(());
        }
        require(
            self.admit_member(storage, now, code, &account.view)? || !self.settings.needs_code(),
            Denial::Code,
        )?;
        account.is_visitor = false;
        self.note_lasting(storage, kind::MEMBER, account.view.as_bytes(), 1)?;
        Ok(account.save(storage)?)
    }

    /// Refuses a visitor what an invitation is for.
    pub(super) fn check_visitor(
        &self,
        storage: &dyn Storage,
        account: Option<&Account>,
        action: &Action,
    ) -> Result<(), Failure> {
        let Some(visitor) = account.filter(|one| one.is_visitor && self.settings.needs_code()) else {
            return Ok(());
        };
        let is_for_members =
            matches!(action, Action::Deposit { .. } | Action::Host(_) | Action::Invite | Action::Search(_));
        Ok(require(!is_for_members || self.was_member(storage, &visitor.view)?, Denial::Code)?)
    }
}
