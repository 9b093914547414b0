//! The verification of several documents, each of which stands for itself.

use schemars::JsonSchema;
use serde::Serialize;

use crate::api::{Error, VerificationReport, schemas};

/// What the verification of files came to.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "BundleReport")]
pub struct VerifyReport {
    kind: &'static str,
    passed: bool,
    /// Each document that the files hold.
    #[schemars(with = "Vec<schemas::Examined>")]
    pub documents: Vec<Examined>,
    /// What was left out without being an error: other files in an archive, attachments, scanned pages.
    pub passed_over: Vec<String>,
    /// What a check page shows of the one document, if that is a portfolio or the certificate behind a check link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub share: Option<crate::api::share::ShareReport>,
    /// Whether there was one file, which is a document as a whole.
    #[serde(skip)]
    #[doc(hidden)]
    pub is_single: bool,
}

impl VerifyReport {
    #[doc(hidden)]
    pub fn new(documents: Vec<Examined>, passed_over: Vec<String>, is_single: bool) -> Self {
        let passed = !documents.is_empty() && documents.iter().all(Examined::is_verified);
        VerifyReport { kind: "bundle", passed, documents, passed_over, share: None, is_single }
    }

    /// Whether every document is verified and meets all that was required of it.
    ///
    /// A verified credential may be by an issuer that you do not know or that you distrust: see
    /// [`ChecksRow::recognised`](crate::api::ChecksRow::recognised).
    pub fn is_verified(&self) -> bool {
        self.passed
    }
}

/// What the verification of one document came to.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum Examined {
    /// It was checked.
    Report {
        /// The file's name, with the place in it where it holds several things.
        file: String,
        /// The checks.
        #[serde(flatten)]
        report: VerificationReport,
    },
    /// It could not be checked.
    Refused {
        /// The file's name, with the place in it where it holds several things.
        file: String,
        /// Why.
        error: Error,
    },
}

impl Examined {
    /// Whether it is verified and meets all that was required of it.
    pub fn is_verified(&self) -> bool {
        matches!(self, Examined::Report { report, .. } if report.passed())
    }
}
