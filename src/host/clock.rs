//! The system's clock, or a simulation's.

use std::{
    sync::{Mutex, MutexGuard, PoisonError},
    time::{Duration, SystemTime, UNIX_EPOCH},
};

use knackmesh_protocol::{
    hub::rules::ClockRecord,
    time::{Day, Timestamp},
};

use crate::simulation::{self, Simulation};
pub use crate::zone::{LocalTime, NotAZone, Zone};

/// How often a simulation polls while its test only lets time pass.
const SIMULATED_POLL: Duration = Duration::from_secs(24 * 3600);

/// The time. It is what the clock [shows](shown), unless a hub's record says that the clock was set back: what was dated by
/// that clock would be deleted early.
pub fn now() -> Timestamp {
    let simulation = simulation::current();
    let shown = shown_in(simulation.as_ref());
    followed(simulation.as_ref()).map_or(shown, |record| record.at(shown).later())
}

/// What the system's clock shows; before 1970 it is 1970.
pub fn shown() -> Timestamp {
    shown_in(simulation::current().as_ref())
}

/// Makes [`now`] go on from a hub's record. It holds for the whole process, since the clock is the machine's.
pub fn follow(record: ClockRecord) {
    let simulation = simulation::current();
    *followed(simulation.as_ref()) = Some(record.at(shown_in(simulation.as_ref())));
}

/// The age of something that this machine has dated. A date in the future comes from a wrong clock, and is not recent either.
pub fn age_ms(at: Timestamp) -> u64 {
    now().unix_ms().abs_diff(at.unix_ms())
}

fn shown_in(simulation: Option<&Simulation>) -> Timestamp {
    if let Some(simulation) = simulation {
        return simulation.now();
    }
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Timestamp::from_unix_ms(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}

fn followed(simulation: Option<&Simulation>) -> MutexGuard<'_, Option<ClockRecord>> {
    static RECORD: Mutex<Option<ClockRecord>> = Mutex::new(None);
    simulation.map_or(&RECORD, Simulation::followed_clock).lock().unwrap_or_else(PoisonError::into_inner)
}

/// The day in the [`zone`].
pub fn today() -> Day {
    zone().day_at(now())
}

/// The zone that decides which day it is, and when a day ends: the hub's, or else the machine's.
pub fn zone() -> Zone {
    with_hub_zone(|zone| zone.clone()).unwrap_or_else(Zone::of_machine)
}

/// Sets the hub's [`zone`]. It holds for the whole process, and so for the hub's workspaces.
pub fn set_zone(zone: Option<Zone>) {
    with_hub_zone(|kept| *kept = zone);
}

fn with_hub_zone<T>(work: impl FnOnce(&mut Option<Zone>) -> T) -> T {
    static ZONE: Mutex<Option<Zone>> = Mutex::new(None);
    match simulation::current() {
        Some(simulation) => simulation.with(work),
        None => work(&mut ZONE.lock().unwrap_or_else(PoisonError::into_inner)),
    }
}

/// The pause between two looks at what changes unannounced: a file, the disk, the wall clock. It is not for work that becomes due.
///
/// In a simulation only the test changes those, so the pause lasts until it has acted.
pub async fn poll(pause: Duration) {
    let changes = simulation::current().map(|simulation| simulation.outside_changes());
    tokio::time::sleep(pause).await;
    if let Some(mut changes) = changes {
        let _ = tokio::time::timeout(SIMULATED_POLL, changes.changed()).await;
    }
}
