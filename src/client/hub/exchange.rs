//! Exchanging messages with hubs: the owner's mailboxes, and the conversations with members whom the owner asked.
//!
//! Every step can be repeated, so a kill at any point loses nothing: a message is acknowledged only once it is durable, and a
//! parcel stays in the outbox until it is answered.

pub(crate) mod schedule;

use std::{collections::BTreeSet, time::Duration};

use futures::{StreamExt, stream::FuturesUnordered};
use knackmesh_protocol::{
    hub::request::{Action, Denial, Response},
    key::SecretKey,
};
use tokio::time::{Instant, sleep_until, timeout};
use tracing::{debug, warn};

use self::schedule::{Progress, Schedule, Visit};
use super::{Hubs, transport::PROBE_WAIT};
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        carried::Cbor,
        hub::{
            FetchNow, ListChannels, NoteFetched, NoteParcel, TakeChannelChanges,
            exchange::{Channel, SealParcel, Signals, TakeMessages},
        },
        inquiry::NoteDenial,
    },
    duties::{Pass, Place, Scheduler},
    hub::transport::unexpected,
};

/// How long a command waits for a fetch before it shows what the home has.
const FETCH_WAIT: Duration = Duration::from_secs(2);

/// The same for a command that runs its own node.
const CATCH_UP_WAIT: Duration = Duration::from_secs(20);

/// Fetches in one visit, so that a hub that always has more keeps nothing from being sent.
const FETCHES_IN_A_ROW: usize = 64;

/// How long after a change of its records a workspace reads all its channels again. It is told of new messages at once.
const RELIST_AFTER: Duration = Duration::from_secs(3600);

/// What the passes over messages remember.
#[derive(Default)]
pub(crate) struct Exchange {
    schedule: Schedule,
    signals: Signals,
    /// The last fetch that the owner asked for whose end the node was told.
    reported: u64,
    /// The signals when the channels were last read.
    listed: Option<Signals>,
    relist_at: Option<Instant>,
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Fetches at all hubs now, and waits briefly for that. Without a running node it does nothing.
    #[doc(hidden)]
    pub async fn fetch_soon(&self) {
        // What comes later is shown the next time.
        let _ = timeout(FETCH_WAIT, self.fetch_now(true)).await;
    }

    /// Fetches and sends now. A member whose node is stopped gets one for as long as that takes.
    /// Returns what could not be done.
    pub async fn catch_up(&self) -> Result<Vec<String>, Error> {
        self.catch_up_for(false).await
    }

    /// The same before stored data is shown, which a hub that is down must not hold up.
    #[doc(hidden)]
    pub async fn catch_up_briefly(&self) -> Result<Vec<String>, Error> {
        self.catch_up_for(true).await
    }

    async fn catch_up_for(&self, only_shows: bool) -> Result<Vec<String>, Error> {
        let is_member = self.is_member().await?;
        let temporary = if is_member { self.node_for_a_while().await? } else { None };
        let note = |label: &String| format!("hub {label} was not reached");
        let Some(node) = temporary else {
            if is_member && only_shows {
                let (probed, ()) = tokio::join!(self.probe(PROBE_WAIT), self.fetch_soon());
                return Ok(probed?.0.iter().map(note).collect());
            }
            self.fetch_soon().await;
            return Ok(Vec::new());
        };
        let client = Client::of_node(self.client.home()?, &node);
        let duties = async {
            let (down, is_any_up) =
                client.hub().probe(if only_shows { PROBE_WAIT } else { CATCH_UP_WAIT }).await?;
            let mut problems = match is_any_up || !only_shows {
                true => Scheduler::default().run_once(&client, Place::Command).await?,
                false => Vec::new(),
            };
            problems.retain(|error| down.is_empty() || error.code != Code::HUB_UNREACHABLE);
            Ok(down.iter().map(note).chain(problems.iter().map(ToString::to_string)).collect())
        };
        let problems = tokio::select! {
            problems = duties => problems,
            () = Scheduler::default().run(&client, Place::BesideCommand) => Ok(Vec::new()),
        };
        node.stop().await?;
        problems
    }

    /// Answers what waits at this home's hubs for its node, and leaves there what is for others: applications, claims of
    /// certificates, contracts and surveys. [`Client::upkeep`] does the same by itself. Returns what could not be done.
    pub async fn carry_now(&self) -> Vec<Error> {
        let mut scheduler = Scheduler::of(&["applications", "collections", "requests"]);
        scheduler.run_once(self.client, Place::Command).await.unwrap_or_else(|error| vec![error])
    }

    /// Starts a fetch without waiting for it.
    #[doc(hidden)]
    pub async fn start_fetching(&self) {
        self.fetch_now(false).await;
    }

    async fn fetch_now(&self, waits: bool) {
        // The phone app has fetched before it shows a screen.
        let Some(node) = self.running_node().filter(|_| !crate::system::is_browser()) else { return };
        if let Err(error) = node.call(FetchNow { waits }).await {
            debug!(%error, "nothing is fetched");
        }
    }

