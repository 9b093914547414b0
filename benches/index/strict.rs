//! How the cost of a strict search grows with the number of profiles that have words.

use std::{
    collections::BTreeSet,
    path::Path,
    time::{Duration, Instant},
};

use knackmesh::index::SummaryIndex;
use knackmesh_protocol::{
    limits::WORD_LIST_BYTES_MAX,
    query::{Query, parse},
    wording::WordList,
};

use super::{
    now,
    population::{Population, Random},
};

/// Different words, and different terms of one to three of them.
const WORDS: f64 = 200_000.0;
const TERMS: f64 = 2_000_000.0;
/// Mandelbrot's offset in Zipf's law. A word list has no stop words, so its commonest word is not in every list.
const OFFSET: f64 = 25.0;
const QUERIES: usize = 200;
/// Passes over all queries of a kind. Each query's shortest time counts: the others met another process.
const PASSES: usize = 5;
/// Leads that a node asks another for when its user wants ten results.
const LIMIT: usize = 50;
const BATCH: usize = 2000;

/// `{w}` is a word, `{p}` two words in a row, `{s}` the name of a skill, `{t}` any of these, and `{b}` a word's first letters.
const KINDS: &[(&str, &str)] = &[
    ("word", "{w}"),
    ("phrase", "{p}"),
    ("name of a skill", "{s}"),
    ("AND", "{t} AND {t}"),
    ("OR", "{t} OR {t} OR {t}"),
    ("NOT", "{t} NOT {t}"),
    ("brackets", "({t} OR {t}) AND ({t} OR {t})"),
    ("star at the end", "{b}*"),
    ("star at both ends", "*{b}*"),
];

/// Compares an index of `profiles` with one of a tenth of them, both kept in `dir`.
pub fn measure(dir: &Path, profiles: usize, population: &mut Population, only: &str) {
    let indexes =
        [profiles / 10, profiles].map(|count| open(&dir.join(count.to_string()), count, population));
    println!(
        "\n{QUERIES} queries of each kind, top {LIMIT} with a count, best of {PASSES} passes in turns, in microseconds"
    );
    println!("  {:<20} {:>9} {:>17} {:>17} {:>17} {:>6}", "kind", "matched", "p50", "p99", "mean", "ratio");
    let mut all = [Vec::new(), Vec::new()];
    for (seed, (name, pattern)) in (0..).zip(KINDS).filter(|(_, (name, _))| name.contains(only)) {
        population.reseed(seed);
        let mut random = Random(seed);
        let queries: Vec<Query> = (0..QUERIES).map(|_| query(pattern, population, &mut random)).collect();
        let mut runs = [(); 2].map(|()| vec![(Duration::MAX, 0); QUERIES]);
        for _ in 0..PASSES {
            for (index, runs) in indexes.iter().zip(&mut runs) {
                queries.iter().zip(runs).for_each(|(query, best)| *best = timed(index, query).min(*best));
            }
        }
        row(name, &runs);
        all.iter_mut().zip(runs).for_each(|(all, runs)| all.extend(runs));
    }
    row("all", &all);
}

fn timed(index: &SummaryIndex, query: &Query) -> (Duration, usize) {
    let start = Instant::now();
    let matched = index.nominate(query, LIMIT, now()).unwrap().matched;
    (start.elapsed(), matched)
}

/// Each figure for the small index, then for the large one. The ratio is that of the means.
fn row(name: &str, runs: &[Vec<(Duration, usize)>; 2]) {
    let [small, large] = runs.each_ref().map(|runs| {
        let mut us: Vec<f64> = runs.iter().map(|(time, _)| time.as_secs_f64() * 1e6).collect();
        us.sort_by(f64::total_cmp);
        [us[us.len() / 2], us[us.len() * 99 / 100], us.iter().sum::<f64>() / us.len() as f64]
    });
    let matched = runs[1].iter().map(|(_, matched)| matched).sum::<usize>() / runs[1].len();
    let pairs: Vec<String> =
        small.iter().zip(large).map(|(small, large)| format!("{small:>8.0} {large:>8.0}")).collect();
    println!("  {name:<20} {matched:>9} {} {:>6.2}", pairs.join(" "), large[2] / small[2]);
}

