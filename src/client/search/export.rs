//! The shortlist as files for people: what others wrote stays text in them.

use maud::html;

use crate::{
    api::{Error, ListedRow},
    files::table::writer,
    language::Language,
    markup,
};

/// Whether what somebody published still stands, and until when.
pub fn consent(row: &ListedRow) -> String {
    let word = if row.consent { "valid until" } else { "ended; it would have lasted until" };
    format!("{word} {}", row.consent_until.to_rfc3339_seconds())
}

/// What somebody proved, and any caveats.
pub fn skills(row: &ListedRow) -> String {
    let caveats =
        row.found.checks.iter().filter_map(|row| Some(format!("{} ({})", row.credential, row.caveat()?)));
    row.found.skills.iter().map(ToString::to_string).chain(caveats).collect::<Vec<_>>().join(", ")
}

/// The columns of a file, and a row of it.
pub(crate) const COLUMNS: [&str; 10] =
    ["number", "holder", "skills", "sought", "why", "checks", "contact", "note", "consent", "kept_until"];

pub(crate) fn cells(row: &ListedRow) -> [String; COLUMNS.len()] {
    let term = |term: &knackmesh_protocol::ranking::Term| format!("{} ({})", term.term, term.points);
    let check = |row: &crate::api::ChecksRow| {
        let verdict = if row.recognised { "verified and recognised" } else { "verified" };
        let verdict = row.caveat().unwrap_or_else(|| verdict.to_owned());
        format!("{} by {}: {verdict}", row.credential, row.issuer)
    };
    [
        row.number.to_string(),
        row.holder.clone(),
        skills(row),
        row.sought.clone(),
        row.found.explanation.iter().map(term).collect::<Vec<_>>().join("; "),
        row.found.checks.iter().map(check).collect::<Vec<_>>().join("; "),
        row.contact.clone().unwrap_or_default(),
        row.note.clone(),
        consent(row),
        row.kept_until.to_rfc3339_seconds(),
    ]
}

/// The list as a table for spreadsheets.
///
/// # Errors
/// When it cannot be made.
pub fn csv(rows: &[ListedRow]) -> Result<String, Error> {
    let rows = rows.iter().map(|row| cells(row).to_vec());
    Ok(writer::marked(writer::csv(std::iter::once(COLUMNS.map(String::from).to_vec()).chain(rows))))
}

/// The list as a page to print.
pub fn html(rows: &[ListedRow]) -> String {
    const STYLE: &str = "body{font:1rem system-ui;margin:2rem}table{border-collapse:collapse}\
        td,th{border:1px solid #999;padding:.3rem;text-align:left;vertical-align:top}";
    let main = html! {
        h1 { "Shortlist" }
        table {
            tr { @for name in COLUMNS { th { (name.replace('_', " ")) } } }
            @for row in rows { tr { @for text in cells(row) { td { (text) } } } }
        }
    };
    markup::standalone(Language::English, "Shortlist", STYLE, main)
}
