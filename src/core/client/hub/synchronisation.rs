//! The upkeep of a member in single passes, for the phone app, which runs only while its owner looks.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    hub::{HubAddress, request::Action},
    id::NodeId,
};
use tokio::time::Instant;
use tracing::debug;

use super::{Hubs, exchange::Schedule};
use crate::api::{
    Error,
    hub::{
        membership::{Change, Membership},
        series::SignAnew,
    },
};

/// What the passes over one open home remember.
#[derive(Default)]
#[doc(hidden)]
pub struct Synchronisation {
    schedule: Schedule,
    outdated: BTreeMap<NodeId, Instant>,
    has_begun: bool,
}

#[doc(hidden)]
impl Hubs<'_> {
    /// Fetches and sends messages, applications and claims of certificates.
    pub async fn synchronise_messages(&self, state: &mut Synchronisation) -> Result<(), Error> {
        Box::pin(self.client.jobs().attempt_waiting()).await;
        Box::pin(self.client.wallet().try_waiting()).await;
        Box::pin(self.exchange_due(&mut state.schedule)).await?;
        Box::pin(self.carry_once(&mut state.outdated)).await;
        Ok(())
    }

    /// The same, and the series and links. The first pass also checks the hub and the status of collected certificates.
    pub async fn synchronise(&self, state: &mut Synchronisation) -> Result<(), Error> {
        if !std::mem::replace(&mut state.has_begun, true) {
            self.client.call(&SignAnew {}).await?;
            Box::pin(self.tend_hubs()).await?;
            Box::pin(self.client.wallet().refresh_collected()).await;
        }
        Box::pin(self.deliver_series()).await?;
        Box::pin(self.client.shares().synchronise()).await;
        self.synchronise_messages(state).await
    }

    /// Tells the node whether its hub answers.
    pub async fn note_reached(&self, is_reached: bool) -> Result<(), Error> {
        for one in self.memberships().await?.iter().filter(|one| one.is_used()) {
            self.note_https_contact(&one.hub.node, is_reached).await;
        }
        Ok(())
    }

    /// Leaves every hub but the one at this origin, as a phone must. Returns whether that one is used.
    pub async fn keep_only(&self, origin: &str) -> Result<bool, Error> {
        let used = self.memberships().await?.into_iter().filter(Membership::is_used);
        let (kept, others): (Vec<_>, Vec<_>) = used.partition(|one| one.hub.url.as_deref() == Some(origin));
        for one in others {
            self.change_membership(&one.hub.node, Change::Leave).await?;
        }
        Ok(!kept.is_empty())
    }

    /// Has the home's hubs connect to a node that may be in another network.
    pub(crate) async fn introduce(&self, node: &HubAddress) {
        for one in self.memberships().await.unwrap_or_default() {
            if one.is_used()
                && one.hub.node != node.node
                && let Err(error) = self.order_as_member(&one.hub, Action::Dial(node.clone())).await
            {
                debug!(%error, "a hub does not dial a node");
            }
        }
    }
}
