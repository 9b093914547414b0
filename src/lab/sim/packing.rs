//! Results as one ZIP file for a paper, and their reproduction by whoever receives it.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    io::{self, Read},
    path::{Path, PathBuf},
    sync::atomic::AtomicBool,
};

use knackmesh_protocol::limits::ARCHIVE_BYTES_MAX;
use knackmesh_simulations::plan::{File, LENT_BYTES_MAX, Plan};
use serde::Serialize;

use super::{
    folder::{Folder, FolderError},
    inputs::stays_inside,
    machine::Program,
    record::{Ending, Manifest},
    running::run,
    scenarios::{ScenarioError, scenario},
};
use crate::api::{Error, Exit};

/// What a replay unpacks at most: a latency file, a churn trace, and the manifests.
const UNPACKED_BYTES_MAX: u64 = (2 * LENT_BYTES_MAX + ARCHIVE_BYTES_MAX) as u64;

const SWEEP_TABLES: [&str; 2] = ["runs.csv", "means.csv"];

/// Prefixes of the metrics that releases up to 0.4.0 also sampled at moments which depended on the machine's speed.
const SAMPLED: [&str; 3] = ["discoverable_", "withdrawal_", "withdrawn_"];

/// Results that were run again, with the same trace hashes and metrics.
#[derive(Debug, Serialize)]
pub struct Reproduced {
    /// The scenario's title.
    pub title: String,
    /// The program that made the results.
    pub program: Program,
    /// Each run.
    pub runs: Vec<ReproducedRun>,
    /// Times that a release up to 0.4.0 recorded shorter, by at most `metrics.resolution`, through its extra samples.
    pub approximate: BTreeSet<String>,
}

/// One of them.
#[derive(Debug, Serialize)]
pub struct ReproducedRun {
    /// Its seed.
    pub seed: u64,
    /// Its trace hash, then and now.
    pub trace_hash: String,
}

/// A folder of results as a ZIP file, with its scenario as a file and a note on how to replay it.
///
/// # Errors
/// When the folder holds no results, lacks an input, or was interrupted.
pub fn pack(folder: &Folder) -> Result<Vec<u8>, Error> {
    let runs = runs(folder)?;
    for (run, manifest) in &runs {
        run.inputs(&manifest.inputs)?;
    }
    let (scenario, program) = match folder.is_sweep()? {
        true => folder.sweep().map(|sweep| (sweep.scenario, sweep.program))?,
        false => folder.manifest().map(|manifest| (manifest.scenario, manifest.program))?,
    };
    let mut files = BTreeMap::new();
    collect(folder.path(), "", &mut files)?;
    // A run of a sweep has its inputs in the sweep's folder.
    if let [(run, manifest)] = runs.as_slice() {
        let inputs = run.inputs(&manifest.inputs)?.into_iter();
        files.extend(inputs.map(|(name, text)| (format!("inputs/{name}"), text.into_bytes())));
    }
    files.insert("README.txt".to_owned(), note(&scenario, &program, &runs).into_bytes());
    files.insert("scenario.toml".to_owned(), Plan { file: scenario }.to_toml().into_bytes());
    let packed = crate::files::pack_bytes(&Vec::from_iter(files));
    Ok(packed.map_err(|error| FolderError::Io { path: folder.path().to_owned(), error })?)
}

/// Whether [`reproduce`] is what replays this path: a ZIP file, or the folder of a sweep.
pub fn is_pack_or_sweep(path: &Path) -> bool {
    let mut start = [0; 4];
    let is_zip = fs::File::open(path).and_then(|mut file| file.read_exact(&mut start)).is_ok();
    (is_zip && start == *b"PK\x03\x04") || Folder::at(path).is_sweep().unwrap_or(false)
}

/// Runs every run of a pack or folder again. `tell` gets how many are done, and how many there are.
///
/// # Errors
/// When the file is damaged, or a trace hash or a metric differs.
pub fn reproduce(path: &Path, mut tell: impl FnMut(usize, usize)) -> Result<Reproduced, Error> {
    let unpacked = path.is_file().then(|| unpack(path)).transpose()?;
    let folder = Folder::at(unpacked.as_ref().map_or(path, tempfile::TempDir::path));
    reproduce_folder(&folder, &mut tell).map_err(|mut error| {
        error.message =
            error.message.replace(&folder.path().display().to_string(), &path.display().to_string());
        error
    })
}

