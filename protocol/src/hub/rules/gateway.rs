//! A hub as the gateway of clients that reach nobody else: it searches for them, and passes their requests on to other hubs.

use super::{Failure, Hub, Next, Outcome, Result, admission, mailboxes::Account, require};
use crate::{
    extension,
    hub::{
        request::{Action, Denial, Request, Response, Search},
        storage::Storage,
    },
    id::NodeId,
    key::PublicKey,
    limits::{
        BUDGETS_MAX, HUB_GATEWAY_BURST, HUB_GATEWAY_EVERY_MS, HUB_PROXIED_MESSAGES_PER_DAY,
        MAILBOX_MESSAGE_TTL_MS, MESSAGE_BYTES_MAX,
    },
    peer::{
        Contact,
        party::{Party, Rate, Turns},
    },
    time::Timestamp,
    wire,
};

const RATE: Rate = Rate { burst: HUB_GATEWAY_BURST, every_ms: HUB_GATEWAY_EVERY_MS };

/// The rate limits of requests that make the hub ask other nodes.
#[derive(Default)]
pub(super) struct Gateway {
    searches: Turns,
    proxied: Turns,
}

/// Who has signed such a request.
pub(super) struct Client {
    /// Where the request came from, with the signer's node in place of the connection's.
    contact: Contact,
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
        storage: &mut dyn Storage,
        now: Timestamp,
        client: &Client,
        search: Search,
    ) -> Result<Outcome, Failure> {
        require(search.is_legal(), Denial::Illegal)?;
        client.take_turn(&mut self.gateway.searches, now)?;
        self.charge_find(storage, now, &client.contact.node)??;
        let mut outcome = Outcome::from(Response::Denied(Denial::Unsupported));
        outcome.search = Some(search);
        Ok(outcome)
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
        if hub == self.id {
            return self.carry_out_for(storage, now, client, request);
        }
        if self.settings.members_only {
            admission::payer(storage, &client.contact.node)?.ok_or(Denial::NotMember)?;
        }
        client.take_turn(&mut self.gateway.proxied, now)?;
        if let Request::Order(order) = &request {
            require(order.body().hub == hub && order.body().action.may_be_proxied(), Denial::Illegal)?;
            self.charge_proxied(storage, now, client, &order.body().action)?;
        }
        Ok(Next::Forward { to: hub, request: extension::request(&request) }.into())
    }

    /// HTTPS names no node, so this is how an admitted one writes to the members of a members-only hub.
    fn carry_out_for(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        client: &Client,
        request: Request,
    ) -> Result<Outcome, Failure> {
        let Request::Order(order) = request else { return Ok(Response::Info(self.info(now)).into()) };
        require(!matches!(order.body().action, Action::Proxy { .. }), Denial::Illegal)?;
        self.check(now, order.body())?;
        self.carry_out(storage, now, &client.contact, order.body().clone())
    }

    /// Another hub counts all that this one passes on as one party's, so no client may spend much of that.
    fn charge_proxied(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        client: &Client,
        action: &Action,
    ) -> Result<(), Failure> {
        let (Action::Put { member, message } | Action::Receipt { member, message }) = action else {
            return Ok(());
        };
        let charged = self.mark("proxied", &[member.as_bytes(), &message.id().0]);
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
