//! Replacing the key of a hosted school, an employer, the association, and a school on its own computer.

use std::{fs, time::Duration};

use knackmesh::{Client, api::IssueOrder, client::issuer::Certificate};
use knackmesh_node::{
    api::{
        issuer::{IssueCredential, SignDocument},
        workspace::Roles,
    },
    clock::now,
};
use knackmesh_protocol::skill::Level;
use serde_json::{Value, json};

use super::{
    Association, MEMBERS, OFFICE, RECRUITER, TEACHER, WORK, address,
    browser::Browser,
    hiring,
    licensing::settle,
    name, phone,
    replica::{restore, restore_without_journal},
};
use crate::harness::{Knack, Outcome, text, until, world};

const COLLEGE: &str = "Sample College";
const HOSPITAL: &str = "Sample Hospital";
const GUILD: &str = "Sample Guild";
const COURSE: &str = "Safe Scaffolding";
const PHRASE: &str = "insecure passphrase for tests";
const BOARD: &str = "https://localhost:8443/jobs";

struct Award {
    number: u64,
    code: String,
    link: String,
}

fn award(issuer: &Client, member: usize) -> Award {
    let mut certificate = Certificate::new(name(member), address(member), COURSE);
    (certificate.skills, certificate.status) = (vec!["credential:Rigger".to_owned()], true);
    let pickup = world::block_on(issuer.issuer().create_pickup(certificate)).expect("issued");
    let link = text(&json!(pickup.row)["check"]["url"]);
    Award { number: pickup.row.number, code: pickup.code.expect("a code"), link }
}

fn counts(checks: &Value) -> bool {
    assert_eq!(checks["untampered"], "PASS", "{checks}");
    checks["verified"] == true && checks["trusted_issuer"] == "PASS"
}

/// The issuers of a home's credentials that verify against the current directory and status lists.
fn verified_by(home: &Knack) -> Vec<String> {
    home.json(&["inquiry", "inbox"]);
    let _ = fs::remove_dir_all(home.home().join("cache"));
    let rows = home.run(&["credential", "list", "--fetch", "--json"]).json();
    let valid = rows.as_array().expect("rows").iter().filter(|row| counts(row));
    valid.map(|row| text(&row["issuer"])).collect()
}

#[track_caller]
fn holds_one_of(home: &Knack, issuer: &Value) {
    until("the credential verifies", || (verified_by(home) == [text(&issuer["did"])]).then_some(()));
}

/// A home on another computer, from the backup that `run` writes.
fn copy_of(run: impl Fn(&[&str]) -> Outcome) -> Knack {
    let copy = Knack::new("copy");
    let [file, phrase] = ["backup.age", "phrase"].map(|name| copy.file(name));
    fs::write(&phrase, PHRASE).expect("written");
    run(&["node", "backup", &file, "--passphrase-file", &phrase]).ok();
    copy.json(&["node", "restore", &file, "--passphrase-file", &phrase]);
    copy.keep_local();
    copy
}

/// Writes a credential that is dated a year back and cannot be revoked, and returns its file.
fn backdate(copy: &Knack, holder: &Knack, skill: &str) -> String {
    let mut order = IssueOrder::new(holder.did().parse().expect("a DID"), vec![skill.to_owned()], Level::MIN);
    order.awarded = Some(now().minus_ms(365 * 86_400_000).into());
    let client = Client::open(copy.home()).expect("a home");
    let credential = world::block_on(client.call(IssueCredential(order))).expect("issued");
    let mut document: serde_json::Map<String, Value> = serde_json::from_str(&credential).expect("JSON");
    document.retain(|name, _| !["id", "credentialStatus", "proof"].contains(&name.as_str()));
    let order = serde_json::from_value(json!({ "document": document })).expect("an order");
    let credential = world::block_on(client.call(SignDocument(order))).expect("signed");
    fs::write(holder.file("backdated.json"), credential).expect("written");
    holder.file("backdated.json")
}

