//! What members, employers and operators are told after restores, revocations and absence. All people are sample data.

use std::{collections::BTreeSet, fs};

use knackmesh_protocol::{credential::Format, limits::HUB_BACKUPS_KEPT};
use serde_json::{Value, json};

use super::fixture::{self, Cast};
use crate::{
    harness::{
        Knack,
        clock::shifted_clock,
        site::{self, Site, now},
        until,
        visitor::Visitor,
    },
    pair::{CONTACT, INQUIRE, back_up, sees},
};

fn finds(node: &Knack, query: &str, count: usize) {
    until(&format!("{count} found for {query}"), || (node.finds(query).len() == count).then_some(()));
}

/// Replaces a stopped home with the backup of `of`, and returns what `restore` says.
fn restore(node: &Knack, of: &Knack, options: &[&str]) -> String {
    fs::remove_dir_all(node.home()).expect("removed");
    node.run(
        &[&["node", "restore", &of.file("backup"), "--passphrase-file", &of.file("phrase")], options]
            .concat(),
    )
    .ok()
    .stderr
}

fn check(node: &Knack, name: &str) -> Value {
    let report = node.run(&["doctor", "--json"]).json();
    let mut checks = report["checks"].as_array().expect("checks").iter();
    checks.find(|row| row["check"] == name).cloned().unwrap_or_default()
}

fn converse(employer: &Knack, member: &Knack) {
    employer.json(&[&INQUIRE[..], &["--retention", "90"]].concat());
    sees(member, &["inquiry", "inbox"], "/0/state", "waiting");
    member.json(&["inquiry", "accept", "1", "--contact", CONTACT]);
    sees(employer, &["inquiry", "show", "1"], "/state", "accepted");
}

/// A hub that was backed up and then stopped, and members who stay, have withdrawn since, were removed since, and get e-mails.
fn lost_hub() -> (Knack, [Knack; 4]) {
    let mut hub = Knack::new("hub");
    let mails = hub.file("mails");
    let settings = format!("[mail]\nfrom = \"hub@guild.example\"\ncommand = [\"tee\", \"-a\", {mails:?}]\n");
    fs::write(hub.home().join("hub.toml"), settings).expect("written");
    fixture::start_hub(&mut hub);
    let mut members =
        ["stays", "withdraws", "is removed", "gets mail"].map(|name| fixture::member(name, &hub));
    members[3].json(&["hub", "use", &fixture::address(&hub), "--mail", "ada@example.org"]);
    let code = until("the code is sent", || {
        let sent = fs::read_to_string(&mails).ok()?;
        sent.lines()
            .find(|line| line.len() == 8 && line.bytes().all(|c| c.is_ascii_digit()))
            .map(str::to_owned)
    });
    members[3].json(&["hub", "confirm", &code]);
    members.iter().for_each(|member| drop(member.json(&["publish"])));
    back_up(&hub, "backup");
    members[1].json(&["withdraw"]);
    hub.json(&["hub", "remove", &members[2].view()]);
    members.iter_mut().for_each(Knack::kill);
    members[2].json(&["inquiry", "inbox"]);
    assert_eq!(members[2].json(&["hub", "list"])["hubs"][0]["lost"], true);
    assert!(members[2].status()["published_until"].is_null(), "she is told that nobody finds her");

    hub.stop();
    (hub, members)
}

#[test]
fn with_its_log_a_restored_hub_announces_those_who_stayed_while_they_are_away() {
    let (mut hub, members) = lost_hub();
    assert!(restore(&hub, &hub, &[]).contains("its log of endings was replayed"));
    fixture::start_hub(&mut hub);
    let reader = hub.reader();
    finds(&reader, "rust", 2);
    let found = reader.finds("rust");
    assert!([0, 3].iter().all(|at| found.contains(&members[*at].view())), "{found:?}");
    members.iter().for_each(|member| drop(member.json(&["inquiry", "inbox"])));
    let status = hub.json(&["hub", "status"]);
    assert_eq!((&status["series"], &status["mailboxes"]), (&json!(2), &json!(3)));
    assert_eq!(members[3].json(&["hub", "list"])["hubs"][0]["mail"], "ada@example.org");
    assert_eq!(members[3].status().get("obstacle").filter(|one| !one.is_null()), None);
}

