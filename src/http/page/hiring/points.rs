//! A score and its terms, for "Technical details".

use knackmesh_protocol::ranking::Term;
use maud::{Markup, html};

use super::words::Language;
use crate::api::grouped;

pub(super) fn table(language: Language, terms: &[Term]) -> Markup {
    let most = terms.iter().map(|term| term.points.unsigned_abs()).max().unwrap_or_default().max(1);
    let sum = terms.iter().map(|term| term.points).sum();
    html! {
        table.points {
            caption.hint { (language.say("points")) }
            tbody {
                @for term in terms.iter().filter(|term| term.points != 0) {
                    tr {
                        th scope="row" { (reason(language, &term.term)) }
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

/// Why there are points, in plain words where the reason is one of those that are known.
fn reason(language: Language, term: &str) -> Markup {
    let number = |text: &str| {
        text.split(' ').find_map(|word| word.trim_end_matches(',').parse::<u64>().ok()).unwrap_or(0)
    };
    let (skill, why) = term.rsplit_once(": ").unwrap_or(("", term));
    let backing = language.say(if why.contains("proven, tier") { "why-proven" } else { "why-word" });
    let backed = |key: &str| format!("{} ({backing})", language.say(key));
    let said = match why {
        _ if why.starts_with("stated occupation") => {
            language.with("why-occupation", [("percent", number(why).into())])
        }
        _ if why.ends_with("no occupation stated") => {
            return html! { (language.with("why-skills", [("percent", number(why).into())])) };
        }
        _ if why.starts_with("proof of this work") => language.say("why-proof"),
        _ if why.starts_with("typical of this work") => backed("why-typical"),
        _ if why.starts_with("asked for") => backed("why-covered"),
        "covered" => language.say("why-covered"),
        "claimed, not proven" | "stated, not proven" => language.say("why-word"),
        "issuer recognised" => language.say("check-recognised"),
        "issuer not on the trust list" => language.say("check-unrecognised"),
        "issuer distrusted" => language.say("check-distrusted"),
        "related to what was asked" => language.say("why-related"),
        "another issuer proved something like it" => language.say("why-further"),
        _ if why.starts_with("awarded ") => language.with("why-age", [("months", number(why).into())]),
        _ if why.starts_with("level ") => {
            let level = |text: &str| language.say(&format!("level-{}", number(text).clamp(1, 5)));
            let (has, asked) = why.split_once(", ").unwrap_or((why, why));
            match number(asked) {
                0 | 1 => language.with("why-level-any", [("level", level(has).into())]),
                _ => {
                    language.with("why-level", [("level", level(has).into()), ("asked", level(asked).into())])
                }
            }
        }
        _ => return html! { span lang="en" { (term) } },
    };
    html! { (skill) ": " (said) }
}
