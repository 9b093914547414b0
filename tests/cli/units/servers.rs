//! What the HTTP servers admit: hosts, connections, bodies, secrets and tokens.

use std::{
    fs,
    net::{IpAddr, Ipv4Addr, SocketAddr},
    sync::{Arc, atomic::Ordering},
};

use axum::{
    extract::{ConnectInfo, FromRequestParts},
    http::{HeaderMap, HeaderName, HeaderValue, Method, Request, header},
};
use knackmesh_http::internals::*;
use knackmesh_http::page::{Door, tokens::*};
use knackmesh_node::{api::InviteOrder, clock::now, home::Home};
use knackmesh_protocol::{credential::Recognition, limits::PAGE_LINK_TTL_MS, time::Timestamp};
use proptest::{prelude::*, test_runner::RngSeed};

#[test]
fn addresses_and_known_names_are_ours() {
    let hosts = Hosts(Arc::new(vec!["localhost".to_owned(), "school.example".to_owned()]));
    let ours = |host: &str| {
        let mut headers = HeaderMap::new();
        headers.insert(header::HOST, HeaderValue::from_str(host).unwrap());
        hosts.include(&headers)
    };
    for host in ["127.0.0.1", "127.0.0.1:8080", "[::1]:8080", "localhost:1", "LocalHost", "school.example"] {
        assert!(ours(host), "{host}");
    }
    for host in
        ["evil.example", "evil.example:8080", "localhost.evil.example", "127.0.0.1.evil.example", "", "a b"]
    {
        assert!(!ours(host), "{host}");
    }
    assert!(!hosts.include(&HeaderMap::new()));
}

#[tokio::test]
async fn whom_the_home_recognises_for_some_skills_the_server_does_for_no_more() {
    let folder = tempfile::tempdir().unwrap();
    let client = knackmesh::Client::init(folder.path()).unwrap();
    let entry =
        knackmesh::client::trust::Entry { name: None, skills: vec!["rust".to_owned()], distrusted: false };
    let report = client.trust().add("did:web:a.example".parse().unwrap(), entry).await.unwrap();
    let row = &report.entries[0];
    let trust = client.trust().verifier_list().await.unwrap();
    assert_eq!(trust.recognition(&row.issuer, &row.skills[0]), Recognition::Listed);
    assert_eq!(trust.recognition(&row.issuer, &"urn:s:sql".parse().unwrap()), Recognition::Unlisted);
}

#[test]
fn one_address_group_cannot_take_every_connection() {
    let capacity = Capacity { connections: 3, per_group: 2, lifetime: None, refused: Arc::default() };
    let counted = Counted { capacity, counts: Arc::default() };
    let admit = |address: [u8; 4]| counted.admit(address.into());
    let mut held = vec![admit([192, 0, 2, 1]), admit([192, 0, 2, 2])];
    assert!(admit([192, 0, 2, 3]).is_none());
    assert!(counted.admit(Ipv4Addr::new(192, 0, 2, 3).to_ipv6_mapped().into()).is_none());
    held.push(admit([198, 51, 100, 1]));
    assert!(held.iter().all(Option::is_some));
    assert!(admit([203, 0, 113, 1]).is_none());
    assert_eq!(counted.capacity.refused.load(Ordering::Relaxed), 3);
    held.clear();
    assert!(lock(&counted.counts).by_group.is_empty());
    let local = [[127, 0, 0, 1]; 3].map(admit);
    assert!(local.iter().all(Option::is_some));
}

fn address(is_behind_proxy: bool, forwarded: &[&str]) -> Option<IpAddr> {
    let request = Request::builder()
        .extension(BehindProxy(is_behind_proxy))
        .extension(ConnectInfo(SocketAddr::from(([127, 0, 0, 1], 1))));
    let request = forwarded.iter().fold(request, |request, line| request.header("x-forwarded-for", *line));
    let (mut parts, ()) = request.body(()).unwrap().into_parts();
    futures::executor::block_on(ClientAddress::from_request_parts(&mut parts, &())).ok().map(|found| found.0)
}

#[test]
fn the_header_counts_only_behind_a_proxy_and_is_required_there() {
    assert_eq!(address(false, &["192.0.2.1"]), Some([127, 0, 0, 1].into()));
    assert_eq!(address(true, &["192.0.2.1:4711"]), Some([192, 0, 2, 1].into()));
    assert_eq!(address(true, &[]), None);
    assert_eq!(address(true, &["192.0.2.1, unknown"]), None);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(37), ..ProptestConfig::default() })]

    #[test]
    fn a_client_cannot_choose_its_address(claimed in "[ -~]{0,40}", real: [u8; 4]) {
        let real = IpAddr::from(real);
        let (appended, own_line) = (format!("{claimed}, {real}"), real.to_string());
        prop_assert_eq!(address(true, &[appended.as_str()]), Some(real));
        prop_assert_eq!(address(true, &[claimed.as_str(), own_line.as_str()]), Some(real));
    }
}

