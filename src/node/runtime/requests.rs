//! The methods that wait for the peer or the network: publishing, withdrawing, searching and looking up.

use knackmesh_protocol::{
    consent::Present,
    credential::cv::{self, CvFormat},
    inquiry::Undertaking,
    key::Did,
    limits::{LEASE_MAX_MS, MEMBER_CLOCK_AHEAD_MAX_MS, SEARCH_DEADLINE_MAX_MS, SEARCH_LEADS_MAX},
    message::{self, Item},
    peer::{ClockDifference, Command, Reply as PeerReply, SearchError, SearchTrace, Specification},
    published,
    query::{self, Parsed},
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};

use super::{Node, NodeError};
use crate::api::{
    method::Sender,
    publication::{ClaimsOrder, ProofsOrder},
};
use crate::{
    api::{
        Error, Exit, FetchedRow, IndexRow, PlacementRow, ProtocolsRow, QueryOrder, RecordReport,
        StatusReport,
        hub::search::{HubAnswers, HubSearch},
        jobs::Advert,
        publication::report::{PublishReport, WithdrawReport},
        search::candidate::SearchReport,
        wallet::words::ReviewCv,
    },
    clock::now,
    network::{self, Protocols},
    service::publication::proofs::Attached,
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
        hubs: Vec<HubSearch>,
        index: Option<crate::shared_index::SharedIndex>,
        sender: Sender<crate::api::hiring::SavedJob>,
    },
    /// A search that only tells who is still found.
    Leads(Sender<(Vec<String>, bool)>, Vec<HubSearch>),
    Query {
        searcher: Searcher,
        text: String,
        understood: Vec<String>,
        /// Whether servers may be asked for what verifications lack.
        fetch: bool,
        /// When it ends at the latest.
        until: Timestamp,
        /// For how long what is presented is kept.
        retention_days: u32,
        /// What was obtained, or could not be.
        fetched: Vec<FetchedRow>,
        /// The hubs that were asked first, and how long that took.
        hubs: (Vec<HubSearch>, u64),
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
    fn answer(self, result: Result<SearchReport, Error>) {
        // A client that hung up does not want the answer.
        match self {
            Searcher::Candidates(sender) => _ = sender.send(result),
            // A search that ends well sends its listing itself.
            Searcher::Listing(sender, _) => _ = result.map_err(|error| sender.send(Err(error))),
        }
    }
}

/// A look-up that waits for the network.
pub(crate) struct Lookup {
    sender: Sender<RecordReport>,
    view: Did,
}

#[knackmesh_macros::operations]
impl Node {
    /// Joins a network by these addresses, until the node ends.
    #[operation]
    pub(crate) async fn join_network(&mut self, addresses: Vec<String>) -> Result<(), Error> {
        Ok(self.send(network::Command::Join { addresses }).await?)
    }

    /// Without `present`, the policy is that of the last publication.
    #[operation]
    pub(crate) async fn publish_summary(
        &mut self,
        lease_ms: u64,
        present: Option<Present>,
        proofs: ProofsOrder,
        claims: ClaimsOrder,
        sender: Sender<PublishReport>,
    ) -> Result<(), NodeError> {
        self.own.enforce_retention();
        let answer = if self.uses_hubs() {
            self.publish_series(lease_ms, present, proofs, &claims).await
        } else if lease_ms > LEASE_MAX_MS {
            Err(Error::new(
                Exit::Refused,
                "without a hub, a publication lasts at most 7 days",
                "choose a shorter time, or stay findable for up to 90 days through a hub: `knack join LINK`",
            ))
        } else {
            match self.own.draft_to_publish(present, proofs, &claims).await {
                Ok((draft, present)) => {
                    let Attached { links: linked, left_out, .. } = draft.attached;
                    let command = Command::Publish {
                        content: draft.content,
                        openings: draft.openings,
                        present,
                        lease_ms,
                    };
                    self.command(command, Wait::Publish { sender, linked, left_out });
                    return Ok(());
                }
                Err(refusal) => Err(refusal),
            }
        };
        // A client that hung up does not want the answer.
        let _ = sender.send(answer);
        Ok(())
    }

    /// It commits nothing itself: a full disk must not keep anybody listed.
    #[operation]
    pub(crate) fn withdraw_summary(&mut self, sender: Sender<WithdrawReport>) -> Result<(), NodeError> {
        self.own.enforce_retention();
        self.end_pause();
        if self.uses_hubs() {
            let _ = sender.send(self.withdraw_as_member());
        } else {
            self.command(Command::Withdraw, Wait::Withdraw(sender));
        }
        Ok(())
    }

    /// A view's newest record in the distributed hash table.
    #[operation(WithoutIndex)]
    pub(crate) async fn look_up_record(
        &mut self,
        view: Did,
        sender: Sender<RecordReport>,
    ) -> Result<(), NodeError> {
        let key = match self.lookup(&view) {
            Ok(key) => key,
            Err(refusal) => {
                let _ = sender.send(Err(refusal));
                return Ok(());
            }
        };
        let token = self.next_command;
        self.next_command += 1;
        self.lookups.insert(token, Lookup { sender, view });
        self.send(network::Command::GetRecord { token, key }).await
    }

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

