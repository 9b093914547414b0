//! The fidelity `hubs`: which keys of the full grammar it does nothing with.

use super::Senseless;
use crate::{
    plan::full::{
        Aims, Churn, Full, Keeping, Metrics, Nat, Network, Population, Queries, a_hundred, a_skill,
    },
    scenario::Profiles,
    streams::entry,
};

pub(super) fn check(file: &Full) -> Result<(), Senseless> {
    let Population { employers, professionals, .. } = file.population;
    let is_by_chance = |churn: &Churn| churn.trace.is_none() || churn.crashes != Churn::default().crashes;
    let unused = [
        ("population", file.population != Population { employers, professionals, ..Population::default() }),
        ("population.profiles", file.stated().profiles != Profiles::Sample),
        ("network", file.network != Network::default()),
        ("adversaries", !file.attackers().is_empty()),
        ("extensions", !file.extensions().is_empty()),
        ("keeping", file.keeping != Keeping { stated: file.stated(), ..Keeping::default() }),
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
    if let Some((key, _)) = unused.into_iter().find(|(_, is_said)| *is_said) {
        let message = "fidelity hubs models only the numbers of employers and professionals, `churn.trace`, and who \
                       asks when in `queries`";
        return Err(Senseless::new(key, message));
    }
    let scenario = file.scenario(0);
    let asks = |queries: &Queries| queries.who.nodes(&scenario, &mut entry(0, "queries", 0));
    if file.queries.iter().flat_map(asks).any(|node| node >= employers) {
        return Err(Senseless::new("queries", "only employers make inquiries"));
    }
    Ok(())
}
