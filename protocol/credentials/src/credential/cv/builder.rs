//! What a CV builder's export shows: without the items that its owner hid, and with her own sections among the usual ones.

use serde_json::{Value, json};

use crate::json::items;

/// Removes every object that says `"hidden": true` or `"visible": false`, with all that is in it.
pub fn remove_hidden(value: &mut Value) {
    let is_shown = |value: &mut Value| {
        remove_hidden(value);
        value["hidden"] != true && value["visible"] != false
    };
    match value {
        Value::Array(all) => all.retain_mut(is_shown),
        Value::Object(all) => all.retain(|_, value| is_shown(value)),
        _ => {}
    }
}

/// Adds the items of Reactive Resume's custom sections to the section of their type. Those of version 4 have none, and are
/// like projects.
pub(super) fn merge_custom_sections(document: &mut Value) {
    let former = document.pointer("/sections/custom").and_then(Value::as_object);
    let custom =
        items(document.get("customSections")).iter().chain(former.into_iter().flat_map(|all| all.values()));
    let custom: Vec<Value> = custom.cloned().collect();
    let Some(sections) = document.get_mut("sections").and_then(Value::as_object_mut) else { return };
    for section in custom {
        let kind = section["type"].as_str().unwrap_or("projects");
        let usual = sections.entry(kind).or_insert_with(|| json!({ "items": [] }));
        if let Some(all) = usual.get_mut("items").and_then(Value::as_array_mut) {
            all.extend(items(section.get("items")).iter().cloned());
        }
    }
}
