//! The API for scripts: its answers are as its own description says, and as commands print them.

use std::{
    collections::BTreeSet,
    io::{Read, Write},
    net::TcpStream,
};

use serde_json::{Value, json};

use crate::harness::{Knack, finish, until};

/// The keywords that [`differences`] checks, or that constrain nothing.
const KEYWORDS: [&str; 15] = [
    "$ref",
    "additionalProperties",
    "anyOf",
    "const",
    "default",
    "description",
    "enum",
    "format",
    "items",
    "maximum",
    "minimum",
    "oneOf",
    "properties",
    "required",
    "type",
];

/// What the API answers: the status and the value.
fn ask(host: &str, token: &str, method: &str, path: &str, body: &str) -> (u16, Value) {
    let (status, head, body) = exchange(host, token, method, path, body);
    assert!(head.contains("content-type: application/json"), "{path}: {head}");
    (status, serde_json::from_str(&body).unwrap_or_else(|e| panic!("{path}: {e}: {head}\n{body}")))
}

/// The status, head and body of a response.
fn exchange(host: &str, token: &str, method: &str, path: &str, body: &str) -> (u16, String, String) {
    let mut stream = TcpStream::connect(host).expect("the API listens");
    let length = body.len();
    write!(
        stream,
        "{method} /api/v1/{path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\nAuthorization: Bearer {token}\r\n\
         Content-Type: application/json\r\nContent-Length: {length}\r\n\r\n{body}"
    )
    .expect("sent");
    let mut text = String::new();
    stream.read_to_string(&mut text).expect("an answer");
    let (head, body) = text.split_once("\r\n\r\n").expect("a head");
    let status = head.split(' ').nth(1).and_then(|status| status.parse().ok()).expect("a status");
    (status, head.to_owned(), body.to_owned())
}

/// Where a value differs from a schema of the description. Stricter than JSON Schema: every value needs a type, and
/// every field a schema.
fn differences(api: &Value, schema: &Value, value: &Value, at: &str) -> Vec<String> {
    for keyword in schema.as_object().into_iter().flat_map(|schema| schema.keys()) {
        assert!(KEYWORDS.contains(&keyword.as_str()), "{at}: this test does not check `{keyword}`");
    }
    if let Some(name) = schema["$ref"].as_str() {
        let schema =
            api.pointer(name.trim_start_matches('#')).unwrap_or_else(|| panic!("{name} is not there"));
        return differences(api, schema, value, at);
    }
    if let Some(any) = schema["anyOf"].as_array() {
        let found: Vec<_> = any.iter().map(|schema| differences(api, schema, value, at)).collect();
        return if found.iter().any(Vec::is_empty) { Vec::new() } else { found.concat() };
    }
    if let Some(one) = schema["oneOf"].as_array() {
        let found: Vec<_> = one.iter().map(|schema| differences(api, schema, value, at)).collect();
        return match found.iter().filter(|found| found.is_empty()).count() {
            0 => found.concat(),
            1 => Vec::new(),
            _ => vec![format!("{at} matches several alternatives")],
        };
    }
    let kind = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_f64() => "number",
        Value::Number(_) => "integer",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    };
    let is_one = |wanted: &Value| wanted == kind || (wanted == "number" && kind == "integer");
    let fits = schema["type"].as_array().map_or(is_one(&schema["type"]), |kinds| kinds.iter().any(is_one));
    if !fits {
        return vec![format!("{at} is {kind} and not {}", schema["type"])];
    }
    if let Some(names) = schema["enum"].as_array().filter(|names| !value.is_null() && !names.contains(value))
    {
        return vec![format!("{at} is {value} and none of {names:?}")];
    }
    let exceeds = |a: &Value, b: &Value| a.as_f64().zip(b.as_f64()).is_some_and(|(a, b)| a > b);
    let is_no_time = |text: &str| text.parse::<jiff::Timestamp>().is_err();
    if schema.get("const").is_some_and(|only| only != value)
        || exceeds(&schema["minimum"], value)
        || exceeds(value, &schema["maximum"])
        || (schema["format"] == "date-time" && value.as_str().is_some_and(is_no_time))
    {
        return vec![format!("{at} is {value}, against {schema}")];
    }
    let items = value.as_array().into_iter().flatten().enumerate();
    let mut found: Vec<String> =
        items.flat_map(|(n, item)| differences(api, &schema["items"], item, &format!("{at}[{n}]"))).collect();
    if let Some(members) = value.as_object() {
        for (name, member) in members {
            match schema["properties"].get(name) {
                Some(schema) => found.extend(differences(api, schema, member, &format!("{at}.{name}"))),
                None => found.push(format!("{at}.{name} is not described")),
            }
        }
        let required = schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str);
        found.extend(
            required.filter(|name| !members.contains_key(*name)).map(|name| format!("{at} lacks {name}")),
        );
    }
    found
}

