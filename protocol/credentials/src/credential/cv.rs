//! Skills that a curriculum vitae claims: JSON Resume, Reactive Resume, Europass, LinkedIn's export, and any text.
//!
//! Of a curriculum nothing is kept but names of skills, with a level where one is stated; everything about the
//! person, where they worked and what they wrote about themselves is dropped, and by its section named as
//! dropped. Job titles and prose go through [`crate::extraction`]. What comes out is the holder's
//! word, never proof of anything.
//!
//! Sources: JSON Resume schema 1.0 (jsonresume.org); Europass JSON schema 3.0 to 3.4 (Cedefop); files that Reactive Resume, Europass
//! and LinkedIn export.
//! Specification: `spec/import.md`, "Curricula vitae".

mod builder;
mod europass;
mod linkedin;
mod prose;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};

#[doc(hidden)]
pub use self::builder::remove_hidden;
use self::prose::Prose;
use crate::{
    career::Education,
    extraction::{
        self, Genre,
        level::{Scale, Stated},
    },
    json::{self, JsonError, items},
    keywords::{Offers, is_same},
    limits::{
        CV_NODES_MAX, CV_SECTIONS_MAX, CV_SKILL_NAME_CHARS_MAX, CV_SKILLS_MAX, CV_TEXT_BYTES_MAX,
        IMPORT_BYTES_MAX, KEYWORD_OFFERS_MAX,
    },
    skill::{Level, SkillId},
    text::shown,
    titles::{Employers, Employment},
    vocabulary::Vocabulary,
};

/// What was taken from a curriculum, and what was not.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Curriculum {
    /// What kind of document it was.
    pub format: CvFormat,
    /// The skills that it claims, each name once, at most [`CV_SKILLS_MAX`].
    pub skills: Vec<ClaimedSkill>,
    /// Whether it may claim more: there were more, or more text than is searched.
    pub is_cut: bool,
    /// Names of sections of which something or everything was not taken, fit to be shown, at most
    /// [`CV_SECTIONS_MAX`].
    pub dropped: Vec<String>,
}

/// A CV's claims with what its owner needs to confirm them. It quotes the document, so it is shown and never stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Review {
    /// The claims: occupations, listed skills, then skills from prose, heaviest first.
    pub curriculum: Curriculum,
    /// The sentence behind each claim that comes from prose.
    pub sentences: BTreeMap<SkillId, String>,
    /// Lines of a text's skills section in which nothing was recognised, and entries of a structured CV that have no name.
    pub unread: Vec<String>,
    /// The language of the prose, as in [`extraction::Extraction::language`].
    // By its full path, or serde would borrow it from the input.
    #[serde(deserialize_with = "language_tag")]
    pub language: &'static std::primitive::str,
    /// The job titles and keywords that it offers.
    pub offers: Offers,
    /// Its personal details, as in [`extraction::Extraction::ignored`].
    pub ignored: Vec<String>,
    /// The claims that it mentions without saying that they are its owner's.
    pub guesses: BTreeSet<SkillId>,
    /// As in [`extraction::Extraction::other_work`].
    pub other_work: Option<SkillId>,
    /// Its work history.
    pub employment: Employment,
    /// Its highest completed education, with its line.
    pub education: Option<(Education, String)>,
}

fn language_tag<'de, D: Deserializer<'de>>(d: D) -> Result<&'static str, D::Error> {
    let tag = String::deserialize(d)?;
    let known = knackmesh_occupations::LANGUAGES.into_iter().find(|known| *known == tag);
    known.ok_or_else(|| serde::de::Error::custom("no language that is read"))
}

/// A kind of curriculum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CvFormat {
    /// JSON Resume.
    JsonResume,
    /// Europass, the JSON of the years 2013 to 2020.
    Europass,
    /// Reactive Resume, of which JSON Resume is another export.
    ReactiveResume,
    /// Europass as XML: that of the years 2013 to 2020, and that since.
    EuropassXml,
    /// What LinkedIn exports of a person: `Skills.csv`, and after form feeds what its other files say.
    LinkedIn,
    /// Text, from whatever program.
    Text,
}

/// A skill that a curriculum claims.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimedSkill {
    /// Its name as written, fit to be shown.
    pub name: String,
    /// The one skill that the vocabulary knows by this name.
    pub skill: Option<SkillId>,
    /// Where it stands, such as `skills[0].keywords[2]`.
    pub place: String,
    /// How well it is said to be mastered, if that is stated in words that are understood.
    pub level: Option<Level>,
    /// What is said of that otherwise, fit to be shown.
    pub unclear_level: Option<String>,
}

