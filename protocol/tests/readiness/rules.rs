//! The rules of `spec/growth.md`, "Readiness".

use knackmesh_protocol::{
    growth::{By, Coverage, Holding, Need, State, path, requirements},
    skill::{Level, Tier},
    vocabulary::Vocabulary,
};

use super::id;

const NURSE: &str = "nurse responsible for general care";

fn holdings(names: &[&str], level: u8) -> Vec<Holding> {
    names.iter().map(|name| Holding::new(id(name), Level::try_from(level).unwrap(), Tier::Claimed)).collect()
}

fn needs(names: &[&str]) -> Vec<Need> {
    holdings(names, 3)
        .into_iter()
        .map(|one| Need::new(one.skill, Vec::new(), one.level, one.tier).unwrap())
        .collect()
}

fn percent(held: &[&str], level: u8, asked: &[&str]) -> u64 {
    Coverage::new(&holdings(held, level), &Vocabulary::standard())
        .readiness(&needs(asked), |_| 0)
        .gap
        .percent()
}

#[test]
fn related_skills_earn_less_than_exact_ones() {
    assert_eq!(percent(&["SQL", "PostgreSQL"], 3, &["SQL"]), 100);
    assert_eq!(percent(&["MySQL", "PostgreSQL"], 3, &["SQL"]), 80);
    assert_eq!(percent(&["PostgreSQL"], 1, &["SQL"]), 26);
    assert_eq!(percent(&["MySQL"], 3, &["PostgreSQL"]), 50);
}

#[test]
fn an_occupation_is_half_of_a_job_and_suggests_no_language_or_product() {
    assert_eq!(percent(&["software developer"], 1, &["software developer", "debug software"]), 75);
    assert_eq!(
        percent(&["software developer", "Java"], 3, &["software developer", "JavaScript", "French"]),
        50
    );
    assert_eq!(percent(&["JavaScript", "French"], 3, &["software developer", "JavaScript", "French"]), 100);
}

#[test]
fn a_missing_licence_caps_readiness_and_a_held_one_counts_at_any_level() {
    let job = [NURSE, "RN", "wound care", "infection control"];
    assert_eq!(percent(&["healthcare assistant", "wound care", "infection control"], 5, &job), 25);
    assert_eq!(percent(&["nurse assistant", "wound care"], 5, &["LPN", "wound care"]), 25);
    assert_eq!(percent(&[NURSE, "wound care", "infection control"], 5, &job), 70);
    assert_eq!(percent(&["RN"], 1, &["RN"]), 100);
    assert_eq!(percent(&["LPN", NURSE], 5, &["RN"]), 0);
    assert_eq!(percent(&["Class A CDL"], 1, &["CDL"]), 100);
    assert_eq!(percent(&["CDL"], 1, &["Class A CDL"]), 0);
}

#[test]
fn gap_and_path_agree_for_every_set_of_claims() {
    let vocabulary = Vocabulary::standard();
    let must = needs(&[NURSE, "RN", "SQL", "first aid", "MySQL"]);
    let pool =
        [holdings(&[NURSE, "RN", "SQL"], 1), holdings(&["PostgreSQL", "MySQL", "provide first aid"], 3)]
            .concat();
    for mask in 0..1 << pool.len() {
        let held: Vec<Holding> =
            (0..pool.len()).filter(|at| (mask >> at) & 1 == 1).map(|at| pool[at].clone()).collect();
        let coverage = Coverage::new(&held, &vocabulary);
        let gap = coverage.readiness(&must, |_| 0).gap;
        let open = path(&requirements(&must), &coverage.holdings(), &[], By::Cost).unoffered;
        let unmet = gap.0[1..].iter().filter(|line| line.state != State::Met).map(|line| line.need.skill());
        assert!(unmet.eq(open.iter().map(Need::skill)), "{held:?}");
        assert_eq!(gap.0.iter().all(|line| line.state == State::Met), open.is_empty());
        assert!(gap.0.iter().all(|line| line.points <= line.share));
    }
}
