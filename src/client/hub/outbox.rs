//! Requests to other nodes, and the one choice between sending them directly and through a hub.

use std::{pin::pin, time::Duration};

use knackmesh_protocol::{
    hub::HubAddress,
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
};
use tokio::time::timeout;
use tracing::debug;

use super::Hubs;
use crate::api::{Code, Error};

/// How long a direct attempt may take before a hub is asked.
pub(crate) const DIRECT_WAIT: Duration = Duration::from_secs(4);

/// When a request may go to its receiver directly, which reveals the sender's address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dial {
    Never,
    /// Only if neither side has a hub.
    WithoutHub,
    /// Also if no hub takes it.
    Fallback,
    /// Before a hub is asked.
    First,
}

/// A request to another node.
pub(crate) struct NodeRequest {
    pub to: NodeId,
    /// The receiver's hubs. Without any, it goes through a hub of this home.
    pub hubs: Vec<HubAddress>,
    /// Signs the request, and opens the response. Only with the node's key does the receiver learn this home's hubs.
    pub from: SecretKey,
    /// A later request about the same topic replaces this one.
    pub topic: Id,
    pub bytes: Vec<u8>,
    /// The key that it is sealed to, if that is not the receiver's node key.
    pub reader: Option<PublicKey>,
    /// Whether the receiver gets no e-mail for it.
    pub is_quiet: bool,
    /// Whether `from` also signs the hub's orders. Otherwise the hub gives the receiver one number for all requests of a member.
    pub is_anonymous: bool,
    pub dial: Dial,
}

impl NodeRequest {
    pub fn new(to: NodeId, hubs: Vec<HubAddress>, from: SecretKey, topic: Id, bytes: Vec<u8>) -> NodeRequest {
        NodeRequest {
            to,
            hubs,
            from,
            topic,
            bytes,
            reader: None,
            is_quiet: false,
            is_anonymous: false,
            dial: Dial::Never,
        }
    }

    pub(super) fn reader(&self) -> Option<PublicKey> {
        self.reader.or_else(|| self.to.key())
    }
}

impl Hubs<'_> {
    /// The receiver's answer by the routes that the request allows; `None` while it waits. A route that is not taken is not polled.
    pub(crate) async fn send<T>(
        &self,
        request: &NodeRequest,
        through_hub: impl Future<Output = Result<Option<T>, Error>>,
        directly: impl Future<Output = Result<T, Error>>,
    ) -> Result<Option<T>, Error> {
        let has_hub = self.can_carry(&request.hubs).await?;
        route(request.dial, has_hub.then(|| Box::pin(through_hub)), Box::pin(directly)).await
    }
}

pub async fn route<T>(
    dial: Dial,
    through_hub: Option<impl Future<Output = Result<Option<T>, Error>>>,
    directly: impl Future<Output = Result<T, Error>>,
) -> Result<Option<T>, Error> {
    let Some(through_hub) = through_hub else {
        return if dial == Dial::Never { Ok(None) } else { directly.await.map(Some) };
    };
    let mut directly = pin!(directly);
    let first = if dial == Dial::First { timeout(DIRECT_WAIT, &mut directly).await.ok() } else { None };
    let failure = match first {
        None => None,
        // A node that does not understand the request would not through a hub either.
        Some(Err(error)) if error.code != Code::PEER_UNSUPPORTED => Some(error),
        Some(answer) => return answer.map(Some),
    };
    match through_hub.await {
        Err(error) if matches!(dial, Dial::Fallback | Dial::First) => {
            debug!(%error, "no hub carries a request, so both must be online")
        }
        answer => return answer,
    }
    match failure {
        Some(error) => Err(error),
        None => directly.await.map(Some),
    }
}
