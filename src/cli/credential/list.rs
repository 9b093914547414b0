//! `knack credential list` and `knack credential show`.

use std::process::ExitCode;

use knackmesh_protocol::text::shown;

use crate::{
    Outcome, Screen,
    api::{CredentialRow, Error, Label, publication::GetPublication, wallet::ListCredentials},
    client,
    clock::LocalTime,
    home::Home,
    inquiry::names::Names,
    screen::{STRONG, print_checks, table, yes},
    source,
};

/// List the credentials in this home
///
/// The checks are repeated each time, against the clock, your trust list and cached documents. A credential with a
/// stale status backs no claim: --fetch refreshes the status.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack credential list --json\n  knack credential list 3f2a\n  knack credential list --fetch"
)]
pub struct Args {
    /// Credential ids or id prefixes [default: all]
    #[arg(value_name = "ID")]
    ids: Vec<String>,

    /// Fetch the status of your credentials; their issuers learn that somebody is verifying
    #[arg(long)]
    fetch: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let credentials = load(self.ids, self.fetch, home, screen).await?;
        let names = Names::read(&client(home)).await?;
        screen.show(&credentials, || {
            if credentials.is_empty() {
                screen.say("no credential yet: `knack import FILE` imports one");
                return;
            }
            let mut rows = table(["id", "credential", "skills", "issuer", "verified", "valid until"]);
            for c in &credentials {
                let skills = c.skills.iter().map(ToString::to_string).collect::<Vec<_>>();
                rows.add_row([
                    c.checks.id.chars().take(8).collect(),
                    c.checks.credential.clone(),
                    skills.join(", "),
                    c.checks.confirmed_name().unwrap_or_else(|| names.of(&c.checks.issuer, None)),
                    yes(c.checks.verified).to_owned(),
                    c.valid_until.map_or("-".to_owned(), LocalTime::to_rfc3339_seconds),
                ]);
            }
            data!("{rows}");
            for row in credentials.iter().map(|c| &c.checks) {
                let remedy = if row.has_failed() { "" } else { " (`knack credential list --fetch`)" };
                row.caveat()
                    .iter()
                    .for_each(|caveat| screen.say(&format!("{}: {caveat}{remedy}", row.credential)));
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Show credentials with their checks
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack credential show 3f2a")]
pub struct Show {
    /// An id or id prefix from `knack credential list`, or the credential's own id (urn:uuid:...)
    #[arg(value_name = "ID", required = true)]
    ids: Vec<String>,

    /// Fetch the status of your credentials; their issuers learn that somebody is verifying
    #[arg(long)]
    fetch: bool,
}

impl Show {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let credentials = load(self.ids, self.fetch, home, screen).await?;
        screen.show(&credentials, || credentials.iter().for_each(print));
        Ok(ExitCode::SUCCESS)
    }
}

/// The credentials with these ids, or all.
async fn load(
    ids: Vec<String>,
    fetch: bool,
    home: &Home,
    screen: &Screen,
) -> Result<Vec<CredentialRow>, Error> {
    let client = client(home);
    if fetch {
        client.wallet().refresh(&|event| source::report(event, screen)).await?;
        client.hub().drop_ended_claims().await?;
        crate::lease::removed(&client.call(GetPublication).await?)
            .iter()
            .for_each(|notice| screen.say(notice));
    }
    match ids.is_empty() {
        true => client.wallet().credentials().await,
        false => client.call(ListCredentials { names: ids, skip: 0, most: None }).await,
    }
}

fn print(credential: &CredentialRow) {
    let row = &credential.checks;
    let skills: Vec<String> = credential.skills.iter().map(ToString::to_string).collect();
    data!("{STRONG}{}{STRONG:#} ({})", row.credential, row.format);
    data!("id           {}", row.id);
    data!("issuer       {}", shown(&row.issuer));
    data!("valid from   {}", credential.valid_from.map_or("-".to_owned(), LocalTime::to_rfc3339_seconds));
    data!("valid until  {}", credential.valid_until.map_or("-".to_owned(), LocalTime::to_rfc3339_seconds));
    data!("skills       {}", if skills.is_empty() { "-".to_owned() } else { skills.join(", ") });
    print_checks(row, &Screen::VERBOSE);
    // The label of an unbound credential already says so.
    if !row.verified && !row.labels.contains(&Label::HolderNotProven) {
        let remedy = if row.has_failed() { "" } else { "; --fetch refreshes its status" };
        data!("  it backs no claim{remedy}");
    }
}
