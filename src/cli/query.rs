//! `knack query`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{
    place::{Hours, Within, distance_km},
    query::{MetBy, TermMet},
    text::shown,
};

use super::{Outcome, Screen, announced::input, client, duration_ms, screen};
use crate::{
    api::{
        Error, Exit, place,
        search::reading::{retyped, sentences, unsearched_places},
    },
    client::{
        hub::{HubOutcome, HubSearch},
        readers::advert::query::JobQuery,
        search::{Query, SearchReport},
    },
    home::Home,
    taxonomies,
};

// The help states the client's default as text.
const _: () = assert!(Query::DEADLINE_MS == 5_000 && Within::KM_DEFAULT == 30);

/// Search for people by job title, advert or skill
///
/// Results come from your own index and from connected nodes, or from your hub, which then sees the query. A confirmed
/// employer also gets the members of its hubs and their partners, which see its name; anybody else gets their cards. The best
/// candidates are asked for presentations if
/// their consent allows it, and only verified claims count as proven. Status lists and did:web documents are taken
/// from what candidates staple and from the cache; no server is contacted for them without --fetch. Exits with 6 if
/// no other node was reached.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack query '(java OR python) \"accounts payable\" recruit* NOT oracle'
  knack query 'rust>=3 AND (kubernetes OR nomad) region:DE tier:issuer -java'
  knack query '\"machine learning\">=2 lang:de mode:remote' --top 20 --json
  knack query 'Senior Financial Analyst region:DE' --explain
  knack query nurse --near Bremen --within 30
  knack query --role job.txt region:DE
  knack query 'rust tier:issuer' --fetch --deadline 15s

A job title alone, in one of nine languages, finds this and similar work. Anything else is strict: each term must be among a person's own words, or name a skill, licence or occupation that they claim. AND (or nothing), OR, NOT (or -), in capitals or not; parentheses; \"words in a row\"; weld* and *buchhalt* match a part of a word; <URI>; >= > = <= < and a level from 1 to 5; ~skill includes narrower skills, near:skill related ones; region:DE within:\"Bremen + 30 km\" hours:part-time lang:german mode:remote available:2026-12-01 tier:issuer issuer:DID credential:\"NAME\" title:\"JOB TITLE\"; a town at the end, as in nurse Bremen + 30 km.")]
pub struct Args {
    /// The query; quote it for the shell
    #[arg(value_name = "QUERY", required_unless_present_any = ["role", "near"])]
    query: Option<String>,

    /// Search with a job advert (text, PDF, Word, HTML, a job board's JSON) or a file from `knack job new`; - reads standard
    /// input
    #[arg(long, value_name = "FILE")]
    role: Option<PathBuf>,

    /// Only people who published an area near this town
    #[arg(long, value_name = "TOWN")]
    near: Option<String>,

    /// The distance from that town, such as 50 or 30mi; at most 200 km [default: 30]
    #[arg(long, value_name = "KM", requires = "near", value_parser = km)]
    within: Option<u32>,

    /// full-time or part-time: leave out people who want only the other
    #[arg(long, value_name = "HOURS")]
    hours: Option<Hours>,

    /// Exclude related skills and similar occupations. With --role: only people who meet every requirement, with its level and
    /// tier, and the job's region, languages and modes
    #[arg(long)]
    exact: bool,

    /// Remove an occupation, skill or word from the interpretation of the job title or advert; may be repeated
    #[arg(long, value_name = "NAME")]
    without: Vec<String>,

    /// Show how the query is interpreted, without searching
    #[arg(long)]
    explain: bool,

    /// Maximum number of results
    #[arg(long, value_name = "N", default_value_t = Query::TOP)]
    top: usize,

    /// The time limit for the query
    #[arg(long, value_name = "DURATION", default_value = "5s", value_parser = duration_ms)]
    deadline: u64,

    /// The purpose, as shown to holders [default: recruitment]
    #[arg(long, value_name = "TEXT")]
    purpose: Option<String>,

    /// The retention period for presented data, in days
    #[arg(long, value_name = "DAYS", default_value_t = Query::RETENTION_DAYS)]
    retention: u32,

    /// Fetch the current status lists, and missing keys, from the servers that the candidates' credentials name; these learn that somebody
    /// is verifying
    #[arg(long)]
    fetch: bool,

    /// Your contact for questions about personal data
    #[arg(long, value_name = "TEXT", default_value = "")]
    contact: String,
}