fn accepts(reader: &Knack, file: &str) -> bool {
    reader.json(&["inquiry", "inbox"]);
    let report = reader.run(&["verify", file, "--json"]).json();
    assert_eq!(
        json!([report["verified"], report["passed"]]),
        json!([counts(&report), counts(&report)]),
        "{report}"
    );
    counts(&report)
}

/// The home of the only hosted organisation.
fn tenant(guild: &Association) -> Client {
    let id = text(&guild.hub.json(&["hub", "workspace", "list"])[0]["id"]);
    Client::open(guild.hub.home().join("workspaces").join(id)).expect("a home")
}

fn key_of(guild: &Association, organisation: &str, options: &[&str]) -> Value {
    guild.run_at(organisation, &[&["node", "replace-key"], options].concat()).ok().json()
}

/// An e-mail waits for its link, in pauses of five minutes.
fn await_mail() {
    world::sleep(Duration::from_secs(12 * 60));
}

/// Each step is one write. Here each is made by a process that then ends, and a start or a restore continues.
#[test]
#[virtual_time]
fn a_replacement_resumes_after_each_step_and_only_the_register_counts() {
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    let [honest, suspended, waiting, dishonest] = [0, 1, 2, 3].map(|member| award(&tenant(&guild), member));
    let [holder, other] = [0, 1].map(|_| guild.member_at_home(""));
    let first = key_of(&guild, COLLEGE, &[]);
    for (home, award, member) in [(&holder, &honest, 0), (&other, &suspended, 1)] {
        guild.mail.collect(home, &award.code, &address(member));
        holds_one_of(home, &first);
    }
    guild.run_at(COLLEGE, &["issuer", "suspend", &address(1)]).ok();
    let forged = backdate(&copy_of(|args| guild.run_at(COLLEGE, args)), &other, "credential:Rigger");
    assert!(accepts(&holder, &forged));

    assert_eq!(key_of(&guild, COLLEGE, &["--request"])["stage"], "awaits_approval");
    guild.hub.stop();
    assert_eq!(guild.hub.json(&["hub", "replace-key"])[0]["name"], COLLEGE);
    guild.hub.json(&["hub", "replace-key", COLLEGE]);
    assert_eq!(key_of(&guild, COLLEGE, &[])["did"], first["did"], "only the ruling is written");
    guild.resume();
    guild.mail.read(TEACHER, "key was replaced");
    let _lost = restore(&mut guild);
    let second = key_of(&guild, COLLEGE, &[]);
    assert_eq!((&second["stage"], &second["former"]), (&json!("awaits_review"), &json!([first["did"]])));
    assert!(!accepts(&holder, &forged) && verified_by(&holder).is_empty());
    other.run(&["import", &waiting.code]);
    settle();
    let pickup =
        |guild: &Association| world::block_on(tenant(guild).issuer().pickup(waiting.number)).expect("kept");
    assert!(pickup(&guild).row.collected.is_none(), "its code is void");

    world::block_on(tenant(&guild).issuer().revoke_pickup(dishonest.number, None)).expect("revoked");
    guild.hub.stop();
    world::block_on(tenant(&guild).key_replacement().confirm_review()).expect("confirmed");
    for _ in 0..3 {
        assert!(world::block_on(tenant(&guild).key_replacement().step(1)).expect("signed"));
    }
    guild.resume();
    await_mail();
    let check_links = || {
        let states = [
            (&honest, "Not revoked"),
            (&waiting, "Not revoked"),
            (&suspended, "Not currently confirmed"),
            (&dishonest, "Revoked"),
        ];
        for (award, state) in states {
            Browser::open(&award.link).sees(state).sees("confirmed by Sample Guild");
        }
    };
    check_links();
    assert_eq!([0, 1, 2, 3].map(|member| guild.days_of(&address(member), COURSE).len()), [1, 0, 1, 0]);
    assert!(guild.mail.read(&address(0), COURSE).text.contains("new signing key"));
    assert!(guild.mail.read(&address(2), COURSE).text.contains("any earlier code"));
    assert_eq!(key_of(&guild, COLLEGE, &[])["certificates"]["signed"], 3);
    holds_one_of(&holder, &second);
    guild.mail.collect(&other, &pickup(&guild).code.expect("a new code"), &address(2));
    holds_one_of(&other, &second);

    // The second time, the hub ends between the key file and its register.
    guild.hub.stop();
    guild.hub.json(&["hub", "replace-key", COLLEGE]);
    let home = tenant(&guild).home().expect("a home").clone();
    let secret = home.host().expect("a hub").keys().expect("keys").root;
    home.replace_keys(&home.keys().expect("keys").successor(&secret)).expect("written");
    guild.resume();
    let mut desk = guild.sign_in_at_work(guild.mail.read(TEACHER, "key was replaced").link("/key"), TEACHER);
    desk.sees("wait for an owner's review").press("Sign the certificates again");
    await_mail();
    check_links();
    holds_one_of(&holder, &key_of(&guild, COLLEGE, &[]));
    assert!(!accepts(&holder, &forged));
    world::block_on(tenant(&guild).issuer().revoke_pickup(honest.number, None)).expect("revoked");
    settle();
    Browser::open(&honest.link).sees("Revoked");
    assert!(verified_by(&holder).is_empty());
}

