//! `knack publish`.

use std::process::ExitCode;

use knackmesh_protocol::{
    consent::{Present, Readers},
    limits::{LEASE_DEFAULT_MS, SERIES_DEFAULT_MS},
    text::shown,
};

use super::{
    Outcome, Screen, audience, client, duration_ms, lease,
    screen::{self, counted, instant},
};
use crate::{
    api::{ClaimsOrder, ProofsOrder, publication::GetPublication},
    client::publication::{ProofOffer, Publish},
    home::Home,
};

// The help states the client's default as text.
const _: () = assert!(LEASE_DEFAULT_MS == 24 * 3600 * 1000 && SERIES_DEFAULT_MS == 90 * LEASE_DEFAULT_MS);

/// Publish what `knack preview` shows, for a limited time
///
/// Publishing records your consent, with its purpose, audience and expiry. `knack withdraw` ends it at any time.
/// Through a hub your profile is for confirmed employers, and strangers get a card. Without one, it is for everybody.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack publish --for 24h
  knack publish --hide-from lakeside.example
  knack publish --audience everybody --for 7d
  knack publish --show 'wound care,first aid'
  knack publish --proofs-from 'Sample School'")]
pub struct Args {
    /// For how long: 7 days at most, or 90 through a hub [default: 24h, or 90d through a hub]
    #[arg(long = "for", value_name = "DURATION", value_parser = duration_ms)]
    lease: Option<u64>,

    /// Who gets a presentation automatically: ask (nobody), verified_org or anyone [default: the previous choice, initially
    /// ask]
    #[arg(long, value_name = "POLICY")]
    present: Option<Present>,

    #[command(flatten)]
    claims: Chosen,

    #[command(flatten)]
    audience: audience::Choice,

    /// Attach public proofs this time, so that searches show your skills as verified
    ///
    /// These are the copies that you imported (see `knack credential keys`), each published once. If you imported none,
    /// they are those that your node fetched from issuers that are not known as employers.
    #[arg(long)]
    proofs: bool,

    /// Also include proofs that link your pseudonym to your DID, or to an earlier publication
    #[arg(long, requires = "proofs")]
    linkable: bool,
}

// No documentation here: clap would take it for that of the command.
#[derive(Debug, clap::Args)]
pub(super) struct Chosen {
    /// Publish only these skills, by name; `all` restores everything [default: the previous choice]
    #[arg(long, value_name = "SKILL", value_delimiter = ',')]
    show: Vec<String>,

    /// Publish all but these claims, job titles and keywords, by name or by number in the preview
    #[arg(long, value_name = "SKILL|N", value_delimiter = ',', conflicts_with = "show")]
    leave_out: Vec<String>,

    /// Show this issuer's credentials as verified, which lets it recognise your profile: a name or DID, `proposed` (not
    /// employers), `all` or `none` [default: the previous choice, initially none]
    #[arg(long, value_name = "ISSUER")]
    pub proofs_from: Option<Vec<String>>,
}

/// One sentence for each issuer whose proofs are published, or could be.
pub(super) fn tell_offers(offers: &[ProofOffer], screen: &Screen) {
    for offer in offers {
        let who = offer.name.clone().unwrap_or_else(|| screen::short(offer.issuer.as_str()));
        let learns =
            if offer.proposed { "that this profile is yours" } else { "that you are looking for a job" };
        let is_plain = |name: &&String| name.chars().all(|c| c.is_alphanumeric() || " .-".contains(c));
        let named = offer
            .name
            .as_ref()
            .filter(is_plain)
            .map_or_else(|| offer.issuer.to_string(), |name| format!("'{name}'"));
        match (offer.chosen, offer.has_copies) {
            // The credentials that did not fit are named among what is left out.
            (true, true) if offer.proven.is_empty() => {}
            (true, true) => screen.say(&format!("your credentials from {who} show as verified, and it can tell {learns}")),
            (true, false) => screen.say(&format!("{who} has sent no copies yet; they are added if it does")),
            (false, _) if offer.decided => {}
            (false, _) => screen.say(&format!(
                "--proofs-from {named} shows your credentials from {who} as verified; it can then tell {learns}"
            )),
        }
    }
}

