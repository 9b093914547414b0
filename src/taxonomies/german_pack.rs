//! ESCO's German pack in a home: its import from an upload, and its skill names.

use std::{fs, path::Path, time::SystemTime};

use knackmesh_protocol::{text::shown, time::Timestamp, vocabulary::import::Taxonomy};

use super::{Imported, TaxonomyError, folder, german::Glossary, keep, kept, refuse, source};
use crate::home::Home;

/// What an import of the pack is called unless its owner names it.
const NAME: &str = "esco-de";

/// Imports the skill names of the pack, from its zip archive or from `skills_de.csv`. The other files are not read:
/// occupations have German names already.
pub fn import(
    home: &Home,
    name: &str,
    bytes: &[u8],
    now: Timestamp,
    notes: &mut Vec<String>,
) -> Result<Imported, TaxonomyError> {
    let files = source::uploaded(name, bytes, &|name| name.starts_with("skills_de"), notes)?;
    if files.is_empty() {
        let message = format!("{} neither is nor holds skills_de.csv", shown(name));
        return Err(refuse(message, "download the classification in German, as CSV"));
    }
    Ok(keep(home, Path::new(name), &files, (Some(NAME), None), now, notes)?.0)
}

/// When the pack was last imported; `None` without one.
pub fn changed(home: &Home) -> Option<SystemTime> {
    fs::metadata(folder(home).join(NAME)).and_then(|folder| folder.modified()).ok()
}

/// The skill names of the newest version; none without a pack.
pub fn names(home: &Home) -> Glossary {
    let newest =
        kept(home).into_iter().find(|(path, _)| path.parent().is_some_and(|dir| dir.ends_with(NAME)));
    let skills = newest.map(|(_, text)| Taxonomy::from_text(&text).skills).unwrap_or_default();
    let further: Vec<String> = skills.values().map(|entry| entry.names.join("|")).collect();
    let rows = skills
        .iter()
        .zip(&further)
        .map(|((id, entry), names)| (id.clone(), [entry.label.as_str(), "", names.as_str()]));
    Glossary::of(&rows.collect::<Vec<_>>())
}
