//! Countries, their subdivisions, and languages, by their English and German names.

use std::{collections::BTreeSet, str::FromStr, sync::LazyLock};

use super::{
    Lookup,
    spelling::{SUGGESTIONS, key, typos},
};
use crate::{
    asset,
    terms::{Language, Region},
};

static REGIONS: LazyLock<Table> =
    LazyLock::new(|| Table::read(asset!("assets/places/regions.tsv.gz", knackmesh_assets::REGIONS)));
static LANGUAGES: LazyLock<Table> =
    LazyLock::new(|| Table::read(asset!("assets/places/languages.tsv.gz", knackmesh_assets::LANGUAGES)));

/// Sorted by code.
struct Table(Vec<Entry>);

struct Entry {
    code: &'static str,
    english: &'static str,
    german: &'static str,
    /// The keys of all its names, separated by `|`.
    keys: &'static str,
}

impl Table {
    fn read(gzip: &[u8]) -> Table {
        let entry = |line: &'static str| {
            let mut columns = line.split('\t');
            let mut next = || columns.next().unwrap_or_default();
            Entry { code: next(), english: next(), german: next(), keys: next() }
        };
        Table(asset::text(gzip).leak().lines().map(entry).collect())
    }

    fn get(&self, code: &str) -> Option<&Entry> {
        self.0.get(self.0.binary_search_by(|entry| entry.code.cmp(code)).ok()?)
    }

    /// The code itself if it has no name.
    fn name<'a>(&'a self, code: &'a str, german: bool) -> &'a str {
        self.get(code).map_or(code, |entry| if german { entry.german } else { entry.english })
    }

    /// A country comes before a subdivision of the same name, and only countries are suggested.
    fn find<T: FromStr>(&self, name: &str) -> Lookup<T> {
        let typed = key(name);
        let is_whole = |entry: &&Entry| !entry.code.contains('-');
        let mut named: Vec<&Entry> = self.0.iter().filter(|entry| entry.is_named(&typed)).collect();
        if named.iter().any(is_whole) {
            named.retain(is_whole);
        }
        let mut named: Vec<T> = named.iter().filter_map(|entry| entry.code.parse().ok()).collect();
        if named.len() > 1 {
            return Lookup::Ambiguous(named);
        }
        named.pop().map(Lookup::Found).unwrap_or_else(|| {
            let edits = |entry: &Entry| entry.keys.split('|').filter_map(|name| typos(&typed, name)).min();
            let mut similar: Vec<_> = self
                .0
                .iter()
                .filter(is_whole)
                .filter_map(|entry| Some((edits(entry)?, entry.code)))
                .collect();
            similar.sort();
            Lookup::Unknown(
                similar.iter().take(SUGGESTIONS).filter_map(|(_, code)| code.parse().ok()).collect(),
            )
        })
    }
}

impl Entry {
    fn is_named(&self, typed: &str) -> bool {
        self.keys.as_bytes().split(|byte| *byte == b'|').any(|name| name == typed.as_bytes())
    }
}

/// The country or subdivision with this name or code. For a code that does not exist, its country is suggested.
pub fn country(text: &str) -> Lookup<Region> {
    let code = text.trim().parse::<Region>().ok();
    let known = |code: &str| REGIONS.get(code).map(|_| Region::known(code));
    if let Some(region) = code.as_ref().and_then(|code| known(code.as_str())) {
        return Lookup::Found(region);
    }
    // The form that `region_name` writes.
    let in_country = text.rsplit_once(',').and_then(|(part, whole)| {
        let (part, whole) = (key(part), REGIONS.find::<Region>(whole).found()?);
        let prefix = format!("{whole}-");
        REGIONS.0.iter().find(|entry| entry.code.starts_with(&prefix) && entry.is_named(&part))
    });
    match (in_country, code.and_then(|code| known(code.country()))) {
        (Some(entry), _) => Lookup::Found(Region::known(entry.code)),
        (None, Some(country)) => Lookup::Unknown(vec![country]),
        (None, None) => REGIONS.find(text),
    }
}

/// Whether a country or a subdivision has this name.
pub(crate) fn is_region(name: &str) -> bool {
    static KEYS: LazyLock<BTreeSet<&str>> =
        LazyLock::new(|| REGIONS.0.iter().flat_map(|entry| entry.keys.split('|')).collect());
    KEYS.contains(key(name).as_str())
}

/// "Germany", or "Lower Saxony, Germany". A code without a name is shown as it is.
pub fn region_name(region: &Region, german: bool) -> String {
    // Earlier releases published `UK` as it was typed.
    let region = region.as_str().parse().unwrap_or_else(|_| region.clone());
    let name = own_name(region.as_str(), german);
    match region.country() == region.as_str() {
        true => name.to_owned(),
        false => format!("{name}, {}", own_name(region.country(), german)),
    }
}

/// The language with this name or code.
pub fn language(text: &str) -> Lookup<Language> {
    let code = text.trim().parse::<Language>().ok().filter(|code| LANGUAGES.get(code.as_str()).is_some());
    code.map_or_else(|| LANGUAGES.find(text), Lookup::Found)
}

/// "German". A code without a name is shown as it is.
pub fn language_name(language: &Language, german: bool) -> String {
    LANGUAGES.name(language.as_str(), german).to_owned()
}

/// The name of a region without that of its country.
pub(super) fn own_name(code: &str, german: bool) -> &str {
    REGIONS.name(code, german)
}

/// Whether a key is a region's name, or the last part of its code. The key of `D.C.` has a space.
pub(super) fn is_name_of(typed: &str, code: &str) -> bool {
    let letters = if typed.len() == 3 { typed.replace(' ', "") } else { typed.to_owned() };
    code.rsplit('-').next().is_some_and(|last| last.eq_ignore_ascii_case(&letters))
        || REGIONS.get(code).is_some_and(|entry| entry.is_named(typed))
}

/// Whether a key names a subdivision of this country.
pub(super) fn is_part_of(typed: &str, country: &str) -> bool {
    let typed = ["county ", "co "].iter().find_map(|word| typed.strip_prefix(word)).unwrap_or(typed);
    let from = REGIONS.0.partition_point(|entry| entry.code <= country);
    let mut parts = REGIONS.0[from..].iter().take_while(|entry| entry.code.starts_with(country));
    parts.any(|entry| is_name_of(typed, entry.code))
}
