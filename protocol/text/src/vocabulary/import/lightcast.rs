//! Lightcast's open list of skills: what its interface answers, or the same entries as a list.

use serde::Deserialize;

use super::{Format, Import, ImportError, SourceFile, label};
use crate::skill::SkillId;

pub(super) static FORMAT: Format = Format {
    name: "Lightcast's open list (JSON)",
    is_one: |file| {
        let text = file.text.trim_start();
        text.starts_with(['{', '[']) && text.contains("\"id\"") && text.contains("\"name\"")
    },
    read,
};

#[derive(Deserialize)]
struct Answer {
    data: Vec<Entry>,
}

#[derive(Deserialize)]
struct Entry {
    id: String,
    name: String,
}

fn read(file: &SourceFile<'_>, import: &mut Import) -> Result<(), ImportError> {
    let is_list = file.text.trim_start().starts_with('[');
    let data = if is_list { super::json(file)? } else { super::json::<Answer>(file)?.data };
    for entry in data {
        let title = label(file, 0, &entry.name)?;
        let id = entry.id.trim();
        let uri = match id.parse::<SkillId>() {
            Ok(uri) => uri,
            Err(_) => super::id(file, 0, &format!("https://lightcast.io/open-skills/skills/{id}"))?,
        };
        import.add(uri, &title, Vec::new(), Vec::new());
    }
    Ok(())
}
