//! What a stranger can do with a hub's cards: invite one to apply, or ask that hub to confirm him.

use knackmesh_protocol::{id::NodeId, key::PublicKey, text::shown};
use maud::{Markup, html};

use super::{
    form::Form,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};

const PLACE: &str = "/find";

/// The link beside a card. `hub` and `card` are a peer id and a DID, which need no escaping.
pub(super) fn link(language: Language, hub: &str, card: &str) -> Markup {
    html! { a.button.slim href={ "/cards/invite?hub=" (hub) "&card=" (card) } { (language.say("card-invite")) } }
}

/// The link beside a hub.
pub(super) fn confirmation_link(language: Language, hub: &str) -> Markup {
    html! { p { a href={ "/cards/hub?hub=" (hub) } { (language.say("card-ask")) } } }
}

fn target(form: &Form) -> Option<(NodeId, PublicKey)> {
    Some((form.sent.get("hub").parse().ok()?, form.sent.get("card").parse().ok()?))
}

pub(super) async fn show(site: &Site, form: &Form) -> Outcome {
    let Some((hub, card)) = target(form) else { return Ok(Answer::Go(PLACE.to_owned())) };
    let (language, mut jobs) = (form.language, site.client().jobs().own_postings().await?);
    jobs.retain(|own| own.is_job);
    let title = language.say("card-invite");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("card-invite-how")) } }
        (form.summary())
        @if !form.sent.get("sent").is_empty() {
            p.note role="status" { (language.say("card-invited")) }
            p { a href=(PLACE) { (language.say("card-search-again")) } }
        } @else if jobs.is_empty() {
            p.note { (language.say("card-no-job")) " " a href="/hire" { (language.say("card-post-job")) } }
        } @else {
            form.flow.narrow method="post" action="/cards/invite" {
                input type="hidden" name="hub" value=(hub);
                input type="hidden" name="card" value=(card);
                (form.field("posting", "card-job").options(jobs.iter().map(|job| (job.key.to_string(), shown(&job.title)))))
                button.main-action { (language.say("card-send")) }
            }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

/// A posting keeps its key when it is edited, and a repeat changes nothing.
pub(super) async fn send(site: &Site, mut form: Form) -> Outcome {
    if let (Some((hub, card)), Ok(posting)) = (target(&form), form.sent.get("posting").parse::<PublicKey>()) {
        match site.client().jobs().invite_card(hub.clone(), card, posting).await {
            Ok(()) => return Ok(Answer::Go(format!("/cards/invite?hub={hub}&card={card}&sent=1"))),
            Err(error) => form.error("", &error),
        }
    }
    show(site, &form).await
}

pub(super) async fn show_hub(site: &Site, form: &Form) -> Outcome {
    let Ok(hub) = form.sent.get("hub").parse::<NodeId>() else { return Ok(Answer::Go(PLACE.to_owned())) };
    let (language, hub) = (form.language, site.client().hub().hiring_contact(hub).await?);
    let title = language.say("card-ask");
    let body = html! {
        div.head { h1 { (title) } p { (language.with("card-ask-how", [("hub", hub.name.as_str().into())])) } }
        @if let Some(url) = &hub.form {
            p { a.button.main-action href=(url) rel="noreferrer" { (language.say("card-ask-form")) } " " span.soft { (url) } }
        }
        @if !hub.contact.is_empty() {
            p { (language.with("card-ask-contact", [("contact", hub.contact.as_str().into())])) }
        } @else if hub.form.is_none() {
            p.note { (language.say("card-ask-nobody")) }
        }
        p { (language.say("card-ask-then")) " " a href="/employer-hubs" { (language.say("employer-hubs-title")) } }
    };
    Screen::with_form(title, PLACE, form, body)
}
