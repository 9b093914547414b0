//! The query of a score statement or of the last search. Format 1 had no nodes for a job, a distance and hours:
//!
//! - A job was a skill term whose first URI coded the weights of the others. Its words were URIs too, and its reach stood in
//!   further terms beside it.
//! - A distance was "not outside all of these areas", after a URI that named the town.
//! - Hours were "not the URI of the opposite hours".

use std::{cmp::Reverse, collections::BTreeMap};

use serde::{Deserialize, Serialize};

use super::Format2;
use crate::{
    id::Id,
    key::PublicKey,
    limits::{JOB_TITLES_MAX, JOB_WORDS_MAX, STATEMENT_BYTES_MAX},
    peer::Scoring,
    place::{Hours, Town, Within},
    query::{Expr, Job, JobFields, Query, SkillTerm, Words},
    ranking::{ScoreStatement, Standing, Term, WEIGHTS_VERSION_4},
    skill::SkillId,
    time::Timestamp,
    wire,
};

const JOB: &str = "urn:knackmesh:role:job:";
const NEAR: &str = "urn:knackmesh:role:reach:near";
const WIDE: &str = "urn:knackmesh:role:reach:wide";
const TITLE: &str = "urn:knackmesh:job:title:";
const KEYWORDS: &str = "urn:knackmesh:job:words:";
const WITHIN: &str = "urn:knackmesh:within:";
/// The code of a job has three such digits for each further URI: its group, and its weight.
const RADIX: u32 = 36;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StatementBody {
    seeker: PublicKey,
    query: Query,
    weights: u32,
    idf: Id,
    time: Timestamp,
    #[serde(with = "wire::fixed_bytes")]
    seed: [u8; 32],
    summary: Id,
    standing: Vec<Standing>,
    points: u64,
    terms: Vec<Term>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredScoring {
    query: Query,
    time: Timestamp,
    #[serde(with = "wire::fixed_bytes")]
    seed: [u8; 32],
}

pub(crate) fn score_statement(bytes: &[u8]) -> Option<ScoreStatement> {
    let StatementBody { seeker, query, weights, idf, time, seed, summary, standing, points, terms } =
        wire::decode(bytes, STATEMENT_BYTES_MAX).ok()?;
    let with_nodes = lifted(&query)?;
    // Earlier weights scored the terms of a job as any other lists of skills.
    let query = if weights >= WEIGHTS_VERSION_4 { with_nodes } else { query };
    Some(ScoreStatement {
        format: Format2,
        seeker,
        query,
        weights,
        idf,
        time,
        seed,
        summary,
        standing,
        points,
        terms,
    })
}

/// How the results of a stored search were scored.
pub fn scoring(bytes: &[u8]) -> Option<Scoring> {
    let StoredScoring { query, time, seed } = wire::decode_kept(bytes).ok()?;
    Some(Scoring::new(lifted(&query)?, time, seed))
}

/// Whether the text of a stored search begins with a job.
pub(crate) fn begins_with_job(text: &str) -> bool {
    text.strip_prefix("~<").is_some_and(|uris| uris.starts_with(JOB))
}

/// Whether words stand in a text as releases up to 0.6.0 compared them: letter for letter, and all in a row.
pub(crate) fn has_words(text: &str, words: &Words) -> bool {
    let lowered =
        |word: &str| word.chars().flat_map(char::to_lowercase).filter(|c| c.is_alphanumeric()).collect();
    let own =
        text.split(|c: char| !c.is_alphanumeric()).map(lowered).filter(|word: &String| !word.is_empty());
    format!(" {} ", own.collect::<Vec<_>>().join(" ")).contains(&format!(" {words} "))
}

fn lifted(query: &Query) -> Option<Query> {
    Query::new(lift(query.expr())?).ok()
}

/// `None` for a node that format 1 did not have.
fn lift(expr: &Expr) -> Option<Expr> {
    Some(match expr {
        Expr::And(parts) => Expr::And(parts.iter().map(lift).collect::<Option<_>>()?),
        Expr::Or(parts) => Expr::Or(alternatives(parts)?),
        Expr::Not(part) => match place(part) {
            Some(place) => place,
            None => Expr::Not(Box::new(lift(part)?)),
        },
        Expr::Skill(term) => job(term).map_or_else(|| expr.clone(), Expr::from),
        Expr::Job(_)
        | Expr::Term(_)
        | Expr::Area(_)
        | Expr::Within(_)
        | Expr::Hours(_)
        | Expr::Condition(_) => return None,
        other => other.clone(),
    })
}

/// Each job takes in the reach terms that follow it.
fn alternatives(mut parts: &[Expr]) -> Option<Vec<Expr>> {
    let mut lifted = Vec::new();
    while let [part, rest @ ..] = parts {
        parts = rest;
        let Some(mut job) = skill_term(part).and_then(job) else {
            lifted.push(lift(part)?);
            continue;
        };
        while let [Expr::Skill(term), rest @ ..] = parts {
            match term.any_of.split_first()? {
                (head, ids) if head.as_str() == NEAR => job.near.extend_from_slice(ids),
                (head, ids) if head.as_str() == WIDE => job.wide.extend_from_slice(ids),
                _ => break,
            }
            parts = rest;
        }
        lifted.push(job.into());
    }
    Some(lifted)
}

fn skill_term(expr: &Expr) -> Option<&SkillTerm> {
    if let Expr::Skill(term) = expr { Some(term) } else { None }
}

/// The filter that the negation of `excluded` stood for.
fn place(excluded: &Expr) -> Option<Expr> {
    match excluded {
        Expr::Skill(term) => match term.any_of.as_slice() {
            [id] => Hours::of_id(id)?.opposite().map(Expr::Hours),
            _ => None,
        },
        Expr::And(lists) => {
            let Expr::Not(first) = lists.first()? else { return None };
            let (town, km) =
                skill_term(first)?.any_of.first()?.as_str().strip_prefix(WITHIN)?.split_once(':')?;
            let km = km.parse().ok().filter(|km| *km <= Within::KM_MAX)?;
            Some(Expr::Within(Within::new(Town::by_id(town.parse().ok()?)?, km)))
        }
        _ => None,
    }
}

/// Group 0 holds the occupations. Each other group is a requirement, or the words.
fn job(term: &SkillTerm) -> Option<JobFields> {
    let (head, members) = term.any_of.split_first()?;
    let digits: Option<Vec<u32>> =
        head.as_str().strip_prefix(JOB)?.chars().map(|c| c.to_digit(RADIX)).collect();
    let digits = digits.filter(|digits| digits.len() == 3 * members.len())?;
    let is_words = |id: &SkillId| id.as_str().starts_with(TITLE) || id.as_str().starts_with(KEYWORDS);
    let mut job = JobFields { min: term.min, max: term.max, ..JobFields::of(&Job::default()) };
    let mut groups = BTreeMap::new();
    for (id, code) in members.iter().zip(digits.chunks_exact(3)).filter(|(id, _)| !is_words(id)) {
        match (code[0], code[1] * RADIX + code[2]) {
            (0, weight) => job.occupations.push((id.clone(), weight)),
            (group, weight) => groups.entry(group).or_insert((Vec::new(), weight)).0.push(id.clone()),
        }
    }
    job.occupations.sort_by_key(|(_, weight)| Reverse(*weight));
    job.requirements = groups.into_values().collect();
    let after = |prefix: &'static str| members.iter().filter_map(move |id| id.as_str().strip_prefix(prefix));
    job.titles = after(TITLE).take(JOB_TITLES_MAX).map(|title| title.replace(',', " ")).collect();
    let keywords = after(KEYWORDS).take(1).flat_map(|list| list.split(',')).filter_map(|entry| {
        let (word, weight) = entry.split_once('=')?;
        Some((word.to_owned(), weight.parse().ok()?))
    });
    job.keywords = keywords.take(JOB_WORDS_MAX).collect();
    Some(job).filter(JobFields::is_legal)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;
    use crate::{place, query::parse, vocabulary::Vocabulary};

    const BAKER: &str = "<urn:knackmesh:role:job:0rs1b4200200|urn:a|urn:b|urn:knackmesh:job:title:head,baker|\
        urn:knackmesh:job:words:baker=99,dough=40>";

    fn read(text: &str) -> Query {
        parse(text, &Vocabulary::sample(), Timestamp::EPOCH).unwrap().query
    }

    fn stored() -> String {
        let town = place::find("Bremen").found().unwrap();
        format!(
            "({BAKER} OR <{NEAR}|urn:c> OR <{WIDE}|urn:e> OR <{WIDE}|urn:d>) \
             NOT (NOT <{WITHIN}{}:30> NOT <{}>) NOT <{}>",
            town.id(),
            town.area().id(),
            Hours::FullTime.id(),
        )
    }

    #[test]
    fn a_stored_query_gets_its_job_distance_and_hours() {
        let job = "is=1000:urn:a needs=400:urn:b title=head|baker words=99:baker|40:dough near=urn:c wide=urn:d|urn:e";
        let expected = read(&format!("job:\"{job}\" within:Bremen hours:part-time"));
        assert_eq!(lifted(&read(&stored())).as_ref(), Some(&expected));
        assert_eq!(lifted(&expected), None);
    }

    #[test]
    fn the_same_text_when_typed_is_lists_of_skills() {
        let typed = read(&stored());
        assert_eq!((typed.within(), typed.has_job_words()), (None, false));
        assert!(typed.to_string().starts_with(&format!("({BAKER} OR <{NEAR}|urn:c>")));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), cases: 64, ..ProptestConfig::default() })]

        #[test]
        fn any_code_and_words_give_a_query_that_reads_back(code in "[0-2a-z]{12}", title in "[a-c,=]{1,6}", list in "[a-c,=0-9]{1,9}") {
            let query = lifted(&read(&format!("<{JOB}{code}|urn:a|urn:b|{TITLE}{title}|{KEYWORDS}{list}>"))).unwrap();
            prop_assert_eq!(read(&query.to_string()), query);
        }
    }
}
