//! When each channel is visited. Nothing here is durable: after a start everything is fetched and repeated at once.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use knackmesh_protocol::id::{Id, NodeId};
use tokio::time::Instant;

use crate::{
    api::hub::exchange::{Channel, ChannelChanges},
    backoff::Backoff,
};

/// The pauses between fetches: in the owner's mailbox, in an open conversation, and in any other.
const MAILBOX_INTERVAL: Duration = Duration::from_secs(60);
const OPEN_INTERVAL: Duration = Duration::from_secs(300);
const DAY: Duration = Duration::from_secs(24 * 3600);
/// The same at a workspace's own hub, which rings for all but the reports that it holds back for weeks.
const HOST_INTERVAL: Duration = Duration::from_secs(7 * 24 * 3600);

/// The first pause after something was sent or received, or has failed. Each next one is twice as long.
const SOON: Duration = Duration::from_secs(2);

/// For each polled channel, how long a fetch is recent enough for an owner who looks.
const RECENT: Duration = Duration::from_millis(250);

/// How much of a parcel a hub has.
#[derive(Clone, Copy, Default)]
pub struct Progress {
    pub steps: usize,
    pub is_complete: bool,
}

/// The work on one channel, and then what came of it.
pub struct Visit {
    pub channel: Channel,
    pub fetches: bool,
    pub progress: BTreeMap<u64, Progress>,
    pub was_active: bool,
    pub has_failed: bool,
    pub is_hub_down: bool,
}

/// A failure, and how long the next attempt waits.
#[derive(Clone, Copy)]
struct Failure {
    since: Instant,
    pause: Duration,
    /// The failures in a row before it.
    earlier: u32,
}

impl Failure {
    fn after(last: Option<Failure>, most: Duration, now: Instant) -> Failure {
        let earlier = last.map_or(0, |last| last.earlier.saturating_add(1));
        Failure { since: now, pause: Backoff::new(SOON, most).pause(earlier), earlier }
    }

    fn shorten(&mut self, most: Duration) {
        (self.pause, self.earlier) = (self.pause.min(most), 0);
    }
}

struct State {
    channel: Channel,
    /// Older conversations go first, so that an erasure request in one does not erase a later answer in another.
    position: usize,
    progress: BTreeMap<u64, Progress>,
    /// When the last fetch began.
    fetched: Option<Instant>,
    /// The fetches since something was last sent or received.
    quiet: u32,
    is_at_host: bool,
    /// Whether the owner waits for the next fetch, or the hub has announced a message.
    is_asked: bool,
    repeated: Instant,
    backoff: Option<Failure>,
}

impl State {
    fn interval(&self) -> Duration {
        match (self.channel.inquiry, self.channel.is_open) {
            _ if self.is_at_host => HOST_INTERVAL,
            (None, _) => MAILBOX_INTERVAL,
            (Some(_), true) => OPEN_INTERVAL,
            (Some(_), false) => DAY,
        }
    }

    fn fetch_at(&self, now: Instant) -> Instant {
        match self.fetched.filter(|_| !self.is_asked) {
            Some(at) if self.is_at_host => at + HOST_INTERVAL,
            Some(at) => at + Backoff::new(SOON, self.interval()).pause(self.quiet),
            None => now,
        }
    }

    fn has_unsent(&self) -> bool {
        let is_sent = |number| self.progress.get(number).is_some_and(|progress| progress.is_complete);
        self.channel.parcels.iter().any(|(number, _)| !is_sent(number))
    }

    fn replace(&mut self, channel: Channel) {
        let new = channel.parcels.iter().filter(|parcel| !self.channel.parcels.contains(parcel));
        let continued: BTreeSet<Id> = new.map(|(_, inquiry)| *inquiry).collect();
        if !continued.is_empty() {
            self.backoff = None;
        }
        // A restored hub may have lost what a new message follows. Only a file is too large to repeat for that.
        self.progress.retain(|number, progress| {
            let parcel = channel.parcels.iter().find(|(queued, _)| queued == number);
            parcel.is_some_and(|(_, inquiry)| progress.steps > 1 || !continued.contains(inquiry))
        });
        self.channel = channel;
    }
}

#[derive(Default)]
pub struct Schedule {
    /// The hub that hosts this home.
    pub host: Option<NodeId>,
    channels: BTreeMap<(NodeId, Option<Id>), State>,
    /// The hubs that are being visited, and whether the owner waits for that.
    visited: BTreeMap<NodeId, bool>,
    down: BTreeMap<NodeId, Failure>,
}

impl Schedule {
    pub fn update(&mut self, channels: Vec<Channel>, now: Instant) {
        let before = std::mem::take(&mut self.channels);
        self.insert(channels, before, now);
        let hubs: BTreeSet<&NodeId> = self.channels.keys().map(|(hub, _)| hub).collect();
        self.down.retain(|hub, _| hubs.contains(hub));
    }

    /// The same for some conversations. Those with a message at the host are fetched now.
    pub fn apply(&mut self, ChannelChanges { inquiries, channels }: ChannelChanges, now: Instant) {
        let changed = BTreeMap::from_iter(inquiries);
        let is_changed = |inquiry: &Option<Id>| inquiry.is_some_and(|id| changed.contains_key(&id));
        let keys: Vec<_> = self.channels.keys().filter(|(_, inquiry)| is_changed(inquiry)).cloned().collect();
        let before = keys.iter().filter_map(|key| self.channels.remove_entry(key)).collect();
        self.insert(channels, before, now);
        for (inquiry, has_message) in changed {
            if let Some(state) =
                self.host.clone().and_then(|host| self.channels.get_mut(&(host, Some(inquiry))))
            {
                state.is_asked |= has_message;
            }
        }
    }

