//! The summary: the small signed record by which a holder can be found, and the tombstone that withdraws it.
//!
//! Invariants, kept by the constructors and by decoding: at most [`CLAIMS_MAX`] claims, one a skill; a claim above
//! the tier *claimed*, or with a proof, names an issuer and a commitment; each proof is that of some claim; nothing lives
//! longer than [`LEASE_MAX_MS`]. What a proof proves, [`published`](crate::published) says. There is no field for a name, an address of a person, a birth date, a photo or anything else of that kind.
//!
//! Specification: `spec/summary.md`.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::{
    consent::{Consent, Present},
    credential::VerifiedCredential,
    former::{self, Format2},
    id::{Id, NodeId},
    key::{Did, PublicKey, SecretKey},
    keywords::OwnWords,
    limits::{
        CLAIMS_MAX, CLOCK_SKEW_MAX_MS, HEADLINE_BYTES_MAX, LANGUAGES_MAX, LEASE_MAX_MS, SUMMARY_BYTES_MAX,
        SUMMARY_PROOF_BYTES_MAX, SUMMARY_PROOFS_MAX, WORD_LIST_BYTES_MAX,
    },
    place::{Area, Hours},
    signed::{Signed, Statement},
    skill::{Level, SkillId, Tier},
    terms::{Language, Region, WorkMode},
    time::{Day, Timestamp},
    vocabulary::{Vocabulary, licence},
    wire::{self, WireError},
    wording::WordList,
};

mod card;
mod encoding;
mod identifiers;
mod introduction;
mod level;
mod month;
mod particulars;
mod reach;
mod reduction;
mod renewal;
mod selection;
mod tombstone;
mod wishes;
mod word_list;

pub(crate) use self::{
    encoding::{CAREER_URI, INTRODUCTION_URI},
    level::proven_level,
    word_list::HashedWords,
};
pub use self::{
    identifiers::Identifier,
    introduction::{CareerStage, Introduction, IntroductionError},
    month::{Month, NotAMonth},
    particulars::{Contract, NotAPayWish, Particulars, ParticularsError, PayWish, Start},
    reach::{Applicant, Reach},
    selection::Selection,
    tombstone::Tombstone,
    wishes::Wishes,
};
pub use crate::career::{Education, Experience, Fluency};

/// What a summary, or its consent, has besides the content: view, times, node and the like.
const OVERHEAD_BYTES: usize = 232;

/// A commitment's salt: 256 fresh random bits, so that nobody can guess the credential behind it or link two views.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Salt(#[serde(with = "crate::wire::fixed_bytes")] pub [u8; 32]);

impl Salt {
    /// The salt of one credential in one view: a keyed hash under the view's secret key, hence as fresh and as
    /// unguessable as that key, different for each view, and the same each time the view publishes the credential.
    pub fn of(view: &SecretKey, credential: Id) -> Self {
        let key = blake3::derive_key("knackmesh/1 salt", &view.seed());
        Salt(*blake3::keyed_hash(&key, &credential.0).as_bytes())
    }

    /// Commits to a credential: blake3 over a domain, the salt and the credential's id.
    pub fn commit(&self, credential: Id) -> Id {
        Id::of(&[b"knackmesh/1 commitment\0".as_slice(), &self.0, &credential.0].concat())
    }
}

/// What stands behind a claim, without showing it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Backing {
    /// Who signed the credential.
    pub issuer: Did,
    /// The month it was awarded.
    pub awarded: Month,
    /// A salted commitment to the credential, which a presentation opens.
    pub commitment: Id,
}

/// One skill that a holder states.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "ClaimDraft", deny_unknown_fields)]
pub struct Claim {
    skill: SkillId,
    #[serde(skip_serializing_if = "Option::is_none")]
    level: Option<Level>,
    #[serde(skip_serializing_if = "Option::is_none")]
    weight: Option<Level>,
    tier: Tier,
    #[serde(skip_serializing_if = "Option::is_none")]
    backing: Option<Backing>,
    #[serde(skip_serializing_if = "Option::is_none")]
    proof: Option<u8>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ClaimDraft {
    skill: SkillId,
    #[serde(default)]
    level: Option<Level>,
    #[serde(default)]
    weight: Option<Level>,
    tier: Tier,
    #[serde(default)]
    backing: Option<Backing>,
    #[serde(default)]
    proof: Option<u8>,
}

impl TryFrom<ClaimDraft> for Claim {
    type Error = SummaryError;

