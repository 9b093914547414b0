//! The summaries that are cards: a few claims without levels, a country, and nothing else.
//!
//! Specification: `spec/card.md`.

use super::{Claim, Content, Summary, SummaryError, Terms};
use crate::{consent::Present, limits::CARD_SKILLS_MAX, skill::SkillId, terms::Region, vocabulary::licence};

impl Content {
    /// The content of a card. The claims are sorted, so that their order tells nothing of levels or proofs.
    pub(crate) fn of_card<'a>(
        occupation: &SkillId,
        region: &Region,
        others: impl IntoIterator<Item = &'a SkillId>,
    ) -> Content {
        let mut others = Vec::from_iter(others);
        others.sort_by_key(|skill| (!licence::is_exact(skill), *skill));
        let claims = [occupation].into_iter().chain(others).map(|skill| Claim::bare(skill.clone(), None));
        let terms = Terms { region: Some(Region::known(region.country())), ..Terms::default() };
        Content { claims: claims.collect(), terms, ..Content::default() }
    }

    /// The occupation and the country, if this says no more than a card may.
    pub fn card_group(&self) -> Option<(&SkillId, &Region)> {
        let (occupation, others) = self.claims.split_first()?;
        let (occupation, country) = (occupation.skill(), self.terms.region.as_ref()?);
        let others = || others.iter().map(Claim::skill);
        let is_allowed = |id: &SkillId| match licence::is_exact(id) {
            true => !licence::is_named_credential(id) && licence::is_statutory(id),
            false => !id.is_occupation(),
        };
        let is_card = occupation.is_occupation()
            && others().all(is_allowed)
            && others().filter(|id| !licence::is_exact(id)).count() <= CARD_SKILLS_MAX
            && *self == Content::of_card(occupation, country, others());
        is_card.then_some((occupation, country))
    }
}

impl Summary {
    /// Whether it is the card of a hub's member. A card has no mailbox, and is nobody's candidate.
    pub fn is_card(&self) -> bool {
        self.card
    }

    /// The same, marked as a card.
    pub(crate) fn into_card(self) -> Result<Summary, SummaryError> {
        Summary { card: true, ..self }.checked_as_card()
    }

    /// Refuses a card that says more than a card may.
    pub(super) fn checked_as_card(self) -> Result<Summary, SummaryError> {
        let is_plain = || self.application.is_none() && self.present == Present::Ask;
        let is_legal = !self.card || (is_plain() && self.content.card_group().is_some());
        if is_legal { Ok(self) } else { Err(SummaryError::Card) }
    }
}
