//! Turning down the selected applicants with one message.

use knackmesh_protocol::limits::LETTER_TEXT_BYTES_MAX;
use maud::html;

use super::{
    JOBS,
    form::Form,
    marks, pipeline,
    site::{Answer, Outcome, Screen, Site},
    view::View,
    words::Translate,
};
use crate::{
    api::hiring::TurnDown,
    client::hiring::{Candidate, Stage},
    page::inquiry::{conversation::limit, templates},
};

pub(super) async fn show(site: &Site, number: u64, mut form: Form) -> Outcome {
    let template = templates::named(site, form.language, &form.language.say("template-decline")).await?;
    form.sent.set("message", template.map(|one| one.text).unwrap_or_default());
    screen(site, number, form).await
}

/// Whether somebody has an open conversation, and is not hired.
fn can_be_turned_down(one: &Candidate) -> bool {
    one.inquiry.is_some() && one.state.stage() != Stage::Closed && !one.is_hired()
}

async fn screen(site: &Site, number: u64, mut form: Form) -> Outcome {
    let (language, (chosen, _)) = (form.language, pipeline::chosen(site, number, &form.sent).await?);
    if chosen.is_empty() && !form.has_faults() {
        form.fault("", language.say("hire-select-somebody"));
        return pipeline::show(site, number, form).await;
    }
    let (people, left_out): (Vec<_>, Vec<_>) = chosen.into_iter().partition(can_be_turned_down);
    let (view, count) = (View { number, sent: &form.sent }, people.len());
    let title = match count {
        0 => language.say("applicants-turn-down"),
        _ => language.with("applicants-turn-down-title", [("people", count.into())]),
    };
    let labels = Vec::from_iter(people.iter().map(|one| marks::label(language, one)));
    let left_out = Vec::from_iter(left_out.iter().map(|one| marks::standing(language, one)));
    let ticks: Vec<_> = people.iter().map(|one| ("person", one.view.as_str())).collect();
    let body = html! {
        div.head { h1 { (title) } p { (language.say("applicants-turn-down-how")) } }
        (form.summary())
        @if !left_out.is_empty() { p.note.care { (language.with("applicants-left-out", [("who", left_out.join("; ").into())])) } }
        form.flow.job-form method="post" action={ "/hire/" (number) "/turn-down" } {
            (view.hidden(&[]))
            (marks::standings(language, &people))
            @for one in &people { input type="hidden" name="person" value=(one.view); }
            @if count > 0 { p { b { (language.say("hire-recipients")) ": " } (labels.join(", ")) } }
            (form.field("message", "hire-message").hint("applicants-turn-down-hint").lines(5).required())
            p.actions {
                @if count > 0 { button.main-action { (language.with("hire-send", [("people", count.into())])) } }
                a href=(view.address(&[], &ticks)) data-cancel { (language.say("hire-cancel")) }
            }
        }
    };
    Screen::with_form(title, JOBS, &form, body)
}

pub(super) async fn send(site: &Site, number: u64, mut form: Form) -> Outcome {
    let (message, (chosen, _)) =
        (form.required("message"), pipeline::chosen(site, number, &form.sent).await?);
    limit(&mut form, "message", LETTER_TEXT_BYTES_MAX);
    form.check(&marks::standings(form.language, &chosen));
    if !form.has_faults() {
        let people = form.sent.all("person").map(str::to_owned).collect();
        match site.client().call(TurnDown { number, people, message: Some(message) }).await {
            Ok(done) => {
                let told =
                    chosen.iter().filter(|one| one.inquiry.is_some_and(|own| done.ended.contains(&own)));
                let view = View { number, sent: &form.sent };
                return Ok(Answer::Go(view.address(&["page"], &[("told", &told.count().to_string())])));
            }
            Err(error) => form.error("", &error),
        }
    }
    screen(site, number, form).await
}
