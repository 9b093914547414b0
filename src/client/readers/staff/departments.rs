//! Departments as people name them: the column with their names, and those names without accounting codes.

use std::collections::BTreeSet;

use super::{export::Person, headings};
use crate::{
    api::table::ColumnRole,
    batch::{import::Import, wording::Wording},
};

const CODES: &str = "id code no nr number nummer key";
const NAMES: &str = "name description descr desc bezeichnung";
const DASHES: [char; 4] = ['-', '–', ':', '|'];

/// The columns that may hold departments, best first. `named` are those whose headings say so.
pub(super) fn columns(table: &Import, named: Vec<usize>) -> Vec<usize> {
    let stem = |at: usize, ends: &str| {
        let heading = Wording::of(&table.columns()[at]);
        let joined: String = heading.words().collect();
        ends.split(' ').find_map(|end| joined.strip_suffix(end)).map(str::to_owned)
    };
    // `DeptID, Descr` or `Agency, Agency Desc`: the column of names, and its column of codes.
    let coded = |at: usize| {
        let own = stem(at, NAMES)?;
        (0..table.columns().len()).find(|other| {
            let whole = || Wording::of(&table.columns()[*other]).words().collect();
            let subject = stem(*other, CODES).unwrap_or_else(whole);
            let is_bare = own.is_empty() && other + 1 == at && table.is_mostly(*other, is_code);
            (is_bare || own == subject)
                && headings::field(&subject).is_some_and(|(role, _)| role == ColumnRole::Department)
        })
    };
    let mut all = Vec::new();
    let described = table.unread(|at| coded(at).is_some());
    for at in named {
        all.extend(described.iter().filter(|names| coded(**names) == Some(at)));
        all.push(at);
    }
    all.extend(described);
    all.sort_by_key(|at| table.is_mostly(*at, is_code));
    all
}

/// Removes the codes that most departments have before or after their names. Returns whether there were any.
///
/// A bare number at the end stays, since it is all that tells `Ward 3` from `Ward 4`.
pub(super) fn remove_codes(staff: &mut [Person]) -> bool {
    let mut is_changed = false;
    for without in [without_bracketed, without_leading, without_trailing] {
        let names = BTreeSet::from_iter(staff.iter().map(|person| person.department.as_str()));
        let shortened = |name: &str| {
            without(name).map(str::trim).filter(|rest| rest.contains(char::is_alphabetic)).map(str::to_owned)
        };
        if 2 * names.iter().filter_map(|name| shortened(name)).count() <= names.len() {
            continue;
        }
        is_changed = true;
        for person in staff.iter_mut() {
            if let Some(name) = shortened(&person.department) {
                person.department = name;
            }
        }
    }
    is_changed
}

/// `410`, `A99416` or `10-200`, but not `B2B` or `Ward3`.
fn is_code(text: &str) -> bool {
    let digits = text.chars().filter(char::is_ascii_digit).count();
    digits > 0 && digits >= text.chars().filter(|c| c.is_alphabetic()).count() && !text.contains(' ')
}

/// `Police (123)`, also where a narrow field has cut the code off.
fn without_bracketed(name: &str) -> Option<&str> {
    let (rest, code) = name.rsplit_once(['(', '['])?;
    (code.is_empty() || is_code(code.trim_end_matches([')', ']']))).then_some(rest)
}

/// `410 Police`, `A99-Police` or `10 - Police`, but not `2nd Shift`.
fn without_leading(name: &str) -> Option<&str> {
    let spaced = name.split_once(' ').filter(|(code, _)| is_code(code) && !code.contains(char::is_lowercase));
    let (_, rest) = spaced.or_else(|| name.split_once(DASHES).filter(|(code, _)| is_code(code)))?;
    Some(rest.trim_start().trim_start_matches(DASHES))
}

/// `Police - 410`.
fn without_trailing(name: &str) -> Option<&str> {
    name.rsplit_once(" - ").filter(|(_, code)| code.len() > 2 && is_code(code)).map(|(rest, _)| rest)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::vocabulary::Vocabulary;

    use crate::{api::table::TableChoices, readers::staff::export::Export};

    #[test]
    fn departments_have_their_names_and_no_codes() {
        for (head, rows, expected) in [
            (
                "AgencyID,Agency",
                "A99416,Police (416)|A99001,Police (001)|P04,Parks (wkly) (",
                "Police|Police|Parks (wkly)",
            ),
            ("DEPTID,DESCR", "A99416,Police|A64003,Fire", "Police|Fire"),
            ("Department,Department Name", "POL,Police|FRS,Fire", "Police|Fire"),
            ("Agency Code,Agency Desc", "POL,Police|FRS,Fire", "Police|Fire"),
            ("Department,Division", "A99416,Police|A64003,Fire", "Police|Fire"),
            ("Department,Team", "HR,Payroll|IT,Desk", "HR|IT"),
            ("Department", "410 - Police|A64-Fire|10-200 Parks", "Police|Fire|Parks"),
            ("Department", "Police - 410|Fire - 064", "Police|Fire"),
            ("Department", "911 Dispatch|Fire|Police", "911 Dispatch|Fire|Police"),
            ("Department", "Ward 3|Ward 4", "Ward 3|Ward 4"),
            ("Department", "1st Shift|2nd Shift", "1st Shift|2nd Shift"),
            ("Department", "A99416|A64003", "A99416|A64003"),
        ] {
            let text = format!("Job Title,{head}\nCook,{}\n", rows.replace('|', "\nCook,"));
            let export =
                Export::read(text.as_bytes(), &TableChoices::default(), None, &Vocabulary::standard());
            let names = Vec::from_iter(export.unwrap().people.into_iter().map(|person| person.department));
            assert_eq!(names.join("|"), expected, "{text}");
        }
    }
}
