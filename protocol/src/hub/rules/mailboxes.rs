//! Opening and closing mailboxes.

use serde::{Deserialize, Serialize};

use super::{
    EMPLOYER_CODE_PREFIX, Failure, Hub, Result, admission, deposits, hosting,
    mail::{Pending, Recipient},
    marks::DAY_MS,
    messages, require,
    restoration::{self, kind},
    retention, subscribers,
    tables::Table,
    visitors::VISITOR,
};
use crate::{
    hub::{
        moderation::MemberRecord,
        request::{Denial, Mailbox, Response},
        storage::Storage,
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::{HUB_OPENINGS_PER_PARTY, MAILBOX_IDLE_MS, MAILBOX_KEPT_MAX_MS, MAILBOX_MESSAGE_TTL_MS},
    peer::{Contact, party::Party},
    pickup::Voucher,
    time::Timestamp,
};

/// What is kept of a member, or of an employer who gets e-mails.
#[derive(Serialize, Deserialize)]
pub(super) struct Account {
    pub view: PublicKey,
    pub node: NodeId,
    /// The day of the last order, in days since 1970.
    pub day: u64,
    /// The first sequence of the latest series that was ever deposited.
    pub series: u64,
    pub recipient: Option<Recipient>,
    pub pending: Option<Pending>,
    /// It has no mailbox, and `view` is the key of its node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_subscriber: bool,
    /// It came without an invitation, for a job or a certificate.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_visitor: bool,
    /// The invitation of a member list that this visitor has opened, until she proves its address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub awaits: Option<Id>,
    /// It is not closed as idle before this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kept_until: Option<Timestamp>,
    /// She had an address, and has ended the e-mails to it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_stopped: bool,
    /// The relay refused the last e-mail to her address.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_refused: bool,
}

fn account_key(view: &PublicKey) -> Vec<u8> {
    Table::Mailbox.key(&[view.as_bytes()])
}

impl Account {
    pub fn new(view: PublicKey, node: NodeId, now: Timestamp) -> Account {
        let day = now.unix_ms() / DAY_MS;
        Account {
            view,
            node,
            day,
            series: 0,
            recipient: None,
            pending: None,
            is_subscriber: false,
            is_visitor: false,
            awaits: None,
            kept_until: None,
            has_stopped: false,
            is_refused: false,
        }
    }

    /// A member's or a subscriber's.
    pub fn load_any(storage: &dyn Storage, key: &PublicKey) -> Result<Option<Account>> {
        Account::load(storage, key)?.map_or_else(|| storage.read(&subscribers::key(key)), |one| Ok(Some(one)))
    }

    pub fn load(storage: &dyn Storage, view: &PublicKey) -> Result<Option<Account>> {
        storage.read(&account_key(view))
    }

    /// When it is deleted as idle.
    pub fn end(&self) -> Timestamp {
        let idle = Timestamp::from_unix_ms((self.day + 1) * DAY_MS + MAILBOX_IDLE_MS);
        self.kept_until.map_or(idle, |kept| kept.max(idle))
    }

    pub fn save(&self, storage: &mut dyn Storage) -> Result<()> {
        if self.recipient.is_none() {
            super::alerts::delete(storage, &self.view)?;
        }
        let key = if self.is_subscriber { subscribers::key(&self.view) } else { account_key(&self.view) };
        storage.write(&key, self, Some(self.end()))
    }

    /// A message that comes at `until` can still be fetched.
    pub fn keep(self, storage: &mut dyn Storage, now: Timestamp, until: Timestamp) -> Result<()> {
        // By whole days like a vault, so that both end together.
        let midnight = Timestamp::from_unix_ms((now.unix_ms() / DAY_MS + 1) * DAY_MS);
        let latest = midnight.plus_ms(MAILBOX_KEPT_MAX_MS - MAILBOX_MESSAGE_TTL_MS);
        Account { kept_until: Some(until.min(latest).plus_ms(MAILBOX_MESSAGE_TTL_MS)), ..self }.save(storage)
    }
}

/// A mailbox, as the operator sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MailboxUsage {
    /// The member's view.
    pub view: PublicKey,
    /// The start of the day of the member's last order.
    pub seen: Timestamp,
    /// Waiting messages, in both directions.
    pub messages: u64,
    /// Their bytes.
    pub bytes: u64,
    /// Whether leases are deposited.
    pub has_series: bool,
}

