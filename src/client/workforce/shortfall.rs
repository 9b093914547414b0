//! How many people lack what the work needs: planned jobs, or else what is usual among each job's own holders.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_node::workforce::tally::{Tally, substitutes};
use knackmesh_protocol::{
    growth::{Basis, Coverage, Holding, Need, has_levels, requirements},
    skill::{Level, SkillId, Tier},
    vocabulary::{Vocabulary, licence},
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    census::{Census, Group, Profile, Source, label},
    learners::Learners,
    unsettled::{Unsettled, UnsettledTitle},
    usual_skills::is_usual,
};
use crate::{
    api::{schemas, workforce::name_key},
    jobs::PassedOver,
};

/// Work that is planned.
#[derive(Clone, Debug)]
pub struct Want {
    pub title: String,
    /// What the user typed: a job title of the export selects its holders.
    pub typed: String,
    pub must: Vec<Need>,
    pub people: u32,
}

/// A job, and how far the staff covers it.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
#[schemars(rename = "PlannedJob")]
pub struct JobRow {
    pub role: String,
    pub wanted: u32,
    /// How many hold the job already, at least; null where a skill is wanted and no job.
    pub in_job: Option<u32>,
    /// The largest shortfall among its requirements.
    pub short_by: u32,
    /// The same if everybody counts who may meet them.
    pub short_by_at_least: u32,
    /// The unsettled job titles whose words or departments suggest this work, largest first.
    pub could_fill: Vec<UnsettledTitle>,
    /// How many requirements its holders are presumed to meet, although nothing records it.
    pub presumed: usize,
    /// How many of the wanted people the staff is too small to supply. Nobody fills two planned jobs.
    pub hires: u32,
    /// The name by which it was asked for; empty for a job file.
    #[serde(skip)]
    pub typed: String,
}

impl JobRow {
    pub(super) fn widen(&mut self, shortfall: &Shortfall) {
        self.short_by = self.short_by.max(shortfall.lacking);
        self.short_by_at_least = self.short_by_at_least.max(shortfall.lacking_at_least);
    }

    /// How many people could fill it, and their largest titles.
    pub fn candidates(&self) -> Option<(u32, String)> {
        const NAMED: usize = 6;
        let titles = self.could_fill.iter().take(NAMED).map(|one| format!("{} ({})", one.title, one.people));
        let titles: Vec<String> =
            titles.chain((self.could_fill.len() > NAMED).then(|| "…".to_owned())).collect();
        (!titles.is_empty()).then(|| (self.could_fill.iter().map(|one| one.people).sum(), titles.join(", ")))
    }
}

/// A requirement that too few people meet.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
pub struct Shortfall {
    pub role: String,
    pub need: String,
    pub wanted: u32,
    /// How many meet it, at least.
    pub had: u32,
    /// The same at most: consented maps are rounded down, and job titles may be unsettled or come without skills.
    pub had_at_most: u32,
    /// Of `had`, those who count by their job title alone.
    pub by_title: u32,
    /// How many others have the skill at a lower level.
    pub below_level: u32,
    /// How many are lacking, at most: the sum of `trained`, `uncovered` and `hires`.
    pub lacking: u32,
    pub lacking_at_least: u32,
    /// How many get a place on a course that teaches it.
    pub trained: u32,
    /// How many of the staff get none.
    pub uncovered: u32,
    /// How many have to be hired.
    pub hires: u32,
    /// Whether the counts are of skills that are usual for the occupations, and not stated.
    pub is_usual: bool,
    /// The first of `courses`.
    pub course: Option<String>,
    /// The courses of the plan that teach it, the one with most of its people first.
    pub courses: Vec<String>,
    /// Without one, the courses that name the skill and do not fit the job.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub passed_over: Vec<PassedOver>,
    /// `need` without its level.
    pub skill: String,
    /// The level that is needed; null where any counts.
    #[schemars(with = "Option<schemas::Level>")]
    pub level: Option<Level>,
    /// The holders of the job, if `lacking` counts among them; null for planned work.
    pub in_job: Option<u32>,
    /// The people of the other organisation whose occupation causes this gap; null unless `is_usual`.
    pub usual_for: Option<UsualHolders>,
    /// Why the nearest course does not teach it, in parentheses after a space; or nothing.
    #[serde(skip)]
    pub remark: String,
}

/// The largest occupation of a staff for which a skill is usual.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct UsualHolders {
    pub occupation: String,
    pub organisation: String,
    pub people: u32,
}

