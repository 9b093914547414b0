//! Starting the node at login.

use std::io;

use super::Admin;
use crate::{
    api::{Error, Exit, admin::outcome::AutostartReport},
    system::autostart::{Entry, State},
};

impl Admin<'_> {
    /// Whether the home's node starts when its owner logs in.
    pub fn autostart(&self) -> Result<AutostartReport, Error> {
        let entry = self.login_entry()?;
        let state = entry.state().map_err(|e| refusal("read", Some(&entry), &e))?;
        Ok(AutostartReport {
            enabled: state != State::Off,
            other_program: state == State::OtherProgram,
            entry: entry.location().map_err(|e| refusal("read", None, &e))?,
        })
    }

    /// Has the running program start the home's node at login, or ends that. The entry of a deleted home can still be removed.
    pub fn set_autostart(&self, enabled: bool) -> Result<AutostartReport, Error> {
        let entry = self.login_entry()?;
        if enabled {
            self.client.home()?.keys()?;
            entry.enable().map_err(|e| refusal("written", Some(&entry), &e))?;
        } else {
            entry.disable().map_err(|e| refusal("removed", Some(&entry), &e))?;
        }
        self.autostart()
    }

    fn login_entry(&self) -> Result<Entry, Error> {
        Entry::of(self.client.home()?.main().dir()).map_err(|e| refusal("made", None, &e))
    }
}

fn refusal(attempt: &str, entry: Option<&Entry>, cause: &io::Error) -> Error {
    let location =
        entry.and_then(|entry| entry.location().ok()).map(|at| format!(" {at}")).unwrap_or_default();
    let message = format!("the login entry{location} cannot be {attempt}: {cause}");
    Error::new(
        Exit::Failed,
        message,
        "correct that and try again, or start the node yourself with `knack open`",
    )
}
