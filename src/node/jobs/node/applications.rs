//! Applications that arrive for the home's postings.

use knackmesh_protocol::{
    application::{Applied, Apply, Complete},
    extension::{self, Envelope},
    message::Refusal,
    peer::Contact,
};
use tracing::warn;

use crate::clock::now;
use crate::node::Node;

impl Node {
    /// The response to an application.
    pub(crate) fn application(&mut self, from: &Contact, envelope: &Envelope) -> Vec<u8> {
        extension::response::<Apply>(self.applied(from, envelope))
    }

    fn applied(&mut self, from: &Contact, envelope: &Envelope) -> Result<Applied, Refusal> {
        self.peer.take_turn(now(), from)?;
        let complete = envelope.open::<Complete>();
        // Otherwise anybody could apply with somebody else's summary.
        let is_senders = |apply: &Apply| {
            let summary = apply.summary.body();
            *summary.reach().node() == from.node || from.node.key() == Some(summary.view())
        };
        let apply = complete.as_ref().map(|one| one.apply.clone()).or_else(|| envelope.open());
        let apply = apply.filter(is_senders).ok_or(Refusal::Malformed)?;
        let answer = match &complete {
            Some(complete) => self.own.take_application(complete),
            None => self.own.answer_application(&apply),
        };
        // The applicant does not repeat what was answered.
        self.own.store.expedite();
        let answer = self.own.commit(answer).map_err(|error| {
            warn!(%error, "an application was not stored; the applicant will try again");
            Refusal::Busy
        })?;
        if complete.is_some() {
            self.tell_change();
        }
        Ok(answer)
    }
}
