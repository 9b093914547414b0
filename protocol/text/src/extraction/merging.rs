//! How imported claims join those that a profile already has.

use std::collections::BTreeMap;

use crate::{
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX},
    skill::{Rating, SkillId},
};

/// What an import does with one proposed claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Merged {
    /// It is added, or raised, to this rating.
    Claimed(Rating),
    /// The profile keeps its own rating: the import has no higher one.
    Kept(Rating),
    /// The profile already has [`CLAIMS_MAX`] claims, or [`OCCUPATIONS_MAX`] occupations.
    NoRoom,
}

/// The outcome of each proposed claim, in order. No claim is lowered or removed.
pub fn merge(mut held: BTreeMap<SkillId, Rating>, proposed: &[(SkillId, Rating)]) -> Vec<Merged> {
    let outcome = |(skill, stated): &(SkillId, Rating)| match held.get(skill) {
        Some(own) if !raises(skill, *own, *stated) => Merged::Kept(*own),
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

/// Only a higher level replaces a stated one. Earlier work may become the main one.
fn raises(skill: &SkillId, own: Rating, new: Rating) -> bool {
    match skill.is_occupation() && own.level().is_none() {
        true => new.counted() > own.counted(),
        false => new.level() > own.level(),
    }
}
