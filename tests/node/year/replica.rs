//! The hub's replica: restores with workspaces and phones, a lost tail, erasure, an outage and a second copy.

mod damage;
mod full_disk;

use std::{collections::BTreeSet, path::Path};

use knackmesh::{Client, client::issuer::Certificate};
use serde_json::Value;

use super::*;
use crate::harness::until;

const PHRASE: &str = "insecure passphrase for tests";
const APP: &str = "https://localhost:8443/app";
const BOARD: &str = "https://localhost:8443/jobs";
const HOSPITAL: &str = "Sample Hospital";
const COLLEGE: &str = "Sample College";
const COURSE: &str = "Safe Scaffolding";
const MINUTE: Duration = Duration::from_secs(60);

fn files(folder: &str, ending: &str) -> BTreeSet<String> {
    let paths = fs::read_dir(folder).expect("a folder").flatten().map(|one| one.path().display().to_string());
    paths.filter(|path| path.ends_with(ending)).collect()
}

/// The folder to which a hub replicates.
fn destination(hub: &Knack) -> String {
    let settings =
        HubSettings::load(&Home::find(Some(hub.home().into())).expect("a home")).expect("settings");
    settings.and_then(|hub| hub.backup).expect("a replica").folder.display().to_string()
}

fn journal(hub: &Knack) -> String {
    files(&destination(hub), "-journal").pop_first().expect("a journal")
}

/// A new home from a folder or a file, and the report.
fn restored(source: &str) -> (Knack, Value) {
    let hub = Knack::new("restored");
    fs::remove_dir_all(hub.home()).expect("emptied");
    fs::write(hub.file("phrase"), PHRASE).expect("written");
    let report = hub.json(&["node", "restore", source, "--passphrase-file", &hub.file("phrase")]);
    (hub, report)
}

/// Replaces the hub by its replica. Returns the lost one, whose folder may hold that replica.
pub fn restore(guild: &mut Association) -> Knack {
    guild.stop();
    guild.replace_hub()
}

/// The same with only the last backup and the log of endings, an hour late.
pub fn restore_without_journal(guild: &mut Association) -> Knack {
    guild.stop();
    fs::remove_dir_all(journal(&guild.hub)).expect("removed");
    world::sleep(60 * MINUTE);
    let (hub, report) = restored(&files(&destination(&guild.hub), ".age").pop_last().expect("a backup"));
    assert!(report["journal_until"].is_null() && !report["log_until"].is_null(), "{report}");
    guild.start(hub)
}

impl Association {
    /// The home is gone, and the operator restores it. Returns the owner of the replica's folder.
    pub fn lose_the_disk(&mut self) -> Knack {
        let (replica, findable) = (destination(&self.hub), self.findable());
        self.stop();
        fs::remove_dir_all(self.hub.home()).expect("removed");
        let lost = self.start(restored(&replica).0);
        assert_eq!(self.findable(), findable);
        lost
    }

    fn stop(&mut self) {
        world::sleep(MINUTE);
        self.hub.stop();
    }

    fn start(&mut self, mut hub: Knack) -> Knack {
        hub.up(&[]);
        world::sleep(Duration::from_secs(2));
        std::mem::replace(&mut self.hub, hub)
    }

    fn replace_hub(&mut self) -> Knack {
        let (hub, report) = restored(&destination(&self.hub));
        assert!(!report["journal_until"].is_null(), "{report}");
        self.start(hub)
    }

    pub fn home_of(&self, organisation: &str) -> std::path::PathBuf {
        let all = self.hub.json(&["hub", "workspace", "list"]);
        let row = all.as_array().expect("rows").iter().find(|row| row["name"] == organisation);
        self.hub.home().join("workspaces").join(text(&row.expect("a workspace")["id"]))
    }

    pub fn client_of(&self, organisation: &str) -> Client {
        Client::open(self.home_of(organisation)).expect("a home")
    }

    fn award(&self, member: usize) -> Award {
        let mut certificate = Certificate::new(name(member), address(member), COURSE);
        (certificate.skills, certificate.status) = (vec!["credential:Rigger".to_owned()], true);
        let pickup =
            world::block_on(self.client_of(COLLEGE).issuer().create_pickup(certificate)).expect("issued");
        let link = text(&serde_json::json!(pickup.row)["check"]["url"]);
        Award { number: pickup.row.number, code: pickup.code.expect("a code"), link }
    }

