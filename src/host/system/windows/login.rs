//! Login entries: a value under the user's `Run` key.

use std::io;

use windows_registry::CURRENT_USER;

use super::comparable;
use crate::system::autostart::{Entry, State};

const RUN: &str = r"Software\Microsoft\Windows\CurrentVersion\Run";
/// Where Settings and Task Manager switch an entry off, with an odd first byte.
const APPROVED: &str = r"Software\Microsoft\Windows\CurrentVersion\Explorer\StartupApproved\Run";
/// <https://learn.microsoft.com/windows/win32/setupapi/run-and-runonce-registry-keys>
const COMMAND_MAX: usize = 260;

pub fn location(entry: &Entry) -> io::Result<String> {
    Ok(format!(r"HKEY_CURRENT_USER\{RUN}\{}", entry.name))
}

pub fn state(entry: &Entry) -> io::Result<State> {
    let approval = CURRENT_USER.open(APPROVED).and_then(|key| key.get_value(&entry.name));
    let is_disabled = approval.is_ok_and(|value| value.first().is_some_and(|byte| byte & 1 == 1));
    Ok(match stored(entry).filter(|_| !is_disabled) {
        None => State::Off,
        Some(stored) if comparable(&stored) == comparable(&command(entry)) => State::On,
        Some(_) => State::OtherProgram,
    })
}

pub fn enable(entry: &Entry) -> io::Result<()> {
    let command = command(entry);
    if command.encode_utf16().count() > COMMAND_MAX {
        let cause = format!(
            "Windows starts commands of up to {COMMAND_MAX} characters, and this is longer: {command}"
        );
        return Err(io::Error::other(cause));
    }
    CURRENT_USER
        .create(RUN)
        .and_then(|key| key.set_string(&entry.name, &command))
        .map_err(io::Error::other)?;
    // Most entries have no such value.
    let _ = CURRENT_USER.options().write().open(APPROVED).and_then(|key| key.remove_value(&entry.name));
    Ok(())
}

pub fn disable(entry: &Entry) -> io::Result<()> {
    match stored(entry) {
        Some(_) => {
            CURRENT_USER.create(RUN).and_then(|key| key.remove_value(&entry.name)).map_err(io::Error::other)
        }
        None => Ok(()),
    }
}

fn stored(entry: &Entry) -> Option<String> {
    CURRENT_USER.open(RUN).and_then(|key| key.get_string(&entry.name)).ok()
}

/// `up` would keep a console window open; `open --print` leaves a node without one.
fn command(entry: &Entry) -> String {
    // A path has no quotes. The backslash of a drive's root would escape the closing one.
    let doubled = if entry.home.ends_with('\\') { r"\" } else { "" };
    format!(r#""{}" --home "{}{doubled}" open --print"#, entry.program, entry.home)
}