impl UsualHolders {
    pub fn words(&self) -> String {
        format!("{} ({} in {})", self.occupation, self.people, self.organisation)
    }
}

/// One job with its shortfalls.
pub(super) struct Finding<'c> {
    pub job: JobRow,
    pub open: Vec<(Need, Shortfall)>,
    /// All that the job asks for, with its occupation.
    pub work: Vec<Need>,
    pub learners: Learners<'c>,
}

/// The skills that meet a need.
pub(super) struct Accepted<'n> {
    need: &'n Need,
    substitutes: Vec<(SkillId, &'static str)>,
    /// Those of the profiles, with narrower ones.
    claimed: BTreeSet<&'n SkillId>,
}

impl<'n> Accepted<'n> {
    pub fn new(need: &'n Need, maps: &[&'n Census], vocabulary: &Vocabulary) -> Self {
        let substitutes = need.any_of().iter().flat_map(|skill| substitutes(skill, vocabulary)).collect();
        let accepted = Accepted { need, substitutes, claimed: BTreeSet::new() };
        let counting = maps.iter().flat_map(|map| &map.covering).filter(|(skill, covered)| {
            accepted.contains(skill) || covered.iter().any(|id| need.any_of().contains(id))
        });
        let claimed = counting.map(|(skill, _)| skill).collect();
        Accepted { claimed, ..accepted }
    }

    pub fn is_met(&self, profile: &Profile) -> bool {
        self.reaches(profile, self.need.level())
    }

    /// How many of a group meet the need.
    pub fn holders(&self, group: &Group) -> u32 {
        self.count(group, self.need.level())
    }

    fn reaches(&self, profile: &Profile, level: Level) -> bool {
        let mut counting = profile.claims.iter().filter(|claim| self.claimed.contains(&claim.skill));
        counting.any(|claim| claim.level >= level || !has_levels(&claim.skill))
    }

    /// Without profiles, the counts of several skills cannot be added, since they may be of the same people.
    fn count(&self, group: &Group, level: Level) -> u32 {
        if !group.profiles.is_empty() {
            return group.profiles.iter().filter(|one| self.reaches(one, level)).map(|one| one.people).sum();
        }
        let named = self
            .need
            .any_of()
            .iter()
            .flat_map(|id| [&group.skills, &group.pooled].map(|tally| tally.have(id, level)));
        named
            .chain(self.substitutes.iter().map(|(id, _)| group.skills.have(id, level)))
            .max()
            .unwrap_or_default()
    }

    fn contains(&self, id: &SkillId) -> bool {
        self.need.any_of().contains(id) || self.substitutes.iter().any(|(other, _)| other == id)
    }

    /// What follows the need's name: the substitute that more people have than the skill itself.
    fn through(&self, groups: &[&Group], vocabulary: &Vocabulary) -> String {
        let have = |id: &SkillId| {
            groups.iter().map(|group| group.skills.have(id, self.need.level())).fold(0, u32::saturating_add)
        };
        let own = self.need.any_of().iter().map(have).max().unwrap_or_default();
        match self.substitutes.iter().filter(|(id, _)| have(id) > own).max_by_key(|(id, _)| have(id)) {
            Some((id, reason)) => format!(" (through {}: {reason})", vocabulary.label(id)),
            None => String::new(),
        }
    }
}

