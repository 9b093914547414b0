//! Memory and start-up time of a `knack up` process that holds many people, and the time of commands on its home without a node.
//!
//! `cargo bench --bench memory [-- PEOPLE]`, on Linux. The measured node receives everybody from a second process over loopback.
//! `KNACK_BENCH_HOME` names a folder in which that second node's home is kept for the next run, for at most seven days.
//! `KNACK_BENCH_BINARY` names another `knack` to measure.

#[allow(dead_code, reason = "summaries are signed from their content here")]
#[path = "../protocol/tests/drafts.rs"]
mod drafts;
mod population;

use std::{
    env, fs,
    io::{BufRead, BufReader},
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    thread::sleep,
    time::{Duration, Instant},
};

use knackmesh::{Client, api::Exit, home::Home, node::now};
use knackmesh_protocol::{
    id::Id,
    limits::SUMMARY_BYTES_MAX,
    skill::{Level, SkillId, Tier},
    summary::{Backing, Content, Month, Selection, Terms},
    vocabulary::Vocabulary,
    wire,
};
use serde_json::Value;

use self::{
    drafts::{ClaimDraft, ContentDraft},
    population::{Person, Result},
};

const PEOPLE: usize = 100_000;
/// Searches of each kind: by occupation and by advert.
const SEARCHES: usize = 50;
const RUNS: usize = 15;
/// Before memory is read: the index finishes its merges.
const REST: Duration = Duration::from_secs(5);
/// After it has received everybody the node waits this long for its last commit.
const COMMIT: Duration = Duration::from_secs(21);
const RECEIVING_MAX: Duration = Duration::from_secs(900);
const COMMANDS: [&[&str]; 5] =
    [&["status"], &["doctor"], &["job", "list"], &["inquiry", "inbox"], &["withdraw"]];

fn main() -> Result<()> {
    let people = env::args().find_map(|argument| argument.parse().ok()).unwrap_or(PEOPLE);
    let (temporary, vocabulary) = (tempfile::tempdir()?, Vocabulary::standard());
    let path = |name: &str, default: PathBuf| env::var_os(name).map_or(default, PathBuf::from);
    let built = PathBuf::from(env!("CARGO_BIN_EXE_knack"));
    let source =
        Knack { binary: built.clone(), home: path("KNACK_BENCH_HOME", temporary.path().join("source")) };
    if !source.home.exists() {
        Client::init(&source.home)?;
        source.configure()?;
        let home = Home::find(Some(source.home.clone()))?;
        let bytes = population::fill(&home, &vocabulary, people, |person| content(person, &vocabulary))?;
        println!("summaries of {} bytes on average", bytes / people.max(1));
    }
    let binary = path("KNACK_BENCH_BINARY", built);
    let [empty, full] =
        ["empty", "full"].map(|name| Knack { binary: binary.clone(), home: temporary.path().join(name) });
    for knack in [&empty, &full] {
        knack.run(&["init"])?;
        knack.configure()?;
    }
    let advert = temporary.path().join("advert.txt");
    println!("{people} people; memory in MB (10^6 bytes); CPU time since the start of the process");
    println!(
        "{:<36}{:>9}{:>7}{:>7}{:>7}{:>9}{:>9}",
        "", "resident", "heap", "files", "peak", "ready s", "CPU s"
    );

    empty.up(&[])?.report("empty home")?;

    let sender = source.up(&[])?;
    let node = full.up(&["--bootstrap", &sender.address])?;
    let began = Instant::now();
    while full.summaries()? < people {
        if began.elapsed() > RECEIVING_MAX {
            return Err(format!("only {} summaries arrived", full.summaries()?).into());
        }
        sleep(Duration::from_secs(2));
    }
    drop(sender);
    sleep(COMMIT);
    node.report("received from the network")?;
    full.search(&vocabulary, &advert)?;
    node.report("  after searches")?;
    drop(node);
    println!("{:<36}{:>9} MB on disk", "  network/", bytes_in(&full.home.join("network"))? / 1_000_000);
    println!("{:<36}{:>9} MB on disk", "  index/", bytes_in(&full.home.join("index"))? / 1_000_000);

    let node = full.up(&[])?;
    node.report("restarted")?;
    full.search(&vocabulary, &advert)?;
    node.report("  after searches")?;
    drop(node);

    fs::remove_dir_all(full.home.join("index"))?;
    full.up(&[])?.report("restarted without its index")?;

    println!("\nwithout a node, median of {RUNS} runs in turns, in milliseconds");
    println!("{:<36}{:>9}{:>9}{:>7}", "", "empty", "full", "ratio");
    for command in COMMANDS {
        let mut times = [Vec::new(), Vec::new()];
        for _ in 0..RUNS {
            for (knack, times) in [&empty, &full].into_iter().zip(&mut times) {
                let began = Instant::now();
                knack.run(command)?;
                times.push(began.elapsed());
            }
        }
        let [empty, full] = times.map(|mut times| {
            times.sort_unstable();
            times[RUNS / 2].as_secs_f64() * 1e3
        });
        println!("{:<36}{empty:>9.0}{full:>9.0}{:>7.1}", command.join(" "), full / empty);
    }
    match full.summaries()? {
        counted if counted == people => Ok(()),
        counted => Err(format!("status counts {counted} summaries").into()),
    }
}

