//! A field for the name of a skill or an occupation: what a typed name means, and what is offered for a part of one.

use knackmesh_protocol::{
    extraction::{
        self,
        certificates::{self, Sign},
    },
    skill::SkillId,
    text::shown,
    titles,
    vocabulary::{
        Kind, Meaning, Names, Occupation, Skill,
        namesakes::{has_words, words},
    },
};

use super::Labels;
use crate::{
    page::{
        form::{Field, Form},
        words::{Language, Translate},
    },
    taxonomies::german,
};

/// Names that are offered at once.
pub const OFFERS: usize = 8;
/// Occupations among them, where skills are offered too.
const JOB_OFFERS: usize = 3;
/// Close names in the sentence about an unknown one.
const CLOSE: usize = 3;
/// Letters from which on there is something to offer.
const LETTERS_MIN: usize = 2;
/// No name has more characters.
const LETTERS_MAX: usize = 200;
/// Commas that one name may hold.
const COMMAS_MAX: usize = 4;
/// The overlap of a title that is known word for word.
const KNOWN_TITLE: u32 = 1000;

/// What a field takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wanted {
    Skill,
    Occupation,
    Either,
}

/// What a name means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Picked {
    pub id: SkillId,
    /// In English.
    pub label: String,
    pub is_occupation: bool,
}

/// A field with suggestions. [`Labels::read`] reads it.
pub(crate) fn picker<'f>(form: &'f Form, name: &'f str, label: &'f str, wanted: Wanted) -> Field<'f> {
    form.field(name, label).suggest(match wanted {
        Wanted::Skill => "/suggest",
        Wanted::Occupation => "/suggest?jobs=1",
        Wanted::Either => "/suggest?people=1",
    })
}

