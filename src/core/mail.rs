//! Sending e-mail through the operator's SMTP relay or a command: the only place that knows lettre.

use std::{
    io::Write,
    net::IpAddr,
    process::{Command, Stdio},
    time::Duration,
};

use lettre::{Address, SmtpTransport, Transport, address::Envelope};
use mail_builder::{MessageBuilder, headers::raw::Raw};
use serde::{Deserialize, Serialize};

/// How long the relay may take over each step.
const TIMEOUT: Duration = Duration::from_secs(20);

/// What `hub.toml` says under `[mail]`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
#[non_exhaustive]
pub struct MailSettings {
    /// The sender's address.
    pub from: String,
    /// The relay: `smtps://USER:PASSWORD@HOST`, `smtp://USER:PASSWORD@HOST?tls=required`, or `smtp://localhost`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub smtp: Option<String>,
    /// Instead of a relay: a program and its arguments, which reads the message on standard input, as `sendmail -t` does.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub command: Vec<String>,
}

/// Why an e-mail was not sent.
#[derive(Debug, thiserror::Error)]
pub(crate) enum MailError {
    #[error("the mail settings: {0}")]
    Settings(String),
    #[error("the recipient is not an e-mail address")]
    Recipient,
    /// The text may name the recipient, so it belongs in no log.
    #[error("the mail relay refused the message: {0}")]
    Refused(String),
    #[error("the mail relay was not reached: {0}")]
    Unreachable(String),
}

/// A message in plain text.
pub(crate) struct Mail {
    pub to: String,
    pub subject: String,
    pub text: String,
}

impl MailSettings {
    /// Sending through a relay.
    pub fn smtp(url: String, from: String) -> Self {
        MailSettings { from, smtp: Some(url), command: Vec::new() }
    }

    /// Whether the settings are complete. Nothing is contacted.
    pub(crate) fn validate(&self) -> Result<(), MailError> {
        self.sender()?;
        self.relay().map(drop)
    }

    /// Connects to the relay and logs in, without sending. Blocks.
    pub(crate) fn probe(&self) -> Result<(), MailError> {
        self.sender()?;
        match self.relay()?.map(|relay| relay.test_connection()) {
            Some(Err(error)) => Err(failure(&error)),
            Some(Ok(false)) => Err(MailError::Unreachable("it closed the connection".to_owned())),
            Some(Ok(true)) | None => Ok(()),
        }
    }

    /// Hands a message over. Blocks.
    pub(crate) fn send(&self, mail: &Mail) -> Result<(), MailError> {
        let (from, to) = (self.sender()?, mail.to.parse::<Address>().map_err(|_| MailError::Recipient)?);
        let unique = getrandom::u64().map_err(|e| MailError::Unreachable(e.to_string()))?;
        let message = MessageBuilder::new()
            .from(from.to_string())
            .to(to.to_string())
            .message_id(format!("{unique:016x}@{}", from.domain()))
            .subject(mail.subject.as_str())
            // Keeps out-of-office replies away (RFC 3834).
            .header("Auto-Submitted", Raw::new("auto-generated"))
            .text_body(mail.text.as_str())
            .write_to_vec()
            .map_err(|e| MailError::Settings(e.to_string()))?;
        let Some(relay) = self.relay()? else { return self.pipe(&message) };
        let envelope = Envelope::new(Some(from), vec![to]).map_err(|_| MailError::Recipient)?;
        relay.send_raw(&envelope, &message).map(drop).map_err(|error| failure(&error))
    }

    fn sender(&self) -> Result<Address, MailError> {
        self.from.parse().map_err(|_| MailError::Settings("`from` is not an e-mail address".to_owned()))
    }

    /// `None` where a command sends.
    fn relay(&self) -> Result<Option<SmtpTransport>, MailError> {
        let wrong = |cause: &str| MailError::Settings(cause.to_owned());
        match (&self.smtp, self.command.is_empty()) {
            (None, false) => Ok(None),
            (Some(url), true) if exposes_password(url) => {
                Err(wrong("the password would travel unencrypted; use smtps:// or add ?tls=required"))
            }
            (Some(url), true) => {
                let relay = SmtpTransport::from_url(url).map_err(|e| wrong(&format!("`smtp`: {e}")))?;
                Ok(Some(relay.timeout(Some(TIMEOUT)).build()))
            }
            _ => Err(wrong("set either `smtp` or `command`")),
        }
    }

    /// The recipient is in the message alone, never among the arguments.
    fn pipe(&self, message: &[u8]) -> Result<(), MailError> {
        let [program, arguments @ ..] = self.command.as_slice() else {
            return Err(MailError::Settings("`command` is empty".to_owned()));
        };
        let failed = |e: std::io::Error| MailError::Unreachable(format!("{program}: {e}"));
        let mut child = Command::new(program)
            .args(arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .spawn()
            .map_err(failed)?;
        let written = child.stdin.take().map_or(Ok(()), |mut input| input.write_all(message));
        let status = child.wait().map_err(failed)?;
        if status.success() {
            written.map_err(failed)
        } else {
            Err(MailError::Refused(format!("{program}: {status}")))
        }
    }
}

fn failure(error: &lettre::transport::smtp::Error) -> MailError {
    if error.is_permanent() || error.is_transient() {
        MailError::Refused(error.to_string())
    } else {
        MailError::Unreachable(error.to_string())
    }
}

/// Whether a relay's URL would send a login to another machine without insisting on TLS.
fn exposes_password(url: &str) -> bool {
    let url = url.trim().to_ascii_lowercase();
    let Some((_, place)) = url.strip_prefix("smtp://").and_then(|rest| rest.rsplit_once('@')) else {
        return false;
    };
    let host = match place.strip_prefix('[') {
        Some(bracketed) => bracketed.split(']').next(),
        None => place.split([':', '/', '?']).next(),
    };
    let is_local =
        |host: &str| host == "localhost" || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback());
    !host.is_some_and(is_local) && !place.ends_with("?tls=required")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_leaves_the_machine_only_over_tls() {
        for (url, is_valid) in [
            ("smtps://hub:secret@mail.example", true),
            ("smtp://hub:secret@mail.example?tls=required", true),
            ("smtp://hub:secret@127.0.0.1:2525", true),
            ("smtp://hub:secret@[::1]:2525", true),
            ("smtp://mail.example", true),
            ("smtp://hub:secret@mail.example", false),
            ("SMTP://hub:secret@mail.example:587?tls=opportunistic", false),
            ("smtp://hub:secret@localhost.example", false),
            ("mail.example", false),
        ] {
            let settings = MailSettings::smtp(url.to_owned(), "hub@guild.example".to_owned());
            assert_eq!(settings.validate().is_ok(), is_valid, "{url}");
        }
    }

    #[test]
    fn a_recipient_cannot_add_a_header() {
        let settings = MailSettings::smtp("smtp://127.0.0.1:1".to_owned(), "hub@guild.example".to_owned());
        let to = "a@example.org\r\nBcc: b@example.org".to_owned();
        let sent = settings.send(&Mail { to, subject: String::new(), text: String::new() });
        assert!(matches!(sent, Err(MailError::Recipient)), "{sent:?}");
    }
}
