//! Published claims last only as long as the credentials behind them.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    credential::{Check, Credential},
    hub::series::Leases,
    id::Id,
    peer::Publication,
    published::PublishedProof,
    skill::SkillId,
    summary::{Content, Opening},
    text::shown,
    time::Timestamp,
};

use crate::{api::Error, clock::now, open_home::OpenHome, store::StoreError};

/// A credential, and the published claims that rest on it.
pub(crate) struct Backer {
    pub name: String,
    pub skills: BTreeSet<SkillId>,
    pub(super) credential: Credential,
}

/// How a content changes as its credentials expire.
#[derive(Default)]
pub(crate) struct Expiries {
    /// Each expiry, with what is left after it.
    pub stages: Vec<(Timestamp, Content)>,
    /// The credentials that expire at those times.
    pub names: Vec<String>,
    /// The expiry after which nothing is left, and its credential.
    pub last: Option<(Timestamp, String)>,
}

impl OpenHome {
    /// Whether a credential has expired, or a known status list says that it is revoked or suspended.
    pub(crate) fn has_ended(&self, credential: &Credential) -> bool {
        let is_listed = || !credential.staples(&self.knowledge.own().status_lists).is_empty();
        credential.valid_until().is_some_and(|until| until < now())
            || (is_listed() && credential.verify(&self.verifier()).unrevoked == Check::Fail)
    }

    /// Reads the cached status of the credentials that an answer to an inquiry could present.
    pub(crate) async fn recall_presentable(&mut self, number: u64) -> Result<(), Error> {
        let Some(thread) = self.store.inquiries.get(number)?.filter(|thread| !thread.sent) else {
            return Ok(());
        };
        let published = self.store.published()?.publication.into_iter().flat_map(|one| one.openings);
        let ids: BTreeSet<Id> =
            thread.openings.into_iter().chain(published).map(|one| one.credential).collect();
        let credentials: Result<Vec<_>, _> =
            ids.iter().filter_map(|id| self.parsed(id).transpose()).collect();
        self.recall(&credentials?).await
    }

    /// What a publication says now. Its own summary is the last lease of a series, which lacks the claims that expire earlier.
    pub(crate) fn published_content(&self, publication: &Publication) -> Result<Content, StoreError> {
        let leases = self.staged_leases(publication)?;
        let current = leases.as_ref().map(|all| all.current(now()).map_or(all.first(), |lease| lease.body()));
        Ok(current.unwrap_or(publication.summary.body()).content().clone())
    }

    /// The leases of a publication whose content changes over time.
    pub(super) fn staged_leases(&self, publication: &Publication) -> Result<Option<Leases>, StoreError> {
        let sequence = publication.summary.body().sequence();
        Ok(match self.stored_series()?.series.filter(|series| series.contains(sequence)) {
            Some(series) if !series.expiring.is_empty() => self.store.leases()?.into_iter().next(),
            _ => None,
        })
    }

    /// The expiries of the credentials behind a content, before `end`.
    pub(crate) fn expiries(
        &self,
        content: &Content,
        openings: &[Opening],
        end: Timestamp,
    ) -> Result<Expiries, StoreError> {
        let expiry = |backer: Backer| Some((backer.credential.valid_until().filter(|at| *at < end)?, backer));
        let mut expiring: Vec<_> = self.backers(content, openings)?.into_iter().filter_map(expiry).collect();
        expiring.sort_by_key(|(at, _)| *at);
        let (mut expiries, mut ended) = (Expiries::default(), BTreeSet::new());
        let own = self.claimed()?;
        for (at, Backer { name, skills, .. }) in expiring {
            if skills.is_subset(&ended) {
                continue;
            }
            ended.extend(skills);
            let Ok(rest) = content.without_backing(&ended, &own, &self.vocabulary) else {
                expiries.last = Some((at, name));
                break;
            };
            expiries.stages.push((at, rest));
            expiries.names.push(name);
        }
        Ok(expiries)
    }

    /// The titles of a publication's credentials that have expired.
    pub(super) fn expired_backers(&self, publication: &Publication) -> Result<BTreeSet<String>, StoreError> {
        let Some(leases) = self.staged_leases(publication)? else { return Ok(BTreeSet::new()) };
        let has_expired =
            |backer: &Backer| backer.credential.valid_until().is_some_and(|until| until < now());
        let backers = self.backers(leases.first().content(), &publication.openings)?;
        Ok(backers.into_iter().filter(has_expired).map(|backer| backer.name).collect())
    }

    pub(super) fn backers(&self, content: &Content, openings: &[Opening]) -> Result<Vec<Backer>, StoreError> {
        let mut backed: BTreeMap<Id, BTreeSet<SkillId>> = BTreeMap::new();
        for opening in openings.iter().filter(|opening| content.claim(&opening.skill).is_some()) {
            backed.entry(opening.credential).or_default().insert(opening.skill.clone());
        }
        let mut backers = Vec::new();
        for (id, skills) in backed {
            let backer =
                |credential: Credential| Backer { name: shown(&credential.title()), skills, credential };
            backers.extend(self.parsed(&id)?.map(backer));
        }
        for (index, text) in content.proofs().iter().enumerate() {
            let proven = content.claims().iter().filter(|claim| claim.proof() == Some(index));
            let skills: BTreeSet<SkillId> = proven.map(|claim| claim.skill().clone()).collect();
            if let (Ok(proof), Some(first)) = (PublishedProof::parse(text), skills.first()) {
                // A proof hides the name of its credential.
                let original = backers.iter().find(|backer: &&Backer| backer.skills.contains(first));
                let name = original
                    .map_or_else(|| self.vocabulary.display_name(first).into_owned(), |one| one.name.clone());
                backers.push(Backer { name, skills, credential: proof.credential().clone() });
            }
        }
        Ok(backers)
    }

    pub(crate) fn parsed(&self, id: &Id) -> Result<Option<Credential>, StoreError> {
        Ok(self.store.credential(id)?.and_then(|kept| Credential::parse(&kept.text).ok()))
    }
}
