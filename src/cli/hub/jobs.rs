//! `knack hub jobs` and `knack job board`.

use std::{collections::BTreeMap, process::ExitCode};

use knackmesh_protocol::{hub::moderation::Measure, id::Id, key::PublicKey, notice::Announced, text::shown};
use serde::{Serialize, Serializer};
use serde_json::json;

use super::moderation::{BY, Reason, tell};
use crate::{
    Outcome, Screen, announced,
    api::{Code, Error, Exit},
    client,
    client::{console::PassedPosting, hub::HostedPostingRow, jobs::HostingState},
    home::Home,
    screen::{instant, table},
};

/// List the postings that your hub hosts or passes on, and approve or remove one
///
/// The hub does not host, list or pass on a removed posting, or one with its title from the same organisation, and
/// nodes that follow its directory hide them. Other nodes keep it for up to a week. The hub hosts no new one with its advert.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub jobs
  knack hub jobs --show did:key:z6Mk...
  knack hub jobs --remove did:key:z6Mk...")]
pub struct Hosted {
    /// The key of a posting, as the list shows it; it is also the end of its page's address
    #[arg(long, value_name = "KEY")]
    remove: Option<PublicKey>,

    /// Show a job that waits for approval on the board
    #[arg(long, value_name = "KEY", conflicts_with = "remove")]
    approve: Option<PublicKey>,

    /// Approve it only if it is still as --show printed it
    #[arg(long, value_name = "DIGEST", requires = "approve")]
    revision: Option<Id>,

    /// Print a posting with its advert, and the command that approves this revision
    #[arg(long, value_name = "KEY", conflicts_with_all = ["remove", "approve"])]
    show: Option<PublicKey>,

    #[command(flatten)]
    why: Reason,
}

impl Hosted {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let console = knack.console(BY);
        if let Some(key) = self.show {
            let (posting, text) = console.posting(key).await?;
            show(&posting, &text, screen);
            return Ok(ExitCode::SUCCESS);
        }
        let measure = self.remove.map(|key| (Measure::TakeDown(key), "removed", key));
        if let Some((measure, done, key)) =
            measure.or(self.approve.map(|key| (Measure::Approve(key, self.revision), "approved", key)))
        {
            let decided = console.decide_plainly(measure, &self.why.reason, "").await.map_err(|error| {
                match error.code {
                    code if code == Code::MODERATION_UNKNOWN => Error::new(
                        Exit::Refused,
                        "this hub hosts no such posting",
                        "`knack hub jobs` lists them",
                    )
                    .with_code(Code::POSTING_NOT_FOUND),
                    _ => error,
                }
            })?;
            screen.say(&format!("{done} {key}"));
            tell(&decided, screen);
        }
        let (hosted, passed) = (knack.hub().hosted_postings().await?, console.postings().await?);
        let rows = rows_of(&hosted, &passed);
        screen.show(&rows, || {
            if rows.is_empty() {
                data!("this hub hosts no postings");
                return;
            }
            let mut lines = table(["title", "organisation", "on the board", "until", "key"]);
            for Row { hosted, passed, key, .. } in &rows {
                let title = hosted
                    .map(|row| row.title.clone())
                    .or(passed.map(|one| shown(one.listing.row.content.title())));
                let board = match (hosted, passed) {
                    (_, Some(one)) if one.awaits_approval => "waits for approval",
                    (Some(row), _) => crate::screen::yes(row.is_on_board),
                    (_, Some(one)) if one.is_on_board => "yes, from a partner",
                    _ => "no, only passed on",
                };
                lines.add_row([
                    title.unwrap_or_default(),
                    passed
                        .filter(|one| one.party.name.is_some())
                        .map(|one| one.party.to_string())
                        .unwrap_or_default(),
                    board.to_owned(),
                    hosted
                        .map(|row| row.ends)
                        .or(passed.map(|one| one.listing.row.expires))
                        .map(instant)
                        .unwrap_or_default(),
                    key.to_string(),
                ]);
            }
            data!("{lines}");
        });
        Ok(ExitCode::SUCCESS)
    }
}

