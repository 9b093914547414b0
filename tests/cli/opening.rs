//! The page, from the command line: its address, and who gets in.

use std::{
    io::{Read, Write},
    net::{TcpListener, TcpStream},
};

use crate::harness::{Knack, finish, knack, until};

/// What a server answers to a request with these lines, the connection being closed after it.
fn answer(host: &str, request: &str) -> String {
    let port: u16 = host.rsplit_once(':').and_then(|(_, port)| port.parse().ok()).expect("a port");
    let mut stream = TcpStream::connect(("127.0.0.1", port)).expect("the page listens");
    let (first, headers) = request.split_once('\n').unwrap_or((request, ""));
    let headers: String = headers.lines().map(|line| format!("{line}\r\n")).collect();
    write!(stream, "{first} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n{headers}\r\n").expect("sent");
    let mut text = String::new();
    stream.read_to_string(&mut text).expect("an answer");
    text
}

#[test]
fn open_starts_a_node_and_its_address_opens_the_page_once() {
    let home = Knack::new("home");
    let opened = home.json(&["open", "--print"]);
    let process = opened["started"].as_u64().expect("a process");
    let link = opened["url"].as_str().expect("an address");
    let (host, path) = link.strip_prefix("http://").and_then(|link| link.split_once('/')).expect("a URL");
    assert!(host.starts_with("127.0.0.1:"), "{host}");

    assert!(answer(host, "GET /").starts_with("HTTP/1.1 401"));
    let tokenless = answer(host, "POST /api/v1/query\nContent-Length: 0");
    assert!(tokenless.starts_with("HTTP/1.1 401") && tokenless.contains(r#"{"error":"#), "{tokenless}");
    let first = answer(host, &format!("GET /{path}"));
    assert!(first.starts_with("HTTP/1.1 303") && !first.contains("set-cookie"), "{first}");
    let onward = first.lines().find_map(|line| line.strip_prefix("location: http://")?.split_once('/'));
    let (address, (host, second_path)) = (host, onward.expect("a second link"));
    let second = answer(host, &format!("GET /{second_path}"));
    let cookie = second.lines().find_map(|line| line.strip_prefix("set-cookie: ")).expect("a cookie");
    assert!(cookie.contains("HttpOnly") && !cookie.contains("Domain"), "{cookie}");
    for (host, path) in [(address, path), (host, second_path)] {
        let again = answer(host, &format!("GET /{path}"));
        assert!(again.starts_with("HTTP/1.1 401"), "a link is good for one visit");
    }

    let cookie = format!("Cookie: {}", cookie.split(';').next().expect("its value"));
    let (name, port) = host.split_once(':').expect("a port");
    for other in ["127.0.0.1", "localhost", "knack-0.localhost"] {
        for path in ["/", "/api/v1/status", "/open?x"] {
            let refusal = answer(&format!("{other}:{port}"), &format!("GET {path}\n{cookie}"));
            assert!(refusal.starts_with("HTTP/1.1 401") && !refusal.contains(name), "{refusal}");
        }
    }
    let twin = TcpListener::bind(format!("[::1]:{port}"));
    assert!(twin.is_err(), "no other server can take the session's host");
    let page = answer(host, &format!("GET /\n{cookie}"));
    assert!(page.starts_with("HTTP/1.1 200") && page.contains("What would you like to do?"), "{page}");
    assert!(page.contains("content-security-policy: default-src 'none'"), "{page}");
    let hide = |headers: &str| answer(host, &format!("POST /hide\n{cookie}\nContent-Length: 0\n{headers}"));
    assert!(hide("").starts_with("HTTP/1.1 403"));
    assert!(hide("Origin: http://evil.example").starts_with("HTTP/1.1 403"));
    assert!(hide(&format!("Origin: http://{host}")).starts_with("HTTP/1.1 303"));
    assert!(answer(host, &format!("GET /hide\n{cookie}")).starts_with("HTTP/1.1 404"), "GET changes nothing");

    let again = home.json(&["open", "--print"]);
    assert!(again["started"].is_null());
    let (_, path) = again["url"].as_str().and_then(|link| link.rsplit_once('/')).expect("a URL");
    let safari = "User-Agent: Mozilla/5.0 (Macintosh) AppleWebKit/605.1.15 Version/18.1 Safari/605.1.15";
    let way_on = answer(address, &format!("GET /{path}\n{safari}"));
    assert!(way_on.contains(&format!("href=\"http://{host}/open?")), "{way_on}");
    assert!(way_on.contains(&format!("127.0.0.1 {name}")) && !way_on.contains("set-cookie"), "{way_on}");
    crate::harness::machine::signal("TERM", u32::try_from(process).expect("a process id"));
    // A request that meets the node while it ends is cut off, and prints an error instead.
    until("the node to end", || (home.run(&["status", "--json"]).json()["running"] == false).then_some(()));
}

#[test]
fn a_node_without_a_page_says_so() {
    let mut home = Knack::new("home");
    home.up_with(&["--listen", "/ip4/127.0.0.1/tcp/0", "--no-page"]);
    let outcome = home.run(&["open", "--print"]);
    assert_eq!(outcome.code, Some(1), "{outcome:?}");
    assert!(outcome.stderr.contains("does not serve the web UI"), "{outcome:?}");
    let refused = home.run(&["node", "config", "set", "page.listen", "everywhere"]);
    assert_ne!(refused.code, Some(0), "{refused:?}");
}

#[test]
fn the_name_alone_says_what_to_do_next() {
    let said = finish(&mut knack()).ok().stdout;
    assert_eq!(said.lines().count(), 4, "{said}");
    assert!(said.starts_with("knack open"), "{said}");
}
