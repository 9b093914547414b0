//! The skills that one clause mentions: licences, names, everyday phrases, then the linker for the remaining words.

use std::{cmp::Reverse, ops::Range};

use super::{
    Genre,
    clauses::Clause,
    names,
    patterns::{self, PHRASES},
    support,
    topic::Topic,
    words::{self, Word},
};
use crate::{
    linking::Linker,
    skill::SkillId,
    vocabulary::{Kind, licence},
};

/// Candidates of the linker that are checked for each clause, and the score they need.
const CANDIDATES: usize = 12;
const SCORE_MIN: f64 = 6.5;
const SCATTERED_SCORE_MIN: f64 = 7.0;

/// Nouns that turn the words before them into other people: `the marketing team`.
const OTHERS: &str =
    "team department company firm agency provider vendor organisation division group industry job";

/// Short names that mean a licence only in a document with one of these words, where a list item needs no other context.
const TRADE_NAMES: [(&str, &str); 4] = [
    (
        "ADR",
        "hgv lgv lorry truck tanker haulage tachograph tacho driver warehouse dangerous hazardous transport",
    ),
    ("CPC", "hgv lgv pcv lorry tachograph tacho haulage bus truck"),
    ("ILS", "nurse clinical patient paramedic"),
    ("2391", "electrician electrical sparky"),
];

/// How a skill was recognised. Of two mentions of the same words the earlier source wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Source {
    Licence,
    /// A product, a language, or a skill of an imported classification.
    Name,
    /// A product whose name is an ordinary word.
    Homonym,
    Label,
    Phrase,
    /// A word that has other meanings in other trades.
    Ambiguous,
    Synonym,
    Linker,
}

pub(super) struct Mention {
    pub skill: SkillId,
    /// Positions in the clause, ascending; never empty.
    pub words: Vec<usize>,
    pub source: Source,
}

impl Mention {
    pub fn span(&self) -> Range<usize> {
        patterns::span(&self.words)
    }
}

/// The mentions of a clause, in order.
pub(super) fn find(clause: &Clause<'_>, topic: &Topic<'_>, linker: Option<&mut Linker>) -> Vec<Mention> {
    let mut candidates = names::find(clause, topic.vocabulary, topic.is_english);
    if topic.has_model {
        candidates.extend(licences(clause, topic));
        candidates.extend(phrases(clause, topic));
    }
    let starts: Vec<usize> = candidates.iter().map(|mention| mention.words[0]).collect();
    candidates.retain(|mention| {
        !matches!(mention.source, Source::Name | Source::Homonym) || !is_mere_letter(clause, mention, &starts)
    });
    let products = || candidates.iter().filter(|m| matches!(m.source, Source::Name | Source::Homonym));
    let has_products = products().any(|a| products().any(|b| a.words[0] != b.words[0] && a.skill != b.skill));
    let is_entry = topic.genre == Genre::Cv && is_entry(clause);
    candidates.retain(|mention| match mention.source {
        Source::Homonym
            if has_products
                || (clause.is_listed && clause.words.len() == 1 && topic.is_plausible(&mention.skill)) =>
        {
            true
        }
        Source::Homonym => !is_entry && is_used(clause, mention),
        Source::Ambiguous => !is_entry && topic.is_central(&mention.skill),
        Source::Synonym => {
            !is_entry && topic.is_central(&mention.skill) && topic.has_words_of(&mention.skill)
        }
        Source::Label => clause.is_listed || topic.is_plausible(&mention.skill),
        _ => true,
    });
    candidates.sort_by_key(|mention| {
        // In prose a phrase beats a label, so that `manage a team` and `managed a team` are one skill.
        let yields = mention.source == Source::Label && !words::is_item(&clause.words, &mention.span());
        (
            mention.source != Source::Licence,
            Reverse(mention.words.len()),
            mention.words[0],
            yields,
            mention.source,
        )
    });
    let mut chosen = Selection {
        clause,
        genre: topic.genre,
        excluded: excluded(clause, topic.genre),
        taken: vec![false; clause.words.len()],
        mentions: Vec::new(),
    };
    candidates.into_iter().for_each(|mention| chosen.offer(mention));
    if let Some(linker) =
        linker.filter(|_| topic.has_model && topic.is_english && !is_entry && chosen.has_open_words())
    {
        linked(clause, topic, linker).into_iter().for_each(|mention| chosen.offer(mention));
    }
    chosen.mentions.retain(|mention| {
        let is_employer = mention.source != Source::Licence
            && !has_products
            && topic.employer.is_meant(clause, &mention.span());
        !is_employer && !is_about_others(clause, mention)
    });
    chosen.mentions.sort_by_key(|mention| mention.span().start);
    chosen.mentions
}

