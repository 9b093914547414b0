//! The home's witness policy, and rechecking what was presented.

use knackmesh_protocol::{key::Did, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::api::PresentedReport;

/// The witnesses that count wherever this home verifies a credential.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct WitnessPolicy {
    /// In the C2SP tlog-policy format.
    pub policy: String,
    /// Whether every credential needs a cosigned inclusion proof.
    pub logged_all: bool,
    /// The issuers whose credentials do.
    pub logged: Vec<Did>,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Witnesses {
    Get,
    Set(Option<WitnessPolicy>),
}

impl PresentedReport {
    /// The date of the oldest status list, where only the age of such lists keeps the presentation from verifying.
    #[doc(hidden)]
    pub fn unrevoked_as_of(&self) -> Option<Timestamp> {
        self.checks.iter().filter(|row| !row.verified).map(|row| row.unrevoked_as_of()).min()?
    }
}
