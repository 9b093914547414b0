//! What singles the owner out, exports of personal data, and erasing everything.

use knackmesh_protocol::{
    forget::Forget,
    id::NodeId,
    key::{Did, PublicKey},
    summary::{Content, Identifier},
    text::counted,
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::api::{Code, Error, Exit, publication::proofs::Source, rfc3339, schemas};

crate::api::method::operations! {
    privacy, privacy::custodians,
}

impl Code {
    /// A discreet profile attaches no proofs, and presents nothing automatically.
    pub const NOT_DISCREET: Code = Code::new("not_discreet");
    /// Credentials would identify a discreet profile or link two, so they have to be chosen, or declined.
    pub const CHOOSE_CREDENTIALS: Code = Code::new("choose_credentials");
    /// A discreet profile's own hub hosts the recipient, and could tell whose profile it is, so its owner has to agree.
    pub const HOST_WOULD_KNOW: Code = Code::new("host_would_know");
    /// Others depend on this home, which runs a hub or has issued credentials.
    pub const HOME_HAS_DEPENDANTS: Code = Code::new("home_has_dependants");
    /// The home holds nothing on this candidate.
    pub const CANDIDATE_UNKNOWN: Code = Code::new("candidate_unknown");
}

/// What could tell an employer who is behind a profile. No facts do not mean that nobody can.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct Exposure {
    /// Whether the profile leaves out what a staff file holds.
    pub discreet: bool,
    /// What the draft has of it.
    pub facts: Vec<Fact>,
    /// Whether this pseudonym was ever published without that switch.
    pub published_openly: bool,
    /// Whether it was published before and is hidden now: a fresh one would not be on anybody's shortlist.
    pub returns: bool,
    /// Whether the profile has no hub, so that its summary names the owner's node.
    pub direct: bool,
    /// The parts of the draft's introduction that look like a name, contact details or an age. Some may be missed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Warning>,
}

/// A part of an introduction that may identify its writer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "IntroductionWarning")]
pub struct Warning {
    /// `contact`, `name` or `years`.
    #[schemars(with = "String")]
    pub kind: Identifier,
    /// The words.
    pub text: String,
}

impl Warning {
    #[doc(hidden)]
    pub fn of(content: &Content) -> Vec<Warning> {
        content.introduction().identifiers().into_iter().map(|(kind, text)| Warning { kind, text }).collect()
    }
}

/// Something in a summary that can single its holder out.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Fact {
    /// An issuer is at a domain that the owner hides from.
    HiddenIssuer {
        /// That domain.
        domain: String,
    },
    /// Another profile publishes a credential of the same issuer and month.
    SharedCredential {
        /// Its name.
        profile: String,
    },
    /// Another profile publishes mostly the same claims.
    SharedClaims {
        /// Its name.
        profile: String,
    },
    /// The issuers and months of credentials.
    Issuers,
    /// The titles of credentials.
    CredentialTitles,
    /// Attached proofs.
    Proofs,
    /// Own job titles, keywords, or the words of a CV.
    OwnWords,
    /// The introduction.
    Introduction,
    /// The career stage.
    CareerStage,
    /// The area.
    Area,
    /// The day from which the owner is available.
    Available,
}

impl Fact {
    /// Whether it links two profiles, as opposed to a profile and a staff file.
    pub fn links_profiles(&self) -> bool {
        matches!(self, Fact::SharedCredential { .. } | Fact::SharedClaims { .. })
    }
}

/// Why no credential is shown to an employer by default.
#[derive(Clone, Debug, Default)]
pub struct Caution {
    /// The profile is discreet.
    pub discreet: bool,
    /// The other profiles from which that employer has the owner's data.
    pub known_from: Vec<String>,
}

impl Caution {
    /// Whether there is any reason.
    pub fn applies(&self) -> bool {
        self.discreet || !self.known_from.is_empty()
    }
}

/// Somebody who may still hold the owner's data.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "DataRecipient")]
pub struct Recipient {
    /// The profile that gave it.
    pub profile: String,
    /// Their DID, or what the owner called them.
    pub to: String,
    /// The name that they stated, if any.
    pub name: Option<String>,
    /// Where they said that they are reached.
    pub contact: String,
    /// Whether Knack can send them an erasure request.
    pub reachable: bool,
    /// Whether they were shown a credential, and so know the owner's DID.
    pub knows_did: bool,
    /// Whether the consent has been ended.
    pub asked: bool,
    /// Their entries in the record of consent.
    pub entries: Vec<u64>,
}

impl Recipient {
    /// Their stated name, or else their DID.
    pub fn label(&self) -> &str {
        self.name.as_deref().unwrap_or(&self.to)
    }
}

/// How to erase.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct Erase {
    /// Delete the keys although something is unconfirmed, or others depend on the home.
    pub force: bool,
    /// How long confirmations are waited for.
    pub wait_ms: u64,
}

impl Default for Erase {
    fn default() -> Self {
        Erase { force: false, wait_ms: 10_000 }
    }
}

