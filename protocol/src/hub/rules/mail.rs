//! E-mail notifications: confirming an address, which e-mails are due, and "Hide me".

use serde::{Deserialize, Serialize};

use super::{
    Effect, Failure, Hub, MailEvent, Next, Outcome, Result, Work, deposits,
    mailboxes::Account,
    marks::DAY_MS,
    require,
    restoration::kind,
    tables::{ALL, Table, damaged},
};
use crate::{
    hub::{
        request::{Denial, Response},
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::{
        EMPLOYER_MAIL_EVERY_MS, HUB_OPENINGS_PER_PARTY, HUB_TEXT_BYTES_MAX, MAIL_CODE_TRIES,
        MAIL_CODE_TTL_MS, MAIL_CODES_PER_DAY, MAIL_ENDING_MS, MAIL_EXPIRED_REMINDER_MS, MAIL_NEWS_EVERY_MS,
        MAIL_REFUSED_DAILY_TRIES, MAIL_REFUSED_RETRY_MS, MAIL_REMINDER_MS,
    },
    peer::{Contact, party::Party},
    time::Timestamp,
    wire,
};

const EXPIRED_SLOT: &str = "expired";
const STILL_EXPIRED_SLOT: &str = "still expired";

/// An e-mail that is due.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mail {
    /// The member's confirmed address.
    pub address: String,
    /// `en` or `de`.
    pub language: String,
    /// What it says.
    pub kind: MailKind,
    /// For its "Hide me" link: 32 hexadecimal digits, which do not reveal the member's view.
    pub token: String,
    /// Whether it goes to an employer without a mailbox, who has no profile to hide.
    pub is_for_employer: bool,
    /// Whether it says that the hub was restored, whatever its kind. Its token is empty if the hub has deleted the address.
    pub is_about_restore: bool,
    /// What it reports. If there is one, it says more than the kind.
    pub event: Option<MailEvent>,
    view: PublicKey,
    row: Vec<u8>,
}

/// What an e-mail says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MailKind {
    /// A message is waiting.
    Waiting,
    /// It is still waiting.
    Reminder,
    /// The series ends at this instant.
    Ending(Timestamp),
}

/// What a "Hide me" token would do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hiding {
    /// The member's language.
    pub language: String,
    /// Whether there is a series to withdraw.
    pub is_published: bool,
    /// Whether the hub keeps her address for recovery too, which unsubscribing does not end.
    pub has_mail_recovery: bool,
}

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Recipient {
    pub address: String,
    pub language: String,
}

/// An address that is not confirmed yet.
#[derive(Serialize, Deserialize)]
pub(super) struct Pending {
    recipient: Recipient,
    asked: Timestamp,
    tries: u32,
}

#[derive(Serialize, Deserialize)]
struct Notification {
    view: PublicKey,
    kind: MailKind,
    /// After a restore: to whom, and whether that is an employer. Nothing else may hold the address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    restored: Option<(Recipient, bool)>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    event: Option<MailEvent>,
    /// Instead of the account's address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    to: Option<Recipient>,
    /// Its news was fetched before it left, so no reminder follows.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_fetched: bool,
    /// How often the relay has said that its address does not exist.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    refusals: Option<u32>,
}

impl Notification {
    fn new(view: PublicKey, kind: MailKind) -> Self {
        Notification { view, kind, restored: None, event: None, to: None, is_fetched: false, refusals: None }
    }

    fn of_event(view: PublicKey, event: Option<MailEvent>) -> Self {
        Notification { event, ..Notification::new(view, MailKind::Waiting) }
    }
}

/// The rows of messages and of the operator's decisions, whose e-mails lead to different screens.
fn news_keys(view: &PublicKey) -> [Vec<u8>; 2] {
    [b"w", b"d"].map(|kind| Table::Notification.key(&[view.as_bytes(), kind]))
}

fn ending_key(view: &PublicKey) -> Vec<u8> {
    Table::Notification.key(&[view.as_bytes(), b"e"])
}

fn restore_key(view: &PublicKey) -> Vec<u8> {
    Table::Notification.key(&[view.as_bytes(), b"r"])
}

