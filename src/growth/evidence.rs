//! Recorded work as files have it: repositories, documents, tables of results. Files are read, never run, and nothing is sent.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    io::{BufRead, BufReader},
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::UNIX_EPOCH,
};

use knackmesh_protocol::{
    evidence::{MalformedPolicy, Policy, Seen},
    limits::{EVIDENCE_FILES_MAX, POLICY_BYTES_MAX},
    linking::Linker,
    skill::{Level, SkillId},
    text::shown,
    time::Timestamp,
    vocabulary::Vocabulary,
};
use serde::Serialize;

use crate::{
    batch::Table,
    control::{Exit, Refusal},
    files::document::{self, DocumentError},
    node::skill_named,
    report::LinkedReport,
};

/// Skills that one document can speak for.
const PER_DOCUMENT: usize = 10;
/// How deep folders are looked into.
const DEPTH_MAX: usize = 8;

/// What recorded work gives for one skill.
#[derive(Clone, Debug, Serialize)]
pub struct EvidenceRow {
    /// The skill.
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// The level that the policy gives; null where it gives none yet.
    pub level: Option<Level>,
    /// Days with work.
    pub days: u32,
    /// Days from the first to the last of them.
    pub span_days: u32,
    /// Commits, documents or results.
    pub records: u32,
}

/// What was found in a folder.
#[derive(Clone, Debug, Serialize)]
pub struct EvidenceReport {
    /// The digest of the policy by which levels are given.
    pub policy: String,
    /// The newest commit of a repository; null of other folders.
    pub commit: Option<String>,
    /// Whose work it is, by the address in the commits; null of other folders.
    pub author: Option<String>,
    /// Skills, what is worth most first.
    pub rows: Vec<EvidenceRow>,
}

/// The policy in a file; without one, that which is built in.
///
/// # Errors
/// When it cannot be read, or gives more than it may.
pub fn read_policy(file: Option<&Path>) -> Result<Policy, Refusal> {
    let Some(file) = file else { return Ok(Policy::default()) };
    let name = file.display().to_string();
    policy_in(&fs::read_to_string(file).map_err(|e| no_policy(&name, &e.to_string()))?, &name)
}

fn no_policy(name: &str, why: &str) -> Refusal {
    Refusal::new(Exit::Usage, format!("{name}: {why}"), "`knack evidence policy` prints one to begin with")
}

/// The policy in a text that is called `name`.
///
/// # Errors
/// When it is none, or gives more than it may.
pub fn policy_in(text: &str, name: &str) -> Result<Policy, Refusal> {
    let refuse = |why: String| no_policy(name, &format!("{} (policy-malformed)", why.trim_end()));
    if text.len() > POLICY_BYTES_MAX {
        return Err(refuse("too long for a policy".to_owned()));
    }
    let policy: Policy = toml::from_str(text).map_err(|e| refuse(e.to_string()))?;
    policy.check().map_err(|e: MalformedPolicy| refuse(e.to_string()))?;
    Ok(policy)
}

/// What a folder shows of skills: a repository of `author`, or documents and tables.
///
/// # Errors
/// When there is nothing to read, or nobody is named whose commits are meant.
pub fn scan(
    dir: &Path,
    author: Option<&str>,
    policy: &Policy,
    vocabulary: &Vocabulary,
) -> Result<EvidenceReport, Refusal> {
    let is_repository = dir.join(".git").exists();
    let (seen, commit) = if is_repository {
        let (mut authors, commit) = repository(dir, policy, vocabulary)?;
        let author = author.unwrap_or_default().to_lowercase();
        let Some(seen) = authors.remove(&author) else {
            let mut known: Vec<_> = authors.into_iter().map(|(name, seen)| (busiest(&seen), name)).collect();
            known.sort_by(|a, b| b.cmp(a));
            let names: Vec<String> = known.iter().take(5).map(|(_, name)| shown(name)).collect();
            let hint =
                format!("name whose work is meant: --author ADDRESS; most of it is by {}", names.join(", "));
            return Err(Refusal::new(Exit::Usage, "the repository has no work of that author", hint));
        };
        (seen, Some(commit))
    } else {
        (documents(dir, policy, vocabulary)?, None)
    };
    let row = |(skill, seen): (SkillId, Seen)| EvidenceRow {
        label: vocabulary.label(&skill).to_owned(),
        skill,
        level: policy.level(seen.days(), seen.span_days()),
        days: seen.days(),
        span_days: seen.span_days(),
        records: seen.records,
    };
    let mut rows: Vec<EvidenceRow> = seen.into_iter().map(row).collect();
    rows.sort_by(|a, b| (b.level, b.days, &a.label).cmp(&(a.level, a.days, &b.label)));
    let author = author.filter(|_| is_repository).map(str::to_lowercase);
    Ok(EvidenceReport { policy: policy.digest().to_string(), commit, author, rows })
}

