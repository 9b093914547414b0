//! A pay wish as its owner types it.

use knackmesh_protocol::{money::Per, place::Town, summary::PayWish};

use crate::readers::money;

/// The countries whose currency need not be typed.
const CURRENCIES: [(&str, &str); 12] = [
    ("EUR", "AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MT NL PT SI SK"),
    ("GBP", "GB"),
    ("USD", "US"),
    ("CAD", "CA"),
    ("AUD", "AU"),
    ("NZD", "NZ"),
    ("CHF", "CH LI"),
    ("DKK", "DK"),
    ("NOK", "NO"),
    ("SEK", "SE"),
    ("PLN", "PL"),
    ("INR", "IN"),
];

/// Reads `38,000`, `£38k` or `3.900 EUR`. The town's country stands in for a missing currency, and decides a sign such as `$`.
/// `None` for anything else, and without any currency.
pub fn read_pay_wish(typed: &str, per: Per, town: Option<Town>) -> Option<PayWish> {
    let region = town.map(Town::region);
    let is_here = |country: &str| region.as_ref().is_some_and(|region| region.country() == country);
    let usual = CURRENCIES.into_iter().find(|(_, countries)| countries.split(' ').any(is_here));
    let price = money::price(typed, &usual.map_or("USD", |(code, _)| code).parse().ok()?, None).ok()?;
    let wish = PayWish { currency: price.cost.currency, minimum: price.cost.amount, per };
    (wish.is_legal() && (usual.is_some() || !price.is_currency_assumed)).then_some(wish)
}
