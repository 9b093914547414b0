//! One number for each skill and occupation that somebody claims, across all segments, so that a query's tables are arrays.
//!
//! Only what the vocabulary knows gets a number of its own: made-up URIs cannot grow the table.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    ops::Bound,
    sync::{Arc, Mutex, OnceLock, PoisonError},
};

use knackmesh_protocol::{
    ranking::{Concept, Focus, Hint, PackedConcept, WEIGHTS_VERSION_4, WorkRole},
    skill::SkillId,
    summary::Summary,
    vocabulary::Vocabulary,
    wording::{self, Key, Words},
};

/// The number that everything shares which the vocabulary does not know.
pub(super) const UNKNOWN: u32 = 0;

/// The numbered skills and occupations.
pub(super) struct Concepts {
    vocabulary: Arc<Vocabulary>,
    numbers: HashMap<Box<str>, u32>,
    /// From number 1 on, each with its meaning once a job asked for it.
    known: Vec<(SkillId, OnceLock<Concept>)>,
    /// By number, as far as there were any at the last job.
    packed: Mutex<Arc<Vec<PackedConcept>>>,
    /// Ascending.
    hinting: Vec<u32>,
    /// The numbers whose labels yield a key, ascending; as far as `worded` of them.
    by_key: BTreeMap<String, Vec<u32>>,
    worded: usize,
}

impl Concepts {
    pub fn new(vocabulary: Arc<Vocabulary>) -> Self {
        Concepts {
            vocabulary,
            numbers: HashMap::new(),
            known: Vec::new(),
            packed: Mutex::default(),
            hinting: Vec::new(),
            by_key: BTreeMap::new(),
            worded: 0,
        }
    }

    pub fn vocabulary(&self) -> &Vocabulary {
        &self.vocabulary
    }

    /// All numbers are below this.
    pub fn count(&self) -> usize {
        self.known.len() + 1
    }

    /// The number of a claimed URI, which gets one if it has none yet.
    pub fn enter(&mut self, uri: &str) -> u32 {
        if let Some(number) = self.numbers.get(uri) {
            return *number;
        }
        let Some(id) = uri.parse().ok().filter(|id| Concept::is_known(id, &self.vocabulary)) else {
            return UNKNOWN;
        };
        let number = self.count() as u32;
        self.hinting.extend(Hint::is_given_by(&id).then_some(number));
        self.known.push((id, OnceLock::new()));
        self.numbers.insert(uri.into(), number);
        number
    }

    /// The number of `id`, if it has one of its own.
    pub fn number(&self, id: &SkillId) -> Option<u32> {
        self.numbers.get(id.as_str()).copied()
    }

    /// The numbers of occupations and licences: see [`Hint::is_given_by`].
    pub fn hinting(&self) -> &[u32] {
        &self.hinting
    }

    pub fn id(&self, number: u32) -> Option<&SkillId> {
        self.entry(number).map(|(id, _)| id)
    }

    /// What a number means for jobs; `None` for what the vocabulary does not know.
    pub fn meaning(&self, number: u32) -> Option<&Concept> {
        self.entry(number).map(|(id, meaning)| meaning.get_or_init(|| Concept::of(id, &self.vocabulary)))
    }

    /// The meaning of every number, side by side.
    pub fn packed(&self) -> Arc<Vec<PackedConcept>> {
        let mut packed = self.packed.lock().unwrap_or_else(PoisonError::into_inner);
        for number in packed.len()..self.count() {
            let meaning = self.id(number as u32).map(|id| Concept::of(id, &self.vocabulary));
            Arc::make_mut(&mut packed).push(meaning.unwrap_or_else(|| Concept::unknown(false)).packed());
        }
        packed.clone()
    }

    /// The focus of a person's stated work; `None` under a ranking without jobs.
    pub fn focus(&mut self, summary: &Summary) -> Option<Focus> {
        if self.vocabulary.weights() < WEIGHTS_VERSION_4 {
            return None;
        }
        let claims = summary.content().claims();
        let has_occupation = claims.iter().any(|claim| claim.skill().is_occupation());
        let is_part = |skill: &SkillId| WorkRole::of(skill.is_occupation(), has_occupation) != WorkRole::None;
        let mut parts = Vec::new();
        for claim in claims.iter().filter(|claim| is_part(claim.skill())) {
            let number = self.enter(claim.skill().as_str());
            let unknown = || Concept::unknown(claim.skill().is_occupation());
            parts.push((self.meaning(number).cloned().unwrap_or_else(unknown), claim.counted_level().get()));
        }
        Some(Focus::of(parts.iter().map(|(concept, level)| (concept, *level))))
    }

    fn entry(&self, number: u32) -> Option<&(SkillId, OnceLock<Concept>)> {
        self.known.get(number.checked_sub(1)? as usize)
    }

    pub fn has_read_labels(&self) -> bool {
        self.worded == self.known.len()
    }

    /// Tokenises the labels that came since the last call, for [`Concepts::labelled`].
    pub fn read_labels(&mut self) {
        for (number, (id, _)) in (1..).zip(&self.known).skip(self.worded) {
            let Some(skill) = self.vocabulary.get(id) else { continue };
            wording::for_each_key(&skill.label, |key| {
                let numbers = self.by_key.entry(key.to_owned()).or_default();
                if numbers.last() != Some(&number) {
                    numbers.push(number);
                }
            });
        }
        self.worded = self.known.len();
    }

    /// The skills in whose labels the words occur.
    pub fn labelled(&self, words: &Words) -> Vec<&SkillId> {
        let meeting = |key: &Key| -> BTreeSet<u32> {
            let from = self.by_key.range::<str, _>((Bound::Included(key.prefix()), Bound::Unbounded));
            let near = from.take_while(|(own, _)| own.starts_with(key.prefix()));
            near.filter(|(own, _)| key.is_met_by(own)).flat_map(|(_, numbers)| numbers).copied().collect()
        };
        let all = words.keys().iter().map(meeting).reduce(|all, next| &all & &next);
        all.into_iter().flatten().filter_map(|number| self.id(number)).collect()
    }
}
