//! Methods behind the exports of status lists and consent records.

pub use crate::{issuer::register::ExportedLists, publication::consent_record::ConsentRecords};