    fn try_from(d: ClaimDraft) -> Result<Self, SummaryError> {
        if (d.tier > Tier::Claimed || d.proof.is_some()) && d.backing.is_none() {
            return Err(SummaryError::Unbacked);
        }
        if d.weight.is_some_and(|weight| d.level.is_some() || !level::is_weight(&d.skill, weight)) {
            return Err(SummaryError::Weight);
        }
        let ClaimDraft { skill, level, weight, tier, backing, proof } = d;
        Ok(Claim { skill, level, weight, tier, backing, proof })
    }
}

impl Claim {
    /// The skill.
    pub fn skill(&self) -> &SkillId {
        &self.skill
    }

    /// The tier stated. Until a presentation or the published proof proves it, it counts as *claimed*.
    pub fn tier(&self) -> Tier {
        self.tier
    }

    /// What stands behind it.
    pub fn backing(&self) -> Option<&Backing> {
        self.backing.as_ref()
    }

    /// Which of the summary's proofs proves it, from 0.
    pub fn proof(&self) -> Option<usize> {
        self.proof.map(usize::from)
    }
}

/// How a commitment is opened: kept by the holder, shown in a presentation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Opening {
    /// The claim's skill.
    pub skill: SkillId,
    /// The credential's id.
    pub credential: Id,
    /// The commitment's salt.
    pub salt: Salt,
}

/// On which terms a person can be engaged, as far as the person says.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Terms {
    /// Languages of work.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub languages: Vec<Language>,
    /// Country, or a part of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Region>,
    /// Remote, hybrid or on site.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub modes: Vec<WorkMode>,
    /// From when.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub available: Option<Day>,
}

/// Everything a summary says of a person: the fields that a stranger will see. The default says nothing, and is legal
/// only in an application.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Content {
    claims: Vec<Claim>,
    headline: String,
    terms: Terms,
    proofs: Vec<String>,
    details: Box<Details>,
}

/// What a person states besides claims and terms. Each part but the particulars is legal by its type.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Details {
    pub area: Option<Area>,
    pub hours: Option<Hours>,
    pub introduction: Introduction,
    pub words: OwnWords,
    pub word_list: HashedWords,
    pub particulars: Particulars,
}

/// A content that has not been checked.
#[derive(PartialEq)]
pub(crate) struct ContentDraft {
    pub claims: Vec<Claim>,
    pub headline: String,
    pub terms: Terms,
    pub proofs: Vec<String>,
    pub details: Details,
}

impl From<Content> for ContentDraft {
    fn from(Content { claims, headline, terms, proofs, details }: Content) -> Self {
        ContentDraft { claims, headline, terms, proofs, details: *details }
    }
}

/// Why a summary is not legal.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SummaryError {
    /// Nothing to be found by.
    #[error("there is nothing to publish: no claim")]
    Empty,
    /// Too many claims.
    #[error("more than {CLAIMS_MAX} claims")]
    TooManyClaims,
    /// The same skill twice.
    #[error("two claims of one skill")]
    RepeatedSkill,
    /// A tier above *claimed*, or a proof, with nothing behind it.
    #[error(
        "a claim above the tier `claimed`, or with a proof, must name its issuer and commit to a credential"
    )]
    Unbacked,
    /// A weight beside a level, above 2, or of something that is no occupation.
    #[error("only an occupation without a level has a weight, of 1 or 2")]
    Weight,
    /// Too many languages, or one twice.
    #[error("more than {LANGUAGES_MAX} languages, or one twice")]
    Languages,
    /// A mode of work twice.
    #[error("a mode of work twice")]
    Modes,
    /// The headline is too long or holds control characters.
    #[error("the headline is over {HEADLINE_BYTES_MAX} bytes or holds control characters")]
    Headline,
    /// A particular is out of its bounds, or a list of them is unsorted.
    #[error("a particular is out of its bounds, unsorted or repeated")]
    Particulars,
    /// Too many proofs, one too long, a claim of one that is not there, or one that is no claim's.
    #[error(
        "a summary has at most {SUMMARY_PROOFS_MAX} proofs of {SUMMARY_PROOF_BYTES_MAX} bytes, each of some claim"
    )]
    Proofs,
    /// The lease ends before it begins or is too long.
    #[error("a lease lasts at most {} days", LEASE_MAX_MS / 86_400_000)]
    Lease,
    /// A card says more than a card may.
    #[error("a card has an occupation, a country, licences and a few skills, and nothing else")]
    Card,
    /// The consent does not cover this moment.
    #[error("the consent has ended")]
    NoConsent,
    /// The whole is too large.
    #[error("a summary has at most {SUMMARY_BYTES_MAX} bytes; publish fewer claims")]
    TooLarge,
}

