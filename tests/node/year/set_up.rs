//! The console's checklist, from a hub with nothing but a domain to one that is in use; and the hubs of 0.5.0 after an upgrade.

use std::process::Command;

use super::*;
use knackmesh_node::api::hub::GetDesk;

const TITLE: &str = "Set up your hub";
const PASSWORD: &str = "four sample words here";
const RELEASE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/former/0.5.0");

pub(super) fn code_of(authenticator: &str) -> String {
    let secret = totp_rs::Secret::try_from_base32(authenticator).expect("a secret");
    let authenticator = totp_rs::Builder::new().with_secret(secret).build().expect("an authenticator");
    authenticator.generate(now().unix_ms() / 1000).to_string()
}

fn overview(console: &mut Browser) -> &mut Browser {
    console.go(&format!("{WORK}/console"))
}

#[track_caller]
fn assert_done(console: &mut Browser, step: &str, is_done: bool) {
    let row = overview(console).text_of(&format!("step-{step}"));
    assert_eq!(row.contains("(done)"), is_done, "{row}");
}

/// Runs a command of the checklist with a value in place of its example, and restarts the hub.
fn type_in(guild: &mut Association, command: &str, (example, value): (&str, &str)) {
    let (program, rest) = command.split_once(" hub set-up ").expect("a set-up");
    assert!(program.ends_with(&format!(" --home {}", guild.hub.home().display())), "{program}");
    assert!(rest.starts_with("localhost:8443 ") && rest.contains(example), "{rest}");
    let words = rest.split(' ').map(|word| if word == example { value } else { word });
    guild.hub.json(&Vec::from_iter(["hub", "set-up"].into_iter().chain(words)));
    guild.restart();
    world::sleep(Duration::from_secs(30));
}

#[test]
#[virtual_time]
fn the_commands_for_mail_and_the_replica_work_and_only_a_working_setting_counts() {
    let hub = hubs::plain(0, "Sample Guild");
    let report = hub.json(&["hub", "set-up", "localhost:8443", "--workspaces", "work.localhost"]);
    hub.json(&["node", "config", "set", "hub.quotas.bytes", &(1_u64 << 50).to_string()]);
    let mut guild = Association::of(0, "Sample Guild", hub, Relay::start());
    guild.restart();
    let mut console = Browser::open(&text(&report["console"]));
    console.fill("Your name", "Olga Sample");
    console.fill("New password", PASSWORD).fill("The same password", PASSWORD);
    console.proceed();
    let code = code_of(&console.text_of("secret").replace(' ', ""));
    console.fill("Code", &code).press("Add");
    overview(&mut console).sees(TITLE).sees("0 of 10 done").sees("Then restart the hub.");
    assert!(!console.sees("The quota is larger than the free disk space").text().contains("almost full"));

    let (command, relay) = (console.text_of("command-smtp"), guild.mail.url.clone());
    guild.mail.refuse(&[("EHLO", "554 not from you")]);
    type_in(&mut guild, &command, ("smtps://USER@HOST", &relay));
    assert_done(&mut console, "mail", false);
    assert!(console.text_of("step-mail").contains("It is set up, but"));
    guild.mail.refuse(&[]);
    type_in(&mut guild, &command, ("smtps://USER@HOST", &relay));
    assert_done(&mut console, "mail", true);
    console.press("Send me a test e-mail").sees("Check that it arrives");
    guild.mail.read(OFFICE, "Test message");

    let (command, own_disk) = (console.text_of("command-folder"), guild.hub.file("backups"));
    fs::create_dir(&own_disk).expect("made");
    type_in(&mut guild, &command, ("/mnt/backup", &own_disk));
    assert_done(&mut console, "replica", false);
    assert!(console.text_of("step-replica").contains("on the hub's own disk"));
    // Where the system has a second file system.
    let other_disk = knackmesh_node::system::memory_dir().ok();
    if let Some(other) =
        other_disk.filter(|dir| !knackmesh_node::system::is_same_disk(dir.path(), guild.hub.home()))
    {
        type_in(&mut guild, &command, ("/mnt/backup", &other.path().display().to_string()));
        assert_done(&mut console, "replica", true);
        guild.hub.stop();
    }
}

