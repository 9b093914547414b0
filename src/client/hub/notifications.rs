//! Sending a hub's e-mails.

use std::{collections::BTreeSet, time::Duration};

use futures::{StreamExt, stream::FuturesUnordered};
use knackmesh_protocol::limits::MAIL_CONNECTIONS_MAX;
use tokio::time::{Instant, sleep};
use tracing::debug;

use super::{Hubs, is_mail_address, mail_texts::compose};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{
            ListDueMails, TestMail,
            operation::{DueMail, MailKind, MailOutcome},
        },
    },
    duties::Pass,
    hub_settings::HubSettings,
    mail::{ACCOUNT_RETRY, Mail, MailError, Mailer},
    mail_sender::hub_mailer,
};

/// How often a hub looks for due e-mails while it sends others. The node takes that as a sign that the relay is merely slow.
const POLL: Duration = Duration::from_secs(1);

/// How often it tries a relay that does not answer.
const RETRY: Duration = Duration::from_secs(5);

/// How often it tries one that defers all e-mails.
const BUSY_RETRY: Duration = Duration::from_secs(20);

/// How often e-mails that wait look for settings that were damaged or removed by hand.
const SETTINGS_RETRY: Duration = Duration::from_secs(30);

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Sends a test e-mail with the hub's mail settings. A hub that runs sends it itself, with the code for
    /// `ProveMail` if its trial waits for that.
    ///
    /// # Errors
    /// When mail is not set up, or the relay refuses.
    pub async fn test_mail(&self, address: &str) -> Result<(), Error> {
        self.try_mail(Some(address)).await
    }

    /// One attempt to e-mail the hub's contact, if that is an address and mail is set up. It writes nothing to the disk.
    #[doc(hidden)]
    pub async fn mail_operator(&self, subject: String, text: String) -> Result<(), Error> {
        let Some((hub, mailer)) = self.mailer()?.filter(|(hub, _)| is_mail_address(&hub.contact)) else {
            return Ok(());
        };
        Ok(mailer.urgent().attempt(&Mail::plain(&hub.contact, subject, text)).await?)
    }

    /// Connects to the mail relay, without sending.
    ///
    /// # Errors
    /// When mail is not set up, or the relay refuses.
    pub async fn check_mail(&self) -> Result<(), Error> {
        self.try_mail(None).await
    }

    /// In the running hub, whose rights and environment are not those of its operator's shell.
    async fn try_mail(&self, to: Option<&str>) -> Result<(), Error> {
        let (_, mailer) = self.require_mailer()?;
        let test = TestMail { from: mailer.name().to_owned(), to: to.map(str::to_owned) };
        let node = self.client.admin().node()?;
        match node.call(test).await {
            Err(error) if error.code == Code::NODE_STOPPED => Ok(mailer.test(to, None).await?),
            tested => tested,
        }
    }

    /// Passes due e-mails to the outbox: all codes, and a few notifications at once, so that a slow one holds up no other.
    ///
    /// `paused_until` is set from a failure of the relay or the account until the next e-mail that is taken.
    pub(crate) async fn notifications_pass(
        self,
        pass: &mut Pass<'_>,
        paused_until: &mut Option<Instant>,
    ) -> Result<(), Error> {
        let (mut sending, mut numbers) = (FuturesUnordered::new(), BTreeSet::new());
        let mut keep_alive = None;
        loop {
            let settings = self.require_mailer();
            if let Ok((hub, mailer)) = &settings {
                let at_once = match *paused_until {
                    Some(until) if Instant::now() < until => 0,
                    Some(_) => 1,
                    None => MAIL_CONNECTIONS_MAX - 1,
                };
                let listed = self.client.call(ListDueMails {}).await;
                for due in pass.or_retry(listed) {
                    if due.kind.is_code() || (numbers.len() < at_once && numbers.insert(due.number)) {
                        sending.push(deliver(mailer.clone(), compose(hub, &due), due));
                    }
                }
                keep_alive = keep_alive.or_else(|| Some(mailer.keep_alive())).filter(|_| !numbers.is_empty());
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

    pub(crate) fn mailer(&self) -> Result<Option<(HubSettings, Mailer)>, Error> {
        let home = self.client.home()?;
        Ok(HubSettings::load(home)?.and_then(|hub| hub_mailer(home, &hub).map(|mailer| (hub, mailer))))
    }

    fn require_mailer(&self) -> Result<(HubSettings, Mailer), Error> {
        let hint = "add --smtp URL --mail-from ADDRESS to `knack hub set-up`";
        self.mailer()?.ok_or_else(|| Error::new(Exit::Usage, "e-mail is not set up", hint))
    }
}

/// Sends an e-mail. Also says for how long notifications wait.
async fn deliver(mailer: Mailer, mail: Mail, due: DueMail) -> (u64, MailOutcome, Option<Duration>) {
    let result = match (&due.kind, due.expires) {
        // Its member waits for the response, which reports an outage.
        (MailKind::Confirmation { .. }, Some(expires)) => mailer.for_code(expires).send(&mail).await,
        (_, Some(expires)) => mailer.for_code(expires).deliver(&mail).await,
        (_, None) => mailer.attempt(&mail).await,
    };
    let (outcome, pause) = match result {
        Ok(()) => (MailOutcome::Sent, None),
        Err(MailError::Recipient | MailError::Address(_)) => (MailOutcome::AddressRefused, None),
        Err(MailError::Mailbox(_)) if due.kind.is_code() => (MailOutcome::AddressRefused, None),
        Err(MailError::Mailbox(_) | MailError::Refused(_)) => (MailOutcome::Refused, None),
        Err(
            MailError::Deferred(_) | MailError::Unconfirmed(_) | MailError::Command(_) | MailError::Expired,
        ) => (MailOutcome::Deferred, None),
        Err(MailError::Account(_) | MailError::NeedsToken(_)) => (MailOutcome::Deferred, Some(ACCOUNT_RETRY)),
        Err(MailError::Busy(_) | MailError::OwnDomainsOnly(_)) => {
            (MailOutcome::Unreachable, Some(BUSY_RETRY))
        }
        Err(MailError::Settings(_) | MailError::Unreachable(_)) => (MailOutcome::Unreachable, Some(RETRY)),
    };
    (due.number, outcome, pause)
}
