//! `knack skill`.

pub(super) mod extract;

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use clap::Subcommand;
use knackmesh_protocol::{
    skill::SkillId,
    text::shown,
    time::Timestamp,
    vocabulary::{Meaning, Vocabulary, licence},
};
use serde::Serialize;

use super::{
    Outcome, Screen,
    screen::{STRONG, WEAK, counted, instant, table},
};
use crate::{
    api::{ConceptReport, ConceptRow, Error, Exit},
    clock::now,
    home::Home,
    taxonomies::{self, Changes, Imported},
};

/// What has to stand where the taxonomy is used.
const CREDITS: [&str; 2] = [
    "This service uses the ESCO classification of the European Commission.",
    "This product includes information from the O*NET 29 Database by the U.S. Department of Labor, Employment and Training \
     Administration (USDOL/ETA), used under the CC BY 4.0 license and modified. O*NET is a trademark of USDOL/ETA.",
];

/// Look up skills and occupations, and import taxonomies
///
/// The program comes with every skill and occupation of ESCO 1.1.1 in English and with the technologies of O*NET 29.
/// Further taxonomies, also in other languages, are kept in the home.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack skill search welding
  knack skill show nurse
  knack skill import 'ESCO dataset - v1.2.0 - classification - de - csv'")]
pub struct Args {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// List the installed taxonomies and their sources
    List,
    /// Search for skills and occupations by topic
    #[command(after_help = "Example:\n  knack skill search 'elderly people'")]
    Search {
        /// Search words, in any inflection
        #[arg(value_name = "WORDS", required = true)]
        words: Vec<String>,
        /// Maximum number of results
        #[arg(long, value_name = "N", default_value_t = 20)]
        top: usize,
    },
    /// Show a skill or an occupation with its names and relations
    #[command(after_help = "Examples:\n  knack skill show nurse\n  knack skill show 'graphic design'")]
    Show {
        /// Its name or URI
        #[arg(value_name = "NAME", required = true)]
        name: Vec<String>,
    },
    /// Import a taxonomy from a file, or from the folder or zip archive of a pack
    ///
    /// Supported formats are the official CSV pack of ESCO in any language and version, O*NET's text files, SKOS in
    /// Turtle, the CSV of the Open Skills Management Tool, CASE packages in JSON, Lightcast's open list in JSON, and
    /// a table of your own with the column `skill` and optionally `uri`, `names` and `broader`. A skill whose name
    /// is known is treated as the same skill.
    #[command(after_help = "\
Examples:
  knack skill import 'ESCO dataset - v1.2.0 - classification - de - csv'
  knack skill import press-shop.csv --name press-shop --release 2")]
    Import {
        /// The file or folder
        #[arg(value_name = "PATH")]
        path: PathBuf,
        /// Its name [default: derived from its files]
        #[arg(long, value_name = "NAME")]
        name: Option<String>,
        /// Its version [default: from the folder's name, or today's date]
        #[arg(long, value_name = "VERSION")]
        release: Option<String>,
    },
    /// Reimport a taxonomy, or replace it with a newer version
    ///
    /// Earlier versions are kept, so that removed skills still have names.
    #[command(
        after_help = "Examples:\n  knack skill update press-shop\n  knack skill update esco-de 'ESCO dataset - v1.2.1 - \
                            classification - de - csv'"
    )]
    Update {
        /// Its name, as `knack skill list` shows it
        #[arg(value_name = "NAME")]
        name: String,
        /// The newer file or folder [default: the original source]
        #[arg(value_name = "PATH")]
        path: Option<PathBuf>,
        /// Its version
        #[arg(long, value_name = "VERSION")]
        release: Option<String>,
    },
    /// Remove an imported taxonomy, in all its versions
    #[command(after_help = "Example:\n  knack skill remove press-shop")]
    Remove {
        /// Its name, as `knack skill list` shows it
        #[arg(value_name = "NAME")]
        name: String,
    },
}

