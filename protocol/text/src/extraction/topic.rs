//! What a document is about: its language, gist and occupations. Doubtful skills are judged against these.

use std::collections::BTreeSet;

use super::{
    Genre, Importance, Proposal,
    employer::Employer,
    particulars,
    patterns::Table,
    personal,
    sections::{Outline, Part, Section, Sentence},
    support, words,
};
use crate::{
    linking::Embedding,
    skill::SkillId,
    text::shown,
    titles::{self, Employment, Held, History},
    vocabulary::{Vocabulary, licence},
};

/// Cosines with the gist, in thousandths, from which a skill is plausible in a document, and central to it.
const PLAUSIBLE: i32 = 150;
const CENTRAL: i32 = 280;
/// The least overlap with a known title at which the first line of an advert in another language is its job title.
const FOREIGN_TITLE_OVERLAP: u32 = 400;

pub(super) struct Topic<'v> {
    pub genre: Genre,
    pub vocabulary: &'v Vocabulary,
    /// Whether the vocabulary is the one that the linker and the phrases were made for.
    pub has_model: bool,
    pub language: &'static str,
    pub is_english: bool,
    pub occupations: Vec<Proposal>,
    /// A CV's job titles, to offer as its owner's own.
    pub titles: Vec<String>,
    /// As in [`History::other_work`].
    pub other_work: Option<SkillId>,
    /// As in [`History::employment`].
    pub employment: Employment,
    /// The lines of a CV below dates that belong to no job title.
    untitled: Vec<usize>,
    /// Phrases beside the built-in ones.
    pub phrases: Option<&'static Table>,
    pub employer: Employer,
    gist: Option<Embedding>,
    /// The skills that ESCO lists for the occupations.
    usual: BTreeSet<&'v SkillId>,
    /// The base forms of all words.
    forms: BTreeSet<String>,
}