#[test]
#[virtual_time]
fn a_hub_that_sends_through_a_command_sends_its_member_list_too() {
    let (mut guild, mut console) = Association::found();
    let (settings, mails) = (guild.hub.home().join("hub.toml"), guild.hub.file("mails"));
    let with_command = |line: &str| match line.starts_with("smtp =") {
        true => format!("command = [\"tee\", \"-a\", {mails:?}]\n"),
        false => format!("{line}\n"),
    };
    let before = fs::read_to_string(&settings).expect("the settings");
    fs::write(&settings, String::from_iter(before.lines().map(with_command))).expect("written");
    guild.restart();
    overview(&mut console).follow("Upload your member list").fill("Licence", "confirm membership");
    console.attach("Member list", "members.csv", &list(0..1)).press("Preview").proceed();
    world::sleep(Duration::from_secs(300));
    assert!(fs::read_to_string(&mails).expect("an e-mail").contains(&address(0)));
}

#[test]
#[virtual_time]
fn the_list_jobs_and_partners_tick_themselves_and_the_checklist_goes_once_the_rest_is_skipped() {
    let (mut guild, mut console) = Association::found();
    let (other, mut other_console) = Association::numbered(1, "Sample Union");
    world::sleep(Duration::from_secs(30));

    assert_done(&mut console, "list", false);
    console.follow("Upload your member list").fill("Licence", "confirm membership");
    console.attach("Member list", "members.csv", &list(0..2)).press("Preview").proceed();
    assert_done(&mut console, "list", true);

    assert_done(&mut console, "jobs", false);
    console.follow("Add the first jobs").follow("Post for an employer");
    console.fill("Employer", "Sample Forge").fill("Application page", "forge.example/7");
    console.fill("Job advert", "Welder\nLocation: Leeds, United Kingdom").proceed();
    assert_done(&mut console, "jobs", true);

    console.follow("Add a partner hub").fill("The hub’s domain", &other.domain()).press("Add partner");
    world::sleep(Duration::from_secs(10));
    assert_done(&mut console, "partners", true);
    let of_other = |console: &mut Browser| console.go(&other.work("/console")).text_of("step-partners");
    assert!(!of_other(&mut other_console).contains("(done)"), "a request makes no partner");
    other_console.press("Add a partner hub");
    assert!(of_other(&mut other_console).contains("(skipped)"));

    for title in ["another disk", "logo", "imprint", "your members", "first employer"] {
        console.press(title).sees(TITLE);
    }
    console.press("second operator");
    assert!(!console.text().contains(TITLE), "{}", console.text());
    guild.restart();
    world::sleep(Duration::from_secs(30));
    assert!(!overview(&mut console).sees("Send me a test e-mail").text().contains(TITLE));
}

/// Starts a hub that 0.5.0 has run until three days before the world's start. A proxy and a new folder take the place of its
/// certificate, its relay and its backup folder.
fn upgraded(name: &str) -> Knack {
    let mut hub = Knack::new(name);
    fs::remove_dir_all(hub.home()).and_then(|()| fs::create_dir(hub.home())).expect("an empty folder");
    let mut tar = Command::new("tar");
    tar.args(["-xzf", &format!("{RELEASE}/homes.tar.gz"), "--strip-components=1", "-C"]).arg(hub.home());
    assert!(tar.arg(name).status().expect("tar runs").success());
    let (file, backups) = (hub.home().join("hub.toml"), hub.file("backups"));
    let mut settings: toml::Table = fs::read_to_string(&file).expect("settings").parse().expect("TOML");
    let listen = settings["https"]["listen"].clone();
    settings.retain(|section, _| !["https", "mail", "backup"].contains(&section));
    let backup = format!("[backup]\nfolder = {backups:?}\npassphrase = 'insecure passphrase for tests'\n");
    fs::write(file, format!("{settings}[https]\nlisten = {listen}\nbehind_proxy = true\n{backup}"))
        .expect("written");
    fs::create_dir(backups).expect("made");
    hub.json(&["node", "confirm-clock"]);
    hub.up_with(&[]);
    world::sleep(Duration::from_secs(15));
    hub
}

