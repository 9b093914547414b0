//! Sign-in keys that the hub keeps for their owners: encrypted for a passkey, or plain for an e-mail address.
//!
//! Plain means that the hub can read the key. Its store encrypts these rows like all others.

mod accounts;
mod address;

use serde::{Deserialize, Serialize};

use super::{
    Errand, Failure, Hub, Outcome, Result, mail,
    mailboxes::Account,
    marks::Allowance,
    require,
    restoration::{Replay, kind},
    tables::{ALL, Table},
};
use crate::{
    hub::{
        request::{Denial, Response},
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::{
        ESCROW_BYTES_MAX, ESCROWS_PER_ADDRESS_MAX, HUB_OPENINGS_PER_PARTY, MAIL_CODE_TRIES,
        MAIL_CODES_PER_DAY, SIGN_IN_CODE_TTL_MS, SIGN_IN_CODES_PER_DAY,
    },
    peer::{Contact, party::Party},
    recovery::{Escrow, KeptKey, Recovery},
    time::Timestamp,
    vault::{EscrowedKey, Part, SignInKey, Token},
};

#[derive(Serialize, Deserialize)]
struct Row {
    /// What it is found by: a keyed hash of the address, or the id of the passkey's token.
    handle: Id,
    secret: Secret,
    since: Timestamp,
}

#[derive(PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Secret {
    Wrapped(Part),
    Plain { key: SignInKey, address: String },
}

#[derive(Serialize, Deserialize)]
struct SentCode {
    asked: Timestamp,
    tries: u32,
}

fn row_key(vault: Id) -> Vec<u8> {
    Table::Escrow.key(&[&vault.0])
}

fn handle_key(handle: Id, vault: Id) -> Vec<u8> {
    Table::EscrowHandle.key(&[&handle.0, &vault.0])
}

fn rows_of(storage: &dyn Storage, handle: Id) -> Result<Vec<Row>> {
    let vaults = storage.rows::<Id>(&Table::EscrowHandle.key(&[&handle.0]), ESCROWS_PER_ADDRESS_MAX)?;
    vaults.into_iter().filter_map(|(_, vault)| storage.read(&row_key(vault)).transpose()).collect()
}

fn require_room(storage: &dyn Storage, handle: Id) -> Result<(), Failure> {
    Ok(require(rows_of(storage, handle)?.len() < ESCROWS_PER_ADDRESS_MAX, Denial::Full)?)
}

/// Says whether there was one.
pub(super) fn delete(storage: &mut dyn Storage, vault: Id) -> Result<bool> {
    let Some(row) = storage.read::<Row>(&row_key(vault))? else { return Ok(false) };
    storage.remove(&handle_key(row.handle, vault))?;
    storage.remove(&row_key(vault))
}

/// The key and the address of recovery by e-mail.
pub(super) fn plain(storage: &dyn Storage, vault: Id) -> Result<Option<(SignInKey, String)>> {
    Ok(match storage.read::<Row>(&row_key(vault))?.map(|row| row.secret) {
        Some(Secret::Plain { key, address }) => Some((key, address)),
        _ => None,
    })
}

/// The handle of the passkey that opens a vault.
pub(super) fn passkey(storage: &dyn Storage, vault: Id) -> Result<Option<Id>> {
    let row = storage.read::<Row>(&row_key(vault))?;
    Ok(row.filter(|row| matches!(row.secret, Secret::Wrapped(_))).map(|row| row.handle))
}

/// Keeps a vault's new key for the same address or passkey. Any other `escrow` ends recovery.
pub(super) fn transfer(
    storage: &mut dyn Storage,
    from: Id,
    to: Id,
    escrow: Option<EscrowedKey>,
) -> Result<()> {
    let Some(mut row) = storage.read::<Row>(&row_key(from))? else { return Ok(()) };
    delete(storage, from)?;
    match (&mut row.secret, escrow) {
        (Secret::Plain { key, .. }, Some(EscrowedKey::Mail(new))) => *key = new,
        (Secret::Wrapped(old), Some(EscrowedKey::Passkey(wrapped))) => *old = wrapped,
        _ => return Ok(()),
    }
    storage.write(&row_key(to), &row, None)?;
    storage.write(&handle_key(row.handle, to), &to, None)
}

