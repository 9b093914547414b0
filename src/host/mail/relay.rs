//! SMTP sessions, step by step, so that a refusal says what was refused.

use std::{
    net::IpAddr,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use knackmesh_protocol::limits::{MAIL_DATA_TIMEOUT_MS, MAIL_STEP_TIMEOUT_MS};
use lettre::{
    Address,
    transport::smtp::{
        self,
        authentication::{Credentials, DEFAULT_MECHANISMS, Mechanism},
        client::{Certificate, SmtpConnection, TlsParameters},
        commands::{Data, Mail, Rcpt, Rset},
        extension::{ClientId, Extension, MailBodyParameter, MailParameter},
    },
};
use percent_encoding::percent_decode_str;
use url::Url;

use super::{Caller, MailError, ascii_host, login_of, program};

/// How long a probe may take over each step: somebody waits for it.
const PROBE_TIMEOUT: Duration = Duration::from_secs(20);

/// How long the reply to `QUIT` is waited for. It changes nothing.
const QUIT_TIMEOUT: Duration = Duration::from_secs(1);

/// What a relay's URL says.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Relay {
    host: String,
    port: u16,
    security: Security,
    login: Option<Login>,
    /// The URL's path, which replaces the hub's name in `EHLO`.
    hello: Option<String>,
}

#[derive(Clone, PartialEq, Eq)]
enum Login {
    Password(Credentials),
    Token { user: String, program: String, arguments: Vec<String> },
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

/// Connections that wait for the next message. They end with the last clone.
#[derive(Clone, Default)]
pub struct Sessions(Arc<Mutex<Vec<(Relay, Session)>>>);

impl Sessions {
    fn idle(&self) -> MutexGuard<'_, Vec<(Relay, Session)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Keeps a connection whose message is not sent.
    fn reset(&self, relay: Relay, mut session: Session) {
        if session.0.command(Rset).is_ok() {
            self.idle().push((relay, session));
        }
    }
}

/// A message whose sender and recipient the relay has accepted.
pub struct Transaction {
    session: Session,
    relay: Relay,
    sessions: Sessions,
    message: Vec<u8>,
}

impl Relay {
    /// No error repeats the URL, which may hold a password.
    pub fn parse(text: &str, token_command: &[String]) -> Result<Relay, MailError> {
        let wrong = |cause: &str| MailError::Settings(format!("`smtp`: {cause}"));
        if login_of(text).is_some_and(is_misread) {
            return Err(wrong(
                "a URL cannot hold this login as it is, since /, #, ? and % have a meaning there; write USER@HOST, and type the password when asked or give --smtp-password-file",
            ));
        }
        let url = Url::parse(text).map_err(|e| wrong(&e.to_string()))?;
        if url.fragment().is_some() {
            return Err(wrong("nothing may follow a #"));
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
            login: match (token_command, url.password(), decoded(url.username())) {
                ([], password, user) => {
                    password.map(|password| Login::Password(Credentials::new(user, decoded(password))))
                }
                ([program, arguments @ ..], None, user) if !user.is_empty() => {
                    Some(Login::Token { user, program: program.clone(), arguments: arguments.to_vec() })
                }
                _ => return Err(wrong("with a token command, write USER@HOST without a password")),
            },
            hello: Some(url.path().trim_matches('/').to_owned()).filter(|name| !name.is_empty()),
        };
        let is_local =
            relay.host == "localhost" || relay.host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
        if relay.login.is_some() && !is_local && !matches!(security, Security::StartTls | Security::Tls) {
            return Err(wrong("the password would travel unencrypted; use smtps:// or add ?tls=required"));
        }
        Ok(relay)
    }

