//! Training plans, from the tables that people upload. All staffs and catalogues are samples.

use std::sync::LazyLock;

use knackmesh_client::{
    jobs::Input,
    readers::catalogue::drafts::{Defaults, OfferDrafts},
    workforce::{
        analysis::Analysis,
        sources::{Mapped, Question, StaffFile, Wanted},
        training::Optimality,
    },
};
use knackmesh_protocol::vocabulary::Vocabulary;
use serde_json::{Value, json};

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);

const THREE_COURSES: &str =
    "Title,Skills,Price,Days\nExcel,Excel,£200,1\nIFRS,IFRS,£200,1\nExcel and IFRS,Excel; IFRS,£300,2\n";

fn input(name: &str, text: &str) -> Input {
    Input::new(name, text.as_bytes()).unwrap()
}

fn mapped(name: &str, text: &str) -> Mapped {
    StaffFile::read(&input(name, text), None, &VOCABULARY).unwrap().mapped(&[], &VOCABULARY).unwrap()
}

/// Accountants, from headcounts and lists of skills.
fn staff(groups: &[(usize, &str)]) -> Mapped {
    let people = groups.iter().flat_map(|(count, skills)| std::iter::repeat_n(skills, *count));
    let rows = people.enumerate().map(|(at, skills)| format!("E{at},Accountant,German; {skills}\n"));
    mapped("staff.csv", &format!("Employee ID,Job Title,Skills\n{}", String::from_iter(rows)))
}

fn analyse(map: Mapped, wanted: Vec<(Wanted, u32)>, catalogue: &str) -> Analysis {
    let question =
        Question { wanted, catalogues: vec![input("courses.csv", catalogue)], ..Question::default() };
    question.analyse(&[map], &[], &VOCABULARY, |_| {}).unwrap()
}

fn plan(map: Mapped, wanted: &[(&str, u32)], catalogue: &str) -> Analysis {
    analyse(
        map,
        wanted.iter().map(|(name, people)| (Wanted::Named((*name).to_owned()), *people)).collect(),
        catalogue,
    )
}

/// The cost in pounds, and the places of each course.
fn booked(plan: &Analysis) -> Value {
    let places = plan.courses.iter().map(|one| (one.title.clone(), json!(one.places)));
    json!([plan.cost.as_ref().unwrap().amount / 100, Value::Object(places.collect())])
}

#[test]
fn places_are_for_the_people_who_lack_a_skill() {
    let apart = plan(staff(&[(3, "IFRS"), (3, "Excel"), (6, "Excel; IFRS")]), &[], THREE_COURSES);
    assert_eq!(booked(&apart), json!([1200, {"Excel": 3, "IFRS": 3}]));

    let overlapping = || staff(&[(4, "IFRS"), (1, "Python"), (7, "Excel; IFRS")]);
    let exact = plan(overlapping(), &[], THREE_COURSES);
    assert_eq!(booked(&exact), json!([1100, {"Excel": 4, "Excel and IFRS": 1}]));
    assert_eq!(exact.optimality, Optimality::Proven);

    // A map file does not say who lacks both, so its plan is enough for any six people.
    let counted = plan(mapped("staff.json", &overlapping().file()), &[], THREE_COURSES);
    assert_eq!(booked(&counted), json!([1200, {"Excel": 5, "IFRS": 1}]));
    assert_eq!(counted.optimality, Optimality::CountsOnly);
    assert!(counted.plan_csv().contains("not proven to be the cheapest"));
}

#[test]
fn a_map_file_does_not_say_which_skills_one_person_has() {
    let groups = |map: Mapped| serde_json::from_str::<Value>(&map.file()).unwrap()["groups"].take();
    assert_eq!(
        groups(staff(&[(1, "Excel; IFRS"), (1, "Python")])),
        groups(staff(&[(1, "Excel"), (1, "IFRS; Python")]))
    );
}

