//! Setting up revocation: where on the school's website the status lists are published.

use maud::{Markup, html};

use super::{
    awarded,
    form::Form,
    recipients::PLACE,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{api::Error, client::issuer::status_lists::Health};

const HERE: &str = "/revocation";

/// Says what follows without revocation, and leads to its setup and from there to `back`. At a hub, it says what follows without a
/// website.
pub(super) async fn offer(site: &Site, language: Language, back: &str) -> Result<Markup, Error> {
    let (can_revoke, lacks_domain) = (site.can_revoke().await?, site.client().shares().lacks_domain().await?);
    Ok(html! {
        @if lacks_domain {
            p.note.care { (language.say("check-link-no-domain")) " " a href="/our-organisation" { (language.say("check-link-prove")) } }
        }
        @if !can_revoke {
            p.note.care {
                (language.say("revocation-without")) " "
                a href={ (HERE) "?back=" (back) } { (language.say("revocation-set-up")) }
            }
            p.hint { (language.say("check-link-none")) @if site.seat().is_none() { " " a href="/settings#hubs" { (language.say("check-link-join")) } } }
        }
    })
}

pub(super) async fn show(site: &Site, language: Language, asked: Sent) -> Outcome {
    draw(site, saved(site, language, asked)?, &[]).await
}

/// Asks the website for the lists.
pub(super) async fn check(site: &Site, language: Language, sent: Sent) -> Outcome {
    let health = site.client().issuer().check_published().await?;
    draw(site, saved(site, language, sent)?, &health).await
}

fn saved(site: &Site, language: Language, mut sent: Sent) -> Result<Form, Error> {
    sent.set("folder", site.home().config()?.issuer.status_url.unwrap_or_default());
    Ok(Form::of(language, sent))
}

fn shown(site: &Site, language: Language) -> Result<Shown, Error> {
    let url = site.home().config()?.issuer.status_url;
    let now = match &url {
        Some(url) => language.with("revocation-now-at", [("url", url.as_str().into())]),
        None => language.say("revocation-now-off"),
    };
    Ok(Shown::new().fact("folder", &url, now))
}

/// The screen that led here.
fn back(sent: &Sent) -> &str {
    sent.local_path("back").unwrap_or("/certificates")
}

async fn draw(site: &Site, form: Form, health: &[Health]) -> Outcome {
    let (language, is_set_up, back) = (form.language, site.has_status_lists()?, back(&form.sent));
    let title = language.say(if is_set_up { "revocation-title" } else { "revocation-set-up" });
    let is_served = site.is_served().await?;
    let origin = html! { input type="hidden" name="back" value=(back); };
    let check = html! { form.actions method="post" action={ (HERE) "/check" } { (origin) (awarded::check_button(language)) } };
    let body = html! {
        div.head { h1 { (title) } p { (language.say("revocation-how")) } }
        (form.summary())
        form.flow.class-form method="post" action=(HERE) {
            (origin)
            (shown(site, language)?)
            div.panel {
                @if is_set_up { p role="status" { (language.say("revocation-is-on")) } }
                @else { p { (language.say(if is_served { "revocation-served" } else { "revocation-without" })) } }
                p { (language.say("revocation-duty")) }
                (form.field("folder", "revocation-folder").hint("revocation-folder-hint").required())
                p.actions {
                    button.main-action[!is_set_up] { (language.say("revocation-save")) }
                    @if is_set_up { button.as-link name="do" value="stop" formnovalidate { (language.say("revocation-stop")) } }
                    @else { a href=(back) { (language.say("revocation-skip")) } }
                }
            }
        }
        (awarded::lists(site, language, health, &check).await?)
        @if is_set_up { p.actions { a.button.main-action href=(back) { (language.say("revocation-continue")) } } }
    };
    Screen::with_form(title, PLACE, &form, body)
}

pub(super) async fn save(site: &Site, language: Language, sent: Sent) -> Outcome {
    let mut form = Form::of(language, sent);
    form.check(&shown(site, language)?);
    let url = (form.sent.get("do") != "stop").then(|| form.required("folder"));
    if !form.has_faults() {
        match site.client().issuer().set_status_url(url.as_deref()).await {
            Ok(()) => {
                let back: String = form_urlencoded::byte_serialize(back(&form.sent).as_bytes()).collect();
                return Ok(Answer::Go(format!("{HERE}?back={back}")));
            }
            Err(error) => form.error(if url.is_some() { "folder" } else { "" }, &error),
        }
    }
    draw(site, form, &[]).await
}
