//! What the index costs: throughput and latency by kind of query, each against raw tantivy.
//!
//! `cargo bench --bench index [-- SUMMARIES] [occupations | words] [backed=PERCENT] [only=KIND] [keep=DIR]`
//!
//! - With `occupations`, people state some of ESCO's 3,007 occupations, their skills and a town, and queries ask for
//!   these. Without, 508 skills are drawn one by one.
//! - With `words`, these people also have word lists, and strict searches are compared with those among a tenth of them.
//! - `backed` is the share of claims that an issuer backs; 60 by default.
//! - `keep` leaves the index in a folder, and a later run with it measures queries alone.
//!
//! Everything is seeded. Both sides of a ratio run in this process, in turns, with the same schema, documents, directory,
//! threads and buffers.

#![allow(missing_docs, clippy::unwrap_used)]

#[path = "../../protocol/tests/drafts.rs"]
mod drafts;
mod latency;
mod population;
#[allow(dead_code)]
#[path = "../../src/index/schema.rs"]
mod schema;
mod strict;

use std::{
    fs,
    path::Path,
    sync::Arc,
    time::{Duration, Instant},
};

use knackmesh::index::SummaryIndex;
use knackmesh_protocol::{key::PublicKey, summary::Summary, time::Timestamp, vocabulary::Vocabulary};
use tantivy::{Index, IndexSettings, directory::RamDirectory, indexer::IndexWriterOptions};

use self::population::{Population, SEED};

const SUMMARIES: usize = 100_000;
/// Documents that raw tantivy is given, made beforehand.
const RAW: usize = 20_000;
const ROUNDS: usize = 5;
const COMMITS: usize = 100;
/// Renewals that wait for a commit while the queries run: about as many as a node lets wait.
const UNCOMMITTED: usize = 500;

fn main() {
    let option = |name: &str| std::env::args().find_map(|a| Some(a.strip_prefix(name)?.to_owned()));
    let summaries = std::env::args().skip(1).find_map(|a| a.parse().ok()).unwrap_or(SUMMARIES);
    let has_words = std::env::args().any(|a| a == "words");
    let by_occupation = has_words || std::env::args().any(|a| a == "occupations");
    let backed = option("backed=").map_or(60, |percent| percent.parse().unwrap());
    let vocabulary = Arc::new(if by_occupation { Vocabulary::standard() } else { Vocabulary::sample() });
    let mut population = Population::new(&vocabulary, backed);
    println!(
        "population: {summaries} summaries, {} by Zipf's law, {backed} % of the claims backed, seed {SEED}",
        if by_occupation { "ESCO's occupations" } else { "508 skills" }
    );
    let temporary = tempfile::tempdir().unwrap();
    let dir = option("keep=").map_or(temporary.path().to_owned(), Into::into);
    if has_words {
        return strict::measure(&dir, summaries, &mut population, &option("only=").unwrap_or_default());
    }
    if SummaryIndex::open(&dir, vocabulary.clone()).unwrap().summaries() == 0 {
        if option("only=").is_none() {
            let some: Vec<Summary> = (0..RAW.min(summaries)).map(|_| population.summary()).collect();
            throughput(&some, &vocabulary);
        }
        fill(&dir, summaries, &mut population);
    }
    let size = megabytes(&dir);
    let start = Instant::now();
    let mut index = SummaryIndex::open(&dir, vocabulary).unwrap();
    println!("  size                        {size:>9.1} MB");
    println!("  opened, checksums compared  {:>9.1} ms", start.elapsed().as_secs_f64() * 1e3);
    for view in views(summaries).skip(1).step_by(summaries.div_ceil(UNCOMMITTED)) {
        index.put(&population.of_view(view), index.serial() + 1).unwrap();
    }
    latency::measure(&index, &dir, &mut population, &option("only=").unwrap_or_default());
}

fn views(count: usize) -> impl Iterator<Item = PublicKey> {
    (0..count).map(|n| PublicKey::from_bytes(knackmesh_protocol::id::Id::of(&n.to_le_bytes()).0))
}

fn megabytes(dir: &Path) -> f64 {
    fs::read_dir(dir).unwrap().map(|e| e.unwrap().metadata().unwrap().len()).sum::<u64>() as f64 / 1e6
}

fn now() -> Timestamp {
    "2026-11-23T17:00:00Z".parse().unwrap()
}

// Indexing

