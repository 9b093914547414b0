//! In whose name an e-mail leaves. A hosted workspace has the name and the standing that its hub's directory gives it.

use knackmesh_protocol::text::shown;

use crate::{
    Client,
    api::{
        Error,
        workspace::{GetMailStanding, MailStanding},
    },
    home::Home,
    hub_settings::HubSettings,
    language::{Language, Translate},
    mail::{MailSettings, Mailer, Outbox},
};

/// An organisation that has a relay: its own, or its hub's.
pub struct MailSender {
    /// What its e-mails call it.
    pub name: String,
    pub(crate) standing: MailStanding,
    /// In the name of the relay's owner.
    pub(crate) owner: Mailer,
}

impl MailSender {
    pub fn is_barred(&self) -> bool {
        self.standing == MailStanding::Barred
    }

    /// `None` while it is barred.
    pub fn mailer(&self, language: Language) -> Option<Mailer> {
        let name = match self.standing {
            MailStanding::Barred => return None,
            MailStanding::Owner => return Some(self.owner.clone()),
            MailStanding::Confirmed => self.name.clone(),
            MailStanding::Unconfirmed => format!("{} ({})", self.name, language.say("email-unconfirmed")),
        };
        Some(self.owner.clone().named(format!("{name} via {}", self.owner.name())))
    }
}

#[knackmesh_macros::boxed]
impl Client {
    /// This home's organisation as a sender; `None` without a relay.
    #[doc(hidden)]
    pub async fn mail_sender(&self) -> Result<Option<MailSender>, Error> {
        let home = self.home()?;
        let Some(host) = home.host() else {
            let Some(relay) = self.issuer().relay().await? else { return Ok(None) };
            let name = shown(self.inquiry().organisation_name().await?.as_deref().unwrap_or("Knack"));
            let owner = own_mailer(home, relay).named(name.clone());
            return Ok(Some(MailSender { name, standing: MailStanding::Owner, owner }));
        };
        let Some(owner) = HubSettings::load(&host)?.and_then(|hub| hub_mailer(&host, &hub)) else {
            return Ok(None);
        };
        let hub = self.tenancy.as_ref().map_or_else(|| Client::of_socket(&host), |link| link.hub().clone());
        let id = home.dir().file_name().unwrap_or_default().to_string_lossy().into_owned();
        let (name, standing) = hub.call(&GetMailStanding { id }).await?;
        let name = match standing {
            MailStanding::Owner => owner.name().to_owned(),
            MailStanding::Confirmed => shown(&name),
            MailStanding::Unconfirmed | MailStanding::Barred => without_links(&name),
        };
        Ok(Some(MailSender { name, standing, owner }))
    }
}

/// Sends in a hub's own name; `None` if it has no relay.
pub fn hub_mailer(home: &Home, hub: &HubSettings) -> Option<Mailer> {
    let mailer = Mailer::new(Outbox::of(&HubSettings::path(home)), hub.mail.clone()?, hub.domain());
    Some(mailer.named(crate::hub::mail_texts::label(hub)))
}

pub(crate) fn own_mailer(home: &Home, relay: MailSettings) -> Mailer {
    Mailer::new(Outbox::of(&home.own()), relay, None)
}

/// A name that nobody has checked, written so that a mail program finds no web address in it.
pub fn without_links(name: &str) -> String {
    let name = shown(name).replace("://", " ");
    let parts = name.split('.').enumerate().map(|(at, part)| {
        // Initials stay as they are: no top-level domain has one letter.
        let is_label = part.chars().take_while(|c| c.is_alphanumeric()).count() > 1;
        if at > 0 && is_label { format!(" {part}") } else { part.to_owned() }
    });
    Vec::from_iter(parts).join(".")
}
