//! Recall: a holder tells a seeker that consent to what was presented has ended, and the seeker's node deletes it.
//!
//! Specification: `spec/letter.md`, "Recall".

use serde::{Deserialize, Serialize};

use crate::{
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
