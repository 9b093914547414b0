//! Calls that wait for the peer, and how they end.

use knackmesh_protocol::{
    limits::MEMBER_CLOCK_AHEAD_MAX_MS,
    peer::{ClockDifference, Reply as PeerReply, SearchError, SearchTrace},
    query::Parsed,
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};

use super::{Node, NodeError};
use crate::{
    api::{
        Error, Exit, FetchedRow,
        hub::search::{HubAnswers, HubSearch},
        jobs::Advert,
        method::Sender,
        publication::report::{PublishReport, WithdrawReport},
        search::candidate::SearchReport,
    },
    hiring::fit::Criteria,
    search::typed::{self, TypedSearch},
};

/// A request that waits for the peer.
pub(crate) enum Wait {
    Publish {
        sender: Sender<PublishReport>,
        linked: bool,
        left_out: Vec<String>,
    },
    Withdraw(Sender<WithdrawReport>),
    /// The search of a saved job.
    Matches {
        number: u64,
        hubs: HubAnswers,
        index: Option<crate::shared_index::SharedIndex>,
        sender: Sender<crate::api::hiring::SavedJob>,
    },
    /// A search that only tells who is still found.
    Leads(Sender<(Vec<String>, bool)>, HubAnswers),
    Query {
        searcher: Searcher,
        typed: Box<TypedSearch>,
        /// Whether servers may be asked for what verifications lack.
        fetch: bool,
        /// When it ends at the latest.
        until: Timestamp,
        /// For how long what is presented is kept.
        retention_days: u32,
        /// What was obtained, or could not be.
        fetched: Vec<FetchedRow>,
        /// The hubs that were asked first.
        hubs: HubAnswers,
    },
}

impl Wait {
    /// Ends it without what it waited for.
    pub fn refuse(self, refusal: Error) {
        // An operator who hung up does not want the answer.
        match self {
            Wait::Publish { sender, .. } => _ = sender.send(Err(refusal)),
            Wait::Withdraw(sender) => _ = sender.send(Err(refusal)),
            Wait::Query { searcher, .. } => searcher.answer(Err(refusal)),
            Wait::Leads(sender, _) => _ = sender.send(Err(refusal)),
            Wait::Matches { sender, .. } => crate::hiring::node::respond(sender, Err(refusal)),
        }
    }
}

/// The client that waits for a search, by the form of the results that it asked for.
pub(crate) enum Searcher {
    Candidates(Sender<SearchReport>),
    Listing(Sender<crate::api::search::listing::Listing>, Option<Box<Advert>>),
}

impl Searcher {
    pub fn answer(self, result: Result<SearchReport, Error>) {
        // A client that hung up does not want the answer.
        match self {
            Searcher::Candidates(sender) => _ = sender.send(result),
            // A search that ends well sends its listing itself.
            Searcher::Listing(sender, _) => _ = result.map_err(|error| sender.send(Err(error))),
        }
    }
}

impl Node {
    pub(crate) fn note_clock(&mut self) {
        let ahead_ms =
            |clock: ClockDifference| if clock.is_wrong() { clock.ahead_ms.max(0).unsigned_abs() } else { 0 };
        self.own.clock_ahead_ms = match self.own.hub_clock() {
            // One hub must not be able to date a withdrawal far into the past.
            Ok(Some(clock)) => {
                Some(ahead_ms(clock)).filter(|ms| *ms <= MEMBER_CLOCK_AHEAD_MAX_MS).unwrap_or(0)
            }
            _ => self.peer.clock_difference().map_or(0, ahead_ms),
        };
    }

    /// How far the own clock is from those of others. A member hears the time from its hubs.
    pub(crate) fn clock_difference(&self) -> Option<ClockDifference> {
        self.own.hub_clock().ok().flatten().or_else(|| self.peer.clock_difference())
    }

