//! Shares: certificates and portfolios behind links that any browser can check.

use knackmesh_protocol::{
    hub::HubAddress,
    id::{Id, NodeId},
    share::{ShareKey, Upload},
    skill::Level,
    time::{Day, Timestamp},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{Code, carried::Cbor, rfc3339, schemas},
    clock::LocalTime,
    language::{Language, Translate},
    store::shares::Replaced,
};

crate::api::method::operations! {
    share, share::portfolio,
}

impl Code {
    /// The link is unknown, was ended or has expired.
    pub const SHARE_NOT_FOUND: Code = Code::new("share_not_found");
    /// The link was ended, and its site says that the certificate is revoked or suspended.
    pub const SHARE_REVOKED: Code = Code::new("share_revoked");
    /// A hub's operator has switched the certificate's link off, so it gets no new link or code.
    pub const SHARE_BARRED: Code = Code::new("share_barred");
    /// A file is a certificate's printed copy, or that of its check page, which its recipient cannot prove to be theirs.
    pub const SHARE_COPY: Code = Code::new("share_copy");
    /// A portfolio has no name, a text that is too long, or a credential that cannot be presented.
    pub const PORTFOLIO_INVALID: Code = Code::new("portfolio_invalid");
}

/// The `domain` of a portfolio's presentation. No verifier has it, so a portfolio answers no request.
pub(crate) const PORTFOLIO_DOMAIN: &str = "urn:knackmesh:portfolio";
/// The type of the credential with a portfolio's narrative.
pub(crate) const NARRATIVE_TYPE: &str = "https://schema.org/ProfilePage";
/// Its property with the qualifications that no issuer confirms.
pub(crate) const OWN_CLAIMS: &str = "https://schema.org/hasCredential";
/// The `achievementType` of an employment reference.
pub(crate) const REFERENCE_TYPE: &str = "ext:EmploymentReference";

/// Whether a document's text is that of a certificate that Knack printed. A CV may have such a link too, but not its heading.
pub fn is_printed_certificate(text: &str) -> bool {
    let is_link = |word: &str| {
        word.rsplit_once("/c/")
            .is_some_and(|(_, key)| key.get(..24).is_some_and(|key| key.parse::<ShareKey>().is_ok()))
    };
    let has_heading = |language: &Language| text.contains(&language.say("certificate-check"));
    text.split_whitespace().any(is_link) && Language::ALL.iter().any(has_heading)
}

/// How a link stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum LinkState {
    /// It works once the hub is reached.
    Pending,
    /// It works.
    Active,
    /// It works until the hub is reached.
    Ending,
    /// It no longer works.
    Ended,
}

/// The link of a check page. Whoever has it can see the page, and nothing else.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CheckLink {
    /// The page.
    pub url: String,
    /// The last part of the URL, which a certificate has as its number.
    pub number: String,
    /// How it stands.
    pub state: LinkState,
    /// Whether a hub's operator has switched it off. Its certificate then gets no other link.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_barred: bool,
}

impl CheckLink {
    /// Whether it may be handed out.
    pub fn is_open(&self) -> bool {
        matches!(self.state, LinkState::Pending | LinkState::Active)
    }
}

/// The recorded work behind one skill of a certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct WorkEvidence {
    /// The skill's name.
    pub skill: String,
    /// What was counted.
    pub description: String,
    /// Quotations from the work, one line each. Everybody who is shown the certificate can read them.
    #[serde(default)]
    pub passages: Vec<String>,
}

impl WorkEvidence {
    /// The evidence for a skill.
    pub fn new(skill: impl Into<String>, description: impl Into<String>, passages: Vec<String>) -> Self {
        WorkEvidence { skill: skill.into(), description: description.into(), passages }
    }

    /// Adds evidence to an unsigned credential, with the type by which verifiers give it the tier `evidence`.
    #[doc(hidden)]
    pub fn add_all(all: &[Self], document: &mut serde_json::Map<String, serde_json::Value>) {
        if let Some(serde_json::Value::Array(types)) = document.get_mut("type") {
            types.push(knackmesh_protocol::credential::EVIDENCE_TYPE.into());
        }
        let entry = |one: &Self| {
            let mut entry = serde_json::json!({ "type": ["Evidence"], "name": one.skill, "description": one.description });
            if !one.passages.is_empty() {
                entry["narrative"] = one.passages.join("\n").into();
            }
            entry
        };
        document.insert("evidence".into(), all.iter().map(entry).collect());
    }
}

/// The period of an employment reference.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Employment {
    /// The first day.
    #[serde(with = "rfc3339::day")]
    #[schemars(with = "schemas::DateTime")]
    pub from: Day,
    /// The last day; null while the person is employed.
    #[serde(default, with = "rfc3339::optional_day")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub until: Option<Day>,
}

impl Employment {
    /// A period.
    pub fn new(from: Day, until: Option<Day>) -> Self {
        Employment { from, until }
    }
}

/// What goes into a portfolio.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct PortfolioDraft {
    /// The holder's name.
    pub name: String,
    /// The holder's own words, in plain text.
    pub narrative: String,
    /// Credentials by id, or the beginning of it, in the order in which they are shown.
    pub credentials: Vec<String>,
    /// Qualifications that no issuer confirms, such as certificates on paper.
    pub claims: Vec<String>,
    /// How long its link works. Default: 90 days.
    pub valid_for_ms: Option<u64>,
    /// Whether it gets no link, even if the home has a hub.
    pub is_file_only: bool,
}

