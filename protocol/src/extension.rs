//! Requests that were added after the first releases, in one envelope on the request protocol.
//!
//! [`Request`](crate::message::Request) is released and exhaustive, so it cannot gain a variant. An extension has a name and a body of
//! its own. A node that does not know the envelope or the name answers `malformed`.
//!
//! Specification: `spec/extension.md`.

use serde::{Deserialize, Serialize, de::DeserializeOwned};

use crate::{
    limits::MESSAGE_BYTES_MAX,
    message::{Refusal, Response},
    wire::{self, WireError},
};

/// How every envelope begins: a map of one entry, whose key is `extension`.
const PREFIX: &[u8] = b"\xa1\x69extension";

/// The body of a request, tied to its name and to the body of its response.
pub trait Extension: Serialize + DeserializeOwned {
    /// Its name on the wire.
    const NAME: &'static str;
    /// The body of its response.
    type Response: Serialize + DeserializeOwned;
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Tagged<T> {
    Extension(T),
}

/// A request whose body is not decoded yet, so that a rate limit can apply before any signature is verified.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Envelope {
    name: String,
    #[serde(with = "wire::bytes")]
    body: Vec<u8>,
}

impl Envelope {
    /// Whether a request's bytes are meant as an envelope.
    pub fn is_one(bytes: &[u8]) -> bool {
        bytes.starts_with(PREFIX)
    }

    /// Decodes a request.
    ///
    /// # Errors
    /// When the bytes are illegal or over their bound.
    pub fn decode(bytes: &[u8]) -> Result<Envelope, WireError> {
        wire::decode(bytes, MESSAGE_BYTES_MAX).map(|Tagged::Extension(envelope)| envelope)
    }

    /// The extension's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The bytes of the body, not yet decoded.
    pub fn body(&self) -> &[u8] {
        &self.body
    }

    /// The body, if it is a legal one of this extension.
    pub fn open<E: Extension>(&self) -> Option<E> {
        (self.name == E::NAME).then(|| wire::decode(&self.body, MESSAGE_BYTES_MAX).ok())?
    }
}

/// Whether a request's bytes are meant as this extension, without decoding them.
pub(crate) fn is_named<E: Extension>(bytes: &[u8]) -> bool {
    // In deterministic CBOR the name is an envelope's last entry.
    let before = bytes
        .strip_suffix(E::NAME.as_bytes())
        .and_then(|rest| rest.strip_suffix(&[0x60 + E::NAME.len() as u8]));
    Envelope::is_one(bytes) && before.is_some_and(|before| before.ends_with(b"\x64name"))
}

/// The bytes of a request.
pub fn request<E: Extension>(body: &E) -> Vec<u8> {
    wire::encode(&Tagged::Extension(Envelope { name: E::NAME.to_owned(), body: wire::encode(body) }))
}

/// The bytes of a response, or of a refusal.
pub fn response<E: Extension>(result: Result<E::Response, Refusal>) -> Vec<u8> {
    match result {
        Ok(body) => wire::encode(&Tagged::Extension(body)),
        Err(refusal) => Response::Refused(refusal).encode(),
    }
}

/// Decodes a response.
///
/// # Errors
/// The other node's refusal; `Malformed` also for a response that is illegal.
pub fn read_response<E: Extension>(bytes: &[u8]) -> Result<E::Response, Refusal> {
    if Envelope::is_one(bytes) {
        let body = wire::decode(bytes, MESSAGE_BYTES_MAX).map(|Tagged::Extension(body)| body);
        return body.map_err(|_| Refusal::Malformed);
    }
    match Response::decode(bytes) {
        Ok(Response::Refused(refusal)) => Err(refusal),
        _ => Err(Refusal::Malformed),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;
    use crate::message::Request;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Echo(String);

    impl Extension for Echo {
        const NAME: &'static str = "echo";
        type Response = u32;
    }

    #[test]
    fn a_request_and_its_response_cross_the_wire() {
        let bytes = request(&Echo("hello".to_owned()));
        assert!(Envelope::is_one(&bytes) && Request::decode(&bytes).is_err());
        assert_eq!(Envelope::decode(&bytes).unwrap().open(), Some(Echo("hello".to_owned())));
        for result in [Ok(7), Err(Refusal::Busy)] {
            assert_eq!(read_response::<Echo>(&response::<Echo>(result)), result);
        }
        assert_eq!(read_response::<Echo>(&Response::Received.encode()), Err(Refusal::Malformed));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_changed_envelope_is_refused_or_another_one(at in 0..30_usize, flip in 1..=255_u8) {
            let mut bytes = request(&Echo("hello".to_owned()));
            bytes[at] ^= flip;
            let opened = Envelope::decode(&bytes).ok().and_then(|envelope| envelope.open::<Echo>());
            prop_assert_ne!(opened, Some(Echo("hello".to_owned())));
        }
    }
}
