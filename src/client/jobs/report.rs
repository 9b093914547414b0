//! What `knack job gap` and `knack job demand` print.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{
    former::notice::NO_REQUIREMENT,
    growth::{
        Basis, Coverage, Credit, Gap, Holding, Line, Need, Opening, Readiness, RequirementCount, State,
        demand, requirements,
    },
    id::Id,
    ranking::SCALE,
    role::Role,
    skill::{Level, SkillId, Tier},
    vocabulary::{Vocabulary, licence},
};
use schemars::JsonSchema;
use serde::{Serialize, Serializer};

use crate::api::{jobs::selection::DemandCounts, schemas};

/// What of a role somebody has and lacks.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct GapReport {
    /// What the job is called.
    pub title: String,
    /// How much of it is there, in hundredths: `ready` of `of`, rounded down.
    pub percent: u64,
    /// Points earned: the sum over the lines.
    pub ready: u64,
    /// Points that there are.
    pub of: u64,
    /// What it must have, in its order.
    #[serde(serialize_with = "at_least_one")]
    #[schemars(with = "Vec<GapRow>")]
    pub must: Vec<GapRow>,
    /// What is welcome besides. It earns nothing.
    pub nice: Vec<GapRow>,
    /// The digest of the names and occupations by which this was reckoned.
    #[schemars(with = "String")]
    pub vocabulary: Id,
}

/// Scripts rely on one requirement. A job that states none has the placeholder of its posting's JSON.
fn at_least_one<S: Serializer>(rows: &[GapRow], s: S) -> Result<S::Ok, S::Error> {
    if !rows.is_empty() {
        return rows.serialize(s);
    }
    let row = serde_json::json!({
        "skill": NO_REQUIREMENT, "label": "see-the-advert", "or": [], "level": 1, "tier": "claimed", "state": "new",
        "because": "new to you", "share": SCALE, "points": 0, "usual": 0, "held": null,
    });
    s.collect_seq([row])
}

/// A need, and how far it is met.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct GapRow {
    /// The skill asked for.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// Others that do as well.
    pub or: Vec<String>,
    /// The level asked for.
    #[schemars(with = "schemas::Level")]
    pub level: Level,
    /// The tier asked for.
    #[schemars(with = "schemas::Tier")]
    pub tier: Tier,
    /// `met`, `prove`, `raise`, `ask`, `near` or `new`.
    #[schemars(with = "schemas::GapState")]
    pub state: State,
    /// The same in words, with the reason.
    pub because: String,
    /// What it is worth, of a million.
    pub share: u64,
    /// What of that is earned.
    pub points: u64,
    /// How usual the skill is among people in like occupations, in thousandths.
    pub usual: u32,
    /// The claim that counts.
    #[serde(serialize_with = "as_stated")]
    #[schemars(with = "Option<schemas::Holding>")]
    pub held: Option<Holding>,
}

/// Without a level that nobody stated.
fn as_stated<S: serde::Serializer>(held: &Option<Holding>, serializer: S) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    struct Stated<'a> {
        skill: &'a SkillId,
        level: Option<Level>,
        tier: Tier,
    }
    let stated =
        held.as_ref().map(|held| Stated { skill: &held.skill, level: held.stated_level(), tier: held.tier });
    stated.serialize(serializer)
}

impl GapReport {
    /// What `holdings` leave open of a role.
    pub fn new(role: &Role, holdings: &[Holding], vocabulary: &Vocabulary) -> Self {
        Self::for_holder(holdings, vocabulary)(role)
    }

    /// How many requirements are met: the count that a recruiter's list shows.
    pub fn requirements(&self) -> RequirementCount {
        self.must.iter().filter(|row| !row.skill.is_occupation()).map(|row| row.state == State::Met).collect()
    }

    /// The same for any number of roles: what depends on the holder alone is computed once.
    pub(super) fn for_holder<'a>(
        holdings: &'a [Holding],
        vocabulary: &'a Vocabulary,
    ) -> impl Fn(&Role) -> Self + use<'a> {
        let held: Vec<SkillId> = holdings.iter().map(|holding| holding.skill.clone()).collect();
        let (usual, coverage) = (vocabulary.usual(&held), Coverage::new(holdings, vocabulary));
        move |role: &Role| Self::of_role(role, &coverage, &usual, vocabulary)
    }

    fn of_role(
        role: &Role,
        coverage: &Coverage<'_>,
        usual: &BTreeMap<SkillId, u32>,
        vocabulary: &Vocabulary,
    ) -> Self {
        let usual = |id: &SkillId| usual.get(id).copied().unwrap_or_default();
        let rows = |found: &Readiness<'_>| -> Vec<GapRow> {
            found
                .gap
                .0
                .iter()
                .zip(&found.credits)
                .map(|(line, credit)| GapRow::new(line, *credit, vocabulary))
                .collect()
        };
        let found = coverage.readiness(role.must(), usual);
        let mut must = rows(&found);
        for (row, need) in must.iter_mut().zip(role.must()) {
            if coverage.cap(need).is_some() {
                "required: no skill makes up for it".clone_into(&mut row.because);
            }
        }
        GapReport {
            title: role.title().to_owned(),
            percent: found.gap.percent(),
            ready: found.gap.ready(),
            of: if role.must().is_empty() { SCALE } else { found.gap.of() },
            must,
            nice: rows(&coverage.uncapped(role.nice(), usual)),
            vocabulary: vocabulary.digest(),
        }
    }
}

