//! The systemd unit of a hub or a workspace, and the file with its environment.

use std::{
    env, fs, io,
    path::{self, Path, PathBuf},
};

use crate::{
    api::{Error, Exit},
    home::{Home, HomeError, KEY_CREDENTIAL, KEY_DIR_VARIABLE, write_new},
    mail::MailSettings,
    system,
};

pub const TEMPLATE: &str = include_str!("knackmesh-hub.service.in");

/// Where root keeps its copies of both files.
pub(super) const INSTALLED_IN: &str = "/etc/systemd/system/";

/// What a service takes from the shell that sets it up. Only mail programs need the last.
const VARIABLES: [&str; 6] =
    [KEY_DIR_VARIABLE, "HTTPS_PROXY", "NO_PROXY", "SSL_CERT_FILE", "SSL_CERT_DIR", "PATH"];

pub(super) fn service_user(home: &Home) -> Result<u32, Error> {
    system::owner(home.dir()).map_err(|e| {
        let message = format!("no systemd service can be written for {}: {e}", home.dir().display());
        Error::new(Exit::Failed, message, "set a hub up on a Linux server")
    })
}

/// Writes the systemd unit of a `hub` or a `workspace` into its home.
pub(crate) fn write_service(
    home: &Home,
    kind: &str,
    program: Option<&Path>,
    mail: Option<&MailSettings>,
) -> Result<PathBuf, Error> {
    let file = home.dir().join(format!("knackmesh-{kind}.service"));
    let runs_programs = mail.is_some_and(MailSettings::runs_programs);
    let mut settings = Vec::new();
    if write_environment(home, &file.with_extension("env"), runs_programs)? {
        settings.push(format!("EnvironmentFile={INSTALLED_IN}knackmesh-{kind}.env"));
    }
    if let Some(name) = home.server_key_file().as_deref().and_then(Path::file_name) {
        // Root's own copy: a path that the hub can change would let it read any file. Without that copy, the hub reads its user's.
        settings.push(format!("LoadCredential={KEY_CREDENTIAL}:{INSTALLED_IN}{}", Path::new(name).display()));
        settings.push(format!("SetCredential={KEY_CREDENTIAL}:none"));
    }
    // Node.js and its like compile code as they run.
    if !runs_programs {
        settings.push("MemoryDenyWriteExecute=yes".to_owned());
    }
    let group = mail.and_then(MailSettings::postfix_group);
    settings.extend(group.map(|group| format!("SupplementaryGroups={group}")));

    let template = ["Knackmesh hub", "knack hub"]
        .iter()
        .fold(TEMPLATE.to_owned(), |unit, name| unit.replace(name, &name.replace("hub", kind)))
        .replace("@SETTINGS@", &settings.join("\n"));
    let program = program.unwrap_or(Path::new("/usr/bin/knack"));
    write_new(&file, service(&template, service_user(home)?, program, home.dir()).as_bytes())?;
    Ok(file)
}

/// The environment of a unit, if it has one. It is a file of its own: every user can read a unit, and a proxy may have a password.
pub fn environment_file(service_file: &str) -> Option<String> {
    let file = Path::new(service_file).with_extension("env");
    file.exists().then(|| file.display().to_string())
}

/// What is installed with a hub's unit for root alone: its environment and its server key.
pub fn private_files(home: &Home, service_file: &str) -> Vec<String> {
    let key = home.server_key_file().map(|file| file.display().to_string());
    let name = Path::new(service_file).file_name().unwrap_or_default();
    let environment =
        home.scratch_folders().iter().find_map(|dir| environment_file(&dir.join(name).to_string_lossy()));
    environment.into_iter().chain(key).collect()
}

/// Refuses a mail command that would fail in the service.
pub(super) fn check_mail_command(mail: Option<&MailSettings>) -> Result<(), Error> {
    let Some(program) = mail.and_then(MailSettings::privileged_program) else { return Ok(()) };
    Err(Error::new(
        Exit::Usage,
        format!("the service cannot run {}, which needs another user's or group's rights", program.display()),
        "send to this machine's mail server instead: --smtp smtp://localhost --mail-from ADDRESS",
    ))
}

pub fn service(template: &str, user: u32, program: &Path, home: &Path) -> String {
    let quoted = |path: &Path| {
        let text = path.display().to_string();
        format!(
            "\"{}\"",
            text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n").replace('%', "%%")
        )
    };
    // systemd expands variables in arguments, but not in the program's path.
    let command = format!("{} --home {}", quoted(program), quoted(home).replace('$', "$$"));
    template.replace("@USER@", &user.to_string()).replace("@PROGRAM@ --home @HOME@", &command)
}

/// Returns whether there is any variable. A hub seals `file`, so the copy to install is in its scratch folder.
fn write_environment(home: &Home, file: &Path, with_path: bool) -> Result<bool, HomeError> {
    let failed = |e: io::Error| HomeError::Io(file.to_owned(), e);
    let earlier = if file.exists() { home.read_secret_text(file).map_err(failed)? } else { String::new() };
    let mut lines = String::new();
    for name in VARIABLES.into_iter().filter(|name| with_path || *name != "PATH") {
        lines.extend(assignment(name, shell_value(name).map_err(failed)?.as_deref(), &earlier));
    }
    let name = file.file_name().unwrap_or_default();
    if lines.is_empty() {
        let copies = home.scratch_folders().into_iter().map(|dir| dir.join(name));
        copies.filter(|copy| copy.exists()).try_for_each(fs::remove_file).map_err(failed)?;
    } else {
        write_new(&home.scratch()?.join(name), lines.as_bytes())?;
        home.write_secret(file, lines.as_bytes())?;
    }
    Ok(!lines.is_empty())
}

/// A variable as this program reads it, with full paths, since the service starts in another folder.
fn shell_value(name: &str) -> io::Result<Option<String>> {
    if name.ends_with("_PROXY") {
        let values = Vec::from_iter([name.to_lowercase().as_str(), name].into_iter().flat_map(env::var));
        return Ok(values.iter().find(|value| !value.trim().is_empty()).or(values.first()).cloned());
    }
    let Some(value) = env::var_os(name) else { return Ok(None) };
    let paths = env::split_paths(&value).filter(|one| !one.as_os_str().is_empty());
    let full = paths.map(|one| path::absolute(one).map(|one| one.display().to_string()));
    Ok(Some(full.collect::<io::Result<Vec<_>>>()?.join(":")))
}

/// A variable's line. One that the shell lacks stays as it was, and an empty one is removed.
fn assignment(name: &str, value: Option<&str>, earlier: &str) -> Option<String> {
    let Some(value) = value.map(str::trim) else {
        return earlier
            .lines()
            .find(|line| line.starts_with(&format!("{name}=")))
            .map(|line| format!("{line}\n"));
    };
    let escaped =
        ['\\', '"', '$', '`'].into_iter().fold(value.replace(['\n', '\r'], " "), |text, special| {
            text.replace(special, &format!("\\{special}"))
        });
    (!value.is_empty()).then(|| format!("{name}=\"{escaped}\"\n"))
}
