//! The rows of a vocabulary and what is derived from them, each when it is first asked for.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::{
        Arc, OnceLock,
        atomic::{AtomicU32, Ordering::Relaxed},
    },
};

use super::{
    Kind, NameIndex, Occupation, Skill,
    import::Taxonomy,
    names::{fold, hash, hash_folded, unqualified},
};
use crate::memo::quick_hash;
use crate::{asset, lists::Lists, skill::SkillId, stems};

/// Ranks of names, the most telling first: a better one hides the others. Preferred labels come before everything else;
/// what the first releases knew comes before what they did not, so that a name keeps its meaning.
mod rank {
    pub const PREFERRED_FIRST: u8 = 0;
    /// A name that people say, added by hand, of a skill that the first releases knew.
    pub const EVERYDAY_FIRST: u8 = 1;
    pub const PREFERRED: u8 = 2;
    pub const PREFERRED_GROUP: u8 = 3;
    /// The same of other skills, and of occupations.
    pub const EVERYDAY: u8 = 4;
    /// In a table that somebody else wrote, alternative names come before labels without their qualifier.
    pub const ALTERNATIVE_OF_TABLE: u8 = 5;
    /// A label without its qualifier: `python` for `Python (computer programming)`.
    pub const UNQUALIFIED: u8 = 6;
    pub const ALTERNATIVE_FIRST: u8 = 7;
    pub const ALTERNATIVE: u8 = 8;
}

/// Qualifiers after which a program's name stands in other classifications.
const PROGRAMS: [&str; 2] = ["(programming language)", "(software)"];

const HINTS: usize = 1 << 16;

/// Skills sorted by id, their hierarchy, and occupations.
#[derive(Clone, Debug, Default)]
pub(super) struct Table {
    pub skills: Vec<Skill>,
    /// Sorted by id.
    pub occupations: Vec<Occupation>,
    /// Further ids of the same skill: those that replaced each other, and those of other classifications.
    same: BTreeMap<SkillId, Vec<SkillId>>,
    /// For each skill, the places of those that name it as broader, ascending.
    narrower: OnceLock<Lists>,
    /// For each skill, the places of the occupations that need it, ascending.
    needed_by: OnceLock<Lists>,
    skill_names: OnceLock<NameIndex>,
    occupation_names: OnceLock<NameIndex>,
    /// Skills by the stems of their labels.
    stems: OnceLock<NameIndex>,
    /// By the hash of an id, where it was found last among the skills or the occupations.
    hints: OnceLock<Arc<[AtomicU32]>>,
    /// It is the embedded table, whose indexes are precomputed.
    is_standard: bool,
}

impl Table {
    /// A table of rows sorted by id.
    pub fn new(skills: Vec<Skill>, occupations: Vec<Occupation>) -> Table {
        Table { skills, occupations, ..Table::default() }
    }

    /// The embedded table.
    pub fn standard(skills: Vec<Skill>, occupations: Vec<Occupation>) -> Table {
        Table { is_standard: true, ..Table::new(skills, occupations) }
    }

    pub fn position(&self, id: &SkillId) -> Option<usize> {
        self.find(&self.skills, |skill| &skill.id, id)
    }

    /// A binary search over long URIs with a common prefix is slow, and scoring one person takes a hundred of them.
    fn find<T>(&self, rows: &[T], id_of: impl Fn(&T) -> &SkillId, id: &SkillId) -> Option<usize> {
        let hints = self.hints.get_or_init(|| (0..HINTS).map(|_| AtomicU32::new(0)).collect());
        let hint = &hints[quick_hash(id.as_str().as_bytes()) as usize % HINTS];
        let at = hint.load(Relaxed) as usize;
        if rows.get(at).is_some_and(|row| id_of(row) == id) {
            return Some(at);
        }
        let at = rows.binary_search_by(|row| id_of(row).cmp(id)).ok()?;
        hint.store(at as u32, Relaxed);
        Some(at)
    }

    /// Further ids under which the same skill is known.
    pub fn same(&self, id: &SkillId) -> &[SkillId] {
        self.same.get(id).map_or(&[], Vec::as_slice)
    }

