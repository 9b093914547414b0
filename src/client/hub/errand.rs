//! Prepare, send, settle. One call to the own node returns all that sending needs, the hubs are asked without further calls, and
//! one call records what they have shown.

use std::{
    mem::discriminant,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use knackmesh_protocol::id::NodeId;
use tracing::debug;

use super::Hubs;
use crate::{
    Client,
    api::{
        Error,
        hub::{GetOwnHubs, HubNote, NoteHubs, OwnHubs},
    },
};

/// The requests of one workflow to hubs. It lasts for seconds, so the hubs are read once.
#[derive(Debug)]
pub(crate) struct Errand {
    hubs: OwnHubs,
    notes: Mutex<Vec<(NodeId, HubNote)>>,
}

impl Errand {
    fn notes(&self) -> MutexGuard<'_, Vec<(NodeId, HubNote)>> {
        self.notes.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A note replaces an earlier one of its kind.
    fn keep(&self, hub: NodeId, note: HubNote) {
        let is_replaced = |earlier: &HubNote| match (earlier, &note) {
            (HubNote::Membership(earlier), HubNote::Membership(later)) => {
                discriminant(earlier) == discriminant(later)
            }
            (earlier, later) => discriminant(earlier) == discriminant(later),
        };
        let mut notes = self.notes();
        notes.retain(|(other, earlier)| *other != hub || !is_replaced(earlier));
        notes.push((hub, note));
    }
}

impl Client {
    /// The same client, which takes these for the home's hubs, and keeps its notes on them until they are taken.
    pub(crate) fn on_errand(&self, hubs: OwnHubs) -> Client {
        Client { errand: Some(Arc::new(Errand { hubs, notes: Mutex::default() })), ..self.clone() }
    }
}

impl Hubs<'_> {
    /// The hubs that the home is a member of, and those that it has joined.
    pub(crate) async fn stored_hubs(&self) -> Result<OwnHubs, Error> {
        match &self.client.errand {
            Some(errand) => Ok(errand.hubs.clone()),
            None => self.client.call(GetOwnHubs {}).await,
        }
    }

    /// Records what a request has shown of a hub; on an errand, when that is settled.
    pub(super) async fn note_of_hub(&self, hub: &NodeId, note: Option<HubNote>) {
        match (note, &self.client.errand) {
            (None, _) => {}
            (Some(note), Some(errand)) => errand.keep(hub.clone(), note),
            (Some(note), None) => self.save_notes(vec![(hub.clone(), note)]).await,
        }
    }

    /// The notes of an errand so far, for the call that settles it.
    pub(crate) fn take_notes(&self) -> Vec<(NodeId, HubNote)> {
        self.client.errand.as_ref().map(|errand| std::mem::take(&mut *errand.notes())).unwrap_or_default()
    }

    /// A full disk must not fail a withdrawal, so an error is only logged.
    pub(super) async fn save_notes(&self, notes: Vec<(NodeId, HubNote)>) {
        if !notes.is_empty()
            && let Err(error) = self.client.call(NoteHubs { notes }).await
        {
            debug!(%error, "what a hub answered was not saved");
        }
    }
}
