//! Searches for occupations and adverts among the simulator's ESCO population: their bytes, and their recall against ranking
//! everybody.
//!
//! The people have no nodes, so carriers place their summaries and nobody presents a credential.

use std::{collections::BTreeMap, time::Duration};

use knackmesh_protocol::{
    cell::{Cell, Epoch, Half, Path},
    credential::TrustList,
    id::NodeId,
    limits::CELL_REPLICAS,
    message::{Item, Placed, Response},
    peer::place_in_table,
    published::Published,
    query::{self, Query},
    ranking::{self, Ranker},
    request::Request,
    signed::Signed,
    summary::Summary,
    vocabulary::Vocabulary,
};
use serde::Serialize;
use tokio::time::{Instant, sleep};

use super::{
    Idle, Mode, PerDeed, Progress, Settings, Spread, Started,
    crowd::{Load, carrier, summary_of},
    failed,
    questions::order,
    stages, start,
};
use crate::{
    api::{Error, Exit},
    bench::process::Taken,
    clock::now,
    sim::{
        Kind, Population, Scenario,
        machine::{Machine, Program},
        streams::stream,
    },
};

/// Results of each search.
const TOP: usize = 10;
const DEADLINE_MS: u64 = 20_000;
/// People whom one carrier places: so few that its rate limit in the shard of the commonest skill is enough.
const CARRIED: usize = 32;

/// The network is quiet when in this time each node reconciles once at most.
const QUIET: Duration = Duration::from_secs(3);

/// What was measured.
#[derive(Clone, Debug, Serialize)]
pub struct JobsReport {
    pub format: &'static str,
    pub program: Program,
    pub machine: Machine,
    pub settings: Settings,
    pub people: usize,
    pub searches: Vec<Searches>,
}

/// Searches of one kind.
#[derive(Clone, Debug, Serialize)]
pub struct Searches {
    pub kind: &'static str,
    /// The share of the best ten that was found; null when nobody matched.
    pub recall: Option<f64>,
    /// Shards asked.
    pub shards: Option<Spread>,
    /// Requests to replicas and their responses.
    pub retrieval_bytes: Option<Spread>,
    pub ms: Option<Spread>,
    /// All that one search costs, lookups included.
    pub each: PerDeed,
}

