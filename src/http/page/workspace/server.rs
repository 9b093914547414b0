//! What the requests to one host name share, and each workspace that is open there.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use knackmesh_protocol::limits::{
    SIGN_IN_TTL_MS, WORKSPACE_BODY_BYTES_MAX, WORKSPACE_OWN_REQUESTS_MAX, WORKSPACE_REQUESTS_MAX,
    WORKSPACE_UPLOADS_MAX,
};
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore, watch};
use tower_sessions::Session;

use super::{sign_in::Attempt, throttle::Throttle};
use crate::{
    api::{Error, workspace::GetTeam},
    client::{
        Client,
        mail_sender::hub_mailer,
        workspace::{Account, Team},
    },
    clock::now,
    hub_settings::{HostingSettings, HubSettings},
    mail::{Mail, MailSettings},
    page::{
        seat::{Drafts, Seat},
        site::Site,
    },
};

/// Request bodies of the greatest size that are in memory at once.
const BODIES: usize = 16;
/// Work on a longer text is a heavy task.
const LOOKUP_BYTES_MAX: usize = 1024;

pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(crate) struct Server {
    /// Such as `https://work.guild.example`.
    pub(super) origin: String,
    /// Of the hub's home, or of the one workspace. It stores the sessions.
    pub(super) client: Client,
    /// As they were at the start; `None` on an organisation's own server.
    pub(super) hub: Option<HubSettings>,
    open: Mutex<HashMap<String, Arc<Workspace>>>,
    /// Whoever opens a workspace at the server's start holds a receiver. Until none is left, any account may seem unknown.
    pub(super) starting: watch::Sender<()>,
    /// Wakes whoever waits for a workspace to open.
    pub(super) opened: Notify,
    /// The workspace in which an address has an active account.
    addresses: Mutex<HashMap<String, String>>,
    /// Held from the check that an address is free until it is bound.
    pub(super) admitting: tokio::sync::Mutex<()>,
    pub(super) attempts: Mutex<HashMap<blake3::Hash, Attempt>>,
    pub(super) throttle: Throttle,
    pub(super) requests: Arc<Semaphore>,
    /// The bytes of request bodies.
    pub(super) buffer: Arc<Semaphore>,
    /// For heavy tasks: all cores but one.
    cores: Arc<Semaphore>,
    /// As many for suggestions, which must not wait for those.
    lookups: Arc<Semaphore>,
    /// As many for password hashes, which strangers can cause.
    pub(super) hashes: Arc<Semaphore>,
}

pub(super) struct Workspace {
    pub id: String,
    pub site: Site,
    /// Each with its account as it was at its last request.
    drafts: Mutex<HashMap<u64, (Account, Arc<Drafts>)>>,
    /// Whether it is the association's own, whose owners are the hub's operators.
    pub is_association: bool,
    /// Whether it is paused, to be moved elsewhere.
    pub is_leaving: watch::Sender<bool>,
    /// Whether it has an identity provider, as of the last look at its team.
    has_provider: Mutex<bool>,
    pub requests: Arc<Semaphore>,
    pub uploads: Arc<Semaphore>,
    heavy: Arc<Semaphore>,
}

/// Where a request is served.
pub(crate) struct Place {
    pub(super) server: Arc<Server>,
    pub(super) workspace: Arc<Workspace>,
    /// A token has none.
    pub(super) session: Option<Session>,
}

impl Place {
    /// The hub's own home, if this workspace is the association's.
    pub(crate) fn hub_of_association(&self) -> Option<&Client> {
        self.workspace.is_association.then_some(&self.server.client)
    }

    /// Waits until no other heavy task of the workspace runs, and a core is free. Waiters are served in turn.
    pub(crate) async fn heavy_turn(&self) -> [Option<OwnedSemaphorePermit>; 2] {
        [self.workspace.heavy.clone().acquire_owned().await.ok(), self.server.core().await]
    }

    /// Waits for the turn of work on a typed text.
    pub(crate) async fn turn_for(&self, typed_bytes: usize) -> [Option<OwnedSemaphorePermit>; 2] {
        match typed_bytes <= LOOKUP_BYTES_MAX {
            true => [None, self.server.lookups.clone().acquire_owned().await.ok()],
            false => self.heavy_turn().await,
        }
    }
}

impl Server {
    pub(super) fn new(origin: String, client: Client, hub: Option<HubSettings>) -> Arc<Server> {
        let cores =
            std::thread::available_parallelism().map_or(1, |cores| cores.get().saturating_sub(1).max(1));
        Arc::new(Server {
            origin,
            client,
            hub,
            open: Mutex::default(),
            starting: watch::Sender::new(()),
            opened: Notify::new(),
            addresses: Mutex::default(),
            admitting: Default::default(),
            attempts: Mutex::default(),
            throttle: Throttle::default(),
            requests: Arc::new(Semaphore::new(WORKSPACE_REQUESTS_MAX)),
            buffer: Arc::new(Semaphore::new(BODIES * WORKSPACE_BODY_BYTES_MAX)),
            cores: Arc::new(Semaphore::new(cores)),
            lookups: Arc::new(Semaphore::new(cores)),
            hashes: Arc::new(Semaphore::new(cores)),
        })
    }

