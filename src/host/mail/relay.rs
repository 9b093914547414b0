//! One SMTP session, step by step, so that a refusal says what was refused.

use std::{net::IpAddr, time::Duration};

use knackmesh_protocol::limits::{MAIL_DATA_TIMEOUT_MS, MAIL_STEP_TIMEOUT_MS};
use lettre::{
    Address,
    transport::smtp::{
        self,
        authentication::{Credentials, DEFAULT_MECHANISMS},
        client::{Certificate, SmtpConnection, TlsParameters},
        commands::{Data, Mail, Rcpt},
        extension::{ClientId, Extension, MailBodyParameter, MailParameter},
    },
};
use percent_encoding::percent_decode_str;
use url::Url;

use super::{Caller, MailError, ascii_host};

/// How long a probe may take over each step: somebody waits for it.
const PROBE_TIMEOUT: Duration = Duration::from_secs(20);

/// How long the reply to `QUIT` is waited for. It changes nothing.
const QUIT_TIMEOUT: Duration = Duration::from_secs(1);

/// What a relay's URL says.
pub(super) struct Relay {
    host: String,
    port: u16,
    security: Security,
    login: Option<Credentials>,
    /// The URL's path, which replaces the hub's name in `EHLO`.
    hello: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Security {
    Plain,
    StartTlsIfOffered,
    StartTls,
    Tls,
}

/// A connection that says goodbye when it is dropped.
struct Session(SmtpConnection);

/// A message whose sender and recipient the relay has accepted.
pub struct Transaction {
    session: Session,
    message: Vec<u8>,
}

impl Relay {
    /// No error repeats the URL, which may hold a password.
    pub fn parse(text: &str) -> Result<Relay, MailError> {
        let wrong = |cause: &str| MailError::Settings(format!("`smtp`: {cause}"));
        let url = Url::parse(text).map_err(|e| wrong(&e.to_string()))?;
        if url.fragment().is_some() {
            return Err(wrong("write a # in a password as %23"));
        }
        let (security, port) = match (url.scheme(), url.query().filter(|query| !query.is_empty())) {
            ("smtp", None) => (Security::Plain, 25),
            ("smtp", Some("tls=opportunistic")) => (Security::StartTlsIfOffered, 587),
            ("smtp", Some("tls=required")) => (Security::StartTls, 587),
            ("smtps", query) if query.is_none_or(|query| query.starts_with("tls=")) => (Security::Tls, 465),
            _ => return Err(wrong("write smtps://HOST, smtp://HOST?tls=required or smtp://HOST")),
        };
        let decoded = |text| percent_decode_str(text).decode_utf8_lossy().into_owned();
        let host = url.host_str().and_then(|host| ascii_host(&decoded(host)));
        let relay = Relay {
            host: host.ok_or_else(|| wrong("it names no host"))?,
            port: url.port().unwrap_or(port),
            security,
            login: url
                .password()
                .map(|password| Credentials::new(decoded(url.username()), decoded(password))),
            hello: Some(url.path().trim_matches('/').to_owned()).filter(|name| !name.is_empty()),
        };
        let is_local =
            relay.host == "localhost" || relay.host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
        if relay.login.is_some() && !is_local && !matches!(security, Security::StartTls | Security::Tls) {
            return Err(wrong("the password would travel unencrypted; use smtps:// or add ?tls=required"));
        }
        Ok(relay)
    }

    /// Connects and logs in.
    pub fn probe(&self, caller: &Caller) -> Result<(), MailError> {
        match self.connect(caller, PROBE_TIMEOUT)?.0.test_connected() {
            true => Ok(()),
            false => Err(MailError::Unreachable("it closed the connection".to_owned())),
        }
    }

    pub fn server(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }

    /// Everything up to the message itself, with the timeouts of RFC 5321, section 4.5.3.2.
    pub fn begin(
        &self,
        caller: &Caller,
        from: Address,
        to: Address,
        message: Vec<u8>,
    ) -> Result<Transaction, MailError> {
        let mut session = self.connect(caller, Duration::from_millis(MAIL_STEP_TIMEOUT_MS))?;
        let connection = &mut session.0;
        let mut parameters = Vec::new();
        if !(from.user().is_ascii() && to.user().is_ascii()) {
            if !connection.server_info().supports_feature(Extension::SmtpUtfEight) {
                let cause = "the relay takes only ASCII before the @ (no SMTPUTF8)".to_owned();
                let is_recipient = from.user().is_ascii();
                return Err(if is_recipient { MailError::Address(cause) } else { MailError::Refused(cause) });
            }
            parameters.push(MailParameter::SmtpUtfEight);
        }
        if !message.is_ascii() && connection.server_info().supports_feature(Extension::EightBitMime) {
            parameters.push(MailParameter::Body(MailBodyParameter::EightBitMime));
        }
        connection.command(Mail::new(Some(from), parameters)).map_err(of_message)?;
        connection.command(Rcpt::new(to, Vec::new())).map_err(|error| match of_message(error) {
            MailError::Refused(reply) if !is_about_sender(&reply) => MailError::Address(reply),
            other => other,
        })?;
        Ok(Transaction { session, message })
    }

