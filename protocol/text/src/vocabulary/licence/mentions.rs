//! Mentions of licences in text: the longest name at each word, kept or dropped by its context.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    ops::Range,
    sync::LazyLock,
};

use super::{
    ROWS, list,
    words::{self, Word},
};

/// Words that may surround a name without changing its meaning.
const FILLERS: &str = "valid current active full clean unrestricted unencumbered state uk eu fully \
    registration qualification holder charterholder designation provider microsoft";
/// Words that mark an abbreviation beside them as a credential.
const CUES: &str = "registration qualification required preferred essential desirable equivalent plus valid active \
    hold holds holder designation member membership provider instructor finra accredited";
/// Before a name: it is not held, or not yet.
const UNHELD_BEFORE: &str = "study studying pursuing towards toward preparing aspiring part student trainee expired lapsed \
    provisional future undertake";
/// After a name: the same, or the name is part of another term.
const UNHELD_AFTER: &str = "candidate student students finalist prep preparation review pending progress expected expired \
    lapsed firm firms supervision applications renewals data statistics schedules directives orders staff assessor";
/// Before a name: it is another person's.
const OTHERS: &str = "supervision direction guidance supervised supervise supervising assist assists assisted assisting \
    supported supporting report reports reported reporting alongside notify notified notifying escalate escalated \
    escalating directed delegated under recruited per";
/// The same where "with" follows.
const OTHERS_WITH: &str = "work works worked working closely collaborate collaborated collaborating liaise liaised \
    liaising coordinate coordinated communicate communicated";
/// How many words before a name can say whose licence it is.
const CONTEXT_WORDS: usize = 5;

/// How much context a name needs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Certainty {
    /// None: `CISSP`.
    Clear,
    /// `?` in the table: running text needs a cue or a neighbouring licence. `ALS` is a disease, too.
    Ambiguous,
    /// `*` in the table: only with a word such as "licence". `forklift` alone is a skill.
    Subject,
}

struct Name {
    keys: Vec<String>,
    written: &'static str,
    certainty: Certainty,
    row: usize,
}

struct Mention {
    name: &'static Name,
    words: Range<usize>,
}

/// Names by their first word, longest first.
static NAMES: LazyLock<BTreeMap<String, Vec<Name>>> = LazyLock::new(|| {
    let mut index: BTreeMap<String, Vec<Name>> = BTreeMap::new();
    for (row, licence) in ROWS.iter().enumerate() {
        let label = licence.entry.label.as_str();
        for name in list(licence.names).chain([label]).chain(label.split_once(" (").map(|(short, _)| short)) {
            let (certainty, written) = match name.split_at_checked(1) {
                Some(("?", rest)) => (Certainty::Ambiguous, rest),
                Some(("*", rest)) => (Certainty::Subject, rest),
                _ => (Certainty::Clear, name),
            };
            let keys: Vec<String> = words::of(written).into_iter().map(|word| word.key).collect();
            index.entry(keys[0].clone()).or_default().push(Name { keys, written, certainty, row });
        }
    }
    for names in index.values_mut() {
        names.sort_by_key(|name| (Reverse(name.keys.len()), name.certainty));
    }
    index
});

/// The row that all of `text` names.
pub(super) fn whole(text: &str) -> Option<usize> {
    let words = words::of(text);
    let mentions = candidates(&words);
    let (mut rest, mut at) = (Vec::new(), 0);
    for mention in &mentions {
        rest.extend(&words[at..mention.words.start]);
        at = mention.words.end;
    }
    rest.extend(&words[at..]);
    let is_complete = rest.iter().any(|word| word.is_document())
        || mentions.iter().any(|mention| mention.name.certainty != Certainty::Subject);
    if !is_complete || !rest.iter().all(|word| word.is_document() || word.is_in(FILLERS)) {
        return None;
    }
    let rows: BTreeSet<usize> = mentions.iter().map(|mention| mention.name.row).collect();
    let is_choice = rows.len() > 1 && words.iter().any(|word| word.follows("or"));
    rows.iter().copied().find(|row| !is_choice && rows.iter().all(|other| includes(*row, *other)))
}

/// The rows that running text mentions, each with the bytes of its first mention.
pub(super) fn within(text: &str) -> Vec<(usize, Range<usize>)> {
    kept(text, |mention, near, words| mention.is_credential(near, words) && mention.is_held(near, words))
}

