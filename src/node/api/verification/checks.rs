//! The six checks of a credential.

use knackmesh_protocol::{
    credential::{Check, Checks, Credential, Shown},
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Label, LogRow, format_of, schemas};

/// The six checks of a credential.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Checks")]
pub struct ChecksRow {
    /// The credential's name.
    pub credential: String,
    /// The credential's id.
    pub id: String,
    /// Who issued it.
    pub issuer: String,
    /// How it is secured: the suites of its proofs, such as `eddsa-jcs-2022`, or the kind of token, such as `vc+jwt`.
    #[serde(default)]
    pub format: String,
    /// What must be said of it besides.
    #[serde(default)]
    pub labels: Vec<Label>,
    /// No byte was changed since the issuer signed.
    #[schemars(with = "schemas::Check")]
    pub untampered: Check,
    /// The issuer is on the trust list.
    #[schemars(with = "schemas::Check")]
    pub trusted_issuer: Check,
    /// The holder is the subject, shown now.
    #[schemars(with = "schemas::Check")]
    pub trusted_holder: Check,
    /// Not revoked.
    #[schemars(with = "schemas::Check")]
    pub unrevoked: Check,
    /// Within its period of validity.
    #[schemars(with = "schemas::Check")]
    pub unexpired: Check,
    /// The status is recent enough.
    #[schemars(with = "schemas::Check")]
    pub fresh: Check,
    /// The verdict.
    pub verified: bool,
    /// Verified, by an issuer on the trust list.
    pub recognised: bool,
    /// Why, for each check that is not PASS.
    pub reasons: Vec<ReasonRow>,
    /// What is known of it from the log of its issuer, where it names one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub log: Option<LogRow>,
}

/// Why a check is not PASS.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Reason")]
pub struct ReasonRow {
    /// The check.
    pub check: String,
    /// The reason's stable name.
    #[serde(default)]
    pub code: String,
    /// Why.
    pub reason: String,
    /// The date of the status list, where its age is the reason.
    #[serde(default, with = "crate::api::rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub as_of: Option<Timestamp>,
}

impl ChecksRow {
    /// Reports the checks of a credential.
    pub fn new(credential: &Credential, checks: &Checks, shown: Shown) -> Self {
        ChecksRow {
            credential: credential.title(),
            id: credential.id().to_string(),
            issuer: credential.issuer().to_string(),
            format: format_of(credential),
            labels: super::labels_of(credential),
            ..ChecksRow::of(checks, shown)
        }
    }

    /// Checks of nothing in particular.
    pub(super) fn of(checks: &Checks, shown: Shown) -> Self {
        let verdict = checks.verdict(shown);
        ChecksRow {
            credential: String::new(),
            id: String::new(),
            issuer: String::new(),
            format: String::new(),
            labels: Vec::new(),
            untampered: checks.untampered,
            trusted_issuer: checks.trusted_issuer,
            trusted_holder: checks.trusted_holder,
            unrevoked: checks.unrevoked,
            unexpired: checks.unexpired,
            fresh: checks.fresh,
            verified: verdict.verified,
            recognised: verdict.recognised,
            reasons: checks
                .reasons
                .iter()
                .map(|(check, reason)| ReasonRow {
                    as_of: reason.as_of,
                    ..ReasonRow::new(&check.to_string(), &reason.code, &reason.text)
                })
                .collect(),
            log: None,
        }
    }
}
