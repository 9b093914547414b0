//! The runs of a sweep that differ only in their seed.

use std::collections::BTreeMap;

use super::record::Sweep;

/// One value for each swept key, and the runs with these values.
pub(super) struct Combination {
    /// In the order of the sweep's keys.
    pub values: Vec<String>,
    /// The metrics of each run, by name.
    pub runs: Vec<BTreeMap<String, Option<f64>>>,
}

impl Combination {
    /// The combinations of a sweep, in its order. Runs that ended early would bias the means and are left out.
    pub fn all(sweep: &Sweep) -> Vec<Combination> {
        let mut all: Vec<Combination> = Vec::new();
        for run in sweep.runs.iter().filter(|run| !run.partial) {
            match all.iter_mut().rev().find(|known| known.values == run.values) {
                Some(known) => known.runs.push(run.summary.clone()),
                None => all.push(Combination { values: run.values.clone(), runs: vec![run.summary.clone()] }),
            }
        }
        all
    }

    /// A metric in each run that measured it.
    pub fn samples(&self, metric: &str) -> Vec<f64> {
        self.runs.iter().filter_map(|run| run.get(metric).copied().flatten()).collect()
    }
}
