//! Clauses: the scope of a negation, of "preferred", and of a stated level.

use std::ops::Range;

use super::{
    Genre, Importance, level,
    patterns::Cues,
    sections::{Section, Sentence},
    words::{self, Word},
};
use crate::skill::Level;

/// A part of a sentence that has one importance.
pub(super) struct Clause<'t> {
    pub text: &'t str,
    pub words: Vec<Word<'t>>,
    pub cues: Cues,
    pub importance: Importance,
    /// For each word, whether it is negated.
    pub denied: Vec<bool>,
    /// Whether it is in a list of skills or requirements.
    pub is_listed: bool,
}

pub(super) fn split(sentence: &Sentence, genre: Genre, is_english: bool) -> Vec<Clause<'_>> {
    let clause = |text| {
        let words = words::split(text);
        let cues = Cues::of(&words);
        let is_wish = words.first().is_some_and(|word| word.is_in(WISHES))
            || words.last().is_some_and(|word| word.is_in(GAINS) || word.is_in("preferably ideally"));
        // Not `a degree, plus 7 years of experience`.
        let is_sum = |at: Range<usize>| {
            words[at.start].is_in("plus") && words.get(at.end).is_some_and(|next| !next.follows_break)
        };
        let importance = match sentence.section {
            _ if genre != Genre::Advert => Importance::Duty,
            _ if is_wish || !cues.spans("optional").all(is_sum) => Importance::Preferred,
            Section::Preferred => Importance::Preferred,
            Section::Skills => Importance::Required,
            _ if cues
                .spans("mandatory")
                .any(|at| at.start == 0 || !words[at.start - 1].is_in("as when if where")) =>
            {
                Importance::Required
            }
            _ if cues.has("qualification") || is_experience(&words) => Importance::Required,
            _ => Importance::Duty,
        };
        let is_listed = matches!(sentence.section, Section::Skills | Section::Preferred);
        Clause { text, denied: denied(&words, &cues, is_english), words, cues, importance, is_listed }
    };
    sentence.text.split(';').flat_map(parts).map(clause).filter(|clause| !clause.words.is_empty()).collect()
}

