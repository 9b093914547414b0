//! The searches of saved jobs. They ask no holder for anything, and leave the last query alone.

pub(crate) mod job_news;

use knackmesh_protocol::{
    id::Id,
    message::Item,
    peer::{Change, Index, KnownLeads, Outcome, ReplicaOutcome, Reply, SearchTrace, Specification},
    place::Within,
    query::Query,
    ranking,
    retrieval::Tag,
    signed::Signed,
    summary::Summary,
    wire,
};
use tracing::{debug, warn};

use crate::{
    api::{
        Error, Exit,
        carried::Cbor,
        hiring::{
            CandidatePage, SavedJob,
            methods::{Activity, ListCandidates},
        },
        hub::search::HubAnswers,
        jobs::Advert,
        method::{Sender, encode},
        search::Beside,
    },
    clock::now,
    hiring::{
        fit::{Criteria, holdings},
        matching::{JobQueries, LEADS, Recorded},
        reading::outlasts,
    },
    runtime::{Node, NodeError, read_query, requests::Wait},
    search::typed::TypedSearch,
    shared_index::SharedIndex,
};

const DEADLINE_MS: u64 = 6_000;

#[knackmesh_macros::operations]
impl Node {
    /// Updates the matches from the local index and, unless `is_local`, from the network.
    #[operation(Computer, role = Recruiter)]
    pub(crate) async fn search_job(
        &mut self,
        number: u64,
        is_local: bool,
        hubs: Option<HubAnswers>,
        only_news: Option<bool>,
        sender: Sender<SavedJob>,
    ) -> Result<(), NodeError> {
        if only_news == Some(true) && self.host.is_none() && matches!(self.has_news(number), Ok(false)) {
            self.job_news.note_no_news(number);
            respond(sender, self.own.saved_job(number).map(|(job, _)| job));
            return Ok(());
        }
        let index = self.index_of_host().await;
        let has_delegates = hubs.iter().flat_map(|answers| &answers.hubs).any(|hub| !hub.members_only);
        if is_local || ((self.network.is_none() || self.host.is_some()) && !has_delegates) {
            respond(sender, self.update_matches(number, None, hubs, index));
            return Ok(());
        }
        match self.job_specification(number) {
            Ok(specification) => {
                let wait = |hubs| Wait::Matches { number, hubs, index, sender };
                self.search_after_hubs(specification, hubs.unwrap_or_default(), wait);
            }
            Err(error) => respond(sender, Err(error)),
        }
        Ok(())
    }

    async fn index_of_host(&mut self) -> Option<SharedIndex> {
        let index = self.host.as_ref()?.handle.index_for(self.own.identity.node_id.clone()).await;
        index.inspect_err(|error| debug!(%error, "the hub did not admit a search")).ok()
    }

    /// Matches a job from scratch, without the network.
    pub(crate) async fn match_again(&mut self, number: u64) -> Result<(), Error> {
        let index = self.index_of_host().await;
        self.own.store.saved_jobs().clear_scores(Some(number))?;
        self.update_matches(number, None, None, index).map(drop)
    }

    /// Has the job's next search ask all hubs, and soon: somebody whom it has dropped may be a match again.
    pub(crate) fn ask_hubs_again(&mut self, number: u64) -> Result<(), Error> {
        self.job_news.shown_again += 1;
        self.post.exchange.note_summary();
        self.own.make_partners_due(number)
    }

    pub(crate) fn job_specification(&self, number: u64) -> Result<Specification, Error> {
        let JobQueries { anywhere, nearby, .. } = self.job_queries(number)?;
        Ok(Specification::leads_only(nearby.unwrap_or(anywhere), LEADS, DEADLINE_MS))
    }

    pub(crate) fn finish_job_search(
        &mut self,
        number: u64,
        hubs: HubAnswers,
        index: Option<SharedIndex>,
        sender: Sender<SavedJob>,
        reply: Reply,
        trace: SearchTrace,
    ) {
        let result = match reply {
            Reply::Found(Ok(outcome)) => {
                self.update_matches(number, Some((*outcome, trace)), Some(hubs), index)
            }
            Reply::Found(Err(error)) => {
                Err(Error::new(Exit::Refused, error.to_string(), "try again in a moment"))
            }
            _ => Err(Error::new(Exit::Failed, "unexpected response from the peer", "report this")),
        };
        respond(sender, result);
    }

    fn draft_digest(&self, number: u64) -> Result<Id, Error> {
        Ok(Id::of(encode(&self.own.open_job(number)?)?.to_string().as_bytes()))
    }

    pub(crate) fn known_leads(&self, number: u64) -> Result<KnownLeads, Error> {
        Ok(self.job_news.known(number, self.draft_digest(number)?))
    }

