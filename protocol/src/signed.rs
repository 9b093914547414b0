//! Signed statements: canonical bytes, an Ed25519 signature over a domain-separated prefix, and the
//! signer named inside the bytes.
//!
//! On the wire a statement is `{"body": bytes, "signature": bytes}`. The body travels as the exact bytes
//! that were signed. What is signed is `"knackmesh/1 " + DOMAIN + 0x00 + body`, so that no statement can
//! be passed off as one of another kind. The id is blake3 of the body.
//!
//! A *restricted* statement is signed under a domain that also names a hub. Its envelope says so, and without that mark the
//! signature does not verify.
//!
//! A summary or a consent may name a word list by its hash. The envelope then has that list, or is illegal.
//!
//! Specification: `spec/signed.md`.

mod cache;
#[doc(hidden)]
pub mod redaction;
mod words;

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de, de::DeserializeOwned};

pub(crate) use self::words::{deserialize_sharing, serialize_sharing};
use crate::{
    id::{Id, NodeId},
    key::{
        PublicKey, SecretKey, Signature,
        batch::{self, Unverified},
    },
    wire::{self, WireError},
    wording::WordList,
};

/// What every signing input begins with.
const PREFIX: &[u8] = b"knackmesh/1 ";

/// A kind of statement that can be signed.
pub trait Statement: Serialize + DeserializeOwned {
    /// Separates this kind of statement from every other, for ever.
    const DOMAIN: &'static str;
    /// The longest canonical encoding of a body.
    const BYTES_MAX: usize;
    /// The longest word list beside it.
    const WORDS_BYTES_MAX: usize = 0;

    /// The key that must have signed.
    fn signer(&self) -> PublicKey;

    /// The hub to whose members this statement can be restricted; `None` for kinds that are never restricted.
    fn audience_hub(&self) -> Option<&NodeId> {
        None
    }

    /// The text of the word list that the body names by its hash; empty without one.
    fn attached(&self) -> &str {
        ""
    }

    /// Takes the word list that came beside the body, and says whether the body names it.
    fn attach(&mut self, list: WordList) -> bool {
        list.is_empty()
    }

    /// Reads a body that this node verified before it kept it. One with signatures inside need not verify them again.
    ///
    /// # Errors
    /// When the bytes are damaged.
    fn decode_kept(bytes: &[u8]) -> Result<Self, WireError> {
        wire::decode_kept(bytes)
    }

    /// Reads a legal body of format 1, for a kind that has changed since. It is implemented in [`crate::former`].
    fn lift(_bytes: &[u8]) -> Option<Self> {
        None
    }
}

/// A statement and the signature over its canonical bytes, which was verified when this value was made:
/// no bytes of a stranger become a `Signed` whose signature does not verify. It never changes, and copies share it.
#[derive(Debug, PartialEq, Eq)]
pub struct Signed<T>(Arc<Inner<T>>);

#[derive(Debug, PartialEq, Eq)]
struct Inner<T> {
    body: T,
    bytes: Vec<u8>,
    id: Id,
    signature: Signature,
    restricted: bool,
}

impl<T> Clone for Signed<T> {
    fn clone(&self) -> Self {
        Signed(self.0.clone())
    }
}

