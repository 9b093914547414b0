//! The API for scripts: its answers are as its own description says, and as commands print them.

mod board;
mod cards;
mod certificates;
mod contracts;
mod demand;
mod growth;
mod permissions;
mod privacy;
mod readers;
pub mod script;
mod workforce;

use std::collections::BTreeSet;

use serde_json::json;

use self::script::{Script, Story, ask, exchange};
use crate::harness::{Knack, finish, until};

#[test]
fn answers_are_as_described_and_as_commands_print_them() {
    let [school, mut home, mut clinic] = Knack::cast(["school", "home", "clinic"]);
    home.up(&[]);
    clinic.up(home.listen());
    let did = home.status()["did"].as_str().expect("a DID").to_owned();
    let badge = home.file("badge.json");
    let made = ["issue", "--to", &did, "--skill", "first aid", "--level", "3", "--out", &badge];
    finish(&mut school.command(&made)).ok();
    home.run(&["import", &badge]).ok();
    home.run(&["issue", "--to", &did, "--skill", "rust", "--level", "3", "--out", &home.file("own.json")])
        .ok();
    home.run(&["profile", "--claim", "rust=2", "--region", "DE", "--language", "de", "--mode", "remote"])
        .ok();
    home.run(&["credential", "present", "--challenge", "abc", "--domain", "clinic.example"]).ok();
    home.run(&["trust", "add", &did, "--name", "Myself"]).ok();

    let (mut own, mut theirs) = (Script::of(&home), Script::of(&clinic));
    own.call("post", "place", &json!({ "travel_km": null }));
    own.call("post", "levels", &json!({ "skill": "rust", "own": false }));
    own.call("post", "publish", &json!({}));
    own.call("post", "rules", &json!({ "from": "anyone", "a_day": 5 }));
    until("the clinic finds the person", || {
        let found = theirs.call("post", "query", &json!({ "query": "\"first aid\"" }));
        (found["results"].as_array()?.len() == 1).then_some(())
    });
    assert_eq!(theirs.call("post", "query/feedback", &json!({ "like": [1] }))["results"][0]["thumb"], "up");
    for role in ["Medic", "Guard", "Driver"] {
        let question = json!({ "ranks": [1], "role": role, "contact": "data@clinic.example" });
        assert_eq!(theirs.call("post", "inquire", &question)[0]["role"], role);
    }
    let inbox = until("the questions come", || {
        let rows = own.get("inbox");
        (rows.as_array()?.len() == 3).then_some(rows)
    });
    let number = |role: &str| {
        let rows = inbox.as_array().expect("rows");
        rows.iter().find(|row| row["role"] == role).expect("it came")["number"].clone()
    };
    let asked = own.get(&format!("inbox/{}", number("Medic")));
    assert_eq!(
        (&asked["news"], &asked["showable"][0]["label"]),
        (&json!(true), &json!("first aid")),
        "{asked:#}"
    );
    let cv = json!({ "name": "cv.txt", "bytes": "QWRh" });
    let yes = json!({ "number": number("Medic"), "contact": "ada@example.org", "name": "Ada", "cv": cv });
    assert_eq!(own.call("post", "accept", &yes)["state"], "accepted");
    own.call("post", "decline", &json!({ "number": number("Guard") }));
    let answered = until("the answer comes", || {
        let report = theirs.get("inquiries/1");
        (report["state"] == "accepted").then_some(report)
    });
    assert_eq!(answered["presented"]["verified"], true, "{answered:#}");
    own.call("post", "accept", &json!({ "number": number("Driver"), "bare": true }));
    let bare = until("the answer without a credential comes", || {
        Some(theirs.get("inquiries/3")).filter(|report| report["state"] == "accepted")
    });
    assert!(bare["presented"].is_null(), "{bare:#}");
    clinic.json(&["shortlist", "add", "--inquiry", "1"]);
    until("the CV comes", || {
        (theirs.get("inquiries/1")["cv"]["delivery"]["state"] == "delivered").then_some(())
    });
    assert_eq!((theirs.get("inquiries/1/cv"), &answered["name"]), (cv, &json!("Ada")));
    let site = crate::harness::site::Site::new();
    site.trusted_by(&clinic);
    let profile =
        json!({ "name": "Clinic", "website": site.server.url("/"), "contact": "data@clinic.example" });
    theirs.call("post", "organisation", &profile);
    let file = theirs.call("post", "organisation/verification", &json!({}));
    site.put("/.well-known/did-configuration.json", file["text"].as_str().expect("text"));
    assert_eq!(theirs.call("post", "check-website", &json!({}))["state"], "verified");
    let job = json!({ "advert": "First aider\n\nRequirements:\n- first aid\n- rust\n- A degree\n" });
    theirs.call("post", "saved-jobs", &job);
    let settled = json!({ "text": "A degree", "decision": "interview" });
    theirs.call("post", "saved-jobs/1/settle", &settled);
    assert_eq!(theirs.call("post", "saved-jobs/1", &job)["conditions"], json!([settled]));
    theirs.call("post", "saved-jobs/1/search", &json!({}));
    let person = theirs.get("saved-jobs/1/candidates")["candidates"][0]["view"].clone();
    let rated = theirs.post("saved-jobs/1/rate", json!({ "people": [person], "fit": "down" }));
    assert_eq!((&rated["counts"]["matches"], &rated["counts"]["not_a_fit"]), (&json!(0), &json!(1)));
    theirs.post("saved-jobs/1/rate", json!({ "people": [person], "fit": "up" }));
    theirs.post("saved-jobs/1/note", json!({ "person": person, "note": "near" }));
    assert_eq!(
        theirs.get("saved-jobs/1/candidates?meets=2&order=good_fits")["candidates"][0]["note"],
        "near"
    );
    theirs.call("post", "saved-jobs/1/contact", &json!({ "people": [person] }));
    let request = until("the request for the job comes", || {
        own.get("inbox").as_array()?.iter().find(|row| row["role"] == "First aider").cloned()
    });
    own.call("post", "accept", &json!({ "number": request["number"] }));
    until("the yes comes", || (theirs.get("saved-jobs")[0]["counts"]["interested"] == 1).then_some(()));
    let listed = theirs.call("post", "saved-jobs/1/shortlist", &json!({ "person": person, "note": "calm" }));
    assert_eq!(listed["counts"]["shortlist"], 1);
    assert_eq!(
        theirs.post("shortlist/export", json!({ "job": 1 }))["record"],
        theirs.get("shortlist/exports")[0]
    );
    assert_eq!(theirs.post("shortlist/exports/1/deleted", json!({})), json!([]));
    assert_eq!(
        theirs.post("templates", json!({ "name": "Thanks", "text": "Thank you." })),
        theirs.get("templates")
    );
    theirs.post("conversations/1/interview", json!({ "at": "2099-01-14T10:00+01:00" }));
    until("the proposal comes", || own.get(&format!("inbox/{}", number("Medic"))).get("interview").cloned());
    let interview = format!("conversations/{}/interview", number("Medic"));
    assert_eq!(
        theirs.refused("post", "conversations/1/interview/answer", &json!({ "round": 1, "accept": true })).0,
        422
    );
    assert_eq!(
        own.post(&format!("{interview}/answer"), json!({ "round": 1, "accept": true }))["state"],
        "accepted"
    );
    own.post(&format!("{interview}/calendar"), json!({}));
    theirs.call("post", "saved-jobs/1/posting", &json!({ "withdraw": true }));
    let moved = theirs.post("saved-jobs/1/move", json!({ "people": [person], "to": "offer" }));
    assert_eq!(moved["counts"]["milestones"]["offer"], 1);
    theirs.call("post", "saved-jobs/1/fill", &json!({ "hired": [person] }));
    assert!(theirs.post("saved-jobs/1/reopen", json!({}))["filled"].is_null());
    assert_eq!(theirs.refused("post", "saved-jobs/1/turn-down", &json!({ "people": [person] })).0, 422);
    theirs.post("saved-jobs/1/move", json!({ "people": [person], "to": "offer" }));
    theirs.post("saved-jobs/1/turn-down", json!({ "people": [person] }));
    assert_eq!(theirs.get("saved-jobs/1/candidates?stage=closed&milestone=rejected")["total"], 1);
    assert_eq!(theirs.post("saved-jobs/1/copy", json!({}))["title"], "First aider");
    theirs.post("saved-jobs/2/delete", json!({}));
    assert_eq!(theirs.call("post", "saved-jobs/1/delete", &json!({})), json!([]));
    theirs.call("post", "message", &json!({ "number": 1, "text": "When?" }));
    let asked = theirs.post("extend", json!({ "number": 1 }))["retention"]["requested"].take();
    until("she is asked", || {
        (own.get(&format!("inbox/{}", number("Medic")))["retention"]["requested"] == asked).then_some(())
    });
    let day: knackmesh_protocol::time::Day = serde_json::from_value(asked).expect("a day");
    let agreed = own.post("extend/agree", json!({ "number": number("Medic"), "until": day.to_string() }));
    assert!(agreed["retention"]["requested"].is_null(), "{agreed}");
    theirs.call("post", "end", &json!({ "number": 1 }));
    for path in own.description["paths"].as_object().expect("paths").clone() {
        let (path, methods) = (path.0.trim_start_matches('/'), path.1);
        if methods.get("get").is_none()
            || path.contains('{')
            || !Story::Hiring.has(&format!("/{path}"), "get")
        {
            continue;
        }
        for (script, knack) in [(&mut own, &home), (&mut theirs, &clinic)] {
            // The clinic has nothing to be published.
            if path == "preview" && knack.name == clinic.name {
                continue;
            }
            let answer = script.get(path);
            let command: &[&str] = match path {
                "credentials" => &["credential", "list"],
                "profile" => &["profile"],
                "trust" => &["trust", "list"],
                "disclosures" => &["credential", "disclosures"],
                "inquiries" => &["inquiry", "list"],
                "inbox" | "rules" => &["inquiry", path],
                "seen-by" => &["consent", "recipients"],
                _ => continue,
            };
            assert_eq!(knack.json(command), answer, "{path}");
        }
    }
    for path in ["credentials", "disclosures", "consent", "seen-by"] {
        let (all, rest) = (own.get(path), ask(&own.host, &own.token, "GET", &format!("{path}?from=1"), "").1);
        assert_eq!(rest, json!(all.as_array().expect("rows")[1..]), "{path}");
    }
    let mut guild = Knack::new("guild");
    guild.up_with(&["--hub", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    let code = guild.json(&["hub", "invite", "--employer"])["code"].clone();
    let invitation = format!("{}#{}", guild.listen()[0], code.as_str().expect("a code"));
    assert_eq!(
        theirs.call("post", "joined-hubs", &json!({ "invitation": invitation })),
        theirs.get("joined-hubs")[0]
    );
    own.call("post", "block", &json!({ "who": number("Driver").to_string() }));
    own.call("post", "withdraw", &json!({}));
    let certificate = json!({ "name": "Ada", "email": "ada@example.org", "achievement": "Induction", "issuer_name": "Clinic" });
    theirs.call("post", "pickups", &json!({ "certificates": [certificate] }));
    let code = theirs.call("post", "pickups/1/resend", &json!({}))["code"].clone();
    assert_eq!(
        theirs.call("post", "pickups/1/correct", &json!({ "name": "Ray Sample" }))["name"],
        "Ray Sample"
    );
    assert_eq!(own.call("post", "collect", &json!({ "code": code }))["state"], "collected");
    assert_eq!(own.get("collections")[0]["achievement"], "Induction");
    assert_eq!(theirs.get("pickups/1")["holder"], did);
    assert_eq!(theirs.refused("post", "pickups/1/revoke", &json!({})).1["error"]["code"], "no_status");
    assert_eq!(theirs.get("pickups")["rows"], clinic.json(&["issuer", "pickup", "list"]));
    let certificate = json!({ "name": "Bea", "email": "bea@example.org", "achievement": "Induction", "issuer_name": "Clinic" });
    theirs.call("post", "pickups", &json!({ "certificates": [certificate] }));
    assert_eq!(theirs.call("post", "pickups/2/revoke", &json!({}))["state"], "revoked");
    theirs.call("post", "organisation", &json!({ "name": "Clinic", "contact": "data@clinic.example" }));
    let advert = "Paramedic\n\nRequirements:\n- first aid\n\nSalary: EUR 3,000 a month\n";
    let posting = json!({ "posting": theirs.call("post", "postings", &json!({ "advert": advert }))["key"] });
    assert_eq!(theirs.get("postings")[0]["title"], "Paramedic");
    until("the job is known", || own.get("jobs").get(0).cloned());
    assert_eq!(own.call("post", "jobs/advert", &posting)["text"], advert.trim());
    clinic.stop();
    assert_eq!(own.call("post", "applications", &posting)["state"], "waiting");
    assert_eq!(own.get("applications"), home.json(&["job", "applications"]));
    own.call("post", "applications/cancel", &posting);
    assert_eq!(own.call("post", "postings/withdraw", &posting), json!([]));
    let mut hub = Knack::new("hub");
    let mails = hub.file("mails");
    let settings = format!("[mail]\nfrom = \"hub@example.org\"\ncommand = [\"tee\", \"-a\", {mails:?}]\n");
    std::fs::write(hub.home().join("hub.toml"), settings).expect("written");
    hub.up(&[]);
    own.call("post", "hubs", &json!({ "address": hub.listen()[1], "mail": "ada@example.org" }));
    let mailed_code = || {
        let text = std::fs::read_to_string(&mails).ok()?;
        Some(text.split_once("in the app:")?.1.split_whitespace().next()?.to_owned())
    };
    let code = until("the code is sent", mailed_code);
    assert_eq!(own.call("post", "hubs/confirm", &json!({ "code": code }))["mail_confirmed"], true);
    let alert =
        own.post("job-alert", json!({ "active": true, "words": "welder", "town": "Leeds", "within_km": 40 }));
    assert_eq!((&alert["words"], &alert["within_km"]), (&json!("welder"), &json!(40)));
    assert_eq!([own.get("job-alert"), home.json(&["job", "alert"])], [alert.clone(), alert]);
    home.json(&["job", "alert", "--off"]);
    assert_eq!(own.get("job-alert")["active"], false);
    assert_eq!(own.get("hubs")["hubs"][0]["role"], "first");
    assert_eq!(own.call("post", "hubs/leave", &json!({}))["hub"]["role"], "left");
    let code = hub.json(&["hub", "invite", "--employer"])["code"].clone();
    let invitation = format!("{}#{}", hub.listen()[1], code.as_str().expect("a code"));
    let joined = own.post("joined-hubs", json!({ "invitation": invitation }));
    std::fs::remove_file(&mails).expect("removed");
    own.post("joined-hubs/mail", json!({ "hub": joined["node"], "address": "jobs@example.org" }));
    let code = until("the employer's code is sent", mailed_code);
    assert_eq!(own.post("joined-hubs/confirm", json!({ "code": code }))["mail_confirmed"], true);
    Story::Hiring.assert_covered(&[&own, &theirs]);
}

#[test]
fn a_token_does_what_it_may_and_nothing_else() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let url = home.json(&["open", "--print"])["url"].as_str().expect("an address").to_owned();
    let host = url.trim_start_matches("http://").split('/').next().expect("a host");
    let made = home.json(&["node", "token", "new", "--for", "report", "--may", "read"]);
    let token = made["token"].as_str().expect("text");
    assert_eq!(ask(host, token, "GET", "status", "").0, 200);
    assert_eq!(ask(host, token, "POST", "withdraw", "").0, 403);
    assert_eq!(ask(host, token, "POST", "inquire", "").0, 403);
    assert_eq!(ask(host, token, "GET", "pickups/1", "").0, 403);
    assert_eq!(ask(host, token, "GET", "nothing", "").0, 404);
    assert_eq!(ask(host, "", "GET", "status", "").0, 401);
    assert_eq!(ask(host, &token[1..], "GET", "openapi.json", "").0, 401);
    assert_eq!(home.json(&["node", "token", "list"])[0]["may"], json!(["read"]));
    home.run(&["node", "token", "remove", "report"]).ok();
    assert_eq!(ask(host, token, "GET", "status", "").0, 401);
    let query = home.json(&["node", "token", "new", "--for", "search", "--may", "query"]);
    let (status, refusal) =
        ask(host, query["token"].as_str().expect("text"), "POST", "query", r#"{"qurey": 1}"#);
    assert_eq!((status, refusal["error"]["exit"].as_str()), (400, Some("usage")));
}

#[test]
fn refusals_come_in_order_and_as_described() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let script = Script::of(&home);
    let token = |may: &str| {
        home.json(&["node", "token", "new", "--for", may, "--may", may])["token"]
            .as_str()
            .expect("text")
            .to_owned()
    };
    let tokens = ["none".to_owned(), token("query"), token("read"), script.token.clone()];
    let error = &script.description["paths"]["/status"]["get"]["responses"]["default"];
    // The statuses with an unknown token, with `query`, with `read`, and with every permission.
    for (method, path, statuses) in [
        ("GET", "openapi.json", [401, 200, 200, 200]),
        ("GET", "status", [401, 403, 200, 200]),
        ("GET", "", [401, 403, 404, 404]),
        ("GET", "status/", [401, 403, 404, 404]),
        ("GET", "no/such/path", [401, 403, 404, 404]),
        ("GET", "inbox/", [401, 403, 404, 404]),
        ("GET", "inbox/x", [401, 403, 404, 404]),
        ("GET", "inbox/1/x", [401, 403, 404, 404]),
        ("GET", "query", [401, 403, 404, 404]),
        ("GET", "credentials?from=", [401, 403, 200, 200]),
        ("GET", "credentials?from=x", [401, 403, 400, 400]),
        ("GET", "preview?present=x", [401, 403, 400, 400]),
        ("POST", "status", [401, 403, 403, 404]),
        ("POST", "query", [401, 400, 403, 400]),
        ("DELETE", "rules", [401, 403, 403, 404]),
    ] {
        for (token, expected) in tokens.iter().zip(statuses) {
            let (status, answer) = ask(&script.host, token, method, path, "");
            assert_eq!(status, expected, "{method} {path}: {answer}");
            if status != 200 {
                script.validate(error, &answer, path);
            }
            if method == "GET" {
                let (status, head, body) = exchange(&script.host, token, "HEAD", path, "");
                assert_eq!((status, body.as_str()), (expected, ""), "HEAD {path}");
                assert_eq!(head.contains("www-authenticate: Bearer"), status == 401, "{head}");
            }
        }
    }
}

#[test]
fn every_operation_has_its_own_id_and_describes_its_path_parameters() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let (description, mut ids) = (Script::of(&home).description, BTreeSet::new());
    for name in description["components"]["schemas"].as_object().expect("schemas").keys() {
        assert!(
            !name.ends_with(|c: char| c.is_ascii_digit()),
            "{name} is numbered, since two types have one name"
        );
    }
    for (path, methods) in description["paths"].as_object().expect("paths") {
        let named: BTreeSet<_> =
            path.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}')).collect();
        for operation in methods.as_object().expect("methods").values() {
            assert!(ids.insert(operation["operationId"].as_str().expect("an id")), "{path}");
            let parameters = operation["parameters"].as_array().into_iter().flatten();
            let described = parameters.filter(|p| p["in"] == "path").filter_map(|p| p["name"].as_str());
            assert_eq!(named, described.collect(), "{path}");
        }
    }
}
