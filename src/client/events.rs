//! Polling the event log.

use crate::{
    Client,
    api::{
        Code, Error, Exit,
        events::{Audience, EventPage, PollEvents},
        workspace::GetTeam,
    },
};

#[knackmesh_macros::boxed]
impl Client {
    /// The events after a cursor. An account of a workspace gets those of its present roles.
    #[doc(hidden)]
    pub async fn poll_events(&self, after: Option<u64>, most: usize) -> Result<EventPage, Error> {
        let mut audience = Audience::Both;
        if let Some(number) = self.actor {
            let team = self.call(GetTeam {}).await?;
            audience = match team.admitted(number).map(|one| (one.roles.recruits(), one.roles.issues())) {
                Some((true, true)) => Audience::Both,
                Some((true, false)) => Audience::Recruiters,
                Some((false, true)) => Audience::Issuers,
                _ => {
                    let error =
                        Error::new(Exit::Refused, "only recruiters and issuers read events", "ask an owner");
                    return Err(error.with_code(Code::NOT_ALLOWED));
                }
            };
        }
        self.call(PollEvents { after, audience, most }).await
    }
}
