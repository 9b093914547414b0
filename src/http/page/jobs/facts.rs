//! Pay, prices, days and terms in the reader's language.

use knackmesh_protocol::{
    place::Town,
    posting,
    role::{Cost, Currency, Pay, Per},
    summary::Terms,
    terms::Availability,
};

use super::{
    labels::Labels,
    places,
    words::{Language, Translate},
};
use crate::{
    api::InviteOrder,
    client::{
        jobs::{self, AdvertAnswer, read_pay},
        search::Query,
    },
};

/// `EUR 3,900 to 4,600 a month`.
pub fn pay_text(pay: &Pay, language: Language) -> String {
    let period = language.say(match pay.per {
        Per::Hour => "job-pay-hour",
        Per::Day => "job-pay-day",
        Per::Month => "job-pay-month",
        Per::Year => "job-pay-year",
    });
    let [from, to] = [pay.from, pay.to].map(|amount| number(language, amount, &pay.currency));
    let name = if pay.from == pay.to { "job-pay" } else { "job-pay-range" };
    let currency = pay.currency.as_str();
    language.with(
        name,
        [("currency", currency.into()), ("from", from.into()), ("to", to.into()), ("period", period.into())],
    )
}

/// A job's pay: its range, or else the advert's words.
pub(crate) fn stated_pay(pay: Option<&Pay>, wording: Option<&str>, language: Language) -> Option<String> {
    pay.map(|pay| pay_text(pay, language)).or_else(|| wording.map(str::to_owned))
}

/// The pay in a form's field, as a range or as words. While the field is unchanged, it is what it was filled with.
pub fn edited_pay(
    text: &str,
    former: Option<Pay>,
    wording: Option<&str>,
    town: Option<Town>,
    language: Language,
) -> (Option<Pay>, Option<String>) {
    if stated_pay(former.as_ref(), wording, language).as_deref() == Some(text) {
        return (former, wording.map(str::to_owned));
    }
    match jobs::read_typed_pay(text, town) {
        Some(AdvertAnswer::Pay(pay)) => (Some(pay), None),
        Some(AdvertAnswer::PayWording(words)) => (None, Some(words)),
        _ => (None, None),
    }
}

/// An answer to a question about an advert.
pub(crate) fn answer_text(answer: &AdvertAnswer, labels: Labels<'_>, language: Language) -> String {
    match answer {
        AdvertAnswer::Town(town) => places::town_value(language, *town),
        AdvertAnswer::Pay(pay) => pay_text(pay, language),
        AdvertAnswer::Mode(mode) => language.say(&format!("mode-{}", mode.name())),
        AdvertAnswer::Closes(day) => day_text(*day, language),
        AdvertAnswer::Occupation(id) => labels.of(id),
        other => other.to_string(),
    }
}

/// The pay in a request, which travels as text. It is translated if Knack worded it, in whichever language; what a person typed stays.
pub fn request_pay(text: &str, language: Language) -> String {
    let is_worded = |pay: &Pay| {
        jobs::pay_text(pay) == text || Language::ALL.into_iter().any(|other| pay_text(pay, other) == text)
    };
    let pay = read_pay(text).filter(is_worded);
    pay.map_or_else(|| text.to_owned(), |pay| pay_text(&pay, language))
}

/// The purpose of a request. It is translated if it is one of Knack's own; what a person typed stays.
pub fn purpose(text: &str, language: Language) -> String {
    const USUAL: &str = "ask-purpose-usual";
    match text {
        posting::PURPOSE => language.say("job-purpose-application"),
        InviteOrder::PURPOSE => language.say("job-purpose-hiring"),
        Query::PURPOSE => language.say("job-purpose-recruitment"),
        _ if Language::ALL.into_iter().any(|other| other.say(USUAL) == text) => language.say(USUAL),
        _ => text.to_owned(),
    }
}

pub(crate) fn cost_text(cost: &Cost, language: Language) -> String {
    match cost.amount {
        0 => language.say("grow-free"),
        amount => format!("{} {}", number(language, amount, &cost.currency), cost.currency.as_str()),
    }
}

fn number(language: Language, amount: u64, currency: &Currency) -> String {
    let english = Cost { amount, currency: currency.clone() }.to_string();
    language.number(english.split_once(' ').map_or("0", |(digits, _)| digits))
}

/// `31 January 2027`, in whatever time zone it is read.
pub(crate) fn day_text(day: Availability, language: Language) -> String {
    language.date(&day.to_string())
}

/// The place that a request states, with remote work in the reader's language.
pub(crate) fn request_place(place: &str, language: Language) -> String {
    match place.strip_suffix(knackmesh_protocol::terms::WorkMode::Remote.name()) {
        Some("") => crate::page::frame::sentence(&language.say("mode-remote")),
        Some(town) if town.ends_with(", ") => town.to_owned() + &language.say("mode-remote"),
        _ => place.to_owned(),
    }
}

/// The town or else the region, and the modes of work.
pub(super) fn location(language: Language, town: Option<Town>, terms: &Terms) -> Vec<String> {
    let region = || terms.region.as_ref().map(|region| places::region(language, region));
    let modes = terms.modes.iter().map(|mode| language.say(&format!("mode-{}", mode.name())));
    town.map(|town| places::town(language, town)).or_else(region).into_iter().chain(modes).collect()
}
