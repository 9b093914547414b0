//! Every operation against every permission.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::script::{PERMISSIONS, Script, ask};
use crate::harness::{Knack, text};

/// What the first five permissions allow besides GET. Tokens with them exist, so a new kind of power never goes here.
const POSTS: [(&str, &str); 5] = [
    ("read", "/courses/draft /jobs/draft /jobs/gap /jobs/matches /jobs/path /jobs/show"),
    (
        "query",
        "/jobs/advert /query /query/feedback /saved-jobs /saved-jobs/{number}/copy /saved-jobs/{number}/reopen \
         /saved-jobs/{number}/search",
    ),
    (
        "inquire",
        "/conversations/{number}/interview /conversations/{number}/interview/answer /conversations/{number}/interview/calendar \
         /end /extend /inquire /message /saved-jobs/{number}/contact /saved-jobs/{number}/fill /saved-jobs/{number}/note \
         /saved-jobs/{number}/move /saved-jobs/{number}/rate /saved-jobs/{number}/shortlist /saved-jobs/{number}/turn-down \
         /templates",
    ),
    (
        "issue",
        "/issue /issue/batch /pickups /pickups/{number}/correct /pickups/{number}/resend /pickups/{number}/revoke /results /roll",
    ),
    (
        "publish",
        "/accept /applications /applications/cancel /block /check-website /collect /courses /courses/withdraw /decline \
         /extend/agree /hubs /hubs/confirm /hubs/leave /job-alert /joined-hubs /joined-hubs/confirm /joined-hubs/mail /levels \
         /organisation /organisation/verification /place /postings /postings/invite \
         /postings/withdraw /publish /rules /saved-jobs/{number} /saved-jobs/{number}/delete /saved-jobs/{number}/posting /saved-jobs/{number}/settle \
         /visibility /withdraw",
    ),
];

#[test]
fn each_operation_is_described_and_needs_exactly_its_permission() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let script = Script::of(&home);
    let token = |may: &str| text(&home.json(&["node", "token", "new", "--for", may, "--may", may])["token"]);
    let tokens = PERMISSIONS.map(|may| (may, token(may)));
    let schema = |described: &Value| described["content"]["application/json"]["schema"].clone();
    for (path, method, operation) in script.operations() {
        let needs = text(&operation["security"][0]["token"][0]);
        assert_eq!(operation["security"], json!([{ "token": [needs] }]), "{path}");
        assert!(PERMISSIONS.contains(&needs.as_str()) && operation["summary"].is_string(), "{path}");
        let responses = ["200", "default"].map(|status| &operation["responses"][status]);
        for described in responses.into_iter().chain(operation.get("requestBody")) {
            assert!(schema(described).as_object().is_some_and(|schema| !schema.is_empty()), "{path}");
        }
        let parts = path.split('/').skip(1).map(|part| if part.starts_with('{') { "1" } else { part });
        let (target, method) = (parts.collect::<Vec<_>>().join("/"), method.to_uppercase());
        assert_eq!(ask(&script.host, "", &method, &target, "").0, 401, "{method} {path}");
        for (may, token) in &tokens {
            // No operation takes this body, so one that is allowed fails when it reads it.
            let (status, answer) = ask(&script.host, token, &method, &target, "?");
            assert_ne!(status, 401, "{method} {path} with {may}");
            assert_eq!(status == 403, *may != needs, "{method} {path} with {may}: {status} {answer}");
        }
    }
    let needing = |may: &str, wanted: &str| -> BTreeSet<&str> {
        let found =
            script.operations().filter(|(_, _, operation)| operation["security"][0]["token"][0] == may);
        found.filter(|(_, method, _)| *method == wanted).map(|(path, ..)| path).collect()
    };
    for (may, paths) in POSTS {
        let mut posts = needing(may, "post");
        posts.retain(|path| may != "read" || !path.starts_with("/demand"));
        assert_eq!(posts, paths.split_whitespace().collect(), "{may}");
    }
    let is_private =
        |path: &&str| ["/contracts", "/maps", "/workforce"].iter().any(|start| path.starts_with(start));
    assert_eq!(
        needing("read", "get").into_iter().find(is_private),
        None,
        "others' data has its own permissions"
    );
    assert!(
        PERMISSIONS.iter().all(|may| !needing(may, "post").is_empty()),
        "every permission allows something"
    );
}