#[test]
#[virtual_time]
fn removing_an_owner_with_a_backup_leads_to_a_new_key_and_hiring_goes_on() {
    const LEAVER: &str = "leaver@example.org";
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, HOSPITAL, RECRUITER, false);
    let job = hiring::post(&mut desk);
    let mut phone = guild.join(3);
    hiring::apply(&mut phone, &job, 3);
    desk.follow("Team").fill("Work e-mail", LEAVER).tick("Owner").press("Invite");
    let mut leaver = Browser::open(guild.mail.read(LEAVER, "").link("/invitation/"));
    leaver.fill("Your name", "Lee Sample").press("Continue");
    leaver.fill("Code", guild.mail.read(LEAVER, "sign-in code").code()).press("Continue");
    leaver.go(&format!("{WORK}/workspace")).fill("Passphrase", PHRASE).fill("Repeat the passphrase", PHRASE);
    leaver.press("Download a backup");
    for owner in [RECRUITER, LEAVER] {
        assert!(guild.mail.read(owner, "was downloaded").text.contains(LEAVER));
    }

    guild.run_at(HOSPITAL, &["inquiry", "organisation", "--contact", LEAVER]).ok();
    guild.hub.json(&["hub", "organisation", HOSPITAL, "--warn", "--reason", "State the pay."]);
    guild.mail.read(RECRUITER, "A decision");
    desk.follow("Team").follow("Lee Sample").press("Remove from team");
    desk.sees("Remove Lee Sample from the team?").sees("Knack asks for a new key").press("Remove from team");
    desk.sees("a former owner can still sign").follow("A new key has been requested").sees("has to approve");
    assert!(guild.mail.read(RECRUITER, "is being replaced").text.contains("Lee Sample"));
    assert!(guild.mail.read(OFFICE, "waits for you").text.contains("new key"));
    console.follow("Overview").follow(HOSPITAL).sees("downloaded the key: Lee Sample");
    assert!(!console.sees(RECRUITER).text().contains(LEAVER), "{}", console.text());
    console.tick("Keep the key").proceed();
    desk.go(guild.mail.read(RECRUITER, "declined").link("/key"))
        .tick("Somebody else")
        .press("Ask for a new key");
    console.follow("Overview").follow(HOSPITAL).tick("stolen key").proceed();
    settle();
    assert!(guild.mail.read(&address(MEMBERS), "new message").text.contains("not a decision"));
    desk.follow("Jobs").sees("Sign in");
    let mut desk =
        guild.sign_in_at_work(guild.mail.read(RECRUITER, "key was replaced").link("/key"), RECRUITER);
    assert!(
        !desk.sees("The key is replaced").sees("contains a replaced key").text().contains("former owner")
    );
    desk.follow("Messages").sees(&name(3)).follow(&name(MEMBERS)).sees("Download CV");

    phone
        .go("https://localhost:8443/app/inbox")
        .follow("Canteen Cook")
        .sees("We have replaced our signing key");
    assert!(!phone.text().contains("Not selected"), "{}", phone.text());
    phone
        .go("https://localhost:8443/app/seen-by")
        .press("to delete my data")
        .press("to delete my data")
        .follow("Messages");
    settle();
    assert!(!desk.follow("Messages").text().contains(&format!("{} ", name(3))), "{}", desk.text());

    let again = Browser::open(BOARD).follow("Canteen Cook").sees("Confirmed by Sample Guild").target("Apply");
    assert_ne!(again, job);
    assert!(world::block_on(tenant(&guild).jobs().unconfirmed_withdrawals()).expect("read").is_empty());
    assert_eq!(guild.hub.json(&["job", "list"]).as_array().map(Vec::len), Some(1));
    hiring::apply(&mut guild.join(8), &again, 8);
    settle();
    let counts = guild.run_at(HOSPITAL, &["job", "candidates", "1"]).ok().json()["job"]["counts"].clone();
    assert_eq!(
        json!([counts["interested"], counts["closed"], counts["milestones"]["rejected"]]),
        json!([1, 2, 0])
    );
}

