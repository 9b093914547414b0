//! Related skills and job readiness. All CVs and adverts here are sample data, and the expected results are model-labelled.

mod jobs;
mod relations;
mod rules;

use knackmesh_protocol::{
    skill::SkillId,
    vocabulary::{Meaning, Vocabulary},
};

/// The skill, licence or occupation of this name.
fn id(name: &str) -> SkillId {
    match Vocabulary::standard().meaning(name) {
        Some(Meaning::Skill(skill)) => skill.id.clone(),
        Some(Meaning::Occupation(occupation)) => occupation.id.clone(),
        _ => panic!("`{name}` has no single meaning"),
    }
}
