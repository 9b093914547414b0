//! What a member holds of a contract, and what of it may be kept.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    exchange::Part,
    result::TeamResult,
    statements::{Agree, Contract, Finish, Join, Roster},
};
use crate::{
    credential::{
        Check, Credential, Verifier,
        data_integrity::Binding,
        presentation,
        status::{Purpose, StatusList},
    },
    former::team_result::result_in,
    id::Id,
    key::{Did, PublicKey},
    limits::{TEAM_JOINS_MAX, TEAM_LISTS_MAX, TEAM_ROSTERS_MAX},
    signed::{Signed, Statement},
    skill::{Level, SkillId},
    time::Timestamp,
};

/// All that is held of one contract, verified.
#[derive(Clone, Debug)]
pub struct Held {
    pub(super) contract: Signed<Contract>,
    pub(super) joins: BTreeMap<Id, Signed<Join>>,
    pub(super) rosters: BTreeMap<Id, Signed<Roster>>,
    pub(super) finishes: BTreeMap<Id, Signed<Finish>>,
    pub(super) agreements: BTreeMap<Id, Signed<Agree>>,
    pub(super) results: BTreeMap<Id, TeamResult>,
    pub(super) proofs: BTreeMap<Id, Proof>,
    presentations: usize,
    credentials: BTreeMap<Id, Credential>,
    lists: BTreeMap<Id, StatusList>,
    outcomes: BTreeMap<Id, Credential>,
}

/// What a credential that was shown proves. Its signature was verified.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// Who signed it.
    pub issuer: Did,
    /// Whom it is about.
    pub subject: Did,
    /// What it states.
    pub skills: Vec<(SkillId, Level)>,
    /// From when on it holds.
    pub from: Option<Timestamp>,
    /// When it ends.
    pub until: Option<Timestamp>,
    /// What status lists say of it.
    pub marks: Vec<Mark>,
}

/// What one status list says of a credential.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The list's URL.
    pub list: String,
    /// When its issuer signed it.
    pub as_of: Timestamp,
    /// Whether the credential was revoked or suspended then.
    pub set: Option<Purpose>,
}

/// Why something is not kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotAdmitted {
    /// It belongs to another contract, or is signed by one who has no say in it.
    #[error("it has no place in this contract")]
    Foreign,
    /// Its signature does not hold, or cannot be checked here.
    #[error("it does not verify")]
    Unverified,
    /// What is held says more.
    #[error("it is outdated")]
    Outdated,
    /// No room is left for its kind.
    #[error("there is no room for more of its kind")]
    Full,
}

impl Held {
    /// Nothing but the contract.
    pub fn new(contract: Signed<Contract>) -> Self {
        Held {
            contract,
            joins: BTreeMap::new(),
            rosters: BTreeMap::new(),
            finishes: BTreeMap::new(),
            agreements: BTreeMap::new(),
            results: BTreeMap::new(),
            proofs: BTreeMap::new(),
            presentations: 0,
            credentials: BTreeMap::new(),
            lists: BTreeMap::new(),
            outcomes: BTreeMap::new(),
        }
    }

    /// What is held, of everything that is kept; `None` without the contract. Keys and lists of issuers that a verification needs
    /// are those that `verifier` knows.
    pub fn of(parts: &[Part], verifier: &Verifier<'_>) -> Option<Self> {
        let contract = parts.iter().find_map(|part| match part {
            Part::Contract(contract) => Some(contract.clone()),
            _ => None,
        });
        let mut held = Held::new(contract?);
        let mut parts: Vec<&Part> = parts.iter().collect();
        parts.sort_by_key(|part| part.rank());
        for part in parts {
            // What could not be verified is nothing, until somebody brings what it takes.
            let _ = held.take(part, verifier);
        }
        held.weigh();
        Some(held)
    }

    /// The contract.
    pub fn contract(&self) -> &Signed<Contract> {
        &self.contract
    }

    /// Those who ask for a seat.
    pub fn joins(&self) -> impl Iterator<Item = &Signed<Join>> {
        self.joins.values()
    }

