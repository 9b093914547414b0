//! `docs/commands.md`, made of the help of every command.

use std::{collections::BTreeMap, fs, path::Path};

/// Options that every command has: they are said once.
const COMMON: [&str; 4] = ["--home <DIR>", "--json", "-h, --help", "-V, --version"];

const HEAD: &str = "\
# Commands

This page is made from the help texts: `knack COMMAND --help` prints the same.
`KNACK_BLESS=1 cargo test --test cli help` regenerates it.

Data goes to stdout, diagnostics to stderr. The spellings of earlier releases, such as `knack accept`, work too.

| every command takes | |
|---|---|
| `--home DIR` | the home folder, with keys and store; else `KNACK_HOME`, else `~/.knackmesh` |
| `--json` | prints one JSON value on stdout |
| `NO_COLOR` | a variable that turns colours off |

| exit code | meaning |
|---|---|
| 0 | ok |
| 1 | failed |
| 2 | the command was not understood |
| 3 | a credential is not verified, or its status is stale |
| 4 | there is no consent |
| 5 | refused by policy |
| 6 | the network was not reached |
";

/// The help of each command, by its words: `knack trust add` is under `trust add`, the program's own under nothing.
fn helps(golden: &Path) -> BTreeMap<String, String> {
    let files = fs::read_dir(golden).expect("the golden files").map(|entry| entry.expect("an entry").path());
    let texts = files.map(|file| fs::read_to_string(file).expect("UTF-8"));
    texts.map(|text| (words(&text), text)).collect()
}

/// The words of a command, as its usage begins.
fn words(help: &str) -> String {
    let usage = help.lines().find_map(|line| line.strip_prefix("Usage: knack")).expect("a usage");
    let words =
        usage.split_whitespace().take_while(|word| word.starts_with(|c: char| c.is_ascii_lowercase()));
    words.collect::<Vec<_>>().join(" ")
}

/// The page: the groups of `knack --help`, and each command with those below it.
pub fn page(golden: &Path) -> String {
    let helps = helps(golden);
    let (mut contents, mut body) = (String::new(), String::new());
    for line in helps[""].lines() {
        let group = line.strip_suffix(':').filter(|_| !line.starts_with(' '));
        if let Some(group) = group {
            contents.push_str(&format!("\n**{group}**\n\n"));
            continue;
        }
        let Some((name, says)) = line.strip_prefix("  ").and_then(|entry| entry.split_once(' ')) else {
            continue;
        };
        if name.is_empty() || !helps.contains_key(name) {
            continue;
        }
        contents.push_str(&format!("- [`{name}`](#knack-{name}) {}\n", says.trim()));
        for (path, help) in helps.iter().filter(|(path, _)| path.split(' ').next() == Some(name)) {
            let level = if path == name { "##" } else { "###" };
            body.push_str(&format!("\n{level} knack {path}\n\n```text\n{}\n```\n", own(help).trim_end()));
        }
    }
    // Groups without a command, such as the options, have nothing to list.
    let groups = contents.split("\n**").filter(|group| group.contains("\n- "));
    let contents: String = groups.map(|group| format!("\n**{group}")).collect();
    format!("{HEAD}{contents}{body}")
}

/// A help without the options that every command has.
fn own(help: &str) -> String {
    let mut kept: Vec<&str> = Vec::new();
    let mut common = false;
    for line in help.lines() {
        let option = line.trim_start();
        let indent = line.len() - option.len();
        if option.starts_with('-') && (2..=6).contains(&indent) {
            common = COMMON.iter().any(|name| option.starts_with(name));
        } else if indent == 0 && !line.is_empty() {
            if common && kept.last() == Some(&"Options:") {
                kept.pop();
            } else if common {
                kept.push("");
            }
            common = false;
        }
        if !common {
            kept.push(line);
        }
    }
    if kept.last() == Some(&"Options:") {
        kept.pop();
    }
    kept.join("\n")
}
