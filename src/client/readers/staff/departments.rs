//! Departments as people name them: the column with their names, and those names without accounting codes.

use std::collections::{BTreeMap, BTreeSet};

use super::{export::Person, headings};
use crate::{
    api::table::ColumnRole,
    batch::{
        import::{Import, option},
        wording::Wording,
    },
};

const CODES: &str = "id code no nr number nummer key";
const NAMES: &str = "name description descr desc bezeichnung";
const DASHES: [char; 4] = ['-', '–', ':', '|'];

/// The columns that may hold departments, best first. `named` are those whose headings say so.
pub(super) fn columns(table: &Import, named: Vec<usize>) -> Vec<usize> {
    // `DeptID, Descr` or `Agency, Agency Desc`: the column of names, and its column of codes.
    let coded = |at: usize| {
        let own = stem(table, at, NAMES)?;
        (0..table.columns().len()).find(|other| {
            let is_bare = own.is_empty() && other + 1 == at && table.is_mostly(*other, is_code);
            subject(table, *other).is_some_and(|subject| is_bare || own == subject)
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

/// Removes the codes that most departments have before or after their names. Returns a note if there were any.
///
/// A bare number at the end stays, since it is all that tells `Ward 3` from `Ward 4`. So does the code of `Store (101)` beside
/// `Store (102)`, unless the codes have a column of their own, as the cost centres of a payroll do.
pub(super) fn remove_codes(staff: &mut [Person], table: &Import) -> Option<String> {
    let whole = BTreeSet::from_iter(staff.iter().map(|person| person.department.clone()));
    let mut names = BTreeMap::from_iter(whole.iter().map(|name| (name.as_str(), name.as_str())));
    for without in [without_bracketed, without_leading, without_trailing] {
        let shortened = |name| without(name).map(str::trim).filter(|rest| rest.contains(char::is_alphabetic));
        let present = BTreeSet::from_iter(names.values().copied());
        if 2 * present.iter().copied().filter_map(shortened).count() > present.len() {
            names.values_mut().for_each(|name| *name = shortened(*name).unwrap_or(*name));
        }
    }
    let mut uses = BTreeMap::<&str, usize>::new();
    names.values().for_each(|name| *uses.entry(*name).or_default() += 1);
    let codes = table.unread(|at| subject(table, at).is_some() && table.is_mostly(at, is_code));
    let codes = codes.first().filter(|_| uses.len() < names.len());
    names.retain(|whole, name| *whole != *name && (codes.is_some() || uses[*name] == 1));
    for person in staff {
        if let Some(name) = names.get(person.department.as_str()) {
            (*name).clone_into(&mut person.department);
        }
    }
    let merged = codes.map_or_else(String::new, |at| {
        let choice = option("column", &format!("{}=department", table.key(*at)));
        format!(", and those of one name were counted together; to keep them apart, add {choice}")
    });
    (!names.is_empty()).then(|| format!("departments were named without their codes{merged}"))
}

/// A heading without one of these last words, if it has one.
fn stem(table: &Import, at: usize, ends: &str) -> Option<String> {
    let joined: String = Wording::of(&table.columns()[at]).words().collect();
    ends.split(' ').find_map(|end| joined.strip_suffix(end)).map(str::to_owned)
}

/// The word for departments in a heading such as `Agency` or `DeptID`.
fn subject(table: &Import, at: usize) -> Option<String> {
    let word = stem(table, at, CODES).unwrap_or_else(|| Wording::of(&table.columns()[at]).words().collect());
    headings::field(&word).is_some_and(|(role, _)| role == ColumnRole::Department).then_some(word)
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
