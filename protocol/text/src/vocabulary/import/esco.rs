//! The official CSV pack of ESCO, in any language and version.

use super::{
    Format, Import, ImportError, SourceFile,
    csv::{Csv, cell, first_line},
    id, label, name,
};

pub(super) static FORMAT: Format = Format {
    name: "the ESCO CSV pack (skills_xx.csv, or its folder)",
    is_one: |file| {
        let line = first_line(file);
        line.contains("conceptUri") && (line.contains("preferredLabel") || line.contains("broaderUri"))
            || line.contains("occupationUri") && line.contains("skillUri")
    },
    read,
};

fn read(file: &SourceFile<'_>, import: &mut Import) -> Result<(), ImportError> {
    let table = Csv::read(file)?;
    if table.column("occupationUri").is_some() {
        return needs(file, &table, import);
    }
    if table.column("broaderUri").is_some() {
        return hierarchy(file, &table, import);
    }
    let (kind, uri) = (table.column("conceptType"), table.needed(file, "conceptUri")?);
    let (preferred, further) = (table.needed(file, "preferredLabel")?, table.column("altLabels"));
    let replaced_by = table.column("isReplacedBy").or(table.column("replacedBy"));
    for (line, cells) in table.rows() {
        import.check(file)?;
        let kind = cell(&cells, kind);
        let is_occupation = kind == "Occupation";
        // Collections repeat what the pack has elsewhere, and classifications of occupations are none of skills.
        if !is_occupation && !matches!(kind, "KnowledgeSkillCompetence" | "SkillGroup" | "") {
            import.skip("concepts that are neither skills nor occupations", kind);
            continue;
        }
        let uri = id(file, line, cell(&cells, uri))?;
        match cell(&cells, replaced_by).trim() {
            "" => {}
            new => match new.parse() {
                Ok(new) => {
                    import.items += 1;
                    import.taxonomy.replaced.insert(uri, new);
                    continue;
                }
                Err(_) => import.skip("replacements that are no URI", uri.as_str()),
            },
        }
        let preferred = label(file, line, cell(&cells, preferred))?;
        // One name a line, the preferred one perhaps among them.
        let further = cell(&cells, further).lines().filter_map(name).filter(|name| *name != preferred);
        let further: Vec<String> = further.collect();
        if is_occupation {
            let mut names = Vec::new();
            import.add_names(&uri, &mut names, further);
            let entry = import.taxonomy.occupations.entry(uri).or_default();
            entry.label = preferred;
            entry.names = names;
        } else {
            import.add(uri, &preferred, further, Vec::new());
        }
    }
    Ok(())
}

fn hierarchy(file: &SourceFile<'_>, table: &Csv<'_>, import: &mut Import) -> Result<(), ImportError> {
    let (uri, broader) = (table.needed(file, "conceptUri")?, table.needed(file, "broaderUri")?);
    for (line, cells) in table.rows() {
        import.check(file)?;
        if cell(&cells, table.column("conceptType")).contains("Occ") || cell(&cells, uri).contains("/isco/") {
            continue;
        }
        let (uri, broader) = (id(file, line, cell(&cells, uri))?, id(file, line, cell(&cells, broader))?);
        import.add(uri, "", Vec::new(), vec![broader]);
    }
    Ok(())
}

fn needs(file: &SourceFile<'_>, table: &Csv<'_>, import: &mut Import) -> Result<(), ImportError> {
    let (occupation, skill) = (table.needed(file, "occupationUri")?, table.needed(file, "skillUri")?);
    let relation = table.needed(file, "relationType")?;
    for (line, cells) in table.rows() {
        import.check(file)?;
        let skill = id(file, line, cell(&cells, skill))?;
        let entry = import.taxonomy.occupations.entry(id(file, line, cell(&cells, occupation))?).or_default();
        let list =
            if cell(&cells, relation) == "essential" { &mut entry.essential } else { &mut entry.optional };
        list.push(skill);
        import.items += 1;
    }
    Ok(())
}
