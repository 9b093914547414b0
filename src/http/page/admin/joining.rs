//! Joining a network by an invitation, inviting others, and a backup of the home.

use maud::{Markup, html};

use super::{
    dates,
    parts::tag,
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::Language,
};
use crate::{
    api::{ConditionReport, Error, Exit, StatusReport},
    backup,
    client::admin::InviteReport,
};

/// How to get in, and how to let others in.
pub(crate) fn show(language: Language, condition: &ConditionReport) -> Markup {
    let invitation = condition.network.as_ref().and_then(InviteReport::of);
    html! {
        section #join {
            h2 { (language.say("join")) }
            div.panel {
                form.line.two method="post" action="/join" {
                    div.field {
                        label for="invitation" { (language.say("join-by")) }
                        input #invitation name="invitation" required autocomplete="off" aria-describedby="join-hint";
                    }
                    button { (language.say("join-now")) }
                }
                p.hint #join-hint { (language.say("join-hint")) }
                @if let Some(invitation) = invitation {
                    p { (language.say("invite")) }
                    p.raw #invite { (invitation.invite) }
                    button.slim type="button" data-copy="invite" data-done=(language.say("copied")) hidden { (language.say("invite-copy")) }
                }
            }
        }
    }
}

/// Joins by what somebody sent: addresses or a domain, with or without the command before them.
pub(crate) async fn join(site: &Site, sent: &Sent) -> Outcome {
    site.client().admin().join(sent.get("invitation")).await?;
    Ok(Answer::Go("/settings#network".to_owned()))
}

/// When the last backup was made, and how to make one.
pub(crate) fn offer(language: Language, status: &StatusReport) -> Markup {
    html! {
        section #backup {
            h2 { (language.say("backup")) }
            div.panel {
                @match status.backed_up {
                    Some(at) => { p { (tag("good", &language.with("backup-at", [("at", dates::day(language, at).into())]))) } }
                    None => { p { (tag("care", &language.say("backup-none"))) } }
                }
                p { (language.say("backup-why")) }
                form.line method="post" action="/backup" {
                    div.field {
                        label for="phrase" { (language.say("backup-phrase")) }
                        input #phrase name="phrase" type="password" required minlength=(backup::PASSPHRASE_CHARACTERS_MIN) autocomplete="new-password";
                    }
                    div.field {
                        label for="again" { (language.say("backup-again")) }
                        input #again name="again" type="password" required autocomplete="new-password";
                    }
                    button { (language.say("backup-save")) }
                }
                p.hint { (language.say("backup-hint")) }
            }
        }
    }
}

/// The whole home in one encrypted file, for the browser to save.
pub(crate) async fn backup(site: &Site, sent: &Sent) -> Outcome {
    if sent.get("phrase") != sent.get("again") {
        return Err(Error::new(Exit::Usage, "the two passphrases differ", "go back, and write it twice"));
    }
    let bytes = site.client().admin().backup_bytes(sent.verbatim("phrase")).await?;
    Ok(Answer::File("application/octet-stream", "knack-backup.age".to_owned(), bytes))
}
