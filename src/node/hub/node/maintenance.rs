//! A hub's periodic work, in steps short enough for requests to be answered between them.

use std::{collections::BTreeSet, net::IpAddr, time::Duration};

use knackmesh_protocol::{
    hub::{
        rules::{ClockJump, Work},
        storage::StorageError,
    },
    key::PublicKey,
    limits::ADDRESSES_MAX,
    time::Timestamp,
};
use tokio::time::Instant;
use tracing::{debug, info};

use crate::{
    api::{Error, Exit, hub::operation::HubStatus},
    clock::{now, shown},
    network::{self, Audience},
    runtime::Node,
    store::records,
};

/// Deposits or expired rows in one step.
const STEP: usize = 100;

/// The pause after a failure, and between two looks at the clock, the disk and the node's addresses.
const PAUSE_MAX: Duration = Duration::from_secs(10);

/// The pause while no work is due.
const IDLE: Duration = Duration::from_secs(24 * 3600);

/// The pause while the log of endings is being written.
const LOG_POLL: Duration = Duration::from_millis(200);

#[knackmesh_macros::operations]
impl Node {
    /// When the hub has work next.
    pub(crate) fn hub_due_at(&self) -> Option<Instant> {
        let server = self.hub_server.as_ref().filter(|_| self.network.is_some())?;
        [Some(server.due_at), server.scrub_at, server.mails.next_deadline(), server.statistics.due_at]
            .into_iter()
            .flatten()
            .min()
    }

    /// Schedules a step for what changes unannounced.
    pub(crate) fn schedule_hub_check(&mut self) {
        if let Some(server) = &mut self.hub_server {
            server.due_at = server.due_at.min(server.addresses_at);
        }
    }

    /// Does one step of what is due.
    pub(crate) async fn maintain_hub(&mut self) {
        if self.hub_due_at().is_none_or(|at| at > Instant::now()) {
            return;
        }
        self.give_up_confirmations().await;
        let Some(server) = &mut self.hub_server else { return };
        if server.scrub_at.take_if(|at| *at <= Instant::now()).is_some()
            && let Err(error) = self.own.store.flush_erased()
        {
            debug!(%error, "deleted messages are still in the write-ahead log");
            server.scrub_at = Some(Instant::now() + PAUSE_MAX);
        }
        server.measure_disk(&self.own);
        if server.addresses_at <= Instant::now() {
            self.refresh_hub_addresses().await;
        }
        // The server has logged why a step failed.
        let pause = self.hub_step().await.unwrap_or(PAUSE_MAX);
        self.save_statistics(false);
        let pause = if self.own.tend_log() { pause.min(LOG_POLL) } else { pause };
        if let Some(server) = &mut self.hub_server {
            server.due_at = Instant::now() + pause;
        }
    }

    /// Returns the pause until the next step. One kind of work does not hold up the others when it fails.
    async fn hub_step(&mut self) -> Result<Duration, StorageError> {
        let mut result =
            self.watch_hub_clock().and(self.announce_due_leases()).and(self.refresh_profiles(STEP));
        result = result.and(self.announce_due_cards());
        result = result.and(self.tend_hub_postings()).and(self.schedule_warnings());
        for work in [Work::Expiry, Work::Relays, Work::Probes, Work::Retractions, Work::Adverts] {
            if self.pause_before(work)? == Duration::ZERO {
                result = result.and(match work {
                    Work::Relays => self.send_due_relays().await,
                    Work::Probes => self.send_due_probes().await,
                    Work::Retractions => self.send_due_retractions().await,
                    Work::Adverts => self.fetch_due_adverts().await,
                    _ => self.expire_rows(),
                });
            }
        }
        result?;
        if self.has_unlisted_postings()
            || self.hub_server.as_ref().is_some_and(|one| !one.profiles.is_current())
        {
            return Ok(Duration::ZERO);
        }
        let all = [
            Work::Leases,
            Work::Cards,
            Work::Expiry,
            Work::Relays,
            Work::Probes,
            Work::Retractions,
            Work::Postings,
            Work::Adverts,
        ];
        all.into_iter().try_fold(IDLE, |pause, work| Ok(pause.min(self.pause_before(work)?)))
    }

    fn pause_before(&self, work: Work) -> Result<Duration, StorageError> {
        let Some(server) = &self.hub_server else { return Ok(PAUSE_MAX) };
        // The end of a request makes room, and the next step due.
        if matches!(work, Work::Relays | Work::Probes | Work::Retractions) && server.outgoing.room() == 0 {
            return Ok(PAUSE_MAX);
        }
        if work == Work::Adverts && self.advert_room() == 0 {
            return Ok(PAUSE_MAX);
        }
        Ok(server.hub.next_at(&self.own.store.mailboxes(), work)?.map_or(IDLE, |at| at.until(now())))
    }

    /// Records the time, and tells the operator when the clock has jumped.
    fn watch_hub_clock(&mut self) -> Result<(), StorageError> {
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        // Neighbours were compared with the time, which is ahead of a clock that was set back.
        let (shown, mut neighbours) = (shown(), self.peer.clock_difference());
        if let Some(clock) = &mut neighbours {
            clock.ahead_ms = clock.ahead_ms.saturating_sub_unsigned(now().since_ms(shown));
        }
        let decision = server.decide(&self.own.store, |hub, table| {
            // Otherwise a disk that stays full would look like a jump of the clock.
            table.draw_on_reserve();
            hub.watch_clock(table, shown, neighbours)
        })?;
        let ahead_ms = |jump: Option<ClockJump>| jump.map(|jump| jump.ahead_ms);
        let before = std::mem::replace(&mut server.clock_jump, decision.value);
        match decision.value {
            // Without a disk the same jump is found at each step, and has grown.
            jump if ahead_ms(jump) == ahead_ms(before) || (before.is_some() && decision.saved.is_err()) => {}
            Some(jump) => {
                info!("{}", HubStatus::clock_notice(&jump));
                self.peer.forget_clocks();
            }
            None => {
                info!("the hub trusts its clock again");
                self.reload_withdrawals();
            }
        }
        self.own.share_clock();
        decision.saved
    }

