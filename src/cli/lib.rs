//! The command line: a folder for each noun, and a file for each command. Data goes to stdout, diagnostics to stderr.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]

/// Prints a line of data on stdout; see [`screen::write_line`].
macro_rules! data {
    ($($line:tt)*) => { $crate::screen::write_line(format_args!($($line)*)) };
}

/// As `data!`, but only with `--verbose`.
macro_rules! detail {
    ($screen:expr, $($line:tt)*) => { if $screen.verbose { data!($($line)*) } };
}

mod announced;
mod ask;
mod audience;
mod bench;
mod collect;
mod columns;
mod commands;
mod consent;
mod course;
mod credential;
mod demo;
mod doctor;
mod down;
mod ending;
mod exposure;
mod feedback;
mod groups;
mod having;
mod help;
mod https;
mod hub;
mod import;
mod init;
mod inquiry;
#[doc(hidden)]
pub mod internals;
mod invite;
mod issue;
mod issuer;
mod job;
mod join;
mod lease;
mod log_filter;
mod node;
mod open;
mod personal_data;
mod preview;
mod profile;
mod profile_nodes;
mod profiles;
mod publish;
mod query;
mod score;
mod screen;
mod secret;
mod shortlist;
mod sim;
mod skill;
mod source;
mod status;
mod team;
mod terminal;
mod trust;
mod up;
mod verify;
mod wallet_link;
mod warnings;
mod withdraw;
mod workforce;
mod workspace;
mod writing;

use std::{ffi::OsString, path::PathBuf, process::ExitCode};

use clap::{CommandFactory, FromArgMatches, Parser};
use knackmesh_client as client;
use knackmesh_client::webhook;
use knackmesh_http::{self as http, metrics};
use knackmesh_node::{
    api, batch, clock, descriptors, fetch, files, home, hub_settings, language, mail, network, openid, qr,
    settings, system, taxonomies, wallet_settings,
};
use knackmesh_protocol::key::{Did, NotADid};

use self::screen::Screen;
use crate::{
    api::{Error, Exit},
    client::Client,
    home::Home,
};

/// Find people by skills that can be checked, in a peer-to-peer network.
#[derive(Debug, Parser)]
#[command(
    name = "knack",
    after_help = "\
Examples:
  knack open                                       the web UI
  knack demo                                       a whole network on this machine
  knack init && knack up                           run a node
  knack join example.org                           join by a domain, a link or any invitation
  knack import badge.json && knack publish --for 24h
  knack query 'rust>=3 AND (kubernetes OR nomad) region:DE'

Exit codes: 0 ok, 1 failed, 2 usage, 3 not verified or stale, 4 no consent, 5 refused by policy, \
6 network not reached"
)]
pub struct Cli {
    #[command(flatten)]
    globals: Globals,

    #[command(subcommand)]
    command: groups::Invocation,
}

// What holds for every command. A doc comment here would appear in the help.
#[derive(Debug, clap::Args)]
#[command(version, propagate_version = true, disable_help_subcommand = true)]
struct Globals {
    // The variable is read where a home is looked for: clap would refuse an empty one, and show the flag as required.
    #[arg(long, global = true, value_name = "DIR")]
    #[arg(help = format!("The home folder, with keys and store [env: KNACK_HOME] [default: {}]", system::HOME_SHOWN))]
    home: Option<PathBuf>,

    /// The profile to work with, from `knack profile list` [default: main]
    #[arg(long, global = true, value_name = "NAME")]
    profile: Option<String>,

    /// Print one JSON object (or array) on stdout
    #[arg(long, global = true)]
    json: bool,

    /// Also print identifiers, coverage, every check and general caveats
    #[arg(long, global = true)]
    verbose: bool,
}

// Released with these auto traits. `ArgMatches` lacks them only because it holds its values as `dyn Any`.
impl std::panic::UnwindSafe for Cli {}
impl std::panic::RefUnwindSafe for Cli {}

