//! Creating and listing the workspaces of a hub.

use std::fs;

use knackmesh_protocol::{
    hub::{
        directory::{Hires, Kind},
        moderation::Named,
    },
    id::NodeId,
    text::shown,
    time::Timestamp,
    wire,
};
use serde::Serialize;
use tracing::warn;

use super::{Hosted, Roles, invitation_link};
use crate::{
    Client,
    api::{
        Error, Exit,
        hub::{AddHosted, GetDesk, GetInvitedName},
        inquiry::details::OrganisationProfile,
        rfc3339,
        workspace::ListHosted,
    },
    clock::now,
    home::{Home, HomeError},
    hub_settings::HubSettings,
    random,
    system::control,
};

/// The workspaces that this home's hub hosts.
#[derive(Clone, Copy, Debug)]
pub struct Hosting<'a> {
    pub(crate) client: &'a Client,
}

/// A new workspace.
#[derive(Clone, Debug)]
pub struct Founding {
    pub organisation: String,
    pub owner: String,
    pub is_school: bool,
    /// The employer's invitation that it uses up. The operator needs none.
    pub code: Option<String>,
}

/// A workspace as its operator sees it.
#[derive(Debug, Serialize)]
pub struct HostedRow {
    pub id: String,
    pub name: String,
    /// `running`, `stopped`, `leaving` or `closing`.
    pub state: &'static str,
    #[serde(with = "rfc3339")]
    pub created: Timestamp,
    pub bytes: u64,
}

impl Founding {
    pub(super) fn roles(is_school: bool) -> Roles {
        Roles { owner: true, recruiter: !is_school, issuer: is_school, ..Roles::default() }
    }
}

