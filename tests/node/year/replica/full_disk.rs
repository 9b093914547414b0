//! A hub whose disk another program has filled. Its replica is on another disk.

use std::{env, path::PathBuf, process::Command};

use knackmesh_node::system::{disk_space, set_aside};

use super::*;
use crate::harness::{finish, machine};

const OWN_MOUNTS: &str = "KNACK_TEST_DISKS";
const WAITS: &str = "waits for you";

/// Runs a test in virtual time, in a process that may mount.
fn with_own_mounts(test: fn()) {
    match env::var_os(OWN_MOUNTS) {
        Some(_) => world::run(test),
        None => machine::rerun_with_own_mounts(OWN_MOUNTS),
    }
}

/// A disk of 100 MB that has only the hub's home.
struct Disk(PathBuf);

impl Disk {
    fn under(guild: &mut Association) -> Disk {
        guild.stop();
        let script = r#"mv "$0" "$0.old" && mkdir "$0" && mount -t tmpfs -o size=100m,mode=700 tmpfs "$0" && cp -a "$0.old/." "$0""#;
        finish(Command::new("sh").args(["-c", script]).arg(guild.hub.home())).ok();
        guild.hub.up(&[]);
        world::sleep(MINUTE);
        Disk(guild.hub.home().to_owned())
    }

    fn fill(&self) {
        set_aside(&self.0.join("filler"), 100 << 20).expect("filled");
        assert_eq!(disk_space(&self.0).map(|(free, _)| free), Some(0));
        world::simulation().note_outside_change();
    }

    fn fill_for(&self, minutes: u32) {
        for _ in 0..6 * minutes {
            self.fill();
            world::sleep(MINUTE / 6);
        }
    }

    fn use_up_reserve(&self) {
        for _ in 0..10 {
            // It takes back what the logs free.
            fs::remove_file(self.0.join("reserve")).expect("removed");
            self.fill();
            world::sleep(MINUTE / 6);
        }
    }

    fn empty(&self) {
        fs::remove_file(self.0.join("filler")).expect("removed");
        // The checks run once for each change, and the summaries return after 20 seconds.
        for _ in 0..2 {
            world::simulation().note_outside_change();
            world::sleep(MINUTE / 2);
        }
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        drop(Command::new("umount").arg("-l").arg(&self.0).status());
    }
}

fn failed_checks(hub: &Knack) -> Vec<Value> {
    let report = hub.run(&["doctor", "--json"]).json();
    let rows = report["checks"].as_array().expect("checks").iter();
    rows.filter(|row| row["state"] == "wrong").cloned().collect()
}

fn alerts(guild: &Association) -> Vec<String> {
    let sent = guild.mail.sent().into_iter();
    sent.filter(|mail| mail.subject.contains("needs attention")).map(|mail| mail.text).collect()
}

#[test]
fn sign_ins_and_endings_go_on_and_reach_the_replica() {
    with_own_mounts(|| {
        let _app = phone::install_app();
        let (mut guild, mut console) = Association::found();
        let job = hiring::post(&mut guild.open_workspace(&mut console, HOSPITAL, RECRUITER, false));
        guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
        let (award, mut leaver, mut applicant) = (guild.award(0), guild.join(1), guild.join(3));
        hiring::apply(&mut applicant, &job, 3);
        let disk = Disk::under(&mut guild);

        disk.fill_for(1);
        let mut desk = guild.sign_in_at_work(&format!("{WORK}/inbox"), RECRUITER);
        desk.sees(&name(3));
        disk.fill();
        guild.revoke(&award);
        disk.fill();
        leaver.go(&format!("{APP}/home")).press("Pause");
        disk.fill();
        applicant
            .go(&format!("{APP}/seen-by"))
            .press("to delete my data")
            .press("to delete my data")
            .follow("Messages");
        disk.fill_for(1);
        assert!(!desk.go(&format!("{WORK}/inbox")).text().contains(&name(3)));
        assert_eq!(check(&guild.hub, "hub-replica")["state"], "good");
        let told = alerts(&guild);
        assert!(
            told.len() == 1 && told[0].contains("0 MiB free") && !told[0].contains("replication"),
            "{told:?}"
        );

        // The restore comes first, since a hub that stops would ship the rest.
        let (hub, _) = restored(&destination(&guild.hub));
        let findable = guild.findable();
        guild.stop();
        let _lost = guild.start(hub);
        assert!(findable < 2 && guild.findable() == findable);
        Browser::open(&award.link).sees("Revoked");
        assert!(!desk.go(&format!("{WORK}/inbox")).sees(&name(MEMBERS)).text().contains(&name(3)));
    });
}

