//! Whether a typed search finds the people whose CV says what was typed, beside tantivy on the whole CVs.
//!
//! A CV becomes the profile that the main buttons publish for confirmed employers, and a search gives the web UI's matches. The
//! network is left out.

use std::{collections::BTreeSet, fs, path::Path};

use knackmesh_node::index::WholeTexts;
use knackmesh_protocol::{
    query::{MetBy, ReadTerm, Reading, TermKind, Tree},
    ranking,
    summary::Summary,
    vocabulary::Vocabulary,
    wording::{WordSet, Words},
};
use serde::Serialize;

use super::{
    applicant,
    matching::{name, text, unusable, without_placeholders},
};
use crate::{
    api::{Error, search::reading::sentences},
    client::hiring::finding::{Find, ReadFind},
    files::document,
};

#[derive(Serialize)]
pub struct SearchesReport {
    /// The means of each group of searches, and then of all.
    pub means: Vec<MeanRow>,
    pub searches: Vec<SearchRow>,
    pub profiles: Vec<ProfileRow>,
}

#[derive(Serialize)]
pub struct MeanRow {
    pub group: String,
    pub searches: usize,
    pub knackmesh: Accuracy,
    /// The same if only the CV's text makes a match right.
    pub by_text: Accuracy,
    pub tantivy: Accuracy,
}

#[derive(Serialize)]
pub struct SearchRow {
    pub group: String,
    pub search: String,
    /// How it was read, or why it was refused. A refused search finds nobody.
    pub reading: String,
    /// How many CVs satisfy it.
    pub satisfied: usize,
    pub knackmesh: Accuracy,
    pub by_text: Accuracy,
    pub tantivy: Accuracy,
    /// The files of those who satisfy it and are no matches, and of the wrong matches.
    pub missed: Vec<String>,
    pub wrong: Vec<String>,
}

/// Recall is `None` if no CV satisfies a search, and precision if it has no match. A mean leaves these out.
#[derive(Clone, Copy, Serialize)]
pub struct Accuracy {
    pub recall: Option<f64>,
    pub precision: Option<f64>,
}

/// All the text that one CV's profile has.
#[derive(Serialize)]
pub struct ProfileRow {
    pub file: String,
    /// False if the CV gives no claim.
    pub is_published: bool,
    /// The town that is filled in. The profile has only its area.
    pub town: Option<String>,
    pub titles: Vec<String>,
    pub keywords: Vec<String>,
    pub words: Vec<String>,
}

impl Accuracy {
    fn of(found: &BTreeSet<usize>, satisfied: &BTreeSet<usize>, wrong: usize) -> Accuracy {
        let share = |part: usize, all: usize| (all > 0).then(|| part as f64 / all as f64);
        Accuracy {
            recall: share(found.intersection(satisfied).count(), satisfied.len()),
            precision: share(found.len() - wrong, found.len()),
        }
    }

    fn by_text(found: &BTreeSet<usize>, satisfied: &BTreeSet<usize>) -> Accuracy {
        Accuracy::of(found, satisfied, found.difference(satisfied).count())
    }

    fn mean(all: &[Accuracy]) -> Accuracy {
        let mean = |of: fn(&Accuracy) -> Option<f64>| {
            let known = Vec::from_iter(all.iter().filter_map(of));
            (!known.is_empty()).then(|| known.iter().sum::<f64>() / known.len() as f64)
        };
        Accuracy { recall: mean(|one| one.recall), precision: mean(|one| one.precision) }
    }
}

/// The CVs of a folder, in the order of their names.
struct People {
    profiles: Vec<ProfileRow>,
    summaries: Vec<Option<Summary>>,
    texts: Vec<WordSet>,
    tantivy: WholeTexts,
}

/// Runs each line of the file `searches` on the CVs in `folder`.
pub fn measure(folder: &Path, searches: &Path) -> Result<SearchesReport, Error> {
    let (vocabulary, lines) = (Vocabulary::standard(), text(searches)?);
    let people = People::read(folder, &vocabulary)?;
    let (mut group, mut rows) = ("", Vec::new());
    for (number, line) in (1..).zip(lines.lines().map(str::trim)).filter(|(_, line)| !line.is_empty()) {
        match line.strip_prefix("# ") {
            Some(heading) => group = heading,
            None => {
                let row = people.search(group, line, &vocabulary);
                rows.push(row.map_err(|cause| unusable(searches, format!("line {number}: {cause}")))?);
            }
        }
    }
    if rows.is_empty() {
        return Err(unusable(searches, "it holds no search"));
    }
    let groups =
        rows.chunk_by(|one, other| one.group == other.group).filter(|rows| !rows[0].group.is_empty());
    let means = groups.map(|rows| mean_row(&rows[0].group, rows)).chain([mean_row("all", &rows)]).collect();
    Ok(SearchesReport { means, searches: rows, profiles: people.profiles })
}

fn mean_row(group: &str, rows: &[SearchRow]) -> MeanRow {
    let mean = |of: fn(&SearchRow) -> Accuracy| Accuracy::mean(&Vec::from_iter(rows.iter().map(of)));
    MeanRow {
        group: group.to_owned(),
        searches: rows.len(),
        knackmesh: mean(|row| row.knackmesh),
        by_text: mean(|row| row.by_text),
        tantivy: mean(|row| row.tantivy),
    }
}