#[test]
#[virtual_time]
fn only_the_end_of_an_owner_who_has_the_key_begins_its_replacement() {
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, HOSPITAL, RECRUITER, false);
    let (hospital, owner) = (tenant(&guild), Roles { owner: true, ..Roles::default() });
    let invite =
        |email: &str| world::block_on(hospital.workspace().invite(email, &owner)).expect("invited").0;
    let give = |number: u64, roles: &Roles| {
        world::block_on(hospital.workspace().change(|team| team.set_roles(number, roles))).expect("changed");
    };
    let requests = || guild.hub.json(&["hub", "replace-key"]);
    let (holder, other) = (invite("holder@example.org"), invite("other@example.org"));
    world::block_on(hospital.key_replacement().record_download(holder)).expect("recorded");

    let recruiter = Roles { recruiter: true, ..Roles::default() };
    give(other, &recruiter);
    invite("holder@example.org");
    assert_eq!(requests(), json!([]));
    give(holder, &recruiter);
    assert_eq!(json!([requests()[0]["name"], requests()[0]["lost"]]), json!([HOSPITAL, false]));
}

#[test]
#[virtual_time]
fn the_association_replaces_its_own_key_and_its_roll_and_licence_checks_go_on() {
    const LICENCE: &str = "Registered Nurse licence (RN)";
    let (mut guild, mut console) = Association::found();
    let list = |until: &str| format!("Name,Email,Membership expires\n{},{},{until}\n", name(1), address(1));
    guild.apply(&list(&hiring::date(300)), &["--membership"]);
    let nurse = guild.member_at_home("");
    nurse.json(&["hub", "confirm-licence", LICENCE, "--name", "Dana Sample", "--number", "RN 000000"]);
    let forged = backdate(&copy_of(|args| guild.run_at(GUILD, args)), &nurse, LICENCE);
    assert!(accepts(&nurse, &forged));

    console.follow("Organisations").follow(&format!(": {GUILD}")).follow("Replace the key");
    console.tick("stolen key").proceed().sees("The key is replaced");
    let link = guild.mail.read(OFFICE, "key was replaced").link("/key").to_owned();
    assert!(!guild.sign_in_at_work(&link, OFFICE).text_of("secret").is_empty(), "a new authenticator app");
    let key = key_of(&guild, GUILD, &["--reviewed"]);
    await_mail();
    assert!(!accepts(&nurse, &forged));

    let case = guild.hub.json(&["hub", "licences"])[0]["number"].to_string();
    guild.hub.json(&["hub", "licences", &case, "--confirm", "person"]);
    holds_one_of(&nurse, &key);
    let hub = Client::open(guild.hub.home()).expect("a home");
    let rows = world::block_on(hub.console("").confirmations_of(&address(1))).expect("issued");
    let confirmation = text(&json!(rows)[0]["check"]["url"]);
    Browser::open(&confirmation).sees("Not revoked");
    guild.apply(&list("2020-01-31"), &["--membership"]);
    settle();
    Browser::open(&confirmation).sees("Not currently confirmed");

    // The backup has the second key, and only the log of endings knows of the third.
    world::sleep(world::DAY * 3 / 2);
    guild.hub.json(&["hub", "replace-key", GUILD]);
    settle();
    let third = key_of(&guild, GUILD, &[]);
    let _lost = restore_without_journal(&mut guild);
    settle();
    assert_ne!(third["did"], key["did"]);
    assert_eq!(key_of(&guild, GUILD, &[])["did"], third["did"]);
}

