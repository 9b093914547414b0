//! How a search was read: the row above its list, and the terms that each person meets.

use knackmesh_protocol::query::{MetBy, ReadTerm, Reading, TermKind, TermMet, Tree};
use maud::{Markup, html};

use super::{card::Backing, finding::Search, labels::Labels, words::Translate};
use crate::{
    api::search::reading::{Demand, demands, retyped, unsearched_places, wording},
    client::hiring::CandidateProfile,
};

/// Occupations or skills that are named below a term.
const NAMES_SHOWN: usize = 2;

/// Each demand of the search, and the other searches that its text may mean.
pub(super) fn row(labels: Labels<'_>, search: &Search) -> Markup {
    let (language, typed) = (labels.language, &search.asked.find.text);
    let of_advert = search.asked.find.advert.as_ref().and_then(|advert| advert.occupation.as_ref());
    let reading = search.asked.typed.reading.as_ref();
    let operators = ["find-and", "find-or", "find-not"].map(|id| language.say(id));
    let words = |part: &Reading| wording(part, operators.each_ref().map(String::as_str));
    let demand = |id: &str, words: &str, caption: String| {
        html! { li.without[id == "find-without"] { span { (language.say(id)) " " b { (words) } } " " small { (caption) } } }
    };
    html! {
        @if reading.is_some() || of_advert.is_some() {
            div.read-as #reading {
                span.soft #read-as { (language.say("find-read-as")) } " "
                ul.demands aria-labelledby="read-as" {
                    @if let Some(id) = of_advert { (demand("find-like", &labels.of(id), language.say("hire-advert"))) }
                    @for one in reading.into_iter().flat_map(demands) {
                        " "
                        @match one {
                            Demand::Like(term) => {
                                @let work = term.ids.iter().find(|id| id.is_occupation()).map(|id| labels.of(id));
                                (demand("find-like", work.as_deref().unwrap_or(&term.typed), language.say("find-kind-job")))
                                @if !term.preferred.is_empty() {
                                    " " (demand("find-preferably", &term.preferred.join(", "), language.say("find-preferably-hint")))
                                }
                            }
                            Demand::With(part) => { (demand("find-with", &words(part), caption(labels, part, search.asked.find.level.is_some()))) }
                            Demand::Without(part) => { (demand("find-without", &words(part), caption(labels, part, false))) }
                            Demand::Filter(term) => { (demand("find-only", &term.typed, language.say("find-kind-filter"))) }
                        }
                    }
                    @for place in reading.into_iter().flat_map(unsearched_places) {
                        " " (demand("find-unsearched", place, language.say("find-unsearched-hint")))
                    }
                }
                @if let Some(text) = reading.and_then(|reading| retyped(typed, reading, |term| term.exact.as_deref())) {
                    (search.again("skill", &text, &language.say("find-exact"), true))
                }
                @if let Some(text) = reading.and_then(|reading| retyped(typed, reading, |term| term.correction.as_deref())) {
                    (search.again("skill", &text, &language.with("find-spelling", [("words", text.as_str().into())]), true))
                }
            }
        }
    }
}

/// "These words, or the skill: Microsoft Excel" for a term, and the kinds of the terms of anything else. Words meet no level.
fn caption(labels: Labels<'_>, part: &Reading, has_level: bool) -> String {
    let kind = |term: &ReadTerm| {
        labels.language.say(match term.kind {
            TermKind::Title if term.counts_words => "find-words-or-title",
            TermKind::Skill if term.counts_words && !has_level => "find-words-or-skill",
            TermKind::Licence if term.counts_words => "find-words-or-licence",
            TermKind::Job => "find-kind-job",
            TermKind::Title => "find-kind-title",
            TermKind::Skill => "find-kind-skill",
            TermKind::Licence => "find-kind-licence",
            TermKind::Words => "find-kind-words",
            TermKind::Start => "find-kind-start",
            TermKind::Inside => "find-kind-inside",
            TermKind::Filter => "find-kind-filter",
        })
    };
    let (mut kinds, mut names) = (Vec::<String>::new(), Vec::<String>::new());
    for one in part.terms().into_iter().map(|(term, _)| kind(term)) {
        kinds.extend((!kinds.contains(&one)).then_some(one));
    }
    if let Tree::Term(term) = part
        && matches!(term.kind, TermKind::Title | TermKind::Skill | TermKind::Licence)
    {
        names.extend(term.ids.iter().take(NAMES_SHOWN).map(|id| labels.of(id)));
        names.retain(|name| !name.eq_ignore_ascii_case(&term.typed));
    }
    if names.is_empty() { kinds.join(" · ") } else { format!("{}: {}", kinds.concat(), names.join(", ")) }
}

/// The words that name nothing, and that a match must have.
pub(super) fn unknown_words(reading: &Reading) -> Vec<&str> {
    let terms =
        reading.terms().into_iter().filter(|(term, excludes)| !excludes && term.kind == TermKind::Words);
    terms.map(|(term, _)| term.typed.as_str()).collect()
}

/// What somebody has for a term: her claim with what backs it, or her own words.
pub(super) fn met_by(labels: Labels<'_>, by: Option<&MetBy>, profile: &CandidateProfile) -> String {
    let language = labels.language;
    let own = |text: &str| language.with("find-own-words", [("words", text.into())]);
    match by {
        Some(MetBy::Claim { skill, text, .. }) => {
            let claim = profile.claims.iter().find(|claim| claim.skill == *skill);
            let name = claim.map_or_else(|| labels.of(skill), |claim| labels.named(&claim.label));
            let name = text.as_deref().map(|text| own(text) + " · ").unwrap_or_default() + &name;
            match claim.map(Backing::of).filter(|backing| *backing != Backing::SelfDeclared) {
                Some(backing) => format!("{name} ({})", backing.say(language)),
                None => name,
            }
        }
        Some(MetBy::Occupation { skill, .. }) => labels.of(skill),
        Some(MetBy::Words { text }) => own(text),
        Some(MetBy::UnstatedLicence { text }) => {
            format!("{} ({})", own(text), language.say("hire-licence-not-stated"))
        }
        Some(MetBy::Related { skill, .. }) => {
            let similar = language.with("hire-similar", [("skill", labels.of(skill).into())]);
            format!("{} ({similar})", language.say("hire-not-listed"))
        }
        None => language.say("hire-not-listed"),
    }
}

/// The terms of a search, with what one person has for each. A match lacks nothing for an alternative that she does not meet.
pub(super) fn terms_met(
    labels: Labels<'_>,
    terms: &[TermMet],
    is_further: bool,
    profile: &CandidateProfile,
) -> Markup {
    let terms = terms.iter().filter(|term| term.is_met() || term.is_preferred || is_further);
    let terms = Vec::from_iter(terms);
    html! {
        @if !terms.is_empty() {
            div.fit {
                p { b { (labels.language.say("find-terms-met")) } } " "
                ul.terms-met {
                    @for term in terms {
                        li.soft[!term.is_met()] { b { (term.term) ":" } " " (met_by(labels, term.by.as_ref(), profile)) } " "
                    }
                }
            }
        }
    }
}
