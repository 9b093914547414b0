//! `knack status`.

use std::process::ExitCode;

use knackmesh_protocol::{consent::Readers, message::Replica};

use super::{
    Outcome, Screen, client, lease,
    screen::{self, counted},
};
use crate::{
    api::publication::state::{FullStatus, Obstacle},
    home::Home,
    taxonomies,
};

/// Show the state of this home's node
///
/// A stopped node answers too, with `running`: false. --verbose adds your DID, pseudonym, peer id and addresses.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack status --json")]
pub struct Args {}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let session = client(home);
        let (status, publication) = session.admin().full_status().await?;
        let hubs = session.hub().list().await?.hubs;
        let unconfirmed = session.hub().unconfirmed_withdrawal().await?;
        screen.show(&FullStatus { node: &status, publication: &publication, hubs: hubs.clone() }, || {
            let until = status
                .published_until
                .map_or("not published".to_owned(), |t| format!("published until {}", screen::instant(t)));
            data!("node       {}", if status.running { "running" } else { "stopped" });
            detail!(screen, "did        {}", status.did);
            detail!(screen, "pseudonym  {}", status.view);
            detail!(screen, "peer id    {}", status.peer_id);
            for address in &status.listen {
                detail!(screen, "listening  {address}");
            }
            data!("peers      {}", status.peers);
            hubs.iter().for_each(super::hub::member::print);
            let kept = match status.index.replica {
                Replica::Full => "full replica",
                Replica::Cells => "sharded replica",
                Replica::None => "stores only your own",
            };
            let cells = counted(status.index.cells, "shard");
            detail!(screen, "index      {}; {kept}, {cells} placed on it", counted(status.index.summaries, "summary"));
            if status.index.replica == Replica::Cells && home.config().is_ok_and(|config| config.keeping.keeping().replica.is_none()) {
                data!("capacity   the network has outgrown a full replica on this node, so a search by free text alone may miss people");
                screen.detail("`knack join HUB` has a hub search for you; [budget] or [keeping] in config.toml raises the capacity");
            }
            data!("holder     {}, {until}", counted(status.credentials, "credential"));
            if let Some(content) = &publication.published {
                let vocabulary = taxonomies::vocabulary(home);
                let labels: Vec<String> = content.claims().iter().map(|claim| content.label(claim.skill(), &vocabulary)).collect();
                data!("published  {}", labels.join(", "));
                let readers = publication.readers.unwrap_or(Readers::Everybody);
                match (publication.obstacle, status.peers, publication.shared) {
                    (Some(why @ (Obstacle::Unconfirmed | Obstacle::NotBegun { .. })), ..) => data!("visible    not yet: {why}"),
                    (Some(why @ Obstacle::NoContact), ..) => data!("visible    unknown: {why}"),
                    (Some(why), ..) => data!("visible    no: {why}"),
                    _ if readers != Readers::Everybody => data!("visible    to {}", super::audience::readers(readers)),
                    _ if !publication.deposited_at.is_empty() => data!("visible    through your hub"),
                    (None, 0, false) => data!("visible    not yet: you are not connected"),
                    (None, 0, true) => data!("visible    only on nodes that have a copy: you are not connected"),
                    _ => {}
                }
            }
            if publication.has_card {
                data!("card       allowed: your hub announces it among five or more alike");
            }
            if publication.hides_from > 0 {
                data!("hide list  {}: `knack consent audience`", counted(publication.hides_from, "organisation"));
            }
            for hub in &publication.hiding_pending_at {
                data!("hiding     not yet at {hub}, which has not confirmed your last choice; `knack up` keeps trying");
            }
            if publication.is_audience_unconfirmed {
                screen.say("you have not chosen who reads your profile yet: see `knack preview`, then `knack publish`");
            }
            lease::expiring(&publication.expiring).iter().for_each(|notice| data!("expiring   {notice}"));
            lease::removed(&publication).iter().for_each(|notice| data!("removed    {notice}"));
            for hub in &unconfirmed {
                data!("visible    possibly still: {} has not confirmed your withdrawal; `knack withdraw` tries again", hub.label);
            }
            if !status.running && !publication.deposited_at.is_empty() {
                screen.say("this is as of the last contact; `knack inquiry inbox` asks your hub for news");
            }
            if let Some(notice) = lease::notice(&publication) {
                data!("lease      {notice}");
            }
            if let Some(until) = status.published_elsewhere_until {
                let until = screen::instant(until);
                data!("elsewhere  another copy of this home, or this one before it was restored, published until {until}");
                screen.say("`knack publish` replaces that, and `knack withdraw` ends it");
            }
            if status.news > 0 {
                data!("news       {} to read: `knack inquiry inbox`, `knack inquiry list`", status.news);
            }
            match status.backed_up {
                Some(at) => data!("backup     {}", screen::instant(at)),
                None if status.credentials > 0 || status.issued > 0 => {
                    data!("backup     none yet: `knack node backup FILE`");
                }
                None => {}
            }
            if let Some(placement) = &status.placement {
                detail!(screen, "placed     {}", screen::placed(placement));
            }
        });
        if !screen.json
            && let Some(notice) = lease::draft_notice(&session, &publication).await
        {
            screen.say(notice);
        }
        Ok(ExitCode::SUCCESS)
    }
}
