//! Passphrases and recovery words: from a file, from the environment, or typed unseen.

use std::{
    fs,
    io::{self, IsTerminal, Read},
    path::Path,
};

use knackmesh_node::backup;
use knackmesh_protocol::key::SecretKey;

use crate::{
    api::{Error, Exit},
    files::encoding,
    mail::MailSettings,
    system,
};

/// The variable that has the passphrase, for scripts.
pub(super) const VARIABLE: &str = "KNACK_PASSPHRASE";

pub(super) const RECOVERY_SECRET: &str = "recovery secret";

/// The passphrase in `file`, in the environment, or as it is typed: twice, where it is `new`.
pub(super) fn passphrase(file: Option<&Path>, new: bool) -> Result<String, Error> {
    secret(file, "passphrase", new)
}

/// The same for one that exists, and that the user knows by this name.
pub(super) fn known_secret(file: Option<&Path>, name: &str) -> Result<String, Error> {
    secret(file, name, false)
}

fn secret(file: Option<&Path>, name: &str, new: bool) -> Result<String, Error> {
    let phrase = match (file, std::env::var(VARIABLE)) {
        (Some(file), _) => first_line(file, name)?,
        (None, Ok(phrase)) if !phrase.is_empty() => phrase,
        _ => {
            let phrase = typed(&format!("{name}: "), name)?;
            if new && typed("repeat it: ", name)? != phrase {
                return Err(Error::new(Exit::Usage, "the passphrases do not match", "try again"));
            }
            phrase
        }
    };
    Ok(phrase)
}

/// The settings with the relay's password from `file`, or as it is typed if the relay's user has none.
pub(super) fn relay_password(mail: MailSettings, file: Option<&Path>) -> Result<MailSettings, Error> {
    let hint = "write the relay as smtps://USER@HOST, and give the password with --smtp-password-file";
    let password = match file {
        Some(file) => first_line(file, "password")?,
        None if mail.lacks_password() => system::read_secret("the relay's password: ").map_err(|_| {
            Error::new(Exit::Usage, "there is no terminal to ask for the relay's password", hint)
        })?,
        None => return Ok(mail),
    };
    mail.with_password(&password).map_err(|e| Error::new(Exit::Usage, e.to_string(), hint))
}

fn first_line(file: &Path, secret: &str) -> Result<String, Error> {
    let refuse = |why: &str| {
        Error::new(
            Exit::Usage,
            format!("{}: {why}", file.display()),
            format!("name a file with the {secret}"),
        )
    };
    let text = String::from_utf8(fs::read(file).map_err(|e| refuse(&e.to_string()))?).or_else(|other| {
        // A guessed code page could seal the backup with letters that nobody typed.
        let decoded =
            encoding::decode(other.as_bytes(), None).ok().filter(|decoded| decoded.guessed.is_none());
        decoded.map(|decoded| decoded.text).ok_or_else(|| refuse("not UTF-8 or UTF-16 text"))
    })?;
    Ok(text.lines().next().unwrap_or_default().to_owned())
}

/// A line from the terminal, unseen.
fn typed(prompt: &str, name: &str) -> Result<String, Error> {
    system::read_secret(prompt).map_err(|_| {
        let hint = format!("give its file with --passphrase-file, or set {VARIABLE}");
        Error::new(Exit::Usage, format!("there is no terminal to ask for the {name}"), hint)
    })
}

/// The key that the words say, which are typed unseen or come on stdin.
pub(super) fn words(printed_by: &str) -> Result<SecretKey, Error> {
    let text = match io::stdin().is_terminal() {
        true => typed("the 24 words: ", "words")?,
        false => {
            let mut text = String::new();
            let read = io::stdin().take(4096).read_to_string(&mut text);
            read.map_err(|e| Error::new(Exit::Usage, format!("stdin: {e}"), "write the 24 words to it"))?;
            text
        }
    };
    backup::root(&text).map_err(|e| {
        Error::new(
            Exit::Usage,
            e.to_string(),
            format!("enter all 24 words in order, as `{printed_by}` printed them"),
        )
    })
}
