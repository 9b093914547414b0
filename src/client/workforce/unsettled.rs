//! The people whose occupation is unknown, and which of them could fill a shortfall.

use std::{
    cell::{LazyCell, OnceCell},
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{linking::Embedding, skill::SkillId, vocabulary::Vocabulary};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    census::{Census, Group, own_id},
    sources::Mapped,
};
use crate::{
    api::workforce::{NameKind, name_key},
    readers::staff::naming::NameState,
    taxonomies::job_titles::{self, Family, Speller},
};

/// An occupation is a department's main work if one in so many of its settled staff has it.
const MAIN_WORK: u32 = 4;
/// The largest unsettled titles of a map that are read. The others count by their department alone.
const READ: usize = 2000;
/// The largest titles that describe a department, and how many of them its name weighs as.
const DESCRIBING: usize = 12;
const NAME_WEIGHT: usize = 4;

/// How far the job titles of one staff are settled.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct TitleProgress {
    pub organisation: String,
    pub people: u32,
    pub with_occupation: u32,
    /// The same in percent, rounded down.
    pub percent: u64,
    /// People whose title awaits an answer. The rest have no title, or one that was settled as no occupation.
    pub unsettled: u32,
}

impl TitleProgress {
    /// `None` for a map without job titles.
    pub fn of(map: &Mapped) -> Option<TitleProgress> {
        let Census { side, groups, .. } = &map.census;
        let with_occupation: u32 =
            groups.iter().filter(|group| group.occupation().is_some()).map(|group| group.people).sum();
        groups.iter().any(|group| group.job.is_some()).then(|| TitleProgress {
            organisation: side.organisation.clone(),
            people: side.people,
            with_occupation,
            percent: 100 * u64::from(with_occupation) / u64::from(side.people.max(1)),
            unsettled: open_groups(map).iter().map(|group| group.people).sum(),
        })
    }
}

/// People with an unsettled job title.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct UnsettledTitle {
    pub title: String,
    pub people: u32,
}

impl UnsettledTitle {
    /// Largest first.
    pub(super) fn of(groups: &[&Group]) -> Vec<UnsettledTitle> {
        let mut titles = BTreeMap::<&str, u32>::new();
        groups.iter().for_each(|group| *titles.entry(&group.title).or_default() += group.people);
        let mut all: Vec<_> = titles
            .into_iter()
            .map(|(title, people)| UnsettledTitle { title: title.to_owned(), people })
            .collect();
        all.sort_by_key(|one| Reverse(one.people));
        all
    }
}

/// Largest first.
fn open_groups(map: &Mapped) -> Vec<&Group> {
    let open =
        map.view.names().iter().filter(|row| row.kind == NameKind::Title && row.state == NameState::Open);
    let ids: BTreeSet<SkillId> = open.filter_map(|row| own_id(&row.name)).collect();
    let groups = map.census.groups.iter();
    let mut groups: Vec<&Group> =
        groups.filter(|group| group.job.as_ref().is_some_and(|job| ids.contains(job))).collect();
    groups.sort_by_key(|group| Reverse(group.people));
    groups
}

/// The speller that knows the titles and departments of these staffs.
pub(super) fn speller<'m>(staffs: impl Iterator<Item = &'m Census>, vocabulary: &Vocabulary) -> Speller {
    let groups = staffs.flat_map(|census| &census.groups);
    Speller::new(groups.flat_map(|group| [group.title.as_str(), group.department.as_str()]), vocabulary)
}

/// The main occupations of each department.
pub(super) struct Departments<'m> {
    census: &'m Census,
    main: BTreeMap<&'m str, Vec<&'m SkillId>>,
    /// For each title, its largest group.
    largest: BTreeMap<String, (u32, &'m str)>,
}

impl<'m> Departments<'m> {
    pub fn of(census: &'m Census) -> Self {
        let mut counts = BTreeMap::<&'m str, BTreeMap<&'m SkillId, u32>>::new();
        let mut largest = BTreeMap::<String, (u32, &'m str)>::new();
        for group in census.groups.iter().filter(|group| !group.department.is_empty()) {
            let department = group.department.as_str();
            if let Some(job) = group.occupation() {
                *counts.entry(department).or_default().entry(job).or_default() += group.people;
            } else {
                let known = largest.entry(name_key(&group.title)).or_default();
                *known = (*known).max((group.people, department));
            }
        }
        let mut main = BTreeMap::new();
        for (department, mut jobs) in counts {
            let staff: u32 = jobs.values().sum();
            jobs.retain(|_, people| *people >= staff.div_ceil(MAIN_WORK));
            main.insert(department, Vec::from_iter(jobs.into_keys()));
        }
        Departments { census, main, largest }
    }

    pub fn main(&self, department: &str) -> Vec<&'m SkillId> {
        self.main.get(department).cloned().unwrap_or_default()
    }

    /// Those of the department in which most holders of a title work.
    pub fn beside(&self, title: &str) -> Vec<&'m SkillId> {
        self.largest.get(&name_key(title)).map(|(_, department)| self.main(department)).unwrap_or_default()
    }

    /// What that department is about, by its name and its largest titles.
    pub fn gist(&self, title: &str, speller: &Speller) -> Option<Embedding> {
        let &(_, department) = self.largest.get(&name_key(title))?;
        let mut groups =
            Vec::from_iter(self.census.groups.iter().filter(|group| group.department == department));
        groups.sort_by_key(|group| Reverse(group.people));
        let texts =
            groups.iter().take(DESCRIBING).map(|group| group.title.as_str()).chain([department; NAME_WEIGHT]);
        let texts = Vec::from_iter(texts.map(|text| job_titles::plain(&speller.in_full(text))));
        Some(Embedding::of_sentences(texts.iter().map(String::as_str)))
    }
}

/// The unsettled groups of a map, by the occupations that their titles or their departments suggest.
pub(super) struct Unsettled<'m> {
    census: &'m Census,
    groups: Vec<&'m Group>,
    /// Positions in `groups`.
    by_occupation: OnceCell<BTreeMap<SkillId, Vec<usize>>>,
}

impl<'m> Unsettled<'m> {
    pub fn of(map: &'m Mapped) -> Self {
        Unsettled { census: &map.census, groups: open_groups(map), by_occupation: OnceCell::new() }
    }

    /// The groups that may have an occupation that fits.
    pub fn plausible(&self, fits: impl Fn(&SkillId) -> bool, vocabulary: &Vocabulary) -> Vec<&'m Group> {
        let all = self.by_occupation.get_or_init(|| self.read(vocabulary));
        let found: BTreeSet<&usize> =
            all.iter().filter(|(job, _)| fits(job)).flat_map(|(_, at)| at).collect();
        found.into_iter().map(|at| self.groups[*at]).collect()
    }

    fn read(&self, vocabulary: &Vocabulary) -> BTreeMap<SkillId, Vec<usize>> {
        let departments = Departments::of(self.census);
        let speller = LazyCell::new(|| speller(std::iter::once(self.census), vocabulary));
        let (mut all, mut titles) = (BTreeMap::<SkillId, Vec<usize>>::new(), BTreeMap::new());
        for (at, group) in self.groups.iter().enumerate() {
            let is_read = titles.len() < READ;
            let likely: &Vec<SkillId> = titles.entry(&group.title).or_insert_with(|| {
                if is_read {
                    Family::of(&speller.in_full(&group.title)).likely(vocabulary)
                } else {
                    Vec::new()
                }
            });
            for job in likely.iter().chain(departments.main(&group.department)) {
                all.entry(job.clone()).or_default().push(at);
            }
        }
        all
    }
}
