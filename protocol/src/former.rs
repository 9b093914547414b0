//! The only reader of format-1 statements. It never writes one, except the inquiry that an applicant has
//! accepted by its hash (`inquiry::countersign`).
//!
//! Format 1 carried some data in disguise: in a message, a URL, a claim or a nonce. Nobody but its author can sign such a
//! statement again, so it is kept as it is, and [`Statement::lift`](crate::signed::Statement::lift) gives it today's fields.
//! A kind of statement that has changed names its format with [`Format2`]; the others have only one.

pub(crate) mod consent;
pub mod inquiry;
pub(crate) mod letter;
pub mod notice;
pub mod query;
pub(crate) mod request;
pub mod summary;
pub(crate) mod team_result;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// The field `format` of a statement. It is required, so that no body is of both formats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Format2;

impl Serialize for Format2 {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        s.serialize_u8(2)
    }
}

impl<'de> Deserialize<'de> for Format2 {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        match u8::deserialize(d)? {
            2 => Ok(Format2),
            other => Err(de::Error::custom(format_args!("a statement of format {other}"))),
        }
    }
}
