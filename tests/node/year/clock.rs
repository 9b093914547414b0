//! A used hub with a wrong clock, and one that was really off for months.

use knackmesh::client::issuer::Certificate;
use serde_json::{Value, json};

use super::{
    health::healthz,
    jumps::{DUTIES, Jump},
    *,
};

const APPLICANT: usize = 3;
const MINUTE: Duration = Duration::from_secs(60);
const CONFIRM: &str = "This date is right";

/// An application, a job of the operator that closes tomorrow, and three confirmed members. Also returns the link of Apply.
fn used_hub() -> (Association, String) {
    let (guild, mut console) = Association::found();
    let job = hiring::post(&mut guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false));
    let rows = [(6, 40), (7, 200), (8, 200)]
        .map(|(one, day)| format!("{one},{},{},{}\n", name(one), address(one), hiring::date(day)));
    guild.apply(&format!("Member ID,Name,Email,Membership expires\n{}", rows.concat()), &["--membership"]);
    let (advert, closes) = (guild.hub.file("advert.txt"), hiring::date(1));
    fs::write(&advert, WARD_NURSE).expect("written");
    let options =
        ["--employer", "Sample Clinic", "--apply", "https://clinic.example/jobs", "--until", &closes];
    guild.hub.json(&[&["hub", "post", &advert], options.as_slice()].concat());
    world::sleep(MINUTE);
    (guild, job)
}

impl Association {
    fn start_with_clock(&mut self, ahead_days: i64) {
        self.set_clock(Jump { ahead_days, is_at_start: true });
    }

    fn distrusts_its_clock(&self) -> bool {
        !self.hub.json(&["hub", "status"])["clock_jump"].is_null()
    }

    fn applications(&self) -> usize {
        let inbox = self.sign_in_at_work(&format!("{WORK}/inbox"), RECRUITER).text();
        [APPLICANT, MEMBERS].into_iter().filter(|one| inbox.contains(&format!("{} ", name(*one)))).count()
    }

    fn suspended(&self) -> usize {
        let rows = world::block_on(self.office().issuer().all_pickups(&Default::default())).expect("pickups");
        assert_eq!(rows.len(), 3);
        rows.iter().filter(|row| row.standing.is_some()).count()
    }

    fn holdings(&self) -> Value {
        let board = Browser::open(&self.url("/jobs")).text();
        json!({
            "applications": self.applications(),
            "suspended": self.suspended(),
            "jobs": (["Canteen Cook", "Ward Nurse"].map(|title| board.contains(title))),
            "findable": self.findable(),
        })
    }
}

#[test]
#[virtual_time]
fn what_arrives_while_the_clock_is_behind_is_kept_and_a_clock_that_is_ahead_signs_nothing() {
    let _app = phone::install_app();
    let (mut guild, job) = used_hub();
    guild.start_with_clock(-3650);
    hiring::apply(&mut guild.join(APPLICANT), &job, APPLICANT);
    world::sleep(MINUTE);

    guild.start_with_clock(3650);
    let certificate = Certificate::new(name(0), address(0), "Sample Course");
    let refused = world::block_on(guild.office().issuer().create_pickup(certificate)).expect_err("refused");
    assert!(refused.message.contains("clock has jumped"), "{refused}");

    guild.start_with_clock(0);
    let whole = json!({ "applications": 2, "suspended": 0, "jobs": [true, true], "findable": 1 });
    assert_eq!((guild.holdings(), healthz().0), (whole, 200));
}

#[test]
#[virtual_time]
fn after_a_start_with_a_wrong_clock_a_restore_has_everything() {
    let _app = phone::install_app();
    let (mut guild, job) = used_hub();
    hiring::apply(&mut guild.join(APPLICANT), &job, APPLICANT);
    let whole = json!({ "applications": 2, "suspended": 0, "jobs": [true, true], "findable": 1 });
    for days in [2, -2, 6, 365, 3650] {
        guild.start_with_clock(days);
        world::sleep(DUTIES);
        assert_eq!((guild.distrusts_its_clock(), healthz().0), (days > 0, 503), "{days} days");

        guild.start_with_clock(0);
        // Only the journal has this job.
        let (advert, employer) = (guild.hub.file("later.txt"), format!("Sample Bakery {days} Ltd"));
        fs::write(&advert, "Baker\nLocation: Bremen, Germany\n\nRequirements:\n- bake goods\n")
            .expect("written");
        let link = format!("https://bakery.example/jobs/{days}");
        guild.hub.json(&["hub", "post", &advert, "--employer", &employer, "--apply", &link]);
        guild.restore_from_the_replica();
        assert_eq!(guild.holdings(), whole, "after {days} days");
        Browser::open(&guild.url("/jobs")).sees(&employer);
        assert_eq!(healthz().0, 200, "after {days} days: {}", guild.hub.run(&["doctor"]).stdout);
    }
}

#[test]
#[virtual_time]
fn a_hub_that_was_off_for_months_deletes_only_after_its_operator_has_confirmed_the_clock() {
    let _app = phone::install_app();
    let (mut guild, _) = used_hub();
    guild.hub.stop();
    world::advance(280);
    guild.hub.up(&[]);
    world::advance(8);
    assert!(guild.distrusts_its_clock());
    // No screen shows an application after its deletion date, so its file tells whether it is kept.
    let folder = guild.home_of("Sample Hospital").join("cvs");
    let cvs = || fs::read_dir(&folder).expect("a folder").count();
    assert_eq!((cvs(), guild.suspended(), healthz().0), (1, 0, 503));

    let mut console = guild.console_at(guild.mail.read(OFFICE, "needs attention").link("/console"));
    console.sees("today is 19 October 2027");
    world::advance(1);
    console.expect_refusal().press(CONFIRM).sees("today is 20 October 2027");
    assert!(!console.press(CONFIRM).text().contains(CONFIRM));
    world::sleep(5 * MINUTE);
    healthz();
    world::sleep(5 * MINUTE);
    assert!(!guild.distrusts_its_clock());
    assert_eq!((cvs(), guild.suspended(), healthz().0), (0, 3, 200));
}

#[test]
#[virtual_time]
fn the_roll_heals_after_a_wrong_clock_was_confirmed() {
    let _app = phone::install_app();
    let (mut guild, _) = used_hub();
    guild.start_with_clock(365);
    guild.restart();
    world::sleep(MINUTE);
    assert_eq!(guild.suspended(), 3);
    guild.start_with_clock(0);
    assert_eq!(guild.suspended(), 3, "this clock may be the wrong one");
    guild.console().press(CONFIRM);
    world::sleep(2 * MINUTE);
    assert_eq!(guild.suspended(), 0);
}