#[derive(Serialize)]
struct ListReport {
    taxonomies: Vec<TaxonomyRow>,
    credits: [&'static str; 2],
}

#[derive(Serialize)]
struct TaxonomyRow {
    name: String,
    version: String,
    format: String,
    skills: usize,
    occupations: usize,
    /// Null for the taxonomy that comes with the program.
    imported: Option<Timestamp>,
    source: Option<PathBuf>,
}

#[derive(Serialize)]
struct ImportReport {
    #[serde(flatten)]
    taxonomy: TaxonomyRow,
    /// Against the version before it; null for the first.
    changes: Option<ChangesRow>,
    /// What was skipped or assumed.
    notes: Vec<String>,
}

#[derive(Serialize)]
struct ChangesRow {
    new: usize,
    renamed: usize,
    gone: usize,
    replaced: usize,
}

impl TaxonomyRow {
    fn new(imported: &Imported) -> TaxonomyRow {
        TaxonomyRow {
            name: imported.name.clone(),
            version: imported.version.clone(),
            format: imported.taxonomy.format.clone(),
            skills: imported.taxonomy.skills.len(),
            occupations: imported.taxonomy.occupations.len(),
            imported: Some(imported.imported),
            source: Some(imported.source.clone()),
        }
    }
}

impl Args {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        match self.action.unwrap_or(Action::List) {
            Action::List => list(home, screen),
            Action::Search { words, top } => {
                search(&words.join(" "), top, &taxonomies::vocabulary(home), screen)
            }
            Action::Show { name } => show(&name.join(" "), &taxonomies::vocabulary(home), screen),
            Action::Import { path, name, release } => {
                import(home, &path, name.as_deref(), release.as_deref(), screen)
            }
            Action::Update { name, path, release } => update(home, &name, path, release.as_deref(), screen),
            Action::Remove { name } => match taxonomies::remove(home, &name)? {
                0 => Err(not_imported(home, &name)),
                count => {
                    screen.say(&format!("removed {name}, {}", counted(count, "version")));
                    Ok(ExitCode::SUCCESS)
                }
            },
        }
    }
}

fn list(home: &Home, screen: &Screen) -> Outcome {
    let standard = Vocabulary::standard();
    let row = TaxonomyRow {
        name: "standard".to_owned(),
        version: "ESCO 1.1.1, O*NET 29".to_owned(),
        format: "comes with the program".to_owned(),
        skills: standard.skills().len(),
        occupations: standard.occupations().len(),
        imported: None,
        source: None,
    };
    let imported = taxonomies::all(home);
    let taxonomies = std::iter::once(row).chain(imported.iter().map(TaxonomyRow::new)).collect();
    let report = ListReport { taxonomies, credits: CREDITS };
    screen.show(&report, || {
        let mut rows = table(["taxonomy", "version", "skills", "occupations", "imported"]);
        for row in &report.taxonomies {
            rows.add_row([
                row.name.clone(),
                row.version.clone(),
                row.skills.to_string(),
                row.occupations.to_string(),
                row.imported.map_or_else(|| row.format.clone(), instant),
            ]);
        }
        data!("{rows}");
        for credit in report.credits {
            data!("{credit}");
        }
    });
    Ok(ExitCode::SUCCESS)
}

fn import(home: &Home, path: &Path, name: Option<&str>, version: Option<&str>, screen: &Screen) -> Outcome {
    let mut notes = Vec::new();
    let (imported, changes) = taxonomies::import_with_notes(home, path, name, version, now(), &mut notes)?;
    notes.iter().for_each(|note| screen.say(note));
    let changes =
        changes.map(|Changes { new, renamed, gone, replaced }| ChangesRow { new, renamed, gone, replaced });
    let report = ImportReport { taxonomy: TaxonomyRow::new(&imported), changes, notes };
    screen.show(&report, || {
        let row = &report.taxonomy;
        let counts = format!("{} and {}", counted(row.skills, "skill"), counted(row.occupations, "occupation"));
        data!("{STRONG}{}{STRONG:#} {}: {counts}", row.name, row.version);
        if let Some(ChangesRow { new, renamed, gone, replaced }) = &report.changes {
            data!("since the version before: {new} new, {renamed} renamed, {gone} gone, {replaced} replaced by others");
        }
    });
    if home.socket().exists() {
        screen.say("restart a running node to search by these names");
    }
    Ok(ExitCode::SUCCESS)
}

fn update(home: &Home, name: &str, path: Option<PathBuf>, version: Option<&str>, screen: &Screen) -> Outcome {
    let known = taxonomies::all(home).into_iter().find(|known| known.name == name);
    let known = known.ok_or_else(|| not_imported(home, name))?;
    import(home, &path.unwrap_or(known.source), Some(name), version, screen)
}

