//! What the directories say of an issuer whose word does not count, or counts only by the reader's own entry.

use knackmesh_protocol::{key::Did, skill::SkillId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{PartyStanding, Vouching};
use crate::language::{Language, Translate};

/// Why the hubs' directories do not make an issuer's word count.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", tag = "reason")]
pub enum IssuerCaveat {
    /// A hub has barred it.
    Barred {
        /// That hub's name.
        by: Option<String>,
    },
    /// Its organisation has a new key.
    Replaced,
    /// A partner names it for this licence, and the reader's hub does not accept that partner's licences.
    LicencesNotAccepted {
        /// That partner's name.
        by: Option<String>,
    },
    /// Only a hub outside the federation has confirmed it.
    Outside {
        /// That hub's domain.
        domain: String,
    },
}

impl IssuerCaveat {
    /// Whether a hub warns of the issuer.
    #[doc(hidden)]
    pub fn is_warning(&self) -> bool {
        matches!(self, IssuerCaveat::Barred { .. } | IssuerCaveat::Replaced)
    }

    #[doc(hidden)]
    pub fn text(&self, language: Language) -> String {
        let (message, by) = match self.clone() {
            IssuerCaveat::Barred { by } => ("caveat-barred", by),
            IssuerCaveat::Replaced => return language.say("caveat-replaced"),
            IssuerCaveat::LicencesNotAccepted { by } => ("caveat-licences", by),
            IssuerCaveat::Outside { domain } => ("caveat-outside", Some(domain)),
        };
        language.with(message, [("by", by.unwrap_or_else(|| language.say("party-hub")).into())])
    }
}

/// An entry of the reader's own that recognises a DID of which a hub warns.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Override {
    pub issuer: Did,
    pub caveat: IssuerCaveat,
}

impl Override {
    pub fn text(&self, language: Language) -> String {
        language.with("caveat-overridden", [("caveat", self.caveat.text(language).into())])
    }
}

impl Vouching {
    /// The bar on a DID, whatever the reader's own entry says.
    pub fn warning(&self, did: &Did) -> Option<IssuerCaveat> {
        let (party, _) = self.merged.known.get(did.as_str())?;
        (party.standing == PartyStanding::Barred).then(|| match party.is_replaced {
            true => IssuerCaveat::Replaced,
            false => IssuerCaveat::Barred { by: party.by.clone() },
        })
    }

    /// Why an issuer is not recognised for a skill, if the directories explain it.
    pub fn caveat(&self, issuer: &Did, skill: &SkillId) -> Option<IssuerCaveat> {
        if self.overridden.contains(issuer.as_str()) {
            return None;
        }
        let withheld = self.merged.withheld.get(issuer).filter(|(_, entry)| entry.covers(skill));
        let outside = self.merged.outside.get(issuer.as_str()).filter(|_| !self.names(issuer.as_str()));
        self.warning(issuer)
            .or_else(|| withheld.map(|(by, _)| IssuerCaveat::LicencesNotAccepted { by: by.clone() }))
            .or_else(|| outside.map(|(domain, _)| IssuerCaveat::Outside { domain: domain.clone() }))
    }
}
