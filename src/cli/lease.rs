//! Notices about the lease of the owner's publication.

use std::time::Duration;

use super::{Screen, Session, screen::instant};
use crate::{
    control::publication::{GetPublication, PublicationState},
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

/// Prints each notice once. Never ends.
pub(super) async fn announce(home: &Home, screen: &Screen) {
    let mut last = None;
    loop {
        // A node that cannot answer now is asked again.
        if let Ok(state) = Session::new(home).call(&GetPublication).await {
            let current = notice(&state);
            current.iter().filter(|_| current != last).for_each(|line| screen.say(line));
            last = current;
        }
        tokio::time::sleep(EVERY).await;
    }
}
