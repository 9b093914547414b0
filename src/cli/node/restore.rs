//! `knack node restore`.

use std::{path::PathBuf, process::ExitCode};

use indicatif::ProgressBar;
use knackmesh_protocol::text::counted;

use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    client,
    client::{
        Client,
        admin::{HubRestore, RestoreLoss},
    },
    home::Home,
    hub_settings::HubSettings,
    screen::{instant, typed},
    secret::{RECOVERY_SECRET, known_secret, words},
    terminal::Terminal,
};

/// Restore a home from a backup, on any computer
///
/// The home has the same DID and the same credentials. Nothing is published from it until you publish again. An
/// issuer's home continues in new status lists, and exports the earlier ones only after reading their published
/// copies.
///
/// A hub is restored from its replica, and goes on from the last second in its journal. A backup without a journal
/// returns it to that date, except for what its log of endings says has ended.
///
/// With the phone app's sign-in link it is a move: the profile stays published, and the app no longer opens it.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node restore /media/stick/knack.age
  knack --home ~/other node restore knack.age --passphrase-file ~/.knack-passphrase
  knack node restore /mnt/backup
  knack node restore s3://guild-backups/hub
  knack node restore --recovery-words
  knack node restore 'https://guild.example/app/#KEY'")]
pub struct Args {
    /// A file written by `knack node backup`, a hub's replica (a folder or s3://BUCKET/PREFIX), or the phone app's sign-in link
    #[arg(value_name = "FILE", required_unless_present = "recovery_words")]
    file: Option<PathBuf>,

    /// A file whose first line is the passphrase, or a hub's recovery secret [default: $KNACK_PASSPHRASE, or a prompt]
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,

    /// Restore only your DID, from the 24-word recovery phrase (typed or on stdin)
    #[arg(long, conflicts_with = "file")]
    recovery_words: bool,

    /// A hub's log of endings, which it wrote until it stopped [default: the one beside the backup]
    #[arg(long, value_name = "FILE", requires = "file")]
    log: Option<PathBuf>,

    /// Restore a hub's backup alone, without journal and log; it hides all members, and tells each by e-mail
    #[arg(long, conflicts_with = "log")]
    without_log: bool,

    /// For a journal that is damaged or had stopped: apply its good part, and have owners review their workspaces
    #[arg(long, requires = "file")]
    cautious: bool,

    /// Do not ask before a hub's restore drops anything
    #[arg(long, requires = "file")]
    yes: bool,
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
                // Whose backup a file is shows only once it is decrypted.
                let name = if HubRestore::is_replica(file) {
                    RECOVERY_SECRET
                } else {
                    "passphrase, or a hub's recovery secret"
                };
                let phrase = known_secret(self.passphrase_file.as_deref(), name)?;
                if let Some(log) = self.log.as_ref().filter(|log| !log.is_file()) {
                    return Err(Error::new(
                        Exit::Usage,
                        format!("{} is no file", log.display()),
                        "name the hub's log of endings",
                    ));
                }
                let bar = screen.progress("decrypting");
                let how = HubRestore::new(self.log.clone(), self.cautious, self.without_log);
                let how = how.asking(operator(self.yes, bar.clone()));
                let report = client.admin().restore_as(file, &phrase, how).await;
                bar.finish_and_clear();
                report?
            }
            None => client.admin().restore_key(&words("knack node backup --recovery-words")?)?,
        };
        let is_hub = HubSettings::path(home).exists();
        // The restore has succeeded, even if this count fails.
        let hosted = if is_hub && !screen.json {
            screen.part("what the hub hosts", hosted(&client).await)
        } else {
            None
        };
        screen.show(&report, || {
            data!("{}", report.did);
            hosted.iter().for_each(|hosted| screen.say(&format!("{} has {hosted}", report.home)));
            if !is_hub || report.credentials > 0 || report.issued > 0 {
                screen.say(&format!("{} has {} and {} issued", report.home, counted(report.credentials, "credential"), report.issued));
            }
            if is_hub {
                let (set_up, up) = (home.command(&["hub", "set-up", "DOMAIN"]), home.command(&["up"]));
                screen.say(&format!("it is a hub: `{set_up}` writes its service file for this machine, and `{up}` serves it"));
                screen.say("start it only once the original is off for good; after a drill, delete this home instead");
                let backup = HubSettings::load(home).ok().flatten().and_then(|hub| hub.backup);
                if let Some(place) = backup.map(|backup| backup.destination())
                    && place.folder().is_some_and(|folder| !folder.is_dir())
                {
                    screen.say(&format!("its backup folder {place} does not exist here: mount it, or add --backup-to FOLDER to the set-up"));
                }
                if let Some(until) = report.journal_until {
                    screen.say(&format!("the hub and its workspaces are restored up to their last replicated change, at {}", until.to_rfc3339_seconds()));
                    return screen.say("if its replica had stopped long before the hub did, restore into an empty home with --cautious instead");
                }
                if let Some(made) = report.made {
                    screen.say(&format!("without a whole journal it returns to {}, and owners must review their workspaces", instant(made)));
                }
                match report.log_until {
                    Some(until) => screen.say(&format!("its log of endings was replayed up to {}: the backup's members, postings and links stay; later members return when they open Knack, and later workspaces and invitations are lost", instant(until))),
                    None => {
                        screen.say("without a complete log of endings, postings, profiles, links and e-mail addresses were not restored; if you have one, restore into an empty home with --log FILE");
                        screen.say("each member with an address gets one e-mail that says what to do; the others are found again after starting Knack");
                        screen.say("mailboxes and invitations are as in the backup: repeat each removal since then (`knack hub remove`, `knack hub jobs`)");
                    }
                }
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

/// Names a loss, and asks whether to accept it.
fn operator(yes: bool, bar: ProgressBar) -> impl Fn(&RestoreLoss) -> Option<bool> + Send + Sync + 'static {
    // The question comes from another thread, which cannot tell.
    let is_captured = Terminal::current().is_some();
    move |loss: &RestoreLoss| {
        bar.suspend(|| {
            if is_captured {
                yes.then_some(true)
            } else if yes {
                Screen::TEXT.say(&loss.to_string());
                Some(true)
            } else {
                let answer = typed(&format!("{loss}\ntype restore to continue: "));
                answer.map(|word| word.eq_ignore_ascii_case("restore"))
            }
        })
    }
}

/// What a hub holds, as its console counts it.
async fn hosted(client: &Client) -> Result<String, Error> {
    let month = client.console("").statistics().await?.pop().unwrap_or_default();
    let mut people = counted(month.members, "member");
    if month.visitors > 0 {
        people = format!("{people}, {}", counted(month.visitors, "visitor"));
    }
    let workspaces = client.hosting().all().await?;
    let open = workspaces.iter().filter(|one| !one.is_closed && !one.is_association).count();
    let own =
        if workspaces.iter().any(|one| one.is_association) { ", besides the association's own" } else { "" };
    Ok(format!("{people} and {}{own}", counted(open, "workspace")))
}