#[test]
fn one_group_takes_a_part_of_the_buffer_and_small_requests_always_pass() {
    const MIB: usize = 1024 * 1024;
    let buffer = Buffer::default();
    let fill = |subnet| -> Vec<_> {
        (0..100).filter_map(|host| buffer.take([192, 0, subnet, host].into(), MIB)).collect()
    };
    let taken = [1, 2, 3].map(fill);
    assert_eq!(taken.each_ref().map(Vec::len), [32, 32, 0]);
    assert!(buffer.take([192, 0, 1, 1].into(), 0).is_some());
    drop(taken);
    assert!(buffer.lock().is_empty());
}

#[test]
fn a_public_url_has_a_host_and_nothing_after_its_path() {
    for (url, host) in [
        ("https://school.example", Some("school.example")),
        ("http://127.0.0.1:8080/api", Some("127.0.0.1")),
        ("https://[::1]:8443", Some("::1")),
        ("ftp://school.example", None),
        ("https://school.example?a", None),
        ("https://school.example#a", None),
        ("school.example", None),
        ("", None),
    ] {
        assert_eq!(host_of(url).as_deref(), host, "{url}");
    }
}

#[test]
fn bodies_say_what_is_ordered_and_nothing_unknown() {
    let question = br#"{ "ranks": [1], "role": "Nurse", "contact": "a@b.example" }"#;
    let asked = InviteOrder::from(json::<Question>(question).unwrap());
    assert_eq!((asked.reply_by_ms, asked.ranks), (7 * 24 * 3600 * 1000, vec![1]));
    assert_eq!(json::<Number>(br#"{ "number": 3 }"#).unwrap().number, 3);
    assert!(json::<Question>(b"{}").is_err());
    assert!(json::<Number>(br#"{ "number": 3, "now": true }"#).is_err());
    assert!(json::<Yes>(b"[]").is_err());
}

fn sent(texts: &[String]) -> Vec<String> {
    let notes = Notes::default();
    texts.iter().for_each(|text| notes.add(text));
    serde_json::from_str(notes.header().unwrap().to_str().unwrap()).unwrap()
}

#[test]
fn any_text_arrives_as_it_is_and_what_does_not_fit_is_counted() {
    assert_eq!(Notes::default().header(), None);
    let texts = ["a\r\nSet-Cookie: x", "\"Größe\" \\ 😀\u{7f}\0", ""].map(String::from);
    assert_eq!(sent(&texts), texts);
    let texts = ["x".repeat(NOTES_BYTES_MAX), "short".to_owned()];
    assert_eq!(sent(&texts), ["short", "notes that did not fit: 1"]);
}

#[test]
fn a_secret_is_good_for_one_purpose_for_a_while_at_its_own_door() {
    let address = "127.0.0.1:8090".parse().unwrap();
    let (door, other) = (Door::new(address).unwrap(), Door::new(address).unwrap());
    let now = Timestamp::from_unix_ms(1_800_000_000_000);
    let link = door.secret(For::Link, now).unwrap();
    let until = door.until(For::Link, &link, now).unwrap();
    assert_eq!(until, now.plus_ms(PAGE_LINK_TTL_MS));
    assert_eq!(door.until(For::Link, &link, until), None, "it has ended");
    assert_eq!(door.until(For::Session, &link, now), None);
    assert_eq!(other.until(For::Link, &link, now), None);
    let later = link.replacen(&format!("{:x}", until.unix_ms()), &format!("{:x}", until.unix_ms() + 1), 1);
    assert_ne!(later, link);
    for wrong in [later.as_str(), "", "-", "--", &link[..link.len() - 1], &link[1..]] {
        assert_eq!(door.until(For::Link, wrong, now), None, "{wrong}");
    }
    let used = Used::default();
    assert!(used.first(&link, until, now) && !used.first(&link, until, now));
}

fn headers(pairs: &[(&'static str, &str)]) -> HeaderMap {
    pairs.iter().map(|(name, value)| (HeaderName::from_static(name), value.parse().unwrap())).collect()
}

#[test]
fn what_changes_something_comes_from_this_very_page() {
    let host = ("host", "127.0.0.1:8090");
    let from = |origin| is_from_here(&Method::POST, &headers(&[host, ("origin", origin)]));
    assert!(from("http://127.0.0.1:8090"));
    for origin in [
        "http://127.0.0.1:8091",
        "http://localhost:8090",
        "https://127.0.0.1:8090",
        "http://127.0.0.1:8090.evil.example",
        "null",
        "",
    ] {
        assert!(!from(origin), "{origin}");
    }
    assert!(!is_from_here(&Method::POST, &headers(&[host])), "a browser names the origin of each POST");
    assert!(!is_from_here(&Method::POST, &headers(&[("origin", "http://127.0.0.1:8090")])));
}

#[test]
fn another_site_may_lead_here_and_load_nothing() {
    let get = |site, mode| {
        is_from_here(&Method::GET, &headers(&[("sec-fetch-site", site), ("sec-fetch-mode", mode)]))
    };
    assert!(get("same-origin", "cors") && get("none", "navigate") && get("cross-site", "navigate"));
    assert!(!get("cross-site", "no-cors") && !get("same-site", "cors"));
    assert!(is_from_here(&Method::GET, &HeaderMap::new()), "no browser");
}

#[test]
fn a_browser_is_known_by_the_cookie_of_this_port_at_the_secret_host() {
    let door = Door::new("127.0.0.1:8090".parse().unwrap()).unwrap();
    let secret = door.secret(For::Session, now()).unwrap();
    let known_at =
        |host: &str, cookies: &str| is_known(&headers(&[("host", host), ("cookie", cookies)]), &door);
    let known = |cookies: &str| known_at(door.origin().trim_start_matches("http://"), cookies);
    assert!(!known_at("127.0.0.1:8090", &format!("knack-8090={secret}")));
    assert!(known(&format!("knack-8091=x; knack-8090={secret}")));
    let link = door.secret(For::Link, now()).unwrap();
    for cookies in
        ["", "knack-8090", "knack-8090=", &format!("knack-8091={secret}"), &format!("knack-8090={link}")]
    {
        assert!(!known(cookies), "{cookies}");
    }
}

#[test]
fn a_token_does_what_it_may_until_it_is_removed() {
    let dir = tempfile::tempdir().unwrap();
    let home = Home::find(Some(dir.path().to_owned())).unwrap();
    assert_eq!(permissions(&home, ""), None);
    let first = make(&home, "report", &[Permission::Read]).unwrap();
    assert_eq!(permissions(&home, &first), Some(vec![Permission::Read]));
    let second = make(&home, "report", &[Permission::Query]).unwrap();
    assert_eq!(
        (permissions(&home, &first), permissions(&home, &second)),
        (None, Some(vec![Permission::Query]))
    );
    assert!(!fs::read_to_string(file(&home)).unwrap().contains(&second));
    assert!(remove(&home, "report").unwrap() && !remove(&home, "report").unwrap());
    assert_eq!(permissions(&home, &second), None);
}

#[test]
fn a_stored_token_has_exactly_the_permissions_that_it_was_given() {
    let dir = tempfile::tempdir().unwrap();
    let home = Home::find(Some(dir.path().to_owned())).unwrap();
    let token = |text: &str| {
        let (since, hash) = ("2026-01-01T00:00:00Z", hash(text).to_hex().to_string());
        serde_json::json!({ "name": text, "may": ["publish"], "since": since, "hash": hash })
    };
    let (mut earlier, mut later) = (token("earlier"), token("later"));
    earlier["may_issue"] = true.into();
    later["may_also"] = ["trust", "unknown"].as_slice().into();
    fs::write(file(&home), serde_json::to_vec(&[earlier, later]).unwrap()).unwrap();
    for permission in Permission::ALL {
        let text = make(&home, "new", &[*permission]).unwrap();
        assert_eq!(permissions(&home, &text), Some(vec![*permission]));
    }
    assert_eq!(permissions(&home, "earlier"), Some(vec![Permission::Publish, Permission::Issue]));
    assert_eq!(permissions(&home, "later"), Some(vec![Permission::Publish, Permission::Trust]));
}

#[test]
fn a_flood_of_keys_neither_refuses_a_new_one_nor_frees_one_that_is_used_up() {
    let (throttle, hour) = (Throttle::default(), std::time::Duration::from_secs(3600));
    assert_eq!((0..9).filter(|_| throttle.take("guessed", 5, hour)).count(), 5);
    let flood = 0..2 * knackmesh_protocol::limits::SIGN_INS_MAX;
    assert!(flood.into_iter().all(|number| throttle.take(&number.to_string(), 5, hour)));
    assert!(!throttle.take("guessed", 5, hour));
}