fn show(posting: &PassedPosting, text: &str, screen: &Screen) {
    let PassedPosting { listing, party, revision, .. } = posting;
    screen.show(&json!({ "posting": posting, "text": text }), || {
        data!("{}\n{party}", shown(listing.row.content.title()));
        if let Announced::Role(role) = &listing.row.content {
            role.pay().iter().for_each(|pay| data!("{pay}"));
        }
        let (details, town) = (&listing.details, listing.details.town().map(|town| town.name(false)));
        let facts = [details.pay_wording.as_deref(), town, listing.row.page(), details.contact.as_deref()];
        facts.into_iter().flatten().for_each(|fact| data!("{}", shown(fact)));
        knackmesh_protocol::letter::lines(text).iter().for_each(|line| data!("  {line}"));
        if posting.awaits_approval {
            screen.say(&format!(
                "to approve it: `knack hub jobs --approve {} --revision {revision}`",
                listing.key
            ));
        }
    });
}

/// A posting of either list.
struct Row<'r> {
    key: PublicKey,
    hosted: Option<&'r HostedPostingRow>,
    passed: Option<&'r PassedPosting>,
}

/// The hosted ones come first.
fn rows_of<'r>(hosted: &'r [HostedPostingRow], passed: &'r [PassedPosting]) -> Vec<Row<'r>> {
    let by_key: BTreeMap<PublicKey, &PassedPosting> =
        passed.iter().map(|one| (one.listing.key, one)).collect();
    let own = hosted.iter().map(|row| Row {
        key: row.key,
        hosted: Some(row),
        passed: by_key.get(&row.key).copied(),
    });
    let others = passed.iter().filter(|one| !one.is_hosted).map(|one| Row {
        key: one.listing.key,
        hosted: None,
        passed: Some(one),
    });
    own.chain(others).collect()
}

impl Serialize for Row<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let of_network = |PassedPosting { listing, is_on_board, .. }: &PassedPosting| {
            json!({
                "key": listing.key, "title": shown(listing.row.content.title()), "is_job": listing.row.content.is_role(),
                "organisation": listing.details.organisation.as_deref().map(shown), "by": listing.row.by, "owner": null,
                "ends": listing.row.expires.to_rfc3339_seconds(), "is_on_board": is_on_board,
            })
        };
        let mut value = self.hosted.map(|row| json!(row)).or(self.passed.map(of_network)).unwrap_or_default();
        value["is_hosted"] = json!(self.hosted.is_some());
        value["awaits_approval"] = json!(self.passed.is_some_and(|one| one.awaits_approval));
        value["party"] = json!(self.passed.map(|one| &one.party));
        value.serialize(serializer)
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
        let posting = knack.jobs().set_on_board(own_job(&knack, &self.name).await?, !self.off).await?;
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
            None if posting
                .hub
                .as_ref()
                .is_some_and(|hub| hub.board == crate::client::jobs::BoardState::Held) =>
            {
                data!("waits for approval")
            }
            None => data!("not on the job board"),
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// The key of the home's one posted job with this title or id.
pub(crate) async fn own_job(knack: &crate::client::Client, name: &str) -> Result<PublicKey, Error> {
    let mut own = knack.jobs().own_listings().await?;
    own.retain(|own| {
        let has_id = name.len() >= 4 && own.row.id.to_string().starts_with(name);
        own.row.content.is_role() && (has_id || own.row.content.title().eq_ignore_ascii_case(name))
    });
    let [posting] = own.as_slice() else {
        let how_many = if own.is_empty() { "no" } else { "more than one" };
        let message = format!("{how_many} job of yours is called `{}`", shown(name));
        let error = Error::new(Exit::Usage, message, "name one by its id: `knack job list --own`");
        return Err(error.with_code(Code::POSTING_NOT_FOUND));
    };
    Ok(posting.key)
}
