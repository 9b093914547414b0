//! A workspace takes nothing that a member's lost phone has signed.
//!
//! Any key can leave a sealed request at the hub, which cannot see whose it is. So the workspace asks once it has opened it.

use knackmesh_protocol::{id::NodeId, key::PublicKey, message::Refusal, request::Request, signed::Statement};

use crate::{api::Error, runtime::Node};

#[knackmesh_macros::operations]
impl Node {
    /// Whether a request that a workspace has got may come from a device that was signed out.
    ///
    /// The hub's answer.
    #[operation(Computer, WithoutIndex, Internal)]
    pub(crate) fn lacks_pass(
        &self,
        node: NodeId,
        signer: PublicKey,
        party: Option<u64>,
    ) -> Result<bool, Error> {
        let Some(server) = &self.hub_server else { return Ok(false) };
        Ok(server.hub.lacks_pass(&self.own.store.mailboxes(), &node, &signer, party)?)
    }

    /// `sender` has sealed the request to `receiver`. `party` is known if a hub has brought it.
    pub(super) async fn ask_about_pass(
        &mut self,
        (sender, receiver): (PublicKey, PublicKey),
        party: Option<u64>,
        request: &Request,
    ) -> Result<(), Refusal> {
        let Some(host) = &mut self.host else { return Ok(()) };
        let signer = match request {
            Request::Letter { letter, .. } => letter.body().signer(),
            Request::Recall(recall) => recall.body().signer(),
            _ => sender,
        };
        let ask = async {
            let lacks_pass =
                host.handle.call(LacksPass { node: NodeId::of(&receiver), signer, party }).await?;
            Ok::<_, Error>(lacks_pass)
        };
        match ask.await {
            Ok(false) => Ok(()),
            Ok(true) => Err(Refusal::NotKept),
            Err(_) => Err(Refusal::Busy),
        }
    }
}
