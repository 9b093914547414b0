//! Badges that were issued to DIDs, revoking and suspending them, and the status lists by which others learn of it.

use knackmesh_protocol::credential::{Format, status::Purpose};
use maud::{Markup, html};

use super::{
    super::frame,
    parts::tag,
    publishing,
    recipient::allows,
    recipients::{PLACE, address},
    revocation,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error, Exit, IssuedRow, Standing,
        issuer::{ListIssuedDirectly, roll::RollAction},
        tlog::GetLogState,
    },
    client::{issuer::status_lists::Health, partial::Partial},
};

const ROWS_A_PAGE: usize = 50;

/// A page of the badges that were issued to DIDs; `None` when none matches.
pub(super) async fn issued(site: &Site, language: Language, asked: &Sent) -> Result<Option<Markup>, Error> {
    let page = site
        .client()
        .call(ListIssuedDirectly {
            text: asked.get("q").to_owned(),
            before: asked.parsed("before")?,
            most: ROWS_A_PAGE,
        })
        .await?;
    Ok((!page.rows.is_empty()).then(|| {
        html! {
            section aria-labelledby="direct" {
                h2 #direct { (language.say("awarded-direct")) }
                div.panel { (table(site, language, &page.rows)) }
                @if let Some(next) = page.next { p { a href={ (address(asked, "before", next)) "#direct" } { (language.say("certs-older")) } } }
            }
        }
    }))
}

/// The status lists and the transparency log, if the issuer has any.
pub(super) async fn publication(site: &Site, language: Language, health: &[Health]) -> Result<Markup, Error> {
    let log = match site.client().call(GetLogState {}).await {
        Err(error) if error.code == Code::LOG_NONE => None,
        log => log.or_log("the transparency log"),
    };
    let check = html! {
        form.actions method="post" action="/awarded/look" { (check_button(language)) }
        p { a href={ "/revocation?back=" (PLACE) } { (language.say("revocation-change")) } }
    };
    let offer = revocation::offer(site, language, PLACE).await?;
    Ok(html! {
        (offer)
        (lists(site, language, health, &check).await?)
        @if let Some(log) = &log { (publishing::show_log(language, log)) }
    })
}

pub(super) fn check_button(language: Language) -> Markup {
    html! { button.slim { (language.say("lists-look")) } span.hint { (language.say("lists-look-why")) } }
}

/// The lists that others read, each to be saved and put on the issuer's website. `check` is the form that asks the website.
pub(super) async fn lists(
    site: &Site,
    language: Language,
    health: &[Health],
    check: &Markup,
) -> Result<Markup, Error> {
    let lists = site.client().issuer().status_lists(Format::Jcs, Vec::new()).await?;
    let mut exported = Vec::new();
    for (at, list) in lists.iter().enumerate() {
        if list.outdated || !site.client().shares().serves_list(&list.url).await? {
            exported.push((at, list));
        }
    }
    let lists = exported;
    Ok(html! {
        @if !lists.is_empty() {
            section.status-lists {
                h2 { (language.say("lists")) }
                p { (language.say("lists-why")) }
                ul.panel.ruled-list {
                    @for &(at, list) in &lists {
                        li {
                            div.row-head {
                                h3 { (language.say(match list.purpose { Purpose::Revocation => "lists-cancelled", Purpose::Suspension => "lists-hold", Purpose::Other(_) => "lists-token" })) }
                                span.small.soft { (language.with("lists-set", [("set", list.set.into()), ("all", list.credentials.into())])) }
                            }
                            p { (language.say("lists-where")) " " code { (list.url) } }
                            @if let Some(health) = health.get(at) { p role="status" { (publishing::health(language, health)) } }
                            @if list.outdated { p { (tag("bad", &language.say("lists-outdated"))) } (frame::technical(language, Some("Run: knack issuer status-list export --out DIR --from URL"))) } @else {
                                a.button.slim href={ "/awarded/lists/" (list.name) } download=(list.name) { (language.say("lists-save")) }
                            }
                        }
                    }
                }
                (check)
            }
        }
    })
}

