//! Notices about the owner's publication: its lease, and changes that it lacks.

use std::time::Duration;

use super::{Client, Screen, client, screen::instant};
use crate::{api::publication::state::PublicationState, home::Home};

/// How often a running node looks at its lease.
const EVERY: Duration = Duration::from_secs(2);

/// What to say of a lease that is about to end, or has ended.
pub(super) fn notice(state: &PublicationState) -> Option<String> {
    match (state.lease_ending, state.lease_ended) {
        (Some(end), _) => {
            Some(format!("your lease expires soon, at {}: `knack publish` renews it", instant(end)))
        }
        (_, Some(end)) => Some(format!(
            "your lease expired at {}: nobody finds you until you run `knack publish`",
            instant(end)
        )),
        _ => None,
    }
}

/// What to say if the profile or its credentials have changed since they were published.
pub(super) async fn draft_notice(session: &Client, state: &PublicationState) -> Option<&'static str> {
    let differs = session.publication().is_outdated(state).await;
    differs.then_some("your profile differs from what is published: see `knack preview`, then `knack publish` or `knack withdraw`")
}

/// Prints each notice once. Never ends.
pub(super) async fn announce(home: &Home, screen: &Screen) {
    let mut last = None;
    loop {
        // A node that cannot answer now is asked again.
        let state = client(home).publication().state().await;
        if let Ok(state) = state {
            let current = notice(&state);
            current.iter().filter(|_| current != last).for_each(|line| screen.say(line));
            last = current;
        }
        tokio::time::sleep(EVERY).await;
    }
}
