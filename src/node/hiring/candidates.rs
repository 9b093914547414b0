//! One page of a job's candidates: filtered, ordered, and compared with the job.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{
    growth::Holding,
    key::PublicKey,
    signed::Signed,
    skill::{Level, SkillId, Tier},
    summary::Summary,
    vocabulary::licence,
};

use super::{
    fit::{Criteria, holdings, in_force},
    pipeline::{Entry, Pipeline},
};
use crate::{
    api::{
        Error, SkillRow,
        hiring::{
            Candidate, CandidateClaim, CandidatePage, CandidateProfile, CandidateState, Filter, Order,
            Selection, Stage, Support,
            applicants::{CvReading, Milestone, OtherApplication},
            methods::ListCandidates,
        },
        hub::confirmations::origin,
        jobs::Advert,
        search::{confirmation, feedback::Thumb, proof::Verification},
    },
    clock::now,
    inquiry::listing::Head,
    open_home::OpenHome,
    search::proofs::ProofReader,
    store::MatchFacts,
};

/// Compares people with one job.
struct Comparison<'a> {
    home: &'a OpenHome,
    job: u64,
    advert: &'a Advert,
    criteria: Criteria<'a>,
    is_partly_compared: bool,
    has_withdrawn: &'a dyn Fn(&PublicKey) -> bool,
}

/// `unstated` says whether somebody without an area or a career stage passes a filter on it.
fn passes(filter: &Filter, facts: &MatchFacts, unstated: bool) -> bool {
    let has_proof = match filter.proof {
        Some(Support::Certificate) => facts.has_verified,
        Some(Support::OnRequest) => facts.has_certificate,
        _ => true,
    };
    has_proof
        && facts.met >= filter.meets
        && filter.within_km.is_none_or(|most| facts.km.map_or(unstated, |km| km <= most))
        && filter.career.is_none_or(|stage| facts.career.map_or(unstated, |own| own == stage))
}

