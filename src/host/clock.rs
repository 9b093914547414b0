//! The system's clock, or a simulation's.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use knackmesh_protocol::{terms::Availability, time::Timestamp};

use crate::simulation;

/// How often a simulation polls while its test only lets time pass.
const SIMULATED_POLL: Duration = Duration::from_secs(24 * 3600);

/// The time, from the system's clock; before 1970 it is 1970.
pub fn now() -> Timestamp {
    if let Some(simulation) = simulation::current() {
        return simulation.now();
    }
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Timestamp::from_unix_ms(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}

/// The day, in UTC.
pub fn today() -> Availability {
    Availability::from_now(now())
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
