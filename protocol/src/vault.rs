//! Vaults: the home of somebody who uses the phone app, encrypted, at her hub.
//!
//! A [`SignInKey`] yields the [`Token`] that the hub sees, and the keys that it never sees. Equal blocks encrypt to equal parts, so
//! only what has changed is uploaded.
//!
//! Specification: `spec/vault.md`.

use std::{collections::BTreeMap, fmt, str::FromStr};

use aes_gcm::{
    Aes256Gcm,
    aead::{Aead, KeyInit, Nonce},
};
use flate2::{Compress, Compression, Decompress, FlushCompress, FlushDecompress, Status};
use serde::{Deserialize, Serialize};

use crate::{
    id::Id,
    limits::{
        VAULT_BLOCK_BYTES, VAULT_BYTES_MAX, VAULT_PART_BYTES_MAX, VAULT_PARTS_MAX, VAULT_PLAIN_BYTES_MAX,
    },
    share::{ALPHABET, digit},
    wire,
};

/// The path below which a hub serves the phone app.
pub const APP_PATH: &str = "/app";

/// 128 bits of key and 12 of checksum.
const DIGITS: usize = 28;
const NONCE_BYTES: usize = 12;
/// A compressed block up to this size is in the head, while that has room.
const INLINE_BYTES_MAX: usize = 32 * 1024;

/// The one secret of somebody who uses the phone app.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct SignInKey([u8; 16]);

/// The text is no sign-in key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the sign-in key is incomplete or mistyped: it has 28 letters and digits")]
pub struct KeyError;

/// What a hub is shown to read, replace or delete a vault. It decrypts nothing.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Token(Id);

/// Bytes that CBOR holds as a byte string.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Part(#[serde(with = "wire::bytes")] pub Vec<u8>);

/// What is asked about a vault. Any key may sign it, but only a member creates one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Operation {
    /// Asks for the [`State`]. Answered by `Done` if nothing has changed.
    Load {
        /// The id of the head that the client has.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        known: Option<Id>,
    },
    /// Asks for a part. Answered by `Forwarded`.
    Part(Id),
    /// Uploads a part for the next `Save`.
    Stage(Part),
    /// Replaces the head if it is the expected one, and deletes the parts that are not named. Otherwise answered as `Load` is.
    Save {
        /// The id of the present head; none for a new vault.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        replaces: Option<Id>,
        /// The new one.
        head: Part,
        /// The ids of its parts.
        parts: Vec<Id>,
    },
    /// Ends all saving, if this is the id of the present head. Otherwise answered as `Load` is.
    Move(Id),
    /// Deletes the vault.
    Delete,
    /// Asks what a restore of the hub did to the vault. Answered by `Restored`, or `Absent` if it must not come back.
    Recover {
        /// The id of the head that the client has.
        known: Id,
    },
    /// Signed by the owner: a `Save` under a new sign-in key, which revokes the present one.
    Rekey {
        /// The id of the present head.
        replaces: Id,
        /// The new key's.
        token: Token,
        /// Encrypted with the new key.
        head: Part,
        /// The ids of its parts, which were staged under the present token.
        parts: Vec<Id>,
        /// The new key, for the way of recovery that the hub has.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        escrow: Option<EscrowedKey>,
        /// Encoded orders with the action `Lock`, one by each key that the old devices have.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        locks: Vec<Part>,
    },
    /// Asks whether the key was replaced. Answered by `Done` if so, and otherwise by `Absent`.
    Revoked,
}

/// A sign-in key as a hub keeps it for recovery.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EscrowedKey {
    /// Encrypted with a passkey's secret.
    Passkey(Part),
    /// For a code by e-mail.
    Mail(SignInKey),
}

/// How a vault stands at its hub.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct State {
    /// The encrypted [`Head`]; empty from a day after a move.
    pub head: Part,
    /// Whether its owner has moved to a computer.
    pub moved: bool,
    /// Whether it comes from a backup of the hub, and so may be out of date.
    pub restored: bool,
}

/// One version of a vault, encrypted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sealed {
    /// The [`Head`].
    pub head: Part,
    /// The parts that it names, by their hashes.
    pub parts: BTreeMap<Id, Part>,
}

/// The list of a vault's files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Head {
    /// Greater with each save, so that a device notices an older one.
    pub version: u64,
    files: BTreeMap<String, Vec<Block>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Block {
    Inline(Part),
    Part(Id),
}

