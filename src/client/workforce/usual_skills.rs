//! A merger of staffs whose skills are not stated. Each person counts with the essential skills of their occupation.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_node::workforce::tally::Tally;
use knackmesh_protocol::{
    growth::Need,
    linking::Embedding,
    skill::{Level, SkillId, Tier},
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    analysis::WHOLE,
    census::{Census, Group},
    learners::Learners,
    maps::SkillRow,
    shortfall::{Finding, JobRow, Shortfall, UsualHolders},
    unsettled::{Departments, Unsettled},
};
use crate::{
    jobs::Offered,
    readers::catalogue::file::courses_of,
    taxonomies::job_titles::{self, Family},
};

/// A skill is a gap if the other staff has it so many times as often.
const RATIO: u32 = 2;
/// The cosine, in thousandths, from which one occupation is near enough to learn the skills of another.
const NEAR: i32 = 280;
/// The same for a staff that has enough gaps among such close occupations. Police officers are only near to lawyers.
const CLOSE: i32 = 400;
/// An occupation that is at most so many times as common in the other staff differs in headcount, and brings no new skill.
const SAME_WORK: u64 = 4;
/// The gaps that are planned for each staff: so many that a course teaches, and so many that none does.
const GAPS: usize = 10;
/// The most skills of one occupation in a list, which its largest occupation would otherwise fill.
const PER_OCCUPATION: usize = 3;
/// Words of titles are compared by so many first letters, and shorter ones are not compared.
const STEM: usize = 6;

/// The skills that are usual for the occupations of two staffs. Nothing records that these people have them.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct UsualSkills {
    /// By the shares of the people who have an occupation.
    pub overlap_percent: u64,
    /// The most common first.
    pub skills: Vec<UsualSkill>,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct UsualSkill {
    #[serde(flatten)]
    pub row: SkillRow,
    /// The largest occupation for which it is usual.
    pub occupation: String,
}

impl UsualSkills {
    /// The largest skills of both staffs, of the first alone, and of the second alone.
    pub fn highlights(&self) -> [Vec<&UsualSkill>; 3] {
        [(true, true), (true, false), (false, true)].map(|sides| {
            let mut all: Vec<&UsualSkill> =
                self.skills.iter().filter(|one| (one.row.first > 0, one.row.second > 0) == sides).collect();
            all.sort_by_key(|one| Reverse(one.row.first.min(one.row.second)));
            let mut seen = BTreeMap::new();
            all.into_iter()
                .filter(|one| admits(&mut seen, one.occupation.clone(), PER_OCCUPATION))
                .take(GAPS)
                .collect()
        })
    }
}

/// Counts a key, and says whether it has occurred at most so often.
fn admits<K: Ord>(seen: &mut BTreeMap<K, usize>, key: K, most: usize) -> bool {
    let count = seen.entry(key).or_default();
    *count += 1;
    *count <= most
}

/// Whether an occupation usually has one of the skills.
pub(super) fn is_usual(job: &SkillId, skills: &[SkillId], vocabulary: &Vocabulary) -> bool {
    vocabulary
        .occupation(job)
        .is_some_and(|job| vocabulary.essential(job).any(|skill| skills.contains(&skill.id)))
}

/// One staff by its occupations.
struct Profile<'v> {
    name: String,
    people: u32,
    /// The groups of each occupation.
    jobs: BTreeMap<&'v SkillId, Vec<&'v Group>>,
    departments: Departments<'v>,
    /// For each skill, the occupations that need it with their headcounts.
    essential: BTreeMap<&'v SkillId, Vec<(u32, &'v SkillId)>>,
    /// The same for those that can use it.
    optional: BTreeMap<&'v SkillId, Vec<(u32, &'v SkillId)>>,
    stated: Tally,
}

impl<'v> Profile<'v> {
    fn of(census: &'v Census, vocabulary: &'v Vocabulary) -> Self {
        let mut profile = Profile {
            name: census.side.organisation.clone(),
            people: 0,
            jobs: BTreeMap::new(),
            departments: Departments::of(census),
            essential: BTreeMap::new(),
            optional: BTreeMap::new(),
            stated: census.skills(vocabulary),
        };
        for (job, [people, ..]) in census.jobs().0 {
            let Some(job) = vocabulary.occupation(&job) else { continue };
            profile.people = profile.people.saturating_add(people);
            for skill in vocabulary.essential(job) {
                profile.essential.entry(&skill.id).or_default().push((people, &job.id));
            }
            for skill in vocabulary.optional(job) {
                profile.optional.entry(&skill.id).or_default().push((people, &job.id));
            }
        }
        for (job, group) in census.groups.iter().filter_map(|group| Some((group.occupation()?, group))) {
            profile.jobs.entry(job).or_default().push(group);
        }
        profile
    }

