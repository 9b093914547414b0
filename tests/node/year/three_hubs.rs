//! Two hubs join a third, and go on after its end. Recruiters are hosted, and members have phones.

use super::{licensing::settle, *};

const REGIONS: [&str; 4] = ["North", "Coast", "Valley", "Islands"];
/// By hub, so that a member can tell the requests apart.
const SHIFTS: [&str; 4] = ["Night", "Weekend", "Relief", "Senior"];
/// A job and a skill for each of [`TRADES`].
const JOBS: [(&str, &str); 5] = [
    ("Nurse", "carry out wound care"),
    ("Electrician", "install electric switches"),
    ("Accountant", "check accounting records"),
    ("Cook", "use cooking techniques"),
    ("Welder", "operate welding equipment"),
];
const HOUR: Duration = Duration::from_secs(3600);

/// A hub with an employer and a school.
struct Region {
    guild: Association,
    console: Browser,
    desk: Browser,
    employer: String,
    school: String,
}

impl Region {
    fn new(number: u16) -> Region {
        let [hub, employer, school] = ["Guild", "Works", "College"]
            .map(|kind| format!("Sample {} {kind}", REGIONS[usize::from(number)]));
        let (guild, mut console) = Association::numbered(number, &hub);
        let desk = guild.open_workspace(&mut console, &employer, RECRUITER, false);
        guild.open_workspace(&mut console, &school, TEACHER, true);
        Region { guild, console, desk, employer, school }
    }

    fn join(&mut self, other: &mut Region) {
        self.guild.partner_with(&mut self.console, &other.guild, &mut other.console);
    }

    /// A new member publishes a certificate of the hub's school.
    fn graduate(&self, member: usize) {
        let guild = &self.guild;
        let mut phone = guild.join(member);
        let mut school = guild.sign_in_at_work(&guild.work("/certificates/new"), TEACHER);
        school.fill("Title", "Sample Course").fill("Skills", JOBS[member].1);
        school.attach("Upload your class list", "class.csv", &list(member..member + 1));
        school.press("Preview").press("Issue ").press("Send ");
        phone
            .go(guild.mail.read(&address(member), "Sample Course").link("/app/"))
            .press("Collect my certificate");
        phone.follow("Review and publish").proceed().sees("You can be found until");
        settle();
    }

    fn title(&self, member: usize) -> String {
        format!("{} {}", SHIFTS[usize::from(self.guild.number)], JOBS[member].0)
    }

    /// The recruiter finds a member as verified, and writes to her.
    fn contact(&mut self, member: usize, hers: &Region) {
        let (title, skill) = (self.title(member), JOBS[member].1);
        let advert = format!("{title}\nLocation: Leeds, United Kingdom\n\nRequirements:\n- {skill}\n");
        self.desk.go(&self.guild.work("/hire/new")).fill("Job advert", &advert).press("Read the advert");
        self.desk.press("Save and find matches").sees(&format!("Verified by {}", hers.school));
        self.desk.press("Contact").press("Send to 1 person");
    }

    /// A member comes by her e-mail and says yes to these employers, who get her CV.
    fn answer(&self, member: usize, senders: &mut [&mut Region]) -> Browser {
        let mail = self.guild.mail.read(&address(member), "has contacted you");
        let mut phone = self.guild.sign_in(mail.link("/app/"), member);
        for sender in senders {
            self.assert_standing(&mut phone, member, sender, "confirmed");
            phone.follow("I'm interested").fill("Your name", &name(member));
            phone.attach("CV", "cv.txt", "Sample CV").press("Send my reply").sees("You replied");
            world::sleep(HOUR / 4);
            sender.desk.go(&sender.guild.work("/inbox")).follow(&name(member)).sees("Download CV");
        }
        phone
    }

    /// Opens a sender's request, which says what its hub has decided about it.
    #[track_caller]
    fn assert_standing(&self, phone: &mut Browser, member: usize, sender: &Region, standing: &str) {
        let seen =
            phone.go(&self.guild.url("/app/inbox")).follow(&sender.title(member)).text().to_lowercase();
        assert!(seen.contains(&format!("{standing} by {}", sender.guild.name.to_lowercase())), "{seen}");
    }

    fn reach(&mut self, member: usize, hers: &Region) -> Browser {
        self.contact(member, hers);
        world::sleep(HOUR);
        hers.answer(member, &mut [self])
    }
}

/// Connected hubs talk every two minutes, so days are affordable only while they are off.
fn switch_off(mut regions: [&mut Region; 3], days: u32) {
    regions.iter_mut().for_each(|region| _ = region.guild.hub.stop());
    world::advance(days);
    regions.iter_mut().for_each(|region| region.guild.resume());
    world::sleep(HOUR / 4);
}

