//! Collect a certificate: its holder pastes the code.

use std::sync::{Mutex, PoisonError};

use maud::{Markup, html};

use super::{
    super::{frame, wallets::links},
    form::Form,
    parts::Names,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, issuer::pickup::SetCollection},
    client::{
        invitation::InvitationKind,
        issuer::{Collection, CollectionState},
        wallet::source::Fetching,
    },
    page::{admin::hubs, preferences::Preferences, profile::notifying},
};

const PLACE: &str = "/profile";

pub(crate) async fn show(site: &Site, form: Form) -> Outcome {
    let language = form.language;
    let title = language.say("collect-title");
    let is_linked = crate::system::is_browser() && !form.sent.get("code").is_empty() && !form.has_faults();
    let body = html! {
        div.head { h1 { (title) } p { (language.say(if is_linked { "app-collect-what" } else { "collect-how" })) } }
        (form.summary())
        (waiting(site, language).await?)
        form.flow.class-form method="post" action="/collect" {
            @if is_linked { input type="hidden" name="code" value=(form.sent.get("code")); }
            @else { (form.field("code", "collect-code").secret().lines(5).hint("collect-code-hint").required()) }
            button.main-action { (language.say("collect-now")) }
            p.hint { (language.say("collect-privacy")) }
        }
    };
    Screen::with_form(title, PLACE, &form, body)
}

/// The form with the text of an uploaded e-mail, since collecting contacts the school.
pub(crate) async fn confirm(site: &Site, language: Language, text: &str) -> Outcome {
    let mut form = Form::new(language);
    form.sent.set("code", text);
    show(site, form).await
}

/// Whether a text holds a link for a wallet and no collection code, which joins the school's network too.
pub(crate) fn is_for_wallets(text: &str) -> bool {
    matches!(InvitationKind::of(text), InvitationKind::Wallet { .. })
}

/// The link of a member list also makes her a member of its hub.
pub(super) async fn submit(site: &Site, mut form: Form) -> Outcome {
    let text = form.sent.get("code").to_owned();
    if InvitationKind::of(&text) == InvitationKind::Collection && !hubs::heed(site, &mut form, "code").await {
        return show(site, form).await;
    }
    collect(site, form.language, &text).await
}

/// Collects with the code in a text. A refusal returns the form with that text.
pub(crate) async fn collect(site: &Site, language: Language, text: &str) -> Outcome {
    if is_for_wallets(text) && crate::system::is_browser() {
        let mut form = Form::new(language);
        form.sent.set("code", text);
        form.fault("code", language.say("app-wallet-link"));
        return show(site, form).await;
    }
    if is_for_wallets(text) {
        return links::open(site, language, text).await;
    }
    match site.client().wallet().collect(text).await {
        Ok(collection) => go_on(site, &collection),
        Err(error) => {
            let mut form = Form::new(language);
            form.sent.set("code", text);
            form.error("code", &error);
            show(site, form).await
        }
    }
}

/// Leads to what became of an attempt.
fn go_on(site: &Site, collection: &Collection) -> Outcome {
    let next = format!("/collect/{}", collection.id);
    if collection.state == CollectionState::Waiting {
        Preferences::change(site.home(), |preferences| preferences.awaited.push(collection.id.clone()))?;
    }
    match collection.state {
        CollectionState::Waiting | CollectionState::Collected => notifying::after(site, "collecting", &next),
        _ => Ok(Answer::Go(next)),
    }
}

/// Takes the code that was sent to the certificate's address, or has it sent again.
pub(super) async fn prove(site: &Site, id: &str, mut form: Form) -> Outcome {
    let (client, typed) = (site.client(), form.sent.get("address-code").to_owned());
    let typed = Some(typed.as_str()).filter(|_| form.sent.get("again").is_empty());
    let error = match client.wallet().resume_collection(id, typed).await {
        Ok(Some(collection)) => return go_on(site, &collection),
        Ok(None) => return Ok(Answer::Go(format!("/collect/{id}"))),
        Err(error) => error,
    };
    let all = client.wallet().collections().await?;
    match all.iter().find(|one| one.id == id && error.code == Code::COLLECTION_ADDRESS_CODE) {
        Some(collection) => {
            form.error("address-code", &error);
            ask_for_code(collection, &form)
        }
        None => {
            form.error("code", &error);
            show(site, form).await
        }
    }
}

