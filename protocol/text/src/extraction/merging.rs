//! How imported claims join those that a profile already has.

use std::collections::BTreeMap;

use crate::{
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX},
    skill::{Level, SkillId},
};

/// What an import does with one proposed claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Merged {
    /// It is added, or raised, to this level.
    Claimed(Level),
    /// The profile keeps its own level: the import states none, or no higher one.
    Kept(Level),
    /// The profile already has [`CLAIMS_MAX`] claims, or [`OCCUPATIONS_MAX`] occupations.
    NoRoom,
}

/// The outcome of each proposed claim, in order. No claim is lowered or removed.
pub fn merge(mut held: BTreeMap<SkillId, Level>, proposed: &[(SkillId, Option<Level>)]) -> Vec<Merged> {
    let outcome = |(skill, stated): &(SkillId, Option<Level>)| match held.get(skill) {
        Some(own) if *stated <= Some(*own) => Merged::Kept(*own),
        None if held.len() >= CLAIMS_MAX => Merged::NoRoom,
        None if skill.is_occupation()
            && held.keys().filter(|id| id.is_occupation()).count() >= OCCUPATIONS_MAX =>
        {
            Merged::NoRoom
        }
        _ => {
            let level = stated.unwrap_or(Level::UNSTATED);
            held.insert(skill.clone(), level);
            Merged::Claimed(level)
        }
    };
    proposed.iter().map(outcome).collect()
}
