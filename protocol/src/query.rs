//! What a seeker asks for: the text a person types, and the expression that peers receive.
//!
//! Names are resolved to URIs by whoever asks, so that a peer needs no vocabulary to answer. A [`Query`] is
//! legal by construction, however it came to be: bounded, flattened, and in each of its alternatives asking
//! for something. No term can name a protected attribute.
//!
//! Specification: `spec/query.md`.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::{
    key::Did,
    limits::{QUERY_BYTES_MAX, QUERY_DEPTH_MAX, QUERY_EXPANSION_MAX, QUERY_NODES_MAX, QUERY_PLACES_MAX},
    place::{Area, Hours, Within},
    skill::{Level, OCCUPATION, SkillId, Tier},
    terms::{Language, Region, WorkMode},
    time::Day,
    vocabulary::licence,
};

mod condition;
mod error;
mod filter;
mod finding;
mod grammar;
mod job;
mod job_term;
mod job_words;
mod lexer;
mod matching;
mod mistake;
mod outline;
mod parser;
mod reach;
mod reading;
mod shard_order;
mod simplify;
mod strict;
mod texts;

pub(crate) use self::job::NAMESAKE_SHARE;
pub use condition::Condition;
pub use error::{QueryError, QueryErrorKind};
pub use finding::{Finding, MetBy, TermMet};
pub use job::Job;
pub(crate) use job_term::JobFields;
pub use job_term::{JobTerm, begins_with_job};
pub(crate) use job_words::JobWords;
pub use matching::{ClaimFacts, Profile};
pub use mistake::Mistake;
pub use outline::{Run, outline};
pub use parser::{Parsed, parse, parse_with};
pub(crate) use reach::Shards;
pub use reading::{ReadTerm, Reading, TermKind, Tree};
pub use strict::StrictTerm;
pub use texts::Texts;

pub use crate::wording::{NotWords, Words};

/// Skills of an occupation whose cells are asked.
const COLLECTION_CELLS: usize = 16;

/// A legal query. Its text form is canonical and reads back as the same query.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Expr", into = "Expr")]
pub struct Query(Expr);

/// An expression over one person's summary.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Expr {
    /// All of these, at least two.
    And(Vec<Expr>),
    /// One of these, at least two.
    Or(Vec<Expr>),
    /// Not this.
    Not(Box<Expr>),
    /// A claim of a skill.
    Skill(SkillTerm),
    /// A claim of something that a job names or reaches.
    Job(Box<JobTerm>),
    /// Own words, or a claim that they name.
    Term(Box<StrictTerm>),
    /// Words among a person's own, or in a claimed skill's label.
    Text(Words),
    /// Lives in this region.
    Region(Region),
    /// Has published this area.
    Area(Area),
    /// Has published no area.
    #[serde(rename = "no_area")]
    NoArea,
    /// Is near a town: by this radius, or by the person's own travel distance or wish to move.
    Within(Within),
    /// Does not want only the other kind of hours.
    Hours(Hours),
    /// Speaks this language.
    Language(Language),
    /// The claims that count have at least this tier.
    Tier(Tier),
    /// The claims that count come from one of these issuers; sorted, at least one.
    Issuer(Vec<Did>),
    /// Works in this mode.
    Mode(WorkMode),
    /// Can start on this day or earlier.
    Available(Day),
    /// States nothing that goes against this.
    Condition(Condition),
}

/// A claim of one of several skills, within a range of levels.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SkillTerm {
    /// The skill asked for, then those that count for it as well, sorted: at most [`QUERY_EXPANSION_MAX`].
    pub any_of: Vec<SkillId>,
    /// The least level.
    pub min: Level,
    /// The greatest level, not below the least.
    pub max: Level,
}

/// What stands first in the list of skills that a text asks for.
pub(crate) const ROLE: &str = "urn:knackmesh:role:";
/// What stands first in the list of skills that a word is about, where no skill has it as its name.
pub(crate) const TOPIC: &str = "urn:knackmesh:topic:";

/// A term of a query for people who have as many as possible of these skills, as text. `None` without a skill.
pub fn role(skills: &[SkillId]) -> Option<String> {
    let skills: Vec<&str> = skills.iter().take(QUERY_EXPANSION_MAX - 1).map(SkillId::as_str).collect();
    (!skills.is_empty()).then(|| format!("<{ROLE}text|{}>", skills.join("|")))
}

