//! The manual against the program: links lead somewhere, the commands exist, and `docs/configuration.md` has every key.
//! `tests/walkthrough/run` runs the commands that the pages print; `tests/cli/help.rs` makes the command reference.

#[path = "docs/book.rs"]
mod book;
#[path = "docs/page.rs"]
mod page;
#[path = "docs/reference.rs"]
mod reference;

use std::{
    cell::RefCell,
    collections::BTreeMap,
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
    process,
};

use clap::{
    CommandFactory,
    error::{ContextKind, ErrorKind},
};
use knackmesh::{cli::Cli, home::Config};
use page::{Command, Page};

/// Longest line of text; tables, code and links may be longer.
const LINE_MAX: usize = 120;

/// Words of a page that tells what was, and not what is.
const DIARY: [&str; 14] = [
    "previously",
    "formerly",
    "recently",
    "used to be",
    "no longer",
    "until now",
    "previous version",
    "old version",
    "has since",
    "have since",
    "was fixed",
    "been fixed",
    "was renamed",
    "we found that",
];

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Every page in Markdown that was written here. What others wrote lies in `vectors/` and below packages' folders.
fn pages() -> Vec<Page> {
    let mut files = Vec::new();
    let mut folders = vec![PathBuf::new()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(root().join(&folder)).expect("a folder") {
            let name = entry.expect("an entry").file_name();
            let path = folder.join(&name);
            let name = name.to_string_lossy();
            if root().join(&path).is_dir() {
                if !name.starts_with('.') && !["target", "node_modules", "vectors"].contains(&&*name) {
                    folders.push(path);
                }
            } else if name.ends_with(".md") {
                files.push(path);
            }
        }
    }
    files.sort();
    files.into_iter().map(|file| Page::read(root(), file)).collect()
}

/// The manual: what users read, and the pages beside the benchmarks and the simulator that the book refers to.
fn manual() -> impl Iterator<Item = Page> {
    const PLACES: [&str; 5] = ["README.md", "docs", "benches", "simulations", "tests/windows"];
    pages().into_iter().filter(|page| PLACES.iter().any(|place| page.file.starts_with(place)))
}

#[track_caller]
fn nothing(broken: &[String]) {
    assert!(broken.is_empty(), "\n{}", broken.join("\n"));
}

#[test]
fn links_lead_to_files_and_headings() {
    let mut broken = Vec::new();
    let mut seen = 0;
    for page in pages() {
        for (line, link) in page.links() {
            seen += 1;
            if let Err(why) = page.follow(root(), &link) {
                broken.push(format!("{}:{line}: {link}: {why}", page.file.display()));
            }
        }
    }
    nothing(&broken);
    assert!(seen > 50, "the links were found");
}

#[test]
fn lines_are_short_and_tell_the_present() {
    let mut broken = Vec::new();
    for page in manual() {
        for (line, text) in page.prose() {
            let place = format!("{}:{line}", page.file.display());
            if text.chars().count() > LINE_MAX && !text.starts_with('|') && !text.contains("](") {
                broken.push(format!("{place}: {} characters", text.chars().count()));
            }
            // An error says that something "is no longer" so. That is its present.
            let text = if page.file == Path::new("docs/errors.md") {
                &text.replace("is no longer", "")
            } else {
                text
            };
            let lower = text.to_lowercase().replace("no longer than", "");
            broken.extend(DIARY.iter().filter(|w| lower.contains(**w)).map(|w| format!("{place}: `{w}`")));
        }
    }
    nothing(&broken);
}

#[test]
fn printed_commands_exist() {
    let mut broken = Vec::new();
    let mut seen = 0;
    for page in pages() {
        // From this heading on, the changelog names commands as they were spelled then.
        let end = page.prose().find(|(_, line)| *line == "## 0.2.0").map_or(usize::MAX, |(at, _)| at);
        for (line, command) in page.commands().into_iter().filter(|(at, _)| *at < end) {
            seen += 1;
            if let Err(why) = understand(&command) {
                broken.push(format!("{}:{line}: {}: {why}", page.file.display(), command.text));
            }
        }
    }
    nothing(&broken);
    assert!(seen > 100, "the commands were found");
}

/// Whether the program takes a command that a page names, and, where a page has it run, its values too.
fn understand(command: &Command) -> Result<(), String> {
    thread_local! {
        static LENIENT: RefCell<clap::Command> = RefCell::new(any_values(Cli::command()));
        static STRICT: RefCell<clap::Command> = RefCell::new(Cli::command());
    }
    let words = page::words(&command.text);
    let refusal = |e: clap::Error| Err(e.to_string().lines().next().unwrap_or_default().to_owned());
    if let Err(e) = LENIENT.with_borrow_mut(|parser| parser.try_get_matches_from_mut(&words)) {
        let named = e.get(ContextKind::InvalidSubcommand).map(ToString::to_string);
        match e.kind() {
            // `knack COMMAND --help`
            ErrorKind::InvalidSubcommand
                if named.as_ref().is_some_and(|name| *name == name.to_uppercase()) => {}
            ErrorKind::UnknownArgument | ErrorKind::InvalidSubcommand | ErrorKind::ArgumentConflict => {
                return refusal(e);
            }
            ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => {}
            _ if command.runs => return refusal(e),
            _ => {}
        }
    }
    match STRICT.with_borrow_mut(|parser| parser.try_get_matches_from_mut(&words)) {
        Err(e)
            if command.runs && matches!(e.kind(), ErrorKind::ValueValidation | ErrorKind::InvalidValue) =>
        {
            // Pages cut long identifiers, or keep them in a variable.
            let value = e.get(ContextKind::InvalidValue).map(ToString::to_string).unwrap_or_default();
            if value.contains("...") || value.starts_with('$') { Ok(()) } else { refusal(e) }
        }
        _ => Ok(()),
    }
}

