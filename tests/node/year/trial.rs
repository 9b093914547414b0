//! A new hub is a trial until its backup and its e-mail work, or are declined.

use serde_json::json;

use super::*;

const TRIAL: &str = "This hub is a trial for at most 10 accounts";
const NO_BACKUP: &str = "This hub keeps no backups";
const NO_MAIL: &str = "This hub sends no e-mail";

fn lacks(hub: &Knack) -> serde_json::Value {
    hub.json(&["hub", "status"])["trial_lacks"].clone()
}

fn invitation(hub: &Knack) -> String {
    text(&hub.json(&["hub", "invite"])["link"])
}

fn doctor(hub: &Knack) -> Option<serde_json::Value> {
    let report: serde_json::Value =
        serde_json::from_str(&hub.run(&["--json", "doctor"]).stdout).expect("JSON");
    report["checks"].as_array().expect("checks").iter().find(|row| row["check"] == "hub-trial").cloned()
}

/// A running hub that was set up by the first command of the manual.
fn bare() -> Association {
    let mut hub = Knack::new("hub");
    assert_eq!(hubs::set_up(&hub, 0, "Sample Guild", &[])["trial_lacks"], json!(["backup", "mail"]));
    hub.up_with(&[]);
    Association::of(0, "Sample Guild", hub, Relay::start())
}

#[test]
#[virtual_time]
fn of_twelve_people_ten_join_and_are_told_and_the_others_join_once_the_operator_has_declined() {
    let (_app, guild) = (phone::install_app(), bare());
    let hub = &guild.hub;
    let said = hub.run(&["hub", "set-up", "localhost:8443"]).ok().stderr;
    for command in ["--backup-to /mnt/backup", "--smtp smtps://USER@HOST", "hub trial --without backup,mail"]
    {
        assert!(said.contains(command), "{said}");
    }
    entrance::invited(&guild, "cook").sees(TRIAL);
    assert_eq!(doctor(hub).expect("a check")["state"], "weak");

    let link = text(&hub.json(&["hub", "invite", "--uses", "12"])["link"]);
    let guarded = Knack::local("member");
    guarded.json(&["node", "config", "set", "fetch.allow_loopback", "false"]);
    for place in [link.as_str(), "https://localhost:8443"] {
        let said = guarded.run(&["join", place]).stderr;
        assert!(said.contains("is loopback") && said.contains("set fetch.allow_loopback true"), "{said}");
        assert!(!said.contains("later"), "{said}");
    }
    let people = Vec::from_iter((0..12).map(|_| Knack::local("member")));
    for member in &people[..10] {
        assert!(member.run(&["join", &link]).ok().stderr.contains(TRIAL));
    }
    for late in &people[10..] {
        let refusal = late.run(&["join", &link]).stderr;
        assert!(refusal.contains("the hub is a trial, and all of its 10 accounts are taken"), "{refusal}");
    }
    let mut phone = entrance::invited(&guild, "cook");
    phone.expect_refusal().press("I am new here").sees("all of its accounts are taken");
    assert_eq!(hub.json(&["hub", "status"])["mailboxes"], 10);
    assert_eq!(doctor(hub).expect("a check")["state"], "wrong");
    assert!(people[0].run(&["hub", "list"]).ok().stdout.contains(TRIAL));

    let declined = hub.json(&["hub", "trial", "--without", "mail"]);
    assert_eq!(declined, json!({ "trial_lacks": ["backup"], "caveats": ["trial", "no_mail"] }));
    let status = hub.run(&["hub", "status"]).ok().stdout;
    assert!(
        status.contains("a trial until a backup has been read back:") && status.contains(NO_MAIL),
        "{status}"
    );
    hub.json(&["hub", "set-up", "localhost:8443", "--without", "backup"]);
    assert_eq!((lacks(hub), doctor(hub)), (json!([]), None));

    // The refusals have not used the invitation up.
    for late in &people[10..] {
        let said = late.run(&["join", &link]).ok().stderr;
        assert!(said.contains(NO_BACKUP) && said.contains(NO_MAIL) && !said.contains(TRIAL), "{said}");
    }
    assert!(!entrance::invited(&guild, "cook").sees(NO_BACKUP).sees(NO_MAIL).text().contains(TRIAL));
}

