//! A workspace's team, activity log and sessions, and its checks after a restore from a backup.

pub(crate) mod acting;
pub mod api;
pub(crate) mod closing;
pub(crate) mod erased_members;
pub(crate) mod hosting;
pub(crate) mod standing;

use knackmesh_protocol::{
    credential::status::Purpose,
    limits::{WORKSPACE_ACCOUNTS_MAX, WORKSPACE_ACTIVITY_TTL_MS},
    time::Timestamp,
    wire,
};

use crate::{
    api::{
        Code, Error, Exit,
        workspace::{Access, Account, AccountState, Activity, Concerned, Roles, SessionRow, Team, Topic},
    },
    clock::now,
    hub_settings::HubSettings,
    open_home::OpenHome,
    store::{
        Mark, Place,
        pickups::PickupRecord,
        records::{self, Key, Prefix},
        workspace::{Ending, authors_of},
    },
};

const TEAM: Key<Team> = records::TEAM.of();
const SESSIONS: Prefix<SessionRow> = records::SESSIONS.of();
const ACTIVITY: Prefix<Activity> = records::ACTIVITY.of();

fn author_row(topic: &Topic) -> records::Entry<u64> {
    match topic {
        Topic::Organisation => records::AUTHORS.at("organisation"),
        Topic::Job(job) => records::AUTHORS.at(format!("job/{job}")),
        Topic::Letter { inquiry, index } => records::LETTER_AUTHORS.at(format!("{inquiry}/{index}")),
        Topic::Note { view, job } => {
            records::AUTHORS.at(format!("{}note/{}", authors_of(view), job.unwrap_or(0)))
        }
        Topic::Verdict { view, job } => records::AUTHORS.at(format!("{}verdict/{job}", authors_of(view))),
    }
}

fn activity_row(at: Timestamp) -> String {
    format!("{:016x}", at.unix_ms())
}

/// Whether a change touches who may sign in, how, or with which roles.
fn changes_access(before: &Team, after: &Team) -> bool {
    let account = |one: &Account| {
        let secret = one.authenticator.clone().map(|(secret, _)| secret);
        (one.epoch, one.state.clone(), one.roles.clone(), one.password.clone(), secret, one.identity.clone())
    };
    let rules = |team: &Team| (team.requires_authenticator, wire::encode(&team.provider));
    rules(before) != rules(after)
        || before.accounts.iter().map(account).ne(after.accounts.iter().map(account))
}

