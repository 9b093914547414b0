//! JSON Web Encryption in the compact serialization, as OpenID4VP uses it: ECDH-ES on P-256 with AES-GCM.
//!
//! Sources: RFC 7516 section 7.1; RFC 7518 sections 4.6 and 5.3. Specification: `spec/jose.md`, "Encryption".

use aes_gcm::{
    Aes128Gcm, Aes256Gcm,
    aead::{Aead, KeyInit, Nonce, Payload},
};
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};

use super::{decode, encode};
use crate::{
    json,
    key::VerifyingKey,
    limits::{JWT_BYTES_MAX, JWT_HEADER_BYTES_MAX},
    text::shown,
};

/// The one key management algorithm.
pub const ALGORITHM: &str = "ECDH-ES";

/// The content encryption algorithms. The first is OpenID4VP's default.
pub const ENCRYPTIONS: [&str; 2] = ["A128GCM", "A256GCM"];

const IV_BYTES: usize = 12;
const TAG_BYTES: usize = 16;

/// Why a text cannot be encrypted or decrypted.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum JweError {
    /// It is not five parts in base64url with a JSON header, or it is too long.
    #[error("not an encrypted token: its {0} is malformed")]
    Malformed(&'static str),
    /// Another algorithm, compression, or an extension.
    #[error("the encryption uses {0}; only ECDH-ES on P-256 with A128GCM or A256GCM is supported")]
    Unsupported(String),
    /// It was encrypted for another key, or changed.
    #[error("the encrypted token is for another key, or was changed")]
    Authentication,
}

/// A recipient's P-256 key for key agreement.
#[derive(Clone)]
pub struct AgreementKey(p256::SecretKey);

impl AgreementKey {
    /// The key that secret, uniformly random bytes determine.
    pub fn from_seed(mut seed: [u8; 32]) -> Self {
        loop {
            match p256::SecretKey::from_slice(&seed) {
                Ok(key) => return AgreementKey(key),
                // One seed in 2^32 is no scalar.
                Err(_) => seed = *blake3::hash(&seed).as_bytes(),
            }
        }
    }

    /// The public half.
    pub fn public(&self) -> VerifyingKey {
        VerifyingKey::P256(Box::new(self.0.public_key().into()))
    }

    /// Decrypts a token of at most [`JWT_BYTES_MAX`] bytes.
    ///
    /// # Errors
    /// [`JweError`] names the first rule that the token breaks.
    pub fn decrypt(&self, token: &str) -> Result<Vec<u8>, JweError> {
        if token.len() > JWT_BYTES_MAX {
            return Err(JweError::Malformed("length"));
        }
        let parts: Vec<&str> = token.splitn(6, '.').collect();
        let [protected, wrapped_key, iv, ciphertext, tag] = parts[..] else {
            return Err(JweError::Malformed("form"));
        };
        let header = decode(protected).and_then(|bytes| String::from_utf8(bytes).ok());
        let Some(Value::Object(header)) =
            header.and_then(|text| json::parse(&text, JWT_HEADER_BYTES_MAX).ok())
        else {
            return Err(JweError::Malformed("header"));
        };
        let text = |name| header.get(name).and_then(Value::as_str).ok_or(JweError::Malformed(name));
        if text("alg")? != ALGORITHM {
            return Err(JweError::Unsupported(shown(text("alg")?)));
        }
        if let Some(name) = ["zip", "crit"].into_iter().find(|name| header.contains_key(*name)) {
            return Err(JweError::Unsupported(format!("`{name}`")));
        }
        if !wrapped_key.is_empty() {
            return Err(JweError::Malformed("encrypted key"));
        }
        let sender = header.get("epk").and_then(Value::as_object).map(VerifyingKey::from_jwk);
        let sender = sender.and_then(Result::ok).ok_or(JweError::Malformed("epk"))?;
        let party = |name| match header.get(name) {
            None => Ok(Vec::new()),
            Some(_) => decode(text(name)?).ok_or(JweError::Malformed(name)),
        };
        let key = self.content_key(&sender, text("enc")?, [&party("apu")?, &party("apv")?])?;
        let iv = decode(iv).filter(|iv| iv.len() == IV_BYTES).ok_or(JweError::Malformed("IV"))?;
        let mut sealed = decode(ciphertext).ok_or(JweError::Malformed("ciphertext"))?;
        sealed.extend(decode(tag).filter(|tag| tag.len() == TAG_BYTES).ok_or(JweError::Malformed("tag"))?);
        gcm(Direction::Decrypt, &key, &iv, Payload { msg: &sealed, aad: protected.as_bytes() })
    }