    /// Sends and fetches for as long as it is polled.
    #[doc(hidden)]
    pub async fn exchange_messages(self) {
        Scheduler::of(&["messages"]).run(self.client, Place::Node).await;
    }

    /// Sends and fetches what is due. Each hub is visited for one channel at a time.
    pub(crate) async fn messages_pass(self, pass: &mut Pass<'_>, state: &mut Exchange) -> Result<(), Error> {
        if crate::system::is_browser() || matches!(pass.place, Place::Phone(_)) {
            return self.exchange_due(&mut state.schedule).await;
        }
        if pass.repeats() {
            self.exchange_until_idle(pass, state).await;
            return Ok(());
        }
        // As on a node, so that a hub that is down holds up no other.
        self.client.call(ListChannels {}).await?;
        tokio::select! {
            () = self.exchange_messages() => {}
            fetched = timeout(CATCH_UP_WAIT, self.client.call(FetchNow { waits: true })) => match fetched {
                Ok(fetched) => fetched?,
                Err(_) => pass.problems.push(Error::new(Exit::Network, "not every message was fetched and sent in time", "try again")),
            },
        }
        Ok(())
    }

    /// Returns once no visit is under way.
    async fn exchange_until_idle(self, pass: &mut Pass<'_>, state: &mut Exchange) {
        let (mut visits, mut is_first) = (FuturesUnordered::new(), true);
        loop {
            let new = pass.events.borrow_and_update().node;
            if (new.asked, new.reset) != (state.signals.asked, state.signals.reset) {
                state.schedule.fetch_all(Instant::now());
            }
            if new.connected != state.signals.connected {
                state.schedule.retry_soon();
            }
            if let Err(error) = self.read_channels(state, new, std::mem::take(&mut is_first)).await {
                state.listed = None;
                pass.problems.push(error);
            }
            let Exchange { schedule, signals, reported, relist_at, .. } = &mut *state;
            *signals = new;
            visits.extend(schedule.start_due(Instant::now()).into_iter().map(|visit| self.visit(visit)));
            if *reported != signals.asked && schedule.has_fetched() {
                *reported = signals.asked;
                if let Err(error) = self.client.call(NoteFetched { asked: *reported }).await {
                    debug!(%error, "the end of a fetch was not reported");
                }
            }
            let next = schedule.next_at();
            if visits.is_empty() {
                pass.again_by(*relist_at);
                return pass.again_by(next);
            }
            tokio::select! {
                Some(visit) = visits.next() => schedule.finish(visit, Instant::now()),
                Ok(()) = pass.events.changed() => {}
                () = sleep_until(next.unwrap_or_else(Instant::now)), if next.is_some() => {}
            }
        }
    }

    /// Brings the schedule's channels up to date with the `new` signals.
    async fn read_channels(self, state: &mut Exchange, new: Signals, is_first: bool) -> Result<(), Error> {
        let (then, is_hosted) = (state.listed, self.client.tenancy.is_some());
        // Visits write to the store, so only the start of a pass looks at that.
        if is_first
            && then.is_some_and(|then| {
                (then.stored, then.peers, then.reset) != (new.stored, new.peers, new.reset)
            })
        {
            state
                .relist_at
                .get_or_insert(Instant::now() + if is_hosted { RELIST_AFTER } else { Duration::ZERO });
        }
        state.schedule.host = self.client.tenancy.as_ref().map(|tenancy| tenancy.hub_id().clone());
        if then.is_none_or(|then| then.changed != new.changed)
            || state.relist_at.is_some_and(|at| at <= Instant::now())
        {
            state.relist_at = None;
            state.schedule.update(self.client.call(ListChannels {}).await?, Instant::now());
            state.listed = Some(new);
        }
        if is_hosted && (then.is_none() || new.conversations != state.signals.conversations) {
            state.schedule.apply(self.client.call(TakeChannelChanges {}).await?, Instant::now());
        }
        Ok(())
    }

    /// Fetches and sends until nothing more is due.
    async fn exchange_due(&self, schedule: &mut Schedule) -> Result<(), Error> {
        for round in 0..FETCHES_IN_A_ROW {
            schedule.update(self.client.call(ListChannels {}).await?, Instant::now());
            if round == 0 {
                schedule.fetch_all(Instant::now());
                schedule.retry_now();
            }
            let visits = schedule.start_due(Instant::now());
            if visits.is_empty() {
                break;
            }
            for visit in visits {
                schedule.finish(self.visit(visit).await, Instant::now());
            }
        }
        Ok(())
    }

    /// Fetches, then sends. The visit comes back with what it has achieved.
    async fn visit(self, mut visit: Visit) -> Visit {
        if let Err(error) = self.exchange(&mut visit).await {
            debug!(%error, hub = %visit.channel.hub.node, "a hub is tried again later");
            visit.has_failed = true;
            visit.is_hub_down = is_down(&error);
        }
        if !crate::system::is_browser()
            && visit.is_hub_down
            && let Err(error) = self.look_for_members_of(&visit.channel.hub.node).await
        {
            debug!(%error, "the members of a silent hub were not looked for");
        }
        visit
    }

