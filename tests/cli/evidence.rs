//! `evidence scan` over repositories and folders.

use std::{fs, path::Path, process::Command};

use knackmesh::{control::Refusal, growth::scan};
use knackmesh_protocol::{evidence::Policy, id::Id, vocabulary::Vocabulary};

use crate::harness::{Knack, finish};

const BEA: &str = "bea@example.org";

fn git(dir: &Path, args: &[&str]) {
    let mut git = Command::new("git");
    git.current_dir(dir).env("GIT_CONFIG_GLOBAL", "/dev/null");
    finish(git.args(["-c", "user.name=Bea", "-c", "user.email=bea@example.org"]).args(args)).ok();
}

fn work(dir: &Path, file: &str, date: &str, author: &str) {
    let path = dir.join(file);
    fs::create_dir_all(path.parent().expect("a folder")).expect("made");
    let before = fs::read_to_string(&path).unwrap_or_else(|_| "pass\n".repeat(50));
    fs::write(path, format!("{before}# {date}\n")).expect("written");
    git(dir, &["init", "-q"]);
    git(dir, &["add", "-A"]);
    git(dir, &["commit", "-qm", "work", "--date", date, "--author", &format!("Bea <{author}>")]);
}

fn days(dir: &Path) -> Result<Vec<u32>, Refusal> {
    let report = scan(dir, Some(BEA), &Policy::default(), &Vocabulary::standard())?;
    Ok(report.rows.iter().map(|row| row.days).collect())
}

#[test]
fn every_layout_of_a_repository_gives_the_authors_own_days() {
    let root = tempfile::tempdir().expect("a folder");
    let dir = root.path().join("plain");
    fs::create_dir(&dir).expect("made");
    fs::write(dir.join(".mailmap"), "<bea@example.org> <old@example.org>\n").expect("written");
    work(&dir, "Übungen/a.py", "2025-01-10T10:00:00Z", "old@example.org");
    git(&dir, &["mv", "Übungen/a.py", "Übungen/b.py"]);
    work(&dir, "Übungen/b.py", "2025-02-10T10:00:00Z", BEA);
    work(&dir, "c.py", "2025-03-03T08:30:00+09:00", BEA);
    work(&dir, "c.py", "2025-03-03T09:30:00+09:00", BEA);
    git(&dir, &["clone", "-q", "--bare", ".", "../bare.git"]);
    git(&dir, &["worktree", "add", "../linked"]);
    for (name, expected) in
        [("plain", 3), ("plain/.git", 3), ("bare.git", 3), ("linked", 3), ("plain/Übungen", 2)]
    {
        assert_eq!(days(&root.path().join(name)).expect(name), [expected], "{name}");
    }
}

#[test]
fn any_file_name_counts_through_renames() {
    let root = tempfile::tempdir().expect("a folder");
    let signs = ["@", "\t", "\n", "\"", " => ", "{", "日", "1"];
    let name = |seed: u8| {
        Id::of(&[seed]).0[..6].iter().map(|byte| signs[usize::from(byte % 8)]).collect::<String>() + ".py"
    };
    for day in 1..=12 {
        work(root.path(), &name(day), &format!("2025-01-{day:02}T10:00:00Z"), BEA);
        fs::rename(root.path().join(name(day)), root.path().join(name(day + 1))).expect("renamed");
    }
    assert_eq!(days(root.path()).expect("read"), [12]);
}

#[test]
fn settings_of_a_repository_run_nothing_and_fetch_nothing() {
    let root = tempfile::tempdir().expect("a folder");
    let [plain, partial, ran] = ["plain", "partial", "ran"].map(|name| root.path().join(name));
    for date in ["2025-01-10T10:00:00Z", "2025-02-10T10:00:00Z"] {
        work(&plain, "a.py", date, BEA);
    }
    git(&plain, &["config", "uploadpack.allowFilter", "true"]);
    git(
        root.path(),
        &["clone", "-q", "--filter=blob:none", &format!("file://{}", plain.display()), "partial"],
    );
    for dir in [&plain, &partial] {
        fs::write(dir.join(".gitattributes"), "* diff=x filter=x\n").expect("written");
        for key in ["remote.origin.uploadpack", "diff.x.textconv", "filter.x.clean", "core.fsmonitor"] {
            git(dir, &["config", key, &format!("touch {}; false", ran.display())]);
        }
        git(dir, &["config", "log.showRoot", "false"]);
    }
    assert_eq!(days(&plain).expect("read"), [2]);
    assert!(days(&partial).expect_err("files are missing").message.contains("partial clone"));
    assert!(!ran.exists());
}

#[test]
fn results_are_counted_and_whatever_is_skipped_is_named() {
    let home = Knack::new("home");
    let dir = home.file("results");
    fs::create_dir_all(format!("{dir}/1/2/3/4/5/6/7/8/9")).expect("made");
    let table = "skill;measure;value;day\nfirst aid;score;91,5;14.03.2026\nfirst aid;score;88%;02.06.2026\n\
                 first aid;score;absent;03.06.2026\nfirst aid;score;90;soon\n";
    for (name, text) in [("results.csv", table), ("broken.pdf", "%PDF-1.7"), (".notes", "Rust")] {
        fs::write(format!("{dir}/{name}"), text).expect("written");
    }
    let report = home.json(&["evidence", "scan", &dir]);
    assert_eq!(report["rows"][0]["days"], 2, "{report:#}");
    let printed = home.run(&["evidence", "scan", &dir]).ok().stderr;
    for name in ["results.csv: line 4", "results.csv: line 5", "broken.pdf", ".notes", "8/9"] {
        let note = format!("{name}: skipped");
        assert!(printed.contains(&note) && report["notes"].to_string().contains(&note), "{note}: {printed}");
    }
}
