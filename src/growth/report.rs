//! What `knack gap`, `knack path` and `knack demand` print.

use std::{cmp::Reverse, collections::BTreeMap};

use knackmesh_protocol::{
    growth::{By, Course, Demand, Gap, Holding, Line, Opening, State, demand, gap, path},
    id::Id,
    role::{Cost, Role},
    skill::{Level, SkillId, Tier},
    vocabulary::Vocabulary,
};
use serde::Serialize;

use super::Offered;

/// What of a role somebody has and lacks.
#[derive(Clone, Debug, Serialize)]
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
    pub must: Vec<GapRow>,
    /// What is welcome besides. It earns nothing.
    pub nice: Vec<GapRow>,
    /// The digest of the names and occupations by which this was reckoned.
    pub vocabulary: Id,
}

/// A need, and how far it is met.
#[derive(Clone, Debug, Serialize)]
pub struct GapRow {
    /// The skill asked for.
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// Others that do as well.
    pub or: Vec<String>,
    /// The level asked for.
    pub level: Level,
    /// The tier asked for.
    pub tier: Tier,
    /// `met`, `prove`, `raise`, `ask`, `near` or `new`.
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
    pub held: Option<Holding>,
}

impl GapReport {
    /// What `holdings` leave open of a role.
    pub fn new(role: &Role, holdings: &[Holding], vocabulary: &Vocabulary) -> Self {
        let held: Vec<SkillId> = holdings.iter().map(|holding| holding.skill.clone()).collect();
        let usual = vocabulary.usual(&held);
        let of = |needs| {
            let weight = |id: &SkillId| vocabulary.idf(id);
            gap(needs, holdings, weight, |id| usual.get(id).copied().unwrap_or_default())
        };
        let rows = |gap: &Gap| gap.0.iter().map(|line| GapRow::new(line, vocabulary)).collect();
        let must = of(role.must());
        GapReport {
            title: role.title().to_owned(),
            percent: must.percent(),
            ready: must.ready(),
            of: must.of(),
            must: rows(&must),
            nice: rows(&of(role.nice())),
            vocabulary: vocabulary.digest(),
        }
    }
}

/// How far `holdings` meet what a role must have, without a word on why.
pub fn readiness(role: &Role, holdings: &[Holding], vocabulary: &Vocabulary) -> Gap {
    gap(role.must(), holdings, |id| vocabulary.idf(id), |_| 0)
}

impl GapRow {
    fn new(line: &Line, vocabulary: &Vocabulary) -> Self {
        let need = &line.need;
        GapRow {
            skill: need.skill().clone(),
            label: vocabulary.label(need.skill()).to_owned(),
            or: need.any_of()[1..].iter().map(|skill| vocabulary.label(skill).to_owned()).collect(),
            level: need.level(),
            tier: need.tier(),
            state: line.state,
            because: because(line, vocabulary),
            share: line.share,
            points: line.points,
            usual: line.usual,
            held: line.held.clone(),
        }
    }
}

/// Why a line stands as it stands, in words.
fn because(line: &Line, vocabulary: &Vocabulary) -> String {
    let in_ten = (line.usual / 100).min(10);
    let Some(held) = &line.held else {
        return match line.state {
            State::Ask => {
                format!("probably yours already: usual in work like yours ({in_ten} in 10); tick it?")
            }
            State::Near => format!("near to what you do ({in_ten} in 10 have it)"),
            _ => "new to you".to_owned(),
        };
    };
    let name = match held.skill == *line.need.skill() {
        true => String::new(),
        false => format!("{} ", vocabulary.label(&held.skill)),
    };
    match line.state {
        State::Met => format!("you have {name}{} ({})", held.level, held.tier),
        State::Prove => format!("you say so: prove it, tier {} is asked for", line.need.tier()),
        _ => format!("go further in it: you have {name}{}", held.level),
    }
}

/// Skills that are asked for.
#[derive(Clone, Debug, Serialize)]
pub struct DemandReport {
    /// Roles that were read.
    pub roles: usize,
    /// Organisations whose they are.
    pub organisations: usize,
    /// Each skill, most asked for first.
    pub skills: Vec<DemandRow>,
}

/// A skill that is asked for.
#[derive(Clone, Debug, Serialize)]
pub struct DemandRow {
    /// The skill.
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// Organisations that must have it.
    pub organisations: usize,
    /// Organisations of which a role lacks this one need and no other.
    pub opens: usize,
    /// Whether it is held, at whatever level.
    pub held: bool,
    /// Of announced roles: the same numbers of those organisations alone that the owner recognises.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recognised: Option<Voices>,
}

