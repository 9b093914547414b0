//! Status: whether an issuer has revoked or suspended what it signed (W3C Bitstring Status List 1.0).
//!
//! A credential names a list by its URL and a place in it. The list is a credential itself, signed by the issuer, so it can
//! come from anywhere: fetched from its URL, or stapled to a presentation by the holder. How old it is decides whether it is
//! *fresh*: it was true when it was signed, and, if fetched from where the issuer said, still when it was fetched.
//!
//! A stapled list counts only when it is by the issuer of the credential: anybody can sign a list for anybody's URL.
//!
//! Specification: `spec/status.md`.

mod content;
mod dated;

use std::{collections::BTreeMap, fmt, sync::Arc};

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

pub(super) use self::content::BITSTRING_ENTRY;
use self::content::{Content, Entry, REVOCATIONS_BYTES_MAX, Standing, malformed};
#[doc(hidden)]
pub use self::dated::{AS_OF, hosted_at};
use super::{
    CONTEXT_V2, Check, CheckName, Checks, Credential, CredentialError,
    bitstring::{Bitstring, BitstringError},
    blockcerts,
    certified::Certified,
    is_token,
    securing::{token_method, verify_token},
    vcdm::has_type,
    verifier::{Need, Verifier},
    verify::keys_lacking,
};
use crate::{
    did::{self, Documents},
    jose::{Jws, jwt::date},
    json::{self, items},
    key::Did,
    limits::{CLOCK_SKEW_MAX_MS, STATUS_ENTRIES_MAX, STATUS_LISTS_MAX, STATUS_URL_BYTES_MAX},
    text::shown,
    time::Timestamp,
};

/// The type of a list.
const LIST_TYPE: &str = "BitstringStatusListCredential";

/// The type that lists had before, and that their entries still name in many credentials.
const LEGACY_LIST_TYPE: &str = "StatusList2021Credential";

/// The media type of a list that is a token of its own, without `application/`.
const TOKEN_TYPE: &str = "statuslist+jwt";

/// What a bit says.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub enum Purpose {
    /// Ended for good.
    Revocation,
    /// Ended for now.
    Suspension,
    /// Something else, which takes nothing from the credential: `message`, `refresh`, and any of an issuer's own.
    Other(String),
}

impl Purpose {
    /// The value of `statusPurpose`.
    pub fn name(&self) -> &str {
        match self {
            Purpose::Revocation => "revocation",
            Purpose::Suspension => "suspension",
            Purpose::Other(name) => name,
        }
    }

    /// The purpose of that name.
    pub fn of(name: &str) -> Self {
        match name {
            "revocation" => Purpose::Revocation,
            "suspension" => Purpose::Suspension,
            other => Purpose::Other(shown(other)),
        }
    }
}

impl From<String> for Purpose {
    fn from(name: String) -> Self {
        Purpose::of(&name)
    }
}

impl From<Purpose> for String {
    fn from(purpose: Purpose) -> Self {
        purpose.name().to_owned()
    }
}

impl fmt::Display for Purpose {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// Where a credential's status stands: an entry of `credentialStatus`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatusEntry {
    /// What it says.
    pub purpose: Purpose,
    /// The place in the list.
    pub index: u64,
    /// The list's URL.
    pub list: String,
    /// Bits of an entry.
    pub size: u8,
}

impl StatusEntry {
    /// Reads an entry; the code and the words for why it cannot be checked.
    pub(super) fn parse(entry: &Value) -> Result<Self, (&'static str, String)> {
        let text = |name: &str| entry.get(name).and_then(Value::as_str);
        let purpose = Purpose::of(text("statusPurpose").ok_or_else(|| malformed("statusPurpose"))?);
        // The specification has a text; some issuers write a number.
        let index = match entry.get("statusListIndex") {
            Some(Value::String(digits)) if digits.bytes().all(|b| b.is_ascii_digit()) => digits.parse().ok(),
            Some(number) => number.as_u64(),
            None => None,
        };
        let index = index.ok_or_else(|| malformed("statusListIndex"))?;
        let list = entry
            .get("statusListCredential")
            .and_then(super::url_of)
            .filter(|url| url.len() <= STATUS_URL_BYTES_MAX);
        let list = list.ok_or_else(|| malformed("statusListCredential"))?.to_owned();
        let size = match entry.get("statusSize") {
            None => 1,
            Some(size) => {
                let size = size.as_u64().and_then(|size| u8::try_from(size).ok());
                size.filter(|size| (1..=8).contains(size)).ok_or_else(|| malformed("statusSize"))?
            }
        };
        Ok(StatusEntry { purpose, index, list, size })
    }