/// What erasing everything would affect.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
pub struct ErasePlan {
    /// The names of the profiles.
    pub profiles: Vec<String>,
    /// The credentials that become unusable; one that two profiles have counts once.
    pub credentials: usize,
    /// Who may still hold data, each under the first profile that gave them any.
    pub recipients: Vec<Recipient>,
    /// The issuers whose registers keep the owner's name. Those that are reachable end her check links, and are asked to
    /// delete the entry.
    pub issuers: Vec<Recipient>,
    /// The hubs that have not named all the issuers that they host, so that `issuers` may lack some. Each asks those itself.
    pub incomplete_hubs: Vec<String>,
    /// Whether the home runs a hub, whose members would lose their mailboxes.
    pub runs_hub: bool,
    /// How many credentials it has issued, which nobody could revoke afterwards.
    pub issued: u64,
}

impl ErasePlan {
    /// The error with which erasing is refused unless it is forced.
    #[doc(hidden)]
    pub fn refuse_dependants(&self) -> Result<(), Error> {
        let message = match (self.runs_hub, self.issued) {
            (true, _) => {
                "this home runs a hub, whose members would lose their mailboxes and links".to_owned()
            }
            (false, 0) => return Ok(()),
            (false, count) => {
                format!(
                    "this home has issued {}, which nobody could revoke afterwards",
                    counted(count, "credential")
                )
            }
        };
        Err(Error::new(Exit::Refused, message, "to erase it anyway, add --force")
            .with_code(Code::HOME_HAS_DEPENDANTS))
    }
}

/// What became of an erasure.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
pub struct EraseReport {
    /// Whether keys and files are deleted. If not, the withdrawals and erasure requests stay queued: repeat it later.
    pub erased: bool,
    /// What nobody has confirmed.
    pub unconfirmed: Vec<Unconfirmed>,
    /// Recipients whom the owner has to ask, since Knack cannot reach them.
    pub contact_yourself: Vec<Recipient>,
    /// The issuers whose registers keep the owner's name until they delete it. She has to ask those that are not reachable.
    pub issuers: Vec<Recipient>,
    /// The hubs that have not named all the issuers that they host, so that `issuers` may lack some. Each asks those itself,
    /// unless it is unconfirmed with [`Step::Issuers`].
    pub incomplete_hubs: Vec<String>,
    /// The date of the backup that the home was restored from: it does not know later recipients.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub unrecorded_since: Option<Timestamp>,
    /// Files that were not deleted: others in the folder, and those that a symbolic link led to.
    pub left: Vec<String>,
}

/// A step of an erasure that nobody has confirmed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Unconfirmed {
    /// The profile.
    pub profile: String,
    /// The step.
    pub step: Step,
    /// Who or what it is about.
    pub name: String,
    /// How a recipient is reached; otherwise empty.
    pub contact: String,
}

/// The steps of an erasure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "EraseStep")]
#[serde(rename_all = "snake_case")]
pub enum Step {
    /// No node has confirmed the withdrawal, or one refused it.
    Network,
    /// The named hub has not confirmed the withdrawal.
    Withdrawal,
    /// The named recipient has not confirmed the deletion.
    Deletion,
    /// The named link of a portfolio still works.
    Link,
    /// The named posting may still be shown.
    Posting,
    /// A hub may still deliver the named application.
    Application,
    /// The named hub has not closed the mailbox.
    Mailbox,
    /// The profile could not be worked on; the name is the error.
    Failed,
    /// The named hub has neither named all its issuers nor confirmed that it asks them.
    Issuers,
}

/// Somebody who has data of the owner that no entry in the record of consent covers.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Custodian {
    pub recipient: Recipient,
    pub custody: Custody,
    /// `None` for the issuer of a credential that came as a file.
    pub source: Option<Source>,
    pub request: Forget,
}

/// What a custodian has. Of two that apply, the later one counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Custody {
    /// The summary that an employer wrote to.
    Summary,
    /// Her reason for declining.
    Reason,
    Enrolment,
    /// An entry in an issuer's register.
    Register,
}

impl Custody {
    /// Whether the custodian knows her by her DID, and not by her pseudonym.
    pub fn is_by_did(self) -> bool {
        self >= Custody::Enrolment
    }
}

/// A member whom the operator has erased, as a workspace of her hub may know her.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ErasedMember {
    pub view: PublicKey,
    /// Her confirmed e-mail addresses, in lower case.
    pub addresses: Vec<String>,
    /// The number under which the hub brought her requests to that workspace.
    pub party: u64,
    /// The node that her mailbox names.
    pub node: Option<NodeId>,
    /// Her holder tag, if she has erased her account herself. She has then asked all whom it knew, and only certificates to
    /// her addresses are left.
    pub own_request: Option<knackmesh_protocol::id::Id>,
}

/// What a workspace tells its hub if its register has a member's address.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RegisterMatch {
    pub issuer: Did,
    pub is_collected: bool,
}

/// What a searcher's home holds on one candidate, besides what the numbers lead to.
#[derive(Default, Serialize, Deserialize)]
pub struct CandidateRecord {
    pub views: Vec<PublicKey>,
    pub dids: Vec<String>,
    pub inquiries: Vec<u64>,
    pub shortlist: Vec<u64>,
    pub summaries: Vec<Content>,
    pub matches: Vec<Value>,
    pub results: Vec<Value>,
    #[serde(default)]
    pub exports: Vec<Value>,
}
