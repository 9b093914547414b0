//! The ends of a saved job: withdrawing its posting, filling its position, and deleting it. Also reopening and copying it.

use maud::html;

use super::{
    JOBS,
    form::Form,
    marks,
    question::Question,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    to_job,
    words::{Language, Translate},
};
use crate::{
    api::Error,
    client::{
        hiring::{Candidate, Milestone, SavedJob, Selection, Stage},
        jobs::{BoardState, OwnPosting},
    },
};

/// People of each stage who are offered as hired.
const OFFERED_MAX: usize = 200;

/// Whether a job is posted, and on the board.
pub(super) fn posting_state(language: Language, posting: Option<&OwnPosting>) -> Shown {
    let state =
        posting.map(|one| (one.key, one.hub.as_ref().is_some_and(|hub| hub.board != BoardState::Off)));
    let now = match state {
        Some((_, true)) => "hire-now-on-board",
        Some((_, false)) => "hire-now-posted",
        None => "hire-now-unposted",
    };
    Shown::new().fact("posting", &state, language.say(now))
}

pub(super) fn filled_state(language: Language, job: &SavedJob) -> Shown {
    let now = if job.filled.is_some() { "hire-now-filled" } else { "hire-now-open" };
    Shown::new().fact("filled", &job.filled, language.say(now))
}

pub(super) async fn withdraw(site: &Site, language: Language, number: u64, sent: &Sent) -> Outcome {
    let hiring = site.client().hiring();
    let job = hiring.job(number).await?;
    posting_state(language, hiring.posting(&job).await?.as_ref()).check(sent, language)?;
    let title = language.with("hire-withdraw-ask", [("title", job.title.as_str().into())]);
    let question = Question::new(title, language.say("hire-withdraw-result"), language.say("hire-withdraw"));
    if let Some(asked) = question.back(format!("/hire/{number}")).ask(language, sent, JOBS) {
        return asked;
    }
    hiring.withdraw_posting(number).await?;
    to_job(number)
}

/// A job, and the people who are told when it ends.
struct Ending {
    job: SavedJob,
    /// Who may have got the job.
    offered: Vec<Candidate>,
    /// How many they are, with those who have not replied.
    waiting: usize,
}

impl Ending {
    async fn read(site: &Site, number: u64) -> Result<Ending, Error> {
        let (hiring, mut offered) = (site.client().hiring(), Vec::new());
        for stage in [Stage::Shortlist, Stage::Interested] {
            let selection = Selection { most: OFFERED_MAX, ..Selection::of(stage) };
            offered.extend(hiring.candidates(number, &selection).await?.candidates);
        }
        offered.retain(|one| !one.is_hired());
        let job = hiring.job(number).await?;
        let hired = hiring.hires(&job).await?.iter().filter(|one| one.state.stage() != Stage::Closed).count();
        let waiting =
            (job.counts.contacted + job.counts.interested + job.counts.shortlist).saturating_sub(hired);
        Ok(Ending { job, offered, waiting })
    }

    /// Who is waiting. Their stages, ratings and notes may change.
    fn shown(&self, language: Language) -> Shown {
        let people = self.offered.iter().fold(filled_state(language, &self.job), |shown, one| {
            shown.fact(
                &one.view,
                &(),
                language.with("hire-now-waits", [("who", marks::label(language, one).into())]),
            )
        });
        people.fact(
            "waiting",
            &self.waiting,
            language.with("hire-now-waiting", [("people", self.waiting.into())]),
        )
    }
}

pub(super) async fn show_fill(site: &Site, language: Language, number: u64) -> Outcome {
    let mut form = Form::new(language);
    form.sent.set("message", language.say("hire-fill-message"));
    fill_screen(site, number, &form).await
}

