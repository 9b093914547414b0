//! The demonstration: the whole job on one machine, from issuing credentials to a verified, ranked answer.
//!
//! Every participant is a real node with keys, home and sockets of its own on loopback; they talk through the network and
//! nothing else. The demonstration knows its cast by name, which the network does not; at its end it compares what the
//! employer was shown with what must have come out, and fails when they differ.

mod backdated;
mod growing;
mod hiring;
mod inquiries;
pub(crate) mod offline;
pub mod sample;
pub mod team;

use std::{cell::Cell, collections::BTreeMap, path::Path, time::Duration};

use futures::future::try_join_all;
use knackmesh_protocol::{
    consent::Present,
    key::Did,
    limits::{RECONCILE_EVERY_MS, RECONCILE_SESSION_MAX_MS},
    skill::Level,
    summary::Terms,
};
use serde::Serialize;
use tempfile::TempDir;
use tokio::time::Instant;

pub use self::{growing::GrowthRow, inquiries::InquiriesRow};
use crate::{
    api::{
        Error, Exit, ImportOrder, IssueOrder, LogRow, ProfileOrder, QueryOrder, StatusReport,
        search::candidate::SearchReport, wallet::ImportCredential,
    },
    client::{
        Client,
        publication::{Publish, WithdrawReport},
        trust::Entry,
    },
    home::{Config, Home},
    node::{Node, Running},
    store::{KeptCredential, Store},
};

/// What the employer asks.
pub const QUERY: &str = "rust>=3 AND (kubernetes OR nomad) region:DE tier:issuer -java";

/// How long anything may take to spread. Gossip is best effort: what a busy node misses comes with its next reconciliation.
const PATIENCE: Duration = Duration::from_millis(RECONCILE_EVERY_MS + RECONCILE_SESSION_MAX_MS);

/// How long most credentials are valid.
const LIFE_MS: u64 = 365 * 86_400_000;

/// How long the credential that expires is valid, at the first attempt.
const SHORT_LIFE_MS: u64 = 3_000;

/// What sets a professional apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    /// Publishes, and shows presentations to anyone.
    Open,
    /// Publishes, and decides on each inquiry.
    Asks,
    /// Holds a credential that expires before the query.
    Expires,
    /// Changes a stored credential after publishing.
    Tampers,
    /// Claims skills with nothing behind them.
    Claims,
    /// Publishes, then withdraws.
    Withdraws,
    /// Joins after everything was published.
    JoinsLate,
    /// Holds credentials and never consents.
    NeverConsents,
}

struct Role {
    name: &'static str,
    region: &'static str,
    /// Issuer (an index into [`ISSUERS`]), skill, level.
    skills: &'static [(usize, &'static str, u8)],
    part: Part,
    /// Whether the employer must be shown this person.
    shown: bool,
    /// Why not, in the words of the demonstration.
    because: &'static str,
}

const ISSUERS: [&str; 3] = ["Technical University", "Cloud Guild", "Weekend Academy"];

/// How many of the issuers the employer recognises: all but the last.
const RECOGNISED: usize = 2;

const CAST: [Role; 12] = [
    role("Ada", "DE", &[(0, "rust", 5), (1, "kubernetes", 4)], Part::Open, ""),
    role("Ben", "DE-BE", &[(0, "rust", 4), (1, "nomad", 3)], Part::Open, ""),
    role("Chloe", "DE", &[(2, "rust", 4), (2, "kubernetes", 4)], Part::Open, ""),
    role("Dmitri", "FR", &[(0, "rust", 4), (1, "kubernetes", 4)], Part::Open, "is not in DE"),
    role(
        "Elif",
        "DE",
        &[(0, "rust", 4), (1, "kubernetes", 3), (0, "java", 4)],
        Part::Open,
        "excluded by -java",
    ),
    role("Farid", "DE", &[(0, "rust", 5), (1, "kubernetes", 5)], Part::Expires, "a credential expired"),
    role(
        "Grace",
        "DE",
        &[(0, "rust", 3), (1, "kubernetes", 3)],
        Part::Tampers,
        "changed a credential after publishing",
    ),
    role("Hugo", "DE", &[(0, "rust", 5), (1, "kubernetes", 5)], Part::Claims, "claims, with no credential"),
    role("Ines", "DE", &[(0, "rust", 4), (1, "kubernetes", 4)], Part::Withdraws, "withdrew"),
    role("Jonas", "DE", &[(0, "rust", 3), (1, "kubernetes", 5)], Part::JoinsLate, ""),
    role("Kaya", "DE", &[(0, "rust", 5), (1, "kubernetes", 5)], Part::NeverConsents, "never consented"),
    role("Liam", "DE", &[(0, "rust", 4), (1, "nomad", 4)], Part::Asks, "decides on each inquiry"),
];

