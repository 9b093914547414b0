//! How the points of a query are shared among what it asks for.

use std::borrow::Cow;

use super::{SCALE, WEIGHTS_VERSION, signals::BARE_WORD};
use crate::{
    query::{Expr, JobTerm, Query, SkillTerm, StrictTerm, Words},
    skill::SkillId,
    vocabulary::{IDF_UNKNOWN, Vocabulary, licence},
};

/// The thousandths of a strict term's share that a near claim has to earn from. At best it stays below the bare word.
const NEAR: u64 = 125;
/// So many preferred terms weigh as much as one that is required.
const PREFERRED_PER_TERM: u64 = 4;

/// How the points of a query are shared among what it asks for: what does not depend on a candidate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shares<'q> {
    /// A skill, and the points that meeting it is worth before the signals.
    Skill(Cow<'q, SkillTerm>, u64),
    /// A job, and the points that it is worth.
    Job(&'q JobTerm, u64),
    /// Words, and the points that finding them is worth.
    Text(&'q Words, u64),
    /// Words of a strict term, and the points that a person earns whose own words have them.
    Words(&'q Words, u64),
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
    pub(super) fn titles_for(&self, job: &JobTerm) -> Vec<&SkillId> {
        let (Shares::Sum(parts) | Shares::Best(parts)) = self else { return Vec::new() };
        let has_job = parts.iter().any(|part| matches!(part, Shares::Job(term, _) if *term == job));
        if matches!(self, Shares::Best(_)) && has_job {
            let others = parts.iter().filter_map(|part| {
                if let Shares::Skill(term, _) = part { term.any_of.first() } else { None }
            });
            return others.filter(|id| licence::is_named_credential(id)).collect();
        }
        parts.iter().flat_map(|part| part.titles_for(job)).collect()
    }
}

fn share_out<'q>(expr: &'q Expr, share: u64, vocabulary: &Vocabulary) -> Shares<'q> {
    match expr {
        // Whoever is only reached and earns nothing gets no lines.
        Expr::Job(term) if term.reach().next().is_some() => Shares::Best(vec![job(term, share, vocabulary)]),
        Expr::Job(term) => job(term, share, vocabulary),
        Expr::Skill(term) if vocabulary.weights() != WEIGHTS_VERSION && term.is_collection() => {
            collection(term.any_of.iter().skip(1).collect(), term, share, vocabulary)
        }
        Expr::Skill(term) => Shares::Skill(Cow::Borrowed(term), share),
        Expr::Term(term) => strict(term, share),
        Expr::Text(words) => Shares::Text(words, share),
        Expr::And(parts) => {
            let total = weight(expr, vocabulary).max(1);
            let part = |p| share_out(p, share * weight(p, vocabulary) / total, vocabulary);
            Shares::Sum(parts.iter().map(part).collect())
        }
        // Who meets more of its terms comes first.
        Expr::Or(parts) if parts.iter().all(|part| matches!(part, Expr::Term(_))) => Shares::Sum(
            parts.iter().map(|part| share_out(part, share / parts.len() as u64, vocabulary)).collect(),
        ),
        Expr::Or(parts) => {
            let earning = parts.iter().filter(|part| !(vocabulary.ranks_jobs() && part.widens(parts)));
            let part = |part: &'q Expr| match part {
                Expr::Job(term) => job(term, share, vocabulary),
                _ => share_out(part, share, vocabulary),
            };
            Shares::Best(earning.map(part).collect())
        }
        _ => Shares::Sum(Vec::new()),
    }
}

/// The best of a named claim, the words as the holder's bare word, and a near claim.
fn strict(term: &StrictTerm, share: u64) -> Shares<'_> {
    let (min, max) = term.levels();
    let of = |any_of: Vec<SkillId>| SkillTerm { any_of, min, max };
    let named = match term.named() {
        [] => None,
        [one] => Some(of(vec![one.clone()])),
        several => Some(of(several.to_vec()).evenly()),
    };
    let near = match term.named().first() {
        _ if term.near().is_empty() => None,
        Some(asked) if !asked.is_occupation() && !licence::is_exact(asked) => {
            Some(of([std::slice::from_ref(asked), term.near()].concat()))
        }
        _ => Some(of(term.near().to_vec()).evenly()),
    };
    let named = named.map(|claims| Shares::Skill(Cow::Owned(claims), share));
    let words = term.words().iter().map(|words| Shares::Words(words, share * BARE_WORD / 1000));
    let near = near.map(|claims| Shares::Skill(Cow::Owned(claims), share * NEAR / 1000));
    Shares::Best(named.into_iter().chain(words).chain(near).collect())
}

/// Weights that do not rank jobs count the skills that it names.
fn job<'q>(term: &'q JobTerm, share: u64, vocabulary: &Vocabulary) -> Shares<'q> {
    if vocabulary.ranks_jobs() {
        Shares::Job(term, share)
    } else if vocabulary.weights() == WEIGHTS_VERSION {
        Shares::Skill(Cow::Borrowed(term.claims()), share)
    } else {
        collection(term.job().members().collect(), term.claims(), share, vocabulary)
    }
}

/// An occupation, or what a text asks for: each of its skills earns a part of the share by its rarity, so whoever has more
/// of them comes first.
fn collection<'q>(
    skills: Vec<&SkillId>,
    term: &SkillTerm,
    share: u64,
    vocabulary: &Vocabulary,
) -> Shares<'q> {
    let total = skills.iter().map(|skill| u64::from(vocabulary.idf(skill))).sum::<u64>().max(1);
    let part = |skill: &SkillId| {
        let one = SkillTerm { any_of: vec![skill.clone()], min: term.min, max: term.max };
        Shares::Skill(Cow::Owned(one), share * u64::from(vocabulary.idf(skill)) / total)
    };
    Shares::Sum(skills.into_iter().map(part).collect())
}

/// What a part of a query weighs: a skill as much as it is rare, an AND as much as its parts together, an OR as much as
/// its heaviest branch. Filters and exclusions weigh nothing: who fails them is no candidate.
fn weight(expr: &Expr, vocabulary: &Vocabulary) -> u64 {
    if let Some(term) = expr.preferred() {
        return weight(term, vocabulary) / PREFERRED_PER_TERM;
    }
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
        Expr::Term(term) => term.named().first().map_or(IDF_UNKNOWN, |asked| vocabulary.idf(asked)).into(),
        Expr::Job(_) | Expr::Text(_) => IDF_UNKNOWN.into(),
        _ => 0,
    }
}