impl TryFrom<ContentDraft> for Content {
    type Error = SummaryError;

    fn try_from(d: ContentDraft) -> Result<Self, SummaryError> {
        let skills: BTreeSet<&SkillId> = d.claims.iter().map(Claim::skill).collect();
        let languages: BTreeSet<&Language> = d.terms.languages.iter().collect();
        let modes: BTreeSet<&WorkMode> = d.terms.modes.iter().collect();
        if d.claims.is_empty() {
            Err(SummaryError::Empty)
        } else if d.claims.len() > CLAIMS_MAX {
            Err(SummaryError::TooManyClaims)
        } else if skills.len() != d.claims.len() {
            Err(SummaryError::RepeatedSkill)
        } else if d.terms.languages.len() > LANGUAGES_MAX || languages.len() != d.terms.languages.len() {
            Err(SummaryError::Languages)
        } else if modes.len() != d.terms.modes.len() {
            Err(SummaryError::Modes)
        } else if d.headline.len() > HEADLINE_BYTES_MAX || d.headline.chars().any(char::is_control) {
            Err(SummaryError::Headline)
        } else if !d.details.particulars.is_legal() {
            Err(SummaryError::Particulars)
        } else if !proofs_are_legal(&d) {
            Err(SummaryError::Proofs)
        } else {
            let ContentDraft { claims, headline, terms, proofs, details } = d;
            Ok(Content { claims, headline, terms, proofs, details: Box::new(details) })
        }
    }
}

/// Each proof is within its bound and proves a claim, and no claim names another.
fn proofs_are_legal(d: &ContentDraft) -> bool {
    let named: BTreeSet<usize> = d.claims.iter().filter_map(Claim::proof).collect();
    d.proofs.len() <= SUMMARY_PROOFS_MAX
        && d.proofs.iter().all(|proof| proof.len() <= SUMMARY_PROOF_BYTES_MAX)
        && named.into_iter().eq(0..d.proofs.len())
}

impl Content {
    /// Drafts what a holder can publish: for each skill the best-backed claim of the credentials, else the bare one,
    /// best first, and the headline that their labels give. The salts come from the view's secret key.
    ///
    /// # Errors
    /// When nothing, or too much, would be published.
    pub fn draft(
        credentials: &[VerifiedCredential],
        bare: &[(SkillId, Level)],
        terms: Terms,
        vocabulary: &Vocabulary,
        view: &SecretKey,
    ) -> Result<(Content, Vec<Opening>), SummaryError> {
        Selection::new(credentials, bare, vocabulary, view).content(terms, vocabulary)
    }

    /// The proofs that `claims` refer to, each with their skills.
    fn proofs_of(&self, claims: &[&Claim]) -> Vec<(String, Vec<SkillId>)> {
        let proof = |(index, text): (usize, &String)| {
            let proven = claims.iter().filter(|claim| claim.proof() == Some(index));
            let skills: Vec<SkillId> = proven.map(|claim| claim.skill.clone()).collect();
            (!skills.is_empty()).then(|| (text.clone(), skills))
        };
        self.proofs.iter().enumerate().filter_map(proof).collect()
    }

    /// Replaces the proofs of the content. Each proof comes with the skills whose claims it proves.
    ///
    /// # Errors
    /// When a claim has nothing behind it, a proof proves none, or they are too many or too large.
    pub fn with_proofs(self, proofs: Vec<(String, Vec<SkillId>)>) -> Result<Content, SummaryError> {
        let of = |claim: &Claim| {
            let at = proofs.iter().position(|(_, skills)| skills.contains(&claim.skill));
            at.map(|at| u8::try_from(at).map_err(|_| SummaryError::Proofs)).transpose()
        };
        let mut claims = Vec::new();
        for claim in self.claims {
            let proof = of(&claim)?;
            let Claim { skill, level, weight, tier, backing, .. } = claim;
            claims.push(ClaimDraft { skill, level, weight, tier, backing, proof }.try_into()?);
        }
        let proofs = proofs.into_iter().map(|(text, _)| text).collect();
        ContentDraft { claims, headline: self.headline, terms: self.terms, proofs, details: *self.details }
            .try_into()
    }

    /// The claims, best first as the holder's node drafted them.
    pub fn claims(&self) -> &[Claim] {
        &self.claims
    }

