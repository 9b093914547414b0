//! How a search for jobs was read, above the board and above a member's lists. It looks like a recruiter's reading.

use knackmesh_protocol::{
    job_search::{JobSearch, Sense, Term},
    place::region_name,
    query::{QueryError, QueryErrorKind, Tree},
};
use maud::{Markup, html};

use crate::{
    api::search::reading::wording,
    words::{Language, Translate},
};

/// Characters that are shown on each side of a mistake.
const CONTEXT_CHARS: usize = 40;

/// Each demand of the search.
pub(crate) fn row(language: Language, search: &JobSearch) -> Markup {
    let parts = match search.terms() {
        Tree::All(parts) => parts.as_slice(),
        only => std::slice::from_ref(only),
    };
    html! {
        @if !parts.is_empty() {
            div.read-as #reading {
                span.soft #read-as { (language.say("find-read-as")) } " "
                ul.demands aria-labelledby="read-as" { @for part in parts { " " (demand(language, part, search.town_km())) } }
            }
        }
    }
}

fn demand(language: Language, part: &Tree<Term>, town_km: u32) -> Markup {
    let terms = Vec::from_iter(part.terms().into_iter().map(|(term, _)| term));
    let (lead, part) = match part {
        Tree::Not(excluded) => ("find-without", &**excluded),
        _ if terms.iter().all(|term| matches!(term.sense, Sense::Work(_))) => ("find-like", part),
        _ if terms.iter().all(|term| term.sense.is_filter()) => ("find-only", part),
        _ => ("find-with", part),
    };
    let operators = ["find-and", "find-or", "find-not"].map(|id| language.say(id));
    let words = wording(&part.map(&Term::read), operators.each_ref().map(String::as_str));
    let mut captions = Vec::from_iter(terms.iter().map(|term| caption(language, term, town_km)));
    captions.dedup();
    html! {
        li.without[lead == "find-without"] {
            span { (language.say(lead)) " " b { bdi { (words) } } } " " small { (captions.join(" · ")) }
        }
    }
}

fn caption(language: Language, term: &Term, town_km: u32) -> String {
    match &term.sense {
        Sense::Words => language.say("seek-words"),
        Sense::Work(_) => language.say("seek-work"),
        Sense::Town(towns) => {
            let town = match towns.as_slice() {
                [town] => town.label(language.is_german()),
                _ => term.text.clone(),
            };
            language.with("seek-near", [("km", town_km.into()), ("town", town.into())])
        }
        Sense::Region(region) => region_name(region, language.is_german()),
        Sense::Hours(_) => language.say("places-hours"),
        Sense::Remote => language.say("jobs-remote"),
    }
}

/// What is wrong with a search, and where.
pub(crate) fn fault(language: Language, text: &str, error: &QueryError) -> String {
    let at = text.get(..error.at).unwrap_or(text).chars().count() + 1;
    language.with("find-mistake", [("kind", error.kind.code().into()), ("at", at.into())])
}

/// The text with its mistake marked.
pub(crate) fn marked(language: Language, text: &str, error: &QueryError) -> Markup {
    let (before, rest) = text.split_at_checked(error.at).unwrap_or((text, ""));
    let (wrong, after) = rest.split_at_checked(error.length).unwrap_or((rest, ""));
    let skipped = before.chars().count().saturating_sub(CONTEXT_CHARS);
    let start = |text: &str| String::from_iter(text.chars().take(CONTEXT_CHARS));
    html! {
        div.note.bad #mistake {
            p.raw {
                @if skipped > 0 { "…" }
                (String::from_iter(before.chars().skip(skipped)))
                mark { @if wrong.is_empty() { "…" } @else { (start(wrong)) } }
                (start(after))
            }
            (found(language, error))
            p.soft { (language.say("find-mistake-nothing")) }
        }
    }
}

/// What stands at the place of a mistake, unless [`fault`] says it all.
fn found(language: Language, error: &QueryError) -> Markup {
    use QueryErrorKind::{NothingPositive, Protected, TooLarge};
    let (kind, code) = error.found.kind_and_code();
    html! {
        @if !matches!(kind, NothingPositive | Protected | TooLarge) {
            p { (language.with("find-mistake-found", [("found", code.into())])) }
        }
    }
}
