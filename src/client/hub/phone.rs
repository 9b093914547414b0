//! What the phone app asks of a member's hubs, beside its duties.

use knackmesh_protocol::{
    hub::{HubAddress, request::Action},
    id::NodeId,
};
use tracing::debug;

use super::Hubs;
use crate::api::{
    Error,
    hub::{
        ChangeMembership, ListMemberships,
        membership::{Change, Membership},
    },
};
use crate::partial::Partial;

#[doc(hidden)]
#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Tells the node whether its hub answers.
    pub async fn note_reached(&self, is_reached: bool) -> Result<(), Error> {
        for one in self.client.call(ListMemberships {}).await?.iter().filter(|one| one.is_used()) {
            self.note_https_contact(&one.hub.node, is_reached).await;
        }
        Ok(())
    }

    /// Learns of a "Hide me", a deleted address or a closed mailbox, and reopens one that was only idle.
    pub async fn check_mailbox(&self) -> Result<(), Error> {
        self.deliver_series().await.map(drop)
    }

    /// Takes the origin that served the app for that of its hub.
    pub async fn note_origin(&self, hub: &NodeId, origin: &str) -> Result<(), Error> {
        let has_moved = |one: &Membership| one.hub.node == *hub && one.hub.url.as_deref() != Some(origin);
        if self.client.call(ListMemberships {}).await?.iter().any(has_moved) {
            self.move_site(hub, origin.to_owned()).await
        } else {
            Ok(())
        }
    }

    /// Leaves every hub but the one at this origin, as a phone must. Returns whether that one is used.
    pub async fn keep_only(&self, origin: &str) -> Result<bool, Error> {
        let used = self.client.call(ListMemberships {}).await?.into_iter().filter(Membership::is_used);
        let (kept, others): (Vec<_>, Vec<_>) = used.partition(|one| one.hub.url.as_deref() == Some(origin));
        for one in others {
            self.client.call(ChangeMembership { hub: one.hub.node.clone(), change: Change::Leave }).await?;
        }
        Ok(!kept.is_empty())
    }

    /// Moves a further profile to the hub at this origin, which the `main` one uses.
    pub async fn follow_profile(&self, origin: &str, main: &crate::Client) -> Result<(), Error> {
        if !self.keep_only(origin).await? {
            self.join_for_profile(None, main).await?;
        }
        Ok(())
    }

    /// Has the home's hubs connect to a node that may be in another network.
    pub(crate) async fn introduce(&self, node: &HubAddress) {
        for one in self.client.call(ListMemberships {}).await.or_log("memberships").unwrap_or_default() {
            if one.is_used()
                && one.hub.node != node.node
                && let Err(error) = self.order_as_member(&one.hub, Action::Dial(node.clone())).await
            {
                debug!(%error, "a hub does not dial a node");
            }
        }
    }
}
