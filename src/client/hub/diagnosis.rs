//! What `knack doctor` checks on a hub: one check a function, each with a stable name.

use std::{cmp::Ordering, collections::BTreeMap, io, time::Duration};

use knackmesh_protocol::{text::counted, time::Timestamp};
use tokio::time::{Instant, timeout};
use tracing::debug;

use super::{Hubs, backups::blocking, is_mail_address};
use crate::api::hub::{GetReplica, index::IndexHubState};
use crate::{
    Client,
    admin::diagnosis::{free_bytes, good, row},
    api::{
        CheckRow, Error, State,
        admin::GetTurnedAway,
        hub::{
            health::{Figures, WORKSPACES_PROBE_PATH},
            operation::HubStatus,
            site::{CertificateSource, Site, SiteCondition, WELL_KNOWN_PATH, WellKnown},
        },
    },
    certificates::{AcmeFiles, ServerCertificate},
    clock::now,
    fetch::{FetchConfig, FetchError, Fetcher, Freshness, Kind},
    home::{Config, Home},
    hub_settings::{HttpsSettings, HubSettings},
    partial::Partial,
    store::{
        Items,
        replica::{Replica, Target, damaged_homes, find_gap},
    },
};

/// How long a name or a port may take to answer.
const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
/// The same for a mail relay, or a workspace that is busy.
const SLOW_PROBE_TIMEOUT: Duration = Duration::from_secs(20);
const SITE_PROBE_EVERY: Duration = Duration::from_secs(60);
const RELAY_PROBE_EVERY: Duration = Duration::from_secs(5 * 60);
/// It lists the whole journal, which takes a bucket up to 90 requests.
const JOURNAL_PROBE_EVERY: Duration = Duration::from_secs(3600);
const STORES_CHECK_EVERY: Duration = Duration::from_millis(DAY_MS);
/// The checks that a damaged store can fail.
const NEEDS_STORES: [&str; 6] = ["store", "hub", "hub-disk", "hub-backup", "hub-replica", "workspaces"];
/// A certificate that expires sooner should have been renewed.
pub(super) const CERTIFICATE_LOW_MS: u64 = 10 * DAY_MS;
/// The share of a quota from which it is time to raise it.
const QUOTA_PERCENT_HIGH: u64 = 90;
const DAY_MS: u64 = 86_400_000;
const MIB: u64 = 1024 * 1024;

/// What one run of the checks leaves for the next, and for the metrics.
#[derive(Default)]
pub(crate) struct Diagnosis {
    pub figures: Figures,
    site: Probe,
    relay: Probe,
    /// With the date of the backup that it is about.
    journal: (Option<Timestamp>, Probe),
    stores_checked: Option<Instant>,
    is_duty: bool,
}

impl Diagnosis {
    pub(super) fn of_duty() -> Self {
        Diagnosis { is_duty: true, ..Diagnosis::default() }
    }
}

/// The result of checks that use the network, and so run less often.
#[derive(Default)]
struct Probe {
    rows: Vec<CheckRow>,
    due: Option<Instant>,
    failing_since: Option<Instant>,
}

impl Probe {
    fn is_due(&self) -> bool {
        self.due.is_none_or(|due| due <= Instant::now())
    }

    /// A new failure is checked again soon, so that a short one raises no alert.
    fn record(&mut self, rows: Vec<CheckRow>, every: Duration) {
        let (now, fails) = (Instant::now(), rows.iter().any(|row| row.state == State::Wrong));
        self.failing_since = self.failing_since.or(Some(now)).filter(|_| fails);
        self.due = Some(now + self.failing_since.map_or(every, |since| every.min((now - since) / 2)));
        self.rows = rows;
    }
}

