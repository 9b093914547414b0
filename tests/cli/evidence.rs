//! `evidence scan` over repositories and folders.

use std::{fs, io::Write, path::Path, process::Command};

use knackmesh::{Error, client::issuer::evidence::scan};
use knackmesh_protocol::{evidence::Policy, id::Id, vocabulary::Vocabulary};
use serde_json::{Value, json};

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

fn days(dir: &Path) -> Result<Vec<u32>, Error> {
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
    let policy = home.file("policy.toml");
    fs::write(&policy, "[[measures]]\nmeasure = 'score'\nat_least = 80").expect("written");
    let report = home.json(&["issuer", "evidence", "scan", &dir, "--policy", &policy]);
    assert_eq!(report["rows"][0]["days"], 2, "{report:#}");
    let printed = home.run(&["issuer", "evidence", "scan", &dir, "--policy", &policy]).ok().stderr;
    for name in ["results.csv: line 4", "results.csv: line 5", "broken.pdf", ".notes", "8/9"] {
        let note = format!("{name}: skipped");
        assert!(printed.contains(&note) && report["notes"].to_string().contains(&note), "{note}: {printed}");
    }
}

fn write(dir: &str, name: &str, text: impl AsRef<[u8]>) {
    let path = Path::new(dir).join(name);
    fs::create_dir_all(path.parent().expect("a folder")).expect("made");
    fs::write(path, text).expect("written");
}

/// Each row as `label days`.
fn rows(report: &Value) -> Vec<String> {
    let rows = report["rows"].as_array().expect("rows").iter();
    rows.map(|row| format!("{} {}", row["label"].as_str().expect("a label"), row["days"])).collect()
}

#[test]
fn an_accountants_reports_show_accounting_alone_and_a_copy_shows_the_same() {
    let home = Knack::new("home");
    let (dir, copy) = (home.file("reports"), home.file("copy"));
    for month in 1..=12 {
        let text = format!(
            "Management accounts, 2025-{month:02}-08\nAll balance sheet accounts were reconciled.\n\
             The cash flow forecast shows enough headroom for the next 13 weeks.\n\
             Repairs to the forklift and the roof of the cold store were charged to maintenance.\n"
        );
        write(&dir, &format!("{month:02}.txt"), &text);
        write(&copy, &format!("{month:02}.txt"), &text);
        write(&copy, &format!("backup/{month:02}.txt"), text.replace('\n', "\r\n"));
    }
    let report = home.json(&["issuer", "evidence", "scan", &dir]);
    assert_eq!(rows(&report), ["check accounting records 12", "create a financial report 12"]);
    assert_eq!(report["rows"][0]["level"], 2);
    let passage = json!({"day": "2025-12-08", "source": "12.txt", "text": "All balance sheet accounts were reconciled."});
    assert_eq!(report["rows"][0]["passages"], json!([passage]));
    let copied = home.json(&["issuer", "evidence", "scan", &copy]);
    assert_eq!(copied["rows"], report["rows"]);
    assert_eq!(copied["notes"][0], "backup/01.txt: skipped: it has the same text as 01.txt");
}