impl Hub {
    /// Whether a view has a mailbox.
    pub fn has_mailbox(&self, storage: &dyn Storage, view: &PublicKey) -> Result<bool> {
        storage.contains(&account_key(view))
    }

    /// Whether a member needs no e-mail from anybody else: the hub's reach her, or she has stopped them. `None` without a mailbox.
    #[doc(hidden)]
    pub fn is_notified(&self, storage: &dyn Storage, view: &PublicKey) -> Result<Option<bool>> {
        let account = Account::load(storage, view)?;
        Ok(account.map(|one| one.has_stopped || (one.recipient.is_some() && !one.is_refused)))
    }

    /// A page of the mailboxes, in the order of their views.
    pub fn mailboxes(
        &self,
        storage: &dyn Storage,
        after: Option<&PublicKey>,
        limit: usize,
    ) -> Result<Vec<MailboxUsage>> {
        let after = after.map(account_key);
        let accounts = storage.rows_after::<Account>(&Table::Mailbox.key(&[]), after.as_deref(), limit)?;
        let usage = |(_, account): (Vec<u8>, Account)| {
            let (messages, bytes) = messages::usage(storage, &account.view)?;
            let has_series = deposits::load(storage, &account.view)?.is_some();
            let seen = Timestamp::from_unix_ms(account.day * DAY_MS);
            Ok(MailboxUsage { view: account.view, seen, messages, bytes, has_series })
        };
        accounts.into_iter().map(usage).collect()
    }

    /// Closes a mailbox for the operator, and says whether it existed. Its view cannot open one for [`MAILBOX_IDLE_MS`].
    pub fn remove(&self, storage: &mut dyn Storage, now: Timestamp, view: &PublicKey) -> Result<bool> {
        super::folders::remove_of(storage, &NodeId::of(view))?;
        self.remove_vault_of(storage, view)?;
        let existed = self.close(storage, view)?;
        if existed {
            self.mark_member(storage, now, view, (kind::REMOVED, 0))?;
        }
        Ok(existed)
    }

    /// The same, but her vault and links stay, so that she can read why and be reinstated.
    pub(super) fn suspend(&self, storage: &mut dyn Storage, now: Timestamp, view: &PublicKey) -> Result<()> {
        self.close(storage, view)?;
        self.mark_member(storage, now, view, (kind::SUSPENDED, 0))
    }

    /// Lets a removed member open her mailbox again without an invitation.
    pub(super) fn reinstate(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
    ) -> Result<()> {
        for kind in [kind::REMOVED, kind::SUSPENDED] {
            if self.recalled(storage, kind, view.as_bytes())?.is_some() {
                self.mark_member(storage, now, view, (kind, 1))?;
            }
        }
        self.mark_member(storage, now, view, (kind::MEMBER, 1))
    }

    fn mark_member(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
        (kind, value): (&str, u64),
    ) -> Result<()> {
        let mark = self.mark(kind, &[view.as_bytes()]);
        storage.write(&mark, &value, Some(now.plus_ms(MAILBOX_IDLE_MS)))?;
        restoration::record(storage, &mark, value, MAILBOX_IDLE_MS)
    }

    /// A mailbox's confirmed e-mail address, and whether it is a visitor's.
    #[doc(hidden)]
    pub fn owner_of_mailbox(
        &self,
        storage: &dyn Storage,
        view: &PublicKey,
    ) -> Result<Option<(Option<String>, bool)>> {
        Ok(Account::load(storage, view)?.map(|one| (one.recipient.map(|to| to.address), one.is_visitor)))
    }

    /// Somebody who has stopped her e-mails still has the address with which she signs in.
    pub(super) fn confirmed_address(
        &self,
        storage: &dyn Storage,
        account: &Account,
    ) -> Result<Option<String>> {
        Ok(match &account.recipient {
            Some(recipient) => Some(recipient.address.clone()),
            None => self.vault_record(storage, &account.view)?.and_then(|vault| vault.recovery_address),
        })
    }

    pub(super) fn vouch(&self, storage: &dyn Storage, account: &Account, subject: Id) -> Result<Response> {
        Ok(self
            .confirmed_address(storage, account)?
            .map_or(Response::Absent, |own| Response::Voucher(Voucher::sign(&self.node, subject, &own))))
    }

