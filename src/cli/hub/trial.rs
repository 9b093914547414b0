//! `knack hub trial`, and the questions that a set-up and a new member are asked about a trial.

use std::{
    collections::BTreeSet,
    path::{self, Path},
    process::ExitCode,
};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use knackmesh_protocol::hub::{request::Caveat, rules::Safeguard};
use serde_json::json;

use crate::{
    Outcome, Screen,
    api::{
        Code, Error, Exit,
        hub::{ProveMail, membership::caveat_text, operation::HubStatus, site::SetUp},
    },
    client,
    client::{Client, hub::Hubs},
    home::Home,
    hub_settings::HubSettings,
    language::Language,
    mail::MailSettings,
    screen::{agrees, typed},
    secret, system,
};

/// The answer that declines a safeguard.
const NONE: &str = "none";

/// Show what the trial of the hub that you run still lacks, or end it
///
/// A new hub is a trial until it has read a backup back, and you have entered the code of a test e-mail. Until then it
/// admits ten accounts, tells each so, and takes no member list. It need not be restarted.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub trial
  knack hub trial --code 40719358
  knack hub trial --without backup,mail")]
pub struct Args {
    /// The code in the e-mail of `knack hub test-mail`
    #[arg(long)]
    code: Option<String>,

    #[command(flatten)]
    declined: Declined,
}

#[derive(Debug, clap::Args)]
pub(super) struct Declined {
    /// Run the hub without backups or e-mail; people read that before they join
    #[arg(long, value_name = "WHAT", value_delimiter = ',', value_parser = safeguard())]
    pub without: Vec<Safeguard>,
}