#[test]
#[virtual_time]
fn a_hub_backs_itself_up_and_catches_up_with_a_log_that_was_not_mounted() {
    let mut hub = Knack::new("hub");
    let (folder, away) = (hub.file("backups"), hub.file("away"));
    fs::create_dir(&folder).expect("a folder");
    let settings = format!("[backup]\nfolder = {folder:?}\npassphrase = \"insecure passphrase for tests\"\n");
    fs::write(hub.home().join("hub.toml"), settings).expect("written");
    fixture::start_hub(&mut hub);
    let says = |name, part| {
        until(part, || {
            check(&hub, name)["found"].as_str().is_some_and(|found| found.contains(part)).then_some(())
        });
    };
    says("hub-backup", "opens");
    let member = fixture::member("withdraws", &hub);
    member.json(&["publish"]);
    fs::rename(&folder, &away).expect("moved");
    // An unmounted disk leaves an empty folder.
    fs::create_dir(&folder).expect("a folder");
    member.json(&["withdraw"]);
    says("hub-log", "lacks");
    fs::remove_dir(&folder).expect("nothing was written into it");
    fs::rename(&away, &folder).expect("moved");
    until("the log has caught up", || (check(&hub, "hub-log")["state"] == "good").then_some(()));
}

#[test]
#[virtual_time]
fn a_daily_backup_has_the_hubs_further_profiles_and_replaces_the_oldest() {
    let (other, mut hub) = (fixture::hub("other"), Knack::new("hub"));
    let second = hub.json(&["profile", "new", "second", "--hub", &fixture::address(&other)])["view"].clone();
    let folder = hub.file("backups");
    fs::create_dir(&folder).expect("a folder");
    let settings = format!("[backup]\nfolder = {folder:?}\npassphrase = \"insecure passphrase for tests\"\n");
    fs::write(hub.home().join("hub.toml"), settings).expect("written");
    let backups = || {
        let names =
            fs::read_dir(&folder).expect("a folder").flatten().map(|one| one.path().display().to_string());
        BTreeSet::from_iter(names.filter(|name| name.ends_with("Z.age")))
    };
    fixture::start_hub(&mut hub);
    let first = until("a backup is written", || backups().pop_first());
    hub.stop();
    fs::remove_file(&first).expect("removed");
    let prefix = &first[..first.len() - "000000000001-2020-01-01T00.00.00Z.age".len()];
    let old = Vec::from_iter(
        (0..HUB_BACKUPS_KEPT).map(|day| format!("{prefix}2020-01-{}T00.00.00Z.age", day + 10)),
    );
    let foreign = format!("{folder}/photos-2001-01-01T00.00.00Z.age");
    old.iter().chain([&foreign]).for_each(|file| fs::write(file, "sample").expect("written"));

    fixture::start_hub(&mut hub);
    let mut kept = until("the oldest is deleted", || Some(backups()).filter(|all| !all.contains(&old[0])));
    assert!(old[1..].iter().chain([&foreign]).all(|file| kept.remove(file)) && kept.len() == 1, "{kept:?}");
    hub.stop();
    fs::rename(kept.first().expect("the new one"), hub.file("backup")).expect("moved");
    fs::write(hub.file("phrase"), "insecure passphrase for tests").expect("written");
    restore(&hub, &hub, &[]);
    assert_eq!(hub.json(&["profile", "list"])[1]["view"], second);
}