/// Why a text is no curriculum.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CvError {
    /// Not JSON, or JSON that readers could read differently.
    #[error("not a curriculum vitae: {0}")]
    Json(#[from] JsonError),
    /// Something else.
    #[error("no curriculum vitae of a kind that is read (JSON Resume, Reactive Resume, Europass)")]
    OtherFormat,
}

impl CvError {
    /// The stable name of this refusal.
    pub const fn code(&self) -> &'static str {
        match self {
            CvError::Json(e) => e.code(),
            CvError::OtherFormat => "not-a-cv",
        }
    }
}

impl CvFormat {
    /// What kind of curriculum a document is meant to be; `None` when it is none.
    pub fn of(document: &Value) -> Option<Self> {
        if europass_learner(document).is_some() {
            return Some(CvFormat::Europass);
        }
        if reactive_skills(document).is_some() {
            return Some(CvFormat::ReactiveResume);
        }
        let names_schema = document.get("$schema").and_then(Value::as_str);
        let is_named = names_schema.is_some_and(|schema| schema.contains("resume-schema"));
        let has_basics = document.get("basics").is_some_and(Value::is_object);
        let has_skills = document.get("skills").is_some_and(Value::is_array);
        (is_named
            || (has_basics && document.get("@context").is_none())
            || (has_skills && has_only_sections(document)))
        .then_some(CvFormat::JsonResume)
    }

    /// The same of a document in XML.
    pub fn of_xml(text: &str) -> Option<Self> {
        let document = xml(text)?;
        let root = document.root_element().tag_name();
        let is_europass = root.namespace().is_some_and(|namespace| namespace.contains("europass"));
        is_europass.then_some(CvFormat::EuropassXml)
    }
}

/// Reads a curriculum in JSON, of at most [`IMPORT_BYTES_MAX`] bytes.
///
/// # Errors
/// [`CvError`] when the text is not JSON, or JSON of another kind.
pub fn read(text: &str, vocabulary: &Vocabulary) -> Result<Curriculum, CvError> {
    let document = json::parse(text, IMPORT_BYTES_MAX)?;
    read_as(CvFormat::of(&document).ok_or(CvError::OtherFormat)?, text, vocabulary)
}

/// Reads a curriculum that is known to be of a format, of at most [`IMPORT_BYTES_MAX`] bytes.
///
/// # Errors
/// [`CvError`] when it is not.
pub fn read_as(format: CvFormat, text: &str, vocabulary: &Vocabulary) -> Result<Curriculum, CvError> {
    let Review { mut curriculum, guesses, .. } = review(format, text, vocabulary)?;
    curriculum.skills.retain(|claim| claim.skill.as_ref().is_none_or(|id| !guesses.contains(id)));
    Ok(curriculum)
}

/// As [`read_as`], with the sentence behind each claim.
///
/// # Errors
/// [`CvError`] when the text is too long, or not of that format.
pub fn review(format: CvFormat, text: &str, vocabulary: &Vocabulary) -> Result<Review, CvError> {
    review_in(None, format, text, vocabulary)
}

/// As [`review`]. The present `year` tells how long a job that goes on has lasted, and which certificates have expired.
///
/// # Errors
/// As for [`review`].
pub fn review_in(
    year: Option<u16>,
    format: CvFormat,
    text: &str,
    vocabulary: &Vocabulary,
) -> Result<Review, CvError> {
    if text.len() > IMPORT_BYTES_MAX {
        return Err(JsonError::TooLong { actual: text.len(), max: IMPORT_BYTES_MAX }.into());
    }
    let (mut reading, mut page) = (Reading { year, ..Reading::new(format, vocabulary) }, None);
    match format {
        CvFormat::JsonResume | CvFormat::Europass | CvFormat::ReactiveResume => {
            let mut document = json::parse(text, IMPORT_BYTES_MAX)?;
            reading.found.format = CvFormat::of(&document).ok_or(CvError::OtherFormat)?;
            remove_hidden(&mut document);
            builder::merge_custom_sections(&mut document);
            let passport = document.get("SkillsPassport").unwrap_or(&document);
            reading.prose.add_json(passport.get("LearnerInfo").unwrap_or(&document));
            match reading.found.format {
                CvFormat::Europass => reading.europass(&document),
                CvFormat::ReactiveResume => reading.reactive_resume(&document),
                _ => reading.json_resume(&document),
            }
        }
        CvFormat::EuropassXml => {
            // The text of the PDF that it was attached to may follow, after a form feed.
            let (text, printed) = text.split_once('\u{c}').unwrap_or((text, ""));
            page = Some(printed).filter(|printed| !printed.is_empty());
            let document =
                xml(text).filter(|_| CvFormat::of_xml(text).is_some()).ok_or(CvError::OtherFormat)?;
            reading.europass_xml(&document);
        }
        CvFormat::LinkedIn => reading.linkedin(text),
        CvFormat::Text => text.clone_into(&mut reading.prose.text),
    }
    let review = reading.finish();
    Ok(match page {
        Some(page) => review.with_page(page, vocabulary),
        None => review,
    })
}

