//! A class list: which columns hold names, e-mail addresses and dates, and which rows are people who get a certificate.

use std::collections::BTreeSet;

use encoding_rs::Encoding;
use knackmesh_protocol::{text::shown, time::Timestamp};

use super::{
    Table, TableFault, cell, expiry,
    import::{Import, Refused},
    members, number, outcome, questions,
    table::{self, plain},
    template::{DID, EMAIL},
    validity::awarded_at,
    wording::{Wording, entries},
};
use crate::{
    api::{
        Code, Error,
        table::{ColumnRole, NameOrder, RowKind, TableChoices, TableKind},
    },
    clock::LocalTime,
    files::date::{self, Order},
};

/// Whole headings, best first. All lists are model-labelled.
const FULL_NAMES: &str = "fullname name studentname participantname attendeename learnername student participant learner \
    attendee trainee candidate delegate employee recipient teilnehmer teilnehmerin schuler nombrecompleto nombreyapellidos \
    apellidosynombre alumno estudiante participante nomcomplet nometprenom etudiant eleve nomecompleto nomeecognome studente \
    partecipante naam volledigenaam cursist deelnemer imieinazwisko uczestnik aluno numesiprenume cursant displayname username";
const FIRST_NAMES: &str = "firstname givenname givennames forename forenames first fname vorname prenom nombre nombres nome \
    primeironome voornaam imie prenume";
const SURNAMES: &str = "surname lastname familyname last lname nachname familienname nomdefamille apellido apellidos cognome \
    sobrenome apelido tussenvoegsel achternaam nazwisko";
/// Surnames beside a first name, and else whole names.
const NAMES: &str = "name nom nume";
/// Words of headings of names that are not the learner's.
const OTHERS: &str = "course class school company organisation organization group file event meeting teacher instructor trainer \
    tutor manager parent guardian father mother contact middle nick kurs curso cours corso";
pub(super) const DATES: &str = "date dates datum fecha data on am at";
/// Parts of headings of dates that are not the award's.
const OTHER_DATES: &str = "birth dob geburt gebdat naissance nacimiento nascita nascimento urodz nasterii expir ablauf valid \
    due regist enrol start begin join anmeld inscri iscri creat order hire login access download assign";
/// Rows that gradebooks have among the people.
const LABELS: &str = "pointspossible possiblepoints points maxpoints maximumpoints maximum date duedate weight studenttest \
    teststudent datum punkte fecha puntos";

/// Positions of columns.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Columns {
    /// The whole name, or its parts in order.
    pub(super) names: Vec<usize>,
    /// Whether names are written as `Voigt, Ada`.
    is_inverted: bool,
    pub email: Option<usize>,
    /// The date of the award.
    pub date: Option<usize>,
}

/// A row as text, which may be wrong.
#[derive(Clone, Debug, PartialEq)]
pub struct Person {
    /// The row's number in a spreadsheet.
    pub row: u64,
    pub name: String,
    pub email: String,
    /// As 2026-06-30, if it could be read.
    pub date: String,
    /// The last day of her certificate in the same form, or nothing.
    pub expires: String,
    pub hours: Option<f64>,
}

/// How a class list is used.
#[derive(Clone, Copy)]
pub struct Purpose<'t> {
    pub kind: TableKind,
    /// The columns that the template quotes.
    pub quoted: &'t [&'t str],
    /// Whether people are known by their names, and not by DIDs or addresses alone.
    pub is_by_name: bool,
    /// Whether a column may give the date of the award.
    pub takes_date: bool,
    /// Whether a column may give its end.
    pub takes_expiry: bool,
}

impl Purpose<'static> {
    /// A class list without a template.
    pub(super) const BY_NAME: Self = Purpose {
        kind: TableKind::ClassList,
        quoted: &[],
        is_by_name: true,
        takes_date: true,
        takes_expiry: true,
    };
}

/// Reads a list of names. One without headings is refused: its first person would be taken for them.
pub fn read_list(bytes: &[u8], choices: &TableChoices) -> Result<Import, Error> {
    read(bytes, None, Purpose::BY_NAME, choices).map_err(Refused::into_error)
}

