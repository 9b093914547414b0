//! From the mentions of all clauses to one weighted proposal for each skill.

use std::{cmp::Reverse, collections::BTreeMap};

use super::{
    Genre, Importance, Proposal,
    clauses::Clause,
    mentions::{Mention, Source},
    patterns::PHRASES,
    sections::{Section, Sentence},
    topic::Topic,
    words::Word,
};
use crate::{
    limits::SHOWN_TEXT_BYTES_MAX,
    skill::SkillId,
    text::shown,
    vocabulary::{Kind, licence},
};

/// Evidence beyond four plain mentions adds nothing, so repetition does not pay.
const EVIDENCE_MAX: u32 = 12_000;

/// The least nearness at which licences and names are weighed: their vectors say little.
const LICENCE_NEARNESS: i32 = 700;
const NAME_NEARNESS: i32 = 300;
/// What one mention by name weighs at that nearness.
pub(super) const NAMED_WEIGHT: u32 = 3000_u32.isqrt() * (100 + NAME_NEARNESS.unsigned_abs());

/// Words of an item in a list of alternatives.
const ITEM_WORDS: usize = 8;
/// Words that announce examples.
const EXAMPLES: &str = "such e.g eg ex like example";

#[derive(Default)]
pub(super) struct Tally {
    /// In order of first mention; `weight` holds the evidence so far.
    entries: Vec<(Proposal, Source)>,
    positions: BTreeMap<SkillId, usize>,
    /// Below `one of these:`, the first item, which takes the others as its alternatives.
    choice: Option<Option<SkillId>>,
}

impl Tally {
    pub fn add(&mut self, mentions: &[Mention], clause: &Clause<'_>, sentence: &Sentence, topic: &Topic<'_>) {
        let (mut rest, mut carried) = (mentions, None);
        let is_item = clause.words.len() <= ITEM_WORDS
            && mentions
                .first()
                .is_some_and(|first| first.span().start <= 1 && first.source <= Source::Homonym);
        self.choice.take_if(|_| !is_item);
        while let Some(mention) = rest.first() {
            let count =
                if topic.genre == Genre::Advert { choices(rest, clause, topic.is_english) } else { 1 };
            let span = mention.span();
            let is_language =
                topic.vocabulary.get(&mention.skill).is_some_and(|skill| skill.kind == Kind::Language);
            let before =
                clause.level_before(&span, mention.source <= Source::Homonym, topic.genre).or(carried);
            let level =
                clause.level_after(&span, is_language).or(before.map(|(level, _)| level)).or(sentence.level);
            let mut alternatives: Vec<SkillId> = Vec::new();
            for other in &rest[1..count] {
                if other.skill != mention.skill && !alternatives.contains(&other.skill) {
                    alternatives.push(other.skill.clone());
                }
            }
            let proposal = Proposal {
                skill: mention.skill.clone(),
                alternatives,
                weight: if mention.source <= Source::Phrase { 3000 } else { 2000 },
                level: level.filter(|_| mention.source != Source::Licence),
                importance: match (topic.genre, mention.source, clause.importance) {
                    // `Java (Spring)`
                    _ if self.choice.is_some() && rest.len() < mentions.len() => Importance::Preferred,
                    (Genre::Advert, Source::Licence, _) if follows_offer(clause, span.start) => {
                        Importance::Preferred
                    }
                    (Genre::Advert, Source::Licence, _) if replaces_degree(clause, span.start) => {
                        Importance::Preferred
                    }
                    (Genre::Advert, Source::Licence, Importance::Duty) => Importance::Required,
                    // Below `Physical requirements`, what the body must do only sounds like a skill.
                    (Genre::Advert, source, Importance::Required)
                        if source > Source::Homonym && sentence.section == Section::Unrelated =>
                    {
                        Importance::Duty
                    }
                    (.., importance) => importance,
                },
                sentence: excerpt(&sentence.text, clause.text_of(&span)),
                words: shown(super::names::unqualified(clause.text_of(&span))),
                line: sentence.line,
                is_guess: match mention.source {
                    _ if topic.genre != Genre::Cv => false,
                    // Until `holding` has read its line.
                    Source::Licence => true,
                    Source::Name | Source::Homonym => false,
                    _ => topic.is_beside_work(&mention.skill, sentence.line),
                },
            };
            let first = self.choice.as_mut().filter(|_| rest.len() == mentions.len());
            let first = first.map(|first| first.get_or_insert_with(|| proposal.skill.clone()).clone());
            match first.filter(|first| *first != proposal.skill).and_then(|first| self.positions.get(&first))
            {
                Some(at) => self.entries[*at].0.alternatives.push(proposal.skill),
                None => self.merge(proposal, mention.source),
            }
            rest = &rest[count..];
            carried = before.filter(|(_, extends)| {
                *extends && rest.first().is_some_and(|next| next.span().start <= span.end + 1)
            });
        }
        let offers_choice =
            clause.text.ends_with(':') && clause.words.iter().any(|word| word.is_in("one either"));
        if topic.genre == Genre::Advert && offers_choice {
            self.choice = Some(None);
        }
    }

