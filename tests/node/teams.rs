//! Teams across real nodes: whoever holds the same sees the same, whoever was away, whatever the sponsor told whom.

use std::{fs, path::Path, time::Instant};

use serde_json::Value;

use crate::harness::{Knack, site::Site, text, until, visitor::Visitor};

const CONTRACT: &str = r#"
title = "Move the payroll"
ends = "30days"
issuers = ["School"]
quorum = 2

[[seats]]
name = "engine"
needs = ["rust=4"]
gains = ["migrate existing data=4"]

[[seats]]
name = "platform"
needs = ["kubernetes | nomad=3"]
gains = ["lead a team=4"]
"#;

/// A school whose status lists are on the web of this machine, a sponsor who recognises it, and four who know both.
struct Scene {
    site: Site,
    school: Knack,
    sponsor: Knack,
    people: [Knack; 4],
}

impl Scene {
    fn new() -> Self {
        let site = Site::keyed();
        let [mut school, mut sponsor, mut ada, mut ben, mut cleo, mut dora] =
            Knack::cast(["school", "sponsor", "ada", "ben", "cleo", "dora"]);
        let url = site.server.url("/status");
        fs::write(school.home().join("config.toml"), format!("[issuer]\nstatus_url = {url:?}\n"))
            .expect("written");
        school.up(&[]);
        for knack in [&mut sponsor, &mut ada, &mut ben, &mut cleo, &mut dora] {
            site.trusted_by(knack);
            knack.up(school.listen());
        }
        sponsor.json(&["trust", "add", &school.did(), "--name", "School"]);
        let scene = Scene { site, school, sponsor, people: [ada, ben, cleo, dora] };
        let [ada, ben, cleo, dora] = &scene.people;
        scene.award(&[(ada, "rust", 4), (ben, "nomad", 3), (cleo, "rust", 5), (dora, "kubernetes", 2)]);
        scene
    }

    /// Issues credentials that can be revoked, which their holders import.
    fn award(&self, awards: &[(&Knack, &str, u8)]) {
        let issued = awards.iter().map(|(holder, skill, level)| {
            let file = holder.file(&format!("{skill}-{level}.json"));
            let (did, level) = (holder.did(), level.to_string());
            let args =
                ["issue", "--to", &did, "--skill", skill, "--level", &level, "--status", "--out", &file];
            self.school.json(&args);
            (*holder, file)
        });
        let issued: Vec<_> = issued.collect();
        self.publish_statuses();
        for (holder, file) in issued {
            let imported = holder.json(&["import", &file, "--fetch"]);
            assert_eq!(imported[0]["imported"]["credential"]["verified"], true, "{imported:#}");
        }
    }

    fn publish_statuses(&self) {
        let lists =
            self.school.json(&["issuer", "status-list", "export", "--out", &self.school.file("status")]);
        for list in lists.as_array().expect("lists") {
            let body = fs::read_to_string(text(&list["file"])).expect("a list");
            self.site.put(&format!("/status/{}", text(&list["name"])), &body);
        }
    }

    /// Proposes the contract; its id, and by what others join.
    fn propose(&self) -> (String, String) {
        let file = self.sponsor.file("contract.toml");
        fs::write(&file, CONTRACT).expect("written");
        let report = self.sponsor.json(&["team", "new", &file]);
        (text(&report["id"]), text(&report["invitation"]))
    }
}

/// Waits until everybody sees the contract so. How long that took, with the commands that ask, is printed and never judged.
#[track_caller]
fn all_see(everybody: &[&Knack], id: &str, state: &str) -> Vec<Value> {
    let see = |knack: &&Knack| {
        until(&format!("{} sees {state}", knack.name), || {
            let report = knack.json(&["team", "status", id]);
            (report["state"] == state).then_some(report)
        })
    };
    let began = Instant::now();
    let seen = everybody.iter().map(see).collect();
    println!("{} see {state} after {} ms", everybody.len(), began.elapsed().as_millis());
    seen
}

#[track_caller]
fn applicants(sponsor: &Knack, id: &str, count: usize) {
    until("the sponsor hears who asks for seats", || {
        let report = sponsor.json(&["team", "status", id]);
        let asks = report["places"].as_array().expect("seats").iter();
        let asks: usize = asks.map(|seat| seat["applicants"].as_array().expect("applicants").len()).sum();
        (asks == count).then_some(())
    });
}

