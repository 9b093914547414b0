//! `knack node restore`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::text::counted;

use super::{
    Outcome, Screen, client,
    secret::{passphrase, words},
};
use crate::{home::Home, hub_settings::HubSettings};

/// Restore a home from a backup, on any computer
///
/// The home has the same DID and the same credentials. Nothing is published from it until you publish again. An
/// issuer's home continues in new status lists, and exports the earlier ones only after reading their published
/// copies. A restored hub keeps its mailboxes, but announces and e-mails no member until that member confirms again.
///
/// With the phone app's sign-in link it is a move: the profile stays published, and the app no longer opens it.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node restore /media/stick/knack.age
  knack --home ~/other node restore knack.age --passphrase-file ~/.knack-passphrase
  knack node restore --recovery-words
  knack node restore 'https://guild.example/app/#KEY'")]
pub struct Args {
    /// A file written by `knack node backup`, or the phone app's sign-in link
    #[arg(value_name = "FILE", required_unless_present = "recovery_words")]
    file: Option<PathBuf>,

    /// A file whose first line is the passphrase [default: $KNACK_PASSPHRASE, or a prompt]
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,

    /// Restore only your DID, from the 24-word recovery phrase (typed or on stdin)
    #[arg(long, conflicts_with = "file")]
    recovery_words: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        client.admin().vacate()?;
        let link = self.file.as_deref().and_then(|file| file.to_str());
        let link = link.filter(|text| text.starts_with("https://") || text.starts_with("http://"));
        let is_move = link.is_some();
        let report = match &self.file {
            Some(_) if link.is_some() => client.admin().move_from_phone(link.unwrap_or_default()).await?,
            Some(file) => {
                let phrase = passphrase(self.passphrase_file.as_deref(), false)?;
                let bar = screen.progress("decrypting");
                let report = client.admin().restore(file, &phrase).await;
                bar.finish_and_clear();
                report?
            }
            None => client.admin().restore_key(&words("knack node backup --recovery-words")?)?,
        };
        screen.show(&report, || {
            data!("{}", report.did);
            screen.say(&format!("{} has {} and {} issued", report.home, counted(report.credentials, "credential"), report.issued));
            if HubSettings::path(home).exists() {
                screen.say("it is a hub: `knack hub set-up DOMAIN` writes its service file for this machine, and `knack up` serves it");
                screen.say("members may have withdrawn since the backup, so their postings, profiles and e-mail addresses were not restored");
                screen.say("a member is found again after starting Knack; one who got e-mails must also publish and enter the address again");
                screen.say("mailboxes and invitations are as in the backup: repeat each removal since then (`knack hub remove`, `knack hub jobs`)");
            } else if is_move && report.made.is_none() {
                screen.say("moved from the phone app, which no longer opens it; what was published stays published: run `knack up`");
            } else {
                screen.say("nothing is published from here: `knack up`, then `knack publish`");
            }
            if report.credentials > 0 {
                screen.say("a backup holds no status lists: run `knack credential list --fetch` before you publish revocable credentials");
            }
            if report.has_candidates {
                screen.say("it may hold data of candidates who asked for deletion after the backup: check `knack inquiry list` and the shortlist");
            }
            if report.issued > 0 {
                screen.say("export the status lists with `knack issuer status-list export --out DIR --from DIR|URL`, which reads the published ones first");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
