//! Erasing an account at those to whom no consent was recorded.
//!
//! It travels only in a sealed message, whose signature shows whom it is about.
//!
//! Specification: `spec/letter.md`, "Forget".

use serde::{Deserialize, Serialize};

use crate::{
    id::Id,
    key::{Did, PublicKey},
};

/// The request of somebody who erases her account, to a school, an issuer or an employer. It is about whoever sealed it.
///
/// Unlike a [`Recall`](crate::recall::Recall), it also ends the invitations that she has not accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Forget {
    /// The courses that she has enrolled in. At most [`OWN_ENROLMENTS_MAX`](crate::limits::OWN_ENROLMENTS_MAX) are read.
    pub courses: Vec<PublicKey>,
    /// Changes when she gives the receiver more, since a hub returns its stored answer to the same request.
    pub nonce: Id,
}

/// What a member gives her hub with the action `erase`. Only an issuer that knows her DID can recognise it.
pub fn holder_tag(view: &PublicKey, holder: &Did) -> Id {
    Id(blake3::derive_key(
        "knackmesh/1 erased holder",
        &[&view.as_bytes()[..], holder.as_str().as_bytes()].concat(),
    ))
}

impl Forget {
    /// The request about `courses`, and all else that the receiver has.
    pub fn new(courses: Vec<PublicKey>, nonce: Id) -> Forget {
        Forget { courses, nonce }
    }
}

/// The receiver's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Forgotten {
    /// It has nothing of hers any more, except in an issuer's register.
    Done,
    /// It cannot record that now.
    Unavailable,
}
