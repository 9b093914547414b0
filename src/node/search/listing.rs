//! Results that are explained on demand: for a page of a list, or for a rank of the last query.

use knackmesh_protocol::{
    credential::Credential,
    limits::STATUS_DATE_SHOWN_MS,
    peer::{Coverage, Found, Outcome, Proof, Ranked, Scoring},
    published::Proofs,
    ranking, wire,
};
use serde::{Deserialize, Serialize};

use super::{
    last_query::Row,
    typed::{Part, Placer},
    verdicts::{Presented, with_distinct_lists},
};
use crate::{
    api::{
        Error,
        carried::Bytes,
        jobs::Advert,
        search::{
            candidate::{Candidate, SearchReport},
            listing::{Entry, Listing},
            report::presentation,
        },
    },
    clock::now,
    open_home::OpenHome,
};

/// A result with all that it takes to explain it later.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Unexplained {
    rank: usize,
    presentation: String,
    /// Its `standing` is empty if the claims count as the summary states them, which halves most rows.
    pub result: Ranked,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    presented: Option<Presented>,
}

impl Unexplained {
    fn new(rank: usize, mut result: Ranked, presented: Option<Presented>) -> Self {
        if result.standing == ranking::stated_for_anyone(result.summary.body()) {
            result.standing.clear();
        }
        Unexplained { rank, presentation: presentation(&result.proof), result, presented }
    }

