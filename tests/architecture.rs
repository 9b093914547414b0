//! The rules of the house: which way dependencies point, what `protocol/` may know, who may name which library.
//!
//! Each rule is a function from sources to what breaks it. It is applied to the project, and to made-up files that
//! break it once, so that a rule that catches nothing is noticed.

#[path = "architecture/features.rs"]
mod features;
#[path = "architecture/source.rs"]
mod source;
#[path = "architecture/translations.rs"]
mod translations;
#[path = "architecture/virtual_time.rs"]
mod virtual_time;

use std::{collections::BTreeSet, fs, path::Path};

use source::Source;

/// Longest source file, in lines.
const LINES_MAX: usize = 700;

/// What the protocol may depend on, and the features it may ask for. A crate with a clock, a socket or a random
/// generator of its own among its features comes without its default features.
const PROTOCOL_DEPENDENCIES: [(&str, &[&str]); 41] = [
    ("aes-gcm", &["aes", "alloc"]),
    ("base64", &["alloc"]),
    ("bech32", &["alloc"]),
    ("blake3", &["pure"]),
    ("bp256", &["alloc", "arithmetic", "ecdsa"]),
    ("bp384", &["alloc", "arithmetic", "ecdsa"]),
    ("cbor4ii", &["serde1", "use_std"]),
    ("chacha20poly1305", &["alloc"]),
    ("curve25519-dalek", &["alloc", "precomputed-tables"]),
    ("ecdsa", &["algorithm", "der"]),
    ("ed25519-dalek", &[]),
    ("flate2", &["zlib-rs"]),
    ("hpke", &["alloc", "chacha", "x25519"]),
    ("jiff", &["alloc"]),
    ("k256", &["alloc", "ecdsa"]),
    ("knackmesh-assets", &[]),
    ("knackmesh-base", &[]),
    ("knackmesh-credentials", &[]),
    ("knackmesh-occupations", &[]),
    ("knackmesh-text", &[]),
    ("knackmesh-words", &[]),
    ("md-5", &[]),
    ("negentropy", &[]),
    ("p256", &["alloc", "ecdh", "ecdsa"]),
    ("p384", &["alloc", "ecdsa"]),
    ("p521", &["alloc", "ecdsa"]),
    ("rand_chacha", &[]),
    ("rand_core", &[]),
    ("ripemd", &[]),
    ("roxmltree", &["std"]),
    ("rsa", &["encoding", "pkcs1v15"]),
    ("rustls-pki-types", &["alloc"]),
    ("serde", &["derive"]),
    ("serde_json", &["preserve_order"]),
    ("serde_json_canonicalizer", &[]),
    ("sha2", &["oid"]),
    ("sha3", &[]),
    ("strsim", &[]),
    ("thiserror", &[]),
    ("x25519-dalek", &["static_secrets"]),
    ("x509-cert", &[]),
];
const WITHOUT_DEFAULTS: [&str; 23] = [
    "aes-gcm",
    "base64",
    "bech32",
    "bp256",
    "bp384",
    "chacha20poly1305",
    "curve25519-dalek",
    "ecdsa",
    "flate2",
    "hpke",
    "jiff",
    "k256",
    "md-5",
    "negentropy",
    "p256",
    "p384",
    "p521",
    "rand_chacha",
    "rand_core",
    "roxmltree",
    "rsa",
    "rustls-pki-types",
    "x509-cert",
];

/// Crates that act. Neither the protocol nor the simulations name them.
const ACTING_CRATES: [&str; 10] = [
    "knackmesh",
    "tokio",
    "libp2p",
    "rusqlite",
    "sled",
    "tantivy",
    "getrandom",
    "tempfile",
    "reqwest",
    "ureq",
];

/// Parts of the standard library that read or change the world.
const ACTING_STD: [&str; 7] = ["fs", "net", "env", "thread", "process", "os", "io"];

/// Names that bring in a clock, an order that differs from run to run, or randomness from the system.
const IMPURE_NAMES: [&str; 9] = [
    "SystemTime",
    "Instant",
    "HashMap",
    "HashSet",
    "RandomState",
    "OsRng",
    "SysRng",
    "ThreadRng",
    "thread_rng",
];