fn event_key(view: &PublicKey, slot: &str) -> Vec<u8> {
    Table::Notification.key(&[view.as_bytes(), b"x", slot.as_bytes()])
}

fn token_key(token: &str) -> Vec<u8> {
    Table::Token.key(&[&Id::of(token.as_bytes()).0])
}

impl Mail {
    /// The key of its row, unless a fetch or a new series has replaced that since.
    fn key(&self, storage: &dyn Storage) -> Result<Option<Vec<u8>>> {
        let is_same = |row: &Notification| row.kind == self.kind && row.event == self.event;
        Ok(storage.read::<Notification>(&self.row)?.filter(is_same).map(|_| self.row.clone()))
    }

    /// Records on its account whether the relay has refused the address.
    fn note_refusal(&self, storage: &mut dyn Storage, is_refused: bool) -> Result<()> {
        let is_changed = |account: &Account| {
            account.is_refused != is_refused
                && account.recipient.as_ref().is_some_and(|to| to.address == self.address)
        };
        let account = Account::load_any(storage, &self.view)?.filter(is_changed);
        account.map_or(Ok(()), |account| Account { is_refused, ..account }.save(storage))
    }
}

/// The least time between two e-mails about news.
const fn pause_ms(is_for_employer: bool) -> u64 {
    if is_for_employer { EMPLOYER_MAIL_EVERY_MS } else { MAIL_NEWS_EVERY_MS }
}

/// One plain address, which can add no header, recipient or option.
pub(super) fn is_address(address: &str) -> bool {
    let is_part = |part: &str| {
        !part.is_empty()
            && !part.starts_with('-')
            && part.chars().all(|c| c.is_alphanumeric() || "!#$%&'*+-/=?^_`{|}~.".contains(c))
    };
    address.len() <= HUB_TEXT_BYTES_MAX
        && address.split_once('@').is_some_and(|(local, domain)| is_part(local) && is_part(domain))
}

/// Schedules one e-mail to an account's confirmed address, and says whether there is one. It replaces an unsent e-mail
/// in the same `slot`, and is deleted with the address.
pub(super) fn queue(
    storage: &mut dyn Storage,
    due: Timestamp,
    view: &PublicKey,
    slot: &str,
    event: MailEvent,
) -> Result<bool> {
    let has_address = Account::load_any(storage, view)?.is_some_and(|account| account.recipient.is_some());
    if has_address {
        storage.write(&event_key(view, slot), &Notification::of_event(*view, Some(event)), Some(due))?;
    }
    Ok(has_address)
}

/// The same to any address. It has no token, and stays when the account's address changes.
pub(super) fn queue_to(
    storage: &mut dyn Storage,
    due: Timestamp,
    view: &PublicKey,
    slot: &str,
    event: MailEvent,
    to: Recipient,
) -> Result<()> {
    let notification = Notification { to: Some(to), ..Notification::of_event(*view, Some(event)) };
    storage.write(&event_key(view, slot), &notification, Some(due))
}

/// Deletes the unsent e-mail in a slot.
pub(super) fn cancel(storage: &mut dyn Storage, view: &PublicKey, slot: &str) -> Result<()> {
    storage.remove(&event_key(view, slot)).map(drop)
}

/// Deletes all unsent e-mails to an account's address.
pub(super) fn cancel_all(storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
    let unsent = storage.rows::<Notification>(&Table::Notification.key(&[view.as_bytes()]), ALL)?;
    unsent.iter().filter(|(_, row)| row.to.is_none()).try_for_each(|(key, _)| storage.remove(key).map(drop))
}

pub(super) fn tell_of_restore(storage: &mut dyn Storage, account: &Account) -> Result<()> {
    let Some(recipient) = account.recipient.clone() else { return Ok(()) };
    let restored = Some((recipient, account.is_subscriber));
    let notification = Notification { restored, ..Notification::new(account.view, MailKind::Waiting) };
    storage.write(&restore_key(&account.view), &notification, Some(Timestamp::EPOCH))
}