#[test]
#[virtual_time]
fn a_member_list_is_refused_until_the_code_of_a_test_e_mail_is_entered_in_the_console() {
    let (guild, mut console) = Association::on_trial(0, "Sample Guild");
    world::sleep(Duration::from_secs(30));
    let (hub, file) = (&guild.hub, guild.hub.file("members.csv"));
    fs::write(&file, list(0..2)).expect("written");
    let command = ["hub", "licences", "--members", &file, "--membership", "--send"];
    let upload = |console: &mut Browser| {
        console.go(&guild.work("/console/members")).fill("Licence", "confirm membership");
        console.attach("Member list", "members.csv", &list(0..2));
    };
    assert!(hub.run(&command).stderr.contains("a trial until a test e-mail has arrived"));
    upload(&mut console);
    console.expect_refusal().press("Preview").sees("takes no member list");
    assert!(hub.run(&["hub", "trial", "--without", "mail"]).stderr.contains("mail is set up"));
    let early = hub.run(&["hub", "trial", "--code", "12345678"]).stderr;
    assert!(early.contains("has sent no test e-mail") && early.contains("hub test-mail"), "{early}");

    console.follow("Overview").sees("Your hub is a trial").sees("No test e-mail has arrived yet");
    assert!(!console.text().contains("No backup has been read back"));
    console.sees("1 thing waits for you");
    let step = console.text_of("step-mail");
    assert!(step.contains("Test the hub’s e-mail") && !step.contains("Show the command"), "{step}");
    assert!(!console.sees("comes after the trial").text().contains("Upload your member list"));
    console.fill("Code from the test e-mail", "12345678").expect_refusal().press("It has arrived");
    console.sees("No test e-mail has been sent yet").press("Send me a test e-mail");
    let mail = guild.mail.read(OFFICE, "Test message");
    assert_eq!(lacks(hub), json!(["mail"]), "the relay has taken it, which proves nothing");
    console.fill("Code from the test e-mail", "12345678").expect_refusal().press("It has arrived");
    console
        .sees("That is not the code")
        .fill("Code from the test e-mail", mail.code())
        .press("It has arrived");
    assert!(!console.text().contains("Your hub is a trial"));
    console.sees("Nothing waits for you").sees("Upload your member list").sees("Connect a mail server");

    upload(&mut console);
    console.press("Preview").proceed();
    guild.mail.read(&address(1), "Sample Guild");
    hub.run(&command).ok();
    let said = hub.run(&["hub", "trial", "--code", mail.code()]).ok().stdout;
    assert!(said.contains("the code is right") && said.contains("the trial is over"), "{said}");
    assert_eq!(hub.json(&["hub", "trial"]), json!({ "trial_lacks": [], "caveats": [] }));
}

#[test]
#[virtual_time]
fn only_a_backup_that_was_written_ends_the_trial_and_a_restore_does_not_bring_it_back() {
    let mut guild = bare();
    guild.hub.json(&["hub", "set-up", "localhost:8443", "--smtp", &guild.mail.url, "--mail-from", OFFICE]);
    guild.prove_mail();
    guild.restart();
    assert_eq!(lacks(&guild.hub), json!(["backup"]));

    let (backups, passphrase) = (guild.hub.file("backups"), "insecure passphrase for tests");
    let table = format!("{{ folder = {backups:?}, passphrase = '{passphrase}' }}");
    guild.hub.json(&["node", "config", "set", "hub.backup", &table]);
    world::sleep(Duration::from_secs(60));
    assert_eq!(lacks(&guild.hub), json!(["backup"]), "the folder does not exist");
    let inside = guild.hub.home().join("cache");
    let refused =
        guild.hub.run(&["hub", "set-up", "localhost:8443", "--backup-to", &inside.to_string_lossy()]);
    assert!(
        refused.code == Some(2) && refused.stderr.contains("inside the hub's home"),
        "{}",
        refused.stderr
    );
    fs::create_dir(&backups).expect("made");
    guild.hub.json(&["hub", "set-up", "localhost:8443", "--backup-to", &backups]);
    world::sleep(Duration::from_secs(60));
    assert_eq!(lacks(&guild.hub), json!([]));

    // Without the journal, the only backup is one from the trial.
    guild.hub.stop();
    let names = fs::read_dir(&backups).expect("a folder").flatten().map(|file| file.path());
    let first = names.filter(|path| path.extension().is_some_and(|ending| ending == "age")).min();
    for source in [backups, first.expect("a backup").display().to_string()] {
        let restored = Knack::new("restored");
        fs::remove_dir_all(restored.home()).expect("emptied");
        let phrase = restored.file("phrase");
        fs::write(&phrase, passphrase).expect("written");
        restored.run(&["node", "restore", &source, "--passphrase-file", &phrase]).ok();
        assert_eq!(lacks(&restored), json!([]), "{source}");
    }
}

/// An upgraded hub is no trial, whatever it has set up.
#[track_caller]
pub(super) fn assert_admits_eleven_more(hub: &Knack) {
    let before = hub.json(&["hub", "status"]);
    assert_eq!([&before["trial_lacks"], &before["caveats"]], [&json!([]); 2]);
    let link = invitation(hub);
    for _ in 0..11 {
        assert!(!Knack::local("member").run(&["join", &link]).ok().stderr.contains("This hub"));
    }
    assert_eq!(
        hub.json(&["hub", "status"])["mailboxes"],
        before["mailboxes"].as_u64().expect("a count") + 11
    );
}