/// Why a signed statement was refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SignedError {
    /// The bytes are not a legal statement.
    #[error(transparent)]
    Wire(#[from] WireError),
    /// The signature is not the named signer's over these bytes.
    #[error("the signature does not verify")]
    Signature,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Envelope {
    #[serde(with = "wire::bytes")]
    body: Vec<u8>,
    signature: Signature,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    restricted: bool,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    words: String,
}

impl Envelope {
    fn into_verified<T: Statement, E: de::Error>(self) -> Result<Signed<T>, E> {
        let digest = cache::digest::<T>(&self);
        if cache::VERIFIED.contains(&digest) {
            return self.into_kept().map_err(E::custom);
        }
        let signed = Stated::read(self).and_then(Stated::verify).map_err(E::custom)?;
        cache::VERIFIED.insert(digest);
        Ok(signed)
    }

    /// Only for an envelope that was verified before.
    fn into_kept<T: Statement>(self) -> Result<Signed<T>, WireError> {
        let body = T::decode_kept(&self.body).or_else(|error| T::lift(&self.body).ok_or(error))?;
        let body = words::attach(body, WordList::from_kept(self.words))?;
        Ok(Signed::over(body, self.body, self.signature, self.restricted))
    }
}

/// An envelope that is only written.
#[derive(Serialize)]
#[serde(rename = "Envelope")]
struct EnvelopeOf<'a> {
    #[serde(with = "wire::bytes")]
    body: &'a [u8],
    signature: &'a Signature,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    restricted: bool,
    #[serde(skip_serializing_if = "str::is_empty")]
    words: &'a str,
}

impl<T: Statement> Signed<T> {
    /// Signs `body`.
    ///
    /// # Panics
    /// When `key` is not the signer that `body` names, or the body is over its bound: our own mistake.
    pub fn sign(body: T, key: &SecretKey) -> Self {
        Signed::sign_for(body, key, false)
    }

    /// Wraps `body` with a signature that does not verify.
    pub(crate) fn unsigned(body: T) -> Self {
        let bytes = wire::encode(&body);
        Signed::over(body, bytes, SecretKey::from_seed([0; 32]).sign(&[]), false)
    }

    /// Signs `body`, for everybody or for the members of its [`Statement::audience_hub`].
    pub(crate) fn sign_for(body: T, key: &SecretKey, restricted: bool) -> Self {
        let hub = body.audience_hub().filter(|_| restricted);
        assert_eq!(hub.is_some(), restricted, "a {} cannot be restricted", T::DOMAIN);
        assert_eq!(body.signer(), key.public(), "signing {} with another's key", T::DOMAIN);
        let bytes = wire::encode(&body);
        assert!(bytes.len() <= T::BYTES_MAX, "a {} of {} bytes", T::DOMAIN, bytes.len());
        let signature = key.sign(&signing_input::<T>(hub, &bytes));
        Signed::over(body, bytes, signature, restricted)
    }

    /// Decodes and verifies an envelope.
    ///
    /// # Errors
    /// [`SignedError`] when the bytes are illegal or the signature is not the signer's.
    pub fn decode(envelope: &[u8]) -> Result<Self, SignedError> {
        let envelope: Envelope = wire::decode(envelope, T::BYTES_MAX + T::WORDS_BYTES_MAX + 128)?;
        Stated::read(envelope)?.verify()
    }

    /// The envelope's canonical bytes.
    pub fn encode(&self) -> Vec<u8> {
        wire::encode(self)
    }

    /// The bytes of the body and of the words that travel with it.
    pub fn size(&self) -> usize {
        self.bytes().len() + self.body().attached().len()
    }

    fn envelope(&self) -> EnvelopeOf<'_> {
        let Inner { body, bytes, signature, restricted, .. } = &*self.0;
        EnvelopeOf { body: bytes, signature, restricted: *restricted, words: body.attached() }
    }
}

impl<T> Signed<T> {
    /// Only for a signature that was made or verified.
    fn over(body: T, bytes: Vec<u8>, signature: Signature, restricted: bool) -> Self {
        Signed(Arc::new(Inner { body, id: Id::of(&bytes), bytes, signature, restricted }))
    }

    /// Whether it is signed for the members of one hub, and must not be passed on.
    pub fn is_restricted(&self) -> bool {
        self.0.restricted
    }

    /// The statement.
    pub fn body(&self) -> &T {
        &self.0.body
    }

    /// blake3 of the canonical body.
    pub fn id(&self) -> Id {
        self.0.id
    }

    /// The canonical body.
    pub fn bytes(&self) -> &[u8] {
        &self.0.bytes
    }
}

