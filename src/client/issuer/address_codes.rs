//! E-mailing the codes by which recipients prove their addresses.

use knackmesh_protocol::{time::Timestamp, vault::APP_PATH};
use tracing::warn;

use super::Issuer;
use crate::{
    api::{
        Error,
        issuer::mailing::{AddressTask, CodeMail, FinishAddressTask, TakeAddressTask},
        openid4vci::AskForAddressCode,
        workspace::{MailPermit, MailStanding},
    },
    app_files::AppFiles,
    duties::Pass,
    language::{Language, Translate},
    mail::Mail,
};

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// E-mails the code for the link with this id, unless it was just sent.
    #[doc(hidden)]
    pub async fn send_address_code(&self, id: &str) -> Result<(), Error> {
        self.client.call(&AskForAddressCode { id: id.to_owned() }).await?;
        self.do_address_tasks().await.map(drop)
    }

    pub(crate) async fn address_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        pass.again_at(self.do_address_tasks().await?);
        Ok(())
    }

    /// Returns when the next is due.
    async fn do_address_tasks(&self) -> Result<Option<Timestamp>, Error> {
        loop {
            let finished = match self.client.call(&TakeAddressTask {}).await? {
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
                self.client.call(&finished).await?;
            }
        }
    }

    /// Returns false if it is to be tried again.
    async fn mail_code(&self, mail: &CodeMail) -> Result<bool, Error> {
        let Some(sender) = self.client.mail_sender().await? else { return Ok(true) };
        let language = mail.language.as_deref().and_then(Language::of_tag);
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
