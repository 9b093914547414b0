//! `knack issuer pickup`, and the files that it has in common with `knack issue --pickup`.

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use clap::{
    Subcommand,
    builder::{PossibleValuesParser, TypedValueParser},
};
use serde::Serialize;

use crate::{
    Outcome, Screen,
    api::{Error, Exit, Standing, issuer::ListErasureRequests},
    client,
    client::{
        Client,
        issuer::{MailState, PaperLanguage, Pickup, PickupFilter, PickupRow, PickupState},
        share::LinkState,
    },
    home::Home,
    issue::{Deadline, PUBLISH, deliver_lists},
    mail::MailSettings,
    network::Audience,
    qr,
    screen::{counted, instant, table},
    wallet_settings::Served,
};

/// The default folder for certificates and e-mails.
pub(crate) const FOLDER: &str = "certificates";

/// What is said in place of [`PUBLISH`] of a list that nobody has to export.
pub(crate) const SERVED: &str = "your hub or wallet server publishes this at once";

const NO_LINK: &str =
    "a check link needs a hub with a web site (`knack join LINK`), or `knack node serve wallets`";

/// See who has collected a certificate; send the e-mails; resend or revoke a code
///
/// A pickup is a credential that waits until somebody brings its single-use code. `knack issue --pickup` creates one.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer pickup list --state waiting
  knack issuer pickup resend 3
  knack issuer pickup revoke 3")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// List pickups, oldest first, without their codes
    #[command(
        after_help = "Examples:\n  knack issuer pickup list\n  knack issuer pickup list ada --batch 2026"
    )]
    List(Which),
    /// Write the certificates, the e-mails and the mail-merge table again; the codes stay valid
    #[command(
        after_help = "Example:\n  knack issuer pickup export --batch 2026 --state waiting --out reminders"
    )]
    Export {
        #[command(flatten)]
        which: Which,
        #[command(flatten)]
        files: Files,
    },
    /// Send the e-mails through your SMTP relay; nobody gets one twice
    ///
    /// Exits with 6 while some are queued, which a running node tries again, and with 5 if the relay refused some.
    #[command(after_help = "\
Examples:
  knack issuer pickup send --batch 2026 --smtp smtps://USER@HOST --from office@school.example
  knack issuer pickup send --again --number 3")]
    Send {
        #[command(flatten)]
        which: Which,
        /// The relay, which is saved: smtps://USER@HOST, smtp://USER@HOST?tls=required, or smtp://localhost
        #[arg(long, value_name = "URL", requires = "from")]
        smtp: Option<String>,
        /// The sender's address, which is saved
        #[arg(long, value_name = "ADDRESS", requires = "smtp")]
        from: Option<String>,
        /// A file with the password of the relay's user [default: ask for it]
        #[arg(long, value_name = "FILE", requires = "smtp", conflicts_with = "smtp_token_command")]
        smtp_password_file: Option<PathBuf>,
        /// A command that prints an OAuth access token, which replaces the relay's password; it is saved
        #[arg(long, value_name = "COMMAND", requires = "smtp")]
        smtp_token_command: Option<String>,
        /// Only the pickup with this number
        #[arg(long, value_name = "N")]
        number: Option<u64>,
        /// Also send those that were sent, or may have been
        #[arg(long)]
        again: bool,
        /// The language of the e-mails
        #[arg(long, value_name = "LANGUAGE", default_value = "en", value_parser = languages())]
        language: PaperLanguage,
    },
    /// Print a certificate's check link; make a new one if its recipient has ended it and asks for another
    #[command(after_help = "Example:\n  knack issuer pickup link 3 --renew")]
    Link {
        /// The pickup's number
        #[arg(value_name = "N")]
        number: u64,
        /// Replace a link that was ended
        #[arg(long)]
        renew: bool,
    },
    /// Make a new code, which voids the old one, and write the certificate and the e-mail
    #[command(after_help = "Example:\n  knack issuer pickup resend 3 --email ada@example.org")]
    Resend {
        /// The pickup's number
        #[arg(value_name = "N")]
        number: u64,
        /// A corrected e-mail address
        #[arg(long, value_name = "ADDRESS")]
        email: Option<String>,
        /// How long the code is valid, or its last day [default: 30d]
        #[arg(long, value_name = "DURATION|DAY", value_parser = Deadline::read)]
        by: Option<Deadline>,
        #[command(flatten)]
        files: Files,
    },
    /// Correct the recipient's name; the code and the check link stay valid
    #[command(after_help = "Example:\n  knack issuer pickup correct 3 --name 'Ray Sample'")]
    Correct {
        /// The pickup's number
        #[arg(value_name = "N")]
        number: u64,
        /// The correct name
        #[arg(long, value_name = "TEXT")]
        name: String,
    },
    /// Void the code, and revoke the credential if it was collected
    #[command(after_help = "Example:\n  knack issuer pickup revoke 3 --reason 'did not pass'")]
    Revoke {
        /// The pickup's number
        #[arg(value_name = "N")]
        number: u64,
        /// The reason, for your own records; it is not published
        #[arg(long, value_name = "TEXT")]
        reason: Option<String>,
        /// Also end its check link, and delete the person's name and address, for good
        #[arg(long, conflicts_with = "reason")]
        erase: bool,
    },
}

