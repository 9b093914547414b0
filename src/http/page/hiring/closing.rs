//! The ends of a saved job: withdrawing its posting, filling its position, and deleting it. Also reopening and copying it.

use maud::html;

use super::{
    JOBS,
    form::Form,
    site::{Answer, Outcome, Screen, Site},
    to_job,
    words::{Language, Translate},
};
use crate::{
    api::Error,
    client::hiring::{Candidate, Milestone, Selection, Stage},
};

/// People of each stage who are offered as hired.
const OFFERED_MAX: usize = 200;

pub(super) async fn withdraw(site: &Site, number: u64) -> Outcome {
    site.client().hiring().withdraw_posting(number).await?;
    to_job(number)
}

pub(super) async fn show_fill(site: &Site, language: Language, number: u64) -> Outcome {
    let mut form = Form::new(language);
    form.sent.set("message", language.say("hire-fill-message"));
    fill_screen(site, number, &form).await
}

/// Who may have got the job.
async fn offered(site: &Site, number: u64) -> Result<Vec<Candidate>, Error> {
    let mut offered = Vec::new();
    for stage in [Stage::Shortlist, Stage::Interested] {
        let selection = Selection { most: OFFERED_MAX, ..Selection::of(stage) };
        let page = site.client().hiring().candidates(number, &selection).await?;
        offered.extend(page.candidates.into_iter().filter(|one| one.milestone != Some(Milestone::Hired)));
    }
    Ok(offered)
}

async fn fill_screen(site: &Site, number: u64, form: &Form) -> Outcome {
    let (language, hiring) = (form.language, site.client().hiring());
    let offered = offered(site, number).await?;
    let job = hiring.job(number).await?;
    let waiting = job.counts.contacted + job.counts.interested + job.counts.shortlist;
    let title = language.say("hire-filled");
    let mut closed = Selection { most: OFFERED_MAX, ..Selection::of(Stage::Closed) };
    closed.filter.milestone = Some(Milestone::Rejected);
    let rejected = hiring.candidates(number, &closed).await?.candidates;
    let is_ticked = |one: &Candidate| form.sent.all("hired").any(|view| view == one.view);
    let ticks = |people: &[Candidate]| {
        html! { @for one in people {
            label.pick { input type="checkbox" name="hired" value=(one.view) checked[is_ticked(one)]; (super::marks::label(language, one)) }
        } }
    };
    let body = html! {
        div.head { h1 { (title) ": " (job.title) } p { (language.with("hire-fill-how", [("people", waiting.into())])) } }
        (form.summary())
        form.flow.job-form method="post" action={ "/hire/" (number) "/fill" } {
            @if !offered.is_empty() {
                fieldset #hired {
                    legend { (language.say("hire-fill-who")) }
                    p.hint { (language.say("hire-fill-who-hint")) }
                    (form.at("hired"))
                    (ticks(&offered))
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
                a href={ "/hire/" (number) } { (language.say("hire-cancel")) }
            }
        }
    };
    Screen::with_form(title, JOBS, form, body)
}

pub(super) async fn fill(site: &Site, number: u64, mut form: Form) -> Outcome {
    let (message, offered) = (form.required("message"), offered(site, number).await?);
    let hired: Vec<String> = form.sent.all("hired").map(str::to_owned).collect();
    // Everybody who is not ticked is turned down for good, so an empty choice must be made expressly.
    if !offered.is_empty() && hired.is_empty() == form.sent.get("nobody").is_empty() {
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

pub(super) async fn reopen(site: &Site, number: u64) -> Outcome {
    site.client().hiring().reopen(number).await?;
    to_job(number)
}

pub(super) async fn copy(site: &Site, number: u64) -> Outcome {
    to_job(site.client().hiring().copy(number).await?.number)
}

pub(super) async fn show_delete(site: &Site, language: Language, number: u64) -> Outcome {
    let job = site.client().hiring().job(number).await?;
    let waiting = job.counts.contacted + job.counts.interested + job.counts.shortlist;
    let title = language.say("hire-delete");
    let body = html! {
        div.head { h1 { (title) ": " (job.title) } p { (language.say("hire-delete-how")) } }
        @if waiting > 0 && job.filled.is_none() {
            p.note.care {
                (language.with("hire-delete-waiting", [("people", waiting.into())])) " "
                a href={ "/hire/" (number) "/fill" } { (language.say("hire-filled")) }
            }
        }
        form.actions method="post" action={ "/hire/" (number) "/delete" } {
            button.main-action.grave { (title) }
            a href={ "/hire/" (number) } { (language.say("hire-cancel")) }
        }
    };
    Screen::of(title, JOBS, body)
}

pub(super) async fn delete(site: &Site, number: u64) -> Outcome {
    site.client().hiring().delete(number).await?;
    Ok(Answer::Go(JOBS.to_owned()))
}
