//! A workspace that its hub has barred takes only erasure requests.
//!
//! The hub cannot read what it carries, so the workspace refuses the rest. It asks the hub itself, since its owner can stop
//! following the directory.

use knackmesh_protocol::{
    application::{Applied, Apply},
    enrolment::{Enrol, Progress},
    extension::{self, Envelope},
    id::NodeId,
    message::{Refusal, Request, Response},
    pickup::{Collect, Handover},
};

use crate::{
    api::{Error, hub::referrals::IsStopped},
    node::Node,
};

impl Node {
    /// The hub's answer. It writes nothing, so a full disk holds up no erasure request.
    pub(crate) fn is_stopped(&self, workspace: &NodeId) -> Result<bool, Error> {
        let Some(server) = &self.hub_server else { return Ok(false) };
        let record = server.hub.organisation_of_node(&self.own.store.mailboxes(), workspace)?;
        Ok(record.is_some_and(|record| record.is_stopped()))
    }

    /// Call it before taking in anything.
    pub(crate) async fn ask_about_bar(&mut self) -> Result<(), Error> {
        if let Some(host) = &mut self.host {
            host.has_barred = host.handle.call(IsStopped { node: self.own.identity.node_id.clone() }).await?;
        }
        Ok(())
    }

    pub(crate) fn is_barred(&self) -> bool {
        self.host.as_ref().is_some_and(|host| host.has_barred)
    }

    /// The response to a request that a bar keeps out, in terms that every release understands.
    pub(super) fn refusal_by_bar(&self, request: &[u8]) -> Option<Vec<u8>> {
        if !self.is_barred() || matches!(Request::decode(request), Ok(Request::Recall(_))) {
            return None;
        }
        let refused = Response::Refused(Refusal::NotKept).encode();
        let Ok(envelope) = Envelope::decode(request) else { return Some(refused) };
        match envelope.name() {
            // It says where her erasure request waits.
            "moved" => None,
            // Its handler takes only withdrawals.
            "staff" => None,
            "enrol" if envelope.open::<Enrol>().is_some_and(|asked| asked.cancels) => None,
            "enrol" => Some(extension::response::<Enrol>(Ok(Progress::Unavailable))),
            "pickup" => Some(extension::response::<Collect>(Ok(Handover::Unavailable))),
            "apply" | "application" => Some(extension::response::<Apply>(Ok(Applied::Closed))),
            _ => Some(refused),
        }
    }
}
