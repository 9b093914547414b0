//! Form fields and descriptions for towns, distances, countries, languages and hours.

use knackmesh_protocol::{
    place::{self, Area, Hours, Lookup, Town, Within},
    terms::{self, Region},
    text::shown,
};
use maud::{Markup, Render, html};
use serde_json::json;

use super::{
    form::Form,
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::api::place::{miles, round_miles, uses_miles};

/// Towns in a list of suggestions or choices.
const OFFERS: usize = 8;
const DISTANCES: [u32; 6] = [10, 20, 30, 50, 100, Within::KM_MAX];
/// The value of the distance field for no limit.
const ANY: &str = "any";

screens! { v:
    get "/places" Staff => suggest(&v.site, v.language, &v.sent).await,
}

async fn suggest(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let typed = asked.get("q").to_owned();
    // No town's name begins with a chosen offer, and a phone would download the villages to look further.
    let is_whole = cfg!(target_os = "wasi") && typed.contains(',');
    let towns = if is_whole {
        Vec::new()
    } else {
        site.work_on(typed.len(), move |_| place::complete(&typed, OFFERS)).await?
    };
    Ok(Answer::Data(
        towns.into_iter().map(|town| json!({ "name": town_value(language, town), "also": "" })).collect(),
    ))
}

/// A town with suggestions while typing. After a fault, the towns that may be meant follow as a choice.
pub fn town_field(form: &Form, name: &str, label: &str) -> Markup {
    let towns = match form.is_faulty(name).then(|| place::find(form.sent.get(name))) {
        Some(Lookup::Ambiguous(towns) | Lookup::Unknown(towns)) => towns,
        _ => Vec::new(),
    };
    html! {
        (form.field(name, label).suggest("/places"))
        @if !towns.is_empty() {
            fieldset.field {
                legend { (form.language.say("places-choose")) }
                div.choices {
                    @for town in towns.into_iter().take(OFFERS) {
                        label.choice {
                            input type="radio" name={ (name) "-choice" } value=(town.id());
                            span { (town_value(form.language, town)) }
                        }
                    }
                }
            }
        }
    }
}

/// The town that was typed or chosen. The field then holds its full label, which tells which town was taken.
pub fn read_town(form: &mut Form, name: &str) -> Option<Town> {
    let typed = Some(form.sent.get(name).to_owned()).filter(|typed| !typed.is_empty())?;
    let chosen = form.sent.get(&format!("{name}-choice")).parse::<u32>().ok();
    let (offered, message) = match place::find(&typed) {
        Lookup::Found(town) => return Some(taken(form, name, town)),
        Lookup::Ambiguous(towns) => (towns, "places-town-ambiguous"),
        Lookup::Unknown(towns) if place::is_postcode(&typed) => (towns, "places-town-postcode"),
        Lookup::Unknown(towns) => (towns, "places-town-unknown"),
    };
    // A choice is void once another name has been typed.
    let town = offered.into_iter().find(|town| Some(town.id()) == chosen);
    if town.is_none() {
        form.fault(name, form.language.with(message, [("name", shown(&typed).into())]));
    }
    town.map(|town| taken(form, name, town))
}

fn taken(form: &mut Form, name: &str, town: Town) -> Town {
    form.sent.set(name, town_value(form.language, town));
    town
}

/// What a town field holds for a town.
pub(crate) fn town_value(language: Language, town: Town) -> String {
    town.label(language.is_german())
}

/// A choice of distances from the form's town, in both units until it has one. One that was set elsewhere is offered as well.
pub(crate) fn distance_field(form: &Form, name: &str, label: &str) -> Markup {
    let current = match form.sent.get(name) {
        ANY => None,
        value => Some(value.parse().unwrap_or(Within::KM_DEFAULT)),
    };
    let distances: std::collections::BTreeSet<u32> = DISTANCES.into_iter().chain(current).collect();
    let (language, typed) = (form.language, Some(form.sent.get("town")).filter(|typed| !typed.is_empty()));
    let town = typed.and_then(|typed| place::find(typed).found());
    let text = |km| match town {
        None if !language.is_german() => format!("{km} km, {}", in_miles(language, round_miles(km))),
        _ => length(language, km, town),
    };
    html! {
        div.field {
            label for=(name) { (form.language.say(label)) }
            (form.at(name))
            select id=(name) name=(name) aria-describedby=[form.is_faulty(name).then(|| format!("{name}-fault"))] {
                @for km in distances { option value=(km) selected[current == Some(km)] { (text(km)) } }
                option value=(ANY) selected[current.is_none()] { (form.language.say("places-any-distance")) }
            }
        }
    }
}

/// The chosen distance; `None` for any.
pub(crate) fn read_distance(form: &mut Form, name: &str) -> Option<u32> {
    let km = match form.sent.get(name) {
        ANY => return None,
        "" => Some(Within::KM_DEFAULT),
        value => value.parse().ok().filter(|km| *km <= Within::KM_MAX),
    };
    if km.is_none() {
        form.fault(name, form.language.say("places-not-offered"));
    }
    km
}

/// What a distance field holds for a distance.
pub(crate) fn distance_value(km: Option<u32>) -> String {
    km.map_or_else(|| ANY.to_owned(), |km| km.to_string())
}

pub(crate) fn languages_field(form: &Form, name: &str, label: &str) -> Markup {
    form.field(name, label).hint("places-languages-hint").render()
}

/// Languages by name or code, each once. Every unknown one is marked.
pub fn read_languages(form: &mut Form, name: &str) -> Vec<terms::Language> {
    let typed = form.sent.get(name).replace(" and ", ",").replace(" und ", ",");
    let (mut found, german) = (Vec::new(), form.language.is_german());
    for part in typed.split([',', ';', '/']).map(str::trim).filter(|part| !part.is_empty()) {
        let words: Option<Vec<_>> =
            part.split_whitespace().map(|word| place::language(word).found()).collect();
        let read = match (place::language(part), words) {
            (Lookup::Found(language), _) => vec![language],
            (_, Some(languages)) => languages,
            (Lookup::Ambiguous(similar) | Lookup::Unknown(similar), None) => {
                let similar = similar.iter().map(|language| place::language_name(language, german));
                question(form, name, "places-language-unknown", part, similar);
                continue;
            }
        };
        for language in read {
            if !found.contains(&language) {
                found.push(language);
            }
        }
    }
    found
}

pub(crate) fn country_field(form: &Form, name: &str, label: &str) -> Markup {
    form.field(name, label).render()
}

/// A country or one of its states, by name or code. A code that does not exist is questioned.
pub fn read_country(form: &mut Form, name: &str) -> Option<Region> {
    let (typed, language) =
        (Some(form.sent.get(name).to_owned()).filter(|typed| !typed.is_empty())?, form.language);
    let (similar, message) = match place::country(&typed) {
        Lookup::Found(found) => return Some(found),
        Lookup::Ambiguous(all) => (all, "places-country-ambiguous"),
        Lookup::Unknown(similar) => (similar, "places-country-unknown"),
    };
    question(form, name, message, &typed, similar.iter().map(|one| region(language, one)));
    None
}

/// Marks a field with a message about what was typed, and asks whether something similar was meant.
fn question(form: &mut Form, name: &str, message: &str, typed: &str, similar: impl Iterator<Item = String>) {
    let mut sentence = form.language.with(message, [("name", shown(typed).into())]);
    let similar = similar.take(OFFERS).collect::<Vec<_>>().join(" / ");
    if !similar.is_empty() {
        sentence =
            format!("{sentence} {}", form.language.with("places-did-you-mean", [("names", similar.into())]));
    }
    form.fault(name, sentence);
}

pub(crate) fn hours_field(form: &Form, name: &str, label: &str) -> Markup {
    let option = |kind: Hours| (kind.to_string(), form.language.say(&format!("places-option-{kind}")));
    let unspecified = (String::new(), form.language.say("places-option-unspecified"));
    form.field(name, label).options([unspecified].into_iter().chain(Hours::ALL.map(option))).render()
}

pub(crate) fn read_hours(form: &mut Form, name: &str) -> Option<Hours> {
    form.sent.parsed(name).unwrap_or_else(|_| {
        form.fault(name, form.language.say("places-not-offered"));
        None
    })
}

/// "Bremen".
pub(crate) fn town(language: Language, town: Town) -> String {
    town.name(language.is_german()).to_owned()
}

/// A radius or an area's distance, in the unit of the town's country: "30 km", "20 miles".
pub(crate) fn length(language: Language, km: u32, near: Option<Town>) -> String {
    if uses_miles(near) { in_miles(language, round_miles(km)) } else { format!("{km} km") }
}

fn in_miles(language: Language, miles: u32) -> String {
    language.with("places-miles", [("miles", miles.into())])
}

/// "Bremen + 30 km".
pub(crate) fn within(language: Language, within: Within) -> String {
    format!("{} + {}", town(language, within.town), length(language, within.km, Some(within.town)))
}

/// "near Bremen".
pub(crate) fn area(language: Language, area: Area) -> String {
    match area.town() {
        Some(near) => language.with("places-near", [("town", town(language, near).into())]),
        None => language.say("places-remote-area"),
    }
}

/// "about 10 km away".
pub(crate) fn distance(language: Language, area: Area, from: Town) -> String {
    about(language, area.km_from(from), Some(from))
}

/// The same for a distance that is known.
pub(crate) fn about(language: Language, km: u32, near: Option<Town>) -> String {
    language.with("places-about", [("distance", length(language, km, near).into())])
}

/// "12 km away", between two towns.
pub(crate) fn away(language: Language, km: u32, near: Option<Town>) -> String {
    let distance = if uses_miles(near) { in_miles(language, miles(km)) } else { length(language, km, near) };
    language.with("places-away", [("distance", distance.into())])
}

/// "part time".
pub(crate) fn hours(language: Language, hours: Hours) -> String {
    language.say(&format!("places-hours-{hours}"))
}

/// "Germany".
pub(crate) fn region(language: Language, region: &Region) -> String {
    place::region_name(region, language.is_german())
}

/// "German, English".
pub fn languages(language: Language, languages: &[terms::Language]) -> String {
    let names: Vec<String> =
        languages.iter().map(|one| place::language_name(one, language.is_german())).collect();
    names.join(", ")
}
