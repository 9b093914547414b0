//! Visitors: people whom a hub for invited members gives a mailbox and a vault, so that they can apply to a job on its board,
//! collect a certificate from one of its schools, or join an employer's staff map. They publish nothing there.
//!
//! Whoever opens the link of a member list is a visitor too, until she proves the listed address.

use super::{
    Failure, Hub, Result, admission, mailboxes::Account, organisations, require, restoration::kind,
    tables::Table,
};
use crate::{
    hub::{
        request::{Action, Denial},
        storage::Storage,
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::PERSONAL_INVITATION_USES,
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
    pub(super) fn has_room_for_visitor(&self, storage: &dyn Storage) -> Result<bool> {
        Ok(storage.total(Table::Mailbox)? < self.settings.mailboxes_max as u64 * 3 / 4)
    }

    /// The first few who open the link of a member list on a day get a mailbox as a member would.
    pub(super) fn expects_visitor(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        awaits: Option<Id>,
    ) -> Result<bool> {
        let Some(code) = awaits else { return Ok(false) };
        storage.spend(&[self.allowance(now, "openings of link", &[&code.0], PERSONAL_INVITATION_USES.into())])
    }

    /// At a hub without a board this opens the trends, so a visitor's node is left out.
    pub(super) fn admit_node_of(&self, storage: &mut dyn Storage, account: &Account) -> Result<()> {
        if account.is_visitor && !self.settings.board {
            return Ok(());
        }
        storage.write(&admission::member_key(&account.node, &account.view), &account.view, None)
    }

    pub(super) fn admits_visitor(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        code: &str,
        view: &PublicKey,
    ) -> Result<bool> {
        // A mailbox opens the lists that a hub without a board keeps from strangers.
        if !self.settings.invited_only || !self.settings.board {
            return Ok(false);
        }
        if self.had_mailbox(storage, view)? {
            return Ok(true);
        }
        let has_room = self.has_room_for_visitor(storage)?;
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
        let awaits = admission::awaited(storage, now, code)?;
        if awaits.is_some() || code.is_empty() || code.starts_with(VISITOR_CODE_PREFIX) {
            account.awaits = awaits.or(account.awaits);
            account.save(storage)?;
            return Ok(self.admit_proven(storage, now, account, "")?);
        }
        require(
            self.admit_member(storage, now, code, &account.view)? || !self.settings.invited_only,
            Denial::Code,
        )?;
        Ok(self.make_member(storage, account)?)
    }

    /// Makes a member of a visitor who has confirmed the address of her invitation, or has the code that was sent there.
    pub(super) fn admit_proven(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        account: &mut Account,
        address_code: &str,
    ) -> Result<()> {
        let Some(awaited) = account.awaits else { return Ok(()) };
        let address = self.confirmed_address(storage, account)?;
        if self.redeem_proven(storage, now, (&account.view, awaited), (address.as_deref(), address_code))? {
            self.make_member(storage, account)?;
        }
        Ok(())
    }

    fn make_member(&self, storage: &mut dyn Storage, account: &mut Account) -> Result<()> {
        (account.is_visitor, account.awaits) = (false, None);
        self.note_lasting(storage, kind::MEMBER, account.view.as_bytes(), 1)?;
        self.admit_node_of(storage, account)?;
        account.save(storage)
    }

    pub(super) fn is_visitor(&self, storage: &dyn Storage, account: Option<&Account>) -> Result<bool> {
        match account.filter(|one| one.is_visitor && self.settings.invited_only) {
            Some(visitor) => Ok(!self.was_member(storage, &visitor.view)?),
            None => Ok(false),
        }
    }

    /// Refuses a visitor what an invitation is for.
    pub(super) fn check_visitor(
        &self,
        storage: &dyn Storage,
        account: Option<&Account>,
        action: &Action,
    ) -> Result<(), Failure> {
        let is_for_members = matches!(
            action,
            Action::Deposit { .. }
                | Action::Host(_)
                | Action::Invite
                | Action::Search(_)
                | Action::MailCode { .. }
        );
        Ok(require(!is_for_members || !self.is_visitor(storage, account)?, Denial::Code)?)
    }
}
