//! A day is the same day for every reader, with a hub east and west of UTC.

use knackmesh_node::language::Language;
use knackmesh_protocol::time::{Day, Timestamp};
use serde_json::json;

use super::{replica::restore, *};

const AUCKLAND: &str = "Pacific/Auckland";
const LOS_ANGELES: &str = "America/Los_Angeles";
const MINUTE: Duration = Duration::from_secs(60);

/// The hub's zone, a day, its offset from 09:00 on, and the end of two years from that day.
const DAYS: [(&str, &str, &str, &str); 4] = [
    (AUCKLAND, "2028-02-29", "+13:00", "2030-02-28T23:59:59+13:00"),
    (LOS_ANGELES, "2028-02-29", "-08:00", "2030-02-28T23:59:59-08:00"),
    // The clocks have changed in the night.
    (LOS_ANGELES, "2028-03-12", "-07:00", "2030-03-12T23:59:59-07:00"),
    (AUCKLAND, "2028-04-02", "+12:00", "2030-04-02T23:59:59+13:00"),
];

fn wait_until(time: &str) {
    let time: Timestamp = time.parse().expect("an instant");
    assert!(now() < time, "{time} has passed");
    world::sleep(time.until(now()));
}

/// `29 February 2028`, for a text that starts with a day.
fn spoken(text: &str) -> String {
    Language::English.date(text)
}

/// One visit of the operator and the school, for people and a job of its own.
struct Visit<'g> {
    guild: &'g Association,
    member: usize,
    today: Day,
    /// Today's last second, with its offset.
    midnight: String,
    in_two_years: &'static str,
}

impl Visit<'_> {
    /// Returns the certificate's check link.
    fn certify_a_class(&self) -> String {
        let (guild, title) = (self.guild, format!("Sample Course {}", self.member));
        let list = format!("Name,Email\n{},{}\n", name(self.member), address(self.member));
        let mut school = guild.sign_in_at_work(&guild.work("/certificates/new"), TEACHER);
        school
            .fill("Title", &title)
            .fill_id("valid", "2y")
            .fill_id("date", &self.today.plus_days(1).to_string());
        school.attach("Upload your class list", "class.csv", &list).expect_refusal().press("Preview");
        school.sees("not in the future");
        // Every second list has today's date. The others take the form's.
        let dated = format!(
            "Name,Email,Date passed\n{},{},{}\n",
            name(self.member),
            address(self.member),
            self.today
        );
        school.go(&guild.work("/certificates/new")).fill("Title", &title).fill_id("valid", "2y");
        school.attach(
            "Upload your class list",
            "class.csv",
            if self.member.is_multiple_of(2) { &list } else { &dated },
        );
        school.press("Preview").press("Issue ").press("Send ");
        guild.mail.read(&address(self.member), &title).link("/c/").to_owned()
    }

    fn confirm_members(&self) {
        let [valid, expired, undated] =
            [10, 20, 30].map(|base| format!("listed{}@example.org", base + self.member));
        let (n, today, yesterday) = (self.member, self.today, self.today.minus_days(1));
        let list = format!(
            "Name,Email,Expires\n{} Valid,{valid},{today}\n{} Over,{expired},{yesterday}\n",
            name(n),
            name(n)
        );
        let counts = self.guild.apply(&list, &["--licence", "RN"]);
        assert_eq!((&counts["new"], &counts["expired"]), (&json!(1), &json!(1)), "{today}: {counts}");
        self.guild
            .apply(&format!("Name,Email\n{} Open,{undated}\n", name(n)), &["--licence", "RN", "--for", "2y"]);
        let until =
            |address: &str| text(&self.guild.hub.json(&["hub", "member", address])["roll"][0]["until"]);
        assert_eq!([until(&valid), until(&undated)], [self.midnight.as_str(), self.in_two_years]);
    }

    /// Returns its title.
    fn post_a_job(&self) -> String {
        let (advert, title) = (self.guild.hub.file("advert.txt"), format!("Nurse on Ward {}", self.member));
        fs::write(&advert, WARD_NURSE.replace("Ward Nurse", &title)).expect("written");
        let link = format!("https://clinic.example/jobs/{}", self.member);
        let post = |day: Day| {
            let options = ["--employer", "Sample Clinic", "--apply", &link, "--until", &day.to_string()];
            self.guild.hub.run(&[&["hub", "post", &advert], options.as_slice()].concat())
        };
        assert!(post(self.today.minus_days(1)).stderr.contains("closing date has passed"), "{}", self.today);
        post(self.today).ok();
        title
    }

    /// In each form, the holder reads the end that the issuer wrote.
    fn issue_badges(&self, holder: &Knack) {
        let (hub, to, today) = (&self.guild.hub, holder.did(), self.today.to_string());
        let format = ["eddsa-jcs-2022", "eddsa-rdfc-2022", "vc-jwt", "sd-jwt"][self.member % 4];
        let file = hub.file(&format!("badge-{}", self.member));
        let options =
            ["--achievement", "Sample Badge", "--format", format, "--expires", &today, "--out", &file];
        let written = hub.json(&[&["issue", "--to", &to], options.as_slice()].concat());
        assert_eq!(written["valid_until"], self.midnight, "{format}");
        holder.json(&["import", &file]);
        let held = holder.json(&["credential", "list"]);
        let is_it = |row: &&serde_json::Value| row["valid_until"] == self.midnight;
        let rows = Vec::from_iter(held.as_array().expect("rows").iter().filter(is_it));
        assert_eq!(rows.len(), self.member % 2 + 1, "{format}: {held:#}");
        assert!(rows.iter().all(|row| text(&row["valid_from"]).starts_with(&today)), "{format}: {held:#}");
    }
}

