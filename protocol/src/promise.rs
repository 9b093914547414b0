//! Promises: a credential that its issuer signs beforehand and seals, and that opens when an assessor says that it was earned.
//!
//! The text is encrypted to a key pair made for it alone (HPKE, RFC 9180), and the seed of that pair to the assessor. What comes out is an
//! ordinary credential; before that there is nothing which a verifier could mistake for one.
//!
//! Specification: `spec/promise.md`.

use hpke::{Kem, Serializable, kem::X25519HkdfSha256};
use rand_chacha::ChaCha20Rng;
use rand_core::SeedableRng;
use serde::{Deserialize, Serialize};

use crate::{
    credential::Credential,
    encryption::{open, seal},
    growth::Gain,
    id::Id,
    key::{Did, PublicKey, SecretKey},
    limits::{CREDENTIAL_BYTES_MAX, LETTER_TEXT_BYTES_MAX, OFFER_GAINS_MAX, PROMISE_BYTES_MAX},
    signed::{Signed, Statement},
    time::Timestamp,
    wire,
};

/// A credential that waits for an assessor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Draft", deny_unknown_fields)]
pub struct Promise {
    issuer: PublicKey,
    subject: Did,
    gains: Vec<Gain>,
    criteria: String,
    assessor: Did,
    attest_by: Timestamp,
    digest: Id,
    #[serde(with = "wire::bytes")]
    sealed: Vec<u8>,
    #[serde(with = "wire::bytes")]
    key: Vec<u8>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Draft {
    issuer: PublicKey,
    subject: Did,
    gains: Vec<Gain>,
    criteria: String,
    assessor: Did,
    attest_by: Timestamp,
    digest: Id,
    #[serde(with = "wire::bytes")]
    sealed: Vec<u8>,
    #[serde(with = "wire::bytes")]
    key: Vec<u8>,
}

/// All that the wrapping of the key is tied to.
#[derive(Serialize)]
struct Terms<'p> {
    issuer: &'p PublicKey,
    subject: &'p Did,
    gains: &'p [Gain],
    criteria: &'p str,
    assessor: &'p Did,
    attest_by: Timestamp,
    digest: Id,
    #[serde(with = "wire::bytes")]
    sealed: &'p Vec<u8>,
}

/// Why a promise is not made, attested or redeemed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PromiseError {
    /// It promises nothing, or too much.
    #[error("a promise names 1 to {OFFER_GAINS_MAX} skills, and a text for what is to be shown")]
    Malformed,
    /// The assessor's DID names no key that something can be encrypted to.
    #[error("the assessor needs a did:key of an Ed25519 key, as `knack init` makes it")]
    Assessor,
    /// Somebody else is to attest.
    #[error("somebody else is named as the assessor (not-the-assessor)")]
    NotTheAssessor,
    /// Its time is over.
    #[error("it had to be attested earlier (lapsed)")]
    Lapsed,
    /// The key in it belongs to something else.
    #[error("the key belongs to another promise (key-of-another-promise)")]
    KeyOfAnother,
    /// What it holds is not what it says.
    #[error("the credential in it is not the one that was promised (broken)")]
    Broken,
}

impl PromiseError {
    /// Its stable name.
    pub const fn code(self) -> &'static str {
        match self {
            PromiseError::Malformed => "malformed",
            PromiseError::Assessor => "assessor",
            PromiseError::NotTheAssessor => "not-the-assessor",
            PromiseError::Lapsed => "lapsed",
            PromiseError::KeyOfAnother => "key-of-another-promise",
            PromiseError::Broken => "broken",
        }
    }
}

impl TryFrom<Draft> for Promise {
    type Error = PromiseError;

    fn try_from(d: Draft) -> Result<Self, PromiseError> {
        let has_text = (1..=LETTER_TEXT_BYTES_MAX).contains(&d.criteria.len());
        if !(1..=OFFER_GAINS_MAX).contains(&d.gains.len()) || !has_text {
            return Err(PromiseError::Malformed);
        }
        let Draft { issuer, subject, gains, criteria, assessor, attest_by, digest, sealed, key } = d;
        Ok(Promise { issuer, subject, gains, criteria, assessor, attest_by, digest, sealed, key })
    }
}

