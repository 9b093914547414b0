//! Encryption to an X25519 key: HPKE (RFC 9180) in base mode, with HKDF-SHA256 and ChaCha20-Poly1305.

use hpke::{
    Deserializable, Kem, OpModeR, OpModeS, Serializable, aead::ChaCha20Poly1305, kdf::HkdfSha256,
    kem::X25519HkdfSha256, single_shot_open, single_shot_seal_with_rng,
};
use rand_chacha::ChaCha20Rng;

/// What encryption adds to a text: the encapsulated key and the tag.
pub(crate) const OVERHEAD: usize = 48;

/// The encapsulated key, then the ciphertext; `None` when `to` is no usable key.
pub(crate) fn seal(
    to: &[u8],
    info: &[u8],
    text: &[u8],
    aad: &[u8],
    rng: &mut ChaCha20Rng,
) -> Option<Vec<u8>> {
    let to = <X25519HkdfSha256 as Kem>::PublicKey::from_bytes(to).ok()?;
    let sealed = single_shot_seal_with_rng::<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>(
        &OpModeS::Base,
        &to,
        info,
        text,
        aad,
        rng,
    );
    let (encapsulated, text) = sealed.ok()?;
    Some([encapsulated.to_bytes().as_slice(), &text].concat())
}

pub(crate) fn open(secret: &[u8], info: &[u8], sealed: &[u8], aad: &[u8]) -> Option<Vec<u8>> {
    let secret = <X25519HkdfSha256 as Kem>::PrivateKey::from_bytes(secret).ok()?;
    let (encapsulated, text) = sealed.split_at_checked(32)?;
    let encapsulated = <X25519HkdfSha256 as Kem>::EncappedKey::from_bytes(encapsulated).ok()?;
    single_shot_open::<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>(
        &OpModeR::Base,
        &secret,
        &encapsulated,
        info,
        text,
        aad,
    )
    .ok()
}