#[test]
#[virtual_time]
fn a_node_that_missed_a_withdrawal_learns_of_it_from_the_restored_hub() {
    let mut hub = Knack::new("hub");
    let folder = hub.file("backup");
    fs::create_dir(&folder).expect("a folder");
    let settings = format!("[backup]\nfolder = {folder:?}\npassphrase = \"insecure passphrase for tests\"\n");
    fs::write(hub.home().join("hub.toml"), settings).expect("written");
    fs::write(hub.file("phrase"), "insecure passphrase for tests").expect("written");
    fixture::start_hub(&mut hub);
    let (mut member, mut employer) = (fixture::member("withdraws", &hub), Knack::new("employer"));
    member.publish_openly(&[]);
    fixture::start_employer(&mut employer, &hub);
    employer.knows(1);
    employer.stop();
    member.json(&["withdraw"]);
    member.stop();
    hub.stop();

    restore(&hub, &hub, &[]);
    fixture::start_hub(&mut hub);
    fixture::start_employer(&mut employer, &hub);
    employer.knows(0);
    hub.knows(0);
}

#[test]
fn a_log_that_ended_long_ago_keeps_the_members() {
    let mut hub = fixture::hub("hub");
    fixture::member("stays", &hub).json(&["publish"]);
    back_up(&hub, "backup");
    hub.stop();
    hub.environment.extend(shifted_clock("+2h"));
    assert!(restore(&hub, &hub, &[]).contains("its log of endings was replayed"));
    assert_eq!(hub.json(&["hub", "status"])["series"], 1);
    let beside =
        fs::read_dir(hub.file("")).expect("a folder").flatten().map(|one| one.path().display().to_string());
    let log = beside.into_iter().find(|name| name.contains("endings")).expect("the log");
    assert!(restore(&hub, &hub, &["--log", &log]).contains("its log of endings was replayed"));
}

#[test]
#[virtual_time]
fn the_calendar_entry_of_a_cancelled_interview_says_so_in_its_title() {
    let Cast { hub: _hub, member, employer } = fixture::cast();
    converse(&employer, &member);
    let entry = |option: &[&str]| {
        employer.json(&[&["inquiry", "interview", "1"], option].concat());
        let file = employer.file(option[0]);
        employer.json(&["inquiry", "interview", "1", "--calendar", &file]);
        fs::read_to_string(file).expect("written")
    };
    assert!(entry(&["--at", "2099-01-14 10:00"]).contains("SUMMARY:Interview: "));
    assert!(entry(&["--cancel"]).contains("SUMMARY:Cancelled interview: "));
}

#[test]
fn without_its_log_a_restored_hub_announces_only_members_who_confirm_again() {
    let (mut hub, mut members) = lost_hub();
    assert!(restore(&hub, &hub, &["--without-log"]).contains("e-mail addresses were not restored"));
    fixture::start_hub(&mut hub);
    until("she is told", || {
        fs::read_to_string(hub.file("mails")).ok().filter(|sent| sent.contains("was restored"))
    });
    assert_eq!(hub.json(&["hub", "status"])["series"], 0);
    // The inbox has a stopped member contact the hub.
    members.iter().for_each(|member| drop(member.json(&["inquiry", "inbox"])));
    assert_eq!(hub.json(&["hub", "status"])["series"], 1);
    let reader = hub.reader();
    assert_eq!(until("one is found", || reader.finds("rust").pop()), members[0].view());
    assert!(members[2].run(&["status"]).stdout.contains("not published"), "her removal has withdrawn it");
    assert_eq!(members[3].status()["obstacle"]["reason"], "hub_restored");
    assert!(members[3].run(&["status"]).stdout.contains("visible    no: "));
    fixture::start_member(&mut members[3]);
    assert!(Visitor::of(&members[3]).get("/home").contains("Your hub has lost your profile"));
    assert_eq!(members[3].json(&["hub", "list"])["hubs"][0]["mail"], "");
    assert_eq!(members[3].json(&["publish"])["hubs"][0]["confirmed"], true);
    finds(&reader, "rust", 2);
}

