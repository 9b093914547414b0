//! What a new hub's trial lacks, and the test e-mail whose code it waits for.

use knackmesh_protocol::{hub::rules::Safeguard, limits::HUB_TRIAL_ACCOUNTS_MAX};
use maud::{Markup, html};

use super::{Answer, Form, Outcome, Page, Translate, overview};
use crate::{
    api::{
        Error,
        hub::{ProveMail, operation::HubStatus},
    },
    page::parts::copyable,
};

/// How many things the trial needs from the operator. The hub reads a backup back by itself.
pub(super) fn tasks(page: &Page, status: &HubStatus) -> Result<usize, Error> {
    let has_backup = page.console().settings()?.has(Safeguard::Backup);
    Ok(status.trial_lacks.iter().filter(|one| **one != Safeguard::Backup || !has_backup).count())
}

/// Nothing once the trial is over.
pub(super) fn section(page: &Page, status: &HubStatus, form: &Form) -> Result<Markup, Error> {
    if status.trial_lacks.is_empty() {
        return Ok(Markup::default());
    }
    let settings = page.console().settings()?;
    let unset =
        Vec::from_iter(status.trial_lacks.iter().filter(|one| !settings.has(**one)).map(|one| one.name()));
    let counts = [("n", status.mailboxes.into()), ("most", HUB_TRIAL_ACCOUNTS_MAX.into())];
    Ok(html! {
        section.box #trial {
            h2 { (page.say("console-trial")) }
            div.pad.flow {
                p { (page.language.with("console-trial-why", counts)) }
                ul {
                    @for one in &status.trial_lacks {
                        @let ending = if settings.has(*one) { "" } else { "-unset" };
                        li { (page.say(&format!("console-trial-{}{ending}", one.name()))) }
                    }
                }
                @if status.trial_lacks.contains(&Safeguard::Mail) && settings.mail.is_some() {
                    (test_mail_button(page, form))
                    form.flow.narrow method="post" action="/console/trial" {
                        (form.field("trial-code", "console-trial-code").complete("one-time-code").required())
                        button { (page.say("console-trial-confirm")) }
                    }
                }
                @if !unset.is_empty() {
                    @let command = page.hub.hub().command(&["trial", "--without", &unset.join(",")])?;
                    details {
                        summary { (page.say("console-trial-decline")) }
                        div.flow {
                            p { (page.say("console-trial-decline-how")) }
                            (copyable(page.language, "command-decline", &command, "console-command-copy"))
                        }
                    }
                }
            }
        }
    })
}

pub(super) fn test_mail_button(page: &Page, form: &Form) -> Markup {
    html! {
        form.test-mail method="post" action="/console/test-mail" {
            button.slim { (page.say("console-test-mail")) }
            @if form.sent.get("mailed") == "yes" { p role="status" { (page.say("console-test-mail-sent")) } }
        }
    }
}

pub(super) async fn confirm(page: Page, mut form: Form) -> Outcome {
    let code = form.required("trial-code");
    if !form.has_faults() {
        match page.hub.call(ProveMail { code: code.clone() }).await {
            Ok(()) => return Ok(Answer::Go("/console".to_owned())),
            Err(error) => form.error("trial-code", &error),
        }
    }
    overview::show(page, form).await
}