    /// The entry as a credential states it.
    pub fn to_value(&self) -> Value {
        let mut entry = json!({
            "id": format!("{}#{}", self.list, self.index),
            "type": BITSTRING_ENTRY,
            "statusPurpose": self.purpose.name(),
            "statusListIndex": self.index.to_string(),
            "statusListCredential": self.list,
        });
        if self.size > 1 {
            entry["statusSize"] = json!(self.size);
        }
        entry
    }
}

/// A status list whose signature was verified. Its long texts are shared by its copies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatusList {
    /// Its URL: its `id`, or where it was fetched.
    url: String,
    issuer: Option<Did>,
    /// Who signed it, where a certificate names the signer.
    certified: Option<String>,
    content: Content,
    /// When its issuer signed it, as far as it says.
    signed: Option<Timestamp>,
    valid_from: Option<Timestamp>,
    /// When it ends, or one of its proofs does.
    valid_until: Option<Timestamp>,
    /// When it was fetched from its URL; `None` when it was stapled.
    fetched: Option<Timestamp>,
    /// Whether it is the copy that the verifier's hub keeps.
    is_mirrored: bool,
    /// How long its issuer lets it be kept, in milliseconds.
    ttl_ms: Option<u64>,
    text: Arc<str>,
}

/// Why a text is no status list that can be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StatusListError {
    /// Not a credential.
    #[error("the status list: {0}")]
    Credential(#[from] CredentialError),
    /// Not a status list.
    #[error("the status list's `{0}` is missing or malformed")]
    Malformed(&'static str),
    /// It was not signed by the issuer that it names, or the signature could not be checked.
    #[error("the status list does not verify: {0}")]
    Unverified(String),
    /// Fetched from a URL other than it says.
    #[error("the status list at this URL says that it is another's")]
    WrongUrl,
    /// Its bits cannot be read.
    #[error("the status list: {0}")]
    Bits(#[from] BitstringError),
    /// [`STATUS_LISTS_MAX`] are known already.
    #[error("more than {STATUS_LISTS_MAX} status lists")]
    TooMany,
}

impl StatusListError {
    /// The stable name of this refusal, as vectors state it.
    pub const fn code(&self) -> &'static str {
        match self {
            StatusListError::Credential(e) => e.code(),
            StatusListError::Malformed(_) => "status-list-malformed",
            StatusListError::Unverified(_) => "status-list-unverified",
            StatusListError::WrongUrl => "status-list-wrong-url",
            StatusListError::Bits(e) => e.code(),
            StatusListError::TooMany => "status-lists-too-many",
        }
    }
}

impl StatusList {
    /// Reads a status list and verifies its signature with the keys that are known.
    ///
    /// # Errors
    /// [`StatusListError`] when it is none or does not verify.
    pub fn verify(
        text: &str,
        fetched: Option<(&str, Timestamp)>,
        documents: &Documents,
    ) -> Result<Self, StatusListError> {
        if let Some(fetched) = fetched
            && let Some(list) = Self::of_other_form(text, fetched, documents)?
        {
            return Ok(list);
        }
        let credential = Credential::parse(text)?;
        let document = credential.statements();
        let is_legacy = !has_type(document, LIST_TYPE);
        if is_legacy && !has_type(document, LEGACY_LIST_TYPE) {
            return Err(StatusListError::Malformed("type"));
        }
        let subject = items(document.get("credentialSubject")).first().and_then(Value::as_object);
        let subject = subject.ok_or(StatusListError::Malformed("credentialSubject"))?;
        let content = Content::of_subject(subject, is_legacy)?;
        let signatures =
            credential.signatures(documents).map_err(|(_, text)| StatusListError::Unverified(text))?;
        let id = document.get("id").and_then(Value::as_str);
        let url = match (fetched, id) {
            // The list may leave its name out; it may not bear another's.
            (Some((url, _)), Some(id)) if without_fragment(id) != without_fragment(url) => {
                return Err(StatusListError::WrongUrl);
            }
            (Some((url, _)), _) => url.to_owned(),
            (None, Some(id)) => id.to_owned(),
            (None, None) => return Err(StatusListError::Malformed("id")),
        };
        // Whoever staples a list can add a proof of his own, at any date: only the issuer's says how old it is.
        let issuers = signatures.iter().filter(|s| credential.is_the_issuers(s, documents));
        let signed = issuers.filter_map(|s| s.created).max();
        let ends = signatures.iter().filter_map(|s| s.expires);
        Ok(StatusList {
            url,
            issuer: credential.issuer_did().cloned(),
            certified: credential.certified.as_deref().map(Certified::issuer),
            content,
            signed: signed.or(credential.valid_from()),
            valid_from: credential.valid_from(),
            valid_until: ends.chain(credential.valid_until()).min(),
            fetched: fetched.map(|(_, at)| at),
            is_mirrored: false,
            ttl_ms: subject.get("ttl").and_then(Value::as_u64),
            text: text.into(),
        })
    }

    /// Reads a list that is no credential, which counts only where it was fetched from the URL that the issuer signed; `None`
    /// when `text` is of no such form.
    fn of_other_form(
        text: &str,
        (url, at): (&str, Timestamp),
        documents: &Documents,
    ) -> Result<Option<Self>, StatusListError> {
        let list = |content| StatusList {
            url: url.to_owned(),
            issuer: None,
            certified: None,
            content,
            signed: None,
            valid_from: None,
            valid_until: None,
            fetched: Some(at),
            is_mirrored: false,
            ttl_ms: None,
            text: text.into(),
        };
        if !is_token(text) {
            let Ok(Value::Object(document)) = json::parse(text, REVOCATIONS_BYTES_MAX) else {
                return Ok(None);
            };
            return Content::of_revocations(&document).map(|content| content.map(list)).transpose();
        }
        let jws = match Jws::parse(text.trim()) {
            Ok(jws) if jws.typ() == Some(TOKEN_TYPE) => jws,
            _ => return Ok(None),
        };
        let claims = jws.claims().map_err(CredentialError::from)?;
        if claims.get("sub").is_none_or(|named| named != url) {
            return Err(StatusListError::WrongUrl);
        }
        let issuer = issuer_of(&jws, &claims);
        let certified = Certified::of_token(&jws, &issuer);
        if let Some(certified) = &certified {
            certified.verify(Some(&jws)).map_err(|(_, _, text)| StatusListError::Unverified(text))?;
        } else {
            let proofs = verify_token(&jws, &issuer, documents)
                .map_err(|e| StatusListError::Unverified(e.to_string()))?;
            let signer = proofs.verified.iter().find_map(|proof| proof.controller.did());
            if signer.is_some_and(|signer| signer.as_str() != issuer) {
                return Err(StatusListError::Unverified("its key is another's".to_owned()));
            }
        }
        let [signed, ends] = ["iat", "exp"].map(|claim| date(&claims, claim).map_err(CredentialError::from));
        let ttl_ms = claims.get("ttl").and_then(Value::as_u64).map(|seconds| seconds.saturating_mul(1000));
        Ok(Some(StatusList {
            issuer: issuer.parse().ok().filter(|_| certified.is_none()),
            certified: certified.as_ref().map(Certified::issuer),
            signed: signed?,
            valid_until: ends?,
            ttl_ms,
            ..list(Content::of_token(&claims)?)
        }))
    }

    /// What must be fetched before the signature of the list `text` can be verified.
    pub fn needs(text: &str, verifier: &Verifier<'_>) -> Vec<Need> {
        let token = Jws::parse(text.trim()).ok().filter(|jws| jws.typ() == Some(TOKEN_TYPE));
        if let Some((jws, claims)) = token.and_then(|jws| jws.claims().ok().map(|claims| (jws, claims))) {
            let issuer = issuer_of(&jws, &claims);
            if Certified::of_token(&jws, &issuer).is_some() {
                return Vec::new();
            }
            let method: Vec<String> = token_method(&jws, &issuer).into_iter().collect();
            return keys_lacking(&method, &issuer, &verifier.known.documents);
        }
        let needs = Credential::parse(text).map(|list| list.needs(verifier)).unwrap_or_default();
        needs.into_iter().filter(|need| matches!(need, Need::Document(_) | Need::KeyPage(_))).collect()
    }

    /// Its URL.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Who signed it, where that is a DID.
    pub fn issuer(&self) -> Option<&Did> {
        self.issuer.as_ref()
    }

    /// What its issuer says here of a credential of its own that names this list: whether it is revoked or suspended. `None` where it
    /// is about others.
    pub fn word_on(&self, credential: &Credential) -> Option<Option<Purpose>> {
        if self.issuer.is_none() || self.issuer.as_ref() != credential.issuer_did() {
            return None;
        }
        let id = credential.statements().get("id").and_then(Value::as_str);
        let entries = items(credential.status()).iter().take(STATUS_ENTRIES_MAX);
        let entries = entries.filter_map(|entry| Entry::parse(entry).ok());
        let named = entries.filter(|entry| !entry.takes_nothing() && entry.list() == self.url);
        let standings = named.filter_map(|entry| self.content.standing(&entry, id).ok());
        let worst = standings.max_by_key(|standing| match standing {
            Standing::Good => 0,
            Standing::Suspended => 1,
            Standing::Revoked => 2,
        });
        Some(match worst? {
            Standing::Good => None,
            Standing::Suspended => Some(Purpose::Suspension),
            Standing::Revoked => Some(Purpose::Revocation),
        })
    }

    /// The text, as it was signed: what a holder staples to a presentation.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The last instant at which it was known to hold.
    pub fn as_of(&self) -> Timestamp {
        self.fetched.max(self.signed).unwrap_or(Timestamp::EPOCH)
    }

    /// How old it may get before it is worth fetching again, in milliseconds: what its issuer or the verifier says.
    pub fn age_max_ms(&self, verifier: &Verifier<'_>) -> u64 {
        self.ttl_ms.map_or(verifier.status_age_max_ms, |ttl| ttl.min(verifier.status_age_max_ms))
    }

    /// Whether it is so old that it is worth fetching again.
    pub fn is_due(&self, verifier: &Verifier<'_>) -> bool {
        verifier.now.since_ms(self.as_of()) > self.age_max_ms(verifier)
    }
}

/// A status list to be signed by its issuer.
#[derive(Clone, Copy, Debug)]
pub struct Publication<'a> {
    /// The list's URL, where it will be found.
    pub url: &'a str,
    /// The issuer of the credentials that name it.
    pub issuer: &'a Did,
    /// What a set bit says.
    pub purpose: &'a Purpose,
    /// The bits.
    pub bits: &'a Bitstring,
    /// When the list is signed.
    pub valid_from: Timestamp,
    /// When it ceases to hold; never when `None`.
    pub valid_until: Option<Timestamp>,
    /// How long a reader may keep it, in milliseconds.
    pub ttl_ms: Option<u64>,
}