/// The packages of the protocol. All are pure.
const PROTOCOL: [&str; 7] = [
    "protocol",
    "protocol/assets",
    "protocol/base",
    "protocol/credentials",
    "protocol/occupations",
    "protocol/text",
    "protocol/words",
];

/// The private crates in `src/`. Their manifests say which of them, and which libraries, each may use.
const CRATES: [&str; 12] = [
    "files",
    "host",
    "network",
    "index",
    "store",
    "taxonomies",
    "macros",
    "node",
    "client",
    "lab",
    "http",
    "cli",
];

/// Libraries that one adapter of `host`, `node` or `lab` alone may name.
const OWNED: [(&str, &str); 16] = [
    ("lettre", "mail"),
    ("age", "backup"),
    ("bip39", "backup"),
    ("rusqlite", "store"),
    ("sled", "store"),
    ("rustix", "system"),
    ("libc", "system"),
    ("fs4", "system"),
    ("crossterm_winapi", "system"),
    ("junction", "system"),
    ("rpassword", "system"),
    ("wild", "system"),
    ("windows_registry", "system"),
    ("ureq", "fetch"),
    ("plotters", "sim"),
    ("knackmesh_simulations", "sim"),
];

/// The names of platforms, in conditions and as modules of `std::os` and tokio.
const PLATFORMS: [&str; 5] = ["unix", "windows", "linux", "macos", "fd"];
/// What tokio has on Unix alone, outside such a module.
const UNIX_TYPES: [&str; 4] = ["UnixListener", "UnixStream", "UnixSocket", "UnixDatagram"];

/// Modules, and the modules and types of this crate that they may not name.
const UNNAMED: [(&str, &[&str], &[&str]); 2] =
    [("cli", &["store", "socket"], &["Erased"]), ("http", &["store"], &["Erased"])];

/// The calls that get a credential's JSON as it is written, by file. Under a proof over RDF a holder can rewrite that JSON, so
/// whatever shows or judges a claim reads `statements()`.
const WRITTEN_READERS: [(&str, usize); 11] = [
    // The statements themselves, where the issuer signed JSON.
    ("credential/statements.rs", 1),
    // To verify a proof, or to tell its kind.
    ("credential/aside.rs", 1),
    ("credential/blockcerts.rs", 1),
    ("node/api/verification.rs", 1),
    ("files/bundle.rs", 1),
    // To pass it on.
    ("credential/certified.rs", 1),
    ("credential/presentation.rs", 1),
    ("node/issuer/issuance/recertification.rs", 1),
    ("node/issuer/issuance.rs", 1),
    // To refuse it for its size, or for undefined terms.
    ("files/quota.rs", 1),
    ("http/vc_api/verifying.rs", 1),
];

/// Layers as a `lib.rs` declares them: modules between blank lines.
fn layers(lib: &str) -> Vec<Vec<String>> {
    let mut layers = vec![Vec::new()];
    for line in lib.lines().map(str::trim) {
        let declared = line.strip_prefix("pub ").unwrap_or(line).strip_prefix("mod ");
        match declared.and_then(|name| name.strip_suffix(';')) {
            Some(name) => layers.last_mut().expect("never empty").push(name.to_owned()),
            None if line.is_empty() => layers.push(Vec::new()),
            None => {}
        }
    }
    layers.retain(|layer| !layer.is_empty());
    layers
}

/// Who may use modules of the own layer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Siblings {
    Known,
    Unknown,
}

/// A module uses modules of earlier layers, and of its own where siblings may know each other.
fn upward_uses(layers: &[Vec<String>], sources: &[Source], siblings: Siblings) -> Vec<String> {
    let layer_of = |module: &String| layers.iter().position(|layer| layer.contains(module));
    let mut broken = Vec::new();
    for source in sources {
        let Some(module) = source.module.first() else { continue };
        let Some(own) = layer_of(module) else {
            broken.push(format!("{}: the root does not declare the module `{module}`", source.file));
            continue;
        };
        // `former` knows every statement, and each names its format and its reader there.
        for used in source.own_modules().iter().filter(|used| *used != module && *used != "former") {
            let Some(layer) = layer_of(used) else { continue };
            if layer > own || (layer == own && siblings == Siblings::Unknown) {
                broken.push(format!(
                    "{}: `{module}` uses `{used}`, which is not in a layer above it",
                    source.file
                ));
            }
        }
    }
    broken
}

