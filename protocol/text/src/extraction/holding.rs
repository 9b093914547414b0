//! Whether a CV says that its owner holds a licence. That takes a heading, a title or a phrase of holding; any other mention
//! is a guess. So a wording that is on no list here costs its owner a tick, and gives nobody a licence.
//!
//! Specification: `spec/extraction.md`, "Licences in a CV".

use super::{
    clauses::Clause,
    mentions::{self, Mention, Source},
    personal,
    sections::{Part, Sentence},
    words::Word,
};
use crate::titles::{self, PRAISE};

/// Words after which a licence is the owner's, in any form. Model-labelled.
const HOLDING: &str =
    "hold have has am m as obtain earn pass complete possess renew achieve gain became qualify";
/// Words for the document, and for having it.
const DOCUMENTS: &str = "licence license licences licenses licensed licensure certificate certificates certification \
    certifications certified card ticket permit endorsement registration qualified";
/// What says that it is in force, and what else may stand before it.
const IN_FORCE: &str = "valid current currently active clean full unrestricted";
const FILLERS: &str = "and or in also my they state board";
/// Words that make a name part of a duty, within so many words before it.
const LINKS: &str = "with to by under for from";
const LINK_WORDS: usize = 5;
/// Words before the last day of a licence, and within how many words its year follows.
const EXPIRIES: &str = "exp expires expiry expiration until through thru ablauf bis";
const DATE_WORDS: usize = 4;

/// Whether the words up to the next licence say that it has expired, or date its end before `year`.
pub(super) fn has_expired(
    mention: &Mention,
    all: &[Mention],
    clause: &Clause<'_>,
    year: Option<u16>,
) -> bool {
    let start = mention.span().end;
    let others = all.iter().filter(|one| one.source == Source::Licence && one.skill != mention.skill);
    let end = others.map(|one| one.span().start).filter(|at| *at >= start).min();
    let words = &clause.words[start..end.unwrap_or(clause.words.len())];
    let is_past = |date: &[Word<'_>]| {
        let last = date.iter().take(DATE_WORDS).find(|word| word.is_year());
        last.and_then(|word| word.key.rsplit('.').next()?.parse::<u16>().ok())
            .zip(year)
            .is_some_and(|(last, year)| last < year)
    };
    (0..words.len()).any(|at| {
        words[at].is_in("expired lapsed abgelaufen") || words[at].is_in(EXPIRIES) && is_past(&words[at + 1..])
    })
}

pub(super) fn is_held(mention: &Mention, all: &[Mention], clause: &Clause<'_>, sentence: &Sentence) -> bool {
    let (words, span) = (&clause.words, mention.span());
    let is_label = |at: &usize| clause.text[words[*at].at.end..words[at + 1].at.start].contains([':', '|']);
    let start = (0..span.start).rfind(is_label).map_or(0, |at| at + 1);
    let is_telling = |at: &usize| {
        !all.iter().any(|one| one.source == Source::Licence && one.words.contains(at))
            && !personal::is_counting(&words[*at])
            && ![DOCUMENTS, IN_FORCE, FILLERS, PRAISE].iter().any(|list| words[*at].is_in(list))
    };
    let before: Vec<&Word<'_>> = (start..span.start).filter(is_telling).map(|at| &words[at]).collect();
    let next = words.get(span.end).filter(|next| !next.follows_break);
    let mut around = words[span.start.saturating_sub(1)..span.end].iter().chain(next);
    let names_document = around.any(|word| word.is_in(DOCUMENTS) || word.is_in(IN_FORCE));
    let is_verb = |word: &Word<'_>| word.key.ends_with("ed") || word.key.ends_with("ing");
    // A list of skills also names the people whom one works with, and a course those whom it trains.
    let is_beside_credentials =
        clause.is_listed && sentence.part != Part::Credentials || sentence.part == Part::Education;
    let name = clause.text_of(&span);
    if name.contains(':') || is_beside_credentials && !names_document && titles::is_known(name) {
        return false;
    }
    let Some(nearest) = before.last() else {
        // `RN notified`
        return names_document
            || !next.is_some_and(|next| !next.is_capitalised() && next.key.ends_with("ed"));
    };
    if nearest.is_form_of(HOLDING) || names_document && nearest.is_form_of("with maintain receive") {
        return true;
    }
    if clause.is_listed || matches!(sentence.part, Part::Education | Part::Credentials) {
        let is_linked = before.iter().rev().take(LINK_WORDS).any(|word| word.is_in(LINKS));
        return words[span.start].follows_break && (names_document || !is_linked)
            || !is_linked && !is_verb(before[0]);
    }
    let is_title = before.iter().all(|word| word.is_capitalised() || word.is_in("of at"));
    let ends_title =
        next.is_none_or(|next| next.is_capitalised() || personal::is_counting(next) || next.is_in("who at"));
    let is_introduced =
        next.is_some_and(|next| next.is_in("with")) && words.iter().any(|word| word.is_form_of("year"));
    is_title
        && !nearest.is_in("of")
        && !is_verb(before[0])
        && (ends_title || is_introduced || mentions::is_entry(clause))
}
