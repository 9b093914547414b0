//! Real homes and real nodes: each home a folder of its own, each node a process of the real program or a task in [`world`].

#![allow(dead_code, reason = "each test binary uses a part of it")]

pub mod clock;
pub mod https;
pub mod machine;
pub mod pdf;
pub mod records;
pub mod site;
pub mod visitor;
pub mod world;

use std::{
    fs,
    io::{BufRead, BufReader},
    os::unix::process::ExitStatusExt,
    path::{Path, PathBuf},
    process::{Child, Command, ExitStatus, Stdio},
    sync::mpsc,
    time::{Duration, Instant},
};

use serde_json::Value;
use tempfile::TempDir;

const PROGRAM: &str = env!("CARGO_BIN_EXE_knack");

/// How long anything may take that takes a second on an idle machine.
pub const PATIENCE: Duration = Duration::from_secs(60);

/// The shortest and the longest pause between two looks at what is waited for.
const POLL: (Duration, Duration) = (Duration::from_millis(50), Duration::from_millis(500));

/// Looks until `look` returns something, for [`PATIENCE`] at most.
fn poll<T>(mut look: impl FnMut() -> Option<T>) -> Option<T> {
    let mut waited = Duration::ZERO;
    loop {
        let began = Instant::now();
        let found = look();
        if found.is_some() || waited >= PATIENCE {
            return found;
        }
        // Most real looks start a process, and must leave the processor to what they wait for.
        let (took, pause) = match world::is_virtual() {
            true => (Duration::ZERO, (waited / 2).max(POLL.1)),
            false => (began.elapsed(), (began.elapsed() * 4).clamp(POLL.0, POLL.1)),
        };
        world::sleep(pause);
        waited += took + pause;
    }
}

/// Waits until `look` returns something; panics with `what` when it never does.
#[track_caller]
pub fn until<T>(what: &str, look: impl FnMut() -> Option<T>) -> T {
    let Some(found) = poll(look) else { panic!("waited {} s in vain: {what}", PATIENCE.as_secs()) };
    found
}

/// What a command left behind.
#[derive(Debug)]
pub struct Outcome {
    pub code: Option<i32>,
    pub stdout: String,
    pub stderr: String,
}

impl Outcome {
    /// stdout as the one JSON value that it must be.
    #[track_caller]
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.stdout).unwrap_or_else(|e| panic!("no JSON value ({e}): {self:?}"))
    }

    /// Asserts success.
    #[track_caller]
    pub fn ok(self) -> Self {
        assert_eq!(self.code, Some(0), "{self:?}");
        self
    }
}

/// A command of the real program, with nothing of our environment that it heeds.
pub fn knack() -> Command {
    let mut command = Command::new(PROGRAM);
    command.stdin(Stdio::null());
    for variable in ["KNACK_HOME", "RUST_LOG", "NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
        command.env_remove(variable);
    }
    command
}

/// Runs a command to its end. A panic in it is a failure of the test, whatever else comes out.
#[track_caller]
pub fn finish(command: &mut Command) -> Outcome {
    if world::is_virtual() && command.get_program() == PROGRAM {
        return world::Task::start(command).finish();
    }
    let output = command.output().expect("the program runs");
    let text = |bytes| String::from_utf8(bytes).expect("the program prints UTF-8");
    let outcome =
        Outcome { code: output.status.code(), stdout: text(output.stdout), stderr: text(output.stderr) };
    assert!(!outcome.stderr.contains("panicked"), "{command:?}\n{}", outcome.stderr);
    outcome
}

/// A home and, while it is up, its node.
pub struct Knack {
    pub name: String,
    /// Variables for its commands and its node.
    pub environment: Vec<(&'static str, String)>,
    dir: TempDir,
    home: PathBuf,
    node: Option<Node>,
    listen: Vec<String>,
}

enum Node {
    Process(Child),
    Task(world::Task),
}

impl Knack {
    /// A new home, set up.
    pub fn new(name: &str) -> Self {
        Self::within(name, "home")
    }

    /// A new home, set up, in the folder `path` below a temporary one.
    pub fn within(name: &str, path: &str) -> Self {
        let dir = world::folder();
        let home = dir.path().join(path);
        let knack = Knack {
            name: name.to_owned(),
            environment: Vec::new(),
            dir,
            home,
            node: None,
            listen: Vec::new(),
        };
        knack.run(&["init"]).ok();
        knack
    }

    /// Many new homes.
    pub fn cast<const N: usize>(names: [&str; N]) -> [Self; N] {
        names.map(Knack::new)
    }

    pub fn home(&self) -> &Path {
        &self.home
    }

