//! Courses from a table with a school's own headings, or from a description in prose.

use std::collections::BTreeSet;

use knackmesh_protocol::{skill::Level, text::shown};

use super::schema_org::Course;
use crate::{
    api::table::{ColumnRole, RowKind, TableChoices, TableKind, TableReading},
    batch::{
        Table,
        import::{Import, Refused, option},
        number,
        proficiency::{self, Rating},
        wording::Wording,
    },
    files::{
        document::{self, Format},
        table::{TableError, is_workbook},
    },
    readers::money,
};

/// The headings of each field, best first.
const HEADINGS: [(ColumnRole, &str); 13] = [
    (
        ColumnRole::Title,
        "title|name|course|programme|program|training|module|titel|kurstitel|kursname|kurs|titre|curso|título|titulo|nombre|nome|titolo|intitulé",
    ),
    (
        ColumnRole::Description,
        "description|summary|overview|content|contents|learning outcomes|outcomes|objectives|what you learn|what you will learn|syllabus|about|short intro|headline|beschreibung|inhalt|descripción",
    ),
    (ColumnRole::Skill, "gains|teaches|skills|skill|skills taught|skills gained|kompetenzen"),
    (
        ColumnRole::Prerequisites,
        "needs|prerequisites|prerequisite|entry requirements|requirements|voraussetzungen",
    ),
    (
        ColumnRole::PriceUnit,
        "per|price unit|price basis|price type|pricing|priced per|charged per|preiseinheit|preisbasis",
    ),
    (
        ColumnRole::GroupSize,
        "group size|max group size|maximum group size|class size|max participants|maximum participants|max delegates|max people|capacity|gruppengröße|max teilnehmer",
    ),
    (
        ColumnRole::Price,
        "cost|costs|price|fee|fees|tuition|tuition fee|preis|kosten|group price|gruppenpreis|gebühr|kursgebühr|prix|tarif|precio",
    ),
    (ColumnRole::Currency, "currency|währung|devise"),
    (
        ColumnRole::Duration,
        "days|duration|length|dauer|durée|duración|tage|weeks|months|hours|wochen|stunden",
    ),
    (ColumnRole::TimeUnit, "unit|duration unit|einheit"),
    (ColumnRole::Level, "level|skill level|difficulty|difficulty level|niveau"),
    (
        ColumnRole::Provider,
        "provider|school|institution|college|organization|organisation|university|partner|offered by|anbieter",
    ),
    (ColumnRole::Url, "register|url|link|website|booking link|registration link"),
];

/// A recognised heading.
struct Heading {
    field: ColumnRole,
    rank: usize,
    /// What it says of its cells: `£` in `Fee (£)`, `hours` in `Duration in hours`.
    unit: String,
}

impl Heading {
    fn read(text: &str) -> Option<Self> {
        // `CourseTitle`
        let spaced = text.chars().zip(" ".chars().chain(text.chars())).flat_map(|(c, last)| {
            (c.is_uppercase() && last.is_lowercase()).then_some(' ').into_iter().chain([c])
        });
        let text = shown(&spaced.collect::<String>()).to_lowercase();
        let words: Vec<&str> =
            text.split(|c| " _-:*,.()[]".contains(c)).filter(|word| !word.is_empty()).collect();
        let plain = match words.as_slice() {
            ["course" | "programme" | "program" | "training" | "module" | "total", rest @ ..]
                if !rest.is_empty() =>
            {
                rest.join(" ")
            }
            [rest @ .., "of", "the", "course"]
            | [rest @ .., "of" | "del" | "do", "course" | "curso" | "corso"] => rest.join(" "),
            all => all.join(" "),
        };
        // `Price per`, whose cells say `person` or `group`.
        let plain = if plain == "price per" { "per".to_owned() } else { plain };
        let read = |field: ColumnRole, rank: usize, name: &str| {
            let rest = plain
                .strip_prefix(name)
                .map(|rest| if rest == "s" { "" } else { rest })
                .filter(|rest| !rest.starts_with(char::is_alphabetic))?;
            let unit = rest.trim().trim_start_matches("in ");
            let is_unit = match field {
                ColumnRole::Price => money::is_price_term(&money::per_group(unit).0),
                ColumnRole::Duration => money::is_time_unit(unit),
                _ => false,
            };
            let is_known = unit.is_empty() || is_unit || text.contains('(');
            let unit = match name {
                "group price" | "gruppenpreis" => format!("{unit} per group"),
                _ if unit.is_empty() && money::is_time_unit(name) => name.to_owned(),
                _ => unit.to_owned(),
            };
            is_known.then_some(Heading { field, rank, unit })
        };
        HEADINGS.iter().find_map(|(field, names)| {
            names.split('|').enumerate().find_map(|(rank, name)| read(*field, rank, name))
        })
    }
}