/// Cancels reminders. A node fetches while nobody looks at it, so an e-mail that has not left stays due.
pub(super) fn fetched(storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
    for key in news_keys(view) {
        match storage.read::<Notification>(&key)? {
            Some(row) if row.kind == MailKind::Waiting => {
                storage.rewrite(&key, &Notification { is_fetched: true, ..row })?
            }
            Some(_) => _ = storage.remove(&key)?,
            None => {}
        }
    }
    Ok(())
}

pub(super) fn series_ended(storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
    cancel(storage, view, EXPIRED_SLOT)?;
    cancel(storage, view, STILL_EXPIRED_SLOT)?;
    storage.remove(&ending_key(view)).map(|_| ())
}

/// A series has reached its `end`, and was neither replaced nor withdrawn.
pub(super) fn series_expired(
    storage: &mut dyn Storage,
    now: Timestamp,
    view: &PublicKey,
    end: Timestamp,
) -> Result<()> {
    queue(storage, now, view, EXPIRED_SLOT, MailEvent::Expired(end))?;
    let later = now.plus_ms(MAIL_EXPIRED_REMINDER_MS);
    queue(storage, later, view, STILL_EXPIRED_SLOT, MailEvent::StillExpired(end)).map(drop)
}

/// A member who acts in the last days of a series needs no e-mail about its end.
pub(super) fn schedule_ending(storage: &mut dyn Storage, now: Timestamp, account: &Account) -> Result<()> {
    let Some(deposit) = deposits::load(storage, &account.view)? else { return Ok(()) };
    let due = deposit.expires.minus_ms(MAIL_ENDING_MS);
    if account.recipient.is_some() && now < due {
        let notification = Notification::new(account.view, MailKind::Ending(deposit.expires));
        storage.write(&ending_key(&account.view), &notification, Some(due))?;
    }
    Ok(())
}

impl Hub {
    /// Its row has the end of the pause after the last e-mail in a row of news.
    fn pause_mark(&self, row: &[u8]) -> Vec<u8> {
        self.mark("next e-mail", &[row])
    }

    /// News has arrived. It joins an e-mail that has not left, or causes one: at once, or when the pause after the last
    /// one ends. Says whether it has caused one.
    pub(super) fn arrived(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
        event: Option<MailEvent>,
    ) -> Result<bool> {
        let Some(account) = Account::load_any(storage, view)?.filter(|one| one.recipient.is_some()) else {
            return Ok(false);
        };
        let [messages, decisions] = news_keys(view);
        let key = if event == Some(MailEvent::Decision) { decisions } else { messages };
        if let Some(row) = storage.read::<Notification>(&key)?.filter(|row| row.kind == MailKind::Waiting) {
            return storage.rewrite(&key, &Notification { is_fetched: false, ..row }).map(|()| false);
        }
        let now = super::clock::trusted(storage, now)?;
        let pause_end = storage.read::<Timestamp>(&self.pause_mark(&key))?;
        // The clock may have been set back.
        let due = pause_end.map_or(now, |end| end.clamp(now, now.plus_ms(pause_ms(account.is_subscriber))));
        let row = Notification::of_event(*view, event.filter(|_| !account.is_subscriber));
        storage.write(&key, &row, Some(due)).map(|()| true)
    }

    /// The e-mails to send now. Each stays due until it is reported as sent or postponed. All are dated by the trusted time.
    pub fn due_mails(&self, storage: &dyn Storage, now: Timestamp, limit: usize) -> Result<Vec<Mail>> {
        if !self.settings.mail {
            return Ok(Vec::new());
        }
        let mail = |(row, Notification { view, kind, restored, event, to, .. }): (Vec<u8>, Notification)| {
            let account = Account::load_any(storage, &view)?.filter(|_| to.is_none());
            let kept = account.and_then(|account| Some((account.recipient?, account.is_subscriber)));
            let token = kept.iter().map(|(recipient, _)| self.token(&view, &recipient.address)).collect();
            let is_about_restore = restored.is_some();
            let (Recipient { address, language }, is_for_employer) = kept
                .or(restored)
                .or(to.map(|to| (to, false)))
                .ok_or_else(|| damaged("an e-mail has no address"))?;
            Ok(Mail { token, address, language, kind, is_for_employer, is_about_restore, event, view, row })
        };
        storage
            .due_rows::<Notification>(Work::Mails, super::clock::trusted(storage, now)?, limit)?
            .into_iter()
            .map(mail)
            .collect()
    }

