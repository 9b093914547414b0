//! What this home issued: how it stands, cancelling and putting on hold, and the lists by which others learn of it.

use knackmesh_protocol::credential::{Format, status::Purpose};
use maud::{Markup, html};

use super::{
    dates,
    parts::tag,
    publishing,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit, IssuedRow, Standing, StatusListRow},
    client::issuer::{Filter, status_lists::Health},
};

/// The newest that are listed.
const NEWEST: usize = 100;

pub(crate) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    draw(site, language, asked, &[]).await
}

/// Asks the issuer's website for its lists, and says how they are.
pub(crate) async fn look(site: &Site, language: Language) -> Outcome {
    let found = site.client().issuer().check_published().await?;
    draw(site, language, &Sent::default(), &found).await
}

async fn draw(site: &Site, language: Language, asked: &Sent, health: &[Health]) -> Outcome {
    let sought = asked.get("q");
    let issuer = site.client().issuer();
    let filter = Filter { text: Some(sought.to_owned()), ..Filter::default() };
    let (mut rows, count) = issuer.newest(&filter, NEWEST).await?;
    rows.reverse();
    let (lists, log) = (issuer.status_lists(Format::Jcs, Vec::new()).await?, issuer.log_state().await.ok());
    let title = language.say("menu-awarded");
    let body = html! {
        div.row-head {
            div.head { h1 { (title) } }
            a.button.main-action href="/award" { (language.say("award")) }
        }
        (published(language, &lists, health))
        @if let Some(log) = &log { (publishing::show_log(language, log)) }
        @if count == 0 && sought.is_empty() {
            div.empty { h2 { (language.say("awarded-none")) } p { (language.say("awarded-none-why")) } }
        } @else {
            section {
                form.line.two method="get" action="/awarded" role="search" {
                    div.field { label for="q" { (language.say("awarded-find")) } input #q name="q" type="search" value=(sought); }
                    button { (language.say("find-now")) }
                }
                div.panel { (table(language, &rows, count)) }
            }
        }
    };
    Screen::of(title, "/awarded", body)
}

/// The lists that others read, each to be saved and put on the issuer's website.
fn published(language: Language, lists: &[StatusListRow], health: &[Health]) -> Markup {
    html! {
        @if !lists.is_empty() {
            section {
                h2 { (language.say("lists")) }
                p { (language.say("lists-why")) }
                ul.panel.ruled-list {
                    @for (at, list) in lists.iter().enumerate() {
                        li {
                            div.row-head {
                                h3 { (language.say(if list.purpose == Purpose::Suspension { "lists-hold" } else { "lists-cancelled" })) }
                                span.small.soft { (language.with("lists-set", [("set", list.set.into()), ("all", list.credentials.into())])) }
                            }
                            p { (language.say("lists-where")) " " code { (list.url) } }
                            @if let Some(health) = health.get(at) { p role="status" { (publishing::health(language, health)) } }
                            @if list.outdated { p { (tag("bad", &language.say("lists-outdated"))) } } @else {
                                a.button.slim href={ "/awarded/lists/" (list.name) } download=(list.name) { (language.say("lists-save")) }
                            }
                        }
                    }
                }
                form.actions method="post" action="/awarded/look" {
                    button.slim { (language.say("lists-look")) }
                    span.hint { (language.say("lists-look-why")) }
                }
            }
        }
    }
}

fn table(language: Language, rows: &[IssuedRow], count: usize) -> Markup {
    let heads = ["award-person", "award-name", "awarded-on", "award-state", "awarded-do"];
    html! {
        table.table role="table" {
            caption { (language.with("award-listed", [("all", count.into()), ("listed", rows.len().into())])) }
            thead role="rowgroup" { tr role="row" { @for name in heads { th scope="col" role="columnheader" { (language.say(name)) } } } }
            tbody role="rowgroup" {
                @for row in rows {
                    @let registered = &row.registered;
                    @let person = registered.name.as_ref().or(registered.email.as_ref()).or(row.subject.as_ref());
                    @let person = person.cloned().unwrap_or_default();
                    tr role="row" {
                        th scope="row" role="rowheader" { (person) }
                        td role="cell" data-name=(language.say("award-name")) { (row.name.as_deref().unwrap_or_default()) }
                        td role="cell" data-name=(language.say("awarded-on")) { (dates::day(language, row.issued)) }
                        td role="cell" data-name=(language.say("award-state")) { (standing(language, row.standing)) }
                        td role="cell" { (actions(language, row, &person)) }
                    }
                }
            }
        }
    }
}

fn standing(language: Language, standing: Standing) -> Markup {
    let (kind, name) = match standing {
        Standing::Good => ("good", "standing-good"),
        Standing::Suspended => ("care", "standing-hold"),
        Standing::Revoked => ("bad", "standing-cancelled"),
        Standing::NoStatus => ("none", "standing-fixed"),
    };
    tag(kind, &language.say(name))
}

fn actions(language: Language, row: &IssuedRow, person: &str) -> Markup {
    html! {
        @match row.standing {
            Standing::Good => {
                details {
                    summary { (language.say("cancel")) span.quiet { ": " (person) } }
                    form.flow method="post" action="/awarded" {
                        input type="hidden" name="id" value=(row.id);
                        div.field {
                            label { (language.say("cancel-why")) " " input name="why"; }
                            span.hint { (language.say("cancel-hint")) }
                        }
                        button.grave.slim name="do" value="revoke" { (language.say("cancel-now")) span.quiet { ": " (person) } }
                        button.slim name="do" value="suspend" { (language.say("hold")) span.quiet { ": " (person) } }
                    }
                }
            }
            Standing::Suspended => {
                form method="post" action="/awarded" {
                    input type="hidden" name="id" value=(row.id);
                    button.as-link.slim name="do" value="reinstate" { (language.say("hold-end")) span.quiet { ": " (person) } }
                }
            }
            Standing::Revoked | Standing::NoStatus => {}
        }
    }
}

/// Cancels a badge, puts it on hold, or ends that.
pub(crate) async fn change(site: &Site, sent: &Sent) -> Outcome {
    let (issuer, id) = (site.client().issuer(), sent.get("id"));
    let reason = Some(sent.get("why")).filter(|why| !why.is_empty());
    match sent.get("do") {
        "revoke" => issuer.revoke(id, reason).await?,
        "suspend" => issuer.suspend(id, reason).await?,
        "reinstate" => issuer.reinstate(id).await?,
        _ => {
            return Err(Error::new(Exit::Usage, "the form is incomplete", "go back, and choose what to do"));
        }
    };
    Ok(Answer::Go("/awarded".to_owned()))
}

/// Exports a list as a download.
pub(crate) async fn save(site: &Site, name: &str) -> Outcome {
    let text = site.client().issuer().export_status_list(name).await?;
    let name = name.replace(|c: char| !c.is_ascii_alphanumeric(), "-");
    Ok(Answer::File("application/vc", name, text.into_bytes()))
}
