//! Word patterns, and the two tables written in them: phrases for skills, and cues for a document's structure.
//!
//! Specification: `spec/extraction.md`, "Patterns".

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
    sync::LazyLock,
};

use super::words::{self, Word};

pub(super) static PHRASES: LazyLock<Table> = LazyLock::new(|| Table::read(knackmesh_assets::PHRASES));
pub(super) static CUES: LazyLock<Table> = LazyLock::new(|| Table::read(knackmesh_assets::CUES));

/// Words that `~` may skip.
const GAP_WORDS: usize = 3;

/// Words that end a verb's object, and so a gap.
pub(super) const PREPOSITIONS: &str =
    "to for with by in on at from that which while through using across as within into";

/// Patterns, indexed by their first word.
#[derive(Default)]
pub(super) struct Table {
    pub patterns: Vec<Pattern>,
    by_first: BTreeMap<String, Vec<usize>>,
}

#[derive(Clone)]
pub(super) struct Pattern {
    pub label: &'static str,
    pub group: &'static str,
    /// `?`: it means something else in other trades.
    pub is_ambiguous: bool,
    /// `=`: only as a whole list item.
    pub is_item: bool,
    is_initial: bool,
    slots: Vec<Slot>,
}

#[derive(Clone)]
struct Slot {
    /// Keys, or words with capitals that must be written so.
    choices: BTreeSet<String>,
    follows_gap: bool,
}

/// A pattern, and the positions of the words that match it.
pub(super) struct Match {
    pub pattern: &'static Pattern,
    pub words: Vec<usize>,
}

impl Match {
    pub fn span(&self) -> Range<usize> {
        span(&self.words)
    }
}

/// From the first to the last of ascending positions.
pub(super) fn span(positions: &[usize]) -> Range<usize> {
    positions.first().map_or(0, |at| *at)..positions.last().map_or(0, |at| at + 1)
}

/// The cues in a text.
pub(super) struct Cues(Vec<Match>);

impl Cues {
    pub fn of(words: &[Word<'_>]) -> Cues {
        Cues::in_table(&CUES, words)
    }

    pub fn in_table(table: &'static Table, words: &[Word<'_>]) -> Cues {
        Cues(table.find(words))
    }

    pub fn spans(&self, cue: &str) -> impl Iterator<Item = Range<usize>> {
        self.0.iter().filter(move |found| found.pattern.label == cue).map(Match::span)
    }

    pub fn has(&self, cue: &str) -> bool {
        self.spans(cue).next().is_some()
    }

    pub fn covers(&self, cue: &str, word: usize) -> bool {
        self.spans(cue).any(|span| span.contains(&word))
    }
}

impl Table {
    pub fn read(text: &'static str) -> Table {
        let (mut table, mut macros, mut group) = (Table::default(), BTreeMap::new(), "");
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            if let Some(name) = line.strip_prefix('[') {
                group = name.trim_end_matches(']');
            } else if let Some((name, choices)) = line.split_once(" = ") {
                macros.insert(name, choices);
            } else if let Some((label, patterns)) = line.split_once(": ") {
                for text in patterns.split("; ") {
                    let (marks, text) = text.split_at(text.find(|c| !"?=^".contains(c)).unwrap_or(0));
                    let [is_ambiguous, is_item, is_initial] =
                        ['?', '=', '^'].map(|mark| marks.contains(mark));
                    let compound = text.split_once(" + ").map(|(verb, object)| format!("{object} {verb}"));
                    for text in std::iter::once(text).chain(compound.as_deref()) {
                        table.add(Pattern {
                            label,
                            group,
                            is_ambiguous,
                            is_item,
                            is_initial,
                            slots: slots(text, &macros),
                        });
                    }
                }
            }
        }
        table
    }

    fn add(&mut self, pattern: Pattern) {
        for choice in pattern.slots.iter().take(1).flat_map(|slot| &slot.choices) {
            self.by_first.entry(words::key(choice)).or_default().push(self.patterns.len());
        }
        self.patterns.push(pattern);
    }

    /// The texts of the patterns of a label that allow no choice of words.
    pub fn literals(&self, label: &str) -> impl Iterator<Item = String> {
        let text = |pattern: &Pattern| {
            let words = pattern
                .slots
                .iter()
                .map(|slot| slot.choices.first().filter(|_| slot.choices.len() == 1).cloned());
            Some(words.collect::<Option<Vec<_>>>()?.join(" "))
        };
        self.patterns
            .iter()
            .filter(move |pattern| pattern.label == label && !pattern.is_ambiguous)
            .filter_map(text)
    }

    /// Every match, by the position of its first word.
    pub fn find(&'static self, words: &[Word<'_>]) -> Vec<Match> {
        let mut found = Vec::new();
        for (start, word) in words.iter().enumerate() {
            for number in word.forms.iter().filter_map(|form| self.by_first.get(form)).flatten() {
                let pattern = &self.patterns[*number];
                found.extend(pattern.at(words, start).map(|words| Match { pattern, words }));
            }
        }
        found
    }
}

