//! Consents to a survey or a staff map that arrive from the network.

use knackmesh_protocol::{
    limits::LETTER_DELIVERY_MS,
    peer::Contact,
    request::TypedRequest,
    signed::Signed,
    staff_map::{Receipt, StaffConsent},
    time::Timestamp,
    workforce::Survey,
};

use crate::{runtime::Node, store::StoreError};

impl Node {
    pub(crate) fn answer_staff_consent(&mut self, from: &Contact, consent: StaffConsent) -> Vec<u8> {
        let receipt = match self.is_barred() && consent.until.is_some() {
            true => Ok(Receipt::Unavailable),
            false => self.own.record_staff_consent(&from.node, consent),
        };
        let receipt = self.own.commit(receipt).unwrap_or_else(|error| {
            tracing::warn!(%error, "a consent to the staff map was not saved");
            Receipt::Unavailable
        });
        StaffConsent::response(Ok(receipt))
    }

    /// Takes in an employee's consent to a survey of this home, or its end.
    pub(crate) fn surveyed(&mut self, survey: &Signed<Survey>, at: Timestamp) {
        let store = &self.own.store;
        let keep = || -> Result<(), StoreError> {
            let body = survey.body();
            let is_asked = store.own_surveys()?.iter().any(|own| own.organisation == *body.organisation());
            // A consent that comes after its end was signed counts for nothing; until then the end is remembered.
            let until = if body.is_leave() { at.plus_ms(LETTER_DELIVERY_MS) } else { body.expires() };
            if is_asked && until > at {
                store.teams.survey(survey, until)?;
            }
            store.flush()
        };
        if let Err(error) = keep() {
            tracing::warn!(%error, "a survey consent was not saved");
            self.own.store.undo();
        }
    }
}
