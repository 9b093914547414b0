//! Applications that arrive for the home's postings.

use knackmesh_protocol::{
    application::{Applied, Apply, Complete},
    message::Refusal,
    peer::Contact,
    request::TypedRequest,
};
use tracing::warn;

use crate::{
    api::{Error, jobs::enrolments::ChangeEnrolment},
    clock::now,
    runtime::Node,
};

#[knackmesh_macros::operations]
impl Node {
    /// The response to an application.
    pub(crate) fn application(
        &mut self,
        from: &Contact,
        apply: &Apply,
        complete: Option<&Complete>,
    ) -> Vec<u8> {
        Apply::response(self.applied(from, apply, complete))
    }

    fn applied(
        &mut self,
        from: &Contact,
        apply: &Apply,
        complete: Option<&Complete>,
    ) -> Result<Applied, Refusal> {
        self.peer.take_turn(now(), from)?;
        // Otherwise anybody could apply with somebody else's summary.
        let summary = apply.summary.body();
        if *summary.reach().node() != from.node && from.node.key() != Some(summary.view()) {
            return Err(Refusal::Malformed);
        }
        let answer = match complete {
            Some(complete) => self.own.take_application(complete),
            None => self.own.answer_application(apply),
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

    #[operation(WithoutIndex)]
    fn change_enrolment(&mut self, params: ChangeEnrolment) -> Result<(), Error> {
        self.own.change_enrolment(params).inspect(|()| self.tell_change())
    }
}
