//! The inquiry: a seeker's signed request for a presentation, and the disclosure that answers it.
//!
//! The presentation inside a disclosure is bound to one inquiry: its challenge is the inquiry's hash, its domain the
//! seeker's DID. The link, signed by the view's key, says that the presentation's holder stands behind the view, and
//! repeats seeker, purpose and nonce, so that a replayed answer is refused by name.
//!
//! Specification: `spec/inquiry.md`.

mod job;
mod undertaking;

use std::collections::BTreeSet;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use serde::{Deserialize, Serialize};

pub use self::{
    job::Job,
    undertaking::{OrText, Purpose, Undertaking, contact_line, is_host},
};
use crate::{
    credential::{
        Check, CheckName, Checks, Credential, Format, Known, Need, Shown, Verifier, data_integrity::Binding,
        presentation,
    },
    former::{self, Format2},
    id::Id,
    key::{Did, PublicKey, SecretKey},
    letter::Invitation,
    limits::{
        CLAIMS_MAX, CLOCK_SKEW_MAX_MS, CONTACT_BYTES_MAX, HEADER_VALUE_BYTES_MAX, INQUIRY_AGE_MAX_MS,
        INQUIRY_BYTES_MAX, INVITATION_AGE_MAX_MS, INVITATION_CLOCK_SKEW_MAX_MS, LETTER_TEXT_BYTES_MAX,
        NEEDS_MAX, PURPOSE_BYTES_MAX, RETENTION_DAYS_MAX,
    },
    signed::{Signed, Statement},
    skill::{Level, SkillId},
    summary::{Opening, Summary},
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
    wire,
};

/// A number used once, so that no two inquiries are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Nonce(#[serde(with = "wire::fixed_bytes")] pub [u8; 32]);

/// A seeker's request for a presentation, signed by the seeker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "InquiryDraft", deny_unknown_fields)]
pub struct Inquiry {
    format: Format2,
    seeker: PublicKey,
    view: PublicKey,
    summary: Id,
    skills: Vec<SkillId>,
    undertaking: Undertaking,
    nonce: Nonce,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    log_proofs: bool,
    issued: Timestamp,
    reply_by: Timestamp,
    #[serde(skip_serializing_if = "Option::is_none")]
    invitation: Option<Box<Invitation>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct InquiryDraft {
    pub format: Format2,
    pub seeker: PublicKey,
    pub view: PublicKey,
    pub summary: Id,
    pub skills: Vec<SkillId>,
    pub undertaking: Undertaking,
    pub nonce: Nonce,
    #[serde(default)]
    pub log_proofs: bool,
    pub issued: Timestamp,
    pub reply_by: Timestamp,
    #[serde(default)]
    pub invitation: Option<Box<Invitation>>,
}

/// Why an inquiry is not legal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InquiryError {
    /// Purpose or contact empty where it must not be, too long, or with control characters.
    #[error(
        "the purpose must be 1 to {PURPOSE_BYTES_MAX} bytes, the contact at most {CONTACT_BYTES_MAX}, without control characters"
    )]
    Text,
    /// The host is no domain.
    #[error("a host is a domain without a port")]
    Host,
    /// This field of the job is too long, or has control characters.
    #[error("{0} is longer than {HEADER_VALUE_BYTES_MAX} bytes, or has control characters")]
    Job(&'static str),
    /// The job's pay is too large, or the greater amount comes first.
    #[error("the pay is too large, or its greater amount comes first")]
    Pay,
    /// Kept too long.
    #[error("a presentation is kept for at most {RETENTION_DAYS_MAX} days")]
    Retention,
    /// More skills than a summary has, or none without an invitation.
    #[error("an inquiry names 1 to {CLAIMS_MAX} skills")]
    Skills,
    /// The time to reply is negative or too long.
    #[error(
        "an inquiry is answered within {} minutes, one that waits for the holder within {} days",
        INQUIRY_AGE_MAX_MS / 60_000, INVITATION_AGE_MAX_MS / 86_400_000
    )]
    Deadline,
    /// An invitation without a role or a contact, or with too long a text.
    #[error(
        "an invitation names a role and a contact, and each of its texts has at most {LETTER_TEXT_BYTES_MAX} bytes, without control characters"
    )]
    Invitation,
}

impl TryFrom<InquiryDraft> for Inquiry {
    type Error = InquiryError;

