//! Joining a network by an invitation, inviting others, and a backup of the home.

use std::{io::Read, time::Duration};

use maud::{Markup, html};

use super::{
    dates,
    parts::tag,
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::Language,
};
use crate::{
    api::{ConditionReport, Error, Exit, Reply, Request, StatusReport},
    backup,
    client::mismatch,
    network::check_entry,
    settings,
};

/// For how long the page waits for somebody to answer. The node goes on.
const PATIENCE: Duration = Duration::from_secs(5);
const POLL: Duration = Duration::from_millis(200);

/// What a line of an invitation begins with.
const COMMAND: &str = "knack join ";

/// How to get in, and how to let others in.
pub(super) fn show(language: Language, condition: &ConditionReport) -> Markup {
    let invitation = condition.network.as_ref().and_then(|network| network.invitation());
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
                @if let Some((_, addresses)) = invitation {
                    p { (language.say("invite")) }
                    p.raw #invite { (COMMAND) (addresses.join(" ")) }
                    button.slim type="button" data-copy="invite" data-done=(language.say("copied")) hidden { (language.say("invite-copy")) }
                }
            }
        }
    }
}

/// Joins by what somebody sent: addresses or a domain, with or without the command before them.
pub(super) async fn join(site: &Site, sent: &Sent) -> Outcome {
    let invitation = sent.get("invitation");
    let entries = invitation.strip_prefix(COMMAND).unwrap_or(invitation).split_whitespace().map(check_entry);
    let addresses = entries.collect::<Result<Vec<String>, _>>().map_err(|e| {
        Error::new(Exit::Usage, e.to_string(), "go back, and paste the whole line that you were sent")
    })?;
    let failed = |e: settings::SettingError| {
        Error::new(Exit::Failed, e.to_string(), "mend config.toml in the home, and join again")
    };
    settings::add_bootstrap(site.home(), &addresses).map_err(failed)?;
    site.ask(Request::Join { addresses }).await?;
    let connected = async {
        while site.status().await.is_ok_and(|status| status.peers == 0) {
            tokio::time::sleep(POLL).await;
        }
    };
    // Whoever does not answer in time is tried again, and the page says how it stands.
    let _ = tokio::time::timeout(PATIENCE, connected).await;
    Ok(Answer::Go("/settings#network".to_owned()))
}

/// When the last backup was made, and how to make one.
pub(super) fn offer(language: Language, status: &StatusReport) -> Markup {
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
pub(super) async fn backup(site: &Site, sent: &Sent) -> Outcome {
    let phrase = sent.get("phrase").to_owned();
    let wrong = |message: &str| Error::new(Exit::Usage, message, "go back, and write it twice");
    if phrase != sent.get("again") {
        return Err(wrong("the two passphrases differ"));
    }
    if backup::normalised(&phrase).chars().count() < backup::PASSPHRASE_CHARACTERS_MIN {
        return Err(wrong("the passphrase is too short"));
    }
    let Reply::Archived { path, .. } = site.ask(Request::Archive).await? else { return Err(mismatch()) };
    let sealed = site.work(move |_| {
        let sealed = seal(&path, phrase);
        // It is readable by whoever can read the home, and no longer.
        let _ = std::fs::remove_file(&path);
        sealed
    });
    let bytes = sealed
        .await?
        .map_err(|e| Error::new(Exit::Failed, e, "free some space on this computer, and try again"))?;
    let Reply::BackedUp = site.ask(Request::BackedUp).await? else { return Err(mismatch()) };
    Ok(Answer::File("application/octet-stream", "knack-backup.age".to_owned(), bytes))
}

fn seal(plain: &std::path::Path, phrase: String) -> Result<Vec<u8>, String> {
    let mut sealed = tempfile::NamedTempFile::new().map_err(|e| e.to_string())?;
    backup::seal(plain, sealed.as_file_mut(), phrase).map_err(|e| e.to_string())?;
    let mut bytes = Vec::new();
    sealed.reopen().and_then(|mut file| file.read_to_end(&mut bytes)).map_err(|e| e.to_string())?;
    Ok(bytes)
}
