//! A summary's content with fewer claims or words.

use std::collections::{BTreeMap, BTreeSet};

use super::{Claim, Content, ContentDraft, SummaryError, selection};
use crate::{
    keywords::OwnWords,
    skill::{Level, SkillId},
    vocabulary::{Vocabulary, licence},
};

impl Content {
    /// The same with no other claims than those that `keep` names, and a headline of these without own words.
    ///
    /// # Errors
    /// When nothing is left to publish.
    pub fn showing(
        self,
        keep: impl Fn(&SkillId) -> bool,
        vocabulary: &Vocabulary,
    ) -> Result<Content, SummaryError> {
        let mut claims: Vec<Claim> =
            self.claims().iter().filter(|claim| keep(&claim.skill)).cloned().collect();
        let headline = selection::headline(&claims, &OwnWords::default(), vocabulary);
        if !claims.is_empty() {
            claims.extend_from_slice(self.place_claims());
        }
        ContentDraft { claims, headline, terms: self.terms, proofs: Vec::new() }.try_into()
    }

    /// The same with only the own words in its headline.
    pub(crate) fn without_labels(self) -> Content {
        let words = self.own_words();
        Content { headline: if words.is_empty() { String::new() } else { words.to_string() }, ..self }
    }

    /// The same without these claims and their proofs. Own words, the introduction, the place and the terms stay.
    ///
    /// # Errors
    /// When no claim is left.
    pub fn without(
        &self,
        skills: &BTreeSet<SkillId>,
        vocabulary: &Vocabulary,
    ) -> Result<Content, SummaryError> {
        self.without_backing(skills, &BTreeMap::new(), vocabulary)
    }

    /// The same, but a backed skill that is also among the holder's `own` claims stays self-declared, at no higher level.
    /// A licence does not.
    #[doc(hidden)]
    pub fn without_backing(
        &self,
        skills: &BTreeSet<SkillId>,
        own: &BTreeMap<SkillId, Level>,
        vocabulary: &Vocabulary,
    ) -> Result<Content, SummaryError> {
        let kept: Vec<&Claim> = self.claims().iter().filter(|claim| !skills.contains(&claim.skill)).collect();
        let proofs = self.proofs_of(&kept);
        let remainder = |claim: &Claim| {
            if !skills.contains(&claim.skill) {
                return Some(Claim { proof: None, ..claim.clone() });
            }
            let level = own
                .get(&claim.skill)
                .filter(|_| claim.backing.is_some() && !licence::is_exact(&claim.skill))?;
            Some(Claim::bare(claim.skill.clone(), claim.level.min(*level)))
        };
        let mut claims: Vec<Claim> = self.claims().iter().filter_map(remainder).collect();
        let headline = selection::headline(&claims, &self.own_words(), vocabulary);
        if !claims.is_empty() {
            claims.extend_from_slice(&self.claims[self.skills..]);
        }
        Content::try_from(ContentDraft { claims, headline, terms: self.terms.clone(), proofs: Vec::new() })?
            .with_proofs(proofs)
    }
}
