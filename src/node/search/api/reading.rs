//! The reading of a search in words, for the command line and the web UI alike.

use knackmesh_protocol::query::{ReadTerm, Reading, TermKind, Tree};

/// What a search asks of everybody whom it finds.
#[derive(Clone, Copy, Debug)]
pub enum Demand<'a> {
    /// Work like that of a job title.
    Like(&'a ReadTerm),
    With(&'a Reading),
    Without(&'a Reading),
    Filter(&'a ReadTerm),
}

/// The demands of a search, as they were typed.
pub fn demands(reading: &Reading) -> Vec<Demand<'_>> {
    match reading {
        Tree::All(parts) => parts.iter().flat_map(demands).collect(),
        Tree::Not(part) => vec![Demand::Without(part)],
        Tree::Term(term) if term.kind == TermKind::Job => vec![Demand::Like(term)],
        Tree::Term(term) if term.kind == TermKind::Filter => vec![Demand::Filter(term)],
        Tree::Term(_) | Tree::Any(_) => vec![Demand::With(reading)],
    }
}

/// `java or (python and not django)`, with the reader's words for these operators.
pub fn wording(reading: &Reading, operators: [&str; 3]) -> String {
    let [and, or, not] = operators;
    let operand = |part: &Reading| match part {
        Tree::All(_) | Tree::Any(_) => format!("({})", wording(part, operators)),
        Tree::Not(_) | Tree::Term(_) => wording(part, operators),
    };
    match reading {
        Tree::All(parts) => Vec::from_iter(parts.iter().map(operand)).join(&format!(" {and} ")),
        Tree::Any(parts) => Vec::from_iter(parts.iter().map(operand)).join(&format!(" {or} ")),
        Tree::Not(part) => format!("{not} {}", operand(part)),
        Tree::Term(term) => term.typed.clone(),
    }
}

/// "With developer. Without java."
pub fn sentences(reading: &Reading) -> String {
    let english = |part| wording(part, ["and", "or", "not"]);
    let sentence = |demand| match demand {
        Demand::Like(term) => {
            let (work, preferred) = (term.names.first().unwrap_or(&term.typed), term.preferred.join(", "));
            format!(
                "Work like {work}{}{preferred}.",
                if preferred.is_empty() { "" } else { ", preferably with " }
            )
        }
        Demand::With(part) => format!("With {}.", english(part)),
        Demand::Without(part) => format!("Without {}.", english(part)),
        Demand::Filter(term) => format!("Filter: {}.", term.typed),
    };
    Vec::from_iter(demands(reading).into_iter().map(sentence)).join(" ")
}

/// The places that were typed and narrow nothing.
pub fn unsearched_places(reading: &Reading) -> impl Iterator<Item = &str> {
    reading.terms().into_iter().filter_map(|(term, _)| term.unsearched_place.as_deref())
}

/// The typed text with other words for the terms for which `other` has some. `None` if it has none.
pub fn retyped(typed: &str, reading: &Reading, other: fn(&ReadTerm) -> Option<&str>) -> Option<String> {
    let (mut text, mut end) = (String::new(), 0);
    for (term, words) in reading.terms().into_iter().filter_map(|(term, _)| Some((term, other(term)?))) {
        text.extend([typed.get(end..term.at)?, words]);
        end = term.at + term.length;
    }
    (end > 0).then_some(text + typed.get(end..)?)
}