/// Each of the big libraries is named by its adapter alone.
fn foreign_names(sources: &[Source]) -> Vec<String> {
    let mut broken = Vec::new();
    for (name, owner) in OWNED {
        for source in sources.iter().filter(|s| s.module.first().is_none_or(|m| m != owner)) {
            if source.names_crate(name) {
                broken.push(format!("{}: names `{name}`, which only `{owner}` may", source.file));
            }
        }
    }
    broken
}

/// Only `system` has conditions on the platform, or uses a module that exists on one platform alone.
fn platform_names(sources: &[Source]) -> Vec<String> {
    let mut broken = Vec::new();
    for source in sources.iter().filter(|s| s.module.first().is_none_or(|m| m != "system")) {
        // How many parentheses are open in a condition.
        let mut depth = 0;
        for pair in source.tokens.windows(2) {
            let (before, token) = (pair[0].as_str(), pair[1].as_str());
            match token {
                "(" if depth > 0 || ["cfg", "cfg_attr"].contains(&before) => depth += 1,
                "!" if before == "cfg" => depth = -1,
                "(" if depth == -1 => depth = 1,
                ")" if depth > 0 => depth -= 1,
                _ => {}
            }
            let is_condition = depth > 0 && (PLATFORMS.contains(&token) || token.starts_with("target_"));
            let is_module = token == "::" && PLATFORMS.contains(&before);
            if is_condition || is_module {
                let name = if is_module { before } else { token };
                broken.push(format!("{}: names `{name}`, which only `system` may", source.file));
            }
        }
        let unix_only = |token: &&String| UNIX_TYPES.contains(&token.as_str());
        broken.extend(
            source.tokens.iter().filter(unix_only).map(|name| format!("{}: names `{name}`", source.file)),
        );
    }
    broken
}

/// Front ends reach a home through the client alone.
fn bypasses(sources: &[Source]) -> Vec<String> {
    let mut broken = Vec::new();
    for source in sources {
        let is_in = |module: &str| source.module.first().is_some_and(|own| own == module);
        // A variant of that name is another thing.
        let is_variant = |path: &[String]| path[1] == "::" && path[0].starts_with(char::is_uppercase);
        let has = |name: &&str| source.tokens.windows(3).any(|path| path[2] == *name && !is_variant(path));
        let mut named: Vec<&str> = Vec::new();
        for (_, modules, types) in UNNAMED.iter().filter(|(module, ..)| is_in(module)) {
            named.extend(
                modules.iter().filter(|module| source.own_modules().iter().any(|used| used == *module)),
            );
            named.extend(types.iter().copied().filter(has));
        }
        broken.extend(named.into_iter().map(|name| format!("{}: names `{name}`", source.file)));
    }
    broken
}

/// Only [`WRITTEN_READERS`] get a credential's JSON as it is written.
fn unsigned_reads(sources: &[Source]) -> Vec<String> {
    let mut broken = Vec::new();
    for source in sources {
        let is_read = |tokens: &&[String]| match [0, 1, 2, 3, 4].map(|n| tokens[n].as_str()) {
            // Drafts that are about to be signed have a method of the same name.
            ["issuance", ..] => false,
            ["self", ..] if source.file == "credential/open_badge.rs" => false,
            ["list", ..] if source.file == "node/issuer/register.rs" => false,
            [_, ".", "document" | "secured_document", "(", ")"] | ["Credential", "::", "document", ..] => {
                true
            }
            _ => false,
        };
        let allowed = WRITTEN_READERS.iter().find(|(file, _)| *file == source.file).map_or(0, |(_, n)| *n);
        if source.tokens.windows(5).filter(is_read).count() > allowed {
            broken
                .push(format!("{}: reads a credential's `document()`, not its `statements()`", source.file));
        }
    }
    broken
}

/// No clock, file, socket, thread, environment, system randomness or random order.
fn impurities(sources: &[Source]) -> Vec<String> {
    let mut broken = Vec::new();
    for source in sources {
        let mut found: Vec<String> = Vec::new();
        found.extend(ACTING_CRATES.iter().filter(|c| source.names_crate(c)).map(|c| (*c).to_owned()));
        for part in source.names_of("std") {
            if ACTING_STD.contains(&part.as_str()) {
                found.push(format!("std::{part}"));
            }
        }
        let impure = |t: &&String| IMPURE_NAMES.contains(&t.as_str());
        found.extend(source.tokens.iter().filter(impure).cloned());
        let reads_a_clock = source.tokens.windows(3).any(|w| w[0] == "::" && w[1] == "now" && w[2] == "(");
        found.extend(reads_a_clock.then(|| "a clock's `now()`".to_owned()));
        broken.extend(found.into_iter().map(|what| format!("{}: {what}", source.file)));
    }
    broken
}