    fn groups(&self, job: &SkillId) -> impl Iterator<Item = &'v Group> {
        self.jobs.get(job).into_iter().flatten().copied()
    }

    /// The share of the staff in an occupation, in millionths.
    fn share(&self, job: &SkillId) -> u64 {
        WHOLE * self.groups(job).map(|group| u64::from(group.people)).sum::<u64>() / u64::from(self.people)
    }

    /// The words of an occupation's name and of its job titles.
    fn stems(&self, job: &SkillId, vocabulary: &Vocabulary) -> BTreeSet<String> {
        let titles = self.groups(job).map(|group| job_titles::plain(&group.title));
        let names: Vec<String> = titles.chain([vocabulary.label(job).to_lowercase()]).collect();
        names
            .iter()
            .flat_map(|name| name.split(' '))
            .filter_map(|word| word.get(..STEM))
            .map(str::to_owned)
            .collect()
    }

    /// Whether this staff does the work of the other's occupation `theirs`, under that name or a twin's. A twin is a close
    /// occupation that has a like name, or is the main work of their department, or shares a title word and takes their place here.
    fn does_work_of(&self, other: &Profile<'_>, theirs: &SkillId, vocabulary: &Vocabulary) -> bool {
        let (work, stems) = (Embedding::of_concept(theirs, vocabulary), other.stems(theirs, vocabulary));
        let family = Family::of(vocabulary.label(theirs));
        let largest = other.groups(theirs).max_by_key(|group| group.people);
        let beside = largest.map(|group| other.departments.main(&group.department)).unwrap_or_default();
        let is_twin = |ours: &&SkillId| {
            Embedding::of_concept(ours, vocabulary).cosine(&work) >= CLOSE
                && (family.resembles(&Family::of(vocabulary.label(ours)))
                    || beside.contains(ours)
                    || self.share(ours) > u64::from(RATIO) * other.share(ours)
                        && !self.stems(ours, vocabulary).is_disjoint(&stems))
        };
        let twins = self.jobs.keys().copied().filter(|ours| *ours == theirs || is_twin(ours));
        SAME_WORK * twins.map(|ours| self.share(ours)).sum::<u64>() >= other.share(theirs)
    }

    fn have(&self, skill: &SkillId) -> u32 {
        self.essential
            .get(skill)
            .into_iter()
            .flatten()
            .map(|(people, _)| *people)
            .fold(0, u32::saturating_add)
    }
}

pub(super) struct Merger<'v> {
    sides: [Profile<'v>; 2],
    vocabulary: &'v Vocabulary,
}

