//! The request by which a holder gets the current versions of her credentials, and the name that their issuer has for her.
//!
//! It travels only in a sealed message, whose signature shows that the sender is their subject.
//!
//! Specification: `spec/reissue.md`.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::{
    credential::Credential,
    id::Id,
    key::{Did, PublicKey},
};

/// The title of every name credential. It lacks the person's name, because readers take titles for qualifications.
pub const NAME_TITLE: &str = "Checked name";

/// A credential as its holder has it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Held {
    /// Its `id`, which all of its versions share.
    pub id: String,
    /// [`Credential::id`] of her version.
    pub version: Id,
    /// The name in her name credential.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The key for the copies of a newer version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<PublicKey>,
    /// The root key of another account of hers, which is to collect it again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub successor: Option<PublicKey>,
}

impl Held {
    /// `None` for a credential without an `id`.
    pub fn of(credential: &Credential, name: Option<String>, key: Option<PublicKey>) -> Option<Held> {
        Some(Held {
            id: stated_id(credential)?.to_owned(),
            version: credential.id(),
            name,
            key,
            successor: None,
        })
    }
}

/// Asks an issuer what has changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Reissue {
    /// At most [`REISSUE_CREDENTIALS_MAX`](crate::limits::REISSUE_CREDENTIALS_MAX) are read.
    pub held: Vec<Held>,
    /// Differs from that of the last request, whose answer a hub would return again.
    pub nonce: Id,
}

impl Reissue {
    /// The request about `held`.
    pub fn new(held: Vec<Held>, nonce: Id) -> Reissue {
        Reissue { held, nonce }
    }
}

/// The issuer's answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reissued {
    /// One for each held credential, in their order.
    Updates(Vec<Update>),
    /// The sender collected none of them from this node.
    Unknown,
    /// The issuer cannot sign now.
    Unavailable,
}

/// What the holder of one credential lacks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Update {
    /// The current version.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub credential: Option<String>,
    /// The copies of that version.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub copies: Vec<String>,
    /// The name credential.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Whether the successor that she named can collect it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_released: bool,
}

/// Whether two credentials state the same `id`, issuer and subject. No signature is verified.
pub fn are_versions(one: &Credential, other: &Credential) -> bool {
    stated_id(one).is_some()
        && (stated_id(one), one.issuer(), one.subject())
            == (stated_id(other), other.issuer(), other.subject())
}

/// Whether `new` states the `id` and subject of `old`, and `successor` as its issuer. No signature is verified.
pub fn succeeds(new: &Credential, old: &Credential, successor: &Did) -> bool {
    stated_id(old).is_some()
        && (stated_id(new), new.issuer_did(), new.subject())
            == (stated_id(old), Some(successor), old.subject())
}

/// The unsigned name credential that goes with `original`.
pub fn name_document(original: &Credential, name: &str) -> Option<Map<String, Value>> {
    let mut document = json!({
        "@context": ["https://www.w3.org/ns/credentials/v2"],
        "id": format!("{}#name", stated_id(original)?),
        "type": ["VerifiableCredential"],
        "name": NAME_TITLE,
        "issuer": original.issuer(),
        "credentialSubject": {"id": original.subject()?, "name": name},
    });
    if let Some(status) = original.statements().get("credentialStatus") {
        document["credentialStatus"] = status.clone();
    }
    document.as_object().cloned()
}

/// The name that a name credential states; `None` for any other credential.
pub fn stated_name(credential: &Credential) -> Option<&str> {
    let statements = credential.statements();
    let is_one = stated_id(credential)?.ends_with("#name") && statements.get("name")? == NAME_TITLE;
    statements.get("credentialSubject")?["name"].as_str().filter(|_| is_one)
}

/// The same, if it goes with `original` and states nothing else. No signature is verified.
pub fn name_for<'c>(credential: &'c Credential, original: &Credential) -> Option<&'c str> {
    let (name, mut stated) = (stated_name(credential)?, credential.statements().clone());
    stated.shift_remove("proof");
    (stated == name_document(original, name)?).then_some(name)
}

fn stated_id(credential: &Credential) -> Option<&str> {
    credential.statements().get("id")?.as_str()
}