    /// What the person says about themselves.
    pub fn introduction(&self) -> &Introduction {
        &self.details.introduction
    }

    /// Experience, education and wishes. None of them earns points.
    pub fn particulars(&self) -> &Particulars {
        &self.details.particulars
    }

    /// Roughly where the person lives.
    pub fn area(&self) -> Option<Area> {
        self.details.area
    }

    /// The hours that the person wants to work.
    pub fn hours(&self) -> Option<Hours> {
        self.details.hours
    }

    /// A line of skill labels.
    pub fn headline(&self) -> &str {
        &self.headline
    }

    /// The headline, then the own words in brackets.
    pub fn headline_with_words(&self) -> String {
        match (self.headline(), self.own_words()) {
            (labels, words) if words.is_empty() => labels.to_owned(),
            ("", words) => words.to_string(),
            (labels, words) => format!("{labels}, {words}"),
        }
    }

    /// The holder's own job titles and keywords.
    pub fn own_words(&self) -> &OwnWords {
        &self.details.words
    }

    /// What the holder calls a skill, for those whose vocabulary lacks it: the headline has the labels in the order of the claims.
    pub fn called(&self, skill: &SkillId, vocabulary: &Vocabulary) -> Option<&str> {
        let known = |claim: &Claim| {
            let occupation = || vocabulary.occupation(&claim.skill).map(|one| one.label.as_str());
            vocabulary.get(&claim.skill).map(|skill| skill.label.as_str()).or_else(occupation)
        };
        let mut rest = self.headline();
        for (at, claim) in self.claims().iter().enumerate() {
            let own = known(claim).filter(|label| rest.starts_with(label)).map(str::len);
            let next =
                self.claims().get(at + 1).and_then(known).and_then(|label| rest.find(&format!(", {label}")));
            let end = own.or(next).or_else(|| rest.find(", ")).unwrap_or(rest.len());
            if claim.skill == *skill {
                return rest.get(..end).filter(|label| !label.is_empty());
            }
            rest = rest.get(end..)?.strip_prefix(", ")?;
        }
        None
    }

    /// The name to show for a claim: the vocabulary's, or the holder's for a skill that the vocabulary lacks.
    pub fn label(&self, skill: &SkillId, vocabulary: &Vocabulary) -> String {
        let is_known = vocabulary.get(skill).is_some()
            || vocabulary.occupation(skill).is_some()
            || licence::is_named_credential(skill);
        let called = if is_known { None } else { self.called(skill, vocabulary) };
        called.map_or_else(|| vocabulary.display_name(skill).into_owned(), crate::text::shown)
    }

    /// Terms of engagement.
    pub fn terms(&self) -> &Terms {
        &self.terms
    }

    /// The texts of the proofs that its claims name: SD-JWT VCs with a key binding.
    pub fn proofs(&self) -> &[String] {
        &self.proofs
    }

    /// The claim of a skill.
    pub fn claim(&self, skill: &SkillId) -> Option<&Claim> {
        self.claims().iter().find(|c| c.skill == *skill)
    }
}

/// A summary: content, whose it is, how long it lives, and how its holder is reached.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "SummaryDraft", deny_unknown_fields)]
pub struct Summary {
    format: Format2,
    view: PublicKey,
    sequence: u64,
    issued: Timestamp,
    expires: Timestamp,
    #[serde(serialize_with = "Content::serialize_signed")]
    content: Content,
    reach: Reach,
    present: Present,
    consent: Id,
    #[serde(skip_serializing_if = "Option::is_none")]
    application: Option<Applicant>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    card: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SummaryDraft {
    pub format: Format2,
    pub view: PublicKey,
    pub sequence: u64,
    pub issued: Timestamp,
    pub expires: Timestamp,
    pub content: Content,
    pub reach: Reach,
    pub present: Present,
    pub consent: Id,
    #[serde(default)]
    pub application: Option<Applicant>,
    #[serde(default)]
    pub card: bool,
}

impl TryFrom<SummaryDraft> for Summary {
    type Error = SummaryError;

