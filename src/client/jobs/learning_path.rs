//! What `knack job path` prints: the courses that close a gap, and why each was chosen or passed over.

use knackmesh_protocol::{
    growth::{By, Coverage, Gain, Holding, Need, RequirementCount, State, requirements},
    role::{Cost, Offer, Role},
    skill::{Level, SkillId},
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::Serialize;

use super::report::{label_through, readiness};
use crate::{
    api::schemas,
    readers::catalogue::file::{Offered, courses_of},
    taxonomies::relevance::{Fit, Goal, Misfit, Verdicts},
};

/// Courses that are named as passed over for one need.
const PASSED_OVER: usize = 2;

/// The offers that close a gap.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "BarePath")]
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
    #[schemars(with = "schemas::Cost")]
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
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "SkillAtLevel")]
pub struct OfferRow {
    /// The skill.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// The level.
    #[schemars(with = "schemas::Level")]
    pub level: Level,
}

/// An offer on a path.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "PathStep")]
pub struct Step {
    /// What it is called.
    pub title: String,
    /// Who offers it.
    pub provider: Option<String>,
    /// What it costs.
    #[schemars(with = "schemas::Cost")]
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

/// A path with its reasons.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "PathReport")]
pub struct LearningPath {
    /// The courses.
    #[serde(flatten)]
    pub report: PathReport,
    /// For each step, why it was chosen.
    pub reasons: Vec<Chosen>,
    /// Courses that name a missing skill and do not fit: those that cost less than the chosen one, or any where none fits.
    pub passed_over: Vec<PassedOver>,
    /// The job's occupation, if the person has not worked in it. No course gives that experience.
    pub experience: Option<String>,
    /// The person's own occupation, if it is a neighbour of the job's.
    pub neighbouring: Option<String>,
    /// The requirements that are met now.
    #[schemars(with = "schemas::RequirementCount")]
    pub requirements: RequirementCount,
    /// Those that are met after the courses.
    #[schemars(with = "schemas::RequirementCount")]
    pub requirements_after: RequirementCount,
}

/// Why a course is on a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "CourseChosen")]
pub enum Chosen {
    /// A missing skill is its subject.
    Subject,
    /// It teaches a missing skill, and is for this kind of work.
    Work,
    /// It lists a missing skill, and no course on that subject fits.
    Listed,
    /// A later course requires it.
    Prerequisite,
}

/// A course that does not count for a skill.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "CoursePassedOver")]
pub struct PassedOver {
    /// What it is called.
    pub title: String,
    /// What the skill is called.
    pub skill: String,
    /// Why not.
    pub why: Unfit,
    /// The word of its title that names another field.
    pub field: Option<String>,
}

/// Why a course does not count for a skill.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "CourseUnfit")]
pub enum Unfit {
    /// It is for people in another field.
    OtherField,
    /// It is in another language than the job and most courses.
    OtherLanguage,
    /// The skill is one of its many side topics.
    SideTopic,
    /// It is too short to close so many gaps.
    TooShort,
}

impl PassedOver {
    /// The courses that were judged unfit for a need and cost less than `ceiling`, cheapest first.
    pub(crate) fn of(
        verdicts: &Verdicts,
        (place, skill): (usize, &str),
        offers: &[Offered],
        ceiling: Option<u64>,
    ) -> Vec<Self> {
        let judged = verdicts.range((place, 0)..(place + 1, 0));
        let mut unfit: Vec<(&Offer, &Misfit)> = judged
            .filter_map(|((_, at), verdict)| Some((&offers[*at].offer, verdict.as_ref().err()?)))
            .collect();
        unfit.retain(|(offer, _)| ceiling.is_none_or(|ceiling| offer.cost().amount < ceiling));
        unfit.sort_by_key(|(offer, _)| offer.cost().amount);
        let row = |(offer, misfit): (&Offer, &Misfit)| {
            let (why, field) = match misfit {
                Misfit::OtherField(word) => (Unfit::OtherField, Some(word.clone())),
                Misfit::OtherLanguage => (Unfit::OtherLanguage, None),
                Misfit::SideTopic => (Unfit::SideTopic, None),
                Misfit::TooShort => (Unfit::TooShort, None),
            };
            PassedOver { title: offer.title().to_owned(), skill: skill.to_owned(), why, field }
        };
        unfit.into_iter().take(PASSED_OVER).map(row).collect()
    }

    /// The reason, as a sentence about the course.
    #[doc(hidden)]
    pub fn words(&self) -> String {
        let why = match self.why {
            Unfit::OtherField => {
                format!("is for another field ({})", self.field.as_deref().unwrap_or_default())
            }
            Unfit::OtherLanguage => "is in another language".to_owned(),
            Unfit::SideTopic => "has it only as a side topic".to_owned(),
            Unfit::TooShort => "is too short to teach it as well".to_owned(),
        };
        format!("{} {why}", knackmesh_protocol::text::shown(&self.title))
    }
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
        LearningPath::new(role, holdings, &[], offers, by, nothing, vocabulary).report
    }
}

