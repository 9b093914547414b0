//! `knack issuer revoke`, and what it has in common with `knack issuer suspend` and `knack issuer reinstate`.

use std::process::ExitCode;

use knackmesh_protocol::credential::status::Purpose;
use serde::Serialize;

use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    client,
    client::issuer::{StatusChange, revocation::Selection},
    home::Home,
    screen::counted,
};

/// Revoke credentials that this home issued, permanently
///
/// They must have been issued with --status. Others learn of it from the status list, which must be published again:
/// by `knack issuer status-list export`, or by a server that serves it.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer revoke urn:uuid:5f0c6b0e-... --reason 'issued to the wrong person'
  knack issuer revoke rust.json sql.json
  knack issuer revoke ada@example.org --batch 2026
  knack issuer revoke badges/issued.csv")]
pub struct Args {
    #[command(flatten)]
    which: Which,

    /// The reason, for your own records; it is not published
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
}

/// Credentials that this home issued.
#[derive(Debug, clap::Args)]
pub(crate) struct Which {
    /// Their ids, which `knack issuer list` lists; their files; a holder's DID or address; or a table with a column `id`, `did` or `email`,
    /// such as the issued.csv of a batch
    #[arg(value_name = "ID|FILE|HOLDER", required_unless_present = "batch")]
    credentials: Vec<String>,

    /// Only those of the batch with this name
    #[arg(long, value_name = "NAME")]
    batch: Option<String>,

    /// All of a holder's credentials, if there are several
    #[arg(long)]
    all: bool,
}

/// What came of one of several.
#[derive(Serialize)]
#[serde(untagged)]
enum One {
    Changed(Box<StatusChange>),
    Refused { id: String, error: Error },
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        change(home, screen, self.which, (Purpose::Revocation, true), self.reason).await
    }
}

/// Changes the status of credentials, and says which lists say so.
pub(crate) async fn change(
    home: &Home,
    screen: &Screen,
    which: Which,
    (purpose, set): (Purpose, bool),
    reason: Option<String>,
) -> Outcome {
    let Which { credentials, batch, all } = which;
    let names_one = batch.is_none() && credentials.len() == 1;
    let selection = Selection::read(&credentials, batch, all, |note| screen.say(note))?;
    let client = client(home);
    let ids = client.issuer().select(&selection).await?;
    let is_one = names_one && ids.len() == 1;
    let mut all = Vec::new();
    for id in ids {
        match client.issuer().change_status(&id, (purpose.clone(), set), reason.as_deref()).await {
            Ok(change) => all.push(One::Changed(Box::new(change))),
            // What was done is told all the same.
            Err(error) if !is_one => all.push(One::Refused { id, error }),
            Err(error) => return Err(error),
        }
    }
    let mut lists: Vec<&str> = all
        .iter()
        .filter_map(|one| match one {
            One::Changed(report) if report.changed => Some(report.list.as_str()),
            _ => None,
        })
        .collect();
    lists.sort_unstable();
    lists.dedup();
    let mut exported = Vec::new();
    for list in lists {
        if !client.shares().serves_list(list).await? {
            exported.push(list);
        }
    }
    let is_delivered = crate::issue::deliver_lists(&client, screen).await;
    match all.as_slice() {
        [One::Changed(report)] if is_one => {
            screen.show(report, || tell(&all, &exported, is_delivered, screen))
        }
        _ => screen.show(&all, || tell(&all, &exported, is_delivered, screen)),
    }
    let refused = all.iter().any(|one| matches!(one, One::Refused { .. }));
    Ok(if refused { ExitCode::from(Exit::Refused as u8) } else { ExitCode::SUCCESS })
}

/// `lists` are those that the issuer has to export.
fn tell(all: &[One], lists: &[&str], is_delivered: bool, screen: &Screen) {
    let mut changed = 0;
    for one in all {
        match one {
            One::Changed(report) => {
                let row = &report.row;
                data!("{}: {} ({})", row.standing, row.id, row.name.as_deref().unwrap_or("without a name"));
                changed += usize::from(report.changed);
            }
            One::Refused { id, error } => screen.say(&format!("{id}: {}", error.message)),
        }
    }
    if changed == 0 {
        let is_refused = all.iter().any(|one| matches!(one, One::Refused { .. }));
        return screen.say(if is_refused {
            "nothing was changed"
        } else {
            "nothing was changed: it already had that status"
        });
    }
    if all.len() > 1 {
        screen.say(&format!("{} changed", counted(changed, "credential")));
    }
    if lists.is_empty() {
        if is_delivered {
            screen.say(super::pickup::SERVED);
        }
        return;
    }
    let lists = lists.join(" and ");
    screen.say(&format!(
        "publish the status list {lists} again, so that others learn of it: `knack issuer status-list export --out DIR`"
    ));
}
