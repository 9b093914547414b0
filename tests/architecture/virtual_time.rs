//! What keeps whole nodes runnable in virtual time, and a simulation out of the program.

use super::{caught, made_up, none, private_sources, source::Source};

/// Paths that bypass a simulation, what to use instead, and the files that may.
const BYPASSES: [(&str, &str, &str, &[&str]); 3] = [
    ("SystemTime", "now", "clock::now", &["client/admin/diagnosis.rs"]),
    ("task", "spawn_blocking", "system::spawn_blocking", &[]),
    ("Handle", "current", "system::block_on", &["http/page/workspace/supervision.rs"]),
];

fn bypasses(sources: &[Source]) -> Vec<String> {
    let mut found = Vec::new();
    for source in sources {
        let names = |owner: &str, item: &str| {
            source.tokens.windows(3).any(|path| path[0] == owner && path[2] == item)
        };
        if names("Simulation", "new") {
            found.push(format!("{}: only tests begin a simulation", source.file));
        }
        let is_above_adapters =
            ["node/", "client/", "http/"].iter().any(|start| source.file.starts_with(start));
        for (owner, item, instead, allowed) in BYPASSES {
            if is_above_adapters && !allowed.contains(&&*source.file) && names(owner, item) {
                found.push(format!("{}: use `{instead}`", source.file));
            }
        }
    }
    found
}

#[test]
fn nodes_get_time_and_threads_from_the_host() {
    none(bypasses(&private_sources()));
}

#[test]
fn a_way_around_virtual_time_is_caught() {
    let check = |file: &str, text: &str| bypasses(&made_up(&[(file, text)]));
    caught(check("client/hub.rs", "fn f() { std::time::SystemTime::now() }"), "clock::now");
    caught(check("cli/up.rs", "fn f() { Simulation::new(runtime, start, seed) }"), "only tests");
    none(check("host/clock.rs", "fn f() { SystemTime::now() }"));
}
