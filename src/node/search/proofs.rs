//! What candidates have proven to this home without being asked again: by published proofs, and by earlier presentations.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::PoisonError,
};

use knackmesh_protocol::{
    credential::{Check, Credential, Known, Need, Recognition, Verifier, status::hosted_at},
    id::Id,
    inquiry::Proven,
    key::{Did, PublicKey},
    limits::{SEARCH_NEEDS_MAX, STATUS_LISTS_MAX},
    peer::{Proof, Wallet},
    published::{ProofState, Proofs, Published},
    ranking::{self, Standing},
    signed::Signed,
    skill::{SkillId, Tier},
    summary::Summary,
};

use crate::{
    api::{
        Error,
        party::Vouching,
        search::proof::{ClaimProof, Verification},
    },
    clock::now,
    open_home::OpenHome,
    verify::{Asker, gather, lacking},
};

/// Judges summaries by the status lists and keys in the cache. It reads each once, and asks nobody.
pub(crate) struct ProofReader<'h> {
    home: &'h OpenHome,
    known: Known,
    read: BTreeSet<Need>,
    presented: BTreeMap<PublicKey, Vec<Standing>>,
}

impl ProofReader<'_> {
    /// The claims as they count, and what has been seen of the credentials behind them.
    pub fn judge(&mut self, summary: &Summary) -> (Vec<Standing>, Vec<ClaimProof>) {
        let proofs = Proofs::of(summary);
        let (mut standing, published) = self.standing(summary, &proofs, None);
        ranking::name_issuers(&mut standing, summary);
        ranking::unname_void(&mut standing, &published);
        let mut claims = self.home.claim_proofs(&standing, &published);
        self.date(&summary.view(), &proofs, &mut claims);
        (standing, claims)
    }

    /// The claims as they count by published proofs, by a presentation to a search, and by those in conversations.
    pub(super) fn standing(
        &mut self,
        summary: &Summary,
        proofs: &Proofs,
        proven: Option<&Proven>,
    ) -> (Vec<Standing>, Published) {
        let (home, view) = (self.home, summary.view());
        self.recall(proofs);
        let is_accepted = |shown: &Credential| home.objection(&view, shown, &[]).is_none();
        let published = proofs.judge(summary, &self.verifier(), is_accepted);
        let mut standing = ranking::standing(summary, proven, &published, &home.trust.for_candidates);
        if let Some(proven) = proven {
            proven.demote_doubted(&mut standing);
        }
        ranking::add_presented(&mut standing, self.presented.get(&view).map_or(&[], Vec::as_slice));
        (standing, published)
    }

    /// Adds the date of each status that counts although it is not fresh.
    pub fn date(&mut self, view: &PublicKey, proofs: &Proofs, claims: &mut [ClaimProof]) {
        let home = self.home;
        for claim in claims.iter_mut().filter(|claim| home.may_be_dated(claim)) {
            self.recall(proofs);
            let of_issuer = proofs.credentials().filter(|one| one.issuer_did() == Some(&claim.issuer));
            let published = of_issuer.filter_map(|one| Some(one.dated_status(&self.verifier())?.0)).min();
            let presented = home.knowledge.dated.lock().unwrap_or_else(PoisonError::into_inner);
            claim.unrevoked_as_of = published.or(presented.get(&(*view, claim.issuer.clone())).copied());
        }
    }

    fn verifier(&self) -> Verifier<'_> {
        Verifier::new(now(), &self.home.trust.for_candidates).knowing(&self.known)
    }

    fn recall(&mut self, proofs: &Proofs) {
        if proofs.needs(&self.verifier()).iter().all(|need| self.read.contains(need)) {
            return;
        }
        if self.read.len() >= STATUS_LISTS_MAX / 2 {
            (self.known, self.read) = Default::default();
        }
        let needs = proofs.needs(&self.verifier());
        if let Ok(fetcher) = self.home.offline() {
            let asker = Asker::new(&fetcher, &|_| {});
            self.known = futures::executor::block_on(gather(&lacking(&needs), &self.verifier(), &asker));
        }
        self.read.extend(needs);
    }
}

/// Whether a status list is on the site of one of these hubs.
pub(crate) fn is_at_hub(need: &Need, hubs: &[String]) -> bool {
    let Need::StatusList(url) = need else { return false };
    let mut paths = hubs.iter().filter_map(|hub| url.strip_prefix(hub.trim_end_matches('/')));
    paths.any(|path| {
        path.starts_with("/status/") && path.bytes().all(|b| b.is_ascii_alphanumeric() || b"/-".contains(&b))
    })
}

