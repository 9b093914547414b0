//! The claims that a holder could publish, and the selection of those that fit into a summary.

use std::{cmp::Reverse, collections::BTreeSet};

use super::{
    Backing, Claim, Content, ContentDraft, Introduction, Month, Opening, Salt, SummaryError, Terms,
    introduction,
};
use crate::{
    credential::VerifiedCredential,
    key::SecretKey,
    keywords::OwnWords,
    limits::{CLAIMS_MAX, HEADLINE_BYTES_MAX, INTRODUCTION_PARTS_MAX, OCCUPATIONS_MAX},
    place::{Area, Hours, is_place_claim},
    skill::{Level, SkillId},
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};

/// Any number of claims, with the openings of the backed ones.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    claims: Vec<Claim>,
    openings: Vec<Opening>,
    /// The area and the hours, which follow the claims and count towards their limit.
    place: Vec<Claim>,
    /// Likewise, before them.
    introduction: Vec<Claim>,
    words: OwnWords,
    is_discreet: bool,
}

impl Opening {
    const NO_SALT: Salt = Salt([0; 32]);

    fn uncommitted(self) -> Opening {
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
        bare: &[(SkillId, Level)],
        vocabulary: &Vocabulary,
        view: &SecretKey,
    ) -> Selection {
        let mut selection = Selection::default();
        for verified in credentials {
            for achieved in verified.credential().skills() {
                let skill = achieved.known_by(vocabulary);
                // Where the issuer states no level, the holder may.
                let own = bare.iter().find(|(own, _)| *own == skill && !licence::is_exact(own));
                let level = achieved.level.or(own.map(|(_, level)| *level)).unwrap_or(Level::MIN);
                selection.back(skill, level, verified, view);
            }
        }
        for (skill, level) in bare {
            if !selection.contains(skill) {
                selection.claims.push(Claim::bare(skill.clone(), *level));
            }
        }
        selection
    }

    /// Adds the claim to hold a credential of this name, if it has a name to publish.
    pub fn add_name(&mut self, verified: &VerifiedCredential, view: &SecretKey) {
        if let Some(id) = verified.credential().name_claim() {
            self.back(id, Level::MIN, verified, view);
        }
    }

    /// Claims `skill` at the holder's own `level` and without backing, if its credential states a lower one.
    pub fn prefer_own(&mut self, skill: &SkillId, level: Level) {
        if let Some(claim) = self.claims.iter_mut().find(|c| c.skill == *skill && c.level < level) {
            *claim = Claim::bare(skill.clone(), level);
            self.openings.retain(|opening| opening.skill != *skill);
        }
    }

    /// States an area and hours. Each takes the room of one claim.
    pub fn set_place(&mut self, area: Option<Area>, hours: Option<Hours>) {
        let ids = area.map(Area::id).into_iter().chain(hours.map(Hours::id));
        self.place = ids.map(|id| Claim::bare(id, Level::MIN)).collect();
    }

    /// States an introduction. Its career stage and each part of its text take the room of one claim.
    pub fn set_introduction(&mut self, introduction: &Introduction) {
        self.introduction = introduction.ids().into_iter().map(|id| Claim::bare(id, Level::MIN)).collect();
    }

    /// States own job titles and keywords. They take no claim's room, only that of labels in the headline.
    pub fn set_words(&mut self, words: OwnWords) {
        self.words = words;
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

    /// How many claims fit.
    pub fn room(&self) -> usize {
        CLAIMS_MAX - self.place.len() - self.introduction.len()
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
            (is_unproven_skill, section, Reverse((claim.tier, claim.level)), &claim.skill)
        });
        let fitting =
            ranked.iter().enumerate().filter(|(at, c)| *at < OCCUPATIONS_MAX || !c.skill.is_occupation());
        let kept: BTreeSet<SkillId> =
            fitting.take(self.room()).map(|(_, claim)| claim.skill.clone()).collect();
        self.retain(|skill| kept.contains(skill))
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
                self.claims.into_iter().map(|claim| Claim::bare(claim.skill, claim.level)).collect();
            self.openings = self.openings.into_iter().map(Opening::uncommitted).collect();
        }
        self.sort();
        let headline = headline(&self.claims, &self.words, vocabulary);
        if !self.claims.is_empty() {
            self.claims.append(&mut self.introduction);
            self.claims.append(&mut self.place);
        }
        Ok((
            ContentDraft { claims: self.claims, headline, terms, proofs: Vec::new() }.try_into()?,
            self.openings,
        ))
    }

    fn sort(&mut self) {
        let all = self.claims.clone();
        self.claims.sort_by_cached_key(|claim| {
            (section(claim, &all), Reverse((claim.tier, claim.level)), claim.skill.clone())
        });
    }

    /// Adds a claim that a credential backs, unless an equal or better one is there.
    fn back(&mut self, skill: SkillId, level: Level, verified: &VerifiedCredential, view: &SecretKey) {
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
            awarded: Month::of(credential.valid_from().unwrap_or(Timestamp::EPOCH)),
            commitment: salt.commit(credential.id()),
        };
        self.openings.push(Opening { skill: skill.clone(), credential: credential.id(), salt });
        self.claims.push(Claim { skill, level, tier, backing: Some(backing), proof: None });
    }
}

/// Whether an id carries an introduction, an area or hours. Earlier releases take these for skills, and name them in inquiries.
pub fn is_detail_claim(id: &SkillId) -> bool {
    is_place_claim(id) || introduction::is_part(id)
}

/// Where the skills end, and where the area and the hours begin. The first claim is always a skill.
pub(super) fn boundaries(claims: &[Claim]) -> (usize, usize) {
    let without_last = |count: usize, is_meant: fn(&SkillId) -> bool| match &claims[..count] {
        [_, .., last] if last.backing.is_none() && last.level == Level::MIN && is_meant(&last.skill) => {
            count - 1
        }
        _ => count,
    };
    let before_hours = without_last(claims.len(), |id| Hours::of_id(id).is_some());
    let place = without_last(before_hours, |id| Area::of_id(id).is_some());
    ((0..=INTRODUCTION_PARTS_MAX).fold(place, |count, _| without_last(count, introduction::is_part)), place)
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

/// Labels joined by commas, as many whole ones as fit before the own words.
pub(super) fn headline(claims: &[Claim], words: &OwnWords, vocabulary: &Vocabulary) -> String {
    let end = if words.is_empty() { String::new() } else { format!(", {words}") };
    let mut line = String::new();
    for claim in claims.iter().take_while(|claim| section(claim, claims) != Section::CredentialName) {
        let label: String =
            vocabulary.display_name(&claim.skill).chars().filter(|c| !c.is_control()).collect();
        let separator = if line.is_empty() { "" } else { ", " };
        if line.len() + separator.len() + label.len() + end.len() > HEADLINE_BYTES_MAX {
            break;
        }
        line.push_str(separator);
        line.push_str(&label);
    }
    if line.is_empty() { end.trim_start_matches(", ").to_owned() } else { line + &end }
}
