//! RenderCV's YAML as a JSON Resume. Its design, its locale and its links are no part of the CV.
//!
//! Source: RenderCV's documentation, "Structure of the YAML input file". An entry's kind follows from its keys.

use std::collections::BTreeSet;

use knackmesh_protocol::limits::CV_TEXT_BYTES_MAX;
use serde_json::{Value, json};

/// `None` unless the text is such a file.
pub(super) fn as_resume(text: &str) -> Option<String> {
    if text.len() > CV_TEXT_BYTES_MAX || !text.lines().any(|line| line.trim_end() == "cv:") || has_alias(text)
    {
        return None;
    }
    let document: Value = serde_norway::from_str(text).ok()?;
    let cv = &document["cv"];
    let mut resume = json!({
        "basics": { "name": cv["name"], "label": cv["headline"], "location": cv["location"], "summary": [] },
        "work": [], "education": [], "skills": [], "languages": [], "certificates": [], "projects": [],
    });
    for (name, entries) in cv["sections"].as_object()? {
        for entry in entries.as_array().into_iter().flatten() {
            if let Some((place, converted)) = convert(&name.to_lowercase(), entry) {
                resume.pointer_mut(place)?.as_array_mut()?.push(converted);
            }
        }
    }
    Some(resume.to_string())
}

/// An alias repeats its anchor's value, so a short file could fill the memory.
fn has_alias(text: &str) -> bool {
    let after = |mark: char| {
        let is_end = |c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c);
        let names = text.split(mark).skip(1).filter_map(|rest| rest.split(is_end).next());
        BTreeSet::from_iter(names.filter(|name| !name.is_empty()))
    };
    !after('&').is_disjoint(&after('*'))
}

/// Where an entry of a section belongs, and its form there.
fn convert(section: &str, entry: &Value) -> Option<(&'static str, Value)> {
    let has = |key: &str| entry.get(key).is_some();
    let text = entry.as_str().or(entry["bullet"].as_str());
    let is_about = |words: &[&str]| words.iter().any(|word| section.contains(word));
    let dated = |mut own: Value| {
        for (from, to) in [("start_date", "startDate"), ("end_date", "endDate"), ("date", "date")] {
            own[to] = entry[from].clone();
        }
        (own["summary"], own["highlights"]) = (entry["summary"].clone(), entry["highlights"].clone());
        own
    };
    Some(if has("company") {
        ("/work", dated(json!({ "name": entry["company"], "position": entry["position"] })))
    } else if has("institution") {
        ("/education", dated(json!({ "institution": entry["institution"], "studyType": entry["degree"] })))
    } else if is_about(&["certif", "licen"]) {
        (
            "/certificates",
            dated(json!({ "name": text.or(entry["name"].as_str()).or(entry["label"].as_str())? })),
        )
    } else if has("label") && section == "languages" {
        ("/languages", json!({ "language": entry["label"], "fluency": entry["details"] }))
    } else if is_about(&["skill", "technolog", "tool"]) {
        let listed = text.or(entry["details"].as_str())?.split(',').map(str::trim);
        ("/skills", json!({ "keywords": Vec::from_iter(listed) }))
    } else if is_about(&["summary", "profile", "about"]) {
        ("/basics/summary", json!(text?))
    } else if is_about(&["project"]) {
        ("/projects", json!({ "description": entry["summary"], "highlights": entry["highlights"] }))
    } else {
        return None;
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_file_with_an_alias_is_not_expanded() {
        let file = |lines: &str| as_resume(&format!("cv:\n  sections:\n    summary:\n{lines}"));
        assert!(file("      - Led **sample** R&D.\n").is_some());
        assert_eq!(file("      - &a Sample\n      - *a\n"), None);
    }

    proptest! {
        #[test]
        fn whatever_follows_the_sections_gives_json_or_nothing(
            rest in "( {4,8}(- )?(company|label|details|skills|date|&a|\\*a)(: )?[a-z1\\[\\]]{0,4}\n){0,8}",
        ) {
            let resume = as_resume(&format!("cv:\n  sections:\n{rest}"));
            prop_assert!(resume.is_none_or(|text| serde_json::from_str::<Value>(&text).is_ok()));
        }
    }
}