/// How far `holdings` meet what a role must have, without a word on why.
pub fn readiness(role: &Role, holdings: &[Holding], vocabulary: &Vocabulary) -> Gap {
    Coverage::new(holdings, vocabulary).readiness(role.must(), |_| 0).gap
}

impl GapRow {
    /// Whether it is the row of this need.
    #[doc(hidden)]
    pub fn is_for(&self, need: &Need) -> bool {
        (&self.skill, self.level, self.or.len() + 1) == (need.skill(), need.level(), need.any_of().len())
    }

    /// Whether it asks for a licence or certificate that is not held.
    #[doc(hidden)]
    pub fn is_missing_licence(&self) -> bool {
        licence::is_exact(&self.skill) && !matches!(self.state, State::Met | State::Prove | State::Raise)
    }

    /// Whether it earns points through something other than the skill that it names.
    #[doc(hidden)]
    pub fn is_indirect(&self) -> bool {
        self.points > 0 && self.held.as_ref().is_none_or(|held| held.skill != self.skill)
    }

    /// The occupation of the holder that is near to the one asked for, and does not meet it.
    #[doc(hidden)]
    pub fn neighbour(&self) -> Option<&SkillId> {
        let held = self.held.as_ref().filter(|_| self.skill.is_occupation() && self.state == State::Near)?;
        Some(&held.skill)
    }

    fn new(line: &Line, credit: Option<Credit<'_>>, vocabulary: &Vocabulary) -> Self {
        let need = &line.need;
        GapRow {
            skill: need.skill().clone(),
            label: vocabulary.need_name(need.skill()),
            or: need.any_of()[1..].iter().map(|skill| vocabulary.need_name(skill)).collect(),
            level: need.level(),
            tier: need.tier(),
            state: line.state,
            because: because(line, credit, vocabulary),
            share: line.share,
            points: line.points,
            usual: line.usual,
            held: line.held.clone(),
        }
    }
}

/// Why a line stands as it stands, in words.
fn because(line: &Line, credit: Option<Credit<'_>>, vocabulary: &Vocabulary) -> String {
    let in_ten = (line.usual / 100).min(10);
    let Some(credit @ Credit { held, reason, .. }) = credit else {
        return match line.state {
            _ if line.points > 0 => {
                "the job's occupation: earned through the skills that it asks for".to_owned()
            }
            _ if line.need.is_occupation() => "the job's occupation: you have not stated it".to_owned(),
            State::Ask => {
                format!("probably yours already: usual in work like yours ({in_ten} in 10); tick it?")
            }
            State::Near => format!("near to what you do ({in_ten} in 10 have it)"),
            _ => "new to you".to_owned(),
        };
    };
    let label = &*vocabulary.display_name(&held.skill);
    let (tier, asked) = (held.tier, line.need.tier());
    if !credit.can_meet() {
        let advice = match line.state {
            State::Prove => format!("; prove it, tier {asked} is asked for"),
            State::Raise => "; a higher level is asked for".to_owned(),
            State::Ask => "; claim it if you have it".to_owned(),
            _ => String::new(),
        };
        return format!("partial credit for {label}: {reason}{advice}");
    }
    let have = match (held.stated_level(), held.skill == *line.need.skill()) {
        _ if held.skill.is_occupation() => format!("experience as {label}"),
        _ if licence::is_exact(&held.skill) => label.to_owned(),
        (Some(level), true) => level.to_string(),
        (Some(level), false) => format!("{label} {level}"),
        (None, true) => "it".to_owned(),
        (None, false) => label.to_owned(),
    };
    match (line.state, credit.basis) {
        (State::Met, Basis::Exact) => format!("you have {have} ({tier})"),
        (State::Met, _) => format!("you have {have} ({tier}): {reason}"),
        (State::Prove, Basis::Exact) => format!("you say so: prove it, tier {asked} is asked for"),
        (State::Prove, _) => format!("you have {have} ({reason}): prove it, tier {asked} is asked for"),
        (_, Basis::Exact) => {
            format!("go further in it: you have {have}, but level {} is asked for", line.need.level())
        }
        _ => format!("go further in it: you have {have} ({reason})"),
    }
}