    /// The hub's name as it is now, since the console can change it; `None` on an organisation's own server.
    pub(super) fn hub_name(&self) -> Option<String> {
        let at_start = self.hub.as_ref()?;
        Some(self.client.console("").settings().map_or_else(|_| at_start.name.clone(), |hub| hub.name))
    }

    pub(super) fn hosting(&self) -> Option<&HostingSettings> {
        self.hub.as_ref()?.workspaces.as_ref()
    }

    async fn core(&self) -> Option<OwnedSemaphorePermit> {
        self.cores.clone().acquire_owned().await.ok()
    }

    /// Serves a home whose node `client` asks.
    pub(super) async fn open(
        &self,
        id: &str,
        client: &Client,
        (is_leaving, is_association): (bool, bool),
    ) -> Result<Arc<Workspace>, Error> {
        let workspace = Arc::new(Workspace {
            id: id.to_owned(),
            site: Site::of_workspace(client.clone())?,
            drafts: Mutex::default(),
            is_association,
            is_leaving: watch::Sender::new(is_leaving),
            has_provider: Mutex::default(),
            requests: Arc::new(Semaphore::new(WORKSPACE_OWN_REQUESTS_MAX)),
            uploads: Arc::new(Semaphore::new(WORKSPACE_UPLOADS_MAX)),
            heavy: Arc::new(Semaphore::new(1)),
        });
        for account in workspace.team().await?.accounts.iter().filter(|account| account.is_active()) {
            lock(&self.addresses).entry(account.email.clone()).or_insert_with(|| id.to_owned());
        }
        lock(&self.open).insert(id.to_owned(), workspace.clone());
        self.opened.notify_waiters();
        Ok(workspace)
    }

    pub(super) fn close(&self, id: &str) {
        lock(&self.open).remove(id);
    }

    pub(super) fn workspace(&self, id: &str) -> Option<Arc<Workspace>> {
        lock(&self.open).get(id).cloned()
    }

    pub(super) fn has_provider(&self) -> bool {
        lock(&self.open).values().any(|workspace| *lock(&workspace.has_provider))
    }

    /// The active account of an address, with its workspace and team.
    pub(super) async fn find(&self, email: &str) -> Result<Option<(Arc<Workspace>, Team, Account)>, Error> {
        let id = lock(&self.addresses).get(email).cloned();
        let Some(workspace) = id.and_then(|id| self.workspace(&id)) else { return Ok(None) };
        let team = workspace.team().await?;
        let account = team.accounts.iter().find(|one| one.email == email && one.is_active()).cloned();
        Ok(account.map(|account| (workspace, team, account)))
    }

    pub(super) fn bind(&self, email: &str, workspace: &str) {
        lock(&self.addresses).insert(email.to_owned(), workspace.to_owned());
    }

    /// How sign-in codes, invitations and notifications leave. Without it, people have passwords.
    pub(super) async fn mail(&self) -> Result<Option<MailSettings>, Error> {
        match &self.hub {
            Some(hub) => Ok(hub.mail.clone()),
            None => self.client.issuer().relay().await,
        }
    }

    /// Sends in the server's own name, so that the owner of a barred workspace can still export or erase it.
    pub(super) async fn submit_code(&self, mail: Mail) -> Result<(), Error> {
        let expires = now().plus_ms(SIGN_IN_TTL_MS);
        let mailer = match &self.hub {
            Some(at_start) => {
                let home = self.client.home()?;
                let current = HubSettings::load(home).ok().flatten().filter(|hub| hub.mail.is_some());
                hub_mailer(home, current.as_ref().unwrap_or(at_start))
            }
            None => self.client.mail_sender().await?.and_then(|own| own.mailer(Default::default())),
        };
        if let Some(mailer) = mailer {
            mailer.for_code(expires).submit(mail);
        }
        Ok(())
    }
}

impl Workspace {
    pub fn client(&self) -> &Client {
        self.site.client()
    }

    pub async fn team(&self) -> Result<Team, Error> {
        let mut team = self.client().call(GetTeam {}).await?;
        team.requires_authenticator |= self.is_association;
        *lock(&self.has_provider) = team.provider.is_some();
        Ok(team)
    }

    pub async fn name(&self) -> Result<String, Error> {
        Ok(self.client().inquiry().organisation_name().await?.unwrap_or_else(|| "Knack".to_owned()))
    }
}

impl Place {
    /// The workspace's screens as an account sees them.
    pub(super) fn seated(self, team: Team, account: Account) -> Site {
        let (known, client) =
            (self.workspace.site.0.clone(), self.workspace.client().acting_as(account.number));
        let drafts = {
            // What was begun or found with a role ends with it.
            let mut all = lock(&self.workspace.drafts);
            all.retain(|number, (then, _)| {
                team.admitted(*number)
                    .is_some_and(|now| now.state == then.state && now.roles.include(&then.roles))
            });
            let (then, drafts) = all.entry(account.number).or_default();
            then.clone_from(&account);
            drafts.clone()
        };
        Site(known, Some(Arc::new(Seat { account, team, client, drafts, place: self })))
    }
}
