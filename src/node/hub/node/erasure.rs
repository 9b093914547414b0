//! Erasure between a hub, its workspaces and its members: what the hub passes on, and the answer to `forget`.

use knackmesh_protocol::{
    forget::{Forget, Forgotten},
    hub::{
        cases::Outcome,
        moderation::{Matter, Measure, MemberRecord, Ruled, Ruling},
        request::{Denial, Response, Stored},
        sealed::Body,
    },
    id::{Id, NodeId},
    key::PublicKey,
    peer::Index,
    request::Request,
};
use tracing::warn;

use super::operation::by_command;
use crate::{api::Error, clock::now, runtime::Node, workspace::erased_members::Lookup};

fn busy(error: &Error) -> Response {
    warn!(%error, "a member's erasure did not reach the workspaces; she will repeat it");
    Response::Denied(Denial::Busy)
}

#[knackmesh_macros::operations]
impl Node {
    /// Records a ruling. An erasure is first passed on to the workspaces, since it deletes her means of asking them.
    pub(super) fn record_ruling(&mut self, ruling: &Ruling) -> Result<Ruled, Error> {
        let Measure::Erase(view) = ruling.measure else {
            return Ok(self.moderate(|hub, table| hub.rule(table, now(), ruling))??);
        };
        let is_known = self.pass_erasure_on(view, None)?;
        let ruled = self.moderate(|hub, table| hub.rule(table, now(), ruling)).and_then(|ruled| Ok(ruled?));
        if is_known && ruled.is_err() {
            let cancelled = self.own.cancel_passed_erasure(&view);
            self.own.commit(cancelled)?;
        }
        if ruled.is_ok()
            && let Err(error) = self.decline_licence_checks(view, &ruling.by)
        {
            warn!(%error, "an erased member's licence request stays until it is decided or expires");
        }
        self.doorbell.note_erasure();
        ruled
    }

    fn member_record(&mut self, view: PublicKey) -> Result<Option<MemberRecord>, Error> {
        self.moderate(|hub, table| hub.member(table, &view))
    }

    /// Returns whether the hub knows her.
    fn pass_erasure_on(&mut self, view: PublicKey, own_request: Option<Id>) -> Result<bool, Error> {
        let member = self.member_record(view)?;
        let Some((member, server)) = member.zip(self.hub_server.as_ref()) else { return Ok(false) };
        let passed = self.own.pass_erasure_on(&member, own_request, |node| server.hub.party_at(node, &view));
        self.own.commit(passed)?;
        Ok(true)
    }

    /// Answers the action `erase`.
    pub(super) fn answer_erase(&mut self, view: PublicKey, holder: Id) -> Response {
        let passed = self.pass_erasure_on(view, Some(holder));
        self.doorbell.note_erasure();
        passed.map_or_else(|error| busy(&error), |_| Response::Done)
    }

    /// Answers the action `issuers`.
    pub(super) fn answer_issuers(&mut self, view: PublicKey) -> Response {
        if self.own.lookup_of(&view).is_none() {
            let member = self.member_record(view);
            if let Err(error) =
                member.and_then(|member| member.map_or(Ok(()), |one| self.own.begin_lookup(&one)))
            {
                return busy(&error);
            }
            self.doorbell.note_erasure();
        }
        let nobody = Response::Issuers { found: Vec::new(), complete: true };
        self.own.lookup_of(&view).map_or(nobody, Lookup::response)
    }

    /// A decision deletes the name, number and photo.
    fn decline_licence_checks(&mut self, view: PublicKey, by: &str) -> Result<(), Error> {
        let mut cases = self.moderate(|hub, table| hub.open_cases(table))?;
        cases.retain(|case| case.matter == Matter::Licence && case.sender == Some(view));
        for case in cases {
            let decline = by_command(Measure::Close(Outcome::LicenceDeclined, None));
            let ruling = Ruling { by: by.to_owned(), case: Some(case.number), ..decline };
            self.moderate(|hub, table| hub.rule(table, now(), &ruling))??;
        }
        Ok(())
    }

    /// Those of `views` that are withdrawn and not published again, with their ceilings.
    #[operation(tuple, Computer, Internal)]
    pub(crate) fn find_withdrawn(&self, views: &[PublicKey]) -> Vec<(PublicKey, u64)> {
        let table = self.own.store.mailboxes();
        let stored = |view: &PublicKey| match &self.hub_server {
            Some(server) => server.hub.withdrawn_up_to(&table, view).unwrap_or(Some(0)),
            None => Some(0),
        };
        let all =
            views.iter().filter_map(|view| Some((*view, self.withdrawn_ceiling(view).max(stored(view)?))));
        all.filter(|(view, ceiling)| *ceiling > 0 && self.shelf.summary(view).is_none()).collect()
    }

    /// `sender` has sealed the request. It is her pseudonym at an employer, and the key of her DID at a school.
    pub(super) fn answer_forget(&mut self, request: &Forget, sender: PublicKey) -> Forgotten {
        if crate::system::is_browser() {
            return Forgotten::Done;
        }
        let own = &mut self.own;
        let done = own.forget_holder(&sender, &request.courses).and_then(|()| Ok(own.erase_leaver(sender)?));
        match own.commit(done) {
            Ok(()) => Forgotten::Done,
            Err(error) => {
                warn!(%error, "an erasure request was not carried out; its sender will repeat it");
                Forgotten::Unavailable
            }
        }
    }

    /// A hosted school or sponsor knows a member by her DID, and her hub by her pseudonym. The number of her party is what both have.
    pub(super) fn note_party(&mut self, stored: &Stored) {
        if crate::system::is_browser() || self.host.is_none() {
            return;
        }
        let Some(message) = self.own.node_keys().find_map(|key| stored.message.open(key).ok()) else {
            return;
        };
        let Body::Request(request) = &message.body else { return };
        let from = NodeId::of(&message.from);
        let noted = match Request::decode(request) {
            Ok(Request::Enrol(asked)) if !asked.cancels => {
                self.own.note_student_party(&from, &asked.course, stored.party)
            }
            Ok(Request::Reissue(asked)) => {
                self.own.note_holder_party(&asked, &message.from.did(), stored.party)
            }
            Ok(Request::Team(exchange)) => {
                self.own.note_applicant_party(exchange.contract, &from, stored.party).map_err(Error::from)
            }
            _ => return,
        };
        if let Err(error) = self.own.commit(noted) {
            warn!(%error, "an erasure by the operator may miss a student or an applicant");
        }
    }
}
