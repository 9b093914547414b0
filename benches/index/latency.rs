//! Latency by kind of query, beside raw tantivy on the same files.

use std::{
    path::Path,
    time::{Duration, Instant},
};

use knackmesh::index::SummaryIndex;
use knackmesh_protocol::{
    limits::SEARCH_LEADS_MAX,
    query::{Expr, Query},
    skill::Level,
    wording::Key,
};
use tantivy::{
    Index, Searcher, Term,
    collector::{Count, TopDocs},
    query::{BooleanQuery, ConstScoreQuery, Query as Search, TermQuery},
    schema::IndexRecordOption,
};

use super::{now, population::Population, schema::Fields};

const QUERIES: usize = 200;
/// Runs of each query, of which the shortest counts: the others met another process.
const RUNS: usize = 3;
/// Leads that a node asks another for when its user wants ten results.
const LIMIT: usize = 50;

/// Measures the kinds whose names have `only`.
pub fn measure(index: &SummaryIndex, dir: &Path, population: &mut Population, only: &str) {
    let raw = Raw {
        searcher: Index::open_in_dir(dir).unwrap().reader().unwrap().searcher(),
        fields: Fields::new(),
    };
    let (held, segments) = (index.summaries(), raw.searcher.segment_readers().len());
    println!(
        "\nqueries over {held} summaries in {segments} segments, {QUERIES} of each kind, best of {RUNS} runs, top {LIMIT}"
    );
    let first = population.read("{}");
    let (loading, _) = timed(|| index.nominate(&first, LIMIT, now()).unwrap().matched);
    println!("  the first, which reads the forward index: {:.0} ms", ms(loading));
    println!(
        "  {:<30} {:>8} {:>8} {:>8} {:>8} {:>6} {:>6} {:>8}",
        "kind", "p50 ms", "p99 ms", "raw p50", "raw p99", "ratio", "p99", "matched"
    );
    let kinds = if population.has_occupations() { OCCUPATION_KINDS } else { KINDS };
    for (seed, (name, make)) in (0..).zip(kinds).filter(|(_, (name, _))| name.contains(only)) {
        population.reseed(seed);
        let queries: Vec<Query> = (0..QUERIES).map(|_| make(population)).collect();
        row(name, index, &raw, &queries, LIMIT);
    }
    if only.is_empty() {
        println!("\nthe same for a search of one's own, top {SEARCH_LEADS_MAX}");
        for (name, make) in kinds.iter().take(3) {
            let queries: Vec<Query> = (0..QUERIES).map(|_| make(population)).collect();
            row(name, index, &raw, &queries, SEARCH_LEADS_MAX);
        }
    }
}

fn row(name: &str, index: &SummaryIndex, raw: &Raw, queries: &[Query], limit: usize) {
    let (mut ours, mut theirs, mut matched) = (Vec::new(), Vec::new(), 0);
    for query in queries {
        let (time, found) = best_of(|| index.nominate(query, limit, now()).unwrap().matched);
        ours.push(time);
        matched += found;
        if let Some(search) = raw.translate(query.expr()) {
            let collectors = (TopDocs::with_limit(limit).order_by_score(), Count);
            let (time, counted) = best_of(|| raw.searcher.search(&search, &collectors).unwrap().1);
            // tantivy alone does not know of the renewals that wait for a commit.
            assert!(
                (found..=found + super::UNCOMMITTED).contains(&counted),
                "{found} and {counted}: {query}"
            );
            theirs.push(time);
        }
    }
    let (p50, p99) = percentiles(ours);
    let compared = if theirs.len() == queries.len() {
        let (raw50, raw99) = percentiles(theirs);
        format!("{raw50:>8.2} {raw99:>8.2} {:>6.2} {:>6.2}", p50 / raw50, p99 / raw99)
    } else {
        String::new()
    };
    println!("  {name:<30} {p50:>8.2} {p99:>8.2} {compared:>31} {:>8}", matched / queries.len());
}

fn timed(search: impl Fn() -> usize) -> (Duration, usize) {
    let start = Instant::now();
    let matched = search();
    (start.elapsed(), matched)
}

fn best_of(search: impl Fn() -> usize) -> (Duration, usize) {
    (0..RUNS).map(|_| timed(&search)).min().unwrap()
}

fn percentiles(mut times: Vec<Duration>) -> (f64, f64) {
    times.sort();
    (ms(times[times.len() / 2]), ms(times[times.len() * 99 / 100]))
}

fn ms(time: Duration) -> f64 {
    time.as_secs_f64() * 1e3
}

