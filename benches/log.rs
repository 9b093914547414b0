//! What a long log costs: each command of the real program as a whole process, with three cosigners of which one keeps a copy.
//!
//! `cargo bench --bench log -- ENTRIES`. `KNACK` names another build of the program. Memory is read from Linux's `/proc`.

use std::{
    env,
    error::Error,
    fs,
    io::{BufRead, BufReader},
    path::Path,
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

use knackmesh::{
    home::Home,
    store::{Opening, Store},
};
use knackmesh_protocol::{id::Id, log::Policy};
use serde_json::Value;

fn main() -> Result<(), Box<dyn Error>> {
    let entries: u64 = env::args().find_map(|arg| arg.parse().ok()).unwrap_or(1_000_000);
    let dir = tempfile::tempdir()?;
    let dir = dir.path();
    let (mut servers, mut keys, mut start) =
        (Vec::new(), Vec::new(), "issuer log start school.example/log/1".to_owned());
    for home in ["north", "south", "chamber"] {
        field(dir, home, "init", "did")?;
        let key = field(dir, home, &format!("issuer log cosign --name {home}.example/cosigner"), "cosigner")?;
        let mut server =
            Server(knack(dir, home, "issuer log serve --listen 127.0.0.1:0").stdout(Stdio::piped()).spawn()?);
        let ready =
            BufReader::new(server.0.stdout.take().ok_or("no pipe")?).lines().next().ok_or("no server")??;
        start += &format!(
            " --cosigner {key}@{}",
            serde_json::from_str::<Value>(&ready)?["url"].as_str().ok_or("no URL")?
        );
        keys.push((key.parse()?, None));
        servers.push(server);
    }
    let did = field(dir, "school", "init", "did")?;
    fs::write(dir.join("school/config.toml"), "[fetch]\nallow_loopback = true\n")?;
    fs::write(dir.join("policy"), Policy::any_of(2, &keys)?.to_string())?;
    let log = field(dir, "school", &start, "log")?;
    for (home, copy) in [("north", ""), ("south", ""), ("chamber", "--copy")] {
        field(dir, home, &format!("issuer log cosign {log} {copy}"), "log")?;
    }
    Command::new("cp").args(["-a", "school", "old"]).current_dir(dir).status()?;

    println!("| what | time | memory |\n|---|---|---|");
    let (store, began) = (Store::open(&Home::find(Some(dir.join("school")))?)?, Instant::now());
    for credential in (0..entries).map(|n| Id::of(&n.to_be_bytes())) {
        store.log.append(
            1,
            &Opening { salt: Id::of(&credential.0).0, credential, file: None, is_revocation: false },
        )?;
    }
    store.flush()?;
    drop(store);
    println!("| append {entries} entries in one transaction | {:.2} s | |", began.elapsed().as_secs_f64());
    for (what, home, args) in [
        ("publish all of them", "school", "issuer log publish --out www"),
        ("issue one more", "school", &format!("issue --to {did} --skill rust --level 4 --out diploma")),
        ("publish it", "school", "issuer log publish --out www"),
        ("prove it again", "school", "issuer log proof diploma"),
        ("verify it", "north", "verify diploma --offline --cosigners policy --logged all"),
        ("check the log", "school", "issuer log check"),
        ("recover all from the copy", "old", "issuer log recover"),
    ] {
        let (time, kilobytes) = measured(knack(dir, home, args))?;
        println!("| {what} | {:.2} s | {} MB |", time.as_secs_f64(), kilobytes * 1024 / 1_000_000);
    }
    for file in ["diploma.tlog-proof", "school/own.db", "chamber/own.db"] {
        println!("{file}: {} bytes", fs::metadata(dir.join(file))?.len());
    }
    Ok(())
}

struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        let _ = (self.0.kill(), self.0.wait());
    }
}

fn knack(dir: &Path, home: &str, args: &str) -> Command {
    let mut command = Command::new(env::var_os("KNACK").unwrap_or(env!("CARGO_BIN_EXE_knack").into()));
    command.current_dir(dir).args(["--json", "--home", home]).args(args.split_whitespace());
    command
}

/// A text in what a command prints.
fn field(dir: &Path, home: &str, args: &str, name: &str) -> Result<String, Box<dyn Error>> {
    let printed: Value = serde_json::from_slice(&knack(dir, home, args).output()?.stdout)?;
    Ok(printed[name].as_str().ok_or_else(|| format!("{args}: {printed}"))?.to_owned())
}

/// How long a command took, and the most memory that it had, in KiB.
fn measured(mut command: Command) -> Result<(Duration, u64), Box<dyn Error>> {
    let (began, mut process, mut most) = (Instant::now(), command.stdout(Stdio::null()).spawn()?, 0);
    loop {
        let status = fs::read_to_string(format!("/proc/{}/status", process.id())).unwrap_or_default();
        let peak = status
            .lines()
            .find_map(|line| line.strip_prefix("VmHWM:")?.split_whitespace().next()?.parse().ok());
        most = peak.unwrap_or(most);
        match process.try_wait()? {
            Some(ended) if ended.success() => return Ok((began.elapsed(), most)),
            Some(ended) => return Err(format!("{command:?}: {ended}").into()),
            None => std::thread::sleep(Duration::from_millis(2)),
        }
    }
}
