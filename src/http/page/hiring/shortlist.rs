//! People whom the owner considers for work: who they are, what they proved, until when they stay on the list.

use maud::{Markup, html};

use super::{
    badges::skills,
    dates,
    frame::sentence,
    parts::{Names, tag},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit, ListedRow},
    client::search::export::{csv, html as to_print},
};

pub(crate) async fn show(site: &Site, language: Language) -> Outcome {
    let rows = site.client().search().shortlist().await?;
    let names = Names::read(site).await?;
    let title = language.say("shortlist");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("shortlist-how")) } }
        @if rows.is_empty() {
            div.empty {
                h2 { (language.say("shortlist-none")) }
                p { (language.say("shortlist-none-why")) }
                p.actions { a href="/find" { (language.say("menu-find")) } a href="/inbox" { (language.say("inbox")) } }
            }
        } @else {
            ul.panel.ruled-list { @for row in &rows { li { (line(language, row, &names)) } } }
            p.actions {
                a.button.slim href="/shortlist/shortlist.csv" download="shortlist.csv" { (language.say("shortlist-table")) }
                a.button.slim href="/shortlist/shortlist.html" download="shortlist.html" { (language.say("shortlist-page")) }
            }
            p.hint { (language.say("shortlist-file")) }
        }
    };
    Screen::of(title, "/shortlist", body)
}

fn line(language: Language, row: &ListedRow, names: &Names) -> Markup {
    let who = names.of(language, &row.holder);
    let until = dates::day(language, row.kept_until);
    html! {
        div.row-head {
            h2 { (sentence(&who)) }
            @if row.found.skills.is_empty() {
                (tag("none", &language.say("verdict-not-yet")))
            } @else if row.found.checks.iter().any(|checks| !checks.verified) {
                (tag("none", &language.say("verdict-partly")))
            } @else {
                (tag("good", &language.say(if row.found.recognised { "verdict-recognised" } else { "verdict-not-all" })))
            }
        }
        p { (row.sought) }
        (skills(language, &row.found.skills))
        (super::parts::caveats(language, &row.found.checks))
        @if let Some(contact) = &row.contact { p { b { (language.say("letter-contact")) } " " (contact) } }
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
pub(crate) async fn save(site: &Site, name: &str) -> Outcome {
    let rows = site.client().search().shortlist().await?;
    let (kind, text) = match name {
        "shortlist.csv" => ("text/csv; charset=utf-8", csv(&rows)?),
        "shortlist.html" => ("text/html; charset=utf-8", to_print(&rows)),
        _ => return Ok(Answer::Nothing),
    };
    Ok(Answer::File(kind, name.to_owned(), text.into_bytes()))
}

/// Puts whoever agreed on the list, with what was proven, or takes somebody off.
pub(crate) async fn change(site: &Site, sent: &Sent) -> Outcome {
    let number = |name| sent.get(name).parse::<u64>().ok();
    let search = site.client().search();
    match (number("inquiry"), number("remove")) {
        (Some(inquiry), _) => search.shortlist_accepted(inquiry, sent.get("note")).await?,
        (None, Some(number)) => search.remove_from_shortlist(number).await?,
        _ => return Err(Error::new(Exit::Usage, "the form is incomplete", "go back, and choose somebody")),
    };
    Ok(Answer::Go("/shortlist".to_owned()))
}
