//! One sender's access to an [`Outbox`]: the only way by which an e-mail leaves.

use std::{sync::Arc, time::Duration};

use knackmesh_protocol::{
    limits::{MAIL_CODES_WAITING_MAX, MAIL_DATA_TIMEOUT_MS},
    time::Timestamp,
};
use tokio::{
    sync::oneshot,
    time::{sleep, timeout},
};

use super::{
    Mail, MailError, MailSettings, Outbox, Sessions, message, outbox::Slot, program, relay::Transaction,
};
use crate::clock::now;

/// The pause after a relay has refused the account. Repeated logins could get that locked.
pub const ACCOUNT_RETRY: Duration = Duration::from_secs(5 * 60);

/// The first pause before a retry. Each further one is twice as long.
const FIRST_RETRY: Duration = Duration::from_secs(2);
const URGENT_RETRY_MAX: Duration = Duration::from_secs(30);
const RETRY_MAX: Duration = Duration::from_secs(3600);

/// How long [`Mailer::send`] retries an e-mail without an expiry: somebody may wait for the result.
const PATIENCE_MS: u64 = 10_000;
/// The same for [`Mailer::deliver`].
const PERSISTENCE_MS: u64 = 86_400_000;

/// So that a relay that answers byte by byte keeps no slot for ever.
const SESSION_TIMEOUT: Duration = Duration::from_millis(3 * MAIL_DATA_TIMEOUT_MS);

#[derive(Clone)]
pub struct Mailer {
    outbox: Arc<Outbox>,
    settings: Arc<MailSettings>,
    /// For `EHLO`; by default that of the sender's address.
    domain: Option<String>,
    name: String,
    is_urgent: bool,
    expires: Option<Timestamp>,
}

/// Keeps idle connections open for the next e-mail, until it is dropped.
pub struct KeepAlive {
    _outbox: Arc<Outbox>,
    _sessions: Arc<Sessions>,
}

/// A message whose sender and recipient are accepted. Nothing is sent before [`Handover::finish`].
pub struct Handover {
    mailer: Mailer,
    to: String,
    transport: Transport,
    _slot: Slot,
    _entry: Arc<()>,
}

enum Transport {
    Relay(Box<Transaction>),
    Command(Vec<u8>),
}

impl Mailer {
    pub fn new(outbox: Arc<Outbox>, settings: MailSettings, domain: Option<&str>) -> Self {
        let (settings, domain) = (Arc::new(settings), domain.map(str::to_owned));
        Mailer { outbox, settings, domain, name: String::new(), is_urgent: false, expires: None }
    }

    /// With a display name for `From`.
    pub fn named(self, name: String) -> Self {
        Mailer { name, ..self }
    }

    /// For e-mails that go ahead of the others.
    pub fn urgent(self) -> Self {
        Mailer { is_urgent: true, ..self }
    }

