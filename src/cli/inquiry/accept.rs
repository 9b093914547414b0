//! `knack inquiry accept`.

use std::path::PathBuf;

use knackmesh_protocol::limits::ATTACHMENT_BYTES_MAX;

use super::{answered, attachment, written};
use crate::{
    Outcome, Screen,
    api::{
        DisclosedRow, Occasion,
        wallet::{ListDisclosures, ListOwnNames, versions::OwnName},
    },
    client,
    client::inquiry::Acceptance,
    home::Home,
};

/// Accept an inquiry, and present credentials to its sender
///
/// The sender sees your DID, the credentials behind the skills that you share, and the name, contact details and CV
/// that you add. `knack credential disclosures` lists what was presented. If you published no credential, the sender
/// gets your answer under your pseudonym. A discreet profile has to choose with --share or --bare.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack inquiry accept 3
  knack inquiry accept 3 --share rust,nomad --contact bea@example.org
  knack inquiry accept 3 --name 'Bea Example' --cv cv.pdf
  knack inquiry accept 3 --bare --message 'What are the hours?'")]
pub struct Args {
    /// The number in `knack inquiry inbox`
    #[arg(value_name = "N")]
    number: u64,

    /// Skills to prove, instead of all requested ones
    #[arg(long, value_name = "SKILL", value_delimiter = ',')]
    share: Vec<String>,

    /// Accept without presenting a credential
    #[arg(long, conflicts_with = "share")]
    bare: bool,

    /// Show each credential with the name that its issuer has checked [default: yes with --name, unless discreet]
    #[arg(long, value_name = "yes|no", num_args = 0..=1, default_missing_value = "yes", hide_possible_values = true)]
    #[arg(value_parser = clap::builder::BoolishValueParser::new())]
    checked_name: Option<bool>,

    /// Your name
    #[arg(long, value_name = "TEXT")]
    name: Option<String>,

    /// Your CV, at most 10 MiB; it is sent after the acceptance
    #[arg(long, value_name = "FILE")]
    cv: Option<PathBuf>,

    /// Your contact details
    #[arg(long, value_name = "TEXT", default_value = "")]
    contact: String,

    /// A message to include
    #[arg(long, value_name = "TEXT", value_parser = written)]
    message: Option<String>,

    #[command(flatten)]
    answers: super::screening::Answers,

    /// Accept although your profile is discreet and your hub hosts the sender
    #[arg(long)]
    yes: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let Args { number, share, bare, name, cv, contact, message, checked_name, answers, yes } = self;
        let stated = match answers.is_empty() {
            true => None,
            false => client(home)
                .call(crate::api::inquiry::Track(vec![number]))
                .await?
                .of(number)
                .details
                .stated_job
                .clone(),
        };
        let cv = cv.map(|path| attachment(&path, ATTACHMENT_BYTES_MAX)).transpose()?;
        let reply = Acceptance {
            name: name.unwrap_or_default(),
            contact,
            text: message.unwrap_or_default(),
            cv,
            share,
            bare,
            checked_name,
            answers: answers.to(&stated.unwrap_or_default().questions)?,
            host_may_know: yes,
        };
        let shows_name = reply.shows_checked_name(client(home).privacy().is_discreet().await?);
        let before = client(home).call(ListDisclosures { newest: RECENT }).await?;
        let report = client(home).inquiry().reply(number, reply).await?;
        let after = client(home).call(ListDisclosures { newest: RECENT }).await?;
        let code = answered(home, screen, &report).await?;
        if !screen.json {
            let names = if shows_name { client(home).call(ListOwnNames {}).await? } else { Vec::new() };
            print_presented(added(&before, &after, &report.row.with), &names);
        }
        Ok(code)
    }
}

/// How many disclosure records are compared to find that of an acceptance.
const RECENT: usize = 32;

/// The disclosure to `sender` that was recorded between two listings, each newest first.
fn added<'a>(before: &[DisclosedRow], after: &'a [DisclosedRow], sender: &str) -> Option<&'a DisclosedRow> {
    let is_theirs =
        |row: &DisclosedRow| row.occasion == Occasion::Inquiry && row.to.as_deref() == Some(sender);
    let newest = after.iter().find(|row| is_theirs(row))?;
    let count =
        |rows: &[DisclosedRow]| rows.iter().filter(|row| is_theirs(row) && row.at == newest.at).count();
    (count(after) > count(before)).then_some(newest)
}

fn print_presented(disclosure: Option<&DisclosedRow>, names: &[OwnName]) {
    let Some(disclosure) = disclosure else {
        data!("presented  no credential; your DID was not revealed");
        return;
    };
    for credential in &disclosure.credentials {
        data!("presented  {}", credential.name.as_ref().unwrap_or(&credential.id));
        for own in names.iter().filter(|own| own.id.to_string() == credential.id) {
            data!("  with the name that its issuer has checked: {}", own.name);
        }
    }
    data!("revealed   your DID, which the sender can now link to your pseudonym");
}
