//! Credentials: signed statements about a holder (W3C Verifiable Credentials Data Model 2.0), and what a
//! verifier can say of them without asking anybody.
//!
//! A text becomes a [`Credential`] when it is structurally one; that says nothing about its truth.
//! [`Credential::verify`] makes the six [`Checks`]; [`Credential::verified`] yields the only value that may
//! back a published claim. A [`presentation`] binds credentials to a holder, a challenge and a domain.
//!
//! Invariants: a credential is kept as the text it came in; nothing is fetched; a check that was not made never passes.
//!
//! Specification: `spec/credential.md`.

pub mod alignment;
pub mod answering;
pub mod baked;
pub mod bitstring;
pub mod checks;
pub mod clr;
pub mod copy;
pub mod cv;
pub mod data_integrity;
pub mod days;
mod enveloped;
pub mod followed;
pub mod identity;
pub mod import;
pub mod issuing;
pub mod logged;
pub mod meaning;
mod name;
pub mod open_badge;
pub mod open_badge_2;
pub mod presentation;
pub mod reissue;
pub mod securing;
pub mod signer;
pub mod status;
pub mod suggestion;
pub mod token_status;
pub mod trust;
pub mod trust_document;
pub mod vcdm;
pub mod verifier;
pub mod xml;

mod aside;
mod blockcerts;
mod certified;
mod european;
#[doc(hidden)]
pub mod inflate;
mod jwt;
mod related_resource;
mod sd_jwt;
mod skills;
mod statements;
mod url;
mod verify;

#[cfg(test)]
mod properties;
#[cfg(test)]
mod vectors;

use serde_json::{Map, Value};

#[doc(hidden)]
pub use self::vcdm::CONTEXT_V2;
pub use self::{
    certified::CERTIFIED_ISSUER_PREFIX,
    checks::{Check, CheckName, Checks, Reason, Shown, Verdict},
    issuing::{Format, IssuanceError},
    sd_jwt::{ALIGNMENT_BY_URL, VCT},
    securing::{Securing, SignatureError},
    signer::Signer,
    skills::Achieved,
    trust::{Recognition, TrustEntry, TrustList, TrustListFull},
    verifier::{Known, Need, Verifier},
    verify::{EVIDENCE_TYPE, VerifiedCredential},
};
use self::{
    certified::Certified,
    statements::Content,
    vcdm::{Version, has_type},
};
use crate::{
    evidence,
    id::Id,
    jose::{JoseError, jades::Seal, sd_jwt::SdJwtError},
    json::{self, JsonError, items},
    key::Did,
    limits::{ALIGNMENTS_MAX, CREDENTIAL_BYTES_MAX},
    skill::{Level, SkillId},
    text::shown,
    time::Timestamp,
    vocabulary::Vocabulary,
};

/// A credential that is structurally sound. Whether it is true, [`Credential::verify`] says.
#[derive(Clone, Debug)]
pub struct Credential {
    text: String,
    content: Content,
    securing: Securing,
    /// The certificates that name its issuer, if it is signed under them.
    certified: Option<Box<Certified>>,
    id: Id,
    kind: Kind,
    version: Version,
    issuer: String,
    issuer_did: Option<Did>,
    subject: Option<Did>,
    valid_from: Option<Timestamp>,
    valid_until: Option<Timestamp>,
}

/// What kind of statement a credential makes, by its `type`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// `AchievementCredential` or `OpenBadgeCredential`: the subject achieved something.
    Achievement,
    /// `EndorsementCredential`: someone vouches for the subject.
    Endorsement,
    /// Any other.
    Other,
}