async fn fill_screen(site: &Site, number: u64, form: &Form) -> Outcome {
    let (language, hiring, ending) =
        (form.language, site.client().hiring(), Ending::read(site, number).await?);
    let Ending { job, offered, waiting } = &ending;
    let title = language.say("hire-filled");
    let mut closed = Selection { most: OFFERED_MAX, ..Selection::of(Stage::Closed) };
    closed.filter.milestone = Some(Milestone::Rejected);
    let rejected = hiring.candidates(number, &closed).await?.candidates;
    let is_ticked = |one: &Candidate| form.sent.all("hired").any(|view| view == one.view);
    let ticks = |people: &[Candidate]| {
        html! { @for one in people {
            label.pick { input type="checkbox" name="hired" value=(one.view) checked[is_ticked(one)]; (marks::label(language, one)) }
        } }
    };
    let body = html! {
        div.head { h1 { (title) ": " (job.title) } p { (language.with("hire-fill-how", [("people", (*waiting).into())])) } }
        (form.summary())
        form.flow.job-form method="post" action={ "/hire/" (number) "/fill" } {
            (ending.shown(language))
            @if !offered.is_empty() {
                fieldset #hired {
                    legend { (language.say("hire-fill-who")) }
                    p.hint { (language.say("hire-fill-who-hint")) }
                    (form.at("hired"))
                    (ticks(offered))
                    label.pick {
                        input type="checkbox" name="nobody" value="yes" checked[!form.sent.get("nobody").is_empty()];
                        (language.say("hire-fill-nobody"))
                    }
                }
            }
            @if !rejected.is_empty() {
                details open[rejected.iter().any(is_ticked)] {
                    summary { (language.say("hire-fill-rejected")) }
                    p.hint { (language.say("hire-fill-rejected-hint")) }
                    (ticks(&rejected))
                }
            }
            (form.field("message", "hire-fill-to-others").lines(4))
            p.actions {
                button.main-action { (language.say("hire-fill-confirm")) }
                a href={ "/hire/" (number) } data-cancel { (language.say("hire-cancel")) }
            }
        }
    };
    Screen::with_form(title, JOBS, form, body)
}

pub(super) async fn fill(site: &Site, number: u64, mut form: Form) -> Outcome {
    let (message, ending) = (form.required("message"), Ending::read(site, number).await?);
    form.check(&ending.shown(form.language));
    let hired: Vec<String> = form.sent.all("hired").map(str::to_owned).collect();
    // Everybody who is not ticked is turned down for good, so an empty choice must be made expressly.
    if !ending.offered.is_empty() && hired.is_empty() == form.sent.get("nobody").is_empty() {
        form.fault("hired", form.language.say("hire-fill-choose"));
    }
    if !form.has_faults() {
        match site.client().hiring().fill(number, Some(&message), hired).await {
            Ok(_) => return to_job(number),
            Err(error) => form.error("", &error),
        }
    }
    fill_screen(site, number, &form).await
}

pub(super) async fn reopen(site: &Site, language: Language, number: u64, sent: &Sent) -> Outcome {
    filled_state(language, &site.client().hiring().job(number).await?).check(sent, language)?;
    site.client().hiring().reopen(number).await?;
    to_job(number)
}

pub(super) async fn copy(site: &Site, number: u64) -> Outcome {
    to_job(site.client().hiring().copy(number).await?.number)
}

pub(super) async fn show_delete(site: &Site, number: u64, form: &Form) -> Outcome {
    let (language, ending) = (form.language, Ending::read(site, number).await?);
    let (job, waiting) = (&ending.job, ending.waiting);
    let title = language.say("hire-delete");
    let body = html! {
        div.head { h1 { (title) ": " (job.title) } p { (language.say("hire-delete-how")) } }
        (form.summary())
        @if waiting > 0 && job.filled.is_none() {
            p.note.care {
                (language.with("hire-delete-waiting", [("people", waiting.into())])) " "
                a href={ "/hire/" (number) "/fill" } { (language.say("hire-filled")) }
            }
        }
        form.actions method="post" action={ "/hire/" (number) "/delete" } {
            (ending.shown(language))
            button.main-action.grave { (title) }
            a href={ "/hire/" (number) } data-cancel { (language.say("hire-cancel")) }
        }
    };
    Screen::with_form(title, JOBS, form, body)
}

pub(super) async fn delete(site: &Site, number: u64, mut form: Form) -> Outcome {
    let ending = Ending::read(site, number).await?;
    form.check(&ending.shown(form.language));
    if form.has_faults() {
        return show_delete(site, number, &form).await;
    }
    site.client().hiring().delete(number).await?;
    Ok(Answer::Go(JOBS.to_owned()))
}
