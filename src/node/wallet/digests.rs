//! Digests of the holder's credentials, so that a screen of a large wallet does not verify all of them.
//!
//! A digest only selects credentials. Whatever is published is verified again.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::SystemTime,
};

use knackmesh_protocol::{
    credential::{Check, CheckName, Checks, Credential, TrustList},
    id::Id,
    limits::{CLAIMS_MAX, WALLET_DIGEST_AGE_MAX_MS, WALLET_VERIFIED_AT_ONCE_MAX},
    skill::{Level, SkillId, Tier},
    time::Timestamp,
    vocabulary::licence,
};

use crate::{api::Error, clock::now, open_home::OpenHome, store::KeptCredential};

/// What a credential states, and whether it verifies.
#[derive(Debug)]
pub(crate) struct Digest {
    pub id: Id,
    pub tier: Result<Tier, Unusable>,
    pub skills: Vec<(SkillId, Option<Level>)>,
    /// The claim to hold a credential of this name.
    pub name: Option<SkillId>,
}

/// Why a credential backs no claim.
#[derive(Clone, Debug)]
pub(crate) struct Unusable {
    /// With every reason.
    pub reasons: String,
    /// With the causes alone, and the remedy if it only lacks a fetch.
    pub remedy: String,
}

impl Unusable {
    pub fn new(name: &str, checks: &Checks) -> Unusable {
        let is_cause = |name: &CheckName| {
            *name != CheckName::TrustedIssuer
                && !matches!(checks.get(*name), Check::Pass | Check::NotApplicable)
        };
        let causes = || checks.reasons.iter().filter(|(name, _)| is_cause(name));
        let mut remedy: Vec<&str> = causes().map(|(_, reason)| reason.text.as_str()).collect();
        remedy.dedup();
        if causes().all(|(name, _)| checks.get(*name) != Check::Fail) {
            remedy.push("run `knack credential list --fetch`, then publish again");
        }
        let reasons: Vec<&str> = checks.reasons.values().map(|reason| reason.text.as_str()).collect();
        let line = |parts: Vec<&str>| format!("{name}: not verified: {}", parts.join("; "));
        Unusable { reasons: line(reasons), remedy: line(remedy) }
    }
}

/// The digests of a large wallet, and what they depend on besides the credentials.
#[derive(Debug, Default)]
pub(crate) struct Digests {
    by_id: BTreeMap<Id, Arc<Digest>>,
    trust: TrustList,
    /// When a document or a status list was last fetched.
    fetched: Option<SystemTime>,
    /// When time alone may change a verdict.
    until: Option<Timestamp>,
}

/// The credentials that may back a published claim.
#[derive(Default)]
pub(crate) struct Contenders {
    pub entries: Vec<(KeptCredential, Credential)>,
    /// Of the others, those that do not verify.
    pub unusable: Vec<Unusable>,
    /// How many of the others do.
    pub outranked: usize,
}

impl OpenHome {
    /// The digests of all credentials about the holder, by id.
    pub(crate) async fn digests(&mut self) -> Result<Vec<Arc<Digest>>, Error> {
        let ids = self.store.credential_ids_about(&self.identity.root.did())?;
        let fetched = std::fs::metadata(self.home.cache()).and_then(|folder| folder.modified()).ok();
        let kept = &self.digests;
        let is_current = kept.fetched == fetched
            && kept.trust == self.trust.list
            && kept.until.is_none_or(|until| until > now());
        if !is_current || ids.len() <= WALLET_VERIFIED_AT_ONCE_MAX {
            self.digests = Digests { trust: self.trust.list.clone(), fetched, ..Digests::default() };
        }
        let missing: Vec<Id> =
            ids.iter().filter(|id| !self.digests.by_id.contains_key(id)).copied().collect();
        let credentials: Vec<Credential> =
            self.read_credentials(missing.iter().copied())?.into_iter().map(|(_, one)| one).collect();
        self.recall(&credentials).await?;
        for (id, credential) in missing.into_iter().zip(credentials) {
            let depends_on_others = !credential
                .needs(&knackmesh_protocol::credential::Verifier::new(now(), &self.trust.list))
                .is_empty();
            let aged = depends_on_others.then(|| now().plus_ms(WALLET_DIGEST_AGE_MAX_MS));
            let changes = [credential.valid_from(), credential.valid_until(), aged].into_iter().flatten();
            self.digests.until = changes.filter(|at| *at > now()).chain(self.digests.until).min();
            let digest = self.digest(id, credential);
            self.digests.by_id.insert(id, Arc::new(digest));
        }
        Ok(ids.iter().filter_map(|id| self.digests.by_id.get(id).cloned()).collect())
    }

