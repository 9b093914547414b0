//! Sending the e-mails of pickups through the issuer's SMTP relay or its hub's. No e-mail is sent twice unasked.

use std::time::Duration;

use knackmesh_protocol::{limits::ISSUE_AT_ONCE_MAX, text::shown};

use super::{Issuer, papers::Papers};
use crate::{
    api::{
        Code, Error, Exit,
        issuer::{GetMailDue, GetRelay, NextMail, SetRelay, SettlePickupMail, mailing::QueueMails},
        share::LinkState,
        workspace::{GetTeam, MailPermit, MailStanding},
    },
    clock::now,
    duties::Pass,
    hub_settings::HubSettings,
    language::Language,
    mail::{MailError, MailSettings, TOKEN_HINT},
    mail_sender::{MailSender, own_mailer},
    store::mails::{MailLanguage, MailStage},
};

/// How often e-mails that lack a relay look for one. A workspace's is in the settings of its hub.
const RELAY_RETRY: Duration = Duration::from_secs(120);

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// How this home sends certificates: through its SMTP relay, or in a workspace as its hub sends.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn relay(&self) -> Result<Option<MailSettings>, Error> {
        match HubSettings::of_host(self.client.home()?)? {
            Some(host) => Ok(host.mail),
            None => self.client.call(GetRelay {}).await,
        }
    }

    #[doc(hidden)]
    pub async fn require_relay(&self) -> Result<(), Error> {
        self.relay().await?.map(drop).ok_or_else(|| invalid("this home has no SMTP relay"))
    }

    /// Logs in at a relay and saves it, with its password. `None` forgets it.
    ///
    /// # Errors
    /// [`Code::RELAY_INVALID`], [`Code::RELAY_UNREACHABLE`], [`Code::RELAY_NEEDS_TOKEN`]; then nothing is saved.
    pub async fn set_relay(&self, relay: Option<MailSettings>) -> Result<(), Error> {
        let relay = relay.map(MailSettings::with_full_paths).transpose();
        let relay = relay.map_err(|error| invalid(error.to_string()))?;
        if let Some(relay) = relay.clone() {
            relay.validate().map_err(|error| invalid(error.to_string()))?;
            if relay.smtp.is_none() {
                return Err(invalid("certificates are sent through SMTP, not through a command"));
            }
            self.client.release().await;
            own_mailer(self.client.home()?, relay).probe().await.map_err(|error| {
                let (code, hint) = match error {
                    MailError::NeedsToken(_) => (Code::RELAY_NEEDS_TOKEN, TOKEN_HINT),
                    _ => (
                        Code::RELAY_UNREACHABLE,
                        "check the server's name and port, the user name and the password",
                    ),
                };
                Error::new(Exit::Network, shown(&error.to_string()), hint).with_code(code)
            })?;
        }
        self.client.call(SetRelay { relay }).await
    }

    /// Queues the e-mails of waiting pickups that were not sent or have failed; with `again`, also of the others.
    /// Returns how many are queued. [`Issuer::send_queued`] sends them, and so does a running node.
    ///
    /// # Errors
    /// [`Code::RELAY_INVALID`] without a relay; [`Code::PICKUP_NOT_FOUND`].
    pub async fn queue_emails(&self, numbers: &[u64], language: Language, again: bool) -> Result<u64, Error> {
        self.require_relay().await?;
        let mut queued = 0;
        for some in numbers.chunks(ISSUE_AT_ONCE_MAX) {
            let is_german = MailLanguage::of_tag(language.tag());
            queued += self.client.call(QueueMails { numbers: some.to_vec(), is_german, again }).await?;
        }
        Ok(queued)
    }

    /// Sends until the outbox is empty, or the relay fails or refuses the account. [`PickupRow::mail`](super::PickupRow::mail) has the results.
    ///
    /// # Errors
    /// When the home cannot be written.
    pub async fn send_queued(&self) -> Result<(), Error> {
        let mut keep_alive = None;
        while let Some((number, language)) = self.client.call(NextMail {}).await? {
            let Some(sender) = self.client.mail_sender().await? else { break };
            keep_alive.get_or_insert_with(|| sender.owner.keep_alive());
            let language = Language::of_tag(language.tag()).unwrap_or_default();
            self.client.call(self.send_one(sender, number, language).await?).await?;
        }
        Ok(())
    }

    pub(crate) async fn mail_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        let due = self.client.call(GetMailDue {}).await?;
        if due.is_none_or(|at| now() < at) {
            pass.again_at(due);
            return Ok(());
        }
        // Every attempt is recorded, which wakes the duty sooner.
        pass.again_in(RELAY_RETRY);
        self.send_queued().await
    }

    /// Whether an e-mail is due now.
    #[doc(hidden)]
    pub async fn is_sending(&self) -> Result<bool, Error> {
        Ok(self.client.call(NextMail {}).await?.is_some())
    }

    /// Sends one e-mail, and returns what to record of it.
    async fn send_one(
        &self,
        sender: MailSender,
        number: u64,
        language: Language,
    ) -> Result<SettlePickupMail, Error> {
        use MailStage::{Failed, HandedOver, Queued, Sent};
        let moved = |from, to, problem: Option<&str>| SettlePickupMail {
            number,
            from,
            to,
            problem: problem.map(shown),
            alone: None,
        };
        let Some(mailer) = sender.mailer(language) else {
            return Ok(moved(Queued, Queued, Some("the hub's operator has barred this organisation")));
        };
        let mut pickup = match self.pickup(number).await {
            Ok(pickup) if pickup.row.check.as_ref().is_some_and(|link| link.state == LinkState::Pending) => {
                return Ok(moved(Queued, Queued, Some("the hub does not have its link yet")));
            }
            Ok(pickup) => pickup,
            Err(error) => return Ok(moved(Queued, Queued, Some(&error.message))),
        };
        if sender.standing != MailStanding::Owner {
            pickup.row.issuer_name = sender.name;
        }
        let (mut papers, tenancy) = (self.papers(language).await?, self.client.tenancy.as_ref());
        if papers.host.is_none() && !self.site_sends_codes().await? {
            // It would work for whoever gets the e-mail. The printed certificate has it.
            pickup.personal_link = None;
        }
        if papers.host.is_some() {
            let Some(tenancy) = tenancy else {
                return Ok(moved(Queued, Queued, Some("the hub does not run")));
            };
            match tenancy.permit_mail(Some(number), &pickup.row.email).await? {
                MailPermit::Granted(token) => {
                    papers.relayed = Some((token, self.reply_address(&papers).await?));
                    if pickup.row.collected.is_none() && pickup.row.has_code() {
                        let invitation = self.invitation_of(number).await?;
                        papers.invitation =
                            invitation.map(|code| crate::invitation::with_address(&code, &pickup.row.email));
                    }
                }
                MailPermit::Later(why) => return Ok(moved(Queued, Queued, Some(&why))),
                MailPermit::Never(why) => return Ok(moved(Queued, Failed, Some(&why))),
            }
        }
        let count = async |settled: SettlePickupMail| match tenancy.filter(|_| settled.to != Queued) {
            Some(tenancy) => tenancy.count_mail(Some(number), settled.to == Failed).await.map(|()| settled),
            None => Ok(settled),
        };
        let message = match papers.message(&pickup, Some(&mailer)) {
            Ok(message) => message,
            Err(error) => return Ok(moved(Queued, Failed, Some(&error.message))),
        };
        let after = |from, error: MailError| {
            let to = match error {
                MailError::Unconfirmed(_) => HandedOver,
                _ if error.is_temporary() => Queued,
                _ => Failed,
            };
            SettlePickupMail {
                alone: Some(matches!(error, MailError::Deferred(_))),
                ..moved(from, to, Some(&error.to_string()))
            }
        };
        self.client.release().await;
        let transaction = match mailer.begin(&pickup.row.email, message.into_bytes()).await {
            Ok(transaction) => transaction,
            Err(error) => return count(after(Queued, error)).await,
        };
        if !self.client.call(moved(Queued, HandedOver, None)).await? {
            // Another process has taken it. From `Sent` to `Sent` changes nothing of what that one records.
            transaction.abandon().await;
            return Ok(moved(Sent, Sent, None));
        }
        let finished = transaction.finish().await;
        count(finished.map_or_else(|error| after(HandedOver, error), |()| moved(HandedOver, Sent, None)))
            .await
    }

    /// The organisation's contact if a colleague signs in with it, else an owner's address.
    async fn reply_address(&self, papers: &Papers) -> Result<Option<String>, Error> {
        let team = self.client.call(GetTeam {}).await?;
        let contact = team
            .accounts
            .iter()
            .find(|one| one.is_active() && one.email.eq_ignore_ascii_case(&papers.organisation.contact));
        Ok(contact.or(team.owners().next()).map(|account| account.email.clone()))
    }
}

fn invalid(message: impl Into<String>) -> Error {
    let hint = "name one: `knack issuer pickup send --smtp smtps://USER@HOST --from ADDRESS`";
    Error::new(Exit::Usage, message, hint).with_code(Code::RELAY_INVALID)
}
