//! The tables of `spec/limits.md` are made from the constants and their doc comments. `KNACK_BLESS=1` rewrites them.

use std::{env, fs, path::Path};

use knackmesh_protocol::limits;

const HEAD: &str = "| name | value | unit | meaning |\n|---|---|---|---|\n";

/// Parts of a name, and the unit that each stands for. The first that a name has counts.
const UNITS: [(&str, &str); 8] = [
    ("_MS_", "ms"),
    ("_BYTES_", "bytes"),
    ("_DEPTH_", "levels"),
    ("_PER_MINUTE_", "per minute"),
    ("_DAYS_", "days"),
    ("_BITS_", "bits"),
    ("_IDF_", "1/1000 nat"),
    ("_AMOUNT_", "units"),
];

#[test]
fn the_specification_states_every_bound() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let read = |path: &Path| fs::read_to_string(root.join(path)).unwrap();
    let topics = fs::read_dir(root.join("src/limits")).unwrap().map(|entry| read(&entry.unwrap().path()));
    let sources: String =
        topics.chain(["src/limits.rs", "base/src/limits.rs"].map(|file| read(file.as_ref()))).collect();
    let hubs = read("src/limits/hubs.rs".as_ref());
    let table = |is_of_hubs: bool| -> String {
        let bounds = limits::table().filter(|(name, _)| meaning(&hubs, name).is_some() == is_of_hubs);
        bounds.map(|(name, value)| row(name, value, &meaning(&sources, name).unwrap())).collect()
    };
    let path = root.join("spec/limits.md");
    let chapter = read(&path);
    let (introduction, _) = chapter.split_once(HEAD).unwrap();
    let expected = format!("{introduction}{HEAD}{}\n## Hubs\n\n{HEAD}{}", table(false), table(true));
    if env::var_os("KNACK_BLESS").is_some() {
        return fs::write(path, expected).unwrap();
    }
    let differing = expected.lines().zip(chapter.lines()).find(|(expected, found)| expected != found);
    assert!(chapter == expected, "KNACK_BLESS=1 rewrites spec/limits.md: {differing:?}");
}

/// The doc comment of a bound, if `source` declares it.
fn meaning(source: &str, name: &str) -> Option<String> {
    let (before, _) = source.split_once(&format!("\n    {name}: "))?;
    let mut lines: Vec<&str> = before.lines().rev().map_while(|line| line.strip_prefix("    /// ")).collect();
    assert!(!lines.is_empty(), "{name} has no doc comment");
    lines.reverse();
    Some(lines.join(" ").trim_end_matches('.').to_owned())
}

fn row(name: &str, value: u64, meaning: &str) -> String {
    let words = format!("_{name}_");
    let unit = UNITS.iter().find(|(part, _)| words.contains(part)).map_or("count", |(_, unit)| unit);
    let mut digits = value.to_string();
    for at in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(at, ',');
    }
    format!("| `{name}` | {digits} | {unit} | {meaning} |\n")
}