#[test]
#[virtual_time]
fn after_an_upgrade_the_operator_signs_in_and_the_checklist_counts_what_the_hub_had() {
    let _app = phone::install_app();
    let hub = upgraded("association");
    let mut console = Browser::open("https://work.localhost:18540/console");
    console.fill("mail", "office@example.org").fill("Password", PASSWORD).proceed();
    console.fill("Code", &code_of("AB6QF2YSP5V7FQP7NCJUQJQ6N2XAIXCS")).proceed();
    console.sees("Licences to check");
    let is_done = |step| console.text_of(&format!("step-{step}")).contains("(done)");
    assert_eq!(
        ["members", "jobs", "employer", "mail", "partners"].map(is_done),
        [true, true, true, false, false]
    );
    hub.run(&["doctor"]).ok();
    assert!(hub.json(&["hub", "replica"])["backed_up"].is_string());
}

#[test]
#[virtual_time]
fn after_an_upgrade_a_phone_opens_its_vault_and_goes_on() {
    let _app = phone::install_app();
    let hub = upgraded("guild");
    let link = fs::read_to_string(format!("{RELEASE}/sign-in-link")).expect("a link");
    let findable = || hub.json(&["hub", "status"])["series"].as_u64().expect("a count");
    let before = findable();
    let home = "https://localhost:18503/app/home";
    let mut phone = Browser::open(link.trim());
    phone.sees("Who should not see you?").go(home).sees("You can be found until").press("Pause");
    drop(phone);
    assert_eq!(findable(), before - 1);
    let mut other = Browser::open(link.trim());
    other.go(home).follow("Review and publish").sees("Who should not see you?").press("Continue");
    other.sees("baker").proceed().sees("You can be found until");
    assert_eq!(findable(), before);
}

#[test]
#[virtual_time]
fn a_new_name_of_the_hub_is_on_its_invitations_and_confirmations() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::numbered(0, "Sample Draft");
    guild.hub.json(&["hub", "set-up", "localhost:8443", "--name", "Sample Second Draft"]);
    console.go(&format!("{WORK}/console/site")).fill_id("name", "Sample Guild").proceed();
    guild.name = "Sample Guild".to_owned();
    assert!(!overview(&mut console).sees("Sample Guild").text().contains("Draft"), "{}", console.text());
    let link = console
        .follow("Invitations")
        .fill("Organisation’s name", "Sample Works")
        .fill("It is", "employer")
        .press("Make its link");
    assert!(
        !Browser::open(&link.link_in("new-link")).sees("Sample Guild has invited").text().contains("Draft")
    );
    guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);

    guild.apply(&list(1..2), &["--membership"]);
    let mut phone = guild.join(1);
    assert!(!phone.follow("Home").text().contains("Draft"), "{}", phone.text());
    let mut to_her = guild.mail.sent().into_iter().filter(|mail| mail.to == address(1));
    assert!(to_her.all(|mail| !mail.text.contains("Draft")));
    super::licensing::settle();
    assert_eq!(guild.verified("\"Member of Sample Guild\""), 1);
}

#[test]
#[virtual_time]
fn an_association_keeps_a_name_of_its_own_when_its_hub_is_renamed() {
    let (guild, mut console) = Association::numbered(0, "Sample Draft");
    let rename = |name: &str| {
        guild.hub.json(&["hub", "set-up", "localhost:8443", "--name", name]);
        let hub = knackmesh::Client::open(guild.hub.home()).expect("a home");
        let office = world::block_on(hub.roll()).expect("a roll").office;
        let own = world::block_on(office.inquiry().organisation_name()).expect("read").expect("a name");
        [own, world::block_on(hub.call(GetDesk {})).expect("read").organisations.remove(0).name]
    };
    assert_eq!(rename("Sample Hub"), ["Sample Hub", "Sample Hub"]);
    console.go(&format!("{WORK}/our-organisation")).fill("Organisation name", "Sample Society").press("Save");
    super::licensing::settle();
    assert_eq!(rename("Sample Jobs")[0], "Sample Society");
    assert_eq!(rename("Sample Careers")[0], "Sample Society");
}

