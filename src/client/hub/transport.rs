//! The one way to ask a hub: over HTTPS where it has a URL, otherwise or as a fallback over libp2p. A hub that is not the
//! owner's is also reached through one that is.

use std::time::Duration;

use futures::future::join_all;
use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Challenge, Denial, Info, Order, Request, Response},
    },
    id::NodeId,
    key::SecretKey,
    limits::{HUB_CHALLENGE_TTL_MS, HUB_TEXT_BYTES_MAX, MESSAGE_BYTES_MAX},
    request::TypedRequest,
    version::OtherVersion,
    wire,
};
use tokio::time::{Instant, sleep, timeout};
use tracing::debug;

use super::{Hubs, gateway::Gateway, pacing};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{
            HubNote, ListMemberships, OwnHubs,
            membership::{Change, Membership},
            site::{REQUEST_PATH, WELL_KNOWN_PATH, WellKnown},
        },
    },
    clock::now,
    fetch::{FetchConfig, FetchError, Fetcher},
    read_response,
    system::is_browser,
};

/// For how long a challenge is used, and a failed HTTPS server is asked second.
const REMEMBERED: Duration = Duration::from_millis(HUB_CHALLENGE_TTL_MS / 2);
/// How long a command that shows stored data waits for a hub's first answer.
pub(super) const PROBE_WAIT: Duration = Duration::from_secs(3);
/// How long a probe waits for HTTPS before it tries libp2p too.
const PROBE_HEDGE: Duration = Duration::from_secs(1);
/// The last contact is written at most this often.
const CONTACT_EVERY_MS: u64 = 60_000;

#[derive(Clone, Copy, Debug)]
pub(super) struct Session {
    challenge: Challenge,
    route: Route,
    pub until: Instant,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Route {
    Https,
    Libp2p,
    Gateway,
    /// A call, from a workspace to the hub that hosts it.
    Local,
}

/// A hub, and how it may be reached.
struct Target {
    hub: HubAddress,
    /// The owner's hubs that may pass the request on.
    gateways: Vec<Gateway>,
    /// The route to begin with, if not the usual one. A workspace tries no other.
    route: Option<Route>,
}

impl Target {
    /// Completes an address by what is stored. The owner's own hubs get no gateway, which could forge their responses.
    fn new(
        hub: &HubAddress,
        membership: Option<&Membership>,
        mut own: Vec<Gateway>,
        may_proxy: bool,
        is_confined: bool,
    ) -> Self {
        let (mut hub, same) = (hub.clone(), own.iter().find(|own| own.hub.node == hub.node).cloned());
        let stored = membership.map(|one| &one.hub).or(same.as_ref().map(|own| &own.hub));
        if let Some(stored) = stored {
            if hub.addresses.is_empty() {
                hub.addresses.clone_from(&stored.addresses);
            }
            hub.url = hub.url.or_else(|| stored.url.clone());
        }
        // A browser and a hosted workspace reach only their own hub, and trust that one anyway.
        let needs_gateway =
            if is_browser() || is_confined { same.is_none() } else { stored.is_none() && hub.url.is_none() };
        own.retain(|own| may_proxy && needs_gateway && own.hub.url.is_some());
        // A workspace asks a further hub that it has joined at its site.
        let route = (is_confined && same.is_some_and(|own| own.is_admitted)).then_some(Route::Https);
        Target { hub, gateways: own, route }
    }
}

impl Hubs<'_> {
    /// What a hub says of itself.
    pub(crate) async fn info(&self, hub: &HubAddress) -> Result<Info, Error> {
        let hubs = self.stored_hubs().await?;
        let own = self.membership_at(&hubs, &hub.node);
        let target = Target::new(hub, own.as_ref(), Gateway::all(hubs), false, self.client.tenancy.is_some());
        Ok(self.greet(&target).await?.0)
    }

    /// The same, also through one of the owner's hubs, which could forge it.
    pub(super) async fn info_by_any_route(&self, hub: &HubAddress) -> Result<Info, Error> {
        let own = Gateway::all(self.stored_hubs().await?);
        Ok(self.greet(&Target::new(hub, None, own, true, self.client.tenancy.is_some())).await?.0)
    }