impl Statement for Promise {
    const DOMAIN: &'static str = "promise";
    const BYTES_MAX: usize = PROMISE_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.issuer
    }
}

/// What is promised, and on whose word.
#[derive(Clone, Debug)]
pub struct Promised<'a> {
    /// The signed credential.
    pub text: &'a str,
    /// What has to be shown for it.
    pub criteria: String,
    /// Who says that it was.
    pub assessor: Did,
    /// Until when.
    pub attest_by: Timestamp,
}

impl Promise {
    /// Seals a credential. `random` is used once, and secret.
    ///
    /// # Errors
    /// When it names no subject or no skill, or the assessor has no key for this.
    pub fn make(
        promised: Promised<'_>,
        issuer: &SecretKey,
        random: [u8; 32],
    ) -> Result<Signed<Promise>, PromiseError> {
        let credential = Credential::parse(promised.text).map_err(|_| PromiseError::Malformed)?;
        let subject = credential.subject().cloned().ok_or(PromiseError::Malformed)?;
        let assessor =
            promised.assessor.public_key().and_then(|key| key.agreement()).ok_or(PromiseError::Assessor)?;
        let mut rng = ChaCha20Rng::from_seed(random);
        // Nobody learns the seed of one from the seed of the other.
        let seed = blake3::derive_key("knackmesh/1 promise key", &random);
        let digest = Id::of(promised.text.as_bytes());
        let (_, public) = X25519HkdfSha256::derive_keypair(&seed);
        let sealed =
            seal(&public.to_bytes(), &info(b"text", digest), promised.text.as_bytes(), &[], &mut rng)
                .ok_or(PromiseError::Assessor)?;
        let draft = Draft {
            issuer: issuer.public(),
            subject,
            gains: gains(&credential),
            criteria: promised.criteria,
            assessor: promised.assessor,
            attest_by: promised.attest_by,
            digest,
            sealed,
            key: Vec::new(),
        };
        let mut promise = Promise::try_from(draft)?;
        promise.key = seal(&assessor, &info(b"key", digest), &seed, &promise.terms(), &mut rng)
            .ok_or(PromiseError::Assessor)?;
        Ok(Signed::sign(promise, issuer))
    }

    fn terms(&self) -> Vec<u8> {
        let Promise { issuer, subject, gains, criteria, assessor, attest_by, digest, sealed, .. } = self;
        let (attest_by, digest) = (*attest_by, *digest);
        wire::encode(&Terms { issuer, subject, gains, criteria, assessor, attest_by, digest, sealed })
    }

    /// The key that opens it, for its holder. The same each time.
    ///
    /// # Errors
    /// The first rule that forbids it.
    pub fn attest(&self, assessor: &SecretKey, now: Timestamp) -> Result<[u8; 32], PromiseError> {
        if self.assessor != assessor.did() {
            return Err(PromiseError::NotTheAssessor);
        }
        let seed = open(&assessor.agreement(), &info(b"key", self.digest), &self.key, &self.terms());
        let seed = seed.and_then(|seed| seed.try_into().ok()).ok_or(PromiseError::KeyOfAnother)?;
        if now >= self.attest_by { Err(PromiseError::Lapsed) } else { Ok(seed) }
    }

    /// The credential, which then is as good as any.
    ///
    /// # Errors
    /// When the key opens something else, or the issuer broke the promise.
    pub fn redeem(&self, key: &[u8; 32]) -> Result<Credential, PromiseError> {
        let (secret, _) = X25519HkdfSha256::derive_keypair(key);
        let text = open(&secret.to_bytes(), &info(b"text", self.digest), &self.sealed, &[]);
        let text = text.ok_or(PromiseError::KeyOfAnother)?;
        if text.len() > CREDENTIAL_BYTES_MAX || Id::of(&text) != self.digest {
            return Err(PromiseError::Broken);
        }
        let text = String::from_utf8(text).map_err(|_| PromiseError::Broken)?;
        let credential = Credential::parse(&text).map_err(|_| PromiseError::Broken)?;
        let is_kept = credential.subject() == Some(&self.subject) && gains(&credential) == self.gains;
        if is_kept { Ok(credential) } else { Err(PromiseError::Broken) }
    }

    /// Who promises.
    pub fn issuer(&self) -> &PublicKey {
        &self.issuer
    }

