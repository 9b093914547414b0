//! Which skills a document shows at work. The extractor finds the mentions; this keeps those that were done or used.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    extraction::{Genre, extract},
    linking::Linker,
    skill::SkillId,
    vocabulary::{Kind, Skill, Vocabulary, licence},
};

use super::{
    dates::{is_date_word, is_in},
    statements::{PREPOSITIONS, Statement, key},
};
use crate::files::document::{Document, Format};

/// Verbs whose object is the work itself: `completed the payroll`.
const DOING: &str = "administered built carried completed conducted created delivered designed developed did done drafted filed finalised finalized finished gave given handled implemented issued led made managed performed posted prepared processed produced provided ran recorded run submitted taken took undertaken undertook updated written wrote";
/// Verbs whose object is a tool: `drove the forklift`.
const USING: &str = "administered applied configured deployed driven drove operated programmed used";
/// Verbs that take a product before their object: `wrote Python scripts`.
const BUILDING: &str = "built created developed implemented written wrote";
/// The first words of skills that are about a tool, and of skills that make a document.
const TOOL_SKILLS: &str = "drive manoeuvre operate use";
const WRITING_SKILLS: &str = "create draft prepare produce write";
/// Words after a skill that leave it the thing that was done. `payroll training` is not payroll.
const TRAILERS: &str = "and or work works task tasks duties run report reports pack today yesterday again";
const TITLE_WORDS: usize = 8;

/// Kinds of documents that name skills without showing work: how a first line begins, and phrases anywhere.
const NOT_WORK: [(&str, &[&str], &[&str]); 4] = [
    (
        "an invoice or an order",
        &[
            "invoice",
            "tax invoice",
            "vat invoice",
            "receipt",
            "quotation",
            "quote",
            "purchase order",
            "delivery note",
        ],
        &[
            "amount due:",
            "total due:",
            "balance due:",
            "bill to:",
            "invoice to:",
            "invoice number:",
            "invoice no:",
        ],
    ),
    (
        "a job advert",
        &["vacancy", "job advert", "job description"],
        &[
            "\nabout us\n",
            "\nabout the role",
            "\nwhat we offer",
            "\nperson specification",
            "we are hiring",
            "we're hiring",
            "how to apply",
            "apply now",
            "ideal candidate",
            "successful candidate",
            "send your cv",
        ],
    ),
    (
        "teaching material",
        &[
            "chapter",
            "textbook",
            "handbook",
            "manual",
            "tutorial",
            "syllabus",
            "exercise",
            "worked example",
            "case study",
        ],
        &["isbn ", "isbn:", "in this chapter", "in this tutorial", "you will learn"],
    ),
    (
        "a CV",
        &[
            "cv",
            "curriculum vitae",
            "resume",
            "résumé",
            "work experience",
            "professional experience",
            "employment history",
        ],
        &[],
    ),
];

/// What a document is, if it is of a kind that shows nobody's work.
pub(super) fn other_kind(document: &Document) -> Option<&'static str> {
    /// The lines in which a document says what it is.
    const HEAD_LINES: usize = 8;
    if document.format == Format::JobPosting {
        return Some("a job advert");
    }
    let text = document.text.to_lowercase();
    // `Invoice 2041` and `Invoice no. 7` are headings; `Invoice processing improved` is not.
    let is_headed = |heading: &&str| {
        let mut rests = text.lines().take(HEAD_LINES).filter_map(|line| line.strip_prefix(*heading));
        rests.any(|rest| match rest.split_whitespace().next() {
            None => true,
            Some(_) if rest.starts_with(char::is_alphanumeric) => false,
            Some(next) => !next.chars().all(char::is_alphabetic) || is_in(next, "no number date to for of"),
        })
    };
    let mut kinds = NOT_WORK.iter();
    let kind = kinds.find(|(_, headings, phrases)| {
        headings.iter().any(is_headed) || phrases.iter().any(|phrase| text.contains(phrase))
    });
    kind.map(|(kind, ..)| *kind)
}

