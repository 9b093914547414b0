//! How long each screen of the web UI takes in a home with 10,000 credentials and 100,000 summaries of sample people.
//!
//! `KNACK_BENCH_HOME` names a folder in which the home is kept for the next run.

mod population;

use std::{
    io::{BufRead, BufReader, Read, Write},
    net::TcpStream,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Instant,
};

use knackmesh::{
    Client,
    home::Home,
    node::now,
    store::{KeptCredential, Store},
};
use knackmesh_protocol::{
    credential::{
        Format, Signer,
        open_badge::{AlignedSkill, Issuance},
    },
    key::{SecretKey, SigningKey},
    skill::Level,
    summary::{Selection, Terms},
    vocabulary::Vocabulary,
};

use self::population::Result;

const CREDENTIALS: usize = 10_000;
const SUMMARIES: usize = 100_000;
const RUNS: usize = 9;
const ADVERT: &str = "tests/page/cases/job-nurse.txt";
/// More people match it than a job keeps.
const COMMON_ADVERT: &str = "Secondary school teacher\n\nRequirements\n- Apply teaching strategies\n- Assess students\n- Curriculum objectives\n";
const PATHS: &str = "/home /profile /others-see /jobs /inbox /seen-by /hire /hire/1?since=0 /hire/2?since=0 \
    /hire/2?since=0&page=20 /hire/2?since=0&meets=1&sort=nearest /find /shortlist /our-organisation \
    /certificates /recipients /announce /courses /settings /tools /suggest?people=1&q=wou /places?q=brem";

fn main() -> Result<()> {
    let temporary = tempfile::tempdir()?;
    let folder =
        std::env::var_os("KNACK_BENCH_HOME").map_or_else(|| temporary.path().join("home"), PathBuf::from);
    if !folder.exists() {
        Client::init(&folder)?;
        let (home, vocabulary) = (Home::find(Some(folder.clone()))?, Vocabulary::standard());
        fill_wallet(&home, &vocabulary)?;
        fill_summaries(&home, &vocabulary)?;
        knack(&folder).args(["node", "config", "set", "keeping.replica", "full"]).output()?;
        knack(&folder).args(["node", "config", "set", "network.upnp", "false"]).output()?;
    }
    let mut node =
        knack(&folder).args(["up", "--listen", "/ip4/127.0.0.1/tcp/0"]).stdout(Stdio::piped()).spawn()?;
    let mut lines =
        BufReader::new(node.stdout.take().ok_or("no output")?).lines().map_while(std::result::Result::ok);
    lines.find(|line| line == "ready").ok_or("the node did not start")?;
    let measured = measure(&folder);
    knack(&folder).arg("down").output()?;
    node.wait()?;
    measured
}

fn knack(home: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_knack"));
    command.arg("--home").arg(home).stderr(Stdio::null());
    command
}

fn fill_wallet(home: &Home, vocabulary: &Vocabulary) -> Result<()> {
    let (store, subject) = (Store::open(home)?, home.keys()?.root.did());
    let signer = Signer::of_key(SigningKey::from(SecretKey::from_seed([1; 32])));
    for (n, skill) in vocabulary.skills().iter().take(500).cycle().take(CREDENTIALS).enumerate() {
        let issuance = Issuance {
            nonce: (n as u128).to_le_bytes(),
            issuer: signer.controller().clone(),
            issuer_name: Some("Sample school".into()),
            subject: subject.clone(),
            name: format!("Course {n}"),
            description: "A sample course".into(),
            criteria: None,
            skills: vec![AlignedSkill {
                skill: skill.id.clone(),
                label: skill.label.clone(),
                framework: None,
            }],
            level: Level::UNSTATED,
            valid_from: now(),
            valid_until: None,
            offsets: Default::default(),
            status: Vec::new(),
        };
        let credential = issuance.sign(&signer, Format::Jcs, now())?;
        let kept =
            KeptCredential { text: credential.text().to_owned(), imported: now(), badge: None, copy: None };
        store.put_credential(&credential.id(), &kept)?;
    }
    Ok(store.flush()?)
}

/// Each person has one of ESCO's occupations and four of its essential skills.
fn fill_summaries(home: &Home, vocabulary: &Vocabulary) -> Result<()> {
    population::fill(home, vocabulary, SUMMARIES, |person| {
        let skills = vocabulary.essential(person.occupation).take(4).map(|skill| skill.id.clone());
        let ids = skills.chain([person.occupation.id.clone()]);
        let claims: Vec<_> = ids.map(|id| (id, Level::UNSTATED)).collect();
        let mut selection = Selection::new(&[], &claims, vocabulary, &person.view);
        selection.set_place(Some(person.area), None);
        Ok(selection.content(Terms::default(), vocabulary)?.0)
    })
    .map(drop)
}

fn measure(home: &Path) -> Result<()> {
    if !knack(home).args(["job", "save", ADVERT]).output()?.status.success() {
        return Err("the job was not saved".into());
    }
    let advert = home.join("advert.txt");
    std::fs::write(&advert, COMMON_ADVERT)?;
    let saved = knack(home).args(["--json", "job", "save"]).arg(advert).output()?.stdout;
    println!(
        "job 2 has {} matches",
        serde_json::from_slice::<serde_json::Value>(&saved)?["counts"]["matches"]
    );
    let link = String::from_utf8(knack(home).args(["open", "--print"]).output()?.stdout)?;
    let (host, path) = link.trim().trim_start_matches("http://").split_once('/').ok_or("no address")?;
    let first = get(host, &format!("/{path}"), "")?;
    let onward = first.lines().find_map(|line| line.strip_prefix("location: http://")?.split_once('/'));
    let (host, path) = onward.ok_or("no second link")?;
    let second = get(host, &format!("/{path}"), "")?;
    let cookie = second
        .lines()
        .find_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next())
        .ok_or("no cookie")?;
    println!("{CREDENTIALS} credentials, {SUMMARIES} summaries, {RUNS} requests each, in milliseconds");
    for path in PATHS.split_whitespace() {
        let mut times = Vec::new();
        for _ in 0..RUNS {
            let began = Instant::now();
            let response = get(host, path, cookie)?;
            times.push(began.elapsed().as_millis());
            if !response.starts_with("HTTP/1.1 200") {
                return Err(format!("{path}: {}", response.lines().next().unwrap_or_default()).into());
            }
        }
        let first = times[0];
        times.sort_unstable();
        println!("{path:<38} median {:>5}  first {first:>5}", times[RUNS / 2]);
    }
    Ok(())
}

fn get(host: &str, path: &str, cookie: &str) -> Result<String> {
    // Only browsers resolve the session's host.
    let port: u16 = host.rsplit_once(':').ok_or("no port")?.1.parse()?;
    let mut stream = TcpStream::connect(("127.0.0.1", port))?;
    write!(stream, "GET {path} HTTP/1.1\r\nHost: {host}\r\nCookie: {cookie}\r\nConnection: close\r\n\r\n")?;
    let mut response = String::new();
    stream.read_to_string(&mut response)?;
    Ok(response)
}
