//! A score and its terms, for "Technical details".

use knackmesh_protocol::{
    ranking::{Reason, Recognition, ScoreLine},
    skill::Level,
};
use maud::{Markup, html};

use super::words::{Language, Translate};
use crate::api::grouped;

pub(super) fn table(language: Language, terms: &[ScoreLine]) -> Markup {
    let most = terms.iter().map(|term| term.points.unsigned_abs()).max().unwrap_or_default().max(1);
    let sum = terms.iter().map(|term| term.points).sum();
    html! {
        table.points {
            caption.hint { (language.say("points")) }
            tbody {
                @for term in terms.iter().filter(|term| term.points != 0) {
                    tr {
                        th scope="row" { (line(language, term)) }
                        td { (grouped(term.points)) }
                        td {
                            svg.share viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true" {
                                rect width=(term.points.unsigned_abs() * 100 / most) height="1" {}
                            }
                        }
                    }
                }
            }
            tfoot { tr { th scope="row" { (language.say("points-all")) } td { (grouped(sum)) } td {} } }
        }
    }
}

/// Why there are points, in plain words.
fn line(language: Language, line: &ScoreLine) -> Markup {
    let Some(said) = reason(language, &line.reason) else { return html! { span lang="en" { (line) } } };
    let is_proven = line.signals.iter().any(|signal| matches!(signal, Reason::Proven { .. }));
    html! {
        @if !line.label.is_empty() { (line.label) ": " }
        (said)
        @if !line.signals.is_empty() && line.reason != Reason::ProofOfWork {
            " (" (language.say(if is_proven { "why-proven" } else { "why-word" })) ")"
        }
    }
}

/// `None` for a reason that this version does not know.
fn reason(language: Language, reason: &Reason) -> Option<String> {
    let named = |level: &Level| language.say(&format!("level-{level}"));
    Some(match reason {
        Reason::Covered | Reason::AskedFor | Reason::Text => language.say("why-covered"),
        Reason::Level { level, asked: Some(asked) } if *asked > Level::MIN => {
            language.with("why-level", [("level", named(level).into()), ("asked", named(asked).into())])
        }
        Reason::Level { level, .. } => language.with("why-level-any", [("level", named(level).into())]),
        Reason::NoLevel => language.say("why-no-level"),
        Reason::Claimed | Reason::StatedText => language.say("why-word"),
        Reason::IssuerNamed => language.say("why-on-request"),
        Reason::Proven { tier } => language.with("why-tier", [("tier", tier.name().into())]),
        Reason::Age { months } => language.with("why-age", [("months", (*months).into())]),
        Reason::Issuer { recognition: Recognition::Listed } => language.say("check-recognised"),
        Reason::Issuer { recognition: Recognition::Unlisted } => language.say("check-unrecognised"),
        Reason::Issuer { recognition: Recognition::Distrusted } => language.say("check-distrusted"),
        Reason::CountsFor { asked, relation } => language.with(
            "why-counts-for",
            [("asked", asked.as_str().into()), ("relation", relation.as_str().into())],
        ),
        Reason::Related => language.say("why-related"),
        Reason::FurtherIssuer => language.say("why-further"),
        Reason::Occupation { percent, .. } => {
            language.with("why-occupation", [("percent", (*percent).into())])
        }
        Reason::Skills { percent } => language.with("why-skills", [("percent", (*percent).into())]),
        Reason::ProofOfWork => language.say("why-proof"),
        Reason::Typical => language.say("why-typical"),
        Reason::Title { percent } => language.with("why-title", [("percent", (*percent).into())]),
        Reason::SameWords => language.say("why-same-words"),
        Reason::LikeWords { percent } => language.with("why-like-words", [("percent", (*percent).into())]),
        _ => return None,
    })
}
