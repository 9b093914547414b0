//! The only code that reads data out of the product's own English text.
//!
//! It serves rows that an earlier release stored, and never writes one. The phrases here are those of the releases: they stay as
//! they are when a message is reworded.

mod results;

use knackmesh_protocol::time::Timestamp;

pub use self::results::{last_query, score_lines};
use crate::api::ReasonRow;

impl ReasonRow {
    /// The date of the status list that the reason is about. Up to 0.6.0, a stored reason had it only in its words.
    pub(crate) fn status_date(&self) -> Option<Timestamp> {
        self.as_of.or_else(|| {
            let stale = self.reason.strip_prefix("its status is as of ");
            let rest = stale.or_else(|| self.reason.strip_prefix("not revoked as of "))?;
            rest.split(',').next()?.parse().ok()
        })
    }
}
