//! The days on which a credential begins and ends: those that its issuer wrote, wherever it is read.
//!
//! Specification: `spec/credential.md`, "Days".

use serde_json::Value;

use super::{Credential, vcdm::date_time};
use crate::{
    json::items,
    time::{Day, Offset, Offsets, Timestamp},
};

impl Credential {
    /// The day of [`Credential::valid_from`] for its issuer.
    pub fn first_day(&self) -> Option<Day> {
        self.valid_from.map(|from| self.offsets().from.day_at(from))
    }

    /// The day of [`Credential::valid_until`] for its issuer.
    pub fn last_day(&self) -> Option<Day> {
        self.valid_until.map(|until| self.offsets().until.day_at(until))
    }

    /// The offsets in which its validity is written; UTC for an end that is only a number.
    pub fn offsets(&self) -> Offsets {
        let offset = |at: Option<Timestamp>, names: [&str; 2]| {
            let stated = names.into_iter().flat_map(|name| items(self.statements().get(name)));
            let text = stated.filter_map(Value::as_str).find(|text| date_time(text) == at);
            text.map_or(Offset::UTC, Offset::written_in)
        };
        Offsets {
            from: offset(self.valid_from, ["validFrom", "issuanceDate"]),
            until: offset(self.valid_until, ["validUntil", "expirationDate"]),
        }
    }
}