    fn try_from(d: InquiryDraft) -> Result<Self, InquiryError> {
        d.undertaking.check()?;
        if (d.skills.is_empty() && d.invitation.is_none()) || d.skills.len() > CLAIMS_MAX {
            return Err(InquiryError::Skills);
        }
        let longest = if d.invitation.is_some() { INVITATION_AGE_MAX_MS } else { INQUIRY_AGE_MAX_MS };
        if d.reply_by <= d.issued || d.reply_by.since_ms(d.issued) > longest {
            return Err(InquiryError::Deadline);
        }
        if let Some(invitation) = &d.invitation {
            invitation.check()?;
            if d.undertaking.contact.trim().is_empty() {
                return Err(InquiryError::Invitation);
            }
        }
        let InquiryDraft {
            format,
            seeker,
            view,
            summary,
            skills,
            undertaking,
            nonce,
            log_proofs,
            issued,
            reply_by,
            invitation,
        } = d;
        Ok(Inquiry {
            format,
            seeker,
            view,
            summary,
            skills,
            undertaking,
            nonce,
            log_proofs,
            issued,
            reply_by,
            invitation,
        })
    }
}

impl Statement for Inquiry {
    const DOMAIN: &'static str = "inquiry";
    const BYTES_MAX: usize = INQUIRY_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.seeker
    }

    fn lift(bytes: &[u8]) -> Option<Self> {
        former::inquiry::lift(bytes)
    }
}

impl Signed<Inquiry> {
    /// What its seeker keeps of somebody who is erased: the same id, and a placeholder for her skills. It cannot be answered.
    #[doc(hidden)]
    #[must_use]
    pub fn without_skills(&self) -> Self {
        let skills = Vec::from_iter("urn:knackmesh:erased".parse::<SkillId>().ok());
        Signed::redacted(self.id(), Inquiry { skills, ..self.body().clone() })
    }
}

impl Inquiry {
    /// Asks the holder of `summary` to prove `skills`.
    ///
    /// # Errors
    /// When a part is out of bounds.
    pub fn new(
        seeker: PublicKey,
        summary: &Signed<Summary>,
        skills: Vec<SkillId>,
        undertaking: Undertaking,
        nonce: Nonce,
        issued: Timestamp,
        reply_by: Timestamp,
    ) -> Result<Self, InquiryError> {
        let (view, summary) = (summary.body().view(), summary.id());
        let (format, log_proofs, invitation) = (Format2, false, None);
        InquiryDraft {
            format,
            seeker,
            view,
            summary,
            skills,
            undertaking,
            nonce,
            log_proofs,
            issued,
            reply_by,
            invitation,
        }
        .try_into()
    }

    /// The same with an invitation, which waits for the holder until `reply_by`.
    ///
    /// # Errors
    /// When a part is out of bounds.
    pub fn inviting(self, invitation: Invitation, reply_by: Timestamp) -> Result<Self, InquiryError> {
        let Inquiry { format, seeker, view, summary, skills, undertaking, nonce, log_proofs, issued, .. } =
            self;
        let invitation = Some(Box::new(invitation));
        InquiryDraft {
            format,
            seeker,
            view,
            summary,
            skills,
            undertaking,
            nonce,
            log_proofs,
            issued,
            reply_by,
            invitation,
        }
        .try_into()
    }

    /// The same, asking for the credentials' inclusion proofs or not.
    #[must_use]
    pub fn with_log_proofs(self, log_proofs: bool) -> Self {
        Inquiry { log_proofs, ..self }
    }

    /// Whether a disclosure comes with inclusion proofs. The answer to an invitation always does.
    pub fn wants_log_proofs(&self) -> bool {
        self.log_proofs || self.invitation.is_some()
    }

    /// Who asks.
    pub fn seeker(&self) -> PublicKey {
        self.seeker
    }

    /// Whom.
    pub fn view(&self) -> PublicKey {
        self.view
    }

    /// Which summary the seeker saw.
    pub fn summary(&self) -> Id {
        self.summary
    }

    /// Which skills are to be proven: the holder shows no credential that backs none of them.
    pub fn skills(&self) -> &[SkillId] {
        &self.skills
    }

    /// What the seeker undertakes.
    pub fn undertaking(&self) -> &Undertaking {
        &self.undertaking
    }

    /// What makes it wait for the holder, if it does.
    pub fn invitation(&self) -> Option<&Invitation> {
        self.invitation.as_deref()
    }

