//! The last query of a home: its report without the results, and a row for each rank.
//!
//! Each score statement quotes the query, which for a job is most of its 14 kB. So the rows leave it out, and it is stored once.

mod withdrawn;

use std::collections::BTreeSet;

use knackmesh_protocol::{
    former,
    key::PublicKey,
    limits::LEASE_MAX_MS,
    message::Envelope,
    peer::{Found, Outcome, Scoring},
    retention,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    wire,
};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use tracing::debug;

use super::{listing::Unexplained, shortlist::RETENTION_DAYS, verdicts::Presented};
use crate::{
    api::{
        Error, Exit,
        jobs::Advert,
        search::candidate::{Candidate, SearchReport},
    },
    clock::now,
    hiring::fit::Criteria,
    open_home::OpenHome,
    store::{StoreError, records},
};

const ALL: &str = "last_query";
const REPORT: &str = "last_query/report";
const QUOTE: &str = "last_query/quote";
const SCORING: &str = "last_query/scoring";
const ADVERT: &str = "last_query/advert";
const ROWS: &str = "last_query/rank";

/// One rank: a result, or somebody who was withheld and can be asked.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Row {
    view: Option<PublicKey>,
    summary: Option<Envelope>,
    /// JSON. With `statement_end`, its statement ends where the quote begins.
    result: Option<String>,
    statement_end: Option<String>,
    /// In place of summary and result: an [`Unexplained`].
    unexplained: Option<Envelope>,
    /// What `result` was verified from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    presented: Option<Presented>,
}

impl Row {
    pub fn of(summary: &Signed<Summary>) -> Row {
        Row { view: Some(summary.body().view()), summary: Some(Envelope(summary.encode())), ..Row::default() }
    }

    pub fn with(self, presented: Option<Presented>) -> Row {
        Row { presented, ..self }
    }

    pub fn unexplained(one: &Unexplained, encoded: Vec<u8>) -> Row {
        let view = Some(one.result.summary.body().view());
        Row { view, unexplained: Some(Envelope(encoded)), ..Row::default() }
    }

    fn to_explain(&self) -> Option<Unexplained> {
        let bytes = &self.unexplained.as_ref()?.0;
        wire::decode(bytes, bytes.len()).ok()
    }

    fn summary(&self) -> Option<Signed<Summary>> {
        match &self.summary {
            Some(summary) => Signed::decode(&summary.0).ok(),
            None => self.to_explain().map(|one| one.result.summary),
        }
    }

    fn set_result(&mut self, result: &mut Candidate, quote: &str) {
        let statement = std::mem::take(&mut result.statement);
        let at = quote.get(..32).and_then(|beginning| statement.find(beginning));
        let parts = at.and_then(|at| Some((&statement[..at], statement[at..].strip_prefix(quote)?)));
        result.statement = parts.map_or(&*statement, |(beginning, _)| beginning).to_owned();
        (self.result, self.statement_end) =
            (serde_json::to_string(result).ok(), parts.map(|(_, end)| end.to_owned()));
        result.statement = statement;
    }

    fn result(&self, quote: &str) -> Option<Candidate> {
        let mut result: Candidate = serde_json::from_str(self.result.as_ref()?).ok()?;
        result.statement.extend(self.statement_end.iter().flat_map(|end| [quote, end]));
        Some(result)
    }
}

fn row_name(rank: usize) -> String {
    format!("{ROWS}/{rank:06}")
}

fn named(name: &str, value: &impl Serialize) -> (String, Vec<u8>) {
    (name.to_owned(), wire::encode(value))
}

#[knackmesh_macros::operations]
impl OpenHome {
    fn query_value<T: DeserializeOwned>(&self, name: &str) -> Result<Option<T>, StoreError> {
        Ok(self.store.query_values(name)?.first().and_then(|(_, bytes)| wire::decode_kept(bytes).ok()))
    }

    /// Keeps a search for `knack score show` and `knack inquiry send`. If the disk refuses, the query is still answered.
    pub(crate) fn remember_query(&mut self, report: &mut SearchReport, outcome: &Outcome) {
        let row = |found: &Found| {
            Row::of(&found.summary).with(self.keep_presented(&found.summary.body().view(), &found.proof))
        };
        let rows = outcome.results.iter().map(row).collect();
        self.remember_rows(report, rows, outcome, None);
    }

    /// The same, with a row for each result.
    pub(super) fn remember_rows(
        &mut self,
        report: &mut SearchReport,
        mut rows: Vec<Row>,
        outcome: &Outcome,
        scoring: Option<&Scoring>,
    ) {
        rows.extend(
            outcome.withheld.iter().filter_map(|withheld| withheld.can_be_asked.as_deref()).map(Row::of),
        );
        let remember = || {
            self.store_query(report, rows, &wire::hex(&wire::encode(&outcome.query)), scoring, now())?;
            self.forget_feedback()?;
            self.store.flush()
        };
        if let Err(error) = remember() {
            self.store.undo();
            debug!(%error, "the query was not saved");
        }
    }