#[test]
#[virtual_time]
fn a_school_that_has_lost_its_computer_sends_a_code_and_its_certificates_keep_counting() {
    let (guild, _) = Association::found();
    let (mut lost, holder) = (guild.computer("school", &["--employer"]), guild.member_at_home(""));
    lost.json(&["inquiry", "organisation", "--name", COLLEGE, "--contact", TEACHER]);
    guild.hub.json(&["hub", "organisation", COLLEGE, "--confirm", "--school"]);
    lost.up(&[]);
    let printed = award(&Client::open(lost.home()).expect("a home"), 0);
    let as_file = |school: &Knack| {
        let mut order = IssueOrder::new(
            holder.did().parse().expect("a DID"),
            vec!["credential:Rigger".to_owned()],
            Level::MIN,
        );
        (order.once, order.status) = (Some("row 1".to_owned()), true);
        let client = Client::open(school.home()).expect("a home");
        let credential = world::block_on(client.call(IssueCredential(order))).expect("issued");
        drop(client);
        assert!(credential.contains(&school.did()));
        fs::write(school.file("badge.json"), credential).expect("written");
        school.file("badge.json")
    };
    let earlier = as_file(&lost);
    settle();
    lost.stop();
    assert!(holder.run(&["node", "replace-key", "--request"]).stderr.contains("only an organisation"));

    let school = copy_of(|args| lost.run(args));
    let code = text(&school.json(&["node", "replace-key", "--request"])["codes"][0]["code"]);
    assert_eq!(school.json(&["node", "replace-key"])["stage"], "awaits_approval");
    assert!(
        guild.hub.run(&["hub", "replace-key", COLLEGE, "--code", &code[..60]]).stderr.contains("incomplete")
    );
    assert!(guild.hub.run(&["hub", "replace-key", GUILD, "--code", &code]).stderr.contains("hosts that"));
    guild.hub.json(&["hub", "replace-key", COLLEGE, "--lost", "--code", &code]);
    assert_eq!(school.json(&["node", "replace-key"])["stage"], "awaits_review");
    assert_eq!(school.json(&["node", "replace-key", "--reviewed"])["certificates"]["signed"], 2);
    assert_ne!(school.did(), lost.did());
    assert!(accepts(&holder, &earlier) && accepts(&holder, &as_file(&school)));
    Browser::open(&printed.link).sees("Not revoked").sees("confirmed by Sample Guild");
    guild.hub.json(&["hub", "replace-key", &lost.did()]);
    assert!(!accepts(&holder, &earlier) && accepts(&holder, &as_file(&school)), "it was stolen after all");

    let copy = copy_of(|args| school.run(args));
    assert_eq!(copy.did(), school.did());
    fs::remove_file(copy.home().join("keys/replacements")).expect("removed");
    assert!(copy.run(&["status"]).stderr.contains("is missing"), "it never falls back to the old key");
}
