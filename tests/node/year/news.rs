//! News arrives: every decision causes an e-mail, waits for its reader, and respects her stop.

use serde_json::json;

use super::{integrations::System, licensing::settle, *};

const APP: &str = "https://localhost:8443/app";
const HOUR: Duration = Duration::from_secs(3600);
const TITLE: &str = "Canteen Cook";
const AGENT: &str = "otto@example.org";
const COOK: &str = "Line Cook\nLocation: Leeds, United Kingdom\n\nRequirements:\n- use cooking techniques\n";

impl Association {
    /// How many e-mails an address gets within an hour of an action.
    fn mails_after(&self, to: &str, action: impl FnOnce()) -> usize {
        let count = || self.mail.sent().iter().filter(|mail| mail.to == to).count();
        let before = count();
        action();
        world::sleep(HOUR);
        count() - before
    }

    fn last_mail(&self, to: &str) -> mail::Mail {
        self.mail.sent().into_iter().rfind(|mail| mail.to == to).expect("an e-mail")
    }

    /// A workspace with a posted job, to which these members have applied.
    fn with_applicants(&self, console: &mut Browser, members: &[usize]) -> Browser {
        let mut desk = self.open_workspace(console, "Sample Hospital", RECRUITER, false);
        let job = hiring::post(&mut desk);
        members.iter().for_each(|member| hiring::apply(&mut self.join(*member), &job, *member));
        world::sleep(HOUR);
        desk
    }
}

fn propose(desk: &mut Browser, member: usize) {
    desk.go(&format!("{WORK}/inbox")).follow(&name(member));
    desk.fill("Day", &hiring::date(5)).fill("Time", "10:00").press("Send the proposal");
}

fn fill(desk: &mut Browser, hired: usize) {
    desk.follow("Jobs").follow(TITLE).follow("Position filled").tick(&name(hired)).proceed();
}

#[test]
#[virtual_time]
fn each_step_is_mailed_to_a_member_who_ignores_them_all_and_waits_for_her_return() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let (ada, bea) = (3, 6);
    let mut desk = guild.with_applicants(&mut console, &[ada, bea]);
    let mut agency = guild.open_workspace(&mut console, "Sample Agency", AGENT, false);
    agency.fill("Job advert", COOK).press("Read the advert").press("Save and find matches");
    let her = address(ada);

    assert_eq!(guild.mails_after(&her, || _ = agency.press("Contact").press("Send to 1 person")), 1);
    assert_eq!(guild.mails_after(&her, || propose(&mut desk, ada)), 1);
    assert_eq!(guild.mails_after(&her, || fill(&mut desk, ada)), 1);
    assert_eq!(guild.days_of(&address(bea), "new message").len(), 1, "her message and its ending");
    guild.sign_in(guild.last_mail(&her).link("/app/"), ada).sees("Hired");
    desk.follow("Jobs").follow(TITLE).press("Reopen").go(&format!("{WORK}/hire/1?tab=interested"));
    assert_eq!(guild.mails_after(&her, || _ = desk.press("Undo hire").sees("Take back the hire of")), 0);
    assert_eq!(guild.mails_after(&her, || _ = desk.press("Undo hire").sees("they are told")), 1);

    let links = [ada, bea].map(|member| guild.last_mail(&address(member)).link("/app/").to_owned());
    world::advance(61);
    let mut phone = guild.sign_in(&links[0], ada);
    assert!(!phone.text().contains("Hired"), "{}", phone.text());
    phone.follow(TITLE).sees("The decision was taken back");
    guild.sign_in(&links[1], bea).sees("Not selected");
    guild.sign_in_at_work(&format!("{WORK}/inbox"), RECRUITER).sees("Not delivered 0");
}

#[test]
#[virtual_time]
fn a_stop_by_either_link_covers_the_hub_and_its_workspaces() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let (cleo, visitor) = (3, MEMBERS);
    let mut desk = guild.with_applicants(&mut console, &[cleo]);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    for (member, path) in [(cleo, "/unsubscribe/"), (visitor, "/no-certificates/")] {
        assert_eq!(guild.mails_after(&address(member), || propose(&mut desk, member)), 1);
        assert_eq!(guild.last_mail(&address(member)).sender, "Sample Guild");
        Browser::open(guild.last_mail(&address(member)).link(path)).proceed().sees("You get no more");
    }
    let to_both = || guild.mail.sent().iter().filter(|mail| mail.to.starts_with("member")).count();
    let before = to_both();
    fill(&mut desk, cleo);
    school.go(&guild.work("/certificates/new")).fill("Title", "Safe Welding").fill("Skills", "welding");
    school.attach("Upload your class list", "class.csv", &list([cleo, visitor].into_iter()));
    school.press("Preview").press("Issue ").press("Send ");
    world::advance(4);
    assert_eq!(to_both(), before);
    guild.sign_in(&format!("{APP}/inbox"), cleo).sees("Hired");
    world::sleep(HOUR);
    assert_eq!(to_both(), before + 1, "only her code");
}