    fn digest(&self, id: Id, credential: Credential) -> Digest {
        let skills =
            credential.skills().iter().map(|one| (one.known_by(&self.vocabulary), one.level)).collect();
        let (name, title) = (credential.name_claim(), credential.title());
        let verified = credential.verified(&self.verifier());
        Digest {
            id,
            tier: verified.map(|one| one.tier()).map_err(|checks| Unusable::new(&title, &checks)),
            skills,
            name,
        }
    }

    /// Whether drafts come from digests.
    pub(crate) fn has_large_wallet(&self) -> Result<bool, Error> {
        Ok(self.store.credential_count()? > WALLET_VERIFIED_AT_ONCE_MAX)
    }

    /// All credentials of an ordinary wallet. Of a large one, the best for each of its best claims and for each one `wanted`.
    pub(crate) async fn contenders(&mut self, wanted: &BTreeSet<SkillId>) -> Result<Contenders, Error> {
        if !self.has_large_wallet()? {
            return Ok(Contenders { entries: self.own()?, ..Contenders::default() });
        }
        let digests = self.digests().await?;
        let chosen = best(&digests, wanted);
        let unusable: Vec<Unusable> = digests.iter().filter_map(|digest| digest.tier.clone().err()).collect();
        let outranked = digests.len() - unusable.len() - chosen.len();
        Ok(Contenders { entries: self.read_credentials(chosen)?, unusable, outranked })
    }
}

/// Of each kind of claim, enough to fill a summary.
fn best(digests: &[Arc<Digest>], wanted: &BTreeSet<SkillId>) -> BTreeSet<Id> {
    let mut claims = Vec::new();
    for digest in digests {
        let Ok(tier) = digest.tier else { continue };
        let stated = digest.skills.iter().map(|(skill, level)| (skill, *level));
        let all = stated.chain(digest.name.iter().map(|name| (name, None)));
        claims.extend(all.map(|(skill, level)| {
            (Reverse((tier, level.unwrap_or(Level::MIN))), skill, level.is_some(), digest.id)
        }));
    }
    claims.sort_unstable();
    // Where the issuer states no level, the holder's counts: such a credential may win beside the best with a level.
    claims.dedup_by_key(|(rank, skill, is_stated, _)| (*rank, *skill, *is_stated));
    let (mut taken, mut counts, mut chosen) = (BTreeSet::new(), BTreeMap::new(), BTreeSet::new());
    for (_, skill, is_stated, id) in claims {
        let count = counts
            .entry((skill.is_occupation(), licence::is_exact(skill), licence::is_named_credential(skill)))
            .or_insert(0);
        if (*count < CLAIMS_MAX || wanted.contains(skill)) && taken.insert((skill, is_stated)) {
            *count += usize::from(!taken.contains(&(skill, !is_stated)));
            chosen.insert(id);
        }
    }
    chosen
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn the_best_credential_of_the_best_and_the_wanted_skills_contends() {
        let skill = |n: u8| format!("urn:example:{n:03}").parse::<SkillId>().unwrap();
        let digest = |n: u8, level: u8| {
            let skills = vec![(skill(n), Level::try_from(level).ok())];
            Arc::new(Digest { id: Id::of(&[n, level]), tier: Ok(Tier::Issuer), skills, name: None })
        };
        let all: Vec<_> =
            (0..100).flat_map(|n| [digest(n, 2), digest(n, if n < 50 { 3 } else { 4 })]).collect();
        let expected = (50..).take(CLAIMS_MAX).map(|n| Id::of(&[n, 4])).chain([Id::of(&[7, 3])]).collect();
        assert_eq!(best(&all, &BTreeSet::from([skill(7)])), expected);
    }
}
