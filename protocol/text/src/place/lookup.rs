//! From what somebody typed to a town.
//!
//! Villages are asked only for a text that names no town, so that a small namesake never makes a town ambiguous.

use std::{cmp::Reverse, sync::LazyLock};

use super::{
    Lookup,
    gazetteer::{TOWNS, VILLAGES, lines_from},
    names,
    spelling::{SUGGESTIONS, key, typos},
    town::Town,
};

/// How many times larger than a namesake a town must be to be clearly meant: in the same country, and in another.
const DOMINANCE_AT_HOME: u32 = 15;
const DOMINANCE_ABROAD: u32 = 5;
/// Longer than any label.
const TEXT_BYTES_MAX: usize = 256;
/// Words around a city's name that mean its surroundings, as keys.
const SURROUNDINGS_BEFORE: &str = "greater |metro |grossraum |raum |region |metropolregion ";
const SURROUNDINGS_AFTER: &str =
    " area| bay area| metro| metro area| metropolitan area| metropolitan region| region| und umgebung";
/// What stands between regions and a town that follows them. The hyphen comes first.
const SEPARATORS: [char; 7] = ['-', ',', '–', '—', '/', '|', '>'];
/// Inhabitants from which a town has surroundings that are named after it.
const CITY: u32 = 100_000;
/// Letters and digits of the longest postcodes.
const POSTCODE_LENGTH_MAX: usize = 10;

/// Sorted: a key, the line of its town, and `~` for a nickname or a name in a further language.
static SPELLINGS: LazyLock<&str> =
    LazyLock::new(|| text_asset!("assets/places/spellings.tsv", knackmesh_assets::SPELLINGS));
/// Likewise for villages and small towns. The lines of villages are counted on from those of towns.
static RARE_SPELLINGS: LazyLock<&str> =
    LazyLock::new(|| text_asset!("assets/places/rare-spellings.tsv", knackmesh_assets::RARE_SPELLINGS));

#[derive(Clone, Copy)]
enum Table {
    Towns,
    /// Villages, and further names of small towns.
    Villages,
}

const BOTH: [Table; 2] = [Table::Towns, Table::Villages];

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
fn names_from(table: Table, start: &str, goes_on: impl Fn(&str) -> bool) -> Vec<Named> {
    let (rows, spellings) = match table {
        Table::Towns => (&*TOWNS, *SPELLINGS),
        Table::Villages => (&*VILLAGES, *RARE_SPELLINGS),
    };
    let rows = rows.rows_from(start).map(|row| Named { key: key(row.name), town: Town(row), is_own: true });
    let others = lines_from(spellings, start).filter_map(|line| {
        let mut columns = line.split('\t');
        let (key, line) = (columns.next()?.to_owned(), columns.next()?.parse::<usize>().ok()?);
        let row = TOWNS.get(line).or_else(|| VILLAGES.get(line - TOWNS.count()))?;
        Some(Named { key, town: Town(row), is_own: columns.next().is_none() })
    });
    let goes_on = |named: &Named| goes_on(&named.key);
    let mut found: Vec<Named> = rows.take_while(goes_on).chain(others.take_while(goes_on)).collect();
    found.sort_by_key(|named| Reverse(named.weight()));
    found
}

fn named(table: Table, name: &str) -> Vec<Named> {
    let typed = key(name);
    names_from(table, &typed, |name| name == typed)
}

/// The town that a text names: `Muenchen`, `27749 Delmenhorst`, `Springfield, IL`, `US-CA-Santa Clara`, `Greater London`.
pub fn find(text: &str) -> Lookup<Town> {
    if text.len() > TEXT_BYTES_MAX || is_postcode(text) {
        return Lookup::Unknown(Vec::new());
    }
    choose(&candidates(&BOTH, text, true))
        .or_else(|| in_subdivision(text).map(Lookup::Found))
        .unwrap_or_else(|| Lookup::Unknown(similar(text)))
}

/// Every town that a text may name, the likeliest first. Only a city counts by a nickname. `is_place` says that the text is
/// known to be a place.
#[doc(hidden)]
pub fn namesakes(text: &str, is_place: bool) -> Vec<Town> {
    let found = candidates(&BOTH, text, is_place).into_iter();
    let towns = distinct(found.filter(|named| named.is_own || named.town.inhabitants() >= CITY), usize::MAX);
    if towns.is_empty() && text.len() <= TEXT_BYTES_MAX {
        Vec::from_iter(in_subdivision(text))
    } else {
        towns
    }
}

