//! A used hub with a wrong clock, and one that was really off for months.

use knackmesh_protocol::id::Id;
use serde_json::{Value, json};

use super::{health::healthz, *};

const ALERT: &str = "needs attention";
const COMMAND: &str = "knack node confirm-clock";
const APPLICANT: usize = 3;
const DAY_MS: i64 = 86_400_000;
/// By then each daily duty has run once.
const DUTIES: Duration = Duration::from_secs(70 * 60);
const MINUTE: Duration = Duration::from_secs(60);

/// Two applications, a job of the operator that closes tomorrow, and three confirmed members.
fn used_hub() -> Association {
    let (guild, mut console) = Association::found();
    let job = hiring::post(&mut guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false));
    hiring::apply(&mut guild.join(APPLICANT), &job, APPLICANT);
    let rows = [(6, 40), (7, 200), (8, 200)]
        .map(|(one, day)| format!("{one},{},{},{}\n", name(one), address(one), hiring::date(day)));
    guild.apply(&format!("Member ID,Name,Email,Membership expires\n{}", rows.concat()), &["--membership"]);
    let (advert, closes) = (guild.hub.file("advert.txt"), hiring::date(1));
    fs::write(&advert, WARD_NURSE).expect("written");
    let options =
        ["--employer", "Sample Clinic", "--apply", "https://clinic.example/jobs", "--until", &closes];
    guild.hub.json(&[&["hub", "post", &advert], options.as_slice()].concat());
    world::sleep(MINUTE);
    guild
}

impl Association {
    fn start_with_clock(&mut self, ahead_days: i64) {
        self.hub.stop();
        world::simulation().set_clock_error(ahead_days * DAY_MS);
        self.hub.up(&[]);
        world::sleep(DUTIES);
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
fn no_jump_of_the_clock_loses_anything() {
    let _app = phone::install_app();
    let mut guild = used_hub();
    let whole = json!({ "applications": 2, "suspended": 0, "jobs": [true, true], "findable": 1 });
    assert_eq!(guild.holdings(), whole);
    let seeded = |seed: u8| {
        let [high, low, ..] = Id::of(&[seed]).0;
        2 + i64::from(u16::from_be_bytes([high, low])) % 3649
    };
    for days in [2, -2, 45, 3650, -3650, seeded(1), -seeded(2), seeded(3), -seeded(4)] {
        let before = guild.mail.sent().len();
        guild.start_with_clock(days);
        assert_eq!(guild.distrusts_its_clock(), days > 0, "{days} days");
        if days > 0 {
            assert_eq!(healthz().0, 503, "{days} days");
            let is_told =
                guild.mail.sent().into_iter().skip(before).any(|mail| {
                    mail.to == OFFICE && mail.subject.contains(ALERT) && mail.text.contains(COMMAND)
                });
            assert!(is_told, "{days} days");
        }
        guild.start_with_clock(0);
        assert!(!guild.distrusts_its_clock(), "after {days} days");
        assert_eq!(guild.holdings(), whole, "after {days} days");
        assert_eq!(healthz().0, 200, "after {days} days: {}", guild.hub.run(&["doctor"]).stdout);
    }
}

#[test]
#[virtual_time]
fn a_hub_that_was_off_for_months_deletes_only_after_its_operator_has_confirmed_the_clock() {
    let _app = phone::install_app();
    let mut guild = used_hub();
    guild.hub.stop();
    world::advance(280);
    guild.hub.up(&[]);
    world::advance(32);
    assert!(guild.distrusts_its_clock());
    assert_eq!((guild.suspended(), healthz().0), (0, 503));

    guild.hub.json(&["node", "confirm-clock"]);
    world::sleep(5 * MINUTE);
    healthz();
    world::sleep(5 * MINUTE);
    assert!(!guild.distrusts_its_clock());
    assert_eq!((guild.applications(), guild.suspended(), healthz().0), (0, 3, 200));
}

#[test]
#[virtual_time]
fn the_roll_heals_after_a_wrong_clock_was_confirmed() {
    let _app = phone::install_app();
    let mut guild = used_hub();
    guild.hub.stop();
    world::simulation().set_clock_error(365 * DAY_MS);
    guild.resume();
    world::sleep(MINUTE);
    assert_eq!(guild.suspended(), 3);
    guild.start_with_clock(0);
    assert_eq!(guild.suspended(), 3, "this clock may be the wrong one");
    guild.restart();
    world::sleep(MINUTE);
    assert_eq!(guild.suspended(), 0);
}
