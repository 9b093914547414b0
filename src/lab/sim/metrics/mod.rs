//! Metrics of a run: one number each, with a name that carries its unit. One function each, and a line in [`METRICS`].

pub mod forgetting;
pub(super) mod index_hubs;
pub mod partitions;
pub mod scraping;

use std::collections::BTreeMap;

use knackmesh_simulations::{extension, plan::File};

use super::{
    record::{LookUpLine, MessageLine, QueryLine, Record},
    statistics::{gini, quantile, sorted},
};

/// In `spreading.csv`: an inquiry's answer through a hub.
pub const WITH_HUB: &str = "answer_with_hub";
/// The same inquiry's answer without one.
pub const WITHOUT_HUB: &str = "answer_without_hub";

/// A number that a run comes to.
#[derive(Clone, Copy)]
pub struct Metric {
    /// Its name in files.
    pub name: &'static str,
    /// What it is, with its unit, for people.
    pub label: &'static str,
    /// Whether it is one of those that a report shows first.
    pub is_main: bool,
    /// From a run; `None` where the run has nothing to measure it by.
    pub of: fn(&Record) -> Option<f64>,
}

/// A metric that the engine has put into the summary.
macro_rules! counted {
    ($rank:ident, $name:literal, $label:literal) => {
        $rank($name, $label, |record| record.summary.get($name).copied().flatten())
    };
}

