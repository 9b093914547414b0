//! A hub's node as the host of workspaces: it answers them by a call, and says when something has come for one.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    hub::request::{Action, Request},
    id::NodeId,
    limits::MAILBOX_ERASURE_BYTES_MAX,
    peer::{Contact, Group},
    wire,
};

use crate::{
    api::{
        Error,
        method::encode,
        workspace::{AnswerHosted, Arrivals},
    },
    clock::now,
    node::{Node, NodeError, methods::Sender},
    service::OpenHome,
};

/// What the supervisor of the workspaces has not been told yet.
#[derive(Default)]
pub(in crate::node) struct Doorbell {
    /// `None` until a supervisor listens.
    recipients: Option<BTreeSet<NodeId>>,
    has_register_changed: bool,
    listener: Option<Sender>,
}

impl Doorbell {
    pub fn note(&mut self, recipients: impl IntoIterator<Item = NodeId>) {
        if let Some(all) = &mut self.recipients {
            all.extend(recipients);
        }
        self.ring();
    }

    /// Rings for a member's report that can be fetched at once. Ringing for a held one would be a read receipt.
    pub fn note_report(&mut self, request: &[u8]) {
        // A report is small, so large orders are not decoded twice.
        if self.recipients.is_some()
            && let Ok(Request::Order(order)) = wire::decode(request, 2 * MAILBOX_ERASURE_BYTES_MAX)
            && let Action::Report { conversation, due, .. } = &order.body().action
            && *due <= now()
        {
            self.note([NodeId::of(conversation)]);
        }
    }

    fn ring(&mut self) {
        let has_news =
            self.has_register_changed || self.recipients.as_ref().is_some_and(|all| !all.is_empty());
        if let Some(listener) = self.listener.take_if(|listener| has_news && !listener.is_closed()) {
            let recipients = self.recipients.replace(BTreeSet::new()).into_iter().flatten().collect();
            let has_register_changed = std::mem::take(&mut self.has_register_changed);
            // A supervisor that has stopped does not want the answer.
            let _ = listener.send(encode(&Arrivals { recipients, has_register_changed }));
        }
    }
}

impl Node {
    pub(in crate::node) fn await_arrivals(&mut self, sender: Sender) -> Result<(), NodeError> {
        self.doorbell.recipients.get_or_insert_default();
        self.doorbell.listener = Some(sender);
        self.doorbell.ring();
        Ok(())
    }

    pub(in crate::node) fn change_register(
        &mut self,
        change: impl FnOnce(&mut OpenHome) -> Result<(), Error>,
    ) -> Result<(), Error> {
        change(&mut self.own)?;
        self.doorbell.has_register_changed = true;
        self.doorbell.ring();
        Ok(())
    }

    /// Each workspace is a party of its own, with its own budgets.
    pub(in crate::node) async fn answer_hosted(
        &mut self,
        params: AnswerHosted,
        sender: Sender,
    ) -> Result<(), NodeError> {
        let from = Contact { node: params.node, group: Group::UNGROUPED };
        self.answer_hub_call(&params.request_hex, Some(from), sender).await
    }
}