    /// Greets the owner's hubs, and returns the labels of those that are down and whether any is up. This client then fails
    /// every request to the former at once, so it must be one that lasts for a single command.
    pub(super) async fn probe(&self, patience: Duration) -> Result<(Vec<String>, bool), Error> {
        let mut hubs = Vec::from_iter(self.gateways().await?.into_iter().map(|own| (own.label, own.hub)));
        hubs.extend(
            self.client
                .call(ListMemberships {})
                .await?
                .into_iter()
                .filter(|one| !one.is_used())
                .map(|one| (one.label(), one.hub)),
        );
        let mut greetings = Vec::new();
        for (_, hub) in &hubs {
            greetings.push(timeout(patience, Box::pin(self.answers(hub))));
        }
        let answers = join_all(greetings).await;
        let down = hubs.into_iter().zip(&answers).filter(|(_, answer)| **answer != Ok(true));
        let (labels, nodes) = down.map(|((label, hub), _)| (label, hub.node)).unzip();
        self.client.contacts.down.get_or_init(|| nodes);
        Ok((labels, answers.contains(&Ok(true))))
    }

    /// A denial is an answer too.
    async fn answers(&self, hub: &HubAddress) -> bool {
        let target = |hub| Target { hub, gateways: Vec::new(), route: None };
        let (usual, mut without_site) = (target(hub.clone()), target(hub.clone()));
        let has_site = without_site.hub.url.take().is_some();
        let hedge = async {
            sleep(PROBE_HEDGE).await;
            self.greet(&without_site).await
        };
        tokio::select! {
            greeted = self.greet(&usual) => !greeted.is_err_and(|error| error.code == Code::HUB_UNREACHABLE),
            Ok(_) = hedge, if has_site => true,
        }
    }

    /// Has a hub carry out an action. A denial is an error.
    pub(crate) async fn order(
        &self,
        hub: &HubAddress,
        key: &SecretKey,
        action: Action,
    ) -> Result<Response, Error> {
        // A workspace is an employer at its hub, and needs no gateway to it.
        let hubs = if self.is_host(&hub.node) { None } else { Some(self.stored_hubs().await?) };
        let own = hubs.as_ref().and_then(|hubs| self.membership_at(hubs, &hub.node));
        let gateways = hubs.map(Gateway::all).unwrap_or_default();
        let target =
            Target::new(hub, own.as_ref(), gateways, action.may_be_proxied(), self.client.tenancy.is_some());
        let is_about_mailbox =
            matches!(action, Action::Status | Action::Deposit { .. } | Action::Reply { .. });
        let cached = self.client.contacts.recent().sessions.get(&hub.node).copied();
        let mut response = self.send_order(&target, cached, key, action.clone()).await?;
        if response == Response::Denied(Denial::Stale) {
            response = self.send_order(&target, None, key, action).await?;
        }
        if let Some(own) = &own {
            let is_due =
                own.last_contact.is_none_or(|at| at.unix_ms().abs_diff(now().unix_ms()) >= CONTACT_EVERY_MS);
            let change = match &response {
                // It is not reopened unasked: the operator may have removed it.
                Response::Denied(Denial::NotMember) if is_about_mailbox && !own.is_lost => {
                    Some(Change::Lost(true))
                }
                Response::Denied(_) => None,
                Response::Mailbox(_) if own.is_lost => Some(Change::Lost(false)),
                _ => is_due.then_some(Change::Contact),
            };
            self.note_of_hub(&hub.node, change.map(HubNote::Membership)).await;
        }
        match response {
            Response::Denied(denial) => Err(denial.into()),
            response => Ok(response),
        }
    }

    /// Has a partner of one of the owner's hubs carry out an action. That hub passes it on, unless the node `is_connected` itself.
    pub(super) async fn order_via(
        &self,
        via: &Gateway,
        hub: &HubAddress,
        is_connected: bool,
        key: &SecretKey,
        action: Action,
    ) -> Result<Response, Error> {
        let route =
            Some(if is_connected && self.client.tenancy.is_none() { Route::Libp2p } else { Route::Gateway });
        let target = Target { hub: hub.clone(), gateways: vec![via.clone()], route };
        let cached = self.client.contacts.recent().sessions.get(&hub.node).copied();
        let mut response = self.send_order(&target, cached, key, action.clone()).await?;
        if response == Response::Denied(Denial::Stale) {
            response = self.send_order(&target, None, key, action).await?;
        }
        match response {
            Response::Denied(denial) => Err(denial.into()),
            response => Ok(response),
        }
    }

    /// Whether another profile has a mailbox. It signs a challenge of its own.
    pub(crate) async fn has_mailbox(&self, hub: &HubAddress, view: &SecretKey) -> Result<bool, Error> {
        let target = Target { hub: hub.clone(), gateways: Vec::new(), route: None };
        let response = self.send_order(&target, None, view, Action::Fetch { member: view.public() }).await;
        self.client.contacts.recent().sessions.remove(&hub.node);
        match response? {
            Response::Denied(Denial::NotMember) => Ok(false),
            Response::Denied(denial) => Err(denial.into()),
            _ => Ok(true),
        }
    }