const fn role(
    name: &'static str,
    region: &'static str,
    skills: &'static [(usize, &'static str, u8)],
    part: Part,
    because: &'static str,
) -> Role {
    Role { name, region, skills, part, shown: because.is_empty(), because }
}

/// What the demonstration prints with `--json`: the query object, and what follows.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// The employer's query and its results.
    #[serde(flatten, serialize_with = "without_withheld")]
    pub query: SearchReport,
    /// Who took part.
    pub network: NetworkRow,
    /// The cast by view or DID, which only the demonstration knows.
    pub names: BTreeMap<String, &'static str>,
    /// Whom the employer asked, and what they answered.
    pub inquiries: InquiriesRow,
    /// A credential that states a date of years ago, and what its issuer's log says.
    pub backdated: LogRow,
    /// Who grew into a job, and how.
    pub growth: GrowthRow,
    /// Who was not shown, and why.
    #[serde(rename = "withheld")]
    pub not_shown: Vec<NotShown>,
    /// How long each step took, in milliseconds, in order.
    pub timings_ms: serde_json::Map<String, serde_json::Value>,
}

/// The demonstration's own list of who was not shown says more than the query's.
fn without_withheld<S: serde::Serializer>(query: &SearchReport, s: S) -> Result<S::Ok, S::Error> {
    let mut value = serde_json::to_value(query).map_err(serde::ser::Error::custom)?;
    if let Some(object) = value.as_object_mut() {
        object.remove("withheld");
    }
    value.serialize(s)
}

/// Who took part.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct NetworkRow {
    /// All nodes.
    pub nodes: usize,
    /// Professionals.
    pub professionals: usize,
    /// Issuers.
    pub issuers: usize,
}

/// Somebody who was not shown.
#[derive(Clone, Debug, Serialize)]
pub struct NotShown {
    /// Who, in the demonstration.
    pub name: &'static str,
    /// The view's pseudonym.
    pub view: String,
    /// What the demonstration arranged.
    pub because: &'static str,
    /// What the employer's node found, where the network showed it anything.
    pub found: Option<String>,
}

struct Actor {
    name: String,
    home: Home,
    node: Running,
    client: Client,
    did: Did,
    view: String,
}

impl Actor {
    async fn start(dir: &Path, name: &str, bootstrap: &[String]) -> Result<Self, Error> {
        let listen = ["/ip4/127.0.0.1/udp/0/quic-v1", "/ip4/127.0.0.1/tcp/0"].map(str::to_owned).to_vec();
        let config = Config { listen, bootstrap: bootstrap.to_vec(), ..Config::default() };
        let home = Actor::home_in(dir, name)?;
        home.init()?;
        let node = Node::open(&home)?.start(&config).await?;
        Actor::of(name, home, node)
    }

    fn home_in(dir: &Path, name: &str) -> Result<Home, Error> {
        Ok(Home::find(Some(dir.join(name.to_lowercase().replace(' ', "-"))))?)
    }

    fn of(name: &str, home: Home, node: Running) -> Result<Self, Error> {
        let keys = home.keys()?;
        Ok(Actor {
            name: name.to_owned(),
            client: Client::of_node(&home, &node),
            home,
            node,
            did: keys.root.did(),
            view: keys.view.did().to_string(),
        })
    }

    /// Says in an error whose it is.
    fn named<T>(&self, result: Result<T, Error>) -> Result<T, Error> {
        result.map_err(|e| Error::new(e.exit, format!("{}: {}", self.name, e.message), e.hint))
    }

    async fn status(&self) -> Result<StatusReport, Error> {
        self.named(self.client.admin().status().await)
    }

