//! The requests `pickup` and `enrol`: another node collects a credential, or enrols for one.

use knackmesh_protocol::{
    enrolment::{Enrol, Progress},
    message::{Refusal, Response},
    peer::Contact,
    pickup::{Collect, Handover},
    request::TypedRequest,
};
use tracing::warn;

use crate::{clock::now, runtime::Node, store::pickups::Stage};

impl Node {
    /// Answers within the rate limit of collecting, so that a class's other requests cannot use it up.
    pub(crate) fn answer_pickup_attempt(&mut self, from: &Contact, bytes: &[u8]) -> Vec<u8> {
        if !self.asking.pickup_attempts.admits(from, now()) {
            self.asking.pickups_refused += 1;
            return Response::Refused(Refusal::Busy).encode();
        }
        let request = Collect::from_request(bytes);
        let stage = |node: &Node| {
            let record = node.own.store.pickups().of_secret(&request.as_ref()?.0.body().secret);
            record.ok().flatten().map(|record| record.stage)
        };
        let before = stage(self);
        let response = request.as_ref().and_then(|request| self.answer_pickup(request));
        if (before, stage(self)) != (Some(Stage::Waiting), Some(Stage::Collected)) {
            self.asking.pickup_attempts.charge(from, now());
        }
        response.unwrap_or_else(|| Response::Refused(Refusal::Malformed).encode())
    }

    pub(crate) fn answer_enrolment(&mut self, from: &Contact, request: &Enrol) -> Vec<u8> {
        let progress = self.own.answer_enrolment(&from.node, request);
        let progress = self.own.commit(progress).unwrap_or_else(|error| {
            warn!(%error, hint = error.hint, "an enrolment could not be recorded");
            Progress::Unavailable
        });
        Enrol::response(Ok(progress))
    }

    /// `None` for a claim that was made for another node.
    pub(crate) fn answer_pickup(&mut self, request: &Collect) -> Option<Vec<u8>> {
        let claim = request.0.body();
        if self.own.node_keys().all(|key| key.public() != claim.node) {
            return None;
        }
        let handover = self.own.answer_claim(claim);
        let handover = self.own.commit(handover).unwrap_or_else(|error| {
            warn!(%error, hint = error.hint, "a certificate could not be issued to the person who collects it");
            Handover::Unavailable
        });
        Some(Collect::response(Ok(handover)))
    }
}
