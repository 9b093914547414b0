//! The names by which a person's own words state a skill that she has not claimed.
//!
//! Specification: `spec/skills.md`, "Words as a requirement".

use super::{
    names::{self, UNMISTAKABLE, VENDORS},
    patterns::PHRASES,
    words,
};
use crate::vocabulary::{Framework, Skill, Vocabulary};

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