/// The mentions chosen so far. Each explains a word that no earlier one does.
struct Selection<'c> {
    clause: &'c Clause<'c>,
    genre: Genre,
    excluded: Vec<bool>,
    taken: Vec<bool>,
    mentions: Vec<Mention>,
}

impl Selection<'_> {
    fn offer(&mut self, new: Mention) {
        let is_barred = |at: &usize| match new.source {
            Source::Licence => self.genre != Genre::Cv && self.clause.denied[*at],
            _ => self.excluded[*at],
        };
        if new.words.iter().all(|at| self.taken[*at]) || new.words.iter().any(is_barred) {
            return;
        }
        // `version control systems` are no `control systems`.
        if new.source == Source::Label && self.taken[new.words[0]] && !self.taken[new.span().end - 1] {
            return;
        }
        // Who fits `door entry systems` fits no doors.
        let modifies = |old: &Mention| {
            old.words.len() > 2
                && old.span().len() == old.words.len()
                && new.words.last() == old.words.first()
        };
        if new.source == Source::Phrase && new.words.len() == 2 && self.mentions.iter().any(modifies) {
            return;
        }
        if new.source == Source::Linker {
            // It may share its verb, and `calibrate laboratory equipment` replaces `laboratory equipment`.
            let is_part = |old: &Mention| {
                old.source == Source::Label && old.words.iter().all(|at| new.words.contains(at))
            };
            let clashes = |old: &Mention| {
                let shares_verb = old.words.len() > 1 && old.words[0] == new.words[0];
                !is_part(old)
                    && old.words.iter().skip(usize::from(shares_verb)).any(|at| new.words.contains(at))
            };
            if self.mentions.iter().any(clashes) {
                return;
            }
            self.mentions.retain(|old| self.clause.is_listed || !is_part(old));
        }
        new.words.iter().for_each(|at| self.taken[*at] = true);
        self.mentions.push(new);
    }

    fn has_open_words(&self) -> bool {
        self.clause
            .words
            .iter()
            .enumerate()
            .any(|(at, word)| !self.taken[at] && !self.excluded[at] && support::is_distinctive(word))
    }
}

/// Whether a word abbreviates the name before it. Then that name decides: `Loss Prevention Certified (LPC)` is no counsellor.
fn is_abbreviation(clause: &Clause<'_>, at: usize) -> bool {
    let word = &clause.words[at];
    let initials = clause.words[..at]
        .iter()
        .rev()
        .filter(|word| !word.is_in("of in and"))
        .filter_map(|word| word.text.chars().next());
    clause.text[..word.at.start].ends_with('(') && initials.take(word.text.len()).eq(word.text.chars().rev())
}

fn licences(clause: &Clause<'_>, topic: &Topic<'_>) -> Vec<Mention> {
    let found = match topic.genre {
        Genre::Cv => licence::mentioned_in(clause.text),
        _ => licence::find_in(clause.text),
    };
    let found = found.into_iter().filter_map(|(licence, bytes)| {
        let overlaps =
            |at: &usize| clause.words[*at].at.start < bytes.end && bytes.start < clause.words[*at].at.end;
        let words: Vec<usize> = (0..clause.words.len()).filter(overlaps).collect();
        let is_meant = match words.as_slice() {
            [] => false,
            [only] => !is_abbreviation(clause, *only),
            _ => true,
        };
        is_meant.then(|| Mention { skill: licence.id.clone(), words, source: Source::Licence })
    });
    let mut found: Vec<Mention> = found.collect();
    for (name, trade) in TRADE_NAMES {
        let Some(at) = clause.words.iter().position(|word| word.text == name) else { continue };
        if !topic.has_any_of(trade) {
            found.retain(|mention| {
                mention.words[0] != at
                    || clause.words[mention.span().end - 1].is_in("card testing inspection support coder")
            });
        } else if words::is_item(&clause.words, &(at..at + 1)) && !found.iter().any(|m| m.words.contains(&at))
        {
            let skill = licence::named(name)
                .or_else(|| licence::named(&format!("{name} licence")))
                .map(|licence| licence.id.clone());
            found.extend(skill.map(|skill| Mention { skill, words: vec![at], source: Source::Licence }));
        }
    }
    found
}

