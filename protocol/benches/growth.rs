//! What a gap, a path, the demand and the notices behind them cost: 3,000 roles and 10,000 offers, made of ESCO's
//! occupations by a seed, and 50,000 notices in memory. One thread.

#![allow(clippy::unwrap_used)]

use std::{fs, hint::black_box, time::Instant};

use knackmesh_protocol::{
    growth::{By, Course, Gain, Holding, Need, Opening, demand, gap, path},
    key::SecretKey,
    notice::{Announced, Notice, NoticeItem},
    peer::Notices,
    role::{Role, RoleDraft},
    skill::{Level, SkillId, Tier},
    summary::Terms,
    time::Timestamp,
    vocabulary::{Occupation, Vocabulary},
};

const ROLES: usize = 3_000;
const OFFERS: usize = 10_000;
const NOTICES: u32 = 50_000;
/// People whose gaps and paths are timed, each in an occupation of their own.
const PEOPLE: usize = 200;
/// As many as an advertisement names.
const NEEDS: usize = 12;
const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);
const DAY_MS: u64 = 24 * 3_600 * 1_000;
const SEED: u64 = 26;

fn main() {
    let vocabulary = Vocabulary::standard();
    let mut random = Random(SEED);
    let occupations = vocabulary.occupations();
    let roles: Vec<(&str, Vec<Need>)> =
        occupations.iter().take(ROLES).map(|job| (job.label.as_str(), needs(&vocabulary, job))).collect();
    let courses: Vec<Course> = (0..OFFERS).map(|n| course(n, &vocabulary, &mut random)).collect();
    println!(
        "{} roles of up to {NEEDS} skills, {} offers, {PEOPLE} people, seed {SEED}",
        roles.len(),
        courses.len()
    );

    let (mut gaps, mut cheapest, mut quickest, mut demands) =
        (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let openings: Vec<Opening<'_>> = roles.iter().map(|(by, must)| Opening { by, must }).collect();
    let mut best = 0;
    for _ in 0..PEOPLE {
        let person = holdings(&vocabulary, random.of(occupations));
        let (_, must) = random.of(&roles);
        let held: Vec<SkillId> = person.iter().map(|holding| holding.skill.clone()).collect();
        gaps.push(millis(|| {
            let usual = vocabulary.usual(&held);
            let usual = |id: &SkillId| usual.get(id).copied().unwrap_or_default();
            black_box(gap(must, &person, |id| vocabulary.idf(id), usual));
        }));
        cheapest.push(millis(|| best += usize::from(path(must, &person, &courses, By::Cost).is_best)));
        quickest.push(millis(|| best += usize::from(path(must, &person, &courses, By::Days).is_best)));
        demands.push(millis(|| drop(black_box(demand(&openings, &person)))));
    }
    show("a gap", gaps);
    show("the cheapest path", cheapest);
    show("the quickest path", quickest);
    show("the demand in all roles", demands);
    println!("{best} of {} paths are the best for certain", 2 * PEOPLE);
    notices(&roles);
}

fn notices(roles: &[(&str, Vec<Need>)]) {
    let root = SecretKey::from_seed([26; 32]);
    let before = resident_mb();
    let mut notices = Notices::new(&[], NOW);
    for number in 0..NOTICES {
        let (title, must) = &roles[number as usize % roles.len()];
        let apply = Some(format!("https://jobs.example/{number}"));
        let draft = RoleDraft {
            title: (*title).to_owned(),
            must: must.clone(),
            apply,
            terms: Terms::default(),
            ..RoleDraft::default()
        };
        let role = Announced::Role(Box::new(Role::try_from(draft).unwrap()));
        let notice = Notice::sign(role, &root, &root.of_notice(number), 1, DAY_MS, NOW).unwrap();
        notices.announce(NOW, &NoticeItem::Notice(notice));
        notices.take_acts();
    }
    let grown = resident_mb() - before;
    println!("{} notices are held in {grown} MB", notices.count());
    let all = millis(|| assert_eq!(notices.alive(NOW, 0, usize::MAX).count(), notices.count()));
    println!("all of them are read in {all:.0} ms");
}

/// What an occupation needs, as far as an advertisement names it.
fn needs(vocabulary: &Vocabulary, job: &Occupation) -> Vec<Need> {
    let skills = vocabulary.essential(job).chain(vocabulary.optional(job)).take(NEEDS);
    skills.map(|skill| Need::new(skill.id.clone(), Vec::new(), level(3), Tier::Claimed).unwrap()).collect()
}

fn holdings(vocabulary: &Vocabulary, job: &Occupation) -> Vec<Holding> {
    let skills = vocabulary.essential(job);
    skills.map(|skill| Holding::new(skill.id.clone(), level(3), Tier::Claimed)).collect()
}

/// One to three skills of an occupation. One course in four needs another skill of it first.
fn course(n: usize, vocabulary: &Vocabulary, random: &mut Random) -> Course {
    let job = random.of(vocabulary.occupations());
    let skills: Vec<SkillId> = needs(vocabulary, job).iter().map(|need| need.skill().clone()).collect();
    let gains: Vec<Gain> =
        (0..=random.below(3)).map(|_| Gain { skill: random.of(&skills).clone(), level: level(3) }).collect();
    let first = random.of(&skills).clone();
    let is_asked = random.below(4) == 0 && gains.iter().all(|gain| gain.skill != first);
    let needs = is_asked.then(|| Need::new(first, Vec::new(), level(3), Tier::Claimed).unwrap());
    let days = 1 + u32::try_from(random.below(30)).unwrap();
    let cost = 5_000 * (1 + random.below(60)) as u64;
    Course { id: n.to_string(), gains, needs: needs.into_iter().collect(), cost, days }
}

fn level(level: u8) -> Level {
    Level::try_from(level).unwrap()
}

fn millis(work: impl FnOnce()) -> f64 {
    let start = Instant::now();
    work();
    start.elapsed().as_secs_f64() * 1e3
}

fn show(what: &str, mut times: Vec<f64>) {
    times.sort_by(f64::total_cmp);
    println!("{what}: p50 {:.2} ms, p99 {:.2} ms", times[times.len() / 2], times[times.len() * 99 / 100]);
}

/// What the process has in memory (Linux).
fn resident_mb() -> usize {
    let status = fs::read_to_string("/proc/self/status").unwrap();
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).unwrap();
    line.trim().trim_end_matches(" kB").parse::<usize>().unwrap() / 1_000
}

/// `SplitMix64` (Steele, Lea, Flood 2014).
struct Random(u64);

impl Random {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        usize::try_from((mixed ^ (mixed >> 31)) % end as u64).unwrap()
    }

    fn of<'a, T>(&mut self, all: &'a [T]) -> &'a T {
        &all[self.below(all.len())]
    }
}