/// An occupation, an area and up to 4 to 10 of the occupation's skills, of which one in three is backed by one of 256 issuers.
fn content(person: &Person<'_>, vocabulary: &Vocabulary) -> Result<Content> {
    let random = |of: &SkillId| Id::of(&[person.view.seed().as_slice(), of.to_string().as_bytes()].concat());
    let occupation = person.occupation;
    let skills = vocabulary.essential(occupation).chain(vocabulary.optional(occupation));
    let mut ids: Vec<&SkillId> = skills.map(|skill| &skill.id).collect();
    ids.sort_by_cached_key(|id| random(id));
    ids.truncate(4 + usize::from(random(&occupation.id).0[0] % 7));
    let mut bare = vec![(occupation.id.clone(), Level::UNSTATED)];
    for id in ids {
        bare.push((id.clone(), (1 + random(id).0[31] % 5).try_into()?));
    }
    let mut selection = Selection::new(&[], &bare, vocabulary, &person.view);
    selection.set_place(Some(person.area), None);
    let terms = Terms { languages: vec!["de".parse()?, "en".parse()?], ..Terms::default() };
    let (content, _) = selection.content(terms, vocabulary)?;
    let mut claims = Vec::new();
    for (at, claim) in content.claims().iter().enumerate() {
        let commitment = random(claim.skill());
        let backing = Backing {
            issuer: format!("did:web:school{}.example", commitment.0[30]).parse()?,
            awarded: Month::of(now().minus_ms(u64::from(commitment.0[29]) * 7 * 86_400_000)),
            commitment,
        };
        let backing = (at % 3 == 1).then_some(backing);
        let tier = if backing.is_some() { Tier::Issuer } else { Tier::Claimed };
        claims.push(ClaimDraft { skill: claim.skill().clone(), level: claim.counted_level(), tier, backing });
    }
    let draft = ContentDraft {
        claims,
        headline: content.headline().into(),
        terms: content.terms().clone(),
        area: content.area(),
    };
    Ok(wire::decode(&wire::encode(&draft), SUMMARY_BYTES_MAX)?)
}

/// A program and a home.
struct Knack {
    binary: PathBuf,
    home: PathBuf,
}

impl Knack {
    fn command(&self) -> Command {
        let mut command = Command::new(&self.binary);
        command.arg("--home").arg(&self.home).stdin(Stdio::null());
        command
    }

    fn run(&self, arguments: &[&str]) -> Result<Vec<u8>> {
        let output = self.command().args(arguments).output()?;
        // A search that reached no other node says so by its exit code, and has results all the same.
        let is_alone = arguments.contains(&"query") && output.status.code() == Some(Exit::Network as i32);
        match output.status.success() || is_alone {
            true => Ok(output.stdout),
            false => Err(format!("{arguments:?}: {}", String::from_utf8_lossy(&output.stderr)).into()),
        }
    }

