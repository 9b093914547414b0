//! The hub `association` of 0.5.0, with its console and three workspaces.
//!
//! Sample Works has a job and Eva's application, Sample School has issued certificates, and Sample Agency is barred. The bar, a
//! revocation, Ben's withdrawal and the removal of the colleague Rene came after the daily backup, so only its log has them.

use std::fs;

use serde_json::json;

use super::{FIRST_WITH_WORKSPACES as RELEASE, Site, holds, use_again};
use crate::{
    api::script::{Script, Story},
    harness::{Knack, finish, until},
};

const WORKSPACES: &str = "work.localhost:18540";
const PASSWORD: &str = "four sample words here";
const MARTAS_SESSION: &str = "__Host-session=UlFbW8DY98xB2K07JMjAnA";
const MARTAS_TOKEN: &str =
    "knack_34a77d2bf4_0d2d11aa7c70d8de9ef7db2318b9ca3caa54a175fced2c70a938cf1ce100990b";
const ADA: &str = "did:key:z6Mki8uhc988brxrUxkdVUfiiE2MefmRLcocUCRPUtz3PdiB";
const BEN: &str = "did:key:z6MkrcjHkFAEJeBJy8S9FGZa9Mrm6corT3U13di3Fg7MD7vx";

#[track_caller]
pub fn assert_barred(hub: &Knack) {
    let agency = &hub.json(&["hub", "organisation"])["organisations"][0];
    assert!(holds(agency, &json!({"name": "Sample Agency", "status": "barred"})), "{agency:#}");
}

fn await_workspaces(hub: &Knack) {
    let running = json!([{"state": "running"}, {"state": "running"}, {"state": "running"}]);
    until("the workspaces run", || holds(&hub.json(&["hub", "workspace", "list"]), &running).then_some(()));
}

/// Waits for the workspaces, and checks what the hub shows to everybody.
fn site_of(hub: &Knack) -> Site {
    let site = Site::of(hub);
    await_workspaces(hub);
    assert_barred(hub);
    for (path, words) in [
        ("/jobs", "Sample Works"),
        ("/c/1DB4-WM3D-G136-86R5-2YFK", "Not revoked"),
        ("/c/CDQT-5MXB-R74T-W3S5-YMQW", "Revoked"),
    ] {
        until(&format!("{path} says {words}"), || site.page(path, &[]).contains(words).then_some(()));
    }
    // Only the employer's workspace reads profiles.
    let folders = std::fs::read_dir(hub.home().join("workspaces")).expect("a folder").flatten();
    let search = |home: std::path::PathBuf| {
        let mut query = crate::harness::knack();
        query.envs(hub.environment.clone()).arg("--home").arg(home).args(["query", "wound care", "--json"]);
        crate::harness::finish(&mut query).stdout
    };
    let found: String = folders.map(|one| one.path()).filter(|path| path.is_dir()).map(search).collect();
    assert_eq!([ADA, BEN].map(|view| found.contains(view)), [true, false]);
    site
}

/// Sends a colleague's password, and returns the cookies.
fn sign_in(site: &Site, email: &str) -> String {
    let request = site.browser.post(site.url("/sign-in")).header("host", WORKSPACES);
    let request = request.header("origin", format!("https://{WORKSPACES}")).config().max_redirects(0).build();
    let response = request.send_form([("email", email), ("password", PASSWORD)]).expect("an answer");
    let cookies = response.headers().get_all("set-cookie").iter();
    Vec::from_iter(cookies.filter_map(|cookie| cookie.to_str().ok()?.split(';').next())).join("; ")
}

#[track_caller]
fn assert_shows(site: &Site, cookies: &str, path: &str, words: &str) -> String {
    let page = site.page(path, &[("host", WORKSPACES), ("cookie", cookies)]);
    assert!(page.contains(words), "{path} lacks {words}: {page}");
    page
}

#[track_caller]
fn assert_sample_works(site: &Site) {
    let cookies = &sign_in(site, "marta@example.org");
    assert_shows(site, cookies, "/inbox/1", "Eva Sample");
    assert_shows(site, cookies, "/inbox/1/cv", "Ten years of practice.");
    assert!(!assert_shows(site, cookies, "/team", "priya@example.org").contains("rene@"));
}