impl Labels<'_> {
    /// Reads a picker. An unknown name marks the field; an empty one does not.
    pub fn read(&self, form: &mut Form, field: &str, wanted: Wanted) -> Option<Picked> {
        let typed = Some(form.sent.get(field).to_owned()).filter(|typed| !typed.is_empty())?;
        self.resolve(&typed, wanted).map_err(|sentence| form.fault(field, sentence)).ok()
    }

    /// Reads names that lines, semicolons or commas separate. The first unknown one marks the field.
    pub fn read_all(&self, form: &mut Form, field: &str, wanted: Wanted) -> Vec<Picked> {
        self.read_all_but(form, field, wanted, |_| false)
    }

    /// The same without the unknown names that `is_taken` accepts.
    pub(crate) fn read_all_but(
        &self,
        form: &mut Form,
        field: &str,
        wanted: Wanted,
        mut is_taken: impl FnMut(&str) -> bool,
    ) -> Vec<Picked> {
        let (text, mut all) = (form.sent.get(field).to_owned(), Vec::new());
        for line in text.split(['\n', ';']) {
            let parts: Vec<&str> = line.split(',').filter(|part| !part.trim().is_empty()).collect();
            let mut rest = parts.as_slice();
            while let [first, ..] = rest {
                let whole = (2..=rest.len().min(COMMAS_MAX + 1))
                    .rev()
                    .find_map(|count| Some((count, self.exact(rest[..count].join(",").trim(), wanted)?)));
                let (count, found) = match whole {
                    Some((count, id)) => (count, Ok(self.picked(id))),
                    None => (1, self.resolve(first, wanted)),
                };
                match found {
                    Ok(picked) if all.contains(&picked) => {}
                    Ok(picked) => all.push(picked),
                    Err(_) if is_taken(first.trim()) => {}
                    Err(sentence) => {
                        form.fault(field, sentence);
                        return all;
                    }
                }
                rest = &rest[count..];
            }
        }
        all
    }

    /// Whether a name shares no word with its occupation's label. It may then mean a product: Playwright is a test tool too.
    pub(crate) fn is_only_synonym(&self, name: &str, picked: &Picked) -> bool {
        let label = self.of(&picked.id);
        let is_in_label = |word: &str| has_words(&label, word) || has_words(&picked.label, word);
        picked.is_occupation && name != picked.id.as_str() && !words(name).any(is_in_label)
    }

    /// Whether a skill or an occupation has just this name.
    pub(crate) fn is_name(&self, name: &str) -> bool {
        self.exact(name, Wanted::Either).is_some()
    }

    /// What an English or German name or a URI means; else a sentence with close names.
    pub fn resolve(&self, typed: &str, wanted: Wanted) -> Result<Picked, String> {
        let typed = typed.trim();
        if let Some(id) = typed.parse::<SkillId>().ok().or_else(|| self.exact(typed, wanted)) {
            return Ok(self.picked(id));
        }
        let typed: String = typed.chars().take(LETTERS_MAX).collect();
        // As a CV with these words is read: "solar PV".
        let is_unknown = wanted != Wanted::Occupation && self.vocabulary.meaning(&typed).is_none();
        if let Some(skill) = extraction::phrased(&typed, self.vocabulary).filter(|_| is_unknown) {
            return Ok(self.picked(skill.id.clone()));
        }
        let (language, name) = (self.language, shown(&typed));
        let (message, close) = match (wanted, self.vocabulary.meaning(&typed)) {
            (Wanted::Skill | Wanted::Either, Some(Meaning::OneOf(skills))) => {
                ("pick-ambiguous", skills.iter().map(|skill| self.of(&skill.id)).collect())
            }
            (Wanted::Skill, _) if self.exact(&typed, Wanted::Occupation).is_some() => {
                ("pick-is-occupation", self.close(&typed, wanted))
            }
            (Wanted::Skill, _) => ("pick-unknown-skill", self.close(&typed, wanted)),
            (Wanted::Occupation | Wanted::Either, _) => {
                let reading = read_title(&typed);
                match reading.occupations.first() {
                    Some((id, _)) if reading.overlap >= KNOWN_TITLE => return Ok(self.picked(id.clone())),
                    _ if wanted == Wanted::Either => ("pick-unknown", self.close(&typed, wanted)),
                    _ => {
                        let likely = reading.occupations.iter().map(|(id, _)| self.of(id));
                        ("pick-unknown-occupation", likely.chain(self.close(&typed, wanted)).collect())
                    }
                }
            }
        };
        let close: Vec<String> = distinct(close).into_iter().take(CLOSE).collect();
        let advice = match close.is_empty() {
            true => language.say("pick-other-words"),
            false => language.with("pick-close", [("names", close.join("; ").into())]),
        };
        Err(format!("{} {advice}", language.with(message, [("name", name.into())])))
    }

    /// The same for a requirement, which may also be a certificate's title.
    pub(crate) fn requirement(&self, typed: &str, wanted: Wanted) -> Result<Picked, String> {
        let name = certificates::unquoted(typed);
        let usual = self.resolve(name, wanted);
        if usual.as_ref().is_ok_and(|one| !one.is_occupation || name == typed.trim()) {
            return usual;
        }
        let title = certificates::read(typed, self.vocabulary);
        let title = title.filter(|title| wanted == Wanted::Skill || title.sign < Sign::Capitals);
        title.map_or(usual, |title| Ok(self.picked(title.id)))
    }

    /// The names in a typed list of requirements. The name of a skill may hold commas.
    pub(crate) fn requirement_names(&self, typed: &str, wanted: Wanted) -> Vec<String> {
        let (parts, mut names) = (certificates::split(typed), Vec::new());
        let mut rest = parts.as_slice();
        while !rest.is_empty() {
            let is_name = |count: &usize| self.exact(&rest[..*count].join(", "), wanted).is_some();
            let count = (2..=rest.len().min(COMMAS_MAX + 1)).rfind(is_name).unwrap_or(1);
            names.push(rest[..count].join(", "));
            rest = &rest[count..];
        }
        names
    }

    /// Names for what has been typed so far, each with what else it is called.
    pub fn offers(&self, typed: &str, wanted: Wanted) -> Vec<(String, String)> {
        if !(LETTERS_MIN..=LETTERS_MAX).contains(&typed.chars().count()) {
            return Vec::new();
        }
        // Any unfinished English word would make a phone download the German names.
        let is_english = crate::system::IS_BROWSER_BUILD && !self.language.is_german();
        let exact =
            |wanted| if is_english { self.in_english(typed, wanted) } else { self.exact(typed, wanted) };
        let meant = exact(Wanted::Either).or_else(|| exact(wanted));
        let job = meant.as_ref().and_then(|id| self.vocabulary.occupation(id));
        let is_wanted =
            |_: &SkillId| wanted == Wanted::Either || job.is_some() == (wanted == Wanted::Occupation);
        let mut found: Vec<(SkillId, String)> =
            meant.clone().filter(is_wanted).map(|id| (id, String::new())).into_iter().collect();
        match (wanted, job) {
            // A job title is no beginning of a skill's name: a nurse does not nurse trees.
            (Wanted::Skill, Some(job)) => {
                let mut skills: Vec<&Skill> = self.vocabulary.essential(job).collect();
                skills
                    .sort_by_key(|skill| (german::label(&skill.id).is_none(), std::cmp::Reverse(skill.idf)));
                found.extend(skills.into_iter().take(OFFERS).map(|skill| (skill.id.clone(), String::new())));
            }
            (Wanted::Skill, None) => found.extend(self.skills_beginning(typed)),
            (Wanted::Occupation, _) | (Wanted::Either, Some(_)) => found.extend(self.jobs_beginning(typed)),
            (Wanted::Either, None) => {
                found.extend(self.jobs_beginning(typed).into_iter().take(JOB_OFFERS));
                found.extend(self.skills_beginning(typed));
            }
        }
        let mut offers: Vec<(String, String)> = Vec::new();
        for (id, matched) in found {
            let name = self.of(&id);
            if offers.len() < OFFERS && offers.iter().all(|(known, _)| *known != name) {
                let also = if self.language == Language::English { self.synonyms(&id) } else { matched };
                offers.push((name.clone(), if also == name { String::new() } else { also }));
            }
        }
        offers
    }

    fn picked(&self, id: SkillId) -> Picked {
        let label = self.vocabulary.display_name(&id).into_owned();
        Picked { is_occupation: self.vocabulary.occupation(&id).is_some(), label, id }
    }

    /// The meaning of a whole name, first in the reader's language.
    fn exact(&self, name: &str, wanted: Wanted) -> Option<SkillId> {
        match self.language {
            Language::German => self.in_german(name, wanted).or_else(|| self.in_english(name, wanted)),
            _ => self.in_english(name, wanted).or_else(|| self.in_german(name, wanted)),
        }
    }

    fn in_german(&self, name: &str, wanted: Wanted) -> Option<SkillId> {
        let pack = self.pack.names();
        let is_label = |id: &&SkillId| pack.label(id).is_some_and(|label| label.eq_ignore_ascii_case(name));
        let own = pack.find(name).filter(is_label).or_else(|| german::skill(name));
        let found = match wanted {
            Wanted::Skill => own.or_else(|| pack.find(name)),
            Wanted::Occupation => german::occupation(name),
            Wanted::Either => own.or_else(|| german::occupation(name)).or_else(|| pack.find(name)),
        };
        found.cloned()
    }

    fn in_english(&self, name: &str, wanted: Wanted) -> Option<SkillId> {
        let is_label = |label: &str| label.eq_ignore_ascii_case(name);
        match (self.vocabulary.meaning(name)?, wanted) {
            (Meaning::Skill(_) | Meaning::OneOf(_), Wanted::Occupation) => {
                let all = self.vocabulary.occupations();
                let listed = || all.iter().find(|one| one.alternatives.iter().any(is_label));
                all.iter().find(|one| is_label(&one.label)).or_else(listed).map(|one| one.id.clone())
            }
            (Meaning::Skill(skill), _) => Some(skill.id.clone()),
            (Meaning::OneOf(skills), _) => {
                let own = skills.into_iter().filter(|skill| is_label(&skill.label));
                own.min_by_key(|skill| skill.kind == Kind::Group).map(|skill| skill.id.clone())
            }
            (_, Wanted::Skill) => None,
            (Meaning::Occupation(one), _) if is_label(&one.label) || crate::system::is_browser() => {
                Some(one.id.clone())
            }
            // As a query and a CV read it. ESCO lists `QA engineer` under quality engineer, but most test software.
            (Meaning::Occupation(one), _) => Some(
                read_title(name).occupations.into_iter().next().map_or_else(|| one.id.clone(), |(id, _)| id),
            ),
            (Meaning::Occupations(some), _) => {
                let mut likely = read_title(name).occupations.into_iter().map(|(id, _)| id);
                let first = || some.first().map(|one| one.id.clone());
                likely.find(|id| some.iter().any(|one| one.id == *id)).or_else(first)
            }
        }
    }

    /// Names that a mistyped or partial one may stand for.
    fn close(&self, typed: &str, wanted: Wanted) -> Vec<String> {
        let names = |text: &str| self.offers(text, wanted).into_iter().map(|(name, _)| name);
        let mut close: Vec<String> = match self.vocabulary.misspelled(typed) {
            Some(Meaning::Skill(skill)) if wanted != Wanted::Occupation => vec![self.of(&skill.id)],
            Some(Meaning::Occupation(one)) if wanted != Wanted::Skill => vec![self.of(&one.id)],
            _ => Vec::new(),
        };
        close.extend(names(typed));
        if close.is_empty() && wanted != Wanted::Occupation {
            close.extend(self.vocabulary.about(typed).iter().take(CLOSE).map(|skill| self.of(&skill.id)));
        }
        if close.is_empty() {
            // German names are long compounds, whose first half is mostly right.
            let half: String = typed.chars().take((typed.chars().count() / 2).max(4)).collect();
            close.extend(names(&half));
        }
        close
    }

    /// Skills with the name that matched, where that is a German one.
    fn skills_beginning(&self, typed: &str) -> Vec<(SkillId, String)> {
        let pack = self.pack.names();
        let mut found = Vec::new();
        if self.language == Language::German {
            let names = german::SKILLS.holding(typed, OFFERS).into_iter().chain(pack.holding(typed, OFFERS));
            found.extend(names.map(|(name, id)| (id.clone(), name.to_owned())));
        }
        let meant = match self.vocabulary.meaning(typed) {
            Some(Meaning::OneOf(skills)) => skills,
            _ => Vec::new(),
        };
        let english = meant.into_iter().chain(self.vocabulary.beginning_with(typed)).take(2 * OFFERS);
        found.extend(english.map(|skill| (skill.id.clone(), skill.label.clone())));
        found
    }

    fn jobs_beginning(&self, typed: &str) -> Vec<(SkillId, String)> {
        let mut found = Vec::new();
        if self.language == Language::German {
            let names = german::OCCUPATIONS.holding(typed, OFFERS).into_iter();
            found.extend(names.map(|(name, id)| (id.clone(), name.to_owned())));
        }
        let typed = typed.to_lowercase();
        let begins = |text: &str| text.to_lowercase().starts_with(&typed);
        let is_begun = |one: &&Occupation| begins(&one.label) || one.alternatives.iter().any(begins);
        let mut english: Vec<&Occupation> = self.vocabulary.occupations().iter().filter(is_begun).collect();
        english.sort_by_key(|one| (!begins(&one.label), one.label.len()));
        found.extend(english.into_iter().take(OFFERS).map(|one| (one.id.clone(), one.label.clone())));
        found
    }

    fn synonyms(&self, id: &SkillId) -> String {
        let of_occupation = || self.vocabulary.occupation(id).map(|one| &one.alternatives);
        let names = self.vocabulary.get(id).map(|skill| &skill.alternatives).or_else(of_occupation);
        names.into_iter().flat_map(Names::iter).take(2).collect::<Vec<_>>().join(", ")
    }
}

/// Without a CV, a browser downloads no embeddings.
fn read_title(title: &str) -> titles::Reading {
    if crate::system::is_browser() { titles::look_up(title) } else { titles::read(title, None) }
}

fn distinct(mut names: Vec<String>) -> Vec<String> {
    let mut seen = std::collections::BTreeSet::new();
    names.retain(|name| seen.insert(name.clone()));
    names
}
