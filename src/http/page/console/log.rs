//! The moderation log, and undoing an entry.

use knackmesh_protocol::hub::moderation::{Entry, Measure};
use maud::{Markup, html};

use super::{AT_ONCE, Answer, Form, Outcome, Page, Sent, Shown, concluded};
use crate::{
    api::{Error, hub::GetLog},
    page::dates,
};

const PLACE: &str = "/console/log";

fn words(page: &Page, entry: &Entry) -> Markup {
    html! { b { (page.say(&format!("console-did-{}", entry.action))) @if !entry.subject.is_empty() { ": " bdi { (entry.subject) } } } }
}

fn shown(page: &Page, entry: &Entry) -> Shown {
    let now = if entry.undone_by.is_some() { "console-undo-done" } else { "console-undo-outdated" };
    Shown::new().fact("entry", &entry.can_be_undone, page.say(now))
}

fn undo_button(page: &Page, entry: &Entry, back: &str) -> Markup {
    html! {
        @if entry.can_be_undone && page.site.allows(crate::page::access::Access::Owner) {
            form method="post" action="/console/undo" {
                input type="hidden" name="back" value=(back);
                (shown(page, entry))
                button.slim name="entry" value=(entry.number) { (page.say("console-undo")) span.quiet { " " (entry.number) } }
            }
        } @else if entry.undone_by.is_some() { span.pill { (page.say("console-undone")) } }
    }
}

/// What the decision that led to a screen has done, with its undo.
pub(super) async fn done(page: &Page, asked: &Sent, place: &str) -> Result<Markup, Error> {
    let Ok(number) = asked.get("done").parse::<u64>() else { return Ok(Markup::default()) };
    let entry = page.hub.call(GetLog { before: Some(number.saturating_add(1)), most: 1 }).await?.pop();
    let is_unsent = asked.get("unsent").parse::<usize>().is_ok_and(|unsent| unsent > 0);
    Ok(html! {
        @if let Some(entry) = entry.filter(|entry| entry.number == number) {
            div.box.outcome role="status" {
                p.grow {
                    (words(page, &entry))
                    @if ["remove", "erase"].contains(&entry.action.as_str()) { small { (page.say("console-undo-member")) } }
                    @if is_unsent { small { (page.say("console-unsent")) } }
                }
                (undo_button(page, &entry, place))
            }
        }
    })
}

pub(super) async fn show(page: Page, form: Form) -> Outcome {
    let entries = page.console().log(form.sent.parsed("before")?, AT_ONCE).await?;
    let row = |entry: &Entry| {
        let by = if entry.by.is_empty() { page.say("console-at-server") } else { entry.by.clone() };
        html! {
            p.grow { (words(&page, entry)) small { (by) ", " (dates::moment(page.language, entry.at)) @if !entry.reason.is_empty() { " · " bdi { (entry.reason) } } } }
            (undo_button(&page, entry, PLACE))
        }
    };
    let body = html! {
        (page.list(("console-entries", "console-no-entries"), entries.iter().map(row).collect()))
        @if let Some(last) = entries.last().filter(|_| entries.len() == AT_ONCE) { p { a href={ (PLACE) "?before=" (last.number) } { (page.say("console-more")) } } }
    };
    page.screen(page.say("console-log"), PLACE, &form, body).await
}

pub(super) async fn undo(page: Page, mut form: Form) -> Outcome {
    let Some(number) = form.sent.parsed::<u64>("entry")? else { return Ok(Answer::Nothing) };
    for entry in page.hub.call(GetLog { before: Some(number.saturating_add(1)), most: 1 }).await? {
        form.check(&shown(&page, &entry));
    }
    if form.has_faults() {
        return show(page, form).await;
    }
    let (decided, back) = (
        page.console().decide(Measure::Undo(number), "", "", None).await,
        form.sent.local_path("back").unwrap_or(PLACE).to_owned(),
    );
    match concluded(decided, &back, &mut form) {
        Some(answer) => Ok(answer),
        None => show(page, form).await,
    }
}
