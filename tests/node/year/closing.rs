//! The ends of hosted workspaces: closed by the operator or an owner, moved, or paused and forgotten. All are samples.

use std::path::PathBuf;

use knackmesh::client::issuer::Certificate;

use super::{licensing::settle, *};

const WORKS: &str = "Sample Works";
const COLLEGE: &str = "Sample College";
const PHRASE: &str = "insecure passphrase for tests";

fn id_of(home: &std::path::Path) -> &str {
    home.file_name().and_then(|name| name.to_str()).expect("an id")
}

/// A school's home, and the check link of a certificate that it has issued.
fn school(guild: &Association, console: &mut Browser) -> (PathBuf, String) {
    guild.open_workspace(console, COLLEGE, TEACHER, true);
    let mut certificate = Certificate::new(name(0), address(0), "Safe Rigging");
    (certificate.skills, certificate.status) = (vec!["credential:Rigger".to_owned()], true);
    let pickup =
        world::block_on(guild.client_of(COLLEGE).issuer().create_pickup(certificate)).expect("issued");
    let link = text(&serde_json::json!(pickup.row)["check"]["url"]);
    settle();
    Browser::open(&link).sees("Valid certificate");
    (guild.home_of(COLLEGE), link)
}

fn status(link: &str) -> u16 {
    world::request(axum::http::Request::get(link).body(Vec::new()).expect("a request")).status().as_u16()
}

fn settings(guild: &Association, owner: &str) -> Browser {
    guild.sign_in_at_work(&guild.work("/workspace"), owner)
}

fn download(guild: &Association) {
    settings(guild, TEACHER).fill_id("phrase", PHRASE).fill_id("again", PHRASE).proceed();
    guild.mail.read(TEACHER, "was downloaded");
}

#[test]
#[virtual_time]
fn the_operator_is_asked_and_owners_and_applicants_are_told() {
    close_an_employer(false);
}

#[test]
#[virtual_time]
fn the_applicants_of_a_paused_workspace_are_told_when_its_owner_deletes_it() {
    close_an_employer(true);
}

fn close_an_employer(is_paused: bool) {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let job = hiring::post(&mut guild.open_workspace(&mut console, WORKS, RECRUITER, false));
    hiring::apply(&mut guild.join(1), &job, 1);
    settle();
    let home = guild.home_of(WORKS);
    let refused = guild.hub.run(&["hub", "workspace", "close", id_of(&home)]);
    assert!(refused.stderr.contains(WORKS) && refused.stderr.contains("not confirmed"), "{}", refused.stderr);
    assert_eq!(guild.hub.json(&["hub", "workspace", "list"])[0]["state"], "running");

    if is_paused {
        let mut desk = settings(&guild, RECRUITER);
        desk.press("Pause and begin the move").sees("the move is not finished");
        desk.fill("Type your", WORKS).press("Delete this workspace").sees("The workspace is deleted");
    } else {
        guild.hub.json(&["hub", "workspace", "close", id_of(&home), "--yes"]);
    }
    assert!(!home.exists());
    world::sleep(world::DAY / 24);
    assert_eq!(guild.days_of(RECRUITER, "is deleted"), [0]);
    // One applicant has confirmed her address at the hub, and one has only stated hers.
    let told = guild.mail.sent().into_iter().filter(|mail| mail.to == address(MEMBERS));
    assert_eq!(told.filter(|mail| mail.text.contains("closed without a decision")).count(), 1);
    guild.opens_news(1).go(&guild.url("/app/inbox")).sees("Closed");
    assert!(!Browser::open(&guild.url("/jobs")).text().contains(WORKS));
}

#[test]
#[virtual_time]
fn an_unfinished_move_deletes_nothing_and_a_confirmed_deletion_ends_the_check_pages() {
    let (mut guild, mut console) = Association::found();
    let (home, link) = school(&guild, &mut console);
    settings(&guild, TEACHER).press("Pause and begin the move");
    world::advance(32);
    assert!(home.exists(), "nothing was downloaded");
    download(&guild);
    world::advance(32);
    assert!(home.exists(), "the backup was never restored");
    assert_eq!(guild.days_of(TEACHER, "still paused"), [7, 37]);
    guild
        .sign_in_at_work(guild.mail.read(TEACHER, "still paused").link("/workspace"), TEACHER)
        .sees("Resume it");

    guild.hub.stop();
    assert_eq!(guild.hub.json(&["hub", "workspace", "close", id_of(&home), "--yes"])["closing"], true);
    guild.resume();
    settle();
    assert_eq!((home.exists(), status(&link)), (false, 404));
    assert!(guild.mail.read(TEACHER, "is deleted").text.contains("can no longer be checked"));
}

#[test]
#[virtual_time]
fn a_workspace_that_runs_on_its_own_server_is_deleted_after_a_warning_and_keeps_its_links() {
    let (guild, mut console) = Association::found();
    let (home, link) = school(&guild, &mut console);
    settings(&guild, TEACHER).press("Pause and begin the move");
    download(&guild);
    // The test's browser keeps no files.
    let mut own = Knack::new("own");
    let (file, phrase) = (own.file("moved.age"), own.file("phrase"));
    fs::write(&phrase, PHRASE).expect("written");
    world::block_on(guild.client_of(COLLEGE).admin().backup(&file, PHRASE)).expect("a backup");
    fs::remove_dir_all(own.home()).expect("removed");
    own.json(&["node", "restore", &file, "--passphrase-file", &phrase]);
    own.json(&["node", "config", "set", "network.upnp", "false"]);
    own.up(&[]);
    settle();
    settings(&guild, TEACHER).sees("Only the copy on this hub is deleted");
    own.stop();

    world::advance(29);
    assert!(home.exists() && guild.days_of(TEACHER, "will be deleted") == [23]);
    world::advance(2);
    assert!(!home.exists() && guild.days_of(TEACHER, "still paused").is_empty());
    assert!(guild.mail.read(TEACHER, "is deleted").text.contains("Printed links keep working"));
    Browser::open(&link).sees("Valid certificate");
}
