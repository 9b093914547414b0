//! Files and typed names, read as the inputs of jobs, contracts and maps.

use std::{
    fs::File,
    io::Read,
    path::{Path, PathBuf},
};

use knackmesh_node::names;
use knackmesh_protocol::{
    growth::{Holding, Need},
    limits::DOCUMENT_BYTES_MAX,
    skill::{Level, SkillId, Tier},
    vocabulary::{Vocabulary, licence},
};
use serde::de::IgnoredAny;

use crate::{
    api::{
        Code, Error, Exit,
        table::{TableChoices, TableKind, TableReading},
    },
    batch::import::Import,
    files::{
        document::{self, Format},
        encoding,
    },
    node::skill_named,
};

/// The content of a file, and the name by which notes and errors refer to it. The format is detected from the content.
#[derive(Clone, Debug)]
pub struct Input {
    #[doc(hidden)]
    pub name: PathBuf,
    #[doc(hidden)]
    pub bytes: Vec<u8>,
    #[doc(hidden)]
    pub choices: TableChoices,
}

impl Input {
    /// Reads `content` to its end. A byte slice will do.
    ///
    /// # Errors
    /// When it cannot be read, or exceeds [`DOCUMENT_BYTES_MAX`].
    pub fn new(name: impl Into<PathBuf>, content: impl Read) -> Result<Input, Error> {
        let (name, mut bytes) = (name.into(), Vec::new());
        content
            .take(DOCUMENT_BYTES_MAX as u64 + 1)
            .read_to_end(&mut bytes)
            .map_err(|e| unreadable(&name, &e))?;
        if bytes.len() > DOCUMENT_BYTES_MAX {
            let message =
                format!("{} has more than {} MiB", name.display(), DOCUMENT_BYTES_MAX / 1024 / 1024);
            return Err(Error::new(Exit::Usage, message, "cut it into several files"));
        }
        Ok(Input { name, bytes, choices: TableChoices::default() })
    }

    /// The same with corrections to how it is read, if it is a table.
    #[must_use]
    pub fn with_choices(self, choices: TableChoices) -> Input {
        Input { choices, ..self }
    }

    /// The columns of a table that was refused, so that its owner can name them.
    #[doc(hidden)]
    pub fn unread_table(&self, kind: TableKind) -> Option<TableReading> {
        let table = Import::read(&self.bytes, kind, None, &|_| 0, &self.choices).ok()?;
        (table.columns().len() > 1 && table.overflowing().is_empty()).then(|| table.reading())
    }

    /// Reads a file.
    ///
    /// # Errors
    /// As for [`Input::new`].
    pub fn open(file: &Path) -> Result<Input, Error> {
        Input::new(file, File::open(file).map_err(|e| unreadable(file, &e))?)
    }

    /// The text of the document, and a note on the pages that were not read.
    #[doc(hidden)]
    pub fn text(&self) -> Result<(String, Vec<String>), Error> {
        let document = document_of(&self.bytes, &self.name)?;
        let notes = skipped(&document);
        Ok((document.text, notes))
    }

    /// The same of a job advert. XML that no reader knows is refused, since its tags would pass for skills.
    pub(crate) fn advert(&self) -> Result<(String, Vec<String>), Error> {
        let document = document_of(&self.bytes, &self.name)?;
        let kind = match document.format {
            Format::Xml => "XML",
            Format::Json
                if !document.text.contains("\"must\"")
                    && serde_json::from_str::<IgnoredAny>(&document.text).is_ok() =>
            {
                "JSON"
            }
            _ => return Ok((document.text.clone(), skipped(&document))),
        };
        let message =
            format!("{} is not a job file or a job advert: this {kind} is not read", self.name.display());
        Err(Error::new(Exit::Usage, message, "paste the advert's text, or save its page")
            .with_code(Code::ADVERT_MARKUP))
    }

    /// A text file as it was written, with its markup and line breaks; of any other document, its text.
    #[doc(hidden)]
    pub fn source(&self, mut on_note: impl FnMut(&str)) -> Result<String, Error> {
        if let Ok(decoded) = encoding::decode(&self.bytes, None) {
            return Ok(decoded.text);
        }
        let (text, notes) = self.text()?;
        notes.iter().for_each(|note| on_note(&format!("{}: {note}", self.name.display())));
        Ok(text)
    }
}

fn skipped(document: &document::Document) -> Vec<String> {
    Vec::from_iter(document.omission().map(|pages| format!("skipped: {pages}")))
}