/// Every built-in metric.
pub static METRICS: &[Metric] = &[
    main("recall_mean", "recall, mean (share)", |r| average(recalls(r))),
    rest("recall_p05", "recall, 5th percentile (share)", |r| quantile(&sorted(recalls(r)), 0.05)),
    main("ranked_recall_mean", "recall against exhaustive ranking, mean (share)", |r| {
        average(r.queries.iter().filter_map(|line| line.ranked_recall))
    }),
    rest("queries", "searches scheduled", |r| count(r.queries.len())),
    rest("queries_not_begun", "searches that never began: offline or refused", |r| {
        part(r.queries.len(), r.queries.len() - begun(r).count())
    }),
    rest("queries_refused", "searches refused by the searcher's own node", |r| {
        part(r.queries.len(), r.queries.iter().filter(|line| line.outcome == "refused").count())
    }),
    rest("answered_share", "searches answered (share of those begun)", |r| {
        share(begun(r).count(), answered(r).count())
    }),
    main("query_latency_p50_ms", "search latency, median (ms)", |r| latency(r, 0.5)),
    rest("query_latency_p95_ms", "search latency, 95th percentile (ms)", |r| latency(r, 0.95)),
    main("messages_per_query", "messages sent for a search, without lookups, mean", |r| for_query(r, sent)),
    main("bytes_per_query", "bytes sent for a search, without lookups, mean", |r| for_query(r, sent_bytes)),
    main("retrieval_bytes_mean", "bytes of a search's candidate retrieval, mean", |r| {
        average(bytes(r, |line| line.retrieval_bytes))
    }),
    rest("retrieval_bytes_max", "bytes of a search's candidate retrieval, most", |r| {
        bytes(r, |line| line.retrieval_bytes).max_by(f64::total_cmp)
    }),
    rest("look_up_bytes_mean", "bytes of a search's lookups, mean", |r| {
        average(bytes(r, |line| line.look_up_bytes))
    }),
    rest("presentation_bytes_mean", "bytes of a search's presentations, mean", |r| {
        average(bytes(r, |line| line.presentation_bytes))
    }),
    main("discoverable_p50_s", "publication to discoverable, median (s)", |r| spread(r, "publication", 0.5)),
    rest("discoverable_p95_s", "publication to discoverable, 95th percentile (s)", |r| {
        spread(r, "publication", 0.95)
    }),
    rest("discoverable_share", "publications that became known (share of observers)", |r| {
        known(r, "publication")
    }),
    rest("orders_not_begun", "publications and withdrawals that never began", |r| {
        let orders = r.manifest.orders?;
        (orders.publications + orders.withdrawals + orders.undone > 0).then_some(orders.undone as f64)
    }),
    main("messages_per_publication", "messages sent for a publication, mean", |r| for_publication(r, sent)),
    main("bytes_per_publication", "bytes sent for a publication, mean", |r| for_publication(r, sent_bytes)),
    main("withdrawal_half_life_s", "withdrawal half-life (s)", forgetting::half_life_s),
    rest("withdrawn_p50_s", "withdrawal to forgotten, median of those who forgot (s)", |r| {
        spread(r, "withdrawal", 0.5)
    }),
    rest("withdrawn_p95_s", "withdrawal to forgotten, 95th percentile of those who forgot (s)", |r| {
        spread(r, "withdrawal", 0.95)
    }),
    rest("withdrawn_share", "withdrawals that became known (share of observers)", |r| known(r, "withdrawal")),
    main("coverage_end_share", "published holders known at the end (share)", |r| {
        r.timeseries.last().and_then(|line| line.coverage)
    }),
    rest("stale_max", "stale summaries at an observer, most", |r| {
        r.timeseries.iter().filter_map(|line| line.stale).max_by(f64::total_cmp)
    }),
    main("recovery_s", "healing of a partition to coverage as before (s)", partitions::recovery_s),
    rest("recovered", "coverage came back after partitions (1 is yes)", |r| {
        partitions::has_recovered(r).map(|has| f64::from(u8::from(has)))
    }),
    rest(
        "partition_coverage_min_share",
        "lowest coverage from a partition on (share)",
        partitions::lowest_coverage,
    ),
    main("scraped_people_share", "people whom scrapers know at the end (share)", |r| {
        scraping::at_the_end(r, |line| line.scraped_people)
    }),
    rest("scraped_claims_share", "claims that scrapers know at the end (share)", |r| {
        scraping::at_the_end(r, |line| line.scraped_claims)
    }),
    rest("scraped_people_asking_share", "people whom scrapers found by asking (share)", |r| {
        scraping::at_the_end(r, |line| line.scraped_people_asking)
    }),
    main("scraped_half_s", "first publication to half of all people scraped (s)", scraping::half_known_s),
    main("answered_with_hub_share", "inquiries answered with a hub (share)", |r| known(r, WITH_HUB)),
    main("answered_without_hub_share", "inquiries answered without a hub (share)", |r| known(r, WITHOUT_HUB)),
    main("answer_with_hub_p50_h", "time to an answer with a hub, median (h)", |r| {
        spread(r, WITH_HUB, 0.5).map(|seconds| seconds / 3600.0)
    }),
    rest("answer_without_hub_p50_h", "time to an answer without a hub, median (h)", |r| {
        spread(r, WITHOUT_HUB, 0.5).map(|seconds| seconds / 3600.0)
    }),
    rest("look_ups", "look-ups that ended by themselves", |r| count(ended(r).count())),
    rest("look_ups_not_begun", "look-ups that never began", |r| {
        part(r.look_ups.len(), r.look_ups.len() - look_ups_begun(r))
    }),
    main("found_share", "targets found (share of look-ups that ended)", |r| {
        share(ended(r).count(), found(r).count())
    }),
    main("look_up_latency_p50_ms", "look-up latency, median (ms)", |r| {
        quantile(&sorted(ended(r).map(|line| f64::from(line.latency_ms))), 0.5)
    }),
    rest("look_up_latency_p95_ms", "look-up latency, 95th percentile (ms)", |r| {
        quantile(&sorted(ended(r).map(|line| f64::from(line.latency_ms))), 0.95)
    }),
    main("hops_mean", "hops to the target, mean", |r| average(found(r).map(|line| f64::from(line.hops)))),
    rest("requests_per_look_up", "requests of a look-up, mean", |r| {
        average(ended(r).map(|line| f64::from(line.requests)))
    }),
    rest("timeouts_per_look_up", "time-outs of a look-up, mean", |r| {
        average(ended(r).map(|line| f64::from(line.timeouts)))
    }),
    main("messages_per_look_up", "messages sent for a look-up, mean", |r| for_look_up(r, sent)),
    main("bytes_per_look_up", "bytes sent for a look-up, mean", |r| for_look_up(r, sent_bytes)),
    rest("messages_per_node", "messages sent by a node, mean", |r| {
        ratio(all_sent(r, sent), f64::from(r.manifest.nodes))
    }),
    rest("bytes_per_node", "bytes sent by a node, mean", |r| {
        ratio(all_sent(r, sent_bytes), f64::from(r.manifest.nodes))
    }),
    rest("load_gini", "inequality of messages by node (Gini)", |r| gini(&loads(r))),
    counted!(main, "hubs_ended", "hubs that ended"),
    counted!(main, "members_moved", "members who moved to another hub"),
    counted!(main, "members_stranded", "members left without a hub"),
    counted!(main, "inquiries_lost", "unanswered inquiries to members without a hub"),
    counted!(main, "profiles_delivered", "profiles for employers that hubs delivered"),
    counted!(main, "profiles_withheld", "profiles that were not for the searcher"),
    counted!(main, "profiles_missed", "profiles that were for the searcher, and did not come"),
    counted!(main, "public_profiles", "public profiles announced"),
    counted!(main, "cards_announced", "cards announced"),
    counted!(main, "hub_recall_share", "recall of searches at hubs (share)"),
    counted!(main, "laptop_recall_share", "recall of searches at laptops (share)"),
    counted!(rest, "hub_silently_partial", "searches at hubs that missed somebody silently"),
    counted!(main, "laptop_silently_partial", "searches at laptops that missed somebody silently"),
    counted!(main, "partial_share", "searches marked as partial (share)"),
    counted!(rest, "withdrawn_shown", "results who had withdrawn"),
    counted!(rest, "requests_per_laptop_search", "requests of a laptop's search, mean"),
    counted!(main, "omitters_noticed_share", "omitting index hubs that a hub noticed (share)"),
    counted!(rest, "wrongly_accused", "accusations against honest index hubs"),
    counted!(main, "fakes_held_max", "fake members at an index hub, most"),
];