impl Hubs<'_> {
    /// Adds the checks of a hub to those of its node. Another home only learns whom it turned away, if anybody.
    pub(crate) async fn diagnose(
        &self,
        checks: &mut Vec<CheckRow>,
        diagnosis: &mut Diagnosis,
    ) -> Result<(), Error> {
        let diagnosed = Box::pin(self.diagnose_service(checks, diagnosis)).await;
        let home = self.client.home()?;
        if !HubSettings::path(home).exists() {
            return diagnosed;
        }
        match checks.iter_mut().find(|row| row.check == "hub-replica" && row.state == State::Good) {
            Some(replica) => {
                if let Some(gap) = self.journal_check(&mut diagnosis.journal).await? {
                    *replica = gap;
                }
            }
            None => diagnosis.journal = Default::default(),
        }
        let stores = self.stores_check(diagnosis).await?;
        for failed in checks.iter_mut().filter(|row| row.state == State::Wrong) {
            if stores.state == State::Wrong && NEEDS_STORES.contains(&failed.check.as_str()) {
                failed.hint.clone_from(&stores.hint);
            } else if failed.check == "store" && Items::is_damaged(home) {
                failed.hint = "restart the hub, which rebuilds what other nodes published".to_owned();
            }
        }
        let is_damaged = stores.state == State::Wrong;
        checks.extend([stores, super::recovery::secrets_check(home)]);
        // The damage may be why the other checks ended early.
        if is_damaged { Ok(()) } else { diagnosed }
    }

    /// The hub reads all stores at its start and daily. Otherwise only those in which damage was found are read.
    async fn stores_check(&self, diagnosis: &mut Diagnosis) -> Result<CheckRow, Error> {
        const CHECK: &str = "hub-stores";
        let home = self.client.home()?;
        let has_replica = Target::of(home).is_some();
        // Only the process that has the stores open can suspend their checkpoints.
        if diagnosis.is_duty
            || !self.status().await.or_log("the hub's state").is_some_and(|status| status.running)
        {
            // A daily backup checks them too.
            let reads_all =
                diagnosis.stores_checked.is_none_or(|at| !has_replica && at.elapsed() >= STORES_CHECK_EVERY);
            if reads_all {
                diagnosis.stores_checked = Some(Instant::now());
            }
            let hub = home.clone();
            let check = move || match reads_all {
                true => Replica::of(&hub).check_all_stores(),
                false => Replica::of(&hub).check_stores(&damaged_homes(&hub)?),
            };
            // A long check goes on beside the duty, whose next run has the result.
            let patience = if diagnosis.is_duty { SLOW_PROBE_TIMEOUT } else { STORES_CHECK_EVERY };
            if let Ok(Err(error)) = timeout(patience, blocking(check)).await {
                debug!(error = %error.message, "a store failed its check");
            }
        }
        let damaged = match damaged_homes(home) {
            Ok(damaged) if damaged.is_empty() => return Ok(good(CHECK, "no damage was found")),
            Ok(damaged) => damaged,
            Err(error) => {
                return Ok(row(
                    CHECK,
                    State::Weak,
                    error.to_string(),
                    "check the disk and the permissions of the home folder",
                ));
            }
        };
        let names = Vec::from_iter(damaged.iter().map(|one| one.own().display().to_string()));
        let hint = match has_replica {
            true => format!(
                "stop the hub, run `knack --home {} hub replica --repair`, and start it; that restores only what is damaged",
                home.dir().display()
            ),
            false => "stop the hub, keep its home, and restore a backup into another: `knack --home DIR node restore FILE`; if only CVs are damaged, copy their files back from there, or give them up with `knack hub replica --repair`".to_owned(),
        };
        Ok(row(CHECK, State::Wrong, format!("damaged: {}", names.join(", ")), hint))
    }

    /// A failed `hub-replica` if the replica lacks something that a restore needs.
    async fn journal_check(
        &self,
        (base, probe): &mut (Option<Timestamp>, Probe),
    ) -> Result<Option<CheckRow>, Error> {
        let Some(target) = Target::of(self.client.home()?) else { return Ok(None) };
        let backed_up = self.client.call(GetReplica {}).await?.and_then(|status| status.backed_up);
        if std::mem::replace(base, backed_up) != backed_up || probe.is_due() {
            let place = target.destination.to_string();
            let find = blocking(move || match find_gap(&target.destination.open()?, &target) {
                // An outage says nothing about the objects, and shipping reports it.
                Err(error) if crate::storage::is_outage(&error) => Ok(None),
                found => found,
            });
            let fault = match timeout(SLOW_PROBE_TIMEOUT, find).await {
                Ok(Ok(gap)) => {
                    gap.map(|name| (State::Wrong, format!("{place} would not restore: {name} is missing")))
                }
                Ok(Err(error)) => Some((State::Wrong, format!("{place} cannot be read: {}", error.message))),
                Err(_) => Some((State::Weak, format!("{place} was not listed in time"))),
            };
            let hint = "check the storage; then write a new backup: `knack hub replica --restart`";
            let rows = fault.map(|(state, found)| row("hub-replica", state, found, hint));
            probe.record(Vec::from_iter(rows), JOURNAL_PROBE_EVERY);
        }
        Ok(probe.rows.first().cloned())
    }

    async fn diagnose_service(
        &self,
        checks: &mut Vec<CheckRow>,
        diagnosis: &mut Diagnosis,
    ) -> Result<(), Error> {
        let home = self.client.home()?;
        let Diagnosis { figures, site, relay, is_duty, .. } = diagnosis;
        *figures = Figures { disk_free_bytes: free_bytes(home.dir()), ..Figures::default() };
        let found = match HubSettings::load(home) {
            Ok(None) => {
                // The check `store` says why a home does not answer.
                let counts =
                    self.client.call(GetTurnedAway {}).await.or_log("refused requests").unwrap_or_default().0;
                checks.extend((!counts.is_empty()).then(|| refusals(&BTreeMap::new(), &counts)));
                self.allow_https_alone(checks).await;
                return Ok(());
            }
            Ok(Some(settings)) => {
                if home.config().unwrap_or_default().bootstrap.is_empty() {
                    allow_no_peers(checks, &settings);
                }
                self.status().await.map(|status| (settings, status))
            }
            Err(error) => Err(Error::from(error)),
        };
        let (settings, status) = match found {
            Ok(found) => found,
            Err(error) => {
                checks.push(wrong("hub", error));
                return Ok(());
            }
        };
        let config = home.config().unwrap_or_default();
        checks.extend([quotas(&status), disk(home, &status)]);
        checks.extend(super::trial::check(&status));
        checks.extend(clock_doubt(&status, &settings));
        checks.extend(index_hubs(&status));
        checks.extend(self.diagnose_backups(&settings, *is_duty).await?);
        checks.extend(settings.https.is_some().then(phone_app));
        if status.running && settings.https.is_some() && settings.workspaces.is_some() {
            checks.push(
                self.workspaces_check(figures).await.unwrap_or_else(|error| wrong("workspaces", error)),
            );
        }
        if let Some(domain) = settings.domain() {
            checks.extend(certificates(home, &settings, figures));
            if site.is_due() {
                site.record(probe_site(domain, &config, &settings, &status).await, SITE_PROBE_EVERY);
            }
            checks.extend_from_slice(&site.rows);
        }
        checks.extend([
            self.mail_check(&settings, &status, relay).await,
            alerts(&settings),
            turned_away(&status),
        ]);
        Ok(())
    }

    async fn workspaces_check(&self, figures: &mut Figures) -> Result<CheckRow, Error> {
        let (hosting, mut asked) = (self.client.hosting(), Vec::new());
        for hosted in hosting.all().await? {
            if !hosted.is_closed {
                let workspace = Client::of_socket(&hosting.home_of(&hosted.id)?);
                asked.push(async move {
                    let answer = timeout(SLOW_PROBE_TIMEOUT, workspace.call(GetTurnedAway {})).await;
                    (!matches!(answer, Ok(Ok(_)))).then_some(hosted)
                });
            }
        }
        let count = asked.len();
        let stopped = Vec::from_iter(futures::future::join_all(asked).await.into_iter().flatten());
        (figures.workspaces, figures.workspaces_stopped) = (Some(count as u64), Some(stopped.len() as u64));
        let Some(first) = stopped.first() else { return Ok(good("workspaces", format!("{count} running"))) };
        let found =
            format!("not running: {}", Vec::from_iter(stopped.iter().map(|one| one.id.as_str())).join(", "));
        let (found, hint) = match hosting.check_keys(first) {
            Ok(()) => (found, format!("knack --home {} doctor", hosting.home_of(&first.id)?.dir().display())),
            Err(error) => (format!("{found}; {}", error.message), error.hint),
        };
        Ok(row("workspaces", State::Wrong, found, hint))
    }

    /// A node without peers is in order while its hub answers over HTTPS.
    async fn allow_https_alone(&self, checks: &mut [CheckRow]) {
        let is_failed = |row: &CheckRow, name: &str| row.check == name && row.state == State::Wrong;
        if !checks.iter().any(|row| is_failed(row, "peers"))
            || self
                .client
                .admin()
                .status()
                .await
                .or_log("the node's state")
                .is_none_or(|status| status.peers == 0)
        {
            return;
        }
        for row in checks.iter_mut().filter(|row| is_failed(row, "peers") || is_failed(row, "bootstrap")) {
            *row = good(
                &row.check,
                "only your hub answers, over HTTPS: it searches and passes messages on for you",
            );
        }
    }

    async fn mail_check(&self, settings: &HubSettings, status: &HubStatus, relay: &mut Probe) -> CheckRow {
        let Some(mail) = &settings.mail else {
            let hint = "knack hub set-up DOMAIN --smtp URL --mail-from ADDRESS";
            return row("mail", State::Skipped, "members get no notifications", hint);
        };
        let hint = "`knack hub test-mail ADDRESS` shows the relay's reasons";
        if relay.is_due() {
            let fault = match timeout(SLOW_PROBE_TIMEOUT, self.check_mail()).await {
                Ok(probed) => probed.err().map(|error| wrong("mail", error)),
                Err(_) => Some(row("mail", State::Wrong, "the relay does not answer", hint)),
            };
            relay.record(Vec::from_iter(fault), RELAY_PROBE_EVERY);
        }
        // These attempts are repeated. An e-mail that is given up counts as expired.
        let mut unsent = status.mail_failures.clone();
        unsent.retain(|reason, _| !["deferred", "unreachable", "account_refused"].contains(&reason.as_str()));
        match relay.rows.first() {
            Some(fault) => fault.clone(),
            // What the relay said may name a recipient.
            None if status.mail_outage.is_some() => {
                let carrier = if mail.smtp.is_some() { "relay" } else { "mail command" };
                let found = format!("the {carrier} takes no e-mail; waiting: {}", status.mails_waiting);
                row("mail", State::Wrong, found, hint)
            }
            None if !unsent.is_empty() => {
                let found = format!("not sent since the start: {}", listed(&unsent).join(", "));
                row("mail", State::Weak, found, hint)
            }
            None if mail.smtp.is_some() => good("mail", "the relay accepts a connection"),
            None => row("mail", State::Skipped, "a command sends it", "knack hub test-mail ADDRESS"),
        }
    }
}

