//! Choosing the proofs that a summary has room for.

use std::cmp::Reverse;

use super::PublishedProof;
use crate::{
    credential::Credential,
    key::{PublicKey, SigningKey},
    limits::SUMMARY_PROOFS_MAX,
    skill::SkillId,
    summary::{Claim, Content},
    time::Timestamp,
    vocabulary::licence,
};

/// An SD-JWT VC that may be published.
#[derive(Clone, Debug)]
pub struct Attachable {
    /// The credential.
    pub credential: Credential,
    key: SigningKey,
    /// The claims that it may prove; `None` for any.
    only: Option<Vec<SkillId>>,
}

impl Attachable {
    /// A credential that is bound to `key`, for the claims in `only` or for any.
    pub fn new(credential: Credential, key: SigningKey, only: Option<Vec<SkillId>>) -> Attachable {
        Attachable { credential, key, only }
    }

    /// The claims without a proof that name its issuer, and claim no more than it states.
    pub fn provable<'c>(&self, content: &'c Content) -> Vec<&'c Claim> {
        let stated = self.credential.skills();
        let proves = |claim: &&Claim| {
            claim.proof().is_none()
                && self.only.as_ref().is_none_or(|only| only.contains(claim.skill()))
                && claim
                    .backing()
                    .is_some_and(|backing| self.credential.issuer_did() == Some(&backing.issuer))
                && stated
                    .iter()
                    .any(|one| one.skill == *claim.skill() && Some(one.proven_level()) >= claim.level())
        };
        content.claims().iter().filter(proves).collect()
    }

    /// `content` with a proof of these claims, if that shows no other skill and fits.
    fn attached(
        &self,
        content: &Content,
        claims: &[&Claim],
        view: &PublicKey,
        now: Timestamp,
    ) -> Option<Content> {
        let skills: Vec<SkillId> = claims.iter().map(|claim| claim.skill().clone()).collect();
        let text = PublishedProof::bind(&self.credential, &skills, &self.key, view, now).ok()?;
        let shows_more = PublishedProof::parse(&text).ok()?.skills().len() > skills.len();
        let earlier = content.proofs().iter().enumerate().map(|(at, text)| {
            let proven = content.claims().iter().filter(|claim| claim.proof() == Some(at));
            (text.clone(), proven.map(|claim| claim.skill().clone()).collect())
        });
        let with = content.clone().with_proofs(earlier.chain([(text, skills)]).collect()).ok()?;
        Some(with.fitted()).filter(|one| !shows_more && one.fits())
    }
}

/// Adds proofs while there is room: first those of licences, then those that prove most, the smaller of equals. Also returns
/// the positions of the candidates that were used.
pub fn attach(
    mut content: Content,
    candidates: &[Attachable],
    view: &PublicKey,
    now: Timestamp,
) -> (Content, Vec<usize>) {
    let worth = |claims: &[&Claim]| {
        let is_licence = |id: &SkillId| licence::is_exact(id) && !licence::is_named_credential(id);
        let has_licence = claims.iter().any(|claim| is_licence(claim.skill()));
        (has_licence, claims.iter().map(|claim| claim.tier()).max(), claims.len())
    };
    let (mut open, mut used): (Vec<usize>, _) = ((0..candidates.len()).collect(), Vec::new());
    while content.proofs().len() < SUMMARY_PROOFS_MAX {
        let ranked = open.iter().map(|at| (*at, candidates[*at].provable(&content)));
        let best = ranked.filter(|(_, claims)| !claims.is_empty()).max_by_key(|(at, claims)| {
            (worth(claims), Reverse(candidates[*at].credential.text().len()), Reverse(*at))
        });
        let Some((at, claims)) = best else { break };
        open.retain(|other| *other != at);
        if let Some(with) = candidates[at].attached(&content, &claims, view, now) {
            content = with;
            used.push(at);
        }
    }
    (content, used)
}
