//! Whether what others read about this issuer is what it should be: status lists on its website, and the log of what was issued.

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use knackmesh_protocol::time::Timestamp;
use maud::{Markup, html};
use serde_json::Value;

use super::{dates, parts::tag, site::Site, words::Language};
use crate::{
    api::{Error, Exit, LogOrder, LogReply, LogState, Reply, Request, StatusListRow},
    clock::now,
    fetch::{FetchConfig, FetchError, Fetcher, Freshness, Kind},
    home::Home,
};

/// Days before its end from which on a published list should be replaced.
const SOON_MS: u64 = 7 * 24 * 60 * 60 * 1000;

/// How a list is published.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Health {
    /// As it is here, until then.
    Good(Option<Timestamp>),
    /// As it is here, and about to end, or ended.
    Ending(Timestamp),
    /// It says something else than the list here.
    Behind,
    /// There is nothing, or nothing that is a list.
    Missing,
    /// The website could not be asked.
    Unknown(String),
}

/// The credential in a text, also where that is a token.
fn document(text: &str) -> Option<Value> {
    if let Ok(value) = serde_json::from_str(text) {
        return Some(value);
    }
    let payload = text.trim().split('.').nth(1)?;
    serde_json::from_slice(&BASE64_URL_SAFE_NO_PAD.decode(payload).ok()?).ok()
}

/// What a published text says, held against the list as it is here.
fn judge(own: &str, published: &str, now: Timestamp) -> Health {
    let (Some(own), Some(there)) = (document(own), document(published)) else { return Health::Missing };
    let bits = |list: &Value| list["credentialSubject"]["encodedList"].as_str().map(str::to_owned);
    let Some(found) = bits(&there) else { return Health::Missing };
    if Some(found) != bits(&own) {
        return Health::Behind;
    }
    let until = there["validUntil"].as_str().and_then(|until| until.parse::<Timestamp>().ok());
    match until {
        Some(until) if until.since_ms(now) < SOON_MS => Health::Ending(until),
        until => Health::Good(until),
    }
}

fn fetcher(home: &Home) -> Result<Fetcher, Error> {
    let failed = |e: FetchError| Error::new(Exit::Failed, e.to_string(), "mend config.toml in the home");
    Fetcher::new(&FetchConfig::from(&home.config()?.fetch), None).map_err(failed)
}

/// Asks the issuer's website for each of its lists.
pub(super) async fn look(site: &Site, lists: &[StatusListRow]) -> Result<Vec<Health>, Error> {
    let fetcher = fetcher(site.home())?;
    let mut found = Vec::new();
    for list in lists {
        found.push(match fetcher.get(&list.url, Kind::StatusList, Freshness { max_age_ms: 0 }).await {
            Ok(there) => judge(&list.text, &String::from_utf8_lossy(&there.bytes), now()),
            Err(FetchError::Status { status: 404 | 410, .. }) => Health::Missing,
            Err(e) => Health::Unknown(e.to_string()),
        });
    }
    Ok(found)
}

pub(super) fn health(language: Language, health: &Health) -> Markup {
    match health {
        Health::Good(None) => tag("good", &language.say("lists-good")),
        Health::Good(Some(until)) => {
            let until = dates::day(language, *until);
            tag("good", &language.with("lists-good-until", [("day", until.into())]))
        }
        Health::Ending(until) => {
            let until = dates::day(language, *until);
            tag("care", &language.with("lists-ending", [("day", until.into())]))
        }
        Health::Behind => tag("bad", &language.say("lists-behind")),
        Health::Missing => tag("bad", &language.say("lists-missing")),
        Health::Unknown(why) => {
            html! { (tag("care", &language.say("lists-unknown"))) p.hint lang="en" { (why) } }
        }
    }
}

/// The log of this issuer; nothing where it keeps none.
pub(super) async fn log(site: &Site) -> Option<LogState> {
    match site.ask(Request::Log(LogOrder::State)).await {
        Ok(Reply::Log(LogReply::State(state))) => Some(*state),
        _ => None,
    }
}

pub(super) fn show_log(language: Language, log: &LogState) -> Markup {
    let name = log.key.split('+').next().unwrap_or_default();
    html! {
        section aria-labelledby="log" {
            h2 #log { (language.say("log")) }
            div.panel {
                p { (language.say("log-why")) }
                p {
                    @match (log.pending, log.proven < log.size) {
                        (0, false) => { (tag("good", &language.say("log-good"))) }
                        (0, true) => { (tag("care", &language.say("log-unproven"))) }
                        (pending, _) => { (tag("care", &language.with("log-pending", [("badges", pending.into())]))) }
                    }
                }
                p.hint { (name) }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_published_list_is_told_from_one_that_is_behind_or_about_to_end() {
        let now: Timestamp = "2026-12-22T12:00:00Z".parse().expect("a time");
        let list = |bits: &str, until: &str| {
            serde_json::json!({ "credentialSubject": { "encodedList": bits }, "validUntil": until })
                .to_string()
        };
        let own = list("uAB", "2027-01-20T00:00:00Z");
        assert!(matches!(judge(&own, &own, now), Health::Good(Some(_))));
        assert!(matches!(judge(&own, &list("uAB", "2026-12-24T00:00:00Z"), now), Health::Ending(_)));
        assert!(matches!(judge(&own, &list("uAB", "2026-12-01T00:00:00Z"), now), Health::Ending(_)));
        assert_eq!(judge(&own, &list("uAA", "2027-01-20T00:00:00Z"), now), Health::Behind);
        let token = format!("e30.{}.x", BASE64_URL_SAFE_NO_PAD.encode(&own));
        assert!(matches!(judge(&own, &token, now), Health::Good(_)));
        for other in ["", "<html>", "{}", "a.b.c", "[]"] {
            assert_eq!(judge(&own, other, now), Health::Missing, "{other}");
        }
    }
}
