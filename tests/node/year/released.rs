//! Two hubs that 0.6.0 wrote, after the upgrade: their people come back at the addresses that they had.
//!
//! At `association`, Sample Works has a job and Eva's application, Sample School has issued certificates, and Fay has a profile
//! in the phone app. A bar, a revocation, Ben's withdrawal and the removal of the colleague Rene are only in the replica's
//! journal. At `chamber`, messages wait for `bakery` and `jon`. All people, keys and passphrases are samples.

use std::{fs, process::Command, time::Duration};

use axum::http::Request;
use knackmesh_node::clock::now;
use knackmesh_protocol::time::Timestamp;

use super::{Association, RECRUITER, TEACHER, address, browser::Browser, list, mail::Relay, phone};
use crate::harness::{Knack, finish, text, until, world};

const RELEASE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/former/0.6.0");
const WRITTEN: Timestamp = Timestamp::from_unix_ms(1_799_408_239_000);
/// It gives the port 18640.
const NUMBER: u16 = 18_640 - 8443;
const AUTHENTICATOR: &str = "QX35HF2IU3ENTCC3CRHVWTPNSAZYKGEA";
const MARTAS_SESSION: &str = "__Host-session=zbZZURt79Ii0CqiJMvDRqA";
const MARTAS_TOKEN: &str =
    "knack_b6ea92569a_41fbc5e198bfce02f07acf71d40c81b8d981ad351f87cb65e1c5da5d91d5ce80";
const OPEN_CODE: &str = "KNACK1-384mCoVsUbQcphTEPNssJYqeeLF8B6t2u52AU7Yt2EYGCqJDNEhh9k7aCRY7WpBbjofEJ1JTaiKXFJoUpGZ1UxvB8iqDNo23AKDU9FoHnktRWBwQ2n4vgjCzNWsWN";
pub const ADA: &str = "did:key:z6MkkC68eRqoYmgFeD1od4Det8AzfoA9HiPcsqaSAZ94YksF";
const BEN: &str = "did:key:z6MkfFbyTrTkS4Tst7jP6TTmEP6AJDmHNkyNxD4JdnAbzwmG";
const INES: &str = "did:key:z6Mki9Qc3AtebFmV4bapupy4qEz3PRZ2pZ5tw2F8YkvqQD13";
pub const FAY: &str = "fay@example.org";

/// A folder of an archive, as a home.
pub fn unpacked(archive: &str, name: &str) -> Knack {
    world::sleep(Duration::from_millis(WRITTEN.since_ms(now())));
    let home = Knack::new(name);
    fs::remove_dir_all(home.home()).and_then(|()| fs::create_dir(home.home())).expect("an empty folder");
    let mut tar = Command::new("tar");
    tar.args(["-xzf", &format!("{RELEASE}/{archive}"), "--strip-components=1", "-C"]).arg(home.home());
    finish(tar.arg(name)).ok();
    home
}

fn running(archive: &str, name: &str) -> Knack {
    let mut home = unpacked(archive, name);
    home.up_with(&[]);
    home
}

/// Starts the association without the certificate, the mail relay and the backup folder of its day.
pub fn start(mut hub: Knack) -> Association {
    let (file, mail) = (hub.home().join("hub.toml"), Relay::start());
    let mut settings: toml::Table = fs::read_to_string(&file).expect("settings").parse().expect("TOML");
    settings.retain(|section, _| !["https", "mail", "backup"].contains(&section));
    let https = "[https]\nlisten = '127.0.0.1:18640'\nbehind_proxy = true";
    let relay = format!("[mail]\nfrom = 'hub@example.org'\nsmtp = '{}'", mail.url);
    fs::write(file, format!("{settings}{https}\n{relay}\n")).expect("written");
    hub.up_with(&[]);
    world::sleep(Duration::from_secs(60));
    let guild = Association::of(NUMBER, "Sample Association", hub, mail);
    Association { authenticator: AUTHENTICATOR.to_owned(), ..guild }
}

