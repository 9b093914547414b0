//! The skills that a CV claims, and taking them into the profile.

use knackmesh_protocol::{
    credential::cv::{self, ClaimedSkill, Curriculum, CvFormat, Review},
    extraction::Merged,
    vocabulary::Vocabulary,
};

use super::{Claim, ClaimOutcome, Claims};
use crate::{
    api::{Code, Error, Exit, Label, ProfileOrder, ProfileReport, skills::language_note},
    service::names,
};

impl Claims {
    /// Reads the text of a CV.
    pub(super) fn read(
        file: &str,
        format: CvFormat,
        text: &str,
        vocabulary: &Vocabulary,
    ) -> Result<Self, Error> {
        let review = cv::review(format, text, vocabulary)
            .map_err(|e| Error::new(Exit::NotVerified, format!("{file}: {e}"), "export the CV again"))?;
        if format == CvFormat::Text && review.curriculum.skills.is_empty() {
            let note = language_note(review.language).map(|note| format!("; {note}")).unwrap_or_default();
            let message = format!("{file}: it is a text that names no skill, and no credential{note}");
            let hint = "claim skills with `knack profile --claim NAME=LEVEL`; a credential is JSON, a token, or in an image";
            return Err(Error::new(Exit::NotVerified, message, hint).with_code(Code::NO_SKILL_FOUND));
        }
        Ok(Claims::new(file, review, vocabulary))
    }

    fn new(file: &str, review: Review, vocabulary: &Vocabulary) -> Self {
        let Curriculum { format, skills, is_cut, dropped } = review.curriculum;
        let claim = |ClaimedSkill { name, skill, place, level, unclear_level }| {
            let label = skill.as_ref().map(|skill| vocabulary.label(skill).to_owned());
            let is_label_unique =
                label.as_ref().is_some_and(|label| names::claim(label, vocabulary).ok() == skill);
            let sentence = skill.as_ref().and_then(|skill| review.sentences.get(skill)).cloned();
            Claim {
                name,
                skill,
                label,
                level,
                unclear_level,
                place,
                sentence,
                is_label_unique,
                outcome: None,
            }
        };
        Claims {
            file: file.to_owned(),
            format: match format {
                CvFormat::JsonResume => "json-resume",
                CvFormat::Europass | CvFormat::EuropassXml => "europass",
                CvFormat::ReactiveResume => "reactive-resume",
                CvFormat::LinkedIn => "linkedin",
                CvFormat::Text => "text",
            },
            labels: [Label::ClaimedOnly],
            skills: skills.into_iter().map(claim).collect(),
            cut: is_cut,
            dropped,
            claimed: false,
            unread: review.unread,
            language: review.language,
        }
    }

    /// The order that takes them into a profile. Notes the outcome of each.
    pub(super) fn order(&mut self, profile: &ProfileReport) -> ProfileOrder {
        let known = self.skills.iter().filter_map(|claim| Some((claim.skill.clone()?, claim.level)));
        let (order, outcomes) = profile.import(&known.collect::<Vec<_>>());
        for (claim, merged) in self.skills.iter_mut().filter(|claim| claim.skill.is_some()).zip(outcomes) {
            claim.outcome = Some(match merged {
                Merged::Claimed(level) => ClaimOutcome::Claimed(level),
                Merged::Kept(level) => ClaimOutcome::Kept(level),
                _ => ClaimOutcome::NoRoom,
            });
        }
        order
    }
}