#[test]
#[virtual_time]
fn a_refused_address_is_tried_again_and_still_signs_her_in() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.with_applicants(&mut console, &[3]);
    guild.mail.refuse(&[("RCPT TO:<member3", "550 5.1.1 No such user")]);
    assert_eq!(guild.mails_after(&address(3), || propose(&mut desk, 3)), 0);
    desk.follow("Messages").sees(&address(3));
    guild.mail.refuse(&[]);
    guild.sign_in(&format!("{APP}/home"), 3).sees("come back as undeliverable");
    world::advance(1);
    let mut phone = guild.opens_news(3);
    assert!(!phone.sees("Interview").follow("Home").text().contains("undeliverable"));
}

#[test]
#[virtual_time]
fn a_recruiter_is_told_of_each_reply_although_an_earlier_one_is_unread() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.with_applicants(&mut console, &[3]);
    propose(&mut desk, 3);
    let mut phone = guild.opens_news(3);
    phone.follow(TITLE);
    assert_eq!(guild.mails_after(RECRUITER, || _ = phone.press("Accept this time")), 1);
    assert_eq!(guild.mails_after(RECRUITER, || _ = phone.fill("#text", "Where do I park?").press("Send")), 1);
}

#[test]
#[virtual_time]
fn a_school_is_told_of_an_enrolment_and_the_student_of_each_result() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let platform = System::of(&mut desk, &["Issue certificates", "Post jobs and courses"]);
    let post = |path: &str, body| assert_eq!(platform.send(path, Some(body)).0, 200, "{path}");
    let file =
        json!({ "text": "Course,Skills,Price,Days\nSafe Wiring,install electric switches,390 EUR,4\n" });
    let register = "https://college.example/";
    post(
        "courses",
        json!({ "file": file, "until": hiring::date(30), "register": register, "enrolments": true }),
    );
    settle();
    for member in 1..4 {
        let mut phone = guild.join(member);
        phone.go(&format!("{APP}/courses")).follow("Enrol").fill("Your name", &name(member));
        assert_eq!(guild.mails_after(TEACHER, || _ = phone.proceed()), 1);
    }
    guild.sign_in_at_work(guild.last_mail(TEACHER).link("/results"), TEACHER).sees(&name(3));

    let open = platform.send("enrolments", None).1["enrolments"].clone();
    for (member, result, words) in
        [(1, "failed", "not passed"), (2, "declined", "without a certificate"), (3, "passed", "has issued")]
    {
        let is_hers = |one: &&serde_json::Value| one["email"] == address(member);
        let enrolment = &open.as_array().expect("a list").iter().find(is_hers).expect("enrolled")["id"];
        let record = || post("results", json!({ "results": [{ "enrolment": enrolment, "result": result }] }));
        assert_eq!(guild.mails_after(&address(member), record), 1);
        assert!(guild.last_mail(&address(member)).text.contains(words), "{result}");
    }
    let link = guild.last_mail(&address(1)).link("/app/").to_owned();
    guild.sign_in(&link, 1).sees("Not passed");

    assert_eq!(
        guild.mails_after(&address(3), || post("pickups/1/revoke", json!({ "reason": "Private." }))),
        1
    );
    let mail = guild.last_mail(&address(3));
    assert!(mail.text.contains("has revoked your certificate") && !mail.text.contains("Private"), "{mail:?}");
}

#[test]
#[virtual_time]
fn a_member_is_told_when_her_confirmation_ends_and_when_it_holds_again() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    let upload = |day| {
        let rows = format!("Name,Email,Licence expiry\n{},{},{}\n", name(0), address(0), hiring::date(day));
        guild.apply(&rows, &["--licence", "RN"]);
    };
    upload(2);
    guild.join(0);
    world::advance(4);
    assert!(guild.mail.read(&address(0), "News from Sample Guild").text.contains("has ended"));
    assert_eq!(guild.mails_after(&address(0), || upload(300)), 1);
    assert!(guild.last_mail(&address(0)).text.contains("valid again"));
}