    /// What makes it unlike every other.
    pub fn nonce(&self) -> Nonce {
        self.nonce
    }

    /// When it was made, by the seeker's clock.
    pub fn issued(&self) -> Timestamp {
        self.issued
    }

    /// Until when it may be answered.
    pub fn reply_by(&self) -> Timestamp {
        self.reply_by
    }

    /// Whether it may be answered at `now`.
    pub fn is_current(&self, now: Timestamp) -> bool {
        self.issued <= now.plus_ms(self.skew_ms()) && now < self.reply_by.plus_ms(CLOCK_SKEW_MAX_MS)
    }

    /// How far ahead the other party's clock may be. The nonce, not the date, makes an answer fresh.
    fn skew_ms(&self) -> u64 {
        if self.invitation.is_some() { INVITATION_CLOCK_SKEW_MAX_MS } else { CLOCK_SKEW_MAX_MS }
    }
}

/// The challenge that a presentation answers: base64url of blake3 of the canonical inquiry.
pub fn challenge(inquiry: Id) -> String {
    URL_SAFE_NO_PAD.encode(inquiry.0)
}

/// The view's statement that `subject` stands behind it, made for one inquiry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Link {
    /// The view, which signs.
    pub view: PublicKey,
    /// The holder's DID: subject of the credentials.
    pub subject: Did,
    /// The inquiry answered.
    pub inquiry: Id,
    /// The summary that the seeker saw.
    pub summary: Id,
    /// For whom.
    pub seeker: PublicKey,
    /// The inquiry's purpose, as it prints in English.
    pub purpose: String,
    /// The inquiry's nonce.
    pub nonce: Nonce,
}

impl Statement for Link {
    const DOMAIN: &'static str = "link";
    const BYTES_MAX: usize = 2048;

    fn signer(&self) -> PublicKey {
        self.view
    }
}

/// A holder's answer: a W3C presentation, the link from view to holder, and the openings of the commitments.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Disclosure {
    /// The verifiable presentation, JSON as signed.
    pub presentation: String,
    /// Signed by the view.
    pub link: Signed<Link>,
    /// One for each claim that is proven.
    pub openings: Vec<Opening>,
    /// Signed status lists of the credentials shown, at most [`crate::limits::STAPLED_LISTS_MAX`] that are read, so that the seeker need
    /// not ask their issuers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub status_lists: Vec<String>,
    /// Proofs that the credentials shown are in the logs of their issuers, at most [`crate::limits::LOG_PROOFS_MAX`] that are read. They
    /// come only in answer to an invitation, or on request: earlier programs refuse the field.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub log_proofs: Vec<String>,
}

impl Disclosure {
    /// Answers `inquiry` with `credentials`, which are those that `openings` name. Nothing is stapled yet.
    ///
    /// # Errors
    /// When the credentials are too many or too large for one presentation.
    pub fn answer(
        inquiry: &Signed<Inquiry>,
        root: &SecretKey,
        view: &SecretKey,
        credentials: &[&Credential],
        openings: Vec<Opening>,
        now: Timestamp,
    ) -> Result<Self, presentation::PresentationError> {
        let asked = inquiry.body();
        let (challenge, domain) = (challenge(inquiry.id()), asked.seeker.did());
        let expected = Binding::presentation(&challenge, domain.as_str());
        let presentation = presentation::sign(&root.into(), credentials, &expected, Format::Jcs, now)?;
        let link = Link {
            view: view.public(),
            subject: root.did(),
            inquiry: inquiry.id(),
            summary: asked.summary,
            seeker: asked.seeker,
            purpose: asked.undertaking.purpose.to_string(),
            nonce: asked.nonce,
        };
        let (link, status_lists, log_proofs) = (Signed::sign(link, view), Vec::new(), Vec::new());
        Ok(Disclosure { presentation, link, openings, status_lists, log_proofs })
    }

