//! Sending e-mail through the operator's SMTP relay or a command: the only place that knows lettre.

mod mailer;
mod message;
mod outbox;
#[cfg_attr(target_os = "wasi", path = "mail/no_relay.rs")]
mod relay;

use std::{
    io::{self, Write},
    path::PathBuf,
    process::{Child, Command, ExitStatus, Stdio},
    time::{Duration, Instant},
};

use knackmesh_protocol::limits::MAIL_DATA_TIMEOUT_MS;
use lettre::Address;
use rustls::pki_types::CertificateDer;
use serde::{Deserialize, Serialize};
use url::Host;

use self::relay::{Relay, Sessions};
pub use self::{
    mailer::{ACCOUNT_RETRY, Handover, KeepAlive, Mailer},
    message::{Mail, encoded, mailbox},
    outbox::{MailCounters, Outbox},
};
use crate::{certificates, fetch::system_authorities};

/// Between two looks at whether a command has ended.
const COMMAND_POLL: Duration = Duration::from_millis(20);

/// How long the command that prints a token may take.
const TOKEN_TIMEOUT: Duration = Duration::from_secs(60);

/// What to do about [`MailError::NeedsToken`].
pub const TOKEN_HINT: &str = "leave the password out of the relay's URL, and add --smtp-token-command with a program that prints an OAuth access token";

/// How `sendmail` says that the user or the host is unknown (`sysexits.h`).
const UNKNOWN_ADDRESS_EXITS: [i32; 2] = [67, 68];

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
    /// A PEM file with the authority of the relay's certificate, if neither the system nor this program knows it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ca: Option<PathBuf>,
    /// Instead of the relay's password: a program and its arguments, which prints an OAuth access token for XOAUTH2.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub token_command: Vec<String>,
}

/// Why an e-mail was not sent. What a relay said may name the recipient, so it belongs in no log.
#[derive(Debug, thiserror::Error)]
pub enum MailError {
    #[error("the mail settings: {0}")]
    Settings(String),
    #[error("the recipient is not an e-mail address")]
    Recipient,
    /// It does not exist: status 5.1.x.
    #[error("the mail relay refused the address: {0}")]
    Address(String),
    /// For another reason, which may pass.
    #[error("the mail relay refused the address: {0}")]
    Mailbox(String),
    /// It would refuse any other message too.
    #[error("the mail relay refused the account: {0}")]
    Account(String),
    #[error("this account takes no password, and needs OAuth: {0}")]
    NeedsToken(String),
    #[error("the mail relay refused the message: {0}")]
    Refused(String),
    /// It may take the message later.
    #[error("the mail relay did not take the message: {0}")]
    Deferred(String),
    /// It has the whole message, and may deliver it.
    #[error("the mail relay did not confirm the message: {0}")]
    Unconfirmed(String),
    #[error("the mail relay was not reached: {0}")]
    Unreachable(String),
    /// It takes no message now, whoever the recipient is.
    #[error("the mail relay is busy: {0}")]
    Busy(String),
    #[error("the e-mail expired before the mail relay took it")]
    Expired,
}

impl MailError {
    /// Whether the relay lacks the message, and a later attempt may succeed.
    pub fn is_temporary(&self) -> bool {
        use MailError::{Account, Busy, Deferred, NeedsToken, Settings, Unreachable};
        matches!(self, Settings(_) | Account(_) | NeedsToken(_) | Deferred(_) | Unreachable(_) | Busy(_))
    }
}

/// How the hub presents itself to a relay, and whom it trusts besides the built-in authorities.
#[cfg_attr(target_os = "wasi", allow(dead_code))]
struct Caller {
    name: String,
    authorities: Vec<CertificateDer<'static>>,
}

impl MailSettings {
    /// Sending through a relay.
    pub fn smtp(url: String, from: String) -> Self {
        MailSettings { from, smtp: Some(url), ..MailSettings::default() }
    }

    /// The same with a token command, which is split into words as a shell would.
    #[doc(hidden)]
    pub fn with_token_command(self, line: Option<&str>) -> Self {
        let words = |line| shlex::split(line).unwrap_or_else(|| vec![line.to_owned()]);
        MailSettings { token_command: line.map(words).unwrap_or_default(), ..self }
    }

    /// The relay `HOST` or `HOST:PORT`, with the encryption that is usual for its port. `user` may be empty.
    #[doc(hidden)]
    pub fn of_server(server: &str, user: &str, password: &str, from: String) -> Self {
        let encoded = |text| percent_encoding::utf8_percent_encode(text, percent_encoding::NON_ALPHANUMERIC);
        let login =
            if user.is_empty() { String::new() } else { format!("{}:{}@", encoded(user), encoded(password)) };
        let is_local = ["localhost", "127.0.0.1"].contains(&server.split(':').next().unwrap_or_default());
        let (scheme, query) = match server.rsplit_once(':') {
            Some((_, "465")) => ("smtps", ""),
            _ if is_local => ("smtp", ""),
            Some((_, "25")) if user.is_empty() => ("smtp", "?tls=opportunistic"),
            _ => ("smtp", "?tls=required"),
        };
        MailSettings::smtp(format!("{scheme}://{login}{server}{query}"), from)
    }

