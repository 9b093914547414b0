//! What a typed search asks for, and where each person stands in its list. Every front end and the benchmarks come here.

use std::{cmp::Reverse, ops::Range};

use knackmesh_protocol::{
    growth::{Holding, Need, has_levels},
    memo::Memo,
    query::{
        self, Expr, Parsed, Query, QueryError, QueryErrorKind, ReadTerm, Reading, SkillTerm, StrictTerm,
        TermKind, Tree,
    },
    ranking::{self, Ranker, Standing},
    skill::{Level, Rating, SkillId, Tier},
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};

use crate::{
    api::{
        Error, Exit,
        jobs::Advert,
        search::{Beside, proof::ClaimProof},
    },
    clock::now,
    hiring::fit::{Criteria, Group, in_force},
    taxonomies::german,
};

/// A text with what stands beside it, as it was read.
#[derive(Clone, Debug)]
pub struct TypedSearch {
    /// Both as one text.
    pub text: String,
    pub query: Query,
    /// Of the typed text alone, whose bytes its places count. `None` if nothing was typed.
    pub reading: Option<Reading>,
    /// A sentence on each term and filter.
    pub understood: Vec<String>,
    /// What a job title asks for. `None` for a strict search, and beside an advert.
    pub job: Option<Advert>,
}

/// A text, and what is wrong with it.
#[derive(Clone, Debug)]
pub struct Unreadable {
    pub text: String,
    pub error: Box<QueryError>,
}

impl From<Unreadable> for Error {
    fn from(Unreadable { text, mut error }: Unreadable) -> Error {
        // Without its hint, the error is rendered without the line of advice.
        let hint = std::mem::take(&mut error.hint);
        let hint = if hint.is_empty() { "see `knack query --help`".to_owned() } else { hint };
        Error::new(Exit::Usage, error.render(&text).trim_end(), hint)
    }
}

pub(crate) fn parse(text: &str, vocabulary: &Vocabulary) -> Result<Parsed, Unreadable> {
    // The page, the request to hubs and the search each read the text, and a misspelled word costs a scan of all names.
    static RECENT: Memo<Result<Parsed, Unreadable>> = Memo::new(16);
    let now = now();
    let key = format!("{} {} {} {text}", vocabulary.digest(), vocabulary.weights(), now.unix_ms() / 60_000);
    RECENT.get(&key, || {
        query::parse_with(text, vocabulary, now, &|name| german::skill(name).cloned())
            .map_err(|error| Unreadable { text: text.to_owned(), error: Box::new(error) })
    })
}

impl TypedSearch {
    /// The text is read alone first, so that a mistake is shown in what was typed, and no filter binds to a part of it.
    pub fn read(typed: &str, beside: &Beside, vocabulary: &Vocabulary) -> Result<TypedSearch, Unreadable> {
        let joined = |text: &str| {
            let parts =
                [beside.job.as_str(), text].into_iter().chain(beside.filters.iter().map(String::as_str));
            Vec::from_iter(parts.filter(|part| !part.is_empty())).join(" ")
        };
        let (text, reading, whole) = match parse(typed, vocabulary) {
            Ok(alone) if joined("").is_empty() => (typed.to_owned(), Some(alone.reading.clone()), alone),
            Ok(Parsed { reading, .. }) => {
                let has_choice = matches!(reading, Tree::Any(_));
                let text = if has_choice { joined(&format!("({typed})")) } else { joined(typed) };
                let whole = parse(&text, vocabulary)?;
                (text, Some(reading), whole)
            }
            Err(_) if typed.trim().is_empty() => (joined(""), None, parse(&joined(""), vocabulary)?),
            // An exclusion may narrow an advert or a place.
            Err(refusal) if refusal.error.kind == QueryErrorKind::NothingPositive => {
                let text = joined(&format!("({typed})"));
                let whole = parse(&text, vocabulary).map_err(|_| refusal)?;
                let start = if beside.job.is_empty() { 0 } else { beside.job.len() + 1 } + "(".len();
                (text, within(&whole.reading, start..start + typed.len()), whole)
            }
            Err(refusal) => return Err(refusal),
        };
        let levelled = beside.level.and_then(|level| Query::new(at_least(whole.query.expr(), level)).ok());
        let query = levelled.unwrap_or(whole.query);
        let query = if beside.only_matches { query.without_near() } else { query };
        let job = reading
            .as_ref()
            .filter(|_| beside.job.is_empty())
            .and_then(|one| job_of(one, &query, beside.level));
        Ok(TypedSearch { text, query, reading, understood: whole.reading.notes(), job })
    }
}