    /// Records that an e-mail has left.
    pub fn mail_sent(&self, storage: &mut dyn Storage, now: Timestamp, mail: &Mail) -> Result<()> {
        let Some(key) = mail.key(storage)? else { return Ok(()) };
        mail.note_refusal(storage, false)?;
        if mail.kind == MailKind::Waiting && news_keys(&mail.view).contains(&key) {
            let now = super::clock::trusted(storage, now)?;
            let end = now.plus_ms(pause_ms(mail.is_for_employer));
            storage.write(&self.pause_mark(&key), &end, Some(end))?;
            if storage.read::<Notification>(&key)?.is_some_and(|row| !row.is_fetched) {
                let reminder = Notification::new(mail.view, MailKind::Reminder);
                let reminder = Notification { event: mail.event.clone(), ..reminder };
                return storage.write(&key, &reminder, Some(now.plus_ms(MAIL_REMINDER_MS)));
            }
        }
        storage.remove(&key).map(drop)
    }

    /// Makes an e-mail due later, after a failure to send it.
    pub fn postpone_mail(&self, storage: &mut dyn Storage, mail: &Mail, until: Timestamp) -> Result<()> {
        let until = until.minus_ms(super::clock::recorded_ahead_ms(storage)?);
        mail.key(storage)?.map_or(Ok(()), |key| storage.reschedule(&key, until))
    }

    /// Records that the relay knows no such address. That can pass, so the address stays, and the e-mail is tried again:
    /// daily at first, and then weekly for as long as an account has the address.
    pub fn pause_mail(&self, storage: &mut dyn Storage, now: Timestamp, mail: &Mail) -> Result<()> {
        let Some(key) = mail.key(storage)? else { return Ok(()) };
        let Some(row) = storage.read::<Notification>(&key)? else { return Ok(()) };
        mail.note_refusal(storage, true)?;
        let refusals = row.refusals.unwrap_or(0).saturating_add(1);
        let wait_ms = match refusals < MAIL_REFUSED_DAILY_TRIES {
            true => DAY_MS,
            false if mail.token.is_empty() => return self.drop_mail(storage, mail),
            false => MAIL_REFUSED_RETRY_MS,
        };
        let due = super::clock::trusted(storage, now)?.plus_ms(wait_ms);
        storage.write(&key, &Notification { refusals: Some(refusals), ..row }, Some(due))
    }

    /// Gives an e-mail up. Neither it nor its reminder is sent.
    pub fn drop_mail(&self, storage: &mut dyn Storage, mail: &Mail) -> Result<()> {
        mail.key(storage)?.map_or(Ok(()), |key| storage.remove(&key).map(drop))
    }

    /// [Stops](Hub::stop_mails) the e-mails to the address that a token was sent to; false for an unknown token.
    pub fn unsubscribe(&self, storage: &mut dyn Storage, token: &str) -> Result<bool> {
        let Some(view) = storage.read::<PublicKey>(&token_key(token))? else { return Ok(false) };
        let recipient = Account::load_any(storage, &view)?.and_then(|account| account.recipient);
        let Some(Recipient { address, .. }) = recipient else { return Ok(false) };
        self.stop_mails(storage, &self.address_tag(&address)).map(|()| true)
    }

    /// What a token would hide; `None` for an unknown one.
    pub fn check_token(&self, storage: &dyn Storage, token: &str) -> Result<Option<Hiding>> {
        let Some(view) = storage.read::<PublicKey>(&token_key(token))? else { return Ok(None) };
        let is_published = deposits::load(storage, &view)?.is_some();
        let recipient = Account::load_any(storage, &view)?.and_then(|account| account.recipient);
        let has_mail_recovery =
            self.vault_record(storage, &view)?.is_some_and(|vault| vault.recovery_address.is_some());
        Ok(recipient.map(|recipient| Hiding {
            language: recipient.language,
            is_published,
            has_mail_recovery,
        }))
    }

