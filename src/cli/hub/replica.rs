//! `knack hub replica`.

use std::process::ExitCode;

use knackmesh_protocol::time::Timestamp;

use crate::{
    Outcome, Screen,
    api::{Error, Exit, hub::GetReplica},
    client,
    home::Home,
};

/// Show how current your hub's replica is, or restart it
///
/// The replica is a daily backup and a journal of every change since, in the folder or bucket of `--backup-to`.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack hub replica\n  knack hub replica --restart")]
pub struct Args {
    /// Write a new backup and begin a new journal from this copy of the hub; stop any other copy first
    #[arg(long)]
    restart: bool,

    /// Also if the journal has changes of a second copy of the hub, which are then lost
    #[arg(long, requires = "restart")]
    discard_other_copy: bool,

    /// Replace each damaged store by its copy in the replica, and keep the others; stop the hub first
    #[arg(long, conflicts_with = "restart")]
    repair: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        if self.repair {
            let repaired = knack.hub().repair_stores().await?;
            if repaired.is_empty() {
                screen.say("no store is damaged");
            }
            for one in repaired {
                if let Some(cvs) = &one.cvs {
                    screen.say(&format!("files restored in {}: {}", one.damaged.display(), cvs.restored));
                    for number in &cvs.lost {
                        screen.say(&format!(
                            "the CV of inquiry {number} has no good copy, and now shows as lost"
                        ));
                    }
                    continue;
                }
                screen.say(&format!("restored {}", one.store.display()));
                if one.is_old_copy {
                    screen.say("the journal lacked its last changes, so it returns as from a backup: owners must repeat what they did since");
                }
                screen.say(&format!("the damaged store stays as {} for 14 days", one.damaged.display()));
            }
            if !self.restart && knack.call(GetReplica {}).await?.is_none() {
                return Ok(ExitCode::SUCCESS);
            }
        }
        if self.restart && knack.call(GetReplica {}).await?.is_some() {
            knack.hub().restart_replica(self.discard_other_copy).await?;
        }
        let status = knack.call(GetReplica {}).await?.ok_or_else(|| {
            let hint = "give a hub one: `knack hub set-up DOMAIN --backup-to FOLDER`";
            Error::new(Exit::Usage, "this home has no replica", hint)
        })?;
        screen.show(&status, || {
            let time = |at: Option<Timestamp>, otherwise: &str| {
                at.map_or(otherwise.to_owned(), |at| at.to_rfc3339_seconds())
            };
            data!("replica     {}", status.destination);
            data!("backup      {}", time(status.backed_up, "none yet"));
            data!(
                "replicated  {}",
                time(status.replicated, "unknown until the running hub has reached the replica")
            );
            data!("waiting     {} kB", status.waiting_bytes.div_ceil(1000));
            if let Some((since, cause)) = &status.failure {
                data!("failing     since {}: {cause}", since.to_rfc3339_seconds());
            }
            if let Some(cause) = &status.backup_failure {
                data!("failing     the daily backup: {cause}");
            }
            if status.has_second_copy {
                screen.say("a second copy of this hub has used it: `knack doctor` says what to do");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
