//! The check link of a pickup: a second credential that names the person, behind a link, with the status of the pickup.
//!
//! It is bound to no DID, so it exists before anybody collects and proves nothing in a presentation.

use knackmesh_protocol::{credential::status::Purpose, limits::SHARE_TTL_MAX_MS, share::ControlKey};

use super::{issuance::Extras, pickups::order};
use crate::{
    api::{Error, issuer::pickup::link_barred, share::CheckLink},
    clock::{now, zone},
    open_home::{OpenHome, random_id},
    share::link_of,
    store::{
        Mark, Place,
        pickups::{PickupRecord, Stage},
        records,
        shares::{Replaced, ShareRecord},
    },
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Gives pickups a link that have none. With `renew`, it replaces one that was ended.
    #[operation(Computer, role = Issuer)]
    pub(crate) fn add_check_links(&mut self, numbers: &[u64], renew: bool) -> Result<(), Error> {
        for number in numbers {
            let mut record = self.pickup_record(*number)?;
            if renew && self.check_share(&record)?.is_some_and(|share| share.is_barred) {
                return Err(link_barred());
            }
            if renew {
                self.store.remove(&records::ERASURE_REQUESTS.at(number))?;
            }
            let is_due = self.check_share(&record)?.is_none_or(|share| renew && share.text.is_none());
            if is_due && self.new_check_link(&mut record)? {
                self.store.pickups().put(&mut record)?;
            }
        }
        Ok(())
    }

    /// Ends the pickup's link and makes another, if the home has a site and no hub's operator has switched that link off.
    /// The caller stores the record.
    pub(super) fn new_check_link(&mut self, record: &mut PickupRecord) -> Result<bool, Error> {
        match self.check_share(record)? {
            Some(earlier) if earlier.is_barred => return Ok(false),
            Some(earlier) => self.end_own_share(earlier)?,
            None => {}
        }
        let is_over = record.stage == Stage::Revoked
            || record.valid_until.is_some_and(|until| until <= now())
            || self.is_erasure_requested(record.number)?;
        let (Ok(site), false) = (self.share_site()?, is_over) else { return Ok(false) };
        let (suspension, None) = (
            self.pickup_mark(record, &Purpose::Suspension)?,
            self.pickup_mark(record, &Purpose::Revocation)?,
        ) else {
            return Ok(false);
        };
        let control = ControlKey::new(random_id()?);
        let extras = self.link_extras(record, Some(site.status_url.clone()))?;
        let order = order(record, self.identity.root.did());
        let (text, place) = self.issue_to_name(&order, &extras, &control.key().to_string(), None)?;
        self.store.issued.set_mark(&Purpose::Suspension, place, suspension.as_ref())?;
        let share = self.add_share((control, text), Some(site), now().plus_ms(SHARE_TTL_MAX_MS), None)?;
        if let Some(earlier) = self.check_share(record)? {
            self.store.shares().put(&ShareRecord { successor: Some(share.id()), ..earlier })?;
        }
        record.share = Some(share.id());
        record.places.push(place);
        self.address_check_link(record).map(|()| true)
    }

    /// A link's document states the roll's end. Unlike the holder's credential, it can be replaced without her.
    fn link_extras(&self, record: &PickupRecord, status_url: Option<String>) -> Result<Extras, Error> {
        let roll_end = self.roll_end(record)?.map(|end| zone().ending(end));
        Ok(Extras { roll_end, ..Extras::of(record, status_url) })
    }

    /// Has the pickup's personal link ask for a proof of its present address.
    pub(super) fn address_check_link(&self, record: &PickupRecord) -> Result<(), Error> {
        let recipient = Some(record.email.clone()).filter(|address| !address.is_empty());
        match self.check_share(record)?.filter(|share| share.text.is_some() && share.recipient != recipient) {
            Some(share) => Ok(self.store.shares().put(&ShareRecord {
                recipient,
                is_due: share.hub.is_some(),
                ..share
            })?),
            None => Ok(()),
        }
    }

    /// Puts the record's content behind its link. Earlier documents are revoked unless they `are_true` and have its name.
    /// The caller stores the record.
    pub(super) fn replace_check_link(
        &mut self,
        record: &mut PickupRecord,
        are_true: bool,
        is_renamed: bool,
    ) -> Result<(), Error> {
        let Some(share) = self.check_share(record)?.filter(|share| share.text.is_some()) else {
            return Ok(());
        };
        let suspension = self.pickup_mark(record, &Purpose::Suspension)?;
        let extras = self.link_extras(record, self.check_status_url(record)?)?;
        let (order, number) = (order(record, self.identity.root.did()), share.control.key().to_string());
        let kept = record.places.last().copied().filter(|_| are_true && !is_renamed);
        let (text, place) = self.issue_to_name(&order, &extras, &number, kept)?;
        if !are_true || is_renamed {
            self.mark_check_links(record, &Purpose::Revocation, Some(&Mark { at: now(), reason: None }))?;
            record.places.clear();
        }
        if kept != Some(place) {
            self.store.issued.set_mark(&Purpose::Suspension, place, suspension.as_ref())?;
            record.places.push(place);
        }
        let times = share.replaced.map_or(1, |earlier| earlier.times.wrapping_add(1));
        let (replaced, is_due) = (Some(Replaced { pickup: record.number, times }), share.hub.is_some());
        Ok(self.store.shares().put(&ShareRecord { text: Some(text), replaced, is_due, ..share })?)
    }

    /// Sets or clears the suspension of all that was signed for a pickup, and of what it gives later. The caller commits.
    pub(super) fn suspend_pickup(&mut self, record: &PickupRecord, mark: Option<&Mark>) -> Result<(), Error> {
        let places = self.pickup_places(record)?;
        match mark.filter(|_| places.is_empty()) {
            Some(mark) => self.store.put(&records::SUSPENDED_PICKUPS.at(record.number), mark)?,
            None => self.store.remove(&records::SUSPENDED_PICKUPS.at(record.number))?,
        }
        Ok(places
            .into_iter()
            .try_for_each(|place| self.store.issued.set_mark(&Purpose::Suspension, place, mark))?)
    }

    fn pickup_places(&self, record: &PickupRecord) -> Result<Vec<Place>, Error> {
        let collected = record.collected.as_ref().map(|one| self.store.issued.get(&one.credential));
        let collected = collected.transpose()?.flatten().and_then(|issued| issued.place);
        Ok(record.places.iter().copied().chain(collected).collect())
    }

    /// Deletes why a pickup was suspended or revoked, which is free text about its person. The status stays.
    pub(super) fn erase_reasons(&self, record: &PickupRecord) -> Result<(), Error> {
        for place in self.pickup_places(record)? {
            for purpose in [Purpose::Revocation, Purpose::Suspension] {
                if let Some(Mark { at, reason: Some(_) }) = self.store.issued.mark(&purpose, place)? {
                    self.store.issued.set_mark(&purpose, place, Some(&Mark { at, reason: None }))?;
                }
            }
        }
        Ok(())
    }

    /// The mark of the pickup's credentials, the collected one included.
    pub(super) fn pickup_mark(
        &self,
        record: &PickupRecord,
        purpose: &Purpose,
    ) -> Result<Option<Mark>, Error> {
        let places = self.pickup_places(record)?;
        if places.is_empty() && *purpose == Purpose::Suspension {
            return Ok(self.store.get(&records::SUSPENDED_PICKUPS.at(record.number))?);
        }
        let marks = places.into_iter().map(|place| self.store.issued.mark(purpose, place));
        Ok(marks.filter_map(Result::transpose).next().transpose()?)
    }

    /// Sets or clears the mark of every credential that was behind a link of the pickup.
    pub(super) fn mark_check_links(
        &self,
        record: &PickupRecord,
        purpose: &Purpose,
        mark: Option<&Mark>,
    ) -> Result<(), Error> {
        Ok(record.places.iter().try_for_each(|place| self.store.issued.set_mark(purpose, *place, mark))?)
    }

    /// The link, and the personal one that can end it.
    pub(super) fn check_links(&self, record: &PickupRecord) -> Result<Option<(CheckLink, String)>, Error> {
        let both = |share: ShareRecord| Some((link_of(&share)?, share.control.link(share.site.as_ref()?)));
        Ok(self.check_share(record)?.and_then(both))
    }

    /// Where the lists of the pickup's link are published.
    pub(super) fn check_status_url(&self, record: &PickupRecord) -> Result<Option<String>, Error> {
        let page = record.places.last().map(|place| self.store.issued.page(place.page));
        page.transpose()?.flatten().map(|page| self.current_status_url(page.base)).transpose()
    }

    pub(super) fn check_share(&self, record: &PickupRecord) -> Result<Option<ShareRecord>, Error> {
        Ok(record.share.map(|id| self.store.shares().get(id)).transpose()?.flatten())
    }
}
