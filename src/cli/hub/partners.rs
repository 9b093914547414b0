//! `knack hub partner`.

use std::process::ExitCode;

use clap::builder::BoolishValueParser;
use knackmesh_protocol::hub::moderation::{Partner, Relation};
use serde_json::{Value, json};

use super::moderation::BY;
use crate::{Outcome, Screen, api::Code, client, client::console::partners::StatedTerms, home::Home};

/// List your hub's partners, or add or remove one
///
/// A partner's confirmations and bars count at your hub. Once its operator has added you too, the two hubs are connected. Adding a hub
/// that has asked agrees to its request.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack hub partner midwives.example --follow-partners yes --jobs yes\n  knack hub partner midwives.example --remove"
)]
pub struct Partners {
    /// The other hub's domain or link
    #[arg(value_name = "HUB")]
    hub: Option<String>,

    /// Follow its partners too (at first: no)
    #[arg(long, requires = "hub", value_name = "yes|no", value_parser = BoolishValueParser::new(), hide_possible_values = true)]
    follow_partners: Option<bool>,

    /// Accept the statutory licences that it confirms (at first: no)
    #[arg(long, requires = "hub", value_name = "yes|no", value_parser = BoolishValueParser::new(), hide_possible_values = true)]
    licences: Option<bool>,

    /// Show its jobs on your board (at first: no)
    #[arg(long, requires = "hub", value_name = "yes|no", value_parser = BoolishValueParser::new(), hide_possible_values = true)]
    jobs: Option<bool>,

    /// Remove it, or decline its request. It is not followed through another partner either
    #[arg(long, requires = "hub", conflicts_with_all = ["follow_partners", "licences", "jobs"])]
    remove: bool,

    /// Keep the hubs that you follow through the one that you remove
    #[arg(long, requires = "remove")]
    keep_partners: bool,

    /// Undo its removal
    #[arg(long, requires = "hub", conflicts_with_all = ["follow_partners", "licences", "jobs", "remove"])]
    undo: bool,

    /// With --json, list requests and removed hubs too
    #[arg(long)]
    all: bool,
}

impl Partners {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let console = knack.console(BY);
        let stated = StatedTerms { partners: self.follow_partners, licences: self.licences, jobs: self.jobs };
        let has_terms = stated.partners.or(stated.licences).or(stated.jobs).is_some();
        match &self.hub {
            Some(hub) if self.remove => console.remove_partner(hub, self.keep_partners).await?,
            Some(hub) if self.undo => console.readmit_partner(hub).await?,
            Some(hub) => match console.known_hub(hub).await {
                Ok(Some(known)) if known.is_followed() && has_terms => {
                    console.set_partner_terms(&known, stated).await?
                }
                Ok(Some(known)) if known.address.node.to_string() == *hub => {
                    console.admit_partner(known, stated).await?
                }
                Err(error) if error.code != Code::MEMBER_AMBIGUOUS => return Err(error),
                _ => console.add_partner(hub, stated).await?,
            },
            None => {}
        }
        let all = console.known_hubs().await?;
        let rows =
            Vec::from_iter(all.iter().filter(|one| self.all || one.is_followed()).map(|one| row(one, &all)));
        screen.show(&rows, || {
            if !all.iter().any(Partner::is_followed) {
                data!("this hub has no partners");
            }
            for one in &all {
                data!(
                    "{}  {}",
                    one.name,
                    one.address.url.clone().unwrap_or_else(|| one.address.node.to_string())
                );
                data!("  {}", details(one, &all));
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}

fn row(one: &Partner, all: &[Partner]) -> Value {
    let relation = match one.relation {
        Relation::Direct => "direct",
        Relation::Through(_) => "indirect",
        Relation::Requested => "requested",
        _ => "removed",
    };
    json!({
        "name": one.name,
        "peer_id": one.address.node.to_string(),
        "url": one.address.url,
        "relation": relation,
        "through": one.introducer(all).map(|first| first.address.node.to_string()),
        "mutual": one.is_mutual,
        "follow_partners": one.terms.partners,
        "licences": one.terms.licences,
        "jobs": one.terms.jobs,
        "other_version": one.other_version,
        "last_contact": one.last_contact.map(|at| at.to_rfc3339_seconds()),
    })
}

fn details(one: &Partner, all: &[Partner]) -> String {
    match one.relation {
        Relation::Requested => return "asks to become a partner: add it to agree, or remove it".to_owned(),
        Relation::Excluded => return "removed".to_owned(),
        _ => {}
    }
    let mut parts = Vec::from_iter(one.introducer(all).map(|first| format!("through {}", first.label())));
    let facts = [
        (one.awaits_agreement(), "its operator has not agreed yet"),
        (one.terms.partners, "its partners are followed"),
        (one.terms.jobs, "its jobs are on the board"),
        (one.terms.licences, "its licences are accepted"),
        (!one.terms.licences, "its licences are not accepted (--licences yes)"),
    ];
    parts.extend(facts.into_iter().filter(|(holds, _)| *holds).map(|(_, text)| text.to_owned()));
    parts.extend(one.other_version.map(|version| format!("it {version}")));
    parts.push(one.last_contact.map_or_else(
        || "no contact yet".to_owned(),
        |at| format!("last contact {}", at.to_rfc3339_seconds()),
    ));
    parts.join("; ")
}