    fn json(&self, arguments: &[&str]) -> Result<Value> {
        Ok(serde_json::from_slice(&self.run(&[&["--json"], arguments].concat())?)?)
    }

    fn configure(&self) -> Result<()> {
        self.run(&["node", "config", "set", "keeping.replica", "full"])?;
        self.run(&["node", "config", "set", "network.upnp", "false"]).map(drop)
    }

    fn summaries(&self) -> Result<usize> {
        Ok(self.json(&["status"])?["index"]["summaries"].as_u64().ok_or("no count")?.try_into()?)
    }

    fn up(&self, arguments: &[&str]) -> Result<Node<'_>> {
        let (began, mut command) = (Instant::now(), self.command());
        command.args(["up", "--listen", "/ip4/127.0.0.1/tcp/0"]).args(arguments);
        let mut process = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
        let lines = BufReader::new(process.stdout.as_mut().ok_or("no output")?).lines();
        let printed: Vec<String> =
            lines.map_while(std::result::Result::ok).take_while(|line| line != "ready").collect();
        let mut node = Node { knack: self, process, address: String::new(), ready: began.elapsed() };
        node.address =
            printed.into_iter().find(|line| line.starts_with("/ip4/")).ok_or("the node did not start")?;
        Ok(node)
    }

    /// Searches for occupations from all over the taxonomy, by title and by an advert that lists their skills.
    fn search(&self, vocabulary: &Vocabulary, advert: &Path) -> Result<()> {
        let (occupations, mut found) = (vocabulary.occupations(), 0);
        for occupation in occupations.iter().step_by(occupations.len() / SEARCHES).take(SEARCHES) {
            let skills =
                vocabulary.essential(occupation).take(12).map(|skill| format!("- {}\n", skill.label));
            fs::write(
                advert,
                format!("{}\n\nRequirements:\n{}", occupation.label, skills.collect::<String>()),
            )?;
            let (title, advert) =
                (format!("title:\"{}\"", occupation.label), advert.to_str().ok_or("not UTF-8")?);
            for query in [&[title.as_str()][..], &["--role", advert]] {
                let report = self.json(&[&["query", "--deadline", "300ms"], query].concat())?;
                found += report["results"].as_array().map_or(0, Vec::len);
            }
        }
        if found == 0 { Err("the searches found nobody".into()) } else { Ok(()) }
    }
}

/// A running `knack up`, which is stopped when this is dropped.
struct Node<'a> {
    knack: &'a Knack,
    process: Child,
    address: String,
    ready: Duration,
}

impl Node<'_> {
    fn report(&self, name: &str) -> Result<()> {
        sleep(REST);
        let read = |file: &str| fs::read_to_string(format!("/proc/{}/{file}", self.process.id()));
        let (status, stat) = (read("status")?, read("stat")?);
        print!("{name:<38}");
        for field in ["VmRSS:", "RssAnon:", "RssFile:", "VmHWM:"] {
            let value = status.lines().find_map(|line| line.strip_prefix(field)).ok_or(field)?;
            print!("{:>7.0}", value.trim_end_matches("kB").trim().parse::<f64>()? * 1024.0 / 1e6);
        }
        // User and system time follow the state, in hundredths of a second (proc_pid_stat(5)).
        let times = stat.rsplit(") ").next().ok_or("no state")?.split(' ').skip(11).take(2);
        let ticks = times.map(str::parse::<f64>).sum::<std::result::Result<f64, _>>()?;
        println!("{:>9.2}{:>9.2}", self.ready.as_secs_f64(), ticks / 100.0);
        Ok(())
    }
}

impl Drop for Node<'_> {
    fn drop(&mut self) {
        if self.knack.run(&["down"]).is_err() {
            let _ = self.process.kill();
        }
        let _ = self.process.wait();
    }
}

fn bytes_in(dir: &Path) -> Result<u64> {
    let mut bytes = 0;
    for entry in fs::read_dir(dir)? {
        let path = entry?.path();
        bytes += if path.is_dir() { bytes_in(&path)? } else { path.metadata()?.len() };
    }
    Ok(bytes)
}