impl SkillTerm {
    /// Whether it asks for as many of its skills as possible, rather than for one: those of an occupation or of a text.
    pub fn is_collection(&self) -> bool {
        self.begins_with(OCCUPATION) || self.begins_with(ROLE)
    }

    /// Whether all its skills were found by one word, none of them asked for above the others.
    pub fn is_topic(&self) -> bool {
        self.begins_with(TOPIC)
    }

    /// The same skills as a topic, in which each counts in full.
    pub(crate) fn evenly(mut self) -> SkillTerm {
        self.any_of.insert(0, SkillId::known(format!("{TOPIC}any")));
        self
    }

    fn begins_with(&self, prefix: &str) -> bool {
        self.any_of.first().is_some_and(|first| first.as_str().starts_with(prefix))
    }

    /// Whether a claim of `skill` at `level` satisfies the term.
    pub fn is_met_by(&self, skill: &SkillId, level: impl Into<Option<Level>>) -> bool {
        Level::is_within(level.into(), self.min, self.max) && self.any_of.contains(skill)
    }
}

/// What a query asks for beyond filters, in the order in which it was written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requirement<'a> {
    /// A claim of a skill.
    Skill(&'a SkillTerm),
    /// A job.
    Job(&'a JobTerm),
    /// Words.
    Text(&'a Words),
}

impl<'a> Requirement<'a> {
    /// The claims that meet it; `None` for words.
    pub fn claims(self) -> Option<&'a SkillTerm> {
        match self {
            Requirement::Skill(term) => Some(term),
            Requirement::Job(term) => Some(term.claims()),
            Requirement::Text(_) => None,
        }
    }
}

/// Why an expression is no query.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IllegalQuery {
    /// Too many terms and operators.
    #[error("more than {QUERY_NODES_MAX} terms and operators")]
    TooManyNodes,
    /// Operators inside operators.
    #[error("nested more than {QUERY_DEPTH_MAX} deep")]
    TooDeep,
    /// The canonical text is too long.
    #[error("longer than {QUERY_BYTES_MAX} bytes in canonical form")]
    TooLong,
    /// An operator or a term with nothing in it.
    #[error("an empty list")]
    Empty,
    /// Too many skills in one term.
    #[error("more than {QUERY_EXPANSION_MAX} skills in one term")]
    TooManySkills,
    /// The greatest level is below the least.
    #[error("a range of levels that holds none")]
    NoLevel,
    /// A job that breaks a bound, names something twice, or asks for nothing.
    #[error("a job that is empty, too large, or names something twice")]
    Job,
    /// A strict term that breaks a bound, or that nobody can match.
    #[error("a term that is empty or too large")]
    Term,
    /// Too many filters by distance, too great a distance, or hours that exclude nobody.
    #[error("more than {QUERY_PLACES_MAX} places, too great a distance, or hours that exclude nobody")]
    Filter,
    /// A condition under a NOT, which would select by age or origin, or a pay out of its bounds.
    #[error("experience, education, contract, sponsor or pay under a NOT, or a pay out of its bounds")]
    Condition,
    /// The query, or one of its alternatives, only excludes.
    #[error("an alternative that only excludes: each must ask for something")]
    NothingPositive,
    /// A tier or an issuer in parentheses that hold no skill for it to bind.
    #[error("a tier or an issuer in parentheses without a skill that it could bind")]
    BindsNothing,
}

impl Query {
    /// The query that `expr` stands for, flattened and without repetitions.
    ///
    /// # Errors
    /// [`IllegalQuery`] when it breaks a bound or excludes without asking.
    pub fn new(expr: Expr) -> Result<Query, IllegalQuery> {
        simplify::simplified(expr).map(Query)
    }

    /// The expression, in simplest form.
    pub fn expr(&self) -> &Expr {
        &self.0
    }

    /// The query for the matches alone, without the people who are only near a strict term.
    #[must_use]
    pub fn without_near(&self) -> Query {
        // It asks for as much, and is no larger.
        Query::new(self.0.without_near()).unwrap_or_else(|_| self.clone())
    }

