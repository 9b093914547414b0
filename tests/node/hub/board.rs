//! A hub's job board, and postings over HTTP alone: the members are told no other address of the hub.

use std::{
    fs,
    io::{self, BufRead, BufReader, Read, Write},
    net::{Shutdown, TcpListener, TcpStream},
    thread,
};

use knackmesh_protocol::time::Day;
use serde_json::{Value, json};

use super::fixture;
use crate::{
    harness::{Knack, text, until, visitor::Visitor},
    notices::titles,
};

const HOSTILE: &str = "</script><script>alert(1)</script><!-- & \"quoted\"";
const JOB: &str = "Registered Nurse";

/// A hub behind a reverse proxy on loopback.
struct Site {
    hub: Knack,
    url: String,
}

impl Site {
    fn start(settings: &str) -> Site {
        let bind = || TcpListener::bind("127.0.0.1:0").expect("a port");
        let (front, mut hub) = (bind(), Knack::new("hub"));
        let url = format!("http://{}", front.local_addr().expect("an address"));
        let settings =
            format!("url = \"{url}\"\n{settings}\n[https]\nlisten = \"127.0.0.1:0\"\nbehind_proxy = true\n");
        fs::write(hub.home().join("hub.toml"), settings).expect("written");
        fixture::start_hub(&mut hub);
        let back = until("the site listens", || {
            Some(hub.talk().split_once("web server listens on ")?.1.split_once('\n')?.0.trim().to_owned())
        });
        let described = json!({ "peer_id": hub.status()["peer_id"], "addresses": [] }).to_string();
        thread::spawn(move || {
            for client in front.incoming().flatten() {
                let (back, described) = (back.clone(), described.clone());
                thread::spawn(move || pass_on(&client, &back, &described));
            }
        });
        Site { hub, url }
    }

    fn member(&self, name: &str, code: &str) -> Knack {
        let member = Knack::new(name);
        member.run(&["node", "config", "set", "fetch.allow_loopback", "true"]).ok();
        member.json(&["hub", "use", &format!("{}/join#{code}", self.url)]);
        member
    }

    fn employer(&self, code: &str) -> Knack {
        let employer = self.member("employer", code);
        let name = "Clinic <b>& Co</b>";
        employer.json(&["inquiry", "organisation", "--name", name, "--contact", "jobs@clinic.example"]);
        let advert = format!(
            "{JOB}, Bremen\n\nYour profile\n- Carry out wound care\n\nFull time\nSalary: EUR 3,900 a month\n\n{HOSTILE}\n"
        );
        fs::write(employer.file("advert.txt"), advert).expect("written");
        employer
    }

    /// The status and the body of a page.
    fn get(&self, path: &str, language: &str) -> (u16, String) {
        let mut stream = TcpStream::connect(self.url.trim_start_matches("http://")).expect("it listens");
        write!(
            stream,
            "GET {path} HTTP/1.1\r\nHost: hub\r\nAccept-Language: {language}\r\nConnection: close\r\n\r\n"
        )
        .expect("sent");
        let mut response = String::new();
        stream.read_to_string(&mut response).expect("a response");
        (
            response[9..12].parse().expect("a status"),
            response.split_once("\r\n\r\n").expect("a body").1.to_owned(),
        )
    }
}

fn pass_on(mut client: &TcpStream, back: &str, described: &str) -> io::Result<()> {
    let (mut reader, mut line) = (BufReader::new(client), String::new());
    reader.read_line(&mut line)?;
    if line.contains("/.well-known/") {
        reader.lines().map_while(Result::ok).take_while(|line| !line.is_empty()).for_each(drop);
        let length = described.len();
        let head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close";
        return write!(client, "{head}\r\nContent-Length: {length}\r\n\r\n{described}");
    }
    let mut server = TcpStream::connect(back)?;
    server.write_all(format!("{line}X-Forwarded-For: 127.0.0.1\r\n").as_bytes())?;
    thread::scope(|scope| {
        scope.spawn(|| io::copy(&mut reader, &mut &server));
        let copied = io::copy(&mut &server, &mut client);
        client.shutdown(Shutdown::Both).and(copied.map(drop))
    })
}

fn publish(employer: &Knack, more: &[&str]) -> crate::harness::Outcome {
    let closes = Day::in_utc(knackmesh::node::now().plus_ms(30 * 86_400_000)).to_string();
    employer.run(&[&["job", "publish", &employer.file("advert.txt"), "--until", &closes], more].concat())
}