    /// Withdraws the series of a token's member with the deposited tombstones; `None` for an unknown token.
    pub fn hide(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        token: &str,
    ) -> Result<Option<Vec<Effect>>> {
        let Some(view) = storage.read::<PublicKey>(&token_key(token))? else { return Ok(None) };
        Ok(Some(self.withdraw_deposit(storage, now, &view)?.into_iter().collect()))
    }

    fn token(&self, view: &PublicKey, address: &str) -> String {
        wire::hex(&self.keyed("token", &[view.as_bytes(), address.as_bytes()]).0[..16])
    }

    fn code(&self, view: &PublicKey, pending: &Pending) -> String {
        let (asked, address) = (pending.asked.unix_ms().to_be_bytes(), pending.recipient.address.as_bytes());
        format!("{:08}", self.keyed_number("code", &[view.as_bytes(), &asked, address]) % 100_000_000)
    }

    /// The caller saves or deletes the account.
    pub(super) fn forget_address(&self, storage: &mut dyn Storage, account: &mut Account) -> Result<()> {
        (account.pending, account.is_refused) = (None, false);
        if let Some(recipient) = account.recipient.take() {
            storage.remove(&token_key(&self.token(&account.view, &recipient.address)))?;
            self.note(storage, kind::ADDRESS, &[account.view.as_bytes(), recipient.address.as_bytes()], 0)?;
        }
        cancel_all(storage, &account.view)
    }

    pub(super) fn notify(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        mut account: Account,
        address: String,
        language: String,
    ) -> Result<Outcome, Failure> {
        if address.is_empty() {
            self.address_changes(storage, now, &account.view, "")?;
            self.forget_key_of(storage, &account.view)?;
            account.has_stopped |= account.recipient.is_some();
            self.forget_address(storage, &mut account)?;
            account.save(storage)?;
            return Ok(Response::Done.into());
        }
        require(self.settings.mail, Denial::Unsupported)?;
        require(is_address(&address) && ["en", "de"].contains(&language.as_str()), Denial::Illegal)?;
        let party = Party::of(from).number().to_be_bytes();
        let allowances = [
            self.allowance(now, "codes of mailbox", &[account.view.as_bytes()], MAIL_CODES_PER_DAY.into()),
            self.allowance(
                now,
                "codes to address",
                &[address.to_lowercase().as_bytes()],
                MAIL_CODES_PER_DAY.into(),
            ),
            self.allowance(now, "codes of party", &[&party], HUB_OPENINGS_PER_PARTY.into()),
        ];
        require(storage.spend(&allowances)?, Denial::Busy)?;
        let recipient = Recipient { address: address.clone(), language: language.clone() };
        let pending = Pending { recipient, asked: now, tries: 0 };
        let code = self.code(&account.view, &pending);
        account.pending = Some(pending);
        account.save(storage)?;
        Ok(Next::SendCode { address, language, code }.into())
    }

    pub(super) fn confirm(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        mut account: Account,
        code: &str,
    ) -> Result<(), Failure> {
        let mut pending = account.pending.take().ok_or(Denial::Code)?;
        let is_current = now.unix_ms().abs_diff(pending.asked.unix_ms()) <= MAIL_CODE_TTL_MS;
        if !is_current || code.trim() != self.code(&account.view, &pending) {
            pending.tries += 1;
            account.pending = (is_current && pending.tries < MAIL_CODE_TRIES).then_some(pending);
            account.save(storage)?;
            return Err(Denial::Code.into());
        }
        self.change_address(storage, now, &account.view, &pending.recipient.address)?;
        self.forget_address(storage, &mut account)?;
        self.set_recipient(storage, now, account, pending.recipient)
    }

    /// For an account without an address.
    pub(super) fn set_recipient(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        mut account: Account,
        recipient: Recipient,
    ) -> Result<(), Failure> {
        let token = self.token(&account.view, &recipient.address);
        storage.write(&token_key(&token), &account.view, None)?;
        self.note(storage, kind::ADDRESS, &[account.view.as_bytes(), recipient.address.as_bytes()], 1)?;
        self.resume_mails(storage, &recipient.address)?;
        (account.recipient, account.has_stopped) = (Some(recipient), false);
        account.save(storage)?;
        Ok(schedule_ending(storage, now, &account)?)
    }
}