    /// For a code, which is urgent, and is not sent once it has expired.
    pub fn for_code(self, expires: Timestamp) -> Self {
        Mailer { expires: Some(expires), ..self.urgent() }
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn address(&self) -> &str {
        &self.settings.from
    }

    pub fn keep_alive(&self) -> KeepAlive {
        KeepAlive { _outbox: self.outbox.clone(), _sessions: self.outbox.sessions() }
    }

    /// Connects and logs in, without sending.
    pub async fn probe(&self) -> Result<(), MailError> {
        let slot = self.outbox.slot(true).await;
        let (own, sessions) = (self.clone(), slot.sessions.clone());
        let probe = move || {
            let caller = own.settings.caller(own.domain.as_deref())?;
            match own.settings.relay()? {
                Some(relay) => relay.probe(&sessions, &caller),
                None => own.settings.command.first().map_or(Ok(()), |name| program::check(name)),
            }
        };
        blocking(probe, MailError::Unreachable).await
    }

    /// Sends a test e-mail. Without a recipient, it only probes.
    pub async fn test(self, to: Option<&str>, trial_code: Option<&str>) -> Result<(), MailError> {
        let Some(to) = to else { return self.probe().await };
        let proof = trial_code.map(|code| {
            format!(
                "\nThe hub is a trial until you confirm that this e-mail has arrived. The code is\n\n{code}\n\n\
                 Enter it in the console's Overview, or run this on the server:\n\nknack hub trial --code {code}\n"
            )
        });
        let subject = format!("Test message from {}", self.name);
        let text = format!("This hub can send e-mail notifications.\n{}", proof.unwrap_or_default());
        self.urgent().attempt(&Mail::plain(to, subject, text)).await
    }

    /// One attempt, for a caller whose own records say when the next is due.
    pub async fn attempt(&self, mail: &Mail) -> Result<(), MailError> {
        let message =
            message::write(&self.settings, &self.name, mail).inspect_err(|e| self.record(&mail.to, e))?;
        self.begin(&mail.to, message).await?.finish().await
    }

    /// Retries if the relay defers, and reports an outage at once.
    pub async fn send(&self, mail: &Mail) -> Result<(), MailError> {
        match self.attempt(mail).await {
            Err(error @ (MailError::Deferred(_) | MailError::Busy(_))) => {
                self.retry(mail, error, PATIENCE_MS).await
            }
            result => result,
        }
    }

    /// Retries through an outage too.
    pub async fn deliver(&self, mail: &Mail) -> Result<(), MailError> {
        match self.attempt(mail).await {
            Err(error) => self.retry(mail, error, PERSISTENCE_MS).await,
            Ok(()) => Ok(()),
        }
    }

    /// [`Mailer::deliver`] in the background.
    pub fn submit(self, mail: Mail) {
        if self.outbox.waiting() >= MAIL_CODES_WAITING_MAX {
            return self.record(&mail.to, &MailError::Expired);
        }
        tokio::spawn(async move { self.deliver(&mail).await });
    }

    /// The first half of an attempt with a finished message, for a caller that must never send one twice.
    pub async fn begin(&self, to: &str, message: Vec<u8>) -> Result<Handover, MailError> {
        Box::pin(self.open(to, message)).await.inspect_err(|e| self.record(to, e))
    }

    async fn open(&self, to: &str, message: Vec<u8>) -> Result<Handover, MailError> {
        let recipient = super::address(to).ok_or(MailError::Recipient)?;
        let entry = self.outbox.enter();
        let slot = self.outbox.slot(self.is_urgent).await;
        if self.has_expired() {
            return Err(MailError::Expired);
        }
        let (own, sessions) = (self.clone(), slot.sessions.clone());
        let begin = move || -> Result<Transport, MailError> {
            let Some(relay) = own.settings.relay()? else { return Ok(Transport::Command(message)) };
            let (caller, from) = (own.settings.caller(own.domain.as_deref())?, own.settings.sender()?);
            relay.begin(&sessions, &caller, from, recipient, message).map(Box::new).map(Transport::Relay)
        };
        let transport = blocking(begin, MailError::Deferred).await?;
        let handover =
            Handover { mailer: self.clone(), to: to.to_owned(), transport, _slot: slot, _entry: entry };
        // A slow relay can take minutes to get this far.
        if self.has_expired() {
            handover.abandon().await;
            return Err(MailError::Expired);
        }
        Ok(handover)
    }

    async fn retry(&self, mail: &Mail, mut error: MailError, for_ms: u64) -> Result<(), MailError> {
        let until = self.expires.unwrap_or_else(|| now().plus_ms(for_ms));
        let (mut backoff, longest) = (FIRST_RETRY, if self.is_urgent { URGENT_RETRY_MAX } else { RETRY_MAX });
        loop {
            let pause = match &error {
                MailError::Account(_) | MailError::NeedsToken(_) => backoff.max(ACCOUNT_RETRY),
                // A code that arrives twice does less harm than a lost one.
                MailError::Unconfirmed(_) if self.is_urgent => longest,
                other if other.is_temporary() => backoff,
                _ => return Err(error),
            };
            if until.until(now()) <= pause {
                if self.expires.is_some() {
                    self.record(&mail.to, &MailError::Expired);
                }
                return Err(error);
            }
            let entry = self.outbox.enter();
            sleep(pause).await;
            drop(entry);
            let Err(next) = self.attempt(mail).await else { return Ok(()) };
            // Twice is enough: a relay may deliver each message that it fails to confirm.
            if matches!((&error, &next), (MailError::Unconfirmed(_), MailError::Unconfirmed(_))) {
                return Err(next);
            }
            (error, backoff) = (next, longest.min(2 * backoff));
        }
    }

    fn has_expired(&self) -> bool {
        self.expires.is_some_and(|at| at <= now())
    }

    fn record(&self, to: &str, error: &MailError) {
        self.outbox.record_failure(to, error, self.is_urgent);
    }
}

impl Handover {
    /// Sends nothing.
    pub async fn abandon(self) {
        if let Transport::Relay(transaction) = self.transport {
            let abandon = move || {
                transaction.abandon();
                Ok(())
            };
            _ = blocking(abandon, MailError::Deferred).await;
        }
    }

    pub async fn finish(self) -> Result<(), MailError> {
        let Handover { mailer, to, transport, _slot, _entry } = self;
        let settings = mailer.settings.clone();
        let finish = move || match transport {
            Transport::Relay(transaction) => transaction.finish(),
            Transport::Command(message) => {
                program::pipe(&settings.command, settings.sender()?.as_ref(), message, program::TIMEOUT)
            }
        };
        blocking(finish, MailError::Unconfirmed).await.inspect_err(|e| mailer.record(&to, e))?;
        let domain = |address: &str| address.rsplit('@').next().map(str::to_lowercase);
        mailer.outbox.record_sent(domain(&to) != domain(mailer.address()));
        Ok(())
    }
}

/// In a thread of its own: the runtime would wait for one of its pool, and a slow relay keep the node from stopping.
/// In a simulation the work ends before the timeout begins, so real SMTP takes no virtual time.
async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, MailError> + Send + 'static,
    timed_out: fn(String) -> MailError,
) -> Result<T, MailError> {
    let (sender, result) = oneshot::channel();
    crate::system::spawn_detached(move || drop(sender.send(work())))
        .map_err(|e| MailError::Unreachable(e.to_string()))?;
    let result = timeout(SESSION_TIMEOUT, result).await.ok().and_then(Result::ok);
    result.unwrap_or_else(|| Err(timed_out("it did not answer in time".to_owned())))
}