#[test]
#[virtual_time]
fn a_team_is_staffed_by_proof_loses_it_regains_it_and_is_awarded() {
    let mut scene = Scene::new();
    let (id, invitation) = scene.propose();
    let [ada, ben, cleo, dora] = &scene.people;
    let read = ada.json(&["team", "join", &invitation]);
    assert_eq!((&read["own"], &read["places"][0]["needs"][0]["yours"]), (&"invited".into(), &"Rust".into()));
    ada.json(&["team", "join", &invitation, "--seat", "engine"]);
    ben.json(&["team", "join", &invitation, "--seat", "2"]);
    let refused = dora.run(&["team", "join", &invitation, "--seat", "platform"]);
    assert_eq!(refused.code, Some(5), "{refused:?}");
    assert!(refused.stderr.contains("proves Kubernetes or"), "{refused:?}");
    assert_eq!(cleo.json(&["join", &format!("knack team join {invitation}")])["own"], "invited");
    applicants(&scene.sponsor, &id, 2);

    // One of them is away when the seats are given, and hears of it from whom it meets.
    let network = scene.school.listen().to_vec();
    scene.people[1].stop();
    scene.sponsor.json(&["team", "assign", &id]);
    all_see(&[&scene.sponsor, &scene.people[0], &scene.people[2]], &id, "active");
    scene.sponsor.stop();
    scene.people[1].up(&network);
    let seen = all_see(&[&scene.people[1]], &id, "active");
    scene.sponsor.up(&network);
    let [ada, ben, cleo, dora] = &scene.people;
    assert_eq!(seen[0]["places"][0]["member"]["did"], ada.did(), "{:#}", seen[0]);

    // Whoever asks the issuer tells all others.
    scene.school.json(&["issuer", "revoke", &ada.file("rust-4.json")]);
    scene.publish_statuses();
    cleo.json(&["team", "status", &id, "--fetch"]);
    for report in all_see(&[&scene.sponsor, ada, ben, cleo], &id, "suspended") {
        assert_eq!(report["places"][0]["why"], "revoked", "{report:#}");
    }
    assert_eq!(
        scene.sponsor.run(&["team", "finish", &id]).code,
        Some(5),
        "nothing is done while a seat fails"
    );
    let revoked = scene.sponsor.run(&["team", "assign", &id, &format!("engine={}", ada.did())]);
    assert!(revoked.code == Some(5) && revoked.stderr.contains("was revoked"), "{revoked:?}");
    scene.award(&[(ada, "rust", 5)]);
    ada.json(&["team", "join", &id, "--seat", "engine"]);
    applicants(&scene.sponsor, &id, 1);
    scene.sponsor.json(&["team", "assign", &id]);
    all_see(&[&scene.sponsor, ada, ben, cleo], &id, "active");

    scene.sponsor.json(&["team", "finish", &id]);
    for member in [ada, ben] {
        until("the member hears that it is done", || {
            (member.json(&["team", "status", &id])["finished"] == true).then_some(())
        });
        member.json(&["team", "agree", &id]);
    }
    assert_eq!(cleo.run(&["team", "agree", &id]).code, Some(5), "who has no seat has no say");
    all_see(&[&scene.sponsor, ada, ben, cleo], &id, "complete");
    for (member, skill) in [(ada, "migrate existing data"), (ben, "lead a team")] {
        let earned = until("the award comes", || {
            let all = member.json(&["credential", "list"]);
            let by_sponsor = |row: &&Value| row["issuer"] == scene.sponsor.did();
            all.as_array().expect("credentials").iter().find(by_sponsor).cloned()
        });
        assert_eq!(
            (&earned["verified"], &earned["skills"][0]["label"]),
            (&true.into(), &skill.into()),
            "{earned:#}"
        );
    }
    // What was awarded once is awarded once, and outlives the contract.
    scene.sponsor.json(&["team", "status", &id]);
    let issued = scene.sponsor.json(&["issuer", "list"]);
    assert_eq!(issued.as_array().map(Vec::len), Some(2), "{issued:#}");
    ada.json(&["team", "forget", &id]);
    assert_eq!(ada.run(&["team", "status", &id]).code, Some(2));
    assert_eq!(ada.json(&["credential", "list"]).as_array().map(Vec::len), Some(3));
    assert_eq!(dora.json(&["team", "status", &id])["own"], "invited");
}

