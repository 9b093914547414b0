//! A summary's content with fewer claims or words.

use std::collections::{BTreeMap, BTreeSet};

use super::{Claim, Content, ContentDraft, Details, OVERHEAD_BYTES, Particulars, SummaryError, selection};
use crate::{
    limits::SUMMARY_BYTES_MAX,
    skill::{Rating, SkillId},
    vocabulary::{Vocabulary, licence},
};

impl Content {
    /// The same with no other claims than those that `keep` names, and a headline of these. Own words, the word list, the
    /// introduction and the particulars go.
    ///
    /// # Errors
    /// When nothing is left to publish.
    pub fn showing(
        self,
        keep: impl Fn(&SkillId) -> bool,
        vocabulary: &Vocabulary,
    ) -> Result<Content, SummaryError> {
        let claims: Vec<Claim> = self.claims().iter().filter(|claim| keep(&claim.skill)).cloned().collect();
        let headline = selection::headline(&claims, vocabulary);
        let details = Details { area: self.area(), hours: self.hours(), ..Details::default() };
        ContentDraft { claims, headline, terms: self.terms, proofs: Vec::new(), details }.try_into()
    }

    /// Whether a summary has room for it.
    pub(crate) fn fits(&self) -> bool {
        self.signed_size() + OVERHEAD_BYTES <= SUMMARY_BYTES_MAX
    }

    /// The same without its headline, whose labels only repeat the claims.
    #[must_use]
    pub fn without_labels(self) -> Content {
        Content { headline: String::new(), ..self }
    }

    /// The same, without its headline if it is too large with it.
    pub(crate) fn fitted(self) -> Content {
        if self.fits() { self } else { self.without_labels() }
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
        own: &BTreeMap<SkillId, Rating>,
        vocabulary: &Vocabulary,
    ) -> Result<Content, SummaryError> {
        let kept: Vec<&Claim> = self.claims().iter().filter(|claim| !skills.contains(&claim.skill)).collect();
        let proofs = self.proofs_of(&kept);
        let remainder = |claim: &Claim| {
            if !skills.contains(&claim.skill) {
                return Some(Claim { proof: None, ..claim.clone() });
            }
            let own = own
                .get(&claim.skill)
                .filter(|_| claim.backing.is_some() && !licence::is_exact(&claim.skill))?;
            let rating = match (*own, claim.rating()) {
                (Rating::Stated(own), Rating::Stated(published)) => Rating::Stated(own.min(published)),
                (Rating::Stated(_), published) => published,
                (own, _) => own,
            };
            Some(Claim::bare(claim.skill.clone(), rating))
        };
        self.with_claims(self.claims().iter().filter_map(remainder).collect(), proofs, vocabulary)
    }

    /// The same with these claims self-declared: without issuer, month, commitment and proof. Those that are a credential's
    /// title go.
    ///
    /// # Errors
    /// When no claim is left.
    pub fn self_declaring(
        &self,
        skills: &BTreeSet<SkillId>,
        vocabulary: &Vocabulary,
    ) -> Result<Content, SummaryError> {
        let kept: Vec<&Claim> = self.claims().iter().filter(|claim| !skills.contains(&claim.skill)).collect();
        let remainder = |claim: &Claim| match skills.contains(&claim.skill) {
            true if licence::is_named_credential(&claim.skill) => None,
            true => Some(Claim::bare(claim.skill.clone(), claim.rating())),
            false => Some(Claim { proof: None, ..claim.clone() }),
        };
        let mut claims: Vec<Claim> = self.claims().iter().filter_map(remainder).collect();
        // The order must not tell which claims a credential backs.
        selection::sort(&mut claims);
        self.with_claims(claims, self.proofs_of(&kept), vocabulary)
    }

    /// The same with other particulars.
    ///
    /// # Errors
    /// When they are not legal.
    pub fn with_particulars(&self, particulars: Particulars) -> Result<Content, SummaryError> {
        let details = Details { particulars, ..Details::clone(&self.details) };
        let (claims, headline, terms) = (self.claims.clone(), self.headline.clone(), self.terms.clone());
        Content::try_from(ContentDraft { claims, headline, terms, proofs: self.proofs.clone(), details })
    }

    fn with_claims(
        &self,
        claims: Vec<Claim>,
        proofs: Vec<(String, Vec<SkillId>)>,
        vocabulary: &Vocabulary,
    ) -> Result<Content, SummaryError> {
        let headline = selection::headline(&claims, vocabulary);
        let (terms, details) = (self.terms.clone(), Details::clone(&self.details));
        let content =
            Content::try_from(ContentDraft { claims, headline, terms, proofs: Vec::new(), details })?;
        content.with_proofs(proofs).map(Content::fitted)
    }
}
