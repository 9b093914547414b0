//! A school's or an issuer's part when somebody erases her account: her enrolments and check links end, and a person
//! decides about her entry in the register, which the issuer may be obliged to keep.

use knackmesh_protocol::{
    forget::holder_tag,
    id::NodeId,
    key::{Did, PublicKey},
    limits::REISSUE_CREDENTIALS_MAX,
    reissue::Reissue,
};

use crate::{
    api::{
        Error,
        privacy::{ErasedMember, RegisterMatch},
        workspace::Concerned,
    },
    open_home::OpenHome,
    store::{
        events::{EventData, EventKind},
        pickups::PickupRecord,
        records::{ERASURE_REQUESTS, HOLDER_PARTIES},
    },
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// For the holder of a DID, whose control of it the transport has checked. The caller commits.
    pub(crate) fn forget_holder(&mut self, holder: &PublicKey, courses: &[PublicKey]) -> Result<(), Error> {
        let did = holder.did();
        let mut records = self.store.pickups().of_holder(&did)?;
        for number in self.forget_student(&NodeId::of(holder), courses)? {
            records.extend(self.store.pickups().get(number)?.filter(|record| record.collected.is_none()));
        }
        records.into_iter().try_for_each(|record| self.request_register_erasure(&record))
    }

    /// For a member whose erasure the hub has passed on. The caller commits.
    pub(crate) fn forget_member_as_issuer(&mut self, member: &ErasedMember) -> Result<(), Error> {
        let mut records = self.pickups_to(&member.addresses)?;
        if let Some(tag) = member.own_request {
            // Another account with the same address may hold the others.
            records.retain(|record| {
                record.collected.as_ref().is_none_or(|one| holder_tag(&member.view, &one.holder) == tag)
            });
            return records.iter().try_for_each(|record| self.request_register_erasure(record));
        }
        let mut numbers = self.forget_enrolled_member(member)?;
        let held = self.store.settings_under(HOLDER_PARTIES)?.into_iter();
        numbers.extend(
            held.filter(|(_, party)| *party == member.party).filter_map(|(key, _)| key.parse::<u64>().ok()),
        );
        for number in numbers {
            records.extend(self.store.pickups().get(number)?);
        }
        records.into_iter().try_for_each(|record| self.request_register_erasure(&record))
    }

    #[operation(tuple, Computer, Internal)]
    pub(crate) fn find_in_register(&self, addresses: &[String]) -> Result<Option<RegisterMatch>, Error> {
        let records = self.pickups_to(addresses)?;
        let is_collected = records.iter().any(|record| record.collected.is_some());
        Ok((!records.is_empty()).then(|| RegisterMatch { issuer: self.identity.root.did(), is_collected }))
    }

    fn pickups_to(&self, addresses: &[String]) -> Result<Vec<PickupRecord>, Error> {
        let mut records = Vec::new();
        for address in addresses {
            records.extend(self.store.pickups().of_address(address)?);
        }
        Ok(records)
    }

    /// Remembers under which number the hub brings a holder's requests: her account may have another address than the register.
    pub(crate) fn note_holder_party(&self, request: &Reissue, holder: &Did, party: u64) -> Result<(), Error> {
        for held in request.held.iter().take(REISSUE_CREDENTIALS_MAX) {
            let Some(record) = self.store.pickups().of_credential(&held.id)? else { continue };
            let row = HOLDER_PARTIES.at(record.number);
            if record.collected.is_some_and(|one| one.holder == *holder)
                && self.store.get(&row)? != Some(party)
            {
                self.store.set_muted(&row, &party)?;
            }
        }
        Ok(())
    }

    /// Nothing is revoked: her paper stays true. One that she has handed on to another account of hers is left alone.
    fn request_register_erasure(&mut self, record: &PickupRecord) -> Result<(), Error> {
        let (number, is_erased) = (record.number, record.name == format!("#{}", record.number));
        if record.is_released() || is_erased || self.is_erasure_requested(number)? {
            return Ok(());
        }
        if let Some(share) = self.check_share(record)? {
            self.end_own_share(share)?;
        }
        self.store.mails().remove(number)?;
        self.store.pickups().note_update_mailed(number)?;
        self.store.put(&ERASURE_REQUESTS.at(number), &true)?;
        self.erasures.has_stale_copies = true;
        Ok(self.store.record_event(EventKind::CertificateErasureRequested, EventData::of_pickup(number))?)
    }

    /// Whether a pickup's person has asked for erasure. It then gets no check link unless somebody makes one by hand.
    pub(super) fn is_erasure_requested(&self, number: u64) -> Result<bool, Error> {
        Ok(self.store.has(&ERASURE_REQUESTS.at(number))?)
    }

    /// The pickups whose people have asked for erasure, and about which the issuer has not decided.
    #[operation(name = ListErasureRequests, Computer, role = Issuer)]
    pub(crate) fn register_erasure_requests(&self) -> Result<Vec<u64>, Error> {
        let all = self.store.settings_under(ERASURE_REQUESTS)?.into_iter();
        Ok(all.filter(|(_, waits)| *waits).filter_map(|(number, _)| number.parse().ok()).collect())
    }

    #[operation(Computer, role = Issuer, logs = "recipient-kept")]
    pub(crate) fn keep_register_entry(&mut self, number: u64) -> Result<(), Error> {
        self.concerns(Concerned::Recipient(number));
        if self.is_erasure_requested(number)? {
            if self.oversight_of(&self.pickup_record(number)?)?.is_some() {
                self.require_owner()?;
            }
            self.store.put(&ERASURE_REQUESTS.at(number), &false)?;
        }
        Ok(())
    }
}