/// A metric that a report shows first.
const fn main(name: &'static str, label: &'static str, of: fn(&Record) -> Option<f64>) -> Metric {
    Metric { name, label, is_main: true, of }
}

/// Another.
const fn rest(name: &'static str, label: &'static str, of: fn(&Record) -> Option<f64>) -> Metric {
    Metric { name, label, is_main: false, of }
}

/// Every metric of a run. Those that extensions add are in its summary already.
pub fn summary(record: &Record) -> BTreeMap<String, Option<f64>> {
    let built_in = METRICS.iter().map(|metric| (metric.name.to_owned(), (metric.of)(record)));
    let added = added_metrics(&record.manifest.scenario).into_iter();
    built_in.chain(added.filter_map(|name| Some((name.to_owned(), *record.summary.get(name)?)))).collect()
}

/// The names of the metrics that a scenario's extensions add.
pub fn added_metrics(scenario: &File) -> Vec<&str> {
    let File::Full(file) = scenario else { return Vec::new() };
    file.added_metrics().iter().map(String::as_str).filter(|name| extension::is_name(name)).collect()
}

/// The metrics of a scenario's results: those of its extensions, then the built-in ones. Only a run measures the former.
pub fn metrics_of(scenario: &File) -> Vec<Metric> {
    let names = added_metrics(scenario);
    let added = names.iter().map(|name| {
        // The results of another program keep their metrics, under their bare names.
        let (name, label) = extension::metric(name).unwrap_or_else(|| {
            let name: &str = (*name).to_owned().leak();
            (name, name)
        });
        main(name, label, |_| None)
    });
    added.chain(METRICS.iter().filter(|metric| !names.contains(&metric.name)).copied()).collect()
}

/// Look-ups that ended by themselves.
pub fn ended(record: &Record) -> impl Iterator<Item = &LookUpLine> {
    record.look_ups.iter().filter(|line| line.outcome == "found" || line.outcome == "missed")
}

