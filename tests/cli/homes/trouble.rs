//! A full disk, a read-only one, missing and damaged files, a stopped node, a closed terminal, many commands at once.

use std::{
    fs,
    os::unix::{fs::symlink, net::UnixStream},
    process::{Command, Stdio},
    time::Duration,
};

use crate::harness::{
    Knack, PATIENCE, finish, knack,
    machine::{may_mount, optional, preload, signal},
    until,
};

/// Runs a script on a disk of 3 MiB at `$D`, in a namespace of its own.
pub fn on_a_small_disk(script: &str) {
    if !may_mount() {
        return;
    }
    let dir = tempfile::tempdir().expect("a folder");
    let script = format!("mount -t tmpfs -o size=3m tmpfs \"$D\"\n{script}");
    let mut command = Command::new("unshare");
    command.args(["-rm", "sh", "-euc", &script]).env("D", dir.path()).env("K", env!("CARGO_BIN_EXE_knack"));
    let output = command.env_remove("KNACK_HOME").stdin(Stdio::null()).output().expect("unshare runs");
    let text = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && !text.contains("panicked"), "{text}");
}

#[test]
fn on_a_full_disk_what_is_kept_is_read_and_what_cannot_be_kept_is_refused() {
    on_a_small_disk(
        r#"
        knack() { "$K" --home "$D/home" "$@"; }
        knack init; knack profile --claim rust=3
        dd if=/dev/zero of="$D/fill" bs=1k 2>/dev/null || true
        knack profile | grep -q Rust
        knack status; knack credential list; knack trust list; knack issuer list; knack preview
        if knack profile --claim python=2 2>/dev/null; then echo "kept on a full disk" >&2; exit 1; fi
        rm "$D/fill"
        knack profile | grep -q Rust
        knack profile --claim python=2 | grep -q Python
        "#,
    );
}

#[test]
fn on_a_read_only_disk_what_is_kept_is_read() {
    on_a_small_disk(
        r#"
        knack() { "$K" --home "$D/home" "$@"; }
        knack init; knack profile --claim rust=3
        mount --options-mode ignore -o remount,ro "$D"
        knack profile | grep -q Rust
        knack status; knack credential list; knack trust list; knack issuer list; knack preview
        if knack profile --claim python=2; then exit 1; fi
        "#,
    );
}

#[test]
fn a_node_on_a_full_disk_goes_on_and_keeps_things_again_once_there_is_room() {
    on_a_small_disk(
        r#"
        knack() { "$K" --home "$D/home" "$@"; }
        knack init; knack profile --claim rust=3
        mkfifo "$D/ready"
        "$K" --home "$D/home" up --listen /ip4/127.0.0.1/tcp/0 >"$D/ready" 2>/dev/null & node=$!
        trap 'kill -9 $node' EXIT
        while read -r line && [ "$line" != ready ]; do :; done <"$D/ready"
        dd if=/dev/zero of="$D/fill" bs=1k 2>/dev/null || true
        for n in 1 2 3; do
            if knack profile --claim python=$n 2>/dev/null; then echo "kept on a full disk" >&2; exit 1; fi
            if knack publish 2>/dev/null; then echo "published on a full disk" >&2; exit 1; fi
        done
        if knack doctor; then echo "doctor sees nothing" >&2; exit 1; fi
        rm "$D/fill"
        knack profile --claim python=2 | grep -q Python
        knack publish
        knack status | grep running
        trap - EXIT; kill $node; wait $node
        "#,
    );
}

#[test]
fn a_hub_on_a_full_disk_tells_its_operator_and_records_that() {
    on_a_small_disk(
        r#"
        out=$(mktemp -d); node=
        trap 'cat "$out/log" >&2; rm -r "$out"; [ -z "$node" ] || kill -9 $node' EXIT
        mount -o remount,size=100m "$D"
        knack() { "$K" --home "$D/home" "$@"; }
        up() { "$K" --home "$D/home" up --no-page --listen /ip4/127.0.0.1/tcp/0 >>"$out/log" 2>&1 & node=$!; }
        down() { kill $node; wait $node || true; node=; }
        await() { n=0; until "$@" >/dev/null 2>&1; do [ $((n += 1)) -lt 600 ]; sleep 0.2; done; }
        knack init; knack node config set network.upnp false
        printf 'contact = "office@guild.example"\n[mail]\nfrom = "hub@guild.example"\ncommand = ["tee", "-a", "%s"]\n' \
            "$out/mails" >"$D/home/hub.toml"
        up; await test -s "$D/home/health.json"
        dd if=/dev/zero of="$D/fill" bs=64k 2>/dev/null || true
        if knack hub invite; then exit 1; fi
        await grep '"mailed":[^n]' "$D/home/health.json"
        rm "$D/fill"; await knack doctor
        down
        grep 'disk: 0 MiB free' "$out/mails"
        [ "$(grep -c '^Subject: Your hub needs attention' "$out/mails")" = 1 ]
        [ "$(grep -c 'the hub needs attention' "$out/log")" = 1 ]
        "#,
    );
}