fn reproduce_folder(folder: &Folder, tell: &mut dyn FnMut(usize, usize)) -> Result<Reproduced, Error> {
    let all = runs(folder)?;
    let Some((_, first)) = all.first() else {
        return Err(FolderError::Foreign(folder.path().to_owned()).into());
    };
    let mut reproduced = Reproduced {
        title: first.title.clone(),
        program: first.program.clone(),
        runs: Vec::new(),
        approximate: BTreeSet::new(),
    };
    let advice = format!(
        "use the program that made the results: {}. If this is it, they were changed afterwards",
        made_by(&first.program, &all)
    );
    let listed = if folder.is_sweep()? { folder.sweep()?.runs } else { Vec::new() };
    for (at, (of_run, manifest)) in all.iter().enumerate() {
        tell(at, all.len());
        let differs = |what: String| {
            let message =
                format!("{}: the replay of seed {} diverged: {what}", of_run.path().display(), manifest.seed);
            Error::new(Exit::Failed, message, advice.clone())
        };
        let plan = match scenario(&Path::new(".").join(of_run.path()).display().to_string(), &[]) {
            Ok((_, plan, _)) => plan,
            Err(error @ ScenarioError::Refused { .. }) => {
                return Err(Error::new(Exit::Failed, error.to_string(), advice.clone()));
            }
            Err(error) => return Err(error.into()),
        };
        let again = run(&plan, manifest.seed, &AtomicBool::new(false), |_| {});
        let (now, row) = (again.manifest.trace_hash, listed.get(at));
        let mut hashes = [&manifest.trace_hash].into_iter().chain(row.map(|row| &row.trace_hash));
        if let Some(was) = hashes.find(|was| **was != now) {
            return Err(differs(format!("the trace hash is {now}, and was {was}")));
        }
        let summary = of_run.summary()?;
        for (name, was) in summary.iter().chain(row.into_iter().flat_map(|row| &row.summary)) {
            let is = again.summary.get(name).copied().flatten();
            if is.zip(*was).map_or(is == *was, |(is, was)| is_close(is, was)) {
                continue;
            }
            let said = |value: Option<f64>| value.map_or("absent".to_owned(), |value| value.to_string());
            let mut error = differs(format!("{name} is {}, and was {}", said(is), said(*was)));
            if let File::Full(file) = &plan.file
                && SAMPLED.iter().any(|prefix| name.starts_with(prefix))
                && sampled_by_wall_clock(&manifest.program)
            {
                let explained = 0.0..=file.metrics.resolution.0 as f64 / 1000.0;
                if name.ends_with("_s")
                    && is.zip(*was).is_some_and(|(is, was)| explained.contains(&(is - was)))
                {
                    reproduced.approximate.insert(name.clone());
                    continue;
                }
                error.hint = format!(
                    "in knack {} this metric depended on the machine's speed, so unchanged results can differ; \
                     run the scenario again for results that replay exactly",
                    manifest.program.version
                );
            }
            return Err(error);
        }
        reproduced.runs.push(ReproducedRun { seed: manifest.seed, trace_hash: now });
    }
    if let Some(name) = changed_table(folder)? {
        let message = format!("{}: {name} differs from the runs", folder.path().display());
        return Err(Error::new(Exit::Failed, message, advice));
    }
    Ok(reproduced)
}

/// A build between two releases has the earlier one's version, but its own `Cargo.lock`.
fn sampled_by_wall_clock(program: &Program) -> bool {
    let version = program.version.split('.').map(|part| part.parse().unwrap_or(u64::MAX));
    version.le([0, 4, 0]) && program.cargo_lock != Program::this().cargo_lock
}

/// JSON keeps a number only to its last digit.
fn is_close(is: f64, was: f64) -> bool {
    (is - was).abs() <= 1e-9 * was.abs().max(1.0)
}

/// A table of a sweep that does not say what its manifest says.
fn changed_table(folder: &Folder) -> Result<Option<&'static str>, FolderError> {
    type Row = BTreeMap<String, String>;
    if !folder.is_sweep()? {
        return Ok(None);
    }
    let temporary =
        tempfile::tempdir().map_err(|error| FolderError::Io { path: std::env::temp_dir(), error })?;
    let again = Folder::at(temporary.path());
    again.write_sweep(&folder.sweep()?)?;
    let same_cell = |is: &String, was: &String| {
        is == was || is.parse().ok().zip(was.parse().ok()).is_some_and(|(is, was)| is_close(is, was))
    };
    let same_row = |(is, was): (&Row, &Row)| {
        was.iter().all(|(column, was)| is.get(column).is_some_and(|is| same_cell(is, was)))
    };
    for name in SWEEP_TABLES {
        let (is, was) = (again.read_table::<Row>(name)?, folder.read_table::<Row>(name)?);
        if is.len() != was.len() || !is.iter().zip(&was).all(same_row) {
            return Ok(Some(name));
        }
    }
    Ok(None)
}

