//! What a holder has its node take in, and what it is told.

pub mod checklist;
pub mod import;
pub mod paper;
pub(crate) mod presentation;
pub(crate) mod profile;
pub mod report;
pub mod versions;
pub mod words;

use knackmesh_protocol::{
    extraction::{self, Merged},
    growth::Holding,
    key::Did,
    skill::{Level, SkillId},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{
    Code, CredentialRow, DisclosedCredential, DisclosedRow, PresentOrder, ShowOrder, ShownRow,
    method::methods,
};
use crate::api::{ProfileOrder, ProfileReport};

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
    pub fn import(&self, proposed: &[(SkillId, Option<Level>)]) -> (ProfileOrder, Vec<Merged>) {
        let held = self.claims.iter().filter_map(|row| Some((row.skill.clone(), row.level?)));
        let outcomes = extraction::merge(held.collect(), proposed);
        let claim = proposed.iter().zip(&outcomes).filter_map(|((skill, _), outcome)| match outcome {
            Merged::Claimed(level) => Some((skill.to_string(), *level)),
            _ => None,
        });
        (ProfileOrder { claim: claim.collect(), ..ProfileOrder::default() }, outcomes)
    }
}

methods! {
    ImportCredential "wallet.import" (ImportOrder) -> ImportedRow => |home, p| Box::pin(home.import(&p.0)).await;
    /// Those whose ids begin with `names`; without names, a page of all.
    ListCredentials "wallet.list" { names: Vec<String>, skip: usize, most: Option<usize> } -> Vec<CredentialRow>
        => |home, p| Box::pin(home.credentials(&p.names, p.skip, p.most)).await;
    ListCredentialTexts "wallet.texts" { skip: usize, most: Option<usize> } -> Vec<String>
        => |home, p| home.texts(p.skip, p.most);
    ForgetCredentials "wallet.forget" { names: Vec<String> } -> Vec<DisclosedCredential> => |home, p| home.forget(&p.names);
    /// Also returns what is known not to hold and was left out, each with the reason.
    ShowCredentials "wallet.show" (ShowOrder) -> (Vec<ShownRow>, Vec<String>) => |home, p| Box::pin(home.show(&p.0)).await;
    SignPresentation "wallet.sign_presentation" (PresentOrder) -> String => |home, p| home.present(p.0);
    ListDisclosures "wallet.disclosures" { newest: usize } -> Vec<DisclosedRow> => |home, p| home.disclosures(p.newest);
    CreateSingleUseKeys "wallet.single_use_keys" { count: u32 } -> Vec<Did> => |home, p| home.single_use_keys(p.count);
    ChangeProfile "profile.change" (ProfileOrder) -> ProfileReport => |home, p| home.profile(&p.0);
    /// Every claim, published or not, and the credentials that back none, each with the reason.
    ListHoldings "profile.holdings" {} -> (Vec<Holding>, Vec<String>) => |home, _| Box::pin(home.holdings()).await;
}
