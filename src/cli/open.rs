//! `knack open`.

use std::{
    process::{Command, ExitCode, Stdio},
    time::{Duration, Instant},
};

use serde::Serialize;

use super::{Outcome, Screen, client};
use crate::{
    api::{Error, Exit},
    client::PATIENCE,
    client::partial::Partial,
    home::{Home, HomeError},
    http::page::Door,
    system,
};

/// Open the web UI in your browser
///
/// The web UI covers everyday tasks without the command line. This command sets up a home and starts a node if
/// necessary. The node keeps running afterwards, and logs to page.log in the home. The printed URL works once.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack open\n  knack open --print")]
pub struct Args {
    /// Print the URL instead of opening a browser
    #[arg(long)]
    print: bool,
}

/// What whoever types the program's name alone can do next.
pub(super) fn greet() {
    data!("knack open      the web UI: be found, find people, see who has your credentials");
    data!("knack demo      a sample network on this machine");
    data!("knack doctor    diagnose your node");
    data!("knack --help    every command");
}

/// After a double click the console closes with the program, before anybody has read it.
pub(super) fn keep_window_open() {
    Screen::TEXT.say("press Enter to close this window");
    let _ = std::io::stdin().read_line(&mut String::new());
}

#[derive(Serialize)]
struct Report {
    url: String,
    /// The process of the node that was started; null where one ran.
    started: Option<u32>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        // A browser is led past a replaced profile. A script gets the one that it names.
        let successor = home.replaced_by().ok().flatten().filter(|_| !self.print && !screen.json);
        let home = &successor.and_then(|name| home.profile_named(&name)).unwrap_or_else(|| home.clone());
        if let Err(HomeError::Missing(_)) = home.keys() {
            home.init()?;
            screen.say(&format!("set up {}", home.dir().display()));
        }
        let main = home.main();
        let started =
            if is_up(home).await? || is_up(&main).await? { None } else { Some(start(&main, screen).await?) };
        if let Some(process) = started {
            screen.say(&format!(
                "started a node, which keeps running after this command; `knack down` or `{} {process}` stops it",
                system::KILL
            ));
        }
        let door = if home.is_profile() { Door::awaited(home).await } else { Door::of(home) }.ok_or_else(|| {
            let hint =
                "stop it, and start it again without --no-page; its first lines say if the web UI could not bind a port";
            Error::new(Exit::Failed, "this home's running node does not serve the web UI", hint)
        })?;
        let report = Report { url: door.link()?, started };
        screen.show(&report, || data!("{}", report.url));
        if !self.print && !screen.json && !browse(&report.url) {
            screen.say("no browser could be started: open the address above in one");
            if std::env::args_os().len() == 1 {
                keep_window_open();
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// Whether a node runs for the home.
async fn is_up(home: &Home) -> Result<bool, Error> {
    Ok(client(home).admin().node_status().await?.is_some_and(|status| status.running))
}

/// Starts a node that outlives this command, and waits until it answers and has its page.
async fn start(home: &Home, screen: &Screen) -> Result<u32, Error> {
    // What an earlier node left would lead to a page that is gone.
    Door::forget(home);
    let log = home.dir().join("page.log");
    let failed = |e: std::io::Error| {
        Error::new(Exit::Failed, format!("no node could be started: {e}"), "start one with `knack up`")
    };
    let file = system::private_file().truncate(true).open(&log).map_err(failed)?;
    let mut node = system::detach(&mut Command::new(system::installed_program().map_err(failed)?))
        .arg("--home")
        .arg(home.dir())
        .arg("up")
        .stdin(Stdio::null())
        .stdout(file.try_clone().map_err(failed)?)
        .stderr(file)
        .spawn()
        .map_err(failed)?;
    let bar = screen.progress("starting a node");
    let end = Instant::now() + PATIENCE;
    let outcome = loop {
        if is_up(home).await.or_log("the node's state").unwrap_or(false) && Door::of(home).is_some() {
            break Ok(node.id());
        }
        let ended = node.try_wait().map_err(failed)?;
        if ended.is_some() || Instant::now() > end {
            let said = std::fs::read_to_string(&log).unwrap_or_default();
            let last = said.lines().rfind(|line| !line.trim().is_empty()).unwrap_or("it printed nothing");
            let hint = format!("see {}, or start it with `knack up`", log.display());
            break Err(Error::new(Exit::Failed, format!("the node did not start: {last}"), hint));
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    };
    bar.finish_and_clear();
    outcome
}

/// Asks the system to show an address; says whether there is a program for it.
pub(super) fn browse(url: &str) -> bool {
    system::open_url(url).is_ok()
}
