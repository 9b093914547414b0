//! Search quality on labelled collections of CVs, adverts and job titles, beside a BM25 baseline.
//!
//! A CV becomes the web UI's default profile, and an advert or a title gives the web UI's list. The network is left out.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Display,
    fs,
    path::{Path, PathBuf},
    time::Instant,
};

use knackmesh_node::search::typed::Part;
use knackmesh_protocol::{id::Id, linking::Linker, summary::Summary, titles, vocabulary::Vocabulary};
use serde::{Deserialize, Serialize};

use super::{
    applicant,
    retrieval::{Bm25, Quality},
};
use crate::{
    api::{Error, Exit},
    client::{
        hiring::finding::{Find, ReadFind},
        jobs::Input,
        readers::advert::Reading,
        wallet::draft::ProfileDraft,
    },
    files::{document, encoding},
};

/// Texts by id, and the relevant CVs of each job.
#[derive(Deserialize)]
struct Collection {
    cvs: BTreeMap<String, String>,
    #[serde(default)]
    jobs: BTreeMap<String, String>,
    #[serde(default)]
    titles: BTreeMap<String, String>,
    relevant: BTreeMap<String, BTreeSet<String>>,
}

/// Who confirms the own words that are proposed from their CV.
#[derive(Clone, Copy)]
pub struct Confirming {
    /// So many of each two people.
    pub of_two: usize,
    /// With at most so many job titles.
    pub titles: usize,
}

impl Confirming {
    /// The summary of the person in this place of a collection.
    fn summary(self, at: usize, draft: &ProfileDraft, vocabulary: &Vocabulary) -> Option<Summary> {
        let words = match self.titles {
            1 => draft.words(vocabulary),
            2.. if draft.is_typed => draft.words(vocabulary),
            titles => draft.offers.proposed(titles),
        };
        applicant::summary(draft, (at % 2 < self.of_two).then_some(words), vocabulary)
    }
}

#[derive(Default, Serialize)]
pub struct MatchingReport {
    pub searches: Vec<SearchRow>,
    /// The same searches, if everybody types the first job title of their CV and uploads nothing.
    pub title_only: Vec<SearchRow>,
    pub titles: Vec<TitleRow>,
}

/// One collection, searched by `advert` or by `title`.
#[derive(Serialize)]
pub struct SearchRow {
    pub file: String,
    pub asked_by: &'static str,
    pub cvs: usize,
    pub queries: usize,
    /// Queries that were refused, and those that found nobody. Both count 0.
    pub refused: usize,
    pub found_nobody: usize,
    /// Why each of the refused ones was, by the id of its job.
    pub refusals: BTreeMap<String, String>,
    /// The web UI's list: the matches, then further people.
    pub knackmesh: Quality,
    /// An alias of `knackmesh`.
    pub listed: Quality,
    /// The same people by score alone.
    pub by_score: Quality,
    pub bm25: Quality,
    /// The median time to read one CV.
    pub cv_median_ms: f64,
}

/// How often a right occupation is the first reading of a title, and among all readings.
#[derive(Serialize)]
pub struct TitleRow {
    pub file: String,
    pub titles: usize,
    pub first: f64,
    pub among_five: f64,
}

/// Measures every `*.json` in `folder` and every `*.tsv` in its subfolder `titles`.
pub fn measure(folder: &Path, confirming: Confirming) -> Result<MatchingReport, Error> {
    let (vocabulary, mut report) = (Vocabulary::standard(), MatchingReport::default());
    for file in files(folder, "json")? {
        searches(&file, confirming, &vocabulary, &mut report)?;
    }
    if folder.join("titles").is_dir() {
        report.titles = files(&folder.join("titles"), "tsv")?
            .iter()
            .map(|file| title_row(file))
            .collect::<Result<_, _>>()?;
    }
    if report.searches.is_empty() && report.titles.is_empty() {
        return Err(unusable(folder, "it holds no collection"));
    }
    Ok(report)
}