/// A home's API, as a script uses it.
struct Script {
    host: String,
    token: String,
    description: Value,
    /// Paths whose answers were compared with their description, with the methods.
    seen: BTreeSet<(String, &'static str)>,
}

impl Script {
    fn of(home: &Knack) -> Self {
        let url = home.json(&["open", "--print"])["url"].as_str().expect("an address").to_owned();
        let host = url.trim_start_matches("http://").split('/').next().expect("a host").to_owned();
        let made = home.json(&["token", "new", "--for", "all", "--may", "read,query,publish,inquire,issue"]);
        let token = made["token"].as_str().expect("text").to_owned();
        let (status, description) = ask(&host, &token, "GET", "openapi.json", "");
        assert_eq!((status, description["openapi"].as_str()), (200, Some("3.1.0")));
        Script { host, token, description, seen: BTreeSet::new() }
    }

    /// Asks, and holds request and answer against their description; a number in the path stands for any.
    fn call(&mut self, method: &'static str, path: &str, body: &Value) -> Value {
        let text = if method == "get" { String::new() } else { body.to_string() };
        let (status, answer) = ask(&self.host, &self.token, &method.to_uppercase(), path, &text);
        assert_eq!(status, 200, "{path}: {answer}");
        let numbered = |part: &str| if part.parse::<u64>().is_ok() { "{number}" } else { part }.to_owned();
        let path = path.split('/').map(numbered).collect::<Vec<_>>().join("/");
        let operation = &self.description["paths"][format!("/{path}")][method];
        self.validate(&operation["responses"]["200"], &answer, &path);
        if let Some(request) = operation.get("requestBody") {
            self.validate(request, body, &path);
        }
        self.seen.insert((format!("/{path}"), method));
        answer
    }

    fn validate(&self, described: &Value, value: &Value, at: &str) {
        let schema = &described["content"]["application/json"]["schema"];
        assert_eq!(differences(&self.description, schema, value, at), Vec::<String>::new());
    }