fn unreadable(file: &Path, cause: &std::io::Error) -> Error {
    let message = format!("{} could not be read: {cause}", file.display());
    Error::new(Exit::Usage, message, "name a file, or - for standard input")
}

/// The bytes of a file.
pub(crate) fn read(file: &Path) -> Result<Vec<u8>, Error> {
    Ok(Input::open(file)?.bytes)
}

pub(crate) fn document_of(bytes: &[u8], file: &Path) -> Result<document::Document, Error> {
    let refuse = |why: &str, hint| Error::new(Exit::Usage, format!("{}: {why}", file.display()), hint);
    let document = document::read(bytes).map_err(|e| refuse(&e.to_string(), e.advice()))?;
    if document.format == Format::Json && document.text.trim_start().starts_with('[') {
        let syntax = serde_json::from_str::<IgnoredAny>(&document.text).err();
        let why = syntax.map_or("it is a JSON list".to_owned(), |e| format!("invalid JSON: {e}"));
        return Err(refuse(&why, "save one job or job advert in a file of its own"));
    }
    Ok(document)
}

/// The id by which this vocabulary knows a skill, which may have replaced another.
pub(crate) fn known_as(skill: SkillId, vocabulary: &Vocabulary) -> SkillId {
    vocabulary.get(&skill).map_or(skill, |known| known.id.clone())
}

/// A need of the skill that is called so.
pub fn need(
    name: &str,
    others: &[String],
    level: Level,
    tier: Tier,
    vocabulary: &Vocabulary,
) -> Result<Need, Error> {
    let mut any_of = Vec::new();
    for name in std::iter::once(name).chain(others.iter().map(String::as_str)) {
        any_of.extend(names::requirement(name, vocabulary)?.into_iter().map(|id| known_as(id, vocabulary)));
    }
    let level = if any_of.iter().all(licence::is_exact) { Level::MIN } else { level };
    Need::new(any_of.remove(0), any_of, level, tier)
        .map_err(|e| Error::new(Exit::Usage, format!("`{name}`: {e}"), "leave some of the alternatives out"))
}

/// What a job requires by these names. Several are alternatives; in a single one, `;` separates requirements and `or` their
/// alternatives. A name that the taxonomy lacks is required as words.
pub(crate) fn requirements(typed: &[String], vocabulary: &Vocabulary) -> Result<Vec<Need>, Error> {
    let need = |names: Vec<&str>| {
        let mut any_of = Vec::new();
        for name in &names {
            let ids = names::requirement_or_words(name.trim(), vocabulary)?;
            any_of.extend(ids.into_iter().map(|id| known_as(id, vocabulary)));
        }
        Need::new(any_of.remove(0), any_of, Level::MIN, Tier::Claimed)
            .map_err(|e| Error::new(Exit::Usage, e.to_string(), "leave some of the alternatives out"))
    };
    match typed {
        [] => Ok(Vec::new()),
        [only] => {
            let parts = only.split(';').map(str::trim).filter(|part| !part.is_empty());
            let is_name = |part: &str| vocabulary.meaning(part).is_some();
            parts
                .map(|part| need(if is_name(part) { vec![part] } else { part.split(" or ").collect() }))
                .collect()
        }
        _ => Ok(vec![need(typed.iter().map(String::as_str).collect())?]),
    }
}

/// What somebody holds who does this for a living: what the occupation needs, without levels, on their word.
///
/// # Errors
/// [`Error`] where no occupation is called so.
pub fn holdings_of(occupation: &str, vocabulary: &Vocabulary) -> Result<Vec<Holding>, Error> {
    let (occupation, _) = crate::readers::job_file::occupation(occupation, vocabulary)?;
    let holding = |id: &SkillId| Holding::new(id.clone(), None, Tier::Claimed);
    Ok(vocabulary.essential(occupation).map(|skill| &skill.id).chain([&occupation.id]).map(holding).collect())
}

/// A claim that is made here and kept nowhere.
///
/// # Errors
/// [`Error`] where no skill is called so.
pub fn holding(name: &str, level: Level, vocabulary: &Vocabulary) -> Result<Holding, Error> {
    let skill = known_as(skill_named(name, vocabulary)?, vocabulary);
    // An occupation that is named without a level has got this one.
    let stated = Some(level).filter(|level| !skill.is_occupation() || *level != Level::UNSTATED);
    Ok(Holding::new(skill, stated, Tier::Claimed))
}
