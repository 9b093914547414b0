//! Ending the enrolments of somebody who is erased.

use knackmesh_protocol::{id::NodeId, key::PublicKey, limits::OWN_ENROLMENTS_MAX};

use super::{Record, STUDENTS, Stage, key_of};
use crate::{
    api::{Error, privacy::ErasedMember},
    clock::now,
    open_home::OpenHome,
    store::{events::EventKind, records},
};

impl OpenHome {
    /// Returns the pickups of the courses that she has passed.
    pub(crate) fn forget_student(
        &mut self,
        student: &NodeId,
        courses: &[PublicKey],
    ) -> Result<Vec<u64>, Error> {
        let mut pickups = Vec::new();
        for key in courses.iter().take(OWN_ENROLMENTS_MAX).map(|course| key_of(student, course)) {
            if let Some(record) = self.store.get(&STUDENTS.at(&key))? {
                pickups.extend(self.forget_enrolment(&key, record)?);
            }
        }
        Ok(pickups)
    }

    /// The same for a member of the hub.
    pub(crate) fn forget_enrolled_member(&mut self, member: &ErasedMember) -> Result<Vec<u64>, Error> {
        let mut pickups = Vec::new();
        for (key, record) in self.store.settings_under(STUDENTS)? {
            let is_hers = match (record.party, &record.stage) {
                (Some(party), _) => party == member.party,
                (None, Stage::Open { email, .. }) => member.addresses.contains(email),
                (None, _) => false,
            };
            if is_hers {
                pickups.extend(self.forget_enrolment(&key, record)?);
            }
        }
        Ok(pickups)
    }

    pub(crate) fn note_student_party(
        &self,
        student: &NodeId,
        course: &PublicKey,
        party: u64,
    ) -> Result<(), Error> {
        let row = STUDENTS.at(key_of(student, course));
        if let Some(record) = self.store.get(&row)?.filter(|record| record.party != Some(party)) {
            self.store.set_muted(&row, &Record { party: Some(party), ..record })?;
        }
        Ok(())
    }

    /// The record stays without a name, or a request that is still on its way would enrol her again.
    fn forget_enrolment(&mut self, key: &str, record: Record) -> Result<Option<u64>, Error> {
        if record.result().is_none() {
            self.store.record_event(EventKind::EnrolmentCancelled, record.event(key))?;
            self.store.put(records::OPEN_ENROLMENTS, &self.open_enrolments()?.saturating_sub(1))?;
            self.erasures.has_stale_copies = true;
        }
        self.forget_result_notice(key)?;
        let pickup = record.pickup();
        self.store.put(
            &STUDENTS.at(key),
            &Record { changed: now(), stage: Stage::Declined, party: None, ..record },
        )?;
        Ok(pickup)
    }
}