    /// The roster that counts: that with the greatest sequence.
    pub fn roster(&self) -> Option<&Signed<Roster>> {
        self.rosters.values().max_by_key(|roster| roster.body().sequence())
    }

    /// The sponsor's word that it is done, about the roster that counts.
    pub fn finish(&self) -> Option<&Signed<Finish>> {
        let roster = self.roster()?.id();
        self.finishes.values().find(|finish| finish.body().roster == roster)
    }

    /// Whether another result, and then a finish without one, would leave room for every member's agreement.
    pub fn has_room_for_result(&self) -> bool {
        (self.results.len() + 2) * self.contract.body().seats().len() <= TEAM_JOINS_MAX
    }

    /// Who agreed to a finish or a result.
    pub fn agreed(&self, finish: Id) -> BTreeSet<PublicKey> {
        let agreed = self.agreements.values().filter(|agree| agree.body().finish == finish);
        agreed.map(|agree| agree.body().member).collect()
    }

    /// The credentials shown, by their ids.
    pub fn credentials(&self) -> &BTreeMap<Id, Credential> {
        &self.credentials
    }

    /// What members were awarded.
    pub fn outcomes(&self) -> impl Iterator<Item = &Credential> {
        self.outcomes.values()
    }

    /// States what a credential proves, where that was verified elsewhere.
    pub fn prove(&mut self, credential: Id, proof: Proof) {
        self.proofs.insert(credential, proof);
    }

    /// Takes in a part that somebody brings, if there is room for it and it says anything new.
    ///
    /// # Errors
    /// [`NotAdmitted`] says why not.
    pub fn admit(&mut self, part: &Part, verifier: &Verifier<'_>) -> Result<(), NotAdmitted> {
        let (count, most) = match part {
            Part::Contract(_) => return Err(NotAdmitted::Foreign),
            Part::Join(_) => (self.joins.len(), TEAM_JOINS_MAX),
            Part::Roster(_) => (self.rosters.len(), TEAM_ROSTERS_MAX),
            Part::Finish(_) => (self.finishes.len(), TEAM_LISTS_MAX),
            Part::Agree(_) => (self.agreements.len(), TEAM_JOINS_MAX),
            Part::Presentation(_) => (self.presentations, TEAM_JOINS_MAX),
            Part::StatusList(_) => (self.lists.len(), TEAM_LISTS_MAX),
            Part::Result(_) | Part::Outcome(_) => (self.outcomes.len() + self.results.len(), TEAM_JOINS_MAX),
        };
        if count >= most {
            return Err(NotAdmitted::Full);
        }
        self.take(part, verifier)?;
        if matches!(part, Part::StatusList(_)) && self.outdated().contains(&part.id()) {
            self.lists.remove(&part.id());
            return Err(NotAdmitted::Outdated);
        }
        Ok(())
    }

    /// Takes in a part that is verified, or verifies now.
    ///
    /// # Errors
    /// [`NotAdmitted`] when it is of another contract, by one who has no say, or does not verify.
    pub fn take(&mut self, part: &Part, verifier: &Verifier<'_>) -> Result<(), NotAdmitted> {
        if part.contract().is_some_and(|contract| contract != self.contract.id()) {
            return Err(NotAdmitted::Foreign);
        }
        let sponsor = self.contract.body().sponsor();
        let of_sponsor = |signer| if signer == sponsor { Ok(()) } else { Err(NotAdmitted::Foreign) };
        match part {
            Part::Contract(_) => {}
            Part::Join(join) => drop(self.joins.insert(join.id(), join.clone())),
            Part::Roster(roster) => {
                of_sponsor(roster.body().signer())?;
                self.rosters.insert(roster.id(), roster.clone());
            }
            Part::Finish(finish) => {
                of_sponsor(finish.body().sponsor)?;
                self.finishes.insert(finish.id(), finish.clone());
            }
            Part::Result(result) => self.take_result(result.body().clone())?,
            Part::Agree(agree) => drop(self.agreements.insert(agree.id(), agree.clone())),
            Part::Presentation(text) => self.take_presentation(text, verifier)?,
            Part::StatusList(text) => {
                let list = StatusList::verify(text, None, &verifier.known.documents);
                let list = list.map_err(|_| NotAdmitted::Unverified)?;
                if !self.listed().any(|credential| list.word_on(credential).is_some()) {
                    return Err(NotAdmitted::Foreign);
                }
                self.lists.insert(part.id(), list);
            }
            Part::Outcome(text) => {
                let credential = Credential::parse(text).map_err(|_| NotAdmitted::Unverified)?;
                if credential.issuer_did() != Some(&sponsor.did()) || credential.subject().is_none() {
                    return Err(NotAdmitted::Foreign);
                }
                if credential.verify(verifier).untampered != Check::Pass {
                    return Err(NotAdmitted::Unverified);
                }
                match result_in(&credential) {
                    None => drop(self.outcomes.insert(part.id(), credential)),
                    Some(result) => self.take_result(result.map_err(|_| NotAdmitted::Unverified)?)?,
                }
            }
        }
        Ok(())
    }

