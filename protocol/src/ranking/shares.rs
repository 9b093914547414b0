//! How the points of a query are shared among what it asks for.

use std::borrow::Cow;

use super::{SCALE, WEIGHTS_VERSION};
use crate::{
    query::{Expr, Job, Query, SkillTerm, Words},
    vocabulary::{IDF_UNKNOWN, Vocabulary},
};

/// How the points of a query are shared among what it asks for: what does not depend on a candidate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shares<'q> {
    /// A skill, and the points that meeting it is worth before the signals.
    Skill(Cow<'q, SkillTerm>, u64),
    /// Words, and the points that finding them is worth.
    Text(&'q Words, u64),
    /// Every part counts.
    Sum(Vec<Shares<'q>>),
    /// The part counts in which a candidate does best, the first of equals.
    Best(Vec<Shares<'q>>),
}

impl<'q> Shares<'q> {
    /// Shares [`SCALE`] points among the parts of `query`.
    pub fn of(query: &'q Query, vocabulary: &Vocabulary) -> Self {
        share_out(query.expr(), SCALE, vocabulary)
    }

    /// The named credentials that the query accepts in place of a job: `"Senior Project Lead"` may be either.
    pub(super) fn titles_for(&self, job: &SkillTerm) -> Vec<&crate::skill::SkillId> {
        let (Shares::Sum(parts) | Shares::Best(parts)) = self else { return Vec::new() };
        let terms = parts
            .iter()
            .filter_map(|part| if let Shares::Skill(term, _) = part { Some(&**term) } else { None });
        if matches!(self, Shares::Best(_)) && terms.clone().any(|term| term == job) {
            let others = terms.filter(|term| *term != job).filter_map(|term| term.any_of.first());
            return others.filter(|id| crate::vocabulary::licence::is_named_credential(id)).collect();
        }
        parts.iter().flat_map(|part| part.titles_for(job)).collect()
    }
}

fn share_out<'q>(expr: &'q Expr, share: u64, vocabulary: &Vocabulary) -> Shares<'q> {
    match expr {
        Expr::Skill(term) if vocabulary.ranks_jobs() && term.is_reach() => Shares::Sum(Vec::new()),
        Expr::Skill(term) if vocabulary.ranks_jobs() && Job::decode(&term.any_of).is_some() => {
            Shares::Skill(Cow::Borrowed(term), share)
        }
        Expr::Skill(term) if vocabulary.weights() != WEIGHTS_VERSION && term.is_collection() => {
            collection(term, share, vocabulary)
        }
        Expr::Skill(term) => Shares::Skill(Cow::Borrowed(term), share),
        Expr::Text(words) => Shares::Text(words, share),
        Expr::And(parts) => {
            let total = weight(expr, vocabulary).max(1);
            let part = |p| share_out(p, share * weight(p, vocabulary) / total, vocabulary);
            Shares::Sum(parts.iter().map(part).collect())
        }
        Expr::Or(parts) => {
            let earning = parts.iter().filter(|part| !(vocabulary.ranks_jobs() && part.widens(parts)));
            Shares::Best(earning.map(|p| share_out(p, share, vocabulary)).collect())
        }
        _ => Shares::Sum(Vec::new()),
    }
}

/// An occupation, or what a text asks for: each of its skills earns a part of the share by its rarity, so whoever has more
/// of them comes first.
fn collection<'q>(term: &SkillTerm, share: u64, vocabulary: &Vocabulary) -> Shares<'q> {
    let skills = term.any_of.get(1..).unwrap_or_default();
    let total = skills.iter().map(|skill| u64::from(vocabulary.idf(skill))).sum::<u64>().max(1);
    let part = |skill: &crate::skill::SkillId| {
        let one = SkillTerm { any_of: vec![skill.clone()], min: term.min, max: term.max };
        Shares::Skill(Cow::Owned(one), share * u64::from(vocabulary.idf(skill)) / total)
    };
    Shares::Sum(skills.iter().map(part).collect())
}

/// What a part of a query weighs: a skill as much as it is rare, an AND as much as its parts together, an OR as much as
/// its heaviest branch. Filters and exclusions weigh nothing: who fails them is no candidate.
fn weight(expr: &Expr, vocabulary: &Vocabulary) -> u64 {
    match expr {
        Expr::And(parts) => parts.iter().map(|p| weight(p, vocabulary)).sum(),
        Expr::Or(parts) => parts.iter().map(|p| weight(p, vocabulary)).max().unwrap_or(0),
        // Related skills do not change what the skill asked for weighs.
        Expr::Skill(term) if vocabulary.ranks_jobs() && !term.is_topic() => {
            term.any_of.first().map_or(IDF_UNKNOWN, |asked| vocabulary.idf(asked)).into()
        }
        Expr::Skill(term) => {
            term.any_of.iter().map(|s| vocabulary.idf(s)).max().unwrap_or(IDF_UNKNOWN).into()
        }
        Expr::Text(_) => IDF_UNKNOWN.into(),
        _ => 0,
    }
}