    fn get(&mut self, path: &str) -> Value {
        self.call("get", path, &Value::Null)
    }
}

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
    home.run(&["present", "--challenge", "abc", "--domain", "clinic.example"]).ok();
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
    let job = json!({ "advert": "First aider\n\nRequirements:\n- first aid\n- rust\n" });
    theirs.call("post", "saved-jobs", &job);
    theirs.call("post", "saved-jobs/1", &job);
    theirs.call("post", "saved-jobs/1/search", &json!({}));
    let person = theirs.get("saved-jobs/1/candidates")["candidates"][0]["view"].clone();
    theirs.call("post", "saved-jobs/1/contact", &json!({ "people": [person] }));
    let request = until("the request for the job comes", || {
        own.get("inbox").as_array()?.iter().find(|row| row["role"] == "First aider").cloned()
    });
    own.call("post", "accept", &json!({ "number": request["number"] }));
    until("the yes comes", || (theirs.get("saved-jobs")[0]["counts"]["interested"] == 1).then_some(()));
    let listed = theirs.call("post", "saved-jobs/1/shortlist", &json!({ "person": person, "note": "calm" }));
    assert_eq!(listed["counts"]["shortlist"], 1);
    theirs.call("post", "saved-jobs/1/posting", &json!({ "withdraw": true }));
    theirs.call("post", "saved-jobs/1/fill", &json!({ "hired": [person] }));
    assert_eq!(theirs.call("post", "saved-jobs/1/delete", &json!({})), json!([]));
    theirs.call("post", "message", &json!({ "number": 1, "text": "When?" }));
    theirs.call("post", "end", &json!({ "number": 1 }));
    for path in own.description["paths"].as_object().expect("paths").clone() {
        let (path, methods) = (path.0.trim_start_matches('/'), path.1);
        if methods.get("get").is_none() || path.contains('{') {
            continue;
        }
        for (script, knack) in [(&mut own, &home), (&mut theirs, &clinic)] {
            // The clinic has nothing to be published.
            if path == "preview" && knack.name == clinic.name {
                continue;
            }
            let answer = script.get(path);
            if ["credentials", "profile", "trust", "disclosures", "inquiries", "inbox", "rules", "seen-by"]
                .contains(&path)
            {
                let command = if path == "trust" { vec!["trust", "list"] } else { vec![path] };
                assert_eq!(knack.json(&command), answer, "{path}");
            }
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
    assert_eq!(own.call("post", "collect", &json!({ "code": code }))["state"], "collected");
    assert_eq!(own.get("collections")[0]["achievement"], "Induction");
    assert_eq!(theirs.get("pickups/1")["holder"], did);
    assert_eq!(theirs.call("post", "pickups/1/revoke", &json!({}))["standing"], "no_status");
    assert_eq!(theirs.get("pickups")["rows"], clinic.json(&["issuer", "pickup", "list"]));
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
    let code = until("the code is sent", || {
        let text = std::fs::read_to_string(&mails).ok()?;
        Some(text.split_once("in Knack:")?.1.split_whitespace().next()?.to_owned())
    });
    assert_eq!(own.call("post", "hubs/confirm", &json!({ "code": code }))["mail_confirmed"], true);
    assert_eq!(own.get("hubs")["hubs"][0]["role"], "first");
    assert_eq!(own.call("post", "hubs/leave", &json!({}))["hub"]["role"], "left");
    let seen: BTreeSet<_> = own.seen.union(&theirs.seen).cloned().collect();
    let described = own.description["paths"].as_object().expect("paths").iter();
    let described = described.flat_map(|(path, methods)| {
        let methods = ["get", "post"].into_iter().filter(|method| methods.get(method).is_some());
        methods.map(|method| (path.clone(), method))
    });
    assert_eq!(seen, described.collect());
}

#[test]
fn a_token_does_what_it_may_and_nothing_else() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let url = home.json(&["open", "--print"])["url"].as_str().expect("an address").to_owned();
    let host = url.trim_start_matches("http://").split('/').next().expect("a host");
    let made = home.json(&["token", "new", "--for", "report", "--may", "read"]);
    let token = made["token"].as_str().expect("text");
    assert_eq!(ask(host, token, "GET", "status", "").0, 200);
    assert_eq!(ask(host, token, "POST", "withdraw", "").0, 403);
    assert_eq!(ask(host, token, "POST", "inquire", "").0, 403);
    assert_eq!(ask(host, token, "GET", "pickups/1", "").0, 403);
    assert_eq!(ask(host, token, "GET", "nothing", "").0, 404);
    assert_eq!(ask(host, "", "GET", "status", "").0, 401);
    assert_eq!(ask(host, &token[1..], "GET", "openapi.json", "").0, 401);
    assert_eq!(home.json(&["token", "list"])[0]["may"], json!(["read"]));
    home.run(&["token", "remove", "report"]).ok();
    assert_eq!(ask(host, token, "GET", "status", "").0, 401);
    let query = home.json(&["token", "new", "--for", "search", "--may", "query"]);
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
        home.json(&["token", "new", "--for", may, "--may", may])["token"].as_str().expect("text").to_owned()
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
