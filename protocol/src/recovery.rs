//! Getting a [`SignInKey`] back without its link: by a passkey, or by a code that the hub sends by e-mail.
//!
//! Specification: `spec/vault.md`, "Recovery".

use serde::{Deserialize, Serialize};

use crate::{
    id::Id,
    time::Timestamp,
    vault::{Part, SignInKey, Token},
};

/// What a hub keeps so that a vault's owner can get her key back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Escrow {
    /// Nothing.
    Nothing,
    /// The key, encrypted with a passkey's secret.
    Passkey {
        /// What the owner of the passkey asks with.
        token: Token,
        /// The encrypted key.
        wrapped: Part,
    },
    /// The key itself, for whoever reads the confirmed e-mail address of the order's signer.
    Mail(SignInKey),
}

/// What somebody asks about getting a key back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Recovery {
    /// Asks for a passkey's encrypted key. Answered by `Forwarded`, or `Absent`.
    Passkey(Token),
    /// Has a code sent. The answer is `Done` whether or not the hub keeps a key for the address.
    SendCode {
        /// To whom.
        address: String,
        /// `en` or `de`.
        language: String,
    },
    /// Uses that code up. Answered by `Keys`.
    Code {
        /// The same address.
        address: String,
        /// The code.
        code: String,
    },
    /// As `SendCode`, but an address without a key gets the code too.
    SendEntryCode {
        /// To whom.
        address: String,
        /// `en` or `de`.
        language: String,
    },
    /// Uses that code up. Answered by `Accounts`.
    EntryCode {
        /// The same address.
        address: String,
        /// The code.
        code: String,
    },
    /// Gives the signer's mailbox its first confirmed address, without a second code.
    Register {
        /// The same address.
        address: String,
        /// `en` or `de`.
        language: String,
        /// [`Accounts::ticket`].
        ticket: Id,
    },
    /// Asks what opens the vault of this token. Answered by `Kept`.
    Kept(Token),
}

/// For whom a hub keeps a vault's key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kept {
    /// For nobody, or for an address to which it can send no code.
    #[default]
    Nothing,
    /// For the owner of a passkey.
    Passkey,
    /// For whoever reads this address.
    Mail(String),
}

/// What a hub has for an e-mail address. Only somebody who has entered its code is told.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Accounts {
    /// The keys that it keeps, oldest first.
    pub keys: Vec<KeptKey>,
    /// Whether the address also belongs to an account that none of them opens.
    pub has_locked: bool,
    /// Confirms the address for one mailbox, by [`Recovery::Register`].
    pub ticket: Id,
}

/// A key that a hub kept for an e-mail address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeptKey {
    /// The key.
    pub key: SignInKey,
    /// Since when the hub has it.
    pub since: Timestamp,
}

/// What a passkey's pseudo-random function (WebAuthn `prf`) yields. No hub sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Passkey(SignInKey);

const PURPOSE: &str = "key";

impl Passkey {
    /// From the function's first result.
    pub fn new(output: &[u8; 32]) -> Passkey {
        let derived = blake3::derive_key("knackmesh/1 passkey", output);
        Passkey(SignInKey::new(std::array::from_fn(|at| derived[at])))
    }

    /// What its owner asks the hub with.
    pub fn token(&self) -> Token {
        self.0.token()
    }

    /// What the hub keeps of a key.
    pub fn wrap(&self, key: &SignInKey) -> Option<Escrow> {
        let wrapped = self.0.encrypt(PURPOSE, key.to_string().as_bytes())?;
        Some(Escrow::Passkey { token: self.token(), wrapped })
    }

    /// The key. `None` if it was encrypted for another passkey, or altered.
    pub fn open(&self, wrapped: &Part) -> Option<SignInKey> {
        String::from_utf8(self.0.decrypt(PURPOSE, wrapped)?).ok()?.parse().ok()
    }
}
