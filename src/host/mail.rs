//! Sending e-mail through the operator's SMTP relay or a command: the only place that knows lettre.

mod mailer;
mod message;
mod outbox;
mod program;
#[cfg_attr(target_os = "wasi", path = "mail/no_relay.rs")]
mod relay;

use std::path::{self, PathBuf};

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

/// What to do about [`MailError::NeedsToken`].
pub const TOKEN_HINT: &str = "leave the password out of the relay's URL, and add --smtp-token-command with a program that prints an OAuth access token";

/// What `hub.toml` says under `[mail]`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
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
    /// It defers every recipient outside its own domains, as Postfix does for a client that it does not know.
    #[error("the mail relay takes e-mails only for its own domains: {0}")]
    OwnDomainsOnly(String),
    /// It hangs, or ends with a status that blames neither the recipient nor the message.
    #[error("the mail command failed: {0}")]
    Command(String),
    #[error("the e-mail expired before the mail relay took it")]
    Expired,
}

impl MailError {
    /// Whether the relay lacks the message, and a later attempt may succeed.
    pub fn is_temporary(&self) -> bool {
        use MailError::{
            Account, Busy, Command, Deferred, NeedsToken, OwnDomainsOnly, Settings, Unreachable,
        };
        matches!(
            self,
            Settings(_)
                | Account(_)
                | NeedsToken(_)
                | Deferred(_)
                | Unreachable(_)
                | Busy(_)
                | OwnDomainsOnly(_)
                | Command(_)
        )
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

    /// Whether the relay's URL names a user, who has neither a password nor a token command.
    #[doc(hidden)]
    pub fn lacks_password(&self) -> bool {
        let login = self.smtp.as_deref().and_then(login_of);
        self.token_command.is_empty() && login.is_some_and(|login| !login.is_empty() && !login.contains(':'))
    }

    /// The same with the password of the URL's user, which may have any character.
    #[doc(hidden)]
    pub fn with_password(self, password: &str) -> Result<Self, MailError> {
        let parts =
            self.smtp.as_deref().filter(|_| self.lacks_password()).and_then(|url| url.rsplit_once('@'));
        let Some((user, host)) = parts else {
            return Err(MailError::Settings("for this password, write the relay as USER@HOST".to_owned()));
        };
        if password.is_empty() {
            return Err(MailError::Settings("the relay's password is empty".to_owned()));
        }
        let smtp = Some(format!("{user}:{}@{host}", escaped(password)));
        Ok(MailSettings { smtp, ..self })
    }

    /// The same with full paths, since a service has another folder and another `PATH`.
    #[doc(hidden)]
    pub fn with_full_paths(mut self) -> Result<Self, MailError> {
        if let Some(ca) = &mut self.ca {
            *ca = path::absolute(&ca).map_err(|e| MailError::Settings(format!("`ca`: {e}")))?;
        }
        for name in self.command.first_mut().into_iter().chain(self.token_command.first_mut()) {
            *name = program::locate(name)?.display().to_string();
        }
        Ok(self)
    }

    #[doc(hidden)]
    pub fn runs_programs(&self) -> bool {
        self.programs().next().is_some()
    }

    /// A program that runs as another user or group, which a service does not allow.
    #[doc(hidden)]
    pub fn privileged_program(&self) -> Option<PathBuf> {
        self.programs().find(|file| program::is_privileged(file))
    }

    /// The group with which a service can send through Postfix's `sendmail`, if that is the command.
    #[doc(hidden)]
    pub fn postfix_group(&self) -> Option<u32> {
        self.programs().find_map(|file| program::postfix_group(&file))
    }

    fn programs(&self) -> impl Iterator<Item = PathBuf> {
        self.command.first().into_iter().chain(self.token_command.first()).map(PathBuf::from)
    }

    /// The relay `HOST` or `HOST:PORT`, with the encryption that is usual for its port. `user` may be empty.
    #[doc(hidden)]
    pub fn of_server(server: &str, user: &str, password: &str, from: String) -> Self {
        let login =
            if user.is_empty() { String::new() } else { format!("{}:{}@", escaped(user), escaped(password)) };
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
}

/// What a URL has between its scheme and its host, as it was written.
fn login_of(url: &str) -> Option<&str> {
    Some(url.split_once("://")?.1.rsplit_once('@')?.0)
}

fn escaped(text: &str) -> String {
    percent_encoding::utf8_percent_encode(text, percent_encoding::NON_ALPHANUMERIC).to_string()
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
    fn a_password_that_a_url_would_change_is_refused_with_the_way_to_give_it() {
        let relay = |login: &str| {
            MailSettings::smtp(format!("smtps://{login}@mail.example"), "hub@guild.example".to_owned())
        };
        for password in ["my#secret", "my/secret", "25/secret", "my?secret", "HG%5656yt", "my%ffsecret"] {
            let said = relay(&format!("office:{password}")).validate().map_err(|e| e.to_string()).err();
            assert!(
                said.is_some_and(|said| said.contains("--smtp-password-file") && !said.contains(password))
            );
            let apart = relay("office@guild.example").with_password(password);
            assert!(apart.and_then(|settings| settings.validate()).is_ok(), "{password}");
        }
        assert!(relay("office:one").with_password("two").is_err());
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
