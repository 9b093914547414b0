//! Pay, prices, days and terms in the reader's language.

use knackmesh_protocol::{
    inquiry::{Job, Purpose},
    place::Town,
    role::{Cost, Currency, Pay, Per},
    summary::Terms,
};

use super::{
    labels::Labels,
    places,
    words::{Language, Translate},
};
use crate::client::jobs::{self, AdvertAnswer};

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
        AdvertAnswer::Closes(day) => language.calendar_day(*day),
        AdvertAnswer::Occupation(id) => labels.of(id),
        other => other.to_string(),
    }
}

/// Place, hours and pay of a request. Values are in the reader's language; what a person typed stays.
pub fn request(job: &Job, language: Language) -> [String; 3] {
    let sentence = |text: String| crate::page::frame::sentence(&text);
    let place = match (job.remote, job.place.as_str()) {
        (false, place) => place.to_owned(),
        (true, "") => sentence(language.say("mode-remote")),
        (true, place) => format!("{place}, {}", language.say("mode-remote")),
    };
    let hours =
        job.hours.as_ref().map(|hours| hours.worded(|hours| sentence(places::hours(language, *hours))));
    let pay = job.pay.as_ref().map(|pay| pay.worded(|pay| pay_text(pay, language)));
    [place, hours.unwrap_or_default(), pay.unwrap_or_default()]
}

/// A purpose in the reader's language, or else the `text` that a person typed.
pub fn purpose(kind: Option<Purpose>, text: &str, language: Language) -> String {
    match kind {
        Some(Purpose::Application) => language.say("job-purpose-application"),
        Some(Purpose::Hiring) => language.say("job-purpose-hiring"),
        Some(Purpose::Position) => language.say("ask-purpose-usual"),
        Some(
            Purpose::Recruitment
            | Purpose::AmongMembers
            | Purpose::AmongEmployers
            | Purpose::AmongOwnEmployers,
        ) => language.say("job-purpose-recruitment"),
        Some(Purpose::Workforce) => language.say("job-purpose-workforce"),
        None => text.to_owned(),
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

/// The town or else the region, and the modes of work.
pub(super) fn location(language: Language, town: Option<Town>, terms: &Terms) -> Vec<String> {
    let region = || terms.region.as_ref().map(|region| places::region(language, region));
    let modes = terms.modes.iter().map(|mode| language.say(&format!("mode-{}", mode.name())));
    town.map(|town| places::town(language, town)).or_else(region).into_iter().chain(modes).collect()
}
