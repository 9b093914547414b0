//! Recorded work as files have it: repositories, documents, tables of results. Files are read and never run. Nothing is sent,
//! except to a language model that the owner has set.

mod ansible;
mod class;
mod commits;
pub(crate) mod contents;
pub(crate) mod dates;
pub(crate) mod documents;
mod findings;
mod generated;
mod history;
mod imports;
mod manifests;
pub(crate) mod packages;
mod repository;
mod result_columns;
mod results;
mod rules;
mod senses;
pub(crate) mod statements;
pub(crate) mod work;

use std::{collections::BTreeMap, path::Path};

use knackmesh_protocol::{
    evidence::{Policy, Seen},
    limits::TABLE_VALUES_MAX,
    skill::{Level, SkillId},
    text::shown,
    vocabulary::Vocabulary,
};
use serde::{Serialize, Serializer};

pub use self::{
    class::{Assessment, ClassResults, Learner, PassMark},
    dates::AmbiguousDate,
    findings::{Passage, Tally, Unrated},
    results::Selection,
    rules::Rules,
};
use self::{
    findings::Findings,
    repository::{Location, Repository},
};
use crate::{
    api::{
        Code, Error, Exit,
        table::{TableKind, TableReading},
    },
    batch::import::option,
    files::date::Order,
};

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

impl EvidenceRow {
    pub(crate) fn is_called(&self, name: &str) -> bool {
        self.label.eq_ignore_ascii_case(name) || self.skill.as_str() == name
    }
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
pub fn read_policy(file: Option<&Path>) -> Result<Policy, Error> {
    Rules::read(file)?.into_policy(&file.unwrap_or(Path::new("")).display().to_string())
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
) -> Result<EvidenceReport, Error> {
    Ok(Scan::of(dir, author, &Selection::default(), &Rules::from(policy.clone()), vocabulary)?.report)
}

/// A report, with its quotations and everything that was skipped, cut or assumed for it.
#[derive(Clone, Debug)]
pub struct Scan {
    pub report: EvidenceReport,
    pub unrated: Vec<Unrated>,
    pub notes: Vec<String>,
    /// How each table was read, by its file.
    pub tables: Vec<(String, TableReading)>,
    /// Skills that only the owner's model found. They have no level until they are confirmed.
    pub drafts: Vec<EvidenceRow>,
    /// The model's name, if it drafted any.
    pub model: Option<String>,
    /// The drafts that were confirmed, and are among the rows.
    pub(crate) confirmed: Vec<SkillId>,
    pub(crate) tallies: BTreeMap<SkillId, Tally>,
    passages: BTreeMap<SkillId, Vec<Passage>>,
}

impl Scan {
    pub fn of(
        dir: &Path,
        author: Option<&str>,
        selection: &Selection,
        rules: &Rules,
        vocabulary: &Vocabulary,
    ) -> Result<Self, Error> {
        selection.choices.roles(TableKind::Results)?;
        let (author, policy) = (author.unwrap_or_default().trim().to_lowercase(), &rules.policy);
        let today = latest_day();
        let (mut findings, mut drafted) = (Findings::default(), Findings::default());
        let (commit, author) = match Location::find(dir) {
            Some(location) if location.is_top() || !author.is_empty() => {
                let repository = Repository::open(location)?;
                let read = commits::read(&repository, &author, policy, vocabulary, today, &mut findings)?;
                (Some(read.newest), Some(read.author))
            }
            location => {
                findings.notes.extend(location.map(|location| format!(
                "the folder was read as documents; name an author to count its commits in the repository {}", location.top.display())));
                findings.notes.extend(
                    (!author.is_empty())
                        .then(|| "the author was ignored: the folder is not in a repository".to_owned()),
                );
                documents::read(dir, rules, selection, vocabulary, today, [&mut findings, &mut drafted])?;
                check_person(selection, &findings)?;
                (None, None)
            }
        };
        let mut scan = Scan::of_findings(findings, drafted, rules, vocabulary);
        (scan.report.commit, scan.report.author) = (commit, author);
        scan.model =
            selection.model.as_ref().filter(|_| !scan.drafts.is_empty()).map(|model| model.name().to_owned());
        Ok(scan)
    }

    /// What one person's reports show, by the built-in policy. Their names are only quoted and searched for dates.
    ///
    /// # Errors
    /// A date for which the issuer must state the `order` of day and month.
    pub fn of_reports(
        files: &[(&str, &[u8])],
        order: Option<Order>,
        vocabulary: &Vocabulary,
    ) -> Result<Self, AmbiguousDate> {
        let rules = Rules::default();
        let findings = documents::read_uploads(files, &rules, vocabulary, latest_day(), order);
        match findings.ambiguous.filter(|_| order.is_none()) {
            Some(date) => Err(date),
            None => Ok(Scan::of_findings(findings, Findings::default(), &rules, vocabulary)),
        }
    }

