//! A hub's e-mails. None names a sender, a job or a count.

use std::{collections::BTreeSet, time::Duration};

use futures::{StreamExt, stream::FuturesUnordered};
use knackmesh_protocol::limits::{MAIL_CONNECTIONS_MAX, MAIL_DATA_TIMEOUT_MS};
use tokio::{
    sync::oneshot,
    time::{Instant, sleep, timeout},
};
use tracing::{debug, warn};

use super::Hubs;
use crate::{
    api::{
        Error, Exit,
        hub::operation::{DueMail, MailKind, MailOutcome},
    },
    hub_settings::HubSettings,
    mail::{Mail, MailError, MailSettings},
};

/// How often a hub looks for due e-mails. A member waits for the confirmation code.
const POLL: Duration = Duration::from_secs(1);

/// How often it tries a relay that does not answer.
const RETRY: Duration = Duration::from_secs(5);

/// How long one e-mail may take in all, so that a relay that answers byte by byte keeps no connection for ever.
const SESSION_TIMEOUT: Duration = Duration::from_millis(3 * MAIL_DATA_TIMEOUT_MS);

/// How often a home looks whether it has become a hub that sends e-mail.
const IDLE: Duration = Duration::from_secs(30);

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
            unsubscribe: None,
        };
        Ok(blocking(move || settings.send(hub.domain(), &mail)).await?)
    }

    /// Connects to the mail relay, without sending.
    ///
    /// # Errors
    /// When mail is not set up, or the relay refuses.
    pub async fn check_mail(&self) -> Result<(), Error> {
        let (hub, settings) = self.mail_settings()?;
        Ok(blocking(move || settings.probe(hub.domain())).await?)
    }

    /// Sends e-mails as they become due, a few at once, so that a slow one holds up no other. Never ends.
    pub(crate) async fn keep_notifying(&self) {
        let (mut sending, mut numbers) = (FuturesUnordered::new(), BTreeSet::new());
        // When the relay was last not reached, unless it was since.
        let mut failed_at: Option<Instant> = None;
        loop {
            let settings = self.mail_settings();
            if let Ok((hub, settings)) = &settings {
                let is_pausing = failed_at.is_some_and(|at| at.elapsed() < RETRY);
                for due in self.due_mails().await.unwrap_or_default() {
                    let connections = match due.kind {
                        MailKind::Confirmation { .. } => MAIL_CONNECTIONS_MAX,
                        _ if is_pausing => 0,
                        _ => MAIL_CONNECTIONS_MAX - 1,
                    };
                    if numbers.len() < connections && numbers.insert(due.number) {
                        sending.push(deliver(hub.clone(), settings.clone(), due, failed_at.is_some()));
                    }
                }
            }
            tokio::select! {
                Some((number, outcome)) = sending.next() => {
                    numbers.remove(&number);
                    failed_at = (outcome == MailOutcome::Unreachable).then(Instant::now);
                    if let Err(error) = self.settle_mail(number, outcome).await {
                        debug!(%error, "what came of an e-mail was not recorded");
                        sleep(RETRY).await;
                    }
                }
                () = sleep(if settings.is_ok() { POLL } else { IDLE }) => {}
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

impl From<MailError> for Error {
    fn from(error: MailError) -> Self {
        let (exit, hint) = match error {
            MailError::Settings(_) => (Exit::Usage, "correct [mail] in hub.toml"),
            MailError::Recipient => (Exit::Usage, "give an address such as you@example.org"),
            MailError::Address(_) => (Exit::Refused, "check the address, or try another"),
            MailError::Refused(_) | MailError::Deferred(_) | MailError::Unconfirmed(_) => {
                (Exit::Refused, "check the login and the sender under [mail] in hub.toml")
            }
            MailError::Unreachable(_) => {
                (Exit::Network, "check the host, port, TLS and `ca` under [mail] in hub.toml")
            }
        };
        Error::new(exit, error.to_string(), hint)
    }
}

/// In a thread of its own: the runtime would wait for one of its pool, and a slow relay keep the hub from stopping.
async fn blocking(work: impl FnOnce() -> Result<(), MailError> + Send + 'static) -> Result<(), MailError> {
    let (sender, result) = oneshot::channel();
    std::thread::Builder::new()
        .spawn(move || drop(sender.send(work())))
        .map_err(|e| MailError::Unreachable(e.to_string()))?;
    let result = timeout(SESSION_TIMEOUT, result).await.ok().and_then(Result::ok);
    result.unwrap_or_else(|| Err(MailError::Deferred("it did not answer in time".to_owned())))
}

/// Sends an e-mail, and logs a failure without what the relay said of the recipient.
async fn deliver(
    hub: HubSettings,
    settings: MailSettings,
    due: DueMail,
    is_failing: bool,
) -> (u64, MailOutcome) {
    let mail = compose(&hub, &due);
    let outcome = match blocking(move || settings.send(hub.domain(), &mail)).await {
        Ok(()) => MailOutcome::Sent,
        Err(MailError::Recipient | MailError::Address(_)) => MailOutcome::AddressRefused,
        Err(MailError::Refused(_)) => MailOutcome::Refused,
        Err(MailError::Deferred(_) | MailError::Unconfirmed(_)) => MailOutcome::Deferred,
        Err(error @ (MailError::Settings(_) | MailError::Unreachable(_))) => {
            if !is_failing {
                warn!(%error, "e-mail notifications are delayed");
            }
            return (due.number, MailOutcome::Unreachable);
        }
    };
    if outcome != MailOutcome::Sent {
        warn!(?outcome, "the mail relay did not take an e-mail; `knack hub test-mail` shows its reasons");
    }
    (due.number, outcome)
}

fn label(hub: &HubSettings) -> String {
    let name = Some(hub.name.as_str()).filter(|name| !name.is_empty());
    knackmesh_protocol::text::shown(name.or(hub.domain()).unwrap_or("Knack"))
}

fn compose(hub: &HubSettings, due: &DueMail) -> Mail {
    let (name, is_german) = (label(hub), due.language == "de");
    let pick = |english: String, german: String| if is_german { german } else { english };
    let (subject, mut text) = match &due.kind {
        MailKind::Confirmation { code } => (
            pick(format!("Your confirmation code for {name}"), format!("Ihr Bestätigungscode für {name}")),
            pick(
                format!(
                    "Enter this code in Knack:\n\n{code}\n\nIf you did not ask for it, ignore this e-mail.\n"
                ),
                format!(
                    "Geben Sie diesen Code in Knack ein:\n\n{code}\n\nFalls Sie ihn nicht angefordert haben, ignorieren Sie diese E-Mail.\n"
                ),
            ),
        ),
        MailKind::Waiting if due.is_for_employer => (
            pick(format!("News from candidates at {name}"), format!("Neues von Bewerbenden bei {name}")),
            pick(
                "A reply, an application or a request has come. Open Messages in Knack to read it.\n"
                    .to_owned(),
                "Eine Antwort, Bewerbung oder Anfrage ist da. Öffnen Sie in Knack die Nachrichten.\n"
                    .to_owned(),
            ),
        ),
        MailKind::Waiting => (
            pick(
                format!("Something is waiting for you at {name}"),
                format!("Bei {name} wartet etwas auf Sie"),
            ),
            pick("Open Knack to read it.\n".to_owned(), "Öffnen Sie Knack, um es zu lesen.\n".to_owned()),
        ),
        MailKind::SeriesEnds { at } => {
            let day: String = at.to_rfc3339_seconds().chars().take("2000-01-01".len()).collect();
            (
                pick(
                    format!("Your profile at {name} expires soon"),
                    format!("Ihr Profil bei {name} läuft bald ab"),
                ),
                pick(
                    format!("It expires on {day}. To renew it, open Knack.\n"),
                    format!("Es läuft am {day} ab. Zum Verlängern öffnen Sie Knack.\n"),
                ),
            )
        }
    };
    // An address that is not confirmed yet may be a stranger's.
    let may_hide = !matches!(due.kind, MailKind::Confirmation { .. }) && !due.hide_token.is_empty();
    let url = hub.url.as_ref().filter(|_| may_hide);
    if let Some(url) = url.filter(|_| !due.is_for_employer && crate::app_files::AppFiles::find().is_ok()) {
        let lead = pick(
            "If you use Knack on your phone, open it here. After an application, this also sends your name and CV".to_owned(),
            "Wenn Sie Knack auf dem Handy nutzen, öffnen Sie es hier. Nach einer Bewerbung gehen damit auch Ihr Name und Ihr Lebenslauf hinaus".to_owned(),
        );
        let screen = if matches!(due.kind, MailKind::Waiting) { "inbox" } else { "home" };
        text.push_str(&format!("\n{lead}:\n{url}{}/{screen}\n", knackmesh_protocol::vault::APP_PATH));
    }
    let unsubscribe = url.map(|url| format!("{url}/unsubscribe/{}", due.hide_token));
    if let Some((url, unsubscribe)) = url.zip(unsubscribe.as_ref()) {
        if !due.is_for_employer {
            let lead = pick(
                "Hide me from employers".to_owned(),
                "Mein Profil vor Arbeitgebern verbergen".to_owned(),
            );
            text.push_str(&format!("\n{lead}:\n{url}/hide/{}\n", due.hide_token));
        }
        let lead = pick("Stop these e-mails".to_owned(), "Diese E-Mails abbestellen".to_owned());
        text.push_str(&format!("\n{lead}:\n{unsubscribe}\n"));
    }
    Mail { to: due.address.clone(), subject, text, unsubscribe }
}
