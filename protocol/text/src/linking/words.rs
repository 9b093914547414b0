//! Names of skills by their words: which names a text has, and how much of each.
//!
//! Specification: `spec/linking.md`, "Words".

use super::lookup::{Hash, Lookup};
use crate::{
    asset,
    lists::Lists,
    stems::{for_each_stem, normalised},
    vocabulary::names_file,
};

const FILES: [&str; 3] = ["linker-names", "linker-stems", "linker-pairs"];
const NAME_BITS: u32 = 18;
const SORTS: [Name; 3] = [Name::Preferred, Name::Alternative, Name::JobWords];

/// Sorts of names, in the order of the columns of the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Name {
    Preferred,
    Alternative,
    JobWords,
}

/// Every name with its skill, and names by stem and by pair of neighbouring stems.
pub(super) struct NameIndex {
    stems: Lookup,
    /// Inverse document frequency of each stem, in thousandths.
    idf: Vec<u32>,
    /// Two lists with a number for each name, which [`NameIndex::name`] unpacks.
    names: Lists,
    /// The names of each stem, ascending.
    by_stem: Lists,
    /// For each stem, ascending: the stem that follows it, and the name in the lower bits.
    by_pair: Lists,
}

/// The names that one text has.
pub(super) struct NameWords {
    index: &'static NameIndex,
    matched: Vec<u32>,
    neighbours: Vec<u32>,
    /// For each skill, what a text has of its names.
    found: Vec<Found>,
    touched: Vec<u32>,
}

/// What a text has of a skill's names.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Found {
    /// How much of the preferred label.
    pub preferred: f64,
    /// How much of the best of the phrases that job advertisements use.
    pub job_words: f64,
    /// 1 if some alternative label is there whole.
    pub alternative: f64,
    /// The greatest of all names' values, with its name.
    pub best: Option<(f64, u32)>,
}

impl Found {
    pub fn greatest(&self) -> f64 {
        self.preferred.max(self.job_words).max(self.alternative)
    }
}

impl NameIndex {
    /// The index of the embedded names.
    pub fn new() -> NameIndex {
        let text = asset::text(asset!("assets/linker/stems.tsv.gz", knackmesh_assets::STEMS));
        let rows: Vec<(&str, &str)> = text.lines().filter_map(|line| line.split_once('\t')).collect();
        let mut stems = Lookup::with_room_for(rows.len());
        for (at, (stem, _)) in rows.iter().enumerate() {
            stems.insert(Hash::of(stem).0, at as u32);
        }
        let idf: Vec<u32> = rows.iter().map(|(_, idf)| idf.parse().unwrap_or(0)).collect();
        let [names, by_stem, by_pair] = match FILES.map(Lists::precomputed) {
            [Some(names), Some(by_stem), Some(by_pair)] => [names, by_stem, by_pair],
            _ => index_names(&stems, &idf),
        };
        NameIndex { stems, idf, names, by_stem, by_pair }
    }

    pub fn has(&self, first: &str, second: Option<&str>) -> bool {
        let number = |stem: &str| self.stems.get(Hash::of(stem).0);
        let is_pair = |pair| self.with_pair(pair).next().is_some();
        second
            .map_or(number(first).is_some(), |second| number(first).zip(number(second)).is_some_and(is_pair))
    }

    /// A name's skill, its sort, the sum of its stems' frequencies, and how many pairs it has.
    fn name(&self, name: u32) -> (u32, Name, u32, u32) {
        let [owner, sizes] = [0, 1].map(|list| self.names.get(list)[name as usize]);
        (owner >> 8, SORTS[owner as usize % 256], sizes >> 8, sizes % 256)
    }

    /// The names in which `second` follows `first`.
    fn with_pair(&self, (first, second): (u32, u32)) -> impl Iterator<Item = u32> {
        let entries = self.by_pair.get(first as usize);
        let rest = &entries[entries.partition_point(|entry| entry >> NAME_BITS < second)..];
        rest.iter()
            .take_while(move |entry| *entry >> NAME_BITS == second)
            .map(|entry| entry % (1 << NAME_BITS))
    }
}

/// The lists of [`FILES`]. The source has a skill a line: URI, preferred label, alternatives, job words.
fn index_names(stems: &Lookup, idf: &[u32]) -> [Lists; 3] {
    let (mut names, mut by_stem, mut by_pair) = (Vec::new(), Vec::new(), Vec::new());
    let (mut ids, mut unique, mut pairs) = (Vec::new(), Vec::new(), Vec::new());
    assert!(idf.len() <= 1 << (32 - NAME_BITS), "too many stems for the index");
    for (skill, line) in (0..).zip(asset::text(names_file()).lines()) {
        for (sort, cell) in SORTS.into_iter().zip(line.split('\t').skip(1)) {
            for name in cell.split('|').filter(|name| !name.is_empty()) {
                let number = names.len() as u32 / 2;
                ids.clear();
                for_each_stem(&normalised(name), |stem, _| ids.extend(stems.get(Hash::of(stem).0)));
                sets(&ids, &mut unique, &mut pairs);
                let total: u32 = unique.iter().map(|stem| idf[*stem as usize]).sum();
                assert!(number >> NAME_BITS == 0 && pairs.len() < 256, "{name} does not fit the index");
                names.extend([(0, skill << 8 | sort as u32), (1, total << 8 | pairs.len() as u32)]);
                by_stem.extend(unique.iter().map(|stem| (*stem, number)));
                by_pair.extend(pairs.iter().map(|(first, second)| (*first, second << NAME_BITS | number)));
            }
        }
    }
    by_pair.sort_unstable_by_key(|(_, entry)| *entry);
    [Lists::of(&names, 2), Lists::of(&by_stem, idf.len()), Lists::of(&by_pair, idf.len())]
}

