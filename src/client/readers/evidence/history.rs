//! Git's output as values: who committed when, what a commit changed, and what a file held.

use std::io::{self, BufRead, Read};

use knackmesh_protocol::limits::EVIDENCE_SOURCE_BYTES_MAX;

use super::repository::Repository;
use crate::api::Error;

/// Git stores a stash and notes as commits, but nobody committed them.
const LOG: [&str; 8] = [
    "log",
    "--exclude=refs/stash",
    "--exclude=refs/notes/*",
    "--all",
    "--no-merges",
    "-z",
    "--date=raw",
    "--format=%H%n%ad%n%aE%n%ae",
];
const DIFFS: [&str; 10] = [
    "log",
    "--no-walk=unsorted",
    "--stdin",
    "--raw",
    "--numstat",
    "--no-abbrev",
    "-M",
    "-z",
    "--date=raw",
    "--format=@%H%n%ad%n%s",
];

/// A commit's authorship.
pub(super) struct Entry {
    pub hash: String,
    pub date: Option<Date>,
    /// The author's address after `.mailmap`.
    pub author: String,
    /// The address as it was committed.
    pub address: String,
}

pub(super) struct Commit {
    pub hash: String,
    pub date: Option<Date>,
    pub subject: String,
    pub changes: Vec<Change>,
}

/// A changed file.
pub(super) struct Change {
    pub path: String,
    /// Lines added; none for a binary file.
    pub added: u64,
    /// The ids of its content before and after; `None` where it is absent, a link or a submodule.
    pub old: Option<String>,
    pub new: Option<String>,
}

#[derive(Clone, Copy)]
pub(super) struct Date {
    pub seconds: i64,
    /// The day in the author's time zone.
    pub day: u32,
}

impl Date {
    /// Reads Git's raw format, such as `1740958200 +0900`.
    fn parse(raw: &str) -> Option<Self> {
        let (seconds, zone) = raw.split_once(' ')?;
        let (seconds, zone) = (seconds.parse::<i64>().ok()?, i64::from(zone.parse::<i16>().ok()?));
        let local = seconds.checked_add(zone / 100 * 3600 + zone % 100 * 60)?;
        Some(Date { seconds, day: u32::try_from(local / 86_400).ok()? })
    }
}

/// Every commit but merges. No file is read for this.
pub(super) fn entries(repository: &Repository, mut each: impl FnMut(Entry)) -> Result<(), Error> {
    repository.stream(&LOG, "", |log| {
        fields(log).try_for_each(|field| {
            let field = field?;
            let mut lines = field.lines();
            let [hash, date, author, address] =
                std::array::from_fn(|_| lines.next().unwrap_or_default().trim().to_lowercase());
            each(Entry { hash, date: Date::parse(&date), author, address });
            Ok(())
        })
    })
}

/// The changes of these commits, of which there must be at least one.
pub(super) fn commits(repository: &Repository, hashes: &[String]) -> Result<Vec<Commit>, Error> {
    let mut commits = Vec::new();
    repository.stream(&DIFFS, &(hashes.join("\n") + "\n"), |log| parse(log, &mut commits))?;
    Ok(commits)
}

/// Hands the start of each blob to `each`, with its position in `ids` and whether it was cut.
pub(super) fn blobs(
    repository: &Repository,
    ids: &[&str],
    mut each: impl FnMut(usize, &str, bool),
) -> Result<(), Error> {
    let input: String = ids.iter().flat_map(|id| [*id, "\n"]).collect();
    repository.stream(&["cat-file", "--batch", "--buffer"], &input, |output| {
        let (mut header, mut start) = (String::new(), Vec::new());
        for (at, id) in ids.iter().enumerate() {
            header.clear();
            start.clear();
            output.read_line(&mut header)?;
            let size = header.trim_end().rsplit(' ').next().and_then(|size| size.parse::<u64>().ok());
            let size = size.ok_or_else(|| io::Error::other(format!("the file {id} is missing")))?;
            let kept = size.min(EVIDENCE_SOURCE_BYTES_MAX as u64);
            (&mut *output).take(kept).read_to_end(&mut start)?;
            // A line feed follows the content.
            io::copy(&mut (&mut *output).take(size - kept + 1), &mut io::sink())?;
            each(at, &String::from_utf8_lossy(&start), kept < size);
        }
        Ok(())
    })
}

fn fields(log: &mut dyn BufRead) -> impl Iterator<Item = io::Result<String>> {
    log.split(0).map(|field| field.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()))
}

/// Reads the output of [`DIFFS`]: a header, a raw line for each file, then their line counts in the same order.
fn parse(log: &mut dyn BufRead, commits: &mut Vec<Commit>) -> io::Result<()> {
    let (mut fields, mut counted) = (fields(log), 0);
    while let Some(field) = fields.next().transpose()? {
        let field = field.trim_start_matches('\n');
        if let Some(header) = field.strip_prefix('@') {
            let mut lines = header.lines();
            let [hash, date, subject] = std::array::from_fn(|_| lines.next().unwrap_or_default().to_owned());
            commits.push(Commit { hash, date: Date::parse(&date), subject, changes: Vec::new() });
            counted = 0;
            continue;
        }
        let Some(commit) = commits.last_mut() else { continue };
        if let Some(raw) = field.strip_prefix(':') {
            let mut parts = raw.split(' ');
            let [old_mode, new_mode, old, new, status] =
                std::array::from_fn(|_| parts.next().unwrap_or_default());
            let blob = |mode: &str, id: &str| mode.starts_with("100").then(|| id.to_owned());
            // A rename has its old path first.
            let path =
                fields.nth(usize::from(status.starts_with(['R', 'C']))).transpose()?.unwrap_or_default();
            commit.changes.push(Change {
                path,
                added: 0,
                old: blob(old_mode, old),
                new: blob(new_mode, new),
            });
        } else if let [added, _, path] = field.splitn(3, '\t').collect::<Vec<_>>().as_slice() {
            if path.is_empty() {
                fields.nth(1).transpose()?;
            }
            if let Some(change) = commit.changes.get_mut(counted) {
                change.added = added.parse().unwrap_or(0);
            }
            counted += 1;
        }
    }
    Ok(())
}
