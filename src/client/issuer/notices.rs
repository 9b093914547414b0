//! E-mails about a result without a certificate, and about a change of a certificate's status.
//!
//! Their texts are fixed. They never give the issuer's reason, and their subjects say nothing of the news.

use std::time::Duration;

use knackmesh_protocol::{text::shown, vault::APP_PATH};

use super::{Issuer, papers::is_unfit_to_relay};
use crate::{
    api::{
        Error,
        issuer::{
            ListNotices, SettleNotice,
            mailing::{Notice, NoticeKind},
        },
    },
    app_files::AppFiles,
    duties::Pass,
    hub_settings::HubSettings,
    language::{Language, Translate},
    mail_layout::{MailLayout, MailLink},
    mail_sender::{MailSender, Sending},
};

/// The pause after the relay or the quota has put an e-mail off.
const RETRY: Duration = Duration::from_secs(600);

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// A home without a relay drops its notices, so that it keeps no address for them.
    pub(crate) async fn notices_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        let due = self.client.call(ListNotices {}).await?;
        if due.is_empty() {
            return Ok(());
        }
        let sender = self.client.mail_sender().await?;
        let _keep_alive = sender.as_ref().map(|sender| sender.owner.keep_alive());
        for (key, notice) in due {
            let outcome = match &sender {
                Some(sender) => self.send_notice(sender, &notice).await?,
                None => Sending::Never,
            };
            match outcome {
                Sending::Later => pass.again_in(RETRY),
                _ => self.client.call(SettleNotice { key, kind: notice.kind }).await?,
            }
        }
        Ok(())
    }

    async fn send_notice(&self, sender: &MailSender, notice: &Notice) -> Result<Sending, Error> {
        let language = match notice.language.as_ref().and_then(|own| Language::of_tag(own.tag())) {
            Some(language) => language,
            None => self.client.owners_language().await?,
        };
        let Some(mailer) = sender.mailer(language) else { return Ok(Sending::Later) };
        let host = HubSettings::of_host(self.client.home()?)?;
        if host.is_some() && [&sender.name, &notice.title].into_iter().any(|text| is_unfit_to_relay(text)) {
            return Ok(Sending::Never);
        }
        let values = || [("issuer", sender.name.clone().into()), ("title", shown(&notice.title).into())];
        let app = host.and_then(|host| host.url).filter(|_| AppFiles::find().is_ok());
        let mut text = language.with(message_of(notice.kind), values());
        if app.is_some() {
            text = format!("{text}\n\n{}", language.say("notice-other-address"));
        }
        let layout = MailLayout {
            subject: language.with("notice-subject", values()),
            text,
            button: app.map(|origin| MailLink {
                label: language.say("notification-app"),
                url: format!("{origin}{APP_PATH}/home"),
            }),
            ..MailLayout::default()
        };
        let compose = |unsubscribe| MailLayout { unsubscribe, ..layout }.into_mail(language, &notice.address);
        self.client.send_outside(&mailer, &notice.address, compose).await
    }
}

const fn message_of(kind: NoticeKind) -> &'static str {
    match kind {
        NoticeKind::Failed => "notice-failed",
        NoticeKind::Declined => "notice-declined",
        NoticeKind::Revoked => "notice-revoked",
        NoticeKind::Suspended => "notice-suspended",
        NoticeKind::Lapsed => "notice-lapsed",
        NoticeKind::Reinstated => "notice-reinstated",
    }
}