/// Why a text is no credential.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CredentialError {
    /// Not JSON, or JSON that verifiers could read differently.
    #[error("not a credential: {0}")]
    Json(#[from] JsonError),
    /// JSON, but not an object.
    #[error("not a credential: a JSON object is expected")]
    NotAnObject,
    /// `@context` is not a list that begins with the data model's.
    #[error("`@context` must be a list of URLs and objects that begins with {CONTEXT_V2}")]
    Context,
    /// `type` does not name a verifiable credential.
    #[error("`type` must name VerifiableCredential")]
    Type,
    /// `id` is not a URL.
    #[error("`id` must be a URL")]
    IdNotAUrl,
    /// The issuer is not named by a URL.
    #[error("`issuer` must be a URL, such as a DID, or an object whose `id` is one")]
    Issuer,
    /// No subject, or one of which nothing is said.
    #[error(
        "`credentialSubject` must be one or more objects that say something, whose `id`, if any, is a URL"
    )]
    Subject,
    /// A date that is not RFC 3339 with an offset.
    #[error("`{0}` must be a date and time with an offset, such as 2026-11-23T17:00:00Z")]
    Date(&'static str),
    /// It would end before it begins.
    #[error("it would end before it begins")]
    ValidityReversed,
    /// A status that states no type.
    #[error("`credentialStatus` must be one or more objects with a `type`")]
    Status,
    /// An entry of a status list that nobody could check.
    #[error(
        "an entry of `credentialStatus` must state its `statusPurpose`, the URL of its `statusListCredential`, and as its \
         `statusListIndex` a place from 0 on"
    )]
    StatusEntry,
    /// Another property is not as the data model has it.
    #[error("`{0}` is not as the data model prescribes")]
    Property(&'static str),
    /// Not a token.
    #[error("not a credential: {0}")]
    Jose(#[from] JoseError),
    /// An enveloping object without a token that is read.
    #[error(
        "an EnvelopedVerifiableCredential must carry a token (vc+jwt, dc+sd-jwt) in its `id`, a data: URL"
    )]
    Envelope,
    /// Not a token with disclosures.
    #[error("not a credential: {0}")]
    SdJwt(#[from] SdJwtError),
    /// A registered claim of a token and the credential in it say different things.
    #[error("the token's `{0}` is not what the credential in it says")]
    ClaimsDiffer(&'static str),
}

impl CredentialError {
    /// The stable name of this refusal, as vectors state it.
    pub const fn code(&self) -> &'static str {
        match self {
            CredentialError::Json(e) => e.code(),
            CredentialError::NotAnObject => "not-an-object",
            CredentialError::Context => "context",
            CredentialError::Type => "type",
            CredentialError::IdNotAUrl => "id-not-a-url",
            CredentialError::Issuer => "issuer",
            CredentialError::Subject => "subject",
            CredentialError::Date(_) => "date",
            CredentialError::ValidityReversed => "validity-reversed",
            CredentialError::Status => "status",
            CredentialError::StatusEntry => "status-malformed",
            CredentialError::Property(_) => "property",
            CredentialError::Jose(e) => e.code(),
            CredentialError::SdJwt(e) => e.code(),
            CredentialError::Envelope => "envelope",
            CredentialError::ClaimsDiffer(_) => "claims-differ",
        }
    }
}

impl Credential {
    /// Reads a credential of at most [`CREDENTIAL_BYTES_MAX`] bytes: JSON with proofs in it or a seal around it, a token,
    /// or JSON around a token.
    ///
    /// # Errors
    /// [`CredentialError`] names the first structural rule that the text breaks (data model, section 4).
    pub fn parse(text: &str) -> Result<Self, CredentialError> {
        if is_token(text) {
            return Self::from_token(text.trim());
        }
        let value = json::parse(text, CREDENTIAL_BYTES_MAX)?;
        if let Some(token) = enveloped_token(&value)? {
            return Self::from_token(token);
        }
        let id = Id::of(json::canonical(&value).as_bytes());
        Self::from_parts(text.to_owned(), value, id, Securing::DataIntegrity)
    }

    fn from_token(text: &str) -> Result<Self, CredentialError> {
        if text.contains('~') {
            return sd_jwt::parse(text);
        }
        let (jws, opened) = jwt::open(text)?;
        // Not of the signature: one by P-256 has two forms.
        let id = Id::of(jws.signing_input().as_bytes());
        let securing = Securing::Jwt(Box::new(jws));
        let mut credential = Self::from_parts(text.to_owned(), Value::Object(opened.document), id, securing)?;
        credential.valid_from = credential.valid_from.max(opened.not_before);
        credential.valid_until = credential.valid_until.into_iter().chain(opened.expires).min();
        Ok(credential.with_token_certificates())
    }

    /// Takes a credential out of a document that was parsed already; its text is its canonical form, or the token in it.
    ///
    /// # Errors
    /// As for [`Credential::parse`].
    pub fn from_value(value: Value) -> Result<Self, CredentialError> {
        if let Some(token) = enveloped_token(&value)? {
            return Self::from_token(token);
        }
        let text = json::canonical(&value);
        if text.len() > CREDENTIAL_BYTES_MAX {
            return Err(JsonError::TooLong { actual: text.len(), max: CREDENTIAL_BYTES_MAX }.into());
        }
        let id = Id::of(text.as_bytes());
        Self::from_parts(text, value, id, Securing::DataIntegrity)
    }

