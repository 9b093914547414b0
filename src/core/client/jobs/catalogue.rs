//! Courses from a table with a school's own headings, or from a description in prose.

use knackmesh_protocol::text::shown;

use super::{courses::Course, money};
use crate::{
    batch::Table,
    files::{
        document::{self, Format},
        table::{TableError, is_workbook},
    },
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    Title,
    Description,
    Gains,
    Needs,
    Cost,
    Currency,
    Days,
    TimeUnit,
    Level,
    Provider,
    Register,
}

/// The headings of each field, best first.
const HEADINGS: [(Field, &str); 11] = [
    (
        Field::Title,
        "title|name|course|programme|program|training|module|titel|kurstitel|kursname|kurs|titre|curso",
    ),
    (
        Field::Description,
        "description|summary|overview|content|contents|learning outcomes|outcomes|beschreibung|inhalt",
    ),
    (Field::Gains, "gains|teaches|skills|skill|skills taught|skills gained|kompetenzen"),
    (Field::Needs, "needs|prerequisites|prerequisite|entry requirements|requirements|voraussetzungen"),
    (
        Field::Cost,
        "cost|costs|price|fee|fees|tuition|tuition fee|preis|kosten|gebühr|kursgebühr|prix|tarif|precio",
    ),
    (Field::Currency, "currency|währung|devise"),
    (Field::Days, "days|duration|length|dauer|durée|duración|tage|weeks|months|hours|wochen|stunden"),
    (Field::TimeUnit, "unit|duration unit|einheit"),
    (Field::Level, "level|skill level|niveau"),
    (Field::Provider, "provider|school|institution|college|anbieter"),
    (Field::Register, "register|url|link|website|booking link|registration link"),
];

/// A recognised heading.
struct Heading {
    field: Field,
    rank: usize,
    /// What it says of its cells: `£` in `Fee (£)`, `hours` in `Duration in hours`.
    unit: String,
}

impl Heading {
    fn read(text: &str) -> Option<Self> {
        let text = shown(text).to_lowercase();
        let words: Vec<&str> =
            text.split(|c| " _-:*,()[]".contains(c)).filter(|word| !word.is_empty()).collect();
        let plain = match words.as_slice() {
            ["course" | "programme" | "program" | "training" | "module" | "total", rest @ ..]
                if !rest.is_empty() =>
            {
                rest.join(" ")
            }
            all => all.join(" "),
        };
        let read = |field: Field, rank: usize, name: &str| {
            let rest = plain.strip_prefix(name).filter(|rest| !rest.starts_with(char::is_alphabetic))?;
            let unit = rest.trim().trim_start_matches("in ");
            let is_unit = match field {
                Field::Cost => money::is_price_term(unit),
                Field::Days => money::is_time_unit(unit),
                _ => false,
            };
            let is_known = unit.is_empty() || is_unit || text.contains('(');
            let unit = if unit.is_empty() && money::is_time_unit(name) { name } else { unit };
            is_known.then(|| Heading { field, rank, unit: unit.to_owned() })
        };
        HEADINGS.iter().find_map(|(field, names)| {
            names.split('|').enumerate().find_map(|(rank, name)| read(*field, rank, name))
        })
    }
}

/// How many fields a row names.
fn fits(row: &[&str]) -> usize {
    let named: Vec<Field> =
        row.iter().filter_map(|cell| Heading::read(cell)).map(|heading| heading.field).collect();
    HEADINGS.iter().filter(|(field, _)| named.contains(field)).count()
}

/// The courses of a table, of a table in a document, or the one course that a document describes.
pub(crate) fn read(bytes: &[u8], notes: &mut Vec<String>) -> Result<Vec<Course>, String> {
    let has_headings =
        |table: &Table| fits(&table.columns().iter().map(String::as_str).collect::<Vec<_>>()) > 1;
    let table = match Table::read_by(bytes, None, &fits) {
        Ok(table) if has_headings(&table) || is_workbook(bytes) => return rows(table, notes),
        // To the table reader, an office document is a damaged workbook.
        Err(unread) if is_workbook(bytes) && !matches!(unread.cause, Some(TableError::Damaged)) => {
            return Err(unread.fault.message);
        }
        other => other.map_err(|unread| unread.fault),
    };
    let document = match (document::read(bytes), table) {
        (Ok(document), Err(fault)) if document.format == Format::Text && names_columns(&document.text) => {
            return Err(fault.message);
        }
        (Ok(document), Ok(table)) if document.format == Format::Text && is_rectangular(&table) => {
            return rows(table, notes);
        }
        (Ok(document), _) => document,
        (Err(e), _) if bytes.starts_with(b"%PDF") => return Err(format!("{e}; {}", e.advice())),
        (Err(_), table) => return rows(table.map_err(|fault| fault.message)?, notes),
    };
    // The document reader gives tables as tab-separated rows.
    match (Table::read_by(document.text.as_bytes(), None, &fits).ok().filter(has_headings), document.format) {
        (Some(_), Format::Pdf) => {
            Err("a table in a PDF does not show its empty cells; use the spreadsheet".to_owned())
        }
        (Some(table), _) => rows(table, notes),
        (None, Format::Json | Format::Xml | Format::JobPosting) => Err("it contains no course".to_owned()),
        (None, _) => {
            notes
                .push("no table was found, so the text was read as the description of one course".to_owned());
            Ok(vec![described(&document.text)])
        }
    }
}