/// Whether a text is a postcode without a town: `10115`, `SW1A 1AA`, `90210, USA`. The gazetteer has no postcodes.
pub fn is_postcode(text: &str) -> bool {
    let (code, region) = text.split_once(',').map_or((text, None), |(code, region)| (code, Some(region)));
    let count = |is: fn(&u8) -> bool| code.bytes().filter(is).count();
    code.bytes().all(|byte| byte.is_ascii_alphanumeric() || b" -".contains(&byte))
        && (2..=POSTCODE_LENGTH_MAX).contains(&count(u8::is_ascii_alphanumeric))
        && count(u8::is_ascii_digit) > 0
        && code.split(|c: char| !c.is_ascii_alphabetic()).all(|letters| letters.len() <= 2)
        // In `9434 Au` the letters are a town.
        && (count(u8::is_ascii_lowercase) == 0 || count(u8::is_ascii_uppercase) == 0)
        && region.is_none_or(|region| names::country(region).found().is_some())
        // `SS2` is a town in Malaysia.
        && named(Table::Towns, code).is_empty()
}

/// As [`find`], for words that may be no town at all: without nicknames and suggestions. Many villages are named like a
/// person or a thing, so that one needs its region or a postcode.
#[doc(hidden)]
pub fn by_own_name(text: &str) -> Option<Lookup<Town>> {
    let has_region = text.contains(',');
    let tables =
        if has_region || text.contains(|c: char| c.is_ascii_digit()) { &BOTH[..] } else { &BOTH[..1] };
    let found = candidates(tables, text, false);
    // There, a number before a name is that of a house.
    let is_street = |town: Town| {
        !has_region
            && ["AU", "CA", "GB", "IE", "NZ", "US"].contains(&town.0.country)
            && candidates(&BOTH[..1], text, false).is_empty()
    };
    choose(&found).filter(|_| found.first().is_some_and(|named| named.is_own && !is_street(named.town)))
}

/// Whether any town or village has this name or nickname.
#[doc(hidden)]
pub fn is_name(text: &str) -> bool {
    !candidates(&BOTH, text, false).is_empty()
}

/// Towns whose name begins so, the largest first.
pub fn complete(prefix: &str, most: usize) -> Vec<Town> {
    let typed = key(&without_postcodes(prefix));
    if typed.len() < 2 {
        return Vec::new();
    }
    let among = |tables: &[Table]| {
        let found =
            tables.iter().flat_map(|table| names_from(*table, &typed, |name| name.starts_with(&typed)));
        distinct(found.filter(|named| named.is_own || named.key == typed), most)
    };
    // A browser downloads the villages only when no town fits.
    let towns = if cfg!(target_os = "wasi") { among(&[Table::Towns]) } else { Vec::new() };
    if towns.is_empty() { among(&BOTH) } else { towns }
}

/// The towns of the first reading that has any. `is_place` says that the text is known to be one.
fn candidates(tables: &[Table], text: &str, is_place: bool) -> Vec<Named> {
    if text.len() > TEXT_BYTES_MAX {
        return Vec::new();
    }
    // The `IT` of `Manager IT, Milan` is no country.
    let is_country = |first: &str| {
        ["US", "UK"].contains(&first) || first.len() > 2 && names::country(first).found().is_some()
    };
    let in_order = |text: &str| first_filled(tables.iter().map(|table| town_first(*table, text)));
    let mut found = in_order(text);
    if found.is_empty() {
        found = first_filled(cities_around(text).iter().map(|city| town_first(Table::Towns, city)));
        found.retain(|named| named.town.inhabitants() >= CITY);
    }
    if found.is_empty()
        && text.split_once(SEPARATORS).is_some_and(|(first, _)| is_place || is_country(first.trim()))
    {
        found = first_filled(turned_round(text).iter().map(|text| in_order(text)));
    }
    found
}

fn first_filled(mut readings: impl Iterator<Item = Vec<Named>>) -> Vec<Named> {
    readings.find(|found| !found.is_empty()).unwrap_or_default()
}