    /// The members for whose view and address, for notifications or for recovery, `is_meant` holds.
    #[doc(hidden)]
    pub fn members(
        &self,
        storage: &dyn Storage,
        is_meant: impl Fn(&PublicKey, Option<&str>) -> bool,
    ) -> Result<Vec<MemberRecord>> {
        self.records_of(storage, self.accounts_and_owners(storage)?, is_meant)
    }

    /// One member. Only for one without a mailbox are the others read.
    #[doc(hidden)]
    pub fn member(&self, storage: &dyn Storage, view: &PublicKey) -> Result<Option<MemberRecord>> {
        let accounts = match Account::load(storage, view)? {
            Some(account) => vec![account],
            None => self.accounts_and_owners(storage)?,
        };
        Ok(self.records_of(storage, accounts, |other, _| other == view)?.pop())
    }

    fn records_of(
        &self,
        storage: &dyn Storage,
        accounts: Vec<Account>,
        is_meant: impl Fn(&PublicKey, Option<&str>) -> bool,
    ) -> Result<Vec<MemberRecord>> {
        let mut found = Vec::new();
        for Account { view, node, day, recipient, .. } in accounts {
            let address = recipient.map(|recipient| recipient.address);
            let vault = self.vault_record(storage, &view)?;
            let for_recovery = vault.as_ref().and_then(|vault| vault.recovery_address.as_deref());
            if is_meant(&view, address.as_deref())
                || (for_recovery.is_some() && is_meant(&view, for_recovery))
            {
                found.push(MemberRecord {
                    view,
                    node: if self.has_mailbox(storage, &view)? { node.to_string() } else { String::new() },
                    vault,
                    seen: Timestamp::from_unix_ms(day * DAY_MS),
                    address,
                    messages: messages::usage(storage, &view)?.0,
                    is_findable: deposits::load(storage, &view)?.is_some(),
                    job_alert: self.job_alert(storage, &view)?.map(|one| one.alert),
                    decisions: super::cases::decisions_of(storage, &view)?,
                    seen_by: self.seen_by(storage, Timestamp::EPOCH, &view)?,
                });
            }
        }
        Ok(found)
    }

    /// The account of an order's signer, which is then not idle. It is written once a day, so that most fetches write nothing.
    pub(super) fn visit(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
    ) -> Result<Option<Account>> {
        let Some(mut account) = Account::load(storage, view)? else { return Ok(None) };
        let today = now.unix_ms() / DAY_MS;
        // A much later day comes from a clock that was ahead.
        if !(today..=today + 1).contains(&account.day) {
            account.day = today;
            account.save(storage)?;
        }
        Ok(Some(account))
    }

    pub(super) fn open(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        view: PublicKey,
        code: &str,
        node: NodeId,
    ) -> Result<(), Failure> {
        let mut known = Account::load(storage, &view)?;
        if let Some(visitor) = known.as_mut().filter(|account| account.is_visitor) {
            self.invite_visitor(storage, now, visitor, code)?;
        }
        let lapse = retention::lapse(storage, &view)?;
        let account = match known {
            Some(account) if account.node == node => return Ok(()),
            Some(account) => {
                storage.remove(&admission::member_key(&account.node, &view))?;
                Account { node, ..account }
            }
            None => {
                for kind in [kind::REMOVED, kind::SUSPENDED] {
                    require(self.recalled(storage, kind, view.as_bytes())? != Some(0), Denial::NotMember)?;
                }
                require(!self.is_full(storage)?, Denial::Full)?;
                self.check_trial(storage, &view)?;
                let awaits = admission::awaited(storage, now, code)?;
                let mut is_visitor = lapse.as_ref().is_some_and(|lapse| lapse.is_visitor)
                    && !self.admit_member(storage, now, code, &view)?;
                if lapse.is_none()
                    && !self.was_member(storage, &view)?
                    && !self.admit_member(storage, now, code, &view)?
                {
                    let is_expected = self.expects_visitor(storage, now, awaits)?;
                    is_visitor = match awaits {
                        Some(_) => {
                            self.settings.invited_only
                                && (is_expected || self.has_room_for_visitor(storage)?)
                        }
                        None => self.admits_visitor(storage, now, code, &view)?,
                    };
                    let is_open = !self.settings.invited_only && !code.starts_with(EMPLOYER_CODE_PREFIX);
                    require(is_open || is_visitor, Denial::Code)?;
                    let party = Party::of(from).number().to_be_bytes();
                    let openings = self.allowance(now, "openings", &[&party], HUB_OPENINGS_PER_PARTY.into());
                    require(is_expected || storage.spend(&[openings])?, Denial::Busy)?;
                }
                self.end_subscription(storage, &view)?;
                self.note_lasting(
                    storage,
                    kind::MEMBER,
                    view.as_bytes(),
                    if is_visitor { VISITOR } else { 1 },
                )?;
                Account { is_visitor, awaits: awaits.filter(|_| is_visitor), ..Account::new(view, node, now) }
            }
        };
        self.admit_node_of(storage, &account)?;
        account.save(storage)?;
        retention::start(storage, now, view)?;
        if let Some(recipient) = lapse.map_or(Ok(None), |lapse| lapse.recipient(storage, &view))? {
            self.set_recipient(storage, now, account, recipient)?;
        }
        let ceiling = self.recalled(storage, kind::CEILING, view.as_bytes())?;
        Ok(ceiling.map_or(Ok(()), |ceiling| self.withdrawn(storage, now, &view, ceiling))?)
    }

