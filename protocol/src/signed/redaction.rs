//! A statement that its signer keeps under its id after erasing some of it. Use this module as `#[serde(with)]` in the own store.
//!
//! Its signature does not verify, so nobody would accept it if it were sent. It is not for statements with a word list.

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::{Envelope, Inner, Signed, Statement};
use crate::{id::Id, key::Signature, wire};

/// An envelope, which has the original's id if it is redacted.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Stored {
    #[serde(with = "wire::bytes")]
    body: Vec<u8>,
    signature: Signature,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    restricted: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    redacted: Option<Id>,
}

impl<T: Statement> Signed<T> {
    /// Has `body` stand in for the statement with this id.
    pub(crate) fn redacted(id: Id, body: T) -> Self {
        let bytes = wire::encode(&body);
        let signature = crate::key::SecretKey::from_seed([0; 32]).sign(&[]);
        Signed(Arc::new(Inner { body, bytes, id, signature, restricted: false }))
    }

    /// Whether some of it was erased.
    #[doc(hidden)]
    pub fn is_redacted(&self) -> bool {
        self.id() != Id::of(self.bytes())
    }
}

/// Writes a whole statement as its envelope.
///
/// # Errors
/// Those of the serializer.
pub fn serialize<T: Statement, S: Serializer>(signed: &Signed<T>, s: S) -> Result<S::Ok, S::Error> {
    let Inner { bytes, signature, restricted, id, .. } = &*signed.0;
    let redacted = signed.is_redacted().then_some(*id);
    Stored { body: bytes.clone(), signature: *signature, restricted: *restricted, redacted }.serialize(s)
}

/// Reads either kind.
///
/// # Errors
/// When the body is illegal, or a whole statement does not verify.
pub fn deserialize<'de, T: Statement, D: Deserializer<'de>>(d: D) -> Result<Signed<T>, D::Error> {
    let Stored { body: bytes, signature, restricted, redacted } = Stored::deserialize(d)?;
    let Some(id) = redacted else {
        return Envelope { body: bytes, signature, restricted, words: String::new() }.into_verified();
    };
    let body =
        T::decode_kept(&bytes).or_else(|error| T::lift(&bytes).ok_or(error)).map_err(de::Error::custom)?;
    Ok(Signed(Arc::new(Inner { body, bytes, id, signature, restricted })))
}