/// The reference: tantivy's own top list by BM25, with a count, of the same terms and filter. Its query is made beforehand.
struct Raw {
    searcher: Searcher,
    fields: Fields,
}

impl Raw {
    /// `None` for what tantivy cannot express by itself.
    fn translate(&self, expr: &Expr) -> Option<Box<dyn Search>> {
        let term = |term| Box::new(TermQuery::new(term, IndexRecordOption::Basic)) as Box<dyn Search>;
        let any = |parts: Vec<&Expr>| -> Option<Box<dyn Search>> {
            let mut terms = Vec::new();
            for part in parts {
                let skill = part.claims()?;
                let skills = (skill.max == Level::MAX).then_some(&skill.any_of)?;
                terms.extend(skills.iter().map(|id| term(self.fields.grade(id, skill.min))));
            }
            Some(Box::new(BooleanQuery::union(terms)))
        };
        match expr {
            Expr::Skill(_) | Expr::Job(_) => any(vec![expr]),
            Expr::Or(parts) => any(parts.iter().collect()),
            Expr::And(parts) => {
                let parts = parts.iter().map(|part| self.translate(part)).collect::<Option<_>>()?;
                Some(Box::new(BooleanQuery::intersection(parts)))
            }
            Expr::Within(within) => {
                let areas =
                    BooleanQuery::union(within.areas().map(|area| term(self.fields.area(area))).collect());
                Some(Box::new(ConstScoreQuery::new(Box::new(areas), 0.0)))
            }
            Expr::Text(words) => {
                let either = |key: &Key| {
                    let key = key.prefix();
                    let terms = [self.fields.own, self.fields.labels]
                        .map(|of| Term::from_field_text(of.of(key), key));
                    Box::new(BooleanQuery::union(terms.map(term).into())) as Box<dyn Search>
                };
                Some(Box::new(BooleanQuery::intersection(words.keys().iter().map(either).collect())))
            }
            _ => None,
        }
    }
}

type Kind = (&'static str, fn(&mut Population) -> Query);

const KINDS: &[Kind] = &[
    ("skill", |p| p.read("{}")),
    ("skill >= 3", |p| p.read("{}>=3")),
    ("skill <= 2", |p| p.read("{}<=2")),
    ("AND of two", |p| p.read("{}>=2 AND {}")),
    ("AND of three", |p| p.read("{}>=3 AND {} AND {}")),
    ("OR of three", |p| p.read("{}>=3 OR {} OR {}")),
    ("AND of ORs, region", |p| p.read("({} OR {}) AND ({}>=2 OR {}) region:DE")),
    ("skill, NOT skill", |p| p.read("{}>=2 AND NOT {}>=4")),
    ("skill, region, language, mode", |p| p.read("{} region:DE-BE lang:en mode:remote")),
    ("skill, tier bound to it", |p| p.read("{}>=2 tier:issuer")),
    ("skill, tier and issuer bound", |p| p.read("{} tier:peer issuer:did:web:i3.example")),
    ("skill, available", |p| p.read("{} available:2027-01-15")),
    ("skill and narrower, up to 64", |p| p.narrower()),
    ("word", |p| p.words(1)),
    ("phrase", |p| p.words(2)),
    ("skill, NOT phrase", |p| {
        let (skill, phrase) = (p.read("{}").expr().clone(), p.words(2).expr().clone());
        Query::new(Expr::And(vec![skill, Expr::Not(Box::new(phrase))])).unwrap()
    }),
    ("region alone", |p| p.read("region:DE")),
    ("tier alone", |p| p.read("tier:issuer")),
];

const OCCUPATION_KINDS: &[Kind] = &[
    ("skill", |p| p.read("{}")),
    ("AND of three", |p| p.read("{} AND {} AND {}")),
    ("OR of three", |p| p.read("{} OR {} OR {}")),
    ("phrase", |p| p.words(2)),
    ("skill and narrower, up to 64", |p| p.narrower()),
    ("occupation", |p| job(p, Population::occupation, |_| String::new())),
    ("occupation near a town", |p| job(p, Population::occupation, Population::place)),
    ("occupation, proven only", |p| job(p, Population::occupation, |_| "tier:issuer".to_owned())),
    ("advert", |p| job(p, Population::advert, |_| String::new())),
    ("advert near a town", |p| job(p, Population::advert, Population::place)),
    ("advert of release 0.2.0", |p| job(p, Population::role, |_| String::new())),
];

fn job(
    population: &mut Population,
    job: fn(&mut Population) -> String,
    filter: fn(&mut Population) -> String,
) -> Query {
    let source = format!("{} {}", job(population), filter(population));
    population.parsed(&source)
}