    /// Whether a hub hosts this home, and so rings when it has news.
    pub(crate) fn is_host(&self, hub: &NodeId) -> bool {
        self.client.tenancy.as_ref().is_some_and(|tenancy| tenancy.is_host(hub))
    }

    /// For a command in a workspace's home: the client of its hub, if that is this one, and the workspace's node.
    /// The hub takes none of its orders from a network.
    fn host_at(&self, hub: &NodeId) -> Option<(crate::Client, NodeId)> {
        let home = self.client.home().ok()?;
        let host = home.host()?;
        let [own, hosting] =
            [home, &host].map(|one| one.keys().ok().map(|keys| NodeId::of(&keys.node.public())));
        own.filter(|_| hosting.as_ref() == Some(hub)).map(|own| (crate::Client::of_socket(&host), own))
    }

    /// Asks another node: a member through a hub, which hides the member's address; anybody else directly.
    pub(crate) async fn forward<E: TypedRequest + Sync>(
        &self,
        to: NodeId,
        addresses: Vec<String>,
        body: &E,
    ) -> Result<E::Response, Error> {
        let mut failure = None;
        for one in self.client.call(ListMemberships {}).await?.into_iter().filter(Membership::is_used) {
            match self.forward_by(&one.hub, &to, body).await {
                Err(error) => failure = failure.or(Some(error)),
                answer => return answer,
            }
        }
        match failure {
            Some(error) => Err(error),
            None => self.client.ask_peer(to, addresses, body).await,
        }
    }

    async fn forward_by<E: TypedRequest + Sync>(
        &self,
        hub: &HubAddress,
        to: &NodeId,
        body: &E,
    ) -> Result<E::Response, Error> {
        let action = Action::Forward { to: to.clone(), request: body.to_request() };
        let keys = self.client.home()?.keys()?;
        match self.order(hub, &keys.view, action).await? {
            Response::Forwarded(bytes) => read_response::<E>(&bytes),
            _ => Err(unexpected()),
        }
    }

    fn membership_at(&self, hubs: &OwnHubs, node: &NodeId) -> Option<Membership> {
        hubs.memberships.iter().find(|one| one.hub.node == *node && !self.is_host(node)).cloned()
    }

    async fn send_order(
        &self,
        target: &Target,
        session: Option<Session>,
        key: &SecretKey,
        action: Action,
    ) -> Result<Response, Error> {
        let session = match session {
            Some(session) => session,
            None => self.greet(target).await?.1,
        };
        let order = self.sign_order(key, &target.hub.node, session.challenge, action)?;
        Ok(self.ask_hub(target, session.route, &order).await?.0)
    }

    /// Only a profile's own keys show its passes, which would otherwise tell the hub whose a conversation's key is.
    fn sign_order(
        &self,
        key: &SecretKey,
        hub: &NodeId,
        challenge: Challenge,
        action: Action,
    ) -> Result<Request, Error> {
        let (signer, mut shown) = (key.public(), Vec::new());
        let passes = self.client.home().map(|home| home.passes()).unwrap_or_default();
        if !passes.is_empty() {
            let keys = self.client.home()?.keys()?;
            if [keys.view.public(), keys.node.public()].contains(&signer) {
                shown = passes.shown_at(hub, &keys.view.public());
            } else if action == (Action::Fetch { member: signer }) {
                shown = passes.shown_at(hub, &signer);
            }
        }
        Ok(Request::Order(
            Order::sign_with(key, hub.clone(), challenge, action, shown).ok_or(Denial::TooLarge)?,
        ))
    }