    /// A mailbox opens again unasked if it was closed as idle, or if a restored hub knows that nobody ended it.
    pub(super) fn check_resumable(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        view: &PublicKey,
    ) -> Result<(), Failure> {
        if retention::lapse(storage, view)?.is_none() {
            let is_certain = restoration::last(storage)?.is_some_and(|last| last.doubts_until <= now);
            require(is_certain, Denial::Unsupported)?;
            require(self.has_mailbox(storage, view)? || self.had_mailbox(storage, view)?, Denial::NotMember)?;
        }
        Ok(())
    }

    /// Whether a restore has lost a view's mailbox.
    pub(super) fn was_member(&self, storage: &dyn Storage, view: &PublicKey) -> Result<bool> {
        Ok(self.recalled(storage, kind::MEMBER, view.as_bytes())? == Some(1))
    }

    pub(super) fn status(&self, storage: &dyn Storage, now: Timestamp, view: &PublicKey) -> Result<Mailbox> {
        let account = Account::load(storage, view)?;
        let mail_refused = account.as_ref().is_some_and(|account| account.is_refused);
        let mail_stopped = account.as_ref().is_some_and(|account| account.has_stopped);
        let is_visitor = self.is_visitor(storage, account.as_ref())?;
        let recipient = account.and_then(|account| account.recipient);
        let deposit = deposits::load(storage, view)?.filter(|deposit| now < deposit.expires);
        Ok(Mailbox {
            waiting: messages::waiting(storage, view)?,
            series: deposit.map_or(0, |deposit| deposit.sequence),
            withdrawn: deposits::ceiling(storage, view)?,
            mail: recipient.map(|recipient| recipient.address).unwrap_or_default(),
            mail_refused,
            mail_stopped,
            is_visitor,
            hide_list: super::hiding::list_of(storage, view)?.map(|list| list.issued),
        })
    }

    /// Deletes all of a mailbox but its erasure requests and its withdrawal, and says whether it existed.
    pub(super) fn close(&self, storage: &mut dyn Storage, view: &PublicKey) -> Result<bool> {
        let Some(account) = Account::load(storage, view)? else { return Ok(false) };
        self.note(storage, kind::CLOSED, &[view.as_bytes()], 0)?;
        self.delete_mailbox(storage, view, account).map(|()| true)
    }

    fn delete_mailbox(
        &self,
        storage: &mut dyn Storage,
        view: &PublicKey,
        mut account: Account,
    ) -> Result<()> {
        self.note_lasting(storage, kind::MEMBER, view.as_bytes(), 0)?;
        self.forget_address(storage, &mut account)?;
        deposits::end(storage, view)?;
        super::cards::end(storage, view)?;
        super::card_invitations::clear(storage, view)?;
        hosting::end_all_of(storage, &NodeId::of(view))?;
        messages::clear(storage, view)?;
        super::hiding::forget(storage, view)?;
        super::alerts::delete(storage, view)?;
        storage.remove(&admission::member_key(&account.node, view))?;
        storage.remove(&account_key(view))?;
        retention::release(storage, view)
    }

    /// It is not logged as closed: a restored hub finds it idle again.
    pub(super) fn close_idle(&self, storage: &mut dyn Storage, now: Timestamp, key: &[u8]) -> Result<()> {
        let Some(account) = storage.read::<Account>(key)? else { return Ok(()) };
        let view = account.view;
        retention::note_lapse(storage, now, &account)?;
        self.delete_mailbox(storage, &view, account)
    }
}
