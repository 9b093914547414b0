//! Certificates on paper, which their holder declares.

use knackmesh_protocol::skill::SkillId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::Code;

impl Code {
    /// A photo or a scan needs the `tesseract` program, which is not installed.
    pub const OCR_MISSING: Code = Code::new("ocr_missing");
    /// Neither a certificate nor a CV was recognised in a photo or a scan.
    pub const PICTURE_UNREADABLE: Code = Code::new("picture_unreadable");
}

/// What a certificate on paper states. Nobody has verified it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PaperCertificate {
    /// Its title; empty in a draft whose title was not recognised.
    pub title: String,
    /// Who issued it. It is never published.
    #[serde(default)]
    pub issuer: Option<String>,
    /// The last day on which it is valid, as `YYYY-MM-DD`. It is never published.
    #[serde(default)]
    pub expires: Option<String>,
}

/// A certificate on paper in the profile.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct PaperRow {
    /// What it states.
    pub certificate: PaperCertificate,
    /// The licence or named credential that it claims, without proof.
    #[schemars(with = "String")]
    pub claim: SkillId,
    /// Whether it has expired, so that its claim is neither published nor matched.
    pub expired: bool,
}
