//! Recorded work as files have it: repositories, documents, tables of results. Files are read, never run, and nothing is sent.

mod commits;
mod documents;
mod repository;

use std::{fs, path::Path};

use knackmesh_protocol::{
    evidence::{MalformedPolicy, Policy, Seen},
    limits::POLICY_BYTES_MAX,
    skill::{Level, SkillId},
    vocabulary::Vocabulary,
};
use serde::Serialize;

use self::repository::{Location, Repository};
use crate::api::{Exit, Refusal};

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
    Refusal::new(
        Exit::Usage,
        format!("{name}: {why}"),
        "`knack issuer evidence policy` prints a starting point",
    )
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
    Scan::of(dir, author, policy, vocabulary).map(|scan| scan.report)
}

/// A report, with everything that was skipped, cut or assumed for it.
#[derive(Debug, Serialize)]
pub(crate) struct Scan {
    #[serde(flatten)]
    pub report: EvidenceReport,
    pub notes: Vec<String>,
}

impl Scan {
    pub fn of(
        dir: &Path,
        author: Option<&str>,
        policy: &Policy,
        vocabulary: &Vocabulary,
    ) -> Result<Self, Refusal> {
        let author = author.unwrap_or_default().trim().to_lowercase();
        let mut notes = Vec::new();
        let (seen, commit, author) = match Location::find(dir) {
            Some(location) if location.is_top() || !author.is_empty() => {
                let work =
                    commits::read(&Repository::open(location)?, &author, policy, vocabulary, &mut notes)?;
                (work.seen, Some(work.newest), Some(work.author))
            }
            location => {
                notes.extend(location.map(|location| format!(
                "the folder was read as documents; name an author to count its commits in the repository {}", location.top.display())));
                notes.extend(
                    (!author.is_empty())
                        .then(|| "the author was ignored: the folder is not in a repository".to_owned()),
                );
                (documents::read(dir, policy, vocabulary, &mut notes)?, None, None)
            }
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
        Ok(Scan {
            report: EvidenceReport { policy: policy.digest().to_string(), commit, author, rows },
            notes,
        })
    }
}

/// The file of a repository in which its author names the own DID.
pub const NAMED_IN: &str = ".knack-did";

/// Whether the author of a repository's commits is known to have a DID: a file there names it, and they committed it.
pub fn names_did(dir: &Path, author: &str, did: &str) -> bool {
    let Some(Ok(repository)) = Location::find(dir).map(Repository::open) else { return false };
    let said = |arguments: &[&str]| repository.output(arguments);
    let text = said(&["cat-file", "blob", &format!("HEAD:{NAMED_IN}")]);
    let by = said(&["log", "-1", "--format=%aE%n%ae", "--", NAMED_IN]);
    text.is_some_and(|text| text.split_whitespace().any(|word| word == did))
        && by.is_some_and(|by| by.lines().any(|by| by.to_lowercase() == author.to_lowercase()))
}
