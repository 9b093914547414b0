//! Distances as people write them: `30`, `50 miles`, `Bremen + 30 km`, `within 10 mi of Leeds`.

use std::fmt;

const KM_PER_MILE: f64 = 1.609_344;
const KILOMETRES: &str = "km|kms|kilometer|kilometers|kilometern|kilometre|kilometres";
const MILES: &str = "mi|mile|miles|meile|meilen";
/// What may stand before a distance. Of two phrases that end alike, the longer comes first.
const LEADS: &str = "within a radius of|in a radius of|within a|within|in a|up to|\
    in einem umkreis von|im umkreis von|im umkreis|umkreis|innerhalb von|innerhalb|bis zu";
/// What may follow the unit, and what then leads to the town.
const RADIUS: &str = "radius|umkreis";
const LINKS: &str = "of|from|around|rund um|um|von";

#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Distance {
    pub km: u32,
    /// The number that was typed, if it was one of miles.
    miles: Option<f64>,
}

/// A text around its distance, without the words that belong to the distance.
#[doc(hidden)]
pub struct Radius<'a> {
    pub before: &'a str,
    pub distance: Distance,
    /// The town of `10 miles of Leeds`. Empty if the distance ends the text.
    pub after: &'a str,
    /// Whether a `+` or a phrase such as `within` comes before the number.
    pub is_announced: bool,
}

/// The whole kilometres of `30`, `30km`, `50mi` or `20 miles`.
pub fn distance_km(text: &str) -> Option<u32> {
    let (distance, rest) = Distance::read(text.trim().trim_start_matches('+'))?;
    rest.is_empty().then_some(distance.km)
}

impl Distance {
    #[doc(hidden)]
    pub const fn of_km(km: u32) -> Distance {
        Distance { km, miles: None }
    }

    /// The distance that begins a text, and the rest. Only a number that ends the text needs no unit.
    fn read(text: &str) -> Option<(Distance, &str)> {
        let (number, rest) = text.split_at(text.find(|c| !is_of_number(c)).unwrap_or(text.len()));
        // In `1.000 km` the point may separate thousands.
        let is_decimal = number.split_once('.').is_none_or(|(_, fraction)| fraction.len() < 3);
        let number: f64 = number.parse().ok().filter(|_| is_decimal)?;
        let unit = rest.strip_prefix('-').unwrap_or(rest).trim_start();
        // `MI` is Michigan.
        let (miles, rest) = match after_phrase(unit, MILES).filter(|_| unit != "MI") {
            Some(rest) => (Some(number), rest),
            None if rest.is_empty() => (None, rest),
            None => (None, after_phrase(unit, KILOMETRES)?),
        };
        let km = miles.map_or(number, |miles| miles * KM_PER_MILE).round() as u32;
        Some((Distance { km, miles }, rest))
    }
}

impl fmt::Display for Distance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} km", self.km)?;
        self.miles.map_or(Ok(()), |miles| write!(f, " ({miles} mile{})", if miles == 1.0 { "" } else { "s" }))
    }
}

impl Radius<'_> {
    /// Reads the last distance of a text. Without a unit it needs a `+`, since it may be a postcode.
    #[doc(hidden)]
    pub fn in_text(text: &str) -> Option<Radius<'_>> {
        let text = text.trim_end();
        let starts = text.rmatch_indices(|c: char| c.is_ascii_digit()).map(|(at, _)| at);
        starts.filter(|at| !text[..*at].ends_with(is_of_number)).find_map(|at| {
            let (distance, rest) = Distance::read(&text[at..])?;
            let rest = after_phrase(rest, RADIUS).unwrap_or(rest);
            let after = if rest.is_empty() { rest } else { after_phrase(rest, LINKS)? };
            let before = text[..at].trim_end();
            let has_unit = !text[at..].chars().all(is_of_number);
            let led = before.strip_suffix('+').or_else(|| before_phrase(before, LEADS).filter(|_| has_unit));
            let before = led.unwrap_or(before).trim_end_matches([' ', ',']);
            (has_unit || led.is_some()).then_some(Radius {
                before,
                distance,
                after,
                is_announced: led.is_some(),
            })
        })
    }
}

fn is_of_number(c: char) -> bool {
    c.is_ascii_digit() || c == '.'
}

/// The text after the one of `phrases` that begins it.
fn after_phrase<'a>(text: &'a str, phrases: &str) -> Option<&'a str> {
    phrases.split('|').find_map(|phrase| {
        let (start, rest) = text.split_at_checked(phrase.len())?;
        let is_whole = !rest.starts_with(char::is_alphanumeric);
        (is_whole && start.eq_ignore_ascii_case(phrase)).then(|| rest.trim_start_matches(['.', ' ']))
    })
}

/// The text before the one of `phrases` that ends it.
fn before_phrase<'a>(text: &'a str, phrases: &str) -> Option<&'a str> {
    phrases.split('|').find_map(|phrase| {
        let (rest, end) = text.split_at_checked(text.len().checked_sub(phrase.len())?)?;
        (!rest.ends_with(char::is_alphanumeric) && end.eq_ignore_ascii_case(phrase)).then_some(rest)
    })
}
