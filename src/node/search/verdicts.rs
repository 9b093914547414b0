//! Verdicts on earlier results. What is kept is the credentials, and they are verified whenever a result is shown.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    consent::Present,
    credential::{Check, CheckName, Checks, Credential, Known, Shown, Verifier},
    inquiry::{Proven, ProvenClaim},
    key::{Did, PublicKey},
    limits::STATUS_AGE_DEFAULT_MS,
    peer::{Found, Proof},
    published::{Proofs, Published},
    ranking::{self, Standing},
    signed::Signed,
    skill::{Level, SkillId, Tier},
    summary::Summary,
    time::Timestamp,
    wire,
};
use serde::{Deserialize, Serialize};

use super::proofs::ProofReader;
use crate::{
    api::{ChecksRow, Error, FoundRow, ReasonRow, SkillRow, search::candidate::Candidate},
    clock::now,
    open_home::{OpenHome, knowledge::Staples},
    store::Listed,
    verify::{Asker, gather, needs_of, status_urls},
};

/// What somebody presented to a search.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Presented {
    holder: Did,
    /// Of their checks, only that of the holder cannot be made again.
    credentials: Vec<(String, Checks)>,
    /// The fields of each [`ProvenClaim`].
    claims: Vec<(SkillId, usize, Level, bool)>,
    mismatches: Vec<String>,
    staples: Staples,
}

/// The credentials behind a shortlist entry that comes from a search. The rest of the profile is not kept.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Grounds {
    /// Published proofs, each with its claims.
    published: Vec<(String, Vec<SkillId>)>,
    presented: Option<Presented>,
    /// An earlier release kept none, so these are the proofs that its holder has published last.
    #[serde(default)]
    pub is_substitute: bool,
}

impl Presented {
    pub fn credentials(&self) -> impl Iterator<Item = Credential> {
        self.credentials.iter().filter_map(|(text, _)| Credential::parse(text).ok())
    }
}

impl Grounds {
    pub fn new(summary: &Summary, presented: Option<Presented>) -> Grounds {
        let content = summary.content();
        let with_claims = |(at, text): (usize, &String)| {
            let claims = content.claims().iter().filter(|claim| claim.proof() == Some(at));
            (text.clone(), claims.map(|claim| claim.skill().clone()).collect())
        };
        Grounds {
            published: content.proofs().iter().enumerate().map(with_claims).collect(),
            presented,
            is_substitute: false,
        }
    }

    pub fn of(listed: &Listed) -> Option<Grounds> {
        wire::decode_kept(&listed.grounds).ok()
    }

    pub fn substitute(summary: &Summary) -> Grounds {
        Grounds { is_substitute: true, ..Grounds::new(summary, None) }
    }

    /// What an entry is judged by. `current` is its holder's summary, if the index has it.
    fn for_entry(listed: &Listed, current: Option<&Signed<Summary>>) -> Grounds {
        match (Grounds::of(listed), current) {
            (Some(kept), _) if !kept.is_substitute => kept,
            (_, Some(summary)) => Grounds::substitute(summary.body()),
            (kept, None) => kept.unwrap_or(Grounds { is_substitute: true, ..Grounds::default() }),
        }
    }

    fn credentials(&self) -> impl Iterator<Item = Credential> {
        let published = self.published.iter().filter_map(|(text, _)| Credential::parse(text).ok());
        published.chain(self.presented.iter().flat_map(Presented::credentials))
    }
}

/// One credential for each issuer and set of status lists.
pub(super) fn with_distinct_lists(credentials: impl Iterator<Item = Credential>) -> Vec<Credential> {
    let mut seen = BTreeSet::new();
    credentials
        .filter(|one| one.status().is_some() && seen.insert((one.issuer().to_owned(), status_urls(one))))
        .collect()
}

impl OpenHome {
    /// To be called before the search ends.
    pub(super) fn keep_presented(&self, view: &PublicKey, proof: &Proof) -> Option<Presented> {
        let Proof::Presented(proven) = proof else { return None };
        let credential = |(one, checks): &(Credential, Checks)| (one.text().to_owned(), checks.clone());
        let claim = |one: &ProvenClaim| (one.skill.clone(), one.credential, one.level, one.has_level);
        Some(Presented {
            holder: proven.holder.clone(),
            credentials: proven.credentials.iter().map(credential).collect(),
            claims: proven.claims.iter().map(claim).collect(),
            mismatches: proven.mismatches.clone(),
            staples: self.knowledge.staples.get(view).cloned().unwrap_or_default(),
        })
    }