    fn take_result(&mut self, result: TeamResult) -> Result<(), NotAdmitted> {
        let Finish { contract, sponsor, .. } = *result.finish();
        if (contract, sponsor) != (self.contract.id(), self.contract.body().sponsor()) {
            return Err(NotAdmitted::Foreign);
        }
        self.results.insert(result.id(), result);
        Ok(())
    }

    fn take_presentation(&mut self, text: &str, verifier: &Verifier<'_>) -> Result<(), NotAdmitted> {
        let (challenge, domain) = binding(&self.contract);
        let presented = presentation::verify(text, &Binding::presentation(&challenge, &domain), verifier);
        let presented = presented.map_err(|_| NotAdmitted::Unverified)?;
        self.presentations += 1;
        for (credential, checks) in presented.into_credentials() {
            if checks.untampered == Check::Pass {
                self.credentials.insert(credential.id(), credential);
            }
        }
        Ok(())
    }

    /// Works out what the credentials prove, by the lists that are held.
    fn weigh(&mut self) {
        for (id, credential) in &self.credentials {
            if let Some(proof) = self.proof_of(credential) {
                self.proofs.insert(*id, proof);
            }
        }
    }

    /// What a credential that was shown or awarded proves, by the lists that are held.
    pub fn proof_of(&self, credential: &Credential) -> Option<Proof> {
        let mark = |list: &StatusList| {
            let set = list.word_on(credential)?;
            Some(Mark { list: list.url().to_owned(), as_of: list.as_of(), set })
        };
        Some(Proof {
            issuer: credential.issuer_did()?.clone(),
            subject: credential.subject()?.clone(),
            skills: credential.attainments().into_iter().collect(),
            from: credential.valid_from(),
            until: credential.valid_until(),
            marks: self.lists.values().filter_map(mark).collect(),
        })
    }

    /// The status lists that are held.
    pub fn status_lists(&self) -> impl Iterator<Item = &StatusList> {
        self.lists.values()
    }

    /// The credentials whose status lists have a place here.
    fn listed(&self) -> impl Iterator<Item = &Credential> {
        self.credentials.values().chain(self.outcomes.values())
    }

    /// Status lists that say nothing more: older than another of their URL, and without a revocation that the newer one hides.
    pub fn outdated(&self) -> Vec<Id> {
        let is_outdated = |list: &StatusList| {
            let same = |other: &&StatusList| other.url() == list.url() && other.issuer() == list.issuer();
            let Some(newest) = self.lists.values().filter(same).max_by_key(|other| other.as_of()) else {
                return false;
            };
            let hides = |credential: &Credential| {
                let revoked = Some(Some(Purpose::Revocation));
                list.word_on(credential) == revoked && newest.word_on(credential) != revoked
            };
            list.as_of() < newest.as_of() && !self.listed().any(hides)
        };
        self.lists.iter().filter(|(_, list)| is_outdated(list)).map(|(id, _)| *id).collect()
    }
}

/// The challenge and the domain of presentations that are made for a contract: its id, and the sponsor's DID.
pub fn binding(contract: &Signed<Contract>) -> (String, String) {
    (contract.id().to_string(), contract.body().sponsor().did().to_string())
}