#[test]
fn only_dated_reports_of_own_work_count() {
    let home = Knack::new("home");
    let dir = home.file("papers");
    let skipped = [
        ("advert.txt", "Welder, 2025-01-06\nWe welded 40 bridges.\nHow to apply: call us.", "a job advert"),
        ("book.txt", "Chapter 3\n2025-01-07\nThe frame was welded.", "teaching material"),
        ("bill.txt", "Invoice 2041\nDate: 2025-01-08\nThe gate was welded.", "an invoice"),
        ("unclear.txt", "03/04/2024: I welded the gate.", "day and month cannot be told apart"),
        ("undated.txt", "I welded the frame.", "it is undated"),
        (
            "2025-01-09.txt",
            "The contractor welded the gate.\nWe insured the forklift.\nI completed payroll training.\nI will learn Python.",
            "no finished work",
        ),
    ];
    skipped.iter().for_each(|(name, text, _)| write(&dir, name, text));
    write(
        &dir,
        "log.txt",
        "Logbook\n3 March 2025: Drove the forklift.\n4 March 2025\nI drove the forklift again.",
    );
    let mut docx = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    for (part, xml) in [
        (
            "word/document.xml",
            "<document><body><p><r><t>I completed the payroll.</t></r></p></body></document>",
        ),
        ("docProps/core.xml", "<coreProperties><modified>2025-02-28T16:00:00Z</modified></coreProperties>"),
    ] {
        docx.start_file(part, zip::write::SimpleFileOptions::default()).expect("a part");
        docx.write_all(xml.as_bytes()).expect("written");
    }
    write(&dir, "note.docx", docx.finish().expect("an archive").into_inner());

    let report = home.json(&["issuer", "evidence", "scan", &dir]);
    assert_eq!(
        rows(&report),
        ["operate forklift 2", "manage payroll 1", "welding techniques 0"],
        "{report:#}"
    );
    assert_eq!(report["rows"][1]["passages"][0]["day"], "2025-02-28");
    let notes: Vec<&str> =
        report["notes"].as_array().expect("notes").iter().filter_map(Value::as_str).collect();
    for (name, _, why) in skipped {
        assert!(notes.iter().any(|note| note.starts_with(name) && note.contains(why)), "{name}: {notes:?}");
    }
}

#[test]
fn a_result_counts_only_against_a_threshold_in_either_direction() {
    let home = Knack::new("home");
    let (dir, policy) = (home.file("results"), home.file("policy.toml"));
    let table = "skill,measure,value,day\nwelding,good seams (%),0,2025-01-06\nwelding,good seams (%),0,2025-01-13\n\
                 SQL,query time,0.5,2025-01-06\nSQL,query time,2,2025-01-07\nSQL,query time,9,2025-01-08\n";
    write(&dir, "a.csv", table);
    write(&dir, "b.csv", table);
    let printed = home.run(&["issuer", "evidence", "scan", &dir]).ok().stdout;
    assert!(
        printed.contains("`good seams (%)` has no threshold") && printed.contains("no evidence"),
        "{printed}"
    );
    assert!(printed.contains("[[measures]]\nmeasure = \"good seams (%)\"\nat_least = "), "{printed}");

    let built_in = home.run(&["issuer", "evidence", "policy"]).ok().stdout;
    let thresholds = "[[measures]]\nmeasure = 'good seams (%)'\nat_least = 95\n[[measures]]\nmeasure = 'Query time'\nat_most = 2";
    fs::write(&policy, built_in + thresholds).expect("written");
    let report = home.json(&["issuer", "evidence", "scan", &dir, "--policy", &policy]);
    assert_eq!(rows(&report), ["SQL 2"]);
    assert_eq!(report["rows"][0]["records"], 2);
    assert_eq!(report["rows"][0]["passages"][0]["text"], "query time: 2 (threshold: at most 2)");
    assert_eq!(report["without_threshold"], json!([]));

    fs::write(&policy, "[[measures]]\nmeasure = 'query time'").expect("written");
    let refused = home.run(&["issuer", "evidence", "scan", &dir, "--policy", &policy]);
    assert!(refused.code == Some(2) && refused.stderr.contains("needs a number"), "{refused:?}");
}