#[test]
#[virtual_time]
fn recruiters_reach_the_members_of_all_hubs_and_go_on_without_the_first() {
    let _app = phone::install_app();
    let [mut north, mut coast, mut valley] = [0, 1, 2].map(Region::new);
    let mut plain = Knack::new("plain");
    plain.json(&["node", "config", "set", "network.upnp", "false"]);
    plain.up(north.guild.hub.listen());
    north.graduate(0);
    coast.graduate(1);
    coast.join(&mut north);
    valley.join(&mut north);
    valley.graduate(2);
    let public = valley.guild.computer("public", &[]);
    public.json(&["profile", "--claim", "beekeeper"]);
    public.publish_openly(&[]);
    plain.knows(1);

    coast.contact(0, &north);
    valley.contact(0, &north);
    north.contact(1, &coast);
    valley.contact(1, &coast);
    north.contact(2, &valley);
    coast.contact(2, &valley);
    world::sleep(HOUR);
    north.answer(0, &mut [&mut coast, &mut valley]);
    coast.answer(1, &mut [&mut north, &mut valley]);
    valley.answer(2, &mut [&mut north, &mut coast]);

    // The other two know each other only through it.
    north.guild.end();
    coast.guild.hub.stop();
    valley.guild.restart();
    coast.guild.resume();
    valley.graduate(3);
    let mut phone = coast.reach(3, &valley);
    let later = valley.guild.computer("later", &[]);
    later.json(&["profile", "--claim", "beekeeper"]);
    later.publish_openly(&[]);
    plain.knows(2);
    assert_eq!((plain.finds("beekeeper").len(), plain.finds(JOBS[3].1).len()), (2, 0));
    drop(plain);

    let mut islands = Region::new(3);
    islands.join(&mut coast);
    islands.contact(3, &valley);

    coast.console.follow("Organisations").follow(&coast.employer).tick("Bar the organisation");
    coast.console.fill("Reason", "It asked for money.").press("Decide");
    world::sleep(HOUR / 4);
    let seen = phone.go(&valley.guild.url("/app/inbox")).go(&valley.guild.url("/app/inbox/1")).text();
    assert!(seen.to_lowercase().contains("barred by sample coast guild"), "{seen}");
    valley.assert_standing(&mut phone, 3, &islands, "confirmed");
    drop(phone);

    switch_off([&mut coast, &mut valley, &mut islands], 2);
    let overview = valley.console.follow("Overview").sees("Sample North Guild").text();
    assert_eq!(overview.matches("Does not answer").count(), 1, "{overview}");
    // The weekday depends on the time zone.
    valley.console.follow("Partner hubs").sees("Last contact").sees("day Does not answer");

    // Every directory expires meanwhile.
    switch_off([&mut coast, &mut valley, &mut islands], 398);
    valley.graduate(4);
    islands.desk = islands.guild.sign_in_at_work(&islands.guild.work("/inbox"), RECRUITER);
    islands.reach(4, &valley);
    let table = valley.guild.console().follow("Partner hubs").sees("Its confirmations and bars ended").text();
    let counts = ["through Sample North Guild", "Does not answer"].map(|words| table.matches(words).count());
    assert_eq!(counts, [2, 1], "{table}");
}

#[test]
#[virtual_time]
fn the_console_declines_changes_and_removes_a_partner_and_undoes_that() {
    let (guild, mut console) = Association::found();
    let [coast, _valley] = [1, 2].map(|number| hubs::plain(number, REGIONS[usize::from(number)]));
    coast.json(&["hub", "partner", &hubs::domain(2)]);
    coast.json(&["hub", "partner", &guild.domain()]);
    // Each hub's name and relation, and the terms that are on.
    let listed = || {
        let line = |row: &serde_json::Value| {
            let terms = Vec::from_iter(["jobs", "licences"].into_iter().filter(|term| row[*term] == true));
            format!("{} {} {}", text(&row["name"]), text(&row["relation"]), terms.join("+"))
        };
        let rows = guild.hub.json(&["hub", "partner"]);
        Vec::from_iter(
            rows.as_array().expect("rows").iter().filter(|row| row["relation"] != "removed").map(line),
        )
    };

    console.go(guild.mail.read(OFFICE, "partner").link("/console/partners"));
    assert!(!console.press("Decline").sees("Removed or declined").text().contains("asks to become"));
    console.press("Undo").press("Agree");
    settle();
    assert_eq!(listed(), ["Coast direct jobs", "Valley indirect jobs"]);

    console.follow("Partner hubs").tick("Licences accepted: Coast").untick("Jobs on our board: Valley");
    console.press("Save");
    let chosen = ["Coast direct jobs+licences", "Valley indirect "];
    assert_eq!(listed(), chosen);

    drop(coast);
    console.follow("Remove Valley").press("Remove");
    assert_eq!(listed(), chosen[..1]);
    console.press("Undo");
    assert_eq!(listed(), chosen);
    console.follow("Remove Coast").press("Remove");
    assert_eq!(listed(), ["Valley direct "]);
    console.press("Undo");
    assert_eq!(listed(), [chosen[0], "Valley direct "]);
}
