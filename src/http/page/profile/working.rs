//! Where, in which languages and how the holder wants to work: what others can search for besides skills.

use knackmesh_protocol::{
    summary::Terms,
    terms::{Availability, Language as Spoken, Region, WorkMode},
};
use maud::{Markup, html};

use super::{
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::Language,
};
use crate::api::{Error, Exit, ProfileOrder};

pub(crate) fn show(language: Language, terms: &Terms) -> Markup {
    html! {
        section #terms {
            h2 { (language.say("terms")) }
            p.soft { (language.say("terms-why")) }
            form.panel method="post" action="/badges/terms" {
                (fields(language, terms))
                button { (language.say("save")) }
            }
        }
    }
}

/// The fields that [`terms`] reads.
pub(crate) fn fields(language: Language, terms: &Terms) -> Markup {
    let region = terms.region.as_ref().map(ToString::to_string).unwrap_or_default();
    let spoken: Vec<String> = terms.languages.iter().map(ToString::to_string).collect();
    let available = terms.available.map(|day| day.to_string()).unwrap_or_default();
    html! {
        div.line {
            div.field {
                label for="region" { (language.say("term-region")) }
                input #region name="region" value=(region) autocomplete="off" aria-describedby="region-hint";
                span.hint #region-hint { (language.say("find-region-hint")) }
            }
            div.field {
                label for="spoken" { (language.say("term-languages")) }
                input #spoken name="languages" value=(spoken.join(", ")) autocomplete="off" aria-describedby="spoken-hint";
                span.hint #spoken-hint { (language.say("find-language-hint")) }
            }
            div.field {
                label for="available" { (language.say("term-available")) }
                input #available name="available" type="date" value=(available);
            }
        }
        fieldset {
            legend.label { (language.say("term-modes")) }
            div.actions {
                @for mode in WorkMode::ALL {
                    label {
                        input type="checkbox" name="mode" value=(mode.name()) checked[terms.modes.contains(&mode)];
                        " " (language.say(&format!("mode-{}", mode.name())))
                    }
                }
            }
        }
    }
}

/// Reads the form. What is empty is not stated.
pub(crate) fn terms(sent: &Sent) -> Result<Terms, Error> {
    let wrong = |e: &dyn std::fmt::Display| {
        Error::new(Exit::Usage, e.to_string(), "go back, and write it as the hint says")
    };
    let stated = |name: &str| Some(sent.get(name).to_owned()).filter(|text| !text.is_empty());
    let languages = sent.get("languages").split([',', ' ']).filter(|tag| !tag.is_empty());
    Ok(Terms {
        region: stated("region").map(|text| text.parse::<Region>().map_err(|e| wrong(&e))).transpose()?,
        languages: languages
            .map(|tag| tag.parse::<Spoken>().map_err(|e| wrong(&e)))
            .collect::<Result<_, _>>()?,
        modes: sent
            .all("mode")
            .map(|mode| mode.parse::<WorkMode>().map_err(|e| wrong(&e)))
            .collect::<Result<_, _>>()?,
        available: stated("available")
            .map(|text| text.parse::<Availability>().map_err(|e| wrong(&e)))
            .transpose()?,
    })
}

pub(crate) async fn save(site: &Site, sent: &Sent) -> Outcome {
    let order = ProfileOrder { terms: Some(terms(sent)?), ..ProfileOrder::default() };
    site.client().wallet().profile(order).await?;
    Ok(Answer::Go("/badges#terms".to_owned()))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn what_is_left_empty_is_not_stated_and_what_is_wrong_is_refused() {
        assert_eq!(
            terms(&Sent::of(b"region=&languages=&available=").expect("a form")).unwrap(),
            Terms::default()
        );
        let full = terms(
            &Sent::of(b"region=DE-HH&languages=de,+en&mode=remote&mode=onsite&available=2027-02-01")
                .expect("a form"),
        )
        .unwrap();
        assert_eq!((full.languages.len(), full.modes.len()), (2, 2));
        assert_eq!(full.region.unwrap().to_string(), "DE-HH");
        for wrong in ["region=Hamburg", "languages=german!", "mode=never", "available=soon"] {
            assert!(terms(&Sent::of(wrong.as_bytes()).expect("a form")).is_err(), "{wrong}");
        }
    }
}