/// `30`, `30km` or `20 miles`.
pub(super) fn km(text: &str) -> Result<u32, String> {
    let km = distance_km(text).filter(|km| *km <= Within::KM_MAX);
    km.ok_or_else(|| {
        format!("a distance is a number such as 30, 30km or 20mi, at most {} km", Within::KM_MAX)
    })
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let JobQuery { advert, query: role, notes } = self.read_role(home)?;
        let unread = notes.first().cloned();
        let town = self.near.as_deref().map(place::town).transpose()?;
        let typed = self.query.unwrap_or_default();
        let query = Query {
            near: town.map(|town| Within::new(town, self.within.unwrap_or(Within::KM_DEFAULT))),
            hours: self.hours,
            exact: self.exact,
            without: self.without,
            top: self.top,
            deadline_ms: self.deadline,
            purpose: self.purpose.map_or(Query::PURPOSE, Into::into),
            retention_days: self.retention,
            contact: self.contact,
            fetch: self.fetch,
            role,
            notes,
            ..Query::new(typed.clone())
        };
        if self.explain {
            let report = client(home).search().explain(query)?;
            screen.show(&report, || {
                report.reading.iter().for_each(|reading| data!("{}", sentences(reading)));
                report.understood.iter().for_each(|note| data!("{note}"));
            });
            return Ok(ExitCode::SUCCESS);
        }
        let bar = screen.progress("asking the network");
        let found = client(home).search().search(query).await;
        bar.finish_and_clear();
        let mut report = found?;
        let profiles = match &advert {
            Some(job) => {
                client(home)
                    .hiring()
                    .compare_found(&mut report.results, job, &taxonomies::vocabulary(home))
                    .await
            }
            None => Vec::new(),
        };
        let is_reached = report.coverage.answered > 0 || HubSearch::searched(&report.hubs).0 > 0;
        let is_poor =
            is_reached && (report.results.iter().all(|row| row.is_further) || report.has_only_weak_matches());
        report.reading.iter().for_each(|reading| screen.say(&sentences(reading)));
        // The details explain a poor answer. Those of an advert fill a screen.
        if screen.verbose || (is_poor && self.role.is_none()) {
            report.understood.iter().for_each(|note| screen.say(note));
        } else if let Some(place) = report.reading.iter().flat_map(unsearched_places).next() {
            screen.say(&format!("`{place}` is not searched for as a place: add --near TOWN"));
        } else if let Some(other) = report
            .reading
            .as_ref()
            .and_then(|reading| retyped(&typed, reading, |term| term.correction.as_deref()))
        {
            screen.say(&format!("did you mean: {other}"));
        } else if let Some(note) = unread {
            screen.say(&format!("{note} (--explain shows how the advert was read)"));
        } else if is_poor {
            screen.say("--explain shows how the advert was read");
        }
        screen.show(&report, || {
            screen::print_compared(&report, &profiles, screen);
            print_cards(&report);
        });
        if report.first_reading {
            screen.say("your hubs and their partners see your organisation's name and your searches");
        }
        if report.unconfirmed {
            screen.say(UNCONFIRMED);
        }
        advert.iter().for_each(|job| super::job::hiring::say_uncompared(job, screen));
        let is_connected = !is_reached
            && screen
                .part("the node's state", client(home).admin().status().await)
                .is_some_and(|status| status.peers > 0);
        let missing = missing_hubs(&report.hubs);
        missing.iter().for_each(|missing| screen.say(missing));
        if let Some(why) = limit(&report, home, is_connected)?
            .filter(|_| missing.is_none() || !is_reached || report.clock.is_some())
        {
            screen.say(&format!("people may be missing: {why}"));
        }
        Ok(if is_reached { ExitCode::SUCCESS } else { ExitCode::from(Exit::Network as u8) })
    }

    /// The query for the file of `--role`, and notes on how it was read.
    fn read_role(&self, home: &Home) -> Result<JobQuery, Error> {
        let Some(file) = &self.role else {
            return Ok(JobQuery { advert: None, query: String::new(), notes: Vec::new() });
        };
        let (input, vocabulary) = (input(file)?, taxonomies::vocabulary(home));
        Ok(match self.exact {
            true => JobQuery::exact(&input, &vocabulary)?,
            false => JobQuery::of(&input, usize::MAX, &vocabulary)?,
        })
    }
}

pub(super) const UNCONFIRMED: &str = "members show their profiles only to confirmed employers, and no hub has confirmed you: \
    ask a hub's operator for an invitation for employers, or to confirm the name that `knack inquiry organisation` states";