/// Decodes and verifies many envelopes, their signatures together. What [`Signed::decode`] accepts is accepted.
///
/// # Errors
/// As for [`Signed::decode`], each for itself.
pub fn decode_all<T: Statement>(envelopes: &[&[u8]]) -> Vec<Result<Signed<T>, SignedError>> {
    let read =
        |envelope: &&[u8]| Stated::read(wire::decode(envelope, T::BYTES_MAX + T::WORDS_BYTES_MAX + 128)?);
    verify_all(envelopes.iter().map(read).collect())
}

/// Verifies the signatures of those that were read.
pub(crate) fn verify_all<T: Statement>(
    read: Vec<Result<Stated<T>, SignedError>>,
) -> Vec<Result<Signed<T>, SignedError>> {
    let signatures: Vec<Unverified<'_>> =
        read.iter().filter_map(|stated| stated.as_ref().ok()).map(Stated::unverified).collect();
    let mut outcomes = batch::verify_all(&signatures).into_iter();
    let verified = read.into_iter().map(|stated| {
        let stated = stated?;
        // There is an outcome for each that was read.
        match outcomes.next() {
            Some(Ok(())) => Ok(stated.into_signed()),
            Some(Err(_)) | None => Err(SignedError::Signature),
        }
    });
    verified.collect()
}

/// A legal statement whose signature was not verified yet, and which is nothing until it is.
pub(crate) struct Stated<T> {
    body: T,
    input: Vec<u8>,
    /// Bytes of the signing input before the body.
    prefix_len: usize,
    signature: Signature,
    restricted: bool,
}

impl<T: Statement> Stated<T> {
    fn read(envelope: Envelope) -> Result<Self, SignedError> {
        let Envelope { body: bytes, signature, restricted, words } = envelope;
        let body: T = wire::decode(&bytes, T::BYTES_MAX).or_else(|error| T::lift(&bytes).ok_or(error))?;
        let body = words::attach(body, words::parse(words)?)?;
        let hub = body.audience_hub().filter(|_| restricted);
        if restricted && hub.is_none() {
            let reason = format!("a {} cannot be restricted", T::DOMAIN);
            return Err(WireError::Illegal { kind: "Envelope", reason }.into());
        }
        let input = signing_input::<T>(hub, &bytes);
        Ok(Stated { body, prefix_len: input.len() - bytes.len(), input, signature, restricted })
    }

    fn unverified(&self) -> Unverified<'_> {
        Unverified { key: self.body.signer(), message: &self.input, signature: self.signature }
    }

    fn verify(self) -> Result<Signed<T>, SignedError> {
        self.body.signer().verify(&self.input, &self.signature).map_err(|_| SignedError::Signature)?;
        Ok(self.into_signed())
    }

    /// Only for one whose signature was verified.
    fn into_signed(self) -> Signed<T> {
        let Stated { body, mut input, prefix_len, signature, restricted } = self;
        input.drain(..prefix_len);
        Signed::over(body, input, signature, restricted)
    }
}

impl<T: Statement> Serialize for Stated<T> {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        let body = self.input.get(self.prefix_len..).unwrap_or_default();
        let words = self.body.attached();
        EnvelopeOf { body, signature: &self.signature, restricted: self.restricted, words }.serialize(s)
    }
}

impl<'de, T: Statement> Deserialize<'de> for Stated<T> {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        Stated::read(Envelope::deserialize(d)?).map_err(de::Error::custom)
    }
}

/// A statement that this node verified before it kept it: decodes without verifying, for the own store only.
pub(crate) struct Kept<T>(pub Signed<T>);

impl<'de, T: Statement> Deserialize<'de> for Kept<T> {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        Envelope::deserialize(d)?.into_kept().map(Kept).map_err(de::Error::custom)
    }
}

impl<T: Statement> Serialize for Signed<T> {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        self.envelope().serialize(s)
    }
}

/// Verifies the signature, unless this process has verified the very same envelope before.
impl<'de, T: Statement> Deserialize<'de> for Signed<T> {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        Envelope::deserialize(d)?.into_verified()
    }
}