/// After a restore without the log, nothing says whose plain key was deleted since.
pub(super) fn forget_plain(storage: &mut dyn Storage) -> Result<()> {
    for (_, vault) in storage.rows::<Id>(&Table::EscrowHandle.key(&[]), ALL)? {
        delete_if_plain(storage, vault)?;
    }
    Ok(())
}

pub(super) fn delete_if_plain(storage: &mut dyn Storage, vault: Id) -> Result<bool> {
    let row = storage.read::<Row>(&row_key(vault))?;
    Ok(row.is_some_and(|row| matches!(row.secret, Secret::Plain { .. })) && delete(storage, vault)?)
}

impl Hub {
    fn handle_of(&self, address: &str) -> Id {
        self.keyed("escrow of address", &[address.trim().to_ascii_lowercase().as_bytes()])
    }

    pub(super) fn set_escrow(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        vault: Token,
        escrow: Escrow,
    ) -> Result<(), Failure> {
        let new = match escrow {
            Escrow::Nothing => None,
            Escrow::Passkey { token, wrapped } => {
                require(wrapped.0.len() <= ESCROW_BYTES_MAX, Denial::TooLarge)?;
                Some((token.id(), Secret::Wrapped(wrapped)))
            }
            Escrow::Mail(key) => {
                require(key.token() == vault, Denial::Illegal)?;
                let recipient = Account::load(storage, signer)?.and_then(|account| account.recipient);
                let address = recipient.ok_or(Denial::Code)?.address;
                Some((self.handle_of(&address), Secret::Plain { key, address }))
            }
        };
        let (vault, old) = (vault.id(), storage.read::<Row>(&row_key(vault.id()))?);
        if old.as_ref().map(|old| (&old.handle, &old.secret)) == new.as_ref().map(|new| (&new.0, &new.1)) {
            return Ok(());
        }
        if let Some((handle, _)) = &new {
            require_room(storage, *handle)?;
        }
        Ok(self.replace_escrow(storage, now, vault, new)?)
    }

    fn replace_escrow(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        vault: Id,
        new: Option<(Id, Secret)>,
    ) -> Result<()> {
        if delete(storage, vault)? {
            self.note(storage, kind::ESCROW, &[&vault.0], 0)?;
        }
        if let Some((handle, secret)) = new {
            storage.write(&row_key(vault), &Row { handle, secret, since: now }, None)?;
            storage.write(&handle_key(handle, vault), &vault, None)?;
        }
        Ok(())
    }

    pub(super) fn replay_escrows(&self, storage: &mut dyn Storage, replay: &Replay) -> Result<()> {
        for (_, vault) in storage.rows::<Id>(&Table::EscrowHandle.key(&[]), ALL)? {
            if replay.contains_key(&self.mark(kind::ESCROW, &[&vault.0])) {
                delete(storage, vault)?;
            }
        }
        Ok(())
    }

    pub(super) fn recover_key(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        signer: &PublicKey,
        asked: Recovery,
    ) -> Result<Outcome, Failure> {
        match asked {
            Recovery::Passkey(token) => {
                let mut rows = rows_of(storage, token.id())?;
                rows.sort_by_key(|row| row.since);
                Ok(match rows.pop().map(|row| row.secret) {
                    Some(Secret::Wrapped(wrapped)) => Response::Forwarded(wrapped.0).into(),
                    _ => Response::Absent.into(),
                })
            }
            Recovery::SendCode { address, language } => {
                self.send_code(storage, now, from, &address, language, None)
            }
            Recovery::SendEntryCode { address, language } => {
                self.send_code(storage, now, from, &address, language, Some(address.clone()))
            }
            Recovery::Code { address, code } => {
                let keys = self.use_code(storage, now, from, self.handle_of(&address), &code)?;
                require(!keys.is_empty(), Denial::Code)?;
                Ok(Response::Keys(keys).into())
            }
            Recovery::EntryCode { address, code } => {
                let keys = self.use_code(storage, now, from, self.handle_of(&address), &code)?;
                Ok(Response::Accounts(self.accounts_of(storage, now, &address, keys)?).into())
            }
            Recovery::Kept(token) => Ok(Response::Kept(self.kept_for(storage, token.id())?).into()),
            Recovery::Register { address, language, ticket } => {
                self.register_address(storage, now, signer, mail::Recipient { address, language }, ticket)?;
                Ok(Response::Done.into())
            }
        }
    }