impl<'a> Comparison<'a> {
    /// The people at a stage who pass the filter, in order.
    fn select<'p>(&self, pipeline: &'p Pipeline, selection: &Selection) -> Result<Vec<&'p Entry>, Error> {
        let Selection { stage, filter, order, .. } = selection;
        let mut entries: Vec<_> = pipeline.entries.values().filter(|entry| entry.is_at(*stage)).collect();
        entries
            .retain(|entry| filter.milestone.is_none_or(|wanted| entry.candidate.milestone == Some(wanted)));
        entries.retain(|entry| !filter.without_no || entry.candidate.answers.iter().all(|one| one.yes));
        let is_filtered = *filter
            != Filter { milestone: filter.milestone, without_no: filter.without_no, ..Filter::default() };
        let is_of_matches = matches!(stage, Stage::Matches | Stage::NotAFit);
        let facts = match order {
            Order::New if !is_filtered => BTreeMap::new(),
            _ if !is_of_matches => self.applicant_facts(&entries, filter.proof.is_some())?,
            Order::Best | Order::GoodFits if !is_filtered => BTreeMap::new(),
            _ => self.home.store.saved_jobs().match_facts(self.job)?.into_iter().collect(),
        };
        // No applicant is hidden for what is not known of her.
        let unknown = MatchFacts { met: filter.meets, ..MatchFacts::default() };
        entries.retain(|entry| {
            passes(filter, facts.get(&entry.candidate.view).unwrap_or(&unknown), !is_of_matches)
        });
        let mut keyed = Vec::new();
        for entry in entries {
            let (one, (is_nearby, rank)) = (&entry.candidate, entry.matched.unwrap_or_default());
            let facts = facts.get(&one.view);
            let first = match order {
                Order::New if is_of_matches => 2 * u64::from(!is_nearby) + u64::from(!one.is_new),
                Order::New => u64::from(!one.unread),
                Order::Best => 0,
                Order::Nearest => facts.and_then(|facts| facts.km).map_or(u64::MAX, u64::from),
                Order::Updated => u64::MAX - facts.map_or(0, |facts| facts.updated.unix_ms()),
                Order::GoodFits => {
                    u64::from(one.fit != Some(Thumb::Up)) + u64::from(one.fit == Some(Thumb::Down))
                }
            };
            let key = if is_of_matches {
                let others = self.home.store.saved_jobs().applications_of(&one.view)?;
                let is_hired = others.iter().any(|(_, other)| other.milestone == Some(Milestone::Hired));
                (is_hired && !matches!(order, Order::Nearest | Order::Updated), first, rank)
            } else {
                (
                    false,
                    first,
                    usize::MAX - facts.filter(|_| *order != Order::New).map_or(0, |facts| facts.met),
                )
            };
            keyed.push(((entry.follows_matches(), key, Reverse(one.inquiry)), entry));
        }
        keyed.sort_by_key(|(key, _)| *key);
        Ok(keyed.into_iter().map(|(_, entry)| entry).collect())
    }

    /// Of those whose skills are known. Credentials are verified only `with_proofs`.
    fn applicant_facts(
        &self,
        entries: &[&Entry],
        with_proofs: bool,
    ) -> Result<BTreeMap<String, MatchFacts>, Error> {
        let (mut all, mut reader) = (BTreeMap::new(), with_proofs.then(|| self.proof_reader(entries)));
        for entry in entries {
            let Some((summary, _)) = self.summary(entry)? else { continue };
            let held = self.holdings(&summary, &self.cv_claims(entry, &summary)?);
            if held.is_empty() {
                continue;
            }
            let held = self.criteria.person_of(held, &summary);
            let mut claims =
                reader.as_mut().map_or(Ok(Vec::new()), |reader| self.claims(reader, entry, &summary))?;
            let relevant = if with_proofs { self.criteria.relevant(&held) } else { Vec::new() };
            claims.retain(|claim| relevant.contains(&claim.skill));
            let facts = MatchFacts {
                met: self.criteria.met(&held),
                km: self.distance_km(&summary),
                has_certificate: claims.iter().any(|claim| claim.support != Support::SelfDeclared),
                has_verified: claims
                    .iter()
                    .flat_map(|claim| &claim.proof)
                    .any(|proof| proof.state == Verification::Verified),
                career: summary.content().introduction().career(),
                updated: confirmation::of(&summary).unwrap_or(summary.issued()),
                ..MatchFacts::default()
            };
            all.insert(entry.candidate.view.clone(), facts);
        }
        Ok(all)
    }

    fn proof_reader(&self, entries: &[&Entry]) -> ProofReader<'a> {
        let views: BTreeSet<PublicKey> =
            entries.iter().flat_map(|entry| entry.candidate.view.parse()).collect();
        self.home.proof_reader(&|view| views.contains(view))
    }

    /// The profile that may be shown: that of the match, which comes with it, or else that of the conversation.
    fn summary(&self, entry: &Entry) -> Result<Option<(Summary, Option<crate::store::Match>)>, Error> {
        let one = &entry.candidate;
        let kept = if entry.matched.is_some() {
            self.home.store.saved_jobs().matched(self.job, &one.view)?
        } else {
            None
        };
        let (summary, is_unpublished) = match (&kept, retained(one)) {
            (Some(kept), _) => (Some(kept.summary.clone()), false),
            (None, Some(inquiry)) => (
                self.home.thread(inquiry)?.summary.map(|summary| *summary),
                self.home.store.inquiries.journal(inquiry)?.is_unpublished,
            ),
            (None, None) => (None, false),
        };
        // A tombstone is of what she published for everybody before.
        let has_withdrawn = |summary: &Signed<Summary>| {
            is_unpublished || (!summary.is_restricted() && (self.has_withdrawn)(&summary.body().view()))
        };
        // With a yes or an application, the profile may be kept for the retention period.
        let may_show = |summary: &Signed<Summary>| {
            entry.was_accepted
                || one.state == CandidateState::Applied
                || (summary.body().is_current(now()) && !has_withdrawn(summary))
        };
        Ok(summary.filter(may_show).map(|summary| (summary.body().clone(), kept)))
    }

    fn claims(
        &self,
        reader: &mut ProofReader<'_>,
        entry: &Entry,
        summary: &Summary,
    ) -> Result<Vec<CandidateClaim>, Error> {
        self.home.claims_in(reader, summary, retained(&entry.candidate))
    }

    /// What a CV states. Beside a profile it adds no licence, and nothing that the profile has at any level.
    fn cv_claims(&self, entry: &Entry, summary: &Summary) -> Result<Vec<CandidateClaim>, Error> {
        let has =
            |skill: &str| summary.content().claims().iter().any(|claim| claim.skill().as_str() == skill);
        let Some(inquiry) = retained(&entry.candidate).filter(|_| entry.candidate.has_cv) else {
            return Ok(Vec::new());
        };
        let claim = |(skill, words): (SkillId, String)| CandidateClaim {
            label: summary.content().label(&skill, &self.home.vocabulary),
            skill,
            level: None,
            weight: None,
            support: Support::SelfDeclared,
            proof: None,
            quote: Some(words),
        };
        let reading: CvReading = self.home.store.inquiries.reading(inquiry)?.unwrap_or_default();
        let adds = |skill: &SkillId| {
            summary.content().claims().is_empty() || !(licence::is_exact(skill) || has(skill.as_str()))
        };
        let all = reading.skills.into_iter().chain(self.criteria.worded_in(&reading.text));
        Ok(all.filter(|(skill, _)| adds(skill)).map(claim).collect())
    }

    /// A CV rarely states levels, so its skills meet a requirement at any.
    fn holdings(&self, summary: &Summary, from_cv: &[CandidateClaim]) -> Vec<Holding> {
        let read = from_cv.iter().map(|claim| Holding::new(claim.skill.clone(), Level::MAX, Tier::Claimed));
        holdings(summary).into_iter().chain(read).collect()
    }

    fn distance_km(&self, summary: &Summary) -> Option<u32> {
        summary.content().area().zip(self.advert.town).map(|(area, town)| area.km_from(town))
    }

    fn profile(
        &self,
        reader: &mut ProofReader<'_>,
        entry: &Entry,
    ) -> Result<Option<CandidateProfile>, Error> {
        let Some((summary, kept)) = self.summary(entry)? else { return Ok(None) };
        let (claims, read_from_cv) =
            (self.claims(reader, entry, &summary)?, self.cv_claims(entry, &summary)?);
        let mut fits = self.criteria.fits(&self.criteria.person_of(holdings(&summary), &summary), &claims);
        if !read_from_cv.is_empty() {
            let person = self.criteria.person_of(self.holdings(&summary, &read_from_cv), &summary);
            let with_cv = self.criteria.fits(&person, &[&claims[..], &read_from_cv].concat());
            let pairs = fits.iter_mut().flatten().zip(with_cv.into_iter().flatten());
            pairs.filter(|(fit, _)| fit.met_by.is_none()).for_each(|(fit, read)| *fit = read);
        }
        let [required, preferred] = fits;
        let (explanation, score_lines, band) =
            kept.map(|kept| (kept.terms, kept.lines, kept.facts.band)).unwrap_or_default();
        let score_lines =
            if score_lines.is_empty() { crate::former::score_lines(&explanation) } else { score_lines };
        let content = summary.content();
        let held = in_force(holdings(&summary), claims.iter().flat_map(|claim| &claim.proof));
        Ok(Some(CandidateProfile {
            claims,
            terms: content.terms().clone(),
            area: content.area(),
            distance_km: self.distance_km(&summary),
            hours: content.hours(),
            confirmed: confirmation::of(&summary),
            required,
            preferred,
            is_partly_compared: self.is_partly_compared,
            band: self.criteria.band(&self.criteria.person_of(held, &summary), band),
            explanation,
            score_lines,
            own_words: content.own_words().clone(),
            introduction: content.introduction().clone(),
            particulars: content.particulars().clone(),
            read_from_cv,
        }))
    }

    fn other_jobs(&self, one: &Candidate) -> Result<Vec<OtherApplication>, Error> {
        let mut all = Vec::new();
        for (job, other) in self.home.store.saved_jobs().applications_of(&one.view)? {
            if job != self.job
                && one.state != CandidateState::Erased
                && (other.milestone.is_some() || !other.note.is_empty())
            {
                let title = self.home.job_record(job)?.draft.advert.title;
                all.push(OtherApplication { job, title, milestone: other.milestone, note: other.note });
            }
        }
        Ok(all)
    }
}