/// The id of the statement in an envelope, before anything is verified.
pub fn peek_id(envelope: &[u8]) -> Option<Id> {
    wire::decode_kept::<Envelope>(envelope).ok().map(|e| Id::of(&e.body))
}

fn signing_input<T: Statement>(hub: Option<&NodeId>, body: &[u8]) -> Vec<u8> {
    let mut input = Vec::with_capacity(PREFIX.len() + T::DOMAIN.len() + 1 + body.len());
    input.extend_from_slice(PREFIX);
    input.extend_from_slice(T::DOMAIN.as_bytes());
    if let Some(hub) = hub {
        input.extend_from_slice(format!(" for {hub}").as_bytes());
    }
    input.push(0);
    input.extend_from_slice(body);
    input
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    struct Note {
        by: PublicKey,
        text: String,
    }

    impl Statement for Note {
        const DOMAIN: &'static str = "note";
        const BYTES_MAX: usize = 256;

        fn signer(&self) -> PublicKey {
            self.by
        }
    }

    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    struct Order {
        by: PublicKey,
        text: String,
    }

    impl Statement for Order {
        const DOMAIN: &'static str = "order";
        const BYTES_MAX: usize = 256;

        fn signer(&self) -> PublicKey {
            self.by
        }
    }

    #[test]
    fn a_stored_statement_is_verified_once_and_damage_is_still_found() {
        use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

        static KEYS_USED: AtomicUsize = AtomicUsize::new(0);

        #[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
        struct Counted(Note);

        impl Statement for Counted {
            const DOMAIN: &'static str = "counted";
            const BYTES_MAX: usize = 256;

            fn signer(&self) -> PublicKey {
                KEYS_USED.fetch_add(1, Relaxed);
                self.0.by
            }
        }

        let key = SecretKey::from_seed([2; 32]);
        let note = Signed::sign(Counted(Note { by: key.public(), text: "hello".into() }), &key);
        let (row, before, read) =
            (note.encode(), KEYS_USED.load(Relaxed), wire::decode_kept::<Signed<Counted>>);
        (0..3).for_each(|_| assert_eq!(read(&row).as_ref(), Ok(&note)));
        assert_eq!(KEYS_USED.load(Relaxed) - before, 1);

        assert!(wire::decode_kept::<Signed<Note>>(&row).is_err());
        let envelope = || wire::decode_kept::<Envelope>(&row).unwrap();
        assert!(read(&wire::encode(&Envelope { restricted: true, ..envelope() })).is_err());
        for at in 0..note.bytes().len() + 64 {
            let mut damaged = envelope();
            *damaged.body.iter_mut().chain(&mut damaged.signature.0).nth(at).unwrap() ^= 1;
            // A failure must not be remembered as a success.
            (0..2).for_each(|_| assert!(read(&wire::encode(&damaged)).is_err(), "byte {at}"));
        }
    }

    #[test]
    fn every_changed_byte_is_refused_and_domains_do_not_mix() {
        let key = SecretKey::from_seed([1; 32]);
        let note = Signed::sign(Note { by: key.public(), text: "hello".into() }, &key);
        let bytes = note.encode();
        assert_eq!(Signed::<Note>::decode(&bytes).unwrap(), note);
        assert_eq!(Signed::<Order>::decode(&bytes), Err(SignedError::Signature));
        for at in 0..bytes.len() {
            for bit in 0..8 {
                let mut changed = bytes.clone();
                changed[at] ^= 1 << bit;
                assert!(Signed::<Note>::decode(&changed).is_err(), "bit {bit} of byte {at}");
                let all = decode_all::<Note>(&[&bytes, &changed, &bytes]);
                assert_eq!(all[0].as_ref(), Ok(&note));
                assert!(all[1].is_err(), "bit {bit} of byte {at}");
                assert_eq!(all[2].as_ref(), Ok(&note));
            }
        }
    }
}
