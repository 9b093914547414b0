//! A hub as the gateway of clients that reach nobody else: it searches for them, and passes their requests on to other hubs.

use super::{
    Failure, Hub, Next, Outcome, Result, admission,
    mailboxes::Account,
    reading::{Reading, Wanted},
    require,
};
use crate::{
    hub::{
        HubAddress,
        request::{Action, Denial, DocumentKind, Request, Response, Search},
        storage::Storage,
    },
    id::NodeId,
    key::PublicKey,
    limits::{
        BUDGETS_MAX, FETCH_URL_BYTES_MAX, HUB_GATEWAY_BURST, HUB_GATEWAY_EVERY_MS, HUB_OPENINGS_PER_PARTY,
        HUB_PARTNER_READS_BURST, HUB_PARTNER_READS_EVERY_MS, HUB_PROXIED_MESSAGES_PER_DAY, HUB_SUMMARIES_MAX,
        MAILBOX_MESSAGE_TTL_MS, MESSAGE_BYTES_MAX,
    },
    peer::{
        Contact,
        party::{Party, Rate, Turns},
    },
    request::TypedRequest,
    time::Timestamp,
    wire,
};

const RATE: Rate = Rate { burst: HUB_GATEWAY_BURST, every_ms: HUB_GATEWAY_EVERY_MS };

/// What a browser cannot do itself. The node applies its own rules for addresses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Errand {
    /// Fetch a document, and answer with it.
    Fetch(String, DocumentKind),
    /// Connect to a node, and answer [`Response::Done`] at once.
    Dial(HubAddress),
    /// Send a sign-in code by e-mail, and answer [`Response::Done`].
    SendSignInCode {
        /// To whom.
        address: String,
        /// `en` or `de`.
        language: String,
        /// Eight digits.
        code: String,
        /// Whether the answer may wait for the relay. Where only known addresses get a code, that would reveal them.
        may_wait: bool,
    },
    /// Pick jobs for this member, and answer [`Response::Postings`].
    SuggestJobs(PublicKey),
    /// The same for the jobs that require one of these occupations.
    ListJobs(Vec<crate::skill::SkillId>),
    /// Answer [`Response::ByText`] for this search.
    SearchAdverts(String),
    /// Answer [`Response::Found`] with the public summaries of these views.
    FindSummaries(Vec<PublicKey>),
    /// Answer with [`Hub::read`].
    Read(Reading),
    /// Answer with a report from the counts of jobs, for this member if one has asked.
    #[doc(hidden)]
    ReportTrends(crate::hub::trends::TrendQuery, Option<PublicKey>),
}

/// The rate limits of requests that make the hub ask other nodes.
#[derive(Default)]
pub(super) struct Gateway {
    searches: Turns,
    proxied: Turns,
    partner_reads: Turns,
}

/// Who has signed such a request.
pub(super) struct Client {
    /// Where the request came from, with the signer's node in place of the connection's.
    pub contact: Contact,
    /// Whose budgets it spends: a member's mailbox, or the sender's address group.
    party: Party,
}

impl Client {
    pub fn new(from: &Contact, signer: &PublicKey, account: Option<&Account>) -> Self {
        let (node, party) = match account {
            Some(account) => (account.node.clone(), Party::view(signer)),
            None => (NodeId::of(signer), Party::of(from)),
        };
        Client { contact: Contact { node, group: from.group }, party }
    }

    fn take_turn(&self, turns: &mut Turns, now: Timestamp) -> Result<(), Denial> {
        require(turns.take(self.party, 1, RATE, now, BUDGETS_MAX) == Some(true), Denial::Busy)
    }
}

impl Hub {
    pub(super) fn search(
        &mut self,
        now: Timestamp,
        client: &Client,
        search: Search,
    ) -> Result<Outcome, Failure> {
        require(search.is_legal(), Denial::Illegal)?;
        client.take_turn(&mut self.gateway.searches, now)?;
        let mut outcome = Outcome::from(Response::Denied(Denial::Unsupported));
        outcome.search = Some(search);
        Ok(outcome)
    }

    pub(super) fn find_summaries(
        &mut self,
        storage: &dyn Storage,
        now: Timestamp,
        client: &Client,
        signer: PublicKey,
        views: Vec<PublicKey>,
    ) -> Result<Outcome, Failure> {
        require(views.len() <= HUB_SUMMARIES_MAX, Denial::Illegal)?;
        match self.order_reading(storage, now, signer, Wanted::Summaries(views.clone())) {
            Err(Failure::Denied(_)) => self.admit_reader(storage, now, client)?,
            outcome => return outcome,
        }
        let errand = Some(Errand::FindSummaries(views));
        Ok(Outcome { errand, ..Outcome::from(Response::Denied(Denial::Unsupported)) })
    }

    /// Admits a client to what is public.
    pub(super) fn admit_reader(
        &mut self,
        storage: &dyn Storage,
        now: Timestamp,
        client: &Client,
    ) -> Result<(), Failure> {
        require(!self.has_barred(storage, &client.contact.node)?, Denial::NotMember)?;
        Ok(client.take_turn(&mut self.gateway.proxied, now)?)
    }

