//! The owner's enrolments in courses.

use knackmesh_protocol::limits::OWN_ENROLMENTS_MAX;

use crate::{
    api::{
        Code, Error, Exit,
        jobs::enrolments::{ChangeEnrolment, Enrolment, EnrolmentState},
    },
    issuer::pickups::recipient,
    open_home::OpenHome,
    store::records::{self, Key},
};

/// Oldest first.
const SETTING: Key<Vec<Enrolment>> = records::ENROLMENTS.of();

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = ListEnrolments)]
    pub(crate) fn enrolments(&self) -> Result<Vec<Enrolment>, Error> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    /// Checks and keeps a new enrolment, in place of one in the same course that has ended.
    ///
    /// A second enrolment in a course that still waits for its result changes nothing.
    #[operation(tuple)]
    pub(crate) fn add_enrolment(&self, mut new: Enrolment) -> Result<(), Error> {
        self.require_unbarred(&new.school, new.school_name.as_deref())?;
        (new.request.name, new.request.email) = recipient(&new.request.name, &new.request.email)?;
        let is_active = |one: &Enrolment| {
            matches!(one.state, EnrolmentState::Sent | EnrolmentState::Enrolled | EnrolmentState::Passed)
        };
        let mut all = self.enrolments()?;
        all.retain(|one| one.request.course != new.request.course || is_active(one));
        if all.iter().any(|one| one.request.course == new.request.course) {
            return Ok(());
        }
        if all.len() >= OWN_ENROLMENTS_MAX {
            let ended = all.iter().position(|one| !is_active(one)).ok_or_else(|| {
                let message = format!("you are enrolled in {OWN_ENROLMENTS_MAX} courses");
                Error::new(Exit::Refused, message, "cancel one of them").with_code(Code::ENROLMENTS_FULL)
            })?;
            all.remove(ended);
        }
        all.push(new);
        Ok(self.store.put(SETTING, &all)?)
    }

    pub(crate) fn change_enrolment(
        &self,
        ChangeEnrolment { course, from, to }: ChangeEnrolment,
    ) -> Result<(), Error> {
        let mut all = self.enrolments()?;
        let Some(at) = all.iter().position(|one| one.request.course == course && one.state == from) else {
            return Ok(());
        };
        all.splice(at..=at, to);
        Ok(self.store.put(SETTING, &all)?)
    }
}
