//! The command reference, made of the help texts: the index `docs/commands.md`, and a page for each of its entries.

use std::collections::BTreeMap;

/// Options that every command has: they are said once.
const COMMON: [&str; 5] = ["--home <DIR>", "--json", "--verbose", "-h, --help", "-V, --version"];

const HEAD: &str = "\
# Commands

Each command has a page, made from its help texts: `knack COMMAND --help` prints the same.
`KNACK_BLESS=1 cargo test --test cli help` regenerates the pages.

Data goes to stdout, diagnostics to stderr.

| every command takes | |
|---|---|
| `--home DIR` | the home folder, with keys and store; else `KNACK_HOME`, else `~/.knackmesh` |
| `--json` | prints one JSON value on stdout |
| `--verbose` | adds identifiers, coverage, every check and general caveats to the result |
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

const BACK: &str =
    "Generated from the help. [Commands](../commands.md) has the common options and the exit codes.";

/// The pages by their paths below `docs/`: the groups of `knack --help`, and each command with its subcommands.
///
/// `helps` has the help of `knack trust add` under `trust add`, and the program's own under nothing.
pub fn pages(helps: &BTreeMap<String, String>) -> BTreeMap<String, String> {
    let (mut contents, mut pages) = (String::new(), BTreeMap::new());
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
        let file = format!("commands/{name}.md");
        contents.push_str(&format!("- [`{name}`]({file}) {}\n", says.trim()));
        let mut page = format!("# knack {name}\n\n{BACK}\n");
        for (path, help) in helps.iter().filter(|(path, _)| path.split(' ').next() == Some(name)) {
            if path != name {
                page.push_str(&format!("\n## knack {path}\n"));
            }
            page.push_str(&format!("\n```text\n{}\n```\n", own(help).trim_end()));
        }
        pages.insert(file, page);
    }
    // Groups without a command, such as the options, have nothing to list.
    let groups = contents.split("\n**").filter(|group| group.contains("\n- "));
    let contents: String = groups.map(|group| format!("\n**{group}")).collect();
    pages.insert("commands.md".to_owned(), format!("{HEAD}{contents}"));
    pages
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
