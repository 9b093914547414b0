//! Joining a network, inviting others, and the connected nodes.

use std::time::Duration;

use knackmesh_protocol::hub::HubAddress;
use tokio::time::Instant;

use super::{Admin, InviteReport, JoinReport};
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        admin::{GetCondition, JoinNetwork},
    },
    inconsistent,
    invitation::InvitationKind,
    network::check_entry,
    settings,
};

/// For how long somebody may take to answer: a connection through a relay takes seconds.
const PATIENCE: Duration = Duration::from_secs(20);
/// For how long after the first answer further nodes are waited for.
const COMPANY: Duration = Duration::from_secs(2);
/// Between two looks at how many there are.
const POLL: Duration = Duration::from_millis(200);

#[knackmesh_macros::boxed]
impl Admin<'_> {
    /// Joins a network by an invitation: addresses of a node or a domain, with or without `knack join` before them. A domain
    /// stands for the addresses in its `/.well-known/knack`, or else in its DNS records. They are kept in the settings.
    /// A hub's domain is enough where only HTTPS is open: the hub then searches and passes messages on for this home.
    /// Without a running node, one runs for as long as this call.
    ///
    /// # Errors
    /// [`Code::INVALID_INVITATION`], [`Code::PEER_OUTDATED`], [`Code::UPGRADE_NEEDED`]; or [`Exit::Network`] when nobody answers within 20 seconds.
    pub async fn join(&self, invitation: &str) -> Result<JoinReport, Error> {
        let home = self.client.home()?;
        home.keys()?;
        let invitation = invitation.trim();
        let invitation = invitation.strip_prefix(InviteReport::COMMAND).unwrap_or(invitation);
        self.check_no_hub().await?;
        let (addresses, site) = self.entries(invitation).await?;
        settings::add_bootstrap(home, &addresses)?;
        let (hub, refusal) = match site {
            Some(site) => match Box::pin(self.client.hub().join_as_guest(site)).await {
                Ok(hub) => (Some(hub), None),
                Err(error) if error.other_version().is_some() => return Err(error),
                Err(error) => (None, Some(error)),
            },
            None => (None, None),
        };
        let patience = if hub.is_some() { COMPANY } else { PATIENCE };
        let (nodes, running) = match self.client.open_node().await? {
            None => {
                let node = self.node()?;
                node.call(JoinNetwork { addresses: addresses.clone() }).await?;
                (node.admin().company(&addresses, patience).await?, true)
            }
            Some(node) => {
                let node = node.start(&home.config()?).await?;
                let nodes = Client::of_node(home, &node).admin().company(&addresses, patience).await;
                node.stop().await?;
                (nodes?, false)
            }
        };
        if nodes == 0 && hub.is_none() {
            let why = refusal.map(|error| format!(", and {}", error.message)).unwrap_or_default();
            return Err(Error::new(
                Exit::Network,
                format!("nobody answers at {invitation}{why}"),
                "check that their node runs and this machine is online; the address is kept, and a running node tries it again",
            )
            .with_code(Code::INVITATION_UNANSWERED));
        }
        Ok(JoinReport { joined: true, nodes: nodes.max(1), addresses, hub, https_only: nodes == 0, running })
    }

    /// The invitation by which somebody else joins this node's network.
    ///
    /// # Errors
    /// When no node runs, or it has no address that others could dial.
    pub async fn invite(&self) -> Result<InviteReport, Error> {
        self.check_no_hub().await?;
        let Some(network) = self.client.call(GetCondition {}).await?.network else {
            return Err(Error::new(
                Exit::Failed,
                "no node runs for this home, so there is nobody to be joined",
                "start one with `knack up`, and run this beside it",
            ));
        };
        InviteReport::of(&network).ok_or_else(|| {
            Error::new(
                Exit::Network,
                "this node has no address that others could dial",
                "name addresses with `listen` in config.toml; `knack doctor` says more",
            )
        })
    }

    /// A member's node dials its hubs alone, and listens nowhere.
    async fn check_no_hub(&self) -> Result<(), Error> {
        if !self.client.hub().is_member().await? {
            return Ok(());
        }
        let message = "this home uses a hub, so its node neither joins nor invites others";
        Err(Error::new(Exit::Refused, message, "pass on your hub's invitation, or `knack hub leave`")
            .with_code(Code::HUB_MEMBER))
    }

    /// The addresses that an invitation stands for, and the first hub whose web site it names.
    async fn entries(&self, invitation: &str) -> Result<(Vec<String>, Option<HubAddress>), Error> {
        let invalid = |message: String, hint: &str| {
            Error::new(Exit::Usage, message, hint).with_code(Code::INVALID_INVITATION)
        };
        if matches!(InvitationKind::of(invitation), InvitationKind::HubMember | InvitationKind::HubEmployer) {
            return Err(invalid("this invites you to a hub".to_owned(), "use it with `knack join`"));
        }
        let (mut addresses, mut site) = (Vec::new(), None);
        // An empty invitation is refused as its only entry.
        for entry in invitation.split_whitespace().chain(invitation.is_empty().then_some("")) {
            let checked = check_entry(entry);
            let is_link = InvitationKind::of(entry) == InvitationKind::HubSite;
            if is_link || (!entry.starts_with('/') && (checked.is_ok() || entry.contains(':'))) {
                match self.client.hub().resolve(entry).await {
                    Ok((hub, _)) if hub.addresses.iter().any(|address| check_entry(address).is_ok()) => {
                        addresses.extend(hub.addresses.iter().flat_map(|address| check_entry(address)));
                        site.get_or_insert(hub);
                        continue;
                    }
                    Err(error) if is_link => return Err(error),
                    Ok(_) | Err(_) => {}
                }
            }
            let hint = "paste what `knack invite` printed for your friend, whole";
            addresses.push(checked.map_err(|e| invalid(e.to_string(), hint))?);
        }
        Ok((addresses, site))
    }

    /// Waits until one of the addresses answers, and a little longer for others that are met there.
    async fn company(&self, addresses: &[String], patience: Duration) -> Result<usize, Error> {
        let began = Instant::now();
        let mut until = began + patience;
        let mut nodes = 0;
        while Instant::now() < until {
            let network = self.client.call(GetCondition {}).await?.network.ok_or_else(inconsistent)?;
            let asked = network.bootstrap.iter().filter(|known| addresses.contains(&known.address));
            let answers: Vec<_> = asked.map(|known| known.answered).collect();
            // A domain's addresses name no peer id before they are resolved.
            let is_invited = |node: &str| addresses.iter().any(|address| address.ends_with(node));
            let is_alone =
                network.peers.is_empty() && answers.contains(&Some(true)) && began.elapsed() > COMPANY;
            if let Some((_, version)) =
                network.other_versions.iter().find(|one| is_alone || is_invited(&one.0))
                && !network.peers.iter().any(|peer| is_invited(&peer.peer_id))
                && began.elapsed() > COMPANY / 2
            {
                return Err(Error::of_version("the node that you were invited to", *version));
            }
            if answers.contains(&Some(true)) && network.peers.len() > nodes {
                nodes = network.peers.len();
                until = Instant::now() + COMPANY;
            } else if began.elapsed() > COMPANY && answers.iter().all(|answer| *answer == Some(false)) {
                break;
            }
            tokio::time::sleep(POLL).await;
        }
        Ok(nodes)
    }
}
