//! Setting a workspace up on an organisation's own server.

use std::{net::SocketAddr, path::PathBuf};

use serde::Serialize;

use super::{OWN, Roles, Workspace, address, invitation_link};
use crate::{
    api::{Error, Exit, hub::site::CertificateSource, workspace::GetTeam},
    hub::{Origin, plan_https, write_service},
    hub_settings::HubSettings,
    mail::MailSettings,
    workspace_settings::WorkspaceSettings,
};

/// The options of a set-up. What is not named stays as it is.
#[derive(Debug, Default)]
pub struct OwnServer {
    pub domain: String,
    /// Invites an owner, or resets one.
    pub owner: Option<String>,
    pub mail: Option<MailSettings>,
    pub certificate: Option<CertificateSource>,
    pub listen: Option<SocketAddr>,
    pub program: Option<PathBuf>,
}

#[derive(Debug, Serialize)]
pub struct OwnServerReport {
    pub url: String,
    pub listen: SocketAddr,
    pub certificate: CertificateSource,
    pub service_file: String,
    /// The owner's link.
    pub invitation: Option<String>,
    pub has_mail: bool,
    pub needs_restart: bool,
}

#[knackmesh_macros::boxed]
impl Workspace<'_> {
    /// Serves this home as a workspace from the next start of its node, creating the home if need be.
    pub async fn set_up(&self, options: &OwnServer) -> Result<OwnServerReport, Error> {
        let (home, origin) = (self.client.home()?, Origin::parse(&options.domain)?);
        let (earlier, owner) =
            (WorkspaceSettings::load(home)?, options.owner.as_deref().map(address).transpose()?);
        let kept = earlier.as_ref().map(|earlier| (&earlier.https, earlier.url == origin.url()));
        let (certificate, https) = plan_https(&origin, options.certificate.as_ref(), options.listen, kept)?;
        home.init()?;
        let is_personal =
            home.profiles()?.len() > 1 || self.client.admin().status().await?.published_until.is_some();
        if is_personal || HubSettings::path(home).exists() || home.host().is_some() {
            let message = "this home is a hub's or a professional's, so it cannot be a workspace";
            return Err(Error::new(Exit::Usage, message, "name another folder with --home DIR"));
        }
        let known = self.client.call(GetTeam {}).await?.owners().next().map(|owner| owner.email.clone());
        let contact = earlier.map(|earlier| earlier.contact).or(owner.clone()).or(known);
        let contact = contact.ok_or_else(|| {
            Error::new(Exit::Usage, "a workspace needs an owner", "add --owner you@example.org")
        })?;
        if let Some(mail) = &options.mail {
            self.client.issuer().set_relay(Some(mail.clone())).await?;
        }
        let relay = self.client.issuer().relay().await?;
        let service_file = write_service(home, "workspace", options.program.as_deref(), relay.as_ref())?;
        let settings = WorkspaceSettings { url: origin.url(), contact, https };
        settings.save(home)?;
        let invitation = match owner {
            Some(owner) => Some(invitation_link(&settings.url, OWN, &self.invite_owner(&owner).await?)),
            None => None,
        };
        Ok(OwnServerReport {
            listen: settings.https.listen,
            url: settings.url,
            certificate,
            service_file: service_file.display().to_string(),
            invitation,
            has_mail: relay.is_some(),
            needs_restart: self.client.admin().node_status().await?.is_some(),
        })
    }

    /// Invites an owner, or resets one, who keeps her other roles. Returns the invitation's secret.
    pub(super) async fn invite_owner(&self, email: &str) -> Result<String, Error> {
        let (team, email) = (self.client.call(GetTeam {}).await?, address(email)?);
        let roles = team.accounts.iter().find(|one| one.email == email).map(|one| one.roles.clone());
        let (number, secret) =
            self.invite(&email, &Roles { owner: true, ..roles.unwrap_or_default() }).await?;
        self.client.acting_as(number).workspace().record("server-invited", None, Vec::new()).await;
        Ok(secret)
    }
}
