//! What every form goes through on its way to its action: it acts once, in its turn, and a refusal loses nothing.
//!
//! Invariant: no screen takes part in this. Its page gets the [`ticket`]s after it is rendered, and its action sees neither a ticket
//! nor whether a file was chosen now or [`kept`].

pub(super) mod kept;
pub(crate) mod once;
#[cfg(not(target_os = "wasi"))]
pub(crate) mod public;
mod tags;
pub(crate) mod ticket;
pub(super) mod turn;

use std::time::Duration;

use axum::http::StatusCode;
use futures::future::BoxFuture;
use maud::{Markup, html};
use tokio::task::AbortHandle;

use self::ticket::Ticket;
use super::{
    frame,
    routes::{Visit, status_of},
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};

/// Runs the action of a POST. Without a ticket, as from a script, it simply runs.
pub(super) async fn run(
    visit: Visit,
    ticket: Option<Ticket>,
    action: impl FnOnce(Visit) -> BoxFuture<'static, Outcome>,
) -> Outcome {
    let Some(ticket) = ticket else { return action(visit).await };
    let (site, language) = (visit.site.clone(), visit.language);
    let key = ticket.submission(&format!("{} {}", reader(&site), visit.session), &visit.sent);
    let typed = ticket.typed(&visit.sent);
    let (status, screen) = match site.0.submissions.run(key, kept::around(visit, action)).await {
        Some(Ok(Answer::Nothing)) if !typed.is_empty() => (StatusCode::NOT_FOUND, frame::nothing(language)),
        Some(Err(error)) => (status_of(&error), frame::trouble(language, &error)),
        Some(outcome) => return outcome,
        None => {
            let title = language.say("form-done");
            let body = html! { div.head { h1 { (title) } p { (language.say("form-done-why")) } } (way_back(language, &ticket)) };
            return Screen::of(title, "", body);
        }
    };
    let body = html! {
        (screen.body)
        @if !typed.is_empty() {
            section.panel.flow #unsent {
                h2 { (language.say("form-unsent")) }
                @for text in &typed { p.theirs dir="auto" { (text) } }
            }
        }
        (way_back(language, &ticket))
    };
    Ok(Answer::Failed(status, Screen { body, ..screen }))
}

fn way_back(language: Language, ticket: &Ticket) -> Markup {
    html! { p { a.button href=(ticket.page) { (language.say("form-back")) } } }
}

/// Tells one home, and one account of a workspace, from another.
pub(super) fn reader(site: &Site) -> String {
    let account = site.seat().map(|seat| seat.account.number);
    blake3::hash(format!("{} {account:?}", site.home().dir().display()).as_bytes()).to_hex()[..16].to_owned()
}

/// Does something after a time, unless it is dropped before.
#[derive(Debug)]
struct Timer(AbortHandle);

impl Timer {
    fn after(time_ms: u64, then: impl FnOnce() + Send + 'static) -> Timer {
        let time = tokio::time::sleep(Duration::from_millis(time_ms));
        let task = tokio::spawn(async move {
            time.await;
            then();
        });
        Timer(task.abort_handle())
    }
}

impl Drop for Timer {
    fn drop(&mut self) {
        self.0.abort();
    }
}