#[track_caller]
fn assert_whole(guild: &Association) {
    Browser::open(&guild.url("/jobs")).sees("Sample Works");
    Browser::open(&guild.url("/c/0FGX-2VFR-0X3G-9AWG-1P8R")).sees("Not revoked");
    Browser::open(&guild.url("/c/Y96D-Z41E-W0HQ-1A41-AX3M")).sees("Revoked");
    let agency = &guild.hub.json(&["hub", "organisation"])["organisations"][0];
    assert_eq!([&agency["name"], &agency["status"]].map(text), ["Sample Agency", "barred"]);
    let found = guild.run_at("Sample Works", &["query", "wound care"]).stdout;
    assert_eq!([ADA, BEN].map(|view| found.contains(view)), [true, false]);

    let mut marta = guild.sign_in_at_work(&guild.work("/hire"), RECRUITER);
    marta.go(&guild.work("/inbox/1")).sees("Eva Sample").follow("Download CV").sees("Ten years of practice.");
    marta.go(&guild.work("/hire")).sees("State the pay.");
    marta.go(&guild.work("/hire/1")).sees("Verified by Sample School");
    assert!(!marta.go(&guild.work("/team")).sees("priya@example.org").text().contains("rene@"));
}

#[test]
#[virtual_time]
fn it_is_no_trial_although_it_has_no_backup() {
    let guild = start(unpacked("homes.tar.gz", "association"));
    super::trial::assert_admits_eleven_more(&guild.hub);
    guild.apply(&list(1..3), &["--membership"]);
    guild.mail.read(&address(1), "Sample Association");
}

#[test]
#[virtual_time]
fn its_colleagues_and_members_come_back_with_what_they_had() {
    let _app = phone::install_app();
    let guild = start(unpacked("homes.tar.gz", "association"));
    assert_whole(&guild);
    let token = format!("Bearer {MARTAS_TOKEN}");
    for (path, name, value) in
        [("/hire", "cookie", MARTAS_SESSION), ("/api/v1/saved-jobs", "authorization", token.as_str())]
    {
        let request = Request::get(guild.work(path)).header(name, value).body(Vec::new()).expect("a request");
        let response = world::request(request);
        assert!(String::from_utf8_lossy(response.body()).contains("Nurse"), "{path}: {}", response.status());
    }
    let mut console = guild.sign_in_at_work(&guild.work("/console/licences"), "office@example.org");
    console.fill("Code", &guild.authenticator_code()).press("Continue").sees("Licences");
    guild.sign_in_at_work(&guild.work("/recipients"), TEACHER).sees("Sample Course");

    let eva = running("homes.tar.gz", "eva");
    let reply = until("the reply arrives", || eva.json(&["inquiry", "show", "1"])["letters"].get(1).cloned());
    assert_eq!(reply["text"], "This waited at the hub.");
    guild.mail.collect(&eva, OPEN_CODE, "dan@example.org");
    until("the open certificate is collected", || eva.json(&["credential", "list"]).get(0).cloned());

    let mut fay = Browser::open(&guild.url("/app/home"));
    fay.fill("Your e-mail address", FAY).press("Send me a code");
    fay.fill("Code from the e-mail", guild.mail.read(FAY, "code").code()).proceed();
    // She is led once through hiding and the preview, and is found meanwhile.
    fay.sees("Who should not see you?").go(&guild.url("/app/home")).sees("You can be found until");
    fay.follow("Review and publish").fill("Add an employer", "Sample Flowers").press("Continue");
    fay.sees("Is this you?").proceed().sees("You can be found until");
    assert!(!fay.text().contains("Review and publish"), "{}", fay.text());
    fay.follow("My profile").sees("flower and garden specialised seller");
}

#[test]
#[virtual_time]
fn its_replica_is_restored_with_what_only_the_journal_has() {
    let (replica, hub) = (unpacked("replica.tar.gz", "backups"), Knack::new("association"));
    fs::remove_dir_all(hub.home()).expect("emptied");
    let (folder, phrase) = (replica.home().display().to_string(), hub.file("phrase"));
    fs::write(&phrase, "hotel naive smile timber taxi elder renew").expect("written");
    let report = hub.json(&["node", "restore", &folder, "--passphrase-file", &phrase]);
    assert_eq!(report["journal_until"], "2027-01-08T10:05:48.713Z");
    let guild = start(hub);
    assert_whole(&guild);
}

