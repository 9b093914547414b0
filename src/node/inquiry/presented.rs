//! The verification of what a holder presented in answer to an inquiry.

use std::{cmp::Reverse, collections::BTreeMap, sync::PoisonError};

use knackmesh_protocol::{
    credential::{CheckName, Checks, Credential, Known, Need, Recognition, Shown, Verifier, presentation},
    inquiry::{Disclosure, Proven},
    key::PublicKey,
    peer::Objection,
    published::Proofs,
    ranking::{Award, Standing},
    reissue::{name_for, stated_name},
    skill::{Level, Tier},
    summary::{Month, Summary},
    text,
};

use crate::{
    api::{ChecksRow, Error, PresentedReport, SkillRow},
    clock::now,
    open_home::OpenHome,
    store::Thread,
    verify::{Asker, gather, lacking, needs_of},
};

/// A presentation that cannot be read has none; its verification says why.
pub(super) fn credentials(disclosure: &Disclosure) -> Vec<Credential> {
    presentation::credentials(&disclosure.presentation).unwrap_or_default()
}

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn presented_credentials(&self, number: u64) -> Result<Vec<Credential>, Error> {
        Ok(self
            .store
            .inquiries
            .presented(number)?
            .map(|(disclosure, _)| credentials(&disclosure))
            .unwrap_or_default())
    }

    /// The proofs that the same person has published from the same issuers. They have status lists of their own, which
    /// are refreshed together with those of the presentation, so that a search agrees with the conversation.
    pub(crate) fn published_beside(&self, number: u64) -> Result<Vec<Credential>, Error> {
        let Some(summary) = self.store.inquiries.get(number)?.and_then(|thread| thread.summary) else {
            return Ok(Vec::new());
        };
        let (shown, proofs) = (self.presented_credentials(number)?, Proofs::of(summary.body()));
        let is_beside = |proof: &&Credential| shown.iter().any(|one| one.issuer() == proof.issuer());
        Ok(proofs.credentials().filter(is_beside).cloned().collect())
    }

    /// Asks for the texts of the credentials that were presented for an inquiry.
    #[operation(name = GetPresented, role = Reviewer, conversation = inquiry)]
    pub(crate) fn presented_texts(&self, inquiry: u64) -> Result<Vec<String>, Error> {
        Ok(self
            .presented_credentials(inquiry)?
            .iter()
            .map(|credential| credential.text().to_owned())
            .collect())
    }

    /// Asks for the names that the credentials presented for an inquiry state for their issuers.
    #[operation(name = GetIssuerNames)]
    pub(crate) fn presented_issuers(&self, number: u64) -> Result<BTreeMap<String, String>, Error> {
        let shown = self.store.inquiries.presented(number)?.map(|(disclosure, _)| credentials(&disclosure));
        let named = |one: &Credential| Some((one.issuer().to_owned(), text::shown(&one.issuer_name()?)));
        Ok(shown.iter().flatten().filter_map(named).collect())
    }

    /// The cached status lists and keys of the credentials shown, which may be newer than those that the holder sent.
    pub(super) fn cached_for(&self, disclosure: &Disclosure) -> Result<Known, Error> {
        let (shown, verifier) = (credentials(disclosure), Verifier::new(now(), &self.trust.list));
        let (needs, mut known) = (needs_of(&shown), self.knowledge.own().clone());
        if !needs(&verifier).is_empty() {
            let asker = Asker::new(&self.offline()?, &|_| {});
            known.learn(futures::executor::block_on(gather(&needs, &verifier, &asker)));
        }
        Ok(known)
    }

    /// The cached copies of the status lists that a holder stapled. Whatever else a search lacks, it obtains.
    pub(crate) fn cached_beside_stapled(&self, disclosure: &Disclosure) -> Result<Known, Error> {
        let verifier = Verifier::new(now(), &self.trust.list).knowing(self.knowledge.lent());
        let (shown, unmet) = (credentials(disclosure), disclosure.needs(&verifier));
        let mut stapled = needs_of(&shown)(&verifier);
        stapled.retain(|need| matches!(need, Need::StatusList(_)) && !unmet.contains(need));
        if stapled.is_empty() {
            return Ok(Known::new());
        }
        let asker = Asker::new(&self.offline()?, &|_| {});
        let Known { status_lists, .. } =
            futures::executor::block_on(gather(&lacking(&stapled), &verifier, &asker));
        Ok(Known { status_lists, ..Known::new() })
    }

    /// The skills of verified credentials that back no claim of the summary: they were published after it.
    fn unclaimed(&self, proven: &Proven, thread: &Thread) -> Vec<SkillRow> {
        let mut rows = Vec::new();
        for (at, (credential, checks)) in proven.credentials.iter().enumerate() {
            let is_verified =
                checks.verdict(Shown::Presentation).verified && credential.issuer_did().is_some();
            if is_verified && proven.claims.iter().all(|claim| claim.credential != at) {
                rows.extend(credential.skills().iter().map(|achieved| {
                    let skill = achieved.known_by(&self.vocabulary);
                    let evidence = credential.tier() == Tier::Evidence;
                    SkillRow { label: self.label(&skill, thread), skill, level: achieved.level, evidence }
                }));
            }
        }
        rows
    }

    /// What the `wanted` views have presented, as far as it verifies now and may still be kept.
    pub(crate) fn presented_standings(
        &self,
        wanted: &dyn Fn(&PublicKey) -> bool,
    ) -> Result<BTreeMap<PublicKey, Vec<Standing>>, Error> {
        let (inquiries, mut all) = (&self.store.inquiries, BTreeMap::<_, Vec<Standing>>::new());
        let mut presenters = self.knowledge.presenters.lock().unwrap_or_else(PoisonError::into_inner);
        for number in inquiries.presented_numbers()? {
            if presenters.get(&number).is_some_and(|view| !wanted(view)) {
                continue;
            }
            let Some(thread) = inquiries.get(number)? else { continue };
            let view = thread.inquiry.body().view();
            presenters.insert(number, view);
            let Some(summary) = thread.summary.as_ref().filter(|_| thread.sent && wanted(&view)) else {
                continue;
            };
            let Some((disclosure, _)) = inquiries.presented(number)? else { continue };
            if self.is_retained(number, &thread)?
                && let Ok(proven) = self.verify_presented(&disclosure, &thread, summary.body())?
            {
                self.note_status_dates(view, &proven);
                all.entry(view)
                    .or_default()
                    .extend(proven.credentials.iter().flat_map(|one| self.standing_of(one)));
            }
        }
        for standing in all.values_mut() {
            standing.sort_by_key(|one| {
                Reverse((
                    one.award.as_ref().is_some_and(|a| a.recognition == Recognition::Listed),
                    one.tier,
                    one.level,
                ))
            });
        }
        Ok(all)
    }

    /// Remembers dated statuses for the proofs in a report, so that no presentation is verified twice.
    pub(crate) fn note_status_dates(&self, view: PublicKey, proven: &Proven) {
        let mut dated = self.knowledge.dated.lock().unwrap_or_else(PoisonError::into_inner);
        let shown =
            || proven.credentials.iter().filter_map(|(one, checks)| Some((one.issuer_did()?, one, checks)));
        for (issuer, ..) in shown() {
            dated.remove(&(view, issuer.clone()));
        }
        for (issuer, credential, checks) in
            shown().filter(|(.., checks)| checks.reason(CheckName::Unrevoked).is_some())
        {
            let date = ChecksRow::new(credential, checks, Shown::Presentation).verified_as_of();
            dated.extend(date.map(|at| ((view, issuer.clone()), at)));
        }
    }

    fn standing_of(&self, (credential, checks): &(Credential, Checks)) -> Vec<Standing> {
        let is_verified = checks.verdict(Shown::Presentation).verified && credential.tier() > Tier::Claimed;
        let Some(issuer) =
            credential.issuer_did().filter(|_| is_verified && stated_name(credential).is_none())
        else {
            return Vec::new();
        };
        let is_doubted =
            checks.reason(CheckName::TrustedIssuer).is_some_and(|why| why.code == Objection::DOUBT);
        let skills = credential.skills().into_iter().map(|one| (one.known_by(&self.vocabulary), one.level));
        let awarded = Month::of_award(credential);
        let standing = |(skill, level)| {
            let recognition = match self.trust.for_candidates.recognition(issuer, &skill) {
                Recognition::Listed if is_doubted => Recognition::Unlisted,
                recognition => recognition,
            };
            let award = Some(Award { issuer: issuer.clone(), recognition, awarded });
            Standing { skill, level, weight: None, tier: credential.tier(), award, named: false }
        };
        skills
            .chain(credential.name_ids().into_iter().map(|id| (id, Some(Level::MIN))))
            .map(standing)
            .collect()
    }

    /// The inner error says why it is no answer to that inquiry.
    fn verify_presented(
        &self,
        disclosure: &Disclosure,
        thread: &Thread,
        summary: &Summary,
    ) -> Result<Result<Proven, String>, Error> {
        let known = self.cached_for(disclosure)?;
        let verifier = Verifier::new(now(), &self.trust.for_candidates).knowing(&known);
        let verifier = Verifier { vocabulary: Some(&self.vocabulary), ..verifier };
        let mut proven =
            disclosure.verify(&thread.inquiry, summary, &verifier).map_err(|error| error.to_string());
        if let Ok(proven) = &mut proven {
            proven.object(|shown| self.log_objection(shown, self.log_row(shown, &disclosure.log_proofs)));
        }
        Ok(proven)
    }

    /// The claims that were proven in a conversation, by credentials that are now revoked, suspended or expired.
    pub(crate) fn revoked_in(
        &self,
        number: u64,
    ) -> Result<Vec<crate::api::search::proof::ClaimProof>, Error> {
        let thread = self.thread(number)?;
        let Some((summary, (disclosure, _))) =
            thread.summary.as_ref().zip(self.store.inquiries.presented(number)?)
        else {
            return Ok(Vec::new());
        };
        let proven = self.verify_presented(&disclosure, &thread, summary.body())?;
        Ok(proven.map(|proven| self.ended_proofs(&proven)).unwrap_or_default())
    }

    /// What the holder presented, verified now.
    pub(crate) fn presented(&self, number: u64, thread: &Thread) -> Result<Option<PresentedReport>, Error> {
        let Some(summary) = &thread.summary else { return Ok(None) };
        let Some((disclosure, at)) = self.store.inquiries.presented(number)? else { return Ok(None) };
        let kept_until = self.store.inquiries.retention_end(number, thread)?.unwrap_or(at);
        Ok(Some(match self.verify_presented(&disclosure, thread, summary.body())? {
            Ok(proven) => {
                let row = |(c, checks): &(Credential, Checks)| {
                    let log = self.log_row(c, &disclosure.log_proofs)?;
                    Ok(ChecksRow { log, ..ChecksRow::new(c, checks, Shown::Presentation) })
                };
                let is_name =
                    |one| proven.credentials.iter().any(|(original, _)| name_for(one, original).is_some());
                let checks: Vec<ChecksRow> = proven
                    .credentials
                    .iter()
                    .filter(|(one, _)| !is_name(one))
                    .map(row)
                    .collect::<Result<_, Error>>()?;
                let skills =
                    proven.claims.iter().filter(|claim| proven.verified_claim(&claim.skill).is_some());
                let skill = |claim: &knackmesh_protocol::inquiry::ProvenClaim| SkillRow {
                    skill: claim.skill.clone(),
                    label: self.label_among(&claim.skill, thread, checks.iter().map(|row| &row.credential)),
                    level: claim.has_level.then_some(claim.level),
                    evidence: proven
                        .credentials
                        .get(claim.credential)
                        .is_some_and(|(c, _)| c.tier() == Tier::Evidence),
                };
                let mut skills: Vec<SkillRow> = skills.map(skill).collect();
                for row in self.unclaimed(&proven, thread) {
                    match skills.iter_mut().find(|known| known.skill == row.skill) {
                        Some(known) if known.level < row.level => *known = row,
                        Some(_) => {}
                        None => skills.push(row),
                    }
                }
                PresentedReport {
                    holder: proven.holder.to_string(),
                    verified: !checks.is_empty() && checks.iter().all(|row| row.verified),
                    recognised: !checks.is_empty() && checks.iter().all(|row| row.recognised),
                    skills,
                    checks,
                    failures: proven.failures(),
                    kept_until,
                }
            }
            Err(error) => PresentedReport {
                holder: summary.body().view().to_string(),
                verified: false,
                recognised: false,
                skills: Vec::new(),
                checks: Vec::new(),
                failures: vec![error],
                kept_until,
            },
        }))
    }

    /// Asks for the texts of the published proofs of those credentials.
    #[operation(Computer, role = Recruiter)]
    fn get_published_beside(&mut self, inquiry: u64) -> Result<Vec<String>, Error> {
        self.published_beside(inquiry)
            .map(|all| all.iter().map(|one| one.text().to_owned()).collect::<Vec<_>>())
    }
}