impl SignInKey {
    /// A new key, from secret random bytes.
    pub const fn new(random: [u8; 16]) -> Self {
        SignInKey(random)
    }

    /// The key in a text that may be its link, or a whole message with that link; and the origin of the link.
    pub fn find(text: &str) -> Result<(Self, Option<String>), KeyError> {
        let Some((before, after)) = text.split_once(&format!("{APP_PATH}/#")) else {
            return Ok((text.parse()?, None));
        };
        let key = after.split(|c: char| !c.is_ascii_alphanumeric() && c != '-').next().unwrap_or_default();
        let start = before.rfind("https://").max(before.rfind("http://"));
        Ok((key.parse()?, start.map(|start| before[start..].to_owned())))
    }

    /// The link that signs in at the hub with this origin. Browsers do not send its fragment.
    pub fn link(&self, origin: &str) -> String {
        format!("{origin}{APP_PATH}/#{self}")
    }

    pub(crate) fn to_bytes(self) -> [u8; 16] {
        self.0
    }

    /// What the hub is shown.
    pub fn token(&self) -> Token {
        Token(Id(blake3::derive_key("knackmesh/1 vault token", &self.0)))
    }

    /// Compresses and encrypts files. `None` if they are too large for a vault.
    pub fn seal(&self, version: u64, files: &BTreeMap<String, Vec<u8>>) -> Option<Sealed> {
        self.reseal(version, files, None, &mut BTreeMap::new())
    }

    /// The same, with unchanged parts taken from an `earlier` version. `index` remembers the part of each block's hash.
    #[doc(hidden)]
    pub fn reseal(
        &self,
        version: u64,
        files: &BTreeMap<String, Vec<u8>>,
        earlier: Option<&Sealed>,
        index: &mut BTreeMap<Id, Id>,
    ) -> Option<Sealed> {
        if files.values().map(Vec::len).sum::<usize>() > VAULT_PLAIN_BYTES_MAX {
            return None;
        }
        let (mut head, mut parts) = (Head { version, files: BTreeMap::new() }, BTreeMap::new());
        let mut room = VAULT_PART_BYTES_MAX / 2;
        for (name, bytes) in files {
            let mut blocks = Vec::new();
            for block in bytes.chunks(VAULT_BLOCK_BYTES) {
                let hash = Id::of(block);
                if let Some((id, part)) = index.get(&hash).and_then(|id| earlier?.parts.get_key_value(id)) {
                    blocks.push(Block::Part(*id));
                    parts.insert(*id, part.clone());
                    continue;
                }
                let mut block = deflate(block)?;
                block.shrink_to_fit();
                if block.len() <= INLINE_BYTES_MAX.min(room) {
                    room -= block.len();
                    blocks.push(Block::Inline(Part(block)));
                } else {
                    let part = self.encrypt("part", &block)?;
                    let id = part.id();
                    blocks.push(Block::Part(id));
                    index.insert(hash, id);
                    parts.insert(id, part);
                }
            }
            head.files.insert(name.clone(), blocks);
        }
        index.retain(|_, id| parts.contains_key(id));
        let head = self.encrypt("head", &wire::encode(&head))?;
        let bytes: usize = parts.values().chain([&head]).map(|part| part.0.len()).sum();
        let fits =
            bytes <= VAULT_BYTES_MAX && parts.len() < VAULT_PARTS_MAX && head.0.len() <= VAULT_PART_BYTES_MAX;
        fits.then_some(Sealed { head, parts })
    }

    /// Decrypts a head. `None` if it is another key's, or was altered.
    pub fn open_head(&self, head: &Part) -> Option<Head> {
        wire::decode(&self.decrypt("head", head)?, VAULT_PART_BYTES_MAX).ok()
    }

    /// Decrypts the files. `None` also if a part is missing or exchanged.
    pub fn open(&self, sealed: &Sealed) -> Option<BTreeMap<String, Vec<u8>>> {
        let (mut files, mut room) = (BTreeMap::new(), VAULT_PLAIN_BYTES_MAX);
        for (name, blocks) in self.open_head(&sealed.head)?.files {
            let mut bytes = Vec::new();
            for block in blocks {
                let block = inflate(&match block {
                    Block::Inline(block) => block.0,
                    Block::Part(id) => {
                        self.decrypt("part", sealed.parts.get(&id).filter(|part| part.id() == id)?)?
                    }
                })?;
                room = room.checked_sub(block.len())?;
                bytes.extend(block);
            }
            files.insert(name, bytes);
        }
        Some(files)
    }