/// The dependencies of a manifest, with what they inherit from the workspace: name, features, default features.
fn dependencies(manifest: &str, workspace: &str) -> Vec<(String, Vec<String>, bool)> {
    let parse = |text: &str| text.parse::<toml::Table>().expect("a manifest is TOML");
    let (manifest, workspace) = (parse(manifest), parse(workspace));
    let mut found = Vec::new();
    let inherited = |name: &str| workspace.get("workspace")?.get("dependencies")?.get(name).cloned();
    let own = manifest.get("dependencies").and_then(|d| d.as_table()).cloned().unwrap_or_default();
    let build = manifest.get("build-dependencies").and_then(|d| d.as_table()).cloned().unwrap_or_default();
    let by_target = manifest.get("target").map(|_| ("a dependency by target".to_owned(), true.into()));
    for (name, value) in own.into_iter().chain(build).chain(by_target) {
        let base = inherited(&name).filter(|_| value.get("workspace").is_some());
        let features = [Some(&value), base.as_ref()].into_iter().flatten().filter_map(|v| v.get("features"));
        let features = features.filter_map(|f| f.as_array()).flatten();
        let features = features.filter_map(|f| f.as_str()).map(str::to_owned).collect();
        let defaults = base.as_ref().unwrap_or(&value).get("default-features");
        found.push((name, features, defaults.and_then(toml::Value::as_bool).unwrap_or(true)));
    }
    found
}

/// The protocol depends on what is on the list, with the features on the list.
fn impure_dependencies(manifest: &str, workspace: &str) -> Vec<String> {
    let mut broken = Vec::new();
    for (name, features, defaults) in dependencies(manifest, workspace) {
        let Some((_, allowed)) = PROTOCOL_DEPENDENCIES.iter().find(|(n, _)| *n == name) else {
            broken.push(format!("`{name}` is not on the list of what the protocol may depend on"));
            continue;
        };
        for feature in features.iter().filter(|f| !allowed.contains(&f.as_str())) {
            broken.push(format!("`{name}` with its feature `{feature}`"));
        }
        if defaults && WITHOUT_DEFAULTS.contains(&name.as_str()) {
            broken.push(format!("`{name}` with its default features"));
        }
    }
    broken
}

/// Of this workspace, the simulations know the protocol alone; of the world, nothing that acts.
fn simulations_dependencies(manifest: &str, workspace: &str) -> Vec<String> {
    let names = dependencies(manifest, workspace).into_iter().map(|(name, ..)| name);
    names
        .filter(|n| ACTING_CRATES.contains(&n.as_str()))
        .map(|n| format!("simulations depend on `{n}`"))
        .collect()
}

fn over_long(files: &[(String, usize)]) -> Vec<String> {
    let long = files.iter().filter(|(_, lines)| *lines > LINES_MAX);
    long.map(|(file, lines)| format!("{file}: {lines} lines, {LINES_MAX} at most")).collect()
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap_or_else(|e| panic!("{path}: {e}"))
}

/// The sources in `src/`. `host`, `node` and `lab` only group modules, so their names are left out of the paths.
fn private_sources() -> Vec<Source> {
    let mut sources = source::load(&root().join("src"));
    for source in &mut sources {
        if ["host/", "node/", "lab/"].iter().any(|name| source.file.starts_with(name)) {
            source.module.remove(0);
        }
    }
    sources
}

fn protocol_sources() -> Vec<Source> {
    PROTOCOL.iter().flat_map(|package| source::load(&root().join(package).join("src"))).collect()
}

#[track_caller]
fn none(broken: Vec<String>) {
    assert!(broken.is_empty(), "\n{}\n", broken.join("\n"));
}

/// The made-up file breaks the rule, and what is said of it names `culprit`.
#[track_caller]
fn caught(broken: Vec<String>, culprit: &str) {
    assert_eq!(broken.len(), 1, "{broken:?}");
    assert!(broken[0].contains(culprit), "{broken:?}");
}

