//! The home's witness policy, and rechecking what was presented.

use knackmesh_protocol::{key::Did, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::api::{PresentedReport, method::Method};

/// The witnesses that count wherever this home verifies a credential.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct WitnessPolicy {
    /// In the C2SP tlog-policy format.
    pub policy: String,
    /// Whether every credential needs a cosigned inclusion proof.
    pub logged_all: bool,
    /// The issuers whose credentials do.
    pub logged: Vec<Did>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Witnesses {
    Get,
    Set(Option<WitnessPolicy>),
}

impl Method for Witnesses {
    const NAME: &'static str = "trust.witnesses";
    type Output = Option<WitnessPolicy>;
}

/// Asks for the texts of the credentials that were presented for an inquiry.
#[derive(Serialize, Deserialize)]
pub(crate) struct GetPresented {
    pub inquiry: u64,
}

impl Method for GetPresented {
    const NAME: &'static str = "inquiry.presented";
    type Output = Vec<String>;
}

impl PresentedReport {
    /// The date of the oldest status list, where only the age of such lists keeps the presentation from verifying.
    #[doc(hidden)]
    pub fn unrevoked_as_of(&self) -> Option<Timestamp> {
        self.checks.iter().filter(|row| !row.verified).map(|row| row.unrevoked_as_of()).min()?
    }
}