    /// Connects and logs in, in place of an idle connection.
    pub fn probe(&self, sessions: &Sessions, caller: &Caller) -> Result<(), MailError> {
        let idle = sessions.idle().pop();
        drop(idle);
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
        sessions: &Sessions,
        caller: &Caller,
        from: Address,
        to: Address,
        message: Vec<u8>,
    ) -> Result<Transaction, MailError> {
        let timeout = Duration::from_millis(MAIL_STEP_TIMEOUT_MS);
        let begun = |mut session: Session| session.name_sender(&from, &to, &message).map(|()| session);
        let idle = sessions.idle().pop().filter(|(relay, _)| relay == self).map(|(_, session)| session);
        // Relays close idle connections, and limit the messages of one.
        let mut session = match idle.map(begun) {
            Some(Ok(session)) => session,
            _ => begun(self.connect(caller, timeout)?)?,
        };
        let Err(error) = session.name_recipient(from, to) else {
            return Ok(Transaction { session, relay: self.clone(), sessions: sessions.clone(), message });
        };
        if !matches!(error, MailError::Unreachable(_)) {
            sessions.reset(self.clone(), session);
        }
        Err(error)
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
        match &self.login {
            None => {}
            Some(Login::Password(login)) => {
                connection.auth(DEFAULT_MECHANISMS, login).map_err(|error| {
                    match status(&error.to_string()) {
                        // Microsoft 365 without basic authentication.
                        Some([5, 7, 139]) => MailError::NeedsToken(error.to_string()),
                        _ => of_session(error),
                    }
                })?;
            }
            Some(Login::Token { user, program, arguments }) => {
                let login = Credentials::new(user.clone(), program::token(program, arguments)?);
                let refused = |error: smtp::Error| MailError::Account(error.to_string());
                connection.auth(&[Mechanism::Xoauth2], &login).map_err(refused)?;
            }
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

impl Session {
    fn name_sender(&mut self, from: &Address, to: &Address, message: &[u8]) -> Result<(), MailError> {
        let (connection, mut parameters) = (&mut self.0, Vec::new());
        if !(from.user().is_ascii() && to.user().is_ascii()) {
            if !connection.server_info().supports_feature(Extension::SmtpUtfEight) {
                let cause = "the relay takes only ASCII before the @ (no SMTPUTF8)".to_owned();
                let is_recipient = from.user().is_ascii();
                return Err(if is_recipient { MailError::Mailbox(cause) } else { MailError::Account(cause) });
            }
            parameters.push(MailParameter::SmtpUtfEight);
        }
        if !message.is_ascii() && connection.server_info().supports_feature(Extension::EightBitMime) {
            parameters.push(MailParameter::Body(MailBodyParameter::EightBitMime));
        }
        connection.command(Mail::new(Some(from.clone()), parameters)).map(drop).map_err(of_session)
    }

    /// Most relays refuse an account only here, in any words. So a refusal is tried again with the sender as the recipient.
    fn name_recipient(&mut self, from: Address, to: Address) -> Result<(), MailError> {
        let Err(error) = self.0.command(Rcpt::new(to.clone(), Vec::new())) else { return Ok(()) };
        let reply = error.to_string();
        if error.status().is_none() {
            return Err(of_session(error));
        }
        let is_about_address = matches!(status(&reply), Some([5, 1, 0])) || is_unknown_address(&reply);
        if is_about_address && blames_sender(&reply, from.as_ref(), to.as_ref()) {
            return Err(MailError::Account(reply));
        } else if is_unknown_address(&reply) || (is_about_address && reply.contains(&format!("<{to}>"))) {
            return Err(MailError::Address(reply));
        }
        match self.0.command(Rcpt::new(from, Vec::new())) {
            Err(own) if !is_unknown_address(&own.to_string()) => Err(of_session(own)),
            _ if is_about_address => Err(MailError::Address(reply)),
            // A relay that takes only its own domain.
            _ if matches!(status(&reply), Some([5, 7, _] | [5, 1, 7 | 8])) => Err(MailError::Account(reply)),
            _ if error.is_permanent() => Err(MailError::Mailbox(reply)),
            // Greylisting has the same status, but the code 450 or 451.
            _ if reply.contains("(454): 4.7.1") => Err(MailError::OwnDomainsOnly(reply)),
            _ => Err(MailError::Deferred(reply)),
        }
    }
}

impl Transaction {
    /// Sends nothing. Blocks.
    pub fn abandon(self) {
        self.sessions.reset(self.relay, self.session);
    }

    /// Hands the message over. Blocks, for minutes if the relay is slow.
    pub fn finish(self) -> Result<(), MailError> {
        let Transaction { mut session, relay, sessions, message } = self;
        let connection = &mut session.0;
        let go_ahead = connection.command(Data).map_err(of_session)?;
        let timeout = connection.set_timeout(Some(Duration::from_millis(MAIL_DATA_TIMEOUT_MS)));
        if !go_ahead.has_code(354) || timeout.is_err() {
            return Err(MailError::Deferred(format!("it answers DATA with {}", go_ahead.code())));
        }
        connection.message(&message).map_err(of_message)?;
        if connection.set_timeout(Some(Duration::from_millis(MAIL_STEP_TIMEOUT_MS))).is_ok() {
            sessions.idle().push((relay, session));
        }
        Ok(())
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        if self.0.set_timeout(Some(QUIT_TIMEOUT)).is_ok() {
            self.0.abort();
        }
    }
}

/// Whether a login was pasted into a URL without escapes. Nobody escapes a letter or a digit, so `%56` is meant as it stands.
fn is_misread(login: &str) -> bool {
    let escapes_letter = |rest: &str| {
        let byte = rest.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok());
        byte.is_some_and(|byte| byte.is_ascii_alphanumeric())
    };
    login.contains(['/', '#', '?'])
        || login.split('%').skip(1).any(escapes_letter)
        || percent_decode_str(login).decode_utf8().is_err()
}

/// A domain, or an address literal (RFC 5321, section 4.1.4).
fn client_id(name: &str) -> ClientId {
    match name.trim_matches(['[', ']']).parse() {
        Ok(IpAddr::V4(address)) => ClientId::Ipv4(address),
        Ok(IpAddr::V6(address)) => ClientId::Ipv6(address),
        Err(_) => ClientId::Domain(name.to_owned()),
    }
}

/// A failure that no recipient and no message has caused.
fn of_session(error: smtp::Error) -> MailError {
    match error.status() {
        Some(_) if error.is_transient() => MailError::Busy(error.to_string()),
        Some(_) => MailError::Account(error.to_string()),
        None => MailError::Unreachable(error.to_string()),
    }
}

fn of_message(error: smtp::Error) -> MailError {
    let reply = error.to_string();
    match (error.status(), status(&reply)) {
        (None, _) if error.is_timeout() => MailError::Unconfirmed("it did not answer in time".to_owned()),
        (None, _) => MailError::Unconfirmed(reply),
        // The used-up quotas of Gmail and of Microsoft 365.
        (_, Some([_, 4, 5] | [5, 2, 0])) => MailError::Account(reply),
        _ if error.is_permanent() => MailError::Refused(reply),
        _ => MailError::Deferred(reply),
    }
}

/// The enhanced status code (RFC 3463) of a reply as lettre shows it: `permanent error (550): 5.1.1 …`.
fn status(reply: &str) -> Option<[u16; 3]> {
    let code = reply.split_once("): ")?.1.split_whitespace().next()?;
    code.split('.').map(|part| part.parse().ok()).collect::<Option<Vec<_>>>()?.try_into().ok()
}

/// 5.1.7 and 5.1.8 are about the sender, and so is Microsoft's 5.1.90. 5.1.0 can be about either address.
fn is_unknown_address(reply: &str) -> bool {
    matches!(status(reply), Some([5, 1, 1..=6 | 10]))
}

/// Postfix reports a refused sender only in its reply to `RCPT`.
fn blames_sender(reply: &str, from: &str, to: &str) -> bool {
    let rest = reply.to_lowercase().replace(&to.to_lowercase(), "");
    rest.contains(&from.to_lowercase()) || rest.split_whitespace().any(|word| word == "sender")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn only_a_status_says_that_an_address_is_unknown() {
        for (reply, expected) in [
            ("permanent error (550): 5.1.1 User unknown in relay recipient table", true),
            ("permanent error (550): no such user", false),
            ("permanent error (550): Outgoing mail has been suspended, see 5.1.1 of our terms", false),
            ("permanent error (550): 5.1.8 Access denied, bad outbound sender", false),
            ("transient error (450): 4.1.1 Not verified yet", false),
            ("permanent error (554): 5.7.1 Access denied", false),
        ] {
            assert_eq!(is_unknown_address(reply), expected, "{reply}");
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
            match Relay::parse(&url, &[]) {
                Ok(relay) => prop_assert!(
                    relay.login.is_none() || matches!(relay.security, Security::StartTls | Security::Tls)
                ),
                Err(error) => prop_assert!(!error.to_string().contains("hunter2")),
            }
        }
    }
}
