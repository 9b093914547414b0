//! A workspace that its hub has barred takes only erasure requests.
//!
//! The hub cannot read what it carries, so the workspace refuses the rest. It asks the hub itself, since its owner can stop
//! following the directory.

use knackmesh_protocol::{
    application::{Applied, Apply},
    enrolment::{Enrol, Progress},
    id::NodeId,
    message::{Refusal, Response},
    pickup::{Collect, Handover},
    request::{Request, TypedRequest},
};

use crate::{api::Error, runtime::Node};

#[knackmesh_macros::operations]
impl Node {
    /// Whether a node's organisation is barred or held.
    ///
    /// The hub's answer. It writes nothing, so a full disk holds up no erasure request.
    #[operation(Computer, WithoutIndex, Internal)]
    pub(crate) fn is_stopped(&self, node: &NodeId) -> Result<bool, Error> {
        let Some(server) = &self.hub_server else { return Ok(false) };
        let record = server.hub.organisation_of_node(&self.own.store.mailboxes(), node)?;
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

    /// The response to a request that a bar keeps out.
    pub(super) fn refusal_by_bar(&self, request: &Request) -> Option<Vec<u8>> {
        match request {
            _ if !self.is_barred() => None,
            // `Moved` says where her erasure request waits, and the handler of `Staff` takes only withdrawals.
            Request::Recall(_) | Request::Moved(_) | Request::Staff(_) => None,
            Request::Enrol(asked) if asked.cancels => None,
            Request::Enrol(_) => Some(Enrol::response(Ok(Progress::Unavailable))),
            Request::Pickup(_) => Some(Collect::response(Ok(Handover::Unavailable))),
            Request::Apply(_) | Request::Application(_) => Some(Apply::response(Ok(Applied::Closed))),
            _ => Some(Response::Refused(Refusal::NotKept).encode()),
        }
    }
}