    /// The same table with what others say, the most important first: names for what it has, and what it lacks.
    pub fn with(&self, taxonomies: &[Taxonomy]) -> Table {
        let mut rows: Vec<(Skill, Option<usize>)> =
            self.skills.iter().enumerate().map(|(at, skill)| (skill.clone(), Some(at))).collect();
        let mut added: BTreeMap<&SkillId, Skill> = BTreeMap::new();
        let mut pairs: Vec<(&SkillId, &SkillId)> = Vec::new();
        for taxonomy in taxonomies {
            for (id, entry) in &taxonomy.skills {
                let namesake =
                    || self.namesake(&entry.label).inspect(|at| pairs.push((id, &self.skills[*at].id)));
                match self.position(id).or_else(namesake) {
                    Some(at) => rows[at].0.learn(entry),
                    None => added.entry(id).or_insert_with(|| Skill::imported(id.clone())).learn(entry),
                }
            }
            pairs.extend(&taxonomy.replaced);
        }
        let mut same = self.same.clone();
        for (a, b) in pairs {
            for (from, to) in [(a, b), (b, a)] {
                let known = same.entry(from.clone()).or_default();
                if from != to && !known.contains(to) {
                    known.push(to.clone());
                }
            }
        }
        // What only an earlier version had under a name of its own stays findable by it.
        rows.extend(added.into_values().map(|skill| (skill, None)));
        rows.sort_by(|(a, _), (b, _)| a.id.cmp(&b.id));
        let mut places = vec![0; self.skills.len()];
        for (place, (_, before)) in rows.iter().enumerate() {
            if let Some(before) = before {
                places[*before] = place as u32;
            }
        }
        let skills: Vec<Skill> = rows.into_iter().map(|(skill, _)| skill).collect();
        let mut table = Table { same, ..Table::new(skills, Vec::new()) };
        let mut occupations: BTreeMap<SkillId, Occupation> =
            self.occupations.iter().map(|occupation| (occupation.id.clone(), occupation.clone())).collect();
        occupations.values_mut().for_each(|occupation| occupation.move_skills(&places));
        let place = |id: &SkillId| {
            let known = std::iter::once(id).chain(table.same(id)).find_map(|id| table.position(id));
            known.map(|at| at as u32)
        };
        for (id, entry) in taxonomies.iter().flat_map(|taxonomy| &taxonomy.occupations) {
            match occupations.get_mut(id) {
                Some(known) => known.learn(entry),
                None if entry.label.is_empty() => {}
                None => {
                    occupations.insert(id.clone(), Occupation::imported(id.clone(), entry, place));
                }
            }
        }
        table.occupations = occupations.into_values().collect();
        table
    }

    /// The one skill that has a label of another classification as a name of its own. A qualifier that says no more than that it
    /// is a program is left out: `Python (Programming Language)`.
    fn namesake(&self, label: &str) -> Option<usize> {
        let folded = fold(label);
        let one = |name: &str, is_meant: fn(u8) -> bool| match self.skills_named(name) {
            Some((rank, places)) if is_meant(rank) && places.len() == 1 => places.first().copied(),
            _ => None,
        };
        one(&folded, is_own).or_else(|| {
            let plain = PROGRAMS.iter().find_map(|qualifier| folded.strip_suffix(qualifier))?;
            // Not by an everyday name: `ML (Programming Language)` is no machine learning.
            one(plain.trim_end(), |rank| {
                is_own(rank) && !matches!(rank, rank::EVERYDAY | rank::EVERYDAY_FIRST)
            })
        })
    }

    pub fn occupation(&self, id: &SkillId) -> Option<&Occupation> {
        self.occupations.get(self.find(&self.occupations, |occupation| &occupation.id, id)?)
    }

    /// The skills that a folded name means, by equally good names; and the rank of these names.
    pub fn skills_named(&self, folded: &str) -> Option<(u8, Vec<usize>)> {
        let index = self
            .skill_names
            .get_or_init(|| self.precomputed("skill-names").unwrap_or_else(|| self.index_skills()));
        let has_name = |at: usize| {
            let skill = &self.skills[at];
            let mut names = std::iter::once(skill.label.as_str()).chain(skill.alternatives.iter()).map(fold);
            names.any(|name| name == folded || unqualified(&name) == Some(folded))
        };
        best(index.find(folded).filter(|(_, at)| has_name(*at)))
    }

    /// The same of occupations.
    pub fn occupations_named(&self, folded: &str) -> Option<(u8, Vec<usize>)> {
        let index = self
            .occupation_names
            .get_or_init(|| self.precomputed("occupation-names").unwrap_or_else(|| self.index_occupations()));
        let has_name = |at: usize| {
            let occupation = &self.occupations[at];
            let names = std::iter::once(occupation.label.as_str()).chain(occupation.alternatives.iter());
            names.map(fold).any(|name| name == folded)
        };
        best(index.find(folded).filter(|(_, at)| has_name(*at)))
    }

    fn precomputed(&self, name: &str) -> Option<NameIndex> {
        self.is_standard.then(|| asset::precomputed(name))?.map(NameIndex)
    }

    fn lists(&self, name: &str, compute: fn(&Table) -> Lists) -> Lists {
        self.is_standard.then(|| Lists::precomputed(name)).flatten().unwrap_or_else(|| compute(self))
    }

    fn index_narrower(&self) -> Lists {
        let mut entries = Vec::new();
        for (at, skill) in (0..).zip(&self.skills) {
            entries.extend(skill.broader.iter().filter_map(|id| Some((self.position(id)? as u32, at))));
        }
        Lists::of(&entries, self.skills.len())
    }

    fn index_needs(&self) -> Lists {
        let mut entries = Vec::new();
        for (at, row) in (0..).zip(&self.occupations) {
            entries.extend(row.essential.iter().chain(&row.optional).map(|skill| (*skill, at)));
        }
        entries.retain(|(skill, _)| (*skill as usize) < self.skills.len());
        Lists::of(&entries, self.skills.len())
    }

