//! The names by which a person's own words state a skill that she has not claimed.
//!
//! Specification: `spec/skills.md`, "Words as a requirement".

use super::{
    names::{self, UNMISTAKABLE, VENDORS},
    patterns::PHRASES,
    words,
};
use crate::vocabulary::{Framework, Kind, Skill, Vocabulary};

/// The names of a skill that mean nothing else wherever they stand: `Kafka`, but not `Access`.
#[doc(hidden)]
pub fn plain_names(skill: &Skill, vocabulary: &Vocabulary) -> Vec<String> {
    let label = names::unqualified(&skill.label);
    let bare = label.split_once(' ').filter(|(vendor, _)| VENDORS.contains(vendor)).map(|(_, name)| name);
    // ESCO lists neighbouring products as alternative labels.
    let has_own_names = skill.framework != Framework::Esco || !names::is_product(skill);
    let mut all = Vec::from_iter([label].into_iter().chain(bare).map(str::to_owned));
    for name in skill.alternatives.iter().filter(|_| has_own_names) {
        if names::listed(name, vocabulary).is_some_and(|named| named.id == skill.id) {
            all.push(name.to_owned());
        }
    }
    all.extend(PHRASES.literals(&skill.label));
    all.retain(|name| is_plain_name(name, skill));
    all
}

/// Whether ESCO merely lists an acronym under a skill whose label does not spell it, and CVs do not use it so: `POS` under
/// *blockchain consensus mechanisms*. It is no name of that skill.
#[doc(hidden)]
pub fn is_stray_acronym(name: &str, skill: &Skill, vocabulary: &Vocabulary) -> bool {
    let (upper, lower) = (name.trim().to_ascii_uppercase(), name.trim().to_ascii_lowercase());
    let has = |name: &str| skill.alternatives.iter().any(|other| other == name);
    let is_listed = skill.framework == Framework::Esco
        && skill.kind != Kind::Unstated
        && upper.bytes().all(|letter| letter.is_ascii_uppercase())
        && has(&upper)
        && !has(&lower);
    let is_spelled = || {
        let label = skill.label.to_lowercase();
        let mut starts = label.match_indices([' ', '-']).map(|(at, _)| at + 1).chain([0]);
        starts.any(|at| {
            let mut letters = label[at..].chars();
            letters.clone().next() == lower.chars().next()
                && lower.chars().all(|letter| letters.any(|other| other == letter))
        })
    };
    is_listed
        && !is_spelled()
        && vocabulary.licence_named(&upper).is_none()
        && names::phrased(&upper, vocabulary).is_none_or(|meant| meant.id != skill.id)
}

/// Whether a name of a skill is more than an ordinary word with other meanings.
#[doc(hidden)]
pub fn is_plain_name(name: &str, skill: &Skill) -> bool {
    match words::split(name).as_slice() {
        [] => false,
        [word] if names::is_common(word) && !word.is_in(UNMISTAKABLE) => {
            !names::is_product(skill) && names::unqualified(&skill.label).eq_ignore_ascii_case(name)
        }
        _ => true,
    }
}