/// The same commands and options, with any value: pages write `did:key:z6Mk...` and `FILE`.
fn any_values(command: clap::Command) -> clap::Command {
    let below: Vec<String> = command.get_subcommands().map(|c| c.get_name().to_owned()).collect();
    below.into_iter().fold(command, |command, name| command.mut_subcommand(name, any_values)).mut_args(
        |arg| {
            if arg.get_action().takes_values() {
                arg.value_parser(clap::value_parser!(OsString))
            } else {
                arg
            }
        },
    )
}

#[test]
fn a_command_that_does_not_exist_is_noticed() {
    let named = |text: &str| understand(&Command { text: text.into(), runs: false });
    let run = |text: &str| understand(&Command { text: text.into(), runs: true });
    assert_eq!(named("knack trust add DID --name 'A B'"), Ok(()));
    assert_eq!(named("knack trust"), Ok(()));
    assert_eq!(named("knack COMMAND --help"), Ok(()));
    assert_eq!(run("knack --home school issue --to did:key:z6Mk... --skill rust --level 4 > a.json"), Ok(()));
    for wrong in ["knack trust ad", "knack init --colour", "knack withdraw everything"] {
        assert!(named(wrong).is_err(), "{wrong}");
    }
    for wrong in ["knack trust", "knack issue --to DID --skill rust", "knack publish --for 2moons"] {
        assert!(run(wrong).is_err(), "{wrong}");
    }
}

#[test]
fn the_version_is_the_newest_of_the_changelog() {
    let output = process::Command::new(env!("CARGO_BIN_EXE_knack")).arg("--version").output().expect("run");
    let printed = String::from_utf8(output.stdout).expect("UTF-8");
    let changelog = Page::read(root(), "CHANGELOG.md".into());
    let mut sections = changelog.prose().filter_map(|(_, line)| line.strip_prefix("## "));
    let newest = sections.find(|name| *name != "Unreleased").expect("a release");
    assert_eq!(printed.trim_end(), format!("knack {newest}"));
    let citation = fs::read_to_string(root().join("CITATION.cff")).expect("read");
    assert!(citation.contains(&format!("\nversion: {newest}\n")), "CITATION.cff names another version");
}

/// Every key that `config.toml` may have, with its default as TOML, or nothing where it has none.
fn keys() -> BTreeMap<String, Option<String>> {
    let mut defaults = toml::Table::try_from(Config::default()).expect("TOML");
    // Sections that are no fields of `Config`.
    defaults.insert("ledgers".into(), toml::Table::new().into());
    defaults.insert("model".into(), toml::Table::from_iter([("vision".into(), false.into())]).into());
    let budget = [("disk_mb", 800), ("daily_traffic_mb", 500)].map(|(key, mb)| (key.into(), mb.into()));
    defaults.insert("budget".into(), toml::Table::from_iter(budget).into());
    let mut keys = BTreeMap::new();
    for name in accepted("") {
        match defaults.get(&name) {
            Some(toml::Value::Table(section)) => {
                for key in accepted(&format!("[{name}]")) {
                    let default = section.get(&key).map(ToString::to_string);
                    keys.insert(format!("{name}.{key}"), default);
                }
            }
            default => drop(keys.insert(name, default.map(ToString::to_string))),
        }
    }
    keys
}

/// The keys that a section takes, as the refusal of another one lists them.
fn accepted(section: &str) -> Vec<String> {
    let refusal =
        toml::from_str::<Config>(&format!("{section}\nno-such-key = 1")).expect_err("an unknown key");
    let message = refusal.message().to_owned();
    let (_, expected) = message.split_once("expected").expect("the keys that are known");
    expected.split('`').skip(1).step_by(2).map(str::to_owned).collect()
}

#[test]
fn the_page_of_settings_has_every_key_and_its_default() {
    let page = Page::read(root(), "docs/configuration.md".into());
    let mut section = String::new();
    let mut found = BTreeMap::new();
    for (_, line) in page.prose() {
        // The rest of the page is about another file.
        if line == "## `hub.toml`" {
            break;
        }
        if let Some(heading) = line.strip_prefix("## ") {
            section =
                heading.trim_matches('`').strip_prefix('[').map_or(String::new(), |s| s.replace(']', "."));
        }
        let cells: Vec<&str> = line.split('|').map(str::trim).collect();
        if let ["", key, default, _, ""] = cells[..]
            && let Some(key) = key.strip_prefix('`').and_then(|k| k.strip_suffix('`'))
        {
            let default = default.strip_prefix('`').and_then(|d| d.strip_suffix('`'));
            found.insert(format!("{section}{key}"), default.map(str::to_owned));
        }
    }
    assert_eq!(found, keys());
}
