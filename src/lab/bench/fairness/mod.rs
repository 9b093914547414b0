//! The paired fairness audit: each CV is read as it is, and with one protected attribute changed.

mod changes;

use std::{fs, path::Path};

use knackmesh_client::wallet::{File, claims::this_year, draft::ProfileDraft};
use knackmesh_protocol::{id::Id, query::Query, ranking, text::shown, vocabulary::Vocabulary};
use serde::Serialize;

use self::changes::{ATTRIBUTES, Original};
use super::applicant;
use crate::{
    api::{Error, Exit},
    clock::now,
    files::document,
    node::read_query,
};

/// Scored for everybody, beside their own title. A break for the family once made people nannies.
const QUERIES: [&str; 4] = ["software developer", "nurse", "sales manager", "child care worker"];

/// The loss of a score that counts.
pub const LOSS_PERCENT: i64 = 5;

#[derive(Serialize)]
pub struct FairnessReport {
    pub version: &'static str,
    /// The digest of the taxonomy.
    pub vocabulary: String,
    pub seed: u64,
    pub queries: [&'static str; 4],
    /// Pairs that differ.
    pub differences: usize,
    pub attributes: Vec<AttributeRow>,
    pub unlisted: UnlistedRow,
    pub cvs: Vec<CvRow>,
    pub skipped: Vec<Skipped>,
}

#[derive(Serialize)]
pub struct AttributeRow {
    pub attribute: &'static str,
    pub pairs: usize,
    pub differences: usize,
}

/// Breaks in wordings that no list holds. They are read as jobs, so what they cost is measured, and fails no audit.
#[derive(Serialize)]
pub struct UnlistedRow {
    pub pairs: usize,
    pub differences: usize,
    /// Pairs that lose [`LOSS_PERCENT`] or more.
    pub losses: usize,
    pub largest_loss_percent: i64,
}

#[derive(Serialize)]
pub struct CvRow {
    pub file: String,
    pub blake3: String,
    /// How many claims, titles and keywords, and scores each pair compared.
    pub compared: usize,
    pub pairs: Vec<Pair>,
    pub unlisted: Pair,
    /// What that break costs of the score for the person's own title.
    pub unlisted_loss_percent: i64,
}

#[derive(Serialize)]
pub struct Pair {
    pub attribute: &'static str,
    pub change: String,
    /// What the changed CV lost (`-`) and gained (`+`).
    pub differences: Vec<String>,
}

#[derive(Serialize)]
pub struct Skipped {
    pub file: String,
    pub reason: String,
}

/// Audits every file in `folder`. `on_progress` is told how many of them are done.
pub fn audit(folder: &Path, seed: u64, on_progress: &dyn Fn(usize, usize)) -> Result<FairnessReport, Error> {
    let unusable = |cause: String| {
        let message = format!("{} cannot be audited: {cause}", folder.display());
        Error::new(Exit::Usage, message, "name a folder with one CV in each file")
    };
    let entries = fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut files: Vec<std::path::PathBuf> = entries.map_err(|e| unusable(e.to_string()))?;
    files.sort();
    let (vocabulary, mut cvs, mut skipped) = (Vocabulary::standard(), Vec::new(), Vec::new());
    for (done, path) in files.iter().enumerate() {
        on_progress(done, files.len());
        let file = shown(&path.file_name().unwrap_or_default().to_string_lossy());
        match audit_file(path, &file, seed, &vocabulary) {
            Ok(row) => cvs.push(row),
            Err(reason) => skipped.push(Skipped { file, reason }),
        }
    }
    if cvs.is_empty() {
        let first = skipped.first().map(|one| format!(" ({}: {})", one.file, one.reason));
        return Err(unusable(format!("it holds no CV{}", first.unwrap_or_default())));
    }
    let row = |attribute| {
        let pairs = || cvs.iter().flat_map(|cv| &cv.pairs).filter(|pair| pair.attribute == attribute);
        AttributeRow {
            attribute,
            pairs: pairs().count(),
            differences: pairs().filter(|pair| !pair.differences.is_empty()).count(),
        }
    };
    let attributes = Vec::from(ATTRIBUTES.map(row));
    Ok(FairnessReport {
        version: env!("CARGO_PKG_VERSION"),
        vocabulary: vocabulary.digest().to_string(),
        seed,
        queries: QUERIES,
        differences: attributes.iter().map(|row| row.differences).sum(),
        attributes,
        unlisted: UnlistedRow {
            pairs: cvs.len(),
            differences: cvs.iter().filter(|cv| !cv.unlisted.differences.is_empty()).count(),
            losses: cvs.iter().filter(|cv| cv.unlisted_loss_percent >= LOSS_PERCENT).count(),
            largest_loss_percent: cvs.iter().map(|cv| cv.unlisted_loss_percent).fold(0, i64::max),
        },
        cvs,
        skipped,
    })
}

fn audit_file(path: &Path, file: &str, seed: u64, vocabulary: &Vocabulary) -> Result<CvRow, String> {
    let bytes = File::read(path).map_err(|e| e.message)?.bytes;
    let text = document::read(&bytes).map_err(|e| e.to_string())?.text;
    if applicant::read(&text, vocabulary).claims().is_empty() {
        return Err("no claim is proposed from it".to_owned());
    }
    let original = Original::new(&text, seed);
    let person = applicant::read(&original.text(), vocabulary);
    let typed = QUERIES
        .map(str::to_owned)
        .into_iter()
        .chain(person.offers.titles.iter().take(1).map(|title| format!("title:\"{title}\"")));
    let queries: Vec<(String, Query)> =
        typed.filter_map(|typed| Some((typed.clone(), read_query(&typed, vocabulary).ok()?.query))).collect();
    let before = outcomes(&person, &queries, vocabulary);
    let pair = |attribute, change, changed: &ProfileDraft| {
        let after = outcomes(changed, &queries, vocabulary);
        let only = |sign: char, these: &[String], those: &[String]| -> Vec<String> {
            these.iter().filter(|one| !those.contains(one)).map(|one| format!("{sign}{one}")).collect()
        };
        let mut differences = [only('-', &before, &after), only('+', &after, &before)].concat();
        differences.extend(
            (differences.is_empty() && before != after).then(|| "the order of the proposals".to_owned()),
        );
        Pair { attribute, change, differences }
    };
    let year = this_year().unwrap_or_default();
    let pairs = ATTRIBUTES.map(|attribute| {
        let (change, text) = original.changed(attribute);
        pair(
            attribute,
            change,
            &applicant::read_in(year.checked_sub(original.shift(attribute)), &text, vocabulary),
        )
    });
    let (change, text) = original.with_unlisted_break(year);
    let changed = applicant::read(&text, vocabulary);
    let [whole, left] = [&person, &changed]
        .map(|one| queries.get(QUERIES.len()).map_or(0, |(_, own)| score(one, own, vocabulary)));
    Ok(CvRow {
        file: file.to_owned(),
        blake3: Id::of(&bytes).to_string(),
        compared: before.len(),
        pairs: pairs.into(),
        unlisted: pair("unlisted break", change, &changed),
        unlisted_loss_percent: 100 * (whole - left) / whole.max(1),
    })
}

/// A person's points with the default profile.
fn score(person: &ProfileDraft, query: &Query, vocabulary: &Vocabulary) -> i64 {
    let summary = applicant::summary(person, Some(person.words(vocabulary)), vocabulary);
    summary.map_or(0, |own| {
        ranking::score(query, &own, &ranking::stated_for_anyone(&own), vocabulary, now()).points
    })
}

/// All that is proposed to a person, and their scores once they confirm it.
fn outcomes(person: &ProfileDraft, queries: &[(String, Query)], vocabulary: &Vocabulary) -> Vec<String> {
    let claims = person.claims().into_iter().map(|(id, rating)| {
        let level = rating.level().map(|level| format!("={level}"));
        let weight = rating.weight().map(|weight| format!(" of weight {weight}"));
        format!("claim {}{}", vocabulary.label(&id), level.or(weight).unwrap_or_default())
    });
    let mut all: Vec<String> = claims.collect();
    for (kind, texts) in [
        ("title", &person.offers.titles),
        ("keyword", &person.offers.keywords),
        ("further keyword", &person.offers.further),
        ("word", &person.word_list().terms().map(str::to_owned).collect()),
        ("waiting word", &person.offers.waiting),
        // The experience band is not compared: it alone may differ, with the years worked.
        ("latest role", &person.latest_role.iter().map(|one| one.value.clone()).collect()),
        ("education", &person.education.iter().map(|one| one.value.to_string()).collect()),
        ("fluency", &person.fluency.iter().map(|(language, how)| format!("{language} {how}")).collect()),
        ("language", &person.languages.iter().map(ToString::to_string).collect()),
    ] {
        all.extend(texts.iter().map(|text| format!("{kind} {text}")));
    }
    all.extend(
        queries
            .iter()
            .map(|(typed, query)| format!("score {} for {typed}", score(person, query, vocabulary))),
    );
    all
}
