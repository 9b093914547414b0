//! What an author's own commits show: languages by name and content, frameworks and fields by manifests and imports.
//!
//! A framework counts once the author has added an import of it or a dependency on it. From there, every day counts on which they
//! added lines to a file that imports it. Git runs three times, and each version of a file is read once.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

use knackmesh_protocol::{
    evidence::Policy,
    limits::EVIDENCE_SOURCE_BYTES_MAX,
    skill::SkillId,
    text::{counted, shown},
    vocabulary::Vocabulary,
};

use super::{
    contents,
    findings::Findings,
    generated,
    history::{self, Change, Commit},
    packages::{self, Syntax, Use},
    repository::Repository,
};
use crate::{
    api::{Error, Exit},
    node::skill_named,
};

/// Whose commits were read.
pub(super) struct Authorship {
    /// The address, after `.mailmap`.
    pub author: String,
    /// The newest commit of the repository.
    pub newest: String,
}

#[derive(Default)]
struct Author {
    addresses: BTreeSet<String>,
    hashes: Vec<String>,
}

/// What one version of a file holds.
#[derive(Default)]
struct Content {
    is_generated: bool,
    /// The ending that its content calls for, if its own misleads.
    correction: Option<&'static str>,
    uses: Vec<Use>,
}

/// The same bytes under another name may be in another language.
type Contents<'c> = BTreeMap<Version<'c>, Content>;
/// A blob's id, the syntax of its imports, and its ending.
type Version<'c> = (&'c str, Option<Syntax>, &'c str);

fn version<'c>(id: &'c str, change: &'c Change) -> Version<'c> {
    (id, Syntax::of(&change.path), contents::ending(&change.path))
}

pub(super) fn read(
    repository: &Repository,
    author: &str,
    policy: &Policy,
    vocabulary: &Vocabulary,
    today: u32,
    findings: &mut Findings,
) -> Result<Authorship, Error> {
    let (authorship, hashes) = authorship(repository, author, &mut findings.notes)?;
    let mut commits = history::commits(repository, &hashes)?;
    let boundary = repository.shallow_boundary();
    if !boundary.is_empty() {
        let note = "this is a shallow clone: earlier commits are missing, and its first commit was skipped";
        findings.notes.push(note.to_owned());
        // That commit appears to add every file, whoever wrote it.
        commits.retain(|commit| !boundary.contains(&commit.hash));
    }
    let mut reader = Reader {
        policy,
        folder: &repository.location.folder,
        skills: skills(policy, vocabulary, &mut findings.notes),
        today,
        introduced: BTreeSet::new(),
        generated: 0,
    };
    let contents = reader.contents(repository, &commits, &mut findings.notes)?;
    commits.iter().for_each(|commit| reader.introduce(commit, &contents, findings));
    commits.iter().for_each(|commit| reader.count(commit, &contents, findings));
    if reader.generated > 0 {
        findings
            .notes
            .push(format!("changes to generated or vendored files were skipped: {}", reader.generated));
    }
    Ok(authorship)
}

/// The author, and the hashes of their commits.
fn authorship(
    repository: &Repository,
    address: &str,
    notes: &mut Vec<String>,
) -> Result<(Authorship, Vec<String>), Error> {
    let (top, folder) = (&repository.location.top, &repository.location.folder);
    let (mut authors, mut newest) = (BTreeMap::<String, Author>::new(), (None, String::new()));
    history::entries(repository, |entry| {
        if entry.date.map(|date| date.seconds) > newest.0 {
            newest = (entry.date.map(|date| date.seconds), entry.hash.clone());
        }
        let author = authors.entry(entry.author).or_default();
        author.addresses.insert(entry.address);
        author.hashes.push(entry.hash);
    })?;
    let alias = || authors.iter().find(|(_, author)| author.addresses.contains(address));
    let name = authors.get_key_value(address).or_else(alias).map(|(name, _)| name.clone());
    let Some((author, Author { addresses, hashes })) = name.and_then(|name| authors.remove_entry(&name))
    else {
        return Err(unknown_author(top, &authors));
    };
    if !repository.location.is_top() {
        notes.push(format!(
            "only commits to {} in the repository {} were counted",
            folder.display(),
            top.display()
        ));
    }
    let others = addresses.iter().filter(|address| **address != author);
    notes.extend(
        others.map(|other| {
            format!("commits by {} count for {}, as .mailmap says", shown(other), shown(&author))
        }),
    );
    Ok((Authorship { author, newest: newest.1 }, hashes))
}

