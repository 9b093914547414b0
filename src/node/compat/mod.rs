//! The only code that reads data out of the product's own English text.
//!
//! It serves rows that an earlier release stored, and released types that have no field for the
//! data. The phrases here are those of the releases: they stay as they are when a message is reworded.

mod results;

use knackmesh_protocol::time::Timestamp;

pub use self::results::{last_query, score_lines};
use crate::api::{
    ReasonRow,
    inquiry::details::{NO_CREDENTIAL, SHOWN_CV, SHOWN_NAME},
};

impl ReasonRow {
    /// The time that the reason names. The released types of a check have no field for it.
    pub(crate) fn time(&self) -> Option<Timestamp> {
        self.reason.split([' ', ',']).find_map(|word| word.parse().ok())
    }
}

/// An entry of a consent record's data. Records are signed, and store each entry as one text.
#[derive(Clone, Copy, Debug)]
pub enum SharedItem<'a> {
    /// The holder's name.
    Name(&'a str),
    /// The file name of a CV.
    Cv(&'a str),
    /// A reply without a credential.
    NoCredential,
    /// Anything else.
    Other(&'a str),
}

impl<'a> SharedItem<'a> {
    /// Reads a stored entry.
    pub fn of(entry: &'a str) -> Self {
        if entry == NO_CREDENTIAL {
            return SharedItem::NoCredential;
        }
        let name = entry.strip_prefix(SHOWN_NAME).map(SharedItem::Name);
        name.or_else(|| entry.strip_prefix(SHOWN_CV).map(SharedItem::Cv)).unwrap_or(SharedItem::Other(entry))
    }
}