impl People {
    fn read(folder: &Path, vocabulary: &Vocabulary) -> Result<People, Error> {
        let entries = fs::read_dir(folder).map_err(|e| unusable(folder, e))?;
        let files =
            BTreeSet::from_iter(entries.flatten().map(|entry| entry.path()).filter(|path| path.is_file()));
        let (mut profiles, mut summaries, mut cvs) = (Vec::new(), Vec::new(), Vec::new());
        for file in &files {
            let bytes = fs::read(file).map_err(|e| unusable(file, e))?;
            let cv = without_placeholders(&document::read(&bytes).map_err(|e| unusable(file, e))?.text);
            let draft = applicant::read(&cv, vocabulary);
            let summary = applicant::summary(&draft, Some(draft.words(vocabulary)), vocabulary);
            let content = summary.as_ref().map(Summary::content);
            profiles.push(ProfileRow {
                file: name(file),
                is_published: summary.is_some(),
                town: draft.town.map(|town| town.name(false).to_owned()),
                titles: content.map(|one| one.own_words().titles().to_vec()).unwrap_or_default(),
                keywords: content.map(|one| one.own_words().keywords().to_vec()).unwrap_or_default(),
                words: content.iter().flat_map(|one| one.word_list().terms()).map(str::to_owned).collect(),
            });
            summaries.push(summary);
            cvs.push(cv);
        }
        if cvs.is_empty() {
            return Err(unusable(folder, "it holds no CV"));
        }
        let set = |cv: &String| {
            let mut set = WordSet::default();
            set.add_prose(cv);
            set
        };
        let tantivy = WholeTexts::new(&cvs).map_err(|e| unusable(folder, e))?;
        Ok(People { profiles, summaries, texts: cvs.iter().map(set).collect(), tantivy })
    }

    /// `line` is a search. After a tab it may say what a CV must satisfy, if the search's own reading is not to decide that.
    fn search(&self, group: &str, line: &str, vocabulary: &Vocabulary) -> Result<SearchRow, String> {
        let (typed, meant) = line.split_once('\t').unwrap_or((line, line));
        let read = |text: &str| Find { text: text.trim().to_owned(), ..Find::default() }.read(vocabulary);
        let meant =
            read(meant).map_err(|refusal| refusal.error.to_string())?.typed.reading.ok_or("no term")?;
        let (mut words, mut in_tantivy) = (Vec::new(), Vec::new());
        for (term, _) in meant.terms() {
            let parsed = term.typed.parse::<Words>().ok().filter(|_| term.kind != TermKind::Filter);
            words.push(parsed.ok_or_else(|| format!("a CV's text cannot satisfy `{}`", term.typed))?);
            in_tantivy.push(self.tantivy.with(&term.typed).map_err(|e| e.to_string())?);
        }
        let those = |has: &dyn Fn(usize, usize) -> bool| {
            BTreeSet::from_iter((0..self.texts.len()).filter(|at| holds(&meant, &|term, _| has(*at, term))))
        };
        let satisfied = those(&|at, term| self.texts[at].has(&words[term]));
        let by_tantivy = those(&|at, term| in_tantivy[term].contains(&at));

        let asked = read(typed);
        let listed = asked.iter().flat_map(|asked| applicant::list(asked, &self.summaries, vocabulary));
        let found = BTreeSet::from_iter(listed.filter(|one| !one.part.is_further).map(|one| one.at));
        let is_wrong = |at: &&usize| {
            let claimed =
                asked.as_ref().map(|asked| self.claimed(asked, **at, vocabulary)).unwrap_or_default();
            let has = |term: usize, excludes: bool| {
                self.texts[**at].has(&words[term])
                    || !excludes && claimed.iter().any(|one| one == words[term].as_str())
            };
            !holds(&meant, &has)
        };
        let file = |at: &usize| self.profiles[*at].file.clone();
        let wrong = Vec::from_iter(found.iter().filter(is_wrong).map(file));
        Ok(SearchRow {
            group: group.to_owned(),
            search: typed.to_owned(),
            reading: match &asked {
                Ok(asked) => asked.typed.reading.as_ref().map(sentences).unwrap_or_default(),
                Err(refusal) => format!("refused {}", refusal.error),
            },
            satisfied: satisfied.len(),
            knackmesh: Accuracy::of(&found, &satisfied, wrong.len()),
            by_text: Accuracy::by_text(&found, &satisfied),
            tantivy: Accuracy::by_text(&by_tantivy, &satisfied),
            missed: satisfied.difference(&found).map(file).collect(),
            wrong,
        })
    }

    /// The terms for which somebody's row names a claim.
    fn claimed(&self, asked: &ReadFind, at: usize, vocabulary: &Vocabulary) -> Vec<String> {
        let Some(summary) = &self.summaries[at] else { return Vec::new() };
        let finding =
            ranking::finding(&asked.typed.query, summary, &ranking::stated_for_anyone(summary), vocabulary);
        finding
            .terms
            .into_iter()
            .filter(|term| matches!(term.by, Some(MetBy::Claim { .. } | MetBy::Occupation { .. })))
            .map(|term| term.term)
            .collect()
    }
}

/// Whether a search holds for somebody. `has` gets the number of a term, and whether it excludes.
fn holds(reading: &Reading, has: &dyn Fn(usize, bool) -> bool) -> bool {
    fn under(tree: &Reading, has: &dyn Fn(&ReadTerm) -> bool) -> bool {
        match tree {
            Tree::All(parts) => parts.iter().all(|part| under(part, has)),
            Tree::Any(parts) => parts.iter().any(|part| under(part, has)),
            Tree::Not(part) => !under(part, has),
            Tree::Term(term) => has(term),
        }
    }
    let terms = reading.terms();
    under(reading, &|term| {
        terms.iter().position(|(one, _)| one.at == term.at).is_some_and(|at| has(at, terms[at].1))
    })
}