/// Whether the operator can be e-mailed.
pub(super) fn alerts(settings: &HubSettings) -> CheckRow {
    let (lacking, hint) = match (is_mail_address(&settings.contact), &settings.mail) {
        (true, Some(_)) => return good("alerts", "the hub's contact is e-mailed when a check fails"),
        (true, None) => ("mail relay", "knack hub set-up DOMAIN --smtp URL --mail-from ADDRESS"),
        (false, _) => ("contact address", "knack node config set hub.contact ADDRESS"),
    };
    row(
        "alerts",
        State::Weak,
        format!("nobody is e-mailed when a check fails: the hub has no {lacking}"),
        hint,
    )
}

/// One row for the hub's name and for that of its workspaces: the worse, or both.
fn of_both(own: CheckRow, workspaces: CheckRow) -> CheckRow {
    let rank = |state| [State::Good, State::Weak, State::Wrong].iter().position(|one| *one == state);
    match rank(own.state).cmp(&rank(workspaces.state)) {
        Ordering::Less => workspaces,
        Ordering::Equal if own != workspaces => {
            CheckRow { found: format!("{}; {}", own.found, workspaces.found), ..own }
        }
        Ordering::Equal | Ordering::Greater => own,
    }
}

/// Nothing for a hub that neither is nor knows an index hub.
fn index_hubs(status: &HubStatus) -> Option<CheckRow> {
    let used = status.index_hubs.iter().filter(|hub| hub.state == IndexHubState::Used).count();
    match (status.index_notices().first(), &status.index) {
        (Some(notice), _) => {
            Some(row("index hubs", State::Weak, notice.as_str(), "`knack hub status` lists the index hubs"))
        }
        (None, Some(index)) => {
            Some(good("index hubs", format!("{} profiles, from {} hubs", index.summaries, index.hubs)))
        }
        (None, None) if status.index_hubs.is_empty() => None,
        (None, None) if used == 0 => {
            Some(row("index hubs", State::Weak, "no index hub is in use", "`knack hub status` says why"))
        }
        (None, None) => Some(good("index hubs", format!("index hubs in use: {used}"))),
    }
}

