//! The owner's own hubs as the way into the network, where nothing but HTTPS leaves the machine.

use futures::future::BoxFuture;
use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Request, Response},
    },
    id::NodeId,
    key::SecretKey,
    wire,
};
use tracing::debug;

use super::{
    Hubs,
    transport::{unexpected, unreachable},
};
use crate::{
    Client, Connection,
    api::{
        Code, Error,
        admin::ListPeers,
        hub::{
            AddJoinedHub, HubNote, ListAllJoinedHubs, NoteHubs, OwnHubs,
            employer::{Admission, JoinedHub},
            membership::Membership,
        },
    },
    clock::now,
    home::Keys,
    partial::Partial,
    read_response,
};

/// A hub that the owner uses or has joined. Only such a hub's URL is ever requested.
#[derive(Clone)]
pub(crate) struct Gateway {
    pub hub: HubAddress,
    pub label: String,
    pub is_member: bool,
    /// Whether the owner is a member, or has joined by an invitation for employers. Otherwise it is a guest.
    pub is_admitted: bool,
}

impl Gateway {
    /// The hubs that the home uses, then those that it has joined.
    pub fn all(own: OwnHubs) -> Vec<Gateway> {
        let used = own.memberships.into_iter().filter(Membership::is_used);
        let mut hubs: Vec<Gateway> = used
            .map(|one| Gateway { label: one.label(), is_member: true, is_admitted: true, hub: one.hub })
            .collect();
        for joined in own.joined {
            let (label, Admission { hub, is_guest, .. }) = (joined.label(), joined);
            if hubs.iter().all(|own| own.hub.node != hub.node) {
                hubs.push(Gateway { hub, label, is_member: false, is_admitted: !is_guest });
            }
        }
        hubs
    }

    /// The key by which the hub knows the owner.
    pub fn key(&self, keys: Keys) -> SecretKey {
        if self.is_member { keys.view } else { keys.node }
    }
}

impl Hubs<'_> {
    pub(crate) async fn gateways(&self) -> Result<Vec<Gateway>, Error> {
        Ok(Gateway::all(self.stored_hubs().await?))
    }

    /// A client that asks the running node alone, and never opens the home.
    pub(super) fn running_node(&self) -> Option<Client> {
        match self.client.connection {
            Connection::Node(_) if !crate::system::is_browser() => Some(self.client.clone()),
            _ => self.client.home().ok().map(Client::of_socket),
        }
    }

    /// The peer ids to which a running node has a libp2p connection.
    pub(super) async fn connected(&self) -> Vec<String> {
        let Some(node) = self.running_node() else { return Vec::new() };
        let peers = match node.call(ListPeers {}).await {
            Err(error) if error.code == crate::api::Code::NODE_STOPPED => Vec::new(),
            peers => peers.or_log("peers").unwrap_or_default(),
        };
        peers.into_iter().map(|peer| peer.peer_id).collect()
    }

    /// Has the first gateway that can pass a request on to another hub. Boxed, since it is an order itself.
    pub(super) fn through_gateway<'a>(
        &'a self,
        gateways: &'a [Gateway],
        to: &'a NodeId,
        request: &'a Request,
    ) -> BoxFuture<'a, Result<Response, Error>> {
        Box::pin(async move {
            let mut failure = unexpected();
            for own in gateways {
                let action = Action::Proxy { hub: to.clone(), request: wire::encode(request) };
                match self.order(&own.hub, &own.key(self.client.home()?.keys()?), action).await {
                    Ok(Response::Forwarded(bytes)) => return read_response::<Request>(&bytes),
                    Ok(_) => {}
                    // A limit for sending must not stop the fetches at that hub.
                    Err(error) if error.code == Code::HUB_BUSY => failure = error,
                    Err(error) => failure = unreachable(format!("through {}: {}", own.label, error.message)),
                }
            }
            Err(failure)
        })
    }

    /// Remembers a hub that is open to everybody, so that it can search and pass messages on whenever no node is reached.
    pub(crate) async fn join_as_guest(&self, hub: HubAddress) -> Result<JoinedHub, Error> {
        let joined = self.client.call(ListAllJoinedHubs {}).await?;
        let info = self.info(&hub).await?;
        let is_guest = joined.iter().all(|known| known.hub.node != hub.node || known.is_guest);
        match self.greet_as_guest(&hub).await {
            // A hub that has no room for a guest still searches, and one that has admitted this node needs none.
            Err(error) if is_guest && error.code != Code::HUB_FULL => return Err(error),
            _ => {}
        }
        let admission = Admission {
            hub,
            name: info.name,
            joined: now(),
            is_guest,
            mail: Default::default(),
            offers_mail: info.mail,
        };
        self.client.call(AddJoinedHub { admission: admission.clone() }).await?;
        Ok(admission.into())
    }

    /// A hub forgets a guest that does not greet it, also one that is connected.
    pub(crate) async fn renew_guests(&self) -> Result<(), Error> {
        let mut outcome = Ok(());
        for joined in self.client.call(ListAllJoinedHubs {}).await? {
            if joined.is_guest {
                outcome = outcome.and(self.greet_as_guest(&joined.hub).await);
            }
        }
        outcome
    }

    async fn greet_as_guest(&self, hub: &HubAddress) -> Result<(), Error> {
        self.order(hub, &self.client.home()?.keys()?.node, Action::Guest).await.map(drop)
    }

    /// Greets the joined hubs over HTTPS while no node is connected: the status then says whether searches work, and a guest
    /// stays one.
    pub(super) async fn check_on_gateways(&self) -> Result<(), Error> {
        if self.connected().await.is_empty() {
            for own in self.gateways().await?.iter().filter(|own| !own.is_member && own.hub.url.is_some()) {
                let mut greeted = self.info(&own.hub).await.map(drop);
                if greeted.is_ok() && !own.is_admitted {
                    greeted = self.greet_as_guest(&own.hub).await;
                }
                if let Err(error) = greeted {
                    debug!(%error, "a joined hub did not answer");
                }
            }
        }
        Ok(())
    }

    pub(super) async fn note_https_contact(&self, hub: &NodeId, is_reached: bool) {
        let note = HubNote::Https(is_reached);
        if self.client.errand.is_some() {
            self.note_of_hub(hub, Some(note)).await;
        } else if let Some(node) = self.running_node() {
            // Without a running node nobody needs to know.
            if let Err(error) = node.call(NoteHubs { notes: vec![(hub.clone(), note)] }).await {
                tracing::debug!(%error, "no node has noted a contact with a hub");
            }
        }
    }
}