/// What a hub did with a search, as the end of a sentence about it.
pub(super) fn hub_outcome(hub: &HubSearch) -> String {
    if let Some(until) = hub.limit_until {
        return format!("sends you no new profiles until {}", until.to_rfc3339_seconds());
    }
    match hub.outcome {
        HubOutcome::Complete if hub.members_only => "searched its members for you",
        HubOutcome::Complete => "searched the network for you",
        HubOutcome::Partial | HubOutcome::Truncated | HubOutcome::Limited if hub.lacks_profiles() => {
            "sent only some of its profiles"
        }
        HubOutcome::Partial => "searched for you, but did not reach all of the network",
        HubOutcome::Truncated => "returned only its best matches; narrow the query",
        HubOutcome::Outdated => "runs another version of knack; the older of the two must be upgraded",
        HubOutcome::Busy => "is busy, or your searches for today are used up; try again later",
        HubOutcome::Refused if hub.lacks_profiles() => "does not show you its members",
        HubOutcome::Refused => "does not admit you; ask its operator for an invitation",
        _ => "did not answer",
    }
    .to_owned()
}

/// "Searched 11 of 12 hubs. Sample Guild did not answer." `None` if no hub's profiles are missing.
pub(super) fn missing_hubs(hubs: &[HubSearch]) -> Option<String> {
    let (searched, all) = HubSearch::searched(hubs);
    let each = hubs
        .iter()
        .filter(|hub| hub.lacks_profiles())
        .map(|hub| format!("{} {}.", shown(&hub.label), hub_outcome(hub)));
    (searched < all).then(|| {
        format!("Searched {searched} of {}. {}", screen::counted(all, "hub"), Vec::from_iter(each).join(" "))
    })
}

/// The own words that meet a term, or the claim that only comes near it. The table has the claims that meet one.
pub(super) fn met_by(term: &TermMet) -> Option<String> {
    let by = match &term.by {
        None if term.is_preferred => "not listed".to_owned(),
        None | Some(MetBy::Claim { text: None, .. }) => return None,
        Some(MetBy::Words { text } | MetBy::Claim { text: Some(text), .. }) => {
            format!("\"{text}\" in their own words")
        }
        Some(MetBy::Occupation { label, .. }) => label.clone(),
        Some(MetBy::UnstatedLicence { text }) => {
            format!("\"{text}\" in their own words (licence not stated)")
        }
        Some(MetBy::Related { label, .. }) => format!("only the related {label}"),
    };
    Some(shown(&format!("{}: {by}", term.term)))
}

fn print_cards(report: &SearchReport) {
    for hub in &report.cards {
        data!("{} at {} ({})", screen::counted(hub.cards.len(), "card"), hub.label, hub.node);
        for card in &hub.cards {
            let region = card.region.as_ref().map(|region| format!("; {region}")).unwrap_or_default();
            data!("  {}  {}{region}", card.card, shown(&card.labels.join(", ")));
        }
        data!("  to invite one to apply: knack job invite JOB CARD --hub {}", hub.node);
    }
}

/// The main reason why an answer may lack people; `None` when it is whole.
fn limit(report: &SearchReport, home: &Home, is_connected: bool) -> Result<Option<String>, Error> {
    let is_alone = report.coverage.answered == 0;
    let hub = report.hubs.iter().find(|hub| hub.outcome != HubOutcome::Complete && report.partial);
    Ok(Some(match (&report.clock, hub) {
        (Some(clock), _) => format!("{clock}; correct the wrong clock, and keep it synchronised (NTP)"),
        (_, Some(hub)) if !is_alone || hub.outcome != HubOutcome::Unreachable => {
            format!("hub {} {}", shown(&hub.label), hub_outcome(hub))
        }
        _ if is_alone && is_connected => {
            "no connected node answered; try again, or allow more time with --deadline".to_owned()
        }
        _ if is_alone && report.hubs.is_empty() && home.config()?.bootstrap.is_empty() => {
            "no other node was reached; `knack join INVITATION` joins a network".to_owned()
        }
        _ if is_alone => {
            "no other node was reached; `knack up` connects you, if your peers are online".to_owned()
        }
        _ if report.partial => "not all of the network was searched".to_owned(),
        _ if report.coverage.cells.as_ref().is_some_and(|cells| cells.crowded > 0) => {
            "a suspected Sybil cluster may be hiding them".to_owned()
        }
        _ => return Ok(None),
    }))
}
