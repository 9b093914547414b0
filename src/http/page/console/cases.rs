//! Reports: the queue, and one report with its signed item and what the hub knows of its subject.

use knackmesh_protocol::hub::moderation::Target;
use maud::{Markup, html};

use super::{Answer, Form, Outcome, Page, Translate, concluded, organisations, part, quoted, shown_case};
use crate::{
    api::{Error, hub::GetDesk},
    client::console::{CaseFile, CaseKind, CaseRow, Desk},
    page::{dates, parts, profile::card::Card},
};

const PLACE: &str = "/console/reports";

fn heading(page: &Page, case: &CaseRow) -> String {
    page.say(&format!("ground-{}", case.ground.map_or("other", |ground| ground.name())))
}

fn item_name(page: &Page, case: &CaseRow) -> String {
    page.say(match case.kind {
        CaseKind::General if case.target.is_some() => "console-item-message",
        CaseKind::Posting => "console-item-posting",
        CaseKind::Message => "console-item-message",
        CaseKind::Profile => "console-item-profile",
        CaseKind::Link => "console-item-link",
        _ => "console-item-general",
    })
}

fn origin(page: &Page, case: &CaseRow) -> String {
    match &case.from_hub {
        Some(hub) => page.language.with("console-from-hub", [("hub", hub.as_str().into())]),
        None if case.is_from_member => page.say("console-from-member"),
        None => page.say("console-from-visitor"),
    }
}

/// Members' reports first, each queue oldest first.
pub(super) fn rows(page: &Page, desk: &Desk) -> Vec<Markup> {
    let row = |case: &CaseRow| {
        let from = origin(page, case);
        let detail = html! {
            (item_name(page, case)) @if !case.title.is_empty() { ": " bdi { (case.title) } }
            @if let Some(party) = &case.confirmed { " · " bdi { (party.text(page.language)) } }
            @if let Some(name) = case.unconfirmed_name() { " · " bdi { (page.language.with("console-says", [("name", name.into())])) } }
            " · " (from)
        };
        page.row(&heading(page, case), detail, Some(case.at), &format!("{PLACE}/{}", case.number))
    };
    desk.cases.iter().filter(|case| case.kind.is_report()).map(row).collect()
}

pub(super) async fn list(page: Page, form: Form) -> Outcome {
    let (rows, more) = part(&page, rows(&page, &page.hub.call(GetDesk {}).await?), &form.sent, PLACE);
    let body = html! { (page.list(("console-open", "console-no-reports"), rows)) (more) };
    page.screen(page.say("console-reports"), PLACE, &form, body).await
}

pub(super) async fn show(page: Page, number: u64, form: Form) -> Outcome {
    let CaseFile { row: case, summary, item, other_hubs, .. } = page.console().case(number).await?;
    if !case.kind.is_report() {
        return Ok(Answer::Nothing);
    }
    if let Some(item) = item.filter(|_| !form.sent.get("save").is_empty()) {
        return Ok(Answer::File(
            "application/cbor",
            format!("report-{number}.cbor"),
            knackmesh_protocol::wire::encode(&item.0),
        ));
    }
    let (language, here) = (page.language, format!("{PLACE}/{number}"));
    let actions: Vec<&str> =
        page.console().measures_for(&case).await?.into_iter().map(|(name, _)| name).collect();
    let card = summary.map(|summary| {
        Card::of(&page.site, language, case.title.clone(), summary.body().content()).render(language)
    });
    let partners = if case.from_hub.is_some() { page.console().partners().await? } else { Vec::new() };
    let partner = partners.into_iter().find(|one| Some(&one.name) == case.from_hub.as_ref());
    let its_site = partner.and_then(|one| one.address.url).filter(|url| url.starts_with("https://"));
    let is_signed = !matches!(case.kind, CaseKind::Link | CaseKind::General);
    let body = html! {
        div.cols {
            div.pile {
                section.box {
                    h2 { (item_name(&page, &case)) @if is_signed { " " small { (parts::tag("good", &page.say("console-signed"))) } } }
                    div.pad.flow {
                        @match (card, case.kind) {
                            (Some(card), _) => { (card) }
                            (_, CaseKind::Link) => { p { a href={ (page.console().settings()?.url.unwrap_or_default()) "/c/" (case.title) } { (case.title) } } }
                            (_, CaseKind::General) => { @if case.target.is_some() { p { (page.say("console-message-withheld")) } } }
                            _ => { blockquote { p { b { bdi { (case.title) } } } (quoted(&case.text)) } }
                        }
                        @if !case.note.is_empty() { div { b { (page.say(if case.from_hub.is_some() { "console-hub-note" } else { "console-note" })) } (quoted(&case.note)) } }
                        @if let Some(url) = &its_site { p { (page.say("console-ask-hub")) " " a href=(url) rel="noreferrer" { (url) } } }
                        @for hub in other_hubs.iter().filter(|hub| !case.passed_to.contains_key(*hub)) { p { (language.with("console-other-hub", [("hub", hub.as_str().into())])) } }
                        @for (hub, has_it) in &case.passed_to { p { (language.with(if *has_it { "console-passed-on" } else { "console-passing-on" }, [("hub", hub.as_str().into())])) } }
                        p.soft {
                            (origin(&page, &case)) ", "
                            (dates::moment(language, case.at)) ". " @if !case.email.is_empty() { bdi { (case.email) } " " }
                            @if is_signed { a href={ (here) "?save=yes" } { (page.say("console-save-item")) } }
                        }
                    }
                }
                (sender(&page, &case).await?)
            }
            @match &case.closed {
                None => { (page.decision(&form, &here, &actions, html! { (shown_case(&page, &case)) })) }
                Some((entry, decision)) => {
                    section.box {
                        h2 { (page.say("console-closed")) }
                        div.pad.flow { (quoted(&decision.reason)) a href={ "/console/log?done=" (entry) } { (page.say("console-log")) } }
                    }
                }
            }
        }
    };
    page.screen(heading(&page, &case), PLACE, &form, body).await
}

async fn sender(page: &Page, case: &CaseRow) -> Result<Markup, Error> {
    let Some(Target::Organisation(did)) = &case.target else { return Ok(Markup::default()) };
    let about = organisations::about(page, did, case.stated.as_deref()).await?;
    Ok(html! { section.box { h2 { (page.say("console-sender")) } div.pad.flow { (about) } } })
}

pub(super) async fn decide(page: Page, number: u64, mut form: Form) -> Outcome {
    form.check(&shown_case(&page, &page.console().case(number).await?.row));
    if form.has_faults() {
        return show(page, number, form).await;
    }
    let decided = page.console().decide_report(number, form.sent.get("do"), form.sent.get("reason")).await;
    match concluded(decided, PLACE, &mut form) {
        Some(answer) => Ok(answer),
        None => show(page, number, form).await,
    }
}
