//! The skill extractor for CVs, job adverts and course descriptions.
//!
//! A text is split into sections, sentences and clauses. Each clause is searched for licences, names and everyday phrases;
//! the linker reads what is left, and its candidates count only where the words support them. The result is a list of
//! proposals for a person to confirm. Deterministic, and linear in the length of the text.
//!
//! Specification: `spec/extraction.md`.

#[doc(hidden)]
pub mod certificates;
mod clauses;
mod context;
mod education;
mod employer;
mod holding;
mod keywords;
mod layout;
#[doc(hidden)]
pub mod level;
mod mentions;
mod merging;
mod names;
mod naming;
mod owner;
mod particulars;
mod passages;
mod patterns;
mod personal;
mod sections;
mod support;
mod tally;
mod topic;
mod word_list;
mod words;
mod work;

use std::{
    ops::Range,
    sync::{LazyLock, Mutex, PoisonError},
};

#[doc(hidden)]
pub use self::{
    clauses::language_level,
    education::highest_education,
    names::{listed, namesakes},
    naming::{is_plain_name, is_stray_acronym, plain_names},
    passages::Passage,
    sections::prefix,
};
pub use self::{
    context::{Context, Phrases},
    merging::{Merged, merge},
    names::phrased,
    word_list::{CvWords, cv_words},
};
use self::{
    keywords::Keywords,
    sections::{Outline, Section},
    tally::Tally,
    topic::Topic,
};
pub(crate) use self::{names::names_product, sections::opens_skills};
use crate::{
    career::Education,
    keywords::Offers,
    limits::CLAIMS_MAX,
    linking::Linker,
    skill::{Level, Rating, SkillId},
    text::shown,
    titles::Employment,
    vocabulary::Vocabulary,
};

/// Proposals that are shown at first; the rest are shown on request.
pub const SHOWN: usize = 12;

/// The kind of document, which decides what its headings mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Genre {
    /// What a person has done.
    Cv,
    /// What a job needs.
    Advert,
    /// What a course or a badge teaches.
    Course,
    /// A fragment without sections or job titles.
    Plain,
}

/// How much an advert insists on a skill, strictest first. In other genres every skill is a `Duty`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// Listed as a requirement.
    Required,
    /// Part of the work described.
    Duty,
    /// Welcome, or a personal trait.
    Preferred,
}

/// A skill, licence or occupation that a document mentions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposal {
    /// What is proposed.
    pub skill: SkillId,
    /// What an advert accepts in its place: `Go` in `Python or Go`.
    pub alternatives: Vec<SkillId>,
    /// Its weight relative to the other proposals of the same list.
    pub weight: u32,
    /// The level, if the document states one.
    pub level: Option<Level>,
    /// How much an advert insists on it.
    pub importance: Importance,
    /// The sentence that mentions it, fit to be shown.
    pub sentence: String,
    /// The words of that sentence that name it.
    pub words: String,
    /// The line on which the sentence's paragraph starts, from 1.
    pub line: usize,
    /// Whether a CV mentions it without saying that it is its owner's. It is offered, and not claimed unasked.
    pub is_guess: bool,
}