    fn connect(&self, caller: &Caller, timeout: Duration) -> Result<Session, MailError> {
        let hello = client_id(self.hello.as_deref().unwrap_or(&caller.name));
        let tls = (self.security != Security::Plain).then(|| self.tls(caller)).transpose()?;
        let at_once = tls.as_ref().filter(|_| self.security == Security::Tls);
        let place = (self.host.as_str(), self.port);
        let connected = SmtpConnection::connect(place, Some(timeout), &hello, at_once, None);
        let mut session = Session(connected.map_err(of_session)?);
        let connection = &mut session.0;
        match (self.security, &tls) {
            (Security::StartTls, _) if !connection.can_starttls() => {
                return Err(MailError::Unreachable("it does not offer STARTTLS".to_owned()));
            }
            (Security::StartTls | Security::StartTlsIfOffered, Some(tls)) if connection.can_starttls() => {
                connection.starttls(tls, &hello).map_err(of_session)?;
            }
            _ => {}
        }
        if let Some(login) = &self.login {
            connection.auth(DEFAULT_MECHANISMS, login).map_err(of_session)?;
        }
        Ok(session)
    }

    fn tls(&self, caller: &Caller) -> Result<TlsParameters, MailError> {
        let trusted = caller.authorities.iter().flat_map(|der| Certificate::from_der(der.to_vec()));
        let builder = trusted.fold(TlsParameters::builder(self.host.clone()), |builder, certificate| {
            builder.add_root_certificate(certificate)
        });
        builder.build().map_err(|e| MailError::Settings(e.to_string()))
    }
}

impl Transaction {
    /// Hands the message over. Blocks, for minutes if the relay is slow.
    pub fn finish(mut self) -> Result<(), MailError> {
        let connection = &mut self.session.0;
        let go_ahead = connection.command(Data).map_err(of_message)?;
        let timeout = connection.set_timeout(Some(Duration::from_millis(MAIL_DATA_TIMEOUT_MS)));
        if !go_ahead.has_code(354) || timeout.is_err() {
            return Err(MailError::Deferred(format!("it answers DATA with {}", go_ahead.code())));
        }
        connection.message(&self.message).map(drop).map_err(|error| match error.status() {
            Some(_) => of_message(error),
            None if error.is_timeout() => MailError::Unconfirmed("it did not answer in time".to_owned()),
            None => MailError::Unconfirmed(error.to_string()),
        })
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        if self.0.set_timeout(Some(QUIT_TIMEOUT)).is_ok() {
            self.0.abort();
        }
    }
}

/// A domain, or an address literal (RFC 5321, section 4.1.4).
fn client_id(name: &str) -> ClientId {
    match name.trim_matches(['[', ']']).parse() {
        Ok(IpAddr::V4(address)) => ClientId::Ipv4(address),
        Ok(IpAddr::V6(address)) => ClientId::Ipv6(address),
        Err(_) => ClientId::Domain(name.to_owned()),
    }
}

/// A failure before any message was named. Even a refused login is worth trying again: the operator can correct it.
fn of_session(error: smtp::Error) -> MailError {
    match error.status() {
        Some(_) => MailError::Deferred(error.to_string()),
        None => MailError::Unreachable(error.to_string()),
    }
}

fn of_message(error: smtp::Error) -> MailError {
    match error.is_permanent() {
        true => MailError::Refused(error.to_string()),
        false if error.is_timeout() => MailError::Deferred("it did not answer in time".to_owned()),
        false => MailError::Deferred(error.to_string()),
    }
}

/// Whether the reply to `RCPT` says that the hub may not use the relay, as most relays say only there. Taking that for an
/// unknown recipient would delete every member's address. Enhanced status codes are those of RFC 3463.
fn is_about_sender(reply: &str) -> bool {
    let reply = reply.to_ascii_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| reply.contains(word));
    !has(&[" 5.1.1 "]) && has(&[" 5.7.", " 5.1.7 ", " 5.1.8 ", "(530)", "relay", "sender"])
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_relay_that_refuses_the_hub_is_told_from_one_that_refuses_an_address() {
        for (reply, expected) in [
            ("permanent error (550): no such user", false),
            ("permanent error (550): 5.1.1 User unknown in relay recipient table", false),
            ("permanent error (554): 5.7.1 Access denied", true),
            ("permanent error (550): Relay not permitted", true),
            ("permanent error (530): Authentication required", true),
        ] {
            assert_eq!(is_about_sender(reply), expected, "{reply}");
        }
    }

    #[test]
    fn a_hub_without_a_domain_greets_with_an_address_literal() {
        let names = ["guild.example", "192.0.2.1", "[2001:db8::1]"].map(|name| client_id(name).to_string());
        assert_eq!(names, ["guild.example", "[192.0.2.1]", "[IPv6:2001:db8::1]"]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(51), ..ProptestConfig::default() })]

        #[test]
        fn no_url_shows_its_password_or_sends_it_unencrypted(
            url in "smtps?://hub:hunter2[#@/%:]{0,2}@[a-cü.:/#\\[\\]0-9]{0,8}(\\?tls=(required|opportunistic|))?",
        ) {
            match Relay::parse(&url) {
                Ok(relay) => prop_assert!(
                    relay.login.is_none() || matches!(relay.security, Security::StartTls | Security::Tls)
                ),
                Err(error) => prop_assert!(!error.to_string().contains("hunter2")),
            }
        }
    }
}
