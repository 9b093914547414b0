//! The first screen: can I be found, until when, and one press that ends it.

use std::sync::PoisonError;

use knackmesh_protocol::time::Timestamp;
use maud::{Markup, html};

use super::{
    dates,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{DeletionRow, Error, StatusReport},
    client::publication::WithdrawReport,
    clock::now,
};

/// For how long the page looks again by itself who has confirmed.
const FRESH_MS: u64 = 60_000;

/// What became of a withdrawal.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Hiding {
    at: Timestamp,
    asked: usize,
    acknowledged: usize,
    /// Until when those show the entry that did not confirm, at the latest.
    until: Option<Timestamp>,
}

pub(crate) async fn show(site: &Site, language: Language) -> Outcome {
    let status = site.status().await?;
    let publication = site.client().publication().state().await?;
    let hiding = match status.published_until {
        Some(_) => None,
        None => hidden_since(site).await?,
    };
    let (title, window) = match status.published_until {
        Some(until) if status.peers == 0 => unconnected(language, until, publication.shared),
        Some(until) => visible(language, until),
        None => hidden(language, hiding),
    };
    let body = html! {
        (window)
        @for (name, end) in [("lease-ending", publication.lease_ending), ("lease-ended", publication.lease_ended)] {
            @if let Some(end) = end {
                div.note.care {
                    strong { (language.with(name, [("at", dates::moment(language, end).into())])) }
                    p { a href="/others-see" { (language.say("lease-renew")) } }
                }
            }
        }
        @if let (None, Some(until)) = (status.published_until, status.published_elsewhere_until) {
            div.note.care {
                strong { (language.with("elsewhere", [("until", dates::moment(language, until).into())])) }
                p { (language.say("elsewhere-why")) }
                form method="post" action="/hide" { button { (language.say("elsewhere-hide")) } }
            }
        }
        (next(language, &status))
    };
    Screen::of(title, "/home", body)
}

/// What became of the last withdrawal: what this page did, and who has confirmed since.
async fn hidden_since(site: &Site) -> Result<Option<Hiding>, Error> {
    let own = *site.hiding().lock().unwrap_or_else(PoisonError::into_inner);
    let deletions = site.client().publication().deletions().await?;
    let of = |rows: &[DeletionRow]| {
        rows.iter().filter(|row| row.to.is_none()).map(|row| row.since).collect::<Vec<_>>()
    };
    let (done, waiting) = (of(&deletions.confirmed), of(&deletions.waiting));
    let Some(at) = done.iter().chain(&waiting).min().copied() else { return Ok(own) };
    let (asked, acknowledged) = (done.len() + waiting.len(), done.len());
    Ok(Some(Hiding { at, asked, acknowledged, until: own.and_then(|own| own.until) }))
}

fn visible(language: Language, until: Timestamp) -> (String, Markup) {
    let title = language.with("visible", [("until", dates::moment(language, until).into())]);
    let window = html! {
        section.window aria-labelledby="state" {
            div.flow {
                h1 #state { (title) }
                p { strong { (language.say("visible-who")) } " " (language.say("visible-then")) }
            }
            (panes(language, Some(until)))
            form.actions method="post" action="/hide" {
                button.switch { (language.say("hide")) }
                a href="/others-see" { (language.say("visible-more")) }
            }
        }
    };
    (title, window)
}

/// Published, with no other node to pass it on.
fn unconnected(language: Language, until: Timestamp, is_shared: bool) -> (String, Markup) {
    let (title, why) =
        if is_shared { ("offline", "offline-why") } else { ("unconnected", "unconnected-why") };
    let title = language.say(title);
    let window = html! {
        section.window aria-labelledby="state" {
            div.flow {
                h1 #state { (title) }
                p { (language.with(why, [("until", dates::moment(language, until).into())])) }
            }
            (panes(language, Some(until)))
            form.actions method="post" action="/hide" {
                button.switch { (language.say("hide")) }
                a href="/settings" { (language.say("unconnected-join")) }
            }
        }
    };
    (title, window)
}

fn hidden(language: Language, hiding: Option<Hiding>) -> (String, Markup) {
    let title = language.say("hidden");
    // Confirmations come within seconds, or when a computer is switched on again.
    let is_fresh = hiding
        .is_some_and(|hiding| hiding.acknowledged < hiding.asked && now().since_ms(hiding.at) < FRESH_MS);
    let window = html! {
        section.window #window aria-labelledby="state" data-live=[is_fresh.then_some("progress")] {
            div.flow {
                h1 #state { (title) }
                @match hiding {
                    None => { p { (language.say("hidden-why")) } }
                    Some(hiding) => { p role="status" { (confirmed(language, hiding)) " " a href="/seen-by#deleted" { (language.say("hidden-who")) } } }
                }
            }
            (panes(language, None))
            p.actions {
                a.button.switch.off href="/others-see" { (language.say("show")) }
                span { (language.say("show-first")) }
            }
        }
    };
    (title, window)
}

/// How many confirmed a withdrawal, and what happens where nobody did.
fn confirmed(language: Language, hiding: Hiding) -> String {
    let at = dates::moment(language, hiding.at);
    let said = match hiding.asked {
        0 => language.with("hidden-alone", [("at", at.into())]),
        asked => language.with(
            "hidden-confirmed",
            [("at", at.into()), ("asked", asked.into()), ("confirmed", hiding.acknowledged.into())],
        ),
    };
    match hiding.until.filter(|until| hiding.acknowledged < hiding.asked && *until > now()) {
        Some(until) => {
            said + " " + &language.with("hidden-rest", [("until", dates::moment(language, until).into())])
        }
        None => said,
    }
}

fn panes(language: Language, until: Option<Timestamp>) -> Markup {
    const LIT: [&str; 5] = ["", "q1", "q2", "q3", "on"];
    html! {
        ol.panes aria-hidden="true" {
            @for (day, quarters) in dates::panes(language, until) {
                li class=(LIT[usize::try_from(quarters).unwrap_or_default().min(4)]) { (day) }
            }
        }
    }
}

/// What the owner could do next.
fn next(language: Language, status: &StatusReport) -> Markup {
    let mut lines: Vec<(&str, &str)> = Vec::new();
    if status.news > 0 {
        lines.push(("/inbox", "next-inbox"));
    }
    if status.blank {
        lines.push(("/restore", "next-restore"));
    }
    if status.credentials == 0 {
        lines.push(("/badges/add", "next-badges"));
    }
    if status.peers == 0 {
        lines.push(("/settings", "next-alone"));
    }
    if status.credentials > 0 && status.backed_up.is_none() {
        lines.push(("/settings#backup", "next-backup"));
    }
    lines.push(("/find", "next-find"));
    html! {
        section {
            h2 { (language.say("next")) }
            ul.panel.ruled-list {
                @for (address, name) in lines {
                    li { h3 { a href=(address) { (language.say(name)) } } p { (language.say(&format!("{name}-why"))) } }
                }
            }
        }
    }
}

/// Ends the publication. The node goes on with it when the browser does not wait.
pub(crate) async fn hide(site: &Site) -> Outcome {
    let until = site.status().await?.published_until;
    let WithdrawReport { asked, acknowledged, .. } = site.client().publication().withdraw().await?;
    let hiding = Hiding { at: now(), asked, acknowledged, until };
    *site.hiding().lock().unwrap_or_else(PoisonError::into_inner) = Some(hiding);
    Ok(Answer::Go("/".to_owned()))
}
