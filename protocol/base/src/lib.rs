//! What the protocol, the credential formats and the text readers share: identifiers, keys, time and encodings.
//!
//! Use it through `knackmesh_protocol`, which re-exports what is stable. It is pure, and layered, in the same way.

#[doc(hidden)]
pub mod base58;
pub mod limits;
#[doc(hidden)]
pub mod memo;
pub mod time;
pub mod wire;

#[doc(hidden)]
pub mod at_rest;
#[doc(hidden)]
pub mod percent;
pub mod text;

pub mod id;
pub mod key;

pub mod career;
pub mod skill;
pub mod terms;