    fn revoke(&self, award: &Award) {
        world::block_on(self.client_of(COLLEGE).issuer().revoke_pickup(award.number, None)).expect("revoked");
        world::sleep(MINUTE);
    }
}

struct Award {
    number: u64,
    code: String,
    link: String,
}

/// Whether a home's only credential verifies against fresh status lists.
fn is_verified(home: &Knack) -> bool {
    home.json(&["inquiry", "inbox"]);
    let _ = fs::remove_dir_all(home.home().join("cache"));
    home.run(&["credential", "list", "--fetch", "--json"]).json()[0]["verified"] == true
}

fn collect(guild: &Association, homes: &[Knack], member: usize, award: &Award) {
    let home = &homes[member];
    guild.mail.collect(home, &award.code, &address(member));
    until("the credential verifies", || is_verified(home).then_some(()));
}

/// Returns the job's link on the board.
fn post(desk: &mut Browser, title: &str) -> String {
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", &WARD_NURSE.replace("Ward Nurse", title));
    desk.press("Read the advert").press("Save and find matches").follow("Post this job").proceed();
    Browser::open(BOARD).target(title)
}

#[track_caller]
fn has_no_notice(page: &mut Browser) -> &mut Browser {
    let text = page.text();
    assert!(!text.contains("restored") && !text.contains("its backup") && !text.contains("older"), "{text}");
    page
}

fn check(hub: &Knack, name: &str) -> Value {
    let report = hub.run(&["doctor", "--json"]).json();
    report["checks"].as_array().expect("checks").iter().find(|row| row["check"] == name).expect(name).clone()
}

#[test]
#[virtual_time]
fn members_colleagues_jobs_and_conversations_outlive_two_restores() {
    const COLLEAGUE: &str = "priya@example.org";
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, HOSPITAL, RECRUITER, false);
    let job = hiring::post(&mut desk);
    let mut phone = guild.join(3);
    hiring::apply(&mut phone, &job, 3);
    desk.go(&format!("{WORK}/team")).fill("Work e-mail", COLLEAGUE).tick("Recruiter").press("Invite");
    let mut colleague = Browser::open(guild.mail.read(COLLEAGUE, "").link("/invitation/"));
    colleague.fill("Your name", "Priya Sample").press("Continue");
    colleague.fill("Code", guild.mail.read(COLLEAGUE, "sign-in code").code()).press("Continue");

    let first = guild.with_word("zorvex");

    let _first = restore(&mut guild);
    assert_eq!(guild.findable(), 2);
    assert_eq!(guild.found_by_word(HOSPITAL, "zorvex"), [first.view()]);
    Browser::open(BOARD).sees("Canteen Cook");
    assert!(guild.hub.json(&["job", "list"]).to_string().contains("Canteen Cook"));
    has_no_notice(colleague.go(&format!("{WORK}/inbox"))).follow(&name(MEMBERS)).sees("Download CV");
    colleague.follow(&name(3)).fill("Your message", "We offer you the job.").press("Send");
    colleague.fill("Notes", "Starts in March.").press("Save notes");
    desk.go(&format!("{WORK}/hire/1")).follow("Position filled").tick(&name(3)).proceed();
    post(&mut desk, "Night Nurse");
    drop(guild.join(4));
    let second = guild.with_word("quenta");

    let _second = restore(&mut guild);
    assert_eq!(guild.findable(), 4);
    assert_eq!(
        ["zorvex", "quenta"].map(|word| guild.found_by_word(HOSPITAL, word)),
        [[first.view()], [second.view()]]
    );
    assert!(!Browser::open(BOARD).sees("Night Nurse").text().contains("Canteen Cook"));
    has_no_notice(desk.go(&format!("{WORK}/inbox"))).follow(&name(3)).sees("Starts in March.");
    has_no_notice(phone.go(&format!("{APP}/inbox"))).follow("Canteen Cook").sees("We offer you the job.");
    has_no_notice(&mut guild.sign_in(&format!("{APP}/home"), 4)).sees("You can be found until");
    Browser::open(WORK)
        .fill("mail", OFFICE)
        .proceed()
        .fill("Code", guild.mail.read(OFFICE, "sign-in code").code())
        .press("Continue")
        .sees("your authenticator app");
    assert!(guild.mail.sent().iter().all(|mail| !mail.text.contains("restored")));
}

