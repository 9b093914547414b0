//! In whose name an e-mail leaves. A hosted workspace has the name and the standing that its hub's directory gives it.

use knackmesh_protocol::text::shown;

use crate::{
    Client,
    api::{
        Error,
        workspace::{GetMailStanding, GetTeam, MailPermit, MailStanding},
    },
    home::Home,
    hub_settings::HubSettings,
    issuer::papers::UNSUBSCRIBE_PATH,
    language::{Language, Translate},
    mail::{Mail, MailSettings, Mailer, Outbox},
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

    /// Its name, which says if nobody has confirmed it. `None` while it is barred.
    pub(crate) fn label(&self, language: Language) -> Option<String> {
        match self.standing {
            MailStanding::Barred => None,
            MailStanding::Owner | MailStanding::Confirmed => Some(self.name.clone()),
            MailStanding::Unconfirmed => {
                Some(format!("{} ({})", self.name, language.say("email-unconfirmed")))
            }
        }
    }

    /// `None` while it is barred.
    pub fn mailer(&self, language: Language) -> Option<Mailer> {
        let (label, owner) = (self.label(language)?, self.owner.clone());
        Some(match self.standing {
            MailStanding::Owner => owner,
            _ => owner.named(format!("{label} via {}", self.owner.name())),
        })
    }
}

/// What came of an e-mail to somebody outside the organisation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Sending {
    Sent,
    /// The relay or the hub's quota has put it off.
    Later,
    Never,
}

impl Client {
    /// One attempt, within the limits of the hub that hosts this home. `compose` gets that hub's link that stops e-mails.
    pub(crate) async fn send_outside(
        &self,
        mailer: &Mailer,
        address: &str,
        compose: impl FnOnce(Option<String>) -> Mail + Send,
    ) -> Result<Sending, Error> {
        let mut stop = None;
        if let Some(hub) = HubSettings::of_host(self.home()?)? {
            let (Some(tenancy), Some(url)) = (&self.tenancy, hub.url) else { return Ok(Sending::Later) };
            match tenancy.permit_mail(None, address).await? {
                MailPermit::Granted(token) => stop = Some(format!("{url}{UNSUBSCRIBE_PATH}/{token}")),
                MailPermit::Later(_) => return Ok(Sending::Later),
                MailPermit::Never(_) => return Ok(Sending::Never),
            }
        }
        let outcome = match mailer.attempt(&compose(stop)).await {
            Ok(()) => Sending::Sent,
            Err(error) if error.is_temporary() => return Ok(Sending::Later),
            Err(_) => Sending::Never,
        };
        if let Some(tenancy) = &self.tenancy {
            tenancy.count_mail(None, outcome == Sending::Never).await?;
        }
        Ok(outcome)
    }
}

#[knackmesh_macros::boxed]
impl Client {
    /// The language of e-mails to somebody whose own is unknown.
    pub(crate) async fn owners_language(&self) -> Result<Language, Error> {
        let team = self.call(GetTeam {}).await?;
        Ok(team.owners().find_map(|owner| Language::of_tag(&owner.language)).unwrap_or_default())
    }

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
        let (name, standing) = hub.call(GetMailStanding { id }).await?;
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
