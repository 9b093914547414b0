//! Projects of a hosted employer, whose members have phones and come back only when an e-mail asks.

use super::{licensing::settle, *};

const SPONSOR: &str = "Sample Grid Works";
const OTHER_RECRUITER: &str = "noor@example.org";
const CERTIFICATES: [&str; 2] = ["Switchgear Safety Certificate", "Site Supervision Certificate"];
const EARNED: &str = "lead a team";
const AWARD: &str = "Project award from Sample Grid Works, an organisation confirmed by Sample Guild";
const NEWS: &str = "is waiting for you";
const HOUR: Duration = Duration::from_secs(3600);

/// A member, and her hub.
#[derive(Clone, Copy)]
struct Member<'a>(&'a Association, usize);

impl Member<'_> {
    fn collect(self, phone: &mut Browser, school: &mut Browser, titles: &[&str]) {
        let Member(guild, member) = self;
        for title in titles {
            school.go(&guild.work("/certificates/new")).fill("Title", title);
            school.fill("Skills", "install electric switches");
            school.attach("Upload your class list", "class.csv", &list(member..member + 1));
            school.press("Preview").press("Issue ").press("Send ");
            phone.go(guild.mail.read(&address(member), title).link("/app/")).press("Collect my certificate");
        }
    }

    fn qualify(self, school: &mut Browser) {
        let mut phone = self.0.join(self.1);
        self.collect(&mut phone, school, &CERTIFICATES);
        phone.follow("Review and publish").proceed().sees("You can be found until");
        settle();
    }

    /// Opens the link of her next e-mail in an empty browser.
    #[track_caller]
    fn opens(self, subject: &str) -> Browser {
        world::sleep(HOUR / 4);
        self.0.sign_in(self.0.mail.read(&address(self.1), subject).link("/app/"), self.1)
    }

    /// From the invitation to the project, by the main buttons.
    fn accepts(self, title: &str) -> Browser {
        world::sleep(HOUR / 4);
        // A sponsor whom she has answered before is no stranger to her hub.
        let is_known = !self.0.days_of(&address(self.1), "new message").is_empty();
        let mut phone = self.opens(if is_known { "new message" } else { "has contacted you" });
        phone.follow(title).follow("I'm interested").fill("Your name", &name(self.1)).proceed();
        phone
            .sees("Sample Grid Works (confirmed by Sample Guild)")
            .sees("Other applicants see nothing of you");
        phone
    }

    fn confirms(self, result: &str) {
        self.opens(NEWS).follow("Open project").sees(result).proceed();
    }

    fn publishes(self) {
        self.opens(NEWS)
            .sees("You earned a certificate")
            .proceed()
            .sees("Employers can find you by its skills");
    }

    fn mails(self) -> usize {
        self.0.days_of(&address(self.1), NEWS).len()
    }
}

fn create(desk: &mut Browser, title: &str, positions: &[&str], gain: &str, schools: &[&str]) {
    desk.follow("Projects").follow("New project").fill("Project title", title);
    for (at, position) in positions.iter().enumerate() {
        desk.fill_id(&format!("name-{at}"), position).fill_id(&format!("gains-{at}"), gain);
        desk.fill_id(&format!("certificates-{at}"), &CERTIFICATES.join("; ")).press("Add another position");
    }
    for school in schools {
        desk.tick(school);
    }
    desk.proceed().sees("Looking for people");
}

fn invite(desk: &mut Browser, people: usize) {
    assert_eq!(
        desk.press("Find people for this position").results_with("Verified by"),
        people,
        "{}",
        desk.text()
    );
    match people {
        1 => desk.tick("Select"),
        _ => desk.follow("Select "),
    };
    desk.press("Contact").proceed();
}

fn search(desk: &mut Browser, skill: &str) -> usize {
    settle();
    desk.follow("Search").fill("Job title or skills", skill).press("Search").results_with(AWARD)
}

fn project_mails(guild: &Association) -> usize {
    let sent = guild.mail.sent();
    sent.iter()
        .filter(|mail| mail.to == RECRUITER && mail.text.contains("A project has new applicants"))
        .count()
}

/// The projects in the sponsor's answer to a candidate's data request.
fn exported(guild: &Association, conversation: &str) -> serde_json::Value {
    let all = guild.hub.json(&["hub", "workspace", "list"]);
    let hosted =
        all.as_array().into_iter().flatten().find(|one| one["name"] == SPONSOR).expect("a workspace");
    let client = knackmesh::Client::open(guild.hub.home().join("workspaces").join(text(&hosted["id"])))
        .expect("a home");
    let export = world::block_on(client.privacy().export_candidate(conversation)).expect("an export");
    export.sections.into_iter().find(|one| one.title == "Projects").expect("a section").data
}