impl Publication<'_> {
    /// The credential without a proof. Every term is defined by the one context.
    pub fn document(&self) -> Map<String, Value> {
        let mut document = Map::new();
        document.insert("@context".into(), json!([CONTEXT_V2]));
        document.insert("id".into(), json!(self.url));
        document.insert("type".into(), json!(["VerifiableCredential", LIST_TYPE]));
        document.insert("issuer".into(), json!(self.issuer));
        document.insert("validFrom".into(), json!(self.valid_from.to_rfc3339_seconds()));
        if let Some(until) = self.valid_until {
            document.insert("validUntil".into(), json!(until.to_rfc3339_seconds()));
        }
        let mut subject = json!({
            "id": format!("{}#list", self.url),
            "type": "BitstringStatusList",
            "statusPurpose": self.purpose.name(),
            "encodedList": self.bits.encode(),
        });
        if let Some(ttl) = self.ttl_ms {
            subject["ttl"] = json!(ttl);
        }
        document.insert("credentialSubject".into(), subject);
        document
    }
}

/// Who signed a list that is a token. It need not say; its key then does.
fn issuer_of(jws: &Jws, claims: &Map<String, Value>) -> String {
    let named = claims.get("iss").and_then(Value::as_str).map(str::to_owned);
    let of_key = || Some(did::controller_of(jws.kid()?).ok()?.to_string());
    named.or_else(of_key).unwrap_or_default()
}

