//! Turning the summaries that a search found into a job's matches.

use std::{
    cell::OnceCell,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{
    credential::Verifier,
    id::Id,
    key::PublicKey,
    limits::SAVED_JOB_MATCHES_MAX,
    published::Proofs,
    query::Query,
    ranking::{self, Ranker, Standing},
    retrieval::Tag,
    signed::Signed,
    skill::SkillId,
    summary::Summary,
};

use super::{
    fit::{Criteria, Placement, holdings, in_force},
    order::{MatchOrder, rating},
};
use crate::{
    api::{
        Error,
        hiring::JobDraft,
        search::{confirmation, proof::Verification},
    },
    clock::now,
    open_home::OpenHome,
    search::proofs::ProofReader,
    store::{JobApplications, Match, MatchFacts, RankedMatch, Verdict},
};

/// Some leads are no matches, so more are asked for than a job keeps.
pub(crate) const LEADS: usize = 2 * SAVED_JOB_MATCHES_MAX;

/// What an index is asked for a job.
pub(crate) struct JobQueries {
    /// The job without its place, by which everybody is scored.
    pub anywhere: Query,
    pub nearby: Option<Query>,
    /// The holders of a required licence and the people with required words, whose score may be too low for the other two.
    pub holders: Option<Query>,
}

impl JobQueries {
    pub fn all(&self) -> impl Iterator<Item = &Query> {
        self.nearby.iter().chain(&self.holders).chain([&self.anywhere])
    }
}

/// Somebody whom a search found.
pub(super) enum Lead {
    New(Signed<Summary>),
    /// An earlier search has scored this summary.
    Known(Tag, Verdict),
}

/// What came of a search.
#[derive(Default)]
pub(crate) struct Recorded {
    pub has_new: bool,
    pub matches: BTreeSet<Tag>,
    pub(super) verdicts: Vec<(Tag, Verdict)>,
    /// One match for each set of documents that proofs need.
    pub(super) samples: BTreeMap<Tag, PublicKey>,
}

/// The latest summary of each view.
pub(super) fn newest(mut summaries: Vec<Signed<Summary>>) -> BTreeMap<PublicKey, Signed<Summary>> {
    summaries.sort_by_key(|one| one.body().sequence());
    summaries.into_iter().map(|one| (one.body().view(), one)).collect()
}

impl OpenHome {
    /// What a job looks for, unless its position is filled.
    pub(crate) fn open_job(&self, number: u64) -> Result<JobDraft, Error> {
        Ok(self.open_record(number)?.draft)
    }

    pub(crate) fn matched_summaries(&self, number: u64) -> Result<Vec<Signed<Summary>>, Error> {
        Ok(self.stored_matches(number)?.into_iter().map(|kept| kept.summary).collect())
    }

    pub(super) fn stored_matches(&self, number: u64) -> Result<Vec<Match>, Error> {
        let (jobs, mut matches) = (self.store.saved_jobs(), Vec::new());
        for head in jobs.match_heads(number, now())? {
            matches.extend(jobs.matched(number, &head.view)?);
        }
        Ok(matches)
    }

    /// Replaces a job's matches by those of `summaries` that fit it, scored by `query`. `is_partial` is given after a search of
    /// the network.
    pub(crate) fn record_matches(
        &self,
        number: u64,
        query: &Query,
        summaries: Vec<Signed<Summary>>,
        is_partial: Option<bool>,
    ) -> Result<Recorded, Error> {
        self.store.saved_jobs().clear_scores(Some(number))?;
        let leads = newest(summaries).into_iter().map(|(view, one)| (view, Lead::New(one))).collect();
        self.record_leads(number, query, leads, &|_| None, is_partial)
    }

    /// `read` gives the summary of a known lead that moves up into the matches.
    pub(super) fn record_leads(
        &self,
        number: u64,
        query: &Query,
        mut leads: BTreeMap<PublicKey, Lead>,
        read: &dyn Fn(&PublicKey) -> Option<Signed<Summary>>,
        is_partial: Option<bool>,
    ) -> Result<Recorded, Error> {
        let (mut record, jobs, at) = (self.open_record(number)?, self.store.saved_jobs(), now());
        let pipeline = self.pipeline(number, None)?;
        leads.remove(&self.identity.view.public());
        let blocklist = self.blocklist();
        leads.retain(|view, _| !pipeline.is_erased(&view.to_string()) && !blocklist.hides(view));
        let stored: BTreeSet<String> =
            jobs.match_heads(number, at)?.into_iter().map(|head| head.view).collect();

        let mut scorer = Scorer::new(self, &record.draft, query);
        let mut verdicts = scorer.judge(number, leads, &pipeline.applications)?;
        verdicts.sort_unstable_by_key(|(view, _, verdict)| match verdict {
            Verdict::Fit(rank, _) => Ok((false, *rank, *view)),
            Verdict::Further(rank, _) => Ok((true, *rank, *view)),
            _ => Err(()),
        });
        let listed = verdicts.iter().filter_map(|(view, tag, verdict)| match verdict {
            Verdict::Fit(rank, needs) | Verdict::Further(rank, needs) => Some((*view, *tag, *rank, *needs)),
            _ => None,
        });
        let best: Vec<_> = listed.take(SAVED_JOB_MATCHES_MAX).collect();
        let is_missing =
            |view: &&PublicKey| !scorer.matches.contains_key(view) && !stored.contains(&view.to_string());
        let promoted = best.iter().map(|(view, ..)| view).filter(is_missing).filter_map(read).collect();
        scorer.score_all(newest(promoted));

        let (mut recorded, mut matches) = (Recorded::default(), Vec::new());
        for (view, tag, rank, needs) in best {
            recorded.matches.insert(tag);
            recorded.samples.extend(needs.map(|needs| (needs, view)));
            matches.push(RankedMatch { view, rank, scored: scorer.matches.remove(&view) });
        }
        tracing::debug!(job = number, scored = scorer.scored, "a job was searched");
        drop(scorer);
        record.searched = Some(at);
        record.has_more = matches!(verdicts.get(SAVED_JOB_MATCHES_MAX), Some((.., Verdict::Fit(..))));
        record.farther_away = verdicts.iter().filter(|(.., verdict)| *verdict == Verdict::TooFar).count();
        record.is_partial = is_partial.unwrap_or(record.is_partial);
        self.put_record(number, &record)?;
        if !pipeline.applications.is_empty() {
            jobs.tidy_applications(number, &pipeline.open_views(), self.trusted_time()?)?;
        }
        recorded.has_new =
            jobs.set_matches(number, &matches, at, self.home.config()?.page.webhook.is_some())?;
        recorded.verdicts = verdicts.into_iter().map(|(_, tag, verdict)| (tag, verdict)).collect();
        Ok(recorded)
    }
}

/// Scores summaries for one job.
struct Scorer<'a> {
    home: &'a OpenHome,
    draft: &'a JobDraft,
    query: &'a Query,
    criteria: Criteria<'a>,
    ranker: OnceCell<Ranker<'a>>,
    /// How many it has scored, and those of them that fit.
    scored: usize,
    matches: BTreeMap<PublicKey, Match>,
}

