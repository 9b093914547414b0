//! Licences that an advert does not plainly require. A required one decides who is a close match, so one in doubt is only
//! preferred, and the recruiter is asked.

use std::ops::Range;

use knackmesh_protocol::{
    extraction::{Extraction, Importance, Passage},
    skill::SkillId,
    vocabulary::licence,
};

use super::quotes::words;
use crate::readers::money::has;

/// Beginnings of words by which a licence need not be held yet. Model-labelled.
const DEFERRALS: [&str; 11] = [
    "obtain", "acquir", "eligib", "pursu", "willing", "progress", "toward", "provided", "optional", "erwerb",
    "erworb",
];
const PERIODS: &str = "day days week weeks month months year years wochen monaten jahres";
const OR: &str = "or oder bzw";
/// After one of these, `or` joins places or issuers: `RN licence in Ohio or Indiana`.
const LINKS: &str = "and und in with mit from by through for to of";

/// With more other words, a sentence may mention a certificate without asking for it.
pub(super) const PROSE_WORDS: usize = 12;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Demand {
    Firm,
    /// Something that was not recognised does as well, or it is mentioned in passing.
    Unclear,
    /// It is a wish, or may be obtained later.
    Deferred,
}

/// Makes such licences preferred, and returns the positions of the passages that leave them in doubt.
pub(super) fn relax(found: &mut Extraction) -> Vec<usize> {
    let (mut doubtful, job) = (Vec::new(), words(&found.title));
    for one in found.skills.iter_mut().filter(|one| one.importance == Importance::Required) {
        if licence::is_exact(&one.skill) && one.alternatives.is_empty() {
            one.alternatives = alternatives(&one.skill, &found.passages);
        }
        let any_of = Vec::from_iter([&one.skill].into_iter().chain(&one.alternatives));
        if !any_of.iter().any(|id| licence::is_exact(id)) {
            continue;
        }
        // The same title in a CV states no licence, so naming the job requires none.
        let names_job = |passage: &Passage| {
            let is_in_title = |at: &Range<usize>| {
                words(&passage.text[at.clone()])
                    .iter()
                    .all(|word| job.iter().any(|own| own.trim_end_matches('s') == word.trim_end_matches('s')))
            };
            let mut own = passage.named.iter().filter(|(id, _)| any_of.contains(&id)).peekable();
            passage.importance == Importance::Duty
                && own.peek().is_some()
                && own.all(|(_, at)| is_in_title(at))
        };
        let is_job = found.passages.iter().any(names_job);
        let (duties, body): (Vec<_>, Vec<_>) = (0..found.passages.len())
            .filter(|at| !names_job(&found.passages[*at]))
            .filter_map(|at| Some((at, demand(&found.passages, at, &any_of)?)))
            .partition(|(at, _)| found.passages[*at].importance == Importance::Duty);
        let says = |demands: &[(usize, Demand)], wanted| demands.iter().any(|(_, demand)| *demand == wanted);
        // The requirements overrule what a duty implies.
        let is_firm =
            says(&body, Demand::Firm) || says(&duties, Demand::Firm) && !says(&body, Demand::Deferred);
        if !is_firm && (is_job || duties.len() + body.len() > 0) {
            one.importance = Importance::Preferred;
            doubtful.extend(
                duties.iter().chain(&body).filter(|(_, demand)| *demand != Demand::Firm).map(|(at, _)| *at),
            );
        }
    }
    doubtful
}

/// The licences that the requirements accept in place of one that the title names alone: `RN or LPN`.
fn alternatives(skill: &SkillId, passages: &[Passage]) -> Vec<SkillId> {
    let mut others = Vec::new();
    for passage in passages.iter().filter(|passage| passage.importance == Importance::Required) {
        let choices = passage.named.chunk_by(|(_, first), (_, next)| {
            let gap = passage.text.get(first.end..next.start).unwrap_or_default();
            gap.trim() == "/" || words(gap).last().is_some_and(|word| has(OR, word))
        });
        for choice in choices.filter(|choice| choice.iter().any(|(id, _)| id == skill)) {
            if choice.len() == 1 && words(&passage.text).len() <= PROSE_WORDS {
                return Vec::new();
            }
            others.extend(
                choice.iter().map(|(id, _)| id.clone()).filter(|id| id != skill && licence::is_exact(id)),
            );
        }
    }
    others
}

