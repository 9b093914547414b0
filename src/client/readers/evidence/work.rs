//! Which skills a document shows at work. The extractor finds the mentions, with the document's topic; this keeps those
//! that were done or used.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::LazyLock,
};

use knackmesh_protocol::{
    extraction::{Context, Phrases, Proposal, is_trait, sentences},
    linking::Linker,
    skill::SkillId,
    vocabulary::{Kind, Skill, Vocabulary, licence},
};

use super::{
    senses::Senses,
    statements::{self, PREPOSITIONS, Statement, key},
};
use crate::files::{
    date::is_date_word,
    document::{Document, Format},
    is_in,
};

/// Verbs whose object is the work itself: `completed the payroll`.
const DOING: &str = "administered built carried completed conducted created delivered designed developed did done drafted filed finalised finalized finished gave given handled implemented issued led made managed performed posted prepared processed produced provided ran recorded run submitted taken took undertaken undertook updated worked written wrote";
/// Verbs whose object is a tool: `drove the forklift`.
const USING: &str = "administered applied configured deployed driven drove operated programmed used using";
/// Verbs that take a product before their object: `wrote Python scripts`.
const BUILDING: &str = "built created developed implemented written wrote";
/// The first words of skills that are about a tool, and of skills that make a document.
const TOOL_SKILLS: &str = "drive manoeuvre operate use";
const WRITING_SKILLS: &str = "create draft prepare produce write";
/// Words after a skill that leave it the thing that was done. `payroll training` is not payroll.
const TRAILERS: &str = "and or work works task tasks duties run report reports pack today yesterday again";
const TITLE_WORDS: usize = 8;
const HEADING_WORDS: usize = 6;
/// Words of headings above work that is still to do, and above work that was done.
const PLANS: &str = "objective objectives goal goals plan plans planned next todo to-do upcoming future tomorrow follow-up follow \
    speculations agenda blockers questions references resources legend";
const RESULTS: &str = "did done completed accomplished accomplishments achieved achievements progress performed activities record work tasks";
/// The cosine with the document, in thousandths, from which a skill that was done counts, and one that keeps being named.
pub(super) const PLAUSIBLE: i32 = 100;
const CENTRAL: i32 = 180;
/// The sentences that must name a skill for that. For an activity, one heading is enough.
const RECURRING: usize = 2;
/// The same for an activity in notes without a past tense, such as a laboratory's.
const RECURRING_IN_NOTES: usize = 3;

pub(super) const PHRASE_TABLE: &str = include_str!("work.txt");
static PHRASES: LazyLock<Phrases> = LazyLock::new(|| Phrases::read(PHRASE_TABLE));
pub static ACTIVITIES: LazyLock<BTreeSet<&str>> = LazyLock::new(|| PHRASES.labels().collect());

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
pub fn other_kind(document: &Document) -> Option<&'static str> {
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

pub struct Work<'v> {
    pub vocabulary: &'v Vocabulary,
    pub linker: Linker,
    /// Of the document that is being read.
    senses: Senses,
}

/// A skill at work in a sentence.
pub struct Shown {
    pub skill: SkillId,
    /// From 0.
    pub line: usize,
    pub sentence: String,
}

/// How a statement bears on a skill that it names.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Bearing {
    Done,
    Named,
}

/// A skill, and the text on both sides of the words that name it.
struct Mention<'a> {
    skill: &'a Skill,
    words: &'a str,
    before: &'a str,
    after: &'a str,
}

impl<'v> Work<'v> {
    pub fn new(vocabulary: &'v Vocabulary) -> Self {
        Work { vocabulary, linker: Linker::new(), senses: Senses::default() }
    }

    /// What a document shows, in its order. A skill that statements only name counts if the document is about it.
    pub fn of_document(&mut self, text: &str) -> Vec<Shown> {
        let context = Context::of(text, self.vocabulary).with_phrases(&PHRASES);
        let title = text.lines().next().unwrap_or_default();
        let by_title = self
            .of_title(title, &context)
            .into_iter()
            .map(|skill| (Bearing::Done, Shown { skill, line: 0, sentence: title.to_owned() }));
        let (mut found, mut section, mut is_report) = (Vec::from_iter(by_title), Section::Other, false);
        // Reports repeat their sentences.
        let mut known = BTreeMap::<Statement, Vec<(SkillId, Bearing)>>::new();
        for (line, text) in text.lines().enumerate() {
            section = Section::headed(text).unwrap_or(section);
            for sentence in sentences(text) {
                let mut stated = statements::of(&sentence);
                if stated.is_empty() && section == Section::Results && text.starts_with("- ") {
                    stated.extend(statements::of_entry(&sentence));
                }
                is_report |= !stated.is_empty();
                let mut skills = Vec::new();
                for statement in stated {
                    skills.extend_from_slice(
                        known.entry(statement).or_insert_with_key(|one| self.of_statement(one, &context)),
                    );
                }
                if section != Section::Plans && statements::of_entry(&sentence).is_some() {
                    skills.extend(self.mentioned(&sentence, &context, |mention| {
                        let is_tool = is_product(mention.skill)
                            && mention.words.len() > 2
                            && mention.words.contains(char::is_uppercase);
                        (mention.is_activity() || is_tool).then_some(Bearing::Named)
                    }));
                }
                let shown = |(skill, bearing)| (bearing, Shown { skill, line, sentence: sentence.clone() });
                found.extend(skills.into_iter().map(shown));
            }
        }
        let doubtful = std::mem::take(&mut self.senses).doubtful(text, self.vocabulary);
        found.retain(|(_, one)| !doubtful.contains(&one.skill));
        let mut named = BTreeMap::<SkillId, BTreeSet<String>>::new();
        for (_, one) in &found {
            named.entry(one.skill.clone()).or_default().insert(one.sentence.clone());
        }
        let counts = |(bearing, one): &(Bearing, Shown)| {
            let is_product = self.vocabulary.get(&one.skill).is_some_and(is_product);
            let is_activity = ACTIVITIES.contains(self.vocabulary.label(&one.skill));
            let least = match (is_report, is_activity) {
                (true, true) if is_heading(&one.sentence) => 1,
                (true, _) => RECURRING,
                (false, true) => RECURRING_IN_NOTES,
                (false, false) => usize::MAX,
            };
            // In a diary, other matters dilute the topic.
            let is_insisted = is_report && is_activity && named[&one.skill].len() >= RECURRING_IN_NOTES;
            let is_topic = || is_product || is_insisted || context.nearness(&one.skill) >= CENTRAL;
            *bearing == Bearing::Done || named[&one.skill].len() >= least && is_topic()
        };
        let mut counted: Vec<(Bearing, Shown)> = found.into_iter().filter(counts).collect();
        // A sentence that only names a skill is quoted if none reports it.
        let done: BTreeSet<SkillId> = counted
            .iter()
            .filter(|(bearing, _)| *bearing == Bearing::Done)
            .map(|(_, one)| one.skill.clone())
            .collect();
        counted.retain(|(bearing, one)| *bearing == Bearing::Done || !done.contains(&one.skill));
        counted.into_iter().map(|(_, shown)| shown).collect()
    }

