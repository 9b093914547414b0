//! `knack publish`.

use std::{
    process::ExitCode,
    time::{Duration, Instant},
};

use knackmesh_protocol::consent::Present;
use serde::Serialize;

use super::{
    Outcome, Screen, ask, duration_ms, mismatch,
    screen::{self, counted, instant},
};
use crate::{
    api::{ClaimsOrder, ClockRow, Error, InquiryOrder, PlacementRow, ProofsOrder, Reply, Request},
    home::Home,
};

/// Publish what `knack preview` shows, for a limited time
///
/// This is your consent, recorded with purpose, audience and end. `knack withdraw` ends it at any time.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack publish --for 24h
  knack publish --for 7d --present anyone
  knack publish --show 'wound care,first aid'
  knack publish --proofs")]
pub struct Args {
    /// For how long, 7 days at most
    #[arg(long = "for", value_name = "DURATION", default_value = "24h", value_parser = duration_ms)]
    lease: u64,

    /// Who gets a presentation at once: ask (nobody), verified_org or anyone [default: as last time, at first ask]
    #[arg(long, value_name = "POLICY")]
    present: Option<Present>,

    #[command(flatten)]
    claims: Chosen,

    /// Take in no inquiries from a domain, such as your employer's; it still sees what you publish
    #[arg(long, value_name = "DOMAIN", value_delimiter = ',')]
    hide_from: Vec<String>,

    /// With proofs: copies of credentials that show the skills claimed, to everybody
    ///
    /// Each copy is bound to a key that is used once (see `knack keys`), and published once.
    #[arg(long)]
    proofs: bool,

    /// Also with proofs that link your pseudonym to your DID, or to an earlier publication
    #[arg(long, requires = "proofs")]
    linkable: bool,
}

// No documentation here: clap would take it for that of the command.
#[derive(Debug, clap::Args)]
pub(super) struct Chosen {
    /// These skills alone, by name; `all` shows everything again [default: as last time]
    #[arg(long, value_name = "SKILL", value_delimiter = ',')]
    show: Vec<String>,

    /// All but these, by name or by number in the preview
    #[arg(long, value_name = "SKILL|N", value_delimiter = ',', conflicts_with = "show")]
    leave_out: Vec<String>,
}

impl From<Chosen> for ClaimsOrder {
    fn from(Chosen { show, leave_out }: Chosen) -> Self {
        ClaimsOrder { show, leave_out }
    }
}

/// How long nodes that keep the summary are waited for. It is published all the same, and placed while the node runs.
const PLACING: Duration = Duration::from_secs(5);

#[derive(Serialize)]
struct Report {
    view: String,
    #[serde(with = "crate::api::rfc3339")]
    published_until: knackmesh_protocol::time::Timestamp,
    present: Present,
    claims: usize,
    bytes: usize,
    peers: usize,
    announced: bool,
    proofs: usize,
    linked: bool,
    left_out: Vec<String>,
    /// How well it is placed so far; null where no node runs or nobody is connected.
    placement: Option<PlacementRow>,
    /// How far this machine's clock is from those of others, where that keeps people from finding it.
    #[serde(skip_serializing_if = "Option::is_none")]
    clock: Option<ClockRow>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if !self.hide_from.is_empty() {
            let hidden = self.hide_from.join(", ");
            let rules = InquiryOrder::Rules {
                from: None,
                a_day: None,
                hide_from: self.hide_from,
                show_to: Vec::new(),
            };
            ask(home, Request::Inquiries(Box::new(rules))).await?;
            screen.say(&format!(
                "inquiries from {hidden} do not reach you; who looks there still sees what you publish"
            ));
        }
        let order = ProofsOrder { attach: self.proofs, linkable: self.linkable };
        let request = Request::Publish {
            lease_ms: self.lease,
            present: self.present,
            proofs: order,
            claims: self.claims.into(),
        };
        let reply = ask(home, request).await?;
        let Reply::Published {
            view,
            until,
            peers,
            claims,
            present,
            bytes,
            announced,
            proofs,
            linked,
            left_out,
            clock,
        } = reply
        else {
            return Err(mismatch());
        };
        if linked {
            screen.say("these proofs link your pseudonym to your DID, or to an earlier publication");
        }
        let placement =
            if announced && peers > 0 && clock.is_none() { placed(home, screen).await? } else { None };
        let report = Report {
            view,
            published_until: until,
            present,
            claims,
            bytes,
            peers,
            announced,
            proofs,
            linked,
            left_out,
            placement,
            clock,
        };
        screen.show(&report, || {
            data!(
                "published {} ({} bytes) as {} until {}",
                counted(report.claims, "claim"),
                report.bytes,
                report.view,
                instant(report.published_until)
            );
            if order.attach {
                data!("with {}", counted(report.proofs, "proof"));
            }
            if let Some(placement) = &report.placement {
                data!("placed {}", screen::placed(placement));
            }
            report.left_out.iter().for_each(|line| screen.say(&format!("left out: {line}")));
            if !report.announced {
                screen.say("no node runs for this home: it is announced when you start one with `knack up`");
            } else if report.peers == 0 {
                screen.say("no other node is connected yet: those that connect will learn of it");
            }
        });
        let Some(clock) = &report.clock else { return Ok(ExitCode::SUCCESS) };
        screen.say(&format!("nobody finds it yet: {clock}"));
        screen.say("try: set the clock that is wrong, and have it kept right (NTP); then publish again");
        Ok(ExitCode::FAILURE)
    }
}

/// How well the summary is placed when that is done, or has taken long enough.
async fn placed(home: &Home, screen: &Screen) -> Result<Option<PlacementRow>, Error> {
    let bar = screen.progress("asking nodes to keep it");
    let until = Instant::now() + PLACING;
    let placement = loop {
        let Reply::Status(status) = ask(home, Request::Status).await? else { return Err(mismatch()) };
        let is_open =
            |row: &PlacementRow| row.in_progress || row.replicated + row.under_replicated.len() == 0;
        if !status.placement.as_ref().is_some_and(is_open) || Instant::now() >= until {
            break status.placement;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    };
    bar.finish_and_clear();
    Ok(placement)
}