/// How many organisations ask for a skill.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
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
    pub(super) fn led_by(mut self, recognised: &DemandReport) -> Self {
        let voices = |row: &DemandRow| Voices { organisations: row.organisations, opens: row.opens };
        let known: BTreeMap<_, _> = recognised.skills.iter().map(|row| (&row.skill, voices(row))).collect();
        for row in &mut self.skills {
            row.recognised = Some(known.get(&row.skill).copied().unwrap_or_default());
        }
        self.skills.sort_by_key(|row| Reverse(row.recognised));
        self
    }

    pub(super) fn of<'r>(
        roles: impl Iterator<Item = (&'r str, &'r Role)>,
        holdings: &[Holding],
        vocabulary: &Vocabulary,
    ) -> Self {
        let openings: Vec<Opening<'_>> = roles.map(|(by, role)| Opening { by, must: role.must() }).collect();
        let mut organisations: Vec<&str> = openings.iter().map(|opening| opening.by).collect();
        organisations.sort_unstable();
        organisations.dedup();
        let row = |row: Demand| DemandRow {
            label: vocabulary.label(&row.skill).to_owned(),
            held: holdings.iter().any(|holding| holding.skill == row.skill),
            organisations: row.organisations,
            opens: row.opens,
            recognised: None,
            skill: row.skill,
        };
        DemandReport {
            roles: openings.len(),
            organisations: organisations.len(),
            skills: demand(&openings, holdings).into_iter().map(row).collect(),
        }
    }
}

/// The offers that close a gap.
#[derive(Clone, Debug, Serialize)]
pub struct PathReport {
    /// What the job is called.
    pub title: String,
    /// How ready one is now, in hundredths.
    pub percent: u64,
    /// How ready afterwards.
    pub percent_after: u64,
    /// What to take, in this order.
    pub steps: Vec<Step>,
    /// What they cost together.
    pub cost: Cost,
    /// Days of all, one after the other.
    pub days: u64,
    /// Needs that no offer leads to.
    pub unoffered: Vec<OfferRow>,
    /// Whether no other path is better. If not, this is the best one found.
    pub best: bool,
    /// Offers that were compared.
    pub offers: usize,
}

/// A skill with its level.
#[derive(Clone, Debug, Serialize)]
pub struct OfferRow {
    /// The skill.
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// The level.
    pub level: Level,
}

/// An offer on a path.
#[derive(Clone, Debug, Serialize)]
pub struct Step {
    /// What it is called.
    pub title: String,
    /// Who offers it.
    pub provider: Option<String>,
    /// What it costs.
    pub cost: Cost,
    /// How many days it takes.
    pub days: u32,
    /// What the role needs and this gives first.
    pub closes: Vec<String>,
    /// Later steps that ask for what this gives.
    pub opens: Vec<String>,
    /// The page on which people register.
    pub register: Option<String>,
}

impl PathReport {
    /// The best way from `holdings` to a role over `offers`, which are all in the currency of `nothing`.
    pub fn new(
        role: &Role,
        holdings: &[Holding],
        offers: &[Offered],
        by: By,
        nothing: Cost,
        vocabulary: &Vocabulary,
    ) -> Self {
        let courses: Vec<Course> = offers.iter().enumerate().map(|(at, offer)| offer.course(at)).collect();
        let found = path(role.must(), holdings, &courses, by);
        let percent = |holdings: &[Holding]| GapReport::new(role, holdings, vocabulary).percent;
        let label = |skill: &SkillId| vocabulary.label(skill).to_owned();
        let mut have = holdings.to_vec();
        let mut steps = Vec::new();
        for (place, at) in found.order.iter().enumerate() {
            let Offered { provider, offer } = &offers[*at];
            let mut after = have.clone();
            after.extend(offer.gains().iter().map(|gain| Holding {
                skill: gain.skill.clone(),
                level: gain.level,
                tier: Tier::Issuer,
            }));
            let is_new =
                |need: &&knackmesh_protocol::growth::Need| !need.is_met(&have) && need.is_met(&after);
            let later = found.order[place + 1..].iter().map(|at| &offers[*at].offer);
            let opens = later.filter(|later| later.needs().iter().any(|need| is_new(&need)));
            steps.push(Step {
                title: offer.title().to_owned(),
                provider: provider.clone(),
                cost: offer.cost().clone(),
                days: offer.days(),
                closes: role.must().iter().filter(is_new).map(|need| label(need.skill())).collect(),
                opens: opens.map(|later| later.title().to_owned()).collect(),
                register: offer.register().map(str::to_owned),
            });
            have = after;
        }
        let unoffered = found.unoffered.iter().map(|need| OfferRow {
            skill: need.skill().clone(),
            label: label(need.skill()),
            level: need.level(),
        });
        PathReport {
            title: role.title().to_owned(),
            percent: percent(holdings),
            percent_after: percent(&have),
            cost: Cost { amount: steps.iter().map(|step| step.cost.amount).sum(), ..nothing },
            days: steps.iter().map(|step| u64::from(step.days)).sum(),
            unoffered: unoffered.collect(),
            best: found.is_best,
            offers: offers.len(),
            steps,
        }
    }
}