    /// Runs a query, which becomes the last query.
    #[operation(Computer)]
    pub(crate) fn run_search(
        &mut self,
        order: QueryOrder,
        hubs: Option<HubAnswers>,
        sender: Sender<SearchReport>,
    ) -> Result<(), NodeError> {
        self.search_for(order, hubs, Searcher::Candidates(sender))
    }

    /// Runs a query, which becomes the last query. With an advert, those who match it come first.
    #[operation(Computer)]
    pub(crate) fn list_results(
        &mut self,
        order: QueryOrder,
        hubs: Option<HubAnswers>,
        advert: Option<Advert>,
        sender: Sender<crate::api::search::listing::Listing>,
    ) -> Result<(), NodeError> {
        self.search_for(order, hubs, Searcher::Listing(sender, advert.map(Box::new)))
    }

    /// The pseudonyms that a query finds now, and whether some may be missing. No holder is asked, and the last query stays.
    #[operation(Computer)]
    pub(crate) fn list_leads(
        &mut self,
        order: QueryOrder,
        hubs: Option<HubAnswers>,
        sender: Sender<(Vec<String>, bool)>,
    ) -> Result<(), NodeError> {
        match self.specification(&order) {
            Ok((Specification { query, top, deadline_ms, .. }, _)) => {
                // Presentations can lift somebody into the results whose stated claims rank below them.
                let top = top.saturating_mul(2).min(SEARCH_LEADS_MAX);
                let specification = Specification::leads_only(query, top, deadline_ms);
                let answers = hubs.unwrap_or_default();
                self.search_after_hubs(specification, &answers, Wait::Leads(sender, answers.hubs.clone()));
            }
            Err(refusal) => Wait::Leads(sender, Vec::new()).refuse(refusal),
        }
        Ok(())
    }

    fn search_for(
        &mut self,
        order: QueryOrder,
        hubs: Option<HubAnswers>,
        searcher: Searcher,
    ) -> Result<(), NodeError> {
        self.own.enforce_retention();
        self.begin_search(order, &hubs.unwrap_or_default(), searcher);
        Ok(())
    }

