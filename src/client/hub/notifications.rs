//! Sending a hub's e-mails.

use std::{collections::BTreeSet, time::Duration};

use futures::{StreamExt, stream::FuturesUnordered};
use knackmesh_protocol::limits::{MAIL_CONNECTIONS_MAX, MAIL_DATA_TIMEOUT_MS};
use tokio::{
    sync::oneshot,
    time::{Instant, sleep, timeout},
};
use tracing::{debug, warn};

use super::{
    Hubs,
    mail_texts::{compose, label},
};
use crate::{
    api::{
        Error, Exit,
        hub::operation::{DueMail, MailOutcome},
    },
    duties::Pass,
    hub_settings::HubSettings,
    mail::{Mail, MailError, MailSettings, Sessions},
};

/// How often a hub looks for due e-mails while it sends others. The node takes that as a sign that the relay is merely slow.
const POLL: Duration = Duration::from_secs(1);

/// How often it tries a relay that does not answer.
const RETRY: Duration = Duration::from_secs(5);

/// How often it tries one that refuses its account. Repeated logins could get that locked.
const ACCOUNT_RETRY: Duration = Duration::from_secs(5 * 60);

/// How often e-mails that wait look for settings that were damaged or removed by hand.
const SETTINGS_RETRY: Duration = Duration::from_secs(30);

/// How long one e-mail may take in all, so that a relay that answers byte by byte keeps no connection for ever.
const SESSION_TIMEOUT: Duration = Duration::from_millis(3 * MAIL_DATA_TIMEOUT_MS);

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Sends a test e-mail with the hub's mail settings.
    ///
    /// # Errors
    /// When mail is not set up, or the relay refuses.
    pub async fn test_mail(&self, address: &str) -> Result<(), Error> {
        let (hub, settings) = self.mail_settings()?;
        let mail = Mail {
            to: address.to_owned(),
            subject: format!("Test message from {}", label(&hub)),
            text: "This hub can send e-mail notifications.\n".to_owned(),
            html: None,
            unsubscribe: None,
        };
        Ok(blocking(move || settings.send(&Sessions::default(), hub.domain(), &mail)).await?)
    }

    /// Connects to the mail relay, without sending.
    ///
    /// # Errors
    /// When mail is not set up, or the relay refuses.
    pub async fn check_mail(&self) -> Result<(), Error> {
        let (hub, settings) = self.mail_settings()?;
        Ok(blocking(move || settings.probe(hub.domain())).await?)
    }

    /// Sends e-mails as they become due, a few at once, so that a slow one holds up no other.
    ///
    /// `paused_until` is set from a failure of the relay or the account until the next e-mail that is taken.
    pub(crate) async fn notifications_pass(
        self,
        pass: &mut Pass<'_>,
        paused_until: &mut Option<Instant>,
    ) -> Result<(), Error> {
        let (mut sending, mut numbers) = (FuturesUnordered::new(), BTreeSet::new());
        let sessions = Sessions::default();
        loop {
            let settings = self.mail_settings();
            if let Ok((hub, settings)) = &settings {
                let is_pausing = paused_until.is_some_and(|until| Instant::now() < until);
                let listed = self.due_mails().await;
                for due in pass.or_retry(listed) {
                    let connections = match due.kind {
                        _ if due.kind.is_code() => MAIL_CONNECTIONS_MAX,
                        _ if is_pausing => 0,
                        _ if paused_until.is_some() => 1,
                        _ => MAIL_CONNECTIONS_MAX - 1,
                    };
                    if numbers.len() < connections && numbers.insert(due.number) {
                        sending.push(deliver(
                            hub.clone(),
                            settings.clone(),
                            sessions.clone(),
                            due,
                            paused_until.is_some(),
                        ));
                    }
                }
            }
            if sending.is_empty() {
                let next = pass.events.borrow().node.mail_at;
                match paused_until.filter(|until| Instant::now() < *until) {
                    Some(until) => pass.again_by(next.map(|_| until)),
                    None if settings.is_err() => pass.again_by(next.map(|_| Instant::now() + SETTINGS_RETRY)),
                    None => pass.again_at(next),
                }
                return Ok(());
            }
            tokio::select! {
                Some((number, outcome, pause)) = sending.next() => {
                    numbers.remove(&number);
                    *paused_until = pause.map(|pause| Instant::now() + pause);
                    if let Err(error) = self.settle_mail(number, outcome).await {
                        debug!(%error, "what came of an e-mail was not recorded");
                        sleep(RETRY).await;
                    }
                }
                () = sleep(POLL) => {}
            }
        }
    }

    fn mail_settings(&self) -> Result<(HubSettings, MailSettings), Error> {
        let found = HubSettings::load(self.client.home()?)?.and_then(|hub| Some((hub.mail.clone()?, hub)));
        let hint = "add --smtp URL --mail-from ADDRESS to `knack hub set-up`";
        found
            .map(|(mail, hub)| (hub, mail))
            .ok_or_else(|| Error::new(Exit::Usage, "e-mail is not set up", hint))
    }
}

/// In a thread of its own: the runtime would wait for one of its pool, and a slow relay keep the hub from stopping.
async fn blocking(work: impl FnOnce() -> Result<(), MailError> + Send + 'static) -> Result<(), MailError> {
    let (sender, result) = oneshot::channel();
    crate::system::spawn_detached(move || drop(sender.send(work())))
        .map_err(|e| MailError::Unreachable(e.to_string()))?;
    let result = timeout(SESSION_TIMEOUT, result).await.ok().and_then(Result::ok);
    result.unwrap_or_else(|| Err(MailError::Deferred("it did not answer in time".to_owned())))
}

/// Sends an e-mail, and logs a failure without what the relay said of the recipient. Also says for how long all others wait.
async fn deliver(
    hub: HubSettings,
    settings: MailSettings,
    sessions: Sessions,
    due: DueMail,
    is_failing: bool,
) -> (u64, MailOutcome, Option<Duration>) {
    const WHY: &str = "`knack hub test-mail` shows its reasons";
    let mail = compose(&hub, &due);
    let outcome = match blocking(move || settings.send(&sessions, hub.domain(), &mail)).await {
        Ok(()) => MailOutcome::Sent,
        Err(MailError::Recipient | MailError::Address(_)) => MailOutcome::AddressRefused,
        Err(MailError::Mailbox(_)) if due.kind.is_code() => MailOutcome::AddressRefused,
        Err(MailError::Mailbox(_) | MailError::Refused(_)) => MailOutcome::Refused,
        Err(MailError::Deferred(_) | MailError::Unconfirmed(_)) => MailOutcome::Deferred,
        Err(MailError::Account(_) | MailError::NeedsToken(_)) => {
            if !is_failing {
                warn!("the mail relay refuses the hub's account, so e-mails wait; {WHY}");
            }
            return (due.number, MailOutcome::Deferred, Some(ACCOUNT_RETRY));
        }
        Err(error @ (MailError::Settings(_) | MailError::Unreachable(_))) => {
            if !is_failing {
                warn!(%error, "e-mail notifications are delayed");
            }
            return (due.number, MailOutcome::Unreachable, Some(RETRY));
        }
    };
    if outcome != MailOutcome::Sent {
        warn!(?outcome, "the mail relay did not take an e-mail; {WHY}");
    }
    (due.number, outcome, None)
}