#[test]
#[virtual_time]
fn codes_links_and_the_power_to_revoke_outlive_a_restore() {
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    let homes = [0, 1, 2].map(|_| guild.member_at_home(""));
    let [waiting, earlier] = [0, 1].map(|member| guild.award(member));
    world::sleep(world::DAY * 3 / 2);
    let later = guild.award(2);
    collect(&guild, &homes, 1, &earlier);
    collect(&guild, &homes, 2, &later);

    let _lost = restore(&mut guild);
    for (home, award) in homes[1..].iter().zip([earlier, later]) {
        Browser::open(&award.link).sees("Not revoked");
        assert!(is_verified(home));
        guild.revoke(&award);
        Browser::open(&award.link).sees("Revoked");
        assert!(!is_verified(home));
    }
    collect(&guild, &homes, 0, &waiting);
}

#[test]
#[virtual_time]
fn after_a_lost_tail_phones_that_are_ahead_go_on_and_nothing_is_given_out_twice() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, HOSPITAL, RECRUITER, false);
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    let (mut phones, kept) = ([1, 2].map(|member| guild.join(member)), guild.award(0));
    world::sleep(MINUTE);
    let replicated = files(&journal(&guild.hub), ".seg");
    let mut give_out = |guild: &Association, member, title| {
        let link = post(&mut desk, title);
        let jobs = world::block_on(guild.client_of(HOSPITAL).hiring().list()).expect("jobs");
        assert_eq!(jobs.len(), 1);
        (guild.award(member), jobs[0].number, link)
    };
    let lost = give_out(&guild, 3, "Day Nurse");
    for phone in &mut phones {
        phone.go(&format!("{APP}/home")).press("Pause");
    }
    guild.stop();
    for segment in files(&journal(&guild.hub), ".seg").difference(&replicated) {
        fs::remove_file(segment).expect("removed");
    }

    let _lost = guild.replace_hub();
    assert_eq!(guild.findable(), 2);
    Browser::open(&kept.link).sees("Not revoked");
    let new = give_out(&guild, 4, "Day Nurse");
    assert!(new.0.number > lost.0.number && new.1 > lost.1 && new.2 != lost.2);
    Browser::open(&new.0.link).sees("Not revoked");

    // Her phone repeats the withdrawal, and its version replaces the hub's.
    has_no_notice(phones[0].go(&format!("{APP}/home")));
    guild.hub.offers(1);
    let mut other = guild.sign_in(&format!("{APP}/home"), 1);
    assert!(!has_no_notice(&mut other).text().contains("You can be found until"));
    // Here an empty browser comes first, and the phone follows it.
    has_no_notice(&mut guild.sign_in(&format!("{APP}/home"), 2)).sees("You can be found until");
    has_no_notice(phones[1].go(&format!("{APP}/home"))).press("Pause");
    guild.hub.offers(0);
}