impl LearningPath {
    pub(super) fn new(
        role: &Role,
        holdings: &[Holding],
        unanswered: &[Need],
        offers: &[Offered],
        by: By,
        nothing: Cost,
        vocabulary: &Vocabulary,
    ) -> Self {
        let mut required = requirements(role.must());
        required.retain(|need| unanswered.iter().all(|open| open.any_of() != need.any_of()));
        let covered = Coverage::new(holdings, vocabulary).holdings();
        let goal = Goal::new(role.title(), role.must().iter().chain(role.nice()), vocabulary)
            .in_languages(&role.terms().languages);
        let listed: Vec<&Offer> = offers.iter().map(|one| &one.offer).collect();
        let choice = goal.choose(&required, &covered, (&listed, &courses_of(offers, vocabulary)), by);
        let (order, mut have) = (&choice.path.order, holdings.to_vec());
        let (mut steps, mut reasons, mut prices) = (Vec::new(), Vec::new(), vec![None; required.len()]);
        for (place, at) in order.iter().enumerate() {
            let Offered { provider, offer, .. } = &offers[*at];
            let mut after = have.clone();
            after.extend(counting(offer, &choice.courses[*at].gains, &required, vocabulary));
            let (before, now) = (Coverage::new(&have, vocabulary), Coverage::new(&after, vocabulary));
            let newly_met = |need: &Need| now.meeting(need).filter(|_| before.meeting(need).is_none());
            let (mut closes, mut fits) = (Vec::new(), Vec::new());
            for (number, need) in required.iter().enumerate() {
                let Some(credit) = newly_met(need) else { continue };
                closes.push(label_through(need, credit, &now, vocabulary));
                fits.extend(choice.verdicts.get(&(number, *at)).and_then(|verdict| verdict.as_ref().ok()));
                prices[number] = Some(offer.cost().amount);
            }
            reasons.push(match fits.into_iter().min() {
                Some(&Fit::Subject) => Chosen::Subject,
                Some(Fit::Work) => Chosen::Work,
                Some(Fit::Listed) => Chosen::Listed,
                None => Chosen::Prerequisite,
            });
            let later = order[place + 1..].iter().map(|at| &offers[*at].offer);
            let opens = later.filter(|later| later.needs().iter().any(|need| newly_met(need).is_some()));
            steps.push(Step {
                title: offer.title().to_owned(),
                provider: provider.clone(),
                cost: offer.cost().clone(),
                days: offer.days(),
                closes,
                opens: opens.map(|later| later.title().to_owned()).collect(),
                register: offer.register().map(str::to_owned),
            });
            have = after;
        }
        let label = |need: &Need| vocabulary.need_name(need.skill());
        let passed_over = required.iter().zip(prices).enumerate().flat_map(|(number, (need, price))| {
            PassedOver::of(&choice.verdicts, (number, &label(need)), offers, price)
        });
        let unoffered = choice.path.unoffered.iter().map(|need| OfferRow {
            skill: need.skill().clone(),
            label: label(need),
            level: need.level(),
        });
        let (before, mut after) = (readiness(role, holdings, vocabulary), readiness(role, &have, vocabulary));
        let mut experience = None;
        for (old, new) in before.0.iter().zip(&mut after.0) {
            if old.need.is_occupation() && old.state != State::Met && !old.need.is_met(&have) {
                (new.points, experience) = (old.points, experience.or_else(|| Some(label(&old.need))));
            }
        }
        let report = PathReport {
            title: role.title().to_owned(),
            percent: before.percent(),
            percent_after: after.percent(),
            cost: Cost { amount: steps.iter().map(|step| step.cost.amount).sum(), ..nothing },
            days: steps.iter().map(|step| u64::from(step.days)).sum(),
            unoffered: unoffered.collect(),
            best: choice.path.is_best,
            offers: offers.len(),
            steps,
        };
        let near = before.0.iter().find(|line| line.need.is_occupation() && line.state == State::Near);
        let count = |held: &[Holding]| Coverage::new(held, vocabulary).count(role.must());
        LearningPath {
            report,
            reasons,
            passed_over: passed_over.collect(),
            experience,
            neighbouring: near.and_then(|line| Some(vocabulary.label(&line.held.as_ref()?.skill).to_owned())),
            requirements: count(holdings),
            requirements_after: count(&have),
        }
    }
}

/// What a course gives, without the skills that would close a gap for which it does not count.
fn counting(offer: &Offer, kept: &[Gain], needs: &[Need], vocabulary: &Vocabulary) -> Vec<Holding> {
    let (own, kept): (Vec<Holding>, Vec<Holding>) = (
        offer.gains().iter().chain(&offer.certificate()).map(Gain::holding).collect(),
        kept.iter().map(Gain::holding).collect(),
    );
    let counts = |holding: &&Holding| {
        let coverage = Coverage::new(std::slice::from_ref(*holding), vocabulary);
        let mut met = needs.iter().filter(|need| coverage.meeting(need).is_some()).peekable();
        met.peek().is_none() || met.any(|need| need.is_met(&kept))
    };
    own.iter().filter(counts).cloned().collect()
}