fn made_up(files: &[(&str, &str)]) -> Vec<Source> {
    source::parse(files.iter().map(|(file, text)| ((*file).to_owned(), (*text).to_owned())))
}

#[test]
fn in_src_dependencies_point_upwards_and_adapters_do_not_know_each_other() {
    for name in ["src/host", "src/lab"] {
        let layers = layers(&read(&format!("{name}/lib.rs")));
        let mut sources = source::load(&root().join(name));
        sources.retain(|source| source.file != "build.rs");
        none(upward_uses(&layers, &sources, Siblings::Unknown));
    }
}

#[test]
fn in_the_protocol_dependencies_point_upwards() {
    for package in PROTOCOL {
        let layers = layers(&read(&format!("{package}/src/lib.rs")));
        none(upward_uses(&layers, &source::load(&root().join(package).join("src")), Siblings::Known));
    }
}

#[test]
fn each_library_is_named_by_its_adapter_alone() {
    none(foreign_names(&private_sources()));
}

#[test]
fn the_platform_is_named_by_its_adapter_alone() {
    none(platform_names(&private_sources()));
    none(platform_names(&protocol_sources()));
    none(platform_names(&source::load(&root().join("simulations/src"))));
}

#[test]
fn platform_code_outside_its_adapter_is_caught() {
    let check = |file: &str, text: &str| platform_names(&made_up(&[(file, text)]));
    caught(check("home.rs", "use std::{fs, os::unix::fs::PermissionsExt};"), "`unix`");
    caught(check("cli/up.rs", "use tokio::signal::windows::ctrl_c;"), "`windows`");
    caught(check("socket.rs", "use tokio::net::UnixStream;"), "`UnixStream`");
    caught(check("home.rs", "#[cfg(not(windows))] fn f() {}"), "`windows`");
    caught(check("cli/open.rs", "fn f() -> bool { cfg!(target_os = \"macos\") }"), "`target_os`");
    none(check("lib.rs", "#[cfg(not(target_os = \"wasi\"))] mod swarm;"));
    none(check("system/unix/mod.rs", "#[cfg(unix)] use std::os::unix::fs::symlink;"));
    none(check("index/mod.rs", "fn f() { if cfg!(test) { g(windows.windows(2), target_level) } }"));
}

/// Git for Windows checks a symbolic link out as a text file with its target's name.
#[test]
fn each_crate_has_real_copies_of_the_licence_files() {
    let libraries = PROTOCOL.into_iter().chain(["simulations"]).map(str::to_owned);
    for package in libraries.chain(CRATES.map(|name| format!("src/{name}"))) {
        for name in ["LICENSE", "NOTICE"] {
            let copy = format!("{package}/{name}");
            assert!(!root().join(&copy).is_symlink(), "{copy} is a symbolic link");
            assert!(read(&copy) == read(name), "out of date: cp {name} {copy}");
        }
    }
}

#[test]
fn front_ends_call_the_client() {
    none(bypasses(&private_sources()));
}

#[test]
fn a_way_around_the_client_is_caught() {
    let check = |file: &str, text: &str| bypasses(&made_up(&[(file, text)]));
    caught(check("cli/peers.rs", "use crate::api::method::Erased;"), "`Erased`");
    caught(check("http/page/inbox.rs", "use crate::store::Askers;"), "`store`");
    none(check("client/wallet.rs", "use crate::api::method::Erased;"));
}

#[test]
fn decisions_read_the_signed_statements() {
    none(unsigned_reads(&private_sources()));
    none(unsigned_reads(&protocol_sources()));
}

#[test]
fn a_read_of_the_unsigned_json_is_caught() {
    let check = |file: &str, text: &str| unsigned_reads(&made_up(&[(file, text)]));
    caught(check("dcql.rs", "fn f() { credential.document().get(KEY) }"), "dcql.rs");
    caught(check("cli/ask.rs", "fn f() { all.map(Credential::document) }"), "cli/ask.rs");
    caught(check("files/quota.rs", "fn f() { (a.document(), b.document()) }"), "files/quota.rs");
    none(check("files/quota.rs", "fn f() { (a.document(), b.statements(), issuance.document()) }"));
}