/// How many fields a row names.
fn fits(row: &[&str]) -> usize {
    let named: Vec<ColumnRole> =
        row.iter().filter_map(|cell| Heading::read(cell)).map(|heading| heading.field).collect();
    HEADINGS.iter().filter(|(field, _)| named.contains(field)).count()
}

/// Courses, and how their table was read.
pub(crate) type Listed = (Vec<Course>, Option<TableReading>);

/// The courses of a table, of a table in a document, or the one course that a document describes.
pub(crate) fn read(bytes: &[u8], choices: &TableChoices, notes: &mut Vec<String>) -> Result<Listed, String> {
    let has_headings = |table: &Import| {
        table.first(ColumnRole::Title).is_some()
            || fits(&table.columns().iter().map(String::as_str).collect::<Vec<_>>()) > 1
    };
    let import = |bytes| Import::read(bytes, TableKind::Catalogue, None, &fits, choices);
    let table = match import(bytes) {
        Ok(table) if has_headings(&table) || is_workbook(bytes) => return rows(table, choices, notes),
        // To the table reader, an office document is a damaged workbook.
        Err(Refused::Unread(unread)) if !is_workbook(bytes) || unread.cause == Some(TableError::Damaged) => {
            Err(unread.fault)
        }
        Err(refused) => return Err(refused.into_fault().message),
        Ok(table) => Ok(table),
    };
    let document = match (document::read(bytes), table) {
        (Ok(document), Err(fault)) if document.format == Format::Text && names_columns(&document.text) => {
            return Err(fault.message);
        }
        (Ok(document), Ok(table)) if document.format == Format::Text && is_rectangular(&table) => {
            return rows(table, choices, notes);
        }
        (Ok(document), _) => document,
        (Err(e), _) if bytes.starts_with(b"%PDF") => return Err(format!("{e}; {}", e.advice())),
        (Err(_), table) => return rows(table.map_err(|fault| fault.message)?, choices, notes),
    };
    // The document reader gives tables as tab-separated rows.
    match (import(document.text.as_bytes()).ok().filter(has_headings), document.format) {
        (Some(_), Format::Pdf) => {
            Err("a table in a PDF does not show its empty cells; use the spreadsheet".to_owned())
        }
        (Some(table), _) => rows(table, choices, notes),
        (None, Format::Json | Format::Xml | Format::JobPosting) => Err("it contains no course".to_owned()),
        (None, _) => {
            notes
                .push("no table was found, so the text was read as the description of one course".to_owned());
            Ok((vec![described(&document.text)], None))
        }
    }
}

fn names_columns(text: &str) -> bool {
    text.lines().any(|line| fits(&line.split([',', ';', '\t', '|']).collect::<Vec<_>>()) > 1)
}

/// Whether a text is a table, if one with unknown headings.
fn is_rectangular(table: &Table) -> bool {
    let is_full = |row: &usize| (2..table.columns().len()).any(|at| !table.cell(*row, at).is_empty());
    table.overflowing().is_empty() && 10 * table.rows().filter(is_full).count() > 9 * table.rows().len()
}

