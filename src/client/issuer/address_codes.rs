//! E-mailing the codes by which recipients prove their addresses.

use knackmesh_protocol::{hub::request::Action, share::ControlKey, time::Timestamp, vault::APP_PATH};
use tracing::warn;

use super::Issuer;
use crate::{
    api::{
        Error, Exit,
        issuer::{
            AskForAddressCode, CountLinkCode, FinishAddressTask, FinishTying, GetPickupRecipient,
            ListCodeHubs, TakeAddressTask, TieEarlierLinks,
            mailing::{AddressTask, CodeHub, CodeMail, Recipient},
        },
        workspace::{MailPermit, MailStanding},
    },
    app_files::AppFiles,
    duties::Pass,
    hub_settings::HubSettings,
    language::{Language, Translate},
    mail::Mail,
    mail_sender::{MailSender, hub_mailer},
};

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// E-mails the code for the link with this id, unless it was just sent.
    #[doc(hidden)]
    pub async fn send_address_code(&self, id: &str) -> Result<(), Error> {
        self.client.call(AskForAddressCode { id: id.to_owned() }).await?;
        self.do_address_tasks().await.map(drop)
    }

    pub(crate) async fn address_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        self.tie_earlier_links().await?;
        pass.again_at(self.do_address_tasks().await?);
        Ok(())
    }

    /// E-mails the code for that link, within the day's limit.
    #[doc(hidden)]
    pub async fn send_link_code(
        &self,
        control: ControlKey,
        to: &Recipient,
        language: Language,
    ) -> Result<(), Error> {
        if !self.client.call(CountLinkCode { control }).await? {
            return Ok(());
        }
        let Some(sender) = self.code_sender().await? else {
            return self.mail_through_hub(&to.address, language, &to.code).await;
        };
        let text = language.with("email-link-code", [("code", to.code.as_str().into())]) + "\n";
        let mail = Mail::plain(&to.address, language.say("email-link-code-subject"), text);
        self.client.release().await;
        let sent = sender.owner.urgent().attempt(&mail).await;
        sent.map_err(|_| Error::new(Exit::Network, "the mail relay has not taken a code", "try again later"))
    }

    /// Whether the site of this home's links can ask for a proof of an address, given that the home has a relay.
    pub(super) async fn site_sends_codes(&self) -> Result<bool, Error> {
        let Some(node) = self.client.shares().site().await?.and_then(|site| site.hub) else {
            return Ok(true);
        };
        Ok(self.client.call(ListCodeHubs {}).await?.iter().any(|one| one.hub.node == node))
    }

    /// The hub's invitation that goes with a pickup of its association.
    pub(super) async fn invitation_of(&self, number: u64) -> Result<Option<String>, Error> {
        let Some(tenancy) = &self.client.tenancy else { return Ok(None) };
        let (to, until) = self.client.call(GetPickupRecipient { number }).await?;
        tenancy.invitation(number, until, (to.address, to.code)).await
    }

    async fn tie_earlier_links(&self) -> Result<(), Error> {
        let Some(mailed) = self.client.call(TieEarlierLinks {}).await? else { return Ok(()) };
        // A command has opened a workspace, which does the rest once it runs.
        if self.client.tenancy.is_none() && self.client.home()?.host().is_some() {
            return Ok(());
        }
        for number in mailed {
            if self.invitation_of(number).await?.is_none() {
                break;
            }
        }
        self.client.call(FinishTying {}).await
    }

    /// This home with its relay, or with that of the hub that it runs.
    async fn code_sender(&self) -> Result<Option<MailSender>, Error> {
        let home = self.client.home()?;
        let own_hub = HubSettings::load(home)?.and_then(|hub| hub_mailer(home, &hub));
        let of_hub = own_hub.map(|owner| MailSender {
            name: owner.name().to_owned(),
            standing: MailStanding::Owner,
            owner,
        });
        Ok(self.client.mail_sender().await?.or(of_hub))
    }

    /// Has the first hub send a code that will. That hub learns the address.
    async fn mail_through_hub(&self, address: &str, language: Language, code: &str) -> Result<(), Error> {
        let (keys, mut sent) = (self.client.home()?.keys()?, Ok(()));
        for CodeHub { hub, is_member } in self.client.call(ListCodeHubs {}).await? {
            let (address, language, code) = (address.to_owned(), language.tag().to_owned(), code.to_owned());
            let key = if is_member { &keys.view } else { &keys.node };
            sent = self
                .client
                .hub()
                .order(&hub, key, Action::MailCode { address, language, code })
                .await
                .map(drop);
            if sent.is_ok() {
                break;
            }
        }
        sent
    }

    /// Returns when the next is due.
    async fn do_address_tasks(&self) -> Result<Option<Timestamp>, Error> {
        loop {
            let finished = match self.client.call(TakeAddressTask {}).await? {
                Err(next) => return Ok(next),
                Ok(AddressTask::SendCode(mail)) => self
                    .mail_code(&mail)
                    .await?
                    .then_some(FinishAddressTask { number: mail.number, is_code: true }),
                Ok(AddressTask::EndInvitation(number)) => {
                    match &self.client.tenancy {
                        Some(tenancy) => tenancy.end_invitation(number).await?,
                        // A command has opened a workspace, which does it once it runs.
                        None if self.client.home()?.host().is_some() => return Ok(None),
                        None => {}
                    }
                    Some(FinishAddressTask { number, is_code: false })
                }
            };
            if let Some(finished) = finished {
                self.client.call(finished).await?;
            }
        }
    }

    /// Returns false if it is to be tried again.
    async fn mail_code(&self, mail: &CodeMail) -> Result<bool, Error> {
        let language = mail.language.as_deref().and_then(Language::of_tag);
        let Some(sender) = self.code_sender().await? else {
            let sent = self.mail_through_hub(&mail.address, language.unwrap_or_default(), &mail.code).await;
            let Err(error) = sent else { return Ok(true) };
            warn!(%error, "no hub has sent the code for a certificate");
            return Ok(![Exit::Network, Exit::Failed].contains(&error.exit));
        };
        let Some(mailer) = sender.mailer(language.unwrap_or_default()) else { return Ok(true) };
        // The limits are for addresses that a workspace could choose freely. The hub has counted the others.
        let limited = self.client.tenancy.as_ref().filter(|_| !mail.was_mailed);
        if let Some(tenancy) = limited {
            match tenancy.permit_code(&mail.address).await? {
                MailPermit::Granted(_) => {}
                MailPermit::Later(_) => return Ok(false),
                MailPermit::Never(_) => return Ok(true),
            }
        }
        let issuer = if sender.standing == MailStanding::Owner { &mail.issuer_name } else { &sender.name };
        let site = self.client.shares().site().await?.filter(|site| site.hub.is_some());
        let link = site
            .filter(|_| self.client.tenancy.is_none() || AppFiles::find().is_ok())
            .map(|site| format!("{}{APP_PATH}/collect/{}", site.origin, mail.collection));
        let in_language = |language: Language| {
            let values = [("issuer", issuer.as_str().into()), ("code", mail.code.as_str().into())];
            let back =
                link.as_ref().map(|link| format!("\n\n{}\n{link}", language.say("email-address-code-back")));
            language.with("email-address-code", values) + &back.unwrap_or_default()
        };
        let text = match language {
            Some(language) => in_language(language),
            None => Language::ALL.map(in_language).join("\n\n--\n\n"),
        };
        let subject = language.unwrap_or_default().say("email-address-code-subject");
        self.client.release().await;
        let sent = mailer.urgent().attempt(&Mail::plain(&mail.address, subject, text + "\n")).await;
        if sent.as_ref().is_err_and(|error| error.is_temporary()) {
            warn!("the mail relay has put off the code for a certificate");
            return Ok(false);
        }
        if let Some(tenancy) = limited {
            tenancy.count_mail(None, sent.is_err()).await?;
        }
        Ok(true)
    }
}