    async fn greet(&self, target: &Target) -> Result<(Info, Session), Error> {
        let node = &target.hub.node;
        // Behind a firewall, a dial would only wait for its timeout.
        let is_cut_off =
            target.route.is_none() && !target.gateways.is_empty() && self.connected().await.is_empty();
        let first = target.route.unwrap_or(if is_cut_off { Route::Gateway } else { Route::Https });
        let answer = self.ask_hub(target, first, &Request::Info).await;
        let version = answer.as_ref().err().and_then(Error::other_version);
        let hubs = if answer.is_ok() || version.is_some() { Some(self.stored_hubs().await?) } else { None };
        let own = hubs.as_ref().and_then(|hubs| self.membership_at(hubs, node));
        let is_news = own.as_ref().is_some_and(|own| own.observed.other_version != version);
        self.note_of_hub(node, is_news.then_some(HubNote::Membership(Change::Version(version)))).await;
        match answer? {
            (Response::Info(info), route) => {
                let session =
                    Session { challenge: info.challenge, route, until: Instant::now() + REMEMBERED };
                self.client.contacts.recent().sessions.insert(node.clone(), session);
                if route == Route::Https {
                    self.note_https_contact(node, true).await;
                }
                let (members_only, mail) = (info.members_only, info.mail);
                let differs = own.is_some_and(|own| {
                    (own.members_only, own.offers_mail, &own.caveats) != (members_only, mail, &info.caveats)
                });
                let change =
                    differs.then(|| Change::Offers { members_only, mail, caveats: info.caveats.clone() });
                self.note_of_hub(node, change.map(HubNote::Membership)).await;
                let joined = hubs.map(|hubs| hubs.joined).unwrap_or_default();
                let differs = joined.iter().any(|one| one.hub.node == *node && one.offers_mail != mail);
                self.note_of_hub(node, (differs && !is_browser()).then_some(HubNote::OffersMail(mail))).await;
                Ok((info, session))
            }
            (Response::Denied(denial), _) => Err(denial.into()),
            _ => Err(unexpected()),
        }
    }

    /// Tries the preferred route, then the others. Every action may be repeated.
    async fn ask_hub(
        &self,
        target: &Target,
        preferred: Route,
        request: &Request,
    ) -> Result<(Response, Route), Error> {
        let (hub, tenancy) = (&target.hub, self.client.tenancy.as_ref().filter(|_| !is_browser()));
        if self.client.contacts.down.get().is_some_and(|down| down.contains(&hub.node)) {
            return Err(unreachable("it did not answer"));
        }
        let host = if tenancy.is_some() || is_browser() { None } else { self.host_at(&hub.node) };
        let mut routes = match tenancy {
            Some(tenancy) if tenancy.is_host(&hub.node) => vec![Route::Local],
            Some(_) => vec![target.route.unwrap_or(Route::Gateway)],
            None if host.is_some() => vec![Route::Local],
            None => vec![Route::Https, Route::Libp2p, Route::Gateway],
        };
        routes.sort_by_key(|route| *route != preferred);
        let mut failure: Option<Error> = None;
        for route in routes {
            let answer = match (route, &hub.url) {
                (Route::Local, _) => match (tenancy, &host) {
                    (Some(tenancy), _) => tenancy.ask(request).await,
                    (None, Some((host, node))) if !is_browser() => {
                        let answer = host.answer_hosted(node.clone(), request).await;
                        answer.map_err(|error| unreachable(&error.message))
                    }
                    _ => continue,
                },
                (Route::Https, None) => continue,
                (Route::Https, Some(url)) => self.post(&hub.node, url, request).await,
                // The site has failed too.
                (Route::Libp2p, Some(_)) if failure.is_some() && !is_browser() => tokio::select! {
                    answer = self.over_libp2p(hub, request) => answer,
                    true = self.is_stopped(hub) => Err(unreachable("it refuses connections")),
                },
                (Route::Libp2p, _) => self.over_libp2p(hub, request).await,
                (Route::Gateway, _) if target.gateways.is_empty() => continue,
                (Route::Gateway, _) => self.through_gateway(&target.gateways, &hub.node, request).await,
            };
            match answer.and_then(|response| checked(response, &hub.node)) {
                Ok(response) => return Ok((response, route)),
                Err(error) if error.other_version().is_some() => {
                    failure = Some(error);
                    break;
                }
                // That no node runs matters only if there is no other route.
                Err(error) if failure.as_ref().is_none_or(|first| first.code == Code::NODE_STOPPED) => {
                    failure = Some(error);
                }
                Err(error) => debug!(%error, "a hub was not reached by another route either"),
            }
        }
        self.client.contacts.recent().sessions.remove(&hub.node);
        Err(failure.unwrap_or_else(unexpected))
    }