#[test]
#[virtual_time]
fn today_and_the_end_of_a_day_are_the_hubs_and_every_reader_sees_the_same_day() {
    wait_until("2028-02-28T00:00:00Z");
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    console.go(&guild.work("/console/site")).fill("Time zone", "Pacific/Auckland").proceed().sees("Saved");
    assert_eq!(guild.hub.json(&["hub", "site"])["time_zone"], AUCKLAND);
    let holder = Knack::new("holder");
    let move_to =
        |guild: &Association, zone: &str| drop(guild.hub.json(&["hub", "site", "--time-zone", zone]));
    let mut certificates = Vec::new();
    for (zone, day, offset, in_two_years) in DAYS {
        move_to(&guild, zone);
        let mut jobs = Vec::new();
        for hour in ["09", "18"] {
            wait_until(&format!("{day}T{hour}:00:00{offset}"));
            let (today, midnight) = (day.parse().expect("a day"), format!("{day}T23:59:59{offset}"));
            let visit = Visit { guild: &guild, member: certificates.len(), today, midnight, in_two_years };
            certificates.push((visit.certify_a_class(), day, in_two_years));
            visit.confirm_members();
            visit.issue_badges(&holder);
            jobs.push(visit.post_a_job());
        }
        // The job's end is in the posting, so a node in another zone agrees.
        move_to(&guild, if zone == AUCKLAND { LOS_ANGELES } else { AUCKLAND });
        wait_until(&format!("{day}T23:58:00{offset}"));
        for title in &jobs {
            Browser::open(&guild.url("/jobs")).follow(title).sees(&spoken(day));
        }
        world::sleep(4 * MINUTE);
        let board = Browser::open(&guild.url("/jobs")).text();
        assert!(jobs.iter().all(|title| !board.contains(title)), "{day} in {zone}: {board}");
    }

    let _lost = restore(&mut guild);
    assert_eq!(guild.hub.json(&["node", "config", "show"])["hub"]["time_zone"], LOS_ANGELES);
    for (link, day, end) in certificates {
        let (awarded, until) = (format!("Awarded {}", spoken(day)), format!("Valid until {}", spoken(end)));
        Browser::open(&link).sees(&awarded).sees(&until).sees(LOS_ANGELES);
    }
}
