//! Everything that a person's claims count for: themselves, related skills, and what an occupation or licence suggests.
//!
//! Gaps, paths, demand and applications all ask this module, so they agree on which needs are met.

use std::{collections::BTreeMap, fmt};

use serde::Serialize;

use super::{Course, Gain, Holding, Need, gap::credit};
use crate::{
    linking::Embedding,
    skill::{Level, SkillId, Tier},
    text::counted,
    vocabulary::{Kind, Vocabulary, licence},
};

/// The factor of an exact match.
pub(super) const FULL: u32 = 1000;
/// The factor of a skill that is typical of a stated occupation or licence.
const TYPICAL: u32 = 400;

/// The factor of a neighbouring occupation, before the job's skills corroborate it.
const NEIGHBOURING: u32 = 250;
const NEIGHBOUR: &str = "a neighbouring occupation";
/// The cosine, in thousandths, from which occupations without a relation are neighbours. About one pair in 100 reaches it.
const NEIGHBOUR_COSINE: i32 = 400;
/// The factor of an occupation that is not stated, but shown by a licence to practise it or by corroborating skills.
pub(super) const SHOWN: u32 = 800;

/// Occupations, by label, and the assisting ones whose work they include. Model-labelled.
const INCLUDED_WORK: [(&[&str], &[&str]); 6] = [
    (
        &["nurse responsible for general care", "specialist nurse"],
        &["healthcare assistant", "nurse assistant", "home care aide"],
    ),
    (&["chef", "head chef", "cook"], &["kitchen assistant"]),
    (&["accountant"], &["bookkeeper", "accounting assistant"]),
    (&["pharmacist"], &["pharmacy assistant"]),
    (&["primary school teacher"], &["primary school teaching assistant"]),
    (&["secondary school teacher"], &["secondary school teaching assistant"]),
];

/// How a claim bears on a skill.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// It is that skill.
    Exact,
    /// It can stand in for the skill, and so meet a need.
    Substitute,
    /// It is related, and earns partial credit.
    Related,
    /// It is an occupation or licence whose holders typically have the skill; partial credit.
    Typical,
}

/// A claim that counts for a skill.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Credit<'a> {
    /// The claim.
    pub held: &'a Holding,
    /// How it counts.
    pub basis: Basis,
    /// Its worth in thousandths of an exact match.
    pub factor: u32,
    /// Why, in words; empty for an exact match.
    pub reason: &'static str,
}

impl Credit<'_> {
    /// Whether it meets a need, given the level and tier.
    pub fn can_meet(&self) -> bool {
        matches!(self.basis, Basis::Exact | Basis::Substitute)
    }

    /// Whether it meets the need for which it was found.
    pub fn meets(&self, need: &Need) -> bool {
        self.reaches(need.level, need.tier)
    }

    pub(super) fn reaches(&self, level: Level, tier: Tier) -> bool {
        self.can_meet() && self.level() >= level && self.held.tier >= tier
    }

    pub(super) fn level(&self) -> Level {
        if has_levels(&self.held.skill) { self.held.level } else { Level::MAX }
    }

    pub(super) fn points(&self, share: u64, level: Level, tier: Tier) -> u64 {
        credit(share, self.level(), self.held.tier, (level, tier)) * u64::from(self.factor) / u64::from(FULL)
    }
}

/// A person's claims, indexed by what they count for. Build it once for any number of roles.
#[derive(Clone, Debug)]
pub struct Coverage<'a> {
    pub(super) vocabulary: &'a Vocabulary,
    credits: BTreeMap<&'a SkillId, Vec<Credit<'a>>>,
    /// The occupations of the highest level.
    main: Vec<&'a Holding>,
}

/// How many of a job's requirements somebody meets. Candidates and recruiters read the same count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct RequirementCount {
    /// Those that are met.
    pub met: usize,
    /// The required skills and licences. The job's occupation is not counted.
    pub required: usize,
}