#[test]
fn frameworks_show_by_the_authors_own_imports_and_manifests() {
    let home = Knack::new("home");
    let dir = home.file("repo");
    let edit = |file: &str, day: u32, author: &str| {
        work(Path::new(&dir), file, &format!("2025-01-{day:02}T10:00:00Z"), author);
    };
    write(&dir, "theirs.py", "import django\n");
    write(&dir, "requirements.txt", "flask==2\n");
    edit("theirs.py", 1, "other@example.org");
    write(&dir, "train.py", "import torch\n");
    write(&dir, "requirements.txt", "flask==3\nfastapi==1\n");
    write(&dir, "vendor/lib.py", "import pandas\n");
    write(
        &dir,
        "client.go",
        "// Code generated by a tool. DO NOT EDIT.\nimport \"google.golang.org/grpc\"\n",
    );
    write(&dir, "poetry.lock", "name = \"numpy\"\n");
    edit("train.py", 2, BEA);
    edit("train.py", 3, BEA);
    edit("theirs.py", 4, BEA);
    edit("train.py", 5, "other@example.org");

    let report = home.json(&["issuer", "evidence", "scan", &dir, "--author", BEA]);
    assert_eq!(
        rows(&report),
        [
            "Python (computer programming) 3",
            "PyTorch 2",
            "machine learning 2",
            "FastAPI 1",
            "web programming 1"
        ]
    );
    let passage = &report["rows"][1]["passages"][0];
    assert_eq!((&passage["text"], &passage["day"]), (&json!("import torch"), &json!("2025-01-02")));

    git(Path::new(&dir), &["clone", "-q", "--depth=2", &format!("file://{dir}"), "../shallow"]);
    assert_eq!(
        days(Path::new(&home.file("shallow"))).expect("read"),
        [0; 0],
        "the first commit seems to add everything"
    );
}

#[test]
fn unattended_minting_signs_only_what_is_new_and_loses_nothing() {
    let [attestor, holder] = Knack::cast(["attestor", "holder"]);
    let [dir, policy, out, quoted] = ["work", "policy.toml", "out", "quoted"].map(|name| attestor.file(name));
    fs::write(&policy, "[[measures]]\nmeasure = 'secret score'\nat_least = 1").expect("written");
    let record = |months: u32| {
        let lines: String =
            (1..=months).map(|month| format!("SQL,secret score,1,2025-{month:02}-01\n")).collect();
        write(&dir, "results.csv", format!("skill,measure,value,day\n{lines}"));
    };
    let did = holder.did();
    let mint = || attestor.json(&["issuer", "mint", &dir, "--to", &did, "--policy", &policy, "--out", &out]);
    let signed = || attestor.json(&["issuer", "list"]).to_string().matches("shown by recorded work").count();

    record(2);
    assert_eq!(mint()[0]["level"], 1);
    let first = fs::read_to_string(format!("{out}/sql.json")).expect("minted");
    assert!(!first.contains("secret score") && !first.contains("results.csv"), "{first}");
    record(3);
    assert_eq!(mint(), json!([]));

    // What a kill between the signature and the file leaves.
    fs::remove_file(format!("{out}/sql.json")).expect("removed");
    assert_eq!(mint()[0]["restored"], true);
    assert_eq!(fs::read_to_string(format!("{out}/sql.json")).expect("restored"), first);

    record(12);
    let higher = mint();
    assert_eq!((&higher[0]["level"], &higher[0]["file"]), (&json!(2), &json!(format!("{out}/sql.2.json"))));
    record(2);
    assert_eq!((mint(), signed()), (json!([]), 2));
    holder.run(&["import", &format!("{out}/sql.2.json")]).ok();
    assert!(holder.run(&["preview"]).ok().stdout.contains("tier evidence"));

    attestor
        .run(&[
            "issuer",
            "mint",
            &dir,
            "--to",
            &attestor.did(),
            "--policy",
            &policy,
            "--out",
            &quoted,
            "--quote",
        ])
        .ok();
    assert!(fs::read_to_string(format!("{quoted}/sql.json")).expect("minted").contains("secret score: 1"));
}

#[test]
fn a_repository_is_judged_by_the_content_of_its_files() {
    let root = tempfile::tempdir().expect("a folder");
    for (file, start) in [
        ("main.cpp", "#include <QWidget>\n"),
        ("app_es.ts", "<?xml version=\"1.0\"?>\n<TS language=\"es\">\n"),
        ("counter.v", "module counter;\n"),
    ] {
        fs::write(root.path().join(file), start.to_owned() + &"line\n".repeat(50)).expect("written");
        work(root.path(), file, "2025-01-10T10:00:00Z", BEA);
    }
    let report = scan(root.path(), Some(BEA), &Policy::default(), &Vocabulary::standard()).expect("read");
    let mut labels: Vec<&str> = report.rows.iter().map(|row| row.label.as_str()).collect();
    labels.sort_unstable();
    assert_eq!(labels, ["C++", "Qt", "Verilog"]);
}