    async fn query(&self, order: QueryOrder) -> Result<SearchReport, Error> {
        self.named(self.client.search().run(order).await)
    }

    async fn publish(&self, lease_ms: u64, present: Option<Present>) -> Result<(), Error> {
        let publish = Publish { lease_ms, present, ..Publish::default() };
        self.named(self.client.publication().announce(publish).await).map(drop)
    }

    async fn trust(&self, issuer: &Actor, name: &str) -> Result<(), Error> {
        let entry = Entry { name: Some(name.to_owned()), ..Entry::default() };
        self.named(self.client.trust().add(issuer.did.clone(), entry).await).map(drop)
    }

    /// Waits until the own index holds `count` summaries.
    async fn knows(&self, count: usize) -> Result<(), Error> {
        let mut held = self.node.summaries.clone();
        let arrival = async { held.wait_for(|held| *held == count).await.is_ok() };
        if tokio::time::timeout(PATIENCE, arrival).await == Ok(true) {
            return Ok(());
        }
        Err(broken(&self.name, &format!("holds {} summaries, not {count}", *held.borrow())))
    }
}

/// How far the demonstration is.
pub enum Progress<'a> {
    /// A step goes on; `done` is 0 when it begins.
    Doing {
        /// What is done in it.
        what: &'a str,
        /// How many parts are done.
        done: usize,
        /// How many parts it has.
        parts: usize,
    },
    /// A step came to this.
    Done(&'a str),
}