fn skip(guild: &mut Association, days: u32) {
    guild.hub.stop();
    world::advance(days);
    guild.resume();
    world::sleep(2 * HOUR);
}

#[test]
#[virtual_time]
fn members_of_two_hubs_staff_a_project_and_a_partners_employer_finds_them_by_the_award() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let (coast, mut coast_console) = Association::numbered(1, "Sample Coast Guild");
    let mut desk = guild.open_workspace(&mut console, SPONSOR, RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let mut other = coast.open_workspace(&mut coast_console, "Sample Harbour", OTHER_RECRUITER, false);
    let mut academy = coast.open_workspace(&mut coast_console, "Sample Academy", TEACHER, true);
    coast.partner_with(&mut coast_console, &guild, &mut console);
    let (near, far, third) = (Member(&guild, 1), Member(&coast, 6), Member(&guild, 4));
    near.qualify(&mut school);
    far.qualify(&mut academy);
    third.collect(&mut guild.join(third.1), &mut school, &CERTIFICATES[..1]);

    let title = "Rewire the <b>depot</b>";
    create(&mut desk, title, &["Day lead", "Night lead"], EARNED, &["Sample College", "Sample Academy"]);
    invite(&mut desk, 2);
    desk.follow("Search")
        .fill("Job title or skills", "welder")
        .press("Search")
        .tick("Select")
        .press("Contact");
    desk.fill("Job title", "Helper").fill("Invite to a project", "Rewire").proceed();

    near.accepts("Rewire").proceed().sees("You have applied");
    let mut phone = far.accepts("Rewire");
    phone.press_last("Apply for this position").sees("You have applied");
    settle();
    assert!(!phone.follow("Home").follow("Rewire").text().contains("Person "), "{}", phone.text());
    let mut refused = third.opens("has contacted you");
    refused.follow("Helper").press("Open project").sees("accepted issuer for: Site Supervision Certificate.");
    assert!(!refused.text().contains("Apply for") && !refused.text().contains("Applicants"));
    assert!(project_mails(&guild) > 0);

    desk.follow("Projects").follow("Rewire").sees(&name(near.1)).sees(&name(far.1));
    desk.proceed().sees("Fully staffed");
    for member in [near, far] {
        member.opens(NEWS).sees("You are on the team");
    }
    desk.fill("Result", "Live a week early").proceed();
    for member in [near, far] {
        member.confirms("Live a week early");
    }
    assert_eq!(search(&mut other, EARNED), 0);
    for member in [near, far] {
        member.publishes();
    }
    assert_eq!(search(&mut other, EARNED), 2, "{}", other.text());
    assert_eq!(
        ["Verified by Sample Grid", "issuer not verified"].map(|words| other.results_with(words)),
        [0, 0]
    );
    assert_eq!([near, far, third].map(Member::mails), [3, 3, 0]);

    desk.follow("Projects").follow("Rewire").press("Revoke").sees("Revoked");
    near.opens(NEWS).sees("has revoked your certificate");
    world::sleep(HOUR);
    assert_eq!(search(&mut other, EARNED), 1, "{}", other.text());
}