fn wrong(check: &str, error: Error) -> CheckRow {
    row(check, State::Wrong, error.message, error.hint)
}

/// A hub that joins no other node is a network of its own, and is alone whenever its members are away.
fn allow_no_peers(checks: &mut [CheckRow], settings: &HubSettings) {
    for check in checks {
        match check.check.as_str() {
            "peers" if check.state == State::Wrong => {
                *check = good("peers", "none is connected at the moment")
            }
            "bootstrap" if !settings.has_board() => {
                *check = good("bootstrap", "a hub without a job board needs none");
            }
            // Its addresses are those of partners, whose silence has an e-mail of its own.
            "bootstrap" if check.state == State::Wrong => check.state = State::Weak,
            _ => {}
        }
    }
}

fn quotas(status: &HubStatus) -> CheckRow {
    let found = format!(
        "{} of {}, {} of {} MiB of messages",
        status.mailboxes,
        counted(status.mailboxes_max, "mailbox"),
        status.bytes / MIB,
        status.bytes_max / MIB
    );
    let percent = |used: u64, quota: u64| used.saturating_mul(100).checked_div(quota).unwrap_or(100);
    let hint = "raise `hub.quotas.mailboxes` or `hub.quotas.bytes` with `knack node config set`, and restart the hub";
    match percent(status.mailboxes, status.mailboxes_max).max(percent(status.bytes, status.bytes_max)) {
        100.. => row("hub", State::Wrong, found, hint),
        used if used >= QUOTA_PERCENT_HIGH => row("hub", State::Weak, found, hint),
        _ => good("hub", found),
    }
}

