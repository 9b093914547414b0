//! An operation of a workspace's account: the role that it declares, and its entry in the activity log.

use crate::{
    api::{
        Error,
        method::Call,
        workspace::{Access, Activity, Subject, Topic, not_allowed},
    },
    clock::now,
    open_home::OpenHome,
    system::IS_BROWSER_BUILD,
};

impl OpenHome {
    /// Refuses a call whose account lacks the role as the team is stored now, and otherwise prepares its entry.
    pub(crate) fn admit(&mut self, call: &Call) -> Result<(), Error> {
        self.activity = None;
        let Some(account) = call.actor.filter(|_| !IS_BROWSER_BUILD) else { return Ok(()) };
        if let Some(role) = call.role {
            let team = self.workspace_team()?;
            let roles = &team.admitted(account).ok_or_else(not_allowed)?.roles;
            let job = match call.subject {
                Some(Subject::Job(job)) => Some(job),
                _ => None,
            };
            if !role.admits(roles) || (role == Access::Reviewer && !roles.sees(job)) {
                return Err(not_allowed());
            }
        }
        self.activity = call.logs.map(|action| Activity {
            at: now(),
            account,
            action: action.to_owned(),
            subject: call.subject,
        });
        Ok(())
    }

    /// Commits an operation's changes with its entry, or neither.
    pub(crate) fn commit_logged<T>(&mut self, result: Result<T, Error>) -> Result<T, Error> {
        let activity = self.activity.take().filter(|_| !IS_BROWSER_BUILD);
        let result = result.and_then(|output| {
            activity.iter().try_for_each(|activity| self.put_activity(activity))?;
            Ok(output)
        });
        self.commit(result)
    }

    /// Makes the account of the running operation the author of something, if that operation is logged.
    pub(crate) fn note_author(&self, topic: &Topic) -> Result<(), Error> {
        let Some(activity) = &self.activity else { return Ok(()) };
        Ok(self.store.put(&super::author_row(topic), &activity.account)?)
    }
}