/// The status lists that a verifier knows, by URL. Of one URL there can be one that was fetched and some that were stapled.
#[derive(Clone, Debug, Default)]
pub struct StatusLists(BTreeMap<String, Vec<StatusList>>);

impl StatusLists {
    /// None.
    pub const fn new() -> Self {
        StatusLists(BTreeMap::new())
    }

    /// Adds a list, in place of an older one of the same issuer.
    ///
    /// # Errors
    /// [`StatusListError::TooMany`] when there is no room.
    pub fn insert(&mut self, list: StatusList) -> Result<(), StatusListError> {
        let count: usize = self.0.values().map(Vec::len).sum();
        let of_url = self.0.entry(list.url.clone()).or_default();
        let same = |l: &StatusList| {
            l.issuer == list.issuer
                && l.fetched.is_some() == list.fetched.is_some()
                && l.is_mirrored == list.is_mirrored
        };
        if let Some(at) = of_url.iter().position(same) {
            if of_url[at].as_of() <= list.as_of() {
                of_url[at] = list;
            }
            return Ok(());
        }
        if count >= STATUS_LISTS_MAX {
            return Err(StatusListError::TooMany);
        }
        of_url.push(list);
        Ok(())
    }

    /// Adds `others`, as far as there is room, each in place of an older one of the same issuer.
    pub fn learn(&mut self, others: StatusLists) {
        for list in others.0.into_values().flatten() {
            // Without room, the check that needs it says that it is not known.
            let _ = self.insert(list);
        }
    }

