//! Writing a Token Status List: the status that wallets look for in an SD-JWT VC. [`super::status`] reads it.
//!
//! Source: draft-ietf-oauth-status-list-21, sections 4 to 7. Specification: `spec/status.md`, "Token Status List".

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use serde_json::{Value, json};

use super::{Signer, bitstring::compress};
use crate::{
    jose::{Header, Jws},
    limits::{STATUS_ENTRIES_MIN, STATUS_LIST_TTL_MS, STATUS_LIST_VALID_MS},
    time::Timestamp,
};

/// The media type of a list.
pub const MEDIA_TYPE: &str = "application/statuslist+jwt";

/// Two bits say valid, revoked or suspended.
const BITS: u64 = 2;
const PER_BYTE: u64 = 8 / BITS;

/// Where a credential's status stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reference {
    uri: String,
    index: u64,
}

impl Reference {
    /// The entry `index` of the list at `uri`.
    pub fn new(uri: String, index: u64) -> Self {
        Reference { uri, index }
    }

    pub(super) fn read(claim: &Value) -> Option<Self> {
        let entry = claim.get("status_list")?;
        Some(Reference::new(entry.get("uri")?.as_str()?.to_owned(), entry.get("idx")?.as_u64()?))
    }

    pub(super) fn uri(&self) -> &str {
        &self.uri
    }

    /// The value of the claim `status`.
    pub(super) fn claim(&self) -> Value {
        json!({"status_list": {"idx": self.index, "uri": self.uri}})
    }
}

/// The signed list of [`STATUS_ENTRIES_MIN`] entries that is published at `uri`. An entry that is both revoked and
/// suspended is revoked. `None` if an index is outside the list.
pub fn sign(
    uri: &str,
    revoked: &[u64],
    suspended: &[u64],
    signer: &Signer,
    now: Timestamp,
) -> Option<String> {
    sign_entries(
        uri,
        STATUS_ENTRIES_MIN,
        [revoked, suspended],
        signer,
        [now, now.plus_ms(STATUS_LIST_VALID_MS)],
    )
}

pub(super) fn sign_entries(
    uri: &str,
    entries: u64,
    [revoked, suspended]: [&[u64]; 2],
    signer: &Signer,
    [now, until]: [Timestamp; 2],
) -> Option<String> {
    let statuses = suspended.iter().map(|index| (*index, 2)).chain(revoked.iter().map(|index| (*index, 1)));
    let list = URL_SAFE_NO_PAD.encode(compress(&pack(entries, statuses)?, true));
    let claims = json!({
        "iss": signer.controller(),
        "sub": uri,
        "iat": now.unix_ms() / 1000,
        "exp": until.unix_ms() / 1000,
        "ttl": STATUS_LIST_TTL_MS / 1000,
        "status_list": {"bits": BITS, "lst": list},
    });
    let typ = MEDIA_TYPE.strip_prefix("application/").map(str::to_owned);
    let header = Header { typ, kid: Some(signer.method().to_owned()), ..Header::default() };
    Some(Jws::sign(&header, claims.to_string().as_bytes(), signer.key()))
}

/// The lowest bits of a byte come first. A later status replaces an earlier one.
fn pack(entries: u64, statuses: impl Iterator<Item = (u64, u8)>) -> Option<Vec<u8>> {
    let mut bytes = vec![0_u8; usize::try_from(entries.div_ceil(PER_BYTE)).ok()?];
    for (index, status) in statuses {
        let (byte, shift) =
            (bytes.get_mut(usize::try_from(index / PER_BYTE).ok()?)?, index % PER_BYTE * BITS);
        *byte = *byte & !(0b11 << shift) | status << shift;
    }
    Some(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn statuses_are_packed_as_in_the_drafts_example() {
        let statuses = [1, 2, 0, 3, 0, 1, 0, 1, 1, 2, 3, 3];
        assert_eq!(pack(12, (0..).zip(statuses)), Some(vec![0xc9, 0x44, 0xf9]));
        assert_eq!(pack(4, [(1, 2), (1, 1)].into_iter()), Some(vec![0b0100]));
        assert_eq!(pack(4, [(4, 1)].into_iter()), None);
    }
}