/// A portfolio that this home has signed.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Portfolio {
    /// Its id in this home.
    pub id: String,
    /// The titles of its credentials.
    pub credentials: Vec<String>,
    /// When it was signed.
    #[serde(with = "rfc3339")]
    pub created: Timestamp,
    /// When its link ends.
    #[serde(with = "rfc3339")]
    pub until: Timestamp,
    /// Its link; null if it is only a file.
    pub link: Option<CheckLink>,
    /// Whether a reader could recognise the home's published profile by its skills and issuers.
    pub matches_profile: bool,
}

/// What a check of one credential comes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Validity {
    /// Authentic, current, and not known to be revoked.
    Valid,
    /// Its issuer has revoked it.
    Revoked,
    /// Its issuer has suspended it.
    Suspended,
    /// It is outside its period of validity.
    Expired,
    /// Authentic, but there is no current status list.
    StatusUnknown,
    /// Authentic, but not about the portfolio's holder, or by a distrusted issuer.
    NotAccepted,
    /// Its signature is wrong or could not be checked. Nothing of its content is reported.
    NotAuthentic,
}

/// A credential as a check page shows it. All of it is signed by the issuer, except `validity` and `domain`.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SharedCredential {
    /// Its id, as in its checks.
    pub id: String,
    /// The result.
    pub validity: Validity,
    /// Its title.
    pub title: String,
    /// The person's name, if the issuer states one.
    pub recipient: Option<String>,
    /// Its number.
    pub number: Option<String>,
    /// The issuer's identifier.
    pub issuer: String,
    /// What the issuer calls itself.
    pub issuer_name: Option<String>,
    /// A domain that is proven to be the issuer's.
    pub domain: Option<String>,
    /// When it was awarded.
    #[schemars(with = "Option<schemas::DateTime>")]
    pub awarded: Option<LocalTime>,
    /// When it expires.
    #[schemars(with = "Option<schemas::DateTime>")]
    pub valid_until: Option<LocalTime>,
    /// When the issuer signed its status list; null without one.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub status_as_of: Option<Timestamp>,
    /// The period, if it is an employment reference.
    pub employment: Option<Employment>,
    /// The names of its skills, with their levels.
    #[schemars(with = "Vec<(String, Option<u8>)>")]
    pub skills: Vec<(String, Option<Level>)>,
    /// The hours of training that a certificate states.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hours: Option<f64>,
    /// The recorded work that it rests on, if it is work evidence.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<WorkEvidence>,
    /// How it is secured.
    pub format: String,
    /// The statutory licences that it states, and for which its issuer is not recognised.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<String>")]
    pub unrecognised_licences: Vec<knackmesh_protocol::skill::SkillId>,
    /// The statutory licences that its title only mentions, and for which its issuer is not recognised.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentioned_licences: Vec<String>,
    /// Its issuer, if a hub's directory or the trust list says something of that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub party: Option<crate::api::party::Party>,
}

/// What the holder of a portfolio says. Nobody confirms it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "PortfolioWords")]
pub struct OwnWords {
    /// The holder's name.
    pub name: String,
    /// The narrative, a line each.
    pub narrative: Vec<String>,
    /// Qualifications that the holder states, or has issued to themselves.
    pub claims: Vec<String>,
}

/// A certificate or a portfolio, verified. It is empty if the document is neither, or a portfolio's own signature is wrong.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct ShareReport {
    /// Valid credentials; in a portfolio, those by another issuer about its holder.
    pub confirmed: Vec<SharedCredential>,
    /// The other credentials.
    pub unconfirmed: Vec<SharedCredential>,
    /// The holder's own words; null for a certificate.
    pub own_words: Option<OwnWords>,
}

/// Where this home's new links and status lists are served.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ShareSite {
    pub origin: String,
    pub status_url: String,
    /// `None` for the home's own site.
    pub hub: Option<NodeId>,
}

/// A hub with which this home has a folder.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FolderHub {
    pub hub: HubAddress,
    /// The origin that the links and status lists name.
    pub origin: String,
    /// Whether the hub knows the home by its pseudonym, or else by its node.
    pub is_member: bool,
}

/// The links that were moved from hubs which the home has left.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct MovedShares {
    /// The origins of those hubs.
    pub from: Vec<String>,
    /// The origin that serves the links now.
    pub origin: String,
    /// The URL below which it serves the status lists.
    pub status_url: String,
    /// How many links are open.
    pub links: usize,
}

/// What a hub lacks.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct DueUploads {
    pub uploads: Vec<Cbor<Upload>>,
    /// The shares among them, and whether each is ended.
    pub shares: Vec<(Id, bool)>,
    /// The name and the digest of each status list among them.
    pub lists: Vec<(String, Id)>,
    /// The names and URLs of lists that a restored home must read first.
    pub outdated: Vec<(String, String)>,
    /// The replacements among them.
    #[serde(default)]
    pub replaced: Vec<Replaced>,
}