#[test]
fn nothing_is_issued_that_cannot_be_written() {
    on_a_small_disk(
        r#"
        knack() { "$K" --home "$D/../home-$$" "$@"; }
        trap 'rm -rf "$D/../home-$$"' EXIT
        did=$(knack init)
        dd if=/dev/zero of="$D/fill" bs=1k 2>/dev/null || true
        if knack issue --to "$did" --skill rust --level 3 --out "$D/badge.json"; then exit 1; fi
        [ "$(knack issuer list --json)" = "[]" ]
        rm "$D/fill"
        knack issue --to "$did" --skill rust --level 3 --out "$D/badge.json"
        knack verify "$D/badge.json"
        "#,
    );
}

#[test]
fn a_key_that_is_not_there_or_not_the_same_is_told_and_never_replaced() {
    let home = Knack::new("home");
    let did = home.did();
    let (root, stick) = (home.home().join("keys/root"), home.home().with_file_name("stick"));
    let key = fs::read(&root).expect("a key");
    // On a stick that is not mounted, behind a link.
    fs::remove_file(&root).expect("removed");
    symlink(&stick, &root).expect("linked");
    for command in ["init", "status"] {
        let refused = home.run(&[command]);
        assert_eq!(refused.code, Some(1), "{refused:?}");
        assert!(
            refused.stderr.contains("root is missing") && !refused.stderr.contains("init"),
            "{refused:?}"
        );
    }
    fs::write(&stick, &key).expect("mounted");
    assert_eq!(home.did(), did);
    let mut changed = key.clone();
    changed[5] = if key[5] == b'0' { b'1' } else { b'0' };
    fs::write(&stick, changed).expect("written");
    let refused = home.run(&["status"]);
    assert!(refused.code == Some(1) && refused.stderr.contains("root was changed"), "{refused:?}");
    // The keys' folder as a whole, beside what they made.
    fs::write(&stick, key).expect("written");
    home.json(&["profile", "--claim", "rust=3"]);
    fs::rename(home.home().join("keys"), home.home().with_file_name("keys")).expect("moved");
    let refused = home.run(&["init"]);
    assert!(refused.code == Some(1) && refused.stderr.contains("missing"), "{refused:?}");
}

#[test]
fn settings_that_were_emptied_are_told_and_can_be_brought_back() {
    let home = Knack::new("home");
    let config = home.home().join("config.toml");
    // What says no more than the defaults may as well be empty.
    fs::write(&config, "").expect("written");
    home.status();
    fs::write(&config, "[issuer]\nname = \"School\"\n").expect("written");
    home.status();
    fs::write(&config, "").expect("emptied");
    let refused = home.run(&["up"]);
    assert!(refused.code == Some(1) && refused.stderr.contains("is empty, but had settings"), "{refused:?}");
    let hint = refused.stderr.split('`').nth(1).expect("a command");
    assert!(Command::new("sh").args(["-c", hint]).status().expect("a shell").success());
    assert!(fs::read_to_string(&config).expect("a file").contains("School"));
}

#[test]
fn fifty_commands_at_once_all_do_what_they_are_told() {
    let home = Knack::new("home");
    let commands: Vec<_> = (0..50)
        .map(|n| {
            let did = format!("did:web:school{n}.example");
            let mut command = home.command(&["trust", "add", &did]);
            command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it runs")
        })
        .collect();
    for command in commands {
        let output = command.wait_with_output().expect("it ends");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }
    assert_eq!(home.json(&["trust", "list"]).as_array().map(Vec::len), Some(50));
}

