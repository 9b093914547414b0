//! `knack job invite` and `knack job invitations`.

use std::process::ExitCode;

use knackmesh_protocol::{id::NodeId, key::PublicKey, text::shown};
use serde::Serialize;

use crate::{
    Outcome, Screen, client,
    client::{hub::hiring_contact::HiringContact, partial::Partial},
    home::Home,
    hub::jobs::own_job,
    screen::table,
    taxonomies,
};

/// Invite the person behind a card to apply for one of your posted jobs
///
/// A search lists cards where you may not read a hub's profiles. The invitation holds nothing but the job. You get no
/// answer unless the person applies.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack job invite 'Ward manager' did:key:z6Mk... --hub 12D3KooW...")]
pub struct Invite {
    /// The job's title, or its id as `knack job list --own` shows it
    #[arg(value_name = "TITLE|ID")]
    job: String,

    /// The card, as `knack query` shows it
    #[arg(value_name = "CARD")]
    card: PublicKey,

    /// The peer id of the card's hub
    #[arg(long, value_name = "PEER_ID")]
    hub: NodeId,
}

#[derive(Serialize)]
struct Invited {
    card: String,
    posting: String,
    /// Where you ask that hub to confirm you, so that you can read its profiles.
    hub: Option<HiringContact>,
}

impl Invite {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let posting = own_job(&knack, &self.job).await?;
        knack.jobs().invite_card(self.hub.clone(), self.card, posting).await?;
        let hub = knack.hub().hiring_contact(self.hub).await.or_log("the hub's contact");
        if let Some(place) = hub
            .as_ref()
            .map(|hub| hub.form.as_ref().unwrap_or(&hub.contact))
            .filter(|place| !place.is_empty())
        {
            screen.say(&format!("to read this hub's profiles, ask it to confirm you: {place}"));
        }
        let report = Invited { card: self.card.to_string(), posting: posting.to_string(), hub };
        screen
            .show(&report, || data!("the hub has your invitation; you hear back only if the person applies"));
        Ok(ExitCode::SUCCESS)
    }
}

/// List the jobs for which employers have invited your card to apply
///
/// These employers do not know who you are. `knack job apply` applies.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack job invitations")]
pub struct Invitations {}

impl Invitations {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (knack, vocabulary) = (client(home), taxonomies::vocabulary(home));
        let mut answer = Ok(Vec::new());
        knack.hub().with_any_route(async { answer = knack.jobs().invitations(&vocabulary).await }).await?;
        let rows = answer?;
        screen.show(&rows, || {
            if rows.is_empty() {
                data!("you have no invitations to apply");
                return;
            }
            let mut lines = table(["job", "employer", "you meet"]);
            for row in &rows {
                lines.add_row([
                    shown(&row.title),
                    row.party.to_string(),
                    format!("{} of {}", row.met, row.required),
                ]);
            }
            data!("{lines}");
        });
        Ok(ExitCode::SUCCESS)
    }
}
