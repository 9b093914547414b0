//! Using a hub, leaving it, and its e-mail notifications.

use std::time::Duration;

use futures::future::join_all;
use knackmesh_node::{hub::membership::check_room, profiles::needs_hub};
use knackmesh_protocol::{
    forget::holder_tag,
    hub::{
        HubAddress,
        cases::Outcome,
        request::{Action, Response},
    },
    id::NodeId,
    limits::{HUB_TEXT_BYTES_MAX, MAILBOX_IDLE_MS},
};
use tokio::time::Instant;
use tracing::debug;

use super::{Hubs, employer::is_employer_code, location, relocation::merged, transport::unexpected};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{
            AddMembership, ApplyMemberships, AwaitSought, ChangeMembership, HearAnybody, ListAllJoinedHubs,
            ListMemberships, TellLocation, VisitCorrespondents,
            membership::{Change, HubChange, HubJoined, HubLeft, HubList, HubRow, Membership, UseHub},
        },
    },
    clock::now,
    duties::Pass,
    home::Config,
    hub_settings::HubSettings,
    invitation::InvitationKind,
    node::Running,
    partial::Partial,
};

/// How long a change of hubs waits for the node to be connected again.
const RECONNECTING: Duration = Duration::from_secs(3);
/// Between two looks at whether it is.
const POLL: Duration = Duration::from_millis(50);

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// The hubs that the home uses, or has left lately. Nobody is asked.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn list(&self) -> Result<HubList, Error> {
        Ok(HubList::of(&self.client.call(ListMemberships {}).await?, now()))
    }

    /// Opens a mailbox at a hub, makes the node a client of it, and moves the publication there. A second hub is the standby. For a
    /// hub that is used already it only changes the e-mail address, or opens a lost mailbox again.
    ///
    /// # Errors
    /// [`Code::HUB_ADDRESS`], [`Code::HUB_UNREACHABLE`], [`Code::HUB_CODE`], [`Code::HUB_LIMIT`], [`Code::HUB_TRIAL`] and their like.
    /// Then nothing has changed; what fails later is in [`HubChange::problems`].
    pub async fn use_hub(&self, request: &UseHub) -> Result<HubJoined, Error> {
        if HubSettings::path(self.client.home()?).exists() {
            let hint = "keep your profile in another home: `knack --home DIR hub use ...`";
            return Err(Error::new(
                Exit::Refused,
                "this home runs a hub, and cannot be a member of one",
                hint,
            ));
        }
        if let Some(address) = &request.mail {
            check_address(address)?;
        }
        let all = self.client.call(ListMemberships {}).await?;
        let (hub, code) = match all.iter().find(|one| one.is_named(request.address.trim())) {
            Some(known) if !request.address.starts_with('/') => (known.hub.clone(), String::new()),
            _ => self.resolve(&request.address).await?,
        };
        if is_employer_code(&code) {
            let error =
                Error::new(Exit::Usage, "that invitation is for employers", "use it with `knack join`");
            return Err(error.with_code(Code::HUB_CODE));
        }
        check_room(&all, &hub.node)?;
        self.with_node(self.become_member(hub, code, request.clone())).await
    }

    /// Leaves a hub, which need not answer: the publication moves to the other hub or to this node, and the mailbox is drained for 30
    /// days. `hub` is its domain, name or peer id, and may be left out if there is only one.
    ///
    /// # Errors
    /// [`Code::HUB_NONE`].
    pub async fn leave(&self, hub: Option<&str>) -> Result<HubLeft, Error> {
        let node = self.used_hub(hub).await?.hub.node;
        let used =
            self.client.call(ListMemberships {}).await?.into_iter().filter(Membership::is_used).count();
        if used == 1 && self.client.home()?.is_profile() {
            let hint = "use another hub first, or remove the profile: `knack profile remove NAME`".to_owned();
            return Err(Error { hint, ..needs_hub() });
        }
        self.client.call(ChangeMembership { hub: node.clone(), change: Change::Leave }).await?;
        self.with_node(self.follow_change(&node, Vec::new())).await
    }

    /// Has a hub send a confirmation code to an e-mail address; an empty one ends notifications. `language` is `en` or `de`.
    ///
    /// A confirmed address stays until the new one is confirmed. Naming it again calls the change off.
    ///
    /// # Errors
    /// [`Code::HUB_NONE`], [`Code::HUB_MAIL_ADDRESS`], [`Code::HUB_MAIL_REFUSED`], [`Code::HUB_UNSUPPORTED`], or when the hub is not reached.
    pub async fn set_mail(&self, hub: Option<&str>, address: &str, language: &str) -> Result<HubRow, Error> {
        check_address(address)?;
        let Membership { hub, mail, mail_next, .. } = self.used_hub(hub).await?;
        if mail_next.is_some_and(|next| next != mail) && mail == address.trim() {
            self.client
                .call(ChangeMembership {
                    hub: hub.node.clone(),
                    change: Change::Mail { address: mail, confirmed: true },
                })
                .await?;
        } else {
            self.with_node(self.ask_for_mail(&hub, address, language)).await?;
        }
        self.hub_row(&hub.node).await
    }

    /// Confirms an e-mail address with the code that was sent to it.
    ///
    /// # Errors
    /// [`Code::HUB_CODE`]; [`Code::HUB_NONE`] when no address waits for a code.
    pub async fn confirm_mail(&self, code: &str) -> Result<HubRow, Error> {
        let mut waiting = self.client.call(ListMemberships {}).await?;
        waiting.retain(|one| one.is_used() && one.unconfirmed_mail().is_some());
        let hint = "name one: `knack hub use HUB --mail ADDRESS`";
        let none =
            Error::new(Exit::Usage, "no e-mail address waits for a code", hint).with_code(Code::HUB_NONE);
        let mut confirmed = Err(none);
        let temporary = if waiting.is_empty() { None } else { self.node_for_a_while().await? };
        for one in waiting {
            let action = Action::Confirm { code: code.trim().to_owned() };
            confirmed = self.order_as_member(&one.hub, action).await.map(|_| one);
            if confirmed.is_ok() {
                break;
            }
        }
        end(temporary).await?;
        let Membership { hub, mail, mail_next, .. } = confirmed?;
        let address = mail_next.unwrap_or(mail);
        self.client
            .call(ChangeMembership {
                hub: hub.node.clone(),
                change: Change::Mail { address, confirmed: true },
            })
            .await?;
        self.watch_all(&hub).await?;
        self.hub_row(&hub.node).await
    }

    /// Whether the home uses a hub.
    #[doc(hidden)]
    pub async fn is_member(&self) -> Result<bool, Error> {
        Ok(self.client.call(ListMemberships {}).await?.iter().any(Membership::is_used))
    }

    /// Whether this home uses hubs, and each of them has it only as a visitor.
    #[doc(hidden)]
    pub async fn is_visitor(&self) -> Result<bool, Error> {
        let mut used = self.client.call(ListMemberships {}).await?;
        used.retain(Membership::is_used);
        Ok(!used.is_empty() && used.iter().all(|one| one.is_visitor))
    }

    /// Has a hub admit its visitor who has opened the link of a member list: by her confirmed address, or the code for the listed one.
    pub(crate) async fn prove_listed_address(&self, hub: &HubAddress, code: String) -> Result<(), Error> {
        match self.order_as_member(hub, Action::Admit { code }).await? {
            Response::Mailbox(mailbox) if mailbox.is_visitor => Ok(()),
            Response::Mailbox(_) => {
                self.client
                    .call(ChangeMembership { hub: hub.node.clone(), change: Change::Visitor(false) })
                    .await?;
                self.client.associations().refresh().await;
                Ok(())
            }
            _ => Err(unexpected()),
        }
    }

    /// Whether the home is a member of the hub at a domain.
    #[doc(hidden)]
    pub async fn uses_domain(&self, domain: &str) -> Result<bool, Error> {
        let is_at = |one: &Membership| {
            one.hub.url.as_deref().and_then(crate::hub_settings::domain_of) == Some(domain)
        };
        Ok(self.client.call(ListMemberships {}).await?.iter().any(|one| one.is_used() && is_at(one)))
    }

    /// Accepts a hub's invitation, for members or for employers. Returns the first step that failed afterwards.
    #[doc(hidden)]
    pub async fn accept_invitation(&self, text: &str) -> Result<Option<Error>, Error> {
        if InvitationKind::of(text) == InvitationKind::HubEmployer {
            return self.join(text).await.map(|_| None);
        }
        Ok(self.use_hub(&UseHub::new(text)).await?.problems.into_iter().next())
    }

    /// Starts a node that listens nowhere if none runs, so that libp2p can be used. The caller stops it.
    pub(crate) async fn node_for_a_while(&self) -> Result<Option<Running>, Error> {
        let Some(node) = self.client.open_node().await? else { return Ok(None) };
        let config = Config { listen: Vec::new(), ..self.client.home()?.config()? };
        // With discovery it would dial the hub's neighbours before it is a member.
        Ok(Some(node.without_discovery().start(&config).await?))
    }

    /// Does `work` while a node runs: the home's, or one that is started for it.
    pub(crate) async fn with_node<T>(
        &self,
        work: impl Future<Output = Result<T, Error>>,
    ) -> Result<T, Error> {
        let temporary = self.node_for_a_while().await?;
        let done = work.await;
        end(temporary).await?;
        done
    }

    /// Does `work` with a node if a hub is reached only over libp2p.
    #[doc(hidden)]
    pub async fn with_any_route(&self, work: impl Future<Output = ()> + Send) -> Result<(), Error> {
        let needs_node = self.gateways().await?.iter().any(|own| own.hub.url.is_none());
        let temporary = if needs_node { self.node_for_a_while().await? } else { None };
        work.await;
        end(temporary).await
    }

    /// Closes every mailbox, those of hubs that were left too. Returns the hubs that did not confirm it.
    ///
    /// If no profile stays, each hub first passes the erasure on, for which it needs her address.
    pub(crate) async fn close_mailboxes(&self, has_survivors: bool) -> Result<Vec<String>, Error> {
        let mut open = Vec::new();
        for one in self.client.call(ListMemberships {}).await? {
            let is_passed_on = has_survivors || self.pass_erasure_on(&one).await.is_ok();
            if !is_passed_on
                || !matches!(self.order_as_member(&one.hub, Action::Close).await, Ok(Response::Done))
            {
                open.push(one.label());
            }
        }
        Ok(open)
    }

    /// Tells the hubs to which an erasure is owed.
    pub(crate) async fn pass_erasures_on(&self) -> Result<(), Error> {
        let due = Vec::from_iter(
            self.client.call(ListMemberships {}).await?.into_iter().filter(|one| one.is_erasure_due),
        );
        let mut result = Ok(());
        for one in &due {
            result = result.and(self.pass_erasure_on(one).await);
        }
        result
    }

    async fn pass_erasure_on(&self, one: &Membership) -> Result<(), Error> {
        let keys = self.client.home()?.keys()?;
        let holder = holder_tag(&keys.view.public(), &keys.root.did());
        if self.order_as_member(&one.hub, Action::Erase { holder }).await? != Response::Done {
            return Err(unexpected());
        }
        if one.is_erasure_due {
            self.client
                .call(ChangeMembership { hub: one.hub.node.clone(), change: Change::ErasureDue(false) })
                .await?;
        }
        Ok(())
    }

    pub(crate) async fn become_member(
        &self,
        mut hub: HubAddress,
        code: String,
        request: UseHub,
    ) -> Result<HubJoined, Error> {
        let info = self.info(&hub).await?;
        if request.mail.as_ref().is_some_and(|address| !address.is_empty()) && !info.mail {
            let error = Error::new(Exit::Refused, "this hub sends no e-mail", "leave out --mail");
            return Err(error.with_code(Code::HUB_UNSUPPORTED));
        }
        let known =
            self.client.call(ListMemberships {}).await?.into_iter().find(|one| one.hub.node == hub.node);
        hub.addresses = merged(&hub.addresses, &info.address.addresses);
        let lacks_invitation = info.invited_only && code.is_empty();
        // The hub's own word for its URL comes last, and only for HTTPS.
        let stated =
            info.address.url.as_deref().and_then(location::origin).filter(|url| url.starts_with("https:"));
        hub.url = hub.url.or_else(|| known.as_ref().and_then(|known| known.hub.url.clone())).or(stated);
        let node = NodeId::of(&self.client.home()?.keys()?.node.public());
        let opened = self.order_as_member(&hub, Action::Open { code, node }).await;
        let mut why = String::new();
        if opened.as_ref().is_err_and(|error| error.code == Code::HUB_NOT_MEMBER)
            && let Ok(answer) =
                self.client.associations().decisions_at(&hub, &self.client.home()?.keys()?.view).await
            && let Some(removal) =
                answer.decisions.iter().rfind(|one| one.outcome == Outcome::Removed && !one.reason.is_empty())
        {
            why = format!(": {}", plain(&removal.reason));
        }
        let opened = opened.map_err(|error| {
            if error.code == Code::HUB_NOT_MEMBER {
                let hint = format!(
                    "no invitation opens it for {} days after that; ask the operator, who can undo it",
                    MAILBOX_IDLE_MS / 86_400_000
                );
                return Error {
                    message: format!("the hub's operator has removed this profile's mailbox{why}"),
                    hint,
                    ..error
                };
            }
            if !lacks_invitation || error.code != Code::HUB_CODE {
                return error;
            }
            Error::new(Exit::Refused, "this hub needs an invitation", "ask its operator for a link")
                .with_code(Code::HUB_CODE)
        });
        let Response::Mailbox(mailbox) = opened? else {
            return Err(unexpected());
        };
        let mail_next = known.as_ref().and_then(|known| known.mail_next.clone());
        let unconfirmed =
            known.filter(|known| !known.mail_confirmed).map(|known| known.mail).unwrap_or_default();
        let membership = Membership {
            hub: hub.clone(),
            name: plain(&info.name),
            contact: plain(&info.contact),
            members_only: info.members_only,
            offers_mail: info.mail,
            caveats: info.caveats.clone(),
            mail_confirmed: unconfirmed.is_empty() && !mailbox.mail.is_empty(),
            mail: if unconfirmed.is_empty() { plain(&mailbox.mail) } else { unconfirmed },
            mail_ended: None,
            mail_refused: false,
            mail_stopped: mailbox.mail_stopped,
            is_visitor: mailbox.is_visitor,
            mail_next: mail_next.filter(|next| !mailbox.mail.is_empty() && *next != mailbox.mail),
            is_erasure_due: false,
            joined: now(),
            left: None,
            last_contact: Some(now()),
            is_lost: false,
            observed: Default::default(),
        };
        self.client.call(AddMembership { membership }).await?;
        let mut problems = Vec::from_iter(self.observe_all().await.err());
        if let Some(address) = &request.mail {
            problems.extend(
                self.ask_for_mail(&hub, address, request.language.as_deref().unwrap_or("en")).await.err(),
            );
        }
        self.follow_change(&hub.node, problems).await
    }

    /// Has the network and the publication follow a change that is saved.
    async fn follow_change(&self, hub: &NodeId, mut problems: Vec<Error>) -> Result<HubChange, Error> {
        problems.extend(self.client.call(ApplyMemberships {}).await.err());
        problems.extend(self.client.call(HearAnybody { anybody: None }).await.err());
        self.client.associations().refresh().await;
        problems.extend(self.client.jobs().follow_hubs().await.err());
        let (published_until, notes) = match self.sign_anew().await {
            Ok(signed) => (signed.published_until, signed.notes),
            Err(error) => {
                problems.push(error);
                (None, Vec::new())
            }
        };
        let end = Instant::now() + RECONNECTING;
        while self.is_member().await?
            && self.client.admin().status().await?.peers == 0
            && Instant::now() < end
        {
            tokio::time::sleep(POLL).await;
        }
        Ok(HubChange { hub: self.hub_row(hub).await?, published_until, notes, problems })
    }

    async fn ask_for_mail(&self, hub: &HubAddress, address: &str, language: &str) -> Result<(), Error> {
        let address = address.trim().to_owned();
        self.order_as_member(hub, Action::Notify { address: address.clone(), language: language.to_owned() })
            .await
            .map_err(|error| about_mail(error, &address, language))?;
        self.client
            .call(ChangeMembership {
                hub: hub.node.clone(),
                change: Change::Mail { address, confirmed: false },
            })
            .await
    }

    pub(crate) async fn order_as_member(&self, hub: &HubAddress, action: Action) -> Result<Response, Error> {
        let keys = self.client.home()?.keys()?;
        Box::pin(self.order(hub, &keys.view, action)).await
    }

    async fn hub_row(&self, hub: &NodeId) -> Result<HubRow, Error> {
        let id = hub.to_string();
        self.list().await?.hubs.into_iter().find(|row| row.node == id).ok_or_else(crate::inconsistent)
    }

    /// The used hub of that name, or the only one.
    async fn used_hub(&self, name: Option<&str>) -> Result<Membership, Error> {
        let mut hubs = self.client.call(ListMemberships {}).await?;
        hubs.retain(|one| one.is_used() && name.is_none_or(|name| one.is_named(name.trim())));
        let (message, hint) = match (hubs.pop(), name) {
            (Some(only), _) if hubs.is_empty() => return Ok(only),
            (Some(_), _) => {
                ("you use two hubs", "name one by its domain or peer id, as `knack hub list` shows them")
            }
            (None, Some(_)) => ("you use no hub of that name", "see `knack hub list`"),
            (None, None) => ("you use no hub", "`knack join LINK` joins one"),
        };
        Err(Error::new(Exit::Usage, message, hint).with_code(Code::HUB_NONE))
    }

    /// Waits for nodes that a member's network cannot look up itself, and finds them.
    pub(crate) async fn lookups_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        let nodes = self.client.call(AwaitSought {}).await?;
        join_all(nodes.into_iter().map(|node| self.locate_node(node))).await;
        pass.again_in(Duration::ZERO);
        Ok(())
    }

    pub(crate) async fn tend_hubs(&self, pass: &mut Pass<'_>) -> Result<(), Error> {
        let (all, admissions) =
            (self.client.call(ListMemberships {}).await?, self.client.call(ListAllJoinedHubs {}).await?);
        if all.is_empty() && admissions.is_empty() {
            return Ok(());
        }
        pass.again();
        if all.iter().any(Membership::is_used) {
            self.client.call(VisitCorrespondents {}).await?;
        }
        if let Err(error) = self.pass_erasures_on().await {
            debug!(%error, "a hub is told of an erasure later");
        }
        self.check_on_gateways().await?;
        for joined in admissions {
            self.check_site(&joined.hub).await;
        }
        for one in &all {
            let tended = match one.left {
                Some(left) => self.wind_up(one, now().since_ms(left)).await,
                None => self.check_on(one).await,
            };
            if let Err(error) = tended {
                debug!(%error, "a hub was not tended");
            }
        }
        Ok(())
    }

    /// Learns a hub's new addresses and name.
    async fn check_on(&self, one: &Membership) -> Result<(), Error> {
        let (info, known) = match self.observe(one).await {
            Ok(info) => (info, one.hub.addresses.clone()),
            Err(error) => {
                let located = self.locate_hub(one).await?.ok_or(error)?;
                (self.observe(&located).await?, located.hub.addresses)
            }
        };
        let node = &one.hub.node;
        let (addresses, name, contact) =
            (merged(&known, &info.address.addresses), plain(&info.name), plain(&info.contact));
        let has_moved = addresses != one.hub.addresses;
        if has_moved || (&name, &contact) != (&one.name, &one.contact) {
            self.client
                .call(ChangeMembership {
                    hub: node.clone(),
                    change: Change::Described { addresses, name, contact },
                })
                .await?;
        }
        if has_moved {
            self.client.call(ApplyMemberships {}).await?;
        }
        Ok(())
    }

    /// Notes that a hub no longer has the confirmed address, so that the member is told.
    pub(super) async fn check_mail_address(&self, one: &Membership, at_hub: &str) -> Result<(), Error> {
        if one.mail_confirmed && at_hub.is_empty() {
            self.client
                .call(ChangeMembership { hub: one.hub.node.clone(), change: Change::MailEnded })
                .await?;
        } else if one.mail != at_hub && one.mail_next.as_deref() == Some(at_hub) {
            // The hub took the code, and its answer was lost.
            let change = Change::Mail { address: at_hub.to_owned(), confirmed: true };
            self.client.call(ChangeMembership { hub: one.hub.node.clone(), change }).await?;
        }
        Ok(())
    }

    /// Takes the e-mail address from a hub that was left, and closes the mailbox when it has been drained.
    async fn wind_up(&self, one: &Membership, left_for_ms: u64) -> Result<(), Error> {
        if left_for_ms < Membership::DRAIN_MS {
            // After a sign-out, that hub would refuse what she now sends by other ways.
            if !self.client.home()?.passes().is_empty()
                && let Err(error) = self.order_as_member(&one.hub, Action::Leave).await
            {
                debug!(%error, "a hub is told later that it was left");
            }
            return if one.mail.is_empty() { Ok(()) } else { self.ask_for_mail(&one.hub, "", "en").await };
        }
        match self.order_as_member(&one.hub, Action::Close).await {
            // In the end the hub drops an idle mailbox by itself.
            Err(error)
                if error.code != Code::HUB_NOT_MEMBER
                    && left_for_ms < Membership::DRAIN_MS + MAILBOX_IDLE_MS =>
            {
                Err(error)
            }
            _ => {
                self.client.call(ChangeMembership { hub: one.hub.node.clone(), change: Change::Forget }).await
            }
        }
    }

    /// Asks the hubs where a node is, and tells the network.
    async fn locate_node(&self, node: NodeId) {
        let mut addresses = Vec::new();
        for one in self
            .client
            .call(ListMemberships {})
            .await
            .or_log("memberships")
            .unwrap_or_default()
            .into_iter()
            .filter(Membership::is_used)
        {
            match self.order_as_member(&one.hub, Action::Locate(node.clone())).await {
                Ok(Response::Addresses(found)) if !found.is_empty() => {
                    addresses = found;
                    break;
                }
                other => debug!(?other, "a hub did not locate a node"),
            }
        }
        if let Err(error) = self.client.call(TellLocation { node, addresses }).await {
            debug!(%error, "a node's addresses were not passed on");
        }
    }
}