pub fn read(
    bytes: &[u8],
    encoding: Option<&'static Encoding>,
    purpose: Purpose<'_>,
    choices: &TableChoices,
) -> Result<Import, Refused> {
    let mut list = Import::read(bytes, purpose.kind, encoding, &|row| fits(row, purpose), choices)?;
    if purpose.is_by_name && list.columns().iter().any(|heading| is_email(heading)) {
        let fault =
            TableFault::of_line(Code::TABLE_UNREADABLE, list.head(), "the first row must name the columns");
        return Err(Refused::Unread(table::Unread { fault, cause: None }));
    }
    classify(&mut list, purpose, choices)?;
    Ok(list)
}

/// The same of a table that is read already.
pub(super) fn of_table(table: Table, purpose: Purpose<'_>) -> Import {
    let mut list = Import::of(table, TableKind::ClassList, &|row| fits(row, purpose));
    // Only a choice can be invalid.
    let _ = classify(&mut list, purpose, &TableChoices::default());
    list
}

fn fits(row: &[&str], purpose: Purpose<'_>) -> usize {
    let headings: Vec<Wording> =
        row.iter().filter(|_| purpose.is_by_name).map(|cell| Wording::of_heading(cell)).collect();
    let is_named = |lists: &&[&str]| headings.iter().any(|heading| lists.iter().any(|list| heading.is(list)));
    let names = [&[FULL_NAMES, NAMES][..], &[FIRST_NAMES], &[SURNAMES]].into_iter().filter(is_named).count();
    table::fits(row, purpose.quoted) + names
}

fn classify(list: &mut Import, purpose: Purpose<'_>, choices: &TableChoices) -> Result<(), Refused> {
    list.skip(RowKind::Total, |list, row| list.is_total(row));
    if !purpose.is_by_name {
        list.suggest(ColumnRole::Did, list.column(DID).ok());
    }
    list.suggest(ColumnRole::Email, list.column(EMAIL).ok());
    if purpose.is_by_name {
        suggest_people(list);
    } else {
        list.suggest(ColumnRole::Name, list.column("name").ok());
    }
    let quoted: Vec<usize> = purpose.quoted.iter().filter_map(|name| list.column(name).ok()).collect();
    list.suggest(ColumnRole::Template, quoted.iter().copied());
    skip_labels(list);
    if list.is_member_list() {
        members::suggest(list);
    } else if purpose.takes_date {
        suggest_date(list);
    }
    if purpose.is_by_name && !list.is_member_list() {
        suggest_hours(list);
    }
    questions::ask(list, purpose, choices).map_err(Refused::Choice)?;
    if purpose.is_by_name && !list.is_member_list() && list.open_questions().is_empty() {
        skip_repeated(list, &quoted);
    }
    Ok(())
}

/// Finds the names and addresses in a table of another kind, such as a gradebook, and skips the rows that are nobody.
pub fn identify(list: &mut Import) {
    list.suggest(ColumnRole::Email, list.column(EMAIL).ok());
    suggest_people(list);
    if Columns::of(list).has_names() {
        skip_labels(list);
        questions::name_order(list);
    }
}

/// How many cells of a row are headings of names or addresses.
pub fn name_headings(row: &[&str]) -> usize {
    fits(row, Purpose::BY_NAME)
}

fn suggest_people(list: &mut Import) {
    let is_own = |at: usize| !Wording::of(&list.columns()[at]).has(OTHERS);
    let mut addresses =
        list.unread(|at| list.sample(at).any(is_email) && list.is_mostly(at, |cell| cell.contains('@')));
    let variety = |at: usize| BTreeSet::from_iter(list.sample(at).filter(|cell| is_email(cell))).len();
    addresses.sort_by_key(|at| (!is_own(*at), std::cmp::Reverse(variety(*at))));
    list.suggest(ColumnRole::Email, addresses);
    suggest_names(list);
    suggest_first_name(list);
}

