//! A hub's feeds and its operator's jobs, by a script and on real sockets. All are samples.

use std::{
    io::{BufRead, BufReader, Write},
    net::TcpListener,
};

use serde_json::json;

use super::script::{Script, Story};
use crate::harness::Knack;

const FEED: &str =
    r#"[{"id":"1","text":"Cook","hostedUrl":"https://inn.example/1","categories":{"location":"Leeds"}}]"#;

/// The URL of a feed that is served once, and is gone afterwards.
fn serve_feed() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let url = format!("http://{}/jobs", listener.local_addr().expect("an address"));
    std::thread::spawn(move || {
        for (status, mut stream) in ["200 OK", "404 Not Found"].into_iter().zip(listener.incoming().flatten())
        {
            BufReader::new(&stream).lines().map_while(Result::ok).find(String::is_empty).expect("a request");
            let response = format!("HTTP/1.1 {status}\r\nContent-Length: {}\r\n\r\n{FEED}", FEED.len());
            stream.write_all(response.as_bytes()).expect("sent");
        }
    });
    url
}

#[test]
fn a_script_fills_the_board_and_empties_it() {
    let mut hub = Knack::new("hub");
    hub.up_with(&["--hub", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    let (mut script, new) = (Script::of(&hub), json!({ "url": serve_feed(), "employer": "Sample Inn" }));
    hub.json(&["node", "config", "set", "fetch.allow_loopback", "false"]);
    script.refused("post", "board/feeds", &new);
    hub.json(&["node", "config", "set", "fetch.allow_loopback", "true"]);
    let feed = json!({ "feed": script.post("board/feeds", new)["id"] });
    assert_eq!(script.post("board/feeds/read", feed.clone())["failure"]["code"], "feed_unreachable");
    assert_eq!(script.get("board/feeds"), hub.json(&["hub", "feed"]));
    assert_eq!(hub.json(&["hub", "jobs"])[0]["organisation"], "Sample Inn");
    assert_eq!(script.post("board/feeds/remove", feed), json!([]));

    let job = |link: &str| json!({ "employer": "Sample Forge", "apply_url": link, "advert": "Welder", "town": "Bremen" });
    script.refused("post", "board/jobs", &job("ftp://forge.example/7"));
    let key = script.post("board/jobs", job("https://forge.example/7"))["key"].clone();
    assert_eq!(script.post("board/jobs", job("https://forge.example/7"))["key"], key);
    script.post("board/jobs/close", json!({ "posting": key }));
    assert_eq!(hub.json(&["hub", "jobs"]), json!([]));
    Story::Board.assert_covered(&[&script]);
}
