//! A company's own list: a table with a column `skill` or `name`, and perhaps `uri`, `names` and `broader`.

use std::collections::BTreeMap;

use super::{
    Format, Import, ImportError, SourceFile,
    csv::{Csv, cell, first_line},
    id, label, name, slug,
};
use crate::{id::Id, skill::SkillId};

pub(super) static FORMAT: Format = Format {
    name: "an own table (CSV) with the column skill, and perhaps uri, names and broader",
    is_one: |file| {
        let line = first_line(file).to_lowercase();
        line.split([',', ';', '\t']).any(|column| matches!(column.trim().trim_matches('"'), "skill" | "name"))
    },
    read,
};

fn read(file: &SourceFile<'_>, import: &mut Import) -> Result<(), ImportError> {
    let table = Csv::read(file)?;
    let Some(title) = table.column("skill").or(table.column("name")) else { return Ok(()) };
    let (uri, further, broader) = (table.column("uri"), table.column("names"), table.column("broader"));
    let mut above = Vec::new();
    for (line, cells) in table.rows() {
        import.items += 1;
        import.check(file)?;
        let title = label(file, line, cell(&cells, title))?;
        let own = cell(&cells, uri);
        let uri = if own.is_empty() { own_id(&title, import) } else { id(file, line, own)? };
        let further = cell(&cells, further).split(['|', ';']).filter_map(name).collect::<Vec<_>>();
        above.extend(name(cell(&cells, broader)).map(|broader| (line, uri.clone(), broader)));
        if import.taxonomy.skills.get(&uri).is_some_and(|known| known.label != title) {
            import.skip("second labels of a skill", &title);
        }
        import.add(uri, &title, further, Vec::new());
    }
    let by_label: BTreeMap<String, SkillId> =
        import.taxonomy.skills.iter().rev().map(|(id, entry)| (entry.label.clone(), id.clone())).collect();
    for (line, uri, broader) in above {
        let parent = match by_label.get(&broader).cloned() {
            Some(parent) => parent,
            None => id(file, line, &broader).map_err(|_| {
                let reason = format!("no skill of the table is called `{broader}`");
                super::refuse(
                    file,
                    line,
                    reason,
                    "name a broader skill as it is written in its own row, or by its URI",
                )
            })?,
        };
        import.add(uri, "", Vec::new(), vec![parent]);
    }
    Ok(())
}

/// The id of a skill without a URI. A slug keeps ASCII alone, so it may be empty or belong to another label.
fn own_id(label: &str, import: &Import) -> SkillId {
    let of = |part: &str| SkillId::known(format!("urn:knackmesh:own:{part}"));
    let letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
    let slug = slug(label);
    let is_taken =
        import.taxonomy.skills.get(&of(&slug)).is_some_and(|known| letters(&known.label) != letters(label));
    if slug.is_empty() || is_taken { of(&Id::of(label.as_bytes()).short()) } else { of(&slug) }
}