    fn insert(
        &mut self,
        channels: Vec<Channel>,
        mut before: BTreeMap<(NodeId, Option<Id>), State>,
        now: Instant,
    ) {
        let is_whole = self.channels.is_empty();
        for (position, channel) in (self.channels.len()..).zip(channels) {
            let key = (channel.hub.node.clone(), channel.inquiry);
            let mut state = before.remove(&key).unwrap_or_else(|| State {
                channel: Channel { parcels: Vec::new(), ..channel.clone() },
                position,
                progress: BTreeMap::new(),
                fetched: None,
                quiet: u32::MAX,
                is_at_host: self.host.as_ref() == Some(&key.0),
                is_asked: false,
                repeated: now,
                backoff: None,
            });
            if channel.parcels.iter().any(|parcel| !state.channel.parcels.contains(parcel)) {
                self.down.entry(key.0.clone()).and_modify(|backoff| backoff.shorten(Duration::ZERO));
            }
            if is_whole {
                state.position = position;
            }
            state.replace(channel);
            self.channels.insert(key, state);
        }
    }

    /// The owner looks: whatever is polled and was not fetched a moment ago is fetched now.
    pub fn fetch_all(&mut self, now: Instant) {
        let polled: Vec<&mut State> = self.channels.values_mut().filter(|state| !state.is_at_host).collect();
        let recent = RECENT.saturating_mul(u32::try_from(polled.len()).unwrap_or(u32::MAX));
        for state in polled {
            state.is_asked |= state.fetched.is_none_or(|at| now - at >= recent);
        }
        self.retry_soon();
    }

    /// Shortens the pauses of the hubs that were down.
    pub fn retry_soon(&mut self) {
        self.down.values_mut().for_each(|backoff| backoff.shorten(SOON));
    }

    /// Ends every pause after a failure.
    pub fn retry_now(&mut self) {
        self.down.clear();
        self.channels.values_mut().for_each(|state| state.backoff = None);
    }

    /// Whether the fetches that the owner waits for are done, and what followed from them is sent.
    /// Nobody waits for what has failed before.
    pub fn has_fetched(&self) -> bool {
        let is_up = |hub: &NodeId| !self.down.contains_key(hub);
        let is_pending = |state: &State| {
            (state.is_asked || state.has_unsent())
                && state.backoff.is_none()
                && is_up(&state.channel.hub.node)
        };
        !self.visited.iter().any(|(hub, fetches)| *fetches && is_up(hub))
            && !self.channels.values().any(is_pending)
    }

    /// When a channel is due; `None` while its hub is being visited.
    fn due_at(&self, state: &State, now: Instant) -> Option<Instant> {
        let hub = &state.channel.hub.node;
        let wanted = if state.has_unsent() { now } else { state.fetch_at(now) };
        let waits =
            state.backoff.iter().chain(self.down.get(hub)).map(|backoff| backoff.since + backoff.pause);
        (!self.visited.contains_key(hub)).then(|| waits.fold(wanted, Instant::max))
    }

    pub fn next_at(&self) -> Option<Instant> {
        let now = Instant::now();
        self.channels.values().filter_map(|state| self.due_at(state, now)).min()
    }

    /// Begins a visit to each hub that has a channel due: one with an announced message, else one with something to send, else
    /// the one fetched longest ago.
    pub fn start_due(&mut self, now: Instant) -> Vec<Visit> {
        let order = |state: &State| {
            (!(state.is_at_host && state.is_asked), !state.has_unsent(), state.fetched, state.position)
        };
        let mut first = BTreeMap::<&NodeId, _>::new();
        for ((hub, inquiry), state) in &self.channels {
            if self.due_at(state, now).is_some_and(|at| at <= now) {
                let own = (order(state), *inquiry);
                first.entry(hub).and_modify(|best| *best = own.min(*best)).or_insert(own);
            }
        }
        let mut due =
            Vec::from_iter(first.into_iter().map(|(hub, (order, inquiry))| (order, (hub.clone(), inquiry))));
        due.sort_unstable();
        let mut visits = Vec::new();
        for (_, key) in due {
            let Some(state) = self.channels.get_mut(&key) else { continue };
            if now >= state.repeated + DAY {
                (state.repeated, state.progress) = (now, BTreeMap::new());
            }
            let fetches = state.fetch_at(now) <= now;
            if fetches {
                (state.fetched, state.is_asked, state.quiet) =
                    (Some(now), false, state.quiet.saturating_add(1));
            }
            self.visited.insert(key.0, fetches);
            let (channel, progress) = (state.channel.clone(), state.progress.clone());
            visits.push(Visit {
                channel,
                fetches,
                progress,
                was_active: false,
                has_failed: false,
                is_hub_down: false,
            });
        }
        visits
    }

    pub fn finish(&mut self, visit: Visit, now: Instant) {
        let hub = visit.channel.hub.node;
        self.visited.remove(&hub);
        let down = self.down.remove(&hub);
        let Some(state) = self.channels.get_mut(&(hub.clone(), visit.channel.inquiry)) else { return };
        let most = state.interval().min(OPEN_INTERVAL);
        state.progress = visit.progress;
        if visit.was_active {
            state.quiet = 0;
        }
        if visit.has_failed && visit.fetches {
            state.fetched = None;
        }
        if visit.is_hub_down {
            self.down.insert(hub, Failure::after(down, most, now));
        } else {
            // A hub that limits the rate of a file's parts is asked again soon.
            let last = state.backoff.filter(|_| !visit.was_active);
            state.backoff = visit.has_failed.then(|| Failure::after(last, most, now));
        }
    }
}
