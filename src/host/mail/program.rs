//! The programs that the mail settings name: where they are, what they need of a service, and running them.

use std::{
    env, fs,
    io::{self, Write},
    path::{self, Path, PathBuf},
    process::{Child, Command, ExitStatus, Stdio},
    thread,
    time::{Duration, Instant},
};

use super::MailError;
use crate::system::{self, permissions};

/// Between two looks at whether a command has ended.
const POLL: Duration = Duration::from_millis(20);

/// How long a command may take to accept a message, or to print a token.
pub(super) const TIMEOUT: Duration = Duration::from_secs(60);

/// How `sendmail` says that the user or the host is unknown (`sysexits.h`).
const UNKNOWN_ADDRESS_EXITS: [i32; 2] = [67, 68];
/// How it puts off one message, and may take the next.
const DEFERRAL_EXITS: [i32; 2] = [65, 75];

/// The beginnings of the names of programs that take the options of `sendmail`.
const SENDMAILS: [&str; 5] = ["sendmail", "msmtp", "ssmtp", "exim", "dma"];

const SET_USER: u32 = 0o4000;
const SET_GROUP: u32 = 0o2000;
/// `CAP_DAC_OVERRIDE`, with which a process writes to any folder.
const WRITES_ANYWHERE: u64 = 1 << 1;

/// The full path of a program, as this process would find it. Links stay, since a program may act by its name.
pub(super) fn locate(program: &str) -> Result<PathBuf, MailError> {
    let folders = match program.contains(path::is_separator) {
        true => vec![PathBuf::new()],
        false => Vec::from_iter(env::split_paths(&env::var_os("PATH").unwrap_or_default())),
    };
    let names = [program.to_owned(), format!("{program}{}", env::consts::EXE_SUFFIX)];
    let is_program =
        |file: &PathBuf| file.is_file() && permissions(file).is_none_or(|(mode, _)| mode & 0o111 != 0);
    let found =
        folders.iter().flat_map(|folder| names.iter().map(move |name| folder.join(name))).find(is_program);
    let found = found.ok_or_else(|| {
        MailError::Settings(format!("the program `{program}` is not found, or is not executable"))
    })?;
    path::absolute(found).map_err(|e| MailError::Settings(format!("{program}: {e}")))
}

/// Whether a program runs as another user or group, which a service does not allow.
pub(super) fn is_privileged(program: &Path) -> bool {
    permissions(program).is_some_and(|(mode, _)| mode & (SET_USER | SET_GROUP) != 0)
}

/// The group of Postfix's `postdrop`, if the program is Postfix's `sendmail`. Its members need no privilege to send.
pub(super) fn postfix_group(program: &Path) -> Option<u32> {
    let postdrop =
        fs::canonicalize(program).ok().filter(|_| is_sendmail(program))?.with_file_name("postdrop");
    // A link could lend the service the group of any other program.
    let (mode, group) = permissions(&postdrop).filter(|_| !postdrop.is_symlink())?;
    (mode & SET_GROUP != 0).then_some(group)
}

/// Whether this process can run the program. Without its group, `postdrop` would try for ever.
pub(super) fn check(program: &str) -> Result<(), MailError> {
    let group = postfix_group(&locate(program)?);
    match group.zip(system::kernel_report("self/status")) {
        Some((group, status)) if is_kept_from(group, &status) => Err(MailError::Settings(format!(
            "{program} needs the group of `postdrop`, which `knack hub set-up DOMAIN --service` gives the service"
        ))),
        _ => Ok(()),
    }
}

/// Whether the process with this `/proc/PID/status` neither has the rights of a group nor can gain them.
fn is_kept_from(group: u32, status: &str) -> bool {
    let field = |name: &str| {
        status.lines().find_map(|line| line.strip_prefix(name)).unwrap_or_default().trim().to_owned()
    };
    let has_group = |name: &str| field(name).split_whitespace().any(|one| one.parse::<u32>() == Ok(group));
    let is_root = u64::from_str_radix(&field("CapEff:"), 16).is_ok_and(|held| held & WRITES_ANYWHERE != 0);
    field("NoNewPrivs:") == "1" && !is_root && !has_group("Groups:") && !has_group("Gid:")
}

fn is_sendmail(program: &Path) -> bool {
    let name = program.file_name().unwrap_or_default().to_string_lossy();
    SENDMAILS.iter().any(|known| name.starts_with(known))
}

