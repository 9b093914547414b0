//! `knack job matches` and its neighbours over 50,000 jobs: whole commands without and with a node, screens of the web UI, and
//! decoding and scoring every job for comparison.
//!
//! `KNACK_BENCH_JOBS` sets the number of jobs. `KNACK_BENCH_HOME` names a folder in which the home is kept for the next run; its
//! postings last a week.

use std::{
    error::Error,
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
    store::{Items, Published},
};
use knackmesh_node::api::jobs::ListHoldings;
use knackmesh_protocol::{
    growth::Need,
    id::{Id, NodeId},
    key::SecretKey,
    limits::{LEASE_MAX_MS, NOTICES_MAX},
    notice::{Announced, Notice, NoticeItem, Posting},
    place::{Hours, Town},
    posting::Details,
    role::{Role, RoleDraft},
    skill::{Level, SkillId, Tier},
    summary::Terms,
    terms::WorkMode,
    time::Day,
    vocabulary::{Occupation, Skill, Vocabulary, licence},
};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const EMPLOYERS: usize = 5_000;
const RUNS: usize = 5;
const TOP: usize = 20;
const OCCUPATION: &str = "nurse responsible for general care";

pub async fn run() -> Result<()> {
    let temporary = tempfile::tempdir()?;
    let folder =
        std::env::var_os("KNACK_BENCH_HOME").map_or_else(|| temporary.path().join("home"), PathBuf::from);
    let vocabulary = Vocabulary::standard();
    if !folder.exists() {
        let jobs = std::env::var("KNACK_BENCH_JOBS").map_or(Ok(NOTICES_MAX), |jobs| jobs.parse())?;
        fill(&folder, jobs, &vocabulary)?;
    }
    let (id, key) = compare(&folder, &vocabulary).await?;
    println!("\n| median of {RUNS} runs | wall time | CPU time of the command |\n|---|---|---|");
    commands(&folder, &id, "without a node")?;

    let mut node =
        knack(&folder).args(["up", "--listen", "/ip4/127.0.0.1/tcp/0"]).stdout(Stdio::piped()).spawn()?;
    let mut lines =
        BufReader::new(node.stdout.take().ok_or("no output")?).lines().map_while(std::result::Result::ok);
    lines.find(|line| line == "ready").ok_or("the node did not start")?;
    let measured = commands(&folder, &id, "with a node").and_then(|()| screens(&folder, &key));
    output(&folder, &["down"])?;
    node.wait()?;
    measured
}

/// Times both paths in this process, and returns the id and the key of the best job.
async fn compare(folder: &Path, vocabulary: &Vocabulary) -> Result<(String, String)> {
    let client = Client::open(folder)?;
    let (jobs, (holdings, _)) = (client.jobs(), client.call(ListHoldings {}).await?);
    let began = Instant::now();
    let matches = jobs.matches(None, &holdings, TOP, vocabulary).await?;
    let fast = began.elapsed();
    let board = jobs.board().await?;
    let ranked = board.ranked(None, &holdings, vocabulary);
    let fits: Vec<_> = ranked.iter().take(TOP).map(|job| job.fit(&holdings, vocabulary)).collect();
    let exhaustive = began.elapsed() - fast;
    assert_eq!(serde_json::to_value(matches.fits())?, serde_json::to_value(&fits)?);
    println!(
        "{} jobs, {} claims, the best {TOP}, from the store of a home without a node",
        ranked.len(),
        holdings.len()
    );
    let ratio = exhaustive.as_secs_f64() / fast.as_secs_f64();
    println!(
        "posting index {fast:.0?}; decoding and scoring every job {exhaustive:.0?}, {ratio:.0} times as long"
    );
    let best = fits.first().ok_or("no job is posted")?.notice;
    Ok((best.short_id(), board.key(best).ok_or("no key")?.to_string()))
}

fn commands(folder: &Path, id: &str, condition: &str) -> Result<()> {
    for arguments in [&["job", "matches"][..], &["job", "demand"], &["job", "gap", id]] {
        time(&format!("`knack {}`, {condition}", arguments.join(" ")), || {
            output(folder, arguments).map(drop)
        })?;
    }
    Ok(())
}