/// `None` if the passage does not name the first of these.
fn demand(passages: &[Passage], at: usize, any_of: &[&SkillId]) -> Option<Demand> {
    let passage = &passages[at];
    passage.named.iter().find(|(id, _)| id == any_of[0])?;
    let own = || passage.named.iter().filter(|(id, _)| any_of.contains(&id)).map(|(_, at)| at);
    let (start, end) = (own().map(|at| at.start).min()?, own().map(|at| at.end).max()?);
    let (before, after) = (words(&passage.text[..start]), words(remarks(passage, end)));
    // `If you are not certified, you must be working towards it.`
    let next =
        passages.get(at + 1).filter(|next| next.text.starts_with("If ") && next.negated_from.is_some());
    let is_excused = next.is_some_and(|next| is_deferred(&words(&next.text)));
    if passage.importance == Importance::Preferred
        || is_excused
        || is_deferred(&before)
        || is_deferred(&after)
    {
        return Some(Demand::Deferred);
    }
    let rest = words(&passage.text[end..]);
    let is_example = any_of.len() == 1
        && (is_item_of_choice(passages, at)
            || before.iter().any(|word| has("such eg", word))
            || before.windows(2).any(|pair| pair == ["one", "of"]));
    let is_choice = is_example
        || before.iter().rfind(|word| !has("a an", word)).is_some_and(|word| has(OR, word))
        || rest.iter().take_while(|word| !has(LINKS, word)).any(|word| has(OR, word));
    let is_in_passing = before.len() + rest.len() > PROSE_WORDS
        && (licence::get(any_of[0]).is_none() || passage.importance == Importance::Duty);
    Some(if is_choice || is_in_passing { Demand::Unclear } else { Demand::Firm })
}

/// Whether `or` joins a passage to a neighbour, or it follows a lead-in such as `One of the following:`.
fn is_item_of_choice(passages: &[Passage], at: usize) -> bool {
    const ITEMS: usize = 4;
    let is_or = |word: Option<&String>| word.is_some_and(|word| has(OR, word));
    let is_joined =
        |pair: &[Passage]| is_or(words(&pair[0].text).last()) || is_or(words(&pair[1].text).first());
    let lead_in = passages[..at].iter().rev().take(ITEMS).find(|one| one.text.ends_with(':'));
    passages[at.saturating_sub(1)..passages.len().min(at + 2)].windows(2).any(is_joined)
        || lead_in.is_some_and(|one| words(&one.text).iter().any(|word| has("one either", word)))
}

/// What follows a licence and is about it. That includes the end of a list, as in `BLS and ACLS within 30 days`, and no
/// further demand, as in `RN and the ability to obtain ACLS`.
fn remarks(passage: &Passage, end: usize) -> &str {
    let rest = &passage.text[end..];
    let next = passage.named.iter().map(|(_, at)| at.start).find(|start| *start >= end);
    let gap = &passage.text[end..next.unwrap_or(passage.text.len())];
    if next.is_some() && words(gap).iter().all(|word| has("and und", word)) {
        return rest;
    }
    let marks = [" and ", " und ", " with "].into_iter().chain(next.map(|_| ","));
    &gap[..marks.filter_map(|mark| gap.find(mark)).min().unwrap_or(gap.len())]
}

fn is_deferred(words: &[String]) -> bool {
    let deadline = words.iter().skip_while(|word| !has("within innerhalb", word));
    deadline.take_while(|word| !has("last past", word)).any(|word| has(PERIODS, word))
        || words.iter().any(|word| DEFERRALS.iter().any(|start| word.starts_with(start)))
}
