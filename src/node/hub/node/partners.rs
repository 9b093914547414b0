//! A hub's node and its partners: applying their lists, and joining their network.

use knackmesh_protocol::{
    hub::{
        federation::{Greeting, Update},
        moderation::{Partner, Relation},
    },
    id::NodeId,
    key::PublicKey,
    limits::{PARTNER_ADDRESSES_MAX, PEERS_LOW},
    version::OtherVersion,
};

use crate::{
    api::{Error, carried::Cbor, hub::partners::PartnerChange},
    clock::now,
    network::Command,
    runtime::Node,
};

#[knackmesh_macros::operations]
impl Node {
    /// Only the operator can name an address that is more private than the hub's own.
    fn guarded(&self, mut partner: Partner) -> Partner {
        let is_entered = partner.relation == Relation::Direct && partner.address.url.is_none();
        if let Some(server) = self.hub_server.as_ref().filter(|_| !is_entered) {
            partner.address.addresses = server.dialable(partner.address.addresses);
        }
        partner
    }

    /// Where to dial a hub if it is a partner. The network keeps connections to only a few.
    pub(super) fn partner_addresses(&self, hub: &NodeId) -> Vec<String> {
        let known = self
            .hub_server
            .as_ref()
            .map(|server| server.hub.followed_partner(&self.own.store.mailboxes(), hub));
        known
            .and_then(Result::ok)
            .flatten()
            .map(|one| self.guarded(one).address.addresses)
            .unwrap_or_default()
    }

    /// Partners, requests and exceptions, with the addresses that the hub may dial.
    #[operation(name = ListKnownHubs, Computer, WithoutIndex, role = Owner)]
    pub(crate) fn known_hubs(&mut self) -> Result<Vec<Partner>, Error> {
        let all = self.moderate(|hub, table| hub.known_hubs(table))?;
        Ok(all.into_iter().map(|one| self.guarded(one)).collect())
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) async fn change_partner(&mut self, change: PartnerChange) -> Result<(), Error> {
        self.own.store.expedite();
        self.moderate(|rules, table| match change {
            PartnerChange::Choose { address, name, terms } => {
                rules.choose_partner(table, now(), address, &name, terms)
            }
            PartnerChange::Readmit { hub } => rules.readmit_partner(table, now(), &hub),
            PartnerChange::Terms { hub, terms } => rules.set_terms(table, now(), &hub, terms),
            PartnerChange::Exclude { hub, keeps_partners } => {
                rules.exclude_partner(table, now(), &hub, keeps_partners)
            }
        })??;
        self.apply_partners().await
    }

    /// Takes greetings that are due. After a start, all are.
    #[operation(Computer, WithoutIndex, Internal)]
    pub(crate) async fn begin_greetings(
        &mut self,
        most: usize,
        is_start: bool,
    ) -> Result<Vec<(Partner, Greeting)>, Error> {
        let all = self.moderate(|hub, table| {
            if is_start {
                hub.greet_soon(table, |_| true)?;
            }
            hub.begin_greetings(table, now(), most)
        })?;
        self.join_partners().await?;
        Ok(all.into_iter().map(|(partner, greeting)| (self.guarded(partner), greeting)).collect())
    }

    /// With the answer, if there was one.
    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) async fn take_update(
        &mut self,
        from: &PublicKey,
        update: Option<Cbor<Update>>,
    ) -> Result<(), Error> {
        let update = update.map(|Cbor(update)| update);
        let has_lists =
            update.as_ref().is_some_and(|one| !one.directories.is_empty() || !one.manifests.is_empty());
        let has_news = self.moderate(|hub, table| {
            let before = if has_lists { hub.versions(table)? } else { Vec::new() };
            hub.take_update(table, now(), from, update.as_ref())?;
            Ok(has_lists && hub.versions(table)? != before)
        })?;
        if has_news { self.apply_partners().await } else { Ok(()) }
    }

    /// A running hub leaves this to the duty that tends its directory, which coalesces the changes of many partners.
    async fn apply_partners(&mut self) -> Result<(), Error> {
        if let Some(server) = &mut self.hub_server {
            server.applied_directories.clear();
        }
        if self.network.is_none() {
            self.tend_directory().await?;
        }
        Ok(())
    }

    /// Has the network dial some partners as it dials bootstrap nodes. Others take the place of silent ones.
    async fn join_partners(&mut self) -> Result<(), Error> {
        // Gossip would spread the jobs of a hub that shows them on no board.
        if self.network.is_none() || self.hub_server.as_ref().is_some_and(|one| !one.settings().has_board()) {
            return Ok(());
        }
        let mut all = self.moderate(|hub, table| hub.partners(table))?;
        all.retain(|one| !one.awaits_agreement());
        all.sort_by_key(|one| (one.is_silent(now()), one.relation != Relation::Direct));
        let guarded = all.into_iter().map(|one| self.guarded(one).address);
        let chosen = Vec::from_iter(guarded.filter(|hub| !hub.addresses.is_empty()).take(PEERS_LOW));
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        let mut addresses = Vec::new();
        for hub in chosen {
            let suffix = format!("/p2p/{}", hub.node);
            let joined = server.joined_partners.entry(hub.node).or_default();
            for address in hub.addresses {
                let address = format!("{}{suffix}", address.trim_end_matches(&suffix));
                if joined.len() < PARTNER_ADDRESSES_MAX && joined.insert(address.clone()) {
                    addresses.push(address);
                }
            }
        }
        if !addresses.is_empty() {
            self.send(Command::Join { addresses }).await?;
        }
        Ok(())
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    fn get_greeting(&mut self) -> Result<Greeting, Error> {
        self.moderate(|hub, table| hub.greeting(table))
    }

    #[operation(Computer, WithoutIndex, Internal, role = Owner)]
    fn note_partner_version(&mut self, hub: PublicKey, version: OtherVersion) -> Result<(), Error> {
        self.moderate(|rules, table| rules.note_version(table, &hub, version))
    }

    #[operation(Computer, WithoutIndex, Internal, role = Owner)]
    fn note_partner_alarm(&mut self, hub: PublicKey) -> Result<(), Error> {
        self.moderate(|rules, table| rules.note_alarm(table, &hub))
    }
}