pub(super) fn planned(
    want: &Want,
    maps: &[&Census],
    unsettled: &[Unsettled<'_>],
    vocabulary: &Vocabulary,
) -> Finding<'static> {
    let occupation = want.must.iter().find(|need| need.is_occupation());
    let jobs = occupation.map(|need| Accepted::new(need, maps, vocabulary));
    let typed = name_key(&want.typed);
    let is_titled = |group: &Group| {
        let both = group.job.as_ref().zip(jobs.as_ref());
        both.is_some_and(|(job, jobs)| jobs.contains(job) || name_key(&group.title) == typed)
    };
    let holders = |group: &Group| match &jobs {
        _ if is_titled(group) => group.people,
        Some(jobs) => jobs.count(group, Level::MIN),
        None => 0,
    };
    let staff = maps.iter().flat_map(|map| map.groups.iter().map(|group| (map.side.source, group)));
    let staff: Vec<(Source, &Group, u32)> =
        staff.map(|(source, group)| (source, group, holders(group))).collect();
    let groups: Vec<&Group> = staff.iter().map(|(_, group, _)| *group).collect();
    let rounding: u32 = maps.iter().map(|map| map.side.k - 1).sum();
    let needs = requirements(&want.must);
    let in_job = occupation.map(|_| staff.iter().map(|(.., holders)| *holders).fold(0, u32::saturating_add));
    let mut job = JobRow {
        role: want.title.clone(),
        wanted: want.people,
        in_job,
        typed: want.typed.clone(),
        ..JobRow::default()
    };
    // Each profile, and whether it holds the job.
    let mut profiles = Vec::new();
    for group in &groups {
        let is_titled = is_titled(group);
        let holds =
            |one: &Profile| is_titled || jobs.as_ref().is_some_and(|jobs| jobs.reaches(one, Level::MIN));
        profiles.extend(group.profiles.iter().map(|one| (one, holds(one))));
    }
    let mut lacks =
        groups.iter().all(|group| !group.profiles.is_empty()).then(|| vec![Vec::new(); profiles.len()]);
    let fits = |id: &SkillId| match &jobs {
        Some(jobs) => jobs.contains(id),
        None => needs.iter().any(|need| is_usual(id, need.any_of(), vocabulary)),
    };
    let mut plausible: Vec<&Group> =
        unsettled.iter().flat_map(|all| all.plausible(fits, vocabulary)).collect();
    plausible.retain(|group| holders(group) < group.people);
    // Where no skills are stated, an occupation's usual ones may be there.
    let unstated =
        maps.iter().filter(|map| jobs.is_none() && map.has_titles_only()).flat_map(|map| &map.groups);
    let unstated: Vec<&Group> = unstated.filter(|group| group.occupation().is_some_and(fits)).collect();
    let mut open = Vec::new();
    for need in &needs {
        let accepted = Accepted::new(need, maps, vocabulary);
        let is_presumed = occupation.is_some_and(|occupation| is_presumed(need, occupation, vocabulary));
        let (mut had, mut by_title, mut below_level) = (0_u32, 0_u32, 0_u32);
        for (source, group, holders) in &staff {
            let recorded = accepted.count(group, need.level());
            let below = accepted.count(group, Level::MIN).saturating_sub(recorded);
            // A recorded lower level outweighs the title. A consented map does not say whose it is.
            let presumed = match source {
                _ if !is_presumed => 0,
                Source::Employer => holders.saturating_sub(below),
                Source::Consent => *holders,
            };
            had = had.saturating_add(recorded.max(presumed));
            by_title = by_title.saturating_add(presumed.saturating_sub(recorded));
            below_level = below_level.saturating_add(below);
        }
        job.presumed += usize::from(by_title > 0);
        // Enough people may meet each requirement, and yet too few meet all. The plan drops the rows that lack nobody.
        for (lacks, (profile, holds)) in lacks.iter_mut().flatten().zip(&profiles) {
            let is_presumed = is_presumed && *holds && !accepted.reaches(profile, Level::MIN);
            lacks.extend((!is_presumed && !accepted.is_met(profile)).then_some(open.len()));
        }
        let perhaps =
            plausible.iter().chain(&unstated).filter(|group| is_presumed || group.skills.0.is_empty());
        let perhaps = perhaps.map(|group| group.people.saturating_sub(accepted.count(group, Level::MIN)));
        let had_at_most = perhaps.chain([rounding]).fold(had, u32::saturating_add);
        let through = accepted.through(&groups, vocabulary);
        let shortfall = Shortfall {
            role: want.title.clone(),
            need: in_words(need, maps, vocabulary) + &through,
            skill: names(need, maps, vocabulary) + &through,
            level: level_of(need),
            wanted: want.people,
            had,
            had_at_most,
            by_title,
            below_level,
            lacking: want.people.saturating_sub(had),
            lacking_at_least: want.people.saturating_sub(had_at_most),
            ..Shortfall::default()
        };
        job.widen(&shortfall);
        open.push((need.clone(), shortfall));
    }
    if job.short_by_at_least < job.short_by {
        job.could_fill = UnsettledTitle::of(&plausible);
    }
    let learners = Learners::Chosen { lacks, is_job: jobs.is_some() || needs.len() > 1 };
    Finding { job, open, work: want.must.clone(), learners }
}