    /// Ends a request that waited for the peer.
    pub(crate) fn finish(
        &mut self,
        wait: Wait,
        reply: PeerReply,
        trace: SearchTrace,
    ) -> Result<(), NodeError> {
        match (wait, reply) {
            (Wait::Matches { number, hubs, index, sender }, reply) => {
                self.finish_job_search(number, hubs, index, sender, reply, trace);
            }
            (Wait::Leads(sender, hubs), PeerReply::Found(result)) => {
                let ranked = trace.ranked.into_iter().flat_map(|(_, results)| results);
                let mut views = Vec::from_iter(ranked.map(|one| one.summary.body().view().to_string()));
                let answer = match result {
                    Ok(outcome) => {
                        views.extend(outcome.withheld.iter().map(|one| one.view.to_string()));
                        Ok((views, self.is_partial(&hubs.hubs, &outcome.coverage)))
                    }
                    Err(e) => Err(Error::new(Exit::Refused, e.to_string(), "try again in a moment")),
                };
                let _ = sender.send(answer);
            }
            (Wait::Publish { sender, linked, left_out }, PeerReply::Published(result)) => {
                let published = result.map_err(|e| {
                    Error::new(Exit::Refused, e.to_string(), "see `knack preview` and `knack publish --help`")
                });
                let lease_ms = |summary: &Summary| summary.expires().since_ms(summary.issued());
                let clock = self.peer.clock_difference();
                let published = published.and_then(|p| self.retire_earlier_series().map(|()| p));
                let answer = published.map(|p| PublishReport {
                    clock: clock.filter(|clock| clock.hides(lease_ms(p.summary.body()))).map(Into::into),
                    view: p.summary.body().view().to_string(),
                    published_until: p.summary.body().expires(),
                    peers: p.peers,
                    claims: p.summary.body().content().claims().len(),
                    present: p.summary.body().present(),
                    bytes: p.summary.encode().len(),
                    announced: self.network.is_some(),
                    proofs: p.summary.body().content().proofs().len(),
                    linked,
                    left_out,
                    placement: None,
                    hubs: Vec::new(),
                    ends_with: None,
                    expiring: Vec::new(),
                    begins: None,
                    offers_new_number: false,
                });
                sender.send(answer);
            }
            (Wait::Withdraw(sender), PeerReply::Withdrawn(withdrawn)) => {
                let retired = self.retire_earlier_series();
                if let Some(cause) =
                    self.own_refused.as_ref().filter(|_| withdrawn.acknowledgements.is_empty())
                {
                    let message =
                        format!("the withdrawal is not saved, and no node has confirmed it: {cause}");
                    let hint = "free some space or connect with `knack up`, then withdraw again";
                    Wait::Withdraw(sender).refuse(Error::new(Exit::Failed, message, hint));
                    return Ok(());
                }
                let announced = self.network.is_some();
                if announced && let Err(error) = self.own.note_withdrawal(&withdrawn) {
                    tracing::warn!(%error, "the recipients of the erasure request were not saved");
                    self.own.store.undo();
                }
                let report = WithdrawReport {
                    was_published: withdrawn.was_published,
                    asked: withdrawn.asked,
                    acknowledged: withdrawn.acknowledgements.len(),
                    refused: withdrawn.refused,
                    announced,
                    hubs: Vec::new(),
                    recalled: None,
                };
                sender.send(retired.map(|()| report));
            }
            (
                Wait::Query {
                    searcher,
                    typed,
                    fetched,
                    retention_days,
                    hubs: HubAnswers { hubs, waited_ms, has_more, unread, .. },
                    ..
                },
                PeerReply::Found(result),
            ) => {
                let answer = match result {
                    Ok(mut outcome) => {
                        outcome.elapsed_ms = outcome.elapsed_ms.saturating_add(waited_ms);
                        outcome.coverage.matched += unread;
                        // A member asks its hubs and no shards.
                        outcome.coverage.cells.take_if(|_| self.is_hub_member());
                        let TypedSearch { text, reading, understood, job, .. } = *typed;
                        self.own.put_matches_first(&mut outcome, job.as_ref());
                        let report = SearchReport {
                            reading,
                            fetched,
                            retention_days: Some(retention_days),
                            clock: self.wrong_clock(),
                            ..SearchReport::new(&text, understood, &outcome, &self.own.vocabulary)
                        };
                        let mut report = self.own.search_report(report, &outcome);
                        (report.partial, report.hubs) = (self.is_partial(&hubs, &outcome.coverage), hubs);
                        report.hubs.extend(self.index_hubs_asked(&trace));
                        (report.cards, report.more_profiles) =
                            (self.own.cards_by_hub(&trace.cards, &report.hubs), has_more);
                        let is_employer = HubSearch::searched(&report.hubs).1 > 0;
                        report.unconfirmed = self.own.is_unconfirmed(&report.hubs)
                            || (!is_employer && !report.cards.is_empty());
                        report.first_reading = is_employer && self.own.tells_of_reading();
                        report.status_as_of = self.own.status_date(&outcome);
                        if let Searcher::Listing(sender, advert) = searcher {
                            let job = advert.as_deref().or(job.as_ref());
                            let listing = self.own.list_matches(report, &outcome, trace.ranked, job);
                            let _ = sender.send(Ok(listing));
                            return Ok(());
                        }
                        if let Some(job) = &job {
                            let criteria = Criteria::new(job, &self.own.vocabulary);
                            report.results.iter_mut().for_each(|row| _ = criteria.judge(row));
                        }
                        self.own.erasures.filter(&mut report);
                        self.own.remember_query(&mut report, &outcome);
                        Ok(report)
                    }
                    Err(e @ SearchError::Busy) => {
                        Err(Error::new(Exit::Refused, e.to_string(), "try again in a moment"))
                    }
                    Err(e) => Err(Error::new(Exit::Usage, e.to_string(), "see `knack query --help`")),
                };
                searcher.answer(answer);
            }
            (wait, _) => {
                wait.refuse(Error::new(Exit::Failed, "unexpected response from the peer", "report this"));
            }
        }
        Ok(())
    }
}

pub(crate) fn no_node() -> Error {
    Error::new(Exit::Network, "no node runs for this home", "start one: `knack up`")
}

/// What a query asks for.
///
/// # Errors
/// When it cannot be read: what is wrong, where, and what to try.
pub fn read_query(text: &str, vocabulary: &Vocabulary) -> Result<Parsed, Error> {
    Ok(typed::parse(text, vocabulary)?)
}
