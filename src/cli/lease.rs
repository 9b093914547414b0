//! Notices about the owner's publication: its lease, and changes that it lacks.

use std::time::Duration;

use super::{Client, Screen, client, screen::instant};
use crate::{
    api::{
        ClaimsOrder, Exit, ProofsOrder, Reply, Request,
        publication::state::{GetPublication, PublicationState},
    },
    home::Home,
};

/// How often a running node looks at its lease.
const EVERY: Duration = Duration::from_secs(2);

/// What to say of a lease that is about to end, or has ended.
pub(super) fn notice(state: &PublicationState) -> Option<String> {
    match (state.lease_ending, state.lease_ended) {
        (Some(end), _) => {
            Some(format!("your lease ends soon, at {}: `knack publish` renews it", instant(end)))
        }
        (_, Some(end)) => Some(format!(
            "your lease ended at {}: nobody finds you until you run `knack publish`",
            instant(end)
        )),
        _ => None,
    }
}

/// What to say if the profile or its credentials have changed since they were published.
pub(super) async fn draft_notice(session: &Client, state: &PublicationState) -> Option<&'static str> {
    // A preview without proofs would lack the claims of single-use copies.
    state.published.as_ref().filter(|published| published.proofs().is_empty())?;
    let preview =
        Request::Preview { present: None, proofs: ProofsOrder::default(), claims: ClaimsOrder::default() };
    let differs = match session.request(preview).await {
        Ok(Reply::Preview(draft)) => state.differs_from(&draft.content),
        other => other.is_err_and(|refusal| refusal.exit == Exit::NoConsent),
    };
    differs.then_some("your profile differs from what is published: see `knack preview`, then `knack publish` or `knack withdraw`")
}

/// Prints each notice once. Never ends.
pub(super) async fn announce(home: &Home, screen: &Screen) {
    let mut last = None;
    loop {
        // A node that cannot answer now is asked again.
        if let Ok(state) = client(home).call(&GetPublication).await {
            let current = notice(&state);
            current.iter().filter(|_| current != last).for_each(|line| screen.say(line));
            last = current;
        }
        tokio::time::sleep(EVERY).await;
    }
}