/// Runs the demonstration; `say` is told of each step as it begins, goes on and is done.
///
/// # Errors
/// When a node fails, or the outcome is not what it must be.
pub async fn run(say: impl Fn(Progress<'_>)) -> Result<Report, Error> {
    run_with_advert(say).await.map(|whole| whole.report)
}

/// The report with the search by advert and the answer through a hub, as the command prints it.
#[derive(Serialize)]
pub struct WholeReport {
    #[serde(flatten)]
    pub report: Report,
    pub by_advert: hiring::AdvertSearch,
    pub through_hub: offline::OfflineAnswer,
    /// All nodes that ran. The released `network.nodes` leaves out the hub, its member and her employer.
    #[serde(skip)]
    pub nodes: usize,
}

pub async fn run_with_advert(say: impl Fn(Progress<'_>)) -> Result<WholeReport, Error> {
    let dir = TempDir::with_prefix("knack-demo-")
        .map_err(|e| Error::new(Exit::Failed, format!("no temporary folder: {e}"), "free some disk space"))?;
    let early: Vec<&str> = CAST.iter().filter(|r| r.part != Part::JoinsLate).map(|r| r.name).collect();
    let nodes = early.len() + ISSUERS.len() + 1;
    let mut steps = Steps::new(&say);

    steps.begin("nodes start", nodes);
    let issuers = start_all(dir.path(), &ISSUERS, &[], &steps).await?;
    let bootstrap = issuers[0].node.listen.clone();
    let mut professionals = start_all(dir.path(), &early, &bootstrap, &steps).await?;
    let employer = Actor::start(dir.path(), "Employer", &bootstrap).await?;
    steps.done("start", &format!("{nodes} nodes run, each with its own keys, home and sockets"));

    steps.begin("professionals get their credentials", professionals.len());

    for (issuer, name) in issuers.iter().zip(ISSUERS).take(RECOGNISED) {
        employer.trust(issuer, name).await?;
    }
    let (mut issued, mut expired) = (0, Instant::now());
    for actor in &professionals {
        let role = part(&actor.name)?;
        if role.part == Part::Expires {
            expired = publish_expiring(actor, role, &issuers).await?;
            issued += role.skills.len();
        } else {
            issued += equip(actor, role, &issuers, LIFE_MS).await?;
        }
        steps.advance();
    }
    steps.done("issue", &format!("{issued} credentials issued, verified by their holders' nodes and kept"));

    let publishers = || professionals.iter().filter(|a| publishes(&a.name));
    let published = publishers().count();
    steps.begin("professionals publish", published);
    for actor in publishers() {
        if actor.status().await?.published_until.is_none() {
            publish(actor, part(&actor.name)?).await?;
        }
        steps.advance();
    }
    employer.knows(published).await?;
    steps.done(
        "publish",
        &format!("{published} holders consented and published; the employer's node knows them all"),
    );

    steps.begin("Ines withdraws", 1);
    let ines = professionals.iter().find(|a| part(&a.name).is_ok_and(|r| r.part == Part::Withdraws));
    let ines = ines.ok_or_else(|| broken("the cast", "has nobody who withdraws"))?;
    let WithdrawReport { asked, acknowledged, .. } =
        ines.named(ines.client.publication().withdraw().await)?;
    employer.knows(published - 1).await?;
    steps.done(
        "withdraw",
        &format!("Ines withdrew; {acknowledged} of {asked} nodes signed that they deleted her record"),
    );

    steps.begin("Jonas joins late", 1);
    let late = Actor::start(dir.path(), "Jonas", &bootstrap).await?;
    late.knows(published - 1).await?;
    equip(&late, part("Jonas")?, &issuers, LIFE_MS).await?;
    publish(&late, part("Jonas")?).await?;
    employer.knows(published).await?;
    professionals.push(late);
    steps.done("late", "Jonas joined last, found everybody who had published before, and was found himself");

    steps.begin("Grace changes a credential, and Farid's expires", 1);
    let at = professionals.iter().position(|a| part(&a.name).is_ok_and(|r| r.part == Part::Tampers));
    let grace = professionals.remove(at.ok_or_else(|| broken("the cast", "has nobody who tampers"))?);
    professionals.push(tamper(grace, &bootstrap).await?);
    tokio::time::sleep_until(expired).await;
    steps.done("wait", "Grace changed a stored credential; Farid's credential expired");

    steps.begin("the employer asks", 1);
    let until = Instant::now() + PATIENCE;
    let query = loop {
        let query = employer.query(question(QUERY.to_owned())).await?;
        // A search does not wait for slow nodes, and on a busy machine all of them can be slow at first.
        if query.coverage.answered > 0 || until < Instant::now() {
            break query;
        }
    };
    steps.done("query", &format!("the employer asked: {QUERY}"));

    steps.begin("the employer sends inquiries to the top three", 1);
    let inquiries = inquiries::asked(&employer, &professionals, &query).await?;
    let (willing, others) =
        (&inquiries.accepted, [&inquiries.declined, &inquiries.ignored].map(String::as_str));
    steps.done(
        "inquire",
        &format!(
            "the employer contacted the top three; {willing} accepted; {} sent no reply, and one of them declined",
            others.join(" and ")
        ),
    );

    steps.begin("a degree is backdated", 1);
    let [cosigners @ .., academy] = issuers.as_slice() else {
        return Err(broken("the cast", "has no issuer"));
    };
    let holder = &professionals.first().ok_or_else(|| broken("the cast", "has no professional"))?.did;
    let backdated = backdated::found(academy, cosigners, holder).await?;
    steps.done(
        "backdated",
        &format!("{} backdated a degree, and its transparency log shows that: it {backdated}", academy.name),
    );

    steps.begin("Ben closes a skill gap", 1);
    let ben = professionals.iter().find(|actor| actor.name == "Ben");
    let ben = ben.ok_or_else(|| broken("the cast", "has no Ben"))?;
    let growth = growing::hired(&employer, &issuers[0], ben).await?;
    steps.done(
        "growth",
        &format!(
            "a job was announced for which {} lacked one requirement; a course for {} closed the gap, and the employer found him",
            growth.who, growth.cost
        ),
    );

    steps.begin("four people publish their CVs", 1);
    let by_advert = hiring::search(&employer, dir.path(), &bootstrap).await?;
    steps.done(
        "advert",
        "four people published what their CVs say; the employer searched with a job advert, and saw the licence of one who was offline verified",
    );

    steps.begin("Pia is asked while she is offline", 1);
    let through_hub = offline::answered(&employer, dir.path(), &bootstrap).await?;
    steps.done(
        "hub",
        "Pia joined a hub, hid from her employer and went offline; only another employer found and asked her, and she answered when she came back",
    );

    let report = conclude(query, &professionals, (inquiries, backdated, growth), steps.timings)?;
    let everybody = issuers.into_iter().chain(professionals).chain([employer]);
    try_join_all(everybody.map(|actor| actor.node.stop())).await?;
    Ok(WholeReport { nodes: report.network.nodes + offline::NODES, report, by_advert, through_hub })
}

/// A query of the employer's.
fn question(query: String) -> QueryOrder {
    QueryOrder {
        query,
        top: 10,
        beside: Default::default(),
        // Presentations take longer on a busy machine.
        deadline_ms: 20_000,
        purpose: "demonstration of a recruitment query".into(),
        retention_days: 1,
        contact: "demo@example.org".to_owned(),
        fetch: false,
    }
}

async fn start_all(
    dir: &Path,
    names: &[&str],
    bootstrap: &[String],
    steps: &Steps<'_, impl Fn(Progress<'_>)>,
) -> Result<Vec<Actor>, Error> {
    let Some((first, rest)) = names.split_first() else { return Ok(Vec::new()) };
    let start = async |name: &str, known: &[String]| {
        let actor = Actor::start(dir, name, known).await?;
        steps.advance();
        Ok::<_, Error>(actor)
    };
    let first = start(first, bootstrap).await?;
    let known = if bootstrap.is_empty() { first.node.listen.clone() } else { bootstrap.to_vec() };
    let rest = try_join_all(rest.iter().map(|name| start(name, &known))).await?;
    Ok(std::iter::once(first).chain(rest).collect())
}

fn part(name: &str) -> Result<&'static Role, Error> {
    CAST.iter().find(|r| r.name == name).ok_or_else(|| broken(name, "is not in the cast"))
}