    /// The owner says that the clock is right. Returns what it shows.
    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) fn confirm_clock(&mut self) -> Result<Timestamp, Error> {
        if self.own.home.host().is_some() {
            let hint = "run the command in the hub's home";
            return Err(Error::new(Exit::Refused, "a workspace keeps the time of its hub", hint));
        }
        if self.own.store.has_hub_clock(&self.own.home)? {
            let (server, store) = self.operated_hub()?;
            server.transact(store, |hub, table| hub.confirm_clock(table, shown()))?;
            self.own.store.share_clock(&self.own.home)?;
        }
        self.own.store.confirm_clock()?;
        Ok(now())
    }

    fn expire_rows(&mut self) -> Result<(), StorageError> {
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        server.transact(&self.own.store, |hub, table| hub.expire(table, now(), STEP)).map(drop)
    }

    fn schedule_warnings(&mut self) -> Result<(), StorageError> {
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        server.decide(&self.own.store, |hub, table| hub.schedule_warnings(table))?.saved
    }

    fn announce_due_leases(&mut self) -> Result<(), StorageError> {
        let Some(mut server) = self.hub_server.take() else { return Ok(()) };
        let ceiling = |view: &PublicKey| self.withdrawn_ceiling(view);
        let decision =
            server.decide(&self.own.store, |hub, table| hub.announcements(table, now(), &ceiling, STEP));
        self.hub_server = Some(server);
        let decision = decision?;
        for lease in &decision.value {
            self.announce_lease(lease);
        }
        decision.saved
    }

    fn announce_due_cards(&mut self) -> Result<(), StorageError> {
        let Some(mut server) = self.hub_server.take() else { return Ok(()) };
        let ceiling = |key: &PublicKey| self.withdrawn_ceiling(key);
        let decision =
            server.decide(&self.own.store, |hub, table| hub.card_news(table, now(), &ceiling, STEP));
        self.hub_server = Some(server);
        let decision = decision?;
        for lease in &decision.value.leases {
            self.announce_lease(lease);
        }
        for tombstones in &decision.value.tombstones {
            self.take_tombstones(tombstones);
        }
        decision.saved
    }

    pub(super) async fn refresh_hub_addresses(&mut self) {
        let (Some(network), Some(server)) = (&self.network, &mut self.hub_server) else { return };
        server.addresses_at = Instant::now() + PAUSE_MAX;
        if let Ok(snapshot) = network.snapshot().await {
            server.hub.settings_mut().address.addresses =
                advertised(snapshot.listen, server.settings.domain());
        }
        let noted = self.note_hub_ports();
        if let Err(error) = self.own.commit(noted) {
            debug!(%error, "the hub's ports were not recorded");
        }
    }

    /// Notices when none of the earlier ports is left, and no web site can tell members the new ones.
    fn note_hub_ports(&mut self) -> Result<(), Error> {
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        let address = &server.hub.settings().address;
        let port = |address: &String| address.split('/').nth(4)?.parse::<u16>().ok();
        let ports: BTreeSet<u16> = address.addresses.iter().filter_map(port).collect();
        let before: BTreeSet<u16> = self.own.store.get(records::HUB_PORTS)?.unwrap_or_default();
        if ports.is_empty() || ports == before {
            return Ok(());
        }
        let has_moved = !before.is_empty() && before.is_disjoint(&ports) && address.url.is_none();
        server.has_moved |= has_moved;
        Ok(self.own.store.put(records::HUB_PORTS, &ports)?)
    }
}

/// The addresses that members are given: the hub's ports under its domain, then its most public addresses.
fn advertised(mut listen: Vec<String>, domain: Option<&str>) -> Vec<String> {
    let widest = listen.iter().filter_map(|address| network::audience(address)).max();
    listen.retain(|address| network::audience(address) == widest);
    let is_name = |host: &&str| host.trim_matches(['[', ']']).parse::<IpAddr>().is_err();
    let domain = domain.filter(is_name).filter(|_| widest != Some(Audience::Machine));
    let named = listen.iter().filter(|_| widest != Some(Audience::Relayed)).filter_map(|address| {
        let transport = address.splitn(4, '/').nth(3)?;
        Some(format!("/dns/{}/{transport}", domain?))
    });
    let mut addresses = Vec::new();
    for address in named.chain(listen.iter().cloned()) {
        if addresses.len() < ADDRESSES_MAX && !addresses.contains(&address) {
            addresses.push(address);
        }
    }
    addresses
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn members_are_given_the_domain_and_the_most_public_addresses() {
        let listen =
            |hosts: &[&str]| hosts.iter().map(|host| format!("/ip4/{host}/tcp/4001")).collect::<Vec<_>>();
        assert_eq!(
            advertised(listen(&["127.0.0.1", "10.0.0.7", "10.0.0.8"]), Some("guild.example")),
            ["/dns/guild.example/tcp/4001", "/ip4/10.0.0.7/tcp/4001", "/ip4/10.0.0.8/tcp/4001"]
        );
        assert_eq!(advertised(listen(&["127.0.0.1"]), Some("guild.example")), listen(&["127.0.0.1"]));
        assert_eq!(advertised(listen(&["10.0.0.7"]), Some("10.0.0.7")), listen(&["10.0.0.7"]));
    }
}