fn safeguard() -> impl TypedValueParser<Value = Safeguard> {
    PossibleValuesParser::new(Safeguard::ALL.map(Safeguard::name))
        .try_map(|name| Safeguard::ALL.into_iter().find(|one| one.name() == name).ok_or("no safeguard"))
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        if let Some(code) = &self.code {
            client.call(ProveMail { code: code.to_owned() }).await?;
        }
        if !self.declined.without.is_empty() {
            client.hub().decline(&self.declined.without.into_iter().collect()).await?;
        }
        let status = client.hub().status().await?;
        let steps = steps(client.hub(), &status)?;
        screen.show(&json!({ "trial_lacks": status.trial_lacks, "caveats": status.caveats }), || {
            if self.code.is_some() {
                data!("the code is right: the hub's e-mail arrives");
            }
            let over = "the trial is over: the hub admits members up to its quota, and takes a member list";
            data!("{}", status.trial_notice().unwrap_or_else(|| over.to_owned()));
            steps.iter().for_each(|line| screen.say(line));
            declined(&status).for_each(|text| screen.say(&format!("before they join, people read: {text}")));
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// What people read of the safeguards that the operator has declined.
pub(super) fn declined(status: &HubStatus) -> impl Iterator<Item = String> {
    status.caveats.iter().filter(|one| **one != Caveat::Trial).map(|one| caveat_text(*one, Language::English))
}

/// The lines that say how the trial ends.
pub(super) fn steps(hub: Hubs<'_>, status: &HubStatus) -> Result<Vec<String>, Error> {
    let mut lines = Vec::new();
    for step in hub.trial_steps(&status.trial_lacks)? {
        lines.push(format!("{}{}", step.task, if step.commands.is_empty() { "" } else { ":" }));
        lines.extend(step.commands.iter().map(|command| format!("  {command}")));
    }
    Ok(lines)
}

/// Asks for each safeguard that a new hub, or one on trial, has not set up and that the options do not name.
pub(super) async fn ask_for_safeguards(
    hub: Hubs<'_>,
    home: &Home,
    screen: &Screen,
    options: &mut SetUp,
) -> Result<(), Error> {
    let (settings, mut open) = match HubSettings::load(home)? {
        Some(settings) if home.settings().exists() => (settings, hub.status().await?.trial_lacks),
        settings => (settings.unwrap_or_default(), Safeguard::ALL.into()),
    };
    open.retain(|one| {
        !settings.has(*one) && !settings.without.contains(one) && !options.without.contains(one)
    });
    let ask = |question: &str| {
        let answer =
            typed(&format!("{question}\n`{NONE}` declines it, and an empty line leaves it for later: "));
        answer.filter(|answer| !answer.is_empty())
    };
    if open.contains(&Safeguard::Backup) && options.backup_folder.is_none() {
        while let Some(answer) =
            ask("where do backups go? name a folder on another disk, or s3://BUCKET/PREFIX")
        {
            if answer == NONE {
                options.without.extend([Safeguard::Backup]);
                break;
            }
            // No shell has read the answer.
            let in_own_folder =
                answer.strip_prefix("~/").and_then(|rest| Some(std::env::home_dir()?.join(rest)));
            let place = in_own_folder.unwrap_or_else(|| answer.into());
            match hub.check_backup_place(&place).await {
                Ok(()) if is_on_own_disk(home, &place) && !insists(screen) => {}
                Ok(()) => {
                    options.backup_folder = Some(place);
                    break;
                }
                Err(error) => screen.say(&format!("{}; {}", error.message, error.hint)),
            }
        }
    }
    if open.contains(&Safeguard::Mail) && options.mail.is_none() {
        match ask("which relay sends the hub's e-mail? write it as smtps://USER@HOST") {
            Some(answer) if answer == NONE => options.without.extend([Safeguard::Mail]),
            Some(relay) => {
                let contact = options.contact.clone().unwrap_or(settings.contact);
                let sender =
                    typed(&format!("the sender's address [{contact}]: ")).filter(|one| !one.is_empty());
                let mail = MailSettings::smtp(relay, sender.unwrap_or(contact));
                options.mail = Some(secret::relay_password(mail, None)?);
            }
            None => {}
        }
    }
    Ok(())
}

/// A new hub's home does not exist yet.
fn is_on_own_disk(home: &Home, place: &Path) -> bool {
    let dir = path::absolute(home.dir()).unwrap_or_else(|_| home.dir().to_owned());
    dir.ancestors().find(|above| above.exists()).is_some_and(|above| system::is_same_disk(above, place))
}

fn insists(screen: &Screen) -> bool {
    screen.say(
        "that folder is on the hub's own disk: if the disk fails, the hub and its backups are both lost",
    );
    agrees("use it anyway?")
}

/// Has the running hub send its contact a test e-mail, if the trial waits for one, and asks for the code.
pub(super) async fn ask_for_code(client: &Client, home: &Home, screen: &Screen) -> Result<(), Error> {
    let hub = client.hub();
    let settings = HubSettings::load(home)?.unwrap_or_default();
    if settings.mail.is_none() || !hub.status().await?.trial_lacks.contains(&Safeguard::Mail) {
        return Ok(());
    }
    hub.test_mail(&settings.contact).await?;
    screen.say(&format!("a test e-mail is on its way to {}", settings.contact));
    while let Some(code) = typed("its code, or an empty line for later: ").filter(|code| !code.is_empty()) {
        match client.call(ProveMail { code: code.clone() }).await {
            Err(error) if error.code == Code::HUB_TRIAL_CODE => screen.say(&error.message),
            confirmed => return confirmed,
        }
    }
    Ok(())
}

/// Has a person at the terminal read a hub's caveats before an invitation is used. Returns those that were shown.
pub(crate) async fn heed(home: &Home, invitation: &str, screen: &Screen) -> Result<BTreeSet<Caveat>, Error> {
    if !screen.can_ask() {
        return Ok(BTreeSet::new());
    }
    let client = client(home);
    let caveats = client.hub().caveats(invitation).await?;
    client.release().await;
    caveats.iter().for_each(|one| screen.say(&caveat_text(*one, Language::English)));
    if !caveats.is_empty() && !agrees("join it anyway?") {
        return Err(Error::new(Exit::NoConsent, "you have not joined the hub", "run this again to join it"));
    }
    Ok(caveats)
}