fn throughput(summaries: &[Summary], vocabulary: &Arc<Vocabulary>) {
    let (mut ours, mut raw) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        let mut index = SummaryIndex::in_memory(vocabulary.clone()).unwrap();
        let start = Instant::now();
        (1..).zip(summaries).for_each(|(serial, s)| index.put(s, serial).unwrap());
        index.commit().unwrap();
        ours.push(start.elapsed());
        assert_eq!(index.summaries(), summaries.len());

        let fields = schema::Fields::new();
        let settings =
            IndexSettings { docstore_compress_dedicated_thread: false, ..IndexSettings::default() };
        let index = Index::create(RamDirectory::create(), fields.schema.clone(), settings).unwrap();
        let options = IndexWriterOptions::builder().num_worker_threads(1).num_merge_threads(1).build();
        let mut writer = index.writer_with_options(options).unwrap();
        let documents: Vec<_> = summaries.iter().map(|s| fields.document(s, None, vocabulary)).collect();
        let start = Instant::now();
        for document in documents {
            writer.add_document(document).unwrap();
        }
        writer.commit().unwrap();
        raw.push(start.elapsed());
    }
    // The least disturbed round of each.
    let per_second = |all: Vec<Duration>| rate(summaries.len(), all.into_iter().min().unwrap());
    let (ours, raw) = (per_second(ours), per_second(raw));
    println!(
        "\nindexing {} summaries in memory, one commit, best of {ROUNDS} rounds in turns",
        summaries.len()
    );
    println!("  SummaryIndex::put   {ours:>9.0} /s");
    println!("  raw tantivy         {raw:>9.0} /s  (documents made beforehand)");
    println!("  ratio               {:>9.2}", ours / raw);
    let fields = schema::Fields::new();
    let start = Instant::now();
    summaries.iter().for_each(|s| drop(std::hint::black_box(fields.document(s, None, vocabulary))));
    println!("  documents made      {:>9.0} /s", rate(summaries.len(), start.elapsed()));
}

fn commits(name: &str, index: &mut SummaryIndex, population: &mut Population) {
    let mut times = Vec::new();
    for serial in 0..COMMITS {
        let summary = population.summary();
        let start = Instant::now();
        index.put(&summary, index.serial() + 1).unwrap();
        index.commit().unwrap();
        times.push(start.elapsed());
        assert!(index.summaries() > serial);
    }
    times.sort();
    let ms = |at: usize| times[at].as_secs_f64() * 1e3;
    println!("  {name:<27} {:>9.1} ms  p99 {:.1} ms", ms(COMMITS / 2), ms(COMMITS * 99 / 100));
}

fn rate(n: usize, time: Duration) -> f64 {
    n as f64 / time.as_secs_f64()
}

/// Fills an index on disk as a node would, commit by commit, and renews a tenth of it.
fn fill(dir: &Path, summaries: usize, population: &mut Population) {
    let mut index = SummaryIndex::open(dir, population.vocabulary.clone()).unwrap();
    let mut put = |views: Vec<PublicKey>, batch: usize| {
        let mut spent = Duration::ZERO;
        for views in views.chunks(batch) {
            let batch: Vec<Summary> = views.iter().map(|view| population.of_view(*view)).collect();
            let start = Instant::now();
            (index.serial() + 1..)
                .zip(&batch)
                .for_each(|(serial, summary)| index.put(summary, serial).unwrap());
            index.commit().unwrap();
            spent += start.elapsed();
        }
        rate(views.len(), spent)
    };
    println!("\non disk, {summaries} summaries");
    println!("  filled, a commit each 2000  {:>9.0} /s", put(views(summaries).collect(), 2000));
    println!(
        "  renewed, a commit each 500  {:>9.0} /s",
        put(views(summaries).step_by(10).collect(), UNCOMMITTED)
    );
    commits("one put and its commit", &mut index, population);
    assert_eq!(index.summaries(), summaries + COMMITS);
    wait_for_merges(dir);
}

/// A node is not filled in one go, so its merges keep up. One that runs writes to the folder.
fn wait_for_merges(dir: &Path) {
    let written =
        || fs::read_dir(dir).unwrap().filter_map(|e| e.ok()?.metadata().ok()?.modified().ok()).max();
    let mut last = None;
    while std::mem::replace(&mut last, written()) != last {
        std::thread::sleep(Duration::from_secs(10));
    }
}
