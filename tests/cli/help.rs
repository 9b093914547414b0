//! The help of every command is, word for word, the command reference. `KNACK_BLESS=1` rewrites the reference.

mod manual;

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use crate::harness::{finish, knack, machine::optional};

/// Every command, as the help itself lists them: with its path, such as `trust add`.
fn commands() -> Vec<Vec<String>> {
    let mut known = vec![Vec::new()];
    let mut at = 0;
    while at < known.len() {
        let path: Vec<String> = known[at].clone();
        let lines = help(&path);
        // The first page has them in groups, the others in one.
        let (first, last) = if path.is_empty() { ("Start:", "Options:") } else { ("Commands:", "") };
        let listed = lines.lines().skip_while(|l| *l != first).take_while(|l| *l != last);
        for line in listed.filter(|l| l.starts_with("  ") && !l.starts_with("   ")) {
            let name = line.split_whitespace().next().expect("a name").to_owned();
            if name != "help" {
                known.push(path.iter().cloned().chain([name]).collect());
            }
        }
        at += 1;
    }
    known
}

/// The program is asked once for each command, however many tests read its help.
fn help(path: &[String]) -> String {
    use std::{
        collections::HashMap,
        sync::{LazyLock, Mutex, PoisonError},
    };
    static KNOWN: LazyLock<Mutex<HashMap<Vec<String>, String>>> = LazyLock::new(Mutex::default);
    let ask = || {
        let outcome = finish(knack().args(path).arg("--help").env("COLUMNS", "110")).ok();
        assert_eq!(outcome.stderr, "", "help is data");
        outcome.stdout
    };
    KNOWN.lock().unwrap_or_else(PoisonError::into_inner).entry(path.to_vec()).or_insert_with(ask).clone()
}

/// Lists the files that differ from `expected`, and those in `folder` that it lacks. `KNACK_BLESS` corrects them instead.
fn differences(folder: &Path, expected: &BTreeMap<PathBuf, String>) -> Vec<String> {
    let bless = std::env::var_os("KNACK_BLESS").is_some();
    let mut changed = Vec::new();
    for (file, text) in expected {
        if bless {
            fs::write(file, text).expect("written");
        } else if fs::read_to_string(file).ok().as_ref() != Some(text) {
            changed.push(format!("--- {}\n{text}", file.display()));
        }
    }
    let found = fs::read_dir(folder).expect("the folder").map(|e| e.expect("an entry").path());
    for stray in found.filter(|file| !expected.contains_key(file)) {
        if bless {
            fs::remove_file(&stray).expect("removed");
        } else {
            changed.push(format!("--- {} is of no command", stray.display()));
        }
    }
    changed
}

#[test]
fn the_help_of_every_command_is_as_agreed() {
    let helps: BTreeMap<_, _> = commands().iter().map(|path| (path.join(" "), help(path))).collect();
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut files: BTreeMap<_, _> =
        manual::pages(&helps).into_iter().map(|(file, text)| (root.join("docs").join(file), text)).collect();
    // The reference lacks the first page, which also has the options that all commands share.
    files.insert(root.join("tests/cli/help/knack.txt"), helps[""].clone());
    let changed = differences(&root.join("docs/commands"), &files);
    assert!(changed.is_empty(), "KNACK_BLESS=1 accepts this:\n{}", changed.join("\n"));
    assert!(helps.len() > 15, "the commands were found");
}

#[test]
fn every_command_shows_an_example_and_says_what_it_is_for() {
    for path in commands().into_iter().filter(|p| p.len() == 1) {
        let text = help(&path);
        assert!(text.contains("Example"), "{path:?} has no example");
        assert!(text.lines().next().is_some_and(|l| l.len() > 10), "{path:?}");
    }
}

#[test]
fn help_takes_a_command() {
    let asked = finish(knack().args(["help", "inquiry", "send"]).env("COLUMNS", "110")).ok().stdout;
    assert_eq!(asked, help(&["inquiry".to_owned(), "send".to_owned()]));
    assert!(help(&["search".to_owned()]).contains("Usage: knack query"));
    assert_eq!(knack().args(["help", "nothing"]).output().expect("run").status.code(), Some(2));
}

#[test]
fn completions_exist_for_each_shell_and_know_every_command() {
    for shell in ["bash", "zsh", "fish"] {
        let script = finish(knack().args(["node", "completions", shell])).ok().stdout;
        for path in commands().into_iter().filter(|p| p.len() == 1) {
            assert!(script.contains(&path[0]), "{shell}: {path:?}");
        }
        let json = finish(knack().args(["node", "completions", shell, "--json"])).ok().json();
        assert_eq!(json["shell"], shell);
        assert_eq!(json["script"].as_str().map(str::trim_end), Some(script.trim_end()));
    }
    let bash = finish(knack().args(["node", "completions", "bash"])).ok().stdout;
    if optional("bash", &["--version"]).is_none() {
        return;
    }
    let file = tempfile::NamedTempFile::new().expect("a file");
    fs::write(file.path(), bash).expect("written");
    finish(std::process::Command::new("bash").arg("-n").arg(file.path())).ok();
}