#[test]
#[virtual_time]
fn a_restored_members_erasure_stays_pending_and_reaches_an_employer_who_writes() {
    let Cast { hub: _hub, mut member, employer } = fixture::cast();
    back_up(&member, "backup");
    converse(&employer, &member);
    member.stop();
    restore(&member, &member, &[]);
    fixture::start_member(&mut member);
    // The command fails if the refusal comes while it waits.
    employer.run(&["inquiry", "message", "1", "Tuesday?"]);
    member.json(&["inquiry", "inbox"]);
    sees(&employer, &["inquiry", "show", "1"], "/letters/1/delivery/state", "failed");

    member.json(&["withdraw", "--all"]);
    assert!(member.run(&["withdraw", "status"]).stdout.contains("0 deletions confirmed, 1 pending"));
    employer.run(&["inquiry", "message", "1", "Friday?"]);
    until("the employer has deleted", || {
        member.json(&["inquiry", "inbox"]);
        employer.json(&["inquiry", "show", "1"])["erased"].is_string().then_some(())
    });
    assert!(!employer.json(&["inquiry", "show", "1"]).to_string().contains(CONTACT));
    until("the member knows that", || {
        member.run(&["withdraw", "status"]).stdout.contains("1 deletion confirmed, 1 pending").then_some(())
    });
    assert_eq!(member.status()["hubs"][0].get("other_computer"), None, "a restore is no second computer");
}

#[test]
fn a_message_waits_beyond_thirty_days_and_reads_delivered_once_it_was_fetched() {
    let later = shifted_clock("+40d");
    let Cast { mut hub, mut member, mut employer } = fixture::cast();
    converse(&employer, &member);
    employer.json(&["inquiry", "message", "1", "Tuesday?"]);
    sees(&member, &["inquiry", "inbox", "1"], "/letters/1/text", "Tuesday?");
    until("the hub holds the report alone", || {
        member.json(&["inquiry", "inbox"]);
        (hub.json(&["hub", "status"])["messages"] == 1).then_some(())
    });
    member.stop();
    employer.json(&["inquiry", "message", "1", "Friday?"]);
    sees(&employer, &["inquiry", "show", "1"], "/letters/2/delivery/state", "at_hub");
    assert_eq!(
        employer.json(&["inquiry", "show", "1"])["letters"][1]["delivery"]["state"],
        "at_hub",
        "no read receipt"
    );
    for node in [&mut employer, &mut hub] {
        node.stop();
        node.environment.clone_from(&later);
    }
    fixture::start_hub(&mut hub);
    fixture::start_employer(&mut employer, &hub);
    sees(&employer, &["inquiry", "show", "1"], "/letters/1/delivery/state", "delivered");
    sees(&employer, &["inquiry", "show", "1"], "/letters/2/delivery/state", "at_hub");

    member.environment.clone_from(&later);
    fixture::start_member(&mut member);
    sees(&member, &["inquiry", "inbox", "1"], "/letters/2/text", "Friday?");
    member.json(&["inquiry", "message", "1", "Yes."]);
    sees(&employer, &["inquiry", "show", "1"], "/letters/3/text", "Yes.");
    sees(&employer, &["inquiry", "show", "1"], "/letters/2/delivery/state", "delivered");
}

#[test]
#[virtual_time]
fn a_revoked_credential_leaves_the_profile_and_is_not_presented() {
    let (site, hub, mut member) = (Site::keyed(), fixture::hub("hub"), Knack::new("member"));
    site.publish_status(false, now().minus_ms(1000));
    site.trusted_by(&member);
    fs::write(member.file("award.json"), site.award(&member.did(), Format::Jcs).text()).expect("written");
    member.json(&["import", &member.file("award.json"), "--fetch"]);
    member.json(&["profile", "--claim", "python=3"]);
    fixture::start_member(&mut member);
    member.json(&["hub", "use", &fixture::address(&hub)]);
    let end = member.json(&["publish", "--for", "90d"])["published_until"].take();
    let employer = fixture::employer("employer", &hub);
    finds(&employer, "rust", 1);
    employer.json(&INQUIRE);
    sees(&member, &["inquiry", "inbox"], "/0/state", "waiting");
    member.stop();

    site.publish_status(true, now());
    let said = member.run(&["credential", "list", "--fetch"]).ok().stderr;
    assert!(said.contains("no longer in your profile") && said.contains("Systems programming"), "{said}");
    finds(&employer, "rust", 0);
    finds(&employer, "python", 1);
    assert_eq!(member.status()["published_until"], end);
    assert_eq!(member.run(&["inquiry", "accept", "1", "--share", "rust"]).code, Some(5));
    member.json(&["inquiry", "accept", "1"]);
    fixture::start_member(&mut member);
    sees(&employer, &["inquiry", "show", "1"], "/state", "accepted");
    assert_eq!(employer.json(&["inquiry", "show", "1"])["presented"], Value::Null);
}