impl<'a> Scorer<'a> {
    fn new(home: &'a OpenHome, draft: &'a JobDraft, query: &'a Query) -> Self {
        let criteria = Criteria::new(&draft.advert, &home.vocabulary);
        Scorer { home, draft, query, criteria, ranker: OnceCell::new(), scored: 0, matches: BTreeMap::new() }
    }

    /// The verdict on each lead.
    fn judge(
        &mut self,
        job: u64,
        leads: BTreeMap<PublicKey, Lead>,
        marks: &JobApplications,
    ) -> Result<Vec<(PublicKey, Tag, Verdict)>, Error> {
        let (mut verdicts, mut new, mut rated) = (Vec::new(), BTreeMap::new(), Vec::new());
        for (view, lead) in leads {
            match lead {
                Lead::New(summary) => drop(new.insert(view, summary)),
                Lead::Known(tag, verdict) => {
                    verdicts.push((view, tag, verdict));
                    if !marks.is_empty() && rating(marks, &view.to_string()).is_some() {
                        rated.extend(self.home.store.saved_jobs().matched(job, &view.to_string())?);
                    }
                }
            }
        }
        verdicts.extend(self.score_all(new));
        let order = MatchOrder::new(marks, self.matches.values().chain(&rated), &self.home.vocabulary);
        let verifier = Verifier::new(now(), &self.home.trust.for_candidates);
        for (view, one) in &self.matches {
            let needs = Proofs::of(one.summary.body()).needs(&verifier);
            let needs = (!needs.is_empty()).then(|| Tag::of(&Id::of(format!("{needs:?}").as_bytes())));
            let verdict = if one.facts.is_further { Verdict::Further } else { Verdict::Fit };
            verdicts.push((*view, Tag::of(&one.summary.id()), verdict(order.rank(one), needs)));
        }
        Ok(verdicts)
    }