/// Whether a list has a row for each time that somebody joined or left: it has times of day, and a third of its names repeat.
fn is_log(list: &Import, columns: &Columns) -> bool {
    let names: Vec<String> =
        list.rows().map(|row| columns.full_name(list, row)).filter(|name| !name.is_empty()).collect();
    let is_timed = |cell: &str| cell.contains(':') && cell.starts_with(|c: char| c.is_ascii_digit());
    names.len() > 2
        && 3 * BTreeSet::from_iter(&names).len() <= 2 * names.len()
        && (0..list.columns().len()).any(|at| list.is_mostly(at, is_timed))
}

/// Skips a person's later rows. Without an address, the same name is the same person in a log alone.
fn skip_repeated(list: &mut Import, quoted: &[usize]) {
    let columns = Columns::of(list);
    let is_log = is_log(list, &columns);
    let has_email =
        |list: &Import, row: usize| columns.email.is_some_and(|at| list.cell(row, at).contains('@'));
    list.skip(RowKind::Nameless, |list, row| {
        is_log && columns.full_name(list, row).is_empty() && !has_email(list, row)
    });
    let (mut seen, mut namesakes) = (BTreeSet::new(), BTreeSet::new());
    list.skip(RowKind::Repeated, |list, row| {
        let name = columns.full_name(list, row);
        let cells = quoted.iter().copied().chain(columns.email).map(|at| list.cell(row, at).to_lowercase());
        let is_again = !seen.insert((name.to_lowercase(), cells.collect::<Vec<_>>()));
        let is_same = is_log || has_email(list, row);
        namesakes.extend((is_again && !is_same && !name.is_empty()).then(|| shown(&name)));
        is_again && is_same
    });
    if let Some(first) = namesakes.first() {
        list.note(format!(
            "names that stand in several rows without an address ({}, such as `{first}`) get a certificate for each row",
            namesakes.len()
        ));
    }
}

fn suggest_names(list: &mut Import) {
    if list.first(ColumnRole::Name).is_some() {
        return;
    }
    let headings: Vec<Wording> = list.columns().iter().map(|heading| Wording::of_heading(heading)).collect();
    let is_name = |cell: &str| {
        !cell.contains('@') && 2 * cell.matches(char::is_alphabetic).count() > cell.chars().count()
    };
    let people = list.first(ColumnRole::Email).map_or(list.rows().len(), |at| list.variety(at));
    let is_part = |at: usize| headings[at].is(FIRST_NAMES) || headings[at].is(SURNAMES);
    let texts = list.unread(|at| {
        (list.is_mostly(at, is_name) || is_part(at) && list.variety(at) > 0) && !headings[at].has(OTHERS)
    });
    let ranked = |words: &str| {
        texts.iter().copied().filter(|at| headings[*at].is(words)).min_by_key(|at| headings[*at].rank(words))
    };
    // `Student first name`.
    let qualified = |words: &str| {
        let is_it = |at: &usize| {
            !headings[*at].has("firstjoin lastleave")
                && headings[*at].words().count() > 1
                && headings[*at].has(words)
        };
        texts.iter().copied().find(is_it)
    };
    let first = ranked(FIRST_NAMES).or_else(|| qualified("firstname givenname forename vorname prenom"));
    let mut surnames: Vec<usize> = texts
        .iter()
        .copied()
        .filter(|at| headings[*at].is(SURNAMES) || headings[*at].has("apellido"))
        .collect();
    if surnames.iter().filter(|at| !headings[**at].has("apellido tussenvoegsel")).count() > 1 {
        surnames.truncate(1);
    }
    surnames.extend(
        qualified("lastname surname familyname nachname")
            .filter(|at| surnames.is_empty() && Some(*at) != first),
    );
    // One that has the same text for everybody names the course.
    let is_personal = |at: &usize| people < 3 || list.variety(*at) > 1;
    let whole =
        ranked(FULL_NAMES).or_else(|| ranked(NAMES)).or_else(|| qualified("name nom nombre nome naam nume"));
    let whole = whole.filter(|at| is_personal(at) && Some(*at) != first && !surnames.contains(at));
    let whole = whole.or_else(|| {
        texts.iter().copied().find(|at| first.is_none() && surnames.is_empty() && spells_addresses(list, *at))
    });
    let includes = |whole: usize, part: usize| {
        2 * list.rows().filter(|row| list.cell(*row, whole).contains(list.cell(*row, part))).count()
            > list.rows().len()
    };
    let is_other_part = |at: usize| {
        headings[at].is(NAMES)
            || headings[at].has(NAMES)
                && !headings[at].is(FULL_NAMES)
                && !list.is_mostly(at, |cell| cell.contains(' '))
    };
    let (first, surnames, whole) = match (first, surnames.first(), whole) {
        (Some(_), Some(_), _) => (first, surnames, None),
        // A login that is made of both parts is neither. Without the surname that it begins with, nobody is named.
        (Some(part), None, Some(login)) if is_login(list, login, part) => {
            let begins_login = |at: &usize| {
                let begins =
                    |row: &usize| beginning(list.cell(*row, *at)) == beginning(list.cell(*row, login));
                *at != login && 2 * list.rows().filter(begins).count() > list.rows().len()
            };
            let surname = texts.iter().copied().find(begins_login);
            (surname.and(first), Vec::from_iter(surname), None)
        }
        // Beside one part of a name, `Name` is the other.
        (Some(part), None, Some(other)) if !includes(other, part) && is_other_part(other) => {
            (first, vec![other], None)
        }
        (None, Some(part), Some(other)) if !includes(other, *part) && is_other_part(other) => {
            (whole, surnames, None)
        }
        (_, _, Some(_)) => (None, Vec::new(), whole),
        (Some(_), None, None) if list.first(ColumnRole::Surname).is_none() => (None, surnames, first),
        _ => (first, surnames, None),
    };
    let has_parts = list.first(ColumnRole::FirstName).or(list.first(ColumnRole::Surname)).is_some();
    list.suggest(ColumnRole::Name, whole.filter(|_| !has_parts));
    list.suggest(ColumnRole::FirstName, first);
    if list.first(ColumnRole::Surname).is_none() {
        list.suggest(ColumnRole::Surname, surnames);
    }
}