#[test]
fn a_price_per_group_is_paid_once_for_each_group() {
    for (headings, cells, pounds) in [
        ("Price", "£900 per group", 900),
        ("Price", "£900 per group (max. 5)", 2700),
        ("Price", "£900/group of up to 6 people", 1800),
        ("Price", "£900 for up to 10 people", 1800),
        ("Price", "900 GBP flat", 900),
        ("Price", "£900 (group)", 900),
        ("Price", "£900 per group (100)", 900),
        ("Price", "900 GBP pro Gruppe bis 8 Teilnehmer", 1800),
        ("Price per group (£),Group size", "900,6-8", 1800),
        ("Group price,Max. participants", "£900,12", 900),
        ("Price,Per,Group size", "£900,group,4", 2700),
        ("Price,Per,Group size", "£90,person,4", 1080),
        ("Price", "£90 per person (max 10 people)", 1080),
    ] {
        let catalogue = format!("Title,Skills,Days,{headings}\nFirst aid,first aid,1,{cells}\n");
        let plan = plan(staff(&[(12, "Excel")]), &[("first aid", 12)], &catalogue);
        assert_eq!(booked(&plan), json!([pounds, {"First aid": 12}]), "{cells}");
    }
}

#[test]
fn a_price_that_is_not_for_one_person_is_never_posted_as_one() {
    let catalogue = "Title,Skills,Days,Price\nA,first aid,1,£900 per group\nB,first aid,1,£900 per table\n\
        C,first aid,1,£90 per person or £900 per group\nD,first aid,1,£90 per head\nE,first aid,1,£900 (max 12 people)\n";
    let read =
        OfferDrafts::read(&input("courses.csv", catalogue), &Defaults::default(), &VOCABULARY).unwrap();
    assert_eq!(Vec::from_iter(read.offers.iter().map(|one| one.title.as_str())), ["A", "D"]);
    let (posted, left_out) = read.file().announced(None, &VOCABULARY);
    assert_eq!(posted.len(), 1);
    assert!(left_out[0].starts_with("A: its price is per group"), "{left_out:?}");
}

#[test]
fn a_course_counts_at_the_level_that_its_row_or_title_states() {
    let plan = |title: &str, heading: &str, [thorough, short]: [&str; 2]| {
        let catalogue = format!(
            "Title,Price,Duration,{heading}\nPython programming,£500,3 days,{thorough}\n{title},£50,2 hours,{short}\n"
        );
        plan(staff(&[(6, "Excel")]), &[("Python", 6)], &catalogue)
    };
    let (thorough, beginners) = (json!([3000, {"Python programming": 6}]), "Python for absolute beginners");
    assert_eq!(booked(&plan(beginners, "Skills", ["Python"; 2])), thorough);
    assert_eq!(booked(&plan(beginners, "Provider", ["Sample College"; 2])), thorough);
    assert_eq!(booked(&plan("Python", "Skills,Level", ["Python,Intermediate", "Python,Beginner"])), thorough);
    assert_eq!(booked(&plan(beginners, "Skills", ["Python", "Python=3"]))[0], 300);
    let doubted = plan("Introduction to Python", "Skills", ["Python"; 2]);
    assert_eq!(doubted.courses[0].level_doubt.as_deref(), Some("Introduction"));
}

#[test]
fn a_level_that_cannot_be_read_yields_to_a_known_one_and_is_doubted() {
    let plan = |rows: &str| {
        let catalogue = format!("Title,Skills,Days,Price,Level\nSQL A,SQL,1,£10,Beginner Level\n{rows}");
        plan(staff(&[(2, "Excel")]), &[("SQL", 2)], &catalogue)
    };
    for (pounds, optimality) in [(500, Optimality::Proven), (20, Optimality::UncertainLevel)] {
        let known = plan(&format!("SQL B,SQL,1,£100,Level 3\nSQL C,SQL,1,£{pounds},All Levels\n"));
        assert_eq!((booked(&known), known.optimality), (json!([200, {"SQL B": 2}]), optimality));
        assert_eq!(known.courses[0].level_doubt, None);
    }
    let guessed = plan("SQL C,SQL,1,£20,All Levels\n");
    assert_eq!(booked(&guessed), json!([40, {"SQL C": 2}]));
    assert_eq!(guessed.courses[0].level_doubt.as_deref(), Some("All Levels"));
    assert_eq!(guessed.optimality, Optimality::UncertainLevel);
}

