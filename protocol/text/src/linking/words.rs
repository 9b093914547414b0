//! Names of skills by their words: which names a text has, and how much of each.
//!
//! Specification: `spec/linking.md`, "Words".

use super::lookup::{Hash, Lookup, hash_of_pair};
use crate::stems::{for_each_stem, normalised};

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
    /// For each name: its skill, its sort, the sum of its stems' frequencies, and how many pairs it has.
    names: Vec<(u32, Name, u32, u32)>,
    /// Names of each stem, and of each pair: where they begin, one after another.
    by_stem: Lists,
    pairs: Lookup,
    by_pair: Lists,
    skills: usize,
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

/// Lists of names, one after another.
#[derive(Default)]
struct Lists {
    begins: Vec<u32>,
    items: Vec<u32>,
}

impl Lists {
    /// From pairs of list and item.
    fn of(entries: &[(u32, u32)], count: usize) -> Lists {
        let mut begins = vec![0; count + 1];
        for (list, _) in entries {
            begins[*list as usize + 1] += 1;
        }
        for at in 0..count {
            begins[at + 1] += begins[at];
        }
        let (mut next, mut items) = (begins.clone(), vec![0; entries.len()]);
        for (list, item) in entries {
            items[next[*list as usize] as usize] = *item;
            next[*list as usize] += 1;
        }
        Lists { begins, items }
    }

    fn get(&self, list: u32) -> &[u32] {
        let at = list as usize;
        &self.items[self.begins[at] as usize..self.begins[at + 1] as usize]
    }
}

impl NameIndex {
    /// Reads `names` (a skill a line: URI, preferred label, alternatives, job words) and `stems` (with their frequencies).
    pub fn read(names: &str, stems: &str) -> NameIndex {
        let rows: Vec<(&str, u32)> = stems
            .lines()
            .filter_map(|line| line.split_once('\t'))
            .map(|(s, n)| (s, n.parse().unwrap_or(0)))
            .collect();
        let mut known = Lookup::with_room_for(rows.len());
        for (at, (stem, _)) in rows.iter().enumerate() {
            known.insert(Hash::of(stem).0, at as u32);
        }
        let idf: Vec<u32> = rows.iter().map(|(_, idf)| *idf).collect();
        let (mut entries, mut of_stems, mut of_pairs) = (Vec::new(), Vec::new(), Vec::new());
        let mut skills = 0;
        let (mut ids, mut unique, mut pairs): (Vec<u32>, Vec<u32>, Vec<u64>) = Default::default();
        for (skill, line) in names.lines().enumerate() {
            skills = skill + 1;
            let mut cells = line.split('\t').skip(1);
            for sort in [Name::Preferred, Name::Alternative, Name::JobWords] {
                for name in cells.next().unwrap_or_default().split('|').filter(|name| !name.is_empty()) {
                    let number = entries.len() as u32;
                    ids.clear();
                    for_each_stem(&normalised(name), |stem, _| ids.extend(known.get(Hash::of(stem).0)));
                    sets(&ids, &mut unique, &mut pairs);
                    let total = unique.iter().map(|stem| idf[*stem as usize]).sum();
                    entries.push((skill as u32, sort, total, pairs.len() as u32));
                    of_stems.extend(unique.iter().map(|stem| (*stem, number)));
                    of_pairs.extend(pairs.iter().map(|pair| (*pair, number)));
                }
            }
        }
        let mut pairs = Lookup::with_room_for(of_pairs.len());
        let mut count = 0;
        let numbered = of_pairs.into_iter().map(|(pair, name)| {
            let number = pairs.insert(pair, count);
            count += u32::from(number == count);
            (number, name)
        });
        let numbered: Vec<(u32, u32)> = numbered.collect();
        NameIndex {
            stems: known,
            by_stem: Lists::of(&of_stems, idf.len()),
            idf,
            by_pair: Lists::of(&numbered, count as usize),
            pairs,
            names: entries,
            skills,
        }
    }
}

impl NameWords {
    pub fn new(index: &'static NameIndex) -> NameWords {
        NameWords {
            index,
            matched: vec![0; index.names.len()],
            neighbours: vec![0; index.names.len()],
            found: vec![Found::default(); index.skills],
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
            for name in self.index.by_stem.get(stem) {
                if self.matched[*name as usize] == 0 {
                    hits.push(*name);
                }
                self.matched[*name as usize] += self.index.idf[stem as usize];
            }
        }
        for pair in pairs.iter().filter_map(|pair| self.index.pairs.get(*pair)) {
            for name in self.index.by_pair.get(pair) {
                self.neighbours[*name as usize] += 1;
            }
        }
        for name in hits {
            let (skill, sort, total, pairs) = self.index.names[name as usize];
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
            .is_some_and(|stem| self.index.by_stem.get(stem).binary_search(&name).is_ok())
    }
}

/// The stems of a text and its pairs of neighbours, each once.
fn sets(ids: &[u32], unique: &mut Vec<u32>, pairs: &mut Vec<u64>) {
    unique.clear();
    unique.extend_from_slice(ids);
    unique.sort_unstable();
    unique.dedup();
    pairs.clear();
    pairs.extend(ids.windows(2).map(|pair| hash_of_pair(pair[0], pair[1])));
    pairs.sort_unstable();
    pairs.dedup();
}

/// How much of a name is there: by the weight of its words, a little more for rare ones, and for neighbours.
fn share(matched: u32, total: u32, neighbours: u32, pairs: u32) -> f64 {
    let matched = f64::from(matched);
    matched / f64::from(total) + matched * 0.00002 + 0.1 * (f64::from(neighbours) / f64::from(pairs.max(1)))
}