#[test]
fn a_closed_terminal_ends_a_node_cleanly_unless_it_was_told_to_outlive_it() {
    // Under `nohup` the node would inherit the ignored signal, which no shell can undo.
    if optional("env", &["--default-signal=HUP", "true"]).is_none() {
        return;
    }
    let home = Knack::new("home");
    let socket = home.home().join("control.sock");
    let start = |disposition: &str| {
        let node = home.command(&["up", "--listen", "/ip4/127.0.0.1/tcp/0"]);
        let mut command = Command::new("env");
        command.arg(disposition).arg(node.get_program()).args(node.get_args());
        let node = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("it runs");
        until("the node runs", || (home.status()["running"] == true).then_some(()));
        node
    };
    let mut node = start("--default-signal=HUP");
    signal("HUP", node.id());
    let ended = until("it ends", || node.try_wait().expect("our child"));
    assert!(ended.success() && !socket.exists(), "{ended:?}");
    let mut node = start("--ignore-signal=HUP");
    signal("HUP", node.id());
    assert_eq!(home.status()["running"], true);
    signal("TERM", node.id());
    assert!(until("it ends", || node.try_wait().expect("our child")).success());
}

#[test]
fn a_stopped_node_is_told_to_the_command_that_waits_for_it() {
    let home = Knack::new("home");
    let mut node = home.command(&["up", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    let mut node = node.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("it runs");
    until("the node runs", || (home.status()["running"] == true).then_some(()));
    signal("STOP", node.id());
    let begun = std::time::Instant::now();
    let refused = home.run(&["status"]);
    signal("CONT", node.id());
    assert!(begun.elapsed() < PATIENCE, "{refused:?}");
    assert!(refused.code == Some(1) && refused.stderr.contains("does not answer"), "{refused:?}");
    assert_eq!(home.status()["running"], true);
    signal("TERM", node.id());
    assert!(until("it ends", || node.try_wait().expect("our child")).success());
    // The home itself is as it was.
    finish(knack().arg("--home").arg(home.home()).arg("status")).ok();
}

#[test]
fn a_drive_without_locks_is_told_as_such() {
    // What a network drive without a lock service answers.
    const WITHOUT: &str = r#"
        #define _GNU_SOURCE
        #include <dlfcn.h>
        #include <errno.h>
        #include <fcntl.h>
        #include <stdarg.h>
        static int answer(const char *name, int fd, int command, void *value) {
            if (command == F_SETLK) { errno = ENOLCK; return -1; }
            return ((int (*)(int, int, ...))dlsym(RTLD_NEXT, name))(fd, command, value);
        }
        #define VALUE va_list list; va_start(list, command); void *value = va_arg(list, void *); va_end(list);
        int fcntl(int fd, int command, ...) { VALUE return answer("fcntl", fd, command, value); }
        int fcntl64(int fd, int command, ...) { VALUE return answer("fcntl64", fd, command, value); }
    "#;
    let home = Knack::new("home");
    let refused = finish(home.command(&["status"]).env("LD_PRELOAD", preload(&home, WITHOUT)));
    assert!(refused.code == Some(1) && refused.stderr.contains("cannot lock files"), "{refused:?}");
    home.status();
}

#[test]
fn a_node_without_free_descriptors_rests_and_answers_again() {
    const ALLOWED: usize = 160;
    let home = Knack::new("home");
    let (socket, log) = (home.home().join("control.sock"), home.file("log"));
    let node = home.command(&["up", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    let mut command = Command::new("sh");
    command.args(["-c", &format!("ulimit -n {ALLOWED}; exec \"$0\" \"$@\"")]);
    command.arg(node.get_program()).args(node.get_args()).env("RUST_LOG", "warn");
    let file = fs::File::create(&log).expect("a log");
    let mut node = command.stdout(file.try_clone().expect("a copy")).stderr(file).spawn().expect("a shell");
    // The socket answers before the start is complete, which needs descriptors too.
    let is_ready = || fs::read_to_string(&log).expect("a log").lines().any(|line| line == "ready");
    until("the node is ready", || is_ready().then_some(()));
    let begun = std::time::Instant::now();
    let streams: Vec<_> = (0..ALLOWED).map_while(|_| UnixStream::connect(&socket).ok()).collect();
    let refusals = || fs::read_to_string(&log).expect("a log").matches("the control socket").count();
    let found = until("it ran out of them several times", || Some(refusals()).filter(|found| *found > 4));
    let rests = u32::try_from(found).expect("few") - 1;
    assert!(begun.elapsed() >= Duration::from_millis(200) * rests, "{found} in {:?}", begun.elapsed());
    drop(streams);
    assert_eq!(home.status()["running"], true);
    signal("TERM", node.id());
    assert!(until("it ends", || node.try_wait().expect("our child")).success());
}