    fn cipher(&self, purpose: &str) -> Option<Aes256Gcm> {
        Aes256Gcm::new_from_slice(&self.derive("knackmesh/1 vault encryption", purpose)).ok()
    }

    fn derive(&self, context: &str, purpose: &str) -> [u8; 32] {
        blake3::derive_key(context, &[&self.0, purpose.as_bytes()].concat())
    }

    /// The nonce is a keyed hash of the plaintext, so it repeats only with that.
    pub(crate) fn encrypt(&self, purpose: &str, plain: &[u8]) -> Option<Part> {
        let hash = blake3::keyed_hash(&self.derive("knackmesh/1 vault nonce", purpose), plain);
        let nonce = &hash.as_bytes()[..NONCE_BYTES];
        let encrypted =
            self.cipher(purpose)?.encrypt(&Nonce::<Aes256Gcm>::try_from(nonce).ok()?, plain).ok()?;
        Some(Part([nonce, &encrypted].concat()))
    }

    pub(crate) fn decrypt(&self, purpose: &str, part: &Part) -> Option<Vec<u8>> {
        let (nonce, encrypted) = part.0.split_at_checked(NONCE_BYTES)?;
        self.cipher(purpose)?.decrypt(&Nonce::<Aes256Gcm>::try_from(nonce).ok()?, encrypted).ok()
    }

    fn digits(&self) -> [u8; DIGITS] {
        let bytes = [&self.0, &blake3::derive_key("knackmesh/1 sign-in checksum", &self.0)[..2]].concat();
        let bit = |at: usize| usize::from(bytes[at / 8] >> (7 - at % 8) & 1);
        std::array::from_fn(|digit| {
            ALPHABET[(5 * digit..5 * digit + 5).fold(0, |value, at| value << 1 | bit(at))]
        })
    }
}

fn deflate(block: &[u8]) -> Option<Vec<u8>> {
    let mut out = Vec::with_capacity(2 * block.len() + 64);
    let status =
        Compress::new(Compression::new(3), false).compress_vec(block, &mut out, FlushCompress::Finish);
    (status.ok()? == Status::StreamEnd).then_some(out)
}

fn inflate(block: &[u8]) -> Option<Vec<u8>> {
    let mut out = Vec::with_capacity(VAULT_BLOCK_BYTES + 1);
    let status = Decompress::new(false).decompress_vec(block, &mut out, FlushDecompress::Finish);
    (status.ok()? == Status::StreamEnd && out.len() <= VAULT_BLOCK_BYTES).then_some(out)
}

impl Token {
    /// What a hub stores the vault under.
    pub fn id(&self) -> Id {
        Id(blake3::derive_key("knackmesh/1 vault id", &self.0.0))
    }
}

impl Part {
    /// Its hash.
    pub fn id(&self) -> Id {
        Id::of(&self.0)
    }
}

impl From<Vec<u8>> for Part {
    fn from(bytes: Vec<u8>) -> Self {
        Part(bytes)
    }
}

impl Head {
    /// The ids of the parts that it names.
    pub fn parts(&self) -> impl Iterator<Item = Id> {
        self.files.values().flatten().filter_map(|block| match block {
            Block::Inline(_) => None,
            Block::Part(id) => Some(*id),
        })
    }
}

impl FromStr for SignInKey {
    type Err = KeyError;

    /// Case, dashes and spaces do not matter, and letters that look like digits are read as those.
    fn from_str(text: &str) -> Result<Self, KeyError> {
        let typed = text.chars().filter(|c| !c.is_whitespace() && !"-‐‑–—".contains(*c)).take(DIGITS + 1);
        let digits: Option<Vec<u8>> = typed.map(|c| digit(u8::try_from(c).ok()?)).collect();
        let digits = digits.filter(|digits| digits.len() == DIGITS).ok_or(KeyError)?;
        let value = |at: usize| ALPHABET.iter().position(|digit| *digit == digits[at]).unwrap_or_default();
        let bit = |at: usize| u8::from(value(at / 5) >> (4 - at % 5) & 1 == 1);
        let key = SignInKey(std::array::from_fn(|byte| {
            (8 * byte..8 * byte + 8).fold(0, |value, at| value << 1 | bit(at))
        }));
        (key.digits()[..] == digits).then_some(key).ok_or(KeyError)
    }
}

