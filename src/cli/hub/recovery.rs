//! `knack hub recovery-secret` and `knack hub unlock`.

use std::{path::PathBuf, process::ExitCode};

use serde_json::json;

use crate::{
    Outcome, Screen, client,
    client::hub::Hubs,
    home::Home,
    screen::typed,
    secret::{RECOVERY_SECRET, known_secret},
};

const KEEP: &str = "keep it off the server: it restores the hub, and nothing else opens its backups";

/// Print your hub's recovery secret, or confirm your copy of it
///
/// It is the passphrase of the hub's replica, and it unlocks a home that was moved. Keep it off the server.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack hub recovery-secret\n  knack hub recovery-secret --confirm")]
pub struct Secret {
    /// Enter your copy, which the hub checks
    #[arg(long)]
    confirm: bool,

    /// A file whose first line is the recovery secret [default: $KNACK_PASSPHRASE, or a prompt]
    #[arg(long, value_name = "FILE", requires = "confirm")]
    passphrase_file: Option<PathBuf>,
}

impl Secret {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let secret = knack.hub().recovery_secret()?;
        if self.confirm {
            knack
                .hub()
                .confirm_recovery_secret(&known_secret(self.passphrase_file.as_deref(), RECOVERY_SECRET)?)?;
            screen.show(&json!({ "confirmed": true }), || screen.say("your copy is right"));
        } else {
            screen.show(&json!({ "recovery_secret": secret }), || {
                data!("{secret}");
                screen.say(KEEP);
            });
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// Unlock a hub's home that was moved, with its recovery secret
///
/// A hub's secrets are sealed with a server key, which is outside its home. This seals them with a new one, and
/// stores it in $KNACK_KEY_DIR if that is set, and otherwise beside the home. The hub must be stopped.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack --home /srv/hub hub unlock")]
pub struct Unlock {
    /// A file whose first line is the recovery secret [default: $KNACK_PASSPHRASE, or a prompt]
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
}

impl Unlock {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let file = knack.hub().unlock(&known_secret(self.passphrase_file.as_deref(), RECOVERY_SECRET)?)?;
        let set_up = knack.hub().set_up_command(&["--service"])?;
        screen.show(&json!({ "server_key_file": file.display().to_string() }), || {
            screen.say(&format!("unlocked; the server key is in {}", file.display()));
            screen.say(&format!(
                "start it only once the original is off for good; `{set_up}` renews its service"
            ));
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Shows a set-up's secret. An operator at a terminal enters her copy of it.
pub(super) fn hand_over(hub: &Hubs<'_>, secret: &str, screen: &Screen) {
    screen.say(&format!("write the recovery secret down: {secret}"));
    screen.say(KEEP);
    while let Some(entered) =
        typed("type it from your copy, or nothing to do that later: ").filter(|line| !line.is_empty())
    {
        match hub.confirm_recovery_secret(&entered) {
            Ok(()) => return screen.say("your copy is right"),
            Err(error) => screen.say(&error.message),
        }
    }
    match hub.command(&["recovery-secret", "--confirm"]) {
        Ok(command) => screen.say(&format!("then confirm your copy: `{command}`")),
        Err(error) => screen.advise(&error),
    }
}