    /// What the query asks for, in order and without what stands under a NOT: the terms that rank. A strict term asks for its
    /// claims and for each of its wordings.
    pub fn requirements(&self) -> Vec<Requirement<'_>> {
        let mut found = Vec::new();
        self.0.collect_requirements(&mut found);
        found
    }

    /// The skills that the query asks for, in order, each once.
    pub fn skills(&self) -> Vec<&SkillId> {
        let mut found: Vec<&SkillId> = Vec::new();
        for requirement in self.requirements() {
            if let Some(term) = requirement.claims() {
                for skill in &term.any_of {
                    if !found.contains(&skill) {
                        found.push(skill);
                    }
                }
            }
        }
        found
    }

    /// Skills of which everybody claims one who is found by claims: of an AND the operand whose least rare skill is the
    /// rarest by `idf`, of an OR those of every operand. `None` when some alternative has neither a skill nor a strict term.
    pub fn covering_skills(&self, idf: impl Fn(&SkillId) -> u32) -> Option<Vec<&SkillId>> {
        let mut cover = self.0.cover(&idf)?;
        cover.sort();
        cover.dedup();
        Some(cover)
    }
}

impl Query {
    /// Whether words alone, of a strict term or an unrecognised title, find people whom its shards do not hold.
    pub fn has_unsharded_words(&self) -> bool {
        self.0.has_widening() || self.0.coverage() < Coverage::All
    }

    /// The country in which everybody lives who matches, if the query asks for one.
    pub fn country(&self) -> Option<&str> {
        self.0.country()
    }

    /// The first town and radius that it filters by.
    pub fn within(&self) -> Option<Within> {
        self.0.within()
    }

    /// The jobs that are under no NOT.
    pub fn jobs(&self) -> impl Iterator<Item = &JobTerm> {
        self.requirements().into_iter().filter_map(|requirement| match requirement {
            Requirement::Job(term) => Some(term),
            Requirement::Skill(_) | Requirement::Text(_) => None,
        })
    }

    /// Whether it has a job with words, which version 5 of the ranking scores.
    pub(crate) fn has_job_words(&self) -> bool {
        self.jobs().any(|term| !term.job().words.is_empty())
    }

    /// Whether [`matching::Profile::texts`] make a difference.
    pub(crate) fn reads_texts(&self) -> bool {
        self.0.reads_texts()
    }
}

impl TryFrom<Expr> for Query {
    type Error = IllegalQuery;

    fn try_from(expr: Expr) -> Result<Self, IllegalQuery> {
        Query::new(expr)
    }
}

impl From<Query> for Expr {
    fn from(query: Query) -> Expr {
        query.0
    }
}

impl From<JobFields> for Expr {
    fn from(fields: JobFields) -> Expr {
        Expr::Job(Box::new(fields.into()))
    }
}

/// How many of the matches of an expression its shards hold.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Coverage {
    Few,
    /// Those who claim what it names.
    Claimants,
    All,
}

impl Expr {
    /// The claims that meet it, if it is a skill or a job.
    pub fn claims(&self) -> Option<&SkillTerm> {
        match self {
            Expr::Skill(term) => Some(term),
            Expr::Job(term) => Some(term.claims()),
            _ => None,
        }
    }

    /// `term OR NOT term`. It holds for everybody, and those who meet the term come first.
    fn preferably(term: Expr) -> Expr {
        Expr::Or(vec![term.clone(), Expr::Not(Box::new(term))])
    }

    /// The strict term that it prefers, if it is `term OR NOT term`.
    pub fn preferred(&self) -> Option<&Expr> {
        let Expr::Or(parts) = self else { return None };
        match parts.as_slice() {
            [term @ Expr::Term(_), Expr::Not(other)] if *term == **other => Some(term),
            _ => None,
        }
    }

    fn within(&self) -> Option<Within> {
        match self {
            Expr::And(parts) | Expr::Or(parts) => parts.iter().find_map(Expr::within),
            Expr::Within(within) => Some(*within),
            _ => None,
        }
    }

