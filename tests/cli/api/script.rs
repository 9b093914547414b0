//! A client of the HTTP API that validates every request and response against the served OpenAPI document.

use std::{
    collections::BTreeSet,
    io::{Read, Write},
    net::TcpStream,
};

use base64::{Engine, prelude::BASE64_STANDARD};
use serde_json::{Value, json};

use crate::harness::Knack;

pub const PERMISSIONS: [&str; 17] = [
    "read",
    "query",
    "publish",
    "inquire",
    "issue",
    "revoke",
    "profile",
    "verify",
    "trust",
    "team",
    "workforce",
    "demand",
    "board",
    "readers",
    "profiles",
    "export",
    "erase",
];

/// The keywords that [`differences`] checks, or that constrain nothing.
const KEYWORDS: [&str; 17] = [
    "$ref",
    "additionalProperties",
    "anyOf",
    "const",
    "default",
    "description",
    "discriminator",
    "enum",
    "format",
    "items",
    "maximum",
    "minimum",
    "oneOf",
    "properties",
    "required",
    "type",
    "uniqueItems",
];

/// What the API answers: the status and the value.
pub fn ask(host: &str, token: &str, method: &str, path: &str, body: &str) -> (u16, Value) {
    let (status, head, body) = exchange(host, token, method, path, body);
    assert!(head.contains("content-type: application/json"), "{path}: {head}");
    (status, serde_json::from_str(&body).unwrap_or_else(|e| panic!("{path}: {e}: {head}\n{body}")))
}