    fn begin_search(&mut self, order: QueryOrder, answers: &HubAnswers, searcher: Searcher) {
        let (specification, understood) = match self.specification(&order) {
            Ok(read) => read,
            Err(refusal) => return searcher.answer(Err(refusal)),
        };
        self.own.knowledge.begin_search(now());
        self.searches += 1;
        let QueryOrder { query: text, fetch, retention_days, deadline_ms, .. } = order;
        let (until, fetched) = (now().plus_ms(deadline_ms), Vec::new());
        let hubs = (answers.hubs.clone(), answers.waited_ms);
        let wait = Wait::Query { searcher, text, understood, fetch, until, retention_days, fetched, hubs };
        self.search_after_hubs(specification, answers, wait);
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
                self.finish_job_search(number, &hubs, index, sender, reply, trace);
            }
            (Wait::Leads(sender, hubs), PeerReply::Found(result)) => {
                let ranked = trace.ranked.into_iter().flat_map(|(_, results)| results);
                let mut views = Vec::from_iter(ranked.map(|one| one.summary.body().view().to_string()));
                let answer = match result {
                    Ok(outcome) => {
                        views.extend(outcome.withheld.iter().map(|one| one.view.to_string()));
                        Ok((views, self.is_partial(&hubs, &outcome.coverage)))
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
                    text,
                    understood,
                    fetched,
                    retention_days,
                    hubs: (hubs, waited_ms),
                    ..
                },
                PeerReply::Found(result),
            ) => {
                let answer = match result {
                    Ok(mut outcome) => {
                        outcome.elapsed_ms = outcome.elapsed_ms.saturating_add(waited_ms);
                        // A member asks its hubs and no shards.
                        outcome.coverage.cells.take_if(|_| self.is_hub_member());
                        let report = SearchReport {
                            fetched,
                            retention_days: Some(retention_days),
                            clock: self.wrong_clock(),
                            ..SearchReport::new(&text, understood, &outcome, &self.own.vocabulary)
                        };
                        let mut report = self.own.search_report(report, &outcome);
                        (report.partial, report.hubs) = (self.is_partial(&hubs, &outcome.coverage), hubs);
                        report.hubs.extend(self.index_hubs_asked(&trace));
                        report.status_as_of = self.own.status_date(&outcome);
                        if let Searcher::Listing(sender, advert) = searcher {
                            let listing =
                                self.own.list_matches(report, &outcome, trace.ranked, advert.as_deref());
                            let _ = sender.send(Ok(listing));
                            return Ok(());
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

    #[operation(name = GetStatus, WithoutIndex)]
    pub(crate) async fn status(&mut self) -> Result<StatusReport, Error> {
        self.own.enforce_retention();
        let snapshot = match &self.network {
            Some(network) => network.snapshot().await.ok(),
            None => None,
        };
        let protocols = Protocols::default();
        Ok(StatusReport {
            running: self.network.is_some(),
            did: self.own.identity.root.did().to_string(),
            view: self.peer.view().to_string(),
            peer_id: self.own.identity.node_id.to_string(),
            listen: snapshot.map(|s| s.listen).unwrap_or_default(),
            peers: self.nodes_reached(),
            index: IndexRow {
                summaries: self.summaries_held()?,
                replica: self.peer.replica(),
                cells: self.peer.cells().count(),
            },
            published_until: self.peer.publication().map(|p| p.summary.body().expires()),
            published_elsewhere_until: self.series_elsewhere()?.or(self.peer.published_elsewhere()),
            placement: self
                .peer
                .publication()
                .filter(|publication| !publication.is_series())
                .map(|_| PlacementRow::new(self.peer.placement(), self.peer.is_placing())),
            credentials: self.own.store.credential_count()?,
            issued: self.own.store.issued.count()?,
            backed_up: self.own.store.backed_up()?,
            news: self.own.news()?,
            blank: self.own.store.is_blank()?,
            protocols: ProtocolsRow {
                kad: protocols.kad,
                rpc: protocols.rpc,
                identify: protocols.identify,
                gossip: message::TOPIC_PREFIX.to_owned(),
            },
        })
    }

    pub(crate) fn specification(&self, order: &QueryOrder) -> Result<(Specification, Vec<String>), Error> {
        let parsed = read_query(&order.query, &self.own.vocabulary)?;
        if !(1..=SEARCH_LEADS_MAX).contains(&order.top) {
            let message = format!("--top takes 1 to {SEARCH_LEADS_MAX}");
            return Err(Error::new(Exit::Usage, message, "ask for fewer results"));
        }
        if !(1..=SEARCH_DEADLINE_MAX_MS).contains(&order.deadline_ms) {
            let message = format!("--deadline takes up to {} seconds", SEARCH_DEADLINE_MAX_MS / 1000);
            return Err(Error::new(Exit::Usage, message, "give a duration such as 5s"));
        }
        let specification = Specification {
            query: parsed.query,
            top: order.top,
            deadline_ms: order.deadline_ms,
            undertaking: Undertaking {
                purpose: order.purpose.clone(),
                retention_days: order.retention_days,
                contact: order.contact.clone(),
                host: self.own.host()?,
            },
        };
        Ok((specification, parsed.notes))
    }

    /// Reading takes long enough to hold up other requests.
    #[operation(Computer, WithoutIndex)]
    pub(crate) fn review_cv(
        &self,
        asked: ReviewCv,
        sender: Sender<Option<knackmesh_protocol::credential::cv::Review>>,
    ) -> Result<(), NodeError> {
        let vocabulary = self.own.vocabulary.clone();
        crate::system::spawn_blocking(move || {
            let review = || cv::review_in(asked.year, CvFormat::Text, &asked.text, &vocabulary).ok();
            // A client that hung up does not want the answer.
            let _ = sender.send(Ok((vocabulary.digest() == asked.vocabulary).then(review).flatten()));
        });
        Ok(())
    }

    fn lookup(&self, view: &Did) -> Result<Vec<u8>, Error> {
        if self.network.is_none() {
            return Err(no_node());
        }
        let view = view.public_key().ok_or_else(|| {
            Error::new(Exit::Usage, "a pseudonym is a did:key of an Ed25519 key", "see `knack query --json`")
        })?;
        Ok(message::record_key(&view))
    }

    /// Of the records found, reports the newest that is the view's own.
    pub(crate) fn record_found(&mut self, token: u64, values: &[Vec<u8>]) {
        let Some(Lookup { sender, view }) = self.lookups.remove(&token) else { return };
        let own = |item: &Item| Some(item.view()) == view.public_key();
        let rank = |item: &Item| match item {
            Item::Summary(s) => (s.body().sequence(), 0),
            Item::Tombstone(t) => (t.body().ceiling(), 1),
        };
        let items = values.iter().filter_map(|v| Item::decode(v).ok());
        let legal = |item: &Item| match item {
            Item::Summary(summary) => published::verify(summary.body()).is_ok(),
            Item::Tombstone(_) => true,
        };
        let newest = items.filter(own).filter(legal).max_by_key(rank);
        let report = RecordReport {
            view: view.to_string(),
            record: newest.as_ref().map(|item| match item {
                Item::Summary(_) => "summary".to_owned(),
                Item::Tombstone(_) => "tombstone".to_owned(),
            }),
            sequence: newest.as_ref().map(|item| rank(item).0),
            expires: newest.as_ref().map(Item::expires),
            content: newest.as_ref().and_then(|item| match item {
                Item::Summary(s) => Some(s.body().content().clone()),
                Item::Tombstone(_) => None,
            }),
        };
        let _ = sender.send(Ok(report));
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
    query::parse(text, vocabulary, now()).map_err(|mut e| {
        // Without its hint, the error is rendered without the line of advice.
        let hint = std::mem::take(&mut e.hint);
        let hint = if hint.is_empty() { "see `knack query --help`".to_owned() } else { hint };
        Error::new(Exit::Usage, e.render(text).trim_end(), hint)
    })
}