fn xml(text: &str) -> Option<roxmltree::Document<'_>> {
    if !super::xml::is_within_limits(text) {
        return None;
    }
    let options =
        roxmltree::ParsingOptions { nodes_limit: CV_NODES_MAX, ..roxmltree::ParsingOptions::default() };
    roxmltree::Document::parse_with_options(text, options).ok()
}

/// Sections of JSON Resume.
const SECTIONS: [&str; 15] = [
    "$schema",
    "awards",
    "basics",
    "certificates",
    "education",
    "hobbies",
    "interests",
    "languages",
    "meta",
    "projects",
    "publications",
    "references",
    "skills",
    "volunteer",
    "work",
];

fn has_only_sections(document: &Value) -> bool {
    let names = document.as_object().map(Map::keys);
    names.is_some_and(|mut names| names.all(|name| SECTIONS.contains(&name.as_str())))
}

/// What Europass holds of the learner.
fn europass_learner(document: &Value) -> Option<&Map<String, Value>> {
    document.get("SkillsPassport").unwrap_or(document).get("LearnerInfo")?.as_object()
}

/// The list of skills of Reactive Resume.
fn reactive_skills(document: &Value) -> Option<&[Value]> {
    document.get("sections")?.get("skills")?.get("items")?.as_array().map(Vec::as_slice)
}

/// The name in an entry, which editors write under several keys.
fn name_of(entry: &Value) -> Option<&str> {
    let keys = ["name", "skill", "keyword", "title", "label"];
    entry.as_str().or_else(|| keys.iter().find_map(|key| entry.get(*key)?.as_str()))
}

/// Under which names the level of a skill is stated.
const LEVELS: [&str; 4] = ["level", "rating", "proficiency", "masteryLevel"];

/// What an entry says of its level, and how: the first that is not empty.
fn stated(entry: &Value, scale: Scale) -> Stated {
    let all = LEVELS.iter().map(|name| scale.read(entry.get(*name)));
    all.reduce(
        |first, next| if matches!(first, Stated::Level(_)) || next == Stated::Nothing { first } else { next },
    )
    .unwrap_or(Stated::Nothing)
}

/// A curriculum that is being read.
struct Reading<'v> {
    vocabulary: &'v Vocabulary,
    year: Option<u16>,
    /// Names that were found, in lower case.
    seen: BTreeSet<String>,
    /// Names that have entries of their own, in lower case: what these say of the level counts, not what stands beside a list
    /// of keywords in which the name is, too.
    own: BTreeSet<String>,
    prose: Prose,
    unread: Vec<String>,
    found: Curriculum,
}

impl<'v> Reading<'v> {
    fn new(format: CvFormat, vocabulary: &'v Vocabulary) -> Self {
        Reading {
            vocabulary,
            year: None,
            seen: BTreeSet::new(),
            own: BTreeSet::new(),
            prose: Prose::default(),
            unread: Vec::new(),
            found: Curriculum { format, skills: Vec::new(), is_cut: false, dropped: Vec::new() },
        }
    }

    fn json_resume(&mut self, document: &Value) {
        self.skills(items(document.get("skills")), "skills");
        self.projects(items(document.get("projects")), "projects");
        self.languages(items(document.get("languages")), "languages");
        for name in document.as_object().into_iter().flat_map(Map::keys) {
            if !["$schema", "skills", "languages", "meta"].contains(&name.as_str()) {
                self.drop(name);
            }
        }
    }

    fn reactive_resume(&mut self, document: &Value) {
        self.skills(reactive_skills(document).unwrap_or_default(), "sections.skills.items");
        self.projects(items(document.pointer("/sections/projects/items")), "sections.projects.items");
        self.languages(items(document.pointer("/sections/languages/items")), "sections.languages.items");
        let sections = document.get("sections").and_then(Value::as_object);
        for name in sections
            .into_iter()
            .flat_map(Map::keys)
            .filter(|name| !["skills", "languages"].contains(&name.as_str()))
        {
            self.drop(name);
        }
        for name in document.as_object().into_iter().flat_map(Map::keys) {
            if !["sections", "metadata"].contains(&name.as_str()) {
                self.drop(name);
            }
        }
    }

