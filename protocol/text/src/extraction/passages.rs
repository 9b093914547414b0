//! The clauses of an advert with what each names and what it leaves over, for callers that quote its own words.

use std::ops::Range;

use super::{
    Importance,
    clauses::Clause,
    mentions::{self, Mention, Source},
    names,
    sections::{Section, Sentence},
    topic::Topic,
    words::Word,
};
use crate::skill::SkillId;

/// Stop words, in English and German. Articles are no words here.
const STOP_WORDS: &str = "and or of in on at to for with within from by as into across about is are be been being will ll \
    would should can you your we they it this that these those who both also all any some such like e.g eg i.e ie etc \
    including include other not but limited plus well very one \
    und oder mit im von zu zur zum fur der die das den dem des ein eine einen einer sie du ihr sowie als uber";
/// Words that only ask, or praise what is asked for: `proven experience with`. Model-labelled.
const ASKING: &str = "experience experienced knowledge knowledgeable understanding skill skilled ability able proficiency \
    proficient familiar familiarity expertise competence competency competent confident comfortable background command \
    use using work hold holder have has possess bring need require requirement must essential mandatory necessary \
    willing willingness candidate applicant role position job demonstrate demonstrable proven previous prior relevant practical hands \
    strong good great excellent solid sound thorough extensive deep depth high highly level valid current active full \
    basic intermediate advanced expert fluent fluency \
    erfahrung erfahrungen kenntnisse gute guter sehr sichere sicherer umgang fundierte erforderlich gultiger gultige";
/// Words by which a negation waives something, where others forbid it: `no more than three points`.
const WAIVING: &str = "need require requirement necessary expect experience erforderlich notig";

/// A clause of an advert.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passage {
    /// As it is written.
    pub text: String,
    /// The line on which its paragraph starts, from 1.
    pub line: usize,
    /// How much the advert insists on it.
    pub importance: Importance,
    /// Whether it is below a heading of requirements.
    pub is_listed: bool,
    /// Skills and licences, in order, each with the bytes of `text` that name it.
    pub named: Vec<(SkillId, Range<usize>)>,
    /// The bytes of the words that name none of these, and do more than ask.
    pub left_over: Vec<Range<usize>>,
    /// The bytes of the runs of those words that are written like names.
    pub unknown_names: Vec<Range<usize>>,
    /// The bytes at which a degree is mentioned.
    pub degrees: Vec<usize>,
    /// The byte at which its first negated word starts.
    pub negated_from: Option<usize>,
}

impl Passage {
    pub(super) fn of(
        clause: &Clause<'_>,
        mentions: &[Mention],
        sentence: &Sentence,
        topic: &Topic<'_>,
    ) -> Passage {
        let start = |word: usize| clause.words[word].at.start;
        let bytes = |words: Range<usize>| start(words.start)..clause.words[words.end - 1].at.end;
        let is_left = left_over(clause, mentions);
        // Not `a high degree of accuracy`.
        let is_degree = |at: &Range<usize>| {
            !clause.words[at.start].is_in("degree") || clause.words.get(at.end).is_none_or(|w| !w.is_in("of"))
        };
        let left = clause.words.iter().zip(&is_left).filter(|(_, is_left)| **is_left);
        Passage {
            text: clause.text.to_owned(),
            line: sentence.line,
            importance: clause.importance,
            is_listed: sentence.section == Section::Skills,
            named: mentions.iter().map(|one| (one.skill.clone(), bytes(one.span()))).collect(),
            left_over: left.map(|(word, _)| word.at.clone()).collect(),
            unknown_names: unknown_names(clause, mentions, &is_left, topic).into_iter().map(bytes).collect(),
            degrees: clause.cues.spans("degree").filter(is_degree).map(|words| start(words.start)).collect(),
            negated_from: clause.denied.iter().position(|is_denied| *is_denied).map(start),
        }
    }
}

/// For each word, whether it is left over.
fn left_over(clause: &Clause<'_>, mentions: &[Mention]) -> Vec<bool> {
    let has = |list: &str| clause.words.iter().any(|word| word.is_form_of(list));
    let is_waived = has(WAIVING) && !has("must");
    let says_more = |(word, is_denied): (&Word<'_>, &bool)| {
        !(word.is_in(STOP_WORDS) || word.is_form_of(ASKING) || *is_denied && is_waived)
    };
    let mut is_left = Vec::from_iter(clause.words.iter().zip(&clause.denied).map(says_more));
    for at in mentions.iter().flat_map(|one| &one.words) {
        is_left[*at] = false;
    }
    is_left
}

/// Runs of capitalised words that are left over. A capital says nothing at the start of a clause, in a line in which every
/// word has one, or in a German noun.
fn unknown_names(
    clause: &Clause<'_>,
    mentions: &[Mention],
    is_left: &[bool],
    topic: &Topic<'_>,
) -> Vec<Range<usize>> {
    let (words, excluded) = (&clause.words, mentions::excluded(clause, topic.genre));
    let has_capital = |word: &Word<'_>| word.text.contains(char::is_uppercase);
    let is_prose = words.iter().any(|word| !has_capital(word) && word.text.len() > 3);
    let is_odd = |word: &Word<'_>| {
        let has_inner_capital = word.text.chars().skip(1).any(char::is_uppercase);
        has_inner_capital && clause.text.contains(char::is_lowercase)
            || topic.is_english && has_capital(word) && !names::is_common(word)
    };
    let is_joined =
        |at: usize| at > 0 && matches!(&clause.text[words[at - 1].at.end..words[at].at.start], " " | "-");
    let mut runs = Vec::<Range<usize>>::new();
    for (at, word) in words.iter().enumerate().filter(|(at, _)| is_left[*at] && !excluded[*at]) {
        let is_marked = is_odd(word) || topic.is_english && has_capital(word) && (at > 0 || !is_prose);
        match runs.last_mut().filter(|run| run.end == at && is_joined(at)) {
            Some(run) if is_marked || word.text.starts_with(char::is_numeric) => run.end += 1,
            _ => runs.extend(is_marked.then_some(at..at + 1)),
        }
    }
    // `Level 3` beside `AAT` is its grade.
    let is_grade = |run: &Range<usize>| {
        let mut licences = mentions.iter().filter(|one| one.source == Source::Licence).map(Mention::span);
        licences
            .any(|at| at.end == run.start && is_joined(at.end) || at.start == run.end && is_joined(run.end))
    };
    runs.retain(|run| {
        (is_prose || words[run.clone()].iter().any(is_odd))
            && !is_grade(run)
            && !clause.cues.covers("degree", run.end)
            && !topic.employer.is_meant(clause, run)
    });
    runs
}