/// Whether a change touches only what a colleague may change in her own account.
fn is_own_change(before: &Team, after: &Team, number: u64) -> bool {
    let mut allowed = before.clone();
    if let (Ok(own), Some(new)) = (allowed.account_mut(number), after.account(number)) {
        *own = Account {
            email: own.email.clone(),
            roles: own.roles.clone(),
            // She ends her tokens by a later `since`.
            state: match (&own.state, &new.state) {
                (AccountState::Active { since: old }, AccountState::Active { since }) => {
                    AccountState::Active { since: *since.max(old) }
                }
                _ => own.state.clone(),
            },
            ..new.clone()
        };
    }
    wire::encode(&allowed) == wire::encode(after)
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The domain of the hub that runs this home, and can read what is sent to it.
    pub(crate) fn host(&self) -> Result<Option<String>, Error> {
        Ok(HubSettings::of_host(&self.home)?.as_ref().and_then(HubSettings::domain).map(str::to_owned))
    }

    #[operation(name = GetTeam, Computer)]
    pub(crate) fn workspace_team(&self) -> Result<Team, Error> {
        Ok(self.store.get(TEAM)?.unwrap_or_default())
    }

    /// False if the stored revision is another. Only an owner changes more than her own account.
    #[operation(Computer, role = Anyone)]
    pub(crate) fn put_team(&self, mut team: Team) -> Result<bool, Error> {
        let before = self.workspace_team()?;
        if before.revision != team.revision {
            return Ok(false);
        }
        if !self.actor.is_some_and(|account| is_own_change(&before, &team, account)) {
            self.require(Access::Owner)?;
        }
        if team.accounts.len() > WORKSPACE_ACCOUNTS_MAX {
            let message = format!("a workspace has at most {WORKSPACE_ACCOUNTS_MAX} accounts");
            return Err(Error::new(Exit::Refused, message, "invite a former colleague again")
                .with_code(Code::WORKSPACE_FULL));
        }
        if changes_access(&before, &team) {
            self.store.expedite();
        }
        // A sign-in changes it, and so does an e-mail about what waits.
        self.store.draw_on_reserve();
        team.revision += 1;
        self.store.put(TEAM, &team)?;
        Ok(true)
    }

    #[operation(Computer, Internal)]
    pub(crate) fn record_activity(&self, activity: &Activity, topics: &[Topic]) -> Result<(), Error> {
        // API tokens are in a file, which is replicated with this entry.
        if activity.action == "tokens" {
            self.store.expedite();
        }
        self.store.draw_on_reserve();
        self.put_activity(activity)?;
        Ok(topics.iter().try_for_each(|topic| self.store.put(&author_row(topic), &activity.account))?)
    }

    fn put_activity(&self, activity: &Activity) -> Result<(), Error> {
        let oldest = self.trusted_time()?.get().minus_ms(WORKSPACE_ACTIVITY_TTL_MS);
        self.store.remove_between(ACTIVITY, "", &activity_row(oldest))?;
        self.store.put(
            &ACTIVITY.at(format!("{}-{:08x}", activity_row(activity.at), self.store.changes())),
            activity,
        )?;
        Ok(())
    }

    /// The latest first, each with the position that continues after it.
    #[operation(Computer, Internal, role = Owner)]
    pub(crate) fn list_activity(
        &self,
        before: Option<&str>,
        most: usize,
    ) -> Result<Vec<(String, Activity)>, Error> {
        let oldest = activity_row(now().minus_ms(WORKSPACE_ACTIVITY_TTL_MS));
        Ok(self.store.settings_between(ACTIVITY, &oldest, before.unwrap_or("~"), most)?)
    }

    /// What each is called now. An erased recipient has no name.
    #[operation(Computer, Internal, role = Owner)]
    fn name_concerned(&self, concerned: Vec<Concerned>) -> Result<Vec<Option<String>>, Error> {
        let recipient =
            |record: PickupRecord| Some(record.name).filter(|name| *name != format!("#{}", record.number));
        let name = |whom| {
            Ok(match whom {
                Concerned::Recipient(number) => self.store.pickups().get(number)?.and_then(recipient),
                Concerned::Holder(id) => match self.store.pickups().of_credential(&id)? {
                    Some(record) => recipient(record),
                    None => (self.store.issued.get(&id)?).and_then(|record| {
                        record.registered.name.or(record.subject.map(|did| did.to_string()))
                    }),
                },
                Concerned::Named(name) => Some(name),
            })
        };
        concerned.into_iter().map(name).collect()
    }

    #[operation(name = GetAuthors, Computer, Internal)]
    pub(crate) fn authors(&self, topics: &[Topic]) -> Result<Vec<Option<u64>>, Error> {
        topics.iter().map(|topic| Ok(self.store.get(&author_row(topic))?)).collect()
    }

    #[operation(name = GetSession, Computer, Internal)]
    pub(crate) fn browser_session(&self, digest: &str) -> Result<Option<SessionRow>, Error> {
        Ok(self.store.get(&SESSIONS.at(digest))?.filter(|row| now() < row.until))
    }

    /// Also deletes the expired sessions whose digests begin alike, so that none stays for long.
    #[operation(name = PutSession, Computer, Internal)]
    pub(crate) fn put_browser_session(&self, digest: &str, row: Option<&SessionRow>) -> Result<(), Error> {
        let (first, time) = (digest.get(..1).unwrap_or_default(), self.trusted_time()?);
        // Only a clock that was ahead gives a later end.
        let latest = now().plus_ms(2 * knackmesh_protocol::limits::SESSION_IDLE_MS);
        for (name, old) in self.store.settings_between(SESSIONS, first, &format!("{first}~"), usize::MAX)? {
            if time.has_reached(old.until) || old.until > latest {
                self.store.remove(&SESSIONS.at(name))?;
            }
        }
        if row.is_none() {
            self.store.expedite();
        }
        self.store.draw_on_reserve();
        let name = SESSIONS.at(digest);
        Ok(row.map_or_else(|| self.store.remove(&name), |row| self.store.put(&name, row))?)
    }

    /// Acts once after a restore from a backup. Unless the endings are complete, an owner must check the workspace.
    #[operation(Computer, Internal)]
    pub(crate) fn replay_endings(&mut self, endings: &[u64], is_complete: bool) -> Result<(), Error> {
        let (restored, mut team) = (self.store.restored()?, self.workspace_team()?);
        if self.store.next_ending()?.is_some() {
            self.store.stop_noting_endings()?;
        }
        if restored.map(|restored| restored.at) == team.restored {
            return Ok(());
        }
        for ending in endings.iter().copied().filter_map(Ending::decode) {
            self.replay(ending, &mut team)?;
        }
        (team.restored, team.restored_to) = restored.map(|restored| (restored.at, restored.made)).unzip();
        if !is_complete {
            team.in_doubt_since = team.in_doubt_since.or(restored.map(|restored| restored.made));
        }
        self.store.put(TEAM, &team)?;
        if team.in_doubt_since.is_none() {
            self.confirm_restore()?;
        }
        Ok(self.commit_erasure()?)
    }

    /// What began after the backup is unknown here, and needs no ending.
    fn replay(&mut self, ending: Ending, team: &mut Team) -> Result<(), Error> {
        match ending {
            Ending::Status { is_revocation, is_set, page, index } => {
                let purpose = if is_revocation { Purpose::Revocation } else { Purpose::Suspension };
                let mark = is_set.then(|| Mark { at: now(), reason: None });
                self.store.issued.set_mark(&purpose, Place { page, index: index.into() }, mark.as_ref())?;
            }
            Ending::Recipient(number) => match self.erase_pickup(number.into()) {
                Err(error) if error.code != Code::PICKUP_NOT_FOUND => return Err(error),
                _ => {}
            },
            Ending::Pickup(number) => match self.revoke_pickup(number.into(), None) {
                Err(error) if error.code != Code::PICKUP_NOT_FOUND => return Err(error),
                _ => {}
            },
            Ending::Inquiry(number) => self.erase_again(number.into())?,
            Ending::Account { number, roles: 0 } => team.remove(number.into()),
            Ending::Account { number, roles } => {
                if let Ok(account) = team.account_mut(number.into()) {
                    account.roles = Roles::of_bits(roles);
                }
            }
        }
        Ok(())
    }

    /// An own server has no log of endings, so after a restore that is no move an owner checks the team.
    #[operation(Computer, Internal)]
    pub(crate) fn begin_without_host(&self) -> Result<(), Error> {
        let (team, restored) = (self.workspace_team()?, self.store.restored()?);
        self.store.stop_noting_endings()?;
        match restored.filter(|restored| team.restored != Some(restored.at)) {
            Some(restored) => {
                let restored_to = Some(restored.made).filter(|_| !team.is_moving);
                let in_doubt_since = restored_to
                    .filter(|_| team.accounts.iter().any(|one| one.is_active() && !one.roles.owner));
                self.put_team(Team {
                    restored: Some(restored.at),
                    restored_to,
                    in_doubt_since,
                    is_moving: false,
                    ..team
                })
                .map(drop)
            }
            None => Ok(()),
        }
    }

    /// An owner has repeated what came after the backup.
    #[operation(Computer, Internal, role = Owner, logs = "restored")]
    pub(crate) fn confirm_restore(&self) -> Result<(), Error> {
        // An own server reads its lists back from where they are published.
        for page in self.store.issued.outdated()?.into_iter().filter(|_| self.home.host().is_some()) {
            self.store.issued.caught_up(page)?;
        }
        let team = self.workspace_team()?;
        self.put_team(Team { in_doubt_since: None, ..team }).map(drop)
    }

    /// The number of the next ending, if an earlier release ran the workspace last.
    #[operation(Computer, Internal)]
    fn get_next_ending(&mut self) -> Result<Option<u64>, Error> {
        Ok(self.store.next_ending()?)
    }
}
