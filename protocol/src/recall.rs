//! Recall: a holder tells a seeker that consent to what was presented has ended, and the seeker's node deletes it.
//!
//! Specification: `spec/letter.md`, "Recall".

use serde::{Deserialize, Serialize};

use crate::{
    extension::Extension,
    id::Id,
    key::PublicKey,
    limits::CLOCK_SKEW_MAX_MS,
    signed::{Signed, Statement},
    time::Timestamp,
};

/// A holder's word that a seeker may keep nothing any more of what was presented.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Recall {
    /// The holder: subject of the credentials that were presented, which signs.
    pub holder: PublicKey,
    /// To whom they were presented: the seeker's key, or that of the seeker's node.
    pub seeker: PublicKey,
    /// An instant by which consent had ended, on either party's clock.
    pub at: Timestamp,
}

impl Statement for Recall {
    const DOMAIN: &'static str = "recall";
    const BYTES_MAX: usize = 256;

    fn signer(&self) -> PublicKey {
        self.holder
    }
}

impl Recall {
    /// Whether an earlier release deletes what came at that instant, by the seeker's clock. This one deletes regardless.
    pub fn covers(&self, presented: Timestamp) -> bool {
        presented <= self.at.plus_ms(CLOCK_SKEW_MAX_MS)
    }
}

/// A recall by the key of `holder`.
pub fn sign(holder: &crate::key::SecretKey, seeker: PublicKey, at: Timestamp) -> Signed<Recall> {
    Signed::sign(Recall { holder: holder.public(), seeker, at }, holder)
}

/// The request of somebody who erases her account, to a school, an issuer or an employer. It is about whoever sealed it.
///
/// Unlike a [`Recall`], it also ends the invitations that she has not accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Forget {
    /// The courses that she has enrolled in. At most [`OWN_ENROLMENTS_MAX`](crate::limits::OWN_ENROLMENTS_MAX) are read.
    pub courses: Vec<PublicKey>,
    /// Changes when she gives the receiver more, since a hub returns its stored answer to the same request.
    pub nonce: Id,
}

impl Forget {
    /// The request about `courses`, and all else that the receiver has.
    pub fn new(courses: Vec<PublicKey>, nonce: Id) -> Forget {
        Forget { courses, nonce }
    }
}

impl Extension for Forget {
    const NAME: &'static str = "forget";
    type Response = Forgotten;
}

/// The receiver's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Forgotten {
    /// It has nothing of hers any more, except in an issuer's register.
    Done,
    /// It cannot record that now.
    Unavailable,
}
