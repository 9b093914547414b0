//! An export as one HTML page, without script or outside files.

use knackmesh_protocol::{
    place::{Area, Hours},
    skill::SkillId,
    summary::is_detail_claim,
    terms::Availability,
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};
use serde::Deserialize;
use serde_json::{Map, Value};

use super::DataExport;
use crate::{api::place, client::search::export::escaped};

const STYLE: &str = "body{font:1rem/1.5 system-ui,sans-serif;margin:1rem auto;padding:0 1rem;max-width:56rem;overflow-wrap:anywhere}\
    dl{margin:0}dl>div{display:flex;flex-wrap:wrap;gap:0 1rem}dt{flex:0 0 10rem;color:#555}\
    dd{flex:1 1 16rem;margin:0;white-space:pre-wrap}ul{margin:0;padding:0;list-style:none}\
    li+li>dl{border-top:1px solid #bbb;margin-top:.5rem;padding-top:.5rem}summary{color:#555}nav ul{columns:16rem;line-height:1.8}";

/// The members that a reader looks for, in this order. The others are folded away.
const FIRST: &str = "candidate_number role title job name credential known_as with to by held_by act label skill level issuer verified \
    state from at until kept_until valid_from valid_until purpose text contact mail note sought points \
    score cv headline town travel_km hours region languages modes available terms place own_words introduction career \
    paper_certificates summary claims skills shown letters files";

/// What a claim is called.
pub(super) fn label(id: &SkillId, vocabulary: &Vocabulary) -> String {
    let hours = Hours::ALL.into_iter().find(|hours| hours.id() == *id).map(|hours| hours.to_string());
    let area = id.as_str().rsplit(':').next().and_then(|cell| cell.parse().ok());
    area.filter(|area: &Area| area.id() == *id)
        .map(place::described)
        .or(hours)
        .or_else(|| is_detail_claim(id).then(|| "a part of the introduction".to_owned()))
        .unwrap_or_else(|| vocabulary.display_name(id).into_owned())
}

pub(super) fn html(export: &DataExport) -> String {
    let (title, scope) = (escaped(&export.title), escaped(&export.scope));
    let mut page = format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>{title}</title>\n\
         <style>{STYLE}</style>\n<main>\n<h1>{title}</h1>\n<p>{scope}</p>\n\
         <p>Exported at {}. <a href=\"data.json\">data.json</a> has the same for programs.</p>\n",
        shown(&export.created.to_string().into(), export)
    );
    let (mut contents, mut body) = (String::new(), String::new());
    for (at, section) in export.sections.iter().filter(|section| !is_empty(&section.data)).enumerate() {
        let of = section.profile.as_ref().map(|name| format!(" (profile {name})")).unwrap_or_default();
        let title = escaped(&format!("{}{of}", section.title));
        contents += &format!("<li><a href=\"#part-{at}\">{title}</a></li>");
        body += &format!("<h2 id=\"part-{at}\">{title}</h2>\n{}\n", shown(&section.data, export));
    }
    page += &format!("<nav><ul>{contents}</ul></nav>\n{body}");
    let names: Vec<&str> = export.files.iter().map(|file| file.name.as_str()).collect();
    if !names.is_empty() {
        page += &format!("<h2>Files in this archive</h2>\n{}\n", shown(&names.into(), export));
    }
    page + "</main>\n</html>\n"
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.iter().all(is_empty),
        Value::Object(members) => members.values().all(is_empty),
        Value::Bool(_) | Value::Number(_) => false,
    }
}

fn shown(value: &Value, export: &DataExport) -> String {
    match value {
        Value::Bool(is) => if *is { "yes" } else { "no" }.to_owned(),
        Value::String(text) => match (export.labels.get(text), text.parse::<Timestamp>()) {
            (Some(name), _) if text.starts_with("did:") => escaped(&format!("{name} ({text})")),
            (Some(label), _) => escaped(label),
            (None, Ok(at)) if text.ends_with('Z') => {
                at.to_rfc3339_seconds().replace('T', " ").replace('Z', " UTC")
            }
            (None, _) => escaped(text),
        },
        Value::Array(items) => {
            format!(
                "<ul>{}</ul>",
                items.iter().map(|item| format!("<li>{}</li>", shown(item, export))).collect::<String>()
            )
        }
        Value::Object(members) => claim(members, export).unwrap_or_else(|| record(members, export)),
        Value::Null | Value::Number(_) => value.to_string(),
    }
}

/// A claim or a skill in one line, unless more is stated about it.
fn claim(members: &Map<String, Value>, export: &DataExport) -> Option<String> {
    let known = ["skill", "label", "level", "tier", "evidence", "backing"];
    let id: SkillId = members.get("skill")?.as_str()?.parse().ok()?;
    let name = members
        .get("label")
        .and_then(Value::as_str)
        .or(export.labels.get(id.as_str()).map(String::as_str))?;
    let level = members
        .get("level")
        .and_then(Value::as_u64)
        .filter(|_| !licence::is_exact(&id) && !is_detail_claim(&id));
    let line = escaped(&level.map_or_else(|| name.to_owned(), |level| format!("{name}, level {level} of 5")));
    let stated = |name: &str| {
        members
            .get("backing")
            .filter(|backing| backing.is_object())
            .map(|backing| shown(&backing[name], export))
    };
    let backing = stated("issuer")
        .zip(stated("awarded"))
        .map(|(issuer, month)| format!("; certified by {issuer} in {month}"));
    members.keys().all(|name| known.contains(&name.as_str())).then(|| line + &backing.unwrap_or_default())
}

fn record(members: &Map<String, Value>, export: &DataExport) -> String {
    let list = |members: &[(&String, &Value)]| {
        let row = |(name, value): &(&String, &Value)| {
            // In JSON it is a number of days.
            let day = Availability::deserialize(*value).ok().filter(|_| *name == "available");
            let value = day.map_or_else(|| shown(value, export), |day| day.to_string());
            format!("<div><dt>{}</dt><dd>{value}</dd></div>", escaped(&heading(name)))
        };
        format!("<dl>{}</dl>", members.iter().map(row).collect::<String>())
    };
    let position = |name: &str| FIRST.split(' ').position(|first| first == name);
    // Another member says the same in words.
    let is_repeated = |name: &str| {
        [("skill", "label"), ("own", "from")].iter().any(|(id, by)| name == *id && members.contains_key(*by))
    };
    let stated = members.iter().filter(|(name, value)| !is_empty(value) && !is_repeated(name));
    let (mut first, rest): (Vec<_>, Vec<_>) = stated.partition(|(name, _)| position(name).is_some());
    first.sort_by_key(|(name, _)| position(name));
    match (first.is_empty(), rest.len()) {
        (false, 3..) => format!("{}<details><summary>More</summary>{}</details>", list(&first), list(&rest)),
        _ => list(&[first, rest].concat()),
    }
}

fn heading(name: &str) -> String {
    let words = match name {
        "at" => "date",
        "act" => "what",
        "cv" => "CV",
        "did" | "dids" => "DID",
        "label" => "name",
        "letters" => "messages",
        "mail" => "e-mail",
        "role" => "job",
        "to" => "recipient",
        "with" => "other party",
        other => &other.replace('_', " "),
    };
    let mut letters = words.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}