/// The people, and the texts of the queries of each kind.
struct Workload {
    summaries: Vec<Signed<Summary>>,
    queries: [(&'static str, Vec<String>); 3],
}

/// Runs a network that shards the index, places `people` in it and searches for them.
pub async fn measure_jobs(
    settings: &Settings,
    people: usize,
    progress: &Progress<'_>,
) -> Result<JobsReport, Error> {
    if settings.mode != Mode::Cells || settings.nodes <= CELL_REPLICAS {
        let message = format!("--jobs measures a sharded index on more than {CELL_REPLICAS} nodes");
        return Err(Error::new(Exit::Usage, message, "add --mode cells, and name enough with --nodes"));
    }
    let (vocabulary, empty, begun) = (Vocabulary::standard(), Taken::now(), Instant::now());
    let Workload { summaries, queries } = Workload::draw(settings, people)?;
    let started = start(settings, &vocabulary, progress).await?;
    stages::converge(&started, begun, &empty, progress).await?;
    for (number, carried) in summaries.chunks(CARRIED).enumerate() {
        place(&started, settings, number, carried, &vocabulary).await?;
        progress(&format!("{} of {people} people placed", number * CARRIED + carried.len()));
    }
    await_repair(&started).await;
    let idle = stages::leave_alone(&started, settings, &empty, Taken::now(), progress).await?;
    let mut searches = Vec::new();
    for (kind, texts) in &queries {
        // A node remembers its lookups. So each search starts at another node, but for the last kind, which returns to them.
        let first = searches.len().min(1) * texts.len();
        searches.push(search(&started, &idle, (kind, texts), first, &summaries, &vocabulary).await?);
        progress(&format!("{kind} asked"));
    }
    started.stop().await?;
    Ok(JobsReport {
        format: "knackmesh/bench-network-jobs/1",
        program: Program::this(),
        machine: Machine::this(),
        settings: settings.clone(),
        people,
        searches,
    })
}

/// Replicas reconcile each new shard within a minute. That would count as the traffic of an idle network, or of searches.
async fn await_repair(started: &Started) {
    let reconciled =
        || started.watch.log().received().get(&Kind::Reconciliation).map_or(0, |count| count.messages);
    loop {
        let before = reconciled();
        sleep(QUIET).await;
        if reconciled() - before <= 2 * started.people.len() as u64 {
            return;
        }
    }
}

impl Workload {
    fn draw(settings: &Settings, people: usize) -> Result<Workload, Error> {
        let professionals = u32::try_from(people).map_err(|e| failed(&e))?;
        let scenario =
            Scenario { seed: settings.seed, employers: 0, professionals, skills: 500, ..Scenario::default() };
        let population = Population::of_esco(&scenario);
        let mut summaries = Vec::new();
        for number in scenario.professionals() {
            let person = population.person(&scenario, number, now());
            let (content, _) = person.content.ok_or_else(|| failed(&"a person has nothing to publish"))?;
            summaries.push(summary_of(&person.identity.view, person.identity.node_id, content)?);
        }
        let rng = &mut stream(settings.seed, 0, "jobs");
        let titles = (0..settings.queries).filter_map(|_| population.job_title(rng)).collect();
        let mut adverts = || (0..settings.queries).filter_map(|_| population.job_advert(rng)).collect();
        Ok(Workload {
            summaries,
            queries: [("occupation", titles), ("advert", adverts()), ("second advert", adverts())],
        })
    }
}

/// Stores summaries on the nodes nearest to each of their shards.
async fn place(
    started: &Started,
    settings: &Settings,
    number: usize,
    summaries: &[Signed<Summary>],
    vocabulary: &Vocabulary,
) -> Result<(), Error> {
    let running = started.people.iter().filter_map(|person| person.node.as_ref());
    let addresses: BTreeMap<&NodeId, &Vec<String>> =
        running.filter_map(|node| Some((node.network.as_ref()?.node_id(), &node.listen))).collect();
    let mut nodes: Vec<_> = addresses.keys().map(|node| (place_in_table(node.as_bytes()), *node)).collect();
    let (listen, skill) = (settings.listen(number, 1), &started.skills.crowded);
    let load = Load { who: "carrier", number, listen, skill, people: 0..0 };
    let mut carrier = carrier(started, settings, vocabulary, load).await?;
    for summary in summaries {
        let mut cells: BTreeMap<&NodeId, Vec<Cell>> = BTreeMap::new();
        for (claim, half) in
            summary.body().content().claims().iter().flat_map(|c| Half::BOTH.map(|half| (c, half)))
        {
            let cell = Cell { skill: claim.skill().clone(), path: Path::ALL, half, epoch: Epoch::of(now()) };
            let key = place_in_table(&cell.key().0);
            nodes.sort_by_key(|(place, _)| std::array::from_fn::<u8, 32, _>(|at| place[at] ^ key[at]));
            nodes
                .iter()
                .take(CELL_REPLICAS)
                .for_each(|(_, node)| cells.entry(node).or_default().push(cell.clone()));
        }
        let request = |(node, cells): (&NodeId, Vec<Cell>)| {
            let items = vec![Item::Summary(summary.clone())];
            (node.clone(), addresses[node].clone(), Request::Store { cells, items })
        };
        let is_kept = |response: &Option<Response>| match response {
            Some(Response::Stored { cells, .. }) => cells.iter().all(|placed| *placed == Placed::Kept),
            _ => false,
        };
        let requests = cells.into_iter().map(request).collect();
        if !carrier.exchange(requests).await?.iter().all(is_kept) {
            return Err(failed(&"a replica did not store a summary"));
        }
    }
    carrier.leave().await;
    Ok(())
}

async fn search(
    started: &Started,
    idle: &Idle,
    (kind, texts): (&'static str, &[String]),
    first: usize,
    summaries: &[Signed<Summary>],
    vocabulary: &Vocabulary,
) -> Result<Searches, Error> {
    let retrieved = || started.watch.log().received().get(&Kind::Search).map_or(0, |count| count.bytes);
    let (before, taken) = (started.traffic().await?, Taken::now());
    let (mut shards, mut bytes, mut ms, mut hits, mut places) = (Vec::new(), Vec::new(), Vec::new(), 0, 0);
    for (text, person) in texts.iter().zip(started.people.iter().cycle().skip(first)) {
        let earlier = retrieved();
        let report = person.client().search().run(order(text, TOP, DEADLINE_MS)).await?;
        bytes.push((retrieved() - earlier) as f64);
        shards.extend(report.coverage.cells.as_ref().map(|cells| cells.asked as f64));
        ms.push(report.elapsed_ms as f64);
        let query = query::parse(text, vocabulary, now()).map_err(|e| failed(&e))?.query;
        let mut best = best_scores(&query, summaries, vocabulary);
        places += best.len();
        // Any of several people with one score fills that score's place.
        for row in &report.results {
            if let Some(at) = best.iter().position(|points| *points == row.score) {
                best.swap_remove(at);
                hits += 1;
            }
        }
    }
    let after = (&started.traffic().await?, &Taken::now());
    Ok(Searches {
        kind,
        recall: (places > 0).then(|| f64::from(hits) / places as f64),
        shards: Spread::of(shards),
        retrieval_bytes: Spread::of(bytes),
        ms: Spread::of(ms),
        each: stages::cost(texts.len(), idle, started.people.len(), (&before, &taken), after),
    })
}

/// The scores of the results of a search that sees everybody.
fn best_scores(query: &Query, summaries: &[Signed<Summary>], vocabulary: &Vocabulary) -> Vec<i64> {
    let ranker = Ranker::new(query, vocabulary, now());
    let mut scores = Vec::new();
    for summary in summaries.iter().map(Signed::body) {
        let mut standing = ranking::standing(summary, None, &Published::default(), &TrustList::default());
        ranking::name_issuers(&mut standing, summary);
        if ranking::matches(query, summary, &standing, vocabulary) {
            scores.push(ranker.points(summary, &standing));
        }
    }
    scores.sort_unstable_by(|a, b| b.cmp(a));
    scores.truncate(TOP);
    scores
}
