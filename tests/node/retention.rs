//! How long an employer keeps an application, and what its applicant reads. The two are members of a hub, and take turns.

use std::fs;

use knackmesh_protocol::time::Day;
use serde_json::Value;

use crate::{
    consent::holding,
    harness::{Knack, text, until, world},
    hub::fixture,
    notices::titles,
};

const JOB: &str = "Welder";
const NAME: &str = "Wanda Sample";

fn date(day: u64) -> String {
    Day::in_utc(world::START.plus_ms(day * 86_400_000)).to_string()
}

struct Hiring {
    _hub: Knack,
    firm: Knack,
    welder: Knack,
}

impl Hiring {
    /// She has applied on day 0 to a job that closes on day 9, and whose applications are kept for 30 days after that.
    fn new() -> Hiring {
        let (hub, [firm, welder]) = (fixture::hub("hub"), Knack::cast(["firm", "welder"]));
        for member in [&firm, &welder] {
            member.json(&["hub", "use", &fixture::address(&hub)]);
        }
        firm.json(&["inquiry", "organisation", "--name", "Sample Works", "--contact", "jobs@example.org"]);
        let mut hiring = Hiring { _hub: hub, firm, welder };
        hiring.save(9, &["--keep", "30"]);
        hiring.firm.json(&["job", "saved", "post", "1"]);
        hiring.welder.up(&[]);
        until("she knows the job", || (titles(&hiring.welder, "role") == [JOB]).then_some(()));
        let sent = hiring.welder.run(&[
            "job",
            "apply",
            JOB,
            "--send",
            "--name",
            NAME,
            "--contact",
            "wanda@example.org",
        ]);
        hiring.welder.stop();
        assert!(
            sent.stderr.contains(&format!("at most 40 days, and deletes it by {}", date(40))),
            "{sent:?}"
        );
        assert_eq!(hiring.ends(), date(40));
        assert_eq!(hiring.status(), "applied");
        hiring
    }

    fn save(&self, closes: u64, options: &[&str]) {
        let file = self.firm.file("advert.txt");
        let advert = format!("{JOB}\nLocation: Leeds, United Kingdom\nClosing date: {}\n", date(closes));
        fs::write(&file, advert).expect("written");
        self.firm.json(&[&["job", "save", &file], options].concat());
    }

    /// The day on which the employer erases the application.
    fn ends(&self) -> String {
        text(&self.firm.json(&["inquiry", "show", "1"])["retention"]["until"])[..10].to_owned()
    }

    /// Both parties and her consent name this deletion date.
    fn all_read(&self, day: u64) {
        for home in [&self.welder, &self.firm] {
            let shown = home.run(&["inquiry", "show", "1"]).stdout;
            assert!(shown.contains(&format!("erased by  {}\n", date(day))), "{shown}");
        }
        assert!(text(&self.welder.json(&["consent", "recipients"])[0]["until"]).starts_with(&date(day)));
    }

    fn status(&self) -> Value {
        let status = self.welder.json(&["inquiry", "inbox"])[0]["status"].take();
        assert_eq!(self.welder.json(&["job", "applications"])[0]["status"], status);
        status
    }

    fn reminders(&self) -> String {
        self.firm.run(&["inquiry", "list"]).stderr
    }
}

#[test]
#[virtual_time]
fn an_undecided_application_is_announced_closed_and_erased_after_the_employers_period() {
    let hiring = Hiring::new();
    hiring.save(200, &["--replace", "1"]);
    assert_eq!(hiring.ends(), date(40), "a later closing date extends nothing");
    world::advance(2);
    hiring.firm.json(&["job", "saved", "withdraw", "1"]);
    hiring.save(200, &["--replace", "1", "--keep", "365"]);
    hiring.firm.json(&["job", "saved", "post", "1"]);
    assert_eq!(hiring.ends(), date(40), "nor do withdrawing it and posting it again");

    world::advance(23);
    assert!(!hiring.reminders().contains("is erased"));
    world::advance(1);
    assert!(hiring.reminders().contains("inquiry 1 is erased"));
    world::advance(15);
    assert!(hiring.firm.json(&["inquiry", "show", "1"])["erased"].is_string());
    assert_eq!(holding(hiring.firm.home(), NAME.as_bytes()), [""; 0]);
    assert_eq!(hiring.status(), "closed");
}

#[test]
#[virtual_time]
fn only_her_agreement_extends_retention_and_an_erasure_request_still_ends_it() {
    let mut hiring = Hiring::new();
    let Hiring { firm, welder, .. } = &hiring;
    let agree = |day| welder.run(&["inquiry", "extend", "1", "--agree", "--until", &date(day)]);
    assert!(agree(225).stderr.contains("no open request"));
    for day in [30, 366] {
        assert!(
            firm.run(&["inquiry", "extend", "1", "--until", &date(day)]).stderr.contains("the day must be")
        );
    }
    firm.json(&[
        "inquiry",
        "message",
        "1",
        &format!("I agree that you keep my application until {}.", date(300)),
    ]);
    firm.json(&["inquiry", "interview", "1", "--at", &format!("{} 10:00+00:00", date(45))]);
    assert_eq!((hiring.ends(), hiring.status()), (date(40), "interview".into()));

    // The interview has prompted the request.
    agree(225).ok();
    assert_eq!((hiring.status(), hiring.ends()), ("interview".into(), date(225)));
    hiring.all_read(225);
    world::advance(50);
    assert_eq!((hiring.ends(), hiring.status()), (date(225), "interview".into()));
    // This hub has no site, so a withdrawal needs her node.
    hiring.welder.up(&[]);
    hiring.welder.json(&["withdraw", "--all"]);
    assert_eq!(hiring.status(), "withdrawn");
    until("it is erased", || hiring.firm.json(&["inquiry", "show", "1"])["erased"].as_str().map(drop));
}

