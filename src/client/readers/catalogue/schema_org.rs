//! Courses as schools describe them on their pages: `Course` of schema.org in JSON-LD, alone, in lists, or inside of a page.
//!
//! Nothing is expanded and nothing fetched: search engines read these by their plain names, and so does this.

use knackmesh_protocol::{limits::CATALOGUE_VALUES_MAX, skill::Level, text::shown, time::Timestamp};
use serde_json::Value;

use crate::readers::money;

/// A course as far as it matters here, in its own words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Course {
    pub title: String,
    pub provider: Option<String>,
    /// What it teaches: names or URIs.
    pub teaches: Vec<String>,
    /// The level of what it teaches, where a name has none.
    pub level: Option<Level>,
    /// What stands in place of a level, and is none: `All Levels`.
    pub unread_level: Option<String>,
    /// What it says it is about.
    pub description: String,
    /// What is asked for beforehand: names or URIs.
    pub needs: Vec<String>,
    pub price: Option<String>,
    /// The most people on the course.
    pub group_size: Option<String>,
    /// The decimal mark of the price, where the source fixes it.
    pub decimal_mark: Option<char>,
    pub duration: Option<String>,
    pub url: Option<String>,
    /// Why its row cannot be read.
    pub fault: Option<String>,
}

/// Every course in a text: JSON-LD, or a page that has some in it. Unreadable scripts of a page are noted.
pub fn read(text: &str, notes: &mut Vec<String>) -> Result<Vec<Course>, String> {
    let mut found = Vec::new();
    if text.trim_start().starts_with(['{', '[']) {
        collect(&parse(text)?, &mut found, notes);
        return Ok(found);
    }
    for part in text.split("application/ld+json").skip(1) {
        let inside = part.split_once('>').and_then(|(_, rest)| rest.split_once("</script"));
        match inside.map(|(json, _)| parse(json)) {
            Some(Ok(document)) => collect(&document, &mut found, notes),
            Some(Err(why)) => notes.push(format!("a JSON-LD script was skipped: {why}")),
            None => notes.push("a JSON-LD script was skipped: it has no end".to_owned()),
        }
    }
    Ok(found)
}

/// Refuses JSON that would take too much memory as a tree.
pub(crate) fn check_size(json: &str) -> Result<(), String> {
    if json.matches([',', '[', '{']).count() > CATALOGUE_VALUES_MAX {
        return Err(format!("more than {CATALOGUE_VALUES_MAX} JSON values; split the catalogue"));
    }
    Ok(())
}

fn parse(json: &str) -> Result<Value, String> {
    check_size(json)?;
    serde_json::from_str(json).map_err(|e| format!("invalid JSON: {e}"))
}

/// The JSON parser bounds the depth.
fn collect(value: &Value, found: &mut Vec<Course>, notes: &mut Vec<String>) {
    let is_course =
        |name: &Value| name.as_str().and_then(|name| name.rsplit(['/', ':']).next()) == Some("Course");
    match value {
        _ if all(value.get("@type")).into_iter().any(is_course) => found.push(course(value, notes)),
        Value::Array(values) => values.iter().for_each(|value| collect(value, found, notes)),
        Value::Object(members) => members.values().for_each(|value| collect(value, found, notes)),
        _ => {}
    }
}

/// The price of an `Offer`. A recurring one keeps its period, so that it is not taken for the total.
fn price(offer: &Value) -> Option<String> {
    let places = || std::iter::once(offer).chain(all(offer.get("priceSpecification")));
    let member = |name: &str| places().find_map(|place| text(place.get(name)?));
    let category = |wanted: &str| member("category").filter(|category| category.eq_ignore_ascii_case(wanted));
    let amount = member("price").or_else(|| category("free"))?;
    let period = category("subscription")
        .or_else(|| ["unitText", "unitCode", "billingDuration"].into_iter().find_map(member));
    Some(
        [Some(amount), member("priceCurrency"), period.map(|period| format!("({period})"))]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(" "),
    )
}

/// The days that a `Schedule` or a `CourseInstance` spans. A schedule's `duration` is that of one lesson.
fn span_days(schedule: &Value) -> Option<u64> {
    let member = |name: &str| text(schedule.get(name)?);
    let repeated = || {
        let period = match member("repeatFrequency")?.to_lowercase().as_str() {
            "daily" => 1,
            "weekly" => 7,
            "monthly" => 30,
            "yearly" => 365,
            other => money::days(other)?,
        };
        member("repeatCount")?.parse::<u64>().ok()?.checked_mul(period.into())
    };
    let day = |name| Timestamp::nearest(&format!("{}T00:00:00Z", member(name)?.get(..10)?));
    let dated = day("startDate").zip(day("endDate")).filter(|(start, end)| start <= end);
    repeated().or(dated.map(|(start, end)| end.since_ms(start) / 86_400_000 + 1))
}

fn course(value: &Value, notes: &mut Vec<String>) -> Course {
    let title = value.get("name").and_then(text).unwrap_or_default();
    let places = || std::iter::once(value).chain(all(value.get("hasCourseInstance")));
    let mut prices = places().flat_map(|place| all(place.get("offers"))).filter_map(price);
    let price = prices.next().or_else(|| (value["isAccessibleForFree"] == true).then(|| "0".to_owned()));
    if let Some(first) = price.as_ref().filter(|first| prices.any(|other| other != **first)) {
        notes.push(format!("{}: of several prices, the first was read: {}", shown(&title), shown(first)));
    }
    let durations = ["timeRequired", "duration", "courseWorkload"];
    let mut schedules = places().flat_map(|place| all(place.get("courseSchedule"))).chain(places());
    let duration = durations.iter().find_map(|name| places().find_map(|place| text(place.get(name)?)));
    let duration = duration.or_else(|| schedules.find_map(span_days).map(|days| days.to_string()));
    let names = |name: &str| all(value.get(name)).into_iter().filter_map(named).collect();
    Course {
        title,
        provider: all(value.get("provider")).into_iter().find_map(|one| text(one.get("name").unwrap_or(one))),
        teaches: names("teaches"),
        level: None,
        unread_level: None,
        description: value.get("description").and_then(text).unwrap_or_default(),
        needs: names("coursePrerequisites"),
        price,
        group_size: places().find_map(|place| text(place.get("maximumAttendeeCapacity")?)),
        decimal_mark: Some('.'),
        fault: None,
        duration,
        url: value.get("url").and_then(text),
    }
}

fn all(value: Option<&Value>) -> Vec<&Value> {
    match value {
        None | Some(Value::Null) => Vec::new(),
        Some(Value::Array(values)) => values.iter().collect(),
        Some(value) => vec![value],
    }
}

/// A text, a number as text, or what a language map says in English or else first.
fn text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) if !text.trim().is_empty() => Some(text.trim().to_owned()),
        Value::Number(number) => Some(number.to_string()),
        Value::Object(map) => text(map.get("@value").or_else(|| map.get("en")).filter(|v| !v.is_object())?),
        _ => None,
    }
}

/// What a defined term is: its URI where that is one of a classification, or else its name.
fn named(value: &Value) -> Option<String> {
    let uri = ["@id", "url", "targetUrl"].iter().find_map(|name| text(value.get(name)?));
    let name = ["name", "targetName", "title"].iter().find_map(|name| text(value.get(name)?));
    uri.filter(|uri| uri.contains("/esco/skill/") || name.is_none()).or(name).or_else(|| text(value))
}