    /// The Concat KDF of RFC 7518 section 4.6.2. One round suffices for keys of up to 256 bits.
    fn content_key(
        &self,
        other: &VerifyingKey,
        encryption: &str,
        [apu, apv]: [&[u8]; 2],
    ) -> Result<Vec<u8>, JweError> {
        let VerifyingKey::P256(other) = other else {
            return Err(JweError::Unsupported("a key of another kind".to_owned()));
        };
        let bits: u32 = match encryption {
            "A128GCM" => 128,
            "A256GCM" => 256,
            other => return Err(JweError::Unsupported(shown(other))),
        };
        let shared = p256::ecdh::diffie_hellman(self.0.to_nonzero_scalar(), other.as_affine());
        let mut hash =
            Sha256::new().chain_update(1_u32.to_be_bytes()).chain_update(shared.raw_secret_bytes());
        for field in [encryption.as_bytes(), apu, apv] {
            let length = u32::try_from(field.len()).map_err(|_| JweError::Malformed("header"))?;
            hash = hash.chain_update(length.to_be_bytes()).chain_update(field);
        }
        Ok(hash.chain_update(bits.to_be_bytes()).finalize()[..bits as usize / 8].to_vec())
    }
}

/// A sender's P-256 key for one message. It is not `Clone`, and encrypting consumes it.
pub struct EphemeralKey(AgreementKey);

impl EphemeralKey {
    /// The key that fresh, secret, uniformly random bytes determine.
    pub fn from_seed(seed: [u8; 32]) -> Self {
        EphemeralKey(AgreementKey::from_seed(seed))
    }

    /// Encrypts for `recipient`, whose key is called `kid`. This key is used up.
    ///
    /// `party_info` is `apu` and `apv`; an empty one is left out.
    ///
    /// # Errors
    /// [`JweError::Unsupported`] for a key that is not P-256, or an `encryption` outside [`ENCRYPTIONS`].
    pub fn encrypt(
        self,
        plaintext: &[u8],
        (recipient, kid): (&VerifyingKey, Option<&str>),
        encryption: &str,
        party_info: [&[u8]; 2],
    ) -> Result<String, JweError> {
        let key = self.0.content_key(recipient, encryption, party_info)?;
        let mut header = Map::new();
        header.insert("alg".into(), json!(ALGORITHM));
        header.insert("enc".into(), json!(encryption));
        header.extend(kid.map(|kid| ("kid".into(), json!(kid))));
        header.insert("epk".into(), Value::Object(self.0.public().to_jwk()));
        for (name, info) in ["apu", "apv"].into_iter().zip(party_info).filter(|(_, info)| !info.is_empty()) {
            header.insert(name.into(), json!(encode(info)));
        }
        let protected = encode(Value::Object(header).to_string());
        // A synthetic IV: even a seed that is used twice never repeats an IV for different messages.
        let mut iv = blake3::Hasher::new_derive_key("knackmesh/1 jwe iv");
        let iv = iv.update(&key).update(protected.as_bytes()).update(b".").update(plaintext).finalize();
        let iv = &iv.as_bytes()[..IV_BYTES];
        let sealed =
            gcm(Direction::Encrypt, &key, iv, Payload { msg: plaintext, aad: protected.as_bytes() })?;
        let (ciphertext, tag) = sealed.split_at(sealed.len() - TAG_BYTES);
        Ok(format!("{protected}..{}.{}.{}", encode(iv), encode(ciphertext), encode(tag)))
    }
}

