//! Licences that an advert does not plainly require. A required one decides who is a close match, so one in doubt is only
//! preferred, and the recruiter is asked.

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

#[derive(Clone, Copy, PartialEq, Eq)]
enum Demand {
    Firm,
    /// Something that was not recognised does as well.
    Choice,
    /// It is a wish, or may be obtained later.
    Deferred,
}

/// Makes such licences preferred, and returns the positions of the passages that leave them in doubt.
pub(super) fn relax(found: &mut Extraction) -> Vec<usize> {
    let mut doubtful = Vec::new();
    for one in found.skills.iter_mut().filter(|one| one.importance == Importance::Required) {
        let any_of = Vec::from_iter([&one.skill].into_iter().chain(&one.alternatives));
        if !any_of.iter().any(|id| licence::is_exact(id)) {
            continue;
        }
        let stated = found.passages.iter().enumerate();
        let (title, body): (Vec<_>, Vec<_>) = stated
            .filter_map(|(at, passage)| Some((at, demand(passage, &any_of)?)))
            .partition(|(at, _)| found.passages[*at].importance == Importance::Duty);
        let says = |demands: &[(usize, Demand)], wanted| demands.iter().any(|(_, demand)| *demand == wanted);
        // The requirements overrule what the title or a duty implies.
        let is_firm =
            says(&body, Demand::Firm) || says(&title, Demand::Firm) && !says(&body, Demand::Deferred);
        if !is_firm && title.len() + body.len() > 0 {
            one.importance = Importance::Preferred;
            doubtful.extend(
                title.iter().chain(&body).filter(|(_, demand)| *demand != Demand::Firm).map(|(at, _)| *at),
            );
        }
    }
    doubtful
}

/// `None` if the passage does not name the first of these.
fn demand(passage: &Passage, any_of: &[&SkillId]) -> Option<Demand> {
    passage.named.iter().find(|(id, _)| id == any_of[0])?;
    let own = || passage.named.iter().filter(|(id, _)| any_of.contains(&id)).map(|(_, at)| at);
    let (start, end) = (own().map(|at| at.start).min()?, own().map(|at| at.end).max()?);
    let (before, after) = (words(&passage.text[..start]), words(remarks(passage, end)));
    if passage.importance == Importance::Preferred || is_deferred(&before) || is_deferred(&after) {
        return Some(Demand::Deferred);
    }
    let rest = words(&passage.text[end..]);
    let is_example = any_of.len() == 1
        && (before.iter().any(|word| has("such eg", word))
            || before.windows(2).any(|pair| pair == ["one", "of"]));
    let is_choice = is_example
        || before.iter().rfind(|word| !has("a an", word)).is_some_and(|word| has(OR, word))
        || rest.iter().take_while(|word| !has(LINKS, word)).any(|word| has(OR, word));
    Some(if is_choice { Demand::Choice } else { Demand::Firm })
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
