//! A backup of the home, as a download.

use maud::{Markup, html};

use super::{
    dates,
    form::Form,
    parts::tag,
    settings,
    site::{Answer, Outcome, Site},
};
use crate::{
    api::{Code, StatusReport},
    clock::now,
    words::Translate,
};

pub(super) fn section(form: &Form, status: &StatusReport) -> Markup {
    let language = form.language;
    let day = status.backed_up.map(|at| dates::day(language, at));
    let is_of_today = day == Some(dates::day(language, now()));
    html! {
        section #backup {
            h2 { (language.say("backup")) }
            form.panel.flow method="post" action="/backup" data-outdates=[(!is_of_today).then_some("/settings")] {
                p #backup-state data-live="download" {
                    @match &day {
                        Some(day) => { (tag("good", &language.with("backup-at", [("at", day.as_str().into())]))) }
                        None => { (tag("care", &language.say("backup-none"))) }
                    }
                }
                p { (language.say("backup-why")) }
                (form.field("phrase", "backup-phrase").hint("backup-phrase-hint").kind("password").required())
                (form.field("again", "backup-again").kind("password").required())
                button { (language.say("backup-save")) }
                p.hint { (language.say("backup-hint")) }
                @if status.blank { p { a href="/restore" { (language.say("restore")) } } }
            }
        }
    }
}

/// The whole home in one encrypted file.
pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    if form.sent.get("phrase") == form.sent.get("again") {
        let saved = site.client().admin().backup_bytes(form.sent.verbatim("phrase")).await;
        match saved {
            Ok((bytes, report)) => {
                // A download shows nothing but its name.
                let name = if report.lost_cvs.is_empty() {
                    "knack-backup.age"
                } else {
                    "knack-backup-without-damaged-cvs.age"
                };
                return Ok(Answer::File("application/octet-stream", name.to_owned(), bytes));
            }
            Err(error) => {
                form.error(if error.code == Code::PASSPHRASE_TOO_SHORT { "phrase" } else { "" }, &error)
            }
        }
    } else {
        form.fault("again", form.language.say("backup-differ"));
    }
    settings::show(site, form).await
}
