//! Workspaces: an organisation's home for several people, on its own server or hosted by a hub.

mod closing;
mod erasures;
mod hosting;
mod owners;
mod schools;
mod set_up;
mod tenancy;
#[cfg(not(target_os = "wasi"))]
pub mod uploads;

use knackmesh_protocol::{
    id::Id,
    limits::{HEADER_VALUE_BYTES_MAX, WORKSPACE_INVITATION_TTL_MS},
    text::shown,
    wire,
};

pub(crate) use self::tenancy::Tenancy;
pub use self::{
    hosting::{Founding, HostedRow, Hosting},
    set_up::{OwnServer, OwnServerReport},
    tenancy::Host,
};
pub use crate::api::workspace::{
    Account, AccountState, Activity, Concerned, Hosted, HostedChange, Notified, Provider, Roles, SessionRow,
    Subject, Team, Topic, Waiting,
};
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        workspace::{GetTeam, PutTeam, RecordActivity},
    },
    clock::now,
    hub::is_mail_address,
    hub_settings::HubSettings,
    random,
};

/// The id of the only workspace of an organisation's own server.
pub const OWN: &str = "own";

/// What is stored of a secret.
pub fn digest(secret: &str) -> String {
    wire::hex(&Id::of(secret.as_bytes()).0)
}

/// An e-mail address as accounts have it.
pub fn address(typed: &str) -> Result<String, Error> {
    let address = typed.trim().to_lowercase();
    let invalid =
        || Error::new(Exit::Usage, format!("{} is not an e-mail address", shown(typed)), "correct it");
    is_mail_address(&address).then_some(address).ok_or_else(invalid)
}

/// The link of an invitation.
pub fn invitation_link(origin: &str, workspace: &str, secret: &str) -> String {
    format!("{origin}/invitation/{workspace}/{secret}")
}

/// The account that an invitation is for, while it is valid.
pub fn invited<'t>(team: &'t Team, secret: &str) -> Result<&'t Account, Error> {
    let wanted = digest(secret);
    let is_meant = |account: &&Account| matches!(&account.state, AccountState::Invited { digest, until, .. } if *digest == wanted && now() < *until);
    team.accounts.iter().find(is_meant).ok_or_else(|| {
        Error::new(Exit::Refused, "this invitation was used, or has ended", "ask for a new one")
            .with_code(Code::INVITATION_ENDED)
    })
}

/// A home's team and activity log.
#[derive(Clone, Copy, Debug)]
pub struct Workspace<'a> {
    client: &'a Client,
}

#[doc(hidden)]
impl Client {
    pub fn workspace(&self) -> Workspace<'_> {
        Workspace { client: self }
    }

    pub fn hosting(&self) -> Hosting<'_> {
        Hosting { client: self }
    }

    /// The same client, with the roles of a workspace's account, whose changes are logged as that account's.
    pub fn acting_as(&self, account: u64) -> Client {
        Client { actor: Some(account), ..self.clone() }
    }

    /// A hub's client, with the roles of an account of its association.
    pub fn operated_with(&self, roles: &Roles) -> Client {
        Client { operator: Some(roles.clone()), ..self.clone() }
    }

    /// For what must follow a change, even if that has taken the account's role.
    fn without_account(&self) -> Client {
        Client { actor: None, ..self.clone() }
    }

    pub fn actor(&self) -> Option<u64> {
        self.actor
    }
}

impl Workspace<'_> {
    /// Changes the team, again if somebody else changed it meanwhile. It must keep an owner.
    pub async fn change<T>(&self, change: impl Fn(&mut Team) -> Result<T, Error>) -> Result<T, Error> {
        self.change_with(false, change).await
    }

    async fn change_with<T>(
        &self,
        may_lack_owner: bool,
        change: impl Fn(&mut Team) -> Result<T, Error>,
    ) -> Result<T, Error> {
        loop {
            let mut team = self.client.call(GetTeam {}).await?;
            let had_owner = team.owners().next().is_some();
            let owners = owners::numbers(&team);
            let output = change(&mut team)?;
            if had_owner && !may_lack_owner && team.owners().next().is_none() {
                let error = Error::new(
                    Exit::Refused,
                    "a workspace needs an owner",
                    "make a colleague an owner first",
                );
                return Err(error.with_code(Code::LAST_OWNER));
            }
            let former = Vec::from_iter(owners.difference(&owners::numbers(&team)).copied());
            if self.client.call(PutTeam { team }).await? {
                if !former.is_empty() {
                    self.client.key_replacement().begin_without(&former).await;
                }
                return Ok(output);
            }
        }
    }

    /// Invites an address, and returns its account and the invitation's secret. An account that it has is reset.
    ///
    /// Without an actor this is the server's administrator, who may reset the last owner and lifts a required provider.
    pub async fn invite(&self, email: &str, roles: &Roles) -> Result<(u64, String), Error> {
        let (email, secret, by) = (address(email)?, wire::hex(&random::<24>()?), self.client.actor);
        let hosting = HubSettings::of_host(self.client.home()?)?.and_then(|hub| hub.workspaces);
        let invite = |team: &mut Team| {
            let others =
                team.accounts.iter().filter(|one| one.email != email && one.state != AccountState::Removed);
            if let Some(hosting) =
                hosting.as_ref().filter(|hosting| by.is_some() && others.count() >= hosting.people)
            {
                let message = format!("a workspace on this hub has at most {} people", hosting.people);
                return Err(Error::new(Exit::Refused, message, "remove somebody first")
                    .with_code(Code::WORKSPACE_FULL));
            }
            let known = team.accounts.iter().find(|one| one.email == email).map(|one| one.number);
            let number = known.unwrap_or(team.accounts.len() as u64 + 1);
            if known.is_none() {
                team.accounts.push(Account { number, email: email.clone(), ..Account::default() });
            }
            team.provider.iter_mut().for_each(|provider| provider.is_required &= by.is_some());
            team.cancel_invitations_of(number);
            let account = team.account_mut(number)?;
            account.reset(AccountState::Invited {
                digest: digest(&secret),
                until: now().plus_ms(WORKSPACE_INVITATION_TTL_MS),
                by,
            });
            account.roles = roles.clone();
            Ok(number)
        };
        Ok((self.change_with(by.is_none(), invite).await?, secret))
    }

    /// Uses an invitation up. `password` is a hash.
    pub async fn accept(&self, secret: &str, name: &str, password: Option<&str>) -> Result<Account, Error> {
        let name: String = shown(name).chars().take(HEADER_VALUE_BYTES_MAX / 2).collect();
        self.change(|team| {
            let account = team.account_mut(invited(team, secret)?.number)?;
            account.state = AccountState::Active { since: now() };
            (account.name, account.password) = (name.clone(), password.map(str::to_owned));
            Ok(account.clone())
        })
        .await
    }

    /// Logs a workflow or a read of the actor, and makes it the author of `topics`. Without an actor it does nothing. A single
    /// operation declares its own entry.
    pub async fn record(&self, action: &str, subject: Option<Subject>, topics: Vec<Topic>) {
        let Some(account) = self.client.actor.filter(|_| !crate::system::is_browser()) else { return };
        let activity = Activity { subject, ..Activity::new(now(), account, action) };
        if let Err(error) = self.client.without_account().call(RecordActivity { activity, topics }).await {
            tracing::warn!(%error, action, "the activity log lacks an entry");
        }
    }
}