#[test]
fn its_workspaces_keep_their_colleagues_sessions_tokens_and_conversations() {
    let hub = RELEASE.running("association", &[]);
    let site = site_of(&hub);
    assert_sample_works(&site);
    assert_shows(&site, MARTAS_SESSION, "/hire", "State the pay.");
    assert_shows(&site, MARTAS_SESSION, "/hire/1", "Verified by Sample School");
    let headers = [("host", WORKSPACES), ("authorization", &format!("Bearer {MARTAS_TOKEN}"))];
    assert!(site.page("/api/v1/saved-jobs", &headers).contains(r#""title":"Nurse""#));
    assert_shows(&site, &sign_in(&site, "office@example.org"), "/sign-in/code", "your authenticator app");

    let eva = RELEASE.running("eva", &[]);
    use_again(&eva, &[], &hub);
    let reply = || eva.json(&["inquiry", "show", "1"])["letters"].get(1).cloned();
    assert_eq!(until("the reply arrives", reply)["text"], "This waited at the hub.");
}

fn restored_with(log: &str) -> Knack {
    let mut hub = RELEASE.fresh("association");
    let mut restore = hub.command(&["node", "restore", &RELEASE.fixture("association.age"), "--log", log]);
    finish(restore.env("KNACK_PASSPHRASE", "square guide office paper frown canvas wagon")).ok();
    RELEASE.start(&mut hub, &[]);
    hub
}

#[test]
fn its_daily_backup_is_restored_with_what_only_the_log_has_and_in_doubt_once_that_log_was_continued() {
    const DOUBT: &str = "This workspace was restored";
    let mut hub = restored_with(&RELEASE.fixture("association-endings.log"));
    let site = site_of(&hub);
    assert_sample_works(&site);
    assert!(!assert_shows(&site, &sign_in(&site, "marta@example.org"), "/hire", "Nurse").contains(DOUBT));

    // A backup moves the log into a folder that exists here.
    let mut backup = hub.command(&["node", "backup", &hub.file("later.age")]);
    finish(backup.env("KNACK_PASSPHRASE", "insecure passphrase for tests")).ok();
    hub.stop();
    let mut files =
        fs::read_dir(hub.file("")).expect("a folder").flatten().map(|one| one.path().display().to_string());
    let log = files.find(|name| name.ends_with("-endings.log")).expect("the log");
    let parts =
        [&RELEASE.fixture("association-endings.log"), &log].map(|file| fs::read(file).expect("a log"));
    fs::write(&log, parts.concat()).expect("written");

    let again = restored_with(&log);
    let site = Site::of(&again);
    assert_barred(&again);
    until("the log is replayed", || site.page("/jobs", &[]).contains("Sample Works").then_some(()));
    await_workspaces(&again);
    assert_shows(&site, &sign_in(&site, "marta@example.org"), "/hire", DOUBT);
}

#[test]
fn a_member_list_continues_the_confirmation_that_it_made_on_request() {
    let hub = RELEASE.running("association", &[]);
    site_of(&hub);
    let mut script = Script::of(&hub);
    let table = json!({ "text": "Name,Email,Licence expires\nAda Sample,ada@example.org,2031-01-31\n" });
    let preview = script.post("roll", json!({ "table": table, "confirms": "RN" }));
    assert_eq!(preview["counts"], json!({ "unsure": 1 }));
    let applied =
        script.post("roll", json!({ "table": table, "confirms": "RN", "same": [2], "apply": true }));
    assert!(holds(&applied, &json!({ "counts": { "changed": 1 }, "queued": 0 })), "{applied:#}");
    let hers = &hub.json(&["hub", "member", "ada@example.org"])["licence_confirmations"];
    let expected = json!([{ "number": 1, "state": "collected", "standing": "good" }]);
    assert!(holds(hers, &expected) && hers[0]["valid_until"].to_string().contains("2031-01-31"), "{hers:#}");

    let listed = script.get("roll?confirms=RN");
    let expected = json!([{ "email": "ada@example.org", "state": "current", "is_collected": true }]);
    assert!(holds(&listed["members"], &expected), "{listed:#}");
    assert_eq!(script.get("roll"), json!({ "members": [], "next": null }));

    assert_eq!(script.get("statistics"), hub.json(&["hub", "statistics"]));

    let unclear = json!({ "text": "Name,Email,Deceased\nBen Sample,ben@example.org,1\n" });
    assert_eq!(
        script
            .refused("post", "roll", &json!({ "table": unclear, "confirms": "membership", "apply": true }))
            .0,
        422
    );
    Story::Roll.assert_covered(&[&script]);
}
