//! A learning platform and an HR system, each with only a token of a hosted workspace.

use axum::http::Request;
use serde_json::{Value, json};

use super::{licensing::settle, *};

const APP: &str = "https://localhost:8443/app";

pub struct System {
    token: String,
    cursor: u64,
}

impl System {
    pub fn of(desk: &mut Browser, permissions: &[&str]) -> System {
        desk.go(&format!("{WORK}/account/tokens"))
            .fill("What it is for", &format!("Sample {}", now().unix_ms()));
        for label in permissions {
            desk.tick(label);
        }
        System { token: desk.proceed().text_of("token"), cursor: 0 }
    }

    pub fn send(&self, path: &str, body: Option<Value>) -> (u16, Value) {
        let request = Request::builder()
            .method(if body.is_some() { "POST" } else { "GET" })
            .uri(format!("{WORK}/api/v1/{path}"))
            .header("authorization", format!("Bearer {}", self.token));
        let body = body.map(|body| body.to_string().into_bytes()).unwrap_or_default();
        let response = world::request(request.body(body).expect("a request"));
        (response.status().as_u16(), serde_json::from_slice(response.body()).expect("JSON"))
    }

    #[track_caller]
    fn call(&self, path: &str, body: Option<Value>) -> Value {
        let (status, answer) = self.send(path, body);
        assert_eq!(status, 200, "{path}: {answer}");
        answer
    }

    /// The types of the new events, each with its stage, read in pages of two.
    #[track_caller]
    pub fn news(&mut self) -> Vec<String> {
        let mut types = Vec::new();
        loop {
            let page = self.call(&format!("events?limit=2&after={}", self.cursor), None);
            self.cursor = page["cursor"].as_u64().expect("a cursor");
            for event in page["events"].as_array().expect("events") {
                let stage = event["data"]["stage"].as_str().map(|stage| format!(" {stage}"));
                types.push(text(&event["type"]) + &stage.unwrap_or_default());
            }
            if page["has_more"] == false {
                return types;
            }
        }
    }

    fn refusal(&self, cursor: u64) -> (u16, Value) {
        let (status, answer) = self.send(&format!("events?after={cursor}"), None);
        (status, answer["error"]["code"].clone())
    }

    fn record(&self, enrolment: &Value, result: &str) -> String {
        let results = json!({ "results": [{ "enrolment": enrolment, "result": result }] });
        text(&self.call("results", Some(results))[0]["status"])
    }
}

#[test]
#[virtual_time]
fn a_platform_declines_and_passes_a_student_whose_phone_gets_the_certificate() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let mut platform = System::of(&mut desk, &["Issue certificates", "Post jobs and courses"]);
    let file =
        json!({ "text": "Course,Skills,Price,Days\nSafe Wiring,install electric switches,390 EUR,4\n" });
    let courses = json!({ "file": file, "until": hiring::date(30), "register": "https://college.example/", "enrolments": true });
    platform.call("courses", Some(courses));
    settle();
    let enrol = |phone: &mut Browser| {
        phone.go(&format!("{APP}/courses")).follow("Enrol").fill("Your name", &name(1)).proceed();
        settle();
        let listed = platform.call("enrolments", None)["enrolments"][0].clone();
        assert_eq!([text(&listed["course"]), text(&listed["email"])], ["Safe Wiring".to_owned(), address(1)]);
        listed["id"].clone()
    };
    let mut phone = guild.join(1);
    let first = enrol(&mut phone);
    let statuses = ["declined", "declined", "passed"].map(|result| platform.record(&first, result));
    assert_eq!(statuses, ["recorded", "repeated", "conflict"]);
    // One visit asks the school, and the next has its answer.
    for _ in 0..2 {
        settle();
        phone.go(&format!("{APP}/home"));
    }
    phone.follow("Safe Wiring").sees("ended without a certificate").press("Dismiss");

    let second = enrol(&mut phone);
    drop(phone);
    assert_eq!(platform.record(&first, "declined"), "unknown", "a late repeat spares her second attempt");
    for status in ["recorded", "repeated"] {
        assert_eq!(platform.record(&second, "passed"), status);
        settle();
    }
    let mail = guild.mail.read(&address(1), "Safe Wiring");
    assert!(guild.mail.unread(&address(1), "Safe Wiring").is_none());
    guild.sign_in(mail.link("/app/collect"), 1).proceed().go(&format!("{APP}/profile")).sees("Safe Wiring");
    let expected = [
        "enrolment.received",
        "enrolment.declined",
        "enrolment.received",
        "enrolment.passed",
        "certificate.collected",
    ];
    assert_eq!(platform.news(), expected);

    let _lost = replica::restore(&mut guild);
    settle();
    assert_eq!(platform.record(&second, "passed"), "repeated");
    for _ in 0..2 {
        platform.call("pickups/1/revoke", Some(json!({})));
    }
    assert_eq!(platform.news(), ["home.restored", "certificate.revoked"]);
    assert_eq!(platform.call("pickups", None)["total"], 1);
    platform.call("courses/withdraw", Some(json!({ "names": ["Safe Wiring"] })));
}

#[test]
#[virtual_time]
fn an_hr_system_follows_an_applicant_from_her_application_to_her_erasure() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    hiring::post(&mut desk);
    let mut hr = System::of(&mut desk, &["Contact, rate"]);
    desk.go(&format!("{WORK}/team"))
        .fill("Work e-mail", TEACHER)
        .untick("Recruiter")
        .tick("Issuer")
        .press("Invite");
    let mut colleague = Browser::open(guild.mail.read(TEACHER, "").link("/invitation/"));
    colleague.fill("Your name", "Sven Sample").press("Continue");
    colleague.fill("Code", guild.mail.read(TEACHER, "sign-in code").code()).press("Continue");
    let mut issuer = System::of(&mut colleague, &[]);
    settle();
    assert_eq!(hr.news(), ["application.received", "cv.received"]);
    assert_eq!(hr.call("events", None)["events"][0]["data"], json!({ "conversation": 1, "job": 1 }));
    let (early, application) = (hr.cursor, hr.call("inquiries/1", None));
    assert_eq!(application["name"], name(MEMBERS));

    hr.call("message", Some(json!({ "number": 1, "text": "Can you start in March?" })));
    for _ in 0..2 {
        hr.call("saved-jobs/1/move", Some(json!({ "people": [application["with"]], "to": "offer" })));
    }
    hr.call("saved-jobs/1/fill", Some(json!({ "hired": [application["with"]] })));
    guild.hub.stop();
    guild.hub.up(&[]);
    settle();
    let news = hr.news();
    assert_eq!(news[..2], ["message.sent", "application.moved offer"]);
    assert_eq!(news.iter().filter(|one| one.starts_with("application.")).count(), 2, "{news:?}");
    assert!(news.iter().any(|one| one == "application.moved hired"), "{news:?}");
    assert!(hr.news().is_empty() && issuer.news().is_empty());
    assert_eq!(hr.refusal(hr.cursor + 1), (410, json!("cursor_unknown")));

    guild.hub.stop();
    world::advance(91);
    guild.hub.json(&["node", "confirm-clock"]);
    guild.hub.up(&[]);
    settle();
    assert_eq!(hr.refusal(early), (410, json!("cursor_expired")));
    assert!(hr.news().is_empty());

    guild.hub.stop();
    world::advance(309);
    guild.hub.json(&["node", "confirm-clock"]);
    guild.hub.up(&[]);
    settle();
    assert_eq!(hr.news(), ["conversation.erased"]);
    assert!(issuer.news().is_empty());
    assert_eq!(hr.call("events", None)["events"].as_array().map(Vec::len), Some(1));
}