#[derive(Debug, clap::Args)]
struct Which {
    /// Only those whose name, address or achievement contains this text
    #[arg(value_name = "TEXT")]
    text: Option<String>,
    /// Only those of the batch with this name
    #[arg(long, value_name = "NAME")]
    batch: Option<String>,
    /// Only those in this state
    #[arg(long, value_name = "STATE", value_parser = states())]
    state: Option<PickupState>,
}

#[derive(Debug, clap::Args)]
struct Files {
    /// The folder to write into
    #[arg(long, value_name = "DIR", default_value = FOLDER)]
    out: PathBuf,
    /// The language of certificates and e-mails
    #[arg(long, value_name = "LANGUAGE", default_value = "en", value_parser = languages())]
    language: PaperLanguage,
}

fn states() -> impl TypedValueParser<Value = PickupState> {
    PossibleValuesParser::new(PickupState::ALL.map(PickupState::name)).try_map(|name| {
        PickupState::ALL.into_iter().find(|state| state.name() == name).ok_or("no such state")
    })
}

pub(crate) fn languages() -> impl TypedValueParser<Value = PaperLanguage> {
    PossibleValuesParser::new(PaperLanguage::ALL.map(PaperLanguage::tag))
        .map(|tag| PaperLanguage::of_tag(&tag).unwrap_or_default())
}

