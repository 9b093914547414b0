//! Reading the event log from a cursor.

pub mod api;

use crate::{
    api::{
        Code, Error, Exit,
        events::{Audience, EventPage, LoggedEvent},
    },
    clock::now,
    open_home::OpenHome,
    store::{events::EventRecord, records::WEBHOOK_CURSOR},
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Without a cursor it begins at the oldest event.
    #[operation(Computer, role = Staff)]
    pub(crate) fn poll_events(
        &self,
        after: Option<u64>,
        audience: Audience,
        most: usize,
    ) -> Result<EventPage, Error> {
        let log = self.store.event_log(now())?;
        let after = after.unwrap_or(log.expired);
        let refused = |code, message: &str| {
            let hint = "compare your copies with the current lists, then poll without `after` and skip the ids that you know";
            Err(Error::new(Exit::Refused, message, hint).with_code(code))
        };
        if !log.has_given(after) {
            return refused(
                Code::CURSOR_UNKNOWN,
                "a restore has lost this cursor's event, or the cursor is from elsewhere",
            );
        }
        if after < log.expired {
            return refused(
                Code::CURSOR_EXPIRED,
                "this cursor is too old: events after it have been deleted",
            );
        }
        let most = most.max(1);
        let mut found = self.store.events_after(after, audience, most.saturating_add(1))?;
        let has_more = found.len() > most;
        found.truncate(most);
        // The last page also passes the events of other roles, so that their expiry cannot end this cursor.
        let cursor = found.last().filter(|_| has_more).map_or(log.last, |(id, _)| *id);
        Ok(EventPage { events: found.into_iter().map(logged).collect(), cursor, has_more })
    }

    /// Records which event the webhook has accepted, and returns the next.
    #[operation(Computer, Internal)]
    pub(crate) fn next_webhook_event(&self, accepted: Option<u64>) -> Result<Option<LoggedEvent>, Error> {
        if let Some(id) = accepted {
            self.store.set_muted(WEBHOOK_CURSOR, &id)?;
        }
        let after = self.store.get(WEBHOOK_CURSOR)?.unwrap_or(0);
        Ok(self.store.events_after(after, Audience::Both, 1)?.pop().map(logged))
    }
}

fn logged((id, EventRecord { kind, at, data }): (u64, EventRecord)) -> LoggedEvent {
    LoggedEvent { id, kind, timestamp: at, data }
}
