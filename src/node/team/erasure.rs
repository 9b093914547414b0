//! Erasing an application for a seat: at the sponsor, and in the applicant's own home.

use knackmesh_protocol::{
    credential::presentation,
    id::{Id, NodeId},
    inquiry::Inquiry,
    key::PublicKey,
    team::{Held, Part},
};

use super::sponsorship::{SETTING, Sponsorship, is_running};
use crate::{
    api::privacy::ErasedMember,
    clock::now,
    open_home::OpenHome,
    store::{
        StoreError,
        events::{EventData, EventKind},
    },
};

fn is_presentation_of(part: &Part, holder: PublicKey) -> bool {
    let Part::Presentation(text) = part else { return false };
    presentation::credentials(text)
        .is_ok_and(|all| all.iter().any(|one| one.subject() == Some(&holder.did())))
}

impl OpenHome {
    /// The newest request from a sponsor, with its number. It names the sponsor's node and its host.
    pub(super) fn request_from(&self, sponsor: PublicKey) -> Result<Option<(u64, Inquiry)>, StoreError> {
        let threads = self.store.inquiries.all(false)?.into_iter();
        let newest =
            threads.filter(|(_, one)| one.inquiry.body().seeker() == sponsor).max_by_key(|one| one.0);
        Ok(newest.map(|(number, thread)| (number, thread.inquiry.body().clone())))
    }

    pub(super) fn forget_contract(&mut self, contract: Id) -> Result<(), StoreError> {
        self.untold.insert(contract);
        self.store.expedite();
        self.store.remove(&SETTING.at(contract))?;
        self.store.teams.forget(contract)
    }

    /// Deletes the running contracts of a sponsor whom the owner asks for erasure.
    pub(crate) fn leave_contracts_of(&mut self, sponsor: PublicKey) -> Result<(), StoreError> {
        for (contract, _) in self.store.teams.all()? {
            if self.sponsor_of(contract)? == Some(sponsor)
                && self.held(contract)?.as_ref().is_some_and(is_running)
            {
                self.forget_contract(contract)?;
            }
        }
        Ok(())
    }

    /// Erases a person from the owner's contracts, including those under a replaced key. Returns whether she was in any.
    pub(crate) fn erase_from_contracts(&mut self, holder: PublicKey) -> Result<bool, StoreError> {
        let mut has_erased = false;
        for (contract, _) in self.store.teams.all()? {
            if self.sponsor_of(contract)?.is_some_and(|key| self.root_for(key).public() == key)
                && let Some(held) = self.held(contract)?
                && held.joins().any(|join| join.body().member() == holder)
            {
                self.erase_applicant(&held, holder)?;
                has_erased = true;
            }
        }
        Ok(has_erased)
    }

    /// The same for a member of this workspace's hub, which knows her party and her node, and not her DID.
    ///
    /// She only states her node, so it counts just for applications from before parties were noted.
    pub(crate) fn erase_member_from_contracts(&mut self, member: &ErasedMember) -> Result<bool, StoreError> {
        let mut has_erased = false;
        for (contract, _) in self.store.teams.all()? {
            let Sponsorship { parties, applicants, .. } = self.sponsorship(contract)?;
            let mut holders =
                Vec::from_iter(parties.iter().filter(|one| one.0 == member.party).map(|one| one.1));
            // After a restore, one node may have brought the joins of several members.
            let brought =
                Vec::from_iter(applicants.iter().filter(|one| member.node.as_ref() == Some(&one.0)));
            if let [(_, holder)] = brought[..]
                && parties.iter().all(|one| one.1 != *holder)
            {
                holders.push(*holder);
            }
            for holder in holders {
                has_erased |= self.erase_from_contracts(holder)?;
            }
        }
        Ok(has_erased)
    }

    /// After a restore, one node may have brought the joins of several members. None of them is then taken for its own.
    pub(crate) fn note_applicant_party(
        &self,
        contract: Id,
        from: &NodeId,
        party: u64,
    ) -> Result<(), StoreError> {
        self.change_sponsorship(contract, |own| {
            let keys = Vec::from_iter(own.applicants.iter().filter(|one| one.0 == *from).map(|one| one.1));
            if let [holder] = keys[..] {
                own.parties.retain(|one| one.1 != holder);
                own.parties.insert((party, holder));
            }
        })
    }

    /// Her seat becomes vacant. If she was awarded, the statements on which all awards rest remain.
    pub(super) fn erase_applicant(&mut self, held: &Held, holder: PublicKey) -> Result<(), StoreError> {
        let contract = held.contract().id();
        let is_awarded = held.standing(now()).outcomes.iter().any(|due| due.to == holder);
        let is_hers = |part: &&Part| match part {
            Part::Join(join) => !is_awarded && join.body().member() == holder,
            Part::Agree(agree) => !is_awarded && agree.body().member == holder,
            _ => is_presentation_of(part, holder),
        };
        let erased = Vec::from_iter(self.store.teams.parts(contract)?.iter().filter(is_hers).map(Part::id));
        erased.iter().try_for_each(|id| self.store.teams.drop_part(contract, *id))?;
        if !erased.is_empty() {
            let data = EventData { project: Some(contract.short()), ..EventData::default() };
            self.store.record_event(EventKind::ProjectApplicantErased, data)?;
        }

        let mut sponsorship = self.sponsorship(contract)?;
        let before = Vec::from_iter(held.roster().into_iter().flat_map(|roster| roster.body().joins()));
        let after = Vec::from_iter(before.iter().map(|join| join.filter(|id| !erased.contains(id))));
        if after != before
            && is_running(held)
            && held.contract().body().sponsor() == self.identity.root.public()
            && let Some(roster) = self.next_roster(held, after)?
        {
            self.store.teams.add(contract, &roster)?;
            sponsorship.vacated = Some(roster.id());
        }
        sponsorship.erased.extend(erased);
        sponsorship.applicants.retain(|(_, key)| is_awarded || *key != holder);
        sponsorship.parties.retain(|(_, key)| *key != holder);
        if let Some(mut team) = self.store.teams.get(contract)?.filter(|_| sponsorship.is_private) {
            team.nodes.retain(|node| sponsorship.applicants.iter().any(|(known, _)| known == node));
            self.store.teams.put(contract, &team)?;
        }
        self.untold.insert(contract);
        self.store.expedite();
        self.change_sponsorship(contract, |own| *own = sponsorship)
    }

    /// Leaves out what was erased. A second application has the same join, and differs by its presentation.
    pub(super) fn drop_erased(&self, contract: Id, parts: &mut Vec<&Part>) -> Result<(), StoreError> {
        let sponsorship = self.sponsorship(contract)?;
        let is_new = |part: &Part| !sponsorship.erased.contains(&part.id());
        let offered = parts.clone();
        parts.retain(|part| match part {
            Part::Join(_) | Part::Presentation(_) if sponsorship.is_private && sponsorship.is_closed => false,
            Part::Join(join) if !is_new(part) => {
                offered.iter().any(|other| is_new(other) && is_presentation_of(other, join.body().member()))
            }
            _ => is_new(part),
        });
        Ok(())
    }
}
