//! Classifications of skills that a home imported, beside the taxonomy that comes with the program.
//!
//! Each version is a file, `taxonomies/NAME/VERSION.tsv` in the home: it is there whole or not at all. Earlier versions stay, so that
//! ids which a later one dropped go on having names.
//!
//! Also what maps other people's names onto the taxonomy: German names, titles on a payroll, and the subjects of courses.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]

pub mod german;
pub mod german_pack;
pub mod job_titles;
pub mod relevance;
mod source;

use std::{
    fs,
    path::{Path, PathBuf},
};

use knackmesh_files as files;
use knackmesh_host::home;
use knackmesh_protocol::{
    skill::SkillId,
    time::Timestamp,
    vocabulary::{
        Vocabulary,
        import::{Entry, SourceFile, Taxonomy},
    },
};

use crate::home::{Home, private_dir, write_new};

/// An imported classification in one of its versions.
#[derive(Clone, Debug)]
pub struct Imported {
    /// What the owner calls it.
    pub name: String,
    /// Which version.
    pub version: String,
    /// The file or folder that it came from.
    pub source: PathBuf,
    /// When.
    pub imported: Timestamp,
    /// What it says.
    pub taxonomy: Taxonomy,
}

/// What a version changed against the one before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Changes {
    /// Skills that are new.
    pub new: usize,
    /// Skills with another label.
    pub renamed: usize,
    /// Skills that it has no more. They go on having names.
    pub gone: usize,
    /// Skills that it says others replaced.
    pub replaced: usize,
}

/// Why a classification could not be read or kept.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{message}")]
pub struct TaxonomyError {
    /// What is wrong, with file and line.
    pub message: String,
    /// What to do.
    pub hint: String,
}

fn refuse(message: impl Into<String>, hint: impl Into<String>) -> TaxonomyError {
    TaxonomyError { message: message.into(), hint: hint.into() }
}

/// The names of skills that a home knows: the taxonomy that comes with the program, and what was imported.
pub fn vocabulary(home: &Home) -> Vocabulary {
    Vocabulary::extended(kept(home).into_iter().map(|(_, text)| text).collect())
}

/// Every imported classification, the newest first.
pub fn all(home: &Home) -> Vec<Imported> {
    kept(home).into_iter().filter_map(|(path, text)| Imported::read(&path, &text)).collect()
}

/// Reads a classification from a file, or from all files of a folder or a zip archive, and keeps it.
///
/// # Errors
/// [`TaxonomyError`] names the file, the line and what to do; then nothing is kept.
pub fn import(
    home: &Home,
    source: &Path,
    name: Option<&str>,
    version: Option<&str>,
    now: Timestamp,
) -> Result<(Imported, Option<Changes>), TaxonomyError> {
    import_with_notes(home, source, name, version, now, &mut Vec::new())
}

/// Like [`import`], and adds to `notes` what was skipped or assumed.
pub fn import_with_notes(
    home: &Home,
    source: &Path,
    name: Option<&str>,
    version: Option<&str>,
    now: Timestamp,
    notes: &mut Vec<String>,
) -> Result<(Imported, Option<Changes>), TaxonomyError> {
    let files = source::read(source, notes)?;
    keep(home, source, &files, (name, version), now, notes)
}

/// Keeps the classification that these files hold.
fn keep(
    home: &Home,
    source: &Path,
    files: &[(String, String)],
    (name, version): (Option<&str>, Option<&str>),
    now: Timestamp,
    notes: &mut Vec<String>,
) -> Result<(Imported, Option<Changes>), TaxonomyError> {
    let sources: Vec<SourceFile<'_>> = files.iter().map(|(name, text)| SourceFile { name, text }).collect();
    let (taxonomy, skipped) =
        Taxonomy::read_with_notes(&sources).map_err(|e| refuse(e.to_string(), e.hint))?;
    notes.extend(skipped);
    let name = part(name.map_or_else(|| usual_name(source, files), str::to_owned).as_str())
        .ok_or_else(|| refuse("the name has neither letters nor digits", "name it: --name company"))?;
    let version = version.map(str::to_owned).or_else(|| version_in(source));
    let version = version.unwrap_or_else(|| now.to_rfc3339_seconds().chars().take(10).collect());
    let version = part(&version)
        .ok_or_else(|| refuse("the version has neither letters nor digits", "name it: --release 1.2"))?;
    let source = std::path::absolute(source).unwrap_or_else(|_| source.to_owned());
    let before = all(home).into_iter().find(|known| known.name == name);
    let imported = Imported { name, version, source, imported: now, taxonomy };
    imported.write(home)?;
    let changes = before.map(|before| Changes::between(&before.taxonomy, &imported.taxonomy));
    Ok((imported, changes))
}

/// Removes a classification in all its versions; says how many there were.
///
/// # Errors
/// When the system refuses.
pub fn remove(home: &Home, name: &str) -> Result<usize, TaxonomyError> {
    let versions: Vec<Imported> = all(home).into_iter().filter(|known| known.name == name).collect();
    if !versions.is_empty() {
        let folder = folder(home).join(name);
        fs::remove_dir_all(&folder)
            .map_err(|e| refuse(format!("{}: {e}", folder.display()), "check that the folder is yours"))?;
    }
    Ok(versions.len())
}