fn clock_doubt(status: &HubStatus, settings: &HubSettings) -> Option<CheckRow> {
    let found = status.clock_doubt()?;
    let mut hint =
        "if the clock is wrong, set it and have it kept right (NTP); if it is right, run `knack node confirm-clock`"
            .to_owned();
    hint.extend(settings.workspaces_url().map(|origin| format!(", or confirm it at {origin}/console")));
    Some(row("hub-clock", State::Wrong, found, hint))
}

fn disk(home: &Home, status: &HubStatus) -> CheckRow {
    if let Some(error) = &status.disk_error {
        return row("hub-disk", State::Wrong, error, "free some space; the hub continues by itself");
    }
    let needed = status.bytes_max.saturating_sub(status.bytes.max(status.store_bytes));
    match free_bytes(home.dir()) {
        Some(free) if free < needed => row(
            "hub-disk",
            State::Weak,
            format!("{} MiB are free; the quota may need {} MiB", free / MIB, needed / MIB),
            "free some space, or lower the quota: `knack node config set hub.quotas.bytes BYTES`",
        ),
        Some(_) => good("hub-disk", "there is room for the quota"),
        None => row("hub-disk", State::Skipped, "the system does not say how much is free", ""),
    }
}

fn phone_app() -> CheckRow {
    match crate::app_files::AppFiles::find() {
        Ok(found) => good("phone-app", format!("in {}", found.dir.display())),
        Err(why) => row("phone-app", State::Weak, why.to_string(), crate::app_files::HINT),
    }
}