#[test]
#[virtual_time]
fn a_member_is_told_when_a_confirmation_that_she_asked_for_is_revoked() {
    let (guild, _) = Association::found();
    let home = guild.member_at_home("");
    guild.confirm_address(&home, 0);
    home.json(&["hub", "confirm-licence", "RN", "--name", &name(0), "--number", "4711"]);
    let number = guild.hub.json(&["hub", "licences"])[0]["number"].to_string();
    guild.hub.json(&["hub", "licences", &number, "--confirm", "person"]);
    world::block_on(guild.office().issuer().revoke_pickup(1, None)).expect("revoked");
    world::advance(2);
    assert_eq!(guild.days_of(&address(0), "News from Sample Guild").len(), 1);
    assert!(guild.last_mail(&address(0)).text.contains("has revoked its confirmation"));
}

#[test]
#[virtual_time]
fn a_member_is_told_when_the_list_suspends_and_reinstates_a_confirmation_that_she_asked_for() {
    let (guild, _) = Association::found();
    let mut home = guild.member_at_home("");
    guild.confirm_address(&home, 0);
    home.json(&["hub", "confirm-licence", "RN", "--name", &name(0), "--number", "4711"]);
    let number = guild.hub.json(&["hub", "licences"])[0]["number"].to_string();
    guild.hub.json(&["hub", "licences", &number, "--confirm", "person"]);
    home.up(&[]);
    world::sleep(HOUR);
    home.stop();
    let options = ["--licence", "RN", "--complete"];
    let rows = |members: &[usize]| list(members.iter().copied());
    guild.apply(&rows(&[0, 1]), &[&options[..], &["--same", "2"]].concat());
    world::advance(1);
    for (told, (members, words)) in
        [(&[1][..], "no longer confirms"), (&[0, 1], "valid again")].iter().enumerate()
    {
        guild.apply(&rows(members), &options);
        world::advance(2);
        assert_eq!(guild.days_of(&address(0), "News from Sample Guild").len(), told + 1);
        assert!(guild.last_mail(&address(0)).text.contains(words), "{words}");
    }
}

#[test]
#[virtual_time]
fn an_undone_hire_leaves_neither_party_with_an_invitation_to_an_interview() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.with_applicants(&mut console, &[3]);
    propose(&mut desk, 3);
    fill(&mut desk, 3);
    desk.follow("Jobs").follow(TITLE).press("Reopen").go(&format!("{WORK}/hire/1?tab=interested"));
    desk.press("Undo hire").press("Undo hire");
    let mut phone = guild.opens_news(3);
    assert!(!phone.sees("Applied").follow(TITLE).sees("called off").text().contains("Accept this time"));
    desk.go(&format!("{WORK}/inbox")).follow(&name(3)).sees("called off");
    propose(&mut desk, 3);
    guild.opens_news(3).follow(TITLE).sees("Accept this time");
}

#[test]
#[virtual_time]
fn a_recruiter_is_mailed_a_withdrawal_and_an_erasure_and_has_nothing_erased_to_read() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.with_applicants(&mut console, &[3, 6]);
    let [mut ada, mut bea] = [3, 6].map(|member| guild.sign_in(&format!("{APP}/inbox"), member));
    ada.follow(TITLE);
    assert_eq!(
        guild.mails_after(RECRUITER, || _ = ada.press("End the conversation").press("End the conversation")),
        1
    );
    for member in [3, MEMBERS] {
        desk.go(&format!("{WORK}/inbox")).follow(&name(member));
    }
    bea.go(&format!("{APP}/seen-by")).follow("Erase everything").tick("I understand");
    assert_eq!(guild.mails_after(RECRUITER, || _ = bea.press("Erase everything")), 1);
    assert!(guild.last_mail(RECRUITER).text.contains("their data is erased"));
    let inbox = desk.go(&format!("{WORK}/inbox")).sees("Data deleted").sees("Your turn 1").text();
    // The one is the visitor's application, which is read and not answered.
    assert!(!inbox.contains("Unread") && !inbox.contains("1 new") && !inbox.contains(&name(6)), "{inbox}");
}

impl Association {
    /// An employer whose own node runs, and has posted a job at the hub.
    fn with_own_node(&self) -> Knack {
        let mut employer = self.computer("employer", &["--employer"]);
        let invitation = text(&self.hub.json(&["hub", "invite", "--employer"])["link"]);
        employer.json(&["hub", "join", &invitation, "--mail", AGENT]);
        employer.json(&["hub", "confirm", self.mail.read(AGENT, "confirmation code").code()]);
        employer.json(&["inquiry", "organisation", "--name", "Example Kitchen", "--contact", AGENT]);
        employer.up(&[]);
        let advert = employer.file("advert.txt");
        fs::write(&advert, COOK).expect("written");
        employer.json(&["job", "publish", &advert, "--until", &hiring::date(20)]);
        settle();
        employer
    }
}

