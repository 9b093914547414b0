//! The choice between a certificate's level and a higher self-declared one.

use maud::{Markup, html};

use super::{
    labels::Labels,
    parts,
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::api::{
    Error,
    publication::{GetLevelChoices, certified::ChooseLevel},
};

/// Says which level employers see, and offers the other. `step` is that of the first steps, or empty.
pub(super) async fn choices(site: &Site, language: Language, step: &str) -> Result<Markup, Error> {
    let choices = site.client().call(GetLevelChoices).await?;
    let labels = Labels::new(site, language);
    Ok(html! {
        @for choice in &choices {
            @let name = labels.of(&choice.skill);
            @let say = |message: &str| language.with(message, [
                ("name", name.as_str().into()),
                ("declared", parts::level(language, choice.declared).into()),
                ("certified", parts::level(language, choice.certified).into()),
            ]);
            form.note.care[!choice.own] method="post" action="/others-see/level" {
                input type="hidden" name="skill" value=(choice.skill);
                input type="hidden" name="step" value=(step);
                p {
                    b { (say("profile-lower-level")) } " "
                    (say(if choice.own { "profile-lower-is-own" } else { "profile-lower-is-certified" }))
                }
                p {
                    button.slim name="own" value=(if choice.own { "no" } else { "yes" }) {
                        (say(if choice.own { "profile-lower-to-certified" } else { "profile-lower-to-own" }))
                        span.quiet { ": " (name) }
                    }
                }
            }
        }
    })
}

/// Saves the choice, and shows the card that results.
pub(super) async fn choose(site: &Site, sent: &Sent) -> Outcome {
    let choice = ChooseLevel::new(sent.get("skill"), sent.get("own") == "yes");
    site.client().call(choice).await?;
    Ok(Answer::Go(if sent.get("step").is_empty() { "/others-see" } else { "/others-see?step=4" }.to_owned()))
}