/// What a command came to: its exit code, when it did what was asked.
type Outcome = Result<ExitCode, Error>;

/// Runs the command line.
pub fn main() -> ExitCode {
    let mut arguments: Vec<OsString> = system::arguments().collect();
    if arguments.get(1).is_some_and(|first| first == http::page::TRY_UPLOAD) {
        return http::page::try_upload(std::io::stdin().lock());
    }
    if arguments.len() > 1 {
        return execute(arguments);
    }
    if !system::is_double_clicked() {
        open::greet();
        return ExitCode::SUCCESS;
    }
    arguments.push("open".into());
    let code = execute(arguments);
    if code != ExitCode::SUCCESS {
        open::keep_window_open();
    }
    code
}

fn execute(arguments: Vec<OsString>) -> ExitCode {
    let (cli, screen) = match parse(&arguments) {
        Ok(parsed) => parsed,
        Err(code) => return code,
    };
    if let Some(filter) = log_filter::from_environment() {
        tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr).init();
    }
    knackmesh_node::panics::log_caught();
    // Before anything is opened; what it comes to matters to a node alone, which asks again.
    descriptors::raise();
    match tokio::runtime::Runtime::new() {
        Ok(runtime) => runtime.block_on(run(cli, screen)),
        Err(e) => refused(
            &screen,
            &Error::new(Exit::Failed, format!("cannot start threads: {e}"), "free some memory"),
        ),
    }
}

/// The command to run, or the exit code after the help, the version or a usage error.
fn parse(arguments: &[OsString]) -> Result<(Cli, Screen), ExitCode> {
    // Aliases, the help and usage errors need all commands.
    let read = named_in(arguments)
        .try_get_matches_from(arguments)
        .or_else(|_| groups::grouped(Cli::command()).try_get_matches_from(arguments));
    let cli = read
        .and_then(|matches| Cli::from_arg_matches(&matches))
        .map_err(|e| misunderstood(&with_nouns(e), arguments.iter().any(|arg| arg == "--json")))?;
    if cli.command.name == groups::VERSION {
        data!("{}", Cli::command().render_version().trim_end());
        return Err(ExitCode::SUCCESS);
    }
    let asks_identity = cli.command.name == "status" && arguments.iter().any(|word| word == "whoami");
    let screen = Screen { json: cli.globals.json, verbose: cli.globals.verbose || asks_identity };
    Ok((cli, screen))
}

fn refused(screen: &Screen, error: &Error) -> ExitCode {
    screen.refuse(error);
    ExitCode::from(error.exit as u8)
}

/// A parser of only those commands that the arguments name: building all takes longer than many of them run.
pub fn named_in(arguments: &[OsString]) -> clap::Command {
    let knack = <Globals as clap::Args>::augment_args(clap::Command::new("knack")).subcommand_required(true);
    groups::with_commands(knack, |name| arguments.iter().any(|argument| argument == name))
}

/// For a verb that was typed without its noun, suggests the commands that have it.
fn with_nouns(mut error: clap::Error) -> clap::Error {
    use clap::error::{ContextKind, ContextValue};

    let Some(ContextValue::String(verb)) = error.get(ContextKind::InvalidSubcommand) else { return error };
    let knack = groups::grouped(Cli::command());
    let nouns =
        knack.get_subcommands().filter(|noun| !noun.is_hide_set() && noun.find_subcommand(verb).is_some());
    let commands = Vec::from_iter(nouns.map(|noun| format!("knack {} {verb}", noun.get_name())));
    if error.kind() == clap::error::ErrorKind::InvalidSubcommand && !commands.is_empty() {
        error.insert(ContextKind::SuggestedSubcommand, ContextValue::Strings(commands));
    }
    error
}

/// Help, the version, or a usage error, in the form that was asked for as far as that can be told.
fn misunderstood(e: &clap::Error, is_json: bool) -> ExitCode {
    if !e.use_stderr() {
        data!("{}", e.render().ansi().to_string().trim_end());
        return ExitCode::SUCCESS;
    }
    if is_json {
        Screen::JSON.refuse(&usage(&e.render().to_string()));
    } else {
        Screen::TEXT.say(e.render().ansi().to_string().trim_end());
    }
    ExitCode::from(Exit::Usage as u8)
}