/// What was found in a document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Extraction {
    /// The title of an advert or a course; empty if it has none.
    pub title: String,
    /// The occupations that its job titles name, the main one first.
    pub occupations: Vec<Proposal>,
    /// Skills and licences, heaviest first.
    pub skills: Vec<Proposal>,
    /// An advert's requirements, or lines of a CV's skills section, in which nothing was recognised.
    pub unread: Vec<String>,
    /// Whether the text exceeded a limit, so that its end was not read.
    pub is_cut: bool,
    /// The ISO 639-1 code of its language. Unless it is `en`, only occupations, licences and names were looked for.
    pub language: &'static str,
    /// The job titles and keywords that a CV offers its owner.
    pub offers: Offers,
    /// What a CV says of its owner's name, age, family, health, religion, origin or union. None of it was read.
    pub ignored: Vec<String>,
    /// Where a CV's two latest jobs are different work: the occupation of the one that was not taken as the main one.
    pub other_work: Option<SkillId>,
    /// A CV's work history.
    pub employment: Employment,
    /// A CV's highest completed education, with its line.
    pub education: Option<(Education, String)>,
    /// The lines of an advert that are about the employer or the benefits, from 1.
    #[doc(hidden)]
    pub aside: Vec<Range<usize>>,
    /// An advert's keywords with their weights, heaviest first.
    #[doc(hidden)]
    pub keywords: Vec<(String, u32)>,
    /// Whether an advert's title is unknown, and its text does not bear out the best reading.
    #[doc(hidden)]
    pub is_title_doubtful: bool,
    /// An advert's clauses.
    #[doc(hidden)]
    pub passages: Vec<Passage>,
    /// An advert's sentences that demand something and are not about the work, each with its line: a drug test.
    #[doc(hidden)]
    pub other_demands: Vec<(String, usize)>,
}

impl Genre {
    /// Whether a text of unknown kind is an advert or a CV, by its headings and by whom it addresses.
    pub fn of(text: &str) -> Genre {
        sections::genre(text)
    }
}

impl Importance {
    /// Its name in reports.
    pub const fn name(self) -> &'static str {
        match self {
            Importance::Required => "required",
            Importance::Duty => "duty",
            Importance::Preferred => "preferred",
        }
    }
}

impl Extraction {
    /// Every proposal in the order in which they are claimed: occupations, then skills.
    pub fn proposals(&self) -> impl Iterator<Item = &Proposal> {
        self.occupations.iter().chain(&self.skills)
    }

    /// Adds what a clause of an advert asks for, as [`advert_clauses`] gave it: one of several skills. Nothing is added if
    /// all of them are proposed already.
    pub fn require(&mut self, mut any_of: Vec<SkillId>, mut importance: Importance, clause: &str) {
        let is_new =
            |id: &SkillId| self.skills.iter().all(|one| one.skill != *id && !one.alternatives.contains(id));
        if !any_of.iter().any(is_new) {
            return;
        }
        let (skill, mut weight) = (any_of.remove(0), tally::NAMED_WEIGHT);
        if tally::is_trait(Vocabulary::standard().label(&skill)) {
            (weight, importance) = (weight / 3, Importance::Preferred);
        }
        self.unread.retain(|unread| !clause.starts_with(unread.as_str()));
        let (sentence, words) = (shown(clause), shown(clause));
        self.skills.push(Proposal {
            skill,
            alternatives: any_of,
            weight,
            level: None,
            importance,
            sentence,
            words,
            line: 1,
            is_guess: false,
        });
    }

    /// What an empty profile takes from a CV: as many proposals as can be published, without guesses, with any stated level.
    pub fn claims(&self) -> Vec<(SkillId, Rating)> {
        let claim = |proposal: &Proposal| {
            (proposal.skill.clone(), Rating::of_reading(&proposal.skill, proposal.level))
        };
        self.proposals().filter(|proposal| !proposal.is_guess).take(CLAIMS_MAX).map(claim).collect()
    }
}

/// Reads a document.
pub fn extract(text: &str, genre: Genre, linker: &mut Linker, vocabulary: &Vocabulary) -> Extraction {
    read(text, genre, Some(linker), vocabulary)
}

/// The clauses of an advert that are about the work, without their negated words, each with its importance. For callers
/// that look up skills in a language of their own.
pub fn advert_clauses(text: &str) -> Vec<(String, Importance)> {
    let outline = Outline::of(text, Genre::Advert);
    let is_english = outline.language == "en";
    let all =
        outline.sentences.iter().flat_map(|sentence| clauses::split(sentence, Genre::Advert, is_english));
    all.map(|clause| {
        let denied = clause.denied.iter().position(|is_denied| *is_denied);
        let end = denied.map_or(clause.text.len(), |at| clause.words[at].at.start);
        (clause.text[..end].to_owned(), clause.importance)
    })
    .collect()
}