/// Beside surnames alone, the nearest column of words may have the first names.
fn suggest_first_name(list: &mut Import) {
    if let (Some(surname), None) = (list.first(ColumnRole::Surname), list.first(ColumnRole::Name)) {
        let texts =
            list.unread(|at| list.is_mostly(at, |cell| !cell.contains(|c: char| c == '@' || c.is_numeric())));
        list.suggest(ColumnRole::FirstName, texts.into_iter().min_by_key(|at| at.abs_diff(surname)));
    }
}

/// Whether a whole heading names a part of a name.
pub(super) fn names_part(heading: &Wording) -> bool {
    [FIRST_NAMES, SURNAMES, NAMES, "fullname"].iter().any(|list| heading.is(list))
}

/// Whether a heading says which name its column has: `Student first name` does, and `Sponsor name` does not.
pub(super) fn is_name_understood(list: &Import, at: usize) -> bool {
    let heading = Wording::of_heading(&list.columns()[at]);
    let is_person = |word: &str| Wording::of(word).is(FULL_NAMES) || word == "member";
    let rest = heading
        .as_str()
        .split_once(' ')
        .filter(|(first, _)| is_person(first))
        .map(|(_, rest)| Wording::of(rest));
    let is = |words: &str| heading.is(words) || rest.as_ref().is_some_and(|rest| rest.is(words));
    is(NAMES)
        || match list.role(at) {
            ColumnRole::FirstName => is(FIRST_NAMES),
            ColumnRole::Surname => is(SURNAMES),
            _ => {
                is("fullname")
                    || (is(FULL_NAMES) || is(FIRST_NAMES)) && list.is_mostly(at, |cell| cell.contains(' '))
            }
        }
}

/// `Patel, Dev, Jr.` as `Dev Patel, Jr.`.
pub fn surname_last(name: &str) -> String {
    match name.splitn(3, ',').map(str::trim).collect::<Vec<_>>()[..] {
        [surname, first] => {
            in_east_asian_order(first, surname).unwrap_or_else(|| format!("{first} {surname}"))
        }
        [surname, first, letters] => format!("{first} {surname}, {letters}"),
        _ => name.to_owned(),
    }
}

