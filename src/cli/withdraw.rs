//! `knack withdraw`.

use std::process::ExitCode;

use clap::Subcommand;
use serde::Serialize;

use super::{
    Outcome, Screen, client, lease,
    screen::{counted, instant, short, table},
};
use crate::{
    api::{
        DeletionRow, DeletionsReport,
        inquiry::{ListErasuresAtHub, delivery::Delivery},
        publication::ListDeletions,
    },
    client::publication::{ErasureReport, WithdrawReport},
    home::Home,
};

/// End your publication everywhere
///
/// Broadcasts a signed withdrawal of everything published so far, including publications that this home has no
/// record of, and counts the signed acknowledgements. An acknowledgement is a node's statement that it has removed
/// your summary, not a proof of erasure. Offline replicas are asked when they return: see `knack withdraw status`.
/// Exits with 1 if a node that was reached still lists you, and with 6 if none of your hubs has confirmed.
#[derive(Debug, clap::Args)]
#[command(
    args_conflicts_with_subcommands = true,
    after_help = "\
Examples:
  knack withdraw
  knack withdraw --all
  knack withdraw --from 3
  knack withdraw status"
)]
pub struct Args {
    /// Also send an erasure request to every recipient of your credentials
    #[arg(long, conflicts_with = "from")]
    all: bool,

    /// Send an erasure request to one recipient, and stay published: a number in `knack consent recipients`, or a DID
    #[arg(long, value_name = "N|DID")]
    from: Option<String>,

    /// Do not ask when a recipient would delete the conversation of another of your profiles too
    #[arg(long)]
    yes: bool,

    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Show which erasure requests are confirmed and which are pending
    Status,
}

#[derive(Serialize)]
struct Status<'a> {
    confirmed: Vec<StatusRow<'a>>,
    waiting: Vec<StatusRow<'a>>,
}

#[derive(Serialize)]
struct StatusRow<'a> {
    #[serde(flatten)]
    row: &'a DeletionRow,
    delivery: Delivery,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if self.action.is_some() {
            return status(home, screen).await;
        }
        if self.all || self.from.is_some() {
            let along = client(home).privacy().affected_by_erasure(self.from.as_deref()).await?;
            super::node::erase::warn_of(&along, screen);
            super::node::erase::confirm(self.yes || along.is_empty(), "yes")?;
        }
        if self.from.is_some() {
            let recalled = client(home).publication().request_erasure(self.from).await?;
            super::hub::member::catch_up(home, screen).await;
            screen.show(&recalled, || tell(&recalled, screen));
            return Ok(ExitCode::SUCCESS);
        }
        let bar = screen.progress("withdrawing");
        let withdrawn = match self.all {
            true => client(home).publication().withdraw_all().await,
            false => client(home).publication().withdraw().await,
        };
        bar.finish_and_clear();
        let report = withdrawn?;
        if self.all {
            super::hub::member::catch_up(home, screen).await;
        }
        let WithdrawReport { was_published, asked, acknowledged, refused, announced, .. } = report;
        screen.show(&report, || {
            if !was_published {
                data!("this home has no current publication");
            }
            if !report.hubs.is_empty() || (announced && acknowledged + refused > 0) {
                data!(
                    "withdrawn; signed confirmations that you are no longer listed: {acknowledged} of {} asked",
                    counted(asked, "node")
                );
                lease::print_receipts(&report.hubs, "has confirmed the withdrawal");
            } else if announced {
                data!("withdrawn here; queued, but no node has confirmed it yet: keep your node running");
            } else if was_published {
                data!("withdrawn here; queued for the network");
            }
            if !announced && report.hubs.is_empty() {
                screen.say(
                    "no node runs for this home: the withdrawal spreads when you start one with `knack up`",
                );
            }
            report.recalled.iter().for_each(|recalled| tell(recalled, screen));
        });
        for name in client(home).profiles().published_others().await? {
            screen
                .say(&format!("your profile {name} is still published: `knack --profile '{name}' withdraw`"));
        }
        if refused == 0 {
            return Ok(ExitCode::SUCCESS);
        }
        screen.say(&format!(
            "{} did not accept the withdrawal, and may still show you",
            counted(refused, "node")
        ));
        screen.say("try: `knack doctor`, which compares your clock with theirs, then `knack withdraw` again");
        Ok(ExitCode::FAILURE)
    }
}

fn tell(recalled: &ErasureReport, screen: &Screen) {
    let count = recalled.asked.len();
    if count > 0 {
        data!(
            "erasure request queued for {}: `knack withdraw status` shows who has deleted your data",
            counted(count, "recipient")
        );
    }
    if let Some(since) = recalled.unrecorded_since {
        data!(
            "this home was restored from a backup of {} and has no record of later presentations",
            instant(since)
        );
        data!(
            "of those recipients, only nodes connected now are asked, and employers who write to you through a hub: repeat this later, or contact them yourself"
        );
    }
    for row in &recalled.not_reached {
        screen.say(&format!(
            "{} has {}: contact them yourself, since their node is unknown",
            row.to,
            row.shown.join(", ")
        ));
    }
}

async fn status(home: &Home, screen: &Screen) -> Outcome {
    super::hub::member::catch_up_briefly(home, screen).await;
    let report = client(home).call(ListDeletions {}).await?;
    let DeletionsReport { confirmed, waiting } = &report;
    let at_hub = client(home).call(ListErasuresAtHub {}).await?;
    let tracked = |row| StatusRow { row, delivery: row.delivery(&at_hub) };
    let status = Status {
        confirmed: confirmed.iter().map(tracked).collect(),
        waiting: waiting.iter().map(tracked).collect(),
    };
    // A member's hubs confirm a withdrawal, and have received nothing to delete.
    let is_member = client(home).hub().is_member().await?;
    let is_deletion = |row: &&DeletionRow| !is_member || row.what != "published";
    let count = |rows: &[DeletionRow]| rows.iter().filter(is_deletion).count();
    let failed = waiting.iter().filter(is_deletion).filter(|row| row.trouble.is_some()).count();
    let hubs = [confirmed, waiting].map(|rows| rows.len() - count(rows));
    screen.show(&status, || {
        if confirmed.is_empty() && waiting.is_empty() {
            screen.say("no erasure request was sent");
            return;
        }
        if hubs != [0, 0] {
            data!("withdrawal confirmed by {} of {}", hubs[0], counted(hubs[0] + hubs[1], "hub"));
        }
        data!(
            "{} confirmed, {} pending{}",
            counted(count(confirmed), "deletion"),
            count(waiting) - failed,
            if failed > 0 { format!(", {failed} failed") } else { String::new() }
        );
        let mut lines = table(["node", "what", "asked", "deleted"]);
        for row in waiting.iter().chain(confirmed) {
            let DeletionRow { node, what, to, since, confirmed, .. } = row;
            let what = to.as_ref().map_or_else(|| what.clone(), |to| format!("{what} to {}", short(to)));
            if node == DeletionRow::UNKNOWN_NODE {
                let what = "presented after the backup".to_owned();
                lines.add_row([
                    node.clone(),
                    what,
                    instant(*since),
                    "pending: asked when they next write".to_owned(),
                ]);
                continue;
            }
            let done = confirmed.map_or_else(|| row.delivery(&at_hub).to_string(), instant);
            lines.add_row([short(node), what, instant(*since), done]);
        }
        data!("{lines}");
    });
    Ok(ExitCode::SUCCESS)
}