/// Last words of headings that no list has, such as `content_duration`.
const ENDINGS: [(ColumnRole, &str); 7] = [
    (ColumnRole::Title, "title"),
    (ColumnRole::Description, "description desc summary outcomes objectives"),
    (ColumnRole::Skill, "skills competencies"),
    (ColumnRole::Prerequisites, "prerequisites"),
    (ColumnRole::Price, "price fee fees cost"),
    (ColumnRole::Duration, "duration length"),
    (ColumnRole::Url, "url link"),
];
/// Words of headings that are about something else than the course.
const ASIDES: &str = "instructor instructors teacher author job image img photo picture thumbnail logo icon video review reviews \
    category subject department exam number num count effort credit credits ects";

/// Words by which a heading names the skills that a course takes for granted.
const PRIOR: &str = "required needed need prior prerequisite prerequisites assumed entry before bring";

fn suggest(table: &mut Import) {
    let wordings: Vec<Wording> = table.columns().iter().map(|heading| Wording::of_heading(heading)).collect();
    let ranked = |at: usize| {
        let ending =
            || ENDINGS.iter().find(|(_, words)| wordings[at].ends_in(words) && !wordings[at].has(ASIDES));
        // `Skills you will pick up`, `Skills required`
        let of_skills =
            || {
                let is_prior = wordings[at].has(PRIOR);
                (wordings[at].has("skills competencies") && !wordings[at].has(ASIDES))
                    .then_some(if is_prior { ColumnRole::Prerequisites } else { ColumnRole::Skill })
            };
        let listed = Heading::read(&table.columns()[at]).map(|heading| (heading.field, heading.rank));
        listed
            .or_else(|| Some((of_skills().or_else(|| Some(ending()?.0))?, usize::MAX)))
            .map(|(role, rank)| (role, rank, at))
    };
    let mut named: Vec<_> = (0..wordings.len()).filter_map(ranked).collect();
    // `Course` is often a code, and "Unit" has other meanings in some catalogues.
    let is_code = |cell: &str| cell.len() < 12 && cell.contains(|c: char| c.is_ascii_digit());
    named.sort_by_key(|(role, rank, at)| {
        (*role, *role == ColumnRole::Title && table.is_mostly(*at, is_code), *rank)
    });
    for (role, _, at) in named {
        let is_fit = match role {
            ColumnRole::TimeUnit => table.sample(at).all(|cell| money::is_time_unit(&cell.to_lowercase())),
            ColumnRole::PriceUnit => {
                let is_group = |cell: &str| matches!(money::per_group(&format!("per {cell}")), (rest, Some(_)) if rest.is_empty());
                table.rows().any(|row| is_group(table.cell(row, at)))
            }
            ColumnRole::Price => !money::is_partial(&wordings[at]),
            ColumnRole::Duration => table.first(ColumnRole::Hours).is_none(),
            ColumnRole::Skill | ColumnRole::Description => {
                !table.is_mostly(at, |cell| number::score(cell).is_some())
            }
            _ => true,
        };
        table.suggest(role, is_fit.then_some(at));
    }
    let such = |table: &Import, is_such: &dyn Fn(&str) -> bool| {
        table.unread(|at| !wordings[at].has(ASIDES) && table.is_mostly(at, is_such))
    };
    let is_short = |cell: &str| cell.len() < 80 && cell.contains(|c: char| c.is_ascii_digit());
    table.suggest(ColumnRole::Url, such(table, &|cell| cell.starts_with("https://")));
    let priced = such(table, &|cell| is_short(cell) && money::names_currency(cell));
    let is_priced = |at: usize| priced.contains(&at) || wordings[at].has("price fee fees cost tuition");
    let partial = table.unread(|at| is_priced(at) && money::is_partial(&wordings[at]));
    table.suggest(ColumnRole::Price, priced.into_iter().filter(|at| !partial.contains(at)));
    if let Some(at) = partial.first().filter(|_| table.first(ColumnRole::Price).is_none()) {
        let note = format!(
            "`{}` may be only a part of the price; if it is the total, rename it to `Price`",
            table.key(*at)
        );
        table.note(note);
    }
    if table.first(ColumnRole::Hours).is_none() {
        let is_time =
            |cell: &str| is_short(cell) && cell.contains(char::is_alphabetic) && money::span(cell).is_some();
        table.suggest(ColumnRole::Duration, such(table, &is_time));
    }
}