/// The candidate's conversation, unless it was erased.
fn retained(one: &Candidate) -> Option<u64> {
    one.inquiry.filter(|_| one.state != CandidateState::Erased)
}

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn candidates(
        &self,
        ListCandidates { number, selection }: ListCandidates,
        has_withdrawn: impl Fn(&PublicKey) -> bool,
    ) -> Result<CandidatePage, Error> {
        let record = self.job_record(number)?;
        let only =
            selection.people.first().filter(|_| selection.people.len() == 1 && selection.since.is_none());
        let pipeline = self.pipeline_of(number, only.map(String::as_str), selection.since)?;
        let counts = if only.is_some() { self.stage_counts(number)? } else { self.count(number, &pipeline)? };
        let advert = &record.draft.advert;
        let criteria = Criteria::new(advert, &self.vocabulary);
        let comparison = Comparison {
            home: self,
            job: number,
            advert,
            criteria,
            is_partly_compared: !advert.uncompared().is_empty(),
            has_withdrawn: &has_withdrawn,
        };
        let entries = match selection.people.as_slice() {
            [] => comparison.select(&pipeline, &selection)?,
            people => people.iter().map(|view| pipeline.entry(view)).collect::<Result<_, _>>()?,
        };
        let page: Vec<_> = entries.iter().copied().skip(selection.skip).take(selection.most).collect();
        let (mut reader, mut candidates) = (comparison.proof_reader(&page), Vec::new());
        for entry in page {
            let (profile, other_jobs) =
                (comparison.profile(&mut reader, entry)?, comparison.other_jobs(&entry.candidate)?);
            let named = entry.candidate.inquiry.filter(|_| entry.candidate.name.is_some());
            let name_differs = named.map_or(Ok(false), |inquiry| self.name_differs(inquiry))?;
            candidates.push(Candidate { name_differs, profile, other_jobs, ..entry.candidate.clone() });
        }
        let further_total =
            entries.iter().filter(|entry| selection.people.is_empty() && entry.follows_matches()).count();
        let total = entries.len() - further_total;
        let further = candidates.split_off(total.saturating_sub(selection.skip).min(candidates.len()));
        Ok(CandidatePage {
            job: self.job_row(number, &record, counts),
            total,
            candidates,
            further,
            further_total,
        })
    }

    /// The conversations at a stage whose CV is not read yet, the latest first.
    #[operation(name = ListUnreadCvs, Computer, role = Reviewer)]
    pub(crate) fn unread_cvs(&self, number: u64, stage: Stage) -> Result<Vec<u64>, Error> {
        let mut unread = Vec::new();
        for Head { standing, state } in self.conversation_index()?.of_job(number, None)?.into_iter().rev() {
            if standing.has_cv
                && state.stage() == stage
                && self.store.inquiries.reading::<serde::de::IgnoredAny>(standing.number)?.is_none()
            {
                unread.push(standing.number);
            }
        }
        Ok(unread)
    }

    /// The claims of a summary, with what its proofs and the presentation in a conversation show now.
    pub(super) fn claims_in(
        &self,
        reader: &mut ProofReader<'_>,
        summary: &Summary,
        inquiry: Option<u64>,
    ) -> Result<Vec<CandidateClaim>, Error> {
        let presented = match inquiry {
            Some(inquiry) => self.presented(inquiry, &self.thread(inquiry)?)?,
            None => None,
        };
        let has_failed = presented.iter().flat_map(|report| &report.checks).any(|row| row.has_failed());
        let ended = inquiry.filter(|_| has_failed).map_or(Ok(Vec::new()), |one| self.revoked_in(one))?;
        let mut claims = self.candidate_claims(
            reader,
            summary,
            &presented.map(|report| report.skills).unwrap_or_default(),
        );
        for claim in claims.iter_mut().filter(|claim| claim.support != Support::Certificate) {
            if claim.proof.is_none() {
                claim.proof = ended.iter().find(|proof| proof.skill == claim.skill).cloned();
            }
            // Asking for it would bring nothing.
            if claim.proof.as_ref().is_some_and(|proof| proof.state == Verification::Invalid) {
                claim.support = Support::SelfDeclared;
            }
        }
        Ok(claims)
    }

    fn candidate_claims(
        &self,
        reader: &mut ProofReader<'_>,
        summary: &Summary,
        presented: &[SkillRow],
    ) -> Vec<CandidateClaim> {
        let (mut standing, mut proofs) = reader.judge(summary);
        let skills = Vec::from_iter(standing.iter().map(|one| one.skill.clone()));
        standing.retain(|one| !origin::is_of_any(&one.skill, skills.iter()));
        // Only a presented credential has the issuer's own spelling.
        for proof in proofs.iter_mut().filter(|proof| proof.awarded_by.is_some()) {
            let row =
                presented.iter().find(|row| origin::issuer(&row.skill, &proof.skill) == proof.awarded_by);
            if let Some((_, issuer)) = row.and_then(|row| origin::parts(&row.label)) {
                proof.awarded_by = Some(issuer.to_owned());
            }
        }
        // A proof comes before the holder's word for a higher level.
        standing.dedup_by(|word, proof| word.skill == proof.skill);
        let claim = |standing: knackmesh_protocol::ranking::Standing| {
            let shown = presented.iter().find(|row| row.skill == standing.skill);
            CandidateClaim {
                label: shown.map_or_else(
                    || summary.content().label(&standing.skill, &self.vocabulary),
                    |row| row.label.clone(),
                ),
                level: shown.and_then(|row| row.level).or(standing.level),
                weight: standing.weight,
                support: match standing.named {
                    _ if shown.is_some() || standing.award.is_some() => Support::Certificate,
                    true => Support::OnRequest,
                    false => Support::SelfDeclared,
                },
                proof: proofs.iter().find(|proof| proof.skill == standing.skill).cloned(),
                skill: standing.skill,
                quote: None,
            }
        };
        standing.into_iter().map(claim).collect()
    }
}