#[test]
#[virtual_time]
fn a_typed_sentence_is_only_a_message() {
    let hiring = Hiring::new();
    let Hiring { firm, welder, .. } = &hiring;
    let code = format!("{}@12D3KooWJWoaqZhDaoEFshF7Rh1bpY9ohihFhzcW6d69Lr2NASuq", "07".repeat(32));
    let mut typed = vec![
        "Your application: hired".to_owned(),
        "Your application: not selected".to_owned(),
        format!("Interview proposed (1): {} 10:00 UTC+00:00, 45 minutes", date(5)),
        format!("May we keep your application until {}?", date(300)),
        code,
    ];
    for sentence in &typed {
        firm.json(&["inquiry", "message", "1", sentence]);
    }
    // A message leaves with its writer's next command.
    assert_eq!((hiring.ends(), hiring.status()), (date(40), "applied".into()));
    typed.push(format!("I agree that you keep my application until {}.", date(300)));
    welder.json(&["inquiry", "message", "1", &typed[5]]);

    for home in [welder, firm] {
        let shown = home.json(&["inquiry", "show", "1"]);
        let letters = shown["letters"].as_array().expect("letters");
        assert_eq!(letters[0]["name"], NAME);
        assert_eq!(Vec::from_iter(letters[1..].iter().map(|letter| text(&letter["message"]))), typed);
        assert!(letters.iter().all(|letter| letter["matter"].is_null()), "{shown:#}");
        assert!(shown["interview"].is_null() && shown["retention"]["requested"].is_null(), "{shown:#}");
    }
    assert_eq!((hiring.ends(), hiring.status()), (date(40), "applied".into()));

    firm.json(&["inquiry", "extend", "1", "--until", &date(300)]);
    assert_eq!(hiring.ends(), date(40));
    let asked = welder.json(&["inquiry", "show", "1"])["letters"][7].take();
    assert_eq!((text(&asked["text"]), &asked["message"]), (typed[3].clone(), &"".into()));
    assert_eq!(asked["matter"]["kind"], "extension_requested");
}

#[test]
#[virtual_time]
fn a_message_invites_to_the_project_that_it_names() {
    let Hiring { firm, welder, .. } = &Hiring::new();
    let file = firm.file("project.toml");
    let seat = "[[seats]]\nname = 'lead'\nneeds = ['rust=3']\ngains = ['kubernetes=4']\n";
    fs::write(&file, format!("title = 'Payroll'\nends = '30days'\nissuers = ['{}']\n{seat}", firm.did()))
        .expect("written");
    let contract = firm.json(&["team", "new", &file]);
    let (id, code) = (text(&contract["id"]), text(&contract["invitation"]));
    assert!(firm.run(&["inquiry", "message", "1", "--project", "none"]).stderr.contains("no contract"));
    firm.json(&["inquiry", "message", "1", "Join us.", "--project", &id[..8]]);
    firm.json(&["inquiry", "list"]);

    let letter = welder.json(&["inquiry", "show", "1"])["letters"][1].take();
    let project = serde_json::json!({"contract": id, "title": "Payroll", "invitation": code});
    assert_eq!((&letter["matter"]["project"], &letter["message"]), (&project, &"Join us.".into()));
    assert_eq!(letter["text"], format!("Join us.\nWe invite you to our project “Payroll”.\n{code}"));
}

#[test]
#[virtual_time]
fn an_ending_reads_as_not_selected_and_moves_no_date() {
    let hiring = Hiring::new();
    hiring.firm.json(&["inquiry", "end", "1"]);
    assert!(hiring.reminders().contains("write to wanda@example.org"));
    assert_eq!((hiring.ends(), hiring.status()), (date(40), "not_selected".into()));
    hiring.all_read(40);
}

#[test]
#[virtual_time]
fn a_deleted_job_reads_as_closed() {
    let hiring = Hiring::new();
    hiring.firm.json(&["job", "saved", "delete", "1"]);
    assert_eq!((hiring.ends(), hiring.status()), (date(40), "closed".into()));
}

#[test]
#[virtual_time]
fn an_application_closes_also_if_its_employer_never_returns() {
    let hiring = Hiring::new();
    hiring.firm.json(&["inquiry", "interview", "1", "--at", &format!("{} 10:00+00:00", date(45))]);
    assert_eq!((hiring.ends(), hiring.status()), (date(40), "interview".into()));
    world::advance(41);
    assert_eq!(hiring.status(), "closed");
    assert_eq!(hiring.welder.json(&["inquiry", "interview", "1"])["state"], "cancelled");
}
