//! The technologies of O*NET, from its tab-separated text files.

use super::{
    Format, Import, ImportError, SourceFile,
    csv::{Csv, cell, first_line},
    label, slug,
};
use crate::skill::SkillId;

pub(super) static FORMAT: Format = Format {
    name: "O*NET's text files (Technology Skills.txt)",
    is_one: |file| {
        let line = first_line(file);
        line.contains("O*NET-SOC Code")
            && (line.contains("Commodity Code") || line.contains("Workplace Example"))
    },
    read,
};

fn read(file: &SourceFile<'_>, import: &mut Import) -> Result<(), ImportError> {
    let table = Csv::read(file)?;
    // Newer releases group software by elements of the content model.
    let column = |newer, older| table.column(newer).map_or_else(|| table.needed(file, older), Ok);
    let (example, code) = (column("Workplace Example", "Example")?, column("Element ID", "Commodity Code")?);
    for (line, cells) in table.rows() {
        let label = label(file, line, cell(&cells, example))?;
        let code = slug(cell(&cells, code));
        let id = SkillId::known(format!("urn:knackmesh:onet:{code}:{}", slug(&label)));
        if !import.taxonomy.skills.contains_key(&id) {
            import.add(id, &label, Vec::new(), Vec::new());
        }
    }
    Ok(())
}