/// Whether working in an occupation implies the need: an essential skill at a working level, or the licence that the law demands.
fn is_presumed(need: &Need, occupation: &Need, vocabulary: &Vocabulary) -> bool {
    let job = [Holding::new(occupation.skill().clone(), None, Tier::Claimed)];
    let is_typical =
        Coverage::new(&job, vocabulary).credits(need.any_of()).any(|credit| credit.basis == Basis::Typical);
    let mut licences = need.any_of().iter().filter_map(licence::get);
    need.any_of() == occupation.any_of()
        || (is_typical && need.level() <= Level::UNSTATED)
        || licences.any(|licence| licence.is_statutory && licence.occupations.contains(occupation.skill()))
}

/// For each job, the skills that at least half of its holders have in one organisation, and how many holders in all lack them.
/// Only an employer's own map says which job has which skills.
pub(super) fn usual<'c>(maps: &[&'c Census], level: Level, vocabulary: &Vocabulary) -> Vec<Finding<'c>> {
    let mut jobs: BTreeMap<&SkillId, (BTreeSet<SkillId>, Vec<&Group>)> = BTreeMap::new();
    // An export of job titles alone does not say that anybody lacks anything.
    for map in maps.iter().filter(|map| !map.has_titles_only()) {
        let mut own: BTreeMap<&SkillId, (u32, Tally)> = BTreeMap::new();
        for (job, group) in map.groups.iter().filter_map(|group| Some((group.job.as_ref()?, group))) {
            let (people, skills) = own.entry(job).or_default();
            *people += group.people;
            skills.add(&group.skills);
            jobs.entry(job).or_default().1.push(group);
        }
        for (job, (people, skills)) in own {
            let is_usual = |skill: &&SkillId| skills.have(skill, level) >= people.div_ceil(2).max(2);
            jobs.entry(job).or_default().0.extend(skills.0.keys().filter(is_usual).cloned());
        }
    }
    let mut findings = Vec::new();
    for (job, (skills, groups)) in jobs.into_iter().filter(|(_, (skills, _))| !skills.is_empty()) {
        let commonest = groups.iter().max_by_key(|group| group.people);
        let role = commonest.map_or_else(|| label(job, maps, vocabulary), |group| group.title.clone());
        let wanted = groups.iter().map(|group| group.people).sum::<u32>();
        let shortfall = |skill: SkillId| {
            let level = if has_levels(&skill) { level } else { Level::MIN };
            let need = Need::new(skill, Vec::new(), level, Tier::Claimed).ok()?;
            let accepted = Accepted::new(&need, maps, vocabulary);
            let [had, at_all] = [level, Level::MIN]
                .map(|level| groups.iter().map(|group| accepted.count(group, level)).sum::<u32>());
            let row = Shortfall {
                role: role.clone(),
                need: in_words(&need, maps, vocabulary),
                skill: names(&need, maps, vocabulary),
                level: level_of(&need),
                in_job: Some(wanted),
                wanted,
                had,
                had_at_most: had,
                below_level: at_all.saturating_sub(had),
                lacking: wanted.checked_sub(had).filter(|lacking| *lacking > 0)?,
                lacking_at_least: wanted.saturating_sub(had),
                ..Shortfall::default()
            };
            Some((need, row))
        };
        let work = skills.iter().chain([job]).cloned().map(Need::of).collect();
        let mut open: Vec<(Need, Shortfall)> = skills.into_iter().filter_map(shortfall).collect();
        open.sort_by_key(|(_, row)| std::cmp::Reverse(row.lacking));
        let short_by = open.first().map_or(0, |(_, row)| row.lacking);
        let job = JobRow {
            role,
            wanted,
            in_job: Some(wanted),
            short_by,
            short_by_at_least: short_by,
            ..JobRow::default()
        };
        findings.push(Finding { job, open, work, learners: Learners::Holders(groups) });
    }
    findings.sort_by_key(|finding| std::cmp::Reverse(finding.job.wanted));
    findings
}

pub(super) fn in_words(need: &Need, maps: &[&Census], vocabulary: &Vocabulary) -> String {
    names(need, maps, vocabulary) + &level_of(need).map(|level| format!(" {level}")).unwrap_or_default()
}

fn names(need: &Need, maps: &[&Census], vocabulary: &Vocabulary) -> String {
    need.any_of().iter().map(|skill| label(skill, maps, vocabulary)).collect::<Vec<_>>().join(" or ")
}

fn level_of(need: &Need) -> Option<Level> {
    has_levels(need.skill()).then(|| need.level())
}
