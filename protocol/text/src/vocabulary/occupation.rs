//! Occupations: what people call their work, and the skills that it needs.

use super::{Names, Skill, Vocabulary, import::OccupationEntry, names::fold};
use crate::skill::SkillId;

/// An occupation with its skills.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Occupation {
    /// Its URI.
    pub id: SkillId,
    /// The preferred label.
    pub label: String,
    /// Further names.
    pub alternatives: Names,
    /// How many of these people say; they come first.
    pub(super) everyday: usize,
    /// Places of the skills that it needs.
    pub(super) essential: Vec<u32>,
    /// Places of those that are of use.
    pub(super) optional: Vec<u32>,
    /// Places of the technologies that employers ask for.
    pub(super) tools: Vec<u32>,
}

impl Occupation {
    /// The further names that people say.
    pub(crate) fn everyday_names(&self) -> impl Iterator<Item = &str> {
        self.alternatives.iter().take(self.everyday)
    }

    /// One that a classification adds; `place` is where a skill stands.
    pub(super) fn imported(
        id: SkillId,
        entry: &OccupationEntry,
        place: impl Fn(&SkillId) -> Option<u32>,
    ) -> Occupation {
        let places = |ids: &[SkillId]| {
            let mut places: Vec<u32> = ids.iter().filter_map(&place).collect();
            places.sort_unstable();
            places.dedup();
            places
        };
        Occupation {
            id,
            label: entry.label.clone(),
            alternatives: Names::default().with([], entry.names.iter().map(String::as_str)),
            everyday: 0,
            essential: places(&entry.essential),
            optional: places(&entry.optional),
            tools: Vec::new(),
        }
    }

    /// Takes further names, the label of another language first.
    pub(super) fn learn(&mut self, entry: &OccupationEntry) {
        let is_new = !entry.label.is_empty() && entry.label != self.label;
        self.alternatives = self
            .alternatives
            .with(is_new.then_some(entry.label.as_str()), entry.names.iter().map(String::as_str));
        self.everyday += usize::from(is_new);
    }

    /// Its skills stand elsewhere: `places` says where each went.
    pub(super) fn move_skills(&mut self, places: &[u32]) {
        for list in [&mut self.essential, &mut self.optional, &mut self.tools] {
            for place in list.iter_mut() {
                *place = places.get(*place as usize).copied().unwrap_or(u32::MAX);
            }
        }
    }
}

impl Vocabulary {
    /// Every occupation, by ascending id.
    pub fn occupations(&self) -> &[Occupation] {
        &self.table().occupations
    }

    /// The occupation of this id.
    pub fn occupation(&self, id: &SkillId) -> Option<&Occupation> {
        self.table().occupation(id)
    }

    /// Whether an occupation is called so.
    pub fn is_occupation(&self, name: &str) -> bool {
        self.table().occupations_named(&fold(name)).is_some()
    }

    /// The skills that an occupation needs, by ascending id.
    pub fn essential<'a>(&'a self, occupation: &'a Occupation) -> impl Iterator<Item = &'a Skill> {
        self.at(&occupation.essential)
    }

    /// Those that are of use in it.
    pub fn optional<'a>(&'a self, occupation: &'a Occupation) -> impl Iterator<Item = &'a Skill> {
        self.at(&occupation.optional)
    }

    /// The technologies that its employers ask for.
    pub fn tools<'a>(&'a self, occupation: &'a Occupation) -> impl Iterator<Item = &'a Skill> {
        self.at(&occupation.tools)
    }

    /// How alike two skills are by the occupations that need them, in thousandths: the occupations that need both, beside
    /// those that need one. Two skills of a single occupation have little in common for all that is known.
    pub fn kinship(&self, a: &SkillId, b: &SkillId) -> u32 {
        let table = self.table();
        let (Some(a), Some(b)) = (table.position(a), table.position(b)) else { return 0 };
        let (a, b) = (table.needed_by(a), table.needed_by(b));
        let both = a.iter().filter(|occupation| b.binary_search(occupation).is_ok()).count();
        kinship(both, a.len(), b.len())
    }

    /// The skills most akin to one, best first, at most `max`, with their kinship.
    pub fn akin(&self, id: &SkillId, max: usize) -> Vec<(&Skill, u32)> {
        let table = self.table();
        let Some(start) = table.position(id) else { return Vec::new() };
        let needed_by = table.needed_by(start);
        let mut together = std::collections::BTreeMap::<u32, usize>::new();
        for occupation in needed_by.iter().filter_map(|at| table.occupations.get(*at as usize)) {
            for skill in occupation.essential.iter().chain(&occupation.optional) {
                *together.entry(*skill).or_default() += 1;
            }
        }
        let kin = |(at, both): (u32, usize)| {
            let kinship = kinship(both, needed_by.len(), table.needed_by(at as usize).len());
            (at as usize != start).then_some((std::cmp::Reverse(kinship), at as usize))
        };
        let mut found: Vec<_> = together.into_iter().filter_map(kin).collect();
        found.sort_unstable();
        found.into_iter().take(max).map(|(kinship, at)| (&table.skills[at], kinship.0)).collect()
    }

    fn at<'a>(&'a self, places: &'a [u32]) -> impl Iterator<Item = &'a Skill> {
        places.iter().filter_map(|place| self.table().skills.get(*place as usize))
    }
}

/// The cosine of two sets, each taken for two larger than it is.
fn kinship(both: usize, a: usize, b: usize) -> u32 {
    let (both, a, b) = (both as u64, a as u64 + 2, b as u64 + 2);
    u32::try_from((1_000_000 * both * both / (a * b)).isqrt()).unwrap_or(1000)
}
