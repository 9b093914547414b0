//! The questions that settle the names of one or two maps. One question covers a family of job titles.

use std::{
    cell::LazyCell,
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{skill::SkillId, vocabulary::Vocabulary};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    analysis::WHOLE,
    sources::Mapped,
    unsettled::{self, Departments},
};
use crate::{
    api::workforce::{NameKind, name_key},
    readers::staff::naming::{NameRow, NameState},
    taxonomies::job_titles::Family,
};

/// The most names in one question.
const NAMES: usize = 40;
/// The largest families that are read and compared. Each costs a search of the taxonomy.
const COMPARED: usize = 600;
/// Those among them that are read again with their department.
const PLACED: usize = 100;
const SUGGESTIONS: usize = 8;

/// Names that probably mean the same.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct NameQuestion {
    /// At least one. The first names the question.
    pub names: Vec<NameRow>,
    pub people: usize,
    /// What they may mean, best first.
    pub suggestions: Vec<String>,
    /// For each name, the organisations that have it. It is empty for a single map.
    pub organisations: BTreeMap<String, BTreeSet<String>>,
    /// The sum of its shares of each staff, so that a small organisation is asked about beside a large one.
    #[serde(skip)]
    share: u64,
}

impl NameQuestion {
    /// The organisations that have one of its names, where two are compared.
    pub fn holders(&self, row: &NameRow) -> Option<String> {
        self.organisations.get(&row.name).map(|all| Vec::from_iter(all.iter().cloned()).join(", "))
    }

    fn absorb(&mut self, other: NameQuestion) {
        self.names.extend(other.names);
        self.organisations.extend(other.organisations);
        self.people += other.people;
        self.share += other.share;
    }

    fn has_room_for(&self, other: &NameQuestion) -> bool {
        self.names.len() + other.names.len() <= NAMES
    }
}

/// The questions about unsettled names that contain `text`, largest first. Each title of `apart` has its own.
pub fn open(
    maps: &[Mapped],
    text: &str,
    apart: &BTreeSet<String>,
    vocabulary: &Vocabulary,
) -> Vec<NameQuestion> {
    let speller = LazyCell::new(|| unsettled::speller(maps.iter().map(|map| &map.census), vocabulary));
    let family = |row: &NameRow| {
        (row.kind == NameKind::Title).then(|| (Family::of(&speller.in_full(&row.name)), apart.get(&row.name)))
    };
    let is_apart = |question: &NameQuestion| apart.contains(&question.names[0].name);
    let families = grouped(names(maps, text, |row| row.state == NameState::Open), family);
    let (mut titles, mut all) = (Vec::<(Family, Vec<SkillId>, NameQuestion)>::new(), Vec::new());
    for (rank, (family, question)) in families.into_iter().enumerate() {
        let Some((family, _)) = family.filter(|_| rank < COMPARED) else {
            all.push(question);
            continue;
        };
        let likely = family.likely(vocabulary);
        let larger = titles.iter().position(|(other, theirs, larger)| {
            let compared = if family.has_same_role(other) { likely.len() } else { 1 };
            likely.iter().take(compared).any(|id| theirs.contains(id))
                && family.resembles(other)
                && larger.has_room_for(&question)
                && !is_apart(larger)
                && !is_apart(&question)
        });
        match larger {
            Some(at) => titles[at].2.absorb(question),
            None => titles.push((family, likely, question)),
        }
    }
    let departments: Vec<_> = maps.iter().map(|map| Departments::of(&map.census)).collect();
    for (rank, (family, mut likely, mut question)) in titles.into_iter().enumerate() {
        let beside: Vec<&SkillId> =
            departments.iter().flat_map(|all| all.beside(&question.names[0].name)).collect();
        likely.sort_by_key(|id| !beside.contains(&id));
        let places = departments.iter().filter(|_| rank < PLACED);
        let gist = places.filter_map(|all| all.gist(&question.names[0].name, &speller)).next();
        let placed = gist.map(|gist| family.likely_in(&gist)).unwrap_or_default();
        question.suggestions.clear();
        for label in likely.iter().chain(beside).chain(&placed).map(|id| vocabulary.label(id).to_owned()) {
            if question.suggestions.len() < SUGGESTIONS && !question.suggestions.contains(&label) {
                question.suggestions.push(label);
            }
        }
        all.push(question);
    }
    all.sort_by_key(|question| Reverse(question.share));
    all
}

/// The names with a meaning, largest first, for correction. The taxonomy's own skill names are listed only in a search.
pub fn answered(maps: &[Mapped], text: &str) -> Vec<NameQuestion> {
    let is_listed = |row: &NameRow| {
        row.state != NameState::Open
            && (row.state != NameState::Exact || row.kind == NameKind::Title || !text.is_empty())
    };
    let meaning = |row: &NameRow| {
        (row.kind == NameKind::Title && row.department.is_none())
            .then(|| (row.label.clone(), (row.state != NameState::Settled).then(|| Family::of(&row.name))))
    };
    grouped(names(maps, text, is_listed), meaning).into_iter().map(|(_, question)| question).collect()
}

/// Each distinct name as a question of its own, largest first.
fn names(maps: &[Mapped], text: &str, is_wanted: impl Fn(&NameRow) -> bool) -> Vec<NameQuestion> {
    let (mut all, text) = (BTreeMap::new(), name_key(text));
    for map in maps {
        for row in map.view.names().iter().filter(|row| is_wanted(row) && name_key(&row.name).contains(&text))
        {
            let key = (row.kind, name_key(&row.name), row.department.as_deref().map(name_key));
            let question = all.entry(key).or_insert_with(|| NameQuestion {
                names: vec![row.clone()],
                people: 0,
                suggestions: row.suggestions.clone(),
                organisations: BTreeMap::new(),
                share: 0,
            });
            if maps.len() > 1 {
                let holders = question.organisations.entry(question.names[0].name.clone()).or_default();
                holders.insert(map.census.side.organisation.clone());
            }
            question.people += row.count;
            question.share += WHOLE * row.count as u64 / u64::from(map.census.side.people.max(1));
            question.names[0].count = question.people;
            question.names[0].departments.extend(row.departments.iter().cloned());
        }
    }
    let mut all: Vec<NameQuestion> = all.into_values().collect();
    all.sort_by_key(|question| Reverse(question.share));
    all
}

/// Joins the questions that have the same key. Those without one stay alone.
fn grouped<K: Clone + Ord>(
    questions: Vec<NameQuestion>,
    key_of: impl Fn(&NameRow) -> Option<K>,
) -> Vec<(Option<K>, NameQuestion)> {
    let (mut all, mut places) = (Vec::<(Option<K>, NameQuestion)>::new(), BTreeMap::<K, usize>::new());
    for question in questions {
        let key = key_of(&question.names[0]);
        let place = key.as_ref().and_then(|key| places.get(key).copied());
        match place.filter(|at| all[*at].1.has_room_for(&question)) {
            Some(at) => all[at].1.absorb(question),
            None => {
                places.extend(key.clone().map(|key| (key, all.len())));
                all.push((key, question));
            }
        }
    }
    all.sort_by_key(|(_, question)| Reverse(question.share));
    all
}