/// A route that is added by hand has no `Access`. These are the loops over the tables, and the few routes beside them.
#[test]
fn the_web_uis_routes_come_from_the_classified_tables() {
    let is_adding = |tokens: &&[String]| {
        tokens[0] == "." && ["route", "route_service", "nest", "nest_service", "merge"].contains(&&*tokens[1])
    };
    let mut added: Vec<(String, usize)> = source::load(&root().join("src/http/page"))
        .into_iter()
        .map(|source| (source.file.replace('\\', "/"), source.tokens.windows(2).filter(is_adding).count()))
        .filter(|(_, count)| *count > 0)
        .collect();
    added.sort();
    let known = [
        ("api.rs", 4),
        ("api/workspace.rs", 3),
        ("routes.rs", 1),
        ("server.rs", 4),
        ("workspace/entrance.rs", 1),
        ("workspace/gate.rs", 4),
    ];
    assert_eq!(
        added,
        known.map(|(file, count)| (file.to_owned(), count)),
        "add it to `screens!` or `operations!`"
    );
}

#[test]
fn the_protocol_and_the_simulations_are_pure() {
    none(impurities(&protocol_sources()));
    let mut simulations = source::load(&root().join("simulations/src"));
    // The simulations' program reads scenarios and writes reports; their world does not.
    simulations.retain(|s| !(s.file == "main.rs" || s.file.starts_with("bin/")));
    let acting = |broken: &String| ACTING_CRATES.iter().any(|c| broken.ends_with(&format!(": {c}")));
    none(impurities(&simulations).into_iter().filter(acting).collect());
}

#[test]
fn the_protocol_depends_on_nothing_that_acts() {
    for package in PROTOCOL {
        none(impure_dependencies(&read(&format!("{package}/Cargo.toml")), &read("Cargo.toml")));
    }
    none(simulations_dependencies(&read("simulations/Cargo.toml"), &read("Cargo.toml")));
}

#[test]
fn no_source_file_is_over_long() {
    let mut files = Vec::new();
    let protocol = PROTOCOL.map(|package| format!("{package}/src"));
    for dir in protocol.iter().map(String::as_str).chain(["src", "simulations/src", "tests"]) {
        for source in source::load(&root().join(dir)) {
            let path = format!("{dir}/{}", source.file);
            files.push((path.clone(), read(&path).lines().count()));
        }
    }
    assert!(files.len() > 50, "the sources were found");
    none(over_long(&files));
}

#[test]
fn no_example_is_in_a_crate_that_runs_none() {
    let libraries = PROTOCOL.map(|package| (package.to_owned(), "src"));
    for (package, dir) in libraries.into_iter().chain(CRATES.map(|name| (format!("src/{name}"), "."))) {
        if !read(&format!("{package}/Cargo.toml")).contains("doctest = false") {
            continue;
        }
        for source in source::load(&root().join(&package).join(dir)) {
            let path = format!("{package}/{dir}/{}", source.file);
            let text = read(&path);
            let docs =
                text.lines().filter_map(|line| line.trim().strip_prefix("//")?.strip_prefix(['/', '!']));
            let mut openings = docs.filter_map(|line| line.trim().strip_prefix("```")).step_by(2);
            assert!(openings.all(|language| language == "text"), "{path}: remove `doctest = false`");
        }
    }
}

#[test]
fn a_dependency_that_points_the_wrong_way_is_caught() {
    let layers = layers("//! Doc.\n\npub mod home;\n\npub mod store;\npub mod index;\n\npub mod node;\n");
    let check = |file: &str, text: &str| upward_uses(&layers, &made_up(&[(file, text)]), Siblings::Unknown);
    caught(check("home.rs", "use crate::node::Node;"), "`home` uses `node`");
    caught(check("store/mod.rs", "use crate::{home::Home, node};"), "`store` uses `node`");
    caught(check("store/mod.rs", "use super::node::Node;"), "`store` uses `node`");
    caught(check("store/tree.rs", "fn f() { super::super::node::run() }"), "`store` uses `node`");
    caught(check("store/mod.rs", "use crate::index::Index;"), "`store` uses `index`");
    caught(check("home.rs", "fn f() { println!(\"{}\", crate::node::NAME) }"), "`home` uses `node`");
    caught(check("stray.rs", ""), "`stray`");
    none(check("node/mod.rs", "use crate::{home::Home, index::Index, store::Store};"));
    none(check("home.rs", "//! [`crate::node`]\n// crate::node\nconst A: &str = \"crate::node\";"));
    none(check("home.rs", "#[cfg(test)]\nmod tests { use crate::node::Node; fn f() {} }"));
}