fn table(site: &Site, language: Language, rows: &[IssuedRow]) -> Markup {
    let heads = ["award-person", "award-name", "awarded-on", "award-state", "awarded-do"];
    html! {
        table.table role="table" {
            thead role="rowgroup" { tr role="row" { @for name in heads { th scope="col" role="columnheader" { (language.say(name)) } } } }
            tbody role="rowgroup" {
                @for row in rows {
                    @let registered = &row.registered;
                    @let known = registered.name.clone().or_else(|| registered.email.clone());
                    @let person = known.clone().unwrap_or_else(|| language.say("awarded-unnamed"));
                    tr role="row" {
                        th scope="row" role="rowheader" {
                            (person)
                            @if known.is_none() { (frame::technical(language, row.subject.as_ref().map(|did| format!("Knack ID: {did}")).as_deref())) }
                        }
                        td role="cell" data-name=(language.say("award-name")) { (row.name.as_deref().unwrap_or_default()) }
                        td role="cell" data-name=(language.say("awarded-on")) { (language.day(row.issued)) }
                        td role="cell" data-name=(language.say("award-state")) { (standing(language, row.standing)) }
                        td role="cell" { (actions(site, language, row, &person)) }
                    }
                }
            }
        }
    }
}

fn standing(language: Language, standing: Standing) -> Markup {
    let (kind, name) = tone_and_message(standing);
    tag(kind, &language.say(name))
}

fn tone_and_message(standing: Standing) -> (&'static str, &'static str) {
    match standing {
        Standing::Good => ("good", "standing-good"),
        Standing::Suspended => ("care", "check-on-hold"),
        Standing::Revoked => ("bad", "standing-cancelled"),
        Standing::NoStatus => ("none", "standing-fixed"),
    }
}

fn shown(language: Language, row: &IssuedRow) -> Shown {
    let state = language.say(tone_and_message(row.standing).1);
    Shown::new().fact(&row.id, &row.standing, format!("{}: {state}", row.name.as_deref().unwrap_or_default()))
}

fn actions(site: &Site, language: Language, row: &IssuedRow, person: &str) -> Markup {
    let action = if row.standing == Standing::Good { RollAction::Revoke } else { RollAction::Reinstate };
    if !allows(site, row.oversight, action) {
        return Markup::default();
    }
    html! {
        @match row.standing {
            Standing::Good => {
                details {
                    summary { (language.say("award-revoke")) span.quiet { ": " (person) } }
                    form.flow method="post" action="/awarded" {
                        input type="hidden" name="id" value=(row.id);
                        (shown(language, row))
                        p { (language.say("cancel-what")) }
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
                    (shown(language, row))
                    button.as-link.slim name="do" value="reinstate" { (language.say("hold-end")) span.quiet { ": " (person) } }
                }
            }
            Standing::Revoked | Standing::NoStatus => {}
        }
    }
}

/// Revokes, suspends or reinstates a badge.
pub(super) async fn change(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let (issuer, id) = (site.client().issuer(), sent.get("id"));
    let found = site
        .client()
        .call(ListIssuedDirectly { text: id.to_owned(), before: None, most: ROWS_A_PAGE })
        .await?;
    let row = found.rows.iter().find(|row| row.id == id);
    row.map(|row| shown(language, row)).unwrap_or_default().check(sent, language)?;
    let reason = Some(sent.get("why")).filter(|why| !why.is_empty());
    match sent.get("do") {
        "revoke" => issuer.revoke(id, reason).await?,
        "suspend" => issuer.suspend(id, reason).await?,
        "reinstate" => issuer.reinstate(id).await?,
        _ => {
            return Err(Error::new(Exit::Usage, "the form is incomplete", "go back, and choose what to do"));
        }
    };
    site.client().shares().deliver().await;
    Ok(Answer::Go(PLACE.to_owned()))
}

/// Exports a list as a download.
pub(super) async fn save(site: &Site, name: &str) -> Outcome {
    let text = site.client().issuer().export_status_list(name).await?;
    let name = name.replace(|c: char| !c.is_ascii_alphanumeric(), "-");
    Ok(Answer::File("application/vc", name, text.into_bytes()))
}