fn names_columns(text: &str) -> bool {
    text.lines().any(|line| fits(&line.split([',', ';', '\t', '|']).collect::<Vec<_>>()) > 1)
}

/// Whether a text is a table, if one with unknown headings.
fn is_rectangular(table: &Table) -> bool {
    table.columns().len() > 2
        && table.rows().all(|row| !table.cell(row, 2).is_empty() && table.beyond(row).is_none())
}

fn rows(mut table: Table, notes: &mut Vec<String>) -> Result<Vec<Course>, String> {
    table.note_totals();
    notes.extend_from_slice(table.notes());
    let names = table.columns();
    let mut columns: Vec<(usize, Heading)> =
        names.iter().enumerate().filter_map(|(at, name)| Some((at, Heading::read(name)?))).collect();
    columns.sort_by_key(|(_, heading)| (heading.field as u8, heading.rank));
    columns.dedup_by_key(|(_, heading)| heading.field);
    // "Unit" and "Level" have other meanings in some catalogues.
    columns.retain(|(at, heading)| {
        table.rows().map(|row| table.cell(row, *at)).filter(|cell| !cell.is_empty()).all(|cell| match heading
            .field
        {
            Field::TimeUnit => money::is_time_unit(&cell.to_lowercase()),
            Field::Level => matches!(cell.as_bytes(), [b'1'..=b'5']),
            _ => true,
        })
    });
    if columns.iter().all(|(_, heading)| heading.field != Field::Gains) {
        columns.retain(|(_, heading)| heading.field != Field::Level);
    }
    let column = |field: Field| columns.iter().find(|(_, heading)| heading.field == field);
    let is_unread = |at: &usize| !names[*at].is_empty() && columns.iter().all(|(read, _)| read != at);
    let unread =
        (0..names.len()).filter(is_unread).map(|at| shown(&names[at])).collect::<Vec<_>>().join("`, `");
    if column(Field::Title).is_none() {
        return Err("there is no column `title`".to_owned());
    }
    if !unread.is_empty() {
        notes.push(format!("columns that were not read: `{unread}`"));
    }
    let unit = |field| column(field).map_or("", |(_, heading)| heading.unit.as_str());
    let is_bare = |text: &str| !text.is_empty() && !text.contains(|c: char| c.is_alphabetic() || c == ':');
    let cell = |row, field| column(field).map_or("", |(at, _)| table.cell(row, *at));
    let time_unit =
        |row| Some(cell(row, Field::TimeUnit)).filter(|text| !text.is_empty()).unwrap_or(unit(Field::Days));
    if table.rows().any(|row| time_unit(row).is_empty() && is_bare(cell(row, Field::Days))) {
        notes.push("durations without a unit were read as days".to_owned());
    }
    for (row, field) in table.rows().flat_map(|row| [(row, Field::Cost), (row, Field::Days)]) {
        if let Some(stored) = column(field).and_then(|(at, _)| table.unrounded(row, *at)) {
            let (title, text) = (shown(cell(row, Field::Title)), shown(cell(row, field)));
            notes.push(format!("{title}: `{text}` was read as it is shown, but the cell holds {stored}"));
        }
    }
    let course = |row: usize| {
        let given = |field| Some(cell(row, field).to_owned()).filter(|text| !text.is_empty());
        let several = |field| {
            let names = cell(row, field).split([';', '|', '\n']).map(str::trim);
            let levelled = |name: &str| match given(Field::Level) {
                Some(level) if field == Field::Gains && !name.contains('=') => format!("{name}={level}"),
                _ => name.to_owned(),
            };
            names.filter(|name| !name.is_empty()).map(levelled).collect()
        };
        let price =
            |price| format!("{price} {} {}", cell(row, Field::Currency), unit(Field::Cost)).trim().to_owned();
        let duration =
            |time: String| if is_bare(&time) { format!("{time} {}", time_unit(row)) } else { time };
        let stray = |cell| {
            format!("`{}` is in no column; put cells that hold a separator in quotation marks", shown(cell))
        };
        Course {
            title: cell(row, Field::Title).to_owned(),
            provider: given(Field::Provider),
            teaches: several(Field::Gains),
            // Only a row without named skills is guessed, so that a misspelt name is still reported.
            description: given(Field::Description)
                .filter(|_| cell(row, Field::Gains).is_empty())
                .unwrap_or_default(),
            needs: several(Field::Needs),
            price: given(Field::Cost).map(price),
            decimal_mark: column(Field::Cost).and_then(|(at, _)| table.stored_mark(row, *at)),
            duration: given(Field::Days).map(duration),
            url: given(Field::Register),
            fault: table.beyond(row).map(stray).or_else(|| crate::batch::flaw(cell(row, Field::Title))),
        }
    };
    Ok(table.rows().filter(|row| !table.is_total(*row)).map(course).collect())
}

