//! Sentences that report the writer's own finished work, rewritten to begin with their verb.
//!
//! `I welded the frame`, `Welded the frame`, `The frame was welded` and `Frame welded` all become `welded the frame`. Plans,
//! questions, denials, general truths and other people's work become nothing. English only.

use crate::files::{date::is_date_word, is_in};

const IRREGULAR: &str = "began bent got spent spun troubleshot rewrote built cut did done drew drawn drove driven dug fed found gave given held kept laid led made met oversaw overseen put ran run said sent set sold taught told took taken undertook undertaken wrote written";
/// Words that end as a past tense does.
const NOT_PAST: &str = "need feed speed seed proceed exceed indeed hundred shed embed";
/// Verbs after which the work is still to do, or was not the writer's.
const IDLE: &str = "asked attended bought cancelled canceled considered delayed discussed expected failed forgot hoped learned liked mentioned missed needed observed offered outsourced postponed proposed read received recommended refused requested required said skipped studied suggested told tried wanted watched";
/// Words that make a whole sentence hypothetical or general.
const SUPPOSING: &str = "if unless suppose supposing imagine assume assuming whether example you usually typically traditionally historically often";
/// Finite verbs of the present, and words that deny or defer.
const UNFINISHED: &str = "is are has have be can cannot could may might must shall should will would no not none neither never nothing";
/// Words by which an entry is about other people, or not done.
const OPEN: &str = "he she they by will would should must could might i'll we'll need needs want plan hope next no not never";
const FILLERS: &str = "also already just then again all both now";
const TIMES: &str = "today yesterday this last morning afternoon evening night week month in at";
pub const PREPOSITIONS: &str = "about across after against as at before between by during for from in into of on over per regarding through to under using via with within without that which who where when because";

/// Something that was done.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Statement {
    /// In lower case.
    pub verb: String,
    /// The object, then whatever else the clause says.
    pub rest: String,
}

/// A word in lower case, without the punctuation around it.
pub fn key(word: &str) -> String {
    word.trim_matches(|c: char| !c.is_alphanumeric()).to_lowercase().replace('’', "'")
}

struct Word<'t> {
    text: &'t str,
    key: String,
}

impl Word<'_> {
    fn is_in(&self, list: &str) -> bool {
        is_in(&self.key, list)
    }

    fn is_past(&self) -> bool {
        (self.key.len() > 3 && self.key.ends_with("ed") && !self.is_in(NOT_PAST)) || self.is_in(IRREGULAR)
    }

    fn is_filler(&self) -> bool {
        self.is_in(FILLERS) || (self.key.ends_with("ly") && !self.is_in("nearly hardly supposedly"))
    }

    fn is_time(&self) -> bool {
        self.key.is_empty() || is_date_word(&self.key) || self.is_in(TIMES) || self.is_filler()
    }
}

/// Who acts in a clause, which a following `and VERB` inherits.
#[derive(Clone, Copy)]
enum Voice<'w> {
    Own,
    /// With the thing that was worked on.
    Passive(&'w [Word<'w>]),
}

/// The statements of one sentence.
pub fn of(sentence: &str) -> Vec<Statement> {
    let words: Vec<Word<'_>> =
        sentence.split_whitespace().map(|text| Word { text, key: key(text) }).collect();
    if sentence.ends_with('?') || words.iter().any(|word| word.is_in(SUPPOSING)) {
        return Vec::new();
    }
    let (mut found, mut inherited) = (Vec::new(), Some(Voice::Own));
    for clause in clauses(&words) {
        let read = read(clause, inherited);
        inherited = read.map(|(voice, _)| voice);
        found.extend(read.and_then(|(voice, verb)| statement(voice, &clause[verb..])));
    }
    found
}

/// Whether an English sentence is a plan, a question or a supposition.
pub fn is_unfinished(sentence: &str) -> bool {
    let is_open = |word: &str| is_in(word, "will i'll we'll should must would could if whether tomorrow");
    sentence.ends_with('?') || sentence.split_whitespace().any(|word| is_open(&key(word)))
}

/// An entry in a list of work that was done, in whatever tense: `install a switch`, `Jira administration`.
pub fn of_entry(sentence: &str) -> Option<Statement> {
    let words: Vec<Word<'_>> =
        sentence.split_whitespace().map(|text| Word { text, key: key(text) }).collect();
    let is_open = |word: &Word<'_>| word.is_in(SUPPOSING) || word.is_in(OPEN);
    let (first, rest) =
        words.split_first().filter(|_| !sentence.ends_with('?') && !words.iter().any(is_open))?;
    let is_idle = IDLE
        .split(' ')
        .any(|verb| first.key.len() > 2 && verb.starts_with(&first.key) && verb.len() <= first.key.len() + 3);
    let rest: Vec<&str> = rest.iter().map(|word| word.text).collect();
    (!is_idle).then(|| Statement { verb: first.key.clone(), rest: rest.join(" ") })
}