#[test]
#[virtual_time]
fn a_seat_follows_revocation_and_erasure_and_a_second_project_works_on_day_400() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, SPONSOR, RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let (first, second) = (Member(&guild, 1), Member(&guild, 6));
    first.qualify(&mut school);
    second.qualify(&mut school);
    create(&mut desk, "Substation", &["Lead"], EARNED, &["Sample College"]);
    invite(&mut desk, 2);
    first.accepts("Substation").proceed();
    settle();
    desk.follow("Projects").follow("Substation").proceed().sees("Fully staffed");
    first.opens(NEWS).sees("You are on the team");
    second.accepts("Substation").press("Apply for this position");
    world::sleep(HOUR / 2);

    let mut assigned = ["1", "2"].map(|conversation| exported(&guild, conversation)[0]["assigned"].as_bool());
    assigned.sort();
    assert_eq!(assigned, [Some(false), Some(true)]);

    let before = project_mails(&guild);
    school.go(&guild.work("/recipients/1")).press("Revoke permanently");
    world::sleep(7 * HOUR);
    assert_eq!(project_mails(&guild), before + 1);
    first.opens(NEWS).sees("Your position is on hold");
    desk.follow("Projects").follow("Substation").sees("A certificate was revoked");
    desk.press("Assign position").sees("Fully staffed");

    let mut phone = second.opens(NEWS);
    phone.follow("Substation").follow("To withdraw").press("to delete my data").press("to delete my data");
    world::sleep(HOUR / 2);
    assert_eq!(project_mails(&guild), before + 2);
    let seen = desk.follow("Projects").follow("Substation").sees("Not filled yet").text();
    assert!(seen.contains(&name(first.1)) && !seen.contains("Requirements met"), "{seen}");
    phone.go(&guild.url("/app/projects")).sees("No projects yet");
    drop(phone);

    skip(&mut guild, 80);
    let warning = guild.mail.read(RECRUITER, "ends soon");
    let mut desk = guild.sign_in_at_work(warning.link("/projects"), RECRUITER);
    desk.follow("Substation").sees("Applicants");
    let events = super::integrations::System::of(&mut desk, &[]).news();
    let count = |kind: &str| events.iter().filter(|one| *one == kind).count();
    assert_eq!(["project.joined", "project.applicant_erased"].map(count), [2, 1], "{events:?}");
    assert_eq!([1, 6].map(|member| Member(&guild, member).mails()), [2, 1]);

    skip(&mut guild, 320);
    let mut desk = guild.sign_in_at_work(&guild.work("/projects"), RECRUITER);
    assert!(!desk.follow("Substation").sees("Expired").text().contains("Applicants"));
    let mut lost = Vec::new();
    Member(&guild, 11).qualify(&mut guild.sign_in_at_work(&guild.work("/certificates/new"), TEACHER));
    for (title, gain) in [("Windpark", EARNED), ("Tramline", "manage budgets")] {
        create(&mut desk, title, &["Lead"], gain, &["Sample College"]);
        invite(&mut desk, 1);
        Member(&guild, 11).accepts(title).proceed();
        if lost.is_empty() {
            lost.push(replica::restore(&mut guild));
        }
        let member = Member(&guild, 11);
        settle();
        desk.follow("Projects").follow(title).proceed().fill("Result", "On time").proceed();
        member.confirms("On time");
        member.publishes();
        assert_eq!(search(&mut desk, gain), 1, "{}", desk.text());
    }
    guild.hub.stop();
    crate::harness::records::assert_declared(guild.hub.home());
}

#[test]
#[virtual_time]
fn a_project_awards_no_named_certificate_and_keeps_no_member_if_it_expires() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, SPONSOR, RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    Member(&guild, 1).qualify(&mut school);
    create(&mut desk, "Substation", &["Lead"], EARNED, &["Sample College"]);
    invite(&mut desk, 1);
    Member(&guild, 1).accepts("Substation").proceed();
    settle();
    desk.follow("Projects").follow("Substation").proceed().sees("Fully staffed");
    Member(&guild, 1).opens(NEWS).sees("You are on the team");

    let mut desk = guild.sign_in_at_work(&guild.work("/projects"), RECRUITER);
    let mut system = super::integrations::System::of(&mut desk, &["Read and manage projects"]);
    let gain = format!("credential:{}", CERTIFICATES[1]);
    let seat = serde_json::json!({ "name": "Lead", "needs": [EARNED], "gains": [gain] });
    let proposal = serde_json::json!({ "title": "Depot", "ends": "90days", "seats": [seat] });
    let (status, answer) = system.send("contracts", Some(proposal));
    assert!(status == 400 && answer.to_string().contains("named certificate"), "{answer}");
    assert!(system.news().contains(&"project.joined".to_owned()));

    skip(&mut guild, 100);
    // Her phone offers all that it holds again.
    guild.sign_in(&guild.url("/app/projects"), 1).sees("Substation");
    settle();
    let mut desk = guild.sign_in_at_work(&guild.work("/projects"), RECRUITER);
    let seen = desk.follow("Substation").sees("Expired").text();
    assert!(!seen.contains(&name(1)), "{seen}");
    let events = system.news();
    assert_eq!(events.iter().filter(|one| *one == "project.applicant_erased").count(), 1, "{events:?}");
}

#[test]
#[virtual_time]
fn a_running_project_of_a_replaced_key_is_closed_and_keeps_no_applicant() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, SPONSOR, RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    Member(&guild, 1).qualify(&mut school);
    create(&mut desk, "Substation", &["Lead"], EARNED, &["Sample College"]);
    invite(&mut desk, 1);
    Member(&guild, 1).accepts("Substation").proceed();
    let applicants = || {
        world::sleep(7 * HOUR);
        let project = world::block_on(guild.client_of(SPONSOR).team().status("")).expect("a project");
        project.places[0].applicants.len()
    };
    assert_eq!(applicants(), 1);
    guild.run_at(SPONSOR, &["node", "replace-key", "--request"]).ok();
    guild.hub.json(&["hub", "replace-key", SPONSOR]);
    assert_eq!(applicants(), 0);
}