/// Without `-i`, a line with one dot ends the message. Without `-f`, the envelope's sender is the Unix user.
fn sendmail_options<'a>(program: &str, arguments: &[String], from: &'a str) -> Vec<&'a str> {
    let names_sender = |argument: &String| {
        ["-f", "--from", "--read-envelope-from"].iter().any(|option| argument.starts_with(option))
    };
    match (is_sendmail(Path::new(program)), arguments.iter().any(names_sender)) {
        (false, _) => Vec::new(),
        (true, true) => vec!["-i"],
        (true, false) => vec!["-i", "-f", from],
    }
}

/// The recipient is in the message alone, never among the arguments.
pub(super) fn pipe(
    command: &[String],
    from: &str,
    message: Vec<u8>,
    limit: Duration,
) -> Result<(), MailError> {
    let [program, arguments @ ..] = command else {
        return Err(MailError::Settings("`command` is empty".to_owned()));
    };
    check(program)?;
    let failed = |e: io::Error| MailError::Command(format!("{program}: {e}"));
    let mut child = Command::new(program)
        .args(sendmail_options(program, arguments, from))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .spawn()
        .map_err(|e| MailError::Unreachable(format!("{program}: {e}")))?;
    // A command that hangs reads nothing, and a long message does not fit into the pipe.
    let input = child.stdin.take();
    let writer = thread::Builder::new().spawn(move || input.map_or(Ok(()), |mut to| to.write_all(&message)));
    let status = wait(&mut child, limit).map_err(failed)?;
    let ended = format!("{program}: {status}");
    match status.code() {
        Some(0) => {
            let written = writer.map_err(failed)?.join();
            written.unwrap_or_else(|_| Err(io::ErrorKind::BrokenPipe.into())).map_err(failed)
        }
        Some(code) if UNKNOWN_ADDRESS_EXITS.contains(&code) => Err(MailError::Address(ended)),
        Some(code) if DEFERRAL_EXITS.contains(&code) => Err(MailError::Deferred(ended)),
        _ => Err(MailError::Command(ended)),
    }
}

/// What a command prints.
#[cfg_attr(target_os = "wasi", allow(dead_code))]
pub(super) fn token(program: &str, arguments: &[String]) -> Result<String, MailError> {
    let run = || {
        let mut child =
            Command::new(program).args(arguments).stdin(Stdio::null()).stdout(Stdio::piped()).spawn()?;
        let status = wait(&mut child, TIMEOUT)?;
        let printed = child.stdout.take().filter(|_| status.success()).map(io::read_to_string).transpose()?;
        let token = printed.map(|text| text.trim().to_owned()).filter(|token| !token.is_empty());
        token.ok_or_else(|| io::Error::other(format!("it printed no token ({status})")))
    };
    run().map_err(|e| MailError::Account(format!("{program}: {e}")))
}

fn wait(child: &mut Child, limit: Duration) -> io::Result<ExitStatus> {
    let end = Instant::now() + limit;
    while child.try_wait()?.is_none() {
        if Instant::now() >= end {
            child.kill()?;
            child.wait()?;
            let cause = format!("it did not end within {} seconds", limit.as_secs());
            return Err(io::Error::new(io::ErrorKind::TimedOut, cause));
        }
        thread::sleep(POLL);
    }
    child.wait()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(script: &str, limit: Duration) -> Result<(), MailError> {
        pipe(&["sh", "-c", script].map(str::to_owned), "hub@guild.example", vec![b'a'; 1 << 20], limit)
    }

    #[test]
    fn a_command_that_hangs_or_fails_is_told_from_one_that_puts_a_message_off() {
        assert!(run("cat", TIMEOUT).is_ok());
        assert!(matches!(run("exit 75", TIMEOUT), Err(MailError::Deferred(_))));
        assert!(matches!(run("exit 67", TIMEOUT), Err(MailError::Address(_))));
        assert!(matches!(run("exit 1", TIMEOUT), Err(MailError::Command(_))));
        assert!(matches!(run("exit 0", TIMEOUT), Err(MailError::Command(_))), "it read nothing");
        let hung = run("exec sleep 600", Duration::from_millis(100));
        assert!(matches!(&hung, Err(MailError::Command(why)) if why.contains("did not end")), "{hung:?}");
    }

    #[test]
    fn only_a_sendmail_without_a_sender_is_given_one() {
        let options =
            |program, argument: &str| sendmail_options(program, &[argument.to_owned()], "a@b.example");
        assert_eq!(options("/usr/sbin/sendmail", "-t"), ["-i", "-f", "a@b.example"]);
        assert_eq!(options("msmtp", "--from=c@b.example"), ["-i"]);
        assert!(options("tee", "-a").is_empty());
    }
}