    /// The date of the oldest status list by which a running search has judged these results.
    pub(super) fn oldest_status(&self, results: &[Found]) -> Option<Timestamp> {
        let oldest = |found: &Found| {
            let summary = found.summary.body();
            let (proofs, staples) = (Proofs::of(summary), self.knowledge.staples.get(&summary.view()));
            let stapled = staples
                .map(|one| self.knowledge.lent().with_stapled(one.status_lists.iter().map(String::as_str)));
            let lists = &stapled.as_ref().unwrap_or(self.knowledge.lent()).status_lists;
            let mut all = Vec::from_iter(proofs.credentials());
            if let Proof::Presented(proven) = &found.proof {
                all.extend(proven.credentials.iter().map(|(one, _)| one));
            }
            let date = |one: &Credential| {
                status_urls(one)
                    .iter()
                    .filter_map(|url| Some(lists.get(url, one.issuer_did())?.as_of()))
                    .min()
            };
            all.into_iter().filter_map(date).min()
        };
        results.iter().filter_map(oldest).min()
    }

    /// The cached keys and status lists of credentials. Nobody is asked.
    fn cached(&self, credentials: &[Credential]) -> Known {
        let Ok(fetcher) = self.offline() else { return Known::new() };
        let verifier = Verifier::new(now(), &self.trust.for_candidates);
        futures::executor::block_on(gather(&needs_of(credentials), &verifier, &Asker::new(&fetcher, &|_| {})))
    }

    fn verify_again(&self, view: &PublicKey, presented: &Presented) -> Option<Proven> {
        let Presented { holder, credentials: earlier, claims, mismatches, staples } = presented;
        let credentials = Vec::from_iter(presented.credentials());
        if credentials.len() != earlier.len() {
            return None;
        }
        let known = self.cached(&credentials).with_stapled(staples.status_lists.iter().map(String::as_str));
        let verifier = Verifier::new(now(), &self.trust.for_candidates).knowing(&known);
        let verifier = Verifier { vocabulary: Some(&self.vocabulary), ..verifier };
        let check = |(credential, (_, earlier)): (Credential, &(String, Checks))| {
            let (mut checks, name) = (credential.verify(&verifier), CheckName::TrustedHolder);
            checks.trusted_holder = earlier.trusted_holder;
            checks.reasons.remove(&name);
            checks.reasons.extend(earlier.reason(name).map(|reason| (name, reason.clone())));
            (credential, checks)
        };
        let claim =
            |(skill, credential, level, has_level)| ProvenClaim { skill, credential, level, has_level };
        let mut proven = Proven {
            holder: holder.clone(),
            credentials: credentials.into_iter().zip(earlier).map(check).collect(),
            claims: claims.iter().cloned().map(claim).collect(),
            mismatches: mismatches.clone(),
        };
        proven.object(|shown| {
            knackmesh_protocol::peer::Wallet::objection(self, view, shown, &staples.log_proofs)
        });
        Some(proven)
    }

    fn checks_of(&self, proven: &Proven, presented: &Presented) -> Result<Vec<ChecksRow>, Error> {
        let row = |(credential, checks): &(Credential, Checks)| {
            let log = self.log_row(credential, &presented.staples.log_proofs)?;
            Ok(ChecksRow { log, ..ChecksRow::new(credential, checks, Shown::Presentation) })
        };
        proven.credentials.iter().map(row).collect()
    }

    /// How a search would judge a result now.
    pub(super) fn judge_again(
        &self,
        reader: &mut ProofReader<'_>,
        summary: &Summary,
        presented: Option<&Presented>,
    ) -> (Vec<Standing>, Published, Proof) {
        let proven = presented.and_then(|presented| self.verify_again(&summary.view(), presented));
        let (mut standing, published) = reader.standing(summary, &Proofs::of(summary), proven.as_ref());
        if summary.present() != Present::Anyone && self.vocabulary.weights() > ranking::WEIGHTS_VERSION {
            ranking::name_issuers(&mut standing, summary);
            ranking::unname_void(&mut standing, &published);
        }
        let proof =
            proven.map_or(Proof::NotAsked("not recorded"), |proven| Proof::Presented(Box::new(proven)));
        (standing, published, proof)
    }

    /// Takes back what a result no longer proves. Its score stays that of its signed statement.
    pub(super) fn correct_result(
        &self,
        reader: &mut ProofReader<'_>,
        result: &mut Candidate,
        summary: &Summary,
        presented: Option<&Presented>,
    ) -> Result<(), Error> {
        let (standing, published, proof) = self.judge_again(reader, summary, presented);
        let holds = |skill: &SkillId| standing.iter().any(|one| one.skill == *skill && one.award.is_some());
        if result.claims.iter().all(|claim| !claim.proven || holds(&claim.skill)) {
            return Ok(());
        }
        for claim in result.claims.iter_mut().filter(|claim| claim.proven && !holds(&claim.skill)) {
            (claim.proven, claim.tier, claim.issuer, claim.awarded) = (false, Tier::Claimed, None, None);
            let state = published.claims().iter().find(|one| one.skill == claim.skill);
            claim.published = state.map(|one| one.state.text().to_owned());
        }
        (result.verified, result.recognised) = (false, false);
        if let (Proof::Presented(proven), Some(presented)) = (&proof, presented) {
            result.checks = self.checks_of(proven, presented)?;
        }
        result.proofs = self.result_proofs(&standing, &published, &proof);
        Ok(())
    }

