//! `knack credential list`.

use std::process::ExitCode;

use super::{
    Outcome, Screen, client,
    screen::{short, table, yes},
    source,
};
use crate::home::Home;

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
        let client = client(home);
        if self.fetch {
            client.wallet().refresh(&|event| source::report(event, screen)).await?;
        }
        let credentials = match self.ids.is_empty() {
            true => client.wallet().credentials().await?,
            false => client.wallet().credentials_page(self.ids, 0, None).await?,
        };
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
                    short(&c.checks.issuer),
                    yes(c.checks.verified).to_owned(),
                    c.valid_until.map_or("-".to_owned(), super::screen::instant),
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