/// The sponsor has a copy of its home, and tells two members different things from the two.
#[test]
#[virtual_time]
fn a_sponsor_who_shows_two_rosters_is_found_out_when_two_who_saw_them_meet() {
    let mut scene = Scene::new();
    let (id, invitation) = scene.propose();
    let [ada, ben, cleo, dora] = &scene.people;
    for (member, seat) in [(ada, "engine"), (cleo, "engine"), (ben, "platform")] {
        member.json(&["team", "join", &invitation, "--seat", seat]);
    }
    dora.json(&["team", "join", &invitation]);
    applicants(&scene.sponsor, &id, 3);
    let (adas, cleos) = (format!("engine={}", ada.did()), format!("engine={}", cleo.did()));
    let bens = format!("platform={}", ben.did());
    scene.sponsor.stop();
    let mut twin = Knack::new("twin");
    fs::remove_dir_all(twin.home()).expect("a home");
    copy(scene.sponsor.home(), twin.home());

    for knack in &mut scene.people[1..] {
        knack.stop();
    }
    scene.sponsor.json(&["team", "assign", &id, &adas, &bens]);
    scene.sponsor.up(scene.school.listen());
    all_see(&[&scene.people[0]], &id, "active");
    scene.sponsor.stop();
    scene.people[0].stop();

    twin.json(&["team", "assign", &id, &cleos, &bens]);
    twin.up(scene.school.listen());
    scene.people[2].up(scene.school.listen());
    all_see(&[&scene.people[2]], &id, "active");
    twin.stop();

    for at in [0, 1, 3] {
        scene.people[at].up(scene.school.listen());
    }
    let everybody: Vec<&Knack> = scene.people.iter().collect();
    for report in all_see(&everybody, &id, "void") {
        assert_eq!(report["places"][0]["why"], "sponsor-contradicts", "{report:#}");
    }
}

#[test]
#[virtual_time]
fn members_who_are_never_online_together_finish_through_a_delegate() {
    let mut scene = Scene::new();
    let (id, invitation) = scene.propose();
    let Scene { sponsor, people: [ada, ben, _, delegate], .. } = &mut scene;
    let invitation = text(&delegate.json(&["team", "carry", &invitation])["invitation"]);
    for knack in [&mut *sponsor, ada, ben] {
        knack.stop();
    }
    let sees = |knack: &Knack, what: &str| {
        until(&format!("{} sees {what}", knack.name), || {
            knack.json(&["team", "status", &id]).pointer(what).filter(|seen| **seen != false).map(drop)
        });
    };
    // Somebody comes, waits for what the one before left, acts, and goes once the delegate has it.
    let visit = |knack: &mut Knack, before: Option<&str>, acts: &[&[&str]], after: &str| {
        knack.up(delegate.listen());
        before.inspect(|before| sees(knack, before));
        acts.iter().for_each(|act| drop(knack.json(&[&["team"], *act].concat())));
        sees(delegate, after);
        knack.stop();
    };
    visit(ada, None, &[&["join", &invitation, "--seat", "engine"]], "/places/0/applicants/0");
    visit(ben, None, &[&["join", &invitation, "--seat", "platform"]], "/places/1/applicants/0");
    visit(sponsor, Some("/places/1/applicants/0"), &[&["assign"], &["finish"]], "/finished");
    visit(ada, Some("/finished"), &[&["agree"]], "/agreed/0");
    visit(ben, Some("/finished"), &[&["agree"]], "/agreed/1");
    // Nothing says from outside when the delegate has the awards, so the sponsor comes until Ada has hers.
    until("the award comes", || {
        visit(sponsor, Some("/agreed/1"), &[], "/finished");
        visit(ada, Some("/agreed/1"), &[], "/finished");
        ada.json(&["credential", "list"]).get(1).map(drop)
    });
    assert_eq!(delegate.json(&["credential", "list"]).as_array().map(Vec::len), Some(1), "it earns nothing");
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder");
    for entry in fs::read_dir(from).expect("a folder") {
        let path = entry.expect("an entry").path();
        let name = to.join(path.file_name().expect("a name"));
        if path.is_dir() {
            copy(&path, &name);
        } else if path.is_file() {
            fs::copy(&path, &name).expect("copied");
        }
    }
}