/// The index of the first `count` people, which is filled unless it is there.
fn open(dir: &Path, count: usize, population: &mut Population) -> SummaryIndex {
    let mut index = SummaryIndex::open(dir, population.vocabulary.clone()).unwrap();
    println!("\n{count} profiles");
    if index.summaries() == 0 {
        let (mut random, mut spent) = (Random(u64::MAX), Duration::ZERO);
        let (mut terms, mut bytes) = (Vec::new(), Vec::new());
        population.reseed(u64::MAX / 2);
        for first in (0..count).step_by(BATCH) {
            let people = first..count.min(first + BATCH);
            let batch = people.map(|number| population.with_words(number, |names| list(names, &mut random)));
            let batch = Vec::from_iter(batch);
            let start = Instant::now();
            for summary in &batch {
                index.put(summary, first as u64 + 1).unwrap();
            }
            index.commit().unwrap();
            spent += start.elapsed();
            terms.extend(batch.iter().map(|summary| summary.content().word_list().terms().count()));
            bytes.extend(batch.iter().map(|summary| summary.content().word_list().as_str().len()));
        }
        super::wait_for_merges(dir);
        let [terms, bytes] = [terms, bytes].map(|mut all| *all.select_nth_unstable(count / 2).1);
        println!(
            "  median list: {terms} terms, {bytes} bytes; {:.0} indexed a second",
            super::rate(count, spent)
        );
    }
    drop(index);
    let index = SummaryIndex::open(dir, population.vocabulary.clone()).unwrap();
    let segments = tantivy::Index::open_in_dir(dir).unwrap().searchable_segment_ids().unwrap().len();
    let (first, _) = timed(&index, &population.parsed("\"first words\""));
    println!("  {:.0} MB in {segments} segments; the first search takes {first:.0?}", super::megabytes(dir));
    index
}

/// 60 to 260 terms, as far as they fit, among them the names of most of a person's skills.
fn list(names: &[&str], random: &mut Random) -> WordList {
    let wanted = 60 + random.below(101) + random.below(101);
    let mut named = names
        .iter()
        .filter(|_| random.below(3) > 0)
        .flat_map(|name| WordList::term(name))
        .collect::<Vec<_>>();
    let (mut terms, mut bytes) = (BTreeSet::new(), 0);
    while terms.len() < wanted {
        let next = named.pop().unwrap_or_else(|| term(random).join(" "));
        let size = next.len() + 1;
        if bytes + size > WORD_LIST_BYTES_MAX {
            break;
        }
        bytes += size * usize::from(terms.insert(next));
    }
    WordList::new(terms).unwrap()
}

/// A rank below `count`, by Zipf's law.
fn rank(count: f64, random: &mut Random) -> u64 {
    (OFFSET * (1.0 + count / OFFSET).powf(random.fraction()) - OFFSET) as u64
}

/// A term's words follow from its rank.
fn term(random: &mut Random) -> Vec<String> {
    let mut own = Random(rank(TERMS, random));
    (0..[1, 1, 2, 2, 2, 3][own.below(6)]).map(|_| word(rank(WORDS, &mut own))).collect()
}

/// A made-up word of 5 to 10 letters. As in real ones, some syllables are far more frequent than others.
fn word(rank: u64) -> String {
    let mut own = Random(!rank);
    let length = 5 + own.below(6);
    let letter = |at: usize| {
        let letters: &[u8] = if at.is_multiple_of(2) { b"tnrlcdmpgbfvkhwz" } else { b"eaiou" };
        char::from(letters[own.below(letters.len()).min(own.below(letters.len()))])
    };
    (0..length).map(letter).collect()
}

/// Recruiters ask for words as often as people write them.
fn query(pattern: &str, population: &mut Population, random: &mut Random) -> Query {
    loop {
        let mut source = pattern.to_owned();
        while let Some(at) = source.find('{') {
            let gap = source.as_bytes()[at + 1];
            let words = std::iter::repeat_with(|| term(random)).find(|words| words.len() == 2).unwrap();
            let text = match if gap == b't' { b"wps"[random.below(3)] } else { gap } {
                b'w' => format!("\"{}\"", words[0]),
                b'p' => format!("\"{}\"", words.join(" ")),
                b's' => format!("\"{}\"", population.name_of_skill().replace(['"', '{'], " ")),
                _ => words[0].chars().take(6).collect(),
            };
            source.replace_range(at..at + 3, &text);
        }
        // A few labels are too long for a term.
        if let Ok(parsed) = parse(&source, &population.vocabulary, now()) {
            return parsed.query;
        }
    }
}
