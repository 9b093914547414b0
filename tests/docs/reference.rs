//! The pages of HTTP operations, error codes and lifetimes, made from the program. `KNACK_BLESS=1` writes them.

use std::{
    collections::BTreeMap,
    env, fs,
    io::{BufRead, BufReader, Read, Write},
    net::TcpStream,
    path::Path,
    process::{Child, Command, Stdio},
};

use knackmesh_client::lifetimes::{Kind, LIFETIMES, Warning};
use knackmesh_protocol::limits::STATUS_LIST_STALE_MS;
use serde_json::Value;

use crate::root;

const OPERATIONS: &str = "\
# HTTP operations

Generated from `/api/v1/openapi.json`, which also has each request and response. [HTTP APIs](api.md) is the guide.

| operation | permission | purpose |
|---|---|---|
";

const ERRORS: &str = "\
# Error codes

Generated from the constants of `Code`. `--json`, the [HTTP API](api.md) and the [library](library.md#errors) give each
error a stable `code`. An error without one of its own has that of its [exit code](commands.md): `failed`, `usage`,
`not_verified`, `no_consent`, `refused` or `network`.

| code | meaning |
|---|---|
";

#[track_caller]
fn is_current(file: &str, text: &str) {
    if env::var_os("KNACK_BLESS").is_some() {
        fs::write(root().join(file), text).expect("written");
    }
    let page = fs::read_to_string(root().join(file)).unwrap_or_default();
    assert!(page == text, "{file} is out of date: KNACK_BLESS=1 cargo test --test docs");
}

/// A node that ends with the test.
struct Node(Child);

impl Drop for Node {
    fn drop(&mut self) {
        self.0.kill().and_then(|()| self.0.wait()).ok();
    }
}

/// The OpenAPI document of a new node on loopback.
fn openapi() -> Value {
    let home = tempfile::tempdir().expect("a folder");
    let knack = |words: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_knack"));
        command.arg("--home").arg(home.path().join("home")).args(words.split(' '));
        command
    };
    let run = |words: &str| {
        let output = knack(words).output().expect("run");
        assert!(output.status.success(), "{words}: {output:?}");
        String::from_utf8(output.stdout).expect("UTF-8")
    };
    run("init");
    run("node config set network.upnp false");
    let token = run("node token new --for manual --may read");

    let mut up = knack("up --listen /ip4/127.0.0.1/tcp/0");
    let mut node = Node(up.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("start"));
    let mut lines = BufReader::new(node.0.stderr.take().expect("piped")).lines().map_while(Result::ok);
    let link = lines.find(|line| line.starts_with("web UI")).expect("the web UI's link");
    let host = link.split('/').nth(2).expect("its host");

    let mut stream = TcpStream::connect(host).expect("connect");
    let headers = format!("Host: {host}\r\nAuthorization: Bearer {}", token.trim());
    write!(stream, "GET /api/v1/openapi.json HTTP/1.0\r\n{headers}\r\n\r\n").expect("send");
    let mut response = String::new();
    stream.read_to_string(&mut response).expect("a response");
    serde_json::from_str(response.split_once("\r\n\r\n").expect("a body").1).expect("JSON")
}

#[test]
fn the_page_of_operations_is_the_openapi_document() {
    let document = openapi();
    let mut rows = BTreeMap::new();
    for (path, methods) in document["paths"].as_object().expect("paths") {
        for (method, operation) in methods.as_object().expect("methods") {
            let permission = operation["security"][0]["token"][0].as_str().expect("a permission");
            let summary = operation["summary"].as_str().expect("a summary");
            let purpose = summary.split("; needs the permission").next().unwrap_or(summary);
            let row = format!("| `{} {path}` | `{permission}` | {purpose} |\n", method.to_uppercase());
            rows.insert((path, method), row);
        }
    }
    assert!(rows.len() > 100, "the operations were found");
    is_current("docs/operations.md", &format!("{OPERATIONS}{}", rows.into_values().collect::<String>()));
}

/// Adds the codes that the sources below a folder define, each with its documentation.
fn add_codes(folder: &Path, codes: &mut BTreeMap<String, String>) {
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() && !path.ends_with("node_modules") && !path.ends_with("target") {
            add_codes(&path, codes);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let source = fs::read_to_string(&path).expect("read");
            let mut meaning = Vec::new();
            for line in source.lines().map(str::trim) {
                if let Some(text) = line.strip_prefix("/// ") {
                    meaning.push(text);
                } else if !line.starts_with("#[") {
                    if let Some((_, code)) = line.split_once(": Code = Code::new(\"") {
                        codes.insert(code.trim_end_matches("\");").to_owned(), meaning.join(" "));
                    }
                    meaning.clear();
                }
            }
        }
    }
}

#[test]
fn the_page_of_lifetimes_has_the_table() {
    const FILE: &str = "docs/reference/lifetimes.md";
    const RULE: &str = "|---|---|---|---|---|\n";
    let days = |ms: u64| (ms / 86_400_000).to_string();
    let warning = |one: &Warning| {
        let whom = format!("{:?}", one.audience).to_lowercase();
        match one.kind {
            Kind::StatusList => {
                format!("{whom}, after {} days without an upload", days(STATUS_LIST_STALE_MS))
            }
            _ => format!("{whom}, {} days before", days(one.before_ms)),
        }
    };
    let page = fs::read_to_string(root().join(FILE)).expect("the page");
    let mut text = page.split_once(RULE).expect("a table").0.to_owned() + RULE;
    for row in LIFETIMES {
        let lasts =
            row.lasts.1.iter().fold(row.lasts.0.to_owned(), |text, ms| text.replacen("{}", &days(*ms), 1));
        let warnings = Vec::from_iter(row.warnings.iter().map(warning)).join("; ");
        text += &format!("| {} | {lasts} | {} | {} | {warnings} |\n", row.what, row.at_end, row.renewal);
    }
    is_current(FILE, &text);
}

#[test]
fn the_page_of_errors_has_every_code() {
    let mut codes = BTreeMap::new();
    add_codes(&root().join("src"), &mut codes);
    assert!(codes.len() > 100, "the codes were found");
    let rows: Vec<String> =
        codes.iter().map(|(code, meaning)| format!("| `{code}` | {meaning} |\n")).collect();
    is_current("docs/errors.md", &format!("{ERRORS}{}", rows.concat()));
}