    /// The newest list at `url` that may speak for `issuer`.
    pub fn get(&self, url: &str, issuer: Option<&Did>) -> Option<&StatusList> {
        let of_url = self.0.get(url)?.iter();
        let speaks =
            |l: &&StatusList| l.fetched.is_some() || (issuer.is_some() && l.issuer.as_ref() == issuer);
        of_url.filter(speaks).max_by_key(|l| l.as_of())
    }
}

impl Credential {
    /// The checks `unrevoked` and `fresh` alone.
    #[doc(hidden)]
    pub fn status_checks(&self, verifier: &Verifier<'_>) -> Checks {
        let mut checks = Checks::none();
        check(self, verifier, &mut checks);
        checks
    }

    /// What it needs, if the verifier recognises its issuer: that issuer's keys, and once they show that it signed, its status
    /// lists. Fetching these asks no server that a stranger chose.
    pub fn vouched_needs(&self, verifier: &Verifier<'_>) -> Vec<Need> {
        let Some(issuer) = self.issuer_did() else { return Vec::new() };
        if verifier.trust.get(issuer).is_none_or(|entry| entry.distrusted) {
            return Vec::new();
        }
        let mut needs = self.needs(verifier);
        let is_list = |need: &Need| matches!(need, Need::StatusList(_));
        let is_signed = needs.iter().any(is_list) && self.verify(verifier).untampered == Check::Pass;
        needs.retain(|need| (is_signed && is_list(need)) || *need == Need::Document(issuer.clone()));
        needs
    }

    /// The texts of the lists that this credential names, as far as they are known: what its holder staples to a
    /// presentation, so that the verifier need not ask the issuer.
    pub fn staples<'k>(&self, known: &'k StatusLists) -> Vec<&'k str> {
        let mut texts: Vec<&str> = Vec::new();
        for url in list_urls(self) {
            if let Some(list) = known.get(&url, self.issuer_did())
                && !texts.contains(&list.text())
            {
                texts.push(list.text());
            }
        }
        texts
    }
}

/// The URLs of the lists that `credential` names, at most [`STATUS_ENTRIES_MAX`].
pub(super) fn list_urls(credential: &Credential) -> impl Iterator<Item = String> {
    urls_in(credential.status())
}

/// The same of the entries in `status`.
pub(super) fn urls_in(status: Option<&Value>) -> impl Iterator<Item = String> {
    let entries = items(status).iter().take(STATUS_ENTRIES_MAX);
    let entries = entries.filter_map(|entry| Entry::parse(entry).ok());
    entries.filter(|entry| !entry.takes_nothing()).map(|entry| entry.list().to_owned())
}