fn unknown_author(top: &Path, authors: &BTreeMap<String, Author>) -> Error {
    let mut known: Vec<_> = authors.iter().collect();
    known.sort_by_key(|(_, author)| std::cmp::Reverse(author.hashes.len()));
    let names: Vec<String> = known.iter().take(5).map(|(name, _)| shown(name)).collect();
    let hint = format!("name the author: --author ADDRESS; most of it is by {}", names.join(", "));
    Error::new(
        Exit::Usage,
        format!("{}: the repository has no commit by you or by --author", top.display()),
        hint,
    )
}

/// The skills of the policy's rules and of the package table, by name.
fn skills<'p>(
    policy: &'p Policy,
    vocabulary: &Vocabulary,
    notes: &mut Vec<String>,
) -> BTreeMap<&'p str, SkillId> {
    let mut skills = BTreeMap::new();
    for speaks in &policy.speaks {
        match skill_named(&speaks.skill, vocabulary) {
            Ok(skill) => drop(skills.insert(speaks.skill.as_str(), skill)),
            Err(refusal) => notes.push(format!("a rule of the policy was skipped: {}", refusal.message)),
        }
    }
    let mut unknown = Vec::new();
    for name in packages::skills() {
        match skill_named(name, vocabulary) {
            Ok(skill) => drop(skills.insert(name, skill)),
            Err(_) => unknown.push(name),
        }
    }
    if !unknown.is_empty() {
        notes.push(format!(
            "frameworks that the vocabulary lacks were not looked for: {}",
            unknown.join(", ")
        ));
    }
    skills
}

struct Reader<'a> {
    policy: &'a Policy,
    folder: &'a Path,
    skills: BTreeMap<&'a str, SkillId>,
    today: u32,
    /// The skills of the imports and dependencies that the author added.
    introduced: BTreeSet<&'static str>,
    generated: usize,
}