/// The same in a CV, whose owner is asked. An abbreviation counts where it opens the text, or a document is named anywhere.
pub(super) fn in_cv(text: &str) -> Vec<(usize, Range<usize>)> {
    kept(text, |mention, near, words| {
        mention.is_credential(near, words)
            || mention.name.certainty == Certainty::Ambiguous
                && mention.has_its_capitals(words)
                && (mention.words.start == 0 || words.iter().any(Word::is_document))
    })
}

/// The row and the bytes of every name.
pub(super) fn names(text: &str) -> Vec<(usize, Range<usize>)> {
    let words = words::of(text);
    let bytes = |span: Range<usize>| words[span.start].bytes.start..words[span.end - 1].bytes.end;
    let is_complete =
        |one: &Mention| one.name.certainty != Certainty::Subject || words.iter().any(Word::is_document);
    candidates(&words).into_iter().filter(is_complete).map(|one| (one.name.row, bytes(one.words))).collect()
}

fn kept(text: &str, keeps: fn(&Mention, &[Mention], &[Word<'_>]) -> bool) -> Vec<(usize, Range<usize>)> {
    let words = words::of(text);
    let mentions = candidates(&words);
    let (mut found, mut seen) = (Vec::new(), BTreeSet::new());
    // Adjacent names share their context: "First Aid and CPR certified".
    for group in mentions.chunk_by(|a, b| a.words.end == b.words.start) {
        for (at, mention) in group.iter().enumerate() {
            let near = &group[at.saturating_sub(CONTEXT_WORDS)..group.len().min(at + 1 + CONTEXT_WORDS)];
            // `CPCS gold card` is one card, and not an electrician's too.
            let is_grade = at > 0
                && mention.name.certainty == Certainty::Ambiguous
                && mention.name.written.starts_with(char::is_lowercase)
                && words[mention.words.start].gap == " ";
            if !is_grade && keeps(mention, near, &words) && seen.insert(mention.name.row) {
                let Range { start, end } = mention.words;
                let last =
                    following(&words, end).filter(|word| word.is_document()).unwrap_or(&words[end - 1]);
                found.push((mention.name.row, words[start].bytes.start..last.bytes.end));
            }
        }
    }
    found
}

/// The longest name at each position, without overlaps.
fn candidates(words: &[Word<'_>]) -> Vec<Mention> {
    let (mut mentions, mut at) = (Vec::new(), 0);
    while let Some(first) = words.get(at) {
        let name =
            NAMES.get(&first.key).and_then(|names| names.iter().find(|name| name.starts(&words[at..])));
        let end = at + name.map_or(1, |name| name.keys.len());
        mentions.extend(name.map(|name| Mention { name, words: at..end }));
        at = end;
    }
    mentions
}

impl Name {
    fn starts(&self, words: &[Word<'_>]) -> bool {
        let Some(words) = words.get(..self.keys.len()) else { return false };
        // "degree in nursing and licence to drive" has no "nursing licence".
        let is_split = |word: &Word<'_>| {
            word.starts_clause()
                || word.follows("or")
                || word.follows("and with for to")
                    && self.keys.len() == 2
                    && self.written.split(' ').count() <= 2
        };
        words.iter().map(|word| &word.key).eq(&self.keys) && !words[1..].iter().any(is_split)
    }
}

impl Mention {
    /// Whether the name means the licence here. `near` holds it and the names listed with it.
    fn is_credential(&self, near: &[Mention], words: &[Word<'_>]) -> bool {
        let Range { start, end } = self.words;
        let list = near[0].words.start..near[near.len() - 1].words.end;
        let beside = || preceding(words, list.start).into_iter().chain(following(words, list.end));
        match self.name.certainty {
            Certainty::Clear if self.has_its_capitals(words) => !self.ends_longer_name(words),
            Certainty::Subject => {
                // In "forklift, driving licence" the word belongs to its neighbour alone.
                let is_one_clause = !words[end..list.end].iter().any(Word::starts_clause);
                let after = following(words, list.end).filter(|word| !word.follows("and or with for to"));
                let last = &words[list.end - 1];
                let is_shared = last.key == "certificate" || last.is_document() && last.text.ends_with('s');
                let before = preceding(words, list.start).filter(|word| word.is_in("licence certificate"));
                is_one_clause && (is_shared || after.is_some_and(Word::is_document))
                    || before.is_some() && !words[list.start].follows("and or with by from")
            }
            _ if !self.has_its_capitals(words) => following(words, end).is_some_and(Word::is_document),
            _ => {
                let is_capitalised =
                    |word: &Word<'_>| word.text.starts_with(char::is_uppercase) && !word.starts_clause();
                // "Ann Lee, CPA".
                let follows_person = (2..=3).contains(&start)
                    && words[start].gap == ", "
                    && words[..start].iter().all(is_capitalised);
                let ends_text = words[list.end..].iter().all(|word| word.key.parse::<u16>().is_ok());
                ends_text && (list.start == 0 || follows_person)
                    || near.iter().any(|other| other.name.certainty == Certainty::Clear)
                    || beside().any(|word| word.is_document() || word.is_in(CUES))
                    || words[..list.start]
                        .iter()
                        .rev()
                        .take(CONTEXT_WORDS)
                        .any(|word| word.is_in("certificate qualification"))
                    || words[0].is_document() && words.iter().take(3).any(|word| word.gap.contains(':'))
            }
        }
    }

    /// Short or ambiguous abbreviations count in the table's capitals only: not `pals`, `Peng` or German `als`.
    fn has_its_capitals(&self, words: &[Word<'_>]) -> bool {
        let word = &words[self.words.end - 1];
        if self.words.len() > 1 {
            // "A dedicated project management professional" describes a person.
            return word.text != "professional" || words[self.words.clone()].iter().any(Word::is_document);
        }
        let is_distinctive =
            word.key.len() > 5 || word.key.len() > 4 && self.name.certainty == Certainty::Clear;
        is_distinctive || word.text.replace('.', "") == self.name.written.replace('.', "")
    }

    /// A "wound care certificate" is not the Care Certificate.
    fn ends_longer_name(&self, words: &[Word<'_>]) -> bool {
        let start = self.words.start;
        self.name.keys.len() == 2
            && words[start].is_in("care teaching")
            && words[start + 1].key == "certificate"
            && words[start].gap == " "
            && preceding(words, start)
                .is_some_and(|word| !word.is_in(FILLERS) && !word.is_in("completed hold holds have has"))
    }

    /// Whether nothing around the name says that it is another person's licence, or a future one.
    fn is_held(&self, near: &[Mention], words: &[Word<'_>]) -> bool {
        let start = near[0].words.start;
        let clause = (0..=start).rev().map_while(|at| preceding(words, at)).take(CONTEXT_WORDS);
        let before: Vec<&Word<'_>> = clause.collect();
        let nearest = before.iter().find(|word| !word.is_in(FILLERS) && !word.is_in("my licence"));
        let after = (self.words.end..).map_while(|at| following(words, at)).take(CONTEXT_WORDS);
        let after = after.take_while(|word| !word.follows("and or with for at"));
        // `Counterbalance FLT ticket expired 2021`: the verdict follows all of its names.
        let has_ended = after.clone().any(|word| word.is_in("expired lapsed revoked suspended"));
        let mut after =
            after.skip_while(|word| word.is_document() || word.is_in("exam level i ii iii 1 2 3"));
        let is_unheld = has_ended
            || nearest.is_some_and(|word| word.is_in(UNHELD_BEFORE))
            || match after.next() {
                Some(word) if word.key == "part" => {
                    after.next().is_some_and(|word| word.key == "qualification")
                }
                word => word.is_some_and(|word| word.is_in(UNHELD_AFTER)),
            };
        // Passing one exam level does not make a charterholder.
        let is_exam = words[self.words.start].is_in("cfa caia frm")
            && following(words, self.words.end).is_some_and(|word| word.is_in("level part"));
        let first = &words[start];
        let is_of_another = nearest.is_some_and(|word| {
            word.is_in(OTHERS)
                || word.is_in(OTHERS_WITH) && first.follows("with")
                || word.key == "support" && first.follows("the")
        }) || first.follows("to") && before.iter().any(|word| word.is_in(OTHERS));
        !is_unheld && !is_exam && (!is_of_another || first.follows("as"))
    }
}

/// The word before position `at`, if it is in the same clause.
fn preceding<'a, 't>(words: &'a [Word<'t>], at: usize) -> Option<&'a Word<'t>> {
    words.get(at.checked_sub(1)?).filter(|_| !words[at].starts_clause())
}

/// The word at position `at`, if it continues a clause.
fn following<'a, 't>(words: &'a [Word<'t>], at: usize) -> Option<&'a Word<'t>> {
    words.get(at).filter(|word| !word.starts_clause())
}

fn includes(row: usize, other: usize) -> bool {
    row == other || ROWS[row].entry.broader.contains(&ROWS[other].entry.id)
}