/// Whether a short clause asks for experience wherever it stands: `Payroll experience (Sage)`.
fn is_experience(words: &[Word<'_>]) -> bool {
    let theirs = "customer user guest patient client learning student employee shopping gain great";
    words.len() <= ITEM_WORDS
        && words.first().is_some_and(|first| !super::support::is_verb(first) && !first.is_in("you we"))
        && words.windows(2).any(|pair| pair[1].is_in("experience") && !pair[0].is_in(theirs))
}

/// Words of a short clause.
const ITEM_WORDS: usize = 12;

const WISHES: &str = "preferably ideally idealerweise idealement";

const GAINS: &str = "plus advantage bonus";
/// Words that begin a requirement of its own after a comma.
const SUBJECTS: &str = "experience knowledge familiarity exposure understanding proficiency any some";

/// Splits before `but` and `ideally`, after `… required,`, before a wish that has its own subject, and around one in brackets.
fn parts(text: &str) -> Vec<&str> {
    let words = words::split(text);
    let cues = Cues::of(&words);
    let is_verdict = |at: usize| {
        cues.covers("mandatory", at) || cues.covers("optional", at) || words[at].is_in("needed necessary")
    };
    let is_wish = |at: usize| {
        let is_last = words.get(at + 1).is_none_or(|next| next.follows_break);
        cues.covers("optional", at) || words[at].is_in(GAINS) && is_last
    };
    let (mut starts, mut is_in_remark) = (vec![0], false);
    for (at, word) in words.iter().enumerate().skip(1) {
        let is_contrast = word.is_in("but however although though whereas aber mais pero");
        let is_idiom = cues.covers("no negation", at + 1) || cues.covers("optional", at + 1);
        let follows_verdict =
            at > 1 && is_verdict(at - 1) && (word.follows_break || word.is_in("and")) && !is_contrast;
        let is_remark = text[..word.at.start].ends_with('(')
            && !cues.covers("optional", at)
            && (at + 1..words.len())
                .any(|later| is_wish(later) && !text[word.at.start..words[later].at.start].contains(')'));
        let follows_remark = is_in_remark && text[words[at - 1].at.end..word.at.start].contains(')');
        is_in_remark = is_remark || is_in_remark && !follows_remark;
        let is_further_wish = (word.is_in(SUBJECTS) || word.is_in("with"))
            && text[..word.at.start].trim_end().ends_with(',')
            && (at + 1..words.len())
                .take_while(|later| !words[*later].follows_break && !words[*later].is_in(SUBJECTS))
                .any(is_wish)
            && !(0..at).any(|earlier| words[earlier].follows_break && words[earlier].is_in(SUBJECTS));
        if (is_contrast && !is_idiom)
            || (word.is_in(WISHES) && at + 1 < words.len())
            || follows_verdict
            || is_remark
            || follows_remark
            || is_further_wish
        {
            starts.push(word.at.start);
        }
    }
    starts.push(text.len());
    starts.windows(2).map(|pair| text[pair[0]..pair[1]].trim()).collect()
}

/// A negation reaches to the end of its clause. `… is not needed` and `… : none` also reach back.
fn denied(words: &[Word<'_>], cues: &Cues, is_english: bool) -> Vec<bool> {
    let mut denied = vec![false; words.len()];
    let negations = cues.spans(if is_english { "negation" } else { "foreign negation" });
    for span in negations.filter(|span| !cues.covers("no negation", span.start)) {
        let ahead = &words[span.end..];
        let is_predicate = ahead.iter().take(2).any(|word| {
            word.is_in("needed required necessary requirement expected erforderlich notig requis")
        });
        let is_rating =
            words[span.start].follows_break && ahead.len() == 1 && ahead[0].is_in("experience knowledge");
        let start = match words[span.start].is_in("no") {
            _ if is_rating => (0..span.start).rfind(|at| words[*at].follows_break).unwrap_or(0),
            // `A, B and C are not needed` denies the list; `you know A, B is not needed` only its last part.
            false
                if is_predicate
                    && span.start > 0
                    && words[span.start - 1].is_in("is")
                    && !words.iter().any(|word| word.is_in("or")) =>
            {
                (0..span.start).rfind(|at| words[*at].follows_break).unwrap_or(0)
            }
            false if is_predicate => 0,
            _ => span.start,
        };
        let is_aside =
            words[span.start].is_in("without") || (span.start > 0 && words[span.start - 1].is_in("with"));
        let resumes = |at: &usize| {
            let (word, follows_and) = (&words[*at], words[at - 1].is_in("and"));
            let is_new_statement = word.is_in("i you we just only must") || word.key.ends_with("ed");
            (word.follows_break || follows_and) && (is_aside || is_new_statement)
        };
        denied[start..(span.end..words.len()).find(resumes).unwrap_or(words.len())].fill(true);
    }
    denied
}

impl Clause<'_> {
    /// The text of some words.
    pub fn text_of(&self, span: &Range<usize>) -> &str {
        &self.text[self.words[span.start].at.start..self.words[span.end - 1].at.end]
    }

    /// The level stated after a skill: `Excel (advanced)`, `SQL 4/5`, `German at level B2`.
    pub fn level_after(&self, span: &Range<usize>, is_language: bool) -> Option<Level> {
        let rest = self.text[self.words[span.end - 1].at.end..]
            .trim_start_matches([' ', ':', '(', '[', '-', '–', '—', '|']);
        let remark = rest.split([',', ')', ']', '|', '(']).next()?.trim_end_matches(['.', ' ']);
        let fluency =
            || words::split(remark).iter().take(3).take_while(|word| !word.is_in("and or")).find_map(fluency);
        // In prose a percentage is a result, not a rating.
        let rating = level::of_text(remark.trim_end_matches(" level"))
            .filter(|_| self.is_listed || !remark.ends_with('%'));
        rating.or_else(|| is_language.then(fluency)?)
    }

    /// The level stated before a skill, and whether it extends over a list: `expert in A, B and C`.
    pub fn level_before(&self, span: &Range<usize>, is_name: bool, genre: Genre) -> Option<(Level, bool)> {
        let links = "in with of at knowledge understanding level skills proficiency command user experience";
        let at = (0..span.start).rfind(|at| !self.words[*at].is_in(links))?;
        let word = &self.words[at];
        let gap = &self.text[word.at.end..self.words[span.start].at.start];
        let extends = at + 1 < span.start || gap.contains(':');
        let level = match word.key.as_str() {
            _ if gap.contains([',', ')', '|']) || !(extends || is_name) => return None,
            "extensive" | "excellent" | "depth" | "deep" | "profound" | "mastery" => Level::try_from(4).ok(),
            "good" if at > 0 && self.words[at - 1].is_in("very") => Level::try_from(4).ok(),
            // An advert asks for 2 to 4: the ends of the scale would admit everybody or nobody.
            "basic" | "basics" | "some" if genre == Genre::Advert => Level::try_from(2).ok(),
            "expert" if genre == Genre::Advert => Level::try_from(4).ok(),
            "familiar" | "familiarity" => Level::try_from(2).ok(),
            // Adverts say `proficient` of any working knowledge.
            "proficient" if genre == Genre::Advert => None,
            "basic" | "beginner" | "intermediate" | "advanced" | "proficient" | "expert" => {
                level::of_text(&word.key)
            }
            "fluent" | "fluency" | "conversational" => fluency(word),
            "native" if at == 0 || word.follows_break => fluency(word),
            _ => None,
        };
        Some((level?, extends))
    }
}

/// The level in a statement of fluency, such as `Native speaker` or `B2`.
#[doc(hidden)]
pub fn language_level(text: &str) -> Option<Level> {
    words::split(text).iter().take_while(|word| !word.is_in("no non not")).find_map(fluency)
}

/// CEFR grades and the usual words for command of a language.
fn fluency(word: &Word<'_>) -> Option<Level> {
    let grades = [
        "a1",
        "a2 conversational",
        "b1 b2",
        "c1 fluent fluency fliessend fließend courant fluido",
        "c2 native mother muttersprache maternelle nativo",
    ];
    grades
        .iter()
        .zip(1u8..)
        .find(|(names, _)| word.is_in(names))
        .and_then(|(_, level)| Level::try_from(level).ok())
}
