//! A hub's e-mails. None names a sender, a job or a count.

use std::time::Duration;

use tracing::warn;

use super::Hubs;
use crate::{
    api::{
        Error, Exit,
        hub::operation::{DueMail, MailKind},
    },
    hub_settings::HubSettings,
    mail::{Mail, MailError, MailSettings},
};

/// How often a hub looks for due e-mails. A member waits for the confirmation code.
const POLL: Duration = Duration::from_secs(1);

/// How often it tries a relay that does not answer.
const RETRY: Duration = Duration::from_secs(5);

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
        };
        Ok(blocking(move || settings.send(&mail)).await?)
    }

    /// Connects to the mail relay, without sending.
    ///
    /// # Errors
    /// When mail is not set up, or the relay refuses.
    pub async fn check_mail(&self) -> Result<(), Error> {
        let (_, settings) = self.mail_settings()?;
        Ok(blocking(move || settings.probe()).await?)
    }

    /// Sends e-mails as they become due. Never ends.
    pub(crate) async fn keep_notifying(&self) {
        let mut is_failing = false;
        loop {
            let Ok((hub, settings)) = self.mail_settings() else {
                tokio::time::sleep(IDLE).await;
                continue;
            };
            let failure = self.send_due_mails(&hub, &settings).await.err();
            if let Some(error) = failure.as_ref().filter(|_| !is_failing) {
                warn!(%error, "e-mail notifications are delayed");
            }
            is_failing = failure.is_some();
            tokio::time::sleep(if is_failing { RETRY } else { POLL }).await;
        }
    }

    async fn send_due_mails(&self, hub: &HubSettings, settings: &MailSettings) -> Result<(), Error> {
        for due in self.due_mails().await? {
            let (mail, settings) = (compose(hub, &due), settings.clone());
            match blocking(move || settings.send(&mail)).await {
                Ok(()) => self.mail_sent(&due).await?,
                Err(MailError::Recipient | MailError::Refused(_)) => {
                    warn!("the mail relay refused a notification; `knack hub test-mail` shows its reasons");
                    self.postpone_mail(&due).await?;
                }
                Err(error) => return Err(error.into()),
            }
        }
        Ok(())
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
            MailError::Refused(_) => {
                (Exit::Refused, "check the login and the sender under [mail] in hub.toml")
            }
            MailError::Unreachable(_) => {
                (Exit::Network, "check the host, port and TLS under [mail] in hub.toml")
            }
        };
        Error::new(exit, error.to_string(), hint)
    }
}

async fn blocking(work: impl FnOnce() -> Result<(), MailError> + Send + 'static) -> Result<(), MailError> {
    tokio::task::spawn_blocking(work).await.unwrap_or_else(|e| Err(MailError::Unreachable(e.to_string())))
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
        MailKind::Waiting => (
            pick(
                format!("Something is waiting for you at {name}"),
                format!("Bei {name} wartet etwas auf Sie"),
            ),
            pick(
                "Open Knack on your computer to read it.\n".to_owned(),
                "Öffnen Sie Knack auf Ihrem Computer, um es zu lesen.\n".to_owned(),
            ),
        ),
        MailKind::SeriesEnds { at } => {
            let day: String = at.to_rfc3339_seconds().chars().take("2000-01-01".len()).collect();
            (
                pick(
                    format!("Your profile at {name} expires soon"),
                    format!("Ihr Profil bei {name} läuft bald ab"),
                ),
                pick(
                    format!("It expires on {day}. To renew it, open Knack on your computer.\n"),
                    format!("Es läuft am {day} ab. Zum Verlängern öffnen Sie Knack auf Ihrem Computer.\n"),
                ),
            )
        }
    };
    // An address that is not confirmed yet may be a stranger's.
    let may_hide = !matches!(due.kind, MailKind::Confirmation { .. }) && !due.hide_token.is_empty();
    if let Some(url) = hub.url.as_ref().filter(|_| may_hide) {
        let lead =
            pick("Hide me from employers".to_owned(), "Mein Profil vor Arbeitgebern verbergen".to_owned());
        text.push_str(&format!("\n{lead}:\n{url}/hide/{}\n", due.hide_token));
    }
    Mail { to: due.address.clone(), subject, text }
}
