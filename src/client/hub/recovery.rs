//! A hub's recovery secret, and the server key that it brings back.

use std::path::PathBuf;

use super::Hubs;
use crate::{
    admin::{
        diagnosis::{good, row},
        reserve,
    },
    api::{CheckRow, Code, Error, Exit, State},
    home::{Home, KEY_DIR_VARIABLE},
    hub_settings::HubSettings,
    system,
};

/// None of these needs the store, so they work when the hub cannot start.
#[doc(hidden)]
impl Hubs<'_> {
    pub fn recovery_secret(&self) -> Result<String, Error> {
        Ok(self.hub_home()?.recovery()?.secret)
    }

    /// Records that the operator has the recovery secret.
    pub fn confirm_recovery_secret(&self, entered: &str) -> Result<(), Error> {
        let hint =
            format!("`{}` prints it; correct your copy, and try again", self.command(&["recovery-secret"])?);
        self.hub_home()?.confirm_recovery(entered)?.then_some(()).ok_or_else(|| wrong_secret(&hint))
    }

    /// Seals a stopped hub with a new server key, and returns the key's file.
    pub fn unlock(&self, entered: &str) -> Result<PathBuf, Error> {
        let hint = "try again; in the home's earlier place, `knack hub recovery-secret` prints it";
        let home = self.hub_home()?;
        if system::control::is_listening(&home.socket()) {
            let hint = format!(
                "stop it with `sudo systemctl stop knackmesh-hub` or `{}`, and try again",
                home.command(&["down"])
            );
            return Err(Error::new(Exit::Failed, "the hub is running", hint));
        }
        let _lock = reserve(home)?;
        home.unlock(entered)?.ok_or_else(|| wrong_secret(hint))
    }

    fn hub_home(&self) -> Result<&Home, Error> {
        let home = self.client.home()?;
        if HubSettings::path(home).exists() {
            return Ok(home);
        }
        Err(Error::new(Exit::Usage, "this home is no hub", "name the hub's home with --home DIR"))
    }
}

fn wrong_secret(hint: &str) -> Error {
    Error::new(Exit::Failed, "that is not this hub's recovery secret", hint).with_code(Code::WRONG_PASSPHRASE)
}

/// The check `hub-secrets`.
pub(super) fn secrets_check(home: &Home) -> CheckRow {
    const CHECK: &str = "hub-secrets";
    let Some(file) = home.server_key_file() else {
        if home.is_sealed() {
            let found = "the server key is gone, so the hub cannot start again";
            let hint =
                format!("stop it, and run `{}` with the recovery secret", home.command(&["hub", "unlock"]));
            return row(CHECK, State::Wrong, found, hint);
        }
        let hint = format!(
            "restart the hub; if that does not help, set {KEY_DIR_VARIABLE} to a lasting folder outside the home"
        );
        return row(CHECK, State::Weak, "the secrets in the home are not sealed", hint);
    };
    match home.kept_recovery() {
        Err(error) => row(CHECK, State::Wrong, error.to_string(), error.hint()),
        Ok(kept) if !kept.as_ref().is_some_and(|kept| kept.is_confirmed) => row(
            CHECK,
            State::Weak,
            "nobody has confirmed the recovery secret, without which no copy of the hub opens",
            format!(
                "keep what `{}` prints off the server, and run it with --confirm",
                home.command(&["hub", "recovery-secret"])
            ),
        ),
        // systemd grants its credential through an access list, which shows as the group's rights.
        Ok(_) => match system::exposure(&file).filter(|_| !file.ends_with(crate::home::KEY_CREDENTIAL)) {
            Some(exposure) => row(CHECK, State::Weak, exposure.cause, exposure.remedy),
            None => good(CHECK, format!("sealed with the server key in {}", file.display())),
        },
    }
}
