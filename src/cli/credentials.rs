//! `knack credentials`.

use std::process::ExitCode;

use super::{
    Client, Outcome, Screen, client, mismatch,
    screen::{short, table, yes},
    source,
};
use crate::{
    api::{CredentialRow, Error, Reply, Request},
    home::Home,
};

/// Credentials that are asked for at once: an answer has room for them, and the node does other things in between.
const AT_ONCE: usize = 256;

/// List the credentials in this home
///
/// The checks are made anew each time, against the clock, your trust list, and what was fetched before. A status that is too
/// old backs no claim: --fetch asks for it again.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack credentials --json\n  knack credentials 3f2a\n  knack credentials --fetch"
)]
pub struct Args {
    /// Ids of credentials, or beginnings of them [default: all]
    #[arg(value_name = "ID")]
    ids: Vec<String>,

    /// Ask issuers how your credentials stand; they learn that somebody verifies
    #[arg(long)]
    fetch: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let session = client(home);
        if self.fetch {
            ask_issuers(&session, home, screen).await?;
        }
        let credentials = self.listed(&session).await?;
        screen.show(&credentials, || {
            if credentials.is_empty() {
                screen.say("no credential yet: `knack import FILE` takes one in");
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
                let remedy = if row.has_failed() { "" } else { " (`knack credentials --fetch`)" };
                row.caveat()
                    .iter()
                    .for_each(|caveat| screen.say(&format!("{}: {caveat}{remedy}", row.credential)));
            }
        });
        Ok(ExitCode::SUCCESS)
    }

    async fn listed(&self, session: &Client) -> Result<Vec<CredentialRow>, Error> {
        let mut rows = Vec::new();
        loop {
            let (names, skip) = (self.ids.clone(), rows.len());
            let most = names.is_empty().then_some(AT_ONCE);
            let request = Request::Credentials { names, skip, most };
            let Reply::Credentials(some) = session.request(request).await? else { return Err(mismatch()) };
            let is_last = most.is_none_or(|most| some.len() < most);
            rows.extend(some);
            if is_last {
                return Ok(rows);
            }
        }
    }
}

async fn ask_issuers(session: &Client, home: &Home, screen: &Screen) -> Result<(), Error> {
    let fetcher = source::fetcher(Some(home), false)?;
    let mut skip = 0;
    loop {
        let request = Request::Texts { skip, most: Some(AT_ONCE) };
        let Reply::Texts(texts) = session.request(request).await? else { return Err(mismatch()) };
        source::fetch_all(&texts, &fetcher, screen).await;
        skip += texts.len();
        if texts.len() < AT_ONCE {
            return Ok(());
        }
    }
}