/// The folder and the manifest of each run.
fn runs(folder: &Folder) -> Result<Vec<(Folder, Manifest)>, Error> {
    let names = match folder.is_sweep()? {
        true => folder.sweep()?.runs.into_iter().map(|run| run.folder).collect(),
        false => vec![String::new()],
    };
    let read = |name: String| {
        if !stays_inside(&name) {
            let message = format!("the run `{name}` is outside the results");
            return Err(FolderError::Damaged { path: folder.path().join("manifest.json"), message }.into());
        }
        let run = if name.is_empty() { folder.clone() } else { folder.within(&name) };
        let manifest = run.manifest()?;
        if manifest.ending == Ending::Interrupted {
            let message = format!("{}: this run was interrupted", run.path().display());
            return Err(Error::new(
                Exit::Failed,
                message,
                "run the scenario to its end, into another folder",
            ));
        }
        Ok((run, manifest))
    };
    names.into_iter().map(read).collect()
}

fn made_by(program: &Program, runs: &[(Folder, Manifest)]) -> String {
    let commit = program.commit.as_ref().map_or(String::new(), |commit| format!(", commit {commit}"));
    let names = runs.iter().flat_map(|(_, run)| match &run.scenario {
        File::Full(file) => file.extension_names(),
        File::Overlay(_) => Vec::new(),
    });
    let names = Vec::from_iter(names.collect::<BTreeSet<_>>()).join(", ");
    let extensions = if names.is_empty() { names } else { format!(", with the extensions {names}") };
    format!("knack {}{commit}{extensions}", program.version)
}

fn note(scenario: &File, program: &Program, runs: &[(Folder, Manifest)]) -> String {
    let hashes: String =
        runs.iter().map(|(_, run)| format!("{:>6}  {}\n", run.seed, run.trace_hash)).collect();
    format!(
        "{}\n\nResults of the Knackmesh simulator, made by {}.\nreport.html shows them, and the CSV files hold the tables.\n\n\
         To run them again and compare trace hashes and metrics:\n\n    knack sim replay THIS-FILE.zip\n\n\
         If `knack` lacks an extension, run the author's program in its place.\n\n  seed  trace hash\n{hashes}",
        scenario.title(),
        made_by(program, runs),
    )
}

/// The regular files below a folder, by their names in the archive. Links and earlier packs are left out.
fn collect(folder: &Path, prefix: &str, files: &mut BTreeMap<String, Vec<u8>>) -> Result<(), FolderError> {
    let failed = |error| FolderError::Io { path: folder.to_owned(), error };
    for entry in fs::read_dir(folder).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        let (name, kind) =
            (format!("{prefix}{}", entry.file_name().display()), entry.file_type().map_err(failed)?);
        if kind.is_dir() {
            collect(&entry.path(), &format!("{name}/"), files)?;
        } else if kind.is_file() && !name.ends_with(".zip") {
            files.insert(
                name,
                fs::read(entry.path()).map_err(|error| FolderError::Io { path: entry.path(), error })?,
            );
        }
    }
    Ok(())
}

/// The files that a replay reads, in a temporary folder.
fn unpack(path: &Path) -> Result<tempfile::TempDir, Error> {
    let unpacked = || -> io::Result<tempfile::TempDir> {
        let (into, mut left) = (tempfile::tempdir()?, UNPACKED_BYTES_MAX);
        let mut archive = zip::ZipArchive::new(fs::File::open(path)?)?;
        for at in 0..archive.len() {
            let member = archive.by_index(at)?;
            let is_needed = |name: &PathBuf| {
                name.starts_with("inputs")
                    || name.ends_with("manifest.json")
                    || name.ends_with("summary.json")
                    || SWEEP_TABLES.iter().any(|table| name.ends_with(table))
            };
            let Some(name) = member.enclosed_name().filter(is_needed).filter(|_| member.is_file()) else {
                continue;
            };
            let file = into.path().join(name);
            fs::create_dir_all(file.parent().unwrap_or(into.path()))?;
            left -= io::copy(&mut member.take(left), &mut fs::File::create(file)?)?;
            if left == 0 {
                return Err(io::Error::other(format!(
                    "its inputs unpack to more than {} MiB",
                    UNPACKED_BYTES_MAX >> 20
                )));
            }
        }
        Ok(into)
    };
    unpacked().map_err(|error| {
        let message = format!("{}: cannot unpack it: {error}", path.display());
        Error::new(Exit::Failed, message, "get a complete copy of the file that `knack sim pack` wrote")
    })
}
