//! Shares: a signed document behind a link that cannot be guessed.
//!
//! A [`ControlKey`] yields a [`ShareKey`], and that yields the id and the encryption key of the document. A site therefore stores
//! nothing that it can read before somebody opens the link, and whoever can read cannot end the link.
//!
//! Specification: `spec/share.md`.

use std::{fmt, str::FromStr};

use rand_chacha::ChaCha20Rng;
use rand_core::SeedableRng;
use serde::{Deserialize, Serialize};

use crate::{encryption, id::Id, key::SecretKey, wire};

/// Crockford's base32, which survives being read aloud and typed.
pub(crate) const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// 100 bits.
const DIGITS: usize = 20;
const INFO: &[u8] = b"knackmesh/1 share";

/// The path below which a site shows shares.
pub const CHECK_PATH: &str = "/c";
/// The path below which a site shows a share to the person whom it is about.
pub const CONTROL_PATH: &str = "/my";
/// The path below which a hub serves the status lists of its members.
pub const STATUS_PATH: &str = "/status";

/// The digit of [`ALPHABET`] that somebody means by typing this.
pub(crate) fn digit(typed: u8) -> Option<u8> {
    match typed.to_ascii_uppercase() {
        b'O' => Some(b'0'),
        b'I' | b'L' => Some(b'1'),
        other => ALPHABET.contains(&other).then_some(other),
    }
}

/// The text is no key of a share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a key has 20 letters and digits")]
pub struct KeyError;

/// Opens a share. It is the last part of the link, and the number on a certificate.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct ShareKey([u8; DIGITS]);

/// Opens and ends a share.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct ControlKey(ShareKey);

impl ShareKey {
    fn derive(context: &str, secret: &[u8]) -> Self {
        let bytes = blake3::derive_key(context, secret);
        ShareKey(std::array::from_fn(|at| ALPHABET[usize::from(bytes[at] & 31)]))
    }

    /// What a site stores the share under.
    pub fn id(&self) -> Id {
        Id(blake3::derive_key("knackmesh/1 share id", &self.0))
    }

    /// The link at the site with this origin.
    pub fn link(&self, origin: &str) -> String {
        format!("{origin}{CHECK_PATH}/{self}")
    }

    /// Encrypts a document. The same one always gives the same bytes.
    pub fn seal(&self, text: &str) -> Option<Vec<u8>> {
        let seed = blake3::derive_key("knackmesh/1 share ephemeral", &[&self.0, text.as_bytes()].concat());
        let to = self.secret().public().agreement()?;
        encryption::seal(&to, INFO, text.as_bytes(), &[], &mut ChaCha20Rng::from_seed(seed))
    }

    /// Decrypts a document, which is not verified by that.
    pub fn open(&self, sealed: &[u8]) -> Option<String> {
        String::from_utf8(encryption::open(&self.secret().agreement(), INFO, sealed, &[])?).ok()
    }

    fn secret(&self) -> SecretKey {
        SecretKey::from_seed(blake3::derive_key("knackmesh/1 share encryption", &self.0))
    }
}

impl ControlKey {
    /// A new key, from secret random bytes.
    pub fn new(random: [u8; 16]) -> Self {
        ControlKey(ShareKey::derive("knackmesh/1 share control", &random))
    }

    /// The key that only opens.
    pub fn key(&self) -> ShareKey {
        ShareKey::derive("knackmesh/1 share key", &self.0.0)
    }

    /// Encrypts the e-mail address of a certificate's recipient, so that only the personal link opens it.
    pub fn seal_address(&self, address: &str) -> Option<Vec<u8>> {
        self.0.seal(address)
    }

    /// Decrypts that address.
    pub fn open_address(&self, sealed: &[u8]) -> Option<String> {
        self.0.open(sealed)
    }

    /// The personal link at the site with this origin.
    pub fn link(&self, origin: &str) -> String {
        format!("{origin}{CONTROL_PATH}/{}", self.0)
    }
}

impl FromStr for ShareKey {
    type Err = KeyError;

    /// Case and dashes do not matter, and letters that look like digits are read as those.
    fn from_str(text: &str) -> Result<Self, KeyError> {
        let digits = text
            .bytes()
            .filter(|byte| *byte != b'-')
            .take(DIGITS + 1)
            .map(|byte| digit(byte).ok_or(KeyError));
        digits.collect::<Result<Vec<u8>, _>>()?.try_into().map(ShareKey).map_err(|_| KeyError)
    }
}

impl fmt::Display for ShareKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.chunks(4).map(String::from_utf8_lossy).collect::<Vec<_>>().join("-"))
    }
}

impl fmt::Debug for ShareKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ShareKey({})", self.id().short())
    }
}

impl fmt::Debug for ControlKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ControlKey({})", self.key().id().short())
    }
}

