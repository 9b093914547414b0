//! Screens that take longer than one request. Their work goes on, and the browser asks again until it has the answer.

use std::time::Duration;

use axum::http::{HeaderValue, StatusCode, header};
use maud::html;
use tokio::{sync::Mutex, task::JoinHandle};

use super::{
    issuer::awarding::Recent,
    routes::{failed, framed},
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};

/// How long each further request waits, which is well below the patience of a proxy.
const PATIENCE: Duration = Duration::from_secs(10);

/// The last slow screens of one account.
pub(super) type SlowScreens = Recent<Slow<Outcome>>;

/// Work in a task of its own. A request that stops waiting for it loses nothing.
#[derive(Debug)]
pub struct Slow<T>(Mutex<State<T>>);

#[derive(Debug)]
enum State<T> {
    Running(JoinHandle<T>),
    Done(Option<T>),
}

impl<T> Slow<T> {
    pub fn new(work: JoinHandle<T>) -> Self {
        Slow(Mutex::new(State::Running(work)))
    }

    /// Waits for the result, and lets `read` copy or take it. It is `None` once it is taken, or if the task failed.
    pub async fn result<R>(&self, read: impl FnOnce(&mut Option<T>) -> R) -> R {
        let mut state = self.0.lock().await;
        let mut result = match &mut *state {
            State::Running(work) => work.await.ok(),
            State::Done(result) => result.take(),
        };
        let read = read(&mut result);
        *state = State::Done(result);
        read
    }
}

/// Keeps a screen that is still at work, and answers with the page that waits for it.
pub(super) async fn keep(site: &Site, language: Language, work: JoinHandle<Outcome>) -> Outcome {
    let number = site.tables().new_number();
    site.slow_screens().put(number, Slow::new(work));
    notice(site, language, number).await
}

pub(super) async fn show(site: &Site, language: Language, number: &str) -> Outcome {
    let number = number.parse().unwrap_or_default();
    let Some(slow) = site.slow_screens().find(number) else { return Ok(Answer::Nothing) };
    // A screen stays, so that it can be reloaded.
    let read = |result: &mut Option<Outcome>| match result {
        Some(Ok(Answer::Screen(screen))) => Ok(Answer::Screen(screen.clone())),
        Some(Ok(Answer::Refused(screen))) => Ok(Answer::Refused(screen.clone())),
        Some(Ok(Answer::Asked(screen))) => Ok(Answer::Asked(screen.clone())),
        Some(Ok(Answer::Failed(status, screen))) => Ok(Answer::Failed(*status, screen.clone())),
        _ => result.replace(Ok(Answer::Nothing)).unwrap_or_else(|| Err(failed())),
    };
    match tokio::time::timeout(PATIENCE, slow.result(read)).await {
        Ok(outcome) => outcome,
        Err(_) => notice(site, language, number).await,
    }
}

async fn notice(site: &Site, language: Language, number: u64) -> Outcome {
    let (title, address) = (language.say("waiting-long"), format!("/waiting?for={number}"));
    let body = html! {
        div.head role="status" { h1 { (title) } p { (language.say("waiting-long-why")) } }
        p { a.button href=(address) { (language.say("waiting-long-look")) } }
    };
    let mut response = framed(site, language, Some(address.clone()), Screen::of(title, "", body)).await;
    *response.status_mut() = StatusCode::ACCEPTED;
    let refresh = HeaderValue::try_from(format!("1; url={address}")).ok();
    response.headers_mut().extend(refresh.map(|value| (header::REFRESH, value)));
    Ok(Answer::Response(response))
}
