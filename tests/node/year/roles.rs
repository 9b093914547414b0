//! A colleague's roles: taking one away, what is offered, and whom the activity log names.

use serde_json::json;

use super::{integrations::System, *};

const COLLEAGUE: &str = "jon@example.org";

#[test]
#[virtual_time]
fn a_role_ends_when_it_is_taken_away_and_the_log_names_whom_a_change_concerned() {
    let (guild, mut console) = Association::found();
    let mut owner = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let (at, team) = (|path: &str| format!("{WORK}{path}"), format!("{WORK}/team"));
    let system = System::of(&mut owner, &["Search, and save jobs"]);
    for _ in 0..2 {
        assert_eq!(system.send("saved-jobs", Some(json!({ "advert": WARD_NURSE }))).0, 200);
    }

    // Copies of a job can be told apart, and a second invitation leaves the first one valid.
    owner
        .go(&team)
        .fill("Work e-mail", COLLEAGUE)
        .untick("Recruiter")
        .tick("Ward Nurse (Job 2")
        .press("Invite");
    let invitation = guild.mail.read(COLLEAGUE, "Join Sample Works");
    owner.fill("Work e-mail", COLLEAGUE).expect_refusal().press("Invite").sees("is invited already");
    let mut jon = Browser::open(invitation.link("/invitation/"));
    jon.fill("Your name", "Jon Sample").press("Continue");
    jon.fill("Code", guild.mail.read(COLLEAGUE, "sign-in code").code()).press("Continue");
    jon.go(&at("/hire/2")).sees("Ward Nurse").expect_status(403).go(&at("/hire/1"));

    // The job's box is still ticked. A page from before does not bring the role back.
    let mut stale = guild.sign_in_at_work(&at("/team/2"), RECRUITER);
    owner.go(&at("/team/2")).untick("Reviewer").press("Save roles").sees("No role");
    jon.expect_status(403).go(&at("/hire/2"));
    owner.follow("Jon Sample").tick("Issuer").press("Save roles").sees("The roles are saved");
    stale.expect_refusal().press("Save roles").sees("The roles of Jon Sample are now: Issuer");
    jon.expect_status(403).go(&at("/hire/2"));

    // An issuer is offered no change of trust or of the organisation, and a token gets none either.
    assert!(!jon.go(&at("/association")).sees("Sample Guild").text().contains("Stop using the list"));
    assert!(!jon.go(&at("/our-organisation")).sees("An owner can change it").text().contains("Save"));
    assert!(!jon.go(&at("/account/tokens")).text().contains("Change the trusted issuers"));
    let clerk = System::of(&mut jon, &["Issue certificates", "Post jobs and courses"]);
    let renaming = json!({ "name": "Another Name", "contact": COLLEAGUE });
    assert_eq!(clerk.send("organisation", Some(renaming)).0, 403);
    owner.go(&at("/association")).press("Stop using the list");
    owner.sees("no longer count as confirmed by Sample Guild").press("Stop using the list");

    let certificate =
        json!({ "name": "Ada Sample", "email": "ada@example.org", "achievement": "Sample Course" });
    assert_eq!(clerk.send("pickups", Some(json!({ "certificates": [certificate] }))).0, 200);
    let log = owner.go(&at("/activity")).text_of("activity");
    for entry in [
        "Jon Sample issued certificates Ada Sample",
        "stopped using an association's list Sample Guild",
        "changed a colleague's roles Jon Sample",
    ] {
        assert!(log.replace(' ', "").contains(&entry.replace(' ', "")), "{entry}: {log}");
    }
    jon.go(&at("/recipients/1")).press("Delete permanently");
    assert!(!owner.go(&at("/activity")).sees("an erased recipient").text().contains("Ada"));

    owner.go(&at("/team/2")).press("Remove from team").sees("Remove Jon Sample from the team?");
    assert_eq!(clerk.send("pickups", None).0, 200);
    owner.press("Remove from team");
    assert_eq!(clerk.send("pickups", None).0, 401);
}