#[test]
#[virtual_time]
fn the_console_the_status_and_a_restore_count_alike_and_expired_profiles_are_not_findable() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    // The operator has named it, so its owner does not.
    console.follow("Invitations").fill("Organisation’s name", "Sample Hospital").fill("It is", "employer");
    let mut desk = Browser::open(&console.press("Make its link").link_in("new-link"));
    desk.fill("Work e-mail", RECRUITER).fill("Your name", "Sample Owner").press("Hire people");
    desk.fill("Code", guild.mail.read(RECRUITER, "sign-in code").code()).press("Continue");
    desk.sees("Sample Hospital");
    drop(guild.join(1));
    overview(&mut console)
        .sees("Members: 1 · Visitors: 0 · Findable profiles: 1 · Employers: 1 · Schools: 1");
    let status = guild.hub.run(&["hub", "status"]).ok().stdout;
    let counts = "findable     1\nemployers    1 confirmed\nschools      1 confirmed\n\
                  admitted     3 organisations, including the association\n";
    assert!(status.contains(counts), "{status}");

    console.press("Add a partner hub");
    world::sleep(Duration::from_secs(60));
    guild.hub.stop();
    let restored = Knack::new("restored");
    fs::remove_dir_all(restored.home()).expect("emptied");
    let (replica, phrase) = (guild.hub.file("backups"), restored.file("phrase"));
    fs::write(&phrase, "insecure passphrase for tests").expect("written");
    let said = restored.run(&["node", "restore", &replica, "--passphrase-file", &phrase]).ok().stderr;
    assert!(said.contains(" has 1 member and 2 workspaces, besides the association's own\n"), "{said}");
    assert!(!said.contains("0 issued"), "{said}");
    let _lost = std::mem::replace(&mut guild.hub, restored);

    guild.resume();
    world::advance(100);
    let mut console = guild.console_at(&guild.work("/console"));
    overview(&mut console).sees("Members: 1 · Visitors: 0 · Findable profiles: 0");
    assert_eq!(console.text_of("step-partners"), "Add a partner hub (skipped)");
}

#[test]
#[virtual_time]
fn a_new_password_ends_a_colleagues_tokens() {
    const NEXT: &str = "five other sample words here";
    let hub = hubs::plain(0, "Sample Guild");
    hub.json(&["hub", "set-up", "localhost:8443", "--workspaces", "work.localhost"]);
    let mut guild = Association::of(0, "Sample Guild", hub, Relay::start());
    guild.restart();
    let join = |link: &str| {
        let mut desk = Browser::open(link);
        desk.fill("Your name", "Paul Sample");
        desk.fill("New password", PASSWORD).fill("The same password", PASSWORD).proceed();
        desk
    };
    let created = guild.hub.json(&[
        "hub",
        "workspace",
        "new",
        "Sample Hospital",
        "--owner",
        RECRUITER,
        "--hires",
        "itself",
    ]);
    world::sleep(Duration::from_secs(5));
    let mut owner = join(&text(&created["invitation"]));
    owner.go(&format!("{WORK}/team")).fill("mail", "paul@example.org").proceed();
    let mut desk = join(&owner.text_of("invitation"));
    let systems = [&mut owner, &mut desk].map(|one| integrations::System::of(one, &[]));
    let statuses = || systems.each_ref().map(|system| system.send("events", None).0);
    assert_eq!(statuses(), [200, 200]);

    world::sleep(Duration::from_secs(1));
    desk.go(&format!("{WORK}/account")).fill("Current password", PASSWORD);
    desk.fill("New password", NEXT).fill("The same password", NEXT).press("Change password");
    assert_eq!(statuses(), [200, 401]);
    assert_eq!(integrations::System::of(&mut desk, &[]).send("events", None).0, 200);
}
