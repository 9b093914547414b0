//! A backup in the place of a home in which nothing was done yet: the first thing for whoever has used Knack before.

use maud::html;

use super::{
    sent::Sent,
    site::{Outcome, Screen, Site},
    words::Language,
};
use crate::api::{Code, Error, Exit};

pub(crate) async fn show(site: &Site, language: Language) -> Outcome {
    let is_blank = site.status().await?.blank;
    let title = language.say("restore");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("restore-how")) } }
        @if is_blank {
            form.panel method="post" action="/restore" enctype="multipart/form-data" {
                div.field { label for="file" { (language.say("restore-file")) } input #file name="file" type="file" required; }
                div.field {
                    label for="phrase" { (language.say("restore-phrase")) }
                    input #phrase name="phrase" type="password" required autocomplete="off";
                }
                p.actions { button.main-action { (language.say("restore-now")) } a href="/" { (language.say("not-now")) } }
            }
        } @else {
            div.note { strong { (language.say("restore-taken")) } p { (language.say("restore-taken-why")) } }
        }
    };
    Screen::of(title, "/", body)
}

/// Hands the backup to the program that runs the node, which begins anew with it.
pub(crate) async fn restore(site: &Site, language: Language, sent: Sent) -> Outcome {
    let Some(file) = sent.files.first() else {
        return Err(Error::new(Exit::Usage, "no file was chosen", "go back, and choose your backup"));
    };
    let staged = site.client().admin().stage(file.bytes.clone(), sent.verbatim("phrase")).await;
    // A fault of the form, not of the server.
    let plain = staged.map_err(|error| {
        match [Code::WRONG_PASSPHRASE, Code::NOT_A_BACKUP, Code::BACKUP_UNREADABLE].contains(&error.code) {
            true => Error { exit: Exit::Usage, ..error },
            false => error,
        }
    })?;
    if !site.restore(plain) {
        return Err(Error::new(Exit::Refused, "a backup is being restored", "wait for a moment"));
    }
    let title = language.say("restoring");
    let body = html! {
        div.done role="status" {
            h1 { (title) }
            p { (language.say("restoring-why")) }
            a.button href="/" data-wait { (language.say("leading-on")) }
        }
    };
    Screen::of(title, "/", body)
}