    fn from_parts(text: String, value: Value, id: Id, securing: Securing) -> Result<Self, CredentialError> {
        let Value::Object(document) = value else { return Err(CredentialError::NotAnObject) };
        if matches!(securing, Securing::DataIntegrity) && Seal::is_meant(&document) {
            return european::parse(text, &document);
        }
        let structure = vcdm::check_credential(&document)?;
        let issuer = document.get("issuer").and_then(url_of).ok_or(CredentialError::Issuer)?.to_owned();
        let subject = subject_of(&document);
        Credential {
            certified: None,
            kind: Kind::of(&document),
            version: structure.version,
            issuer_did: issuer.parse().ok(),
            valid_from: structure.valid_from,
            valid_until: structure.valid_until,
            text,
            content: Content::new(document),
            securing,
            id,
            issuer,
            subject,
        }
        .framed()
    }

    /// The text as it came.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// How it is secured.
    pub fn securing(&self) -> &Securing {
        &self.securing
    }

    /// What identifies it: blake3 of what a token signs, or of the canonical JSON with its proofs, so that neither white space nor the
    /// order of keys matters.
    pub fn id(&self) -> Id {
        self.id
    }

    /// What kind of statement it makes.
    pub fn kind(&self) -> Kind {
        self.kind
    }

    /// The version of the data model that it follows.
    pub fn version(&self) -> Version {
        self.version
    }

    /// Who is said to have signed it: a URL, or [`CERTIFIED_ISSUER_PREFIX`] and the subject of its certificate.
    pub fn issuer(&self) -> &str {
        &self.issuer
    }

    /// Who is said to have signed it, when that is a DID; no other issuer can back a published claim.
    pub fn issuer_did(&self) -> Option<&Did> {
        self.issuer_did.as_ref()
    }

    /// What the issuer calls itself, fit to be shown. Anyone may call itself anything.
    pub fn issuer_name(&self) -> Option<String> {
        if let Some(certified) = &self.certified {
            return certified.issuer_name();
        }
        let of_issuer = self.statements().get("issuer").and_then(|issuer| issuer.get("name"));
        of_issuer.or_else(|| self.statements().get("issuer_name")).and_then(name_of)
    }

    /// Whom it is about; `None` when that is not one DID, and holding it cannot be proven.
    pub fn subject(&self) -> Option<&Did> {
        self.subject.as_ref()
    }

    /// What it is called, fit to be shown: its own name, or its achievement's. Some issuers put the holder's name in
    /// the former, so that counts only if it has a word of the latter.
    pub fn name(&self) -> Option<String> {
        let achievement = self.subject_object().and_then(|subject| subject.get("achievement"));
        let mut named = [self.statements().get("name"), achievement.and_then(|a| a.get("name"))];
        if let [Some(own), Some(achieved)] = named.map(|name| name.and_then(name_of)) {
            let (own, achieved) = (crate::stems::stems(&own), crate::stems::stems(&achieved));
            named.rotate_left(usize::from(!own.iter().any(|stem| achieved.contains(stem))));
        }
        let claim =
            self.subject_object().and_then(|subject| subject.get("claim")).filter(|_| self.is_anchored());
        let named = named.into_iter().chain([claim.and_then(|claim| claim.get("name"))]);
        named.flatten().find_map(name_of).or_else(|| european::title(self.statements()))
    }

    /// What to call it where its name is withheld or missing as well: by the skills it states, or by its id.
    pub fn title(&self) -> String {
        self.name().unwrap_or_else(|| match self.skills().as_slice() {
            [] => format!("credential {}", self.id().to_string().chars().take(16).collect::<String>()),
            [only] => only.name.clone(),
            [first, rest @ ..] => format!("{} and {} more", first.name, rest.len()),
        })
    }

    /// When it begins to hold; `None` when it states no beginning.
    pub fn valid_from(&self) -> Option<Timestamp> {
        self.valid_from
    }

    /// When it ceases to hold; `None` when it states no end.
    pub fn valid_until(&self) -> Option<Timestamp> {
        self.valid_until
    }

