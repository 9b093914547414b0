//! Other people's classifications: read from the files that they publish, and kept in one form.
//!
//! A format is a file here and a line in `FORMATS`. All files are read before anything is kept, and the first fault ends it:
//! nothing is half imported. What a file says of a skill that is known adds names to it, so a pack in another language gives
//! the same skills further names.
//!
//! Specification: `spec/skills.md`, "Imported taxonomies".

mod case;
mod csv;
mod esco;
mod lightcast;
mod list;
mod onet;
mod osmt;
mod skos;

use std::collections::BTreeMap;

use super::Names;
use crate::{
    limits::{
        TAXONOMY_ITEMS_MAX, VOCABULARY_ALTERNATIVES_MAX, VOCABULARY_BROADER_MAX, VOCABULARY_LABEL_BYTES_MAX,
        VOCABULARY_SKILLS_MAX,
    },
    skill::SkillId,
};

/// A file of a classification.
#[derive(Clone, Copy, Debug)]
pub struct SourceFile<'a> {
    /// Its name, by which errors name it.
    pub name: &'a str,
    /// What it holds.
    pub text: &'a str,
}

/// Why files are no classification.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{file}{}: {reason}", if *.line == 0 { String::new() } else { format!(", line {line}") })]
pub struct ImportError {
    /// The file.
    pub file: String,
    /// The line, from 1; 0 for the file as a whole.
    pub line: usize,
    /// What is wrong there.
    pub reason: String,
    /// What to do.
    pub hint: String,
}

/// A classification as it is kept.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Taxonomy {
    /// Which format it came in.
    pub format: String,
    /// Skills, by id.
    pub skills: BTreeMap<SkillId, Entry>,
    /// Occupations, by id.
    pub occupations: BTreeMap<SkillId, OccupationEntry>,
    /// Ids that others replaced.
    pub replaced: BTreeMap<SkillId, SkillId>,
}

/// What a classification says of a skill.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// Its label.
    pub label: String,
    /// Further names.
    pub names: Vec<String>,
    /// Broader skills.
    pub broader: Vec<SkillId>,
}

/// What a classification says of an occupation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OccupationEntry {
    /// Its label.
    pub label: String,
    /// Further names.
    pub names: Vec<String>,
    /// Skills that it needs.
    pub essential: Vec<SkillId>,
    /// Skills that are of use.
    pub optional: Vec<SkillId>,
}

