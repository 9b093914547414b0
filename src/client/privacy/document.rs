//! An export as one HTML page, without script or outside files.

use knackmesh_protocol::{
    skill::SkillId,
    summary::Content,
    time::{Day, Timestamp},
    vocabulary::licence,
};
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::{Map, Value};

use super::DataExport;
use crate::{api::place, language::Language, markup};

const STYLE: &str = "body{font:1rem/1.5 system-ui,sans-serif;margin:1rem auto;padding:0 1rem;max-width:56rem;overflow-wrap:anywhere}\
    dl{margin:0}dl>div{display:flex;flex-wrap:wrap;gap:0 1rem}dt{flex:0 0 10rem;color:#555}\
    dd{flex:1 1 16rem;margin:0;white-space:pre-wrap}ul{margin:0;padding:0;list-style:none}\
    li+li>dl{border-top:1px solid #bbb;margin-top:.5rem;padding-top:.5rem}summary{color:#555}nav ul{columns:16rem;line-height:1.8}";

/// The members that a reader looks for, in this order. The others are folded away.
const FIRST: &str = "candidate_number role title job name credential known_as with to by held_by act label skill level issuer verified \
    state from at until kept_until valid_from valid_until purpose text answer contact mail note sought points \
    score cv headline town area travel_km hours region languages modes available terms place own_words introduction career \
    particulars latest_role experience education wanted_titles contracts would_move pay start needs_sponsor fluency \
    paper_certificates summary claims skills shown letters files";

pub(super) fn html(export: &DataExport) -> String {
    let sections = export.sections.iter().filter(|section| !is_empty(&section.data));
    let titled = sections.map(|section| {
        let of = section.profile.as_ref().map(|name| format!(" (profile {name})")).unwrap_or_default();
        (format!("{}{of}", section.title), &section.data)
    });
    let names: Vec<&str> = export.files.iter().map(|file| file.name.as_str()).collect();
    let main = html! {
        h1 { (export.title) }
        p { (export.scope) }
        p {
            "Exported at " (shown(&export.created.to_string().into(), export)) ". "
            a href="data.json" { "data.json" } " has the same for programs."
        }
        nav { ul { @for (at, (title, _)) in titled.clone().enumerate() { li { a href={ "#part-" (at) } { (title) } } } } }
        @for (at, (title, data)) in titled.enumerate() { h2 id={ "part-" (at) } { (title) } (shown(data, export)) }
        @if !names.is_empty() { h2 { "Files in this archive" } (shown(&names.into(), export)) }
    };
    markup::standalone(Language::English, &export.title, STYLE, main)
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

fn shown(value: &Value, export: &DataExport) -> Markup {
    let text = match value {
        Value::Bool(is) => if *is { "yes" } else { "no" }.to_owned(),
        Value::String(text) => match (export.labels.get(text), text.parse::<Timestamp>()) {
            (Some(name), _) if text.starts_with("did:") => format!("{name} ({text})"),
            (Some(label), _) => label.clone(),
            (None, Ok(at)) if text.ends_with('Z') => {
                at.to_rfc3339_seconds().replace('T', " ").replace('Z', " UTC")
            }
            (None, _) => text.clone(),
        },
        Value::Array(items) => return html! { ul { @for item in items { li { (shown(item, export)) } } } },
        Value::Object(members) => {
            let content = content(value);
            return claim(members, export)
                .unwrap_or_else(|| record(content.as_ref().unwrap_or(members), export));
        }
        Value::Null | Value::Number(_) => value.to_string(),
    };
    html! { (text) }
}

/// The members of a summary's content, with its area in words, and without the claims that only repeat fields for scripts.
fn content(value: &Value) -> Option<Map<String, Value>> {
    let mut members = value.as_object().filter(|members| members.contains_key("headline"))?.clone();
    let content = Content::deserialize(value).ok()?;
    members.get_mut("claims")?.as_array_mut()?.truncate(content.claims().len());
    members.extend(content.area().map(|area| ("area".to_owned(), Value::String(place::described(area)))));
    Some(members)
}

/// A claim or a skill in one line, unless more is stated about it.
fn claim(members: &Map<String, Value>, export: &DataExport) -> Option<Markup> {
    let known = ["skill", "label", "level", "tier", "evidence", "backing"];
    let id: SkillId = members.get("skill")?.as_str()?.parse().ok()?;
    let name = members
        .get("label")
        .and_then(Value::as_str)
        .or(export.labels.get(id.as_str()).map(String::as_str))?;
    let level = members.get("level").and_then(Value::as_u64).filter(|_| !licence::is_exact(&id));
    let backing = members.get("backing").filter(|backing| backing.is_object());
    members.keys().all(|name| known.contains(&name.as_str())).then(|| html! {
        (name)
        @if let Some(level) = level { ", level " (level) " of 5" }
        @if let Some(by) = backing { "; certified by " (shown(&by["issuer"], export)) " in " (shown(&by["awarded"], export)) }
    })
}

fn record(members: &Map<String, Value>, export: &DataExport) -> Markup {
    let list = |members: &[(&String, &Value)]| {
        html! {
            dl { @for (name, value) in members {
                // In JSON it is a number of days.
                @let day = Day::deserialize(*value).ok().filter(|_| *name == "available");
                div { dt { (heading(name)) } dd { @if let Some(day) = day { (day) } @else { (shown(value, export)) } } }
            } }
        }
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
        (false, 3..) => html! { (list(&first)) details { summary { "More" } (list(&rest)) } },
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