/// The sentences of a CV that are about the work, without personal details, each with its line from 1. For callers that
/// look up skills in a language of their own.
pub fn cv_sentences(text: &str) -> Vec<(String, usize)> {
    Outline::of(text, Genre::Cv)
        .sentences
        .into_iter()
        .map(|sentence| (sentence.text, sentence.line))
        .collect()
}

/// Whether a skill, by its label, is a personal trait.
#[doc(hidden)]
pub fn is_trait(label: &str) -> bool {
    tally::is_trait(label)
}

/// Whether a requirement is recognisably about the work alone: its hours or place, a licence, experience or a qualification.
pub fn is_about_work(text: &str) -> bool {
    text.len() <= crate::limits::EXTRACTION_SENTENCE_BYTES_MAX
        && work::is_about_work(text, &words::split(text))
        && !is_about_person(text)
}

/// Whether a requirement or a question has a known word for age, health, family, religion, origin or present pay. Other
/// wordings pass, so only [`is_about_work`] can clear a line.
pub fn is_about_person(text: &str) -> bool {
    personal::is_asked_of_person(prefix(text, crate::limits::EXTRACTION_SENTENCE_BYTES_MAX))
}

/// Whether an entry of a list of skills can be offered as a keyword.
#[doc(hidden)]
pub fn may_be_keyword(name: &str) -> bool {
    crate::keywords::check(name, false).is_ok() && !personal::is_protected(&words::split(name))
}

/// The keywords of an advert with their weights, without the cost of the linker.
#[doc(hidden)]
pub fn advert_keywords(text: &str, vocabulary: &Vocabulary) -> Vec<(String, u32)> {
    read(text, Genre::Advert, None, vocabulary).keywords
}

/// As [`extract`], for callers that have no linker. One is built on first use and kept; no result depends on earlier texts.
/// `year` is the present one.
#[doc(hidden)]
pub fn extract_alone(text: &str, genre: Genre, year: Option<u16>, vocabulary: &Vocabulary) -> Extraction {
    static LINKER: LazyLock<Mutex<Linker>> = LazyLock::new(Mutex::default);
    if text.trim().is_empty() || vocabulary.occupations().is_empty() {
        return read(text, genre, None, vocabulary);
    }
    let mut linker = LINKER.lock().unwrap_or_else(PoisonError::into_inner);
    read_in(text, genre, year, Some(&mut linker), vocabulary)
}

/// The sentences of a text, whatever their section.
pub fn sentences(text: &str) -> Vec<String> {
    let lines = layout::lines(text);
    let all = lines
        .iter()
        .flat_map(|line| layout::sentences(&line.text, crate::limits::EXTRACTION_SENTENCE_BYTES_MAX));
    all.flat_map(|sentence| sentence.split("; ")).map(str::to_owned).collect()
}

/// Reads a document; without a linker, for licences, names and phrases only.
pub(crate) fn read(
    text: &str,
    genre: Genre,
    linker: Option<&mut Linker>,
    vocabulary: &Vocabulary,
) -> Extraction {
    read_in(text, genre, None, linker, vocabulary)
}

