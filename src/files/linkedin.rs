//! LinkedIn's export of a member. Only the files about its owner are read: the others describe contacts and messages.

use knackmesh_protocol::credential::import::ImportError;

/// Files by which the export is known.
const SIGNS: [&str; 3] = ["Skills.csv", "Positions.csv", "Connections.csv"];

/// The first of them among the members of an archive.
pub(super) fn sign_among(names: &[String]) -> Option<&'static str> {
    SIGNS.into_iter().find(|sign| names.iter().any(|name| name.rsplit('/').next() == Some(sign)))
}

/// Whether a text is `Connections.csv`.
pub(super) fn is_about_others(text: &str) -> bool {
    text.lines().take(5).any(|line| line.starts_with("First Name,") && line.contains("Connected On"))
}

/// The export as the CV reader takes it. `table` gives the text of a file.
pub(super) fn text(
    table: &mut dyn FnMut(&str) -> Result<Option<String>, ImportError>,
) -> Result<String, ImportError> {
    let skills = table("Skills.csv")?.unwrap_or_default().replace('\u{c}', " ");
    let [positions, profile, certificates, languages, education] = [
        table("Positions.csv")?,
        table("Profile.csv")?,
        table("Certifications.csv")?,
        table("Languages.csv")?,
        table("Education.csv")?,
    ]
    .map(Option::unwrap_or_default);
    let position = |[title, start, end, description]: [String; 4]| match (start.as_str(), end.as_str()) {
        ("", _) => format!("{title}\n{description}\n"),
        (_, "") => format!("{title}, {start} - present\n{description}\n"),
        _ => format!("{title}, {start} - {end}\n{description}\n"),
    };
    let pair = |cells: [String; 2]| cells.map(|cell| cell.replace(['\t', '\n'], " ")).join("\t") + "\n";
    let parts = [
        skills,
        rows(&positions, ["Title", "Started On", "Finished On", "Description"], position)?,
        rows(&profile, ["Headline", "Summary"], |cells| cells.join("\n"))?,
        rows(&certificates, ["Name", "Finished On"], pair)?,
        rows(&languages, ["Name", "Proficiency"], pair)?,
        rows(&profile, ["Geo Location"], |[town]| town)?,
        rows(&positions, ["Company Name"], |[name]| name.replace('\n', " ") + "\n")?,
        rows(&education, ["Degree Name", "School Name", "End Date"], |cells| {
            cells.join(", ").replace('\n', " ") + "\n"
        })?,
    ];
    Ok(parts.join("\u{c}").trim_end_matches('\u{c}').to_owned())
}

/// The cells of some columns, written row by row. A column that is missing is empty.
fn rows<const N: usize>(
    table: &str,
    wanted: [&str; N],
    write: impl Fn([String; N]) -> String,
) -> Result<String, ImportError> {
    let damaged = |_| ImportError::OtherFile("a LinkedIn export that is damaged");
    let mut reader = csv::ReaderBuilder::new().flexible(true).from_reader(table.as_bytes());
    let headings = reader.headers().map_err(damaged)?;
    let columns = wanted.map(|wanted| headings.iter().position(|heading| heading == wanted));
    let written = reader.records().map(|row| {
        let row = row.map_err(damaged)?;
        Ok(write(columns.map(|at| at.and_then(|at| row.get(at)).unwrap_or_default().replace('\u{c}', " "))))
    });
    written.collect()
}