    /// Keeps those who are listed, and returns the verdicts on the others.
    fn score_all(
        &mut self,
        mut summaries: BTreeMap<PublicKey, Signed<Summary>>,
    ) -> Vec<(PublicKey, Tag, Verdict)> {
        let (mut others, at) = (Vec::new(), now());
        summaries.retain(|_, summary| summary.body().is_current(at));
        if summaries.is_empty() {
            return others;
        }
        self.scored += summaries.len();
        let mut reader = self.home.proof_reader(&|view| summaries.contains_key(view));
        for (view, summary) in summaries {
            let tag = Tag::of(&summary.id());
            match self.score(summary, &mut reader) {
                Ok(one) => drop(self.matches.insert(view, one)),
                Err(verdict) => others.push((view, tag, verdict)),
            }
        }
        others
    }

    /// A job that keeps its search has the matches of that search.
    fn placed(
        &self,
        placement: Placement,
        summary: &Summary,
        standing: &dyn Fn() -> Vec<Standing>,
    ) -> Placement {
        if self.draft.search().is_none() {
            return placement;
        }
        let is_found = ranking::finding(self.query, summary, &standing(), &self.home.vocabulary).is_match;
        Placement {
            is_match: is_found && (placement.is_match || self.query.jobs().next().is_none()),
            ..placement
        }
    }

    fn score(&self, summary: Signed<Summary>, reader: &mut ProofReader<'_>) -> Result<Match, Verdict> {
        let ranker = self.ranker.get_or_init(|| Ranker::new(self.query, &self.home.vocabulary, now()));
        if self.draft.filters.as_ref().is_some_and(|filters| !filters.keep(summary.body().content())) {
            return Err(Verdict::Unfit);
        }
        let (held, within) = (holdings(summary.body()), self.draft.within());
        let band = ranker.closeness(summary.body()).map(|closeness| closeness.band);
        let (area, region) = (summary.body().content().area(), &summary.body().content().terms().region);
        let is_reached = within.is_none_or(|within| match (area, region) {
            (Some(_), _) => summary.body().content().particulars().is_near(area, region.as_ref(), within),
            (None, Some(region)) => within.town.region().contains(region),
            (None, None) => true,
        });
        if !is_reached {
            let person = self.criteria.person_of(held, summary.body());
            let stated = || ranking::stated_for_anyone(summary.body());
            let is_match = self.placed(self.criteria.place(&person, band), summary.body(), &stated).is_match;
            return Err(if is_match { Verdict::TooFar } else { Verdict::Unfit });
        }
        let km = area.zip(self.draft.advert.town).map(|(area, town)| area.km_from(town));
        let (standing, proofs) = reader.judge(summary.body());
        let person = self.criteria.person_of(in_force(held, &proofs), summary.body());
        let placement = self.placed(self.criteria.place(&person, band), summary.body(), &|| standing.clone());
        // Somebody from an earlier search, before the job or the profile changed.
        if !placement.is_match
            && (self.draft.search().is_some() || self.criteria.words_met(&person) == 0)
            && !ranking::matches(self.query, summary.body(), &standing, &self.home.vocabulary)
        {
            return Err(Verdict::Unfit);
        }
        let lines = ranker.lines(summary.body(), &standing);
        let ranking::Score { points, terms } = lines.as_slice().into();
        let shown_band = self.criteria.band(&person, band);
        // Whoever does the same work loses no places by keeping her town to herself.
        let is_nearby = within.is_none() || area.is_some() || shown_band == Some(ranking::Band::Close);
        let relevant = self.criteria.relevant(&person);
        let is =
            |skill: &SkillId, state| proofs.iter().any(|proof| proof.skill == *skill && proof.state == state);
        let mut backed = standing.iter().filter(|one| relevant.contains(&one.skill));
        let facts = MatchFacts {
            met: self.criteria.met(&person),
            precedence: self.criteria.precedence(&person, shown_band, points),
            is_further: !placement.is_match,
            is_licensed: placement.is_licensed,
            km,
            band,
            shown_band,
            has_certificate: backed.clone().any(|one| one.named || one.award.is_some()),
            has_verified: backed.any(|one| is(&one.skill, Verification::Verified)),
            career: summary.body().content().introduction().career(),
            updated: confirmation::of(summary.body()).unwrap_or(summary.body().issued()),
        };
        Ok(Match { summary, points, terms, lines, is_nearby, facts })
    }
}