fn screens(folder: &Path, key: &str) -> Result<()> {
    let link = output(folder, &["open", "--print"])?;
    let (host, path) = link.trim().trim_start_matches("http://").split_once('/').ok_or("no address")?;
    let first = get(host, &format!("/{path}"), "")?;
    let onward = first.lines().find_map(|line| line.strip_prefix("location: http://")?.split_once('/'));
    let (host, path) = onward.ok_or("no second link")?;
    let second = get(host, &format!("/{path}"), "")?;
    let cookie = second
        .lines()
        .find_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next())
        .ok_or("no cookie")?;
    for path in ["/home", "/jobs", "/jobs?q=nurse&from=20", &format!("/job?key={key}")] {
        time(path, || match get(host, path, cookie)? {
            response if response.starts_with("HTTP/1.1 200") => Ok(()),
            response => Err(format!("{path}: {}", response.lines().next().unwrap_or_default()).into()),
        })?;
    }
    Ok(())
}

fn time(what: &str, work: impl Fn() -> Result<()>) -> Result<()> {
    let (mut walls, mut cpus) = (Vec::new(), Vec::new());
    for _ in 0..RUNS {
        let (cpu, began) = (children_cpu_ms()?, Instant::now());
        work()?;
        walls.push(began.elapsed().as_millis());
        cpus.push(children_cpu_ms()? - cpu);
    }
    let first = walls[0];
    walls.sort_unstable();
    cpus.sort_unstable();
    println!("| {what} | {} ms (first {first}) | {} ms |", walls[RUNS / 2], cpus[RUNS / 2]);
    Ok(())
}

/// The user and system time of the commands that have ended (Linux, in ticks of 10 ms).
fn children_cpu_ms() -> Result<u64> {
    let stat = std::fs::read_to_string("/proc/self/stat")?;
    let fields = stat.rsplit(") ").next().unwrap_or_default().split(' ');
    fields.skip(13).take(2).map(|ticks| Ok(10 * ticks.parse::<u64>()?)).sum()
}

fn knack(home: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_knack"));
    command.arg("--home").arg(home).stderr(Stdio::null());
    command
}

fn output(home: &Path, arguments: &[&str]) -> Result<String> {
    let output = knack(home).args(arguments).stderr(Stdio::piped()).output()?;
    if !output.status.success() {
        return Err(format!("{arguments:?}: {}", String::from_utf8_lossy(&output.stderr)).into());
    }
    Ok(String::from_utf8(output.stdout)?)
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

/// A nurse in Bremen with 30 claims, and jobs of all occupations in German towns.
fn fill(folder: &Path, jobs: usize, vocabulary: &Vocabulary) -> Result<()> {
    Client::init(folder)?;
    let mut market = Market::new(vocabulary);
    let (items, _) = Items::open(&Home::find(Some(folder.to_owned()))?, &Published::default())?;
    for number in 0..u32::try_from(jobs)? {
        items.keep_notice(&market.job(number)?)?;
    }
    items.flush()?;
    drop(items);

    let nurse = vocabulary.occupations().iter().find(|one| one.label == OCCUPATION).ok_or("no nurse")?;
    let skills = vocabulary.essential(nurse).step_by(2).take(21).chain(market.common.iter().copied().take(8));
    let claims: Vec<String> =
        skills.map(|skill| &skill.id).chain([&nurse.id]).map(|id| format!("--claim={id}=3")).collect();
    let place = ["profile", "--town", "Bremen", "--travel", "50"];
    output(folder, &place.into_iter().chain(claims.iter().map(String::as_str)).collect::<Vec<_>>())?;
    output(folder, &["node", "config", "set", "network.upnp", "false"]).map(drop)
}

/// Seeded job postings.
struct Market<'v> {
    vocabulary: &'v Vocabulary,
    /// The skills that most occupations need.
    common: Vec<&'v Skill>,
    towns: Vec<Town>,
    drawn: u64,
}