fn slots(text: &str, macros: &BTreeMap<&str, &str>) -> Vec<Slot> {
    let (mut slots, mut follows_gap) = (Vec::new(), false);
    for part in text.split(' ') {
        if matches!(part, "~" | "+") {
            follows_gap = true;
            continue;
        }
        let choices =
            part.split('/').flat_map(|choice| macros.get(choice).copied().unwrap_or(choice).split('/'));
        let choices =
            choices.map(|c| if c.contains(char::is_uppercase) { c.to_owned() } else { words::key(c) });
        slots.push(Slot { choices: choices.collect(), follows_gap: std::mem::take(&mut follows_gap) });
    }
    slots
}

impl Pattern {
    fn at(&self, words: &[Word<'_>], start: usize) -> Option<Vec<usize>> {
        // Cues match as written: `noted` is no form of `not`.
        let is_inflected = !matches!(self.group, "headings" | "sentences")
            || matches!(self.label, "colleagues" | "boilerplate");
        let fits = |slot: &Slot, word: &Word<'_>| {
            let forms = if is_inflected && !self.is_item { &word.forms[..] } else { &word.forms[..1] };
            forms.iter().any(|form| slot.choices.contains(form)) || slot.choices.contains(word.text)
        };
        let (first, rest) = self.slots.split_first()?;
        if !fits(first, &words[start]) || (self.is_initial && start > 0) {
            return None;
        }
        let (mut found, mut last) = (vec![start], start);
        for slot in rest {
            let reach = if slot.follows_gap { reach(words, last) } else { 1 };
            let mut ahead = (last + 1..words.len()).take(reach);
            last = ahead.find(|at| fits(slot, &words[*at]) && !words[*at].follows_break)?;
            found.push(last);
        }
        (!self.is_item || words::is_item(words, &span(&found))).then_some(found)
    }
}

/// How many words after a verb may hold its object. A noun takes none directly: a `management team` manages no team.
fn reach(words: &[Word<'_>], verb: usize) -> usize {
    let (key, ahead) = (&words[verb].key, &words[verb + 1..]);
    let is_noun = ["ment", "tion", "sion"].iter().any(|ending| key.trim_end_matches('s').ends_with(ending));
    if is_noun
        && !words[verb].is_form_of("implement reposition")
        && !ahead.first().is_some_and(|w| w.is_in("of and with skills"))
    {
        return 0;
    }
    let takes_preposition = words[verb].is_form_of(
        "comply compliance adhere adherence respond care talk communicate liaise meet collaborate work partner negotiate adapt lift relationship represent resident patient client",
    );
    let ends = |(n, word): (usize, &Word<'_>)| {
        (word.is_in(PREPOSITIONS) && (n > 1 || !takes_preposition))
            || (word.follows_break
                && (word.is_capitalised()
                    || !super::support::is_verb(word) && n == 0
                    || (n > 0 && word.key.ends_with("ing"))))
    };
    ahead.iter().take(GAP_WORDS + 1).enumerate().position(ends).unwrap_or(GAP_WORDS + 1)
}