#[derive(Clone, Copy)]
enum Direction {
    Encrypt,
    Decrypt,
}

fn gcm(direction: Direction, key: &[u8], iv: &[u8], payload: Payload<'_, '_>) -> Result<Vec<u8>, JweError> {
    fn with<C: KeyInit + Aead>(
        direction: Direction,
        key: &[u8],
        iv: &[u8],
        payload: Payload<'_, '_>,
    ) -> Option<Vec<u8>> {
        let (cipher, iv) = (C::new_from_slice(key).ok()?, Nonce::<C>::try_from(iv).ok()?);
        match direction {
            Direction::Encrypt => cipher.encrypt(&iv, payload).ok(),
            Direction::Decrypt => cipher.decrypt(&iv, payload).ok(),
        }
    }
    let done = match key.len() {
        16 => with::<Aes128Gcm>(direction, key, iv, payload),
        _ => with::<Aes256Gcm>(direction, key, iv, payload),
    };
    done.ok_or(JweError::Authentication)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn both_sides_derive_the_key_of_rfc_7518_appendix_c() {
        let [alice, bob] =
            ["0_NxaRPUMQoAJt50Gz8YiTr8gRTwyEaCumd-MToTmIo", "VEmDZpDXXK8p8N0Cndsxs924q6nS1RXFASRl6BfUqdw"]
                .map(|d| AgreementKey::from_seed(decode(d).unwrap().try_into().unwrap()));
        for (own, other) in [(&alice, &bob), (&bob, &alice)] {
            let key = own.content_key(&other.public(), "A128GCM", [b"Alice", b"Bob"]).unwrap();
            assert_eq!(encode(key), "VqqN6vgjbSBcIijNcacQGg");
        }
    }

    #[test]
    fn another_key_or_algorithm_is_refused_by_name() {
        let [recipient, other] = [2, 3].map(|seed| AgreementKey::from_seed([seed; 32]));
        let sender = || EphemeralKey::from_seed([1; 32]);
        let to = (&recipient.public(), None);
        let refused = sender().encrypt(b"x", to, "A128CBC-HS256", [b"", b""]);
        assert_eq!(refused, Err(JweError::Unsupported("A128CBC-HS256".to_owned())));
        let token = sender().encrypt(b"x", to, "A128GCM", [b"", b""]).unwrap();
        assert_eq!(other.decrypt(&token), Err(JweError::Authentication));
    }

    #[test]
    fn a_key_that_is_used_twice_does_not_repeat_its_iv() {
        let recipient = AgreementKey::from_seed([2; 32]);
        let [first, second] = [b"one", b"two"].map(|text| {
            let token = EphemeralKey::from_seed([1; 32])
                .encrypt(text, (&recipient.public(), None), "A128GCM", [b"", b""])
                .unwrap();
            assert_eq!(recipient.decrypt(&token).unwrap(), text);
            token.split('.').nth(2).unwrap().to_owned()
        });
        assert_ne!(first, second);
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 32, rng_seed: RngSeed::Fixed(39), ..ProptestConfig::default() })]

        #[test]
        fn a_token_decrypts_until_a_character_changes(
            plaintext: Vec<u8>, apv: Vec<u8>, seeds: [[u8; 32]; 2], which in 0..2_usize, at: prop::sample::Index,
        ) {
            let (sender, recipient) = (EphemeralKey::from_seed(seeds[0]), AgreementKey::from_seed(seeds[1]));
            let to = (&recipient.public(), Some("k"));
            let token = sender.encrypt(&plaintext, to, ENCRYPTIONS[which], [b"", &apv]).unwrap();
            prop_assert_eq!(recipient.decrypt(&token).unwrap(), plaintext);
            let mut changed = token.into_bytes();
            let at = at.index(changed.len());
            changed[at] = if changed[at] == b'A' { b'B' } else { b'A' };
            prop_assert!(recipient.decrypt(std::str::from_utf8(&changed).unwrap()).is_err());
        }
    }
}