#[test]
#[virtual_time]
fn a_late_restore_without_the_journal_keeps_members_and_bars_and_serves_no_old_status() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample Agency", RECRUITER, false);
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    drop(guild.join(4));
    let award = guild.award(4);
    world::sleep(world::DAY * 3 / 2);
    guild.revoke(&award);
    guild.hub.json(&[
        "hub",
        "organisation",
        "Sample Agency",
        "--bar",
        "--reason",
        "You asked members for money.",
    ]);

    let _lost = restore_without_journal(&mut guild);
    guild.hub.offers(1);
    assert!(guild.hub.json(&["hub", "organisation"]).to_string().contains(r#""status":"barred""#));
    world::sleep(MINUTE);
    Browser::open(&award.link).sees("Status unknown");
    guild.sign_in_at_work(WORK, TEACHER).sees("This workspace was restored");
}

#[test]
#[virtual_time]
fn a_backup_that_cannot_read_a_workspace_fails_and_deletes_no_earlier_one() {
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    let (database, folder) = (guild.home_of(COLLEGE).join("own.db"), destination(&guild.hub));
    world::sleep(world::DAY * 3 / 2);
    guild.stop();
    let (backups, segments) = (files(&folder, ".age"), files(&journal(&guild.hub), ".seg"));
    // Permissions would not stop root.
    fs::remove_file(&database).and_then(|()| fs::create_dir(&database)).expect("replaced");
    world::advance(20);
    guild.hub.up(&[]);
    world::sleep(10 * MINUTE);

    assert_eq!((backups.len(), &files(&folder, ".age")), (2, &backups));
    assert!(files(&journal(&guild.hub), ".seg").is_superset(&segments));
    assert_eq!(check(&guild.hub, "hub-backup")["state"], "wrong");
    let [file, phrase] = ["now.age", "phrase"].map(|name| guild.hub.file(name));
    fs::write(&phrase, PHRASE).expect("written");
    assert_eq!(guild.hub.run(&["node", "backup", &file, "--passphrase-file", &phrase]).code, Some(1));
    assert!(!Path::new(&file).exists());
}

#[test]
#[virtual_time]
fn a_damaged_workspace_is_emailed_and_repaired_alone() {
    let (mut guild, mut console) = Association::found();
    let school = guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    let (award, database) = (guild.award(0), guild.home_of(COLLEGE).join("own.db"));
    guild.stop();
    damage::zero_root_page(&database, "pickups");
    // This one is rebuilt.
    fs::write(guild.hub.home().join("network/items.db"), "no database".repeat(1000)).expect("written");
    let before = guild.mail.sent().len();
    guild.hub.up(&[]);
    world::sleep(5 * MINUTE);

    assert_eq!(check(&guild.hub, "hub-stores")["state"], "wrong");
    assert_eq!(check(&guild.hub, "store")["state"], "good");
    let (status, answer) = school.get_as_html(&format!("{WORK}/api/v1/pickups"));
    assert!(status == 503 && answer.contains("own.db is damaged"), "{status}: {answer}");
    let told = Vec::from_iter(guild.mail.sent().into_iter().skip(before).filter(|mail| mail.to == OFFICE));
    let says = |part: &str| told.iter().any(|mail| mail.text.contains(part));
    assert!(
        says(&database.display().to_string()) && says("replica --repair") && !says("free some"),
        "{told:?}"
    );

    guild.stop();
    guild.hub.json(&["hub", "replica", "--repair"]);
    let aside = database.with_extension("db-before-repair");
    guild.hub.up(&[]);
    world::sleep(5 * MINUTE);
    assert_eq!(check(&guild.hub, "hub-stores")["state"], "good");
    guild.revoke(&award);
    Browser::open(&award.link).sees("Revoked");
    world::advance(13);
    assert!(aside.exists());
    world::advance(2);
    assert!(!aside.exists(), "no erasure reaches it, so it lasts no longer than a backup");

    for _ in 0..2 {
        guild.award(1);
        world::sleep(MINUTE);
    }
    fs::remove_file(files(&journal(&guild.hub), ".seg").pop_first().expect("a segment")).expect("removed");
    let row = check(&guild.hub, "hub-replica");
    assert!(row["state"] == "wrong" && text(&row["found"]).contains("would not restore"), "{row}");
}

#[test]
#[virtual_time]
fn erased_data_leaves_the_replica_within_15_days() {
    const APPLICANT: &str = "Zenobia Erasable";
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let job = hiring::post(&mut guild.open_workspace(&mut console, HOSPITAL, RECRUITER, false));
    let mut phone = guild.join(3);
    phone.go(&job).fill("Your name", APPLICANT).proceed().sees("Your application is sent");
    drop(guild.join(4));
    let found = || {
        let all = knackmesh_node::store::replica::plaintext(Path::new(&destination(&guild.hub)), PHRASE)
            .expect("a replica");
        let hub = knackmesh::home::Home::find(Some(guild.hub.home().to_owned())).expect("a home");
        let mut values = Vec::new();
        for home in hub.workspaces().expect("listed").iter().chain([&hub]) {
            values.extend(home.storage_key().expect("readable").expect("a key").open_all(&all));
        }
        let all = [all, values.concat()].concat();
        let all = String::from_utf8_lossy(&all);
        [APPLICANT.to_owned(), address(4), address(MEMBERS)].map(|trace| all.contains(&trace))
    };
    world::sleep(MINUTE);
    assert_eq!(found(), [true; 3], "in the journal");

    // Just after a backup, which keeps them longest.
    world::advance(1);
    phone
        .go(&format!("{APP}/seen-by"))
        .press("to delete my data")
        .press("to delete my data")
        .follow("Messages");
    drop(phone);
    let view = text(&guild.hub.json(&["hub", "member", &address(4)])["pseudonym"]);
    guild.hub.json(&["hub", "remove", &view]);
    world::advance(15);
    assert_eq!(found(), [false, false, true]);
}

#[test]
#[virtual_time]
fn an_hour_without_storage_stops_no_request_and_causes_one_email() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    let (folder, away) = (destination(&guild.hub), guild.hub.file("away"));
    world::sleep(10 * MINUTE);
    let before = guild.mail.sent().len();

    fs::rename(&folder, &away).expect("moved");
    drop(guild.join(2));
    let award = guild.award(2);
    guild.revoke(&award);
    Browser::open(&award.link).sees("Revoked");
    world::sleep(60 * MINUTE);
    assert_eq!(check(&guild.hub, "hub-replica")["state"], "wrong");
    let told = Vec::from_iter(guild.mail.sent().into_iter().skip(before).filter(|mail| mail.to == OFFICE));
    assert!(told.len() == 1 && told[0].text.contains(&folder), "{told:?}");

    fs::rename(&away, &folder).expect("moved back");
    world::sleep(5 * MINUTE);
    assert_eq!(check(&guild.hub, "hub-replica")["state"], "good");
    let _lost = restore(&mut guild);
    assert_eq!(guild.findable(), 1);
    Browser::open(&award.link).sees("Revoked");
}

