#![allow(clippy::unwrap_used)]

use rand_chacha::{ChaCha8Rng, rand_core::SeedableRng};
use rand_core::Rng;

use super::*;
use crate::skill::{Level, SkillId, Tier};

fn skill(n: usize) -> SkillId {
    format!("urn:{n}").parse().unwrap()
}

fn level(n: usize) -> Level {
    u8::try_from(n).unwrap().try_into().unwrap()
}

/// Small cases with all that makes them hard: alternatives, levels, prerequisites in circles, equal prices, bundles.
struct Cases(ChaCha8Rng);

impl Cases {
    fn below(&mut self, n: usize) -> usize {
        self.0.next_u32() as usize % n
    }

    fn need(&mut self) -> Need {
        let (asked, other) = (skill(self.below(5)), skill(self.below(5)));
        let others = if self.below(4) == 0 { vec![other] } else { Vec::new() };
        let tier = [Tier::Claimed, Tier::Claimed, Tier::Issuer, Tier::Accredited][self.below(4)];
        Need::new(asked, others, level(1 + self.below(3)), tier).unwrap()
    }

    fn course(&mut self, at: usize) -> Course {
        let gains = (0..=self.below(3))
            .map(|_| Gain { skill: skill(self.below(5)), level: level(1 + self.below(3)) });
        let gains = gains.collect();
        let needs = (0..self.below(3)).map(|_| self.need()).filter(|need| need.tier() < Tier::Accredited);
        let needs = needs.collect();
        let id = ["d", "b", "f", "a", "c", "e"][at].to_owned();
        Course { id, gains, needs, cost: self.below(4) as u64, days: 1 + self.below(3) as u32 }
    }
}

/// What somebody holds who took as many of the courses as can be taken; and whether that is all of them.
fn taken(chosen: &[&Course], holdings: &[Holding]) -> (Vec<Holding>, bool) {
    let (mut have, mut rest) = (holdings.to_vec(), chosen.to_vec());
    loop {
        let can = |course: &&Course| course.needs.iter().all(|need| need.is_met(&have));
        let Some(at) = rest.iter().position(can) else { return (have, rest.is_empty()) };
        let gains = rest.remove(at).gains.iter();
        have.extend(gains.map(|g| Holding::new(g.skill.clone(), g.level, Tier::Issuer)));
    }
}

type Value<'a> = ((u64, u64), usize, Vec<&'a str>);

fn value<'a>(chosen: &[&'a Course], by: By) -> Value<'a> {
    let (cost, days) =
        chosen.iter().fold((0, 0), |(cost, days), c| (cost + c.cost, days + u64::from(c.days)));
    let mut ids: Vec<&str> = chosen.iter().map(|course| course.id.as_str()).collect();
    ids.sort_unstable();
    (if by == By::Cost { (cost, days) } else { (days, cost) }, ids.len(), ids)
}

#[test]
fn the_path_is_the_best_of_all_sets() {
    let mut cases = Cases(ChaCha8Rng::seed_from_u64(26));
    let mut with_courses = 0;
    for number in 0..10_000 {
        let needs: Vec<Need> = (0..=cases.below(3)).map(|_| cases.need()).collect();
        let holdings: Vec<Holding> = (0..cases.below(3))
            .map(|_| Holding::new(skill(cases.below(5)), level(1 + cases.below(3)), Tier::Claimed))
            .collect();
        let courses: Vec<Course> = (0..=cases.below(6)).map(|at| cases.course(at)).collect();
        let by = if cases.below(2) == 0 { By::Cost } else { By::Days };
        let (all, _) = taken(&courses.iter().collect::<Vec<_>>(), &holdings);
        let wanted: Vec<&Need> = needs.iter().filter(|need| need.is_met(&all)).collect();
        let sets = (0_u32..1 << courses.len()).map(|set| {
            courses
                .iter()
                .enumerate()
                .filter(|(at, _)| set >> at & 1 == 1)
                .map(|(_, course)| course)
                .collect()
        });
        let mut best: Option<Value<'_>> = None;
        for set in sets {
            let set: Vec<&Course> = set;
            let value = value(&set, by);
            if best.as_ref().is_none_or(|best| value < *best) {
                let (have, is_whole) = taken(&set, &holdings);
                if is_whole && wanted.iter().all(|need| need.is_met(&have)) {
                    best = Some(value);
                }
            }
        }
        let path = path(&needs, &holdings, &courses, by);
        let chosen: Vec<&Course> = path.order.iter().map(|at| &courses[*at]).collect();
        assert_eq!(
            Some(value(&chosen, by)),
            best,
            "case {number}: {needs:?} {holdings:?} {courses:?} {by:?}"
        );
        assert!(path.is_best && path.unoffered.iter().all(|need| !need.is_met(&all)), "case {number}");
        let mut have = holdings.clone();
        for course in &chosen {
            let (after, can) = taken(&[course], &have);
            assert!(can, "case {number}: {} cannot be taken yet", course.id);
            have = after;
        }
        with_courses += usize::from(!chosen.is_empty());
    }
    assert!(with_courses > 3000, "only {with_courses} cases lead anywhere");
}

#[test]
fn a_search_that_is_cut_off_says_so_and_still_leads_there() {
    let mut cases = Cases(ChaCha8Rng::seed_from_u64(7));
    let courses: Vec<Course> = (0..6).map(|at| cases.course(at)).collect();
    let free = Course {
        id: "z".into(),
        gains: vec![Gain { skill: skill(9), level: level(3) }],
        needs: Vec::new(),
        cost: 9,
        days: 9,
    };
    let courses: Vec<Course> = courses.into_iter().chain([free]).collect();
    let needs = [Need::new(skill(9), Vec::new(), level(3), Tier::Issuer).unwrap()];
    let path = path_within(0, &needs, &[], &courses, By::Cost);
    assert_eq!((path.order, path.is_best), (vec![6], false));
}