    fn projects(&mut self, projects: &[Value], at: &str) {
        for (n, project) in projects.iter().enumerate() {
            self.keywords(project, &format!("{at}[{n}]"), &Stated::Nothing, Scale::of(std::iter::empty()));
        }
    }

    fn languages(&mut self, languages: &[Value], at: &str) {
        for (n, entry) in languages.iter().enumerate() {
            let words = entry.get("fluency").or(entry.get("description"));
            let grade = words.and_then(Value::as_str).and_then(extraction::language_level);
            let level = grade.map_or_else(|| Scale::of(std::iter::empty()).read(words), Stated::Level);
            self.entry(entry.get("language").unwrap_or(entry), format!("{at}[{n}]"), &level);
        }
    }

    /// Takes entries of skills with their keywords.
    fn skills(&mut self, skills: &[Value], at: &str) {
        let names = skills.iter().filter_map(name_of);
        self.own = names.map(|name| shown(name).to_lowercase()).collect();
        let entries = skills.iter().chain(skills.iter().flat_map(|skill| items(skill.get("keywords"))));
        let scale = Scale::of(entries.flat_map(|entry| LEVELS.iter().filter_map(|name| entry.get(*name))));
        for (n, skill) in skills.iter().enumerate() {
            let level = stated(skill, scale);
            match skill {
                Value::String(name) => self.named(name, format!("{at}[{n}]"), &Stated::Nothing),
                // A group of keywords needs no name.
                _ if name_of(skill).is_none() && !items(skill.get("keywords")).is_empty() => {}
                _ => self.entry(skill, format!("{at}[{n}].name"), &level),
            }
            self.keywords(skill, &format!("{at}[{n}]"), &level, scale);
            let lists = skill.as_object().into_iter().flatten().filter(|(key, list)| {
                *key != "keywords" && list.as_array().is_some_and(|list| !list.is_empty())
            });
            for (key, list) in lists.filter(|_| name_of(skill).is_some()) {
                self.not_understood(&format!("{at}[{n}].{key}"), &list.to_string());
            }
        }
    }

    fn keywords(&mut self, holder: &Value, place: &str, level: &Stated, scale: Scale) {
        for (n, keyword) in items(holder.get("keywords")).iter().enumerate() {
            let has_own = |text: &str| self.own.contains(&shown(text).to_lowercase());
            if name_of(keyword).is_some_and(has_own) {
                continue;
            }
            let own = stated(keyword, scale);
            let level = if own == Stated::Nothing { level } else { &own };
            self.entry(keyword, format!("{place}.keywords[{n}]"), level);
        }
    }

    /// Takes an entry that is meant to name a skill.
    fn entry(&mut self, entry: &Value, place: String, level: &Stated) {
        match name_of(entry) {
            Some(name) => self.named(name, place, level),
            None if entry.is_null() || entry.as_object().is_some_and(Map::is_empty) => {}
            None => self.not_understood(place.trim_end_matches(".name"), &entry.to_string()),
        }
    }

    fn not_understood(&mut self, place: &str, content: &str) {
        if self.unread.len() < CV_SECTIONS_MAX {
            self.unread.push(shown(&format!("{place}: {content}")));
        }
    }

    /// Takes a text that is meant to be a skill's name. One that is too long for a name says other things too.
    fn named(&mut self, text: &str, place: String, level: &Stated) {
        let name = shown(text);
        let skill = extraction::listed(&name, self.vocabulary).map(|skill| skill.id.clone());
        if skill.is_none() && name.chars().count() > CV_SKILL_NAME_CHARS_MAX {
            return self.running_text(text, &place);
        }
        if !name.is_empty() {
            let (level, unclear_level) = match level {
                Stated::Level(level) => (Some(*level), None),
                Stated::Unclear(text) => (None, Some(text.clone())),
                Stated::Nothing => (None, None),
            };
            if skill.is_none() {
                self.prose.add_skills(&name, &place, level);
            }
            self.take(ClaimedSkill { name, skill, place, level, unclear_level });
        }
    }

    fn running_text(&mut self, text: &str, place: &str) {
        self.found.is_cut |= text.len() > CV_TEXT_BYTES_MAX;
        self.prose.add_skills(extraction::prefix(text, CV_TEXT_BYTES_MAX), place, None);
    }

