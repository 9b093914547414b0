//! What status lists hold, in the forms that are met: bits by place, and names of what was revoked.
//!
//! Sources: W3C Bitstring Status List 1.0; W3C CCG Status List 2021; 1EdTech Revocation List Status Method 1.0; Token Status List
//! (draft-ietf-oauth-status-list). Specification: `spec/status.md`, "Lists" and "Other lists".

use std::{collections::BTreeSet, sync::Arc};

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use serde_json::{Map, Value};

use super::{
    super::{
        Credential,
        bitstring::{Bitstring, BitstringError},
        inflate::{InflateError, Wrapping, inflate},
    },
    Purpose, StatusEntry, StatusList, StatusListError,
};
use crate::{
    json::items,
    limits::{CREDENTIAL_BYTES_MAX, STATUS_ENTRIES_MAX, STATUS_LIST_BYTES_MAX, STATUS_URL_BYTES_MAX},
};

/// The types of the entries that point into lists.
pub(in super::super) const BITSTRING_ENTRY: &str = "BitstringStatusListEntry";
const STATUS_LIST_2021_ENTRY: &str = "StatusList2021Entry";
const REVOCATION_LIST: &str = "1EdTechRevocationList";

/// An entry of a credential's status, of any kind that is read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Entry {
    /// A place in a list of bits, for one purpose.
    Place(StatusEntry),
    /// A place in a token's list, which says by itself whether it was revoked or suspended.
    TokenPlace { index: u64, list: String },
    /// A list of the ids of what was revoked.
    Revocations { list: String },
}

/// What a list says of a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    /// Nothing that takes anything from it.
    Good,
    Revoked,
    Suspended,
}

/// What a list holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Content {
    /// An `encodedList`, for its purposes.
    Bits { encoded: Arc<str>, is_legacy: bool, purposes: Vec<Purpose> },
    /// Statuses of one size, the first in the lowest bits of a byte.
    Statuses { bytes: Arc<[u8]>, size: u8 },
    /// The ids of revoked credentials.
    Revoked(Arc<BTreeSet<String>>),
}