    /// Whether a summary that has arrived since the job's last search could change its matches.
    fn has_news(&self, number: u64) -> Result<bool, Error> {
        let Some(arrivals) = self.job_news.arrivals(number, self.draft_digest(number)?) else {
            return Ok(true);
        };
        let (vocabulary, queries) = (&self.own.vocabulary, self.job_queries(number)?);
        let fits = |summary: Signed<Summary>| {
            let stated = ranking::stated_for_anyone(summary.body());
            !summary.body().is_card()
                && queries.all().any(|query| ranking::matches(query, summary.body(), &stated, vocabulary))
        };
        for view in arrivals {
            let was_match = self.own.store.saved_jobs().matched(number, &view.to_string())?.is_some();
            if was_match || self.shelf.summary(&view).is_some_and(fits) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// What hubs are asked for profiles: the job, and the holders of its licence. They send nobody who lives too far away.
    pub(crate) fn reading_queries(&self, number: u64) -> Result<(Query, Option<Query>), Error> {
        let place = |within: Within| format!("AND ({} OR area:none)", within.term());
        let JobQueries { anywhere, nearby, holders } = self.job_queries_near(number, place)?;
        Ok((nearby.unwrap_or(anywhere), holders))
    }

    fn job_queries(&self, number: u64) -> Result<JobQueries, Error> {
        self.job_queries_near(number, Within::term)
    }

    fn job_queries_near(&self, number: u64, place: impl Fn(Within) -> String) -> Result<JobQueries, Error> {
        let draft = self.own.open_job(number)?;
        let vocabulary = &self.own.vocabulary;
        // The requirements of a job without an advert only repeat its search.
        let advert = Some(&draft.advert).filter(|advert| draft.search().is_none() || !advert.text.is_empty());
        let job =
            advert.and_then(|advert| advert.query(vocabulary)).map(|job| job.to_string()).unwrap_or_default();
        let level = draft.filters.as_ref().and_then(|filters| filters.level);
        let read = |job: String, within: Option<Within>| {
            let filters = within.map(&place).into_iter().chain(draft.filter_terms()).collect();
            let beside = Beside { job, filters, level, only_matches: false };
            TypedSearch::read(draft.search().unwrap_or_default(), &beside, vocabulary)
                .map(|typed| typed.query)
        };
        let holders = advert.and_then(|advert| Criteria::new(advert, vocabulary).holders_query());
        Ok(JobQueries {
            anywhere: read(job.clone(), None)?,
            nearby: draft.within().map(|within| read(job, Some(within))).transpose()?,
            holders: holders.map(|holders| read(holders, draft.within())).transpose()?,
        })
    }

    fn update_matches(
        &mut self,
        number: u64,
        searched: Option<(Outcome, SearchTrace)>,
        hubs: Option<HubAnswers>,
        mut index: Option<SharedIndex>,
    ) -> Result<SavedJob, Error> {
        let revision = self.own.store.revision();
        let mut answers = hubs.map_or_else(|| self.own.no_answers(number), Ok)?;
        let profiles = answers.profiles.drain(..).map(|Cbor(profile)| profile).collect();
        let profiles = self.peer.believed_profiles(now(), profiles);
        // The store's changes are muted below, and these must be checked at their hubs from now on.
        if !profiles.is_empty() {
            self.post.exchange.note_summary();
        }
        // The matches depend on what hubs have delivered, too.
        if let Some(version) = index.as_mut().and_then(|index| index.version.as_mut()) {
            let mut ids = Vec::from_iter(profiles.iter().map(Signed::id));
            ids.sort_unstable();
            *version = Id::of(&wire::encode(&(*version, ids)));
        }
        let noted = self.own.note_reading(number, &answers);
        let recorded =
            noted.and_then(|()| self.record_search(number, searched, (&answers, profiles), index.as_ref()));
        self.own.store.mute_since(revision);
        if let Some((named, Recorded { has_new, matches, .. })) = self.own.commit(recorded)? {
            self.job_news.note_search(number, self.draft_digest(number)?, named, matches);
            if has_new {
                self.tell_change();
            }
        }
        Ok(self.own.saved_job(number)?.0)
    }

    /// Also returns what other nodes named. `None` for a workspace's job without news.
    fn record_search(
        &self,
        number: u64,
        searched: Option<(Outcome, SearchTrace)>,
        (answers, profiles): (&HubAnswers, Vec<Signed<Summary>>),
        index: Option<&SharedIndex>,
    ) -> Result<Option<(KnownLeads, Recorded)>, Error> {
        if let Some(index) = index
            && self.own.confirm_matches(number, index)?
        {
            return Ok(None);
        }
        let (outcome, trace) = searched.unzip();
        let SearchTrace { replicas, named, ranked, .. } = trace.unwrap_or_default();
        let queries @ JobQueries { anywhere, .. } = &self.job_queries(number)?;
        let mut leads = Vec::new();
        for query in queries.all() {
            leads.extend(self.shelf.nominate(query, LEADS, now()).summaries);
        }
        // A node that indexes only a part of the network keeps the other matches until the network stops naming them.
        let was_answered = outcome.as_ref().is_some_and(|outcome| outcome.coverage.answered > 0);
        let has_everybody = index.is_some_and(|index| index.version.is_some());
        for former in self.own.matched_summaries(number)? {
            let is_named = named.values().any(|tags| tags.contains(&Tag::of(&former.id())));
            let is_kept = outlasts(&former, answers) || (!has_everybody && (is_named || !was_answered));
            leads.extend(self.shelf.summary(&former.body().view()));
            leads.extend(is_kept.then_some(former));
        }
        // Like a hub, a complete replica names only its best.
        let mut complete = replicas.iter().filter(|replica| replica.outcome == ReplicaOutcome::Complete);
        let is_cut = complete.any(|replica| replica.named < replica.matched);
        let is_partial =
            outcome.as_ref().map(|outcome| is_cut || self.is_partial(&answers.hubs, &outcome.coverage));
        leads.extend(ranked.into_iter().flat_map(|(_, results)| results).map(|result| result.summary));
        leads.retain(|lead| lead.is_restricted() || !self.peer.has_withdrawn(&lead.body().view()));
        leads.extend(profiles);
        let recorded = match index {
            Some(index) => self.own.match_at_hub(number, queries, index, leads, is_partial)?,
            None if self.host.is_some() => self.own.record_matches(number, anywhere, leads, Some(true))?,
            None => self.own.record_matches(number, anywhere, leads, is_partial)?,
        };
        Ok(Some((named, recorded)))
    }

    /// Counts the people in the local index who match a query and, if given, fit a job.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn count_leads(&self, query: String, advert: Option<Advert>) -> Result<usize, Error> {
        let query = read_query(&query, &self.own.vocabulary)?.query;
        let criteria = advert.as_ref().map(|advert| Criteria::new(advert, &self.own.vocabulary));
        let mut leads = self.shelf.nominate(&query, LEADS, now()).summaries;
        leads.retain(|lead| {
            criteria.as_ref().is_none_or(|criteria| {
                criteria.place(&criteria.person_of(holdings(lead.body()), lead.body()), None).is_match
            })
        });
        Ok(leads.len())
    }

    /// Deletes expired matches, and reports what the upkeep decides by.
    #[operation(Computer, Internal)]
    pub(crate) fn tend_jobs(&mut self) -> Result<Activity, Error> {
        let (store, time) = (&self.own.store, self.own.trusted_time()?);
        if !store.is_read_only() && store.saved_jobs().forget_expired(time)? {
            store.flush_erased()?;
        }
        let (admitted, is_connected) = (self.job_news.admitted, self.nodes_reached() > 0);
        let open_jobs = store.saved_jobs().numbers(true)?;
        self.job_news.keep_only(&open_jobs);
        let next_expiry =
            store.saved_jobs().next_expiry()?.filter(|_| !store.is_read_only()).map(|at| time.on_clock(at));
        Ok(Activity {
            open_jobs,
            admitted,
            shown_again: self.job_news.shown_again,
            is_connected,
            next_expiry,
        })
    }

    /// Counts an arriving summary, and deletes a withdrawn one from all jobs and the last query. If the disk refuses, the next search does.
    pub(crate) fn note_for_jobs(&mut self, change: &Change) {
        if matches!(change, Change::Keep(_) | Change::Forget(_)) {
            self.post.exchange.note_summary();
        }
        match change {
            Change::Keep(Item::Summary(summary)) => self.job_news.note_arrival(summary.body().view()),
            Change::Keep(Item::Tombstone(tombstone)) => {
                self.doorbell.note_erasure();
                let withdrawn = (tombstone.body().view(), tombstone.body().ceiling());
                if let Err(error) = self.own.forget_withdrawn(&[withdrawn]) {
                    warn!(%error, "a withdrawn summary is not deleted from saved jobs yet");
                }
            }
            _ => {}
        }
    }

    #[operation(Computer, role = Reviewer, job = number)]
    fn list_candidates(&mut self, params: ListCandidates) -> Result<CandidatePage, Error> {
        self.own.candidates(params, |view| self.peer.has_withdrawn(view))
    }
}

pub(crate) fn respond(sender: Sender<SavedJob>, result: Result<SavedJob, Error>) {
    // A client that hung up does not want the answer.
    let _ = sender.send(result);
}
