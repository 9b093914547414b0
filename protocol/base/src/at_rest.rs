//! The encryption of what a home stores about other people.
//!
//! A sealed value is [`MARK`], the length of the rest in four big-endian bytes, a nonce, and XChaCha20-Poly1305's output.
//! The nonce is a keyed hash of the plaintext. So equal values are sealed alike, and an index can still find them.

use chacha20poly1305::{
    XChaCha20Poly1305, XNonce,
    aead::{Aead, KeyInit},
};

/// No CBOR item and no UTF-8 text begins so.
pub const MARK: [u8; 4] = *b"\xffks1";
const NONCE_BYTES: usize = 24;
/// So many first bytes tell one sealed value from another.
pub const HEAD_BYTES: usize = MARK.len() + 4 + NONCE_BYTES;

/// The key of one home's store.
#[derive(Clone)]
pub struct StorageKey {
    seed: [u8; 32],
    cipher: [u8; 32],
    nonces: [u8; 32],
}

impl StorageKey {
    /// The key with these secret bytes.
    pub fn from_seed(seed: [u8; 32]) -> StorageKey {
        let cipher = blake3::derive_key("knackmesh/1 storage encryption", &seed);
        StorageKey { seed, cipher, nonces: blake3::derive_key("knackmesh/1 storage nonces", &seed) }
    }

    /// Its secret bytes.
    pub fn seed(&self) -> [u8; 32] {
        self.seed
    }

    /// `None` for 4 GiB or more.
    pub fn seal(&self, plain: &[u8]) -> Option<Vec<u8>> {
        let hash = blake3::keyed_hash(&self.nonces, plain);
        let nonce = &hash.as_bytes()[..NONCE_BYTES];
        let encrypted = self.cipher()?.encrypt(&XNonce::try_from(nonce).ok()?, plain).ok()?;
        let length = u32::try_from(NONCE_BYTES + encrypted.len()).ok()?.to_be_bytes();
        Some([&MARK[..], &length[..], nonce, &encrypted[..]].concat())
    }

    /// Opens the value with which `bytes` begin. `None` if it is damaged, or of another key.
    pub fn open(&self, bytes: &[u8]) -> Option<Vec<u8>> {
        let (length, rest) = bytes.strip_prefix(&MARK[..])?.split_first_chunk::<4>()?;
        let rest = rest.get(..usize::try_from(u32::from_be_bytes(*length)).ok()?)?;
        let (nonce, encrypted) = rest.split_at_checked(NONCE_BYTES)?;
        self.cipher()?.decrypt(&XNonce::try_from(nonce).ok()?, encrypted).ok()
    }

    /// Opens every whole value that is somewhere in `bytes`, also as hexadecimal digits.
    pub fn open_all(&self, bytes: &[u8]) -> Vec<Vec<u8>> {
        let digits = crate::wire::hex(&MARK);
        let open_at = |at: usize| {
            let rest = &bytes[at..];
            if !rest.starts_with(digits.as_bytes()) {
                return self.open(rest);
            }
            let count = rest.iter().take_while(|byte| byte.is_ascii_hexdigit()).count();
            self.open(&crate::wire::unhex(std::str::from_utf8(&rest[..count - count % 2]).ok()?)?)
        };
        (0..bytes.len()).filter(|at| matches!(bytes[*at], 0xff | b'f')).filter_map(open_at).collect()
    }

    fn cipher(&self) -> Option<XChaCha20Poly1305> {
        XChaCha20Poly1305::new_from_slice(&self.cipher).ok()
    }
}
