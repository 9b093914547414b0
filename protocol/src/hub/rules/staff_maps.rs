//! A hub's part in staff maps: it reminds employees of a consent's end, and reads status tickets for employers.
//!
//! Specification: `spec/staff-map.md`.

use std::{cmp::Reverse, collections::BTreeMap};

use super::{Failure, Hub, MailEvent, Result, mail, mirror, require};
use crate::{
    credential::status::hosted_at,
    hub::{
        mirror::verify_copy,
        request::{Denial, Response},
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::{
        STAFF_CONSENT_WARNING_MS, STAFF_MAPS_JOINED_MAX, STATUS_LIST_BYTES_MAX, STATUS_TICKETS_MAX,
        STATUS_TICKETS_READ_BYTES_MAX,
    },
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
        let opened = Vec::from_iter(tickets.iter().map(|ticket| ticket.open(&self.node).unwrap_or_default()));
        let known = self.read_entries(storage, opened.iter().flatten())?;
        let is_revoked = |entries: &Vec<(String, u64)>| {
            let bits = Vec::from_iter(
                entries.iter().map(|(url, index)| known.get(&(url.as_str(), *index)).copied()),
            );
            // One set bit decides. Otherwise every list must be known.
            if bits.contains(&Some(true)) { Some(true) } else { bits.into_iter().min().flatten() }
        };
        let revoked = Vec::from_iter(opened.iter().map(is_revoked));
        let positions = |wanted| (0..revoked.len()).filter(|at| revoked[*at] == Some(wanted)).collect();
        Ok(Response::Tickets { revoked: positions(true), valid: positions(false) })
    }

    /// The known ones among these status entries. Each list is read once, and the most used first.
    fn read_entries<'a>(
        &self,
        storage: &dyn Storage,
        entries: impl Iterator<Item = &'a (String, u64)>,
    ) -> Result<BTreeMap<(&'a str, u64), bool>> {
        let mut lists = BTreeMap::<&str, Vec<u64>>::new();
        entries.for_each(|(url, index)| lists.entry(url).or_default().push(*index));
        let mut lists = Vec::from_iter(lists);
        lists.sort_by_key(|(_, indexes)| Reverse(indexes.len()));
        let (mut known, mut read_bytes) = (BTreeMap::new(), 0);
        for (url, indexes) in lists {
            if read_bytes >= STATUS_TICKETS_READ_BYTES_MAX {
                break;
            }
            let Some(text) = self.list_at(storage, url)? else { continue };
            // A list may have been refused for its size, after it was decompressed.
            let (bits, bytes) = verify_copy(&text, url)
                .map_or((Vec::new(), STATUS_LIST_BYTES_MAX), |list| list.are_set(&indexes));
            read_bytes += bytes;
            known.extend(indexes.into_iter().zip(bits).filter_map(|(index, bit)| Some(((url, index), bit?))));
        }
        Ok(known)
    }

    fn list_at(&self, storage: &dyn Storage, url: &str) -> Result<Option<String>> {
        let Some((_, folder, name)) = hosted_at(url) else { return Ok(None) };
        match self.status_list(storage, folder, name)? {
            None => mirror::text(storage, Id::of(url.as_bytes())),
            own => Ok(own),
        }
    }
}