    async fn exchange(&self, visit: &mut Visit) -> Result<(), Error> {
        let key = match visit.channel.inquiry {
            Some(inquiry) => self.client.conversation_key(inquiry).await?,
            None => self.client.home()?.keys()?.view,
        };
        if let Some((tenancy, inquiry)) = self.client.tenancy.as_ref().zip(visit.channel.inquiry) {
            tenancy.note_conversation(&key.public(), inquiry);
        }
        let mut result = Ok(());
        if visit.fetches {
            match self.fetch_messages(&visit.channel, &key).await {
                Ok(has_received) => visit.was_active |= has_received,
                Err(error) if is_down(&error) => return Err(error),
                Err(error) => result = Err(error),
            }
        }
        let is_sending = visit.channel.parcels.iter().any(|(number, _)| !visit.progress.contains_key(number));
        if is_sending
            && visit.channel.inquiry.is_some()
            && let Err(error) = self.watch(&visit.channel.hub, vec![key.public()]).await
        {
            debug!(%error, "a hub does not watch a conversation");
        }
        if is_sending
            && visit.channel.inquiry.is_some()
            && let Err(error) =
                self.client.associations().introduce_conversation(&visit.channel.hub, &key).await
        {
            debug!(%error, "a hub does not know who writes");
        }
        // A conversation that the hub refuses holds up only itself.
        let mut stalled = BTreeSet::new();
        for (number, inquiry) in &visit.channel.parcels {
            let progress = visit.progress.entry(*number).or_default();
            if progress.is_complete || stalled.contains(inquiry) {
                continue;
            }
            match self.leave_parcel(&visit.channel, &key, *number, progress).await {
                Ok(()) => visit.was_active = true,
                Err(error) if is_down(&error) => return Err(error),
                Err(error) => {
                    warn!(%error, hub = %visit.channel.hub.node, "a hub has not taken a message; it stays queued");
                    if let Some((inquiry, denial)) = visit.channel.inquiry.zip(denial_of(&error)) {
                        self.client.call(NoteDenial { inquiry, denial }).await?;
                    }
                    stalled.insert(*inquiry);
                    result = Err(error);
                }
            }
        }
        result
    }

    /// Takes in what waits, answers it and acknowledges it. Returns whether anything came.
    async fn fetch_messages(&self, channel: &Channel, key: &SecretKey) -> Result<bool, Error> {
        let (hub, member) = (&channel.hub, channel.member);
        for round in 0..FETCHES_IN_A_ROW {
            let Response::Messages { messages, more } =
                self.order(hub, key, Action::Fetch { member }).await?
            else {
                return Err(unexpected());
            };
            if messages.is_empty() {
                return Ok(round > 0);
            }
            let ids = messages.iter().map(|stored| stored.message.id()).collect();
            let messages = Cbor(messages);
            let take = TakeMessages { hub: hub.node.clone(), inquiry: channel.inquiry, messages };
            for receipt in self.client.call(take).await?.0 {
                let is_optional = matches!(receipt, Action::Report { .. });
                match self.order(hub, key, receipt).await {
                    // A full hub must still be emptied.
                    Err(error) if is_optional && error.code == Code::HUB_FULL => {}
                    result => drop(result?),
                }
            }
            self.order(hub, key, Action::Acknowledge { member, ids }).await?;
            if !more {
                break;
            }
        }
        Ok(true)
    }

    /// Leaves a parcel at a hub, from where the last attempt stopped.
    async fn leave_parcel(
        &self,
        channel: &Channel,
        key: &SecretKey,
        number: u64,
        progress: &mut Progress,
    ) -> Result<(), Error> {
        while !progress.is_complete {
            let seal = SealParcel { number, hub: channel.hub.node.clone(), step: progress.steps };
            let Some((Cbor(action), steps)) = self.client.call(seal).await? else { break };
            let is_too_large = match self.order(&channel.hub, key, action).await {
                Ok(_) => false,
                Err(error) if error.code == Code::HUB_TOO_LARGE => true,
                Err(error) => return Err(error),
            };
            if is_too_large || progress.steps + 1 >= steps {
                self.client.call(NoteParcel { number, is_too_large }).await?;
                progress.is_complete = true;
            }
            progress.steps += 1;
        }
        progress.is_complete = true;
        Ok(())
    }
}

/// The denial that the sender of a message is told of.
fn denial_of(error: &Error) -> Option<Denial> {
    [Denial::Busy, Denial::Full, Denial::NotMember]
        .into_iter()
        .find(|one| Error::from(*one).code == error.code)
}

/// Whether an error concerns every channel of the hub.
fn is_down(error: &Error) -> bool {
    [Code::HUB_UNREACHABLE, Code::HUB_IDENTITY, Code::PEER_UNREACHABLE, Code::PEER_BUSY].contains(&error.code)
        || error.other_version().is_some()
}
