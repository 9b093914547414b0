//! "My employer must not recognise me": the switch, and the facts that single the owner out.

use maud::{Markup, html};

use super::{
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::{
    client::privacy::{Exposure, Fact},
    page::profiles::called,
};

fn fact(language: Language, fact: &Fact) -> String {
    match fact {
        Fact::HiddenIssuer { domain } => {
            language.with("fact-hidden-issuer", [("domain", domain.as_str().into())])
        }
        Fact::SharedCredential { profile } => {
            language.with("fact-shared", [("name", called(language, profile).into())])
        }
        Fact::SharedClaims { profile } => {
            language.with("fact-alike", [("name", called(language, profile).into())])
        }
        Fact::Issuers | Fact::Proofs => language.say("fact-issuers"),
        Fact::CredentialTitles => language.say("fact-titles"),
        Fact::OwnWords => language.say("fact-words"),
        Fact::Introduction => language.say("fact-introduction"),
        Fact::CareerStage => language.say("fact-career"),
        Fact::Area => language.say("fact-area"),
        Fact::Available => language.say("fact-available"),
    }
}

/// The form of the section's buttons, which stands outside that of the review: Enter in a field must not flip the switch.
pub(super) fn form(sent: &Sent) -> Markup {
    html! { form #exposure hidden method="post" action="/others-see/discreet" { input type="hidden" name="step" value=(sent.get("step")); } }
}

pub(super) fn section(language: Language, exposure: &Exposure) -> Markup {
    // Proofs come with their issuers, and have the same sentence.
    let facts = exposure.facts.iter().filter(|one| !matches!(one, Fact::Proofs));
    let (links, facts): (Vec<_>, Vec<_>) = facts.partition(|one| one.links_profiles());
    let is_renewable = exposure.returns || (exposure.discreet && exposure.published_openly);
    html! {
        section #discreet .note.care.flow aria-labelledby="guess" {
            h2 #guess { (language.say("review-guess")) }
            @for one in links { p { b { (fact(language, one)) } } }
            @if !facts.is_empty() {
                p { (language.say("fact-intro")) }
                ul #exposed { @for one in facts { li { (fact(language, one)) } } }
            }
            p {
                button.toggle form="exposure" name="discreet" value=(!exposure.discreet)
                    role="switch" aria-checked=(exposure.discreet) aria-describedby="discreet-what" { (language.say("discreet")) }
            }
            p #discreet-what { (language.say("discreet-what")) }
            p { (language.say("discreet-limits")) " " (language.say(if exposure.direct { "discreet-direct" } else { "discreet-hub" })) }
            @if is_renewable {
                p {
                    (language.say(if exposure.returns { "renew-offer" } else { "renew-offer-discreet" })) " "
                    a href="/profiles/renew" { (language.say("renew")) }
                }
            }
        }
    }
}

fn back(sent: &Sent) -> Outcome {
    Ok(Answer::Go(format!(
        "/others-see{}#discreet",
        if sent.get("step").is_empty() { "" } else { "?step=4" }
    )))
}

pub(super) async fn switch(site: &Site, sent: &Sent) -> Outcome {
    site.client().privacy().set_discreet(sent.get("discreet") == "true").await?;
    back(sent)
}