/// A usage error in words, from the text that a terminal gets: what is wrong, with what is named below it; tips; the usage.
pub fn usage(text: &str) -> Error {
    let line = |line: &str| line.trim().to_owned();
    let text = text.split("\nFor more information").next().unwrap_or_default();
    let (said, rest) = text.split_once("\nUsage: ").unwrap_or((text, ""));
    let (tips, said): (Vec<String>, Vec<String>) =
        said.lines().map(line).filter(|line| !line.is_empty()).partition(|line| line.starts_with("tip: "));
    let said = said.join(" ");
    let message = said.trim_start_matches("error: ").trim_end_matches(':');
    let usage = rest.lines().next().unwrap_or_default();
    let tips = tips.iter().map(|tip| tip.trim_start_matches("tip: ").to_owned());
    let usage = (!usage.is_empty()).then(|| format!("usage: {usage}"));
    let hints: Vec<String> = tips.chain(usage).collect();
    let hint = if hints.is_empty() { "see `knack --help`".to_owned() } else { hints.join("; ") };
    Error::new(Exit::Usage, message, hint)
}

/// The commands that act on the home with all its profiles, whichever is named.
const WHOLE_HOME: [&str; 7] =
    ["up", "down", "init", "node restore", "node config", "node serve", "hub set-up"];

async fn run(cli: Cli, screen: Screen) -> ExitCode {
    let home = || {
        let home = Home::find(cli.globals.home.clone())?;
        let Some(name) = &cli.globals.profile else { return Ok(home) };
        let profile = client::profiles::Profiles::find(&home, name)?;
        Ok(if WHOLE_HOME.contains(&&*cli.command.name) { home } else { profile })
    };
    let outcome = commands::run(&cli.command.name, &cli.command.matches, home, &screen).await;
    outcome.unwrap_or_else(|error| refused(&screen, &error))
}

/// The client of a command. Without a running node it holds the home's lock from its first request until it is dropped.
fn client(home: &Home) -> Client {
    Client::lazy(home, |repair| Screen::TEXT.say(repair))
}

/// The owner's language model, with a warning if documents would leave the machine for it.
fn model(home: &Home, screen: &Screen) -> Option<client::drafting::Model> {
    let model = client(home).model()?;
    if model.remote_host().is_some() {
        screen.say(&format!("warning: documents that the rules cannot read leave this machine for {model}"));
    }
    Some(model)
}

/// A duration such as `24h`, `7d` or `500ms`, in milliseconds.
fn duration_ms(text: &str) -> Result<u64, String> {
    let duration = humantime::parse_duration(text).map_err(|e| format!("{e}; write 90s, 24h, 7d or 2y"))?;
    u64::try_from(duration.as_millis()).map_err(|_| "too long".to_owned())
}

/// A duration, in milliseconds, of something that begins to hold now: it must not end at once.
fn lasting_ms(text: &str) -> Result<u64, String> {
    match duration_ms(text)? {
        0 => Err("the duration must not be zero; write 90s, 24h, 7d or 2y".to_owned()),
        ms => Ok(ms),
    }
}

/// A DID that a credential can be about, or that can be on a list: one that states its own key must state one.
fn sound_did(text: &str) -> Result<Did, String> {
    let did: Did = text.parse().map_err(|e: NotADid| e.to_string())?;
    knackmesh_protocol::did::check(&did).map_err(|e| e.to_string())?;
    Ok(did)
}

/// A level from 1 to 5.
fn level(text: &str) -> Result<knackmesh_protocol::skill::Level, String> {
    let number: u8 = text.parse().map_err(|_| "a level is a whole number from 1 to 5".to_owned())?;
    number.try_into().map_err(|e: knackmesh_protocol::skill::NotALevel| e.to_string())
}