    fn collect_requirements<'a>(&'a self, found: &mut Vec<Requirement<'a>>) {
        match self {
            Expr::And(parts) | Expr::Or(parts) => parts.iter().for_each(|p| p.collect_requirements(found)),
            Expr::Skill(term) => found.push(Requirement::Skill(term)),
            Expr::Job(term) => found.push(Requirement::Job(term)),
            Expr::Term(term) => {
                found.extend(term.claims().map(Requirement::Skill));
                found.extend(term.words().iter().map(Requirement::Text));
            }
            Expr::Text(words) => found.push(Requirement::Text(words)),
            _ => {}
        }
    }

    fn cover(&self, idf: &impl Fn(&SkillId) -> u32) -> Option<Vec<&SkillId>> {
        match self {
            Expr::Job(term) => Some(term.own_shards().chain(&term.fields().near).collect()),
            // Nobody claims the name of a collection or of a topic. Of a collection the rarest skills will do: whoever has
            // none of them has little of it.
            Expr::Skill(term) if term.is_collection() => {
                let mut skills: Vec<&SkillId> = term.any_of.iter().skip(1).collect();
                skills.sort_by_key(|skill| std::cmp::Reverse(idf(skill)));
                skills.truncate(COLLECTION_CELLS);
                Some(skills)
            }
            Expr::Skill(term) => Some(term.any_of.iter().skip(usize::from(term.is_topic())).collect()),
            Expr::Term(term) => term.claims().map(|_| term.named().iter().chain(term.near()).collect()),
            Expr::Or(parts) => {
                // Words have no shard. Those beside a job or a skill only add to whom its shards hold.
                let is_added = |part: &Expr| {
                    part.jobs_with(parts).next().is_some() || part.has_strict_term() && !part.asks_for_skill()
                };
                let parts = parts.iter().filter(|part| !is_added(part));
                let cover = parts.map(|part| part.cover(idf)).collect::<Option<Vec<_>>>()?.concat();
                (!cover.is_empty()).then_some(cover)
            }
            Expr::And(parts) => {
                let covers = parts.iter().filter_map(|part| Some((part.coverage(), part.cover(idf)?)));
                let best = covers.max_by_key(|(coverage, cover)| {
                    let rarity = cover.iter().map(|skill| idf(skill)).min();
                    (*coverage, rarity, std::cmp::Reverse(cover.len()))
                });
                best.map(|(_, cover)| cover)
            }
            _ => None,
        }
    }

    fn coverage(&self) -> Coverage {
        match self {
            Expr::Term(term) if term.words().is_empty() => Coverage::All,
            // Any phrase may be the title of a credential, and hardly any is.
            Expr::Term(term) if term.named().iter().all(licence::is_named_credential) => Coverage::Few,
            Expr::Term(_) => Coverage::Claimants,
            Expr::And(parts) => {
                let covered = parts.iter().filter(|part| part.asks_for_skill());
                covered.map(Expr::coverage).max().unwrap_or(Coverage::Few)
            }
            Expr::Or(parts) => parts.iter().map(Expr::coverage).min().unwrap_or(Coverage::All),
            _ => Coverage::All,
        }
    }

    pub(crate) fn has_strict_term(&self) -> bool {
        match self {
            Expr::And(parts) | Expr::Or(parts) => parts.iter().any(Expr::has_strict_term),
            other => matches!(other, Expr::Term(_)),
        }
    }

    fn without_near(&self) -> Expr {
        let all = |parts: &[Expr]| parts.iter().map(Expr::without_near).collect();
        match self {
            Expr::And(parts) => Expr::And(all(parts)),
            Expr::Or(parts) => Expr::Or(all(parts)),
            Expr::Term(term) => term.without_near().into(),
            other => other.clone(),
        }
    }

    /// Whether it is a word of an unrecognised title among these alternatives. It finds people, and the job scores them.
    pub(crate) fn widens(&self, alternatives: &[Expr]) -> bool {
        self.jobs_with(alternatives).any(|job| job.occupations.is_empty())
    }

    fn has_widening(&self) -> bool {
        match self {
            Expr::Or(parts) => parts.iter().any(|part| part.widens(parts) || part.has_widening()),
            Expr::And(parts) => parts.iter().any(Expr::has_widening),
            _ => false,
        }
    }

    /// The jobs among these alternatives that have all words of this text.
    fn jobs_with<'a>(&'a self, alternatives: &'a [Expr]) -> impl Iterator<Item = &'a Job> {
        alternatives.iter().filter_map(move |part| match (self, part) {
            (Expr::Text(words), Expr::Job(term)) => {
                Some(term.job()).filter(|job| job.words.has(words.as_str()))
            }
            _ => None,
        })
    }

    fn country(&self) -> Option<&str> {
        match self {
            Expr::Region(region) => Some(region.country()),
            Expr::And(parts) => parts.iter().find_map(Expr::country),
            Expr::Or(parts) => {
                let mut countries = parts.iter().map(Expr::country);
                let first = countries.next()??;
                countries.all(|country| country == Some(first)).then_some(first)
            }
            _ => None,
        }
    }

    /// Whether it looks for words, be it to exclude them.
    fn reads_texts(&self) -> bool {
        match self {
            Expr::Text(_) => true,
            Expr::Term(term) => !term.words().is_empty(),
            Expr::And(parts) | Expr::Or(parts) => parts.iter().any(Expr::reads_texts),
            Expr::Not(part) => part.reads_texts(),
            _ => false,
        }
    }

    /// Whether a skill is asked for in it.
    pub fn asks_for_skill(&self) -> bool {
        match self {
            Expr::Skill(_) | Expr::Job(_) => true,
            Expr::Term(term) => term.claims().is_some(),
            Expr::And(parts) | Expr::Or(parts) => parts.iter().any(Expr::asks_for_skill),
            _ => false,
        }
    }

    /// Whether it narrows which claims count.
    const fn constrains_claims(&self) -> bool {
        matches!(self, Expr::Tier(_) | Expr::Issuer(_))
    }
}