    /// A path next to the home, for files that commands read or write.
    pub fn file(&self, name: &str) -> String {
        self.dir.path().join(name).to_str().expect("UTF-8").to_owned()
    }

    /// A command with this home.
    pub fn command(&self, args: &[&str]) -> Command {
        let mut command = knack();
        command.arg("--home").arg(&self.home).args(args).envs(self.environment.clone());
        command
    }

    /// Runs a command with this home.
    #[track_caller]
    pub fn run(&self, args: &[&str]) -> Outcome {
        finish(&mut self.command(args))
    }

    /// Runs a command that must succeed; what it printed as JSON.
    #[track_caller]
    pub fn json(&self, args: &[&str]) -> Value {
        finish(self.command(args).arg("--json")).ok().json()
    }

    /// Starts the node on loopback and waits until it is ready.
    #[track_caller]
    pub fn up(&mut self, bootstrap: &[String]) {
        let mut args = vec!["--listen", "/ip4/127.0.0.1/udp/0/quic-v1", "--listen", "/ip4/127.0.0.1/tcp/0"];
        args.extend(bootstrap.iter().flat_map(|address| ["--bootstrap", address]));
        self.up_with(&args);
    }

    /// Starts the node with these arguments and waits until it is ready.
    #[track_caller]
    pub fn up_with(&mut self, args: &[&str]) {
        assert!(self.node.is_none(), "{} is up already", self.name);
        let log = fs::File::options().create(true).append(true).open(self.log()).expect("a log");
        let mut command = self.command(&["up"]);
        command.args(args);
        if world::is_virtual() {
            let task = world::Task::start(&command);
            let ready = poll(|| Some(task.terminal.stdout.borrow().split_once("ready\n")?.0.to_owned()));
            self.node = Some(Node::Task(task));
            let Some(addresses) = ready else {
                panic!("{} did not become ready: {}", self.name, self.talk())
            };
            self.listen = addresses.lines().map(str::to_owned).collect();
            return;
        }
        let mut process = command.stdout(Stdio::piped()).stderr(log).spawn().expect("the program runs");
        let stdout = BufReader::new(process.stdout.take().expect("piped"));
        self.node = Some(Node::Process(process));
        let (sender, lines) = mpsc::channel();
        std::thread::spawn(move || {
            for line in stdout.lines().map_while(Result::ok) {
                let _ = sender.send(line);
            }
        });
        let mut listen = Vec::new();
        loop {
            match lines.recv_timeout(PATIENCE) {
                Ok(line) if line == "ready" => break,
                Ok(address) => listen.push(address),
                Err(e) => panic!("{} did not become ready ({e}): {}", self.name, self.talk()),
            }
        }
        self.listen = listen;
    }

    fn log(&self) -> PathBuf {
        self.dir.path().join("log")
    }

    /// What the node said on stderr.
    pub fn talk(&self) -> String {
        let logged = fs::read_to_string(self.log()).unwrap_or_default();
        match &self.node {
            Some(Node::Task(task)) => logged + &task.terminal.stderr.borrow(),
            _ => logged,
        }
    }

    /// Where the node listens.
    pub fn listen(&self) -> &[String] {
        self.node.as_ref().map_or(&[], |_| &self.listen)
    }

    /// Ends the node at once, as a power cut would: SIGKILL.
    pub fn kill(&mut self) {
        match self.node.take() {
            Some(Node::Process(mut process)) => drop((process.kill(), process.wait())),
            Some(Node::Task(_)) => panic!("a kill needs a process"),
            None => {}
        }
    }

    /// Asks the node to end, and waits until it has: SIGTERM.
    #[track_caller]
    pub fn stop(&mut self) -> ExitStatus {
        let ended = match self.node.take().expect("up") {
            Node::Process(mut process) => {
                let terminate = format!("kill -TERM {}", process.id());
                Command::new("sh").args(["-c", &terminate]).status().expect("a shell");
                until("the node ends", || process.try_wait().expect("our child"))
            }
            Node::Task(task) => {
                task.terminal.termination.notify_one();
                let outcome = task.finish();
                fs::write(self.log(), self.talk() + &outcome.stderr).expect("written");
                ExitStatus::from_raw(outcome.code.expect("an exit code") << 8)
            }
        };
        assert!(!self.talk().contains("panicked"), "{}", self.talk());
        ended
    }

    /// The state that the node, or the home, reports.
    #[track_caller]
    pub fn status(&self) -> Value {
        self.json(&["status"])
    }

    pub fn did(&self) -> String {
        text(&self.status()["did"])
    }

    pub fn view(&self) -> String {
        text(&self.status()["view"])
    }

