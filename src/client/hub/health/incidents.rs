//! Failed checks as incidents: which share a cause, when one begins and ends, and when an e-mail is due.

use std::{collections::BTreeMap, fs, io::Write, path::PathBuf};

use knackmesh_protocol::time::Timestamp;
use serde::{Deserialize, Serialize};

use crate::{
    api::{CheckRow, State, hub::health::Health},
    home::Home,
    hub::diagnosis::CERTIFICATE_LOW_MS,
    system,
};

/// Outlasts a workspace's restart, and the order of a certificate.
const BEGINS_AFTER_MS: u64 = 40_000;
/// For disk and storage, whose checks already allow for a short failure.
const BEGINS_SOON_AFTER_MS: u64 = 10_000;
/// After a restart, some checks need half of this to fail again.
const ENDS_AFTER_MS: u64 = 60_000;
/// A fault that returns sooner causes a further e-mail only once it has lasted as long.
const REMEMBERED_MS: u64 = 30 * 60_000;
const REMINDER_MS: u64 = 7 * 86_400_000;
/// One block, which holds an incident of every cause.
const LEDGER_BYTES: usize = 4096;

const DISK: &str = "disk";
const STORAGE: &str = "backup storage";
const SECOND_COPY: &str = "second copy";
const DAMAGE: &str = "hub-stores";
const RESERVE: &str = "hub-reserve";
const MAIL: &str = "mail";
/// What fails because the disk is full.
const NEEDS_DISK: [&str; 3] = [STORAGE, "workspaces", "index"];

/// The checks that the operator is told of, each with its cause.
pub fn faults(health: &Health, now: Timestamp) -> Vec<(String, CheckRow)> {
    let expires_soon =
        health.figures.certificate_expires.is_some_and(|end| end.since_ms(now) < CERTIFICATE_LOW_MS);
    let with_cause = |row: &CheckRow| {
        let cause = match (row.state, row.check.as_str()) {
            (State::Wrong, "disk" | "hub-disk" | "store") => DISK,
            (State::Wrong, "hub-backup" | "hub-log" | "hub-replica") if health.figures.has_second_copy => {
                SECOND_COPY
            }
            (State::Wrong, "hub-backup" | "hub-log" | "hub-replica" | "checks") => STORAGE,
            (State::Wrong, "name" | "certificate" | "https" | "node-port") => "web site",
            (State::Wrong, "peers" | "bootstrap") => "network",
            (State::Wrong, "clock" | "time" | "hub-clock") => "clock",
            (State::Wrong, other) => other,
            (State::Weak, "certificate") if expires_soon => "certificate renewal",
            _ => return None,
        };
        Some((cause.to_owned(), row.clone()))
    };
    health.checks.iter().filter_map(with_cause).collect()
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Incidents {
    by_cause: BTreeMap<String, Incident>,
    /// When the latest one ended.
    pub recovered: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Incident {
    /// What the checks say, and since when.
    is_failing: bool,
    since: Timestamp,
    /// What the operator was told. It follows `is_failing` after a delay.
    is_open: bool,
    mailed: Option<Timestamp>,
    /// Whether it has ended since that e-mail.
    has_ended: bool,
}

/// Causes.
#[derive(Default)]
pub struct Changes {
    pub begun: Vec<String>,
    pub ended: Vec<String>,
}

/// A clock that was set back must not postpone an alert.
fn apart_ms(a: Timestamp, b: Timestamp) -> u64 {
    a.unix_ms().abs_diff(b.unix_ms())
}

impl Incidents {
    pub fn observe(&mut self, faults: &[(String, CheckRow)], now: Timestamp) -> Changes {
        let fails = |wanted: &str| faults.iter().any(|(cause, _)| cause == wanted);
        self.by_cause
            .retain(|_, one| one.is_open || one.is_failing || apart_ms(now, one.since) < REMEMBERED_MS);
        for (cause, _) in faults {
            let new =
                Incident { is_failing: true, since: now, is_open: false, mailed: None, has_ended: false };
            self.by_cause.entry(cause.clone()).or_insert(new);
        }
        if self.by_cause.contains_key(DISK) {
            self.by_cause.retain(|cause, one| one.is_open || !NEEDS_DISK.contains(&cause.as_str()));
        }
        let mut changes = Changes::default();
        for (cause, one) in &mut self.by_cause {
            if one.is_failing != fails(cause) {
                (one.is_failing, one.since) = (fails(cause), now);
            }
            let (delay_ms, list) = match (one.is_failing, cause.as_str()) {
                (true, DISK | STORAGE | SECOND_COPY | DAMAGE | RESERVE) => {
                    (BEGINS_SOON_AFTER_MS, &mut changes.begun)
                }
                (true, _) => (BEGINS_AFTER_MS, &mut changes.begun),
                (false, _) => (ENDS_AFTER_MS, &mut changes.ended),
            };
            if one.is_open != one.is_failing && apart_ms(now, one.since) >= delay_ms {
                one.is_open = one.is_failing;
                one.has_ended |= !one.is_open;
                list.push(cause.clone());
            }
        }
        if !changes.ended.is_empty() {
            self.recovered = Some(now);
        }
        changes
    }

    /// Whether one is about to begin or to end.
    pub fn is_changing(&self) -> bool {
        self.by_cause.values().any(|one| one.is_open != one.is_failing)
    }

    /// An e-mail about the relay could only arrive once it is untrue.
    pub fn is_mail_due(&self, now: Timestamp) -> bool {
        self.by_cause.iter().any(|(cause, one)| {
            let is_due = one.mailed.is_none_or(|at| apart_ms(now, at) >= REMINDER_MS)
                || (one.has_ended && apart_ms(now, one.since) >= REMEMBERED_MS);
            cause != MAIL && one.is_open && one.is_failing && is_due
        })
    }

    /// Each e-mail lists all that fails.
    pub fn note_mailed(&mut self, now: Timestamp) {
        for one in self.by_cause.values_mut().filter(|one| one.is_failing) {
            (one.mailed, one.has_ended) = (Some(now), false);
        }
    }
}

/// `health.json`. It has a fixed size and is overwritten in place, which a full disk allows.
pub(super) struct Ledger {
    file: PathBuf,
    saved: Option<Incidents>,
}

impl Ledger {
    /// A damaged file counts as empty, which at worst repeats an e-mail.
    pub fn open(home: &Home) -> (Ledger, Incidents) {
        let file = home.dir().join("health.json");
        let saved: Option<Incidents> =
            fs::read(&file).ok().and_then(|json| serde_json::from_slice(&json).ok());
        let mut incidents = saved.clone().unwrap_or_default();
        // While the hub was stopped, nobody saw these faults last.
        incidents.by_cause.values_mut().for_each(|one| one.is_failing &= one.is_open);
        let mut ledger = Ledger { file, saved };
        ledger.save(&incidents);
        (ledger, incidents)
    }

    pub fn save(&mut self, incidents: &Incidents) {
        if self.saved.as_ref() == Some(incidents) {
            return;
        }
        let write = || -> std::io::Result<()> {
            let json = format!("{:LEDGER_BYTES$}", serde_json::to_string(incidents)?);
            let mut file = system::private_file().truncate(false).open(&self.file)?;
            file.write_all(json.as_bytes())?;
            file.set_len(json.len() as u64)
        };
        match write() {
            Ok(()) => self.saved = Some(incidents.clone()),
            Err(error) => tracing::debug!(%error, "the incidents were not saved"),
        }
    }
}