fn busiest(seen: &BTreeMap<SkillId, Seen>) -> u32 {
    seen.values().map(|seen| seen.records).max().unwrap_or_default()
}

/// Git, without anything that a repository's own settings could have it run.
fn git(dir: &Path) -> Command {
    let mut git = Command::new("git");
    git.arg("-C").arg(dir).args([
        "-c",
        "log.showSignature=false",
        "-c",
        "core.fsmonitor=false",
        "-c",
        "core.pager=cat",
    ]);
    git.env("GIT_OPTIONAL_LOCKS", "0")
        .env("GIT_TERMINAL_PROMPT", "0")
        .stdin(Stdio::null())
        .stderr(Stdio::null());
    git
}

fn no_git(e: &dyn std::fmt::Display) -> Refusal {
    Refusal::new(
        Exit::Failed,
        format!("the repository cannot be read: {e}"),
        "install git, and name a repository of yours",
    )
}

type Authors = BTreeMap<String, BTreeMap<SkillId, Seen>>;

/// What each author's commits speak for, and the newest commit. Merges, generated files and huge commits count for nothing.
fn repository(dir: &Path, policy: &Policy, vocabulary: &Vocabulary) -> Result<(Authors, String), Refusal> {
    let mut names: BTreeMap<&str, Option<SkillId>> = BTreeMap::new();
    for speaks in &policy.speaks {
        names.insert(&speaks.skill, skill_named(&speaks.skill, vocabulary).ok());
    }
    let arguments = [
        "log",
        "--all",
        "--no-merges",
        "--numstat",
        "--no-ext-diff",
        "--no-textconv",
        "--format=@%H %at %ae",
    ];
    let mut log = git(dir).args(arguments).stdout(Stdio::piped()).spawn().map_err(|e| no_git(&e))?;
    let output = log.stdout.take().ok_or_else(|| no_git(&"it says nothing"))?;
    let (mut authors, mut newest) = (Authors::new(), (0_u64, String::new()));
    let mut commit: Option<(String, u32)> = None;
    let (mut lines, mut skills) = (0_u64, BTreeSet::new());
    let mut count = |commit: &Option<(String, u32)>, lines: u64, skills: &mut BTreeSet<SkillId>| {
        let skills = std::mem::take(skills);
        if let Some((author, day)) = commit
            && lines <= u64::from(policy.lines_a_commit_max)
        {
            let of_author = authors.entry(author.clone()).or_default();
            skills.into_iter().for_each(|skill| of_author.entry(skill).or_default().add(*day));
        }
    };
    for line in BufReader::new(output).split(b'\n') {
        let line = line.map_err(|e| no_git(&e))?;
        let line = String::from_utf8_lossy(&line);
        if let Some(head) = line.strip_prefix('@') {
            count(&commit, lines, &mut skills);
            lines = 0;
            let mut parts = head.splitn(3, ' ');
            let (hash, at, author) = (parts.next(), parts.next(), parts.next());
            let at: u64 = at.and_then(|at| at.parse().ok()).unwrap_or_default();
            if let Some(hash) = hash.filter(|_| at > newest.0) {
                newest = (at, hash.to_owned());
            }
            let day = u32::try_from(at / 86_400).unwrap_or_default();
            commit = author.map(|author| (author.trim().to_lowercase(), day));
        } else if let Some((changed, path)) = line.split_once('\t') {
            let path = path.split_once('\t').map_or(path, |(_, path)| path);
            let Ok(changed) = changed.parse::<u64>() else { continue };
            if is_generated(path) {
                continue;
            }
            lines += changed;
            let spoken = policy.skills_of(path).filter(|_| changed > 0);
            skills.extend(spoken.filter_map(|name| names.get(name).cloned().flatten()));
        }
    }
    count(&commit, lines, &mut skills);
    let ended = log.wait().map_err(|e| no_git(&e))?;
    if ended.success() { Ok((authors, newest.1)) } else { Err(no_git(&"git refuses it")) }
}

fn is_generated(path: &str) -> bool {
    let folders = ["vendor", "node_modules", "third_party", "dist", "testdata"];
    let endings = [".lock", ".min.js", ".min.css", ".pb.go", "package-lock.json"];
    path.split('/').any(|part| folders.contains(&part)) || endings.iter().any(|ending| path.ends_with(ending))
}