#[test]
fn an_adapter_that_imports_another_library_is_caught() {
    let check = |file: &str, text: &str| foreign_names(&made_up(&[(file, text)]));
    caught(check("node/mod.rs", "use rusqlite::Row;"), "`rusqlite`");
    caught(check("index/mod.rs", "fn f() -> sled::Db { todo!() }"), "`sled`");
    caught(check("report.rs", "use plotters as engine;"), "`plotters`");
    caught(check("cli/verify.rs", "fn f() { ureq::get(URL) }"), "`ureq`");
    none(check("store/mod.rs", "use sled::Db;"));
    none(check("node/mod.rs", "use crate::store::Store; // not sled::Db"));
    // A module for tests in a file of its own is no part of the adapter.
    let with_tests = [("node/mod.rs", "#[cfg(test)]\nmod tests;"), ("node/tests.rs", "use sled::Db;")];
    none(foreign_names(&made_up(&with_tests)));
}

#[test]
fn a_protocol_that_reads_a_clock_or_acts_is_caught() {
    let check = |text: &str| impurities(&made_up(&[("peer.rs", text)]));
    caught(check("fn f() { tokio::spawn(async {}); }"), "tokio");
    caught(check("use std::{collections::BTreeMap, fs};"), "std::fs");
    caught(check("fn f() -> u64 { std::time::SystemTime::UNIX_EPOCH }"), "SystemTime");
    caught(check("fn f() { let t = jiff::Timestamp::now(); }"), "now()");
    caught(check("use std::time::Instant;"), "Instant");
    caught(check("use std::collections::HashMap;"), "HashMap");
    caught(check("fn f() { getrandom::fill(&mut b); }"), "getrandom");
    caught(check("use rand_core::OsRng;"), "OsRng");
    caught(check("use knackmesh::node;"), "knackmesh");
    none(check("use std::time::Duration; fn f(now: u64) { g(now); } /* HashMap */"));
    none(check("#[cfg(test)] mod tests { use std::{fs, collections::HashMap}; }\nfn f() {}"));
    none(check(
        "fn f() { let c = '\"'; let r = r#\"std::fs::read \"# ; let l: &'static str = \"\\\"HashMap\"; }",
    ));
}

#[test]
fn an_impure_dependency_is_caught() {
    let workspace = "[workspace.dependencies]\nsha2 = \"0.11\"\n\
                     rand_core = { version = \"0.10\", default-features = false }\n";
    let check = |text: &str| impure_dependencies(text, workspace);
    caught(check("[dependencies]\ntokio = \"1\""), "`tokio`");
    caught(check("[build-dependencies]\ncc = \"1\""), "`cc`");
    caught(check("[target.'cfg(unix)'.dependencies]\nlibc = \"0.2\""), "by target");
    caught(check("[dependencies]\njiff = \"1\""), "default features");
    caught(check("[dependencies]\nrand_core = { workspace = true, features = [\"os_rng\"] }"), "`os_rng`");
    none(check("[dependencies]\nsha2.workspace = true\nrand_core.workspace = true"));
    none(check("[dev-dependencies]\ntempfile = \"3\""));
    let depends = |text: &str| simulations_dependencies(text, "");
    caught(depends("[dependencies]\nknackmesh = { path = \"..\" }"), "`knackmesh`");
    none(depends("[dependencies]\nknackmesh-protocol = { path = \"../protocol\" }"));
}

#[test]
fn an_over_long_file_is_caught() {
    caught(over_long(&[("a.rs".to_owned(), LINES_MAX + 1), ("b.rs".to_owned(), LINES_MAX)]), "a.rs");
}

#[test]
fn the_lists_name_each_thing_once() {
    let names: BTreeSet<&str> = PROTOCOL_DEPENDENCIES.iter().map(|(name, _)| *name).collect();
    assert_eq!(names.len(), PROTOCOL_DEPENDENCIES.len());
    assert!(WITHOUT_DEFAULTS.iter().all(|name| names.contains(name)));
}