impl FromIterator<bool> for RequirementCount {
    /// From whether each requirement is met.
    fn from_iter<I: IntoIterator<Item = bool>>(are_met: I) -> Self {
        are_met.into_iter().fold(Self::default(), |count, is_met| RequirementCount {
            met: count.met + usize::from(is_met),
            required: count.required + 1,
        })
    }
}

impl fmt::Display for RequirementCount {
    /// `7 of 10 requirements`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {}", self.met, counted(self.required, "requirement"))
    }
}

impl<'a> Coverage<'a> {
    /// Indexes `holdings`.
    pub fn new(holdings: &'a [Holding], vocabulary: &'a Vocabulary) -> Self {
        let mut credits: BTreeMap<&SkillId, Vec<Credit<'_>>> = BTreeMap::new();
        let main_level =
            holdings.iter().filter(|held| held.skill.is_occupation()).map(|held| held.level).max();
        for held in holdings {
            // A lesser occupation is often a second reading of a title: its neighbours are two guesses away.
            let is_lesser = held.skill.is_occupation() && Some(held.level) < main_level;
            let mut add = |skill, basis, factor, reason| {
                credits.entry(skill).or_default().push(Credit { held, basis, factor, reason });
            };
            add(&held.skill, Basis::Exact, FULL, "");
            for (skill, relation) in vocabulary.covered_by(&held.skill) {
                if relation.is_substitute() && !is_lesser {
                    add(skill, Basis::Substitute, relation.factor, relation.reason);
                } else if skill.is_occupation() {
                    add(skill, Basis::Related, NEIGHBOURING, NEIGHBOUR);
                } else {
                    add(skill, Basis::Related, relation.factor, relation.reason);
                }
            }
            if let Some(occupation) = vocabulary.occupation(&held.skill) {
                for assisting in included_work(&occupation.label, vocabulary).filter(|_| !is_lesser) {
                    add(assisting, Basis::Substitute, SHOWN, "includes that work");
                }
                for skill in
                    vocabulary.essential(occupation).filter(|skill| is_presumable(&skill.id, vocabulary))
                {
                    add(&skill.id, Basis::Typical, TYPICAL, "typical of that occupation");
                }
            }
            if let Some(licence) = licence::get(&held.skill) {
                for skill in licence.skills.iter().chain(&licence.occupations) {
                    add(skill, Basis::Typical, TYPICAL, "typical of its holders");
                }
                for occupation in licence.occupations.iter().filter(|_| licence.is_statutory) {
                    add(occupation, Basis::Substitute, SHOWN, "a licence for that work");
                }
                for included in vocabulary.get(&held.skill).into_iter().flat_map(|entry| &entry.broader) {
                    add(included, Basis::Substitute, FULL, "includes it");
                }
            }
        }
        let main =
            holdings.iter().filter(|held| held.skill.is_occupation() && Some(held.level) == main_level);
        Coverage { vocabulary, credits, main: main.collect() }
    }

    /// How many of `needs` are met, occupations aside.
    pub fn count(&self, needs: &[Need]) -> RequirementCount {
        needs.iter().filter(|need| !need.is_occupation()).map(|need| self.meeting(need).is_some()).collect()
    }

