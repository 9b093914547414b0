//! Rich skill descriptors, as the Open Skills Management Tool exports them.

use super::{
    Format, Import, ImportError, SourceFile,
    csv::{Csv, cell, first_line},
    id, label, name,
};

pub(super) static FORMAT: Format = Format {
    name: "the CSV of the Open Skills Management Tool",
    is_one: |file| first_line(file).contains("RSD Name"),
    read,
};

fn read(file: &SourceFile<'_>, import: &mut Import) -> Result<(), ImportError> {
    let table = Csv::read(file)?;
    let (uri, title) = (table.needed(file, "Canonical URL")?, table.needed(file, "RSD Name")?);
    let keywords = table.column("Keywords");
    for (line, cells) in table.rows() {
        let title = label(file, line, cell(&cells, title))?;
        let further = cell(&cells, keywords).split(';').filter_map(name).collect::<Vec<_>>();
        import.add(id(file, line, cell(&cells, uri))?, &title, further, Vec::new());
    }
    Ok(())
}
