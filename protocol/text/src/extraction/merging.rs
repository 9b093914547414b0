//! How imported claims join those that a profile already has.

use std::collections::BTreeMap;

use crate::{
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX},
    skill::{Level, SkillId},
};

/// What an import does with one proposed claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Merged {
    /// It is added, or raised, to this level, if the import states one.
    Claimed(Option<Level>),
    /// The profile keeps its own level: the import states none, or no higher one.
    Kept(Option<Level>),
    /// The profile already has [`CLAIMS_MAX`] claims, or [`OCCUPATIONS_MAX`] occupations.
    NoRoom,
}

/// The outcome of each proposed claim, in order. No claim is lowered or removed.
pub fn merge(
    mut held: BTreeMap<SkillId, Option<Level>>,
    proposed: &[(SkillId, Option<Level>)],
) -> Vec<Merged> {
    let outcome = |(skill, stated): &(SkillId, Option<Level>)| match held.get(skill) {
        Some(own) if skill.is_occupation() && Level::counted(*stated) <= Level::counted(*own) => {
            Merged::Kept(*own)
        }
        Some(own) if !skill.is_occupation() && stated <= own => Merged::Kept(*own),
        None if held.len() >= CLAIMS_MAX => Merged::NoRoom,
        None if skill.is_occupation()
            && held.keys().filter(|id| id.is_occupation()).count() >= OCCUPATIONS_MAX =>
        {
            Merged::NoRoom
        }
        _ => {
            held.insert(skill.clone(), *stated);
            Merged::Claimed(*stated)
        }
    };
    proposed.iter().map(outcome).collect()
}

/// The level that a CV's proposal is claimed with. The reader ranks occupations by level: the main one gets none, and an
/// earlier or lesser one keeps the weight that puts it behind.
pub fn claimed_level(skill: &SkillId, read: Option<Level>) -> Option<Level> {
    read.filter(|level| !skill.is_occupation() || *level != Level::UNSTATED)
}
