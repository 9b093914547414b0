//! The shortlist of all jobs and searches, and its export.

use maud::{Markup, html};

use super::{
    dates,
    labels::Labels,
    parts::{self, Names, tag},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit, ListedRow},
    client::search::export::{csv, html as to_print},
};

pub(super) async fn show(site: &Site, language: Language) -> Outcome {
    let rows = site.client().search().shortlist().await?;
    let (names, views) = (Names::read(site).await?, site.client().hiring().shortlist_views().await?);
    let who = |row: &ListedRow| names.person(language, views.get(&row.number).unwrap_or(&row.holder));
    let title = language.say("hire-stage-shortlist");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("shortlist-how")) } }
        @if rows.is_empty() {
            div.empty {
                h2 { (language.say("shortlist-none")) }
                p { (language.say("shortlist-none-why")) }
                p.actions { a href="/hire" { (language.say("nav-jobs")) } a href="/inbox" { (language.say("nav-messages")) } }
            }
        } @else {
            ul.panel.ruled-list { @for row in &rows { li { (line(language, Labels::new(site, language), row, &who(row))) } } }
            p.actions {
                a.button.slim href="/shortlist/shortlist.csv" download="shortlist.csv" { (language.say("shortlist-table")) }
                a.button.slim href="/shortlist/shortlist.html" download="shortlist.html" { (language.say("shortlist-page")) }
            }
            p.hint { (language.say("shortlist-file")) }
        }
    };
    Screen::of(title, super::JOBS, body)
}

fn line(language: Language, labels: Labels<'_>, row: &ListedRow, who: &str) -> Markup {
    let until = dates::day(language, row.kept_until);
    html! {
        div.row-head {
            h2 { (who) }
            @if row.found.skills.is_empty() {
                (tag("none", &language.say("shortlist-no-certificate")))
            } @else if row.found.checks.iter().any(|checks| !checks.verified) {
                (tag("none", &language.say("shortlist-partly")))
            } @else {
                (tag("good", &language.say(if row.found.recognised { "verdict-recognised" } else { "verdict-not-all" })))
            }
        }
        p { (row.sought) }
        @if !row.found.skills.is_empty() {
            ul.skills {
                @for skill in &row.found.skills {
                    li { (labels.named(&skill.label)) @if let Some(level) = skill.level { " " small { "(" (parts::level(language, level)) ")" } } }
                }
            }
        }
        (parts::caveats(language, &row.found.checks))
        @if let Some(contact) = &row.contact { p { b { (language.say("shortlist-contact")) } " " (contact) } }
        @if !row.note.is_empty() { p { (row.note) } }
        p.hint {
            (language.with("shortlist-until", [("day", until.into())]))
            @if !row.consent { " " (language.say("shortlist-hidden")) }
        }
        form method="post" action="/shortlist" {
            button.as-link.slim name="remove" value=(row.number) { (language.say("shortlist-remove")) span.quiet { ": " (who) } }
        }
    }
}

/// The list as a file to be saved.
pub(super) async fn save(site: &Site, name: &str) -> Outcome {
    let rows = site.client().search().shortlist().await?;
    let (kind, text) = match name {
        "shortlist.csv" => ("text/csv; charset=utf-8", csv(&rows)?),
        "shortlist.html" => ("text/html; charset=utf-8", to_print(&rows)),
        _ => return Ok(Answer::Nothing),
    };
    Ok(Answer::File(kind, name.to_owned(), text.into_bytes()))
}

/// Puts whoever agreed on the list, with what was proven, or takes somebody off.
pub(super) async fn change(site: &Site, sent: &Sent) -> Outcome {
    let number = |name| sent.get(name).parse::<u64>().ok();
    let search = site.client().search();
    match (number("inquiry"), number("remove")) {
        (Some(inquiry), _) => search.shortlist_accepted(inquiry, sent.get("note")).await?,
        (None, Some(number)) => search.remove_from_shortlist(number).await?,
        _ => return Err(Error::new(Exit::Usage, "the form is incomplete", "go back, and choose somebody")),
    };
    let job = match number("inquiry") {
        Some(inquiry) => site.client().hiring().job_of_inquiry(inquiry).await?,
        None => None,
    };
    Ok(Answer::Go(job.map_or_else(|| "/shortlist".to_owned(), |job| format!("/hire/{job}?tab=shortlist"))))
}
