//! Typed methods on the control socket.
//!
//! [`Request`](crate::api::Request) and [`Reply`](crate::api::Reply) are public and exhaustive, so they cannot grow without breaking
//! programs that match on them. A new operation is a type that implements `Method`, and a line in `service/methods.rs`.

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::Value;

use super::{Error, Exit};
use crate::api::Code;

/// The parameters of an operation, tied to the type of its result.
pub(crate) trait Method: Serialize + DeserializeOwned {
    /// Its name on the socket.
    const NAME: &'static str;
    type Output: Serialize + DeserializeOwned;
}

/// Declares methods: their parameters, names on the socket and outputs.
macro_rules! methods {
    ($($(#[$doc:meta])* $name:ident $wire:literal { $($field:ident: $kind:ty),* } -> $output:ty;)*) => {$(
        $(#[$doc])*
        #[derive(serde::Serialize, serde::Deserialize)]
        pub(crate) struct $name { $(pub $field: $kind),* }

        impl $crate::api::method::Method for $name {
            const NAME: &'static str = $wire;
            type Output = $output;
        }
    )*};
}
pub(crate) use methods;

/// A method call as it travels.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Call {
    pub method: String,
    pub params: Value,
}

impl Call {
    pub(crate) fn of<M: Method>(params: &M) -> Result<Call, Error> {
        Ok(Call { method: M::NAME.to_owned(), params: encode(params)? })
    }
}

pub fn encode(value: &impl Serialize) -> Result<Value, Error> {
    serde_json::to_value(value).map_err(not_understood)
}

pub(crate) fn decode<T: DeserializeOwned>(value: Value) -> Result<T, Error> {
    serde_json::from_value(value).map_err(not_understood)
}

pub(crate) fn not_understood(cause: impl std::fmt::Display) -> Error {
    Error::new(
        Exit::Usage,
        format!("the node does not understand the command: {cause}"),
        "use the same version of knack for the node and the command",
    )
    .with_code(Code::VERSION_MISMATCH)
}