    /// Checks that this answers `inquiry` about `summary`, and what it proves.
    ///
    /// # Errors
    /// Names the first binding that does not hold. Failed checks of single credentials are no errors: they are in the
    /// result, and prove nothing.
    pub fn verify(
        &self,
        inquiry: &Signed<Inquiry>,
        summary: &Summary,
        verifier: &Verifier<'_>,
    ) -> Result<Proven, DisclosureError> {
        let (asked, link) = (inquiry.body(), self.link.body());
        if link.seeker != asked.seeker {
            return Err(DisclosureError::WrongSeeker);
        }
        if link.purpose != asked.undertaking.purpose.to_string() {
            return Err(DisclosureError::WrongPurpose);
        }
        if link.nonce != asked.nonce {
            return Err(DisclosureError::WrongNonce);
        }
        if link.inquiry != inquiry.id() || link.summary != asked.summary {
            return Err(DisclosureError::WrongInquiry);
        }
        if link.view != asked.view || link.view != summary.view() {
            return Err(DisclosureError::WrongView);
        }
        let (challenge, domain) = (challenge(inquiry.id()), asked.seeker.did());
        let expected = Binding::presentation(&challenge, domain.as_str());
        let known = self.known(verifier);
        let verifier = &verifier.knowing(&known);
        let shown = presentation::verify_within(&self.presentation, &expected, verifier, asked.skew_ms())?;
        if *shown.holder() != link.subject {
            return Err(DisclosureError::WrongHolder);
        }
        Ok(prove(summary, &self.openings, shown, verifier.vocabulary))
    }
}

impl Disclosure {
    /// What a verification of the credentials shown lacks and could be fetched, at most [`NEEDS_MAX`].
    pub fn needs(&self, verifier: &Verifier<'_>) -> Vec<Need> {
        let known = self.known(verifier);
        let verifier = verifier.knowing(&known);
        let credentials = presentation::credentials(&self.presentation).unwrap_or_default();
        let needs: BTreeSet<Need> = credentials.iter().flat_map(|c| c.needs(&verifier)).collect();
        needs.into_iter().take(NEEDS_MAX).collect()
    }

    /// What the verifier knows, and what is stapled.
    fn known(&self, verifier: &Verifier<'_>) -> Known {
        verifier.known.with_stapled(self.status_lists.iter().map(String::as_str))
    }
}

/// Why an answer was refused, by name.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DisclosureError {
    /// Made for another seeker.
    #[error("the answer was made for another seeker")]
    WrongSeeker,
    /// Made for another purpose.
    #[error("the answer was made for another purpose")]
    WrongPurpose,
    /// Made for another nonce: a replay.
    #[error("the answer carries another nonce: it is a replay")]
    WrongNonce,
    /// Made for another inquiry or summary.
    #[error("the answer was made for another inquiry")]
    WrongInquiry,
    /// Signed by another view.
    #[error("the answer is of another view")]
    WrongView,
    /// The presentation's holder is not whom the view names.
    #[error("the presentation's holder is not the person behind the view")]
    WrongHolder,
    /// The presentation does not verify.
    #[error(transparent)]
    Presentation(#[from] presentation::PresentationError),
}

/// What a verified disclosure proves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proven {
    /// The person: subject of the credentials, holder of the presentation.
    pub holder: Did,
    /// Each credential shown, with its checks.
    pub credentials: Vec<(Credential, Checks)>,
    /// Which claim is backed by which credential (an index into `credentials`).
    pub claims: Vec<ProvenClaim>,
    /// Openings that did not match, in words.
    pub mismatches: Vec<String>,
}

/// A claim whose commitment was opened with a credential that states the skill.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProvenClaim {
    /// The claim's skill.
    pub skill: SkillId,
    /// Index of the credential.
    pub credential: usize,
    /// The level that the credential states, at most the claim's; the lowest where it states none.
    pub level: Level,
    /// Whether it states one. Otherwise the level of the claim is the holder's word.
    pub has_level: bool,
}

impl Proven {
    /// Whether the level of a claim is the holder's word, though a credential proves the skill.
    pub fn leaves_level_open(&self, skill: &SkillId) -> bool {
        self.verified_claim(skill).is_some() && self.claims.iter().any(|c| c.skill == *skill && !c.has_level)
    }