#[test]
#[virtual_time]
fn a_second_copy_is_detected_by_both_and_a_restart_makes_one_the_writer_again() {
    let mut hub = Knack::new("hub");
    let folder = hub.file("backups");
    fs::create_dir(&folder).expect("a folder");
    hub.json(&["node", "config", "set", "network.upnp", "false"]);
    fs::write(
        hub.home().join("hub.toml"),
        format!("[backup]\nfolder = {folder:?}\npassphrase = {PHRASE:?}\n"),
    )
    .expect("written");
    hub.up(&[]);
    let write = |hub: &Knack| {
        hub.json(&["hub", "invite"]);
        world::sleep(10 * MINUTE);
    };
    write(&hub);
    let partial = Knack::new("partial");
    let base = files(&folder, ".age").pop_last().expect("a backup");
    fs::copy(&base, partial.file(base.rsplit('/').next().expect("a name"))).expect("copied");
    fs::write(partial.file("phrase"), PHRASE).expect("written");
    let drill =
        partial.run(&["node", "restore", &partial.file(""), "--passphrase-file", &partial.file("phrase")]);
    assert!(drill.stderr.contains(".seg is missing"), "a folder must have its own journal: {drill:?}");
    let (mut copy, _) = restored(&folder);
    write(&hub);
    assert_eq!(check(&hub, "hub-replica")["state"], "good", "a trial restore is no second copy");

    // They take turns, since the simulated network has one node for each key.
    hub.stop();
    for one in [&mut copy, &mut hub] {
        one.up(&[]);
        write(one);
        let row = check(one, "hub-replica");
        assert!(row["state"] == "wrong" && text(&row["found"]).contains("second copy"), "{row}");
        one.stop();
    }
    hub.up(&[]);
    hub.json(&["hub", "replica", "--restart", "--discard-other-copy"]);
    write(&hub);
    assert_eq!(check(&hub, "hub-replica")["state"], "good");
    assert_eq!(restored(&folder).0.json(&["hub", "invite", "--list"]).as_array().map(Vec::len), Some(4));
}
