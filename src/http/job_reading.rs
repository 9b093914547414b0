//! How a search for jobs was read, above the board and above a member's lists.

use knackmesh_protocol::{
    job_search::{JobSearch, Sense, Term},
    place::region_name,
    query::{QueryError, QueryErrorKind, Tree},
    text::shown,
};
use maud::{Markup, html};

use crate::words::{Language, Translate};

/// Characters that are shown on each side of a mistake.
const CONTEXT_CHARS: usize = 40;

/// A sentence for each thing that is required: "Work like *nurse*. In or near *Leeds*."
pub(crate) fn sentences(language: Language, search: &JobSearch) -> Markup {
    let parts = match search.reading() {
        Tree::All(parts) => parts.as_slice(),
        only => std::slice::from_ref(only),
    };
    html! {
        @if !parts.is_empty() {
            p.reading #reading { @for part in parts { span { (phrase(language, part, true)) "." } " " } }
        }
    }
}

fn phrase(language: Language, search: &Tree<Term>, is_first: bool) -> Markup {
    let lead = |id: &str| {
        let words = language.say(id);
        let mut letters = words.chars();
        let capital = letters.next().filter(|_| is_first).map(|first| first.to_uppercase().to_string());
        capital.map_or_else(|| words.clone(), |capital| capital + letters.as_str())
    };
    let nested = |part: &Tree<Term>, is_first: bool| match part {
        Tree::All(_) | Tree::Any(_) => html! { "(" (phrase(language, part, is_first)) ")" },
        _ => phrase(language, part, is_first),
    };
    let joined = |parts: &[Tree<Term>], by: &str| {
        html! {
            @for (at, part) in parts.iter().enumerate() {
                @if at > 0 { " " (language.say(by)) " " }
                (nested(part, is_first && at == 0))
            }
        }
    };
    let named = |id: &str, name: &str| html! { (lead(id)) " " em { bdi { (shown(name)) } } };
    match search {
        Tree::All(parts) => joined(parts, "seek-and"),
        Tree::Any(parts) => joined(parts, "seek-or"),
        Tree::Not(part) => match &**part {
            Tree::Term(Term { sense: Sense::Words | Sense::Work(_), text, .. }) => {
                named("seek-without", text)
            }
            other => html! { (lead("seek-not")) " " (nested(other, false)) },
        },
        Tree::Term(term) => match &term.sense {
            Sense::Words => named("seek-with", &term.text),
            Sense::Work(_) => named("seek-work", &term.text),
            Sense::Town(towns) => match towns.as_slice() {
                [town] => named("seek-near", &town.label(language.is_german())),
                _ => named("seek-near", &term.text),
            },
            Sense::Region(region) => named("seek-in", &region_name(region, language.is_german())),
            Sense::Hours(hours) => html! { (lead(&format!("seek-{hours}"))) },
            Sense::Remote => html! { (lead("seek-remote")) },
        },
    }
}

/// What is wrong with a search.
pub(crate) fn fault(language: Language, error: &QueryError) -> String {
    language.say(if error.kind == QueryErrorKind::TooLarge { "seek-too-long" } else { "seek-syntax" })
}

/// The text with its mistake marked.
pub(crate) fn marked(text: &str, error: &QueryError) -> Markup {
    let (before, rest) = text.split_at_checked(error.at).unwrap_or((text, ""));
    let (wrong, after) = rest.split_at_checked(error.length).unwrap_or((rest, ""));
    let skipped = before.chars().count().saturating_sub(CONTEXT_CHARS);
    let start = |text: &str| String::from_iter(text.chars().take(CONTEXT_CHARS));
    html! {
        p.reading #reading {
            bdi {
                @if skipped > 0 { "…" }
                (String::from_iter(before.chars().skip(skipped)))
                mark { @if wrong.is_empty() { " …" } @else { (start(wrong)) } }
                (start(after))
            }
        }
    }
}