impl NameWords {
    pub fn new(index: &'static NameIndex, skills: usize) -> NameWords {
        NameWords {
            index,
            matched: vec![0; index.names.get(0).len()],
            neighbours: vec![0; index.names.get(0).len()],
            found: vec![Found::default(); skills],
            touched: Vec::new(),
        }
    }

    /// Looks for names in a normalised text; [`NameWords::found`] has the outcome until the next text.
    pub fn look_in(&mut self, text: &str) {
        for skill in self.touched.drain(..) {
            self.found[skill as usize] = Found::default();
        }
        // A stem that no name has still stands between its neighbours.
        let (mut ids, mut unique, mut pairs) = (Vec::new(), Vec::new(), Vec::new());
        for_each_stem(text, |stem, _| ids.push(self.index.stems.get(Hash::of(stem).0).unwrap_or(u32::MAX)));
        sets(&ids, &mut unique, &mut pairs);
        let mut hits = Vec::new();
        for stem in unique.into_iter().filter(|stem| *stem != u32::MAX) {
            for name in self.index.by_stem.get(stem as usize) {
                if self.matched[*name as usize] == 0 {
                    hits.push(*name);
                }
                self.matched[*name as usize] += self.index.idf[stem as usize];
            }
        }
        for name in pairs.into_iter().flat_map(|pair| self.index.with_pair(pair)) {
            self.neighbours[name as usize] += 1;
        }
        for name in hits {
            let (skill, sort, total, pairs) = self.index.name(name);
            let matched = std::mem::take(&mut self.matched[name as usize]);
            let neighbours = std::mem::take(&mut self.neighbours[name as usize]);
            let found = &mut self.found[skill as usize];
            if found.best.is_none() {
                self.touched.push(skill);
            }
            let value = match sort {
                Name::Alternative => f64::from(u8::from(matched == total && neighbours == pairs)),
                Name::Preferred | Name::JobWords => share(matched, total, neighbours, pairs),
            };
            let best = match sort {
                Name::Preferred => &mut found.preferred,
                Name::Alternative => &mut found.alternative,
                Name::JobWords => &mut found.job_words,
            };
            *best = best.max(value);
            if found.best.is_none_or(|(best, of)| value > best || (value == best && name < of)) {
                found.best = Some((value, name));
            }
        }
    }

    /// What the last text has of a skill's names.
    pub fn found(&self, skill: usize) -> &Found {
        &self.found[skill]
    }

    /// The skills whose names the last text has most of, at most `max`: the most first, then by number.
    pub fn best(&self, max: usize) -> Vec<u32> {
        let mut found: Vec<(f64, u32)> =
            self.touched.iter().map(|skill| (self.found[*skill as usize].greatest(), *skill)).collect();
        found.retain(|(value, _)| *value > 0.0);
        let order = |a: &(f64, u32), b: &(f64, u32)| b.0.total_cmp(&a.0).then(a.1.cmp(&b.1));
        if max < found.len() {
            found.select_nth_unstable_by(max, order);
            found.truncate(max);
        }
        found.into_iter().map(|(_, skill)| skill).collect()
    }

    /// The stems of a name: whether a word of a text is among them.
    pub fn has_stem(&self, name: u32, stem: &str) -> bool {
        self.index
            .stems
            .get(Hash::of(stem).0)
            .is_some_and(|stem| self.index.by_stem.get(stem as usize).binary_search(&name).is_ok())
    }
}

/// The stems of a text and its pairs of neighbours, each once.
fn sets(ids: &[u32], unique: &mut Vec<u32>, pairs: &mut Vec<(u32, u32)>) {
    unique.clear();
    unique.extend_from_slice(ids);
    unique.sort_unstable();
    unique.dedup();
    pairs.clear();
    pairs.extend(ids.windows(2).map(|pair| (pair[0], pair[1])));
    pairs.sort_unstable();
    pairs.dedup();
}

/// How much of a name is there: by the weight of its words, a little more for rare ones, and for neighbours.
fn share(matched: u32, total: u32, neighbours: u32, pairs: u32) -> f64 {
    let matched = f64::from(matched);
    matched / f64::from(total) + matched * 0.00002 + 0.1 * (f64::from(neighbours) / f64::from(pairs.max(1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_precomputed_lists_are_those_of_the_names() {
        let index = NameIndex::new();
        for (lists, file) in index_names(&index.stems, &index.idf).iter().zip(FILES) {
            lists.assert_precomputed(file);
        }
    }
}
