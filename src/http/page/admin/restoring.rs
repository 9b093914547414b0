//! A backup in the place of a home in which nothing was done yet: the first thing for whoever has used Knack before.

use maud::html;

use super::{
    form::Form,
    parts::file_field,
    site::{Outcome, Screen, Site},
};
use crate::{api::Code, words::Translate};

pub(super) async fn show(site: &Site, form: Form) -> Outcome {
    let (language, is_blank) = (form.language, site.status().await?.blank);
    let title = language.say("restore");
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        @if is_blank {
            form.panel.flow method="post" action="/restore" enctype="multipart/form-data" {
                p { (language.say("restore-how")) }
                (file_field(&form, "file", "restore-file", "", false))
                (form.field("phrase", "backup-phrase").kind("password").required())
                p.actions { button.main-action { (language.say("restore-now")) } a href="/" { (language.say("not-now")) } }
            }
            form.panel.flow method="post" action="/restore" {
                h2 { (language.say("app-move-here")) }
                (form.field("link", "app-move-link").secret().hint("app-move-then").required())
                button { (language.say("app-move-now")) }
            }
        } @else {
            div.note {
                strong { (language.say("restore-taken")) }
                p { (language.say("advice-home-not-blank")) }
                details { summary { (language.say("specialists")) } p.raw { "knack --home DIR node restore FILE" } }
            }
        }
    };
    Screen::with_form(title, "/settings", &form, body)
}

/// Hands the backup to the program that runs the node, which begins anew with it.
pub(super) async fn restore(site: &Site, mut form: Form) -> Outcome {
    let language = form.language;
    match form.sent.files.pop() {
        None if !form.sent.get("link").is_empty() => {
            match site.client().admin().stage_from_phone(form.sent.get("link")).await {
                Ok(plain) => _ = site.restore(plain),
                Err(error) => form.error("link", &error),
            }
        }
        None => form.fault("file", language.say("choose-file")),
        Some(file) => {
            let staged = site.client().admin().stage(file.bytes, form.sent.verbatim("phrase")).await;
            match staged.map(|plain| site.restore(plain)) {
                Ok(true) => {}
                Ok(false) => form.fault("", language.say("restoring")),
                Err(error) if error.code == Code::WRONG_PASSPHRASE => form.error("phrase", &error),
                Err(error) if error.code == Code::HOME_NOT_BLANK => form.error("", &error),
                Err(error) => form.error("file", &error),
            }
        }
    }
    if form.has_faults() {
        return show(site, form).await;
    }
    let title = language.say("restoring");
    let body = html! {
        div.done role="status" {
            h1 { (title) }
            p { (language.say("restoring-why")) }
            a.button href="/" data-wait { (language.say("leading-on")) }
        }
    };
    Screen::of(title, Screen::NO_MENU, body)
}
