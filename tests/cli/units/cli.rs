//! The parser of the command line, and what commands decide themselves.

use std::collections::BTreeSet;

use clap::{Command, CommandFactory, FromArgMatches};
use knackmesh_cli::{Cli, internals::*, named_in, usage};
use knackmesh_lab::sim::{Ending, Folder};

#[test]
fn a_name_means_one_command_and_the_help_leads_to_it() {
    let (root, mut names) = (Cli::command(), BTreeSet::new());
    for definition in entries().flat_map(Entry::definitions) {
        assert!(names.insert(definition.name), "{} is there twice", definition.name);
        let listed = definition.name.split(' ').try_fold(&root, |above, word| {
            above.get_subcommands().find(|below| below.get_name() == word && !below.is_hide_set())
        });
        let arguments =
            |command: &Command| BTreeSet::from_iter(command.get_arguments().map(|one| one.get_id().clone()));
        assert_eq!(listed.map(arguments), Some(arguments(&definition.command())), "{}", definition.name);
    }
    let hidden = root.get_subcommands().filter(|command| command.is_hide_set()).map(Command::get_name);
    assert_eq!(Vec::from_iter(hidden), ["version"]);
}

fn read(line: &str) -> (String, Option<String>, usize) {
    let matches = Cli::command().try_get_matches_from(["knack"].into_iter().chain(line.split(' '))).unwrap();
    let Invocation { name, matches } = Invocation::from_arg_matches(&matches).unwrap();
    (name, matches.subcommand_name().map(str::to_owned), matches.ids().count())
}

#[test]
fn a_line_runs_its_verb_or_else_its_noun() {
    for (line, name) in [
        ("inquiry accept 1", "inquiry accept"),
        ("inquiry show 2", "inquiry show"),
        ("job list", "job"),
        ("job gap nurse", "job gap"),
        ("consent recipients", "consent recipients"),
        ("issuer log publish --out site", "issuer log"),
        ("status", "status"),
        ("hub status", "hub status"),
    ] {
        assert_eq!(read(line).0, name);
    }
}

#[test]
fn an_alias_runs_its_command() {
    for (alias, listed) in [
        ("contract join 5f3c", "team join 5f3c"),
        ("search rust", "query rust"),
        ("credential ls", "credential list"),
        ("trust ls", "trust list"),
        ("inquiry view 2", "inquiry show 2"),
        ("credential add a.json", "import a.json"),
        ("credential import a.json", "import a.json"),
        ("credential delete 3f", "credential remove 3f"),
        ("inquiry reply 1 yes", "inquiry message 1 yes"),
        ("node status", "status"),
        ("whoami", "status"),
        ("node stop", "down"),
        ("stop", "down"),
        ("unpublish", "withdraw"),
        ("node config list", "node config show"),
    ] {
        assert_eq!(read(alias), read(listed));
    }
    let did = "did:key:z6Mkq8yT953UNhv9cy7goQwrbniWZHMXUuM9urL1ad7oM17r";
    let code = format!("{did}@{did}@12D3KooWMxzncWVxM9GK9UZ7CWhFZEbMmRsjnKJb1fDgLo4qvja3");
    assert_eq!(read(&format!("map consent {code}")), read(&format!("workforce consent {code}")));
}

#[test]
fn the_command_line_is_consistent() {
    grouped(Cli::command()).debug_assert();
}

/// Clap gives such an option's value to the global one.
#[test]
fn no_command_has_an_option_with_the_name_of_a_global_one() {
    let root = Cli::command();
    let globals =
        Vec::from_iter(root.get_arguments().filter(|one| one.is_global_set()).map(clap::Arg::get_id));
    assert_eq!(globals.len(), 4);
    let mut commands = Vec::from_iter(root.get_subcommands());
    while let Some(command) = commands.pop() {
        let shadowed = command.get_arguments().find(|one| globals.contains(&one.get_id()));
        assert!(shadowed.is_none(), "{}: {shadowed:?}", command.get_name());
        commands.extend(command.get_subcommands());
    }
}

#[test]
fn the_parser_of_named_commands_agrees_with_the_whole_one() {
    for line in [
        "--home status --json node peers",
        "query status --top 3 --json",
        "inquiry accept 1",
        "consent list",
        "consent recipients",
        "credential add a.json",
        "inquiry show 2",
        "issuer log publish --out site",
        "node stop",
        "version",
    ] {
        let words: Vec<_> = ["knack"].into_iter().chain(line.split(' ')).map(Into::into).collect();
        let whole = Cli::command().try_get_matches_from(&words).expect(line);
        let named = named_in(&words).try_get_matches_from(&words).expect(line);
        assert_eq!(named.subcommand(), whole.subcommand(), "{line}");
    }
}

#[test]
fn a_usage_error_keeps_what_it_names_and_its_tips() {
    let text = "error: the following required arguments were not provided:\n  <FILE|URL>\n\n\
                Usage: knack verify --json <FILE|URL>\n\nFor more information, try '--help'.\n";
    let refusal = usage(text);
    assert_eq!(refusal.message, "the following required arguments were not provided: <FILE|URL>");
    assert_eq!(refusal.hint, "usage: knack verify --json <FILE|URL>");
    let text = "error: unrecognized subcommand 'qurey'\n\n  tip: a similar subcommand exists: 'query'\n\n\
                Usage: knack [OPTIONS] <COMMAND>\n";
    let refusal = usage(text);
    assert_eq!(refusal.message, "unrecognized subcommand 'qurey'");
    let bare = "error: a value is required for '--to <DID>'\n\nFor more information, try '--help'.\n";
    assert_eq!(usage(bare).message, "a value is required for '--to <DID>'");
    assert!(refusal.hint.starts_with("a similar subcommand exists: 'query'; usage: "), "{refusal:?}");
}

#[test]
fn a_module_is_found_in_its_crate() {
    assert_eq!(
        translated("warn,knackmesh=info,knackmesh::hub::node=debug,knackmesh::network=trace,knackmesh::sim"),
        "warn,knackmesh=info,knackmesh_node::hub::node=debug,knackmesh_network=trace,knackmesh_lab::sim"
    );
}

#[test]
fn a_url_that_leads_nowhere_for_others_is_known() {
    for url in [
        "http://127.0.0.1:8080/status-lists",
        "https://[::1]:8443/status-lists",
        "http://0.0.0.0:80",
        "http://localhost:8080",
        "https://knack.localhost/x",
    ] {
        assert!(of_this_machine(url), "{url}");
    }
    for url in ["https://school.example/status", "https://10.1.2.3:8443/status-lists", "https://[fd00::1]/x"]
    {
        assert!(!of_this_machine(url), "{url}");
    }
}

#[test]
fn a_broken_promise_names_seed_and_time_and_the_command_that_shows_the_moment_before() {
    let ending = Ending::Violation {
        check: "withdrawn".into(),
        at_ms: 240_394,
        detail: "node 13 has did:key:z6Mk back, which was withdrawn".into(),
    };
    let refusal = fault(&ending, 8, 240_394, 600_000, &Folder::at("results")).unwrap();
    assert_eq!(
        refusal.message,
        "seed 8, time 240394 ms: withdrawn: node 13 has did:key:z6Mk back, which was withdrawn"
    );
    assert_eq!(refusal.hint, "knack sim replay results --until 240393ms");
    assert_eq!(refusal.exit as u8, 1);
    assert!(fault(&Ending::Whole, 8, 1, 1, &Folder::at("results")).is_none());
}
