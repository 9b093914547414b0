//! Tells the program which commit it is built from, for the manifests of results: `KNACK_COMMIT`, from the environment of the
//! build or else from git, with `-dirty` where sources differ from it. Where neither knows, there is none; no build fails for it.
//! It puts the built phone app into the program if `KNACK_EMBED_APP` names its folder.
//! On Windows it also sets the size of the main stack, and on Linux how a debug build is linked.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
    process::Command,
};

/// What makes the program. Editing anything else does not make it another one.
const SOURCES: [&str; 12] = [
    "build.rs",
    "Cargo.toml",
    "Cargo.lock",
    "src",
    "protocol/Cargo.toml",
    "protocol/base",
    "protocol/credentials",
    "protocol/src",
    "protocol/text",
    "simulations/Cargo.toml",
    "simulations/src",
    "simulations/scenarios",
];
/// No part of the program. Building it installs packages in this folder, which must not cause a rebuild of the program.
const PHONE_APP: &str = "src/web";

fn main() -> io::Result<()> {
    reserve_stack();
    avoid_relocations();
    println!("cargo::rerun-if-env-changed=KNACK_COMMIT");
    // A file that is missing would have this run for every build.
    for path in sources().into_iter().chain(head()).filter(|path| path.exists()) {
        println!("cargo::rerun-if-changed={}", path.display());
    }
    if let Some(commit) = env::var("KNACK_COMMIT").ok().filter(|given| !given.is_empty()).or_else(commit) {
        println!("cargo::rustc-env=KNACK_COMMIT={commit}");
    }
    fs::write(Path::new(&env::var_os("OUT_DIR").unwrap_or_default()).join("phone_app.rs"), phone_app()?)
}

/// The expression that `src/main.rs` includes.
fn phone_app() -> io::Result<String> {
    println!("cargo::rerun-if-env-changed=KNACK_EMBED_APP");
    let Some(named) = env::var_os("KNACK_EMBED_APP").filter(|named| !named.is_empty()) else {
        return Ok(r#"BuiltIn::SourceTree(env!("CARGO_MANIFEST_DIR"))"#.to_owned());
    };
    let (dir, version) = (std::path::absolute(named)?, env!("CARGO_PKG_VERSION"));
    let shown = dir.display();
    println!("cargo::rerun-if-changed={shown}");
    if !fs::read_to_string(dir.join("app.json"))
        .is_ok_and(|stated| stated.contains(&format!("\"{version}\"")))
    {
        println!(
            "cargo::error=KNACK_EMBED_APP: {shown} has no phone app of version {version}; run src/web/build"
        );
        return Ok(String::new());
    }
    Ok(format!("BuiltIn::App(&[{}])", rows(&dir, "")?))
}

/// A row for each file below `dir`, sorted so that the same app gives the same program.
fn rows(dir: &Path, prefix: &str) -> io::Result<String> {
    let mut all = Vec::new();
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let (path, name) = (entry.path(), format!("{prefix}{}", entry.file_name().to_string_lossy()));
        all.push(if path.is_dir() {
            rows(&path, &format!("{name}/"))?
        } else {
            format!("({name:?}, include_bytes!({:?})),\n", path.to_string_lossy())
        });
    }
    all.sort();
    Ok(all.concat())
}

/// Cargo watches a folder with everything in it, so the one that holds the phone app is listed by its entries.
fn sources() -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for source in SOURCES {
        match fs::read_dir(source) {
            Ok(entries) if Path::new(PHONE_APP).starts_with(source) => {
                paths.extend(entries.flatten().map(|entry| entry.path()));
            }
            _ => paths.push(source.into()),
        }
    }
    paths.retain(|path| path != Path::new(PHONE_APP));
    paths
}

/// Windows gives the main thread 1 or 2 MiB of stack. The program gets the 8 MiB that it has on Linux and macOS.
fn reserve_stack() {
    const BYTES: usize = 8 << 20;
    if env::var_os("CARGO_CFG_WINDOWS").is_some() {
        let is_msvc = env::var("CARGO_CFG_TARGET_ENV").is_ok_and(|name| name == "msvc");
        println!("cargo::rustc-link-arg-bins={}{BYTES}", if is_msvc { "/STACK:" } else { "-Wl,--stack," });
    }
}

/// Tests start the debug build thousands of times, and as a position-independent executable it has 800,000 relocations.
fn avoid_relocations() {
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|actual| actual == value);
    if is("PROFILE", "debug") && is("TARGET", "x86_64-unknown-linux-gnu") {
        println!("cargo::rustc-link-arg-bins=-no-pie");
    }
}

/// The commit of this very work tree. Sources that were unpacked within another project's are not of its commit.
fn commit() -> Option<String> {
    if !Path::new(".git").exists() {
        return None;
    }
    let commit = git(&["rev-parse", "--verify", "HEAD"])?;
    let without_app = format!(":!{PHONE_APP}");
    let mut status = vec!["status", "--porcelain", "--", &without_app];
    status.extend(SOURCES);
    let is_dirty = !git(&status)?.is_empty();
    Some(if is_dirty { format!("{commit}-dirty") } else { commit })
}

/// What changes when another commit is checked out, or made: which branch it is, and the log of where it stood. A work tree
/// of its own has both in a folder that `.git` names. The index is no sign: looking at the status writes it.
fn head() -> Vec<PathBuf> {
    let paths = ["HEAD", "logs/HEAD"].iter().filter_map(|name| git(&["rev-parse", "--git-path", name]));
    paths.map(PathBuf::from).collect()
}

fn git(args: &[&str]) -> Option<String> {
    // Without this, looking would write the index.
    let output = Command::new("git").env("GIT_OPTIONAL_LOCKS", "0").args(args).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}