    /// Where the issuer says it can be found to be revoked: one entry, or a list.
    pub fn status(&self) -> Option<&Value> {
        let of_token = || match self.securing {
            Securing::SdJwt(_) => self.statements().get("status"),
            Securing::DataIntegrity | Securing::Jwt(_) => None,
        };
        self.statements().get("credentialStatus").filter(|status| !status.is_null()).or_else(of_token)
    }

    /// The credential with what it takes to show `skills`, where its form allows to withhold the rest; unchanged otherwise.
    pub fn disclosing(&self, skills: &[SkillId]) -> Credential {
        sd_jwt::disclosing(self, skills).unwrap_or_else(|| self.clone())
    }

    /// The skills it states, at most [`ALIGNMENTS_MAX`], each once. Recorded work proves no level above
    /// [`evidence::LEVEL_MAX`], whatever its attestor wrote.
    pub fn skills(&self) -> Vec<Achieved> {
        let mut skills = self.subject_object().map(skills::achieved).unwrap_or_default();
        if skills.is_empty() {
            skills.extend(european::skills(self.statements()).take(ALIGNMENTS_MAX));
        }
        if vcdm::has_type(self.statements(), EVIDENCE_TYPE) {
            let most = Level::try_from(evidence::LEVEL_MAX).ok();
            skills.iter_mut().for_each(|skill| skill.level = skill.level.min(most));
        }
        skills
    }

    /// Those of `skills` that it states, by the ids that it has for them: a badge may name them in another framework.
    pub fn stated_of(&self, skills: &[SkillId], vocabulary: &Vocabulary) -> Vec<SkillId> {
        let is_wanted = |achieved: &Achieved| {
            skills.contains(&achieved.skill) || skills.contains(&achieved.known_by(vocabulary))
        };
        let mut stated: Vec<SkillId> =
            self.skills().into_iter().filter(is_wanted).map(|achieved| achieved.skill).collect();
        if skills.iter().any(|skill| crate::vocabulary::licence::is_exact(skill) && !stated.contains(skill)) {
            stated.extend(self.name_ids().into_iter().filter(|id| skills.contains(id)));
        }
        stated
    }

    /// The name of its subject, where that is all that ties it to a person.
    fn person(&self) -> Option<String> {
        let subject = self.subject_object().filter(|_| self.subject.is_none())?;
        match &self.certified {
            Some(_) => certified::person(subject),
            None => subject.get("name").filter(|_| self.is_anchored()).and_then(name_of),
        }
    }

    fn subject_object(&self) -> Option<&Map<String, Value>> {
        match &self.securing {
            Securing::SdJwt(vc) if !vc.is_of_data_model() => Some(self.statements()),
            _ => items(self.statements().get("credentialSubject")).first().and_then(Value::as_object),
        }
    }
}

impl PartialEq for Credential {
    /// Equal ids.
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for Credential {}

impl Kind {
    fn of(document: &Map<String, Value>) -> Self {
        if has_type(document, "EndorsementCredential") {
            Kind::Endorsement
        } else if ["AchievementCredential", "OpenBadgeCredential"].iter().any(|t| has_type(document, t)) {
            Kind::Achievement
        } else {
            Kind::Other
        }
    }
}

/// Whether `text` is a token rather than JSON: base64url and dots.
fn is_token(text: &str) -> bool {
    text.trim_start().starts_with("ey")
}

/// The token that an EnvelopedVerifiableCredential carries; `None` when `value` is of another type.
fn enveloped_token(value: &Value) -> Result<Option<&str>, CredentialError> {
    let Some(document) = value.as_object() else { return Ok(None) };
    enveloped::CREDENTIAL.token(document).map_err(|enveloped::Empty| CredentialError::Envelope)
}

/// The DID of the only subject.
fn subject_of(document: &Map<String, Value>) -> Option<Did> {
    match items(document.get("credentialSubject")) {
        [Value::Object(subject)] => subject.get("id").and_then(did_of),
        _ => None,
    }
}

/// The text that `value` is, or that its `id` is.
fn url_of(value: &Value) -> Option<&str> {
    value.as_str().or_else(|| value.get("id")?.as_str())
}

/// The DID that `value` is, or that its `id` is.
fn did_of(value: &Value) -> Option<Did> {
    url_of(value)?.parse().ok()
}

/// A text, or the first of its translations (section 11.1), fit to be shown.
fn name_of(value: &Value) -> Option<String> {
    let first = items(Some(value)).first()?;
    let text = first.as_str().or_else(|| first.get("@value")?.as_str())?;
    Some(shown(text)).filter(|text| !text.is_empty())
}