/// `3`, `Level 3`, `Beginner Level` or `2 - Basic`.
fn level_in(cell: &str) -> Option<Level> {
    let is_label = |word: &str| proficiency::is_among("level|niveau|stufe", &word.to_lowercase());
    let words: Vec<&str> = cell.split([' ', '-', '_']).filter(|word| !is_label(word)).collect();
    let text = words.join(" ");
    match (text.trim().trim_end_matches(".0").parse::<u8>(), Rating::read(&text)) {
        (Ok(number), _) => Level::try_from(number).ok(),
        (_, Rating::Level(level)) => Some(level),
        _ => None,
    }
}

fn rows(mut table: Import, choices: &TableChoices, notes: &mut Vec<String>) -> Result<Listed, String> {
    table.skip(RowKind::Total, |table, row| table.is_total(row));
    table.filter(choices, |_, _| false).map_err(|error| format!("{error}; {}", error.hint))?;
    suggest(&mut table);
    if table.first(ColumnRole::Title).is_none() {
        return Err(format!(
            "there is no column `title`; {}. Rename one, or give `knack course new` {}",
            table.headings(),
            option("column", "HEADING=title")
        ));
    }
    let is_read = |at: &usize| !matches!(table.role(*at), ColumnRole::Unread | ColumnRole::Ignore);
    let (read, mut seen) = (Vec::from_iter((0..table.columns().len()).filter(is_read)), BTreeSet::new());
    table.skip(RowKind::Duplicate, |table, row| {
        !seen.insert(Vec::from_iter(read.iter().map(|at| table.cell(row, *at).to_owned())))
    });
    notes.extend(table.summary());
    let in_hours = table.first(ColumnRole::Hours);
    let column = |field| {
        if field == ColumnRole::Duration { in_hours.or(table.first(field)) } else { table.first(field) }
    };
    let unit = |field| {
        let heading = column(field).and_then(|at| Heading::read(&table.columns()[at]));
        heading.filter(|heading| heading.field == field).map(|heading| heading.unit).unwrap_or_default()
    };
    let (price_unit, duration_unit) = (
        unit(ColumnRole::Price),
        if in_hours.is_some() { "hours".to_owned() } else { unit(ColumnRole::Duration) },
    );
    let is_bare = |text: &str| !text.is_empty() && !text.contains(|c: char| c.is_alphabetic() || c == ':');
    let cell = |row, field| column(field).map_or("", |at| table.cell(row, at));
    let cells = |row, field| {
        table.all(field).into_iter().map(|at| table.cell(row, at)).collect::<Vec<_>>().join("\n")
    };
    let time_unit =
        |row| Some(cell(row, ColumnRole::TimeUnit)).filter(|text| !text.is_empty()).unwrap_or(&duration_unit);
    if let Some(at) = column(ColumnRole::Duration)
        && table.rows().any(|row| time_unit(row).is_empty() && is_bare(table.cell(row, at)))
    {
        let key = table.key(at);
        notes.push(format!("durations without a unit were read as days; if they are hours, rename the column `{key}` to `Hours`"));
    }
    for (row, field) in table.rows().flat_map(|row| [(row, ColumnRole::Price), (row, ColumnRole::Duration)]) {
        if let Some(stored) = column(field).and_then(|at| table.unrounded(row, at)) {
            let (title, text) = (shown(cell(row, ColumnRole::Title)), shown(cell(row, field)));
            notes.push(format!("{title}: `{text}` was read as it is shown, but the cell holds {stored}"));
        }
    }
    let course = |row: usize| {
        let given =
            |field| Some(cell(row, field).to_owned()).filter(|text| Rating::read(text) != Rating::Blank);
        let several = |field| {
            cells(row, field)
                .split([';', '|', '\n'])
                .map(|name| name.trim().to_owned())
                .filter(|name| !name.is_empty())
                .collect()
        };
        let level = level_in(cell(row, ColumnRole::Level));
        let per = given(ColumnRole::PriceUnit).map(|unit| format!("per {unit}")).unwrap_or_default();
        let price = |price: String| {
            let parts = [price.as_str(), cell(row, ColumnRole::Currency), price_unit.as_str(), per.as_str()];
            Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(" ")
        };
        let duration =
            |time: String| if is_bare(&time) { format!("{time} {}", time_unit(row)) } else { time };
        let stray = |cell| {
            format!("`{}` is in no column; put cells that hold a separator in quotation marks", shown(cell))
        };
        Course {
            title: cell(row, ColumnRole::Title).to_owned(),
            provider: given(ColumnRole::Provider),
            teaches: several(ColumnRole::Skill),
            level,
            unread_level: given(ColumnRole::Level).filter(|_| level.is_none()),
            description: cells(row, ColumnRole::Description),
            needs: several(ColumnRole::Prerequisites),
            price: given(ColumnRole::Price).map(price),
            group_size: given(ColumnRole::GroupSize),
            decimal_mark: column(ColumnRole::Price).and_then(|at| table.stored_mark(row, at)),
            duration: given(ColumnRole::Duration).map(duration),
            url: given(ColumnRole::Url),
            fault: table.beyond(row).map(stray).or_else(|| crate::batch::flaw(cell(row, ColumnRole::Title))),
        }
    };
    Ok((table.rows().map(course).collect(), Some(table.reading())))
}