    fn of_findings(
        findings: Findings,
        mut drafted: Findings,
        rules: &Rules,
        vocabulary: &Vocabulary,
    ) -> Self {
        let policy = &rules.policy;
        let Findings { seen, mut passages, unrated, mut notes, tallies, tables, .. } = findings;
        drafted.seen.retain(|skill, _| !seen.contains_key(skill));
        passages.extend(drafted.passages.into_iter().filter(|(skill, _)| drafted.seen.contains_key(skill)));
        let mut row = |(skill, seen): (SkillId, Seen)| {
            let (label, mut level) =
                (vocabulary.label(&skill).to_owned(), policy.level(seen.days(), seen.span_days()));
            if let Some(tally) = tallies.get(&skill).filter(|tally| rules.level_at_most(**tally) < level) {
                level = rules.level_at_most(*tally);
                let limit =
                    level.map_or_else(|| "no level".to_owned(), |level| format!("at most level {level}"));
                notes.push(format!("{label}: {tally}; {} % gives {limit}", tally.percent()));
            }
            EvidenceRow {
                skill,
                label,
                level,
                days: seen.days(),
                span_days: seen.span_days(),
                records: seen.records,
            }
        };
        let mut rows: Vec<EvidenceRow> = seen.into_iter().map(&mut row).collect();
        let mut drafts: Vec<EvidenceRow> =
            drafted.seen.into_iter().map(|seen| EvidenceRow { level: None, ..row(seen) }).collect();
        for rows in [&mut rows, &mut drafts] {
            rows.sort_by(|a, b| (b.level, b.days, &a.label).cmp(&(a.level, a.days, &b.label)));
        }
        let report = EvidenceReport { policy: rules.digest().to_string(), commit: None, author: None, rows };
        Scan {
            report,
            unrated: unrated.into_values().collect(),
            notes,
            tables,
            drafts,
            model: None,
            confirmed: Vec::new(),
            tallies,
            passages,
        }
    }

    /// Accepts the drafts with these labels or URIs. Their days then give a level by the policy, as any others do.
    pub fn confirm(&mut self, skills: &[String], rules: &Rules) {
        for draft in self.drafts.extract_if(.., |row| skills.iter().any(|name| row.is_called(name))) {
            self.confirmed.push(draft.skill.clone());
            self.report
                .rows
                .push(EvidenceRow { level: rules.policy.level(draft.days, draft.span_days), ..draft });
        }
    }

    /// How a row's results fared, if it has any.
    pub fn tally(&self, row: &EvidenceRow) -> Option<Tally> {
        self.tallies.get(&row.skill).copied()
    }

    /// What is quoted for a row, the newest first.
    pub fn passages(&self, row: &EvidenceRow) -> &[Passage] {
        self.passages.get(&row.skill).map_or(&[], Vec::as_slice)
    }
}

/// The latest day that evidence can have: where it was written, it may be tomorrow already.
fn latest_day() -> u32 {
    crate::clock::today().plus_days(1).days()
}

/// One person's results must not be signed for another.
fn check_person(selection: &Selection, findings: &Findings) -> Result<(), Error> {
    let people = &findings.people;
    let message = match &selection.person {
        None if people.len() > 1 => format!("the tables have the results of {} people", people.len()),
        Some(person) if !people.is_empty() && !people.contains_key(&shown(person).to_lowercase()) => {
            format!("the tables have no result of `{}`", shown(person))
        }
        _ => return Ok(()),
    };
    let names: Vec<&str> = people.values().take(TABLE_VALUES_MAX).map(String::as_str).collect();
    let more = if people.len() > names.len() { ", and more" } else { "" };
    let message = format!("{message}; they list `{}`{more}", names.join("`, `"));
    let hint = format!("say whose results count, such as {}", option("person", names[0]));
    Err(Error::new(Exit::Usage, message, hint).with_code(Code::EVIDENCE_PERSON))
}

/// Each [`EvidenceRow`] is printed with its passages and results.
impl Serialize for Scan {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Row<'a> {
            #[serde(flatten)]
            row: &'a EvidenceRow,
            passages: &'a [Passage],
            #[serde(skip_serializing_if = "Option::is_none")]
            results: Option<Tally>,
        }
        #[derive(Serialize)]
        struct Report<'a> {
            policy: &'a str,
            commit: &'a Option<String>,
            author: &'a Option<String>,
            rows: Vec<Row<'a>>,
            #[serde(skip_serializing_if = "Vec::is_empty")]
            drafts: Vec<Row<'a>>,
            #[serde(skip_serializing_if = "Option::is_none")]
            model: &'a Option<String>,
            without_threshold: &'a [Unrated],
            notes: &'a [String],
            tables: BTreeMap<&'a str, &'a TableReading>,
        }
        let EvidenceReport { policy, commit, author, rows } = &self.report;
        let [rows, drafts] = [rows, &self.drafts].map(|rows| {
            rows.iter()
                .map(|row| Row { row, passages: self.passages(row), results: self.tally(row) })
                .collect()
        });
        let tables = self.tables.iter().map(|(file, reading)| (file.as_str(), reading)).collect();
        Report {
            policy,
            commit,
            author,
            rows,
            drafts,
            model: &self.model,
            without_threshold: &self.unrated,
            notes: &self.notes,
            tables,
        }
        .serialize(serializer)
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