fn read_in(
    text: &str,
    genre: Genre,
    year: Option<u16>,
    mut linker: Option<&mut Linker>,
    vocabulary: &Vocabulary,
) -> Extraction {
    let mut outline = Outline::of(text, genre);
    outline.year = year;
    let has_sections = outline.sentences.iter().any(|sentence| sentence.section != Section::Opening);
    let topic = Topic::of(&outline, genre, vocabulary);
    let (mut tally, mut keywords, mut unread) = (Tally::default(), Keywords::default(), Vec::new());
    let mut passages = Vec::new();
    let has_keywords = topic.has_model && matches!(genre, Genre::Cv | Genre::Advert);
    for (at, sentence) in outline.sentences.iter().enumerate() {
        let neighbours = &outline.sentences[at.saturating_sub(1)..outline.sentences.len().min(at + 2)];
        for clause in clauses::split(sentence, genre, topic.is_english) {
            let mut mentions = mentions::find(&clause, &topic, linker.as_deref_mut());
            // An advert's opening prose is about the employer, even where it mentions the job.
            let is_opening = sentence.section == Section::Opening && sentence.text.ends_with(['.', '!']);
            if has_keywords && !(genre == Genre::Advert && has_sections && is_opening) {
                keywords.add(&clause, &mentions, &topic);
            }
            let titles = match genre {
                Genre::Advert if topic.has_model => {
                    certificates::mention(&clause, neighbours, &mut mentions, vocabulary)
                }
                _ => Vec::new(),
            };
            tally.add(&mentions, &clause, sentence, &topic);
            titles.into_iter().for_each(|(title, others)| tally.accept(&title, others));
            passages
                .extend((genre == Genre::Advert).then(|| Passage::of(&clause, &mentions, sentence, &topic)));
            let is_expected = clause.is_listed || clause.importance == Importance::Required;
            let is_denial = clause.denied.iter().take(3).any(|is_denied| *is_denied);
            // The `b.` that numbers an item is none.
            let is_item = !clause.text.ends_with(':') && clause.text.trim().len() > 2;
            if mentions.is_empty() && is_expected && !is_denial && is_item {
                unread.push(shown(clause.text.trim_end_matches([',', '(', ' '])));
            }
        }
    }
    let mut skills = tally.weighed(&topic);
    let is_title_doubtful = topic.doubts(&outline.title);
    let mut keywords = if has_keywords { keywords.weighed(&topic) } else { Vec::new() };
    let Topic { mut occupations, titles, language, other_work, employment, .. } = topic;
    if genre == Genre::Cv {
        holding::offer_left_out(&mut skills, &outline, vocabulary);
        holding::settle(&mut skills, text, year);
    }
    // The occupation of a licence is as certain as the licence.
    if genre == Genre::Cv && occupations.is_empty() {
        occupations.extend(skills.iter().filter(|one| !one.is_guess).chain(&skills).find_map(|held| {
            let skill = crate::vocabulary::licence::get(&held.skill)?.occupations.first()?.clone();
            Some(Proposal { skill, level: Some(crate::skill::Level::UNSTATED), ..held.clone() })
        }));
    }
    // The owner is shown their own words, not the placeholder.
    let lines: Vec<(&str, &str)> = text.lines().zip(outline.screened.lines()).collect();
    for proposal in occupations.iter_mut().chain(&mut skills).filter(|proposal| !proposal.sentence.is_empty())
    {
        if let Some((own, _)) = lines.get(proposal.line - 1).filter(|(own, screened)| own != screened) {
            proposal.sentence =
                tally::excerpt(own.trim_start_matches(|c: char| !c.is_alphanumeric()), &proposal.words);
        }
    }
    let mut offers = Offers { titles, ..Offers::default() };
    for keyword in keywords.extract_if(.., |_| genre == Genre::Cv) {
        if keyword.is_telling { &mut offers.keywords } else { &mut offers.further }.push(keyword.text);
    }
    Extraction {
        offers,
        other_work,
        employment,
        education: (genre == Genre::Cv).then(|| education::of(&outline)).flatten(),
        aside: outline.aside,
        ignored: outline.ignored,
        keywords: keywords.into_iter().map(|keyword| (keyword.text, keyword.weight)).collect(),
        title: outline.title,
        occupations,
        skills,
        unread,
        is_cut: outline.is_cut,
        language,
        is_title_doubtful,
        passages,
        other_demands: outline.other_demands,
    }
}
