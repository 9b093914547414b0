//! Pay, prices, days and terms in the reader's language.

use knackmesh_protocol::{
    place::Town,
    posting,
    role::{Cost, Currency, Pay, Per},
    summary::Terms,
    terms::Availability,
};

use super::{places, words::Language};
use crate::{
    api::InviteOrder,
    client::{
        jobs::{read_pay, stated_pay},
        search::Query,
    },
};

/// `EUR 3,900 to 4,600 a month`. [`read_pay`] reads it back.
pub(crate) fn pay_text(pay: &Pay, language: Language) -> String {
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

/// The pay in a request. It is translated if Knack worded it, in whichever language; what a person typed stays.
pub(crate) fn request_pay(text: &str, language: Language) -> String {
    let is_worded = |pay: &Pay| Language::ALL.into_iter().any(|other| pay_text(pay, other) == text);
    let pay = stated_pay(text).or_else(|| read_pay(text).filter(is_worded));
    pay.map_or_else(|| text.to_owned(), |pay| pay_text(&pay, language))
}

/// The purpose of a request. It is translated if it is one of Knack's own; what a person typed stays.
pub(crate) fn purpose(text: &str, language: Language) -> String {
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
    let digits = english.split_once(' ').map_or("0", |(digits, _)| digits);
    let mark = |c| match (language, c) {
        (Language::German, ',') => '.',
        (Language::German, '.') => ',',
        _ => c,
    };
    digits.chars().map(mark).collect()
}

/// `31 January 2027`, in whatever time zone it is read.
pub(crate) fn day_text(day: Availability, language: Language) -> String {
    let text = day.to_string();
    let mut parts = text.split('-').map(|part| part.trim_start_matches('0'));
    let [year, month, day] = [(); 3].map(|()| parts.next().unwrap_or_default());
    let month = language.say(&format!("month-{month}"));
    language.with("date", [("day", day.into()), ("month", month.into()), ("year", year.into())])
}

/// The town or else the region, and the modes of work.
pub(super) fn location(language: Language, town: Option<Town>, terms: &Terms) -> Vec<String> {
    let region = || terms.region.as_ref().map(|region| places::region(language, region));
    let modes = terms.modes.iter().map(|mode| language.say(&format!("mode-{}", mode.name())));
    town.map(|town| places::town(language, town)).or_else(region).into_iter().chain(modes).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn what_knack_worded_is_translated_and_what_was_typed_stays() {
        let german = |text| request_pay(text, Language::German);
        for text in ["3,900 EUR to 4,600 EUR a month", "EUR 3,900 to 4,600 a month"] {
            assert_eq!(german(text), "3.900 bis 4.600 EUR im Monat");
        }
        assert_eq!(german("EUR 3,900 a month plus tips"), "EUR 3,900 a month plus tips");
        assert_eq!(purpose("job application", Language::German), "Bewerbung");
        assert_eq!(purpose("a survey", Language::German), "a survey");
    }

    #[test]
    fn pay_is_read_back_in_both_languages() {
        let amounts = [("EUR", 390_000, 460_000), ("CHF", 1850, 1850), ("JPY", 1200, 1_500_000)];
        for (currency, from, to) in amounts {
            for per in [Per::Hour, Per::Day, Per::Month, Per::Year] {
                let pay = Pay { currency: currency.parse().unwrap(), from, to, per };
                for language in Language::ALL {
                    let text = pay_text(&pay, language);
                    assert_eq!(read_pay(&text).as_ref(), Some(&pay), "{text}");
                }
            }
        }
    }
}
