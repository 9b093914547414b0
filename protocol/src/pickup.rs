//! Pickups: credentials that wait at their issuer until somebody brings the collection code.
//!
//! Specification: `spec/pickup.md`.

mod address;
mod proof;

use std::fmt;

use serde::{Deserialize, Serialize};

pub use self::proof::{AddressCode, AddressProof, Voucher};
use crate::{
    base58,
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::{ADDRESS_BYTES_MAX, ADDRESSES_MAX, PICKUP_TEXT_BYTES_MAX},
    signed::{Signed, Statement},
    wire,
};

/// How every collection code begins.
pub const PREFIX: &str = "KNACK1-";

const CHECKSUM_BYTES: usize = 3;
/// Base58 digits that state how many follow.
const LENGTH_DIGITS: usize = 2;
/// Occurrences of the prefix that are tried in one text.
const CANDIDATES_MAX: usize = 16;

/// The 128 random bits that entitle to one pickup.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Secret(#[serde(with = "wire::fixed_bytes")] [u8; 16]);

impl Secret {
    /// Takes uniformly random bytes.
    pub const fn new(random: [u8; 16]) -> Self {
        Secret(random)
    }

    /// Its bytes, for a link.
    pub const fn as_bytes(&self) -> &[u8; 16] {
        &self.0
    }

    /// A name for it that reveals nothing.
    pub fn id(&self) -> Id {
        Id(blake3::derive_key("knackmesh/1 pickup secret", &self.0))
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Secret({})", self.id().short())
    }
}

/// A collection code: the issuer's node, where it listens, and the secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CollectionCode {
    node: PublicKey,
    /// Multiaddresses without the node's own `/p2p/`.
    addresses: Vec<String>,
    secret: Secret,
}

/// Why a text yields no collection code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CodeError {
    /// Nothing in it begins like one.
    #[error("there is no collection code in this text; a code begins with {PREFIX}")]
    Absent,
    /// Its checksum or its length is wrong.
    #[error("the collection code is incomplete or mistyped")]
    Damaged,
    /// It holds different codes.
    #[error("this text holds several collection codes")]
    Several,
    /// It is over [`PICKUP_TEXT_BYTES_MAX`].
    #[error("this text is over {} MiB", PICKUP_TEXT_BYTES_MAX >> 20)]
    TooLong,
}

/// Whether a text holds something that begins like a collection code.
pub fn has_code(text: &str) -> bool {
    text.contains(PREFIX)
}

impl CollectionCode {
    /// `addresses` may end in the node's `/p2p/`. `None` when there are too many, or one is too long.
    pub fn new(node: PublicKey, addresses: &[String], secret: Secret) -> Option<Self> {
        let own = format!("/p2p/{}", NodeId::of(&node));
        let bare = |address: &String| address.strip_suffix(&own).unwrap_or(address).to_owned();
        let addresses: Vec<String> = addresses.iter().map(bare).collect();
        let fits = addresses.len() <= ADDRESSES_MAX && addresses.iter().all(|a| a.len() < ADDRESS_BYTES_MAX);
        fits.then_some(CollectionCode { node, addresses, secret })
    }

    /// The one code in a text, which may be a whole e-mail, quoted and wrapped.
    ///
    /// # Errors
    /// [`CodeError`] says why there is not exactly one.
    pub fn find(text: &str) -> Result<Self, CodeError> {
        if text.len() > PICKUP_TEXT_BYTES_MAX {
            return Err(CodeError::TooLong);
        }
        let candidates = text.split(PREFIX).skip(1);
        if candidates.clone().count() > CANDIDATES_MAX {
            return Err(CodeError::Several);
        }
        let mut codes = candidates.filter_map(Self::read);
        let first =
            codes.next().ok_or(if has_code(text) { CodeError::Damaged } else { CodeError::Absent })?;
        if codes.any(|other| other.secret != first.secret) { Err(CodeError::Several) } else { Ok(first) }
    }

    /// Reads what follows the prefix. Signs that are no letters or digits are what mail programs and people put in.
    fn read(text: &str) -> Option<Self> {
        let mut digits = text.chars().filter(|c| c.is_alphanumeric());
        let length = base58::decode(&digits.by_ref().take(LENGTH_DIGITS).collect::<String>())?;
        let length = length.iter().fold(0, |length, byte| length << 8 | usize::from(*byte));
        let bytes = base58::decode(&digits.take(length).collect::<String>())?;
        let (body, checksum) = bytes.split_last_chunk::<CHECKSUM_BYTES>()?;
        if !Id::of(body).0.starts_with(checksum) {
            return None;
        }
        let (secret, rest) = body.split_first_chunk()?;
        let (node, rest) = rest.split_first_chunk()?;
        Self::new(PublicKey::from_bytes(*node), &address::unpack(rest)?, Secret(*secret))
    }

    /// The issuer's node.
    pub fn node(&self) -> NodeId {
        NodeId::of(&self.node)
    }

    /// Where it listens, each with its `/p2p/`.
    pub fn addresses(&self) -> Vec<String> {
        self.addresses.iter().map(|address| format!("{address}/p2p/{}", self.node())).collect()
    }

    /// The secret.
    pub fn secret(&self) -> Secret {
        self.secret
    }

    /// The request by which `holder` collects.
    pub fn claim(&self, holder: &SecretKey) -> Collect {
        self.claim_with(holder, None)
    }

    /// The same with a proof of the pickup's address.
    pub fn claim_with(&self, holder: &SecretKey, proof: Option<AddressProof>) -> Collect {
        let claim = Claim { holder: holder.public(), node: self.node, secret: self.secret, proof };
        Collect(Signed::sign(claim, holder))
    }
}

impl fmt::Display for CollectionCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut bytes = [&self.secret.0[..], self.node.as_bytes(), &address::pack(&self.addresses)].concat();
        let checksum = Id::of(&bytes).0;
        bytes.extend(&checksum[..CHECKSUM_BYTES]);
        let digits = base58::encode(&bytes);
        let length: Vec<u8> = digits.len().to_be_bytes().into_iter().skip_while(|byte| *byte == 0).collect();
        write!(f, "{PREFIX}{:1>LENGTH_DIGITS$}{digits}", base58::encode(&length))
    }
}

/// A holder's word that the credential behind a secret is to be issued to this key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Claim {
    /// The credential's subject, which signs.
    pub holder: PublicKey,
    /// The issuer's node. No other accepts the claim.
    pub node: PublicKey,
    /// The secret of the code.
    pub secret: Secret,
    /// That the holder reads mail at the pickup's address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proof: Option<AddressProof>,
}

impl Statement for Claim {
    const DOMAIN: &'static str = "pickup";
    const BYTES_MAX: usize = 512;

    fn signer(&self) -> PublicKey {
        self.holder
    }
}

/// The request for a pickup's credential.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Collect(pub Signed<Claim>);

/// The issuer's answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Handover {
    /// The credential's text. The same holder gets the same text again.
    Issued(String),
    /// The issuer knows no such secret.
    Unknown,
    /// The code has expired.
    Expired,
    /// A newer code took its place.
    Replaced,
    /// The pickup or its credential was revoked.
    Revoked,
    /// The pickup was suspended before anybody collected it, such as when a membership ends.
    Suspended,
    /// Another holder collected it.
    Taken,
    /// The issuer was restored from a backup, and cannot tell whether the code was used since.
    Restored,
    /// The issuer cannot sign now. The code stays valid.
    Unavailable,
    /// The claim does not prove the pickup's address, of which this is the first letter and the domain. Unless the claim
    /// had a code, the issuer sends one there. The collection code stays valid.
    Unproven(String),
}