#[test]
fn a_job_is_listed_read_shown_on_the_board_and_removed_with_no_node_but_the_hub() {
    let mut site = Site::start("");
    let (employer, reader) = (site.employer(""), site.member("reader", ""));
    assert!(publish(&employer, &[]).ok().stderr.contains("hosted at 127.0.0.1"));
    assert_eq!(titles(&reader, "role"), [JOB]);
    assert!(reader.run(&["job", "show", JOB, "--advert"]).ok().stdout.contains("wound care"));
    let key = text(&site.hub.json(&["hub", "jobs"])[0]["key"]);
    let path = format!("/jobs/{key}");
    assert_eq!(site.get(&path, "en").0, 404, "not without the employer's word");
    assert!(site.get("/jobs", "en").1.contains("No job is posted here"));

    assert_eq!(employer.run(&["job", "board", JOB]).ok().stdout.trim(), "waits for approval");
    assert_eq!(site.get(&path, "en").0, 404, "nor without the operator's");
    site.hub.json(&["hub", "jobs", "--approve", &key]);
    assert_eq!(employer.run(&["job", "board", JOB]).ok().stdout.trim(), format!("{}{path}", site.url));
    let (list, (status, page)) = (site.get("/jobs", "en").1, site.get(&path, "en"));
    let short = format!("/jobs/{}", &key[key.len() - 11..]);
    assert_eq!(site.get(&short, "en"), (status, page.clone()));
    assert!(
        list.contains(&short) && list.contains("Clinic &lt;b&gt;&amp; Co") && list.contains("(not verified)")
    );
    assert!(
        status == 200 && page.contains("its own statement") && page.contains("mailto:jobs@clinic.example"),
        "{page}"
    );
    assert_eq!([page.matches("<script").count(), page.matches("</script").count()], [1, 1], "{page}");
    assert!(!page.contains("<b>") && !page.contains("<!--") && page.contains("&lt;script&gt;alert(1)"));
    let script = page
        .split_once("application/ld+json\">")
        .expect("JSON-LD")
        .1
        .split_once("</script>")
        .expect("its end")
        .0;
    let posting: Value = serde_json::from_str(script).expect("JSON");
    for (pointer, value) in [
        ("/@type", json!("JobPosting")),
        ("/title", json!(JOB)),
        ("/hiringOrganization/name", json!("Clinic <b>& Co</b>")),
        ("/jobLocation/address/addressLocality", json!("Bremen")),
        ("/jobLocation/address/addressCountry", json!("DE")),
        ("/employmentType", json!("FULL_TIME")),
        ("/baseSalary/value/minValue", json!(3900.0)),
    ] {
        assert_eq!(posting.pointer(pointer), Some(&value), "{pointer}");
    }
    assert!(text(&posting["description"]).contains("<p>&lt;/script&gt;"));
    assert!(text(&posting["datePosted"]) < text(&posting["validThrough"]));
    // The heading differs where the phone app is built.
    let german = site.get(&path, "de").1;
    assert!(german.contains("So bewerben Sie sich") || german.contains("Andere Bewerbungswege"));
    assert_eq!([site.get("/jobs/%3Cb%3E", "en").0, site.get("/jobs?after=%00", "en").0], [404, 200]);
    employer.json(&["job", "board", JOB, "--off"]);
    assert_eq!([site.get(&path, "en").0, site.get(&short, "en").0], [404, 404]);
    assert!(!site.get("/jobs", "en").1.contains(&short));

    employer.json(&["job", "withdraw", JOB]);
    until("the reader misses the job", || titles(&reader, "role").is_empty().then_some(()));
    publish(&employer, &["--board"]).ok();
    let key = text(&site.hub.json(&["hub", "jobs"])[0]["key"]);
    assert_eq!(site.hub.json(&["hub", "jobs", "--remove", &key]), json!([]));
    let again = publish(&employer, &["--board"]);
    assert!(again.code == Some(5) && again.stderr.contains("operator has removed it"), "{}", again.stderr);
    assert!(!site.get("/jobs", "en").1.contains(JOB));

    site.hub.kill();
    let unreached = publish(&employer, &[]);
    assert!(unreached.code != Some(0) && unreached.stderr.contains("not posted"), "{}", unreached.stderr);
    until("the list is called partial", || {
        reader.run(&["job", "list"]).ok().stderr.contains("may be incomplete").then_some(())
    });
}