    /// Has the results of the last query judged by this advert from now on.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn remember_advert(&self, advert: &Advert) -> Result<(), StoreError> {
        let value = named(ADVERT, &serde_json::to_string(advert).unwrap_or_default());
        self.store.replace_query_values(ADVERT, vec![value])
    }

    fn store_query(
        &self,
        report: &mut SearchReport,
        mut rows: Vec<Row>,
        quote: &str,
        scoring: Option<&Scoring>,
        asked: Timestamp,
    ) -> Result<(), StoreError> {
        for result in &mut report.results {
            if let Some(row) = result.rank.checked_sub(1).and_then(|at| rows.get_mut(at)) {
                row.set_result(result, quote);
            }
        }
        // Whoever asked for erasure during the search has no result.
        rows.iter_mut().filter(|row| row.result.is_none()).for_each(|row| row.presented = None);
        let results = std::mem::take(&mut report.results);
        let mut head = report.clone();
        report.results = results;
        // These can quote credentials without naming the DID that an erasure request would carry.
        head.fetched.clear();
        head.withheld.iter_mut().for_each(|row| row.reason.clear());
        self.store.remove(records::EARLIER_REPORT)?;
        self.store.remove(records::EARLIER_SUMMARIES)?;
        let report = serde_json::to_string(&head).unwrap_or_default();
        let mut values = vec![named(REPORT, &report), named(QUOTE, &quote), named(SCORING, &scoring)];
        values.extend((1..).zip(&rows).map(|(rank, row)| named(&row_name(rank), row)));
        let revision = self.store.revision();
        self.store.replace_query_values(ALL, values)?;
        self.store.put(records::LAST_QUERY_AT, &asked)?;
        self.store.mute_since(revision);
        self.store.put(records::HAS_LAST_QUERY, &true)?;
        self.store.inquiries.sweep_by(self.query_retention_end(&head)?)
    }

    /// The query that an earlier release stored, if it is the last one.
    fn earlier_query(&self) -> Result<Option<(SearchReport, Vec<Row>)>, StoreError> {
        let Some(text) = self.store.get(records::EARLIER_REPORT)? else { return Ok(None) };
        let Some(report) = crate::former::last_query(&text) else { return Ok(None) };
        let found: Vec<Envelope> = self.store.get(records::EARLIER_SUMMARIES)?.unwrap_or_default();
        let row = |envelope: &Envelope| {
            Signed::decode(&envelope.0).map(|summary| Row::of(&summary)).unwrap_or_default()
        };
        let mut rows: Vec<Row> = found.iter().map(row).collect();
        let ranks = report.results.iter().map(|result| result.rank).fold(rows.len(), usize::max);
        rows.resize_with(ranks, Row::default);
        Ok(Some((report, rows)))
    }

    /// Moves such a query into rows. As one value, it slows down every read of a setting.
    pub(crate) fn convert_earlier_query(&self) -> Result<(), StoreError> {
        let Some((mut report, rows)) = self.earlier_query()? else { return Ok(()) };
        let asked = self.asked_at(&report)?;
        self.store_query(&mut report, rows, "", None, asked)?;
        self.store.flush_erased()
    }

    fn query_rows(&self) -> Result<Vec<(usize, Row)>, StoreError> {
        let row = |(name, bytes): (String, Vec<u8>)| {
            Some((name.rsplit('/').next()?.parse().ok()?, wire::decode_kept(&bytes).ok()?))
        };
        Ok(self.store.query_values(ROWS)?.into_iter().filter_map(row).collect())
    }

    fn scoring(&self) -> Result<Option<Scoring>, StoreError> {
        let read = |bytes: &[u8]| wire::decode_kept(bytes).unwrap_or_else(|_| former::query::scoring(bytes));
        Ok(self.store.query_values(SCORING)?.first().and_then(|(_, bytes)| read(bytes)))
    }

    fn quote(&self) -> Result<String, StoreError> {
        Ok(self.query_value(QUOTE)?.unwrap_or_default())
    }

    fn results_of<'a>(
        &self,
        rows: impl Iterator<Item = &'a Row> + Clone,
    ) -> Result<Vec<Candidate>, StoreError> {
        let quote = self.quote()?;
        let mut results: Vec<Candidate> = rows.clone().filter_map(|row| row.result(&quote)).collect();
        if let Some(scoring) = self.scoring()? {
            results.extend(self.explain(&scoring, rows.filter_map(Row::to_explain).collect()));
            results.sort_by_key(|result| result.rank);
        }
        if let Some(advert) =
            self.query_value::<String>(ADVERT)?.and_then(|text| serde_json::from_str::<Advert>(&text).ok())
        {
            let criteria = Criteria::new(&advert, &self.vocabulary);
            for result in &mut results {
                criteria.judge(result);
            }
        }
        Ok(results)
    }

    /// The last query without its results.
    pub(crate) fn last_query_head(&self) -> Result<Option<SearchReport>, StoreError> {
        Ok(self.query_value::<String>(REPORT)?.and_then(|text| serde_json::from_str(&text).ok()))
    }

    pub(crate) fn last_query(&self) -> Result<Option<SearchReport>, StoreError> {
        if let Some((report, _)) = self.earlier_query()? {
            return Ok(Some(report));
        }
        let Some(mut report) = self.last_query_head()? else { return Ok(None) };
        report.results = self.results_of(self.query_rows()?.iter().map(|(_, row)| row))?;
        Ok(Some(report))
    }

    /// The last query without the proofs that no longer hold.
    pub(crate) fn corrected_query(&self) -> Result<Option<SearchReport>, Error> {
        let Some(mut report) = self.last_query()? else { return Ok(None) };
        let rows = self.query_rows()?;
        let mut reader = self.proof_reader(&|view| rows.iter().any(|(_, row)| row.view == Some(*view)));
        for result in report.results.iter_mut().filter(|one| one.claims.iter().any(|claim| claim.proven)) {
            if let Some((_, row)) = rows.iter().find(|(rank, _)| *rank == result.rank)
                && (row.presented.is_some() || result.checks.is_empty())
                && let Some(summary) = row.summary()
            {
                self.correct_result(&mut reader, result, summary.body(), row.presented.as_ref())?;
            }
        }
        Ok(Some(report))
    }

    /// What the result of this rank has presented.
    pub(super) fn presented_at(&self, rank: usize) -> Result<Option<Presented>, StoreError> {
        Ok(self.query_value::<Row>(&row_name(rank))?.and_then(|row| row.presented))
    }

    /// The last query with at least the result of this rank, and what was published by whom it found there.
    pub(crate) fn found_at(&self, rank: usize) -> Result<(SearchReport, Signed<Summary>), Error> {
        let hint = "search first: `knack query QUERY`; ranks begin at 1";
        let (report, row) = match (self.earlier_query()?, self.last_query_head()?) {
            (Some((report, rows)), _) => {
                (report, rank.checked_sub(1).and_then(|at| rows.into_iter().nth(at)))
            }
            (None, Some(mut head)) => {
                let row = self.query_value::<Row>(&row_name(rank))?;
                head.results = self.results_of(row.iter())?;
                (head, row)
            }
            (None, None) => {
                return Err(Error::new(Exit::Usage, "no query has been run in this home yet", hint));
            }
        };
        let is_there = report.results.iter().any(|row| row.rank == rank)
            || report.withheld.iter().any(|row| row.rank == Some(rank));
        let summary = row.filter(|_| is_there).and_then(|row| row.summary()).ok_or_else(|| {
            Error::new(Exit::Usage, format!("the last query has no rank {rank} that can be asked"), hint)
        })?;
        Ok((report, summary))
    }

    /// The rank of somebody whom the last query found.
    pub(crate) fn rank_of(&self, person: &str) -> Result<usize, Error> {
        let rows = match self.earlier_query()? {
            Some((_, rows)) => (1..).zip(rows).collect(),
            None => self.query_rows()?,
        };
        let is_it = |(_, row): &(usize, Row)| row.view.is_some_and(|view| view.to_string() == person);
        rows.into_iter().find(is_it).map(|(rank, _)| rank).ok_or_else(|| {
            let message = "a recipient is not among the results of the last query";
            Error::new(Exit::Refused, message, "repeat the query, and choose from its results")
        })
    }

    /// Removes the results for which `erased` gives a view, and adds those to `views`. Of all `views`, the summaries with proofs go too.
    /// The others keep their ranks.
    pub(crate) fn erase_query_results(
        &self,
        views: &mut BTreeSet<PublicKey>,
        erased: impl Fn(&Candidate) -> Option<PublicKey>,
    ) -> Result<(), StoreError> {
        if let Some((mut report, rows)) = self.earlier_query()? {
            let asked = self.asked_at(&report)?;
            self.store_query(&mut report, rows, "", None, asked)?;
        }
        for (rank, mut row) in self.query_rows()? {
            let view = row.result("").and_then(|result| erased(&result));
            views.extend(view);
            let has_proofs = |summary: Signed<Summary>| !summary.body().content().proofs().is_empty();
            let loses_summary =
                row.view.is_some_and(|view| views.contains(&view)) && row.summary().is_some_and(has_proofs);
            if loses_summary {
                (row.view, row.summary, row.unexplained) = (None, None, None);
            }
            if view.is_some() || loses_summary {
                (row.result, row.statement_end, row.presented) = (None, None, None);
                let name = row_name(rank);
                self.store.replace_query_values(&name, vec![named(&name, &row)])?;
            }
        }
        Ok(())
    }

    fn asked_at(&self, report: &SearchReport) -> Result<Timestamp, StoreError> {
        // Earlier releases did not store the time, but no lease had begun after it.
        let earliest = report.results.iter().map(|row| row.expires.minus_ms(LEASE_MAX_MS)).max();
        Ok(self.store.get(records::LAST_QUERY_AT)?.or(earliest).unwrap_or(Timestamp::EPOCH))
    }

    pub(crate) fn query_retention_end(&self, report: &SearchReport) -> Result<Timestamp, StoreError> {
        Ok(retention::end(self.asked_at(report)?, report.retention_days.unwrap_or(RETENTION_DAYS)))
    }
}
