//! `knack hub jobs` and `knack job board`.

use std::process::ExitCode;

use knackmesh_protocol::{key::PublicKey, text::shown};

use crate::{
    Outcome, Screen, announced,
    api::{Code, Error, Exit},
    client,
    client::jobs::HostingState,
    home::Home,
    screen::{instant, table},
};

/// List the postings that your hub hosts, or remove one
///
/// The hub never again hosts, lists or shows a removed posting, or one with its title from the same organisation. Other
/// nodes keep it for up to a week.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub jobs
  knack hub jobs --remove did:key:z6Mk...")]
pub struct Hosted {
    /// The key of a posting, as the list shows it; it is also the end of its page's address
    #[arg(long, value_name = "KEY")]
    remove: Option<PublicKey>,
}

impl Hosted {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        if let Some(key) = self.remove {
            knack.hub().remove_posting(key).await?;
            screen.say(&format!("removed {key}"));
        }
        let rows = knack.hub().hosted_postings().await?;
        screen.show(&rows, || {
            if rows.is_empty() {
                data!("this hub hosts no postings");
                return;
            }
            let mut lines = table(["title", "organisation", "on the board", "until", "key"]);
            for row in &rows {
                lines.add_row([
                    row.title.clone(),
                    row.organisation.clone().unwrap_or_default(),
                    if row.is_on_board { "yes" } else { "no" }.to_owned(),
                    instant(row.ends),
                    row.key.to_string(),
                ]);
            }
            data!("{lines}");
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Show a posted job on your hub's public job board, or take it off
///
/// Everybody, search engines included, can then read its advert and your organisation's name and contact.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job board 'Ward manager'
  knack job board 'Ward manager' --off")]
pub struct Board {
    /// Its title, or its id as `knack job list` shows it
    #[arg(value_name = "TITLE|ID")]
    name: String,

    /// Take it off the board; it stays posted
    #[arg(long)]
    off: bool,
}

impl Board {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let mut own = knack.jobs().own_listings().await?;
        own.retain(|own| {
            let has_id = self.name.len() >= 4 && own.row.id.to_string().starts_with(&self.name);
            own.row.content.is_role() && (has_id || own.row.content.title().eq_ignore_ascii_case(&self.name))
        });
        let [posting] = own.as_slice() else {
            let how_many = if own.is_empty() { "no" } else { "more than one" };
            let message = format!("{how_many} job of yours is called `{}`", shown(&self.name));
            let error = Error::new(Exit::Usage, message, "name one by its id: `knack job list --own`");
            return Err(error.with_code(Code::POSTING_NOT_FOUND));
        };
        let posting = knack.jobs().set_on_board(posting.key, !self.off).await?;
        if let Some(hub) = &posting.hub {
            if hub.state == HostingState::Waiting {
                let message = format!("{} was not reached, so its job board is unchanged", hub.hub);
                let error = Error::new(Exit::Network, message, "a running node keeps trying: `knack up`");
                return Err(error.with_code(Code::HUB_UNREACHABLE));
            }
            announced::report_hosting(hub, screen)?;
        }
        screen.show(&posting, || match posting.hub.as_ref().and_then(|hub| hub.board_url.as_ref()) {
            Some(url) => data!("{url}"),
            None => data!("not on the job board"),
        });
        Ok(ExitCode::SUCCESS)
    }
}