/// The reading of the operands at these bytes of a text, as if they stood alone.
fn within(whole: &Reading, bytes: Range<usize>) -> Option<Reading> {
    let Tree::All(parts) = whole else { return None };
    let own = parts.iter().filter(|part| part.terms().iter().all(|(term, _)| bytes.contains(&term.at)));
    let moved = |term: &ReadTerm| ReadTerm { at: term.at - bytes.start, ..term.clone() };
    let mut own = Vec::from_iter(own.map(|part| part.map(&moved)));
    if own.len() > 1 { Some(Tree::All(own)) } else { own.pop() }
}

/// The same with a least level for each skill that is asked for at any level. Words state no level, so they do not meet it.
fn at_least(expr: &Expr, min: Level) -> Expr {
    let each = |parts: &[Expr]| parts.iter().map(|part| at_least(part, min)).collect();
    let is_open =
        |ids: &[SkillId], levels| ids.first().is_some_and(has_levels) && levels == (Level::MIN, Level::MAX);
    match expr {
        _ if expr.preferred().is_some() => expr.clone(),
        Expr::And(parts) => Expr::And(each(parts)),
        Expr::Or(parts) => Expr::Or(each(parts)),
        Expr::Skill(term) if is_open(&term.any_of, (term.min, term.max)) => {
            Expr::Skill(SkillTerm { min, ..term.clone() })
        }
        Expr::Term(term) if is_open(term.named(), term.levels()) => {
            StrictTerm::new(Vec::new(), term.named().to_vec(), term.near().to_vec(), (min, Level::MAX)).into()
        }
        _ => expr.clone(),
    }
}

/// The job of a search that is one job title, with or without filters.
fn job_of(reading: &Reading, query: &Query, level: Option<Level>) -> Option<Advert> {
    let mut terms = reading.terms();
    terms.retain(|(term, _)| term.kind != TermKind::Filter);
    let ([(title, false)], Some(term)) = (terms.as_slice(), query.jobs().next()) else { return None };
    let title = Some(title).filter(|title| title.exact.is_some())?;
    Some(Advert {
        title: title.typed.trim_start_matches("title:").trim_matches('"').to_owned(),
        occupation: Some(term.job().occupation()?.clone()),
        required: term.job().skills().filter_map(|any_of| need_of(any_of, level)).collect(),
        ..Advert::default()
    })
}

/// A need of one of some skills, at a level if they have levels.
pub fn need_of(any_of: &[SkillId], level: Option<Level>) -> Option<Need> {
    let (first, others) = any_of.split_first()?;
    let level = level.filter(|_| has_levels(first)).unwrap_or(Level::MIN);
    Some(
        Need::new(first.clone(), others.to_vec(), level, Tier::Claimed)
            .unwrap_or_else(|_| Need::of(first.clone())),
    )
}

/// A part of a search's list, the lowest first. Within a part the score decides.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Part {
    /// Whether its people are no matches.
    pub is_further: bool,
    terms_met: Reverse<usize>,
    by_other_name: usize,
    group: Group,
}

impl Part {
    /// The same for a list that orders the matches of a job by their scores alone.
    pub(crate) fn without_band(self) -> Part {
        Part { group: Group::default(), ..self }
    }
}

/// Places the people whom one query has found.
pub struct Placer<'a> {
    query: &'a Query,
    vocabulary: &'a Vocabulary,
    job: Option<(Criteria<'a>, Ranker<'a>)>,
}

impl<'a> Placer<'a> {
    pub fn new(query: &'a Query, job: Option<&'a Advert>, vocabulary: &'a Vocabulary, at: Timestamp) -> Self {
        let job = job.map(|job| (Criteria::new(job, vocabulary), Ranker::new(query, vocabulary, at)));
        Placer { query, vocabulary, job }
    }

    pub fn part(&self, summary: &Summary, standing: &[Standing], proofs: &[ClaimProof]) -> Part {
        let (finding, content) =
            (ranking::finding(self.query, summary, standing, self.vocabulary), summary.content());
        let holding = |standing: &Standing| {
            let tier = content.claim(&standing.skill).map_or(Tier::Claimed, |claim| claim.tier());
            Holding::new(standing.skill.clone(), Rating::new(standing.level, standing.weight), tier)
        };
        let group = self.job.as_ref().map_or_else(Group::default, |(criteria, ranker)| {
            let holdings = in_force(standing.iter().map(holding).collect(), proofs);
            let person = criteria.person_of(holdings, summary);
            // Only the points of proof bear on the part.
            let has_proof = standing.iter().any(|claim| claim.award.is_some());
            let points = if has_proof { ranker.points(summary, standing) } else { 0 };
            criteria.group(&person, ranker.closeness(summary).map(|closeness| closeness.band), points)
        });
        Part {
            is_further: group.is_further || !finding.is_match,
            terms_met: Reverse(finding.met()),
            by_other_name: finding.by_other_name,
            group,
        }
    }
}