fn not_imported(home: &Home, name: &str) -> Error {
    let mut names: Vec<String> = taxonomies::all(home).into_iter().map(|known| known.name).collect();
    names.dedup();
    let hint = match names.as_slice() {
        [] => "none was: `knack skill import PATH` does it".to_owned(),
        names => format!("there is {}", names.join(", ")),
    };
    Error::new(Exit::Usage, format!("no taxonomy called `{}` was imported", shown(name)), hint)
}

fn search(words: &str, top: usize, vocabulary: &Vocabulary, screen: &Screen) -> Outcome {
    let mut found: Vec<ConceptRow> = match vocabulary.meaning(words) {
        Some(Meaning::Skill(skill)) => vec![ConceptRow::skill(skill)],
        Some(Meaning::OneOf(skills)) => skills.into_iter().map(ConceptRow::skill).collect(),
        Some(Meaning::Occupation(occupation)) => vec![ConceptRow::occupation(occupation)],
        Some(Meaning::Occupations(list)) => list.into_iter().map(ConceptRow::occupation).collect(),
        None => Vec::new(),
    };
    let licences = vocabulary.beginning_with(words).into_iter().filter(|entry| licence::is_exact(&entry.id));
    for row in vocabulary.about(words).into_iter().chain(licences).map(ConceptRow::skill) {
        if !found.iter().any(|known| known.uri == row.uri) {
            found.push(row);
        }
    }
    found.truncate(top);
    if found.is_empty() {
        return Err(unknown(words, vocabulary));
    }
    screen.show(&found, || {
        let mut rows = table(["name", "kind"]);
        for row in &found {
            rows.add_row([row.label.as_str(), row.kind]);
        }
        data!("{rows}");
    });
    Ok(ExitCode::SUCCESS)
}

fn show(name: &str, vocabulary: &Vocabulary, screen: &Screen) -> Outcome {
    let by_id = name.parse::<SkillId>().ok();
    let skill = by_id.as_ref().and_then(|id| vocabulary.get(id)).map(Meaning::Skill);
    let occupation = by_id.as_ref().and_then(|id| vocabulary.occupation(id)).map(Meaning::Occupation);
    let several = |labels: Vec<&str>| {
        let message = format!("`{name}` means {}", labels.join(", or "));
        Err(Error::new(Exit::Usage, message, "name one of these"))
    };
    let report = match skill.or(occupation).or_else(|| vocabulary.meaning(name)) {
        Some(Meaning::Skill(skill)) => ConceptReport::skill(skill, vocabulary),
        Some(Meaning::Occupation(occupation)) => ConceptReport::occupation(occupation, vocabulary),
        Some(Meaning::OneOf(skills)) => return several(skills.iter().map(|s| s.label.as_str()).collect()),
        Some(Meaning::Occupations(list)) => return several(list.iter().map(|o| o.label.as_str()).collect()),
        None => return Err(unknown(name, vocabulary)),
    };
    screen.show(&report, || {
        data!("{STRONG}{}{STRONG:#} ({}, {})", report.concept.label, report.concept.kind, report.framework);
        data!("{WEAK}{}{WEAK:#}", report.concept.uri);
        print("also called", report.names.iter().map(String::as_str));
        if let Some(licence) = licence::get(&report.concept.uri) {
            print("country", licence.country.into_iter());
            print("qualifies as", licence.occupations.iter().map(|id| vocabulary.label(id)));
            print("implies", licence.skills.iter().map(|id| vocabulary.label(id)));
        }
        let lists = [
            ("broader", &report.broader),
            ("narrower", &report.narrower),
            ("near", &report.near),
            ("essential skills", &report.essential),
            ("optional skills", &report.optional),
            ("technologies", &report.technologies),
        ];
        for (title, list) in lists {
            print(title, list.iter().map(|row| row.label.as_str()));
        }
    });
    Ok(ExitCode::SUCCESS)
}

fn print<'a>(title: &str, names: impl Iterator<Item = &'a str>) {
    let names: Vec<&str> = names.collect();
    if !names.is_empty() {
        data!("{STRONG}{title}:{STRONG:#} {}", names.join(", "));
    }
}

fn unknown(name: &str, vocabulary: &Vocabulary) -> Error {
    let message = format!("nothing is called `{}`", shown(name));
    let similar = vocabulary.similar(name);
    let hint = match similar.is_empty() {
        true => "use other words, or fewer of them".to_owned(),
        false => format!("did you mean {}?", similar.join(", ")),
    };
    Error::new(Exit::Usage, message, hint)
}