    /// Adds what the extractor finds in the prose to the listed skills.
    fn finish(self) -> Review {
        let Reading { prose, mut found, vocabulary, unread, year, .. } = self;
        let extraction = extraction::extract_alone(&prose.text, Genre::Cv, year, vocabulary);
        let (mut sentences, mut guesses) = (BTreeMap::new(), BTreeSet::new());
        let entries = Vec::from_iter(found.skills.iter().map(|entry| entry.name.clone())).join(", ");
        // Among rated and grouped skills a licence may be an aim, so only the certificates state one.
        for listed in &found.skills {
            if let Some(id) = listed.skill.as_ref().filter(|id| crate::vocabulary::licence::is_exact(id)) {
                let read = extraction.skills.iter().find(|one| one.skill == *id);
                guesses.extend(read.is_none_or(|one| one.is_guess).then(|| id.clone()));
                sentences.insert(id.clone(), read.map_or(&listed.name, |one| &one.sentence).clone());
            }
        }
        for proposal in extraction.proposals() {
            found.skills.retain(|listed| listed.skill.is_some() || listed.name != proposal.sentence);
            if found.skills.iter().any(|listed| listed.skill.as_ref() == Some(&proposal.skill)) {
                continue;
            }
            guesses.extend(proposal.is_guess.then(|| proposal.skill.clone()));
            let origin = prose.origins.get(proposal.line - 1);
            sentences.insert(proposal.skill.clone(), proposal.sentence.clone());
            found.skills.push(ClaimedSkill {
                name: if proposal.skill.is_occupation() {
                    vocabulary.label(&proposal.skill).to_owned()
                } else {
                    proposal.words.clone()
                },
                skill: Some(proposal.skill.clone()),
                place: origin
                    .map_or_else(|| format!("line {}", proposal.line), |origin| origin.place.clone()),
                level: proposal.level.or(origin.and_then(|origin| origin.level)),
                unclear_level: None,
            });
        }
        found.skills.sort_by_key(|claim| !claim.skill.as_ref().is_some_and(SkillId::is_occupation));
        found.is_cut |= extraction.is_cut || found.skills.len() > CV_SKILLS_MAX;
        found.skills.truncate(CV_SKILLS_MAX);
        let unread = if found.format == CvFormat::Text { extraction.unread.clone() } else { unread };
        let extraction::Extraction {
            mut offers,
            ignored,
            language,
            other_work,
            mut employment,
            education,
            ..
        } = extraction;
        let degrees = Vec::from_iter(prose.degrees.iter().map(String::as_str));
        let education =
            extraction::highest_education(&degrees, year).or(education.filter(|_| degrees.is_empty()));
        if found.format != CvFormat::Text {
            employment.employers = Employers::listed(&prose.employers);
        }
        // The prose lacks the entries of a structured list that the vocabulary knows.
        let text =
            [prose.text.as_str(), if entries.is_empty() { "" } else { "\n# Skills\n" }, entries.as_str()]
                .concat();
        let words = extraction::cv_words(&text, &employment.employers, vocabulary);
        let named = Vec::from_iter(offers.keywords.extract_if(.., |keyword| words.has_name(keyword)));
        offers.further.extend(named);
        (offers.words, offers.waiting) = (words.list, words.waiting);
        // Entries of a structured list that the vocabulary lacks come first: nothing else keeps them.
        let unknown = found
            .skills
            .iter()
            .filter(|claim| claim.skill.is_none() && extraction::may_be_keyword(&claim.name));
        let mut keywords: Vec<String> = unknown.map(|claim| claim.name.clone()).collect();
        offers.keywords.retain(|keyword| !keywords.iter().any(|known| is_same(known, keyword)));
        keywords.append(&mut offers.keywords);
        keywords.truncate(KEYWORD_OFFERS_MAX);
        offers.keywords = keywords;
        Review {
            curriculum: found,
            sentences,
            unread,
            language,
            offers,
            ignored,
            guesses,
            other_work,
            employment,
            education,
        }
    }

    fn take(&mut self, claimed: ClaimedSkill) {
        if !self.seen.insert(claimed.name.to_lowercase()) {
            return;
        }
        if self.found.skills.len() == CV_SKILLS_MAX {
            self.found.is_cut = true;
        } else {
            self.found.skills.push(claimed);
        }
    }

    fn drop(&mut self, section: &str) {
        let section = shown(section);
        if self.found.dropped.len() < CV_SECTIONS_MAX && !self.found.dropped.contains(&section) {
            self.found.dropped.push(section);
        }
    }
}