    /// The relay's host and port, without its login.
    #[doc(hidden)]
    pub fn server(&self) -> Option<String> {
        self.relay().ok()?.map(|relay| relay.server())
    }

    /// Whether the settings are complete. Nothing is contacted.
    #[doc(hidden)]
    pub fn validate(&self) -> Result<(), MailError> {
        self.sender()?;
        self.private_authorities()?;
        self.relay().map(drop)
    }

    fn sender(&self) -> Result<Address, MailError> {
        address(&self.from).ok_or_else(|| MailError::Settings("`from` is not an e-mail address".to_owned()))
    }

    /// A hub without a domain goes by that of its sender.
    fn caller(&self, domain: Option<&str>) -> Result<Caller, MailError> {
        let name = domain.unwrap_or(self.sender()?.domain()).to_owned();
        let mut authorities = self.private_authorities()?;
        authorities.extend(system_authorities().iter().map(|der| CertificateDer::from_slice(der)));
        Ok(Caller { name, authorities })
    }

    fn private_authorities(&self) -> Result<Vec<CertificateDer<'static>>, MailError> {
        let Some(file) = &self.ca else { return Ok(Vec::new()) };
        let read = certificates::read_authorities(file).and_then(|_| certificates::read_chain(file));
        read.map_err(|e| MailError::Settings(format!("`ca`: {e}")))
    }

    /// `None` where a command sends.
    fn relay(&self) -> Result<Option<Relay>, MailError> {
        match (&self.smtp, self.command.is_empty()) {
            (None, false) => Ok(None),
            (Some(url), true) => Relay::parse(url, &self.token_command).map(Some),
            _ => Err(MailError::Settings("set either `smtp` or `command`".to_owned())),
        }
    }

    /// The recipient is in the message alone, never among the arguments.
    fn pipe(&self, message: &[u8]) -> Result<(), MailError> {
        let [program, arguments @ ..] = self.command.as_slice() else {
            return Err(MailError::Settings("`command` is empty".to_owned()));
        };
        let failed = |e: io::Error| MailError::Unreachable(format!("{program}: {e}"));
        let mut child = Command::new(program)
            .args(arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .spawn()
            .map_err(failed)?;
        let written = child.stdin.take().map_or(Ok(()), |mut input| input.write_all(message));
        let status = wait(&mut child, Duration::from_millis(MAIL_DATA_TIMEOUT_MS)).map_err(failed)?;
        match status.code() {
            Some(0) => written.map_err(failed),
            Some(code) if UNKNOWN_ADDRESS_EXITS.contains(&code) => {
                Err(MailError::Address(format!("{program}: {status}")))
            }
            _ => Err(MailError::Deferred(format!("{program}: {status}"))),
        }
    }
}

fn wait(child: &mut Child, timeout: Duration) -> io::Result<ExitStatus> {
    let end = Instant::now() + timeout;
    while child.try_wait()?.is_none() {
        if Instant::now() >= end {
            child.kill()?;
        }
        std::thread::sleep(COMMAND_POLL);
    }
    child.wait()
}

/// What a command prints.
#[cfg_attr(target_os = "wasi", allow(dead_code))]
fn token(program: &str, arguments: &[String]) -> Result<String, MailError> {
    let run = || {
        let mut child =
            Command::new(program).args(arguments).stdin(Stdio::null()).stdout(Stdio::piped()).spawn()?;
        let status = wait(&mut child, TOKEN_TIMEOUT)?;
        let printed = child.stdout.take().filter(|_| status.success()).map(io::read_to_string).transpose()?;
        let token = printed.map(|text| text.trim().to_owned()).filter(|token| !token.is_empty());
        token.ok_or_else(|| io::Error::other(format!("it printed no token ({status})")))
    };
    run().map_err(|e| MailError::Account(format!("{program}: {e}")))
}

/// A domain in punycode, or an IP address without brackets.
fn ascii_host(text: &str) -> Option<String> {
    Some(match Host::parse(text).ok()? {
        Host::Ipv6(address) => address.to_string(),
        host => host.to_string(),
    })
}

/// An address with its domain in punycode, which needs no SMTPUTF8.
fn address(text: &str) -> Option<Address> {
    match text.rsplit_once('@')? {
        (_, domain) if domain.is_ascii() => text.parse().ok(),
        (user, domain) => Address::new(user, ascii_host(domain)?).ok(),
    }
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
    fn an_international_domain_becomes_punycode() {
        let written = |text| address(text).map(|address| address.to_string());
        assert_eq!(written("Anna@Müller.example").as_deref(), Some("Anna@xn--mller-kva.example"));
        assert_eq!(written("Anna@Example.org").as_deref(), Some("Anna@Example.org"));
        assert_eq!(written("anna@mül ler.example"), None);
    }

    #[test]
    fn a_recipient_cannot_add_a_header() {
        let settings = MailSettings::smtp("smtp://127.0.0.1:1".to_owned(), "hub@guild.example".to_owned());
        let to = "a@example.org\r\nBcc: b@example.org".to_owned();
        let sent = message::write(&settings, "", &Mail::plain(&to, String::new(), String::new()));
        assert!(matches!(sent, Err(MailError::Recipient)), "{sent:?}");
    }
}
