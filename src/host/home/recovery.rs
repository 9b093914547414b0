//! A hub's recovery secret. It is the passphrase of the hub's backups, and it opens a copy of the server key in the home.

use std::{fs, io, path::PathBuf};

use serde::{Deserialize, Serialize};

use super::{
    Home, HomeError, sealed_settings,
    server_key::{ServerKey, write_durably},
};
use crate::{
    backup::{self, BackupError},
    system,
};

/// The secret, for the hub's own use.
pub(super) const RECOVERY: &str = "keys/recovery";
/// The server key, encrypted with the secret. Each workspace carries a copy, so that it can be moved between copies of a hub.
pub(super) const WRAPPED_KEY: &str = "server-key.age";

#[derive(Clone, Serialize, Deserialize)]
pub struct RecoverySecret {
    pub secret: String,
    /// Whether the operator has shown that she has it.
    pub is_confirmed: bool,
}

#[doc(hidden)]
impl Home {
    /// The secret of this hub: the passphrase in `hub.toml`, else the one that it has, else a new one.
    pub fn recovery(&self) -> Result<RecoverySecret, HomeError> {
        let kept = self.kept_recovery()?;
        let current = match (self.backup_passphrase()?, kept.clone()) {
            (Some(secret), Some(kept)) if secret == kept.secret => kept,
            // The operator has chosen it, or an earlier release has printed it.
            (Some(secret), _) => RecoverySecret { secret, is_confirmed: true },
            (None, Some(kept)) => kept,
            (None, None) => {
                let mut entropy = [0; 16];
                system::random::fill(&mut entropy).map_err(HomeError::Random)?;
                let secret = backup::recovery_secret(entropy);
                let secret =
                    secret.map_err(|e| HomeError::Io(self.dir.join(RECOVERY), io::Error::other(e)))?;
                RecoverySecret { secret, is_confirmed: false }
            }
        };
        let file = self.dir.join(WRAPPED_KEY);
        let is_new = kept.is_none_or(|kept| kept.secret != current.secret);
        if self.is_sealed() && (is_new || !file.exists()) {
            self.wrap_key(&self.server_key().map_err(|e| HomeError::Io(file, e))?, &current.secret)?;
        }
        if is_new {
            self.keep_recovery(&current)?;
        }
        Ok(current)
    }

    /// The secret as it was last written.
    pub fn kept_recovery(&self) -> Result<Option<RecoverySecret>, HomeError> {
        let file = self.dir.join(RECOVERY);
        match self.read_secret(&file).and_then(|bytes| Ok(serde_json::from_slice(&bytes)?)) {
            Ok(kept) => Ok(Some(kept)),
            Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(e) => Err(HomeError::Io(file, e)),
        }
    }

    /// Records that the operator has the secret. Returns `false` if `entered` is another.
    pub fn confirm_recovery(&self, entered: &str) -> Result<bool, HomeError> {
        let current = self.recovery()?;
        let is_right = backup::normalised(entered) == backup::normalised(&current.secret);
        if is_right {
            self.keep_recovery(&RecoverySecret { is_confirmed: true, ..current })?;
        }
        Ok(is_right)
    }

    /// Seals this hub with a new server key, and returns the key's file. The secret of another copy of the hub unlocks the
    /// workspaces that were taken from there. `None` if `entered` is neither.
    ///
    /// The caller keeps other processes out of the hub.
    pub fn unlock(&self, entered: &str) -> Result<Option<PathBuf>, HomeError> {
        if let Some(former) = self.unwrap_key(entered)? {
            self.switch_to(&ServerKey::random()?.replacing(&former), entered)?;
            self.keys()?;
            self.seal()?;
        } else if self.server_key_file().is_none() || !self.adopt_workspaces(entered)? {
            return Ok(None);
        }
        Ok(self.server_key_file())
    }

    pub(super) fn wrap_key(&self, key: &ServerKey, secret: &str) -> Result<(), HomeError> {
        let file = self.dir.join(WRAPPED_KEY);
        let wrapped = backup::wrap(key.digits().as_bytes(), secret);
        write_durably(&file, &wrapped.map_err(|e| HomeError::Io(file.clone(), io::Error::other(e)))?)
    }

    pub(super) fn unwrap_key(&self, secret: &str) -> Result<Option<ServerKey>, HomeError> {
        let (file, mut digits) = (self.dir.join(WRAPPED_KEY), Vec::new());
        let wrapped = fs::read(&file).map_err(|e| HomeError::Io(file.clone(), e))?;
        match backup::open_from(&mut wrapped.as_slice(), &mut digits, secret) {
            Ok(()) => ServerKey::parse(&digits).map(Some).ok_or(HomeError::Key(file)),
            Err(BackupError::Passphrase) => Ok(None),
            Err(e) => Err(HomeError::Io(file, io::Error::other(e))),
        }
    }

    fn keep_recovery(&self, recovery: &RecoverySecret) -> Result<(), HomeError> {
        let file = self.dir.join(RECOVERY);
        let json = serde_json::to_vec(recovery).map_err(|e| HomeError::Io(file.clone(), e.into()))?;
        self.write_secret(&file, &json)
    }

    /// One that the hub would refuse does not become its secret.
    fn backup_passphrase(&self) -> Result<Option<String>, HomeError> {
        let text = match self.read_hub_settings() {
            Err(HomeError::Io(_, e)) if e.kind() == io::ErrorKind::NotFound => return Ok(None),
            text => text?,
        };
        let settings = text
            .parse::<toml::Table>()
            .map_err(|e| HomeError::Config(self.dir.join(sealed_settings::FILE), e))?;
        let passphrase = settings.get("backup").and_then(|table| table.get("passphrase")?.as_str());
        let is_long =
            |text: &&str| backup::normalised(text).chars().count() >= backup::PASSPHRASE_CHARACTERS_MIN;
        Ok(passphrase.filter(is_long).map(str::to_owned))
    }
}