    /// One request, repeated for as long as a busy hub's `Retry-After` is within the patience.
    async fn post(&self, hub: &NodeId, url: &str, request: &Request) -> Result<Response, Error> {
        let origin = url.trim_end_matches('/');
        let url = format!("{origin}{REQUEST_PATH}");
        let end = Instant::now() + pacing::PATIENCE;
        // A withdrawal does not wait for what another request was told.
        let is_urgent =
            matches!(request, Request::Order(order) if matches!(order.body().action, Action::Withdraw(_)));
        let mut until = self.client.contacts.recent().pauses.get(hub).copied().filter(|_| !is_urgent);
        loop {
            match until {
                Some(until) if until > end => return Ok(Response::Denied(Denial::Busy)),
                Some(until) => tokio::time::sleep_until(until).await,
                None => {}
            }
            let headers = vec![("content-type", "application/cbor".to_owned())];
            let reply = match self.web()?.reply_to(&url, headers, Some(wire::encode(request))).await {
                Ok(reply) => reply,
                Err(error) => {
                    self.note_https_contact(hub, false).await;
                    return Err(unfetched(error));
                }
            };
            match (reply.status, reply.retry_after.and_then(|value| pacing::retry_after(&value, now()))) {
                (200, _) => return wire::decode(&reply.body, MESSAGE_BYTES_MAX).map_err(|_| unexpected()),
                (429 | 503, Some(time)) => {
                    let end = *until.insert(Instant::now() + pacing::jittered(time));
                    self.client.contacts.recent().pauses.insert(hub.clone(), end);
                }
                (429, None) => return Ok(Response::Denied(Denial::Busy)),
                (status, _) => {
                    if status == 404 {
                        self.require_same_version(origin).await?;
                    }
                    return Err(unreachable(format!("{url} answers with status {status}")));
                }
            }
        }
    }

    /// Fails if a site describes a hub of another version.
    async fn require_same_version(&self, origin: &str) -> Result<(), Error> {
        let reply = self.web()?.reply_to(&format!("{origin}{WELL_KNOWN_PATH}"), Vec::new(), None).await;
        let described = serde_json::from_slice::<WellKnown>(&reply.map_err(unfetched)?.body).ok();
        match described.and_then(|hub| OtherVersion::of(hub.version.unwrap_or(1))) {
            Some(version) => Err(Error::of_version("the hub", version)),
            None => Ok(()),
        }
    }

    async fn over_libp2p(&self, hub: &HubAddress, request: &Request) -> Result<Response, Error> {
        self.client.ask_peer(hub.node.clone(), hub.addresses.clone(), request).await.map_err(|error| {
            if error.code == Code::PEER_UNREACHABLE {
                unreachable("no connection could be made, or it did not answer in time")
            } else if let Some(version) = error.other_version() {
                Error::of_version("the hub", version)
            } else if error.code == Code::PEER_BUSY {
                Denial::Busy.into()
            } else if error.code == Code::PEER_UNSUPPORTED {
                Error::new(Exit::Network, "that node is no hub", "ask its operator to run `knack up --hub`")
                    .with_code(Code::HUB_UNSUPPORTED)
            } else {
                error
            }
        })
    }

    /// A fetcher with the home's settings for the hubs that the owner chose. It keeps nothing.
    pub(crate) fn web(&self) -> Result<Fetcher, Error> {
        let config = FetchConfig::from(&self.client.home()?.config()?.fetch);
        // A workspace's owner does not own the server.
        let fetcher = if self.client.tenancy.is_some() { Fetcher::new } else { Fetcher::for_chosen_servers };
        fetcher(&config, None)
            .map_err(|e| Error::new(Exit::Failed, e.to_string(), "check `ca` under [fetch] in config.toml"))
    }
}

/// Refuses the description of another hub, and one that is out of bounds.
fn checked(response: Response, node: &NodeId) -> Result<Response, Error> {
    if let Response::Info(info) = &response {
        if info.address.node != *node {
            let message = format!("another hub answers at the address of {node}");
            return Err(Error::new(Exit::Network, message, "ask its operator for a new invitation")
                .with_code(Code::HUB_IDENTITY));
        }
        if !info.address.is_legal() || info.name.len().max(info.contact.len()) > HUB_TEXT_BYTES_MAX {
            return Err(unexpected());
        }
    }
    Ok(response)
}

pub fn unreachable(cause: impl std::fmt::Display) -> Error {
    let hint = "check this machine's connection and the hub's address, and try again later";
    Error::new(Exit::Network, format!("the hub was not reached: {cause}"), hint)
        .with_code(Code::HUB_UNREACHABLE)
}

/// A hub's site was not reached. Waiting does not help where this home's own rules or settings are the cause.
pub(crate) fn unfetched(cause: FetchError) -> Error {
    let mut error = unreachable(&cause);
    match cause {
        FetchError::Address { kind: "loopback", .. }
        | FetchError::Url { .. }
        | FetchError::Certificate { .. }
        | FetchError::Authorities { .. } => error.hint = cause.hint().to_owned(),
        FetchError::Address { .. } => {
            error.hint = "ask its operator for an address that ends in /p2p/12D3KooW...".to_owned();
        }
        _ => {}
    }
    error
}

/// The hub's response does not fit the request.
pub(crate) fn unexpected() -> Error {
    Error::new(Exit::Network, "the hub's answer makes no sense", "tell its operator, and upgrade knack")
        .with_code(Code::HUB_UNREACHABLE)
}