fn folder(home: &Home) -> PathBuf {
    home.host().unwrap_or_else(|| home.main()).dir().join(home::TAXONOMIES)
}

/// The files of a home, the newest first, with what they hold.
fn kept(home: &Home) -> Vec<(PathBuf, String)> {
    let entries = |dir: &Path| -> Vec<PathBuf> {
        let entries = fs::read_dir(dir).into_iter().flatten().flatten();
        entries.map(|entry| entry.path()).collect()
    };
    let files = entries(&folder(home)).iter().flat_map(|dir| entries(dir)).collect::<Vec<_>>();
    let files = files.into_iter().filter(|path| path.extension().is_some_and(|ending| ending == "tsv"));
    let mut found: Vec<(PathBuf, String)> =
        files.filter_map(|path| fs::read_to_string(&path).ok().map(|text| (path, text))).collect();
    found.sort_by_key(|(path, text)| {
        (std::cmp::Reverse(value(text, "imported").map(str::to_owned)), path.clone())
    });
    found
}

/// What a file says of itself under a key: such lines stand before the skills.
fn value<'t>(text: &'t str, key: &str) -> Option<&'t str> {
    let mut cells = text.lines().take(4).filter_map(|line| line.split_once('\t'));
    cells.find(|(found, _)| *found == key).map(|(_, value)| value)
}

impl Imported {
    fn read(path: &Path, text: &str) -> Option<Imported> {
        let name = path.parent()?.file_name()?.to_str()?.to_owned();
        Some(Imported {
            name,
            version: path.file_stem()?.to_str()?.to_owned(),
            source: value(text, "source")?.into(),
            imported: value(text, "imported")?.parse().ok()?,
            taxonomy: Taxonomy::from_text(text),
        })
    }

    fn write(&self, home: &Home) -> Result<(), TaxonomyError> {
        let source = self.source.to_string_lossy().replace(['\t', '\n'], " ");
        let text = format!("imported\t{}\nsource\t{source}\n{}", self.imported, self.taxonomy.to_text());
        let folder = folder(home).join(&self.name);
        private_dir(&folder)
            .and_then(|()| write_new(&folder.join(format!("{}.tsv", self.version)), text.as_bytes()))
            .map_err(|e| refuse(e.to_string(), e.hint()))
    }
}

impl Changes {
    fn between(before: &Taxonomy, after: &Taxonomy) -> Changes {
        let known = |taxonomy: &Taxonomy, id: &SkillId| {
            taxonomy.skills.contains_key(id) || taxonomy.replaced.contains_key(id)
        };
        let is_renamed = |(id, entry): &(&SkillId, &Entry)| {
            before.skills.get(*id).is_some_and(|old| old.label != entry.label)
        };
        Changes {
            new: after.skills.keys().filter(|id| !known(before, id)).count(),
            renamed: after.skills.iter().filter(is_renamed).count(),
            gone: before.skills.keys().filter(|id| !known(after, id)).count(),
            replaced: after.replaced.keys().filter(|id| !before.replaced.contains_key(id)).count(),
        }
    }
}

/// What a classification is called whose owner gave it no name: `esco-de`, or after its file.
fn usual_name(source: &Path, files: &[(String, String)]) -> String {
    let language = files.iter().find_map(|(name, _)| {
        let language = name.strip_prefix("skills_")?.strip_suffix(".csv")?;
        (2..=3).contains(&language.len()).then(|| format!("esco-{language}"))
    });
    language.unwrap_or_else(|| source.file_stem().unwrap_or_default().to_string_lossy().into_owned())
}

/// A version that a path names, such as `v1.2.0`; the last part of it that does.
fn version_in(path: &Path) -> Option<String> {
    let is_version = |word: &&str| {
        let numbers = word.trim_start_matches(['v', 'V']).trim_matches('.');
        let parts: Vec<&str> = numbers.split('.').collect();
        parts.len() > 1
            && parts.iter().all(|part| !part.is_empty() && part.bytes().all(|b| b.is_ascii_digit()))
    };
    let mut parts = path.iter().rev().take(2).map(|part| part.to_string_lossy().into_owned());
    parts.find_map(|part| {
        let mut words = part.split(|c: char| !c.is_ascii_alphanumeric() && c != '.');
        words.find(is_version).map(|word| word.trim_start_matches(['v', 'V']).trim_matches('.').to_owned())
    })
}

/// A name as part of a path: letters, digits, dots and dashes.
fn part(name: &str) -> Option<String> {
    let plain = |c: char| if c.is_ascii_alphanumeric() || c == '.' { c.to_ascii_lowercase() } else { '-' };
    let part: String = name.chars().map(plain).take(64).collect();
    let part = part.split('-').filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-");
    let part = part.trim_matches('.').to_owned();
    (!part.is_empty()).then_some(part)
}

#[cfg(test)]
mod tests;