fn phrases(clause: &Clause<'_>, topic: &Topic<'_>) -> Vec<Mention> {
    let tables = topic.phrases.into_iter().chain([&*PHRASES]);
    let found = tables.flat_map(|table| table.find(&clause.words)).filter_map(|found| {
        let skill = names::skill(found.pattern.label, topic.vocabulary)?;
        let source = match found.pattern {
            pattern if pattern.is_ambiguous && names::is_product(skill) => Source::Homonym,
            _ if names::is_product(skill) || skill.kind == Kind::Language => Source::Name,
            _ if !topic.is_english && clause.text_of(&found.span()).contains(char::is_lowercase) => {
                return None;
            }
            pattern if pattern.is_item && !clause.is_listed => return None,
            pattern if pattern.is_ambiguous && found.words.len() < clause.words.len() => Source::Ambiguous,
            _ => Source::Phrase,
        };
        Some(Mention { skill: skill.id.clone(), words: found.words, source })
    });
    found.collect()
}

/// The linker's candidates that the clause and the document support.
fn linked(clause: &Clause<'_>, topic: &Topic<'_>, linker: &mut Linker) -> Vec<Mention> {
    let text = if topic.genre == Genre::Cv {
        super::personal::without_years(clause.text)
    } else {
        clause.text.to_owned()
    };
    let candidates = linker.link(&text, CANDIDATES).into_iter().filter(|linked| linked.score >= SCORE_MIN);
    let supported = candidates.filter_map(|linked| {
        let skill = topic
            .vocabulary
            .get(&linked.skill)
            .filter(|s| !names::is_product(s) && s.kind != Kind::Language && !support::is_false_friend(s))?;
        let is_central = topic.is_central(&skill.id);
        let is_enough = |words: &Vec<usize>| match words.as_slice() {
            [only] => is_central && !names::is_common(&clause.words[*only]),
            _ => topic.is_plausible(&skill.id),
        };
        let by_item = || {
            (clause.is_listed && topic.is_usual(&skill.id)).then(|| support::of_item(skill, &clause.words))?
        };
        let scattered = || {
            (linked.score >= SCATTERED_SCORE_MIN && topic.is_usual(&skill.id))
                .then(|| support::of_scattered(skill, &clause.words))?
        };
        let by_synonym = || is_central.then(|| support::of_synonym(skill, &clause.words))?;
        let words = support::of_label(skill, &clause.words)
            .filter(is_enough)
            .or_else(by_synonym)
            .or_else(by_item)
            .or_else(scattered)?;
        Some(Mention { skill: linked.skill, words, source: Source::Linker })
    });
    supported.collect()
}

/// Whether a CV's line gives an employer, a school or dates rather than work.
pub(super) fn is_entry(clause: &Clause<'_>) -> bool {
    let is_prose = clause.words.iter().filter(|word| word.text.starts_with(char::is_lowercase)).count() > 5;
    !is_prose
        && (clause.words.iter().any(Word::is_year)
            || clause.cues.has("organisation")
            || clause.cues.has("degree"))
}

/// Whether a word stands where a tool would: `written in Go`, `React developer`.
fn is_used(clause: &Clause<'_>, mention: &Mention) -> bool {
    let span = mention.span();
    let before = span.start.checked_sub(1).map(|at| &clause.words[at]);
    let next = clause.words.get(span.end).filter(|next| !next.follows_break);
    next.is_some_and(|next| {
        next.is_form_of("developer engineer programming app application framework component cloud")
    }) || (before.is_some_and(|word| word.is_in("in with using use uses of know embedded"))
        && !next.is_some_and(Word::is_capitalised))
}