#[test]
fn a_hub_starts_with_its_console_and_recovers_without_another_start() {
    with_own_mounts(|| {
        let _app = phone::install_app();
        let (mut guild, mut console) = Association::found();
        let [mut leaver, _stayer] = [1, 2].map(|member| guild.join(member));
        let disk = Disk::under(&mut guild);
        disk.fill();
        leaver.go(&format!("{APP}/home")).press("Pause");
        disk.fill_for(1);
        guild.hub.stop();
        // Neither can be made anew on the full disk.
        for folder in ["network", "index"] {
            fs::remove_dir_all(disk.0.join(folder)).expect("removed");
        }
        disk.fill();

        guild.hub.up(&[]);
        disk.fill_for(1);
        console.go(&format!("{WORK}/console")).sees("Sign out");
        guild.console().sees("Sign out");
        assert!(text(&check(&guild.hub, "store")["found"]).contains("only in memory"));
        assert_eq!(guild.findable(), 1);

        disk.empty();
        assert_eq!(failed_checks(&guild.hub), [Value::Null; 0]);
        assert!(disk.0.join("network/items.db").exists() && disk.0.join("index/meta.json").exists());
        guild.hub.stop();
        guild.hub.up(&[]);
        assert_eq!(guild.findable(), 1, "the withdrawal is on the disk");
    });
}

#[test]
fn without_its_reserve_a_hub_confirms_nothing_says_so_and_repeats_no_email() {
    with_own_mounts(|| {
        let _app = phone::install_app();
        let (mut guild, mut console) = Association::found();
        let mut desk = guild.open_workspace(&mut console, HOSPITAL, RECRUITER, false);
        let mut school = guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
        let (award, disk) = (guild.award(0), Disk::under(&mut guild));
        let job = hiring::post(desk.go(&format!("{WORK}/hire/new")));
        // The next request of each session extends it. An idle workspace sends its e-mail 20 seconds after a change.
        world::sleep(61 * MINUTE);
        hiring::apply_as_visitor(&job, 1);
        world::sleep(Duration::from_secs(2));
        assert_eq!(guild.days_of(RECRUITER, WAITS).len(), 1, "only of the first application");

        disk.use_up_reserve();
        assert_eq!(guild.days_of(RECRUITER, WAITS).len(), 2);
        assert!(
            alerts(&guild).iter().any(|text| text.contains("replication has stopped")),
            "{:?}",
            alerts(&guild)
        );
        let revoked = world::block_on(guild.client_of(COLLEGE).issuer().revoke_pickup(award.number, None));
        assert!(revoked.is_err_and(|error| error.message.contains("no space")));
        let mut page = Browser::open(WORK);
        page.fill("mail", TEACHER).proceed().fill("Code", guild.mail.read(TEACHER, "sign-in code").code());
        page.expect_status(503).press("Continue").sees("no space left");
        school.go(WORK).sees("Sign out");
        console.go(&format!("{WORK}/console")).sees("The continuous backup has stopped");

        disk.empty();
        assert_eq!(failed_checks(&guild.hub), [Value::Null; 0]);
        guild.revoke(&award);
        Browser::open(&award.link).sees("Revoked");
        assert_eq!(guild.days_of(RECRUITER, WAITS).len(), 2);
    });
}

#[test]
fn without_its_reserve_a_withdrawal_takes_effect_unconfirmed_and_is_stored_later() {
    with_own_mounts(|| {
        let _app = phone::install_app();
        let (mut guild, _) = Association::found();
        let [mut leaver, _stayer] = [1, 2].map(|member| guild.join(member));
        let computer = guild.computer("dana", &[]);
        computer.json(&["profile", "--claim", "forklift operator"]);
        computer.json(&["publish"]);
        let disk = Disk::under(&mut guild);
        let series = |guild: &Association| guild.hub.json(&["hub", "status"])["series"].clone();
        leaver.go(&format!("{APP}/home"));
        disk.use_up_reserve();
        leaver.expect_status(503).press("Pause").sees("was told to hide your profile, but cannot save");
        let said = computer.run(&["withdraw"]).stderr;
        assert!(
            said.contains("no hub has confirmed the withdrawal") && said.contains("has no room"),
            "{said}"
        );
        assert_eq!((guild.findable(), series(&guild)), (1, 3.into()));

        disk.empty();
        assert_eq!(series(&guild), 1, "without their devices");
        let (hub, _) = restored(&destination(&guild.hub));
        guild.stop();
        let _lost = guild.start(hub);
        assert_eq!((guild.findable(), series(&guild)), (1, 1.into()));
        leaver.go(&format!("{APP}/home")).sees("Nobody can find you");
        computer.run(&["withdraw"]).ok();
    });
}

#[test]
fn a_store_that_opened_read_only_takes_writes_again_without_another_start() {
    with_own_mounts(|| {
        let _app = phone::install_app();
        let (mut guild, _) = Association::found();
        guild.join(1);
        guild.stop();
        let own = guild.hub.home().join("own.db");
        finish(Command::new("mount").args(["--bind", "-o", "ro"]).args([&own, &own])).ok();
        guild.hub.up(&[]);
        world::sleep(MINUTE);
        assert!(text(&check(&guild.hub, "store")["found"]).contains("cannot be written"));

        finish(Command::new("umount").arg("-l").arg(&own)).ok();
        for _ in 0..2 {
            world::simulation().note_outside_change();
            world::sleep(MINUTE / 2);
        }
        assert_eq!(failed_checks(&guild.hub), [Value::Null; 0]);
        guild.join(2);
        let _lost = guild.lose_the_disk();
        assert_eq!(guild.findable(), 2);
    });
}
