//! Awards: the sponsor issues them and tells the team their status, and a member keeps both.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::{Credential, Kind, Known, status::StatusList},
    growth::Gain,
    id::Id,
    signed::Signed,
    team::{Held, Outcome, Part, State, Why},
};

use crate::{
    api::{Error, Standing},
    clock::now,
    issuer::issuance::id_of,
    open_home::OpenHome,
    store::{IssuedRecord, KeptCredential, records},
};

/// What a seat gives, at the level that the sponsor stated, if any.
pub(super) fn gains_of(held: &Held, seat: usize) -> Vec<Gain> {
    let level = held.result().and_then(|result| result.level(seat));
    let mut gains: Vec<Gain> = Vec::new();
    for gain in held.contract().body().seats().get(seat).iter().flat_map(|seat| &seat.gains) {
        let gain = Gain { skill: gain.skill.clone(), level: level.unwrap_or(gain.level) };
        if !gains.contains(&gain) {
            gains.push(gain);
        }
    }
    gains
}

/// The credentials that the member of a seat was awarded for it.
pub(crate) fn awards_for(held: &Held, due: Outcome) -> impl Iterator<Item = &Credential> {
    let gains = gains_of(held, due.seat);
    held.outcomes().filter(move |credential| {
        let states = credential.skills();
        credential.subject() == Some(&due.to.did())
            && !states.is_empty()
            && states.iter().all(|stated| gains.iter().any(|gain| gain.skill == stated.skill))
    })
}