/// Makes the checks `unrevoked` and `fresh`.
pub(super) fn check(credential: &Credential, verifier: &Verifier<'_>, checks: &mut Checks) {
    let of_profile = match blockcerts::status_entry(credential, &verifier.known.documents) {
        Ok(entry) => entry,
        Err(text) => return not_checked(checks, "status-not-checked", text),
    };
    let entries = items(credential.status().or(of_profile.as_ref()));
    if entries.is_empty() {
        for name in [CheckName::Unrevoked, CheckName::Fresh] {
            checks.state(name, Check::NotApplicable, "no-status", "the issuer offers no status".into());
        }
        return;
    }
    checks.pass(CheckName::Unrevoked);
    checks.pass(CheckName::Fresh);
    if entries.len() > STATUS_ENTRIES_MAX {
        let text = format!("more than {STATUS_ENTRIES_MAX} statuses");
        not_checked(checks, "status-too-many", text);
        return;
    }
    for entry in entries {
        check_entry(entry, credential, verifier, checks);
        if checks.unrevoked == Check::Fail {
            return;
        }
    }
    dated::accept(credential, verifier, checks);
}

/// Makes both checks of one entry. What an earlier entry left worse than this one stays.
fn check_entry(entry: &Value, credential: &Credential, verifier: &Verifier<'_>, checks: &mut Checks) {
    let entry = match Entry::parse(entry) {
        Ok(entry) => entry,
        Err((code, text)) => return not_checked(checks, code, text),
    };
    if entry.takes_nothing() {
        return;
    }
    let Some(list) = verifier.known.status_lists.get(entry.list(), credential.issuer_did()) else {
        let text = format!("its status list {} is not known here", shown(entry.list()));
        return not_checked(checks, "status-not-checked", text);
    };
    let id = credential.statements().get("id").and_then(Value::as_str);
    let standing = match list.content.standing(&entry, id) {
        Ok(standing) => standing,
        Err((code, text)) => return not_checked(checks, code, text),
    };
    if list.valid_from.max(list.signed).is_some_and(|from| from > verifier.now.plus_ms(CLOCK_SKEW_MAX_MS)) {
        return not_checked(checks, "status-list-not-yet-valid", "its status list holds only later".into());
    }
    let age = verifier.now.since_ms(list.as_of());
    // Where the issuer says that its list is, another may sign it; whose word it is must be told.
    let another = list.issuer.as_ref().filter(|signer| credential.issuer_did() != Some(*signer));
    let another =
        another.map(Did::as_str).or(list.certified.as_deref().filter(|name| *name != credential.issuer()));
    let who =
        another.map_or_else(|| "its issuer".to_owned(), |did| format!("{did}, who signed the status list,"));
    match standing {
        // A list that says so need not be new.
        Standing::Revoked => {
            let text = format!("{who} revoked it, as of {}", list.as_of());
            checks.state(CheckName::Unrevoked, Check::Fail, "revoked", text);
        }
        Standing::Suspended => {
            let text = format!("{who} suspended it, as of {}", list.as_of());
            checks.state(CheckName::Unrevoked, Check::Fail, "suspended", text);
        }
        Standing::Good => {}
    }
    if let Some(did) = another.filter(|_| checks.unrevoked == Check::Pass) {
        let text = format!("by the word of {did}, who signed the status list, and not of its issuer");
        checks.state(CheckName::Unrevoked, Check::Pass, "status-by-another", text);
    }
    let ended = list.valid_until.is_some_and(|until| verifier.now >= until);
    if age > verifier.status_age_max_ms || ended {
        let (code, text) = if ended {
            ("status-list-expired", "its status list has expired".to_owned())
        } else {
            ("status-stale", format!("its status is as of {}, older than accepted", list.as_of()))
        };
        if checks.fresh == Check::Pass {
            checks.state(CheckName::Fresh, Check::Stale, code, text.clone());
        }
        if checks.unrevoked == Check::Pass {
            checks.state(CheckName::Unrevoked, Check::Stale, code, text);
            if !ended {
                checks.date(CheckName::Unrevoked, list.as_of());
            }
        }
    }
}

fn not_checked(checks: &mut Checks, code: &'static str, text: String) {
    for name in [CheckName::Unrevoked, CheckName::Fresh] {
        checks.state(name, Check::NotChecked, code, text.clone());
    }
}

fn without_fragment(url: &str) -> &str {
    url.split_once('#').map_or(url, |(url, _)| url)
}
