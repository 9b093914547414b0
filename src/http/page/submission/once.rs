//! Submissions that are under way or done. A repeat waits for the first, and gets its answer.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use axum::{
    body::{Body, Bytes, HttpBody, to_bytes},
    http::{Response, header},
};
use knackmesh_protocol::limits::{FORM_ANSWER_KEPT_MS, FORM_ANSWERS_BYTES_MAX, FORM_SUBMISSIONS_MAX};
use tokio::sync::watch;

use super::Timer;
use crate::page::{
    routes::failed,
    site::{Answer, Outcome, Screen},
};

/// Long enough for a double press. A later one wants the file as it is then.
const DOWNLOAD_KEPT_MS: u64 = 10_000;

/// Oldest first.
#[derive(Clone, Default)]
pub(crate) struct Submissions(Arc<Mutex<VecDeque<(blake3::Hash, State)>>>);

enum State {
    /// Its sender is dropped when it ends.
    Running(watch::Receiver<()>),
    Answered {
        answer: Box<Remembered>,
        _expiry: Timer,
    },
    /// Its answer is forgotten.
    Done,
}

enum Claim {
    First(watch::Sender<()>),
    Wait(watch::Receiver<()>),
    Repeat(Option<Answer>),
}

impl Submissions {
    /// Runs `action` unless it has run. `None` if it has, and its answer is forgotten. A refusal or a question is not remembered.
    pub(super) async fn run(
        &self,
        key: blake3::Hash,
        action: impl Future<Output = Outcome>,
    ) -> Option<Outcome> {
        let _running = loop {
            match self.claim(key) {
                Claim::First(running) => break running,
                Claim::Wait(mut first) => _ = first.changed().await,
                Claim::Repeat(answer) => return answer.map(Ok),
            }
        };
        let (outcome, remembered) = match action.await {
            Ok(answer) => Remembered::of(answer).await,
            refused => (refused, None),
        };
        self.settle(key, remembered);
        Some(outcome)
    }

    fn all(&self) -> MutexGuard<'_, VecDeque<(blake3::Hash, State)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn claim(&self, key: blake3::Hash) -> Claim {
        let mut all = self.all();
        match all.iter().find(|(found, _)| *found == key).map(|(_, state)| state) {
            Some(State::Running(first)) if first.has_changed().is_ok() => return Claim::Wait(first.clone()),
            Some(State::Answered { answer, .. }) => return Claim::Repeat(Some(answer.answer())),
            Some(State::Done) => return Claim::Repeat(None),
            // It has panicked.
            Some(State::Running(_)) | None => {}
        }
        all.retain(|(found, _)| *found != key);
        if all.len() >= FORM_SUBMISSIONS_MAX {
            all.pop_front();
        }
        let (running, end) = watch::channel(());
        all.push_back((key, State::Running(end)));
        Claim::First(running)
    }

    fn settle(&self, key: blake3::Hash, answer: Option<Remembered>) {
        let mut all = self.all();
        all.retain(|(found, _)| *found != key);
        let Some(answer) = answer else { return };
        let (own, kept_ms) = (
            Arc::downgrade(&self.0),
            if answer.is_download() { DOWNLOAD_KEPT_MS } else { FORM_ANSWER_KEPT_MS },
        );
        let _expiry = Timer::after(kept_ms, move || {
            if let Some(own) = own.upgrade() {
                forget(&mut Submissions(own).all(), |found, _| found == key);
            }
        });
        all.push_back((key, State::Answered { answer: Box::new(answer), _expiry }));
        let size = |(_, state): &(_, State)| {
            if let State::Answered { answer, .. } = state { answer.bytes() } else { 0 }
        };
        let mut excess = all.iter().map(size).sum::<usize>().saturating_sub(FORM_ANSWERS_BYTES_MAX);
        forget(&mut all, |_, answer| {
            let is_over = excess > 0;
            excess = excess.saturating_sub(answer.bytes());
            is_over
        });
    }
}

/// Forgets answers, oldest first. A download leaves its page and ticket in place, so its button then works again.
fn forget(
    all: &mut VecDeque<(blake3::Hash, State)>,
    mut is_meant: impl FnMut(blake3::Hash, &Remembered) -> bool,
) {
    all.retain_mut(|(key, state)| {
        let State::Answered { answer, .. } = &*state else { return true };
        if !is_meant(*key, answer) {
            return true;
        }
        let stays = !answer.is_download();
        *state = State::Done;
        stays
    });
}

/// Answers may hold secrets.
impl std::fmt::Debug for Submissions {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Submissions").finish_non_exhaustive()
    }
}

/// The answer of an action that has acted.
enum Remembered {
    Screen(Screen),
    Document(Screen),
    Go(String),
    Leave(String),
    File(&'static str, String, Vec<u8>),
    Response(Response<Bytes>),
}

impl Remembered {
    async fn of(answer: Answer) -> (Outcome, Option<Remembered>) {
        let fits = |response: &Response<Body>| {
            let stated = || response.headers().get(header::CONTENT_LENGTH)?.to_str().ok()?.parse().ok();
            let bytes = response.body().size_hint().exact().or_else(stated);
            bytes.is_some_and(|bytes| bytes <= FORM_ANSWERS_BYTES_MAX as u64)
        };
        let remembered = match answer {
            Answer::Screen(screen) => Remembered::Screen(screen),
            Answer::Document(screen) => Remembered::Document(screen),
            Answer::Go(to) => Remembered::Go(to),
            Answer::Leave(to) => Remembered::Leave(to),
            Answer::File(kind, name, bytes) if bytes.len() <= FORM_ANSWERS_BYTES_MAX => {
                Remembered::File(kind, name, bytes)
            }
            Answer::Response(response) if response.status().as_u16() < 400 && fits(&response) => {
                let (head, body) = response.into_parts();
                let Ok(body) = to_bytes(body, FORM_ANSWERS_BYTES_MAX).await else {
                    return (Err(failed()), None);
                };
                Remembered::Response(Response::from_parts(head, body))
            }
            other => return (Ok(other), None),
        };
        (Ok(remembered.answer()), Some(remembered))
    }

    fn answer(&self) -> Answer {
        match self {
            Remembered::Screen(screen) => Answer::Screen(screen.clone()),
            Remembered::Document(screen) => Answer::Document(screen.clone()),
            Remembered::Go(to) => Answer::Go(to.clone()),
            Remembered::Leave(to) => Answer::Leave(to.clone()),
            Remembered::File(kind, name, bytes) => Answer::File(kind, name.clone(), bytes.clone()),
            Remembered::Response(response) => Answer::Response(response.clone().map(Body::from)),
        }
    }

    fn bytes(&self) -> usize {
        match self {
            Remembered::Screen(screen) | Remembered::Document(screen) => screen.body.0.len(),
            Remembered::Go(to) | Remembered::Leave(to) => to.len(),
            Remembered::File(.., bytes) => bytes.len(),
            Remembered::Response(response) => response.body().len(),
        }
    }

    fn is_download(&self) -> bool {
        match self {
            Remembered::Response(response) => response.headers().contains_key(header::CONTENT_DISPOSITION),
            other => matches!(other, Remembered::File(..)),
        }
    }
}