impl fmt::Display for SignInKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.digits().chunks(4).map(String::from_utf8_lossy).collect::<Vec<_>>().join("-"))
    }
}

impl fmt::Debug for SignInKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SignInKey({})", self.token().id().short())
    }
}

impl fmt::Debug for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Token({})", self.id().short())
    }
}

impl TryFrom<String> for SignInKey {
    type Error = KeyError;

    fn try_from(text: String) -> Result<Self, KeyError> {
        text.parse()
    }
}

impl From<SignInKey> for String {
    fn from(key: SignInKey) -> String {
        key.to_string()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    const KEY: SignInKey = SignInKey::new([7; 16]);

    fn noise(seed: u8, bytes: usize) -> Vec<u8> {
        let mut noise = vec![0; bytes];
        blake3::Hasher::new().update(&[seed]).finalize_xof().fill(&mut noise);
        noise
    }

    fn files(text: &str) -> BTreeMap<String, Vec<u8>> {
        let files =
            [("cv", noise(1, 300_000)), ("empty", Vec::new()), ("own.db", text.repeat(40_000).into_bytes())];
        files.map(|(name, bytes)| (name.to_owned(), bytes)).into()
    }

    #[test]
    fn a_change_leaves_the_parts_of_other_blocks_as_they_were() {
        let (first, second) = (KEY.seal(1, &files("nurse")).unwrap(), KEY.seal(2, &files("cook")).unwrap());
        assert_eq!((first.parts.len(), &first.parts), (3, &second.parts));
        assert!(first.head.0.len() < 8_000);
        assert_eq!(KEY.open(&second), Some(files("cook")));
        assert_eq!(KEY.open_head(&second.head).unwrap().version, 2);
    }

    #[test]
    fn reusing_parts_gives_the_same_version() {
        let mut index = BTreeMap::new();
        let first = KEY.reseal(1, &files("nurse"), None, &mut index).unwrap();
        let mut changed = files("cook");
        changed.get_mut("cv").unwrap()[200_000] ^= 1;
        assert_eq!(KEY.reseal(2, &changed, Some(&first), &mut index), KEY.seal(2, &changed));
        assert_eq!(index.len(), 3);
    }

    #[test]
    fn another_key_a_flipped_bit_and_exchanged_parts_open_nothing() {
        let sealed = KEY.seal(1, &files("nurse")).unwrap();
        assert_eq!(SignInKey::new([8; 16]).open(&sealed), None);
        let mut altered = sealed.clone();
        altered.head.0[20] ^= 1;
        assert_eq!(KEY.open(&altered), None);
        let parts = sealed.parts.keys().copied().zip(sealed.parts.values().rev().cloned()).collect();
        assert_eq!(KEY.open(&Sealed { parts, ..sealed }), None);
    }

    #[test]
    fn too_much_is_not_sealed() {
        assert_eq!(KEY.seal(1, &[("cv".to_owned(), noise(2, VAULT_BYTES_MAX))].into()), None);
    }

    #[test]
    fn a_key_is_found_as_people_paste_it() {
        let (text, origin) = (KEY.to_string(), Some("https://guild.example".to_owned()));
        assert_eq!(
            SignInKey::find(&format!(" {} \n", text.to_lowercase().replace('-', " "))),
            Ok((KEY, None))
        );
        let mail = format!("See http://other.example\nMy key: <{}>.", KEY.link("https://guild.example"));
        assert_eq!(SignInKey::find(&mail), Ok((KEY, origin)));
        assert_eq!(text[1..].parse::<SignInKey>(), Err(KeyError));
        assert_eq!(format!("Z{}", &text[1..]).parse::<SignInKey>(), Err(KeyError));
    }

    proptest! {
        #[test]
        fn every_key_reads_back_and_no_text_panics(random: [u8; 16], text in ".{0,60}", bytes: Vec<u8>) {
            let key = SignInKey::new(random);
            prop_assert_eq!(key.to_string().parse(), Ok(key));
            let link = format!("{text}/app/#{text}");
            prop_assert!(SignInKey::find(&link).is_err());
            prop_assert_eq!(key.open_head(&Part(bytes)), None);
        }
    }
}
