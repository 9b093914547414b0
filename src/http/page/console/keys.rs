//! Approving the replacement of an organisation's key.

use axum::response::IntoResponse;
use knackmesh_protocol::{hub::moderation::OrganisationRecord, key::Did};
use maud::{Markup, html};

use super::{Answer, Form, Outcome, Page, Screen, Shown, Translate, concluded, organisations};
use crate::{
    api::Error,
    client::key_replacement::{KEY_PATH, KeyRequest},
    client::partial::Partial,
    page::frame,
};

const HERE: &str = "/console/key";

pub(super) fn address(did: &Did) -> String {
    format!(
        "{HERE}?{}",
        form_urlencoded::Serializer::new(String::new()).append_pair("did", did.as_str()).finish()
    )
}

fn summary(page: &Page, request: &KeyRequest) -> Markup {
    html! { (page.say(if request.is_lost { "key-lost" } else { "key-stolen" })) " · "
    @if request.by.is_empty() { (page.say("console-at-server")) } @else { (page.say("console-key-asked-by")) " " bdi { (request.by) } } }
}

pub(super) async fn rows(page: &Page) -> Result<Vec<Markup>, Error> {
    let (hosting, mut rows) = (page.hub.hosting(), Vec::new());
    for (hosted, request) in hosting.key_requests().await? {
        // The health checks report a workspace whose keys cannot be read.
        if let Some(did) = hosting.did_of(&hosted.id).await.or_log("a workspace's keys") {
            rows.push(page.row(&hosted.name, summary(page, &request), Some(request.at), &address(&did)));
        }
    }
    Ok(rows)
}

fn shown(page: &Page, known: Option<&OrganisationRecord>, request: Option<&KeyRequest>) -> Shown {
    let now = page.say(match request {
        Some(_) => "console-key-now-asked",
        None if known.is_some() => "console-key-now-unasked",
        None => "console-did-replace_key",
    });
    organisations::shown_organisation(page, known, "").fact(
        "request",
        &request.map(|one| (one.at, one.is_lost)),
        now,
    )
}

pub(super) async fn show(page: Page, form: Form) -> Outcome {
    let Some(known) = page.console().organisation(form.sent.get("did")).await? else {
        return Ok(Answer::Go(organisations::PLACE.to_owned()));
    };
    let hosted = page.hub.hosting().workspace_of(&known.did).await?.map(|(hosted, _)| hosted);
    let request = hosted.as_ref().and_then(|one| one.key_request.as_ref());
    let (owners, exposed) =
        page.hub.hosting().owners_of(&known.did).await.or_log("a workspace's owners").unwrap_or_default();
    let actions = &["key_stolen", "key_lost", "key_keep"][..2 + usize::from(request.is_some())];
    let fields = html! {
        input type="hidden" name="did" value=(known.did);
        (shown(&page, Some(&known), request))
        @if hosted.as_ref().is_none_or(|one| one.leaving.is_some()) { (form.field("code", "console-key-code").secret().hint("console-key-code-hint")) }
    };
    let body = html! { div.cols {
        section.box { h2 { (page.say("console-known")) } div.pad.flow {
            @if let Some(request) = request { p { b { (summary(&page, request)) } } }
            @for (id, names) in [("console-key-owners", &owners), ("console-key-exposed", &exposed)] {
                @if !names.is_empty() { p { (page.say(id)) " " bdi { (names.join(", ")) } } }
            }
            (organisations::about(&page, &known.did, None).await?)
            p.note.care { (page.say("console-key-check")) }
            p { (page.say("key-effects")) }
            @if hosted.is_some() && page.console().settings()?.mail.is_none() {
                p { (page.say("console-key-no-mail")) } pre.raw { "knack hub workspace owner ID EMAIL\nknack hub console" }
            } } }
        (page.decision(&form, HERE, actions, fields))
    } };
    let title = page.language.with("console-key-title", [("name", known.name.as_str().into())]);
    page.screen(title, organisations::PLACE, &form, body).await
}

pub(super) async fn decide(page: Page, mut form: Form) -> Outcome {
    let (hosting, did) = (page.hub.hosting(), page.console().did_of(form.sent.get("did")).await?);
    let known = page.console().organisation(did.as_str()).await?;
    let request = hosting.workspace_of(&did).await?.and_then(|(hosted, _)| hosted.key_request);
    // A replaced key has no screen.
    shown(&page, known.as_ref(), request.as_ref()).check(&form.sent, page.language)?;
    let (sent, reason) = (&form.sent, form.sent.get("reason"));
    let signs_out = page.site.home().keys()?.root.did() == did && sent.get("do") != "key_keep";
    let decided = match sent.get("do") {
        "key_keep" => hosting.decline_key(&page.by, &did, reason).await,
        action @ ("key_stolen" | "key_lost") => {
            hosting.replace_key(&page.by, &did, sent.get("code"), action == "key_lost", reason).await
        }
        _ => return Ok(Answer::Nothing),
    };
    match decided {
        // The console's own workspace is restarting.
        Ok(_) if signs_out => {
            let title = page.say("key-done");
            let body = html! { div.done role="status" { h1 { (title) } p { a href=(KEY_PATH) { (page.say("console-key-sign-in")) } } } };
            let screen = Screen { title, place: Screen::NO_MENU, body };
            Ok(Answer::Response(frame::outside(page.language, KEY_PATH, &screen).into_response()))
        }
        Ok(_) => Ok(concluded(decided, organisations::PLACE, &mut form).unwrap_or(Answer::Nothing)),
        Err(error) => {
            super::refuse(&mut form, &error);
            show(page, form).await
        }
    }
}