    fn try_from(d: SummaryDraft) -> Result<Self, SummaryError> {
        let SummaryDraft {
            format,
            view,
            sequence,
            issued,
            expires,
            content,
            reach,
            present,
            consent,
            application,
            card,
        } = d;
        let is_in_time = match application {
            Some(_) => expires == issued,
            None => issued < expires && expires.since_ms(issued) <= LEASE_MAX_MS,
        };
        if !is_in_time {
            return Err(SummaryError::Lease);
        }
        if content.claims.is_empty() && application.is_none() {
            return Err(SummaryError::Empty);
        }
        Summary {
            format,
            view,
            sequence,
            issued,
            expires,
            content,
            reach,
            present,
            consent,
            application,
            card,
        }
        .checked_as_card()
    }
}

impl Summary {
    /// The summary that a consent allows, issued `now`, ending with the consent. `sequence` must exceed every earlier
    /// one of the view.
    ///
    /// # Errors
    /// When the consent does not cover `now` or is for another hub, or the whole is too large.
    pub fn new(
        consent: &Signed<Consent>,
        sequence: u64,
        reach: Reach,
        now: Timestamp,
    ) -> Result<Self, SummaryError> {
        Summary::allowed_by(consent, sequence, reach, now, None)
    }

    /// The same, or with `application` one that has no lease, so that no node keeps it if an employer passes it on.
    pub(crate) fn allowed_by(
        consent: &Signed<Consent>,
        sequence: u64,
        reach: Reach,
        now: Timestamp,
        application: Option<Applicant>,
    ) -> Result<Self, SummaryError> {
        let (id, consent) = (consent.id(), consent.body());
        if !consent.covers(now) || consent.audience().hub().is_some_and(|hub| hub != reach.node()) {
            return Err(SummaryError::NoConsent);
        }
        let summary = Summary::try_from(SummaryDraft {
            format: Format2,
            view: consent.view(),
            sequence,
            issued: now,
            expires: if application.is_some() { now } else { consent.expires() },
            content: consent.content().clone(),
            reach,
            present: consent.present(),
            consent: id,
            application,
            card: false,
        })?;
        if wire::encode(&summary).len() > SUMMARY_BYTES_MAX {
            return Err(SummaryError::TooLarge);
        }
        Ok(summary)
    }

    /// Signs it for the audience that its consent names: restricted if that is the employers of a hub.
    ///
    /// # Panics
    /// When `view` is not the key of its view.
    pub fn sign(self, consent: &Consent, view: &SecretKey) -> Signed<Summary> {
        Signed::sign_for(self, view, consent.audience().hub().is_some())
    }

    /// The pseudonym: the key of this view.
    pub fn view(&self) -> PublicKey {
        self.view
    }

    /// Grows with each publication of a view: max(last + 1, Unix milliseconds).
    pub fn sequence(&self) -> u64 {
        self.sequence
    }

    /// When it was signed.
    pub fn issued(&self) -> Timestamp {
        self.issued
    }

    /// When the lease ends.
    pub fn expires(&self) -> Timestamp {
        self.expires
    }

    /// What it says.
    pub fn content(&self) -> &Content {
        &self.content
    }

    /// How the holder is reached.
    pub fn reach(&self) -> &Reach {
        &self.reach
    }

    /// Who gets a presentation at once.
    pub fn present(&self) -> Present {
        self.present
    }

    /// The consent record that covers it.
    pub fn consent(&self) -> Id {
        self.consent
    }

    /// Who applies with it, if it was signed for an application. It was then never public, and is erased with the application.
    pub fn application(&self) -> Option<Applicant> {
        self.application
    }

    /// Whether it is alive at `now` and was not issued too far ahead of it. That of an application never is.
    pub fn is_current(&self, now: Timestamp) -> bool {
        self.application.is_none() && is_current(self.issued, self.expires, now)
    }
}

/// Whether an item with these times is alive at `now` and was not issued too far ahead of it.
pub(crate) fn is_current(issued: Timestamp, expires: Timestamp, now: Timestamp) -> bool {
    issued <= now.plus_ms(CLOCK_SKEW_MAX_MS) && now < expires
}

impl Statement for Summary {
    const DOMAIN: &'static str = "summary";
    const BYTES_MAX: usize = SUMMARY_BYTES_MAX;
    const WORDS_BYTES_MAX: usize = WORD_LIST_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.view
    }

    fn audience_hub(&self) -> Option<&NodeId> {
        Some(self.reach.node())
    }

    fn attached(&self) -> &str {
        self.content.word_list().as_str()
    }

    fn attach(&mut self, list: WordList) -> bool {
        self.content.attach(list)
    }

    fn decode_kept(bytes: &[u8]) -> Result<Self, WireError> {
        former::summary::lift_kept(bytes).map_or_else(|| wire::decode_kept(bytes), Ok)
    }

    fn lift(bytes: &[u8]) -> Option<Self> {
        former::summary::lift(bytes)
    }
}