/// Reads a label, or a name that regions follow.
fn town_first(table: Table, text: &str) -> Vec<Named> {
    let first = text.split(',').next().unwrap_or_default();
    if first.len() < text.len() {
        let whole = key(text);
        let is_label =
            |named: &Named| [false, true].iter().any(|german| key(&named.town.label(*german)) == whole);
        if let Some(labelled) = named(table, first).into_iter().find(is_label) {
            return vec![labelled];
        }
    }
    let text = without_postcodes(text);
    let (first, rest) = text.split_once(',').unwrap_or((&text, ""));
    // The country or state may follow without a comma.
    let ends = first.match_indices(' ').map(|(at, _)| at).chain([first.len()]);
    first_filled(ends.rev().map(|end| {
        let regions: Vec<String> =
            rest.split(',').chain([&first[end..]]).map(key).filter(|key| !key.is_empty()).collect();
        let mut found = named(table, &first[..end]);
        found.retain(|named| regions.iter().all(|region| lies_in_all(named.town, region)));
        found
    }))
}

/// The readings of `Greater Boston Area, US` without the words for the surroundings.
fn cities_around(text: &str) -> Vec<String> {
    let (first, regions) = text.split_once(',').unwrap_or((text, ""));
    let whole = key(first);
    let name = SURROUNDINGS_BEFORE.split('|').find_map(|words| whole.strip_prefix(words)).unwrap_or(&whole);
    let cities = SURROUNDINGS_AFTER.split('|').filter_map(|words| name.strip_suffix(words)).chain([name]);
    cities.filter(|city| *city != whole).map(|city| format!("{city},{regions}")).collect()
}

/// The readings of `Ireland - Dublin` or `US-NC-Winston-Salem` with the town first. Up to two regions precede it.
fn turned_round(text: &str) -> Vec<String> {
    // Where other marks separate the parts, a hyphen belongs to a name.
    let text = text.replace(" - ", ",").replace(&SEPARATORS[1..], ",");
    let separator = if text.contains(',') { ',' } else { '-' };
    let turned = |count: usize| {
        let parts: Vec<&str> = text.splitn(count, separator).map(str::trim).collect();
        parts.into_iter().rev().collect::<Vec<_>>().join(", ")
    };
    // `US - Washington` is a state, and so is `US, New York`, but by that people mean the city.
    let last = key(text.split_once(separator).map_or("", |(_, last)| last));
    let is_state = last != "new york" && names::is_part_of(&last, "US");
    if is_state { Vec::new() } else { vec![turned(2), turned(3)] }
}

/// The only town of its name in a country, after or before a subdivision that the gazetteer does not record for it:
/// `Clonmel, Co. Tipperary`, `India, Maharashtra, Pune`.
fn in_subdivision(text: &str) -> Option<Town> {
    let text = without_postcodes(text);
    [text.clone()].into_iter().chain(turned_round(&text)).find_map(|text| {
        let (name, regions) = text.split_once(',')?;
        let regions: Vec<String> = regions.split(',').map(key).collect();
        let may_lie_in = |town: Town, region: &str| {
            // The states of the United Kingdom are its four countries, and people name the county.
            let (country, is_british) = (town.0.country, town.0.country == "GB");
            let is_county = is_british && (region.ends_with("shire") || names::is_part_of(region, country));
            lies_in(town, region)
                || is_county
                || town.0.state().is_none() && names::is_part_of(region, country)
        };
        let found = BOTH.into_iter().flat_map(|table| named(table, name));
        let towns =
            distinct(found.filter(|named| regions.iter().all(|region| may_lie_in(named.town, region))), 2);
        towns.first().copied().filter(|_| towns.len() == 1)
    })
}

/// Whether a town lies in a region, or in both a state and a country that no comma separates: `ma usa`.
fn lies_in_all(town: Town, regions: &str) -> bool {
    let is_both = |(at, _): (usize, &str)| {
        town.0.state().is_some_and(|state| names::is_name_of(&regions[..at], &state))
            && names::is_name_of(&regions[at + 1..], town.0.country)
    };
    lies_in(town, regions) || regions.match_indices(' ').any(is_both)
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
    let mut found = first_filled(BOTH.into_iter().map(|table| {
        let mut found = names_from(table, initial, |name| name.starts_with(initial));
        found.retain(|named| named.is_own && typos(&typed, &named.key).is_some());
        found
    }));
    found.sort_by_key(|named| typos(&typed, &named.key));
    if found.is_empty() { complete(&typed, SUGGESTIONS) } else { distinct(found.into_iter(), SUGGESTIONS) }
}

fn distinct(mut found: impl Iterator<Item = Named>, most: usize) -> Vec<Town> {
    let mut towns = Vec::new();
    while towns.len() < most
        && let Some(named) = found.next()
    {
        if !towns.contains(&named.town) {
            towns.push(named.town);
        }
    }
    towns
}