#[test]
fn a_level_counts_for_skills_that_are_guessed_from_a_title() {
    let catalogue =
        "Title,Days,Price,Level\nPython,1,£10,Beginner Level\nPython programming,1,£100,Expert Level\n";
    let plan = plan(staff(&[(2, "Excel")]), &[("Python", 2)], catalogue);
    assert_eq!(booked(&plan), json!([200, {"Python programming": 2}]));
}

#[test]
fn a_price_list_without_durations_is_enough_for_a_plan_but_not_for_a_posting() {
    let catalogue = "Course,Skills,Price\nSQL A,SQL,£0\nPython,Python,£100\n";
    let plan = plan(staff(&[(2, "Excel")]), &[("SQL", 2)], catalogue);
    assert_eq!((booked(&plan), plan.courses[0].days), (json!([0, {"SQL A": 2}]), None));
    assert!(plan.plan_csv().contains(",2,0 GBP,0 GBP,"), "{}", plan.plan_csv());
    assert!(OfferDrafts::read_complete(&input("courses.csv", catalogue), None, &VOCABULARY).is_err());
}

#[test]
fn the_same_work_is_planned_once_and_what_the_staff_cannot_supply_is_hired() {
    let (map, catalogue) =
        (|| staff(&[(4, "Python"), (11, "Excel")]), "Title,Skills,Price,Days\nPython,Python,£500,3\n");
    assert_eq!(
        booked(&plan(map(), &[("Python", 10), ("python", 12)], catalogue)),
        json!([4000, {"Python": 8}])
    );
    let many = plan(map(), &[("Python", 100)], catalogue);
    assert_eq!((booked(&many), many.roles[0].hires), (json!([5500, {"Python": 11}]), 85));
    assert!(many.plan_csv().contains("new hires,,Python,,85,"), "{}", many.plan_csv());
    let counted = plan(mapped("staff.json", &map().file()), &[("Python", 100)], catalogue);
    assert_eq!((booked(&counted), counted.roles[0].hires), (booked(&many), 85));
    let jobs = plan(map(), &[("data analyst", 10), ("accountant", 12)], catalogue);
    assert_eq!(
        Vec::from_iter(jobs.roles.iter().map(|job| job.hires)),
        [7, 0],
        "accountants stay in their job"
    );
}

#[test]
fn how_a_course_is_delivered_names_no_other_field() {
    for (title, doubt) in [
        ("First aid in-house", None),
        ("First aid in house", None),
        ("First aid classroom", None),
        ("First aid for dogs", Some("dogs")),
    ] {
        let catalogue = format!("Title,Skills,Price,Days\n{title},first aid,£90,1\n");
        let plan = plan(staff(&[(2, "Excel")]), &[("first aid", 2)], &catalogue);
        assert_eq!(plan.courses[0].doubt.as_deref(), doubt, "{title}");
    }
}

/// Compares plans with a search over everything that each person could take. A set of skills or courses is a mask.
mod exhaustive {
    use super::*;

    const SKILLS: [&str; 4] = ["Python", "first aid", "Excel", "IFRS"];
    const COURSES: usize = 5;

    struct Random(u64);

    impl Random {
        /// SplitMix64.
        fn below(&mut self, end: u32) -> u32 {
            self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
            let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
            let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
            (mixed >> 32) as u32 % end
        }

        /// One to `most` skills.
        fn skills(&mut self, most: u32) -> u32 {
            (0..most).fold(0, |set, _| set | (1 << self.below(4)))
        }
    }