#[knackmesh_macros::boxed]
impl Hosting<'_> {
    pub fn home_of(&self, id: &str) -> Result<Home, Error> {
        self.client.home()?.workspace(id).ok_or_else(unknown)
    }

    fn origin(&self) -> Result<String, Error> {
        HubSettings::load(self.client.home()?)?.and_then(|hub| hub.workspaces_url()).ok_or_else(|| {
            let hint = "give them a host name: `knack hub set-up DOMAIN --workspaces work.DOMAIN`";
            Error::new(Exit::Usage, "this home hosts no workspaces", hint)
        })
    }

    /// The register, closed ones included.
    pub async fn all(&self) -> Result<Vec<Hosted>, Error> {
        Ok(self.client.call(ListHosted {}).await?.into_values().collect())
    }

    pub async fn registered(&self, id: &str) -> Result<Hosted, Error> {
        self.all().await?.into_iter().find(|one| one.id == id).ok_or_else(unknown)
    }

    /// The open ones, oldest first.
    pub async fn list(&self) -> Result<Vec<HostedRow>, Error> {
        let mut rows = Vec::new();
        for Hosted { id, name, created, leaving, is_closing, .. } in
            self.all().await?.into_iter().filter(|one| !one.is_closed && !one.is_association)
        {
            let home = self.home_of(&id)?;
            let state = match leaving {
                _ if is_closing => "closing",
                Some(_) => "leaving",
                None if control::is_listening(&home.socket()) => "running",
                None => "stopped",
            };
            rows.push(HostedRow { id, name, state, created, bytes: Self::bytes_of(&home) });
        }
        rows.sort_by_key(|row| row.created);
        Ok(rows)
    }

    /// Fails unless a workspace's folder has the keys that the hub registered. With others it would be another organisation.
    pub fn check_keys(&self, hosted: &Hosted) -> Result<(), Error> {
        let home = self.home_of(&hosted.id)?;
        let fault = match home.keys() {
            Ok(keys) if NodeId::of(&keys.node.public()) == hosted.node => return Ok(()),
            Ok(_) => "has other keys than the hub registered",
            Err(_) if home.dir().exists() => "has missing or unreadable keys",
            Err(_) => "is missing",
        };
        let hint = "restore a backup from before the loss into a spare home with `knack --home SPARE node restore`, \
                    stop the hub, and copy this workspace's folder from there; \
                    if that home has another recovery secret, enter it in this hub's `knack hub unlock`";
        Err(Error::new(Exit::Failed, format!("{} {fault}", home.dir().display()), hint))
    }

    /// What counts against a workspace's quota.
    pub fn bytes_of(home: &Home) -> u64 {
        fs::metadata(home.own()).map_or(0, |file| file.len()) + crate::store::cv_bytes(home)
    }

    /// Creates a workspace. Returns its id, and the secret of its owner's invitation.
    pub async fn create(&self, founding: &Founding) -> Result<(String, String), Error> {
        self.create_hiring(founding, None).await
    }

    /// The same for an operator who says for whom it hires.
    pub async fn create_hiring(
        &self,
        founding: &Founding,
        hires: Option<Hires>,
    ) -> Result<(String, String), Error> {
        let kind = if founding.is_school { Kind::School } else { Kind::Employer };
        self.create_as(founding, (kind, hires)).await
    }

    /// The id of the association's own workspace.
    pub async fn association(&self) -> Result<Option<String>, Error> {
        Ok(self.all().await?.into_iter().find(|one| one.is_association).map(|one| one.id))
    }

    /// Creates the association's workspace if there is none, and invites an operator to it: by default, the hub's contact.
    /// Returns the link.
    pub async fn invite_operator(&self, email: Option<&str>) -> Result<String, Error> {
        self.origin()?;
        let hub = self.client.console("").settings()?;
        let owner = email.unwrap_or(&hub.contact).to_owned();
        if let Some(id) = self.association().await? {
            return self.invite_owner(&id, &owner).await;
        }
        let founding = Founding { organisation: hub.name, owner, is_school: true, code: None };
        let (id, secret) = self.create_as(&founding, (Kind::Association, None)).await?;
        self.link(&id, &secret)
    }

    /// Gives the hub's new name to its association: in the directory, and as the issuer of later certificates.
    /// Where the association has another name than the hub's former one, it keeps that.
    pub(crate) async fn rename_association(&self, old: &str, new: &str) -> Result<(), Error> {
        let all = if old == new { Vec::new() } else { self.all().await? };
        let Some(mut hosted) = all.into_iter().find(|one| one.is_association) else { return Ok(()) };
        let own = Client::open(self.home_of(&hosted.id)?.dir())?;
        let is_former = |name: &str| shown(name) == shown(old);
        if let Some(mut profile) = own.inquiry().organisation().await?.filter(|own| is_former(&own.name)) {
            new.clone_into(&mut profile.name);
            own.inquiry().set_organisation(profile).await?;
        }
        own.release().await;
        let organisations = self.client.call(GetDesk {}).await?.organisations;
        let listed = organisations.iter().find(|one| one.kind == Kind::Association);
        if !is_former(listed.map_or(&hosted.name, |one| &one.name)) {
            return Ok(());
        }
        new.clone_into(&mut hosted.name);
        let named = Some(Named::new(new, Kind::Association));
        self.client.call(AddHosted { hosted, code: None, named }).await
    }

    async fn create_as(
        &self,
        founding: &Founding,
        kind: (Kind, Option<Hires>),
    ) -> Result<(String, String), Error> {
        self.origin()?;
        let id = wire::hex(&random::<5>()?);
        let home = self.home_of(&id)?;
        let created = self.fill(&home, &id, founding, kind).await;
        if created.is_err() {
            remove_folder(&home)?;
        }
        Ok((id, created?))
    }

    async fn fill(
        &self,
        home: &Home,
        id: &str,
        founding: &Founding,
        what: (Kind, Option<Hires>),
    ) -> Result<String, Error> {
        let (kind, hires) = what;
        home.init()?;
        let own = Client::lazy(home, |repair| warn!(repair));
        let invited = match &founding.code {
            Some(code) => {
                self.client.console("").check_invited(code, &founding.owner).await?;
                self.client.call(GetInvitedName { code: code.to_owned() }).await?
            }
            None => None,
        };
        let (name, contact) = (
            invited.map_or_else(|| founding.organisation.clone(), |named| named.name),
            super::address(&founding.owner)?,
        );
        let profile = OrganisationProfile { name, contact, ..OrganisationProfile::default() };
        let name = own.inquiry().set_organisation(profile).await?.name;
        let (_, secret) =
            own.workspace().invite(&founding.owner, &Founding::roles(founding.is_school)).await?;
        own.release().await;
        let node = NodeId::of(&home.keys()?.node.public());
        // The operator has typed the name of one that needs no invitation.
        let (named, is_association) = (
            founding.code.is_none().then(|| Named::new(&name, kind).hiring(hires)),
            kind == Kind::Association,
        );
        let hosted = Hosted {
            id: id.to_owned(),
            name,
            node,
            created: now(),
            leaving: None,
            arrived: None,
            is_closing: false,
            is_closed: false,
            is_association,
            asks_as_school: founding.is_school && founding.code.is_some(),
            key_request: None,
        };
        self.client.call(AddHosted { hosted, code: founding.code.clone(), named }).await?;
        Ok(secret)
    }

    pub fn link(&self, id: &str, secret: &str) -> Result<String, Error> {
        Ok(invitation_link(&self.origin()?, id, secret))
    }

    /// Invites an owner to a workspace, or resets one. Returns the link.
    pub async fn invite_owner(&self, id: &str, email: &str) -> Result<String, Error> {
        let own = Client::open(self.home_of(id)?.dir())?;
        self.link(id, &own.workspace().invite_owner(email).await?)
    }
}

fn unknown() -> Error {
    Error::new(Exit::Usage, "this hub hosts no such workspace", "see `knack hub workspace list`")
}

pub(super) fn remove_folder(home: &Home) -> Result<(), Error> {
    match fs::remove_dir_all(home.dir()) {
        Err(e) if home.dir().exists() => Err(HomeError::Io(home.dir().to_owned(), e).into()),
        _ => Ok(()),
    }
}