    fn index_stems(&self) -> NameIndex {
        let mut entries = Vec::new();
        for (at, skill) in self.skills.iter().enumerate() {
            stems::for_each_stem(&stems::normalised(&skill.label), |stem, _| {
                entries.push((hash(stem), 0, at))
            });
        }
        NameIndex::new(entries.into_iter())
    }

    fn index_skills(&self) -> NameIndex {
        NameIndex::new(
            self.skills
                .iter()
                .enumerate()
                .flat_map(|(at, skill)| ranked(skill).map(move |(name, rank)| (name, rank, at))),
        )
    }

    fn index_occupations(&self) -> NameIndex {
        NameIndex::new(self.occupations.iter().enumerate().flat_map(|(at, occupation)| {
            let names = occupation.alternatives.iter().enumerate();
            let names = names.map(move |(i, name)| {
                let rank = if i < occupation.everyday { rank::EVERYDAY } else { rank::ALTERNATIVE };
                (hash_folded(name), rank, at)
            });
            std::iter::once((hash_folded(&occupation.label), rank::PREFERRED, at)).chain(names)
        }))
    }

    /// Skills whose labels have every stem of `text`, the shortest labels first.
    pub fn about(&self, text: &str) -> Vec<usize> {
        let index =
            self.stems.get_or_init(|| self.precomputed("label-stems").unwrap_or_else(|| self.index_stems()));
        let mut wanted = stems::stems(text);
        wanted.sort_unstable();
        wanted.dedup();
        let Some((first, others)) = wanted.split_first() else { return Vec::new() };
        let has_all = |at: &usize| {
            let found = stems::stems(&self.skills[*at].label);
            found.contains(first) && others.iter().all(|stem| found.contains(stem))
        };
        let mut found: Vec<usize> = index.find(first).map(|(_, at)| at).filter(has_all).collect();
        found.sort_by_key(|at| (self.skills[*at].kind == Kind::Group, self.skills[*at].label.len(), *at));
        found
    }

    /// The places of a skill and of those below it, nearest first, at most `max`; and whether some were cut off.
    pub fn narrower(&self, start: usize, max: usize) -> (Vec<usize>, bool) {
        let below = self.narrower.get_or_init(|| self.lists("narrower", Table::index_narrower));
        let (mut found, mut seen, mut queue) = (Vec::new(), BTreeSet::from([start]), VecDeque::from([start]));
        while let Some(at) = queue.pop_front() {
            if found.len() == max {
                return (found, true);
            }
            found.push(at);
            queue.extend(
                below.get(at).iter().map(|child| *child as usize).filter(|child| seen.insert(*child)),
            );
        }
        (found, false)
    }

    /// Occupations that need a skill, be it essentially or not.
    pub fn needed_by(&self, at: usize) -> &[u32] {
        self.needed_by.get_or_init(|| self.lists("needed-by", Table::index_needs)).get(at)
    }
}

/// Hashes of a skill's names with their ranks.
fn ranked(skill: &Skill) -> impl Iterator<Item = (u64, u8)> {
    let preferred = match skill.kind {
        _ if skill.is_first => rank::PREFERRED_FIRST,
        Kind::Group => rank::PREFERRED_GROUP,
        _ => rank::PREFERRED,
    };
    let alternative = match skill.kind {
        Kind::Unstated => rank::ALTERNATIVE_OF_TABLE,
        _ if skill.is_first => rank::ALTERNATIVE_FIRST,
        _ => rank::ALTERNATIVE,
    };
    let everyday = if skill.is_first { rank::EVERYDAY_FIRST } else { rank::EVERYDAY };
    let names = skill
        .alternatives
        .iter()
        .enumerate()
        .map(move |(i, name)| (name, if i < skill.everyday { everyday } else { alternative }));
    std::iter::once((skill.label.as_str(), preferred)).chain(names).flat_map(|(name, rank)| {
        let short = name.ends_with(')').then(|| fold(name));
        let short = short.as_deref().and_then(unqualified).map(|short| (hash(short), rank::UNQUALIFIED));
        std::iter::once((hash_folded(name), rank)).chain(short)
    })
}

/// The places of the best rank.
fn best(found: impl Iterator<Item = (u8, usize)>) -> Option<(u8, Vec<usize>)> {
    let mut found = found.peekable();
    let best = found.peek()?.0;
    let places = found.take_while(|(rank, _)| *rank == best).map(|(_, at)| at).collect();
    Some((best, places))
}

/// Whether names of this rank are a skill's own; the others are what a classification lists, too.
pub(super) const fn is_own(rank: u8) -> bool {
    rank <= rank::UNQUALIFIED
}

#[cfg(test)]
mod tests {
    use crate::{asset::assert_precomputed, vocabulary::standard};

    #[test]
    fn the_precomputed_names_are_those_of_the_taxonomy() {
        let (table, _) = standard::parse();
        assert_precomputed("skill-names", &table.index_skills().0);
        assert_precomputed("occupation-names", &table.index_occupations().0);
        assert_precomputed("label-stems", &table.index_stems().0);
        table.index_narrower().assert_precomputed("narrower");
        table.index_needs().assert_precomputed("needed-by");
    }
}