#[test]
#[virtual_time]
fn a_project_certifies_the_level_entered_and_asks_before_its_team_changes() {
    let [school, mut sponsor, mut ada, mut ben, mut cleo] =
        Knack::cast(["school", "sponsor", "ada", "ben", "cleo"]);
    for (holder, rust, kubernetes) in [(&ada, 4, 5), (&ben, 4, 3), (&cleo, 1, 5)] {
        school.award(holder, "rust", rust);
        school.award(holder, "kubernetes", kubernetes);
    }
    sponsor.up(&[]);
    for member in [&mut ada, &mut ben, &mut cleo] {
        member.up(sponsor.listen());
        member.json(&["publish"]);
    }
    let (desk, school) = (Visitor::of(&sponsor), school.did());
    let draft =
        desk.get("/projects/new").replace(r#"name="positions" value="1""#, r#"name="positions" value="2""#);
    let entered = [
        [("title", "Payroll"), ("ends", "30days"), ("issuer", &school), ("gains-0", "")],
        [("name-0", "engine"), ("skills-0", "Rust"), ("level-0", "2"), ("gain-level-0", "5")],
        [("name-1", "platform"), ("skills-1", "Kubernetes"), ("level-1", "5"), ("gain-level-1", "1")],
    ];
    let [created, _] = [(); 2].map(|()| desk.submit(&draft, "name=\"positions\"", &entered.concat()));
    let empty = desk.follow(&created);
    let all = sponsor.json(&["team", "status"]);
    assert_eq!(all.as_array().map(Vec::len), Some(1), "the button was pressed twice");
    let id = text(&all[0]["id"]);
    let (status, page) = (|| sponsor.json(&["team", "status", &id]), || desk.get(&format!("/projects/{id}")));
    let gains = [0, 1].map(|at| text(&status()["places"][at]["gains"][0]));
    assert_eq!(gains, ["Rust 5", "Kubernetes 1"]);

    until("all are found", || (sponsor.status()["index"]["summaries"] == 3).then_some(()));
    let found = desk.follow(&desk.submit(&empty, "value=\"platform\"", &[("position", "platform")]));
    assert_eq!(found.matches("Your terms").count(), 2, "Ben is no expert: {found}");

    let invitation = text(&status()["invitation"]);
    for (member, seat) in [(&ada, "engine"), (&ada, "platform"), (&ben, "engine"), (&cleo, "platform")] {
        member.json(&["team", "join", &invitation, "--seat", seat]);
    }
    applicants(&sponsor, &id, 4);
    let (unstaffed, seat) = (page(), |name: &str, member: &Knack| format!("{name}={}", member.did()));
    let give = |page: &str, member: &Knack| desk.submit(page, &member.did(), &[("what", "assign")]);
    sponsor.json(&["team", "assign", &id, &seat("engine", &ada)]);
    let twice = sponsor.run(&["team", "assign", &id, &seat("platform", &ada)]);
    assert!(twice.stderr.contains("two seats"), "{twice:?}");
    assert!(page().contains("Has another position") && !page().contains(&format!("value=\"{}\"", ada.did())));
    assert!(give(&unstaffed, &ben).starts_with("HTTP/1.1 422"), "that position was given meanwhile");
    assert!(give(&unstaffed, &cleo).starts_with("HTTP/1.1 303"), "this one was not");

    sponsor.json(&["team", "finish", &id, "--result", "On time"]);
    let late = sponsor.run(&["team", "assign", &id, &seat("engine", &ben)]);
    assert!(late.stderr.contains("--reopen"), "{late:?}");
    let asked = give(&page(), &ben);
    assert!(asked.contains("discards the result") && status()["result"]["text"] == "On time", "{asked}");
    desk.submit(&asked, "name=\"sure\"", &[("sure", "yes")]);
    assert_eq!(text(&status()["places"][0]["member"]["did"]), ben.did());

    sponsor.json(&["team", "finish", &id]);
    for member in [&ben, &cleo] {
        until("it is done", || {
            let seen = member.json(&["team", "status", &id]);
            (seen["finished"] == true && seen["result"].is_null()).then_some(())
        });
        member.json(&["team", "agree", &id]);
    }
    all_see(&[&sponsor], &id, "complete");
    assert_eq!([0, 1].map(|at| status()["awards"][at]["level"].as_u64()), [Some(5), Some(1)]);
    let page = page();
    assert!(page.matches("(expert)").count() == 3 && !page.contains("Rust 5"), "{page}");
}