/// What documents and tables of results speak for, each on the day that it was written or that it names.
fn documents(
    dir: &Path,
    policy: &Policy,
    vocabulary: &Vocabulary,
) -> Result<BTreeMap<SkillId, Seen>, Refusal> {
    let mut files = Vec::new();
    collect(dir, 0, &mut files).map_err(|e| {
        Refusal::new(
            Exit::Usage,
            format!("{}: {e}", dir.display()),
            "name a folder with documents, or a repository",
        )
    })?;
    let (mut seen, mut linker) = (BTreeMap::<SkillId, Seen>::new(), Linker::new());
    for file in files {
        let Ok(bytes) = super::read(&file) else { continue };
        if let Some(results) = results(&bytes, policy, vocabulary) {
            results.into_iter().for_each(|(skill, day)| seen.entry(skill).or_default().add(day));
            continue;
        }
        let text = match document::read(&bytes) {
            Ok(document) => document.text,
            Err(DocumentError::Unsupported(_) | DocumentError::NoText) => continue,
            Err(error) => {
                tracing::warn!("{} was skipped: {error}", file.display());
                continue;
            }
        };
        let written = fs::metadata(&file).and_then(|file| file.modified()).ok();
        let written = written.and_then(|at| at.duration_since(UNIX_EPOCH).ok()).unwrap_or_default();
        let day = u32::try_from(written.as_secs() / 86_400).unwrap_or_default();
        let report = LinkedReport::of_document(&text, PER_DOCUMENT, &mut linker, vocabulary);
        let likely = report.skills.into_iter().filter(|row| row.confidence == "high").map(|row| row.uri);
        let skills: BTreeSet<SkillId> = likely.chain(report.named.into_iter().map(|row| row.uri)).collect();
        skills.into_iter().for_each(|skill| seen.entry(skill).or_default().add(day));
    }
    Ok(seen)
}

fn collect(dir: &Path, depth: usize, files: &mut Vec<PathBuf>) -> std::io::Result<()> {
    let mut entries: Vec<PathBuf> =
        fs::read_dir(dir)?.filter_map(Result::ok).map(|entry| entry.path()).collect();
    entries.sort();
    for path in entries {
        let is_hidden = path.file_name().is_some_and(|name| name.to_string_lossy().starts_with('.'));
        let Ok(kind) = fs::symlink_metadata(&path) else { continue };
        if is_hidden || files.len() >= EVIDENCE_FILES_MAX {
            continue;
        }
        if kind.is_dir() && depth < DEPTH_MAX {
            // A folder that cannot be read hides no other.
            let _ = collect(&path, depth + 1, files);
        } else if kind.is_file() {
            files.push(path);
        }
    }
    Ok(())
}

/// The results that a table records: lines with a skill, what was measured, its value and the day.
fn results(bytes: &[u8], policy: &Policy, vocabulary: &Vocabulary) -> Option<Vec<(SkillId, u32)>> {
    let table = Table::read(bytes, &["skill", "measure", "value", "day"], None).ok()?;
    let column = |name: &str| table.texts(name);
    let (skills, measures, values, days) =
        (column("skill")?, column("measure")?, column("value")?, column("day")?);
    let mut found = Vec::new();
    for (((skill, measure), value), day) in skills.into_iter().zip(measures).zip(values).zip(days) {
        let day = format!("{}T00:00:00Z", day.trim()).parse::<Timestamp>().ok();
        let value = value.trim().trim_end_matches('%').trim().replace(',', ".").parse::<f64>().ok();
        let skill = skill_named(skill, vocabulary).ok();
        if let (Some(skill), Some(day), Some(value)) = (skill, day, value)
            && policy.counts(measure, value)
        {
            found.push((skill, u32::try_from(day.unix_ms() / 86_400_000).unwrap_or_default()));
        }
    }
    Some(found)
}

/// The file of a repository in which its author names the own DID.
pub const NAMED_IN: &str = ".knack-did";

/// Whether the author of a repository's commits is known to have a DID: a file there names it, and they committed it.
pub fn names_did(dir: &Path, author: &str, did: &str) -> bool {
    let said = |arguments: &[&str]| {
        let output = git(dir).args(arguments).output().ok()?;
        Some(String::from_utf8_lossy(&output.stdout).trim().to_owned()).filter(|_| output.status.success())
    };
    let text = said(&["show", "--no-ext-diff", "--no-textconv", &format!("HEAD:{NAMED_IN}")]);
    let by = said(&["log", "-1", "--format=%ae", "--", NAMED_IN]);
    text.is_some_and(|text| text.split_whitespace().any(|word| word == did))
        && by.is_some_and(|by| by.eq_ignore_ascii_case(author))
}