fn publishes(name: &str) -> bool {
    part(name).is_ok_and(|r| r.part != Part::NeverConsents)
}

/// Gives a professional terms and credentials, or mere claims; returns how many credentials.
async fn equip(actor: &Actor, role: &Role, issuers: &[Actor], life_ms: u64) -> Result<usize, Error> {
    let region = role.region.parse().map_err(|_| broken(role.name, "lives nowhere"))?;
    let terms = Terms { region: Some(region), ..Terms::default() };
    let level = |n: u8| Level::try_from(n).map_err(|e| broken(role.name, &e.to_string()));
    let mut claim = Vec::new();
    let mut issued = 0;
    for (issuer, skill, n) in role.skills {
        if role.part == Part::Claims {
            claim.push(((*skill).to_owned(), level(*n)?));
            continue;
        }
        let order = IssueOrder {
            issuer_name: Some(ISSUERS[*issuer].to_owned()),
            valid_for_ms: Some(life_ms),
            ..IssueOrder::new(actor.did.clone(), vec![(*skill).to_owned()], level(*n)?)
        };
        let text = issuers[*issuer].named(issuers[*issuer].client.issuer().sign_badge(order).await)?;
        actor.named(
            actor
                .client
                .call(ImportCredential(ImportOrder { name: format!("{skill}.json"), text, email: None }))
                .await,
        )?;
        issued += 1;
    }
    let profile = ProfileOrder { terms: Some(terms), ..ProfileOrder::claiming(claim) };
    actor.named(actor.client.wallet().profile(profile).await)?;
    Ok(issued)
}

/// Publishes short-lived credentials while they are valid, and returns when they will have expired. On a machine too slow
/// for that, it starts again with a longer life.
async fn publish_expiring(actor: &Actor, role: &Role, issuers: &[Actor]) -> Result<Instant, Error> {
    let mut life_ms = SHORT_LIFE_MS;
    loop {
        let (began, life) = (Instant::now(), Duration::from_millis(life_ms));
        let published = match equip(actor, role, issuers, life_ms).await {
            Ok(_) => publish(actor, role).await,
            Err(refusal) => Err(refusal),
        };
        // Dates in credentials are rounded down to seconds.
        if began.elapsed() + Duration::from_secs(1) < life || life > PATIENCE {
            return published.map(|()| Instant::now() + life);
        }
        life_ms *= 4;
    }
}

async fn publish(actor: &Actor, role: &Role) -> Result<(), Error> {
    let present = if role.part == Part::Asks { Present::Ask } else { Present::Anyone };
    actor.publish(3_600_000, Some(present)).await
}

