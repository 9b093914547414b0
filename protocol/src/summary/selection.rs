//! The claims that a holder could publish, and the selection of those that fit into a summary.

use std::{cmp::Reverse, collections::BTreeSet};

use super::{
    Backing, Claim, Content, ContentDraft, Details, Introduction, Month, OVERHEAD_BYTES, Opening,
    Particulars, Salt, SummaryError, Terms,
};
use crate::{
    credential::VerifiedCredential,
    key::SecretKey,
    keywords::OwnWords,
    limits::{CLAIMS_MAX, HEADLINE_BYTES_MAX, OCCUPATIONS_MAX, SUMMARY_BYTES_MAX},
    place::{Area, Hours},
    skill::{Level, Rating, SkillId},
    vocabulary::{Vocabulary, licence},
    wire,
    wording::WordList,
};

/// The longest terms, encoded.
const TERMS_BYTES: usize = 128;

/// Any number of claims, with the openings of the backed ones.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    claims: Vec<Claim>,
    openings: Vec<Opening>,
    details: Details,
    is_discreet: bool,
}

impl Opening {
    const NO_SALT: Salt = Salt([0; 32]);

    /// The same for a claim that is published as self-declared. An answer can still present the credential.
    #[must_use]
    pub fn uncommitted(self) -> Opening {
        Opening { salt: Opening::NO_SALT, ..self }
    }

    /// Whether a summary has a commitment for it. Otherwise it only names a credential, and is never sent.
    pub(crate) fn is_committed(&self) -> bool {
        self.salt != Opening::NO_SALT
    }
}

/// The sections of a summary, in order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Section {
    Occupation,
    Licence,
    Skill,
    /// The name of a credential that also backs another claim.
    CredentialName,
}

impl Selection {
    /// For each skill the best-backed claim of the credentials, else the bare one. Salts come from the view's secret key.
    pub fn new(
        credentials: &[VerifiedCredential],
        bare: &[(SkillId, impl Into<Rating> + Copy)],
        vocabulary: &Vocabulary,
        view: &SecretKey,
    ) -> Selection {
        let mut selection = Selection::default();
        for verified in credentials {
            for achieved in verified.credential().skills() {
                let skill = achieved.known_by(vocabulary);
                // Where the issuer states no level, the holder may. A licence has none, and always states the lowest.
                let own: Rating = match licence::is_exact(&skill) {
                    true => Level::MIN.into(),
                    false => bare
                        .iter()
                        .find(|(own, _)| *own == skill)
                        .map_or(Rating::Unstated, |(_, rating)| (*rating).into()),
                };
                let own = Claim::bare(skill, own);
                let claim = match achieved.level {
                    Some(level) => Claim { level: Some(level), weight: None, ..own },
                    None => own,
                };
                selection.back(claim, verified, view);
            }
        }
        for (skill, rating) in bare {
            if !selection.contains(skill) {
                selection.claims.push(Claim::bare(skill.clone(), *rating));
            }
        }
        selection
    }

    /// Adds the claim to hold a credential of this name, if it has a name to publish.
    pub fn add_name(&mut self, verified: &VerifiedCredential, view: &SecretKey) {
        if let Some(id) = verified.credential().name_claim() {
            self.back(Claim::bare(id, Level::MIN), verified, view);
        }
    }

    /// Claims `skill` at the holder's own `level` and without backing, if its credential states a lower one.
    pub fn prefer_own(&mut self, skill: &SkillId, level: Level) {
        if let Some(claim) =
            self.claims.iter_mut().find(|c| c.skill == *skill && c.level.is_some_and(|own| own < level))
        {
            *claim = Claim::bare(skill.clone(), level);
            self.openings.retain(|opening| opening.skill != *skill);
        }
    }

    /// States an area and hours.
    pub fn set_place(&mut self, area: Option<Area>, hours: Option<Hours>) {
        (self.details.area, self.details.hours) = (area, hours);
    }