/// Why a list says nothing of an entry: code and words.
pub(super) type Silence = (&'static str, String);

impl Entry {
    /// Reads an entry; the code and the words for why it cannot be checked.
    pub(super) fn parse(entry: &Value) -> Result<Self, Silence> {
        let is = |name: &str| items(entry.get("type")).iter().any(|t| t == name);
        let short = |url: &&str| url.len() <= STATUS_URL_BYTES_MAX;
        if is(BITSTRING_ENTRY) || is(STATUS_LIST_2021_ENTRY) {
            return StatusEntry::parse(entry).map(Entry::Place);
        }
        if is(REVOCATION_LIST) {
            let list = entry.get("id").and_then(Value::as_str).filter(short);
            let list = list.ok_or_else(|| malformed("id"))?.to_owned();
            return Ok(Entry::Revocations { list });
        }
        if let Some(place) = entry.get("status_list") {
            let index = place.get("idx").and_then(Value::as_u64).ok_or_else(|| malformed("idx"))?;
            let list = place.get("uri").and_then(Value::as_str).filter(short);
            return Ok(Entry::TokenPlace { index, list: list.ok_or_else(|| malformed("uri"))?.to_owned() });
        }
        let name = items(entry.get("type")).first().and_then(Value::as_str).map(crate::text::shown);
        let name = name.map_or_else(|| "of a kind".to_owned(), |name| format!("a {name}"));
        Err(("status-type-unsupported", format!("its status is {name}, which is not supported")))
    }

    /// Whether it is for a message or the like, so that its list need not be looked at.
    pub(super) fn takes_nothing(&self) -> bool {
        matches!(self, Entry::Place(StatusEntry { purpose: Purpose::Other(_), .. }))
    }

    /// The URL of the list.
    pub(super) fn list(&self) -> &str {
        match self {
            Entry::Place(StatusEntry { list, .. })
            | Entry::TokenPlace { list, .. }
            | Entry::Revocations { list } => list,
        }
    }
}

#[doc(hidden)]
impl Credential {
    /// The list URL and the index of each entry that can revoke or suspend it.
    pub fn status_indexes(&self) -> Vec<(String, u64)> {
        let entries = items(self.status()).iter().take(STATUS_ENTRIES_MAX);
        let place = |entry: &Value| match Entry::parse(entry).ok().filter(|entry| !entry.takes_nothing())? {
            Entry::Place(StatusEntry { list, index, size: 1, .. }) | Entry::TokenPlace { list, index } => {
                Some((list, index))
            }
            _ => None,
        };
        entries.filter_map(place).collect()
    }
}

#[doc(hidden)]
impl StatusList {
    /// Whether each of [`Credential::status_indexes`] is set, or `None` where the list has no such index. Also returns the
    /// list's size in bytes, since it is decompressed for the call.
    pub fn are_set(&self, indexes: &[u64]) -> (Vec<Option<bool>>, usize) {
        let (bits, size) = match &self.content {
            Content::Bits { encoded, is_legacy, .. } => {
                let bits = decode(encoded, *is_legacy, 1).ok();
                let size = bits.as_ref().map_or(0, |bits| bits.entries() / 8);
                (bits, size as usize)
            }
            Content::Statuses { bytes, .. } => (None, bytes.len()),
            Content::Revoked(_) => (None, 0),
        };
        let is_set = |&index: &u64| match &bits {
            Some(bits) => Some(bits.get(index)? != 0),
            None => {
                let standing = self.content.standing(&Entry::TokenPlace { index, list: String::new() }, None);
                Some(standing.ok()? != Standing::Good)
            }
        };
        (indexes.iter().map(is_set).collect(), size)
    }
}

/// The refusal of an entry whose `what` cannot be read.
pub(super) fn malformed(what: &str) -> Silence {
    ("status-malformed", format!("its status entry's `{what}` is missing or malformed"))
}

impl Content {
    /// Reads the subject of a status list credential.
    pub(super) fn of_subject(subject: &Map<String, Value>, is_legacy: bool) -> Result<Self, StatusListError> {
        let purposes: Vec<Purpose> = items(subject.get("statusPurpose"))
            .iter()
            .filter_map(|purpose| Some(Purpose::of(purpose.as_str()?)))
            .collect();
        if purposes.is_empty() {
            return Err(StatusListError::Malformed("statusPurpose"));
        }
        let encoded = subject.get("encodedList").and_then(Value::as_str);
        let encoded = encoded.ok_or(StatusListError::Malformed("encodedList"))?;
        // Read once here, so that a damaged or oversized list is refused when it comes and not when it is asked.
        decode(encoded, is_legacy, 1)?;
        Ok(Content::Bits { encoded: encoded.into(), is_legacy, purposes })
    }

    /// Reads a revocation list of 1EdTech or Blockcerts: `None` when `document` is none.
    pub(super) fn of_revocations(document: &Map<String, Value>) -> Option<Result<Self, StatusListError>> {
        let empty = items(document.get("type")).iter().any(|t| t == "RevocationList").then_some(&Value::Null);
        let revoked = document.get("revokedCredentials").or(document.get("revokedAssertions")).or(empty)?;
        let is_revoked = |entry: &Value| {
            !matches!(entry.get("revoked"), Some(Value::Bool(false)))
                && entry.get("revoked").is_none_or(|revoked| revoked != "false")
        };
        let ids = items(Some(revoked)).iter().filter(|entry| is_revoked(entry)).map(|entry| {
            let id = entry.as_str().or_else(|| entry.get("id")?.as_str());
            id.map(str::to_owned).ok_or(StatusListError::Malformed("revokedCredentials"))
        });
        Some(ids.collect::<Result<_, _>>().map(|ids| Content::Revoked(Arc::new(ids))))
    }

    /// Reads the `status_list` of a token.
    pub(super) fn of_token(claims: &Map<String, Value>) -> Result<Self, StatusListError> {
        let list = claims.get("status_list").ok_or(StatusListError::Malformed("status_list"))?;
        let size = list.get("bits").and_then(Value::as_u64).and_then(|size| u8::try_from(size).ok());
        let size =
            size.filter(|size| [1, 2, 4, 8].contains(size)).ok_or(StatusListError::Malformed("bits"))?;
        let packed =
            list.get("lst").and_then(Value::as_str).and_then(|text| URL_SAFE_NO_PAD.decode(text).ok());
        let packed = packed.ok_or(StatusListError::Malformed("lst"))?;
        let (bytes, _) = inflate(&packed, Wrapping::Zlib, STATUS_LIST_BYTES_MAX).map_err(|e| match e {
            InflateError::Corrupt => StatusListError::Malformed("lst"),
            InflateError::TooLong => BitstringError::TooLong.into(),
        })?;
        Ok(Content::Statuses { bytes: bytes.into(), size })
    }

    /// What the list says of `entry`, the status of the credential called `id`.
    pub(super) fn standing(&self, entry: &Entry, id: Option<&str>) -> Result<Standing, Silence> {
        let out_of_range = || ("status-out-of-range", "its status list has no such place".to_owned());
        match (self, entry) {
            (Content::Bits { encoded, is_legacy, purposes }, Entry::Place(entry)) => {
                if !purposes.contains(&entry.purpose) {
                    let text = format!("its status list is not for {}", entry.purpose.name());
                    return Err(("status-purpose-mismatch", text));
                }
                let bits = decode(encoded, *is_legacy, entry.size).map_err(|e| (e.code(), e.to_string()))?;
                let status = bits.get(entry.index).ok_or_else(out_of_range)?;
                Ok(match entry.purpose {
                    Purpose::Revocation if status != 0 => Standing::Revoked,
                    Purpose::Suspension if status != 0 => Standing::Suspended,
                    _ => Standing::Good,
                })
            }
            (Content::Statuses { bytes, size }, Entry::TokenPlace { index, .. }) => {
                let per_byte = u64::from(8 / size);
                let byte = usize::try_from(index / per_byte).ok().and_then(|at| bytes.get(at));
                let shift = index % per_byte * u64::from(*size);
                let status = u16::from(*byte.ok_or_else(out_of_range)?) >> shift & ((1 << size) - 1);
                // Others are an application's own.
                Ok(match status {
                    1 => Standing::Revoked,
                    2 => Standing::Suspended,
                    _ => Standing::Good,
                })
            }
            (Content::Revoked(ids), Entry::Revocations { .. }) => match id {
                Some(id) if ids.contains(id) => Ok(Standing::Revoked),
                Some(_) => Ok(Standing::Good),
                None => Err((
                    "status-malformed",
                    "it has no `id` by which a revocation list could name it".into(),
                )),
            },
            _ => {
                Err(("status-malformed", "what is at its status list's URL is a list of another kind".into()))
            }
        }
    }
}

fn decode(encoded: &str, is_legacy: bool, size: u8) -> Result<Bitstring, BitstringError> {
    if is_legacy { Bitstring::decode_legacy(encoded) } else { Bitstring::decode(encoded, size) }
}

/// The bytes that a revocation list may have: those of a credential.
pub(super) const REVOCATIONS_BYTES_MAX: usize = CREDENTIAL_BYTES_MAX;