    fn of_statement(&mut self, statement: &Statement, context: &Context<'_>) -> Vec<(SkillId, Bearing)> {
        let text = format!("{} {}", statement.verb, statement.rest);
        let judge = |mention: &Mention<'_>| {
            let skill = mention.skill;
            let bearing = match mention.is_activity() || mention.is_done(&statement.verb) {
                true if is_product(skill) || context.nearness(&skill.id) >= PLAUSIBLE => Bearing::Done,
                false if !is_product(skill) || mention.words.contains(char::is_uppercase) => Bearing::Named,
                _ => return None,
            };
            let is_other_verb = skill.kind == Kind::Skill
                && !text.to_lowercase().contains(mention.label_verb().trim_end_matches(['e', 'y']));
            Some((bearing, mention.is_activity(), is_other_verb))
        };
        let found = self.mentioned(&text, context, judge);
        // Who changed the oil and its filter did not also wash oils.
        let has_activity = found.iter().any(|(_, (_, is_activity, _))| *is_activity);
        let kept = found
            .into_iter()
            .filter(|(_, (_, is_activity, is_other_verb))| *is_activity || !(has_activity && *is_other_verb));
        kept.map(|(skill, (bearing, ..))| (skill, bearing)).collect()
    }

    /// The skills whose product a document is, by its title: `Management accounts, March 2026`.
    fn of_title(&mut self, title: &str, context: &Context<'_>) -> Vec<SkillId> {
        let words: Vec<&str> = title.split_whitespace().filter(|word| !is_date_word(&key(word))).collect();
        if words.len() > TITLE_WORDS || title.ends_with(['.', '?']) {
            return Vec::new();
        }
        let found = self.mentioned(&words.join(" "), context, |mention| {
            (is_in(mention.label_verb(), WRITING_SKILLS) && mention.is_object() && mention.is_head())
                .then_some(())
        });
        found.into_iter().map(|(skill, ())| skill).collect()
    }

    fn mentioned<T>(
        &mut self,
        text: &str,
        context: &Context<'_>,
        judge: impl Fn(&Mention<'_>) -> Option<T>,
    ) -> Vec<(SkillId, T)> {
        let kept = |Proposal { skill: id, words, .. }| {
            let (before, after) = text.split_once(&words)?;
            let skill = self.vocabulary.get(&id)?;
            self.senses.add(skill, &words, after);
            let is_work = skill.kind != Kind::Language && !licence::is_exact(&id) && !is_trait(&skill.label);
            Some((id, judge(&Mention { skill, words: &words, before, after }).filter(|_| is_work)?))
        };
        context.read(text, &mut self.linker).into_iter().filter_map(kept).collect()
    }
}

/// What stands under a heading.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Section {
    Results,
    Plans,
    Other,
}

impl Section {
    /// `None` if the line is no heading.
    fn headed(line: &str) -> Option<Section> {
        let words: Vec<String> = line.split_whitespace().map(key).collect();
        let has = |list| words.iter().any(|word| is_in(word, list));
        let is_heading =
            (1..=HEADING_WORDS).contains(&words.len()) && !line.starts_with("- ") && !line.ends_with('.');
        is_heading.then(|| match () {
            () if has(PLANS) && !has("accomplished achieved completed") => Section::Plans,
            () if has(RESULTS) => Section::Results,
            () => Section::Other,
        })
    }
}

fn is_heading(sentence: &str) -> bool {
    !sentence.ends_with('.') && sentence.split_whitespace().count() <= TITLE_WORDS
}

pub(super) fn is_product(skill: &Skill) -> bool {
    skill.kind == Kind::Technology || skill.label.starts_with(char::is_uppercase)
}

impl Mention<'_> {
    fn is_done(&self, verb: &str) -> bool {
        let is_product = is_product(self.skill);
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

    /// Whether it is named by a phrase for doing it.
    fn is_activity(&self) -> bool {
        ACTIVITIES.contains(self.skill.label.as_str())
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