#[test]
fn a_credential_that_expires_ends_its_claims_and_not_the_profile() {
    let (site, mut hub) = (Site::keyed(), fixture::hub("hub"));
    let mut member = fixture::member("member", &hub);
    let mut award = site::issuance(site.did(), &member.did(), Vec::new());
    award.valid_until = Some(now().plus_ms(5 * 86_400_000));
    let award = award.sign(&site.signer(), Format::Jcs, now()).expect("issued");
    fs::write(member.file("award.json"), award.text()).expect("written");
    member.json(&["import", &member.file("award.json")]);
    member.json(&["profile", "--claim", "python=3", "--drop", "rust"]);
    let published = member.json(&["publish", "--for", "90d"]);
    assert_eq!((&published["expiring"], published.get("ends_with")), (&json!(["Systems programming"]), None));
    assert!(member.status()["published"].to_string().contains("rust"));
    member.stop();
    let mut reader = hub.reader();
    finds(&reader, "rust", 1);
    reader.stop();

    let later = shifted_clock("+6d");
    hub.stop();
    (hub.environment, reader.environment) = (later.clone(), later);
    fixture::start_hub(&mut hub);
    fixture::start_employer(&mut reader, &hub);
    finds(&reader, "python", 1);
    finds(&reader, "rust", 0);
}

#[test]
#[virtual_time]
fn a_skill_that_she_also_claims_stays_self_declared_after_its_credential_expires() {
    let (site, hub) = (Site::keyed(), fixture::hub("hub"));
    let mut member = fixture::member("member", &hub);
    let mut award = site::issuance(site.did(), &member.did(), Vec::new());
    award.valid_until = Some(now().plus_ms(5 * 86_400_000));
    let award = award.sign(&site.signer(), Format::Jcs, now()).expect("issued");
    fs::write(member.file("award.json"), award.text()).expect("written");
    member.json(&["import", &member.file("award.json")]);
    member.json(&["profile", "--claim", "rust=1"]);
    let is_backed = |member: &Knack| {
        let claims = member.status()["published"]["claims"].as_array().cloned().expect("claims");
        let claim =
            claims.iter().find(|claim| claim["skill"].to_string().contains("rust")).expect("her skill");
        !claim["backing"].is_null()
    };
    assert_eq!(member.json(&["publish", "--for", "90d"]).get("ends_with"), None);
    assert!(is_backed(&member));
    member.stop();

    crate::harness::world::advance(6);
    let reader = hub.reader();
    finds(&reader, "rust", 1);
    fixture::start_member(&mut member);
    assert!(!is_backed(&member));
    finds(&reader, "rust", 1);
}

