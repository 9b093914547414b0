//! Job postings in a table, a row each, under the headings that job boards and scrapers use.

use knackmesh_protocol::time::Day;

use crate::{
    api::table::{ColumnRole, TableChoices, TableKind, TableReading},
    batch::{
        import::{Import, option},
        wording::Wording,
    },
    files::document::listing::{Address, ListedPosting},
};

/// The headings of each role without their spaces, best first.
const HEADINGS: [(ColumnRole, &str); 8] = [
    (
        ColumnRole::JobTitle,
        "jobtitle title position positiontitle jobname role businesstitle stellentitel stellenbezeichnung titel",
    ),
    (
        ColumnRole::Date,
        "dateposted posteddate postingdate jobposteddate postdate postedat postedon posted originallistedtime listedtime \
         publicationdate published publishedat datepublished created createdat date datum veroffentlicht",
    ),
    (
        ColumnRole::Description,
        "description jobdescription descriptiontext summary jobsummary requirements qualifications responsibilities \
         minimumqualrequirements text beschreibung stellenbeschreibung anforderungen",
    ),
    (ColumnRole::Skill, "skills jobskills keyskills requiredskills preferredskills skillsdesc kenntnisse"),
    (
        ColumnRole::Employer,
        "companyname employername company employer hiringorganization organization organisation agency arbeitgeber firma unternehmen",
    ),
    (ColumnRole::Location, "location joblocation city town locality worklocation ort standort arbeitsort"),
    (ColumnRole::Region, "state region province bundesland"),
    (ColumnRole::Country, "country jobcountry countrycode land"),
];

fn fits(row: &[&str]) -> usize {
    let cells: Vec<Wording> = row.iter().map(|cell| Wording::of_heading(cell)).collect();
    HEADINGS.iter().filter(|(_, names)| cells.iter().any(|cell| cell.is(names))).count()
}

/// Each posting with the number of its row, and how the table was read.
type Postings = (Vec<(u64, ListedPosting)>, TableReading);

/// `None` if the file is no table.
pub(crate) fn read(bytes: &[u8], choices: &TableChoices) -> Option<Result<Postings, String>> {
    match Import::read(bytes, TableKind::Postings, None, &fits, choices) {
        Ok(table) => (table.columns().len() > 1).then(|| postings(table, choices)),
        Err(refused) => {
            let start = String::from_utf8_lossy(&bytes[..bytes.len().min(4096)]).replace('"', "");
            let is_table =
                start.lines().any(|line| fits(&line.split([',', ';', '\t']).collect::<Vec<_>>()) > 1);
            is_table.then(|| Err(refused.into_fault().message))
        }
    }
}

fn postings(mut table: Import, choices: &TableChoices) -> Result<Postings, String> {
    table.filter(choices, |_, _| false).map_err(|error| format!("{error}; {}", error.hint))?;
    let headings: Vec<Wording> = table.columns().iter().map(|heading| Wording::of_heading(heading)).collect();
    for (role, names) in HEADINGS {
        let mut columns: Vec<usize> = (0..headings.len()).filter(|at| headings[*at].is(names)).collect();
        columns.sort_by_key(|at| headings[*at].rank(names));
        table.suggest(role, columns);
    }
    let column = |role: ColumnRole, what: &str| {
        let choice = option("column", &format!("HEADING={role}"));
        table
            .first(role)
            .ok_or_else(|| format!("no column holds {what}; {}. Name it with {choice}", table.headings()))
    };
    let (title, date) =
        (column(ColumnRole::JobTitle, "job titles")?, column(ColumnRole::Date, "the dates of postings")?);
    // The whole column shows whether `03/04/2026` has the day first.
    let day = table.days(date);
    let prose = [table.all(ColumnRole::Description), table.all(ColumnRole::Skill)];
    let posting = |row: usize| {
        let cell = |role| table.first(role).map_or("", |at| table.cell(row, at)).to_owned();
        let address = Address {
            country: cell(ColumnRole::Country),
            region: cell(ColumnRole::Region),
            locality: cell(ColumnRole::Location),
        };
        let [description, skills] = [&prose[0], &prose[1]]
            .map(|columns| columns.iter().map(|at| table.cell(row, *at)).collect::<Vec<_>>().join("\n"));
        let stated = table.cell(row, date);
        let is_ambiguous = super::posting_files::day(stated).is_none();
        let by_column = day(row).ok().filter(|_| is_ambiguous).map(|day| Day::in_utc(day).to_string());
        let posting = ListedPosting {
            date: by_column.unwrap_or_else(|| stated.to_owned()),
            employer: cell(ColumnRole::Employer),
            addresses: Vec::from_iter(Some(address).filter(|address| *address != Address::default())),
            ..ListedPosting::described(table.cell(row, title), &description, &skills)
        };
        (table.number(row), posting)
    };
    Ok((table.rows().map(posting).collect(), table.reading()))
}
