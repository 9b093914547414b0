//! The duty that runs the checks of `knack doctor` on a hub, and tells its operator of each incident.

pub(crate) mod incidents;

use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};
use tracing::{debug, info, warn};

use self::incidents::{Incidents, Ledger, faults};
use super::{
    Hubs,
    diagnosis::{Diagnosis, alerts},
};
use crate::{
    admin::diagnosis::row,
    api::{
        CheckRow, Error, State,
        admin::NoteHealth,
        hub::{GetReplica, health::Health},
    },
    clock::{self, now},
    hub_settings::HubSettings,
    partial::Partial,
};

/// The web server and the workspaces start after the duties.
const FIRST_AFTER: Duration = Duration::from_secs(2);
const EVERY: Duration = Duration::from_secs(10);
/// Longer than all probes' timeouts together.
const CHECKS_TIMEOUT: Duration = Duration::from_secs(90);
const MAIL_RETRY: Duration = Duration::from_secs(5 * 60);

/// What the duty keeps between two runs of the checks.
struct Monitor<'a> {
    hubs: Hubs<'a>,
    incidents: Incidents,
    ledger: Ledger,
    mail_at: Instant,
}

impl Hubs<'_> {
    /// On a hub it never ends.
    pub(crate) async fn health_pass(self) -> Result<(), Error> {
        let home = self.client.home()?;
        let Some(settings) = HubSettings::load(home)? else { return Ok(()) };
        let (ledger, incidents) = Ledger::open(home);
        sleep(FIRST_AFTER).await;
        let alerts = alerts(&settings);
        if alerts.state != State::Good {
            warn!("{}; try: {}", alerts.found, alerts.hint);
        }
        let mut monitor = Monitor { hubs: self, incidents, ledger, mail_at: Instant::now() };
        let (mut diagnosis, mut health) = (Diagnosis::of_duty(), Health::default());
        loop {
            let mut checking = Box::pin(self.examine(&mut diagnosis));
            // Checks that hang are not started again, since each would block another thread.
            let mut patience = CHECKS_TIMEOUT;
            health = loop {
                match timeout(patience, &mut checking).await {
                    Ok(found) => break found,
                    Err(_) => {
                        let hint = "check whether a disk or the backup's storage hangs";
                        monitor.report(unfinished(health.clone(), "the checks do not finish", hint)).await;
                        patience = EVERY;
                    }
                }
            };
            monitor.report(health.clone()).await;
            let may_fail_soon = health.is_healthy() && health.figures.replica_lag_ms > Some(0);
            match may_fail_soon || monitor.incidents.is_changing() {
                true => sleep(EVERY).await,
                false => clock::poll(EVERY).await,
            }
        }
    }

    async fn examine(self, diagnosis: &mut Diagnosis) -> Health {
        let checks = self.client.admin().checks(diagnosis).await;
        let mut health = Health { figures: diagnosis.figures, ..Health::default() };
        if let Some(replica) = self.client.call(GetReplica {}).await.or_log("the replica").flatten() {
            let failing_since = replica.failure.map(|(since, _)| since).or(replica.busy_since);
            let since = failing_since.or(replica.replicated.filter(|_| replica.has_second_copy));
            health.figures.has_second_copy = replica.has_second_copy;
            health.figures.backed_up = replica.backed_up;
            health.figures.replica_lag_ms = Some(since.map_or(0, |since| now().since_ms(since).max(1)));
            health.figures.replica_waiting_bytes = Some(replica.waiting_bytes);
        }
        match checks {
            Ok(checks) => Health { checks, ..health },
            Err(error) => unfinished(health, &error.message, &error.hint),
        }
    }
}

impl Monitor<'_> {
    async fn report(&mut self, health: Health) {
        let faults = faults(&health, now());
        let changes = self.incidents.observe(&faults, now());
        if !changes.begun.is_empty() {
            let rows = faults.iter().filter(|(cause, _)| changes.begun.contains(cause));
            let lines = Vec::from_iter(rows.map(|(_, row)| describe(row, "; ")));
            warn!("the hub needs attention: {}", lines.join(" | "));
        }
        if !changes.ended.is_empty() {
            info!("the hub has recovered: {}", changes.ended.join(", "));
        }
        let health = Health { recovered: self.incidents.recovered, ..health };
        if let Err(error) = self.hubs.client.call(NoteHealth { health }).await {
            debug!(%error, "the result of the checks was not published");
        }
        self.ledger.save(&self.incidents);
        if self.incidents.is_mail_due(now()) && self.mail_at <= Instant::now() {
            let lines = Vec::from_iter(faults.iter().map(|(_, row)| describe(row, "\n  ")));
            match self.mail(lines.join("\n\n")).await {
                Ok(true) => self.incidents.note_mailed(now()),
                Ok(false) | Err(_) => self.mail_at = Instant::now() + MAIL_RETRY,
            }
            self.ledger.save(&self.incidents);
        }
    }

    /// Returns whether the hub has an operator to write to.
    async fn mail(&self, faults: String) -> Result<bool, Error> {
        let settings = HubSettings::load(self.hubs.client.home()?)?.unwrap_or_default();
        if alerts(&settings).state != State::Good {
            return Ok(false);
        }
        let name = if settings.name.is_empty() { "Your hub" } else { settings.name.as_str() };
        let text = format!(
            "The hub's checks found a problem at {}:\n\n{faults}\n\n\
             `knack doctor` on the server shows the current state.\n\
             You get a reminder each week while the problem lasts, and no e-mail when it ends.\n",
            now().to_rfc3339_seconds()
        );
        self.hubs.mail_operator(format!("{name} needs attention"), text).await?;
        Ok(true)
    }
}

fn describe(row: &CheckRow, separator: &str) -> String {
    format!("{}: {}{separator}try: {}", row.check, row.found, row.hint)
}

fn unfinished(mut health: Health, found: &str, hint: &str) -> Health {
    health.checks.push(row("checks", State::Wrong, found, hint));
    health
}
