//! Two results side by side: the difference of each metric, and whether chance explains it.

use serde::Serialize;

use super::{
    combination::Combination,
    folder::{Folder, FolderError},
    metrics::{Metric, metrics_of},
    statistics::{Mean, difference, mean},
};

/// Two results side by side.
#[derive(Debug, Serialize)]
pub struct Comparison {
    /// The first folder.
    pub a: String,
    /// The second.
    pub b: String,
    /// Whether the runs of both have equal histories.
    pub same_history: bool,
    /// Whether either has a single run for a combination, so that nothing can be said of chance.
    pub one_seed: bool,
    /// Metric by metric, for each pair of combinations of swept values; see [`compare`].
    pub differences: Vec<Difference>,
}

/// A metric in both.
#[derive(Debug, Serialize)]
pub struct Difference {
    /// Values of the swept keys. Where the two sides differ in keys or values, one text for each side, such as
    /// `A: network.loss = 2 %`.
    pub values: Vec<String>,
    /// The metric.
    pub metric: &'static str,
    /// In the first.
    pub a: Mean,
    /// In the second.
    pub b: Mean,
    /// The second less the first.
    pub change: Mean,
    /// Whether the 95 % interval of the change leaves out zero; unknown with one run.
    pub differs: Option<bool>,
}

/// A comparison, and how its sides were paired.
#[derive(Debug, Serialize)]
pub struct Explained {
    #[serde(flatten)]
    pub comparison: Comparison,
    /// Whether both sides of each difference have the same values of the same keys.
    pub same_values: bool,
    /// What was paired with what, and what was left out.
    pub notes: Vec<String>,
}

/// One result. A single run is a sweep without keys.
struct Side {
    name: char,
    keys: Vec<String>,
    combinations: Vec<Combination>,
    hashes: Vec<String>,
    metrics: Vec<Metric>,
}

/// Compares two folders.
///
/// Each combination of swept values is compared with the first on the other side that agrees with it on the keys that
/// both sweep. If no two agree, each is compared with the first on the other side.
///
/// # Errors
/// When one holds no results.
pub fn compare(a: &Folder, b: &Folder) -> Result<Comparison, FolderError> {
    compare_explained(a, b).map(|explained| explained.comparison)
}

/// [`compare`], with notes for a reader.
pub fn compare_explained(a: &Folder, b: &Folder) -> Result<Explained, FolderError> {
    let (left, right) = (Side::read('A', a)?, Side::read('B', b)?);
    let shared: Vec<&String> = left.keys.iter().filter(|key| right.keys.contains(key)).collect();
    let agreeing = pairs(&left, &right, &shared);
    let same_values = left.keys == right.keys && !agreeing.is_empty();
    let is_by_keys = !shared.is_empty() && !agreeing.is_empty();
    let pairs = if agreeing.is_empty() { pairs(&left, &right, &[]) } else { agreeing };

    let mut differences = Vec::new();
    for (of_a, of_b) in pairs.iter().map(|(a, b)| (&left.combinations[*a], &right.combinations[*b])) {
        let values = match same_values {
            true => of_a.values.clone(),
            false => vec![left.describe(of_a), right.describe(of_b)],
        };
        differences.extend(left.metrics.iter().filter_map(|metric| {
            let (of_a, of_b) = (of_a.samples(metric.name), of_b.samples(metric.name));
            let change = difference(&of_a, &of_b)?;
            let differs = change.half_width.map(|half| change.mean.abs() > half);
            let (a, b) = (mean(&of_a)?, mean(&of_b)?);
            Some(Difference { values: values.clone(), metric: metric.name, a, b, change, differs })
        }));
    }

    let mut notes = Vec::new();
    if differences.is_empty() {
        notes.push("nothing to compare: no metric was measured in a whole run of both".to_owned());
    } else if !same_values {
        let agrees = if is_by_keys { " that agrees on the keys that both vary" } else { "" };
        notes.push(format!(
            "{} and {}: each setting is compared with the first on the other side{agrees}",
            left.varies(),
            right.varies()
        ));
    }
    notes.extend(left.unpaired(|at| pairs.iter().any(|pair| pair.0 == at)));
    notes.extend(right.unpaired(|at| pairs.iter().any(|pair| pair.1 == at)));

    let single = |side: &Side| side.combinations.iter().any(|combination| combination.runs.len() < 2);
    let comparison = Comparison {
        a: a.path().display().to_string(),
        b: b.path().display().to_string(),
        same_history: left.hashes == right.hashes,
        one_seed: single(&left) || single(&right),
        differences,
    };
    Ok(Explained { comparison, same_values, notes })
}

/// Each combination of either side with the first of the other that agrees on `keys`, as indexes.
fn pairs(left: &Side, right: &Side, keys: &[&String]) -> Vec<(usize, usize)> {
    let (of_a, of_b) = (left.values_of(keys), right.values_of(keys));
    let first =
        |among: &[Vec<&String>], values: &Vec<&String>| among.iter().position(|other| other == values);
    let from_a = of_a.iter().enumerate().filter_map(|(a, values)| Some((a, first(&of_b, values)?)));
    let from_b = of_b.iter().enumerate().filter_map(|(b, values)| Some((first(&of_a, values)?, b)));
    let mut pairs: Vec<_> = from_a.chain(from_b).collect();
    pairs.sort_unstable();
    pairs.dedup();
    pairs
}

impl Side {
    fn read(name: char, folder: &Folder) -> Result<Side, FolderError> {
        if folder.is_sweep()? {
            let sweep = folder.sweep()?;
            let combinations = Combination::all(&sweep);
            let metrics = metrics_of(&sweep.scenario);
            let hashes = sweep.runs.into_iter().map(|run| run.trace_hash).collect();
            return Ok(Side { name, keys: sweep.keys, combinations, hashes, metrics });
        }
        let record = folder.record()?;
        let combinations = vec![Combination { values: Vec::new(), runs: vec![record.summary] }];
        let metrics = metrics_of(&record.manifest.scenario);
        Ok(Side { name, keys: Vec::new(), combinations, hashes: vec![record.manifest.trace_hash], metrics })
    }

    /// For each combination, its values of some keys.
    fn values_of<'a>(&'a self, keys: &[&String]) -> Vec<Vec<&'a String>> {
        let columns: Vec<usize> =
            keys.iter().filter_map(|key| self.keys.iter().position(|own| own == *key)).collect();
        let values = |of: &'a Combination| columns.iter().filter_map(|at| of.values.get(*at)).collect();
        self.combinations.iter().map(values).collect()
    }

    fn describe(&self, combination: &Combination) -> String {
        let settings: Vec<String> = self
            .keys
            .iter()
            .zip(&combination.values)
            .map(|(key, value)| format!("{key} = {value}"))
            .collect();
        match settings.is_empty() {
            true => self.name.to_string(),
            false => format!("{}: {}", self.name, settings.join(", ")),
        }
    }

    fn varies(&self) -> String {
        let keys = if self.keys.is_empty() { "nothing".to_owned() } else { self.keys.join(", ") };
        format!("{} varies {keys}", self.name)
    }

    fn unpaired(&self, is_paired: impl Fn(usize) -> bool) -> Vec<String> {
        let unpaired = self.combinations.iter().enumerate().filter(|(at, _)| !is_paired(*at));
        unpaired.map(|(_, of)| format!("left out, without a counterpart: {}", self.describe(of))).collect()
    }
}
