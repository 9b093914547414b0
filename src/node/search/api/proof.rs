//! What proves a candidate's claim, as lists show it.

use knackmesh_protocol::{
    credential::TrustEntry, key::Did, skill::SkillId, text::shown, time::Timestamp, vocabulary::licence,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{
    party::{Party, caveats::IssuerCaveat},
    rfc3339, schemas,
};

/// A credential behind a claim that this home has seen: a published proof, or a presentation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ClaimProof {
    /// The claim's skill.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// What it is worth.
    pub state: Verification,
    /// Who signed it.
    #[schemars(with = "String")]
    pub issuer: Did,
    /// Why the issuer's word does not count, if the hubs' directories explain it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub caveat: Option<IssuerCaveat>,
    /// The issuer's name on the trust list.
    pub issuer_name: Option<String>,
    /// The organisation that awarded it for a project, if the award is valid and a hub has confirmed that organisation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sponsor: Option<Box<Party>>,
    /// Who issued the badge, if `issuer` only checked it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub awarded_by: Option<String>,
    /// The statutory licences that its title only mentions, and for which its issuer is not recognised.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentioned_licences: Vec<String>,
    /// The date of its status list, if it is verified by one that is over a day old.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub unrevoked_as_of: Option<Timestamp>,
    /// Whether it rests on recorded work, and on no examination.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_evidence: bool,
}

/// The names of the statutory licences in a title, without those that are `stated` or that the issuer is recognised for.
pub(crate) fn mentioned_licences(
    title: &str,
    stated: &[SkillId],
    issuer: Option<&TrustEntry>,
) -> Vec<String> {
    // Finding a licence loads the taxonomy, which an issuer of everything does not need.
    if issuer.is_some_and(|entry| entry.skills.is_empty() && !entry.distrusted) {
        return Vec::new();
    }
    // A claim's id has lost the capitals by which `RN` is recognised.
    let found = [title, title.to_uppercase().as_str()].map(licence::find_in).concat();
    let ids = std::collections::BTreeSet::from_iter(
        found.iter().filter_map(|(one, _)| licence::statutory(&one.id)),
    );
    ids.into_iter()
        .filter(|id| !stated.contains(id) && issuer.is_none_or(|entry| !entry.covers(id)))
        .map(|id| licence::label(id).to_owned())
        .collect()
}

/// What a credential is worth to this home.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "ProofState")]
pub enum Verification {
    /// It is valid, and its issuer is recognised.
    Verified,
    /// Its issuer is recognised, and its status list is missing or out of date.
    StatusUnknown,
    /// Its issuer is not recognised. Anybody can make an issuer.
    UnknownIssuer,
    /// It is revoked, suspended, expired or forged.
    Invalid,
}

impl ClaimProof {
    /// A licence ends with its certificate. A skill remains the holder's own word.
    pub(crate) fn voids_claim(&self) -> bool {
        self.state == Verification::Invalid && knackmesh_protocol::vocabulary::licence::is_exact(&self.skill)
    }

    /// Whether a recognised issuer has seen a licence, and has not checked its holder.
    #[doc(hidden)]
    pub fn is_only_seen(&self) -> bool {
        self.state == Verification::Verified
            && crate::api::hub::confirmations::unchecked::is_claim(&self.skill)
    }

    /// The issuer's name, or else the end of its DID.
    pub fn issuer_label(&self) -> String {
        let did = self.issuer.as_str();
        let unnamed = || match did.strip_prefix("did:web:") {
            Some(domain) => shown(domain),
            None => format!("…{}", did.get(did.len().saturating_sub(8)..).unwrap_or(did)),
        };
        self.issuer_name.as_deref().map_or_else(unnamed, shown)
    }
}
