//! A workspace's search of its hub's index for a job. It scores only what has changed since the last one.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{id::Id, key::PublicKey, retrieval::Tag, signed::Signed, summary::Summary};

use super::{
    matching::{JobQueries, LEADS, Lead, Recorded, newest},
    order::rating,
};
use crate::{
    api::{Error, method::encode},
    clock::now,
    open_home::OpenHome,
    shared_index::SharedIndex,
    store::{LastSearch, Verdict},
};

/// How long a score is reused. Claims age and certificates expire.
const SCORE_TTL_MS: u64 = 24 * 3600 * 1000;

impl OpenHome {
    /// Records a search if nothing has changed that the job's matches depend on, and says whether that is so.
    pub(crate) fn confirm_matches(&self, number: u64, index: &SharedIndex) -> Result<bool, Error> {
        let mut record = self.open_record(number)?;
        let Some(last) = self.reusable_search(number)? else { return Ok(false) };
        let is_current = index.version.is_some()
            && last.index == index.version
            && last.presented.iter().eq(&self.store.inquiries.presented_numbers()?)
            && last.statuses == self.statuses(number, &last.samples)?;
        if is_current {
            (record.searched, record.is_partial) = (Some(now()), false);
            self.put_record(number, &record)?;
        }
        Ok(is_current)
    }

    /// As [`OpenHome::record_matches`], with the best of the hub's index. `elsewhere` are summaries that the hub may lack.
    pub(crate) fn match_at_hub(
        &self,
        number: u64,
        queries: &JobQueries,
        index: &SharedIndex,
        elsewhere: Vec<Signed<Summary>>,
        is_partial: Option<bool>,
    ) -> Result<Recorded, Error> {
        let (jobs, elsewhere) = (self.store.saved_jobs(), newest(elsewhere));
        let mut views: BTreeSet<PublicKey> = elsewhere.keys().copied().collect();
        views.extend(queries.all().flat_map(|query| index.reader.best(query, LEADS)));
        views.extend(
            jobs.match_heads(number, now())?.iter().filter_map(|head| head.view.parse::<PublicKey>().ok()),
        );

        let presented = BTreeSet::from_iter(self.store.inquiries.presented_numbers()?);
        let (last, mut known, mut presenters) =
            (self.reusable_search(number)?, BTreeMap::new(), BTreeSet::new());
        if let Some(last) = &last {
            known = jobs.verdicts(number)?;
            if last.statuses != self.statuses(number, &last.samples)? {
                known.retain(|_, verdict| {
                    !matches!(verdict, Verdict::Fit(_, Some(_)) | Verdict::Further(_, Some(_)))
                });
            }
            for inquiry in &presented ^ &last.presented {
                presenters.extend(self.store.inquiries.get(inquiry)?.map(|thread| thread.other()));
            }
        }

        let read = |view: &PublicKey| index.reader.summary(view).or_else(|| elsewhere.get(view).cloned());
        let mut leads = BTreeMap::new();
        for view in views {
            let Some(id) = index.reader.id(&view)?.or_else(|| elsewhere.get(&view).map(Signed::id)) else {
                continue;
            };
            let lead = match known.get(&Tag::of(&id)).filter(|_| !presenters.contains(&view)) {
                Some(verdict) => Some(Lead::Known(Tag::of(&id), *verdict)),
                None => read(&view).map(Lead::New),
            };
            leads.extend(lead.map(|lead| (view, lead)));
        }
        let is_partial = if index.version.is_some() { Some(false) } else { is_partial };
        let recorded = self.record_leads(number, &queries.anywhere, leads, &read, is_partial)?;

        let samples = Vec::from_iter(recorded.samples.values().copied());
        let (basis, scored) = match last {
            Some(last) => (last.basis, last.scored),
            None => (self.score_basis(number)?, now()),
        };
        let statuses = self.statuses(number, &samples)?;
        let search = LastSearch { basis, index: index.version, scored, presented, samples, statuses };
        jobs.put_scores(number, &search, &recorded.verdicts)?;
        Ok(recorded)
    }

    /// Matches whose proofs together need every document that the proofs of all matches need.
    pub(crate) fn proof_samples(&self, number: u64) -> Result<Vec<Signed<Summary>>, Error> {
        match self.store.saved_jobs().last_search(number)? {
            Some(last) => self.summaries_of(number, &last.samples),
            None => self.matched_summaries(number),
        }
    }

    fn summaries_of(&self, number: u64, views: &[PublicKey]) -> Result<Vec<Signed<Summary>>, Error> {
        let mut summaries = Vec::new();
        for view in views {
            summaries
                .extend(self.store.saved_jobs().matched(number, &view.to_string())?.map(|one| one.summary));
        }
        Ok(summaries)
    }

    fn statuses(&self, number: u64, samples: &[PublicKey]) -> Result<Id, Error> {
        Ok(self.status_digest(&self.summaries_of(number, samples)?))
    }

    fn reusable_search(&self, number: u64) -> Result<Option<LastSearch>, Error> {
        let is_recent = |last: &LastSearch| (last.scored..last.scored.plus_ms(SCORE_TTL_MS)).contains(&now());
        let Some(last) = self.store.saved_jobs().last_search(number)?.filter(is_recent) else {
            return Ok(None);
        };
        Ok((last.basis == self.score_basis(number)?).then_some(last))
    }

    fn score_basis(&self, number: u64) -> Result<Id, Error> {
        let jobs = self.store.saved_jobs();
        let marks = jobs.applications(number, None)?;
        let heads = if marks.is_empty() { Vec::new() } else { jobs.match_heads(number, now())? };
        let ratings = BTreeMap::from_iter(
            heads.iter().filter_map(|head| Some((&head.view, rating(&marks, &head.view)?))),
        );
        let program = (env!("CARGO_PKG_VERSION"), self.vocabulary.digest());
        let trust = (&self.trust.for_candidates, self.trust.for_candidates.anchors().len());
        Ok(Id::of(encode(&(program, self.open_job(number)?, ratings, trust))?.to_string().as_bytes()))
    }
}