    /// To whom.
    pub fn subject(&self) -> &Did {
        &self.subject
    }

    /// What the credential states.
    pub fn gains(&self) -> &[Gain] {
        &self.gains
    }

    /// What has to be shown for it.
    pub fn criteria(&self) -> &str {
        &self.criteria
    }

    /// Who says that it was.
    pub fn assessor(&self) -> &Did {
        &self.assessor
    }

    /// Until when.
    pub fn attest_by(&self) -> Timestamp {
        self.attest_by
    }

    /// An instant at which it could be attested.
    pub fn issued_before(&self) -> Timestamp {
        self.attest_by.minus_ms(1)
    }

    /// The hash of the credential's text.
    pub fn digest(&self) -> Id {
        self.digest
    }
}

/// What a credential states, each skill once.
fn gains(credential: &Credential) -> Vec<Gain> {
    let stated = credential.skills();
    let mut gains: Vec<Gain> =
        stated.into_iter().map(|a| Gain { level: a.proven_level(), skill: a.skill }).collect();
    gains.sort();
    gains.dedup_by(|a, b| a.skill == b.skill);
    gains
}

fn info(what: &[u8], digest: Id) -> Vec<u8> {
    [b"knackmesh/1 promise\0", what, &digest.0].concat()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{
        credential::{
            Format,
            open_badge::{AlignedSkill, Issuance},
        },
        skill::Level,
    };

    const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);

    fn key(n: u8) -> SecretKey {
        SecretKey::from_seed([n; 32])
    }

    fn credential(name: &str) -> String {
        let issuance = Issuance {
            nonce: [7; 16],
            issuer: key(1).did(),
            issuer_name: None,
            subject: key(2).did(),
            name: name.to_owned(),
            description: "Welding, level 3 of 5".to_owned(),
            criteria: None,
            skills: vec![AlignedSkill {
                skill: "urn:weld".parse().unwrap(),
                label: "Welding".into(),
                framework: None,
            }],
            level: Level::try_from(3).unwrap(),
            valid_from: NOW,
            valid_until: None,
            offsets: Default::default(),
            status: Vec::new(),
        };
        issuance.sign(&(&key(1)).into(), Format::Jcs, NOW).unwrap().text().to_owned()
    }

    fn promise(name: &str, random: u8) -> Signed<Promise> {
        let text = credential(name);
        let promised = Promised {
            text: &text,
            criteria: "Three seams, tested".into(),
            assessor: key(3).did(),
            attest_by: NOW.plus_ms(1000),
        };
        Promise::make(promised, &key(1), [random; 32]).unwrap()
    }

    #[test]
    fn it_opens_with_the_word_of_the_assessor_alone() {
        let signed = promise("Welder", 4);
        let read: Signed<Promise> = Signed::decode(&signed.encode()).unwrap();
        let promise = read.body();
        assert_eq!(promise.attest(&key(4), NOW), Err(PromiseError::NotTheAssessor));
        assert_eq!(promise.attest(&key(3), NOW.plus_ms(1000)), Err(PromiseError::Lapsed));
        let opens = promise.attest(&key(3), NOW).unwrap();
        assert_eq!(opens, promise.attest(&key(3), NOW).unwrap(), "the same each time");
        assert_eq!(promise.redeem(&opens).unwrap().text(), credential("Welder"));
        assert_eq!(promise.redeem(&[0; 32]).unwrap_err(), PromiseError::KeyOfAnother);
    }

    #[test]
    fn a_key_cannot_be_moved_to_another_promise_nor_a_promise_broken() {
        let (one, other) = (promise("Welder", 4), promise("Master welder", 5));
        let mut moved = other.body().clone();
        moved.key = one.body().key.clone();
        assert_eq!(moved.attest(&key(3), NOW), Err(PromiseError::KeyOfAnother));
        let opens = other.body().attest(&key(3), NOW).unwrap();
        assert_eq!(one.body().redeem(&opens).unwrap_err(), PromiseError::KeyOfAnother);
        let mut broken = one.body().clone();
        broken.gains[0].level = Level::try_from(5).unwrap();
        let opens = one.body().attest(&key(3), NOW).unwrap();
        assert_eq!(broken.redeem(&opens).unwrap_err(), PromiseError::Broken);
    }
}
