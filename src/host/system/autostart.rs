//! Starting a home's node when its owner logs in. Each home has an entry of its own, and none needs administrator rights.

use std::{
    io,
    path::{Path, PathBuf},
};

use knackmesh_protocol::id::Id;

use super::native::{comparable, login};

/// What the system does at login.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Off,
    On,
    /// There is an entry, and it starts another copy of the program, or one that was moved.
    OtherProgram,
}

/// The login entry that starts this program for one home.
#[cfg_attr(target_os = "wasi", allow(dead_code))]
pub struct Entry {
    pub(super) name: String,
    pub(super) program: String,
    pub(super) home: String,
}

impl Entry {
    pub fn of(home: &Path) -> io::Result<Self> {
        Self::starting(&super::installed_program()?, home)
    }

    pub(super) fn starting(program: &Path, home: &Path) -> io::Result<Self> {
        // One entry, with or without a trailing separator.
        let home = text(&home.components().collect::<PathBuf>())?;
        let name = format!("knackmesh-{}", Id::of(comparable(&home).as_bytes()).short());
        Ok(Entry { name, program: text(program)?, home })
    }

    /// Where the system keeps it, for messages.
    pub fn location(&self) -> io::Result<String> {
        login::location(self)
    }

    pub fn state(&self) -> io::Result<State> {
        login::state(self)
    }

    pub fn enable(&self) -> io::Result<()> {
        login::enable(self)
    }

    pub fn disable(&self) -> io::Result<()> {
        absent_as_none(login::disable(self)).map(drop)
    }
}

pub(super) fn absent_as_none<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

fn text(path: &Path) -> io::Result<String> {
    let text = path.to_str().filter(|text| !text.chars().any(char::is_control));
    let refusal = || io::Error::other(format!("the path {path:?} has control characters, or is not Unicode"));
    text.map(str::to_owned).ok_or_else(refusal)
}
