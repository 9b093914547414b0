//! A hosted workspace's e-mails to applicants who have confirmed no address at its hub.
//!
//! Nobody has checked the address in an application. So an e-mail has a fixed text without the recruiter's message, counts
//! towards the workspace's quota, and can be unsubscribed from. An inbox list shows its sender and its subject, so both name
//! only the hub.

use std::time::Duration;

use knackmesh_protocol::{text::shown, vault::APP_PATH};

use super::{ApplicationStatus, Inquiries, OrganisationProfile};
use crate::{
    api::{
        Error,
        inquiry::{
            IsNotified, ListUnreached,
            retention::{ApplicantMail, News, SettleApplicantMail, Unreached},
        },
    },
    duties::Pass,
    hub::mail_texts::label,
    hub_settings::HubSettings,
    issuer::papers::is_unfit_to_relay,
    language::{Language, Translate},
    mail::{KeepAlive, Mail},
    mail_sender::Sending,
};

/// The pause after the relay or the quota has put an e-mail off.
const RETRY: Duration = Duration::from_secs(600);

#[knackmesh_macros::boxed]
impl Inquiries<'_> {
    pub(crate) async fn applicant_mail_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        let mut keep_alive = None;
        for one in
            self.client.call(ListUnreached {}).await?.iter().filter(|one| one.mail == ApplicantMail::Due)
        {
            match self.mail_applicant(one, &mut keep_alive).await? {
                ApplicantMail::Due => pass.again_in(RETRY),
                mail => {
                    self.client
                        .call(SettleApplicantMail { inquiry: one.inquiry, letters: one.letters, mail })
                        .await?
                }
            }
        }
        Ok(())
    }

    async fn mail_applicant(
        &self,
        one: &Unreached,
        keep_alive: &mut Option<KeepAlive>,
    ) -> Result<ApplicantMail, Error> {
        let (Some(tenancy), Some(hub)) = (&self.client.tenancy, HubSettings::of_host(self.client.home()?)?)
        else {
            return Ok(ApplicantMail::Impossible);
        };
        match tenancy.hub().call(IsNotified { view: one.view }).await? {
            Some(false) => {}
            None if !one.has_profile => return Ok(ApplicantMail::Impossible),
            _ => return Ok(ApplicantMail::Needless),
        }
        let address = one.contact.split([' ', ',', ';', '<', '>', '(', ')']).find(|word| word.contains('@'));
        let (Some(address), Some(sender), Some(url)) = (address, self.client.mail_sender().await?, &hub.url)
        else {
            return Ok(ApplicantMail::Impossible);
        };
        let language = self.client.owners_language().await?;
        let Some(name) = sender.label(language) else { return Ok(ApplicantMail::Due) };
        let mailer = sender.owner;
        *keep_alive = Some(mailer.keep_alive());
        let mut own = self.organisation().await?.unwrap_or_default();
        own.name = name;
        if [&own.name, &own.contact, &one.role].iter().any(|text| is_unfit_to_relay(text)) {
            return Ok(ApplicantMail::Impossible);
        }
        let compose = |stop: Option<String>| {
            Self::applicant_mail(language, one, &own, address, (&hub, url.as_str()), stop.unwrap_or_default())
        };
        Ok(match self.client.send_outside(&mailer, address, compose).await? {
            Sending::Sent => ApplicantMail::Sent,
            Sending::Later => ApplicantMail::Due,
            Sending::Never => ApplicantMail::Impossible,
        })
    }

    fn applicant_mail(
        language: Language,
        one: &Unreached,
        own: &OrganisationProfile,
        to: &str,
        (hub, url): (&HubSettings, &str),
        unsubscribe: String,
    ) -> Mail {
        let news = match &one.news {
            News::KeyReplaced => language.say("applicant-mail-key-replaced"),
            News::Message => language.say("applicant-mail-message"),
            News::Interview(step, time) => {
                language.with(&format!("applicant-mail-{}", step.as_str()), [("time", time.as_str().into())])
            }
            News::Decision(decision) => {
                language.say(&format!("applicant-mail-{}", ApplicationStatus::from(*decision).as_str()))
            }
        };
        let employer = shown(&own.name);
        let text = language.with(
            "applicant-mail",
            [
                ("job", one.role.as_str().into()),
                ("employer", employer.as_str().into()),
                ("news", news.into()),
                ("contact", shown(&own.contact).into()),
                ("link", format!("{url}{APP_PATH}/inbox").into()),
                ("unsubscribe", unsubscribe.as_str().into()),
            ],
        );
        let subject = language.with("notification-message-subject", [("hub", label(hub).into())]);
        Mail { to: to.to_owned(), subject, text: text + "\n", html: None, unsubscribe: Some(unsubscribe) }
    }
}
