//! How somebody who collects shows that she reads mail at the pickup's address.

use serde::{Deserialize, Serialize};

use super::Secret;
use crate::{
    id::Id,
    key::{PublicKey, SecretKey},
    signed::{Signed, Statement},
    wire,
};

/// What a claim brings besides the secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AddressProof {
    /// The code that the issuer sent to the address.
    Code(String),
    /// The word of the issuer's hub that the holder has confirmed the address there.
    Voucher(Signed<Voucher>),
}

/// A hub's word about a member's confirmed address. It names neither, and is of use for one claim only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Voucher {
    /// The hub's node, which signs.
    pub hub: PublicKey,
    digest: Id,
}

impl Voucher {
    /// What a holder asks her hub to vouch for. It tells the hub neither the secret nor her key.
    pub fn subject(secret: &Secret, holder: &PublicKey) -> Id {
        let parts = [secret.as_bytes().as_slice(), holder.as_bytes()].concat();
        Id(blake3::derive_key("knackmesh/1 voucher subject", &parts))
    }

    /// Vouches that whoever asked with `subject` has confirmed `address`.
    pub fn sign(hub: &SecretKey, subject: Id, address: &str) -> Signed<Voucher> {
        Signed::sign(Voucher { hub: hub.public(), digest: digest(subject, address) }, hub)
    }

    /// Whether it was made for this subject and address. Case is ignored.
    pub fn covers(&self, subject: Id, address: &str) -> bool {
        self.digest == digest(subject, address)
    }
}

impl Statement for Voucher {
    const DOMAIN: &'static str = "voucher";
    const BYTES_MAX: usize = 128;

    fn signer(&self) -> PublicKey {
        self.hub
    }
}

/// Only ASCII is folded, since other letters have lower cases in ASCII.
fn digest(subject: Id, address: &str) -> Id {
    Id(*blake3::keyed_hash(&subject.0, address.to_ascii_lowercase().as_bytes()).as_bytes())
}

/// A code of 48 bits that is sent to an address. It is too long to guess, so wrong ones need not lock anybody out.
#[derive(Clone, Copy)]
pub struct AddressCode([u8; 6]);

impl AddressCode {
    /// Takes the start of a keyed hash.
    pub fn of(hash: Id) -> Self {
        AddressCode(std::array::from_fn(|at| hash.0[at]))
    }

    /// The code in what somebody typed. Case, spaces and dashes do not matter.
    pub fn read(text: &str) -> Option<Self> {
        let digits: String = text.chars().filter(|c| c.is_alphanumeric()).collect();
        Some(AddressCode(wire::unhex(&digits.to_ascii_lowercase())?.try_into().ok()?))
    }

    /// Whether a text is this code, in constant time.
    pub fn is(&self, text: &str) -> bool {
        Self::read(text).is_some_and(|given| blake3::hash(&given.0) == blake3::hash(&self.0))
    }
}

impl std::fmt::Display for AddressCode {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&Vec::from_iter(self.0.chunks(2).map(wire::hex)).join("-"))
    }
}

impl std::fmt::Debug for AddressCode {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("AddressCode")
    }
}
