//! The fidelities `hubs` and `index_hubs`: the bounds of their keys, and the keys that have no effect in them.

use knackmesh_protocol::limits::INDEX_HUBS_MAX;

use super::{Senseless, permille, within};
use crate::{
    index_hubs::MINUTE_MS,
    plan::full::{
        Aims, Churn, Full, Keeping, Metrics, Nat, Network, Population, Queries, a_hundred, a_skill,
    },
    scenario::Profiles,
    streams::entry,
};

const HUBS_MAX: u32 = 1000;
const FLOODING_HUBS_MAX: u32 = 100;
/// The model of index hubs renews no lease.
const INDEX_MINUTES_MAX: u64 = 24 * 60;

pub(super) fn check(file: &Full) -> Result<(), Senseless> {
    let (is_hubs, is_index) = (file.is_about_hubs(), file.is_about_index_hubs());
    let misplaced = [
        ("population.hubs", file.population.hubs.is_some() && !is_hubs && !is_index, "hubs"),
        ("hubs", file.hubs.is_some() && !is_hubs, "hubs"),
        ("population.index_hubs", file.population.index_hubs.is_some() && !is_index, "index_hubs"),
        ("index_hubs", file.index_hubs.is_some() && !is_index, "index_hubs"),
    ];
    if let Some((key, _, fidelity)) = misplaced.into_iter().find(|(_, is_misplaced, _)| *is_misplaced) {
        let scenario = fidelity.replace('_', "-");
        let message = format!("this needs `fidelity = \"{fidelity}\"`, as in the scenario `{scenario}`");
        return Err(Senseless::new(key, message));
    }
    within("population.hubs", file.hub_count(), 1, HUBS_MAX)?;
    match (is_hubs, is_index) {
        (true, _) => hubs(file),
        (_, true) => index_hubs(file),
        _ => Ok(()),
    }
}

fn index_hubs(file: &Full) -> Result<(), Senseless> {
    let (churn, queries) =
        (file.churn.is_some().then_some("churn"), (!file.queries.is_empty()).then_some("queries"));
    if let Some(key) = unused_key(file).or(churn).or(queries) {
        let message = "fidelity index_hubs models only the numbers of employers, professionals, hubs and index hubs, \
                       and `[index_hubs]`";
        return Err(Senseless::new(key, message));
    }
    let duration_ms = file.duration.0;
    if !duration_ms.is_multiple_of(MINUTE_MS) || !(2..=INDEX_MINUTES_MAX).contains(&(duration_ms / MINUTE_MS))
    {
        let message = format!("fidelity index_hubs runs for 2 to {INDEX_MINUTES_MAX} whole minutes");
        return Err(Senseless::new("duration", message));
    }
    let settings = file.index_hub_settings(0);
    if settings.people < settings.hubs {
        return Err(Senseless::new("population.professionals", "every hub needs a member"));
    }
    within(
        "population.index_hubs",
        settings.index_hubs,
        1,
        u32::try_from(INDEX_HUBS_MAX).unwrap_or(u32::MAX),
    )?;
    within("index_hubs.omitting", settings.liars, 0, settings.index_hubs)?;
    within("index_hubs.flooding_hubs", settings.flooders, 0, FLOODING_HUBS_MAX)?;
    within("index_hubs.quota", settings.quota, 1, u32::MAX)?;
    permille("index_hubs.down", file.index_hubs.unwrap_or_default().down)
}

/// A key of the file that neither of the two fidelities reads.
fn unused_key(file: &Full) -> Option<&'static str> {
    let Population { employers, professionals, headcount, hubs, index_hubs, profiles, .. } = file.population;
    let counts = Population {
        employers,
        professionals,
        headcount,
        hubs,
        index_hubs,
        profiles,
        ..Population::default()
    };
    let is_by_chance = |churn: &Churn| churn.trace.is_none() || churn.crashes != Churn::default().crashes;
    let unused = [
        ("population", file.population != counts),
        ("population.profiles", file.population.profiles != Profiles::Sample),
        ("network", file.network != Network::default()),
        ("adversaries", !file.attackers().is_empty()),
        ("extensions", !file.extensions.is_empty()),
        ("keeping", file.keeping != Keeping::default()),
        ("nat", file.nat != Nat::default()),
        ("lines", !file.lines.is_empty()),
        ("churn", file.churn.as_ref().is_some_and(is_by_chance)),
        ("aims", file.aims != Aims::default()),
        ("arrivals", !file.arrivals.is_empty()),
        ("publications", !file.publications.is_empty()),
        ("withdrawals", !file.withdrawals.is_empty()),
        (
            "queries",
            file.queries.iter().any(|queries| queries.ask != a_skill() || queries.top != a_hundred()),
        ),
        ("outages", !file.outages.is_empty()),
        ("partitions", !file.partitions.is_empty()),
        ("metrics", file.metrics != Metrics::default()),
    ];
    unused.into_iter().find_map(|(key, is_said)| is_said.then_some(key))
}

fn hubs(file: &Full) -> Result<(), Senseless> {
    if let Some(key) = unused_key(file) {
        let message = "fidelity hubs models only the numbers of employers, professionals and hubs, `[hubs]`, \
                       `churn.trace`, and who asks when in `queries`";
        return Err(Senseless::new(key, message));
    }
    let failure = file.hub_failure();
    within("hubs.ending", failure.hubs, 0, file.hub_count())?;
    if failure.at_ms >= file.duration.0 {
        return Err(Senseless::new("hubs.end_at", format!("the run ends at {}", file.duration)));
    }
    let scenario = file.scenario(0);
    let asks = |queries: &Queries| queries.who.nodes(&scenario, &mut entry(0, "queries", 0));
    if file.queries.iter().flat_map(asks).any(|node| node >= file.population.employers) {
        return Err(Senseless::new("queries", "only employers make inquiries"));
    }
    Ok(())
}
