//! What a holder has its node take in, and what it is told.

pub mod checklist;
pub mod import;
pub mod paper;
pub mod particulars;
pub(crate) mod presentation;
pub(crate) mod profile;
pub mod report;
pub mod versions;
pub mod words;

use knackmesh_protocol::{
    extraction::{self, Merged},
    skill::{Rating, SkillId},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, CredentialRow, ProfileOrder, ProfileReport};

crate::api::method::operations! {
    wallet::copies, wallet::export, wallet::import, wallet::node, wallet::openid, wallet::paper,
    wallet::presentation, wallet::signing, wallet::status, wallet::versions,
}

impl Code {
    /// A file holds nothing in a supported format.
    pub const UNREADABLE_FILE: Code = Code::new("unreadable_file");
    /// A file of inclusion proofs cannot be parsed.
    pub const DAMAGED_PROOF: Code = Code::new("damaged_proof");
    /// A badge is bound to an e-mail address, and none was given.
    pub const EMAIL_NEEDED: Code = Code::new("email_needed");
    /// A badge is bound to another e-mail address than the one given.
    pub const EMAIL_MISMATCH: Code = Code::new("email_mismatch");
    /// A credential cannot be verified without asking its issuer.
    pub const FETCH_NEEDED: Code = Code::new("fetch_needed");
    /// A credential's signature does not verify.
    pub const NOT_AUTHENTIC: Code = Code::new("not_authentic");
    /// A credential is about no person: a status list, a trust list or a domain linkage.
    pub const NOT_PERSONAL: Code = Code::new("not_personal");
    /// A text is no credential, and names no skill.
    pub const NO_SKILL_FOUND: Code = Code::new("no_skill_found");
    /// A profile would hold more claims than can be published.
    pub const PROFILE_FULL: Code = Code::new("profile_full");
    /// No stored credential has this id, or several begin with it.
    pub const CREDENTIAL_NOT_IN_WALLET: Code = Code::new("credential_not_in_wallet");
}

/// A credential or a badge to take in.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ImportOrder {
    /// The file's name, for messages.
    pub name: String,
    /// Its text.
    pub text: String,
    /// An e-mail address of the holder, to be compared with the recipient of what is bound to no DID. It is not kept.
    #[serde(default)]
    pub email: Option<String>,
}

/// A credential or a badge that was taken in.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ImportedRow {
    /// It, as it is kept.
    pub credential: CredentialRow,
    /// Skills that its texts name, where it states none: for the holder to confirm.
    pub suggestions: Vec<SuggestionRow>,
}

/// A skill that may be meant.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Suggestion")]
pub struct SuggestionRow {
    /// The skill's URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// Its label.
    pub label: String,
    /// The words that name it.
    pub words: String,
    /// Where they stand: `name`, `description`, `criteria`, `tags`.
    pub place: String,
}

impl ProfileReport {
    /// The order that adds imported claims to this profile, and the outcome of each.
    #[doc(hidden)]
    pub fn import(&self, proposed: &[(SkillId, Rating)]) -> (ProfileOrder, Vec<Merged>) {
        let held = self.claims.iter().map(|row| (row.skill.clone(), row.rating()));
        let outcomes = extraction::merge(held.collect(), proposed);
        let claim = proposed.iter().zip(&outcomes).filter_map(|((skill, _), outcome)| match outcome {
            Merged::Claimed(rating) => Some((skill.to_string(), *rating)),
            _ => None,
        });
        (ProfileOrder { claim: claim.collect(), ..ProfileOrder::default() }, outcomes)
    }
}