    /// Adds alternatives wherever `skill` is accepted.
    pub fn accept(&mut self, skill: &SkillId, others: Vec<SkillId>) {
        let accepts = |one: &&mut Proposal| one.skill == *skill || one.alternatives.contains(skill);
        let Some(proposal) = self.entries.iter_mut().map(|(one, _)| one).rfind(accepts) else { return };
        for other in others {
            if other != proposal.skill && !proposal.alternatives.contains(&other) {
                proposal.alternatives.push(other);
            }
        }
    }

    /// The strictest mention of a skill supplies its sentence; the highest stated level at that importance counts.
    fn merge(&mut self, new: Proposal, source: Source) {
        let Some(at) = self.positions.get(&new.skill) else {
            self.positions.insert(new.skill.clone(), self.entries.len());
            return self.entries.push((new, source));
        };
        let (known, known_source) = &mut self.entries[*at];
        let weight = (known.weight + new.weight).min(EVIDENCE_MAX);
        let rank = |p: &Proposal, source: Source| {
            (p.is_guess, p.importance, !p.alternatives.is_empty(), Reverse(p.level), source)
        };
        if rank(&new, source) < rank(known, *known_source) {
            (*known, *known_source) = (new, source);
        }
        known.weight = weight;
    }

    /// The proposals, heaviest first.
    pub fn weighed(self, topic: &Topic<'_>) -> Vec<Proposal> {
        let weigh = |(mut proposal, source): (Proposal, Source)| {
            let least = match source {
                Source::Licence => LICENCE_NEARNESS,
                Source::Name | Source::Homonym => NAME_NEARNESS,
                _ => 0,
            };
            proposal.weight =
                proposal.weight.isqrt() * (100 + topic.nearness(&proposal.skill).max(least).unsigned_abs());
            let label = topic.vocabulary.label(&proposal.skill);
            // Nearly every advert asks for traits and few CVs state them, so they must not decide a match.
            if is_trait(label) {
                proposal.weight /= 3;
                if topic.genre == Genre::Advert {
                    proposal.importance = Importance::Preferred;
                }
            }
            proposal
        };
        let mut proposals: Vec<Proposal> = self.entries.into_iter().map(weigh).collect();
        proposals.sort_by_key(|proposal| Reverse(proposal.weight));
        proposals
    }
}

/// Whether a skill is a personal trait.
pub(super) fn is_trait(label: &str) -> bool {
    PHRASES.patterns.iter().any(|pattern| pattern.group == "traits" && pattern.label == label)
}

/// Whether the employer arranges the check at this word: `subject to an enhanced DBS check`.
fn follows_offer(clause: &Clause<'_>, at: usize) -> bool {
    let before = clause.words[..at].iter().rfind(|word| !word.is_in("to satisfactory"));
    before.is_some_and(|word| word.is_in("subject undergo"))
}

/// Whether the licence at this word is one way of several: `a degree in linguistics or a teaching certificate`.
fn replaces_degree(clause: &Clause<'_>, at: usize) -> bool {
    at > 0 && clause.words[at - 1].is_in("or") && clause.cues.spans("degree").any(|degree| degree.end < at)
}