#[test]
fn the_web_ui_posts_to_the_board_and_says_when_the_hub_lacks_a_job() {
    let mut site = Site::start("");
    let (mut employer, mut reader) = (site.employer(""), site.member("reader", ""));
    employer.json(&["job", "save", &employer.file("advert.txt")]);
    fixture::start_member(&mut employer);
    let browser = Visitor::of(&employer);
    assert!(browser.get("/hire/1/post").contains("name=\"board\""));
    browser.post("/hire/1/post", "text=Join+our+ward.&closes=&board=on");
    let page = browser.get("/hire/1");
    assert!(page.contains("Posted until") && page.contains("has approved it"), "{page}");
    site.hub.json(&["hub", "jobs", "--approve", &text(&site.hub.json(&["hub", "jobs"])[0]["key"])]);
    employer.json(&["job", "board", JOB]);
    assert!(browser.get("/hire/1").contains("On the job board"));
    assert!(site.get("/jobs", "en").1.contains(JOB));
    fixture::start_member(&mut reader);
    let list = Visitor::of(&reader);
    until("the reader lists the job", || list.get("/jobs").contains(JOB).then_some(()));
    assert_eq!(reader.json(&["node", "peers"]), json!([]), "not over libp2p");

    site.hub.kill();
    browser.post("/hire/1/withdraw", "sure=yes");
    assert!(browser.get("/hire/1").contains("has not confirmed the withdrawal"));
    browser.post("/hire/1/post", "text=Join+our+ward.&closes=");
    let page = browser.get("/hire/1");
    assert!(page.contains("Not posted") && !page.contains("Posted until"), "{page}");
}

#[test]
fn a_members_only_hub_has_no_board_until_its_operator_turns_it_on() {
    let site = Site::start("audience = \"members\"");
    let link = text(&site.hub.json(&["hub", "invite"])["link"]);
    let employer = site.employer(link.split_once('#').expect("a code").1);
    let refused = publish(&employer, &["--board"]);
    assert!(refused.code == Some(5) && refused.stderr.contains("has no job board"), "{}", refused.stderr);
    let (status, page) = site.get("/jobs", "en");
    assert!(status == 404 && page.contains("no public job board"));
    assert_eq!(Site::start("audience = \"members\"\nboard = true").get("/jobs", "en").0, 200);
}

#[test]
fn the_board_shows_and_searches_the_words_of_an_advert() {
    let site = Site::start("");
    let employer = site.employer("");
    let post = |pay: &str| {
        let advert = format!(
            "Senior Accountant\nLocation: Leeds, UK\nSalary: {pay}\n\nJoin our bakery.\n\nQualifications\n\
             - Experience in month-end close\n- A CPA license is preferred\n"
        );
        fs::write(employer.file("advert.txt"), advert).expect("written");
        publish(&employer, &["--board"]).ok();
        let key = text(&site.hub.json(&["hub", "jobs"])[0]["key"]);
        site.hub.json(&["hub", "jobs", "--approve", &key]);
        assert!(site.get("/jobs", "en").1.contains(&format!("<b>{pay}</b>")));
        let page = site.get(&format!("/jobs/{key}"), "en").1;
        assert!(page.contains(r#""skills":["month-end close"]"#), "{page}");
        ["\"minValue\":40000", "\"maxValue\":40000"].map(|bound| page.contains(bound))
    };
    assert_eq!(post("from £40,000 a year"), [true, false]);
    assert_eq!(post("up to £40,000"), [false, true]);
    assert_eq!(post("circa £40,000"), [false, false]);
    let mut reader = site.member("reader", "");
    reader.up(&[]);
    let (browser, key) = (Visitor::of(&reader), text(&site.hub.json(&["hub", "jobs"])[0]["key"]));
    until("a member reads the same words", || {
        browser.get(&format!("/job?key={key}")).contains("<dd>circa £40,000").then_some(())
    });
    let finds = |words| site.get(&format!("/jobs?q={words}"), "en").1.contains("Senior Accountant");
    assert_eq!(
        ["CPA", "accounting", "Bakery+month-end", "akery", "CPA+welding"].map(finds),
        [true, true, true, false, false]
    );
}
