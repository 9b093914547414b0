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

use super::{
    Outcome, Screen, client,
    issue::{PUBLISH, expires},
    screen::{counted, instant, table},
};
use crate::{
    api::{Error, Standing},
    client::{
        Client,
        issuer::{PaperLanguage, Pickup, PickupFilter, PickupRow, PickupState},
    },
    home::Home,
    network::Audience,
    qr,
    wallet_settings::Served,
};

/// The default folder for certificates and e-mails.
pub(super) const FOLDER: &str = "certificates";

/// What is said in place of [`PUBLISH`] of a list that nobody has to export.
pub(super) const SERVED: &str = "the wallet server publishes this at once";

/// See who has collected a certificate; resend or revoke a code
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
        #[arg(long, value_name = "DURATION|DAY", value_parser = expires)]
        by: Option<u64>,
        #[command(flatten)]
        files: Files,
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

pub(super) fn languages() -> impl TypedValueParser<Value = PaperLanguage> {
    PossibleValuesParser::new(["en", "de"])
        .map(|tag| if tag == "de" { PaperLanguage::German } else { PaperLanguage::English })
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
            Action::Resend { number, email, by, files } => {
                let pickup = issuer.resend_pickup(number, email, by).await?;
                deliver(&client, pickup, &files.out, files.language, screen).await?;
            }
            Action::Revoke { number, reason } => {
                let row = issuer.revoke_pickup(number, reason).await?;
                screen.show(&row, || data!("revoked: {} ({})", row.name, row.achievement));
                screen.say(match row.standing {
                    None => "it was not collected, and its code no longer works",
                    Some(Standing::NoStatus) => {
                        "it was collected without a status, so others cannot see this: the credential still verifies; \
                         ask its holder to delete it"
                    }
                    Some(_) if row.in_wallet => SERVED,
                    Some(_) => PUBLISH,
                });
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

impl Which {
    fn filter(self) -> PickupFilter {
        update!(PickupFilter {
            text: self.text,
            batch: self.batch,
            state: self.state,
            ..PickupFilter::default()
        })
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
    if rows.iter().any(|row| row.state == PickupState::Restored) {
        screen.say(
            "restored: the code may have been used after the backup, so it was stopped; ask the person before you resend it",
        );
    }
}

/// Writes the files of one pickup, and prints its code.
pub(super) async fn deliver(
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
        let PickupRow { number, state, .. } = pickup.row;
        screen.say(&format!("pickup {number} is {}; its files are in {}", state.name(), out.display()));
    });
    advise(client, &pickups, screen).await
}

pub(super) fn name_those_without_email(pickups: &[Pickup], screen: &Screen) {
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
pub(super) async fn advise(client: &Client, pickups: &[Pickup], screen: &Screen) -> Result<(), Error> {
    name_those_without_email(pickups, screen);
    for Pickup { row, .. } in pickups.iter().filter(|one| one.row.state.is_open() && !one.is_collectable()) {
        let PickupRow { name, number, .. } = row;
        screen
            .say(&format!("{name} has no valid code: `knack issuer pickup resend {number}` makes a new one"));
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
