//! Exports of the shortlist, and the record by which an erasure reaches them.

use std::collections::BTreeMap;

use knackmesh_protocol::{summary::Content, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::CandidateClaim;
use crate::api::{Code, rfc3339, schemas};

impl Code {
    /// No export with this number is recorded.
    pub const EXPORT_NOT_FOUND: Code = Code::new("export_not_found");
    /// Too many exports are recorded and not reported as deleted.
    pub const EXPORTS_FULL: Code = Code::new("exports_full");
}

/// The form of an export.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ExportFormat {
    /// An Excel workbook.
    #[default]
    Xlsx,
    /// A dossier to print, with the CVs in it.
    Html,
    /// A ZIP archive with a JSON Resume and the CV of each person.
    JsonResume,
    /// A ZIP archive with all three.
    Zip,
    /// A table for scripts, with English headings.
    Csv,
    /// The entries as they are stored.
    Json,
}

impl ExportFormat {
    /// How the names of its files end.
    pub const fn extension(self) -> &'static str {
        match self {
            ExportFormat::Xlsx => "xlsx",
            ExportFormat::Html => "html",
            ExportFormat::JsonResume | ExportFormat::Zip => "zip",
            ExportFormat::Csv => "csv",
            ExportFormat::Json => "json",
        }
    }
}

/// A file that left the home with candidates' data.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ExportRecord {
    /// Its number in this home.
    pub number: u64,
    /// Its name, or the path that it was written to.
    pub file: String,
    /// When it was made.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub at: Timestamp,
    /// How many people are in it.
    pub people: usize,
    /// When the first of their retention periods ends.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub delete_by: Timestamp,
    /// Whether one of them has asked for erasure.
    pub erasure_requested: bool,
    /// Whether it must be deleted now, with all copies: for that reason, or because that date has passed.
    pub is_due: bool,
}

/// What the home knows of a shortlisted person besides the entry itself.
#[derive(Default, Serialize, Deserialize)]
pub struct Background {
    pub view: String,
    pub name: Option<String>,
    pub inquiry: Option<u64>,
    /// Those of that conversation. The entry itself may come from another.
    pub contact: Option<String>,
    pub kept_until: Option<Timestamp>,
    /// The note of the job that is exported.
    #[serde(default)]
    pub note: Option<String>,
    pub content: Option<Content>,
    pub claims: Vec<CandidateClaim>,
    /// The names that the presented credentials state for their issuers.
    pub issuers: BTreeMap<String, String>,
}
