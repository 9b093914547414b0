//! Files and typed names, read as the inputs of jobs, contracts and maps.

use std::{fs::File, io::Read, path::Path};

use knackmesh_protocol::{
    growth::{Holding, Need},
    limits::DOCUMENT_BYTES_MAX,
    skill::{Level, SkillId, Tier},
    vocabulary::Vocabulary,
    vocabulary::licence,
};

use crate::{
    api::{Exit, Refusal, Reply, Request},
    client::Client,
    files::{
        document::{self, Format},
        encoding,
    },
    node::skill_named,
    service::names,
};

/// A home that answers its owner, however it is reached: commands and the page each have their way.
pub trait Answering {
    /// Asks it and waits.
    fn answer(&mut self, request: Request) -> impl Future<Output = Result<Reply, Refusal>>;
}

impl Answering for &Client {
    async fn answer(&mut self, request: Request) -> Result<Reply, Refusal> {
        Ok(self.request(request).await?)
    }
}

/// The node answered another kind of question: our own mistake.
pub(crate) fn mismatch() -> Refusal {
    crate::client::mismatch().into()
}

/// The bytes of a file; `-` is standard input.
pub(crate) fn read(file: &Path) -> Result<Vec<u8>, Refusal> {
    let mut bytes = Vec::new();
    let bound = DOCUMENT_BYTES_MAX as u64 + 1;
    let read = if file == Path::new("-") {
        std::io::stdin().lock().take(bound).read_to_end(&mut bytes)
    } else {
        File::open(file).and_then(|file| file.take(bound).read_to_end(&mut bytes))
    };
    read.map_err(|e| {
        let message = format!("{} could not be read: {e}", file.display());
        Refusal::new(Exit::Usage, message, "name a file, or - for standard input")
    })?;
    if bytes.len() > DOCUMENT_BYTES_MAX {
        let message = format!("{} has more than {} MiB", file.display(), DOCUMENT_BYTES_MAX / 1024 / 1024);
        return Err(Refusal::new(Exit::Usage, message, "cut it into several files"));
    }
    Ok(bytes)
}

/// The text of the document in a file.
pub(crate) fn document_text(file: &Path) -> Result<String, Refusal> {
    text_of(&read(file)?, file)
}

/// The text of a document, or the source of a JSON object.
pub(crate) fn text_of(bytes: &[u8], file: &Path) -> Result<String, Refusal> {
    let document = document_of(bytes, file)?;
    warn_of_omission(&document, file);
    Ok(document.text)
}

/// The text of the document in a file, and a note on the pages that were not read.
pub(crate) fn noted_text(file: &Path) -> Result<(String, Vec<String>), Refusal> {
    let document = document_of(&read(file)?, file)?;
    let notes = Vec::from_iter(document.omission().map(|pages| format!("passed over: {pages}")));
    Ok((document.text, notes))
}

pub(crate) fn document_of(bytes: &[u8], file: &Path) -> Result<document::Document, Refusal> {
    let refuse = |why: &str, hint| Refusal::new(Exit::Usage, format!("{}: {why}", file.display()), hint);
    let document = document::read(bytes).map_err(|e| refuse(&e.to_string(), e.advice()))?;
    if document.format == Format::Json && document.text.trim_start().starts_with('[') {
        let syntax = serde_json::from_str::<serde::de::IgnoredAny>(&document.text).err();
        let why = syntax.map_or("it is a JSON list".to_owned(), |e| format!("invalid JSON: {e}"));
        return Err(refuse(&why, "save one role or job advert in a file of its own"));
    }
    Ok(document)
}

/// Names on standard error the pages of `file` that were not read.
pub(crate) fn warn_of_omission(document: &document::Document, file: &Path) {
    if let Some(pages) = document.omission() {
        anstream::eprintln!("{}: passed over: {pages}", file.display());
    }
}

/// A text file as it was written, with its markup and line breaks; of any other document, its text.
pub(crate) fn source_of(bytes: &[u8], file: &Path) -> Result<String, Refusal> {
    encoding::decode(bytes, None).map(|decoded| decoded.text).or_else(|_| text_of(bytes, file))
}

/// The id by which this vocabulary knows a skill, which may have replaced another.
pub(crate) fn known_as(skill: SkillId, vocabulary: &Vocabulary) -> SkillId {
    vocabulary.get(&skill).map_or(skill, |known| known.id.clone())
}

/// A need of the skill that is called so.
pub(crate) fn need(
    name: &str,
    others: &[String],
    level: Level,
    tier: Tier,
    vocabulary: &Vocabulary,
) -> Result<Need, Refusal> {
    let mut any_of = Vec::new();
    for name in std::iter::once(name).chain(others.iter().map(String::as_str)) {
        any_of.extend(names::requirement(name, vocabulary)?.into_iter().map(|id| known_as(id, vocabulary)));
    }
    let level = if any_of.iter().all(licence::is_exact) { Level::MIN } else { level };
    Need::new(any_of.remove(0), any_of, level, tier).map_err(|e| {
        Refusal::new(Exit::Usage, format!("`{name}`: {e}"), "leave some of the alternatives out")
    })
}

/// What somebody holds who does this for a living: what the occupation needs, at the usual level, on their word.
///
/// # Errors
/// [`Refusal`] where no occupation is called so.
pub fn holdings_of(occupation: &str, vocabulary: &Vocabulary) -> Result<Vec<Holding>, Refusal> {
    let (occupation, _) = super::roles::occupation(occupation, vocabulary)?;
    let usual = Level::try_from(3).unwrap_or(Level::MIN);
    let holding = |id: &SkillId| Holding { skill: id.clone(), level: usual, tier: Tier::Claimed };
    Ok(vocabulary.essential(occupation).map(|skill| &skill.id).chain([&occupation.id]).map(holding).collect())
}

/// A claim that is made here and kept nowhere.
///
/// # Errors
/// [`Refusal`] where no skill is called so.
pub fn holding(name: &str, level: Level, vocabulary: &Vocabulary) -> Result<Holding, Refusal> {
    let skill = known_as(skill_named(name, vocabulary)?, vocabulary);
    Ok(Holding { skill, level, tier: Tier::Claimed })
}