/// A course in prose. Facts count where they are labelled (`Fee: £450`) or said of the course (`a two-day course`).
fn described(text: &str) -> Course {
    let mut facts: Vec<(Field, String)> = Vec::new();
    let (mut prose, mut pending) = (Vec::new(), None);
    let is_fact = |heading: &Heading| {
        !matches!(heading.field, Field::Description | Field::Gains | Field::TimeUnit | Field::Level)
    };
    for sentence in text.lines().flat_map(sentences) {
        let (label, value) = sentence.split_once([':', '\t']).unwrap_or((sentence, ""));
        match (Heading::read(label).filter(is_fact), pending.take()) {
            (Some(heading), _) if value.trim().is_empty() => pending = Some(heading.field),
            (Some(heading), _) => {
                facts.push((heading.field, format!("{value} {}", heading.unit).trim().to_owned()))
            }
            (None, Some(field)) => facts.push((field, sentence.to_owned())),
            (None, None) => prose.push(sentence),
        }
    }
    let said: Vec<(Field, String)> = prose.iter().flat_map(|sentence| statements(sentence)).collect();
    // Differing statements are joined, so that they are reported and none is picked.
    let stated = |field: Field| {
        [&facts, &said].into_iter().find_map(|list| {
            let mut values: Vec<&str> =
                list.iter().filter(|(of, _)| *of == field).map(|(_, value)| value.as_str()).collect();
            values.dedup();
            (!values.is_empty()).then(|| values.join(" or "))
        })
    };
    Course {
        title: stated(Field::Title)
            .or_else(|| prose.first().map(|line| (*line).to_owned()))
            .unwrap_or_default(),
        provider: stated(Field::Provider),
        description: prose.join("\n"),
        needs: stated(Field::Needs).into_iter().collect(),
        price: stated(Field::Cost),
        duration: stated(Field::Days),
        url: stated(Field::Register),
        ..Course::default()
    }
}

/// Splits a line at full stops before a capitalised word.
fn sentences(line: &str) -> Vec<&str> {
    let starts_sentence = |at: &usize| {
        let mut next = line[*at..].chars();
        next.next().is_some_and(char::is_uppercase) && !next.next().is_some_and(char::is_uppercase)
    };
    let ends = line.match_indices(". ").map(|(at, _)| at + 2).filter(starts_sentence).chain([line.len()]);
    let parts = ends.scan(0, |start, end| Some(&line[std::mem::replace(start, end)..end]));
    let parts = parts.flat_map(|part| part.split(['|', '·']));
    parts.map(|part| part.trim().trim_end_matches('.')).filter(|part| !part.is_empty()).collect()
}

/// The price and duration that a sentence gives for the course itself.
fn statements(sentence: &str) -> Vec<(Field, String)> {
    const LEADS: [(Field, &str); 2] = [
        (Field::Cost, "course costs|it costs|and costs|the fee is|course fee is|the price is|the cost is"),
        (Field::Days, "course lasts|it lasts|course takes|it takes|runs for|runs over"),
    ];
    let sentence = format!(" {}", sentence.to_lowercase());
    let mut found = Vec::new();
    for (field, leads) in LEADS {
        let rest = leads.split('|').find_map(|lead| sentence.split_once(&format!(" {lead} ")));
        found.extend(
            rest.and_then(|(_, rest)| rest.split(" and ").next()).map(|value| (field, value.to_owned())),
        );
    }
    let words: Vec<&str> = sentence.split([' ', ',']).collect();
    for pair in words.windows(2) {
        if ["course", "workshop", "programme", "program"].contains(&pair[1])
            && pair[0].contains('-')
            && money::days(pair[0]).is_some()
        {
            found.push((Field::Days, pair[0].to_owned()));
        }
    }
    found
}
