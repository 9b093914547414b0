//! Turning down the selected applicants with one message.

use knackmesh_protocol::limits::LETTER_TEXT_BYTES_MAX;
use maud::html;

use super::{
    JOBS,
    form::Form,
    pipeline,
    site::{Answer, Outcome, Screen, Site},
    view::View,
    words::Translate,
};
use crate::{
    api::hiring::TurnDown,
    client::hiring::Stage,
    page::inquiry::{conversation::limit, templates},
};

pub(super) async fn show(site: &Site, number: u64, mut form: Form) -> Outcome {
    let template = templates::named(site, form.language, &form.language.say("template-decline")).await?;
    form.sent.set("message", template.map(|one| one.text).unwrap_or_default());
    screen(site, number, form).await
}

async fn screen(site: &Site, number: u64, mut form: Form) -> Outcome {
    let language = form.language;
    let (mut people, _) = pipeline::chosen(site, number, &form.sent).await?;
    people.retain(|one| one.inquiry.is_some() && one.state.stage() != Stage::Closed);
    if people.is_empty() {
        form.fault("", language.say("hire-select-somebody"));
        return pipeline::show(site, number, form).await;
    }
    let (view, count) = (View { number, sent: &form.sent }, people.len());
    let title = language.with("applicants-turn-down-title", [("people", count.into())]);
    let labels: Vec<String> = people.iter().map(|one| super::marks::label(language, one)).collect();
    let ticks: Vec<_> = people.iter().map(|one| ("person", one.view.as_str())).collect();
    let body = html! {
        div.head { h1 { (title) } p { (language.say("applicants-turn-down-how")) } }
        (form.summary())
        form.flow.job-form method="post" action={ "/hire/" (number) "/turn-down" } {
            (view.hidden(&[]))
            @for one in &people { input type="hidden" name="person" value=(one.view); }
            p { b { (language.say("hire-recipients")) ": " } (labels.join(", ")) }
            (form.field("message", "hire-message").hint("applicants-turn-down-hint").lines(5).required())
            p.actions {
                button.main-action { (language.with("hire-send", [("people", count.into())])) }
                a href=(view.address(&[], &ticks)) { (language.say("hire-cancel")) }
            }
        }
    };
    Screen::with_form(title, JOBS, &form, body)
}

pub(super) async fn send(site: &Site, number: u64, mut form: Form) -> Outcome {
    let (message, people): (_, Vec<_>) =
        (form.required("message"), form.sent.all("person").map(str::to_owned).collect());
    limit(&mut form, "message", LETTER_TEXT_BYTES_MAX);
    if !form.has_faults() {
        let count = people.len().to_string();
        match site.client().call(TurnDown { number, people, message: Some(message) }).await {
            Ok(_) => {
                return Ok(Answer::Go(
                    View { number, sent: &form.sent }.address(&["page"], &[("told", &count)]),
                ));
            }
            Err(error) => form.error("", &error),
        }
    }
    screen(site, number, form).await
}