fn ask_for_code(collection: &Collection, form: &Form) -> Outcome {
    let (language, here) = (form.language, format!("/collect/{}", collection.id));
    let (title, address) =
        (language.say("collect-prove"), collection.code_sent_to.as_deref().unwrap_or_default());
    let body = html! {
        div.head { h1 { (title) } p { (language.with("collect-prove-why", [("address", address.into())])) } }
        (form.summary())
        form.flow.narrow method="post" action={ (here) "/code" } {
            (form.field("address-code", "collect-address-code").hint("collect-address-code-hint").complete("one-time-code").required())
            button.main-action { (language.say("collect-now")) }
        }
        p.hint { (language.say("collect-prove-help")) }
        div.actions {
            form method="post" action={ (here) "/code" } { button.as-link name="again" value="yes" { (language.say("collect-prove-again")) } }
            form method="post" action=(here) { (shown(language, collection)) button.as-link { (language.say("collect-give-up")) } }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

/// What became of a code.
pub(super) async fn result(site: &Site, language: Language, id: &str) -> Outcome {
    let all = site.client().wallet().collections().await?;
    let Some(collection) = all.into_iter().find(|one| one.id == id) else { return Ok(Answer::Nothing) };
    if collection.state == CollectionState::NeedsCode {
        let mut form = Form::new(language);
        collection.error.iter().for_each(|error| form.error("address-code", error));
        return ask_for_code(&collection, &form);
    }
    let title = language.say(match collection.state {
        CollectionState::Collected => "collect-done",
        CollectionState::Waiting if collection.at_hub => "collect-at-hub",
        CollectionState::Waiting => "collect-waiting",
        _ => "collect-refused",
    });
    let names = Names::read(site).await?;
    let issuer = collection
        .issuer
        .as_deref()
        .map(|did| names.stated(language, did, collection.issuer_name.as_deref()));
    let forget = |name: &str| html! { form method="post" action={ "/collect/" (id) } { (shown(language, &collection)) button.as-link { (language.say(name)) } } };
    let body = html! { div.flow #collection data-live="news" {
        @match collection.state {
            CollectionState::Collected => {
                div.done role="status" {
                    h1 { (title) }
                    p {
                        b { (collection.achievement.as_deref().unwrap_or_default()) }
                        @if let Some(name) = &issuer { " " (language.with("collect-from", [("name", name.as_str().into())])) }
                    }
                    p { (language.say("collect-done-next")) }
                }
                p.actions {
                    a.button.main-action href="/others-see" { (language.say("changes-review")) }
                    a href="/profile" { (language.say("collect-to-profile")) }
                }
            }
            CollectionState::Waiting => {
                div.head { h1 { (title) } p { (language.say(if collection.at_hub { "collect-at-hub-why" } else { "collect-waiting-why" })) } }
                div.actions {
                    a.button.main-action href="/profile" { (language.say("collect-to-profile")) }
                    a href={ "/collect/" (id) } { (language.say("collect-reload")) }
                    (forget("collect-give-up"))
                }
            }
            _ => {
                div.head { h1 { (title) } }
                @if let Some(error) = &collection.error { (frame::fault(language, error)) }
                (forget("collect-dismiss"))
            }
        }
    } };
    Screen::of(title, PLACE, body)
}

fn shown(language: Language, collection: &Collection) -> Shown {
    let is_collected = collection.state == CollectionState::Collected;
    let now = language.say(if is_collected { "collect-done" } else { note_on(collection.state) });
    Shown::new().fact("state", &collection.state, now)
}

/// She can paste the code again.
pub(super) async fn forget(site: &Site, language: Language, id: &str, sent: &Sent) -> Outcome {
    let all = site.client().wallet().collections().await?;
    all.iter()
        .find(|one| one.id == id)
        .map(|one| shown(language, one))
        .unwrap_or_default()
        .check(sent, language)?;
    site.client().call(SetCollection { id: id.to_owned(), kept: None }).await?;
    Ok(Answer::Go("/collect".to_owned()))
}

/// The button that asks issuers whether they have revoked a certificate.
pub(crate) fn refresh_offer(language: Language) -> Markup {
    html! {
        form.actions method="post" action="/badges/refresh" {
            button.slim { (language.say("collect-refresh")) }
            span.hint { (language.say("collect-refresh-why")) }
        }
    }
}

pub(super) async fn refresh(site: &Site, language: Language) -> Outcome {
    let failures = Mutex::new(Vec::new());
    let note = |event: Fetching<'_>| {
        let failure = match event {
            Fetching::Problem(reason) => reason.to_owned(),
            Fetching::Failed(error) => error.to_string(),
            _ => return,
        };
        failures.lock().unwrap_or_else(PoisonError::into_inner).push(failure);
    };
    site.client().wallet().fetch_updates().await?;
    site.client().wallet().refresh(&note).await?;
    let failures = failures.into_inner().unwrap_or_else(PoisonError::into_inner);
    if failures.is_empty() {
        return Ok(Answer::Go(format!("{PLACE}#certificates")));
    }
    let title = language.say("collect-refresh-failed");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("collect-refresh-failed-why")) } }
        (frame::technical(language, Some(&failures.join("; "))))
        p.actions { a.button.main-action href={ (PLACE) "#certificates" } { (language.say("collect-to-profile")) } }
    };
    Screen::of(title, PLACE, body)
}

/// A note for each code that waits for its issuer, or was refused meanwhile.
pub(crate) async fn waiting(site: &Site, language: Language) -> Result<Markup, Error> {
    let all = site.client().wallet().collections().await?;
    Ok(html! {
        @for one in all.iter().filter(|one| one.state != CollectionState::Collected) {
            @let said = note_on(one.state);
            p.note.care { a href={ "/collect/" (one.id) } { (language.say(said)) } }
        }
    })
}

fn note_on(state: CollectionState) -> &'static str {
    match state {
        CollectionState::Waiting => "collect-note-waiting",
        CollectionState::NeedsCode => "collect-note-code",
        _ => "collect-refused",
    }
}

/// For Home: the certificates that came after she had left.
pub(crate) async fn arrived(site: &Site, language: Language) -> Result<Markup, Error> {
    let (awaited, mut all) =
        (Preferences::read(site.home()).awaited, site.client().wallet().collections().await?);
    all.retain(|one| one.state == CollectionState::Collected && awaited.contains(&one.id));
    Ok(html! {
        @if !all.is_empty() {
            form.done method="post" action="/collected" {
                h2 { (language.say("collect-arrived")) }
                @for one in &all { input type="hidden" name="id" value=(one.id); p { (one.achievement.as_deref().unwrap_or_default()) } }
                p.actions {
                    button name="next" value="/portfolio" { (language.say("collect-share")) }
                    button.as-link name="next" value="/home" { (language.say("collect-seen")) }
                }
            }
        }
    })
}

pub(super) fn note_seen(site: &Site, sent: &Sent) -> Outcome {
    Preferences::change(site.home(), |preferences| {
        preferences.awaited.retain(|id| sent.all("id").all(|seen| seen != id))
    })?;
    Ok(Answer::Go(sent.local_path("next").unwrap_or("/home").to_owned()))
}
