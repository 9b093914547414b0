//! `key:value` terms, and what no key may be.

use super::{
    Condition, Expr, Mistake,
    error::{QueryError, error},
    lexer::Span,
};
use crate::{
    key::Did,
    place::{self, Area, Hours},
    terms::{Language, Region, WorkMode},
    time::{Day, Timestamp},
};

/// The filters, as an error lists them.
const FILTERS: [&str; 9] = [
    "region:DE or region:DE-BE",
    "lang:de",
    "tier:issuer",
    "issuer:did:key:...",
    "mode:remote",
    "available:now or available:2026-12-01",
    "text:\"distributed systems\"",
    "near:\"graphic design\"",
    "credential:\"Senior Project Lead\"",
];

/// Names of attributes by which nobody may be selected, in lower case without `-` and `_`. No field of any
/// summary holds one, so a filter could not work; refusing it says why.
const PROTECTED: [&str; 74] = [
    "address",
    "age",
    "ancestry",
    "appearance",
    "baby",
    "belief",
    "birth",
    "birthdate",
    "birthday",
    "birthplace",
    "birthyear",
    "born",
    "caste",
    "child",
    "children",
    "citizen",
    "citizenship",
    "color",
    "colour",
    "creed",
    "dateofbirth",
    "disabilities",
    "disability",
    "disabled",
    "dob",
    "email",
    "ethnic",
    "ethnicity",
    "faith",
    "family",
    "familystatus",
    "female",
    "firstname",
    "gender",
    "genetics",
    "handicap",
    "health",
    "height",
    "image",
    "lastname",
    "male",
    "marital",
    "maritalstatus",
    "marriage",
    "married",
    "mothertongue",
    "name",
    "nationality",
    "nativelanguage",
    "origin",
    "orientation",
    "parent",
    "party",
    "person",
    "phone",
    "photo",
    "picture",
    "political",
    "politics",
    "pregnancy",
    "pregnant",
    "pronouns",
    "race",
    "religion",
    "religious",
    "sex",
    "sexuality",
    "sexualorientation",
    "skin",
    "surname",
    "union",
    "veteran",
    "weight",
    "yearofbirth",
];

/// Whether `name` names a protected attribute.
pub(super) fn is_protected(name: &str) -> bool {
    let plain: String = name.chars().filter(|c| !"-_ ".contains(*c)).flat_map(char::to_lowercase).collect();
    PROTECTED.contains(&plain.as_str())
}

/// Whether `name` is a filter's key.
pub(super) fn is_key(name: &str) -> bool {
    matches!(
        name.to_ascii_lowercase().as_str(),
        "region"
            | "lang"
            | "language"
            | "tier"
            | "issuer"
            | "mode"
            | "available"
            | "text"
            | "near"
            | "credential"
            | "within"
            | "hours"
    ) || Condition::KEYS.contains(&name.to_ascii_lowercase().as_str())
}

/// The refusal of a protected attribute.
pub(super) fn refuse_protected(name: &str, span: Span) -> QueryError {
    let hint = "ask for skills, levels and terms of work; nobody is selected by who they are";
    error(span, Mistake::Protected(shown(name)), &[], hint)
}

/// The filter and what it was understood as.
pub(super) fn read(
    key: &str,
    value: &str,
    span: Span,
    value_span: Span,
    now: Timestamp,
) -> Result<(Expr, String), QueryError> {
    let refuse = |expected: String, hint: &str| {
        let found = if value.is_empty() {
            Mistake::MissingValue(shown(key))
        } else {
            Mistake::WrongValue(shown(value))
        };
        error(value_span, found, &[expected.as_str()], hint)
    };
    match key.to_ascii_lowercase().as_str() {
        "region" => {
            let region: Region = value.parse().map_err(|e| refuse(format!("{e}"), "region:DE"))?;
            let note = format!("lives in {region}");
            // Earlier releases published `UK` as it was typed.
            match Region::literal(value).ok().filter(|typed| *typed != region) {
                Some(typed) => Ok((Expr::Or(vec![Expr::Region(region), Expr::Region(typed)]), note)),
                None => Ok((Expr::Region(region), note)),
            }
        }
        "lang" | "language" => {
            let hint =
                value.split('-').next().filter(|primary| primary.parse::<Language>().is_ok()).unwrap_or("de");
            let language: Language = value
                .parse()
                .or_else(|e| place::language(value).found().ok_or(e))
                .map_err(|e| refuse(format!("{e}"), &format!("lang:{hint}")))?;
            let note = format!("speaks {language}");
            Ok((Expr::Language(language), note))
        }
        "tier" => {
            let tier = value.parse().map_err(|e| refuse(format!("{e}"), "tier:issuer"))?;
            Ok((Expr::Tier(tier), format!("only claims of tier {tier} or above count")))
        }
        "issuer" => {
            let issuers: Vec<Did> =
                value.split('|').map(str::parse).collect::<Result<_, _>>().map_err(|_| {
                    refuse("a DID, or several with | between them".into(), "issuer:did:web:example.org")
                })?;
            Ok((Expr::Issuer(issuers), format!("only claims by {value} count")))
        }
        "mode" => {
            let mode: WorkMode = value.parse().map_err(|e| refuse(format!("{e}"), "mode:remote"))?;
            Ok((Expr::Mode(mode), format!("works {mode}")))
        }
        "area" if value.eq_ignore_ascii_case("none") => {
            Ok((Expr::NoArea, "has published no area".to_owned()))
        }
        "area" => {
            let area: Area =
                value.parse().map_err(|e| refuse(format!("{e}"), "within:\"Bremen + 30 km\""))?;
            Ok((Expr::Area(area), format!("has published the area {area}")))
        }
        "hours" => {
            let hours = value.parse::<Hours>().ok().filter(|hours| hours.opposite().is_some());
            let hours = hours.ok_or_else(|| refuse("full-time or part-time".into(), "hours:part-time"))?;
            Ok((Expr::Hours(hours), format!("would work {hours}, or states no hours")))
        }
        "available" => {
            let day = if value.eq_ignore_ascii_case("now") {
                Day::in_utc(now)
            } else {
                value.parse().map_err(|e| refuse(format!("{e}, or `now`"), "available:now"))?
            };
            Ok((Expr::Available(day), format!("can start on {day} or earlier")))
        }
        "text" => {
            let words = value.parse().map_err(|e| refuse("letters or digits".into(), &format!("{e}")))?;
            let note = format!("\"{words}\" among their own words or in a skill's label");
            Ok((Expr::Text(words), note))
        }
        key if Condition::KEYS.contains(&key) => {
            let condition = Condition::read(key, value).map_err(|(expected, hint)| refuse(expected, hint))?;
            let note = condition.note();
            Ok((Expr::Condition(condition), note))
        }
        _ if is_protected(key) => Err(refuse_protected(key, span)),
        other => {
            let hint = match other {
                "http" | "https" | "urn" => "a skill's URI in angle brackets, as in <urn:example:skill>",
                "did" => "issuer:did:key:...",
                _ => "",
            };
            let key_span = Span { length: span.length - value_span.length, ..span };
            Err(error(key_span, Mistake::UnknownFilter(shown(key)), &FILTERS, hint))
        }
    }
}

/// At most 40 characters of what a person typed, without control characters.
pub(super) fn shown(text: &str) -> String {
    let mut out: String = text.chars().take(40).map(|c| if c.is_control() { ' ' } else { c }).collect();
    if text.chars().nth(40).is_some() {
        out.push('…');
    }
    out
}
