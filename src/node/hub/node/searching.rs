//! Searches through hubs: a hub's searches for its clients, and a client's use of what its hubs found.

use knackmesh_protocol::{
    hub::request::{Denial, Response, Search},
    peer::{Command, CommandId, Coverage, Input, Specification},
};

use super::server::Requester;
use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::{
            membership::Membership,
            search::{HubAnswers, HubOutcome, HubSearch, PreparedSearch, Subject},
        },
    },
    runtime::{
        Node,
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
            Subject::Query(order) => (self.specification(order)?.0, Vec::new()),
            Subject::SavedJob(number) => {
                (self.job_specification(*number)?, Vec::from_iter(self.known_leads(*number)?))
            }
        };
        let peers = if hubs.joined.is_empty() { Vec::new() } else { self.peers().await? };
        let connected = peers.into_iter().map(|peer| peer.peer_id).collect();
        let search = Cbor(Search::new(query, top, deadline_ms - deadline_ms / 4));
        Ok(Some(PreparedSearch { hubs, connected, search, known }))
    }

    /// Begins a search with what the hubs found, in the time that they have left.
    pub(crate) fn search_after_hubs(
        &mut self,
        mut specification: Specification,
        answers: &HubAnswers,
        wait: Wait,
    ) {
        let whole = specification.deadline_ms;
        specification.deadline_ms = whole.saturating_sub(answers.waited_ms).max(whole.div_ceil(4));
        let found = answers.found.iter().map(|(hub, Cbor(found))| (hub.clone(), found.clone()));
        self.peer.offer_found(CommandId(self.next_command), found.collect());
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

    /// Whether people may be missing from a search. Nobody else knows the members of a members-only hub.
    pub(crate) fn is_partial(&self, hubs: &[HubSearch], coverage: &Coverage) -> bool {
        let is_complete = |hub: &HubSearch| hub.outcome == HubOutcome::Complete;
        let is_private = !hubs.is_empty() && hubs.iter().all(|hub| hub.members_only);
        let is_covered = is_private || hubs.iter().any(|hub| !hub.members_only && is_complete(hub));
        let has_peers = !self.is_hub_member() && !self.peer.peers().is_empty();
        let is_covered_by_peers = has_peers && coverage.answered > 0 && self.peer.has_covered(coverage);
        !(is_covered || is_covered_by_peers) || hubs.iter().any(|hub| hub.members_only && !is_complete(hub))
    }
}