    /// The proof of a claim, when the credential behind it is verified.
    pub fn verified_claim(&self, skill: &SkillId) -> Option<Award<'_>> {
        let claim = self.claims.iter().find(|c| c.skill == *skill)?;
        let (credential, checks) = self.credentials.get(claim.credential)?;
        let issuer = credential.issuer_did()?;
        let verified = checks.verdict(Shown::Presentation).verified;
        verified.then_some(Award { credential, issuer, level: claim.level })
    }

    /// What could not be checked, or only by a status that is too old, and therefore proves nothing: in words, by credential.
    pub fn unchecked(&self) -> Vec<String> {
        let names = [CheckName::Untampered, CheckName::Unrevoked];
        let open = |(credential, checks): &(Credential, Checks)| {
            let name = credential.name().unwrap_or_else(|| "a credential without a name".to_owned());
            let open =
                names.into_iter().filter(|n| matches!(checks.get(*n), Check::NotChecked | Check::Stale));
            let reason =
                |n: CheckName| checks.reason(n).map(|reason| format!("{name}: {n}: {}", reason.text));
            open.filter_map(reason).collect::<Vec<String>>()
        };
        self.credentials.iter().flat_map(open).collect()
    }

    /// What did not hold, in words: failed checks by credential, openings that did not match.
    pub fn failures(&self) -> Vec<String> {
        let mut failures = Vec::new();
        for (credential, checks) in &self.credentials {
            if !checks.verdict(Shown::Presentation).verified {
                let name = credential.title();
                let failed = checks.reasons.iter().filter(|(check, _)| checks.get(**check) == Check::Fail);
                failures.extend(failed.map(|(check, reason)| format!("{name}: {check}: {}", reason.text)));
            }
        }
        failures.extend(self.mismatches.iter().cloned());
        failures
    }
}

/// A credential that proves a claim, and the level that it proves.
#[derive(Clone, Copy, Debug)]
pub struct Award<'a> {
    /// The verified credential.
    pub credential: &'a Credential,
    /// Whose signature it bears.
    pub issuer: &'a Did,
    /// The level.
    pub level: Level,
}

fn prove(
    summary: &Summary,
    openings: &[Opening],
    shown: presentation::VerifiedPresentation,
    vocabulary: Option<&Vocabulary>,
) -> Proven {
    let mut proven = Proven {
        holder: shown.holder().clone(),
        credentials: shown.into_credentials(),
        claims: Vec::new(),
        mismatches: Vec::new(),
    };
    for opening in openings.iter().take(CLAIMS_MAX) {
        match open(summary, opening, &proven.credentials, vocabulary) {
            Ok(claim) if proven.claims.iter().all(|c| c.skill != claim.skill) => proven.claims.push(claim),
            Ok(_) => proven.mismatches.push(format!("{}: opened twice", opening.skill)),
            Err(reason) => proven.mismatches.push(format!("{}: {reason}", opening.skill)),
        }
    }
    // All claims of one credential share a commitment, so any of its openings also opens the claim of its name.
    for skill in summary.content().claims().iter().map(|claim| claim.skill()) {
        if licence::is_exact(skill) && proven.claims.iter().all(|c| c.skill != *skill) {
            let implied = openings.iter().take(CLAIMS_MAX).find_map(|opening| {
                let opening = Opening { skill: skill.clone(), ..opening.clone() };
                open(summary, &opening, &proven.credentials, vocabulary).ok()
            });
            proven.claims.extend(implied);
        }
    }
    proven
}

fn open(
    summary: &Summary,
    opening: &Opening,
    credentials: &[(Credential, Checks)],
    vocabulary: Option<&Vocabulary>,
) -> Result<ProvenClaim, &'static str> {
    let claim = summary.content().claim(&opening.skill).ok_or("the summary has no such claim")?;
    let backing = claim.backing().ok_or("the claim names no credential")?;
    let at = credentials
        .iter()
        .position(|(c, _)| c.id() == opening.credential)
        .ok_or("its credential was not shown, or is not the one committed to")?;
    let (credential, _) = &credentials[at];
    if opening.salt.commit(opening.credential) != backing.commitment {
        return Err("the commitment is to another credential");
    }
    if credential.issuer_did() != Some(&backing.issuer) {
        return Err("the credential is of another issuer");
    }
    let skills = credential.skills();
    let achieved = skills
        .iter()
        .filter(|a| {
            a.skill == opening.skill || vocabulary.is_some_and(|known| a.known_by(known) == opening.skill)
        })
        .max_by_key(|a| a.level);
    if achieved.is_none() && !credential.name_ids().contains(&opening.skill) {
        return Err("the credential states no such skill");
    }
    let stated = achieved.and_then(|achieved| achieved.level);
    let level = stated.unwrap_or(Level::MIN).min(claim.level().unwrap_or(Level::MAX));
    Ok(ProvenClaim { skill: opening.skill.clone(), credential: at, level, has_level: stated.is_some() })
}