fn searches(
    file: &Path,
    confirming: Confirming,
    vocabulary: &Vocabulary,
    report: &mut MatchingReport,
) -> Result<(), Error> {
    let Collection { cvs, jobs, titles, relevant } =
        serde_json::from_str(&text(file)?).map_err(|e| unusable(file, e))?;
    if let Some(unknown) = relevant.values().flatten().find(|id| !cvs.contains_key(*id)) {
        return Err(unusable(file, format!("`relevant` names the CV `{unknown}`, which is not in `cvs`")));
    }
    let mut linker = Linker::new();
    let mut read = |asked_by: &str, text: &str| -> Result<ReadFind, Error> {
        let mut find = Find::default();
        if asked_by == "advert" {
            let input = Input::new("advert.txt", text.as_bytes())?;
            find.advert = Some(Reading::of(&input, &mut linker, vocabulary)?.advert);
        } else {
            find.text = text.trim().to_owned();
        }
        Ok(find.read(vocabulary)?)
    };
    let (ids, cvs): (Vec<&String>, Vec<String>) =
        cvs.iter().map(|(id, cv)| (id, without_placeholders(cv))).unzip();
    let (mut from_cvs, mut from_titles, mut first_titles, mut times) = (vec![], vec![], vec![], vec![]);
    for (at, cv) in cvs.iter().enumerate() {
        let began = Instant::now();
        let draft =
            document::read(cv.as_bytes()).map(|cv| applicant::read(&cv.text, vocabulary)).unwrap_or_default();
        times.push(began.elapsed());
        let title = draft.offers.titles.first().cloned().unwrap_or_default();
        from_cvs.push(confirming.summary(at, &draft, vocabulary));
        from_titles.push(confirming.summary(at, &ProfileDraft::of_typed(&title, vocabulary), vocabulary));
        first_titles.push(title);
    }
    times.sort_unstable();
    let mut populations = [
        (from_cvs, Bm25::new(&cvs), &mut report.searches),
        (from_titles, Bm25::new(&first_titles), &mut report.title_only),
    ];
    for (asked_by, texts) in [("advert", jobs), ("title", titles)] {
        let (mut searches, mut refusals) = (Vec::new(), BTreeMap::new());
        for (id, text) in &texts {
            let Some(relevant) = relevant.get(id).filter(|relevant| !relevant.is_empty()) else {
                return Err(unusable(file, format!("`relevant` names no CV for the job `{id}`")));
            };
            let text = without_placeholders(text);
            let query =
                read(asked_by, &text).map_err(|error| refusals.insert(id.clone(), error.message)).ok();
            searches.push(Search { id, text, query, cvs: &ids, relevant });
        }
        for (people, baseline, rows) in populations.iter_mut().filter(|_| !searches.is_empty()) {
            let (mut listed, mut by_score, mut bm25, mut found_nobody) = (vec![], vec![], vec![], 0);
            for search in &searches {
                let (found, groups) = search.run(people, vocabulary);
                found_nobody += usize::from(search.query.is_some() && found.is_empty());
                listed.push(search.quality(found.clone(), &groups));
                by_score.push(search.quality(found, &Groups::new()));
                bm25.push(search.quality(baseline.scores(&search.text), &Groups::new()));
            }
            rows.push(SearchRow {
                file: name(file),
                asked_by,
                cvs: cvs.len(),
                queries: searches.len(),
                refused: refusals.len(),
                found_nobody,
                refusals: refusals.clone(),
                knackmesh: Quality::mean(&listed),
                listed: Quality::mean(&listed),
                by_score: Quality::mean(&by_score),
                bm25: Quality::mean(&bm25),
                cv_median_ms: times.get(times.len() / 2).map_or(0.0, |time| 1000.0 * time.as_secs_f64()),
            });
        }
    }
    Ok(())
}

/// The part of a list in which each person stands.
type Groups = BTreeMap<usize, Part>;

/// One advert or title of a collection. People are numbered by their place in `cvs`.
struct Search<'a> {
    id: &'a str,
    text: String,
    /// `None` if the text was refused.
    query: Option<ReadFind>,
    cvs: &'a [&'a String],
    relevant: &'a BTreeSet<String>,
}

impl Search<'_> {
    /// The people who are found, with their scores, and their parts of the list.
    fn run(&self, people: &[Option<Summary>], vocabulary: &Vocabulary) -> (Vec<(usize, f64)>, Groups) {
        let listed = self.query.iter().flat_map(|asked| applicant::list(asked, people, vocabulary));
        listed.map(|one| ((one.at, one.points as f64), (one.at, one.part))).unzip()
    }

    /// Of the list in the order of `groups`, and by score within each.
    fn quality(&self, mut found: Vec<(usize, f64)>, groups: &Groups) -> Quality {
        // Equal scores are ordered by lot, the same in every run.
        found.sort_by_cached_key(|(at, _)| Id::of(format!("{} {}", self.id, self.cvs[*at]).as_bytes()));
        found.sort_by(|a, b| b.1.total_cmp(&a.1));
        found.sort_by_key(|(at, _)| groups.get(at));
        Quality::of(found.iter().map(|(at, _)| self.relevant.contains(self.cvs[*at])), self.relevant.len())
    }
}

fn title_row(file: &Path) -> Result<TitleRow, Error> {
    let mut places = Vec::new();
    for (number, line) in (1..).zip(text(file)?.lines()).filter(|(_, line)| !line.trim().is_empty()) {
        let (title, right) =
            line.split_once('\t').ok_or_else(|| unusable(file, format!("line {number} has no tab")))?;
        places.push(
            titles::read(title, None).occupations.iter().position(|(id, _)| right.contains(id.as_str())),
        );
    }
    let within = |most: usize| {
        places.iter().flatten().filter(|place| **place < most).count() as f64 / places.len().max(1) as f64
    };
    Ok(TitleRow { file: name(file), titles: places.len(), first: within(1), among_five: within(5) })
}

/// Removes the marks of anonymisation, such as `[NAME]`.
pub(super) fn without_placeholders(text: &str) -> String {
    let mut pieces = text.split('[');
    let mut kept = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once(']') {
            Some((mark, rest)) if mark.chars().all(|c| c.is_ascii_uppercase() || "_ ".contains(c)) => {
                kept.push_str(rest)
            }
            _ => kept.extend(["[", piece]),
        }
    }
    kept
}

fn files(folder: &Path, extension: &str) -> Result<Vec<PathBuf>, Error> {
    let entries = fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut files: Vec<PathBuf> = entries.map_err(|e| unusable(folder, e))?;
    files.retain(|file| file.extension().is_some_and(|end| end.eq_ignore_ascii_case(extension)));
    files.sort();
    Ok(files)
}

pub(super) fn text(file: &Path) -> Result<String, Error> {
    let bytes = fs::read(file).map_err(|e| unusable(file, e))?;
    encoding::decode(&bytes, None).map(|decoded| decoded.text).map_err(|_| unusable(file, "it is not text"))
}

pub(super) fn name(file: &Path) -> String {
    file.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

pub(super) fn unusable(path: &Path, cause: impl Display) -> Error {
    let message = format!("{} cannot be measured: {cause}", path.display());
    Error::new(Exit::Usage, message, "the command's --help describes the files")
}
