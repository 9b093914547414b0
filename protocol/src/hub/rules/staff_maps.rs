//! A hub's part in staff maps: it reminds employees of a consent's end, and reads status tickets for employers.
//!
//! Specification: `spec/staff-map.md`.

use std::collections::BTreeMap;

use super::{Failure, Hub, MailEvent, Result, mail, mirror, require};
use crate::{
    credential::status::{StatusList, hosted_at},
    hub::{
        mirror::verify_copy,
        request::{Denial, Response},
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::{STAFF_CONSENT_WARNING_MS, STAFF_MAPS_JOINED_MAX, STATUS_TICKETS_MAX},
    staff_map::StatusTicket,
    time::Timestamp,
};

/// A member who is here during a warning period sees the warning on her screen, and gets no e-mail for it.
pub(super) fn set_reminders(
    storage: &mut dyn Storage,
    now: Timestamp,
    view: &PublicKey,
    ends: &[Timestamp],
) -> Result<(), Failure> {
    require(ends.len() <= STAFF_MAPS_JOINED_MAX, Denial::Illegal)?;
    for number in 0..STAFF_MAPS_JOINED_MAX {
        let slot = format!("staff consent {number}");
        match ends.get(number).map(|end| (*end, end.minus_ms(STAFF_CONSENT_WARNING_MS))) {
            Some((end, due)) if now < due => {
                mail::queue(storage, due, view, &slot, MailEvent::StaffConsentEnds(end))?;
            }
            _ => mail::cancel(storage, view, &slot)?,
        }
    }
    Ok(())
}

impl Hub {
    pub(super) fn read_tickets(
        &self,
        storage: &dyn Storage,
        signer: &PublicKey,
        tickets: &[StatusTicket],
    ) -> Result<Response, Failure> {
        self.require_owner(storage, signer)?;
        require(tickets.len() <= STATUS_TICKETS_MAX, Denial::Illegal)?;
        let (mut lists, mut revoked) = (BTreeMap::<String, Option<StatusList>>::new(), Vec::new());
        for ticket in tickets {
            let mut bits = Vec::new();
            for (url, index) in ticket.open(&self.node).unwrap_or_default() {
                let list = lists.remove(&url).map_or_else(|| self.list_at(storage, &url), Ok)?;
                bits.push(list.as_ref().and_then(|list| list.is_set(index)));
                lists.insert(url, list);
            }
            // One set bit decides. Otherwise every list must be known.
            revoked.push(if bits.contains(&Some(true)) {
                Some(true)
            } else {
                bits.into_iter().min().flatten()
            });
        }
        let positions = |wanted| (0..revoked.len()).filter(|at| revoked[*at] == Some(wanted)).collect();
        Ok(Response::Tickets { revoked: positions(true), valid: positions(false) })
    }

    fn list_at(&self, storage: &dyn Storage, url: &str) -> Result<Option<StatusList>> {
        let Some((_, folder, name)) = hosted_at(url) else { return Ok(None) };
        let text = match self.status_list(storage, folder, name)? {
            None => mirror::text(storage, Id::of(url.as_bytes()))?,
            own => own,
        };
        Ok(text.and_then(|text| verify_copy(&text, url)))
    }
}
