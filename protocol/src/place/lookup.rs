//! From what somebody typed to a town.

use std::{cmp::Reverse, sync::LazyLock};

use super::{
    Lookup, names,
    spelling::{SUGGESTIONS, key, typos},
    town::{ROWS, Town},
};
use crate::asset;

/// How many times larger than a namesake a town must be to be clearly meant: in the same country, and in another.
const DOMINANCE_AT_HOME: u32 = 15;
const DOMINANCE_ABROAD: u32 = 5;
/// Longer than any label.
const TEXT_BYTES_MAX: usize = 256;

static TEXT: LazyLock<String> =
    LazyLock::new(|| asset::text(include_bytes!("../../assets/places/spellings.tsv.gz")));
/// Sorted: a key, the line of its town, and `~` for a nickname or a name in a further language.
static SPELLINGS: LazyLock<Vec<&str>> = LazyLock::new(|| TEXT.lines().collect());

/// A town under one of its names.
struct Named {
    key: String,
    town: Town,
    /// Whether that is its English or German name, or a short form of it.
    is_own: bool,
}

impl Named {
    fn weight(&self) -> u32 {
        self.town.inhabitants() / if self.is_own { 1 } else { 4 }
    }
}

/// Names in the order of their keys from `start` on, while `goes_on` accepts them; then the heaviest first.
fn names_from(start: &str, goes_on: impl Fn(&str) -> bool) -> Vec<Named> {
    let rows = &ROWS[ROWS.partition_point(|row| key(row.name).as_str() < start)..];
    let rows = rows.iter().map(|row| Named { key: key(row.name), town: Town(row), is_own: true });
    let others = SPELLINGS[SPELLINGS.partition_point(|line| *line < start)..].iter().filter_map(|line| {
        let mut columns = line.split('\t');
        let (key, line) = (columns.next()?.to_owned(), columns.next()?.parse::<usize>().ok()?);
        Some(Named { key, town: Town(ROWS.get(line)?), is_own: columns.next().is_none() })
    });
    let goes_on = |named: &Named| goes_on(&named.key);
    let mut found: Vec<Named> = rows.take_while(goes_on).chain(others.take_while(goes_on)).collect();
    found.sort_by_key(|named| Reverse(named.weight()));
    found
}

fn named(name: &str) -> Vec<Named> {
    let typed = key(name);
    names_from(&typed, |name| name == typed)
}

/// The town that a text names: `Muenchen`, `27749 Delmenhorst`, `Bremen, Germany`, `Springfield, IL`.
pub fn find(text: &str) -> Lookup<Town> {
    if text.len() > TEXT_BYTES_MAX {
        return Lookup::Unknown(Vec::new());
    }
    choose(&candidates(text)).unwrap_or_else(|| Lookup::Unknown(similar(text)))
}

/// As [`find`], for words that may be no town at all: without nicknames and suggestions.
pub(crate) fn by_own_name(text: &str) -> Option<Lookup<Town>> {
    let found = if text.len() > TEXT_BYTES_MAX { Vec::new() } else { candidates(text) };
    choose(&found).filter(|_| found.first().is_some_and(|named| named.is_own))
}

/// Towns whose name begins so, the largest first.
pub fn complete(prefix: &str, most: usize) -> Vec<Town> {
    let typed = key(&without_postcodes(prefix));
    if typed.len() < 2 {
        return Vec::new();
    }
    let found = names_from(&typed, |name| name.starts_with(&typed));
    distinct(found.iter().filter(|named| named.is_own || named.key == typed), most)
}

fn candidates(text: &str) -> Vec<Named> {
    let first = text.split(',').next().unwrap_or_default();
    if first.len() < text.len() {
        let whole = key(text);
        let is_label =
            |named: &Named| [false, true].iter().any(|german| key(&named.town.label(*german)) == whole);
        if let Some(labelled) = named(first).into_iter().find(is_label) {
            return vec![labelled];
        }
    }
    let text = without_postcodes(text);
    let (first, rest) = text.split_once(',').unwrap_or((&text, ""));
    // The country or state may follow without a comma.
    let ends = first.match_indices(' ').map(|(at, _)| at).chain([first.len()]);
    let mut readings = ends.rev().map(|end| {
        let regions: Vec<String> =
            rest.split(',').chain([&first[end..]]).map(key).filter(|key| !key.is_empty()).collect();
        let mut found = named(&first[..end]);
        found.retain(|named| regions.iter().all(|region| lies_in(named.town, region)));
        found
    });
    readings.find(|found| !found.is_empty()).unwrap_or_default()
}

fn lies_in(town: Town, region: &str) -> bool {
    names::is_name_of(region, town.0.country)
        || town.0.state().is_some_and(|state| names::is_name_of(region, &state))
}

/// Without the words that have a digit.
fn without_postcodes(text: &str) -> String {
    let part = |part: &str| {
        let words = part.split_whitespace().filter(|word| !word.contains(|c: char| c.is_ascii_digit()));
        words.collect::<Vec<_>>().join(" ")
    };
    text.split(',').map(part).collect::<Vec<_>>().join(",")
}

fn choose(found: &[Named]) -> Option<Lookup<Town>> {
    let (first, others) = found.split_first()?;
    let is_rival = |other: &&Named| {
        let is_at_home = other.town.0.country == first.town.0.country;
        other.weight() * if is_at_home { DOMINANCE_AT_HOME } else { DOMINANCE_ABROAD } >= first.weight()
    };
    Some(match others.iter().find(is_rival) {
        None => Lookup::Found(first.town),
        Some(_) => Lookup::Ambiguous(found.iter().map(|named| named.town).collect()),
    })
}

/// Towns with the same first letter and a typo or two in the name, or else those that begin so.
fn similar(text: &str) -> Vec<Town> {
    let typed = key(without_postcodes(text).split(',').next().unwrap_or_default());
    let Some(initial) = typed.get(..1) else { return Vec::new() };
    let mut found = names_from(initial, |name| name.starts_with(initial));
    found.retain(|named| named.is_own && typos(&typed, &named.key).is_some());
    found.sort_by_key(|named| typos(&typed, &named.key));
    if found.is_empty() { complete(&typed, SUGGESTIONS) } else { distinct(found.iter(), SUGGESTIONS) }
}

fn distinct<'a>(found: impl Iterator<Item = &'a Named>, most: usize) -> Vec<Town> {
    let mut towns = Vec::new();
    for named in found {
        if towns.len() < most && !towns.contains(&named.town) {
            towns.push(named.town);
        }
    }
    towns
}
