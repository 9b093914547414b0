//! Installing and starting a hub's systemd service, and the commands that its operator is told to type.

use std::{
    path::Path,
    process::{Command, Stdio},
    time::Duration,
};

use tokio::time::{sleep, timeout};

pub use super::unit::{environment_file, private_files};
use super::{
    Hubs, SetUpReport,
    unit::{INSTALLED_IN, check_mail_command},
};
use crate::{
    Client,
    api::{CheckRow, Error, Exit, State, admin::GetHealth},
    home::{Home, shell_line},
    hub_settings::HubSettings,
    system,
};

const UNIT: &str = "knackmesh-hub.service";
const POLL: Duration = Duration::from_millis(250);
/// A start may have to migrate the home first.
const START_TIMEOUT: Duration = Duration::from_secs(10 * 60);
const SEE_LOG: &str = "`sudo journalctl -u knackmesh-hub` says why";

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Installs the unit of a set-up, starts or restarts the service, and returns the hub's first checks that fail.
    ///
    /// The unit is copied, not linked: root must not run a file that the hub can write, and a home may be mounted late.
    #[doc(hidden)]
    pub async fn start_service(&self, set_up: &SetUpReport) -> Result<Vec<CheckRow>, Error> {
        let refusal = |message: &str, hint: &str| Err(Error::new(Exit::Failed, message, hint));
        check_mail_command(HubSettings::load(self.client.home()?)?.and_then(|hub| hub.mail).as_ref())?;
        match (set_up.needs_restart, is_active()?) {
            (true, false) => {
                return refusal(
                    "the hub runs outside the service",
                    "stop it with `knack down`, and run this again",
                );
            }
            (false, true) => {
                return refusal(
                    "the service runs, but not with this home",
                    "run this as the hub's user and with its --home; `systemctl status knackmesh-hub` shows that",
                );
            }
            _ => {}
        }
        self.client.release().await;
        // This process has just written the file.
        let is_root = system::owner(Path::new(&set_up.service_file)).is_ok_and(|user| user == 0);
        let private = private_files(self.client.home()?, &set_up.service_file);
        let mut steps = Vec::from_iter(
            private.iter().map(|file| vec!["install", "-m", "600", file.as_str(), INSTALLED_IN]),
        );
        steps.extend([
            vec!["install", "-m", "644", set_up.service_file.as_str(), INSTALLED_IN],
            vec!["systemctl", "daemon-reload"],
            vec!["systemctl", "enable", "--quiet", UNIT],
            vec!["systemctl", "restart", UNIT],
        ]);
        for step in steps {
            let words = [vec!["sudo"], step].concat();
            run(&words[usize::from(is_root)..], "run this again as a user who may use sudo")?;
        }
        timeout(START_TIMEOUT, first_faults(self.client.home()?))
            .await
            .unwrap_or_else(|_| refusal("the hub does not answer", SEE_LOG))
    }

    /// The shell command that sets this hub up again with further options.
    #[doc(hidden)]
    pub fn set_up_command(&self, options: &[&str]) -> Result<String, Error> {
        let url = HubSettings::load(self.client.home()?)?.and_then(|hub| hub.url);
        let domain = url.as_deref().map_or("DOMAIN", |url| url.trim_start_matches("https://"));
        self.command(&[["set-up", domain].as_slice(), options].concat())
    }

    /// The shell command `knack hub` for this home.
    #[doc(hidden)]
    pub fn command(&self, arguments: &[&str]) -> Result<String, Error> {
        Ok(self.client.home()?.command(&[["hub"].as_slice(), arguments].concat()))
    }
}

/// Whether this process belongs to the service.
pub fn is_service() -> bool {
    system::kernel_report("self/cgroup").is_some_and(|groups| groups.lines().any(|one| one.ends_with(UNIT)))
}

/// A node answers before its web server has a port, so only the result of its checks shows that the start is over.
async fn first_faults(home: &Home) -> Result<Vec<CheckRow>, Error> {
    loop {
        if let Ok(Some(health)) = Client::of_socket(home).call(GetHealth {}).await {
            // The site cannot answer until its first certificate has arrived.
            let is_fault = |row: &CheckRow| row.state == State::Wrong && row.check != "https";
            return Ok(health.checks.into_iter().filter(is_fault).collect());
        }
        if !is_active()? {
            return Err(Error::new(
                Exit::Failed,
                "the service is installed, but the hub has stopped",
                SEE_LOG,
            ));
        }
        sleep(POLL).await;
    }
}

fn is_active() -> Result<bool, Error> {
    let hint = "on a server without systemd, start the hub with `knack up`";
    Ok(run(&["systemctl", "show", "--property=MainPID", "--value", UNIT], hint)?.trim() != "0")
}

/// Returns the output. The terminal stays with the program, so that sudo can ask for a password.
fn run(words: &[&str], hint: &str) -> Result<String, Error> {
    let ran =
        Command::new(words[0]).args(&words[1..]).stdin(Stdio::inherit()).stderr(Stdio::inherit()).output();
    let cause = match ran {
        Ok(output) if output.status.success() => return Ok(String::from_utf8_lossy(&output.stdout).into()),
        Ok(output) => output.status.to_string(),
        Err(error) => error.to_string(),
    };
    Err(Error::new(Exit::Failed, format!("`{}` failed: {cause}", shell_line(words)), hint))
}