/// Splits at `and`, `but`, `then` or a comma where both sides have a verb.
fn clauses<'w>(words: &'w [Word<'w>]) -> Vec<&'w [Word<'w>]> {
    /// Words in which the subject of the next clause must end.
    const SUBJECT_WORDS: usize = 8;
    let is_link = |word: &Word<'_>| word.is_in("and but then");
    let (mut clauses, mut start, mut has_verb) = (Vec::new(), 0, false);
    for (at, word) in words.iter().enumerate() {
        let follows_link = at > 0 && (is_link(&words[at - 1]) || words[at - 1].text.ends_with(','));
        let has_subject = || {
            let mut subject = words[at..].iter().take(SUBJECT_WORDS).take_while(|word| !is_link(word));
            subject.any(|word| word.is_in("i we was were been"))
        };
        if has_verb && follows_link && !is_link(word) && (word.is_past() || has_subject()) {
            clauses.push(without_end(&words[start..at], is_link));
            (start, has_verb) = (at, false);
        }
        has_verb |= word.is_past();
    }
    clauses.push(&words[start..]);
    clauses
}

/// The voice of a clause and the position of its verb.
fn read<'w>(clause: &'w [Word<'w>], inherited: Option<Voice<'w>>) -> Option<(Voice<'w>, usize)> {
    let is_auxiliary = |word: &Word<'_>| word.is_filler() || word.is_in("has have had");
    let mut verbs = (0..clause.len()).filter(|at| clause[*at].is_past());
    // `I was soldering`, `we have been testing`, `I was able to flash`
    let is_continuous = |at: &usize| {
        let (is_ing, is_been) = (clause[*at].key.ends_with("ing"), clause[at - 1].is_in("been"));
        let lead = without_end(&clause[..*at], |word| is_auxiliary(word) || word.is_in("been"));
        let is_own = |words: &[Word<'_>], verbs| matches!(words, [.., subject, verb] if subject.is_in("i we") && verb.is_in(verbs));
        match lead {
            [before @ .., able, to] if able.is_in("able") && to.is_in("to") => {
                is_own(without_end(before, |word| word.is_filler()), "was were")
            }
            [before @ .., to] if to.is_in("to") => is_own(before, "managed started began continued"),
            [.., last] => is_ing && (is_own(lead, "was were am") || is_been && last.is_in("i we i've we've")),
            [] => false,
        }
    };
    let continuous = (1..clause.len()).find(is_continuous);
    if let Some(at) = continuous.filter(|at| {
        !clause[*at].is_in("going planning hoping thinking trying waiting looking learning reading")
    }) {
        return Some((Voice::Own, at));
    }
    let explicit = verbs.clone().find_map(|at| match without_end(&clause[..at], is_auxiliary) {
        [.., last] if last.is_in("i we i've we've") => Some((Voice::Own, at)),
        [subject @ .., last] if last.is_in("was were been") => {
            Some((Voice::Passive(without_end(subject, is_auxiliary)), at))
        }
        _ => None,
    });
    if explicit.is_some() {
        return explicit;
    }
    // Notes and logs leave out the subject or the auxiliary verb.
    let start = clause.iter().take_while(|word| word.is_time()).count();
    match (clause.get(start)?, verbs.next_back()?) {
        _ if clause[start..].iter().any(|word| word.is_in(UNFINISHED) || word.is_in("was were")) => None,
        (first, _) if first.is_past() => {
            Some((inherited?, start)).filter(|_| !is_general(&clause[start + 1..]))
        }
        (first, _) if first.is_in("the a an he she they it our his her their") => None,
        (_, last) if clause[last + 1..].iter().all(Word::is_time) && start + 2 <= last => {
            Some((Voice::Passive(&clause[start..last]), last))
        }
        _ => None,
    }
}

/// Whether the words after a participle have a verb of their own, which an `s` betrays: `Welded joints resist fatigue`.
fn is_general(words: &[Word<'_>]) -> bool {
    let has_article = words.first().is_some_and(|word| word.is_in("the a an all our my") || word.is_time());
    let length = words
        .iter()
        .take_while(|word| !word.is_in(PREPOSITIONS) && !word.is_in("and or") && !word.is_time())
        .count();
    let has_ending = |word: &Word<'_>| {
        word.text.ends_with('s') && !word.text.ends_with("ss") && !word.is_in("sales accounts goods")
    };
    !has_article && words[..length.saturating_sub(1)].iter().any(has_ending)
}

fn statement(voice: Voice<'_>, predicate: &[Word<'_>]) -> Option<Statement> {
    let (verb, rest) = predicate.split_first()?;
    let object = match voice {
        Voice::Own => &[][..],
        Voice::Passive(subject) => {
            let is_agent = |pair: &[Word<'_>]| {
                pair[0].is_in("by") && !pair[1].is_in("me us myself hand") && !pair[1].is_time()
            };
            let is_doubtful = |word: &Word<'_>| {
                word.is_in("i we")
                    || word.key.ends_with("n't")
                    || (word.is_in(UNFINISHED) && word.text != "May")
            };
            if rest.windows(2).any(is_agent) || subject.iter().any(is_doubtful) {
                return None;
            }
            // `After the review, the accounts were …`
            let is_introduced = subject.first()?.is_in(PREPOSITIONS);
            let comma = subject.iter().position(|word| word.text.ends_with(',')).filter(|_| is_introduced);
            let subject = &subject[comma.map_or(0, |at| at + 1)..];
            &subject[subject.iter().take_while(|word| word.is_time()).count()..]
        }
    };
    let is_deferred = rest.first().is_some_and(|word| word.is_in("to no none nothing neither"));
    let rest = rest.iter().take_while(|word| !word.is_in("will would i'll we'll should"));
    let words: Vec<&str> = object.iter().chain(rest).map(|word| word.text).collect();
    let rest = words.join(" ").trim_end_matches(['.', ',', '!']).to_owned();
    (!verb.is_in(IDLE) && (!is_deferred || !object.is_empty()))
        .then(|| Statement { verb: verb.key.clone(), rest })
}

fn without_end<'w>(words: &'w [Word<'w>], is_dropped: impl Fn(&Word<'_>) -> bool) -> &'w [Word<'w>] {
    &words[..words.len() - words.iter().rev().take_while(|word| is_dropped(word)).count()]
}
