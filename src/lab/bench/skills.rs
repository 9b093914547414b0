//! How well texts are read, on sentences that people have linked to ESCO: each signal alone, and all together.
//!
//! RP@10: of the skills that a sentence is linked to, the part that is among the first ten found, where ten are the most
//! that can be; averaged over the sentences that are linked to any. A skill is told by its preferred label.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
    time::Instant,
};

use knackmesh_protocol::linking::Linker;
use serde::Serialize;

use crate::api::{Error, Exit};

/// How many of those found count.
const FIRST: usize = 10;
/// Signals that there are.
const SIGNALS: usize = 5;

/// What was measured.
#[derive(Clone, Debug, Serialize)]
pub struct SkillsReport {
    /// The version of the model.
    pub model: &'static str,
    /// A row for each file.
    pub files: Vec<FileRow>,
    /// Median of the time that a sentence took, in milliseconds.
    pub median_ms: f64,
    /// The time that nine of ten sentences stayed under.
    pub p90_ms: f64,
}

/// How well the sentences of one file were read.
#[derive(Clone, Debug, Serialize)]
pub struct FileRow {
    /// The file's name.
    pub file: String,
    /// Sentences that are linked to a skill.
    pub sentences: usize,
    /// RP@10 in hundredths, of all signals together.
    pub all: f64,
    /// The same of each signal alone.
    pub alone: BTreeMap<&'static str, f64>,
}

/// Reads every `*.csv` in `folder` that has the columns `sentence` and `label`.
///
/// # Errors
/// When there is none, or one cannot be read.
pub fn measure(folder: &Path) -> Result<SkillsReport, Error> {
    let mut linker = Linker::new();
    let (mut files, mut times) = (Vec::new(), Vec::new());
    for file in tables(folder)? {
        let sentences = sentences(&file)?;
        let mut shares = |weights: Option<[f64; SIGNALS]>| {
            let of = |(sentence, labels): (&String, &BTreeSet<String>)| {
                let started = Instant::now();
                let found = match weights {
                    None => linker.link(sentence, FIRST),
                    Some(weights) => linker.link_weighted(sentence, FIRST, &weights),
                };
                if weights.is_none() {
                    times.push(started.elapsed().as_secs_f64() * 1000.0);
                }
                let right = found.iter().filter(|l| labels.contains(&l.label.to_lowercase())).count();
                right as f64 / labels.len().min(FIRST) as f64
            };
            let sum: f64 = sentences.iter().map(of).sum();
            (1000.0 * sum / sentences.len().max(1) as f64).round() / 10.0
        };
        let all = shares(None);
        let alone = |i: usize| std::array::from_fn(|j| f64::from(u8::from(i == j)));
        let alone = Linker::signals().enumerate().map(|(i, name)| (name, shares(Some(alone(i))))).collect();
        let name = file.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
        files.push(FileRow { file: name, sentences: sentences.len(), all, alone });
    }
    times.sort_by(f64::total_cmp);
    let at = |share: usize| times.get(times.len() * share / 100).copied().unwrap_or_default();
    Ok(SkillsReport { model: linker.version(), files, median_ms: at(50), p90_ms: at(90) })
}

fn tables(folder: &Path) -> Result<Vec<std::path::PathBuf>, Error> {
    let refuse = |reason: String| {
        Error::new(Exit::Usage, reason, "name a folder with tables that have the columns sentence and label")
    };
    let entries = std::fs::read_dir(folder).map_err(|e| refuse(format!("{}: {e}", folder.display())))?;
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let mut paths: Vec<_> = paths.filter(|path| path.extension().is_some_and(|e| e == "csv")).collect();
    paths.sort();
    if paths.is_empty() { Err(refuse(format!("no .csv in {}", folder.display()))) } else { Ok(paths) }
}

/// Sentences with the labels of their skills in lower case. What people marked without finding a skill for it has a label in
/// capitals.
fn sentences(file: &Path) -> Result<BTreeMap<String, BTreeSet<String>>, Error> {
    let refuse = |reason: String| {
        let message = format!("{}: {reason}", file.display());
        Error::new(Exit::Usage, message, "the table needs the columns sentence and label")
    };
    let mut table = csv::Reader::from_path(file).map_err(|e| refuse(e.to_string()))?;
    let headers = table.headers().map_err(|e| refuse(e.to_string()))?.clone();
    let column = |name: &str| {
        headers
            .iter()
            .position(|h| h.trim_start_matches('\u{feff}') == name)
            .ok_or_else(|| refuse(format!("no column {name}")))
    };
    let (sentence, label) = (column("sentence")?, column("label")?);
    let mut found: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for row in table.records() {
        let row = row.map_err(|e| refuse(e.to_string()))?;
        let label = row.get(label).unwrap_or_default().trim();
        if !label.is_empty() && !matches!(label, "LABEL NOT PRESENT" | "UNDERSPECIFIED") {
            found
                .entry(row.get(sentence).unwrap_or_default().to_owned())
                .or_default()
                .insert(label.to_lowercase());
        }
    }
    Ok(found)
}