/// The label of the alternative that a credit counts for, with the reason if another skill stands in for it:
/// `SQL (through PostgreSQL: a tool for it)`.
pub(crate) fn label_through(
    need: &Need,
    credit: Credit<'_>,
    coverage: &Coverage<'_>,
    vocabulary: &Vocabulary,
) -> String {
    let is_credited =
        |skill: &&SkillId| coverage.credits(std::slice::from_ref(*skill)).any(|one| one == credit);
    let skill = need.any_of().iter().find(is_credited).unwrap_or(need.skill());
    let label = &*vocabulary.display_name(skill);
    match credit.basis {
        Basis::Exact => label.to_owned(),
        _ => format!("{label} (through {}: {})", vocabulary.label(&credit.held.skill), credit.reason),
    }
}

/// Skills that are asked for.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct DemandReport {
    /// Roles that were read.
    pub roles: usize,
    /// Organisations whose they are.
    pub organisations: usize,
    /// Each skill, most asked for first.
    pub skills: Vec<DemandRow>,
}

/// A skill that is asked for.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct DemandRow {
    /// The skill.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// Organisations that must have it.
    pub organisations: usize,
    /// Organisations of which a role lacks this one need and no other.
    pub opens: usize,
    /// Whether it, or a skill that stands in for it, is held, at whatever level.
    pub held: bool,
    /// Of announced roles: the same numbers of those organisations alone that the owner recognises.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recognised: Option<Voices>,
}

/// How many organisations ask for a skill.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
pub struct Voices {
    /// Those that must have it.
    pub organisations: usize,
    /// Those of which a role lacks this one need and no other.
    pub opens: usize,
}

impl DemandRow {
    /// Greater for a skill that opens more doors. Those of recognised organisations count before all others.
    pub fn doors(&self) -> (usize, usize) {
        (self.recognised.unwrap_or_default().opens, self.opens)
    }
}

impl DemandReport {
    /// What roles ask of somebody with `holdings`; each comes with the name of its organisation.
    pub fn new(roles: &[(String, Role)], holdings: &[Holding], vocabulary: &Vocabulary) -> Self {
        Self::of(roles.iter().map(|(by, role)| (by.as_str(), role)), holdings, vocabulary)
    }

    /// With the numbers of those among the organisations that are `recognised`, and in their order.
    pub(crate) fn led_by(mut self, recognised: &DemandReport) -> Self {
        let voices = |row: &DemandRow| Voices { organisations: row.organisations, opens: row.opens };
        let known: BTreeMap<_, _> = recognised.skills.iter().map(|row| (&row.skill, voices(row))).collect();
        for row in &mut self.skills {
            row.recognised = Some(known.get(&row.skill).copied().unwrap_or_default());
        }
        self.skills.sort_by_key(|row| Reverse(row.recognised));
        self
    }

    pub(crate) fn of<'r>(
        roles: impl Iterator<Item = (&'r str, &'r Role)>,
        holdings: &[Holding],
        vocabulary: &Vocabulary,
    ) -> Self {
        let required: Vec<(&str, Vec<Need>)> =
            roles.map(|(by, role)| (by, requirements(role.must()))).collect();
        let openings: Vec<Opening<'_>> = required.iter().map(|(by, must)| Opening { by, must }).collect();
        let holdings = Coverage::new(holdings, vocabulary).holdings();
        let mut organisations: Vec<&str> = openings.iter().map(|opening| opening.by).collect();
        organisations.sort_unstable();
        organisations.dedup();
        let counts = DemandCounts::new(openings.len(), organisations.len(), demand(&openings, &holdings));
        Self::labelled(counts, &holdings, vocabulary)
    }

    /// `covered` are the holder's claims and all that they stand in for.
    pub(super) fn labelled(counts: DemandCounts, covered: &[Holding], vocabulary: &Vocabulary) -> Self {
        let held: BTreeSet<&SkillId> = covered.iter().map(|holding| &holding.skill).collect();
        let row = |(skill, organisations, opens): (SkillId, usize, usize)| DemandRow {
            label: vocabulary.need_name(&skill),
            held: held.contains(&skill),
            organisations,
            opens,
            recognised: None,
            skill,
        };
        let DemandCounts { roles, organisations, skills } = counts;
        DemandReport { roles, organisations, skills: skills.into_iter().map(row).collect() }
    }
}