/// A hub's text without what a terminal would obey.
fn plain(text: &str) -> String {
    text.chars().filter(|c| !c.is_control()).take(HUB_TEXT_BYTES_MAX).collect()
}

/// What a denial of `notify` means.
pub(super) fn about_mail(error: Error, address: &str, language: &str) -> Error {
    if error.code == Code::HUB_ILLEGAL && !address.is_empty() && ["en", "de"].contains(&language) {
        Error::new(Exit::Refused, format!("the address {address} was refused"), "check it, or give another")
            .with_code(Code::HUB_MAIL_REFUSED)
    } else if error.code == Code::HUB_UNSUPPORTED {
        Error { message: "the hub sends no e-mail, or its mail relay refused this one".to_owned(), ..error }
    } else if error.code == Code::PEER_UNREACHABLE {
        Error { message: "the hub's mail relay did not take the code".to_owned(), ..error }
    } else {
        error
    }
}

pub(super) fn check_address(address: &str) -> Result<(), Error> {
    let address = address.trim();
    let is_address = address.len() <= HUB_TEXT_BYTES_MAX
        && !address.contains(|c: char| c.is_whitespace() || c.is_control())
        && address.split_once('@').is_some_and(|(name, domain)| !name.is_empty() && !domain.is_empty());
    if address.is_empty() || is_address {
        return Ok(());
    }
    let error = Error::new(Exit::Usage, "that is no e-mail address", "give one such as ada@example.org");
    Err(error.with_code(Code::HUB_MAIL_ADDRESS))
}

async fn end(temporary: Option<Running>) -> Result<(), Error> {
    match temporary {
        Some(node) => Ok(node.stop().await?),
        None => Ok(()),
    }
}