async fn name(domain: &str) -> CheckRow {
    let hint = format!("point an A or AAAA record of {domain} at this machine");
    let Ok(Ok(found)) = timeout(PROBE_TIMEOUT, crate::system::resolve(domain)).await else {
        return row("name", State::Wrong, format!("{domain} does not resolve"), hint);
    };
    let listed =
        format!("{domain} is {}", found.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "));
    if found.iter().all(|address| address.is_loopback()) {
        row("name", State::Weak, format!("{listed}, which others cannot reach"), hint)
    } else {
        good("name", listed)
    }
}

/// The checks `name`, `https` and `node-port`.
async fn probe_site(
    domain: &str,
    config: &Config,
    settings: &HubSettings,
    status: &HubStatus,
) -> Vec<CheckRow> {
    let mut resolved = name(domain).await;
    let can_probe = status.running && resolved.state != State::Wrong;
    if let Some(hosting) = &settings.workspaces {
        resolved = of_both(resolved, name(&hosting.domain).await);
    }
    if !can_probe {
        let skipped = |check: &str| row(check, State::Skipped, "needs a running hub whose name resolves", "");
        return vec![resolved, skipped("https"), skipped("node-port")];
    }
    let is_hub = |body: &[u8]| {
        serde_json::from_slice::<WellKnown>(body).is_ok_and(|hub| hub.peer_id == status.peer_id)
    };
    let url = settings.url.as_deref().unwrap_or_default();
    let mut web = web_site(config, settings, (url, WELL_KNOWN_PATH), &is_hub).await;
    if let Some(url) = settings.workspaces_url() {
        let is_own = |body: &[u8]| body == url.as_bytes();
        web = of_both(web, web_site(config, settings, (url.as_str(), WORKSPACES_PROBE_PATH), &is_own).await);
    }
    vec![resolved, web, node_port(domain, &config.network.announce).await]
}

/// Whether this very hub answers at a URL, as it would to a visitor.
async fn web_site(
    config: &Config,
    settings: &HubSettings,
    (url, path): (&str, &str),
    is_own: &(dyn Fn(&[u8]) -> bool + Sync),
) -> CheckRow {
    const CHECK: &str = "https";
    let hint = match &settings.https {
        Some(https) if https.behind_proxy => {
            format!(
                "have the proxy pass {url} to http://{}, keep the Host header and add X-Forwarded-For",
                https.listen
            )
        }
        _ => "check the certificate, the DNS records and the firewall; restart the hub after a set-up"
            .to_owned(),
    };
    let fetched = async {
        // Many servers resolve their own name to loopback.
        let fetcher =
            Fetcher::new(&FetchConfig { allow_loopback: true, ..FetchConfig::from(&config.fetch) }, None)?;
        fetcher.get(&format!("{url}{path}"), Kind::DidConfiguration, Freshness { max_age_ms: 0 }).await
    };
    match fetched.await {
        Ok(fetched) if is_own(&fetched.bytes) => {
            good(CHECK, format!("{url} answers, seen from this machine"))
        }
        Ok(_) => row(CHECK, State::Wrong, format!("another server answers at {url}"), hint),
        Err(error @ (FetchError::Address { .. } | FetchError::Offline { .. })) => {
            row(CHECK, State::Skipped, error.to_string(), format!("open {url} on another computer"))
        }
        Err(error) => row(CHECK, State::Wrong, error.to_string(), hint),
    }
}

async fn node_port(domain: &str, announce: &[String]) -> CheckRow {
    let Some(port) =
        announce.iter().rev().find_map(|address| address.split_once("/tcp/")?.1.parse::<u16>().ok())
    else {
        let hint = "knack hub set-up DOMAIN";
        return row("node-port", State::Weak, "the node announces no TCP port for employers", hint);
    };
    let hint = format!("open port {port} for TCP and UDP in the firewall; restart the hub after a set-up");
    match timeout(PROBE_TIMEOUT, crate::system::probe_port(domain, port)).await {
        Ok(Ok(())) => good("node-port", format!("{domain}:{port} accepts TCP, seen from this machine")),
        Ok(Err(error)) if error.kind() == io::ErrorKind::Unsupported => {
            row("node-port", State::Skipped, "this system has no TCP", "")
        }
        Ok(Err(error)) => row("node-port", State::Wrong, format!("{domain}:{port}: {error}"), hint),
        Err(_) => row("node-port", State::Wrong, format!("{domain}:{port} does not answer"), hint),
    }
}

fn certificates(home: &Home, settings: &HubSettings, figures: &mut Figures) -> Option<CheckRow> {
    let (https, condition) =
        (settings.https.as_ref()?, SiteCondition::load(home, Site::Hub).unwrap_or_default());
    let own = certificate(home, https, (settings.domain()?, false), condition.certificate_error, figures);
    let Some(hosting) = &settings.workspaces else { return Some(own) };
    let mut second = certificate(
        home,
        https,
        (hosting.domain.as_str(), true),
        condition.workspaces_certificate_error,
        figures,
    );
    if second != own {
        second.found = format!("{}: {}", hosting.domain, second.found);
    }
    Some(of_both(own, second))
}

/// `failure` is that of the last order or reload.
fn certificate(
    home: &Home,
    https: &HttpsSettings,
    (domain, is_of_workspaces): (&str, bool),
    failure: Option<String>,
    figures: &mut Figures,
) -> CheckRow {
    const CHECK: &str = "certificate";
    let (read, hint) = match CertificateSource::of(https) {
        Err(error) => return wrong(CHECK, error),
        Ok(CertificateSource::Files { cert, key }) => (
            ServerCertificate::read(&cert, &key, domain).map(Some),
            "renew the files; the hub reloads them by itself",
        ),
        Ok(CertificateSource::Acme { directory, .. }) => (
            match AcmeFiles::new(home, domain, &directory) {
                files if is_of_workspaces => files.of_workspaces().certificate(),
                files => files.certificate(),
            },
            "the running hub orders it, and the authority must reach port 443 of the domain; a restart orders at once",
        ),
        Ok(_) => return row(CHECK, State::Skipped, "the proxy has it", ""),
    };
    let expires = match (read, &failure) {
        (Ok(Some(certificate)), _) => certificate.expires,
        (Ok(None), None) => return row(CHECK, State::Weak, "there is none yet", hint),
        (Ok(None), Some(reason)) => {
            return row(CHECK, State::Wrong, format!("there is none: {reason}"), hint);
        }
        (Err(error), _) => return row(CHECK, State::Wrong, error.to_string(), hint),
    };
    figures.certificate_expires =
        Some(figures.certificate_expires.map_or(expires, |other| other.min(expires)));
    let until = expires.to_rfc3339_seconds();
    match (expires.since_ms(now()), &failure) {
        (0, _) => row(CHECK, State::Wrong, format!("expired at {until}"), hint),
        (_, Some(reason)) => {
            row(CHECK, State::Weak, format!("valid until {until}, and not renewed: {reason}"), hint)
        }
        (left, None) if left < CERTIFICATE_LOW_MS => {
            row(CHECK, State::Weak, format!("expires at {until}"), hint)
        }
        (_, None) => good(CHECK, format!("valid until {until}")),
    }
}

fn turned_away(status: &HubStatus) -> CheckRow {
    if !status.running {
        return row("turned-away", State::Skipped, "the hub does not run", "knack up");
    }
    refusals(&status.denials, &status.turned_away)
}

fn listed(counts: &BTreeMap<String, u64>) -> Vec<String> {
    counts.iter().map(|(reason, count)| format!("{count} {reason}")).collect()
}

/// A hub's denials, and those whom a limit kept from the hub or the node.
fn refusals(denials: &BTreeMap<String, u64>, limited: &BTreeMap<String, u64>) -> CheckRow {
    const CHECK: &str = "turned-away";
    let listed = [denials, limited].map(listed).concat();
    if listed.is_empty() {
        return good(CHECK, "nobody since the start");
    }
    let found = format!("since the start: {}", listed.join(", "));
    let has = |wanted: &[&str]| wanted.iter().any(|reason| denials.contains_key(*reason));
    if has(&["full", "busy"]) {
        row(
            CHECK,
            State::Weak,
            found,
            "check the quotas and the disk; a flood also counts here, and needs no action",
        )
    } else if !limited.is_empty() {
        let hint =
            "a crowd or a flood met a limit, and clients try again; check `network.connections_per_group`";
        row(CHECK, State::Weak, found, hint)
    } else if has(&["code"]) {
        row(
            CHECK,
            State::Weak,
            found,
            "an invitation may be used up or expired: `knack hub invite` makes a new one",
        )
    } else {
        good(CHECK, found)
    }
}
