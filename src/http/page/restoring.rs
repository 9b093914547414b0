//! A backup in the place of a home in which nothing was done yet: the first thing for whoever has used Knack before.

use maud::html;
use tempfile::NamedTempFile;

use super::{
    sent::Sent,
    site::{Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit},
    backup::{self, BackupError},
    home::Home,
};

pub(super) async fn show(site: &Site, language: Language) -> Outcome {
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

/// Decrypts a backup into the home's folder.
fn open(home: &Home, sealed: &[u8], phrase: String) -> Result<NamedTempFile, Error> {
    let room =
        |e: std::io::Error| Error::new(Exit::Failed, e.to_string(), "free some space on this computer");
    let mut file = NamedTempFile::new_in(home.dir()).map_err(room)?;
    std::io::Write::write_all(&mut file, sealed).map_err(room)?;
    let mut plain = tempfile::Builder::new().prefix("restoring-").tempfile_in(home.dir()).map_err(room)?;
    backup::open(file.path(), plain.as_file_mut(), phrase).map_err(|e| {
        let hint = match &e {
            BackupError::Passphrase => "go back, and try again; without the passphrase nobody can read it",
            BackupError::Io(_) => "free some space on this computer, and try again",
            _ => "go back, and choose a file that Knack saved as a backup",
        };
        Error::new(Exit::Usage, e.to_string(), hint)
    })?;
    Ok(plain)
}

/// Hands the backup to the program that runs the node, which begins anew with it.
pub(super) async fn restore(site: &Site, language: Language, sent: Sent) -> Outcome {
    if !site.status().await?.blank {
        let message = "this home has been used already";
        return Err(Error::new(
            Exit::Refused,
            message,
            "restore the backup into a new home: `knack restore`",
        ));
    }
    let plain = site
        .work(move |site| match sent.files.first() {
            Some(file) => open(site.home(), &file.bytes, sent.verbatim("phrase").to_owned()),
            None => Err(Error::new(Exit::Usage, "no file was chosen", "go back, and choose your backup")),
        })
        .await??;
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