/// Whether examples or a choice are announced before a word: `such as`, `at least one of`. Unknown names may come first.
fn is_example(clause: &Clause<'_>, at: usize) -> bool {
    let before = &clause.words[..at];
    let lead_in = before.iter().rev().skip_while(|word| word.is_capitalised() && !word.is_in(EXAMPLES));
    let is_choice = |pair: &[Word<'_>]| {
        pair[0].is_in("least") && pair[1].is_in("one") || pair[0].is_in("one any") && pair[1].is_in("of or")
    };
    lead_in.take(2).any(|word| word.is_in(EXAMPLES) || word.is_in("qualification"))
        || before
            .windows(2)
            .rev()
            .take(ITEM_WORDS)
            .take_while(|pair| !pair[1].is_form_of("year"))
            .any(is_choice)
}

/// How many of the first mentions are alternatives: `A, B or C`, `A/B`, `such as A and B`, `a kind like A`. At least 1.
fn choices(mentions: &[Mention], clause: &Clause<'_>, is_english: bool) -> usize {
    let or = if is_english { "or oder" } else { "oder bzw ou o of oppure lub sau" };
    let is_name = |mention: &Mention| matches!(mention.source, Source::Name | Source::Homonym);
    // `cloud platforms like AWS` is one requirement.
    let is_kind = mentions[0].source != Source::Licence
        && mentions.get(1).filter(|next| is_name(next)).is_some_and(|next| {
            let between = clause.words.get(mentions[0].span().end..next.span().start).unwrap_or_default();
            let noun = between.iter().position(|word| word.is_in(EXAMPLES)).map(|at| &between[..at]);
            noun.is_some_and(|noun| {
                noun.len() <= 3 && !noun.iter().any(|word| word.follows_break || word.is_in("and"))
            }) && is_example(clause, next.span().start)
        });
    let are_examples = is_kind
        || (mentions[0].source <= Source::Homonym || clause.importance == Importance::Required)
            && is_example(clause, mentions[0].span().start);
    let depth = |mention: &Mention| {
        let before = &clause.text[..clause.words[mention.span().start].at.start];
        before.matches('(').count().saturating_sub(before.matches(')').count())
    };
    let first = usize::from(is_kind);
    let mut count = 1 + first;
    for (n, pair) in mentions.windows(2).enumerate().skip(first) {
        if are_examples && depth(&pair[1]) < depth(&mentions[first]) {
            break;
        }
        let (end, start) = (pair[0].span().end, pair[1].span().start);
        let Some(between) = clause.words.get(end..start).filter(|between| between.len() <= 3) else { break };
        let are_names = pair.iter().all(is_name);
        let is_open_ended = clause.words.get(pair[1].span().end).is_some_and(|next| {
            next.is_in(or) && between.is_empty()
                || are_names && next.is_in("etc") && between.iter().all(|word| word.is_in("and"))
        });
        let is_or = between.iter().any(|word| word.is_in(or))
            && !between.iter().any(|word| word.is_in("equivalent similar with in"));
        // In `Registered Nurse (RGN/RMN)` the first licence is named twice.
        let is_slashed = between
            .iter()
            .all(|word| licence::entry_named(word.text).is_some_and(|same| same.id == pair[0].skill))
            && clause.words[start].follows_slash
            && (are_names || pair.iter().all(|one| one.source == Source::Licence));
        if is_or || is_slashed || are_examples || (is_open_ended && count == 1) {
            count = n + 2;
        } else if !between.is_empty() || count > 1 {
            break;
        }
    }
    count
}

/// A sentence fit to be shown; of a long one, the part with the given words.
pub(super) fn excerpt(sentence: &str, words: &str) -> String {
    match sentence.find(words) {
        Some(at) if at + words.len() > SHOWN_TEXT_BYTES_MAX => {
            let start = sentence[..at].rmatch_indices(' ').nth(6).map_or(at, |(start, _)| start);
            shown(&format!("… {}", &sentence[start..]))
        }
        _ => shown(sentence),
    }
}
