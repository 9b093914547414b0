//! What the owner chose in the web UI. It is kept beside the store, so that choosing leaves a new home free for a restore.

use std::{collections::BTreeSet, fs, io, path::PathBuf};

use knackmesh_protocol::recovery::Passkey;
use serde::{Deserialize, Serialize};

use super::navigation::Role;
use crate::{
    api::Error,
    home::{Home, HomeError, write_new},
};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Preferences {
    pub role: Option<Role>,
    /// The port that the system chose for the web UI at the last start.
    pub port: Option<u16>,
    /// The secret host of the web UI's sessions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub host: Option<String>,
    /// In the phone app: how she wants to get back in.
    pub recovery: Recovery,
    /// The id of the vault whose sign-in link she has opened or entered. A new key has another one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entered_link: Option<String>,
    /// Whether she said, when she registered, that the hub is not to keep her key.
    pub withholds_key: bool,
    /// Whether a member of an earlier release was asked whom she hides from.
    pub was_led_to_hiding: bool,
    /// The collections whose certificate she has not seen arrive.
    pub awaited: Vec<String>,
    /// In a hub's console.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub skipped_steps: BTreeSet<SetUpStep>,
}

/// A step of the console's checklist.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum SetUpStep {
    Mail,
    Replica,
    Look,
    Imprint,
    List,
    Members,
    Jobs,
    Employer,
    Partners,
    Operator,
}

/// How somebody gets her sign-in key in an empty browser.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Recovery {
    /// From her sign-in link alone.
    #[default]
    Link,
    Unchosen,
    /// From the hub, for a code to her e-mail address.
    Mail,
    Passkey(Passkey),
}

impl Preferences {
    /// The defaults if the file is missing or damaged: the owner is then asked again.
    pub(super) fn read(home: &Home) -> Preferences {
        fs::read(file(home)).ok().and_then(|bytes| serde_json::from_slice(&bytes).ok()).unwrap_or_default()
    }

    pub(super) fn change(home: &Home, change: impl FnOnce(&mut Preferences)) -> Result<(), Error> {
        let mut preferences = Preferences::read(home);
        change(&mut preferences);
        let bytes =
            serde_json::to_vec(&preferences).map_err(|e| HomeError::Io(file(home), io::Error::other(e)))?;
        Ok(write_new(&file(home), &bytes)?)
    }
}

fn file(home: &Home) -> PathBuf {
    home.dir().join("preferences.json")
}