    fn sign_in_code(&self, handle: Id, sent: &SentCode) -> String {
        let number = self.keyed_number("sign-in code", &[&handle.0, &sent.asked.unix_ms().to_be_bytes()]);
        format!("{:08}", number % 100_000_000)
    }

    /// Where a party's own code is, which no stranger voids or uses up; and where the latest is, for a phone that has changed networks.
    fn code_marks(&self, handle: Id, from: &Contact) -> [Vec<u8>; 2] {
        let party = Party::of(from).number().to_be_bytes();
        [self.mark("own sign-in code", &[&handle.0, &party]), self.mark("sent sign-in code", &[&handle.0])]
    }

    /// The codes that a party may ask for without entering one.
    fn unused_codes(&self, now: Timestamp, handle: Id, from: &Contact) -> Allowance {
        let party = Party::of(from).number().to_be_bytes();
        self.allowance(now, "sign-in codes for party", &[&handle.0, &party], MAIL_CODES_PER_DAY.into())
    }

    /// The limits and the answer are the same for an address without a key, whose code goes to `fallback`.
    fn send_code(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        address: &str,
        language: String,
        fallback: Option<String>,
    ) -> Result<Outcome, Failure> {
        require(self.settings.mail, Denial::Unsupported)?;
        require(mail::is_address(address) && ["en", "de"].contains(&language.as_str()), Denial::Illegal)?;
        let (handle, party) = (self.handle_of(address), Party::of(from).number().to_be_bytes());
        let allowances = [
            self.allowance(now, "sign-in codes to address", &[&handle.0], SIGN_IN_CODES_PER_DAY.into()),
            self.unused_codes(now, handle, from),
            self.allowance(now, "sign-in codes of party", &[&party], HUB_OPENINGS_PER_PARTY.into()),
        ];
        require(storage.spend(&allowances)?, Denial::Busy)?;
        let sent = SentCode { asked: now, tries: 0 };
        let until = now.plus_ms(SIGN_IN_CODE_TTL_MS);
        for mark in self.code_marks(handle, from) {
            storage.write(&mark, &sent, Some(until))?;
        }
        let known = rows_of(storage, handle)?.pop().and_then(|row| match row.secret {
            Secret::Plain { address, .. } => Some(address),
            Secret::Wrapped(_) => None,
        });
        let code = self.sign_in_code(handle, &sent);
        let may_wait = fallback.is_some();
        let errand =
            known.or(fallback).map(|address| Errand::SendSignInCode { address, language, code, may_wait });
        Ok(Outcome { errand, ..Response::Done.into() })
    }

    /// Oldest first.
    fn use_code(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        handle: Id,
        code: &str,
    ) -> Result<Vec<KeptKey>, Failure> {
        let [own, latest] = self.code_marks(handle, from);
        let is_current = |sent: &SentCode| now < sent.asked.plus_ms(SIGN_IN_CODE_TTL_MS);
        let (mark, mut sent) = match storage.read::<SentCode>(&own)?.filter(is_current) {
            Some(sent) => (own, sent),
            None => (latest.clone(), storage.read::<SentCode>(&latest)?.ok_or(Denial::Code)?),
        };
        let used = self.mark("used sign-in code", &[&handle.0, &sent.asked.unix_ms().to_be_bytes()]);
        require(storage.read::<bool>(&used)?.is_none(), Denial::Code)?;
        let until = sent.asked.plus_ms(SIGN_IN_CODE_TTL_MS);
        require(now < until && sent.tries < MAIL_CODE_TRIES, Denial::Code)?;
        // Hashes compare in constant time.
        let is_right =
            blake3::hash(code.as_bytes()) == blake3::hash(self.sign_in_code(handle, &sent).as_bytes());
        sent.tries += 1;
        storage.write(&mark, &sent, Some(until))?;
        require(is_right, Denial::Code)?;
        storage.write(&used, &true, Some(until))?;
        storage.reset(&self.unused_codes(now, handle, from))?;
        let kept = |row: Row| match row.secret {
            Secret::Plain { key, .. } => Some(KeptKey { key, since: row.since }),
            Secret::Wrapped(_) => None,
        };
        let mut keys: Vec<KeptKey> = rows_of(storage, handle)?.into_iter().filter_map(kept).collect();
        keys.sort_by_key(|one| one.since);
        Ok(keys)
    }
}
