//! A class list: which columns hold names, e-mail addresses and dates, whatever they are called.

use knackmesh_protocol::time::Timestamp;

use super::{Fault, Table, cell, row::awarded_at, table::plain, template::EMAIL};

/// Headings, in letters and digits alone.
const FULL_NAMES: &[&str] =
    &["fullname", "name", "student", "studentname", "participant", "learner", "teilnehmer", "teilnehmerin"];
const FIRST_NAMES: &[&str] = &["firstname", "givenname", "forename", "first", "vorname", "prénom", "nombre"];
const SURNAMES: &[&str] = &[
    "surname",
    "lastname",
    "familyname",
    "last",
    "nachname",
    "familienname",
    "nom",
    "apellido",
    "apellidos",
];
const DATES: &[&str] = &[
    "passedon",
    "passed",
    "completedon",
    "completiondate",
    "awarded",
    "awardedon",
    "date",
    "bestandenam",
    "abschlussdatum",
    "datum",
];
/// Parts of headings of dates that are not the award's.
const OTHER_DATES: &[&str] = &["birth", "geburt", "gebdat", "expir", "ablauf"];
/// Parts of cells, in letters and digits alone, that say that somebody did not pass.
const FAILURES: &[&str] = &["nichtbestanden", "durchgefallen", "failed", "notpassed"];

/// Positions of columns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Columns {
    /// The first name, or the whole name.
    pub name: Option<usize>,
    pub surname: Option<usize>,
    pub email: Option<usize>,
    /// The date of the award.
    pub date: Option<usize>,
}

/// A row as text, which may be wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Person {
    /// The row's number in a spreadsheet.
    pub row: u64,
    pub name: String,
    pub email: String,
    /// As 2026-06-30, if it could be read.
    pub date: String,
}

/// Reads a list. One without headings is refused: its first person would be taken for them.
pub fn read_list(bytes: &[u8]) -> Result<Table, Fault> {
    let mut table = Table::read(bytes, &["name", "first name", "surname", "vorname", "nachname"], None)?;
    if table.columns().iter().any(|heading| is_email(heading)) {
        return Err(Fault::of_line(table.head(), "the first row must name the columns"));
    }
    table.note_totals();
    Ok(table)
}

impl Columns {
    pub fn guess(table: &Table) -> Self {
        let headings: Vec<String> = table.columns().iter().map(|heading| plain(heading)).collect();
        let find = |names: &[&str]| names.iter().find_map(|name| headings.iter().position(|own| own == name));
        let any_row = |column: usize, is_it: &dyn Fn(usize, usize) -> bool| {
            table.rows().take(20).any(|row| is_it(row, column))
        };
        let has_address = |column: &usize| any_row(*column, &|row, at| is_email(table.cell(row, at)));
        let has_date =
            |column: &usize| any_row(*column, &|row, at| cell::instant(table.date(row, at), None).is_some());
        let (name, surname) = match (find(FIRST_NAMES), find(SURNAMES), find(FULL_NAMES)) {
            (Some(first), Some(last), _) => (Some(first), Some(last)),
            // In German lists, `Name` beside `Vorname` is the surname.
            (Some(first), None, Some(last)) if headings[first] == "vorname" => (Some(first), Some(last)),
            (first, last, full) => (full.or(first).or(last), None),
        };
        let email = table.column(EMAIL).ok().or_else(|| (0..headings.len()).find(has_address));
        let is_other_date = |column: &usize| {
            let heading = &headings[*column];
            (heading.ends_with("datum") || heading.ends_with("date"))
                && !OTHER_DATES.iter().any(|part| heading.contains(*part))
                && has_date(column)
        };
        let date = find(DATES).filter(has_date).or_else(|| (0..headings.len()).find(is_other_date));
        Columns { name, surname, email, date }
    }

    /// For each of [`Columns::people`], whether a cell other than name and address says that they did not pass.
    pub fn failures(&self, table: &Table) -> Vec<bool> {
        let personal = [self.name, self.surname, self.email];
        let has_failed = |row: usize| {
            (0..table.columns().len()).filter(|column| !personal.contains(&Some(*column))).any(|column| {
                let text = plain(table.cell(row, column));
                FAILURES.iter().any(|part| text.contains(*part))
            })
        };
        table.rows().filter(|row| !table.is_total(*row)).map(has_failed).collect()
    }

    pub(super) fn full_name(&self, table: &Table, row: usize) -> String {
        let parts = [self.name, self.surname].into_iter().flatten().map(|column| table.cell(row, column));
        parts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
    }

    /// Every row but those of totals.
    pub fn people(&self, table: &Table) -> Vec<Person> {
        let order = self.date.and_then(|column| table.order(column));
        let person = |row: usize| {
            let (line, date) = (table.line(row), self.date.map_or("", |column| table.date(row, column)));
            let day = cell::instant(date, order).and_then(Result::ok);
            Person {
                row: table.row_at(line).unwrap_or(line),
                name: self.full_name(table, row),
                email: self.email.map_or("", |column| table.cell(row, column)).to_owned(),
                date: day.map_or_else(|| date.to_owned(), |(day, _)| day.to_string()),
            }
        };
        table.rows().filter(|row| !table.is_total(*row)).map(person).collect()
    }
}

/// The start of a day that has come.
pub fn award_date(text: &str, now: Timestamp) -> Option<Timestamp> {
    awarded_at(text, None, now).ok()
}

/// Whether a text is one address that a mail header takes without quoting (RFC 5322, `dot-atom`).
pub(crate) fn is_email(text: &str) -> bool {
    let atoms = |text: &str, signs: &str| {
        text.split('.').all(|atom| {
            !atom.is_empty() && atom.chars().all(|c| c.is_ascii_alphanumeric() || signs.contains(c))
        })
    };
    let is_address = |(local, host): (&str, &str)| {
        atoms(local, "!#$%&'*+-/=?^_`{|}~") && !local.contains("=?") && atoms(host, "-") && host.contains('.')
    };
    text.len() <= 254 && text.split_once('@').is_some_and(is_address)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn columns_are_guessed_from_headings_and_cells() {
        for (text, date) in [
            ("First name,Surname,E-mail,Passed on\nAda,Voigt,a@x.org,30.11.2026\n", "2026-11-30"),
            (
                "Name;Email;Geburtsdatum;Prüfungsdatum\nAda Voigt;a@x.org;21.03.2001;30.11.2026\n",
                "2026-11-30",
            ),
            ("Name;Vorname;Kontakt\nVoigt;Ada;a@x.org\n", ""),
            ("Class of 2026\n\nname,email,passed\nAda Voigt,a@x.org,yes\n", ""),
        ] {
            let table = read_list(text.as_bytes()).unwrap();
            let person = Columns::guess(&table).people(&table).remove(0);
            assert_eq!([person.name, person.email, person.date], ["Ada Voigt", "a@x.org", date], "{text}");
        }
        assert!(read_list(b"Ada,a@x.org\nBen,b@x.org\n").is_err());
    }

    #[test]
    fn rows_of_people_who_did_not_pass_are_found() {
        let table =
            read_list(b"Name;Email;Ergebnis\nAda;a@x.org;bestanden\nBen;b@x.org;Nicht bestanden\n").unwrap();
        assert_eq!(Columns::guess(&table).failures(&table), [false, true]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn an_address_holds_nothing_that_ends_a_header(at in 0..=15_usize, sign in "[\r\n ,;<>\"():@é]") {
            let mut address = "ada@example.org".to_owned();
            prop_assert!(is_email(&address));
            address.insert_str(at, &sign);
            prop_assert!(!is_email(&address));
        }
    }
}
