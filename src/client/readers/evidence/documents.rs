//! A folder of documents and tables of results. Nothing depends on the file system's dates, so a copy gives the same result.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs, io,
    path::Path,
};

use knackmesh_protocol::{
    id::Id,
    limits::{EVIDENCE_FILES_MAX, EVIDENCE_UPLOAD_TEXT_BYTES_MAX, EXTRACTION_BYTES_MAX},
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
    work::{Shown, Work, other_kind},
};
use crate::{
    api::{Error, Exit},
    drafting::{self, Drafted, Genre, Model},
    files::{
        date::Order,
        document::{self, Format},
    },
};

/// How deep folders are looked into.
const DEPTH_MAX: usize = 8;
const TABLE_EXTENSIONS: [&str; 5] = ["csv", "tsv", "xlsx", "xls", "ods"];
const UNDATED: &str = "it is undated: neither its first lines, its name nor its metadata has an unambiguous past date \
                       such as 2026-06-30, so its skills earn no day";
const UNCLEAR: &str = "it has a date such as 03/04/2026 whose day and month cannot be told apart, so that date was \
                       not used; write it as 2026-03-04";
/// A document in which the rules find fewer skills goes to the model.
const SKILLS_OF_A_REPORT: usize = 2;
/// The start of a passage by which its line is found.
const PLACING_CHARS: usize = 24;
/// Documents wait for the order of day and month while they take less memory than so many of the longest.
const WAITING_TEXTS: usize = 64;

pub(super) fn read(
    top: &Path,
    rules: &Rules,
    selection: &Selection,
    vocabulary: &Vocabulary,
    today: u32,
    findings: [&mut Findings; 2],
) -> Result<(), Error> {
    let mut reader = Reader { top, ..Reader::new(rules, selection, vocabulary, today, findings) };
    reader.folder(top, 0).map(|()| reader.finish()).map_err(|e| {
        Error::new(
            Exit::Usage,
            format!("{}: {e}", top.display()),
            "name a folder with documents, or a repository",
        )
    })
}

/// Reads documents in memory.
pub fn read_uploads(
    files: &[(&str, &[u8])],
    rules: &Rules,
    vocabulary: &Vocabulary,
    today: u32,
    order: Option<Order>,
) -> Findings {
    let (mut findings, mut drafted, selection) =
        (Findings::default(), Findings::default(), Selection::default());
    let mut reader = Reader::new(rules, &selection, vocabulary, today, [&mut findings, &mut drafted]);
    reader.stated_order = order;
    for (name, bytes) in files {
        let read = match reader.text_bytes < EVIDENCE_UPLOAD_TEXT_BYTES_MAX {
            true => reader.document(&shown(name), bytes),
            false => Err(format!(
                "the files before it have over {} MiB of text",
                EVIDENCE_UPLOAD_TEXT_BYTES_MAX >> 20
            )),
        };
        if let Err(why) = read {
            reader.findings.note(name, format!("skipped: {why}"));
        }
    }
    reader.finish();
    findings
}

struct Reader<'a> {
    top: &'a Path,
    today: u32,
    findings: &'a mut Findings,
    /// What the model found.
    drafted: &'a mut Findings,
    model: Option<&'a Model>,
    /// Whether dates have the day first, by each document that shows it.
    orders: BTreeSet<Order>,
    /// The issuer's answer, which counts for the others.
    stated_order: Option<Order>,
    /// Documents that do not show it: name, text, the date of the metadata, and their calendar.
    waiting: Vec<(String, String, Option<u32>, Calendar)>,
    waiting_bytes: usize,
    /// Each note on the model, with the first document that it concerns and the number of others.
    model_notes: BTreeMap<String, (String, usize)>,
    results: Results<'a>,
    work: Work<'a>,
    files: usize,
    text_bytes: usize,
    /// The digest of each counted text, with the name of the first file that has it.
    texts: BTreeMap<Id, String>,
}

impl<'a> Reader<'a> {
    fn new(
        rules: &'a Rules,
        selection: &'a Selection,
        vocabulary: &'a Vocabulary,
        today: u32,
        [findings, drafted]: [&'a mut Findings; 2],
    ) -> Self {
        Reader {
            top: Path::new(""),
            today,
            findings,
            drafted,
            model: selection.model.as_deref(),
            orders: BTreeSet::new(),
            stated_order: None,
            waiting: Vec::new(),
            waiting_bytes: 0,
            model_notes: BTreeMap::new(),
            results: Results::new(rules, selection, vocabulary, today),
            work: Work::new(vocabulary),
            files: 0,
            text_bytes: 0,
            texts: BTreeMap::new(),
        }
    }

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
        let bytes = crate::jobs::inputs::read(path).map_err(|refusal| shown(&refusal.message))?;
        let is_table = path
            .extension()
            .is_some_and(|own| TABLE_EXTENSIONS.iter().any(|one| own.eq_ignore_ascii_case(one)));
        let (tables, notes) = (self.findings.tables.len(), self.findings.notes.len());
        match self.results.add(name, &bytes, self.findings) {
            Ok(()) => return Ok(()),
            Err(why) if is_table => {
                self.findings.note(name, format!("not read as a table of results: {why}"))
            }
            Err(_) => {
                self.findings.tables.truncate(tables);
                self.findings.notes.truncate(notes);
            }
        }
        self.document(name, &bytes)
    }

