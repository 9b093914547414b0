//! Methods behind the exports of status lists and consent records.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::method::Method;

/// Records the URLs of exported status lists, and returns all that were ever exported.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct ExportedLists {
    pub add: Vec<String>,
}

impl Method for ExportedLists {
    const NAME: &'static str = "exported_lists";
    type Output = BTreeSet<String>;
}

/// A page of signed consent records, newest first; empty after the last one.
#[derive(Serialize, Deserialize)]
pub(crate) struct ConsentRecords {
    pub skip: usize,
}

impl Method for ConsentRecords {
    const NAME: &'static str = "consent_records";
    type Output = Vec<String>;
}