pub(super) struct Work<'v> {
    vocabulary: &'v Vocabulary,
    linker: Linker,
    /// Reports repeat their sentences month after month.
    known: BTreeMap<Statement, Vec<SkillId>>,
}

/// A skill, and the text on both sides of the words that name it.
struct Mention<'a> {
    skill: &'a Skill,
    before: &'a str,
    after: &'a str,
}

impl<'v> Work<'v> {
    pub fn new(vocabulary: &'v Vocabulary) -> Self {
        Work { vocabulary, linker: Linker::new(), known: BTreeMap::new() }
    }

    /// The skills that a statement shows.
    pub fn of_statement(&mut self, statement: Statement) -> Vec<SkillId> {
        if let Some(skills) = self.known.get(&statement) {
            return skills.clone();
        }
        let text = format!("{} {}", statement.verb, statement.rest);
        let skills = self.mentioned(&text, |mention| mention.is_done(&statement.verb));
        self.known.insert(statement, skills.clone());
        skills
    }

    /// The skills whose product a document is, by its title: `Management accounts, March 2026`.
    pub fn of_title(&mut self, title: &str) -> Vec<SkillId> {
        let words: Vec<&str> = title.split_whitespace().filter(|word| !is_date_word(&key(word))).collect();
        if words.len() > TITLE_WORDS || title.ends_with(['.', '?']) {
            return Vec::new();
        }
        self.mentioned(&words.join(" "), |mention| {
            is_in(mention.label_verb(), WRITING_SKILLS) && mention.is_object() && mention.is_head()
        })
    }

    fn mentioned(&mut self, text: &str, counts: impl Fn(&Mention<'_>) -> bool) -> Vec<SkillId> {
        let found = extract(text, Genre::Plain, &mut self.linker, self.vocabulary).skills;
        let kept = found.into_iter().filter_map(|proposal| {
            let (before, after) = text.split_once(&proposal.words)?;
            let skill = self.vocabulary.get(&proposal.skill)?;
            let is_work = skill.kind != Kind::Language && !licence::is_exact(&skill.id);
            (is_work && counts(&Mention { skill, before, after })).then_some(proposal.skill)
        });
        kept.collect()
    }
}

impl Mention<'_> {
    fn is_done(&self, verb: &str) -> bool {
        let is_product =
            self.skill.kind == Kind::Technology || self.skill.label.starts_with(char::is_uppercase);
        let is_tool = is_product || is_in(self.label_verb(), TOOL_SKILLS);
        let is_own_verb = self.skill.kind == Kind::Skill
            && verb.starts_with(self.label_verb().trim_end_matches(['e', 'y']));
        let is_working = is_in(verb, DOING) || is_in(verb, USING);
        let mut before =
            self.before.split_whitespace().map(key).filter(|word| !is_in(word, "a an the our my"));
        match before.next_back().as_deref() {
            // The verb is part of the mention: `reconciled the accounts`.
            None => true,
            Some("using") => true,
            Some("in" | "with") => is_tool && is_working && self.is_head(),
            _ if !self.is_object() => false,
            _ if is_product && is_in(verb, BUILDING) => true,
            _ => self.is_head() && (is_own_verb || is_in(verb, USING) || (!is_tool && is_working)),
        }
    }

    fn label_verb(&self) -> &str {
        self.skill.label.split(' ').next().unwrap_or_default()
    }

    /// Whether no preposition precedes it, as one does in `repairs to the forklift`.
    fn is_object(&self) -> bool {
        !self.before.split_whitespace().any(|word| is_in(&key(word), PREPOSITIONS))
    }

    /// Whether it ends its noun phrase, which `forklift` does not in `the forklift lease`.
    fn is_head(&self) -> bool {
        let next = self.after.split_whitespace().next().unwrap_or_default();
        let key = key(next);
        !next.starts_with(char::is_alphabetic)
            || is_in(&key, PREPOSITIONS)
            || is_in(&key, TRAILERS)
            || is_date_word(&key)
    }
}