/// A course in prose. Facts count where they are labelled (`Fee: £450`) or said of the course (`a two-day course`).
fn described(text: &str) -> Course {
    let mut facts: Vec<(ColumnRole, String)> = Vec::new();
    let (mut prose, mut pending) = (Vec::new(), None);
    let is_fact = |heading: &Heading| {
        !matches!(
            heading.field,
            ColumnRole::Description
                | ColumnRole::Skill
                | ColumnRole::TimeUnit
                | ColumnRole::Level
                | ColumnRole::PriceUnit
        )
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
    let said: Vec<(ColumnRole, String)> = prose.iter().flat_map(|sentence| statements(sentence)).collect();
    // Differing statements are joined, so that they are reported and none is picked.
    let stated = |field: ColumnRole| {
        [&facts, &said].into_iter().find_map(|list| {
            let mut values: Vec<&str> =
                list.iter().filter(|(of, _)| *of == field).map(|(_, value)| value.as_str()).collect();
            values.dedup();
            (!values.is_empty()).then(|| values.join(" or "))
        })
    };
    Course {
        title: stated(ColumnRole::Title)
            .or_else(|| prose.first().map(|line| (*line).to_owned()))
            .unwrap_or_default(),
        provider: stated(ColumnRole::Provider),
        description: prose.join("\n"),
        needs: stated(ColumnRole::Prerequisites).into_iter().collect(),
        price: stated(ColumnRole::Price),
        group_size: stated(ColumnRole::GroupSize),
        duration: stated(ColumnRole::Duration),
        url: stated(ColumnRole::Url),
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
fn statements(sentence: &str) -> Vec<(ColumnRole, String)> {
    const LEADS: [(ColumnRole, &str); 2] = [
        (
            ColumnRole::Price,
            "course costs|it costs|and costs|the fee is|course fee is|the price is|the cost is",
        ),
        (ColumnRole::Duration, "course lasts|it lasts|course takes|it takes|runs for|runs over"),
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
            found.push((ColumnRole::Duration, pair[0].to_owned()));
        }
    }
    found
}
