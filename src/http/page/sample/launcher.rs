//! Starts the sample from a real home's web UI, and shows how far it is. The two networks stay unconnected.

use std::sync::{Arc, Mutex, PoisonError};

use maud::html;
use tokio::{
    sync::{oneshot, watch},
    task::JoinHandle,
};

use super::{
    View,
    serving::{self, Entrances, Event},
};
use crate::{
    api::Error,
    demo::sample::{Progress, Step},
    page::{
        frame,
        site::{Answer, Outcome, Screen},
        words::{Language, Translate},
    },
};

/// At most one sample network, which ends with the web UI.
#[derive(Debug, Default)]
pub(crate) struct Launcher {
    state: watch::Sender<State>,
    task: Mutex<Option<(oneshot::Sender<()>, JoinHandle<()>)>>,
}

#[derive(Clone, Debug, Default)]
enum State {
    #[default]
    Stopped,
    Starting(Progress),
    Ready(Arc<Entrances>),
    Failed(Error),
}

impl Launcher {
    /// Starts the sample unless it runs, and leads there.
    pub(super) fn start(&self, origin: String) -> Outcome {
        let mut task = self.task.lock().unwrap_or_else(PoisonError::into_inner);
        if task.as_ref().is_none_or(|(_, task)| task.is_finished()) {
            let (state, (stop, stopped)) = (self.state.clone(), oneshot::channel());
            state.send_replace(State::Starting(Progress { step: Step::Nodes, done: 0, parts: 1 }));
            *task = Some((stop, tokio::spawn(run(origin, state, stopped))));
        }
        match &*self.state.borrow() {
            State::Ready(entrances) => Ok(Answer::Leave(entrances.link(View::ENTRY)?)),
            _ => Ok(Answer::Go("/sample".to_owned())),
        }
    }

    pub(super) async fn stop(&self) {
        let task = self.task.lock().unwrap_or_else(PoisonError::into_inner).take();
        if let Some((stop, task)) = task {
            drop(stop);
            if let Err(error) = task.await {
                tracing::warn!(%error, "the sample network did not stop cleanly");
            }
        }
    }

    /// Leads into the sample. Refused while it starts, so that the script waits.
    pub(super) fn enter(&self, language: Language) -> Outcome {
        let state = self.state.borrow().clone();
        match state {
            State::Ready(entrances) => Ok(Answer::Leave(entrances.link(View::ENTRY)?)),
            State::Starting(_) => Ok(Answer::Refused(self.screen(language))),
            State::Stopped | State::Failed(_) => Ok(Answer::Go("/sample".to_owned())),
        }
    }

    pub(super) fn screen(&self, language: Language) -> Screen {
        let (title, state) = (language.say("role-sample"), self.state.borrow().clone());
        let body = html! {
            div.head { h1 { (title) } p { (language.say("sample-what")) } }
            @if let State::Starting(progress) = state {
                @let (name, steps_before) = step(progress.step);
                div.sample-progress #sample-progress data-live="progress" {
                    label for="sample-bar" { (language.say(name)) }
                    progress #sample-bar max="400" value=(100 * steps_before + 100 * progress.done / progress.parts.max(1)) {}
                }
                p { a.button href="/sample/enter" data-wait { (language.say("sample-open")) } }
            } @else {
                @if let State::Failed(error) = &state { (frame::fault(language, error)) }
                form.actions method="post" action="/sample" {
                    button.main-action { (language.say("sample-open")) }
                    a href="/" { (language.say("sample-leave")) }
                }
            }
        };
        Screen { title, place: Screen::NO_MENU, body }
    }
}

async fn run(origin: String, state: watch::Sender<State>, stopped: oneshot::Receiver<()>) {
    let tell = |event| {
        state.send_replace(match event {
            Event::Starting(progress) => State::Starting(progress),
            Event::Ready(entrances) => State::Ready(entrances),
        });
        Ok(())
    };
    let result = serving::run(Some(origin), tell, async { stopped.await.unwrap_or_default() }).await;
    state.send_replace(result.map_or_else(State::Failed, |()| State::Stopped));
}

/// The name of a step's message, and how many steps come before it.
const fn step(step: Step) -> (&'static str, usize) {
    match step {
        Step::Nodes => ("sample-step-nodes", 0),
        Step::Certificates => ("sample-step-certificates", 1),
        Step::Profiles => ("sample-step-profiles", 2),
        Step::Jobs => ("sample-step-jobs", 3),
    }
}