impl<'v> Topic<'v> {
    pub fn of(outline: &Outline, genre: Genre, vocabulary: &'v Vocabulary) -> Topic<'v> {
        let sentences: Vec<&str> = outline.sentences.iter().map(|sentence| sentence.text.as_str()).collect();
        let has_model = !vocabulary.occupations().is_empty();
        let language = outline.language;
        let is_english = language == "en";
        let gist = (has_model && is_english).then(|| match genre {
            Genre::Cv => {
                let plain: Vec<String> = sentences.iter().copied().map(personal::without_numbers).collect();
                Embedding::of_sentences(plain.iter().map(String::as_str))
            }
            _ => Embedding::of_sentences(sentences.iter().copied()),
        });
        let History { held, titles, other_work, untitled, employment } = if genre == Genre::Cv && has_model {
            history(outline, gist.as_ref())
        } else {
            History::default()
        };
        let occupations = match genre {
            Genre::Cv => held.into_iter().map(|held| claimed(held, outline)).collect(),
            // An opening sentence that names no person at work is not a job title.
            Genre::Advert if outline.title.ends_with('.') && !titles::is_title(&outline.title) => Vec::new(),
            // Outside English there is no gist to judge a doubtful title by.
            Genre::Advert
                if !is_english && titles::read(&outline.title, None).overlap < FOREIGN_TITLE_OVERLAP =>
            {
                Vec::new()
            }
            Genre::Advert if has_model => advertised(&outline.title, gist.as_ref()),
            _ => Vec::new(),
        };
        let known = occupations.iter().filter_map(|proposal| vocabulary.occupation(&proposal.skill));
        let usual = known
            .flat_map(|occupation| vocabulary.essential(occupation).chain(vocabulary.optional(occupation)));
        let usual = usual.map(|skill| &skill.id).collect();
        let forms =
            sentences.iter().flat_map(|text| words::split(text)).flat_map(|word| word.forms).collect();
        Topic {
            genre,
            vocabulary,
            has_model,
            language,
            is_english,
            occupations,
            titles,
            other_work,
            employment,
            untitled,
            phrases: None,
            employer: outline.employer.clone(),
            gist,
            usual,
            forms,
        }
    }

    /// The cosine of a skill and the gist, in thousandths; 0 without a gist.
    pub fn nearness(&self, skill: &SkillId) -> i32 {
        self.gist.as_ref().map_or(0, |gist| gist.cosine(&Embedding::of_concept(skill, self.vocabulary)))
    }

    pub fn doubts(&self, title: &str) -> bool {
        self.genre == Genre::Advert && self.gist.as_ref().is_some_and(|gist| titles::is_doubtful(title, gist))
    }

    /// Whether a line may be about something other than work, such as an illness, and the skill is unlike the owner's work.
    pub fn is_beside_work(&self, skill: &SkillId, line: usize) -> bool {
        let vector = |id: &SkillId| Embedding::of_concept(id, self.vocabulary);
        self.untitled.contains(&line)
            && !self.occupations.is_empty()
            && !self.is_usual(skill)
            && self.occupations.iter().all(|one| vector(&one.skill).cosine(&vector(skill)) < PLAUSIBLE)
    }

    pub fn is_usual(&self, skill: &SkillId) -> bool {
        self.usual.contains(skill)
    }

    pub fn is_plausible(&self, skill: &SkillId) -> bool {
        self.is_usual(skill) || self.nearness(skill) >= PLAUSIBLE
    }

    pub fn is_central(&self, skill: &SkillId) -> bool {
        self.is_usual(skill) || self.nearness(skill) >= CENTRAL
    }

    /// Whether the document has one of these space-separated words, in any form.
    pub fn has_any_of(&self, words: &str) -> bool {
        words.split(' ').any(|word| self.forms.contains(word))
    }

    pub fn has_words_of(&self, skill: &SkillId) -> bool {
        self.vocabulary.get(skill).is_some_and(|skill| support::has_nouns(skill, &self.forms))
    }
}

/// A degree or a certificate is no job, so they are read only if nothing else names one.
fn history(outline: &Outline, gist: Option<&Embedding>) -> History {
    let is_job = |sentence: &&Sentence| {
        let bodies = ["Student Council", "Student Government", "Fraternity", "Sorority"];
        sentence.section != Section::Skills && !bodies.iter().any(|body| sentence.text.contains(body))
    };
    let read = |sentences: &[&Sentence]| {
        let lines: Vec<&str> = sentences.iter().map(|sentence| sentence.text.as_str()).collect();
        let is_history = |at: usize| sentences[at].part == Part::WorkHistory;
        let mut history = History::of(&lines, gist, outline.language, outline.year, is_history);
        history.untitled.iter_mut().for_each(|at| *at = sentences[*at].line);
        history
    };
    let all: Vec<&Sentence> = outline.sentences.iter().filter(is_job).collect();
    // Without a known heading for it, the work history may follow below the education's.
    let has_heading = all.iter().any(|sentence| sentence.part == Part::WorkHistory);
    let work: Vec<&Sentence> =
        all.iter().copied().filter(|one| !has_heading || !is_qualification(one)).collect();
    let mut history = read(&work);
    if history.held.is_empty() && work.len() < all.len() {
        history.held = read(&all).held.into_iter().map(|held| Held { is_guess: true, ..held }).collect();
    }
    history
}

/// Jobs may follow certificates under an unknown heading, so there a line must name a certificate or a licence. A licence
/// that is plainly held up to the present says what its owner is.
fn is_qualification(sentence: &Sentence) -> bool {
    if sentence.part != Part::Credentials {
        return sentence.part == Part::Education;
    }
    let text = sentence.text.as_str();
    let is_ongoing = titles::Period::of(text).is_some_and(titles::Period::is_ongoing);
    words::split(text).iter().any(|word| word.key.starts_with("certif"))
        || licence::names_in(text).first().is_some_and(|(_, name)| {
            !(is_ongoing && name.start == 0 && particulars::are_all(&text[name.end..]))
        })
}

fn claimed(held: Held, outline: &Outline) -> Proposal {
    let source = outline.sentences.iter().find(|sentence| sentence.text.contains(&held.line));
    let line = source.map_or(1, |sentence| sentence.line);
    Proposal {
        level: Some(held.level),
        line,
        is_guess: held.is_guess,
        ..occupation(held.occupation, held.weight, &held.line)
    }
}

fn advertised(title: &str, gist: Option<&Embedding>) -> Vec<Proposal> {
    titles::read(title, gist)
        .occupations
        .into_iter()
        .map(|(id, weight)| occupation(id, weight, title))
        .collect()
}

fn occupation(skill: SkillId, weight: u32, title: &str) -> Proposal {
    let (sentence, words, importance) = (shown(title), shown(title), Importance::Required);
    Proposal {
        skill,
        alternatives: Vec::new(),
        weight,
        level: None,
        importance,
        sentence,
        words,
        line: 1,
        is_guess: false,
    }
}
