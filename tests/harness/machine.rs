//! What tests need of the machine beyond the program, and what they say where it is missing.

use std::{
    collections::BTreeSet,
    env, fs,
    io::{self, Write},
    net::TcpListener,
    process::Command,
    sync::Mutex,
    thread,
};

use super::{Knack, finish};

/// Says that the current test checks nothing, or not everything, on this machine.
pub fn skip(reason: &str) {
    static SAID: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    let line = format!("SKIPPED {}: {reason}\n", thread::current().name().unwrap_or("a test"));
    if SAID.lock().expect("no panic under the lock").insert(line.clone()) {
        // The test runner hides `eprintln!` of a test that passes.
        io::stderr().write_all(line.as_bytes()).expect("stderr is open");
    }
}

/// The output of a probe for an optional program. Without the program the test is skipped, or fails where
/// `KNACK_REQUIRE_PROGRAMS` is set.
#[track_caller]
pub fn optional(program: &str, args: &[&str]) -> Option<String> {
    match Command::new(program).args(args).output() {
        Ok(output) if output.status.success() => Some(String::from_utf8_lossy(&output.stdout).into_owned()),
        failed => {
            let reason = format!("`{program} {}` does not run here", args.join(" "));
            assert!(env::var_os("KNACK_REQUIRE_PROGRAMS").is_none(), "{reason}: {failed:?}");
            skip(&reason);
            None
        }
    }
}

/// Whether `unshare -rm` gives this user a namespace in which to mount. The test is skipped where it does not.
#[track_caller]
pub fn may_mount() -> bool {
    if optional("unshare", &["--version"]).is_none() {
        return false;
    }
    let dir = tempfile::tempdir().expect("a folder");
    let mut probe = Command::new("unshare");
    let may = finish(probe.args(["-rm", "mount", "-t", "tmpfs", "tmpfs"]).arg(dir.path())).code == Some(0);
    if !may {
        skip("this user may not mount in a namespace (`unshare -rm`)");
    }
    may
}

/// Sends a signal to a process that this test started. Unlike the program `kill`, the shell's is always there.
#[track_caller]
pub fn signal(name: &str, process: u32) {
    finish(Command::new("sh").args(["-c", &format!("kill -{name} {process}")])).ok();
}

/// Compiles C source next to a home; the path for `LD_PRELOAD`.
#[track_caller]
pub fn preload(home: &Knack, source: &str) -> String {
    let [file, library] = ["preload.c", "preload.so"].map(|name| home.file(name));
    fs::write(&file, source).expect("written");
    finish(Command::new("cc").args(["-shared", "-fPIC", "-o", &library, &file, "-ldl"])).ok();
    library
}

/// Kills a process in place of one of its syncs. Those of a backup's scratch files count as one.
pub struct Killer {
    library: String,
    files: &'static str,
    _tools: Knack,
}

impl Killer {
    const SOURCE: &str = r#"
        #include <signal.h>
        #include <stdio.h>
        #include <stdlib.h>
        #include <string.h>
        #include <unistd.h>
        int fsync(int fd) {
            static int count, scratch;
            char link[64], path[4096] = "";
            snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
            if (readlink(link, path, sizeof path - 1) > 0 && strstr(path, "/parts") && scratch++) return 0;
            if (!strstr(path, getenv("KILL_IN"))) return 0;
            if (__sync_add_and_fetch(&count, 1) == atoi(getenv("KILL_AT"))) raise(SIGKILL);
            return 0;
        }
    "#;

    /// It counts the syncs of the files whose paths contain `files`.
    pub fn of_files(files: &'static str) -> Killer {
        let tools = Knack::new("tools");
        Killer { library: preload(&tools, Killer::SOURCE), files, _tools: tools }
    }

    /// The command will be killed at this sync, counted from 1. What it preloads stays.
    pub fn arm(&self, command: &mut Command, sync: usize) {
        let others = command.get_envs().find(|(name, _)| *name == "LD_PRELOAD").and_then(|(_, value)| value);
        let libraries = format!("{} {}", others.unwrap_or_default().to_string_lossy(), self.library);
        command.env("LD_PRELOAD", libraries).env("KILL_IN", self.files).env("KILL_AT", sync.to_string());
    }
}

/// The processor time that a process has used, in clock ticks of 10 ms. Unlike the wall clock, it measures progress.
pub fn cpu_ticks(process: u32) -> u64 {
    let stat = fs::read_to_string(format!("/proc/{process}/stat")).expect("the process exists");
    let fields = stat.rsplit(") ").next().expect("fields after the name").split(' ');
    fields.skip(11).take(2).map(|ticks| ticks.parse::<u64>().expect("a number")).sum()
}

/// Runs the calling test again in a mount namespace, with a temporary folder in `variable`.
pub fn rerun_with_own_mounts(variable: &str) {
    if may_mount() {
        let (folder, thread) = (tempfile::tempdir().expect("a folder"), std::thread::current());
        let mut test = Command::new("unshare");
        test.arg("-rm").arg(std::env::current_exe().expect("this test"));
        test.args(["--exact", thread.name().expect("the test's name")]).env(variable, folder.path());
        let report = finish(&mut test).stdout;
        assert!(report.contains("1 passed"), "{report}");
    }
}

/// A loopback multiaddress that stays free while its node is down.
///
/// Any other socket may be given a released ephemeral port, so this one is below their range. A listener on a second port
/// reserves it against other tests, until this process ends.
pub fn reserved_address() -> String {
    static RESERVATIONS: Mutex<Vec<TcpListener>> = Mutex::new(Vec::new());
    let bind = |port: u16| TcpListener::bind(("127.0.0.1", port)).ok();
    let reserve =
        |port: &u16| bind(port + 2000).map(|one| RESERVATIONS.lock().expect("a lock").push(one)).is_some();
    let port =
        if super::world::is_virtual() { 0 } else { (12_000..14_000).find(reserve).expect("a free port") };
    format!("/ip4/127.0.0.1/tcp/{port}")
}
