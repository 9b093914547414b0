//! A credential's name as a claim: holding "Senior Project Lead" can be required like a skill.
//!
//! Specification: `spec/skills.md`, "Licences and named credentials".

use super::{Credential, name_of};
use crate::{
    limits::SHOWN_TEXT_BYTES_MAX,
    skill::{Level, SkillId, Tier},
    vocabulary::{Vocabulary, licence},
};

impl Credential {
    /// The licences and named credentials that it proves by its name or its achievement's.
    pub fn name_ids(&self) -> Vec<SkillId> {
        // The slug stays valid when a later release adds the name to the licence table.
        let ids = |name: String| [licence::credential_id(&name), licence::slug_id(&name)];
        let mut ids: Vec<SkillId> = self.awarded_names().flat_map(ids).flatten().collect();
        ids.sort();
        ids.dedup();
        ids
    }

    /// The name to publish as a claim. `None` if it only lists the skills or qualifies its one licence, or contains the subject's stated name.
    pub fn name_claim(&self) -> Option<SkillId> {
        let name = self.awarded_names().next()?;
        let skills: Vec<String> = self.skills().into_iter().map(|skill| skill.name).collect();
        let person = self.subject_object().and_then(|subject| subject.get("name")).and_then(name_of);
        let is_personal = person.is_some_and(|person| name.to_lowercase().contains(&person.to_lowercase()));
        // `Registered Nurse licence: seen by …`
        let qualifies = name.split_once(": ").is_some_and(|(first, _)| {
            matches!(&self.skills()[..], [only] if licence::get(&only.skill).is_some_and(|known| known.label == first))
        });
        licence::credential_id(&name)
            .filter(|_| !is_personal && !qualifies && !lists(&name, &skills.join(", ")))
    }

    /// Everything that it proves, with the highest required level that it satisfies: any level, for a licence.
    pub fn attainments(&self) -> Vec<(SkillId, Level)> {
        let skills = self.skills().into_iter().map(|achieved| {
            let level = if licence::is_exact(&achieved.skill) { Level::MAX } else { achieved.proven_level() };
            (achieved.skill, level)
        });
        skills.chain(self.name_ids().into_iter().map(|id| (id, Level::MAX))).collect()
    }

    /// The statutory licences among its skills, and `with_title` one that its title names.
    #[doc(hidden)]
    pub fn statutory_licences(&self, with_title: bool, vocabulary: Option<&Vocabulary>) -> Vec<SkillId> {
        let mut stated = if with_title { self.name_ids() } else { Vec::new() };
        for achieved in self.skills() {
            stated.push(vocabulary.map(|known| achieved.known_by(known)).unwrap_or(achieved.skill));
        }
        let mut licences: Vec<SkillId> = stated.iter().filter_map(licence::statutory).cloned().collect();
        licences.sort();
        licences.dedup();
        licences
    }

    /// The achievement's name, then its own. Endorsements and recorded work award no title.
    fn awarded_names(&self) -> impl Iterator<Item = String> {
        let achievement = self.subject_object().and_then(|subject| subject.get("achievement"));
        let names = [achievement.and_then(|a| a.get("name")), self.statements().get("name")];
        names.into_iter().flatten().filter(|_| self.tier() >= Tier::Issuer).filter_map(name_of)
    }
}

/// Whether `name`, which may be shortened for display, is the list of `skills` in any order: RDF does not sign the order.
fn lists(name: &str, skills: &str) -> bool {
    let (mut named, mut skills): (Vec<_>, Vec<_>) =
        (name.split(", ").collect(), skills.split(", ").collect());
    if name.len() + size_of::<char>() >= SHOWN_TEXT_BYTES_MAX {
        return name
            .trim_end_matches(',')
            .split(", ")
            .all(|part| skills.iter().any(|skill| skill.starts_with(part)));
    }
    named.sort_unstable();
    skills.sort_unstable();
    named == skills
}