/// Look-ups that found their target.
pub fn found(record: &Record) -> impl Iterator<Item = &LookUpLine> {
    record.look_ups.iter().filter(|line| line.outcome == "found")
}

/// Searches that were answered.
pub fn answered(record: &Record) -> impl Iterator<Item = &QueryLine> {
    record.queries.iter().filter(|line| line.outcome == "answered")
}

/// Searches that began: the searcher's node was running and accepted them.
fn begun(record: &Record) -> impl Iterator<Item = &QueryLine> {
    record.queries.iter().filter(|line| line.outcome == "answered" || line.outcome == "open")
}

/// A lookup that never began, for lack of two honest nodes online, has node 0 as both its origin and its target.
fn look_ups_begun(record: &Record) -> usize {
    record.look_ups.iter().filter(|line| line.from != line.target).count()
}

/// Messages that each node received, sorted; nodes that received none count.
pub fn loads(record: &Record) -> Vec<f64> {
    sorted(record.load.iter().map(|line| line.messages as f64))
}

/// Times until news was known, sorted.
pub fn spreads(record: &Record, what: &str) -> Vec<f64> {
    sorted(record.spreading.iter().filter(|line| line.what == what).filter_map(|line| line.after_s))
}

fn recalls(record: &Record) -> impl Iterator<Item = f64> {
    record.queries.iter().filter_map(|line| line.recall)
}

fn bytes(record: &Record, of: fn(&QueryLine) -> Option<u64>) -> impl Iterator<Item = f64> {
    begun(record).filter_map(of).map(|bytes| bytes as f64)
}

fn latency(record: &Record, share: f64) -> Option<f64> {
    let all = answered(record).filter_map(|line| line.latency_ms).map(|ms| ms as f64);
    quantile(&sorted(all), share)
}

fn known(record: &Record, what: &str) -> Option<f64> {
    let all = record.spreading.iter().filter(|line| line.what == what).count();
    share(all, spreads(record, what).len())
}

fn spread(record: &Record, what: &str, share: f64) -> Option<f64> {
    quantile(&spreads(record, what), share)
}

fn count(count: usize) -> Option<f64> {
    (count > 0).then_some(count as f64)
}

/// A count that may be zero, of a run that has any of `all`.
fn part(all: usize, part: usize) -> Option<f64> {
    (all > 0).then_some(part as f64)
}

fn share(all: usize, part: usize) -> Option<f64> {
    (all > 0).then(|| part as f64 / all as f64)
}

fn average(values: impl Iterator<Item = f64>) -> Option<f64> {
    let values: Vec<f64> = values.collect();
    (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
}

/// What was sent for a search: the search itself, its leads, inquiries and their answers, over the searches that were begun.
fn for_query(record: &Record, of: fn(&MessageLine) -> u64) -> Option<f64> {
    ratio(sent_as(record, &["search", "inquiry"], of), begun(record).count() as f64)
}

/// What was sent for a publication: by gossip and to the hash table, over the publications that were ordered.
fn for_publication(record: &Record, of: fn(&MessageLine) -> u64) -> Option<f64> {
    let ordered = record.manifest.orders?.publications;
    ratio(sent_as(record, &["announcement", "record"], of), ordered as f64)
}

/// What was sent for a look-up, those included that the overlay makes for itself.
fn for_look_up(record: &Record, of: fn(&MessageLine) -> u64) -> Option<f64> {
    ratio(all_sent(record, of), look_ups_begun(record) as f64)
}

fn sent_as(record: &Record, kinds: &[&str], of: fn(&MessageLine) -> u64) -> u64 {
    record.messages.iter().filter(|line| kinds.contains(&line.kind.as_str())).map(of).sum()
}

fn all_sent(record: &Record, of: fn(&MessageLine) -> u64) -> u64 {
    record.messages.iter().map(of).sum()
}

fn sent(line: &MessageLine) -> u64 {
    line.sent
}

fn sent_bytes(line: &MessageLine) -> u64 {
    line.sent_bytes
}

fn ratio(sum: u64, parts: f64) -> Option<f64> {
    (parts > 0.0).then(|| sum as f64 / parts)
}
