//! Blockcerts issuer profiles: the ledger addresses that an issuer sends from, and where it lists what it revoked.
//!
//! Source: Blockcerts, "Issuer profile" (cert-schema). Specification: `spec/ledger.md`, "Issuers".

use serde_json::{Map, Value};

use super::KeyPageError;
use crate::{json::items, ledger::is_same_address, limits::ISSUER_ADDRESSES_MAX, time::Timestamp};

/// What an address is prefixed with in `publicKey`.
const ADDRESS_PREFIX: &str = "ecdsa-koblitz-pubkey:";

/// What an issuer's page says about Blockcerts; nothing, for most pages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct IssuerProfile {
    addresses: Vec<Address>,
    pub revocation_list: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Address {
    text: String,
    from: Option<Timestamp>,
    /// The earlier of expiry and revocation.
    until: Option<Timestamp>,
}

impl IssuerProfile {
    pub(super) fn read(page: &Map<String, Value>) -> Result<Self, KeyPageError> {
        let addresses: Vec<Address> = items(page.get("publicKey")).iter().filter_map(Address::read).collect();
        if addresses.len() > ISSUER_ADDRESSES_MAX {
            return Err(KeyPageError::TooManyKeys);
        }
        let list = page.get("revocationList").and_then(|list| list.as_str().or(list["id"].as_str()));
        Ok(IssuerProfile {
            addresses,
            revocation_list: list.filter(|url| !url.is_empty()).map(str::to_owned),
        })
    }

    pub(super) fn is_empty(&self) -> bool {
        *self == IssuerProfile::default()
    }

    /// Whether `address` was the issuer's at `at`; `None` when the profile does not list it.
    pub fn lists(&self, address: &str, at: Timestamp) -> Option<bool> {
        let listed = self.addresses.iter().filter(|listed| is_same_address(&listed.text, address));
        listed.map(|listed| listed.from <= Some(at) && listed.until.is_none_or(|until| at < until)).max()
    }
}

impl Address {
    fn read(entry: &Value) -> Option<Self> {
        let text = entry["id"].as_str()?.strip_prefix(ADDRESS_PREFIX).filter(|text| !text.is_empty())?;
        // Blockcerts' own tools write dates without an offset, which mean UTC.
        let parse = |date: &str| Timestamp::nearest(date).or_else(|| Timestamp::nearest(&format!("{date}Z")));
        let date = |name: &str| {
            Some(&entry[name]).filter(|date| !date.is_null()).map(|date| date.as_str().and_then(parse))
        };
        let dates = ["created", "expires", "revoked"].map(date);
        // A date that cannot be read may exclude any transaction.
        let unreadable = dates.contains(&Some(None)).then_some(Timestamp::EPOCH);
        let [from, expires, revoked] = dates.map(Option::flatten);
        Some(Address {
            text: text.to_owned(),
            from,
            until: [expires, revoked, unreadable].into_iter().flatten().min(),
        })
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::json;

    use super::*;
    use crate::x509::tests::seeded;

    fn profile(entry: &Value) -> IssuerProfile {
        IssuerProfile::read(json!({"publicKey": [entry]}).as_object().unwrap()).unwrap()
    }

    #[test]
    fn an_address_with_an_unreadable_date_is_never_valid() {
        let listed = profile(&json!({"id": "ecdsa-koblitz-pubkey:1abc", "revoked": "last spring"}));
        assert_eq!(listed.lists("1abc", Timestamp::from_unix_ms(1)), Some(false));
    }

    proptest! {
        #![proptest_config(seeded())]

        #[test]
        fn an_address_counts_from_its_creation_until_its_end(days: [u8; 4]) {
            let [created, expires, revoked, at] = days.map(|day| Timestamp::from_unix_ms(u64::from(day) * 86_400_000));
            let listed = profile(&json!({
                "id": "ecdsa-koblitz-pubkey:0xAB", "created": created.to_string().trim_end_matches('Z'),
                "expires": expires.to_string(), "revoked": revoked.to_string(),
            }));
            prop_assert_eq!(listed.lists("0xab", at), Some(created <= at && at < expires && at < revoked));
            prop_assert_eq!(listed.lists("0xac", at), None);
        }
    }
}
