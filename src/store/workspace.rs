//! The rows of workspaces in `settings`: authors, and the endings that earlier releases reported to the hub.

use knackmesh_protocol::{id::Id, wire};

use super::{Store, StoreError, records};

/// Below `AUTHORS`, the prefix of the rows that say who wrote about a candidate. They are erased with the candidate.
pub fn authors_of(view: &str) -> String {
    format!("{}/", wire::hex(&Id::of(view.as_bytes()).0))
}

/// A change that a restore must not undo. It fits the 64 bits of an entry in the hub's log, and names no person.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Status {
        is_revocation: bool,
        is_set: bool,
        page: u32,
        index: u32,
    },
    Pickup(u32),
    /// A pickup whose person was erased.
    Recipient(u32),
    Inquiry(u32),
    /// An account's roles as bits; none if it was removed.
    Account {
        number: u32,
        roles: u8,
    },
}

impl Ending {
    /// Four bits of kind, 28 of a detail, and 32 of a number.
    pub fn decode(value: u64) -> Option<Ending> {
        let (detail, number) = ((value >> 32) as u32 & 0x0fff_ffff, value as u32);
        Some(match value >> 60 {
            kind @ 0..=3 => Ending::Status {
                is_revocation: kind & 2 != 0,
                is_set: kind & 1 != 0,
                page: detail,
                index: number,
            },
            4 if detail == 1 => Ending::Recipient(number),
            4 => Ending::Pickup(number),
            5 => Ending::Inquiry(number),
            6 => Ending::Account { number, roles: detail as u8 },
            _ => return None,
        })
    }
}

#[doc(hidden)]
impl Store {
    pub fn next_ending(&self) -> Result<Option<u64>, StoreError> {
        self.get(records::NEXT_ENDING)
    }

    pub fn stop_noting_endings(&self) -> Result<(), StoreError> {
        self.remove_between(records::ENDINGS, "", "~")?;
        self.remove(records::NEXT_ENDING)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_released_kind_of_ending_is_decoded() {
        let status = |is_revocation, is_set| Ending::Status { is_revocation, is_set, page: 2, index: 7 };
        for (value, ending) in [
            (0x0000_0002_0000_0007, status(false, false)),
            (0x1000_0002_0000_0007, status(false, true)),
            (0x3000_0002_0000_0007, status(true, true)),
            (0x4000_0000_0000_0007, Ending::Pickup(7)),
            (0x4000_0001_0000_0007, Ending::Recipient(7)),
            (0x5000_0000_0000_0008, Ending::Inquiry(8)),
            (0x6000_0005_0000_0009, Ending::Account { number: 9, roles: 5 }),
        ] {
            assert_eq!(Ending::decode(value), Some(ending));
        }
    }
}
