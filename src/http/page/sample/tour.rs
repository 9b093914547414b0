//! The sample's tour: what Knack is, and three things to try.

use maud::{Markup, html};

use super::Role;
use crate::page::{
    hiring::marks::{Proof, face},
    parts::icon,
    site::{Outcome, Screen},
    words::{Language, Translate},
};

/// The lit windows of the street, a row in each number.
const LIT: [u16; 3] = [0b10_1110_1101, 0b11_1001_1110, 0b01_0111_1011];

pub(super) fn show(language: Language) -> Outcome {
    let say = |role: Role, part: &str| language.say(&format!("tour-{}-{part}", role.name()));
    let body = html! {
        div.tour {
            h1 { (language.say("tour-what")) " " span { (language.say("tour-how")) } }
            figure.street {
                svg viewBox="0 0 286 107" aria-hidden="true" {
                    @for (row, lit) in LIT.into_iter().enumerate() { @for column in 0..10 {
                        rect.lit[lit >> column & 1 == 1] x=(29 * column) y=(37 * row) width="25" height="33" {}
                    } }
                }
                figcaption { (language.say("tour-street")) }
            }
        }
        section aria-labelledby="try" {
            h2 #try { (language.say("tour-try")) }
            ol.tries {
                @for role in [Role::Hire, Role::Work, Role::Issue] {
                    li {
                        div.glimpse aria-hidden="true" { div { (glimpse(language, role)) } }
                        h3 { (say(role, "title")) }
                        p { (say(role, "what")) }
                        form method="post" action="/role" { button.main-action[role == Role::Hire] name="role" value=(role.name()) { (say(role, "start")) } }
                    }
                }
            }
        }
        p.soft { (language.say("tour-own")) " " code { "knack open" } }
    };
    Screen::of(language.say("tour-title"), Screen::NO_MENU, body)
}

/// A small picture of the role's main screen.
fn glimpse(language: Language, role: Role) -> Markup {
    use Proof::{Declared, Missing, OnRequest, Verified};
    let nurse = language.say("sample-as-work");
    let rows = [
        (5, [Verified, Verified, Verified, Declared]),
        (10, [Verified, OnRequest, Declared, Declared]),
        (20, [Declared, Declared, Missing, Declared]),
    ];
    html! {
        @match role {
            Role::Hire => { @for (km, proofs) in rows {
                div.mini { (face(&km.to_string(), None)) span { b { (nurse) } small { "~" (km) " km" } } @for proof in proofs { (proof.drawn(None)) } }
            } }
            Role::Work => {
                p.lit { (language.say("review-card")) }
                p { b { (language.say("tour-work-card")) } small { (language.say("tour-work-without")) } }
                ul.chips { li { (Verified.drawn(None)) (language.say("tour-wound-care")) } li { (Declared.drawn(None)) (language.say("tour-shifts")) } }
            }
            Role::Issue => {
                p.valid { (icon("good")) b { (language.say("tour-valid")) } }
                p { b { "Maren Okafor" } small { "Modern Wound Care" } small { "Hanse Skills Academy" } }
            }
        }
    }
}