    fn names(set: u32) -> impl Iterator<Item = &'static str> {
        SKILLS.into_iter().enumerate().filter(move |(at, _)| (set >> at) & 1 == 1).map(|(_, name)| name)
    }

    struct Course {
        /// The skills that it teaches to level 3 or more.
        teaches: u32,
        asks: u32,
        pounds: u32,
        seats: u32,
    }

    struct Work {
        needs: u32,
        /// How many of the staff do it.
        people: u32,
        is_job: bool,
    }

    #[derive(Default)]
    struct Case {
        /// What each person has at level 3 or more.
        people: Vec<u32>,
        courses: Vec<Course>,
        /// Without planned work, everybody needs these.
        usual: u32,
        work: Vec<Work>,
    }

    /// What one person does: the planned work, the courses, and how many needs stay open.
    type Choice = (u32, u32, u32);

    impl Case {
        fn catalogue(&mut self, random: &mut Random) -> String {
            let mut text = "Title,Skills,Prerequisites,Price,Group size,Days\n".to_owned();
            for at in 0..COURSES {
                let (skills, level) =
                    (random.skills(1 + at as u32 % 3), [2, 3, 3, 3, 4][random.below(5) as usize]);
                let asks = if random.below(4) == 0 { random.skills(1) } else { 0 };
                let seats = [1, 1, 1, 2, 3, u32::MAX][random.below(6) as usize];
                let pounds = 10 * random.below(30) * skills.count_ones() * seats.min(3);
                let gains = Vec::from_iter(names(skills).map(|name| format!("{name}={level}"))).join("; ");
                let per = if seats == 1 { "person" } else { "group" };
                let size = if seats == u32::MAX { String::new() } else { seats.max(2).to_string() };
                text += &format!(
                    "Course {at},{gains},{},£{pounds} per {per},{size},2\n",
                    String::from_iter(names(asks))
                );
                self.courses.push(Course {
                    teaches: if level < 3 { 0 } else { skills },
                    asks,
                    pounds,
                    seats,
                });
            }
            text
        }

        fn staff(&mut self, size: u32, fifths: u32, random: &mut Random) -> Mapped {
            let mut lists = Vec::new();
            for _ in 0..size {
                let has = (0..4).fold(0, |set, at| set | (u32::from(random.below(5) < fifths) << at));
                let weak = names(random.skills(1) & !has).map(|name| format!("{name} (Beginner)"));
                let all = names(has).map(|name| format!("{name} (Advanced)")).chain(weak);
                lists.push(Vec::from_iter(all).join("; "));
                self.people.push(has);
            }
            staff(&Vec::from_iter(lists.iter().map(|list| (1, list.as_str()))))
        }

        /// What somebody can do after some courses, unless a prerequisite keeps her from one.
        fn after(&self, mut has: u32, mut left: u32) -> Option<u32> {
            while let Some(at) =
                (0..COURSES).find(|at| (left >> at) & 1 == 1 && self.courses[*at].asks & !has == 0)
            {
                (has, left) = (has | self.courses[at].teaches, left & !(1 << at));
            }
            (left == 0).then_some(has)
        }

        /// For each choice of work, the sets of courses that leave the fewest needs open and have no course to spare.
        fn choices(&self, has: u32) -> Vec<Choice> {
            let mut all = Vec::new();
            for chosen in 0..1_u32 << self.work.len() {
                let work = || {
                    self.work.iter().enumerate().filter(|(at, _)| (chosen >> at) & 1 == 1).map(|(_, one)| one)
                };
                let needs = || work().map(|one| one.needs).chain([self.usual]);
                let open = |set: u32| {
                    self.after(has, set).map(|has| needs().map(|all| (all & !has).count_ones()).sum::<u32>())
                };
                let fewest = (0..1 << COURSES).filter_map(open).min().unwrap();
                let is_best = |set: &u32| open(*set) == Some(fewest);
                let is_lean =
                    |set: &u32| (0..COURSES).all(|at| (set >> at) & 1 == 0 || !is_best(&(set & !(1 << at))));
                if work().filter(|one| one.is_job).count() <= 1 {
                    all.extend(
                        (0..1 << COURSES).filter(is_best).filter(is_lean).map(|set| (chosen, set, fewest)),
                    );
                }
            }
            all
        }

        /// Calls `found` with the open needs and the places of every plan in which each work has its people.
        fn each_plan(
            &self,
            people: &[Vec<Choice>],
            (open, places, doing): (u32, [u32; COURSES], [u32; 2]),
            found: &mut dyn FnMut(u32, [u32; COURSES]),
        ) {
            let can_fill =
                |(work, doing): (&Work, u32)| (doing..=doing + people.len() as u32).contains(&work.people);
            if !self.work.iter().zip(doing).all(can_fill) {
                return;
            }
            let Some((first, others)) = people.split_first() else { return found(open, places) };
            for (chosen, set, more) in first {
                let places = std::array::from_fn(|at| places[at] + ((set >> at) & 1));
                let doing = std::array::from_fn(|at| doing[at] + ((chosen >> at) & 1));
                self.each_plan(others, (open + more, places, doing), found);
            }
        }
    }

    #[test]
    fn a_plan_costs_what_the_cheapest_of_all_plans_does_and_leaves_nobody_out() {
        let (mut paid, mut uncovered, mut hired) = (0, 0, 0);
        for seed in 0..200 {
            let (mut random, mut case, mut wanted) = (Random(seed), Case::default(), Vec::new());
            let kinds: &[bool] = [&[][..], &[false, false], &[true, false], &[true, true]][seed as usize % 4];
            let (size, fifths) = if kinds.is_empty() { (7, 3) } else { (4, 2) };
            let (map, catalogue) = (case.staff(size, fifths, &mut random), case.catalogue(&mut random));
            let (mut free, mut hires) = (size, Vec::new());
            for (at, is_job) in kinds.iter().copied().enumerate() {
                let skill = 1 << (2 * at as u32 + random.below(2));
                let needs = if is_job {
                    skill | random.skills(2) | (1 << (3 - 2 * at)) | (1 << (2 - 2 * at))
                } else {
                    skill
                };
                let must = Vec::from_iter(names(needs).map(|name| json!({"skill": name})));
                let file = json!({"title": format!("Job {at}"), "must": must}).to_string();
                let name = String::from_iter(names(needs));
                let count = 1 + random.below(if is_job { 3 } else { 5 });
                wanted.push((
                    if is_job { Wanted::Described(input("job.json", &file)) } else { Wanted::Named(name) },
                    count,
                ));
                let people = count.min(if is_job { free } else { size });
                free -= if is_job { people } else { 0 };
                hires.push(count - people);
                case.work.push(Work { needs, people, is_job });
            }
            let holders = |at: &u32| case.people.iter().filter(|has| (*has >> at) & 1 == 1).count() as u32;
            let usual = (0..4).filter(|at| kinds.is_empty() && 2 * holders(at) >= size);
            let (usual, lacks) =
                usual.fold((0, 0), |(set, lacks), at| (set | (1 << at), lacks + size - holders(&at)));
            case.usual = usual;

            let plan = analyse(map, wanted, &catalogue);
            let booked: [u32; COURSES] = std::array::from_fn(|at| {
                plan.courses
                    .iter()
                    .filter(|one| one.title == format!("Course {at}"))
                    .map(|one| one.places)
                    .sum()
            });
            // The best of all plans, and the fewest open needs with the places that were booked.
            let (mut best, mut with_booked) = ((u32::MAX, 0), u32::MAX);
            let choices = Vec::from_iter(case.people.iter().map(|has| case.choices(*has)));
            case.each_plan(&choices, Default::default(), &mut |open, places| {
                let costs = case
                    .courses
                    .iter()
                    .zip(places)
                    .map(|(one, people)| one.pounds * people.div_ceil(one.seats));
                best = best.min((open, costs.sum::<u32>()));
                if places.iter().zip(&booked).all(|(needed, booked)| needed <= booked) {
                    with_booked = with_booked.min(open);
                }
            });
            let about = format!("seed {seed}: {:?}\n{catalogue}{}", case.people, plan.plan_csv());
            let (open, pence) =
                (plan.lacking.iter().map(|row| row.uncovered).sum::<u32>(), plan.cost.unwrap().amount);
            assert_eq!((open, pence), (best.0, 100 * u64::from(best.1)), "{about}");
            assert_eq!((with_booked, plan.optimality), (open, Optimality::Proven), "{about}");
            assert!(
                plan.lacking.iter().all(|row| row.lacking == row.trained + row.uncovered + row.hires),
                "{about}"
            );
            if kinds.is_empty() {
                assert_eq!(plan.lacking.iter().map(|row| row.lacking).sum::<u32>(), lacks, "{about}");
            } else {
                assert_eq!(Vec::from_iter(plan.roles.iter().map(|job| job.hires)), hires, "{about}");
            }
            paid += u32::from(pence > 0);
            uncovered += u32::from(open > 0);
            hired += u32::from(hires.iter().any(|hires| *hires > 0));
        }
        assert!(
            paid > 120 && uncovered > 20 && hired > 20,
            "the cases are too alike: {paid}, {uncovered}, {hired}"
        );
    }
}