#[test]
fn a_stash_is_no_day_of_work() {
    let root = tempfile::tempdir().expect("a folder");
    let dir = root.path();
    work(dir, "a.py", "2025-01-10T10:00:00Z", BEA);
    for file in ["staged.py", "untracked.py"] {
        fs::write(dir.join(file), "pass\n").expect("written");
    }
    git(dir, &["add", "staged.py"]);
    git(dir, &["stash", "--include-untracked"]);
    git(dir, &["notes", "add", "-m", "read"]);
    let report = scan(dir, Some(BEA), &Policy::default(), &Vocabulary::standard()).expect("read");
    assert_eq!(Vec::from_iter(report.rows.iter().map(|row| row.days)), [1]);
    let head = finish(Command::new("git").current_dir(dir).args(["rev-parse", "HEAD"])).ok().stdout;
    assert_eq!(report.commit.as_deref(), Some(head.trim()));
}

#[test]
fn tasks_with_short_module_names_are_ansible_and_other_yaml_is_not() {
    let vocabulary = Vocabulary::standard();
    for (text, is_ansible) in [
        ("---\n- name: Install Git\n  apt:\n    name: git\n    state: present\n", true),
        ("# Handlers\n- name: restart\n  service: name=nginx state=restarted\n", true),
        ("- include_tasks: setup.yml\n", true),
        ("- hosts: all\n  roles:\n    - web\n", true),
        ("- name: Open\n  community.general.ufw:\n    rule: allow\n", true),
        ("steps:\n  - name: test\n    command: make\n    when: always\n", false),
        ("- name: Git\n  apt: git\n  brew: git\n", false),
        ("- user: bea\n  file: bea.png\n  state: Ohio\n", false),
        ("- name: Talk\n  when: Monday\n  # apt: git\n", false),
    ] {
        let root = tempfile::tempdir().expect("a folder");
        fs::write(root.path().join("main.yml"), text).expect("written");
        for date in ["2025-01-10T10:00:00Z", "2025-02-10T10:00:00Z"] {
            work(root.path(), "main.yml", date, BEA);
        }
        let report = scan(root.path(), Some(BEA), &Policy::default(), &vocabulary).expect("read");
        let days = report.rows.iter().find(|row| row.label == "Ansible").map(|row| row.days);
        assert_eq!(days, is_ansible.then_some(2), "{text}");
    }
}

#[test]
fn a_headings_date_starts_an_entry_and_a_fields_date_does_not() {
    let home = Knack::new("home");
    // The lines above each of two entries, the days, and the latest.
    for (name, above, days, latest) in [
        ("a.md", ["## Entry 1 — January 12, 2026", "## Entry 2 — February 9, 2026"], 2, "2026-02-09"),
        (
            "b.md",
            ["## Loading (2026-01-12)", "**Stocktaking on 9 February 2026 in hall 2**"],
            2,
            "2026-02-09",
        ),
        ("c.txt", ["Week 1: 12 January 2026, yard", "Week 5: 9 February 2026, hall"], 2, "2026-02-09"),
        ("d.md", ["## Entry 1 — January 12, 2026", "## Inspection due 9 February 2026"], 1, "2026-01-12"),
        ("e.txt", ["Date: 2026-01-12\nLast service: 2024-03-01", "Last repair: 2025-03-01"], 1, "2026-01-12"),
        ("f.txt", ["2026-01-12\nTested: 2025-03-01", "2026-02-09\nTested: 2025-03-01"], 2, "2026-02-09"),
    ] {
        let dir = home.file(&name[..1]);
        write(&dir, name, above.map(|lines| format!("{lines}\n\nI drove the forklift.\n\n")).concat());
        let report = home.json(&["issuer", "evidence", "scan", &dir]);
        assert_eq!(rows(&report), [format!("operate forklift {days}")], "{name}");
        assert_eq!(report["rows"][0]["passages"][0]["day"], latest, "{name}");
    }
}