impl FromStr for ControlKey {
    type Err = KeyError;

    fn from_str(text: &str) -> Result<Self, KeyError> {
        text.parse().map(ControlKey)
    }
}

impl TryFrom<String> for ControlKey {
    type Error = KeyError;

    fn try_from(text: String) -> Result<Self, KeyError> {
        text.parse()
    }
}

impl From<ControlKey> for String {
    fn from(key: ControlKey) -> String {
        key.0.to_string()
    }
}

/// The secret by which a home writes to its folder at one hub. It outlasts the home's pseudonym.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct FolderKey(Id);

impl FolderKey {
    /// The key of the home with this root key at the hub with this peer id.
    pub fn new(root: &SecretKey, hub: &crate::id::NodeId) -> Self {
        FolderKey(Id(blake3::derive_key("knackmesh/1 folder key", &[&root.seed(), hub.as_bytes()].concat())))
    }

    /// The folder's public name: 32 hexadecimal digits.
    pub fn name(&self) -> String {
        wire::hex(&blake3::derive_key("knackmesh/1 folder name", &self.0.0)[..16])
    }

    /// The URL below which the hub with this origin serves the folder's status lists.
    pub fn status_url(&self, origin: &str) -> String {
        format!("{origin}{STATUS_PATH}/{}", self.name())
    }
}

impl fmt::Debug for FolderKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "FolderKey({})", self.name())
    }
}

/// The id of a status list, by the names of its folder and itself.
pub fn status_list_id(folder: &str, name: &str) -> Id {
    Id(blake3::derive_key("knackmesh/1 status list id", format!("{folder}/{name}").as_bytes()))
}

/// A change to a folder at a hub.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Upload {
    /// Adds a share, unless it was ended.
    Share {
        /// [`ShareKey::id`].
        id: Id,
        /// [`ShareKey::seal`].
        #[serde(with = "wire::bytes")]
        sealed: Vec<u8>,
        /// When the hub deletes it.
        until: crate::time::Timestamp,
    },
    /// Ends a share.
    End(Id),
    /// Ends a certificate's share, and keeps its status entries, so that the link still shows a revocation.
    Retire {
        /// [`ShareKey::id`].
        id: Id,
        /// The entries, which name nobody, by [`ShareKey::seal`].
        #[serde(with = "wire::bytes")]
        sealed: Vec<u8>,
    },
    /// Names the address that whoever opens a share's personal link has to prove.
    Recipient {
        /// [`ShareKey::id`].
        id: Id,
        /// [`ControlKey::seal_address`].
        #[serde(with = "wire::bytes")]
        sealed: Vec<u8>,
    },
    /// Adds or replaces a status list.
    StatusList {
        /// The last part of its URL.
        name: String,
        /// The signed list.
        text: String,
    },
    /// Adds a share or replaces its document, unless it was ended.
    Replace {
        /// [`ShareKey::id`].
        id: Id,
        /// [`ShareKey::seal`].
        #[serde(with = "wire::bytes")]
        sealed: Vec<u8>,
        /// When the hub deletes it.
        until: crate::time::Timestamp,
    },
}

/// A share or a status list in a folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Uploaded {
    /// [`ShareKey::id`], or [`status_list_id`].
    pub id: Id,
    /// Whether it is a share that was ended.
    pub ended: bool,
    /// Whether the hub's operator has ended it. Its certificate then gets no other share.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub barred: bool,
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn only_its_key_opens_a_share_and_that_key_cannot_end_it() {
        let (control, other) = (ControlKey::new([1; 16]), ControlKey::new([2; 16]));
        let (key, sealed) = (control.key(), control.key().seal("Sample Person").unwrap());
        assert_eq!(key.open(&sealed).as_deref(), Some("Sample Person"));
        assert_eq!(other.key().open(&sealed), None);
        assert!(!sealed.windows(6).any(|window| window == b"Sample"));
        let as_control: ControlKey = key.to_string().parse().unwrap();
        assert_ne!(as_control.key().id(), key.id());
    }

    #[test]
    fn a_key_is_read_as_people_type_it() {
        let key: ShareKey = "7Q4M-K9XD-2HTW-B6RF-0101".parse().unwrap();
        assert_eq!("7q4mk9xd2htwb6rfOIol".parse(), Ok(key));
        assert_eq!("7Q4M-K9XD-2HTW-B6RF".parse::<ShareKey>(), Err(KeyError));
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(52), ..ProptestConfig::default() })]

        #[test]
        fn a_key_survives_printing_and_other_text_is_refused(random: [u8; 16], text in "\\PC{0,30}") {
            let control = ControlKey::new(random);
            prop_assert_eq!(String::from(control).parse(), Ok(control));
            if let Ok(key) = text.parse::<ShareKey>() {
                prop_assert_eq!(key.to_string().len(), 24);
            }
        }
    }
}