/// The letters by which a name goes into a login.
fn beginning(name: &str) -> String {
    name.to_lowercase().chars().take(3).collect()
}

/// Whether a column mostly holds one word that goes on with the beginning of the first name: `MusterMax`.
fn is_login(list: &Import, at: usize, first: usize) -> bool {
    let is_made = |row: &usize| {
        let (cell, start) = (list.cell(*row, at).to_lowercase(), beginning(list.cell(*row, first)));
        start.len() > 2 && !cell.contains([' ', ',']) && cell.rfind(&start).is_some_and(|at| at > 1)
    };
    2 * list.rows().filter(is_made).count() > list.rows().len()
}

/// A name in Chinese, Japanese or Korean script, which has the surname first. Only Japanese has a space after it.
fn in_east_asian_order(first: &str, surname: &str) -> Option<String> {
    let is_han = |c: char| matches!(c, '\u{3400}'..='\u{9fff}' | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{2ffff}' | '々');
    let is_hangul = |c: char| matches!(c, '\u{ac00}'..='\u{d7af}');
    let is_kana = |c: char| matches!(c, '\u{3040}'..='\u{30ff}');
    let letters = || first.chars().chain(surname.chars());
    let is_chinese = letters().all(is_han) && surname.chars().count() == 1;
    let space = if is_chinese || letters().all(is_hangul) { "" } else { " " };
    (!first.is_empty() && !surname.is_empty() && letters().all(|c| is_han(c) || is_hangul(c) || is_kana(c)))
        .then(|| format!("{surname}{space}{first}"))
}

/// Whether a column has several words in a cell, one of which is in the row's address.
fn spells_addresses(list: &Import, at: usize) -> bool {
    let Some(email) = list.first(ColumnRole::Email) else { return false };
    let is_spelled = |row: &usize| {
        let (name, address) = (Wording::of(list.cell(*row, at)), list.cell(*row, email).to_lowercase());
        let local = address.split('@').next().unwrap_or_default();
        name.words().count() > 1 && name.words().any(|word| word.len() > 2 && local.contains(word))
    };
    2 * list.rows().filter(is_spelled).count() > list.rows().len()
}

/// Skips rows such as `Points Possible`: without an address, and with a known label or without what every person has.
fn skip_labels(list: &mut Import) {
    let columns = Columns::of(list);
    let keys: Vec<usize> = columns.email.into_iter().chain(list.first(ColumnRole::Did)).collect();
    let is_addressed =
        |list: &Import, row: usize| keys.iter().any(|at| list.cell(row, *at).contains(['@', ':']));
    let addressed: Vec<usize> = list.rows().filter(|row| is_addressed(list, *row)).collect();
    let always = (0..list.columns().len())
        .filter(|at| !keys.contains(at) && addressed.iter().all(|row| !list.cell(*row, *at).is_empty()));
    let always: Vec<usize> = always.collect();
    let is_log = is_log(list, &columns);
    let first_named = list.rows().find(|row| !columns.full_name(list, *row).is_empty());
    list.skip(RowKind::Label, |list, row| {
        let name = columns.full_name(list, row);
        let is_known = Wording::of(if name.is_empty() { list.cell(row, 0) } else { &name }).is(LABELS);
        // Canvas has a row without a name above the people.
        let is_known = is_known
            || !list.cells(row).concat().contains(char::is_alphanumeric)
            || list.first(ColumnRole::Did).is_none()
                && !is_log
                && first_named.is_some_and(|first| row < first);
        let is_apart = addressed.first().is_some_and(|first| row < *first || list.follows_gap(row));
        let is_sparse = always.iter().filter(|at| list.cell(row, **at).is_empty()).count() > 1;
        let is_plain_name = !name.is_empty()
            && list.cells(row).iter().all(|cell| !cell.contains(|c: char| c.is_ascii_digit()));
        !is_addressed(list, row)
            && (is_known
                || is_apart
                    && is_sparse
                    && !is_log
                    && !is_plain_name
                    && list.first(ColumnRole::Did).is_none())
    });
}

/// Whether a heading names a date that is not the award's.
fn is_other_date(heading: &Wording) -> bool {
    heading.has(expiry::EXPIRIES)
        || entries(OTHER_DATES).any(|part| heading.as_str().replace(' ', "").contains(part))
}

/// `Hours`, also behind an abbreviation such as `CPE`.
fn suggest_hours(list: &mut Import) {
    let hours = list.unread(|at| {
        let heading = list.columns()[at].as_str();
        let rest =
            heading.split_once(' ').filter(|(first, _)| first.len() < 4 && *first == first.to_uppercase());
        Wording::of(rest.map_or(heading, |(_, rest)| rest)).is("hours")
            && list.is_mostly(at, |cell| number::score(cell).is_some())
    });
    list.suggest(ColumnRole::Hours, hours);
}

/// The hours of learning that a row states.
pub(super) fn hours(list: &Import, row: usize) -> Option<f64> {
    number::score(list.cell(row, list.first(ColumnRole::Hours)?)).filter(|hours| *hours > 0.0)
}

fn suggest_date(list: &mut Import) {
    let has_dates =
        |at: usize| list.rows().take(20).any(|row| cell::instant(list.date(row, at), None).is_some());
    let rank = |at: usize| {
        let (heading, joined) = (Wording::of(&list.columns()[at]), plain(&list.columns()[at]));
        let is_other = is_other_date(&heading);
        let is_award =
            heading.has(outcome::OUTCOMES) || heading.has("award awarded issued issue abschlussdatum");
        let is_date = heading.is(DATES) || ["date", "datum"].iter().any(|end| joined.ends_with(end));
        [is_award, heading.is(DATES), is_date].iter().position(|is_it| *is_it).filter(|_| !is_other)
    };
    let date = list.unread(|at| rank(at).is_some() && has_dates(at)).into_iter().min_by_key(|at| rank(*at));
    list.suggest(ColumnRole::Date, date);
}

impl Columns {
    pub fn of(list: &Import) -> Self {
        let parts =
            || list.first(ColumnRole::FirstName).into_iter().chain(list.all(ColumnRole::Surname)).collect();
        let names: Vec<usize> = list.first(ColumnRole::Name).map_or_else(parts, |whole| vec![whole]);
        let is_inverted = names.len() == 1 && list.answers.name_order == Some(NameOrder::SurnameFirst);
        Columns {
            names,
            is_inverted,
            email: list.first(ColumnRole::Email),
            date: list.first(ColumnRole::Date),
        }
    }

    pub fn has_names(&self) -> bool {
        !self.names.is_empty()
    }

    pub fn full_name(&self, table: &Table, row: usize) -> String {
        let mut parts: Vec<&str> = self.names.iter().map(|column| table.cell(row, *column)).collect();
        let turned = parts.first().filter(|_| self.is_inverted).map(|whole| surname_last(whole));
        if let Some(turned) = &turned {
            parts = vec![turned.as_str()];
        }
        if let [first, surname] = parts[..]
            && let Some(name) = in_east_asian_order(first.trim(), surname.trim())
        {
            return name;
        }
        parts.into_iter().flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
    }

    /// Every row of data.
    pub fn people(&self, table: &Import) -> Vec<Person> {
        let order = self.date.and_then(|column| table.date_order(column));
        let ends = expiry::days(table, ColumnRole::Expires);
        let person = |row: usize| {
            let date = self.date.map_or("", |column| table.date(row, column));
            let day = cell::instant(date, order).and_then(Result::ok);
            Person {
                row: table.number(row),
                name: self.full_name(table, row),
                email: self.email.map_or("", |column| table.cell(row, column)).to_owned(),
                date: day.map_or_else(|| date.to_owned(), |(day, _)| day.to_string()),
                hours: hours(table, row),
                expires: ends[row].map(|day| day.to_string()).unwrap_or_default(),
            }
        };
        table.rows().map(person).collect()
    }
}

/// The two days that a date such as `03/12/2026` can mean, as 2026-12-03: with the day first, and with the month first.
pub fn readings(text: &str) -> Option<[String; 2]> {
    let written = date::read(text);
    match [Order::DayFirst, Order::MonthFirst].map(|order| written.days(Some(order)).pop()) {
        [Some(a), Some(b)] if a != b => Some([a, b].map(|day| day.to_string())),
        _ => None,
    }
}

/// The end of a last day; `Some(None)` for a date that means no end, and `None` for a text that is no date.
pub fn expiry_date(text: &str) -> Option<Option<LocalTime>> {
    expiry::last_day(text, None).map(expiry::last_second)
}

/// An award on a day that has come.
pub fn award_date(text: &str, now: Timestamp) -> Option<LocalTime> {
    awarded_at(text, None, now).ok()
}

/// Whether a text is one address that a mail header takes without quoting (RFC 5322, `dot-atom`).
pub fn is_email(text: &str) -> bool {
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
            ("Name,Surname,Login,Registration date\nAda,Voigt,a@x.org,2026-01-30\n", ""),
            ("Student,Login,Date completed\n\"Voigt, Ada\",a@x.org,\"11/30/26, 4:01 PM\"\n", "2026-11-30"),
            ("Course name,Student first name,Student last name,Mail\nFirst aid,Ada,Voigt,a@x.org\n", ""),
            ("Nom;Prénom;Courriel\nVoigt;Ada;a@x.org\n", ""),
            ("Imię,Nazwisko,Adres\nAda,Voigt,a@x.org\n", ""),
        ] {
            let list = read_list(text.as_bytes(), &TableChoices::default()).unwrap();
            let person = Columns::of(&list).people(&list).remove(0);
            assert_eq!([person.name, person.email, person.date], ["Ada Voigt", "a@x.org", date], "{text}");
        }
        assert!(read_list(b"Ada,a@x.org\nBen,b@x.org\n", &TableChoices::default()).is_err());
    }

    #[test]
    fn names_keep_their_order_and_a_login_is_none() {
        let names = |text: &str| {
            let list = read_list(text.as_bytes(), &TableChoices::default()).unwrap();
            Vec::from_iter(Columns::of(&list).people(&list).into_iter().map(|person| person.name)).join("|")
        };
        assert_eq!(
            names("Last name,First name\n山田,太郎\n김,민준\n王,伟\nNg,Ben\n"),
            "山田 太郎|김민준|王伟|Ben Ng"
        );
        let logins = "name\tlongName\tforeName\nMusterMax\tMustermann\tMax\nBeispiEri\tBeispiel\tErika\n";
        assert_eq!(names(logins), "Max Mustermann|Erika Beispiel");
        assert_eq!(names("name\tforeName\nMusterMax\tMax\nBeispiEri\tErika\n"), "|");
    }

    #[test]
    fn a_log_names_each_person_once_and_namesakes_stay() {
        let names = |text: &str| {
            let mut choices = TableChoices::default();
            (choices.answers.everybody, choices.answers.no_end) = (true, true);
            let list = read_list(text.as_bytes(), &choices).unwrap();
            let names = Columns::of(&list).people(&list).into_iter().map(|person| person.name);
            (names.collect::<Vec<_>>().join("|"), list.notes().join("|"))
        };
        let log = "Full Name,User Action,Timestamp\n,Joined,6/30/2026 9:00\nAda Voigt,Joined,6/30/2026 9:01\n\
            Ben Ng,Joined,6/30/2026 9:02\nAda Voigt,Left,6/30/2026 9:50\nBen Ng,Left,6/30/2026 9:51\n";
        let (people, notes) = names(log);
        assert_eq!(people, "Ada Voigt|Ben Ng");
        assert!(notes.contains("as anonymous: row 2"), "{notes}");
        let (people, notes) = names("Name,Class\nAda Voigt,A\nAda Voigt,B\nBen Ng,A\n");
        assert_eq!(people, "Ada Voigt|Ada Voigt|Ben Ng");
        assert!(notes.contains("`Ada Voigt`"), "{notes}");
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