    /// States an introduction.
    pub fn set_introduction(&mut self, introduction: &Introduction) {
        self.details.introduction.clone_from(introduction);
    }

    /// States own job titles and keywords.
    pub fn set_words(&mut self, words: OwnWords) {
        self.details.words = words;
    }

    /// States the words of her CV.
    pub fn set_word_list(&mut self, list: WordList) {
        self.details.word_list = list.into();
    }

    /// States particulars, which must be [legal](Particulars::is_legal).
    pub fn set_particulars(&mut self, particulars: Particulars) {
        self.details.particulars = particulars;
    }

    /// Has the content name no issuer, month or commitment. The openings still say which credentials an answer can present.
    pub fn set_discreet(&mut self) {
        self.is_discreet = true;
    }

    /// Removes the claims that name a credential by its title, and returns their openings, which commit to nothing.
    pub fn remove_titles(&mut self) -> Vec<Opening> {
        self.claims.retain(|claim| !licence::is_named_credential(&claim.skill));
        let titled = self.openings.extract_if(.., |opening| licence::is_named_credential(&opening.skill));
        titled.map(Opening::uncommitted).collect()
    }

    /// Adds the backed claims of `withheld` as self-declared ones, where no other credential backs them. Their titles are not
    /// added: it returns the openings of those.
    pub fn add_self_declared(&mut self, mut withheld: Selection) -> Vec<Opening> {
        let mut titled = withheld.remove_titles();
        titled.retain(|opening| !self.contains(&opening.skill));
        for opening in withheld.openings {
            let Some(claim) = withheld.claims.iter().find(|claim| claim.skill == opening.skill) else {
                continue;
            };
            if !self.contains(&claim.skill) {
                self.claims.push(Claim::bare(claim.skill.clone(), claim.rating()));
            }
            if self.openings.iter().all(|own| own.skill != opening.skill) {
                self.openings.push(opening.uncommitted());
            }
        }
        titled
    }

    /// Whether there is a claim of `skill`.
    pub fn contains(&self, skill: &SkillId) -> bool {
        self.claims.iter().any(|claim| claim.skill == *skill)
    }

    /// Keeps the claims that `keep` accepts, and returns the others.
    pub fn retain(&mut self, keep: impl Fn(&SkillId) -> bool) -> Vec<SkillId> {
        self.sort();
        self.openings.retain(|opening| keep(&opening.skill));
        self.claims.extract_if(.., |claim| !keep(&claim.skill)).map(|claim| claim.skill).collect()
    }

    /// Removes and returns the claims over the limits: unproven skills first, occupations and licences last.
    pub fn truncate(&mut self) -> Vec<SkillId> {
        let mut ranked: Vec<&Claim> = self.claims.iter().collect();
        ranked.sort_by_cached_key(|&claim| {
            let section = section(claim, &self.claims);
            let is_unproven_skill = section == Section::Skill && claim.backing.is_none();
            (is_unproven_skill, section, Reverse((claim.tier, claim.counted_level())), &claim.skill)
        });
        let fitting =
            ranked.iter().enumerate().filter(|(at, c)| *at < OCCUPATIONS_MAX || !c.skill.is_occupation());
        let mut room = Some(self.bytes_for_claims());
        let has_room = |claim: &&Claim| {
            let published =
                Claim { backing: claim.backing.clone().filter(|_| !self.is_discreet), ..(*claim).clone() };
            room = room.and_then(|bytes| bytes.checked_sub(wire::encode(&published).len()));
            room.is_some()
        };
        let fitting = fitting.take(CLAIMS_MAX).map(|(_, claim)| *claim).take_while(has_room);
        let kept: BTreeSet<SkillId> = fitting.map(|claim| claim.skill.clone()).collect();
        self.retain(|skill| kept.contains(skill))
    }