impl<'v> Market<'v> {
    fn new(vocabulary: &'v Vocabulary) -> Self {
        let mut common: Vec<&Skill> =
            vocabulary.occupations().iter().flat_map(|one| vocabulary.essential(one)).collect();
        common.sort_by_key(|skill| (skill.idf, &skill.id));
        common.dedup_by_key(|skill| &skill.id);
        common.truncate(40);
        let towns = Town::all().filter(|town| town.region().as_str() == "DE").collect();
        Market { vocabulary, common, towns, drawn: 0 }
    }

    fn below(&mut self, end: usize) -> usize {
        self.drawn += 1;
        let hash = Id::of(&self.drawn.to_le_bytes()).0;
        u32::from_le_bytes([hash[0], hash[1], hash[2], hash[3]]) as usize % end
    }

    /// Any of ESCO's, some much more often than others. One job in 50 is for a nurse.
    fn occupation(&mut self) -> &'v Occupation {
        let all = self.vocabulary.occupations();
        let nurse = (self.below(50) == 0).then(|| all.iter().find(|one| one.label == OCCUPATION)).flatten();
        let end = 1 + self.below(all.len());
        nurse.unwrap_or(&all[self.below(end)])
    }

    /// The occupation, its licence, a common skill and five of its own are required; five more are preferred.
    fn needs(&mut self, occupation: &'v Occupation) -> Result<(Vec<Need>, Vec<Need>)> {
        let vocabulary = self.vocabulary;
        let own = vocabulary.essential(occupation).chain(vocabulary.optional(occupation));
        let mut skills: Vec<&SkillId> = own.map(|skill| &skill.id).collect();
        let common = self.below(self.common.len());
        let common = &self.common[common].id;
        skills.retain(|id| *id != common);
        skills.sort();
        skills.dedup();
        let licence = licence::all().iter().find(|one| one.occupations.contains(&occupation.id));
        let ids = [&occupation.id, common].into_iter().chain(licence.map(|one| &one.id));
        let (mut must, mut nice) = (ids.cloned().map(Need::of).collect::<Vec<_>>(), Vec::new());
        for at in 0..10.min(skills.len() / 2) {
            let (count, level) = (1 + self.below(4) / 3, Level::try_from([1, 1, 3, 4][self.below(4)])?);
            let mut any_of: Vec<SkillId> =
                (0..count).map(|_| skills.swap_remove(self.below(skills.len())).clone()).collect();
            let need = Need::new(any_of.remove(0), any_of, level, Tier::Claimed)?;
            if at < 5 { must.push(need) } else { nice.push(need) }
        }
        Ok((must, nice))
    }

    fn job(&mut self, number: u32) -> Result<NoticeItem> {
        let (occupation, employer, town) =
            (self.occupation(), self.below(EMPLOYERS), self.below(self.towns.len()));
        let (root, (must, nice)) = (
            SecretKey::from_seed(Id::of(format!("employer {employer}").as_bytes()).0),
            self.needs(occupation)?,
        );
        let mut details = Details {
            organisation: Some(format!("Employer {employer} GmbH")),
            contact: Some(format!("jobs@employer-{employer}.example")),
            ..Details::default()
        };
        (details.town_id, details.hours) = (Some(self.towns[town].id()), Some(Hours::PartTime));
        details.posted = Some(now().minus_ms(60_000 * self.below(40_000) as u64));
        details.closes = Some(Day::in_utc(now().plus_ms(4 * LEASE_MAX_MS)));
        (details.node, details.retention_days) = (Some(NodeId::of(&root.public())), Some(180));
        details.text = Some(Id::of(&number.to_le_bytes()));
        let modes = vec![if self.below(10) == 0 { WorkMode::Remote } else { WorkMode::Onsite }];
        let draft = RoleDraft {
            title: occupation.label.clone(),
            must,
            nice,
            terms: Terms { region: Some(self.towns[town].region()), modes, ..Terms::default() },
            apply: Some(format!("https://employer-{employer}.example/jobs/{number}")),
            ..RoleDraft::default()
        };
        let role = Posting { content: Announced::Role(Box::new(Role::try_from(draft)?)), details };
        Ok(NoticeItem::Notice(Notice::sign(role, &root, &root.of_notice(number), 1, LEASE_MAX_MS, now())?))
    }
}
