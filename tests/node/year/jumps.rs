//! Seeded jumps of the server's clock in the first year. `KNACK_YEAR_SEED` chooses others.

use knackmesh_protocol::id::Id;
use serde_json::{Value, json};

use super::{health::healthz, *};

const ALERT: &str = "needs attention";
const DAY_MS: i64 = 86_400_000;
/// By then each daily duty has run once.
pub const DUTIES: Duration = Duration::from_secs(70 * 60);
/// Each jump is on the eve of a day from 1 to this.
const LAST_DAY: u32 = 400;

#[derive(Clone, Copy, Debug)]
pub struct Jump {
    pub ahead_days: i64,
    /// Otherwise the clock steps while the hub runs.
    pub is_at_start: bool,
}

#[derive(Default)]
pub struct Jumps {
    /// With their days, the latest first.
    planned: Vec<(u32, Jump)>,
    /// The first of them has the replica's folder.
    lost_hubs: Vec<Knack>,
}

impl Jumps {
    pub fn are_over(&self) -> bool {
        self.planned.is_empty()
    }
}

impl Association {
    /// One jump in each quarter: ahead and back, each at a start and while the hub runs. The order of magnitude is uniform.
    pub fn plan_jumps(&mut self) {
        let seed = std::env::var("KNACK_YEAR_SEED").unwrap_or_else(|_| "300".to_owned());
        let draw = |what: &str| {
            let [high, low, ..] = Id::of(format!("{seed} {what}").as_bytes()).0;
            u32::from(u16::from_be_bytes([high, low]))
        };
        let mut kinds = [(1, true), (1, false), (-1, true), (-1, false)];
        kinds.sort_by_key(|kind| draw(&format!("{kind:?}")));
        for (quarter, (sign, is_at_start)) in (0..4).rev().zip(kinds) {
            let day = 1 + quarter * LAST_DAY / 4 + draw(&format!("day {quarter}")) % (LAST_DAY / 4);
            let size = f64::from(draw(&format!("size {quarter}"))) / f64::from(u16::MAX);
            let ahead_days = sign * (2.0 * 1825f64.powf(size)).round() as i64;
            self.jumps.planned.push((day, Jump { ahead_days, is_at_start }));
        }
        println!("seed {seed}: {:?}", self.jumps.planned);
    }

    /// As [`Association::advance_to`], with the planned jumps. A day with one is as long as any other.
    pub fn live_until(&mut self, day: u32) {
        while let Some((next, jump)) = self.jumps.planned.pop_if(|(next, _)| *next <= day) {
            self.advance_to(next - 1);
            let morning = now().plus_ms(DAY_MS.unsigned_abs());
            self.outlive(jump);
            world::sleep(morning.until(now()));
            self.begin_the_day();
        }
        self.advance_to(day);
    }

    pub fn restore_from_the_replica(&mut self) {
        let lost = self.lose_the_disk();
        self.jumps.lost_hubs.push(lost);
    }

    pub fn set_clock(&mut self, jump: Jump) {
        if jump.is_at_start {
            self.hub.stop();
        }
        world::simulation().set_clock_error(jump.ahead_days * DAY_MS);
        if jump.is_at_start {
            self.hub.up(&[]);
        }
        world::sleep(Duration::from_secs(60));
    }

    /// The clock is wrong for an hour, in which a recruiter searches and a member visits. Then it is right, and the disk is lost.
    fn outlive(&mut self, jump: Jump) {
        println!("day {}: {jump:?}", world::day_of(now()));
        let (sent, before) = (self.mail.sent().len(), self.contents());
        self.set_clock(jump);
        self.verified("RN");
        drop(self.sign_in(&self.url("/app/home"), FAITHFUL[0]));
        world::sleep(DUTIES);
        assert_eq!(healthz().0, 503, "{jump:?}");

        self.set_clock(Jump { ahead_days: 0, ..jump });
        assert_eq!(self.contents(), before, "after {jump:?}");
        self.restore_from_the_replica();
        assert_eq!(self.contents(), before, "restored after {jump:?}");
        assert_eq!(healthz().0, 200, "after {jump:?}: {}", self.hub.run(&["doctor"]).stdout);

        // Any other e-mail stays, and so counts in the year's assertions.
        let alerts = self.mail.take_after(sent, |mail| mail.to == OFFICE && mail.subject.contains(ALERT));
        assert!(matches!(&alerts[..], [one] if one.text.contains("confirm-clock")), "{jump:?}: {alerts:?}");
        assert_eq!(self.mail.take_after(sent, |mail| mail.subject.contains("sign-in code")).len(), 5);
    }

    /// What the hub and its workspaces hold, and what a recruiter sees.
    fn contents(&self) -> Value {
        let status = self.hub.json(&["hub", "status"]);
        let standings = |client: knackmesh::Client| {
            let rows = world::block_on(client.issuer().all_pickups(&Default::default())).expect("pickups");
            json!(Vec::from_iter(rows.into_iter().map(|row| json!([row.number, row.state, row.standing]))))
        };
        let mut desk = self.sign_in_at_work(&self.work("/inbox"), RECRUITER);
        let inbox = desk.text();
        let search = desk.go(&self.work("/find")).fill("skill", "RN").proceed();
        json!({
            "mailboxes": status["mailboxes"],
            "series": status["series"],
            "findable": self.findable(),
            "verified nurses": search.results_with("Verified by Sample Guild"),
            "applicants": Vec::from_iter((0..=MEMBERS).filter(|one| inbox.contains(&format!("{} ", name(*one))))),
            "board": Browser::open(&self.url("/jobs")).text().contains("Canteen Cook"),
            "roll": standings(self.office()),
            "certificates": standings(self.client_of("Sample College")),
        })
    }
}