    fn bytes_for_claims(&self) -> usize {
        let rest = Content {
            claims: Vec::new(),
            headline: String::new(),
            terms: Terms::default(),
            proofs: Vec::new(),
            details: Box::new(self.details.clone()),
        };
        (SUMMARY_BYTES_MAX - OVERHEAD_BYTES - TERMS_BYTES).saturating_sub(rest.signed_size())
    }

    /// The content of a summary with these claims.
    ///
    /// # Errors
    /// When nothing, or too much, would be published.
    pub fn content(
        mut self,
        terms: Terms,
        vocabulary: &Vocabulary,
    ) -> Result<(Content, Vec<Opening>), SummaryError> {
        if self.is_discreet {
            // Before sorting, so that the order does not tell which claims a credential backs.
            self.claims =
                self.claims.iter().map(|claim| Claim::bare(claim.skill.clone(), claim.rating())).collect();
            self.openings = self.openings.into_iter().map(Opening::uncommitted).collect();
        }
        self.sort();
        self.details.particulars.fluency.retain(|(language, _)| terms.languages.contains(language));
        let headline = headline(&self.claims, vocabulary);
        let draft =
            ContentDraft { claims: self.claims, headline, terms, proofs: Vec::new(), details: self.details };
        Ok((Content::try_from(draft)?.fitted(), self.openings))
    }

    fn sort(&mut self) {
        sort(&mut self.claims);
    }

    /// Adds a claim that a credential backs, unless an equal or better one is there.
    fn back(&mut self, stated: Claim, verified: &VerifiedCredential, view: &SecretKey) {
        let Claim { skill, level, weight, .. } = stated;
        let (credential, tier) = (verified.credential(), verified.tier());
        // A claim names its issuer by a DID, so that seekers can recognise it.
        let Some(issuer) = credential.issuer_did() else { return };
        if let Some(at) = self.claims.iter().position(|claim| claim.skill == skill) {
            if (tier, level) <= (self.claims[at].tier, self.claims[at].level) {
                return;
            }
            self.claims.remove(at);
            self.openings.retain(|opening| opening.skill != skill);
        }
        let salt = Salt::of(view, credential.id());
        let backing = Backing {
            issuer: issuer.clone(),
            awarded: Month::of_award(credential),
            commitment: salt.commit(credential.id()),
        };
        self.openings.push(Opening { skill: skill.clone(), credential: credential.id(), salt });
        self.claims.push(Claim { skill, level, weight, tier, backing: Some(backing), proof: None });
    }
}

/// Puts claims into the order of a summary.
pub(super) fn sort(claims: &mut [Claim]) {
    let all = claims.to_vec();
    claims.sort_by_cached_key(|claim| {
        (section(claim, &all), Reverse((claim.tier, claim.counted_level())), claim.skill.clone())
    });
}

fn section(claim: &Claim, all: &[Claim]) -> Section {
    let shares_credential =
        |other: &Claim| other.backing == claim.backing && !licence::is_named_credential(&other.skill);
    if claim.skill.is_occupation() {
        Section::Occupation
    } else if !licence::is_exact(&claim.skill) {
        Section::Skill
    } else if licence::is_named_credential(&claim.skill)
        && claim.backing.is_some()
        && all.iter().any(shares_credential)
    {
        Section::CredentialName
    } else {
        Section::Licence
    }
}

/// Labels joined by commas, as many whole ones as fit.
pub(super) fn headline(claims: &[Claim], vocabulary: &Vocabulary) -> String {
    let mut line = String::new();
    for claim in claims.iter().take_while(|claim| section(claim, claims) != Section::CredentialName) {
        let label: String =
            vocabulary.display_name(&claim.skill).chars().filter(|c| !c.is_control()).collect();
        let separator = if line.is_empty() { "" } else { ", " };
        if line.len() + separator.len() + label.len() > HEADLINE_BYTES_MAX {
            break;
        }
        line.push_str(separator);
        line.push_str(&label);
    }
    line
}
