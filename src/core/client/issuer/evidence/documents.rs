//! A folder of documents and tables of results. Nothing depends on the file system's dates, so a copy gives the same result.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs, io,
    path::Path,
};

use knackmesh_protocol::{
    extraction::sentences,
    id::Id,
    limits::{EVIDENCE_FILES_MAX, EXTRACTION_BYTES_MAX},
    skill::SkillId,
    text::{counted, shown},
    titles,
    vocabulary::Vocabulary,
};

use super::{
    Rules,
    dates::{self, Calendar},
    findings::Findings,
    repository::{is_bare, is_working_tree},
    results::{Results, Selection},
    statements,
    work::{Work, other_kind},
};
use crate::{
    api::{Exit, Refusal},
    files::document::{self, Format},
};

/// How deep folders are looked into.
const DEPTH_MAX: usize = 8;
const TABLE_EXTENSIONS: [&str; 5] = ["csv", "tsv", "xlsx", "xls", "ods"];
const UNDATED: &str = "it is undated: neither its first lines, its name nor its metadata has an unambiguous past date \
                       such as 2026-06-30";

pub(super) fn read(
    top: &Path,
    rules: &Rules,
    selection: &Selection,
    vocabulary: &Vocabulary,
    today: u32,
    findings: &mut Findings,
) -> Result<(), Refusal> {
    let mut reader = Reader {
        top,
        today,
        findings,
        results: Results::new(rules, selection, vocabulary, today),
        work: Work::new(vocabulary),
        files: 0,
        texts: BTreeMap::new(),
    };
    reader.folder(top, 0).map_err(|e| {
        Refusal::new(
            Exit::Usage,
            format!("{}: {e}", top.display()),
            "name a folder with documents, or a repository",
        )
    })
}

struct Reader<'a> {
    top: &'a Path,
    today: u32,
    findings: &'a mut Findings,
    results: Results<'a>,
    work: Work<'a>,
    files: usize,
    /// The digest of each counted text, with the name of the first file that has it.
    texts: BTreeMap<Id, String>,
}

impl Reader<'_> {
    fn name(&self, path: &Path) -> String {
        path.strip_prefix(self.top).unwrap_or(path).to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
    }

    fn folder(&mut self, dir: &Path, depth: usize) -> io::Result<()> {
        let mut paths = fs::read_dir(dir)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
        paths.sort();
        for (at, path) in paths.iter().enumerate() {
            let name = self.name(path);
            if self.files >= EVIDENCE_FILES_MAX {
                let more = paths.len() - at - 1;
                self.findings.note(
                    &name,
                    format!(
                        "skipped, with the {} after it: a scan reads {EVIDENCE_FILES_MAX} files",
                        counted(more, "entry")
                    ),
                );
                break;
            }
            if let Err(why) = self.entry(path, &name, depth) {
                self.findings.note(&name, format!("skipped: {why}"));
            }
        }
        Ok(())
    }

    fn entry(&mut self, path: &Path, name: &str, depth: usize) -> Result<(), String> {
        let kind = fs::symlink_metadata(path).map_err(|e| e.to_string())?;
        if path.file_name().is_some_and(|name| name.to_string_lossy().starts_with('.')) {
            Err("it is hidden".to_owned())
        } else if kind.is_file() {
            self.file(path, name)
        } else if !kind.is_dir() {
            Err("it is a link or a special file".to_owned())
        } else if is_bare(path) {
            Err("it is a repository; scan it by itself".to_owned())
        } else if depth >= DEPTH_MAX {
            Err(format!("it is more than {DEPTH_MAX} folders deep"))
        } else {
            if is_working_tree(path) {
                self.findings
                    .note(name, "a repository, read as documents; scan it by itself to count its commits");
            }
            self.folder(path, depth + 1).map_err(|e| e.to_string())
        }
    }

    fn file(&mut self, path: &Path, name: &str) -> Result<(), String> {
        self.files += 1;
        let bytes = crate::client::jobs::inputs::read(path).map_err(|refusal| shown(&refusal.message))?;
        let is_table = path
            .extension()
            .is_some_and(|own| TABLE_EXTENSIONS.iter().any(|one| own.eq_ignore_ascii_case(one)));
        let tables = self.findings.tables.len();
        match self.results.add(name, &bytes, self.findings) {
            Ok(()) => return Ok(()),
            Err(why) if is_table => {
                self.findings.note(name, format!("not read as a table of results: {why}"))
            }
            Err(_) => self.findings.tables.truncate(tables),
        }
        self.document(name, &bytes)
    }

    fn document(&mut self, name: &str, bytes: &[u8]) -> Result<(), String> {
        let document = document::read(bytes).map_err(|e| e.to_string())?;
        if let Some(pages) = document.omission() {
            self.findings.note(name, format!("skipped: {pages}"));
        }
        if let Some(kind) = other_kind(&document) {
            return Err(format!("it reads as {kind}, which shows no work"));
        }
        if matches!(document.format, Format::Json | Format::Xml) {
            return Err("it is data, not a document".to_owned());
        }
        let text = document.text.as_str();
        let start = (0..=text.len().min(EXTRACTION_BYTES_MAX)).rev().find_map(|end| text.get(..end));
        let start = start.unwrap_or_default();
        if start.len() < text.len() {
            self.findings.note(name, "it is too long: its end was not read");
        }
        let calendar = Calendar::of(start, self.today);
        let embedded = || document::saved(bytes).map(dates::day_of).filter(|day| *day <= self.today);
        let file_name = name.rsplit('/').next().unwrap_or(name);
        let day = calendar.document(start, file_name).or_else(embedded).ok_or(UNDATED)?;
        // The same words are one document, whatever their format and line breaks.
        let words: String = text.chars().filter(|c| c.is_alphanumeric()).collect();
        let first = self.texts.entry(Id::of(words.as_bytes())).or_insert_with(|| name.to_owned());
        if first != name {
            return Err(format!("it has the same text as {}", shown(first)));
        }
        match self.count(name, start, day, &calendar) {
            0 if titles::language(start) == "en" => {
                Err("it reports no finished work with a known skill".to_owned())
            }
            0 => Err("it is not in English, and only English reports of work are recognised".to_owned()),
            _ => Ok(()),
        }
    }

    /// Counts each skill once for each day of the document, and returns how many records that makes.
    fn count(&mut self, name: &str, text: &str, mut day: u32, calendar: &Calendar) -> usize {
        let mut records = BTreeSet::<(SkillId, u32)>::new();
        let mut add = |skills: Vec<SkillId>, day: u32, passage: &str| {
            for skill in skills {
                self.findings.quote(&skill, day, name, passage);
                records.insert((skill, day));
            }
        };
        let title = text.lines().next().unwrap_or_default();
        add(self.work.of_title(title), day, title);
        for line in text.lines() {
            day = calendar.entry(line).unwrap_or(day);
            for sentence in sentences(line) {
                for statement in statements::of(&sentence) {
                    add(self.work.of_statement(statement), day, &sentence);
                }
            }
        }
        records.iter().for_each(|(skill, day)| self.findings.count(skill, *day));
        records.len()
    }
}