    /// A shortlist entry that comes from a search, as it verifies now. `current` is its holder's summary, if the node has it.
    pub(super) fn found_again(
        &self,
        listed: &Listed,
        found: FoundRow,
        current: Option<&Signed<Summary>>,
    ) -> Result<FoundRow, Error> {
        let grounds = Grounds::for_entry(listed, current);
        if !grounds.is_substitute {
            return self.by_grounds(listed, found, grounds);
        }
        let mut found = self.without_grounds(listed, found)?;
        // Only a presentation has left checks.
        let is_published = |one: &SkillRow| {
            found.checks.is_empty() || grounds.published.iter().any(|(_, skills)| skills.contains(&one.skill))
        };
        let (skills, presented): (Vec<_>, Vec<_>) = found.skills.iter().cloned().partition(is_published);
        let checks = std::mem::take(&mut found.checks);
        let mut found = self.by_grounds(listed, FoundRow { skills, ..found }, grounds)?;
        found.skills.extend(presented);
        found.checks = [checks, found.checks].concat();
        Ok(found)
    }

    fn by_grounds(
        &self,
        listed: &Listed,
        mut found: FoundRow,
        Grounds { published, presented, .. }: Grounds,
    ) -> Result<FoundRow, Error> {
        let trust = &self.trust.for_candidates;
        // Each proven skill, and whether its issuer is recognised for it.
        let mut proofs: Vec<(SkillId, bool)> = Vec::new();
        let is_listed = |issuer: &Did, skill: &SkillId| {
            trust.recognition(issuer, skill) == knackmesh_protocol::credential::Recognition::Listed
        };
        found.checks.clear();
        if let Some(presented) = &presented
            && let Some(proven) = self.verify_again(&listed.view, presented)
        {
            found.checks = self.checks_of(&proven, presented)?;
            for ProvenClaim { skill, .. } in &proven.claims {
                let award = proven.verified_claim(skill);
                proofs.extend(award.map(|award| (skill.clone(), is_listed(award.issuer, skill))));
            }
        }
        for standing in self.presented_standings(&|view| *view == listed.view)?.into_values().flatten() {
            let skill = standing.skill;
            proofs.extend(standing.award.map(|award| (skill.clone(), is_listed(&award.issuer, &skill))));
        }
        for (text, skills) in published {
            let Ok(credential) = Credential::parse(&text) else { continue };
            let known = self.cached(std::slice::from_ref(&credential));
            let checks = credential.verify(&Verifier::new(now(), trust).knowing(&known));
            let log = self.log_row(&credential, &[])?;
            let mut row = ChecksRow { log, ..ChecksRow::new(&credential, &checks, Shown::File) };
            self.apply_policy(&mut row)?;
            let is_lost = |one: &SkillRow| {
                skills.contains(&one.skill) && proofs.iter().all(|(skill, _)| *skill != one.skill)
            };
            match credential.issuer_did().filter(|_| row.verified) {
                Some(issuer) => proofs.extend(skills.iter().map(|one| (one.clone(), is_listed(issuer, one)))),
                // Its checks say why a skill has gone.
                None if found.skills.iter().any(is_lost) => found.checks.push(row),
                None => {}
            }
        }
        found.recognised &= found.skills.iter().all(|one| proofs.contains(&(one.skill.clone(), true)))
            && found.checks.iter().all(|row| row.log_objection().is_none());
        found.skills.retain(|one| proofs.iter().any(|(skill, _)| *skill == one.skill));
        Ok(found)
    }

    /// The presentation of an entry whose credentials are not kept. The status that it was listed with ages like any other.
    fn without_grounds(&self, listed: &Listed, mut found: FoundRow) -> Result<FoundRow, Error> {
        for row in &mut found.checks {
            let was_verified = row.verified;
            if row.unrevoked == Check::Pass && now().since_ms(listed.at) > STATUS_AGE_DEFAULT_MS {
                (row.unrevoked, row.verified, row.recognised) = (Check::Stale, false, false);
                row.reasons.retain(|reason| reason.check != "unrevoked");
                let why = format!("its status is as of {}, older than accepted", listed.at);
                row.reasons.push(ReasonRow::new("unrevoked", "status-stale", why));
            }
            self.apply_policy(row)?;
            found.recognised &= row.log_objection().is_none();
            if was_verified && !row.verified {
                found.skills.clear();
                found.recognised = false;
            }
        }
        Ok(found)
    }

    /// The credentials whose status the shortlist shows, apart from those of conversations.
    pub(crate) fn shortlist_credentials(
        &self,
        current: impl Fn(&PublicKey) -> Option<Signed<Summary>>,
    ) -> Result<Vec<Credential>, Error> {
        let of = |(_, listed): &(u64, Listed)| Grounds::for_entry(listed, current(&listed.view).as_ref());
        let grounds = Vec::from_iter(self.store.shortlist.all(now())?.iter().map(of));
        Ok(with_distinct_lists(grounds.iter().flat_map(Grounds::credentials)))
    }
}