    /// Admits and charges a search that a hosted workspace runs on the hub's public index itself, like an [`Action::Search`].
    #[doc(hidden)]
    pub fn admit_search(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
    ) -> Result<Result<(), Denial>> {
        self.readmit_employer(storage, &from.node)?;
        let client = Client { contact: from.clone(), party: Party::of(from) };
        let charged = match self.has_barred(storage, &from.node)? {
            true => Err(Denial::NotMember.into()),
            false => client.take_turn(&mut self.gateway.searches, now).map_err(Failure::from),
        };
        self.counted(charged)
    }

    pub(super) fn proxy(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        client: &Client,
        hub: NodeId,
        request: &[u8],
    ) -> Result<Outcome, Failure> {
        let request = wire::decode::<Request>(request, MESSAGE_BYTES_MAX).map_err(|_| Denial::Illegal)?;
        require(hub != self.id, Denial::Illegal)?;
        if !self.settings.board {
            admission::payer(storage, &client.contact.node)?.ok_or(Denial::NotMember)?;
        }
        // One search asks all partners.
        let is_reading = match &request {
            Request::Order(order) => {
                matches!(
                    order.body().action,
                    Action::Scores(_) | Action::Profiles { .. } | Action::Summaries(_) | Action::Outdated(_)
                )
            }
            _ => true,
        };
        if is_reading
            && admission::has_joined(storage, &client.contact.node)?
            && self.followed_partner(storage, &hub)?.is_some()
        {
            let rate = Rate { burst: HUB_PARTNER_READS_BURST, every_ms: HUB_PARTNER_READS_EVERY_MS };
            require(
                self.gateway.partner_reads.take(client.party, 1, rate, now, BUDGETS_MAX) == Some(true),
                Denial::Busy,
            )?;
        } else {
            client.take_turn(&mut self.gateway.proxied, now)?;
        }
        if let Request::Order(order) = &request {
            require(order.body().hub == hub && order.body().action.may_be_proxied(), Denial::Illegal)?;
            let is_message = matches!(
                order.body().action,
                Action::Put { .. } | Action::InviteCard { .. } | Action::Send { notifies: true, .. }
            );
            require(!(is_message && self.has_barred(storage, &client.contact.node)?), Denial::NotMember)?;
            self.charge_proxied(storage, now, client, &order.body().action)?;
        }
        Ok(Next::Forward { to: hub, request: request.to_request() }.into())
    }

    pub(super) fn errand(
        &mut self,
        now: Timestamp,
        member: &PublicKey,
        errand: Errand,
    ) -> Result<Outcome, Denial> {
        let is_legal = match &errand {
            Errand::Fetch(url, _) => url.len() <= FETCH_URL_BYTES_MAX,
            Errand::Dial(node) => node.is_legal(),
            _ => false,
        };
        require(is_legal, Denial::Illegal)?;
        require(
            self.gateway.proxied.take(Party::view(member), 1, RATE, now, BUDGETS_MAX) == Some(true),
            Denial::Busy,
        )?;
        Ok(Outcome { errand: Some(errand), ..Outcome::from(Response::Denied(Denial::Unsupported)) })
    }

    /// A guest stays one for as long as it renews this.
    pub(super) fn receive_guest(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        node: &NodeId,
    ) -> Result<(), Failure> {
        require(self.settings.board, Denial::NotMember)?;
        if !storage.contains(&self.guest(node))? {
            let party = Party::of(from).number().to_be_bytes();
            require(self.has_room_for_guests(storage)?, Denial::Full)?;
            let allowance = self.allowance(now, "guests", &[&party], HUB_OPENINGS_PER_PARTY.into());
            require(storage.spend(&[allowance])?, Denial::Busy)?;
        }
        Ok(storage.remember(&self.guest(node), now.plus_ms(MAILBOX_MESSAGE_TTL_MS))?)
    }

    pub(super) fn is_guest(&self, storage: &dyn Storage, node: &NodeId) -> Result<bool> {
        Ok(self.settings.board && storage.contains(&self.guest(node))?)
    }

    /// Half of the quota is out of the reach of guests, who need no invitation.
    pub(super) fn has_room_for_guests(&self, storage: &dyn Storage) -> Result<bool> {
        Ok(!self.settings.is_disk_low && super::used_bytes(storage)? < self.settings.bytes_max / 2)
    }

    fn guest(&self, node: &NodeId) -> Vec<u8> {
        self.mark("guest", &[&super::node_key(node)])
    }

    /// Another hub counts all that this one passes on as one party's, so no client may spend much of that.
    fn charge_proxied(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        client: &Client,
        action: &Action,
    ) -> Result<(), Failure> {
        let (to, message) = match action {
            Action::Put { member, message, .. } | Action::Receipt { member, message, .. } => {
                (*member.as_bytes(), message.id().0)
            }
            Action::Send { to, message, .. } => (super::node_key(to), message.id().0),
            Action::InviteCard { card, posting } => (*card.as_bytes(), *posting.as_bytes()),
            _ => return Ok(()),
        };
        let charged = self.mark("proxied", &[&to, &message]);
        if !storage.contains(&charged)? {
            let party = client.party.number().to_be_bytes();
            let allowance = self.allowance(now, "proxied messages", &[&party], HUB_PROXIED_MESSAGES_PER_DAY);
            require(self.has_room(storage, 0)?, Denial::Full)?;
            require(storage.spend(&[allowance])?, Denial::Busy)?;
            storage.remember(&charged, now.plus_ms(MAILBOX_MESSAGE_TTL_MS))?;
        }
        Ok(())
    }
}
