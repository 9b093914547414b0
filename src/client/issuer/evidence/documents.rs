//! What documents and tables of results show, each on the day that it was written or that it names.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Display,
    fs, io,
    path::Path,
    time::UNIX_EPOCH,
};

use knackmesh_protocol::{
    evidence::{Policy, Seen},
    extraction::{Genre, extract},
    limits::EVIDENCE_FILES_MAX,
    linking::Linker,
    skill::SkillId,
    text::shown,
    vocabulary::Vocabulary,
};

use super::repository::{is_bare, is_working_tree};
use crate::{
    api::{Exit, LinkedReport, Refusal},
    batch::Table,
    files::document,
    node::skill_named,
};

/// Skills that one document can speak for.
const PER_DOCUMENT: usize = 10;
/// How deep folders are looked into.
const DEPTH_MAX: usize = 8;
/// The columns of a table of results.
const COLUMNS: [&str; 4] = ["skill", "measure", "value", "day"];
const TABLE_EXTENSIONS: [&str; 5] = ["csv", "tsv", "xlsx", "xls", "ods"];

pub(super) fn read(
    top: &Path,
    policy: &Policy,
    vocabulary: &Vocabulary,
    notes: &mut Vec<String>,
) -> Result<BTreeMap<SkillId, Seen>, Refusal> {
    let mut reader =
        Reader { top, policy, vocabulary, notes, linker: Linker::new(), files: 0, seen: BTreeMap::new() };
    reader.folder(top, 0).map_err(|e| {
        Refusal::new(
            Exit::Usage,
            format!("{}: {e}", top.display()),
            "name a folder with documents, or a repository",
        )
    })?;
    Ok(reader.seen)
}

struct Reader<'a> {
    top: &'a Path,
    policy: &'a Policy,
    vocabulary: &'a Vocabulary,
    notes: &'a mut Vec<String>,
    linker: Linker,
    files: usize,
    seen: BTreeMap<SkillId, Seen>,
}

impl Reader<'_> {
    fn note(&mut self, path: &Path, note: impl Display) {
        let name = path.strip_prefix(self.top).unwrap_or(path).to_string_lossy();
        self.notes.push(format!("{}: {note}", shown(&name)));
    }

    fn count(&mut self, skill: SkillId, unix_seconds: u64) {
        self.seen.entry(skill).or_default().add(u32::try_from(unix_seconds / 86_400).unwrap_or(u32::MAX));
    }

    fn folder(&mut self, dir: &Path, depth: usize) -> io::Result<()> {
        let mut paths = fs::read_dir(dir)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
        paths.sort();
        for (at, path) in paths.iter().enumerate() {
            if self.files >= EVIDENCE_FILES_MAX {
                let more = paths.len() - at - 1;
                self.note(
                    path,
                    format!(
                        "skipped, with the {more} entries after it: a scan reads {EVIDENCE_FILES_MAX} files"
                    ),
                );
                break;
            }
            if let Err(why) = self.entry(path, depth) {
                self.note(path, format!("skipped: {why}"));
            }
        }
        Ok(())
    }

    fn entry(&mut self, path: &Path, depth: usize) -> Result<(), String> {
        let kind = fs::symlink_metadata(path).map_err(|e| e.to_string())?;
        if path.file_name().is_some_and(|name| name.to_string_lossy().starts_with('.')) {
            Err("it is hidden".to_owned())
        } else if kind.is_file() {
            self.file(path)
        } else if !kind.is_dir() {
            Err("it is a link or a special file".to_owned())
        } else if is_bare(path) {
            Err("it is a repository; scan it by itself".to_owned())
        } else if depth >= DEPTH_MAX {
            Err(format!("it is more than {DEPTH_MAX} folders deep"))
        } else {
            if is_working_tree(path) {
                self.note(path, "a repository, read as documents; scan it by itself to count its commits");
            }
            self.folder(path, depth + 1).map_err(|e| e.to_string())
        }
    }

    fn file(&mut self, path: &Path) -> Result<(), String> {
        self.files += 1;
        let bytes = crate::client::jobs::inputs::read(path).map_err(|refusal| shown(&refusal.message))?;
        let why = match Table::read(&bytes, &COLUMNS, None) {
            Ok(table) if self.results(path, &table).is_some() => return Ok(()),
            Ok(_) => format!("it needs the columns {}, each once", COLUMNS.join(", ")),
            Err(fault) => fault.message,
        };
        if path
            .extension()
            .is_some_and(|own| TABLE_EXTENSIONS.iter().any(|one| own.eq_ignore_ascii_case(one)))
        {
            self.note(path, format!("not read as a table of results: {why}"));
        }
        let document = document::read(&bytes).map_err(|e| e.to_string())?;
        if let Some(pages) = document.omission() {
            self.note(path, format!("skipped: {pages}"));
        }
        self.document(path, &document.text)
    }

    fn document(&mut self, path: &Path, text: &str) -> Result<(), String> {
        let written = fs::metadata(path).and_then(|file| file.modified()).map_err(|e| e.to_string())?;
        let written = written.duration_since(UNIX_EPOCH).map_err(|_| "its date is before 1970")?;
        let mut found = extract(text, Genre::of(text), &mut self.linker, self.vocabulary);
        if found.is_cut {
            self.note(path, "it is too long: its end was not read");
        }
        if found.skills.len() > PER_DOCUMENT {
            self.note(
                path,
                format!("only the first {PER_DOCUMENT} of its {} skills were considered", found.skills.len()),
            );
            found.skills.truncate(PER_DOCUMENT);
        }
        let report = LinkedReport::of_proposals(&found.skills, self.vocabulary);
        let likely = report.skills.into_iter().filter(|row| row.confidence == "high").map(|row| row.uri);
        let skills: BTreeSet<SkillId> = likely.chain(report.named.into_iter().map(|row| row.uri)).collect();
        skills.into_iter().for_each(|skill| self.count(skill, written.as_secs()));
        Ok(())
    }

    /// Counts a table of results; `None` when it lacks a column.
    fn results(&mut self, path: &Path, table: &Table) -> Option<()> {
        let (skills, measures) = (table.texts("skill")?, table.texts("measure")?);
        let cells = table.numbers("value")?.into_iter().zip(table.days("day")?);
        table.notes().iter().for_each(|note| self.note(path, note));
        let overflowing = table.overflowing();
        for (row, (line, (value, day))) in table.lines().into_iter().zip(cells).enumerate() {
            let skill = skill_named(skills[row], self.vocabulary).map_err(|refusal| shown(&refusal.message));
            match (skill, value, day) {
                _ if overflowing.binary_search(&line).is_ok() => {
                    self.note(path, format!("line {line}: skipped: it has more cells than headings"))
                }
                (Ok(skill), Ok(value), Ok(day)) if self.policy.counts(measures[row], value) => {
                    self.count(skill, day.unix_ms() / 1000)
                }
                (Ok(_), Ok(value), Ok(_)) => {
                    self.note(path, format!("line {line}: skipped: {value} is below the policy's minimum"))
                }
                (Err(why), ..) | (_, Err(why), _) | (.., Err(why)) => {
                    self.note(path, format!("line {line}: skipped: {why}"))
                }
            }
        }
        Some(())
    }
}
