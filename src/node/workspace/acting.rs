//! An operation of a workspace's account: the role that it declares, and its entry in the activity log.
//!
//! For an account, an operation without a role can only read: the store refuses its changes.

use crate::{
    api::{
        Error,
        method::Call,
        workspace::{Access, Activity, Concerned, Subject, Topic, not_allowed},
    },
    clock::now,
    open_home::OpenHome,
    system::IS_BROWSER_BUILD,
};

impl OpenHome {
    /// Refuses a call whose account lacks the role as the team is stored now, and otherwise prepares its entry.
    pub(crate) fn admit(&mut self, call: &Call) -> Result<(), Error> {
        self.dismiss();
        if IS_BROWSER_BUILD || !call.is_of_account() {
            return Ok(());
        }
        let Some(role) = call.role else {
            self.store.freeze();
            return Ok(());
        };
        let roles = match call.actor {
            Some(account) => self.workspace_team()?.admitted(account).map(|one| one.roles.clone()),
            None => call.operator.clone(),
        };
        let roles = roles.filter(|roles| role.admits(roles)).ok_or_else(not_allowed)?;
        let is_seen = match call.subject.filter(|_| role == Access::Reviewer) {
            Some(Subject::Job(job)) => roles.sees(Some(job)),
            Some(Subject::Conversation(inquiry)) => roles.sees(self.store.saved_jobs().job_of(inquiry)?),
            Some(Subject::Account(_)) | None => true,
        };
        if !is_seen {
            return Err(not_allowed());
        }
        (self.actor, self.roles) = (call.actor, Some(roles));
        self.activity = (call.actor.zip(call.logs)).map(|(account, action)| Activity {
            subject: call.subject,
            ..Activity::new(now(), account, action)
        });
        Ok(())
    }

    /// Ends an operation's account. Says whether the operation has tried a change for which it declares no role.
    pub(crate) fn dismiss(&mut self) -> bool {
        (self.actor, self.roles, self.activity) = (None, None, None);
        self.store.thaw()
    }

    /// Commits an operation's changes with its entry, or neither.
    pub(crate) fn commit_logged<T>(&mut self, name: &str, result: Result<T, Error>) -> Result<T, Error> {
        let activity = self.activity.take().filter(|_| !IS_BROWSER_BUILD);
        let result = match self.dismiss() && result.is_err() {
            true => Err(lacks_role(name)),
            false => result,
        };
        let result = result.and_then(|output| {
            activity.iter().try_for_each(|activity| self.put_activity(activity))?;
            Ok(output)
        });
        self.commit(result)
    }

    /// Whether the running operation's account has a role. Commands and duties have all.
    pub(crate) fn allows(&self, access: Access) -> bool {
        self.roles.as_ref().is_none_or(|roles| access.admits(roles))
    }

    /// For an operation that needs more than its declared role for some arguments.
    pub(crate) fn require(&self, access: Access) -> Result<(), Error> {
        self.allows(access).then_some(()).ok_or_else(not_allowed)
    }

    /// Gives the running operation an entry unless it has one, where that depends on its arguments.
    pub(crate) fn log_as(&mut self, action: &str) {
        if let (None, Some(account)) = (&self.activity, self.actor) {
            self.activity = Some(Activity::new(now(), account, action));
        }
    }

    /// Names somebody in the running operation's entry, if it has one.
    pub(crate) fn concerns(&mut self, whom: Concerned) {
        if let Some(activity) = self.activity.as_mut().filter(|one| !one.concerned.contains(&whom)) {
            activity.concerned.push(whom);
        }
    }

    /// Makes the account of the running operation the author of something, if that operation is logged.
    pub(crate) fn note_author(&self, topic: &Topic) -> Result<(), Error> {
        let Some(activity) = &self.activity else { return Ok(()) };
        Ok(self.store.put(&super::author_row(topic), &activity.account)?)
    }
}

/// The refusal of an operation that changes something, and declares no role.
pub(crate) fn lacks_role(operation: &str) -> Error {
    tracing::warn!(operation, "an account was refused an operation that declares no role");
    not_allowed()
}