impl From<Chosen> for ClaimsOrder {
    fn from(Chosen { show, leave_out, .. }: Chosen) -> Self {
        ClaimsOrder { show, leave_out }
    }
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let order = ProofsOrder { attach: self.proofs, linkable: self.linkable };
        let session = client(home);
        let hubs = session.publication().hubs().await?;
        self.audience.check_hiding(!hubs.is_empty())?;
        // The choice does not depend on what there is to publish.
        if let Some(wanted) = self.audience.applied(&session).await? {
            let applied = session.publication().apply_visibility(wanted).await?;
            audience::tell_changes(applied.was_narrowed, applied.offers_new_number, screen);
        }
        let lease_ms = match self.lease {
            Some(lease_ms) => lease_ms,
            None => session.publication().default_lease_ms().await?,
        };
        let publish = Publish {
            lease_ms,
            present: self.present,
            proofs: order,
            proofs_from: self.claims.proofs_from.clone(),
            claims: self.claims.into(),
            visibility: None,
        };
        let before = session.privacy().exposure(None).await?;
        let bar = screen.progress("placing it on replicas");
        let published = session.publication().publish_with_offers(publish).await;
        bar.finish_and_clear();
        let (report, offered) = published?;
        let (preview, offers) = (offered.preview, offered.proof_offers);
        let clocks: Vec<String> =
            session.hub().list().await?.used().filter_map(|hub| hub.clock_notice()).collect();
        let exposed =
            session.privacy().exposure(session.call(GetPublication).await?.published.as_ref()).await?;
        exposed
            .warnings
            .iter()
            .for_each(|one| screen.say(&format!("published: {}", super::exposure::warning(one))));
        let facts = exposed.facts;
        for fact in facts.iter().filter(|fact| fact.links_profiles()) {
            screen.say(&format!("you have published {}", super::exposure::fact(fact)));
        }
        audience::tell_changes(false, report.offers_new_number, screen);
        audience::tell_matches(&session, &session.publication().visibility().await?, screen).await?;
        audience::tell_discretion(&session, screen).await?;
        preview.withheld.iter().for_each(|one| screen.say(&audience::withheld(one)));
        if preview.readers == Readers::Everybody {
            audience::hiding(preview.readers, &preview.hidden).iter().for_each(|line| screen.say(line));
        }
        if report.linked {
            screen.say("these proofs link your pseudonym to your DID, or to an earlier publication");
        }
        screen.show(&report, || {
            data!("published {} until {}", counted(report.claims, "claim"), instant(report.published_until));
            detail!(screen, "as {} ({} bytes)", report.view, report.bytes);
            if preview.readers != Readers::Everybody {
                data!("for {}", audience::readers(preview.readers));
                audience::hiding(preview.readers, &preview.hidden).iter().for_each(|line| data!("{line}"));
            }
            if preview.card.is_some() {
                data!("with a card for everybody else, which `knack preview` shows");
            }
            if order.attach || report.proofs > 0 {
                data!("with {}", counted(report.proofs, "proof"));
            }
            if let Some(placement) = &report.placement {
                detail!(screen, "placed {}", screen::placed(placement));
            }
            tell_offers(&offers, screen);
            report.left_out.iter().for_each(|line| screen.say(&format!("left out: {line}")));
            super::exposure::notices(&before).iter().for_each(|line| screen.say(line));
            if let Some(credential) = &report.ends_with {
                screen.say(&format!(
                    "it ends earlier than you chose, when a credential expires: {}",
                    shown(credential)
                ));
            }
            lease::expiring(&report.expiring).iter().for_each(|notice| screen.say(notice));
            if let Some(begins) = report.begins {
                screen.say(&format!("it begins at {}, after what you signed last", instant(begins)));
            }
            if !report.hubs.is_empty() {
                let done = if report.clock.is_some() {
                    "has it"
                } else if preview.readers != Readers::Everybody {
                    "shows it to its readers, also while you are offline"
                } else {
                    "announces it, also while you are offline"
                };
                lease::print_receipts(&report.hubs, done);
                audience::warn_of_unconfirmed(&preview.hidden, &report.hubs, screen);
                clocks.iter().for_each(|notice| screen.say(notice));
                lease::warn_of_hubs(&hubs, preview.readers, screen);
            } else if !report.announced {
                screen.say("no node runs for this home: it is announced when you start one with `knack up`");
            } else if report.peers == 0 {
                screen.say("no other node is connected yet: those that connect will learn of it");
            }
        });
        let Some(clock) = &report.clock else { return Ok(ExitCode::SUCCESS) };
        screen.say(&format!("nobody finds it yet: {clock}"));
        screen.say("try: correct the wrong clock, and keep it synchronised (NTP); then publish again");
        Ok(ExitCode::FAILURE)
    }
}