/// One pickup and the folder of its files.
#[derive(Serialize)]
struct Delivered<'a> {
    #[serde(flatten)]
    pickup: &'a Pickup,
    out: String,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        let issuer = client.issuer();
        match self.action {
            Action::List(which) => {
                let rows = issuer.all_pickups(&which.filter()).await?;
                screen.show(&rows, || list(&rows, screen));
                for number in client.call(ListErasureRequests {}).await? {
                    screen.say(&format!("the person of pickup {number} asks for erasure: decide under Recipients, in `knack open`"));
                }
            }
            Action::Export { which, files } => {
                let mut rows = issuer.all_pickups(&which.filter()).await?;
                rows.retain(|row| row.state != PickupState::Revoked);
                let pickups = issuer.with_codes(&rows).await?;
                issuer.papers(files.language).await?.write(&files.out, &pickups, true)?;
                screen.show(&pickups, || {
                    data!("wrote {} into {}", counted(pickups.len(), "certificate"), files.out.display());
                });
                advise(&client, &pickups, screen).await?;
            }
            Action::Send {
                which,
                smtp,
                from,
                smtp_password_file,
                smtp_token_command,
                number,
                again,
                language,
            } => {
                if let Some((url, from)) = smtp.zip(from) {
                    let relay =
                        MailSettings::smtp(url, from).with_token_command(smtp_token_command.as_deref());
                    let relay = crate::secret::relay_password(relay, smtp_password_file.as_deref())?;
                    issuer.set_relay(Some(relay)).await?;
                }
                return send(&client, &which.filter(), number, language, again, screen).await;
            }
            Action::Link { number, renew } => {
                client.shares().synchronise().await;
                let pickup = if renew {
                    issuer.renew_check_link(number).await?
                } else {
                    issuer.pickup(number).await?
                };
                let Some(link) = pickup.row.check.as_ref().filter(|link| link.is_open()) else {
                    return Err(match pickup.row.check {
                        Some(link) if link.is_barred => crate::api::issuer::pickup::link_barred(),
                        Some(_) => Error::new(
                            Exit::Refused,
                            "its link was ended",
                            "if its recipient asks for another, add --renew",
                        ),
                        None => Error::new(Exit::Refused, "it has no check link", NO_LINK),
                    });
                };
                screen.show(&pickup, || {
                    data!("{}", link.url);
                    pickup
                        .personal_link
                        .iter()
                        .for_each(|url| screen.say(&format!("for its recipient alone: {url}")));
                });
            }
            Action::Resend { number, email, by, files } => {
                let by = by.map(|by| by.ms(home)).transpose()?;
                let pickup = issuer.resend_pickup(number, email, by).await?;
                deliver(&client, pickup, &files.out, files.language, screen).await?;
            }
            Action::Correct { number, name } => correct(&client, number, &name, screen).await?,
            Action::Revoke { number, reason, erase } => {
                let row = if erase {
                    issuer.erase_pickup(number).await?
                } else {
                    issuer.revoke_pickup(number, reason).await?
                };
                screen.show(&row, || data!("revoked: {} ({})", row.name, row.achievement));
                if !deliver_lists(&client, screen).await {
                    return Ok(ExitCode::SUCCESS);
                }
                screen.say(match row.standing {
                    _ if issuer.is_status_served(&row).await? => SERVED,
                    None => "it was not collected, and its code no longer works",
                    Some(Standing::NoStatus) => {
                        "it was collected without a status, so the credential itself still verifies; ask its holder to delete it"
                    }
                    Some(_) if row.in_wallet => SERVED,
                    Some(_) => PUBLISH,
                });
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

async fn correct(client: &Client, number: u64, name: &str, screen: &Screen) -> Result<(), Error> {
    let before = client.issuer().pickup_row(number).await?.check.map(|link| link.url);
    let row = client.issuer().correct_name(number, name).await?;
    screen.show(&row, || data!("corrected: {} ({})", row.name, row.achievement));
    if let Some(link) = row.check.as_ref().filter(|link| link.is_open()) {
        let state = match link.state {
            _ if before.as_ref() != Some(&link.url) => {
                "the hub cannot replace a certificate, so it has a new link"
            }
            LinkState::Pending => "the hub was not reached; the link shows the name after `knack up` has run",
            _ => "the same link shows the new name",
        };
        screen.say(&format!("{state}: {}", link.url));
    }
    screen.say("`knack issuer pickup export` writes the certificate again");
    Ok(())
}

async fn send(
    client: &Client,
    filter: &PickupFilter,
    number: Option<u64>,
    language: PaperLanguage,
    again: bool,
    screen: &Screen,
) -> Outcome {
    let issuer = client.issuer();
    let is_meant = |row: &&PickupRow| number.is_none_or(|number| row.number == number);
    let numbers: Vec<u64> =
        issuer.all_pickups(filter).await?.iter().filter(is_meant).map(|row| row.number).collect();
    issuer.queue_emails(&numbers, language, again).await?;
    let progress = screen.progress("sending");
    let sent = issuer.send_queued().await;
    progress.finish_and_clear();
    sent?;
    // A running node may be in the middle of the last one.
    tokio::time::sleep(std::time::Duration::from_millis(300)).await;
    let mut rows = issuer.all_pickups(filter).await?;
    rows.retain(|row| row.state == PickupState::Waiting && is_meant(&row));
    screen.show(&rows, || list(&rows, screen));
    let has = |state| rows.iter().any(|row| row.mail.as_ref().is_some_and(|mail| mail.state == state));
    Ok(match () {
        () if has(MailState::Queued) => ExitCode::from(Exit::Network as u8),
        () if has(MailState::Failed) => ExitCode::from(Exit::Refused as u8),
        () => ExitCode::SUCCESS,
    })
}

impl Which {
    fn filter(self) -> PickupFilter {
        PickupFilter { text: self.text, batch: self.batch, state: self.state, ..PickupFilter::default() }
    }
}

fn list(rows: &[PickupRow], screen: &Screen) {
    if rows.is_empty() {
        return screen.say("no pickup matches: `knack issue --pickup` creates one");
    }
    let mut lines = table(["n", "name", "email", "achievement", "state", "collected, or code expires"]);
    for row in rows {
        let at = row.collected.or(Some(row.code_expires).filter(|_| row.state.is_open()));
        lines.add_row([
            row.number.to_string(),
            row.name.clone(),
            row.email.clone(),
            row.achievement.clone(),
            row.state.name().to_owned(),
            at.map(instant).unwrap_or_default(),
        ]);
    }
    data!("{lines}");
    let collected = rows.iter().filter(|row| row.state == PickupState::Collected).count();
    screen.say(&format!("{} issued, {collected} collected", rows.len()));
    let mails = || rows.iter().filter_map(|row| Some((row, row.mail.as_ref()?)));
    if mails().next().is_some() {
        screen.say(&format!(
            "{} sent",
            counted(mails().filter(|(_, mail)| mail.state == MailState::Sent).count(), "e-mail")
        ));
    }
    let (mut told, mut waiting) = (Vec::new(), 0);
    for (row, mail) in mails().filter(|(_, mail)| mail.state != MailState::Sent) {
        let why = match (mail.state, &mail.problem) {
            (MailState::Unconfirmed, _) => {
                format!(
                    "it may have been sent; `knack issuer pickup send --again --number {}` sends it once more",
                    row.number
                )
            }
            (state, Some(problem)) if state == MailState::Failed || !told.contains(problem) => {
                problem.clone()
            }
            _ => {
                waiting += 1;
                continue;
            }
        };
        screen.say(&format!("e-mail to {}: {}: {why}", row.email, mail.state.name()));
        told.push(why);
    }
    if waiting > 0 {
        screen.say(&format!("{} queued, which a running node sends", counted(waiting, "other e-mail")));
    }
    for row in rows.iter().filter(|row| row.check.as_ref().is_some_and(|link| !link.is_open())) {
        screen.say(&format!("the check link of {} was ended", row.name));
    }
    if rows.iter().any(|row| row.state == PickupState::Restored) {
        screen.say(
            "restored: the code may have been used after the backup, so it was stopped; ask the person before you resend it",
        );
    }
}

/// Writes the files of one pickup, and prints its code.
pub(crate) async fn deliver(
    client: &Client,
    pickup: Pickup,
    out: &Path,
    language: PaperLanguage,
    screen: &Screen,
) -> Result<(), Error> {
    let pickups = [pickup];
    client.issuer().papers(language).await?.write(out, &pickups, false)?;
    let [pickup] = &pickups;
    screen.show(&Delivered { pickup, out: out.display().to_string() }, || {
        pickup.code.iter().for_each(|code| data!("{code}"));
        if let Some(wallet) = &pickup.wallet {
            data!("{}", wallet.url);
            qr::terminal(&wallet.url).iter().for_each(|code| screen.say(code));
            wallet.pin.iter().for_each(|pin| data!("PIN {pin}"));
        }
        pickup
            .row
            .check
            .iter()
            .filter(|link| link.is_open())
            .for_each(|link| screen.say(&format!("check link: {}", link.url)));
        let PickupRow { number, state, .. } = pickup.row;
        screen.say(&format!("pickup {number} is {}; its files are in {}", state.name(), out.display()));
    });
    advise(client, &pickups, screen).await
}

pub(crate) fn name_those_without_email(pickups: &[Pickup], screen: &Screen) {
    for Pickup { row, .. } in pickups {
        if row.state == PickupState::Waiting && row.email.is_empty() {
            screen.say(&format!(
                "{} has no address and gets no e-mail: hand over the printed certificate",
                row.name
            ));
        }
    }
}

/// Says which pickups lack a code or an address, and for whom the codes work.
pub(crate) async fn advise(client: &Client, pickups: &[Pickup], screen: &Screen) -> Result<(), Error> {
    name_those_without_email(pickups, screen);
    for Pickup { row, .. } in pickups.iter().filter(|one| one.row.state.is_open() && !one.is_collectable()) {
        let PickupRow { name, number, .. } = row;
        screen
            .say(&format!("{name} has no valid code: `knack issuer pickup resend {number}` makes a new one"));
    }
    let checks = || pickups.iter().filter_map(|one| one.row.check.as_ref());
    if checks().any(|link| link.state == LinkState::Pending) {
        screen.say("the hub was not reached, so the check links work only after `knack up` has run");
    } else if !pickups.is_empty() && checks().next().is_none() {
        screen.say(&format!("employers cannot check the printed certificate: {NO_LINK}"));
    }
    if checks().next().is_some() && client.shares().lacks_domain().await? {
        screen.say("the check page says \"Issuer not verified\": before you issue more, see `knack inquiry organisation --website`");
    }
    let links = || pickups.iter().filter_map(|one| one.wallet.as_ref());
    if links().next().is_some() && Served::running(client.home()?)?.is_none() {
        screen
            .say("the links and QR codes work while `knack node serve wallets` runs, which it does not now");
    }
    if links().any(|wallet| wallet.pin.is_some()) {
        screen.say("hand over each PIN separately: it is on no certificate and in no e-mail");
    }
    if pickups.iter().any(|one| one.code.is_some()) {
        let is_member = client.hub().is_member().await?;
        screen.say(match client.issuer().pickup_reach().await?.audience {
            Audience::Relayed | Audience::Internet if is_member => {
                "your hub keeps people's claims for 30 days; each gets the certificate after your node has run"
            }
            Audience::Machine if is_member => "codes work only on this machine: your hub listens on loopback",
            Audience::Machine => "codes work only on this machine: the node listens on loopback",
            Audience::LocalNetwork => "codes work only within your local network; `knack doctor` says more",
            Audience::Relayed | Audience::Internet => "keep your node running while people collect",
        });
    }
    Ok(())
}
