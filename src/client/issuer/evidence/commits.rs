//! What an author's commits show. Merges, generated files and huge commits count for nothing.

use std::{
    collections::{BTreeMap, BTreeSet},
    io::{self, BufRead},
    path::Path,
};

use knackmesh_protocol::{
    evidence::{Policy, Seen},
    skill::SkillId,
    text::shown,
    vocabulary::Vocabulary,
};

use super::repository::Repository;
use crate::{
    api::{Exit, Refusal},
    node::skill_named,
};

const LOG: [&str; 8] =
    ["log", "--all", "--no-merges", "--numstat", "-M", "-z", "--date=raw", "--format=@%H%n%ad%n%aE%n%ae"];

/// One author's work.
#[derive(Default)]
pub(super) struct Work {
    /// The address, after `.mailmap`.
    pub author: String,
    /// The newest commit of the repository.
    pub newest: String,
    pub seen: BTreeMap<SkillId, Seen>,
    addresses: BTreeSet<String>,
    commits: usize,
    generated: usize,
    skipped: Vec<String>,
}

pub(super) fn read(
    repository: &Repository,
    author: &str,
    policy: &Policy,
    vocabulary: &Vocabulary,
    notes: &mut Vec<String>,
) -> Result<Work, Refusal> {
    let mut skills = BTreeMap::new();
    for speaks in &policy.speaks {
        match skill_named(&speaks.skill, vocabulary) {
            Ok(skill) => drop(skills.insert(speaks.skill.as_str(), skill)),
            Err(refusal) => notes.push(format!("a rule of the policy was skipped: {}", refusal.message)),
        }
    }
    let (top, folder) = (&repository.location.top, &repository.location.folder);
    let (mut authors, mut newest) = (BTreeMap::<String, Work>::new(), (None, String::new()));
    let count = |commit: Commit| {
        if commit.date.map(|date| date.seconds) > newest.0 {
            newest = (commit.date.map(|date| date.seconds), commit.hash.clone());
        }
        authors.entry(commit.author.clone()).or_default().add(commit, folder, policy, &skills);
    };
    repository.stream(&LOG, |log| parse(log, count))?;
    let alias = || authors.iter().find(|(_, work)| work.addresses.contains(author));
    let name = authors.get_key_value(author).or_else(alias).map(|(name, _)| name.clone());
    let Some((author, mut work)) = name.and_then(|name| authors.remove_entry(&name)) else {
        return Err(unknown_author(top, &authors));
    };
    if !repository.location.is_top() {
        notes.push(format!(
            "only commits to {} in the repository {} were counted",
            folder.display(),
            top.display()
        ));
    }
    if repository.is_shallow() {
        notes.push("this is a shallow clone: earlier commits are missing".to_owned());
    }
    let others = work.addresses.iter().filter(|address| **address != author);
    notes.extend(
        others.map(|other| {
            format!("commits by {} count for {}, as .mailmap says", shown(other), shown(&author))
        }),
    );
    if work.generated > 0 {
        notes.push(format!("changes to generated or vendored files were skipped: {}", work.generated));
    }
    notes.append(&mut work.skipped);
    Ok(Work { author, newest: newest.1, ..work })
}

impl Work {
    fn add(&mut self, commit: Commit, folder: &Path, policy: &Policy, skills: &BTreeMap<&str, SkillId>) {
        self.commits += 1;
        self.addresses.insert(commit.address);
        let (generated, written): (Vec<_>, Vec<_>) =
            commit.files.iter().partition(|(path, _)| is_generated(path));
        self.generated += generated.len();
        let lines: u64 = written.iter().map(|(_, added)| added).sum();
        let within = written.iter().filter(|(path, added)| *added > 0 && Path::new(path).starts_with(folder));
        let found: BTreeSet<&SkillId> =
            within.flat_map(|(path, _)| policy.skills_of(path)).filter_map(|name| skills.get(name)).collect();
        let (hash, most) = (&commit.hash, policy.lines_a_commit_max);
        match commit.date {
            _ if found.is_empty() => {}
            _ if lines > u64::from(most) => self
                .skipped
                .push(format!("commit {hash}: skipped: it adds {lines} lines, and the policy allows {most}")),
            None => self.skipped.push(format!("commit {hash}: skipped: its date is invalid")),
            Some(date) => {
                found.into_iter().for_each(|skill| self.seen.entry(skill.clone()).or_default().add(date.day))
            }
        }
    }
}

fn unknown_author(top: &Path, authors: &BTreeMap<String, Work>) -> Refusal {
    let mut known: Vec<_> = authors.iter().collect();
    known.sort_by_key(|(_, work)| std::cmp::Reverse(work.commits));
    let names: Vec<String> = known.iter().take(5).map(|(name, _)| shown(name)).collect();
    let hint = format!("name the author: --author ADDRESS; most of it is by {}", names.join(", "));
    Refusal::new(
        Exit::Usage,
        format!("{}: the repository has no commit by you or by --author", top.display()),
        hint,
    )
}

fn is_generated(path: &str) -> bool {
    let folders = ["vendor", "node_modules", "third_party", "dist", "testdata"];
    let endings = [".lock", ".min.js", ".min.css", ".pb.go", "package-lock.json"];
    path.split('/').any(|part| folders.contains(&part)) || endings.iter().any(|ending| path.ends_with(ending))
}

struct Commit {
    hash: String,
    date: Option<Date>,
    /// The author's address after `.mailmap`.
    author: String,
    /// The address as it was committed.
    address: String,
    /// Paths with the number of lines added.
    files: Vec<(String, u64)>,
}

#[derive(Clone, Copy)]
struct Date {
    seconds: i64,
    /// The day in the author's time zone.
    day: u32,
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

/// Reads the output of [`LOG`].
fn parse(log: &mut dyn BufRead, mut each: impl FnMut(Commit)) -> io::Result<()> {
    let mut fields =
        log.split(0).map(|field| field.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()));
    let mut current = None;
    while let Some(field) = fields.next().transpose()? {
        let field = field.trim_start_matches('\n');
        if let Some(header) = field.strip_prefix('@') {
            let mut lines = header.lines();
            let [hash, date, author, address] =
                std::array::from_fn(|_| lines.next().unwrap_or_default().trim().to_lowercase());
            let next = Commit { hash, date: Date::parse(&date), author, address, files: Vec::new() };
            current.replace(next).into_iter().for_each(&mut each);
        } else if let (Some(commit), [added, _, path]) =
            (&mut current, field.splitn(3, '\t').collect::<Vec<_>>().as_slice())
        {
            // A rename has its old and its new path in the next two fields. A binary file has `-` lines.
            let renamed = if path.is_empty() { fields.nth(1).transpose()? } else { None };
            commit.files.push((renamed.unwrap_or_else(|| (*path).to_owned()), added.parse().unwrap_or(0)));
        }
    }
    current.into_iter().for_each(each);
    Ok(())
}