    fn document(&mut self, name: &str, bytes: &[u8]) -> Result<(), String> {
        let document = document::read(bytes);
        if matches!(document, Err(document::DocumentError::TooLarge)) {
            self.text_bytes += EXTRACTION_BYTES_MAX;
        }
        let document = document.map_err(|e| e.to_string())?;
        self.text_bytes += document.text.len().min(EXTRACTION_BYTES_MAX);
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
        // The same words are one document, whatever their format and line breaks.
        let words: String = text.chars().filter(|c| c.is_alphanumeric()).collect();
        let first = self.texts.entry(Id::of(words.as_bytes())).or_insert_with(|| name.to_owned());
        if first != name {
            return Err(format!("it has the same text as {}", shown(first)));
        }
        let embedded = document::saved(bytes).map(dates::day_of).filter(|day| *day <= self.today);
        let calendar = Calendar::of(&format!("{name}\n{start}"), self.today)
            .with_headings(str::from_utf8(bytes).unwrap_or_default());
        self.orders.extend(calendar.order);
        if calendar.order.is_none()
            && calendar.ambiguous.is_some()
            && self.waiting_bytes < EXTRACTION_BYTES_MAX * WAITING_TEXTS
        {
            self.waiting_bytes += start.len();
            self.waiting.push((name.to_owned(), start.to_owned(), embedded, calendar));
            return Ok(());
        }
        self.count(name, start, embedded, &calendar)
    }

    fn finish(&mut self) {
        self.count_waiting();
        for (note, (first, others)) in std::mem::take(&mut self.model_notes) {
            let others = (others > 0).then(|| format!(" and {}", counted(others, "more document")));
            self.findings.note(&(first + &others.unwrap_or_default()), note);
        }
    }

    /// Counts the documents with dates such as `03/04/2026`, in the order of day and month that all the others have.
    fn count_waiting(&mut self) {
        let order = self.stated_order.or(self.orders.first().copied().filter(|_| self.orders.len() == 1));
        for (name, text, embedded, mut calendar) in std::mem::take(&mut self.waiting) {
            calendar.order = order;
            if let Err(why) = self.count(&name, &text, embedded, &calendar) {
                self.findings.note(&name, format!("skipped: {why}"));
            }
        }
    }

    /// Counts each skill once for each day of a document.
    fn count(
        &mut self,
        name: &str,
        text: &str,
        embedded: Option<u32>,
        calendar: &Calendar,
    ) -> Result<(), String> {
        // The day on which a file was saved, or that of an earlier entry, does not stand in for an unclear date.
        let unclear = Vec::from_iter(text.lines().map(|line| calendar.unclear(line)));
        let is_unclear = unclear.iter().any(Option::is_some) || calendar.unclear(name).is_some();
        let mut day = calendar.document(text, name).or(embedded.filter(|_| !is_unclear));
        let days: Vec<Option<u32>> = calendar
            .entries(text)
            .into_iter()
            .zip(unclear)
            .map(|(entry, unclear)| {
                day = entry.or(day.filter(|_| !unclear.is_some_and(|date| date.opens_line)));
                day
            })
            .collect();
        let by_rules = self.work.of_document(text);
        let found: BTreeSet<&SkillId> = by_rules.iter().map(|one| &one.skill).collect();
        let drafts = if found.len() < SKILLS_OF_A_REPORT { self.drafts(name, text) } else { Vec::new() };
        if by_rules.is_empty() && drafts.is_empty() {
            return Err(match titles::language(text) {
                "en" => "it reports no finished work with a known skill".to_owned(),
                _ => "it is not in English, and only English reports of work are recognised".to_owned(),
            });
        }
        if is_unclear {
            self.findings.note(name, UNCLEAR);
            self.findings.ambiguous =
                self.findings.ambiguous.or(calendar.ambiguous.filter(|_| calendar.order.is_none()));
        } else if days.contains(&None) {
            self.findings.note(name, UNDATED);
        }
        for (shown, findings) in [(by_rules, &mut *self.findings), (drafts, &mut *self.drafted)] {
            let mut records = BTreeSet::new();
            for Shown { skill, line, sentence } in shown {
                findings.quote(&skill, days[line], name, &sentence);
                records.insert((skill, days[line]));
            }
            records.iter().for_each(|(skill, day)| findings.count(skill, *day));
        }
        Ok(())
    }

    /// What the owner's model reads in a document, without the passages that are plans or questions.
    fn drafts(&mut self, name: &str, text: &str) -> Vec<Shown> {
        let Some(model) = self.model else { return Vec::new() };
        let (Work { vocabulary, linker, .. }, mut notes) = (&mut self.work, Vec::new());
        let drafts = drafting::skills(model, (text, Genre::Report), linker, vocabulary, &mut notes);
        for note in notes {
            self.model_notes
                .entry(note)
                .and_modify(|(_, others)| *others += 1)
                .or_insert((name.to_owned(), 0));
        }
        let placed = |Drafted { skill, passage }| {
            let start: String = drafting::letters(&passage).chars().take(PLACING_CHARS).collect();
            let line = text.lines().position(|line| drafting::letters(line).contains(&start))?;
            (!statements::is_unfinished(&passage)).then_some(Shown { skill, line, sentence: passage })
        };
        drafts.into_iter().filter_map(placed).collect()
    }
}