/// The status lists at a hub that an award names, if a confirmed organisation has signed it.
pub(crate) fn award_needs(
    credential: &Credential,
    verifier: &Verifier<'_>,
    vouching: &Vouching,
) -> Vec<Need> {
    if credential.tier() != Tier::Peer || vouching.confirmed(credential.issuer()).is_none() {
        return Vec::new();
    }
    let mut needs = credential.needs(verifier);
    needs.retain(|need| matches!(need, Need::StatusList(url) if hosted_at(url).is_some()));
    if needs.is_empty() || credential.verify(verifier).untampered == Check::Pass { needs } else { Vec::new() }
}

/// What may be fetched for a credential without the owner's word: what a recognised issuer or a confirmed sponsor names, and lists
/// at the own hubs.
pub(crate) fn safe_needs(
    credential: &Credential,
    verifier: &Verifier<'_>,
    hubs: &[String],
    vouching: &Vouching,
) -> Vec<Need> {
    let at_hubs = credential.needs(verifier).into_iter().filter(|need| is_at_hub(need, hubs));
    at_hubs
        .chain(credential.vouched_needs(verifier))
        .chain(award_needs(credential, verifier, vouching))
        .collect()
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// A reader for the summaries of the `wanted` views.
    pub(crate) fn proof_reader(&self, wanted: &dyn Fn(&PublicKey) -> bool) -> ProofReader<'_> {
        ProofReader { presented: Wallet::presented(self, wanted), ..self.status_reader() }
    }

    pub(super) fn may_be_dated(&self, claim: &ClaimProof) -> bool {
        claim.state == Verification::Verified && self.trust.for_candidates.accepts_dated_status(&claim.issuer)
    }

    pub(super) fn status_reader(&self) -> ProofReader<'_> {
        ProofReader { home: self, known: Known::new(), read: BTreeSet::new(), presented: BTreeMap::new() }
    }

    /// Changes when a cached status list for the proofs of these summaries is replaced or becomes too old.
    pub(crate) fn status_digest(&self, summaries: &[Signed<Summary>]) -> Id {
        let (mut reader, mut hasher) = (self.status_reader(), blake3::Hasher::new());
        for summary in summaries {
            let proofs = Proofs::of(summary.body());
            reader.recall(&proofs);
            hasher.update(&proofs.needs(&reader.verifier()).len().to_le_bytes());
            let dated = proofs.credentials().filter_map(|one| one.dated_status(&reader.verifier()));
            hasher.update(&dated.count().to_le_bytes());
            for list in
                proofs.credentials().flat_map(|credential| credential.staples(&reader.known.status_lists))
            {
                hasher.update(list.as_bytes());
            }
        }
        Id(hasher.finalize().into())
    }

    /// The URLs of the hubs that the owner uses or has joined.
    #[operation(name = ListMirrors)]
    pub(crate) fn hub_urls(&self) -> Result<Vec<String>, Error> {
        let used = self.used_hubs()?.into_iter().map(|one| one.hub);
        Ok(used
            .chain(self.all_joined_hubs()?.into_iter().map(|one| one.hub))
            .filter_map(|hub| hub.url)
            .collect())
    }

    /// Credentials of a job's matches, or else of conversations, for which something is due that may be fetched; one for each thing.
    pub(crate) fn due_proofs(&self, job: Option<u64>) -> Result<Vec<Credential>, Error> {
        let (hubs, vouching) = (self.hub_urls()?, self.vouching());
        let (mut reader, mut due, mut seen) = (self.status_reader(), Vec::new(), BTreeSet::new());
        let mut consider = |credential: &Credential, verifier: &Verifier<'_>| {
            let is_new = credential.needs(verifier).iter().any(|need| !seen.contains(need));
            if is_new && due.len() < SEARCH_NEEDS_MAX {
                let needs = safe_needs(credential, verifier, &hubs, &vouching);
                due.extend(needs.iter().any(|need| !seen.contains(need)).then(|| credential.clone()));
                seen.extend(needs);
            }
        };
        match job {
            Some(number) => {
                for summary in self.proof_samples(number)? {
                    let proofs = Proofs::of(summary.body());
                    reader.recall(&proofs);
                    proofs.credentials().for_each(|credential| consider(credential, &reader.verifier()));
                }
            }
            None => {
                for number in self.store.inquiries.presented_numbers()? {
                    self.presented_credentials(number)?
                        .iter()
                        .chain(&self.published_beside(number)?)
                        .for_each(|one| consider(one, &reader.verifier()));
                }
            }
        }
        Ok(due)
    }

    /// The credentials that were seen for the claims in `standing`.
    pub(crate) fn claim_proofs(&self, standing: &[Standing], published: &Published) -> Vec<ClaimProof> {
        let proof = |skill: &SkillId, issuer: &Did, state| ClaimProof {
            skill: skill.clone(),
            state,
            sponsor: None,
            unrevoked_as_of: None,
            is_evidence: standing.iter().any(|claim| claim.skill == *skill && claim.tier == Tier::Evidence),
            awarded_by: standing
                .iter()
                .filter(|other| other.award.as_ref().is_some_and(|award| award.issuer == *issuer))
                .find_map(|other| crate::api::hub::confirmations::origin::issuer(&other.skill, skill)),
            mentioned_licences: knackmesh_protocol::vocabulary::licence::credential_name(skill)
                .filter(|_| state == Verification::Verified)
                .map(|title| {
                    crate::api::search::proof::mentioned_licences(
                        &title,
                        &[],
                        self.trust.for_candidates.get(issuer),
                    )
                })
                .unwrap_or_default(),
            caveat: (state == Verification::UnknownIssuer)
                .then(|| self.vouching().caveat(issuer, skill))
                .flatten(),
            issuer: issuer.clone(),
            issuer_name: self.recognised_name(issuer).filter(|_| state != Verification::UnknownIssuer),
        };
        let proven = standing.iter().filter_map(|claim| {
            let award = claim.award.as_ref()?;
            let is_listed = award.recognition == Recognition::Listed;
            let state = if is_listed { Verification::Verified } else { Verification::UnknownIssuer };
            let is_award = claim.tier == Tier::Peer
                && award.recognition != Recognition::Distrusted
                && !knackmesh_protocol::vocabulary::licence::is_exact(&claim.skill);
            let sponsor =
                is_award.then(|| self.vouching().confirmed(award.issuer.as_str()).cloned()).flatten();
            Some(ClaimProof { sponsor: sponsor.map(Box::new), ..proof(&claim.skill, &award.issuer, state) })
        });
        let is_proven =
            |skill: &SkillId| standing.iter().any(|claim| claim.skill == *skill && claim.award.is_some());
        let open = published.claims().iter().filter(|claim| !is_proven(&claim.skill)).map(|claim| {
            let state =
                match (claim.state, self.trust.for_candidates.recognition(&claim.issuer, &claim.skill)) {
                    (ProofState::Expired | ProofState::Failed, _) => Verification::Invalid,
                    (ProofState::StatusUnknown, Recognition::Listed) => Verification::StatusUnknown,
                    _ => Verification::UnknownIssuer,
                };
            proof(&claim.skill, &claim.issuer, state)
        });
        proven.chain(open).collect()
    }

    /// The same for a result, who may have presented credentials.
    pub(crate) fn result_proofs(
        &self,
        standing: &[Standing],
        published: &Published,
        proof: &Proof,
    ) -> Vec<ClaimProof> {
        let mut proofs = self.claim_proofs(standing, published);
        if let Proof::Presented(proven) = proof {
            let mut revoked = self.ended_proofs(proven);
            revoked.retain(|one| proofs.iter().all(|known| known.skill != one.skill));
            proofs.extend(revoked);
        }
        proofs
    }

    /// The claims of a presentation whose credentials are revoked, suspended or expired.
    pub(crate) fn ended_proofs(&self, proven: &Proven) -> Vec<ClaimProof> {
        let revoked = proven.claims.iter().filter_map(|claim| {
            let (credential, checks) = proven.credentials.get(claim.credential)?;
            let issuer = credential
                .issuer_did()
                .filter(|_| [checks.unrevoked, checks.unexpired].contains(&Check::Fail))?;
            Some(ClaimProof {
                caveat: None,
                sponsor: None,
                skill: claim.skill.clone(),
                state: Verification::Invalid,
                awarded_by: None,
                is_evidence: false,
                unrevoked_as_of: None,
                mentioned_licences: Vec::new(),
                issuer: issuer.clone(),
                issuer_name: self.recognised_name(issuer),
            })
        });
        revoked.collect()
    }

    fn recognised_name(&self, issuer: &Did) -> Option<String> {
        let own = || {
            let organisation = self.read_organisation(false).ok().flatten().map(|profile| profile.name);
            organisation.or_else(|| self.home.config().ok()?.issuer.name)
        };
        let listed = self.trust.for_candidates.get(issuer)?.name.clone();
        listed.or_else(|| self.trust.is_own(issuer).then(own)?)
    }

    #[operation(Computer, Internal)]
    fn has_presentations(&mut self) -> Result<bool, Error> {
        Ok(!self.store.inquiries.presented_numbers()?.is_empty())
    }
}