/// Stops the node, raises the level in each stored credential, and starts the node again: what a dishonest holder could do.
async fn tamper(actor: Actor, bootstrap: &[String]) -> Result<Actor, Error> {
    let Actor { name, home, node, .. } = actor;
    node.stop().await?;
    let store = Store::open(&home)?;
    for (id, kept) in store.credentials()? {
        let text = raise(&kept.text).ok_or_else(|| broken(&name, "holds a credential without a level"))?;
        store.put_credential(&id, &KeptCredential { text, ..kept })?;
    }
    store.flush()?;
    drop(store);
    let dir = home.dir().parent().ok_or_else(|| broken(&name, "has no home"))?;
    Actor::start(dir, &name, bootstrap).await
}

/// The credential with its achieved level set to the highest of its rubric.
fn raise(text: &str) -> Option<String> {
    let mut credential: serde_json::Value = serde_json::from_str(text).ok()?;
    let subject = credential.get_mut("credentialSubject")?;
    let best = subject.pointer("/achievement/resultDescription/0/rubricCriterionLevel/4/id")?.clone();
    *subject.pointer_mut("/result/0/achievedLevel")? = best;
    Some(credential.to_string())
}

/// Compares what came out with what had to.
fn conclude(
    query: SearchReport,
    professionals: &[Actor],
    (inquiries, backdated, growth): (InquiriesRow, LogRow, GrowthRow),
    timings_ms: serde_json::Map<String, serde_json::Value>,
) -> Result<Report, Error> {
    let mut names = BTreeMap::new();
    let mut not_shown = Vec::new();
    for actor in professionals {
        let role = part(&actor.name)?;
        let row = query.results.iter().find(|r| r.view == actor.view);
        match (role.shown, row) {
            (true, Some(row)) if row.verified && row.holder == actor.did.as_str() => {}
            (true, Some(row)) => {
                return Err(broken(role.name, &format!("was not verified: {}", row.presentation)));
            }
            (true, None) => return Err(broken(role.name, "was not found")),
            (false, Some(_)) => return Err(broken(role.name, "was shown, and must not be")),
            (false, None) => {
                let found = query.withheld.iter().find(|w| w.view == actor.view).map(|w| w.reason.clone());
                let view = actor.view.clone();
                not_shown.push(NotShown { name: role.name, view, because: role.because, found });
            }
        }
        names.insert(actor.view.clone(), role.name);
        names.insert(actor.did.to_string(), role.name);
    }
    if query.results.iter().filter(|r| !r.recognised).count() != 1 {
        return Err(broken("Chloe", "alone must be verified and not recognised"));
    }
    let network = NetworkRow {
        nodes: professionals.len() + hiring::CVS.len() + ISSUERS.len() + 1,
        professionals: CAST.len() + hiring::CVS.len(),
        issuers: ISSUERS.len(),
    };
    Ok(Report { query, network, names, inquiries, backdated, growth, not_shown, timings_ms })
}

/// The demonstration did not come out as it must.
fn broken(who: &str, what: &str) -> Error {
    Error::new(
        Exit::Failed,
        format!("the demonstration failed: {who} {what}"),
        "run it again with RUST_LOG=knackmesh=debug and report what it prints",
    )
}

struct Steps<'a, F> {
    say: &'a F,
    since: Instant,
    what: &'a str,
    done: Cell<usize>,
    parts: usize,
    timings: serde_json::Map<String, serde_json::Value>,
}

impl<'a, F: Fn(Progress<'_>)> Steps<'a, F> {
    fn new(say: &'a F) -> Self {
        let timings = serde_json::Map::new();
        Steps { say, since: Instant::now(), what: "", done: Cell::new(0), parts: 0, timings }
    }

    fn begin(&mut self, what: &'a str, parts: usize) {
        (self.what, self.parts) = (what, parts);
        self.done.set(0);
        (self.say)(Progress::Doing { what, done: 0, parts });
    }

    fn advance(&self) {
        let done = self.done.get() + 1;
        self.done.set(done);
        (self.say)(Progress::Doing { what: self.what, done, parts: self.parts });
    }

    fn done(&mut self, name: &str, line: &str) {
        let ms = u64::try_from(self.since.elapsed().as_millis()).unwrap_or(u64::MAX);
        self.timings.insert(name.to_owned(), ms.into());
        (self.say)(Progress::Done(&format!("{line} ({ms} ms)")));
        self.since = Instant::now();
    }
}