/// Whether a name of one letter is an initial, a half of `R & D`, or the mark of the noun before it, as in `Ward C`. Other
/// mentions begin at `starts`.
fn is_mere_letter(clause: &Clause<'_>, mention: &Mention, starts: &[usize]) -> bool {
    let (at, words) = (mention.words[0], &clause.words);
    if words[at].text.len() > 1 || mention.words.len() > 1 {
        return false;
    }
    let is_initial = !clause.is_listed
        && clause.text[words[at].at.end..].starts_with('.')
        && words.get(at + 1).is_some_and(Word::is_capitalised);
    let is_other_half = |other: usize| {
        words.get(other).is_some_and(|word| word.text.len() == 1 && word.is_capitalised())
            && words[usize::midpoint(at, other)].is_in("and")
            && !starts.contains(&other)
    };
    let is_mark = at > 0
        && !words[at].follows_break
        && !words[at].follows_slash
        && !starts.contains(&(at - 1))
        && !words[at - 1].is_in(
            "in with using use uses of know embedded ansi and or to from for as including like languages \
             language programming advanced basic intermediate turbo objective statistical",
        )
        && (at > 1 || !support::is_verb(&words[0]));
    is_mark || is_initial || is_other_half(at + 2) || at.checked_sub(2).is_some_and(is_other_half)
}

/// For each word, whether it is negated, part of an organisation's name, or the subject of a required degree.
pub(super) fn excluded(clause: &Clause<'_>, genre: Genre) -> Vec<bool> {
    let (words, mut excluded) = (&clause.words, clause.denied.clone());
    let is_name = |at: usize| words[at].is_capitalised() || words[at].is_in("of and");
    for span in clause.cues.spans("organisation").filter(|_| genre != Genre::Course) {
        let start =
            (0..span.start).rfind(|at| !is_name(*at) || words[at + 1].follows_break).map_or(0, |at| at + 1);
        let end = (span.end..words.len()).find(|at| !is_name(*at) || words[*at].follows_break);
        let continues = words.get(span.end).is_some_and(|word| word.is_in("of"));
        excluded[start..if continues { end.unwrap_or(words.len()) } else { span.start }].fill(true);
    }
    for span in clause.cues.spans("degree").filter(|_| genre == Genre::Advert) {
        let ends = |at: &usize| {
            words[*at].is_in("with years experience plus knowledge")
                || words[*at].is_in("of") && !words[at - 1].is_in("field fields area areas bachelor")
        };
        let end = (span.end..words.len()).find(ends);
        excluded[span.start..end.unwrap_or(words.len())].fill(true);
    }
    excluded
}

/// Whether the words name a team or a company: `worked with the quality assurance team`.
fn is_about_others(clause: &Clause<'_>, mention: &Mention) -> bool {
    let (span, words) = (mention.span(), &clause.words);
    // A link to a profile is no use of the site.
    if clause.text_of(&span).eq_ignore_ascii_case("github")
        && words.iter().any(|word| word.is_in("linkedin portfolio profile email link"))
    {
        return true;
    }
    // `highly trained staff` train nobody.
    if span.start > 0
        && words[span.start - 1].is_in("highly fully well")
        && words[span.start].is_in("trained managed run maintained")
    {
        return true;
    }
    if mention.source <= Source::Homonym || span.len() > mention.words.len() {
        return false;
    }
    if is_group_at_work(clause, &span) {
        return true;
    }
    let is_colleague = clause.cues.spans("colleagues").any(|cue| {
        let between = words.get(cue.end..span.start);
        between.is_some_and(|between| {
            !between.iter().any(|w| w.is_in(patterns::PREPOSITIONS)) && !support::is_verb(&words[span.start])
        })
    });
    is_colleague || words.get(span.end).is_some_and(|next| !next.follows_break && next.is_form_of(OTHERS))
}

/// Whether the words are a group and what it does, as in `a team building our offices`: an article leads them, or an object
/// follows.
fn is_group_at_work(clause: &Clause<'_>, span: &Range<usize>) -> bool {
    let [group, verb] = &clause.words[span.clone()] else { return false };
    let is_one_of = |word: &str, list: &str| list.split(' ').any(|listed| listed.eq_ignore_ascii_case(word));
    let (before, after) = (&clause.text[..group.at.start], &clause.text[verb.at.end..]);
    let next = after.strip_prefix(' ').and_then(|rest| rest.split(' ').next());
    let mut leading =
        before.split_whitespace().rev().take(2).take_while(|word| !is_one_of(word, "of in for and"));
    group.is_form_of(OTHERS)
        && verb.key.ends_with("ing")
        && next.is_some_and(|next| {
            is_one_of(next, "one the our their its this these")
                || leading.any(|word| is_one_of(word, "a the our"))
        })
}
