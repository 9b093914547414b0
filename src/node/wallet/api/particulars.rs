//! A profile's experience, education and wishes in words: the same on pages, in exports and on the command line.

use knackmesh_protocol::{
    money::{Cost, Per},
    place::{Town, language_name},
    summary::{Particulars, PayWish},
    terms,
};

use crate::{
    api::place::{round_miles, uses_miles},
    language::{Language, Translate},
};

/// The name and the value of each particular that is stated. Distances are in the unit of the country of `near`.
///
/// Fluency is left to [`languages`].
pub fn rows(stated: &Particulars, near: Option<Town>, language: Language) -> Vec<(String, String)> {
    let say = |kind: &str, value: &str| language.say(&format!("{kind}-{value}"));
    let listed = |items: Vec<String>| Some(items.join(", ")).filter(|text| !text.is_empty());
    let travel = stated.travel_km.map(|km| match uses_miles(near) {
        true => language.with("particular-miles", [("n", round_miles(km).into())]),
        false => language.with("particular-km", [("n", km.into())]),
    });
    let would_move = stated.would_move.then(|| language.say("particular-would-move"));
    let sponsor =
        |is_needed| language.say(if is_needed { "particular-sponsor-yes" } else { "particular-sponsor-no" });
    let rows = [
        ("particular-role", stated.latest_role.clone()),
        ("particular-experience", stated.experience.map(|band| say("experience", band.as_str()))),
        ("particular-education", stated.education.map(|highest| say("education", highest.as_str()))),
        ("particular-titles", listed(stated.wanted_titles.clone())),
        (
            "particular-contracts",
            listed(stated.contracts.iter().map(|kind| say("engagement", kind.as_str())).collect()),
        ),
        ("particular-travel", listed(travel.into_iter().chain(would_move).collect())),
        ("particular-pay", stated.pay.as_ref().map(|wish| pay(wish, language))),
        ("particular-start", stated.start.map(|start| say("start", start.as_str()))),
        ("particular-sponsor", stated.needs_sponsor.map(sponsor)),
    ];
    rows.into_iter().filter_map(|(name, value)| value.map(|value| (language.say(name), value))).collect()
}

/// The same, each as `Experience: 6–9 years`.
pub fn lines(stated: &Particulars, near: Option<Town>, language: Language) -> Vec<String> {
    rows(stated, near, language).into_iter().map(|(name, value)| format!("{name}: {value}")).collect()
}

/// The names of somebody's languages, each with any stated fluency: `English (fluent)`.
pub fn languages(spoken: &[terms::Language], stated: &Particulars, language: Language) -> Vec<String> {
    let named = |one: &terms::Language| {
        let name = language_name(one, language.is_german());
        match stated.fluency_in(one) {
            Some(fluency) => format!("{name} ({})", language.say(&format!("fluency-{fluency}"))),
            None => name,
        }
    };
    spoken.iter().map(named).collect()
}

fn pay(wish: &PayWish, language: Language) -> String {
    let amount = language.number(&Cost { amount: wish.minimum, currency: wish.currency.clone() }.to_string());
    let message = match wish.per {
        Per::Hour => "particular-per-hour",
        Per::Day => "particular-per-day",
        Per::Month => "particular-per-month",
        Per::Year => "particular-per-year",
    };
    language.with(message, [("amount", amount.into())])
}