    /// Waits until the own index holds `count` summaries.
    #[track_caller]
    pub fn knows(&self, count: u64) {
        let mut held = 0;
        poll(|| {
            held = self.status()["index"]["summaries"].as_u64().expect("a count");
            (held == count).then_some(())
        });
        assert_eq!(held, count, "the summaries that {} holds", self.name);
    }

    /// Issues a credential to `holder` and has the holder import it.
    #[track_caller]
    pub fn award(&self, holder: &Knack, skill: &str, level: u8) {
        let file = self.issue(holder, skill, level);
        holder.json(&["import", &file]);
    }

    /// Issues a credential to `holder`; the file that holds it.
    #[track_caller]
    pub fn issue(&self, holder: &Knack, skill: &str, level: u8) -> String {
        let file = holder.file(&format!("{skill}-{level}.json"));
        let (did, level) = (holder.did(), level.to_string());
        // What is there is not replaced.
        let _ = fs::remove_file(&file);
        self.json(&["issue", "--to", &did, "--skill", skill, "--level", &level, "--out", &file]);
        file
    }

    /// A new home, [kept local](Knack::keep_local).
    #[track_caller]
    pub fn local(name: &str) -> Knack {
        let home = Knack::new(name);
        home.keep_local();
        home
    }

    /// It asks no router for a port, and may fetch from this machine's sites.
    #[track_caller]
    pub fn keep_local(&self) {
        self.json(&["node", "config", "set", "network.upnp", "false"]);
        self.json(&["node", "config", "set", "fetch.allow_loopback", "true"]);
    }

    /// This hub invites an employer by name, which joins and is then confirmed.
    #[track_caller]
    pub fn confirm(&self, employer: &Knack) {
        let invitation = self.json(&["hub", "invite", "--name", &format!("Sample {}", employer.name)]);
        employer.json(&["hub", "join", &text(&invitation["link"])]);
    }

    /// A member of this hub states an organisation, which the operator confirms.
    #[track_caller]
    pub fn confirm_member(&self, member: &Knack, name: &str) {
        member.json(&["inquiry", "organisation", "--name", name, "--contact", "jobs@example.org"]);
        self.json(&["hub", "organisation", &member.did(), "--confirm", "--name", name]);
        member.json(&["hub", "directory"]);
    }

    /// A new, running employer that this hub has confirmed.
    #[track_caller]
    pub fn reader(&self) -> Knack {
        let mut reader = Knack::local("reader");
        reader.up(&[]);
        self.confirm(&reader);
        reader
    }

    /// Waits until this hub holds `count` profiles for employers.
    #[track_caller]
    pub fn offers(&self, count: u64) {
        until(&format!("{} holds {count} profiles", self.name), || (self.profiles() == count).then_some(()));
    }

    /// How many profiles this hub holds for employers.
    #[track_caller]
    pub fn profiles(&self) -> u64 {
        self.json(&["hub", "status"])["profiles"].as_u64().expect("a count")
    }

    /// Publishes a member's profile for everybody. Her later publications keep that audience.
    #[track_caller]
    pub fn publish_openly(&self, options: &[&str]) -> Value {
        self.json(&[&["publish", "--audience", "everybody"], options].concat())
    }

    /// The network's answer to a query, reached or not.
    #[track_caller]
    pub fn query(&self, query: &str) -> Value {
        let outcome = finish(self.command(&["query", query, "--deadline", "20s"]).arg("--json"));
        assert!([Some(0), Some(6)].contains(&outcome.code), "{outcome:?}");
        outcome.json()
    }

    /// The views that a query finds.
    #[track_caller]
    pub fn finds(&self, query: &str) -> Vec<String> {
        let report = self.query(query);
        let mut views: Vec<String> =
            report["results"].as_array().expect("results").iter().map(|r| text(&r["view"])).collect();
        views.sort();
        views
    }
}

impl Drop for Knack {
    fn drop(&mut self) {
        match self.node {
            Some(Node::Task(_)) if std::thread::panicking() => {}
            Some(Node::Task(_)) => _ = self.stop(),
            _ => self.kill(),
        }
        let talk = self.talk();
        if talk.contains("panicked") && !std::thread::panicking() {
            panic!("the node of {} panicked:\n{talk}", self.name);
        }
    }
}

/// A JSON string's content.
#[track_caller]
pub fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}")).to_owned()
}

/// The views of homes, in the order in which [`Knack::finds`] returns them.
pub fn views(homes: &[&Knack]) -> Vec<String> {
    let mut views: Vec<String> = homes.iter().map(|h| h.view()).collect();
    views.sort();
    views
}

/// The path of a file in `tests/cli/samples`.
pub fn sample(name: &str) -> String {
    format!("{}/tests/cli/samples/{name}", env!("CARGO_MANIFEST_DIR"))
}
