//! The issuers whose fetched copies a summary can have, and the owner's decision on each.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    credential::Credential,
    hub::directory::{Hires, Kind},
    id::Id,
    key::Did,
    published::{self, Attachable},
    skill::{SkillId, Tier},
    summary::{Content, Opening},
    text::shown,
};

use crate::{
    api::{
        Code, Error, Exit,
        publication::proofs::{Issuers, ProofOffer},
        share::REFERENCE_TYPE,
    },
    clock::now,
    open_home::OpenHome,
    store::{StoreError, records},
};

/// A credential behind claims of a draft, and its copies.
struct Backer {
    original: Credential,
    copies: Vec<Attachable>,
}

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn published_issuers(&self) -> Result<BTreeSet<Did>, StoreError> {
        Ok(self.store.get(records::PROOF_ISSUERS)?.unwrap_or_default())
    }

    pub(super) fn note_published_issuers(&self, offers: &[ProofOffer]) -> Result<(), StoreError> {
        let chosen: BTreeSet<Did> =
            offers.iter().filter(|offer| offer.chosen).map(|offer| offer.issuer.clone()).collect();
        self.store.put(records::PROOFS_ARRIVED, &false)?;
        self.store.put(records::PROOF_ISSUERS, &chosen)
    }

    pub(crate) fn note_new_copies(&self, issuer: &Did) -> Result<(), StoreError> {
        if self.published_issuers()?.contains(issuer) {
            self.store.put(records::PROOFS_ARRIVED, &true)
        } else {
            Ok(())
        }
    }

    pub(crate) fn has_new_copies(&self) -> Result<bool, StoreError> {
        Ok(self.store.get(records::PROOFS_ARRIVED)?.unwrap_or(false))
    }

    /// A published content with the copies that have arrived for it.
    pub(crate) fn with_new_copies(&self, content: Content, openings: &[Opening]) -> Result<Content, Error> {
        self.store.put(records::PROOFS_ARRIVED, &false)?;
        self.with_chosen_copies(content, openings)
    }

    pub(super) fn with_chosen_copies(
        &self,
        content: Content,
        openings: &[Opening],
    ) -> Result<Content, Error> {
        let named = self.published_issuers()?.iter().map(Did::to_string).collect();
        let backers = self.backers_with_copies(openings)?;
        Ok(self.attach_copies(content, &backers, &named).0)
    }

    /// Says whose copies the next publications have.
    ///
    /// An issuer that is not named is declined if it was offered. One without copies stays undecided.
    #[operation]
    pub(crate) fn choose_issuers(&self, named: &[String]) -> Result<(), Error> {
        let (fetched, mut decisions) = (self.fetched_copies()?, self.decisions()?);
        let originals: Vec<Credential> = self.own()?.into_iter().map(|(_, original)| original).collect();
        let chosen = self.named_issuers(named, &originals)?;
        if !chosen.is_empty() && self.is_discreet()? {
            return Err(super::exposure::not_discreet("attaches no proofs, which name their issuers"));
        }
        decisions.values_mut().for_each(|is_chosen| *is_chosen = false);
        for original in &originals {
            let has_copies =
                fetched.get(&original.id()).is_some_and(|one| one.texts.iter().flatten().next().is_some());
            let is_chosen = chosen.contains(original.issuer());
            if let Some(issuer) = original.issuer_did().filter(|_| has_copies || is_chosen) {
                decisions.insert(issuer.clone(), is_chosen);
            }
        }
        Ok(self.store.put(records::PROOF_DECISIONS, &decisions)?)
    }

    /// Chooses one more issuer, and leaves the decisions on the others as they are.
    #[operation(tuple)]
    pub(crate) fn add_issuer(&self, issuer: Did) -> Result<(), Error> {
        if self.is_discreet()? {
            return Err(super::exposure::not_discreet("attaches no proofs, which name their issuers"));
        }
        let mut decisions = self.decisions()?;
        decisions.insert(issuer, true);
        Ok(self.store.put(records::PROOF_DECISIONS, &decisions)?)
    }

    /// The owner's choice for or against an issuer's proofs also holds for its new key.
    pub(crate) fn inherit_proof_choice(&self, old: &Did, new: &Did) -> Result<(), StoreError> {
        let (mut decisions, mut published) = (self.decisions()?, self.published_issuers()?);
        if let Some(is_chosen) = decisions.get(old).copied() {
            decisions.entry(new.clone()).or_insert(is_chosen);
        }
        if published.contains(old) && decisions.get(new) != Some(&false) {
            published.insert(new.clone());
        }
        self.store.put(records::PROOF_DECISIONS, &decisions)?;
        self.store.put(records::PROOF_ISSUERS, &published)
    }

    /// Attaches the copies of the chosen issuers, as far as there is room, and lists every issuer that has copies or is chosen.
    pub(super) fn offer(
        &self,
        content: Content,
        openings: &[Opening],
        issuers: &Issuers,
    ) -> Result<(Content, Vec<ProofOffer>), Error> {
        let (mut backers, decisions) = (self.backers_with_copies(openings)?, self.decisions()?);
        // A withheld credential has an opening, but no claim names its issuer.
        let is_named = |issuer: &str| {
            content
                .claims()
                .iter()
                .filter_map(|claim| claim.backing())
                .any(|one| one.issuer.as_str() == issuer)
        };
        backers.retain(|backer| is_named(backer.original.issuer()));
        let originals: Vec<Credential> = backers.iter().map(|backer| backer.original.clone()).collect();
        let employers = self.employers(&originals)?;
        let chosen = match issuers {
            Issuers::Named(named) if named.is_empty() => BTreeSet::new(),
            Issuers::Named(named) => {
                self.named_issuers(named, &self.own()?.into_iter().map(|(_, one)| one).collect::<Vec<_>>())?
            }
            _ => {
                let is_proposed =
                    |issuer: &Did| *issuers == Issuers::Proposed && !employers.contains(issuer.as_str());
                let all = originals.iter().filter_map(Credential::issuer_did);
                let chosen = all
                    .filter(|issuer| decisions.get(issuer).copied().unwrap_or_else(|| is_proposed(issuer)));
                chosen.map(Did::to_string).collect()
            }
        };
        let (content, proven) = self.attach_copies(content, &backers, &chosen);
        let mut offers: BTreeMap<&Did, ProofOffer> = BTreeMap::new();
        for Backer { original, copies } in &backers {
            let is_chosen = chosen.contains(original.issuer());
            let Some(issuer) = original.issuer_did().filter(|_| is_chosen || !copies.is_empty()) else {
                continue;
            };
            let offer = offers.entry(issuer).or_insert_with(|| ProofOffer {
                issuer: issuer.clone(),
                name: original.issuer_name().map(|name| shown(&name)),
                proposed: !employers.contains(original.issuer()),
                decided: decisions.contains_key(issuer),
                chosen: is_chosen,
                has_copies: false,
                proven: Vec::new(),
                on_request: Vec::new(),
            });
            offer.has_copies |= !copies.is_empty();
            offer.proven.extend(proven.get(&original.id()).into_iter().flatten().cloned());
            if is_chosen && copies.iter().any(|copy| !copy.provable(&content).is_empty()) {
                offer.on_request.push(shown(&original.title()));
            }
        }
        Ok((content, offers.into_values().collect()))
    }

    /// Also returns the claims that were proven, by the id of their credential.
    fn attach_copies(
        &self,
        content: Content,
        backers: &[Backer],
        chosen: &BTreeSet<String>,
    ) -> (Content, BTreeMap<Id, Vec<SkillId>>) {
        let chosen = backers.iter().filter(|backer| chosen.contains(backer.original.issuer()));
        let (ids, copies): (Vec<Id>, Vec<Attachable>) =
            chosen.flat_map(|one| one.copies.iter().map(|copy| (one.original.id(), copy.clone()))).unzip();
        let earlier = content.proofs().len();
        let (content, used) = published::attach(content, &copies, &self.identity.view.public(), now());
        let proven = used.into_iter().zip(earlier..).map(|(at, index)| {
            let claims = content.claims().iter().filter(|claim| claim.proof() == Some(index));
            (ids[at], claims.map(|claim| claim.skill().clone()).collect())
        });
        let proven = proven.collect();
        (content, proven)
    }

    /// A copy proves only the claims that its original backs, so both leave a publication together.
    fn backers_with_copies(&self, openings: &[Opening]) -> Result<Vec<Backer>, Error> {
        let (fetched, mut backed) = (self.fetched_copies()?, BTreeMap::<Id, Vec<SkillId>>::new());
        openings.iter().for_each(|one| backed.entry(one.credential).or_default().push(one.skill.clone()));
        let mut backers = Vec::new();
        for (id, skills) in backed {
            let Some(original) = self.parsed(&id)? else { continue };
            let copies = fetched.get(&id).into_iter().flat_map(|one| {
                let (key, skills) = (self.copy_key(id, one), &skills);
                let copies = one.texts.iter().flatten().filter_map(|text| Credential::parse(text).ok());
                let copies = copies.filter(|copy| copy.valid_until().is_none_or(|until| now() < until));
                copies.map(move |copy| Attachable::new(copy, key.clone().into(), Some(skills.clone())))
            });
            backers.push(Backer { copies: copies.collect(), original });
        }
        Ok(backers)
    }

    /// The DIDs that `named` means among the issuers of `originals`.
    fn named_issuers(&self, named: &[String], originals: &[Credential]) -> Result<BTreeSet<String>, Error> {
        let (mut chosen, employers) = (BTreeSet::new(), self.employers(originals)?);
        for name in named.iter().map(|name| name.trim()) {
            let word = name.to_lowercase();
            let is_meant = |one: &&Credential| match word.as_str() {
                "all" => true,
                "proposed" => !employers.contains(one.issuer()),
                _ => one.issuer() == name || one.issuer_name().is_some_and(|own| own.to_lowercase() == word),
            };
            let meant: BTreeSet<String> =
                originals.iter().filter(is_meant).map(|one| one.issuer().to_owned()).collect();
            let fault = match meant.len() {
                _ if ["all", "proposed", "none"].contains(&word.as_str()) => None,
                0 => Some("none of your credentials is from"),
                1 => None,
                _ => Some("several issuers call themselves"),
            };
            if let Some(fault) = fault {
                let hint = "name its DID, which `knack credential list --verbose` shows";
                let error = Error::new(Exit::Usage, format!("{fault} {}", shown(name)), hint);
                return Err(error.with_code(Code::PROOF_ISSUER_UNKNOWN));
            }
            chosen.extend(meant.into_iter().filter(|_| word != "none"));
        }
        Ok(chosen)
    }

    /// The issuers that are known to be employers: by a directory, or of a reference, a team's award, a staff survey or a request.
    pub(super) fn employers(&self, originals: &[Credential]) -> Result<BTreeSet<String>, Error> {
        if originals.is_empty() {
            return Ok(BTreeSet::new());
        }
        let is_of_work = |one: &&Credential| {
            let subject = one.statements().get("credentialSubject");
            one.tier() == Tier::Peer
                || subject.is_some_and(|s| s["achievement"]["achievementType"] == REFERENCE_TYPE)
        };
        let mut employers: BTreeSet<String> =
            originals.iter().filter(is_of_work).map(|one| one.issuer().to_owned()).collect();
        let vouching = self.vouching();
        let listed = originals.iter().filter_map(|one| vouching.merged.organisations.get(one.issuer_did()?));
        let hiring = listed.filter(|one| one.kind == Kind::Employer || one.hires != Hires::No);
        employers.extend(hiring.map(|one| one.did.to_string()));
        let surveys = self.store.joined_surveys()?;
        employers.extend(surveys.iter().map(|joined| joined.survey.body().organisation().to_string()));
        let threads = self.store.inquiries.all(false)?;
        employers.extend(threads.iter().map(|(_, thread)| thread.other().did().to_string()));
        Ok(employers)
    }

    pub(crate) fn decisions(&self) -> Result<BTreeMap<Did, bool>, StoreError> {
        Ok(self.store.get(records::PROOF_DECISIONS)?.unwrap_or_default())
    }
}