impl Reader<'_> {
    /// Whether the author added lines to a file in the scanned folder that can show a skill.
    fn is_relevant(&self, change: &Change) -> bool {
        change.added > 0
            && Path::new(&change.path).starts_with(self.folder)
            && !generated::by_path(&change.path)
            && (Syntax::of(&change.path).is_some()
                || contents::is_unmarked(&change.path)
                || self.policy.skills_of(&change.path).next().is_some())
    }

    fn contents<'c>(
        &self,
        repository: &Repository,
        commits: &'c [Commit],
        notes: &mut Vec<String>,
    ) -> Result<Contents<'c>, Error> {
        // In the order of the history, in which Git unpacks them fastest.
        let (mut wanted, mut known) = (Vec::new(), BTreeSet::new());
        for change in
            commits.iter().flat_map(|commit| &commit.changes).filter(|change| self.is_relevant(change))
        {
            let syntax = Syntax::of(&change.path);
            let ids = change.new.iter().chain(change.old.iter().filter(|_| syntax.is_some()));
            wanted.extend(ids.map(|id| version(id, change)).filter(|key| known.insert(*key)));
        }
        let ids: Vec<&str> = wanted.iter().map(|(id, ..)| *id).collect();
        let (mut contents, mut cut) = (Contents::new(), 0);
        history::blobs(repository, &ids, |at, text, is_cut| {
            let (_, syntax, ending) = wanted[at];
            let correction = contents::correction(ending, text);
            cut += usize::from(is_cut && syntax.is_some());
            let uses = syntax.map(|syntax| packages::uses(text, syntax)).unwrap_or_default();
            contents
                .insert(wanted[at], Content { is_generated: generated::by_content(text), correction, uses });
        })?;
        if cut > 0 {
            let most = EVIDENCE_SOURCE_BYTES_MAX >> 20;
            notes.push(format!(
                "file versions of which only the first {most} MiB was searched for imports: {cut}"
            ));
        }
        Ok(contents)
    }

    /// The imports or dependencies that a change adds. A new version number adds none.
    fn added<'c>(&self, change: &'c Change, contents: &'c Contents<'c>) -> Vec<&'c Use> {
        let content = |id: &'c Option<String>| contents.get(&version(id.as_deref()?, change));
        let new = content(&change.new).filter(|new| !new.is_generated && self.is_relevant(change));
        let old: BTreeSet<&str> =
            content(&change.old).iter().flat_map(|old| &old.uses).map(|one| one.name.as_str()).collect();
        new.into_iter().flat_map(|new| &new.uses).filter(|one| !old.contains(one.name.as_str())).collect()
    }

    /// A commit that is too large earns no day, but its imports are the author's: many projects begin with one.
    fn introduce(&mut self, commit: &Commit, contents: &Contents<'_>, findings: &mut Findings) {
        let Some(date) = commit.date else { return };
        for change in &commit.changes {
            for added in self.added(change, contents) {
                for &name in &added.skills {
                    self.introduced.insert(name);
                    if let Some(skill) = self.skills.get(name) {
                        findings.quote(skill, date.day, &source(commit, change), &added.line);
                    }
                }
            }
        }
    }

    fn count(&mut self, commit: &Commit, contents: &Contents<'_>, findings: &mut Findings) {
        let (mut lines, mut generated) = (0, 0);
        let (mut by_name, mut by_use) = (BTreeMap::new(), BTreeSet::new());
        for change in &commit.changes {
            let syntax = Syntax::of(&change.path);
            let content = change.new.as_deref().and_then(|id| contents.get(&version(id, change)));
            if generated::by_path(&change.path) || content.is_some_and(|content| content.is_generated) {
                generated += 1;
                continue;
            }
            lines += change.added;
            let Some(content) = content.filter(|_| self.is_relevant(change)) else { continue };
            let path = contents::judged_path(&change.path, content.correction);
            for skill in self.policy.skills_of(&path).filter_map(|name| self.skills.get(name)) {
                let largest: &mut &Change = by_name.entry(skill).or_insert(change);
                if change.added > largest.added {
                    *largest = change;
                }
            }
            let uses = match syntax {
                Some(Syntax::Manifest(_)) => self.added(change, contents),
                _ => content.uses.iter().collect(),
            };
            // The first skill is the framework: adding FastAPI does not make somebody else's Django code one's own.
            let is_own = |name: &&str| self.introduced.contains(*name);
            let uses = uses.into_iter().filter(|one| one.skills.first().is_some_and(is_own));
            let names = uses.flat_map(|one| &one.skills).filter(|name| is_own(name));
            by_use.extend(names.filter_map(|name| self.skills.get(*name)));
        }
        by_use.extend(by_name.keys().copied());
        let (name, most) = (format!("commit {}", commit.hash), self.policy.lines_a_commit_max);
        match commit.date {
            _ if by_use.is_empty() => {}
            _ if lines > u64::from(most) => {
                findings.note(
                    &name,
                    format!("skipped: it adds {}, and the policy allows {most}", counted(lines, "line")),
                );
            }
            None => findings.note(&name, "skipped: its date is invalid"),
            Some(date) if date.day > self.today => findings.note(&name, "skipped: its date is in the future"),
            Some(date) => {
                by_use.into_iter().for_each(|skill| findings.count(skill, date.day));
                for (skill, change) in by_name {
                    let text = format!("{} (+{})", commit.subject, change.added);
                    findings.quote(skill, date.day, &source(commit, change), text.trim_start());
                }
            }
        }
        self.generated += generated;
    }
}

fn source(commit: &Commit, change: &Change) -> String {
    format!("{} in {}", change.path, commit.hash.get(..8).unwrap_or(&commit.hash))
}
