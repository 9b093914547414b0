//! Splits a problem into parts that can be solved apart.
//!
//! A person's needs that share no course are planned apart, which makes many people alike. People then affect each other only
//! through a course with a price per group, or through a quota.

use std::collections::{BTreeMap, BTreeSet};

use super::{Cohort, Problem, Share, menu::ways};

/// Needs that are planned together, without those that no course leads to.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Kind {
    pub has: Vec<usize>,
    pub lacks: BTreeSet<usize>,
    pub candidacies: Vec<Candidacy>,
    /// The courses with a price per group that lead to any of them.
    pub shared: BTreeSet<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Candidacy {
    pub quota: usize,
    pub lacks: BTreeSet<usize>,
    /// How many needs would stay open.
    pub gaps: u32,
}

/// Its shares name a kind in place of a cohort.
#[derive(Default)]
pub(super) struct Part {
    pub kinds: Vec<Kind>,
    /// For each kind, its cohorts with their people.
    members: Vec<Vec<(usize, u32)>>,
}

impl Kind {
    /// What somebody learns who fills these quotas.
    pub fn goals(&self, quotas: &[usize]) -> BTreeSet<usize> {
        self.filling(quotas).flat_map(|one| &one.lacks).chain(&self.lacks).copied().collect()
    }

    fn filling(&self, quotas: &[usize]) -> impl Iterator<Item = &Candidacy> {
        self.candidacies.iter().filter(|one| quotas.contains(&one.quota))
    }
}

impl Part {
    pub fn people(&self, kind: usize) -> u32 {
        self.members[kind].iter().map(|(_, people)| people).sum()
    }

    pub fn quotas(&self) -> BTreeSet<usize> {
        self.kinds.iter().flat_map(|kind| &kind.candidacies).map(|one| one.quota).collect()
    }

    /// For each course with a price per group, how many people could take it.
    pub fn reach(&self) -> BTreeMap<usize, u32> {
        let mut reach = BTreeMap::<usize, u32>::new();
        for (at, kind) in self.kinds.iter().enumerate() {
            let people = self.people(at);
            kind.shared.iter().for_each(|course| *reach.entry(*course).or_default() += people);
        }
        reach
    }

    /// How many needs stay open for each person of a share.
    #[cfg(not(target_os = "wasi"))]
    pub fn gaps(&self, share: &Share) -> u32 {
        self.kinds[share.cohort].filling(&share.quotas).map(|one| one.gaps).sum()
    }

    /// Deals the shares of each kind out to its cohorts.
    pub fn to_cohorts(&self, shares: Vec<Share>) -> Vec<Share> {
        let (mut members, mut dealt) = (self.members.clone(), Vec::new());
        for mut share in shares {
            while share.people > 0
                && let Some((cohort, left)) = members[share.cohort].pop()
            {
                let people = left.min(share.people);
                members[share.cohort].extend((left > people).then_some((cohort, left - people)));
                share.people -= people;
                dealt.push(Share { cohort, people, ..share.clone() });
            }
        }
        dealt
    }
}

/// The parts, smallest first.
pub(super) fn of(problem: &Problem) -> Vec<Part> {
    // Needs with the same courses are one goal, whichever job has them.
    let mut firsts = BTreeMap::new();
    let goals =
        Vec::from_iter(problem.teachers.iter().zip(0..).map(|(all, at)| *firsts.entry(all).or_insert(at)));
    let mut kinds = BTreeMap::<Kind, Vec<(usize, u32)>>::new();
    for (at, cohort) in problem.cohorts.iter().enumerate().filter(|(_, cohort)| cohort.people > 0) {
        for kind in split(problem, cohort, &goals) {
            kinds.entry(kind).or_default().push((at, cohort.people));
        }
    }
    let ties = |(kind, _): &(Kind, _)| {
        let quotas = kind.candidacies.iter().map(|one| problem.courses.len() + one.quota);
        kind.shared.iter().copied().chain(quotas).collect()
    };
    let part = |kinds: Vec<(Kind, _)>| {
        let (kinds, members) = kinds.into_iter().unzip();
        Part { kinds, members }
    };
    let mut parts: Vec<Part> = connected(kinds.into_iter().collect(), ties).into_iter().map(part).collect();
    parts.sort_by_key(|part| part.kinds.len());
    parts
}

fn split(problem: &Problem, cohort: &Cohort, goals: &[usize]) -> Vec<Kind> {
    let lacks = cohort.lacks.iter().map(|need| (None, std::slice::from_ref(need)));
    let candidacies = cohort.candidacies.iter().map(|(quota, needs)| (Some(*quota), needs.as_slice()));
    let mut items = Vec::new();
    for (quota, needs) in lacks.chain(candidacies) {
        let (mut lacks, mut courses, mut gaps) = (BTreeSet::new(), Vec::new(), 0);
        for need in needs {
            let ways = ways(problem, [*need], &cohort.has);
            if problem.teachers[*need].iter().any(|one| ways.binary_search(one).is_ok()) {
                lacks.insert(goals[*need]);
                courses.extend(ways);
            } else {
                gaps += 1;
            }
        }
        if quota.is_some() || !lacks.is_empty() {
            items.push((quota, lacks, gaps, courses));
        }
    }
    let groups = connected(items, |(quota, .., courses)| {
        let job = quota.filter(|quota| problem.quotas[*quota].is_job).map(|_| problem.courses.len());
        courses.iter().copied().chain(job).collect()
    });
    let mut kinds = Vec::new();
    for items in groups {
        let (mut kind, mut all) = (Kind::default(), Vec::new());
        for (quota, lacks, gaps, courses) in items {
            match quota {
                Some(quota) => kind.candidacies.push(Candidacy { quota, lacks, gaps }),
                None => kind.lacks.extend(lacks),
            }
            all.extend(courses);
        }
        all.sort_unstable();
        all.dedup();
        let asked = BTreeSet::from_iter(all.iter().flat_map(|at| &problem.courses[*at].asks));
        kind.has = cohort.has.iter().copied().filter(|need| asked.contains(need)).collect();
        kind.shared = all.into_iter().filter(|at| problem.courses[*at].is_shared()).collect();
        kinds.push(kind);
    }
    kinds
}

/// Groups items that have a tie in common, directly or through others (union-find).
fn connected<T>(items: Vec<T>, ties: impl Fn(&T) -> Vec<usize>) -> Vec<Vec<T>> {
    fn root(parents: &mut [usize], mut at: usize) -> usize {
        while parents[at] != at {
            parents[at] = parents[parents[at]];
            at = parents[at];
        }
        at
    }
    let (mut parents, mut firsts) = (Vec::from_iter(0..items.len()), BTreeMap::new());
    for (at, item) in items.iter().enumerate() {
        for tie in ties(item) {
            let (own, other) = (root(&mut parents, at), root(&mut parents, *firsts.entry(tie).or_insert(at)));
            parents[own] = other;
        }
    }
    let mut groups = BTreeMap::<usize, Vec<T>>::new();
    items
        .into_iter()
        .enumerate()
        .for_each(|(at, item)| groups.entry(root(&mut parents, at)).or_default().push(item));
    groups.into_values().collect()
}