#[test]
#[virtual_time]
fn what_waits_at_a_hub_arrives_and_absent_members_and_postings_stay() {
    const HOMES: &str = "samples/homes.tar.gz";
    let chamber = running(HOMES, "chamber");
    // Nobody returns for longer than a lease or a posting is signed for.
    world::advance(9);
    let assert_baker_is_whole = || {
        let mut board = Browser::open("http://127.0.0.1:18770/jobs");
        board.sees("Sample Foods").follow("Baker").sees("Sample Bakery").sees("Leeds").sees("£28,000");
        board.sees("Part time").sees("17 February 2027").sees("This is a sample advert.");
    };
    assert_baker_is_whole();
    let reader = chamber.reader();
    assert_eq!(reader.finds("baker").len(), 2);
    for (query, is_found) in [
        ("baker Leeds + 20 km hours:part-time", true),
        ("baker Bremen + 20 km", false),
        ("baker hours:full-time", false),
        ("\"Night Baker\"", true),
    ] {
        assert_eq!(reader.finds(query).iter().any(|view| view == INES), is_found, "{query}");
    }

    let jon = running(HOMES, "jon");
    let message =
        until("the message arrives", || jon.json(&["inquiry", "show", "1"])["letters"].get(1).cloned());
    assert_eq!(message["text"], "This waited at the hub.");
    let bakery = running(HOMES, "bakery");
    until("the application arrives", || bakery.json(&["inquiry", "list"]).get(4).cloned());
    let application = bakery.json(&["inquiry", "show", "5"]);
    assert_eq!([&application["name"], &application["role"]].map(text), ["Kim Sample", "Baker"]);
    assert!(text(&application["letters"][0]["text"]).ends_with("This application waited at the hub."));
    until("her CV arrives", || {
        (bakery.run(&["inquiry", "cv", "5", "--out", &bakery.file("cv")]).code == Some(0)).then_some(())
    });
    assert_eq!(fs::read_to_string(bakery.file("cv")).expect("saved"), "Sample CV\n");
    assert_eq!(application["purpose_kind"], "application");
    assert_eq!(application["stated_job"]["hours"]["value"], "part-time");

    // The conversation is the one that she accepted before the upgrade.
    bakery.json(&["inquiry", "message", "5", "Thank you."]);
    let kim = running(HOMES, "kim");
    until("the answer arrives", || (kim.json(&["job", "applications"])[0]["state"] == "sent").then_some(()));
    let thanks =
        until("the message arrives", || kim.json(&["inquiry", "show", "1"])["letters"].get(1).cloned());
    assert_eq!(thanks["text"], "Thank you.");

    // The bakery renews its posting in format 2. The hub's approval and every detail stay.
    let own = || text(&bakery.json(&["job", "list", "--own"])[0]["id"]);
    until("the hub has the new lease", || {
        chamber.json(&["job", "list"]).to_string().contains(&own()).then_some(())
    });
    world::sleep(Duration::from_secs(60));
    assert!(!own().starts_with("747e122c"));
    drop((bakery, jon, kim));
    world::advance(9);
    assert_baker_is_whole();
}

#[test]
#[virtual_time]
fn its_confirmed_employers_read_and_the_console_asks_once_who_else_hires() {
    let guild = start(unpacked("homes.tar.gz", "association"));
    let readers = || {
        let all = guild.hub.json(&["hub", "readers"])["organisations"].clone();
        let reading = all.as_array().expect("rows").iter().filter(|one| one["reads"] == true);
        Vec::from_iter(reading.map(|one| text(&one["name"])))
    };
    assert_eq!(readers(), ["Sample Works"]);
    let mut console = guild.sign_in_at_work(&guild.work("/console"), "office@example.org");
    console.fill("Code", &guild.authenticator_code()).press("Continue");
    console
        .sees("Who is hiring?")
        .fill("Hiring: Sample School", "Hires for itself")
        .press("Save the answers");
    assert!(!console.follow("Overview").text().contains("Who is hiring?"));
    assert_eq!(readers(), ["Sample School", "Sample Works"]);
}