    /// The credit for an occupation to which no claim has a relation, if it is in the field of a main one.
    pub(super) fn neighbouring(&self, asked: &SkillId) -> Option<Credit<'a>> {
        // This credit meets no need, and would cost the phone app the download of all occupations' embeddings.
        if cfg!(target_os = "wasi") {
            return None;
        }
        if self.main.is_empty() || !asked.is_occupation() || !self.credits_for(asked).is_empty() {
            return None;
        }
        let vector = |id: &SkillId| Embedding::of_concept(id, self.vocabulary);
        let work = vector(asked);
        let held =
            self.main.iter().copied().find(|held| vector(&held.skill).cosine(&work) >= NEIGHBOUR_COSINE)?;
        Some(Credit { held, basis: Basis::Related, factor: NEIGHBOURING, reason: NEIGHBOUR })
    }

    /// The claims that count for any of `skills`.
    pub fn credits(&self, skills: &[SkillId]) -> impl DoubleEndedIterator<Item = Credit<'a>> {
        skills.iter().filter_map(|skill| self.credits.get(skill)).flatten().copied()
    }

    pub(super) fn credits_for(&self, skill: &SkillId) -> &[Credit<'a>] {
        self.credits.get(skill).map_or(&[], Vec::as_slice)
    }

    /// The claim that meets a need most exactly.
    pub fn meeting(&self, need: &Need) -> Option<Credit<'a>> {
        self.credits(&need.any_of).filter(|credit| credit.meets(need)).max_by_key(|credit| credit.factor)
    }

    /// The claims and all that they stand in for, as input to [`path`](super::path()) and [`demand`](super::demand()).
    pub fn holdings(&self) -> Vec<Holding> {
        let all = self
            .credits
            .iter()
            .flat_map(|(skill, credits)| credits.iter().map(move |credit| (*skill, credit)));
        all.filter(|(_, credit)| credit.can_meet())
            .map(|(skill, credit)| Holding {
                skill: skill.clone(),
                level: credit.level(),
                tier: credit.held.tier,
                is_assumed: credit.held.stated_level() != Some(credit.level()),
            })
            .collect()
    }
}

fn included_work<'a>(label: &'a str, vocabulary: &'a Vocabulary) -> impl Iterator<Item = &'a SkillId> {
    let rows = INCLUDED_WORK.into_iter().filter(move |(held, _)| held.contains(&label));
    rows.flat_map(|(_, labels)| {
        vocabulary.occupations().iter().filter(move |one| labels.contains(&one.label.as_str()))
    })
    .map(|one| &one.id)
}

impl Gain {
    /// What somebody holds after the course.
    pub fn holding(&self) -> Holding {
        Holding::new(self.skill.clone(), self.level, Tier::Issuer)
    }
}

impl Course {
    /// The same course, also gaining everything that its gains stand in for.
    pub fn with_substitutes(self, vocabulary: &Vocabulary) -> Course {
        let gained: Vec<Holding> = self.gains.iter().map(Gain::holding).collect();
        let covered = Coverage::new(&gained, vocabulary).holdings().into_iter();
        Course { gains: covered.map(|held| Gain { skill: held.skill, level: held.level }).collect(), ..self }
    }
}

impl Need {
    /// Whether it asks for experience in an occupation.
    pub fn is_occupation(&self) -> bool {
        self.any_of.iter().all(SkillId::is_occupation)
    }

    /// Whether only a licence or a named credential meets it.
    pub fn is_licence(&self) -> bool {
        self.any_of.iter().all(licence::is_exact)
    }

    pub(super) fn is_skill(&self) -> bool {
        self.any_of.iter().any(has_levels)
    }

    /// Whether it is an occupation that is also met by meeting all skills among `needs`.
    pub(super) fn follows_from(&self, needs: &[Need]) -> bool {
        self.is_occupation() && self.tier == Tier::Claimed && needs.iter().any(Need::is_skill)
    }
}

/// What it takes to meet all of `needs`: an occupation follows from the skills, and a licence counts at any level.
pub fn requirements(needs: &[Need]) -> Vec<Need> {
    let levelled =
        |need: &Need| Need { level: if need.is_skill() { need.level } else { Level::MIN }, ..need.clone() };
    needs.iter().filter(|need| !need.follows_from(needs)).map(levelled).collect()
}

/// Whether the level of a claim matters. Licences and occupations are held or not.
pub fn has_levels(skill: &SkillId) -> bool {
    !skill.is_occupation() && !licence::is_exact(skill)
}

/// Whether an occupation may suggest the skill. It never suggests a licence, a language or a named product.
pub(super) fn is_presumable(skill: &SkillId, vocabulary: &Vocabulary) -> bool {
    has_levels(skill)
        && vocabulary.get(skill).is_some_and(|skill| {
            // ESCO files products and programming languages under knowledge, and capitalises only proper names.
            let is_name =
                skill.label.chars().take(2).any(char::is_uppercase) && !skill.label.starts_with("ICT ");
            !is_name && !matches!(skill.kind, Kind::Technology | Kind::Language)
        })
}