#[test]
fn a_member_whose_clock_is_ahead_is_found_and_told() {
    let [hour, year] = ["+1h", "+365d"].map(shifted_clock);
    let hub = fixture::hub("hub");
    let mut member = fixture::member("member", &hub);
    member.stop();
    member.environment = hour;
    fixture::start_member(&mut member);
    let said = member.run(&["publish"]).ok().stderr;
    assert!(said.contains("ahead of that of hub"), "{said}");
    let reader = hub.reader();
    finds(&reader, "rust", 1);
    assert_eq!(member.status().get("obstacle"), None);
    assert_eq!(check(&member, "time")["state"], "wrong");
    assert!(Visitor::of(&member).get("/home").contains("The clocks of this computer and of"));
    member.json(&["withdraw"]);
    finds(&reader, "rust", 0);

    member.stop();
    member.environment = year;
    fixture::start_member(&mut member);
    let refused = member.run(&["publish"]);
    assert!(refused.code == Some(5) && refused.stderr.contains("nobody would find you"), "{refused:?}");
    member.stop();
    member.environment.clear();
    fixture::start_member(&mut member);
    assert_eq!(member.json(&["publish"]).get("begins"), None, "the wrong clock has used up no sequences");
    finds(&reader, "rust", 1);
}

#[test]
#[virtual_time]
fn two_computers_with_one_identity_are_both_told() {
    let hub = fixture::hub("hub");
    let (mut laptop, desktop) = (fixture::member("laptop", &hub), Knack::new("desktop"));
    back_up(&laptop, "backup");
    laptop.stop();
    laptop.json(&["inquiry", "inbox"]);
    restore(&desktop, &laptop, &[]);
    assert!(
        !desktop.run(&["inquiry", "inbox"]).ok().stderr.contains("another computer"),
        "a move is no fault"
    );
    for computer in [&laptop, &desktop] {
        let said = computer.run(&["inquiry", "inbox"]).ok().stderr;
        assert!(said.contains("each message reaches only the computer that fetches it first"), "{said}");
    }
    assert_eq!(check(&laptop, "one-computer")["state"], "weak");
}

#[test]
fn a_hub_whose_clock_jumps_a_year_deletes_nothing_and_says_so() {
    let year = shifted_clock("+365d");
    let Cast { mut hub, mut member, mut employer } = fixture::open_cast();
    let mut gone = fixture::member("gone", &hub);
    member.stop();
    employer.json(&INQUIRE);
    sees(&employer, &["inquiry", "list"], "/0/delivery/state", "at_hub");
    gone.publish_openly(&["--for", "90d"]);
    finds(&employer, "rust", 2);
    employer.stop();
    gone.json(&["withdraw"]);
    gone.stop();

    hub.stop();
    hub.environment = year;
    fixture::start_hub(&mut hub);
    until("the operator is told", || hub.talk().contains("the clock jumped 365 days").then_some(()));
    assert_eq!(check(&hub, "hub-clock")["state"], "wrong");
    hub.stop();
    hub.environment.clear();
    fixture::start_hub(&mut hub);
    let status = hub.json(&["hub", "status"]);
    assert_eq!(
        json!([status["mailboxes"], status["messages"], status["series"], status["clock_jump"]]),
        json!([2, 1, 1, null])
    );
    // Only the hub has the tombstones.
    fixture::start_employer(&mut employer, &hub);
    until("the one who stayed is found", || (employer.finds("rust") == [member.view()]).then_some(()));
    sees(&member, &["inquiry", "inbox"], "/0/state", "waiting");
}

#[test]
#[virtual_time]
fn a_hubs_new_port_is_learnt_from_the_standby() {
    let (mut hub, mut standby) = (fixture::hub("hub"), Knack::new("standby"));
    fixture::start_hub_with(&mut standby, &["--bootstrap", &fixture::address(&hub)]);
    let mut member = fixture::member("member", &hub);
    member.json(&["hub", "use", &fixture::address(&standby)]);
    member.stop();

    hub.stop();
    fs::remove_file(hub.file("address")).expect("removed");
    fixture::start_hub_with(&mut hub, &["--bootstrap", &fixture::address(&standby)]);
    until("the operator is told", || hub.talk().contains("port has changed").then_some(()));
    until("the hubs are connected", || (standby.status()["peers"] != 0).then_some(()));
    fixture::start_member(&mut member);
    until("the member deposits at both hubs", || {
        let hubs = member.json(&["publish"])["hubs"].take();
        (hubs[0]["confirmed"] == true).then_some(())
    });
}