impl<'v> Merger<'v> {
    /// `None` if both state their skills, or one has no known occupation.
    pub fn of(maps: [&'v Census; 2], vocabulary: &'v Vocabulary) -> Option<Self> {
        if !maps.iter().any(|map| map.has_titles_only()) {
            return None;
        }
        let sides = maps.map(|map| Profile::of(map, vocabulary));
        sides.iter().all(|side| side.people > 0).then_some(Merger { sides, vocabulary })
    }

    pub fn skills(&self) -> UsualSkills {
        let [first, second] = &self.sides;
        let ids = second.essential.keys().filter(|id| !first.essential.contains_key(**id));
        let (mut skills, mut common, mut either) = (Vec::new(), 0_u128, 0_u128);
        for id in first.essential.keys().chain(ids).copied() {
            let label = self.vocabulary.label(id).to_owned();
            let row = SkillRow { skill: id.clone(), label, first: first.have(id), second: second.have(id) };
            let [a, b] = [(row.first, second.people), (row.second, first.people)].map(|(have, others)| {
                u128::from(have) * u128::from(others) * u128::from(self.vocabulary.idf(id))
            });
            common += a.min(b);
            either += a.max(b);
            let largest = self.sides.iter().filter_map(|side| side.essential.get(id)).flatten().max();
            let occupation =
                largest.map(|(_, job)| self.vocabulary.label(job).to_owned()).unwrap_or_default();
            skills.push(UsualSkill { row, occupation });
        }
        skills.sort_by_key(|one| Reverse(one.row.first.saturating_add(one.row.second)));
        UsualSkills { overlap_percent: (100 * common / either.max(1)) as u64, skills }
    }

    /// The skills that are much rarer in one staff, for the largest related occupation that can use each. So no plan retrains
    /// people for work that only the other organisation does.
    pub fn gaps(&self, offers: &[Offered], unsettled: &[Unsettled<'_>]) -> Vec<Finding<'static>> {
        let (vocabulary, mut findings) = (self.vocabulary, Vec::new());
        let gains = courses_of(offers, vocabulary).into_iter().flat_map(|course| course.gains);
        let taught: BTreeSet<SkillId> = gains.map(|gain| gain.skill).collect();
        for (at, own) in self.sides.iter().enumerate() {
            let (mut per_job, mut per_side) = (BTreeMap::new(), BTreeMap::new());
            let mut jobs = BTreeMap::<&SkillId, Finding<'static>>::new();
            let (other, mut done) = (&self.sides[1 - at], BTreeMap::new());
            let within = |cosine| Gap::all(own, other, cosine, vocabulary);
            let gaps =
                Some(within(CLOSE)).filter(|close| close.len() >= GAPS).unwrap_or_else(|| within(NEAR));
            for Gap { skill, job, in_job, had, deficit, holders: (people, theirs) } in gaps {
                // Twins are dropped only here, so that looser gaps do not take their place.
                if *done.entry(theirs).or_insert_with(|| own.does_work_of(other, theirs, vocabulary)) {
                    continue;
                }
                let is_taught = taught.contains(skill);
                if !(admits(&mut per_job, (job, is_taught), PER_OCCUPATION)
                    && admits(&mut per_side, is_taught, GAPS))
                {
                    continue;
                }
                let Ok(need) = Need::new(skill.clone(), Vec::new(), Level::MIN, Tier::Claimed) else {
                    continue;
                };
                let fits = |job: &SkillId| is_usual(job, need.any_of(), vocabulary);
                let plausible =
                    unsettled.get(at).map(|all| all.plausible(fits, vocabulary)).unwrap_or_default();
                let perhaps: u32 = plausible.iter().map(|group| group.people).sum();
                let (role, lacking) =
                    (format!("{} ({})", vocabulary.label(job), own.name), deficit.min(in_job));
                let row = Shortfall {
                    role: role.clone(),
                    need: vocabulary.label(skill).to_owned(),
                    wanted: had.saturating_add(lacking),
                    had,
                    had_at_most: had.saturating_add(perhaps),
                    by_title: had.saturating_sub(own.stated.have(skill, Level::MIN)),
                    lacking,
                    lacking_at_least: lacking.saturating_sub(perhaps),
                    is_usual: true,
                    skill: vocabulary.label(skill).to_owned(),
                    in_job: Some(in_job),
                    usual_for: Some(UsualHolders {
                        occupation: vocabulary.label(theirs).to_owned(),
                        organisation: other.name.clone(),
                        people,
                    }),
                    ..Shortfall::default()
                };
                let finding = jobs.entry(job).or_insert_with(|| Finding {
                    job: JobRow { role, wanted: in_job, in_job: Some(in_job), ..JobRow::default() },
                    open: Vec::new(),
                    work: vec![Need::of(job.clone())],
                    learners: Learners::Any,
                });
                finding.job.widen(&row);
                finding.open.push((need, row));
            }
            findings.extend(jobs.into_values());
        }
        findings.sort_by_key(|finding| Reverse(finding.job.short_by));
        findings
    }
}

struct Gap<'v> {
    skill: &'v SkillId,
    /// The occupation whose people would learn it.
    job: &'v SkillId,
    in_job: u32,
    had: u32,
    /// How many more would make it as common as in the other staff.
    deficit: u32,
    /// The largest occupation of the other staff that has it, after its headcount.
    holders: (u32, &'v SkillId),
}

impl<'v> Gap<'v> {
    /// Those of occupations that have at least this `cosine` with the skill's holders. The largest and most specific come first.
    fn all(own: &Profile<'v>, other: &Profile<'v>, cosine: i32, vocabulary: &Vocabulary) -> Vec<Gap<'v>> {
        let mut gaps = Vec::new();
        for (&skill, jobs) in &own.optional {
            let target =
                (u64::from(other.have(skill)) * u64::from(own.people) / u64::from(other.people)) as u32;
            let had = own.have(skill).max(own.stated.have(skill, Level::MIN));
            let holders = other.essential.get(skill).and_then(|jobs| jobs.iter().max());
            let Some(&(theirs, holders)) = holders.filter(|_| target > had.saturating_mul(RATIO)) else {
                continue;
            };
            let mut ours = own.essential.get(skill).into_iter().flatten().filter(|(_, job)| *job == holders);
            let is_staffed = |(ours, _): &(u32, &SkillId)| {
                SAME_WORK * u64::from(*ours) * u64::from(other.people)
                    >= u64::from(theirs) * u64::from(own.people)
            };
            if ours.any(is_staffed) {
                continue;
            }
            let work = Embedding::of_concept(holders, vocabulary);
            let near =
                jobs.iter().filter(|(_, job)| Embedding::of_concept(job, vocabulary).cosine(&work) >= cosine);
            if let Some(&(in_job, job)) = near.max() {
                gaps.push(Gap { skill, job, in_job, had, deficit: target - had, holders: (theirs, holders) });
            }
        }
        gaps.sort_by_key(|gap| {
            Reverse((
                u64::from(gap.deficit.min(gap.in_job)) * u64::from(vocabulary.idf(gap.skill)),
                gap.deficit,
            ))
        });
        gaps
    }
}