/// The status, head and body of a response.
pub fn exchange(host: &str, token: &str, method: &str, path: &str, body: &str) -> (u16, String, String) {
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
    let repeats = |items: &Vec<Value>| items.iter().enumerate().any(|(n, item)| items[..n].contains(item));
    if schema.get("const").is_some_and(|only| only != value)
        || (schema["uniqueItems"] == true && value.as_array().is_some_and(repeats))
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
            match schema["properties"]
                .get(name)
                .or(schema.get("additionalProperties").filter(|map| map.is_object()))
            {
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

/// A file in a request.
pub fn upload(name: &str, bytes: impl AsRef<[u8]>) -> Value {
    json!({ "name": name, "bytes": BASE64_STANDARD.encode(bytes) })
}

/// A home's API, as a script uses it.
pub struct Script {
    pub host: String,
    pub token: String,
    pub description: Value,
    /// The notes of the last response.
    pub notes: Vec<String>,
    /// The paths and methods that succeeded.
    seen: BTreeSet<(String, String)>,
}

impl Script {
    pub fn of(home: &Knack) -> Self {
        let url = home.json(&["open", "--print"])["url"].as_str().expect("an address").to_owned();
        let host = url.trim_start_matches("http://").split('/').next().expect("a host").to_owned();
        let made = home.json(&["node", "token", "new", "--for", "all", "--may", &PERMISSIONS.join(",")]);
        let token = made["token"].as_str().expect("text").to_owned();
        let (status, description) = ask(&host, &token, "GET", "openapi.json", "");
        assert_eq!((status, description["openapi"].as_str()), (200, Some("3.1.0")));
        Script { host, token, description, notes: Vec::new(), seen: BTreeSet::new() }
    }

    /// Every operation, with its path and method.
    pub fn operations(&self) -> impl Iterator<Item = (&str, &str, &Value)> {
        self.description["paths"].as_object().expect("paths").iter().flat_map(|(path, methods)| {
            let methods = methods.as_object().expect("methods").iter();
            methods.map(move |(method, operation)| (path.as_str(), method.as_str(), operation))
        })
    }

    /// Makes a request that must succeed.
    #[track_caller]
    pub fn call(&mut self, method: &str, path: &str, body: &Value) -> Value {
        let (status, answer) = self.send(method, path, body);
        assert_eq!(status, 200, "{path}: {answer}");
        let path = self.declared(path);
        let operation = &self.description["paths"][&path][method];
        self.validate(&operation["responses"]["200"], &answer, &path);
        if let Some(request) = operation.get("requestBody") {
            self.validate(request, body, &path);
        }
        assert!(self.notes.is_empty() || operation["responses"]["200"]["headers"]["knack-notes"].is_object());
        self.seen.insert((path, method.to_owned()));
        answer
    }

    #[track_caller]
    pub fn get(&mut self, path: &str) -> Value {
        self.call("get", path, &Value::Null)
    }

    #[track_caller]
    pub fn post(&mut self, path: &str, body: Value) -> Value {
        self.call("post", path, &body)
    }

    /// Makes a request that must fail, and returns the status and the response.
    #[track_caller]
    pub fn refused(&mut self, method: &str, path: &str, body: &Value) -> (u16, Value) {
        let (status, answer) = self.send(method, path, body);
        assert_ne!(status, 200, "{path}: {answer}");
        let operation = &self.description["paths"][self.declared(path)][method];
        self.validate(&operation["responses"]["default"], &answer, path);
        (status, answer)
    }

    pub fn validate(&self, described: &Value, value: &Value, at: &str) {
        let schema = &described["content"]["application/json"]["schema"];
        assert_eq!(differences(&self.description, schema, value, at), Vec::<String>::new());
    }

    fn send(&mut self, method: &str, path: &str, body: &Value) -> (u16, Value) {
        let text = if method == "get" { String::new() } else { body.to_string() };
        let (status, head, body) = exchange(&self.host, &self.token, &method.to_uppercase(), path, &text);
        assert!(head.contains("content-type: application/json"), "{path}: {head}");
        let notes = head.lines().find_map(|line| line.strip_prefix("knack-notes: "));
        self.notes = serde_json::from_str(notes.unwrap_or("[]")).expect("a list of texts");
        (status, serde_json::from_str(&body).expect("JSON"))
    }

    /// The path as the document has it. A literal segment goes before a parameter.
    fn declared(&self, path: &str) -> String {
        let path = format!("/{}", path.split('?').next().expect("a path"));
        let fits = |declared: &&str| {
            let mut pairs = declared.split('/').zip(path.split('/'));
            declared.split('/').count() == path.split('/').count()
                && pairs.all(|(declared, part)| declared == part || declared.starts_with('{'))
        };
        let found = self.operations().map(|(declared, ..)| declared).filter(fits);
        found.min_by_key(|declared| declared.matches('{').count()).expect("a described path").to_owned()
    }
}

/// The tests that call operations. Every operation belongs to one, so none goes untested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Story {
    Hiring,
    Certificates,
    Growth,
    Contracts,
    Workforce,
    Demand,
    Board,
    Readers,
    Cards,
    Privacy,
    Roll,
}

impl Story {
    fn of(path: &str, method: &str) -> Story {
        match (path.split('/').skip(1).collect::<Vec<_>>().as_slice(), method) {
            (["import" | "verify" | "issue" | "status-lists", ..], _)
            | (["trust" | "issued" | "credentials", ..], "post") => Story::Certificates,
            (
                ["courses" | "enrolments" | "results", ..]
                | ["jobs", "draft" | "show" | "matches" | "gap" | "path"],
                _,
            )
            | (["profile"], "post") => Story::Growth,
            (["board", ..], _) => Story::Board,
            (["readers", ..], _) => Story::Readers,
            (["visibility"] | ["postings", "invite"], "post") => Story::Cards,
            (["roll" | "statistics"], _) => Story::Roll,
            (["contracts", ..], _) => Story::Contracts,
            (["maps" | "workforce", ..], _) => Story::Workforce,
            (["demand", ..], _) => Story::Demand,
            (["exposure" | "profiles" | "export" | "erase", ..], _) => Story::Privacy,
            _ => Story::Hiring,
        }
    }

    pub fn has(self, path: &str, method: &str) -> bool {
        Story::of(path, method) == self
    }

    /// Fails unless each of its operations succeeded for one of the scripts.
    #[track_caller]
    pub fn assert_covered(self, scripts: &[&Script]) {
        let is_seen = |path: &str, method: &str| {
            scripts.iter().any(|script| script.seen.contains(&(path.to_owned(), method.to_owned())))
        };
        let own = scripts[0].operations().filter(|(path, method, _)| self.has(path, method));
        let own: Vec<_> = own.map(|(path, method, _)| (path, method)).collect();
        let missed: Vec<_> = own.iter().filter(|(path, method)| !is_seen(path, method)).collect();
        assert!(!own.is_empty() && missed.is_empty(), "{self:?} did not call {missed:?}");
    }
}