/// How an award stands by the lists that are held; `None` without any.
pub(crate) fn standing_of(held: &Held, award: &Credential) -> Option<Standing> {
    if award.status().is_none() {
        return Some(Standing::NoStatus);
    }
    let proof = held.proof_of(award).filter(|proof| !proof.marks.is_empty())?;
    Some(match proof.fault(now()) {
        Some(Why::Revoked) => Standing::Revoked,
        Some(Why::Suspended) => Standing::Suspended,
        _ => Standing::Good,
    })
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Does what is left to do once a contract is complete: the sponsor awards, and a member takes in what it was awarded.
    pub(crate) fn conclude(&mut self, contract: Id) -> Result<(), Error> {
        let Some(mut held) = self.held(contract)? else { return Ok(()) };
        let (standing, own) = (held.standing(now()), self.identity.root.public());
        if standing.state != State::Complete {
            return Ok(());
        }
        if held.contract().body().sponsor() == own {
            self.award(&mut held, &standing.outcomes)?;
            self.tell_award_statuses(&held)?;
        }
        for due in standing.outcomes.into_iter().filter(|due| due.to == own) {
            for award in awards_for(&held, due) {
                self.keep_award(&held, award)?;
            }
        }
        Ok(())
    }

    /// Signs what is missing, and adds it to `held`.
    fn award(&mut self, held: &mut Held, outcomes: &[Outcome]) -> Result<(), Error> {
        let mut parts = Vec::new();
        if let Some(result) = held.result() {
            parts.push(Part::Finish(Signed::sign(result.finish().clone(), &self.identity.root)));
        }
        for due in outcomes {
            parts.extend(self.endorse(held, *due, &gains_of(held, due.seat))?.into_iter().map(Part::Outcome));
        }
        let contract = held.contract().id();
        let known = self.store.teams.ids(contract)?;
        parts.retain(|part| !known.contains(&part.id()));
        if !parts.is_empty() {
            self.say(contract, &parts)?;
            if let Some(all) = self.held(contract)? {
                *held = all;
            }
        }
        Ok(())
    }

    /// Adds the status lists of the awards that stand otherwise in the register than the team knows.
    fn tell_award_statuses(&mut self, held: &Held) -> Result<(), Error> {
        let mut behind = Vec::new();
        for award in held.outcomes() {
            let known = standing_of(held, award);
            let row = self.issued_row(&id_of(award))?;
            behind.extend(row.filter(|row| known != Some(row.standing) && known != Some(Standing::Revoked)));
        }
        let lists: Vec<Part> = self.lists_of(&behind)?.into_iter().map(Part::StatusList).collect();
        if self.take_parts(held.contract().id(), &lists)? {
            self.untold.insert(held.contract().id());
        }
        Ok(())
    }

    /// Tells the teams if the credential whose status has changed is an award.
    pub(crate) fn status_changed(&mut self, record: &IssuedRecord) -> Result<(), Error> {
        let credential = record.text.as_deref().and_then(|text| Credential::parse(text).ok());
        if credential.is_some_and(|one| one.kind() == Kind::Endorsement) {
            self.conclude_all()?;
        }
        Ok(())
    }

    pub(crate) fn conclude_all(&mut self) -> Result<(), Error> {
        self.store.teams.all()?.into_iter().try_for_each(|(contract, _)| self.conclude(contract))
    }

    fn keep_award(&mut self, held: &Held, award: &Credential) -> Result<(), Error> {
        let (contract, id) = (held.contract().id(), award.id());
        if let Some(mut team) = self.store.teams.get(contract)?.filter(|team| !team.awarded.contains(&id)) {
            let kept =
                KeptCredential { text: award.text().to_owned(), imported: now(), badge: None, copy: None };
            self.store.put_credential(&id, &kept)?;
            self.store.inquiries.remember_issuer(award)?;
            team.awarded.push(id);
            self.store.teams.put(contract, &team)?;
        }
        if award.status().is_none() || self.store.credential(&id)?.is_none() {
            return Ok(());
        }
        let mut lists: Vec<_> =
            held.status_lists().filter_map(|list| Some((list.word_on(award)?, list))).collect();
        // Of two lists of one second, the one that is read last counts.
        lists.sort_by_key(|(word, _)| word.is_some());
        let texts: Vec<String> = lists.into_iter().map(|(_, list)| list.text().to_owned()).collect();
        let mut all = self.award_lists()?;
        if all.get(&id) != Some(&texts) {
            all.insert(id, texts);
            all.retain(|id, _| !matches!(self.store.credential(id), Ok(None)));
            self.store.put(records::AWARD_LISTS, &all)?;
            self.reviewed = None;
            self.recall_award_lists(std::slice::from_ref(award))?;
        }
        Ok(())
    }

    /// Whether the owner's profile has her awards. A better credential may back their skills in their place.
    pub(super) fn has_published_awards(&self, held: &Held) -> Result<bool, Error> {
        let awarded = self.store.teams.get(held.contract().id())?.unwrap_or_default().awarded;
        let openings = self.store.published()?.publication.map(|one| one.openings).unwrap_or_default();
        let is_chosen = self.decisions()?.get(&held.contract().body().sponsor().did()) == Some(&true);
        // Without her choice of the sponsor they are published without a proof, which a discreet profile never has.
        let is_settled = is_chosen || self.is_discreet()?;
        let is_published = |award: &Credential| {
            is_settled && award.skills().iter().all(|own| openings.iter().any(|one| one.skill == own.skill))
        };
        Ok(!awarded.is_empty() && held.outcomes().filter(|one| awarded.contains(&one.id())).all(is_published))
    }

    fn award_lists(&self) -> Result<BTreeMap<Id, Vec<String>>, Error> {
        Ok(self.store.get(records::AWARD_LISTS)?.unwrap_or_default())
    }

    /// Makes known what teams brought about the awards among `credentials`.
    pub(crate) fn recall_award_lists(&mut self, credentials: &[Credential]) -> Result<(), Error> {
        let all = self.award_lists()?;
        for text in credentials.iter().filter_map(|one| all.get(&one.id())).flatten() {
            if let Ok(list) = StatusList::verify(text, None, &self.knowledge.own().documents) {
                let mut known = Known::new();
                // One list always has room.
                let _ = known.status_lists.insert(list);
                self.knowledge.learn(known);
            }
        }
        Ok(())
    }

    /// The texts of the owner's awards that have a status.
    #[operation(name = ListRevocableAwards)]
    pub(crate) fn revocable_awards(&self) -> Result<Vec<String>, Error> {
        let mut texts = Vec::new();
        for id in self.award_lists()?.keys() {
            texts.extend(self.store.credential(id)?.map(|kept| kept.text));
        }
        Ok(texts)
    }
}
