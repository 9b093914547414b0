//! Files that commands write: whole, or not at all.

pub(super) use crate::client::writing::*;

/// What `--json` prints of one file.
#[derive(serde::Serialize)]
pub(super) struct Written {
    pub file: String,
}