impl fmt::Display for Query {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for Expr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Expr::And(parts) => join(f, parts, " AND ", |part| matches!(part, Expr::And(_) | Expr::Or(_))),
            Expr::Or(parts) => join(f, parts, " OR ", |part| matches!(part, Expr::Or(_))),
            Expr::Not(part) => {
                f.write_str("NOT ")?;
                join(f, std::slice::from_ref(&**part), "", |part| matches!(part, Expr::And(_) | Expr::Or(_)))
            }
            Expr::Skill(term) => term.fmt(f),
            Expr::Job(term) => term.fields().fmt(f),
            Expr::Term(term) => term.fmt(f),
            // Names of towns are not unique.
            Expr::Within(Within { town, km }) => write!(f, "within:\"#{} + {km} km\"", town.id()),
            Expr::Area(area) => write!(f, "area:{area}"),
            Expr::NoArea => f.write_str("area:none"),
            Expr::Hours(hours) => write!(f, "hours:{hours}"),
            Expr::Text(words) => write!(f, "text:\"{words}\""),
            Expr::Region(region) => write!(f, "region:{region}"),
            Expr::Language(language) => write!(f, "lang:{language}"),
            Expr::Tier(tier) => write!(f, "tier:{tier}"),
            Expr::Issuer(issuers) => {
                f.write_str("issuer:")?;
                join(f, issuers, "|", |_| false)
            }
            Expr::Mode(mode) => write!(f, "mode:{mode}"),
            Expr::Available(day) => write!(f, "available:{day}"),
            Expr::Condition(condition) => condition.fmt(f),
        }
    }
}

impl fmt::Display for SkillTerm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("<")?;
        join(f, &self.any_of, "|", |_| false)?;
        write!(f, ">{}", Levels(self.min, self.max))
    }
}

/// The least and the greatest level, as they follow a term.
struct Levels(Level, Level);

impl fmt::Display for Levels {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.0, self.1) {
            (Level::MIN, Level::MAX) => Ok(()),
            (min, Level::MAX) => write!(f, ">={min}"),
            (min, max) if min == max => write!(f, "={min}"),
            (Level::MIN, max) => write!(f, "<={max}"),
            (min, max) => write!(f, "={min}..{max}"),
        }
    }
}

fn join<T: fmt::Display>(
    f: &mut fmt::Formatter<'_>,
    parts: &[T],
    between: &str,
    in_parentheses: impl Fn(&T) -> bool,
) -> fmt::Result {
    for (i, part) in parts.iter().enumerate() {
        if i > 0 {
            f.write_str(between)?;
        }
        if in_parentheses(part) { write!(f, "({part})")? } else { write!(f, "{part}")? }
    }
    Ok(())
}

#[cfg(test)]
mod tests;
