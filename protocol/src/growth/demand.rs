//! Which skills are asked for, and which one of them would open most doors.

use std::collections::{BTreeMap, BTreeSet};

use super::{Holding, Need};
use crate::skill::SkillId;

/// A role, as far as it counts here.
#[derive(Clone, Copy, Debug)]
pub struct Opening<'a> {
    /// Whose it is.
    pub by: &'a str,
    /// What it must have.
    pub must: &'a [Need],
}

/// How much a skill is asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Demand {
    /// The skill.
    pub skill: SkillId,
    /// Organisations that must have it. One organisation is one voice, however many roles it has.
    pub organisations: usize,
    /// Organisations of which a role lacks this one need and no other.
    pub opens: usize,
}

/// What `openings` ask of somebody with `holdings`: what most organisations want first, then what opens most, then by id.
pub fn demand(openings: &[Opening<'_>], holdings: &[Holding]) -> Vec<Demand> {
    let mut found: BTreeMap<&SkillId, [BTreeSet<&str>; 2]> = BTreeMap::new();
    for Opening { by, must } in openings {
        for skill in must.iter().flat_map(Need::any_of) {
            found.entry(skill).or_default()[0].insert(by);
        }
        let mut open = must.iter().filter(|need| !need.is_met(holdings));
        if let (Some(last), None) = (open.next(), open.next()) {
            for skill in last.any_of() {
                found.entry(skill).or_default()[1].insert(by);
            }
        }
    }
    let row = |(skill, [by, opens]): (&SkillId, [BTreeSet<&str>; 2])| Demand {
        skill: skill.clone(),
        organisations: by.len(),
        opens: opens.len(),
    };
    most_wanted_first(found.into_iter().map(row).collect())
}

pub(super) fn most_wanted_first(mut rows: Vec<Demand>) -> Vec<Demand> {
    rows.sort_by(|a, b| (b.organisations, b.opens, &a.skill).cmp(&(a.organisations, a.opens, &b.skill)));
    rows
}
