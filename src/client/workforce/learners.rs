//! Who has to learn what: the people behind the shortfalls, as the input of [`cheapest`](super::cheapest).
//!
//! An export says what each person lacks. A map has only counts, so two needs are planned for the same people only as far as the
//! counts force them to overlap.

use std::{cmp::Reverse, collections::BTreeSet, ops::Range};

use knackmesh_protocol::{growth::Need, vocabulary::Vocabulary};

use super::{
    census::{Census, Group, Profile},
    cheapest::{Cohort, Problem, Quota},
    shortfall::{Accepted, Finding},
};

/// The people among whom a job's shortfalls are counted.
pub(super) enum Learners<'c> {
    /// All of these.
    Holders(Vec<&'c Group>),
    /// For planned work, the wanted number of the whole staff.
    Chosen {
        /// For each profile of the staff, the positions of the shortfalls that it has. `None` if some map has only counts.
        lacks: Option<Vec<Vec<usize>>>,
        is_job: bool,
    },
    /// Any holders of the job, since nothing records their skills.
    Any,
}

/// Adds the staff to a problem whose needs are the shortfalls of all findings, in order, and then the `prerequisites`.
/// It sets the hires, and returns whether the counts of a map leave open which plan is the cheapest.
pub(super) fn add(
    problem: &mut Problem,
    findings: &mut [Finding<'_>],
    prerequisites: &[Need],
    maps: &[&Census],
    vocabulary: &Vocabulary,
) -> bool {
    let first = problem.teachers.len() - prerequisites.len();
    let accepted = prerequisites.iter().map(|need| Accepted::new(need, maps, vocabulary));
    let mut staff = Staff { problem, prerequisites: (first..).zip(accepted).collect(), is_unsure: false };
    let groups = Vec::from_iter(maps.iter().flat_map(|map| &map.groups));
    let size = maps.iter().map(|map| map.people_at_most()).fold(0, u32::saturating_add);
    set_hires(findings, size);
    let is_chosen = |one: &Finding<'_>| matches!(one.learners, Learners::Chosen { lacks: Some(_), .. });
    if findings.iter().any(is_chosen) {
        groups.iter().flat_map(|group| &group.profiles).for_each(|one| staff.add_profile(one, Vec::new()));
    }
    let (mut next, mut skills) = (0, Vec::new());
    for Finding { job, open, learners, .. } in findings.iter() {
        let needs = next..next + open.len();
        next = needs.end;
        let rows = needs.clone().zip(open.iter().map(|(_, row)| row));
        let seats = job.wanted - job.hires;
        let counted = rows.clone().map(|(need, row)| Count {
            need,
            had: row.had,
            learners: seats.saturating_sub(row.had),
        });
        match learners {
            Learners::Holders(holders) => {
                let accepted =
                    Vec::from_iter(open.iter().map(|(need, _)| Accepted::new(need, maps, vocabulary)));
                holders.iter().for_each(|group| staff.add_holders(group, needs.clone(), &accepted));
            }
            Learners::Chosen { lacks: Some(lacks), is_job } => {
                staff.add_quota(Quota { people: seats, is_job: *is_job }, size, lacks, needs.start);
            }
            Learners::Chosen { is_job: true, .. } => {
                // Those who meet one requirement are taken to be those who meet the others.
                staff.is_unsure |= rows.filter(|(_, row)| (1..size).contains(&row.had)).nth(1).is_some();
                staff.add_counts(seats, counted.collect(), &groups);
            }
            Learners::Chosen { .. } => skills.extend(counted),
            Learners::Any => {
                let counts = rows.map(|(need, row)| Count { need, had: 0, learners: row.lacking });
                staff.add_counts(job.wanted, counts.collect(), &[]);
            }
        }
    }
    staff.add_counts(maps.iter().map(|map| map.side.people).fold(0, u32::saturating_add), skills, &groups);
    staff.is_unsure
}

/// Nobody fills two jobs. Each job first keeps as many as hold it, and the rest of the staff goes to the jobs in their order.
fn set_hires(findings: &mut [Finding<'_>], size: u32) {
    let mut jobs = Vec::new();
    for Finding { job, learners, .. } in findings {
        match learners {
            Learners::Chosen { is_job: true, .. } => {
                job.hires = job.wanted;
                jobs.push(job);
            }
            Learners::Chosen { .. } => job.hires = job.wanted.saturating_sub(size),
            _ => {}
        }
    }
    let mut free = size;
    for is_keeping in [true, false] {
        for job in &mut jobs {
            let filled =
                job.hires.min(free).min(if is_keeping { job.in_job.unwrap_or_default() } else { free });
            (job.hires, free) = (job.hires - filled, free - filled);
        }
    }
}

/// Of some people, how many meet a need, and how many of the others are to learn it.
struct Count {
    need: usize,
    had: u32,
    learners: u32,
}

struct Staff<'s> {
    problem: &'s mut Problem,
    prerequisites: Vec<(usize, Accepted<'s>)>,
    is_unsure: bool,
}

impl Staff<'_> {
    fn add_profile(&mut self, profile: &Profile, lacks: Vec<usize>) {
        let met = self.prerequisites.iter().filter(|(_, need)| need.is_met(profile));
        let has = met.map(|(at, _)| *at).collect();
        self.problem.cohorts.push(Cohort { people: profile.people, has, lacks, candidacies: Vec::new() });
    }

    fn add_holders(&mut self, group: &Group, needs: Range<usize>, accepted: &[Accepted<'_>]) {
        let needs = needs.zip(accepted);
        for profile in &group.profiles {
            let lacks =
                Vec::from_iter(needs.clone().filter(|(_, need)| !need.is_met(profile)).map(|(at, _)| at));
            if !lacks.is_empty() {
                self.add_profile(profile, lacks);
            }
        }
        if group.profiles.is_empty() {
            let count = |(need, accepted): (usize, &Accepted<'_>)| {
                let had = accepted.holders(group);
                Count { need, had, learners: group.people.saturating_sub(had) }
            };
            self.add_counts(group.people, needs.map(count).collect(), &[group]);
        }
    }

    /// The first cohorts are the profiles of the whole staff, of that `size`.
    fn add_quota(&mut self, quota: Quota, size: u32, lacks: &[Vec<usize>], first: usize) {
        if quota.people == 0 {
            return;
        }
        for (cohort, lacks) in self.problem.cohorts.iter_mut().zip(lacks) {
            let lacks = lacks.iter().map(|at| first + at);
            if quota.people == size {
                cohort.lacks.extend(lacks);
            } else {
                cohort.candidacies.push((self.problem.quotas.len(), lacks.collect()));
            }
        }
        self.problem.quotas.push(quota);
    }

    /// Of `size` people, all but the sum of the holders lack every one of the rarest needs. The other learners count for one
    /// need each. A prerequisite counts as met if everybody in `groups` meets it.
    fn add_counts(&mut self, size: u32, mut counts: Vec<Count>, groups: &[&Group]) {
        counts.retain(|count| count.learners > 0);
        if counts.is_empty() {
            return;
        }
        counts.sort_by_key(|count| (count.had, Reverse(count.learners)));
        let (mut has, mut some_have) = (Vec::new(), BTreeSet::new());
        for (at, need) in
            self.prerequisites.iter().filter(|(_, need)| groups.iter().any(|one| need.holders(one) > 0))
        {
            if groups.iter().all(|group| need.holders(group) >= group.people) {
                has.push(*at);
            } else {
                some_have.insert(*at);
            }
        }
        let Problem { courses, teachers, cohorts, .. } = &mut *self.problem;
        let mut taught = counts.iter().flat_map(|count| &teachers[count.need]);
        let (mut partly, mut seen) = (counts.iter().filter(|count| count.had > 0), BTreeSet::new());
        self.is_unsure |= taught
            .clone()
            .any(|at| courses[*at].asks.iter().any(|ask| some_have.contains(ask)))
            || (partly.nth(1).is_some()
                && taught
                    .any(|at| !seen.insert(*at) || courses[*at].asks.iter().any(|ask| !has.contains(ask))));
        let mut add = |people: u32, lacks: &[Count]| {
            if people > 0 && !lacks.is_empty() {
                let lacks = lacks.iter().map(|count| count.need).collect();
                cohorts.push(Cohort { people, has: has.clone(), lacks, candidacies: Vec::new() });
            }
        };
        let (mut without, mut together) = (size, u32::MAX);
        for (at, count) in counts.iter().enumerate() {
            without = without.saturating_sub(count.had);
            let fewer = together.min(without).min(count.learners);
            add(together - fewer, &counts[..at]);
            add(count.learners - fewer, &counts[at..=at]);
            together = fewer;
        }
        add(together, &counts);
    }
}
