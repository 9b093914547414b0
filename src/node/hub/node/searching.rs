//! Searches through hubs: a hub's searches for its clients, and a client's use of what its hubs found.

use knackmesh_protocol::{
    hub::request::{Denial, Response, Search},
    limits::SAVED_JOB_PROFILES,
    peer::{Command, CommandId, Coverage, Input, Specification},
    query::Query,
};

use super::server::Requester;
use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::{
            membership::Membership,
            search::{
                Held, Holding, HubAnswers, HubOutcome, HubSearch, PreparedReading, PreparedSearch, Subject,
            },
        },
    },
    runtime::{
        Node, read_query,
        requests::{Searcher, Wait},
    },
};

#[knackmesh_macros::operations]
impl Node {
    pub(super) async fn begin_client_search(&mut self, search: Search, requester: Requester) {
        let id = CommandId(self.next_command);
        self.next_command += 1;
        match (self.peer.search_for_client(id, search), &mut self.hub_server) {
            (Some(specification), Some(server)) => {
                server.searches.insert(id, requester);
                self.inputs.push_back(Input::Command(id, Command::Search(specification)));
            }
            _ => self.respond_as_hub(requester, Response::Denied(Denial::Busy)).await,
        }
    }

    pub(crate) async fn finish_client_searches(&mut self) {
        for (id, response) in self.peer.client_responses() {
            if let Some(requester) = self.hub_server.as_mut().and_then(|server| server.searches.remove(&id)) {
                self.respond_as_hub(requester, response).await;
            }
        }
    }

    /// `None` for a home without hubs.
    #[operation(role = Recruiter)]
    async fn prepare_hub_search(&mut self, subject: Subject) -> Result<Option<PreparedSearch>, Error> {
        let hubs = self.own.own_hubs()?;
        if hubs.joined.is_empty() && !hubs.memberships.iter().any(Membership::is_used) {
            return Ok(None);
        }
        let (Specification { query, top, deadline_ms, .. }, known) = match &subject {
            Subject::Query { order, .. } => (self.specification(order)?.0, Vec::new()),
            Subject::SavedJob { number, .. } => {
                (self.job_specification(*number)?, Vec::from_iter(self.known_leads(*number)?))
            }
        };
        let search = |query: Query| Cbor(Search::new(query, top, deadline_ms - deadline_ms / 4));
        let mut reading = None;
        if let Some(mut readable) = self.own.readable()? {
            let (mut held, mut skipped) = (Held::new(), Vec::new());
            let (wanted, queries) = match &subject {
                Subject::Query { profiles, first, .. } => {
                    let first = first.as_ref().and_then(|text| read_query(text, &self.own.vocabulary).ok());
                    // Somebody with a related skill can have more points than a match.
                    let matches = || Some(query.without_near()).filter(|matches| *matches != query);
                    (*profiles, (query.clone(), first.map(|parsed| parsed.query).or_else(matches)))
                }
                Subject::SavedJob { number, at_once } => {
                    if !at_once && !self.own.are_partners_due(*number)? {
                        skipped.extend(readable.partners.drain(..).map(|partner| partner.node.to_string()));
                    }
                    let matches = self.own.matched_summaries(*number)?;
                    let restricted = matches.iter().filter(|one| one.is_restricted());
                    held.extend(restricted.map(|one| (one.body().view(), Holding::of(one))));
                    (SAVED_JOB_PROFILES, self.reading_queries(*number)?)
                }
            };
            let (search, first) = (search(queries.0), queries.1.map(search));
            reading = Some(PreparedReading { readable, search, first, wanted, deadline_ms, held, skipped });
        }
        let peers = if hubs.joined.is_empty() { Vec::new() } else { self.peers().await? };
        let connected = peers.into_iter().map(|peer| peer.peer_id).collect();
        Ok(Some(PreparedSearch { hubs, connected, search: search(query), known, reading }))
    }

    /// Begins a search with what the hubs found, in the time that they have left.
    pub(crate) fn search_after_hubs(
        &mut self,
        mut specification: Specification,
        mut answers: HubAnswers,
        wait: impl FnOnce(HubAnswers) -> Wait,
    ) {
        let whole = specification.deadline_ms;
        specification.deadline_ms = whole.saturating_sub(answers.waited_ms).max(whole.div_ceil(4));
        let found = answers.found.drain(..).map(|(hub, Cbor(found))| (hub, found));
        self.peer.offer_found(CommandId(self.next_command), found.collect());
        let silent = answers.hubs.iter().filter(|hub| hub.profiles == Some(HubOutcome::Unreachable));
        self.peer.pass_over(
            CommandId(self.next_command),
            silent.filter_map(|hub| hub.node.parse().ok()).collect(),
        );
        let mut wait = wait(answers);
        // A saved job judges them itself.
        if let Wait::Query { hubs, .. } | Wait::Leads(_, hubs) = &mut wait {
            let profiles = hubs.profiles.drain(..).map(|Cbor(profile)| profile);
            self.peer.offer_profiles(CommandId(self.next_command), profiles.collect());
        }
        let known = match &wait {
            Wait::Matches { number, .. } => self.known_leads(*number).ok(),
            _ => None,
        };
        self.peer.trace_search(CommandId(self.next_command), known);
        if matches!(
            wait,
            Wait::Matches { .. } | Wait::Leads(..) | Wait::Query { searcher: Searcher::Listing(..), .. }
        ) {
            self.peer.defer_explanations(CommandId(self.next_command));
        }
        self.command(Command::Search(specification), wait);
    }

    /// Whether people may be missing from a search. Nobody else has the profiles that a hub keeps for employers.
    pub(crate) fn is_partial(&self, hubs: &[HubSearch], coverage: &Coverage) -> bool {
        let is_covered = hubs.iter().any(|hub| !hub.members_only && hub.outcome == HubOutcome::Complete);
        let has_peers = !self.is_hub_member() && !self.peer.peers().is_empty();
        let is_covered_by_peers = has_peers && coverage.answered > 0 && self.peer.has_covered(coverage);
        !(is_covered || is_covered_by_peers) || hubs.iter().any(HubSearch::lacks_profiles)
    }
}