    fn into_parts(mut self) -> ((usize, String), Ranked) {
        if self.result.standing.is_empty() {
            self.result.standing = ranking::stated_for_anyone(self.result.summary.body());
        }
        ((self.rank, self.presentation), self.result)
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The date of the oldest status behind the results of a running search, unless all are of just now.
    pub(crate) fn status_date(&self, outcome: &Outcome) -> Option<knackmesh_protocol::time::Timestamp> {
        self.oldest_status(&outcome.results).filter(|at| now().since_ms(*at) >= STATUS_DATE_SHOWN_MS)
    }

    /// The report of an outcome, with what this home knows of the credentials and their issuers.
    pub(crate) fn search_report(&self, report: SearchReport, outcome: &Outcome) -> SearchReport {
        let mut report = self.knowledge.with_findings(report);
        let mut reader = self.status_reader();
        for (result, found) in report.results.iter_mut().zip(&outcome.results) {
            result.proofs = self.result_proofs(&found.standing, &found.published, &found.proof);
            if result.proofs.iter().any(|one| self.may_be_dated(one)) {
                let summary = found.summary.body();
                if let Proof::Presented(proven) = &found.proof {
                    self.note_status_dates(summary.view(), proven);
                }
                reader.date(&summary.view(), &Proofs::of(summary), &mut result.proofs);
            }
        }
        report
    }

    pub(super) fn explain(&self, scoring: &Scoring, results: Vec<Unexplained>) -> Vec<Candidate> {
        let (places, ranked): (Vec<_>, _) = results.into_iter().map(Unexplained::into_parts).unzip();
        let results: Vec<Found> = scoring.explain(ranked, &self.vocabulary, &self.identity.root);
        let (query, coverage) = (scoring.query.clone(), Coverage::default());
        let outcome = Outcome { query, results, withheld: Vec::new(), coverage, elapsed_ms: 0 };
        let report = SearchReport::new("", Vec::new(), &outcome, &self.vocabulary);
        let mut candidates = self.search_report(report, &outcome).results;
        for (candidate, place) in candidates.iter_mut().zip(places) {
            (candidate.rank, candidate.presentation) = place;
        }
        candidates
    }

    /// Makes a search with deferred explanations the last query, and lists its results. `report` has no results.
    pub(crate) fn list_matches(
        &mut self,
        mut report: SearchReport,
        outcome: &Outcome,
        ranked: Option<(Scoring, Vec<Ranked>)>,
        advert: Option<&Advert>,
    ) -> Listing {
        let Some((scoring, ranked)) = ranked else {
            self.remember_query(&mut report, outcome);
            return Listing { report, entries: Vec::new(), ranked: 0, scoring: None };
        };
        let count = ranked.len();
        report.withheld.iter_mut().filter_map(|row| row.rank.as_mut()).for_each(|rank| *rank += count);
        let parts = self.parts(&ranked, &scoring, advert);
        let mut all = Vec::new();
        for (rank, result) in (1..).zip(ranked) {
            let view = result.summary.body().view();
            if let Proof::Presented(proven) = &result.proof {
                self.knowledge.note_listed(view, proven.holder.clone());
            }
            let presented = self.keep_presented(&view, &result.proof);
            all.push(Unexplained::new(rank, result, presented));
        }
        let has_presented = |one: &Unexplained| matches!(one.result.proof, Proof::Presented(_));
        report.results =
            self.explain(&scoring, all.iter().filter(|one| has_presented(one)).cloned().collect());
        self.erasures.filter(&mut report);
        let encoded: Vec<Vec<u8>> = all.iter().map(wire::encode).collect();
        let row = |(one, bytes): (&Unexplained, &Vec<u8>)| {
            if has_presented(one) {
                Row::of(&one.result.summary).with(one.presented.clone())
            } else {
                Row::unexplained(one, bytes.clone())
            }
        };
        self.remember_rows(&mut report, all.iter().zip(&encoded).map(row).collect(), outcome, Some(&scoring));

        let explained = std::mem::take(&mut report.results);
        let entry = |((one, bytes), part): ((&Unexplained, &Vec<u8>), Part)| {
            let is_erased =
                has_presented(one) && explained.iter().all(|candidate| candidate.rank != one.rank);
            let view = one.result.summary.body().view().to_string();
            (!is_erased)
                .then(|| (part, Entry { view, is_further: part.is_further, content: Bytes(bytes.clone()) }))
        };
        let mut entries: Vec<_> = all.iter().zip(&encoded).zip(parts).filter_map(entry).collect();
        entries.sort_by_key(|(part, _)| *part);
        let entries = entries.into_iter().map(|(_, entry)| entry).collect();
        Listing { report, entries, ranked: count, scoring: Some(Bytes(wire::encode(&scoring))) }
    }

    /// The part of the list of each result.
    fn parts(&self, ranked: &[Ranked], scoring: &Scoring, job: Option<&Advert>) -> Vec<Part> {
        let placer = Placer::new(&scoring.query, job, &self.vocabulary, scoring.time);
        let part = |one: &Ranked| {
            let proofs = self.result_proofs(&one.standing, &one.published, &one.proof);
            placer.part(one.summary.body(), &one.standing, &proofs)
        };
        ranked.iter().map(part).collect()
    }

    /// Orders explained results: the matches by the terms that they meet, then the further people.
    pub(crate) fn put_matches_first(&self, outcome: &mut Outcome, job: Option<&Advert>) {
        let Some(at) = outcome.results.first().map(|found| found.statement.body().time) else { return };
        let placer = Placer::new(&outcome.query, job, &self.vocabulary, at);
        outcome.results.sort_by_cached_key(|one| {
            let proofs = self.result_proofs(&one.standing, &one.published, &one.proof);
            placer.part(one.summary.body(), &one.standing, &proofs).without_band()
        });
    }

    /// Explains entries of a listing, without their score statements.
    #[operation(name = ExplainResults, Computer, role = Recruiter)]
    pub(crate) fn explain_entries(
        &self,
        scoring: Bytes,
        entries: Vec<Entry>,
    ) -> Result<Vec<Candidate>, Error> {
        let mut all = decoded(&entries);
        let mut reader =
            self.proof_reader(&|view| all.iter().any(|one| one.result.summary.body().view() == *view));
        for Unexplained { result, presented, .. } in &mut all {
            (result.standing, result.published, result.proof) =
                self.judge_again(&mut reader, result.summary.body(), presented.as_ref());
        }
        Ok(self.explain(&scoring.decode()?, all).into_iter().map(without_statement).collect())
    }
}

/// The credentials whose status these entries show.
pub(crate) fn credentials_of(entries: &[Entry]) -> Vec<Credential> {
    let mut all = Vec::new();
    for Unexplained { result, presented, .. } in decoded(entries) {
        all.extend(Proofs::of(result.summary.body()).credentials().cloned());
        all.extend(presented.iter().flat_map(Presented::credentials));
    }
    with_distinct_lists(all.into_iter())
}

/// A presentation can make its entry too large to read, which must not cost the others their page.
fn decoded(entries: &[Entry]) -> Vec<Unexplained> {
    entries.iter().filter_map(|entry| entry.content.decode().ok()).collect()
}

fn without_statement(mut candidate: Candidate) -> Candidate {
    candidate.statement = String::new();
    candidate
}