#[test]
#[virtual_time]
fn a_script_applies_with_a_confirmed_address_after_a_stop_discreetly_or_beside_a_running_node() {
    let (guild, _) = Association::found();
    let _employer = guild.with_own_node();
    let apply = ["job", "apply", "Line Cook", "--send", "--bare", "--contact", "cook@example.org", "--json"];
    for case in 0..4 {
        let mut home = guild.member_at_home("");
        home.json(&["profile", "--claim", "use cooking techniques=3"]);
        home.json(&["job", "list"]);
        let refusal = format!("{:?}", home.run(&apply));
        assert!(
            refusal.contains("application_needs_address") && refusal.contains("--mail ADDRESS"),
            "{refusal}"
        );
        assert_eq!(home.json(&["job", "applications"]), json!([]));
        match case {
            0 => guild.confirm_address(&home, 0),
            1 => {
                guild.confirm_address(&home, 1);
                home.json(&["hub", "use", "https://localhost:8443", "--mail", ""]);
            }
            2 => _ = home.json(&["profile", "--discreet", "yes"]),
            _ => home.up(&[]),
        }
        home.run(&apply).ok();
    }
}

#[test]
#[virtual_time]
fn a_reply_waits_for_an_employer_who_is_offline_for_longer_than_a_month() {
    let (guild, _) = Association::found();
    let mut employer = guild.with_own_node();
    let mut home = guild.member_at_home("");
    home.json(&["profile", "--claim", "use cooking techniques=3"]);
    home.up(&[]);
    settle();
    home.json(&["job", "apply", "Line Cook", "--send", "--bare", "--contact", "cook@example.org"]);
    world::sleep(HOUR);
    employer.stop();
    home.json(&["inquiry", "message", "1", "I have moved to Leeds."]);
    world::sleep(HOUR);
    home.stop();
    world::advance(70);
    employer.up(&[]);
    world::sleep(HOUR);
    assert!(employer.json(&["inquiry", "show", "1"]).to_string().contains("I have moved to Leeds."));
}

#[test]
#[virtual_time]
fn an_employers_own_node_and_its_applicant_both_get_e_mails() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    let employer = guild.with_own_node();

    // Nobody else would e-mail her, so she is asked before the form.
    let mut phone = Browser::open(&text(&guild.hub.json(&["hub", "invite"])["link"]));
    phone
        .follow("Create my profile")
        .follow("Start without a CV")
        .fill("Job title", "cook")
        .fill("Town", "Leeds")
        .proceed()
        .skip_sign_in();
    phone.go(&format!("{APP}/jobs")).follow("Line Cook").follow("Apply");
    assert!(!phone.text().contains("Send my application"));
    phone.follow("Confirm an e-mail address");
    phone.fill("#address", &address(3)).proceed();
    guild.enter_code(&mut phone, 3);
    phone.fill("Your name", &name(3));
    // She repeats her application in its conversation, which the hub takes for a reply.
    assert_eq!(guild.mails_after(AGENT, || _ = phone.press("Send my application")), 2);
    assert_eq!(
        guild.mails_after(&address(3), || _ = employer.json(&["inquiry", "message", "1", "Tuesday?"])),
        1
    );

    // Somebody without a hub replies directly, so the hub sees nothing of it.
    let mut candidate = Knack::new("candidate");
    candidate.json(&["node", "config", "set", "network.upnp", "false"]);
    candidate.json(&["profile", "--claim", "rust=3"]);
    candidate.up(employer.listen());
    settle();
    candidate.json(&["publish"]);
    settle();
    assert_eq!(employer.finds("rust"), [candidate.view()]);
    employer.json(&["inquiry", "send", "1", "--role", "Tester"]);
    world::sleep(HOUR);
    for reply in [
        &["inquiry", "accept", "1", "--contact", "sam@example.org"][..],
        &["inquiry", "message", "1", "Any news?"],
    ] {
        assert_eq!(guild.mails_after(AGENT, || _ = candidate.json(reply)), 1, "{reply:?}");
    }
}

#[test]
fn no_subject_to_a_member_shows_that_she_looks_for_work() {
    let catalogues = [
        include_str!("../../../src/node/words/en/notification.ftl"),
        include_str!("../../../src/node/words/de/notification.ftl"),
    ];
    let telling = ["employer", "job", "appl", "interview", "hire", "arbeitgeber", "stellen", "bewerb"];
    let messages = catalogues.iter().flat_map(|text| text.lines()).filter_map(|line| line.split_once(" = "));
    let subjects = Vec::from_iter(
        messages.filter(|(id, _)| id.ends_with("-subject") && !id.starts_with("notification-employer")),
    );
    assert!(subjects.len() > 30);
    for (id, subject) in subjects {
        assert!(!telling.iter().any(|word| subject.to_lowercase().contains(word)), "{id}: {subject}");
    }
}