/// A format: whether a file looks like it, and how it is read.
struct Format {
    name: &'static str,
    is_one: fn(&SourceFile<'_>) -> bool,
    read: fn(&SourceFile<'_>, &mut Import) -> Result<(), ImportError>,
}

static FORMATS: [&Format; 7] = [
    &esco::FORMAT,
    &onet::FORMAT,
    &osmt::FORMAT,
    &case::FORMAT,
    &lightcast::FORMAT,
    &skos::FORMAT,
    &list::FORMAT,
];

/// What each format is called, for help texts.
pub fn formats() -> impl Iterator<Item = &'static str> {
    FORMATS.iter().map(|format| format.name)
}

impl Taxonomy {
    /// Reads the files of one classification. Files of no known format are refused when there is only one, and left out of a
    /// pack.
    ///
    /// # Errors
    /// [`ImportError`] names the first file and line that cannot be read, and what to do.
    pub fn read(files: &[SourceFile<'_>]) -> Result<Taxonomy, ImportError> {
        Self::read_with_notes(files).map(|(taxonomy, _)| taxonomy)
    }

    /// Like [`Taxonomy::read`], and names the files, labels and links that were left out.
    ///
    /// # Errors
    /// As [`Taxonomy::read`].
    pub fn read_with_notes(files: &[SourceFile<'_>]) -> Result<(Taxonomy, Vec<String>), ImportError> {
        let (mut import, mut notes) = (Import::default(), Vec::new());
        for file in files {
            let Some(format) = FORMATS.iter().find(|format| (format.is_one)(file)) else {
                notes.push(format!("{}: skipped, as it is in no known format", file.name));
                continue;
            };
            let taxonomy = &mut import.taxonomy;
            if !taxonomy.format.is_empty() && taxonomy.format != format.name {
                let reason =
                    format!("this is {}, and what was read before it {}", format.name, taxonomy.format);
                return Err(refuse(file, 0, reason, "import one classification at a time"));
            }
            format.name.clone_into(&mut taxonomy.format);
            let read = (format.read)(file, &mut import);
            import.check(file).and(read)?;
            for (what, (count, first)) in std::mem::take(&mut import.skipped) {
                notes.push(format!("{}: {what} were left out: {count}, first at `{first}`", file.name));
            }
        }
        let taxonomy = import.taxonomy;
        if taxonomy.skills.is_empty() && taxonomy.occupations.is_empty() {
            let names = files.iter().map(|file| file.name).collect::<Vec<_>>().join(", ");
            let known = formats().collect::<Vec<_>>().join("; ");
            let file = SourceFile { name: if names.is_empty() { "the folder" } else { &names }, text: "" };
            return Err(refuse(
                &file,
                0,
                "no skills in it".to_owned(),
                &format!("these formats are read: {known}"),
            ));
        }
        Ok((taxonomy, notes))
    }

    /// The form in which it is kept: a line for each thing, cells separated by tabs.
    pub fn to_text(&self) -> String {
        let ids = |ids: &[SkillId]| ids.iter().map(SkillId::as_str).collect::<Vec<_>>().join("|");
        let mut out = format!("format\t{}\n", self.format);
        for (id, skill) in &self.skills {
            let cells = ["skill", id.as_str(), &skill.label, &skill.names.join("|"), &ids(&skill.broader)];
            out += &(cells.join("\t") + "\n");
        }
        for (id, o) in &self.occupations {
            let lists = (ids(&o.essential), ids(&o.optional));
            let cells = ["occupation", id.as_str(), &o.label, &o.names.join("|"), &lists.0, &lists.1];
            out += &(cells.join("\t") + "\n");
        }
        for (old, new) in &self.replaced {
            out += &format!("replaced\t{old}\t{new}\n");
        }
        out
    }

    /// Reads that form; lines that are not of it are left out.
    pub fn from_text(text: &str) -> Taxonomy {
        let mut taxonomy = Taxonomy::default();
        let ids = |cell: &str| cell.split('|').filter_map(|id| id.parse().ok()).collect::<Vec<SkillId>>();
        let names = |cell: &str| Names::of(cell).iter().map(str::to_owned).collect();
        for line in text.lines() {
            match *line.split('\t').collect::<Vec<_>>().as_slice() {
                ["format", name] => name.clone_into(&mut taxonomy.format),
                ["skill", id, label, further, broader] => {
                    if let Ok(id) = id.parse() {
                        let entry =
                            Entry { label: label.to_owned(), names: names(further), broader: ids(broader) };
                        taxonomy.skills.insert(id, entry);
                    }
                }
                ["occupation", id, label, further, essential, optional] => {
                    if let Ok(id) = id.parse() {
                        let (essential, optional) = (ids(essential), ids(optional));
                        let entry = OccupationEntry {
                            label: label.to_owned(),
                            names: names(further),
                            essential,
                            optional,
                        };
                        taxonomy.occupations.insert(id, entry);
                    }
                }
                ["replaced", old, new] => {
                    if let (Ok(old), Ok(new)) = (old.parse(), new.parse()) {
                        taxonomy.replaced.insert(old, new);
                    }
                }
                _ => {}
            }
        }
        taxonomy
    }
}

/// A taxonomy while it is read.
#[derive(Default)]
struct Import {
    taxonomy: Taxonomy,
    /// Names and links so far.
    items: usize,
    /// For each kind of thing that was left out, the count and the first place.
    skipped: BTreeMap<&'static str, (usize, String)>,
}

impl Import {
    fn skip(&mut self, what: &'static str, place: &str) {
        self.skipped.entry(what).or_insert_with(|| (0, crate::text::shown(place))).0 += 1;
    }

    /// Past a limit nothing more is added, and [`Import::check`] refuses the file.
    fn is_full(&self) -> bool {
        self.taxonomy.skills.len().max(self.taxonomy.occupations.len()) > VOCABULARY_SKILLS_MAX
            || self.items > TAXONOMY_ITEMS_MAX
    }

    fn check(&self, file: &SourceFile<'_>) -> Result<(), ImportError> {
        if self.is_full() { Err(too_large(file)) } else { Ok(()) }
    }

    /// Adds the new ones of `names` to `kept`, within the limits.
    fn add_names(&mut self, id: &SkillId, kept: &mut Vec<String>, names: impl IntoIterator<Item = String>) {
        for name in names {
            if name.len() > VOCABULARY_LABEL_BYTES_MAX || kept.len() >= VOCABULARY_ALTERNATIVES_MAX {
                self.skip("names past the limits of length and number", id.as_str());
            } else if !kept.contains(&name) {
                self.items += 1;
                kept.push(name);
            }
        }
    }

    /// Adds a skill, or names and broader skills to one that an earlier file had.
    fn add(
        &mut self,
        id: SkillId,
        label: &str,
        names: impl IntoIterator<Item = String>,
        broader: Vec<SkillId>,
    ) {
        if self.is_full() {
            return;
        }
        let mut entry = self.taxonomy.skills.remove(&id).unwrap_or_default();
        if entry.label.is_empty() {
            entry.label = label.to_owned();
        }
        self.add_names(&id, &mut entry.names, names);
        for parent in broader {
            if entry.broader.len() < VOCABULARY_BROADER_MAX {
                self.items += 1;
                entry.broader.push(parent);
            } else {
                self.skip("broader skills past the limit", id.as_str());
            }
        }
        self.taxonomy.skills.insert(id, entry);
    }
}

fn too_large(file: &SourceFile<'_>) -> ImportError {
    let reason = format!("more than {VOCABULARY_SKILLS_MAX} skills, or {TAXONOMY_ITEMS_MAX} names and links");
    refuse(file, 0, reason, "leave out what nobody of yours needs")
}

/// A name as it is kept: one line without what separates names. `None` when nothing is left.
fn name(text: &str) -> Option<String> {
    let words = text.split_whitespace().flat_map(|word| std::iter::once(' ').chain(word.chars())).skip(1);
    let clean: String = words.filter(|c| !c.is_control()).map(|c| if c == '|' { '/' } else { c }).collect();
    (!clean.is_empty()).then_some(clean)
}

fn refuse(file: &SourceFile<'_>, line: usize, reason: String, hint: &str) -> ImportError {
    ImportError { file: file.name.to_owned(), line, reason, hint: hint.to_owned() }
}

/// The id in a cell, or the refusal that names the line.
fn id(file: &SourceFile<'_>, line: usize, text: &str) -> Result<SkillId, ImportError> {
    text.trim().parse().map_err(|e: crate::skill::NotASkillId| {
        refuse(file, line, e.to_string(), "each skill needs a URI: get the file again, or add it")
    })
}

/// The label in a cell, or the refusal that names the line.
fn label(file: &SourceFile<'_>, line: usize, text: &str) -> Result<String, ImportError> {
    name(text).filter(|name| name.len() <= VOCABULARY_LABEL_BYTES_MAX).ok_or_else(|| {
        let reason = format!("the label is empty or over {VOCABULARY_LABEL_BYTES_MAX} bytes");
        refuse(file, line, reason, "give the skill a short name")
    })
}

/// A file of JSON, or the refusal that names the line.
fn json<T: serde::de::DeserializeOwned>(file: &SourceFile<'_>) -> Result<T, ImportError> {
    if file.text.matches(['{', '[']).count() > TAXONOMY_ITEMS_MAX {
        return Err(too_large(file));
    }
    serde_json::from_str(file.text.trim_start_matches('\u{feff}')).map_err(|e| {
        refuse(file, e.line(), e.to_string(), "the file may be cut off, or of another version: get it again")
    })
}

/// The last part of the URI that a label gives a skill without one.
fn slug(label: &str) -> String {
    let spelled = label.to_lowercase().replace('+', "p").replace('#', "sharp");
    let mut out = String::new();
    for c in spelled.chars() {
        if c.is_ascii_alphanumeric() {
            out.push(c);
        } else if !out.ends_with('-') {
            out.push('-');
        }
    }
    out.trim_matches('-').chars().take(96).collect()
}

#[cfg(test)]
mod tests;
