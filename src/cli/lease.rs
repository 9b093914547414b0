//! Notices about the owner's publication: its lease, its hubs, and changes that it lacks.

use std::time::Duration;

use knackmesh_protocol::{consent::Readers, text::shown};

use super::{Client, Screen, client, screen::instant};
use crate::{
    api::{
        hub::{membership::Membership, series::HubReceipt},
        publication::{GetPublication, state::PublicationState},
    },
    client::partial::Partial,
    home::Home,
};

/// How often a running node looks at its lease.
const EVERY: Duration = Duration::from_secs(2);
/// The same on an idle node, for as long as a lease runs.
const IDLE_EVERY: Duration = Duration::from_secs(15);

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

/// What to say of credentials that expire while the profile is published.
pub(super) fn expiring(names: &[String]) -> Option<String> {
    let names = Some(names.join(", ")).filter(|names| !names.is_empty())?;
    Some(format!("the claims of a credential leave your profile up to three days before it expires: {names}"))
}

/// What to say of credentials whose claims were taken out.
pub(super) fn removed(state: &PublicationState) -> Option<String> {
    let names = Some(state.removed.join(", ")).filter(|names| !names.is_empty())?;
    Some(format!("no longer in your profile, because revoked, suspended or expired: {names}"))
}

/// What to say if the profile or its credentials have changed since they were published.
pub(super) async fn draft_notice(session: &Client, state: &PublicationState) -> Option<&'static str> {
    let differs = session.publication().is_outdated(state).await;
    differs.then_some("your profile differs from what is published: see `knack preview`, then `knack publish` or `knack withdraw`")
}

/// Prints for each hub that it has `done` something, or why not.
pub(super) fn print_receipts(hubs: &[HubReceipt], done: &str) {
    for HubReceipt { label, confirmed, trouble, .. } in hubs {
        let label = shown(label);
        if *confirmed {
            data!("hub {label} {done}");
        } else {
            data!("hub {label} has not confirmed: {}", trouble.as_deref().unwrap_or("no answer"));
        }
    }
    if hubs.iter().any(|hub| !hub.confirmed) {
        data!("your node tries again while it runs: `knack up`");
    }
}

/// What somebody who publishes through these hubs must know.
pub(super) fn warn_of_hubs(hubs: &[Membership], readers: Readers, screen: &Screen) {
    if hubs.is_empty() {
        return;
    }
    let names = hubs.iter().map(|hub| shown(&hub.label())).collect::<Vec<_>>().join(" or ");
    screen.say(&match readers {
        Readers::Everybody => format!("your summary names its hub: everybody can see that you are a member of {names}"),
        _ => format!("the operator of {names} can read your summary and your hide list; an employer can copy what it reads"),
    });
    screen.detail("a hub cannot change or extend your summary, or read sealed messages; it can hide you or drop messages");
    screen.detail("a dishonest hub can show your summary until its end, unless an honest, up-to-date node has your withdrawal");
}

/// Prints each notice once. Never ends.
pub(super) async fn announce(home: &Home, node: knackmesh_node::socket::Handle, screen: &Screen) {
    let mut last = None;
    loop {
        // A node that cannot answer now is asked again.
        let state = client(home).call(GetPublication).await.or_log("the publication");
        let is_unpublished = state.as_ref().is_some_and(|state| state.published.is_none());
        if let Some(state) = state {
            let current = notice(&state);
            current.iter().filter(|_| current != last).for_each(|line| screen.say(line));
            last = current;
        }
        tokio::select! {
            () = node.rest(EVERY) => {}
            () = tokio::time::sleep(IDLE_EVERY), if !is_unpublished => {}
        }
    }
}
